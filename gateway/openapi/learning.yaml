paths:
  /api/learning:
    parameters: [{$ref: '#/components/parameters/InSpace'}]
    get:
      operationId: listLearning
      tags: [Policies]
      summary: List the learned models
      description: |
        Each space can learn one model per policy from its moderators' decisions. Without `space`, these routes apply
        to the default space only. The list has an entry for every policy, without examples and counts of reviews.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The state of each policy's model.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LearningList'}
              example: {items: [{policy: spam, settings: {share: 0.02, autoUpdate: false}, 'yes': 0, 'no': 0}]}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/learning/{policy}:
    parameters: [{$ref: '#/components/parameters/PolicyId'}, {$ref: '#/components/parameters/InSpace'}]
    get:
      operationId: getLearning
      tags: [Policies]
      summary: Get a learned model
      description: Returns the settings, the active model and the result of the latest training.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200': {$ref: '#/components/responses/Learning'}
        '409': {$ref: '#/components/responses/Conflict'}
    patch:
      operationId: configureLearning
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      tags: [Policies]
      summary: Change the settings of a learned model
      description: Changes only the fields that you send. `share` and `ignore` apply from the next training on.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LearningSettings'}
            example: {autoUpdate: true}
      responses:
        '200': {$ref: '#/components/responses/Learning'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/learning/{policy}/train:
    parameters: [{$ref: '#/components/parameters/PolicyId'}, {$ref: '#/components/parameters/InSpace'}]
    post:
      operationId: trainPolicy
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      tags: [Policies]
      summary: Train a candidate model
      description: Trains on moderators' decisions and answers, and waits for the result. Too little data is not an error.
        An active model learns nothing new, but loses its deleted and overturned examples.
      responses:
        '200':
          description: How the candidate compares with the policy's built-in rule, or with no rule.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LearningResult'}
              example:
                better: true
                outcome: better
                version: 5f1c9a7e
                trainedAt: '2026-03-30T09:00:00Z'
                violations: {total: 40, newlyHeld: 31, newlyReleased: 0}
                approved: {total: 120, newlyHeld: 3, newlyReleased: 0}
                unreviewed: {total: 1400, newlyHeld: 22, newlyReleased: 0}
                localModel: false
        '409': {$ref: '#/components/responses/Conflict'}
  /api/learning/{policy}/activate:
    parameters: [{$ref: '#/components/parameters/PolicyId'}, {$ref: '#/components/parameters/InSpace'}]
    post:
      operationId: activateLearning
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      tags: [Policies]
      summary: Turn on the latest candidate
      description: |
        The model then holds similar content for review. It never rejects. Returns 409 unless the latest candidate is
        `better` and, if you send a `version`, has that version.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LearningActivation'}
            example: {version: 5f1c9a7e}
      responses:
        '200': {$ref: '#/components/responses/Learning'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/learning/{policy}/deactivate:
    parameters: [{$ref: '#/components/parameters/PolicyId'}, {$ref: '#/components/parameters/InSpace'}]
    post:
      operationId: deactivateLearning
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      tags: [Policies]
      summary: Turn off a learned model
      description: Content that the model held stays in the queue. To restore it, recall the rule `learned-policies`.
      responses:
        '200': {$ref: '#/components/responses/Learning'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/learning/{policy}/lesson:
    parameters: [{$ref: '#/components/parameters/PolicyId'}, {$ref: '#/components/parameters/InSpace'}]
    get:
      operationId: getLesson
      tags: [Policies]
      summary: Get past items to answer
      description: Returns the few items whose answers would teach the most. It needs a hint or a known violation.
      parameters:
        - name: hint
          in: query
          description: An example or a few words, to get the most similar items instead. The model does not learn from it.
          schema: {type: string, maxLength: 300}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The items, and the number of answers so far.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Lesson'}
              example:
                items: [{decisionId: 04t038g89hy40b75xy2asam56g, text: We are hiring., at: '2026-03-30T09:00:00Z'}]
                'yes': 4
                'no': 7
        '409': {$ref: '#/components/responses/Conflict'}
  /api/learning/{policy}/answers:
    parameters: [{$ref: '#/components/parameters/PolicyId'}, {$ref: '#/components/parameters/InSpace'}]
    post:
      operationId: teachPolicy
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      tags: [Policies]
      summary: Say whether past items violate a policy
      description: |
        Replaces earlier answers about the same items. Answers change no content and notify nobody. Items that are
        deleted or in another space are skipped, and the response is 404 if that leaves none.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LearningLabel'}
            example: {decisionIds: [04t038g89hy40b75xy2asam56g], answer: 'yes'}
      responses:
        '204': {description: The answer was recorded.}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/learning/{policy}/matches:
    parameters: [{$ref: '#/components/parameters/PolicyId'}, {$ref: '#/components/parameters/InSpace'}]
    get:
      operationId: listPastMatches
      tags: [Policies]
      summary: List published content that matches a policy
      description: |
        Lists up to 500 published items that were answered with yes, or that are unreviewed and would be held by the
        latest candidate. To send them to review, start a bulk action with these IDs as `only`, and with a `when` that
        all content meets, such as `{"field": "kind", "op": "is", "value": ["post", "comment"]}`.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The items' decision IDs.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PastMatches'}
              example: {items: [04t038g89hy40b75xy2asam56g]}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  responses:
    Learning:
      description: The state of the policy's model.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Learning'}
          example: {policy: spam, settings: {share: 0.02, autoUpdate: true}, 'yes': 18, 'no': 32}
  schemas:
    Learning:
      type: object
      required: [policy, settings, 'yes', 'no']
      properties:
        policy: {type: string}
        settings: {$ref: '#/components/schemas/LearningSettings'}
        active: {$ref: '#/components/schemas/ActiveModel'}
        latest: {$ref: '#/components/schemas/LearningResult'}
        stopped:
          type: string
          enum: [overturned, no_data]
          description: |
            Why the server turned the model off: moderators approved too many of its holds, or too much of its
            training data was deleted.
        'yes': {type: integer, description: The number of items that were answered with yes.}
        'no': {type: integer}
    LearningSettings:
      type: object
      additionalProperties: false
      properties:
        share: {type: number, minimum: 0.001, maximum: 0.1, description: The largest share of harmless content to hold.}
        autoUpdate: {type: boolean, description: Whether later candidates replace the active model automatically.}
        ignore:
          type: array
          maxItems: 20
          description: The moderators whose decisions and answers are left out of training.
          items: {$ref: '#/components/schemas/Id'}
    ActiveModel:
      type: object
      required: [version, trainedAt, since, reviewed, upheld]
      properties:
        version: {type: string}
        trainedAt: {type: string, format: date-time}
        since: {type: string, format: date-time, description: When an operator turned it on.}
        reviewed: {type: integer, description: The number of its latest holds that moderators have decided.}
        upheld: {type: integer, description: How many of these they rejected.}
    LearningResult:
      type: object
      description: |
        `violations` were rejected for the policy or answered with yes, `approved` items were approved or answered with
        no, and `unreviewed` is other recent content. Each item is scored by a model that was trained without it.
      required: [better, outcome, trainedAt, violations, approved, unreviewed, localModel]
      properties:
        better: {type: boolean, description: Whether the candidate can be activated.}
        outcome: {type: string, enum: [better, too_few_violations, too_few_harmless, no_gain]}
        version: {type: string}
        trainedAt: {type: string, format: date-time}
        violations: {$ref: '#/components/schemas/LearningChange'}
        approved: {$ref: '#/components/schemas/LearningChange'}
        unreviewed: {$ref: '#/components/schemas/LearningChange'}
        groups:
          type: array
          description: The groups of people whose mention makes the candidate hold harmless test sentences.
          items: {type: string}
        localModel: {type: boolean, description: Whether it also uses the local model's embeddings.}
        moderators: {type: array, items: {$ref: '#/components/schemas/ModeratorLabels'}}
        fewer: {$ref: '#/components/schemas/LearningAlternative'}
        more: {$ref: '#/components/schemas/LearningAlternative'}
    LearningAlternative:
      type: object
      description: |
        The next setting that would hold fewer or more items. To use it, save its `share`, train, and activate the
        result. It is absent if no such candidate could be activated.
      required: [share, changed]
      properties:
        share: {type: number}
        changed: {type: integer, description: The estimated number of past items with another outcome.}
        items: {type: array, description: Up to five of them., items: {$ref: '#/components/schemas/LearningItem'}}
    LearningChange:
      type: object
      description: What the candidate would change about one class of content, with up to five examples of each change.
      required: [total, newlyHeld, newlyReleased]
      properties:
        total: {type: integer}
        newlyHeld: {type: integer}
        newlyReleased: {type: integer}
        heldItems: {type: array, items: {$ref: '#/components/schemas/LearningItem'}}
        releasedItems: {type: array, items: {$ref: '#/components/schemas/LearningItem'}}
    ModeratorLabels:
      type: object
      required: [id, labels]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        labels: {type: integer, description: 'The number of decisions and answers, including ignored ones.'}
    LearningItem:
      type: object
      required: [decisionId, text, at]
      properties:
        decisionId: {$ref: '#/components/schemas/Id'}
        text: {type: string, description: The start of the title and text.}
        at: {type: string, format: date-time}
    Lesson:
      type: object
      required: [items, 'yes', 'no']
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/LearningItem'}}
        'yes': {type: integer}
        'no': {type: integer}
        searched:
          type: integer
          description: The number of newest items among which the questions were chosen. A busy server reads fewer.
    LearningActivation:
      type: object
      additionalProperties: false
      properties:
        version: {type: string, description: The version of the candidate that you have reviewed.}
    LearningLabel:
      type: object
      additionalProperties: false
      required: [decisionIds, answer]
      properties:
        decisionIds:
          type: array
          minItems: 1
          maxItems: 500
          description: From a lesson or from the results of an investigation.
          items: {$ref: '#/components/schemas/Id'}
        answer: {type: string, enum: ['yes', 'no', skip], description: '`yes` means that the items violate the policy.'}
    LearningList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Learning'}}
    PastMatches:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Id'}}
