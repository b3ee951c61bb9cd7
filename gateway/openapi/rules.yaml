paths:
  /api/rules:
    get:
      operationId: listRules
      tags: [Rules]
      summary: Read the rule set
      description: In the order in which the rules are asked. The list is not paged.
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: rules
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The rules of the present generation.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleSet'}
              example:
                generation: 7
                at: '2026-11-23T12:07:00Z'
                items:
                  - name: links
                    active: sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a
                    version: v1
                    config: {max: 3}
                    onFailure: hold
                    scope: [comment]
                    etag: '"7"'
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/rules/{name}:
    parameters: [{$ref: '#/components/parameters/RuleName'}]
    get:
      operationId: getRule
      tags: [Rules]
      summary: Read a rule
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: rules
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200': {$ref: '#/components/responses/Rule'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    put:
      operationId: putRule
      tags: [Rules]
      summary: Make or replace a rule
      description: |
        Replaces the rule whole. The module is loaded with the config first: one that refuses it changes nothing. The answer comes when
        every part of the server judges by the new rule; this has 60 seconds. A rule that exists needs `If-Match`.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: rules
      x-recent-password: true
      x-body-limit: 1048576
      parameters:
        - {$ref: '#/components/parameters/IfMatchOptional'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/InSpace'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewRule'}
            example:
              active: sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a
              config: {max: 3}
              onFailure: hold
              scope: [comment]
      responses:
        '200': {$ref: '#/components/responses/Rule'}
        '201': {$ref: '#/components/responses/Rule'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    delete:
      operationId: retireRule
      tags: [Rules]
      summary: Take a rule out of service
      description: The rule judges no more. Its entry stays, so that a rollback brings it back.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: rules
      x-recent-password: true
      x-body-limit: 262144
      parameters:
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/InSpace'}
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Reason'}
            example: {why: It catches nothing any more.}
      responses:
        '200': {$ref: '#/components/responses/Rule'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/rules/{name}/rollback:
    parameters: [{$ref: '#/components/parameters/RuleName'}]
    post:
      operationId: rollbackRule
      tags: [Rules]
      summary: Undo a rule's last change
      description: |
        A rule with a canary loses it, and its active version judges all authors again. One without gets back the version and the config that it
        had before; doing so again brings the present ones back. A shadow decides nothing, and stays beside what judges then unless it is the same.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: rules
      x-recent-password: true
      x-body-limit: 262144
      parameters:
        - {$ref: '#/components/parameters/IfMatchOptional'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/InSpace'}
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Reason'}
            example: {why: It holds too much.}
      responses:
        '200': {$ref: '#/components/responses/Rule'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/rules/{name}/promote:
    parameters: [{$ref: '#/components/parameters/RuleName'}]
    post:
      operationId: promoteRule
      tags: [Rules]
      summary: Take a rule's candidate a step on
      description: A shadow becomes the canary, or the canary judges from now on. What it answers is the rule as it is then; this has 60 seconds.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: rules
      x-recent-password: true
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IfMatchOptional'}, {$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Promotion'}
            example: {share: 1000, auto: true, why: It agrees.}
      responses:
        '200': {$ref: '#/components/responses/Rule'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/rules/{name}/stats:
    parameters: [{$ref: '#/components/parameters/RuleName'}]
    get:
      operationId: ruleStats
      tags: [Rules]
      summary: Read what a rule's versions answered
      description: By version and role, over all parts of the server.
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: rules
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The statistics.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VersionStatsList'}
              example: {items: [{rule: links, version: v1, digest: 'sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a', role: active, judged: 1000, abstained: 0, failed: 0, fuel: 52000, micros: 900, maxFuel: 90, since: '2026-11-23T12:00:00Z', actions: {none: 990, allow: 0, flag: 0, hold: 10, reject: 0}}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/rules/{name}/logs:
    parameters: [{$ref: '#/components/parameters/RuleName'}]
    get:
      operationId: ruleLogs
      tags: [Rules]
      summary: Read what a rule logged
      description: The newest lines of all nodes that answer, oldest first. Nodes keep a bounded number of lines in memory.
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: rules
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The lines.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleLogList'}
              example: {items: [{at: '2026-11-23T12:06:01Z', node: n1, rule: links, version: v1, level: info, text: Seen.}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/rules/{name}/try:
    parameters: [{$ref: '#/components/parameters/RuleName'}]
    post:
      operationId: tryRule
      tags: [Rules]
      summary: Let a rule judge a text
      description: Nothing comes of it. A version and a config may be named that shall judge in the place of the present ones.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: rules
      x-body-limit: 1048576
      parameters: [{$ref: '#/components/parameters/InSpace'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RuleTrial'}
            example: {text: Look at this.}
      responses:
        '200':
          description: What the rule says.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleTried'}
              example: {outcome: {rule: links, version: v1, digest: 'sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a', action: none, score: 0, severity: 0, fuel: 52}, logs: []}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
components:
  parameters:
    RuleName:
      name: name
      in: path
      required: true
      description: The rule; it is named as its plugin is.
      schema: {$ref: '#/components/schemas/PluginName'}
      example: links
  responses:
    Rule:
      description: The rule as it is now.
      headers:
        X-Request-Id: {$ref: '#/components/headers/RequestId'}
        ETag: {$ref: '#/components/headers/ETag'}
        Stale: {$ref: '#/components/headers/Stale'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Rule'}
          example:
            name: links
            active: sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a
            version: v1
            config: {max: 3}
            onFailure: hold
            scope: [comment]
            previous: sha256:f67f8d0057e387fb3203ffcc436ce764c80a4f72315466be7bb16f58bc83cfd4
            etag: '"7"'
            generation: 7
  schemas:
    FailurePolicy:
      type: string
      enum: [hold, allow, reject]
      default: hold
      description: 'What becomes of an item when the rule fails on it. `hold`: a person decides. `allow`: as if it had nothing to say.'
    ItemKind:
      type: string
      enum: [post, comment, ticket, text]
    NewRule:
      type: object
      description: It has an active version, a shadow, or both.
      additionalProperties: false
      properties:
        active: {$ref: '#/components/schemas/Digest', description: The version that shall judge. A rule may have a shadow alone.}
        config: {type: [object, 'null'], description: 'What the rule gets when it starts; what it means is the rule''s. At most 262144 bytes.'}
        onFailure: {oneOf: [{$ref: '#/components/schemas/FailurePolicy'}, {type: 'null'}]}
        scope:
          type: [array, 'null']
          items: {$ref: '#/components/schemas/ItemKind'}
          description: The kinds of items that the rule judges; empty for all. Rules do not judge tickets, and the kind `ticket` is refused.
        shadow: {oneOf: [{$ref: '#/components/schemas/NewCandidate'}, {type: 'null'}], description: 'Judges beside the rule on a copy of its memory, and is only counted. It has no share. Where no version judges it keeps its memory, and is compared with what all rules came to.'}
        canary: {oneOf: [{$ref: '#/components/schemas/NewCandidate'}, {type: 'null'}], description: Judges a share of the authors in the place of the active version.}
        limits: {oneOf: [{$ref: '#/components/schemas/RuleLimits'}, {type: 'null'}], description: 'Of the rule, and of its candidates. More than the server allows is refused.'}
        signed: {type: [boolean, 'null'], description: 'Only versions with a signature of a known key may judge. Default: as it is.'}
        why: {type: [string, 'null'], maxLength: 500, description: For the history.}
        allowOlder: {type: [boolean, 'null'], description: A version that was uploaded before the active one is meant; without this it is refused.}
    NewCandidate:
      type: object
      required: [digest]
      additionalProperties: false
      properties:
        digest: {$ref: '#/components/schemas/Digest'}
        config: {type: [object, 'null'], description: 'Default: the rule''s.'}
        share: {type: [integer, 'null'], minimum: 0, maximum: 10000, description: 'Of the authors, per ten thousand.'}
        auto: {type: [boolean, 'null'], description: 'The server promotes the canary when it did well, and takes it away when it did not.'}
        minJudged: {type: [integer, 'null'], minimum: 0, maximum: 4294967295, description: 'Items that it must have judged before; default 500.'}
        minSeconds: {type: [integer, 'null'], minimum: 0, maximum: 4294967295, description: 'For how long; default 600.'}
    Candidate:
      type: object
      required: [digest, config, since]
      properties:
        digest: {$ref: '#/components/schemas/Digest'}
        version: {type: string}
        config: {type: object}
        share: {type: integer, minimum: 1, maximum: 10000}
        auto: {type: boolean}
        minJudged: {type: integer, minimum: 1}
        minSeconds: {type: integer, minimum: 1}
        since: {$ref: '#/components/schemas/Time'}
        by: {$ref: '#/components/schemas/Id'}
    Promotion:
      type: object
      additionalProperties: false
      properties:
        to: {type: [string, 'null'], description: '`canary` or `active`. Default: the next step.'}
        share: {type: [integer, 'null'], minimum: 0, maximum: 10000, description: 'Of a canary: of the authors, per ten thousand; default 1000.'}
        auto: {type: [boolean, 'null']}
        minJudged: {type: [integer, 'null'], minimum: 0, maximum: 4294967295}
        minSeconds: {type: [integer, 'null'], minimum: 0, maximum: 4294967295}
        why: {type: [string, 'null'], maxLength: 500}
        allowOlder: {type: [boolean, 'null'], description: A version that was uploaded before the active one is meant; without this it is refused.}
        limits:
          oneOf: [{$ref: '#/components/schemas/RuleLimits'}, {type: 'null'}]
          description: 'All limits of the rule from now on; default: as they are. More than the server allows is refused.'
    Reason:
      type: object
      additionalProperties: false
      properties:
        why: {type: [string, 'null'], maxLength: 500, description: For the history.}
    VersionStats:
      type: object
      required: [rule, digest, role, judged, abstained, actions, failed, fuel, micros, maxFuel, since]
      properties:
        rule: {$ref: '#/components/schemas/PluginName'}
        version: {type: string}
        digest: {$ref: '#/components/schemas/Digest'}
        role: {type: string, enum: [active, canary, shadow]}
        judged: {type: integer, minimum: 0}
        abstained: {type: integer, minimum: 0}
        actions: {$ref: '#/components/schemas/ActionCounts'}
        failed: {type: integer, minimum: 0, description: Also what another version then judged in its place.}
        failures:
          type: array
          items:
            type: object
            required: [cause, count]
            properties: {cause: {type: string}, count: {type: integer, minimum: 0}}
        fuel: {type: integer, minimum: 0, description: Sum of units.}
        micros: {type: integer, minimum: 0, description: Sum of microseconds.}
        maxFuel: {type: integer, minimum: 0}
        matrix:
          type: array
          items:
            type: object
            required: [actual, shadow]
            properties:
              actual: {type: string, description: 'What the rule answered; for a shadow alone, what all rules came to.'}
              shadow: {$ref: '#/components/schemas/ActionCounts'}
          description: 'Of a shadow: what it answered, by what the rule itself did.'
        agreement: {type: number, minimum: 0, maximum: 1, description: 'Of a shadow: the share of its answers that were the rule''s, too.'}
        samples:
          type: array
          maxItems: 50
          items:
            type: object
            required: [kind, subject, author, actual, shadow, text, at]
            properties:
              kind: {$ref: '#/components/schemas/ItemKind'}
              subject: {$ref: '#/components/schemas/Id'}
              author: {$ref: '#/components/schemas/Id'}
              actual: {type: string, description: What the rule wanted.}
              shadow: {type: string, description: What the shadow wanted.}
              text: {type: string, description: Its beginning.}
              at: {$ref: '#/components/schemas/Time'}
              postId: {$ref: '#/components/schemas/Id', description: Of a comment.}
              actualWhy: {type: string, description: 'The rule''s reason; left out if it gave none.'}
              shadowWhy: {type: string, description: 'The shadow''s reason; left out if it gave none.'}
          description: The newest disagreements.
        since: {$ref: '#/components/schemas/Time'}
    ActionCounts:
      type: object
      properties: {none: {type: integer, minimum: 0}, allow: {type: integer, minimum: 0}, flag: {type: integer, minimum: 0}, hold: {type: integer, minimum: 0}, reject: {type: integer, minimum: 0}}
    VersionStatsList:
      type: object
      required: [items]
      properties: {items: {type: array, items: {$ref: '#/components/schemas/VersionStats'}}}
    RuleLog:
      type: object
      required: [at, rule, version, level, text]
      properties:
        at: {$ref: '#/components/schemas/Time'}
        node: {type: string}
        rule: {$ref: '#/components/schemas/PluginName'}
        version: {type: string}
        level: {type: string, enum: [debug, info, warn, error]}
        text: {type: string}
        item: {$ref: '#/components/schemas/Id'}
    RuleLogList:
      type: object
      required: [items]
      properties: {items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/RuleLog'}}}
    RuleTrial:
      type: object
      additionalProperties: false
      properties:
        kind: {oneOf: [{$ref: '#/components/schemas/ItemKind'}, {type: 'null'}], description: 'Default: comment.'}
        title: {type: [string, 'null']}
        text: {type: [string, 'null'], description: 'Default: none.'}
        digest: {oneOf: [{$ref: '#/components/schemas/Digest'}, {type: 'null'}], description: 'Default: the version that judges.'}
        config: {type: [object, 'null'], description: 'Default: the rule''s.'}
        author: {type: [string, 'null'], maxLength: 200, description: 'The author''s name; default: the caller''s.'}
        authorAge: {type: [integer, 'null'], minimum: 0, maximum: 9007199254740991, description: 'How long the author has had an account, in milliseconds; default: 0.'}
        locale: {$ref: '#/components/schemas/OptionalLocale'}
        counts: {oneOf: [{$ref: '#/components/schemas/TrialCounts'}, {type: 'null'}], description: 'How the author''s items ended before; default: there were none.'}
    TrialCounts:
      type: object
      additionalProperties: false
      properties:
        approved: {type: [integer, 'null'], minimum: 0, maximum: 4294967295}
        rejected: {type: [integer, 'null'], minimum: 0, maximum: 4294967295}
        held: {type: [integer, 'null'], minimum: 0, maximum: 4294967295}
        reports: {type: [integer, 'null'], minimum: 0, maximum: 4294967295}
    RuleTried:
      type: object
      required: [outcome, logs]
      properties:
        outcome: {$ref: '#/components/schemas/RuleOutcome'}
        logs: {type: array, items: {$ref: '#/components/schemas/RuleLog'}}
    Rule:
      type: object
      required: [name, active, config, onFailure, scope, etag]
      properties:
        name: {$ref: '#/components/schemas/PluginName'}
        active:
          type: string
          pattern: '^(sha256:[0-9a-f]{64})?$'
          description: The digest of the version that judges; empty when the rule is out of service or has a shadow alone.
        version: {type: string, description: Of the active version.}
        trusted: {type: boolean, description: It came with the server.}
        config: {type: object, description: What the rule got when it started.}
        onFailure: {$ref: '#/components/schemas/FailurePolicy'}
        scope:
          type: array
          items: {$ref: '#/components/schemas/ItemKind'}
        previous: {$ref: '#/components/schemas/Digest', description: 'What a rollback activates, where there is no canary to take away.'}
        previousVersion: {type: string}
        shadow: {$ref: '#/components/schemas/Candidate'}
        canary: {$ref: '#/components/schemas/Candidate'}
        limits: {$ref: '#/components/schemas/RuleLimits'}
        effectiveLimits: {$ref: '#/components/schemas/RuleLimits'}
        signed: {type: boolean, description: Only signed versions may judge.}
        suspendedUntil: {$ref: '#/components/schemas/Time', description: 'The active version is in quarantine, and none is left to judge in its place.'}
        etag: {type: string, description: For If-Match.}
        generation: {type: integer, minimum: 0, description: Of the whole rule set.}
    RuleSet:
      type: object
      required: [generation, items]
      properties:
        generation: {type: integer, minimum: 0, description: Counts the changes of the rule set.}
        at: {$ref: '#/components/schemas/Time'}
        items:
          type: array
          maxItems: 32
          items: {$ref: '#/components/schemas/Rule'}
