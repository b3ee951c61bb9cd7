paths:
  /api/cluster:
    get:
      operationId: getCluster
      tags: [Cluster]
      summary: Get cluster status
      description: |
        Returns the status of all nodes and shards. Any node can serve this request with data from the cluster leader,
        which is at most one second old. If the leader is unreachable, the node returns its local view and reports this
        in `faults`.
      parameters: [{$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The cluster status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cluster'}
              example:
                cluster: 5d2kq7wz4nfx3b6a
                version: 41
                replication: 3
                shards: 4
                nodes:
                  - {node: n1, state: up, address: '10.0.0.1:7000', version: 1.0.0, alive: true, seenAt: '2026-11-23T12:00:00Z', startedAt: '2026-11-20T08:00:00Z',
                     replicas: 25, leaders: 13, lag: 0, diskUsed: 734003200, diskFree: 52428800000, ready: true, generation: 7}
                  - {node: n2, state: draining, address: '10.0.0.2:7000', version: 1.0.0, alive: true, seenAt: '2026-11-23T12:00:00Z', startedAt: '2026-11-20T08:00:00Z',
                     replicas: 25, leaders: 0, lag: 3, diskUsed: 734003200, diskFree: 52428800000, ready: true, generation: 7}
                groups:
                  - service: posts
                    shard: 3
                    leader: n1
                    term: 9
                    serving: true
                    size: 27262976
                    replicas:
                      - {service: posts, shard: 3, node: n1, id: n1, stage: voter, alive: true, lag: 0}
                      - &replica {service: posts, shard: 3, node: n2, id: n2.17, stage: learner, alive: true, lag: 3}
                moves: [*replica]
                faults: ['posts/3 has 1 of 2 replicas.']
                format: 1
                commonFormat: 2
                failuresTolerated: 0
        '404': {$ref: '#/components/responses/NotFound'}
  /api/cluster/format:
    post:
      operationId: raiseFormat
      tags: [Cluster]
      summary: Raise the cluster format
      description: |
        Call this after you upgrade the last node. The cluster then starts to use the storage and wire format of the new
        release, and no longer accepts nodes that run an older release. Until you raise the format, any node can be
        downgraded.

        The request fails if only some of the nodes support a newer format. If no newer format is available, nothing
        changes.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The cluster format.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClusterFormat'}
              example: {format: 2}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/cluster/replication:
    post:
      operationId: raiseReplication
      tags: [Cluster]
      summary: Raise the replication factor
      description: |
        Raises the number of voting replicas per shard. The cluster adds the missing replicas in the background. Track
        progress with `GET /api/cluster`. A node holds at most one replica of a shard, so a cluster with fewer nodes
        adds the remaining replicas when more nodes join.

        The current value is accepted, and changes nothing. The response is 409 for a lower value.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ClusterReplication'}
            example: {replication: 5}
      responses:
        '200':
          description: The replication factor.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClusterReplication'}
              example: {replication: 5}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/cluster/letters:
    get:
      operationId: listLetters
      tags: [Cluster]
      summary: List dead letters
      description: |
        Returns dead letters, oldest first. When a service fails to process an event three times, the event becomes a
        dead letter so that later events can proceed. The event has not taken effect, so the content that it refers to
        may stay pending.

        `error` gives the cause, and `redeliver` retries the event. `/readyz` reports the number of dead letters as
        `parkedEvents`.
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/AllowStale'}]
      responses:
        '200':
          description: The dead letters.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LetterList'}
              example:
                items:
                  - {id: comments.3.moderation.1.512, event: Moderated, subject: 03a038g896yj1jkb91b97w84tg, parkedAt: '2026-11-23T12:00:00Z',
                     error: 'event 512 of moderation is of type 63, which this version does not know'}
        '404': {$ref: '#/components/responses/NotFound'}
  /api/cluster/letters/{letter}/redeliver:
    parameters: [{$ref: '#/components/parameters/Letter'}]
    post:
      operationId: redeliver
      tags: [Cluster]
      summary: Redeliver a dead letter
      description: |
        Retries the event. Call this after you fix the cause of the failure. The event takes effect only once, even if
        you repeat the request. If the service still cannot process the event, the response is 409 with the reason, and
        the dead letter is kept.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: The service processed the event.
        '409': {$ref: '#/components/responses/Conflict'}
  /api/cluster/jobs/{job}/retry:
    parameters:
      - name: job
        in: path
        required: true
        description: The ID of the job, from `stoppedJobs` in the cluster status.
        schema: {type: string}
        example: space-blog
    post:
      operationId: retryJob
      tags: [Cluster]
      summary: Retry a stopped background job
      description: |
        Continues a job that was stopped because it was interrupted three times without progress. Call this after you
        fix the cause. The job gets three new attempts.
      responses:
        '204':
          description: The job will continue.
  /api/cluster/nodes/{node}:
    parameters: [{$ref: '#/components/parameters/NodeName'}]
    delete:
      operationId: removeNode
      tags: [Cluster]
      summary: Remove a node
      description: |
        Moves the node's replicas to other nodes one at a time, and then removes the node from the cluster. Track
        progress with `GET /api/cluster`. Until the removal completes, you can cancel it with `undrain`.

        For a node that is permanently lost, set `dead=true` to abandon its replicas immediately. This cannot be undone.
        The request fails if the node is still reachable or holds the only copy of a shard.

        Unless you set `acceptLoss=true`, the request also fails if the node has images that are not in a bucket, or if
        the node is dead and shards that have lost their quorum lack its vote. The error names those shards.

        The cluster never removes a node just because it is unreachable.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - name: dead
          in: query
          description: Whether the node is permanently lost.
          schema: {type: boolean, default: false}
          example: false
        - name: acceptLoss
          in: query
          description: Whether to remove the node even if the cluster still needs its images or its votes.
          schema: {type: boolean, default: false}
          example: false
      responses:
        '200':
          description: The node's new target state.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MemberChange'}
              example: {node: n2, state: leaving}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/cluster/nodes/{node}/drain:
    parameters: [{$ref: '#/components/parameters/NodeName'}]
    post:
      operationId: drainNode
      tags: [Cluster]
      summary: Drain a node
      description: |
        Prepares a node for planned maintenance. The node transfers leadership of its shards to other nodes. It keeps
        its replicas but receives no new ones. The drain ends when the node restarts or you call `undrain`.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The node's new target state.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MemberChange'}
              example: {node: n2, state: draining}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/cluster/nodes/{node}/undrain:
    parameters: [{$ref: '#/components/parameters/NodeName'}]
    post:
      operationId: undrainNode
      tags: [Cluster]
      summary: Undrain a node
      description: Ends a drain, or cancels a removal that is still in progress.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The node's new target state.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MemberChange'}
              example: {node: n2, state: up}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  parameters:
    NodeName:
      name: node
      in: path
      required: true
      description: The node name. It has 1 to 32 lowercase letters, digits and hyphens, and starts with a letter.
      schema: {$ref: '#/components/schemas/NodeName'}
      example: n2
    Letter:
      name: letter
      in: path
      required: true
      description: The ID of the dead letter, as returned in the list of dead letters.
      schema: {$ref: '#/components/schemas/LetterId'}
      example: comments.3.moderation.1.512
  schemas:
    LetterId:
      type: string
      pattern: '^[a-z]+\.\d+\.[a-z]+\.\d+\.\d+$'
      description: |
        The ID of a dead letter. It consists of the service and shard that failed to process the event, the service and
        shard that produced it, and the event's sequence number in the producing shard.
      examples: [comments.3.moderation.1.512]
    Letter:
      type: object
      required: [id, event, subject, parkedAt, error]
      properties:
        id: {$ref: '#/components/schemas/LetterId'}
        event: {type: string, description: 'The event type, or `unknown` if this release does not recognize it.', examples: [Moderated]}
        subject: {type: string, description: The ID of the item that the event refers to. Empty if there is none.}
        parkedAt:
          allOf: [{$ref: '#/components/schemas/Time'}]
          description: When the event became a dead letter.
        error: {type: string, description: Why the service could not process the event.}
    StoppedJob:
      type: object
      required: [id, name, cause, stoppedAt]
      properties:
        id: {type: string, examples: [space-blog]}
        name: {type: string, examples: [The deletion of space blog]}
        cause: {type: string}
        stoppedAt: {$ref: '#/components/schemas/Time'}
    LetterList:
      type: object
      required: [items]
      properties: {items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Letter'}}}
    NodeName:
      type: string
      pattern: '^[a-z][a-z0-9-]{0,31}$'
      examples: [n2]
    MemberState:
      type: string
      enum: [up, draining, leaving, removed]
      description: |
        The target state of a node.

        * `up`: The node holds replicas and can lead shards.
        * `draining`: The node keeps its replicas, but leads no shards and receives no new replicas.
        * `leaving`: The node is moving its replicas to other nodes, and is dropped from the cluster after the last one
          has moved.
        * `removed`: The node is permanently lost, and is dropped from the cluster once its replicas have been replaced.
    ReplicaStage:
      type: string
      enum: [adding, learner, voter, leaving]
      description: |
        The membership stage of a replica.

        * `adding`: The node is opening the replica.
        * `learner`: The replica receives the log but does not vote.
        * `voter`: The replica is a voting member.
        * `leaving`: The replica is being removed.
    MemberChange:
      type: object
      required: [node, state]
      properties:
        node: {$ref: '#/components/schemas/NodeName'}
        state: {$ref: '#/components/schemas/MemberState'}
    ClusterReplication:
      type: object
      required: [replication]
      properties:
        replication: {type: integer, enum: [1, 3, 5], description: The number of voting replicas per shard.}
    ClusterFormat:
      type: object
      required: [format]
      properties:
        format: {type: integer, minimum: 1, maximum: 255}
    Cluster:
      type: object
      required: [cluster, version, replication, shards, nodes, groups, moves, faults, format, commonFormat]
      properties:
        cluster: {type: string, description: The cluster ID.}
        version: {type: integer, minimum: 0, description: The version of the cluster's map of members and shards. It increases with every change.}
        replication: {type: integer, minimum: 1, description: 'The number of voting replicas per shard, provided that there are enough nodes.'}
        shards: {type: integer, minimum: 1, description: 'The number of shards in each service, except the control service.'}
        nodes:
          type: array
          description: The nodes, sorted by name.
          items: {$ref: '#/components/schemas/ClusterNode'}
        groups:
          type: array
          description: The shards, sorted by service and number.
          items: {$ref: '#/components/schemas/ShardGroup'}
        moves:
          type: array
          description: The replicas that are being added or removed.
          items: {$ref: '#/components/schemas/Replica'}
        faults:
          type: array
          description: Human-readable descriptions of current problems of nodes and shards. Empty if they are healthy.
          items: {type: string}
        warnings:
          type: array
          description: Human-readable descriptions of configuration problems, such as a setting that has no effect.
          items: {type: string}
        notices:
          type: array
          description: Unfinished changes that are not problems yet, such as a rolling change of a setting.
          items: {type: string}
        failuresTolerated:
          type: integer
          minimum: 0
          description: |
            How many more nodes can fail right now before a shard loses its quorum. Omitted if the cluster leader is
            unreachable.
        format: {type: integer, minimum: 1, maximum: 255, description: The storage and wire format that the cluster uses.}
        stoppedJobs:
          type: array
          items: {$ref: '#/components/schemas/StoppedJob'}
          description: Background jobs that wait for an operator to retry them. Each is also in `faults`.
        commonFormat: {type: integer, minimum: 1, maximum: 255, description: The newest format that all nodes support. The cluster format can be raised to this value.}
    ClusterNode:
      type: object
      required: [node, state, address, alive, replicas, leaders, lag, diskUsed, diskFree, ready, generation]
      properties:
        node: {$ref: '#/components/schemas/NodeName'}
        state: {$ref: '#/components/schemas/MemberState'}
        address: {type: string, description: 'The address at which other nodes reach this node, as host:port.'}
        version: {type: string, description: The release that the node runs.}
        alive: {type: boolean, description: Whether the node has reported in the last few seconds.}
        seenAt:
          allOf: [{$ref: '#/components/schemas/Time'}]
          description: When the node last reported. Omitted if it never has.
        startedAt: {$ref: '#/components/schemas/Time'}
        replicas: {type: integer, minimum: 0, description: The number of replicas on the node.}
        leaders: {type: integer, minimum: 0, description: The number of shards that the node leads.}
        lag: {type: integer, minimum: 0, description: 'The largest replication lag among the node''s replicas, in log entries.'}
        diskUsed: {type: integer, minimum: 0, description: 'The size of the node''s data, in bytes.'}
        diskFree: {type: integer, minimum: 0, description: 'The free space on the node''s file system, in bytes.'}
        ready: {type: boolean, description: Whether the node is ready to serve requests.}
        generation: {type: integer, minimum: 0, description: The generation of the newest rule set that the node has prepared.}
        clockAhead: {type: number, description: 'How far the node''s clock is ahead of the majority of nodes, in seconds. Negative if it is behind.'}
        ruleError: {type: string, description: Why the node could not prepare a newer rule set.}
        diskFull: {type: boolean, description: Whether the node has too little free disk space to accept new data.}
        diskError: {type: string, description: 'The disk operation that is hanging, or that was hanging when the node stopped reporting.'}
        certificateError: {type: string, description: Which of the node's certificates are overdue for renewal.}
    ShardGroup:
      type: object
      required: [service, shard, term, serving, size, replicas]
      properties:
        service: {type: string, examples: [posts]}
        shard: {type: integer, minimum: 0}
        leader:
          allOf: [{$ref: '#/components/schemas/NodeName'}]
          description: The shard's leader. Omitted if no leader is known.
        term: {type: integer, minimum: 0, description: 'The Raft term, which increases with each election.'}
        serving: {type: boolean, description: Whether the leader is serving requests.}
        quorumLost: {type: boolean, description: Whether too few voters are reachable to elect a leader.}
        size: {type: integer, minimum: 0, description: 'The approximate size of the shard''s state on the leader''s disk, in bytes. The value may be out of date.'}
        replicas:
          type: array
          items: {$ref: '#/components/schemas/Replica'}
    Replica:
      type: object
      required: [service, shard, node, id, stage, alive, lag]
      properties:
        service: {type: string, examples: [posts]}
        shard: {type: integer, minimum: 0}
        node: {$ref: '#/components/schemas/NodeName'}
        id: {type: string, description: The ID of the replica within its shard. IDs are never reused.}
        stage: {$ref: '#/components/schemas/ReplicaStage'}
        alive: {type: boolean, description: Whether the replica is running on its node.}
        lag: {type: integer, minimum: 0, description: The number of log entries by which the replica is behind the leader. Also 0 if the lag is unknown.}
