paths:
  /api/spaces/{space}/author-notes:
    post:
      operationId: createSpaceAuthorNote
      tags: [People]
      summary: Add a note about an author in a space
      description: |
        Moderators see the note on this space's tickets about the external author (`author`) or account (`user`).
        An author can have 100 notes in each space.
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
        An author can have 100 notes in each space.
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
        '404': {$ref: '#/components/responses/NotFound'}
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
  /api/spaces/{space}/author-labels:
    post:
      operationId: createSpaceAuthorLabel
      tags: [People]
      summary: Label an author in a space
      description: |
        Rules can test the label from the author's next item on, and moderators see it on tickets. If the author has the
        label, its source and end are replaced. An author can have 32 labels in each space.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewAuthorLabel'}
            example: {author: {id: player-7}, name: trusted, days: 90}
      responses:
        '201':
          description: The label.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuthorLabel'}
              example: &label
                author: {id: player-7}
                space: my-game
                name: trusted
                by: 06p038g88zm60p8em2bqvgmsng
                byName: Max
                createdAt: '2026-11-23T12:00:00Z'
                expiresAt: '2027-02-21T12:00:00Z'
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
    get:
      operationId: listSpaceAuthorLabels
      tags: [People]
      summary: List the author labels in a space
      description: |
        Returns the labels that are in force, grouped by author. Nobody gets their own labels. A page can be short or
        empty even though more pages follow.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {name: name, in: query, description: Only the labels with this name., schema: {type: string}, example: trusted}
        - {name: author, in: query, description: The ID of an external author in your system., schema: {type: string}, example: player-7}
        - {$ref: '#/components/parameters/SanctionedUser'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: A page of labels.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuthorLabelList'}
              example: {items: [*label]}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: deleteSpaceAuthorLabel
      tags: [People]
      summary: Remove a label from an author in a space
      description: Rules cannot give the author this label again for 30 days.
      parameters:
        - {$ref: '#/components/parameters/SpaceSlug'}
        - {name: name, in: query, required: true, description: The label's name., schema: {type: string}, example: trusted}
        - {name: author, in: query, description: The ID of an external author in your system., schema: {type: string}, example: player-7}
        - {$ref: '#/components/parameters/SanctionedUser'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204': {description: The label was removed.}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/author-labels:
    post:
      operationId: createAuthorLabel
      tags: [People]
      summary: Label an account in the default space
      description: |
        Rules can test the label from the author's next item on, and moderators see it on tickets. If the author has the
        label, its source and end are replaced. An author can have 32 labels in each space.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewAuthorLabel'}
            example: {user: 0d8g38g88vz00mpm4aw6ne0za4, name: trusted}
      responses:
        '201':
          description: The label.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuthorLabel'}
              example: &accountLabel
                user: 0d8g38g88vz00mpm4aw6ne0za4
                name: trusted
                by: 06p038g88zm60p8em2bqvgmsng
                byName: Max
                createdAt: '2026-11-23T12:00:00Z'
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
    get:
      operationId: listAuthorLabels
      tags: [People]
      summary: List the author labels of all spaces
      description: |
        Returns the labels that are in force, grouped by author. Nobody gets their own labels. A page can be short or
        empty even though more pages follow.
      parameters:
        - {name: name, in: query, description: Only the labels with this name., schema: {type: string}, example: trusted}
        - {$ref: '#/components/parameters/SanctionedUser'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: A page of labels.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuthorLabelList'}
              example: {items: [*accountLabel]}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: deleteAuthorLabel
      tags: [People]
      summary: Remove a label from an account in the default space
      description: Rules cannot give the author this label again for 30 days.
      parameters:
        - {name: name, in: query, required: true, description: The label's name., schema: {type: string}, example: trusted}
        - {name: user, in: query, required: true, description: The account's ID., schema: {$ref: '#/components/schemas/Id'}, example: 0d8g38g88vz00mpm4aw6ne0za4}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204': {description: The label was removed.}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/tickets/{id}/linked-authors:
    get:
      operationId: listLinkedAuthors
      tags: [Tickets]
      summary: List the authors who are linked to a ticket's author
      description: |
        Returns up to 20 authors who share a mailbox, a network or a link key, the banned ones first. A network with more
        than 20 authors links none of them.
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
    NewAuthorLabel:
      type: object
      required: [name]
      additionalProperties: false
      properties:
        author: {$ref: '#/components/schemas/SanctionedAuthor'}
        user: {$ref: '#/components/schemas/Id'}
        name: {type: string, minLength: 1, maxLength: 40, description: 'Lowercase letters, digits, hyphens and underscores, in at most 40 bytes.'}
        days: {type: integer, minimum: 0, maximum: 3650, description: 'How long the label lasts. If it is omitted or 0, the label has no end.'}
    AuthorLabel:
      type: object
      description: A name that marks an external author (`author`) or an account (`user`) in one space.
      required: [name, createdAt]
      properties:
        author: {$ref: '#/components/schemas/SanctionedAuthor'}
        user: {$ref: '#/components/schemas/Id'}
        space: {type: string, description: Omitted for the default space.}
        name: {type: string}
        by: {$ref: '#/components/schemas/Id', description: The moderator who set the label.}
        byName: {type: string}
        rule: {type: string, description: The plugin that set the label.}
        match: {type: string, description: The plugin's named rule that set the label.}
        decision: {$ref: '#/components/schemas/Id', description: The decision that set the label. Omitted for a stateless check.}
        createdAt: {$ref: '#/components/schemas/Time'}
        expiresAt: {$ref: '#/components/schemas/Time', description: Omitted if the label has no end.}
    AuthorLabelList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/AuthorLabel'}}
        next: {$ref: '#/components/schemas/Cursor'}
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
