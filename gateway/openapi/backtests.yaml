paths:
  /api/backtests:
    post:
      operationId: startBacktest
      tags: [Backtests]
      summary: Try a version on what is stored
      description: |
        Queues a backtest: the version judges what the server has decided so far, without any effect, and its answers are compared with
        what rules and people decided. One runs at a time. Without a `config` the version gets the rule's present one, or else the one that a
        built-in rule comes with, or none, and the answer says which; without `kinds` it
        sees those of the rule. With `labels` its answers are compared with them as well; they are kept with the backtest. What was deleted is
        not in it. A version that has not passed its tests is refused.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: rules
      x-body-limit: 4194304
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewBacktest'}
            example: {rule: links, digest: 'sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a', config: {max: 2}, cpu: 0.25, labels: [{key: 'youtube:z12', label: bad}]}
      responses:
        '201':
          description: The backtest, which waits.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backtest'}
              example:
                id: &id 000g38g89hy40b75xy2asam56g
                rule: links
                version: v2
                digest: sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a
                state: running
                kinds: []
                to: '2026-11-23T12:03:00Z'
                cpu: 0.25
                labels: 0
                done: 512
                total: 2048
                by: 06p038g88zm60p8em2bqvgmsng
                byName: Opal
                at: '2026-11-23T12:03:00Z'
                configFrom: given
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    get:
      operationId: listBacktests
      tags: [Backtests]
      summary: List the newest backtests
      description: The newest first, without their reports. The server keeps a hundred. The list is not paged.
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: rules
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The backtests.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BacktestList'}
              example:
                items: []
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/backtests/{id}:
    parameters: [{$ref: '#/components/parameters/BacktestId'}]
    get:
      operationId: getBacktest
      tags: [Backtests]
      summary: Read a backtest and its report
      description: While it runs the report is of what was judged so far, up to the last of 1,024 parts that is done; `done` is ahead of it.
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: rules
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The backtest.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backtest'}
              example:
                id: &id 000g38g89hy40b75xy2asam56g
                rule: links
                version: v2
                digest: sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a
                state: running
                kinds: []
                to: '2026-11-23T12:03:00Z'
                cpu: 0.25
                labels: 0
                done: 512
                total: 2048
                by: 06p038g88zm60p8em2bqvgmsng
                byName: Opal
                at: '2026-11-23T12:03:00Z'
                configFrom: given
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    delete:
      operationId: cancelBacktest
      tags: [Backtests]
      summary: Cancel a backtest
      description: What it found so far stays. One that has ended stays as it is.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: rules
      x-body-limit: 262144
      responses:
        '200':
          description: The backtest, which has ended.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backtest'}
              example:
                id: &id 000g38g89hy40b75xy2asam56g
                rule: links
                version: v2
                digest: sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a
                state: running
                kinds: []
                to: '2026-11-23T12:03:00Z'
                cpu: 0.25
                labels: 0
                done: 512
                total: 2048
                by: 06p038g88zm60p8em2bqvgmsng
                byName: Opal
                at: '2026-11-23T12:03:00Z'
                configFrom: given
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/backtests/{id}/events:
    parameters: [{$ref: '#/components/parameters/BacktestId'}]
    get:
      operationId: streamBacktest
      tags: [Backtests]
      summary: Listen to a backtest's progress
      description: |
        A stream of server-sent events: `progress` whenever it has come further, and `end` with the state in which it ended, after which
        the stream ends, too. Before that it may end with an `end` that has no state, when the session ends or the server stops; come back then.
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: rules
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The stream.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            text/event-stream:
              schema: {$ref: '#/components/schemas/EventStream'}
              example: "event: progress\ndata: {\"type\":\"progress\",\"state\":\"running\",\"done\":512,\"total\":2048}\n\n"
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
components:
  parameters:
    BacktestId:
      name: id
      in: path
      required: true
      description: The backtest.
      schema: {$ref: '#/components/schemas/Id'}
      example: 000g38g89hy40b75xy2asam56g
  schemas:
    NewBacktest:
      type: object
      required: [rule, digest]
      additionalProperties: false
      properties:
        rule: {$ref: '#/components/schemas/PluginName'}
        digest: {$ref: '#/components/schemas/Digest', description: The version to try.}
        config: {type: [object, 'null'], description: 'The configuration to try it with; default: the rule''s present one, or else the one that a built-in rule comes with. At most 262144 bytes.'}
        kinds:
          type: [array, 'null']
          items: {$ref: '#/components/schemas/ItemKind'}
          description: Which items; empty for all. Rules do not judge tickets, and the kind `ticket` is refused.
        from: {$ref: '#/components/schemas/Time', description: Decisions from this time on.}
        to: {$ref: '#/components/schemas/Time', description: 'Decisions before this time; default: now.'}
        cpu: {type: number, minimum: 0, maximum: 1, default: 0.25, description: 'The share of one core that it may use; at least 0.01.'}
        labels:
          type: [array, 'null']
          maxItems: 50000
          items: {$ref: '#/components/schemas/Label'}
          description: What is known of items from elsewhere; no item has two labels. Those of items that are not stored count for nothing.
    Label:
      type: object
      description: Whether an item is good or bad. It is named by its `id`, or by the `key` under which it was imported.
      required: [label]
      additionalProperties: false
      properties:
        id: {$ref: '#/components/schemas/Id'}
        key: {type: string, minLength: 1, maxLength: 200}
        label: {type: string, enum: [good, bad]}
    Backtest:
      type: object
      description: A version that is tried on what is stored.
      required: [id, rule, digest, state, kinds, cpu, labels, done, total, at]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        rule: {$ref: '#/components/schemas/PluginName'}
        version: {type: string}
        digest: {$ref: '#/components/schemas/Digest'}
        state: {type: string, enum: [queued, running, done, failed, cancelled]}
        kinds:
          type: array
          items: {$ref: '#/components/schemas/ItemKind'}
        from: {$ref: '#/components/schemas/Time'}
        to: {$ref: '#/components/schemas/Time'}
        cpu: {type: number, minimum: 0, maximum: 1}
        labels: {type: integer, minimum: 0, description: How many it was given.}
        done: {type: integer, minimum: 0, description: Decisions looked at so far.}
        total: {type: integer, minimum: 0, description: 'Decisions to look at; 0: not known yet.'}
        why: {type: string, description: Why it failed or was cancelled.}
        by: {$ref: '#/components/schemas/Id', description: Who asked for it.}
        byName: {type: string, description: What `by` is called now.}
        at: {$ref: '#/components/schemas/Time'}
        endedAt: {$ref: '#/components/schemas/Time'}
        config: {type: object, description: 'What the version gets when it starts; missing if that is nothing, and in lists.'}
        configFrom: {type: string, enum: [given, rule, builtin, none], description: 'Which configuration it is: the one that was given, the rule''s present one, the one that the built-in rule comes with, or none. Missing if the backtest is from before that was kept.'}
        report: {$ref: '#/components/schemas/BacktestReport'}
    BacktestReport:
      type: object
      description: "What the version answered, compared: `automatic` with what the rules decided together, `human` with what people decided, where a rejection is bad, `labels` with the labels that it was given, if items that it judged have any: each judged revision of an item counts. An item is caught by an answer of hold or reject."
      required: [judged, failed, missing, unseen, matrix, automatic, human, newlyCaughtCount, newlyReleasedCount, newlyCaught, newlyReleased, fuel, maxFuel, microseconds, meanFuel, meanMicroseconds]
      properties:
        judged: {type: integer, minimum: 0}
        failed: {type: integer, minimum: 0, description: Items on which the version failed; they are compared with nothing.}
        missing: {type: integer, minimum: 0, description: Decisions whose item was deleted.}
        unseen: {type: integer, minimum: 0, description: Decisions from before the server kept what the rules saw.}
        matrix:
          type: array
          description: The version's actions, by the status that counts now.
          items: {$ref: '#/components/schemas/BacktestRow'}
        automatic: {$ref: '#/components/schemas/Confusion'}
        human: {$ref: '#/components/schemas/Confusion'}
        labels: {$ref: '#/components/schemas/Confusion'}
        newlyCaughtCount: {type: integer, minimum: 0, description: Items that the rules let pass.}
        newlyReleasedCount: {type: integer, minimum: 0, description: Items that only the present version of the rule caught.}
        newlyCaught:
          type: array
          description: Up to 50 of them.
          items: {$ref: '#/components/schemas/BacktestSample'}
        newlyReleased:
          type: array
          description: Up to 50 of them.
          items: {$ref: '#/components/schemas/BacktestSample'}
        fuel: {type: integer, minimum: 0}
        maxFuel: {type: integer, minimum: 0, description: Of one item.}
        microseconds: {type: integer, minimum: 0, description: Time in the rule.}
        meanFuel: {type: integer, minimum: 0}
        meanMicroseconds: {type: number, minimum: 0}
    BacktestRow:
      type: object
      required: [action, pending, approved, rejected, held]
      properties:
        action: {type: string, enum: [none, allow, flag, hold, reject]}
        pending: {type: integer, minimum: 0}
        approved: {type: integer, minimum: 0}
        rejected: {type: integer, minimum: 0}
        held: {type: integer, minimum: 0}
    Confusion:
      type: object
      required: [truePositive, falsePositive, trueNegative, falseNegative, precision, recall, f1]
      properties:
        truePositive: {type: integer, minimum: 0, description: Bad and caught.}
        falsePositive: {type: integer, minimum: 0, description: Good and caught.}
        trueNegative: {type: integer, minimum: 0, description: Good and not caught.}
        falseNegative: {type: integer, minimum: 0, description: Bad and not caught.}
        precision: {type: number, minimum: 0, maximum: 1, description: The share of what was caught that is bad; 0 if nothing was caught.}
        recall: {type: number, minimum: 0, maximum: 1, description: The share of what is bad that was caught; 0 if nothing is bad.}
        f1: {type: number, minimum: 0, maximum: 1}
    BacktestSample:
      type: object
      required: [kind, subject, author, text, was, now]
      properties:
        kind: {$ref: '#/components/schemas/ItemKind'}
        subject: {$ref: '#/components/schemas/Id'}
        author: {$ref: '#/components/schemas/Id'}
        text: {type: string, description: 'Its beginning, up to 300 bytes.'}
        was: {$ref: '#/components/schemas/Status', description: The status that counts now.}
        now: {type: string, enum: [none, allow, flag, hold, reject]}
        detail: {type: string}
        human: {type: boolean, description: A person decided.}
    BacktestList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Backtest'}
