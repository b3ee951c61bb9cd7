paths:
  /api/backtests:
    post:
      operationId: startBacktest
      tags: [Backtests]
      summary: Start a backtest
      description: |
        Queues a backtest, which runs a plugin version on previously moderated content and compares its results with the
        automatic and human decisions. A backtest has no effect on content, and it skips deleted content. Only one
        backtest runs at a time. The version must have passed its golden tests.

        If you omit `config`, the backtest uses the rule's current configuration, then the default configuration of a
        built-in rule, and otherwise none. `configFrom` in the response says which one was used. If you omit `kinds`,
        the backtest uses the rule's scope. If you provide `labels`, the results are also compared with them, and the
        labels are stored with the backtest.

        With `space`, the backtest is of the space's own rule and covers only that space's content. A space can have two
        backtests queued, and keeps its latest ten.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/InSpace'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewBacktest'}
            example: {rule: links, digest: 'sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a', config: {max_links: 2}, cpu: 0.25, labels: [{key: 'youtube:z12', label: bad}]}
      responses:
        '201':
          description: The queued backtest.
          headers:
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
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
    get:
      operationId: listBacktests
      tags: [Backtests]
      summary: List recent backtests
      description: |
        Returns backtests without their reports, newest first. The server keeps the latest 100. The list is not
        paginated.
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: The backtests.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BacktestList'}
              example:
                items: []
        '404': {$ref: '#/components/responses/NotFound'}
  /api/backtests/{id}:
    parameters: [{$ref: '#/components/parameters/BacktestId'}, {$ref: '#/components/parameters/InSpace'}]
    get:
      operationId: getBacktest
      tags: [Backtests]
      summary: Get a backtest and its report
      description: |
        A backtest processes content in 1,024 partitions. While it is running, the report covers only the completed
        partitions, so `done` is ahead of the report.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The backtest.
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
    delete:
      operationId: cancelBacktest
      tags: [Backtests]
      summary: Cancel a backtest
      description: Stops the backtest and keeps its partial results. Has no effect on a backtest that has already ended.
      responses:
        '200':
          description: The backtest in its final state.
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
  /api/backtests/{id}/events:
    parameters: [{$ref: '#/components/parameters/BacktestId'}, {$ref: '#/components/parameters/InSpace'}]
    get:
      operationId: streamBacktest
      tags: [Backtests]
      summary: Stream a backtest's progress
      description: |
        Returns a stream of server-sent events. A `progress` event is sent whenever the backtest advances. An `end`
        event carries the final state, and then the stream closes.

        If the session ends or the server stops first, the stream may close with an `end` event that has no state.
        Reconnect in that case.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The event stream.
          content:
            text/event-stream:
              schema: {$ref: '#/components/schemas/EventStream'}
              example: "event: progress\ndata: {\"type\":\"progress\",\"state\":\"running\",\"done\":512,\"total\":2048}\n\n"
