{{- if .Values.monitor.podMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {name: {{ quote .Release.Name }}, labels: {{ merge dict .Values.monitor.labels .Values.commonLabels | toJson }}}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: massif, app.kubernetes.io/instance: {{ quote .Release.Name }}}}
  podMetricsEndpoints:
    - port: monitor
      # The labels that the shipped alerts and dashboard rely on.
      relabelings:
        - {targetLabel: job, replacement: massif}
        - {targetLabel: domain, replacement: {{ quote .Values.domain }}}
        - {targetLabel: role, sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_component]}
        - {targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_node_name]}
        - {targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_label_massif_id], regex: (.+)}
{{- end }}
