# The description of the HTTP API, by hand. Each file beside this one is a part of the same document: paths, and the
# components that belong to them. doc.go says how they are put together; gateway/contract_test.go holds the server to it.
openapi: 3.1.1
info:
  title: ticketing
  version: 1.0.0
  summary: A discussion and moderation server whose rules are WebAssembly plugins.
  description: |
    Users sign up, write posts and comments, and open tickets. New content is `pending` until the moderation rules have evaluated it,
    which takes milliseconds. It then becomes `approved` (visible to everyone), `rejected` (the author sees the reason) or `held`
    (waiting for human review).

    ## Authentication
    Servers and bots send an API key in every request, as `Authorization: Bearer …`. Each operation names the scope that a key needs
    (`x-key-scope`). Clients that act for a user send an email address and a password to `POST /api/token`, and use the access token
    in the same way. Browsers use `POST /api/users/signin`, which sets a session cookie.

    **CSRF protection.** A state-changing request that uses the session cookie must include the `X-CSRF-Token` header. Get the token
    from `GET /api/csrf`. Unauthenticated requests and requests with a bearer token do not need it. The server rejects requests that
    the browser marks as cross-site.

    **CORS.** Pages on an origin listed in the `cors.origins` setting can call the whole API, with a bearer token or anonymously.
    Cookies are ignored on cross-origin requests, so use `POST /api/token`. If you use a development proxy instead, configure it to
    preserve the `Host` header and start the server with that host, for example `--hosts localhost:5173`.

    **Reauthentication.** Operations that change rules or roles are marked `x-recent-password`. With a session cookie, they return 401
    if the user last signed in or reauthenticated more than 15 minutes ago. Call `POST /api/users/me/reauthenticate` to continue.

    ## Requests
    * Request bodies are UTF-8 JSON, nested at most 32 levels deep, with at most 120,000 objects and nulls.
      Unknown and duplicate fields are rejected, and `null` is the same as
      omitting the field. Do not send `Content-Encoding`. Each operation lists its maximum body size.
    * Strings cannot contain control characters other than line breaks and tabs. Single-line values, such as titles and names, cannot
      contain line breaks or tabs either.
    * Paths must be in canonical form: no `//`, no `..`, no trailing slash and no unnecessary percent-encoding. Every `GET` operation
      also supports `HEAD`.
    * Each query parameter can appear once, and an empty value is the same as omitting it. Unknown parameters are ignored and listed in
      the `Ignored-Parameters` response header.
    * The `X-Request-Id` header (8 to 64 letters, digits, `.`, `_` or `-`) identifies a request in the response and in the server log.
      If you omit it, the server generates an ID.

    ## Responses
    Field names are lowerCamelCase, timestamps are RFC 3339 in UTC, and IDs are 26-character strings. Later versions may add response
    fields, so ignore fields that you do not recognize. [Versioning](/docs/versions) says what else may change. Responses are
    not cacheable unless their headers allow it.

    **Pagination.** List operations return `{"items": […], "next": "…"}`. To get the next page, repeat the request with `cursor` set to
    the value of `next`. The last page has no `next`. A cursor is valid only for the same list, filter and user. List responses include
    an `ETag`; send it in `If-None-Match` to get a 304 without a body if nothing has changed. Long lists are compressed for clients that
    accept gzip.

    **Errors** use `application/problem+json` (RFC 9457). `code` is a machine-readable [error code](/docs/errors) and `detail` is a
    human-readable message. `errors` lists each invalid field with its own code. Include `requestId` when you ask for support. In addition
    to the errors listed for each operation, any request can fail with an HTTP protocol error in the same format: 405 (with `Allow`), 408,
    417, 421, 431, 501 or 505.

    ## Retries and consistency
    **Idempotency.** An `Idempotency-Key` header (8 to 128 visible characters) makes a request safe to retry for 24 hours. Requests with
    the same key and body take effect once and return the same response. Reusing a key with a different body returns 422. After a 503 or
    a dropped connection, the outcome is unknown: retry with the same key.

    **Optimistic concurrency.** Every editable resource has an `ETag`; in lists, the same number is in each item's `version` field. Send
    it in `If-Match` when you edit. If someone has edited the content since you read it, the request returns 412 and changes nothing. A
    moderation decision by the rules does not count as a conflict. A request without `If-Match` returns 428. Send `If-Match: *` to skip
    the check.

    **Position (read-your-writes).** The response to a write has a `Position` header. If you send that value with a read, to any node,
    the server waits up to two seconds until it can show the write and its effects, such as the removal of a post after a decision. If
    the wait times out, the response has `Stale: 1`. Even then, a thread includes the latest version of its post. A new post or comment
    is pending until the rules have run, and its position does not cover their verdict.

    ## Stale reads
    If the nodes with the latest state are unreachable, for example after a cluster loses a majority of its nodes, reads return 503. Send
    `Allow-Stale: 1` with a `GET` request to fall back, after half a second, to the local data of the node that received the request. The
    response then has `Stale: 1`, which means that the data was correct at some point but may be out of date. Access tokens that expire
    during the outage can be used for reads for one more hour. API keys work with this header for 30 seconds after the node last confirmed
    them. Writes never use this fallback.

    Feeds, threads, searches and lists are always served from the node's local read model. They have `Stale: 1` when the node knows that
    its read model may be behind or does not include the write given in `Position`.

    A node that receives new content but cannot confirm who may read it returns 503 to visitors and API keys, even with `Allow-Stale`.

    ## Rate limits
    Responses with status 429 or 503 include a `Retry-After` header with the number of seconds to wait. The operator can change these
    default limits:
    * Per account, or per IP address for unauthenticated requests: 600 reads per minute, 120 writes per minute and 64 uploads per hour.
      Images have their own limits of 3,000 downloads and 30 uploads per minute.
    * Per IP address: 30 authentication attempts per minute, 5 sign-ups per hour and 10 password resets per hour.

    Starting with the sixth wrong password for an account, clients must wait before they try again. The delay starts at one second and
    grows to at most 15 minutes. It does not apply to browsers that are already known for the account.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
