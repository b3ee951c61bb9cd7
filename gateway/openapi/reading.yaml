paths:
  /api/feed:
    get:
      operationId: listFeed
      tags: [Reading]
      summary: List posts
      description: |
        Returns approved posts. Authors also see their own posts in any status, and moderators see all posts. With
        `sort=active`, a newly published comment moves its post to the top of the list.

        Only moderators and API keys get the posts of embedded pages, unless the space's embed settings have `listed`.
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - name: sort
          in: query
          description: |
            The sort order. `newest` sorts by creation time. `active` sorts by latest activity and cannot be combined
            with `author` or `ids`. Other values are ignored.
          schema: {type: string, default: newest}
          example: active
        - {$ref: '#/components/parameters/AuthorOf'}
        - {$ref: '#/components/parameters/Ids'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200': {$ref: '#/components/responses/PostList'}
        '304': {$ref: '#/components/responses/NotModified'}
        '404': {$ref: '#/components/responses/NotFound'}
  /api/feed/{post}:
    parameters: [{$ref: '#/components/parameters/PostId'}]
    get:
      operationId: getThread
      tags: [Reading]
      summary: Get a post with its comments
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/Sort'}
        - {$ref: '#/components/parameters/AuthorOf'}
        - {$ref: '#/components/parameters/Ids'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The post and a page of its comments, oldest first by default.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Thread'}
              example:
                post: &post
                  id: 0dgg38g8939c1s1xcqn6f6bfc4
                  author: {id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann}
                  title: Which bicycle for a long tour?
                  body: Two weeks, mostly on gravel. What would you take?
                  status: approved
                  createdAt: '2026-11-23T12:02:00Z'
                  commentCount: 1
                comments:
                  - &comment
                    id: 03a038g896yj1jkb91b97w84tg
                    postId: 0dgg38g8939c1s1xcqn6f6bfc4
                    author: {id: 06p038g88zm60p8em2bqvgmsng, name: Bob}
                    text: Wide tyres, and nothing that you could not carry.
                    status: approved
                    createdAt: '2026-11-23T12:03:00Z'
        '304': {$ref: '#/components/responses/NotModified'}
  /api/search:
    get:
      operationId: search
      tags: [Reading]
      summary: Search posts and comments
      description: |
        Returns posts and comments that contain every word of the query, newest first. The search also returns content
        by authors whose name contains every word. Moderators can search all held and rejected content. Other users can
        search their own. Embedded pages are left out as in `GET /api/feed`.

        * Words of three or more letters also match as prefixes.
        * Matching ignores case and accents. Keyboard variants of a letter or digit match each other.
        * `"words in quotes"` match as a phrase.
        * Emoji, flags and names such as `C++` are searchable.
      parameters:
        - name: q
          in: query
          required: true
          description: The search query, up to 200 bytes.
          schema: {type: string, minLength: 1, maxLength: 200}
          example: wide tyres
        - {$ref: '#/components/parameters/InCategory'}
        - {$ref: '#/components/parameters/AuthorOf'}
        - name: sort
          in: query
          description: |
            `newest` is the default. `relevance` also matches other forms of a word, and returns the posts whose title
            matches first. `similar` treats the query as a new title, and returns the posts whose titles share its keywords.
          schema: {type: string, enum: [newest, relevance, similar]}
        - name: spaces
          in: query
          description: Set to `all` to search all spaces that you can read. Cannot be combined with `space`.
          schema: {type: string, enum: [all]}
        - name: kind
          in: query
          description: Only return posts, or only return comments.
          schema: {type: string, enum: [post, comment]}
        - name: status
          in: query
          description: Only return content with this status. Defaults to `approved` (published content).
          schema: {type: string, enum: [approved, held, rejected]}
        - name: since
          in: query
          description: Only return content created at or after this date or timestamp.
          schema: {type: string}
          example: '2026-12-01'
        - name: until
          in: query
          description: Only return content created before this date or timestamp.
          schema: {type: string}
          example: '2026-12-31T18:00:00Z'
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: A page of search results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HitList'}
              example: {items: [{comment: *comment}]}
        '304': {$ref: '#/components/responses/NotModified'}
        '404': {$ref: '#/components/responses/NotFound'}
components:
  schemas:
    Thread:
      type: object
      required: [post, comments]
      properties:
        post: {$ref: '#/components/schemas/Post'}
        mergedPosts:
          type: array
          description: The opening posts of the merged topics that you may see, oldest first.
          items: {$ref: '#/components/schemas/Post'}
        comments:
          type: array
          maxItems: 100
          items: {$ref: '#/components/schemas/Comment'}
        gone: {$ref: '#/components/schemas/GoneComments'}
        next: {$ref: '#/components/schemas/Cursor'}
    Hit:
      type: object
      description: A post or a comment.
      properties:
        post: {$ref: '#/components/schemas/Post'}
        comment: {$ref: '#/components/schemas/Comment'}
    HitList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          maxItems: 100
          items: {$ref: '#/components/schemas/Hit'}
        next: {$ref: '#/components/schemas/Cursor'}
