paths:
  /api/decisions:
    get:
      operationId: listDecisions
      tags: [Decisions]
      summary: List decisions
      description: |
        With a `subject`: all decisions about that item, oldest first, for its author and for moderators, on one page. Without: those about all
        items, newest first, for moderators; `status`, `rule` and `before` narrow that list. Where few decisions pass, a page may have less than its
        `limit`, or nothing, and still a `next`. Left out of it is what the server decided before it kept evidence, and what people decided before it
        kept their decisions in the order of time: those stand with their `subject` only.
      security: [{bearer: []}, {session: []}]
      x-key-scope: moderate
      parameters:
        - name: subject
          in: query
          description: A post or a comment.
          schema: {$ref: '#/components/schemas/Id'}
          example: 03a038g896yj1jkb91b97w84tg
        - name: kind
          in: query
          description: What the subject is, if you know; it saves the server a question.
          schema: {type: string, enum: [post, comment]}
        - name: status
          in: query
          description: Only decisions with this outcome.
          schema: {$ref: '#/components/schemas/Status'}
        - name: rule
          in: query
          description: Only decisions in which this rule held or rejected the item.
          schema: {$ref: '#/components/schemas/PluginName'}
        - name: before
          in: query
          description: Only what was decided before this time.
          schema: {$ref: '#/components/schemas/Time'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: The decisions.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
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
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/decisions/{id}/replay:
    parameters:
      - name: id
        in: path
        required: true
        description: The decision.
        schema: {$ref: '#/components/schemas/Id'}
        example: 04t038g89hy40b75xy2asam56g
    get:
      operationId: replayDecision
      tags: [Decisions]
      summary: Recompute a decision of rules
      description: |
        The server keeps what the rules saw when they decided, until the item is deleted. This judges it again, by the same modules and
        configurations, and says whether every outcome is the same bit for bit. A decision that cannot be recomputed has a `note` that says why.
        A failure that does not follow from the item (a deadline, a quarantine, a fault of the server) is explained, and the rule says what it says now.
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: rules
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The decision, and its outcomes as they are stored and as they come out now.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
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
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
components:
  schemas:
    Decision:
      type: object
      description: What was concluded about one revision of an item. Rules make one for every revision; people may make more, and the last one counts.
      required: [id, kind, subject, revision, author, status, generation, at]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        kind: {$ref: '#/components/schemas/ItemKind'}
        subject: {$ref: '#/components/schemas/Id'}
        revision: {type: integer, minimum: 0}
        author: {$ref: '#/components/schemas/Id', description: Of the subject.}
        status: {$ref: '#/components/schemas/Status'}
        reason: {type: string, description: For the author.}
        generation: {type: integer, minimum: 0, description: The rule set that judged.}
        rules:
          type: array
          items: {$ref: '#/components/schemas/RuleOutcome'}
        by: {$ref: '#/components/schemas/Id', description: 'The person who decided, if one did; for moderators.'}
        authorName: {type: string, description: What `author` is called now.}
        byName: {type: string, description: What `by` is called now.}
        editor:
          allOf: [{$ref: '#/components/schemas/Author'}]
          description: The moderator who wrote the revision, if that was not the author; for moderators.
        ticket: {$ref: '#/components/schemas/Id', description: The ticket in which a person decided.}
        postId: {$ref: '#/components/schemas/Id', description: Of a comment that was held or rejected.}
        at: {$ref: '#/components/schemas/Time'}
        space: {type: string, description: The slug of its space; left out for the first.}
    RuleOutcome:
      type: object
      description: What one rule answered, or how it failed to.
      required: [rule, digest, action, score, severity]
      properties:
        rule: {$ref: '#/components/schemas/PluginName'}
        version: {type: string}
        digest: {$ref: '#/components/schemas/Digest'}
        abstain: {type: boolean, description: The rule had nothing to say.}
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
          description: How sure the rule was of each label; left out if it was sure of them all, which is 10000.
        detail: {type: string, description: One sentence for the author.}
        failure: {type: string, description: How the rule failed; the action is then its failure policy's.}
        config: {$ref: '#/components/schemas/Digest', description: The sha256 of the rule's configuration.}
        fuel: {type: integer, minimum: 0, description: Units that the answer took; the same on every machine.}
        micros: {type: integer, minimum: 0, description: Microseconds that it took where it was judged.}
        canary: {type: boolean, description: The version was the rule's canary.}
        meter: {type: integer, minimum: 0, description: The version of the meter that counted the fuel.}
        words: {type: integer, minimum: 0, description: 'The version of folding texts and finding words that the rule was served by; 1 if left out.'}
        fellBack: {type: string, description: 'Why the version that should have judged did not; `version` is then the last good one.'}
        limits: {$ref: '#/components/schemas/RuleLimits', description: 'The limits that the rule''s operator had set, if any; a replay has them, too.'}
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
      description: A decision's outcomes, recomputed.
      required: [decision, same, sameFuel, rules]
      properties:
        decision: {$ref: '#/components/schemas/Decision'}
        same: {type: boolean, description: Every outcome came out as it is stored.}
        sameFuel: {type: boolean, description: And took the same fuel.}
        rules:
          type: array
          items: {$ref: '#/components/schemas/RuleReplay'}
        note: {type: string, description: Why there is nothing to recompute.}
    RuleReplay:
      type: object
      required: [rule, same, sameFuel, stored, now]
      properties:
        rule: {$ref: '#/components/schemas/PluginName'}
        same: {type: boolean}
        sameFuel: {type: boolean, description: A rule that keeps something between items may take other fuel for the same verdict.}
        outside: {type: boolean, description: 'The stored outcome is a failure that does not follow from the item, such as a deadline: `now` is what the rule says, and nothing is compared.'}
        stored: {$ref: '#/components/schemas/RuleOutcome'}
        now: {$ref: '#/components/schemas/RuleOutcome'}
        note: {type: string, description: 'What differs, or why it could not be recomputed.'}
