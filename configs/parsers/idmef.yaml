# IDMEF and IDMEFv2 (docs/outputs/idmef.md). The HTTP input reads the document and passes this parser a flat summary of each alert.
parser: idmef
version: 1
dataset: idmef
applications: [idmef]
programs: [idmef]
tables:
  kind:
    alert: {event.category: intrusion_detection, event.action: alert}
    withdrawn: {event.category: intrusion_detection, event.action: alert_withdrawn}
    heartbeat: {event.category: host, event.action: heartbeat}
  completion:
    succeeded: {event.outcome: success}
    failed: {event.outcome: failure}
    '*': {event.outcome: unknown}
messages:
  - pairs: json_or_cut
    has: [kind]
    fields:
      kind: table kind
      classification: rule.name
      source_ip: source.ip
      source_port: source.port
      source_host: source.domain
      source_user: source.user.name
      spoofed_source: labels.spoofed_source
      target_ip: destination.ip
      target_port: destination.port
      target_host: destination.domain
      target_user: destination.user.name
      user: user.name
      severity: labels.severity
      completion: table completion
      id: labels.message_id
      analyzer: labels.analyzer
      description: event.reason
      omitted_pairs: labels.omitted_pairs
examples:
  - line: '<11>Dec  1 10:00:00 ids-1 idmef: {"kind":"alert","classification":"Web shell","source_ip":"203.0.113.7","target_ip":"10.0.1.10"}'
    fields: {event.action: alert, rule.name: Web shell, source.ip: 203.0.113.7, destination.ip: 10.0.1.10}
  - line: '<13>Dec  1 10:00:00 ids-1 idmef: {"kind":"heartbeat","analyzer":"dmz"}'
    fields: {event.action: heartbeat, labels.analyzer: dmz}
