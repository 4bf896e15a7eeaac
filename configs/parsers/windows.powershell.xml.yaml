# Scripts that PowerShell runs on Windows machines, in the XML of Windows itself.
parser: windows.powershell.xml
version: 2
dataset: windows.powershell
contains: '<Channel>Microsoft-Windows-PowerShell/Operational</Channel>'
tables:
  event:
    '4103': {event.category: process, event.action: command_called}
    '4104': {event.category: process, event.action: script_run}
    '*': {event.category: process}
messages:
  - text:
      - '<<Event <_>><<EventID<_>><event.code, table event><</EventID><_>SystemTime=''<@timestamp iso>''<_><<Channel><_><</Channel><pairs>'
      - '<<Event <_>><<EventID<_>><event.code, table event><</EventID><_>SystemTime="<@timestamp iso>"<_><<Channel><_><</Channel><pairs>'
    pairs: xml
    fields:
      Computer: host.name
      ScriptBlockText: process.command_line
      Path: file.path
      Payload: labels.payload
      ContextInfo: labels.context
examples:
  - line: '<13>Dec  1 10:00:00 collector <Event xmlns=''http://schemas.microsoft.com/win/2004/08/events/event''><System><Provider Name=''Microsoft-Windows-PowerShell''/><EventID>4104</EventID><TimeCreated SystemTime=''2026-12-01T10:00:00.1234567Z''/><Channel>Microsoft-Windows-PowerShell/Operational</Channel><Computer>pc-7.example</Computer></System><EventData><Data Name=''ScriptBlockText''>Get-Process | Out-Null</Data><Data Name=''Path''>C:\x.ps1</Data></EventData></Event>'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.123456700Z', event.category: process, event.action: script_run, event.code: 4104,
       host.name: pc-7.example, process.command_line: Get-Process | Out-Null, file.path: 'C:\x.ps1'}
