paths:
  /api/posts/{post}/lock:
    parameters: [{$ref: '#/components/parameters/PostId'}]
    put:
      operationId: lockPost
      tags: [Posts]
      summary: Lock a thread
      description: |
        Stops members from commenting and editing in the thread. From the moment of the response, they get 403 with the
        code `thread_locked`. Moderators can still comment and edit, and everyone can still like and delete.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses: &changedThread
        '200': {$ref: '#/components/responses/ChangedThread'}
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: unlockPost
      tags: [Posts]
      summary: Unlock a thread
      description: |
        Reopens the thread. A thread that was unlocked no longer locks by age (see `autoLockDays`).
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses: *changedThread
  /api/posts/{post}/pin:
    parameters: [{$ref: '#/components/parameters/PostId'}]
    put:
      operationId: pinPost
      tags: [Posts]
      summary: Pin a post
      description: |
        Moves the post to the top of the topic list. `GET /api/feed` keeps its order.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses: *changedThread
    delete:
      operationId: unpinPost
      tags: [Posts]
      summary: Unpin a post
      description: |
        Returns the post to its usual position in the topic list.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses: *changedThread
  /api/posts/{post}/space:
    parameters: [{$ref: '#/components/parameters/PostId'}]
    put:
      operationId: movePost
      tags: [Posts]
      summary: Move a thread to another space or category
      description: |
        Moves the post with its comments, decisions and tickets. You must moderate both spaces. The rules do not run
        again; those of the new space apply to later comments and edits. A thread that belongs to a page, is merged, or
        has more than 10,000 comments cannot be moved to another space (409).
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PostMove'}
            example: {space: '-'}
      responses: *changedThread
components:
  schemas:
    PostMove:
      type: object
      additionalProperties: false
      properties:
        space: {type: string, minLength: 1, description: 'The slug of the new space, or `-` for the default space. Required without `category`.'}
        category: {type: string, description: 'The slug of a category of the default space, or `-` for none.'}
  responses:
    ChangedThread:
      description: The post after the change.
      headers:
        ETag: {$ref: '#/components/headers/ETag'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Post'}
          example:
            id: 0dgg38g8939c1s1xcqn6f6bfc4
            author: {id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann}
            title: Welcome
            body: Please read the guidelines before you post.
            status: approved
            createdAt: '2026-11-23T12:02:00Z'
            likes: 12
            pinned: true
            locked: true
            commentCount: 3
