paths:
  /api/plugins:
    get:
      operationId: listPlugins
      tags: [Plugins]
      summary: List all uploaded versions
      description: By name, and then in the order of upload. The list is not paged.
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: rules
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: All versions.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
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
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/plugins/{name}/versions:
    parameters: [{$ref: '#/components/parameters/PluginName'}]
    post:
      operationId: uploadPlugin
      tags: [Plugins]
      summary: Upload a version
      description: |
        The body is the bytes of a WebAssembly module that fits the plugin interface. One that fails the static checks is refused and
        not kept; so is one under a name that no plugin may have. Others are kept under the sha256 of their bytes, compiled, and judged by their golden tests: the version that is
        answered is `probed`, or `rejected` with the reason. The name may be another than the manifest's; signatures are over this one. No rule uses it before it is activated. The same bytes again answer the
        version that is there, and take up its way if that was interrupted; one that was rejected is tried anew. Uploads have 60 seconds.
        A server takes modules of up to 4 MiB, unless its `rules.module_size` is another, which may be up to 16 MiB.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: rules
      x-recent-password: true
      x-body-limit: 4194368
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/wasm:
            schema: {type: string, format: binary, minLength: 1, maxLength: 16777216}
      responses:
        '200':
          description: These bytes were there already.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PluginVersion'}
              example: *version
        '201':
          description: The new version.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PluginVersion'}
              example: *version
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    get:
      operationId: listVersions
      tags: [Plugins]
      summary: List a plugin's versions
      description: In the order of upload. The list is not paged.
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: rules
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The versions.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PluginVersionList'}
              example: {items: [*version]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/plugins/{name}/history:
    parameters: [{$ref: '#/components/parameters/PluginName'}]
    get:
      operationId: pluginHistory
      tags: [Plugins]
      summary: Read the lives of a plugin's versions
      description: Every step that a version took, newest first; the newest 1,000 of a plugin are kept.
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: rules
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The steps.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VersionChangeList'}
              example: {items: [{name: links, version: v1, digest: 'sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a', from: probed, to: active, by: 06p038g88zm60p8em2bqvgmsng, byName: Opal, generation: 3, at: '2026-11-23T12:06:01Z'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/plugins/{name}/signatures:
    parameters: [{$ref: '#/components/parameters/PluginName'}]
    post:
      operationId: signVersion
      tags: [Plugins]
      summary: Attach a signature to a version
      description: An Ed25519 signature over the version's digest, the plugin's name and the version that its manifest names. One that no known key verifies is refused.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: rules
      x-recent-password: true
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewSignature'}
            example: {digest: 'sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a', key: 21fe31dfa154a261, signature: 6qx2kZJ0v1yM3XqYb0C6m8cQvW5b5c9p1l2m3n4o5p6q7r8s9t0u1v2w3x4y5z6A7B8C9D0E1F2G3H4I5J6K7A==}
      responses:
        '200':
          description: What is now.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PluginVersion'}
              example: *version
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/plugins/{name}/resume:
    parameters: [{$ref: '#/components/parameters/PluginName'}]
    post:
      operationId: resumeVersion
      tags: [Plugins]
      summary: Let a version out of quarantine
      description: |
        Before its time. A rule that is suspended because of it judges by it again, else the version is on standby. If it fails again, its
        next quarantine is twice as long. One that is not in quarantine is a conflict.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: rules
      x-recent-password: true
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Resumption'}
            example: {digest: 'sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a', why: The list that it needs is there again.}
      responses:
        '200':
          description: The version as it is now.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PluginVersion'}
              example: *version
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/plugins/usage:
    get:
      operationId: ruleUsage
      tags: [Plugins]
      summary: Read what rules cost
      description: What each version has cost on each node since the node was started. Nodes that do not answer are left out.
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: rules
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The costs.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleUsageList'}
              example: {items: [{node: n1, rule: links, version: v1, digest: 'sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a', role: active, calls: 1000, failed: 0, fuel: 52000, micros: 900, share: 0.001, since: '2026-11-23T12:00:00Z'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/signers:
    get:
      operationId: listSigners
      tags: [Plugins]
      summary: List the keys whose signatures count
      description: The list is not paged.
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: rules
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The keys.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SignerList'}
              example: {items: [{id: 21fe31dfa154a261, name: release, publicKey: 11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo=, addedBy: 0d8g38g88vz00mpm4aw6ne0za4, addedAt: '2026-11-23T12:05:00Z'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    post:
      operationId: addSigner
      tags: [Plugins]
      summary: Let a key's signatures count
      description: The public half of an Ed25519 key. The same key again gets the new name.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-recent-password: true
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewSigner'}
            example: {name: release, publicKey: 11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo=}
      responses:
        '200':
          description: All keys.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SignerList'}
              example: {items: [{id: 21fe31dfa154a261, name: release, publicKey: 11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo=, addedBy: 0d8g38g88vz00mpm4aw6ne0za4, addedAt: '2026-11-23T12:05:00Z'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/signers/{key}:
    parameters:
      - name: key
        in: path
        required: true
        description: The id of a key.
        schema: {type: string, pattern: '^[0-9a-f]{16}$'}
        example: 21fe31dfa154a261
    delete:
      operationId: removeSigner
      tags: [Plugins]
      summary: Let a key's signatures count no longer
      description: >-
        They go from all versions. A version that has no other signature is in quarantine until it has one, where its rule or the server asks for
        signatures: the version before judges if it is signed, else every item gets the failure policy.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-recent-password: true
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The keys that are left.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SignerList'}
              example: {items: []}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
components:
  parameters:
    PluginName:
      name: name
      in: path
      required: true
      description: The plugin. 1 to 40 lower-case letters, digits and dashes, beginning with a letter.
      schema: {$ref: '#/components/schemas/PluginName'}
      example: links
  schemas:
    PluginName:
      type: string
      pattern: '^[a-z][a-z0-9-]{0,39}$'
      examples: [links]
    Digest:
      type: string
      description: The sha256 of a module's bytes.
      pattern: '^sha256:[0-9a-f]{64}$'
      examples: ['sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a']
    PluginVersion:
      type: object
      required: [name, version, digest, size, state, uploadedAt]
      properties:
        name: {$ref: '#/components/schemas/PluginName'}
        version: {type: string, description: 'v1, v2, … in the order of upload.'}
        digest: {$ref: '#/components/schemas/Digest'}
        size: {type: integer, minimum: 0, description: Bytes.}
        state: {$ref: '#/components/schemas/VersionState'}
        builtin: {type: boolean, description: It came with the server.}
        uploadedBy: {$ref: '#/components/schemas/Id'}
        uploadedAt: {$ref: '#/components/schemas/Time'}
        changedAt: {$ref: '#/components/schemas/Time', description: Of the state.}
        generation: {type: integer, minimum: 1, description: Of the rule set that the state came with.}
        reason: {type: string, description: 'Why it is rejected or was put into quarantine, or what it waits for.'}
        until: {$ref: '#/components/schemas/Time', description: Of a quarantine.}
        trips: {type: integer, minimum: 1, description: 'Quarantines so far; each doubles the next.'}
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
          description: The golden tests that did not pass.
        limitGaps:
          type: array
          items:
            type: object
            required: [limit, asked, granted]
            properties:
              limit: {type: string, description: 'By its name in `RuleLimits`.'}
              asked: {type: integer, minimum: 1}
              granted: {type: integer, minimum: 0}
          description: The limits of which the manifest asks for more than a rule gets whose operator sets none. Absent if there are none.
    Resumption:
      type: object
      required: [digest]
      additionalProperties: false
      properties:
        digest: {$ref: '#/components/schemas/Digest'}
        why: {type: [string, 'null'], maxLength: 500, description: For the history.}
    VersionState:
      type: string
      enum: [uploaded, admitted, compiled, probed, shadow, canary, active, draining, standby, retired, rejected, quarantined]
      description: |
        `uploaded`, `admitted`, `compiled`, `probed`: on its way; it is probed when its golden tests pass. `shadow`: it judges and is
        counted only. `canary`: it judges a share of the authors. `active`: it judges. `draining`: replaced, while some part of the
        server may still judge by it. `standby`: replaced, and kept to go back to; the rule's next change retires those that a rollback does not
        go to. `retired`: out of use. `rejected`: refused, with the reason, until the same bytes are uploaded again. `quarantined`: it
        failed too often, or lacks a signature where the server asks for one, and may not judge until a time. On a server that takes only
        signed versions an upload stays `admitted`, with the reason, until it is signed.
    Manifest:
      type: object
      description: What the module says about itself.
      required: [name, abi]
      properties:
        name: {type: string}
        version: {type: string, description: The author's own.}
        abi: {type: string}
        description: {type: string}
        fields: {type: array, items: {type: string}, description: Of an item that it may read.}
        capabilities: {type: array, items: {type: string}, description: What it may ask of the server.}
        config: {type: object, description: JSON Schema of its config.}
        limits: {$ref: '#/components/schemas/RuleLimits'}
        golden: {type: integer, minimum: 0, description: How many golden tests it carries.}
        matchIn: {type: array, items: {type: string}, description: Fields; it is asked only about items that have one of its words in one of them.}
    RuleLimits:
      type: object
      description: Bounds of a rule. What is not named, or 0, is not bounded by this. The effective limits are the least of the server's, the rule's and the manifest's.
      properties:
        fuel: {type: [integer, 'null'], minimum: 0, description: Units of one call.}
        memoryPages: {type: [integer, 'null'], minimum: 0, maximum: 4294967295, description: Of 64 KiB.}
        wallMicroseconds: {type: [integer, 'null'], minimum: 0, maximum: 4294967295, description: Of one call.}
        hostCalls: {type: [integer, 'null'], minimum: 0, maximum: 4294967295, description: Of one call.}
        callDepth: {type: [integer, 'null'], minimum: 0, maximum: 4294967295}
        keyValueBytes: {type: [integer, 'null'], minimum: 0, maximum: 4294967295, description: Of one key and its value.}
        initFuel: {type: [integer, 'null'], minimum: 0, description: Units of starting an instance.}
        initMicroseconds: {type: [integer, 'null'], minimum: 0, maximum: 4294967295}
        logBytes: {type: [integer, 'null'], minimum: 0, maximum: 4294967295, description: Of one call.}
        outputBytes: {type: [integer, 'null'], minimum: 0, maximum: 4294967295, description: Of one call.}
    Signature:
      type: object
      required: [key, signature]
      properties:
        key: {type: string, description: The id of the key.}
        signature: {type: string, contentEncoding: base64}
        signer: {type: string, description: The key's name.}
    NewSignature:
      type: object
      required: [digest, key, signature]
      additionalProperties: false
      properties:
        digest: {$ref: '#/components/schemas/Digest'}
        key: {type: string, description: The id of a key that is known here.}
        signature: {type: string, contentEncoding: base64, description: 64 bytes.}
    Signer:
      type: object
      required: [id, name, publicKey, addedAt]
      properties:
        id: {type: string, description: The first 16 hexadecimal digits of the sha256 of the key.}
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
        publicKey: {type: string, contentEncoding: base64, description: 32 bytes.}
    SignerList:
      type: object
      required: [items]
      properties: {items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Signer'}}}
    VersionChange:
      type: object
      description: Where only a configuration changed, `from` is `to`.
      required: [name, version, digest, to, at]
      properties:
        name: {$ref: '#/components/schemas/PluginName'}
        version: {type: string}
        digest: {$ref: '#/components/schemas/Digest'}
        from: {$ref: '#/components/schemas/VersionState'}
        to: {$ref: '#/components/schemas/VersionState'}
        by: {$ref: '#/components/schemas/Id', description: Who did it; nobody if the server did.}
        byName: {type: string, description: 'The name of whoever did it, as it is now; missing if the account is removed, or cannot be read in time.'}
        why: {type: string}
        generation: {type: integer, minimum: 1, description: Of the rule set that it came with.}
        at: {$ref: '#/components/schemas/Time'}
        until: {$ref: '#/components/schemas/Time', description: Of a quarantine.}
        givenUp: {type: string, enum: [active, canary, shadow, standby], description: 'The role in which the server gave the version up, with the configuration that it had there.'}
    VersionChangeList:
      type: object
      required: [items]
      properties: {items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/VersionChange'}}}
    RuleUsage:
      type: object
      required: [rule, version, digest, role, calls, failed, fuel, micros, share, since]
      properties:
        node: {type: string}
        rule: {$ref: '#/components/schemas/PluginName'}
        version: {type: string}
        digest: {$ref: '#/components/schemas/Digest'}
        role: {type: string, enum: [active, canary, shadow]}
        calls: {type: integer, minimum: 0}
        failed: {type: integer, minimum: 0}
        fuel: {type: integer, minimum: 0, description: Units.}
        micros: {type: integer, minimum: 0, description: Microseconds in the rule.}
        share: {type: number, minimum: 0, description: Of one core.}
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
