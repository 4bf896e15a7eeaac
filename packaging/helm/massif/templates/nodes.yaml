{{- range $id, $node := include "massif.nodes" . | fromYaml }}
{{- $role := include "massif.labels" (list $ $node.role) }}
{{- $selector := printf "{%s, massif/id: %q}" $role $id }}
{{- $labels := include "massif.allLabels" (list $ $selector) }}
{{- $isCore := eq $node.role "core" }}
{{- $cold := ternary (include "massif.cold" $ | fromYaml) dict $isCore }}
{{- $usualAccount := ternary (print $.Release.Name "-pods") "default" $node.watchPods }}
{{- $lowestPort := 65535 }}
{{- range $node.ports }}{{ $lowestPort = min $lowestPort .port }}{{ end }}
{{- if and $node.settings (not $node.joinSecret) }}{{ fail (printf "nodes.%s.settings needs joinSecret" $id) }}{{ end }}
{{- if and $node.joinSecret (eq $node.role "console") }}{{ fail (printf "nodes.%s: a console cannot join by token" $id) }}{{ end }}
{{- with $node.ports }}
---
apiVersion: v1
kind: Service
metadata: {name: {{ quote $id }}, labels: {{ $labels }}, annotations: {{ toJson $node.serviceAnnotations }}}
spec:
  selector: {{ $selector }}
  # Nodes become ready only by reaching each other, and an unready edge still spools.
  publishNotReadyAddresses: true
  ports:
    {{- range . }}
    - {name: {{ .protocol | default "TCP" | lower }}-{{ .port }}, port: {{ .port }}, protocol: {{ .protocol | default "TCP" }}}
    {{- end }}
  {{- with $node.service }}{{ toYaml . | nindent 2 }}{{ end }}
{{- end }}
{{- with $node.files }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ $id }}-files, labels: {{ $labels }}}
data: {{ toJson . }}
{{- end }}
{{- with $node.settings }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ $id }}-settings, labels: {{ $labels }}}
data: {node.yaml: {{ toJson . }}}
{{- end }}
---
# One for each node, so that no pod and no machine receives another node's keys.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ quote $id }}, labels: {{ $labels }}}
spec:
  replicas: 1
  serviceName: {{ quote $id }}
  podManagementPolicy: Parallel # Otherwise an unready pod never receives the upgrade that repairs it.
  updateStrategy: {type: {{ ternary "OnDelete" "RollingUpdate" $isCore }}}
  selector: {matchLabels: {{ $selector }}}
  template:
    metadata:
      labels: {{ include "massif.allLabels" (list $ $selector $node) }}
      annotations: {{ merge (dict "massif/checksum" (print $node.checksum $node.settings | sha256sum)) $node.podAnnotations | toJson }}
    spec:
      {{- include "massif.pod" (list $ $node) | nindent 6 }}
      {{- include "massif.restricted" $ | nindent 6 }}
        {{- if lt (int $lowestPort) 1024 }}
        sysctls: [{name: net.ipv4.ip_unprivileged_port_start, value: "0"}]
        {{- end }}
      automountServiceAccountToken: {{ $node.watchPods }}
      serviceAccountName: {{ ($node.serviceAccount).name | default $usualAccount | quote }}
      affinity: {{ include "massif.affinity" (list $ $node) }}
      topologySpreadConstraints:
        {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
        - {topologyKey: {{ . }}, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: { {{- $role -}} }}}
        {{- end }}
      {{- if $node.joinSecret }}
      initContainers:
        - name: join
          {{- include "massif.container" $ | nindent 10 }}
          command: [sh, -c, exec massif join - /data/node --confirmed </join/token]
          env: [{name: MASSIF_KEY_GROUP, value: "{{ int $.Values.groupId }}"}]
          resources: {{ toJson $node.resources }}
          volumeMounts: [{name: data, mountPath: /data}, {name: tmp, mountPath: /tmp}, {name: join, mountPath: /join}]
      {{- end }}
      containers:
        - name: massif
          {{- include "massif.container" $ | nindent 10 }}
          {{- if eq $node.role "console" }}
          args: [console, -c, /node/console.yaml]
          {{- include "massif.probes" (dict "at" (print "scheme: HTTPS, port: " (first $node.ports).port) "ready" "/healthz") | nindent 10 }}
          {{- else }}
          args: [{{ $node.role }}, -c, {{ if $node.joinSecret }}/data{{ end }}/node/node.yaml, --hold]
          ports: [{name: monitor, containerPort: {{ $.Values.monitor.port }}}]
          {{- include "massif.probes" (dict "at" "port: monitor" "ready" (ternary "/readyz?voting" "/readyz" $isCore)) | nindent 10 }}
          {{- end }}
          resources: {{ toJson $node.resources }}
          env:
            - {name: MASSIF_KEY_GROUP, value: "{{ int $.Values.groupId }}"}
            - {name: MASSIF_MONITOR_LISTEN, value: "0.0.0.0:{{ $.Values.monitor.port }}"}
            {{- include "massif.items" $node.env | indent 12 }}
          {{- with $cold.envFrom }}
          envFrom: {{ toJson . }}
          {{- end }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            {{- if $node.settings }}
            - {name: settings, mountPath: /data/node/node.yaml, subPath: node.yaml}
            {{- else if not $node.joinSecret }}
            - {name: node, mountPath: /node, readOnly: true}
            {{- end }}
            {{- include "massif.items" (concat ($cold.volumeMounts | default list) $node.volumeMounts) | indent 12 }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- if $node.settings }}
        - {name: settings, configMap: {name: {{ $id }}-settings}}
        {{- end }}
        {{- if $node.joinSecret }}
        - {name: join, secret: {secretName: {{ quote $node.joinSecret }}}}
        {{- else }}
        - name: node
          projected:
            defaultMode: 288 # 0440
            sources:
              - configMap: {name: "{{ $id }}{{ if $node.files }}-files{{ end }}"}
              {{- if $isCore }}
              - configMap: {name: {{ $.Release.Name }}-restore, optional: true} # It exists during a restore.
              {{- end }}
              - secret:
                  name: {{ quote $id }}
                  items:
                    {{- range $node.secretFiles }}
                    - {key: {{ replace "/" "__" . | quote }}, path: {{ quote . }}}
                    {{- end }}
        {{- end }}
        {{- include "massif.items" (concat ($cold.volumes | default list) $node.volumes) | indent 8 }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ $node.storage }}}}
        {{- with $node.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
{{- if $.Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: {{ quote $id }}, labels: {{ $labels }}}
spec:
  podSelector: {matchLabels: {{ $selector }}}
  policyTypes: [Ingress]
  ingress:
    - {ports: [{port: {{ $.Values.monitor.port }}}], from: {{ toJson $.Values.networkPolicy.monitors }}}
    {{- range $node.ports }}
    {{- $users := ternary "senders" "clients" (and (eq $node.role "edge") (ne (int .port) 2515)) }}
    - {ports: [{{ omit . "bus" | toJson }}], from: {{ get $.Values.networkPolicy (ternary $users "peers" (not .bus)) | toJson }}}
    {{- if and $isCore (not .bus) (or $.Values.backup.enabled $.Values.restore.enabled) }}
    - {ports: [{port: {{ .port }}}], from: [{podSelector: {matchLabels: { {{- include "massif.labels" (list $ "backup") -}} }}}]}
    {{- end }}
    {{- end }}
{{- end }}
{{- end }}
