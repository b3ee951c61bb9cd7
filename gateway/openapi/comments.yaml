paths:
  /api/posts/{post}/comments:
    parameters: [{$ref: '#/components/parameters/PostId'}]
    post:
      operationId: createComment
      tags: [Comments]
      summary: Comment on a post
      description: The comment is pending at first. Name a comment of the same post as `parentId` to answer it.
      security: [{bearer: []}, {session: [], csrf: []}]
      x-key-scope: write
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewComment'}
            example: {text: 'Wide tyres, and nothing that you could not carry.', parentId: 01pg38g89akr0bxrqy8xe8qwdm}
      responses:
        '201':
          description: The new comment.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Position: {$ref: '#/components/headers/Position'}
            Location: {$ref: '#/components/headers/Location'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Comment'}
              example:
                id: 03a038g896yj1jkb91b97w84tg
                postId: 0dgg38g8939c1s1xcqn6f6bfc4
                parentId: 01pg38g89akr0bxrqy8xe8qwdm
                author: {id: 06p038g88zm60p8em2bqvgmsng, name: Bob}
                text: Wide tyres, and nothing that you could not carry.
                status: pending
                createdAt: '2026-11-23T12:03:00Z'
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
      operationId: listComments
      tags: [Comments]
      summary: List a post's comments, oldest first
      description: Answers to comments are in the list as all others are, and name their parent. A parent that you cannot see is in `gone`.
      security: [{}, {bearer: []}, {session: []}]
      x-key-scope: read
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/Sort'}
        - {$ref: '#/components/parameters/AuthorOf'}
        - {$ref: '#/components/parameters/Ids'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/Position'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: A page of comments.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CommentList'}
              example: {items: [&comment {id: 03a038g896yj1jkb91b97w84tg, postId: 0dgg38g8939c1s1xcqn6f6bfc4, author: {id: 06p038g88zm60p8em2bqvgmsng, name: Bob}, text: 'Wide tyres, and nothing that you could not carry.', status: approved, createdAt: '2026-11-23T12:03:00Z'}]}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/posts/{post}/comments/{comment}:
    parameters:
      - {$ref: '#/components/parameters/PostId'}
      - {$ref: '#/components/parameters/CommentId'}
    get:
      operationId: getComment
      tags: [Comments]
      summary: Read a comment
      security: [{}, {bearer: []}, {session: []}]
      x-key-scope: read
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The comment.
          headers:
            Stale: {$ref: '#/components/headers/Stale'}
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Comment'}
              example: *comment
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
      operationId: editComment
      tags: [Comments]
      summary: Edit a comment
      description: For the author and for moderators. The edit is a new revision and is judged anew; until then others see the last approved one.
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
            schema: {$ref: '#/components/schemas/CommentEdit'}
            example: {text: Wide tyres. And a bell.}
      responses:
        '200':
          description: The comment with its new revision.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Position: {$ref: '#/components/headers/Position'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Comment'}
              example:
                id: 03a038g896yj1jkb91b97w84tg
                postId: 0dgg38g8939c1s1xcqn6f6bfc4
                author: {id: 06p038g88zm60p8em2bqvgmsng, name: Bob}
                text: Wide tyres. And a bell.
                status: pending
                createdAt: '2026-11-23T12:03:00Z'
                editedAt: '2026-11-23T12:08:00Z'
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
      operationId: deleteComment
      tags: [Comments]
      summary: Delete a comment
      description: |
        The author deletes it for good. A moderator removes it: the comment is rejected, with the reason for its author, who
        can appeal. Answers to it stay.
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
    CommentId:
      name: comment
      in: path
      required: true
      description: The comment.
      schema: {$ref: '#/components/schemas/Id'}
      example: 03a038g896yj1jkb91b97w84tg
  schemas:
    NewComment:
      type: object
      required: [text]
      additionalProperties: false
      properties:
        text: {type: string, minLength: 1, maxLength: 10000, description: Line breaks are kept.}
        format: {$ref: '#/components/schemas/TextFormat'}
        parentId: {$ref: '#/components/schemas/OptionalId'}
        locale: {$ref: '#/components/schemas/OptionalLocale'}
    CommentEdit:
      type: object
      required: [text]
      additionalProperties: false
      properties:
        text: {type: string, minLength: 1, maxLength: 10000}
        reason: {$ref: '#/components/schemas/EditReason'}
    Comment:
      type: object
      required: [id, postId, author, text, status, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        postId: {$ref: '#/components/schemas/Id'}
        parentId: {$ref: '#/components/schemas/Id'}
        author: {$ref: '#/components/schemas/Author'}
        text: {type: string, maxLength: 10000}
        format: {$ref: '#/components/schemas/TextFormat'}
        status: {$ref: '#/components/schemas/Status'}
        reason: {type: string, description: Why it was rejected or held; for the author and for moderators.}
        locale: {$ref: '#/components/schemas/Locale'}
        createdAt: {$ref: '#/components/schemas/Time'}
        editedAt: {$ref: '#/components/schemas/Time'}
        version: {$ref: '#/components/schemas/Version'}
        editedByModerator: {type: boolean, description: The text is a moderator's and no longer the author's own.}
        space: {type: string, description: The slug of its space; left out for the first.}
    CommentList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          maxItems: 100
          items: {$ref: '#/components/schemas/Comment'}
        gone: {$ref: '#/components/schemas/GoneComments'}
        next: {$ref: '#/components/schemas/Cursor'}
    GoneComments:
      type: array
      description: |
        In a thread: comments that are answered here, or above such, and that you cannot see. They were deleted, or are not
        published. Show something in their place, or answers seem to be meant for somebody else.
      items: {$ref: '#/components/schemas/GoneComment'}
    GoneComment:
      type: object
      required: [id]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        parentId: {$ref: '#/components/schemas/Id'}
