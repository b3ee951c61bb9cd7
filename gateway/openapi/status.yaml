paths:
  /api/status:
    get:
      operationId: getStatus
      tags: [Cluster]
      summary: Run the health checks
      description: |
        Returns the checks that the overview page and `ticketing status` show. The response is 200 even if a check
        fails. A later release may add checks.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The results of the checks.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HealthReport'}
              example:
                healthy: false
                checks:
                  - name: email
                    state: failing
                    summary: The server cannot send email.
                    remedy: Check your mail server and the settings smtp.url and smtp.from, and then send a test email.
                    detail: 'dial tcp 192.0.2.25:587: connect: connection refused'
                    at: '2026-11-23T12:00:00Z'
                    link: /docs/manual/operations/email#delivery-failures
                  - {name: disk, state: ok, summary: No disk problem was found., detail: 14.2 GiB of 19.5 GiB are free.}
        '404': {$ref: '#/components/responses/NotFound'}
  /api/status/test-email:
    post:
      operationId: sendTestEmail
      tags: [Cluster]
      summary: Send a test email
      description: |
        Sends an email to the caller's address, and waits for the SMTP server's reply. The email is not retried. If no
        SMTP server is configured, the response is 409.
      responses:
        '200':
          description: Whether the SMTP server has accepted the email.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TestEmail'}
              example: {to: operator@example.org, accepted: true}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  schemas:
    HealthReport:
      type: object
      description: The results of all health checks.
      required: [healthy, checks]
      properties:
        healthy: {type: boolean, description: True if no check has the state `failing`.}
        checks:
          type: array
          description: The checks.
          items: {$ref: '#/components/schemas/HealthCheck'}
    HealthCheck:
      type: object
      description: Whether one part of the server has worked.
      required: [name, state, summary]
      properties:
        name:
          type: string
          description: |
            One of `email`, `backup`, `disk`, `address`, `certificate`, `clock`, `proxy`, `webhooks`, `credentials`,
            `rules`, `models`, `lists`, `notices`, `jobs`, `upgrade` and, in a cluster, `cluster`.
        state:
          type: string
          enum: [ok, failing, 'off', unknown]
          description: |
            `off` means that the feature is not configured. `unknown` means that it has not been used yet, or that its
            state cannot be read.
        summary: {type: string, description: A sentence that states the result.}
        remedy: {type: string, description: What the operator should do.}
        detail: {type: string, description: 'Causes, names and figures.'}
        at: {type: string, format: date-time, description: When the event in `summary` happened.}
        link: {type: string, description: The path of a page that helps with the remedy.}
    TestEmail:
      type: object
      description: The result of a test email.
      required: [to, accepted]
      properties:
        to: {type: string, description: The recipient's address.}
        accepted: {type: boolean, description: True if the SMTP server has accepted the email.}
        error: {type: string, description: Why the email was not accepted.}
