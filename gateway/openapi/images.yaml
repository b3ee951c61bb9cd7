paths:
  /api/images:
    post:
      operationId: uploadImage
      tags: [Posts]
      summary: Upload an image
      description: |
        Stores an image that you can attach to one post or comment, by listing its `id` in `images`. An upload that is
        not attached within a day is deleted. The space must have `imageUploads` turned on.

        The body is a JPEG, PNG, GIF or WebP file of at most 10 MB and 25 megapixels. The format is detected from the
        content, and the media type of each format is accepted too. The server turns the image upright, scales it down
        to 4 megapixels, encodes it again without its metadata, and keeps only the first frame of an animation. Each
        user can store 100 images or 100 MB per day, and have 50 MB of unpublished images.
        The URLs in the response are signed, as in `GET /api/images/{id}`.
      parameters: [{$ref: '#/components/parameters/InSpace'}, {$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/octet-stream: &file
            schema: {type: string, contentMediaType: application/octet-stream}
            example: (the bytes of the image)
          image/jpeg: *file
          image/png: *file
          image/gif: *file
          image/webp: *file
      responses:
        '201':
          description: The stored image.
          headers:
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Attachment'}
              example:
                id: 0d8g38g8a1k7xw3n5c2r9tq4vm
                width: 2048
                height: 1536
                url: /images/0d8g38g8a1k7xw3n5c2r9tq4vm/full?token=pQ3nV0c8xLw2Rk7adG5rcTQw
                thumbnailUrl: /images/0d8g38g8a1k7xw3n5c2r9tq4vm/thumbnail?token=pQ3nV0c8xLw2Rk7adG5rcTQw
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/images/{id}:
    parameters:
      - {name: id, in: path, required: true, description: The ID of the image., schema: {$ref: '#/components/schemas/Id'}, example: 0d8g38g8a1k7xw3n5c2r9tq4vm}
    get:
      operationId: getImage
      tags: [Posts]
      summary: Get signed URLs for an image
      description: |
        Returns URLs that work without credentials for 15 to 30 minutes. Use them in `<img>` elements for images that
        are not public. The URLs of a published image stop working when it is removed. No URL works without
        credentials for a blocked image, or for an unpublished image of a banned author.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The image, without its description.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Attachment'}
              example:
                id: 0d8g38g8a1k7xw3n5c2r9tq4vm
                width: 2048
                height: 1536
                url: /images/0d8g38g8a1k7xw3n5c2r9tq4vm/full?token=pQ3nV0c8xLw2Rk7adG5rcTQw
                thumbnailUrl: /images/0d8g38g8a1k7xw3n5c2r9tq4vm/thumbnail?token=pQ3nV0c8xLw2Rk7adG5rcTQw
        '404': {$ref: '#/components/responses/NotFound'}
  /images/{id}/{size}:
    parameters:
      - {name: id, in: path, required: true, description: The ID of the image., schema: {$ref: '#/components/schemas/Id'}, example: 0d8g38g8a1k7xw3n5c2r9tq4vm}
      - name: size
        in: path
        required: true
        description: '`full` has at most the area of 2,048 × 2,048 pixels. `thumbnail` has at most 640 pixels on a side, and `blurred` 12.'
        schema: {type: string, enum: [full, thumbnail, blurred]}
        example: thumbnail
    get:
      operationId: downloadImage
      tags: [Posts]
      summary: Download an image
      description: |
        Returns an image to those who can see its post or comment. The author and moderators also get the images of
        unpublished and earlier revisions. Only the uploader can see an upload that is not attached.
      parameters:
        - {name: token, in: query, description: The signature of a signed URL., schema: {type: string}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The file. Browsers can cache it for five minutes.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            image/jpeg:
              schema: {$ref: '#/components/schemas/ImageFile'}
              example: (the bytes of the image)
            image/png:
              schema: {$ref: '#/components/schemas/ImageFile'}
              example: (the bytes of the image)
        '304': {$ref: '#/components/responses/NotModified'}
        '404':
          description: The image does not exist, or the caller cannot view it. For a profile picture, the body can be a generated avatar, which browsers show instead.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example:
                type: about:blank
                title: Not Found
                status: 404
                code: not_found
                detail: The requested page or resource was not found.
                instance: /images/nothing/full
                requestId: 0000000000s8c7v3fm2x4k9t1w
                errors: [{message: The requested page or resource was not found., code: not_found}]
            image/svg+xml:
              schema: {$ref: '#/components/schemas/ImageFile'}
              example: (the markup of the avatar)
  /api/users/me/picture:
    put:
      operationId: setPicture
      tags: [Account]
      summary: Change your profile picture
      description: |
        Uploads a profile picture, with the limits of `POST /api/images`. The site must have `imageUploads` turned on.
        A picture that the server's rules or hash lists reject is refused with 403. It becomes `pendingPicture` if they
        hold it, if you are a new member, if your posts need approval, or if a moderator refused your last picture.
      requestBody:
        required: true
        content:
          application/octet-stream: &pictureFile
            schema: {type: string, contentMediaType: application/octet-stream}
            example: (the bytes of the image)
          image/jpeg: *pictureFile
          image/png: *pictureFile
          image/gif: *pictureFile
          image/webp: *pictureFile
      responses:
        '200':
          description: The updated account.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example:
                id: 0d8g38g88vz00mpm4aw6ne0za4
                email: ann@example.org
                name: Ann
                roles: [user]
                createdAt: '2026-11-23T12:00:00Z'
                verified: true
                picture: 0d8g38g8a1k7xw3n5c2r9tq4vm
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: removeOwnPicture
      tags: [Account]
      summary: Remove your profile picture
      description: Deletes your profile picture, and one that is waiting for review.
      responses:
        '204':
          description: You have no profile picture.
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/{id}/picture:
    parameters: [{$ref: '#/components/parameters/UserId'}]
    delete:
      operationId: removePicture
      tags: [People]
      summary: Remove a user's profile picture
      description: |
        Deletes a user's profile picture, and one that is waiting for review. The user's next picture needs approval.
        Only an operator can remove a moderator's picture.
      parameters:
        - {$ref: '#/components/parameters/RemovalReason'}
        - {$ref: '#/components/parameters/RemovalPolicy'}
      responses:
        '204':
          description: The user has no profile picture.
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/{id}/pictures/{image}/approve:
    parameters:
      - {$ref: '#/components/parameters/UserId'}
      - {name: image, in: path, required: true, description: The user's `pendingPicture`., schema: {$ref: '#/components/schemas/Id'}, example: 0d8g38g8a1k7xw3n5c2r9tq4vm}
    post:
      operationId: approvePicture
      tags: [People]
      summary: Approve a profile picture
      description: Publishes a pending profile picture, and closes its ticket. Returns 409 if it is no longer pending, or if a similar image was blocked after its upload.
      responses:
        '204':
          description: The picture is published.
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/{id}/pictures/{image}/reject:
    parameters:
      - {$ref: '#/components/parameters/UserId'}
      - {name: image, in: path, required: true, description: The user's `pendingPicture`., schema: {$ref: '#/components/schemas/Id'}, example: 0d8g38g8a1k7xw3n5c2r9tq4vm}
    post:
      operationId: rejectPicture
      tags: [People]
      summary: Reject a profile picture
      description: Deletes a pending profile picture, and closes its ticket. Returns 409 if it is no longer pending.
      responses:
        '204':
          description: The picture is deleted.
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    Attachment:
      type: object
      description: An uploaded image.
      required: [id, width, height, url, thumbnailUrl]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        alt: {type: string, maxLength: 1000, description: The author's description of the image.}
        width: {type: integer, description: The width of the file at `url` in pixels.}
        height: {type: integer, description: The height of the file at `url` in pixels.}
        url: {type: string, description: 'The path of the image. In the response of `/api/embed/thread`, an absolute URL.'}
        thumbnailUrl: {type: string, description: The same for a copy with at most 640 pixels on a side.}
        animated: {type: boolean, description: Whether the upload was an animation. Only its first frame is stored.}
    ImageFile: {type: string, description: The bytes of a JPEG or PNG file.}
    Attachments:
      type: array
      description: The images, in the author's order. Omitted if there are none.
      maxItems: 4
      items: {$ref: '#/components/schemas/Attachment'}
    AttachmentRefs:
      type: [array, 'null']
      description: |
        Your uploads from `POST /api/images`. Content with an image needs no text. In an edit, the list replaces the
        current images, and omitting it keeps them. Only the author can add images.
      maxItems: 4
      items: {$ref: '#/components/schemas/AttachmentRef'}
    AttachmentRef:
      type: object
      required: [id]
      additionalProperties: false
      properties:
        id: {$ref: '#/components/schemas/Id'}
        alt: {type: string, maxLength: 1000, description: A description of the image on one line. Rules check it with the text.}
