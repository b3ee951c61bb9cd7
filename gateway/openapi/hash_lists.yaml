paths:
  /api/hash-lists:
    get:
      operationId: listHashLists
      tags: [Rules]
      summary: List image hash lists
      description: |
        Returns the server-wide lists, sorted by name. With `space`, the space's own lists are included. The list is not
        paginated.
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: The lists.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HashLists'}
              example: {items: [{name: scam-images, action: reject, etag: '"2"', version: 2, count: 1, added: 1, removed: 0, at: '2026-11-23T12:03:00Z'}]}
        '404': {$ref: '#/components/responses/NotFound'}
  /api/hash-lists/{name}:
    parameters: [{$ref: '#/components/parameters/HashListName'}]
    get:
      operationId: getHashList
      tags: [Rules]
      summary: Get an image hash list
      description: Returns the settings of a list and its latest 50 versions.
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: The list.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HashList'}
              example: {name: scam-images, action: reject, etag: '"2"', version: 2, count: 1, added: 1, removed: 0, at: '2026-11-23T12:03:00Z'}
    put:
      operationId: saveHashList
      tags: [Rules]
      summary: Create an image hash list or change its settings
      description: |
        A new list is empty. `If-Match` is required if the list exists. Only operators can create or change a restricted
        list. The server and each space can have 100 lists.
      parameters:
        - {$ref: '#/components/parameters/IfMatchOptional'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/InSpace'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HashListSettings'}
            example: {description: Fake giveaways, action: reject}
      responses:
        '200':
          description: The settings were replaced.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HashList'}
              example: {name: scam-images, action: reject, etag: '"2"', version: 2, count: 1, added: 1, removed: 0, at: '2026-11-23T12:03:00Z'}
        '201':
          description: The list was created.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HashList'}
              example: {name: scam-images, action: reject, etag: '"2"', version: 2, count: 1, added: 1, removed: 0, at: '2026-11-23T12:03:00Z'}
        '409': {$ref: '#/components/responses/Conflict'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
    delete:
      operationId: deleteHashList
      tags: [Rules]
      summary: Delete an image hash list
      description: Deletes a list with all its versions. Earlier decisions keep their matches, and can still be replayed.
      parameters:
        - {$ref: '#/components/parameters/IfMatchOptional'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '204':
          description: The list was deleted.
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
  /api/hash-lists/{name}/hashes:
    parameters: [{$ref: '#/components/parameters/HashListName'}]
    get:
      operationId: exportHashes
      tags: [Rules]
      summary: Export the hashes of a list
      description: |
        Returns one hash per line, as `pdq HEX` or `sha256 HEX`, which is the format of ThreatExchange's file source.
        For a restricted list, the request fails with 403.
      parameters:
        - name: version
          in: query
          description: The version to export. Defaults to the current one.
          schema: {type: integer, minimum: 1}
          example: 1
        - {$ref: '#/components/parameters/AllowStale'}
        - {$ref: '#/components/parameters/InSpace'}
      responses:
        '200':
          description: The hashes.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Content-Disposition:
              description: Suggests a file name.
              schema: {type: string}
          content:
            text/plain:
              schema: {$ref: '#/components/schemas/HashFile'}
              example: pdq db2a507aa754ca9595bd692b966eacc0118a6354d4a5adcdeb181a63eb863e3c
    post:
      operationId: changeHashes
      tags: [Rules]
      summary: Add, remove or replace hashes
      description: |
        Saves the change as a new version, which is active on every node when the request returns. A change without
        effect makes no version, so a request can be repeated.

        The body is JSON, a list file, or an image, which is hashed and not stored. It can have 10 MiB, which is enough
        for 100,000 hashes. Send a longer list in several requests.

        The mode `replace` refuses a file without hashes. To clear a list, send `{"hashes": []}` as JSON.
      parameters:
        - name: mode
          in: query
          description: What to do with the hashes.
          schema: {type: string, enum: [add, remove, replace], default: add}
          example: add
        - name: type
          in: query
          description: The type of the hashes that have none. Without this parameter, lines in the format of `sha256sum` are SHA-256 digests.
          schema: {type: string, enum: [pdq, sha256], default: pdq}
          example: pdq
        - name: skip
          in: query
          description: Whether to skip invalid lines instead of failing the request.
          schema: {type: boolean, default: false}
          example: false
        - name: unconfirmed
          in: query
          description: Whether to include the hashes of ThreatExchange's categories `INVESTIGATION_SEED` and `DISPUTED`. The mode `remove` always does.
          schema: {type: boolean, default: false}
          example: false
        - {$ref: '#/components/parameters/IfMatchOptional'}
        - {$ref: '#/components/parameters/InSpace'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Hashes'}
            example: {hashes: [pdq db2a507aa754ca9595bd692b966eacc0118a6354d4a5adcdeb181a63eb863e3c]}
          text/plain:
            schema: {type: string}
            example: pdq db2a507aa754ca9595bd692b966eacc0118a6354d4a5adcdeb181a63eb863e3c
          application/octet-stream:
            schema: {type: string, description: 'A list file, or an image in JPEG, PNG, GIF or WebP.'}
            example: pdq db2a507aa754ca9595bd692b966eacc0118a6354d4a5adcdeb181a63eb863e3c
      responses:
        '200':
          description: The result.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChangedHashes'}
              example: {list: {name: scam-images, action: reject, etag: '"2"', version: 2, count: 1, added: 1, removed: 0, at: '2026-11-23T12:03:00Z'}, added: 1, removed: 0, ignored: 0, invalid: 0}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/hash-lists/{name}/restore:
    parameters: [{$ref: '#/components/parameters/HashListName'}]
    post:
      operationId: restoreHashList
      tags: [Rules]
      summary: Restore a version of an image hash list
      description: Saves the hashes of one of the latest 50 versions as a new version. The settings stay as they are.
      parameters:
        - {$ref: '#/components/parameters/IfMatchOptional'}
        - {$ref: '#/components/parameters/InSpace'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HashListRestore'}
            example: {version: 1}
      responses:
        '200':
          description: The result.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChangedHashes'}
              example: {list: {name: scam-images, action: reject, etag: '"2"', version: 2, count: 1, added: 1, removed: 0, at: '2026-11-23T12:03:00Z'}, added: 1, removed: 0, ignored: 0, invalid: 0}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  parameters:
    HashListName:
      name: name
      in: path
      required: true
      description: The name of the list, which follows the rules for plugin names.
      schema: {$ref: '#/components/schemas/PluginName'}
      example: scam-images
  schemas:
    HashListSettings:
      type: object
      additionalProperties: false
      properties:
        description: {type: [string, 'null'], maxLength: 200}
        action: {type: [string, 'null'], enum: [reject, hold, none, null], description: 'What a match does without any rule. With `reject`, the default, an exact match rejects and a near match holds.'}
        restricted: {type: [boolean, 'null'], description: 'Whether every match is refused, and the hashes cannot be exported. It cannot be changed later.'}
    HashListVersion:
      allOf:
        - {$ref: '#/components/schemas/ListVersion'}
        - type: object
          required: [added, removed]
          properties:
            added: {type: integer, minimum: 0, description: The number of hashes that this version added.}
            removed: {type: integer, minimum: 0}
    HashList:
      allOf:
        - {$ref: '#/components/schemas/HashListVersion'}
        - type: object
          required: [name, etag, action]
          properties:
            name: {type: string}
            space: {type: string, description: The space that owns the list. Omitted for a server-wide list.}
            etag: {type: string}
            description: {type: string}
            action: {type: string, enum: [reject, hold, none]}
            restricted: {type: boolean}
            versions: {type: array, items: {$ref: '#/components/schemas/HashListVersion'}, description: 'Newest first. Included only when a single list is read.'}
            capacity: {type: integer, description: "How many hashes the list can have, given the other lists and the server's memory. Included only when a single list is read."}
    HashLists:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/HashList'}}
    HashFile:
      type: string
      description: One hash per line, as `pdq HEX` or `sha256 HEX`.
    Hashes:
      type: object
      additionalProperties: false
      required: [hashes]
      properties:
        hashes: {type: array, items: {type: string}, description: 'Each is `pdq HEX`, `sha256 HEX` or `HEX`, with 64 hexadecimal digits.'}
    HashListRestore:
      type: object
      additionalProperties: false
      required: [version]
      properties:
        version: {type: integer, minimum: 1}
    ChangedHashes:
      type: object
      required: [list, added, removed, ignored, invalid]
      properties:
        list: {$ref: '#/components/schemas/HashList'}
        added: {type: integer, minimum: 0}
        removed: {type: integer, minimum: 0}
        ignored: {type: integer, minimum: 0, description: 'The number of lines with another signal type, a quality below 50, the category `NEGATIVE_CLASS`, or an unconfirmed hash.'}
        unconfirmed: {type: integer, minimum: 0, description: The number of ignored lines that the parameter `unconfirmed` would include.}
        invalid: {type: integer, minimum: 0, description: The number of invalid lines that were skipped.}
        refused: {type: array, items: {$ref: '#/components/schemas/ListNote'}, description: The first 100 invalid lines.}
