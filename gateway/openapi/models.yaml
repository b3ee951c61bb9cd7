paths:
  /api/models:
    get:
      operationId: listModels
      tags: [Models]
      summary: List external models
      description: |
        Returns all endpoints by name, with their status. Content goes to the first enabled endpoint whose conditions
        match. The list is not paginated.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The endpoints.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ModelEndpointList'}
              example:
                items:
                  - &endpoint
                    {name: guard, enabled: true, format: chat, url: 'https://models.example/v1', model: small,
                     policy: No insults., threshold: 0, defaultSpace: true, allSpaces: false,
                     scoreBands: [{plugin: toxicity, min: 30, max: 95}], unsupportedLanguage: true, minReports: 1,
                     samplePercent: 0, hideWhileWaiting: false, hold: true, release: true, onFailure: keep,
                     timeoutSeconds: 10, maxWaitSeconds: 30, concurrency: 4, queueLimit: 1000, dailyBudget: 10000,
                     hasSecret: true, version: 2, changedAt: '2026-12-26T12:00:00Z',
                     status: {queued: 1, callsToday: 42, results: {clean: 38, violation: 3}, circuitOpen: false}}
        '409': {$ref: '#/components/responses/Conflict'}
    post:
      operationId: createModel
      tags: [Models]
      summary: Register an external model
      description: |
        `name` and `url` are required. The endpoint receives no content until `enabled` is true. A server can have 10
        endpoints. A loopback or private address must be listed in the `models.allow` setting.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ModelChange'}
            example: {name: guard, format: chat, url: 'https://models.example/v1', model: small, secret: sk-example}
      responses:
        '201':
          description: The endpoint.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ModelEndpoint'}
              example: *endpoint
        '409': {$ref: '#/components/responses/Conflict'}
  /api/models/{name}:
    parameters:
      - name: name
        in: path
        required: true
        description: The name of the endpoint.
        schema: {$ref: '#/components/schemas/PluginName'}
        example: guard
    get:
      operationId: getModel
      tags: [Models]
      summary: Get an external model
      description: |
        Returns the endpoint's settings and status. Its API key is never returned.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The endpoint.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ModelEndpoint'}
              example: *endpoint
        '409': {$ref: '#/components/responses/Conflict'}
    patch:
      operationId: changeModel
      tags: [Models]
      summary: Update an external model
      description: |
        Omitted fields are unchanged. If the URL's scheme, host or port changes, send `secret` again. Saving also closes
        the circuit breaker.
      parameters: [{$ref: '#/components/parameters/IfMatchOptional'}, {$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ModelChange'}
            example: {enabled: true, samplePercent: 5}
      responses:
        '200':
          description: The updated endpoint.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ModelEndpoint'}
              example: *endpoint
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: deleteModel
      tags: [Models]
      summary: Delete an external model
      description: |
        Removes the endpoint and its API key. Past decisions keep its answers.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204':
          description: The endpoint was deleted.
        '409': {$ref: '#/components/responses/Conflict'}
  /api/model-tests:
    post:
      operationId: testModel
      tags: [Models]
      summary: Ask a model about one text
      description: |
        Sends a text to a saved or unsaved endpoint, and stores nothing. If the call fails, the response is still 200:
        it has a `failure`, which `rationale` explains. The call's timeout is at most 45 seconds.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewModelTest'}
            example: {endpoint: {format: chat, url: 'https://models.example/v1', policy: No insults.}, text: You clown.}
      responses:
        '200':
          description: The model's answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ModelAnswer'}
              example: {endpoint: '', model: small, verdict: violation, score: 10000, millis: 412,
                        labels: [{name: insult, score: 10000}], rationale: The text insults a person.}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/model-trials:
    post:
      operationId: runModelTrial
      tags: [Models]
      summary: Try a model on past human decisions
      description: |
        Sends content that moderators recently approved or rejected to a saved or unsaved endpoint, and compares the
        answers with their decisions. Only content from the endpoint's spaces is sent. No decision changes.

        Each request works for about two seconds, or for one call if that takes longer, and returns the result so far.
        While the response has `next`, repeat the request with it as `cursor`. Any node can continue a trial. The trial
        stops early, with `done` below `total`, after four failed calls in a row.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewModelTrial'}
            example: {endpoint: {name: guard, format: chat, policy: No insults.}, size: 100}
      responses:
        '200':
          description: The result so far.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ModelTrial'}
              example:
                total: 10
                done: 10
                unknown: 0
                agreement: 0.9
                confusion: {truePositive: 3, falsePositive: 1, trueNegative: 6, falseNegative: 0, precision: 0.75,
                            recall: 1, f1: 0.857}
                disagreements:
                  - {decision: 04t038g89hy40b75xy2asam56g, excerpt: You clown., human: approved,
                     labels: [{name: insult, score: 10000}], rationale: The text insults a person.}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    ScoreBand:
      type: object
      description: Selects content to which a plugin gave a score from `min` to `max` percent, inclusive.
      required: [plugin]
      additionalProperties: false
      properties:
        plugin: {$ref: '#/components/schemas/PluginName'}
        min: {type: integer, minimum: 0, maximum: 100}
        max: {type: integer, minimum: 0, maximum: 100}
    ModelSettings:
      type: object
      description: The settings of an external model endpoint.
      properties:
        enabled: {type: boolean, description: Whether matching content is sent. False by default.}
        format: {type: string, enum: [chat, moderations, perspective, local], description: '`moderations` by default. `local` is the model inside the server, and has no URL.'}
        url: {type: string, description: The base URL or the full URL.}
        model: {type: string, description: The provider's name for the model.}
        policy: {type: string, description: 'The policy of a chat model, as plain text. There is a default policy.'}
        categories:
          type: array
          items: {type: string}
          description: The scores that count. By default all count for `moderations`, and `TOXICITY` for `perspective`.
        threshold:
          type: integer
          description: The score in percent from which content is a violation. With 0, `moderations` uses the endpoint's
            own flags, and `perspective` uses 70.
        defaultSpace: {type: boolean, description: Send content from the default space. True by default.}
        spaces: {type: array, items: {type: string}, description: The slugs of other spaces to send content from.}
        allSpaces: {type: boolean, description: 'Send content from all spaces, including private and future ones.'}
        scoreBands:
          type: array
          items: {$ref: '#/components/schemas/ScoreBand'}
          description: Send content with a score in one of these bands. By default, `toxicity` from 30 to 95.
        unsupportedLanguage: {type: boolean, description: Send content in a language that a rule could not score. True by default.}
        minReports: {type: integer, description: 'Send content after this many reports, or never if 0. 1 by default.'}
        samplePercent: {type: integer, description: The percentage of all content to send. 0 by default.}
        hideWhileWaiting: {type: boolean, description: Publish approved content only after the answer. False by default.}
        hold: {type: boolean, description: Hold a violation for review. True by default.}
        release: {type: boolean, description: Publish clean content that only a score in a band held. True by default.}
        onFailure:
          type: string
          enum: [keep, hold]
          description: Without a usable answer, keep the rules' decision (the default) or hold the content.
        timeoutSeconds: {type: integer, description: 'The timeout of one call, from 1 to 120. 10 by default.'}
        maxWaitSeconds:
          type: integer
          description: The longest time in the queue, from 1 to 3600. 30 by default. Content that is published, and that a
            failure would not hold, can wait a day for an external model.
        concurrency: {type: integer, description: 'Concurrent calls in the cluster, from 1 to 64. 4 by default.'}
        queueLimit: {type: integer, description: 'Queued items in the cluster, from 1 to 20000. 1000 by default.'}
        dailyBudget: {type: integer, description: Calls per UTC day in the cluster. 10000 by default.}
        newcomers:
          type: boolean
          description: Send the content of authors with fewer than three approved items. False by default.
        sendImages:
          type: boolean
          description: Send stored images along with the text, in the `chat` and `moderations` formats. False by default.
        withImages:
          type: boolean
          description: Send all content that has a stored image. It needs `sendImages`. False by default.
        keepRefused:
          type: boolean
          description: Apply `onFailure` instead of `hold` to content that the endpoint refuses. False by default.
        maxTextBytes:
          type: integer
          description: The most text in one call, from 1000 to 1000000. A longer text is sent in parts. With 0, it is 6000 for
            `chat`, 20000 for `perspective` and 100000 for `moderations`.
        maxTokens:
          type: integer
          description: The token limit of a chat model's answer and reasoning, up to 128000. With 0, it is 4096, and a model
            that reaches it is asked once more with 16384.
        reasoningEffort:
          type: string
          description: Sent to a chat model as `reasoning_effort`, unless it is empty.
    ModelChange:
      description: |
        An endpoint to save, test or try. An omitted field keeps the value of the saved endpoint that `name` refers to.
        For a new or unsaved endpoint, it has its default.
      allOf:
        - {$ref: '#/components/schemas/ModelSettings'}
        - type: object
          properties:
            name: {type: string, description: 'Lowercase letters, digits and hyphens. Omit it to test or try an unsaved endpoint.'}
            secret: {type: string, description: The provider's API key. An empty string removes it.}
    ModelEndpoint:
      description: A registered external model.
      allOf:
        - {$ref: '#/components/schemas/ModelSettings'}
        - type: object
          required: [name, hasSecret, version, changedAt, status]
          properties:
            name: {$ref: '#/components/schemas/PluginName'}
            hasSecret: {type: boolean, description: Whether an API key is stored.}
            needsSecret: {type: boolean, description: 'The API key was lost in a restore, and must be set again.'}
            version: {type: integer, minimum: 0, description: Increases with every change.}
            changedAt: {$ref: '#/components/schemas/Time'}
            status: {$ref: '#/components/schemas/ModelStatus'}
    ModelEndpointList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ModelEndpoint'}}
    ModelStatus:
      type: object
      description: An endpoint's traffic in the whole cluster.
      required: [queued, callsToday, circuitOpen]
      properties:
        queued: {type: integer, description: 'Items that wait for an answer, including calls in progress.'}
        callsToday: {type: integer, description: Calls since midnight UTC.}
        results:
          type: object
          additionalProperties: {type: integer}
          description: Finished requests by verdict or failure. `dropped` counts those that were no longer needed.
        circuitOpen: {type: boolean, description: Whether calls are suspended because several failed in a row.}
        lastError: {type: string}
        lastErrorAt: {$ref: '#/components/schemas/Time'}
        lastAnswerAt: {$ref: '#/components/schemas/Time'}
    ModelLabel:
      type: object
      required: [name, score]
      properties:
        name: {type: string}
        score: {type: integer, minimum: 0, maximum: 10000}
    ModelAnswer:
      type: object
      description: What an external model said about one text, or why it said nothing.
      required: [endpoint, verdict, score]
      properties:
        endpoint: {type: string, description: The name of the endpoint.}
        model: {type: string, description: The model that answered.}
        policy: {$ref: '#/components/schemas/Digest', description: The digest of a chat model's policy.}
        trigger: {type: string, enum: [score, language, newcomer, report, sample, image, learning], description: The condition that selected the content.}
        verdict: {type: string, enum: [violation, clean, unknown]}
        score: {type: integer, minimum: 0, maximum: 10000, description: The highest score. A chat model gives 0 or 10000.}
        labels: {type: array, items: {$ref: '#/components/schemas/ModelLabel'}, description: The violated categories.}
        rationale: {type: string, description: The model's explanation. It is untrusted; show it as plain text.}
        failure:
          type: string
          enum: [timeout, error, expired, queue_full, budget_exhausted, circuit_open, disabled, image_unavailable]
          description: Why there was no answer.
        refused: {type: boolean, description: The verdict is `unknown` because the endpoint declined to process this text.}
        checkedImages: {type: integer, minimum: 0, description: The number of images to which the model applied all its categories.}
        uncheckedImages: {type: integer, minimum: 0, description: The number of other images. An answer with any never releases content.}
        millis: {type: integer, description: How long the call took.}
    NewModelTest:
      type: object
      required: [endpoint, text]
      additionalProperties: false
      properties:
        endpoint: {$ref: '#/components/schemas/ModelChange'}
        text: {type: string, maxLength: 20000}
        locale: {type: string, description: The language of the text. Only Perspective uses it.}
    NewModelTrial:
      type: object
      required: [endpoint]
      additionalProperties: false
      properties:
        endpoint: {$ref: '#/components/schemas/ModelChange'}
        size: {type: integer, description: 'The number of recent decisions, from 1 to 200. 50 by default.'}
        cursor: {type: string, description: '`next` of the previous response.'}
    ModelTrial:
      type: object
      description: The result of a policy trial so far.
      required: [total, done, unknown, confusion, agreement, disagreements]
      properties:
        total: {type: integer, description: The number of sampled decisions.}
        done: {type: integer}
        unknown: {type: integer, description: 'Items without a usable answer, and items that were deleted during the trial.'}
        confusion: {$ref: '#/components/schemas/Confusion', description: Counts the usable answers. Rejected content is positive.}
        agreement: {type: number, description: The fraction of usable answers that agree with the moderator.}
        disagreements: {type: array, items: {$ref: '#/components/schemas/ModelDisagreement'}, description: The first 50.}
        lastError: {type: string, description: Why the latest unusable answer was unusable.}
        next: {type: string, description: Continues the trial. Omitted at its end.}
    ModelDisagreement:
      type: object
      required: [decision, excerpt, human]
      properties:
        decision: {$ref: '#/components/schemas/Id', description: The automatic decision about the content.}
        excerpt: {type: string}
        human: {$ref: '#/components/schemas/Status', description: The moderator's decision. The model said the opposite.}
        labels: {type: array, items: {$ref: '#/components/schemas/ModelLabel'}}
        rationale: {type: string}
