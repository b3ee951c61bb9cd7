paths:
  /api/users/signup:
    post:
      operationId: signUp
      tags: [Account]
      summary: Make an account
      description: |
        Makes an account, signs in to it, and sets the session cookie. Programs send `"tokens": true` and get tokens instead.
        All faults of the fields are reported at once. With an `Idempotency-Key` a repeated request answers the same account.
      security: []
      x-body-limit: 262144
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
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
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
            On a server that does not tell whether an address is taken: a mail says how to go on. Nobody is signed in.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Message'}
              example: {message: We have sent you a mail. Open the link in it to go on.}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/users/names:
    get:
      operationId: listNames
      tags: [Account]
      summary: Turn ids of people into names
      description: For apps that show who did what. People whom nobody knows are left out.
      security: [{bearer: []}, {session: []}]
      x-key-scope: read
      parameters:
        - name: ids
          in: query
          required: true
          description: 1 to 100 ids with commas between them.
          schema: {type: string, maxLength: 2699}
          example: 0d8g38g88vz00mpm4aw6ne0za4,06p038g88zm60p8em2bqvgmsng
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: Their names, in the order of the ids.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuthorList'}
              example: {items: [{id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann}, {id: 06p038g88zm60p8em2bqvgmsng, name: Bob}]}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/users/signin:
    post:
      operationId: signIn
      tags: [Account]
      summary: Sign in with a browser
      description: |
        Sets the session cookie. A session ends after 12 hours without use, and after 30 days. A wrong password and an
        unknown address get the same answer. A session that the browser came with ends.
      security: []
      x-body-limit: 262144
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Credentials'}
            example: {email: ann@example.org, password: correct horse battery}
      responses:
        '200':
          description: The user who is signed in now.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Set-Cookie: {$ref: '#/components/headers/SetCookie'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: *ann
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/users/signout:
    post:
      operationId: signOut
      tags: [Account]
      summary: Sign out
      description: Ends the session, or that of the bearer token, on every server within a second. Signing out twice is no fault.
      security: [{}, {bearer: []}, {session: [], csrf: []}]
      x-body-limit: 262144
      responses:
        '200':
          description: Nobody is signed in any more.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Set-Cookie: {$ref: '#/components/headers/SetCookie'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Empty'}
              example: {}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/users/currentuser:
    get:
      operationId: currentUser
      deprecated: true
      tags: [Account]
      summary: Who is signed in, if anybody
      security: [{}, {bearer: []}, {session: []}]
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The user, or null.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CurrentUser'}
              example: {currentUser: *ann}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/users/me:
    get:
      operationId: getMe
      tags: [Account]
      summary: Read your account
      security: [{bearer: []}, {session: []}]
      x-key-scope: read
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The user who asks.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: *ann
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    patch:
      operationId: editMe
      tags: [Account]
      summary: Change your name
      description: What you have written shows the new name.
      security: [{bearer: []}, {session: [], csrf: []}]
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Profile'}
            example: {name: Ann}
      responses:
        '200':
          description: The user with the new name.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: *ann
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    delete:
      operationId: removeMe
      tags: [Account]
      summary: Remove your account
      description: |
        Ends every session. Posts and comments stay, under another name. It cannot be undone. An active suspension passes
        to the next account with the same email address.

        Send your `password`; a wrong one is an error in that field. A single sign-on user sends a new `assertion`
        instead, or no body within 15 minutes of signing in.
      security: [{bearer: []}, {session: [], csrf: []}]
      x-body-limit: 262144
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PasswordProof'}
            example: {password: correct horse battery}
      responses:
        '200':
          description: It is removed.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Set-Cookie: {$ref: '#/components/headers/SetCookie'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Message'}
              example: {message: "Your account was deleted. Your posts and comments stay, under the name “deleted user”."}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/csrf:
    get:
      operationId: getCSRFToken
      tags: [Account]
      summary: Get a token for requests made with the session cookie
      description: For scripts of pages. The token is bound to the session and good as long as that is.
      security: [{bearer: []}, {session: []}]
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The token.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CSRFToken'}
              example: {csrfToken: aGVsbG8td29ybGQtMTIzNHNIdJ6kdHcMj3vYzv0cMMdAnJ2oKz1a9hDPQsUPRzaY}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/users/{id}/roles:
    post:
      operationId: setRoles
      tags: [Operation]
      summary: Set a user's roles
      description: The user gets exactly these roles. They hold at once, also in sessions that run.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-recent-password: true
      x-body-limit: 262144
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
          description: The user with the new roles.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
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
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/users/{id}/disable:
    parameters: [{$ref: '#/components/parameters/UserId'}]
    post:
      operationId: disableUser
      tags: [Operation]
      summary: Disable an account
      description: Ends every session of the user, who can sign in no more. What they wrote stays.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-recent-password: true
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The user.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DisabledUser'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.org, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true, disabled: true}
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
  /api/users/{id}/enable:
    parameters: [{$ref: '#/components/parameters/UserId'}]
    post:
      operationId: enableUser
      tags: [Operation]
      summary: Enable an account
      description: The user can sign in again.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-recent-password: true
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The user.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DisabledUser'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.org, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true, disabled: false}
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
  /api/token:
    post:
      operationId: createToken
      tags: [Tokens]
      summary: Get an access token
      description: |
        Starts a session for a program, by an e-mail address and a password, or continues it, by the refresh token of the last answer. Send the access
        token as `Authorization: Bearer …`. Cookies do not matter here. A program stays signed in as long as it asks for a new token every 30 days,
        unless the operator has set another time.

        A refresh token works once and is replaced by the one in the answer. Within 30 seconds the same one gets the same answer, so that two
        tabs may ask at once; with an `Idempotency-Key` a repeated request gets it until the answer was used. When one comes back later, somebody
        else has a copy, and the session ends.

        OAuth 2.0 libraries can send a form instead, with the `grant_type` `urn:ietf:params:oauth:grant-type:jwt-bearer`
        (RFC 7523) or `refresh_token`. They get tokens and errors in the format of RFC 6749, section 5.
      security: []
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TokenRequest'}
            example: {email: ann@example.org, password: correct horse battery}
      responses:
        '200':
          description: The tokens.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Token'}
              example:
                  accessToken: eyJhbGciOiJFZERTQSIsImtpZCI6ImsxIiwidHlwIjoiYXQrand0In0.eyJpc3MiOiJ0aWNrZXRpbmcifQ.c2lnbmF0dXJl
                  refreshToken: DWgZQiHvwACloiV1t9HfQgi4QZAik7QgAAAAAAAAAAFhbiBleGFtcGxlIG9mIGEgdG9rZW4
                  expiresIn: 900
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/setup:
    post:
      operationId: setUp
      tags: [Operation]
      summary: Make the first operator
      description: By the token of the link that the server prints when it starts and there is no operator. It works once in the life of a server.
      security: []
      x-body-limit: 262144
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewOperator'}
            example: {token: EXAMPLE7TOKEN3OF5THE2LINK, email: ann@example.org, password: correct horse battery, name: Ann}
      responses:
        '201':
          description: The new operator, who is signed in.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Set-Cookie: {$ref: '#/components/headers/SetCookie'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.org, name: Ann, roles: [user, operator], createdAt: '2026-11-23T12:00:00Z', verified: true}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/keys/rotate:
    post:
      operationId: rotateKeys
      tags: [Operation]
      summary: Make a new signing key
      description: 'Sessions go on: what the keys before have signed is accepted while it can live.'
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-recent-password: true
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The new key's name.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyName'}
              example: {kid: k-20261123}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /.well-known/jwks.json:
    get:
      operationId: getKeys
      tags: [Tokens]
      summary: Read the public keys of access tokens
      description: For those who verify access tokens themselves. It may be kept for five minutes; ask again when a token names a key that you do not know.
      security: []
      responses:
        '200':
          description: A JSON Web Key Set (RFC 7517).
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/jwk-set+json:
              schema: {$ref: '#/components/schemas/KeySet'}
              example: {keys: [{kty: OKP, crv: Ed25519, alg: EdDSA, use: sig, kid: k-20261123, x: 11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
components:
  parameters:
    UserId:
      name: id
      in: path
      required: true
      description: The user.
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
        email: {type: string, description: 'One address, such as name@example.org, in ASCII. Case does not matter.'}
        password:
          type: string
          minLength: 8
          maxLength: 256
          description: Any characters. One of the passwords that everybody tries first is refused.
        name: {type: [string, 'null'], maxLength: 60, description: The name that others see. Without one the server makes one up.}
        tokens: {type: [boolean, 'null'], description: 'True for programs: the answer has tokens, and no cookie is set.'}
    Credentials:
      type: object
      required: [email, password]
      additionalProperties: false
      properties:
        email: {type: string}
        password: {type: string}
    User:
      type: object
      required: [id, email, name, roles, createdAt, verified]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        email: {type: string, description: In lower case.}
        name: {type: string, maxLength: 60}
        roles:
          type: array
          uniqueItems: true
          items: {$ref: '#/components/schemas/Role'}
        createdAt: {$ref: '#/components/schemas/Time'}
        verified: {type: boolean, description: The user has shown that the address is theirs.}
        tokens: {$ref: '#/components/schemas/Token', description: Only in the answer to a sign-up that asked for them.}
        suspension: {$ref: '#/components/schemas/Suspension'}
        wantedName: {type: string, description: Another name that waits for a moderator.}
    Role:
      type: string
      enum: [user, moderator, operator]
      description: Everybody is a user. Moderators decide tickets. Operators run the server, and may do what moderators may.
    NewRoles:
      type: object
      required: [roles]
      additionalProperties: false
      properties:
        roles:
          type: array
          items: {$ref: '#/components/schemas/Role'}
          description: All roles that the user shall have; user is always one of them.
    CurrentUser:
      type: object
      required: [currentUser]
      properties:
        currentUser:
          oneOf:
            - {$ref: '#/components/schemas/User'}
            - {type: 'null'}
    CSRFToken:
      type: object
      required: [csrfToken]
      properties:
        csrfToken: {type: string, description: For the header X-CSRF-Token.}
    TokenRequest:
      type: object
      description: An e-mail address and a password, or a refresh token alone, or an assertion alone.
      additionalProperties: false
      properties:
        email: {type: [string, 'null']}
        password: {type: [string, 'null']}
        refreshToken: {type: [string, 'null']}
        assertion: {type: [string, 'null'], description: 'A JWT by which an app signs its user in.'}
    Token:
      type: object
      required: [accessToken, refreshToken, expiresIn]
      properties:
        accessToken: {type: string, description: 'A JWT, signed with EdDSA.'}
        refreshToken: {type: string, description: 'For the next access token. It works once, and again for 30 seconds.'}
        expiresIn: {type: integer, minimum: 1, description: Seconds for which the access token is good.}
    DisabledUser:
      allOf:
        - {$ref: '#/components/schemas/User'}
        - type: object
          required: [disabled]
          properties:
            disabled: {type: boolean, description: The user cannot sign in.}
    NewOperator:
      type: object
      required: [token, email, password]
      additionalProperties: false
      properties:
        token: {type: string, description: What the link says after token=.}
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
              kid: {type: string, description: The name that tokens give in their header.}
              x: {type: string, description: The public key in base64url.}
