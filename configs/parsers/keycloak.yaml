# The user and admin events of Keycloak (event listener jboss-logging), as text or JSON. Successful events are logged at debug level
# unless the listener's success-level is raised.
parser: keycloak
version: 2
dataset: keycloak
exclusive: true
programs: [keycloak, kc.sh, keycloak-rhel9, standalone.sh]
contains: ['.events] (', 'org.keycloak.events']
set:
  event.category: authentication
tables:
  type:
    LOGIN: {event.action: login, event.outcome: success}
    LOGOUT: {event.category: session, event.action: session_closed}
    REGISTER: {event.category: iam, event.action: user_added, event.outcome: success}
    UPDATE_PASSWORD: {event.category: iam, event.action: password_changed, event.outcome: success}
    IMPERSONATE: {event.category: iam, event.action: user_impersonated, event.outcome: success}
    USER_DISABLED_BY_PERMANENT_LOCKOUT: {event.category: iam, event.action: user_locked}
    USER_DISABLED_BY_TEMPORARY_LOCKOUT: {event.category: iam, event.action: user_locked}
    '*': {}
  # An expired form or a missing cookie is also a LOGIN_ERROR, but not a guess.
  error:
    invalid_user_credentials: {event.action: login, event.outcome: failure}
    user_not_found: {event.action: login, event.outcome: failure, labels.invalid_user: 1}
    user_disabled: {event.action: login, event.outcome: failure} # Also after a permanent lockout, so guesses go on like this
    user_temporarily_disabled: {event.action: login, event.outcome: failure}
    '*': {event.outcome: failure}
messages:
  # Older versions do not quote values, so the client ID in a request can imitate the address.
  # The real one follows a comma, so a line is ambiguous if an "ipAddress=" precedes such a pair.
  - text:
      - '<optional><@timestamp auto> </optional><_ word without " without = without :> [org.<_ word>.events] (<_ without )>)
        type=LOGIN_ERROR, <_>ipAddress=<_>, error=invalid_user_credentials<_>, ipAddress=<_>'
      - '<optional><@timestamp auto> </optional><_ word without " without = without :> [org.<_ word>.events] (<_ without )>)
        type=LOGIN_ERROR, <_>ipAddress=<_>, ipAddress=<_>, error=invalid_user_credentials<_>'
      - '<optional><@timestamp auto> </optional><_ word without " without = without :> [org.<_ word>.events] (<_ without )>)
        type=LOGIN_ERROR, <_>ipAddress=<_>, error=user_not_found<_>, ipAddress=<_>'
      - '<optional><@timestamp auto> </optional><_ word without " without = without :> [org.<_ word>.events] (<_ without )>)
        type=LOGIN_ERROR, <_>ipAddress=<_>, ipAddress=<_>, error=user_not_found<_>'
    set: {event.action: login, event.outcome: failure, labels.ambiguous: 'true'}
  - text:
      - '<optional><@timestamp auto> </optional><_ word without " without = without :> [org.<_ word>.events] (<_ without )>)
        type=<event.code word without ">,
        <_>ipAddress=<_>, ipAddress=<_>'
    set: {labels.ambiguous: 'true'}
  - text:
      - '<optional><@timestamp auto> </optional><_ word without " without = without :> [org.<_ word>.events] (<_ without )>) <pairs>'
    pairs: key=value
    if: {type: [LOGIN_ERROR]}
    fields:
      type: event.code
      realmId: labels.realm_id
      realmName: labels.realm
      clientId: labels.client
      userId: labels.user_id
      ipAddress: source.ip
      username: user.name
      error: event.reason, table error
  - text:
      - '<optional><@timestamp auto> </optional><_ word without " without = without :> [org.<_ word>.events] (<_ without )>) <pairs>'
    pairs: key=value
    has: [type]
    fields:
      type: event.code, table type
      realmId: labels.realm_id
      realmName: labels.realm
      clientId: labels.client
      userId: labels.user_id
      ipAddress: source.ip
      username: user.name
      error: event.reason
      impersonator: source.user.name
  - text:
      - '<optional><@timestamp auto> </optional><_ word without " without = without :> [org.<_ word>.events] (<_ without )>) <pairs>'
    set: {event.category: configuration, event.action: configuration_changed}
    pairs: key=value
    has: [operationType]
    fields:
      operationType: event.code
      realmName: labels.realm
      userId: user.id
      ipAddress: source.ip
      resourceType: labels.resource_type
      resourcePath: labels.resource
  # In JSON, the same pairs are the value of "message".
  - text:
      - '{<optional>"timestamp":"<@timestamp auto>",</optional><_>"loggerName":"org.keycloak.events",<_>"message":"type=\"LOGIN_ERROR\",
        <_ without ipAddress=>, ipAddress=\"<source.ip word>\", error=\"<event.reason, table error word>\"<optional><_>,
        username=\"<user.name>\"</optional><_>'
      - '{<optional>"timestamp":"<@timestamp auto>",</optional><_>"loggerName":"org.keycloak.events",<_>"message":"type=\"<event.code, table type word>\",
        <_ without ipAddress=>, ipAddress=\"<source.ip word>\"<optional><_>, username=\"<user.name>\"</optional><_>'
