# Generated from src/Contracts/Api. Regenerate with: MASSIF_REWRITE=1 ./massif test OpenApiTests
openapi: 3.1.0
info:
  title: API of a Massif core
  version: "1"
  summary: Events, alarms and status of one core.
  description: |
    Each core serves this API over HTTPS (TLS 1.3). Clients authenticate with the certificate of an operator or a core.

    A response comes from one core, and up to f cores may be Byzantine. For a trustworthy result, query all cores and accept what
    f + 1 of them return identically. See api.md for examples with curl, and for the read limits of restricted operators.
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
      description: 'A cursor from one core is valid on all others, and across restarts. To continue, pass `next` as `from`.
        An empty page can have `more: true` if the core reached the scan limit for one request without finding a match.'
      parameters:
      - name: from
        in: query
        required: false
        description: 'The starting point: a cursor, an RFC 3339 time (compared with the agreed time), `beginning` or `now`.'
        schema:
          type: string
          default: now
      - name: what
        in: query
        required: false
        description: The kind of items.
        schema:
          type: string
          enum: [events, alarms, changes]
          default: events
      - name: where
        in: query
        required: false
        description: An event filter in the rule language (docs/detect/rules.md).
        schema:
          type: string
          maxLength: 4096
      - name: limit
        in: query
        required: false
        description: Maximum number of items. With 0, the response only resolves `from` to a cursor.
        schema:
          type: integer
          minimum: 0
          maximum: 10000
          default: 100
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/FeedPage'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/stream/feed:
    get:
      operationId: followFeed
      summary: Follow the feed
      description: "An endless stream of server-sent events. The core sends as fast as the client reads, skips nothing, and
        closes the connection if the client reads nothing for 10 s. The `id` of each message is the cursor that follows it;
        to resume, pass it as `from`. The message type determines the schema of its data: `event` (EventRecord), `alarm` (AlarmRecord),
        `change` (PastDecision) or `gap` (FeedGap). After each second without an item, a message with only an `id` reports
        the core's progress."
      parameters:
      - name: from
        in: query
        required: false
        description: 'The starting point: a cursor, an RFC 3339 time (compared with the agreed time), `beginning` or `now`.'
        schema:
          type: string
          default: now
      - name: what
        in: query
        required: false
        description: The kind of items.
        schema:
          type: string
          enum: [events, alarms, changes]
          default: events
      - name: where
        in: query
        required: false
        description: An event filter in the rule language (docs/detect/rules.md).
        schema:
          type: string
          maxLength: 4096
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            text/event-stream: {}
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/batches/{edge}/{incarnation}:
    get:
      operationId: getBatches
      summary: Get whole batches for archiving or auditing
      description: Each batch consists of its sequence number (8 bytes), its compressed and uncompressed lengths (4 bytes
        each), and its data (one LZ4 block, or uncompressed if the two lengths are equal). Numbers are little- endian. The
        response ends at the first batch that this core does not have.
      parameters:
      - name: edge
        in: path
        required: true
        description: ID of the edge.
        schema:
          type: string
      - name: incarnation
        in: path
        required: true
        description: Incarnation of the edge's spool.
        schema:
          type: integer
          minimum: 0
      - name: after
        in: query
        required: false
        description: Start after this sequence number.
        schema:
          type: integer
          minimum: 0
          default: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/octet-stream: {}
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/events/{edge}/{incarnation}/{seq}/{index}:
    get:
      operationId: getEvent
      summary: Get one event by ID
      parameters:
      - name: edge
        in: path
        required: true
        description: ID of the edge.
        schema:
          type: string
      - name: incarnation
        in: path
        required: true
        description: Incarnation of the edge's spool.
        schema:
          type: integer
          minimum: 0
      - name: seq
        in: path
        required: true
        description: Sequence number of the batch.
        schema:
          type: integer
          minimum: 0
      - name: index
        in: path
        required: true
        description: Index in the batch.
        schema:
          type: integer
          minimum: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EventRecord'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/holds:
    get:
      operationId: listHolds
      summary: List the legal holds
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/HoldsResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/feed/head:
    get:
      operationId: getFeedHead
      summary: Get the last position of the feed on this core
      description: Before a core deletes events, it compares its own position with those of the others.
      parameters:
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/FeedHead'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/archive:
    get:
      operationId: readArchive
      summary: Get the searchable range
      description: Returns 404 if the core keeps no archive.
      parameters:
      - name: shares
        in: query
        required: false
        description: The number of shares in `cuts`.
        schema:
          type: integer
          minimum: 1
          maximum: 1024
      - name: since
        in: query
        required: false
        description: The RFC 3339 start of the search's time range.
        schema:
          type: string
      - name: until
        in: query
        required: false
        description: Its end.
        schema:
          type: string
      - name: clock
        in: query
        required: false
        description: Its clock.
        schema:
          type: string
          enum: [arrival, event]
      - name: include
        in: query
        required: false
        description: A member of the response that is otherwise left out.
        schema:
          type: string
          enum: [withheld]
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ArchiveResponse'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/search:
    get:
      operationId: search
      summary: Search the archive
      description: All cores that have the positions `first` to `last` return byte-identical responses; others return 409.
        A search without `slice` times out after 30 s with 422, and 500 means that stored events cannot be read. Each client
        can run 16 searches at a time, 6 for each user, and further searches wait. A core's certificate cannot search.
      parameters:
      - name: first
        in: query
        required: true
        description: First feed position to search. Must not be less than `first` in `/v1/archive`.
        schema:
          type: integer
          minimum: 1
      - name: last
        in: query
        required: true
        description: Last feed position to search. Must not be greater than `last` in `/v1/archive`.
        schema:
          type: integer
          minimum: 1
      - name: channels
        in: query
        required: false
        description: First positions for individual channels, such as `debug:8000,payments:1`.
        schema:
          type: string
      - name: where
        in: query
        required: false
        description: An event filter in the rule language (docs/detect/rules.md).
        schema:
          type: string
          maxLength: 4096
      - name: since
        in: query
        required: false
        description: Only events at or after this RFC 3339 time, on `clock`.
        schema:
          type: string
      - name: until
        in: query
        required: false
        description: Only events before this time.
        schema:
          type: string
      - name: result
        in: query
        required: false
        description: '`events` returns the matching events; `count` their number; `values` the values of `field`, most frequent
          first; `times` the number of events per `step`; and `rows` the result of `sql`. `table` returns the result of `stages`,
          and `fields` the fields that the events have.'
        schema:
          type: string
          enum: [events, count, values, times, rows, table, fields]
          default: events
      - name: field
        in: query
        required: false
        description: ECS name of the field for `values`, or `labels.NAME`.
        schema:
          type: string
      - name: step
        in: query
        required: false
        description: Length of an interval for `times`, in seconds.
        schema:
          type: integer
          minimum: 0
      - name: sql
        in: query
        required: false
        description: One SELECT on the table `events`. Each field is a column, with `_` in place of dots.
        schema:
          type: string
          maxLength: 4096
      - name: order
        in: query
        required: false
        description: Sort order of the events.
        schema:
          type: string
          enum: [oldest, newest]
          default: oldest
      - name: from
        in: query
        required: false
        description: The `next` value of the previous page.
        schema:
          type: string
      - name: limit
        in: query
        required: false
        description: Maximum number of events, values or rows.
        schema:
          type: integer
          minimum: 1
          maximum: 10000
          default: 100
      - name: split_by
        in: query
        required: false
        description: A field by whose `limit` most frequent values `times` are split.
        schema:
          type: string
          maxLength: 300
      - name: sort_by
        in: query
        required: false
        description: A field by which `events` are sorted, descending if `order` is `newest`. Events without it come last,
          and there is no next page.
        schema:
          type: string
          maxLength: 300
      - name: accuracy
        in: query
        required: false
        description: '`exact`, the default, fails above 1,000,000 distinct values. `bounded` counts only the likely top values
          if there are more than 50,000; see `uncounted_max`. Ignored at feature level 1.'
        schema:
          type: string
          enum: [exact, bounded]
      - name: intel
        in: query
        required: false
        description: The version of the indicator lists that `listed_in` must use. A core with another one returns 409.
        schema:
          type: integer
          minimum: 0
      - name: stages
        in: query
        required: false
        description: The stages for `table`, such as `stats count() by host.name | head 5` (docs/detect/stages.md).
        schema:
          type: string
          maxLength: 4096
      - name: now
        in: query
        required: false
        description: The RFC 3339 time that `now()` returns in stages, and that `now-15m` counts from.
        schema:
          type: string
      - name: assets
        in: query
        required: false
        description: The revision of the assets that `lookup` must use. A core with another one returns 409.
        schema:
          type: integer
          minimum: 0
      - name: sample
        in: query
        required: false
        description: 'The number of the newest events that `fields` reads. Default: all.'
        schema:
          type: integer
          minimum: 1
          maximum: 100000
      - name: slice
        in: query
        required: false
        description: Lifts the time limit (docs/internals/protocols/slices.md). `all` returns the ordinary response, and positions
          such as `100-199` return their `part`. While it works, the core sends status 200 and a line feed every second. A
          later error is a JSON array of its status and its text.
        schema:
          type: string
          maxLength: 40
      - name: pass
        in: query
        required: false
        description: What a slice counts in a further pass, in base64url.
        schema:
          type: string
          maxLength: 8192
      - name: search_id
        in: query
        required: false
        description: A random number that the slices of one search share, so that they get one audit record.
        schema:
          type: integer
          minimum: 0
      - name: clock
        in: query
        required: false
        description: The clock of `since`, `until`, `times` and the order of events. `event` is `@timestamp`, or the arrival
          if that lies in the future. It is the default from feature level 5. At lower levels, events are always in the order
          of `arrival`.
        schema:
          type: string
          enum: [arrival, event]
      - name: zone
        in: query
        required: false
        description: 'The time zone of days, weeks and times without one, in minutes joined by underscores: the offset from
          UTC, then each change since 1970 and the offset after it, as in `60_29579100_120`.'
        schema:
          type: string
          maxLength: 8192
      - name: tables
        in: query
        required: false
        description: 'The tables that `lookup` must use, as `NAME:REVISION`, separated by commas. A core that lacks one returns
          409. Default: the current ones.'
        schema:
          type: string
          maxLength: 4096
      - name: purpose
        in: query
        required: false
        description: With `erasure`, each result has its ID, its arrival, its channel, `massif.position` and, from feature
          level 5, `event`. The audit record omits `where`. Requires the role admin, and `result=events` without `sort_by`.
        schema:
          type: string
          enum: [erasure]
      - name: expired
        in: query
        required: false
        description: 'Positions to leave out, in the format of `expired` in `/v1/archive`. A core with further holes returns
          409. Default: each core searches what it has.'
        schema:
          type: string
          maxLength: 24576
      - name: within
        in: query
        required: false
        description: 'Narrows a slice to the event times that can still change a page: the first and the last in nanoseconds
          since 1970, joined by an underscore. Requires feature level 5.'
        schema:
          type: string
          maxLength: 41
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SearchResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "422":
          $ref: '#/components/responses/Error'
        "500":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/search/merge:
    post:
      operationId: mergeSearch
      summary: Merge the slices of a SQL search
      description: Takes the parameters of a search with `result=rows`, and reads the body instead of events. With `slice=all`
        it returns the rows of the statement, and with positions one `part` for all those in the body.
      parameters:
      - name: first
        in: query
        required: true
        description: First feed position to search. Must not be less than `first` in `/v1/archive`.
        schema:
          type: integer
          minimum: 1
      - name: last
        in: query
        required: true
        description: Last feed position to search. Must not be greater than `last` in `/v1/archive`.
        schema:
          type: integer
          minimum: 1
      - name: channels
        in: query
        required: false
        description: First positions for individual channels, such as `debug:8000,payments:1`.
        schema:
          type: string
      - name: where
        in: query
        required: false
        description: An event filter in the rule language (docs/detect/rules.md).
        schema:
          type: string
          maxLength: 4096
      - name: since
        in: query
        required: false
        description: Only events at or after this RFC 3339 time, on `clock`.
        schema:
          type: string
      - name: until
        in: query
        required: false
        description: Only events before this time.
        schema:
          type: string
      - name: result
        in: query
        required: false
        description: '`events` returns the matching events; `count` their number; `values` the values of `field`, most frequent
          first; `times` the number of events per `step`; and `rows` the result of `sql`. `table` returns the result of `stages`,
          and `fields` the fields that the events have.'
        schema:
          type: string
          enum: [events, count, values, times, rows, table, fields]
          default: events
      - name: field
        in: query
        required: false
        description: ECS name of the field for `values`, or `labels.NAME`.
        schema:
          type: string
      - name: step
        in: query
        required: false
        description: Length of an interval for `times`, in seconds.
        schema:
          type: integer
          minimum: 0
      - name: sql
        in: query
        required: false
        description: One SELECT on the table `events`. Each field is a column, with `_` in place of dots.
        schema:
          type: string
          maxLength: 4096
      - name: order
        in: query
        required: false
        description: Sort order of the events.
        schema:
          type: string
          enum: [oldest, newest]
          default: oldest
      - name: from
        in: query
        required: false
        description: The `next` value of the previous page.
        schema:
          type: string
      - name: limit
        in: query
        required: false
        description: Maximum number of events, values or rows.
        schema:
          type: integer
          minimum: 1
          maximum: 10000
          default: 100
      - name: split_by
        in: query
        required: false
        description: A field by whose `limit` most frequent values `times` are split.
        schema:
          type: string
          maxLength: 300
      - name: sort_by
        in: query
        required: false
        description: A field by which `events` are sorted, descending if `order` is `newest`. Events without it come last,
          and there is no next page.
        schema:
          type: string
          maxLength: 300
      - name: accuracy
        in: query
        required: false
        description: '`exact`, the default, fails above 1,000,000 distinct values. `bounded` counts only the likely top values
          if there are more than 50,000; see `uncounted_max`. Ignored at feature level 1.'
        schema:
          type: string
          enum: [exact, bounded]
      - name: intel
        in: query
        required: false
        description: The version of the indicator lists that `listed_in` must use. A core with another one returns 409.
        schema:
          type: integer
          minimum: 0
      - name: stages
        in: query
        required: false
        description: The stages for `table`, such as `stats count() by host.name | head 5` (docs/detect/stages.md).
        schema:
          type: string
          maxLength: 4096
      - name: now
        in: query
        required: false
        description: The RFC 3339 time that `now()` returns in stages, and that `now-15m` counts from.
        schema:
          type: string
      - name: assets
        in: query
        required: false
        description: The revision of the assets that `lookup` must use. A core with another one returns 409.
        schema:
          type: integer
          minimum: 0
      - name: sample
        in: query
        required: false
        description: 'The number of the newest events that `fields` reads. Default: all.'
        schema:
          type: integer
          minimum: 1
          maximum: 100000
      - name: slice
        in: query
        required: false
        description: Lifts the time limit (docs/internals/protocols/slices.md). `all` returns the ordinary response, and positions
          such as `100-199` return their `part`. While it works, the core sends status 200 and a line feed every second. A
          later error is a JSON array of its status and its text.
        schema:
          type: string
          maxLength: 40
      - name: pass
        in: query
        required: false
        description: What a slice counts in a further pass, in base64url.
        schema:
          type: string
          maxLength: 8192
      - name: search_id
        in: query
        required: false
        description: A random number that the slices of one search share, so that they get one audit record.
        schema:
          type: integer
          minimum: 0
      - name: clock
        in: query
        required: false
        description: The clock of `since`, `until`, `times` and the order of events. `event` is `@timestamp`, or the arrival
          if that lies in the future. It is the default from feature level 5. At lower levels, events are always in the order
          of `arrival`.
        schema:
          type: string
          enum: [arrival, event]
      - name: zone
        in: query
        required: false
        description: 'The time zone of days, weeks and times without one, in minutes joined by underscores: the offset from
          UTC, then each change since 1970 and the offset after it, as in `60_29579100_120`.'
        schema:
          type: string
          maxLength: 8192
      - name: tables
        in: query
        required: false
        description: 'The tables that `lookup` must use, as `NAME:REVISION`, separated by commas. A core that lacks one returns
          409. Default: the current ones.'
        schema:
          type: string
          maxLength: 4096
      - name: purpose
        in: query
        required: false
        description: With `erasure`, each result has its ID, its arrival, its channel, `massif.position` and, from feature
          level 5, `event`. The audit record omits `where`. Requires the role admin, and `result=events` without `sort_by`.
        schema:
          type: string
          enum: [erasure]
      - name: expired
        in: query
        required: false
        description: 'Positions to leave out, in the format of `expired` in `/v1/archive`. A core with further holes returns
          409. Default: each core searches what it has.'
        schema:
          type: string
          maxLength: 24576
      - name: within
        in: query
        required: false
        description: 'Narrows a slice to the event times that can still change a page: the first and the last in nanoseconds
          since 1970, joined by an underscore. Requires feature level 5.'
        schema:
          type: string
          maxLength: 41
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      requestBody:
        required: true
        description: The rows in the parts of its slices, oldest first, at most 8 MiB.
        content:
          application/octet-stream: {}
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SearchResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "422":
          $ref: '#/components/responses/Error'
        "500":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/archive/copy:
    get:
      operationId: copyArchive
      summary: Copy batches from the archive
      description: Returns the newest batches of a range, about 2 MiB at a time, for back-fill and backups (docs/internals/archive-repair.md).
        Returns 404 if the archive lacks the position `last`, and 503 if it has not reached it yet.
      parameters:
      - name: first
        in: query
        required: true
        description: The first position.
        schema:
          type: integer
          minimum: 1
      - name: last
        in: query
        required: true
        description: The last position.
        schema:
          type: integer
          minimum: 1
      - name: only
        in: query
        required: false
        description: Only the events of this channel.
        schema:
          type: string
          maxLength: 64
      - name: except
        in: query
        required: false
        description: All events except those of these channels, separated by commas.
        schema:
          type: string
          maxLength: 16384
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/octet-stream: {}
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "500":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/archive/losses:
    get:
      operationId: listLosses
      summary: List the history that this core lacks
      description: Leaves out what has been written off. Returns 404 if the core keeps no archive.
      parameters:
      - name: tenants
        in: query
        required: false
        description: With `own`, the provider gets those of the tenant default alone, not those of all.
        schema:
          type: string
          enum: [own]
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/LossesResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/cold/objects:
    get:
      operationId: listColdObjects
      summary: List this core's cold objects
      parameters:
      - name: last
        in: query
        required: true
        description: Only those that end at or before this position.
        schema:
          type: integer
          minimum: 0
      - name: channel
        in: query
        required: false
        description: 'A channel with its own files. Default: the other channels.'
        schema:
          type: string
          maxLength: 64
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ColdListResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/cold/offload:
    post:
      operationId: offloadArchive
      summary: Move the archive to the cold tier
      description: Without `position`, the archive pauses for up to 5 s, so that all cores can be given a position that none
        has passed. Repeat the request with that position to follow the progress.
      parameters:
      - name: position
        in: query
        required: false
        description: The last position to move.
        schema:
          type: integer
          minimum: 0
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: Empty.
        content:
          application/octet-stream: {}
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/OffloadResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/cold/confirm:
    post:
      operationId: confirmColdObjects
      summary: Compare the cold catalog with the store
      description: The first request with a `run` starts a comparison of every object with a listing of the store, after the
        one that is under way. Repeat the request until `is_done` is true.
      parameters:
      - name: run
        in: query
        required: true
        description: A random ID.
        schema:
          type: string
          maxLength: 32
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: Empty.
        content:
          application/octet-stream: {}
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ColdConfirmResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/restore/cold:
    post:
      operationId: restoreColdObjects
      summary: Fill gaps of a restored archive with cold objects
      parameters:
      - name: lost
        in: query
        required: false
        description: Whether they are listed as damaged, or leave gaps that the backup's events can fill.
        schema:
          type: string
          enum: [damaged, gap]
          default: damaged
      - name: from
        in: query
        required: false
        description: Where the entries were found. The core signs those from the store, which no seal covers.
        schema:
          type: string
          enum: [backup, store]
          default: backup
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      requestBody:
        required: true
        description: Entries of /v1/cold/objects, one per line.
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: Accepted.
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/archive/usage:
    get:
      operationId: getArchiveUsage
      summary: List the retention and the size of each channel on this core
      description: Returns 404 if the core has no open archive.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/UsageResponse'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/archive/preview:
    post:
      operationId: previewArchive
      summary: Try a description's retention and cold store
      description: The core deletes nothing. It writes and deletes a test object in a store that is new to it; under an approval
        rule, only if the description has all signatures.
      parameters:
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: The text of the description.
        content:
          application/octet-stream: {}
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ArchivePreview'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/cold/scan:
    post:
      operationId: scanColdStore
      summary: List the objects in this core's cold store
      description: Each request with the same `id` returns the next page, which may be empty. Another `id` ends the scan.
      parameters:
      - name: id
        in: query
        required: true
        description: Chosen by the client.
        schema:
          type: string
          maxLength: 64
      - name: since
        in: query
        required: true
        description: Only objects whose last batch was ordered since this time, in seconds since 1970 UTC.
        schema:
          type: integer
          minimum: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      requestBody:
        required: true
        description: Signature keys in base64, one per line. Other signatures cannot crowd out theirs.
        content:
          application/octet-stream: {}
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ColdScanResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/cold/descriptions:
    post:
      operationId: readColdDescriptions
      summary: Get the descriptions in this core's cold store that follow one
      parameters:
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: The text of a description.
        content:
          application/octet-stream: {}
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ChainResponse'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/cold/erasures:
    get:
      operationId: readColdErasures
      summary: Get the records of erasures in this core's cold store
      parameters:
      - name: since
        in: query
        required: true
        description: Only erasures since this agreed time, in seconds since 1970 UTC.
        schema:
          type: integer
          minimum: 0
      - name: after
        in: query
        required: false
        description: The `next` of the previous page.
        schema:
          type: string
          maxLength: 2048
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ColdErasuresResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/cold/adopt:
    post:
      operationId: adoptColdObjects
      summary: Fill gaps with cold objects that f + 1 cores have signed
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      requestBody:
        required: true
        description: A JSON array of up to 64 objects, as in /v1/cold/scan.
        content:
          application/octet-stream: {}
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ColdVerdicts'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/cold/events:
    post:
      operationId: adoptColdEvents
      summary: Fill gaps with events that the ledger's seals confirm
      parameters:
      - name: first
        in: query
        required: true
        description: The first position.
        schema:
          type: integer
          minimum: 1
      - name: last
        in: query
        required: true
        description: The last position.
        schema:
          type: integer
          minimum: 1
      - name: only
        in: query
        required: false
        description: Only the events of this channel.
        schema:
          type: string
          maxLength: 64
      - name: except
        in: query
        required: false
        description: All events except those of these channels, separated by commas.
        schema:
          type: string
          maxLength: 16384
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      requestBody:
        required: true
        description: Batches, in the format of /v1/archive/copy.
        content:
          application/octet-stream: {}
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ColdVerdicts'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/archive/write-offs:
    get:
      operationId: listWriteOffs
      summary: List the losses that were written off
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/WriteOffsResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/ledger:
    get:
      operationId: getLedger
      summary: Get the status of this core's copy of the ledger
      parameters:
      - name: seal
        in: query
        required: false
        description: Wait up to half a second for a checkpoint of at least this size. From feature level 4, the open block
          closes early if f + 1 cores get this request.
        schema:
          type: integer
          minimum: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/LedgerReport'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/ledger/checkpoint:
    get:
      operationId: getCheckpoint
      summary: Get a checkpoint of the ledger
      description: A signed note (c2sp.org/tlog-checkpoint) with this core's log signature and cosignature. Do not trust it
        until f + 1 cores have cosigned the same size and root.
      parameters:
      - name: size
        in: query
        required: false
        description: A tree size whose last leaf is a seal. The default is the newest.
        schema:
          type: integer
          minimum: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            text/plain; charset=utf-8: {}
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/ledger/tile/{path}:
    get:
      operationId: getTile
      summary: Get a tile or an entry bundle of the ledger
      description: The paths and contents are those of c2sp.org/tlog-tiles. Leaves contain no personal data. A tile is immutable
        only within one origin.
      parameters:
      - name: path
        in: path
        required: true
        description: The level and index, such as `0/x001/234` or `entries/000.p/17`.
        schema:
          type: string
          maxLength: 64
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/octet-stream: {}
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/ledger/bodies:
    get:
      operationId: getLedgerBodies
      summary: Get the bodies of ledger entries
      description: Each body consists of the index of its leaf (8 bytes), the length of the rest (4 bytes), both little-endian,
        a salt of 16 bytes, and the data. The response ends with the entry bundle, or at about 2 MiB. A reader who is restricted
        to channels gets only the events of those channels.
      parameters:
      - name: first
        in: query
        required: false
        description: The index of the first leaf.
        schema:
          type: integer
          minimum: 0
          default: 0
      - name: what
        in: query
        required: false
        description: The bodies of the seals, or those of all other leaves.
        schema:
          type: string
          enum: [entries, seals]
          default: entries
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/octet-stream: {}
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/cold/seals:
    get:
      operationId: listColdSeals
      summary: List this core's cold objects with seals
      parameters:
      - name: first
        in: query
        required: true
        description: The first bundle.
        schema:
          type: integer
          minimum: 0
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ColdSealsResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/ledger/proof:
    get:
      operationId: getProof
      summary: Get the proof of an alarm or an event
      description: A proof (c2sp.org/tlog-proof) whose checkpoint has only this core's signatures. Append those of other cores.
      parameters:
      - name: id
        in: query
        required: true
        description: The full ID of an alarm or an event. A tenant can also give the index of one of its decisions.
        schema:
          type: string
          maxLength: 160
      - name: size
        in: query
        required: false
        description: The size of the checkpoint. The default is the newest.
        schema:
          type: integer
          minimum: 0
      - name: form
        in: query
        required: false
        description: What the proof of an event without its own entry contains. The default is the batch.
        schema:
          type: string
          enum: [batch, statement]
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            text/plain; charset=utf-8: {}
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/ledger/holders:
    get:
      operationId: getLedgerHolders
      summary: Get the last report of each holder of the ledger
      description: Each report is signed by its holder, and contains its newest endorsements.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/HolderReports'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/ledger/quotas:
    get:
      operationId: getLedgerQuotas
      summary: Get the quotas of the ledger, and who has used them up
      parameters:
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/LedgerQuotaReport'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/ledger/endorsements:
    post:
      operationId: endorseLedger
      summary: Submit the report of a holder, with its endorsements
      description: Only a holder may call it. The report replaces the previous one of that holder.
      parameters:
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: The signed report, of at most 128 KiB.
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: Accepted.
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/ledger/entries:
    get:
      operationId: findLedgerEntries
      summary: Find the ledger entries of an alarm or an event
      parameters:
      - name: id
        in: query
        required: true
        description: The full ID of an alarm or an event.
        schema:
          type: string
          maxLength: 160
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/LedgerEntries'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/ledger/decisions:
    get:
      operationId: findLedgerDecisions
      summary: Find the ledger entries of a tenant's decisions
      description: For tenants, which cannot read tiles. It examines a limited number of entries from the start on.
      parameters:
      - name: kind
        in: query
        required: true
        description: Their kind, such as `incidents`.
        schema:
          type: string
          maxLength: 32
      - name: first
        in: query
        required: false
        description: Start at this index.
        schema:
          type: integer
          minimum: 0
          default: 0
      - name: since
        in: query
        required: false
        description: Start at this agreed time, in seconds since 1970 UTC.
        schema:
          type: integer
          minimum: 0
          default: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/LedgerEntries'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/ledger/records:
    get:
      operationId: listLedgerRecords
      summary: List a tenant's audit records, or its entries that have a value
      description: Requires the role admin. It examines a limited number of entries, and the audit only counts it. A key of
        the tenant does not see who of the provider has read the tenant's data, or what.
      parameters:
      - name: size
        in: query
        required: true
        description: The size of the checkpoint before which they are.
        schema:
          type: integer
          minimum: 0
      - name: first
        in: query
        required: false
        description: Start at this index.
        schema:
          type: integer
          minimum: 0
          default: 0
      - name: values
        in: query
        required: false
        description: Values, one on each line. Selects the audit records whose query has one of them as a whole, and such
          alarms, decisions and changes.
        schema:
          type: string
          maxLength: 2048
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/LedgerRecords'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/cold/keys:
    get:
      operationId: getColdKeys
      summary: Get this core's cold keys
      description: Other cores may request them too, and get only those that the description names.
      parameters:
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ColdKeyList'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
    post:
      operationId: addColdKeys
      summary: Give cold keys to this core
      description: The core stores them and can read their objects. The description decides which key encrypts new ones.
      parameters:
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: JSON, like the response of GET.
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: Accepted.
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/erasures:
    get:
      operationId: listErasures
      summary: List the recent erasures of events
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ErasuresResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/evidence:
    get:
      operationId: listEvidence
      summary: List the records in resilient storage
      parameters:
      - name: before
        in: query
        required: false
        description: Only records with a lower number.
        schema:
          type: integer
          minimum: 0
      - name: match
        in: query
        required: false
        description: Only records with this label or subject, or whose ID starts with it.
        schema:
          type: string
          maxLength: 64
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EvidencePage'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/evidence/status:
    get:
      operationId: getEvidenceStatus
      summary: Get the usage and health of resilient storage
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EvidenceStatus'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/evidence/records/{id}:
    get:
      operationId: getEvidenceRecord
      summary: Get a record with its manifest
      parameters:
      - name: id
        in: path
        required: true
        description: Its full ID.
        schema:
          type: string
          maxLength: 32
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EvidenceRecord'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/evidence/risk:
    get:
      operationId: getEvidenceRisk
      summary: Count the records that depend on some cores
      parameters:
      - name: without
        in: query
        required: false
        description: Their IDs, separated by commas.
        schema:
          type: string
          default: ""
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EvidenceRisk'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/evidence/records/{id}/piece:
    get:
      operationId: getEvidencePiece
      summary: Get this core's piece of an encrypted record
      description: An operator needs a read decision for the record from the last hour. While the record is being recoded,
        the response has several piece files, one after the other.
      parameters:
      - name: id
        in: path
        required: true
        description: Its full ID.
        schema:
          type: string
          maxLength: 32
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/octet-stream: {}
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/backup/piece:
    get:
      operationId: getBackupPiece
      summary: Get this core's piece of a kept record for a backup
      parameters:
      - name: id
        in: query
        required: true
        description: Its full ID.
        schema:
          type: string
          maxLength: 32
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/octet-stream: {}
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/status:
    get:
      operationId: getStatus
      summary: Get the status of this core
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReplicaReport'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/features:
    get:
      operationId: getFeatures
      summary: Get the feature levels and state digests of this core
      description: Release 0.1.0 returns 404, which means that the core supports only level 1.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CoreFeatures'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/paths:
    get:
      operationId: getPaths
      summary: Get what the edges have reported to this core about their paths
      description: There are no reports at feature level 1. Release 0.1.0 returns 404.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PathsResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/streams:
    get:
      operationId: getStreams
      summary: Get the core's progress in each edge's stream
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/StreamsResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/processes:
    get:
      operationId: listProcesses
      summary: Count the cases of each process
      description: The counts change with every event. If no f + 1 responses are identical, a client should use the median
        of each count over at least 2f + 1 cores.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ProcessesResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/custody:
    get:
      operationId: getCustody
      summary: Get the state of the shared key
      description: The values of answers are empty. There is no key at feature level 1.
      parameters:
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CustodyState'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/custody/answers:
    get:
      operationId: getCustodyAnswers
      summary: Get the custodians' sealed answers to a read
      parameters:
      - name: id
        in: query
        required: true
        description: The ID of its request.
        schema:
          type: string
          maxLength: 128
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CustodyAnswers'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/alarms:
    get:
      operationId: listAlarms
      summary: List the alarms that this core retains
      parameters:
      - name: after
        in: query
        required: false
        description: Start after this ordinal.
        schema:
          type: integer
          minimum: 0
          default: 0
      - name: limit
        in: query
        required: false
        description: Maximum number of alarms.
        schema:
          type: integer
          minimum: 0
          default: 100
      - name: dropped
        in: query
        required: false
        description: The `dropped` value of an earlier response. The page after the last alarm then lists newer drops in `gone`.
        schema:
          type: integer
          minimum: 0
      - name: moves
        in: query
        required: false
        description: 1 lists a revision again whenever it changes its incident or links. With 0, that happens only if its
          earlier entry was dropped.
        schema:
          type: integer
          minimum: 0
          default: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AlarmsResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/alarms/{id}:
    get:
      operationId: getAlarm
      summary: Get one alarm
      parameters:
      - name: id
        in: path
        required: true
        description: 'ID of the alarm: 32 hex digits.'
        schema:
          type: string
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AlarmRecord'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/alarms/{id}/events:
    get:
      operationId: getAlarmEvents
      summary: Get the events that caused an alarm
      parameters:
      - name: id
        in: path
        required: true
        description: 'ID of the alarm: 32 hex digits.'
        schema:
          type: string
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AlarmEventsResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/alarm-cases:
    get:
      operationId: getAlarmCases
      summary: Get alarm triage state and exceptions
      description: Cases and exceptions are byte-identical on all cores at the same position. `held` changes often, so a client
        should use the count that f + 1 cores have reached.
      parameters:
      - name: after
        in: query
        required: false
        description: Last change number known to the client. Only what has changed since then is returned.
        schema:
          type: integer
          minimum: 0
          default: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AlarmCasesResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/casework:
    get:
      operationId: getCasework
      summary: Get the notes and attachments of incidents
      parameters:
      - name: id
        in: query
        required: false
        description: An incident or alarm ID, or a prefix. If absent, the cases whose alarms are all evicted, without entries.
        schema:
          type: string
          maxLength: 32
      - name: include
        in: query
        required: false
        description: With `all`, every case with its entries. Requires feature level 5.
        schema:
          type: string
          enum: [all]
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CaseworkResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/intel:
    get:
      operationId: listIntel
      summary: List the indicator lists
      description: There are none at feature level 1.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/IntelResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/intel/entries:
    get:
      operationId: readIntelEntries
      summary: Get the entries of an indicator list
      description: Returns about 512 KiB at a time, or 404 if no list has this revision.
      parameters:
      - name: revision
        in: query
        required: true
        description: The revision of a list.
        schema:
          type: string
          maxLength: 64
      - name: from
        in: query
        required: false
        description: The `next` value of the previous page.
        schema:
          type: integer
          minimum: 0
          maximum: 255
          default: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/IntelPage'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/intel/lookup:
    get:
      operationId: lookUpIntel
      summary: Find the lists that contain a value
      parameters:
      - name: value
        in: query
        required: true
        description: An address, domain, URL, email address or hash.
        schema:
          type: string
          maxLength: 1024
      - name: at
        in: query
        required: false
        description: Entries that are valid at this time, in seconds since 1970 UTC, take precedence over expired ones.
        schema:
          type: integer
          minimum: 0
          default: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/IntelMatches'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/tables:
    get:
      operationId: listTables
      summary: List the lookup tables
      description: There are none below feature level 4.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TablesResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/tables/rows:
    get:
      operationId: readTableRows
      summary: Get the rows of a lookup table
      description: Returns them in the order of their keys, about 128 KiB at a time, or 404 if the table has another revision.
      parameters:
      - name: name
        in: query
        required: true
        description: The table.
        schema:
          type: string
          maxLength: 64
      - name: revision
        in: query
        required: true
        description: Its revision.
        schema:
          type: string
          maxLength: 32
      - name: from
        in: query
        required: false
        description: The `next` value of the previous page.
        schema:
          type: integer
          minimum: 0
          default: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TablePage'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/imports:
    get:
      operationId: listImports
      summary: List the imports
      description: The events of an unfinished import are not counted here. There are no imports below feature level 5.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ImportsResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/imports/count:
    get:
      operationId: countImport
      summary: Count the events of an import that the cores have ordered
      parameters:
      - name: id
        in: query
        required: true
        description: Its ID.
        schema:
          type: string
          maxLength: 16
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ImportCount'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/imports/parts:
    post:
      operationId: sendImportPart
      summary: Pass a part of an import on to an edge
      description: The core can neither read nor change the part. Returns 404 if the tenant does not own the edge.
      parameters:
      - name: edge
        in: query
        required: true
        description: The ID of the edge.
        schema:
          type: string
          maxLength: 64
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      requestBody:
        required: true
        description: Records that an administrator has signed and sealed for the edge.
        content:
          application/octet-stream: {}
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ImportPartResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/scans:
    get:
      operationId: getScans
      summary: Get the version of the scan inventory
      description: The inventory is empty at feature level 1.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ScansResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/scans/records:
    get:
      operationId: readScanRecords
      summary: Get the records of the scan inventory
      description: Returns about 512 KiB at a time, or 404 if the inventory has another version.
      parameters:
      - name: version
        in: query
        required: true
        description: The version of the inventory.
        schema:
          type: integer
          minimum: 0
      - name: from
        in: query
        required: false
        description: The `next` value of the previous page.
        schema:
          type: integer
          minimum: 0
          default: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ScanPage'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/commands:
    get:
      operationId: getCommands
      summary: List commands to edges and their status
      description: Each command is byte-identical on all cores at the same position.
      parameters:
      - name: after
        in: query
        required: false
        description: Last change number known to the client. Only what has changed since then is returned.
        schema:
          type: integer
          minimum: 0
          default: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CommandsResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/decisions:
    post:
      operationId: decide
      summary: Submit a decision signed by an operator
      description: Once f + 1 cores have received the decision, it takes effect at the same position in the total order on
        all cores. Status 202 means that it is waiting to be ordered or has been applied; only the receipt proves the outcome.
        Cores and consoles also submit their audit records here (docs/internals/ledger.md).
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      requestBody:
        required: true
        description: The signed text (docs/internals/formats.md).
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: Accepted.
        "403":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/decisions/{digest}:
    get:
      operationId: getReceipt
      summary: Get the outcome of a decision
      description: Requires feature level 2. A receipt is kept until 15 minutes after the decision was signed.
      parameters:
      - name: digest
        in: path
        required: true
        description: SHA-256 of the signed decision in hex.
        schema:
          type: string
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Receipt'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/history:
    get:
      operationId: getHistory
      summary: List operator decisions, oldest first
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/HistoryResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/outputs:
    get:
      operationId: getOutputs
      summary: Get the definitions of all outputs
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/OutputsResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/disabled-rules:
    get:
      operationId: getDisabledRules
      summary: List the disabled rules
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DisabledRules'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/rules:
    get:
      operationId: getRules
      summary: Get the current rules set by an operator
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RulesResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/rules/shared:
    get:
      operationId: getSharedRules
      summary: Get the rules that the provider runs in every tenant
      description: A tenant's own rules (`/v1/rules`) are added to these, and replace those with the same ID.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SharedRulesResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/rules/earlier:
    get:
      operationId: getEarlierRules
      summary: Get the rules as they were before the last change
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RulesResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/rules/history:
    get:
      operationId: getRuleHistory
      summary: List rule versions and their authors
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RuleHistoryResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/rules/parts/{hash}:
    get:
      operationId: getRulePart
      summary: Get one part of a large rule set
      description: The text of a large rule set is `parts:` followed by the hashes of its parts.
      parameters:
      - name: hash
        in: path
        required: true
        description: SHA-256 of its uncompressed text in hex.
        schema:
          type: string
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RulePartResponse'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/rules/history/{number}:
    get:
      operationId: getRuleVersion
      summary: Get a specific version of the rules
      parameters:
      - name: number
        in: path
        required: true
        description: Its number in `/v1/rules/history`.
        schema:
          type: integer
          minimum: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RulesResponse'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/schedules:
    get:
      operationId: listSchedules
      summary: List the scheduled rules with their last runs
      description: There are none below feature level 4.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SchedulesResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/people:
    get:
      operationId: getPeople
      summary: List the domain's users and their roles
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/UsersResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/groups:
    get:
      operationId: getGroups
      summary: List the roles of OpenID Connect groups
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/GroupsResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/tokens:
    get:
      operationId: getTokens
      summary: List the query tokens
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TokensResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/tokens/creators:
    get:
      operationId: getTokenCreators
      summary: List who created the query tokens and agent tokens
      description: The list is empty below feature level 5.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TokenCreatorsResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/tokens/requests/{key}:
    get:
      operationId: getTokenRequest
      summary: Get the request that a token has made with an idempotency key
      parameters:
      - name: key
        in: path
        required: true
        description: The hash of its idempotency key.
        schema:
          type: string
          maxLength: 32
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TokenRequestResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/fleet:
    get:
      operationId: getFleet
      summary: List the enrolled agents and central configurations
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/FleetState'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/fleet/reports:
    get:
      operationId: getFleetReports
      summary: Get the edges' latest reports on their agents
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/FleetReports'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/attestations:
    get:
      operationId: getAttestations
      summary: Get what each warden last started or rejected
      parameters:
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AttestationsResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/renewals:
    get:
      operationId: getRenewals
      summary: Get the renewal state of the cores that have a warden
      parameters:
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RenewalState'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/renewals/{core}/permit:
    get:
      operationId: getRenewalPermit
      summary: Get this core's permit for a granted renewal
      description: Returns 404 unless the core has an unused grant. Only that core's warden can use the permit.
      parameters:
      - name: core
        in: path
        required: true
        description: Its ID.
        schema:
          type: string
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Approval'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/diversity:
    get:
      operationId: getDiversity
      summary: Get the image pool and its draws
      description: The pool is empty until one is applied, which requires feature level 2.
      parameters:
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DiversityState'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/assets:
    get:
      operationId: getAssets
      summary: Get the assets and zones
      description: The text is empty until assets are applied, which requires feature level 2.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AssetsResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/signing:
    get:
      operationId: getSigning
      summary: Get the key that signs evidence
      description: Each share is encrypted to its custodian. There is no key until one is dealt, which requires feature level
        2.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SigningResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/workspace:
    get:
      operationId: getWorkspace
      summary: Get the team's dashboards and saved searches
      description: The workspace is empty at feature level 1.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/WorkspaceResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/reports:
    get:
      operationId: getReports
      summary: List the scheduled reports
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReportsResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/reports/outputs:
    get:
      operationId: getReportOutputs
      summary: List the mail outputs, and whether they can send reports
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReportOutputsResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/reports/due:
    get:
      operationId: getDueReports
      summary: List the reports that the calling gateway must send
      description: The list is empty for any other client.
      parameters:
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DueReportsResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/policy:
    get:
      operationId: getPolicy
      summary: Get the response policy, its active contexts and their commands
      description: There is no policy at feature level 1.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PolicyResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/topics:
    get:
      operationId: getTopics
      summary: Get the broker's topics and clients
      description: The table is empty at feature level 1.
      parameters:
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TopicsResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/domain/{epoch}:
    get:
      operationId: getDescription
      summary: Get the signed domain description that follows an epoch
      parameters:
      - name: epoch
        in: path
        required: true
        description: The epoch.
        schema:
          type: integer
          minimum: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DescriptionResponse'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/domain/{epoch}/chain:
    get:
      operationId: getDescriptionChain
      summary: Get a page of the signed domain descriptions that follow an epoch
      description: Each description carries the signatures of the cores that ended the epoch before it, which can differ between
        cores. A client can verify it without knowing the current keys (docs/internals/catching-up.md).
      parameters:
      - name: epoch
        in: path
        required: true
        description: The epoch.
        schema:
          type: integer
          minimum: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ChainResponse'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/tenant/domain:
    get:
      operationId: getTenantCopy
      summary: Get the current domain description, as a tenant may know it
      description: It is not signed, so accept it only from f + 1 cores whose keys you know. Returns 404 without a tenant.
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TenantCopyResponse'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/restart-point:
    get:
      operationId: getRestartPoint
      summary: Describe the state from which the domain could be restarted
      parameters:
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RestartPoint'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/restart-state:
    get:
      operationId: getRestartState
      summary: Download the state for a restart
      parameters:
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/octet-stream: {}
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/restart:
    post:
      operationId: restart
      summary: Restart the domain
      description: Restricted to the operator who signed the description. The core leaves its epoch permanently.
      parameters:
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: "In this order: the hash of the core's state when the operator queried it (32 bytes; zeros if it had
          none), the length of the signed description (4 bytes, little-endian), the description, and the state that the description
          refers to."
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: Accepted.
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/tenant-keys:
    get:
      operationId: getTenantKeys
      summary: Get this core's keys of tenants
      description: Other cores may request them too. Those of removed tenants are left out.
      parameters:
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TenantKeyList'
        "403":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
    post:
      operationId: addTenantKeys
      summary: Give keys of tenants to this core
      description: It ignores those of removed tenants, and never replaces a key.
      parameters:
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: JSON, like the response of GET.
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: Accepted.
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/removed-tenants/{name}:
    get:
      operationId: getRemovedTenant
      summary: List what this core still has of a removed tenant
      description: Returns 404 if the core is in an epoch that has not removed the tenant.
      parameters:
      - name: name
        in: path
        required: true
        description: Its name.
        schema:
          type: string
          maxLength: 64
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RemovalResponse'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/backup/snapshot:
    get:
      operationId: takeSnapshot
      summary: Take a snapshot of the replicated state, and sign it
      description: The core waits for the cut, or until the order is idle. It keeps the snapshot for two minutes.
      parameters:
      - name: height
        in: query
        required: true
        description: Its number. For a cut that has passed, the core only reports its height.
        schema:
          type: integer
          minimum: 0
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SnapshotResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/backup/state:
    get:
      operationId: getSnapshot
      summary: Download a snapshot
      parameters:
      - name: sha256
        in: query
        required: true
        description: Its SHA-256 in hex.
        schema:
          type: string
          maxLength: 64
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/octet-stream: {}
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/backup/marks:
    get:
      operationId: getSnapshotMarks
      summary: Download how far the edges had read their sources at a snapshot
      parameters:
      - name: sha256
        in: query
        required: true
        description: Its SHA-256 in hex.
        schema:
          type: string
          maxLength: 64
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/octet-stream: {}
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/backup/share:
    get:
      operationId: getBackupShare
      summary: Get the custodian's share of the evidence key, sealed to a one-time key
      parameters:
      - name: reader_key
        in: query
        required: true
        description: The X25519 key to seal it to, in base64.
        schema:
          type: string
          maxLength: 44
      - name: signature
        in: query
        required: true
        description: The administrator's signature, in base64.
        schema:
          type: string
          maxLength: 88
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/octet-stream: {}
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/backup/completed:
    post:
      operationId: reportBackup
      summary: Report a finished backup of the domain
      description: The core stores its time, and reports it in /v1/status.
      parameters:
      - name: age
        in: query
        required: true
        description: The seconds since its state was taken, which do not depend on the client's clock.
        schema:
          type: integer
          minimum: 0
          maximum: 31622400
      - name: gaps
        in: query
        required: false
        description: The number of its gaps. Absent if it is complete.
        schema:
          type: integer
          minimum: 1
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: Empty.
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: Accepted.
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/custody/transfer:
    get:
      operationId: getShareTransfer
      summary: Get the request for a key share that waits for this core's warden
      parameters:
      - $ref: '#/components/parameters/User'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ShareTransfer'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/custody/reply:
    post:
      operationId: replyToShareTransfer
      summary: Respond to that request, as this core's warden
      parameters:
      - name: signature
        in: query
        required: true
        description: The signature of the request.
        schema:
          type: string
          maxLength: 88
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: The sealed share, or one byte if a share was stored. Empty if the request is rejected.
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: Accepted.
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/restore/descriptions:
    post:
      operationId: restoreDescriptions
      summary: Bring a core without a state to a later epoch
      parameters:
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: The JSON of /v1/domain/{epoch}/chain.
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: Accepted.
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/restore/state:
    post:
      operationId: restoreState
      summary: Give a core the state that its description names
      parameters:
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: The state.
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: Accepted.
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/restore/marks:
    post:
      operationId: restoreMarks
      summary: Give a restored core the source marks
      parameters:
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: The body of /v1/backup/marks. Empty if the backup has none.
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: Accepted.
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/restore/tiles:
    post:
      operationId: restoreTiles
      summary: Add full tiles to the core's copy of the ledger
      parameters:
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: 'Upper levels first. For each tile: its level (4 bytes, -1 for entries), index (8) and length (4), little-endian,
          and its bytes.'
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: Accepted.
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/restore/bodies:
    post:
      operationId: restoreBodies
      summary: Add bodies to the core's copy of the ledger
      parameters:
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: Bodies, in the format of /v1/ledger/bodies.
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: Accepted.
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/restore/events:
    post:
      operationId: restoreEvents
      summary: Fill gaps of the archive
      parameters:
      - name: first
        in: query
        required: true
        description: The first position.
        schema:
          type: integer
          minimum: 1
      - name: last
        in: query
        required: true
        description: The last position.
        schema:
          type: integer
          minimum: 1
      - name: only
        in: query
        required: false
        description: Only the events of this channel.
        schema:
          type: string
          maxLength: 64
      - name: except
        in: query
        required: false
        description: All events except those of these channels, separated by commas.
        schema:
          type: string
          maxLength: 16384
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      requestBody:
        required: true
        description: Batches, in the format of /v1/archive/copy.
        content:
          application/octet-stream: {}
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RestoredEvents'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/restore/erased:
    post:
      operationId: restoreErased
      summary: Hide events that were erased later, before they are uploaded
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      requestBody:
        required: true
        description: The text of an erasure.
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: Accepted.
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/restore/record:
    post:
      operationId: restoreRecord
      summary: Give a core its piece of a kept record
      parameters:
      - name: id
        in: query
        required: true
        description: Its full ID.
        schema:
          type: string
          maxLength: 32
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: The ciphertext of the record.
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: Accepted.
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/restore/share:
    post:
      operationId: restoreShare
      summary: Return its share of the evidence key to the custodian
      parameters:
      - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        description: The JSON of /v1/custody/transfer.
        content:
          application/octet-stream: {}
      responses:
        "202":
          description: Accepted.
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "409":
          $ref: '#/components/responses/Error'
        "413":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/audit/storage:
    get:
      operationId: getAuditStorage
      summary: Get this core's signed statement of what its archive has
      parameters:
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SignedStorage'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
  /v1/audit/report:
    post:
      operationId: createAuditReport
      summary: Compute and sign the report for auditors
      parameters:
      - name: since
        in: query
        required: false
        description: The start of the period.
        schema:
          type: integer
          minimum: 0
          default: 0
      - name: until
        in: query
        required: false
        description: Its end.
        schema:
          type: integer
          minimum: 0
          default: 0
      - name: now
        in: query
        required: false
        description: The client's time, which must be within five minutes of the core's.
        schema:
          type: integer
          minimum: 0
          default: 0
      - name: size
        in: query
        required: false
        description: The size of a recent checkpoint of the ledger.
        schema:
          type: integer
          minimum: 0
          default: 0
      - $ref: '#/components/parameters/User'
      - $ref: '#/components/parameters/Tenant'
      requestBody:
        required: true
        description: A JSON array with the recent storage statements of at least 2f + 1 cores.
        content:
          application/octet-stream: {}
      responses:
        "200":
          description: Success.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AuditReportResponse'
        "400":
          $ref: '#/components/responses/Error'
        "403":
          $ref: '#/components/responses/Error'
        "404":
          $ref: '#/components/responses/Error'
        "422":
          $ref: '#/components/responses/Error'
        "500":
          $ref: '#/components/responses/Error'
        "503":
          $ref: '#/components/responses/Error'
