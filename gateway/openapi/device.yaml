paths:
  /api/device/code:
    post:
      operationId: authorizeDevice
      tags: [Tokens]
      summary: Start a sign-in that is completed in a browser
      description: |
        The device authorization endpoint of RFC 8628. It works with every sign-in method, including passkeys and OpenID
        Connect. Clients are not registered, so `client_id` and `scope` are ignored.

        Show `verification_uri` and `user_code` to the user. Then send a form to `POST /api/token` every `interval` seconds,
        with `grant_type=urn:ietf:params:oauth:grant-type:device_code` and the `device_code`. The `error` of the response is
        `authorization_pending` until the user decides, and then there are tokens or `access_denied`. A device code is valid
        for ten minutes and can be used once. After `slow_down`, add five seconds to the interval. Polls do not
        count toward the rate limit for sign-ins.
      responses:
        '200':
          description: The codes and the address of the approval page.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeviceAuthorization'}
              example:
                device_code: WDJBMJHTZ5KQ3XW7RLDN2YHT6BVCFA4EPM
                user_code: WDJB-MJHT
                verification_uri: https://forum.example.org/device
                verification_uri_complete: https://forum.example.org/device?code=WDJB-MJHT
                expires_in: 600
                interval: 5
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
components:
  schemas:
    DeviceAuthorization:
      description: A pending sign-in. RFC 8628 defines the field names.
      type: object
      required: [device_code, user_code, verification_uri, verification_uri_complete, expires_in, interval]
      properties:
        device_code: {type: string, description: The secret with which the client polls for tokens.}
        user_code: {type: string, description: The code that the user enters or compares in the browser.}
        verification_uri: {type: string, description: The address of the approval page.}
        verification_uri_complete: {type: string, description: The same address with the user code filled in.}
        expires_in: {type: integer, description: The number of seconds until the codes expire.}
        interval: {type: integer, description: The number of seconds to wait between polls.}
