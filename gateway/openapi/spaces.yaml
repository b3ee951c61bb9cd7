paths:
  /api/spaces:
    get:
      operationId: listSpaces
      tags: [Spaces]
      summary: List spaces
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: |
            Public spaces and the spaces that you belong to, sorted by slug. Server-wide moderators see all spaces.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SpaceList'}
              example:
                items: [{id: 000038g89hy40b75xy2asam56g, slug: my-game, name: My game, public: false, createdAt: '2026-11-23T12:00:00Z'}]
    post:
      operationId: createSpace
      tags: [Spaces]
      summary: Create a space
      description: Creates a space. The space is visible only to its members unless you set `public` to `true`.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewSpace'}
            example: {slug: my-game, name: My game}
      responses:
        '201':
          description: The created space.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Space'}
              example: {id: 000038g89hy40b75xy2asam56g, slug: my-game, name: My game, public: false, createdAt: '2026-11-23T12:00:00Z'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/spaces/{space}:
    get:
      operationId: getSpace
      tags: [Spaces]
      summary: Get a space
      description: Returns 404 if the space is private and you are not a member.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The space.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Space'}
              example: {id: 000038g89hy40b75xy2asam56g, slug: my-game, name: My game, public: false, createdAt: '2026-11-23T12:00:00Z'}
    delete:
      operationId: deleteSpace
      tags: [Spaces]
      summary: Delete a space
      description: |
        Permanently deletes a space. Only server-wide operators can do this, and only after the space has been exported
        with `GET /api/export`. Access ends immediately, and the data is erased in the background. The slug cannot be
        reused until then.

        An export does not contain Moderation API items, tickets or rules. Only a backup keeps them.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - name: confirm
          in: query
          required: true
          description: The slug again, as a confirmation.
          schema: {type: string}
          example: my-game
      responses:
        '204':
          description: The space is closed, and its data is being erased.
        '409': {$ref: '#/components/responses/Conflict'}
    patch:
      operationId: changeSpace
      tags: [Spaces]
      summary: Update a space
      description: |
        Requires the operator role in the space. Only server-wide operators can change `textsPerMinute`, `fuelPerSecond`
        and `without`. The space's own API keys with the `judge` scope can change `trial`, and nothing else.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SpaceChange'}
            example: {retentionDays: 30}
      responses:
        '200':
          description: The updated space.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Space'}
              example: {id: 000038g89hy40b75xy2asam56g, slug: my-game, name: My game, public: false, createdAt: '2026-11-23T12:00:00Z'}
  /api/spaces/{space}/members:
    get:
      operationId: listSpaceMembers
      tags: [Spaces]
      summary: List space members
      description: Requires the moderator or operator role in the space.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: A page of members.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SpaceMemberList'}
              example: {items: [{id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann, role: moderator, since: '2026-11-23T12:00:00Z'}]}
    post:
      operationId: setSpaceMember
      tags: [Spaces]
      summary: Add or update a space member
      description: |
        Adds a user to the space, or changes an existing member's role. The change takes effect on every node within 5
        seconds.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewSpaceMember'}
            example: {id: 0d8g38g88vz00mpm4aw6ne0za4, role: moderator}
      responses:
        '200':
          description: The member.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SpaceMember'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann, role: moderator, since: '2026-11-23T12:00:00Z'}
  /api/spaces/{space}/members/{id}:
    delete:
      operationId: removeSpaceMember
      tags: [Spaces]
      summary: Remove a space member
      description: Removes a user from the space. The user's posts and comments are not deleted.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/UserId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: The user is no longer a member of the space.
  /api/spaces/{space}/leave:
    post:
      operationId: leaveSpace
      tags: [Spaces]
      summary: Leave a space
      description: Removes you from the space. Your posts and comments remain, and you can still delete them.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: You are no longer a member of the space.
  /api/spaces/{space}/judge:
    post:
      operationId: judgeText
      tags: [Moderation]
      summary: Moderate external content
      description: |
        Runs the rules on content from an external system and returns the verdict synchronously. The rules evaluate the
        content as a post by the given author if it has a title, and as a comment otherwise. Use your own system's IDs
        for the content and the author.

        Without `keep`, the request is a stateless check: the content is not stored, but the author's counters are
        updated. Without an `Idempotency-Key`, a crash can lose the last 50 ms of these updates.

        With `keep`, the decision is stored, each ID and revision is evaluated only once, and held content opens a
        ticket in the review queue. Sending a stored revision again returns its current verdict, including a moderator's
        decision. Sending different content with the same ID and revision, or a stored ID with another `type`, returns
        422 with the code `revision_reused`.

        An item can have up to four `images`, as files or as hashes. The server looks them up in its hash lists, and the
        rules see the results. A file that cannot be decoded, or that exceeds a limit, returns 400. Not counting the
        files and `context`, the request body can have 256 KiB.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ModerationRequest'}
            example: {id: line-17, text: Buy gold at gold.example!, author: {id: player-4, name: Kim}, link: 'https://game.example/log/17', keep: true}
      responses:
        '200':
          description: The verdict.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Verdict'}
              example: {action: hold, labels: [{name: advertising, score: 0.95}], reason: It looks like advertising., decision: 04t038g89hy40b75xy2asam56g}
  /api/spaces/{space}/judge/batch:
    post:
      operationId: judgeTexts
      tags: [Moderation]
      summary: Moderate a batch of external content
      description: |
        Evaluates up to 1,000 items and returns one verdict per item, in request order. Items by the same author are
        evaluated in order, and the shortest `timeoutMs` applies to the whole batch. Not counting the files of
        images and `context`, the request body can have 8 MiB.

        An item that reuses a revision gets an `error` instead of a verdict. An invalid item fails the whole request
        before any item is evaluated. If you set `partial`, the invalid item gets an `error` instead.

        If the server fails partway through a batch, send the batch again. Items with `keep` are evaluated only once.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ModerationBatch'}
            example: {items: [{id: line-17, text: Buy gold at gold.example!, author: {id: player-4, name: Kim}, link: 'https://game.example/log/17', keep: true}]}
      responses:
        '200':
          description: The verdicts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VerdictList'}
              example: {items: [{id: line-17, action: allow, labels: [], decision: 04t038g89hy40b75xy2asam56g}]}
