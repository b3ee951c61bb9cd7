paths:
  /api/keys:
    get:
      operationId: listKeys
      tags: [Programs]
      summary: List the keys of programs
      description: The oldest first, without the texts that open something. The list is not paged.
      security: [{bearer: [operator]}, {session: [operator]}]
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The keys.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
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
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    post:
      operationId: createKey
      tags: [Programs]
      summary: Let a program in
      description: |
        The answer has the key, and nothing else ever will: keep it as you keep a password. Send it like an access token,
        as `Authorization: Bearer tkt_…`. It works where its scopes say; each operation names its own. What the program
        writes belongs to an account of its own, which has the key's name.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-recent-password: true
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewKey'}
            example: {name: CI, scopes: [rules]}
      responses:
        '201':
          description: The key.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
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
  /api/keys/{id}:
    parameters: [{$ref: '#/components/parameters/KeyId'}]
    delete:
      operationId: endKey
      tags: [Programs]
      summary: End a key
      description: It opens nothing any more, on any node, within five seconds. What its program wrote stays.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-recent-password: true
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204':
          description: It is over.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/keys/{id}/rotate:
    parameters: [{$ref: '#/components/parameters/KeyId'}]
    post:
      operationId: rotateKey
      tags: [Programs]
      summary: Give a key another text
      description: |
        The text before stays good for a day, or as long as you say, so that the program can be changed without haste.
        0 ends it at once, as after a leak.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-recent-password: true
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/KeyRotation'}
            example: {overlapSeconds: 3600}
      responses:
        '200':
          description: The key with its new text.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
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
components:
  parameters:
    KeyId:
      name: id
      in: path
      required: true
      description: The key.
      schema: {$ref: '#/components/schemas/Id'}
      example: 0d8g38g88vz00mpm4aw6ne0za4
  schemas:
    Scope:
      type: string
      enum: [judge, read, write, moderate, rules, events]
      description: |
        `read`, `write`: what any member may. `moderate`: what moderators may. `rules`: upload plugins, change rules.
        `events`: hear of changes. `judge`: have texts judged that are kept elsewhere.
    Key:
      type: object
      required: [id, name, scopes, start, createdAt, createdBy]
      properties:
        id: {$ref: '#/components/schemas/Id', description: 'Of the key, and of the account that writes for the program.'}
        name: {type: string}
        scopes: {type: array, items: {$ref: '#/components/schemas/Scope'}}
        space: {type: string, description: The slug of the space that it is for; left out for the whole site.}
        start: {type: string, description: 'What the key begins with, so that people know it again.'}
        createdAt: {$ref: '#/components/schemas/Time'}
        createdBy: {$ref: '#/components/schemas/Id'}
        expiresAt: {$ref: '#/components/schemas/Time', description: Left out when it never expires.}
        usedAt: {$ref: '#/components/schemas/Time', description: 'Its last use, to the minute; left out: never.'}
        formerEndsAt: {$ref: '#/components/schemas/Time', description: Until when the text is good that it had before.}
        key:
          type: string
          pattern: '^tkt_[A-Z2-7]{40}$'
          description: The text to be sent. Only in the answer that makes it.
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
        name: {type: string, minLength: 1, maxLength: 60, description: What the program is called.}
        scopes: {type: array, minItems: 1, items: {$ref: '#/components/schemas/Scope'}}
        space: {type: string, description: The slug or the id of the only space that the key opens; left out for the whole site.}
        expiresAt: {$ref: '#/components/schemas/Time', description: 'Left out: it never expires.'}
    KeyRotation:
      type: object
      additionalProperties: false
      properties:
        overlapSeconds:
          type: integer
          minimum: 0
          maximum: 2592000
          default: 86400
          description: How long the text before stays good.
