paths:
  /api/image-blocks/preview:
    post:
      operationId: previewImageBlock
      tags: [Decisions]
      summary: Find the stored copies of an image
      description: |
        Lists the posts, comments and stored external content of a space that blocking an image can remove: its exact
        copies, and its near matches in any orientation. Content that is already rejected is left out. With `everywhere`,
        all spaces are searched.
      parameters:
        - {$ref: '#/components/parameters/InSpace'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ImageToBlock'}
            example: {hashes: &exampleHashes {pdq: db2a507aa754ca9595bd692b966eacc0118a6354d4a5adcdeb181a63eb863e3c, quality: 100}}
      responses:
        '200':
          description: The copies.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImageBlockPreview'}
              example: {copies: [], more: false, coverage: {complete: true, examined: 0, failed: 0}}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/image-blocks:
    post:
      operationId: blockImage
      tags: [Decisions]
      summary: Block an image
      description: |
        Adds an image's hashes to the space's list `blocked-images`, and removes its exact copies and the near matches
        in `near`, even if a moderator has approved them. This is a bulk action: undo it to restore the content and to
        unlist the hashes. With `everywhere`, the list is the server-wide `blocked-images-everywhere`, and the action
        belongs to the default space.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/InSpace'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewImageBlock'}
            example: {hashes: *exampleHashes}
      responses:
        '201':
          description: The bulk action.
          headers:
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BulkAction'}
              example:
                id: 000g38g89hy40b75xy2asam58g
                action: remove
                blocksImage: true
                search: {}
                includeReviewed: true
                state: done
                progress: 100
                counts: {changed: 3, reverted: 0}
                by: 06p038g88zm60p8em2bqvgmsng
                at: '2026-11-23T12:03:00Z'
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    ImageHashes:
      type: object
      additionalProperties: false
      description: An image without its pixels. Each hash is 64 hexadecimal digits.
      properties:
        sha256: {type: string, description: The hash of the file as it was sent.}
        copySha256: {type: string, description: The hash of the copy that the server serves.}
        pdq: {type: string, description: The PDQ hash. It counts only with a `quality` of at least 50.}
        quality: {type: integer, description: 'The quality of the PDQ hash, from 0 to 100.'}
        variants: {type: array, items: {type: string}, description: The PDQ hashes of the other orientations and readings of the image.}
    ReviewImage:
      type: object
      description: An image as staff see it. Its size and format are omitted if the caller sent only hashes.
      properties:
        id: {$ref: '#/components/schemas/Id', description: Set if the server stores a copy.}
        url: {type: string, description: The path of the stored copy.}
        blurredUrl: {type: string, description: The path of a preview of a few pixels. Show it until the moderator asks for the image.}
        alt: {type: string, description: The author's alt text.}
        width: {type: integer, description: In pixels.}
        height: {type: integer, description: In pixels.}
        bytes: {type: integer, description: The size of the file as it was sent.}
        format: {type: string, enum: [jpeg, png, gif, webp], description: The format of the file as it was sent.}
        animated: {type: boolean, description: Only the first frame was checked.}
        restricted: {type: boolean, description: 'The image matches a restricted list, so it has no ID, paths or hashes.'}
        hashes: {$ref: '#/components/schemas/ImageHashes'}
        matches: {type: array, items: {$ref: '#/components/schemas/ReviewImageMatch'}, description: The lists that matched when the content was written.}
    ReviewImageMatch:
      type: object
      required: [list, exact, distance]
      properties:
        list: {type: string, description: The name of the hash list.}
        exact: &exact {type: boolean, description: Whether a SHA-256 hash is equal.}
        distance: &distance {type: integer, description: The number of bits in which the PDQ hashes differ.}
    ImageToBlock:
      type: object
      additionalProperties: false
      description: An image, given by either `id` or `hashes`.
      properties:
        id: &imageId {$ref: '#/components/schemas/Id', description: A stored image in a space that you moderate.}
        hashes: {$ref: '#/components/schemas/ImageHashes'}
        everywhere: &everywhere
          type: boolean
          description: |
            Selects all spaces, including future ones. Requires a moderator of the whole server, for whom it is the
            default in a request without `space`.
    ImageBlockPreview:
      type: object
      required: [copies, more, coverage]
      properties:
        copies: {type: array, items: {$ref: '#/components/schemas/ImageCopies'}, description: 'At most 100 groups, closest first.'}
        more: {type: boolean, description: Whether there are further near matches.}
        coverage: {$ref: '#/components/schemas/InvestigationCoverage'}
    ImageCopies:
      type: object
      description: All items that have the image itself, or the items that have one near match of it.
      required: [exact, distance, items, image, example]
      properties:
        exact: *exact
        distance: *distance
        fingerprint: {type: string, description: Pass it in `near` to remove this near match.}
        items: {type: integer, description: The number of items.}
        image: {$ref: '#/components/schemas/ReviewImage'}
        example: {$ref: '#/components/schemas/InvestigationMatch'}
    NewImageBlock:
      type: object
      additionalProperties: false
      description: An image, given by either `id` or `hashes`, and what to remove with it.
      properties:
        id: *imageId
        hashes: {$ref: '#/components/schemas/ImageHashes'}
        everywhere: *everywhere
        near: {type: array, items: {type: string}, description: The fingerprints of the near matches to remove.}
        policy: {type: string, description: The ID of the policy that the removals cite.}
        reason: {type: string, description: The message to the authors.}
