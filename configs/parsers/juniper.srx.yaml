# Juniper SRX: sessions of the firewall and its screens. Texts of Junos 12 to 23, which differ in the number of their fields.
parser: juniper.srx
version: 2
dataset: juniper.srx
applications: [RT_FLOW, RT_IDS]
set:
  event.category: network
tables:
  protocol:
    '1': {labels.transport: icmp}
    '6': {labels.transport: tcp}
    '17': {labels.transport: udp}
    '47': {labels.transport: gre}
    '50': {labels.transport: esp}
    '58': {labels.transport: icmpv6}
messages:
  - text:
      - 'RT_FLOW_SESSION_CREATE<_>: session created <source.ip>/<source.port>-><destination.ip>/<destination.port> <_>
        <labels.source_nat word>-><labels.destination_nat word> <_> <table protocol> <rule.name word> <labels.source_zone word>
        <labels.destination_zone word> <labels.connection word> <_>'
      - 'session created <source.ip>/<source.port>-><destination.ip>/<destination.port> <_>
        <labels.source_nat word>-><labels.destination_nat word> <_> <table protocol> <rule.name word> <labels.source_zone word>
        <labels.destination_zone word> <labels.connection word> <_>'
    set: {event.action: connected, event.outcome: success, event.code: RT_FLOW_SESSION_CREATE}
  - text:
      - 'RT_FLOW_SESSION_CLOSE<_>: session closed <event.reason>: <source.ip>/<source.port>-><destination.ip>/<destination.port> <_>
        <labels.source_nat word>-><labels.destination_nat word> <_> <table protocol> <rule.name word> <labels.source_zone word>
        <labels.destination_zone word> <labels.connection word> <_>(<labels.bytes_sent>) <_>(<labels.bytes_received>) <labels.duration word> <_>'
      - 'session closed <event.reason>: <source.ip>/<source.port>-><destination.ip>/<destination.port> <_>
        <labels.source_nat word>-><labels.destination_nat word> <_> <table protocol> <rule.name word> <labels.source_zone word>
        <labels.destination_zone word> <labels.connection word> <_>(<labels.bytes_sent>) <_>(<labels.bytes_received>) <labels.duration word> <_>'
    set: {event.action: disconnected, event.outcome: success, event.code: RT_FLOW_SESSION_CLOSE}
  - text:
      - 'RT_FLOW_SESSION_DENY<_>: session denied <source.ip>/<source.port>-><destination.ip>/<destination.port> <_>
        <table protocol>(<_>) <rule.name word> <labels.source_zone word> <labels.destination_zone word> <_>'
      - 'session denied <source.ip>/<source.port>-><destination.ip>/<destination.port> <_> <table protocol>(<_>) <rule.name word>
        <labels.source_zone word> <labels.destination_zone word> <_>'
    set: {event.action: denied, event.outcome: failure, event.code: RT_FLOW_SESSION_DENY}
  - text:
      - 'RT_SCREEN_<_ word>: <rule.name without source:> source: <source.ip>:<source.port>, destination:
        <destination.ip>:<destination.port>,<_> zone name: <labels.source_zone>, interface name: <observer.ingress.interface.name>, action:
        <labels.action>'
      - 'RT_SCREEN_<_ word>: <rule.name without source:> source: <source.ip>, destination: <destination.ip>,<_> zone name:
        <labels.source_zone>, interface name: <observer.ingress.interface.name>, action: <labels.action>'
    set: {event.category: intrusion_detection, event.action: alert}
