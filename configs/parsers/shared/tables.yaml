# Tables that every parser file can name.
tables:
  # The result of an Entra ID sign-in. Microsoft has hundreds of codes and adds more, so only the known wrong credentials count as guesses.
  # Older records of Microsoft 365 have a name in place of the number.
  entra_result:
    '0': {event.outcome: success, labels.result: success}
    '50034': {event.outcome: failure, labels.result: failure} # No such account
    '50053': {event.outcome: failure, labels.result: failure} # Locked after too many guesses, or a malicious address
    '50056': {event.outcome: failure, labels.result: failure} # No or invalid password
    '50064': {event.outcome: failure, labels.result: failure} # Credential validation failed
    '50126': {event.outcome: failure, labels.result: failure} # Wrong name or password
    '7000215': {event.outcome: failure, labels.result: failure} # Wrong secret of an application
    UserAccountNotFound: {event.outcome: failure, labels.result: failure}
    IdsLocked: {event.outcome: failure, labels.result: failure}
    InvalidPasswordNullPassword: {event.outcome: failure, labels.result: failure}
    CredentialAuthenticationError: {event.outcome: failure, labels.result: failure}
    InvalidUserNameOrPassword: {event.outcome: failure, labels.result: failure}
    # Prompts and expired sessions. Sigma rules about failed sign-ins skip them by labels.result.
    '16000': {event.outcome: failure, labels.result: interrupted, tags: same_attempt} # Choose an account
    '50058': {event.outcome: failure, labels.result: interrupted, tags: same_attempt} # No session for single sign-on
    '50072': {event.outcome: failure, labels.result: interrupted, tags: same_attempt} # Enroll in MFA
    '50074': {event.outcome: failure, labels.result: interrupted, tags: same_attempt} # MFA required
    '50076': {event.outcome: failure, labels.result: interrupted, tags: same_attempt} # MFA required
    '50079': {event.outcome: failure, labels.result: interrupted, tags: same_attempt} # Enroll in MFA
    '50097': {event.outcome: failure, labels.result: interrupted, tags: same_attempt} # Device authentication required
    '50125': {event.outcome: failure, labels.result: interrupted, tags: same_attempt} # Password reset or registration
    '50133': {event.outcome: failure, labels.result: interrupted, tags: same_attempt} # Session expired
    '50140': {event.outcome: failure, labels.result: interrupted, tags: same_attempt} # "Stay signed in?"
    '50173': {event.outcome: failure, labels.result: interrupted, tags: same_attempt} # Grant expired
    '65001': {event.outcome: failure, labels.result: interrupted, tags: same_attempt} # Consent required
    '70043': {event.outcome: failure, labels.result: interrupted, tags: same_attempt} # Sign-in frequency
    '70044': {event.outcome: failure, labels.result: interrupted, tags: same_attempt} # Sign-in frequency
    '700082': {event.outcome: failure, labels.result: interrupted, tags: same_attempt} # Refresh token expired
    '*': {event.outcome: failure, labels.result: failure, tags: same_attempt}
  # The reason of a failed Google login. Google often gives none, or an unknown one, for a wrong password.
  google_failure:
    login_failure_access_code_disallowed: {tags: same_attempt}
    login_failure_account_disabled: {tags: same_attempt}
  # The severity of a vendor's alert. The sender's name would join the alerts about unrelated accounts into one incident.
  vendor_alert:
    Critical: {event.category: intrusion_detection, event.action: alert, host.name: '', labels.alert_severity: critical}
    High: {event.category: intrusion_detection, event.action: alert, host.name: '', labels.alert_severity: high}
    HIGH: {event.category: intrusion_detection, event.action: alert, host.name: '', labels.alert_severity: high}
    Medium: {event.category: intrusion_detection, event.action: alert, host.name: '', labels.alert_severity: medium}
    MEDIUM: {event.category: intrusion_detection, event.action: alert, host.name: '', labels.alert_severity: medium}
    Informational: {event.category: intrusion_detection, event.action: alert, host.name: '', labels.alert_severity: informational}
    '*': {event.category: intrusion_detection, event.action: alert, host.name: '', labels.alert_severity: low}
