{{/* The nodes, each with the values of its role and the defaults. */}}
{{- define "massif.nodes" -}}
{{- $nodes := dict }}
{{- range $id, $own := .Values.nodes }}
{{- $_ := set $nodes $id (mergeOverwrite (deepCopy $.Values.defaults) (deepCopy (get $.Values.roles $own.role)) $own) }}
{{- end }}
{{- toYaml $nodes }}
{{- end }}

{{/* Takes the root and a role. */}}
{{- define "massif.labels" -}}
app.kubernetes.io/name: massif, app.kubernetes.io/instance: {{ quote (first .).Release.Name }}, app.kubernetes.io/component: {{ last . }}
{{- end }}

{{- define "massif.container" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
{{- end }}

{{- define "massif.restricted" -}}
securityContext:
  runAsNonRoot: true
  runAsUser: 5514
  runAsGroup: 5514
  fsGroup: 5514
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- end }}

{{/* Takes the root and the values of a pod. */}}
{{- define "massif.pod" -}}
enableServiceLinks: false
terminationGracePeriodSeconds: 60
imagePullSecrets: {{ toJson (first .).Values.image.pullSecrets }}
{{ pick (last .) "nodeSelector" "tolerations" "priorityClassName" | toYaml }}
{{- end }}

{{/* A start replays the journal, and overload hits all cores at once, so the probes that kill are slow to do so. */}}
{{- define "massif.probes" -}}
startupProbe: {httpGet: {path: /healthz, {{ .at }}}, periodSeconds: 3, timeoutSeconds: 5, failureThreshold: 1200}
livenessProbe: {httpGet: {path: /healthz, {{ .at }}}, periodSeconds: 30, timeoutSeconds: 10, failureThreshold: 10}
readinessProbe: {httpGet: {path: {{ quote .ready }}, {{ .at }}}, periodSeconds: 5, timeoutSeconds: 5}
{{- end }}

{{- define "massif.items" -}}
{{- range . }}
- {{ toJson . }}
{{- end }}
{{- end }}
