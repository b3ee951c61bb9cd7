paths:
  /api/site:
    get:
      operationId: getSite
      tags: [Operation]
      summary: Read what operators say about the site
      description: |
        Its name, the announcement that all pages show, its texts, and the reasons that forms offer. An announcement is left out when it
        has ended.
      security: []
      responses:
        '200':
          description: The site.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Site'}
              example:
                name: Elbe Cyclists
                announcement: {text: The forum is read-only on Sunday from 8 to 9., until: '2026-12-30T12:00:00Z', since: '2026-12-23T12:00:00Z'}
                rules: Be kind to each other.
                reasons: [This is hurtful to somebody., This is advertising.]
                version: 4
        '400': {$ref: '#/components/responses/BadRequest'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        default: {$ref: '#/components/responses/Protocol'}
    patch:
      operationId: changeSite
      tags: [Operation]
      summary: Change what operators say about the site
      description: |
        What is left out stays. An empty text takes the name, the announcement or a page away, and an empty list of reasons brings the
        usual ones back. All nodes show the change within moments.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-body-limit: 1048576
      parameters: [{$ref: '#/components/parameters/IfMatchOptional'}, {$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SiteChange'}
            example: {name: Elbe Cyclists, announcement: {text: The forum is read-only on Sunday from 8 to 9., until: '2026-12-30T12:00:00Z'}}
      responses:
        '200':
          description: The site, as changed.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Site'}
              example:
                name: Elbe Cyclists
                announcement: {text: The forum is read-only on Sunday from 8 to 9., until: '2026-12-30T12:00:00Z', since: '2026-12-23T12:00:00Z'}
                rules: Be kind to each other.
                reasons: [This is hurtful to somebody., This is advertising.]
                version: 4
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
components:
  schemas:
    Site:
      type: object
      description: What operators say about their site.
      required: [name, reasons, version]
      properties:
        name: {type: string, description: Empty if the site has none of its own.}
        announcement: {$ref: '#/components/schemas/Announcement'}
        rules: {type: string, description: 'What people may do there, as plain text.'}
        privacy: {type: string, description: 'What becomes of what is known about people, as plain text.'}
        reasons:
          type: array
          description: To choose from when something is reported, rejected or removed.
          items: {type: string}
        refusedDomains:
          type: array
          description: Of e-mail addresses that nobody signs up with or changes to. Only in the answer to a change.
          items: {type: string}
        version: {type: integer, minimum: 0, description: The number in the ETag.}
    Announcement:
      type: object
      description: What all pages show for a while.
      required: [text]
      properties:
        text: {type: string, maxLength: 500}
        until: {$ref: '#/components/schemas/Time'}
        since: {$ref: '#/components/schemas/Time'}
    SiteChange:
      type: object
      description: Members that are left out stay as they are.
      properties:
        name: {type: string, maxLength: 60}
        announcement: {$ref: '#/components/schemas/Announcement'}
        rules: {type: string, maxLength: 40000}
        privacy: {type: string, maxLength: 40000}
        reasons:
          type: array
          maxItems: 20
          items: {type: string, maxLength: 200}
        refusedDomains:
          type: array
          description: Each with the domains below it; `.xyz` is all that end so.
          maxItems: 10000
          items: {type: string}
