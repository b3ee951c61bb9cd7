paths:
  /api/users/me/password:
    post:
      operationId: setPassword
      tags: [Account]
      summary: Change your password
      description: |
        Changes your password and revokes all your sessions. The caller stays signed in with a new cookie or new tokens.
        Validation errors are reported on the `current` and `new` fields.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPassword'}
            example: {current: correct horse battery, new: staple horse correct}
      responses:
        '200':
          description: The user and a new cookie if the request used a session cookie, or new tokens if it used a bearer token.
          headers:
            Set-Cookie: {$ref: '#/components/headers/SetCookie'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PasswordChanged'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.org, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true}
    delete:
      operationId: removePassword
      tags: [Account]
      summary: Remove your password
      description: |
        Needs a sign-in or reauthentication in the last 15 minutes. Returns 409 unless you have a passkey or a linked identity.
      responses:
        '204':
          description: The password was removed.
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/me/export:
    get:
      operationId: exportMe
      tags: [Account]
      summary: Export your data
      description: Returns a file with your account, sessions, tickets, and all your posts and comments in any status, newest first, with their images. Deleted content is not retained.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: All data stored about the user.
          headers:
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
  /api/users/reset:
    post:
      operationId: askReset
      tags: [Account]
      summary: Request a password reset
      description: Emails a password reset link that is valid for 30 minutes.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Address'}
            example: {email: ann@example.org}
      responses:
        '202':
          description: The request was accepted. The response is the same whether or not the account exists.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Message'}
              example: {message: "If an account exists for this email address, we have sent it a password reset link."}
  /api/users/reset/confirm:
    post:
      operationId: confirmReset
      tags: [Account]
      summary: Reset a password
      description: Sets a new password using the token from a password reset link. Revokes all the user's sessions and marks the email address as verified. Each token can be used once.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ResetProof'}
            example: {token: DWgZQiHvwACloiV1t9HfQm9ycm93ZWQgdG9rZW4gZm9yIGFuIGV4YW1wbGUgMTIz, password: staple horse correct}
      responses:
        '200':
          description: The user. This operation does not sign the user in.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.org, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true}
        '404': {$ref: '#/components/responses/NotFound'}
  /api/users/me/email:
    post:
      operationId: changeEmail
      tags: [Account]
      summary: Change your email address
      description: |
        Sends a confirmation link to the new address. The link is valid for one day. The account keeps its current address until
        the change is confirmed.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewEmail'}
            example: {email: ann@example.net, password: correct horse battery}
      responses:
        '202':
          description: The confirmation email is being sent.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Message'}
              example: {message: We sent a confirmation link to your new email address.}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/email/confirm:
    post:
      operationId: confirmEmail
      tags: [Account]
      summary: Confirm an email change
      description: |
        Confirms the new address using the token from the confirmation link. The server notifies the previous address, whose owner
        can undo the change for one week.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VerifyProof'}
            example: {token: DWgZQiHvwACloiV1t9HfQm9ycm93ZWQgdG9rZW4gZm9yIGFuIGV4YW1wbGUgMTIz}
      responses:
        '200':
          description: The user, with the new email address.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.net, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/email/undo:
    post:
      operationId: undoEmail
      tags: [Account]
      summary: Undo an email change
      description: |
        Recovers an account using the token from the link sent to its previous address. Restores that address, sets a new password
        and revokes all sessions.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ResetProof'}
            example: {token: DWgZQiHvwACloiV1t9HfQm9ycm93ZWQgdG9rZW4gZm9yIGFuIGV4YW1wbGUgMTIz, password: staple horse correct}
      responses:
        '200':
          description: The user, with the previous email address. This operation does not sign the user in.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.net, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/verify:
    post:
      operationId: askVerification
      tags: [Account]
      summary: Request a verification email
      description: Emails a verification link that is valid for one day. Returns 503 if the server is not configured to send email.
      responses:
        '202':
          description: The verification email is being sent, unless the address is already verified.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Message'}
              example: {message: "If your email address is not verified yet, we have sent you a verification link."}
  /api/users/verify/confirm:
    post:
      operationId: confirmVerification
      tags: [Account]
      summary: Verify an email address
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VerifyProof'}
            example: {token: DWgZQiHvwACloiV1t9HfQm9ycm93ZWQgdG9rZW4gZm9yIGFuIGV4YW1wbGUgMTIz}
      responses:
        '200':
          description: The user.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.org, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true}
        '404': {$ref: '#/components/responses/NotFound'}
