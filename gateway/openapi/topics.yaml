paths:
  /api/topics:
    get:
      operationId: listTopics
      tags: [Reading]
      summary: List topics across spaces
      description: |
        Returns the posts of all spaces that you can read, or of the space that `space` names, with their participants
        and your unread state. Pinned posts come first. A list of several spaces begins with at most 10 pinned posts:
        those of the default space, then the most recently pinned. Comment counts, activity times and participants
        reflect only published comments. Embedded pages are left out as in `GET /api/feed`.
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - name: sort
          in: query
          description: Sort by creation time (`newest`) or by latest activity (`active`).
          schema: {type: string, enum: [newest, active], default: newest}
          example: newest
        - name: tag
          in: query
          description: Lists only published posts with this tag, newest first. Pins do not change that order.
          schema: {type: string}
          example: touring
        - {$ref: '#/components/parameters/InCategory'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: A page of topics.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TopicList'}
              example:
                items:
                  - post: &post
                      id: 0dgg38g8939c1s1xcqn6f6bfc4
                      author: &ann {id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann}
                      title: Which bicycle for a long tour?
                      body: Two weeks, mostly on gravel. What would you take?
                      status: approved
                      createdAt: '2026-11-23T12:02:00Z'
                      commentCount: 1
                      activeAt: '2026-11-23T12:03:00Z'
                    participants: [*ann, &bob {id: 06p038g88zm60p8em2bqvgmsng, name: Bob}]
                    unread: {comments: 1, firstCommentId: 03a038g896yj1jkb91b97w84tg}
        '304': {$ref: '#/components/responses/NotModified'}
        '404': {$ref: '#/components/responses/NotFound'}
  /api/topics/read:
    post:
      operationId: markAllThreadsRead
      tags: [Reading]
      summary: Mark all threads as read
      description: Marks everything that was published up to `upTo` as read, in all spaces.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReadMarker'}
            example: {upTo: '2026-11-23T12:03:00Z'}
      responses:
        '204':
          description: The threads were marked as read.
  /api/feed/{post}/tree:
    parameters: [{$ref: '#/components/parameters/PostId'}]
    get:
      operationId: getCommentTree
      tags: [Reading]
      summary: Get a post with its comment tree
      description: |
        Returns `limit` top-level comments, each followed by its replies, oldest first. A page has at most 50 replies,
        or twice `limit` if that is more, nested up to 8 levels deep. Other replies are collapsed into `more` rows.
        Request this route with the `cursor` of such a row to get a branch: the parent comment, followed by the next
        `limit` direct replies. A deleted or unpublished comment that has replies appears as a `placeholder`.

        This request does not mark the thread as read.
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/Sort'}
        - name: comment
          in: query
          description: |
            Return the page or branch that shows this comment. Ignored if you cannot see the comment, or with `cursor`.
          schema: {$ref: '#/components/schemas/Id'}
        - name: branch
          in: query
          description: Return only this comment and its replies. Ignored with `cursor` or `comment`.
          schema: {$ref: '#/components/schemas/Id'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The post and a page of its comment tree.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CommentTree'}
              example:
                post: *post
                rows:
                  - depth: 0
                    comment:
                      id: 03a038g896yj1jkb91b97w84tg
                      postId: 0dgg38g8939c1s1xcqn6f6bfc4
                      author: *bob
                      text: Wide tires, and nothing that you could not carry.
                      status: approved
                      createdAt: '2026-11-23T12:03:00Z'
        '304': {$ref: '#/components/responses/NotModified'}
  /api/feed/{post}/read:
    parameters: [{$ref: '#/components/parameters/PostId'}]
    post:
      operationId: markThreadRead
      tags: [Reading]
      summary: Mark a thread as read
      description: |
        Marks everything that was published in the thread up to `upTo` as read. Use the `readUpTo` of the comment tree
        that you have shown. To mark only its page, use its `pageReadUpTo`, which stops before the first unread comment
        on another page, and list the page's comments in `commentIds`. A read marker never moves backward.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ThreadReadMarker'}
            example: {upTo: '2026-11-23T12:03:00Z'}
      responses:
        '204':
          description: The thread was marked as read.
components:
  schemas:
    Topic:
      type: object
      required: [post, participants]
      properties:
        post: {$ref: '#/components/schemas/Post'}
        participants:
          type: array
          description: The post's author, followed by the authors of the latest published comments.
          maxItems: 5
          items: {$ref: '#/components/schemas/Author'}
        unread: {$ref: '#/components/schemas/UnreadState'}
    TopicList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          maxItems: 100
          items: {$ref: '#/components/schemas/Topic'}
        next: {$ref: '#/components/schemas/Cursor'}
    UnreadState:
      type: object
      description: Other people's published content that you have not read. Omitted if there is none.
      properties:
        new: {type: boolean, description: You have not opened this recent post.}
        comments: {type: integer, maximum: 100, description: 'The number of unread comments, up to 100.'}
        firstCommentId: {$ref: '#/components/schemas/Id'}
    ReadMarker:
      type: object
      required: [upTo]
      properties:
        upTo: {$ref: '#/components/schemas/Time'}
    ThreadReadMarker:
      type: object
      required: [upTo]
      properties:
        upTo: {$ref: '#/components/schemas/Time'}
        commentIds: {type: [array, 'null'], maxItems: 500, items: {$ref: '#/components/schemas/Id'}}
    SeenComment:
      type: object
      required: [id, publishedAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        publishedAt: {$ref: '#/components/schemas/Time'}
    ThreadRead:
      type: object
      description: A stored read marker. Without `postId`, it applies to all threads.
      required: [upTo]
      properties:
        postId: {$ref: '#/components/schemas/Id'}
        upTo: {$ref: '#/components/schemas/Time'}
        comments:
          type: array
          description: The comments after `upTo` that were read too.
          items: {$ref: '#/components/schemas/SeenComment'}
    CommentTree:
      type: object
      required: [post, rows]
      properties:
        post: {$ref: '#/components/schemas/Post'}
        mergedPosts:
          type: array
          description: The opening posts of the merged topics that you may see, oldest first.
          items: {$ref: '#/components/schemas/Post'}
        rows:
          type: array
          description: The rows in display order. Every reply follows its parent.
          items: {$ref: '#/components/schemas/TreeRow'}
        branchId: {$ref: '#/components/schemas/Id'}
        previous: {$ref: '#/components/schemas/Cursor'}
        next: {$ref: '#/components/schemas/Cursor'}
        unread: {$ref: '#/components/schemas/UnreadState'}
        readUpTo: {$ref: '#/components/schemas/Time'}
        pageReadUpTo: {$ref: '#/components/schemas/Time'}
    TreeRow:
      type: object
      description: A row has exactly one of `comment`, `placeholder` and `more`.
      required: [depth]
      properties:
        depth: {type: integer, description: The nesting level on this page. The first row has depth 0.}
        comment: {$ref: '#/components/schemas/Comment'}
        placeholder: {$ref: '#/components/schemas/GoneComment'}
        more: {$ref: '#/components/schemas/MoreReplies'}
        replyCount: {type: integer, description: The number of direct and indirect replies that you can see.}
        unread: {type: boolean, description: The comment was published after you last read the thread.}
    MoreReplies:
      type: object
      description: Collapsed replies.
      required: [parentId, count, cursor]
      properties:
        parentId: {$ref: '#/components/schemas/Id'}
        count: {type: integer, description: 'The number of collapsed replies, direct and indirect.'}
        cursor: {$ref: '#/components/schemas/Cursor'}
