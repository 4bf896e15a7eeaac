# AWS CloudTrail, one record per message. Values without a target keep their CloudTrail names as labels.
parser: aws.cloudtrail
version: 3
dataset: aws.cloudtrail
device: true
programs: [cloudtrail, aws, aws-cloudtrail]
contains: '"eventSource"'
set: {event.category: api, event.action: api_call, event.outcome: success}
tables:
  name:
    ConsoleLogin: {event.category: authentication, event.action: login}
    UserAuthentication: {event.category: authentication, event.action: login} # IAM Identity Center
    CredentialVerification: {event.category: authentication, event.action: credential_checked}
    StopLogging: {event.category: configuration, event.action: logging_disabled}
    DeleteTrail: {event.category: configuration, event.action: logging_disabled}
    DeleteEventDataStore: {event.category: configuration, event.action: logging_disabled}
    StopEventDataStoreIngestion: {event.category: configuration, event.action: logging_disabled}
    DeleteFlowLogs: {event.category: configuration, event.action: logging_disabled}
    StopConfigurationRecorder: {event.category: configuration, event.action: logging_disabled}
    DeactivateMFADevice: {event.category: iam, event.action: mfa_removed}
    CreateAccessKey: {event.category: iam, event.action: credential_added}
    CreateLoginProfile: {event.category: iam, event.action: credential_added}
    AttachUserPolicy: {event.category: iam, event.action: role_granted}
    AttachGroupPolicy: {event.category: iam, event.action: role_granted}
    AttachRolePolicy: {event.category: iam, event.action: role_granted}
    CreateSAMLProvider: {event.category: iam, event.action: federation_changed}
    UpdateSAMLProvider: {event.category: iam, event.action: federation_changed}
    CreateOpenIDConnectProvider: {event.category: iam, event.action: federation_changed}
  result:
    Failure: {event.outcome: failure}
  credential: # A rejected credential ends the sign-in, and no UserAuthentication record follows.
    Failure: {event.action: login, event.outcome: failure}
  console_error: # Only these two are guesses.
    Failed authentication: {}
    No username found in supplied account: {}
    '*': {tags: same_attempt}
  error:
    Success: {event.outcome: success}
    success: {event.outcome: success}
    '*': {event.outcome: failure}
  identity: # The userName of the root user is the alias of the account.
    Root: {user.name: root}
  invoker: # These three only pass on what a user asked for.
    AWS Internal: {labels.automatic: 'false'}
    cloudformation.amazonaws.com: {labels.automatic: 'false'}
    signin.amazonaws.com: {labels.automatic: 'false'}
    '*': {labels.automatic: 'true'}
messages:
  - pairs: json_paths
    has: [eventSource | insightDetails.eventSource, eventName | insightDetails.eventName]
    keep_others: true
    fields:
      eventTime: '@timestamp iso'
      eventName: event.code, table name
      eventSource: service.name
      userIdentity.userName | userIdentity.sessionContext.sessionIssuer.userName | additionalEventData.UserName: user.name unless HIDDEN_DUE_TO_SECURITY_REASONS
      userIdentity.type: labels.userIdentity.type, table identity
      userIdentity.invokedBy: labels.userIdentity.invokedBy, table invoker
      userIdentity.arn | userIdentity.principalId: user.id
      recipientAccountId | userIdentity.accountId: labels.account
      sourceIPAddress: source.ip, labels.sourceIPAddress # The name of a service if AWS made the call.
      userAgent: user_agent.original
      responseElements.ConsoleLogin | serviceEventDetails.UserAuthentication: table result
      serviceEventDetails.CredentialVerification: table credential
      errorCode | errorMessage: table error
      errorMessage | errorCode: event.reason
      '[eventName=ConsoleLogin].errorMessage': table console_error
      requestParameters.userName | requestParameters.roleName: destination.user.name
      requestParameters.policyArn: labels.role
      requestParameters{}: labels.requestParameters
      responseElements{}: labels.responseElements
