# WireGuard in the Linux kernel. It writes these messages only when debugging is on:
# echo module wireguard +p > /sys/kernel/debug/dynamic_debug/control
parser: wireguard
version: 2
dataset: wireguard
applications: [kernel]
contains: 'wireguard: '
set:
  event.category: network
messages:
  - text:
      - '<_ without :>wireguard: <observer.ingress.interface.name word>: Receiving handshake initiation from peer <labels.peer word>
        (<source.ip>:<source.port>)'
      - '<_ without :>wireguard: <observer.ingress.interface.name word>: Receiving handshake initiation from peer <labels.peer word>
        ([<source.ip>]:<source.port>)'
      - '<_ without :>wireguard: <observer.ingress.interface.name word>: Receiving handshake response from peer <labels.peer word>
        (<source.ip>:<source.port>)'
      - '<_ without :>wireguard: <observer.ingress.interface.name word>: Receiving handshake response from peer <labels.peer word>
        ([<source.ip>]:<source.port>)'
    set: {event.action: connected, event.outcome: success}
  - text:
      - '<_ without :>wireguard: <observer.ingress.interface.name word>: Invalid handshake initiation from <source.ip>:<source.port>'
      - '<_ without :>wireguard: <observer.ingress.interface.name word>: Invalid handshake initiation from [<source.ip>]:<source.port>'
      - '<_ without :>wireguard: <observer.ingress.interface.name word>: Invalid MAC of handshake, dropping packet from <source.ip>:<source.port>'
      - '<_ without :>wireguard: <observer.ingress.interface.name word>: Invalid MAC of handshake, dropping packet from
        [<source.ip>]:<source.port>'
    set: {event.category: authentication, event.action: login, event.outcome: failure}
  - text:
      - '<_ without :>wireguard: <observer.ingress.interface.name word>: Packet has unallowed src IP (<labels.address word>) from peer
        <labels.peer word> (<source.ip>:<source.port>)'
      - '<_ without :>wireguard: <observer.ingress.interface.name word>: Packet has unallowed src IP (<labels.address word>) from peer
        <labels.peer word> ([<source.ip>]:<source.port>)'
    set: {event.action: denied, event.outcome: failure}
  - text:
      - '<_ without :>wireguard: <observer.egress.interface.name word>: Handshake for peer <labels.peer word>
        (<destination.ip>:<destination.port>) did not complete after <_>'
      - '<_ without :>wireguard: <observer.egress.interface.name word>: Handshake for peer <labels.peer word>
        ([<destination.ip>]:<destination.port>) did not complete after <_>'
    set: {event.action: connected, event.outcome: failure}
  - text: '<_>wireguard: <_>'
examples:
  - line: '<7>Dec  1 10:00:00 gate kernel: [ 4512.123456] wireguard: wg0: Receiving handshake initiation from peer 4 (203.0.113.7:51820)'
    fields:
      event.category: network
      event.action: connected
      event.outcome: success
      observer.ingress.interface.name: wg0
      labels.peer: 4
      source.ip: 203.0.113.7
      source.port: 51820
  - line: '<7>Dec  1 10:00:00 gate kernel: [ 4512.123456] wireguard: wg0: Invalid handshake initiation from [2001:db8::9]:40000'
    fields: {event.action: login, event.outcome: failure, source.ip: '2001:db8::9', source.port: 40000}
  - line: '<7>Dec  1 10:00:00 gate kernel: wireguard: wg0: Packet has unallowed src IP (10.9.9.9) from peer 4 (203.0.113.7:51820)'
    fields: {event.action: denied, labels.address: 10.9.9.9, source.ip: 203.0.113.7}
  - line: '<7>Dec  1 10:00:00 gate kernel: wireguard: wg0: Handshake for peer 4 (203.0.113.7:51820) did not complete after 5 seconds, retrying (try 2)'
    fields: {event.action: connected, event.outcome: failure, destination.ip: 203.0.113.7}
  - line: '<7>Dec  1 10:00:00 gate kernel: [ 4512.123456] wireguard: wg0: Keypair 12 created for peer 4'
    fields: {event.category: network, event.action: '', source.ip: ''}
