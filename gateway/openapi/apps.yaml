paths:
  /api/apps:
    get:
      operationId: listApps
      tags: [Programs]
      summary: List single sign-on apps
      description: Returns the apps of the spaces that you operate, oldest first. The list is not paginated.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The apps.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AppList'}
              example:
                items:
                  - id: 000g38g89hy40b75xy2asam56g
                    name: Garden Club
                    claims: [name, email]
                    createdAt: '2026-11-23T12:05:00Z'
                    createdBy: 0d8g38g88vz00mpm4aw6ne0za4
    post:
      operationId: createApp
      tags: [Programs]
      summary: Create a single sign-on app
      description: |
        Registers an app for single sign-on (SSO). For each sign-in, the app's server signs a JWT with its own private key or with
        the secret in this response. Send the JWT to `POST /api/token` as `assertion`.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewApp'}
            example: {name: Garden Club}
      responses:
        '201':
          description: The new app.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/App'}
              example:
                id: 000g38g89hy40b75xy2asam56g
                name: Garden Club
                claims: [name, email]
                createdAt: '2026-11-23T12:05:00Z'
                createdBy: 0d8g38g88vz00mpm4aw6ne0za4
                secret: FVsYyXq0aYkZ3n0Cw1dYt7uJmE5hXo2rPq8sLk4vB9g
        '409': {$ref: '#/components/responses/Conflict'}
  /api/apps/{id}:
    parameters:
      - name: id
        in: path
        required: true
        description: The app ID.
        schema: {$ref: '#/components/schemas/Id'}
        example: 000g38g89hy40b75xy2asam56g
    delete:
      operationId: endApp
      tags: [Programs]
      summary: Revoke a single sign-on app
      description: The app can no longer sign users in. Its users' sessions end within 15 minutes, but their accounts are kept.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204':
          description: The app was revoked.
        '409': {$ref: '#/components/responses/Conflict'}
  /api/apps/{id}/rotate:
    parameters:
      - name: id
        in: path
        required: true
        description: The app ID.
        schema: {$ref: '#/components/schemas/Id'}
        example: 000g38g89hy40b75xy2asam56g
    post:
      operationId: rotateApp
      tags: [Programs]
      summary: Rotate an app's secret
      description: |
        Generates a new shared secret. The previous one stops working at once, and the sessions that it started end within 15
        minutes. An app with a public key has no secret to rotate. Requires cluster format 12.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The app, including its new secret.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/App'}
              example:
                id: 000g38g89hy40b75xy2asam56g
                name: Garden Club
                claims: [name, email]
                createdAt: '2026-11-23T12:05:00Z'
                createdBy: 0d8g38g88vz00mpm4aw6ne0za4
                secret: FVsYyXq0aYkZ3n0Cw1dYt7uJmE5hXo2rPq8sLk4vB9g
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/remove:
    post:
      operationId: removeAppUser
      tags: [Programs]
      summary: Delete a single sign-on user
      description: |
        Lets a single sign-on app delete one of its users, with the same kind of JWT that it uses for sign-in. The effect is the
        same as `DELETE /api/users/me`. Returns 404 if the user has no account, 403 if the account is disabled, and 409 if the
        user is an operator.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AppAssertion'}
            example: {assertion: eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiI3In0.c2lnbmF0dXJl}
      responses:
        '200':
          description: The account was deleted.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Message'}
              example: {message: "Your account was deleted. Your posts and comments stay, under the name “deleted user”."}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    AppAssertion:
      type: object
      required: [assertion]
      additionalProperties: false
      properties:
        assertion: {type: string, description: An unused JWT that the app has signed for the user.}
    App:
      type: object
      required: [id, name, claims, createdAt, createdBy]
      properties:
        id: {$ref: '#/components/schemas/Id', description: The app ID. Use it as the `iss` claim in the app's JWTs.}
        name: {type: string}
        publicKey: {type: string, description: The app's public key in PEM format. Omitted if the app uses a shared secret.}
        claims: {type: array, items: {$ref: '#/components/schemas/AppClaim'}}
        createdAt: {$ref: '#/components/schemas/Time'}
        createdBy: {$ref: '#/components/schemas/Id'}
        space: {type: string, description: The slug of the space that the app belongs to. Omitted for a server-wide app.}
        secret: {type: string, description: The shared secret for signing JWTs with HS256. Returned only when it is created or rotated.}
        holder: {$ref: '#/components/schemas/Id', description: The person who last saw the secret or adopted the credential. Omitted if unknown.}
        paused: {type: boolean, description: 'Whether the credential is paused, because its holder is banned, disabled, deleted or no longer an operator.'}
        pausesAt: {$ref: '#/components/schemas/Time', description: 'When the credential will be paused, if its holder had left before the upgrade to cluster format 12.'}
    AppClaim:
      type: string
      enum: [name, email]
      description: A claim that the app can make about its users, in addition to their identity.
    AppList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/App'}}
    NewApp:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 60}
        publicKey: {type: string, description: 'An Ed25519, RSA or ECDSA public key in PEM format. If omitted, the response includes a shared secret.'}
        claims: {type: array, items: {$ref: '#/components/schemas/AppClaim'}, description: The claims that the app can make. Defaults to both `name` and `email`.}
        space:
          type: string
          description: |
            The slug of a space that you operate. The app's users become members of it, and get the restricted tokens of
            `POST /api/embed/token`. Such an app can claim only `name`.
