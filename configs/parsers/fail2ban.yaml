# Fail2ban, in its own log or over syslog (logtarget = SYSLOG): addresses that it blocks, and attempts that it found in other logs.
parser: fail2ban
version: 3
dataset: fail2ban
applications:
  - fail2ban
  - fail2ban-server
  - fail2ban.actions
  - fail2ban.filter
  - fail2ban.filtersystemd
  - fail2ban.jail
  - fail2ban.observer
  - fail2ban.server
set:
  event.category: intrusion_detection
messages:
  - text:
      - '<_ without [>[<rule.name word>] Ban <source.ip word>'
      - '<_ without [>[<_ without ]>]: <_ word> [<rule.name word>] Ban <source.ip word>'
      - '<_ without [>[<rule.name word>] Restore Ban <source.ip word>'
      - '<_ without [>[<_ without ]>]: <_ word> [<rule.name word>] Restore Ban <source.ip word>'
    set: {event.action: address_blocked, event.outcome: success}
  - text:
      - '<_ without [>[<rule.name word>] Unban <source.ip word>'
      - '<_ without [>[<_ without ]>]: <_ word> [<rule.name word>] Unban <source.ip word>'
    set: {event.action: address_unblocked, event.outcome: success}
  - text:
      - '<_ without [>[<rule.name word>] Found <source.ip word> - <_>'
      - '<_ without [>[<_ without ]>]: <_ word> [<rule.name word>] Found <source.ip word> - <_>'
    set: {event.action: attempt_found}
  - text: '<_>'
examples:
  - line: '<29>Dec  1 10:00:00 web-1 fail2ban-server[524]: fail2ban.actions        [524]: NOTICE  [sshd] Ban 203.0.113.9'
    fields: {event.category: intrusion_detection, event.action: address_blocked, rule.name: sshd, source.ip: 203.0.113.9}
  - line: '<29>Dec  1 10:00:00 web-1 fail2ban-server[524]: fail2ban.actions        [524]: NOTICE  [sshd] Unban 2001:db8::9'
    fields: {event.action: address_unblocked, rule.name: sshd, source.ip: '2001:db8::9'}
  - line: '<30>Dec  1 10:00:00 web-1 fail2ban-server[524]: fail2ban.filter         [524]: INFO    [sshd] Found 203.0.113.9 - 2026-12-01 10:00:00'
    fields: {event.action: attempt_found, source.ip: 203.0.113.9}
  - line: '2026-12-01 10:00:00,123 fail2ban.actions        [524]: NOTICE  [sshd] Ban 203.0.113.9'
    fields:
      '@timestamp': '2026-12-01T10:00:00.123000000Z'
      event.action: address_blocked
      rule.name: sshd
      source.ip: 203.0.113.9
      host.name: ''
  - line: "<30>Dec  1 10:00:00 web-1 fail2ban-server[524]: fail2ban.jail           [524]: INFO    Jail 'sshd' started"
    fields: {event.category: intrusion_detection, event.action: '', source.ip: ''}