examples:
  - line: '2026-12-01 10:00:00,250 WARN  [org.keycloak.events] (executor-thread-1) type=LOGIN_ERROR, realmId=shop, clientId=x, ipAddress=10.0.0.1, userId=null, ipAddress=203.0.113.9, error=client_not_found'
    fields: {labels.ambiguous: 'true', source.ip: ''}
  - line: '2026-12-01 10:00:00,250 WARN  [org.keycloak.events] (executor-thread-1) type="LOGIN_ERROR", realmId="shop", clientId="web", userId="null", ipAddress="203.0.113.9", error="user_not_found", username="admin"'
    fields: {event.action: login, event.outcome: failure, user.name: admin, labels.invalid_user: 1, source.ip: 203.0.113.9}
  - line: '2026-12-01 10:00:00,250 WARN  [org.keycloak.events] (executor-thread-1) type=LOGIN_ERROR, realmId=shop, clientId=web, userId=null, ipAddress=192.0.2.7, error=expired_code'
    fields: {event.action: '', event.outcome: failure, source.ip: 192.0.2.7}
  - line: '<30>Dec  1 10:00:00 sso-1 kc.sh[812]: 2026-12-01 10:00:00,250 INFO  [org.keycloak.events] (executor-thread-1) type="LOGIN", realmName="shop", ipAddress="192.0.2.7", username="kim"'
    fields: {event.action: login, event.outcome: success, user.name: kim, source.ip: 192.0.2.7, labels.realm: shop}
  - line: '2026-12-01 10:00:00,250 INFO  [org.keycloak.events] (executor-thread-1) operationType="CREATE", realmName="shop", userId="7", ipAddress="192.0.2.7", resourceType="USER", resourcePath="users/8"'
    fields: {event.action: configuration_changed, event.code: CREATE, labels.resource_type: USER, source.ip: 192.0.2.7}
  - line: '{"timestamp":"2026-12-01T10:00:00.25Z","sequence":7,"loggerName":"org.keycloak.events","level":"WARN","message":"type=\"LOGIN_ERROR\", realmId=\"shop\", userId=\"7\", ipAddress=\"203.0.113.9\", error=\"invalid_user_credentials\", username=\"kim\"","threadName":"executor-thread-1"}'
    fields: {event.action: login, event.outcome: failure, user.name: kim, source.ip: 203.0.113.9}
  - line: '2026-12-01 10:00:00,250 WARN  [org.keycloak.events] (executor-thread-1) type=LOGIN_ERROR, realmId=shop, clientId=web, userId=7, ipAddress=203.0.113.9, error=invalid_user_credentials, redirect_uri=https://app.example/?ipAddress=1, username=kim'
    fields: {event.action: login, event.outcome: failure, user.name: kim, source.ip: 203.0.113.9}
  - line: '2026-12-01 10:00:00,250 WARN  [org.keycloak.events] (executor-thread-1) type=LOGIN_ERROR, realmId=shop, clientId=web, userId=7, ipAddress=203.0.113.9, error=invalid_user_credentials, redirect_uri=https://app.example/, ipAddress=10.0.0.1, username=kim'
    fields: {event.action: login, event.outcome: failure, labels.ambiguous: 'true', source.ip: ''}
  - line: '2026-12-01 10:00:00,250 WARN  [org.keycloak.events] (executor-thread-1) type=LOGIN_ERROR, realmId=shop, clientId=web, userId=7, ipAddress=192.0.2.7, error=user_disabled'
    fields: {event.action: login, event.outcome: failure, tags: ''}
