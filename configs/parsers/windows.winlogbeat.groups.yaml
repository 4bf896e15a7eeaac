# Changes of Windows groups as Winlogbeat writes them: user.name added destination.user.name to group.name, or removed it.
parser: windows.winlogbeat.groups
version: 2
dataset: windows.security
contains: '"task":"Security Group Management"'
set:
  event.category: iam
tables:
  group:
    '4728': {event.action: group_member_added}
    '4729': {event.action: group_member_removed}
    '4732': {event.action: group_member_added}
    '4733': {event.action: group_member_removed}
    '4756': {event.action: group_member_added}
    '4757': {event.action: group_member_removed}
messages:
  - pairs: json_or_cut
    if: {winlog.channel: Security, winlog.task: Security Group Management}
    fields:
      '@timestamp': '@timestamp iso'
      winlog.computer_name: host.name
      winlog.event_id: event.code, table group
      winlog.event_data.SubjectUserName: user.name
      winlog.event_data.SubjectDomainName: user.domain
      winlog.event_data.MemberName: destination.user.name
      winlog.event_data.MemberSid: labels.member_sid
      winlog.event_data.TargetUserName: group.name
examples:
  - line: '{"@timestamp":"2026-12-01T10:00:08.123Z","winlog":{"channel":"Security","computer_name":"dc-1.example","event_data":{"MemberName":"CN=mallory,CN=Users,DC=example","MemberSid":"S-1-5-21-1004336348-1177238915-682003330-1190","TargetUserName":"Administrators","SubjectUserName":"administrator","SubjectDomainName":"EXAMPLE"},"event_id":"4732","task":"Security Group Management"},"event":{"code":"4732","kind":"event"},"agent":{"type":"winlogbeat","version":"8.17.0"}}'
    fields:
      {'@timestamp': '2026-12-01T10:00:08.123000000Z', event.category: iam, event.action: group_member_added, user.name: administrator,
       destination.user.name: 'CN=mallory,CN=Users,DC=example', event.code: 4732, user.domain: EXAMPLE, group.name: Administrators,
       labels.member_sid: S-1-5-21-1004336348-1177238915-682003330-1190}
