paths:
  /api/embed/thread:
    get:
      operationId: getEmbedThread
      tags: [Embedding]
      summary: Get a page's comments
      description: |
        Returns everything that a widget needs to show the comments on a page of another site. Rows and cursors work as
        in `GET /api/feed/{post}/tree`. A page without comments has no `thread`, and this request never creates one.

        Requests from a browser are refused with the code `other_origin` unless the space allows their origin.
      parameters: &threadParameters
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/PageUrl'}
        - {$ref: '#/components/parameters/CanonicalUrl'}
        - {$ref: '#/components/parameters/PageKey'}
        - {$ref: '#/components/parameters/EmbedLanguage'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/Sort'}
        - name: comment
          in: query
          description: Return the page or branch that shows this comment.
          schema: {$ref: '#/components/schemas/Id'}
        - name: branch
          in: query
          description: Return only this comment and its replies.
          schema: {$ref: '#/components/schemas/Id'}
        - name: strings
          in: query
          description: With `0`, the response omits `strings` and `reportReasons`.
          schema: {type: string, enum: ['0', '1']}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200': &threadResponse
          description: The comments.
          headers:
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EmbedThread'}
              example:
                thread: {id: 0dgg38g8939c1s1xcqn6f6bfc4, commentCount: 1,
                  url: 'https://forum.example.org/posts/0dgg38g8939c1s1xcqn6f6bfc4'}
                rows:
                  - depth: 0
                    html: <p>Nice post!</p>
                    comment: {id: 03a038g896yj1jkb91b97w84tg, postId: 0dgg38g8939c1s1xcqn6f6bfc4, text: Nice post!, status: approved,
                      author: {id: 06p038g88zm60p8em2bqvgmsng, name: Bob}, createdAt: '2026-01-05T10:00:00Z', version: 2}
                sort: oldest
                siteName: Example
                language: en
        '304': {$ref: '#/components/responses/NotModified'}
        '404': {$ref: '#/components/responses/NotFound'}
    post:
      operationId: getEmbedThreadWithToken
      tags: [Embedding]
      summary: Get a page's comments without a preflight
      description: |
        The same as `GET`, with the access token in a form body. Browsers send this request without a CORS preflight.
      parameters: *threadParameters
      requestBody:
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              properties:
                access_token: {type: string, description: The access token.}
            example: {access_token: ''}
      responses:
        '200': *threadResponse
        '304': {$ref: '#/components/responses/NotModified'}
        '404': {$ref: '#/components/responses/NotFound'}
  /api/embed/comments:
    post:
      operationId: createEmbedComment
      tags: [Embedding]
      summary: Comment on a page
      description: |
        Creates a comment like `POST /api/posts/{post}/comments`. The first comment on a page also creates its thread,
        and needs a URL on one of the space's sites. The thread gets the `title` only if the space's rules allow it.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewEmbedComment'}
            example: {url: 'https://blog.example/hello', title: Hello, text: Nice post!}
      responses:
        '201':
          description: The created comment.
          headers:
            Location: {$ref: '#/components/headers/Location'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Comment'}
              example: {id: 03a038g896yj1jkb91b97w84tg, postId: 0dgg38g8939c1s1xcqn6f6bfc4, text: Nice post!, status: pending,
                author: {id: 06p038g88zm60p8em2bqvgmsng, name: Bob}, createdAt: '2026-01-05T10:00:00Z', version: 1}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/embed/counts:
    get:
      operationId: getEmbedCounts
      tags: [Embedding]
      summary: Count the comments on pages
      description: |
        Returns the number of published comments on up to 100 pages, and 0 for a page without a thread. The response
        can be cached for one minute.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - name: url
          in: query
          description: The URL of a page. Repeat it for each page.
          schema: {type: array, maxItems: 100, items: {type: string}}
          example: ['https://blog.example/hello']
        - name: key
          in: query
          description: The key of a page. With `url`, give one for each URL. It may be empty.
          allowEmptyValue: true
          schema: {type: array, maxItems: 100, items: {type: string}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The counts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EmbedCounts'}
              example: {counts: [3, 0]}
        '304': {$ref: '#/components/responses/NotModified'}
        '404': {$ref: '#/components/responses/NotFound'}
  /api/embed/preview:
    post:
      operationId: previewEmbedComment
      tags: [Embedding]
      summary: Preview a comment
      description: Renders Markdown as the comment would be shown. It stores nothing, and runs no rules.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                text: {type: string, maxLength: 10000}
            example: {text: 'A **bold** claim.'}
      responses:
        '200':
          description: The rendered comment.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EmbedPreview'}
              example: {html: "<p>A <strong>bold</strong> claim.</p>\n"}
        '404': {$ref: '#/components/responses/NotFound'}
  /api/embed/fragment:
    get:
      operationId: getEmbedFragment
      tags: [Embedding]
      summary: Get a page's comments as HTML
      description: |
        Returns the first 100 top-level comments and their replies as an HTML fragment without scripts, styles or IDs,
        followed by a link to the thread. It contains only published comments, whoever requests it.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/PageUrl'}
        - {$ref: '#/components/parameters/CanonicalUrl'}
        - {$ref: '#/components/parameters/PageKey'}
        - {$ref: '#/components/parameters/EmbedLanguage'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The fragment.
          headers:
            X-Robots-Tag: {description: Always `noindex`., schema: {type: string}}
          content:
            text/html:
              schema: {$ref: '#/components/schemas/EmbedFragment'}
              example: <section class="ticketing-fragment">…</section>
        '304': {$ref: '#/components/responses/NotModified'}
        '404': {$ref: '#/components/responses/NotFound'}
  /api/embed/settings:
    get:
      operationId: getEmbedSettings
      tags: [Embedding]
      summary: Get the embed settings
      description: |
        Returns the sites that may embed a space's threads, and whether guests may comment.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The settings.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EmbedSettings'}
              example: {origins: ['https://blog.example'], guests: held}
        '404': {$ref: '#/components/responses/NotFound'}
    put:
      operationId: setEmbedSettings
      tags: [Embedding]
      summary: Replace the embed settings
      description: |
        Replaces the settings. Each origin may be any URL on the site.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EmbedSettings'}
            example: {origins: ['https://blog.example'], guests: held}
      responses:
        '200':
          description: The settings, with normalized origins.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EmbedSettings'}
              example: {origins: ['https://blog.example'], guests: held}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/embed/attach:
    post:
      operationId: attachImportedThreads
      tags: [Embedding]
      summary: Attach imported threads to their pages
      description: |
        Links each imported thread that has no page to the URL in the last line of its body, if that is on one of the
        space's sites, and merges the threads of one page. Only imports made by earlier releases need this.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: The result.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AttachedThreads'}
              example: {attached: 42}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/posts/{post}/pages:
    parameters: [{$ref: '#/components/parameters/PostId'}]
    get:
      operationId: listThreadPages
      tags: [Embedding]
      summary: List the pages of a thread
      description: |
        Returns the pages that show the thread, and its merges.
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The pages and merges of the thread.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ThreadPages'}
              example: {pages: [], merged: []}
        '409': {$ref: '#/components/responses/Conflict'}
    post:
      operationId: linkPage
      tags: [Embedding]
      summary: Link a page to a thread
      description: |
        Makes a page show the thread, by its key, its URL or both. If the page has another thread, that thread is merged
        into this one.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EmbedPage'}
            example: {url: 'https://blog.example/moved'}
      responses: &withBody
        '200': {$ref: '#/components/responses/ThreadPages'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/posts/{post}/pages/{id}:
    parameters:
      - {$ref: '#/components/parameters/PostId'}
      - name: id
        in: path
        required: true
        description: The ID of the page.
        schema: {$ref: '#/components/schemas/Id'}
        example: 01pg38g89akr0bxrqy8xe8qwdm
    delete:
      operationId: unlinkPage
      tags: [Embedding]
      summary: Unlink a page from a thread
      description: |
        Makes a page stop showing the thread. The page's next comment starts a new thread.
      responses: &withoutBody
        '200': {$ref: '#/components/responses/ThreadPages'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/posts/{post}/merge:
    parameters: [{$ref: '#/components/parameters/PostId'}]
    put:
      operationId: mergeThread
      tags: [Embedding]
      summary: Merge a thread into another
      description: |
        Shows this thread's comments in the comment tree of another published thread of the same space. The comments
        keep their `id` and `postId`. This thread leaves the lists, and its page redirects to the other thread.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ThreadMerge'}
            example: {into: 02b038g896yj1jkb91b97w84tg}
      responses: *withBody
    delete:
      operationId: unmergeThread
      tags: [Embedding]
      summary: Undo a merge
      description: |
        Makes the thread separate again. Replies stay with the comments that they reply to.
      responses: *withoutBody
components:
  parameters:
    PageUrl:
      name: url
      in: query
      description: The URL of the page. Required without `key` and `canonical`.
      schema: {type: string}
      example: 'https://blog.example/hello'
    CanonicalUrl:
      name: canonical
      in: query
      description: The page's canonical URL. It replaces `url` if it is on one of the space's sites.
      schema: {type: string}
    PageKey:
      name: key
      in: query
      description: The site's own identifier for the page. It takes precedence over the URLs.
      schema: {type: string, maxLength: 500}
    EmbedLanguage:
      name: lang
      in: query
      description: >-
        A language tag. Without it, or if the language is not available, `Accept-Language` decides. On every route that
        the widget uses, this parameter also translates error messages.
      schema: {type: string}
  responses:
    ThreadPages:
      description: The pages and merges of the thread.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/ThreadPages'}
          example: {pages: [{id: 01pg38g89akr0bxrqy8xe8qwdm, url: 'https://blog.example/hello'}], merged: []}
  schemas:
    EmbedFragment:
      type: string
      description: HTML that another page can include.
    GuestPolicy:
      type: string
      enum: [held, allowed]
      description: Whether guests' comments are held for review or left to the rules. Omitted if guests cannot comment.
    EmbedSettings:
      type: object
      properties:
        origins: {type: [array, 'null'], maxItems: 20, items: {type: string}, description: The allowed origins.}
        guests: {$ref: '#/components/schemas/GuestPolicy'}
        listed:
          type: boolean
          description: >-
            Whether everyone's lists, feeds and searches include the pages and their comments. By default, only those of
            moderators and API keys do. Requires cluster format 12.
    EmbedPage:
      type: object
      properties:
        url: {type: string, description: 'The URL of the page.'}
        canonical: {type: string, description: 'The page''s canonical URL.'}
        key: {type: string, description: 'The site''s own identifier for the page.'}
    NewEmbedComment:
      type: object
      properties:
        url: {type: string, description: 'The URL of the page.'}
        canonical: {type: string, description: 'The page''s canonical URL.'}
        key: {type: string, description: 'The site''s own identifier for the page.'}
        title: {type: string, description: 'The title of the page, for a new thread.'}
        email:
          type: string
          description: >-
            For guests only: an address for emails about replies. It gets a request for confirmation once a comment of
            the guest is published. A server that sends no email ignores it.
        text: {type: string, description: 'The comment. Required unless it has images.'}
        images: {$ref: '#/components/schemas/AttachmentRefs'}
        parentId: {$ref: '#/components/schemas/OptionalId'}
        locale: {type: string, description: 'The author''s language tag.'}
        format: {$ref: '#/components/schemas/TextFormat'}
    HostPage:
      type: object
      description: The page of another site on which a comment was written. Only moderators get it.
      required: [path, url]
      properties:
        title: {type: string, description: 'The title of the page, if it is known.'}
        path: {type: string, description: 'The path and the query, without percent-encoding.'}
        url: {type: string, description: 'The link to the comment on the page.'}
        unapproved: {type: boolean, description: 'Only staff may see the path.'}
        proposed:
          type: boolean
          description: The commenter has supplied the title and the path. Approving the comment publishes them.
    EmbedThread:
      type: object
      required: [rows, sort, siteName, language]
      properties:
        thread: {$ref: '#/components/schemas/EmbedThreadInfo'}
        mergedPosts:
          type: array
          description: The published opening posts of the forum topics that were merged into the thread.
          items:
            type: object
            required: [post, html]
            properties:
              post: {$ref: '#/components/schemas/Post'}
              html: {type: string, description: The body as sanitized HTML.}
        rows: {type: array, items: {$ref: '#/components/schemas/EmbedRow'}}
        sort: {type: string, enum: [oldest, newest, top]}
        branchId: {$ref: '#/components/schemas/Id'}
        previous: {$ref: '#/components/schemas/Cursor'}
        next: {$ref: '#/components/schemas/Cursor'}
        closed: {type: string, description: 'Why members cannot comment. Omitted if they can.'}
        viewer: {$ref: '#/components/schemas/EmbedViewer'}
        siteName: {type: string, description: 'The name of this server.'}
        guests: {$ref: '#/components/schemas/GuestPolicy'}
        palette: {$ref: '#/components/schemas/Palette'}
        language: {type: string, description: 'The language of the texts.'}
        askEmail: {type: boolean, description: 'Whether the form should offer a guest the field `email`.'}
        checkDrafts: {type: boolean, description: 'Whether the form should call `POST /api/drafts/check` before sending.'}
        strings: {type: object, additionalProperties: {type: string}, description: The widget's texts by name.}
        reportReasons: {type: array, items: {type: string}, description: Suggested reasons for a report.}
    EmbedThreadInfo:
      type: object
      required: [id, url, commentCount]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        url: {type: string, description: 'The thread on this server.'}
        commentCount: {type: integer, description: 'The number of published comments.'}
        locked: {type: boolean, description: 'Only moderators can comment.'}
    EmbedViewer:
      type: object
      required: [author, avatar]
      properties:
        author: {$ref: '#/components/schemas/Author'}
        avatar: {type: string, description: 'The URL of the user''s avatar.'}
        suspended: {type: boolean, description: 'The user cannot comment.'}
        canUpload: {type: boolean, description: Whether the user can attach images.}
        canLike: {type: boolean, description: Whether the user can like comments. A guest can once a moderator has approved a comment of theirs.}
        confirmUrl: {type: string, description: Set if the user gets no emails about replies until they confirm their address on this page.}
        waiting: {type: integer, description: The number of comments in the space that are held for review. Set only if the user's account moderates the space.}
        queueUrl: {type: string, description: The page on which to decide the waiting comments. The widget's token cannot open it.}
        sanctionUrl:
          type: string
          description: The page on which the user can appeal the mute or ban that stops them from commenting.
    EmbedRow:
      type: object
      description: A row has exactly one of `comment`, `placeholder` and `more`.
      required: [depth]
      properties:
        depth: {type: integer, description: 'The nesting level on this page.'}
        comment: {$ref: '#/components/schemas/Comment'}
        placeholder: {$ref: '#/components/schemas/GoneComment'}
        more: {$ref: '#/components/schemas/MoreReplies'}
        replyCount: {type: integer, description: 'The number of direct and indirect replies.'}
        unread: {type: boolean, description: 'The comment is new to you.'}
        html: {type: string, description: 'The sanitized text, with absolute links.'}
        avatar: {type: string, description: 'The URL of the author''s avatar.'}
        muted: {type: boolean, description: 'You have muted the author.'}
        byOwner: {type: boolean, description: 'The author operates the server. Set only if the server''s purpose is `comments`.'}
        readUpTo:
          type: string
          format: date-time
          description: Set if you may not have read the comment. To mark only this comment as read, send this time and
            its ID to `POST /api/feed/{post}/read`.
        appeal: {type: string, enum: [available, open, closed], description: Set on your own rejected comments.}
        message: {type: string, description: 'What rules have told you about the current revision of your own comment. A blank line separates messages.'}
        messageHtml: {type: string, description: '`message` as sanitized inline HTML. Set if a message from the rule builder has links, emphasis or line breaks.'}
        reasonHtml: {type: string, description: 'The `reason` of your own comment as sanitized inline HTML. Set if it is such a message.'}
        helpline: {type: string, description: 'A URL, set on a recent comment of your own that states an intent to self-harm.'}
    EmbedPreview:
      type: object
      required: [html]
      properties:
        html: {type: string, description: Sanitized HTML.}
    EmbedCounts:
      type: object
      required: [counts]
      properties:
        counts: {type: array, items: {type: integer}, description: In the order of the request.}
    PageLink:
      type: object
      required: [id]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        key: {type: string, description: 'The page''s key. Without it, the URL identifies the page.'}
        url: {type: string, description: 'Where readers find the page.'}
    ThreadPages:
      type: object
      required: [pages, merged]
      properties:
        pages: {type: array, items: {$ref: '#/components/schemas/PageLink'}}
        merged: {type: array, items: {$ref: '#/components/schemas/Id'}}
        mergedInto: {$ref: '#/components/schemas/Id'}
    ThreadMerge:
      type: object
      required: [into]
      properties:
        into: {$ref: '#/components/schemas/Id'}
    AttachedThreads:
      type: object
      required: [attached]
      properties:
        attached: {type: integer, description: 'The number of pages that got a thread.'}
