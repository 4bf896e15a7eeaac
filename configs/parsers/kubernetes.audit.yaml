# The audit log of the Kubernetes API server (audit.k8s.io/v1). The labels about workloads and roles need the bodies that the policy in
# docs/collect/cloud.md records. A patch names only what it changes, so roles and bindings are read from the response.
parser: kubernetes.audit
version: 4
dataset: kubernetes.audit
device: true
programs: [k8s-audit, kube-audit, kube-apiserver, kube-apiserver-audit, kubernetes]
contains: ['"auditID"', '"audit.k8s.io/']
set: {event.category: api, event.action: api_call}
tables:
  stage: # Another record follows when the request is complete.
    RequestReceived: {tags: same_attempt}
    ResponseStarted: {tags: same_attempt}
  status:
    '101': {event.outcome: success}
    '200': {event.outcome: success}
    '201': {event.outcome: success}
    '202': {event.outcome: success}
    '204': {event.outcome: success}
    '304': {event.outcome: success}
    '*': {event.outcome: failure}
  subresource:
    exec: {event.category: process, event.action: container_exec}
    attach: {event.category: process, event.action: container_exec}
  # The cluster's own components. Anybody with rights in kube-system can use its other accounts, so they are not listed.
  component:
    'system:apiserver': {labels.automatic: 'true'}
    'system:kube-controller-manager': {labels.automatic: 'true'}
    'system:kube-scheduler': {labels.automatic: 'true'}
    'system:kube-proxy': {labels.automatic: 'true'}
    'starts_with system:node:': {labels.automatic: 'true'}
    'starts_with eks:': {labels.automatic: 'true'}
    'aksService': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:certificate-controller': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:clusterrole-aggregation-controller': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:cronjob-controller': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:daemon-set-controller': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:deployment-controller': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:job-controller': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:namespace-controller': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:node-controller': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:pv-protection-controller': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:pvc-protection-controller': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:replicaset-controller': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:replication-controller': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:service-controller': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:service-account-controller': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:statefulset-controller': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:ttl-after-finished-controller': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:generic-garbage-collector': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:persistent-volume-binder': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:cloud-controller-manager': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:cluster-autoscaler': {labels.automatic: 'true'}
    'system:serviceaccount:kube-system:karpenter': {labels.automatic: 'true'}
messages:
  - pairs: json_paths
    has: [auditID | objectRef.resource, stage | verb]
    fields:
      requestReceivedTimestamp | stageTimestamp | timestamp: '@timestamp iso'
      verb: event.code
      stage: labels.stage, table stage
      responseStatus.code: http.response.status_code, table status
      responseStatus.message | responseStatus.reason: event.reason
      user.username: user.name, table component
      user.uid: user.id
      impersonatedUser.username: destination.user.name
      sourceIPs[last]: source.ip # The others come from headers that the client can set.
      userAgent: user_agent.original
      requestURI: url
      auditID: labels.auditID
      level: labels.level
      objectRef.apiGroup: labels.objectRef.apiGroup
      objectRef.resource: labels.objectRef.resource
      objectRef.subresource: labels.objectRef.subresource, table subresource
      objectRef.namespace: labels.objectRef.namespace
      objectRef.name | requestObject.metadata.name | requestObject.metadata.generateName: labels.objectRef.name
      annotations.authorization.k8s.io/decision: labels.decision
      responseObject.roleRef.name | requestObject.roleRef.name: labels.role
      requestObject.spec.containers.securityContext[privileged=true].privileged | requestObject.spec.initContainers.securityContext[privileged=true].privileged | requestObject.spec.template.spec.containers.securityContext[privileged=true].privileged | requestObject.spec.template.spec.initContainers.securityContext[privileged=true].privileged | requestObject.spec.jobTemplate.spec.template.spec.containers.securityContext[privileged=true].privileged | requestObject.spec.jobTemplate.spec.template.spec.initContainers.securityContext[privileged=true].privileged | requestObject.spec.ephemeralContainers.securityContext[privileged=true].privileged: labels.privileged
      requestObject.spec.hostPID | requestObject.spec.template.spec.hostPID | requestObject.spec.jobTemplate.spec.template.spec.hostPID: labels.hostPID
      requestObject.spec.hostNetwork | requestObject.spec.template.spec.hostNetwork | requestObject.spec.jobTemplate.spec.template.spec.hostNetwork: labels.hostNetwork
      requestObject.spec.containers.image | requestObject.spec.template.spec.containers.image | requestObject.spec.jobTemplate.spec.template.spec.containers.image: container.image.name
      requestObject.spec.containers[].securityContext.capabilities.add: labels.capabilities
      requestObject.spec.volumes[].hostPath.path | requestObject.spec.template.spec.volumes[].hostPath.path | requestObject.spec.jobTemplate.spec.template.spec.volumes[].hostPath.path: labels.hostPath
      requestObject.spec.volumes{} | requestObject.spec.template.spec.volumes{} | requestObject.spec.jobTemplate.spec.template.spec.volumes{} | requestObject[kind=PersistentVolume].spec{}: labels.volumes
      requestObject.spec.type: labels.service_type
      requestObject.spec.signerName: labels.signerName
      responseObject.rules{} | requestObject.rules{}: labels.rules
      user.groups[]: labels.user.groups
      responseObject.subjects[].name | requestObject.subjects[].name: labels.subject
      responseObject.subjects{} | requestObject.subjects{}: labels.subjects
      requestObject{}: labels.request # Last, because it can use up the space for labels.
