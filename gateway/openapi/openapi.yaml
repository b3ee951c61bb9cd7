# The description of the HTTP API, by hand. Each file beside this one is a part of the same document: paths, and the
# components that belong to them. doc.go says how they are put together; gateway/contract_test.go holds the server to it.
openapi: 3.1.1
info:
  title: ticketing
  version: 1.0.0
  summary: A discussion server whose moderation rules are WebAssembly plugins.
  description: |
    People sign up, write posts and comments, and open tickets. Every new text is **pending** until the moderation rules
    have judged it; that takes milliseconds. It is then `approved` and everybody sees it, `rejected` with a reason for its
    author, or `held` until a person decides.

    ## Signing in
    Programs send `POST /api/token` an e-mail address and a password, and then the access token with every request:
    `Authorization: Bearer …`. Browsers use `POST /api/users/signin`, which sets a session cookie.

    **Cross-site requests.** A request that changes something and is made with the session cookie needs a header
    `X-CSRF-Token`; `GET /api/csrf` answers the token. Requests with a bearer token, or with nothing, need none. Requests
    that a browser marks as another site's are refused.

    **Other origins.** Pages of an origin that the server's setting `cors.origins` names may use all of this with bearer
    tokens, or as nobody. Cookies never count there: take `POST /api/token`. With a development proxy in front instead, let it
    keep the `Host` header, and start the server with that host: `--hosts localhost:5173`.

    **Operations that change the rules or roles** are refused with 401 when they are made with a session cookie and the
    password was last given more than 15 minutes ago; they are marked `x-recent-password`. Sign in again.

    ## Requests
    * Bodies are JSON in UTF-8 and nest at most 32 levels deep. Members that are not described here, or are given twice, are
      refused; `null` stands for a member that is left out. Send no `Content-Encoding`. How large a body may be is said at
      each operation.
    * Texts have no control characters but line breaks and tabs, and what stands on one line, such as a title or a name, has
      not even these.
    * Paths have one spelling: no `//`, no `..`, no trailing slash, no needless escapes. `GET` stands for `HEAD`, too.
    * A query parameter is given once; without a value it counts as left out. Parameters that are
      not described here are ignored, and the answer names them in the header `Ignored-Parameters`.
    * `X-Request-Id` (8 to 64 letters, digits, `.`, `_`, `-`) names a request; the reply and the log repeat it. Without one
      the server makes one up.

    ## Replies
    Names are lowerCamelCase, times are RFC 3339 in UTC, and ids are strings of 26 characters. Members may be added to
    replies in later versions: ignore those that you do not know. Replies are not to be cached unless they say so. Those of an
    operation that is deprecated say so in the header `Deprecation`; see [versions](/docs/versions).

    **Lists** are `{"items": […], "next": "…"}`. Ask again with `cursor` set to `next` to get the next page; the last page
    has no `next`. A cursor fits the list, the filter and the user that it was made for. Answers have an `ETag`: sent back as
    `If-None-Match`, it saves the body when nothing has changed. Long lists are compressed for clients that take gzip.

    **Errors** are `application/problem+json` (RFC 9457). `code` is [the reason for programs](/docs/errors), `detail` a
    sentence for people; `errors` names each field that is at fault, with a code of its own; `requestId` is what to quote when you ask for help. Beside the errors named at each operation, the protocol
    has its own: 405 (with `Allow`), 408, 417, 421, 431, 501 and 505, in the same form.

    ## Writing safely
    **Idempotency-Key** (8 to 128 visible characters) makes a request safe to repeat for 24 hours: the same key with the same
    body has one effect and one answer. Another body under the same key is 422. After a 503 or a broken connection the outcome
    is unknown: repeat the request with the same key.

    **ETag and If-Match.** Whatever can be edited carries an `ETag`; items of lists have the number in it as `version`. Send it
    back as `If-Match`: if somebody has written another text since, the answer is 412, and nothing is changed. What the rules
    decide meanwhile is no conflict. Without it the answer is 428. `If-Match: *` asks for no check.

    **Position.** The reply to a write says where in the event log it stands. A list that is asked with the same `Position`
    header waits up to two seconds until it shows that write. If it does not by then, the answer has `Stale: 1`; the post of a
    thread is the newest all the same.

    ## Stale reads
    When those that have the newest state cannot be reached, as after the loss of most nodes of a cluster, reading is refused with 503. With the
    header `Allow-Stale: 1` a `GET` is then answered, after half a second, from what the asked node has by itself. Such an answer has the
    header `Stale: 1`: it was true once. Feeds, threads, searches and lists are always answered from the node's own copy; they have
    `Stale: 1` when the node knows that the copy may be behind, or lacks the write that `Position` names. Tokens that have
    expired meanwhile let their user read for one more hour. Writes are never answered that way.

    ## Limits
    A 429 or 503 says in `Retry-After` how many seconds to wait. Unless the operator sets them otherwise, the limits are, each
    per account or, without one, per address: 600 requests a minute that read, 120 a minute that write, and 10 uploads an hour.
    Per address: 30 proofs of identity a minute, 5 sign-ups and 10 password resets an hour. Wrong passwords for one account
    make everybody but its known browsers wait, from the sixth on, a second at first and 15 minutes at most.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
