paths:
  /api/oidc:
    get:
      operationId: getOIDCSettings
      tags: [Account]
      summary: Get the single sign-on settings
      description: Returns the OpenID Connect providers, including those from the config file. Client secrets are never returned.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The settings.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OIDCSettings'}
              example: {passwordSignIn: true, providers: []}
    patch:
      operationId: changeOIDCSettings
      tags: [Account]
      summary: Turn password sign-in on or off
      description: |
        While password sign-in is off, nobody can sign up with a password, and only operators can sign in with one. Returns 409 if
        no provider is enabled, or if the `oidc.disable_passwords` setting overrides the change.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OIDCSettingsChange'}
            example: {passwordSignIn: true}
      responses:
        '200':
          description: The settings.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OIDCSettings'}
              example: {passwordSignIn: true, providers: []}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/oidc/providers/{provider}:
    parameters:
      - name: provider
        in: path
        required: true
        description: The provider's name.
        schema: {type: string}
        example: company
    put:
      operationId: putOIDCProvider
      tags: [Account]
      summary: Create or replace an identity provider
      description: Omitted fields get their defaults, except for the client secret. Returns 409 for a provider from the config file.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewOIDCProvider'}
            example:
              type: keycloak
              issuer: https://id.example.org/realms/staff
              clientId: ticketing
              clientSecret: example-secret
              roles: [{group: moderators, role: moderator}]
      responses:
        '200':
          description: The provider.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OIDCProvider'}
              example:
                name: company
                type: keycloak
                label: Keycloak
                issuer: https://id.example.org/realms/staff
                clientId: ticketing
                scopes: []
                groupsClaim: groups
                roles: [{group: moderators, role: moderator}]
                emailDomains: []
                trustEmail: false
                trustedAmr: []
                trustedAcr: []
                tenants: []
                disableSignup: false
                disabled: false
                redirectUri: https://forum.example.org/oidc/company/callback
                fromConfig: false
                hasSecret: true
                needsSecret: false
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: deleteOIDCProvider
      tags: [Account]
      summary: Delete an identity provider
      description: Its users keep their accounts and sessions, and its roles expire within 30 days. Returns 409 for a provider from the config file.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204':
          description: The provider was deleted.
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/me/identities:
    get:
      operationId: listIdentities
      tags: [Account]
      summary: List your linked identities
      description: Returns your accounts at identity providers, oldest first. To link one, use the account page in a browser.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The identities.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LinkedIdentityList'}
              example:
                items:
                  - id: 5f1c0d7a9b3e4c6d8a2f0e1b7c9d3a45
                    provider: company
                    label: Keycloak
                    issuer: https://id.example.org/realms/staff
                    subject: '1042'
                    account: ann@example.org
                    roles: [moderator]
                    linkedAt: '2026-11-23T12:05:00Z'
  /api/users/me/identities/{identity}:
    parameters:
      - name: identity
        in: path
        required: true
        description: The identity's ID.
        schema: {type: string}
        example: 5f1c0d7a9b3e4c6d8a2f0e1b7c9d3a45
    delete:
      operationId: unlinkIdentity
      tags: [Account]
      summary: Unlink an identity
      description: |
        Also removes the roles that only this identity has granted. You must have signed in or reauthenticated in the last 15
        minutes. Returns 409 if the identity is your only way to sign in.
      responses:
        '204':
          description: The identity was unlinked.
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    OIDCSettings:
      type: object
      required: [passwordSignIn, providers]
      properties:
        passwordSignIn: {type: boolean}
        providers: {type: array, items: {$ref: '#/components/schemas/OIDCProvider'}}
    OIDCSettingsChange:
      type: object
      additionalProperties: false
      properties:
        passwordSignIn: {type: boolean}
    OIDCProvider:
      type: object
      required: [name, type, label, issuer, clientId, redirectUri, fromConfig, hasSecret, needsSecret]
      properties:
        name: {type: string, description: 'The name in URLs: up to 32 lowercase letters, digits and hyphens.'}
        type: {type: string, description: 'The preset: `oidc`, `keycloak`, `google`, `entra` or `github`. Defaults to the name if that is one of them, and otherwise to `oidc`.'}
        label: {type: string, description: The text on the sign-in button.}
        issuer: {type: string, description: The issuer URL. Google and GitHub have a default.}
        clientId: {type: string}
        scopes: {type: array, items: {type: string}, description: Scopes to request in addition to those of the preset.}
        groupsClaim: {type: string, description: The name or dotted path of the claim that lists the user's groups. Defaults to `groups`.}
        roles: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/OIDCRoleMapping'}}
        emailDomains: {type: array, items: {type: string}, description: Limits sign-up to verified addresses in these domains.}
        trustEmail: {type: boolean, description: 'Treats an address as verified if the provider does not say whether it is. With the type `oidc`, also accepts an unverified address at sign-up, as unconfirmed.'}
        trustedAmr: {type: array, items: {type: string}, description: Values of the `amr` claim that count as a second factor.}
        trustedAcr: {type: array, items: {type: string}, description: Values of the `acr` claim that count as a second factor.}
        tenants: {type: array, items: {type: string}, description: 'The Microsoft Entra tenants that may sign in through a multi-tenant issuer, or `*` for all.'}
        disableSignup: {type: boolean, description: Admits only identities that are already linked to an account.}
        disabled: {type: boolean, description: Hides the provider from users. Operators can still test it.}
        redirectUri: {type: string, description: The redirect URI to register with the provider.}
        fromConfig: {type: boolean, description: Whether the provider is defined in the config file.}
        hasSecret: {type: boolean}
        needsSecret: {type: boolean, description: Whether the client secret was lost in a restore without keys.}
    NewOIDCProvider:
      type: object
      additionalProperties: false
      required: [clientId]
      properties:
        name: {type: string, description: 'The name in URLs: up to 32 lowercase letters, digits and hyphens.'}
        type: {type: string, description: 'The preset: `oidc`, `keycloak`, `google`, `entra` or `github`. Defaults to the name if that is one of them, and otherwise to `oidc`.'}
        label: {type: string, description: The text on the sign-in button.}
        issuer: {type: string, description: The issuer URL. Google and GitHub have a default.}
        clientId: {type: string}
        scopes: {type: [array, 'null'], items: {type: string}, description: Scopes to request in addition to those of the preset.}
        groupsClaim: {type: string, description: The name or dotted path of the claim that lists the user's groups. Defaults to `groups`.}
        roles: {type: [array, 'null'], maxItems: 100, items: {$ref: '#/components/schemas/OIDCRoleMapping'}}
        emailDomains: {type: [array, 'null'], items: {type: string}, description: Limits sign-up to verified addresses in these domains.}
        trustEmail: {type: boolean, description: 'Treats an address as verified if the provider does not say whether it is. With the type `oidc`, also accepts an unverified address at sign-up, as unconfirmed.'}
        trustedAmr: {type: [array, 'null'], items: {type: string}, description: Values of the `amr` claim that count as a second factor.}
        trustedAcr: {type: [array, 'null'], items: {type: string}, description: Values of the `acr` claim that count as a second factor.}
        tenants: {type: [array, 'null'], items: {type: string}, description: 'The Microsoft Entra tenants that may sign in through a multi-tenant issuer, or `*` for all.'}
        disableSignup: {type: boolean, description: Admits only identities that are already linked to an account.}
        disabled: {type: boolean, description: Hides the provider from users. Operators can still test it.}
        clientSecret: {type: string, description: 'Omit it to keep the stored secret, which requires the same issuer. Empty for a public client.'}
    OIDCRoleMapping:
      type: object
      required: [group, role]
      properties:
        group: {type: string, description: 'A value of the groups claim, or `*` for everyone whom `emailDomains` admits.'}
        space: {type: string, description: The slug of a space. Omitted for a role on the server.}
        role: {type: string, description: '`moderator`, `operator`, or in a space also `member`.'}
    LinkedIdentity:
      type: object
      required: [id, provider, label, issuer, subject, roles, linkedAt]
      properties:
        id: {type: string}
        provider: {type: string, description: The provider's name.}
        label: {type: string, description: The provider's label.}
        issuer: {type: string}
        subject: {type: string}
        account: {type: string, description: The email address or user name at the provider.}
        roles: {type: array, items: {type: string}, description: The server roles that the identity's groups grant.}
        linkedAt: {$ref: '#/components/schemas/Time'}
    LinkedIdentityList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/LinkedIdentity'}}
