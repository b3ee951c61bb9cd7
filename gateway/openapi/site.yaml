paths:
  /api/site:
    get:
      operationId: getSite
      tags: [Operation]
      summary: Get site settings
      description: |
        Returns the site name, the site-wide announcement, the community guidelines, the privacy policy and the preset reasons
        offered in forms. An expired announcement is omitted.
      parameters: [{$ref: '#/components/parameters/Position'}]
      responses:
        '200':
          description: The site settings.
          headers:
            Stale: {$ref: '#/components/headers/Stale'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Site'}
              example:
                name: Elbe Cyclists
                announcement: {text: The forum is read-only on Sunday from 8 to 9., until: '2026-12-30T12:00:00Z', since: '2026-12-23T12:00:00Z'}
                rules: Be kind to each other.
                reasons: [This is hurtful to somebody., This is advertising.]
                signups: open
                version: 4
        '429': {$ref: '#/components/responses/RateLimited'}
    patch:
      operationId: changeSite
      tags: [Operation]
      summary: Update site settings
      description: |
        Omitted fields are unchanged. An empty string removes the name, the announcement or a page. An empty `reasons` list
        restores the default reasons. The change reaches all nodes almost immediately.
      parameters: [{$ref: '#/components/parameters/IfMatchOptional'}, {$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SiteChange'}
            example: {name: Elbe Cyclists, announcement: {text: The forum is read-only on Sunday from 8 to 9., until: '2026-12-30T12:00:00Z'}}
      responses:
        '200':
          description: The updated site settings.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Site'}
              example:
                name: Elbe Cyclists
                announcement: {text: The forum is read-only on Sunday from 8 to 9., until: '2026-12-30T12:00:00Z', since: '2026-12-23T12:00:00Z'}
                rules: Be kind to each other.
                reasons: [This is hurtful to somebody., This is advertising.]
                signups: open
                version: 4
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    Site:
      type: object
      description: The site settings, which operators manage.
      required: [name, reasons, version, signups]
      properties:
        name: {type: string, description: The site name. Empty if no custom name is set.}
        description: {type: string, description: 'The text for search results, link previews and feeds.'}
        announcement: {$ref: '#/components/schemas/Announcement'}
        queue: {$ref: '#/components/schemas/QueueSettings'}
        rules: {type: string, description: 'The community guidelines, as plain text.'}
        privacy: {type: string, description: 'The privacy policy, as plain text.'}
        reasons:
          type: array
          description: The preset reasons for reporting, rejecting or removing content.
          items: {type: string}
        autoLockDays: {type: integer, minimum: 0, maximum: 3650, description: 'The age in days at which threads lock, unless their space has its own setting. 0 means never.'}
        spamRetentionDays: {type: integer, minimum: 0, maximum: 3650, description: 'The days after which never-published spam that a moderator has rejected is deleted, with guests and unconfirmed accounts that have nothing else, and unreviewed spam leaves the queue. At least 30, or 0 for never.'}
        deleteUnreviewedSpam: {type: boolean, description: 'Whether spam that no person has reviewed is also deleted after `spamRetentionDays`. Off by default.'}
        helpline: {type: string, maxLength: 500, description: 'The URL that authors in crisis are referred to. Setting it to an empty string restores the default.'}
        private: {type: boolean, description: 'Whether only members can read the forum.'}
        purpose: {type: string, enum: [forum, comments, moderation], description: 'What the default space is used for. It selects the setup checklist.'}
        staffThreads: {type: boolean, description: 'Whether only moderators and operators can start threads in the default space.'}
        imageUploads: {type: boolean, description: 'Whether members can upload images in the default space, and profile pictures.'}
        perspectiveDropIn:
          type: boolean
          description: >-
            Whether the Perspective API uses Google's scale, and leaves out the attributes that it cannot score. For
            operators only.
        perspectiveGaps:
          type: array
          description: >-
            The attributes and languages that the Perspective API could not score in the last 30 days, most recent
            first. A new entry does not change `version`. For operators only.
          items:
            type: object
            required: [lastAt]
            properties:
              attribute: {type: string, description: Omitted if no attribute was scored in the language.}
              language: {type: string, description: Omitted if the attribute is not supported in any language.}
              lastAt: {type: string, format: date-time, description: 'The last such request, accurate to an hour.'}
        signups: {$ref: '#/components/schemas/SignUpMode'}
        mailboxLinks: {type: boolean, description: Whether authors with the same mailbox are linked. For operators only.}
        networkLinks: {type: boolean, description: Whether authors on the same network are linked. For operators only.}
        hold: {type: string, enum: [suspicious, first, all], description: 'Which posts and comments wait for a moderator: those that the rules hold, also everything by authors without approved content, or all. It applies to the main forum, or to the only site of a server for one blog, and never to staff or the Moderation API. It is absent while the rules cannot be read.'}
        holdLinked: {type: boolean, description: Whether a newcomer who is linked to an active ban or mute is held. For operators only.}
        refusedDomains:
          type: array
          description: Email domains that are blocked for sign-ups and email changes. Returned only in the response to an update.
          items: {type: string}
        version: {type: integer, minimum: 0, description: The version number in the `ETag`.}
    QueueSettings:
      type: object
      description: |
        The settings of the review queue, which only moderators can read. An update keeps the omitted ones, and applies
        to open tickets too.
      properties:
        urgentMinutes: {type: integer, minimum: 1, maximum: 43200, description: The time in which urgent tickets are due. Defaults to 60.}
        normalMinutes: {type: integer, minimum: 1, maximum: 43200, description: The time in which normal tickets are due. Defaults to 1440.}
        lowMinutes: {type: integer, minimum: 1, maximum: 43200, description: The time in which low-priority tickets are due. Defaults to 4320.}
        hideAfterReports: {type: integer, minimum: 0, maximum: 50, description: 'The number of trusted reporters that hides content until it is reviewed, or 0 for never. Defaults to 3.'}
    Announcement:
      type: object
      description: A temporary message shown on every page.
      required: [text]
      properties:
        text: {type: string, maxLength: 500}
        until: {$ref: '#/components/schemas/Time'}
        since: {$ref: '#/components/schemas/Time'}
    SiteChange:
      type: object
      description: The settings to update. Omitted fields are unchanged.
      properties:
        name: {type: string, maxLength: 60}
        description: {type: string, maxLength: 200}
        announcement: {$ref: '#/components/schemas/Announcement'}
        queue: {$ref: '#/components/schemas/QueueSettings'}
        rules: {type: string, maxLength: 40000}
        privacy: {type: string, maxLength: 40000}
        reasons:
          type: array
          maxItems: 20
          items: {type: string, maxLength: 200}
        autoLockDays: {type: integer, minimum: 0, maximum: 3650, description: 'The age in days at which threads lock, unless their space has its own setting. 0 means never.'}
        spamRetentionDays: {type: integer, minimum: 0, maximum: 3650, description: 'The days after which never-published spam that a moderator has rejected is deleted, with guests and unconfirmed accounts that have nothing else, and unreviewed spam leaves the queue. At least 30, or 0 for never.'}
        deleteUnreviewedSpam: {type: boolean, description: 'Whether spam that no person has reviewed is also deleted after `spamRetentionDays`. Off by default.'}
        helpline: {type: string, maxLength: 500, description: 'The URL that authors in crisis are referred to. Setting it to an empty string restores the default.'}
        private: {type: boolean, description: 'Whether only members can read the forum. Making it private changes open sign-ups to `approval`, unless the request sets `signups`.'}
        purpose: {type: string, enum: [forum, comments, moderation], description: 'What the default space is used for. It selects the setup checklist.'}
        staffThreads: {type: boolean, description: 'Whether only moderators and operators can start threads in the default space.'}
        imageUploads: {type: boolean, description: 'Whether members can upload images in the default space, and profile pictures.'}
        perspectiveDropIn:
          type: boolean
          description: >-
            Whether the Perspective API uses Google's scale, and leaves out the attributes that it cannot score. For
            operators only.
        signups: {$ref: '#/components/schemas/SignUpMode'}
        mailboxLinks: {type: boolean, description: Whether authors with the same mailbox are linked. For operators only.}
        networkLinks: {type: boolean, description: Whether authors on the same network are linked. For operators only.}
        hold: {type: string, enum: [suspicious, first, all], description: 'Which posts and comments wait for a moderator: those that the rules hold, also everything by authors without approved content, or all. It applies to the main forum, or to the only site of a server for one blog, and never to staff or the Moderation API.'}
        holdLinked: {type: boolean, description: Whether a newcomer who is linked to an active ban or mute is held. For operators only.}
        refusedDomains:
          type: array
          description: The email domains to block. Each entry includes its subdomains, and `.xyz` matches every domain that ends in `.xyz`.
          maxItems: 10000
          items: {type: string}
