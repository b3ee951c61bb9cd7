paths:
  /api/lockdown:
    get:
      operationId: getLockdown
      tags: [Tickets]
      summary: Get the lockdown
      description: Returns the state of a space's lockdown. Without a space, it returns the server-wide lockdown.
      parameters: [{$ref: '#/components/parameters/InSpace'}, {$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The state of the lockdown.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Lockdown'}
              example: {active: true, until: '2026-12-26T13:00:00Z'}
        '404': {$ref: '#/components/responses/NotFound'}
    put:
      operationId: startLockdown
      tags: [Tickets]
      summary: Start a lockdown
      description: |
        Holds all content from newcomers for review, in one space or, without a space, on the whole server. The lockdown
        ends by itself. If one is already active, this sets its new end.
      parameters: [{$ref: '#/components/parameters/InSpace'}, {$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewLockdown'}
            example: {minutes: 60}
      responses:
        '200':
          description: The lockdown is active.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Lockdown'}
              example: {active: true, until: '2026-12-26T13:00:00Z'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: endLockdown
      tags: [Tickets]
      summary: End a lockdown
      description: Ends the lockdown early, if one is active. Content that it held stays in the review queue.
      parameters: [{$ref: '#/components/parameters/InSpace'}, {$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204':
          description: The lockdown has ended.
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/raid-detection:
    get:
      operationId: getRaidDetection
      tags: [Tickets]
      summary: Get raid detection settings
      description: Returns whether raid detection is on, its trusted domains and its fixed thresholds.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The settings and thresholds.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RaidDetection'}
              example: {enabled: true, trustedDomains: [docs.rs], textAuthors: 4, domainAuthors: 5, windowMinutes: 30,
                        minLength: 40, newcomerDays: 7, establishedAfter: 10}
    patch:
      operationId: changeRaidDetection
      tags: [Tickets]
      summary: Update raid detection settings
      description: The settings apply to every space. Omitted fields are unchanged. Open raid tickets stay open.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RaidDetectionChange'}
            example: {enabled: true, trustedDomains: [docs.rs]}
      responses:
        '200':
          description: The updated settings.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RaidDetection'}
              example: {enabled: true, trustedDomains: [docs.rs], textAuthors: 4, domainAuthors: 5, windowMinutes: 30,
                        minLength: 40, newcomerDays: 7, establishedAfter: 10}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/allowed-texts:
    get:
      operationId: listAllowedTexts
      tags: [Tickets]
      summary: List allowed texts
      description: Returns all texts that raid detection does not count in a space, oldest first.
      parameters: [{$ref: '#/components/parameters/InSpace'}, {$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The allowed texts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AllowedTextList'}
              example: {items: [{id: 026g38g89e8y0wf10f22s1pghm, excerpt: 'Is this still available?', createdAt: '2026-12-26T13:00:00Z'}]}
        '404': {$ref: '#/components/responses/NotFound'}
    post:
      operationId: allowText
      tags: [Tickets]
      summary: Allow a text
      description: |
        Exempts a text from raid detection in one space, until you withdraw it. Letter case, spacing and the punctuation
        around words may differ. A copy with any other change still counts, and the rules still check every copy.

        With `ticket`, the text comes from a raid in that space. An open ticket is approved, and undoing that approval
        withdraws the text. A space can allow 100 texts, and all spaces together 2,000.
      parameters: [{$ref: '#/components/parameters/InSpace'}, {$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewAllowedText'}
            example: {text: 'Is this still available?'}
      responses:
        '200':
          description: The text is allowed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AllowedText'}
              example: {id: 026g38g89e8y0wf10f22s1pghm, excerpt: 'Is this still available?', createdAt: '2026-12-26T13:00:00Z'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
  /api/allowed-texts/{id}:
    delete:
      operationId: withdrawAllowedText
      tags: [Tickets]
      summary: Withdraw an allowed text
      description: Makes raid detection count the text again. Published copies stay published.
      parameters:
        - {name: id, in: path, required: true, description: The ID of the allowed text., schema: {$ref: '#/components/schemas/Id'}, example: 026g38g89e8y0wf10f22s1pghm}
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: The text is not allowed.
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    AllowedText:
      type: object
      description: A text that raid detection does not count in a space.
      required: [id, excerpt, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        excerpt: {type: string, description: The first 200 bytes of the title and the text.}
        ticket: {$ref: '#/components/schemas/Id', description: The raid that the text comes from.}
        createdAt: {$ref: '#/components/schemas/Time'}
    AllowedTextList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/AllowedText'}}
        next: {type: string, description: 'Never set, because the list has one page.'}
    NewAllowedText:
      type: object
      description: Either a text, or the ticket of a raid.
      additionalProperties: false
      properties:
        text: {type: string, description: 'The text, without Markdown or HTML.'}
        ticket: {$ref: '#/components/schemas/Id', description: An open or approved raid.}
        decision: {$ref: '#/components/schemas/Id', description: 'The `decision` of the copy whose text is allowed. Defaults to the copy that `excerpt` shows. The response is 412 if the copy has left the raid.'}
    Raid:
      type: object
      description: Marks a `held` ticket that decides about all copies of a raid. Such a ticket has no subject or author.
      required: [copies]
      properties:
        copies: {type: integer, minimum: 0, description: The number of copies.}
        domain: {type: string, description: 'The domain that the copies link to, if they share nothing else. Published copies then stay published until the ticket is decided, and a rejection adds no strikes.'}
    RaidCopy:
      type: object
      description: One post, comment or external item of a raid.
      required: [kind, id, revision, author, decision]
      properties:
        kind: {$ref: '#/components/schemas/ItemKind'}
        id: {$ref: '#/components/schemas/Id'}
        revision: {type: integer, minimum: 0}
        postId: {$ref: '#/components/schemas/Id', description: 'For a comment, the ID of its post.'}
        author: {$ref: '#/components/schemas/Id'}
        authorName: {type: string, description: The current name of `author`. Omitted for external content.}
        decision: {$ref: '#/components/schemas/Id', description: The ID of the automatic decision about the copy.}
    Lockdown:
      type: object
      description: The state of a lockdown.
      required: [active]
      properties:
        active: {type: boolean, description: 'Whether content from newcomers is held, by this or the server-wide lockdown.'}
        until: {$ref: '#/components/schemas/Time', description: When this lockdown ends. Omitted if it is not active.}
        serverUntil: {$ref: '#/components/schemas/Time', description: 'In a space, when an active server-wide lockdown ends.'}
    NewLockdown:
      type: object
      description: A lockdown to start.
      required: [minutes]
      additionalProperties: false
      properties:
        minutes: {type: integer, minimum: 1, maximum: 10080, description: The duration from now.}
    RaidDetection:
      type: object
      description: The settings and fixed thresholds of raid detection.
      required: [enabled, trustedDomains, textAuthors, domainAuthors, windowMinutes, minLength, newcomerDays, establishedAfter]
      properties:
        enabled: {type: boolean, description: False if an operator has turned it off.}
        trustedDomains: {type: array, items: {type: string}, description: Links to these domains are not counted.}
        textAuthors: {type: integer, description: How many newcomers must post near-duplicates of one text.}
        domainAuthors: {type: integer, description: How many newcomers must link to one domain to open a ticket.}
        windowMinutes: {type: integer, description: The time window in which authors are counted.}
        minLength: {type: integer, description: Texts with fewer characters count only if many more newcomers post them.}
        newcomerDays: {type: integer, description: An older account is not a newcomer.}
        establishedAfter: {type: integer, description: An author with this many approved items in the space is not a newcomer.}
    RaidDetectionChange:
      type: object
      description: The settings to update. Omitted fields are unchanged.
      additionalProperties: false
      properties:
        enabled: {type: boolean}
        trustedDomains:
          type: array
          description: Replaces the trusted domains. Each entry includes its subdomains.
          maxItems: 200
          items: {type: string}
