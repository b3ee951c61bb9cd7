paths:
  /api/posts:
    post:
      operationId: createPost
      tags: [Posts]
      summary: Create a post
      description: |
        Creates a post with the status `pending`. The author can see the post immediately. Other users can see it after
        the rules approve it.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPost'}
            example: {title: 'Which bicycle for a long tour?', body: 'Two weeks, mostly on gravel. What would you take?'}
      responses:
        '201':
          description: The created post.
          headers:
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
        '409': {$ref: '#/components/responses/Conflict'}
  /api/posts/{post}:
    parameters: [{$ref: '#/components/parameters/PostId'}]
    get:
      operationId: getPost
      tags: [Posts]
      summary: Get a post
      description: |
        Reads the post from the shard that owns it, so the response always reflects your own writes. The author and
        moderators see the latest revision with its status and reason. Other users see the last approved revision.
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200': {$ref: '#/components/responses/Post'}
        '304': {$ref: '#/components/responses/NotModified'}
    patch:
      operationId: editPost
      tags: [Posts]
      summary: Edit a post
      description: |
        Updates the title, the body, or both. Only the author and moderators can edit a post. Each edit creates a
        revision that the rules evaluate again. Until the new revision is approved, other users see the last approved
        one. If a moderator edits another user's post, everyone can see that the post was edited by a moderator.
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
          description: The updated post.
          headers:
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
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: deletePost
      tags: [Posts]
      summary: Delete a post
      description: |
        If you are the author, deletes the post permanently. If other people have commented, the topic stays with
        `placeholder` set, and without your title, text and name. A member cannot delete a post that a moderator has
        locked.

        If you are a moderator, removes the post: its status becomes `rejected`, and the author can see the reason and
        appeal. Other users can no longer see the post or its comments.
      parameters:
        - {$ref: '#/components/parameters/RemovalReason'}
        - {$ref: '#/components/parameters/RemovalPolicy'}
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204': {$ref: '#/components/responses/Deleted'}
components:
  parameters:
    RemovalReason:
      name: reason
      in: query
      description: The reason for the removal, when a moderator removes another user's content. Shown to the author.
      schema: {type: string, maxLength: 4000}
    PostId:
      name: post
      in: path
      required: true
      description: The ID of the post.
      schema: {$ref: '#/components/schemas/Id'}
      example: 0dgg38g8939c1s1xcqn6f6bfc4
  responses:
    Post:
      description: The post.
      headers:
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
        Stale: {$ref: '#/components/headers/Stale'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/PostList'}
          example: {items: [*post], next: x1Yb0nVf7q2sKc3dMDAwMQ}
    Deleted:
      description: The resource was deleted.
  schemas:
    NewPost:
      type: object
      required: [title]
      additionalProperties: false
      properties:
        title: {type: string, minLength: 1, maxLength: 200, description: The title of the post. Must be a single line.}
        body: {type: string, maxLength: 20000, description: The body of the post. Required unless it has images. Line breaks are preserved.}
        images: {$ref: '#/components/schemas/AttachmentRefs'}
        tags: {$ref: '#/components/schemas/NewTags'}
        category: {type: string, description: The slug of a category. Only the default space has categories.}
        format: {$ref: '#/components/schemas/TextFormat'}
        locale: {$ref: '#/components/schemas/OptionalLocale'}
        space: {type: string, description: The slug of the space to post in. Omit to use the default space.}
    PostEdit:
      type: object
      minProperties: 1
      additionalProperties: false
      properties:
        title: {type: [string, 'null'], minLength: 1, maxLength: 200}
        body: {type: [string, 'null'], maxLength: 20000}
        images: {$ref: '#/components/schemas/AttachmentRefs'}
        tags: {$ref: '#/components/schemas/NewTags'}
        category:
          type: [string, 'null']
          description: |
            The slug of another category for your own topic, or `-` for none. The topic moves once the edit is
            published. After a moderator has moved or merged a topic, its author cannot change the category.
        reason: {$ref: '#/components/schemas/EditReason'}
        eraseOriginal: {$ref: '#/components/schemas/EraseOriginal'}
    NewTags:
      type: [array, 'null']
      items: {type: string}
      description: |
        Up to 8 tags of up to 30 characters, with letters, digits, hyphens, dots, `+` and `#`. The server converts them
        to lowercase, replaces spaces with hyphens and drops duplicates. In an edit, an empty array removes all tags. If
        a moderator changes only the tags of another user's post, the post keeps its status and is not marked as edited.
    Tags:
      type: array
      maxItems: 8
      items: {type: string, maxLength: 30}
      description: The normalized tags of a post, including those that rules have added. Omitted if there are none.
    TextFormat:
      type: string
      enum: [text, markdown]
      default: text
      description: |
        The format of the content: plain text or Markdown. Markdown supports emphasis, lists, block quotes, code, links
        and headings. Other markup, HTML and links to non-web URLs are displayed as typed, and images are rendered as
        links. Rules evaluate the full source text. Editing content does not change its format. Responses omit this
        field when the format is `text`.
    EraseOriginal:
      type: boolean
      description: |
        Permanently erases all earlier revisions of another user's content, and the images that only they have. Only for
        moderators. Send it with a correction, or by itself for an earlier one; a `reason` then replaces that of the
        correction. Returns 409 while readers still see an earlier revision, and before cluster format 12.
    EditReason:
      type: string
      maxLength: 4000
      description: |
        The reason for the edit, when a moderator edits another user's content. Shown to the author with the previous
        text.
    Author:
      type: object
      description: The author of a post or comment, with their current name and handle.
      required: [id, name]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        handle: {$ref: '#/components/schemas/Handle'}
        moderator: {type: boolean, description: Whether the author moderates the server or the content's space.}
        guest: {type: boolean, description: 'Whether the author is a guest, who has chosen a name without signing in.'}
        picture: {$ref: '#/components/schemas/Id', description: 'The author''s profile picture, which is served at `/images/{id}/thumbnail`.'}
    Post:
      type: object
      required: [id, author, title, body, status, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        author: {$ref: '#/components/schemas/Author'}
        title: {type: string, maxLength: 200}
        body: {type: string, maxLength: 20000}
        images: {$ref: '#/components/schemas/Attachments'}
        format: {$ref: '#/components/schemas/TextFormat'}
        status: {$ref: '#/components/schemas/Status'}
        reason: {type: string, description: The reason the post was rejected or held for review. Visible only to the author and moderators.}
        locale: {$ref: '#/components/schemas/Locale'}
        createdAt: {$ref: '#/components/schemas/Time'}
        editedAt: {$ref: '#/components/schemas/Time'}
        version: {$ref: '#/components/schemas/Version'}
        editedByModerator: {type: boolean, description: Whether the current text was edited by a moderator rather than the author.}
        likes: {type: integer, minimum: 0, description: The number of likes. It is not part of the post's version.}
        liked: {type: boolean, description: 'Whether you like the post. Included, if true, in threads and for a single post.'}
        premoderated: {type: boolean, description: 'Whether the post is held only because it needs approval. `reason` then names no objection. Omitted if false.'}
        placeholder: {type: boolean, description: 'Whether the author has deleted the post, and the topic stays for other people''s comments. It has no text, and `author.id` names no account. Omitted if false.'}
        inaccessible: {type: boolean, description: 'In lists of your own content, whether you cannot read its space. The post then has your own words, and no `space`.'}
        tags: {$ref: '#/components/schemas/Tags'}
        category: {type: string, description: 'The slug of the category. If that category has been deleted, treat the topic as having none.'}
        pinned: {type: boolean, description: Whether a moderator has pinned the post. Omitted if false.}
        locked: {type: boolean, description: 'Whether the thread is locked, by a moderator or by age. Omitted if false.'}
        commentCount: {type: integer, minimum: 0, description: The number of approved comments. Omitted in search results.}
        activeAt: {$ref: '#/components/schemas/Time', description: 'When the post or its latest approved comment appeared, whichever is later. Included in lists and threads.'}
        mergedInto: {$ref: '#/components/schemas/Id', description: The thread that shows this post.}
        space: {type: string, description: The slug of the post's space. Omitted for the default space.}
    PostList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          maxItems: 100
          items: {$ref: '#/components/schemas/Post'}
        next: {$ref: '#/components/schemas/Cursor'}
