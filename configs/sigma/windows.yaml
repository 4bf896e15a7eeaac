# The Windows channels other than Security, System, Sysmon and PowerShell/Operational, which are in fields.yaml.
name: Massif, Windows channels
priority: 51
transformations:
  # Microsoft Defender Antivirus
  - type: add_condition
    conditions: {event.dataset: windows.defender}
    rule_conditions: [{type: logsource, product: windows, service: windefend}]
  - type: field_name_mapping
    mapping:
      Feature_Name: labels.feature
      NewValue: labels.new_value
      OldValue: labels.old_value
      Path: file.path
      ProcessName: process.executable
      Provider_Name: labels.source
      Reason: event.reason
      SourceName: labels.detection_source
      ThreatName: rule.name
      Value: labels.value
    rule_conditions: [{type: logsource, product: windows, service: windefend}]
  - type: add_condition
    conditions: {event.dataset: windows.defender, event.action: malware_detected}
    rule_conditions: [{type: logsource, category: antivirus}]
  - type: field_name_mapping
    mapping: {Computer: host.name, Filename: file.path, Signature: rule.name}
    rule_conditions: [{type: logsource, category: antivirus}]

  # The channels of the parser wineventlog
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Windows PowerShell, event.code: 400}
    rule_conditions: [{type: logsource, product: windows, category: ps_classic_start}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Windows PowerShell, event.code: 600}
    rule_conditions: [{type: logsource, product: windows, category: ps_classic_provider_start}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Windows PowerShell, event.code: 800}
    rule_conditions: [{type: logsource, product: windows, category: ps_classic_script}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Application}
    rule_conditions: [{type: logsource, product: windows, service: application}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: 'Microsoft-Windows-AppLocker/*'}
    rule_conditions: [{type: logsource, product: windows, service: applocker}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-AppModel-Runtime/Admin}
    rule_conditions: [{type: logsource, product: windows, service: appmodel-runtime}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-AppXDeploymentServer/Operational}
    rule_conditions: [{type: logsource, product: windows, service: appxdeployment-server}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-AppxPackaging/Operational}
    rule_conditions: [{type: logsource, product: windows, service: appxpackaging-om}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-BitLocker/BitLocker Management}
    rule_conditions: [{type: logsource, product: windows, service: bitlocker}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-Bits-Client/Operational}
    rule_conditions: [{type: logsource, product: windows, service: bits-client}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-CAPI2/Operational}
    rule_conditions: [{type: logsource, product: windows, service: capi2}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-CertificateServicesClient-Lifecycle-System/Operational}
    rule_conditions: [{type: logsource, product: windows, service: certificateservicesclient-lifecycle-system}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-CodeIntegrity/Operational}
    rule_conditions: [{type: logsource, product: windows, service: codeintegrity-operational}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-Diagnosis-Scripted/Operational}
    rule_conditions: [{type: logsource, product: windows, service: diagnosis-scripted}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-DNS-Client/Operational}
    rule_conditions: [{type: logsource, product: windows, service: dns-client}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: DNS Server}
    rule_conditions: [{type: logsource, product: windows, service: dns-server}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: [Microsoft-Windows-DNSServer/Analytical, Microsoft-Windows-DNS-Server/Analytical]}
    rule_conditions: [{type: logsource, product: windows, service: dns-server-analytic}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-DNSServer/Audit}
    rule_conditions: [{type: logsource, product: windows, service: dns-server-audit}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-DriverFrameworks-UserMode/Operational}
    rule_conditions: [{type: logsource, product: windows, service: driver-framework}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-Windows Firewall With Advanced Security/Firewall}
    rule_conditions: [{type: logsource, product: windows, service: firewall-as}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-IIS-Configuration/Operational}
    rule_conditions: [{type: logsource, product: windows, service: iis-configuration}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-LDAP-Client/Debug}
    rule_conditions: [{type: logsource, product: windows, service: ldap}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-LSA/Operational}
    rule_conditions: [{type: logsource, product: windows, service: lsa-server}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: 'Microsoft-ServiceBus-Client*'}
    rule_conditions: [{type: logsource, product: windows, service: microsoft-servicebus-client}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: MSExchange Management}
    rule_conditions: [{type: logsource, product: windows, service: msexchange-management}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-NTLM/Operational}
    rule_conditions: [{type: logsource, product: windows, service: ntlm}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: OpenSSH/Operational}
    rule_conditions: [{type: logsource, product: windows, service: openssh}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Windows PowerShell}
    rule_conditions: [{type: logsource, product: windows, service: powershell-classic}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-PrintService/Admin}
    rule_conditions: [{type: logsource, product: windows, service: printservice-admin}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-PrintService/Operational}
    rule_conditions: [{type: logsource, product: windows, service: printservice-operational}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: 'Microsoft-Windows-Security-Mitigations/*'}
    rule_conditions: [{type: logsource, product: windows, service: security-mitigations}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-Shell-Core/Operational}
    rule_conditions: [{type: logsource, product: windows, service: shell-core}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-SmbClient/Connectivity}
    rule_conditions: [{type: logsource, product: windows, service: smbclient-connectivity}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-SmbClient/Security}
    rule_conditions: [{type: logsource, product: windows, service: smbclient-security}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-SMBServer/Connectivity}
    rule_conditions: [{type: logsource, product: windows, service: smbserver-connectivity}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-TaskScheduler/Operational}
    rule_conditions: [{type: logsource, product: windows, service: taskscheduler}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-TerminalServices-LocalSessionManager/Operational}
    rule_conditions: [{type: logsource, product: windows, service: terminalservices-localsessionmanager}]
  - type: add_condition
    conditions: {event.dataset: windows.eventlog, labels.channel: Microsoft-Windows-WMI-Activity/Operational}
    rule_conditions: [{type: logsource, product: windows, service: wmi}]
  # The parser for failed SQL Server logins splits the message, so no field but the whole line has all of it.
  - type: field_name_mapping
    mapping: {Data: message}
    rule_conditions:
      - {type: logsource, product: windows, service: application}
      - {type: contains_detection_item, field: EventID, value: '18456'}
  # Other fields are labels with the same name. Data stands for the unnamed values of an event, which each shipper puts elsewhere.
  - type: field_name_mapping
    mapping:
      null: [event.reason, labels.Data, message]
      Channel: labels.channel
      Data: [event.reason, labels.Data, labels.param1, labels.param2, labels.param3]
      Level: log.level
      Message: [event.reason, labels.Data, labels.Message]
      Provider_Name: labels.source
    rule_conditions: [{type: contains_detection_item, field: event.dataset, value: windows.eventlog}]

  # All Windows logs
  - type: event_data_mapping
    mapping: {EventType: labels.event_type}
    rule_conditions: [{type: contains_detection_item, field: event.dataset, value: windows.sysmon}]
  - type: event_data_mapping # Only removes the spaces from names.
    mapping: {}
    rule_conditions: [{type: logsource, product: windows}]
  - type: field_name_mapping
    mapping:
      Computer: host.name
      Data: [labels.Data, labels.param1, labels.param2, labels.param3]
      EventID: event.code
      Message: [labels.Message, message]
    rule_conditions: [{type: logsource, product: windows}]
  # These are not event data, so they have no source unless they are mapped above.
  - type: field_name_prefix
    prefix: System.
    rule_conditions: [{type: logsource, product: windows}]
    field_name_conditions: [{type: include_fields, fields: [Channel, EventRecordID, Keywords, Level, Opcode, Provider_Name]}]
  - type: field_name_mapping
    mapping: {Task: System.Task, Version: System.Version}
    rule_conditions: [{type: contains_detection_item, field: event.dataset, value: windows.security}]
  - type: map_string
    mapping: {'1': critical, '2': error, '3': warning, '4': informational, Information: informational}
    rule_conditions: [{type: logsource, product: windows}]
    field_name_conditions: [{type: include_fields, fields: [log.level]}]
  # Windows writes "-" for a missing value, and the parsers omit it.
  - type: map_string
    mapping: {'-': ''}
    rule_conditions: [{type: logsource, product: windows}]
    field_name_conditions: [{type: exclude_fields, fields: ['', message]}]
