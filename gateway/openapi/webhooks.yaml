paths:
  /api/webhooks:
    get:
      operationId: listWebhooks
      tags: [Webhooks]
      summary: List the webhooks
      description: |
        The oldest comes first. A program whose key is for one space sees and changes the webhooks of that space.
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: events
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: All webhooks.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookList'}
              example: {items: [{id: 0000g38g88vz00mpm4aw6ne0z8, url: 'https://game.example.org/moderation', events: [item.decided, item.held], createdAt: '2026-11-23T12:00:00Z', delivered: 0, refused: 0, dropped: 0, enabled: true, waiting: 0}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    post:
      operationId: createWebhook
      tags: [Webhooks]
      summary: Make a webhook
      description: |
        What happens from now on is sent to the address, signed with the secret in the answer, which is not shown again.
        Without an address the events are only kept: [read them](/docs/webhooks#listWebhookEvents), or
        [listen](/docs/webhooks#streamWebhookEvents). With a `space` they are those about its texts.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: events
      x-recent-password: true
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewWebhook'}
            example: {url: 'https://game.example.org/moderation', events: [item.decided, item.held]}
      responses:
        '201':
          description: The webhook, with its secret.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
              example: {id: 0000g38g88vz00mpm4aw6ne0z8, url: 'https://game.example.org/moderation', events: [item.decided, item.held], createdAt: '2026-11-23T12:00:00Z', delivered: 0, refused: 0, dropped: 0, enabled: true, waiting: 0, secret: whsec_dHdvIG1vb25zIGFuZCBhIHNtYWxsIHJlZCBib2F0Lg==}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/webhooks/{id}:
    parameters: [{$ref: '#/components/parameters/WebhookId'}]
    get:
      operationId: getWebhook
      tags: [Webhooks]
      summary: Read a webhook
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: events
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The webhook.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
              example: {id: 0000g38g88vz00mpm4aw6ne0z8, url: 'https://game.example.org/moderation', events: [item.decided, item.held], createdAt: '2026-11-23T12:00:00Z', delivered: 0, refused: 0, dropped: 0, enabled: true, waiting: 0}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    patch:
      operationId: changeWebhook
      tags: [Webhooks]
      summary: Change a webhook, or switch it on or off
      description: |
        Members that are left out stay as they are. While a webhook is off its events are kept, and sent when it is on again.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: events
      x-recent-password: true
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewWebhook'}
            example: {enabled: true}
      responses:
        '200':
          description: The webhook as it is now.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
              example: {id: 0000g38g88vz00mpm4aw6ne0z8, url: 'https://game.example.org/moderation', events: [item.decided, item.held], createdAt: '2026-11-23T12:00:00Z', delivered: 0, refused: 0, dropped: 0, enabled: true, waiting: 0}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
    delete:
      operationId: deleteWebhook
      tags: [Webhooks]
      summary: Delete a webhook
      description: Events that have not arrived are not sent any more.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: events
      x-recent-password: true
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204':
          description: The webhook is gone.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/webhooks/{id}/secret:
    parameters: [{$ref: '#/components/parameters/WebhookId'}]
    post:
      operationId: rotateWebhookSecret
      tags: [Webhooks]
      summary: Give a webhook another secret
      description: |
        For 24 hours deliveries are signed with the old secret, too, so that the receiver can change in between. That also
        holds after another rotation. A rotation that would make more than 10 secrets valid at once is a conflict.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: events
      x-recent-password: true
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The webhook, with its new secret.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
              example: {id: 0000g38g88vz00mpm4aw6ne0z8, url: 'https://game.example.org/moderation', events: [item.decided, item.held], createdAt: '2026-11-23T12:00:00Z', delivered: 0, refused: 0, dropped: 0, enabled: true, waiting: 0, secret: whsec_dHdvIG1vb25zIGFuZCBhIHNtYWxsIHJlZCBib2F0Lg==, oldSecretUntil: '2026-11-24T12:00:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/webhooks/{id}/test:
    parameters: [{$ref: '#/components/parameters/WebhookId'}]
    post:
      operationId: testWebhook
      tags: [Webhooks]
      summary: Send a test
      description: |
        An event of the type `webhook.test` goes the way of all others, behind those that wait. What became of it is in the list of events.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: events
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The event, which is not sent yet.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookEntry'}
              example: {number: 2, event: {specversion: '1.0', id: 0000g38g89hy40b75xy2asam5c, source: 'https://example.org', type: webhook.test, time: '2026-11-23T12:00:00Z', datacontenttype: application/json, data: {}}, delivery: {state: waiting, tries: 0}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/webhooks/{id}/replay:
    parameters: [{$ref: '#/components/parameters/WebhookId'}]
    post:
      operationId: replayWebhook
      tags: [Webhooks]
      summary: Send events again
      description: |
        All events since a time, or since one of them, are sent once more, with the ids that they had. Name one of the two.
      security: [{bearer: [operator]}, {session: [operator], csrf: []}]
      x-key-scope: events
      x-body-limit: 262144
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WebhookReplay'}
            example: {since: '2026-11-23T11:00:00Z'}
      responses:
        '200':
          description: The webhook, with what waits now.
          headers: {X-Request-Id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
              example: {id: 0000g38g88vz00mpm4aw6ne0z8, url: 'https://game.example.org/moderation', events: [item.decided, item.held], createdAt: '2026-11-23T12:00:00Z', delivered: 0, refused: 0, dropped: 0, enabled: true, waiting: 0}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/webhooks/{id}/events:
    parameters: [{$ref: '#/components/parameters/WebhookId'}]
    get:
      operationId: listWebhookEvents
      tags: [Webhooks]
      summary: List events and their deliveries
      description: |
        Everything that the webhook carries, whether it arrived or not: 100,000 events are kept, for 30 days. Whoever reads here
        instead of being called remembers the `number` of the last event, and asks with `after` for what came since.
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: events
      parameters:
        - {$ref: '#/components/parameters/EventsAfter'}
        - {$ref: '#/components/parameters/EventsOrder'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: A page of events.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookEntryList'}
              example: {items: [{number: 1, event: {specversion: '1.0', id: 0000g38g89hy40b75xy2asam58, source: 'https://example.org', type: item.decided, subject: 0dgg38g8939c1s1xcqn6f6bfc4, time: '2026-11-23T12:00:00Z', datacontenttype: application/json, data: {item: {id: 0dgg38g8939c1s1xcqn6f6bfc4, kind: post, revision: 1, author: 0d8g38g88vz00mpm4aw6ne0za4}, link: 'https://example.org/posts/0dgg38g8939c1s1xcqn6f6bfc4', action: allow, by: moderator}}, delivery: {state: delivered, tries: 1, firstAttemptAt: '2026-11-23T12:00:01Z', attempts: [{at: '2026-11-23T12:00:01Z', status: 204, millis: 12}]}}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
  /api/webhooks/{id}/stream:
    parameters: [{$ref: '#/components/parameters/WebhookId'}]
    get:
      operationId: streamWebhookEvents
      tags: [Webhooks]
      summary: Listen to the events of a webhook
      description: |
        A stream of server-sent events: one named `event` for each, whose data are those of
        [the list](/docs/webhooks#listWebhookEvents), and whose id is its number. Whoever comes back with the last id, as `Last-Event-ID` or `after`, has missed nothing. Without either
        the stream begins with what happens from now on. An `end` says why the server ends it.
      security: [{bearer: [operator]}, {session: [operator]}]
      x-key-scope: events
      parameters:
        - {$ref: '#/components/parameters/EventsAfter'}
        - {$ref: '#/components/parameters/LastEventId'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The stream.
          headers:
            X-Request-Id: {$ref: '#/components/headers/RequestId'}
            Stale: {$ref: '#/components/headers/Stale'}
          content:
            text/event-stream:
              schema: {$ref: '#/components/schemas/EventStream'}
              example: "id: 12\nevent: ready\ndata: {\"type\":\"ready\"}\n\n"
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/RateLimited'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Protocol'}
components:
  parameters:
    WebhookId:
      name: id
      in: path
      required: true
      description: The webhook's id.
      schema: {$ref: '#/components/schemas/Id'}
      example: 0000g38g88vz00mpm4aw6ne0z8
    EventsAfter:
      name: after
      in: query
      description: The number of the event that the list begins behind. It does not count with a cursor.
      schema: {type: string, maxLength: 19, pattern: '^[0-9]*$'}
    EventsOrder:
      name: order
      in: query
      description: '`newest` begins with the newest event; `after` is then the one that the list goes down from.'
      schema: {type: string, enum: [newest]}
  schemas:
    WebhookEventType:
      type: string
      description: |
        A type of event that a webhook can carry: a text was decided about, is held for a moderator, appealed for, reported, or
        changed by a moderator; an account was suspended, or restored before that ended; a version of a rule judges, ceases to,
        or is in quarantine; an author deleted a post or comment. A webhook from before cluster format 6 gets `item.deleted` only
        if it names that type.
      enum: [item.decided, item.held, item.appealed, item.reported, item.edited, account.suspended, account.restored, rule.changed, rule.quarantined, item.deleted]
    NewWebhook:
      type: object
      properties:
        url: {type: string, maxLength: 2000, description: 'Where events are sent: an address with `https` or `http`. Without one they are only kept.'}
        space: {type: string, description: 'The slug or the id of the space whose texts the events are about. Left out, they are about the whole server, or the space that the key is for. It cannot change.'}
        events:
          type: array
          description: Which events it carries; none, or left out for a new one, stands for all.
          items: {$ref: '#/components/schemas/WebhookEventType'}
        enabled: {type: boolean, description: Whether events are sent.}
      additionalProperties: false
    Webhook:
      type: object
      required: [id, url, events, createdAt, delivered, refused, dropped, enabled, waiting]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        url: {type: string, description: Empty if events are only kept.}
        space: {type: string}
        events:
          type: array
          description: Which events it carries; none stands for all.
          items: {$ref: '#/components/schemas/WebhookEventType'}
        createdAt: {$ref: '#/components/schemas/Time'}
        enabled: {type: boolean}
        offSince: {$ref: '#/components/schemas/Time'}
        offReason: {type: string, description: What switched it off.}
        needsSecret: {type: boolean, description: The secret was lost in a restore. The webhook cannot be enabled until it is rotated.}
        oldSecretUntil: {$ref: '#/components/schemas/Time'}
        secret: {type: string, description: 'With it the receiver checks signatures. It is shown only when it is made.'}
        waiting: {type: integer, minimum: 0, description: Events that are still to be sent.}
        delivered: {type: integer, minimum: 0, description: Events that arrived.}
        refused: {type: integer, minimum: 0, description: 'Events that the receiver did not take for three days, while others arrived.'}
        dropped: {type: integer, minimum: 0, description: 'Events that were not sent, because more than 50,000 were waiting. They are in the list of events.'}
        droppedAt: {$ref: '#/components/schemas/Time'}
        arrivedAt: {$ref: '#/components/schemas/Time'}
        failingAt: {$ref: '#/components/schemas/Time'}
        failure: {type: string, description: 'Why the last try failed, while none arrives.'}
    WebhookList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Webhook'}
    WebhookReplay:
      type: object
      properties:
        since: {$ref: '#/components/schemas/Time'}
        event: {$ref: '#/components/schemas/Id'}
      additionalProperties: false
    CloudEvent:
      type: object
      description: An event as receivers get it, in the JSON of CloudEvents 1.0.
      required: [specversion, id, source, type, time, datacontenttype, data]
      properties:
        specversion: {type: string, enum: ['1.0']}
        id: {$ref: '#/components/schemas/Id'}
        source: {type: string, description: The site.}
        type: {type: string, description: 'A type that a webhook can carry, or `webhook.test`.'}
        subject: {type: string, description: 'The item, account or rule. Events of one subject arrive in order.'}
        time: {$ref: '#/components/schemas/Time'}
        datacontenttype: {type: string, enum: [application/json]}
        data: {$ref: '#/components/schemas/WebhookEventData'}
    WebhookEventData:
      type: object
      properties:
        item:
          type: object
          required: [id, kind, revision, author]
          properties:
            id: {type: string, description: 'Of a text of another system, the one that it has there.'}
            space: {type: string, description: The space of such a text.}
            kind: {type: string, enum: [post, comment, text]}
            revision: {type: integer, minimum: 0}
            postId: {$ref: '#/components/schemas/Id'}
            author: {type: string, description: 'The id of its author, here or there.'}
        account:
          type: object
          required: [id]
          properties:
            id: {$ref: '#/components/schemas/Id'}
        rule:
          type: object
          required: [name, version, state]
          properties:
            name: {type: string}
            version: {type: string}
            state: {type: string}
        link: {type: string, description: A page about it.}
        action: {type: string, enum: [allow, flag, hold, reject]}
        reason: {type: string}
        labels:
          type: array
          items:
            type: object
            required: [name, score]
            properties:
              name: {type: string}
              score: {type: number, minimum: 0, maximum: 1}
        decision: {$ref: '#/components/schemas/Id'}
        appeal: {type: string, description: 'A page on which the author of a rejected text of another system can appeal. Give it to nobody else.'}
        by: {type: string, enum: [rules, moderator]}
        undone: {type: boolean, description: 'A moderator has taken their decision back, and this is what counts again.'}
        until: {$ref: '#/components/schemas/Time'}
    WebhookEntry:
      type: object
      required: [number, event, delivery]
      properties:
        number: {type: integer, minimum: 1, description: '1, 2, 3… within the webhook.'}
        event: {$ref: '#/components/schemas/CloudEvent'}
        delivery:
          type: object
          required: [state, tries]
          properties:
            state: {type: string, enum: [waiting, delivered, refused, dropped, kept]}
            tries: {type: integer, minimum: 0}
            firstAttemptAt: {$ref: '#/components/schemas/Time'}
            nextAttemptAt: {$ref: '#/components/schemas/Time'}
            attempts:
              type: array
              description: The last ten, oldest first.
              items:
                type: object
                required: [at, millis]
                properties:
                  at: {$ref: '#/components/schemas/Time'}
                  status: {type: integer, description: Of the receiver's answer; left out if there was none.}
                  error: {type: string, description: Left out if the event arrived.}
                  millis: {type: integer, minimum: 0}
    WebhookEntryList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/WebhookEntry'}
        next: {$ref: '#/components/schemas/Cursor'}
