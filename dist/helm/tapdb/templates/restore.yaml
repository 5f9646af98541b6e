{{- with .Values.restore.claim }}
{{- if lookup "v1" "ConfigMap" $.Release.Namespace (include "tapdb.name" $) }}
{{- fail "restore.claim is for helm template only: as part of a release, a rollback would repeat the restore" }}
{{- end }}
{{- $command := list "tapdb" "restore" "--dir=/backup/set" (include "tapdb.uri" $) "--username" $.Values.auth.rootUser }}
{{- $command = concat $command $.Values.restore.args }}
{{- $passwords := dict "TAPDB_PASSWORD" "root-password" -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "tapdb.name" $ }}-restore
  {{- include "tapdb.metadata" $ | nindent 2 }}
spec:
  backoffLimit: 0
  template:
    {{- include "tapdb.jobPod" (dict "top" $ "name" "restore" "command" $command "passwords" $passwords "claim" .) | nindent 4 }}
{{- end }}
