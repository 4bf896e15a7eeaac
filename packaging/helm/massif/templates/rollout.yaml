{{- $cores := list }}
{{- $pods := list }}
{{- range $id, $node := .Values.nodes }}
{{- if eq $node.role "core" }}{{ $cores = append $cores $id }}{{ $pods = append $pods (print $id "-0") }}{{ end }}
{{- end }}
{{- if $cores }}
{{- $name := print .Release.Name "-rollout" }}
# Not maxUnavailable, which overlooks a StatefulSet while it has no pod.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: {{ .Release.Name }}-cores}
spec:
  minAvailable: {{ sub (len $cores) (max 1 .Values.faults) | max 0 }}
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: { {{- include "massif.labels" (list . "core") -}} }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{ $name }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: {{ $name }}}
rules:
  - {apiGroups: [apps], resources: [statefulsets], verbs: [get], resourceNames: {{ toJson $cores }}}
  - {apiGroups: [""], resources: [pods], verbs: [get], resourceNames: {{ toJson $pods }}}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create], resourceNames: {{ toJson $pods }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: {{ $name }}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects: [{kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }}}]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  annotations: {helm.sh/hook: "post-upgrade,post-rollback", helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"}
spec:
  activeDeadlineSeconds: {{ int .Values.rolloutSeconds }}
  template:
    metadata: {labels: { {{- include "massif.labels" (list . "rollout") -}} }}
    spec:
      {{- include "massif.pod" (list . .Values.defaults) | nindent 6 }}
      {{- include "massif.restricted" . | nindent 6 }}
      serviceAccountName: {{ $name }}
      restartPolicy: Never
      containers:
        - name: rollout
          {{- include "massif.container" . | nindent 10 }}
          args: {{ concat (list "domain" "rollout") $cores | toJson }}
          resources: {{ toJson .Values.defaults.resources }}
{{- end }}
