# The Sysmon log, as Winlogbeat 7 to 9 writes it. The modules of Winlogbeat 7 move some values to ECS fields.
parser: windows.sysmon.winlogbeat
version: 4
dataset: windows.sysmon
event_data: true
contains: Microsoft-Windows-Sysmon
tables:
  event:
    '1': {event.category: process, event.action: process_started}
    '2': {event.category: file, event.action: file_time_changed}
    '3': {event.category: network, event.action: connected}
    '4': {event.category: configuration, event.action: sysmon_state}
    '5': {event.category: process, event.action: process_ended}
    '6': {event.category: driver, event.action: driver_loaded}
    '7': {event.category: library, event.action: library_loaded}
    '8': {event.category: process, event.action: thread_started}
    '9': {event.category: file, event.action: disk_read}
    '10': {event.category: process, event.action: process_accessed}
    '11': {event.category: file, event.action: file_created}
    '12': {event.category: registry, event.action: registry_key_changed}
    '13': {event.category: registry, event.action: registry_value_set}
    '14': {event.category: registry, event.action: registry_renamed}
    '15': {event.category: file, event.action: stream_created}
    '16': {event.category: configuration, event.action: sysmon_state}
    '17': {event.category: process, event.action: pipe_created}
    '18': {event.category: process, event.action: pipe_opened}
    '19': {event.category: configuration, event.action: wmi_changed}
    '20': {event.category: configuration, event.action: wmi_changed}
    '21': {event.category: configuration, event.action: wmi_changed}
    '22': {event.category: network, event.action: dns_query, network.protocol: dns}
    '23': {event.category: file, event.action: file_removed}
    '25': {event.category: process, event.action: process_tampered}
    '26': {event.category: file, event.action: file_removed}
    '27': {event.category: file, event.action: file_blocked}
    '28': {event.category: file, event.action: file_blocked}
    '29': {event.category: file, event.action: program_created}
    '255': {event.category: configuration, event.action: sysmon_failed}
    '*': {}
  direction:
    'egress': {labels.initiated: 'true'}
    'outbound': {labels.initiated: 'true'}
    'ingress': {labels.initiated: 'false'}
    'inbound': {labels.initiated: 'false'}
messages:
  # The Sysmon module of Winlogbeat 7 reports the name of a pipe as a file name.
  - pairs: json_or_cut
    if: {winlog.channel: Microsoft-Windows-Sysmon/Operational, winlog.event_id: [17, 18]}
    has: [file.name]
    fields:
      '@timestamp': '@timestamp auto'
      winlog.computer_name: host.name
      winlog.event_id: event.code, table event
      file.name: labels.pipe
      process.executable: process.executable
      process.pid: process.pid
      user.name: user.name
      user.domain: user.domain
      rule.name: rule.name
      winlog.event_data.EventType: labels.event_type
  - pairs: json_or_cut
    if: {winlog.channel: Microsoft-Windows-Sysmon/Operational}
    fields:
      '@timestamp': '@timestamp auto'
      winlog.computer_name: host.name
      winlog.event_id: event.code, table event
      winlog.event_data.Image: process.executable
      winlog.event_data.CommandLine: process.command_line
      winlog.event_data.ParentImage: process.parent.executable
      winlog.event_data.ParentCommandLine: labels.parent_command_line
      winlog.event_data.OriginalFileName: labels.original_file_name
      winlog.event_data.Description: labels.file_description
      winlog.event_data.Product: labels.file_product
      winlog.event_data.Company: labels.file_company
      winlog.event_data.FileVersion: labels.file_version
      winlog.event_data.CurrentDirectory: labels.cwd
      winlog.event_data.User: user.name
      winlog.event_data.ParentUser: labels.parent_user
      winlog.event_data.IntegrityLevel: labels.integrity_level
      winlog.event_data.LogonId: labels.logon_id
      winlog.event_data.Hashes: labels.hashes
      winlog.event_data.Hash: labels.hashes
      winlog.event_data.ProcessId: process.pid
      winlog.event_data.ParentProcessId: labels.parent_pid
      winlog.event_data.TargetFilename: file.path
      winlog.event_data.CreationUtcTime: labels.created
      winlog.event_data.PreviousCreationUtcTime: labels.created_before
      winlog.event_data.ImageLoaded: file.path
      winlog.event_data.Signed: labels.signed
      winlog.event_data.Signature: labels.signature
      winlog.event_data.SignatureStatus: labels.signature_status
      winlog.event_data.Protocol: labels.transport
      winlog.event_data.Initiated: labels.initiated
      winlog.event_data.SourceIsIpv6: labels.source_is_ipv6
      winlog.event_data.SourceIp: source.ip
      winlog.event_data.SourceHostname: source.domain
      winlog.event_data.SourcePort: source.port
      winlog.event_data.DestinationIsIpv6: labels.destination_is_ipv6
      winlog.event_data.DestinationIp: destination.ip
      winlog.event_data.DestinationHostname: destination.domain
      winlog.event_data.DestinationPort: destination.port
      winlog.event_data.SourceImage: process.executable
      winlog.event_data.SourceUser: user.name
      winlog.event_data.TargetImage: labels.target_image
      winlog.event_data.TargetUser: labels.target_user
      winlog.event_data.StartAddress: labels.start_address
      winlog.event_data.StartModule: labels.start_module
      winlog.event_data.StartFunction: labels.start_function
      winlog.event_data.GrantedAccess: labels.granted_access
      winlog.event_data.CallTrace: labels.call_trace
      winlog.event_data.EventType: labels.event_type
      winlog.event_data.TargetObject: labels.registry_key
      winlog.event_data.Details: labels.registry_value
      winlog.event_data.NewName: labels.new_name
      winlog.event_data.Contents: labels.contents
      winlog.event_data.PipeName: labels.pipe
      winlog.event_data.Device: labels.device
      winlog.event_data.Operation: labels.operation
      winlog.event_data.Query: labels.query
      winlog.event_data.Type: labels.type
      winlog.event_data.Destination: labels.destination
      winlog.event_data.QueryName: dns.question.name
      winlog.event_data.QueryStatus: labels.dns_status
      winlog.event_data.QueryResults: labels.dns_answer
      winlog.event_data.State: labels.state
      winlog.event_data.RuleName: rule.name
      process.executable: process.executable
      process.command_line: process.command_line
      process.parent.executable: process.parent.executable
      process.pid: process.pid
      user.name: user.name
      user.domain: user.domain
      file.path: file.path
      source.ip: source.ip
      source.port: source.port
      source.domain: source.domain
      destination.ip: destination.ip
      destination.port: destination.port
      destination.domain: destination.domain
      dns.question.name: dns.question.name
      rule.name: rule.name
      process.parent.command_line: labels.parent_command_line
      process.parent.pid: labels.parent_pid
      process.working_directory: labels.cwd
      process.pe.original_file_name: labels.original_file_name
      file.pe.original_file_name: labels.original_file_name
      registry.path: labels.registry_key
      network.transport: labels.transport
      network.direction: table direction
