paths:
  /api/policies:
    get:
      operationId: listPolicies
      tags: [Policies]
      summary: List policies
      description: |
        Returns the policies and strike settings that are in force on the server, or in a space. A space uses the
        server's until its operators change something. Only moderators see `rules`.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The policies.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PolicySet'}
              example:
                inherited: false
                policies:
                  - {id: spam, version: 1, name: Spam or advertising, weight: 1, severity: low,
                     category: other_violation_tc, reason: This is advertising.}
                strikes: {days: 90, countRules: false, thresholds: [{points: 3, kind: mute, hours: 24, automatic: false}]}
        '404': {$ref: '#/components/responses/NotFound'}
    delete:
      operationId: inheritPolicies
      tags: [Policies]
      summary: Use the server's policies
      description: |
        Returns a space to the server's policies and strike settings. The space's earlier versions stay readable.
        Requires `space`.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: The space uses the server's policies.
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/policies/{policy}:
    parameters: [{$ref: '#/components/parameters/PolicyId'}]
    put:
      operationId: savePolicy
      tags: [Policies]
      summary: Create or edit a policy
      description: |
        Saves the policy as its next version, unless nothing differs. Fields that you leave out get their defaults.
        Earlier decisions keep the version that they cited. `If-Match` takes the current version, such as `"2"`.

        The server and each space can have 20 policies, and save 2,000 versions. The site's `reasons` follow the
        server's policies.
      parameters:
        - {$ref: '#/components/parameters/IfMatchOptional'}
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPolicy'}
            example: {name: Spam or advertising, reason: This is advertising., weight: 2, severity: low}
      responses:
        '200':
          description: The policy as it is in force.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Policy'}
              example:
                {id: spam, version: 2, name: Spam or advertising, weight: 2, severity: low,
                 category: other_violation_tc, reason: This is advertising.}
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: retirePolicy
      tags: [Policies]
      summary: Retire a policy
      description: |
        Takes a policy out of force. Its versions stay readable, and existing strikes keep their points. The last policy
        cannot be retired.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: The policy is retired.
        '409': {$ref: '#/components/responses/Conflict'}
  /api/policies/{policy}/versions:
    parameters: [{$ref: '#/components/parameters/PolicyId'}]
    get:
      operationId: listPolicyVersions
      tags: [Policies]
      summary: List a policy's versions
      description: |
        Returns every version of a policy, including a retired one, newest first. With `space`, the space's own versions
        come before the server's.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The versions.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PolicyVersions'}
              example:
                items:
                  - {id: spam, version: 1, name: Spam or advertising, weight: 1, severity: low,
                     category: other_violation_tc, reason: This is advertising.}
  /api/strike-settings:
    patch:
      operationId: changeStrikeSettings
      tags: [Policies]
      summary: Change strike settings
      description: |
        Changes when strikes expire, whether rules' rejections count, and the thresholds. Fields that you leave out stay
        as they are. A new threshold applies from an author's next strike.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StrikeSettingsChange'}
            example: {days: 90, thresholds: [{points: 3, kind: mute, hours: 24}]}
      responses:
        '200':
          description: The policies and the new settings.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PolicySet'}
              example:
                inherited: false
                policies:
                  - {id: spam, version: 1, name: Spam or advertising, weight: 1, severity: low,
                     category: other_violation_tc, reason: This is advertising.}
                strikes: {days: 90, countRules: false, thresholds: [{points: 3, kind: mute, hours: 24, automatic: false}]}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/strikes:
    get:
      operationId: listStrikes
      tags: [Policies]
      summary: List strikes
      description: |
        Returns your own unexpired strikes, with one record for each space. With `author`, it returns that author's
        strikes in the spaces that you moderate.
      parameters:
        - name: author
          in: query
          description: The ID of an account, or the `author` of a ticket or decision about external content.
          schema: {$ref: '#/components/schemas/Id'}
          example: 0d8g38g88vz00mpm4aw6ne0za4
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The strikes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StrikeRecords'}
              example:
                items:
                  - points: 1
                    strikes:
                      - decisionId: 04t038g89hy40b75xy2asam56g
                        kind: post
                        subject: 0ccg38g8939c1s1xcqn6f6bfc4
                        policy: {id: spam, version: 1, name: Spam, weight: 1, severity: low, category: other_violation_tc}
                        at: '2026-11-23T12:03:00Z'
                        expiresAt: '2027-02-21T12:03:00Z'
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/statements/{id}:
    parameters:
      - name: id
        in: path
        required: true
        description: The ID of a decision, of a sanction, or of one of your own posts or comments.
        schema: {$ref: '#/components/schemas/Id'}
        example: 04t038g89hy40b75xy2asam56g
    get:
      operationId: getStatement
      tags: [Policies]
      summary: Get a statement of reasons
      description: |
        Returns the statement of reasons for a hold, a rejection, a removal or a sanction. Its author and the moderators
        of its space can read it. It names no reporter and no moderator. A decision that was undone has none.
      parameters:
        - name: language
          in: query
          description: The language of `text`. Defaults to the author's, or to the site's if that is not available.
          schema: {type: string}
          example: en
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The statement.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Statement'}
              example:
                id: 04t038g89hy40b75xy2asam56g
                restriction: removed
                kind: post
                subject: 0ccg38g8939c1s1xcqn6f6bfc4
                revision: 1
                at: '2026-11-23T12:03:00Z'
                source: report
                policy: {id: spam, version: 1, name: Spam, weight: 1, severity: low, category: other_violation_tc}
                points: 1
                automatedDetection: false
                automatedDecision: false
                language: en
                text:
                  restriction: Your content was removed after publication.
                  facts: The decision followed a report.
                  reason: This is advertising.
                  ground: The decision is based on the policy “Spam” (version 1).
                  automation: A moderator made the decision.
                  redress: You can appeal free of charge.
