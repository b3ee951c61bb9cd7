paths:
  /api/users/me/password:
    post:
      operationId: setPassword
      tags: [Account]
      summary: Change your password
      description: |
        Ends every session of the user; the one that asks goes on with a new cookie or new tokens. Faults are in the fields `current` and `new`.
      security: [{bearer: []}, {session: [], csrf: []}]
      x-body-limit: 262144
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPassword'}
            example: {current: correct horse battery, new: staple horse correct}
      responses:
        '200':
          description: 'With a session cookie: the user, and a new cookie. With a bearer token: new tokens.'
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Set-Cookie: {$ref: '#/components/headers/SetCookie'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PasswordChanged'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.org, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/users/me/export:
    get:
      operationId: exportMe
      tags: [Account]
      summary: Export your data
      description: Account, sessions, tickets, and all posts and comments in every status, newest first, as a file. What was deleted is not kept.
      security: [{bearer: []}, {session: []}]
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: Everything that is kept about the user.
          headers:
            Stale: {$ref: '#/components/headers/Stale'}
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Content-Disposition: {$ref: '#/components/headers/ContentDisposition'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
              example:
                  exportedAt: '2026-11-23T12:30:00Z'
                  account: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.org, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true}
                  sessions: [{id: 08rg38g89nka0ywx6m5a1qa664, startedAt: '2026-11-23T12:07:00Z', seenAt: '2026-11-23T12:30:00Z', current: true}]
                  tickets: [{id: 026g38g89e8y0wf10f22s1pghm, kind: support, state: open, text: I cannot change my name., createdAt: '2026-11-23T12:05:00Z', opener: 0d8g38g88vz00mpm4aw6ne0za4}]
                  posts: []
                  comments: []
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/users/reset:
    post:
      operationId: askReset
      tags: [Account]
      summary: Ask for a new password
      description: Mails a link that is good for 30 minutes.
      security: []
      x-body-limit: 262144
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Address'}
            example: {email: ann@example.org}
      responses:
        '202':
          description: The same, whether there is such an account or not.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Message'}
              example: {message: "If there is an account with this address, an e-mail with a link is on its way."}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/users/reset/confirm:
    post:
      operationId: confirmReset
      tags: [Account]
      summary: Set a new password by a mailed link
      description: The token is the link's. Every session of the user ends, and the address counts as verified. A token works once.
      security: []
      x-body-limit: 262144
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ResetProof'}
            example: {token: DWgZQiHvwACloiV1t9HfQm9ycm93ZWQgdG9rZW4gZm9yIGFuIGV4YW1wbGUgMTIz, password: staple horse correct}
      responses:
        '200':
          description: The user. Nobody is signed in by this.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.org, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/users/me/email:
    post:
      operationId: changeEmail
      tags: [Account]
      summary: Change your e-mail address
      description: |
        Mails a link to the new address, which is good for a day. Until it is opened the account keeps the old one.
      security: [{bearer: []}, {session: [], csrf: []}]
      x-body-limit: 262144
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewEmail'}
            example: {email: ann@example.net, password: correct horse battery}
      responses:
        '202':
          description: A mail is on its way.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Message'}
              example: {message: An e-mail with a link is on its way to the new address.}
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
  /api/users/email/confirm:
    post:
      operationId: confirmEmail
      tags: [Account]
      summary: Confirm a new address by a mailed link
      description: |
        The token is the link's. The old address hears of the change, and can undo it for a week.
      security: []
      x-body-limit: 262144
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VerifyProof'}
            example: {token: DWgZQiHvwACloiV1t9HfQm9ycm93ZWQgdG9rZW4gZm9yIGFuIGV4YW1wbGUgMTIz}
      responses:
        '200':
          description: The user, with the new address.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.net, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/users/email/undo:
    post:
      operationId: undoEmail
      tags: [Account]
      summary: Take an account back by a mailed link
      description: |
        The account gets its old address back, and a new password. Every session ends.
      security: []
      x-body-limit: 262144
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ResetProof'}
            example: {token: DWgZQiHvwACloiV1t9HfQm9ycm93ZWQgdG9rZW4gZm9yIGFuIGV4YW1wbGUgMTIz, password: staple horse correct}
      responses:
        '200':
          description: The user, with the old address. Nobody is signed in by this.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.net, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/users/verify:
    post:
      operationId: askVerification
      tags: [Account]
      summary: Ask for a link that verifies your address
      description: Mails a link that is good for a day. On a server without a mail system this is 503.
      security: [{bearer: []}, {session: [], csrf: []}]
      x-body-limit: 262144
      responses:
        '202':
          description: A mail is on its way, unless the address is verified already.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Message'}
              example: {message: "An e-mail with a link is on its way, unless your address is already confirmed."}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/users/verify/confirm:
    post:
      operationId: confirmVerification
      tags: [Account]
      summary: Verify an address by a mailed link
      security: []
      x-body-limit: 262144
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VerifyProof'}
            example: {token: DWgZQiHvwACloiV1t9HfQm9ycm93ZWQgdG9rZW4gZm9yIGFuIGV4YW1wbGUgMTIz}
      responses:
        '200':
          description: The user.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.org, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
components:
  headers:
    ContentDisposition:
      description: Suggests a file name.
      schema: {type: string}
      example: attachment; filename="ticketing-export.json"
  schemas:
    Profile:
      type: object
      required: [name]
      additionalProperties: false
      properties:
        name: {type: string, minLength: 1, maxLength: 60, description: The name that others see.}
    PasswordProof:
      type: object
      additionalProperties: false
      properties:
        password: {type: [string, 'null'], description: 'Your password, as proof that it is you.'}
        assertion: {type: [string, 'null'], description: 'An unused JWT from your single sign-on app, instead of a password.'}
    NewEmail:
      type: object
      required: [email, password]
      additionalProperties: false
      properties:
        email: {type: string}
        password: {type: string, description: The password that you have.}
    NewPassword:
      type: object
      required: [current, new]
      additionalProperties: false
      properties:
        current: {type: string, description: The password that you have.}
        new: {type: string, minLength: 8, maxLength: 256}
    PasswordChanged:
      oneOf:
        - {$ref: '#/components/schemas/User'}
        - {$ref: '#/components/schemas/Token'}
    Address:
      type: object
      required: [email]
      additionalProperties: false
      properties:
        email: {type: string}
    ResetProof:
      type: object
      required: [token, password]
      additionalProperties: false
      properties:
        token: {type: string, description: What the link says after token=.}
        password: {type: string, minLength: 8, maxLength: 256}
    VerifyProof:
      type: object
      required: [token]
      additionalProperties: false
      properties:
        token: {type: string, description: What the link says after token=.}
    Message:
      type: object
      required: [message]
      properties:
        message: {type: string, description: A sentence for people.}
    Export:
      type: object
      required: [exportedAt, account, sessions, tickets, posts, comments]
      properties:
        exportedAt: {$ref: '#/components/schemas/Time'}
        account: {$ref: '#/components/schemas/User'}
        sessions:
          type: array
          items: {$ref: '#/components/schemas/Session'}
        tickets:
          type: array
          items: {$ref: '#/components/schemas/Ticket'}
        messages:
          type: array
          description: Your own messages in those tickets, after the opening text.
          items:
            type: object
            required: [ticket, at, text]
            properties:
              ticket: {$ref: '#/components/schemas/Id'}
              at: {$ref: '#/components/schemas/Time'}
              text: {type: string}
        spaces:
          type: object
          additionalProperties: {type: string}
          description: The role in each space that the account is a member of, by its slug.
        posts:
          type: array
          items: {$ref: '#/components/schemas/Post'}
        comments:
          type: array
          items: {$ref: '#/components/schemas/Comment'}
