paths:
  /api/tickets:
    post:
      operationId: openTicket
      tags: [Tickets]
      summary: Create a ticket
      description: |
        Creates a report, an appeal or a support request, depending on `kind`:

        * `report`: Set `subject` to a post or comment that you can see. If the item already has an open report, your
          report is added to that ticket.
        * `appeal`: Use the same fields to identify one of your own rejected posts or comments.
        * `support`: A support request has no subject.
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
                summary: Appeal the rejection of your post
                value: {kind: appeal, postId: 0ccg38g8939c1s1xcqn6f6bfc4, text: It has one link only.}
              support:
                summary: Request support
                value: {kind: support, text: I cannot change my name.}
      responses:
        '201':
          description: The ticket.
          headers:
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
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
    get:
      operationId: listTickets
      tags: [Tickets]
      summary: List tickets
      description: |
        Moderators see all tickets. Other users see the tickets that they opened or joined, and tickets about their own
        content that was held for review.
      parameters:
        - name: state
          in: query
          description: Only return tickets in this state.
          schema: {$ref: '#/components/schemas/TicketState'}
        - name: kind
          in: query
          description: Only return tickets of this kind.
          schema: {$ref: '#/components/schemas/TicketKind'}
        - name: priority
          in: query
          description: Only return tickets in this priority band.
          schema: {$ref: '#/components/schemas/TicketPriority'}
        - name: author
          in: query
          description: Only return tickets about this user's content.
          schema: {$ref: '#/components/schemas/Id'}
        - name: mine
          in: query
          description: Only return tickets that you have claimed.
          schema: {type: string, enum: ['true', 'false']}
        - name: escalated
          in: query
          description: Only return tickets that are escalated and waiting for an operator.
          schema: {type: string, enum: ['true', 'false']}
        - name: expired
          in: query
          description: Only return the tickets about unreviewed spam that have left the queue. You can still decide them.
          schema: {type: string, enum: ['true', 'false']}
        - name: type
          in: query
          description: Only return tickets about external content of this type.
          schema: {type: string, pattern: '^[A-Za-z0-9_-]{1,40}$'}
        - name: sort
          in: query
          schema: {type: string, enum: [newest, oldest, priority], default: newest}
          description: |
            The sort order. `priority` lists only open tickets: urgent ones first, and then by due time. Closed tickets
            have no due time, so with `state=closed` it is the same as `newest`.
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: A page of tickets.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TicketList'}
              example: {items: [*ticket]}
        '304': {$ref: '#/components/responses/NotModified'}
        '404': {$ref: '#/components/responses/NotFound'}
  /api/tickets/{id}:
    parameters: [{$ref: '#/components/parameters/TicketId'}]
    get:
      operationId: getTicket
      tags: [Tickets]
      summary: Get a ticket
      description: |
        Returns a ticket with its timeline. Available to moderators, to users who opened or joined the ticket, and to
        the author of a held item. For moderators and the item's author, the response also includes the item and the
        decisions about it. For moderators, it also includes the author's history.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The ticket.
          headers:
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
  /api/tickets/{id}/decide:
    parameters: [{$ref: '#/components/parameters/TicketId'}]
    post:
      operationId: decideTicket
      tags: [Tickets]
      summary: Decide a ticket
      description: |
        Closes the ticket with an outcome. `approve` publishes the item, `reject` rejects or removes it, and `answered`
        closes the ticket without changing the item. For a report, the decision applies to the currently published
        revision, even if the author edited the item after it was reported.

        A report about content that a moderator or a sanction has removed closes as `answered`, whichever outcome you
        send. The content, its strike and its appeal stay as they are.

        Returns 409 if the ticket is already closed. You can undo your decision within 10 minutes with
        `POST /api/tickets/{id}/undo`. A rejected sign-up can be approved at any time, if `If-Match` has the ticket's
        current version.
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
        '409': {$ref: '#/components/responses/Conflict'}
  /api/tickets/decide:
    post:
      operationId: decideTickets
      tags: [Tickets]
      summary: Decide multiple tickets
      description: |
        Applies the same outcome to each ticket, as `POST /api/tickets/{id}/decide` does. Each ticket has its own
        result. If a ticket cannot be decided, its result contains an error and the other tickets are still decided.
        Retrying the request with the same `Idempotency-Key` decides only the remaining tickets, so no ticket is decided
        twice.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TicketDecisions'}
            example: {ids: [026g38g89e8y0wf10f22s1pghm], outcome: reject, note: No advertising here.}
      responses:
        '200':
          description: The result for each ticket, in request order.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TicketsDecided'}
              example: {items: [{id: 026g38g89e8y0wf10f22s1pghm, decided: true}], decided: 1, failed: 0}
  /api/tickets/{id}/undo:
    parameters: [{$ref: '#/components/parameters/TicketId'}]
    post:
      operationId: undoDecision
      tags: [Tickets]
      summary: Undo a decision
      description: |
        Reopens the ticket, claims it for you, and restores the item to its previous state. Only the moderator who made
        the decision can undo it, and only within 10 minutes. Returns 409 if the author has since appealed the decision,
        if the author has edited or deleted the item, or if there is a newer ticket about the item.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The reopened ticket, claimed by you for 15 minutes.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
              example: {id: 026g38g89e8y0wf10f22s1pghm, kind: report, state: open, subjectKind: comment, subject: 03a038g896yj1jkb91b97w84tg, revision: 1, author: 06p038g88zm60p8em2bqvgmsng, text: This is advertising., createdAt: '2026-11-23T12:05:00Z', opener: 0d8g38g88vz00mpm4aw6ne0za4, claimedBy: {id: 06p038g88zm60p8em2bqvgmsng, name: Bob}, claimedUntil: '2026-11-23T12:28:00Z'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/tickets/counts:
    get:
      operationId: countTickets
      tags: [Tickets]
      summary: Count open tickets
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The number of open tickets.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TicketQueue'}
              example: {open: {held: 3, report: 1, support: 0, appeal: 2}, escalated: 1, urgent: 2, overdue: 0}
        '304': {$ref: '#/components/responses/NotModified'}
        '404': {$ref: '#/components/responses/NotFound'}
  /api/tickets/{id}/claim:
    parameters: [{$ref: '#/components/parameters/TicketId'}]
    post:
      operationId: claimTicket
      tags: [Tickets]
      summary: Claim a ticket
      description: |
        Claims a ticket so that no other moderator can decide it until the claim ends. Claiming the ticket again extends
        your claim. Returns 409 if another moderator has claimed the ticket.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The ticket, claimed by you for 15 minutes.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
              example: {id: 026g38g89e8y0wf10f22s1pghm, kind: report, state: open, subjectKind: comment, subject: 03a038g896yj1jkb91b97w84tg, revision: 1, author: 06p038g88zm60p8em2bqvgmsng, text: This is advertising., createdAt: '2026-11-23T12:05:00Z', opener: 0d8g38g88vz00mpm4aw6ne0za4, claimedBy: {id: 06p038g88zm60p8em2bqvgmsng, name: Bob}, claimedUntil: '2026-11-23T12:25:00Z'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/tickets/{id}/release:
    parameters: [{$ref: '#/components/parameters/TicketId'}]
    post:
      operationId: releaseTicket
      tags: [Tickets]
      summary: Release a ticket
      description: Releases the claim on a ticket. Has no effect if the ticket is not claimed.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The ticket.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
              example: {id: 026g38g89e8y0wf10f22s1pghm, kind: report, state: open, subjectKind: comment, subject: 03a038g896yj1jkb91b97w84tg, revision: 1, author: 06p038g88zm60p8em2bqvgmsng, text: This is advertising., createdAt: '2026-11-23T12:05:00Z', opener: 0d8g38g88vz00mpm4aw6ne0za4}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/tickets/{id}/notes:
    parameters: [{$ref: '#/components/parameters/TicketId'}]
    post:
      operationId: addNote
      tags: [Tickets]
      summary: Add a note or message
      description: |
        Moderators can add an internal note, which only moderators can see, or set `visible` to send a message to the
        user who opened the ticket. The user who opened a support ticket or an appeal can add messages. A message from
        that user reopens a closed support ticket.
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
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
              example: {id: 026g38g89e8y0wf10f22s1pghm, kind: report, state: open, subjectKind: comment, subject: 03a038g896yj1jkb91b97w84tg, revision: 1, author: 06p038g88zm60p8em2bqvgmsng, text: This is advertising., createdAt: '2026-11-23T12:05:00Z', opener: 0d8g38g88vz00mpm4aw6ne0za4, notes: 1}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/tickets/{id}/escalate:
    parameters: [{$ref: '#/components/parameters/TicketId'}]
    post:
      operationId: escalateTicket
      tags: [Tickets]
      summary: Escalate a ticket
      description: Marks an open ticket for review by an operator and releases your claim.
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
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
              example: {id: 026g38g89e8y0wf10f22s1pghm, kind: report, state: open, subjectKind: comment, subject: 03a038g896yj1jkb91b97w84tg, revision: 1, author: 06p038g88zm60p8em2bqvgmsng, text: This is advertising., createdAt: '2026-11-23T12:05:00Z', opener: 0d8g38g88vz00mpm4aw6ne0za4, escalatedAt: '2026-11-23T12:12:00Z'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/{id}/history:
    parameters: [{$ref: '#/components/parameters/UserId'}]
    get:
      operationId: getHistory
      tags: [Tickets]
      summary: Get an author's history
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The author's moderation history.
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
components:
  parameters:
    TicketId:
      name: id
      in: path
      required: true
      description: The ID of the ticket.
      schema: {$ref: '#/components/schemas/Id'}
      example: 026g38g89e8y0wf10f22s1pghm
  schemas:
    NewTicket:
      type: object
      required: [kind, text]
      additionalProperties: false
      properties:
        kind: {type: string, enum: [report, appeal, support]}
        policy: {type: string, description: 'The ID of the policy that a report cites. Defaults to the policy whose sentence starts `text`.'}
        subjectKind: {type: [string, 'null'], enum: [post, comment, null], description: The type of item that `subject` identifies.}
        subject: {$ref: '#/components/schemas/OptionalId', description: The ID of the item to report or appeal.}
        postId: {$ref: '#/components/schemas/OptionalId', description: 'The ID of a post, as an alternative to `subject`. When sent with `subject`, the ID of the post that the comment belongs to.'}
        commentId: {$ref: '#/components/schemas/OptionalId', description: 'The ID of a comment, as an alternative to `subject`.'}
        text: {type: string, maxLength: 4000, description: A description of the problem or request. It can be empty only with `policy`.}
        space: {type: string, description: The slug of the space whose moderators receive the support request. Omit to use the default space.}
    TicketState:
      type: string
      enum: [open, closed]
    TicketKind:
      type: string
      enum: [held, report, support, appeal, rule]
      description: |
        The kind of ticket:

        * `held`: The rules could not decide, so the item was held for review.
        * `report`: A user reported an item.
        * `support`: A user requested help.
        * `appeal`: An author appealed a rejection.
        * `rule`: A plugin version failed too often and was quarantined. Only operators can see these tickets.
    Outcome:
      type: string
      enum: [approve, reject, answered, superseded, withdrawn, expired]
      description: |
        The outcome of a closed ticket. `superseded` means that a newer revision was evaluated, or that the same
        revision was decided in another ticket. `withdrawn` means that the item was deleted. `expired` means that
        nobody reviewed the held spam within `spamRetentionDays`. An expired ticket can still be decided.
    Ticket:
      type: object
      required: [id, kind, state, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        kind: {$ref: '#/components/schemas/TicketKind'}
        state: {$ref: '#/components/schemas/TicketState'}
        subjectKind: {type: string, enum: [post, comment, text, bio, signup], description: The type of item that the ticket is about. `text` means external content. A held `bio` or the message of a `signup` is in the field `text` and has no `subject`. Support tickets have no subject.}
        subject: {$ref: '#/components/schemas/Id'}
        revision: {type: integer, minimum: 1, description: The revision of the subject.}
        images: {type: array, items: {$ref: '#/components/schemas/ReviewImage'}, description: 'The images of the subject, or of one copy of a raid. Moderators get them when they list or get tickets.'}
        author: {$ref: '#/components/schemas/Id', description: The ID of the subject's author.}
        text: {type: string, description: 'The message from the user who opened the ticket, or the reason a rule held the item.'}
        createdAt: {$ref: '#/components/schemas/Time'}
        closedAt: {$ref: '#/components/schemas/Time'}
        outcome: {$ref: '#/components/schemas/Outcome'}
        note: {type: string, description: The moderator's note to the author.}
        opener: {$ref: '#/components/schemas/Id', description: The ID of the user who opened the ticket. Visible only to moderators and that user.}
        reporters:
          type: array
          items: {$ref: '#/components/schemas/Id'}
          description: The IDs of other users who reported the same item. Visible only to moderators.
        decidedBy: {$ref: '#/components/schemas/Id', description: The ID of the moderator who decided the ticket. Visible only to moderators.}
        postId: {$ref: '#/components/schemas/Id', description: 'The ID of the post that the comment belongs to, if the subject is a comment.'}
        rule: {type: string, description: 'The rule that the ticket is about, if `kind` is `rule`.'}
        outside: {$ref: '#/components/schemas/OutsideText'}
        currentRevision: {type: integer, minimum: 0, description: 'The revision that a decision applies to, and that `outside` shows. Moderators get it when they read or list tickets.'}
        raid: {$ref: '#/components/schemas/Raid'}
        policy: {$ref: '#/components/schemas/PolicyRef', description: The policy that the reporters or the rule cited.}
        decidedPolicy: {$ref: '#/components/schemas/PolicyRef', description: The policy that the rejection cites.}
        result: {$ref: '#/components/schemas/ReportResult'}
        excerpt: {type: string, description: 'The beginning of the subject''s text. Included in lists, and visible only to moderators and the author.'}
        authorName: {type: string, description: 'The current name of `author`. This field, `openerName` and `decidedByName` are omitted for deleted accounts.'}
        openerName: {type: string, description: The name of `opener`.}
        reporterNames: {type: array, items: {type: string}, description: 'The names of `reporters`, in the same order. The name of a deleted account is an empty string.'}
        decidedByName: {type: string, description: The name of `decidedBy`.}
        claimedBy: {allOf: [{$ref: '#/components/schemas/Author'}], description: The moderator who has claimed the ticket. Visible only to moderators.}
        claimedUntil: {$ref: '#/components/schemas/Time', description: When the claim expires. Visible only to moderators.}
        escalatedAt: {$ref: '#/components/schemas/Time', description: When a moderator escalated the ticket to an operator. Visible only to moderators.}
        priority: {$ref: '#/components/schemas/TicketPriority', description: The priority band of an open ticket. Visible only to moderators.}
        priorityCause:
          type: string
          enum: [policy, private_information, danger, reporters, rule, escalated, crisis]
          description: What set the priority, unless it follows from the ticket's kind. Visible only to moderators.
        unverified: {type: boolean, description: 'Only new accounts have reported this urgent ticket, so it is due later than other urgent tickets.'}
        dueAt: {$ref: '#/components/schemas/Time', description: When an open ticket is due. Visible only to moderators.}
        overdue: {type: boolean, description: The ticket is open and past its due time. Visible only to moderators.}
        origin: {$ref: '#/components/schemas/Id', description: 'For an appeal, the ID of the ticket whose outcome is being appealed. Visible only to moderators.'}
        notes: {type: integer, minimum: 1, description: The number of notes and messages on the ticket. Visible only to moderators.}
        space: {type: string, description: "The slug of the ticket's space. Omitted for the default space, and for one that you cannot read."}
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
        note: {type: [string, 'null'], maxLength: 4000, description: A note shown to the author and to the user who opened the ticket.}
        policy: {type: string, description: 'The ID of the policy that a rejection cites. Defaults to the policy whose sentence starts `note`.'}
        revision: {type: integer, minimum: 0, maximum: 4294967295, description: 'The `currentRevision` that you read. If the author has edited the item since, the response is 412.'}
    TicketDecisions:
      type: object
      required: [ids, outcome]
      additionalProperties: false
      properties:
        ids: {type: array, minItems: 1, maxItems: 100, items: {$ref: '#/components/schemas/Id'}}
        outcome: {type: string, enum: [approve, reject, answered]}
        note: {type: [string, 'null'], maxLength: 4000, description: A note shown to the authors and to the users who opened the tickets.}
        policy: {type: string, description: 'The ID of the policy that a rejection cites. Defaults to the policy whose sentence starts `note`.'}
        revisions:
          type: object
          description: The `currentRevision` that you read, by ticket ID. A ticket whose item was edited since is not decided.
          additionalProperties: {type: integer, minimum: 0, maximum: 4294967295}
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
              error: {type: string, description: The reason the ticket could not be decided.}
        decided: {type: integer, minimum: 0}
        failed: {type: integer, minimum: 0}
    NewNote:
      type: object
      required: [text]
      additionalProperties: false
      properties:
        text: {type: string, minLength: 1, maxLength: 4000}
        visible: {type: [boolean, 'null'], description: 'Whether to send the text as a message to the user who opened the ticket, instead of adding an internal note for moderators.'}
    TicketText:
      type: object
      required: [text]
      additionalProperties: false
      properties:
        text: {type: string, minLength: 1, maxLength: 4000}
    TicketPriority:
      type: string
      description: A priority band. Each band has its own due time.
      enum: [urgent, normal, low]
    TicketQueue:
      type: object
      required: [open, escalated, urgent, overdue]
      properties:
        urgent: {type: integer, minimum: 0, maximum: 1000, description: 'The number of open urgent tickets, counted up to 1,000.'}
        overdue: {type: integer, minimum: 0, maximum: 1000, description: 'The number of overdue tickets, counted up to 1,000.'}
        open:
          type: object
          description: The number of open tickets of each kind.
          properties:
            held: {type: integer, minimum: 0}
            report: {type: integer, minimum: 0}
            support: {type: integer, minimum: 0}
            appeal: {type: integer, minimum: 0}
            rule: {type: integer, minimum: 0}
        escalated: {type: integer, minimum: 0, description: The number of open tickets that are escalated and waiting for an operator.}
    TicketCase:
      allOf:
        - {$ref: '#/components/schemas/Ticket'}
        - type: object
          required: [timeline]
          properties:
            timeline:
              type: array
              items: {$ref: '#/components/schemas/TimelineEntry'}
            item: {allOf: [{$ref: '#/components/schemas/Hit'}], description: The current state of the post or comment. Visible only to moderators and the author.}
            decisions:
              type: array
              items: {$ref: '#/components/schemas/Decision'}
            authorHistory: {$ref: '#/components/schemas/History'}
            page: {$ref: '#/components/schemas/HostPage'}
            noticeTickets:
              type: array
              description: The other tickets with legal notices about content that an approval or an undo of this ticket would publish. Visible only to moderators.
              items: {$ref: '#/components/schemas/Id'}
            alreadyRemoved: {type: boolean, description: 'Whether the content of an open report was removed, so that `approve` only closes the ticket. Visible only to moderators.'}
            legalNotices: {type: array, items: {$ref: '#/components/schemas/LegalNotice'}}
            copies:
              type: array
              description: The copies of a raid, oldest first.
              items: {$ref: '#/components/schemas/RaidCopy'}
            otherVersions:
              type: array
              description: The reported versions that differ from the current one, and a newer revision of external content that the ticket does not decide. Visible only to moderators.
              items: {$ref: '#/components/schemas/TicketVersion'}
            context:
              type: array
              description: The conversation that came with external content or with its reports, oldest first. Visible only to moderators.
              items: {$ref: '#/components/schemas/TicketMessage'}
    TicketMessage:
      type: object
      description: A message of the conversation around external content.
      required: [id, author, text]
      properties:
        id: {type: string, description: The ID of the message in the external system.}
        author: {$ref: '#/components/schemas/ExternalPerson'}
        text: {type: string}
        truncated: {type: boolean, description: Whether the server has shortened the text.}
        byAuthor: {type: boolean, description: Whether the author of the ticket's item wrote the message.}
        byReporter: {type: boolean, description: Whether one of the ticket's reporters wrote the message.}
    TicketVersion:
      type: object
      description: A version of a ticket's item, without Markdown.
      required: [revision, reported, text]
      properties:
        revision: {type: integer, minimum: 0}
        reported: {type: boolean, description: Whether a report or a legal notice is about this version.}
        title: {type: string}
        text: {type: string}
        tags: {type: array, items: {type: string}}
        images: {type: array, items: {$ref: '#/components/schemas/ReviewImage'}}
    TimelineEntry:
      type: object
      required: [kind, at]
      properties:
        kind:
          type: string
          enum: [opened, joined, claimed, released, note, message, escalated, decided, closed, reopened]
        at: {$ref: '#/components/schemas/Time'}
        by: {allOf: [{$ref: '#/components/schemas/Author'}], description: 'The user who performed the action. Omitted for system actions, and if you do not have permission to see the user''s identity.'}
        staff: {type: boolean, description: Whether a moderator performed the action.}
        text: {type: string}
        outcome: {$ref: '#/components/schemas/Outcome'}
    History:
      type: object
      required: [author, rules, posts, comments, recent]
      properties:
        author: {$ref: '#/components/schemas/Id'}
        authorName: {type: string, description: The current name of `author`.}
        rules:
          type: object
          description: >-
            All-time counts of rule decisions on the author's content, and of reports about it. Content that a moderator
            approves counts as approved, and content that a moderator removes no longer does.
          required: [approved, rejected, held, reports]
          properties:
            approved: {type: integer, minimum: 0}
            rejected: {type: integer, minimum: 0}
            held: {type: integer, minimum: 0}
            reports: {type: integer, minimum: 0}
        posts: {allOf: [{$ref: '#/components/schemas/ItemCounts'}], description: 'Counts by status for the author''s 1,000 most recent posts.'}
        comments: {allOf: [{$ref: '#/components/schemas/ItemCounts'}], description: 'Counts by status for the author''s 1,000 most recent comments.'}
        more: {type: boolean, description: Whether the author has older posts or comments that are not counted.}
        recent:
          type: array
          description: The author's most recent posts and comments.
          items: {$ref: '#/components/schemas/PastItem'}
    PastItem:
      type: object
      required: [item]
      properties:
        item: {$ref: '#/components/schemas/Hit'}
        decision: {$ref: '#/components/schemas/Decision'}
