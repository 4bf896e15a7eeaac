# Cisco Duo's authentication, administrator and activity logs, from the Admin API or Duo Log Sync. Other values keep their names as labels.
parser: duo
version: 2
dataset: duo
device: true
programs: [duo, duologsync]
contains: ['"factor"', '"isotimestamp"', '"akey"']
tables:
  result:
    success: {event.outcome: success}
    SUCCESS: {event.outcome: success}
    '*': {event.outcome: failure} # Denied, or reported as fraud
  # Only a wrong passcode or password is a guess. The other reasons are policies, and prompts that nobody accepted.
  denial:
    invalid_passcode: {}
    Invalid passcode: {}
    invalid_password: {}
    verification_code_incorrect: {}
    locked_out: {}
    Locked out: {}
    '*': {tags: same_attempt}
  service: # These names stand for the service itself. As accounts, they would join unrelated alarms.
    System: {user.name: '', labels.automatic: 'true'}
  type:
    enrollment: {event.category: iam, event.action: credential_added}
  action:
    admin_login: {event.category: authentication, event.action: login, event.outcome: success}
    admin_login_error: {event.category: authentication, event.action: login, event.outcome: failure}
    admin_2fa_error: {event.category: authentication, event.action: credential_checked, event.outcome: failure}
    admin_create: {event.category: iam, event.action: role_granted}
    bypass_create: {event.category: iam, event.action: credential_added}
    user_create: {event.category: iam, event.action: user_added}
    user_delete: {event.category: iam, event.action: user_removed}
messages:
  - pairs: json_paths
    has: [factor, result, user.name | username, access_device.ip | txid | integration | application.name]
    lacks: [EventID, winlog.channel] # A program on Windows chooses the names of the data in its events.
    set: {event.category: authentication, event.action: login}
    keep_others: true
    fields:
      isotimestamp | timestamp: '@timestamp auto'
      event_type: event.code, table type
      result: labels.result, table result
      reason: event.reason
      '[result=denied].reason | [result=fraud].reason | [result=error].reason | [result=FAILURE].reason | [result=FRAUD].reason | [result=ERROR].reason': table denial
      factor: labels.method
      user.name | username: user.name
      access_device.ip | ip: source.ip unless 0.0.0.0
      application.name | integration: service.name
  - pairs: json_paths
    has: [action, username, isotimestamp]
    lacks: [EventID, winlog.channel] # A program on Windows chooses the names of the data in its events.
    set: {event.category: api, event.action: api_call}
    keep_others: true
    fields:
      isotimestamp: '@timestamp auto'
      action: event.code, table action
      username: user.name, table service
      object: labels.object
  # The activity log, which Duo Log Sync reads in place of the administrator log
  - pairs: json_paths
    has: [action.name | action, activity_id, akey]
    lacks: [EventID, winlog.channel] # A program on Windows chooses the names of the data in its events.
    set: {event.category: api, event.action: api_call}
    keep_others: true
    fields:
      ts: '@timestamp auto'
      action.name | action: event.code, table action
      outcome.result: labels.result, table result
      actor.name: user.name, table service
      access_device.ip.address: source.ip
      target.name: labels.object
examples:
  - line: '{"access_device":{"ip":"203.0.113.9"},"application":{"name":"VPN"},"event_type":"authentication","factor":"duo_push","isotimestamp":"2026-12-01T10:00:00.250000+00:00","reason":"user_marked_fraud","result":"fraud","txid":"t1","user":{"name":"alice"}}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.250000000Z', event.action: login, event.outcome: failure, event.reason: user_marked_fraud,
       user.name: alice, source.ip: 203.0.113.9, service.name: VPN, labels.method: duo_push, labels.result: fraud}
  - line: '{"factor":"Duo Push","integration":"VPN","ip":"0.0.0.0","result":"SUCCESS","timestamp":1796119200,"username":"alice"}'
    fields: {'@timestamp': '2026-12-01T10:00:00.000000000Z', event.action: login, event.outcome: success, user.name: alice, source.ip: ''}
  - line: '{"action":"bypass_create","isotimestamp":"2026-12-01T10:00:00+00:00","object":"bob","username":"Ann Admin"}'
    fields: {event.action: credential_added, event.code: bypass_create, user.name: Ann Admin, labels.object: bob}
  - line: '{"access_device":{"ip":{"address":"203.0.113.9"}},"action":{"name":"bypass_create"},"activity_id":"a1","actor":{"name":"ann"},"akey":"D1","outcome":{"result":"SUCCESS"},"target":{"name":"bob"},"ts":"2026-12-01T10:00:00.250000+00:00"}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.250000000Z', event.action: credential_added, event.code: bypass_create, event.outcome: success,
       user.name: ann, source.ip: 203.0.113.9, labels.object: bob}
  - line: '{"factor":"duo_push","reason":"no_response","result":"denied","txid":"t2","user":{"name":"alice"}}'
    fields: {event.outcome: failure, tags: same_attempt}
  - line: '{"factor":"passcode","reason":"invalid_passcode","result":"denied","txid":"t3","user":{"name":"alice"}}'
    fields: {event.outcome: failure, tags: ''}
