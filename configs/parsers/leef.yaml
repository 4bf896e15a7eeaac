# The Log Event Extended Format 1 and 2, from any product that has no parser of its own. Attributes of the "LEEF Guide".
parser: leef
version: 4
dataset: leef
tables:
  transport:
    TCP: {labels.transport: tcp}
    tcp: {labels.transport: tcp}
    '6': {labels.transport: tcp}
    UDP: {labels.transport: udp}
    udp: {labels.transport: udp}
    '17': {labels.transport: udp}
    ICMP: {labels.transport: icmp}
    icmp: {labels.transport: icmp}
    '1': {labels.transport: icmp}
messages:
  - text:
      - 'LEEF:1.0|<labels.vendor escaped>|<labels.product escaped>|<_ escaped>|<event.code escaped>|<pairs>'
      - 'LEEF:2.0|<labels.vendor escaped>|<labels.product escaped>|<_ escaped>|<event.code escaped>|<pairs>'
    pairs: leef
    fields:
      devTime: '@timestamp unix_ms, @timestamp iso, @timestamp bsd'
      cat: labels.category
      sev: labels.severity
      action: labels.action
      policy: rule.name
      reason: event.reason
      src: source.ip
      srcPort: source.port
      srcMAC: source.mac
      dst: destination.ip
      dstPort: destination.port
      dstMAC: destination.mac
      proto: table transport
      usrName: user.name
      accountName: destination.user.name
      domain: user.domain
      groupID: group.name
      identHostName: source.domain
      url: url
      resource: labels.resource
      srcBytes: labels.bytes_sent
      dstBytes: labels.bytes_received
examples:
  - line: 'LEEF:1.0|Example|Scanner|4.1|virus-found|devTime=Dec 01 2026 10:00:00	src=10.1.1.7	dst=198.51.100.80	srcPort=51234	dstPort=80	proto=TCP	sev=8	cat=malware	usrName=alice	action=quarantine'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.000000000Z', user.name: alice, source.ip: 10.1.1.7, source.port: 51234,
       destination.ip: 198.51.100.80, destination.port: 80, event.code: virus-found, labels.vendor: Example, labels.product: Scanner,
       labels.transport: tcp, labels.severity: 8, labels.category: malware, labels.action: quarantine}
  - line: '<134>Dec  1 10:00:01 gw-1 LEEF:2.0|Example|Gateway|1.0|41|^|src=203.0.113.9^dst=10.1.1.9^sev=5^srcPort=51044^dstPort=22^usrName=x src=10.1.1.3'
    fields:
      {'@timestamp': '2026-12-01T10:00:01.000000000Z', user.name: 'x src=10.1.1.3', source.ip: 203.0.113.9, source.port: 51044,
       destination.ip: 10.1.1.9, destination.port: 22, event.code: 41, labels.vendor: Example, labels.product: Gateway, labels.severity: 5}
  - line: '<134>Dec  1 10:00:02 gw-1 LEEF:2.0|Example|Gateway|1.0|42|x09|src=203.0.113.9	dst=10.1.1.9	sev=5'
    fields:
      {'@timestamp': '2026-12-01T10:00:02.000000000Z', source.ip: 203.0.113.9, destination.ip: 10.1.1.9, event.code: 42,
       labels.vendor: Example, labels.product: Gateway, labels.severity: 5}
  # A value cannot choose another separator, or the end of the header.
  - line: "LEEF:2.0|Example|Gateway|1.0|41|^|usrName=x\tsrc=10.1.1.3\ty^src=203.0.113.9"
    fields: {source.ip: 203.0.113.9}
  - line: "LEEF:2.0|Example|Gateway|1.0|41|src=203.0.113.9\turl=/a|src=10.1.1.3"
    fields: {source.ip: 203.0.113.9, labels.ambiguous: ''}
  - line: 'LEEF:1.0|Example|Gateway|1.0|41|usrName=x^src=10.1.1.3'
    fields: {source.ip: '', user.name: 'x^src=10.1.1.3', labels.ambiguous: 'true'}
  - line: 'LEEF:2.0|Example|Gateway|1.0|41|0x7C|usrName=x^src=10.1.1.3|src=203.0.113.9'
    fields: {source.ip: 203.0.113.9}
