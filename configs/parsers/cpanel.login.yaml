# The login_log of cPanel and WHM.
parser: cpanel.login
version: 1
dataset: cpanel
partial: true
programs: [cpanel, cpaneld, whostmgrd, webmaild, cpdavd, cpsrvd, whm]
contains: [' LOGIN ']
set: {event.category: authentication, event.action: login}
messages:
  - text:
      - '[<@timestamp auto>] info [<labels.service word>] <client word> - <user.name> "<_>" FAILED LOGIN <_ word>: <event.reason>'
      - '[<@timestamp auto>] info [<labels.service word>] <client word> - <user.name> "<_>" DEFERRED LOGIN <_ word>: <event.reason>'
      - '<client word> - <user.name last> [<@timestamp mdy>] "<_>" FAILED LOGIN <_ word>: <event.reason>'
    set: {event.outcome: failure}
examples:
  - line: '[2026-12-01 10:00:00 +0000] info [cpaneld] 203.0.113.9 - kim "POST /login/ HTTP/1.1" FAILED LOGIN cpaneld: user password incorrect'
    fields: {event.outcome: failure, user.name: kim, source.ip: 203.0.113.9}