components:
  parameters:
    BacktestId:
      name: id
      in: path
      required: true
      description: The ID of the backtest.
      schema: {$ref: '#/components/schemas/Id'}
      example: 000g38g89hy40b75xy2asam56g
  schemas:
    NewBacktest:
      type: object
      required: [rule, digest]
      additionalProperties: false
      properties:
        rule: {$ref: '#/components/schemas/PluginName'}
        digest: {$ref: '#/components/schemas/Digest', description: The version to test.}
        config: {type: [object, 'null'], description: 'The configuration to test with. Defaults to the rule''s current configuration, or else to the default configuration of a built-in rule. At most 262144 bytes.'}
        kinds:
          type: [array, 'null']
          items: {$ref: '#/components/schemas/ItemKind'}
          description: |
            The kinds of items to include. An empty list means all kinds. Rules do not run on tickets, so `ticket` is
            not accepted.
        from: {$ref: '#/components/schemas/Time', description: Include decisions made at or after this time.}
        to: {$ref: '#/components/schemas/Time', description: Include decisions made before this time. Defaults to now.}
        cpu: {type: number, minimum: 0, maximum: 1, default: 0.25, description: 'The CPU limit, as a fraction of one core. At least 0.01.'}
        labels:
          type: [array, 'null']
          maxItems: 50000
          items: {$ref: '#/components/schemas/Label'}
          description: |
            Ground-truth labels from an external source, at most one per item. Labels for items that are not stored are
            ignored.
        limits:
          oneOf: [{$ref: '#/components/schemas/RuleLimits'}, {type: 'null'}]
          description: |
            Replaces all of the rule's limits for this backtest. Defaults to the rule's limits. Values above the
            server's limits are not accepted, and neither are limits in a space.
    Label:
      type: object
      description: |
        Marks an item as good or bad. Identify the item by its `id`, or by the `key` with which it was imported.
      required: [label]
      additionalProperties: false
      properties:
        id: {$ref: '#/components/schemas/Id'}
        key: {type: string, minLength: 1, maxLength: 200}
        label: {type: string, enum: [good, bad]}
    Backtest:
      type: object
      description: A test run of a plugin version on stored content.
      required: [id, rule, digest, state, kinds, cpu, labels, done, total, at]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        space: {type: string, description: The space whose own rule is tested. Omitted for a server-wide rule.}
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
        labels: {type: integer, minimum: 0, description: The number of labels provided.}
        done: {type: integer, minimum: 0, description: The number of decisions processed so far.}
        total: {type: integer, minimum: 0, description: 'The total number of decisions to process, or 0 if not yet known.'}
        why: {type: string, description: Why the backtest failed or was canceled.}
        by: {$ref: '#/components/schemas/Id', description: The user who started the backtest.}
        byName: {type: string, description: The current name of `by`.}
        at: {$ref: '#/components/schemas/Time'}
        endedAt: {$ref: '#/components/schemas/Time'}
        config: {type: object, description: 'The configuration passed to the plugin at initialization. Omitted if there is none, in lists, and in the response that starts the backtest.'}
        configFrom: {type: string, enum: [given, rule, builtin, none], description: 'The source of the configuration: the request (`given`), the rule''s current configuration (`rule`), the default of a built-in rule (`builtin`), or `none`. Omitted for backtests created before the server recorded the source.'}
        limits: {$ref: '#/components/schemas/RuleLimits', description: The limits that the request has set.}
        report: {$ref: '#/components/schemas/BacktestReport'}
    BacktestReport:
      type: object
      description: |
        Compares the version's results with three baselines. An item counts as caught if the version's action is `hold`
        or `reject`. Each evaluated revision of an item is counted.

        * `automatic`: The combined decisions of the rules.
        * `human`: Human decisions, where a rejected item counts as bad.
        * `labels`: The labels provided. Present only if at least one evaluated item has a label.
      required: [judged, failed, missing, unseen, matrix, automatic, human, newlyCaughtCount, newlyReleasedCount, newlyCaught, newlyReleased, fuel, maxFuel, microseconds, meanFuel, meanMicroseconds]
      properties:
        judged: {type: integer, minimum: 0}
        failed: {type: integer, minimum: 0, description: The number of items on which the version failed. These items are excluded from the comparisons.}
        missing: {type: integer, minimum: 0, description: The number of decisions whose item was deleted.}
        unseen: {type: integer, minimum: 0, description: The number of decisions made before the server stored the rules' input.}
        unrecorded: {type: integer, minimum: 0, description: 'The number of evaluated items that were stored before the server recorded a field that the version reads, such as `source`. The field is unknown for them.'}
        wouldLabel: {type: integer, minimum: 0, description: The number of items whose author the version would have labeled. A backtest does not simulate these labels.}
        matrix:
          type: array
          description: Counts of the version's actions, by the item's current status.
          items: {$ref: '#/components/schemas/BacktestRow'}
        automatic: {$ref: '#/components/schemas/Confusion'}
        human: {$ref: '#/components/schemas/Confusion'}
        labels: {$ref: '#/components/schemas/Confusion'}
        newlyCaughtCount: {type: integer, minimum: 0, description: The number of items that this version caught and the rules had approved.}
        newlyReleasedCount: {type: integer, minimum: 0, description: The number of items that this version did not catch and that only the rule's current version had caught.}
        newlyCaught:
          type: array
          description: Up to 50 of the newly caught items.
          items: {$ref: '#/components/schemas/BacktestSample'}
        newlyReleased:
          type: array
          description: Up to 50 of the newly released items.
          items: {$ref: '#/components/schemas/BacktestSample'}
        failures:
          type: array
          description: Up to 50 of the items on which the version failed.
          items: {$ref: '#/components/schemas/BacktestSample'}
        fuel: {type: integer, minimum: 0}
        maxFuel: {type: integer, minimum: 0, description: The most fuel used for a single item.}
        microseconds: {type: integer, minimum: 0, description: 'Total time spent in the rule, in microseconds.'}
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
        truePositive: {type: integer, minimum: 0, description: The number of bad items that were caught.}
        falsePositive: {type: integer, minimum: 0, description: The number of good items that were caught.}
        trueNegative: {type: integer, minimum: 0, description: The number of good items that were not caught.}
        falseNegative: {type: integer, minimum: 0, description: The number of bad items that were not caught.}
        precision: {type: number, minimum: 0, maximum: 1, description: 'The fraction of caught items that are bad, or 0 if no items were caught.'}
        recall: {type: number, minimum: 0, maximum: 1, description: 'The fraction of bad items that were caught, or 0 if there are no bad items.'}
        f1: {type: number, minimum: 0, maximum: 1}
    BacktestSample:
      type: object
      required: [kind, subject, author, text, was, now]
      properties:
        kind: {$ref: '#/components/schemas/ItemKind'}
        subject: {$ref: '#/components/schemas/Id'}
        author: {$ref: '#/components/schemas/Id'}
        text: {type: string, description: 'The beginning of the content, up to 300 bytes.'}
        was: {$ref: '#/components/schemas/Status', description: The item's current status.}
        now: {type: string, enum: [none, allow, flag, hold, reject]}
        detail: {type: string}
        human: {type: boolean, description: Whether the item has a human decision.}
        decisionId: {$ref: '#/components/schemas/Id', description: The recorded decision about the item.}
        failure: {type: string, description: The cause of the version's failure.}
    BacktestList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Backtest'}
