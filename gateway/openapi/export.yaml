paths:
  /api/export:
    get:
      operationId: exportContent
      tags: [Operation]
      summary: Export content
      description: |
        Streams users, threads, comments, images, likes, decisions, sanctions and policies as JSON Lines, one `Record` per line.
        The export includes every write that was acknowledged before the request. It is complete only if its last record
        has the type `end`.

        A space's operators can export that space. Only server-wide operators can export the whole server or the default
        space, and only they get email addresses, preferences, account restrictions and server-wide sanctions. An export
        never contains passwords or other secrets.
      parameters:
        - name: space
          in: query
          description: The slug of a space, or `-` for the default space. Without it, the whole server is exported.
          schema: {type: string}
        - name: emails
          in: query
          description: Set this to `false` to leave out email addresses and preferences.
          schema: {type: string, enum: ['true', 'false']}
        - name: version
          in: query
          description: |
            The version of the format. The default is the newest, except for the command line of a release that reads
            only version 1. That version has no sanctions, strikes, policies or preferences.
          schema: {type: string, enum: ['1', '2']}
      responses:
        '200':
          description: The export.
          headers:
            Content-Disposition:
              description: The suggested file name.
              schema: {type: string}
          content:
            application/x-ndjson:
              schema: {$ref: '#/components/schemas/RecordLines'}
              example: |
                {"type":"export","version":2,"createdAt":"2026-11-23T12:00:00Z"}
                {"type":"space","space":"blog","name":"Blog","public":true}
                {"type":"end","records":1}
        '404': {$ref: '#/components/responses/NotFound'}
  /api/import/records:
    post:
      operationId: importRecords
      tags: [Operation]
      summary: Import records of an export
      description: |
        Stores records of an export. `ticketing import jsonl` uses this endpoint. You can repeat a request.

        A record with an `origin` also updates what an earlier import has stored, unless that was changed on this
        server. A record without one never changes existing content.

        Send spaces, users, sanctions, posts and comments in separate requests, in that order, followed by the other
        records. Refer to users and posts by the `id` in their results. A reply can follow its parent in the same
        request. Finally, an `end` record with a `space` removes the members that only an earlier export had.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RecordBatch'}
            example: {records: [{type: user, id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann}]}
      responses:
        '200':
          description: A result for each record, in order.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecordResults'}
              example: {items: [{id: 0dgg38g8939c1s1xcqn6f6bfc4, created: true}]}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    RecordLines:
      type: string
      format: binary
      description: JSON Lines with one `Record` on each line.
    RecordBatch:
      type: object
      properties:
        import: {$ref: '#/components/schemas/OptionalId'}
        records: {type: [array, 'null'], maxItems: 1000, items: {$ref: '#/components/schemas/Record'}, description: The records.}
        dryRun: {type: boolean, description: 'Store nothing, and predict the results of users, posts and comments.'}
    Record:
      type: object
      description: One line of an export. The manual's page "Import and export formats" lists the fields of each type.
      properties:
        type: {type: string, description: '`export`, `space`, `policies`, `user`, `sanction`, `member`, `post`, `comment`, `like`, `page`, `merge`, `deletedPost`, `deletedUser`, `strike`, `preferences`, `hashList`, `authorNote`, `authorLabel` or `end`.'}
        externalId: {type: string, description: The external author whom a note or label is about.}
        rule: {type: string, description: The plugin that set an author label.}
        match: {type: string, description: The plugin's named rule that set an author label.}
        expiresAt: {$ref: '#/components/schemas/Time', description: 'The end of an author label, or of its removal.'}
        id: {$ref: '#/components/schemas/OptionalId'}
        space: {type: string, description: The slug of the space. Omitted for the default space.}
        version: {type: integer, description: The version of the format.}
        items: {type: integer, description: The approximate number of posts and comments in the export.}
        records: {type: integer, description: The number of records between the first line and the last.}
        allSpaces: {type: boolean, description: Whether the whole server is exported.}
        exportedBy: {$ref: '#/components/schemas/OptionalId'}
        name: {type: string, description: 'The name of a space, user or author label.'}
        public: {type: boolean, description: Whether everyone can read the space.}
        autoLockDays: {type: integer, description: The age at which the space's threads lock.}
        purpose: {type: string, enum: [forum, comments, moderation], description: 'What the space is used for. It selects the setup checklist.'}
        trial: {type: boolean, description: 'Whether the space is in a trial. A space that the import creates starts a new one.'}
        privateForum: {type: boolean, description: 'In the record of the default space: the forum is private. Importing the record makes this forum private.'}
        deleteUnreviewedSpam: {type: boolean, description: 'In the record of the default space: the server deletes unreviewed spam. Importing the record turns that on, with `spamRetentionDays` as the period.'}
        spamRetentionDays: {type: integer, description: 'The period for `deleteUnreviewedSpam`, in days.'}
        forbidKeyTrials: {type: boolean, description: Whether API keys are forbidden to start a trial.}
        staffThreads: {type: boolean, description: 'Whether only moderators and operators can start threads in the space.'}
        imageUploads: {type: boolean, description: Whether the space stores images.}
        inheritImageUploads: {type: boolean, description: Whether `imageUploads` follows the site's setting.}
        description: {type: string, description: The description of a space.}
        order: {type: integer, description: The position of a space in lists.}
        categories:
          type: array
          description: The categories of the default space, in display order.
          items:
            type: object
            required: [slug, name]
            properties:
              slug: {type: string}
              name: {type: string}
              color: {type: string}
              staffThreads: {type: boolean}
              description: {type: string}
        category: {type: string, description: "The name of a post's category."}
        embed: {$ref: '#/components/schemas/EmbedSettings'}
        branding:
          type: object
          description: The appearance of a space. An import applies it if the space has none.
          properties:
            accent: {type: string, description: 'The color as `#rrggbb`.'}
            hideName: {type: boolean, description: Whether the logo is shown instead of the name.}
            links: {type: array, items: {$ref: '#/components/schemas/FooterLink'}, description: The footer's links.}
            logo: {type: string, description: 'A PNG or JPEG file, in Base64.'}
            darkLogo: {type: string, description: 'The logo for dark mode, in Base64.'}
            icon: {type: string, description: 'The uploaded tab icon, in Base64.'}
        handle: {type: string, description: The user's handle.}
        email: {type: string, description: The user's email address.}
        verified: {type: boolean, description: Whether the email address is verified.}
        bio: {type: string, description: The text on the user's profile.}
        guest: {type: boolean, description: Whether the user is a guest.}
        reportedPage:
          type: object
          description: What a commenter's browser reported about a page whose topic had no title yet.
          required: [title, url]
          properties:
            title: {type: string, description: The title of the page.}
            url: {type: string, description: The URL of the page.}
        replyEmail: {type: string, description: 'A guest''s confirmed address for replies, if addresses are exported.'}
        deleted: {type: boolean, description: Whether the user has deleted the account.}
        restrictions:
          type: object
          description: What staff have decided about the account. Omitted if the exporter could not see it.
          properties:
            disabled: {type: boolean, description: Whether nobody can sign in.}
            unapproved: {type: boolean, description: Whether the sign-up is pending or was rejected.}
            renamed: {type: boolean, description: Whether a moderator has replaced the name.}
        hashList:
          type: object
          description: The settings and up to 25,000 hashes of an image hash list.
          properties:
            description: {type: string, description: The description of the list.}
            action: {type: string, description: '`reject`, `hold` or `none`.'}
            hashes: {type: array, items: {type: string}, description: 'Each is `pdq HEX` or `sha256 HEX`.'}
        role: {type: string, description: '`member`, `moderator` or `operator`.'}
        post: {$ref: '#/components/schemas/OptionalId'}
        parent: {$ref: '#/components/schemas/OptionalId'}
        comment: {$ref: '#/components/schemas/OptionalId'}
        into: {$ref: '#/components/schemas/OptionalId'}
        author: {$ref: '#/components/schemas/OptionalId'}
        user: {$ref: '#/components/schemas/OptionalId'}
        title: {type: string, description: The title of a post.}
        tags: {$ref: '#/components/schemas/Tags'}
        text: {type: string, description: 'The text of a post or comment, or the message of an unapproved sign-up.'}
        format: {type: string, description: '`markdown`. Omitted for plain text.'}
        locale: {type: string, description: The author's language tag.}
        status: {type: string, description: '`approved`, `held`, `rejected`, `pending` or `deleted`.'}
        reason: {type: string, description: Why the content or sign-up was held or rejected.}
        removed: {type: boolean, description: Whether the content was rejected after publication.}
        revision: {type: integer, description: The current revision.}
        lock: {type: string, description: '`locked` or `unlocked`.'}
        embedded: {type: boolean, description: Whether a comment on another site's page created the thread.}
        authorDeleted: {type: boolean, description: 'Whether the author has deleted the post, and its thread stays. The record then has no author.'}
        placeholder: {type: boolean, description: 'With `authorDeleted`, whether the post opens a topic instead of standing for a page.'}
        key: {type: string, description: The explicit key of a page.}
        address: {type: string, description: The normalized URL of a page.}
        url: {type: string, description: The URL of a page or of a space's website.}
        trusted: {type: boolean, description: Whether a moderator or an import linked the page.}
        createdAt: {$ref: '#/components/schemas/Time'}
        editedAt: {$ref: '#/components/schemas/Time'}
        publishedAt: {$ref: '#/components/schemas/Time'}
        pinnedAt: {$ref: '#/components/schemas/Time'}
        published:
          type: object
          description: The earlier revision that readers see while an edit is not approved.
          properties:
            revision: {type: integer, description: Its number.}
            title: {type: string, description: Its title.}
            tags: {$ref: '#/components/schemas/Tags'}
            text: {type: string, description: Its text.}
            editedByModerator: {type: boolean, description: Whether a moderator wrote it.}
        decisions: {type: array, items: {$ref: '#/components/schemas/RecordDecision'}, description: The moderation history.}
        mentions:
          type: array
          description: The users that the handles in the text stand for.
          items:
            type: object
            properties:
              handle: {type: string, description: The handle in lower case.}
              user: {$ref: '#/components/schemas/Id'}
        images: {type: array, maxItems: 4, items: {$ref: '#/components/schemas/RecordImage'}, description: The images of the current revision.}
        publishedImages: {type: array, maxItems: 4, items: {$ref: '#/components/schemas/RecordImage'}, description: The images of `published`.}
        picture: {$ref: '#/components/schemas/RecordImage'}
        moderatorEdit:
          type: object
          description: Present if a moderator wrote the current revision. It has no title, text and tags if the original was erased.
          properties:
            by: {$ref: '#/components/schemas/OptionalId'}
            reason: {type: string, description: The reason given to the author.}
            title: {type: string, description: The author's own title.}
            text: {type: string, description: The author's own text.}
            tags: {type: array, items: {type: string}, description: The tags before the edit.}
        sanction:
          type: object
          description: The terms of a sanction.
          required: [kind]
          properties:
            kind: {type: string, enum: [warn, premoderate, mute, ban], description: What it restricts.}
            serverWide: {type: boolean, description: Whether it applies in all spaces.}
            externalId: {type: string, description: The ID of an external author.}
            externalHash: {$ref: '#/components/schemas/OptionalId'}
            until: {$ref: '#/components/schemas/Time'}
            automatic: {type: boolean, description: Whether a strike threshold applied it.}
            by: {$ref: '#/components/schemas/OptionalId'}
            liftedAt: {$ref: '#/components/schemas/Time'}
            liftedBy: {$ref: '#/components/schemas/OptionalId'}
            content:
              type: object
              description: Present if the ban has removed its author's content.
              properties:
                state: {type: string, description: '`removing`, `removed`, `restoring` or `restored`.'}
                removed: {type: integer, description: The number of removed items.}
                restored: {type: integer, description: The number of restored items.}
            grounds: {$ref: '#/components/schemas/RecordGrounds'}
        preferences:
          type: object
          description: A user's own choices.
          properties:
            emails: {$ref: '#/components/schemas/EmailSettings'}
            follows:
              type: array
              description: The followed threads and spaces.
              items:
                type: object
                properties:
                  post: {$ref: '#/components/schemas/Id'}
                  space: {type: string, description: 'The slug of a followed space, or `-` for the default space.'}
                  category: {type: string, description: The name of a followed category.}
                  since: {$ref: '#/components/schemas/Time'}
            bookmarks: {type: array, items: {$ref: '#/components/schemas/ExportedBookmark'}}
            mutes: {type: array, items: {$ref: '#/components/schemas/Id'}, description: The muted users.}
        policySet:
          type: object
          description: The policies in force.
          properties:
            inherited: {type: boolean, description: Whether the space uses the server's.}
            policies: {type: array, items: {$ref: '#/components/schemas/Policy'}, description: The policies.}
            strikes: {$ref: '#/components/schemas/StrikeSettings'}
        origin:
          type: object
          description: Only in an import request. `user` and `space` are the exported IDs of the record's user and space. For `end`, `user` is the export's `exportedBy`.
          properties:
            version: {type: integer, description: The version of the export.}
            exportedAt: {$ref: '#/components/schemas/Time'}
            allSpaces: {type: boolean, description: Whether the whole server was exported.}
            user: {$ref: '#/components/schemas/OptionalId'}
            space: {$ref: '#/components/schemas/OptionalId'}
    RecordImage:
      type: object
      description: An image in an export.
      properties:
        id: {$ref: '#/components/schemas/OptionalId'}
        alt: {type: string, description: The alt text.}
        sha256: {type: string, description: 'The digest of the file as it was uploaded: `sha256:` and 64 hexadecimal digits.'}
        mediaType: {type: string, description: '`image/jpeg` or `image/png`.'}
        data:
          type: string
          description: |
            The server's full-size copy, in base64. Omitted if the record has had the image before, if the image no
            longer exists, or if it matches a restricted hash list.
    RecordGrounds:
      type: object
      description: The facts behind a statement of reasons.
      properties:
        policy: {$ref: '#/components/schemas/PolicyRef'}
        source: {type: string, description: '`report`, `notice`, `own_initiative`, `strikes` or `sanction`.'}
        detected: {type: boolean, description: 'Whether a rule, a model or raid detection found the content.'}
        published: {type: boolean, description: Whether readers could see the revision before.}
        strike: {type: boolean, description: Whether the decision counts as a strike.}
        bulk: {type: boolean, description: Whether a moderator applied the decision to all results of a search.}
        unseen: {type: boolean, description: Whether the content joined a raid after the moderator had decided.}
        locale: {type: string, description: The author's language tag.}
    RecordDecision:
      type: object
      properties:
        revision: {type: integer, description: The revision that the decision is about.}
        status: {$ref: '#/components/schemas/Status'}
        reason: {type: string, description: The reason given to the author.}
        reasonCode:
          type: string
          description: >-
            What the reason means, such as `appeal_denied`. It is present only if an import would misread the reason's
            text. An import ignores a code that it does not know.
        by: {$ref: '#/components/schemas/OptionalId'}
        at: {$ref: '#/components/schemas/Time'}
        editor: {$ref: '#/components/schemas/OptionalId'}
        sanction: {$ref: '#/components/schemas/OptionalId'}
        grounds: {$ref: '#/components/schemas/RecordGrounds'}
        rules:
          type: array
          description: The rules that flagged, held or rejected the content.
          items:
            type: object
            properties:
              rule: {type: string, description: The name of the rule.}
              action: {type: string, enum: [none, allow, flag, hold, reject], description: Its verdict.}
              score: {type: integer, description: Its score from 0 to 10000.}
              labels: {type: array, items: {type: string}, description: Its labels.}
    RecordResults:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The results.
          items:
            type: object
            required: [created]
            properties:
              id: {$ref: '#/components/schemas/Id'}
              created: {type: boolean, description: Whether the record was new.}
              error: {type: string, description: Why the record was not imported.}
              changed: {type: boolean, description: Whether the record has updated what an earlier import stored.}
              warning: {type: string, description: 'What of the record was not applied, and why.'}
              handleChanged: {type: boolean, description: Whether the user has another handle on this server.}
              handle: {type: string, description: That handle. A dry run does not know it for a new account.}
