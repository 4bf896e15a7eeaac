# Sigma log sources of cloud and SaaS services, in the form of fields.yaml. SigmaHQ writes several of them against the columns of another
# product or the wording of a guide, so some steps also translate values to those that the provider logs.
name: Massif cloud
priority: 60
transformations:
  - type: set_custom_attribute
    attribute: key
    value: 'user.name?, source.ip?'
    rule_cond_op: or
    rule_conditions:
      - {type: logsource, product: aws}
      - {type: logsource, product: azure}
      - {type: logsource, product: cisco, service: duo}
      - {type: logsource, product: gcp}
      - {type: logsource, product: github}
      - {type: logsource, product: kubernetes}
      - {type: logsource, product: m365}
      - {type: logsource, product: okta}

  # AWS. All other CloudTrail fields are labels with their own names.
  - type: nest
    rule_conditions: [{type: logsource, product: aws, service: cloudtrail}]
    items:
      - type: add_condition
        conditions: {event.dataset: aws.cloudtrail}
      - type: field_name_mapping
        mapping:
          eventName: event.code
          eventSource: service.name
          eventTime: '@timestamp'
          userAgent: user_agent.original
          requestParameters.containerDefinitions.command: labels.requestParameters # A list in a list
          src_ip: source.ip
          status: event.outcome

  # Azure activity log. Devices are objects of the directory, so their rules belong to the audit log.
  - type: change_logsource
    product: azure
    service: auditlogs
    rule_conditions:
      - {type: logsource, product: azure, service: activitylogs}
      - {type: contains_detection_item, field: properties.message, value: Delete device}
  - type: nest
    rule_conditions: [{type: logsource, product: azure, service: activitylogs}]
    items:
      - type: add_condition
        conditions: {event.dataset: azure.activity}
      - type: map_string # The provider is the first part of the operation.
        mapping: {Microsoft.ADHybridHealthService: 'Microsoft.ADHybridHealthService/*'}
        field_name_conditions: [{type: include_fields, fields: [ResourceProviderValue]}]
      - type: field_name_mapping
        mapping:
          operationName: event.code
          OperationName: event.code
          OperationNameValue: event.code
          properties.message: event.code
          category: labels.category
          CategoryValue: labels.category
          ResourceId: labels.resourceId
          ResourceProviderValue: event.code
          resultType: labels.result
          ActivityStatusValue: labels.result
          caller: user.name
          Caller: user.name
          callerIpAddress: source.ip
          CallerIpAddress: source.ip

  # Entra ID audit log
  - type: nest
    rule_conditions: [{type: logsource, product: azure, service: auditlogs}]
    items:
      - type: add_condition
        conditions: {event.dataset: azure.audit}
      - type: field_name_mapping
        mapping: {properties.message: labels.new_user_type}
        detection_item_conditions: [{type: match_string, pattern: '"displayName":"UserType".*"newValue":.*Member'}]
      - type: set_value
        value: '["Member"]'
        field_name_conditions: [{type: include_fields, fields: [labels.new_user_type]}]
      - type: add_condition
        conditions: {labels.targetResources|contains: AppAddress}
        rule_conditions:
          - {type: contains_detection_item, field: properties.message, value: Update Application Sucess- Property Name AppAddress}
      - type: field_name_mapping # No record is both activities. Such a rule needs a correlation, and is reported as having no source.
        mapping: {properties.message: two_activities_in_one_record}
        detection_item_conditions: [{type: match_value, value: '*Add user*'}]
        rule_conditions:
          - {type: contains_detection_item, field: properties.message, value: '*Add member to role*'}
      - type: field_name_mapping
        mapping:
          properties.message: event.code
          operationName: event.code
          OperationName: event.code
          activityDisplayName: event.code
          ActivityDisplayName: event.code
          activityType: event.code
          ActivityType: event.code
          Category: labels.category
          properties.category: labels.category
          loggedByService: service.name
          LoggedByService: service.name
          Result: labels.result
          properties.result: labels.result
          Status: [labels.result, event.reason]
          ResultReason: event.reason
          failure_status_reason: event.reason
          InitiatedBy: [user.name, labels.actor]
          Initiatied.By: user.name
          properties.initiatedBy: [user.name, labels.actor]
          TargetResources: labels.targetResources
          properties.targetResources: labels.targetResources
          targetResources.type:
            [labels.target_type, labels.target_type__2, labels.target_type__3,
             labels.target_type__4, labels.target_type__5]
          TargetResources.modifiedProperties: labels.targetResources
          TargetResources.modifiedProperties.newValue: labels.targetResources
          TargetResources.ModifiedProperties.NewValue: labels.targetResources
          TargetResources.ModifiedProperties.DisplayName:
            [labels.property, labels.property__2, labels.property__3,
             labels.property__4, labels.property__5]
          ConsentContext.IsAdminConsent: labels.admin_consent
          additionalDetails.additionalInfo: labels.additionalDetails
      - type: map_string
        field_name_conditions: [{type: include_fields, fields: [event.code]}]
        mapping:
          Add member from group: [Add member from group, Add member to group]
          Add eligible member (permanent): [Add eligible member (permanent), Add eligible member to role in PIM completed (permanent)]
          Add eligible member (eligible): [Add eligible member (eligible), Add eligible member to role in PIM completed (timebound)]
          Remove eligible member (permanent):
            [Remove eligible member (permanent), Remove eligible member from role in PIM completed (permanent)]
          Remove eligible member (eligible):
            [Remove eligible member (eligible), Remove eligible member from role in PIM completed (timebound)]
          Update Application Sucess- Property Name AppAddress: Update application
          Disable PIM Alert: [Disable PIM Alert, Deactivate PIM alert]
          Request Approved/Denied: ['*request approved (PIM activation)', '*request denied (PIM activation)']
          Assigns the caller to user access admin:
            [Assigns the caller to user access admin, 'User has elevated their access to User Access Administrator*']
          Update application – Certificates and secrets management: 'Update application – Certificates and secrets management*'
      - type: map_string
        field_name_conditions: [{type: exclude_fields, fields: [event.code]}]
        mapping:
          Administrative: [Administrative, AzureRBACRoleManagementElevateAccess]
          Service Principal: [Service Principal, ServicePrincipal]
          Sucess: success
          Microsoft.online.Security.userConsentBlockedForRiskyAppsExceptions: '*UserConsentBlockedForRiskyAppsException*'
      - type: map_string # The value is JSON within JSON.
        field_name_conditions: [{type: include_fields, fields: [labels.admin_consent]}]
        mapping: {'false': '*false*', 'true': '*true*'}

  # Entra ID sign-ins
  - type: nest
    rule_conditions: [{type: logsource, product: azure, service: signinlogs}]
    items:
      - type: add_condition
        conditions: {event.dataset: azure.signin}
      - type: drop_detection_item # The code determines the description, which rules paraphrase.
        rule_conditions: [{type: contains_field, field: ResultType}]
        field_name_conditions: [{type: include_fields, fields: [ResultDescription, Resultdescription]}]
      - type: map_string
        mapping: {Device Code: deviceCode, Other client: 'Other clients*', IMAP: 'IMAP*', SMTP: '*SMTP', MAPI: 'MAPI*'}
      - type: field_name_mapping
        mapping:
          resultType: event.code
          ResultType: event.code
          ResultDescription: event.reason
          Status: [labels.result, labels.status.additionalDetails]
          userAgent: user_agent.original
          UserAgent: user_agent.original
          UserPrincipalName: user.name
          callerIpAddress: source.ip
          IPAddress: source.ip
          location: labels.country
          Location: labels.country
          AppDisplayName: service.name
          AppId: labels.appId
          ClientApp: labels.clientAppUsed
          ClientAppUsed: labels.clientAppUsed
          AuthenticationProtocol: labels.authenticationProtocol
          AuthenticationRequirement: labels.authenticationRequirement
          ConditionalAccessStatus: labels.conditionalAccessStatus
          DeviceDetail.deviceId: labels.deviceDetail.deviceId
          DeviceDetail.isCompliant: labels.deviceDetail.isCompliant
          DeviceDetail.trusttype: labels.deviceDetail.trustType
          NetworkLocationDetails: labels.networkLocationDetails
          ResourceDisplayName: labels.resourceDisplayName
          RiskState: labels.riskState
          properties.message: labels.authenticationProtocol
      - type: field_name_prefix_mapping
        mapping: {properties.: labels.}

  # Entra ID Protection and Privileged Identity Management
  - type: nest
    rule_conditions: [{type: logsource, product: azure, service: riskdetection}]
    items:
      - type: add_condition
        conditions: {event.dataset: azure.risk, event.action: risk_detected}
      - type: field_name_mapping
        mapping: {riskEventType: event.code}
  - type: nest
    rule_conditions: [{type: logsource, product: azure, service: pim}]
    items:
      - type: add_condition
        conditions: {event.dataset: azure.risk, event.action: role_alert}
      - type: replace_string
        regex: '^(.+)Alert(?:Incident|Configuration)$'
        replacement: '#microsoft.graph.\1AlertIncident'
        field_name_conditions: [{type: include_fields, fields: [riskEventType]}]
      - type: field_name_mapping
        mapping: {riskEventType: event.code}

  # Microsoft 365. All other fields are labels with their own names.
  - type: nest
    rule_cond_op: or
    rule_conditions:
      - {type: logsource, product: m365, service: audit}
      - {type: logsource, product: m365, service: exchange}
      - {type: logsource, product: m365, service: threat_detection}
      - {type: logsource, product: m365, service: threat_management}
    items:
      - type: add_condition
        conditions: {event.dataset: m365.audit}
      - type: field_name_mapping
        mapping:
          Operation: event.code
          Workload: service.name
          UserId: [user.name, labels.UserId]
          UserKey: user.id
          OrganizationId: labels.account
          ClientIP: source.ip
          LogonError: event.reason
          eventSource: service.name
          eventName: [event.code, labels.Name] # An operation, or the name of an alert
          status: event.outcome
          Payload: message

  # Duo. All other fields are labels with their own names.
  - type: nest
    rule_conditions: [{type: logsource, product: cisco, service: duo}]
    items:
      - type: add_condition
        conditions: {event.dataset: duo}
      - type: field_name_mapping
        mapping: {event_type: event.code, action: event.code, reason: event.reason, result: labels.result, factor: labels.method}

  # Okta. All other fields are labels with their own names. Older rules write the names in lowercase.
  - type: nest
    rule_conditions: [{type: logsource, product: okta, service: okta}]
    items:
      - type: add_condition
        conditions: {event.dataset: okta.system}
      - type: field_name_mapping
        mapping:
          eventtype: eventType
          legacyeventtype: legacyEventType
          displaymessage: displayMessage
          actor.alternateid: actor.alternateId
          target.displayname: target.displayName
          securitycontext.isproxy: securityContext.isProxy
          debugcontext.debugdata.requesturi: debugContext.debugData.requestUri
      - type: field_name_mapping
        mapping:
          eventType: event.code
          outcome.reason: event.reason
          actor.alternateId: user.name
          actor.id: user.id
          client.ipAddress: source.ip
          client.userAgent.rawUserAgent: user_agent.original
          target.displayName:
            [labels.target.displayName, labels.target.displayName__2, labels.target.displayName__3,
             labels.target.displayName__4, labels.target.displayName__5]
          target.alternateId:
            [labels.target.alternateId, labels.target.alternateId__2, labels.target.alternateId__3,
             labels.target.alternateId__4, labels.target.alternateId__5]
          target.type:
            [labels.target.type, labels.target.type__2, labels.target.type__3,
             labels.target.type__4, labels.target.type__5]

  # Kubernetes
  - type: nest
    rule_conditions: [{type: logsource, product: kubernetes, service: audit}]
    items:
      - type: add_condition
        conditions: {event.dataset: kubernetes.audit}
      - type: field_name_mapping
        mapping: {responseStatus.code: labels.decision}
        detection_item_conditions: [{type: match_string, pattern: '(?i)^(allow|forbid)$'}]
      - type: map_string # Over WebSocket, which current clients use, exec has the verb get.
        mapping: {create: [create, get]}
        rule_conditions: [{type: contains_detection_item, field: objectRef.subresource, value: exec}]
      - type: field_name_mapping
        mapping:
          verb: event.code
          user.username: user.name
          user.groups:
            [labels.user.groups, labels.user.groups__2, labels.user.groups__3,
             labels.user.groups__4, labels.user.groups__5]
          sourceIPs: source.ip
          userAgent: user_agent.original
          requestURI: labels.url
          responseStatus.code: http.response.status_code
          apiGroup: labels.objectRef.apiGroup
          hostPath:
            [labels.hostPath, labels.hostPath__2, labels.hostPath__3,
             labels.hostPath__4, labels.hostPath__5]
          capabilities:
            [labels.capabilities, labels.capabilities__2, labels.capabilities__3,
             labels.capabilities__4, labels.capabilities__5]

  # Google Cloud and Google Workspace
  - type: nest
    rule_cond_op: or
    rule_conditions:
      - {type: logsource, product: gcp, service: gcp.audit}
      - {type: logsource, product: gcp, service: google_workspace.admin}
      - {type: logsource, product: gcp, service: google_workspace.login}
    items:
      - type: add_condition
        conditions: {event.dataset: gcp.audit}
        rule_conditions: [{type: logsource, service: gcp.audit}]
      - type: add_condition
        conditions: {event.dataset: [gcp.audit, google.workspace]}
        rule_cond_op: or
        rule_conditions: [{type: logsource, service: google_workspace.admin}, {type: logsource, service: google_workspace.login}]
      - type: field_name_prefix_mapping
        mapping: {data.protoPayload.: protoPayload.}
      - type: map_string
        mapping:
          cloudaudit.googleapis.com/activity: '*cloudaudit.googleapis.com/activity'
          cloudaudit.googleapis.com%2Factivity: '*cloudaudit.googleapis.com%2Factivity'
          compute.vpnTunnels.insert: '*compute.vpnTunnels.insert'
          compute.vpnTunnels.delete: '*compute.vpnTunnels.delete'
          projects.content.reidentify: [projects.content.reidentify, '*.DlpService.ReidentifyContent']
          'admissionregistration.k8s.io.v*': ['admissionregistration.k8s.io.v*', 'io.k8s.admissionregistration.v*']
          'io.k8s.api.batch.v*.Job': ['io.k8s.api.batch.v*.Job', 'io.k8s.batch.v*.jobs.create']
          'io.k8s.api.batch.v*.CronJob': ['io.k8s.api.batch.v*.CronJob', 'io.k8s.batch.v*.cronjobs.create']
          '*.serviceAccounts.create': ['*.serviceAccounts.create', '*.CreateServiceAccount']
          '*.serviceAccounts.delete': ['*.serviceAccounts.delete', '*.DeleteServiceAccount']
          '*.serviceAccounts.disable': ['*.serviceAccounts.disable', '*.DisableServiceAccount']
          '*.serviceAccounts.enable': ['*.serviceAccounts.enable', '*.EnableServiceAccount']
          '*.serviceAccounts.patch': ['*.serviceAccounts.patch', '*.PatchServiceAccount']
          '*.serviceAccounts.undelete': ['*.serviceAccounts.undelete', '*.UndeleteServiceAccount']
          '*.serviceAccounts.update': ['*.serviceAccounts.update', '*.UpdateServiceAccount']
      - type: field_name_mapping
        mapping:
          gcp.audit.method_name: event.code
          protoPayload.methodName: event.code
          protoPayload.serviceName: service.name
          protoPayload.Servicename: service.name
          eventService: service.name
          protoPayload.authenticationInfo.principalEmail: user.name
          protoPayload.requestMetadata.callerIp: source.ip
          protoPayload.requestMetadata.callerSuppliedUserAgent: user_agent.original
          protoPayload.logName: labels.logName
          protoPayload.resource.type: labels.resource.type
          protoPayload.resourceName: labels.resourceName
          protoPayload.authorizationInfo.granted: labels.granted
          protoPayload.authorizationInfo.permission:
            [labels.permission, labels.permission__2, labels.permission__3,
             labels.permission__4, labels.permission__5]
          protoPayload.metadata.event.eventName:
            [labels.eventName, labels.eventName__2, labels.eventName__3,
             labels.eventName__4, labels.eventName__5]
          eventName:
            [labels.eventName, labels.eventName__2, labels.eventName__3,
             labels.eventName__4, labels.eventName__5]

  # GitHub. All other fields are labels with their own names.
  - type: nest
    rule_conditions: [{type: logsource, product: github, service: audit}]
    items:
      - type: add_condition
        conditions: {event.dataset: github.audit}
      - type: field_name_mapping
        mapping:
          action: event.code
          actor: user.name
          actor_id: user.id
          actor_ip: source.ip
          user_agent: user_agent.original
          user: destination.user.name
          team: group.name
