# What happens across the commands of a Linux session. An interactive shell hides pipes, redirections and built-in commands from auditd,
# so these rules look at the programs that start, and at their order. Most expressions begin with the wrappers that can precede a program.
rules:
  # A file arrives, becomes executable, and runs
  - id: linux-download-executed
    version: 1
    title: File downloaded or uploaded, and then run
    description: >-
      A typical first step after a break-in, but also how some software is installed. Find the file in the commands, and check where it came
      from.
    severity: medium
    attack: [T1105, T1059.004]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
    key: [host.name?, user.name?]
    sequence:
      - where: >-
          process.command_line like ("*wget *", "*curl *", "*ftp*", "*scp *", "*lwp-download *", "*aria2c *")
          and not process.command_line like ("*localhost*", "*127.0.0.1*", "*169.254.*", "* /dev/null*")
          and (process.command_line matches "^([^ ]*(sudo|busybox) )?([^ ]*/)?(wget|tftp|ftpget|lwp-download|aria2c) .*[.]"
          or process.command_line matches
          "^([^ ]*(sudo|busybox) )?([^ ]*/)?curl (.* )?(-[a-zA-WYZ]*[oO]|--output|[^ ]*([.](sh|pl|py)|[.][0-9]+(:[0-9]+)?/[^ ]+)( |$))"
          or process.command_line matches "^([^ ]*/)?(scp (-[a-z] )*-[a-z]*t |sftp-server)")
      - where: >-
          ((process.command_line matches
          "^(sudo )?(([^ ]*/)?((ba|da|z|k|a)?sh|perl|python[0-9.]*|php) (-[abd-ln-z] )*)?([.]/|/(tmp|var/tmp|dev|run|var/run|mnt|root|etc|home/[^/]+)/([.][^/ ]*/|shm/)*[^/ ]+( |$))"
          or process.command_line matches
          "^(sudo )?([^ ]*/)?((ba|da|z|k|a)?sh|perl|python[0-9.]*|php) (-[abd-ln-z] )*[^-/ ][^/ ]*( |$)"
          or process.command_line matches "^([^ ]*/)?(nohup|setsid) ")
          and not process.command_line like ("*./configure*", "*./config.*", "*./gradlew*", "*./mvnw*", "*manage.py*",
          "*setup.py*", "*/tmp/tmp*", "*ansible*"))
          or process.command_line like ("*chmod *777 *", "*chmod *x /tmp/*", "*chmod *x /var/tmp/*", "*chmod *x /dev/shm/*")
          or (process.command_line like ("*chmod *+x *", "*chmod *755 *") and labels.directory in (/tmp, /var/tmp, /dev/shm, /run))
    window_seconds: 120
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'wget -q files.example/a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'chmod +x a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: './a'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'scp -t /root/a.pl'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'perl a.pl'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'curl -O files.example/a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'chmod 777 a'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'wget files.example/a.tgz'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'tar xf a.tgz'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: '/bin/sh ./configure'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'curl -s api.example/status'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'python3 /opt/shop/report.py'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'sh -c date'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'python3 -m venv env'}
        alarms: []
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'curl -XPOST api.example/a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: './a'}
        alarms: []
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: './a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'wget files.example/a'}
        alarms: []

  - id: linux-download-piped
    version: 1
    title: Download piped into an interpreter
    description: >-
      A download and an interpreter that reads its input started together, as in curl URL | sh. Some installers work like this, so check the
      URL.
    severity: medium
    attack: [T1105, T1059.004]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
    key: [host.name?, user.name?, labels.parent_pid?]
    all_of:
      - where: >-
          process.command_line like ("*wget *", "*curl *")
          and not process.command_line like ("*localhost*", "*127.0.0.1*", "*169.254.*", "* /dev/null*")
          and process.command_line matches "^([^ ]*(sudo|busybox) )?([^ ]*/)?(curl |wget (.* )?-[a-zA-Z]*O ?-)"
      - where: >-
          process.command_line matches
          "^([^ ]*(sudo( -E)?|busybox) )?([^ ]*/)?((ba|da|z|k|a)?sh( -[a-z]*s( .*)?| -| /dev/fd/.*| -c #!(.|\\n)*)?|(python[0-9.]*|perl|php|ruby)( -( .*)?)?)$"
    window_seconds: 10
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'bash -s'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'curl -fsSL files.example/a'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'wget -qO- files.example/a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'perl'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'curl -s api.example/a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'python3 -m json.tool'}
        alarms: []
      - lines: # Two different shells.
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, labels.parent_pid: 7, process.command_line: 'curl files.example/a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, labels.parent_pid: 8, process.command_line: 'bash'}
        alarms: []

  - id: linux-decoded-piped
    version: 1
    title: Decoded text piped into an interpreter
    description: >-
      A decoder and an interpreter that reads its input started together. Encoding hides a script from logs, so review the commands that
      follow.
    severity: medium
    attack: [T1140, T1027.010, T1059.004]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
    key: [host.name?, user.name?, labels.parent_pid?]
    all_of:
      - where: >-
          process.command_line like ("*base64 *", "*base32 *", "*xxd *")
          and process.command_line matches
          "^([^ ]*(sudo|busybox) )?([^ ]*/)?(base(64|32) (-[a-z]*d[a-z]*|--decode)|xxd( -p)? -r( -p)?)$"
      - where: >-
          process.command_line matches
          "^([^ ]*(sudo( -E)?|busybox) )?([^ ]*/)?((ba|da|z|k|a)?sh( -[a-z]*s( .*)?| -| /dev/fd/.*| -c #!(.|\\n)*)?|(python[0-9.]*|perl|php|ruby)( -( .*)?)?)$"
    window_seconds: 10
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'base64 --decode'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'bash'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'base64 -d'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'sha256sum'}
        alarms: []

  - id: linux-dropped-program-run
    version: 1
    title: File made executable, and run where malware runs
    description: >-
      The program was started from a temporary, hidden or system directory, or so that it outlives the session. Find out where the file came
      from.
    severity: medium
    attack: [T1059.004, T1222.002]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
    key: [host.name?, user.name?]
    sequence:
      - where: >-
          process.command_line like ("*chmod *")
          and process.command_line matches
          "^([^ ]*(sudo|busybox) )?([^ ]*/)?chmod (-[a-zA-Z]+ )*([ugoa]*[+=][rw]*x[rw]*|[0-7]?[1357][0-7][0-7]|[0-7]?777[0-7]) "
      - where: >-
          (process.command_line matches
          "^(sudo )?(([^ ]*/)?((ba|da|z|k|a)?sh|perl|python[0-9.]*|php) (-[abd-ln-z] )*)?([.]/|/(tmp|var/tmp|dev|run|var/run|mnt|root|etc|home/[^/]+)/([.][^/ ]*/|shm/)*[^/ ]+( |$))"
          or process.command_line matches
          "^(sudo )?([^ ]*/)?((ba|da|z|k|a)?sh|perl|python[0-9.]*|php) (-[abd-ln-z] )*[^-/ ][^/ ]*( |$)"
          or process.command_line matches "^([^ ]*/)?(nohup|setsid) ")
          and not process.command_line like ("*./configure*", "*./config.*", "*./gradlew*", "*./mvnw*", "*manage.py*",
          "*setup.py*", "*/tmp/tmp*", "*ansible*")
          and (labels.directory matches "^/(tmp|var/tmp|dev|dev/shm|run|var/run|mnt)$|^/(tmp|var/tmp|dev/shm)/[.]"
          or process.command_line matches "^([^ ]*/)?(nohup|setsid) |^([^ ]*sh )?(/(tmp|var/tmp|dev|run|var/run|mnt|etc)/|[^ ]*/[.][^./])")
    window_seconds: 120
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'chmod +x a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, labels.directory: /tmp, process.command_line: './a'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'chmod 755 /usr/bin/a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'nohup /usr/bin/a'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, labels.directory: /home/kim, process.command_line: 'chmod +x a.sh'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, labels.directory: /home/kim, process.command_line: './a.sh'}
        alarms: []

  - id: linux-open-program-run
    version: 1
    title: File opened to everyone, and run
    description: >-
      Scripts that spread malware use mode 777, because it always works. Find out where the file came from.
    severity: medium
    attack: [T1059.004, T1222.002]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
    key: [host.name?, user.name?]
    sequence:
      - where: >-
          process.command_line like ("*chmod *777*") and process.command_line matches "^([^ ]*(sudo|busybox) )?([^ ]*/)?chmod 0?777"
      - where: >-
          (process.command_line matches
          "^(sudo )?(([^ ]*/)?((ba|da|z|k|a)?sh|perl|python[0-9.]*|php) (-[abd-ln-z] )*)?([.]/|/(tmp|var/tmp|dev|run|var/run|mnt|root|etc|home/[^/]+)/([.][^/ ]*/|shm/)*[^/ ]+( |$))"
          or process.command_line matches
          "^(sudo )?([^ ]*/)?((ba|da|z|k|a)?sh|perl|python[0-9.]*|php) (-[abd-ln-z] )*[^-/ ][^/ ]*( |$)"
          or process.command_line matches "^([^ ]*/)?(nohup|setsid) ")
          and not process.command_line like ("*./configure*", "*./config.*", "*./gradlew*", "*./mvnw*", "*manage.py*",
          "*setup.py*", "*/tmp/tmp*", "*ansible*")
    window_seconds: 60
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'chmod 777 a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: './a'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'chmod 777 uploads'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'ls -l'}
        alarms: []

  - id: linux-new-program-run
    version: 1
    title: File made executable and run
    description: >-
      People do this with their own scripts. It matters together with other steps, so review the rest of the session.
    severity: low
    attack: [T1059.004, T1222.002]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
    key: [host.name?, user.name?]
    sequence:
      - where: >-
          process.command_line like ("*chmod *")
          and process.command_line matches
          "^([^ ]*(sudo|busybox) )?([^ ]*/)?chmod (-[a-zA-Z]+ )*([ugoa]*[+=][rw]*x[rw]*|[0-7]?[1357][0-7][0-7]|[0-7]?777[0-7]) "
      - where: >-
          (process.command_line matches
          "^(sudo )?(([^ ]*/)?((ba|da|z|k|a)?sh|perl|python[0-9.]*|php) (-[abd-ln-z] )*)?([.]/|/(tmp|var/tmp|dev|run|var/run|mnt|root|etc|home/[^/]+)/([.][^/ ]*/|shm/)*[^/ ]+( |$))"
          or process.command_line matches
          "^(sudo )?([^ ]*/)?((ba|da|z|k|a)?sh|perl|python[0-9.]*|php) (-[abd-ln-z] )*[^-/ ][^/ ]*( |$)"
          or process.command_line matches "^([^ ]*/)?(nohup|setsid) ")
          and not process.command_line like ("*./configure*", "*./config.*", "*./gradlew*", "*./mvnw*", "*manage.py*",
          "*setup.py*", "*/tmp/tmp*", "*ansible*")
    window_seconds: 120
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'chmod u+x a.sh'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: './a.sh'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'chmod 644 a.sh'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: './a.sh'}
        alarms: []

  - id: linux-system-program-added
    version: 1
    title: Program put into a system directory
    description: >-
      Only packages belong in /usr/bin or /usr/sbin, so malware hides there. Ask dpkg -S or rpm -qf which package has the file.
    severity: medium
    attack: [T1036.005, T1543, T1105]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and not event.outcome == failure and not exists labels.managed_by
      and ((event.action == command and process.command_line like ("*bin/*")
      and (process.command_line matches
      "^([^ ]*(sudo|busybox) )?([^ ]*/)?(wget|curl) (.* )?-[a-zA-Z]*[oOP] ?(/usr)?/s?bin(/|$| )"
      or process.command_line matches
      "^([^ ]*(sudo|busybox) )?([^ ]*/)?(cp|mv|install) (.* )?(/tmp/|/var/tmp/|/dev/shm/|[.][^./])[^ ]* (/usr)?/s?bin/"
      or process.command_line matches
      "^([^ ]*(sudo|busybox) )?([^ ]*/)?chmod (0?777|[ugoa]*[+]x|0?755) (/usr)?/s?bin/([.]|[^ ]*[0-9][^ ]*[0-9][^ ]*$)"
      or process.command_line matches "^([^ ]*(sudo|busybox) )?([^ ]*/)?scp (-[a-z] )*-t (/usr)?/s?bin"))
      or (event.action in (file_created, file_renamed) and file.path matches "^(/usr)?/s?bin/[^/]+$"
      and process.executable like ("*sh", "*/busybox", "*/wget", "*/curl", "*/scp", "*/sftp-server", "*/cp", "*/mv", "/tmp/*", "/dev/*")))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'wget -O /usr/bin/a files.example/a'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'mv /tmp/a /sbin/a'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: file_created, process.executable: /usr/bin/cp, file.path: /usr/bin/a}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'install /tmp/a /usr/local/bin/a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: file_created, process.executable: /usr/bin/dpkg, file.path: /usr/bin/a}
        alarms: []

  - id: linux-system-program-started
    version: 1
    title: Program copied into a system directory, and started
    description: >-
      Malware takes a name that looks like a part of the system. Ask dpkg -S or rpm -qf which package has the file.
    severity: medium
    attack: [T1036.005, T1059.004, T1543]
    where: >-
      event.dataset == auditd and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
    key: [host.name?, process.executable]
    sequence:
      - where: >-
          labels.a0 in (cp, mv, chmod) and labels.a2 matches "^/((usr/)?(s?bin|lib|lib64)|usr|boot|etc|var|opt)/[^/]+$"
        key: [host.name?, labels.a2]
      - where: process.executable matches "^/((usr/)?(s?bin|lib|lib64)|usr|boot|etc|var|opt)/[^/]+$"
    window_seconds: 120
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, labels.a0: chmod, labels.a2: /usr/bin/a, process.command_line: 'chmod 755 /usr/bin/a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.executable: /usr/bin/a, process.command_line: 'a'}
        alarms: [web-1 /usr/bin/a]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, labels.a0: chmod, labels.a2: /usr/bin/a, process.command_line: 'chmod 755 /usr/bin/a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.executable: /usr/bin/ls, process.command_line: 'ls'}
        alarms: []

  - id: linux-program-run-and-deleted
    version: 1
    title: File made executable, run, and deleted
    description: >-
      Malware deletes its file while it runs, but so do some installers. If the process still runs, copy /proc/PID/exe.
    severity: medium
    attack: [T1070.004, T1059.004]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
    key: [host.name?, user.name?]
    sequence:
      - where: >-
          process.command_line like ("*chmod *")
          and process.command_line matches
          "^([^ ]*(sudo|busybox) )?([^ ]*/)?chmod (-[a-zA-Z]+ )*([ugoa]*[+=][rw]*x[rw]*|[0-7]?[1357][0-7][0-7]|[0-7]?777[0-7]) "
      - where: >-
          (process.command_line matches
          "^(sudo )?(([^ ]*/)?((ba|da|z|k|a)?sh|perl|python[0-9.]*|php) (-[abd-ln-z] )*)?([.]/|/(tmp|var/tmp|dev|run|var/run|mnt|root|etc|home/[^/]+)/([.][^/ ]*/|shm/)*[^/ ]+( |$))"
          or process.command_line matches
          "^(sudo )?([^ ]*/)?((ba|da|z|k|a)?sh|perl|python[0-9.]*|php) (-[abd-ln-z] )*[^-/ ][^/ ]*( |$)"
          or process.command_line matches "^([^ ]*/)?(nohup|setsid) ")
          and not process.command_line like ("*./configure*", "*./config.*", "*./gradlew*", "*./mvnw*", "*manage.py*",
          "*setup.py*", "*/tmp/tmp*", "*ansible*")
      - where: >-
          process.command_line like ("rm -*f* *", "*/rm -*f* *")
          and not process.command_line like ("*/tmp/tmp*", "*conftest*", "*.o", "*.lock", "*.pid")
    window_seconds: 60
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'chmod +x a.sh'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'sh a.sh'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'rm -rf a.sh'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'chmod +x a.sh'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'sh a.sh'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'rm -f /tmp/tmp.Xa3'}
        alarms: []

  - id: linux-detached-temporary-program
    version: 1
    title: Temporary file started so that it outlives the session
    description: >-
      Bots and miners are started like this. Examine the process, and find out where the file came from.
    severity: medium
    attack: [T1059.004, T1564.011]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
      and process.command_line like ("*nohup *", "*setsid *")
      and (process.command_line matches "^([^ ]*/)?(nohup|setsid) ([^ ]*sh )?(/(tmp|var/tmp|dev/shm)/|[.]/[.])"
      or (process.command_line matches "^([^ ]*/)?(nohup|setsid) ([^ ]*sh )?[.]/" and labels.directory in (/tmp, /var/tmp, /dev/shm)))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'nohup /tmp/a'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, labels.directory: /srv/shop, process.command_line: 'nohup ./shop'}
        alarms: []

  - id: linux-temporary-download
    version: 1
    title: File downloaded or uploaded into a temporary directory
    description: >-
      Any account can write there, so tools of intruders arrive there. Check what happened to the file next.
    severity: low
    attack: [T1105]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
      and process.command_line like ("*wget *", "*curl *", "*tftp *", "*ftpget *", "*scp *")
      and not process.command_line like ("*localhost*", "*127.0.0.1*", "*169.254.*", "* /dev/null*")
      and process.command_line matches
      "^([^ ]*(sudo|busybox) )?([^ ]*/)?((wget|tftp|ftpget) .*[.]|curl (.* )?-[a-zA-Z]*[oO]|scp (-[a-z] )*-t )"
      and (process.command_line matches "[ =]/(tmp|var/tmp|dev/shm)(/|$| )" or labels.directory in (/tmp, /var/tmp, /dev/shm, /run))
      and not process.command_line like ("*ansible*", "*/tmp/tmp*", "*.deb", "*.rpm")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'scp -t /tmp/a'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, labels.directory: /tmp, process.command_line: 'wget files.example/a'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'wget files.example/a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'curl -o /tmp/a localhost/a'}
        alarms: []

  - id: linux-botnet-probe
    version: 1
    title: Commands of a botnet loader
    description: >-
      Loaders call BusyBox with an invented applet, read the header of a program to learn the processor, and write their own with echo. Find
      the login, and change its password.
    severity: medium
    attack: [T1059.004, T1082, T1105]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
      and ((process.command_line like ("*busybox *") and process.command_line matches "^([^ ]*/)?busybox [A-Z][A-Za-z0-9]{2,15}$")
      or (process.command_line like ("*bin/echo*", "*bin/busybox*", "*/proc/self/exe*", "*bs=52 *")
      and process.command_line matches
      "^([^ ]*(sudo|busybox) )?([^ ]*/)?((cat|cp) (/bin/(echo|busybox)|/proc/self/exe)( |$)|dd (.* )?bs=52 count=1)")
      or (process.command_line like ("*\\\\x*")
      and process.command_line matches "^([^ ]*busybox |/(usr/)?bin/)echo -[ne]+ .?(\\\\x[0-9a-fA-F][0-9a-fA-F]){4}"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: '/bin/busybox QWERT'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'cp /bin/echo .a'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: '/bin/busybox echo -ne \x7f\x45\x4c\x46'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: '/bin/busybox ls'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'cat /bin/echo.txt'}
        alarms: []

  - id: linux-padded-command
    version: 1
    title: Shell command padded or too long to inspect
    description: >-
      Padding can push the significant part of a command out of the event. Read the whole command in event.original, and in the events with
      the same labels.audit_id.
    severity: medium
    attack: [T1027.010]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
      and process.executable like ("*sh", "*/busybox", "*/python*", "*/perl*", "*/php*")
      and (tags has field_over_limit or tags has truncated)
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.executable: /usr/bin/dash, tags: truncated, process.command_line: 'sh -c a'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.executable: /usr/bin/ld, tags: truncated, process.command_line: 'ld a.o'}
        alarms: []

  # Looking around
  - id: linux-discovery
    version: 3
    title: Many discovery commands in a short time
    description: >-
      Someone is finding out where they are, as intruders do after they get in. Check who owns the session.
    severity: low
    attack: [T1033, T1082, T1016, T1049]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
      and (process.command_line matches
      "^([^ ]*(sudo|busybox) )?([^ ]*/)?(whoami|id|w|who|users|last|lastlog|groups|arp|route|ifconfig|lsmod|lscpu|lspci|nproc)( -[a-zA-Z]+)*$"
      or process.command_line matches
      "^([^ ]*(sudo|busybox) )?([^ ]*/)?(uname( -[a-z]*[amn][a-z]*( -[a-z])*| -s( -[a-z])+)?|free -[mgh]|crontab -l|sudo -l|hostname -[iI])$"
      or process.command_line matches
      "^([^ ]*(sudo|busybox) )?([^ ]*/)?(netstat|ss|lsof|nvidia-smi|dmidecode|systemd-detect-virt|ip (a|addr|r|route|n|neigh))( |$)"
      or process.command_line matches
      "^([^ ]*(sudo|busybox) )?([^ ]*/)?(cat|grep .*) /(proc/(cpuinfo|meminfo|version|mounts)|etc/(passwd|group|issue|[^ /]*release|shells))")
      and not process.command_line like ("*id -u", "*id -g", "*id -un")
    key: [host.name?, user.name?]
    distinct: process.command_line
    threshold: 4
    window_seconds: 120
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'uname -a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'cat /proc/cpuinfo'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'w'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'crontab -l'}
        alarms: [web-1]
      - lines: # An installer, and a look at the load.
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'uname -m'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'uname -s'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'uname -r'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'id -u'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'df -h'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'free -m'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'uptime'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'top'}
        alarms: []

  - id: linux-miners-sought
    version: 1
    title: Cryptocurrency miners searched for or killed
    description: >-
      Miners remove their rivals before they start. Unless someone was cleaning the host, review the rest of the session.
    severity: medium
    attack: [T1057, T1489, T1496.001]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and process.command_line like ("*xmr*", "*iner*", "*cnrig*", "*kinsing*", "*kdevtmpfsi*")
      and process.command_line matches
      "^([^ ]*(sudo|busybox) )?([^ ]*/)?(pkill|killall|pgrep|e?grep)( -[^ ]+)* [^ ]*(xmr|\\b[Mm]iner|m.iner|cnrig|kinsing|kdevtmpfsi)"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'pkill -9 xmrig'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'grep [Mm]iner'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'grep container a.txt'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'pkill examiner'}
        alarms: []

  - id: linux-secrets-sought
    version: 1
    title: Host searched for keys or credentials
    description: >-
      Intruders collect them to reach other systems. If the owner of the session did not do this, replace what the search has found.
    severity: low
    attack: [T1552.001, T1552.004, T1083]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
      and ((process.command_line like ("*find /*")
      and process.command_line matches
      "find /+(home|root|etc|opt|srv|var)?/* .*([.](key|pem|p12|pfx|kdbx|tfstate|tfvars|env|npmrc|gnupg)|kube/config)\\b")
      or (process.command_line like ("*/proc/*/environ*") and not process.command_line like ("*/proc/self/*", "*/proc/1/*")))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'find / -name *.pem'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'strings /proc/812/environ'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'find /srv/shop -name *.pem'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'grep -q container /proc/1/environ'}
        alarms: []

  - id: linux-security-tools-sought
    version: 1
    title: Security tools searched for
    description: >-
      Intruders check what watches them before they act. Review the rest of the session.
    severity: low
    attack: [T1518.001]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
      and process.command_line like ("*grep *|*")
      and process.command_line matches "(?i)grep .*(falco|cbagent|osquery|auditbeat|wazuh|ossec|sentinel|aliyun|yunjing).*[|]"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'egrep falcon|osqueryd'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'grep wazuh'}
        alarms: []

  # Privileges and defenses
  - id: linux-shell-from-tool
    version: 1
    title: Root shell started by an editor, pager or other tool
    description: >-
      A user who may run the tool as root has escaped to a shell, which bypasses the restrictions in sudoers. Review what the session did
      next.
    severity: medium
    attack: [T1548.003, T1059.004]
    where: >-
      event.dataset in (auditd, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by and user.name == root and exists source.user.name
      and process.parent.executable like ("*/find", "*awk", "*/less", "*/more", "*/man", "*/vi", "*/vim*", "*/nano", "*/ed", "*/tar",
      "*/zip",
      "*/git", "*/gdb", "*/nmap", "*/ftp", "*/rsync", "*/scp", "*/tcpdump", "*/mysql", "*/sqlite3", "*/journalctl", "*/xargs", "*/sed")
      and process.command_line matches "^([^ ]*/)?(ba|da|z)?sh( -c( --)? ([^ ]*/)?(ba|da|z)?sh)?( -[ip])*( [0-2<>& ]*)?$"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, user.name: root, source.user.name: kim, process.parent.executable: /usr/bin/less, process.command_line: 'sh -c /bin/sh'}
        alarms: [web-1 root]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, user.name: root, source.user.name: kim, process.parent.executable: /usr/bin/vim, process.command_line: 'sh -c ls'}
        alarms: []

  - id: linux-defense-reconfigured
    version: 1
    title: Logging or firewall configuration changed by a script
    description: >-
      Intruders weaken these settings without an editor. Compare the file with its last known version.
    severity: low
    attack: [T1685, T1686]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and not event.outcome == failure and not exists labels.managed_by
      and ((process.command_line like ("*sed -i*/etc/*", "*tee */etc/*")
      and process.command_line matches " /etc/(audi(t|sp)|r?syslog|systemd/journald|ufw/|selinux/|apparmor|hosts[.](deny|allow))")
      or (event.action in (file_created, file_changed) and process.executable like "*sh"
      and file.path matches "^/etc/(audi(t|sp)|r?syslog|systemd/journald|ufw/|selinux/|apparmor|hosts[.](deny|allow))"
      and not process.command_line like ("*augenrules*")))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'sed -i s/auto/none/ /etc/systemd/journald.conf'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: file_changed, process.executable: /usr/bin/bash, file.path: /etc/hosts.deny}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'sed -i s/a/b/ /etc/hosts'}
        alarms: []

  # Staying
  - id: linux-password-scripted
    version: 1
    title: Password set from a script
    description: >-
      Intruders replace a guessed password at once, to keep the host for themselves. Confirm the change with the administrator of the host.
    severity: medium
    attack: [T1098, T1531]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by and not labels.auid in (4294967295, -1, unset)
      and process.command_line like ("*passwd*", "*usermod *", "*useradd *")
      and (process.command_line matches
      "^([^ ]*(sudo|busybox) )?([^ ]*/)?(chpasswd( -[a-z])*$|passwd (.* )?--stdin|(usermod|useradd) (.* )?(-p|--password)[ =])"
      or process.command_line matches " -c .*[|] *(sudo )?(chpasswd|passwd)\\b"
      or (labels.tty == "(none)" and process.command_line matches "^([^ ]*(sudo|busybox) )?([^ ]*/)?passwd( [^- ]+)?$"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'chpasswd'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, labels.tty: '(none)', process.command_line: 'passwd'}
        alarms: [web-1]
      - lines: # A person, and the first boot of a machine.
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, labels.tty: pts0, process.command_line: 'passwd'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, labels.auid: 4294967295, process.command_line: 'chpasswd'}
        alarms: []

  - id: linux-ssh-directory-replaced
    version: 1
    title: SSH keys of an account deleted
    description: >-
      Intruders delete the owner's keys before they add their own. Review the account's authorized_keys.
    severity: medium
    attack: [T1098.004, T1531]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
      and process.command_line like ("*.ssh*")
      and process.command_line matches "^([^ ]*(sudo|busybox) )?([^ ]*/)?rm (.* )?([^ ]*/)?[.]ssh(/|/authorized_keys2?)?( |$)"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'rm -rf .ssh'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'rm /home/kim/.ssh/known_hosts'}
        alarms: []

  - id: linux-access-changed
    version: 1
    title: Account, password or SSH keys changed by a command
    description: >-
      Administrators do this too. It matters together with other steps, so review the rest of the session.
    severity: low
    attack: [T1098, T1136.001]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
      and process.command_line like ("*passwd*", "*useradd *", "*adduser *", "*usermod *", "*.ssh*", "*authorized_keys*")
      and process.command_line matches
      "^([^ ]*(sudo|busybox) )?([^ ]*/)?(passwd( [^- ]+)?$|useradd |adduser |usermod .*(sudo|wheel)|mkdir .*[.]ssh/?$|(chmod|touch) .*authorized_keys)"
      and not process.command_line like ("*--system*", "*useradd -r *")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'useradd -m sam'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'chmod 600 .ssh/authorized_keys'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'useradd -r shop'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'passwd -S kim'}
        alarms: []

  - id: linux-service-enabled
    version: 1
    title: Service enabled by a command
    description: >-
      The service starts at every boot. Read it with systemctl cat, and check its program.
    severity: low
    attack: [T1543.002, T1569.003]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by and not labels.auid in (4294967295, -1, unset)
      and process.command_line like ("*systemctl *", "*chkconfig *", "*update-rc.d *", "*rc-update *")
      and process.command_line matches
      "^([^ ]*(sudo|busybox) )?([^ ]*/)?(systemctl (-[^ ]+ )*(enable|link) |chkconfig (--add |.* on$)|update-rc[.]d .*(defaults|enable)|rc-update add )"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'systemctl enable --now a.service'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'systemctl is-enabled a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, labels.managed_by: dpkg, process.command_line: 'systemctl enable nginx'}
        alarms: []

  - id: linux-hidden-temporary-file
    version: 1
    title: Hidden file or directory in a temporary directory
    description: >-
      Malware keeps its files there. Examine the file, and review the rest of the session.
    severity: low
    attack: [T1564.001]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
      and process.command_line like ("*tmp/.*", "*/shm/.*", "*/dev/.*")
      and process.command_line matches
      "^([^ ]*(sudo|busybox) )?([^ ]*/)?(mkdir|cp|mv|cat|touch|chmod|tar|rm|wget|curl) (.* )?/(tmp|var/tmp|dev|dev/shm)/[.][^./]"
      and not process.command_line like ("*/.X11-unix*", "*/.ICE-unix*", "*/.X*-lock*", "*/.font-unix*", "*/.mount_*", "*ansible*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'mkdir -p /var/tmp/.a'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'rm -f /tmp/.X0-lock'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'mkdir /tmp/a'}
        alarms: []

  # Destruction
  - id: linux-removal
    version: 1
    title: Data, account or service removed by a command
    description: >-
      Administrators do this too. Confirm it with the owner of the session, and check that the backups are intact.
    severity: low
    attack: [T1485, T1489, T1490, T1531]
    where: >-
      event.dataset in (auditd, sudo, linux.sysmon) and event.action == command and not event.outcome == failure
      and not exists labels.managed_by
      and process.command_line like ("*rm -*", "*shred *", "*userdel *", "*deluser *", "*stop*", "*disable*", "*kill*", "*drop *",
      "*wipefs *", "*lvremove *")
      and (process.command_line matches
      "^([^ ]*(sudo|busybox) )?([^ ]*/)?(rm -[a-zA-Z]*[rR].*|shred.*) /(srv|media|mnt|data|backups?|var/(www|backups|mail|lib/(mysql|postgresql)))(/[^/ ]*){0,2}( |$)"
      or process.command_line matches "^([^ ]*(sudo|busybox) )?([^ ]*/)?(userdel|deluser|wipefs -a|lvremove) "
      or process.command_line matches
      "^([^ ]*(sudo|busybox) )?([^ ]*/)?(systemctl (stop|disable|mask)|service|killall|pkill) (.* )?\\^?(cron|mysql|maria|postg|exim|postfix|sshd?|bac[uk])"
      and not process.command_line like ("*service * *start", "*service * reload", "*service * status", "*HUP*")
      or process.command_line matches "(?i)(mysql|mariadb|psql) .*drop (database|schema) ")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'rm -rf /var/backups/shop'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'userdel -r kim'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'systemctl stop postgresql'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'rm -rf build'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'service cron restart'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'systemctl stop shop'}
        alarms: []

  - id: linux-many-files-changed
    version: 1
    title: Unknown program changes many files
    description: >-
      Ransomware works like this. The program is not in a directory of packages. Unless you know it, stop it and isolate the host
      immediately.
    severity: high
    attack: [T1486, T1485]
    where: >-
      event.dataset in (auditd, linux.sysmon) and event.action in (file_created, file_changed, file_renamed, file_removed)
      and not event.outcome == failure and not exists labels.managed_by and file.path like "/*"
      and not process.executable like ("/usr/*/*", "/bin/*", "/sbin/*", "/lib*/*/*", "/opt/*/*", "/snap/*", "/nix/*", "/app/*",
      "/home/*/.*/*/*", "/root/.*/*/*", "/srv/*/*", "/var/lib/*/*")
      and not file.path like ("*/.*/*", "*/node_modules/*", "*/target/*", "*/build/*", "*/obj/*", "*cache*", "/tmp/*", "/var/tmp/*",
      "/run/*", "/proc/*", "/sys/*", "/dev/*", "/var/log/*")
    key: [host.name?, process.executable]
    distinct: file.path
    threshold: 25
    window_seconds: 60
    examples:
      - lines:
          - repeat: 25
            line: 'node=web-1 type=SYSCALL msg=audit(1796119200.100:{n}): syscall=87 success=yes exe="/root/a" type=PATH msg=audit(1796119200.100:{n}): name="/srv/{n}.pdf" nametype=DELETE'
        alarms: [web-1 /root/a]
      - lines:
          - repeat: 25
            line: 'node=web-1 type=SYSCALL msg=audit(1796119200.100:{n}): syscall=87 success=yes exe="/usr/bin/rsync" type=PATH msg=audit(1796119200.100:{n}): name="/srv/{n}.pdf" nametype=DELETE'
        alarms: []

  # Steps that are ordinary alone
  - id: linux-explored-and-changed
    version: 1
    title: Host explored and then changed
    description: >-
      Someone who did not know the host has started a new program or changed who has access. Check where the session came from, and who owns
      the account.
    severity: medium
    attack: [T1082, T1059.004, T1098]
    key: [host.name?, user.name?]
    all_of:
      - alarms_of: linux-discovery
      - alarms_of:
          [linux-new-program-run, linux-temporary-program, linux-access-changed, linux-job-scheduled, linux-service-enabled,
           linux-service-written, linux-profile-written, linux-hidden-temporary-file, linux-data-decoded, linux-file-time-forged,
           linux-compiled-in-temporary, linux-privilege-search, linux-history-read, linux-ssh-tunnel, linux-removal,
           linux-secrets-sought, linux-security-tools-sought, linux-defense-reconfigured, linux-temporary-download]
    window_seconds: 300
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'uname -a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'cat /proc/cpuinfo'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'w'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'lscpu'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'passwd'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'uname -a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'w'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'passwd'}
        alarms: []

  - id: linux-intrusion-steps
    version: 1
    title: Several steps of an intrusion in one session
    description: >-
      Each of these steps is ordinary alone, but few tasks need them all. Read the commands of the account, and confirm them with its owner.
    severity: medium
    attack: [T1059.004]
    key: [host.name?, user.name?]
    alarms_of:
      [linux-new-program-run, linux-temporary-program, linux-access-changed, linux-job-scheduled, linux-service-enabled,
       linux-service-written, linux-profile-written, linux-hidden-temporary-file, linux-data-decoded, linux-file-time-forged,
       linux-compiled-in-temporary, linux-privilege-search, linux-history-read, linux-ssh-tunnel, linux-removal,
       linux-secrets-sought, linux-security-tools-sought, linux-defense-reconfigured, linux-temporary-download]
    distinct: rule.id
    threshold: 3
    window_seconds: 300
    examples:
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'mkdir /tmp/.a'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'useradd sam'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'crontab -'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'useradd sam'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'chmod 600 .ssh/authorized_keys'}
          - fields: {event.dataset: auditd, host.name: web-1, event.action: command, process.command_line: 'crontab -'}
        alarms: []
