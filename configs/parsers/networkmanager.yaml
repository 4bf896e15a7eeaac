# NetworkManager: devices that go up and down, addresses, and who changed a connection. Texts of NetworkManager 1.10 to 1.54.
parser: networkmanager
version: 4
dataset: networkmanager
applications: [NetworkManager]
set:
  event.category: network
tables:
  level:
    error: {log.level: error}
    warn: {log.level: warning}
    info: {log.level: informational}
    debug: {log.level: debug}
    trace: {log.level: debug}
  result:
    success: {event.outcome: success}
    fail: {event.outcome: failure}
messages:
  - text: '<<<table level>>  [<_ word>] audit: <pairs>'
    pairs: key=value
    fields:
      op: labels.op
      name: labels.connection
      pid: process.pid
      uid: user.id
      result: table result
      reason: event.reason
    set: {event.category: configuration, event.action: configuration_changed}
  - text: '<<<table level>>  [<_ word>] device (<observer.ingress.interface.name word>): state change: <labels.old_state> ->
      <labels.state word> (<_>'
    set: {event.action: interface_changed}
  - text: '<<<table level>>  [<_ word>] dhcp4 (<observer.ingress.interface.name word>): state changed <_ without =>address=<source.ip>'
    set: {event.action: address_assigned}
  # The level is padded, so only one space follows "error", "debug" and "trace".
  - text:
      - '<<<table level>>  [<_>] <event.reason>'
      - '<<<table level>> [<_>] <event.reason>'
  - text: '<_>'
examples:
  - line: '<30>Dec  1 10:00:00 pc-1 NetworkManager[600]: <info>  [1796119200.1234] device (eth0): state change: activated -> unavailable (reason ''carrier-changed'', managed-type: ''full'')'
    fields:
      event.category: network
      event.action: interface_changed
      log.level: informational
      observer.ingress.interface.name: eth0
      labels.old_state: activated
      labels.state: unavailable
  - line: '<30>Dec  1 10:00:00 pc-1 NetworkManager[600]: <info>  [1796119200.1234] audit: op="connection-add" uuid="1b2c" name="vpn home" pid=2100 uid=1000 result="success"'
    fields:
      event.category: configuration
      event.action: configuration_changed
      event.outcome: success
      labels.op: connection-add
      labels.connection: vpn home
      user.id: 1000
  - line: '<30>Dec  1 10:00:00 pc-1 NetworkManager[600]: <info>  [1796119200.1234] dhcp4 (eth0): state changed new lease, address=10.0.0.50'
    fields: {event.action: address_assigned, source.ip: 10.0.0.50}
  # The name of a Wi-Fi network is chosen by whoever runs it.
  - line: '<30>Dec  1 10:00:00 pc-1 NetworkManager[600]: <info>  [1796119200.1234] device (wlan0): Activation: starting connection ''x audit: op="connection-delete" uid=0'' (1b2c)'
    fields: {event.category: network, event.action: '', user.id: ''}
  - line: '<30>Dec  1 10:00:00 pc-1 NetworkManager[600]: <info>  [1796119200.1234] device (wlan0): Activation: starting connection ''x] audit: result=success'' (1b2c)'
    fields: {event.action: '', event.outcome: ''}
  - line: "<30>Dec  1 10:00:00 pc-1 NetworkManager[600]: <error> [1796119200.1234] device (wlan0): Couldn't initialize supplicant interface: Name owner lost"
    fields: {log.level: error, event.reason: "device (wlan0): Couldn't initialize supplicant interface: Name owner lost"}
  - line: "<26>Dec  1 10:00:00 pc-1 NetworkManager[600]: ((src/core/devices/nm-device.c:4242)): assertion '<dropped>' failed"
    fields: {event.category: network, event.action: '', event.reason: ''}
