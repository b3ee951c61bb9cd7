paths:
  /api/statistics:
    get:
      operationId: getStatistics
      tags: [Operation]
      summary: Get moderation statistics
      description: |
        Returns daily statistics for the last six weeks, or weekly statistics for the last year. Dates are in UTC, and
        weeks start on Monday. Posts and comments are counted in the period in which they were created. Deleted content
        is not counted.
      parameters:
        - name: by
          in: query
          description: The length of each period.
          schema: {type: string, enum: [day, week], default: day}
        - name: format
          in: query
          description: |
            The response format. `csv` has one row per period. `moderators.csv` has one row per moderator per period.
          schema: {type: string, enum: [json, csv, moderators.csv], default: json}
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: The statistics.
          headers:
            Content-Disposition:
              description: The suggested file name. Sent only for CSV responses.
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
        '404': {$ref: '#/components/responses/NotFound'}
components:
  schemas:
    StatisticsTable: {type: string, description: Statistics in CSV format.}
    Statistics:
      type: object
      description: Daily or weekly statistics, and the current review backlog.
      required: [by, periods, waiting]
      properties:
        by: {type: string, enum: [day, week]}
        periods:
          type: array
          description: The periods, oldest first. The last period is still in progress.
          items: {$ref: '#/components/schemas/Period'}
        waiting:
          type: array
          items: {$ref: '#/components/schemas/Waiting'}
    Period:
      type: object
      description: The statistics for one day or one week.
      required: [from, posts, comments, rejected, held, reports, appeals, appealsDecided, appealsWon, decided, waiting, moderators]
      properties:
        from: {$ref: '#/components/schemas/Time'}
        posts: {type: integer, minimum: 0, description: 'The number of posts created in the period, excluding deleted posts.'}
        comments: {type: integer, minimum: 0, description: 'The number of comments created in the period, excluding deleted comments.'}
        rejected: {type: integer, minimum: 0, description: The number of the period's posts and comments that were rejected.}
        held: {type: integer, minimum: 0, description: The number of posts and comments that were held for review in the period.}
        reports: {type: integer, minimum: 0, description: The number of reports. Multiple reports of the same item count as one.}
        appeals: {type: integer, minimum: 0}
        appealsDecided: {type: integer, minimum: 0, description: 'The number of appeals decided in the period, regardless of when they were filed.'}
        appealsWon: {type: integer, minimum: 0, description: The number of appeals in `appealsDecided` that resulted in the item being published.}
        decided: {type: integer, minimum: 0, description: The number of tickets that moderators decided in the period.}
        halfWithin:
          type: integer
          description: |
            The median wait for a moderator's decision, in seconds, rounded up to a histogram bucket boundary. Omitted
            if no tickets were decided, or if the median is more than 30 days.
        waiting: {type: integer, minimum: 0, description: The number of tickets that were open at the end of the period.}
        moderators:
          type: array
          description: Decision counts per moderator, sorted by number of decisions in descending order.
          items: {$ref: '#/components/schemas/ModeratorFigures'}
    ModeratorFigures:
      type: object
      description: A moderator's decision counts for one period.
      required: [id, name, approved, rejected, answered]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        approved: {type: integer, minimum: 0}
        rejected: {type: integer, minimum: 0}
        answered: {type: integer, minimum: 0, description: The number of tickets closed without approving or rejecting an item.}
    Waiting:
      type: object
      description: The backlog of open tickets of one kind.
      required: [kind, open]
      properties:
        kind: {$ref: '#/components/schemas/TicketKind'}
        open: {type: integer, minimum: 0}
        oldest: {$ref: '#/components/schemas/Time'}
