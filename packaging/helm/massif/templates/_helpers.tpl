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

{{/* Takes the root, the chart's own labels in flow style, and optionally the values of a pod. Selectors use only the chart's own. */}}
{{- define "massif.allLabels" -}}
{{- $pod := ternary (last .) dict (eq (len .) 3) }}
{{- merge (printf "labels: %s" (index . 1) | fromYaml).labels ($pod.podLabels | default dict) (first .).Values.commonLabels | toJson }}
{{- end }}

{{- define "massif.container" -}}
{{- $image := .Values.image }}
{{- $version := ternary (print "@" $image.digest) (print ":" ($image.tag | default .Chart.AppVersion)) (not (empty $image.digest)) -}}
image: {{ print $image.repository $version | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
{{- end }}

{{- define "massif.restricted" -}}
securityContext:
  runAsNonRoot: true
  runAsUser: {{ int .Values.userId }}
  runAsGroup: {{ int .Values.groupId }}
  fsGroup: {{ int .Values.groupId }}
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

{{/* Takes the root and the values of a node. Returns the user's affinity, with the terms that keep the nodes of a role apart. */}}
{{- define "massif.affinity" -}}
{{- $root := first . }}
{{- $node := last . }}
{{- $selector := printf "matchLabels: {%s}" (include "massif.labels" (list $root $node.role)) | fromYaml }}
{{- $affinity := deepCopy $node.affinity }}
{{- $apart := $affinity.podAntiAffinity | default dict }}
{{- /* The topology spread constraints ignore machines without a zone. */}}
{{- $preferred := dict "weight" 100 "podAffinityTerm" (dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $selector) }}
{{- $key := "preferredDuringSchedulingIgnoredDuringExecution" }}
{{- $_ := set $apart $key (append (get $apart $key | default list) $preferred) }}
{{- if and (eq $node.role "core") $root.Values.failureDomain }}
{{- $required := dict "topologyKey" $root.Values.failureDomain "labelSelector" $selector }}
{{- $key = "requiredDuringSchedulingIgnoredDuringExecution" }}
{{- $_ = set $apart $key (append (get $apart $key | default list) $required) }}
{{- end }}
{{- set $affinity "podAntiAffinity" $apart | toJson }}
{{- end }}

{{/* Takes the root. Returns the volumes, mounts and variables with which a pod reaches the cold store. */}}
{{- define "massif.cold" -}}
{{- $cold := .Values.cold }}
volumes:
  {{- with $cold.volume }}
  - {{ merge (dict "name" "cold") . | toJson }}
  {{- end }}
  {{- with $cold.keySecret }}
  - {name: cold-key, secret: {secretName: {{ quote . }}, defaultMode: 288}}
  {{- end }}
volumeMounts:
  {{- if $cold.volume }}
  - {name: cold, mountPath: {{ quote $cold.path }}}
  {{- end }}
  {{- if $cold.keySecret }}
  - {name: cold-key, mountPath: /etc/massif, readOnly: true}
  {{- end }}
envFrom:
  {{- with $cold.credentialsSecret }}
  - {secretRef: {name: {{ quote . }}}}
  {{- end }}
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
