paths:
  /api/users/me/sessions:
    get:
      operationId: listSessions
      tags: [Account]
      summary: List your sessions
      description: |
        Returns your active browser and API client sessions, most recently used first. A user can have at most 50 sessions; at the
        limit, a new sign-in revokes the least recently used session. The list is not paginated.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The sessions.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SessionList'}
              example:
                items:
                  - id: 08rg38g89nka0ywx6m5a1qa664
                    startedAt: '2026-11-23T12:07:00Z'
                    seenAt: '2026-11-23T14:30:00Z'
                    current: true
                    agent: Mozilla/5.0 (X11; Linux x86_64; rv:144.0) Gecko/20100101 Firefox/144.0
                    address: 192.0.2.17
    delete:
      operationId: endSessions
      tags: [Account]
      summary: Revoke your sessions
      description: Revokes all your sessions, including the current one unless `others` is `true`. Takes effect on all nodes within one second.
      parameters:
        - name: others
          in: query
          description: Whether to keep the current session and revoke only the others.
          schema: {type: string, enum: ['true', 'false'], default: 'false'}
      responses:
        '204': {$ref: '#/components/responses/SessionEnded'}
  /api/users/me/sessions/{id}:
    parameters: [{$ref: '#/components/parameters/SessionId'}]
    delete:
      operationId: endSession
      tags: [Account]
      summary: Revoke a session
      responses:
        '204': {$ref: '#/components/responses/SessionEnded'}
components:
  parameters:
    SessionId:
      name: id
      in: path
      required: true
      description: The session ID.
      schema: {$ref: '#/components/schemas/Id'}
      example: 08rg38g89nka0ywx6m5a1qa664
  responses:
    SessionEnded:
      description: The revocation succeeded. If it included the session in the request's cookie, the cookie is cleared.
  schemas:
    Session:
      type: object
      required: [id, startedAt, seenAt, current]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        startedAt: {$ref: '#/components/schemas/Time'}
        seenAt: {$ref: '#/components/schemas/Time', description: 'When the session was last used, accurate to 15 minutes.'}
        current: {type: boolean, description: Whether this session made the current request.}
        agent: {type: string, description: 'The client''s user agent when the session started, truncated to 200 bytes.'}
        address: {type: string, description: The client's IP address when the session started.}
        methods: {type: string, description: 'How the session authenticated, separated by spaces: `pwd`, `otp`, `recovery`, `passkey`, `oidc`, `mfa` (at the provider) or `app`.'}
        origin: {type: string, description: The site whose comment widget holds the session.}
        space: {type: string, description: The slug of the space to which the session is restricted.}
    SessionList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          maxItems: 50
          items: {$ref: '#/components/schemas/Session'}