examples:
  - line: '{"@timestamp":"2026-12-01T10:00:00.123Z","event":{"code":"1"},"winlog":{"channel":"Microsoft-Windows-Sysmon/Operational","computer_name":"pc-7.example","event_id":"1","event_data":{"RuleName":"-","ProcessId":"5120","Image":"C:\\Windows\\System32\\whoami.exe","OriginalFileName":"whoami.exe","CommandLine":"whoami /all","User":"EXAMPLE\\alice","IntegrityLevel":"Medium","Hashes":"SHA256=00AA","ParentImage":"C:\\Windows\\System32\\cmd.exe"}}}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.123000000Z', event.category: process, event.action: process_started, event.code: 1,
       user.name: 'EXAMPLE\alice', host.name: pc-7.example, process.executable: 'C:\Windows\System32\whoami.exe',
       process.command_line: whoami /all, process.parent.executable: 'C:\Windows\System32\cmd.exe', process.pid: 5120,
       labels.original_file_name: whoami.exe, labels.integrity_level: Medium, labels.hashes: SHA256=00AA}
  # Winlogbeat 7 with its Sysmon module.
  - line: '{"@timestamp":"2026-12-01T10:00:00.000Z","process":{"executable":"C:\\Windows\\System32\\whoami.exe","command_line":"whoami /all","parent":{"command_line":"cmd"}},"user":{"name":"alice"},"winlog":{"channel":"Microsoft-Windows-Sysmon/Operational","computer_name":"srv-1.example","event_id":1,"event_data":{}}}'
    fields:
      {process.executable: 'C:\Windows\System32\whoami.exe', process.command_line: whoami /all, labels.parent_command_line: cmd,
       user.name: alice}
  - line: '{"@timestamp":"2026-12-01T10:00:00.000Z","source":{"ip":"192.0.2.7"},"destination":{"ip":"203.0.113.9","port":443},"network":{"direction":"egress"},"winlog":{"channel":"Microsoft-Windows-Sysmon/Operational","computer_name":"srv-1.example","event_id":3,"event_data":{}}}'
    fields:
      {source.ip: 192.0.2.7, destination.ip: 203.0.113.9, destination.port: 443, labels.initiated: true}
  - line: '{"@timestamp":"2026-12-01T10:00:00.000Z","file":{"name":"\\backup"},"winlog":{"channel":"Microsoft-Windows-Sysmon/Operational","computer_name":"srv-1.example","event_id":17,"event_data":{}}}'
    fields:
      {event.action: pipe_created, labels.pipe: '\backup'}
