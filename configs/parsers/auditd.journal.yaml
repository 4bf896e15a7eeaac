# Audit records as journalctl prints or forwards them: the name of the type, then the pairs. The fields are those of auditd.yaml.
# This form has no event ID, so a record belongs to the system call before it.
parser: auditd.journal
version: 2
dataset: auditd
builtin: auditd.journal
examples:
  - line: '<37>Dec  1 10:00:00 web-1 audit[8]: USER_AUTH pid=8 uid=0 auid=4294967295 ses=4294967295 msg=''op=PAM:authentication grantors=? acct="kim" exe="/usr/sbin/sshd" hostname=203.0.113.9 addr=203.0.113.9 terminal=ssh res=failed'''
    fields: {event.action: password_checked, event.outcome: failure, user.name: kim, source.ip: 203.0.113.9}
  - line: '<37>Dec  1 10:00:00 web-1 audit[9]: ADD_USER pid=9 uid=0 auid=1000 ses=5 msg=''op=add-user acct="mallory" exe="/usr/sbin/useradd" hostname=? addr=? terminal=pts/0 res=success'''
    fields: {event.action: user_added, event.outcome: success, destination.user.name: mallory}
  - line: '<37>Dec  1 10:00:00 web-1 audit[10]: AVC avc:  denied  { read } for  pid=10 comm="httpd" name="shadow" tclass=file permissive=0'
    fields: {event.action: denied, file.path: shadow, labels.permission: read}
  - line: '<37>Dec  1 10:00:00 web-1 audit[11]: SYSCALL arch=c000003e syscall=59 success=yes exit=0 ppid=10 pid=11 auid=1000 uid=0 comm="cat" exe="/usr/bin/cat" key="root_commands"'
    fields: {event.action: command, process.executable: /usr/bin/cat, rule.name: root_commands}
