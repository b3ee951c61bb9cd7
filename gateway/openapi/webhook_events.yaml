webhooks:
  event:
    post:
      operationId: receiveWebhookEvent
      tags: [Webhooks]
      summary: Receive an event
      description: |
        The request that the server sends to a webhook's `url`. It is signed as Standard Webhooks specifies. An event can
        arrive more than once, and later versions may add types, so ignore the types that you do not know.
      security: []
      parameters:
        - name: webhook-id
          in: header
          required: true
          description: The ID of the event, which is the same for every attempt.
          schema: {type: string}
        - name: webhook-timestamp
          in: header
          required: true
          description: The time of this attempt, in seconds since the Unix epoch.
          schema: {type: string}
        - name: webhook-signature
          in: header
          required: true
          description: |
            One signature for each valid secret, separated by spaces. A signature is `v1,` and the Base64 of the
            HMAC-SHA256 of `ID.TIMESTAMP.BODY`. The key is the Base64-decoded part of the secret after `whsec_`.
          schema: {type: string}
      requestBody:
        required: true
        content:
          application/cloudevents+json:
            schema: {$ref: '#/components/schemas/WebhookEvent'}
      responses:
        2XX: {description: The event was received.}
        '410': {description: The server disables the webhook.}
        default: {description: The server retries the delivery.}
