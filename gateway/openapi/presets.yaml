paths:
  /api/spaces/{space}/presets:
    get:
      operationId: listPresets
      tags: [Spaces]
      summary: List presets
      description: Returns each preset with the changes that applying it would make to the space's rules.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The presets.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RulePresetList'}
              example: {items: [{name: forum, title: Forum, description: For discussions., inEffect: true, steps: []}]}
    post:
      operationId: applyPreset
      tags: [Spaces]
      summary: Apply a preset
      description: |
        Changes the thresholds and rate limits of the space's own rules, and keeps their word lists. Each change is
        recorded in the rule's history. A step with the action `replace` or `exclude` requires a server-wide operator. If
        the request fails partway, send it again.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PresetChoice'}
            example: {preset: forum}
      responses:
        '200':
          description: The preset, with the steps that were taken.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RulePreset'}
              example:
                name: forum
                title: Forum
                description: For discussions.
                inEffect: true
                steps: [{rule: spam, action: configure, changes: [{path: [rate, items], removed: ['60'], added: ['20']}]}]
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
components:
  schemas:
    PresetChoice:
      type: object
      additionalProperties: false
      required: [preset]
      properties:
        preset: {type: string, enum: [forum, chat, strict, prompts, classifieds]}
    RulePresetList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/RulePreset'}
    RulePreset:
      type: object
      required: [name, title, description, inEffect, steps]
      properties:
        name: {type: string, description: 'One of `forum`, `chat`, `strict`, `prompts` and `classifieds`.'}
        title: {type: string}
        description: {type: string}
        inEffect: {type: boolean, description: Whether the space's rules have the preset's settings.}
        steps:
          type: array
          items: {$ref: '#/components/schemas/PresetStep'}
    PresetStep:
      type: object
      required: [rule, action, changes]
      properties:
        rule: {type: string}
        action:
          type: string
          enum: [enable, replace, configure, disable, skip, exclude]
          description: |
            `enable` turns the space's own rule on, `replace` also disables the server-wide rule in the space,
            `configure` changes its settings, and `disable` turns it off. `skip` means that the plugin is unavailable
            or does not support the settings. `exclude` turns off both the server-wide rule and the space's own.
        changes:
          type: array
          items: {$ref: '#/components/schemas/SettingChange'}
    SettingChange:
      type: object
      description: A difference between two configurations, for display.
      required: [path]
      properties:
        path: {type: array, items: {type: string}}
        removed: {type: array, items: {type: string}}
        added: {type: array, items: {type: string}}
