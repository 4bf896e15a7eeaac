# The accounts of web and database servers. Their workers are forked, so auditd cannot name the parent of a command, but it has the
# account. 33 and 48 are those of Apache on Debian and Red Hat. labels.auid is unset unless the process descends from a login.
rules:
  - id: linux-service-account-tool
    version: 1
    title: Service's account runs an intruder's tool
    description: >-
      A web or database server rarely opens an interactive shell, compiles, or starts a program from a directory that it can write. Find the
      request of that second, and look for new files.
    severity: high
    attack: [T1190, T1505.003, T1059.004]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and (user.name in (www-data, apache, nginx, http, wwwrun, tomcat, mysql, postgres, redis, mongodb, mongod) or user.id in (33, 48))
      and not exists source.user.name and not (exists labels.auid and not labels.auid in (4294967295, -1, unset))
      and (process.executable like ("/tmp/*", "/var/tmp/*", "/dev/*", "/memfd:*", "/var/www/*", "*/gcc*", "*-gcc*", "*/cc", "*/nmap",
      "*/tftp")
      or process.command_line matches
      "^([^ ]*/)?((ba|da|z)?sh( -[il]+)?$|(ba|da|z)?sh (/tmp|/var/tmp|/dev/shm)/|chmod ([ua]?[+]x|777) |wget .*http)")
      and not process.executable like ("*/node_modules/*", "*/vendor/*")
      and not process.command_line like ("*wget *//localhost*", "*wget *//127.0.0.1*")
      and not process.parent.executable like ("*/runc", "*/crun", "*/containerd-shim*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.executable: /tmp/a, user.id: 33, process.command_line: './a'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.executable: /usr/bin/dash, user.id: 33, process.command_line: 'sh -i'}
        alarms: [web-1]
      - lines: # The second is an administrator with sudo -u.
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.executable: /usr/bin/dash, user.id: 33, process.command_line: 'sh -c convert a.png b.jpg'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.executable: /usr/bin/bash, user.id: 33, labels.auid: 1000, process.command_line: 'bash'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.executable: /usr/bin/wget, user.id: 33, process.command_line: 'wget -q http://localhost/cron.php'}
        alarms: []

  - id: linux-service-account-new-program
    version: 1
    title: Service's account starts a new program
    description: >-
      This account has not started the program before. Unless the application was changed, find the request or query of that second.
    severity: medium
    attack: [T1190, T1059.004]
    where: >-
      event.dataset in (auditd, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by and not (exists labels.auid and not labels.auid in (4294967295, -1, unset))
      and (user.name in (www-data, apache, nginx, http, wwwrun, tomcat, mysql, postgres, redis, mongodb, mongod) or user.id in (33, 48))
    key: [host.name?, user.id]
    first_seen: process.executable
    window_seconds: 7776000
    examples:
      - lines:
          - 'node=web-1 type=SYSCALL msg=audit(1796119200.100:7): syscall=59 success=yes uid=33 exe="/usr/bin/convert"'
          - 'node=web-1 type=SYSCALL msg=audit(1796292000.100:8): syscall=59 success=yes uid=33 exe="/usr/bin/perl"'
        alarms: [web-1 33]
      - lines:
          - 'node=web-1 type=SYSCALL msg=audit(1796119200.100:7): syscall=59 success=yes uid=33 exe="/usr/bin/convert"'
          - 'node=web-1 type=SYSCALL msg=audit(1796292000.100:8): syscall=59 success=yes uid=33 exe="/usr/bin/convert"'
        alarms: []

  - id: linux-service-account-escalates
    version: 1
    title: Service's account tries to become another user
    description: >-
      An intruder who controls a web or database server tries sudo, su or an exploit next. If the application needs sudo, add an exception
      for its command.
    severity: high
    attack: [T1548, T1068, T1078.003]
    where: >-
      event.dataset in (auditd, sudo, su, pam, linux.sysmon) and event.action in (command, switch_user)
      and (((user.name in (www-data, apache, nginx, http, wwwrun, tomcat, mysql, postgres, redis, mongodb, mongod) or user.id in (33, 48))
      and (event.dataset in (sudo, su, pam) or process.executable like ("*/sudo", "*/su", "*/pkexec", "*/doas")))
      or (user.name == root and labels.parent_user in (www-data, apache, nginx, http, wwwrun, tomcat, "33", "48")
      and not process.parent.executable like ("*/sudo", "*/sendmail*", "*/exim*") and not process.executable like "*/exim*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: www-data : PWD=/var/www ; USER=root ; COMMAND=/usr/bin/id'
        alarms: [web-1 www-data]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.executable: /usr/bin/pkexec, user.id: 33, process.command_line: 'pkexec'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, user.name: root, labels.parent_user: www-data, process.command_line: 'sh'}
        alarms: [web-1 root]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=www-data ; COMMAND=/usr/bin/php occ'
        alarms: []
