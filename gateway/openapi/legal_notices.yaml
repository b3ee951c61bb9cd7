paths:
  /api/legal-notices:
    post:
      operationId: createLegalNotice
      tags: [Tickets]
      summary: Report illegal content
      description: |
        Anyone can send a notice, without an account. The response is the same whether or not the URLs lead to content.
        The sender gets a receipt and the decision by email. One network can send 10 notices an hour, or 60 with solved
        challenges.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewLegalNotice'}
            example:
              urls: ['https://forum.example.org/posts/0d8g38g89hy40b75xy2asam5ag']
              category: data_protection_and_privacy_violations
              explanation: This shows my home address.
              name: A. Reader
              email: reader@example.org
              goodFaith: true
      responses:
        '202':
          description: The notice was stored.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NoticeReceipt'}
              example:
                reference: 06p038g88zm60p8em2bqvgmsnr
                url: https://forum.example.org/legal-notices/AawBogHRFDRlkOoLd9wpmZ2xg0fJcW1sT8vYkq3Lr5E
        '409': {$ref: '#/components/responses/Conflict'}
  /api/legal-notices/{id}/sender:
    delete:
      operationId: eraseNoticeSender
      tags: [Tickets]
      summary: Erase the sender of a notice
      description: Erases the name, the address, the URLs and all text at once, instead of six months after the decision.
      parameters:
        - {name: id, in: path, required: true, description: The notice's reference., schema: {$ref: '#/components/schemas/Id'}, example: 06p038g88zm60p8em2bqvgmsnr}
      responses:
        '204': {description: The details were erased.}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/transparency:
    get:
      operationId: getTransparencyReport
      tags: [Tickets]
      summary: Get a transparency report
      description: Returns exact totals for all spaces. They are not public.
      parameters:
        - {name: from, in: query, description: The first month. Defaults to 11 months before `to`., schema: {$ref: '#/components/schemas/Month'}, example: 2026-01}
        - {name: to, in: query, description: The last month. Defaults to the current one., schema: {$ref: '#/components/schemas/Month'}, example: 2026-12}
        - {name: format, in: query, description: The response format., schema: {type: string, enum: [json, csv], default: json}}
        - {$ref: '#/components/parameters/AllowStale'}
      responses:
        '200':
          description: The report.
          headers:
            Content-Disposition: {$ref: '#/components/headers/ContentDisposition'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransparencyReport'}
              example: &report
                from: 2026-01
                to: 2026-12
                countingSince: '2026-12-01T00:00:00Z'
                totals: {notices: {received: 10, removed: 5, kept: 5}}
                handlingTimes: {notices: {atMostSeconds: 14400}}
                months: [{month: 2026-12, notices: 10, reports: 40, automated: 210, human: 35}]
                errorRates: {reviews: 120, wronglyStopped: {value: 0.08, low: 0.03, high: 0.17}}
            text/csv:
              schema: {$ref: '#/components/schemas/StatisticsTable'}
              example: |
                from,to,section,name,value
                2026-01,2026-12,notices,received,10
        '409': {$ref: '#/components/responses/Conflict'}
  /api/transparency/published:
    post:
      operationId: publishTransparencyReport
      tags: [Tickets]
      summary: Publish a transparency report
      description: Publishes a rounded copy at `/transparency`. It replaces a published report of the same months.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PublishReport'}
            example: {from: 2026-01, to: 2026-12, note: We received no orders from authorities.}
      responses:
        '201':
          description: The report as it was published.
          headers:
            Location: {description: The path of the public page., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransparencyReport'}
              example: *report
        '409': {$ref: '#/components/responses/Conflict'}
  /api/transparency/published/{period}:
    delete:
      operationId: withdrawTransparencyReport
      tags: [Tickets]
      summary: Withdraw a transparency report
      description: Deletes the public copy. The totals are kept.
      parameters:
        - {name: period, in: path, required: true, description: The first and the last month., schema: {type: string}, example: 2026-01_2026-12}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204': {description: The report is no longer public.}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    NewLegalNotice:
      type: object
      required: [urls, explanation, goodFaith]
      properties:
        urls: {type: array, minItems: 1, maxItems: 10, items: {type: string, maxLength: 2000}, description: Links to the content. The server never fetches them.}
        explanation: {type: string, minLength: 1, maxLength: 5000, description: Why the content is illegal.}
        category: &category {$ref: '#/components/schemas/PolicyCategory'}
        name: &name {type: string, maxLength: 200, description: The sender's name. A notice may be anonymous.}
        email: &email {type: string, maxLength: 254, description: Where the sender gets the receipt and the answer. It is optional.}
        goodFaith: &goodFaith {type: boolean, description: Must be `true`. The sender believes that the notice is accurate and complete.}
        shareSender: {type: boolean, description: 'Shows `name` and `email` to all staff who read the notice, even if one of them wrote the content.'}
        language: {type: string, description: 'The language of the emails, such as `de`. Defaults to that of the request.'}
        altcha: {type: string, description: The solution of a challenge with the purpose `notice`.}
      additionalProperties: false
    NoticeSender:
      type: object
      description: Makes a report a legal notice. You answer the sender, with the outcome from the event `notice.decided`.
      required: [goodFaith]
      properties:
        category: *category
        name: *name
        email: *email
        goodFaith: *goodFaith
      additionalProperties: false
    NoticeReceipt:
      type: object
      required: [reference, url]
      properties:
        reference: {$ref: '#/components/schemas/Id'}
        url: {type: string, description: The sender's private page. Share it with nobody else.}
    NoticeOutcome:
      type: string
      description: |
        `restored` means removed and published again, and `deleted` that the content was deleted before a decision.
        `closed` means that no post or comment was decided about.
      enum: [removed, kept, restored, deleted, closed]
    OutcomeDetail:
      type: string
      description: |
        Qualifies `removed` and `kept`. `edited` means that a moderator's edit replaced the reported version, and
        `rewritten` that a later version by the author is published. The other values name what was removed from a
        profile, where `profile` stands for several parts.
      enum: [edited, rewritten, name, bio, picture, profile]
    ReportResult:
      type: object
      description: What has become of the content of a closed report, including later edits and appeals.
      required: [outcome]
      properties:
        outcome: {$ref: '#/components/schemas/NoticeOutcome'}
        detail: {$ref: '#/components/schemas/OutcomeDetail'}
    LegalNotice:
      type: object
      description: A notice in a ticket, for moderators only. The sender's details are absent once they are erased.
      required: [reference, createdAt, category]
      properties:
        reference: {$ref: '#/components/schemas/Id'}
        createdAt: {$ref: '#/components/schemas/Time'}
        category: *category
        outcome: {$ref: '#/components/schemas/NoticeOutcome'}
        url: {type: string}
        explanation: {type: string}
        name: {type: string}
        email: {type: string}
        senderHidden: {type: boolean, description: The name and the address are withheld because the notice may concern the reader.}
        confirmed: {type: boolean, description: Whether the sender has confirmed the address.}
        objection: {type: string, description: Why the sender asked for a second review.}
        replies:
          type: array
          items:
            type: object
            required: [at, text]
            properties:
              at: {$ref: '#/components/schemas/Time'}
              text: {type: string}
              fromSender: {type: boolean}
    EventNotice:
      type: object
      required: [reference, category]
      properties:
        reference: {$ref: '#/components/schemas/Id'}
        category: *category
        outcome: {$ref: '#/components/schemas/NoticeOutcome'}
        detail: {$ref: '#/components/schemas/OutcomeDetail'}
        policy: {$ref: '#/components/schemas/PolicyRef'}
    Month: {type: string, pattern: '^\d{4}-\d{2}$', description: A month in UTC.}
    PublishReport:
      type: object
      properties:
        from: {$ref: '#/components/schemas/Month', description: Defaults to 11 months before `to`.}
        to: {$ref: '#/components/schemas/Month', description: Defaults to the current month.}
        note: {type: string, maxLength: 5000, description: Your introduction.}
      additionalProperties: false
    TransparencyReport:
      type: object
      required: [from, to, totals, handlingTimes, months, errorRates]
      properties:
        from: {$ref: '#/components/schemas/Month'}
        to: {$ref: '#/components/schemas/Month'}
        countingSince: {$ref: '#/components/schemas/Time', description: The first event that was counted. Absent if there is none.}
        totals:
          type: object
          description: |
            Counts by section and row. The sections are `notices`, `noticeCategories`, `secondReviews`, `reports`,
            `automated`, `human`, `sources`, `policyCategories`, `appeals`, `reversals` and `sanctions`.
            `human.bulk` is a copy of `automated.bulk`.
          additionalProperties: {type: object, additionalProperties: {type: integer, minimum: 0}}
        handlingTimes:
          type: object
          description: The median time to a decision, by section.
          additionalProperties: {$ref: '#/components/schemas/MedianTime'}
        months: {type: array, items: {$ref: '#/components/schemas/TransparencyMonth'}}
        errorRates: {$ref: '#/components/schemas/ErrorRates'}
        rounded: {type: boolean, description: 'Whether counts are multiples of 5, with 2 for any count from 1 to 4.'}
        note: {type: string}
        publishedAt: {$ref: '#/components/schemas/Time'}
    MedianTime:
      type: object
      description: A bound of the median. Only one field is present.
      properties:
        atMostSeconds: {type: integer}
        overSeconds: {type: integer}
    TransparencyMonth:
      type: object
      required: [month, notices, reports, automated, human]
      properties:
        month: {$ref: '#/components/schemas/Month'}
        notices: {type: integer}
        reports: {type: integer}
        automated: {type: integer, description: Rejections and removals by rules.}
        human: {type: integer, description: Rejections and removals by moderators.}
    ErrorRates:
      type: object
      description: The errors of automated moderation in blind reviews. A rate is absent if there are too few samples.
      required: [reviews]
      properties:
        reviews: {type: integer}
        wronglyStopped: {$ref: '#/components/schemas/ErrorRate', description: The share of held and rejected content that was legitimate.}
        missed: {$ref: '#/components/schemas/ErrorRate', description: The share of violations that the rules published.}
    ErrorRate:
      type: object
      description: A share with its 95% confidence interval.
      required: [value, low, high]
      properties:
        value: {type: number}
        low: {type: number}
        high: {type: number}
