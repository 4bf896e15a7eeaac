# Scripts that PowerShell runs on Windows machines, as NXLog writes them with to_json(), with or without a header of syslog.
parser: windows.powershell
version: 2
dataset: windows.powershell
contains: '"Channel":"Microsoft-Windows-PowerShell/Operational"'
tables:
  event:
    '4103': {event.category: process, event.action: command_called}
    '4104': {event.category: process, event.action: script_run}
    '*': {event.category: process}
messages:
  - pairs: json_or_cut
    if: {Channel: Microsoft-Windows-PowerShell/Operational}
    fields:
      EventTime: '@timestamp iso'
      Hostname: host.name
      EventID: event.code, table event
      ScriptBlockText: process.command_line
      Path: file.path
      Payload: labels.payload
      ContextInfo: labels.context
examples:
  - line: '{"EventTime":"2026-12-01 10:00:00","Hostname":"pc-7.example","EventID":4104,"SourceName":"Microsoft-Windows-PowerShell","Channel":"Microsoft-Windows-PowerShell/Operational","ScriptBlockText":"Get-Process | Out-Null","Path":"C:\\x.ps1"}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.000000000Z', event.category: process, event.action: script_run, event.code: 4104,
       host.name: pc-7.example, process.command_line: Get-Process | Out-Null, file.path: 'C:\x.ps1'}