examples:
  - line: '{"eventVersion":"1.09","userIdentity":{"type":"IAMUser","principalId":"AIDAEXAMPLE1","accountId":"111122223333","accessKeyId":"","userName":"alice"},"eventTime":"2026-12-01T10:00:00Z","eventSource":"signin.amazonaws.com","eventName":"ConsoleLogin","awsRegion":"us-east-1","sourceIPAddress":"203.0.113.9","userAgent":"Mozilla/5.0","errorMessage":"Failed authentication","requestParameters":null,"responseElements":{"ConsoleLogin":"Failure"},"additionalEventData":{"MFAUsed":"No"},"eventType":"AwsConsoleSignIn","recipientAccountId":"111122223333"}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.000000000Z', event.category: authentication, event.action: login, event.outcome: failure,
       event.reason: Failed authentication, event.code: ConsoleLogin, user.name: alice, source.ip: 203.0.113.9,
       user_agent.original: Mozilla/5.0, labels.account: '111122223333', labels.additionalEventData.MFAUsed: 'No'}
  - line: '{"eventTime": "2026-12-01T10:00:01Z", "eventName": "ConsoleLogin", "eventSource": "signin.amazonaws.com", "responseElements": {"ConsoleLogin": "Success"}, "sourceIPAddress": "2001:db8::9", "userIdentity": {"arn": "arn:aws:iam::111122223333:root", "type": "Root", "userName": "example-corp"}}'
    fields: {event.action: login, event.outcome: success, user.name: root, user.id: 'arn:aws:iam::111122223333:root', source.ip: '2001:db8::9'}
  - line: '{"userIdentity":{"type":"AssumedRole","arn":"arn:aws:sts::111122223333:assumed-role/deploy/bob","sessionContext":{"sessionIssuer":{"type":"Role","userName":"deploy"}}},"eventTime":"2026-12-01T10:00:02Z","eventSource":"iam.amazonaws.com","eventName":"AttachUserPolicy","sourceIPAddress":"cloudformation.amazonaws.com","errorCode":"AccessDenied","requestParameters":{"userName":"mallory", "policyArn":"arn:aws:iam::aws:policy/AdministratorAccess","sourceIPAddress":"198.51.100.66"}}'
    fields:
      {event.category: iam, event.action: role_granted, event.outcome: failure, event.reason: AccessDenied, user.name: deploy, source.ip: '',
       source.domain: cloudformation.amazonaws.com, destination.user.name: mallory, labels.role: 'arn:aws:iam::aws:policy/AdministratorAccess',
       service.name: iam.amazonaws.com, labels.errorCode: AccessDenied, labels.requestParameters.userName: mallory}
  - line: '{"userIdentity":{"type":"Unknown","accountId":"111122223333"},"eventTime":"2026-12-01T10:00:03Z","eventSource":"signin.amazonaws.com","eventName":"CredentialVerification","sourceIPAddress":"203.0.113.9","additionalEventData":{"UserName":"carol","CredentialType":"PASSWORD"},"serviceEventDetails":{"CredentialVerification":"Failure"}}'
    fields: {event.action: login, event.outcome: failure, user.name: carol}
  - line: '{"userIdentity":{"type":"AWSService","invokedBy":"config.amazonaws.com"},"eventTime":"2026-12-01T10:00:04Z","eventSource":"s3.amazonaws.com","eventName":"GetBucketAcl","sourceIPAddress":"AWS Internal","requestParameters":{"bucketName": "logs"}}'
    fields:
      {event.category: api, event.action: api_call, event.outcome: success, user.name: '', source.ip: '',
       labels.automatic: 'true', labels.sourceIPAddress: AWS Internal, labels.requestParameters: '{"bucketName":"logs"}'}
  - line: '{"userIdentity":{"type":"IAMUser","userName":"HIDDEN_DUE_TO_SECURITY_REASONS"},"eventSource":"signin.amazonaws.com","eventName":"ConsoleLogin","errorMessage":"No username found in supplied account"}'
    fields: {event.outcome: failure, user.name: '', tags: ''}
  - line: '{"userIdentity":{"type":"IAMUser","userName":"bob"},"eventSource":"signin.amazonaws.com","eventName":"ConsoleLogin","errorMessage":"Access denied by a policy"}'
    fields: {event.outcome: failure, tags: same_attempt}
