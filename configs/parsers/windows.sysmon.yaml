# The Sysmon log, as NXLog writes it with to_json().
parser: windows.sysmon
version: 4
dataset: windows.sysmon
event_data: true
contains: '"Channel"'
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
  # NXLog has an EventType of its own, such as INFO, which hides that of Sysmon. The ID implies it, except for event 12.
  implied_type:
    '13': {labels.event_type: SetValue}
    '14': {labels.event_type: RenameKey}
    '17': {labels.event_type: CreatePipe}
    '18': {labels.event_type: ConnectPipe}
    '19': {labels.event_type: WmiFilterEvent}
    '20': {labels.event_type: WmiConsumerEvent}
    '21': {labels.event_type: WmiBindingEvent}
  type:
    'CreateKey': {labels.event_type: CreateKey}
    'DeleteKey': {labels.event_type: DeleteKey}
    'CreateValue': {labels.event_type: CreateValue}
    'DeleteValue': {labels.event_type: DeleteValue}
messages:
  - pairs: json_or_cut
    if: {Channel: Microsoft-Windows-Sysmon/Operational}
    fields:
      EventTime: '@timestamp auto'
      Hostname: host.name
      EventID: event.code, table event, table implied_type
      Image: process.executable
      CommandLine: process.command_line
      ParentImage: process.parent.executable
      ParentCommandLine: labels.parent_command_line
      OriginalFileName: labels.original_file_name
      Description: labels.file_description
      Product: labels.file_product
      Company: labels.file_company
      FileVersion: labels.file_version
      CurrentDirectory: labels.cwd
      User: user.name
      ParentUser: labels.parent_user
      IntegrityLevel: labels.integrity_level
      LogonId: labels.logon_id
      Hashes: labels.hashes
      Hash: labels.hashes
      ProcessId: process.pid
      ParentProcessId: labels.parent_pid
      TargetFilename: file.path
      CreationUtcTime: labels.created
      PreviousCreationUtcTime: labels.created_before
      ImageLoaded: file.path
      Signed: labels.signed
      Signature: labels.signature
      SignatureStatus: labels.signature_status
      Protocol: labels.transport
      Initiated: labels.initiated
      SourceIsIpv6: labels.source_is_ipv6
      SourceIp: source.ip
      SourceHostname: source.domain
      SourcePort: source.port
      DestinationIsIpv6: labels.destination_is_ipv6
      DestinationIp: destination.ip
      DestinationHostname: destination.domain
      DestinationPort: destination.port
      SourceImage: process.executable
      SourceUser: user.name
      TargetImage: labels.target_image
      TargetUser: labels.target_user
      StartAddress: labels.start_address
      StartModule: labels.start_module
      StartFunction: labels.start_function
      GrantedAccess: labels.granted_access
      CallTrace: labels.call_trace
      EventType: table type
      TargetObject: labels.registry_key
      Details: labels.registry_value
      NewName: labels.new_name
      Contents: labels.contents
      PipeName: labels.pipe
      Device: labels.device
      Operation: labels.operation
      Query: labels.query
      Type: labels.type
      Destination: labels.destination
      QueryName: dns.question.name
      QueryStatus: labels.dns_status
      QueryResults: labels.dns_answer
      State: labels.state
      RuleName: rule.name
examples:
  - line: '{"EventTime":"2026-12-01 10:00:00","Hostname":"pc-7.example","SeverityValue":2,"EventID":1,"SourceName":"Microsoft-Windows-Sysmon","ProcessID":3044,"Channel":"Microsoft-Windows-Sysmon/Operational","Domain":"NT AUTHORITY","AccountName":"SYSTEM","RuleName":"-","ProcessId":"5120","Image":"C:\\Windows\\System32\\whoami.exe","OriginalFileName":"whoami.exe","CommandLine":"whoami /all","User":"EXAMPLE\\alice","IntegrityLevel":"Medium","Hashes":"SHA256=00AA","ParentImage":"C:\\Windows\\System32\\cmd.exe"}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.000000000Z', event.category: process, event.action: process_started, event.code: 1,
       user.name: 'EXAMPLE\alice', host.name: pc-7.example, process.executable: 'C:\Windows\System32\whoami.exe',
       process.command_line: whoami /all, process.parent.executable: 'C:\Windows\System32\cmd.exe', process.pid: 5120,
       labels.original_file_name: whoami.exe, labels.integrity_level: Medium, labels.hashes: SHA256=00AA}
  - line: '{"EventTime":"2026-12-01 10:00:01","Hostname":"pc-7.example","EventID":13,"SourceName":"Microsoft-Windows-Sysmon","Channel":"Microsoft-Windows-Sysmon/Operational","EventType":"INFO","ProcessId":"5121","Image":"C:\\Windows\\regedit.exe","TargetObject":"HKLM\\Software\\X\\Run","Details":"C:\\x.exe"}'
    fields:
      {event.category: registry, event.action: registry_value_set, event.code: 13, process.executable: 'C:\Windows\regedit.exe',
       labels.registry_key: 'HKLM\Software\X\Run', labels.registry_value: 'C:\x.exe'}
  # Spaces and escaped slashes.
  - line: '{"EventID": "13", "EventType": "INFO", "Channel": "Microsoft-Windows-Sysmon\/Operational", "Details": "cmd \/c"}'
    fields:
      {event.action: registry_value_set, labels.event_type: SetValue, labels.registry_value: cmd /c}
