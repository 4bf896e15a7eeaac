# Falco's alerts as text, which lacks the name of the rule: rule.name is the output up to its first value.
parser: falco.text
version: 2
dataset: falco
applications: [falco]
set: {event.category: intrusion_detection, event.action: alert}
tables:
  priority:
    Emergency: {labels.alert_severity: critical}
    Alert: {labels.alert_severity: critical}
    Critical: {labels.alert_severity: critical}
    Error: {labels.alert_severity: high}
    Warning: {labels.alert_severity: medium}
    Notice: {labels.alert_severity: low}
    Informational: {labels.alert_severity: informational}
    Info: {labels.alert_severity: informational}
    Debug: {labels.alert_severity: informational}
messages:
  # A command line can imitate any later pair, so only the first one gives addresses.
  - text:
      - '<_ word>.<_ word>: <labels.severity, table priority word> <rule.name without => | connection=<descriptor word> <pairs>'
      - '<_ word>.<_ word>: <labels.severity, table priority word> <rule.name without => (connection=<descriptor word> <pairs>)'
    pairs: key=value
    fields:
      user: user.name unless <NA>
      proc_exepath: process.executable
      container_id: container.id unless host
      container_name: container.name unless host
  - text:
      - '<_ word>.<_ word>: <labels.severity, table priority word> <rule.name without => | <pairs>'
      - '<_ word>.<_ word>: <labels.severity, table priority word> <rule.name without => (<pairs>)'
      - '<_ word>.<_ word>: <labels.severity, table priority word> <rule.name without => (<pairs>'
    pairs: key=value
    fields:
      user: user.name unless <NA>
      file: file.path unless <NA>
      fd.name: labels.descriptor unless <NA>
      connection: labels.connection unless <NA>
      proc_exepath: process.executable
      container_id: container.id unless host
      container_name: container.name unless host
  - text:
      - '<_ word>.<_ word>: <labels.severity, table priority word> <rule.name without => <_ word>=<_>'
      - '<_ word>.<_ word>: <labels.severity, table priority word> <rule.name without =>'
examples:
  - line: '<12>Dec  1 10:00:00 web-1 falco: 10:00:00.250000000: Warning Password file read (user=alice command=cat /etc/shadow file=/etc/shadow)'
    fields: {host.name: web-1, rule.name: Password file read, labels.alert_severity: medium, user.name: alice, file.path: /etc/shadow}
  - line: '<10>Dec  1 10:00:00 web-1 falco[700]: 10:00:00.250000000: Critical New program run | user=alice command=a (b) | c container_id=0a1b'
    fields: {rule.name: New program run, labels.alert_severity: critical, user.name: alice, container.id: 0a1b}
  - line: '<11>Dec  1 10:00:00 web-1 falco[700]: 2026-12-01T10:00:00.250000000+0000: Error File written below /etc file=/etc/a user=bob'
    fields: {rule.name: File written below /etc, labels.alert_severity: high}
  - line: '<13>Dec  1 10:00:00 web-1 falco: 10:00:00.250000000: Notice Odd connection | connection=192.0.2.5:40112->203.0.113.9:4444 user=root'
    fields: {source.ip: 192.0.2.5, source.port: 40112, destination.ip: 203.0.113.9, destination.port: 4444, file.path: ''}
  - line: '<13>Dec  1 10:00:00 web-1 falco: 10:00:00.250000000: Notice Odd program | command=a connection=192.0.2.5:40112->203.0.113.9:4444'
    fields: {labels.connection: '192.0.2.5:40112->203.0.113.9:4444', source.ip: ''}
