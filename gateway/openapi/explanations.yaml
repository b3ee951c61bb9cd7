paths:
  /api/decisions/{id}/explanation:
    parameters:
      - name: id
        in: path
        required: true
        description: The ID of the decision.
        schema: {$ref: '#/components/schemas/Id'}
        example: 04t038g89hy40b75xy2asam56g
    get:
      operationId: explainDecision
      tags: [Decisions]
      summary: Explain why rules stopped an item
      description: |
        Replays the item with words, links and facts about its author changed, at most 400 times, and reports the
        changes with which it passes the rules. The replays use the modules, configurations and state of the decision.
        Nothing is saved, and no external model is called. If there is nothing to explain, `note` says why.

        The caller must moderate the item's space. With `space`, the decision must be in that space. Do not show the
        response to authors, because it tells them how to evade the rules.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The explanation.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Explanation'}
              example:
                decisionId: 04t038g89hy40b75xy2asam56g
                status: held
                sentences:
                  - Held only because of the link “bit.ly/3xYz”.
                  - An account older than 1 day would have passed the rules.
                rules: [{rule: conditions, action: hold}]
                causes: [{kind: link, text: bit.ly/3xYz, domain: bit.ly, rules: [conditions]}]
                alternatives: [{kind: accountAge, value: 1440, rules: [conditions]}]
                replays: 46
                truncated: false
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: cancelExplanation
      tags: [Decisions]
      summary: Cancel an explanation
      description: Cancels your running explanations of this decision, on whichever node they run. They fail with 409.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '204': {description: The caller has no running explanation of this decision any longer.}
  /api/overturned-decisions:
    get:
      operationId: rankOverturnedDecisions
      tags: [Decisions]
      summary: Rank the causes of overturned decisions
      description: |
        Finds all decisions in which a rule held or rejected content that a moderator then approved, and returns the 50
        most frequent causes. It explains up to 200 of the newest, and counts the older ones by rule. Deleted content
        is left out. With `space`, the report covers that space. Without it, the report covers all spaces.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The report.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OverturnedReport'}
              example:
                examined: 5200
                since: '2026-11-01T08:00:00Z'
                overturned: 1
                truncated: false
                causes:
                  - rule: blocklist
                    kind: words
                    text: casino
                    count: 1
                    examples:
                      - {decisionId: 04t038g89hy40b75xy2asam56g, authorId: user-7, text: I liked Casino Royale.}
components:
  schemas:
    ChangeKind:
      type: string
      description: |
        `words` and `link` remove `text` from the content, and `domain` makes a link lead to `text`. `accountAge` makes
        the account older than `value` minutes, and `approvedCount` gives the author `value` approved items. `record`
        clears the author's rejected, held and reported items. `emailVerified` verifies the address. `emailDomain`,
        `name` and `authorId` replace those facts, and `attribute` and `authorLabel` remove the one named `text`.
        `edit` makes an edit new content. `reports`, `raid` and `linkedAuthors` set those counts to 0. `challenge` solves the
        sign-up challenge. `history` empties the rules' counters and stored
        values, and `model` removes an external model's answer.
      enum: [words, link, domain, accountAge, approvedCount, record, emailVerified, emailDomain, name, authorId,
        attribute, authorLabel, edit, reports, raid, linkedAuthors, challenge, history, model]
    Change:
      type: object
      description: One difference between an item and a variant that was replayed.
      required: [kind, rules]
      properties:
        kind: {$ref: '#/components/schemas/ChangeKind'}
        text: {type: string, description: Depends on `kind`.}
        domain: {type: string, description: The domain of a removed link.}
        value: {type: integer, description: Depends on `kind`.}
        rules:
          type: array
          items: {type: string}
          description: The rules that stop the item without this change, or all stopping rules if that was not replayed.
    StoppingRule:
      type: object
      description: A rule that held or rejected an item, or queued it for review.
      required: [rule, action]
      properties:
        rule: {type: string, description: The rule's ID.}
        action: {type: string, enum: [none, allow, flag, hold, reject], description: The action that took effect.}
        matches:
          type: array
          items: {$ref: '#/components/schemas/RuleMatch'}
          description: The named rules that matched, the deciding one first.
        failure: {type: string, description: 'Why the rule failed, if `action` is that of its failure policy.'}
        unexplained:
          type: boolean
          description: The rule stopped every variant, so `causes` and `alternatives` concern only the other rules.
    Explanation:
      type: object
      description: Why rules stopped an item.
      required: [decisionId, status, sentences, rules, causes, alternatives, replays, truncated]
      properties:
        decisionId: {$ref: '#/components/schemas/Id'}
        space: {type: string, description: The item's space. Omitted for the default space.}
        status: {$ref: '#/components/schemas/Status'}
        sentences: {type: array, items: {type: string}, description: English text. The wording may change.}
        rules:
          type: array
          items: {$ref: '#/components/schemas/StoppingRule'}
          description: The rules that stopped the item.
        causes:
          type: array
          items: {$ref: '#/components/schemas/Change'}
          description: The item passes the rules if all of these changes are made. Empty if no variant passed.
        alternatives:
          type: array
          items: {$ref: '#/components/schemas/Change'}
          description: The item also passes if just one of these changes is made.
        notReplayed:
          type: array
          items: {type: string}
          description: The rules whose results could not be reproduced. They kept their stored result in every variant.
        applied: {$ref: '#/components/schemas/AppliedEffects'}
        storedModel: {type: boolean, description: The variants had an external model's answer about the original.}
        replays: {type: integer, description: How often the rules ran.}
        truncated: {type: boolean, description: 'The search reached its limit, so fewer changes may be enough.'}
        note: {type: string, description: Why there is nothing to explain.}
        reason: {type: string, description: 'The reason of the decision, if no rule stopped the item.'}
    OverturnedHit:
      type: object
      description: One overturned decision.
      required: [decisionId, authorId, text]
      properties:
        decisionId: {$ref: '#/components/schemas/Id'}
        authorId: {type: string, description: 'The ID of the account, or the `author.id` of a Moderation API call.'}
        text: {type: string, description: The first 300 bytes of the title and text.}
    OverturnedCause:
      type: object
      description: A phrase, a link domain, a fact or a condition with which one rule stopped legitimate content.
      required: [rule, count, examples]
      properties:
        rule: {type: string, description: The rule's ID.}
        match: {type: string, description: 'The named rule that decided, such as one from the rule builder.'}
        kind: {$ref: '#/components/schemas/ChangeKind'}
        text: {type: string, description: 'The words in lowercase, the domain, or the name of the attribute.'}
        condition: {type: string, description: A condition of `match` that was true.}
        context: {type: string, description: A longer phrase in which most of these mistakes had the words.}
        count: {type: integer, description: The number of overturned decisions with this cause.}
        examples: {type: array, items: {$ref: '#/components/schemas/OverturnedHit'}, description: The newest five.}
        older: {type: boolean, description: This entry counts the rule's older mistakes that were not explained.}
    OverturnedReport:
      type: object
      description: The causes of overturned decisions.
      required: [examined, overturned, truncated, causes]
      properties:
        examined: {type: integer, description: 'The number of decisions that were examined, overturned or not.'}
        since: {type: string, format: date-time, description: The time of the oldest examined decision.}
        overturned: {type: integer, description: The number of overturned decisions.}
        truncated: {type: boolean, description: The report reached its time limit and lacks the oldest ones.}
        causes:
          type: array
          items: {$ref: '#/components/schemas/OverturnedCause'}
          description: The most frequent first. A decision can count toward several causes.
