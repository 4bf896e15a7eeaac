# Events of the Linux audit system: from audit.log, audisp-syslog, ausearch or Wazuh, and from the kernel if auditd does not run.
# The records of an event are joined before they are parsed. Code reads them (src/Get/Audit), and the examples show what it finds.
parser: auditd
version: 5
dataset: auditd
builtin: auditd
examples:
  - line: 'type=USER_LOGIN msg=audit(1796119200.123:456): pid=1201 uid=0 auid=4294967295 ses=4294967295 subj=system_u:system_r:sshd_t:s0-s0:c0.c1023 msg=''op=login acct="root" exe="/usr/sbin/sshd" hostname=? addr=203.0.113.9 terminal=ssh res=failed'''
    fields:
      '@timestamp': '2026-12-01T10:00:00.123000000Z'
      event.category: authentication
      event.action: login
      event.outcome: failure
      user.name: root
      source.ip: 203.0.113.9
      process.executable: /usr/sbin/sshd
      process.pid: 1201
      labels.audit_type: USER_LOGIN
      labels.audit_id: 456
  - line: "type=USER_LOGIN msg=audit(1796119200.123:456): pid=1201 uid=0 auid=4294967295 ses=4294967295 msg='op=login acct=\"root\" exe=\"/usr/sbin/sshd\" hostname=? addr=203.0.113.9 terminal=ssh res=failed'\x1DUID=\"root\" AUID=\"unset\""
    fields: {event.action: login, event.outcome: failure, user.name: root, source.ip: 203.0.113.9}
  - line: '<13>Dec  1 10:00:00 web-1 audisp-syslog[590]: type=USER_LOGIN msg=audit(1796119200.123:457): pid=1202 uid=0 auid=1000 ses=5 msg=''op=login id=1000 exe="/usr/sbin/sshd" hostname=192.0.2.7 addr=192.0.2.7 terminal=/dev/pts/0 res=success'' UID="root" AUID="alice" ID="alice"'
    fields: {event.action: login, event.outcome: success, user.name: alice, source.ip: 192.0.2.7}
  - line: 'node=db-1 type=ADD_USER msg=audit(1796119200.123:458): pid=1300 uid=0 auid=1000 ses=5 msg=''op=add-user acct="mallory" exe="/usr/sbin/useradd" hostname=db-1 addr=? terminal=pts/0 res=success'''
    fields: {event.category: iam, event.action: user_added, event.outcome: success, destination.user.name: mallory, host.name: db-1}
  - line: |-
      type=SYSCALL msg=audit(1796119200.123:459): arch=c000003e syscall=59 success=yes exit=0 a0=55d2 a1=55d3 a2=55d4 a3=8 items=1 ppid=1400 pid=1401 auid=1000 uid=0 gid=0 euid=0 suid=0 fsuid=0 egid=0 sgid=0 fsgid=0 tty=pts0 ses=5 comm="cat" exe="/usr/bin/cat" subj=unconfined key="root_commands" ARCH=x86_64 SYSCALL=execve AUID="alice" UID="root"
      type=EXECVE msg=audit(1796119200.123:459): argc=2 a0="cat" a1="/etc/shadow"
      type=CWD msg=audit(1796119200.123:459): cwd="/root"
      type=PATH msg=audit(1796119200.123:459): item=0 name="/usr/bin/cat" inode=262 dev=fd:00 mode=0100755 ouid=0 ogid=0 rdev=00:00 nametype=NORMAL
    fields:
      event.category: process
      event.action: command
      event.outcome: success
      process.executable: /usr/bin/cat
      process.command_line: cat /etc/shadow
      process.pid: 1401
      user.id: 0
      user.name: root
      source.user.name: alice
      labels.auid: 1000
      labels.a1: /etc/shadow
      labels.directory: /root
      labels.audit_type: '["SYSCALL","EXECVE","CWD","PATH"]'
      rule.name: root_commands
  # A space in the name of a file gives hexadecimal digits, here of "x uid=0".
  - line: |-
      type=SYSCALL msg=audit(1796119200.123:465): arch=c00000b7 syscall=56 success=no exit=-13 a0=ffffffffffffff9c a1=aaaa1 a2=241 a3=1b6 items=1 ppid=1400 pid=1402 auid=1000 uid=1000 comm="bash" exe="/usr/bin/bash" key=(null)
      type=CWD msg=audit(1796119200.123:465): cwd="/etc/cron.d"
      type=PATH msg=audit(1796119200.123:465): item=0 name=78207569643D30 inode=262 dev=fd:00 mode=0100644 ouid=0 ogid=0 rdev=00:00 nametype=CREATE cap_fp=0 cap_fi=0
    fields: {event.category: file, event.action: file_created, event.outcome: failure, file.path: /etc/cron.d/x uid=0, user.id: 1000}
  - line: 'type=AVC msg=audit(1796119200.123:460): avc:  denied  { read } for  pid=1500 comm="httpd" name="shadow" dev="dm-0" ino=262 scontext=system_u:system_r:httpd_t:s0 tcontext=system_u:object_r:shadow_t:s0 tclass=file permissive=0'
    fields:
      event.action: denied
      event.outcome: failure
      file.path: shadow
      labels.permission: read
      labels.source_context: system_u:system_r:httpd_t:s0
  - line: '<5>Dec  1 10:00:00 web-1 kernel: [ 4512.123456] audit: type=1400 audit(1796119200.123:461): apparmor="DENIED" operation="open" class="file" profile="/usr/sbin/ntpd" name="/etc/shadow" pid=1501 comm="ntpd" requested_mask="r" denied_mask="r" fsuid=0 ouid=0'
    fields:
      event.action: denied
      event.outcome: failure
      labels.profile: /usr/sbin/ntpd
      file.path: /etc/shadow
      labels.permission: r
  - line: 'type=SERVICE_STOP msg=audit(1796119200.123:462): pid=1 uid=0 auid=4294967295 ses=4294967295 msg=''unit=auditd comm="systemd" exe="/usr/lib/systemd/systemd" hostname=? addr=? terminal=? res=success'''
    fields: {event.category: host, event.action: service_stopped, service.name: auditd, event.outcome: success}
  - line: 'type=CONFIG_CHANGE msg=audit(1796119200.123:463): auid=1000 ses=5 op=remove_rule key="root_commands" list=4 res=1'
    fields: {event.category: configuration, event.action: audit_changed, rule.name: root_commands, labels.op: remove_rule}
  - line: 'type=PROCTITLE msg=audit(1796119200.123:459): proctitle=636174002F6574632F736861646F77'
    fields: {event.category: process, labels.audit_id: 459, process.command_line: cat /etc/shadow}
  # systemd copies the command line of a user into its record.
  - line: 'type=USER_AVC msg=audit(1796119200.123:464): pid=1 uid=0 msg=''avc:  denied  { stop } for cmdline="systemctl stop x:1): avc:  granted  { stop } for  a=b" tclass=service'''
    fields: {event.action: '', event.outcome: '', labels.audit_id: 464}
