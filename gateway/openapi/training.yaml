paths:
  /api/plugins/spam/train:
    post:
      operationId: trainSpam
      tags: [Rules]
      summary: Retrain the spam model
      description: |
        Trains the model of the `spam` rule on the latest 2,000 moderator decisions, and compares it with the active
        version by cross-validation. Nothing changes unless you set `shadow`. Returns 409 if there are fewer than 10
        spam or 10 legitimate examples. The request times out after 60 seconds.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewTraining'}
            example: {shadow: true}
      responses:
        '200':
          description: The comparison.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Training'}
              example:
                spam: 20
                legitimate: 30
                unused: 4
                before: {truePositive: 19, falseNegative: 1, falsePositive: 0, trueNegative: 30}
                after: {truePositive: 20, falseNegative: 0, falsePositive: 0, trueNegative: 30}
                better: true
                gains: {count: 1, samples: [{text: Runes in stock, spam: true}]}
                losses: {count: 0, samples: []}
                shadow: v2
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
components:
  schemas:
    NewTraining:
      type: object
      additionalProperties: false
      properties:
        shadow: {type: boolean, description: 'Upload the new model and make it the rule''s shadow, if it is better.'}
    Training:
      type: object
      required: [spam, legitimate, unused, before, after, better, gains, losses]
      properties:
        spam: {type: integer, description: The number of distinct spam examples.}
        legitimate: {type: integer, description: The number of distinct legitimate examples.}
        unused: {type: integer, description: The number of rejections for other or unknown reasons.}
        before: {$ref: '#/components/schemas/TrainingResult'}
        after: {$ref: '#/components/schemas/TrainingResult'}
        better: {type: boolean, description: Whether the new model makes fewer mistakes.}
        gains: {$ref: '#/components/schemas/TrainingChanges'}
        losses: {$ref: '#/components/schemas/TrainingChanges'}
        shadow: {type: string, description: The version that the request started as the shadow.}
    TrainingResult:
      type: object
      description: How a model's verdicts compare with the moderators' decisions. Spam is the positive class.
      required: [truePositive, falsePositive, trueNegative, falseNegative]
      properties:
        truePositive: {type: integer, minimum: 0}
        falsePositive: {type: integer, minimum: 0}
        trueNegative: {type: integer, minimum: 0}
        falseNegative: {type: integer, minimum: 0}
    TrainingChanges:
      type: object
      description: Decisions that only the new model (gains) or only the active version (losses) agrees with.
      required: [count, samples]
      properties:
        count: {type: integer}
        samples:
          type: array
          maxItems: 10
          items: {$ref: '#/components/schemas/TrainingSample'}
    TrainingSample:
      type: object
      required: [text, spam]
      properties:
        text: {type: string, description: The first 200 bytes of the content.}
        spam: {type: boolean, description: Whether a moderator rejected it as spam.}
