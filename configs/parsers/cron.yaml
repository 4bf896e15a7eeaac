# Jobs of cron, and changes of crontabs. Texts of cronie, and of the cron of Debian and FreeBSD: "(USER) EVENT (DETAIL)".
parser: cron
version: 2
dataset: cron
applications: [cron, CRON, crond, CROND, crontab, anacron]
set:
  event.category: process
tables:
  crontab:
    REPLACE: {event.action: configuration_changed}
    DELETE: {event.action: configuration_changed}
    LIST: {}
    'BEGIN EDIT': {}
    'END EDIT': {}
messages:
  - text: '(<user.name>) CMD (<command>)'
    set: {event.action: command}
  - text: '(<user.name>) CMDEND (<process.command_line>)'
    set: {event.action: command_ended}
  - text: '(<user.name>) CMDOUT (<labels.output>)'
    set: {event.action: command_output}
  - text: '(<user.name>) <table crontab> (<destination.user.name>)'
    set: {event.category: configuration, event.outcome: success}
  - text: '(<user.name>) AUTH (<event.reason>)'
    set: {event.category: configuration, event.action: refused, event.outcome: failure}
  - text: '(<user.name>) RELOAD (<file.path>)'
    set: {event.category: configuration, event.action: configuration_loaded}
  - text: '(CRON) <event.reason> (<labels.detail>)'
  - text: '(<user.name>) <event.reason> (<labels.detail>)'
  - text: "Job `<labels.job>' started"
    set: {event.action: command}
  - text: "Job `<labels.job>' terminated<_>"
    set: {event.action: command_ended}
examples:
  - line: '<78>Dec  1 10:17:01 web-1 CRON[900]: (root) CMD (   cd / && run-parts --report /etc/cron.hourly)'
    fields:
      event.category: process
      event.action: command
      user.name: root
      process.command_line: cd / && run-parts --report /etc/cron.hourly
  # A user chooses the command, but not whose it is.
  - line: '<78>Dec  1 10:18:01 web-1 CROND[901]: (alice) CMD (echo "(root) CMD (id)")'
    fields: {event.action: command, user.name: alice, process.command_line: 'echo "(root) CMD (id)"'}
  - line: '<78>Dec  1 10:18:01 web-1 CRON[901]: (alice) CMD (/usr/bin/curl -s http://192.0.2.7/)'
    fields: {event.action: command, process.executable: /usr/bin/curl, process.command_line: /usr/bin/curl -s http://192.0.2.7/}
  - line: '<78>Dec  1 10:18:01 web-1 crontab[902]: (alice) REPLACE (alice)'
    fields: {event.category: configuration, event.action: configuration_changed, user.name: alice, destination.user.name: alice}
  - line: '<78>Dec  1 10:18:01 web-1 crontab[902]: (bob) AUTH (crontab command not allowed)'
    fields: {event.action: refused, event.outcome: failure, user.name: bob, event.reason: crontab command not allowed}
  - line: '<78>Dec  1 10:18:02 web-1 cron[500]: (alice) RELOAD (crontabs/alice)'
    fields: {event.action: configuration_loaded, user.name: alice, file.path: crontabs/alice}
  - line: '<78>Dec  1 10:18:02 web-1 crond[500]: (CRON) INFO (running with inotify support)'
    fields: {event.reason: INFO, labels.detail: running with inotify support, user.name: ''}
  - line: "<78>Dec  1 10:25:02 web-1 anacron[610]: Job `cron.daily' started"
    fields: {event.action: command, labels.job: cron.daily}
  - line: '<78>Dec  1 10:00:00 web-1 CROND[900]: (root) CMDEND (run-parts /etc/cron.hourly)'
    fields: {event.action: command_ended, user.name: root, process.command_line: run-parts /etc/cron.hourly}
  - line: '<78>Dec  1 10:00:00 web-1 CROND[901]: (alice) CMDOUT (backup finished)'
    fields: {event.action: command_output, user.name: alice, labels.output: backup finished}
  - line: '<78>Dec  1 10:00:00 web-1 crond[600]: (bob) ORPHAN (no passwd entry)'
    fields: {event.action: '', user.name: bob, event.reason: ORPHAN, labels.detail: no passwd entry}
  - line: "<77>Dec  1 10:00:00 web-1 anacron[910]: Job `cron.daily' terminated (exit status: 1) (mailing output)"
    fields: {event.action: command_ended, labels.job: cron.daily}
