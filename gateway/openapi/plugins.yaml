paths:
  /api/plugins:
    get:
      operationId: listPlugins
      tags: [Plugins]
      summary: List all plugin versions
      description: |
        Returns every uploaded version, sorted by plugin name and then by upload order. The list is not paginated.
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: All plugin versions.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PluginVersionList'}
              example:
                items:
                  - &version
                    name: links
                    version: v1
                    digest: sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a
                    size: 18432
                    state: probed
                    changedAt: '2026-11-23T12:06:01Z'
                    manifest: {name: links, version: 1.0.0, abi: ticketing/1, description: Holds texts with many links., fields: [text], capabilities: [match], limits: {fuel: 100000}, golden: 3}
                    uploadedBy: 06p038g88zm60p8em2bqvgmsng
                    uploadedAt: '2026-11-23T12:06:00Z'
        '404': {$ref: '#/components/responses/NotFound'}
  /api/plugins/{name}/versions:
    parameters: [{$ref: '#/components/parameters/PluginName'}]
    post:
      operationId: uploadPlugin
      tags: [Plugins]
      summary: Upload a plugin version
      description: |
        Uploads a WebAssembly module that implements the plugin ABI. Send the module's bytes as the request body. The
        plugin name may differ from the name in the manifest; signatures cover the name in the path.

        If the module fails static validation or the plugin name is not allowed, the request fails and nothing is
        stored. Otherwise the server stores the module under its SHA-256 digest, compiles it and runs its golden tests.
        The returned version is `probed`, or `rejected` with a reason. No rule uses the version until you activate it.

        Uploading the same bytes again returns the existing version. If its processing was interrupted, the server
        resumes it. If it was rejected, the server checks it again. A version that has passed its checks does not count
        toward the rate limit again.

        The request times out after 60 seconds. The maximum module size is 8 MiB by default; the `rules.module_size`
        setting can change it, up to 16 MiB.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/wasm:
            schema: {type: string, format: binary, minLength: 1, maxLength: 16777216}
      responses:
        '200':
          description: The existing version. The same module was uploaded before.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PluginVersion'}
              example: *version
        '201':
          description: The new version.
          headers:
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PluginVersion'}
              example: *version
        '409': {$ref: '#/components/responses/Conflict'}
    get:
      operationId: listVersions
      tags: [Plugins]
      summary: List a plugin's versions
      description: Returns the plugin's versions in upload order. The list is not paginated.
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The plugin's versions.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PluginVersionList'}
              example: {items: [*version]}
  /api/plugins/{name}/module:
    parameters: [{$ref: '#/components/parameters/PluginName'}]
    get:
      operationId: downloadModule
      tags: [Plugins]
      summary: Download a plugin version
      description: |
        Returns the WebAssembly module of a version. API keys cannot call this operation, because a module's golden
        tests or trained model can contain members' words.
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
        - name: digest
          in: query
          required: true
          description: The digest of the version.
          schema: {$ref: '#/components/schemas/Digest'}
          example: sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a
      responses:
        '200':
          description: The module.
          content:
            application/wasm:
              schema: {$ref: '#/components/schemas/Module'}
              example: (the bytes of the module)
  /api/plugins/{name}/history:
    parameters: [{$ref: '#/components/parameters/PluginName'}]
    get:
      operationId: pluginHistory
      tags: [Plugins]
      summary: Get a plugin's history
      description: |
        Returns the state changes of the plugin's versions, newest first. The server keeps the latest 1,000 changes per
        plugin. With `space`, it returns the changes of the space's own rule.
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The history entries.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VersionChangeList'}
              example: {items: [{name: links, version: v1, digest: 'sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a', from: probed, to: active, by: 06p038g88zm60p8em2bqvgmsng, byName: Opal, generation: 3, at: '2026-11-23T12:06:01Z'}]}
  /api/plugins/{name}/signatures:
    parameters: [{$ref: '#/components/parameters/PluginName'}]
    post:
      operationId: signVersion
      tags: [Plugins]
      summary: Add a signature to a plugin version
      description: |
        Adds an Ed25519 signature that covers the version's digest, the plugin name and the version string in the
        manifest. The request fails if no trusted signing key verifies the signature.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewSignature'}
            example: {digest: 'sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a', key: 21fe31dfa154a261, signature: 6qx2kZJ0v1yM3XqYb0C6m8cQvW5b5c9p1l2m3n4o5p6q7r8s9t0u1v2w3x4y5z6A7B8C9D0E1F2G3H4I5J6K7A==}
      responses:
        '200':
          description: The updated version.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PluginVersion'}
              example: *version
        '409': {$ref: '#/components/responses/Conflict'}
  /api/plugins/{name}/resume:
    parameters: [{$ref: '#/components/parameters/PluginName'}]
    post:
      operationId: resumeVersion
      tags: [Plugins]
      summary: Release a plugin version from quarantine
      description: |
        Ends a quarantine early. If a rule is suspended because of the quarantine, the rule runs this version again.
        Otherwise the version goes on standby. If the version fails again, its next quarantine lasts twice as long.
        Returns 409 if the version is not quarantined.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Resumption'}
            example: {digest: 'sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a', why: The list that it needs is there again.}
      responses:
        '200':
          description: The updated version.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PluginVersion'}
              example: *version
        '409': {$ref: '#/components/responses/Conflict'}
  /api/plugins/usage:
    get:
      operationId: ruleUsage
      tags: [Plugins]
      summary: Get resource usage of rules
      description: |
        Returns the resources that each version has used on each node since that node started. Nodes that do not respond
        are omitted.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: Resource usage by version and node.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleUsageList'}
              example: {items: [{node: n1, rule: links, version: v1, digest: 'sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a', role: active, calls: 1000, failed: 0, fuel: 52000, micros: 900, share: 0.001, since: '2026-11-23T12:00:00Z'}]}
  /api/signers:
    get:
      operationId: listSigners
      tags: [Plugins]
      summary: List trusted signing keys
      description: Returns the keys that are trusted to sign plugin versions. The list is not paginated.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The trusted signing keys.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SignerList'}
              example: {items: [{id: 21fe31dfa154a261, name: release, publicKey: 11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo=, addedBy: 0d8g38g88vz00mpm4aw6ne0za4, addedAt: '2026-11-23T12:05:00Z'}]}
    post:
      operationId: addSigner
      tags: [Plugins]
      summary: Add a trusted signing key
      description: |
        Adds an Ed25519 public key whose signatures the server accepts. Adding an existing key again renames it.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewSigner'}
            example: {name: release, publicKey: 11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo=}
      responses:
        '200':
          description: All trusted signing keys.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SignerList'}
              example: {items: [{id: 21fe31dfa154a261, name: release, publicKey: 11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo=, addedBy: 0d8g38g88vz00mpm4aw6ne0za4, addedAt: '2026-11-23T12:05:00Z'}]}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/signers/{key}:
    parameters:
      - name: key
        in: path
        required: true
        description: The ID of the signing key.
        schema: {type: string, pattern: '^[0-9a-f]{16}$'}
        example: 21fe31dfa154a261
    delete:
      operationId: removeSigner
      tags: [Plugins]
      summary: Remove a trusted signing key
      description: |
        Removes the key, and removes its signatures from all versions. If a rule or the server requires signatures, a
        version that has no other signature is quarantined until it is signed again. In the meantime the rule runs the
        previous version if that version is signed. Otherwise the rule's failure policy applies to all content.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The remaining signing keys.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SignerList'}
              example: {items: []}
