paths:
  /api/conditions:
    get:
      operationId: getConditions
      tags: [Rules]
      summary: Get the conditions rule
      description: |
        Returns the configuration of the built-in `conditions` rule, which moderators edit in the rule builder. With
        `space`, it is the space's own rule.
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: The rule. Its ETag is `"0"` if it was never saved.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Conditions'}
              example: {enabled: true, config: {rules: [{name: Casino links, action: hold, when: {field: links.domain, op: contains, value: [casino]}}]}, etag: '"8"'}
        '404': {$ref: '#/components/responses/NotFound'}
    put:
      operationId: saveConditions
      tags: [Rules]
      summary: Save the conditions rule
      description: |
        Replaces the configuration of the `conditions` rule, and enables the rule if necessary. A configuration without
        rules disables it. The rule's limits, scope and failure policy stay as operators set them. The server fills in
        `namedLists` with the current version of each list that the conditions use.

        `If-Match` is required once the rule has been saved. To promote a shadow, save its configuration without
        `shadow`. The request fails with 409 while an operator runs a canary of this rule.
      parameters:
        - {$ref: '#/components/parameters/IfMatchOptional'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/InSpace'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConditionsChange'}
            example: {config: {rules: [{name: Casino links, action: hold, when: {field: links.domain, op: contains, value: [casino]}}]}, why: Casino spam.}
      responses:
        '200':
          description: The saved rule.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Conditions'}
              example: {enabled: true, config: {rules: [{name: Casino links, action: hold, when: {field: links.domain, op: contains, value: [casino]}}]}, etag: '"8"'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
  /api/rules/{name}/revisions:
    parameters: [{$ref: '#/components/parameters/RevisedRule'}]
    get:
      operationId: listRuleRevisions
      tags: [Rules]
      summary: Get a rule's history
      description: |
        Returns the state of the rule after each change, newest first. The server keeps the latest 100 revisions of each
        rule, up to 2 MiB of configuration. The list is not paginated.
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: The revisions.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleRevisionList'}
              example: {items: [{generation: 8, at: '2026-11-23T12:03:00Z', why: Casino spam., version: v2, config: {}, onFailure: hold, scope: []}]}
  /api/rules/{name}/restore:
    parameters: [{$ref: '#/components/parameters/RevisedRule'}]
    post:
      operationId: restoreRule
      tags: [Rules]
      summary: Roll a rule back to a revision
      description: |
        Saves an earlier revision as a new generation. For an operator, this restores the version, configuration, scope
        and failure policy, and stops a canary. For a moderator, it restores only the configuration. Named lists keep
        their current entries.
      parameters:
        - {$ref: '#/components/parameters/IfMatchOptional'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/InSpace'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RuleRestore'}
            example: {generation: 2, why: Too many false positives.}
      responses:
        '200': {$ref: '#/components/responses/Rule'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/lists:
    get:
      operationId: listNamedLists
      tags: [Rules]
      summary: List named lists
      description: |
        Returns the server-wide lists, sorted by name and without their entries. With `space`, the space's own lists are
        included. The list is not paginated.
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: The lists.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NamedLists'}
              example: {items: [{name: casino-words, kind: words, etag: '"1"', version: 1, count: 2, at: '2026-11-23T12:03:00Z'}]}
        '404': {$ref: '#/components/responses/NotFound'}
  /api/lists/{name}:
    parameters: [{$ref: '#/components/parameters/ListName'}]
    get:
      operationId: getNamedList
      tags: [Rules]
      summary: Get a named list
      description: |
        Returns a list with its entries, its latest 50 versions and the rules that use it. With `space`, `usedBy` contains
        only that space's rules.
      parameters:
        - name: version
          in: query
          description: The version whose entries to return. Defaults to the current one.
          schema: {type: integer, minimum: 1}
          example: 1
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: The list.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NamedList'}
              example: {name: casino-words, kind: words, etag: '"1"', version: 1, count: 2, at: '2026-11-23T12:03:00Z', entries: [casino, 'free spins'], usedBy: [{rule: Casino spam}]}
    put:
      operationId: saveNamedList
      tags: [Rules]
      summary: Create or replace a named list
      description: |
        Saves the entries as a new version. Every rule that uses the list moves to that version in the same step, as a new
        generation. Earlier decisions are still replayed with the version that they used.

        `If-Match` is required if the list exists. A server-wide list can have 4 MiB, or 1 MiB while a space uses it. A
        space's list can have 1 MiB. The server and each space can have 100 lists.
      parameters:
        - {$ref: '#/components/parameters/IfMatchOptional'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/InSpace'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NamedListChange'}
            example: {kind: words, entries: [casino, 'free spins']}
      responses:
        '200':
          description: The list was replaced.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NamedList'}
              example: {name: casino-words, kind: words, etag: '"1"', version: 1, count: 2, at: '2026-11-23T12:03:00Z'}
        '201':
          description: The list was created.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NamedList'}
              example: {name: casino-words, kind: words, etag: '"1"', version: 1, count: 2, at: '2026-11-23T12:03:00Z'}
        '409': {$ref: '#/components/responses/Conflict'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
    delete:
      operationId: deleteNamedList
      tags: [Rules]
      summary: Delete a named list
      description: |
        Deletes a list. The request fails with 409 while a rule uses the list, even a disabled rule or a shadow.
      parameters:
        - {$ref: '#/components/parameters/IfMatchOptional'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '204':
          description: The list was deleted.
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
components:
  parameters:
    RevisedRule:
      name: name
      in: path
      required: true
      description: The rule name. For moderators, every rule but `conditions` returns 404.
      schema: {$ref: '#/components/schemas/PluginName'}
      example: conditions
    ListName:
      name: name
      in: path
      required: true
      description: The name of the list, which follows the rules for plugin names.
      schema: {$ref: '#/components/schemas/PluginName'}
      example: casino-words
  schemas:
    Conditions:
      type: object
      required: [enabled, config, etag]
      properties:
        enabled: {type: boolean}
        config: {type: object, additionalProperties: true}
        shadow: {type: object, additionalProperties: true, description: 'The configuration of the shadow, if there is one.'}
        etag: {type: string}
    ConditionsChange:
      type: object
      additionalProperties: false
      required: [config]
      properties:
        config: {type: object, additionalProperties: true}
        shadow: {type: [boolean, 'null'], description: 'Whether to save the configuration as the shadow, which has no effect on content. A configuration without rules stops the shadow.'}
        why: {type: [string, 'null'], maxLength: 500, description: The reason to record in the rule's history.}
    RuleRevision:
      type: object
      required: [generation, config, onFailure, scope]
      properties:
        generation: {type: integer, minimum: 1}
        at: {type: string, format: date-time, description: Omitted for a change that is older than the history.}
        by: {$ref: '#/components/schemas/Id'}
        byName: {type: string}
        why: {type: string}
        active: {$ref: '#/components/schemas/Digest'}
        version: {type: string, description: The active version. Omitted if the rule was disabled.}
        config: {type: object, additionalProperties: true}
        onFailure: {type: string, enum: [hold, allow, reject]}
        scope: {type: array, items: {type: string}}
        shadow: {$ref: '#/components/schemas/Candidate'}
        canary: {$ref: '#/components/schemas/Candidate'}
        beforeSending: {type: boolean, description: Whether authors saw the rule's message before they sent.}
    RuleRevisionList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/RuleRevision'}}
    RuleRestore:
      type: object
      additionalProperties: false
      required: [generation]
      properties:
        generation: {type: integer, minimum: 1}
        why: {type: [string, 'null'], maxLength: 500, description: The reason to record in the rule's history.}
    ListVersion:
      type: object
      required: [version, count, at]
      properties:
        version: {type: integer, minimum: 1}
        count: {type: integer, minimum: 0, description: The number of entries.}
        at: {type: string, format: date-time}
        by: {$ref: '#/components/schemas/Id'}
        byName: {type: string}
    NamedList:
      allOf:
        - {$ref: '#/components/schemas/ListVersion'}
        - type: object
          required: [name, kind, etag]
          properties:
            name: {type: string}
            space: {type: string, description: The space that owns the list. Omitted for a server-wide list.}
            kind: {type: string, enum: [words, domains]}
            description: {type: string}
            etag: {type: string}
            entries: {type: array, items: {type: string}, description: Included only when a single list is read.}
            versions: {type: array, items: {$ref: '#/components/schemas/ListVersion'}, description: 'Newest first. Included only when a single list is read.'}
            usedBy: {type: array, items: {$ref: '#/components/schemas/ListUse'}, description: Included only when a single list is read.}
            refused: {type: array, items: {$ref: '#/components/schemas/ListNote'}, description: The first 100 entries that were skipped when saving.}
            warnings: {type: array, items: {$ref: '#/components/schemas/ListNote'}, description: 'Saved entries that may not match as intended, and the first of each kind of skipped ad blocker rule, with their count.'}
    NamedLists:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/NamedList'}}
    ListUse:
      type: object
      required: [rule]
      properties:
        space: {type: string, description: Omitted for the server-wide rule.}
        rule: {type: string, description: The name of a rule in the configuration of `conditions`.}
        shadow: {type: boolean, description: Whether only the shadow or the canary has the rule.}
    NamedListChange:
      type: object
      additionalProperties: false
      required: [kind, entries]
      properties:
        kind: {type: string, enum: [words, domains], description: It cannot be changed later.}
        description: {type: [string, 'null'], maxLength: 200}
        entries: {type: array, items: {type: string}, description: 'Domains are accepted in common formats, such as a URL or a line from a hosts file.'}
        skip: {type: [boolean, 'null'], description: Whether to skip invalid entries instead of failing the request.}
