paths:
  /api/spaces/{space}/trial:
    get:
      operationId: getTrial
      tags: [Spaces]
      summary: Get the report of a trial
      description: |
        Compares the space's rules with your current filter, the incumbent, in the current or last trial. To start or end
        a trial, update the space's `trial` field. A filter stops an item by holding or rejecting it.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - name: id
          in: query
          description: The ID of an earlier trial, from `earlier`.
          schema: {type: integer, format: int64, minimum: 1}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The report.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TrialReport'}
              example: {active: true, startedAt: '2026-12-26T13:00:00Z', items: 40, disagreements: 3, reviewed: 0, open: 5, uncompared: 0, skipped: 0, conclusion: too_little_data, itemsNeeded: 60, reviewsNeeded: 3, groups: [{stoppedBy: rules, items: 2, reviewed: 0}, {stoppedBy: incumbent, items: 1, reviewed: 0}, {stoppedBy: both, items: 4, reviewed: 0}, {stoppedBy: neither, items: 33, reviewed: 0}]}
components:
  schemas:
    TrialReport:
      type: object
      required: [active, items, disagreements, reviewed, open, uncompared, skipped, conclusion, itemsNeeded, reviewsNeeded, groups]
      properties:
        id: {type: integer, format: int64, description: Omitted if the space has had no trial.}
        active: {type: boolean, description: Whether the trial is running.}
        startedAt: {$ref: '#/components/schemas/Time', description: Omitted if the space has had no trial.}
        endedAt: {$ref: '#/components/schemas/Time', description: Omitted for a running trial and for an earlier one.}
        items: {type: integer, minimum: 0, description: The number of revisions that were compared.}
        disagreements: {type: integer, minimum: 0, description: The number of those that only one filter stopped.}
        reviewed: {type: integer, minimum: 0, description: The number of blind reviews.}
        open: {type: integer, minimum: 0, description: The number of samples that wait for a review.}
        uncompared: {type: integer, minimum: 0, description: 'The number of items that came without `incumbent`. They were allowed.'}
        skipped: {type: integer, minimum: 0, description: The number of samples that were left out because the review backlog was full.}
        conclusion:
          type: string
          enum: [too_little_data, no_clear_difference, rules_better, incumbent_better, rules_stricter, incumbent_stricter]
          description: A stricter filter catches more violations, but also stops more good items.
        itemsNeeded: {type: integer, minimum: 0, description: The number of further items that a conclusion needs.}
        reviewsNeeded: {type: integer, minimum: 0, description: 'The most reviews that a conclusion still needs, if they are made in the offered order.'}
        moreViolationsCaught: {$ref: '#/components/schemas/TrialEstimate', description: 'How many more violations the rules would have stopped than the incumbent. Negative for fewer. Omitted until each kind of disagreement has a review.'}
        moreGoodItemsStopped: {$ref: '#/components/schemas/TrialEstimate', description: The same for acceptable items.}
        groups:
          type: array
          items: {$ref: '#/components/schemas/TrialGroup'}
        earlier:
          type: array
          description: 'Up to 20 trials before this one, the latest first. Trials that compared no item are left out.'
          items: {$ref: '#/components/schemas/EarlierTrial'}
    EarlierTrial:
      type: object
      required: [id, startedAt, items]
      properties:
        id: {type: integer, format: int64}
        startedAt: {$ref: '#/components/schemas/Time'}
        items: {type: integer, minimum: 1, description: The number of revisions that were compared.}
    TrialGroup:
      type: object
      description: The items that the same filters stopped. Its estimates are omitted if it has items and no review.
      required: [stoppedBy, items, reviewed]
      properties:
        stoppedBy: {type: string, enum: [rules, incumbent, both, neither]}
        items: {type: integer, minimum: 0}
        reviewed: {type: integer, minimum: 0}
        violations: {$ref: '#/components/schemas/TrialEstimate'}
        goodItems: {$ref: '#/components/schemas/TrialEstimate'}
        examples:
          type: array
          description: 'Reviewed items that a filter got wrong. An API key needs the `moderate` scope to get them.'
          items: {$ref: '#/components/schemas/TrialExample'}
    TrialEstimate:
      type: object
      description: A number of items, with its 95% confidence interval.
      required: [value, low, high]
      properties:
        value: {type: integer}
        low: {type: integer}
        high: {type: integer}
    TrialExample:
      type: object
      required: [text, violation]
      properties:
        text: {type: string, description: The beginning of the item.}
        violation: {type: boolean, description: Whether the review found the item unacceptable.}
        rules: {type: array, items: {type: string}, description: The rules that held or rejected the item.}