components:
  parameters:
    PolicyId:
      name: policy
      in: path
      required: true
      description: The policy's ID.
      schema: {type: string, pattern: '^[a-z0-9_-]{1,40}$'}
      example: spam
    RemovalPolicy:
      name: policy
      in: query
      description: The ID of the policy that a moderator's removal cites. Its sentence is put before `reason`.
      schema: {type: string}
      example: spam
  schemas:
    PolicyCategory:
      type: string
      description: A category of the EU's DSA Transparency Database, in lowercase and without `STATEMENT_CATEGORY_`.
      enum: [animal_welfare, consumer_information, cyber_violence, cyber_violence_against_women,
             data_protection_and_privacy_violations, illegal_or_harmful_speech, intellectual_property_infringements,
             negative_effects_on_civic_discourse_or_elections, not_specified_notice, other_violation_tc,
             protection_of_minors, risk_for_public_security, scams_and_fraud, self_harm,
             unsafe_and_prohibited_products, violence]
    PolicyRef:
      type: object
      description: The version of a policy that a report, a decision or a sanction cites.
      required: [id, version, name, weight, severity, category]
      properties:
        id: {type: string, description: The policy's ID.}
        version: {type: integer, minimum: 1}
        space: {type: string, description: The space that wrote this version. Absent for the server's.}
        name: {type: string, maxLength: 200, description: Shown in menus and in statements of reasons.}
        weight: {type: integer, minimum: 0, maximum: 100, description: 'The strike points. With 0, a violation is no strike.'}
        severity: {type: string, enum: [low, medium, high], description: Reports of severe violations come first in the queue.}
        category: {$ref: '#/components/schemas/PolicyCategory'}
        law: {type: string, maxLength: 200, description: 'The legal provision, if the content is illegal.'}
    Policy:
      type: object
      description: One version of a policy.
      required: [id, version, name, weight, severity, category, reason]
      properties:
        id: {type: string, description: The policy's ID.}
        version: {type: integer, minimum: 1}
        space: {type: string, description: The space that wrote this version. Absent for the server's.}
        name: {type: string, maxLength: 200, description: Shown in menus and in statements of reasons.}
        weight: {type: integer, minimum: 0, maximum: 100, description: 'The strike points. With 0, a violation is no strike.'}
        severity: {type: string, enum: [low, medium, high], description: Reports of severe violations come first in the queue.}
        category: {$ref: '#/components/schemas/PolicyCategory'}
        law: {type: string, maxLength: 200, description: 'The legal provision, if the content is illegal.'}
        reason: {type: string, maxLength: 200, description: The sentence that the author reads.}
        description: {type: string, maxLength: 2000, description: What is not allowed.}
        rules:
          type: array
          maxItems: 20
          items: {type: string}
          description: The plugins that enforce the policy, as `toxicity` or, for one of its labels, `toxicity:threat`.
        since: {type: string, format: date-time, description: When this version was saved. Absent if it was never edited.}
    NewPolicy:
      type: object
      description: By default, `reason` is the name, `weight` 1, `severity` medium and `category` other_violation_tc.
      required: [name]
      additionalProperties: false
      properties:
        name: {type: string, maxLength: 200, description: Shown in menus and in statements of reasons.}
        weight: {type: integer, minimum: 0, maximum: 100, description: 'The strike points. With 0, a violation is no strike.'}
        severity: {type: string, enum: [low, medium, high], description: Reports of severe violations come first in the queue.}
        category: {$ref: '#/components/schemas/PolicyCategory'}
        law: {type: string, maxLength: 200, description: 'The legal provision, if the content is illegal.'}
        reason: {type: string, maxLength: 200, description: The sentence that the author reads.}
        description: {type: string, maxLength: 2000, description: What is not allowed.}
        rules:
          type: array
          maxItems: 20
          items: {type: string}
          description: The plugins that enforce the policy, as `toxicity` or, for one of its labels, `toxicity:threat`.
    PolicyVersions:
      type: object
      description: The versions of a policy.
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Policy'}}
    PolicySet:
      type: object
      description: The policies that are in force.
      required: [inherited, policies, strikes]
      properties:
        inherited: {type: boolean, description: Whether a space uses the server's policies.}
        policies: {type: array, items: {$ref: '#/components/schemas/Policy'}}
        strikes: {$ref: '#/components/schemas/StrikeSettings'}
    StrikeSettings:
      type: object
      description: How strikes count, and what follows from them.
      required: [days, countRules, thresholds]
      properties:
        days: {type: integer, minimum: 1, maximum: 3650, description: The number of days after which a strike expires.}
        countRules: {type: boolean, description: Whether a rule's rejections are strikes. Off by default.}
        thresholds: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/StrikeThreshold'}}
    StrikeSettingsChange:
      type: object
      description: New values for the strike settings.
      additionalProperties: false
      properties:
        days: {type: integer, minimum: 1, maximum: 3650, description: The number of days after which a strike expires.}
        countRules: {type: boolean, description: Whether a rule's rejections are strikes. Off by default.}
        thresholds: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/StrikeThreshold'}}
    StrikeThreshold:
      type: object
      description: The sanction for authors who reach a number of points.
      required: [points, kind, hours]
      additionalProperties: false
      properties:
        points: {type: integer, minimum: 1, maximum: 1000}
        kind: {type: string, enum: [warn, premoderate, mute, ban]}
        hours: {type: integer, minimum: 1, maximum: 87600, description: How long the sanction lasts.}
        automatic: {type: boolean, description: Whether the server applies the sanction. Otherwise tickets suggest it.}
    Strike:
      type: object
      description: A rejection or removal that counts against its author. Its points are the policy's weight.
      required: [decisionId, kind, subject, policy, at, expiresAt]
      properties:
        decisionId: {$ref: '#/components/schemas/Id'}
        kind: {$ref: '#/components/schemas/ItemKind'}
        subject: {$ref: '#/components/schemas/Id'}
        policy: {$ref: '#/components/schemas/PolicyRef'}
        at: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
    StrikeRecord:
      type: object
      description: An author's unexpired strikes in one space, newest first.
      required: [points, strikes]
      properties:
        space: {type: string, description: 'Absent for the default space, and for one that you cannot read.'}
        points: {type: integer, minimum: 0}
        strikes: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/Strike'}}
    StrikeRecords:
      type: object
      description: An author's strikes, by space.
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/StrikeRecord'}}
    Statement:
      type: object
      description: The statement of reasons for a restriction, with the facts that Article 17 of the DSA lists.
      required: [restriction, automatedDetection, automatedDecision, language, text]
      properties:
        id: {$ref: '#/components/schemas/Id', description: The ID of the decision or the sanction.}
        restriction:
          type: string
          enum: [held, rejected, hidden, removed, warn, premoderate, mute, ban]
          description: '`hidden` and `removed` are `held` and `rejected` for content that was already published.'
        space: {type: string}
        inaccessible: {type: boolean, description: Whether you cannot read the space. `space` is then omitted.}
        serverWide: {type: boolean, description: Whether a sanction applies in all spaces.}
        part: {type: string, enum: [name, bio, picture], description: The part of a profile that was removed.}
        kind: {$ref: '#/components/schemas/ItemKind'}
        subject: {$ref: '#/components/schemas/Id'}
        revision: {type: integer, minimum: 0}
        at: {type: string, format: date-time}
        until: {type: string, format: date-time, description: When a sanction ends. Absent if there is no end date.}
        source:
          type: string
          enum: [report, own_initiative, strikes, sanction, notice]
          description: What led to the restriction. Absent for moderators' decisions from before cluster format 6.
        policy: {$ref: '#/components/schemas/PolicyRef'}
        points: {type: integer, minimum: 1, description: The points that the decision counts as a strike.}
        automatedDetection: {type: boolean, description: 'Whether a rule, a model or raid detection found the content.'}
        automatedDecision: {type: boolean, description: Whether the decision was made without human review.}
        reversed: {type: boolean, description: 'Whether the content was approved, or the sanction lifted, since.'}
        url: {type: string, description: The page on which the author reads the statement and can appeal.}
        language: {type: string, description: The language of `text`.}
        text: {$ref: '#/components/schemas/StatementText'}
    StatementText:
      type: object
      description: A statement of reasons as plain text for the author.
      required: [restriction, facts, ground, automation, redress]
      properties:
        restriction: {type: string, description: 'What was restricted, where and for how long.'}
        facts: {type: string, description: What led to the decision.}
        reason: {type: string, description: The message of the rule or the moderator.}
        ground: {type: string, description: The policy or the law.}
        automation: {type: string, description: Whether automation was used to detect and to decide.}
        redress: {type: string, description: How to appeal and to seek other redress.}
