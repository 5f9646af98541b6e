{{/* What all pods have in common. */}}
{{- define "tapdb.pod" -}}
automountServiceAccountToken: false
{{- /* a service named tapdb would set variables that begin with TAPDB_ */}}
enableServiceLinks: false
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- end }}

{{/* What all containers have in common. */}}
{{- define "tapdb.container" -}}
{{- $repository := required "set image.repository to where you have pushed the image of dist/Dockerfile" .Values.image.repository -}}
image: "{{ $repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities:
    drop: [ALL]
{{- end }}

{{/* The specification of a claim, from size and className. */}}
{{- define "tapdb.claim" -}}
accessModes: [ReadWriteOnce]
{{- with .className }}
storageClassName: {{ quote . }}
{{- end }}
resources:
  requests:
    storage: {{ .size }}
{{- end }}

{{/* The URI of the set for jobs, which may start before the members. */}}
{{- define "tapdb.uri" -}}
tapdb://{{ include "tapdb.members" . }}/?replicaSet={{ .Values.replicaSet }}&serverSelectionTimeoutMS=120000
{{- if include "tapdb.clientTls" . }}&tls=true&tlsCAFile=/etc/tapdb/tls/ca.crt{{ end }}
{{- end }}

{{/*
The pod of a job. Takes the chart's context as "top", a "name", a "command", "passwords" (variables with their keys in
the secret), and a "claim" to mount at /backup, if any.
*/}}
{{- define "tapdb.jobPod" -}}
{{- $tls := include "tapdb.clientTls" .top -}}
metadata:
  labels:
    {{- include "tapdb.releaseLabels" .top | nindent 4 }}
    app.kubernetes.io/component: {{ .name }}
  {{- with .top.Values.jobs.podAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- include "tapdb.pod" .top | nindent 2 }}
  restartPolicy: Never
  containers:
    - name: {{ .name }}
      {{- include "tapdb.container" .top | nindent 6 }}
      command: {{- toYaml .command | nindent 8 }}
      env:
        {{- range $variable, $key := .passwords }}
        - name: {{ $variable }}
          valueFrom:
            secretKeyRef: {name: {{ include "tapdb.authSecret" $.top }}, key: {{ $key }}}
        {{- end }}
      resources: {{- toYaml .top.Values.jobs.resources | nindent 8 }}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        {{- if $tls }}
        - {name: tls, mountPath: /etc/tapdb/tls, readOnly: true}
        {{- end }}
        {{- if .claim }}
        - {name: backup, mountPath: /backup}
        {{- end }}
  volumes:
    - {name: tmp, emptyDir: {}}
    {{- if $tls }}
    - name: tls
      secret:
        secretName: {{ include "tapdb.tlsSecret" .top }}
        items:
          - {key: ca.crt, path: ca.crt}
    {{- end }}
    {{- with .claim }}
    - name: backup
      persistentVolumeClaim: {claimName: {{ . }}}
    {{- end }}
{{- end }}