servers:
  - url: /
    description: The server that hosts this document.
tags:
  - name: Account
    description: Sign up, sign in and out, and manage the authenticated user's account and data.
  - name: Tokens
    description: Get and verify access tokens for API clients.
  - name: Posts
    description: Create and manage posts. Each post starts a discussion.
  - name: Comments
    description: Create and manage comments. A comment replies to a post or to another comment.
  - name: Reading
    description: Read posts together with their comments. Responses can lag a few milliseconds behind a write; see Position in the overview.
  - name: Embedding
    description: Show threads on the pages of other sites, and link and merge those threads.
  - name: Spaces
    description: Manage spaces. A space is a tenant (one site, game or community) with its own members, rules and API keys. For operations on a resource in a space, the caller's role in that space counts as the equivalent server-wide role.
  - name: Moderation
    description: The Moderation API evaluates content that is stored in your own product, and handles its reports, appeals and erasure.
  - name: Tickets
    description: Manage cases that need human review. A ticket is opened when a rule holds content, or when a user reports content or asks for help. Moderators decide tickets.
  - name: Policies
    description: Moderation policies, the strikes that violations add up to, and statements of reasons.
  - name: People
    description: View and manage user accounts as a moderator or operator.
  - name: Sanctions
    description: Warn, pre-moderate, mute and ban accounts and external authors, in one space or server-wide.
  - name: Plugins
    description: Upload and manage plugins, the WebAssembly modules that implement moderation rules.
  - name: Rules
    description: Choose which plugins moderate content, with which version and configuration.
  - name: Decisions
    description: Look up moderation decisions on posts and comments, including who made them and why.
  - name: Backtests
    description: Test a plugin version against stored content before you enable it.
  - name: Models
    description: Get a second opinion on content from an external model. Content that is sent to a model leaves the server.
  - name: Programs
    description: Manage API keys and single sign-on (SSO) apps, which let integrations authenticate without a user's password.
  - name: Webhooks
    description: Deliver signed, ordered events to other systems.
  - name: Cluster
    description: Manage the nodes of a cluster and the data that they store.
  - name: Operation
    description: Set up and administer the server.
