# See docs/operate/kubernetes.md. Objects are named after node IDs, so give each domain its own namespace.
image:
  repository: localhost/massif # Build it from packaging/Dockerfile, and push it to your registry.
  tag: "" # Default: the chart's appVersion.
  pullPolicy: IfNotPresent
  pullSecrets: []

# "massif domain kubernetes" writes these three.
domain: massif
faults: 1
nodes: {}
#  core1:
#    role: core            # core, edge, relay, gateway or console
#    joinSecret: core1     # Join with the key "token" of this Secret, instead of using exported keys.
#    settings: ""          # With joinSecret: a node.yaml that replaces the one received.

# A node's own values override those of its role, which override these.
defaults:
  storage: 1Gi
  storageClass: ""
  resources: {requests: {cpu: 100m, memory: 256Mi}}
  service: {} # Added to the Service's spec, such as {type: LoadBalancer, externalTrafficPolicy: Local}.
  serviceAnnotations: {}
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""
  env: []
  volumes: []
  volumeMounts: []
  watchPods: false # Lets an edge's kubernetes input list and watch all pods.
  secretFiles: [key.pem]
  ports: []
roles:
  core:
    storage: 30Gi
    resources: {requests: {cpu: 250m, memory: 1Gi}}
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
  resources: {requests: {cpu: 50m, memory: 128Mi}}
  podAnnotations: {}
  nodeSelector: {}
  tolerations: [{operator: Exists}]
  priorityClassName: ""
  env: []
  volumes: []
  volumeMounts: []
