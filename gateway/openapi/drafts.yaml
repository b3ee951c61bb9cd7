paths:
  /api/drafts/check:
    post:
      operationId: checkDraft
      tags: [Posts]
      summary: Check a draft
      description: |
        Returns the messages of the rules that are marked to be shown before sending. Nothing is stored, and the rules
        run again when you send the content. Other rules never answer, so a draft without notes can still be held or
        rejected.

        You need the right to send the draft. Where guests can comment, a comment can be checked without credentials.
        The limit is 60 checks a minute. After any error, you can simply send the content.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/EmbedLanguage'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Draft'}
            example: {title: Red bike, text: 'Three gears, and a new chain.'}
      responses:
        '200':
          description: The notes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DraftNotes'}
              example: {notes: [{message: Please add a price., action: reject, html: Please add a price.}]}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '403': {$ref: '#/components/responses/Forbidden'}
components:
  schemas:
    Draft:
      type: object
      description: |
        A new post has a `title`. A new comment has a `post`, or the `url` or `key` of an embedded page. An edit has
        `edit`, and keeps the title, category, tags and images that you omit.
      additionalProperties: false
      properties:
        text: {type: string, description: The body of the post or the comment. It can be empty.}
        format: {$ref: '#/components/schemas/TextFormat'}
        locale: {type: string, description: 'A language tag such as `pt-BR`. The default comes from `Accept-Language`.'}
        images: {$ref: '#/components/schemas/AttachmentRefs'}
        title: {type: [string, 'null'], description: The title of a post. It can be empty.}
        category: {type: [string, 'null'], description: The slug of a post's category.}
        tags: {type: [array, 'null'], items: {type: string}, description: A post's tags.}
        space: {type: string, description: The space of a new post.}
        post: {$ref: '#/components/schemas/OptionalId', description: The post that a comment is for.}
        parentId: {$ref: '#/components/schemas/OptionalId', description: The comment that a reply is for.}
        edit: {$ref: '#/components/schemas/OptionalId', description: Your post or comment that the draft would change.}
        url: {type: string, description: The URL of the embedded page that a comment is for.}
        canonical: {type: string, description: The page's canonical URL.}
        key: {type: string, description: The site's own identifier for the page.}
        guestName: {type: string, description: 'Without credentials, the name that the guest would have.'}
    DraftNotes:
      type: object
      required: [notes]
      properties:
        notes: {type: array, items: {$ref: '#/components/schemas/DraftNote'}}
    DraftNote:
      type: object
      required: [message, action, html]
      properties:
        message: {type: string, description: 'The rule''s message to the author, as it was written.'}
        action:
          type: string
          enum: [reject, hold, review, flag, notify]
          description: What the rule would do. The last three publish the content.
        html: {type: string, description: 'The message as safe, inline HTML.'}