servers:
  - url: /
    description: The server that shows this description.
tags:
  - name: Account
    description: Signing up, in and out; what belongs to the user who asks.
  - name: Tokens
    description: Access for programs.
  - name: Posts
    description: Openings of discussions.
  - name: Comments
    description: Replies to posts, and to each other.
  - name: Reading
    description: Posts together with their comments, as they are read. These answers may be some milliseconds behind a write; see Position.
  - name: Spaces
    description: Sites, games and communities with their own members, rules and keys, and verdicts about texts that live there. Where an operation is about something in a space, the caller's role in that space counts like one on the server.
  - name: Tickets
    description: Cases for a person. Rules hold items, users report items and ask for help; moderators decide.
  - name: People
    description: Accounts as moderators and operators see and change them.
  - name: Plugins
    description: Uploaded modules of moderation rules.
  - name: Rules
    description: Which plugins judge, in which version and with which config.
  - name: Decisions
    description: What was decided about posts and comments, by whom, and why.
  - name: Backtests
    description: Versions tried on what is stored, before they judge.
  - name: Programs
    description: Keys for programs, which need nobody's password.
  - name: Webhooks
    description: Events that other programs are told of, signed and in order.
  - name: Cluster
    description: The nodes that serve together, and what they hold.
  - name: Operation
    description: Running a server.
