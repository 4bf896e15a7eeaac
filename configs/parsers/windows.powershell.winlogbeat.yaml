# Scripts that PowerShell runs on Windows machines, as Winlogbeat 7 to 9 writes them (JSON).
parser: windows.powershell.winlogbeat
version: 2
dataset: windows.powershell
contains: '"channel":"Microsoft-Windows-PowerShell/Operational"'
tables:
  event:
    '4103': {event.category: process, event.action: command_called}
    '4104': {event.category: process, event.action: script_run}
    '*': {event.category: process}
messages:
  - pairs: json_or_cut
    if: {winlog.channel: Microsoft-Windows-PowerShell/Operational}
    fields:
      '@timestamp': '@timestamp iso'
      winlog.computer_name: host.name
      winlog.event_id: event.code, table event
      winlog.event_data.ScriptBlockText: process.command_line
      winlog.event_data.Path: file.path
      winlog.event_data.Payload: labels.payload
      winlog.event_data.ContextInfo: labels.context
examples:
  - line: '{"@timestamp":"2026-12-01T10:00:00.123Z","event":{"code":"4104"},"winlog":{"channel":"Microsoft-Windows-PowerShell/Operational","computer_name":"pc-7.example","event_id":"4104","event_data":{"ScriptBlockText":"Get-Process | Out-Null","Path":"C:\\x.ps1"}}}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.123000000Z', event.category: process, event.action: script_run, event.code: 4104,
       host.name: pc-7.example, process.command_line: Get-Process | Out-Null, file.path: 'C:\x.ps1'}
