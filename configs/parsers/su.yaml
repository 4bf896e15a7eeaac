# Su and runuser: who became whom. Texts of util-linux (su-common.c), of shadow-utils (su.c) and of FreeBSD.
# The failed password itself is a login of dataset pam; so the action is another one here, and an attempt counts once.
parser: su
version: 1
dataset: su
applications: [su, runuser]
set:
  event.category: authentication
messages:
  - text:
      - '(to <destination.user.name>) <user.name> on <labels.tty>'
      - '+ <labels.tty word> <user.name>:<destination.user.name>'
      - '+ <labels.tty word> <user.name last>-<destination.user.name>'
    set: {event.action: switch_user, event.outcome: success}
  - text:
      - 'FAILED SU (to <destination.user.name>) <user.name> on <labels.tty>'
      - 'FAILED RUNUSER (to <destination.user.name>) <user.name> on <labels.tty>'
      - '- <labels.tty word> <user.name>:<destination.user.name>'
      - '- <labels.tty word> <user.name last>-<destination.user.name>'
      - 'BAD SU <user.name> to <destination.user.name> on <labels.tty>'
    set: {event.action: switch_user, event.outcome: failure}
  # Older versions of shadow-utils write this in addition to the line that begins with '+' or '-'.
  - text:
      - 'Successful su for <destination.user.name> by <user.name>'
      - 'FAILED su for <destination.user.name> by <user.name>'
  - text: "No passwd entry for user '<destination.user.name>'"
    set: {event.action: invalid_user, event.outcome: failure}
  - text: '<user.name word> to <destination.user.name word> on <labels.tty word>'
    set: {event.action: switch_user, event.outcome: success}
examples:
  - line: '<37>Dec  1 10:00:00 web-1 su[812]: (to root) alice on pts/0'
    fields:
      event.category: authentication
      event.action: switch_user
      event.outcome: success
      user.name: alice
      destination.user.name: root
      labels.tty: pts/0
  - line: '2026-12-01T10:00:03.120000+00:00 web-1 su: FAILED SU (to root) bob on pts/1'
    fields:
      event.action: switch_user
      event.outcome: failure
      user.name: bob
      destination.user.name: root
      labels.tty: pts/1
  - line: '<37>Dec  1 10:00:00 web-1 su[812]: - /dev/pts/1 bob:root'
    fields: {event.action: switch_user, event.outcome: failure, user.name: bob, destination.user.name: root, labels.tty: /dev/pts/1}
  - line: '<37>Dec  1 10:00:00 web-1 su[812]: FAILED su for root by bob'
    fields: {event.action: '', user.name: bob, destination.user.name: root}
  - line: '<37>Dec  1 10:00:00 bsd-1 su[812]: BAD SU bob to root on /dev/pts/1'
    fields: {event.action: switch_user, event.outcome: failure, user.name: bob, destination.user.name: root}
  - line: '<37>Dec  1 10:00:00 bsd-1 su[812]: alice to root on /dev/pts/1'
    fields: {event.action: switch_user, event.outcome: success, user.name: alice, destination.user.name: root}
  - line: "<37>Dec  1 10:00:00 web-1 su[812]: No passwd entry for user 'oracle'"
    fields: {event.action: invalid_user, event.outcome: failure, destination.user.name: oracle}
