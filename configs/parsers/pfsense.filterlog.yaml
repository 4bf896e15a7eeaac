# The packet filter of pfSense and OPNsense. Fields of "Raw Filter Log Format"; those between the direction and the protocol differ in
# IPv4 and IPv6. rule.id is the tracking number (pfSense) or the hash (OPNsense) of the rule, which stays when the rules are sorted.
parser: pfsense.filterlog
version: 2
dataset: pfsense.filterlog
applications: [filterlog]
set:
  event.category: network
tables:
  verdict:
    pass: {event.action: connected, event.outcome: success}
    block: {event.action: denied, event.outcome: failure}
    reject: {event.action: denied, event.outcome: failure}
  with_ports:
    tcp: {labels.transport: tcp}
    udp: {labels.transport: udp}
    TCP: {labels.transport: tcp}
    UDP: {labels.transport: udp}
  without_ports:
    icmp: {labels.transport: icmp}
    ICMPv6: {labels.transport: icmpv6}
    icmp6: {labels.transport: icmpv6}
    igmp: {labels.transport: igmp}
    gre: {labels.transport: gre}
    esp: {labels.transport: esp}
    ospf: {labels.transport: ospf}
    carp: {labels.transport: carp}
messages:
  - text:
      - '<_ without ,>,<_ without ,>,<_ without ,>,<rule.id without ,>,<observer.ingress.interface.name without ,>,match,<table
        verdict>,<labels.direction without ,>,<_ without . without :>,<table with_ports
        word>,<_>,<source.ip>,<destination.ip>,<source.port>,<destination.port>,<_>'
      - '<_ without ,>,<_ without ,>,<_ without ,>,<rule.id without ,>,<observer.ingress.interface.name without ,>,match,<table
        verdict>,<labels.direction without ,>,<_ without . without :>,<table without_ports word>,<_>,<source.ip>,<destination.ip>,<_>'
examples:
  - line: '<134>Dec  1 10:00:00 filterlog[72237]: 146,,,1535324496,igb1.12,match,block,in,4,0x0,,63,12617,0,DF,6,tcp,60,203.0.113.9,10.1.1.9,49724,22,0,S,1891286705,,64240,,mss;sackOK;TS;nop;wscale'
    fields:
      {event.category: network, event.action: denied, event.outcome: failure, source.ip: 203.0.113.9, source.port: 49724,
       destination.ip: 10.1.1.9, destination.port: 22, rule.id: 1535324496, observer.ingress.interface.name: igb1.12, labels.direction: in,
       labels.transport: tcp}
  - line: '<134>1 2026-12-01T10:00:01.123456+00:00 fw-1.example filterlog 15307 - - 176,,,1520797901,igb1.27,match,pass,out,4,0xb8,,64,58355,0,none,17,udp,76,10.1.1.7,198.51.100.4,123,123,56'
    fields:
      {event.category: network, event.action: connected, event.outcome: success, source.ip: 10.1.1.7, source.port: 123,
       destination.ip: 198.51.100.4, destination.port: 123, rule.id: 1520797901, observer.ingress.interface.name: igb1.27,
       labels.direction: out, labels.transport: udp}
  - line: '<134>Dec  1 10:00:02 fw-1.example filterlog[15307]: 6,,,02f4bab031b57d1e30553ce08e0ec131,vtnet1,match,block,in,6,0x00,0xf6279,1,UDP,17,32,fe80::208:9bff:fef3:652b,ff02::1:2,546,547,32'
    fields:
      {event.category: network, event.action: denied, event.outcome: failure, source.ip: 'fe80::208:9bff:fef3:652b', source.port: 546,
       destination.ip: 'ff02::1:2', destination.port: 547, rule.id: 02f4bab031b57d1e30553ce08e0ec131,
       observer.ingress.interface.name: vtnet1, labels.direction: in, labels.transport: udp}
  - line: '<134>Dec  1 10:00:03 filterlog[72237]: 176,,,1520797901,igb1.10,match,pass,in,4,0x0,,64,62096,0,DF,1,icmp,84,10.1.1.7,198.51.100.5,request,37728,164'
    fields:
      {event.category: network, event.action: connected, event.outcome: success, source.ip: 10.1.1.7, destination.ip: 198.51.100.5,
       rule.id: 1520797901, observer.ingress.interface.name: igb1.10, labels.direction: in, labels.transport: icmp}
