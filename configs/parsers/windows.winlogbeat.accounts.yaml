# Changes of Windows accounts as Winlogbeat writes them: user.name changed destination.user.name.
parser: windows.winlogbeat.accounts
version: 2
dataset: windows.security
contains: '"task":"User Account Management"'
set:
  event.category: iam
tables:
  account:
    '4720': {event.action: user_added}
    '4722': {event.action: user_enabled}
    '4723': {event.action: password_changed}
    '4724': {event.action: password_changed}
    '4725': {event.action: user_disabled}
    '4726': {event.action: user_removed}
    '4738': {event.action: user_changed}
    '4740': {event.action: user_locked}
    '4767': {event.action: user_unlocked}
messages:
  - pairs: json_or_cut
    if: {winlog.channel: Security, winlog.task: User Account Management}
    fields:
      '@timestamp': '@timestamp iso'
      winlog.computer_name: host.name
      winlog.event_id: event.code, table account
      winlog.event_data.SubjectUserName: user.name
      winlog.event_data.SubjectDomainName: user.domain
      winlog.event_data.TargetUserName: destination.user.name
examples:
  - line: '{"@timestamp":"2026-12-01T10:00:07.123Z","winlog":{"channel":"Security","computer_name":"dc-1.example","event_data":{"TargetUserName":"mallory","SubjectDomainName":"EXAMPLE","SubjectUserName":"administrator","SamAccountName":"mallory","TargetDomainName":"EXAMPLE"},"event_id":"4720","task":"User Account Management"},"event":{"code":"4720","kind":"event","action":"User Account Management"},"agent":{"type":"winlogbeat","version":"8.17.0"}}'
    fields:
      {'@timestamp': '2026-12-01T10:00:07.123000000Z', event.category: iam, event.action: user_added, user.name: administrator,
       destination.user.name: mallory, event.code: 4720, user.domain: EXAMPLE}
  - line: '{"@timestamp":"2026-12-01T10:00:09.123Z","winlog":{"task":"User Account Management","channel":"Security","event_data":{"SubjectUserName":"DC-1$","TargetDomainName":"PC-7","TargetUserName":"bob"},"computer_name":"dc-1.example","event_id":"4740"},"event":{"code":"4740","kind":"event"},"agent":{"type":"winlogbeat","version":"8.17.0"}}'
    fields:
      {'@timestamp': '2026-12-01T10:00:09.123000000Z', event.category: iam, event.action: user_locked, user.name: 'DC-1$',
       destination.user.name: bob, event.code: 4740}
