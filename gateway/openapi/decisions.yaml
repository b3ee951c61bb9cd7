paths:
  /api/decisions:
    get:
      operationId: listDecisions
      tags: [Decisions]
      summary: List decisions
      description: |
        With `subject`, returns all decisions about that item on a single page, oldest first. The item's author and
        moderators can make this request.

        Without `subject`, returns decisions about all items, newest first, and requires the moderator role. Filter the
        list with `status`, `rule` and `before`. If few decisions match, a page may contain fewer than `limit` results,
        or none, and still have a `next` cursor.

        Some older decisions are returned only with `subject`: automatic decisions made before the server stored
        evidence, and human decisions made before it indexed them by time.
      parameters:
        - name: subject
          in: query
          description: The ID of a post or comment.
          schema: {$ref: '#/components/schemas/Id'}
          example: 03a038g896yj1jkb91b97w84tg
        - name: kind
          in: query
          description: The kind of the subject. Optional; specifying it saves the server a lookup.
          schema: {type: string, enum: [post, comment]}
        - name: status
          in: query
          description: Return only decisions with this outcome.
          schema: {$ref: '#/components/schemas/Status'}
        - name: rule
          in: query
          description: Return only decisions in which this rule held or rejected the item.
          schema: {$ref: '#/components/schemas/PluginName'}
        - name: before
          in: query
          description: Return only decisions made before this time.
          schema: {$ref: '#/components/schemas/Time'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: The decisions.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DecisionList'}
              example:
                items:
                  - id: 04t038g89hy40b75xy2asam56g
                    kind: comment
                    subject: 03a038g896yj1jkb91b97w84tg
                    revision: 1
                    author: 06p038g88zm60p8em2bqvgmsng
                    status: rejected
                    reason: The text has too many links.
                    generation: 7
                    rules:
                      - rule: links
                        version: v1
                        digest: sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a
                        action: reject
                        score: 9100
                        severity: 2
                        detail: The text has too many links.
                    at: '2026-11-23T12:03:00.012Z'
        '404': {$ref: '#/components/responses/NotFound'}
  /api/decisions/{id}/replay:
    parameters:
      - name: id
        in: path
        required: true
        description: The ID of the decision.
        schema: {$ref: '#/components/schemas/Id'}
        example: 04t038g89hy40b75xy2asam56g
    get:
      operationId: replayDecision
      tags: [Decisions]
      summary: Replay an automatic decision
      description: |
        Evaluates the item again with the same modules and configurations, and reports whether every outcome is
        bit-for-bit identical. The server keeps the input that the rules saw until the item is deleted. If the decision
        cannot be replayed, `note` explains why.

        If a rule originally failed for a reason unrelated to the item (a timeout, a quarantine or a server error), the
        response explains the failure and includes the rule's current result.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The decision, with its stored and replayed outcomes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Replay'}
              example:
                decision:
                  id: 04t038g89hy40b75xy2asam56g
                  kind: comment
                  subject: 03a038g896yj1jkb91b97w84tg
                  revision: 1
                  author: 06p038g88zm60p8em2bqvgmsng
                  status: approved
                  generation: 7
                  at: '2026-11-23T12:03:00.012Z'
                same: true
                sameFuel: true
                rules:
                  - rule: links
                    same: true
                    sameFuel: true
                    stored: &outcome
                      rule: links
                      version: v1
                      digest: sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a
                      action: none
                      score: 0
                      severity: 0
                      config: sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a
                      fuel: 4120
                    now: *outcome
  /api/decisions/{id}/test:
    parameters:
      - name: id
        in: path
        required: true
        description: The ID of the decision.
        schema: {$ref: '#/components/schemas/Id'}
        example: 04t038g89hy40b75xy2asam56g
    get:
      operationId: getDecisionTest
      tags: [Decisions]
      summary: Get a decision as a golden test
      description: |
        Returns the input, state and configuration that one rule had in an automatic decision. The test contains the
        member's text, so an API key also needs the `moderate` scope. Erasure cannot reach a copy that you keep.
      parameters:
        - name: rule
          in: query
          description: |
            The name of the rule, as in the decision's outcomes. Omit it to test a rule that did not run: the test then
            has only the item and the rules' scores, and `outcome` is empty.
          schema: {type: string}
          example: links
        - name: identifiers
          in: query
          description: Whether to replace the names and IDs that the verdict does not depend on.
          schema: {type: string, enum: [replace, keep], default: replace}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The test.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DecisionTest'}
              example:
                test: {name: comment from 2026-11-23, config: {}, item: {text: Look at this., author: {name: Member}}, want: {}}
                outcome: *outcome
                reproduced: true
                replaced: [author.name, ids.author, ids.item, ids.post, at]
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    Decision:
      type: object
      description: |
        A moderation decision about one revision of an item. Rules make one decision for every revision. Moderators can
        add more, and the latest decision applies.
      required: [id, kind, subject, revision, author, status, generation, at]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        kind: {$ref: '#/components/schemas/ItemKind'}
        subject: {$ref: '#/components/schemas/Id'}
        revision: {type: integer, minimum: 0}
        author: {$ref: '#/components/schemas/Id', description: The author of the subject.}
        status: {$ref: '#/components/schemas/Status'}
        reason: {type: string, description: The reason shown to the author.}
        policy: {$ref: '#/components/schemas/PolicyRef'}
        generation: {type: integer, minimum: 0, description: The generation of the rule set that evaluated the item.}
        rules:
          type: array
          items: {$ref: '#/components/schemas/RuleOutcome'}
        by: {$ref: '#/components/schemas/Id', description: 'The user who made the decision, if it was a human decision. Visible to moderators only.'}
        authorName: {type: string, description: The current name of `author`.}
        byName: {type: string, description: The current name of `by`.}
        caller: {type: boolean, description: 'Whether a moderator in the system that sent the item decided. `by` is then the account that reported the decision.'}
        trial:
          type: object
          description: The two verdicts about an item in a trial. `status` follows `incumbent`.
          required: [rules, incumbent]
          properties:
            rules: {type: string, enum: [allow, flag, hold, reject]}
            incumbent: {type: string, enum: [allow, flag, hold, reject]}
        raid: {type: boolean, description: Whether the item was held as part of a raid and is reviewed in the raid's ticket.}
        editor:
          allOf: [{$ref: '#/components/schemas/Author'}]
          description: The moderator who wrote the revision, if the author did not. Visible to moderators only.
        ticket: {$ref: '#/components/schemas/Id', description: The ticket in which the human decision was made.}
        postId: {$ref: '#/components/schemas/Id', description: 'For a held or rejected comment, the ID of its post.'}
        at: {$ref: '#/components/schemas/Time'}
        space: {type: string, description: The slug of the item's space. Omitted for the default space.}
        sanction: {$ref: '#/components/schemas/Id', description: 'The mute or ban that rejected or removed the item.'}
        recall: {$ref: '#/components/schemas/Id', description: 'The recall that made this decision.'}
        model: {$ref: '#/components/schemas/ModelAnswer', description: The external model's answer that led to this decision. Visible to moderators only.}
        reports: {type: integer, minimum: 0, description: 'The number of reporters, if a report triggered this decision.'}
        review: {type: boolean, description: Whether the content was published and also queued for review.}
        applied: {$ref: '#/components/schemas/AppliedEffects'}
    AppliedEffects:
      type: object
      description: The messages that a decision's rules have sent to the author, and the labels that they have set. Visible to moderators only.
      properties:
        messages:
          type: array
          items:
            type: object
            required: [rule, text]
            properties:
              rule: {type: string, description: The plugin.}
              match: {type: string, description: The plugin's named rule.}
              text: {type: string}
        authorLabels:
          type: array
          items:
            type: object
            required: [rule, name, expiresAt]
            properties:
              rule: {type: string, description: The plugin.}
              match: {type: string, description: The plugin's named rule.}
              name: {type: string}
              expiresAt: {$ref: '#/components/schemas/Time'}
    RuleMatch:
      type: object
      description: A named rule of a plugin that matched.
      required: [name]
      properties:
        name: {type: string}
        note: {type: string, description: The rule's note for moderators.}
        conditions: {type: array, items: {type: string}, description: 'The conditions that were true, each as a sentence.'}
    OutcomeName:
      type: string
      description: The name of a plugin, or `external-model` for the outcome of an external model. A space's own rule has the space's slug as a prefix, as in `chess/conditions`. It is empty only in a decision's test that names no rule.
      pattern: '^(([a-z0-9-]{1,63}/)?[a-z][a-z0-9-]{0,39})?$'
    RuleOutcome:
      type: object
      description: The result of one rule, or its failure.
      required: [rule, digest, action, score, severity]
      properties:
        rule: {$ref: '#/components/schemas/OutcomeName'}
        version: {type: string}
        digest: {$ref: '#/components/schemas/Digest'}
        abstain: {type: boolean, description: Whether the rule abstained.}
        action: {type: string, enum: [none, allow, flag, hold, reject]}
        score: {type: integer, minimum: 0, maximum: 10000}
        severity: {type: integer, minimum: 0, maximum: 255}
        code: {type: integer, minimum: 0}
        labels:
          type: array
          items: {type: string}
        labelScores:
          type: array
          items: {type: integer, minimum: 0, maximum: 10000}
          description: The rule's confidence in each label. Omitted if every score is 10000 (certain).
        detail: {type: string, description: A one-sentence explanation for the author.}
        failure: {type: string, description: 'How the rule failed. If present, `action` comes from the rule''s failure policy.'}
        config: {$ref: '#/components/schemas/Digest', description: The SHA-256 digest of the rule's configuration.}
        fuel: {type: integer, minimum: 0, description: The fuel that the evaluation used. The value is the same on every machine.}
        micros: {type: integer, minimum: 0, description: 'The evaluation time on the node that ran the rule, in microseconds.'}
        canary: {type: boolean, description: Whether the version was the rule's canary.}
        meter: {type: integer, minimum: 0, description: The version of the fuel meter.}
        words: {type: integer, minimum: 0, description: The version of the text normalization and word matching that the rule used. Defaults to 1.}
        fellBack: {type: string, description: 'Why the rule fell back from the intended version. If present, `version` is the last known good version.'}
        limits: {$ref: '#/components/schemas/RuleLimits', description: 'The limits that the operator had set for the rule, if any. A replay uses the same limits.'}
        review: {type: boolean, description: Whether the rule asks for a review even if the content is published.}
        matches: {type: array, items: {$ref: '#/components/schemas/RuleMatch'}, description: 'The named rules that matched, the deciding one first. Visible to moderators only.'}
        exempts: {type: array, items: {type: string}, description: The plugins from which this rule exempts the item. Visible to moderators only.}
        exempt: {type: boolean, description: 'Whether this result did not count, because another rule exempted the item from it.'}
        downgraded: {type: boolean, description: 'Whether a rejection counted as a hold, because the rule suddenly rejected far more than usual.'}
        effects:
          type: object
          description: What the rule asked the server to do about the author. Authors do not get this property.
          properties:
            messages:
              type: array
              description: Messages for the author of published content.
              items:
                type: object
                required: [text]
                properties:
                  match: {type: string, description: The name of the builder rule that sends the message.}
                  text: {type: string}
            authorLabels:
              type: array
              description: Labels for the author.
              items:
                type: object
                required: [name, days]
                properties:
                  name: {type: string}
                  days: {type: integer, minimum: 1, maximum: 90}
    DecisionList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Decision'}
        next: {$ref: '#/components/schemas/Cursor'}
    Replay:
      type: object
      description: The result of replaying a decision.
      required: [decision, same, sameFuel, rules]
      properties:
        decision: {$ref: '#/components/schemas/Decision'}
        same: {type: boolean, description: Whether every replayed outcome matches the stored outcome.}
        sameFuel: {type: boolean, description: Whether every outcome also used the same amount of fuel.}
        rules:
          type: array
          items: {$ref: '#/components/schemas/RuleReplay'}
        logsWithheld: {type: boolean, description: 'Whether logs were left out. They can quote the content, so an API key needs the `moderate` scope for them.'}
        note: {type: string, description: Why the decision could not be replayed.}
    DecisionTest:
      type: object
      required: [test, outcome, reproduced]
      properties:
        test: {$ref: '#/components/schemas/GoldenTest'}
        outcome: {$ref: '#/components/schemas/RuleOutcome', description: 'The recorded outcome. After a fallback, it is the failure that caused the fallback.'}
        reproduced: {type: boolean, description: Whether that version has the same verdict or failure in the test.}
        replaced: {type: array, items: {type: string}, description: The identifiers that were replaced or removed.}
        kept: {type: array, items: {type: string}, description: The identifiers that the test still has.}
    GoldenTest:
      type: object
      required: [name, item, want]
      properties:
        name: {type: string}
        config: {type: object, description: The rule's configuration at the time.}
        lists: {type: object, additionalProperties: {type: array, items: {type: string}}, description: The entries of the named lists that the configuration uses.}
        item: {$ref: '#/components/schemas/TestItem'}
        want: {type: object, description: Empty. Add the verdict that the rule should have returned.}
    RuleReplay:
      type: object
      required: [rule, same, sameFuel, stored, now]
      properties:
        rule: {$ref: '#/components/schemas/OutcomeName'}
        same: {type: boolean}
        sameFuel: {type: boolean, description: Whether the replay used the same amount of fuel. A rule that keeps state between items may use a different amount for the same verdict.}
        outside: {type: boolean, description: 'Whether the stored outcome is a failure unrelated to the item, such as a timeout. If so, `now` is the rule''s current result and the outcomes are not compared.'}
        stored: {$ref: '#/components/schemas/RuleOutcome'}
        now: {$ref: '#/components/schemas/RuleOutcome'}
        logs: {type: array, items: {$ref: '#/components/schemas/RuleLog'}, description: 'What the rule logged in the replay. After a fallback, the lines of the version that failed come first.'}
        note: {type: string, description: 'How the outcomes differ, or why the rule could not be replayed.'}
