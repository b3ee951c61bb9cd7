paths:
  /api/quality/settings:
    get:
      operationId: getQualitySettings
      tags: [Tickets]
      summary: Get the sampling rates
      description: |
        Returns the shares of decisions that get a blind second review. All rates are 0 by default.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The rates that apply in the space.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QualitySettings'}
              example:
                allowedPercent: 1
                stoppedPercent: 10
                moderatorPercent: 10
                inherited: false
        '404': {$ref: '#/components/responses/NotFound'}
    put:
      operationId: setQualityRates
      tags: [Tickets]
      summary: Set the sampling rates
      description: |
        Replaces the rates of a space. Without a space, it sets the server's rates, which also apply in every space that
        has none of its own. The rates apply to new decisions.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QualityRates'}
            example: {allowedPercent: 1, stoppedPercent: 10, moderatorPercent: 10}
      responses:
        '200':
          description: The new rates.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QualitySettings'}
              example:
                allowedPercent: 1
                stoppedPercent: 10
                moderatorPercent: 10
                inherited: false
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: inheritQualityRates
      tags: [Tickets]
      summary: Reset the sampling rates
      description: |
        Returns a space to the server's rates. Without a space, it sets the server's rates to 0.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: The rates were reset.
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
  /api/quality/samples:
    get:
      operationId: listQualitySamples
      tags: [Tickets]
      summary: List samples for a second review
      description: |
        Returns the open samples that you may review, in a pseudorandom order. Your own content and your own decisions
        are left out. A page can be short or empty and still have `next`.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: A page of samples.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QualitySamples'}
              example:
                items: [{id: 0201wq7k3m9x5d2e8r4t6y0b1c, kind: comment, text: Only a fool would play that.}]
                open: 1
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/quality/samples/{id}:
    parameters: [{$ref: '#/components/parameters/QualitySampleId'}]
    get:
      operationId: getQualitySample
      tags: [Tickets]
      summary: Get a sample
      description: |
        Returns an open sample, or one that you have reviewed. Only the latter has a `result`.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The sample.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QualitySample'}
              example:
                id: 0201wq7k3m9x5d2e8r4t6y0b1c
                kind: comment
                text: Only a fool would play that.
                threadTitle: Best reply to 1. e4?
        '409': {$ref: '#/components/responses/Conflict'}
  /api/quality/samples/{id}/review:
    parameters: [{$ref: '#/components/parameters/QualitySampleId'}]
    post:
      operationId: reviewQualitySample
      tags: [Tickets]
      summary: Review a sample
      description: |
        Records your answer, and reveals the first decision. The answer does not change the content. Repeating it has no
        effect, and changing it returns 409. Returns 404 if someone else has reviewed the sample.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QualityReview'}
            example: {outcome: reject}
      responses:
        '200':
          description: The sample with its result.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QualitySample'}
              example:
                id: 0201wq7k3m9x5d2e8r4t6y0b1c
                kind: comment
                text: Only a fool would play that.
                threadTitle: Best reply to 1. e4?
                result: {review: rejected, agrees: false, automatic: approved, current: approved, correctable: true}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/quality/samples/{id}/ticket:
    parameters: [{$ref: '#/components/parameters/QualitySampleId'}]
    post:
      operationId: correctQualitySample
      tags: [Tickets]
      summary: Open a ticket after a disagreement
      description: |
        Reports the content of a sample whose result is `correctable`, and returns 409 for any other sample. Decide the
        ticket with `POST /api/tickets/{id}/decide`: `approve` publishes the content, and `reject` removes it.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '201':
          description: The new ticket, or the open report that this one joined.
          headers:
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QualityCorrection'}
              example:
                ticket: 026g38g89e8y0wf10f22s1pghm
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
  /api/quality/statistics:
    get:
      operationId: getQualityStatistics
      tags: [Tickets]
      summary: Get precision, recall and agreement
      description: |
        Returns the results of a space's second reviews, with 95% confidence intervals. Precision and recall are weighted
        by the rate at which each sample was drawn. Samples of deleted content are not counted.
      parameters:
        - name: days
          in: query
          description: Count the samples that were drawn in this many days.
          schema: {type: integer, minimum: 1, maximum: 90, default: 30}
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The statistics.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QualityStatistics'}
              example:
                days: 30
                sampled: 240
                reviewed: 228
                open: 12
                backlogFull: false
                overall: {precision: {value: 0.9, low: 0.8256, high: 0.9448, reviews: 100, sufficient: true}}
                rules: [{rule: spam, precision: {value: 1, low: 0.4385, high: 1, reviews: 3, sufficient: false}}]
                agreement: {}
                moderators: []
        '404': {$ref: '#/components/responses/NotFound'}
