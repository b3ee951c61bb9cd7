paths:
  /api/branding:
    get:
      operationId: getBranding
      tags: [Operation]
      summary: Get the branding
      description: Returns the appearance of a space or, without a space, of the site.
      parameters: [{$ref: '#/components/parameters/InSpace'}, {$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The branding.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Branding'}
              example:
                accent: '#0f766e'
                logo: {url: 'https://forum.example.org/logos/5d41402abc4b2a76b9719d91.png', width: 256, height: 256}
                palette: {fill: '#0f766e', lightText: '#0f756d', darkText: '#67a9a4'}
        '404': {$ref: '#/components/responses/NotFound'}
    patch:
      operationId: changeBranding
      tags: [Operation]
      summary: Update the branding
      description: |
        Updates the appearance of a space or, without a space, of the site.
      parameters: [{$ref: '#/components/parameters/InSpace'}, {$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BrandingChange'}
            example: {accent: '#0f766e'}
      responses:
        '200':
          description: The updated branding.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Branding'}
              example:
                accent: '#0f766e'
                logo: {url: 'https://forum.example.org/logos/5d41402abc4b2a76b9719d91.png', width: 256, height: 256}
                palette: {fill: '#0f766e', lightText: '#0f756d', darkText: '#67a9a4'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/branding/logo:
    put:
      operationId: setLogo
      tags: [Operation]
      summary: Upload a logo
      description: |
        Replaces the logo of a space or, without a space, of the site. The body is a PNG or JPEG image of at most 1 MB
        and 4 megapixels. The format is detected from the content, and `image/png` and `image/jpeg` are also accepted as
        the media type. The server turns the image upright, trims its margins, scales it down and removes its metadata.
        A white image on a transparent background gets a dark backing, unless it is for dark mode.
      parameters:
        - $ref: '#/components/parameters/InSpace'
        - $ref: '#/components/parameters/LogoKind'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/octet-stream: &file
            schema: {type: string, contentMediaType: application/octet-stream}
            example: (the bytes of the image)
          image/jpeg: *file
          image/png: *file
      responses:
        '200':
          description: The updated branding.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Branding'}
              example:
                accent: '#0f766e'
                logo: {url: 'https://forum.example.org/logos/5d41402abc4b2a76b9719d91.png', width: 256, height: 256}
                palette: {fill: '#0f766e', lightText: '#0f756d', darkText: '#67a9a4'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: deleteLogo
      tags: [Operation]
      summary: Remove the logo
      description: Removes the logo of a space or, without a space, of the site.
      parameters:
        - $ref: '#/components/parameters/InSpace'
        - $ref: '#/components/parameters/LogoKind'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '204':
          description: There is no logo.
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  parameters:
    LogoKind:
      name: kind
      in: query
      description: |
        The image: the logo, the logo for dark mode, or the tab icon. Only the site has an icon.
      schema: {type: string, enum: [logo, dark, icon], default: logo}
  schemas:
    Branding:
      type: object
      description: The appearance of the site or of a space.
      properties:
        accent: {type: string, description: 'The color as `#rrggbb`. Omitted if none is set here.'}
        logo: {$ref: '#/components/schemas/Logo'}
        palette: {$ref: '#/components/schemas/Palette'}
        darkLogo: {$ref: '#/components/schemas/Logo'}
        icon: {$ref: '#/components/schemas/Logo'}
        hideName: {type: boolean, description: 'Whether the logo, if there is one, is shown instead of the name.'}
        links:
          type: array
          description: The links in the footer of every page. Omitted if there are none.
          items: {$ref: '#/components/schemas/FooterLink'}
    FooterLink:
      type: object
      description: A link in the footer of every page.
      required: [label, url]
      properties:
        label: {type: string, maxLength: 40, description: The link's text.}
        url:
          type: string
          maxLength: 500
          description: 'An `https:`, `http:` or `mailto:` URL, or a path on this server.'
    Logo:
      type: object
      description: A logo. Only those who can read a space can fetch its logo.
      required: [url, width, height]
      properties:
        url: {type: string, description: An absolute URL that changes with the image.}
        width: {type: integer, description: The width in pixels.}
        height: {type: integer, description: The height in pixels.}
    Palette:
      type: object
      description: |
        Shades of the accent color with a contrast ratio of at least 4.5:1, each as `#rrggbb`. A space without an accent
        color has the site's palette. Omitted if neither has an accent color.
      required: [fill, lightText, darkText]
      properties:
        fill: {type: string, description: The background of white text.}
        lightText: {type: string, description: Text on a light background.}
        darkText: {type: string, description: Text on a dark background.}
    BrandingChange:
      type: object
      description: The settings to update. Omitted fields are unchanged.
      properties:
        accent: {type: string, description: 'A color as `#rrggbb` or `#rgb`. An empty string restores the default.'}
        hideName: {type: boolean, description: 'Whether the logo, if there is one, is shown instead of the name.'}
        links:
          type: array
          maxItems: 6
          description: Replaces the links in the footer. Only the site has them.
          items: {$ref: '#/components/schemas/FooterLink'}
