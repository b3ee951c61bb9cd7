paths:
  /api/rules/{name}/lists:
    parameters: [{$ref: '#/components/parameters/RuleName'}]
    get:
      operationId: listRuleLists
      tags: [Rules]
      summary: Read the lists of a rule
      description: |
        The words and domains that the rule looks for. With `list` or `kind` it is one list, with its entries.
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: rules
      parameters:
        - name: list
          in: query
          description: A list's label, or its number from 1.
          schema: {type: string, maxLength: 100}
          example: abuse
        - name: kind
          in: query
          description: '`words`, or `domains`.'
          schema: {type: string, enum: [words, domains]}
          example: words
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: The lists, in the order of the config.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            ETag: {$ref: '#/components/headers/ETag'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleLists'}
              example: {items: [{list: abuse, kind: words, action: reject, count: 2, entries: [kys, 'kill yourself']}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    post:
      operationId: changeRuleList
      tags: [Rules]
      summary: Change a list of a rule
      description: |
        Adds entries to a list, takes some away, or replaces all, and leaves the rest of the config as it is. Domains are understood as
        people write them, such as `https://bad.example/` or a line of a hosts file. What is none is refused with its line, and nothing
        is saved, unless `skip` is set. A long list is stored beside the config, which names it by its digest.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: rules
      x-recent-password: true
      x-body-limit: 4194304
      parameters: [{$ref: '#/components/parameters/IfMatchOptional'}, {$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/InSpace'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RuleListChange'}
            example: {list: link-shortener, kind: domains, mode: add, entries: ['https://sho.rt/']}
      responses:
        '200':
          description: What became of the list.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleListChanged'}
              example: {list: link-shortener, kind: domains, action: hold, count: 9, added: 1, removed: 0, etag: '"8"'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
components:
  schemas:
    RuleList:
      type: object
      required: [list, kind, count]
      properties:
        list: {type: string, description: 'The label, or the number from 1.'}
        kind: {type: string, enum: [words, domains]}
        action: {type: string, description: 'What a hit does, if the list says so.'}
        disguised: {type: boolean, description: 'Words are also found where people hide them, such as `b4dword`; missing if not.'}
        count: {type: integer, minimum: 0}
        entries: {type: array, items: {type: string}, description: Where one list is asked for.}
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
        list: {type: [string, 'null'], description: 'A label, or a number from 1. Default: the first list of the kind.'}
        kind: {type: [string, 'null'], description: '`words`, which is the default, or `domains`.'}
        mode: {type: string, enum: [add, remove, replace]}
        entries: {type: array, items: {type: string}}
        skip: {type: [boolean, 'null'], description: Leave out what is refused.}
        new: {type: [boolean, 'null'], description: 'Begin the list, with `list` as its label, if the rule has none such.'}
        disguised: {type: [boolean, 'null'], description: 'Whether words are also found where people hide them, if the rule lets lists say that. Default: as it is.'}
        action: {type: [string, 'null'], enum: [flag, hold, reject, null], description: 'What a hit in a new list does, if the rule lets lists say that.'}
        why: {type: [string, 'null'], maxLength: 500, description: For the history.}
    RuleListChanged:
      allOf:
        - {$ref: '#/components/schemas/RuleList'}
        - type: object
          required: [added, removed, etag]
          properties:
            added: {type: integer, minimum: 0}
            removed: {type: integer, minimum: 0}
            refused: {type: array, items: {$ref: '#/components/schemas/ListNote'}, description: 'What was left out, the first hundred.'}
            warnings: {type: array, items: {$ref: '#/components/schemas/ListNote'}, description: 'What may do something else than was meant, such as `a*b`.'}
            etag: {type: string, description: Of the rule.}
    ListNote:
      type: object
      required: [line, text, why]
      properties:
        line: {type: integer, minimum: 1, description: 'Among the entries that were sent.'}
        text: {type: string}
        why: {type: string}
