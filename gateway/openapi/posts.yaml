paths:
  /api/posts:
    post:
      operationId: createPost
      tags: [Posts]
      summary: Write a post
      description: The post is pending at first. Its author sees it at once, others when the rules have approved it.
      security: [{bearer: []}, {session: [], csrf: []}]
      x-key-scope: write
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPost'}
            example: {title: 'Which bicycle for a long tour?', body: 'Two weeks, mostly on gravel. What would you take?'}
      responses:
        '201':
          description: The new post.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Position: {$ref: '#/components/headers/Position'}
            Location: {$ref: '#/components/headers/Location'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Post'}
              example:
                id: 0dgg38g8939c1s1xcqn6f6bfc4
                author: {id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann}
                title: Which bicycle for a long tour?
                body: Two weeks, mostly on gravel. What would you take?
                status: pending
                createdAt: '2026-11-23T12:02:00Z'
                commentCount: 0
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    get:
      operationId: listPosts
      deprecated: true
      tags: [Posts]
      summary: List posts, newest first
      description: The same as `GET /api/feed`, which takes its place.
      security: [{}, {bearer: []}, {session: []}]
      x-key-scope: read
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/AuthorOf'}
        - {$ref: '#/components/parameters/Ids'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/Position'}
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200': {$ref: '#/components/responses/PostList'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/posts/{post}:
    parameters: [{$ref: '#/components/parameters/PostId'}]
    get:
      operationId: getPost
      tags: [Posts]
      summary: Read a post
      description: |
        Asks the owner of the post, so that everybody reads their own writes. Authors and moderators see the latest revision
        with its status and reason, others the last approved one.
      security: [{}, {bearer: []}, {session: []}]
      x-key-scope: read
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200': {$ref: '#/components/responses/Post'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    patch:
      operationId: editPost
      tags: [Posts]
      summary: Edit a post
      description: |
        For the author and for moderators. The edit is a new revision and is judged anew; until then others see the last
        approved one. Send a title, a body, or both. Everybody sees that a moderator has edited somebody else's post.
      security: [{bearer: []}, {session: [], csrf: []}]
      x-key-scope: write
      x-body-limit: 262144
      parameters:
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PostEdit'}
            example: {title: 'Which bicycle for two weeks of gravel?'}
      responses:
        '200':
          description: The post with its new revision.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Position: {$ref: '#/components/headers/Position'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Post'}
              example:
                id: 0dgg38g8939c1s1xcqn6f6bfc4
                author: {id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann}
                title: Which bicycle for two weeks of gravel?
                body: Two weeks, mostly on gravel. What would you take?
                status: pending
                createdAt: '2026-11-23T12:02:00Z'
                editedAt: '2026-11-23T12:09:00Z'
                commentCount: 3
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    delete:
      operationId: deletePost
      tags: [Posts]
      summary: Delete a post
      description: |
        The author deletes it for good. A moderator removes it: the post is rejected, with the reason for its author, who can
        appeal. Either way nobody else sees it any more, and nobody can comment on it.
      security: [{bearer: []}, {session: [], csrf: []}]
      x-key-scope: write
      x-body-limit: 262144
      parameters:
        - {$ref: '#/components/parameters/RemovalReason'}
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204': {$ref: '#/components/responses/Deleted'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
components:
  parameters:
    RemovalReason:
      name: reason
      in: query
      description: Why a moderator removes somebody else's text; its author reads it.
      schema: {type: string, maxLength: 4000}
    PostId:
      name: post
      in: path
      required: true
      description: The post.
      schema: {$ref: '#/components/schemas/Id'}
      example: 0dgg38g8939c1s1xcqn6f6bfc4
  responses:
    Post:
      description: The post.
      headers:
        X-Request-Id: {$ref: '#/components/headers/RequestId'}
        ETag: {$ref: '#/components/headers/ETag'}
        Stale: {$ref: '#/components/headers/Stale'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Post'}
          example: &post
            id: 0dgg38g8939c1s1xcqn6f6bfc4
            author: {id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann}
            title: Which bicycle for a long tour?
            body: Two weeks, mostly on gravel. What would you take?
            status: approved
            createdAt: '2026-11-23T12:02:00Z'
            commentCount: 3
    PostList:
      description: A page of posts.
      headers:
        X-Request-Id: {$ref: '#/components/headers/RequestId'}
        Stale: {$ref: '#/components/headers/Stale'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/PostList'}
          example: {items: [*post], next: x1Yb0nVf7q2sKc3dMDAwMQ}
    Deleted:
      description: It is gone.
      headers:
        X-Request-Id: {$ref: '#/components/headers/RequestId'}
        Position: {$ref: '#/components/headers/Position'}
  schemas:
    NewPost:
      type: object
      required: [title, body]
      additionalProperties: false
      properties:
        title: {type: string, minLength: 1, maxLength: 200, description: One line.}
        body: {type: string, minLength: 1, maxLength: 20000, description: Line breaks are kept.}
        format: {$ref: '#/components/schemas/TextFormat'}
        locale: {$ref: '#/components/schemas/OptionalLocale'}
        space: {type: string, description: The slug of its space; left out for the first.}
    PostEdit:
      type: object
      minProperties: 1
      additionalProperties: false
      properties:
        title: {type: [string, 'null'], minLength: 1, maxLength: 200}
        body: {type: [string, 'null'], minLength: 1, maxLength: 20000}
        reason: {$ref: '#/components/schemas/EditReason'}
    TextFormat:
      type: string
      enum: [text, markdown]
      default: text
      description: |
        How the text is to be read: as it stands, or as Markdown with emphasis, lists, quotes, code, links and headings.
        Other marks, HTML and links that do not lead to the web stay as they were typed, and images become links.
        Rules evaluate every word of the source. An edit keeps the format. Left out for `text`.
    EditReason:
      type: string
      maxLength: 4000
      description: Why a moderator changes somebody else's text; its author reads it, with the text as it was.
    Author:
      type: object
      description: Who wrote an item, as known when it was written.
      required: [id, name]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
    Post:
      type: object
      required: [id, author, title, body, status, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        author: {$ref: '#/components/schemas/Author'}
        title: {type: string, maxLength: 200}
        body: {type: string, maxLength: 20000}
        format: {$ref: '#/components/schemas/TextFormat'}
        status: {$ref: '#/components/schemas/Status'}
        reason: {type: string, description: Why it was rejected or held; for the author and for moderators.}
        locale: {$ref: '#/components/schemas/Locale'}
        createdAt: {$ref: '#/components/schemas/Time'}
        editedAt: {$ref: '#/components/schemas/Time'}
        version: {$ref: '#/components/schemas/Version'}
        editedByModerator: {type: boolean, description: The text is a moderator's and no longer the author's own.}
        commentCount: {type: integer, minimum: 0, description: 'Approved comments. Left out where they are not counted, in search results.'}
        activeAt: {$ref: '#/components/schemas/Time', description: 'When the post or, if that was later, its last approved comment appeared; in lists and threads.'}
        space: {type: string, description: The slug of its space; left out for the first.}
    PostList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          maxItems: 100
          items: {$ref: '#/components/schemas/Post'}
        next: {$ref: '#/components/schemas/Cursor'}
