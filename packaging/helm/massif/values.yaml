# See docs/operate/kubernetes.md. Objects are named after node IDs, so give each domain its own namespace.
image:
  repository: localhost/massif # Build it from packaging/Dockerfile, and push it to your registry.
  tag: "" # Default: the chart's appVersion.
  digest: "" # Such as sha256:..., which takes precedence over the tag.
  pullPolicy: IfNotPresent
  pullSecrets: []

commonLabels: {} # For all objects and pods. They never enter a selector.
userId: 5514 # Of all pods but the agents'.
groupId: 5514 # Also owns the volumes and may read the keys, so no other user may belong to it.

# "massif domain kubernetes" writes these three.
domain: massif
faults: 1
nodes: {}
#  core1:
#    role: core            # core, edge, relay, gateway or console
#    joinSecret: core1     # Join with the key "token" of this Secret, instead of using exported keys.
#    settings: ""          # With joinSecret: a node.yaml that replaces the one received.

# Fails if a node's size limits exceed its claim, or if its settings name a file or store that its pod lacks.
checkSettings: true

# A node's own values override those of its role, which override these.
defaults:
  storage: 1Gi
  storageClass: ""
  # The memory limits are far above normal use, because a flood hits all cores at once and must not kill them. .NET uses three quarters
  # of a limit for its heap; keep that above the bound that the node logs at its start.
  resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 6Gi}}
  service: {} # Added to the Service's spec, such as {type: LoadBalancer, externalTrafficPolicy: Local}.
  serviceAnnotations: {}
  # For a console, which must listen on port 443, or an edge's HTTP input. The controller must use HTTPS where the node does.
  ingress: {} # {host: NAME, port: PORT, className: "", tlsSecret: "", annotations: {}}
  podLabels: {}
  podAnnotations: {}
  nodeSelector: {}
  affinity: {} # Its podAntiAffinity is added to the chart's.
  tolerations: []
  priorityClassName: ""
  env: []
  volumes: []
  volumeMounts: []
  watchPods: false # Lets an edge's kubernetes input list and watch all pods.
  # For an AWS role. IRSA needs the annotation eks.amazonaws.com/role-arn, EKS Pod Identity only the name.
  serviceAccount: {name: "", create: true, annotations: {}}
  secretFiles: [key.pem]
  ports: []
roles:
  core:
    storage: 30Gi
    resources: {requests: {cpu: 250m, memory: 1Gi}, limits: {memory: 16Gi}}
    ports: [{port: 7400, bus: true}, {port: 7500}]
  edge:
    storage: 12Gi
    ports: [{port: 5514}, {port: 5514, protocol: UDP}, {port: 2515}]
  relay:
    ports: [{port: 7400, bus: true}]
  gateway:
    storage: 10Gi
  console:
    ports: [{port: 7700}]

# What the cores need to reach the cold store.
cold:
  credentialsSecret: "" # For a bucket, unless the cores have a role: a Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
  volume: {} # For a directory that all cores share, such as {persistentVolumeClaim: {claimName: cold}}.
  path: /cold # Where that volume is mounted.
  keySecret: "" # Only if node.yaml names a key_file: a Secret whose keys become the files in /etc/massif.

# A CronJob that runs "massif domain backup". The restore shares these values.
backup:
  enabled: false
  schedule: "17 * * * *"
  operatorSecret: "" # A Secret with the files of an administrator's directory, clients/ID.
  volume: {} # Storage that outlasts the cluster, such as {nfs: {server: NAME, path: /massif}}.
  directory: main # The backup's directory on that volume.
  recipients: [] # age public keys. Without any, only the evidence key and the cold keys are encrypted, for operatorSecret.
  args: [] # Further options, such as [--keep-days, "400"].
  serviceAccount: {name: "", create: true, annotations: {}} # For a role that may read the cold store.
  timeoutSeconds: 21600 # A run that hangs would suppress all later ones. The next one continues where it was stopped.
  resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 2Gi}}

# A Job that runs "massif domain restore". While this is enabled, cores with empty volumes wait for it, and backups pause.
restore:
  enabled: false
  identitySecret: "" # For an encrypted backup: a Secret whose key "identity" is the file of age-keygen.
  args: [] # Further options, such as [--skip-damaged].

# No two cores share a value of this node label. Use topology.kubernetes.io/zone if you have a zone for each core, or "" for a trial.
failureDomain: kubernetes.io/hostname

# How long an upgrade may take to restart all cores.
rolloutSeconds: 1800

# Who may connect, as lists of NetworkPolicy peers. An empty list allows every address, also outside the cluster.
networkPolicy:
  enabled: true
  peers: [{podSelector: {}}] # The bus.
  clients: [{namespaceSelector: {}}] # Enrolled agents (port 2515), the cores' API, gateways and consoles.
  senders: [{podSelector: {}}] # The edges' other inputs. A sender of plain syslog can claim any host name.
  monitors: [{namespaceSelector: {}}] # Health and metrics, which have no authentication.

monitor:
  port: 9514
  podMonitor: false # Needs the Prometheus Operator.
  labels: {}

# The agent reads the host's files as root, which the restricted level forbids. Install it as a release in a separate namespace.
agent:
  enabled: false
  joinSecret: "" # The key "token" of this Secret is from "massif agent invite".
  settings: # agent.yaml. OWN_PODS becomes a pattern for the agents, whose last lines would be reported as lost in each upgrade.
    send_to: edge1.massif.svc.cluster.local:2515
    inputs:
      kubernetes: [{name: pods, directory: /var/log/pods, exclude: ["OWN_PODS"]}]
  seLinuxOptions: {} # Where SELinux enforces: {type: spc_t}.
  resources: {requests: {cpu: 50m, memory: 128Mi}, limits: {memory: 6Gi}}
  podLabels: {}
  podAnnotations: {}
  nodeSelector: {}
  affinity: {}
  tolerations: [{operator: Exists}]
  priorityClassName: ""
  env: []
  volumes: []
  volumeMounts: []