components:
  parameters:
    QualitySampleId:
      name: id
      in: path
      required: true
      description: The ID of the sample.
      schema: {$ref: '#/components/schemas/Id'}
      example: 0201wq7k3m9x5d2e8r4t6y0b1c
  schemas:
    QualityRates:
      type: object
      description: |
        The shares of decisions to sample. Each is 0, or from 0.0001 to 100. `allowedPercent` and `stoppedPercent` must
        both be 0 or both be positive.
      additionalProperties: false
      properties:
        allowedPercent: {type: number, minimum: 0, maximum: 100, default: 0, description: Of content that rules allowed.}
        stoppedPercent: {type: number, minimum: 0, maximum: 100, default: 0, description: Of content that rules stopped.}
        moderatorPercent: {type: number, minimum: 0, maximum: 100, default: 0, description: Of moderators' decisions.}
    QualitySettings:
      type: object
      description: The sampling rates that apply in a space.
      required: [allowedPercent, stoppedPercent, moderatorPercent, inherited]
      properties:
        allowedPercent: {type: number, description: Of content that the rules published.}
        stoppedPercent: {type: number, description: Of content that the rules held or rejected.}
        moderatorPercent: {type: number, description: Of moderators' decisions.}
        inherited: {type: boolean, description: The space uses the server's rates.}
    QualitySamples:
      type: object
      description: A page of open samples.
      required: [items, open]
      properties:
        items:
          type: array
          maxItems: 100
          items: {$ref: '#/components/schemas/QualitySample'}
        open: {type: integer, description: 'The number of samples that you may review, on all pages.'}
        next: {$ref: '#/components/schemas/Cursor'}
    QualitySample:
      type: object
      description: Content for a blind second review, without its author, its time and its decisions.
      required: [id, kind, text]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        kind: {type: string, enum: [post, comment, text], description: '`text` is external content.'}
        title: {type: string}
        text: {type: string, description: 'The sampled revision, as the plain text that the rules saw.'}
        threadTitle: {type: string, description: The title of a comment's thread.}
        parentText: {type: string, description: The text that the content replies to.}
        images: {type: array, items: {$ref: '#/components/schemas/ReviewImage'}, description: 'The images, without their hashes and matches.'}
        result: {$ref: '#/components/schemas/QualityResult'}
    QualityReview:
      type: object
      description: The answer to a sample.
      additionalProperties: false
      required: [outcome]
      properties:
        outcome: {type: string, enum: [approve, reject], description: Whether the content is acceptable.}
    QualityResult:
      type: object
      description: Your answer, compared with the sampled decisions.
      required: [review, agrees, correctable]
      properties:
        review: {type: string, enum: [approved, rejected], description: Your answer.}
        agrees:
          type: boolean
          description: The answer matches `moderator` or, without that, `automatic`. A hold counts as a rejection.
        automatic: {type: string, enum: [approved, held, rejected], description: 'The rules'' decision, if sampled.'}
        stoppedBy: {type: array, items: {type: string}, description: The rules that held or rejected the content.}
        moderator: {type: string, enum: [approved, rejected], description: 'A moderator''s decision, if sampled.'}
        current: {type: string, enum: [approved, held, rejected], description: Omitted if the content was edited since.}
        trial: {type: boolean, description: 'Whether the sample is from a trial. `automatic` is then what the rules would have decided.'}
        correctable: {type: boolean, description: 'The content is approved or rejected, and you answered the opposite.'}
    QualityCorrection:
      type: object
      description: The ticket in which a moderator can correct the decision.
      required: [ticket]
      properties:
        ticket: {$ref: '#/components/schemas/Id'}
    QualityStatistics:
      type: object
      description: The results of a space's second reviews.
      required: [days, sampled, reviewed, open, backlogFull, overall, rules, agreement, moderators]
      properties:
        days: {type: integer}
        sampled: {type: integer, description: The number of samples that were drawn in those days.}
        reviewed: {type: integer, description: How many of them have a review.}
        open: {type: integer, description: The number of samples that wait for a review now.}
        backlogFull: {type: boolean, description: Some decisions are not sampled until the backlog shrinks.}
        overall: {$ref: '#/components/schemas/QualityAccuracy'}
        rules: {type: array, items: {$ref: '#/components/schemas/QualityAccuracy'}}
        agreement: {$ref: '#/components/schemas/QualityAgreement'}
        moderators: {type: array, items: {$ref: '#/components/schemas/QualityAgreement'}}
    QualityAccuracy:
      type: object
      description: Precision and recall. Each is omitted if no review bears on it.
      properties:
        rule: {type: string, description: Omitted for the automatic decision as a whole.}
        name: {type: string, description: 'A named rule within `rule`, such as one of the rule builder. It has no recall.'}
        precision: {$ref: '#/components/schemas/QualityEstimate'}
        recall: {$ref: '#/components/schemas/QualityEstimate'}
    QualityAgreement:
      type: object
      description: |
        How often second reviews confirmed the decisions of one moderator, or of all. `kappa` is Cohen's kappa, and is
        omitted until both sides have approved and rejected something.
      properties:
        moderator: {$ref: '#/components/schemas/Author'}
        share: {$ref: '#/components/schemas/QualityEstimate'}
        kappa: {$ref: '#/components/schemas/QualityEstimate'}
    QualityEstimate:
      type: object
      description: An estimate with its 95% confidence interval.
      required: [value, low, high, reviews, sufficient]
      properties:
        value: {type: number, minimum: -1, maximum: 1}
        low: {type: number, minimum: -1, maximum: 1}
        high: {type: number, minimum: -1, maximum: 1}
        reviews: {type: integer, description: The number of reviews that it is based on.}
        sufficient: {type: boolean, description: 'There are at least 10 reviews, and the interval is at most 0.5 wide.'}
