paths:
  /api/users/me/reauthenticate:
    post:
      operationId: reauthenticate
      tags: [Account]
      summary: Confirm your identity
      description: |
        Checks your password, or a TOTP or recovery code, and replaces your session. For the next 15 minutes, the new session
        can take sensitive actions without a password in the request.

        If your account has a second factor that this session has not passed, `code` is required.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FactorProof'}
            example: {password: correct horse battery}
      responses:
        '200':
          description: The user and a new cookie if the request used a session cookie, or new tokens if it used a bearer token.
          headers:
            Set-Cookie: {$ref: '#/components/headers/SetCookie'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PasswordChanged'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, email: ann@example.org, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/me/passkeys:
    get:
      operationId: listPasskeys
      tags: [Account]
      summary: List your passkeys
      description: |
        Returns your passkeys, oldest first. Passkeys are added on the account page, because WebAuthn binds them to this site's origin.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The passkeys.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PasskeyList'}
              example:
                items: [{id: 08rg38g89nka0ywx6m5a1qa664, name: Laptop, host: example.org, synced: true, createdAt: '2026-11-23T12:07:00Z'}]
  /api/users/me/passkeys/{id}:
    parameters:
      - name: id
        in: path
        required: true
        description: The passkey's ID.
        schema: {$ref: '#/components/schemas/Id'}
        example: 08rg38g89nka0ywx6m5a1qa664
    patch:
      operationId: renamePasskey
      tags: [Account]
      summary: Rename a passkey
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PasskeyName'}
            example: {name: Laptop}
      responses:
        '200':
          description: The renamed passkey.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Passkey'}
              example: {id: 08rg38g89nka0ywx6m5a1qa664, name: Laptop, host: example.org, synced: true, createdAt: '2026-11-23T12:07:00Z'}
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: removePasskey
      tags: [Account]
      summary: Remove a passkey
      description: |
        Needs a sign-in or reauthentication in the last 15 minutes. Returns 409 if the passkey is your only way to sign in.
      responses:
        '204':
          description: The passkey was removed.
        '409': {$ref: '#/components/responses/Conflict'}
  /api/security:
    get:
      operationId: getSecurityPolicy
      tags: [Operation]
      summary: Get the security policy
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The policy.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SecurityPolicy'}
              example: {staffMfa: true, configured: false}
    patch:
      operationId: changeSecurityPolicy
      tags: [Operation]
      summary: Change the security policy
      description: |
        Sets whether moderators and operators, of the server and of every space, need a second factor to use their roles.
        Returns 409 if you require it from a session that has not passed a second factor, or lift it while `staff.mfa` is set.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SecurityPolicyChange'}
            example: {staffMfa: false}
      responses:
        '200':
          description: The new policy.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SecurityPolicy'}
              example: {staffMfa: false, configured: false}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    Passkey:
      type: object
      required: [id, name, host, synced, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string, maxLength: 60}
        host: {type: string, description: The only host name at which the passkey works.}
        synced: {type: boolean, description: 'Whether the passkey is backed up, for example by a password manager.'}
        createdAt: {$ref: '#/components/schemas/Time'}
        usedAt: {$ref: '#/components/schemas/Time', description: When the passkey was last used.}
    PasskeyList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          maxItems: 20
          items: {$ref: '#/components/schemas/Passkey'}
    PasskeyName:
      type: object
      required: [name]
      additionalProperties: false
      properties:
        name: {type: string, minLength: 1, maxLength: 60}
    SecurityPolicy:
      type: object
      required: [staffMfa, configured]
      properties:
        staffMfa: {type: boolean, description: Whether staff roles count only in sessions that have passed a second factor.}
        configured: {type: boolean, description: 'Whether the setting `staff.mfa` turns the policy on, so that the API cannot turn it off.'}
    SecurityPolicyChange:
      type: object
      required: [staffMfa]
      additionalProperties: false
      properties:
        staffMfa: {type: boolean}
