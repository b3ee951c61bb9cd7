paths:
  /api/users/signup:
    post:
      operationId: signUp
      tags: [Account]
      summary: Create an account
      description: |
        Creates an account, signs the user in and sets the session cookie. API clients can send `"tokens": true` to receive tokens
        instead. All validation errors are reported together. A retry with the same `Idempotency-Key` returns the same account.
        If sign-ups are closed, or need an invitation that the request lacks, the response is 403.

        If the address belongs to an imported account that nobody has claimed, the other fields are ignored, and its owner is
        emailed a token for `POST /api/users/reset/confirm`.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewAccount'}
            example: {email: ann@example.org, password: correct horse battery, name: Ann}
      responses:
        '201':
          description: The new account.
          headers:
            Set-Cookie: {$ref: '#/components/headers/SetCookie'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: &ann
                id: 0d8g38g88vz00mpm4aw6ne0za4
                email: ann@example.org
                name: Ann
                roles: [user]
                createdAt: '2026-11-23T12:00:00Z'
                verified: true
        '202':
          description: |
            Returned if the server is configured not to reveal whether an email address is registered, or if the address has an
            unclaimed account. The user receives an email with the next steps and is not signed in.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Message'}
              example: {message: Check your email. We sent a link to this address.}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/names:
    get:
      operationId: listNames
      tags: [Account]
      summary: Look up display names
      description: Returns the display names for a list of user IDs, for example to show who performed an action. Unknown IDs are omitted, as are accounts that exist only in private spaces that you cannot read.
      parameters:
        - name: ids
          in: query
          required: true
          description: A comma-separated list of 1 to 100 user IDs.
          schema: {type: string, maxLength: 2699}
          example: 0d8g38g88vz00mpm4aw6ne0za4,06p038g88zm60p8em2bqvgmsng
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The display names, in the order of the requested IDs.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuthorList'}
              example: {items: [{id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann}, {id: 06p038g88zm60p8em2bqvgmsng, name: Bob}]}
        '304': {$ref: '#/components/responses/NotModified'}
  /api/users/signin:
    post:
      operationId: signIn
      tags: [Account]
      summary: Sign in with a browser
      description: |
        Starts a session and sets the session cookie, revoking any session that the browser already has. A session expires after
        12 hours of inactivity, or after 30 days at most. A wrong password and an unknown email address return the same response.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Credentials'}
            example: {email: ann@example.org, password: correct horse battery}
      responses:
        '200':
          description: The signed-in user.
          headers:
            Set-Cookie: {$ref: '#/components/headers/SetCookie'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: *ann
        '401': {$ref: '#/components/responses/Unauthorized'}
  /api/users/signout:
    post:
      operationId: signOut
      tags: [Account]
      summary: Sign out
      description: Revokes the session of the cookie or bearer token. Takes effect on all nodes within one second. Signing out twice is not an error.
      responses:
        '200':
          description: The user is signed out.
          headers:
            Set-Cookie: {$ref: '#/components/headers/SetCookie'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Empty'}
              example: {}
  /api/users/me:
    get:
      operationId: getMe
      tags: [Account]
      summary: Get your account
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The authenticated user.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: *ann
    patch:
      operationId: editMe
      tags: [Account]
      summary: Change your display name
      description: The new name also appears on content that you have already written.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Profile'}
            example: {name: Ann}
      responses:
        '200':
          description: The updated user.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: *ann
    delete:
      operationId: removeMe
      tags: [Account]
      summary: Delete your account
      description: |
        Deletes your account and revokes all your sessions. Your posts and comments remain with their images, under a
        placeholder name. Deletion cannot be undone. An active suspension carries over to the next account with the same
        email address.

        Confirm with your `password`; a wrong password returns an error on that field. Single sign-on users send a new `assertion`
        instead, or omit the body within 15 minutes of signing in.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PasswordProof'}
            example: {password: correct horse battery}
      responses:
        '200':
          description: The account was deleted.
          headers:
            Set-Cookie: {$ref: '#/components/headers/SetCookie'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Message'}
              example: {message: "Your account was deleted. Your posts and comments stay, under the name “deleted user”."}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/csrf:
    get:
      operationId: getCSRFToken
      tags: [Account]
      summary: Get a CSRF token
      description: Returns the token that browser scripts must send with state-changing requests that use the session cookie. The token is bound to the session and is valid until the session ends.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The CSRF token.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CSRFToken'}
              example: {csrfToken: aGVsbG8td29ybGQtMTIzNHNIdJ6kdHcMj3vYzv0cMMdAnJ2oKz1a9hDPQsUPRzaY}
  /api/users/{id}/roles:
    post:
      operationId: setRoles
      tags: [Operation]
      summary: Set a user's roles
      description: Replaces the user's roles. The change takes effect immediately, including in active sessions.
      parameters:
        - {$ref: '#/components/parameters/UserId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewRoles'}
            example: {roles: [moderator]}
      responses:
        '200':
          description: The updated user.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example:
                id: 0d8g38g88vz00mpm4aw6ne0za4
                email: ann@example.org
                name: Ann
                roles: [user, moderator]
                createdAt: '2026-11-23T12:00:00Z'
                verified: true
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/{id}/disable:
    parameters: [{$ref: '#/components/parameters/UserId'}]
    post:
      operationId: disableUser
      tags: [Operation]
      summary: Disable an account
      description: Revokes all the user's sessions and prevents the user from signing in. The user's content is kept.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The user.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DisabledUser'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.org, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true, disabled: true}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/{id}/enable:
    parameters: [{$ref: '#/components/parameters/UserId'}]
    post:
      operationId: enableUser
      tags: [Operation]
      summary: Enable an account
      description: Allows a disabled user to sign in again.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The user.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DisabledUser'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.org, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true, disabled: false}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/token:
    post:
      operationId: createToken
      tags: [Tokens]
      summary: Create an access token
      description: |
        Starts a session for an API client with an email address and a password, or continues a session with the most recent
        refresh token. Send the access token as `Authorization: Bearer …`. This operation ignores cookies. A client stays signed
        in as long as it refreshes its token at least every 30 days; the operator can change this period.

        If the account uses two-factor authentication, a password without a `code` fails with `second_factor_required`, and a
        wrong or used code with `second_factor_invalid`. Refreshing needs no code.

        Refresh tokens rotate: each can be used once and is replaced by the refresh token in the response. Reusing a refresh token
        within 30 seconds returns the same response, so two browser tabs can refresh at the same time. With an `Idempotency-Key`,
        a retry returns the same response until the new tokens have been used. Any later reuse is treated as token theft and
        revokes the session.

        A sign-in with a password or a JWT that is retried with the same `Idempotency-Key` gets tokens for the same session, for
        five minutes or until the first refresh. After that, it counts as a new sign-in, so a used code or JWT is refused.

        OAuth 2.0 libraries can send a form-encoded body instead, with `grant_type` set to
        `urn:ietf:params:oauth:grant-type:jwt-bearer` (RFC 7523), `urn:ietf:params:oauth:grant-type:device_code`
        (RFC 8628) or `refresh_token`. Tokens and errors are then returned in the format of RFC 6749, section 5.
        The extension `x-form-encoded` describes this variant, with `OAuthTokenRequest`, `OAuthToken` and `OAuthError`.
      # OpenAPI cannot tie a response to the request's media type. A union of both variants would change the types of
      # generated clients, which only send JSON.
      x-form-encoded:
        requestBody:
          required: true
          content:
            application/x-www-form-urlencoded:
              schema: {$ref: '#/components/schemas/OAuthTokenRequest'}
        responses:
          '200':
            content:
              application/json:
                schema: {$ref: '#/components/schemas/OAuthToken'}
          '400':
            content:
              application/json:
                schema: {$ref: '#/components/schemas/OAuthError'}
              application/problem+json:
                schema: {$ref: '#/components/schemas/Problem'}
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TokenRequest'}
            example: {email: ann@example.org, password: correct horse battery}
      responses:
        '200':
          description: The access token and the refresh token.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Token'}
              example:
                  accessToken: eyJhbGciOiJFZERTQSIsImtpZCI6ImsxIiwidHlwIjoiYXQrand0In0.eyJpc3MiOiJ0aWNrZXRpbmcifQ.c2lnbmF0dXJl
                  refreshToken: DWgZQiHvwACloiV1t9HfQgi4QZAik7QgAAAAAAAAAAFhbiBleGFtcGxlIG9mIGEgdG9rZW4
                  expiresIn: 900
        '401': {$ref: '#/components/responses/Unauthorized'}
  /api/setup:
    post:
      operationId: setUp
      tags: [Operation]
      summary: Create the first operator
      description: Requires the token from the setup link, which the server prints at startup if it has no operator. Setup can be completed only once per server.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewOperator'}
            example: {token: EXAMPLE7TOKEN3OF5THE2LINK, email: ann@example.org, password: correct horse battery, name: Ann}
      responses:
        '201':
          description: The new operator, now signed in.
          headers:
            Set-Cookie: {$ref: '#/components/headers/SetCookie'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.org, name: Ann, roles: [user, operator], createdAt: '2026-11-23T12:00:00Z', verified: true}
  /api/keys/rotate:
    post:
      operationId: rotateKeys
      tags: [Operation]
      summary: Rotate the signing key
      description: Creates a new signing key. Existing sessions continue, because tokens signed with previous keys are accepted until they expire.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The ID of the new signing key.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyName'}
              example: {kid: k-20261123}
        '409': {$ref: '#/components/responses/Conflict'}
  /.well-known/jwks.json:
    get:
      operationId: getKeys
      tags: [Tokens]
      summary: List public signing keys
      description: Returns the public keys for verifying access tokens. You can cache the response for five minutes. Fetch it again if a token has an unknown key ID.
      responses:
        '200':
          description: A JSON Web Key Set (RFC 7517).
          content:
            application/jwk-set+json:
              schema: {$ref: '#/components/schemas/KeySet'}
              example: {keys: [{kty: OKP, crv: Ed25519, alg: EdDSA, use: sig, kid: k-20261123, x: 11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo}]}
        '429': {$ref: '#/components/responses/RateLimited'}
        '503': {$ref: '#/components/responses/Unavailable'}
components:
  parameters:
    UserId:
      name: id
      in: path
      required: true
      description: The user ID.
      schema: {$ref: '#/components/schemas/Id'}
      example: 0d8g38g88vz00mpm4aw6ne0za4
  schemas:
    AuthorList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          maxItems: 100
          items: {$ref: '#/components/schemas/Author'}
    NewAccount:
      type: object
      required: [email, password]
      additionalProperties: false
      properties:
        email: {type: string, description: 'A single ASCII email address, such as name@example.org. Case-insensitive.'}
        password:
          type: string
          minLength: 8
          maxLength: 256
          description: Can contain any characters. Commonly used passwords are rejected.
        name: {type: [string, 'null'], maxLength: 60, description: 'The public display name. If omitted, the server generates a name.'}
        handle: {type: [string, 'null'], maxLength: 30, description: 'The handle. If omitted, the server derives one from the name.'}
        invitation: {type: [string, 'null'], description: 'An invitation''s link, or its token.'}
        message: {type: [string, 'null'], maxLength: 500, description: 'For the moderators, if sign-ups need approval.'}
        altcha: {type: [string, 'null'], description: 'A solved challenge, as base64 of the JSON `{challenge, solution: {counter, derivedKey}}`.'}
        tokens: {type: [boolean, 'null'], description: Set to true to receive tokens in the response instead of a session cookie. Intended for API clients.}
    Credentials:
      type: object
      required: [email, password]
      additionalProperties: false
      properties:
        email: {type: string}
        password: {type: string}
        code: {type: [string, 'null'], description: 'A TOTP or recovery code, if the account uses two-factor authentication.'}
    User:
      type: object
      required: [id, email, name, roles, createdAt, verified]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        email: {type: string, description: 'The email address, in lowercase.'}
        handle: {$ref: '#/components/schemas/Handle'}
        name: {type: string, maxLength: 60}
        roles:
          type: array
          uniqueItems: true
          items: {$ref: '#/components/schemas/Role'}
        createdAt: {$ref: '#/components/schemas/Time'}
        verified: {type: boolean, description: Whether the user has verified the email address.}
        bio: {type: string, maxLength: 300, description: The text on the user's profile.}
        staffRightsWithheld:
          type: boolean
          description: Whether the user has staff roles that this session cannot use without a second factor. Returned only by `GET /api/users/me`.
        tokens: {$ref: '#/components/schemas/Token', description: Returned only by a sign-up request that sets `tokens` to true.}
        suspension: {$ref: '#/components/schemas/Suspension'}
        approval: {type: string, enum: [pending, rejected], description: Set while the sign-up is not approved. The account cannot post or report.}
        wantedName: {type: string, description: A requested display name that is waiting for moderator review.}
        picture: {$ref: '#/components/schemas/Id', description: 'The profile picture, which is served at `/images/{id}/thumbnail`.'}
        pendingBio: {type: string, description: A bio that is waiting for moderator review.}
        pendingPicture: {$ref: '#/components/schemas/Id', description: 'A profile picture that is waiting for moderator review.'}
    Handle:
      type: string
      description: >-
        A unique, case-insensitive name for mentions and profile links. Deleted accounts have none, and neither do
        accounts in a cluster whose format is below 6.
      minLength: 2
      maxLength: 30
      pattern: '^[A-Za-z0-9]+([_-][A-Za-z0-9]+)*$'
    Role:
      type: string
      enum: [user, moderator, operator]
      description: Every account has the `user` role. Moderators decide tickets. Operators administer the server and have all moderator permissions.
    NewRoles:
      type: object
      required: [roles]
      additionalProperties: false
      properties:
        roles:
          type: array
          items: {$ref: '#/components/schemas/Role'}
          description: The complete set of roles for the user. The `user` role is always included.
    CSRFToken:
      type: object
      required: [csrfToken]
      properties:
        csrfToken: {type: string, description: The value to send in the `X-CSRF-Token` header.}
    OAuthTokenRequest:
      type: object
      description: A token request of RFC 6749. Other parameters, such as `client_id` and `scope`, are ignored.
      required: [grant_type]
      properties:
        grant_type:
          type: string
          enum: ['urn:ietf:params:oauth:grant-type:jwt-bearer', 'urn:ietf:params:oauth:grant-type:device_code', refresh_token]
        assertion: {type: string, description: The JWT of a `jwt-bearer` grant.}
        device_code: {type: string, description: The code of a `device_code` grant.}
        refresh_token: {type: string, description: The token of a `refresh_token` grant.}
    OAuthToken:
      type: object
      description: The response to a form-encoded token request.
      required: [access_token, token_type, expires_in, refresh_token]
      properties:
        access_token: {type: string}
        token_type: {type: string, enum: [Bearer]}
        expires_in: {type: integer, minimum: 1, description: 'The lifetime of the access token, in seconds.'}
        refresh_token: {type: string}
    OAuthError:
      type: object
      description: The refusal of a form-encoded token request.
      required: [error, error_description]
      properties:
        error: {type: string, description: 'A code of RFC 6749 or RFC 8628, such as `invalid_grant` or `authorization_pending`.'}
        error_description: {type: string}
    TokenRequest:
      type: object
      description: 'Provide exactly one type of credential: `email` and `password`, `refreshToken`, or `assertion`.'
      additionalProperties: false
      properties:
        email: {type: [string, 'null']}
        password: {type: [string, 'null']}
        code: {type: [string, 'null'], description: 'A TOTP or recovery code, if the account uses two-factor authentication.'}
        refreshToken: {type: [string, 'null']}
        assertion: {type: [string, 'null'], description: A JWT that a single sign-on app has signed for the user.}
    Token:
      type: object
      required: [accessToken, refreshToken, expiresIn]
      properties:
        accessToken: {type: string, description: A JWT signed with EdDSA.}
        refreshToken: {type: string, description: 'The token to exchange for the next access token. It can be used once, with a 30-second grace period for reuse.'}
        expiresIn: {type: integer, minimum: 1, description: 'The lifetime of the access token, in seconds.'}
    DisabledUser:
      allOf:
        - {$ref: '#/components/schemas/User'}
        - type: object
          required: [disabled]
          properties:
            disabled: {type: boolean, description: Whether the account is disabled. Disabled users cannot sign in.}
    NewOperator:
      type: object
      required: [token, email, password]
      additionalProperties: false
      properties:
        token: {type: string, description: The value of the `token` parameter in the setup link.}
        email: {type: string}
        password: {type: string, minLength: 8, maxLength: 256}
        name: {type: [string, 'null'], maxLength: 60}
    KeyName:
      type: object
      required: [kid]
      properties:
        kid: {type: string}
    KeySet:
      type: object
      required: [keys]
      properties:
        keys:
          type: array
          items:
            type: object
            required: [kty, crv, alg, use, kid, x]
            properties:
              kty: {type: string, enum: [OKP]}
              crv: {type: string, enum: [Ed25519]}
              alg: {type: string, enum: [EdDSA]}
              use: {type: string, enum: [sig]}
              kid: {type: string, description: 'The key ID, which matches `kid` in the token header.'}
              x: {type: string, description: 'The public key, base64url-encoded.'}
