{{- define "massif.agent" -}}
{{ include "massif.container" . }}
resources: {{ toJson .Values.agent.resources }}
env:
  - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
  - {name: MASSIF_AGENT_NAME, value: $(NODE_NAME)}
  - {name: MASSIF_MONITOR_LISTEN, value: "0.0.0.0:{{ .Values.monitor.port }}"}
  {{- include "massif.items" .Values.agent.env | indent 2 }}
volumeMounts:
  - {name: settings, mountPath: /agent}
  - {name: logs, mountPath: /var/log/pods, readOnly: true}
  - {name: data, mountPath: /data}
  - {name: tmp, mountPath: /tmp}
  {{- include "massif.items" .Values.agent.volumeMounts | indent 2 }}
{{- end }}
{{- if .Values.agent.enabled }}
{{- $agent := .Values.agent }}
{{- $name := print .Release.Name "-agent" }}
{{- $selector := printf "{%s}" (include "massif.labels" (list . "agent")) }}
{{- $labels := include "massif.allLabels" (list . $selector) }}
{{- $settings := merge (dict "data" "/data") $agent.settings | toYaml | replace "OWN_PODS" (printf "%s/%s-*" .Release.Namespace $name) }}
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ $name }}, labels: {{ $labels }}}
data: {agent.yaml: {{ toJson $settings }}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: {{ $name }}, labels: {{ $labels }}}
spec:
  selector: {matchLabels: {{ $selector }}}
  template:
    metadata:
      labels: {{ include "massif.allLabels" (list . $selector $agent) }}
      annotations: {{ merge (dict "massif/checksum" (sha256sum $settings)) $agent.podAnnotations | toJson }}
    spec:
      {{- include "massif.pod" (list . $agent) | nindent 6 }}
      affinity: {{ toJson $agent.affinity }}
      serviceAccountName: {{ .Release.Name }}-pods
      # The logs and the host directory belong to root.
      securityContext: {runAsUser: 0, runAsGroup: 0, seccompProfile: {type: RuntimeDefault}, seLinuxOptions: {{ toJson $agent.seLinuxOptions }}}
      {{- if $agent.joinSecret }}
      initContainers:
        - name: join
          command: [sh, -c, exec massif agent join - --config /agent/agent.yaml --data /data --if-absent </join/token]
          {{- include "massif.agent" . | nindent 10 }}
            - {name: join, mountPath: /join}
      {{- end }}
      containers:
        - name: massif
          args: [agent, -c, /agent/agent.yaml]
          ports: [{name: monitor, containerPort: {{ .Values.monitor.port }}}]
          {{- include "massif.probes" (dict "at" "port: monitor" "ready" "/readyz") | nindent 10 }}
          {{- include "massif.agent" . | nindent 10 }}
      volumes:
        - {name: settings, configMap: {name: {{ $name }}}}
        - {name: logs, hostPath: {path: /var/log/pods}}
        - {name: data, hostPath: {path: /var/lib/massif-pods/{{ .Release.Namespace }}/{{ .Release.Name }}, type: DirectoryOrCreate}}
        - {name: tmp, emptyDir: {}}
        {{- with $agent.joinSecret }}
        - {name: join, secret: {secretName: {{ quote . }}}}
        {{- end }}
        {{- include "massif.items" $agent.volumes | indent 8 }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: {{ $name }}, labels: {{ $labels }}}
spec:
  podSelector: {matchLabels: {{ $selector }}}
  policyTypes: [Ingress]
  ingress: [{ports: [{port: {{ .Values.monitor.port }}}], from: {{ toJson .Values.networkPolicy.monitors }}}]
{{- end }}
{{- end }}