components:
  securitySchemes:
    certificate:
      type: mutualTLS
  parameters:
    User:
      name: Massif-User
      in: header
      description: Applies the read limits of this console user.
      schema:
        type: string
    Tenant:
      name: Massif-Tenant
      in: header
      description: 'The tenant. Default: that of the key or user, or else default.'
      schema:
        type: string
  responses:
    Error:
      description: The request failed.
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/ApiError'
  schemas:
    AccountVersions:
      type: object
      description: The versions of the user list that tell a user from an earlier one of the same name.
      required: [name, added, promoted]
      properties:
        name:
          type: string
          description: The user.
        added:
          type: integer
          format: int64
          description: The version that added the user; 0 if that was before feature level 5.
        promoted:
          type: integer
          format: int64
          description: The version that last made the user an administrator; 0 if none has since that level.
    Accusation:
      type: object
      description: An accusation against the current keys of a core, on which f + 1 cores agree.
      required: [time, causes]
      properties:
        time:
          type: string
          format: date-time
          description: When it was agreed.
        causes:
          type: array
          items:
            type: string
          description: The kinds of fault or suspicion that f + 1 cores name. Empty if the accusers have different ones.
    AgentInvitation:
      type: object
      description: The public part of a token for agents.
      required: [key, edge, group, uses, expires]
      properties:
        key:
          type: string
          description: The Ed25519 public key whose private key is the token's secret, in hex.
        edge:
          type: string
          description: The edge to which its agents send.
        group:
          type: string
          description: The group that they join.
        uses:
          type: integer
          description: How many more agents it can enroll.
        expires:
          type: string
          format: date-time
          description: When it expires.
        tenant:
          type: string
          description: The tenant of its agents' events at a shared edge; null for the owner of the edge.
    AlarmCase:
      type: object
      description: The triage state and history of one alarm.
      required: [alarm, change, state, since, notes, notes_omitted]
      properties:
        alarm:
          type: string
          description: Id of the alarm.
        change:
          type: integer
          format: int64
          description: Number of its last change, counted across all alarms. Of two versions, the one with the greater number
            is later.
        state:
          enum: [open, acknowledged, closed, snoozed]
          description: Whether it is open, acknowledged or closed. A snoozed alarm is open.
        since:
          type: string
          format: date-time
          description: When the alarm entered this state.
        closed_until:
          type: string
          format: date-time
          description: The time until which it stays closed even if the attack continues. Absent if not set.
        verdict:
          enum: [true_positive, false_positive, benign]
          description: The verdict of a closed alarm. Absent if none was given, and at feature level 1.
        assignee:
          type: string
          description: The assigned user. Absent if unassigned.
        snoozed_until:
          type: string
          format: date-time
          description: When the snooze ends. Absent if not snoozed.
        notes:
          type: array
          items:
            $ref: '#/components/schemas/AlarmNote'
          description: The history, oldest first. Only the last 50 entries are retained.
        notes_omitted:
          type: integer
          description: The number of older notes that were discarded.
    AlarmCasesResponse:
      type: object
      description: What users did with alarms.
      required: [change, cases, exceptions, held]
      properties:
        change:
          type: integer
          format: int64
          description: Number of the last change.
        cases:
          type: array
          items:
            $ref: '#/components/schemas/AlarmCase'
          description: The cases, sorted by last change.
        exceptions:
          type: array
          items:
            $ref: '#/components/schemas/AlarmException'
          description: All exceptions, oldest first.
        held:
          type: array
          items:
            $ref: '#/components/schemas/SuppressedAlarms'
          description: What the exceptions suppressed.
    AlarmEventsResponse:
      type: object
      description: The events of an alarm.
      required: [alarm, events, missing, omitted]
      properties:
        alarm:
          type: string
          description: ID of the alarm.
        events:
          type: array
          items:
            $ref: '#/components/schemas/EventRecord'
          description: The events.
        missing:
          type: array
          items:
            type: string
          description: IDs of events that retention has deleted, or that exceed the response size limit.
        omitted:
          type: integer
          description: Number of additional contributing events that the alarm does not list.
        unavailable:
          type: boolean
          description: True if missing events may still exist, as during an outage of the cold store. Otherwise absent.
    AlarmException:
      type: object
      description: Suppresses a rule's alarms for a key, or the events that meet a condition, until a given time.
      required: [number, rule, key, since, until, by, reason, alarm, exact]
      properties:
        number:
          type: integer
          format: int64
          description: Its number, from 1; never used again.
        rule:
          type: string
          description: Id of the rule.
        key:
          type: array
          items:
            $ref: '#/components/schemas/ExceptionField'
          description: The field values that an alarm must match. An address field also accepts a network.
        since:
          type: string
          format: date-time
          description: When it began, in agreed time.
        until:
          type: string
          format: date-time
          description: Expiry time. The exception stays listed for another 30 days.
        by:
          type: string
          description: Who created it.
        reason:
          type: string
          description: Why.
        alarm:
          type: string
          description: Id of the alarm from which it was created. Empty if it has a condition.
        exact:
          type: boolean
          description: Whether the alarm's key must contain no other fields.
        ended_by:
          type: string
          description: Who ended it early. Absent otherwise.
        where:
          type: string
          description: The condition for events that do not count toward the rule. Absent for an exception by key.
    AlarmFinding:
      type: object
      description: What a process found in a case.
      required: [kind, goal, activity, steps, withdrawn, came_true]
      properties:
        kind:
          type: string
          description: '`deviated`, `violated`, `inevitable`, `possible` or `due_soon`.'
        goal:
          type: string
          description: Name of the goal; empty for a deviation.
        activity:
          type: string
          description: The latest activity of the case.
        steps:
          type: integer
          description: The fewest activities to the violation when it was predicted; 0 if that does not apply.
        withdrawn:
          type: boolean
          description: Whether the prediction no longer holds.
        came_true:
          type: boolean
          description: Whether the predicted violation occurred.
    AlarmLink:
      type: object
      description: An address that a host or an account had, or from which it logged in.
      required: [name, address, source]
      properties:
        name:
          type: string
          description: The host or account.
        address:
          type: string
          description: The address.
        source:
          type: string
          description: '`asset`, `scan`, `dhcp`, `vpn`, `host`, `sender` or `login`.'
        channel:
          type: string
          description: The channel of the events that showed it. Absent for an asset or scan, as are the times.
        first:
          type: string
          description: When it was first seen, RFC 3339.
        last:
          type: string
          description: When it was last seen before the alarm was raised.
    AlarmNote:
      type: object
      description: An entry in the history of an alarm.
      required: [time, did]
      properties:
        time:
          type: string
          format: date-time
          description: Agreed time.
        by:
          type: string
          description: Who acted. Absent if the entry records that the attack continued.
        did:
          type: string
          description: What was done, as in "assigned to alice".
        text:
          type: string
          description: The comment.
        action:
          $ref: '#/components/schemas/Change'
          description: '`did` as a code. Absent at feature level 1.'
        cause:
          $ref: '#/components/schemas/Change'
          description: '`text` as a code. Absent at feature level 1, and for what a user wrote.'
    AlarmRecord:
      type: object
      description: A revision of an alarm. An alarm represents one attack, and gets new revisions while the attack continues.
      required: [id, revision, rule, version, title, severity, edge, class, edges, channels, replayed, key, first, last, closes,
        count, events, events_omitted]
      properties:
        id:
          type: string
          description: 32 hex digits, equal for all revisions.
        revision:
          type: integer
          description: Number of the revision, from 1.
        rule:
          type: string
          description: ID of the rule.
        version:
          type: integer
          description: Version of the rule.
        title:
          type: string
          description: Title of the rule.
        severity:
          type: string
          description: '`low`, `medium`, `high` or `critical`.'
        edge:
          type: string
          description: The edge of the last event; empty for an alarm without events.
        class:
          type: string
          description: '`bulk` or `urgent`.'
        edges:
          type: array
          items:
            type: string
          description: All edges that contributed events.
        channels:
          type: array
          items:
            type: string
          description: All channels that contributed events.
        replayed:
          type: boolean
          description: Whether the events were replayed from old log files.
        key:
          type: object
          additionalProperties:
            type: string
          description: The fields that all events have in common.
        first:
          type: string
          description: 'Time of the first event: RFC 3339, UTC, with nanoseconds.'
        last:
          type: string
          description: Time of the last event.
        closes:
          type: string
          description: When the alarm closes unless another event arrives.
        count:
          type: integer
          format: int64
          description: 'The cumulative value that the rule measures: a number of events or distinct values, or a sum.'
        events:
          type: array
          items:
            type: string
          description: IDs of the events since the previous revision.
        events_omitted:
          type: integer
          description: Number of additional events not listed.
        target:
          $ref: '#/components/schemas/AlarmTarget'
          description: The attacked machine, if the key names none. Absent if unknown, and at feature level 1.
        process:
          $ref: '#/components/schemas/AlarmFinding'
          description: The finding, if the rule is a process.
        lists:
          type: array
          items:
            type: string
          description: The indicator lists that matched. Absent if none did, and below feature level 3.
        incident:
          type: string
          description: ID of its incident. Absent below feature level 3.
        moves:
          type: integer
          description: How often this revision has changed its incident or links, if it has. Each change lists it again.
        related:
          type: object
          additionalProperties:
            type: string
          description: Further addresses, hosts and accounts of the event that raised it.
        links:
          type: array
          items:
            $ref: '#/components/schemas/AlarmLink'
          description: The other names and addresses that its entities had.
        late_seconds:
          type: integer
          format: int64
          description: How long after `last` the rules got that event. Absent below two minutes.
        withdrawn:
          type: string
          description: '`merged` or `refuted`, if late events have withdrawn the alarm.'
    AlarmTarget:
      type: object
      description: The destination, or else the host, of the event that raised an alarm.
      required: [field, value]
      properties:
        field:
          type: string
          description: '`destination.ip` or `host.name`.'
        value:
          type: string
          description: The value of that field.
    AlarmsResponse:
      type: object
      description: A page of alarms.
      required: [next, oldest, dropped, alarms]
      properties:
        next:
          type: integer
          format: int64
          description: Pass it as `after` for the next page.
        oldest:
          type: integer
          format: int64
          description: Ordinal of the oldest retained alarm.
        dropped:
          type: integer
          format: int64
          description: Number of alarms no longer retained.
        alarms:
          type: array
          items:
            $ref: '#/components/schemas/ListedAlarm'
          description: The alarms.
        gone:
          type: array
          items:
            type: integer
            format: int64
          description: Ordinals of the alarms dropped since the given `dropped` value, in the order they were dropped. Absent
            if not requested, if the page contains alarms, or if this core no longer knows them.
    ApiError:
      type: object
      description: Why a request failed.
      required: [error]
      properties:
        error:
          type: string
          description: The cause, for people. The wording can change.
        code:
          type: string
          description: A stable error code. Cores of version 0.1.0 send none.
    Approval:
      type: object
      description: The signature with which an administrator approves another operator's proposal.
      required: [operator, signature]
      properties:
        operator:
          type: string
          description: The administrator's ID.
        signature:
          type: string
          description: The Ed25519 signature in base64.
    ArchiveCuts:
      type: object
      description: Where the events of a time range are stored. Cores can differ in it.
      required: [events, positions]
      properties:
        events:
          type: integer
          format: int64
          description: Number of events in the blocks that overlap the range.
        positions:
          type: array
          items:
            type: integer
            format: int64
          description: Descending positions that bound about equal shares of them. Empty if there are none.
        all_results:
          type: boolean
          description: Whether `rows`, `fields` and lookups have slices too.
    ArchiveGap:
      type: object
      description: Consecutive feed positions that are missing from an archive.
      required: [first, last, time]
      properties:
        first:
          type: integer
          format: int64
          description: The first position.
        last:
          type: integer
          format: int64
          description: The last position.
        events:
          type: integer
          format: int64
          description: The number of events. Absent if unknown.
        time:
          type: string
          format: date-time
          description: When the archive skipped them.
    ArchiveLoss:
      type: object
      description: Events that a core would lose.
      required: [events, objects, since, until]
      properties:
        events:
          type: integer
          format: int64
          description: Their number; 0 for objects that are in no catalog.
        objects:
          type: integer
          format: int64
          description: The number of cold objects among them.
        since:
          type: string
          format: date-time
          description: The time of the earliest.
        until:
          type: string
          format: date-time
          description: The time of the latest.
    ArchivePreview:
      type: object
      description: What a description would mean for the archive of one core.
      required: [has_own_store, is_store_untried, shared_channels]
      properties:
        keeps:
          $ref: '#/components/schemas/DomainArchive'
          description: What the core would keep. Absent if it has no archive.
        has_own_store:
          type: boolean
          description: Whether a store in its `node.yaml` overrides the domain's.
        store_error:
          type: string
          description: Why it cannot write, read or lock objects in the domain's store. Absent if it can, or would not use
            it.
        is_store_untried:
          type: boolean
          description: Whether it has not contacted a new store, because the description lacks the required approvals.
        expired:
          $ref: '#/components/schemas/ArchiveLoss'
          description: What the shorter retention would delete. Absent if nothing.
        shared_channels:
          type: array
          items:
            type: string
          description: The channels with a longer retention whose earlier events are in shared files, and expire with those.
        uncataloged:
          $ref: '#/components/schemas/ArchiveLoss'
          description: The expired objects of this domain in a new store, or of a new key, that it would delete. Absent if
            none.
        unreachable:
          $ref: '#/components/schemas/ArchiveLoss'
          description: The other cold objects that it could no longer read, because their store or key is gone. Absent if
            none.
    ArchiveReport:
      type: object
      description: How far the search archive of a core lags behind its feed, and what it has missed.
      required: [lag_bytes, lag_limit_bytes, gaps]
      properties:
        lag_events:
          type: integer
          format: int64
          description: The number of events that are not searchable yet. Absent if unknown.
        lag_seconds:
          type: integer
          format: int64
          description: The age of the oldest feed entry that is not archived, in seconds. Absent if unknown.
        lag_bytes:
          type: integer
          format: int64
          description: The number of journal bytes that the archive still needs.
        lag_limit_bytes:
          type: integer
          format: int64
          description: The lag in bytes at which this core accepts no more bulk events, at feature level 2 or higher.
        gaps:
          type: array
          items:
            $ref: '#/components/schemas/ArchiveGap'
          description: The feed positions that the core no longer had when its archive reached them, oldest first.
        backfilling:
          type: boolean
          description: Whether the core is still copying missing events from other cores. Absent at feature level 1.
        damaged:
          type: integer
          description: The number of damaged blocks and lost files that the core has not replaced yet. Absent at feature level
            1.
        withheld_events:
          type: integer
          description: The number of events that a restore hides, and that no erasure covers. Absent if none.
        restore_error:
          type: string
          description: Why the backup that the core should restore from cannot be used. Absent if it can.
        cold:
          $ref: '#/components/schemas/ColdReport'
          description: The state of its cold tier. Absent without one.
        index:
          $ref: '#/components/schemas/IndexReport'
          description: The state of its index of rare values. Absent while the archive is not open.
        tenants:
          type: array
          items:
            $ref: '#/components/schemas/TenantArchiveReport'
          description: Some of the tenants whose archives lack or have evicted events. Absent if there is none.
    ArchiveResponse:
      type: object
      description: The range of feed positions in this core's archive.
      required: [first, last, events, bytes]
      properties:
        first:
          type: integer
          format: int64
          description: First position from which the archive is complete.
        last:
          type: integer
          format: int64
          description: Last position. Less than `first` if the archive is empty.
        events:
          type: integer
          format: int64
          description: Number of events.
        bytes:
          type: integer
          format: int64
          description: Size on disk.
        channels:
          type: object
          additionalProperties:
            type: integer
            format: int64
          description: The first position for each channel where it differs from `first`.
        single_core_until:
          type: integer
          format: int64
          description: The position up to which only one core vouches for the events. Absent if there is none.
        evicted:
          type: object
          additionalProperties:
            type: integer
            format: int64
          description: The last position that a size limit deleted, by channel. The empty name stands for all other channels.
        cuts:
          $ref: '#/components/schemas/ArchiveCuts'
          description: Present if the request has `shares`.
        has_write_offs:
          type: boolean
          description: Whether parts of the history have been written off, so that the range may have holes. Absent if not.
        expired:
          type: string
          description: The positions that have expired after the end of a legal hold, by channel, such as `:10-19_40-49,audit:`.
            The empty name stands for the channels that are not listed. Absent if there are none.
        withheld:
          type: string
          description: The events that a restore hides until they are erased again, in an internal form. Absent if none.
    ArchiveRetention:
      type: object
      description: The time that an archive covers, and what its size limits cost.
      required: [days, bytes, limit_bytes, evicted_events, forecasts]
      properties:
        oldest:
          type: string
          format: date-time
          description: When the oldest searchable block was ordered, among the channels with default retention. Absent if
            empty.
        oldest_by_channel:
          type: object
          additionalProperties:
            type: string
            format: date-time
          description: The same for each channel that has events in its own files. Absent before 0.4.0.
        span_seconds:
          type: integer
          format: int64
          description: The seconds from then to the newest block.
        days:
          type: integer
          description: The configured retention of those channels.
        bytes:
          type: integer
          format: int64
          description: Its size, including the files on members.
        limit_bytes:
          type: integer
          format: int64
          description: Its size limit; 0 if it has none.
        evicted_events:
          type: integer
          format: int64
          description: The number of events that a size limit has deleted within their retention, since the archive was opened.
        last_eviction:
          type: string
          format: date-time
          description: When a size limit last did that, also before a restart. Absent if never.
        held_since:
          type: object
          additionalProperties:
            type: string
            format: date-time
          description: The agreed time from which holds keep each channel's files, or the shared ones. Absent without holds.
        held_bytes:
          type: integer
          format: int64
          description: The size of the files that only legal holds or open cases keep from expiry or eviction. Absent if none,
            and in a tenant.
        forecasts:
          type: array
          items:
            $ref: '#/components/schemas/RetentionForecast'
          description: A forecast for its size limit, and for that of each channel that has one.
    AssetsResponse:
      type: object
      description: The agreed assets.
      required: [revision, text]
      properties:
        revision:
          type: integer
          format: int64
          description: The number of their last change in the history; 0 if there is none.
        text:
          type: string
          description: 'The YAML text. A long one is `packed: ` and its Brotli-compressed bytes in Base64.'
    Attestation:
      type: object
      description: What a warden says that it started, or why it started nothing. All text is printable ASCII.
      required: [key_epoch]
      properties:
        key_epoch:
          type: integer
          description: The epoch in which the node got its keys.
        started:
          $ref: '#/components/schemas/AttestedStart'
          description: What it started; null if it rejected the start.
        image:
          type: string
          description: The image of the instance, if one was drawn.
        note:
          type: string
          description: The errors of a rejected start, or the warnings of another.
    AttestationsResponse:
      type: object
      description: The latest attestation of each node.
      required: [revision, nodes]
      properties:
        revision:
          type: integer
          format: int64
          description: The number of attestations so far.
        nodes:
          type: array
          items:
            $ref: '#/components/schemas/NodeAttestation'
          description: The attestations, oldest first.
        watched:
          type: array
          items:
            type: string
          description: The nodes that raise an alarm if they bypass their wardens; absent below feature level 4.
        bypassed:
          type: array
          items:
            type: string
          description: The nodes whose bypass of a warden no attested start has ended; absent below feature level 4.
    AttestedStart:
      type: object
      description: A verified release and configuration.
      required: [version, serial, release, signer, configuration]
      properties:
        version:
          type: string
          description: The version of Massif.
        serial:
          type: integer
          format: int64
          description: The release's serial number.
        release:
          type: string
          description: SHA-256 of its list of files, in hex.
        signer:
          type: string
          description: The key that signed the list, as in the domain description.
        configuration:
          type: string
          description: SHA-256 of the list of the node's configuration files, in hex.
    AuditReportResponse:
      type: object
      description: A report with one core's signatures.
      required: [page, data, signatures]
      properties:
        page:
          type: string
          description: The report as HTML.
        data:
          type: string
          description: The same as JSON.
        signatures:
          type: array
          items:
            type: string
          description: The log signature and the cosignature.
    CaseAlarm:
      type: object
      description: The summary of an alarm.
      required: [id, rule, title, severity, key, first, last, count]
      properties:
        id:
          type: string
          description: Its ID.
        rule:
          type: string
          description: The ID of its rule.
        title:
          type: string
          description: The title of its rule.
        severity:
          type: integer
          description: Its severity as a number; higher is worse.
        key:
          type: object
          additionalProperties:
            type: string
          description: Its key.
        first:
          type: integer
          format: int64
          description: The time of its first event, in nanoseconds since 1970 UTC.
        last:
          type: integer
          format: int64
          description: The time of its last event.
        count:
          type: integer
          format: int64
          description: What the rule measured.
    CaseAttachment:
      type: object
      description: An event, or a search with a fixed time range.
      required: []
      properties:
        event:
          type: string
          description: The ID of the event.
        query:
          type: string
          description: The query of the search.
        since:
          type: string
          format: date-time
          description: The start of its range.
        until:
          type: string
          format: date-time
          description: The end of its range.
        count:
          type: integer
          description: How many events it found when it was attached.
        first:
          type: integer
          format: int64
          description: When its earliest event arrived, in nanoseconds since 1970 UTC. Absent before feature level 5.
        last:
          type: integer
          format: int64
          description: When its latest event arrived. While the case is open, the archives keep that period.
        by_event_time:
          type: boolean
          description: Whether the range selects by when events happened, and not by arrival. Absent before feature level
            5.
        result:
          $ref: '#/components/schemas/CaseResult'
          description: The result of a search with stages, whose `` is the number of its listed events.
    CaseEntry:
      type: object
      description: One decision about an incident.
      required: [time, by, action, alarms]
      properties:
        time:
          type: string
          format: date-time
          description: Agreed time.
        by:
          type: string
          description: Who signed it.
        action:
          $ref: '#/components/schemas/Change'
          description: What was done.
        text:
          type: string
          description: The note.
        alarm:
          type: string
          description: The first alarm that was triaged.
        alarms:
          type: integer
          description: How many alarms were triaged.
        ledger:
          type: integer
          format: int64
          description: The index of the decision in the ledger.
        attachments:
          type: array
          items:
            $ref: '#/components/schemas/CaseAttachment'
          description: What was attached or detached.
    CaseFile:
      type: object
      description: The work on one incident.
      required: [incident, alarms, entries, closed, omitted]
      properties:
        incident:
          type: string
          description: The current ID of the incident.
        alarms:
          type: array
          items:
            $ref: '#/components/schemas/CaseAlarm'
          description: Copies of its most severe alarms, which outlast their eviction.
        entries:
          type: array
          items:
            $ref: '#/components/schemas/CaseEntry'
          description: What was done, oldest first.
        owner:
          type: string
          description: Who is responsible. Absent if unassigned.
        closed:
          type: boolean
          description: Whether all its alarms are closed.
        omitted:
          type: integer
          format: int64
          description: How many actions have no entry because of a size limit.
    CaseResult:
      type: object
      description: What a search with stages returned when it was attached. Requires feature level 5.
      required: [columns, rows, events, more]
      properties:
        columns:
          type: array
          items:
            type: string
          description: The names of its columns.
        rows:
          type: array
          items:
            type: array
            items:
              type: string
          description: Its first rows. A missing value is empty.
        events:
          type: array
          items:
            type: string
          description: The IDs of the newest events behind these rows.
        more:
          type: boolean
          description: Whether it had further rows.
    CaseworkResponse:
      type: object
      description: The selected cases.
      required: [version, dropped, cases]
      properties:
        version:
          type: integer
          format: int64
          description: Rises with every change of a case.
        dropped:
          type: integer
          format: int64
          description: How many cases were evicted from the full store.
        cases:
          type: array
          items:
            $ref: '#/components/schemas/CaseFile'
          description: The cases.
    ChainReport:
      type: object
      description: The chained digest after one batch.
      required: [seq, digest]
      properties:
        seq:
          type: integer
          format: int64
          description: Sequence number of the batch.
        digest:
          type: string
          description: The digest in hex.
    ChainResponse:
      type: object
      description: Consecutive domain descriptions.
      required: [descriptions]
      properties:
        descriptions:
          type: array
          items:
            type: string
          description: Up to 128 signed texts, oldest first; empty if the core has no later description.
    Change:
      type: object
      description: One effect of a decision, as a code with arguments.
      required: [code, args]
      properties:
        code:
          type: string
          description: A stable name such as `alarm.closed`.
        args:
          type: object
          additionalProperties:
            type: string
          description: The arguments by name, in a fixed order. Absent ones are left out.
    ChannelUsage:
      type: object
      description: The files of a channel.
      required: [channel, days, bytes, cold_bytes]
      properties:
        channel:
          type: string
          description: The channel; empty for the shared files, which also have the newest events of all channels.
        days:
          type: integer
          description: Their effective retention.
        bytes:
          type: integer
          format: int64
          description: Their size on the core and its members.
        cold_bytes:
          type: integer
          format: int64
          description: The size of their cold objects.
    ColdConfirmResponse:
      type: object
      description: The state of a comparison with the store.
      required: [is_done, is_locked, lost_seals]
      properties:
        is_done:
          type: boolean
          description: Whether it has ended.
        error:
          type: string
          description: Why it has failed. Lost objects are no failure; the core's listing flags them.
        is_locked:
          type: boolean
          description: Whether the store enforces Object Lock, and each readable object is locked for its retention.
        lost_seals:
          type: integer
          description: The number of lost objects with seals, apart from those that are written off.
    ColdErasuresResponse:
      type: object
      description: A page of the records of erasures. Nothing in it is verified.
      required: [files]
      properties:
        files:
          type: array
          items:
            type: string
          description: The records, each signed by one core (docs/internals/backup.md).
        next:
          type: string
          description: Where the next page begins. Absent on the last.
    ColdKeyList:
      type: object
      description: Secret keys of a cold tier.
      required: [keys]
      properties:
        keys:
          type: array
          items:
            type: string
          description: The keys as 64 lowercase hexadecimal digits, the current one first.
    ColdListResponse:
      type: object
      description: A page of a core's cold catalog.
      required: [objects, needs]
      properties:
        objects:
          type: array
          items:
            type: string
          description: Up to 256 entries, newest first (docs/internals/cold-tier.md).
        needs:
          type: object
          additionalProperties:
            type: string
            format: date-time
          description: The agreed time from which the core needs the objects of each channel. The empty name stands for the
            others.
        unneeded:
          type: array
          items:
            $ref: '#/components/schemas/ObjectPeriod'
          description: The later periods that it does not need, after the ends of legal holds. Only if `last` is 0.
    ColdListing:
      type: object
      description: An object in a store. Nothing in it is verified.
      required: [name, signatures]
      properties:
        name:
          type: string
          description: Its name.
        signatures:
          type: array
          items:
            type: string
          description: The signatures beside it (docs/internals/cold-tier.md).
        entry:
          type: string
          description: Its catalog entry. Absent if it cannot be read.
        cause:
          type: string
          description: Why it cannot be read.
    ColdReport:
      type: object
      description: The state of a core's cold tier.
      required: [objects, bytes, events, pending_bytes, damaged, undeletable]
      properties:
        objects:
          type: integer
          format: int64
          description: The number of its objects.
        bytes:
          type: integer
          format: int64
          description: Their size.
        events:
          type: integer
          format: int64
          description: The number of their events.
        pending_bytes:
          type: integer
          format: int64
          description: The size of the blocks that are not in the store yet.
        damaged:
          type: integer
          description: The number of objects that are known to be lost or altered.
        error:
          type: string
          description: What does not work. Absent if nothing is known.
        undeletable:
          type: integer
          format: int64
          description: The number of expired objects that the store did not delete in the last sweep.
    ColdScanResponse:
      type: object
      description: A page of a scan.
      required: [objects, names, is_complete]
      properties:
        objects:
          type: array
          items:
            $ref: '#/components/schemas/ColdListing'
          description: The next objects of this domain that have events, or may have.
        names:
          type: integer
          format: int64
          description: The number of all names that the scan has seen in the store.
        is_complete:
          type: boolean
          description: Whether this is the last page.
    ColdSealsResponse:
      type: object
      description: The cold seals of a core.
      required: [objects, needs]
      properties:
        objects:
          type: array
          items:
            type: string
          description: An entry for each of the bundles whose seals are cold (docs/internals/cold-tier.md).
        needs:
          type: string
          format: date-time
          description: The agreed time from which the core needs seals.
        held:
          type: array
          items:
            $ref: '#/components/schemas/ObjectPeriod'
          description: The earlier periods that it needs for legal holds. Only if `first` is 0.
    ColdStoreReport:
      type: object
      description: The cold store with which a core is configured.
      required: [store, object_lock, is_own, on_local_disk]
      properties:
        store:
          type: string
          description: Its URL, followed by the address of a custom endpoint.
        object_lock:
          type: boolean
          description: Whether the core requests Object Lock.
        is_own:
          type: boolean
          description: Whether it comes from the core's `node.yaml` instead of the description.
        on_local_disk:
          type: boolean
          description: Whether it is a directory on the file system of the core's data or archive.
        key_id:
          type: string
          description: A fingerprint of the key in the key file. Absent if a key file cannot be used.
        key_error:
          type: string
          description: Why a key file cannot be used. Absent if all can.
    ColdVerdicts:
      type: object
      description: The results of an adoption.
      required: [verdicts]
      properties:
        verdicts:
          type: array
          items:
            enum: [adopted, present, unvouched, abandoned, expired, missing, blocked]
          description: One for each object of the request, or one for its events.
    CommandPlace:
      type: object
      description: A command at one edge.
      required: [id, state, since]
      properties:
        id:
          type: string
          description: Id of the edge.
        state:
          enum: [proposed, simulated, sent, active, failed, refused, expired, undone, answered]
          description: Its state on this edge.
        detail:
          type: string
          description: The cause of that state.
        since:
          type: string
          format: date-time
          description: When it entered that state.
        cause:
          $ref: '#/components/schemas/Change'
          description: '`detail` as a code. Absent at feature level 1, and for what an edge reported.'
        replaces:
          type: string
          description: The ID of the command that it replaces on this edge. Present until the edge responds.
    CommandRecord:
      type: object
      description: A command to edges with its state and history.
      required: [id, change, action, target, state, by, from, until, edges, is_for_all, seconds, steps]
      properties:
        id:
          type: string
          description: 'Its id: 16 hex digits.'
        change:
          type: integer
          format: int64
          description: Number of its last change, counted across all commands.
        action:
          enum: [deny, allow, undo, approve, set, query, policy, detail, collect, restrict, suspend]
          description: 'What it does: deny, allow, set, query, detail, collect, restrict or suspend.'
        target:
          type: string
          description: An address range, a flow, or the name of an account, setting, query, detail or collection.
        state:
          enum: [proposed, simulated, sent, active, failed, refused, expired, undone, answered]
          description: Its state across all edges.
        by:
          type: string
          description: Who issued it, or `rule NAME`.
        from:
          type: string
          format: date-time
          description: When it was issued.
        until:
          type: string
          format: date-time
          description: When it ends, in agreed time.
        edges:
          type: array
          items:
            $ref: '#/components/schemas/CommandPlace'
          description: Its state on each edge.
        is_for_all:
          type: boolean
          description: Whether it applies to all edges, including those added later.
        seconds:
          type: integer
          format: int64
          description: How long it stays in effect after approval, in seconds.
        value:
          type: string
          description: The value of a setting.
        agent:
          type: string
          description: The agent that a detail or collection is for, or `*` for all. Absent if it is for the edges.
        reason:
          type: string
          description: Why it was issued.
        cause:
          $ref: '#/components/schemas/Change'
          description: '`reason` as a code. Absent at feature level 1, and for what a user wrote.'
        alarm:
          type: string
          description: The ID of the alarm that triggered it.
        context:
          type: string
          description: The context of the response policy that issued it.
        steps:
          type: array
          items:
            $ref: '#/components/schemas/CommandStep'
          description: The history, oldest first.
    CommandStep:
      type: object
      description: An entry in the history of a command.
      required: [time, did]
      properties:
        time:
          type: string
          format: date-time
          description: Agreed time.
        did:
          type: string
          description: What happened, as in "approved".
        by:
          type: string
          description: The user, operator, rule or edge that acted. Absent for an expiry.
        text:
          type: string
          description: A reason or a detail.
        cause:
          $ref: '#/components/schemas/Change'
          description: '`text` as a code. Absent at feature level 1, and for what a user or an edge wrote.'
    CommandsResponse:
      type: object
      description: The commands to edges.
      required: [change, policy, addresses, commands]
      properties:
        change:
          type: integer
          format: int64
          description: Number of the last change.
        policy:
          type: string
          description: The domain's command policy in YAML.
        addresses:
          type: array
          items:
            $ref: '#/components/schemas/OwnAddressReport'
          description: Addresses that edges have reported as their own. Commands never block them.
        commands:
          type: array
          items:
            $ref: '#/components/schemas/CommandRecord'
          description: The commands, sorted by last change.
    ContextCommand:
      type: object
      description: A command of a context.
      required: [id, action, target, state]
      properties:
        id:
          type: string
          description: Its ID.
        action:
          enum: [deny, allow, undo, approve, set, query, policy, detail, collect, restrict, suspend]
          description: '`restrict` or `suspend`.'
        target:
          type: string
          description: The flow or account.
        state:
          enum: [proposed, simulated, sent, active, failed, refused, expired, undone, answered]
          description: Its state across all edges.
    ContextStatus:
      type: object
      description: An active context.
      required: [name, state, by, since, alarms, commands, awaits_approval]
      properties:
        name:
          type: string
          description: Its name in the policy.
        subject:
          type: string
          description: The asset, address or account to which it is limited.
        state:
          enum: [simulated, proposed, sent, enforced, incomplete]
          description: How it acts.
        by:
          type: string
          description: The user who started it, `rule ID`, or `schedule`.
        since:
          type: string
          format: date-time
          description: When it started.
        until:
          type: string
          format: date-time
          description: When it ends. Absent if it has no end.
        alarms:
          type: array
          items:
            type: string
          description: The IDs of the alarms that keep it active.
        commands:
          type: array
          items:
            $ref: '#/components/schemas/ContextCommand'
          description: Its commands. Contexts can share one.
        problem:
          $ref: '#/components/schemas/Change'
          description: Why it is incomplete.
        awaits_approval:
          type: boolean
          description: Whether it awaits approval, or would if it were not simulated.
    Contribution:
      type: object
      description: A value that belongs to one custodian.
      required: [index, value]
      properties:
        index:
          type: integer
          description: The custodian's index.
        value:
          type: string
          contentEncoding: base64
          description: The value.
    CoreDraw:
      type: object
      description: The draw of a core's next image.
      required: [core, grant, deadline, odds]
      properties:
        core:
          type: string
          description: The core's ID.
        grant:
          type: integer
          format: int64
          description: The number of the renewal grant that opened it.
        deadline:
          type: integer
          format: int64
          description: When the coin times out, in nanoseconds since 1970 UTC.
        odds:
          type: array
          items:
            $ref: '#/components/schemas/ImageOdds'
          description: The candidates, fixed before the coin was requested.
        result:
          $ref: '#/components/schemas/CoreImage'
          description: The result; absent while the coin is pending.
    CoreErasure:
      type: object
      description: How far one core has carried out the redactions in the ledger.
      required: [core, hidden, deleted]
      properties:
        core:
          type: string
          description: Its ID.
        hidden:
          type: integer
          format: int64
          description: It returns no event that the redactions up to this entry erase; 0 for none.
        deleted:
          type: integer
          format: int64
          description: It has deleted the bytes of the events up to this entry; 0 for none.
        waiting:
          type: string
          description: What it is waiting for. Absent if it has nothing to do.
        locked_until:
          type: string
          format: date-time
          description: Until when its cold store has locked objects with erased events. Absent if it has none.
    CoreFeatures:
      type: object
      description: The response of `GET /v1/features`. It describes one core and differs from core to core.
      required: [supported_level, feature_level, epoch, peers, states]
      properties:
        supported_level:
          type: integer
          description: The highest feature level that the core's program supports.
        feature_level:
          type: integer
          description: The active feature level in the core's current epoch.
        epoch:
          type: integer
          description: The core's current epoch.
        peers:
          type: array
          items:
            $ref: '#/components/schemas/PeerFeatures'
          description: The nodes that are connected to the core.
        states:
          type: array
          items:
            $ref: '#/components/schemas/StateDigest'
          description: 'Digests of the replicated state in this epoch, oldest first: up to 8 checkpoints and 8 idle states.'
    CoreImage:
      type: object
      description: The image that a core runs.
      required: [core, image, drawn, without_coin]
      properties:
        core:
          type: string
          description: The core's ID.
        image:
          type: string
          description: The image's name.
        drawn:
          type: boolean
          description: Whether it results from a draw, rather than from an administrator's statement.
        without_coin:
          type: boolean
          description: Whether it was chosen predictably, because the coin timed out.
    CoreRenewal:
      type: object
      description: The renewal state of one core.
      required: [core, keys_since, renewals, attempts, reactive, alarmed]
      properties:
        core:
          type: string
          description: Its ID.
        keys_since:
          type: integer
          description: The first epoch with its current keys.
        fresh_at:
          type: string
          format: date-time
          description: When it got these keys or joined the schedule. Absent before the first cut.
        grant:
          $ref: '#/components/schemas/RenewalGrant'
          description: Its unfinished renewal, whose deadline may have passed.
        last:
          $ref: '#/components/schemas/RenewalGrant'
          description: Its last finished renewal.
        renewals:
          type: integer
          format: int64
          description: The number of its finished renewals.
        attempts:
          type: integer
          description: The number of grants since its last finished renewal.
        requested:
          type: string
          format: date-time
          description: When an administrator requested a renewal that has not been granted yet.
        detected:
          $ref: '#/components/schemas/Accusation'
          description: Its proven faults.
        suspected:
          $ref: '#/components/schemas/Accusation'
          description: The latest suspicion, which may have expired.
        reactive:
          type: array
          items:
            $ref: '#/components/schemas/RenewalGrant'
          description: Its recent grants after an accusation, which count against the rate limits.
        alarmed:
          type: boolean
          description: Whether the alarm for an overdue renewal has been raised.
    CustodianId:
      type: object
      description: Identifies a custodian.
      required: [core, key]
      properties:
        core:
          type: string
          description: The ID of its core.
        key:
          type: string
          description: The Ed25519 key of the core or its warden, in base64.
    CustodyAnswers:
      type: object
      description: The answers to a read, which only its one-time key opens.
      required: [round, wrap, commitments, cores, answers]
      properties:
        round:
          type: integer
          format: int64
          description: The ID of the round that produced the current sharing.
        wrap:
          type: string
          contentEncoding: base64
          description: The wrapped key.
        commitments:
          type: array
          items:
            type: string
            contentEncoding: base64
          description: The commitments that verify the decryption shares.
        cores:
          type: array
          items:
            type: string
          description: The cores of the custodians, by index.
        answers:
          type: array
          items:
            $ref: '#/components/schemas/Contribution'
          description: The sealed answers.
    CustodyCoin:
      type: object
      description: A public coin.
      required: [label, shares]
      properties:
        label:
          type: string
          description: Its name.
        shares:
          type: array
          items:
            $ref: '#/components/schemas/Contribution'
          description: The verified shares, until there are enough.
        value:
          type: string
          contentEncoding: base64
          description: Its 32 random bytes. Absent until f + 1 custodians have contributed.
    CustodyRead:
      type: object
      description: An open read.
      required: [request, reader, expires, answers]
      properties:
        request:
          $ref: '#/components/schemas/CustodyRequest'
          description: The request.
        reader:
          type: string
          description: Whose quota it counts against.
        expires:
          type: integer
          format: int64
          description: When it is dropped, in nanoseconds since 1970 UTC.
        answers:
          type: array
          items:
            $ref: '#/components/schemas/Contribution'
          description: The sealed answers under the current sharing.
    CustodyRequest:
      type: object
      description: Asks the custodians to unwrap a key and to sign a manifest.
      required: [id, wrap, reader_key, manifest_hash]
      properties:
        id:
          type: string
          description: Identifies the read; at most 128 characters.
        wrap:
          type: string
          contentEncoding: base64
          description: The wrapped key.
        reader_key:
          type: string
          contentEncoding: base64
          description: The raw one-time X25519 key to which answers are sealed.
        manifest_hash:
          type: string
          contentEncoding: base64
          description: SHA-256 of the manifest.
    CustodyState:
      type: object
      description: The agreed state of the domain's shared key. It contains no secrets.
      required: [version, reads, coins, repairs, false_dealers, restores, lost_keys]
      properties:
        version:
          type: integer
          format: int64
          description: Increases with every change; 0 if no key was ever needed.
        reads:
          type: array
          items:
            $ref: '#/components/schemas/CustodyRead'
          description: The open reads, oldest first.
        coins:
          type: array
          items:
            $ref: '#/components/schemas/CustodyCoin'
          description: The latest coins, oldest first.
        repairs:
          type: array
          items:
            $ref: '#/components/schemas/RepairAccount'
          description: How often each custodian has asked for a new share.
        false_dealers:
          type: array
          items:
            $ref: '#/components/schemas/CustodianId'
          description: The custodians that provably dealt a false share.
        restores:
          type: array
          items:
            $ref: '#/components/schemas/RestoreVote'
          description: The votes for a sharing that a recovery has dropped.
        key:
          $ref: '#/components/schemas/SharedKey'
          description: The current sharing. Absent until the key is generated.
        round:
          $ref: '#/components/schemas/SharingRound'
          description: The round in progress, if any.
        lost_keys:
          type: integer
          description: How many keys were replaced because too few shares remained.
    Dealing:
      type: object
      description: One dealer's sharing of its old share, or of a random secret.
      required: [dealer, commitments, proof, ephemeral, shares]
      properties:
        dealer:
          type: integer
          description: Its index in the old sharing; during key generation, in the round.
        commitments:
          type: array
          items:
            type: string
            contentEncoding: base64
          description: The Feldman commitments.
        proof:
          type: string
          contentEncoding: base64
          description: Proves knowledge of the secret.
        ephemeral:
          type: string
          contentEncoding: base64
          description: The public key that encrypts the sub-shares, with a proof of knowledge.
        shares:
          type: array
          items:
            type: string
            contentEncoding: base64
          description: The encrypted sub-shares, in the order of the inboxes.
    DecisionProof:
      type: object
      description: The operator's signature of a decision (docs/internals/formats.md).
      required: [digest, text_sha256, signature]
      properties:
        digest:
          type: string
          description: SHA-256 of the signed decision, which also names its receipt.
        text_sha256:
          type: string
          description: SHA-256 of its text.
        signature:
          type: string
          description: The Ed25519 signature in base64.
        expires:
          type: string
          format: date-time
          description: The signed expiry of a proposal. Absent for other decisions.
        approvals:
          type: array
          items:
            $ref: '#/components/schemas/Approval'
          description: The signatures of further administrators. Absent if there are none.
        notes:
          type: object
          additionalProperties:
            type: string
          description: The signed notes, such as the commit that the decision comes from. Absent if there are none.
    DescriptionResponse:
      type: object
      description: A domain description.
      required: [description]
      properties:
        description:
          type: string
          description: The text of domain.yaml with its signature.
    DisabledRules:
      type: object
      description: The rules that are switched off.
      required: [version, switches]
      properties:
        version:
          type: integer
          format: int64
          description: Increases with each change.
        switches:
          type: array
          items:
            $ref: '#/components/schemas/RuleSwitch'
          description: Oldest first, including expired ones. A rule is in at most one.
    DiversityState:
      type: object
      description: The agreed pool of images, and which of them the cores run.
      required: [version, revision, pool, running, retired, draws, last_grant]
      properties:
        version:
          type: integer
          format: int64
          description: Increases with every change.
        revision:
          type: integer
          format: int64
          description: The number of the pool's decision in the history; 0 if there is none.
        pool:
          $ref: '#/components/schemas/ImagePool'
          description: The images and their flaws.
        running:
          type: array
          items:
            $ref: '#/components/schemas/CoreImage'
          description: The cores whose image is known.
        retired:
          type: array
          items:
            type: string
          description: The images that renewals have replaced, the latest first.
        draws:
          type: array
          items:
            $ref: '#/components/schemas/CoreDraw'
          description: The draws of renewals that have not completed.
        last_grant:
          type: integer
          format: int64
          description: The number of the latest renewal grant that this state takes into account.
    DomainArchive:
      type: object
      description: 'How long archives keep events, and their cold store: the section `archive` of a description.'
      required: [days, channels]
      properties:
        days:
          type: integer
          description: The retention of the channels that are not listed.
        channels:
          type: object
          additionalProperties:
            type: integer
          description: The days of the channels that have their own retention, and therefore their own files.
        cold:
          $ref: '#/components/schemas/DomainColdStore'
          description: The cold store; null for none.
    DomainColdStore:
      type: object
      description: 'A cold store as a description names it. It has no secrets: credentials stay on each machine.'
      required: [url, key, old_keys, object_lock]
      properties:
        url:
          type: string
          description: '`s3://BUCKET/PREFIX` or `file:///PATH`, without a trailing slash.'
        key:
          type: string
          description: The fingerprint of the key that encrypts new objects.
        old_keys:
          type: array
          items:
            type: string
          description: The fingerprints of earlier keys, which only decrypt.
        object_lock:
          type: boolean
          description: Whether objects are locked in compliance mode.
        endpoint:
          type: string
          format: uri
          description: The URL of the S3 server. Absent for that of each core's environment.
        region:
          type: string
          description: The region. Absent for that of each core's environment.
        path_style:
          type: boolean
          description: Whether the bucket is part of the path. Absent if it is so with a custom endpoint.
    DueReport:
      type: object
      description: One period of a scheduled report.
      required: [id, tenant, definition, since, until, skipped]
      properties:
        id:
          type: string
          description: Identifies the email. It is the same for every attempt.
        tenant:
          type: string
          description: The tenant.
        definition:
          $ref: '#/components/schemas/ReportDefinition'
          description: The schedule.
        since:
          type: string
          format: date-time
          description: The start of the period.
        until:
          type: string
          format: date-time
          description: Its end.
        skipped:
          type: integer
          description: The number of periods directly before it that were dropped.
        error:
          type: string
          description: The error that the cores have recorded.
    DueReportsResponse:
      type: object
      description: The reports that a gateway must send.
      required: [reports]
      properties:
        reports:
          type: array
          items:
            $ref: '#/components/schemas/DueReport'
          description: At most one period of each schedule.
    EdgeMemberReport:
      type: object
      description: A member of an edge.
      required: [edge, member]
      properties:
        edge:
          type: string
          description: ID of the edge.
        member:
          $ref: '#/components/schemas/MemberReport'
          description: Its state. Load and batches are up to a minute old.
    EdgeTroubleReport:
      type: object
      description: An edge that fails to enforce blocks.
      required: [edge, reason]
      properties:
        edge:
          type: string
          description: ID of the edge.
        reason:
          type: string
          description: The cause as reported by the edge.
    EnrolledAgent:
      type: object
      description: An agent that has enrolled.
      required: [name, edge, group, key]
      properties:
        name:
          type: string
          description: Its name, unique in the domain.
        edge:
          type: string
          description: The edge that admits it.
        group:
          type: string
          description: The group whose configuration it may read.
        key:
          type: string
          description: The SHA-256 of the SubjectPublicKeyInfo of its TLS certificate, in hex.
        tenant:
          type: string
          description: The tenant of its events at a shared edge; null for the owner of the edge.
    ErasureRecord:
      type: object
      description: One decision to erase events.
      required: [entry, time, by, reason, events, pending, refused, unsealed, redacted]
      properties:
        entry:
          type: integer
          format: int64
          description: The index of the decision in the ledger.
        time:
          type: string
          format: date-time
          description: Its agreed time.
        by:
          type: string
          description: Who signed it.
        reason:
          type: string
          description: Why.
        events:
          type: integer
          description: The number of events that it names.
        pending:
          type: integer
          description: The number of events whose batches the cores have yet to verify and redact.
        refused:
          type: integer
          description: The number of events that the cores did not erase.
        refusal:
          type: string
          description: Why they refused the first of those. Absent if there is none.
        unsealed:
          type: integer
          description: The number of batches that were redacted without a seal. Their other events cannot be proved.
        redacted:
          type: integer
          format: int64
          description: The index of the last `redact` entry in the ledger that it depends on; 0 for none.
    ErasuresResponse:
      type: object
      description: The recent erasures, and how far each core has carried them out.
      required: [erasures, cores, done, version]
      properties:
        erasures:
          type: array
          items:
            $ref: '#/components/schemas/ErasureRecord'
          description: The erasures, oldest first. The ledger has all.
        cores:
          type: array
          items:
            $ref: '#/components/schemas/CoreErasure'
          description: What each current core has last reported.
        done:
          type: integer
          format: int64
          description: The redactions up to this entry of the ledger have been carried out by all cores; 0 for none.
        version:
          type: integer
          format: int64
          description: Rises with every change.
    EventRecord:
      type: object
      description: An event. Field names follow the Elastic Common Schema, or start with `massif.`. Unset fields are omitted.
      required: [event.id, '@timestamp', event.created]
      patternProperties:
        ^labels\.:
          type: [string, integer]
      properties:
        event.id:
          type: string
          description: Edge, incarnation, batch sequence number and index in the batch. IDs are never reused.
        '@timestamp':
          type: string
          format: date-time
        event.created:
          type: string
          format: date-time
        massif.time.quality:
          type: string
        massif.time.error_us:
          type: integer
          format: int64
        massif.time.offset_minutes:
          type: integer
          format: int64
        massif.time.raw:
          type: string
        massif.time.late_ms:
          type: integer
          format: int64
        event.category:
          type: string
        event.action:
          type: string
        event.outcome:
          type: string
        event.dataset:
          type: string
        event.module:
          type: string
        massif.parser.name:
          type: string
        massif.parser.version:
          type: integer
          format: int64
        massif.parser.confidence_percent:
          type: integer
          format: int64
        log.syslog.severity.code:
          type: integer
          format: int64
        log.level:
          type: string
        log.syslog.facility.code:
          type: integer
          format: int64
        host.name:
          type: string
        process.name:
          type: string
        log.syslog.procid:
          type: string
        log.syslog.msgid:
          type: string
        log.syslog.structured_data:
          type: object
        user.name:
          type: string
        source.ip:
          type: string
        source.port:
          type: integer
          format: int64
        source.domain:
          type: string
        source.user.name:
          type: string
        source.mac:
          type: string
        destination.ip:
          type: string
        destination.port:
          type: integer
          format: int64
        destination.domain:
          type: string
        destination.user.name:
          type: string
        destination.mac:
          type: string
        network.protocol:
          type: string
        network.transport:
          type: string
        log.source.address:
          type: string
        log.source.port:
          type: integer
          format: int64
        log.source.tls.subject:
          type: string
        labels.method:
          type: string
        labels.invalid_user:
          type: integer
          format: int64
        event.reason:
          type: string
        event.code:
          type: string
        url.domain:
          type: string
        url.path:
          type: string
        url.query:
          type: string
        http.request.method:
          type: string
        http.response.status_code:
          type: integer
          format: int64
        http.request.referrer:
          type: string
        user_agent.original:
          type: string
        user.id:
          type: string
        user.domain:
          type: string
        group.name:
          type: string
        process.pid:
          type: integer
          format: int64
        process.executable:
          type: string
        process.command_line:
          type: string
        process.parent.executable:
          type: string
        file.path:
          type: string
        service.name:
          type: string
        rule.name:
          type: string
        rule.id:
          type: string
        dns.question.name:
          type: string
        dns.question.type:
          type: string
        dns.response_code:
          type: string
        network.bytes:
          type: integer
          format: int64
        observer.ingress.interface.name:
          type: string
        observer.egress.interface.name:
          type: string
        email.from.address:
          type: string
        email.to.address:
          type: string
        email.message_id:
          type: string
        container.id:
          type: string
        container.name:
          type: string
        container.image.name:
          type: string
        massif.channel:
          type: string
        massif.count:
          type: integer
          format: int64
        event.start:
          type: string
          format: date-time
        event.end:
          type: string
          format: date-time
        tags:
          type: array
          items:
            type: string
        message:
          type: string
        event.original:
          type: string
    EvidenceAmount:
      type: object
      description: A number of records and their size before erasure coding.
      required: [records, bytes]
      properties:
        records:
          type: integer
          description: The number.
        bytes:
          type: integer
          format: int64
          description: The size.
    EvidenceLimits:
      type: object
      description: The quotas of the store.
      required: [store, rules, rule, operator]
      properties:
        store:
          $ref: '#/components/schemas/EvidenceAmount'
          description: For all records.
        rules:
          $ref: '#/components/schemas/EvidenceAmount'
          description: For all rules together.
        rule:
          $ref: '#/components/schemas/EvidenceAmount'
          description: For each rule.
        operator:
          $ref: '#/components/schemas/EvidenceAmount'
          description: For each operator or console user.
    EvidencePage:
      type: object
      description: A page of records.
      required: [version, records]
      properties:
        version:
          type: integer
          format: int64
          description: Rises with every change of the store.
        records:
          type: array
          items:
            $ref: '#/components/schemas/EvidenceRecord'
          description: The records, newest first.
        next:
          type: integer
          format: int64
          description: The value of `before` for the next page; absent on the last.
    EvidenceRecord:
      type: object
      description: A record in resilient storage.
      required: [id, number, label, subject, owner, requested, until, state, holders, bytes, version]
      properties:
        id:
          type: string
          description: 32 hex digits.
        number:
          type: integer
          format: int64
          description: Its position among all records, from 1.
        label:
          type: string
          description: The label of the first request; the ID of the alarm if a rule made it.
        subject:
          type: string
          description: A hash of the alarms and events that were requested.
        owner:
          type: string
          description: 'Whose quota it uses: `rule/ID`, `operator/ID` or `user/NAME`.'
        requested:
          type: string
          format: date-time
          description: When it was first requested.
        until:
          type: string
          format: date-time
          description: The end of its retention period.
        state:
          enum: [settling, building, sealed, safe, unreadable]
          description: Its stage.
        holders:
          type: array
          items:
            type: string
          description: The cores that hold a piece.
        bytes:
          type: integer
          format: int64
          description: Its size; an estimate until it is sealed.
        version:
          type: integer
          format: int64
          description: Rises with every change of the record.
        header:
          $ref: '#/components/schemas/RecordHeader'
          description: What the cores have agreed on; absent until it is sealed.
        ledger_index:
          type: integer
          format: int64
          description: The ledger entry whose body is the manifest; absent until it is sealed.
        unlisted_events:
          type: integer
          description: How many events a rule has added that its alarm does not list. Absent if none.
        tenant:
          type: string
          description: The tenant whose alarms and events it has. Absent for the default one.
        is_inherited:
          type: boolean
          description: Whether that tenant was removed, so that the provider has taken it over. Absent otherwise.
    EvidenceReport:
      type: object
      description: Two conflicting statements from one node.
      required: [kind, against, instance, first, second, number]
      properties:
        kind:
          type: string
          description: The fault, such as `SourceEquivocation`.
        against:
          type: string
          description: ID of the node.
        instance:
          type: string
          description: Edge, incarnation and sequence number of the batch.
        first:
          type: string
          description: The digest that was claimed first or decided, in hex.
        second:
          type: string
          description: The other digest.
        number:
          type: integer
          format: int64
          description: Number of the entry since the process started, from 1.
    EvidenceRisk:
      type: object
      description: What the loss of some cores would destroy.
      required: [version, records]
      properties:
        version:
          type: integer
          format: int64
          description: Rises with every change of the store.
        records:
          type: integer
          description: How many records have fewer than f + 1 pieces on the other cores, apart from those that are lost.
    EvidenceStatus:
      type: object
      description: The usage of a tenant, and the health of its records. For the provider, the health is that of all records.
      required: [version, limits, used, building, unsafe, lacking, rejected, lost]
      properties:
        version:
          type: integer
          format: int64
          description: Rises with every change of the store.
        limits:
          $ref: '#/components/schemas/EvidenceLimits'
          description: The quotas.
        used:
          $ref: '#/components/schemas/EvidenceAmount'
          description: What its records use.
        building:
          type: integer
          description: How many records the cores are building.
        unsafe:
          type: integer
          description: How many sealed records have a piece on fewer than n - f cores.
        lacking:
          type: array
          items:
            $ref: '#/components/schemas/LackingPieces'
          description: The cores that lack pieces.
        rejected:
          type: array
          items:
            $ref: '#/components/schemas/RejectedKeeps'
          description: What was not kept, for the 64 most recent owners and reasons.
        lost:
          type: integer
          description: How many of the unsafe records have fewer than f + 1 pieces left.
        of_tenants:
          $ref: '#/components/schemas/EvidenceAmount'
          description: What the records of all other tenants use. Only the provider gets it, and only if there are any.
    ExceptionField:
      type: object
      description: One field in the key of an exception.
      required: [field, value]
      properties:
        field:
          type: string
          description: ECS name of the field.
        value:
          type: string
          description: The value that an alarm must have.
    FeedGap:
      type: object
      description: A range that this core lacks because retention deleted it or the core was offline. Others may still have
        it.
      required: [to]
      properties:
        from:
          type: string
          description: The cursor at its start. Absent if unknown.
        to:
          type: string
          description: The cursor at its end.
        events:
          type: integer
          format: int64
          description: Number of events in it, even if the request was for alarms. Absent if unknown.
    FeedHead:
      type: object
      description: How far a core has applied the total order.
      required: [position]
      properties:
        position:
          type: integer
          format: int64
          description: The position of its last entry; 0 if there is none.
    FeedItem:
      type: object
      description: An event, alarm or change, depending on `what`.
      required: [next]
      properties:
        next:
          type: string
          description: The cursor after this item.
        event:
          $ref: '#/components/schemas/EventRecord'
          description: The event.
        alarm:
          $ref: '#/components/schemas/AlarmRecord'
          description: The first revision of the alarm.
        change:
          $ref: '#/components/schemas/PastDecision'
          description: The decision.
    FeedPage:
      type: object
      description: A page of the feed.
      required: [items, next, more]
      properties:
        gap:
          $ref: '#/components/schemas/FeedGap'
          description: What this core lacks before the items.
        items:
          type: array
          items:
            $ref: '#/components/schemas/FeedItem'
          description: The items.
        next:
          type: string
          description: 'The cursor after the page, such as `1234.17`: the position of an entry, and the number of its items
            that precede it.'
        more:
          type: boolean
          description: Whether the core has more entries after the page.
        events_before:
          type: integer
          format: int64
          description: Number of events before `next` since the domain was created. Absent if the core no longer knows it,
            and for a tenant.
    FieldSummary:
      type: object
      description: A field that occurs.
      required: [name, count, types, top]
      properties:
        name:
          type: string
          description: Its name, without quotes.
        count:
          type: integer
          format: int64
          description: Number of events that have it.
        types:
          type: array
          items:
            type: string
          description: 'The types of its values, most frequent first: `number`, `time`, `address`, `boolean`, `text` or `array`.'
        top:
          type: array
          items:
            $ref: '#/components/schemas/FrequentValue'
          description: Its most frequent values, at most 20, by their first 128 bytes. Times have none.
        distinct:
          type: integer
          format: int64
          description: Number of distinct values, if there are at most 500.
        sampled:
          type: boolean
          description: True if there are more. Then `top` comes from a sample of 500, and has no counts.
    FlawGroup:
      type: object
      description: The flaws that occur in exactly the same images.
      required: [images, count, tenths, unrated, exploited, examples]
      properties:
        images:
          type: array
          items:
            type: integer
          description: The positions of those images in the pool.
        count:
          type: integer
          description: The number of flaws.
        tenths:
          type: integer
          description: The sum of their CVSS scores, in tenths.
        unrated:
          type: integer
          description: How many have no score.
        exploited:
          type: integer
          description: How many are known to be exploited.
        examples:
          type: array
          items:
            type: string
          description: The IDs of the worst.
    FleetConfiguration:
      type: object
      description: One revision of a central configuration.
      required: [target, revision, text, author, time]
      properties:
        target:
          type: string
          description: '`edge/ID` or `group/NAME`.'
        revision:
          type: integer
          format: int64
          description: Its number within the target, from 1.
        text:
          type: string
          description: YAML, which the cores do not interpret; empty if this revision removed the configuration.
        author:
          type: string
          description: Who signed it.
        time:
          type: string
          format: date-time
          description: The agreed time of the decision.
    FleetReport:
      type: object
      description: An edge's latest report on its agents.
      required: [edge, machine, age_seconds, inventory]
      properties:
        edge:
          type: string
          description: The edge.
        machine:
          type: integer
          description: 1 or 2 in a paired edge; otherwise 0.
        age_seconds:
          type: integer
          format: int64
          description: How long ago this core received it.
        inventory:
          type: string
          description: JSON, compressed with Brotli and in base64.
    FleetReports:
      type: object
      description: The reports that a core has received in this epoch.
      required: [reports]
      properties:
        reports:
          type: array
          items:
            $ref: '#/components/schemas/FleetReport'
          description: The latest of each machine of each edge.
    FleetRoster:
      type: object
      description: The agents that edges admit, and the tokens with which more can enroll.
      required: [invitations, agents, retired]
      properties:
        invitations:
          type: array
          items:
            $ref: '#/components/schemas/AgentInvitation'
          description: The tokens that are not revoked, oldest first.
        agents:
          type: array
          items:
            $ref: '#/components/schemas/EnrolledAgent'
          description: The enrolled agents, in the ordinal order of their names.
        retired:
          type: array
          items:
            $ref: '#/components/schemas/RetiredAgent'
          description: The most recently retired agents, oldest first.
    FleetState:
      type: object
      description: The agreed state of the fleet.
      required: [version, configurations, roster]
      properties:
        version:
          type: integer
          format: int64
          description: The number of changes so far.
        configurations:
          type: array
          items:
            $ref: '#/components/schemas/FleetConfiguration'
          description: The current and recent revisions, oldest first.
        roster:
          $ref: '#/components/schemas/FleetRoster'
          description: The agents and their tokens.
    FrequentValue:
      type: object
      description: A frequent value of a field.
      required: [value]
      properties:
        value:
          type: string
          description: The value.
        count:
          type: integer
          format: int64
          description: How often it occurs. Absent if it comes from a sample.
    GapReport:
      type: object
      description: Batches whose effects a core has, but not the batches themselves.
      required: [edge, class, incarnation, from, to]
      properties:
        edge:
          type: string
          description: ID of the edge.
        class:
          type: integer
          description: 0 for bulk and 1 for urgent.
        incarnation:
          type: integer
          format: int64
          description: Incarnation of the edge's spool.
        from:
          type: integer
          format: int64
          description: First sequence number.
        to:
          type: integer
          format: int64
          description: Last sequence number.
    GroupMember:
      type: object
      description: What a console has stated about a user's last sign-in.
      required: [console, user, groups, expires]
      properties:
        console:
          type: string
          description: The console, at which alone it holds.
        user:
          type: string
          description: The user.
        groups:
          type: array
          items:
            type: string
          description: Those of the user's groups that have a role.
        expires:
          type: string
          format: date-time
          description: When it ends.
    GroupRole:
      type: object
      description: The role of a group.
      required: [name, role, channels]
      properties:
        name:
          type: string
          description: The group exactly as the provider names it.
        role:
          enum: [viewer, analyst, operator, administrator]
          description: The role of its members.
        channels:
          type: array
          items:
            type: string
          description: The channels that they may read; empty for all.
    GroupsResponse:
      type: object
      description: The roles of groups, and their members.
      required: [groups, members, version]
      properties:
        groups:
          type: array
          items:
            $ref: '#/components/schemas/GroupRole'
          description: The mapping.
        members:
          type: array
          items:
            $ref: '#/components/schemas/GroupMember'
          description: The memberships, in the order in which they expire.
        version:
          type: integer
          format: int64
          description: The number of changes so far.
    HistoryLoss:
      type: object
      description: A part of the history that is missing.
      required: [channel, first, last, since, until]
      properties:
        channel:
          type: string
          description: A channel with its own files, empty for the other channels, `*` for all, or `#seals`.
        first:
          type: integer
          format: int64
          description: The first feed position; for seals, the first index in the ledger.
        last:
          type: integer
          format: int64
          description: The last one. Both are 0 for a period that has no positions.
        since:
          type: string
          format: date-time
          description: The start of its period.
        until:
          type: string
          format: date-time
          description: The end of its period, inclusive.
        events:
          type: integer
          format: int64
          description: The number of its events. Absent if unknown.
        tenant:
          type: string
          description: The only tenant that lacks it. Absent if all do.
    HistoryResponse:
      type: object
      description: The most recent decisions, up to 1,000.
      required: [decisions]
      properties:
        decisions:
          type: array
          items:
            $ref: '#/components/schemas/PastDecision'
          description: The decisions, oldest first.
    HoldAdministrator:
      type: object
      description: An administrator who was appointed before a hold.
      required: [id, key]
      properties:
        id:
          type: string
          description: The operator's ID at that time.
        key:
          type: string
          description: The fingerprint of the operator's key.
    HolderReports:
      type: object
      description: The reports of the holders that a core has.
      required: [reports]
      properties:
        reports:
          type: array
          items:
            type: string
          description: 'The last signed report of each holder: a line of JSON, and a line with its signature.'
    HoldsResponse:
      type: object
      description: The legal holds that are in effect.
      required: [holds, version]
      properties:
        holds:
          type: array
          items:
            $ref: '#/components/schemas/LegalHold'
          description: The holds, in the order in which they were added.
        version:
          type: integer
          format: int64
          description: The number of changes so far.
    ImageOdds:
      type: object
      description: A candidate of a draw.
      required: [image, weight]
      properties:
        image:
          type: string
          description: The image's name.
        weight:
          type: integer
          format: int64
          description: Its chance, relative to the sum of all weights.
    ImagePool:
      type: object
      description: System images and the flaws that they share.
      required: [images, candidates, groups]
      properties:
        images:
          type: array
          items:
            type: string
          description: The names of all images.
        candidates:
          type: array
          items:
            type: string
          description: The images that wardens may draw.
        groups:
          type: array
          items:
            $ref: '#/components/schemas/FlawGroup'
          description: The flaws, grouped by the images that have them. The group with the worst flaw is first.
    Import:
      type: object
      description: An import that the cores have agreed on.
      required: [file, by, time, events, is_finished, is_canceled]
      properties:
        file:
          $ref: '#/components/schemas/ImportedFile'
          description: What it brings.
        by:
          type: string
          description: Who began it.
        time:
          type: string
          format: date-time
          description: When it began.
        events:
          type: integer
          format: int64
          description: How many of its events the cores have ordered. The pipeline may drop records.
        is_finished:
          type: boolean
          description: Whether it has ended.
        is_canceled:
          type: boolean
          description: Whether it was ended although records were missing.
    ImportCount:
      type: object
      description: The progress of an import.
      required: [events]
      properties:
        events:
          type: integer
          format: int64
          description: How many of its events the cores have ordered.
    ImportPartResponse:
      type: object
      description: What the edge has replied to a part.
      required: [reply]
      properties:
        reply:
          type: string
          description: The reply in base64, which only the sender of the part can verify.
    ImportedFile:
      type: object
      description: The records of a file that one import brings, and how they are read.
      required: [id, name, sha256, records, digests, edge, zone, from, alarms, again]
      properties:
        id:
          type: string
          description: The value of `labels.import` in its events.
        name:
          type: string
          description: The path of the file on the operator's machine.
        sha256:
          type: string
          description: The hash of the file as it was on the disk.
        records:
          type: integer
          format: int64
          description: The number of its records.
        digests:
          $ref: '#/components/schemas/RecordDigests'
          description: What identifies these records, however the file is compressed.
        edge:
          type: string
          description: The edge that parses them.
        zone:
          type: string
          description: The time zone of times that have none.
        from:
          type: integer
          format: int64
          description: How many records at its start an earlier import has brought, because the file has grown since.
        alarms:
          type: boolean
          description: Whether rules see its events.
        again:
          type: boolean
          description: Whether the operator wants its records although a finished import may have brought them.
        year:
          type: integer
          description: The year of its first time that has none. Absent if all have one.
        channel:
          type: string
          description: The channel of its events. Absent if the pipeline chooses it.
        host:
          type: string
          description: The host of lines that name none.
        app:
          type: string
          description: The program whose own log it is.
        sample:
          type: string
          description: Hashes of some runs of its records, of 16 hex digits each, by which an edited copy is recognized.
    ImportsResponse:
      type: object
      description: The imports.
      required: [imports, version]
      properties:
        imports:
          type: array
          items:
            $ref: '#/components/schemas/Import'
          description: The imports, oldest first.
        version:
          type: integer
          format: int64
          description: The number of decisions about them so far.
    IndexReport:
      type: object
      description: The state of a core's index of rare values.
      required: [bytes, events, unindexed_events]
      properties:
        bytes:
          type: integer
          format: int64
          description: Its size, which is not a part of the archive's.
        events:
          type: integer
          format: int64
          description: The number of indexed events.
        unindexed_events:
          type: integer
          format: int64
          description: The number of compacted events that are not indexed yet, so that searches scan them.
        error:
          type: string
          description: The last failure of the past 20 minutes. Absent if there was none.
        omitted_events:
          type: integer
          format: int64
          description: The number of further events that searches scan, because index_history is off. Absent if none.
    IntelList:
      type: object
      description: An indicator list without its entries.
      required: [name, revision, indicators, bytes, updated, updated_by, complete]
      properties:
        name:
          type: string
          description: Its name.
        revision:
          type: string
          description: Identifies its content.
        indicators:
          type: integer
          description: Number of entries, including expired ones.
        bytes:
          type: integer
          description: Size of the entries.
        updated:
          type: string
          format: date-time
          description: Time of the last change.
        updated_by:
          type: string
          description: Who signed the last change.
        complete:
          type: boolean
          description: False while an update is in progress, and after one was interrupted.
        expires:
          type: string
          format: date-time
          description: When the whole list expires. Absent if it does not.
    IntelMatch:
      type: object
      description: An entry of a list.
      required: [list, type, indicator]
      properties:
        list:
          type: string
          description: The name of the list.
        type:
          type: string
          description: '`address`, `domain`, `url`, `email` or `hash`.'
        indicator:
          type: string
          description: The normalized value.
        expires:
          type: string
          format: date-time
          description: When it or its list expires. Absent if neither does.
    IntelMatches:
      type: object
      description: The result of a lookup.
      required: [version, matches]
      properties:
        version:
          type: integer
          format: int64
          description: The version of the lists.
        matches:
          type: array
          items:
            $ref: '#/components/schemas/IntelMatch'
          description: One entry of each list that has a matching one.
    IntelPage:
      type: object
      description: A page of entries.
      required: [records]
      properties:
        records:
          type: string
          description: Their binary form (docs/internals/formats.md), in base64.
        next:
          type: integer
          description: The start of the next page. Absent on the last one.
    IntelResponse:
      type: object
      description: The indicator lists.
      required: [version, lists]
      properties:
        version:
          type: integer
          format: int64
          description: The number of their last change in the history; 0 if there is none.
        lists:
          type: array
          items:
            $ref: '#/components/schemas/IntelList'
          description: The lists, ordered by name.
    IntervalCount:
      type: object
      description: The number of events in an interval.
      required: [time, count]
      properties:
        time:
          type: string
          format: date-time
          description: Start of the interval.
        count:
          type: integer
          format: int64
          description: Number of events.
        values:
          type: array
          items:
            $ref: '#/components/schemas/ValueCount'
          description: "With `split_by`: those of the response's `values` that occur in this interval, in that order."
    LackingPieces:
      type: object
      description: A core that lacks pieces.
      required: [core, records]
      properties:
        core:
          type: string
          description: Its ID.
        records:
          type: integer
          description: The number of sealed records of which it has no piece.
    LedgerEntries:
      type: object
      description: The entries of an alarm or an event, or of decisions.
      required: [indexes]
      properties:
        indexes:
          type: array
          items:
            type: integer
            format: int64
          description: Their indexes, newest first.
    LedgerLimits:
      type: object
      description: How much may enter the ledger for good, in MiB per day before compression.
      required: [source, edge, records, alarms, signer, audit]
      properties:
        source:
          type: integer
          description: Events of ledger channels from one sender at one edge.
        edge:
          type: integer
          description: Events of ledger channels from one edge.
        records:
          type: integer
          description: Container records, and other events that one edge creates itself.
        alarms:
          type: integer
          description: Alarms of one rule at one edge, and the automatic changes that one rule or edge causes.
        signer:
          type: integer
          description: Decisions of one operator or console user.
        audit:
          type: integer
          description: Audit records of one core or console.
    LedgerQuotaReport:
      type: object
      description: The quotas of the ledger, and who has used them up.
      required: [limits, exceeded]
      properties:
        limits:
          $ref: '#/components/schemas/LedgerLimits'
          description: The quotas.
        exceeded:
          type: array
          items:
            type: string
          description: The accounts that have raised an alarm in the last day, such as `events/edge1/192.0.2.7`.
    LedgerRecord:
      type: object
      description: An entry of the ledger.
      required: [index, kind, time, fields]
      properties:
        index:
          type: integer
          format: int64
          description: Its index.
        kind:
          type: string
          description: Its kind.
        time:
          type: string
          format: date-time
          description: Its agreed time.
        fields:
          type: array
          items:
            type: string
          description: The fields of its leaf.
        body:
          type: string
          description: The audit record, as JSON. Absent for a request with `values`.
        alarm:
          type: string
          description: The ID of the alarm. Absent for other kinds.
    LedgerRecords:
      type: object
      description: A page of entries.
      required: [records]
      properties:
        records:
          type: array
          items:
            $ref: '#/components/schemas/LedgerRecord'
          description: The entries that are not erased, oldest first.
        next:
          type: integer
          format: int64
          description: The start of the next page. Absent on the last one.
    LedgerReport:
      type: object
      description: The status of one core's copy of the ledger.
      required: [size, covering_size, corrupt_files, restored_files]
      properties:
        origin:
          type: string
          description: The identity of the log; absent while the ledger is empty.
        size:
          type: integer
          format: int64
          description: The size of the newest checkpoint that the core can sign.
        covering_size:
          type: integer
          format: int64
          description: The smallest size of a checkpoint that covers everything that the core has ordered.
        corrupt_files:
          type: integer
          format: int64
          description: Corrupt files that the core has found since it started or the epoch began.
        restored_files:
          type: integer
          format: int64
          description: Files that it has completed or replaced in that time.
        incomplete_files:
          type: integer
          format: int64
          description: Files that its last check could not restore; absent until the first check has ended.
    LegalHold:
      type: object
      description: A period whose events must not be deleted.
      required: [name, since, by, time, administrators]
      properties:
        name:
          type: string
          description: Its name.
        since:
          type: string
          format: date-time
          description: The start of the period.
        by:
          type: string
          description: Who signed the decision.
        time:
          type: string
          format: date-time
          description: The agreed time of that decision.
        administrators:
          type: array
          items:
            $ref: '#/components/schemas/HoldAdministrator'
          description: The administrators at that time. Only their keys count for lifting it early.
        until:
          type: string
          format: date-time
          description: The end of the period, exclusive. Absent if it also covers what arrives later.
        channel:
          type: string
          description: Its channel. Absent for all.
        reason:
          type: string
          description: Why it was added. Absent if no reason was given.
        protected_until:
          type: string
          format: date-time
          description: The time from which any administrator can lift it. Absent if that always takes two.
        is_imposed:
          type: boolean
          description: Whether the provider has added it to a tenant, whose keys then cannot lift it. Absent otherwise.
        removed_tenant:
          type: string
          description: The removed tenant whose events it keeps. Absent unless the default tenant has taken it over.
        earlier_erasures:
          $ref: '#/components/schemas/UnfinishedErasures'
          description: The erasures that were under way when it was added, and that continue. Absent if none were.
    ListedAlarm:
      type: object
      description: A revision of an alarm in the list.
      required: [ordinal, alarm]
      properties:
        ordinal:
          type: integer
          format: int64
          description: Its position, equal on all correct cores.
        alarm:
          $ref: '#/components/schemas/AlarmRecord'
          description: The revision.
    LossesResponse:
      type: object
      description: What one core lacks, and nobody has written off.
      required: [objects, gaps, backfilling, has_more]
      properties:
        objects:
          type: array
          items:
            $ref: '#/components/schemas/HistoryLoss'
          description: Its cold objects that are lost or altered.
        gaps:
          type: array
          items:
            $ref: '#/components/schemas/HistoryLoss'
          description: The gaps and damaged blocks of its archive within their retention.
        backfilling:
          type: boolean
          description: Whether it is still trying to get those from elsewhere.
        has_more:
          type: boolean
          description: Whether older losses are left out. They are listed once these are repaired or written off.
        expired:
          type: object
          additionalProperties:
            type: integer
            format: int64
          description: The position up to which each channel has expired on it, or 0. Absent for a restricted reader.
    MeasuredPath:
      type: object
      description: One path from an edge to a core, as the edge measures it.
      required: [core, paranoid, in_use, working, blamed, rtt_microseconds, loss_per_mille, faults, cost]
      properties:
        core:
          type: string
          description: The ID of the core.
        via:
          type: string
          description: The ID of the relay; absent for the direct path.
        paranoid:
          type: boolean
          description: Whether the edge uses all paths to this core.
        in_use:
          type: boolean
          description: Whether new batches take this path.
        working:
          type: boolean
          description: Whether its first link is up and its latest outcome was a receipt.
        blamed:
          type: boolean
          description: Whether the edge avoids it because of a recent fault.
        rtt_microseconds:
          type: integer
          format: int64
          description: The smoothed round-trip time; 0 if it was never measured.
        loss_per_mille:
          type: integer
          description: The smoothed share of envelopes without a receipt.
        faults:
          type: integer
          description: How often it was blamed in this epoch and run of the edge.
        cost:
          type: integer
          description: The cost of its uplink.
    MemberReport:
      type: object
      description: A member of a core or an edge.
      required: [id, address, load, batches]
      properties:
        id:
          type: string
          description: Its ID. That of a rejected member is unverified and may be empty.
        address:
          type: string
          description: Its address.
        trouble:
          type: string
          description: Why it is unavailable. Absent if healthy.
        load:
          type: integer
          description: Its load in percent.
        batches:
          type: integer
          format: int64
          description: Number of batches that it matched against the rules or parsed.
        mode:
          type: string
          description: '`active`, `spare` (on standby) or `draining`. Absent for a rejected member.'
        store_trouble:
          type: string
          description: Why it stores no new blocks, such as a full disk. Absent if healthy.
        lost_files:
          type: integer
          description: How many of its archive files were missing at the last inventory; null if none were.
        stored_bytes:
          type: integer
          format: int64
          description: The bytes of the archive that depend on it. Absent if its node has no archive.
    NodeAttestation:
      type: object
      description: An attestation that is in the ledger.
      required: [node, time, attestation]
      properties:
        node:
          type: string
          description: The node whose warden signed it.
        time:
          type: string
          format: date-time
          description: The agreed time of its entry.
        attestation:
          $ref: '#/components/schemas/Attestation'
          description: What the warden says.
    ObjectPeriod:
      type: object
      description: A period of agreed time in the cold store.
      required: [channel, since, until]
      properties:
        channel:
          type: string
          description: A channel with its own files; otherwise empty.
        since:
          type: string
          format: date-time
          description: Its start.
        until:
          type: string
          format: date-time
          description: Its end.
    OffloadResponse:
      type: object
      description: The progress of an offload.
      required: [ordered, cold]
      properties:
        ordered:
          type: integer
          format: int64
          description: The last position of the core's feed.
        cold:
          $ref: '#/components/schemas/ColdReport'
          description: The state of its cold tier.
        remaining_bytes:
          type: integer
          format: int64
          description: The size of the local files up to the position. Absent until the archive has reached it.
    OutputReport:
      type: object
      description: An output as one core sees it.
      required: [name, gateway, position, lag_events, records, refused, stands_seconds, gateway_is_linked, paused]
      properties:
        name:
          type: string
          description: Its name.
        gateway:
          type: string
          description: ID of its gateway.
        position:
          type: integer
          format: int64
          description: Everything up to this feed position has been written.
        lag_events:
          type: integer
          format: int64
          description: Number of events after that position, plus what is queued at the gateway.
        records:
          type: integer
          format: int64
          description: Number of records, notifications or ticket updates that the destination has accepted.
        refused:
          type: integer
          format: int64
          description: Number of records that the destination rejected permanently.
        trouble:
          type: string
          description: Why nothing is being written. Absent if healthy.
        queued:
          type: integer
          format: int64
          description: How many records, notifications or tickets wait at the gateway. Absent if none do.
        shortened:
          type: integer
          format: int64
          description: How many records were shortened to fit the destination. Absent if none were.
        gaps:
          type: integer
          format: int64
          description: How often entries were deleted or had expired before they were written. Absent if none were.
        waiting_since:
          type: string
          format: date-time
          description: The time of the oldest pending entry. Absent if there is none.
        stands_seconds:
          type: integer
          format: int64
          description: How long it has been stalled with records pending; 0 if it is paused.
        gateway_is_linked:
          type: boolean
          description: Whether its gateway is connected to the core.
        paused:
          type: boolean
          description: Whether an operator has paused it.
        order_wait_ms:
          type: integer
          format: int64
          description: How long an event waits for earlier ones, in milliseconds. Absent if the output does not sort by time.
    OutputsResponse:
      type: object
      description: The definitions of all outputs.
      required: [text, version]
      properties:
        text:
          type: string
          description: The definitions in YAML.
        version:
          type: integer
          format: int64
          description: Rises with every decision, and is 0 before the first. A smaller value indicates a lagging core.
    OwnAddressReport:
      type: object
      description: An address of an edge.
      required: [edge, address]
      properties:
        edge:
          type: string
          description: ID of the edge.
        address:
          type: string
          description: The address.
    PastDecision:
      type: object
      description: An operator decision in the history.
      required: [number, time, decided_at, operator, kind, epoch, changes]
      properties:
        number:
          type: integer
          format: int64
          description: Its number, from 1.
        time:
          type: string
          format: date-time
          description: Agreed time.
        decided_at:
          type: string
          format: date-time
          description: When it was signed, by the operator's clock.
        operator:
          type: string
          description: Who signed it; `CONSOLE/USER` for a console user.
        kind:
          type: string
          description: Its kind, such as `rules` or `alarms`.
        epoch:
          type: integer
          description: The epoch in which it applies.
        changes:
          type: array
          items:
            type: string
          description: What changed, one line each. The wording never changes.
        details:
          type: array
          items:
            $ref: '#/components/schemas/Change'
          description: The lines of `changes` as codes with arguments. Absent for a decision made at feature level 1.
        proof:
          $ref: '#/components/schemas/DecisionProof'
          description: The signature. Absent at feature level 1, and for entries that no operator submitted.
    PathsResponse:
      type: object
      description: What the edges have told one core about their paths.
      required: [feature_level, edges, reports]
      properties:
        feature_level:
          type: integer
          description: The active feature level. Edges report their paths from level 2 on.
        edges:
          type: array
          items:
            type: string
          description: The IDs of all edges, including those without a report.
        reports:
          type: array
          items:
            $ref: '#/components/schemas/StreamPaths'
          description: The latest report of each edge, machine and stream class.
    PeerFeatures:
      type: object
      description: What a core learned about a connected node during the TLS handshake.
      required: [id, supported_level]
      properties:
        id:
          type: string
          description: The node's ID.
        supported_level:
          type: integer
          description: The highest level that both support. For a paired edge, the lower level of its two machines.
        missing_machine:
          type: integer
          description: The machine of a paired edge that is not connected (1 or 2). Absent if none is missing.
    PeerReport:
      type: object
      description: A link of a core.
      required: [id, role, up]
      properties:
        id:
          type: string
          description: ID of the other node.
        role:
          type: string
          description: Its role.
        up:
          type: boolean
          description: Whether the link is established.
    PolicyResponse:
      type: object
      description: The response policy and its current effect.
      required: [version, revision, text, author, contexts, skipped]
      properties:
        version:
          type: integer
          format: int64
          description: A number that rises with every change of this response.
        revision:
          type: integer
          format: int64
          description: The history number of the decision that applied the policy; 0 if there is no policy.
        text:
          type: string
          description: The policy as YAML; empty if there is none.
        author:
          type: string
          description: Who applied it.
        contexts:
          type: array
          items:
            $ref: '#/components/schemas/ContextStatus'
          description: The active contexts, oldest first. Includes `always` if it prohibits something.
        skipped:
          type: array
          items:
            $ref: '#/components/schemas/SkippedAlarm'
          description: For each context, a recent alarm that did not start it.
    ProcessCounts:
      type: object
      description: The cases of a process since its rule was added.
      required: [rule, started, running, finished, fitting, deviated, violated, expired, evicted]
      properties:
        rule:
          type: string
          description: ID of the rule.
        started:
          type: integer
          format: int64
          description: All cases.
        running:
          type: integer
          format: int64
          description: Unfinished cases that are being followed.
        finished:
          type: integer
          format: int64
          description: Cases that are at an end of the model.
        fitting:
          type: integer
          format: int64
          description: Finished cases without a deviation.
        deviated:
          type: integer
          format: int64
          description: Cases with a deviation, finished or not.
        violated:
          type: integer
          format: int64
          description: Cases that violated a goal.
        expired:
          type: integer
          format: int64
          description: Cases that expired unfinished.
        evicted:
          type: integer
          format: int64
          description: Cases that were evicted unfinished.
    ProcessesResponse:
      type: object
      description: The processes among the rules.
      required: [processes]
      properties:
        processes:
          type: array
          items:
            $ref: '#/components/schemas/ProcessCounts'
          description: Their counts, in the order of the rules.
    QueryToken:
      type: object
      description: A credential for the API and the MCP route of the consoles.
      required: [name, sha256, channels]
      properties:
        name:
          type: string
          description: Its unique name.
        sha256:
          type: string
          description: The hash of its secret.
        channels:
          type: array
          items:
            type: string
          description: The channels that it may read; empty for all.
        expires:
          type: string
          format: date-time
          description: When it expires. Absent if it does not.
        alarms:
          type: boolean
          description: True if it may also read incidents, alarms, rules, proofs and what stages look up. Otherwise absent.
        scopes:
          type: array
          items:
            type: string
          description: What it may do. If absent, it reads events and what `alarms` adds. Requires feature level 5.
    ReasonReport:
      type: object
      description: A reason and its count.
      required: [reason, count]
      properties:
        reason:
          type: string
          description: The name of a metric with its labels.
        count:
          type: integer
          format: int64
          description: The count.
    Receipt:
      type: object
      description: The outcome of an ordered decision, equal on all correct replicas. Requires feature level 2.
      required: [digest, applied]
      properties:
        digest:
          type: string
          description: The SHA-256 of the signed decision, in hex.
        number:
          type: integer
          format: int64
          description: Its number in the history. Absent if it was rejected.
        code:
          type: string
          description: The error code. Absent if it was applied.
        applied:
          type: boolean
          description: Whether the decision took effect.
    RecordDigests:
      type: object
      description: Digests of the decoded records of a file, by which it is recognized later.
      required: [all, all_but_last, head]
      properties:
        all:
          type: string
          description: That of all records.
        all_but_last:
          type: string
          description: That without the last one, which may have been written only in part.
        head:
          type: string
          description: That of the first few.
    RecordHeader:
      type: object
      description: The public part of a sealed record.
      required: [manifest, wrap, bytes, sha256]
      properties:
        manifest:
          type: string
          description: The exact text of `manifest.json`, in ASCII.
        wrap:
          type: string
          description: The record's key, wrapped to the domain's key, in base64.
        bytes:
          type: integer
          description: The length of the ciphertext.
        sha256:
          type: string
          description: The hash of the ciphertext, in hex.
    RejectedKeeps:
      type: object
      description: Counts what a quota has rejected.
      required: [owner, reason, count, last]
      properties:
        owner:
          type: string
          description: The rule or operator.
        reason:
          type: string
          description: '`store_full`, `rules_full`, `owner_full`, `ledger_quota` or `backlog`.'
        count:
          type: integer
          format: int64
          description: How often.
        last:
          type: string
          format: date-time
          description: The last time.
        tenant:
          type: string
          description: The tenant of the owner. Absent for the default one.
    RemovalResponse:
      type: object
      description: What one core still has of a removed tenant, apart from the ledger.
      required: [remains, needs_epoch]
      properties:
        remains:
          type: array
          items:
            type: string
          description: One phrase for each place. Empty once all is destroyed.
        needs_epoch:
          type: boolean
          description: Whether that waits for the next epoch, because the first state of this one still has the tenant.
        locked_objects:
          type: integer
          format: int64
          description: The number of its cold objects that the store does not delete. Absent if there are none.
        locked_until:
          type: string
          format: date-time
          description: When the last of their locks ends. Absent if the store names no time.
    RenewalGrant:
      type: object
      description: The right of a warden to renew its core once.
      required: [number, reason, granted, deadline]
      properties:
        number:
          type: integer
          format: int64
          description: Identifies it. Later grants have higher numbers.
        reason:
          enum: [scheduled, detected, suspected, requested]
          description: Why it was granted.
        granted:
          type: string
          format: date-time
          description: When it was granted, in agreed time.
        deadline:
          type: string
          format: date-time
          description: After this time its permits are invalid, and an unfinished renewal is overdue.
        new_epoch:
          type: integer
          description: The first epoch with the new keys. Absent until they are ordered.
        finished:
          type: string
          format: date-time
          description: When the warden reported that the core has caught up. Absent until then.
    RenewalState:
      type: object
      description: The agreed state of renewals.
      required: [epoch, version, cores]
      properties:
        epoch:
          type: integer
          description: The current epoch.
        version:
          type: integer
          format: int64
          description: Rises with every change.
        cores:
          type: array
          items:
            $ref: '#/components/schemas/CoreRenewal'
          description: The cores that have a warden.
    RepairAccount:
      type: object
      description: Limits how often a custodian starts or restarts a round.
      required: [core, count, next_at]
      properties:
        core:
          type: string
          description: The ID of its core.
        count:
          type: integer
          description: The number of its recent requests.
        next_at:
          type: integer
          format: int64
          description: The earliest time of the next one, in nanoseconds since 1970 UTC.
    ReplicaReport:
      type: object
      description: The status of one core as reported by itself, not confirmed by others.
      required: [node_id, version, process_id, start_counter, epoch, vote_log, rules_digest, alarms, alarms_changing, events_delivered,
        journal_bytes, stream_troubles, warnings, edge_troubles, streams, peers, reasons, evidence, gaps, members, edge_members,
        outputs, time, journal_limit_bytes, disk_free_bytes, disk_bytes]
      properties:
        node_id:
          type: string
          description: Its ID.
        version:
          type: string
          description: The version of its program.
        runtime:
          type: string
          description: The version of its .NET runtime. Absent if it is too old to report it.
        process_id:
          type: integer
          description: Its process ID.
        start_counter:
          type: integer
          format: int64
          description: The number of times it was started with this data directory.
        epoch:
          type: integer
          description: Its epoch.
        vote_log:
          type: string
          description: 'The state of its own votes: `ok`, `lost` or `checking`.'
        lacks_state:
          type: boolean
          description: Whether it lacks the agreed state, and so reports no rules, alarms or outputs. Absent if it has it.
        rules_digest:
          type: string
          description: The SHA-256 of its rules in hex.
        alarms:
          type: integer
          format: int64
          description: The total number of alarms raised.
        alarms_changing:
          type: integer
          description: The number of alarms with events not yet included in a revision.
        events_delivered:
          type: integer
          format: int64
          description: The number of events since the process started or the epoch began.
        journal_bytes:
          type: integer
          format: int64
          description: The size of its journal.
        disk_trouble:
          type: string
          description: Why the disk cannot accept new data. Absent if healthy.
        archive_trouble:
          type: string
          description: Why new events are not searchable on this core. Absent if healthy.
        archive:
          $ref: '#/components/schemas/ArchiveReport'
          description: The lag and the gaps of its archive. Absent if the archive is disabled.
        retention:
          $ref: '#/components/schemas/RetentionReport'
          description: The time that its journal and archive cover. Absent in release 0.2.0 and earlier.
        last_backup:
          type: string
          format: date-time
          description: The time of the last complete backup of the domain that was reported to it. Absent if it knows of none.
        incomplete_backup:
          type: string
          format: date-time
          description: The time of a later backup that has a gap. Absent if there is none.
        order_trouble:
          type: string
          description: Why correlation receives no events. Absent if healthy.
        agreement_trouble:
          type: string
          description: Why the cores cannot reach consensus on new events. Absent if healthy.
        stream_troubles:
          type: array
          items:
            type: string
          description: The stalled streams whose edges have more data.
        warnings:
          type: array
          items:
            type: string
          description: The problems to fix before another core fails.
        edge_troubles:
          type: array
          items:
            $ref: '#/components/schemas/EdgeTroubleReport'
          description: The edges that report a failure to enforce blocks.
        streams:
          type: array
          items:
            $ref: '#/components/schemas/StreamReport'
          description: The streams, sorted by edge, class and incarnation.
        peers:
          type: array
          items:
            $ref: '#/components/schemas/PeerReport'
          description: Its links.
        reasons:
          type: array
          items:
            $ref: '#/components/schemas/ReasonReport'
          description: The counts of rejections, drops and detections since the process started.
        evidence:
          type: array
          items:
            $ref: '#/components/schemas/EvidenceReport'
          description: The latest conflicting statements of nodes, oldest first; at most 32 per node.
        gaps:
          type: array
          items:
            $ref: '#/components/schemas/GapReport'
          description: The batches that it skipped by loading a checkpoint since the process started.
        members:
          type: array
          items:
            $ref: '#/components/schemas/MemberReport'
          description: Its members, and those rejected in the last 30 s because their key is not in members.yaml.
        edge_members:
          type: array
          items:
            $ref: '#/components/schemas/EdgeMemberReport'
          description: The members of the connected edges, as these last reported them.
        outputs:
          type: array
          items:
            $ref: '#/components/schemas/OutputReport'
          description: The outputs.
        time_offset_seconds:
          type: integer
          format: int64
          description: How many seconds agreed time is ahead of its clock, or behind if negative. Absent up to a minute.
        time:
          type: string
          format: date-time
          description: Its wall clock when it responded.
        journal_limit_bytes:
          type: integer
          format: int64
          description: The size limit of its journal.
        disk_free_bytes:
          type: integer
          format: int64
          description: The free space of the file system with its journal.
        disk_bytes:
          type: integer
          format: int64
          description: The size of that file system.
    ReportDefinition:
      type: object
      description: What a scheduled report shows, and when and where it is sent.
      required: [name, every, minute, format, output]
      properties:
        name:
          type: string
          description: Its unique name.
        every:
          enum: [day, week, month]
          description: The period that each report covers.
        minute:
          type: integer
          description: When it is sent, in minutes after the end of the period.
        format:
          enum: [html, csv]
          description: The format of the attachment.
        output:
          type: string
          description: The mail output that sends it.
        dashboard:
          type: string
          description: The name of the dashboard. Absent for a search.
        search:
          type: string
          description: The query. Absent for a dashboard.
        to:
          type: string
          description: The recipients, separated by commas. Absent for those of the output.
        filter:
          type: string
          description: A condition for all panels of the dashboard. Absent for none.
        columns:
          type: string
          description: The fields of the events that the search finds, separated by commas. Absent for the usual ones.
    ReportOutput:
      type: object
      description: A mail output.
      required: [name]
      properties:
        name:
          type: string
          description: Its name.
        error:
          type: string
          description: Why it cannot send reports. Absent if it can.
    ReportOutputsResponse:
      type: object
      description: The mail outputs of a tenant.
      required: [outputs]
      properties:
        outputs:
          type: array
          items:
            $ref: '#/components/schemas/ReportOutput'
          description: The outputs.
    ReportStatus:
      type: object
      description: A scheduled report and its deliveries.
      required: [definition, creator, next_run, dropped]
      properties:
        definition:
          $ref: '#/components/schemas/ReportDefinition'
          description: The schedule.
        creator:
          type: string
          description: Who scheduled it. It runs only while they have the right to.
        next_run:
          type: string
          format: date-time
          description: When the next period is due. It is in the past while that one waits.
        dropped:
          type: integer
          format: int64
          description: The number of reports that were too old to send, or that the mail server rejected permanently.
        last_sent:
          type: string
          format: date-time
          description: When the last one was delivered to the mail server.
        requested:
          type: string
          format: date-time
          description: When somebody asked for one that has not been sent yet.
        error:
          type: string
          description: Why it cannot be sent, or what went wrong at the last attempt.
    ReportsResponse:
      type: object
      description: The scheduled reports of a tenant.
      required: [reports, version]
      properties:
        reports:
          type: array
          items:
            $ref: '#/components/schemas/ReportStatus'
          description: The reports, oldest first.
        version:
          type: integer
          format: int64
          description: The number of changes so far.
    RestartPoint:
      type: object
      description: The state from which the domain could be restarted at one core, as reported by that core.
      required: [height, batches, waits, votes_lost]
      properties:
        state:
          type: string
          description: SHA-256 of the state in hex. Absent if the core has no state.
        height:
          type: integer
          format: int64
          description: Number of the last cut known to the core.
        batches:
          type: integer
          format: int64
          description: Number of ordered batches that the core has.
        waits:
          type: boolean
          description: Whether the total order includes further batches that the core lacks.
        votes_lost:
          type: boolean
          description: Whether this core lost its votes.
        epoch:
          type: integer
          description: The epoch of a core that has ordered nothing. Absent otherwise, and before release 0.3.0.
    RestoreVote:
      type: object
      description: A custodian's statement that it holds a share of a later sharing.
      required: [custodian, digest, until]
      properties:
        custodian:
          $ref: '#/components/schemas/CustodianId'
          description: The custodian.
        digest:
          type: string
          description: The hash of that sharing.
        until:
          type: integer
          format: int64
          description: Until when it waits for other votes, in nanoseconds since 1970 UTC.
    RestoredEvents:
      type: object
      description: What an archive still lacks after an upload.
      required: [unfilled, missing]
      properties:
        unfilled:
          type: integer
          format: int64
          description: The last missing position of the uploaded channels, unless it precedes the upload; otherwise 0.
        missing:
          type: integer
          format: int64
          description: The last missing position of any channel; 0 if nothing is missing within the retention.
    RetentionForecast:
      type: object
      description: What a size limit holds if events keep arriving as in the last 24 hours.
      required: [limit_bytes, needed_bytes, days]
      properties:
        channel:
          type: string
          description: The channel that has this limit. Absent for the limit of the whole archive.
        limit_bytes:
          type: integer
          format: int64
          description: The limit; 0 if there is none.
        needed_bytes:
          type: integer
          format: int64
          description: The size that the configured retention needs.
        days:
          type: integer
          description: The longest configured retention under this limit.
        expected_span_seconds:
          type: integer
          format: int64
          description: The age at which the limit will delete events. Absent if it suffices.
    RetentionReport:
      type: object
      description: How far back the stores of one core reach, and whether their size limits and disks suffice.
      required: [disk_shortfall_bytes]
      properties:
        journal_oldest:
          type: string
          format: date-time
          description: When the oldest batch in the journal was ordered. Absent if there is none, or if it is unknown.
        journal_span_seconds:
          type: integer
          format: int64
          description: The seconds since then.
        disk_shortfall_bytes:
          type: integer
          format: int64
          description: By how much the disks are too small for the retention, the size limits and the ledger's growth, or
            0.
        low_disk:
          type: string
          description: Which disk is running out of space or inodes. Absent if none is.
        ledger_bytes:
          type: integer
          format: int64
          description: The size of the ledger, including its seals. Absent without a ledger.
        ledger_growth_bytes:
          type: integer
          format: int64
          description: What the ledger's permanent entries will add in 90 days, at the rate of the last week.
        archive:
          $ref: '#/components/schemas/ArchiveRetention'
          description: The retention of the archive. Absent if it is disabled or not open.
        full_tenants:
          type: array
          items:
            type: string
          description: Up to 64 tenants whose intake waits, because their archives have no room. Absent if there are none.
        keeps:
          $ref: '#/components/schemas/DomainArchive'
          description: The effective retention and store, with only the current key. Absent without an archive, and before
            0.4.0.
        cold_store:
          $ref: '#/components/schemas/ColdStoreReport'
          description: The settings of the cold tier. Absent if none is configured.
    RetiredAgent:
      type: object
      description: An agent that was retired. A new agent may have enrolled under its name since.
      required: [name, time]
      properties:
        name:
          type: string
          description: Its name.
        time:
          type: string
          format: date-time
          description: The agreed time of the decision.
        key:
          type: string
          description: The key that it had; absent if it was not enrolled.
    RuleHistoryResponse:
      type: object
      description: The retained versions of the rules.
      required: [versions, version]
      properties:
        versions:
          type: array
          items:
            $ref: '#/components/schemas/RuleVersion'
          description: Up to 20 versions, oldest first. The last one is in effect. Empty before the first decision.
        version:
          type: integer
          format: int64
          description: Rises with every decision, and is 0 before the first. A smaller value indicates a lagging core.
    RulePartResponse:
      type: object
      description: A part of a rule file.
      required: [text]
      properties:
        text:
          type: string
          description: 'The line `packed: BASE64`, which has its text compressed with Brotli.'
    RuleSwitch:
      type: object
      description: Rules that one decision disabled.
      required: [rules, since, by]
      properties:
        rules:
          type: array
          items:
            type: string
          description: Their IDs.
        since:
          type: string
          format: date-time
          description: When, in agreed time.
        by:
          type: string
          description: Who disabled them.
        until:
          type: string
          format: date-time
          description: When they are enabled again. Absent if that takes a decision.
        reason:
          type: string
          description: Why. Absent if none was given.
    RuleVersion:
      type: object
      description: A version of the rules.
      required: [number, rules, changes]
      properties:
        number:
          type: integer
          format: int64
          description: Number of the decision in the history; 0 for the cores' local rule files.
        time:
          type: string
          format: date-time
          description: When the cores agreed on it. Absent for the cores' local rule files.
        operator:
          type: string
          description: Who signed it. Absent for the cores' local rule files.
        rules:
          type: integer
          description: Number of rules.
        changes:
          type: array
          items:
            type: string
          description: What changed, one line each.
        details:
          type: array
          items:
            $ref: '#/components/schemas/Change'
          description: The lines of `changes` as codes with arguments. Absent if decided at feature level 1.
    RulesResponse:
      type: object
      description: A version of the rules.
      required: [text, version]
      properties:
        text:
          type: string
          description: "The rules in YAML; empty for the cores' local rule files. Text larger than 256 KiB is compressed:
            the prefix `packed: ` is followed by base64-encoded Brotli (RFC 7932) data."
        version:
          type: integer
          format: int64
          description: Rises with every decision, and is 0 before the first. A smaller value indicates a lagging core.
    ScanPage:
      type: object
      description: A page of records.
      required: [records]
      properties:
        records:
          type: string
          description: Their binary form (docs/internals/formats.md), in base64.
        next:
          type: integer
          description: The start of the next page. Absent on the last one.
    ScansResponse:
      type: object
      description: The state of the scan inventory.
      required: [version, bytes]
      properties:
        version:
          type: integer
          format: int64
          description: The number of its last change in the history; 0 if there is none.
        bytes:
          type: integer
          description: The size of its records.
    ScheduleRun:
      type: object
      description: A run that has ended.
      required: [time, outcome, rows, alarms, skipped_rows]
      properties:
        time:
          type: string
          format: date-time
          description: Its agreed time.
        outcome:
          enum: [confirmed, failed, skipped]
          description: How it ended.
        rows:
          type: integer
          description: The number of keys, or of rows in the table.
        alarms:
          type: integer
          description: The number of alarms that it raised or revised, including those that an exception suppressed.
        skipped_rows:
          type: integer
          format: int64
          description: The number of rows that lacked a column of the key.
        reason:
          type: string
          description: Why it failed or was skipped, or why its alarms list no events. Otherwise absent.
    ScheduleStatus:
      type: object
      description: The runs of a scheduled rule.
      required: [rule, every_seconds, over_seconds, next]
      properties:
        rule:
          type: string
          description: Its ID.
        every_seconds:
          type: integer
          description: Its period.
        over_seconds:
          type: integer
          description: How far each run looks back.
        next:
          type: string
          format: date-time
          description: When the next run is due.
        into:
          type: string
          description: The table that it fills. Absent if it raises alarms.
        running_since:
          type: string
          format: date-time
          description: The time of the run that is under way. Absent if none is.
        last:
          $ref: '#/components/schemas/ScheduleRun'
          description: The last run that has ended. Absent before the first.
    SchedulesResponse:
      type: object
      description: The scheduled rules.
      required: [version, rules]
      properties:
        version:
          type: integer
          format: int64
          description: The number of changes so far.
        rules:
          type: array
          items:
            $ref: '#/components/schemas/ScheduleStatus'
          description: The rules, in the order of the rule set.
    SearchColumn:
      type: object
      description: A column that stages select or compute.
      required: [name, role]
      properties:
        name:
          type: string
          description: Its key in each row.
        role:
          type: string
          description: '`time` for the intervals of a timechart, `group` for what rows are grouped by, or `value`.'
    SearchNote:
      type: object
      description: A reason why a result is not exact.
      required: [kind, text]
      properties:
        kind:
          type: string
          description: '`estimate`, `omitted`, `order` or `lookup`.'
        text:
          type: string
          description: A sentence with the column and its error, or with what was left out.
    SearchResponse:
      type: object
      description: The result of a search. Which fields it has depends on `result`.
      required: []
      properties:
        events:
          type: array
          items:
            $ref: '#/components/schemas/EventRecord'
          description: The events.
        next:
          type: string
          description: The cursor of the next page. Absent on the last one.
        count:
          type: integer
          format: int64
          description: Number of events.
        values:
          type: array
          items:
            $ref: '#/components/schemas/ValueCount'
          description: The values of `field` or `split_by`, most frequent first.
        different:
          type: integer
          format: int64
          description: Number of distinct values.
        times:
          type: array
          items:
            $ref: '#/components/schemas/IntervalCount'
          description: The intervals that have events.
        rows:
          type: array
          items:
            type: object
          description: The rows, each an object with one field per column.
        more:
          type: boolean
          description: Whether there are more rows, or more events than `sort_by` returned.
        uncounted_max:
          type: integer
          format: int64
          description: 'Present if only some values were counted: none of the others occurs more often than this. The listed
            counts are exact, but `different` is an estimate.'
        columns:
          type: array
          items:
            $ref: '#/components/schemas/SearchColumn'
          description: The columns that `stages` select or compute, in order.
        has_events:
          type: boolean
          description: True if each row also has the fields of its event.
        span:
          type: number
          description: The interval of a timechart, in seconds.
        notes:
          type: array
          items:
            $ref: '#/components/schemas/SearchNote'
          description: What is estimated or was left out.
        fields:
          type: array
          items:
            $ref: '#/components/schemas/FieldSummary'
          description: The fields that occur, ordered by name.
        part:
          type: string
          description: The mergeable state of a slice, in base64. Empty if it is too large.
    ShareTransfer:
      type: object
      description: An administrator's request to a custodian, which verifies it by itself.
      required: [is_import, value, signature]
      properties:
        is_import:
          type: boolean
          description: Whether the custodian receives its share. Otherwise it sends it.
        value:
          type: string
          description: 'In base64: the share, sealed to the custodian, or else the X25519 key to seal it to.'
        signature:
          type: string
          description: The administrator's signature, in base64.
    SharedKey:
      type: object
      description: A committed sharing of the key.
      required: [commitments, round, dealers]
      properties:
        commitments:
          type: array
          items:
            type: string
            contentEncoding: base64
          description: The f + 1 Feldman commitments. The first is the public key.
        round:
          $ref: '#/components/schemas/SharingRound'
          description: The round that produced it.
        dealers:
          type: array
          items:
            $ref: '#/components/schemas/CustodianId'
          description: The custodians that could deal in that round, by dealer index.
    SharedRulesResponse:
      type: object
      description: The shared rules.
      required: [text, version, digest]
      properties:
        text:
          type: string
          description: The rules, in the form of `/v1/rules`; empty for the cores' local rule files.
        version:
          type: integer
          format: int64
          description: Rises with every decision, and is 0 before the first. A smaller value indicates a lagging core.
        digest:
          type: string
          description: The digest of the compiled rules in hex, which identifies a local rule file.
    SharingRound:
      type: object
      description: A round of key generation or resharing.
      required: [id, faults, custodians, inboxes, dealings, holders, attempt]
      properties:
        id:
          type: integer
          format: int64
          description: Increases from round to round.
        faults:
          type: integer
          description: f, the degree of the new sharing.
        custodians:
          type: array
          items:
            $ref: '#/components/schemas/CustodianId'
          description: The recipients. An index is a position in this list.
        inboxes:
          type: array
          items:
            $ref: '#/components/schemas/Contribution'
          description: The one-time public keys of those that have joined.
        dealings:
          type: array
          items:
            $ref: '#/components/schemas/Dealing'
          description: The dealings, at most as many as are needed.
        holders:
          type: array
          items:
            type: integer
          description: The indexes of those that have confirmed their sub-shares.
        attempt:
          type: integer
          description: Increases whenever dealings are discarded.
        deal_from:
          type: integer
          format: int64
          description: When dealing may begin, in nanoseconds since 1970 UTC. Absent until a quorum has joined.
    SignedSnapshot:
      type: object
      description: A core's signed statement about a snapshot.
      required: [time, state, bytes, description, signature]
      properties:
        time:
          type: string
          format: date-time
          description: The agreed time of its last cut, in whole seconds.
        state:
          type: string
          description: Its SHA-256 in hex.
        bytes:
          type: integer
          description: Its length.
        description:
          type: string
          description: The domain description of its epoch.
        signature:
          type: string
          description: The signature over the time and the hashes of the state and the description, in base64.
    SignedStorage:
      type: object
      description: What one core says about its archive.
      required: [core, statement, signature]
      properties:
        core:
          type: string
          description: Its ID.
        statement:
          type: string
          description: JSON in base64, which only cores read.
        signature:
          type: string
          description: Its cosignature, as a line of a signed note.
    SigningDealing:
      type: object
      description: 'The text of a decision of the kind `signing`: an RSA key and its shares. Numbers are big-endian.'
      required: [replaces, threshold, modulus, generator, holders]
      properties:
        replaces:
          type: integer
          format: int64
          description: The revision of the key whose period it ends; 0 for the first key.
        threshold:
          type: integer
          description: How many shares make a signature.
        modulus:
          type: string
          contentEncoding: base64
          description: The RSA modulus. The exponent is 65537.
        generator:
          type: string
          contentEncoding: base64
          description: The base of the holders' verifiers.
        holders:
          type: array
          items:
            $ref: '#/components/schemas/SigningHolder'
          description: One entry per core.
    SigningHolder:
      type: object
      description: One custodian's part of a ``.
      required: [core, recipient, verifier, share]
      properties:
        core:
          type: string
          description: The ID of its core.
        recipient:
          type: string
          contentEncoding: base64
          description: The custodian's X25519 key.
        verifier:
          type: string
          contentEncoding: base64
          description: The public value against which its signature shares are verified.
        share:
          type: string
          contentEncoding: base64
          description: Its key share, encrypted to the recipient.
    SigningResponse:
      type: object
      description: The current signing key. Its period ends with the ledger entry of the next one.
      required: [revision, entry]
      properties:
        revision:
          type: integer
          format: int64
          description: The number of its decision in the history; 0 if there is no key.
        entry:
          type: integer
          format: int64
          description: The index of that decision in the ledger.
        dealing:
          $ref: '#/components/schemas/SigningDealing'
          description: The key and its shares.
    SkippedAlarm:
      type: object
      description: An alarm that did not start a context, although the context names its rule.
      required: [context, alarm, time, cause]
      properties:
        context:
          type: string
          description: The context.
        alarm:
          type: string
          description: The ID of the alarm.
        time:
          type: string
          format: date-time
          description: Agreed time.
        cause:
          $ref: '#/components/schemas/Change'
          description: Why.
    SnapshotResponse:
      type: object
      description: Describes the snapshot of one core.
      required: [height]
      properties:
        height:
          type: integer
          format: int64
          description: The number of its last cut, or without a snapshot that of the core's last cut.
        snapshot:
          $ref: '#/components/schemas/SignedSnapshot'
          description: Absent if the cut has passed.
    StateDigest:
      type: object
      description: The digest of the replicated state after a cut. Within an epoch, correct cores have one digest per chain.
      required: [batches, chain, digest]
      properties:
        batches:
          type: integer
          format: int64
          description: The number of ordered batches. For a checkpoint, it is rounded down to the checkpoint interval.
        chain:
          type: string
          description: The chained digest of the total order in hex, which identifies the cut.
        digest:
          type: string
          description: The SHA-256 of the state in hex.
    StreamPaths:
      type: object
      description: The report of an edge about the paths of one stream.
      required: [edge, machine, class, time, age_ms, paths]
      properties:
        edge:
          type: string
          description: The ID of the edge.
        machine:
          type: integer
          description: The machine of a paired edge; 0 for other edges.
        class:
          type: string
          description: 'The stream class: `bulk` or `urgent`.'
        time:
          type: integer
          format: int64
          description: When the edge made the report, by its own clock, in nanoseconds since 1970 UTC.
        age_ms:
          type: integer
          format: int64
          description: Milliseconds since this core received the report.
        paths:
          type: array
          items:
            $ref: '#/components/schemas/MeasuredPath'
          description: Each path to each core.
    StreamReport:
      type: object
      description: A core's progress in one incarnation of a stream.
      required: [edge, class, incarnation, delivered, durable, waiting, chain]
      properties:
        edge:
          type: string
          description: The ID of the edge.
        class:
          type: integer
          description: 'The class: 0 for bulk and 1 for urgent.'
        incarnation:
          type: string
          description: The incarnation of the edge's spool, as a string because it can need all 64 bits.
        delivered:
          type: integer
          format: int64
          description: The sequence number up to which all batches are delivered.
        durable:
          type: integer
          format: int64
          description: The sequence number up to which all batches are delivered and on disk.
        waiting:
          type: integer
          format: int64
          description: The number of undelivered batches in the edge's spool.
        chain:
          type: array
          items:
            $ref: '#/components/schemas/ChainReport'
          description: The chained digests of the latest batches. If one matches on two cores, so do all earlier batches.
    StreamsResponse:
      type: object
      description: The streams of all edges.
      required: [streams]
      properties:
        streams:
          type: array
          items:
            $ref: '#/components/schemas/StreamReport'
          description: The streams, sorted by edge, class and incarnation.
    SuppressedAlarms:
      type: object
      description: What an exception suppressed.
      required: [number, alarms, last]
      properties:
        number:
          type: integer
          format: int64
          description: Number of the exception.
        alarms:
          type: integer
          format: int64
          description: Number of alarms, or of events if the exception has a condition.
        last:
          type: string
          format: date-time
          description: When it last suppressed an alarm.
    TableInfo:
      type: object
      description: A lookup table without its rows.
      required: [name, revision, columns, rows, bytes, updated]
      properties:
        name:
          type: string
          description: Its name.
        revision:
          type: string
          description: The hash of its content.
        columns:
          type: array
          items:
            type: string
          description: The names of its columns. The first is the key.
        rows:
          type: integer
          description: Number of rows.
        bytes:
          type: integer
          description: Size of its content.
        updated:
          type: string
          format: date-time
          description: Time of the last change.
        updated_by:
          type: string
          description: Who signed the last change. Absent if a rule made it.
        rule:
          type: string
          description: The scheduled search that filled it. Absent if it is from a file.
    TablePage:
      type: object
      description: A page of rows.
      required: [rows]
      properties:
        rows:
          type: array
          items:
            type: array
            items:
              type: string
          description: The cells of each row. An empty one is a missing value.
        next:
          type: integer
          description: The start of the next page. Absent on the last one.
    TableUpload:
      type: object
      description: An unfinished upload.
      required: [name, revision, bytes]
      properties:
        name:
          type: string
          description: The table.
        revision:
          type: string
          description: The hash of the whole content.
        bytes:
          type: integer
          description: How much has arrived.
    TablesResponse:
      type: object
      description: The lookup tables.
      required: [version, tables, uploads]
      properties:
        version:
          type: integer
          format: int64
          description: The number of changes so far.
        tables:
          type: array
          items:
            $ref: '#/components/schemas/TableInfo'
          description: The tables, ordered by name.
        uploads:
          type: array
          items:
            $ref: '#/components/schemas/TableUpload'
          description: The uploads whose last part has not arrived.
    TenantArchiveReport:
      type: object
      description: What the archive of a tenant lacks on one core.
      required: [name, gaps, damaged]
      properties:
        name:
          type: string
          description: The name of the tenant.
        gaps:
          type: integer
          description: The number of its gaps.
        damaged:
          type: integer
          description: The number of its damaged blocks.
        last_eviction:
          type: string
          format: date-time
          description: When a size limit last deleted events within their retention. Absent if never.
    TenantCopyResponse:
      type: object
      description: The description for the keys of a tenant.
      required: [epoch, text]
      properties:
        epoch:
          type: integer
          description: Its epoch.
        text:
          type: string
          description: The text of domain.yaml. It lists no other tenant, unless the domain has wardens.
        pin:
          type: string
          description: The digest of the whole description, with which a token lets an agent verify it.
    TenantKey:
      type: object
      description: A random key that encrypts a tenant's events in backups and in the cold store. It has the format of a cold
        key.
      required: [tenant, key]
      properties:
        tenant:
          type: string
          description: The name of the tenant.
        key:
          type: string
          description: The secret, as 64 lowercase hexadecimal digits.
    TenantKeyList:
      type: object
      description: Secret keys of tenants.
      required: [keys]
      properties:
        keys:
          type: array
          items:
            $ref: '#/components/schemas/TenantKey'
          description: The keys.
    TokenCreator:
      type: object
      description: Who created a token. The token ends when that signer is no longer an administrator with the same key.
      required: [kind, token, creator]
      properties:
        kind:
          enum: [query, agent]
          description: What the token is for.
        token:
          type: string
          description: The name of a query token, or the ID of an agent token.
        creator:
          type: string
          description: The operator; `CONSOLE/USER` for a console user.
        key:
          type: string
          description: The fingerprint of the key that signed. Absent if the domain lacks that signer.
    TokenCreatorsResponse:
      type: object
      description: The creators of a tenant's tokens.
      required: [creators, version]
      properties:
        creators:
          type: array
          items:
            $ref: '#/components/schemas/TokenCreator'
          description: Oldest first. A token from before feature level 5 has none if its creation had left the history by
            then.
        version:
          type: integer
          format: int64
          description: The number of changes so far.
    TokenRequestRecord:
      type: object
      description: A request of a token that has been applied. Another decision with its key is rejected.
      required: [token, key, request, time, decision, is_proposed]
      properties:
        token:
          type: string
          description: The name of the token.
        key:
          type: string
          description: A hash of the idempotency key and the token.
        request:
          type: string
          description: A hash of the request.
        time:
          type: integer
          format: int64
          description: When it was applied, in seconds of agreed time.
        decision:
          type: integer
          format: int64
          description: The number of its decision in the history.
        subject:
          type: string
          description: The ID of the first command or incident that the decision names or creates, if any.
        is_proposed:
          type: boolean
          description: Whether it has created a command that waits for a second person.
    TokenRequestResponse:
      type: object
      description: What the cores know of an idempotency key.
      required: []
      properties:
        found:
          $ref: '#/components/schemas/TokenRequestRecord'
          description: Its request. Absent if there was none in the last 24 hours.
    TokensResponse:
      type: object
      description: The query tokens of a domain.
      required: [tokens, version]
      properties:
        tokens:
          type: array
          items:
            $ref: '#/components/schemas/QueryToken'
          description: Those that are not revoked, oldest first.
        version:
          type: integer
          format: int64
          description: The number of changes so far.
    Topic:
      type: object
      description: A topic of the broker.
      required: [name, publish, subscribe, channel, order, tolerate, protect, keep_seconds, queue, edges]
      properties:
        name:
          type: string
          description: A topic name, or a filter that stands for all names that it matches. No two topics overlap.
        publish:
          type: array
          items:
            type: string
          description: The clients that may publish, in ordinal order.
        subscribe:
          type: array
          items:
            type: string
          description: The clients that may subscribe, in ordinal order.
        channel:
          type: string
          description: The channel of its events, which determines their urgency and paths.
        order:
          enum: [total, topic, none]
          description: The order of its messages.
        tolerate:
          enum: [byzantine, crash]
          description: Which faults it tolerates.
        protect:
          enum: [identity, hash, signature, encryption]
          description: The protection of its messages.
        keep_seconds:
          type: integer
          description: How long a message waits for a subscriber, in seconds.
        queue:
          type: integer
          description: How many of its newest messages wait for a subscriber.
        edges:
          type: array
          items:
            type: string
          description: The edges through which its messages may enter, in ordinal order; empty for all.
    TopicClient:
      type: object
      description: A client of the broker.
      required: [name]
      properties:
        name:
          type: string
          description: Its unique name, which is its MQTT user name.
        password_sha256:
          type: string
          description: The SHA-256 of its generated password in lowercase hex. Absent if it has no password.
        certificate_key_sha256:
          type: string
          description: The SHA-256 of its TLS certificate's SubjectPublicKeyInfo in lowercase hex. Absent if it has none.
        signing_key:
          type: string
          description: Its raw Ed25519 public key in base64. Absent if it has none.
        encryption_key:
          type: string
          description: Its raw X25519 public key in base64. Absent if it has none.
        retained_kib:
          type: integer
          description: The limit of its retained messages in KiB. Absent for the default of 4096.
    TopicsResponse:
      type: object
      description: The table of the broker.
      required: [version, clients, topics]
      properties:
        version:
          type: integer
          format: int64
          description: The number of its last change in the history; 0 if there is none.
        clients:
          type: array
          items:
            $ref: '#/components/schemas/TopicClient'
          description: The clients, ordered by name.
        topics:
          type: array
          items:
            $ref: '#/components/schemas/Topic'
          description: The topics, ordered by name.
    UnfinishedErasures:
      type: object
      description: Erasures that are decided, but not done.
      required: [entries, events]
      properties:
        entries:
          type: array
          items:
            type: integer
            format: int64
          description: The indexes of their decisions in the ledger.
        events:
          type: integer
          format: int64
          description: The number of their events that the cores have not refused.
    UsageResponse:
      type: object
      description: The files of one core's archive.
      required: [channels]
      properties:
        channels:
          type: array
          items:
            $ref: '#/components/schemas/ChannelUsage'
          description: One entry for the shared files, and one for each channel with its own.
    UsersResponse:
      type: object
      description: The console users.
      required: [text, version]
      properties:
        text:
          type: string
          description: The list in YAML. Each user has a name, a role and optional channels.
        version:
          type: integer
          format: int64
          description: Rises with every decision, and is 0 before the first. A smaller value indicates a lagging core.
        accounts:
          type: array
          items:
            $ref: '#/components/schemas/AccountVersions'
          description: Since when the users exist. Absent below feature level 5.
    ValueCount:
      type: object
      description: How often a value occurs.
      required: [value, count]
      properties:
        value:
          type: string
          description: The value.
        count:
          type: integer
          format: int64
          description: Number of events.
    WorkspaceItem:
      type: object
      description: A dashboard or a saved search.
      required: [type, name, text, version, author]
      properties:
        type:
          enum: [dashboard, search]
          description: The type.
        name:
          type: string
          description: The name, which is unique within the type.
        text:
          type: string
          description: The definition. The cores do not interpret it.
        version:
          type: integer
          format: int64
          description: The number of its last change in the history.
        author:
          type: string
          description: Who made that change.
    WorkspaceResponse:
      type: object
      description: The workspace.
      required: [version, items]
      properties:
        version:
          type: integer
          format: int64
          description: The number of its last change in the history; 0 if there is none.
        items:
          type: array
          items:
            $ref: '#/components/schemas/WorkspaceItem'
          description: The items, ordered by type and name.
    WriteOff:
      type: object
      description: A loss that administrators have accepted.
      required: [loss, reason, by, time, number]
      properties:
        loss:
          $ref: '#/components/schemas/HistoryLoss'
          description: What is lost.
        reason:
          type: string
          description: Why. Empty for a restricted reader.
        by:
          type: string
          description: Who signed the decision. Empty for a restricted reader.
        time:
          type: string
          format: date-time
          description: Its agreed time.
        number:
          type: integer
          format: int64
          description: Its number in the history.
    WriteOffsResponse:
      type: object
      description: The write-offs of a domain.
      required: [write_offs, version]
      properties:
        write_offs:
          type: array
          items:
            $ref: '#/components/schemas/WriteOff'
          description: The entries, oldest first.
        version:
          type: integer
          format: int64
          description: The number of changes so far.
