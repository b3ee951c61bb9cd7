paths:
  /api/challenge:
    get:
      operationId: getChallenge
      tags: [Account]
      summary: Get a challenge
      description: |
        Returns a proof-of-work challenge in version 2 of [ALTCHA](https://altcha.org)'s format. Send the challenge and
        its solution as `altcha`. A solution is optional, works once, and expires after an hour.
      parameters:
        - {name: purpose, in: query, description: What the solution is for., schema: {type: string, enum: [signup, notice], default: signup}}
      responses:
        '200': &challengeResponse
          description: The challenge.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Challenge'}
              example:
                parameters:
                  algorithm: PBKDF2/SHA-256
                  cost: 5000
                  data: {purpose: signup}
                  expiresAt: 1798761600
                  keyLength: 32
                  keyPrefix: 5f1c0de2a97b43d08e6a21c47b90f3aa
                  keySignature: 0b6e2f9c51d84a37e0c9b2a6f4d1785c3e9a0b7d6c5f4e3d2c1b0a9f8e7d6c5b
                  nonce: 9d3a7c15e8b2406f91c5d7e3a0b48f26
                  salt: c47e19b05a3d82f6e1907b4c5d2a8e3f
                signature: 7a1d4e8b2c5f90361a7d4e0b8c2f5963d0a7e4b1c8f52960e3d7a4b1c8e5f2a9
  /api/embed/challenge:
    get:
      operationId: getGuestChallenge
      tags: [Tokens]
      summary: Get a challenge for a guest
      description: Returns a challenge whose solution the widget sends with a `guestName`.
      responses:
        '200': *challengeResponse
  /api/invitations:
    post:
      operationId: createInvitation
      tags: [People]
      summary: Create an invitation
      description: |
        Returns a link with which people can sign up without approval. Closing sign-ups suspends the invitations that
        exist, but not those that you create afterward.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewInvitation'}
            example: {label: Chess club, maxUses: 20, days: 14}
      responses:
        '201':
          description: The invitation.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Invitation'}
              example: &invitation
                id: 000038g89hy40b75xy2asam59g
                url: https://forum.example.org/signup?invitation=AAABoghMfEAs5e-ErKqFTDtp0e2Vq1kXr8u4JwZb
                label: Chess club
                uses: 0
                maxUses: 20
                expiresAt: '2026-12-07T12:00:00Z'
        '409': {$ref: '#/components/responses/Conflict'}
    get:
      operationId: listInvitations
      tags: [People]
      summary: List invitations
      description: Returns all invitations that have not expired, newest first.
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The invitations.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InvitationList'}
              example: {items: [*invitation]}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/invitations/{id}:
    delete:
      operationId: revokeInvitation
      tags: [People]
      summary: Revoke an invitation
      description: The link stops working. Accounts that were created with it stay.
      parameters:
        - {name: id, in: path, required: true, description: The invitation's ID., schema: {$ref: '#/components/schemas/Id'}, example: 000038g89hy40b75xy2asam59g}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204': {description: The invitation was revoked.}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    SignUpMode:
      type: string
      description: Who can create an account.
      enum: [open, approval, invitation, closed]
    Challenge:
      type: object
      required: [parameters, signature]
      properties:
        parameters:
          type: object
          description: |
            Derive keys from the `nonce`'s bytes followed by a 32-bit big-endian counter, until one starts with `keyPrefix`.
          required: [algorithm, cost, data, expiresAt, keyLength, keyPrefix, keySignature, nonce, salt]
          properties:
            algorithm: {type: string}
            cost: {type: integer, description: The number of iterations.}
            data: {type: object, required: [purpose], properties: {purpose: {type: string}}}
            expiresAt: {type: integer, description: In Unix seconds.}
            keyLength: {type: integer}
            keyPrefix: {type: string}
            keySignature: {type: string}
            nonce: {type: string}
            salt: {type: string}
        signature: {type: string}
    NewInvitation:
      type: object
      additionalProperties: false
      properties:
        label: {type: [string, 'null'], maxLength: 100, description: A reminder that only operators see.}
        maxUses: {type: [integer, 'null'], minimum: 1, maximum: 1000, description: Defaults to 1.}
        days: {type: [integer, 'null'], minimum: 1, maximum: 365, description: How long the link works. Defaults to 7.}
    Invitation:
      type: object
      required: [id, url, uses, maxUses, expiresAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        url: {type: string, description: The link to share.}
        label: {type: string}
        uses: {type: integer}
        maxUses: {type: integer}
        expiresAt: {$ref: '#/components/schemas/Time'}
        suspended: {type: boolean, description: 'The link does not work, because sign-ups are closed or because of `creatorBarred`.'}
        createdBy: {allOf: [{$ref: '#/components/schemas/Author'}], description: Omitted for an invitation from before cluster format 9.}
        creatorBarred: {type: boolean, description: 'The creator has lost the operator role, or is banned, disabled or deleted.'}
    InvitationList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Invitation'}}
