paths:
  /api/import/preview:
    post:
      operationId: previewImportRows
      tags: [Operation]
      summary: Preview an import
      description: |
        Checks rows as `POST /api/import` does and says which ones are new, but changes nothing. The IDs of new rows
        are only valid in later preview requests. The results do not say whether an existing item would be updated.
      parameters:
        - {$ref: '#/components/parameters/ImportSpace'}
        - {$ref: '#/components/parameters/ImportMapUrl'}
      requestBody:
        required: true
        content:
          application/x-ndjson:
            schema: {$ref: '#/components/schemas/ImportRows'}
            example: |
              {"type":"user","key":"u1","name":"Ann"}
          application/ndjson:
            schema: {$ref: '#/components/schemas/ImportRows'}
            example: |
              {"type":"user","key":"u1","name":"Ann"}
      responses:
        '200':
          description: One result per row, in request order.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportResults'}
              example:
                items: [{line: 1, id: 0d8g38g88vz00mpm4aw6ne0za4, created: true}]
                created: 1
                failed: 0
        '409': {$ref: '#/components/responses/Conflict'}
  /api/imports:
    post:
      operationId: startImport
      tags: [Operation]
      summary: Record an import
      description: |
        Records an import so that it can be undone. Send its rows to `POST /api/import?import=ID`, and then finish it.
        If you have an unfinished import with the same name, format, source and space, that one is returned instead.
        Returns 409 while another import is being undone.
      parameters:
        - {$ref: '#/components/parameters/ImportSpace'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewImport'}
            example: {name: garden.xml.gz, format: disqus}
      responses:
        '201':
          description: The import.
          headers:
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Import'}
              example: &import
                id: 000g38g89hy40b75xy2asam57g
                state: running
                name: garden.xml.gz
                format: disqus
                by: 0d8g38g88vz00mpm4aw6ne0za4
                createdAt: '2026-01-01T10:00:00Z'
                updatedAt: '2026-01-01T10:00:05Z'
                created: {users: 12, posts: 3, comments: 40}
                updated: 0
                removed: {users: 0, posts: 0, comments: 0}
                progress: 0
        '409': {$ref: '#/components/responses/Conflict'}
    get:
      operationId: listImports
      tags: [Operation]
      summary: List imports
      description: |
        Lists the imports of all spaces, newest first, in one response.
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The imports.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Imports'}
              example:
                items: [*import]
  /api/imports/{id}:
    parameters: [{$ref: '#/components/parameters/ImportId'}]
    get:
      operationId: getImport
      tags: [Operation]
      summary: Get an import
      description: |
        Returns an import with its counts, and the progress of an undo.
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The import.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Import'}
              example: *import
  /api/imports/{id}/finish:
    parameters: [{$ref: '#/components/parameters/ImportId'}]
    post:
      operationId: finishImport
      tags: [Operation]
      summary: Finish an import
      description: |
        Marks an import as complete. If it created and updated nothing, its record is deleted.
      responses:
        '200':
          description: The import.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Import'}
              example: *import
        '413': {$ref: '#/components/responses/TooLarge'}
  /api/imports/{id}/undo:
    parameters: [{$ref: '#/components/parameters/ImportId'}]
    get:
      operationId: planImportUndo
      tags: [Operation]
      summary: Preview the undo of an import
      description: |
        Says what an undo would delete and keep, and changes nothing.
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The counts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportUndoPlan'}
              example:
                remove: {users: 12, posts: 2, comments: 40}
                keptPosts: 1
                keptComments: 2
    post:
      operationId: undoImport
      tags: [Operation]
      summary: Undo an import
      description: |
        Stops the import, and deletes its comments, posts and unclaimed accounts in the background. Comments from
        members and other imports are kept, and so are the posts that they are on. No notifications or webhooks are
        sent. Returns 409 while another import is running.
      responses:
        '200':
          description: The import.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Import'}
              example: *import
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
components:
  parameters:
    ImportId:
      name: id
      in: path
      required: true
      description: The ID of the import.
      schema: {$ref: '#/components/schemas/Id'}
      example: 000g38g89hy40b75xy2asam57g
    ImportMapUrl:
      name: mapUrl
      in: query
      description: |
        Replaces the start of the posts' links. Each value has the form `OLD=NEW`, such as
        `http://old.example/blog/=https://blog.example/`. The longest matching prefix applies.
      schema: {type: array, maxItems: 100, items: {type: string}}
    ImportSpace:
      name: space
      in: query
      description: The slug of the space to import into. Omit it for the default space.
      schema: {type: string}
  schemas:
    NewImport:
      type: object
      required: [name]
      additionalProperties: false
      properties:
        name: {type: string, description: 'A name for the list of imports, such as that of the file.'}
        format: {type: string, description: 'The format of the file, for the list of imports.'}
        source: {type: string, description: 'The name of the source site, for the list of imports. It does not affect keys.'}
    ImportCounts:
      type: object
      required: [users, posts, comments]
      properties:
        users: {type: integer, minimum: 0}
        posts: {type: integer, minimum: 0}
        comments: {type: integer, minimum: 0}
    Import:
      type: object
      required: [id, state, name, by, createdAt, updatedAt, created, updated, removed, progress]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        state:
          type: string
          enum: [uploading, previewing, ready, running, interrupted, done, undoing, undone, failed]
          description: The first three states belong to an upload in the admin area that has not been confirmed.
            `failed` means that the import or its undo ended with `error`.
        name: {type: string}
        format: {type: string}
        space: {type: string, description: Omitted for the default space.}
        source: {type: string}
        by: {$ref: '#/components/schemas/Id', description: The operator who started the import.}
        createdAt: {$ref: '#/components/schemas/Time'}
        updatedAt: {$ref: '#/components/schemas/Time'}
        created: {$ref: '#/components/schemas/ImportCounts', description: What the import created.}
        updated: {type: integer, minimum: 0, description: The number of items from earlier imports that it changed.}
        removed: {$ref: '#/components/schemas/ImportCounts', description: What an undo has deleted.}
        progress: {type: integer, minimum: 0, maximum: 100, description: 'The progress of the server''s job, in percent.'}
        error: {type: string, description: Why an uploaded file could not be read.}
    Imports:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Import'}}
    ImportUndoPlan:
      type: object
      required: [remove, keptPosts, keptComments]
      properties:
        remove: {$ref: '#/components/schemas/ImportCounts', description: 'What would be deleted. `users` is an upper bound, because accounts with other content are kept.'}
        keptPosts: {type: integer, minimum: 0, description: Imported posts that stay because they have comments from members or other imports.}
        keptComments: {type: integer, minimum: 0, description: 'The number of those comments, and of replies to the import''s comments on other posts.'}
