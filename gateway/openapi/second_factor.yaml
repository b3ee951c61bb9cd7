paths:
  /api/users/me/totp:
    post:
      operationId: beginTOTP
      tags: [Account]
      summary: Set up an authenticator app
      description: |
        Creates a TOTP secret (RFC 6238: SHA-1, six digits, 30 seconds). It has no effect until you confirm it, which you
        must do within 30 minutes. An authenticator app that is already set up keeps working until then.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FactorProof'}
            example: {password: correct horse battery}
      responses:
        '200':
          description: The secret. It cannot be retrieved again.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TOTPSetup'}
              example:
                secret: MFXCAZLYMFWXA3DFEBZWKY3SMV2CCIJB
                uri: otpauth://totp/Example:ann@example.org?issuer=Example&secret=MFXCAZLYMFWXA3DFEBZWKY3SMV2CCIJB
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: removeTOTP
      tags: [Account]
      summary: Remove your authenticator app
      description: If you have no other second factor, this also deletes your recovery codes.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FactorProof'}
            example: {password: correct horse battery}
      responses:
        '204':
          description: The authenticator app was removed.
          headers:
            Set-Cookie: {$ref: '#/components/headers/SetCookie'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/me/totp/confirm:
    post:
      operationId: confirmTOTP
      tags: [Account]
      summary: Confirm an authenticator app
      description: |
        Turns on two-factor authentication and replaces your recovery codes. From now on, signing in with your password
        also requires a `code`. The code that you send here is used up. Your sessions continue.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TOTPCode'}
            example: {code: '492039'}
      responses:
        '200':
          description: The new recovery codes. They cannot be retrieved again.
          headers:
            Set-Cookie: {$ref: '#/components/headers/SetCookie'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecoveryCodes'}
              example: {recoveryCodes: [7k2m9q-x4tb0e-hn5w3r-c8dz1v, p6fj0a-2yg7sk-m3e9xt-b5qh4n]}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/me/recovery-codes:
    post:
      operationId: replaceRecoveryCodes
      tags: [Account]
      summary: Replace your recovery codes
      description: Creates ten single-use recovery codes. The previous ones stop working.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FactorProof'}
            example: {password: correct horse battery}
      responses:
        '200':
          description: The new recovery codes. They cannot be retrieved again.
          headers:
            Set-Cookie: {$ref: '#/components/headers/SetCookie'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecoveryCodes'}
              example: {recoveryCodes: [7k2m9q-x4tb0e-hn5w3r-c8dz1v, p6fj0a-2yg7sk-m3e9xt-b5qh4n]}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/{id}/factors:
    parameters: [{$ref: '#/components/parameters/UserId'}]
    delete:
      operationId: resetFactors
      tags: [People]
      summary: Reset a user's two-factor authentication
      description: |
        Removes the user's authenticator app, passkeys and recovery codes, revokes their sessions and emails them. You
        cannot reset your own account.
      responses:
        '204':
          description: The second factors were removed.
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    FactorProof:
      type: [object, 'null']
      description: |
        Proves that you own the account. One of the fields is enough, but a session that has not passed your second
        factor must send `code`.
      additionalProperties: false
      properties:
        password: {type: [string, 'null']}
        code: {type: [string, 'null'], description: A TOTP or recovery code. It is used up.}
    TOTPSetup:
      type: object
      required: [secret, uri]
      properties:
        secret: {type: string, description: 'The secret in base32, without padding.'}
        uri: {type: string, description: An `otpauth://` URI to show as a QR code.}
    TOTPCode:
      type: object
      required: [code]
      additionalProperties: false
      properties:
        code: {type: string, description: The six digits that the authenticator app shows.}
    RecoveryCodes:
      type: object
      required: [recoveryCodes]
      properties:
        recoveryCodes:
          type: array
          items: {type: string}
