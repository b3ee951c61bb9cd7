paths:
  /api/statistics:
    get:
      operationId: getStatistics
      tags: [Operation]
      summary: Count what happened, by day or by week
      description: |
        Six weeks by day, or a year by week. Days are UTC's, and weeks begin on Monday. Posts and comments count when they were written,
        unless they were deleted.
      security: [{bearer: [moderator]}, {session: [moderator]}]
      x-key-scope: moderate
      parameters:
        - name: by
          in: query
          description: How long a period is.
          schema: {type: string, enum: [day, week], default: day}
        - name: format
          in: query
          description: '`csv` has a row for each period, and `moderators.csv` one for each moderator in it.'
          schema: {type: string, enum: [json, csv, moderators.csv], default: json}
        - {$ref: '#/components/parameters/Position'}
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: The statistics.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
            Content-Disposition:
              description: A name for the file, where it is a table.
              schema: {type: string}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Statistics'}
              example:
                by: day
                periods:
                  - {from: '2026-11-23T00:00:00Z', posts: 12, comments: 180, rejected: 9, held: 7, reports: 2, appeals: 1, appealsDecided: 1,
                     appealsWon: 0, decided: 10, halfWithin: 3600, waiting: 3,
                     moderators: [{id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann, approved: 6, rejected: 3, answered: 1}]}
                waiting: [{kind: held, open: 3, oldest: '2026-11-23T12:00:00Z'}, {kind: report, open: 0}]
            text/csv:
              schema: {$ref: '#/components/schemas/StatisticsTable'}
              example: |
                day,posts,comments,rejected,held,reports,appeals,appeals decided,appeals won,decided,half within seconds,waiting
                2026-11-23,12,180,9,7,2,1,1,0,10,3600,3
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
components:
  schemas:
    StatisticsTable: {type: string, description: The periods as CSV.}
    Statistics:
      type: object
      description: What happened by day or by week, and what waits for a person now.
      required: [by, periods, waiting]
      properties:
        by: {type: string, enum: [day, week]}
        periods:
          type: array
          description: The oldest first. The last one is not over yet.
          items: {$ref: '#/components/schemas/Period'}
        waiting:
          type: array
          items: {$ref: '#/components/schemas/Waiting'}
    Period:
      type: object
      description: A day, or a week.
      required: [from, posts, comments, rejected, held, reports, appeals, appealsDecided, appealsWon, decided, waiting, moderators]
      properties:
        from: {$ref: '#/components/schemas/Time'}
        posts: {type: integer, minimum: 0, description: 'Written then, and not deleted since.'}
        comments: {type: integer, minimum: 0, description: 'Written then, and not deleted since.'}
        rejected: {type: integer, minimum: 0, description: Of these posts and comments.}
        held: {type: integer, minimum: 0, description: Posts and comments that began to wait for a person.}
        reports: {type: integer, minimum: 0, description: Several of one item are one.}
        appeals: {type: integer, minimum: 0}
        appealsDecided: {type: integer, minimum: 0, description: 'Then, whenever they were made.'}
        appealsWon: {type: integer, minimum: 0, description: 'Of these, those after which the item was published.'}
        decided: {type: integer, minimum: 0, description: What people decided.}
        halfWithin:
          type: integer
          description: |
            Half of what people decided had waited for at most so many seconds, in steps. It is left out if nothing was decided, or if it
            took more than 30 days.
        waiting: {type: integer, minimum: 0, description: Tickets that were open at the end.}
        moderators:
          type: array
          description: Who has decided most comes first.
          items: {$ref: '#/components/schemas/ModeratorFigures'}
    ModeratorFigures:
      type: object
      description: What somebody decided in a period.
      required: [id, name, approved, rejected, answered]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        approved: {type: integer, minimum: 0}
        rejected: {type: integer, minimum: 0}
        answered: {type: integer, minimum: 0, description: Nothing was to be decided about an item.}
    Waiting:
      type: object
      description: Open tickets of a kind.
      required: [kind, open]
      properties:
        kind: {$ref: '#/components/schemas/TicketKind'}
        open: {type: integer, minimum: 0}
        oldest: {$ref: '#/components/schemas/Time'}
