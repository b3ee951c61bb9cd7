paths:
  /api/stats:
    get:
      operationId: getStats
      tags: [Operation]
      summary: Get user, content and ticket counts
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The counts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Stats'}
              example:
                users: 120
                posts: {approved: 310, rejected: 12}
                comments: {approved: 4100, held: 3, rejected: 260}
                tickets: {closed: 40, open: 3}
                openTickets: {held: 2, report: 1, support: 0, appeal: 0, rule: 0}
                escalatedTickets: 0
        '304': {$ref: '#/components/responses/NotModified'}
        '404': {$ref: '#/components/responses/NotFound'}
  /api/import:
    post:
      operationId: importRows
      tags: [Operation]
      summary: Import users, posts and comments
      description: |
        Imports up to 1000 rows of newline-delimited JSON (NDJSON), and creates the users, posts and comments that do
        not exist yet. IDs are derived from the row keys, so sending the same rows again changes nothing. A row refers
        to another row by its key in the same request, or by the ID from an earlier response. The request times out
        after 60 seconds.

        Imported users have no password. If the server can send email, users with an `email` can claim their account by
        requesting a password reset. Other imported users cannot sign in.

        Posts and comments with a `status` keep that status, which is recorded as a decision by the importing user. The
        rules evaluate all other posts and comments. Send comments oldest first, because rules that count over a time
        window count comments as they arrive. Comments by the same author are created sequentially in line order;
        comments by different authors are created concurrently.

        An error in one row is reported in that row's result and does not stop the other rows. A row fails if an earlier
        line has the same key with different content, or if its key belongs to a stored item that differs in at least
        two of text, author and time.

        Content goes into the default space unless `space` names another one. Each space has its own keys. To be able
        to undo the rows, record an import with `POST /api/imports` and pass its ID as `import`.
      parameters:
        - {$ref: '#/components/parameters/ImportSpace'}
        - {$ref: '#/components/parameters/ImportMapUrl'}
        - name: import
          in: query
          description: The ID of the running import that the rows belong to.
          schema: {$ref: '#/components/schemas/Id'}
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
          description: One result per row, in request order.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportResults'}
              example:
                items:
                  - {line: 1, id: 0d8g38g88vz00mpm4aw6ne0za4, created: true}
                  - {line: 2, created: false, error: 'title: Enter a title.'}
                created: 1
                failed: 1
        '409': {$ref: '#/components/responses/Conflict'}
  /healthz:
    get:
      operationId: getHealth
      tags: [Operation]
      summary: Check liveness
      responses:
        '200':
          description: The process is responding.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Health'}
              example: {ok: true}
  /readyz:
    get:
      operationId: getReadiness
      tags: [Operation]
      summary: Check readiness
      description: |
        Reports whether this node can serve requests, possibly from stale data. Load balancers should prefer `/quorumz`.

        A node is ready once it has caught up after startup and every shard for which it is the only voter is working.
        It is not ready while it is drained or shutting down, although it still serves requests, or while its disk is
        unresponsive (`diskHangs`). A node that is still starting reports only `starting`.

        While `catchingUp` is true, feeds, threads and search on this node lack some content that other nodes show.

        `leaderless` lists the shards for which this node knows no leader. Leaderless shards alone do not make the node
        unready, because reads continue. See **Stale reads**.
      responses:
        '200':
          description: The node is ready.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Readiness'}
              example: {ready: true, detail: {leaderless: [], catchingUp: false, parkedEvents: 0}}
        '503':
          description: The node is not ready.
          headers:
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
                detail: The service is temporarily unavailable. Try again.
                instance: /readyz
                requestId: 0000000000s8c7v3fm2x4k9t1w
                errors: [{message: The service is temporarily unavailable. Try again., code: unavailable}]
  /quorumz:
    get:
      operationId: getQuorum
      tags: [Operation]
      summary: Check readiness and quorum
      description: |
        Reports whether this node is ready and has reached a majority of its cluster within the last eight seconds. The
        check also fails while the node has given up its shards because of a broken link or a closed cluster port.

        Use this endpoint for load balancer health checks. If no node passes, fall back to the nodes that pass
        `/readyz`, which serve stale data. On a single node, both endpoints give the same result.
      responses:
        '200':
          description: The node is ready and reaches a majority.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Readiness'}
              example: {ready: true, detail: {leaderless: [], catchingUp: false, parkedEvents: 0}}
        '503':
          description: The node is not ready, or does not reach a majority.
          headers:
            Retry-After: {$ref: '#/components/headers/RetryAfter'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Readiness'}
              example: {ready: false, detail: {leaderless: [posts/3], catchingUp: false, parkedEvents: 0}}
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example:
                type: about:blank
                title: Service Unavailable
                status: 503
                code: unavailable
                detail: The service is temporarily unavailable. Try again.
                instance: /quorumz
                requestId: 0000000000s8c7v3fm2x4k9t1w
                errors: [{message: The service is temporarily unavailable. Try again., code: unavailable}]
  /openapi.json:
    get:
      operationId: getDescription
      tags: [Operation]
      summary: Get the OpenAPI description
      description: |
        Returns this API description as OpenAPI 3.1 JSON. The response can be cached; its `ETag` changes with every
        version. A human-readable reference is at `/docs`.
      parameters:
        - name: If-None-Match
          in: header
          description: The `ETag` of your cached copy.
          schema: {type: string}
      responses:
        '200':
          description: The OpenAPI description.
          headers:
            ETag:
              description: The version of the description.
              schema: {type: string}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Description'}
              example: {openapi: 3.1.1, info: {title: ticketing, version: 1.0.0}, paths: {}}
        '304':
          description: Your cached copy is up to date.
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
          description: Diagnostic details for operators on why the node is not ready. The set of fields may change.
    ItemCounts:
      type: object
      description: The number of items in each status. Statuses with no items are omitted.
      properties:
        pending: {type: integer, minimum: 0}
        approved: {type: integer, minimum: 0}
        rejected: {type: integer, minimum: 0}
        held: {type: integer, minimum: 0}
    TicketCounts:
      type: object
      description: The number of tickets in each state. States with no tickets are omitted.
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
          description: The number of open tickets by kind.
          properties:
            held: {type: integer, minimum: 0}
            report: {type: integer, minimum: 0}
            support: {type: integer, minimum: 0}
            appeal: {type: integer, minimum: 0}
            rule: {type: integer, minimum: 0}
        escalatedTickets: {type: integer, minimum: 0, description: The number of open tickets that are escalated.}
    ImportRows:
      type: string
      description: One `ImportRow` per line.
      maxLength: 8388608
      contentMediaType: application/x-ndjson
      contentSchema: {$ref: '#/components/schemas/ImportRow'}
    ImportRow:
      type: object
      description: One line of an import.
      required: [type, key]
      additionalProperties: false
      properties:
        type: {type: string, enum: [user, post, comment]}
        key: {type: string, minLength: 1, maxLength: 200, description: Your own identifier for the row.}
        name: {type: string, description: The user's name. A name that is too long or has no visible characters is adjusted to be valid.}
        email: {type: string, maxLength: 254, description: The user's email address.}
        author: {type: string, description: The key of a user in this request. Items without an author share one account.}
        authorId: {$ref: '#/components/schemas/OptionalId'}
        title: {type: string, description: The post's title. A title that is too long is truncated.}
        body: {type: string, description: The post's body. Optional.}
        link: {type: string, description: 'The URL of the page that the post is about. It is added below the body, and the post becomes the embedded thread of that page. A link that starts with `/` is completed if the space has one site.'}
        category: {type: string, description: 'The name or slug of the post''s category in the main forum. A missing category is added.'}
        tags: {type: array, items: {type: string}, description: The post's tags.}
        pageKey: {type: string, description: 'The key by which the post''s page asks for its embedded thread, such as a Disqus identifier.'}
        locked: {type: boolean, description: 'Whether to lock the post''s thread. A thread that a moderator has unlocked stays open.'}
        separate: {type: boolean, description: 'Whether the post stays apart from a thread that its page already has. Otherwise, a post without a body is merged into that thread.'}
        empty: {type: boolean, description: 'Marks a post whose page has no comments, usually to lock it. It is created only if the page is on one of the space''s sites and has no imported or linked thread, and is unlisted until it has a comment.'}
        post: {type: string, description: 'For a comment, the key of its post in this request.'}
        postId: {$ref: '#/components/schemas/OptionalId'}
        parent: {type: string, description: 'For a reply, the key of its parent comment in this request.'}
        parentId: {$ref: '#/components/schemas/OptionalId'}
        text: {type: string, description: The comment's text. A comment without text is imported as deleted.}
        format: {type: string, enum: ['', text, html, markdown], description: 'The format of the text. `html` also applies to names and titles. HTML is converted to Markdown, or to plain text if it has no markup.'}
        status: {type: string, enum: ['', approved, rejected, held, pending, deleted], description: The moderation status. A deleted comment leaves a placeholder for its replies. `held` and `pending` put the item in the review queue.}
        locale: {type: string, maxLength: 35, description: 'For a post or comment, the author''s locale as a BCP 47 language tag.'}
        createdAt: {$ref: '#/components/schemas/Time', description: 'The creation time. For a comment, defaults to the creation time of its post.'}
        guest: {type: boolean, description: Marks a user whose name and email address were never verified. A guest is never matched to an existing account with a different name.}
        offsetMs: {type: integer, minimum: 0, description: 'Milliseconds to add to a comment''s time, to order comments with equal times across requests. Within one request, such comments keep their line order without an offset.'}
        truncate: {type: boolean, description: Whether to truncate a text or body that is too long instead of failing the row.}
        formerKey: {type: string, description: 'The key that an earlier import may have used for this post or comment. If that item exists, no new item is created.'}
        formerPost: {type: string, description: 'For a comment, the key of the post that it belonged to when it was imported with `formerKey`.'}
    ImportResult:
      type: object
      required: [line, created]
      properties:
        line: {type: integer, minimum: 1}
        id: {$ref: '#/components/schemas/Id', description: 'Omitted for a row that failed, for a guest who has no new item in the request, for a post whose comments all exist under former keys, and for an `empty` post that is not needed.'}
        created: {type: boolean, description: Whether the record was created. False if it already existed.}
        truncated: {type: boolean, description: Whether only the beginning of the text was imported.}
        warning: {type: string, description: 'Why a post was imported without its category, or without some of its tags.'}
        newCategory: {type: string, description: 'The name of the category that the request added for the post, or would add in a dry run.'}
        pageTaken: {type: boolean, description: 'Whether the post''s link shows another thread, which an import or a moderator has linked to it.'}
        page: {type: string, description: 'The URL of the post''s page, after its link was mapped and completed.'}
        merged: {type: boolean, description: Whether the request merged the post into the thread that its page already had.}
        locked: {type: boolean, description: Whether the request locked the post's thread.}
        unshown: {type: string, enum: [no_link, invalid_link, no_sites, other_site, page_taken, stored_elsewhere], description: Why no page will show the post by its URL. Omitted if a page shows it.}
        changed: {type: boolean, description: Whether the item already existed and was updated with the row's text or status.}
        error: {type: string, description: A human-readable description of the row's error.}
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
