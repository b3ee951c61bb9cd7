paths:
  /api/rules/conditions/preview:
    post:
      operationId: previewConditions
      tags: [Rules]
      summary: Preview rules on recent content
      description: |
        Runs a configuration of the `conditions` plugin on the content of the 10,000 most recent decisions, and reports
        what it would have matched. Nothing is saved, and the plugin does not have to be active. Deleted content is
        left out.

        With `space`, the preview covers that space. Without it, the preview covers every space in which the server's
        rules run. In both cases it examines at most the server's 200,000 most recent decisions.

        Previews use a limited share of the CPU. When too many are waiting, the response is 429.
      parameters: [{$ref: '#/components/parameters/InSpace'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PreviewInput'}
            example:
              config:
                rules:
                  - {name: Casino spam, action: hold, when: {field: text, op: containsWord, value: [casino]}}
      responses:
        '200':
          description: The matches.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RulePreview'}
              example:
                evaluated: 10000
                matched: 143
                approved: 9
                rejected: 101
                published: 30
                failed: 0
                truncated: false
                rules: [{name: Casino spam, matched: 143, approved: 9, rejected: 101, published: 30}]
                samples: []
        '404': {$ref: '#/components/responses/NotFound'}
components:
  schemas:
    PreviewInput:
      type: object
      required: [config]
      properties:
        config: {type: object, description: A configuration of the `conditions` plugin.}
    RulePreview:
      type: object
      required: [evaluated, matched, approved, rejected, published, failed, truncated, rules, samples]
      properties:
        evaluated: {type: integer, minimum: 0, maximum: 10000, description: The number of decisions evaluated.}
        matched: {type: integer, minimum: 0, description: How many of them matched at least one rule.}
        approved: &previewApproved {type: integer, minimum: 0, description: Matches that a moderator approved.}
        rejected: &previewRejected {type: integer, minimum: 0, description: Matches that a moderator rejected.}
        published: &previewPublished
          {type: integer, minimum: 0, description: 'Matches that are approved, with or without human review.'}
        failed:
          type: integer
          minimum: 0
          description: Content on which the plugin failed, for example by running out of fuel.
        unrecorded:
          type: integer
          minimum: 0
          description: Content that was stored before the server recorded a field that a rule reads, such as `source`.
        truncated: {type: boolean, description: The preview stopped early because it reached its limit of 5 seconds.}
        since: {type: string, format: date-time, description: The time of the oldest evaluated decision.}
        rules:
          type: array
          description: The rules that matched at least once, sorted by name.
          items: {$ref: '#/components/schemas/RuleMatchCounts'}
        samples:
          type: array
          maxItems: 20
          description: Matches, newest first. Up to 10 matches that moderators approved come before the others.
          items: {$ref: '#/components/schemas/PreviewSample'}
        names: {$ref: '#/components/schemas/NamePreview'}
    NamePreview:
      type: object
      description: |
        The display names of recent authors that the config would hold or refuse at sign-up. It is present only if one of
        the server's rules in the config checks names.
      required: [evaluated, matched, samples]
      properties:
        evaluated: {type: integer, minimum: 0, maximum: 1000, description: The number of distinct names evaluated.}
        matched: {type: integer, minimum: 0}
        samples: {type: array, maxItems: 20, items: {type: string}}
    RuleMatchCounts:
      type: object
      required: [name, matched, approved, rejected, published]
      properties:
        name: {type: string}
        matched: {type: integer, minimum: 0}
        approved: *previewApproved
        rejected: *previewRejected
        published: *previewPublished
    PreviewSample:
      type: object
      required: [decisionId, kind, subject, authorName, authorAge, at, text, status, reviewed, action, rules]
      properties:
        decisionId: {$ref: '#/components/schemas/Id'}
        kind: {type: string, enum: [post, comment, text]}
        subject: {$ref: '#/components/schemas/Id'}
        postId: {$ref: '#/components/schemas/Id'}
        space: {type: string, description: The slug of the content's space. Omitted for the default space.}
        authorName: {type: string}
        authorAge: {type: integer, description: 'The age of the account when the content was written, in milliseconds.'}
        at: {type: string, format: date-time}
        text: {type: string, description: The first 300 bytes of the title and text.}
        status: {type: string, enum: [pending, approved, rejected, held], description: The current status.}
        reviewed: {type: boolean, description: A moderator set the status.}
        action: {type: string, enum: [allow, flag, hold, reject], description: What the configuration would have done.}
        rules: {type: array, items: {type: string}, description: 'The matching rules, the deciding one first.'}
