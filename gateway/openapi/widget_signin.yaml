paths:
  /api/embed/token:
    post:
      operationId: createWidgetToken
      tags: [Tokens]
      summary: Create an access token for the comment widget
      description: |
        Starts or continues a session that is restricted to one space, to the origin of the request and to a member's rights.
        Send exactly one credential: a `code` from the sign-in pop-up with its `verifier`, an `assertion` from a single sign-on
        app, a `guestName`, or a `refreshToken`.

        The access token can read, write, edit, delete and like comments, follow threads, report and appeal. Guests cannot
        follow or report, and can like comments only after a moderator has approved one of theirs. All other operations return 403.
      parameters:
        - name: space
          in: query
          description: The slug of the space. Omit it for the default space.
          schema: {type: string}
        - name: Origin
          in: header
          required: true
          description: One of the origins that the space allows. Browsers set this header.
          schema: {type: string}
          example: https://blog.example
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WidgetGrant'}
            example: {guestName: Kim}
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
        '409': {$ref: '#/components/responses/Conflict'}
  /api/embed/signout:
    post:
      operationId: signOutWidget
      tags: [Tokens]
      summary: Sign out of the comment widget
      description: |
        With a `refreshToken`, ends that session. With an `assertion`, ends all widget sessions of that single sign-on user,
        and refuses JWTs with an earlier `iat` from then on. An unknown session or user is not an error.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WidgetSignOut'}
            example: {refreshToken: DWgZQiHvwACloiV1t9HfQgi4QZAik7QgAAAAAAAAAAFhbiBleGFtcGxlIG9mIGEgdG9rZW4}
      responses:
        '204':
          description: The sessions have ended.
        '401': {$ref: '#/components/responses/Unauthorized'}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    WidgetGrant:
      type: object
      additionalProperties: false
      properties:
        code: {type: string, description: 'The code from the sign-in pop-up. It can be used once, within two minutes.'}
        verifier: {type: string, description: The PKCE code verifier that belongs to `code`.}
        assertion: {type: string, description: 'A JWT whose `aud` is the server''s URL followed by `/embed`. It can be used until it expires.'}
        altcha: {type: string, description: The solution of a guest's challenge.}
        guestName: {type: string, description: 'The name of a new guest, if the space allows guest comments.'}
        refreshToken: {type: string, description: The most recent refresh token.}
    WidgetSignOut:
      type: object
      additionalProperties: false
      properties:
        refreshToken: {type: string, description: A refresh token of the session.}
        assertion: {type: string, description: 'A JWT whose `aud` is the server''s URL followed by `/embed`.'}