components:
  headers:
    ContentDisposition:
      description: The suggested file name for the download.
      schema: {type: string}
      example: attachment; filename="ticketing-export.json"
  schemas:
    Profile:
      type: object
      required: [name]
      additionalProperties: false
      properties:
        name: {type: string, minLength: 1, maxLength: 60, description: The public display name.}
    PasswordProof:
      type: object
      additionalProperties: false
      properties:
        password: {type: [string, 'null'], description: 'Your current password, to confirm your identity.'}
        code: {type: [string, 'null'], description: 'A TOTP or recovery code, instead of a password.'}
        assertion: {type: [string, 'null'], description: 'An unused JWT from your single sign-on app, instead of a password.'}
    NewEmail:
      type: object
      required: [email]
      additionalProperties: false
      properties:
        email: {type: string}
        password: {type: [string, 'null'], description: Your current password. Optional for 15 minutes after you reauthenticate.}
    NewPassword:
      type: object
      required: [new]
      additionalProperties: false
      properties:
        current: {type: [string, 'null'], description: Your current password. Optional for 15 minutes after you reauthenticate.}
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
        token: {type: string, description: The value of the `token` parameter in the emailed link.}
        password: {type: string, minLength: 8, maxLength: 256}
    VerifyProof:
      type: object
      required: [token]
      additionalProperties: false
      properties:
        token: {type: string, description: The value of the `token` parameter in the emailed link.}
    Message:
      type: object
      required: [message]
      properties:
        message: {type: string, description: A human-readable message.}
    Export:
      type: object
      required: [exportedAt, account, sessions, tickets, posts, comments]
      properties:
        exportedAt: {$ref: '#/components/schemas/Time'}
        emailSettings: {$ref: '#/components/schemas/EmailSettings'}
        follows:
          type: array
          items: {$ref: '#/components/schemas/Follow'}
        account: {$ref: '#/components/schemas/User'}
        sessions:
          type: array
          items: {$ref: '#/components/schemas/Session'}
        tickets:
          type: array
          items: {$ref: '#/components/schemas/Ticket'}
        images:
          type: array
          description: Your profile picture, and the images of your posts and comments.
          items: {$ref: '#/components/schemas/RecordImage'}
        likes:
          type: array
          description: Your likes. A like without `commentId` is of the post.
          items:
            type: object
            required: [postId, createdAt]
            properties:
              postId: {$ref: '#/components/schemas/Id'}
              commentId: {$ref: '#/components/schemas/Id'}
              createdAt: {$ref: '#/components/schemas/Time'}
        identities:
          type: array
          description: Your linked accounts at OpenID Connect providers.
          items: {$ref: '#/components/schemas/LinkedIdentity'}
        passkeys:
          type: array
          items: {$ref: '#/components/schemas/Passkey'}
        sanctions:
          type: array
          items: {$ref: '#/components/schemas/Sanction'}
        links: {type: array, items: {$ref: '#/components/schemas/LinkUse'}}
        bookmarks:
          type: array
          items: {$ref: '#/components/schemas/ExportedBookmark'}
        muted:
          type: array
          items: {$ref: '#/components/schemas/Author'}
        messages:
          type: array
          description: Your messages in the exported tickets, excluding each ticket's opening message.
          items:
            type: object
            required: [ticket, at, text]
            properties:
              ticket: {$ref: '#/components/schemas/Id'}
              at: {$ref: '#/components/schemas/Time'}
              text: {type: string}
        readMarkers:
          type: array
          items: {$ref: '#/components/schemas/ThreadRead'}
        spaces:
          type: object
          additionalProperties: {type: string}
          description: Your role in each space that you are a member of, keyed by space slug.
        posts:
          type: array
          items: {$ref: '#/components/schemas/Post'}
        comments:
          type: array
          items: {$ref: '#/components/schemas/Comment'}
