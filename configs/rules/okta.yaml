# The Okta System Log.
rules:
  - id: okta-attack-reported
    version: 2
    title: Okta or a user reports an attack
    description: >-
      A user disowned an activity, or Okta found a breached password, a reused token or a phishing site. Clear the sessions of the user,
      and reset the password and factors.
    severity: high
    attack: [T1078.004, T1566]
    where: >-
      event.dataset == okta.system and (event.code in (user.account.report_suspicious_activity_by_enduser,
      security.breached_credential.detected, app.oauth2.token.detect_reuse, app.oauth2.as.token.detect_reuse) or (event.code ==
      user.risk.detect and labels.debugData contains "level=HIGH") or event.reason like "*declined phishing attempt*")
    key: [user.name?]
    examples:
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"user.account.report_suspicious_activity_by_enduser","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"user.account.update_profile","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"}}'
        alarms: []
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"user.risk.detect","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"},"debugContext":{"debugData":{"risk":"{previousLevel=LOW, level=HIGH}"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"user.risk.detect","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"},"debugContext":{"debugData":{"risk":"{previousLevel=HIGH, level=LOW}"}}}'
        alarms: []

  - id: okta-threat-detected
    version: 2
    title: Okta detects password attacks or locks an account
    description: >-
      ThreatInsight flagged the source, or an account reached its limit of failures. Check whether a login from the same address
      succeeded.
    severity: low
    attack: [T1110]
    where: event.dataset == okta.system and event.code in (security.threat.detected, user.account.lock, user.account.lock.limit)
    key: [user.name?, source.ip?]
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
    version: 2
    title: Okta session used from different operating systems
    description: >-
      A session belongs to one browser, so its cookie was probably copied. Clear the sessions of the user, and check the device for
      malware.
    severity: medium
    attack: [T1539, T1550.004]
    where: >-
      event.dataset == okta.system and event.code in (user.session.start, user.authentication.sso, user.session.access_admin_app) and
      not labels.authenticationContext.externalSessionId == unknown and not labels.client.userAgent.os like "unknown*"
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

  - id: okta-risk-detected
    version: 1
    title: Okta reports an attack on the organization, or a risky account
    description: >-
      ThreatInsight rates a request as a serious threat or let it pass, or the risk of an account has risen. Check which logins from the
      address succeeded.
    severity: medium
    attack: [T1110, T1078.004]
    where: >-
      event.dataset == okta.system and (event.code == security.attack.start or (event.code == user.risk.detect and labels.debugData
      contains "level=MEDIUM") or (event.code == security.threat.detected and (not event.outcome == failure or
      labels.debugContext.debugData.threatDetections contains HIGH)))
    key: [user.name?, source.ip?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"security.threat.detected","actor":{"alternateId":"unknown"},"outcome":{"result":"ALLOW"},"client":{"ipAddress":"203.0.113.9"}}'
        alarms: ['203.0.113.9']
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"user.risk.detect","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"},"debugContext":{"debugData":{"risk":"{level=MEDIUM}"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"published":"2026-12-01T10:00:00Z","eventType":"security.threat.detected","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"DENY"}}'
        alarms: []
