{{- define "tapdb.setupScript" -}}
{{ .Files.Get "files/setup.js" }}
ensureUser('tapdb-backup', 'backup');
ensureUser('tapdb-metrics', 'clusterMonitor');
ensureMembers({{ include "tapdb.members" . | splitList "," | toJson }});
{{- end }}

{{- $name := include "tapdb.name" . }}
{{- $shell := `printf '%s\n' "$BACKUP_PASSWORD" "$METRICS_PASSWORD" | tapdb shell "$@"` }}
{{- $command := list "sh" "-c" $shell "setup" (include "tapdb.uri" .) "--quiet" "--username" .Values.auth.rootUser
      "--eval" (include "tapdb.setupScript" .) }}
{{- $passwords := dict "TAPDB_PASSWORD" "root-password" "BACKUP_PASSWORD" "backup-password" "METRICS_PASSWORD" "metrics-password" }}
{{- $pod := include "tapdb.jobPod" (dict "top" . "name" "setup" "command" $command "passwords" $passwords) -}}
# Not a hook: helm --wait would run that when all pods are ready, but a removed member may need it to return.
apiVersion: batch/v1
kind: Job
metadata:
  # a job runs once and cannot be changed, so each revision has its own
  name: {{ $name }}-setup-{{ print .Release.Revision $pod | sha256sum | trunc 8 }}
  {{- include "tapdb.metadata" . | nindent 2 }}
spec:
  backoffLimit: 20
  template: {{- $pod | nindent 4 }}
{{- /* the stateful set does not tell the number of members: it may have been scaled or deleted by hand */}}
{{- $listed := lookup "v1" "ConfigMap" .Release.Namespace $name | dig "data" "members" "" | splitList "," }}
{{- if gt (len $listed) (int .Values.replicas) }}
---
# Members leave the set before their pods end, or it could lose its majority.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-shrink
  {{- include "tapdb.metadata" . | nindent 2 }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 1
  activeDeadlineSeconds: 280
  template: {{- $pod | nindent 4 }}
{{- end }}
