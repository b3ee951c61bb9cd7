paths:
  /api/tickets:
    post:
      operationId: openTicket
      tags: [Tickets]
      summary: Report an item, appeal, or ask for help
      description: |
        A `report` names a post or a comment that you see as `subject`; a second report of the same item joins the first one's
        ticket while that is open. An `appeal` names a rejected post or comment of your own with the same fields. A
        `support` ticket has no subject.
      security: [{bearer: []}, {session: [], csrf: []}]
      x-key-scope: write
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewTicket'}
            examples:
              report:
                summary: Report a comment
                value: {kind: report, subjectKind: comment, subject: 03a038g896yj1jkb91b97w84tg, postId: 0dgg38g8939c1s1xcqn6f6bfc4, text: This is advertising.}
              appeal:
                summary: Appeal for your own post
                value: {kind: appeal, postId: 0ccg38g8939c1s1xcqn6f6bfc4, text: It has one link only.}
              support:
                summary: Ask for help
                value: {kind: support, text: I cannot change my name.}
      responses:
        '201':
          description: The ticket.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Position: {$ref: '#/components/headers/Position'}
            ETag: {$ref: '#/components/headers/ETag'}
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
              example: &ticket
                id: 026g38g89e8y0wf10f22s1pghm
                kind: report
                state: open
                subjectKind: comment
                subject: 03a038g896yj1jkb91b97w84tg
                revision: 1
                author: 06p038g88zm60p8em2bqvgmsng
                text: This is advertising.
                createdAt: '2026-11-23T12:05:00Z'
                opener: 0d8g38g88vz00mpm4aw6ne0za4
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    get:
      operationId: listTickets
      tags: [Tickets]
      summary: List tickets
      description: Moderators see all tickets, others those that they opened or joined, and those about their own held items.
      security: [{bearer: []}, {session: []}]
      x-key-scope: moderate
      parameters:
        - name: state
          in: query
          description: Only tickets in this state.
          schema: {$ref: '#/components/schemas/TicketState'}
        - name: kind
          in: query
          description: Only tickets of this kind.
          schema: {$ref: '#/components/schemas/TicketKind'}
        - name: author
          in: query
          description: Only tickets about this user's items.
          schema: {$ref: '#/components/schemas/Id'}
        - name: mine
          in: query
          description: Only tickets that you have claimed.
          schema: {type: string, enum: ['true', 'false']}
        - name: escalated
          in: query
          description: Only tickets that wait for an operator.
          schema: {type: string, enum: ['true', 'false']}
        - name: sort
          in: query
          schema: {type: string, enum: [newest, oldest], default: newest}
          description: Which come first.
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/Position'}
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: A page of tickets.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TicketList'}
              example: {items: [*ticket]}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/tickets/{id}:
    parameters: [{$ref: '#/components/parameters/TicketId'}]
    get:
      operationId: getTicket
      tags: [Tickets]
      summary: Read a ticket
      description: |
        With its timeline; for moderators and the item's author with the item and the decisions about it, for moderators with the author's history.
        For moderators, for who opened or joined it, and for the author of a held item.
      security: [{bearer: []}, {session: []}]
      x-key-scope: moderate
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The ticket.
          headers:
            Stale: {$ref: '#/components/headers/Stale'}
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TicketCase'}
              example:
                id: 026g38g89e8y0wf10f22s1pghm
                kind: report
                state: open
                subjectKind: comment
                subject: 03a038g896yj1jkb91b97w84tg
                postId: 0dgg38g8939c1s1xcqn6f6bfc4
                revision: 1
                author: 06p038g88zm60p8em2bqvgmsng
                text: This is advertising.
                createdAt: '2026-11-23T12:05:00Z'
                opener: 0d8g38g88vz00mpm4aw6ne0za4
                timeline:
                  - {kind: opened, at: '2026-11-23T12:05:00Z', by: {id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann}, text: This is advertising.}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/tickets/{id}/decide:
    parameters: [{$ref: '#/components/parameters/TicketId'}]
    post:
      operationId: decideTicket
      tags: [Tickets]
      summary: Decide a ticket
      description: |
        Closes the ticket. `approve` publishes the item that it is about and `reject` withdraws it; `answered` only closes. Deciding a
        closed ticket is a conflict. A report is about what everybody sees by then, also if the author has edited it since. For ten
        minutes you can take your decision back: `POST /api/tickets/{id}/undo`.
      security: [{bearer: [moderator]}, {session: [moderator], csrf: []}]
      x-key-scope: moderate
      x-body-limit: 262144
      parameters:
        - {$ref: '#/components/parameters/IfMatchOptional'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TicketDecision'}
            example: {outcome: reject, note: No advertising here.}
      responses:
        '200':
          description: The closed ticket.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Position: {$ref: '#/components/headers/Position'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
              example:
                id: 026g38g89e8y0wf10f22s1pghm
                kind: report
                state: closed
                subjectKind: comment
                subject: 03a038g896yj1jkb91b97w84tg
                revision: 1
                author: 06p038g88zm60p8em2bqvgmsng
                text: This is advertising.
                createdAt: '2026-11-23T12:05:00Z'
                closedAt: '2026-11-23T12:11:00Z'
                outcome: reject
                note: No advertising here.
                opener: 0d8g38g88vz00mpm4aw6ne0za4
                decidedBy: 06p038g88zm60p8em2bqvgmsng
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/tickets/decide:
    post:
      operationId: decideTickets
      tags: [Tickets]
      summary: Decide many tickets alike
      description: |
        Each ticket is decided as by `POST /api/tickets/{id}/decide`, and has a result of its own: one that cannot be decided says why, and the
        others are. The same request with the same `Idempotency-Key` decides what is left, and nothing twice.
      security: [{bearer: [moderator]}, {session: [moderator], csrf: []}]
      x-key-scope: moderate
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TicketDecisions'}
            example: {ids: [026g38g89e8y0wf10f22s1pghm], outcome: reject, note: No advertising here.}
      responses:
        '200':
          description: What became of each, in the order of the request.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TicketsDecided'}
              example: {items: [{id: 026g38g89e8y0wf10f22s1pghm, decided: true}], decided: 1, failed: 0}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/tickets/{id}/undo:
    parameters: [{$ref: '#/components/parameters/TicketId'}]
    post:
      operationId: undoDecision
      tags: [Tickets]
      summary: Take your decision back
      description: |
        The ticket is open again and claimed by you, and the item is as it was before. This is possible for ten minutes after the decision,
        and only for whoever decided. It is a conflict when something came of the decision: the author has appealed against it, or changed
        or deleted the text, or there is a newer ticket about it.
      security: [{bearer: [moderator]}, {session: [moderator], csrf: []}]
      x-key-scope: moderate
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The ticket, which is yours for 15 minutes.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Position: {$ref: '#/components/headers/Position'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
              example: {id: 026g38g89e8y0wf10f22s1pghm, kind: report, state: open, subjectKind: comment, subject: 03a038g896yj1jkb91b97w84tg, revision: 1, author: 06p038g88zm60p8em2bqvgmsng, text: This is advertising., createdAt: '2026-11-23T12:05:00Z', opener: 0d8g38g88vz00mpm4aw6ne0za4, claimedBy: {id: 06p038g88zm60p8em2bqvgmsng, name: Bob}, claimedUntil: '2026-11-23T12:28:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/tickets/counts:
    get:
      operationId: countTickets
      tags: [Tickets]
      summary: Count the open tickets
      security: [{bearer: [moderator]}, {session: [moderator]}]
      x-key-scope: moderate
      parameters: [{$ref: '#/components/parameters/Position'}, {$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The counts.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TicketQueue'}
              example: {open: {held: 3, report: 1, support: 0, appeal: 2}, escalated: 1}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/tickets/{id}/claim:
    parameters: [{$ref: '#/components/parameters/TicketId'}]
    post:
      operationId: claimTicket
      tags: [Tickets]
      summary: Claim a ticket
      description: Nobody else may decide it meanwhile. Claiming it again prolongs the claim; a ticket that somebody else has claimed is a conflict.
      security: [{bearer: [moderator]}, {session: [moderator], csrf: []}]
      x-key-scope: moderate
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The ticket, which is yours for 15 minutes.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Position: {$ref: '#/components/headers/Position'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
              example: {id: 026g38g89e8y0wf10f22s1pghm, kind: report, state: open, subjectKind: comment, subject: 03a038g896yj1jkb91b97w84tg, revision: 1, author: 06p038g88zm60p8em2bqvgmsng, text: This is advertising., createdAt: '2026-11-23T12:05:00Z', opener: 0d8g38g88vz00mpm4aw6ne0za4, claimedBy: {id: 06p038g88zm60p8em2bqvgmsng, name: Bob}, claimedUntil: '2026-11-23T12:25:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/tickets/{id}/release:
    parameters: [{$ref: '#/components/parameters/TicketId'}]
    post:
      operationId: releaseTicket
      tags: [Tickets]
      summary: Give a claim back
      description: Releasing what nobody has claimed changes nothing.
      security: [{bearer: [moderator]}, {session: [moderator], csrf: []}]
      x-key-scope: moderate
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The ticket.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Position: {$ref: '#/components/headers/Position'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
              example: {id: 026g38g89e8y0wf10f22s1pghm, kind: report, state: open, subjectKind: comment, subject: 03a038g896yj1jkb91b97w84tg, revision: 1, author: 06p038g88zm60p8em2bqvgmsng, text: This is advertising., createdAt: '2026-11-23T12:05:00Z', opener: 0d8g38g88vz00mpm4aw6ne0za4}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/tickets/{id}/notes:
    parameters: [{$ref: '#/components/parameters/TicketId'}]
    post:
      operationId: addNote
      tags: [Tickets]
      summary: Add a note or a message
      description: |
        Moderators write notes, which moderators see, or with `visible` messages to who opened the ticket. Who opened a support ticket or an appeal writes messages.
        A support ticket that is closed is open again when its opener writes.
      security: [{bearer: []}, {session: [], csrf: []}]
      x-key-scope: moderate
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewNote'}
            example: {text: The same text was posted five times., visible: false}
      responses:
        '200':
          description: The ticket.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Position: {$ref: '#/components/headers/Position'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
              example: {id: 026g38g89e8y0wf10f22s1pghm, kind: report, state: open, subjectKind: comment, subject: 03a038g896yj1jkb91b97w84tg, revision: 1, author: 06p038g88zm60p8em2bqvgmsng, text: This is advertising., createdAt: '2026-11-23T12:05:00Z', opener: 0d8g38g88vz00mpm4aw6ne0za4, notes: 1}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/tickets/{id}/escalate:
    parameters: [{$ref: '#/components/parameters/TicketId'}]
    post:
      operationId: escalateTicket
      tags: [Tickets]
      summary: Ask for an operator
      description: Marks an open ticket for operators, and gives your claim back.
      security: [{bearer: [moderator]}, {session: [moderator], csrf: []}]
      x-key-scope: moderate
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TicketText'}
            example: {text: This needs somebody who knows the law.}
      responses:
        '200':
          description: The ticket.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Position: {$ref: '#/components/headers/Position'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
              example: {id: 026g38g89e8y0wf10f22s1pghm, kind: report, state: open, subjectKind: comment, subject: 03a038g896yj1jkb91b97w84tg, revision: 1, author: 06p038g88zm60p8em2bqvgmsng, text: This is advertising., createdAt: '2026-11-23T12:05:00Z', opener: 0d8g38g88vz00mpm4aw6ne0za4, escalatedAt: '2026-11-23T12:12:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/tickets/{id}/appeal:
    parameters: [{$ref: '#/components/parameters/TicketId'}]
    post:
      operationId: appealTicket
      deprecated: true
      tags: [Tickets]
      summary: Appeal against a rejection
      description: |
        For the author of the rejected item that the ticket is about. There is one appeal for a revision. `POST /api/tickets`
        takes its place: it needs no ticket, only the item.
      security: [{bearer: []}, {session: [], csrf: []}]
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TicketText'}
            example: {text: It has one link only.}
      responses:
        '201':
          description: The appeal, a ticket of its own.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Position: {$ref: '#/components/headers/Position'}
            ETag: {$ref: '#/components/headers/ETag'}
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
              example: {id: 08w038g89s8g1hbfgedt6qna70, kind: appeal, state: open, subjectKind: comment, subject: 03a038g896yj1jkb91b97w84tg, revision: 1, author: 0d8g38g88vz00mpm4aw6ne0za4, text: It has one link only., createdAt: '2026-11-23T12:20:00Z', opener: 0d8g38g88vz00mpm4aw6ne0za4}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/users/{id}/history:
    parameters: [{$ref: '#/components/parameters/UserId'}]
    get:
      operationId: getHistory
      tags: [Tickets]
      summary: Read an author's history
      security: [{bearer: [moderator]}, {session: [moderator]}]
      x-key-scope: moderate
      parameters: [{$ref: '#/components/parameters/Position'}, {$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The history.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/History'}
              example:
                  author: 06p038g88zm60p8em2bqvgmsng
                  rules: {approved: 40, rejected: 2, held: 1, reports: 3}
                  posts: {approved: 4}
                  comments: {approved: 36, rejected: 2, held: 1}
                  recent: []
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
  parameters:
    TicketId:
      name: id
      in: path
      required: true
      description: The ticket.
      schema: {$ref: '#/components/schemas/Id'}
      example: 026g38g89e8y0wf10f22s1pghm
  schemas:
    NewTicket:
      type: object
      required: [kind, text]
      additionalProperties: false
      properties:
        kind: {type: string, enum: [report, appeal, support]}
        subjectKind: {type: [string, 'null'], enum: [post, comment, null], description: The kind of `subject`.}
        subject: {$ref: '#/components/schemas/OptionalId', description: 'The item that is reported, or that an appeal is for.'}
        postId: {$ref: '#/components/schemas/OptionalId', description: 'Instead of `subject`: a post. Beside it: the post of the comment.'}
        commentId: {$ref: '#/components/schemas/OptionalId', description: 'Instead of `subject`: a comment.'}
        text: {type: string, minLength: 1, maxLength: 4000, description: 'What is wrong, or what you need.'}
        space: {type: string, description: The slug of the space whose moderators are asked for support; left out for the first.}
    TicketState:
      type: string
      enum: [open, closed]
    TicketKind:
      type: string
      enum: [held, report, support, appeal, rule]
      description: |
        `held`: no rule could decide. `report`: a user reported an item. `support`: a user asks for help. `appeal`: an author asks to
        look again at what was rejected. `rule`: a rule's version failed too often and was put into quarantine; operators alone see these.
    Outcome:
      type: string
      enum: [approve, reject, answered, superseded, withdrawn]
      description: '`superseded`: a newer revision was judged, or the same one in another ticket. `withdrawn`: the item was deleted.'
    Ticket:
      type: object
      required: [id, kind, state, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        kind: {$ref: '#/components/schemas/TicketKind'}
        state: {$ref: '#/components/schemas/TicketState'}
        subjectKind: {type: string, enum: [post, comment, text], description: 'What the ticket is about; `text` stands for one of another system. Support tickets have no subject.'}
        subject: {$ref: '#/components/schemas/Id'}
        revision: {type: integer, minimum: 1, description: Of the subject.}
        author: {$ref: '#/components/schemas/Id', description: Who wrote the subject.}
        text: {type: string, description: 'What the opener says, or why a rule held the item.'}
        createdAt: {$ref: '#/components/schemas/Time'}
        closedAt: {$ref: '#/components/schemas/Time'}
        outcome: {$ref: '#/components/schemas/Outcome'}
        note: {type: string, description: What the moderator says to the author.}
        opener: {$ref: '#/components/schemas/Id', description: 'Who reported or asked; for moderators and for themselves.'}
        reporters:
          type: array
          items: {$ref: '#/components/schemas/Id'}
          description: Who else reported the same; for moderators.
        decidedBy: {$ref: '#/components/schemas/Id', description: For moderators.}
        postId: {$ref: '#/components/schemas/Id', description: The post of the comment that the ticket is about.}
        rule: {type: string, description: 'The rule that a ticket of the kind `rule` is about.'}
        outside: {$ref: '#/components/schemas/OutsideText'}
        excerpt: {type: string, description: 'In lists: how the subject begins; for moderators and its author.'}
        authorName: {type: string, description: 'What `author` is called now; left out, like the names below, for who is gone.'}
        openerName: {type: string, description: What `opener` is called.}
        reporterNames: {type: array, items: {type: string}, description: 'What `reporters` are called, in the same order; "" for who is gone.'}
        decidedByName: {type: string, description: What `decidedBy` is called.}
        claimedBy: {allOf: [{$ref: '#/components/schemas/Author'}], description: Who works on it; for moderators.}
        claimedUntil: {$ref: '#/components/schemas/Time', description: For moderators.}
        escalatedAt: {$ref: '#/components/schemas/Time', description: When a moderator asked for an operator; for moderators.}
        origin: {$ref: '#/components/schemas/Id', description: The ticket whose outcome an appeal is against; for moderators.}
        notes: {type: integer, minimum: 1, description: How many notes and messages it has; for moderators.}
        space: {type: string, description: The slug of its space; left out for the first.}
    TicketList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          maxItems: 100
          items: {$ref: '#/components/schemas/Ticket'}
        next: {$ref: '#/components/schemas/Cursor'}
    TicketDecision:
      type: object
      required: [outcome]
      additionalProperties: false
      properties:
        outcome: {type: string, enum: [approve, reject, answered]}
        note: {type: [string, 'null'], maxLength: 4000, description: For the author and the opener.}
    TicketDecisions:
      type: object
      required: [ids, outcome]
      additionalProperties: false
      properties:
        ids: {type: array, minItems: 1, maxItems: 100, items: {$ref: '#/components/schemas/Id'}}
        outcome: {type: string, enum: [approve, reject, answered]}
        note: {type: [string, 'null'], maxLength: 4000, description: For the authors and the openers.}
    TicketsDecided:
      type: object
      required: [items, decided, failed]
      properties:
        items:
          type: array
          maxItems: 100
          items:
            type: object
            required: [id, decided]
            properties:
              id: {$ref: '#/components/schemas/Id'}
              decided: {type: boolean}
              error: {type: string, description: Why it was not.}
        decided: {type: integer, minimum: 0}
        failed: {type: integer, minimum: 0}
    NewNote:
      type: object
      required: [text]
      additionalProperties: false
      properties:
        text: {type: string, minLength: 1, maxLength: 4000}
        visible: {type: [boolean, 'null'], description: 'A message to who opened the ticket, instead of a note for moderators.'}
    TicketText:
      type: object
      required: [text]
      additionalProperties: false
      properties:
        text: {type: string, minLength: 1, maxLength: 4000}
    TicketQueue:
      type: object
      required: [open, escalated]
      properties:
        open:
          type: object
          description: By kind.
          properties:
            held: {type: integer, minimum: 0}
            report: {type: integer, minimum: 0}
            support: {type: integer, minimum: 0}
            appeal: {type: integer, minimum: 0}
            rule: {type: integer, minimum: 0}
        escalated: {type: integer, minimum: 0, description: How many of them wait for an operator.}
    TicketCase:
      allOf:
        - {$ref: '#/components/schemas/Ticket'}
        - type: object
          required: [timeline]
          properties:
            timeline:
              type: array
              items: {$ref: '#/components/schemas/TimelineEntry'}
            item: {allOf: [{$ref: '#/components/schemas/Hit'}], description: 'The post or comment as it is now; for moderators and its author.'}
            decisions:
              type: array
              items: {$ref: '#/components/schemas/Decision'}
            authorHistory: {$ref: '#/components/schemas/History'}
    TimelineEntry:
      type: object
      required: [kind, at]
      properties:
        kind:
          type: string
          enum: [opened, joined, claimed, released, note, message, escalated, decided, closed, reopened]
        at: {$ref: '#/components/schemas/Time'}
        by: {allOf: [{$ref: '#/components/schemas/Author'}], description: 'Left out for the system, and for whom you may not know.'}
        staff: {type: boolean, description: It was a moderator.}
        text: {type: string}
        outcome: {$ref: '#/components/schemas/Outcome'}
    History:
      type: object
      required: [author, rules, posts, comments, recent]
      properties:
        author: {$ref: '#/components/schemas/Id'}
        authorName: {type: string, description: What `author` is called now.}
        rules:
          type: object
          description: How rules decided about all items ever, and how often they were reported.
          required: [approved, rejected, held, reports]
          properties:
            approved: {type: integer, minimum: 0}
            rejected: {type: integer, minimum: 0}
            held: {type: integer, minimum: 0}
            reports: {type: integer, minimum: 0}
        posts: {allOf: [{$ref: '#/components/schemas/ItemCounts'}], description: Of the newest 1000.}
        comments: {allOf: [{$ref: '#/components/schemas/ItemCounts'}], description: Of the newest 1000.}
        more: {type: boolean, description: There are older ones.}
        recent:
          type: array
          description: The newest items.
          items: {$ref: '#/components/schemas/PastItem'}
    PastItem:
      type: object
      required: [item]
      properties:
        item: {$ref: '#/components/schemas/Hit'}
        decision: {$ref: '#/components/schemas/Decision'}