components:
  parameters:
    PluginName:
      name: name
      in: path
      required: true
      description: The plugin name. It has 1 to 40 lowercase letters, digits and hyphens, and starts with a letter.
      schema: {$ref: '#/components/schemas/PluginName'}
      example: links
  schemas:
    Module: {type: string, format: binary, description: A WebAssembly module.}
    PluginName:
      type: string
      pattern: '^[a-z][a-z0-9-]{0,39}$'
      examples: [links]
    Digest:
      type: string
      description: The SHA-256 digest of a module.
      pattern: '^sha256:[0-9a-f]{64}$'
      examples: ['sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a']
    PluginVersion:
      type: object
      required: [name, version, digest, size, state, uploadedAt]
      properties:
        name: {$ref: '#/components/schemas/PluginName'}
        version: {type: string, description: 'The version label (v1, v2, …), assigned in upload order.'}
        digest: {$ref: '#/components/schemas/Digest'}
        size: {type: integer, minimum: 0, description: The module size in bytes.}
        state: {$ref: '#/components/schemas/VersionState'}
        builtin: {type: boolean, description: Whether the version ships with the server.}
        uploadedBy: {$ref: '#/components/schemas/Id'}
        uploadedAt: {$ref: '#/components/schemas/Time'}
        changedAt: {$ref: '#/components/schemas/Time', description: When the state last changed.}
        generation: {type: integer, minimum: 1, description: The rule set generation in which the version entered this state.}
        reason: {type: string, description: 'Why the version was rejected or quarantined, or what it is waiting for.'}
        until: {$ref: '#/components/schemas/Time', description: When the quarantine ends.}
        trips: {type: integer, minimum: 1, description: The number of times the version has been quarantined. Each quarantine lasts twice as long as the previous one.}
        manifest: {$ref: '#/components/schemas/Manifest'}
        signatures:
          type: array
          items: {$ref: '#/components/schemas/Signature'}
        goldenFaults:
          type: array
          items:
            type: object
            required: [case, want, got]
            properties: {case: {type: string}, want: {type: string}, got: {type: string}}
          description: The golden tests that failed.
        limitGaps:
          type: array
          items:
            type: object
            required: [limit, asked, granted]
            properties:
              limit: {type: string, description: The name of the limit in `RuleLimits`.}
              asked: {type: integer, minimum: 1}
              granted: {type: integer, minimum: 0}
          description: |
            The limits for which the manifest requests more than a rule gets when the operator sets no limits. Omitted
            if there are none.
    Resumption:
      type: object
      required: [digest]
      additionalProperties: false
      properties:
        digest: {$ref: '#/components/schemas/Digest'}
        why: {type: [string, 'null'], maxLength: 500, description: The reason to record in the plugin's history.}
    VersionState:
      type: string
      enum: [uploaded, admitted, compiled, probed, shadow, canary, active, draining, standby, retired, rejected, quarantined]
      description: |
        The lifecycle state of a plugin version.

        * `uploaded`, `admitted`, `compiled`: The upload is being processed. If the server requires signatures, the
          version stays `admitted`, with a reason, until it is signed.
        * `probed`: The version passed its golden tests.
        * `shadow`: The version evaluates content, but its results only count toward statistics.
        * `canary`: The version moderates content from a share of authors.
        * `active`: The version moderates content.
        * `draining`: The version was replaced, but parts of the server may still be running it.
        * `standby`: The version was replaced and is kept for rollback. The rule's next change retires standby versions
          that are not the rollback target.
        * `retired`: The version is no longer in use.
        * `rejected`: The version was rejected, with a reason. It stays rejected until the same module is uploaded
          again.
        * `quarantined`: The version is temporarily blocked from running because it failed too often or lacks a required
          signature.
    Manifest:
      type: object
      description: The metadata that a module declares.
      required: [name, abi]
      properties:
        name: {type: string}
        version: {type: string, description: The version string chosen by the plugin's author.}
        abi: {type: string}
        description: {type: string}
        fields: {type: array, items: {type: string}, description: The item fields that the plugin may read.}
        capabilities: {type: array, items: {type: string}, description: The host capabilities that the plugin may use.}
        config: {type: object, description: The JSON Schema of the plugin's configuration.}
        limits: {$ref: '#/components/schemas/RuleLimits'}
        golden: {type: integer, minimum: 0, description: The number of golden tests in the module.}
        matchIn: {type: array, items: {type: string}, description: A list of fields. The plugin runs only on items that contain one of its words in one of these fields.}
    RuleLimits:
      type: object
      description: |
        Resource limits for a rule. A field that is omitted or 0 sets no limit of its own. Each effective limit is the
        lowest of the server's, the rule's and the manifest's values.
      properties:
        fuel: {type: [integer, 'null'], minimum: 0, description: Maximum fuel per call.}
        memoryPages: {type: [integer, 'null'], minimum: 0, maximum: 4294967295, description: 'Maximum memory, in 64 KiB pages.'}
        wallMicroseconds: {type: [integer, 'null'], minimum: 0, maximum: 4294967295, description: 'Maximum wall-clock time per call, in microseconds.'}
        hostCalls: {type: [integer, 'null'], minimum: 0, maximum: 4294967295, description: Maximum number of host function calls per call.}
        callDepth: {type: [integer, 'null'], minimum: 0, maximum: 4294967295}
        keyValueBytes: {type: [integer, 'null'], minimum: 0, maximum: 4294967295, description: 'Maximum size of one key and its value, in bytes.'}
        initFuel: {type: [integer, 'null'], minimum: 0, description: Maximum fuel for initializing an instance.}
        initMicroseconds: {type: [integer, 'null'], minimum: 0, maximum: 4294967295}
        logBytes: {type: [integer, 'null'], minimum: 0, maximum: 4294967295, description: 'Maximum log output per call, in bytes.'}
        outputBytes: {type: [integer, 'null'], minimum: 0, maximum: 4294967295, description: 'Maximum output per call, in bytes.'}
    Signature:
      type: object
      required: [key, signature]
      properties:
        key: {type: string, description: The ID of the signing key.}
        signature: {type: string, contentEncoding: base64}
        signer: {type: string, description: The name of the signing key.}
    NewSignature:
      type: object
      required: [digest, key, signature]
      additionalProperties: false
      properties:
        digest: {$ref: '#/components/schemas/Digest'}
        key: {type: string, description: The ID of a trusted signing key.}
        signature: {type: string, contentEncoding: base64, description: The Ed25519 signature (64 bytes).}
    Signer:
      type: object
      required: [id, name, publicKey, addedAt]
      properties:
        id: {type: string, description: The first 16 hexadecimal digits of the key's SHA-256 digest.}
        name: {type: string}
        publicKey: {type: string, contentEncoding: base64}
        addedBy: {$ref: '#/components/schemas/Id'}
        addedAt: {$ref: '#/components/schemas/Time'}
    NewSigner:
      type: object
      required: [name, publicKey]
      additionalProperties: false
      properties:
        name: {type: string, minLength: 1, maxLength: 100}
        publicKey: {type: string, contentEncoding: base64, description: The Ed25519 public key (32 bytes).}
    SignerList:
      type: object
      required: [items]
      properties: {items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Signer'}}}
    VersionChange:
      type: object
      description: An entry in a plugin's history. If only the configuration changed, `from` equals `to`.
      required: [name, version, digest, to, at]
      properties:
        name: {$ref: '#/components/schemas/PluginName'}
        version: {type: string}
        digest: {$ref: '#/components/schemas/Digest'}
        from: {$ref: '#/components/schemas/VersionState'}
        to: {$ref: '#/components/schemas/VersionState'}
        by: {$ref: '#/components/schemas/Id', description: The user who made the change. Omitted if the server made it.}
        byName: {type: string, description: The current name of the user who made the change. Omitted if the account was deleted or the lookup timed out.}
        why: {type: string}
        generation: {type: integer, minimum: 1, description: The rule set generation that introduced the change.}
        at: {$ref: '#/components/schemas/Time'}
        until: {$ref: '#/components/schemas/Time', description: When the quarantine ends.}
        givenUp: {type: string, enum: [active, canary, shadow, standby], description: 'The role from which the server automatically withdrew the version, together with its configuration in that role.'}
    VersionChangeList:
      type: object
      required: [items]
      properties: {items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/VersionChange'}}}
    RuleUsage:
      type: object
      required: [rule, version, digest, role, calls, failed, fuel, micros, share, since]
      properties:
        node: {type: string}
        rule: {$ref: '#/components/schemas/OutcomeName'}
        version: {type: string}
        digest: {$ref: '#/components/schemas/Digest'}
        role: {type: string, enum: [active, canary, shadow]}
        calls: {type: integer, minimum: 0}
        failed: {type: integer, minimum: 0}
        fuel: {type: integer, minimum: 0, description: Total fuel used.}
        micros: {type: integer, minimum: 0, description: 'Total time spent in the rule, in microseconds.'}
        share: {type: number, minimum: 0, description: CPU usage as a fraction of one core.}
        since: {$ref: '#/components/schemas/Time'}
    RuleUsageList:
      type: object
      required: [items]
      properties: {items: {type: array, items: {$ref: '#/components/schemas/RuleUsage'}}}
    PluginVersionList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/PluginVersion'}
