# Falco's alerts with json_output, also as Falcosidekick forwards them. Values without a target keep their names as labels.
parser: falco
version: 2
dataset: falco
device: true
programs: [falco, falco-*, falcosidekick]
contains: '"priority"'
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
  - pairs: json_paths
    has: [rule, priority, output | output_fields.evt.time | output_fields.proc.name]
    lacks: [EventID, winlog.channel] # A program on Windows chooses the names of the data in its events.
    keep_others: true
    fields:
      time: '@timestamp iso'
      hostname: host.name
      rule: rule.name
      priority: labels.severity, table priority
      output: event.reason
      tags{}: techniques
      output_fields.user.name | output_fields.ka.user.name | output_fields.ct.user: user.name unless <NA>
      output_fields.fd.cip | output_fields.ct.srcip: source.ip
      output_fields.fd.sip: destination.ip
      output_fields.fd.sport: destination.port
      output_fields.fd.name: descriptor unless <NA>
      output_fields.proc.pid: process.pid
      output_fields.proc.exepath: process.executable
      output_fields.proc.cmdline: process.command_line
      output_fields.container.id: container.id unless host
      output_fields.container.name: container.name unless host
      output_fields.container.image.repository: container.image.name
examples:
  - line: '{"hostname":"web-1","output":"10:00:00.250000000: Warning Password file read","output_fields":{"container.id":"host","fd.name":"/etc/shadow","k8s.pod.name":"shop-1","proc.cmdline":"cat /etc/shadow","user.name":"alice"},"priority":"Warning","rule":"Password file read","source":"syscall","tags":["T1003.008","TA0006","host"],"time":"2026-12-01T10:00:00.250000000Z"}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.250000000Z', event.action: alert, host.name: web-1, rule.name: Password file read,
       labels.alert_severity: medium, labels.attack: '["T1003.008"]', user.name: alice, file.path: /etc/shadow, container.id: '',
       process.command_line: cat /etc/shadow, labels.output_fields.k8s.pod.name: shop-1}
  - line: '{"output":"x","priority":"Notice","rule":"Odd connection","output_fields":{"fd.name":"2001:db8::5:40112->2001:db8::9:4444"}}'
    fields: {source.ip: '2001:db8::5', source.port: 40112, destination.ip: '2001:db8::9', destination.port: 4444, file.path: ''}
  - line: '{"output":"x","priority":"Notice","rule":"Odd listener","output_fields":{"fd.name":"0.0.0.0:4444"}}'
    fields: {source.ip: '', destination.port: 4444, file.path: ''}
  - line: '{"output":"x","priority":"Notice","rule":"Odd socket","output_fields":{"fd.name":"ffff8801->ffff8802 /run/docker.sock"}}'
    fields: {destination.ip: '', file.path: /run/docker.sock}
  - line: '{"output":"x","priority":"Notice","rule":"Odd file","output_fields":{"fd.name":"/tmp/a->192.0.2.5:80"}}'
    fields: {destination.ip: '', file.path: '/tmp/a->192.0.2.5:80'}
