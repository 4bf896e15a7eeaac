{{- $cores := list }}
{{- $pods := list }}
{{- range $id, $node := .Values.nodes }}
{{- if eq $node.role "core" }}{{ $cores = append $cores $id }}{{ $pods = append $pods (print $id "-0") }}{{ end }}
{{- end }}
{{- if $cores }}
{{- $name := print .Release.Name "-rollout" }}
{{- $selector := printf "{%s}" (include "massif.labels" (list . "rollout")) }}
{{- $labels := include "massif.allLabels" (list . $selector) }}
# Not maxUnavailable, which overlooks a StatefulSet while it has no pod.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: {{ .Release.Name }}-cores, labels: {{ $labels }}}
spec:
  minAvailable: {{ sub (len $cores) (max 1 .Values.faults) | max 0 }}
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: { {{- include "massif.labels" (list . "core") -}} }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{ $name }}, labels: {{ $labels }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: {{ $name }}, labels: {{ $labels }}}
rules:
  - {apiGroups: [apps], resources: [statefulsets], verbs: [get], resourceNames: {{ toJson $cores }}}
  - {apiGroups: [""], resources: [pods], verbs: [get], resourceNames: {{ toJson $pods }}}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create], resourceNames: {{ toJson $pods }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: {{ $name }}, labels: {{ $labels }}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects: [{kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }}}]
{{- /* It would wait for cores that wait for the restore. */}}
{{- if not .Values.restore.enabled }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
  annotations: {helm.sh/hook: "post-upgrade,post-rollback", helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"}
spec:
  activeDeadlineSeconds: {{ int .Values.rolloutSeconds }}
  template:
    metadata:
      labels: {{ include "massif.allLabels" (list . $selector .Values.defaults) }}
      annotations: {{ toJson .Values.defaults.podAnnotations }}
    spec:
      {{- include "massif.pod" (list . .Values.defaults) | nindent 6 }}
      {{- include "massif.restricted" . | nindent 6 }}
      affinity: {{ toJson .Values.defaults.affinity }}
      serviceAccountName: {{ $name }}
      restartPolicy: Never
      containers:
        - name: rollout
          {{- include "massif.container" . | nindent 10 }}
          args: {{ concat (list "domain" "rollout") $cores | toJson }}
          resources: {{ toJson .Values.defaults.resources }}
{{- end }}
{{- end }}
