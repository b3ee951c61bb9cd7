paths:
  /api/suggestions:
    get:
      operationId: listSuggestions
      tags: [Operation]
      summary: List score suggestions
      description: |
        Returns the score suggestions that clients sent to `/v1alpha1/comments:suggestscore`, oldest first. Suggestions
        are stored only if `analyze.keep` is set.
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The suggestions.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SuggestionList'}
              example:
                items:
                  - {id: 04t038g89hy40b75xy2asam56g, text: Go away., scores: {TOXICITY: 1}, language: en, community: 'Coral:https://news.example.org',
                     at: '2026-11-23T12:00:00Z'}
    delete:
      operationId: forgetSuggestions
      tags: [Operation]
      summary: Delete all score suggestions
      description: |
        Deletes all stored suggestions. Existing backups still contain their text. The server continues to store new
        suggestions.
      responses:
        '204':
          description: All suggestions were deleted.
components:
  schemas:
    Suggestion:
      type: object
      description: Scores that a user of an external application suggested for a piece of text.
      required: [id, text, scores, at]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        text: {type: string}
        scores:
          type: object
          description: The suggested scores by attribute, such as `TOXICITY`.
          additionalProperties: {type: number, minimum: 0, maximum: 1}
        language: {type: string}
        community: {type: string, description: The community in which the text was posted.}
        at: {$ref: '#/components/schemas/Time'}
    SuggestionList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Suggestion'}
        next: {$ref: '#/components/schemas/Cursor'}
