# What edges and agents report about themselves, and edges about the senders of lines (docs/collect/sources.md).
rules:
  - id: source-silent
    version: 1
    title: Log source stopped sending
    description: >-
      The source has been silent for unusually long. The host may be down or unreachable, or logging may have been disabled. massif get
      sources shows when it last sent an event.
    severity: medium
    attack: [T1685]
    where: event.dataset == massif and event.action == source_silent
    key: [host.name, labels.listener?, labels.application?]
    examples:
      - lines:
          - fields: {event.dataset: massif, event.action: source_silent, host.name: web-1, labels.listener: syslog, labels.silent_s: '1800'}
        alarms: [web-1 syslog]
      - lines:
          - fields: {event.dataset: massif, event.action: source_back, host.name: web-1, labels.listener: syslog, labels.silent_s: '1800'}
        alarms: []

  - id: source-clock-wrong
    version: 1
    title: Clock of a log source is wrong
    description: >-
      The host's live lines are steadily behind or ahead, or have an impossible date. The edge corrects the times of its events.
      Check the host's time service and zone, and who changed them: an intruder can set a clock to move events out of sight.
    severity: medium
    attack: [T1070]
    where: event.dataset == massif and event.action == source_clock_wrong
    key: [host.name?, labels.listener]
    examples:
      - lines:
          - fields: {event.dataset: massif, event.action: source_clock_wrong, host.name: web-1, labels.listener: syslog}
        alarms: [web-1 syslog]
      - lines:
          - fields: {event.dataset: generic, event.action: source_clock_wrong, host.name: web-1, labels.listener: syslog}
        alarms: []

  - id: source-unparsed
    version: 1
    title: Log source is no longer understood
    description: >-
      The share of the source's lines that no parser understands has jumped, so rules may miss its events. An update or a configuration
      change may have altered the log format. At the edge, massif sources -c node.yaml shows samples of these lines.
    severity: medium
    attack: [T1685]
    where: event.dataset == massif and event.action == source_unparsed
    key: [host.name, labels.listener?, labels.application?]
    examples:
      - lines:
          - fields: {event.dataset: massif, event.action: source_unparsed, host.name: web-1, labels.listener: syslog}
        alarms: [web-1 syslog]
      - lines:
          - fields: {event.dataset: generic, event.action: source_unparsed, host.name: web-1, labels.listener: syslog}
          - fields: {event.dataset: massif, event.action: source_back, host.name: web-1, labels.listener: syslog}
        alarms: []

  - id: collector-failing
    version: 1
    title: Collector cannot fetch its log
    description: >-
      Requests to the service keep failing, so rules do not see its events. A secret may have expired, or an attacker may have revoked it.
      The event's message gives the cause. The collector catches up once that is fixed, as far as the service keeps its records.
    severity: high
    attack: [T1685]
    where: event.dataset == massif and event.action == collector_failed
    key: [host.name, labels.collector]
    examples:
      - lines:
          - fields: {event.dataset: massif, event.action: collector_failed, host.name: edge1, labels.collector: idp}
        alarms: [edge1 idp]
      - lines:
          - fields: {event.dataset: massif, event.action: collector_recovered, host.name: edge1, labels.collector: idp}
          - fields: {event.dataset: generic, event.action: collector_failed, host.name: edge1, labels.collector: idp}
        alarms: []

  - id: collector-behind
    version: 1
    title: Collector has fallen behind
    description: >-
      The collector has not reached the service's newest record for too long, so rules see its events late. The service may be limiting
      the rate of requests, or the edge's spool may be full.
    severity: medium
    attack: [T1685]
    where: event.dataset == massif and event.action == collector_behind
    key: [host.name, labels.collector]
    examples:
      - lines:
          - fields: {event.dataset: massif, event.action: collector_behind, host.name: edge1, labels.collector: idp}
        alarms: [edge1 idp]
      - lines:
          - fields: {event.dataset: massif, event.action: collector_recovered, host.name: edge1, labels.collector: idp}
        alarms: []

  - id: events-lost
    version: 2
    title: Event loss at an edge
    description: >-
      Events arrived faster than the edge could accept them, its disk is full, or a log file was deleted before it was fully read. An
      attacker can hide in such a gap. The event's message describes what was or may have been lost, and massif status shows the state of
      the edge.
    severity: high
    attack: [T1685]
    where: event.dataset == massif and event.action == loss and not exists labels.agent
    key: [host.name]
    examples:
      - lines:
          - fields: {event.dataset: massif, event.action: loss, host.name: edge1, labels.lost: '900'}
        alarms: [edge1]
      - lines:
          - fields: {event.dataset: massif, event.action: started, host.name: edge1}
          - fields: {event.dataset: massif, event.action: loss, host.name: edge1, labels.agent: edge1}
        alarms: []

  - id: agent-events-lost
    version: 1
    title: Event loss at an agent
    description: >-
      Events arrived faster than the agent could accept them, a log file was deleted before it was fully read, or the agent's disk queue was
      corrupted. An attacker can hide in such a gap. The event's message gives the cause.
    severity: high
    attack: [T1685]
    where: event.dataset == massif and event.action == loss and exists labels.agent
    key: [host.name]
    examples:
      - lines:
          - fields: {event.dataset: massif, event.action: loss, host.name: web-1, labels.agent: web-1, labels.lost: '900'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: massif, event.action: loss, host.name: edge1, labels.lost: '900'}
        alarms: []

  - id: clock-changed
    version: 1
    title: Edge clock stepped by more than a minute
    description: >-
      An incorrect clock makes event timestamps unreliable as evidence. Check that the edge is still synchronized with its NTP servers.
    severity: medium
    attack: [T1070.006]
    where: event.dataset == massif and event.action == clock_stepped and (labels.step_ms > 60000 or labels.step_ms < -60000)
    key: [host.name]
    examples:
      - lines:
          - fields: {event.dataset: massif, event.action: clock_stepped, host.name: edge1, labels.step_ms: '-7200000'}
        alarms: [edge1]
      - lines:
          - fields: {event.dataset: massif, event.action: clock_stepped, host.name: edge1, labels.step_ms: '800'}
        alarms: []
