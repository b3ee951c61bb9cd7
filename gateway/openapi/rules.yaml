paths:
  /api/rules:
    get:
      operationId: listRules
      tags: [Rules]
      summary: List rules
      description: Returns the rule set in evaluation order. The list is not paginated.
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The rules in the current generation.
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
                    config: {max_links: 3}
                    onFailure: hold
                    scope: [comment]
                    etag: '"7"'
        '404': {$ref: '#/components/responses/NotFound'}
  /api/rules/{name}:
    parameters: [{$ref: '#/components/parameters/RuleName'}]
    get:
      operationId: getRule
      tags: [Rules]
      summary: Get a rule
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200': {$ref: '#/components/responses/Rule'}
    put:
      operationId: putRule
      tags: [Rules]
      summary: Create or replace a rule
      description: |
        Creates the rule, or replaces all of its settings. To replace an existing rule, you must send `If-Match`.

        The server first loads the module with the configuration. If the module rejects the configuration, nothing
        changes. The response is sent once every part of the server is running the new rule. The request times out after
        60 seconds.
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
              config: {max_links: 3}
              onFailure: hold
              scope: [comment]
      responses:
        '200': {$ref: '#/components/responses/Rule'}
        '201': {$ref: '#/components/responses/Rule'}
        '409': {$ref: '#/components/responses/Conflict'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
    delete:
      operationId: retireRule
      tags: [Rules]
      summary: Disable a rule
      description: Stops the rule from evaluating content. The rule stays in the rule set, so a rollback can restore it.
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
        '409': {$ref: '#/components/responses/Conflict'}
  /api/rules/{name}/rollback:
    parameters: [{$ref: '#/components/parameters/RuleName'}]
    post:
      operationId: rollbackRule
      tags: [Rules]
      summary: Roll back a rule
      description: |
        If the rule has a canary, removes the canary, so that the active version moderates all authors again. Otherwise,
        restores the rule's previous version and configuration; a second rollback undoes the first.

        A shadow does not affect decisions. It stays in place unless it is identical to the version that is active after
        the rollback.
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
        '409': {$ref: '#/components/responses/Conflict'}
  /api/rules/{name}/promote:
    parameters: [{$ref: '#/components/parameters/RuleName'}]
    post:
      operationId: promoteRule
      tags: [Rules]
      summary: Promote a shadow or canary
      description: |
        Promotes the shadow to canary, or the canary to the active version, and returns the updated rule. The request
        times out after 60 seconds. A space has no canaries, so its shadow becomes the active version.
      parameters: [{$ref: '#/components/parameters/IfMatchOptional'}, {$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/InSpace'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Promotion'}
            example: {share: 1000, auto: true, why: It agrees.}
      responses:
        '200': {$ref: '#/components/responses/Rule'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/rules/{name}/stats:
    parameters: [{$ref: '#/components/parameters/RuleName'}]
    get:
      operationId: ruleStats
      tags: [Rules]
      summary: Get a rule's statistics
      description: Returns evaluation results by version and role, aggregated over all parts of the server.
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The statistics.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VersionStatsList'}
              example: {items: [{rule: links, version: v1, digest: 'sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a', role: active, judged: 1000, abstained: 0, failed: 0, fuel: 52000, micros: 900, maxFuel: 90, since: '2026-11-23T12:00:00Z', actions: {none: 990, allow: 0, flag: 0, hold: 10, reject: 0}}]}
  /api/rules/{name}/logs:
    parameters: [{$ref: '#/components/parameters/RuleName'}]
    get:
      operationId: ruleLogs
      tags: [Rules]
      summary: Get a rule's logs
      description: |
        Returns the most recent log lines from all nodes that respond, oldest first. Each node keeps a limited number of
        lines in memory.
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The log lines.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleLogList'}
              example: {items: [{at: '2026-11-23T12:06:01Z', node: n1, rule: links, version: v1, level: info, text: Seen.}]}
  /api/rules/{name}/try:
    parameters: [{$ref: '#/components/parameters/RuleName'}]
    post:
      operationId: tryRule
      tags: [Rules]
      summary: Test a rule on sample content
      description: |
        Evaluates the content as a dry run, with no side effects. You can specify a version and a configuration to use
        instead of the current ones.
      parameters: [{$ref: '#/components/parameters/InSpace'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RuleTrial'}
            example: {text: Look at this.}
      responses:
        '200':
          description: The rule's result.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleTried'}
              example: {outcome: {rule: links, version: v1, digest: 'sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a', action: none, score: 0, severity: 0, fuel: 52}, logs: []}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  parameters:
    RuleName:
      name: name
      in: path
      required: true
      description: The rule name, which is the same as the name of its plugin.
      schema: {$ref: '#/components/schemas/PluginName'}
      example: links
  responses:
    Rule:
      description: The current state of the rule.
      headers:
        ETag: {$ref: '#/components/headers/ETag'}
        Stale: {$ref: '#/components/headers/Stale'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Rule'}
          example:
            name: links
            active: sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a
            version: v1
            config: {max_links: 3}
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
      description: |
        What happens to an item when the rule fails on it. `hold` holds the item for review. `allow` treats the failure
        as if the rule had abstained.
    ItemKind:
      type: string
      enum: [post, comment, ticket, text]
    NewRule:
      type: object
      description: The settings of a rule. Specify an active version, a shadow, or both.
      additionalProperties: false
      properties:
        active: {$ref: '#/components/schemas/Digest', description: The version to activate. Optional if the rule has a shadow.}
        config: {type: [object, 'null'], description: The configuration passed to the plugin at initialization. Each plugin defines its own format. At most 262144 bytes.}
        onFailure: {oneOf: [{$ref: '#/components/schemas/FailurePolicy'}, {type: 'null'}]}
        scope:
          type: [array, 'null']
          items: {$ref: '#/components/schemas/ItemKind'}
          description: |
            The kinds of items that the rule evaluates. An empty list means all kinds. Rules do not run on tickets, so
            `ticket` is not accepted.
        shadow: {oneOf: [{$ref: '#/components/schemas/NewCandidate'}, {type: 'null'}], description: 'A version that runs alongside the rule, on a copy of the rule''s state. Its results only count toward statistics, and it takes no `share`. If the rule has no active version, the shadow keeps its own state and is compared with the combined result of all rules.'}
        canary: {oneOf: [{$ref: '#/components/schemas/NewCandidate'}, {type: 'null'}], description: A version that replaces the active version for a share of authors.}
        limits: {oneOf: [{$ref: '#/components/schemas/RuleLimits'}, {type: 'null'}], description: 'Resource limits for the rule, including its shadow and canary. Values above the server''s limits are not accepted.'}
        signed: {type: [boolean, 'null'], description: Whether only versions signed with a trusted key may run. Defaults to the current setting.}
        beforeSending: {type: [boolean, 'null'], description: Whether authors see the rule's message before they send. Defaults to the current setting.}
        why: {type: [string, 'null'], maxLength: 500, description: The reason to record in the plugin's history.}
        allowOlder: {type: [boolean, 'null'], description: Set to `true` to allow a version that was uploaded before the active one. Otherwise the request fails for such a version.}
    NewCandidate:
      type: object
      required: [digest]
      additionalProperties: false
      properties:
        digest: {$ref: '#/components/schemas/Digest'}
        config: {type: [object, 'null'], description: Defaults to the rule's configuration.}
        share: {type: [integer, 'null'], minimum: 0, maximum: 10000, description: 'The share of authors, in basis points (10000 is 100%).'}
        auto: {type: [boolean, 'null'], description: 'Whether the server automatically promotes the canary if it performs well, and removes it if it does not.'}
        minJudged: {type: [integer, 'null'], minimum: 0, maximum: 4294967295, description: The minimum number of items that the canary must evaluate before automatic promotion. Defaults to 500.}
        minSeconds: {type: [integer, 'null'], minimum: 0, maximum: 4294967295, description: The minimum number of seconds that the canary must run before automatic promotion. Defaults to 600.}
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
        to: {type: [string, 'null'], description: 'The target role, `canary` or `active`. Defaults to the next stage.'}
        share: {type: [integer, 'null'], minimum: 0, maximum: 10000, description: 'The canary''s share of authors, in basis points (10000 is 100%). Defaults to 1000.'}
        auto: {type: [boolean, 'null']}
        minJudged: {type: [integer, 'null'], minimum: 0, maximum: 4294967295}
        minSeconds: {type: [integer, 'null'], minimum: 0, maximum: 4294967295}
        why: {type: [string, 'null'], maxLength: 500}
        allowOlder: {type: [boolean, 'null'], description: Set to `true` to allow a version that was uploaded before the active one. Otherwise the request fails for such a version.}
        limits:
          oneOf: [{$ref: '#/components/schemas/RuleLimits'}, {type: 'null'}]
          description: |
            Replaces all of the rule's limits. Defaults to the current limits. Values above the server's limits are not
            accepted.
    Reason:
      type: object
      additionalProperties: false
      properties:
        why: {type: [string, 'null'], maxLength: 500, description: The reason to record in the plugin's history.}
    VersionStats:
      type: object
      required: [rule, digest, role, judged, abstained, actions, failed, fuel, micros, maxFuel, since]
      properties:
        rule: {$ref: '#/components/schemas/OutcomeName'}
        version: {type: string}
        digest: {$ref: '#/components/schemas/Digest'}
        role: {type: string, enum: [active, canary, shadow]}
        judged: {type: integer, minimum: 0}
        abstained: {type: integer, minimum: 0}
        actions: {$ref: '#/components/schemas/ActionCounts'}
        failed: {type: integer, minimum: 0, description: 'The number of failed evaluations, including those that fell back to another version.'}
        failures:
          type: array
          items:
            type: object
            required: [cause, count]
            properties: {cause: {type: string}, count: {type: integer, minimum: 0}}
        fuel: {type: integer, minimum: 0, description: Total fuel used.}
        micros: {type: integer, minimum: 0, description: 'Total time, in microseconds.'}
        maxFuel: {type: integer, minimum: 0}
        matrix:
          type: array
          items:
            type: object
            required: [actual, shadow]
            properties:
              actual: {type: string, description: 'The rule''s action. If the rule has only a shadow, the combined result of all rules.'}
              shadow: {$ref: '#/components/schemas/ActionCounts'}
          description: For a shadow, the counts of its actions, grouped by the action that the rule took.
        agreement: {type: number, minimum: 0, maximum: 1, description: 'For a shadow, the fraction of its results that matched the rule''s.'}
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
              actual: {type: string, description: The rule's action.}
              shadow: {type: string, description: The shadow's action.}
              text: {type: string, description: The beginning of the content.}
              at: {$ref: '#/components/schemas/Time'}
              postId: {$ref: '#/components/schemas/Id', description: 'For a comment, the ID of its post.'}
              actualWhy: {type: string, description: The rule's reason. Omitted if it gave none.}
              shadowWhy: {type: string, description: The shadow's reason. Omitted if it gave none.}
          description: The most recent items on which the shadow and the rule disagreed.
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
        rule: {$ref: '#/components/schemas/OutcomeName'}
        version: {type: string}
        level: {type: string, enum: [debug, info, warn, error]}
        text: {type: string}
        item: {$ref: '#/components/schemas/Id'}
        decision: {$ref: '#/components/schemas/Id', description: 'The decision about the item in which the rule failed, if it did.'}
    RuleLogList:
      type: object
      required: [items]
      properties: {items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/RuleLog'}}}
    RuleTrial:
      type: object
      additionalProperties: false
      properties:
        item: {oneOf: [{$ref: '#/components/schemas/TestItem'}, {type: 'null'}], description: 'The item, as in a golden test. Only `digest` and `config` can accompany it.'}
        kind: {oneOf: [{$ref: '#/components/schemas/ItemKind'}, {type: 'null'}], description: Defaults to `comment`.}
        title: {type: [string, 'null']}
        text: {type: [string, 'null'], description: The text to evaluate. Empty by default.}
        digest: {oneOf: [{$ref: '#/components/schemas/Digest'}, {type: 'null'}], description: The version to test. Defaults to the active version.}
        config: {type: [object, 'null'], description: Defaults to the rule's configuration.}
        author: {type: [string, 'null'], maxLength: 200, description: The author's name. Defaults to the caller's name.}
        authorAge: {type: [integer, 'null'], minimum: 0, maximum: 9007199254740991, description: 'The age of the author''s account, in milliseconds. Defaults to 0.'}
        locale: {$ref: '#/components/schemas/OptionalLocale'}
        counts: {oneOf: [{$ref: '#/components/schemas/TrialCounts'}, {type: 'null'}], description: 'The author''s moderation history, as counts by outcome. Defaults to no history.'}
    TestItem:
      type: object
      additionalProperties: true
      description: |
        Content for a golden test, a builder rule's test or a dry run, such as
        `{"kind": "post", "text": "**Hi**", "format": "markdown", "tags": ["news"], "reports": 2}`. The manual lists
        [all properties](/docs/manual/reference/rules#test-items).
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
          description: The digest of the active version. Empty if the rule is disabled or has only a shadow.
        version: {type: string, description: The label of the active version.}
        trusted: {type: boolean, description: Whether the active version ships with the server.}
        config: {type: object, description: The configuration passed to the plugin at initialization.}
        onFailure: {$ref: '#/components/schemas/FailurePolicy'}
        scope:
          type: array
          items: {$ref: '#/components/schemas/ItemKind'}
        previous: {$ref: '#/components/schemas/Digest', description: The version that a rollback activates if there is no canary to remove.}
        previousVersion: {type: string}
        shadow: {$ref: '#/components/schemas/Candidate'}
        canary: {$ref: '#/components/schemas/Candidate'}
        limits: {$ref: '#/components/schemas/RuleLimits'}
        effectiveLimits: {$ref: '#/components/schemas/RuleLimits'}
        signed: {type: boolean, description: Whether only signed versions may run.}
        beforeSending: {type: boolean, description: Whether authors see the rule's message before they send.}
        suspendedUntil: {$ref: '#/components/schemas/Time', description: When the rule's suspension ends. Present if the active version is quarantined and there is no version to fall back to.}
        etag: {type: string, description: The value to send in `If-Match`.}
        generation: {type: integer, minimum: 0, description: The generation of the whole rule set.}
        warning: {type: string, description: 'Present if the rule is a script, and the scripts do not fit in the memory of the node that responds. Lists of rules do not have it.'}
    RuleSet:
      type: object
      required: [generation, items]
      properties:
        generation: {type: integer, minimum: 0, description: A counter that increases with every change to the rule set.}
        at: {$ref: '#/components/schemas/Time'}
        items:
          type: array
          maxItems: 32
          items: {$ref: '#/components/schemas/Rule'}
