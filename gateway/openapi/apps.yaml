paths:
  /api/apps:
    get:
      operationId: listApps
      tags: [Programs]
      summary: List the apps that sign their users in
      description: The oldest first. The list is not paged.
      security: [{bearer: [operator]}, {session: [operator]}]
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The apps.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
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
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    post:
      operationId: createApp
      tags: [Programs]
      summary: Let an app sign its users in
      description: |
        The app's server signs a JWT for each sign-in, with its own key or with the secret in this answer, and
        `POST /api/token` takes it as `assertion`.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-recent-password: true
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewApp'}
            example: {name: Garden Club}
      responses:
        '201':
          description: The app.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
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
  /api/apps/{id}:
    parameters:
      - name: id
        in: path
        required: true
        description: The app.
        schema: {$ref: '#/components/schemas/Id'}
        example: 000g38g89hy40b75xy2asam56g
    delete:
      operationId: endApp
      tags: [Programs]
      summary: Let an app sign in nobody any more
      description: Its users' sessions end within 15 minutes. Their accounts stay.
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
  /api/users/remove:
    post:
      operationId: removeAppUser
      tags: [Programs]
      summary: Delete the account of an app's user
      description: |
        A single sign-on app deletes one of its users with the same kind of JWT that signs the user in. The effect is that
        of `DELETE /api/users/me`. A user without an account is 404, a disabled account is 403, and an operator's is 409.
      security: []
      x-body-limit: 262144
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AppAssertion'}
            example: {assertion: eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiI3In0.c2lnbmF0dXJl}
      responses:
        '200':
          description: The account is deleted.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Message'}
              example: {message: "Your account was deleted. Your posts and comments stay, under the name “deleted user”."}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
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
        id: {$ref: '#/components/schemas/Id', description: The `iss` of its assertions.}
        name: {type: string}
        publicKey: {type: string, description: 'In PEM; left out when it has a secret.'}
        claims: {type: array, items: {$ref: '#/components/schemas/AppClaim'}}
        createdAt: {$ref: '#/components/schemas/Time'}
        createdBy: {$ref: '#/components/schemas/Id'}
        secret: {type: string, description: 'What it signs with, by HS256. Only in the answer that makes it.'}
    AppClaim:
      type: string
      enum: [name, email]
      description: What an app may say about its users, beside who they are.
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
        publicKey: {type: string, description: 'In PEM: Ed25519, RSA or ECDSA. Left out: the answer has a secret.'}
        claims: {type: array, items: {$ref: '#/components/schemas/AppClaim'}, description: 'Left out: both.'}
