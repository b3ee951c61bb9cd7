paths:
  /api/users/me/email-settings:
    get:
      operationId: getEmailSettings
      tags: [Account]
      summary: Get your email settings
      description: |
        Returns how each kind of notification is emailed to you. Emails are sent only to a verified address.
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: Your email settings.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EmailSettings'}
              example: {replies: immediate, mentions: immediate, threads: daily, decisions: immediate, tickets: 'off', language: en}
        '304': {$ref: '#/components/responses/NotModified'}
    patch:
      operationId: changeEmailSettings
      tags: [Account]
      summary: Change your email settings
      description: |
        Changes the settings in the request. Omitted settings stay as they are.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EmailSettings'}
            example: {threads: daily, tickets: 'off'}
      responses:
        '200':
          description: All your email settings.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EmailSettings'}
              example: {replies: immediate, mentions: immediate, threads: daily, decisions: immediate, tickets: 'off', language: en}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/users/me/follows:
    get:
      operationId: listFollows
      tags: [Account]
      summary: List followed threads
      description: |
        Returns the threads that you follow and can still read, newest follow first.
      parameters:
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The followed threads.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FollowList'}
              example: {items: [{postId: 0dgg38g8939c1s1xcqn6f6bfc4, title: 'Which bicycle for a long tour?', since: '2026-11-23T12:03:00Z'}]}
        '304': {$ref: '#/components/responses/NotModified'}
  /api/posts/{post}/follow:
    get:
      operationId: getFollow
      tags: [Posts]
      summary: Check whether you follow a thread
      description: |
        Returns whether you follow the thread.
      parameters:
        - {$ref: '#/components/parameters/PostId'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The follow state.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FollowState'}
              example: {following: true}
        '304': {$ref: '#/components/responses/NotModified'}
    put:
      operationId: followThread
      tags: [Posts]
      summary: Follow a thread
      description: |
        Notifies you of new comments in the thread. Following a thread again has no effect. You can follow up to
        1,000 threads.
      parameters:
        - {$ref: '#/components/parameters/PostId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: You follow the thread.
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
    delete:
      operationId: unfollowThread
      tags: [Posts]
      summary: Unfollow a thread
      description: |
        Stops the notifications about the thread. You are still notified of replies and mentions.
      parameters:
        - {$ref: '#/components/parameters/PostId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: You do not follow the thread.
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
  /api/spaces/{space}/follow:
    put:
      operationId: followSpace
      tags: [Spaces]
      summary: Follow a space
      description: |
        Notifies you of new posts and comments in the space. Following a space again has no effect.
      parameters:
        - name: space
          in: path
          required: true
          description: The slug of the space, or `-` for the default space.
          schema: {type: string}
          example: '-'
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: You follow the space.
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
    delete:
      operationId: unfollowSpace
      tags: [Spaces]
      summary: Unfollow a space
      description: |
        Stops the notifications about the space. You are still notified of replies, mentions and followed threads.
      parameters:
        - name: space
          in: path
          required: true
          description: The slug of the space, or `-` for the default space.
          schema: {type: string}
          example: '-'
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: You do not follow the space.
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
  /api/posts/{post}/mentions:
    get:
      operationId: suggestThreadMentions
      tags: [Comments]
      summary: Suggest people to mention in a comment
      description: |
        Returns the thread's participants whose handle or name begins with `q`, the most recent first, followed by
        others who have published in the same space. Without `q`, it returns only participants.
      parameters:
        - {$ref: '#/components/parameters/PostId'}
        - name: q
          in: query
          description: The beginning of a handle, with or without the `@`.
          schema: {type: string}
          example: an
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The suggestions.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MentionSuggestions'}
              example: {items: [{id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann, handle: ann, moderator: false}]}
        '304': {$ref: '#/components/responses/NotModified'}
  /api/mentions:
    get:
      operationId: suggestMentions
      tags: [Posts]
      summary: Suggest people to mention in a post
      description: |
        Returns people who have published in the space and whose handle begins with `q`.
      parameters:
        - name: q
          in: query
          description: The beginning of a handle, with or without the `@`.
          schema: {type: string}
          example: an
        - {$ref: '#/components/parameters/InSpace'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The suggestions.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MentionSuggestions'}
              example: {items: [{id: 0d8g38g88vz00mpm4aw6ne0za4, name: Ann, handle: ann, moderator: false}]}
        '304': {$ref: '#/components/responses/NotModified'}
        '404': {$ref: '#/components/responses/NotFound'}
components:
  schemas:
    EmailDelivery:
      type: string
      enum: [immediate, daily, 'off']
      description: Whether notifications are emailed one by one, in a daily digest, or not at all.
    EmailSettings:
      type: object
      additionalProperties: false
      properties:
        replies: {$ref: '#/components/schemas/EmailDelivery', description: 'Replies to your posts and comments.'}
        mentions: {$ref: '#/components/schemas/EmailDelivery', description: 'Posts and comments that mention you.'}
        threads: {$ref: '#/components/schemas/EmailDelivery', description: 'Comments in threads that you follow.'}
        decisions: {$ref: '#/components/schemas/EmailDelivery', description: 'Moderation decisions about your content, and answers to your tickets.'}
        tickets: {$ref: '#/components/schemas/EmailDelivery', description: 'Urgent tickets. Applies only to moderators and operators.'}
        spaces: {$ref: '#/components/schemas/EmailDelivery', description: 'New posts and comments in spaces that you follow.'}
        held: {$ref: '#/components/schemas/EmailDelivery', description: 'Content that is held for review. Applies only to moderators and operators.'}
        language: {type: string, description: 'The language of the emails, such as `de`. If omitted in a response, the language of the site is used.'}
    Follow:
      type: object
      required: [postId, title, since]
      properties:
        postId: {$ref: '#/components/schemas/Id'}
        title: {type: string}
        since: {$ref: '#/components/schemas/Time'}
    FollowList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          maxItems: 1000
          items: {$ref: '#/components/schemas/Follow'}
    FollowState:
      type: object
      required: [following]
      properties:
        following: {type: boolean}
    MentionSuggestions:
      type: object
      required: [items]
      properties:
        items:
          type: array
          maxItems: 8
          items: {$ref: '#/components/schemas/Author'}
