paths:
  /api/profiles/{handle}:
    get:
      operationId: getProfile
      tags: [Reading]
      summary: Get a profile
      description: |
        Returns a user's public profile with their newest content. The content and the counts cover only what is
        published in spaces that you can read. An account that exists only in other spaces is not found.
      parameters:
        - name: handle
          in: path
          required: true
          description: The user's handle, in any case.
          schema: {$ref: '#/components/schemas/Handle'}
          example: ann
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The profile.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UserProfile'}
              example:
                id: 0d8g38g88vz00mpm4aw6ne0za4
                name: Ann
                handle: ann
                avatar: /avatars/0d8g38g88vz00mpm4aw6ne0za4.svg?name=A
                createdAt: '2026-11-23T12:00:00Z'
                postCount: 0
                commentCount: 0
                recent: []
  /api/users/me/handle:
    put:
      operationId: setHandle
      tags: [Account]
      summary: Change your handle
      description: |
        A handle that looks like another user's counts as taken. You can change yours three times in 30 days, and the
        old one stays reserved for you for 30 days.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HandleChange'}
            example: {handle: ann_lee}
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
                handle: ann_lee
                roles: [user]
                createdAt: '2026-11-23T12:00:00Z'
                verified: true
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/me/bio:
    put:
      operationId: setBio
      tags: [Account]
      summary: Change your bio
      description: |
        Sets the plain text on your profile. An empty bio removes it. The server's rules evaluate the text first. A bio
        that they reject is refused. A bio that they hold becomes `pendingBio` and gets a ticket, and your profile keeps
        the previous one until a moderator approves it.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BioChange'}
            example: {bio: I grow ferns.}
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
                bio: I grow ferns.
                roles: [user]
                createdAt: '2026-11-23T12:00:00Z'
                verified: true
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/{id}/bio:
    parameters: [{$ref: '#/components/parameters/UserId'}]
    delete:
      operationId: removeBio
      tags: [People]
      summary: Remove a user's bio
      description: Deletes the text on a user's profile. Only an operator can remove a moderator's bio.
      parameters:
        - {$ref: '#/components/parameters/RemovalReason'}
        - {$ref: '#/components/parameters/RemovalPolicy'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: The user has no bio.
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/me/mutes:
    get:
      operationId: listMutes
      tags: [Account]
      summary: List muted users
      description: Returns all users that you have muted, oldest first. Nobody else can see this list.
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The muted users.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MuteList'}
              example: {items: [{id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann, handle: ann}]}
  /api/users/me/mutes/{id}:
    put:
      operationId: muteUser
      tags: [Account]
      summary: Mute a user
      description: |
        Pages collapse the user's comments, and their replies and mentions no longer notify you. Moderation notices are
        not affected. You can mute up to 200 users.
      parameters:
        - {$ref: '#/components/parameters/MutedUser'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: The user is muted.
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: unmuteUser
      tags: [Account]
      summary: Unmute a user
      description: Succeeds even if the user was not muted.
      parameters:
        - {$ref: '#/components/parameters/MutedUser'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: The user is not muted.
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/me/bookmarks:
    get:
      operationId: listBookmarks
      tags: [Account]
      summary: List bookmarks
      description: Returns the posts and comments that you have saved, newest first. Nobody else can see this list.
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: A page of bookmarks.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BookmarkList'}
              example: {items: [{id: 0dgg38g8939c1s1xcqn6f6bfc4, createdAt: '2026-12-01T09:30:00Z'}]}
  /api/users/me/bookmarks/{id}:
    put:
      operationId: addBookmark
      tags: [Account]
      summary: Bookmark a post or comment
      description: You can have up to 500 bookmarks.
      parameters:
        - {$ref: '#/components/parameters/BookmarkedItem'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: The item is bookmarked.
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: removeBookmark
      tags: [Account]
      summary: Remove a bookmark
      description: Succeeds even if the item was not bookmarked.
      parameters:
        - {$ref: '#/components/parameters/BookmarkedItem'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: The item is not bookmarked.
        '409': {$ref: '#/components/responses/Conflict'}
components:
  parameters:
    BookmarkedItem:
      name: id
      in: path
      required: true
      description: The ID of a post or comment.
      schema: {$ref: '#/components/schemas/Id'}
      example: 0dgg38g8939c1s1xcqn6f6bfc4
    MutedUser:
      name: id
      in: path
      required: true
      description: The ID of the user to mute or unmute.
      schema: {$ref: '#/components/schemas/Id'}
      example: 0d8g38g88vz00mpm4aw6ne0za4
  schemas:
    HandleChange:
      type: object
      additionalProperties: false
      required: [handle]
      properties:
        handle: {$ref: '#/components/schemas/Handle'}
    BioChange:
      type: object
      additionalProperties: false
      properties:
        bio: {type: string, maxLength: 300, description: Plain text. An empty or missing value removes the bio.}
    Bookmark:
      type: object
      description: A saved post or comment. It has neither `post` nor `comment` if you can no longer see the item.
      required: [id, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        createdAt: {$ref: '#/components/schemas/Time'}
        post: {$ref: '#/components/schemas/Post'}
        comment: {$ref: '#/components/schemas/Comment'}
    BookmarkList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Bookmark'}
        next: {$ref: '#/components/schemas/Cursor'}
    ExportedBookmark:
      type: object
      description: A bookmark of a comment, or of a post if `id` equals `postId`.
      required: [postId, id, createdAt]
      properties:
        postId: {$ref: '#/components/schemas/Id'}
        id: {$ref: '#/components/schemas/Id'}
        createdAt: {$ref: '#/components/schemas/Time'}
    MuteList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Author'}
    UserProfile:
      type: object
      required: [id, name, handle, avatar, createdAt, postCount, commentCount, recent]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        handle: {$ref: '#/components/schemas/Handle'}
        bio: {type: string, description: Plain text. Only moderators see the bio of a banned or disabled account.}
        avatar: {type: string, description: The path of an SVG image that any origin may load.}
        picture: {$ref: '#/components/schemas/Id', description: 'The profile picture, which is served at `/images/{id}/thumbnail`.'}
        createdAt: {$ref: '#/components/schemas/Time'}
        moderator: {type: boolean, description: Whether the user moderates the whole server.}
        moderatedSpaces:
          type: array
          description: The slugs of the spaces that the user moderates and you can read.
          items: {type: string}
        muted: {type: boolean, description: Whether you have muted the user.}
        postCount: {type: integer}
        commentCount: {type: integer}
        truncated: {type: boolean, description: 'Whether a count stopped at its limit of 1,000.'}
        recent:
          type: array
          description: The 20 newest posts and comments.
          items: {$ref: '#/components/schemas/Hit'}
