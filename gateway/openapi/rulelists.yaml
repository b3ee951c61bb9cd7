paths:
  /api/rules/{name}/lists:
    parameters: [{$ref: '#/components/parameters/RuleName'}]
    get:
      operationId: listRuleLists
      tags: [Rules]
      summary: Get a rule's word and domain lists
      description: |
        Returns the lists of words and domains that the rule matches. Specify `list` or `kind` to get a single list with
        its entries.
      parameters:
        - name: list
          in: query
          description: The list's label, or its position, starting at 1.
          schema: {type: string, maxLength: 100}
          example: abuse
        - name: kind
          in: query
          description: The kind of list, `words` or `domains`.
          schema: {type: string, enum: [words, domains]}
          example: words
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: The lists, in the order in which they appear in the configuration.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleLists'}
              example: {items: [{list: abuse, kind: words, action: reject, count: 2, entries: [kys, 'kill yourself']}]}
    post:
      operationId: changeRuleList
      tags: [Rules]
      summary: Update a word or domain list
      description: |
        Adds entries to a list, removes entries, or replaces all of them. The rest of the rule's configuration is
        unchanged. Domains are accepted in common formats, such as `https://bad.example/` or a line from a hosts file.

        If an entry is invalid, the error gives its line number and nothing is saved, unless `skip` is set. A long list
        is stored separately from the configuration, which refers to it by digest.
      parameters: [{$ref: '#/components/parameters/IfMatchOptional'}, {$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/InSpace'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RuleListChange'}
            example: {list: link-shortener, kind: domains, mode: add, entries: ['https://sho.rt/']}
      responses:
        '200':
          description: The result of the update.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleListChanged'}
              example: {list: link-shortener, kind: domains, action: hold, count: 9, added: 1, removed: 0, etag: '"8"'}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    RuleList:
      type: object
      required: [list, kind, count]
      properties:
        list: {type: string, description: 'The list''s label, or its position, starting at 1.'}
        title: {type: string, description: 'A name for display, such as `Self-promotion`. It is also accepted in place of `list`.'}
        kind: {type: string, enum: [words, domains]}
        action: {type: string, description: 'The action on a match, if the list specifies one.'}
        disguised: {type: boolean, description: 'Whether the list also matches obfuscated spellings, such as `b4dword`. Omitted if false.'}
        count: {type: integer, minimum: 0}
        entries: {type: array, items: {type: string}, description: The entries. Included only when a single list is requested.}
    RuleLists:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/RuleList'}}
    RuleListChange:
      type: object
      additionalProperties: false
      required: [mode, entries]
      properties:
        list: {type: [string, 'null'], description: 'The list''s label, or its position, starting at 1. Defaults to the first list of the given kind.'}
        kind: {type: [string, 'null'], description: 'The kind of list, `words` (the default) or `domains`.'}
        mode: {type: string, enum: [add, remove, replace]}
        entries: {type: array, items: {type: string}}
        skip: {type: [boolean, 'null'], description: Whether to skip invalid entries instead of failing the request.}
        new: {type: [boolean, 'null'], description: 'Whether to create the list, with `list` as its label, if it does not exist.'}
        disguised: {type: [boolean, 'null'], description: 'Whether to also match obfuscated spellings, if the rule supports this setting per list. Defaults to the current setting.'}
        action: {type: [string, 'null'], enum: [flag, hold, reject, null], description: 'The action on a match for a new list, if the rule supports this setting per list.'}
        why: {type: [string, 'null'], maxLength: 500, description: The reason to record in the plugin's history.}
    RuleListChanged:
      allOf:
        - {$ref: '#/components/schemas/RuleList'}
        - type: object
          required: [added, removed, etag]
          properties:
            added: {type: integer, minimum: 0}
            removed: {type: integer, minimum: 0}
            refused: {type: array, items: {$ref: '#/components/schemas/ListNote'}, description: The first 100 entries that were skipped.}
            warnings: {type: array, items: {$ref: '#/components/schemas/ListNote'}, description: 'Entries that may not match as intended, such as `a*b`, and the first of each kind of skipped ad blocker rule, with their count.'}
            etag: {type: string, description: The rule's ETag.}
    ListNote:
      type: object
      required: [line, text, why]
      properties:
        line: {type: integer, minimum: 1, description: The position of the entry in the request.}
        text: {type: string}
        why: {type: string}
