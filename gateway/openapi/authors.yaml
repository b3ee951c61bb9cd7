paths:
  /api/spaces/{space}/author-notes:
    post:
      operationId: createSpaceAuthorNote
      tags: [People]
      summary: Add a note about an author in a space
      description: |
        Moderators see the note on this space's tickets about the external author (`author`) or account (`user`).
        An author can have 100 notes in each space. Requires cluster format 8.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewAuthorNote'}
            example: {author: {id: player-7}, text: Asked to stop advertising.}
      responses:
        '201':
          description: The note.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuthorNote'}
              example: &note
                id: 0d8g38g89hy40b75xy2asam5ag
                text: Asked to stop advertising.
                by: 06p038g88zm60p8em2bqvgmsng
                byName: Max
                createdAt: '2026-11-23T12:00:00Z'
        '409': {$ref: '#/components/responses/Conflict'}
    get:
      operationId: listSpaceAuthorNotes
      tags: [People]
      summary: List the notes about an author in a space
      description: Returns the notes about either `author` or `user`, newest first. Nobody gets the notes about themselves.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {name: author, in: query, description: The ID of an external author in your system., schema: {type: string}, example: player-7}
        - {$ref: '#/components/parameters/SanctionedUser'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The notes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuthorNoteList'}
              example: {items: [*note]}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/author-notes:
    post:
      operationId: createAuthorNote
      tags: [People]
      summary: Add a note about an account
      description: |
        The server's moderators see the note on the account's page and tickets.
        An author can have 100 notes in each space. Requires cluster format 8.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewAuthorNote'}
            example: {user: 0d8g38g88vz00mpm4aw6ne0za4, text: Asked to stop advertising.}
      responses:
        '201':
          description: The note.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuthorNote'}
              example: *note
        '409': {$ref: '#/components/responses/Conflict'}
    get:
      operationId: listAuthorNotes
      tags: [People]
      summary: List the notes about an account
      description: Returns the notes from all spaces, newest first. Nobody gets the notes about themselves.
      parameters:
        - {name: user, in: query, required: true, description: The account's ID., schema: {$ref: '#/components/schemas/Id'}, example: 0d8g38g88vz00mpm4aw6ne0za4}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The notes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuthorNoteList'}
              example: {items: [*note]}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/author-notes/{id}:
    delete:
      operationId: deleteAuthorNote
      tags: [People]
      summary: Delete a note about an author
      description: Any moderator of the note's space can delete it.
      parameters:
        - {name: id, in: path, required: true, description: The note's ID., schema: {$ref: '#/components/schemas/Id'}, example: 0d8g38g89hy40b75xy2asam5ag}
      responses:
        '204': {description: The note was deleted.}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/tickets/{id}/linked-authors:
    get:
      operationId: listLinkedAuthors
      tags: [Tickets]
      summary: List the authors who are linked to a ticket's author
      description: |
        Returns up to 20 authors who share a mailbox, a network or a link key, the banned ones first. A network with more
        than 20 authors links none of them. Requires cluster format 8.
      parameters:
        - {$ref: '#/components/parameters/TicketId'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The linked authors.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LinkedAuthorList'}
              example: {items: [{id: 06p038g88zm60p8em2bqvgmsnm, name: Sam, kinds: [mailbox], sanction: ban}]}
        '409': {$ref: '#/components/responses/Conflict'}
    post:
      operationId: markLinkedAuthor
      tags: [Tickets]
      summary: Mark a linked author as another person
      description: |
        With `samePerson` false, the links between the two authors no longer hold their content in the ticket's space.
        With true, they do again. The ticket is not decided.
      parameters:
        - {$ref: '#/components/parameters/TicketId'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SamePerson'}
            example: {id: 06p038g88zm60p8em2bqvgmsnm, samePerson: false}
      responses:
        '204': {description: The mark was saved.}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    NewAuthorNote:
      type: object
      required: [text]
      additionalProperties: false
      properties:
        author: {$ref: '#/components/schemas/SanctionedAuthor'}
        user: {$ref: '#/components/schemas/Id'}
        text: {type: string, minLength: 1, maxLength: 4000}
    AuthorNote:
      type: object
      required: [id, text, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        space: {type: string, description: Omitted for the default space.}
        text: {type: string}
        by: {$ref: '#/components/schemas/Id'}
        byName: {type: string}
        createdAt: {$ref: '#/components/schemas/Time'}
    AuthorNoteList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/AuthorNote'}}
    LinkKind: {type: string, description: What two authors share., enum: [mailbox, network, key]}
    LinkUse:
      type: object
      description: A stored link of an author. It identifies neither the address nor other authors.
      required: [kind, lastUsedAt]
      properties:
        kind: {$ref: '#/components/schemas/LinkKind'}
        lastUsedAt: {$ref: '#/components/schemas/Time'}
    LinkedAuthor:
      type: object
      required: [id, kinds]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string, description: 'The display name, or your ID for an external author. Omitted if it is hidden from you or erased.'}
        external: {type: boolean}
        kinds: {type: array, items: {$ref: '#/components/schemas/LinkKind'}}
        sanction: {type: string, enum: [mute, ban], description: Their active sanction in the ticket's space.}
        unconfirmed: {type: boolean, description: 'They have not confirmed the shared mailbox, so it may not be theirs.'}
        distinct: {type: boolean, description: A moderator has marked them as another person.}
    LinkedAuthorList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/LinkedAuthor'}}
    SamePerson:
      type: object
      required: [id]
      additionalProperties: false
      properties:
        id: {$ref: '#/components/schemas/Id'}
        samePerson: {type: boolean}