components:
  schemas:
    WebhookEvent:
      description: A `CloudEvent`, with the fields that its `type` has.
      oneOf:
        - {$ref: '#/components/schemas/DecisionEvent'}
        - {$ref: '#/components/schemas/ItemEvent'}
        - {$ref: '#/components/schemas/AuthorEvent'}
        - {$ref: '#/components/schemas/SanctionEvent'}
        - {$ref: '#/components/schemas/NoticeEvent'}
        - {$ref: '#/components/schemas/AccountEvent'}
        - {$ref: '#/components/schemas/RuleEvent'}
        - {$ref: '#/components/schemas/TicketEvent'}
        - {$ref: '#/components/schemas/ProblemEvent'}
        - {$ref: '#/components/schemas/TestEvent'}
    EventEnvelope:
      type: object
      description: The fields that all webhook events have.
      required: [specversion, id, source, time, datacontenttype]
      properties:
        specversion: {type: string, enum: ['1.0']}
        id: {$ref: '#/components/schemas/Id'}
        source: {type: string, description: The site that sent the event.}
        subject: {type: string, description: Events with the same subject are delivered in order.}
        time: {$ref: '#/components/schemas/Time'}
        datacontenttype: {type: string, enum: [application/json]}
    DecisionEvent:
      description: Content was approved, rejected or held.
      allOf:
        - {$ref: '#/components/schemas/EventEnvelope'}
        - type: object
          required: [type, data]
          properties:
            type: {type: string, enum: [item.decided, item.held]}
            data: {$ref: '#/components/schemas/DecisionEventData'}
    ItemEvent:
      description: Something other than a decision happened to content.
      allOf:
        - {$ref: '#/components/schemas/EventEnvelope'}
        - type: object
          required: [type, data]
          properties:
            type: {type: string, enum: [item.appealed, item.reported, item.edited, item.deleted, thread.locked, thread.unlocked, thread.pinned, thread.unpinned, thread.moved]}
            data: {$ref: '#/components/schemas/ItemEventData'}
    AuthorEvent:
      description: An external author was erased.
      allOf:
        - {$ref: '#/components/schemas/EventEnvelope'}
        - type: object
          required: [type, data]
          properties:
            type: {type: string, enum: [author.erased]}
            data: {$ref: '#/components/schemas/AuthorEventData'}
    SanctionEvent:
      description: A sanction was applied or lifted.
      allOf:
        - {$ref: '#/components/schemas/EventEnvelope'}
        - type: object
          required: [type, data]
          properties:
            type: {type: string, enum: [sanction.created, sanction.lifted]}
            data: {$ref: '#/components/schemas/SanctionEventData'}
    NoticeEvent:
      description: The outcome of a legal notice has changed.
      allOf:
        - {$ref: '#/components/schemas/EventEnvelope'}
        - type: object
          required: [type, data]
          properties:
            type: {type: string, enum: [notice.decided]}
            data: {$ref: '#/components/schemas/NoticeEventData'}
    AccountEvent:
      description: An account was banned from the server, or its ban was lifted.
      allOf:
        - {$ref: '#/components/schemas/EventEnvelope'}
        - type: object
          required: [type, data]
          properties:
            type: {type: string, enum: [account.suspended, account.restored]}
            data: {$ref: '#/components/schemas/AccountEventData'}
    RuleEvent:
      description: A plugin version started or stopped running.
      allOf:
        - {$ref: '#/components/schemas/EventEnvelope'}
        - type: object
          required: [type, data]
          properties:
            type: {type: string, enum: [rule.changed, rule.quarantined]}
            data: {$ref: '#/components/schemas/RuleEventData'}
    TicketEvent:
      description: A ticket was opened or became urgent.
      allOf:
        - {$ref: '#/components/schemas/EventEnvelope'}
        - type: object
          required: [type, data]
          properties:
            type: {type: string, enum: [ticket.opened, ticket.urgent]}
            data: {$ref: '#/components/schemas/TicketEventData'}
    ProblemEvent:
      description: A health check of the server failed.
      allOf:
        - {$ref: '#/components/schemas/EventEnvelope'}
        - type: object
          required: [type, data]
          properties:
            type: {type: string, enum: [server.problem]}
            data: {$ref: '#/components/schemas/ProblemEventData'}
    TestEvent:
      description: A test event was requested.
      allOf:
        - {$ref: '#/components/schemas/EventEnvelope'}
        - type: object
          required: [type, data]
          properties:
            type: {type: string, enum: [webhook.test]}
            data: {type: object}
    DecisionEventData:
      type: object
      required: [item, action, by]
      properties:
        item: {$ref: '#/components/schemas/EventItem'}
        action: {type: string, enum: [allow, flag, hold, reject]}
        by: {type: string, enum: [rules, moderator]}
        caller: {type: boolean, description: 'Whether your own system reported this decision, and so has nothing to apply.'}
        decision: {$ref: '#/components/schemas/Id'}
        reason: &reason {type: string, description: An explanation that you can show to the author.}
        labels: {type: array, items: {$ref: '#/components/schemas/VerdictLabel'}}
        messages: {type: array, items: {type: string}, description: Messages from rules for the author of the published item. No other event repeats them.}
        appeal: {type: string, description: The URL of a page where the author can appeal. Share it only with the author.}
        statement: {$ref: '#/components/schemas/Statement'}
        undone: {type: boolean, description: Whether a moderator undid a decision. The event describes the restored state.}
        link: &link {type: string, description: The URL of a page about the event's subject.}
    ItemEventData:
      type: object
      required: [item]
      properties:
        item: {$ref: '#/components/schemas/EventItem'}
        move: {$ref: '#/components/schemas/EventMove'}
        decision: {$ref: '#/components/schemas/Id'}
        reason: *reason
        link: *link
    NoticeEventData:
      type: object
      required: [notice]
      properties:
        notice: {$ref: '#/components/schemas/EventNotice'}
        item: {$ref: '#/components/schemas/EventItem'}
        undone: {type: boolean, description: Whether the decision was undone. The notice then has no `outcome`.}
        link: *link
    AuthorEventData:
      type: object
      required: [author]
      properties:
        author: {$ref: '#/components/schemas/EventAuthor'}
    SanctionEventData:
      type: object
      required: [sanction, link]
      properties:
        sanction: {$ref: '#/components/schemas/EventSanction'}
        account: {$ref: '#/components/schemas/EventAccount'}
        reason: *reason
        until: {$ref: '#/components/schemas/Time'}
        statement: {$ref: '#/components/schemas/Statement'}
        link: *link
    AccountEventData:
      type: object
      required: [account, link]
      properties:
        account: {$ref: '#/components/schemas/EventAccount'}
        reason: *reason
        until: {$ref: '#/components/schemas/Time'}
        link: *link
    TicketEventData:
      type: object
      required: [ticket, link]
      properties:
        ticket: {$ref: '#/components/schemas/EventTicket'}
        link: *link
    ProblemEventData:
      type: object
      required: [problem, link]
      properties:
        problem: {$ref: '#/components/schemas/EventProblem'}
        link: *link
    RuleEventData:
      type: object
      required: [rule, link]
      properties:
        rule: {$ref: '#/components/schemas/EventRule'}
        reason: {type: string}
        until: {$ref: '#/components/schemas/Time'}
        link: *link