examples:
  - line: '<14>Dec  1 10:00:00 srx-1 RT_FLOW: RT_FLOW_SESSION_CREATE: session created 10.1.1.7/49152->198.51.100.80/443 junos-https 203.0.113.1/20215->198.51.100.80/443 lan-out None 6 lan-to-internet trust untrust 23228 N/A(N/A) ge-0/0/1.0'
    fields:
      {event.category: network, event.action: connected, event.outcome: success, source.ip: 10.1.1.7, source.port: 49152,
       destination.ip: 198.51.100.80, destination.port: 443, event.code: RT_FLOW_SESSION_CREATE, rule.name: lan-to-internet,
       labels.source_nat: 203.0.113.1/20215, labels.destination_nat: 198.51.100.80/443, labels.transport: tcp, labels.source_zone: trust,
       labels.destination_zone: untrust, labels.connection: 23228}
  - line: '<14>Dec  1 10:00:00 srx-1 RT_FLOW: RT_FLOW_SESSION_CREATE: session created 10.1.1.7/49153->198.51.100.80/443 0x0 junos-https 203.0.113.1/20216->198.51.100.80/443 0x0 source rule lan-out N/A N/A 6 lan-to-internet trust untrust 23229 N/A(N/A) ge-0/0/1.0 UNKNOWN UNKNOWN UNKNOWN N/A N/A -1'
    fields:
      {event.category: network, event.action: connected, event.outcome: success, source.ip: 10.1.1.7, source.port: 49153,
       destination.ip: 198.51.100.80, destination.port: 443, event.code: RT_FLOW_SESSION_CREATE, rule.name: lan-to-internet,
       labels.source_nat: 203.0.113.1/20216, labels.destination_nat: 198.51.100.80/443, labels.transport: tcp, labels.source_zone: trust,
       labels.destination_zone: untrust, labels.connection: 23229}
  - line: '<14>Dec  1 10:00:09 srx-1 RT_FLOW: RT_FLOW_SESSION_CLOSE: session closed TCP FIN: 10.1.1.7/49153->198.51.100.80/443 0x0 junos-https 203.0.113.1/20216->198.51.100.80/443 0x0 source rule lan-out N/A N/A 6 lan-to-internet trust untrust 23229 13(4274) 9(1575) 9 UNKNOWN UNKNOWN N/A(N/A) ge-0/0/1.0 No Web N/A 4 N/A'
    fields:
      {event.category: network, event.action: disconnected, event.outcome: success, source.ip: 10.1.1.7, source.port: 49153,
       destination.ip: 198.51.100.80, destination.port: 443, event.reason: TCP FIN, event.code: RT_FLOW_SESSION_CLOSE,
       rule.name: lan-to-internet, labels.source_nat: 203.0.113.1/20216, labels.destination_nat: 198.51.100.80/443, labels.transport: tcp,
       labels.source_zone: trust, labels.destination_zone: untrust, labels.connection: 23229, labels.bytes_sent: 4274,
       labels.bytes_received: 1575, labels.duration: 9}
  - line: '<14>Dec  1 10:00:01 srx-1 RT_FLOW: RT_FLOW_SESSION_DENY: session denied 203.0.113.9/36619->10.1.1.9/23 junos-telnet 6(0) deny-all untrust trust UNKNOWN UNKNOWN N/A(N/A) ge-0/0/0.0'
    fields:
      {event.category: network, event.action: denied, event.outcome: failure, source.ip: 203.0.113.9, source.port: 36619,
       destination.ip: 10.1.1.9, destination.port: 23, event.code: RT_FLOW_SESSION_DENY, rule.name: deny-all, labels.transport: tcp,
       labels.source_zone: untrust, labels.destination_zone: trust}
  - line: '<14>1 2026-12-01T10:00:02.184Z srx-1 RT_FLOW - RT_FLOW_SESSION_DENY [junos@2636.1.1.1.2.40 source-address="203.0.113.9" source-port="36620" destination-address="10.1.1.9" destination-port="161" service-name="None" protocol-id="17" icmp-type="0" policy-name="deny-all"] session denied 203.0.113.9/36620->10.1.1.9/161 None 17(0) deny-all untrust trust UNKNOWN UNKNOWN N/A(N/A) ge-0/0/0.0'
    fields:
      {event.category: network, event.action: denied, event.outcome: failure, source.ip: 203.0.113.9, source.port: 36620,
       destination.ip: 10.1.1.9, destination.port: 161, event.code: RT_FLOW_SESSION_DENY, rule.name: deny-all, labels.transport: udp,
       labels.source_zone: untrust, labels.destination_zone: trust}
  - line: '<11>Dec  1 10:00:03 srx-1 RT_IDS: RT_SCREEN_TCP: TCP port scan! source: 203.0.113.9:40001, destination: 203.0.113.1:21, zone name: untrust, interface name: ge-0/0/0.0, action: drop'
    fields:
      {event.category: intrusion_detection, event.action: alert, source.ip: 203.0.113.9, source.port: 40001, destination.ip: 203.0.113.1,
       destination.port: 21, rule.name: 'TCP port scan!', observer.ingress.interface.name: ge-0/0/0.0, labels.source_zone: untrust,
       labels.action: drop}
  - line: '<11>Dec  1 10:00:04 srx-1 RT_IDS: RT_SCREEN_ICMP: ICMP flood! source: 203.0.113.9, destination: 203.0.113.1, zone name: untrust, interface name: ge-0/0/0.0, action: drop'
    fields:
      {event.category: intrusion_detection, event.action: alert, source.ip: 203.0.113.9, destination.ip: 203.0.113.1,
       rule.name: 'ICMP flood!', observer.ingress.interface.name: ge-0/0/0.0, labels.source_zone: untrust, labels.action: drop}
