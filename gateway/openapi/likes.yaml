paths:
  /api/posts/{post}/like:
    parameters: [{$ref: '#/components/parameters/PostId'}]
    put:
      operationId: likePost
      tags: [Posts]
      summary: Like a post
      description: |
        Adds your like to a published post. Each user counts once, so you can repeat the request. A like does not
        change the post's `ETag` or its position in lists. Suspended users cannot add likes.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses: &likes
        '200': {$ref: '#/components/responses/Likes'}
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: unlikePost
      tags: [Posts]
      summary: Unlike a post
      description: |
        Removes your like from a post. If you have none, nothing changes.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses: *likes
  /api/posts/{post}/comments/{comment}/like:
    parameters:
      - {$ref: '#/components/parameters/PostId'}
      - {$ref: '#/components/parameters/CommentId'}
    put:
      operationId: likeComment
      tags: [Comments]
      summary: Like a comment
      description: |
        Adds your like to a published comment. Each user counts once, so you can repeat the request. A like does not
        change the comment's `ETag`. Suspended users cannot add likes.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses: *likes
    delete:
      operationId: unlikeComment
      tags: [Comments]
      summary: Unlike a comment
      description: |
        Removes your like from a comment. If you have none, nothing changes.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses: *likes
components:
  responses:
    Likes:
      description: The like count after the change.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Likes'}
          example: {likes: 3, liked: true}
  schemas:
    Likes:
      type: object
      required: [likes, liked]
      properties:
        likes: {type: integer, minimum: 0, description: The number of likes. It is 0 if the content is no longer published.}
        liked: {type: boolean, description: Whether you like the content.}
