{{- $backup := .Values.backup }}
{{- $follows := ($backup.follow).enabled }}
{{- $drills := ($backup.drill).enabled }}
{{- if not $backup.enabled }}
{{- if or $follows $drills }}
{{- fail "backup.follow and backup.drill need backup.enabled" }}
{{- end }}
{{- else }}
{{- $claim := include "tapdb.backupClaim" . }}
{{- $store := include "tapdb.store" (dict "top" . "name" "backup" "claim" $claim) | fromYaml }}
{{- $into := concat $store.args ($store.writeArgs | default list) }}
{{- $login := list (include "tapdb.uri" .) "--username=tapdb-backup" }}
{{- $take := concat (list "tapdb" "backup") $login $into }}
{{- $keep := list }}
{{- if $backup.keepFor }}
{{- $keep = list (print "--keep-for=" $backup.keepFor) }}
{{- else if not $backup.keep }}
{{- /* the number keeps more than the time does under a weekly schedule */}}
{{- $keep = list "--keep-for=7d" "--keep=7" }}
{{- end }}
{{- range $option, $count := dict "keep" $backup.keep "keep-daily" $backup.keepDaily "keep-weekly" $backup.keepWeekly "keep-monthly" $backup.keepMonthly }}
{{- if $count }}
{{- $keep = append $keep (printf "--%s=%d" $option (int $count)) }}
{{- end }}
{{- end }}
{{- $job := dict "top" . "name" "backup" "passwords" (dict "TAPDB_PASSWORD" "backup-password") "needs" $store }}
{{- /* only one machine can mount the claim */}}
{{- $beside := and $follows (not $backup.url) "follow" }}
{{- $deadline := mul ($backup.deadlineHours | default 20) 3600 -}}
apiVersion: batch/v1
kind: CronJob
metadata: {{- include "tapdb.metadata" (dict "top" . "suffix" "-backup") | nindent 2 }}
spec:
  schedule: {{ quote $backup.schedule }}
  timeZone: {{ quote $backup.timeZone }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      # or a pod that never starts would hold up all later backups
      activeDeadlineSeconds: {{ $deadline }}
      template: {{- include "tapdb.jobPod" (merge (dict "command" (concat $take $keep) "beside" $beside) $job) | nindent 8 }}
{{- $phase := lookup "v1" "PersistentVolumeClaim" .Release.Namespace $claim | dig "status" "phase" "" }}
{{- if $follows }}
{{- $command := append $take "--follow" }}
{{- if and $backup.url $backup.follow.intervalSeconds }}
{{- $command = append $command (printf "--follow-interval=%d" (int $backup.follow.intervalSeconds)) }}
{{- end }}
{{- $pod := include "tapdb.jobPod" (merge (dict "name" "follow" "command" $command) $job) | fromYaml }}
{{- $_ := set $pod.spec "restartPolicy" "Always" }}
---
# It also takes the first backup.
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "tapdb.metadata" (dict "top" . "suffix" "-follow") | nindent 2 }}
spec:
  replicas: 1
  # a claim admits one follower at a time
  strategy: {type: Recreate}
  selector:
    matchLabels:
      {{- include "tapdb.releaseLabels" . | nindent 6 }}
      app.kubernetes.io/component: follow
  template: {{- toYaml $pod | nindent 4 }}
{{- else if or .Release.IsInstall (and (not $backup.url) (ne $phase "Bound")) }}
{{- $command := concat (list "sh" "-c" (.Files.Get "files/first-backup.sh") "first-backup") $login $into $keep }}
{{- $pod := include "tapdb.jobPod" (merge (dict "command" $command) $job) }}
---
# The first backup runs at once: many storage classes bind a claim only for a pod, and helm --wait waits for that.
apiVersion: batch/v1
kind: Job
metadata: {{- include "tapdb.metadata" (dict "top" . "suffix" (print "-first-backup-" (sha256sum $pod | trunc 8))) | nindent 2 }}
spec:
  # it fails until the setup has created its user
  backoffLimit: 20
  template: {{- $pod | nindent 4 }}
{{- end }}
{{- if $drills }}
{{- $size := $backup.drill.size | default .Values.storage.size }}
{{- $room := include "tapdb.claim" (list "backup.drill" (dict "size" $size "className" .Values.storage.className)) | fromYaml }}
{{- $needs := dict "env" (append ($store.env | default list) (dict "name" "TMPDIR" "value" "/drill"))
      "mounts" (append ($store.mounts | default list) (dict "name" "drill" "mountPath" "/drill"))
      "volumes" (append ($store.volumes | default list) (dict "name" "drill" "ephemeral" (dict "volumeClaimTemplate" (dict "spec" $room)))) }}
{{- $command := concat (list "tapdb" "restore" "--drill") $store.args }}
---
apiVersion: batch/v1
kind: CronJob
metadata: {{- include "tapdb.metadata" (dict "top" . "suffix" "-drill") | nindent 2 }}
spec:
  schedule: {{ $backup.drill.schedule | default "30 12 * * 0" | quote }}
  timeZone: {{ quote $backup.timeZone }}
  concurrencyPolicy: Forbid
  # the volume of a pod lasts as long as its job
  successfulJobsHistoryLimit: 1
  jobTemplate:
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: {{ $deadline }}
      template: {{- include "tapdb.jobPod" (dict "top" . "name" "drill" "command" $command "needs" $needs "beside" $beside) | nindent 8 }}
{{- end }}
{{- if not (or $backup.url $backup.existingClaim) }}
{{- /* Argo CD heeds Helm's policy when an application is deleted, but not when it prunes */}}
{{- $kept := dict "helm.sh/resource-policy" "keep" "argocd.argoproj.io/sync-options" "Prune=false" }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{- include "tapdb.metadata" (dict "top" . "name" $claim "annotations" $kept) | nindent 2 }}
spec: {{- include "tapdb.claim" (list "backup.storage" $backup.storage) | nindent 2 }}
{{- end }}
{{- end }}
