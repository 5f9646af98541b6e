{{- if .Values.monitoring.enabled }}
{{- $name := include "tapdb.name" . }}
{{- $metadata := include "tapdb.metadata" (dict "top" . "labels" (omit (.Values.monitoring.labels | default dict) "app.kubernetes.io/name" "app.kubernetes.io/instance")) -}}
# A service monitor takes the user's name only from a secret.
apiVersion: v1
kind: Secret
metadata: {{- include "tapdb.metadata" (dict "top" . "suffix" "-metrics") | nindent 2 }}
data:
  user: {{ b64enc "tapdb-metrics" }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {{- $metadata | nindent 2 }}
spec:
  selector:
    matchLabels: {{- include "tapdb.releaseLabels" . | nindent 6 }}
  endpoints:
    - port: web
      path: /metrics
      interval: {{ .Values.monitoring.interval }}
      basicAuth:
        username: {name: {{ $name }}-metrics, key: user}
        password: {name: {{ include "tapdb.authSecret" . }}, key: metrics-password}
      {{- if ne .Values.tls.mode "disabled" }}
      scheme: https
      tlsConfig:
        # Prometheus connects to addresses, and all members have the same certificate
        serverName: {{ $name }}-0.{{ include "tapdb.domain" . }}
        ca:
          secret: {name: {{ include "tapdb.caSecret" . }}, key: ca.crt}
      {{- end }}
      relabelings:
        # a member's series go on when its address changes
        - {action: replace, sourceLabels: [__meta_kubernetes_pod_name], targetLabel: instance}
{{- $file := .Files.Get "files/alerts.yaml"
      | replace `job="tapdb"` (printf "namespace=%q, job=%q" .Release.Namespace $name)
      | replace "26 * 3600" (printf "%d * 3600" (int .Values.backup.maxAgeHours))
      | fromYaml }}
{{- $rules := dict }}
{{- $repository := .Values.monitoring.repositoryUrl | default "" | trimSuffix "/" }}
{{- range (first $file.groups).rules }}
{{- if $repository }}
{{- $_ := set .annotations "runbook_url" (printf "%s/%s" $repository .annotations.runbook_url) }}
{{- end }}
{{- $rules = set $rules .alert . }}
{{- end }}
{{- range uniq .Values.monitoring.disabledAlerts }}
{{- if not (hasKey $rules .) }}
{{- fail (printf "monitoring.disabledAlerts: there is no alert %s" .) }}
{{- end }}
{{- $rules = omit $rules . }}
{{- end }}
{{- if not .Values.backup.enabled }}
{{- $rules = omit $rules "TapDBBackupMissing" }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {{- $metadata | nindent 2 }}
spec:
  groups:
    - name: tapdb
      rules:
        {{- range $rules }}
        {{- list . | toYaml | nindent 8 }}
        {{- end }}
{{- end }}
