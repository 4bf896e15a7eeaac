{{- /* Takes a dictionary with root, command and optionally identitySecret. */}}
{{- define "massif.backupPod" -}}
{{- $values := .root.Values }}
{{- $cold := include "massif.cold" .root | fromYaml -}}
metadata:
  labels: {{ include "massif.allLabels" (list .root (printf "{%s}" (include "massif.labels" (list .root "backup"))) $values.defaults) }}
  annotations: {{ toJson $values.defaults.podAnnotations }}
spec:
  {{- include "massif.pod" (list .root $values.defaults) | nindent 2 }}
  {{- include "massif.restricted" .root | nindent 2 }}
  affinity: {{ toJson $values.defaults.affinity }}
  automountServiceAccountToken: false
  serviceAccountName: {{ ($values.backup.serviceAccount).name | default "default" | quote }}
  restartPolicy: Never
  containers:
    - name: massif
      {{- include "massif.container" .root | nindent 6 }}
      command: {{ toJson .command }}
      resources: {{ toJson $values.backup.resources }}
      env: [{name: MASSIF_KEY_GROUP, value: "{{ int $values.groupId }}"}]
      envFrom: {{ $cold.envFrom | default list | toJson }}
      volumeMounts:
        - {name: operator, mountPath: /operator, readOnly: true}
        - {name: backup, mountPath: /backup}
        - {name: tmp, mountPath: /tmp}
        {{- include "massif.items" $cold.volumeMounts | indent 8 }}
        {{- if .identitySecret }}
        - {name: identity, mountPath: /identity, readOnly: true}
        {{- end }}
  volumes:
    - {name: operator, secret: {secretName: {{ quote $values.backup.operatorSecret }}, defaultMode: 288}}
    - {{ merge (dict "name" "backup") $values.backup.volume | toJson }}
    - {name: tmp, emptyDir: {}}
    {{- include "massif.items" $cold.volumes | indent 4 }}
    {{- with .identitySecret }}
    - {name: identity, secret: {secretName: {{ quote . }}, defaultMode: 288}}
    {{- end }}
{{- end }}

{{- /* A restore writes to its directory, and a repeated one needs those files. The key stays in the Secret. */}}
{{- define "massif.restoreScript" -}}
set -eu
mkdir -p "$0"
[ -e "$0/restore.pending" ] || rm -f "$0/ca.pem" "$0/domain.yaml" # They are from an earlier restore, such as a drill.
ln -sf /operator/key.pem /operator/cert.pem "$0"
for name in ca.pem domain.yaml; do [ -e "$0/$name" ] || { cat "/operator/$name" >"$0/new"; mv "$0/new" "$0/$name"; }; done
echo 0 >/tmp/status
{ massif domain restore "$@" --yes --domain "$0" || echo $? >/tmp/status; } | tee /tmp/output
if grep -q 'the restore is incomplete' /tmp/output; then exit 3; fi
exit "$(cat /tmp/status)"
{{- end }}

{{- $backup := .Values.backup }}
{{- $labels := include "massif.allLabels" (list . (printf "{%s}" (include "massif.labels" (list . "backup")))) }}
{{- $directory := print "/backup/" $backup.directory }}
{{- if and (or $backup.enabled .Values.restore.enabled) (not (and $backup.operatorSecret $backup.volume)) }}
{{- fail "backup and restore need backup.operatorSecret and backup.volume" }}
{{- end }}

{{- if $backup.enabled }}
{{- $command := list "massif" "domain" "backup" $directory "--domain" "/operator" }}
{{- range $backup.recipients }}{{ $command = concat $command (list "--recipient" .) }}{{ end }}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: {{ .Release.Name }}-backup, labels: {{ $labels }}}
spec:
  schedule: {{ quote $backup.schedule }}
  concurrencyPolicy: Forbid
  suspend: {{ .Values.restore.enabled }}
  jobTemplate:
    metadata: {labels: {{ $labels }}}
    spec:
      backoffLimit: 0 # The next run continues this one.
      activeDeadlineSeconds: {{ int $backup.timeoutSeconds }}
      template:
        {{- include "massif.backupPod" (dict "root" . "command" (concat $command $backup.args)) | nindent 8 }}
{{- end }}

{{- with .Values.restore }}
{{- if .enabled }}
{{- $command := list "sh" "-c" (include "massif.restoreScript" $) (print $directory ".restore") $directory }}
{{- if .identitySecret }}{{ $command = concat $command (list "--identity" "/identity/identity") }}{{ end }}
---
# Beside a core's node.yaml, this file keeps it from founding a new, empty domain.
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ $.Release.Name }}-restore, labels: {{ $labels }}}
data: {restored: ""}
---
apiVersion: batch/v1
kind: Job
metadata: {name: {{ $.Release.Name }}-restore, labels: {{ $labels }}}
spec:
  backoffLimit: 6 # It fails until the cores run, and each attempt continues the one before.
  # No further attempt helps with invalid options (2), a restore that has ended with a gap (3), or a proposal (6).
  podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [2, 3, 6]}}]}
  template:
    {{- include "massif.backupPod" (dict "root" $ "command" (concat $command .args) "identitySecret" .identitySecret) | nindent 4 }}
{{- end }}
{{- end }}