components:
  parameters:
    InSpace:
      name: space
      in: query
      description: |
        The slug of the space. Defaults to the API key's space if it has one, and to the default space otherwise. For
        tickets, API keys, webhooks, decisions and statistics, omitting this parameter returns results from every space
        in which you have permission to see them.
      schema: {type: string}
    SpaceSlug:
      name: space
      in: path
      required: true
      description: The slug of the space.
      schema: {type: string}
      example: my-game
  schemas:
    Space:
      type: object
      description: |
        A space is a tenant, such as a site, game, community or course. Only the space's moderators and operators can
        see its limits.
      required: [id, slug, name, public, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        slug: {type: string}
        name: {type: string}
        createdAt: {type: string, format: date-time}
        createdBy: {$ref: '#/components/schemas/Id'}
        link: {type: string, maxLength: 2000, description: The URL of the space's website.}
        public: {type: boolean, description: 'Whether everyone can read and take part in the space''s discussions. If `false`, only members can.'}
        retentionDays: {type: integer, minimum: 0, maximum: 3650, description: The number of days to retain external content. 0 means indefinitely.}
        autoLockDays: {type: integer, minimum: -1, maximum: 3650, description: 'The age in days at which the space''s threads lock. 0 means the site''s setting, and -1 means never.'}
        purpose: {type: string, enum: [forum, comments, moderation], description: 'What the space is used for. It selects the setup checklist.'}
        staffThreads: {type: boolean, description: 'Whether only moderators and operators can start threads in the space.'}
        imageUploads: {type: boolean, description: 'Whether members can upload images, and the Moderation API stores images for review.'}
        inheritImageUploads: {type: boolean, description: 'Whether `imageUploads` follows the site''s setting. Setting `imageUploads` alone turns this off.'}
        description: {type: string, maxLength: 200, description: What belongs in the space.}
        order: {type: integer, minimum: 0, maximum: 10000, description: 'The position in which pages list the space. Spaces with 0 come last, by name.'}
        trial: {type: boolean, description: 'Whether the space is in a trial, in which the rules evaluate external content beside your current filter and enforce nothing.'}
        forbidKeyTrials: {type: boolean, description: 'Whether API keys are forbidden to start a trial. A key cannot change this.'}
        textsPerMinute: {type: integer, minimum: 0, description: The maximum number of new items that each node accepts per minute. 0 means unlimited.}
        fuelPerSecond: {type: integer, format: int64, minimum: 0, maximum: 10000000000, description: The total fuel per second that the space's own rules can use. 0 means the default budget.}
        without: {type: array, items: {type: string}, description: The server-wide rules that are disabled in this space.}
        role: {type: string, enum: [member, moderator, operator], description: Your role in the space. Omitted if you are not a member.}
    SpaceList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Space'}
    NewSpace:
      type: object
      additionalProperties: false
      required: [slug, name]
      properties:
        purpose: {type: string, enum: [forum, comments, moderation], description: 'What the space is used for. For `comments` and `moderation`, `staffThreads` starts as `true`.'}
        slug: {type: string, minLength: 1, maxLength: 63, pattern: '^[a-z0-9]([a-z0-9-]*[a-z0-9])?$'}
        name: {type: string, minLength: 1, maxLength: 100}
        link: {type: string, maxLength: 2000, description: The URL of the space's website.}
        public: {type: boolean, description: 'Whether everyone can read and take part in the space''s discussions. If `false`, only members can.'}
        description: {type: string, maxLength: 200, description: What belongs in the space.}
        preset: {type: string, enum: [forum, chat, strict, prompts, classifieds], description: 'The rule settings to start with. The default is `forum`.'}
    ItemAuthor:
      type: object
      additionalProperties: false
      description: The author, as identified by the external system.
      required: [id]
      properties:
        id: {type: string, minLength: 1, maxLength: 200}
        name: {type: string, maxLength: 100}
        handle: {type: string, maxLength: 100, description: 'The author''s unique user name, for rules to test. A leading `@` is removed.'}
        url: {type: string, maxLength: 2000, description: 'The author''s website. Rules read it as the last line of the text.'}
        createdAt: {type: string, format: date-time, description: 'When the author''s account was created. If omitted, the account does not count as new, but the spam rule still goes by its approved items.'}
        ip: {type: string, description: 'The IP address from which the author wrote. Like `email` and `linkKeys`, it links the author to others, and is stored only as a keyed hash.'}
        email: {type: string, description: The author's email address.}
        linkKeys: {type: array, maxItems: 4, items: {type: string, maxLength: 200}, description: 'Your own identifiers that authors can share, such as a device ID.'}
        established:
          type: boolean
          description: |
            Set this for a known member of your site. For this item, rules see at least 10 approved items and an account
            that is at least 7 days old, and lockdowns and raid detection skip the author.
        roles: {type: array, items: {type: string}, description: 'The author''s roles. Rules recognize `moderator` and `operator`, and most rules exempt authors with these roles.'}
        attributes:
          type: object
          maxProperties: 16
          additionalProperties: {type: [string, number, boolean, 'null']}
          description: |
            Facts about the author for rules to test, such as a level or a plan. A name has 1 to 40 letters, digits,
            hyphens or underscores. A value has at most 200 bytes, and `null` is ignored.
    ModerationRequest:
      type: object
      additionalProperties: false
      required: [id, author]
      properties:
        id: {type: string, minLength: 1, maxLength: 200, description: The ID of the item in the external system.}
        revision: {type: integer, minimum: 0, maximum: 4294967295, description: 'The revision number, starting at 0 or 1. Increase it whenever the content changes. Defaults to 1.'}
        title: {type: string, maxLength: 200}
        images: {type: array, maxItems: 4, items: {$ref: '#/components/schemas/JudgedImage'}}
        text: {type: string, maxLength: 200000, description: 'Required unless there is a `title`, a `type` or an image. Up to 20,000 characters. HTML can have 200,000 bytes, if its text and link targets stay within 20,000 characters.'}
        format: {type: string, enum: [text, html], description: 'The format of `text`, `parent.text` and the texts in `context`. HTML is evaluated and stored as the text that a reader sees, followed by hidden text and link targets. Defaults to `text`.'}
        createdAt: {type: string, format: date-time, description: 'When this revision was written. Rules use it for rates and for the age of the account. Defaults to the time of the request, which also replaces a future time.'}
        incumbent: {$ref: '#/components/schemas/Incumbent'}
        language: {type: string, description: A BCP 47 language tag. The verdict's `reason` is in this language if the server has a translation.}
        author: {$ref: '#/components/schemas/ItemAuthor'}
        link: {type: string, maxLength: 2000, description: 'A URL where moderators can view the content in context. App links, such as `mygame://match/7`, are displayed as plain text.'}
        keep: {type: boolean, description: Whether to store the decision and send held content to the review queue.}
        timeoutMs: {type: integer, minimum: 0, maximum: 10000, description: 'The timeout for the whole request, including authentication, in milliseconds. 0 means the standard request timeout.'}
        onTimeout: {type: string, enum: [allow, flag, hold, reject], description: 'The action to return if `timeoutMs` expires. If omitted, a timeout returns 503.'}
        kind: {type: string, enum: [post, comment], description: 'How rules treat the content. Defaults to `post` if the item has a title, and to `comment` otherwise.'}
        parent: {$ref: '#/components/schemas/ItemParent'}
        type: {$ref: '#/components/schemas/ItemType'}
        attributes: {$ref: '#/components/schemas/ItemAttributes'}
        context: {$ref: '#/components/schemas/ItemContext'}
    ItemType:
      type: string
      pattern: '^[A-Za-z0-9_-]{1,40}$'
      description: |
        Your name for this kind of item, such as `listing`. An item with a type, but without a title, a text or an image,
        is an event, such as `signup`. Only rules that test `type` run on events. A stored item keeps its type.
    ItemAttributes:
      type: object
      maxProperties: 16
      additionalProperties: {type: [string, number, boolean, 'null']}
      description: |
        Facts about the item for rules to test, such as a price. A name has 1 to 40 letters, digits, hyphens or
        underscores. A value has at most 200 bytes, and `null` is ignored. Responses have every value as a string.
    ItemContext:
      type: array
      items: {$ref: '#/components/schemas/ContextMessage'}
      description: |
        The conversation around the item, oldest first, from your own records. It is stored only with a ticket, and only
        moderators see it. The server keeps the newest 20 messages, and shortens the longest texts to fit into 16 KiB.
    ContextMessage:
      type: object
      additionalProperties: false
      required: [id, author]
      properties:
        id: {type: string, minLength: 1, maxLength: 200, description: Your ID for the message.}
        author: {$ref: '#/components/schemas/ItemAuthor', description: Only `id` and `name` are stored.}
        text: {type: string}
    JudgedImage:
      type: object
      additionalProperties: false
      description: An image, either as a file in `data`, or as hashes in `pdq`, `sha256` or both.
      properties:
        data: {type: string, description: 'A JPEG, PNG, GIF or WebP file in base64, of at most 10 MiB, 25 megapixels and 16,384 pixels on a side.'}
        pdq: {type: string, pattern: '^[0-9a-fA-F]{64}$', description: The PDQ hash.}
        quality: {type: integer, minimum: 0, maximum: 100, description: 'The quality of the PDQ hash. Required with `pdq`. A hash below 50 matches nothing.'}
        sha256: {type: string, pattern: '^(sha256:)?[0-9a-fA-F]{64}$', description: The SHA-256 hash of the file.}
        alt: {type: string, maxLength: 1000, description: 'A description, which the rules read after the text.'}
    ItemImage:
      type: object
      description: The facts about an image. Its size and format are missing if only hashes were sent.
      required: [quality]
      properties:
        sha256: {type: string, description: 'The SHA-256 hash of the file, as 64 hexadecimal digits.'}
        pdq: {type: string, description: 'The PDQ hash of the upright image, as 64 hexadecimal digits.'}
        quality: {type: integer, minimum: 0, maximum: 100, description: The quality of the PDQ hash.}
        alt: {type: string}
        width: {type: integer, description: 'In pixels, after the EXIF orientation is applied.'}
        height: {type: integer}
        bytes: {type: integer, description: The size of the file.}
        format: {type: string, enum: [jpeg, png, gif, webp]}
        animated: {type: boolean, description: Whether the file has more frames. Only the first frame is checked.}
        matches: {type: array, items: {$ref: '#/components/schemas/ItemImageMatch'}, description: The closest entry of each hash list that matches.}
        stored: {type: boolean, description: Whether moderators can see a copy.}
        storageError: {type: string, description: Why the server could not store a copy. The verdict is valid nonetheless.}
    ItemImageMatch:
      type: object
      properties:
        list: {type: string, description: The name of the hash list.}
        exact: {type: boolean, description: Whether the file's SHA-256 hash is listed.}
        distance: {type: integer, minimum: 0, maximum: 31, description: 'For a near match, the number of bits in which the PDQ hashes differ.'}
        restricted: {type: boolean, description: 'Whether the list is restricted. If `true`, the other fields are missing.'}
    Incumbent:
      type: object
      additionalProperties: false
      description: |
        The verdict of your current filter. In a trial, the item is stored, and the response repeats this verdict. Outside
        a trial, it is ignored.
      required: [action]
      properties:
        action: {type: string, enum: [allow, flag, hold, reject]}
    OutsideText:
      type: object
      description: The external content that a ticket is about.
      required: [space, id, text, author]
      properties:
        space: {type: string, description: The slug of the item's space.}
        id: {type: string, description: The ID of the item in the external system.}
        title: {type: string}
        text: {type: string, description: 'The text of the item, truncated if it is long. Empty after the retention period ends, or if the item has none.'}
        type: {$ref: '#/components/schemas/ItemType'}
        attributes: {$ref: '#/components/schemas/ItemAttributes', description: 'Like the author''s attributes, present only when you get one ticket.'}
        images: {type: array, items: {$ref: '#/components/schemas/ItemImage'}, description: 'The facts about the item''s images, in the order in which they were sent.'}
        link: {type: string}
        author: {$ref: '#/components/schemas/ItemAuthor'}
        parent: {$ref: '#/components/schemas/ItemParent'}
    ModerationBatch:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items:
          type: array
          minItems: 1
          maxItems: 1000
          items: {$ref: '#/components/schemas/ModerationRequest'}
        partial: {type: boolean, description: Whether an invalid item gets an `error` in its verdict instead of failing the whole request.}
    Verdict:
      type: object
      required: [action, labels]
      properties:
        id: {type: string, description: The ID of the item. Included in batch responses.}
        action: {type: string, enum: [allow, flag, hold, reject]}
        labels:
          type: array
          items: {$ref: '#/components/schemas/VerdictLabel'}
        hits:
          type: array
          items: {type: string}
          description: The words in the content that match terms of the rules that were triggered.
        reason: {type: string, description: A one-sentence explanation to show to the author.}
        decision: {$ref: '#/components/schemas/Id'}
        appeal: {type: string, description: The URL of a page where the author can appeal. Present if the item is stored and rejected. Share it only with the author.}
        timedOut: {type: boolean, description: 'Whether the request timed out, in which case `action` is the request''s `onTimeout` value. An item with `keep` is still evaluated, and the decision is sent as an event.'}
        messages:
          type: array
          items: {type: string}
          description: Messages from rules for the author of published content. Show them privately. A rule sends one for each stored item, and an author gets at most 10 a day.
        helpline:
          type: string
          description: Present if the author may intend to harm themselves. Show this URL to them privately.
        modelResult:
          type: string
          enum: [violation, clean, unknown, timeout, queue_full, error, disabled]
          description: Present if a stateless check was meant for the local model. With a value other than `violation` or
            `clean`, the model gave no usable answer.
        places: {type: array, items: {$ref: '#/components/schemas/HitPlace'}, description: The positions of the `hits` in the content.}
        by: {type: string, enum: [moderator], description: Present after human review.}
        sanction: {$ref: '#/components/schemas/Id', description: 'The mute or ban that caused the rejection.'}
        superseded: {type: boolean, description: 'Whether a newer revision of the item is stored. If `true`, do not apply this verdict to the item.'}
        trial: {type: boolean, description: 'Whether the item is part of a trial. If `true`, `action` repeats that of `incumbent`, or is `allow` without one.'}
        images: {type: array, items: {$ref: '#/components/schemas/ItemImage'}, description: 'The facts about the item''s images, in the order in which they were sent.'}
        error: {$ref: '#/components/schemas/ItemError'}
    ItemError:
      type: object
      description: |
        The reason an item in a batch has no verdict. The item's `action` is `hold`, the item is not stored, and no
        event is sent.
      required: [status, code, detail]
      properties:
        status: {type: integer, description: The HTTP status code that the item would have returned as a single request.}
        code: {type: string, description: 'The error code: `invalid_request` or `revision_reused`.'}
        detail: {type: string}
    VerdictLabel:
      type: object
      required: [name, score]
      properties:
        name: {type: string}
        score: {type: number, minimum: 0, maximum: 1, description: The rule's confidence in the label.}
    VerdictList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Verdict'}
    SpaceChange:
      type: object
      additionalProperties: false
      description: The fields to update. Omitted fields are unchanged.
      properties:
        name: {type: string, minLength: 1, maxLength: 100}
        link: {type: string, maxLength: 2000, description: The URL of the space's website.}
        public: {type: boolean, description: 'Whether everyone can read and take part in the space''s discussions. If `false`, only members can.'}
        retentionDays: {type: integer, minimum: 0, maximum: 3650, description: The number of days to retain external content. 0 means indefinitely.}
        autoLockDays: {type: integer, minimum: -1, maximum: 3650, description: 'The age in days at which the space''s threads lock. 0 means the site''s setting, and -1 means never.'}
        purpose: {type: string, enum: [forum, comments, moderation], description: 'What the space is used for. It selects the setup checklist.'}
        staffThreads: {type: boolean, description: 'Whether only moderators and operators can start threads in the space.'}
        imageUploads: {type: boolean, description: 'Whether members can upload images, and the Moderation API stores images for review.'}
        inheritImageUploads: {type: boolean, description: 'Whether `imageUploads` follows the site''s setting. Setting `imageUploads` alone turns this off.'}
        description: {type: string, maxLength: 200, description: What belongs in the space.}
        order: {type: integer, minimum: 0, maximum: 10000, description: 'The position in which pages list the space. Spaces with 0 come last, by name.'}
        trial: {type: boolean, description: 'Whether the space is in a trial, in which the rules evaluate external content beside your current filter and enforce nothing.'}
        forbidKeyTrials: {type: boolean, description: 'Whether API keys are forbidden to start a trial. A key cannot change this.'}
        textsPerMinute: {type: integer, minimum: 0, description: The maximum number of new items that each node accepts per minute. 0 means unlimited.}
        fuelPerSecond: {type: integer, format: int64, minimum: 0, maximum: 10000000000, description: The total fuel per second that the space's own rules can use. 0 means the default budget.}
        without: {type: array, items: {type: string}, description: The server-wide rules that are disabled in this space.}
    SpaceMember:
      type: object
      required: [id, name, role, since]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        role: {type: string, enum: [member, moderator, operator]}
        since: {type: string, format: date-time}
        provider: {type: string, description: The identity provider whose groups grant the role. Omitted if it was granted by hand.}
    SpaceMemberList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/SpaceMember'}}
        next: {type: string, description: The cursor for the next page. Omitted on the last page.}
    NewSpaceMember:
      type: object
      additionalProperties: false
      description: |
        The account to add, identified by ID or email address. If the server is configured to send email, the address
        must be confirmed.
      properties:
        id: {$ref: '#/components/schemas/Id'}
        email: {type: string}
        role: {type: string, enum: [member, moderator, operator], description: The member's role. Defaults to `member`.}
    ItemParent:
      type: object
      additionalProperties: false
      description: The content that the item replies to.
      required: [id]
      properties:
        id: {type: string, minLength: 1, maxLength: 200}
        text: {type: string, maxLength: 20000, description: The text of the parent. Moderators see the beginning of it. Rules do not evaluate it.}
    HitPlace:
      type: object
      description: |
        The position of a hit, as zero-based offsets in Unicode code points. `start` is inclusive and `end` is
        exclusive.
      required: [field, start, end]
      properties:
        field: {type: string, enum: [title, text]}
        start: {type: integer}
        end: {type: integer}
