paths:
  /api/tuning:
    parameters: [{$ref: '#/components/parameters/InSpace'}]
    get:
      operationId: tune
      tags: [Rules]
      summary: Propose thresholds for a review budget
      description: |
        Finds the hold thresholds of the `spam` and `toxicity` rules that miss the fewest violations with a queue of
        the given size. They are fitted on the earlier part of the history, and all figures are per day of the later
        part. Nothing changes. With `space`, the run covers that space's content and its own rules. Without it, the run
        covers all content and the server's rules. It takes about 30 seconds at most, unless it waits for another run.
        Returns 409 if it is canceled, which the caller's next run in the same space also does.
      parameters:
        - name: budget
          in: query
          required: true
          description: The number of items that moderators can review per day.
          schema: {type: integer, minimum: 1, maximum: 1000000}
          example: 40
        - name: days
          in: query
          description: The length of the history.
          schema: {type: integer, minimum: 1, maximum: 90, default: 28}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The result.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Tuning'}
              example:
                status: too_few_samples
                budget: 40
                earlier: {from: '2026-03-02T09:00:00Z', to: '2026-03-23T09:00:00Z', days: 21, items: 21000,
                  decisions: 1300, samples: 0, samplesRequired: 100}
                later: {from: '2026-03-23T09:00:00Z', to: '2026-03-30T09:00:00Z', days: 7, items: 7000, decisions: 420,
                  samples: 0, samplesRequired: 30}
                truncated: false
                currentQueue: 64.29
                lowestQueue: 8.14
                suggestedPercent: 1
                changes: []
                untuned: []
                ineffective: [{rule: links, evaluated: 28000, matched: 12}]
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: cancelTuning
      tags: [Rules]
      summary: Cancel a tuning run
      description: Cancels the caller's run in the space, on whichever node it runs.
      responses:
        '204': {description: The caller has no run any longer.}
  /api/tuning/shadows:
    parameters: [{$ref: '#/components/parameters/InSpace'}]
    post:
      operationId: startTuningShadows
      tags: [Rules]
      summary: Start proposed thresholds as shadows
      description: |
        Gives each rule a shadow with its active version, its configuration and the new thresholds, in place of any
        other shadow. A rule that already has this shadow is skipped, so the request is safe to repeat. Returns 412,
        and changes nothing, if a rule has changed since the proposal.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TuningShadows'}
            example: {changes: [{rule: spam, generation: 1, thresholds: {hold: 42}}]}
      responses:
        '204': {description: The shadows are running.}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
components:
  schemas:
    Tuning:
      type: object
      required: [status, budget, earlier, later, truncated, currentQueue, lowestQueue, changes, untuned, ineffective]
      properties:
        status:
          type: string
          enum: [proposed, unchanged, unreachable, too_few_samples, no_thresholds, too_little_history]
          description: |
            Only `proposed` has a `proposal` and `changes`. With `unchanged`, the current thresholds suit the budget.
            With `unreachable`, even the most lenient ones exceed it. The last three have no `current` and no
            `curve`. With `too_little_history`, less than a day of a longer history is usable, so there are no daily
            figures: `currentQueue` and `lowestQueue` are 0, and `later` describes that part.
        budget: {type: integer}
        earlier: {$ref: '#/components/schemas/TuningPeriod'}
        later: {$ref: '#/components/schemas/TuningPeriod'}
        truncated: {type: boolean, description: 'Whether a limit cut off the oldest part of the history. If so, `ineffective` is empty.'}
        currentQueue: {type: number, description: The items to review per day with the current thresholds.}
        lowestQueue: {type: number, description: The items to review per day with the most lenient thresholds.}
        current: {$ref: '#/components/schemas/TuningPoint'}
        proposal: {$ref: '#/components/schemas/TuningPoint'}
        curve:
          type: array
          description: The best thresholds for other budgets, ordered by queue size.
          items: {$ref: '#/components/schemas/TuningPoint'}
        drift: {$ref: '#/components/schemas/TuningDrift'}
        changes: {type: array, items: {$ref: '#/components/schemas/TuningChange'}}
        suggestedPercent: {type: number, description: 'With `too_few_samples`, a suitable quality sampling rate.'}
        untuned: {type: array, items: {$ref: '#/components/schemas/UntunedRule'}}
        ineffective: {type: array, items: {$ref: '#/components/schemas/IneffectiveRule'}}
    TuningPeriod:
      type: object
      required: [from, to, days, items, decisions, samples, samplesRequired]
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
        days: {type: number, description: The divisor of daily figures. A new server's first hours count as one day.}
        items: {type: integer}
        decisions: {type: integer, description: The items that the rules queued and a moderator then decided.}
        samples: {type: integer, description: The reviewed random samples of published content.}
        samplesRequired: {type: integer}
    TuningPoint:
      type: object
      description: |
        What a choice of thresholds does per day. `missed` counts violations that are published without a review, and
        `legitimate` counts acceptable items that the rules send to the queue.
      required: [thresholds, queue, missed, legitimate]
      properties:
        thresholds:
          type: object
          description: By rule, the hold thresholds by their path in its configuration.
          additionalProperties: {type: object, additionalProperties: {type: integer}}
        queue: {type: number, description: 'The items to review, including reported and appealed ones.'}
        missed: {$ref: '#/components/schemas/TuningEstimate'}
        legitimate: {$ref: '#/components/schemas/TuningEstimate'}
    TuningEstimate:
      type: object
      description: Items per day, with a 95% confidence interval.
      required: [value, low, high]
      properties:
        value: {type: number}
        low: {type: number}
        high: {type: number}
    TuningDrift:
      type: object
      description: |
        Present if the fitted thresholds gave clearly different queues in the two periods. The result is then sized for
        the later period, so its queue is not an independent check.
      required: [earlierQueue, laterQueue]
      properties:
        earlierQueue: {type: number}
        laterQueue: {type: number}
    TuningChange:
      type: object
      additionalProperties: false
      required: [rule, generation, thresholds]
      properties:
        rule: {type: string}
        generation: {type: integer, minimum: 0, description: The generation in which the rule last changed.}
        thresholds:
          type: object
          description: All hold thresholds of the rule, by their path in its configuration.
          additionalProperties: {type: integer, minimum: 1, maximum: 100}
    TuningShadows:
      type: object
      additionalProperties: false
      required: [changes]
      properties:
        changes: {type: array, minItems: 1, items: {$ref: '#/components/schemas/TuningChange'}}
    UntunedRule:
      type: object
      description: A scoring rule that keeps its thresholds.
      required: [rule, reason]
      properties:
        rule: {type: string}
        reason:
          type: string
          enum: [inherited, unsupported]
          description: The rule is the server's, or its scores alone do not determine what it holds.
    IneffectiveRule:
      type: object
      description: A rule without which every item would have had the same outcome.
      required: [rule, evaluated, matched]
      properties:
        rule: {type: string}
        name: {type: string, description: The name of a rule from the rule builder.}
        evaluated: {type: integer}
        matched: {type: integer}
