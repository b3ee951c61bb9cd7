paths:
  /api/deployment:
    get:
      operationId: getDeployment
      tags: [Rules]
      summary: Get what rules directories have applied
      description: |
        Returns the records that `ticketing rules apply` has stored, and the current policies and strike settings. With
        the records, a client can tell its own earlier changes from those that people have made on the server.
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The records and the policies.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Deployment'}
              example:
                cluster: mfrggzdfmztwq2lk
                applied: [{directory: nbswy3dp, object: list casinos, fingerprint: 9f86d081884c7d65, serial: 1795435560000}]
                policies: []
                strikes: {days: 90, countRules: false, thresholds: []}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
    patch:
      operationId: recordApplied
      tags: [Rules]
      summary: Record what a rules directory has applied
      description: |
        Stores records, which replace those with the same `directory` and `object`. It changes no rule. The server and
        each space keep their latest 1,000 records.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/InSpace'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AppliedObjects'}
            example: {applied: [{directory: nbswy3dp, object: list casinos, fingerprint: 9f86d081884c7d65}]}
      responses:
        '204': {description: The records were stored.}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/deployment/dry-run:
    post:
      operationId: dryRun
      tags: [Rules]
      summary: Check and backtest changes to rules and lists
      description: |
        Validates changes to several rules and named lists together, including modules that are not uploaded yet.
        Nothing is stored. If the new modules would exceed the caller's rate limit for uploads, that is the only problem
        in the response.

        With `items`, the server also runs the current and the proposed rules on recent content, and compares their
        decisions. It simulates the author labels that each side would set. The backtest stops after 50 seconds.

        While another dry run is in progress, the response can be 429.
      parameters: [{$ref: '#/components/parameters/InSpace'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DryRun'}
            example: {lists: [{name: casinos, kind: words, text: "casino\njackpot"}], items: 10000}
      responses:
        '200':
          description: The problems, or the effect of the changes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DryRunResult'}
              example:
                problems: []
                impact:
                  evaluated: 10000
                  truncated: false
                  held: {count: 1, contradicted: 0, samples: [{decisionId: 06p038g88zm60p8em2bqvgmsng, rule: conditions}]}
                  rejected: {count: 0, contradicted: 0, samples: []}
                  released: {count: 0, contradicted: 0, samples: []}
                  failed: {count: 0, contradicted: 0, samples: []}
                  failedBefore: 0
                  queued: {count: 0, contradicted: 0, samples: []}
                  messaged: {count: 0, contradicted: 0, samples: []}
                  labeled: {count: 0, contradicted: 0, samples: []}
                  published: 9650
                  stopped: 1
                  unrecorded: 0
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    Deployment:
      type: object
      required: [cluster, applied, policies, strikes]
      properties:
        cluster: {type: string, description: The cluster's ID.}
        space: {type: string, description: The slug of the space. Omitted for the server.}
        applied: {type: array, description: 'The records, oldest first.', items: {$ref: '#/components/schemas/AppliedObject'}}
        policies: {type: array, items: {$ref: '#/components/schemas/Policy'}}
        strikes: {$ref: '#/components/schemas/StrikeSettings'}
        without: {type: array, items: {type: string}, description: The server-wide rules that are off in the space. Omitted for the server.}
    AppliedObjects:
      type: object
      additionalProperties: false
      properties:
        applied: {type: [array, 'null'], maxItems: 1000, items: {$ref: '#/components/schemas/AppliedObject'}}
    AppliedObject:
      type: object
      description: The client chooses the strings, each of at most 400 bytes.
      additionalProperties: false
      required: [directory, object]
      properties:
        directory: {type: string, minLength: 1, description: The ID that all copies of a rules directory share.}
        object: {type: string, minLength: 1, description: 'The rule, condition, list or policy.'}
        fingerprint: {type: string, description: A hash of the applied content. Omitted for a deletion.}
        checkout: {type: string, description: The ID of one copy of the directory.}
        commit: {type: string, description: The Git commit that has the content.}
        commitTime: {type: integer, format: int64, description: The time of that commit in Unix seconds.}
        serial: {type: integer, format: int64, description: Orders the records. The server sets it.}
    DryRun:
      type: object
      additionalProperties: false
      properties:
        rules: {type: array, maxItems: 32, description: The rules that change., items: {$ref: '#/components/schemas/DraftRule'}}
        lists: {type: array, maxItems: 100, description: The named lists that change., items: {$ref: '#/components/schemas/DraftList'}}
        items: {type: integer, minimum: 0, maximum: 10000, description: The number of recent items to backtest.}
        excerpts: {type: boolean, description: Whether samples include the start of their text.}
        without:
          type: array
          maxItems: 32
          items: {type: string}
          description: The server-wide rules that would be off in the space. Omit it to keep the current ones.
    DraftRule:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string}
        active: {$ref: '#/components/schemas/Digest', description: The version to activate. Omit it to turn the rule off.}
        module: {type: string, contentEncoding: base64, description: 'The module of that version, if the server does not have it.'}
        config: {type: [object, 'null']}
        onFailure: {$ref: '#/components/schemas/FailurePolicy'}
        scope: {type: array, items: {$ref: '#/components/schemas/ItemKind'}}
        limits: {$ref: '#/components/schemas/RuleLimits'}
        signed: {type: boolean}
        beforeSending: {type: [boolean, 'null'], description: Whether authors see the rule's message before they send. Defaults to the current setting.}
    DraftList:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string}
        kind: {type: string, enum: [words, domains]}
        description: {type: string}
        text: {type: string, description: One entry per line.}
        delete: {type: boolean}
    DryRunResult:
      type: object
      required: [problems]
      properties:
        problems: {type: array, items: {$ref: '#/components/schemas/DraftProblem'}}
        impact: {$ref: '#/components/schemas/Impact', description: 'Omitted if there are problems, or without `items`.'}
        warning: {type: string, description: 'Present if a script changes, and the scripts would not fit in memory.'}
    DraftProblem:
      type: object
      description: The reason why the server would refuse the change of one rule or list.
      required: [message]
      properties:
        rule: {type: string}
        list: {type: string}
        field: {type: string, description: 'A field of the change, or a path in its configuration.'}
        message: {type: string}
    Impact:
      type: object
      required: [evaluated, truncated, held, rejected, released, failed, failedBefore, queued, messaged, labeled, published, stopped, unrecorded]
      properties:
        evaluated: {type: integer, minimum: 0}
        truncated: {type: boolean, description: Whether the backtest reached its limit of time or memory.}
        held: {$ref: '#/components/schemas/ImpactGroup', description: The items that only the proposed rules hold.}
        rejected: {$ref: '#/components/schemas/ImpactGroup', description: The items that only the proposed rules reject.}
        released: {$ref: '#/components/schemas/ImpactGroup', description: The items that only the proposed rules approve.}
        failed: {$ref: '#/components/schemas/ImpactGroup', description: 'The items on which a changed rule fails, even if its last good version then decides.'}
        failedBefore: {type: integer, minimum: 0, description: The number of items on which a changed rule fails today.}
        queued: {$ref: '#/components/schemas/ImpactGroup', description: The published items that only the proposed rules queue for review.}
        messaged: {$ref: '#/components/schemas/ImpactGroup', description: The items about which only the proposed rules send a message.}
        labeled: {$ref: '#/components/schemas/ImpactGroup', description: The items for which only the proposed rules label the author.}
        published: {type: integer, minimum: 0, description: The number of evaluated items that are published now.}
        stopped: {type: integer, minimum: 0, description: The number of published items on which the proposed rules are stricter.}
        unrecorded: {type: integer, minimum: 0, description: The number of items that were stored without a field that a changed rule tests.}
    ImpactGroup:
      type: object
      required: [count, contradicted, samples]
      properties:
        count: {type: integer, minimum: 0}
        contradicted: {type: integer, minimum: 0, description: The number of items that a moderator has decided the other way.}
        samples: {type: array, description: Up to 20 of the newest items., items: {$ref: '#/components/schemas/ImpactSample'}}
    ImpactSample:
      type: object
      required: [decisionId]
      properties:
        decisionId: {$ref: '#/components/schemas/Id'}
        space: {type: string}
        rule: {type: string, description: 'The rule that stops the item, no longer stops it, or fails.'}
        failure: {type: string}
        text: {type: string, description: 'The start of the content, up to 300 bytes. Requires `excerpts`.'}
        error: {type: string, description: 'What a failed rule has logged. Requires `excerpts`.'}
