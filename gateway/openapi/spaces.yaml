paths:
  /api/spaces:
    get:
      operationId: listSpaces
      tags: [Spaces]
      summary: List the spaces
      security: [{}, {bearer: []}, {session: []}]
      x-key-scope: judge
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The public ones and the caller's own, by slug. The server's moderators see all.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SpaceList'}
              example:
                items: [{id: 000038g89hy40b75xy2asam56g, slug: my-game, name: My game, public: false, createdAt: '2026-11-23T12:00:00Z'}]
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    post:
      operationId: createSpace
      tags: [Spaces]
      summary: Make a space
      description: It is private to its members, unless it is made `public`.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-body-limit: 262144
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
          description: The space.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Space'}
              example: {id: 000038g89hy40b75xy2asam56g, slug: my-game, name: My game, public: false, createdAt: '2026-11-23T12:00:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/spaces/{space}:
    get:
      operationId: getSpace
      tags: [Spaces]
      summary: Read a space
      description: A private one is not found by those who are not in it.
      security: [{}, {bearer: []}, {session: []}]
      x-key-scope: read
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The space.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Space'}
              example: {id: 000038g89hy40b75xy2asam56g, slug: my-game, name: My game, public: false, createdAt: '2026-11-23T12:00:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    patch:
      operationId: changeSpace
      tags: [Spaces]
      summary: Change a space
      description: For its operators. Only those of the server change `textsPerMinute`, `fuelPerSecond` and `without`.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-recent-password: true
      x-body-limit: 262144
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
          description: The space.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Space'}
              example: {id: 000038g89hy40b75xy2asam56g, slug: my-game, name: My game, public: false, createdAt: '2026-11-23T12:00:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/spaces/{space}/members:
    get:
      operationId: listSpaceMembers
      tags: [Spaces]
      summary: List the members of a space
      description: For its moderators and operators.
      security: [{bearer: [moderator]}, {session: [moderator]}]
      x-key-scope: moderate
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: A page of them.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SpaceMemberList'}
              example: {items: [{id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann, role: moderator, since: '2026-11-23T12:00:00Z'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    post:
      operationId: setSpaceMember
      tags: [Spaces]
      summary: Add a member, or change their role
      description: It counts on every node within five seconds.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-recent-password: true
      x-body-limit: 262144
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
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SpaceMember'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann, role: moderator, since: '2026-11-23T12:00:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/spaces/{space}/members/{id}:
    delete:
      operationId: removeSpaceMember
      tags: [Spaces]
      summary: Remove a member
      description: What they wrote stays.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-recent-password: true
      x-body-limit: 262144
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/UserId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: They are no member.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/spaces/{space}/leave:
    post:
      operationId: leaveSpace
      tags: [Spaces]
      summary: Leave a space
      description: What the caller wrote stays, and they can still delete it.
      security: [{bearer: []}, {session: [], csrf: []}]
      x-body-limit: 262144
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: They are no member.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/spaces/{space}/judge:
    post:
      operationId: judgeText
      tags: [Spaces]
      summary: Have a text of another system judged
      description: |
        The rules judge the text at once, as they would judge a post (if it has a title) or a comment of that author, and
        the answer is their verdict. Ids are the other system's own.

        Without `keep` nothing of the text stays; its author's counts do. With it the decision stays, the same id and
        revision is judged once, and what is held is a ticket in the moderators' queue. Sending a kept revision again returns
        its current verdict, including a moderator's decision. Other content under the same id and revision is a 422 with
        the code `revision_reused`.
      security: [{bearer: [moderator]}, {session: [moderator], csrf: []}]
      x-key-scope: judge
      x-body-limit: 262144
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JudgedText'}
            example: {id: line-17, text: Buy gold at gold.example!, author: {id: player-4, name: Kim}, link: 'https://game.example/log/17', keep: true}
      responses:
        '200':
          description: The verdict.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Verdict'}
              example: {action: hold, labels: [{name: advertising, score: 0.95}], reason: It looks like advertising., decision: 04t038g89hy40b75xy2asam56g}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/spaces/{space}/judge/batch:
    post:
      operationId: judgeTexts
      tags: [Spaces]
      summary: Have many texts judged
      description: |
        Up to 1,000 texts, each with a verdict of its own, in the same order. A text that reuses a revision has an `error`
        instead. An invalid text fails the request before any text is evaluated, or with `partial` has an `error` too.
        When the server fails in between, send them again: those that are kept are judged once.
        The texts of one author are judged in order, and the shortest `timeoutMs` counts for all.
        Bodies of more than 1 MiB are taken from operators and keys.
      security: [{bearer: [moderator]}, {session: [moderator], csrf: []}]
      x-key-scope: judge
      x-body-limit: 8388608
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JudgedTexts'}
            example: {items: [{id: line-17, text: Buy gold at gold.example!, author: {id: player-4, name: Kim}, link: 'https://game.example/log/17', keep: true}]}
      responses:
        '200':
          description: The verdicts.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VerdictList'}
              example: {items: [{id: line-17, action: allow, labels: [], decision: 04t038g89hy40b75xy2asam56g}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
components:
  parameters:
    InSpace:
      name: space
      in: query
      description: |
        The slug of the space that the request is about. Left out, it is the key's space, or else the first one; tickets,
        keys, webhooks, decisions and statistics are then those of all spaces that the caller may see them of.
      schema: {type: string}
    SpaceSlug:
      name: space
      in: path
      required: true
      description: The space's slug.
      schema: {type: string}
      example: my-game
  schemas:
    Space:
      type: object
      description: A site, a game, a community or a course. Its limits are told to its moderators and operators.
      required: [id, slug, name, public, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        slug: {type: string}
        name: {type: string}
        createdAt: {type: string, format: date-time}
        createdBy: {$ref: '#/components/schemas/Id'}
        link: {type: string, maxLength: 2000, description: The address of its site.}
        public: {type: boolean, description: 'Whether everybody reads its discussions and takes part, or its members alone.'}
        retentionDays: {type: integer, minimum: 0, maximum: 3650, description: How long the texts of other systems are kept; 0 for good.}
        textsPerMinute: {type: integer, minimum: 0, description: How many new texts each node takes; 0 for any number.}
        fuelPerSecond: {type: integer, format: int64, minimum: 0, maximum: 10000000000, description: What its own rules may use together; 0 for the usual share.}
        without: {type: array, items: {type: string}, description: The rules of the server that do not judge in it.}
        role: {type: string, enum: [member, moderator, operator], description: The caller's; left out if they are no member.}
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
        slug: {type: string, minLength: 1, maxLength: 63, pattern: '^[a-z0-9]([a-z0-9-]*[a-z0-9])?$'}
        name: {type: string, minLength: 1, maxLength: 100}
        link: {type: string, maxLength: 2000, description: The address of its site.}
        public: {type: boolean, description: 'Whether everybody reads its discussions and takes part, or its members alone.'}
    Writer:
      type: object
      additionalProperties: false
      description: The author, as the other system knows them.
      required: [id]
      properties:
        id: {type: string, minLength: 1, maxLength: 200}
        name: {type: string, maxLength: 100}
        createdAt: {type: string, format: date-time, description: When the account was made. Without it the author is taken for a known one.}
        roles: {type: array, items: {type: string}, description: 'Rules know `moderator` and `operator`, whom most let pass.'}
    JudgedText:
      type: object
      additionalProperties: false
      required: [id, text, author]
      properties:
        id: {type: string, minLength: 1, maxLength: 200, description: The id that the text has in the other system.}
        revision: {type: integer, minimum: 0, maximum: 4294967295, description: 'Counts the changes of the text, from 0 or from 1. Left out, it is 1.'}
        title: {type: string, maxLength: 200}
        text: {type: string, minLength: 1, maxLength: 20000}
        language: {type: string, description: A BCP 47 tag. The `reason` is in this language if the server has a translation.}
        author: {$ref: '#/components/schemas/Writer'}
        link: {type: string, maxLength: 2000, description: 'Where moderators can see the text in its place. A link into an app, such as `mygame://match/7`, is shown as text.'}
        keep: {type: boolean, description: Whether the decision stays and people see what is held.}
        timeoutMs: {type: integer, minimum: 0, maximum: 10000, description: 'How long the whole request may take, authentication included; 0 as long as any request.'}
        onTimeout: {type: string, enum: [allow, flag, hold, reject], description: The action of the answer if that time is over. Without it the answer is 503 then.}
        kind: {type: string, enum: [post, comment], description: 'Left out, a text with a title is a post.'}
        parent: {$ref: '#/components/schemas/AnsweredText'}
    OutsideText:
      type: object
      description: The text of another system that a ticket is about.
      required: [space, id, text, author]
      properties:
        space: {type: string, description: The slug of its space.}
        id: {type: string, description: The id that it has there.}
        title: {type: string}
        text: {type: string, description: 'Its beginning, if it is long; empty when its time of retention is over.'}
        link: {type: string}
        author: {$ref: '#/components/schemas/Writer'}
        parent: {$ref: '#/components/schemas/AnsweredText'}
    JudgedTexts:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items:
          type: array
          minItems: 1
          maxItems: 1000
          items: {$ref: '#/components/schemas/JudgedText'}
        partial: {type: boolean, description: 'Whether an invalid text gets an `error` in its verdict, instead of failing the request.'}
    Verdict:
      type: object
      required: [action, labels]
      properties:
        id: {type: string, description: 'The id of the text, in answers to many.'}
        action: {type: string, enum: [allow, flag, hold, reject]}
        labels:
          type: array
          items: {$ref: '#/components/schemas/VerdictLabel'}
        hits:
          type: array
          items: {type: string}
          description: The words of the text that the rules look for which had something to say.
        reason: {type: string, description: One sentence for the author.}
        decision: {$ref: '#/components/schemas/Id'}
        appeal: {type: string, description: 'A page on which its author can appeal, if the text is kept and rejected. Give it to nobody else.'}
        timedOut: {type: boolean, description: The action is the `onTimeout` of the request. What is kept is judged all the same and told as an event.}
        places: {type: array, items: {$ref: '#/components/schemas/HitPlace'}, description: Where the hits stand.}
        by: {type: string, enum: [moderator], description: Present after human review.}
        superseded: {type: boolean, description: 'A newer revision of the text is stored, so this verdict should not change the item.'}
        error: {$ref: '#/components/schemas/ItemError'}
    ItemError:
      type: object
      description: Why a text of a batch has no verdict. Its `action` is then `hold`, nothing is stored, and no event follows.
      required: [status, code, detail]
      properties:
        status: {type: integer, description: The HTTP status that the text would have gotten as a request of its own.}
        code: {type: string, description: '`invalid_request` or `revision_reused`.'}
        detail: {type: string}
    VerdictLabel:
      type: object
      required: [name, score]
      properties:
        name: {type: string}
        score: {type: number, minimum: 0, maximum: 1, description: How sure the rule was.}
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
      description: What is left out stays.
      properties:
        name: {type: string, minLength: 1, maxLength: 100}
        link: {type: string, maxLength: 2000, description: The address of its site.}
        public: {type: boolean, description: 'Whether everybody reads its discussions and takes part, or its members alone.'}
        retentionDays: {type: integer, minimum: 0, maximum: 3650, description: How long the texts of other systems are kept; 0 for good.}
        textsPerMinute: {type: integer, minimum: 0, description: How many new texts each node takes; 0 for any number.}
        fuelPerSecond: {type: integer, format: int64, minimum: 0, maximum: 10000000000, description: What its own rules may use together; 0 for the usual share.}
        without: {type: array, items: {type: string}, description: The rules of the server that do not judge in it.}
    SpaceMember:
      type: object
      required: [id, name, role, since]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        role: {type: string, enum: [member, moderator, operator]}
        since: {type: string, format: date-time}
    SpaceMemberList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/SpaceMember'}}
        next: {type: string, description: The cursor of the next page; left out on the last.}
    NewSpaceMember:
      type: object
      additionalProperties: false
      description: An account, by its id or by its address. Where the server sends mail, the address has to be confirmed.
      properties:
        id: {$ref: '#/components/schemas/Id'}
        email: {type: string}
        role: {type: string, enum: [member, moderator, operator], description: 'Left out, a member.'}
    AnsweredText:
      type: object
      additionalProperties: false
      description: What a text answers.
      required: [id]
      properties:
        id: {type: string, minLength: 1, maxLength: 200}
        text: {type: string, maxLength: 20000, description: Moderators see its beginning. It is not judged.}
    HitPlace:
      type: object
      description: Unicode code points from 0, up to but without `end`.
      required: [field, start, end]
      properties:
        field: {type: string, enum: [title, text]}
        start: {type: integer}
        end: {type: integer}
