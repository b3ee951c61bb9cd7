paths:
  /api/feed:
    get:
      operationId: listFeed
      tags: [Reading]
      summary: List posts
      description: |
        Everybody sees approved posts; authors also their own in every status, moderators all. With `sort=active` a comment
        that everybody sees lifts its post.
      security: [{}, {bearer: []}, {session: []}]
      x-key-scope: read
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - name: sort
          in: query
          description: |
            `newest`: by when the posts were written. `active`: by their latest activity; not with `author` or `ids`. Another
            value changes nothing.
          schema: {type: string, default: newest}
          example: active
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
  /api/feed/{post}:
    parameters: [{$ref: '#/components/parameters/PostId'}]
    get:
      operationId: getThread
      tags: [Reading]
      summary: Read a post with its comments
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
          description: The post, and a page of its comments, oldest first.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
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
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/search:
    get:
      operationId: search
      tags: [Reading]
      summary: Find posts and comments
      description: >-
        Finds what has every word of the text, newest first. Each may be the beginning of one (from three letters on), in
        any letter case, with or without accents; `"words in quotes"` have to stand beside each other. Keyboard variants
        of a letter or digit match each other. Emoji, flags and names such as `C++` can be searched for. What people
        wrote whose name has all of the words is found, too. Moderators can search what is held or rejected, and others
        what they wrote themselves.
      security: [{}, {bearer: []}, {session: []}]
      x-key-scope: read
      parameters:
        - name: q
          in: query
          required: true
          description: Words to search for; at most 200 bytes.
          schema: {type: string, minLength: 1, maxLength: 200}
          example: wide tyres
        - {$ref: '#/components/parameters/AuthorOf'}
        - name: kind
          in: query
          description: Only posts, or only comments.
          schema: {type: string, enum: [post, comment]}
        - name: status
          in: query
          description: What everybody sees (`approved`, as without it), or what is held or rejected.
          schema: {type: string, enum: [approved, held, rejected]}
        - name: since
          in: query
          description: Only what was written then or later; a day, or a time.
          schema: {type: string}
          example: '2026-12-01'
        - name: until
          in: query
          description: Only what was written before; a day, or a time.
          schema: {type: string}
          example: '2026-12-31T18:00:00Z'
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/Position'}
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: A page of what was found.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HitList'}
              example: {items: [{comment: *comment}]}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
components:
  schemas:
    Thread:
      type: object
      required: [post, comments]
      properties:
        post: {$ref: '#/components/schemas/Post'}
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
