paths:
  /api/backup:
    get:
      operationId: getBackup
      tags: [Operation]
      summary: Download a cluster backup
      description: |
        Returns a tar archive with a consistent snapshot of all data in the cluster, including every write that was
        acknowledged before the request. `ticketing backup` downloads and verifies this archive.

        Event delivery pauses briefly while the server takes a snapshot of every shard; all other work continues. The
        last file in the archive is `manifest.sha256`. An archive without that file is incomplete.

        The session signing keys are omitted unless you provide a public key to encrypt them with.
      parameters:
        - name: keys
          in: query
          description: |
            An age recipient (`age1…`). The cluster's keys are encrypted to this recipient and included as `keys.age`.
          schema: {type: string, maxLength: 100}
      responses:
        '200':
          description: The backup archive.
          headers:
            Content-Disposition:
              description: The suggested file name.
              schema: {type: string}
          content:
            application/x-tar:
              schema: {$ref: '#/components/schemas/BackupTar'}
              example: shards/posts-00.000000.cut …
components:
  schemas:
    BackupTar:
      type: string
      format: binary
      description: A tar archive that contains the backup files.
