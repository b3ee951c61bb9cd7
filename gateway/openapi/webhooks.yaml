paths:
  /api/webhooks:
    get:
      operationId: listWebhooks
      tags: [Webhooks]
      summary: List webhooks
      description: |
        Returns webhooks, oldest first. An API key that is restricted to one space can view and change only the webhooks
        of that space.
      parameters: [{$ref: '#/components/parameters/AllowStale'}, {$ref: '#/components/parameters/InSpace'}]
      responses:
        '200':
          description: The list of webhooks.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookList'}
              example: {items: [{id: 0000g38g88vz00mpm4aw6ne0z8, url: 'https://game.example.org/moderation', events: [item.decided, item.held], createdAt: '2026-11-23T12:00:00Z', delivered: 0, refused: 0, dropped: 0, enabled: true, waiting: 0}]}
        '409': {$ref: '#/components/responses/Conflict'}
        '404': {$ref: '#/components/responses/NotFound'}
    post:
      operationId: createWebhook
      tags: [Webhooks]
      summary: Create a webhook
      description: |
        Creates a webhook that sends future events to `url`. Deliveries are signed with the secret in the response,
        which is shown only once. If you set `space`, the webhook receives only events about content in that space.

        If you omit `url`, events are stored but not sent. You can [poll for them](/docs/webhooks#listWebhookEvents) or
        [stream them](/docs/webhooks#streamWebhookEvents).

        If you set `format`, the webhook posts short messages about tickets to a chat service. It has no signing secret.
        Its `url` is stored encrypted, and responses show only the scheme and the host.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewWebhook'}
            example: {url: 'https://game.example.org/moderation', events: [item.decided, item.held]}
      responses:
        '201':
          description: The created webhook, including its signing secret.
          headers:
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
              example: {id: 0000g38g88vz00mpm4aw6ne0z8, url: 'https://game.example.org/moderation', events: [item.decided, item.held], createdAt: '2026-11-23T12:00:00Z', delivered: 0, refused: 0, dropped: 0, enabled: true, waiting: 0, secret: whsec_dHdvIG1vb25zIGFuZCBhIHNtYWxsIHJlZCBib2F0Lg==}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/webhooks/{id}:
    parameters: [{$ref: '#/components/parameters/WebhookId'}]
    get:
      operationId: getWebhook
      tags: [Webhooks]
      summary: Get a webhook
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The webhook.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
              example: {id: 0000g38g88vz00mpm4aw6ne0z8, url: 'https://game.example.org/moderation', events: [item.decided, item.held], createdAt: '2026-11-23T12:00:00Z', delivered: 0, refused: 0, dropped: 0, enabled: true, waiting: 0}
        '409': {$ref: '#/components/responses/Conflict'}
    patch:
      operationId: changeWebhook
      tags: [Webhooks]
      summary: Update a webhook
      description: |
        Updates, enables or disables a webhook. Omitted fields are unchanged. While a webhook is disabled, its events
        are stored. They are sent when you enable the webhook again.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewWebhook'}
            example: {enabled: true}
      responses:
        '200':
          description: The updated webhook.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
              example: {id: 0000g38g88vz00mpm4aw6ne0z8, url: 'https://game.example.org/moderation', events: [item.decided, item.held], createdAt: '2026-11-23T12:00:00Z', delivered: 0, refused: 0, dropped: 0, enabled: true, waiting: 0}
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: deleteWebhook
      tags: [Webhooks]
      summary: Delete a webhook
      description: Deletes a webhook. Undelivered events are not sent.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204':
          description: The webhook was deleted.
        '409': {$ref: '#/components/responses/Conflict'}
  /api/webhooks/{id}/secret:
    parameters: [{$ref: '#/components/parameters/WebhookId'}]
    post:
      operationId: rotateWebhookSecret
      tags: [Webhooks]
      summary: Rotate a webhook secret
      description: |
        Generates a new signing secret. For 24 hours, deliveries are also signed with the old secret, which gives you
        time to update the receiver. Rotating again does not shorten that period. Returns 409 if the rotation would make
        more than 10 secrets valid at once, and for a chat webhook.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The webhook, including its new signing secret.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
              example: {id: 0000g38g88vz00mpm4aw6ne0z8, url: 'https://game.example.org/moderation', events: [item.decided, item.held], createdAt: '2026-11-23T12:00:00Z', delivered: 0, refused: 0, dropped: 0, enabled: true, waiting: 0, secret: whsec_dHdvIG1vb25zIGFuZCBhIHNtYWxsIHJlZCBib2F0Lg==, oldSecretUntil: '2026-11-24T12:00:00Z'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/webhooks/{id}/test:
    parameters: [{$ref: '#/components/parameters/WebhookId'}]
    post:
      operationId: testWebhook
      tags: [Webhooks]
      summary: Send a test event
      description: |
        Queues a `webhook.test` event behind any pending events. The test event is delivered like any other event. To
        check the delivery result, list the webhook's events.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The queued event, which has not been sent yet.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookEntry'}
              example: {number: 2, event: {specversion: '1.0', id: 0000g38g89hy40b75xy2asam5c, source: 'https://example.org', type: webhook.test, time: '2026-11-23T12:00:00Z', datacontenttype: application/json, data: {}}, delivery: {state: waiting, tries: 0}}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/webhooks/{id}/replay:
    parameters: [{$ref: '#/components/parameters/WebhookId'}]
    post:
      operationId: replayWebhook
      tags: [Webhooks]
      summary: Replay webhook events
      description: |
        Resends all events since a given time (`since`) or a given event (`event`). Specify one of the two. Replayed
        events keep their original IDs.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WebhookReplay'}
            example: {since: '2026-11-23T11:00:00Z'}
      responses:
        '200':
          description: The webhook, with the updated number of pending events.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
              example: {id: 0000g38g88vz00mpm4aw6ne0z8, url: 'https://game.example.org/moderation', events: [item.decided, item.held], createdAt: '2026-11-23T12:00:00Z', delivered: 0, refused: 0, dropped: 0, enabled: true, waiting: 0}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/webhooks/{id}/events:
    parameters: [{$ref: '#/components/parameters/WebhookId'}]
    get:
      operationId: listWebhookEvents
      tags: [Webhooks]
      summary: List webhook events
      description: |
        Returns the webhook's events with their delivery status, including undelivered events. Up to 100,000 events are
        retained for 30 days. To poll instead of receiving deliveries, save the `number` of the last event and pass it
        as `after` in the next request.
      parameters:
        - {$ref: '#/components/parameters/EventsAfter'}
        - {$ref: '#/components/parameters/EventsOrder'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: A page of events.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookEntryList'}
              example: {items: [{number: 1, event: {specversion: '1.0', id: 0000g38g89hy40b75xy2asam58, source: 'https://example.org', type: item.decided, subject: 0dgg38g8939c1s1xcqn6f6bfc4, time: '2026-11-23T12:00:00Z', datacontenttype: application/json, data: {item: {id: 0dgg38g8939c1s1xcqn6f6bfc4, kind: post, revision: 1, author: 0d8g38g88vz00mpm4aw6ne0za4}, link: 'https://example.org/posts/0dgg38g8939c1s1xcqn6f6bfc4', action: allow, by: moderator}}, delivery: {state: delivered, tries: 1, firstAttemptAt: '2026-11-23T12:00:01Z', attempts: [{at: '2026-11-23T12:00:01Z', status: 204, millis: 12}]}}]}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/webhooks/{id}/stream:
    parameters: [{$ref: '#/components/parameters/WebhookId'}]
    get:
      operationId: streamWebhookEvents
      tags: [Webhooks]
      summary: Stream webhook events
      description: |
        Streams the webhook's events as server-sent events (SSE). Each message is named `event`, its data is an entry
        from [the event list](/docs/webhooks#listWebhookEvents), and its ID is the entry's `number`. When the server
        closes the stream, an `end` message gives the reason.

        To resume without missing events, pass the last ID as `Last-Event-ID` or `after`. If you pass neither, the
        stream contains only new events.
      parameters:
        - {$ref: '#/components/parameters/EventsAfter'}
        - {$ref: '#/components/parameters/LastEventId'}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The event stream.
          content:
            text/event-stream:
              schema: {$ref: '#/components/schemas/EventStream'}
              example: "id: 12\nevent: ready\ndata: {\"type\":\"ready\"}\n\n"
        '409': {$ref: '#/components/responses/Conflict'}
components:
  parameters:
    WebhookId:
      name: id
      in: path
      required: true
      description: The ID of the webhook.
      schema: {$ref: '#/components/schemas/Id'}
      example: 0000g38g88vz00mpm4aw6ne0z8
    EventsAfter:
      name: after
      in: query
      description: Only return events after the event with this `number`. Ignored if you pass a cursor.
      schema: {type: string, maxLength: 19, pattern: '^[0-9]*$'}
    EventsOrder:
      name: order
      in: query
      description: |
        Set to `newest` to return the newest events first. The list then continues backward from the event in `after`.
      schema: {type: string, enum: [newest]}
  schemas:
    WebhookEventType:
      type: string
      description: |
        The type of a webhook event:

        * `item.decided`: An item received a moderation decision.
        * `item.held`: An item was held for review.
        * `item.appealed`: An author appealed a rejection.
        * `item.reported`: A user reported an item.
        * `item.edited`: A moderator edited an item.
        * `item.deleted`: A post, a comment or an external item was deleted. A webhook created before cluster format 6
          receives this type only if its `events` list includes it.
        * `thread.locked`, `thread.unlocked`, `thread.pinned`, `thread.unpinned`: A moderator changed a thread. Older
          webhooks receive these types under the same condition as `item.deleted`.
        * `thread.moved`: A moderator moved a thread to another space. The same condition applies to older webhooks.
        * `author.erased`: An external author was erased. Older webhooks receive this type under the same condition.
        * `sanction.created`: An author was sanctioned. No event is sent when the sanction expires at `until`.
        * `sanction.lifted`: A sanction was lifted before its end.
        * `notice.decided`: The outcome of a legal notice has changed. The same condition applies to older webhooks.
        * `account.suspended`: An account was suspended.
        * `account.restored`: A suspension was lifted early.
        * `rule.changed`: A plugin version started or stopped running as a rule.
        * `rule.quarantined`: A plugin version was quarantined.
        * `ticket.opened`: A ticket was opened, or a member reopened their support request. A webhook receives this type
          and the next two only if its `events` list includes them.
        * `ticket.urgent`: A ticket was opened as urgent, became urgent, or was escalated.
        * `server.problem`: A health check failed. The webhook of a space cannot subscribe to this type.
      enum: [item.decided, item.held, item.appealed, item.reported, item.edited, account.suspended, account.restored, rule.changed, rule.quarantined, item.deleted, thread.locked, thread.unlocked, thread.pinned, thread.unpinned, author.erased, sanction.created, sanction.lifted, thread.moved, notice.decided, ticket.opened, ticket.urgent, server.problem]
    NewWebhook:
      type: object
      properties:
        url: {type: string, maxLength: 2000, description: 'The `https` or `http` endpoint URL that receives events. Without a URL, events are stored but not sent.'}
        space: {type: string, description: 'The slug or ID of the space to receive content events for. Defaults to the API key''s space if it has one, and to the whole server otherwise. Cannot be changed later.'}
        events:
          type: array
          description: |
            The event types to subscribe to. To subscribe to all types except `ticket.opened`, `ticket.urgent` and
            `server.problem`, send an empty list, or omit the field when you create the webhook. A chat webhook
            announces all tickets, or only urgent ones if the list is `[ticket.urgent]`.
          items: {$ref: '#/components/schemas/WebhookEventType'}
        enabled: {type: boolean, description: Whether events are sent.}
        format:
          type: string
          description: |
            The chat service to post to. `mattermost` is a synonym of `slack`, and `ntfy` of `text`. For `telegram`, the
            URL needs the query parameter `chat_id`. The default is `cloudevents`, which sends signed events. The format
            cannot be changed.
          enum: [cloudevents, slack, mattermost, discord, telegram, text, ntfy]
      additionalProperties: false
    Webhook:
      type: object
      required: [id, url, events, createdAt, delivered, refused, dropped, enabled, waiting]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        url: {type: string, description: 'The endpoint URL. Empty if events are stored but not sent. For a chat webhook, only the scheme and the host.'}
        format: {type: string, enum: [slack, discord, telegram, text], description: The format of a chat webhook. Omitted for a webhook that sends CloudEvents.}
        warning: {type: string, description: 'A likely mistake in the setup: a chat webhook without `public.url`, or a chat service''s URL without `format`.'}
        space: {type: string}
        events:
          type: array
          description: The subscribed event types. An empty list means all types except `ticket.opened`, `ticket.urgent` and `server.problem`.
          items: {$ref: '#/components/schemas/WebhookEventType'}
        createdAt: {$ref: '#/components/schemas/Time'}
        enabled: {type: boolean}
        offSince: {$ref: '#/components/schemas/Time'}
        offReason: {type: string, description: The reason the webhook was disabled.}
        needsSecret: {type: boolean, description: 'Whether the signing secret was lost in a restore. If `true`, rotate the secret before you enable the webhook. For a chat webhook, set `url` again instead.'}
        oldSecretUntil: {$ref: '#/components/schemas/Time'}
        secret: {type: string, description: The signing secret that the receiver uses to verify signatures. Returned only when it is created or rotated.}
        holder: {$ref: '#/components/schemas/Id', description: The person who last saw the secret or adopted the credential. Omitted if unknown.}
        paused: {type: boolean, description: 'Whether the credential is paused, because its holder is banned, disabled, deleted or no longer an operator.'}
        pausesAt: {$ref: '#/components/schemas/Time', description: 'When the credential will be paused, if its holder had left before the upgrade to cluster format 12.'}
        waiting: {type: integer, minimum: 0, description: The number of events waiting to be sent.}
        delivered: {type: integer, minimum: 0, description: The number of events delivered.}
        refused: {type: integer, minimum: 0, description: The number of events that were abandoned because the receiver refused them for 3 days while accepting other events.}
        dropped: {type: integer, minimum: 0, description: 'The number of events that were not sent because more than 50,000 were pending. These events still appear in the event list.'}
        droppedAt: {$ref: '#/components/schemas/Time'}
        arrivedAt: {$ref: '#/components/schemas/Time'}
        failingAt: {$ref: '#/components/schemas/Time'}
        failure: {type: string, description: The reason the last delivery attempt failed. Present while no deliveries succeed.}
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
      description: An event as delivered to receivers, in the CloudEvents 1.0 JSON format. `WebhookEvent` says which fields each type has.
      required: [specversion, id, source, type, time, datacontenttype, data]
      properties:
        specversion: {type: string, enum: ['1.0']}
        id: {$ref: '#/components/schemas/Id'}
        source: {type: string, description: The site that sent the event.}
        type: {type: string, description: 'A webhook event type, or `webhook.test`.'}
        subject: {type: string, description: 'The item, account or rule that the event is about. Events with the same subject are delivered in order.'}
        time: {$ref: '#/components/schemas/Time'}
        datacontenttype: {type: string, enum: [application/json]}
        data: {$ref: '#/components/schemas/WebhookEventData'}
    WebhookEventData:
      type: object
      properties:
        item: {$ref: '#/components/schemas/EventItem'}
        author: {$ref: '#/components/schemas/EventAuthor'}
        account: {$ref: '#/components/schemas/EventAccount'}
        sanction: {$ref: '#/components/schemas/EventSanction'}
        rule: {$ref: '#/components/schemas/EventRule'}
        link: {type: string, description: The URL of a page about the event's subject.}
        action: {type: string, enum: [allow, flag, hold, reject]}
        reason: {type: string}
        messages: {type: array, items: {type: string}, description: Messages from rules for the author of the item that this decision publishes. No other event repeats them.}
        labels:
          type: array
          items:
            type: object
            required: [name, score]
            properties:
              name: {type: string}
              score: {type: number, minimum: 0, maximum: 1}
        decision: {$ref: '#/components/schemas/Id'}
        appeal: {type: string, description: The URL of a page where the author of rejected external content can appeal. Share it only with the author.}
        by: {type: string, enum: [rules, moderator]}
        statement: {$ref: '#/components/schemas/Statement'}
        caller: {type: boolean, description: 'Whether the system that sent the item reported this decision. If `true`, that system has nothing to apply.'}
        undone: {type: boolean, description: 'Whether a moderator undid their decision. If `true`, the event describes the restored state.'}
        until: {$ref: '#/components/schemas/Time'}
        move: {$ref: '#/components/schemas/EventMove'}
        notice: {$ref: '#/components/schemas/EventNotice'}
        ticket: {$ref: '#/components/schemas/EventTicket'}
        problem: {$ref: '#/components/schemas/EventProblem'}
    EventTicket:
      type: object
      description: The ticket that the event is about, as it was at the time of the event.
      required: [id, kind, priority]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        kind: {type: string, enum: [held, report, support, appeal, rule]}
        priority: {type: string, enum: [low, normal, urgent]}
        space: {type: string, description: The slug of the ticket's space. Omitted for the default space.}
        reports: {type: integer, minimum: 0, description: The number of reporters.}
        raid: {type: boolean, description: Whether the ticket is about all copies of a raid.}
        escalated: {type: boolean, description: Whether a moderator escalated the ticket to the operators.}
    EventProblem:
      type: object
      required: [check, message]
      properties:
        check: {type: string, description: The name of the health check.}
        message: {type: string, description: The problem and its remedy.}
    EventMove:
      type: object
      description: The spaces of a `thread.moved` event. The webhook of a space gets only the field that names its space.
      properties:
        from: {type: string, description: 'The slug of the old space, or `-` for the default space.'}
        to: {type: string, description: 'The slug of the new space, or `-` for the default space.'}
    EventItem:
      type: object
      required: [id, kind, revision, author]
      properties:
        id: {type: string, description: 'The ID of the item. For external content, this is the ID in the external system.'}
        space: {type: string, description: 'The item''s space, for external content.'}
        kind: {type: string, enum: [post, comment, text]}
        revision: {type: integer, minimum: 0}
        postId: {$ref: '#/components/schemas/Id'}
        author: {type: string, description: 'The ID of the author. For external content, this is the ID in the external system.'}
        type: {type: string, description: 'The `type` of external content, if it has one. Missing in `item.deleted`.'}
    EventAuthor:
      type: object
      description: The external author that the event is about.
      required: [id, space]
      properties:
        id: {type: string, description: The ID in the external system.}
        space: {type: string}
    EventAccount:
      type: object
      required: [id]
      properties:
        id: {$ref: '#/components/schemas/Id'}
    EventSanction:
      type: object
      required: [id, kind]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        kind: {type: string, enum: [warn, premoderate, mute, ban]}
        author:
          type: object
          description: The external author. For an account, the event has `account` instead.
          required: [id]
          properties:
            id: {type: string, description: The ID of the author in the external system.}
        space: {type: string}
        serverWide: {type: boolean}
    EventRule:
      type: object
      required: [name, version, state]
      properties:
        name: {type: string}
        version: {type: string}
        state: {type: string}
    WebhookEntry:
      type: object
      required: [number, event, delivery]
      properties:
        number: {type: integer, minimum: 1, description: 'The sequence number of the event within the webhook, starting at 1.'}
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
              description: The last 10 delivery attempts, oldest first.
              items:
                type: object
                required: [at, millis]
                properties:
                  at: {$ref: '#/components/schemas/Time'}
                  status: {type: integer, description: The HTTP status code of the receiver's response. Omitted if there was no response.}
                  error: {type: string, description: The reason the attempt failed. Omitted if the event was delivered.}
                  millis: {type: integer, minimum: 0}
    WebhookEntryList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/WebhookEntry'}
        next: {$ref: '#/components/schemas/Cursor'}
