{{- if .Values.backup.enabled }}
{{- $name := include "tapdb.name" . }}
{{- $claim := include "tapdb.backupClaim" . }}
{{- $command := list "tapdb" "backup" (include "tapdb.uri" .) "--username=tapdb-backup" "--dir=/backup/set"
      (printf "--keep=%d" (int .Values.backup.keep)) }}
{{- $passwords := dict "TAPDB_PASSWORD" "backup-password" }}
{{- $pod := include "tapdb.jobPod" (dict "top" . "name" "backup" "command" $command "passwords" $passwords "claim" $claim) -}}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-backup
  {{- include "tapdb.metadata" . | nindent 2 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  timeZone: {{ quote .Values.backup.timeZone }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      template: {{- $pod | nindent 8 }}
{{- $phase := lookup "v1" "PersistentVolumeClaim" .Release.Namespace $claim | dig "status" "phase" "" }}
{{- if or .Release.IsInstall (ne $phase "Bound") }}
---
# The first backup runs at once: many storage classes bind a claim only for a pod, and helm --wait waits for that.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-first-backup-{{ sha256sum $pod | trunc 8 }}
  {{- include "tapdb.metadata" . | nindent 2 }}
spec:
  # it fails until the setup has created its user
  backoffLimit: 20
  template: {{- $pod | nindent 4 }}
{{- end }}
{{- if not .Values.backup.existingClaim }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $claim }}
  {{- include "tapdb.metadata" . | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
spec: {{- include "tapdb.claim" .Values.backup.storage | nindent 2 }}
{{- end }}
{{- end }}