components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      bearerFormat: JWT
      description: |
        An access token from `POST /api/token`; good for 15 minutes. Roles in a requirement mean that the account needs that
        role: moderators and operators may do what moderators may.
    session:
      type: apiKey
      in: cookie
      name: __Host-session
      description: The cookie that signing in sets. With `--dev`, on plain HTTP, it is named `session`.
    csrf:
      type: apiKey
      in: header
      name: X-CSRF-Token
      description: The token from `GET /api/csrf`, with every request that changes something and is made with the session cookie.
  parameters:
    LastEventId:
      name: Last-Event-ID
      in: header
      description: Where to resume, the `id` of an event; at most 1024 bytes.
      schema: {type: string, maxLength: 1024}
    Limit:
      name: limit
      in: query
      description: How many items a page has at most.
      schema: {type: integer, minimum: 1, maximum: 100, default: 20}
      example: 20
    Cursor:
      name: cursor
      in: query
      description: The `next` of the page before; left out for the first page.
      schema: {type: string, maxLength: 512, pattern: '^[A-Za-z0-9_-]*$'}
    Sort:
      name: sort
      in: query
      description: Which comments come first.
      schema: {type: string, enum: [oldest, newest], default: oldest}
    AuthorOf:
      name: author
      in: query
      description: Somebody whose items alone shall be there.
      schema: {$ref: '#/components/schemas/Id'}
    Ids:
      name: ids
      in: query
      description: Ids with commas between them, 100 at most. The answer has these items alone, as far as they are there and this user may see them.
      schema: {type: string, maxLength: 2699}
    IfNoneMatch:
      name: If-None-Match
      in: header
      description: The `ETag` of the answer that the client has. If it is still good, the answer is 304, without a body.
      schema: {type: string}
    Position:
      name: Position
      in: header
      description: The `Position` of a write that the answer shall show, or the id of a live event. The server waits for it up to two seconds; see **Position**. An empty one counts as left out.
      schema: {type: string, maxLength: 8192}
      example: comments/3@1:1042
    AllowStale:
      name: Allow-Stale
      in: header
      description: Send `1` to get an old answer rather than none; see **Stale reads**.
      schema: {type: string, enum: ['1']}
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      description: A name for this request, so that it may be repeated. 8 to 128 visible ASCII characters, with or without quotes.
      schema: {type: string, pattern: '^([!#-~]{8,128}|"[!#-~]{8,128}")$'}
    IfMatch:
      name: If-Match
      in: header
      required: true
      description: The `ETag` of the version that is changed, or `*` for any.
      schema: {$ref: '#/components/schemas/IfMatch'}
    IfMatchOptional:
      name: If-Match
      in: header
      description: The `ETag` of the version that is changed; left out, any.
      schema: {$ref: '#/components/schemas/IfMatch'}
  headers:
    RequestId:
      description: The name of this request, the client's or the server's.
      schema: {type: string, minLength: 8, maxLength: 64, pattern: '^[A-Za-z0-9._-]+$'}
      example: 0000000000s8c7v3fm2x4k9t1w
    Position:
      description: Where this write stands in the event log. Send it with a list to see the write there.
      schema: {$ref: '#/components/schemas/Position'}
      example: comments/3@1:1042
    Stale:
      description: '`1`: the answer may be old. Left out otherwise.'
      schema: {type: string, enum: ['1']}
    ETag:
      description: The version of the item, for `If-Match`. Send it back as it came, also if a proxy made `W/"2"` of it.
      schema: {type: string, pattern: '^"[0-9]+"$'}
      example: '"2"'
    Location:
      description: The path of what was made.
      schema: {type: string, format: uri-reference}
    RetryAfter:
      description: Seconds to wait before the request is sent again.
      schema: {type: integer, minimum: 1}
      example: 1
    RateLimitPolicy:
      description: The limit that was reached, how many requests it allows (`q`), and in how many seconds (`w`).
      schema: {type: string}
      example: '"writes";q=120;w=60'
    RateLimit:
      description: How many requests are left (`r`), and in how many seconds there is one more (`t`).
      schema: {type: string}
      example: '"writes";r=0;t=1'
    SetCookie:
      description: The session cookie.
      schema: {type: string}
    WWWAuthenticate:
      description: How to say who asks. `error="invalid_token"` means that there was a token, which is no good any more.
      schema: {type: string}
      example: Bearer realm="ticketing"
  responses:
    NotModified:
      description: What the client has is still good.
      headers:
        X-Request-Id: {$ref: '#/components/headers/RequestId'}
        Position: {$ref: '#/components/headers/Position'}
        Stale: {$ref: '#/components/headers/Stale'}
    BadRequest:
      description: The request is malformed, or fields are not valid; `errors` says which.
      headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Bad Request
            status: 400
            code: invalid_request
            detail: The request is not valid.
            instance: /api/posts
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: Enter a title., field: title, code: required}]
    Unauthorized:
      description: Nobody is signed in, or the token or session is over.
      headers:
        X-Request-Id: {$ref: '#/components/headers/RequestId'}
        WWW-Authenticate: {$ref: '#/components/headers/WWWAuthenticate'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Unauthorized
            status: 401
            code: authentication_required
            detail: Sign in to do this.
            instance: /api/posts
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: Sign in to do this., code: authentication_required}]
    Forbidden:
      description: This user may not do this, or the request may come from another site.
      headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Forbidden
            status: 403
            code: forbidden
            detail: You may not do this.
            instance: /api/rules
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: You may not do this., code: forbidden}]
    NotFound:
      description: There is nothing of that name, or this user may not see it.
      headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Not Found
            status: 404
            code: not_found
            detail: There is nothing here.
            instance: /api/posts/nothing
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: There is nothing here., code: not_found}]
    Conflict:
      description: The request contradicts what is stored.
      headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Conflict
            status: 409
            code: ticket_closed
            detail: The ticket is closed.
            instance: /api/tickets/026g38g89e8y0wf10f22s1pghm/decide
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: The ticket is closed., code: ticket_closed}]
    PreconditionFailed:
      description: The item has changed since it was read. Read it again.
      headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Precondition Failed
            status: 412
            code: version_conflict
            detail: The item has changed in the meantime.
            instance: /api/posts/0dgg38g8939c1s1xcqn6f6bfc4
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: The item has changed in the meantime., code: version_conflict}]
    TooLarge:
      description: The body is larger than this operation takes.
      headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Request Entity Too Large
            status: 413
            code: too_large
            detail: The body has at most 262144 bytes here.
            instance: /api/posts
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: The body has at most 262144 bytes here., code: too_large}]
    UnsupportedMedia:
      description: The body has another media type than this operation takes, or is compressed.
      headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Unsupported Media Type
            status: 415
            code: unsupported_media_type
            detail: Send the body as application/json.
            instance: /api/posts
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: Send the body as application/json., code: unsupported_media_type}]
    KeyReused:
      description: The `Idempotency-Key` was used with another body before.
      headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Unprocessable Entity
            status: 422
            code: idempotency_key_reused
            detail: This Idempotency-Key was used with another request.
            instance: /api/posts
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: This Idempotency-Key was used with another request., code: idempotency_key_reused}]
    PreconditionRequired:
      description: The operation needs `If-Match`.
      headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Precondition Required
            status: 428
            code: if_match_required
            detail: Send If-Match with the ETag of the version that you changed.
            instance: /api/posts/0dgg38g8939c1s1xcqn6f6bfc4
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: Send If-Match with the ETag of the version that you changed., code: if_match_required}]
    RateLimited:
      description: Too many requests.
      headers:
        X-Request-Id: {$ref: '#/components/headers/RequestId'}
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
        RateLimit-Policy: {$ref: '#/components/headers/RateLimitPolicy'}
        RateLimit: {$ref: '#/components/headers/RateLimit'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Too Many Requests
            status: 429
            code: rate_limited
            detail: Too many requests. Try again later.
            instance: /api/users/signin
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: Too many requests. Try again later., code: rate_limited}]
    InternalError:
      description: Something went wrong on the server's side. Quote the request id when you report it.
      headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Internal Server Error
            status: 500
            code: internal_error
            detail: Something went wrong on our side.
            instance: /api/posts
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: Something went wrong on our side., code: internal_error}]
    Unavailable:
      description: The server is busy, or does not know whether the request took effect. Send it again, with the same `Idempotency-Key`.
      headers:
        X-Request-Id: {$ref: '#/components/headers/RequestId'}
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Service Unavailable
            status: 503
            code: unavailable
            detail: The service is not available at the moment. Try again.
            instance: /api/posts
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: The service is not available at the moment. Try again., code: unavailable}]
    Protocol:
      description: An error of the protocol itself, such as 405, 408, 421 or 431.
      headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Misdirected Request
            status: 421
            code: host_not_allowed
            detail: This server does not answer for that host name.
            instance: /api/feed
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: This server does not answer for that host name., code: host_not_allowed}]
  schemas:
    Id:
      type: string
      description: The name of an item; it also says when the item was made, and where it lives.
      pattern: '^0[0-9a-f][0-9a-hjkmnp-tv-z]{23}[048cgmrw]$'
      examples: [0dgg38g8939c1s1xcqn6f6bfc4]
    OptionalId:
      type: [string, 'null']
      description: The name of an item, or null or nothing for none.
      pattern: '^(0[0-9a-f][0-9a-hjkmnp-tv-z]{23}[048cgmrw])?$'
    OptionalLocale:
      type: [string, 'null']
      maxLength: 35
      description: 'The author''s locale, a language tag of BCP 47 that rules may look at; default: what Accept-Language prefers.'
      pattern: '^([A-Za-z]{2,8}([_-][A-Za-z0-9]{1,8})*)?$'
    Locale:
      type: string
      maxLength: 35
      description: The author's locale when the item was written, a language tag of BCP 47; for the author and for moderators.
    Position:
      type: string
      description: A place in the event log, `service/shard@epoch:number`.
      maxLength: 80
      pattern: '^[a-z]{1,16}/(0|[1-9][0-9]{0,3})@(0|[1-9][0-9]{0,19}):(0|[1-9][0-9]{0,19})$'
      examples: ['comments/3@1:1042']
    IfMatch:
      type: string
      examples: ['"2"']
    Version:
      type: integer
      format: int64
      minimum: 1
      description: 'The number in the item''s `ETag`: to edit an item of a list, send `If-Match: "2"` where this is 2.'
      examples: [2]
    Time:
      type: string
      format: date-time
      description: RFC 3339, in UTC, to the millisecond.
      examples: ['2026-11-23T12:02:00Z']
    Cursor:
      type: string
      description: Where the next page begins. The last page has none.
      maxLength: 512
      examples: [x1Yb0nVf7q2sKc3dMDAwMQ]
    Status:
      type: string
      enum: [pending, approved, rejected, held]
      description: |
        `pending`: not judged yet. `approved`: everybody sees it. `rejected`: only its author and moderators see it, with the
        reason. `held`: a person will decide.
    Problem:
      type: object
      description: Every error, as RFC 9457 has it, with the member `errors`.
      required: [type, title, status, code, detail, requestId, errors]
      properties:
        type: {type: string, description: Always about:blank., examples: ['about:blank']}
        title: {type: string, description: The status in words.}
        status: {type: integer, minimum: 400, maximum: 599}
        code: {$ref: '#/components/schemas/ErrorCode'}
        detail: {type: string, description: A sentence for people.}
        instance: {type: string, description: The path of the request.}
        requestId: {type: string, description: What to quote when you ask for help.}
        errors:
          type: array
          minItems: 1
          items: {$ref: '#/components/schemas/FieldError'}
    FieldError:
      type: object
      required: [message, code]
      properties:
        message: {type: string, description: 'What is wrong, for people.'}
        field: {type: string, description: The member or parameter that is at fault; left out when it is the whole request.}
        code: {$ref: '#/components/schemas/ErrorCode'}
    ErrorCode:
      type: string
      description: |
        The reason for programs, such as `token_expired`. All are listed at `/docs/errors`. One keeps its meaning for ever; others may come.
      pattern: '^[a-z]+(_[a-z]+)*$'
      examples: [token_expired]
    Empty:
      type: object
      description: Nothing to say.
      maxProperties: 0
