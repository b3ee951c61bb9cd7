paths:
  /api/stats:
    get:
      operationId: getStats
      tags: [Operation]
      summary: Count what there is
      security: [{bearer: [moderator]}, {session: [moderator]}]
      x-key-scope: moderate
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The counts.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Stats'}
              example:
                users: 120
                posts: {approved: 310, rejected: 12}
                comments: {approved: 4100, held: 3, rejected: 260}
                tickets: {closed: 40, open: 3}
                openTickets: {held: 2, report: 1, support: 0, appeal: 0}
                escalatedTickets: 0
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/import:
    post:
      operationId: importRows
      tags: [Operation]
      summary: Import users, posts and comments
      description: |
        Takes one JSON object a line (NDJSON), at most 1000 lines, and makes what is not there yet. Ids follow from the keys, so that the
        same lines again change nothing. A row names others by their key in the same request, or by the id that an earlier reply gave.
        Faults of a row are in its result; the others go ahead. An import has 60 seconds. Imported users have no password. Those with an
        `email` get their account by asking for a new one, if the server sends mail; the others cannot sign in.
        Posts and comments with a `status` keep it, as the decision of whoever imports them. The rules judge the others.
        A row is refused if an earlier line has the same key with other content, or if the key belongs to a stored item that differs in at least
        two of text, author and time. Imports go into the default space; a `space` parameter that names another is refused with 400.
        Let comments come oldest first: rules that count over a window of time count them as they come. Those of one author are made one after
        another, in the order of their lines, and those of different authors at once.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-body-limit: 8388608
      requestBody:
        required: true
        content:
          application/x-ndjson:
            schema: {$ref: '#/components/schemas/ImportRows'}
            example: |
              {"type":"user","key":"u1","name":"Ann"}
              {"type":"post","key":"p1","author":"u1","title":"A title","body":"A body.","createdAt":"2013-11-07T06:20:48Z"}
              {"type":"comment","key":"c1","post":"p1","author":"u1","text":"A comment."}
          application/ndjson:
            schema: {$ref: '#/components/schemas/ImportRows'}
            example: |
              {"type":"user","key":"u1","name":"Ann"}
      responses:
        '200':
          description: A result for every row, in their order.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportResults'}
              example:
                items:
                  - {line: 1, id: 0d8g38g88vz00mpm4aw6ne0za4, created: true}
                  - {line: 2, created: false, error: 'title: Enter a title.'}
                created: 1
                failed: 1
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /healthz:
    get:
      operationId: getHealth
      tags: [Operation]
      summary: Ask whether the process answers
      security: []
      responses:
        '200':
          description: It does.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Health'}
              example: {ok: true}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/InternalError'}
        default: {$ref: '#/components/responses/Protocol'}
  /readyz:
    get:
      operationId: getReadiness
      tags: [Operation]
      summary: Ask whether this node can serve
      description: |
        For load balancers. A node says yes when it has caught up after its start and the shards work of which it holds the only vote. It says
        no while it is drained or shuts down, though it still answers, and while its disk does not (`diskHangs`). While `catchingUp` is true, feeds, threads and search lack something that
        other nodes show. `leaderless` are the shards that nobody leads as far as this node
        knows. They alone do not make it say no: no other node could do more about them, and reading goes on, see **Stale reads**.
        A node that is still `starting` says nothing but that.
      security: []
      responses:
        '200':
          description: It can.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Readiness'}
              example: {ready: true, detail: {leaderless: [], catchingUp: false, parkedEvents: 0}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503':
          description: It cannot, for now.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Retry-After: {$ref: '#/components/headers/RetryAfter'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Readiness'}
              example: {ready: false, detail: {leaderless: [posts/3], catchingUp: true, parkedEvents: 0}}
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example:
                type: about:blank
                title: Service Unavailable
                status: 503
                code: unavailable
                detail: The service is not available at the moment. Try again.
                instance: /readyz
                requestId: 0000000000s8c7v3fm2x4k9t1w
                errors: [{message: The service is not available at the moment. Try again., code: unavailable}]
        default: {$ref: '#/components/responses/Protocol'}
  /openapi.json:
    get:
      operationId: getDescription
      tags: [Operation]
      summary: Read this description
      description: OpenAPI 3.1, as JSON. It may be cached; `ETag` changes with every version. The same for people is at `/docs`.
      security: []
      parameters:
        - name: If-None-Match
          in: header
          description: The `ETag` of the copy that you have.
          schema: {type: string}
      responses:
        '200':
          description: This description.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            ETag:
              description: The version of the description.
              schema: {type: string}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Description'}
              example: {openapi: 3.1.1, info: {title: ticketing, version: 1.0.0}, paths: {}}
        '304':
          description: Your copy is still good.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/InternalError'}
        default: {$ref: '#/components/responses/Protocol'}
components:
  schemas:
    Description:
      type: object
      description: An OpenAPI document.
      required: [openapi, info, paths]
      additionalProperties: true
      properties:
        openapi: {type: string}
        info: {type: object, additionalProperties: true}
        paths: {type: object, additionalProperties: true}
    Health:
      type: object
      required: [ok]
      properties:
        ok: {type: boolean}
    Readiness:
      type: object
      required: [ready]
      properties:
        ready: {type: boolean}
        detail:
          type: object
          description: Why not, for operators. Members come and go.
    ItemCounts:
      type: object
      description: How many there are in each status; left out are those of which there are none.
      properties:
        pending: {type: integer, minimum: 0}
        approved: {type: integer, minimum: 0}
        rejected: {type: integer, minimum: 0}
        held: {type: integer, minimum: 0}
    TicketCounts:
      type: object
      description: How many there are in each state; left out are those of which there are none.
      properties:
        open: {type: integer, minimum: 0}
        closed: {type: integer, minimum: 0}
    Stats:
      type: object
      required: [users, posts, comments, tickets]
      properties:
        users: {type: integer, minimum: 0}
        posts: {$ref: '#/components/schemas/ItemCounts'}
        comments: {$ref: '#/components/schemas/ItemCounts'}
        tickets: {$ref: '#/components/schemas/TicketCounts'}
        openTickets:
          type: object
          description: By kind.
          properties:
            held: {type: integer, minimum: 0}
            report: {type: integer, minimum: 0}
            support: {type: integer, minimum: 0}
            appeal: {type: integer, minimum: 0}
        escalatedTickets: {type: integer, minimum: 0, description: Of the open ones.}
    ImportRows:
      type: string
      description: One ImportRow a line.
      maxLength: 8388608
      contentMediaType: application/x-ndjson
      contentSchema: {$ref: '#/components/schemas/ImportRow'}
    ImportRow:
      type: object
      description: A line of an import.
      required: [type, key]
      additionalProperties: false
      properties:
        type: {type: string, enum: [user, post, comment]}
        key: {type: string, minLength: 1, maxLength: 200, description: Your own name for the row.}
        name: {type: string, description: Of a user. What is too long or shows nothing is made fit.}
        email: {type: string, maxLength: 254, description: Of a user.}
        author: {type: string, description: The key of a user of this request. Items without an author share an account.}
        authorId: {$ref: '#/components/schemas/OptionalId'}
        title: {type: string, description: Of a post. One that is too long is shortened.}
        body: {type: string, description: Of a post; it may have none.}
        link: {type: string, description: Of the page that a post is about. It goes below the body.}
        post: {type: string, description: The key of a post of this request; of a comment.}
        postId: {$ref: '#/components/schemas/OptionalId'}
        parent: {type: string, description: The key of a comment of this request; of a comment.}
        parentId: {$ref: '#/components/schemas/OptionalId'}
        text: {type: string, description: Of a comment. One without a text is a deleted one.}
        format: {type: string, enum: ['', text, html, markdown], description: 'Of texts, and in HTML of names and titles. HTML becomes Markdown, or plain text if it has no markup.'}
        status: {type: string, enum: ['', approved, rejected, held, pending, deleted], description: 'Of a deleted comment the place stays, for its answers. `held` and `pending` put the item in the review queue, and need cluster format 6.'}
        locale: {type: string, maxLength: 35, description: 'The author''s locale, a language tag of BCP 47; of a post or a comment.'}
        createdAt: {$ref: '#/components/schemas/Time', description: A comment without a time takes its post's.}
        guest: {type: boolean, description: 'Of a user whose name and email were never verified. A guest does not get an existing account that has another name.'}
        offsetMs: {type: integer, minimum: 0, description: 'Milliseconds added to a comment''s time, to order comments with equal times across requests. Within one request, they keep the order of their lines without it.'}
        truncate: {type: boolean, description: 'Import the beginning of a text or body that is too long, instead of refusing the row.'}
        formerKey: {type: string, description: 'The key that an earlier import may have used for this post or comment. If that item exists, no new one is created.'}
        formerPost: {type: string, description: 'The key of the post under which a comment had its `formerKey`.'}
    ImportResult:
      type: object
      required: [line, created]
      properties:
        line: {type: integer, minimum: 1}
        id: {$ref: '#/components/schemas/Id', description: 'Absent for a faulty row, for a guest who has no new item in the request, and for a post whose comments all exist under former keys.'}
        created: {type: boolean, description: False for what was there before.}
        truncated: {type: boolean, description: Only the beginning of the text was imported.}
        changed: {type: boolean, description: 'It was there, and has got the text or status that the row has by now.'}
        error: {type: string, description: 'What is wrong with the row, for people.'}
    ImportResults:
      type: object
      required: [items, created, failed]
      properties:
        items:
          type: array
          maxItems: 1000
          items: {$ref: '#/components/schemas/ImportResult'}
        created: {type: integer, minimum: 0}
        failed: {type: integer, minimum: 0}
