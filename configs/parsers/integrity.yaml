# Changes of watched files, as the input "integrity" writes them. The other values, such as sha256 and old_mode, become labels.
parser: integrity
version: 1
dataset: integrity
applications: [massif-integrity]
set: {event.category: file}
tables:
  action:
    created: {event.action: file_created}
    changed: {event.action: file_changed}
    deleted: {event.action: file_removed}
    not_watched: {event.action: file_not_watched}
    baseline_lost: {event.action: baseline_lost}
messages:
  - pairs: json_or_cut
    has: [action]
    keep_others: true
    fields:
      action: table action
      path: file.path
      reason: event.reason
      user: user.name
      login_user: source.user.name
      pid: process.pid
      program: process.executable
examples:
  - line: >-
      <13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"changed","path":"/etc/shadow","changes":"mode","type":"file","owner":"root",
      "mode":"0644","old_mode":"0640","user":"root","login_user":"alice","pid":812,"program":"/usr/bin/chmod"}
    fields:
      event.category: file
      event.action: file_changed
      file.path: /etc/shadow
      labels.changes: mode
      labels.mode: '0644'
      labels.old_mode: '0640'
      user.name: root
      source.user.name: alice
      process.pid: 812
      process.executable: /usr/bin/chmod
  # The name of a file cannot add a field.
  - line: '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"created","path":"/etc/cron.d/a\",\"package_manager\":\"dpkg"}'
    fields: {event.action: file_created, labels.package_manager: ''}
  - line: '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"deleted","path":"/etc/cron.d/backup","package_manager":"rpm"}'
    fields: {event.action: file_removed, labels.package_manager: rpm}
  - line: '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"not_watched","path":"/srv","reason":"it cannot be listed"}'
    fields: {event.action: file_not_watched, event.reason: it cannot be listed}
  - line: '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"baseline_lost","reason":"baseline is missing"}'
    fields: {event.action: baseline_lost}