components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      bearerFormat: API key or JWT
      description: |
        An API key, or an access token from `POST /api/token`.

        An API key is valid until it expires or is revoked. It can call an operation if it has the scope in the operation's
        `x-key-scope`, which then takes the place of a role. The Moderation API needs `judge` or `moderate`, and webhooks need
        `events`. A key that belongs to a space works only there.

        An access token is a JWT that is valid for 15 minutes. If a security requirement lists a role, the account must have that
        role. Operators have all moderator permissions.
    session:
      type: apiKey
      in: cookie
      name: __Host-session
      description: The session cookie, set at sign-in. With `--dev` over plain HTTP, the cookie is named `session`.
    csrf:
      type: apiKey
      in: header
      name: X-CSRF-Token
      description: The token from `GET /api/csrf`. Required on every state-changing request that uses the session cookie.
  parameters:
    LastEventId:
      name: Last-Event-ID
      in: header
      description: The `id` of the event to resume after. At most 1024 bytes.
      schema: {type: string, maxLength: 1024}
    Limit:
      name: limit
      in: query
      description: The maximum number of items per page.
      schema: {type: integer, minimum: 1, maximum: 100, default: 20}
      example: 20
    Cursor:
      name: cursor
      in: query
      description: The `next` value from the previous page. Omit it for the first page.
      schema: {type: string, maxLength: 512, pattern: '^[A-Za-z0-9_-]*$'}
    Sort:
      name: sort
      in: query
      description: The sort order of comments. `top` lists the most liked first, and the oldest first among equals.
      schema: {type: string, enum: [oldest, newest, top], default: oldest}
    AuthorOf:
      name: author
      in: query
      description: Return only items by this user.
      schema: {$ref: '#/components/schemas/Id'}
    Ids:
      name: ids
      in: query
      description: A comma-separated list of up to 100 IDs. Returns only these items, omitting any that do not exist or that the caller cannot view.
      schema: {type: string, maxLength: 2699}
    IfNoneMatch:
      name: If-None-Match
      in: header
      description: The `ETag` of a cached response. If it still matches, the server returns 304 without a body.
      schema: {type: string}
    Position:
      name: Position
      in: header
      description: The `Position` of a write that the response should include, or the ID of a live event. Separate the positions of several writes with commas. The server waits up to two seconds for it; see **Position**. An empty value is ignored.
      schema: {type: string, maxLength: 8192}
      example: comments/3@1:1042
    AllowStale:
      name: Allow-Stale
      in: header
      description: Set to `1` to accept stale data when current data is unavailable; see **Stale reads**.
      schema: {type: string, enum: ['1']}
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      description: A unique key that makes the request safe to retry. 8 to 128 visible ASCII characters, optionally in quotes.
      schema: {type: string, pattern: '^([!#-~]{8,128}|"[!#-~]{8,128}")$'}
    IfMatch:
      name: If-Match
      in: header
      required: true
      description: The `ETag` of the version that you are changing, or `*` to match any version.
      schema: {$ref: '#/components/schemas/IfMatch'}
    IfMatchOptional:
      name: If-Match
      in: header
      description: The `ETag` of the version that you are changing. If omitted, any version matches.
      schema: {$ref: '#/components/schemas/IfMatch'}
  headers:
    RequestId:
      description: The request ID, supplied by the client or generated by the server.
      schema: {type: string, minLength: 8, maxLength: 64, pattern: '^[A-Za-z0-9._-]+$'}
      example: 0000000000s8c7v3fm2x4k9t1w
    Position:
      description: The position of this write. Send it with a read to see the write and its effects. Omitted if the request wrote nothing.
      schema: {$ref: '#/components/schemas/Position'}
      example: comments/3@1:1042
    Stale:
      description: Set to `1` if the response may be out of date. Omitted otherwise.
      schema: {type: string, enum: ['1']}
    ETag:
      description: The version of the resource, for use in `If-Match`. Send it back unchanged, even if a proxy has turned it into a weak ETag such as `W/"2"`.
      schema: {type: string, pattern: '^"[0-9]+"$'}
      example: '"2"'
    Location:
      description: The path of the created resource.
      schema: {type: string, format: uri-reference}
    RetryAfter:
      description: The number of seconds to wait before retrying.
      schema: {type: integer, minimum: 1}
      example: 1
    RateLimitPolicy:
      description: The rate limit that was exceeded, with its request quota (`q`) and its window in seconds (`w`).
      schema: {type: string}
      example: '"writes";q=120;w=60'
    RateLimit:
      description: The number of requests remaining (`r`) and the seconds until another request is allowed (`t`).
      schema: {type: string}
      example: '"writes";r=0;t=1'
    SetCookie:
      description: The session cookie.
      schema: {type: string}
    WWWAuthenticate:
      description: The authentication scheme to use. `error="invalid_token"` means that the request included a token that is no longer valid.
      schema: {type: string}
      example: Bearer realm="ticketing"
  responses:
    NotModified:
      description: The cached response is still current.
      headers:
        Position: {$ref: '#/components/headers/Position'}
        Stale: {$ref: '#/components/headers/Stale'}
    BadRequest:
      description: The request is malformed or has invalid fields. See `errors` for details.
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
      description: The request is not authenticated, or the token or session is no longer valid.
      headers:
        WWW-Authenticate: {$ref: '#/components/headers/WWWAuthenticate'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Unauthorized
            status: 401
            code: authentication_required
            detail: Sign in to continue.
            instance: /api/posts
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: Sign in to continue., code: authentication_required}]
    Forbidden:
      description: The caller does not have permission, or the request failed the cross-site request check.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Forbidden
            status: 403
            code: forbidden
            detail: You don't have permission to do this.
            instance: /api/rules
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: You don't have permission to do this., code: forbidden}]
    NotFound:
      description: The resource does not exist, or the caller cannot view it.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Not Found
            status: 404
            code: not_found
            detail: The requested page or resource was not found.
            instance: /api/posts/nothing
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: The requested page or resource was not found., code: not_found}]
    Conflict:
      description: The request conflicts with the current state of the resource.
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
      description: The resource has changed since you read it. Fetch it again.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Precondition Failed
            status: 412
            code: version_conflict
            detail: The resource has changed since you fetched it.
            instance: /api/posts/0dgg38g8939c1s1xcqn6f6bfc4
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: The resource has changed since you fetched it., code: version_conflict}]
    TooLarge:
      description: The request body exceeds the size limit for this operation.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Request Entity Too Large
            status: 413
            code: too_large
            detail: The request body must be at most 262144 bytes.
            instance: /api/posts
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: The request body must be at most 262144 bytes., code: too_large}]
    UnsupportedMedia:
      description: The request body has an unsupported media type or is compressed.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Unsupported Media Type
            status: 415
            code: unsupported_media_type
            detail: Send the request body as application/json.
            instance: /api/posts
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: Send the request body as application/json., code: unsupported_media_type}]
    KeyReused:
      description: The `Idempotency-Key` was already used with a different request body.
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
      description: This operation requires an `If-Match` header.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Precondition Required
            status: 428
            code: if_match_required
            detail: The If-Match header is required. Set it to the ETag of the version you are changing.
            instance: /api/posts/0dgg38g8939c1s1xcqn6f6bfc4
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: The If-Match header is required. Set it to the ETag of the version you are changing., code: if_match_required}]
    RateLimited:
      description: Too many requests.
      headers:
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
      description: An internal server error occurred. Include the request ID when you report it.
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
      description: The server is busy, or the outcome of the request is unknown. Retry with the same `Idempotency-Key`.
      headers:
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Service Unavailable
            status: 503
            code: unavailable
            detail: The service is temporarily unavailable. Try again.
            instance: /api/posts
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: The service is temporarily unavailable. Try again., code: unavailable}]
    Protocol:
      description: An HTTP protocol error, such as 405, 408, 421 or 431.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: about:blank
            title: Misdirected Request
            status: 421
            code: host_not_allowed
            detail: This server is not configured for that host name.
            instance: /api/feed
            requestId: 0000000000s8c7v3fm2x4k9t1w
            errors: [{message: This server is not configured for that host name., code: host_not_allowed}]
  schemas:
    Id:
      type: string
      description: A unique identifier. It also encodes when the resource was created and where it is stored.
      pattern: '^0[0-9a-f][0-9a-hjkmnp-tv-z]{23}[048cgmrw]$'
      examples: [0dgg38g8939c1s1xcqn6f6bfc4]
    OptionalId:
      type: [string, 'null']
      description: An ID, or null or an empty string for none.
      pattern: '^(0[0-9a-f][0-9a-hjkmnp-tv-z]{23}[048cgmrw])?$'
    OptionalLocale:
      type: [string, 'null']
      maxLength: 35
      description: The author's locale as a BCP 47 language tag, available to rules. Defaults to the preferred language in `Accept-Language`.
      pattern: '^([A-Za-z]{2,8}([_-][A-Za-z0-9]{1,8})*)?$'
    Locale:
      type: string
      maxLength: 35
      description: The author's locale at the time of writing, as a BCP 47 language tag. Visible to the author and moderators.
    Position:
      type: string
      description: Up to 64 positions in event logs, separated by commas. Each has the form `service/shard@epoch:number`.
      maxLength: 4096
      pattern: '^([a-z]{1,16}/(0|[1-9][0-9]{0,3})@(0|[1-9][0-9]{0,19}):(0|[1-9][0-9]{0,19})(,|$))+$'
      examples: ['comments/3@1:1042']
    IfMatch:
      type: string
      examples: ['"2"']
    Version:
      type: integer
      format: int64
      minimum: 1
      description: 'The number in the item''s `ETag`. For example, to edit a list item with version 2, send `If-Match: "2"`.'
      examples: [2]
    Time:
      type: string
      format: date-time
      description: An RFC 3339 timestamp in UTC, with millisecond precision.
      examples: ['2026-11-23T12:02:00Z']
    Cursor:
      type: string
      description: The cursor for the next page. Omitted on the last page.
      maxLength: 512
      examples: [x1Yb0nVf7q2sKc3dMDAwMQ]
    Status:
      type: string
      enum: [pending, approved, rejected, held]
      description: |
        The moderation status.
        * `pending`: not yet evaluated by the rules.
        * `approved`: visible to everyone.
        * `rejected`: visible only to the author and moderators, along with the reason.
        * `held`: waiting for human review.
    Problem:
      type: object
      description: An error response in the RFC 9457 problem details format, extended with `errors`.
      required: [type, title, status, code, detail, requestId, errors]
      properties:
        type: {type: string, description: Always `about:blank`., examples: ['about:blank']}
        title: {type: string, description: The HTTP status text.}
        status: {type: integer, minimum: 400, maximum: 599}
        code: {$ref: '#/components/schemas/ErrorCode'}
        detail: {type: string, description: A human-readable error message.}
        instance: {type: string, description: The request path.}
        requestId: {type: string, description: The request ID. Include it when you ask for support.}
        errors:
          type: array
          minItems: 1
          items: {$ref: '#/components/schemas/FieldError'}
    FieldError:
      type: object
      required: [message, code]
      properties:
        message: {type: string, description: A human-readable error message.}
        field: {type: string, description: The invalid field or parameter. Omitted if the error applies to the whole request.}
        code: {$ref: '#/components/schemas/ErrorCode'}
    ErrorCode:
      type: string
      description: |
        A machine-readable error code, such as `token_expired`. See `/docs/errors` for the full list. Existing codes never change
        their meaning, but new codes may be added.
      pattern: '^[a-z]+(_[a-z]+)*$'
      examples: [token_expired]
    Empty:
      type: object
      description: An empty object.
      maxProperties: 0
