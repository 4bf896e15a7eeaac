# The JSON of LAUREL, a plug-in that joins the records of an audit event. The fields are those of auditd.yaml.
parser: auditd.laurel
version: 1
dataset: auditd
builtin: auditd.laurel
examples:
  - line: '{"ID":"1796119200.123:459","NODE":"web-1","SYSCALL":{"arch":"0xc000003e","syscall":59,"success":"yes","exit":0,"items":1,"ppid":1400,"pid":1401,"auid":1000,"uid":0,"comm":"a b","exe":"/tmp/a b","key":null,"AUID":"alice","UID":"root","ARGV":["0x55d2","0x55d3","0x55d4","0x8"],"PPID":{"exe":"/usr/bin/bash"}},"EXECVE":{"argc":3,"ARGV":["./a b","","1%2b1"]},"CWD":{"cwd":"/tmp"},"PATH":[{"item":0,"name":"./a b","nametype":"NORMAL"}]}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.123000000Z', host.name: web-1, event.action: command, event.outcome: success, user.name: root,
       source.user.name: alice, process.executable: /tmp/a b, process.command_line: ./a b  1+1, process.parent.executable: /usr/bin/bash,
       file.path: /tmp/a b, rule.name: ''}
  - line: '{"ID":"1796119200.123:460","SYSCALL":{"arch":"0xc000003e","syscall":42,"success":"yes","exit":0,"items":0,"pid":1402,"uid":33,"exe":"/usr/bin/curl"},"SOCKADDR":[{"saddr":"%02%00%01%bb%cb%00q%09%00%00%00%00%00%00%00%00"}],"PROCTITLE":{"ARGV":["curl","files.example"]}}'
    fields: {event.action: connected, destination.ip: 203.0.113.9, destination.port: 443, process.command_line: curl files.example}
  - line: '{"ID":"1796119200.123:461","USER_AUTH":[{"pid":1201,"uid":0,"msg":{"op":"PAM:authentication","acct":"kim","exe":"/usr/sbin/sshd","addr":"203.0.113.9","terminal":"ssh","res":"failed"}}]}'
    fields: {event.action: password_checked, event.outcome: failure, user.name: kim, source.ip: 203.0.113.9}
