paths:
  /api/cluster/verify:
    post:
      operationId: verifyShard
      tags: [Cluster]
      summary: Compare the replicas of a shard
      description: |
        Has every voter of a shard hash its data at the same log index, and compares the hashes. Writes continue, and
        nothing is repaired. `GET /api/cluster` lists the shards.

        While `state` is `running`, repeat the request with the response's `id`, on any node. Each request waits for up
        to a second. A comparison is canceled after a minute without a request, or when another one starts for its shard.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VerifyShard'}
            example: {service: comments, shard: 0}
      responses:
        '200':
          description: The progress or the result.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ShardVerification'}
              example:
                id: 000038g89hy40b75xy2asam5bg
                service: comments
                shard: 0
                state: running
                replicas:
                  - {node: n1, index: 5120, bytes: 73400320}
                  - {node: n2, index: 5120, bytes: 71303168}
                  - {node: n3, index: 5120, bytes: 74448896}
        '404': {$ref: '#/components/responses/NotFound'}
components:
  schemas:
    VerifyShard:
      type: object
      description: Selects a comparison of replicas.
      additionalProperties: false
      required: [service]
      properties:
        service: {type: string, description: The name of the service.}
        shard: {type: [integer, 'null'], description: The number of the shard. The default is 0.}
        id: {type: [string, 'null'], description: The ID of a running comparison. Omit it to start a new one.}
    ShardVerification:
      type: object
      description: The progress or the result of a comparison of replicas.
      additionalProperties: false
      required: [id, service, shard, state, replicas]
      properties:
        id: {type: string, description: The ID of the comparison.}
        service: {type: string, description: The name of the service.}
        shard: {type: integer, description: The number of the shard.}
        state:
          type: string
          enum: [running, consistent, diverged, incomplete, skipped]
          description: |
            `incomplete` means that no difference was found, but a replica has an `error`. `skipped` means that fewer than
            two replicas can take part.
        replicas:
          type: array
          description: The shard's voters.
          items: {$ref: '#/components/schemas/ReplicaHash'}
        diverged:
          type: array
          description: The nodes that differ from a majority of the voters. Absent if no majority agrees.
          items: {type: string}
        remedy: {type: string, description: What to do about diverged replicas.}
    ReplicaHash:
      type: object
      description: One replica's part of a comparison.
      additionalProperties: false
      required: [node, index, bytes]
      properties:
        node: {type: string, description: The name of the node.}
        index: {type: integer, description: The log index at which the data is hashed.}
        bytes: {type: integer, description: How much data has been hashed so far.}
        hash: {type: string, description: 'The SHA-256 hash in hexadecimal, once it is complete.'}
        error: {type: string, description: Why the replica could not be hashed.}
