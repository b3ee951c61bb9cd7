paths:
  /api/categories:
    get:
      operationId: listCategories
      tags: [Reading]
      summary: List the categories
      description: |
        Returns the categories of the main forum in display order. A category groups topics, and shares the forum's
        readers, moderators, rules and strikes.
      parameters:
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: All categories.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CategoryList'}
              example:
                items:
                  - &help {slug: help, name: Help, description: Ask your questions here., topics: 12, comments: 40}
        '304': {$ref: '#/components/responses/NotModified'}
        '404': {$ref: '#/components/responses/NotFound'}
    post:
      operationId: createCategory
      tags: [Posts]
      summary: Add a category
      description: |
        The server derives the slug from the name. If one of the last 100 deleted categories had this name, it is
        restored with its topics. A forum can have 100 categories.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody: &change
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CategoryChange'}
            example: {name: Help, description: Ask your questions here.}
      responses:
        '201': &category
          description: The category.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Category'}
              example: *help
        '409': {$ref: '#/components/responses/Conflict'}
  /api/categories/{category}:
    parameters: [{$ref: '#/components/parameters/CategorySlug'}]
    patch:
      operationId: changeCategory
      tags: [Posts]
      summary: Edit a category
      description: Changes the fields that are present. The slug stays, so links keep working.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody: *change
      responses:
        '200': *category
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: deleteCategory
      tags: [Posts]
      summary: Delete a category
      description: The topics stay in the forum. To undo the deletion, add a category with the same name.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204':
          description: The category is deleted.
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
  /api/categories/{category}/follow:
    parameters: [{$ref: '#/components/parameters/CategorySlug'}]
    put:
      operationId: followCategory
      tags: [Posts]
      summary: Follow a category
      description: Notifies you of new posts and comments in the category. Following it again has no effect.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204':
          description: You follow the category.
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
    delete:
      operationId: unfollowCategory
      tags: [Posts]
      summary: Unfollow a category
      description: Stops the notifications about the category. It succeeds whether or not you follow the category.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204':
          description: You do not follow the category.
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
components:
  parameters:
    CategorySlug:
      name: category
      in: path
      required: true
      description: The slug of the category.
      schema: {type: string}
      example: help
    InCategory:
      name: category
      in: query
      description: Limits the results to the category with this slug.
      schema: {type: string}
  schemas:
    Category:
      type: object
      required: [slug, name, topics, comments]
      properties:
        slug: {type: string, description: Identifies the category. It never changes.}
        name: {type: string}
        description: {type: string}
        topics: {type: integer, description: The number of published topics.}
        comments: {type: integer, description: The number of published comments in those topics.}
        color: {type: string, description: 'The color of its label, as `#rrggbb`.'}
        staffThreads: {type: boolean, description: Whether only moderators and operators can put topics into it. Everyone can reply.}
    CategoryList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Category'}}
        next: {type: string, description: Never set.}
    CategoryChange:
      type: object
      additionalProperties: false
      properties:
        name: {type: string, minLength: 1, maxLength: 50, description: 'Required for a new category. No two categories have the same name, ignoring case.'}
        description: {type: string, maxLength: 200}
        position: {type: integer, minimum: 1, description: The position in the list. A new category is last by default.}
        slug: {type: string, description: 'The slug that you propose for a new category, instead of one from its name. The server makes it valid and unique. It cannot be changed.'}
        color: {type: string, description: 'A color as `#rrggbb`. By default, or if it is empty, the category gets a color that no other has.'}
        staffThreads: {type: boolean, description: Whether only moderators and operators can put topics into the category.}
