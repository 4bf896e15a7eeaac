# The Sysmon log, as the winevtlog input of Fluent Bit writes it to a file or to syslog.
parser: windows.fluentbit.sysmon
version: 2
dataset: windows.sysmon
event_data: true
contains: '"TimeCreated"'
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
messages:
  - pairs: json_or_cut
    if: {Channel: Microsoft-Windows-Sysmon/Operational}
    has: [Computer]
    lacks: [Hostname]
    fields:
      TimeCreated: '@timestamp auto'
      Computer: host.name
      EventID: event.code, table event
      EventData.Image: process.executable
      EventData.CommandLine: process.command_line
      EventData.ParentImage: process.parent.executable
      EventData.ParentCommandLine: labels.parent_command_line
      EventData.OriginalFileName: labels.original_file_name
      EventData.Description: labels.file_description
      EventData.Product: labels.file_product
      EventData.Company: labels.file_company
      EventData.FileVersion: labels.file_version
      EventData.CurrentDirectory: labels.cwd
      EventData.User: user.name
      EventData.ParentUser: labels.parent_user
      EventData.IntegrityLevel: labels.integrity_level
      EventData.LogonId: labels.logon_id
      EventData.Hashes: labels.hashes
      EventData.Hash: labels.hashes
      EventData.ProcessId: process.pid
      EventData.ParentProcessId: labels.parent_pid
      EventData.TargetFilename: file.path
      EventData.CreationUtcTime: labels.created
      EventData.PreviousCreationUtcTime: labels.created_before
      EventData.ImageLoaded: file.path
      EventData.Signed: labels.signed
      EventData.Signature: labels.signature
      EventData.SignatureStatus: labels.signature_status
      EventData.Protocol: labels.transport
      EventData.Initiated: labels.initiated
      EventData.SourceIsIpv6: labels.source_is_ipv6
      EventData.SourceIp: source.ip
      EventData.SourceHostname: source.domain
      EventData.SourcePort: source.port
      EventData.DestinationIsIpv6: labels.destination_is_ipv6
      EventData.DestinationIp: destination.ip
      EventData.DestinationHostname: destination.domain
      EventData.DestinationPort: destination.port
      EventData.SourceImage: process.executable
      EventData.SourceUser: user.name
      EventData.TargetImage: labels.target_image
      EventData.TargetUser: labels.target_user
      EventData.StartAddress: labels.start_address
      EventData.StartModule: labels.start_module
      EventData.StartFunction: labels.start_function
      EventData.GrantedAccess: labels.granted_access
      EventData.CallTrace: labels.call_trace
      EventData.EventType: labels.event_type
      EventData.TargetObject: labels.registry_key
      EventData.Details: labels.registry_value
      EventData.NewName: labels.new_name
      EventData.Contents: labels.contents
      EventData.PipeName: labels.pipe
      EventData.Device: labels.device
      EventData.Operation: labels.operation
      EventData.Query: labels.query
      EventData.Type: labels.type
      EventData.Destination: labels.destination
      EventData.QueryName: dns.question.name
      EventData.QueryStatus: labels.dns_status
      EventData.QueryResults: labels.dns_answer
      EventData.State: labels.state
      EventData.RuleName: rule.name
examples:
  - line: '{"ProviderName":"Microsoft-Windows-Sysmon","EventID":1,"TimeCreated":"2026-12-01 11:00:00 +0100","Channel":"Microsoft-Windows-Sysmon/Operational","Computer":"srv-1.example","EventData":{"Image":"C:\\Windows\\System32\\whoami.exe","CommandLine":"whoami /all"}}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.000000000Z', host.name: srv-1.example, event.code: 1, event.action: process_started,
       process.command_line: whoami /all}
