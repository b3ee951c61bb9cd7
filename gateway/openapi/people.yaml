paths:
  /api/users:
    get:
      operationId: listPeople
      tags: [People]
      summary: List users
      description: |
        Returns accounts, newest first. Only operators can view and search email addresses.
      parameters: [{$ref: '#/components/parameters/PeopleText'}, {$ref: '#/components/parameters/PeopleWho'}, {$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/Cursor'}, {$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: A page of accounts.
          headers: 
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PersonList'}
              example: {items: [{id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true}]}
        '304': {$ref: '#/components/responses/NotModified'}
  /api/users/{id}:
    parameters: [{$ref: '#/components/parameters/UserId'}]
    get:
      operationId: getPerson
      tags: [People]
      summary: Get a user
      description: |
        Returns an account and the log of moderator and operator actions on it. For the user's content, use
        `GET /api/users/{id}/history`.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The account.
          headers: 
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Person'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true, log: [{at: '2026-12-23T12:00:00Z', by: {id: 0d8g38g88vz00mpm4aw6ne0za8, name: Olga}, act: restored}]}
    delete:
      operationId: deletePerson
      tags: [People]
      summary: Delete a user's account
      description: |
        Deletes the account of a member, a guest or an imported author, with the same effects as `DELETE /api/users/me`.
        Their content stays under the name "deleted user" unless you select it. For an account that is deleted
        already, the request deletes the selected content that remains. Accounts of staff and API keys are refused with 409.

        The request succeeds only when the content is deleted, and fails with 503 after a minute. A background job
        continues after a timeout or a restart, and the user's `erasure` shows its progress. Repeat the request to wait
        for it.
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: [object, 'null']
              additionalProperties: false
              properties:
                comments: {type: [boolean, 'null'], description: Also delete all of the user's comments.}
                posts: {type: [boolean, 'null'], description: Also delete all of the user's posts. Other people's comments on them stay.}
            example: {comments: true}
      responses:
        '204':
          description: The account and the selected content are deleted.
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/{id}/suspend:
    parameters: [{$ref: '#/components/parameters/UserId'}]
    post:
      operationId: suspendUser
      tags: [People]
      summary: Suspend a user
      description: |
        Suspends the user until the given time, when the suspension ends automatically. Suspended users can sign in, read, appeal
        and ask for help, but cannot post. Moderators can suspend regular users. Operators can also suspend moderators.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewSuspension'}
            example: {until: '2026-12-30T12:00:00Z', reason: Insults in three threads.}
      responses:
        '200':
          description: The updated user.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Person'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true, suspension: {until: '2026-12-30T12:00:00Z', reason: Insults in three threads.}}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/{id}/unsuspend:
    parameters: [{$ref: '#/components/parameters/UserId'}]
    post:
      operationId: unsuspendUser
      tags: [People]
      summary: Lift a suspension
      description: |
        Allows the user to post again.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The updated user.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Person'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/{id}/name:
    parameters: [{$ref: '#/components/parameters/UserId'}]
    post:
      operationId: nameUser
      tags: [People]
      summary: Moderate a display name
      description: |
        Sets the user's display name. Send the requested name to approve it, or the current name to reject the request. If `name`
        is omitted, the user gets a generic name and can choose a new one.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NameGiven'}
            example: {name: ''}
      responses:
        '200':
          description: The updated user.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Person'}
              example: {id: 0d8g38g88vz00mpm4aw6ne0za4, name: user-6ne0za, roles: [user], createdAt: '2026-11-23T12:00:00Z', verified: true}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/{id}/password-link:
    parameters: [{$ref: '#/components/parameters/UserId'}]
    post:
      operationId: makePasswordLink
      tags: [People]
      summary: Create a password reset link
      description: |
        Creates a single-use link that an operator can give to a user who cannot receive email.
      responses:
        '200':
          description: The link. It cannot be retrieved again.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PasswordLink'}
              example: {link: 'https://example.org/reset?token=GQzT', expiresAt: '2026-12-24T12:00:00Z'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/{id}/sessions:
    parameters: [{$ref: '#/components/parameters/UserId'}]
    delete:
      operationId: endSessionsOf
      tags: [People]
      summary: Revoke a user's sessions
      description: |
        Signs the user out of all sessions.
      responses:
        '204':
          description: The sessions were revoked.
  /api/users/{id}/report:
    parameters: [{$ref: '#/components/parameters/UserId'}]
    post:
      operationId: reportUser
      tags: [Tickets]
      summary: Report a user
      description: |
        Reports a user to the moderators, for example for an offensive name. Further reports about the same user are added to the
        open ticket.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PersonReport'}
            example: {text: The name is an insult.}
      responses:
        '201':
          description: The ticket for the report.
          headers:
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PersonReported'}
              example: {ticket: 0d8g38g88vz00mpm4aw6ne0za8}
components:
  parameters:
    PeopleText:
      name: q
      in: query
      description: A case-insensitive substring of the display name, or a whole handle. For operators, it also matches email addresses.
      schema: {type: string, maxLength: 200}
      example: ann
    PeopleWho:
      name: who
      in: query
      description: Return only moderators and operators (`staff`), currently suspended users (`suspended`), or deleted accounts that still have posts or comments (`deleted`, for operators).
      schema: {type: string, enum: [staff, suspended, deleted]}
  schemas:
    Person:
      type: object
      required: [id, name, roles, createdAt, verified]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        email: {type: string, description: Visible only to operators.}
        handle: {$ref: '#/components/schemas/Handle'}
        name: {type: string, maxLength: 60}
        roles:
          type: array
          uniqueItems: true
          items: {$ref: '#/components/schemas/Role'}
        createdAt: {$ref: '#/components/schemas/Time'}
        verified: {type: boolean, description: Whether the user has verified the email address.}
        disabled: {type: boolean, description: Whether the account is disabled. Disabled users cannot sign in.}
        twoFactor: {type: boolean, description: Whether the account has a second factor. Visible only to operators.}
        removed: {type: boolean, description: Whether the user has deleted the account.}
        suspension: {$ref: '#/components/schemas/Suspension'}
        approval: {type: string, enum: [pending, rejected], description: Set while the sign-up is not approved. The account cannot post or report.}
        wantedName: {type: string, description: A requested display name that is waiting for moderator review.}
        picture: {$ref: '#/components/schemas/Id', description: 'The profile picture, which is served at `/images/{id}/thumbnail`.'}
        pendingPicture: {$ref: '#/components/schemas/Id', description: 'A profile picture that is waiting for moderator review.'}
        erasure: {$ref: '#/components/schemas/ErasureProgress'}
        log:
          type: array
          description: Moderator and operator actions on the account, newest first. Omitted in list responses.
          items: {$ref: '#/components/schemas/AccountEntry'}
    ErasureProgress:
      type: object
      description: Present while the server deletes the content of a deleted account. Visible only to operators.
      required: [comments, posts, startedAt, remaining]
      properties:
        comments: {type: boolean, description: Whether the user's comments are being deleted.}
        posts: {type: boolean, description: Whether the user's posts are being deleted.}
        startedAt: {$ref: '#/components/schemas/Time'}
        remaining: {type: integer, minimum: 0, description: The number of those posts and comments that are not deleted yet.}
    PersonList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Person'}
        next: {$ref: '#/components/schemas/Cursor'}
    Suspension:
      type: object
      description: A suspension, which prevents the user from posting.
      required: [until]
      properties:
        until: {$ref: '#/components/schemas/Time'}
        reason: {type: string, description: 'The reason, which is shown to the user.'}
    NewSuspension:
      type: object
      required: [until, reason]
      additionalProperties: false
      properties:
        until: {$ref: '#/components/schemas/Time'}
        reason: {type: string, minLength: 1, maxLength: 1000, description: 'The reason, which is shown to the user.'}
    AccountEntry:
      type: object
      required: [at, by, act]
      properties:
        at: {$ref: '#/components/schemas/Time'}
        by: {$ref: '#/components/schemas/Author'}
        act: {type: string, enum: [suspended, restored, disabled, enabled, roles, named, picture-removed, bio-removed, password-link, factors-reset, signed-out]}
        text: {type: string, description: 'The suspension reason, the roles or the previous name, depending on `act`.'}
        until: {$ref: '#/components/schemas/Time'}
    PersonReport:
      type: object
      required: [text]
      additionalProperties: false
      properties:
        text: {type: string, minLength: 1, maxLength: 4000}
    PersonReported:
      type: object
      required: [ticket]
      properties:
        ticket: {$ref: '#/components/schemas/Id'}
    NameGiven:
      type: [object, 'null']
      additionalProperties: false
      properties:
        name: {type: string, maxLength: 60}
    PasswordLink:
      type: object
      required: [link, expiresAt]
      properties:
        link: {type: string}
        expiresAt: {$ref: '#/components/schemas/Time'}
