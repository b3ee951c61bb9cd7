paths:
  /api/keys:
    get:
      operationId: listKeys
      tags: [Programs]
      summary: List API keys
      description: Returns API keys, oldest first, without their secrets. The list is not paginated.
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The API keys.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyList'}
              example:
                items:
                  - id: 0d8g38g88vz00mpm4aw6ne0za4
                    name: CI
                    scopes: [rules]
                    start: tkt_BMYF
                    createdAt: '2026-11-23T12:05:00Z'
                    createdBy: 0d8g38g88vz00mpm4aw6ne0za4
                    usedAt: '2026-11-23T14:30:00Z'
        '404': {$ref: '#/components/responses/NotFound'}
    post:
      operationId: createKey
      tags: [Programs]
      summary: Create an API key
      description: |
        The secret is returned only in this response, so store it as securely as a password. Send it like an access token, as
        `Authorization: Bearer tkt_…`. The key's scopes determine which operations it can call; each operation lists the scope
        that it requires. Content created with the key belongs to a dedicated account with the same name as the key.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewKey'}
            example: {name: CI, scopes: [rules]}
      responses:
        '201':
          description: The new API key, including its secret.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Key'}
              example:
                id: 0d8g38g88vz00mpm4aw6ne0za4
                name: CI
                scopes: [rules]
                start: tkt_BMYF
                createdAt: '2026-11-23T12:05:00Z'
                createdBy: 0d8g38g88vz00mpm4aw6ne0za4
                key: tkt_BMYFK6U7YTUQ4M2YPWRMP3ARGZNYBJOK55OUOLJY
        '409': {$ref: '#/components/responses/Conflict'}
  /api/keys/{id}:
    parameters: [{$ref: '#/components/parameters/KeyId'}]
    delete:
      operationId: endKey
      tags: [Programs]
      summary: Revoke an API key
      description: The key stops working on all nodes within five seconds. Content created with the key is kept.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204':
          description: The API key was revoked.
        '409': {$ref: '#/components/responses/Conflict'}
  /api/keys/{id}/rotate:
    parameters: [{$ref: '#/components/parameters/KeyId'}]
    post:
      operationId: rotateKey
      tags: [Programs]
      summary: Rotate an API key
      description: |
        Generates a new secret for the key. The previous secret remains valid for `overlapSeconds` (one day by default), which
        gives you time to update the integration. Set `overlapSeconds` to 0 to revoke the previous secret immediately, for example
        after a leak.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/KeyRotation'}
            example: {overlapSeconds: 3600}
      responses:
        '200':
          description: The API key, including its new secret.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Key'}
              example:
                id: 0d8g38g88vz00mpm4aw6ne0za4
                name: CI
                scopes: [rules]
                start: tkt_BMYF
                createdAt: '2026-11-23T12:05:00Z'
                createdBy: 0d8g38g88vz00mpm4aw6ne0za4
                key: tkt_BMYFK6U7YTUQ4M2YPWRMP3ARGZNYBJOK55OUOLJY
        '409': {$ref: '#/components/responses/Conflict'}
  /api/credentials/{id}/adopt:
    parameters: [{$ref: '#/components/parameters/CredentialId'}]
    post:
      operationId: adoptCredential
      tags: [Programs]
      summary: Adopt an API key, a webhook or an app
      description: |
        Makes you the holder, which resumes a paused credential. The secret stays the same, so the previous holder may still
        know it. Rotate the credential instead if you do not trust that person. Requires cluster format 12.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204':
          description: You are the holder.
        '409': {$ref: '#/components/responses/Conflict'}
  /api/credentials/{id}/previous-secret:
    parameters: [{$ref: '#/components/parameters/CredentialId'}]
    delete:
      operationId: endPreviousSecret
      tags: [Programs]
      summary: End the previous secret
      description: Ends the overlap after the rotation of an API key or a webhook, so that only the new secret works.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204':
          description: The previous secret no longer works.
        '409': {$ref: '#/components/responses/Conflict'}
components:
  parameters:
    CredentialId:
      name: id
      in: path
      required: true
      description: The ID of an API key, a webhook or an app.
      schema: {$ref: '#/components/schemas/Id'}
      example: 0d8g38g88vz00mpm4aw6ne0za4
    KeyId:
      name: id
      in: path
      required: true
      description: The API key ID.
      schema: {$ref: '#/components/schemas/Id'}
      example: 0d8g38g88vz00mpm4aw6ne0za4
  schemas:
    Scope:
      type: string
      enum: [judge, read, write, moderate, rules, events, spaces]
      description: |
        A permission granted to an API key.
        * `read`, `write`: read and write with the permissions of a regular member.
        * `moderate`: act with moderator permissions.
        * `rules`: upload plugins and change rules.
        * `events`: receive change events.
        * `spaces`: create and change spaces, and manage their members other than operators.
        * `judge`: moderate external content with the Moderation API.
    Key:
      type: object
      required: [id, name, scopes, start, createdAt, createdBy]
      properties:
        id: {$ref: '#/components/schemas/Id', description: 'The ID of the API key, which is also the ID of the account that owns content created with the key.'}
        name: {type: string}
        scopes: {type: array, items: {$ref: '#/components/schemas/Scope'}}
        space: {type: string, description: The slug of the space that the key is restricted to. Omitted for site-wide keys.}
        start: {type: string, description: 'The first characters of the secret, to help you identify the key.'}
        createdAt: {$ref: '#/components/schemas/Time'}
        createdBy: {$ref: '#/components/schemas/Id'}
        expiresAt: {$ref: '#/components/schemas/Time', description: When the key expires. Omitted if it never expires.}
        usedAt: {$ref: '#/components/schemas/Time', description: 'When the key was last used, accurate to one minute. Omitted if it has never been used.'}
        formerEndsAt: {$ref: '#/components/schemas/Time', description: When the previous secret expires after a rotation.}
        holder: {$ref: '#/components/schemas/Id', description: The person who last saw the secret or adopted the credential. Omitted if unknown.}
        paused: {type: boolean, description: 'Whether the credential is paused, because its holder is banned, disabled, deleted or no longer an operator.'}
        pausesAt: {$ref: '#/components/schemas/Time', description: 'When the credential will be paused, if its holder had left before the upgrade to cluster format 12.'}
        key:
          type: string
          pattern: '^tkt_[A-Z2-7]{40}$'
          description: The secret to send as a bearer token. Returned only when the key is created or rotated.
    KeyList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Key'}}
    NewKey:
      type: object
      additionalProperties: false
      required: [name, scopes]
      properties:
        name: {type: string, minLength: 1, maxLength: 60, description: The name of the integration that uses the key.}
        scopes: {type: array, minItems: 1, items: {$ref: '#/components/schemas/Scope'}}
        space: {type: string, description: The slug or ID of the space to restrict the key to. Omit it for a site-wide key.}
        expiresAt: {$ref: '#/components/schemas/Time', description: 'When the key expires. If omitted, the key never expires.'}
    KeyRotation:
      type: object
      additionalProperties: false
      properties:
        overlapSeconds:
          type: integer
          minimum: 0
          maximum: 2592000
          default: 86400
          description: How long the previous secret remains valid, in seconds.
