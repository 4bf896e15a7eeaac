{{- $needed := .Values.agent.enabled }}
{{- range include "massif.nodes" . | fromYaml }}{{ $needed = or $needed .watchPods }}{{ end }}
{{- if $needed }}
{{- $name := printf "massif:%s:%s" .Release.Namespace .Release.Name | quote }}
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{ .Release.Name }}-pods, labels: {{ toJson .Values.commonLabels }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: {{ $name }}, labels: {{ toJson .Values.commonLabels }}}
rules: [{apiGroups: [""], resources: [pods], verbs: [list, watch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: {{ $name }}, labels: {{ toJson .Values.commonLabels }}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $name }}}
subjects: [{kind: ServiceAccount, name: {{ .Release.Name }}-pods, namespace: {{ quote .Release.Namespace }}}]
{{- end }}