examples:
  - line: '{"kind":"Event","apiVersion":"audit.k8s.io/v1","level":"Metadata","auditID":"a-1","stage":"ResponseStarted","requestURI":"/api/v1/namespaces/shop/pods/web-0/exec?command=%2Fbin%2Fsh&stdin=true","verb":"create","user":{"username":"alice","groups":["dev","system:authenticated"]},"sourceIPs":["198.51.100.66","203.0.113.9"],"userAgent":"kubectl/v1.33.0","objectRef":{"resource":"pods","namespace":"shop","name":"web-0","apiVersion":"v1","subresource":"exec"},"responseStatus":{"metadata":{},"code":101},"requestReceivedTimestamp":"2026-12-01T10:00:00.123456Z","stageTimestamp":"2026-12-01T10:00:00.200000Z","annotations":{"authorization.k8s.io/decision":"allow"}}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.123456000Z', event.action: container_exec, event.outcome: success, event.code: create, user.name: alice,
       source.ip: 203.0.113.9, user_agent.original: kubectl/v1.33.0, url.path: /api/v1/namespaces/shop/pods/web-0/exec, tags: same_attempt,
       labels.objectRef.name: web-0, labels.decision: allow, labels.user.groups__2: 'system:authenticated'}
  - line: '{"kind":"Event","level":"Request","auditID":"a-2","stage":"ResponseComplete","verb":"create","user":{"username":"bob"},"sourceIPs":["192.0.2.7"],"objectRef":{"resource":"pods","namespace":"shop"},"responseStatus":{"status":"Failure","reason":"Forbidden","code":403},"requestObject":{"metadata":{"name":"tool"},"spec":{"volumes":[{"name":"a","emptyDir":{}},{"name":"b","hostPath":{"path":"/"}}],"containers":[{"image":"app","securityContext":{"privileged":false}},{"image":"tool","securityContext":{"privileged":true}}]}},"requestReceivedTimestamp":"2026-12-01T10:00:01.000000Z"}'
    fields:
      {event.action: api_call, event.outcome: failure, event.reason: Forbidden, http.response.status_code: 403, tags: '', labels.hostPath: /,
       labels.privileged: 'true', labels.objectRef.name: tool}
  - line: '{"apiVersion":"audit.k8s.io/v1","verb":"create","objectRef":{"resource":"clusterroles"},"requestObject":{"rules":[{"verbs":["*"]}]}}'
    fields: {event.code: create, labels.rules: '[{"verbs":["*"]}]'}
