paths:
  /api/audit:
    get:
      operationId: listAuditEntries
      tags: [Operation]
      summary: Search the audit log
      description: |
        Returns staff actions, newest first. Server-wide operators see every entry. A space's operators see only the
        entries of their spaces. All given filters must match.

        One request examines at most 100,000 entries, so a page can be short or empty and still have `next`.
      parameters:
        - name: space
          in: query
          description: Only actions in the space with this slug. Use `-` for the server and the default space.
          schema: {type: string}
        - name: actor
          in: query
          description: Only actions by the account or API key with this ID.
          schema: {$ref: '#/components/schemas/OptionalId'}
        - name: action
          in: query
          description: Only this action, such as `ticket.decide`, or all actions of a noun, such as `ticket`.
          schema: {type: string, maxLength: 200}
        - name: target
          in: query
          description: Only actions whose target has this ID or name, or that affect the person with this ID.
          schema: {type: string, maxLength: 200}
        - name: q
          in: query
          description: Words that must all occur in the entry, in any case.
          schema: {type: string, maxLength: 200}
        - name: since
          in: query
          description: Only actions at or after this RFC 3339 time, or from this date on (UTC).
          schema: {type: string}
        - name: until
          in: query
          description: Only actions before this RFC 3339 time, or up to and including this date (UTC).
          schema: {type: string}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: A page of entries.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuditEntryList'}
              example:
                items:
                  - index: 41
                    at: '2026-11-23T12:00:00Z'
                    action: user.roles
                    via: page
                    actor: {id: 000g38g89hy40b75xy2asam57g, name: Grace}
                    target: {type: user, id: 01eg38g89hy40b75xy2asam57g}
                    details: {roles: 'user, moderator'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/audit/checkpoint:
    get:
      operationId: getAuditCheckpoint
      tags: [Operation]
      summary: Get a signed checkpoint of the audit log
      description: |
        Returns the log's current size and root hash, signed by the server. Keep checkpoints outside the server:
        `ticketing audit verify --checkpoint` then detects any later change to the entries that a checkpoint covers.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The checkpoint.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuditCheckpoint'}
              example:
                checkpoint: "ticketing/audit/5f1c9e0a7b3d4c62/1\n42\n47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=\n\n— ticketing/audit/5f1c9e0a7b3d4c62/1 x08go/ZJkuBS9UG/…\n"
                key: ticketing/audit/5f1c9e0a7b3d4c62/1+c74f20a3+ARpc2QcUPDhMQegwxbzhKqiB…
        '409': {$ref: '#/components/responses/Conflict'}
  /api/audit/export:
    get:
      operationId: exportAuditLog
      tags: [Operation]
      summary: Export the audit log
      description: |
        Streams every entry as JSON Lines, oldest first. The last line is an `AuditCheckpoint`; without it, the export
        is incomplete. Check the file offline with `ticketing audit verify`. Only server-wide operators can export the
        log, and the export is itself recorded.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The export.
          headers:
            Content-Disposition:
              description: The suggested file name.
              schema: {type: string}
          content:
            application/x-ndjson:
              schema: {$ref: '#/components/schemas/AuditLines'}
              example: |
                {"index":0,"at":"2026-11-23T12:00:00Z","action":"audit.export","via":"api","actor":"000g38g89hy40b75xy2asam57g","actorName":"Grace","nameSalt":"…","subjectSalt":"…"}
                {"checkpoint":"ticketing/audit/5f1c9e0a7b3d4c62/1\n1\n…","key":"ticketing/audit/5f1c9e0a7b3d4c62/1+c74f20a3+…"}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    AuditLines:
      type: string
      format: binary
      description: JSON Lines with one entry on each line, followed by an `AuditCheckpoint`.
    AuditEntryList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          maxItems: 100
          items: {$ref: '#/components/schemas/AuditEntry'}
        next: {$ref: '#/components/schemas/Cursor'}
    AuditEntry:
      type: object
      description: One staff action.
      required: [index, at, action, via]
      properties:
        index: {type: integer, format: int64, minimum: 0, description: 'The position in the log, from 0.'}
        at: {type: string, format: date-time, description: When the server received the request.}
        action: {type: string, description: 'A noun and a verb, such as `ticket.decide`. New actions may be added.'}
        via:
          type: string
          description: '`page`, `api`, `key` (an API key), `local` (a command on the server''s machine) or `server`.'
        actor: {$ref: '#/components/schemas/AuditActor'}
        space: {type: string, description: The slug of the space. Omitted for the server and the default space.}
        target: {$ref: '#/components/schemas/AuditTarget'}
        person: {$ref: '#/components/schemas/Id'}
        details:
          type: object
          description: Facts that depend on the action. They never include secrets or content.
          additionalProperties: {type: string}
        erased: {type: boolean, description: "The target's ID, the affected person and the details were erased."}
    AuditActor:
      type: object
      description: The account or API key that acted. Omitted for the server's own entries and for local commands.
      required: [id]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string, description: The name at the time of the action. Omitted once the account is deleted.}
    AuditTarget:
      type: object
      description: What the action applied to.
      required: [type]
      properties:
        type: {type: string, description: 'For example `ticket`, `user` or `rule`.'}
        id: {type: string, description: An ID or a name. Omitted once it is erased.}
    AuditCheckpoint:
      type: object
      description: A signed statement of the audit log's size and root hash.
      required: [checkpoint, key]
      properties:
        checkpoint: {type: string, description: A signed note in the C2SP checkpoint format.}
        key: {type: string, description: The verifier key. It changes only with a restore or an unsafe recovery.}
