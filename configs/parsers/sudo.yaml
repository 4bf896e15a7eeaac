# Sudo: who ran what as whom. Text of sudo 1.8 to 1.9 (logging.c).
parser: sudo
version: 3
dataset: sudo
applications: [sudo]
set:
  event.category: process
messages:
  # Sudo splits a long line. The user has written all of the rest.
  - text: '<user.name without :> : (command continued) <labels.continued>'
  # A reason has no "=". GROUP, TSID and ENV can stand before COMMAND.
  - text: '<user.name without :> : <event.reason without => ;
      <optional>HOST=<_ word> ; </optional><optional>TTY=<labels.tty word> ; </optional>PWD=<labels.directory without ; USER= without ; COMMAND=> ;
      USER=<destination.user.name without ;> ;
      <optional><_ without ; USER= without ; COMMAND=> ; </optional>COMMAND=<command without ; COMMAND=>'
    set: {event.action: command, event.outcome: failure}
  - text: '<user.name without :> :
      <optional>HOST=<_ word> ; </optional><optional>TTY=<labels.tty word> ; </optional>PWD=<labels.directory without ; USER= without ; COMMAND=> ;
      USER=<destination.user.name without ;> ;
      <optional><_ without ; USER= without ; COMMAND=> ; </optional>COMMAND=<command without ; COMMAND=>'
    set: {event.action: command, event.outcome: success}
  # The user chooses the directory before USER and the arguments behind it, and sudo does not escape ";" in them. If a name occurs twice,
  # nobody can tell which is real. Then the account and the program are left out, and the command line has everything that may be part of it.
  - text: '<user.name without :> : <event.reason without => ; <_> ; COMMAND=<process.command_line>'
    set: {event.action: command, event.outcome: failure, labels.ambiguous: 'true'}
  - text: '<user.name without :> : <_> ; COMMAND=<process.command_line>'
    set: {event.action: command, event.outcome: success, labels.ambiguous: 'true'}
examples:
  - line: '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/apt update'
    fields:
      event.action: command
      event.outcome: success
      user.name: alice
      destination.user.name: root
      process.command_line: /usr/bin/apt update
      process.executable: /usr/bin/apt
  - line: '<85>Dec  1 10:00:07 web-1 sudo:      bob : user NOT in sudoers ; TTY=pts/1 ; PWD=/home/bob ; USER=root ; COMMAND=/bin/cat /etc/shadow'
    fields:
      event.outcome: failure
      event.reason: user NOT in sudoers
      user.name: bob
  # Without a terminal.
  - line: '<85>Dec  1 10:00:08 web-1 sudo:      bob : PWD=/home/bob ; USER=root ; COMMAND=/bin/sh -c id ; id'
    fields: {event.outcome: success, user.name: bob, destination.user.name: root, process.command_line: /bin/sh -c id ; id, labels.tty: ''}
  - line: '<85>Dec  1 10:00:09 web-1 sudo:      eve : user NOT in sudoers ; PWD=/home/eve ; USER=root ; COMMAND=/bin/sh -c id'
    fields: {event.outcome: failure, event.reason: user NOT in sudoers, user.name: eve, process.executable: /bin/sh}
  - line: '<85>Dec  1 10:00:10 web-1 sudo:      bob : TTY=pts/0 ; PWD=/ ; USER=root ; GROUP=adm ; ENV=A=b ; COMMAND=/bin/id'
    fields: {event.outcome: success, destination.user.name: root, process.executable: /bin/id}
  # Arguments, or the name of a directory, that pretend to be another command.
  - line: '<85>Dec  1 10:00:11 web-1 sudo:      bob : TTY=pts/0 ; PWD=/tmp ; USER=root ; COMMAND=/bin/sh -c id ; TTY=pts/0 ; PWD=/ ; USER=nobody ; COMMAND=/bin/true'
    fields:
      event.outcome: success
      user.name: bob
      destination.user.name: ''
      process.executable: ''
      process.command_line: /bin/sh -c id ; TTY=pts/0 ; PWD=/ ; USER=nobody ; COMMAND=/bin/true
      labels.ambiguous: 'true'
  - line: '<85>Dec  1 10:00:12 web-1 sudo:      eve : user NOT in sudoers ; PWD=/tmp/x ; USER=nobody ; GROUP=x ; USER=root ; COMMAND=/bin/sh'
    fields: {event.outcome: failure, event.reason: user NOT in sudoers, user.name: eve, destination.user.name: ''}
  - line: '<85>Dec  1 10:00:13 web-1 sudo:      bob : (command continued) user NOT in sudoers ; PWD=/ ; USER=nobody ; COMMAND=/bin/true'
    fields: {event.action: '', event.outcome: '', user.name: bob, destination.user.name: ''}
