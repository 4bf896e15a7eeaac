openapi: 3.1.0
info:
  title: API of a Massif core
  version: "1"
  summary: Events, alarms and status of one replica.
  description: |
    Each core serves this API over HTTPS (TLS 1.3). Clients authenticate with the certificate of an operator or a core of the domain.

    A response comes from one replica, and up to f replicas may be Byzantine. For a trustworthy result, query all replicas and accept what
    f + 1 of them return identically, as `massif tail`, `massif alarm` and `massif status` do. See api.md for examples with curl.
  license:
    name: Apache 2.0
    identifier: Apache-2.0
servers:
  - url: https://{core}:{port}
    variables:
      core: { default: core1, description: "ID of the core, which is also the name in its certificate." }
      port: { default: "7500", description: See api_listen in the core's node.yaml. }
security:
  - certificate: []

paths:
  /v1/feed:
    get:
      operationId: readFeed
      summary: Read a page of the feed
      description: |
        The feed contains everything that the replicas have agreed on, in total order. A cursor from one replica is therefore valid on all
        others, and across restarts. To continue, pass `next` as `from`. `more` is false at the current end of the feed.

        An empty page can have `more: true` if the replica reached the scan limit for one request without finding a match.
      parameters:
        - $ref: "#/components/parameters/From"
        - $ref: "#/components/parameters/What"
        - $ref: "#/components/parameters/Where"
        - name: limit
          in: query
          description: Maximum number of items per page. With 0, the response only resolves `from` to a cursor.
          schema: { type: integer, minimum: 0, maximum: 10000, default: 100 }
      responses:
        "200":
          description: The page.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/FeedPage" }
        "400": { $ref: "#/components/responses/Refused" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/stream/feed:
    get:
      operationId: followFeed
      summary: Follow the feed
      description: |
        An endless stream of server-sent events, starting at a cursor. The replica sends as fast as the client reads and skips nothing. It
        closes the connection if the client reads nothing for 10 s. To resume, pass the last `id` as `from`.

        The `id` of each message is the cursor that follows it. The message type (`event:`) determines the schema of its data: `event`
        (Event), `alarm` (Alarm), `change` (Change) or `gap` (Gap). After each second without an item, a message with only an `id` reports
        the replica's progress.
      parameters:
        - $ref: "#/components/parameters/From"
        - $ref: "#/components/parameters/What"
        - $ref: "#/components/parameters/Where"
      responses:
        "200":
          description: The stream.
          content:
            text/event-stream:
              schema: { type: string }
        "400": { $ref: "#/components/responses/Refused" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/archive:
    get:
      operationId: readArchive
      summary: Get the searchable range
      responses:
        "200":
          description: The range of feed positions in this replica's archive.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Archive" }
        "404": { $ref: "#/components/responses/Absent" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/search:
    get:
      operationId: search
      summary: Search the archive
      description: |
        All replicas that have the positions `first` to `last` return byte-identical responses. A search times out after 30 s. Each client
        can run one search at a time; further searches wait.
      parameters:
        - name: first
          in: query
          required: true
          description: First feed position to search. Must not be less than `first` in `/v1/archive`.
          schema: { type: integer, minimum: 1 }
        - name: last
          in: query
          required: true
          description: Last feed position to search. Must not be greater than `last` in `/v1/archive`.
          schema: { type: integer, minimum: 1 }
        - name: channels
          in: query
          description: First positions for individual channels, such as `debug:8000,payments:1`.
          schema: { type: string }
        - $ref: "#/components/parameters/Where"
        - name: since
          in: query
          description: Only events at or after this time. The time of an event is the one that rules use.
          schema: { $ref: "#/components/schemas/Time" }
        - name: until
          in: query
          description: Only events before this time.
          schema: { $ref: "#/components/schemas/Time" }
        - name: result
          in: query
          description: |
            The result type. `events` returns matching events; `count` their number; `values` the values of `field`, most frequent first;
            `times` the number of events per interval of `step` seconds; and `rows` the result of `sql`.
          schema: { type: string, enum: [events, count, values, times, rows], default: events }
        - name: field
          in: query
          description: ECS name of the field for `values`.
          schema: { type: string }
        - name: step
          in: query
          description: Length of an interval for `times`, in seconds.
          schema: { type: integer, minimum: 1 }
        - name: sql
          in: query
          description: One SELECT statement on the table `events`. Each field is a column, with `_` in place of dots.
          schema: { type: string }
        - name: order
          in: query
          description: Sort order of the events.
          schema: { type: string, enum: [oldest, newest], default: oldest }
        - name: from
          in: query
          description: The `next` value of the previous page.
          schema: { $ref: "#/components/schemas/Cursor" }
        - name: limit
          in: query
          description: Maximum number of events, values or rows.
          schema: { type: integer, minimum: 1, maximum: 10000, default: 100 }
      responses:
        "200":
          description: The search result.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Found" }
        "400": { $ref: "#/components/responses/Refused" }
        "403":
          description: The client presented a core's certificate. Only operators can search.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Error" }
        "404": { $ref: "#/components/responses/Absent" }
        "409":
          description: The archive does not cover the requested positions.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Error" }
        "422":
          description: The search timed out.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Error" }
        "500":
          description: An archive file is corrupt. Other replicas still have the events.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Error" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/status:
    get:
      operationId: getStatus
      summary: Get the status of this replica
      responses:
        "200":
          description: The status as reported by the replica itself.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Status" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/features:
    get:
      operationId: getFeatures
      summary: Get the feature levels and state digests of this core
      description: The response differs from core to core. Release 0.1.0 returns 404, which means that the core supports only level 1.
      responses:
        "200":
          description: The feature levels and state digests as reported by the core itself.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Features" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/streams:
    get:
      operationId: getStreams
      summary: Get the replica's progress in each edge's stream
      responses:
        "200":
          description: The streams, sorted by edge, class and incarnation.
          content:
            application/json:
              schema:
                type: object
                required: [streams]
                properties:
                  streams: { type: array, items: { $ref: "#/components/schemas/Stream" } }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/alarms:
    get:
      operationId: listAlarms
      summary: List the alarms that this replica retains
      parameters:
        - name: after
          in: query
          description: Start after this ordinal.
          schema: { type: integer, minimum: 0, default: 0 }
        - name: limit
          in: query
          description: Maximum number of alarms per page.
          schema: { type: integer, minimum: 0, default: 100 }
        - name: dropped
          in: query
          description: The `dropped` value of an earlier response. The page after the last alarm then lists newer drops in `gone`.
          schema: { type: integer, minimum: 0 }
      responses:
        "200":
          description: The page.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AlarmPage" }
        "400": { $ref: "#/components/responses/Refused" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/alarms/{id}:
    get:
      operationId: getAlarm
      summary: Get one alarm
      parameters:
        - $ref: "#/components/parameters/AlarmId"
      responses:
        "200":
          description: The alarm.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Alarm" }
        "400": { $ref: "#/components/responses/Refused" }
        "404": { $ref: "#/components/responses/Absent" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/alarms/{id}/events:
    get:
      operationId: getAlarmEvents
      summary: Get the events that caused an alarm
      parameters:
        - $ref: "#/components/parameters/AlarmId"
      responses:
        "200":
          description: The events.
          content:
            application/json:
              schema:
                type: object
                required: [alarm, events, missing, omitted]
                properties:
                  alarm: { $ref: "#/components/schemas/AlarmId" }
                  events: { type: array, items: { $ref: "#/components/schemas/Event" } }
                  missing:
                    type: array
                    description: Events that retention has deleted, or that exceed the response size limit.
                    items: { $ref: "#/components/schemas/EventId" }
                  omitted: { type: integer, description: Number of additional contributing events that the alarm does not list. }
        "400": { $ref: "#/components/responses/Refused" }
        "404": { $ref: "#/components/responses/Absent" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/events/{edge}/{incarnation}/{seq}/{index}:
    get:
      operationId: getEvent
      summary: Get one event by ID
      parameters:
        - $ref: "#/components/parameters/Edge"
        - $ref: "#/components/parameters/Incarnation"
        - { name: seq, in: path, required: true, description: Batch sequence number., schema: { type: integer, minimum: 0 } }
        - { name: index, in: path, required: true, description: Index in the batch., schema: { type: integer, minimum: 0 } }
      responses:
        "200":
          description: The event.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Event" }
        "400": { $ref: "#/components/responses/Refused" }
        "404": { $ref: "#/components/responses/Absent" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/batches/{edge}/{incarnation}:
    get:
      operationId: getBatches
      summary: Get whole batches for archiving or auditing
      description: |
        Each batch consists of its sequence number (8 bytes), its compressed and uncompressed lengths (4 bytes each), and its data (one LZ4
        block, or uncompressed if the two lengths are equal). Numbers are little-endian. The response ends at the first batch that this
        replica does not have.
      parameters:
        - $ref: "#/components/parameters/Edge"
        - $ref: "#/components/parameters/Incarnation"
        - name: after
          in: query
          description: Start after this sequence number.
          schema: { type: integer, minimum: 0, default: 0 }
      responses:
        "200":
          description: The batches.
          content:
            application/octet-stream: {}
        "400": { $ref: "#/components/responses/Refused" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/history:
    get:
      operationId: getHistory
      summary: List operator decisions, oldest first
      responses:
        "200":
          description: The most recent decisions, up to 1,000.
          content:
            application/json:
              schema:
                type: object
                required: [decisions]
                properties:
                  decisions: { type: array, items: { $ref: "#/components/schemas/Change" } }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/decisions:
    post:
      operationId: decide
      summary: Submit a decision signed by an operator
      description: |
        Once f + 1 replicas have received the decision, it takes effect at the same position in the total order on all replicas. `massif
        domain`, `massif rules`, `massif output` and `massif user` sign and submit decisions. A team console does so on behalf of its
        users.
      requestBody:
        required: true
        content:
          application/octet-stream: {}
      responses:
        "202": { description: "The decision is waiting to be ordered, or has been applied." }
        "409": { $ref: "#/components/responses/Refused" }
        "413": { $ref: "#/components/responses/Refused" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/decisions/{digest}:
    get:
      operationId: getReceipt
      summary: Get the outcome of a decision
      description: Requires feature level 2. A receipt is kept until 15 minutes after the decision was signed.
      parameters:
        - { name: digest, in: path, required: true, schema: { type: string }, description: SHA-256 of the signed decision in hex. }
      responses:
        "200":
          description: The receipt.
          content:
            application/json:
              schema:
                type: object
                required: [digest, applied]
                properties:
                  digest: { type: string }
                  applied: { type: boolean }
                  number: { type: integer, description: "Its number in the history, if it was applied." }
                  code: { type: string, description: "The error code, if it was rejected." }
        "404": { $ref: "#/components/responses/Refused" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/outputs:
    get:
      operationId: getOutputs
      summary: Get the definitions of all outputs
      responses:
        "200":
          description: The definitions in YAML.
          content:
            application/json:
              schema:
                type: object
                required: [text, version]
                properties:
                  text: { type: string }
                  version:
                    type: integer
                    description: >-
                      Time of the decision in Unix seconds, or 0 before the first one. It never decreases, so a smaller value indicates a
                      lagging replica.
        "503": { $ref: "#/components/responses/Busy" }
  /v1/rules:
    get:
      operationId: getRules
      summary: Get the current rules set by an operator
      responses:
        "200": { $ref: "#/components/responses/Rules" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/rules/earlier:
    get:
      operationId: getEarlierRules
      summary: Get the rules as they were before the last change
      responses:
        "200": { $ref: "#/components/responses/Rules" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/rules/history:
    get:
      operationId: getRuleHistory
      summary: List rule versions and their authors
      responses:
        "200":
          description: Up to 20 versions, oldest first. The last one is in effect. Empty before the first decision.
          content:
            application/json:
              schema:
                type: object
                required: [versions, version]
                properties:
                  versions: { type: array, items: { $ref: "#/components/schemas/RuleVersion" } }
                  version: { type: integer, description: "Time of the last decision in Unix seconds, or 0 before the first one." }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/rules/history/{number}:
    get:
      operationId: getRuleVersion
      summary: Get a specific version of the rules
      parameters:
        - { name: number, in: path, required: true, schema: { type: integer, minimum: 0 } }
      responses:
        "200": { $ref: "#/components/responses/Rules" }
        "404": { $ref: "#/components/responses/Absent" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/alarm-cases:
    get:
      operationId: getAlarmCases
      summary: Get alarm triage state and exceptions
      description: |
        Cases and exceptions are byte-identical on all replicas at the same position. `held` is not, so a client should use the count that
        f + 1 replicas have reached.
      parameters:
        - name: after
          in: query
          description: Last change number known to the client. Only cases changed since then are returned.
          schema: { type: integer, minimum: 0, default: 0 }
      responses:
        "200":
          description: The cases, sorted by last change, and all exceptions, oldest first.
          content:
            application/json:
              schema:
                type: object
                required: [change, cases, exceptions, held]
                properties:
                  change: { type: integer, description: The number of the last change. }
                  cases: { type: array, items: { $ref: "#/components/schemas/AlarmCase" } }
                  exceptions: { type: array, items: { $ref: "#/components/schemas/AlarmException" } }
                  held:
                    type: array
                    items:
                      type: object
                      required: [number, alarms, last]
                      properties:
                        number: { type: integer, description: The number of the exception. }
                        alarms: { type: integer, description: Number of alarms that it suppressed. }
                        last: { type: string, format: date-time, description: When it last suppressed an alarm. }
        "400": { $ref: "#/components/responses/Refused" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/commands:
    get:
      operationId: getCommands
      summary: List commands to edges and their status
      description: Each command is byte-identical on all replicas at the same position.
      parameters:
        - name: after
          in: query
          description: Last change number known to the client. Only commands changed since then are returned.
          schema: { type: integer, minimum: 0, default: 0 }
      responses:
        "200":
          description: The commands, sorted by last change.
          content:
            application/json:
              schema:
                type: object
                required: [change, policy, addresses, commands]
                properties:
                  change: { type: integer, description: The number of the last change. }
                  policy: { type: string, description: The domain's command policy in YAML. }
                  addresses:
                    type: array
                    description: Addresses that edges have reported as their own. Commands never block them.
                    items:
                      type: object
                      required: [edge, address]
                      properties:
                        edge: { type: string, description: ID of the edge. }
                        address: { type: string }
                  commands: { type: array, items: { $ref: "#/components/schemas/Command" } }
        "400": { $ref: "#/components/responses/Refused" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/people:
    get:
      operationId: getPeople
      summary: List the domain's users and their roles
      responses:
        "200":
          description: The list in YAML. Each user has a name, a role (viewer, analyst, operator, administrator) and optional channels.
          content:
            application/json:
              schema:
                type: object
                required: [text, version]
                properties:
                  text: { type: string }
                  version:
                    type: integer
                    description: >-
                      Time of the decision in Unix seconds, or 0 before the first one. It never decreases, so a smaller value indicates a
                      lagging replica.
        "503": { $ref: "#/components/responses/Busy" }
  /v1/domain/{epoch}:
    get:
      operationId: getDescription
      summary: Get the signed domain description that follows an epoch
      parameters:
        - { name: epoch, in: path, required: true, schema: { type: integer, minimum: 0 } }
      responses:
        "200":
          description: The description.
          content:
            application/json:
              schema:
                type: object
                required: [description]
                properties:
                  description: { type: string, description: The text of domain.yaml with its signature. }
        "404": { $ref: "#/components/responses/Absent" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/restart-point:
    get:
      operationId: getRestartPoint
      summary: Describe the state from which the domain could be restarted
      description: |
        Used by `massif domain recover` when too few cores remain to reach consensus. Restricted to operators of the domain.
      responses:
        "200":
          description: The state.
          content:
            application/json:
              schema:
                type: object
                required: [height, batches, waits, votes_lost]
                properties:
                  state: { type: string, description: SHA-256 of the state in hex. Absent if the core has no state. }
                  height: { type: integer, description: Number of the last cut known to the core. }
                  batches: { type: integer, description: Number of ordered batches that the core has. }
                  waits: { type: boolean, description: Whether the total order includes further batches that the core lacks. }
                  votes_lost: { type: boolean, description: Whether this core lost its votes. }
        "403": { $ref: "#/components/responses/Refused" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/restart-state:
    get:
      operationId: getRestartState
      summary: Download the state for a restart
      description: Restricted to operators of the domain.
      responses:
        "200":
          description: The state.
          content:
            application/octet-stream:
              schema: { type: string, format: binary }
        "403": { $ref: "#/components/responses/Refused" }
        "503": { $ref: "#/components/responses/Busy" }
  /v1/restart:
    post:
      operationId: restart
      summary: Restart the domain
      description: |
        Used by `massif domain recover`. Restricted to the operator who signed the description. The core leaves its epoch permanently.
      requestBody:
        required: true
        description: |
          In this order: the hash of the core's state when the operator queried it (32 bytes; zeros if it had none), the length of the
          signed description (4 bytes, little-endian), the description, and the state that the description refers to.
        content:
          application/octet-stream:
            schema: { type: string, format: binary }
      responses:
        "202": { description: The core is starting the next epoch. }
        "400": { $ref: "#/components/responses/Refused" }
        "403": { $ref: "#/components/responses/Refused" }
        "409": { $ref: "#/components/responses/Refused" }
        "413": { $ref: "#/components/responses/Refused" }
        "503": { $ref: "#/components/responses/Busy" }

components:
  securitySchemes:
    certificate:
      type: mutualTLS
      description: The certificate of an operator (`clients/operator` in the domain directory) or a core.
  parameters:
    From:
      name: from
      in: query
      description: |
        The starting point: a cursor, an RFC 3339 time in UTC, `beginning` or `now`. A time is compared with the time that the replicas
        agreed on.
      schema: { type: string, default: now }
      examples:
        cursor: { value: "1234.17" }
        time: { value: "2026-12-01T08:00:00Z" }
        beginning: { value: beginning }
    What:
      name: what
      in: query
      schema: { type: string, enum: [events, alarms, changes], default: events }
    Where:
      name: where
      in: query
      description: An event filter in the rule language (docs/detect/rules.md). It does not affect cursors.
      schema: { type: string, maxLength: 4096 }
      example: event.outcome == failure
    AlarmId:
      name: id
      in: path
      required: true
      schema: { $ref: "#/components/schemas/AlarmId" }
    Edge:
      name: edge
      in: path
      required: true
      description: ID of the edge.
      schema: { type: string }
    Incarnation:
      name: incarnation
      in: path
      required: true
      description: Incarnation of the edge's spool.
      schema: { $ref: "#/components/schemas/Incarnation" }
  responses:
    Refused:
      description: The request was rejected. The response gives the reason.
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Error" }
    Absent:
      description: Not found on this replica.
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Error" }
    Rules:
      description: The rules in YAML. Empty while the nodes' local rule files are in effect.
      content:
        application/json:
          schema:
            type: object
            required: [text, version]
            properties:
              text:
                type: string
                description: >-
                  Text larger than 256 KiB is compressed: the prefix "packed: " is followed by base64-encoded Brotli (RFC 7932) data.
              version:
                type: integer
                description: Time of the last decision in Unix seconds, or 0 before the first one.
    Busy:
      description: A limit was reached, or the replica timed out or has not loaded its epoch state. Retry later.
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Error" }
  schemas:
    Error:
      type: object
      required: [error]
      properties:
        error: { type: string, description: For people; the wording can change. }
        code: { type: string, description: A stable error code. Cores of version 0.1.0 send none. }
    ChangeDetails:
      type: array
      description: The lines of `changes` as codes with arguments. Absent for decisions made at feature level 1.
      items:
        type: object
        required: [code, args]
        properties:
          code: { type: string, examples: [alarm.closed] }
          args: { type: object, additionalProperties: { type: string } }
    Cursor:
      type: string
      description: |
        A point in the feed: the position of an entry, and the number of its items that precede the point. It is valid on every replica.
      pattern: ^[1-9][0-9]*\.(0|[1-9][0-9]*)$
      examples: ["1234.17"]
    Time:
      type: string
      format: date-time
      description: RFC 3339, UTC, with nanoseconds.
    Incarnation:
      type: string
      pattern: ^[0-9]+$
    EventId:
      type: string
      description: Edge, incarnation, batch sequence number and index in the batch. IDs are never reused.
      pattern: ^[^/]+/[0-9]+/[0-9]+/[0-9]+$
    AlarmId:
      type: string
      pattern: ^[0-9a-f]{32}$
    Command:
      type: object
      required: [id, change, action, target, state, by, from, until, edges, is_for_all, seconds, steps]
      properties:
        id: { type: string, pattern: "^[0-9a-f]{16}$" }
        change: { type: integer, description: "Number of its last change, counted across all commands." }
        action: { type: string, enum: [deny, allow, set, query] }
        target: { type: string, description: "An address range, a setting or a query." }
        value: { type: string, description: The value of a setting. }
        state: { $ref: "#/components/schemas/CommandState" }
        by: { type: string, description: "Who issued it, or `rule NAME` for a rule." }
        reason: { type: string }
        alarm: { type: string, description: ID of the alarm that triggered it. }
        from: { type: string, format: date-time }
        until: { type: string, format: date-time }
        seconds: { type: integer, description: How long it stays in effect after approval. }
        is_for_all: { type: boolean, description: "Whether it applies to all edges, including those added later." }
        edges:
          type: array
          items:
            type: object
            required: [id, state, since]
            properties:
              id: { type: string }
              state: { $ref: "#/components/schemas/CommandState" }
              detail: { type: string }
              since: { type: string, format: date-time }
              replaces: { type: string, description: ID of the command that it replaces on this edge. Present until the edge responds. }
        steps:
          type: array
          items:
            type: object
            required: [time, did]
            properties:
              time: { type: string, format: date-time }
              did: { type: string }
              by: { type: string }
              text: { type: string }
    CommandState:
      type: string
      enum: [proposed, simulated, sent, active, failed, refused, expired, undone, answered]
    AlarmCase:
      type: object
      description: The triage state and history of one alarm.
      required: [alarm, change, state, since, notes, notes_omitted]
      properties:
        alarm: { $ref: "#/components/schemas/AlarmId" }
        change: { type: integer, description: "Number of its last change, counted across all alarms." }
        state: { type: string, enum: [open, acknowledged, closed] }
        since: { type: string, format: date-time, description: When the alarm entered this state. }
        closed_until:
          type: string
          format: date-time
          description: The alarm stays closed until this time even if the attack continues. Absent if not set.
        assignee: { type: string, description: The assigned user. Absent if unassigned. }
        snoozed_until: { type: string, format: date-time, description: When the snooze ends. Absent if not snoozed. }
        notes:
          type: array
          description: The history, oldest first. Only the last 50 entries are retained.
          items:
            type: object
            required: [time, did]
            properties:
              time: { type: string, format: date-time }
              by: { type: string, description: Who acted. Absent if the entry records that the attack continued. }
              did: { type: string, examples: ["assigned to alice"] }
              text: { type: string, description: The comment. }
        notes_omitted: { type: integer, description: Number of older notes that were discarded. }
    RuleVersion:
      type: object
      required: [number, rules, changes]
      properties:
        number: { type: integer, description: Number of the decision in the history; 0 for the nodes' local rule files. }
        time: { type: string, format: date-time, description: When the cores agreed on it. Absent for the nodes' local rule files. }
        operator: { type: string, description: Who signed it. Absent for the nodes' local rule files. }
        rules: { type: integer, description: Number of rules. }
        changes: { type: array, items: { type: string }, description: What changed. }
        details: { $ref: "#/components/schemas/ChangeDetails" }
    AlarmException:
      type: object
      description: Suppresses a rule's alarms for a key until a given time.
      required: [number, rule, key, exact, since, until, by, reason, alarm]
      properties:
        number: { type: integer }
        rule: { type: string }
        key:
          type: array
          description: The field values that an alarm must match.
          items:
            type: object
            required: [field, value]
            properties:
              field: { type: string }
              value: { type: string, description: "An address field also accepts a network, such as 10.1.0.0/16." }
        exact: { type: boolean, description: Whether the alarm's key must contain no other fields. }
        since: { type: string, format: date-time }
        until: { type: string, format: date-time, description: Expiry time. The exception stays listed for another 30 days. }
        by: { type: string, description: Who created it. }
        reason: { type: string }
        alarm: { $ref: "#/components/schemas/AlarmId", description: The alarm from which it was created. }
        ended_by: { type: string, description: Who ended it early. Absent otherwise. }
    FeedPage:
      type: object
      required: [items, next, more]
      properties:
        gap: { $ref: "#/components/schemas/Gap" }
        items:
          type: array
          items:
            type: object
            required: [next]
            description: Contains event, alarm or change, depending on `what`.
            properties:
              next: { $ref: "#/components/schemas/Cursor", description: The cursor after this item. }
              event: { $ref: "#/components/schemas/Event" }
              alarm: { $ref: "#/components/schemas/Alarm" }
              change: { $ref: "#/components/schemas/Change" }
        next: { $ref: "#/components/schemas/Cursor", description: The cursor after the page. }
        more: { type: boolean, description: Whether the replica has more entries after the page. }
        events_before:
          type: integer
          description: Number of events before `next` since the domain was created. Absent if the replica no longer knows it.
    Archive:
      type: object
      required: [first, last, events, bytes]
      properties:
        first: { type: integer, description: First position from which the archive is complete. }
        last: { type: integer, description: Last position. Less than `first` if the archive is empty. }
        events: { type: integer }
        bytes: { type: integer }
        channels:
          type: object
          description: First position from which the archive is complete, for each channel where it differs from `first`.
          additionalProperties: { type: integer }
    Found:
      type: object
      description: Contains events, count, values, times or rows, depending on `result`.
      properties:
        events: { type: array, items: { $ref: "#/components/schemas/Event" } }
        next: { $ref: "#/components/schemas/Cursor", description: The cursor of the next page; absent on the last one. }
        count: { type: integer }
        values:
          type: array
          items:
            type: object
            required: [value, count]
            properties:
              value: { type: string }
              count: { type: integer }
        different: { type: integer, description: Number of distinct values. }
        times:
          type: array
          items:
            type: object
            required: [time, count]
            properties:
              time: { $ref: "#/components/schemas/Time" }
              count: { type: integer }
        rows: { type: array, items: { type: object } }
        more: { type: boolean, description: Whether there are more rows. }
    Gap:
      type: object
      description: |
        A range that this replica lacks because retention deleted it or the replica was offline. Other replicas may still have it. The gap
        precedes the items of a page.
      required: [to]
      properties:
        from: { $ref: "#/components/schemas/Cursor", description: Absent if the start of the gap is unknown. }
        to: { $ref: "#/components/schemas/Cursor" }
        events:
          type: integer
          description: Number of events in the gap, even if the request was for alarms. Absent if unknown.
    Event:
      type: object
      description: |
        An event. Field names follow the Elastic Common Schema, and fields without an ECS equivalent start with `massif.`. Unset fields
        are omitted.
      required: ["event.id", "@timestamp", event.created]
      patternProperties:
        ^labels\.: { type: [string, integer] }
      properties:
        event.id: { $ref: "#/components/schemas/EventId" }
        "@timestamp": { $ref: "#/components/schemas/Time" }
        event.created: { $ref: "#/components/schemas/Time" }
        massif.time.quality: { type: string }
        massif.time.error_us: { type: integer }
        massif.time.offset_minutes: { type: integer }
        massif.time.raw: { type: string }
        event.category: { type: string }
        event.action: { type: string }
        event.outcome: { type: string }
        event.dataset: { type: string }
        event.module: { type: string }
        massif.parser.version: { type: integer }
        massif.parser.confidence_percent: { type: integer }
        log.syslog.severity.code: { type: integer }
        log.level: { type: string }
        log.syslog.facility.code: { type: integer }
        host.name: { type: string }
        process.name: { type: string }
        log.syslog.procid: { type: string }
        log.syslog.msgid: { type: string }
        log.syslog.structured_data: { type: object, description: RFC 5424 structured data elements and their parameters. }
        user.name: { type: string }
        source.ip: { type: string, description: An IPv4 or IPv6 address. }
        source.port: { type: integer }
        source.domain: { type: string }
        source.user.name: { type: string }
        source.mac: { type: string }
        destination.ip: { type: string, description: An IPv4 or IPv6 address. }
        destination.port: { type: integer }
        destination.domain: { type: string }
        destination.user.name: { type: string }
        destination.mac: { type: string }
        network.protocol: { type: string }
        network.transport: { type: string }
        log.source.address: { type: string, description: An IPv4 or IPv6 address. }
        log.source.port: { type: integer }
        log.source.tls.subject: { type: string }
        labels.method: { type: string }
        labels.invalid_user: { type: integer }
        massif.channel: { type: string, description: The channel. Defaults to `events` unless the edge assigns another. }
        massif.count: { type: integer }
        event.start: { $ref: "#/components/schemas/Time" }
        event.end: { $ref: "#/components/schemas/Time" }
        tags: { type: array, items: { type: string } }
        message: { type: string }
        event.original: { type: string }
    Alarm:
      type: object
      description: |
        A revision of an alarm. An alarm represents one attack, and gets new revisions with the same ID while the attack continues. Each
        revision has the cumulative count and the events since the previous revision.
      required:
        [id, revision, rule, version, title, severity, edge, class, edges, channels, replayed, key, first, last, closes, count, events,
         events_omitted]
      properties:
        id: { $ref: "#/components/schemas/AlarmId" }
        revision: { type: integer, minimum: 1 }
        rule: { type: string, description: ID of the rule. }
        version: { type: integer, description: Version of the rule. }
        title: { type: string }
        severity: { type: string, enum: [low, medium, high, critical] }
        edge: { type: string, description: The edge of the last event; empty for an alarm without events. }
        class: { type: string, enum: [bulk, urgent] }
        edges: { type: array, items: { type: string }, description: All edges that contributed events. }
        channels: { type: array, items: { type: string }, description: All channels that contributed events. }
        replayed: { type: boolean, description: Whether the events were replayed from old log files. }
        key: { type: object, additionalProperties: { type: string }, description: The fields that all events have in common. }
        first: { $ref: "#/components/schemas/Time" }
        last: { $ref: "#/components/schemas/Time" }
        closes:
          description: When the alarm closes unless another event arrives. Until then, the attack may continue.
          $ref: "#/components/schemas/Time"
        count: { type: integer, description: "The value that the rule measures: a number of events or distinct values, or a sum." }
        events: { type: array, items: { $ref: "#/components/schemas/EventId" } }
        events_omitted: { type: integer, description: Number of additional events not listed. }
    AlarmPage:
      type: object
      required: [next, oldest, dropped, alarms]
      properties:
        next: { type: integer, description: Pass it as `after` for the next page. }
        oldest: { type: integer, description: Ordinal of the oldest retained alarm. }
        dropped: { type: integer, description: Number of alarms no longer retained. }
        gone:
          type: array
          description: >-
            Ordinals of the alarms dropped since the given `dropped` value, in the order they were dropped. Absent if not requested, if the
            page contains alarms, or if this replica no longer knows them.
          items: { type: integer }
        alarms:
          type: array
          items:
            type: object
            required: [ordinal, alarm]
            properties:
              ordinal: { type: integer }
              alarm: { $ref: "#/components/schemas/Alarm" }
    Change:
      type: object
      description: An operator decision.
      required: [number, time, decided_at, operator, kind, epoch, changes]
      properties:
        number: { type: integer }
        time: { type: string, format: date-time, description: The time that the replicas agreed on. }
        decided_at: { type: string, format: date-time, description: "When it was signed, by the operator's clock." }
        operator: { type: string, description: Who signed it; `CONSOLE/PERSON` for a console user. }
        kind: { type: string, examples: [domain, rules, outputs, people, alarms, commands] }
        epoch: { type: integer, description: The epoch in which it applies. }
        changes: { type: array, items: { type: string } }
        details: { $ref: "#/components/schemas/ChangeDetails" }
        proof:
          type: object
          description: The operator's signature. Absent at feature level 1, and for commands of rules.
          required: [digest, text_sha256, signature]
          properties:
            digest: { type: string, description: SHA-256 of the signed decision. }
            text_sha256: { type: string }
            signature: { type: string, description: Ed25519 in base64. }
    Stream:
      type: object
      required: [edge, class, incarnation, delivered, durable, waiting, chain]
      properties:
        edge: { type: string }
        class: { type: integer, description: 0 for bulk and 1 for urgent. }
        incarnation: { $ref: "#/components/schemas/Incarnation" }
        delivered: { type: integer, description: All batches up to this sequence number are delivered. }
        durable: { type: integer, description: All batches up to this sequence number are delivered and on disk. }
        waiting: { type: integer, description: Number of undelivered batches in the edge's spool. }
        chain:
          type: array
          description: Chained digests of the latest batches. If a digest matches on two replicas, so do all earlier batches.
          items:
            type: object
            required: [seq, digest]
            properties:
              seq: { type: integer }
              digest: { type: string }
    Features:
      type: object
      required: [supported_level, feature_level, epoch, peers, states]
      properties:
        supported_level: { type: integer, minimum: 2, description: The highest feature level that the core's program supports. }
        feature_level: { type: integer, minimum: 1, description: The active feature level in the core's current epoch. }
        epoch: { type: integer, minimum: 1 }
        peers:
          description: The nodes that are connected to this core.
          type: array
          items:
            type: object
            required: [id, supported_level]
            properties:
              id: { type: string }
              supported_level:
                type: integer
                minimum: 1
                description: The highest level that both support. For a paired edge, the lower level of its two machines.
              missing_machine: { type: integer, enum: [1, 2], description: The machine of a paired edge that is not connected. }
        states:
          description: |
            Digests of the replicated state in this epoch, oldest first: the last 8 checkpoints, and the last 8 states that the core
            hashed because it was idle during a request. Correct cores report the same `digest` for the same `epoch` and `chain`.
          type: array
          items:
            type: object
            required: [batches, chain, digest]
            properties:
              batches: { type: integer, description: "The number of ordered batches; for a checkpoint, rounded down to its interval." }
              chain: { type: string, description: "The chained digest of the total order in hex, which identifies the cut." }
              digest: { type: string, description: The SHA-256 of the state in hex. }
    Status:
      type: object
      required: [node_id, version, process_id, start_counter, epoch, vote_log, rules_digest, alarms, alarms_changing, events_delivered, journal_bytes,
        warnings, edge_troubles, streams, peers, reasons, evidence, gaps, outputs, time, journal_limit_bytes, disk_free_bytes, disk_bytes]
      properties:
        node_id: { type: string }
        version: { type: string }
        process_id: { type: integer }
        start_counter: { type: integer, description: Number of times the replica was started with this data directory. }
        epoch: { type: integer }
        vote_log: { type: string, enum: [ok, lost, checking], description: The state of the replica's own votes. }
        rules_digest: { type: string, description: SHA-256 of the rules in hex. }
        alarms: { type: integer, description: Total number of alarms raised. }
        alarms_changing: { type: integer, description: Number of alarms with events not yet included in a revision. }
        events_delivered: { type: integer, description: Events since the process started or the epoch began. }
        journal_bytes: { type: integer }
        disk_trouble: { type: string, description: Why the disk cannot accept new data. Absent if healthy. }
        archive_trouble: { type: string, description: Why new events are not searchable on this replica. Absent if healthy. }
        order_trouble: { type: string, description: Why correlation receives no events. Absent if healthy. }
        agreement_trouble: { type: string, description: Why the replicas cannot reach consensus on new events. Absent if healthy. }
        stream_troubles: { type: array, items: { type: string }, description: Stalled streams whose edges have more data. }
        warnings: { type: array, items: { type: string }, description: Problems to fix before another replica fails. }
        edge_troubles:
          type: array
          description: Edges that report a failure to enforce blocks.
          items:
            type: object
            required: [edge, reason]
            properties:
              edge: { type: string }
              reason: { type: string }
        streams: { type: array, items: { $ref: "#/components/schemas/Stream" } }
        peers:
          type: array
          items:
            type: object
            required: [id, role, up]
            properties:
              id: { type: string }
              role: { type: string }
              up: { type: boolean }
        reasons:
          type: array
          description: Counts of rejections, drops and detections since the process started, by reason.
          items:
            type: object
            required: [reason, count]
            properties:
              reason: { type: string }
              count: { type: integer }
        evidence:
          type: array
          description: Each entry is a pair of conflicting statements from one node.
          items:
            type: object
            required: [number, kind, against, instance, first, second]
            properties:
              number: { type: integer }
              kind: { type: string }
              against: { type: string }
              instance: { type: string, description: "Edge, incarnation and sequence number." }
              first: { type: string }
              second: { type: string }
        gaps:
          type: array
          description: Batches that this replica skipped by loading a checkpoint since the process started.
          items:
            type: object
            required: [edge, class, incarnation, from, to]
            properties:
              edge: { type: string }
              class: { type: integer }
              incarnation: { type: integer }
              from: { type: integer }
              to: { type: integer }
        members:
          type: array
          description: >-
            The members that help this replica with correlation, and those rejected in the last 30 s because their key is not in
            members.yaml. The ID of a rejected member is unverified and may be empty.
          items:
            type: object
            required: [id, address, load, batches]
            properties:
              id: { type: string }
              address: { type: string }
              trouble: { type: string, description: Why the member is currently unavailable. }
              load: { type: integer, description: In percent. }
              batches: { type: integer, description: Number of batches that it matched against the rules. }
        outputs:
          type: array
          items:
            type: object
            required: [name, gateway, position, lag_events, records, refused, paused]
            properties:
              name: { type: string }
              gateway: { type: string }
              position: { type: integer, description: Everything up to this feed position has been written. }
              lag_events: { type: integer }
              records: { type: integer }
              refused: { type: integer }
              trouble: { type: string }
              waiting_since: { type: string, format: date-time }
              stands_seconds: { type: integer, description: How long the output has been stalled with records pending. }
              gateway_is_linked: { type: boolean }
              paused: { type: boolean }
        time: { type: string, format: date-time }
        journal_limit_bytes: { type: integer }
        disk_free_bytes: { type: integer }
        disk_bytes: { type: integer }
