{{- $needed := .Values.agent.enabled }}
{{- $accounts := list (print .Release.Name "-pods") }}
{{- range include "massif.nodes" . | fromYaml }}
{{- $needed = or $needed .watchPods }}
{{- if and .watchPods (.serviceAccount).name }}{{ $accounts = append $accounts .serviceAccount.name }}{{ end }}
{{- end }}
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
subjects:
  {{- range uniq $accounts }}
  - {kind: ServiceAccount, name: {{ quote . }}, namespace: {{ quote $.Release.Namespace }}}
  {{- end }}
{{- end }}
