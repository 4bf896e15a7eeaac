# What the log sources and field names of Sigma mean in Massif. The form is that of pySigma's processing pipelines, see docs/detect/sigma.md.
# The first steps say which events a log source means, and the attribute "key" for which things a rule raises separate alarms. The next
# ones give the fields their names in Massif. A field that has no name here is looked for as labels.NAME. The key null is for keywords.
name: Massif
priority: 50
# event_data_mapping is for Windows: it tests both the mapped field and labels.NAME, which doubles the cost of the test.
transformations:
  - type: field_name_prefix_mapping
    mapping: {winlog.event_data.: '', winlog.user_data.: '', EventData.: '', UserData.: ''}
    rule_conditions: [{type: logsource, product: windows}]
  - type: field_name_mapping
    mapping: {EventData: Data}
    rule_conditions: [{type: logsource, product: windows}]
  - type: event_data_mapping
    mapping: {ProcessId: process.pid}
    rule_conditions: [{type: logsource, category: process_creation, product: windows}]

  # Processes and files
  - id: processes_linux
    type: add_condition
    conditions: {event.dataset: [auditd, sudo, cron, linux.sysmon], event.action: command}
    rule_conditions: [{type: logsource, category: process_creation, product: linux}]
  - type: set_custom_attribute
    attribute: key
    value: 'host.name?, user.name?'
    rule_conditions: [{type: logsource, category: process_creation}]
  - type: field_name_mapping
    mapping: {CurrentDirectory: [labels.cwd, labels.directory]} # Sysmon, and auditd or sudo
    rule_conditions: [{type: logsource, category: process_creation, product: linux}]
  - type: field_name_mapping
    mapping:
      Image: process.executable
      CommandLine: process.command_line
      ParentImage: process.parent.executable
      User: user.name
      UserId: user.id
      CurrentDirectory: labels.cwd
      ProcessId: process.pid
      Computer: host.name
      ParentCommandLine: labels.parent_command_line
      OriginalFileName: labels.original_file_name
      Description: labels.file_description
      Product: labels.file_product
      Company: labels.file_company
      FileVersion: labels.file_version
      ParentUser: labels.parent_user
      IntegrityLevel: labels.integrity_level
      Hashes: labels.hashes
    rule_conditions: [{type: logsource, category: process_creation}]
  - type: field_name_mapping
    mapping: {LogonId: user.id}
    rule_conditions: [{type: logsource, category: process_creation, product: linux}]
  - id: files
    type: add_condition
    conditions: {event.dataset: [auditd, linux.sysmon], labels.path_type: CREATE}
    rule_conditions: [{type: logsource, category: file_event, product: linux}]
  - type: field_name_mapping
    mapping: {TargetFilename: file.path}
    rule_conditions: [{type: logsource, category: file_event}]
  - id: connections_linux
    type: add_condition
    conditions: {event.dataset: linux.sysmon, event.action: connected}
    rule_conditions: [{type: logsource, category: network_connection, product: linux}]
  - type: field_name_mapping
    mapping:
      Image: process.executable
      User: user.name
      Protocol: labels.transport
      Initiated: labels.initiated
      SourceIp: source.ip
      SourcePort: source.port
      DestinationIp: destination.ip
      DestinationHostname: destination.domain
      DestinationPort: destination.port
    rule_cond_op: or
    rule_conditions:
      - {type: logsource, category: file_event, product: linux}
      - {type: logsource, category: network_connection, product: linux}

  # Windows: what Sysmon sees.
  - type: add_condition
    conditions: {event.dataset: [windows.sysmon, windows.security], event.action: process_started}
    rule_conditions: [{type: logsource, category: process_creation, product: windows}]
  - type: field_name_mapping
    mapping:
      LogonId: labels.logon_id
      NewProcessName: process.executable
      ParentProcessName: process.parent.executable
      ProcessCommandLine: process.command_line
    rule_conditions: [{type: logsource, category: process_creation, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: file_time_changed}
    rule_conditions: [{type: logsource, category: file_change, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: connected}
    rule_conditions: [{type: logsource, category: network_connection, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: sysmon_state}
    rule_conditions: [{type: logsource, category: sysmon_status, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: process_ended}
    rule_conditions: [{type: logsource, category: process_termination, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: driver_loaded}
    rule_conditions: [{type: logsource, category: driver_load, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: library_loaded}
    rule_conditions: [{type: logsource, category: image_load, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: thread_started}
    rule_conditions: [{type: logsource, category: create_remote_thread, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: disk_read}
    rule_conditions: [{type: logsource, category: raw_access_thread, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: process_accessed}
    rule_conditions: [{type: logsource, category: process_access, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: file_created}
    rule_conditions: [{type: logsource, category: file_event, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: registry_key_changed}
    rule_conditions: [{type: logsource, category: registry_add, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: registry_key_changed}
    rule_conditions: [{type: logsource, category: registry_delete, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: registry_value_set}
    rule_conditions: [{type: logsource, category: registry_set, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: registry_renamed}
    rule_conditions: [{type: logsource, category: registry_rename, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: [registry_key_changed, registry_value_set, registry_renamed]}
    rule_conditions: [{type: logsource, category: registry_event, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: stream_created}
    rule_conditions: [{type: logsource, category: create_stream_hash, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: [pipe_created, pipe_opened]}
    rule_conditions: [{type: logsource, category: pipe_created, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: wmi_changed}
    rule_conditions: [{type: logsource, category: wmi_event, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: dns_query}
    rule_conditions: [{type: logsource, category: dns_query, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: file_removed}
    rule_conditions: [{type: logsource, category: file_delete, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: process_tampered}
    rule_conditions: [{type: logsource, category: process_tampering, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: program_created}
    rule_conditions: [{type: logsource, category: file_executable_detected, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon, event.action: sysmon_failed}
    rule_conditions: [{type: logsource, category: sysmon_error, product: windows}]
  - type: field_name_mapping
    mapping:
      Image: process.executable
      User: user.name
      ProcessId: process.pid
      Computer: host.name
      EventID: event.code
    rule_cond_op: or
    rule_conditions:
      - {type: logsource, category: file_change, product: windows}
      - {type: logsource, category: network_connection, product: windows}
      - {type: logsource, category: sysmon_status, product: windows}
      - {type: logsource, category: process_termination, product: windows}
      - {type: logsource, category: driver_load, product: windows}
      - {type: logsource, category: image_load, product: windows}
      - {type: logsource, category: create_remote_thread, product: windows}
      - {type: logsource, category: raw_access_thread, product: windows}
      - {type: logsource, category: process_access, product: windows}
      - {type: logsource, category: file_event, product: windows}
      - {type: logsource, category: registry_add, product: windows}
      - {type: logsource, category: registry_delete, product: windows}
      - {type: logsource, category: registry_set, product: windows}
      - {type: logsource, category: registry_rename, product: windows}
      - {type: logsource, category: registry_event, product: windows}
      - {type: logsource, category: create_stream_hash, product: windows}
      - {type: logsource, category: pipe_created, product: windows}
      - {type: logsource, category: wmi_event, product: windows}
      - {type: logsource, category: dns_query, product: windows}
      - {type: logsource, category: file_delete, product: windows}
      - {type: logsource, category: process_tampering, product: windows}
      - {type: logsource, category: file_executable_detected, product: windows}
      - {type: logsource, category: sysmon_error, product: windows}
  - type: field_name_mapping
    mapping: {TargetFilename: file.path, CreationUtcTime: labels.created, PreviousCreationUtcTime: labels.created_before}
    rule_cond_op: or
    rule_conditions:
      - {type: logsource, category: file_change, product: windows}
      - {type: logsource, category: file_delete, product: windows}
      - {type: logsource, category: file_executable_detected, product: windows}
      - {type: logsource, category: create_stream_hash, product: windows}
  - type: field_name_mapping
    mapping: {CreationUtcTime: labels.created}
    rule_conditions: [{type: logsource, category: file_event, product: windows}]
  - type: field_name_mapping
    mapping: {Hash: labels.hashes, Contents: labels.contents}
    rule_conditions: [{type: logsource, category: create_stream_hash, product: windows}]
  # Event 12 reports both creation and deletion. NXLog has its type only in the rendered message.
  - type: add_condition
    conditions: {labels.event_type: [DeleteKey, DeleteValue]}
    negated: true
    rule_conditions: [{type: logsource, category: registry_add, product: windows}]
  - type: add_condition
    conditions: {labels.event_type: [CreateKey, CreateValue]}
    negated: true
    rule_conditions: [{type: logsource, category: registry_delete, product: windows}]
  - type: field_name_mapping
    mapping: {EventType: [labels.event_type, message]}
    rule_conditions: [{type: logsource, product: windows}]
    field_name_conditions: [{type: include_fields, fields: [EventType]}]
    detection_item_conditions: [{type: match_string, pattern: '^(Create|Delete)(Key|Value)$'}]
  - type: map_string
    mapping:
      CreateKey: '*\nEventType: CreateKey\r*'
      CreateValue: '*\nEventType: CreateValue\r*'
      DeleteKey: '*\nEventType: DeleteKey\r*'
      DeleteValue: '*\nEventType: DeleteValue\r*'
    rule_conditions: [{type: logsource, product: windows}]
    field_name_conditions: [{type: include_fields, fields: [message]}]
  - type: field_name_mapping
    mapping:
      TargetObject: labels.registry_key
      Details: labels.registry_value
      EventType: labels.event_type
      NewName: labels.new_name
    rule_cond_op: or
    rule_conditions:
      - {type: logsource, category: registry_add, product: windows}
      - {type: logsource, category: registry_delete, product: windows}
      - {type: logsource, category: registry_event, product: windows}
      - {type: logsource, category: registry_rename, product: windows}
      - {type: logsource, category: registry_set, product: windows}
  - type: field_name_mapping
    mapping:
      ImageLoaded: file.path
      OriginalFileName: labels.original_file_name
      Description: labels.file_description
      Product: labels.file_product
      Company: labels.file_company
      FileVersion: labels.file_version
      Hashes: labels.hashes
      Signed: labels.signed
      Signature: labels.signature
      SignatureStatus: labels.signature_status
    rule_cond_op: or
    rule_conditions:
      - {type: logsource, category: driver_load, product: windows}
      - {type: logsource, category: image_load, product: windows}
  - type: field_name_mapping
    mapping:
      Protocol: labels.transport
      Initiated: labels.initiated
      SourceIsIpv6: labels.source_is_ipv6
      SourceHostname: source.domain
      SourcePort: source.port
      DestinationIsIpv6: labels.destination_is_ipv6
      DestinationHostname: destination.domain
      DestinationPort: destination.port
    rule_conditions: [{type: logsource, category: network_connection, product: windows}]
  - type: event_data_mapping
    mapping: {SourceIp: source.ip, DestinationIp: destination.ip}
    rule_cond_op: or
    rule_conditions:
      - {type: logsource, category: network_connection, product: windows}
      - {type: logsource, product: windows, service: sysmon}
  - type: field_name_mapping
    mapping: {QueryName: dns.question.name, QueryStatus: labels.dns_status, QueryResults: labels.dns_answer}
    rule_conditions: [{type: logsource, category: dns_query, product: windows}]
  - type: field_name_mapping
    mapping:
      SourceImage: process.executable
      SourceUser: user.name
      TargetImage: labels.target_image
      TargetUser: labels.target_user
      StartAddress: labels.start_address
      StartModule: labels.start_module
      StartFunction: labels.start_function
      GrantedAccess: labels.granted_access
      CallTrace: labels.call_trace
    rule_cond_op: or
    rule_conditions:
      - {type: logsource, category: create_remote_thread, product: windows}
      - {type: logsource, category: process_access, product: windows}
  - type: field_name_mapping
    mapping: {PipeName: labels.pipe}
    rule_conditions: [{type: logsource, category: pipe_created, product: windows}]
  - type: field_name_mapping
    mapping:
      Type: labels.type
      Device: labels.device
      State: labels.state
      Description: labels.file_description
    rule_cond_op: or
    rule_conditions:
      - {type: logsource, category: process_tampering, product: windows}
      - {type: logsource, category: raw_access_thread, product: windows}
      - {type: logsource, category: sysmon_error, product: windows}
      - {type: logsource, category: sysmon_status, product: windows}
  - type: field_name_mapping
    mapping:
      Operation: labels.operation
      Query: labels.query
      Type: labels.type
      Destination: labels.destination
    rule_conditions: [{type: logsource, category: wmi_event, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.sysmon}
    rule_conditions: [{type: logsource, product: windows, service: sysmon}]
  - type: event_data_mapping
    mapping:
      CommandLine: process.command_line
      Contents: labels.contents
      Destination: labels.destination
      Details: labels.registry_value
      Image: process.executable
      ParentCommandLine: labels.parent_command_line
      ParentImage: process.parent.executable
      Query: labels.query
      TargetObject: labels.registry_key
    rule_conditions: [{type: logsource, product: windows, service: sysmon}]
  # Other sensors add these fields to events in which Sysmon does not have them. A name with a dot has no source.
  - type: field_name_prefix
    prefix: enriched.
    rule_cond_expr: sysmon and not any_event
    rule_conditions:
      sysmon: {type: contains_detection_item, field: event.dataset, value: windows.sysmon}
      any_event: {type: logsource, service: sysmon}
    field_name_conditions:
      - type: include_fields
        fields: [CommandLine, GrandParentCommandLine, GrandParentImage, Imphash, IntegrityLevel, OriginalFileName, ParentCommandLine,
          ParentImage, SourceCommandLine, SourceParentImage, TargetParentImage, TargetParentProcessId, md5, sha1, sha256]

  # Windows: PowerShell and the logs Security and System
  - type: add_condition
    conditions: {event.dataset: windows.powershell, event.action: script_run}
    rule_conditions: [{type: logsource, category: ps_script, product: windows}]
  - type: field_name_mapping
    mapping: {ScriptBlockText: process.command_line, Path: file.path}
    rule_conditions: [{type: logsource, category: ps_script, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.powershell, event.action: command_called}
    rule_conditions: [{type: logsource, category: ps_module, product: windows}]
  - type: field_name_mapping
    mapping: {Payload: labels.payload, ContextInfo: labels.context}
    rule_conditions: [{type: logsource, category: ps_module, product: windows}]
  - type: add_condition
    conditions: {event.dataset: windows.powershell}
    rule_conditions: [{type: logsource, product: windows, service: powershell}]
  - type: field_name_mapping
    mapping: {ScriptBlockText: process.command_line, Path: file.path, Payload: labels.payload, ContextInfo: labels.context}
    rule_conditions: [{type: logsource, product: windows, service: powershell}]
  - type: add_condition
    conditions: {event.dataset: windows.security}
    rule_conditions: [{type: logsource, product: windows, service: security}]
  - type: map_string
    mapping: {'0x8010000000000000': failure, Audit Failure: failure}
    rule_conditions: [{type: logsource, product: windows, service: security}]
    field_name_conditions: [{type: include_fields, fields: [Keywords]}]
  - type: field_name_mapping
    mapping: {Keywords: event.outcome, Provider_Name: labels.source}
    rule_conditions: [{type: logsource, product: windows, service: security}]
  - type: event_data_mapping
    mapping:
      AccessList: labels.access_list
      AccessMask: labels.access_mask
      AdditionalInfo: labels.additional_info
      AllowedToDelegateTo: labels.delegate_to
      Application: process.executable
      AttributeLDAPDisplayName: labels.attribute
      AttributeValue: labels.attribute_value
      Attributes: labels.attributes
      AuditPolicyChanges: labels.audit_changes
      AuditSourceName: labels.audit_source
      AuthenticationPackageName: labels.method
      CallerProcessName: process.executable
      CertThumbprint: labels.certificate
      ClassName: labels.class
      CommandLine: process.command_line
      ComputerName: host.name
      DestAddress: destination.ip
      DestPort: destination.port
      DeviceDescription: labels.device
      FilterName: rule.name
      FilterOrigin: labels.filter_origin
      ImpersonationLevel: labels.impersonation_level
      IpAddress: source.ip
      IpPort: source.port
      KeyLength: labels.key_length
      LayerRTID: labels.layer
      LogonProcessName: labels.logon_process
      LogonType: labels.logon_type
      NewProcessName: process.executable
      NewTargetUserName: destination.user.name
      NewTemplateContent: labels.template
      NewUacValue: labels.uac_new
      NewValue: labels.new_value
      ObjectClass: labels.object_class
      ObjectDN: labels.object
      ObjectName: file.path
      ObjectServer: labels.object_server
      ObjectType: labels.object_type
      ObjectValueName: labels.value_name
      OldTargetUserName: labels.old_name
      OldUacValue: labels.uac_old
      ParentProcessName: process.parent.executable
      PasswordLastSet: labels.password_set
      PreAuthType: labels.preauthentication
      PrivilegeList: labels.privileges
      ProcessName: process.executable
      Properties: labels.properties
      ProviderContextName: labels.provider_context
      RelativeTargetName: labels.share_file
      SamAccountName: labels.sam_name
      ServiceFileName: file.path
      ServiceName: service.name
      ServicePrincipalNames: labels.service_principals
      ServiceStartType: labels.start_type
      ServiceType: labels.service_type
      ShareLocalPath: labels.share_path
      ShareName: labels.share
      SidHistory: labels.sid_history
      SourceAddress: source.ip
      SourcePort: source.port
      Status: labels.status
      SubStatus: labels.substatus
      SubcategoryGuid: labels.audit_subcategory
      SubjectDomainName: labels.subject_domain
      SubjectLogonId: labels.logon_id
      SubjectUserName: source.user.name
      SubjectUserSid: labels.subject_sid
      TargetDomainName: labels.target_domain
      TargetInfo: labels.target_info
      TargetLogonId: labels.target_logon_id
      TargetName: labels.target
      TargetOutboundUserName: labels.outbound_user
      TargetServerName: destination.domain
      TargetSid: labels.target_sid
      TargetUserName: labels.target_user
      TargetUserSid: labels.target_sid
      TaskContent: labels.task_content
      TaskContentNew: labels.task_content
      TaskName: labels.task
      TemplateContent: labels.template
      TicketEncryptionType: labels.ticket_encryption
      TicketOptions: labels.ticket_options
      Workstation: source.domain
      WorkstationName: source.domain
    rule_conditions: [{type: logsource, product: windows, service: security}]
  - type: add_condition
    conditions: {event.dataset: windows.system}
    rule_conditions: [{type: logsource, product: windows, service: system}]
  - type: field_name_mapping
    mapping: {Provider_Name: labels.source, Level: log.level, Channel: labels.Channel}
    rule_conditions: [{type: logsource, product: windows, service: system}]
  - type: event_data_mapping
    mapping:
      ServiceName: service.name
      ImagePath: file.path
      StartType: labels.start_type
      AccountName: user.name
      HiveName: labels.hive
      DeviceName: labels.device
      Caption: labels.caption
      Binary: labels.binary
    rule_conditions: [{type: logsource, product: windows, service: system}]

  # Linux and its programs
  - id: auditd
    type: add_condition
    conditions: {event.dataset: auditd}
    rule_conditions: [{type: logsource, product: linux, service: auditd}]
  - type: map_string
    mapping: {'yes': success, 'no': failure, failed: failure}
    rule_conditions: [{type: logsource, product: linux, service: auditd}]
    field_name_conditions: [{type: include_fields, fields: [success, res]}]
  - type: field_name_mapping
    mapping:
      type: labels.audit_type
      name: [file.path, labels.old_path]
      cwd: labels.directory
      proctitle: process.command_line
      nametype: labels.path_type
      exe: process.executable
      comm: labels.command
      key: rule.name
      SYSCALL: labels.syscall_name
      syscall: [labels.syscall, labels.syscall_name]
      success: event.outcome
      res: event.outcome
      ses: labels.session
      unit: service.name
      uid: user.id
      euid: labels.euid
      auid: labels.auid
      pid: process.pid
      ppid: labels.parent_pid
      acct: user.name
      addr: source.ip
    rule_conditions: [{type: logsource, product: linux, service: auditd}]
  - id: sshd
    type: add_condition
    conditions: {event.dataset: [sshd, pam, generic], process.name|startswith: sshd}
    rule_conditions: [{type: logsource, product: linux, service: sshd}]
  - id: sudo
    type: add_condition
    conditions: {event.dataset: [sudo, pam, generic], process.name: sudo}
    rule_conditions: [{type: logsource, product: linux, service: sudo}]
  - type: field_name_mapping
    mapping: {USER: destination.user.name, COMMAND: process.command_line, PWD: labels.directory, TTY: labels.tty}
    rule_conditions: [{type: logsource, product: linux, service: sudo}]
  - id: cron
    type: add_condition
    conditions: {event.dataset: [cron, pam, generic], process.name|contains: cron}
    rule_conditions: [{type: logsource, product: linux, service: cron}]
  - id: auth
    type: add_condition
    conditions: {event.dataset: [generic, login, pam, shadow, sshd, su, sudo]}
    rule_conditions: [{type: logsource, product: linux, service: auth}]
  - id: clamav
    type: add_condition
    conditions: {event.dataset: generic, process.name: [clamd, clamscan, clamav-milter, freshclam]}
    rule_conditions: [{type: logsource, product: linux, service: clamav}]
  - id: others
    type: add_condition
    conditions: {event.dataset: generic, process.name: $service}
    template: true
    rule_cond_op: or
    rule_conditions:
      - {type: logsource, product: linux, service: modsecurity}
      - {type: logsource, product: linux, service: vsftpd}
  - id: guacamole
    type: add_condition
    conditions: {event.dataset: generic, process.name|startswith: guac}
    rule_conditions: [{type: logsource, product: linux, service: guacamole}]
  - id: linux_anything
    type: add_condition
    conditions:
      event.dataset:
        [auditd, bind, cron, dhcpd, dnsmasq, docker, dovecot, fail2ban, generic, iptables, kernel, login, networkmanager, openvpn, pam,
         postfix, shadow, sshd, su, sudo, systemd, unbound, wireguard]
    rule_cond_expr: >-
      linux and not (processes or files or connections or auditd or sshd or sudo or cron or auth or clamav or others or guacamole)
    rule_conditions:
      linux: {type: logsource, product: linux}
      processes: {type: processing_item_applied, processing_item_id: processes_linux}
      files: {type: processing_item_applied, processing_item_id: files}
      connections: {type: processing_item_applied, processing_item_id: connections_linux}
      auditd: {type: processing_item_applied, processing_item_id: auditd}
      sshd: {type: processing_item_applied, processing_item_id: sshd}
      sudo: {type: processing_item_applied, processing_item_id: sudo}
      cron: {type: processing_item_applied, processing_item_id: cron}
      auth: {type: processing_item_applied, processing_item_id: auth}
      clamav: {type: processing_item_applied, processing_item_id: clamav}
      others: {type: processing_item_applied, processing_item_id: others}
      guacamole: {type: processing_item_applied, processing_item_id: guacamole}

  # Web servers and proxies. url.original is the path with the query, and for a proxy the whole URL.
  - type: add_condition
    conditions: {event.dataset: [apache.access, nginx.access, haproxy], event.action: http_request}
    rule_conditions: [{type: logsource, category: webserver}]
  - type: add_condition
    conditions:
      event.dataset: [squid, zeek.http, suricata.eve, fortinet.fortigate, panw.panos, sonicwall, sophos.sfos, sophos.utm, cef, leef]
      event.category: web
    rule_conditions: [{type: logsource, category: proxy}]
  - type: set_custom_attribute
    attribute: key
    value: 'source.ip?, host.name?'
    rule_cond_op: or
    rule_conditions: [{type: logsource, category: webserver}, {type: logsource, category: proxy}]
  - type: field_name_mapping
    mapping:
      c-ip: source.ip
      c-uri: url.original
      c-uri-extension: url.extension
      c-uri-query: url.original
      c-uri-stem: url.original
      c-useragent: user_agent.original
      cs-host: url.domain
      cs-method: http.request.method
      cs-referer: http.request.referrer
      cs-referrer: http.request.referrer
      cs-uri: url.original
      cs-uri-query: url.original
      cs-uri-stem: url.original
      cs-user-agent: user_agent.original
      cs-username: user.name
      dst_ip: destination.ip
      dst_port: destination.port
      r-dns: url.domain
      sc-bytes: network.bytes
      sc-status: http.response.status_code
      src_ip: source.ip
    rule_cond_op: or
    rule_conditions: [{type: logsource, category: webserver}, {type: logsource, category: proxy}]
  - type: add_condition
    conditions: {event.dataset: [apache.access, apache.error]}
    rule_conditions: [{type: logsource, service: apache}]
  - type: add_condition
    conditions: {event.dataset: [nginx.access, nginx.error]}
    rule_conditions: [{type: logsource, service: nginx}]

  # Network
  - type: add_condition
    conditions:
      event.dataset: [bind, dnsmasq, fortinet.fortigate, suricata.eve, unbound, zeek.dns]
      dns.question.name|exists: true
    rule_conditions: [{type: logsource, category: dns}]
  - type: field_name_mapping
    mapping:
      query: dns.question.name
      record_type: dns.question.type
      answer: [labels.answer, labels.dns_answer]
      parent_domain: dns.question.name
    rule_conditions: [{type: logsource, category: dns}]
  - type: add_condition
    conditions:
      event.dataset:
        [checkpoint, cisco.asa, cisco.ftd, cisco.ios, fortinet.fortigate, iptables, juniper.srx, mikrotik, panw.panos, pfsense.filterlog,
         sonicwall, sophos.sfos, sophos.utm]
    rule_conditions: [{type: logsource, category: firewall}]
  - type: map_string
    mapping: {accept: connected, allow: connected, forward: connected, '2': connected, deny: denied, drop: denied, block: denied}
    rule_conditions: [{type: logsource, category: firewall}]
    field_name_conditions: [{type: include_fields, fields: [action]}]
  - type: field_name_mapping
    mapping:
      action: event.action
      src_ip: source.ip
      src_port: source.port
      dst_ip: destination.ip
      dst_port: destination.port
      username: user.name
    rule_conditions: [{type: logsource, category: firewall}]
  - type: set_custom_attribute
    attribute: key
    value: 'source.ip?'
    rule_cond_op: or
    rule_conditions: [{type: logsource, category: dns}, {type: logsource, category: firewall}, {type: logsource, product: zeek}]

  # Devices. The header of their messages has the name of the event, so keywords are looked for in the whole line.
  - type: add_condition
    conditions: {event.dataset: cisco.ios, event.action: command}
    rule_conditions: [{type: logsource, product: cisco, service: aaa}]
  - type: field_name_mapping
    mapping: {null: process.command_line, CmdSet: process.command_line, src: source.ip}
    rule_conditions: [{type: logsource, product: cisco, service: aaa}]
  - type: add_condition
    conditions: {event.dataset: [cisco.ios, generic], event.module: cisco}
    rule_cond_op: or
    rule_conditions:
      - {type: logsource, product: cisco, service: bgp}
      - {type: logsource, product: cisco, service: ldp}
      - {type: logsource, product: cisco, service: syslog}
  - type: add_condition
    conditions: {event.dataset: generic, process.name|startswith: '%%'} # The header of Huawei's VRP: %%01BGP/3/...
    rule_conditions: [{type: logsource, product: huawei}]
  - type: add_condition
    conditions: {event.dataset: [juniper.junos, juniper.srx, generic]}
    rule_conditions: [{type: logsource, product: juniper}]
  - type: add_condition
    conditions: {event.dataset: fortinet.fortigate}
    rule_conditions: [{type: logsource, product: fortios}]
  - type: field_name_mapping
    mapping: {null: event.original}
    rule_cond_op: or
    rule_conditions:
      - {type: logsource, product: cisco}
      - {type: logsource, product: huawei}
      - {type: logsource, product: juniper}
      - {type: logsource, product: fortios}

  # Zeek
  - type: add_condition
    conditions: {event.dataset: zeek.$service}
    template: true
    rule_conditions: [{type: logsource, product: zeek}]
  - type: field_name_mapping
    mapping:
      id.orig_h: source.ip
      id.orig_p: source.port
      id.resp_h: destination.ip
      id.resp_p: destination.port
      method: http.request.method
      host: url.domain
      uri: url.path
      c-uri: url.path
      referrer: http.request.referrer
      user_agent: user_agent.original
      c-useragent: user_agent.original
      status_code: http.response.status_code
      query: dns.question.name
      qtype_name: dns.question.type
      answers: labels.dns_answer
      Z: labels.reserved_bits
      rejected: labels.rejected
      request_body_len: labels.request_bytes
      client_header_names: labels.header_names
      resp_mime_types: labels.mime_type
      path: labels.share
      name: file.path
      endpoint: labels.endpoint
      operation: labels.operation
      request_type: labels.request_type
      cipher: labels.cipher
      service: service.name
      certificate.serial: labels.serial
    rule_conditions: [{type: logsource, product: zeek}]
