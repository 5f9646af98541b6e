{{/* The name of the stateful set and its service, with which all other names begin. */}}
{{- define "tapdb.name" -}}
{{- $name := ternary .Release.Name (printf "%s-%s" .Release.Name .Chart.Name) (contains .Chart.Name .Release.Name) -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,39}$" $name) -}}
{{- fail (printf "choose another release name: %s must begin with a letter and have no dot and at most 40 characters" $name) -}}
{{- end -}}
{{- $name -}}
{{- end }}

{{- define "tapdb.domain" -}}
{{ include "tapdb.name" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "tapdb.members" -}}
{{- range $ordinal := until (int .Values.replicas) -}}
{{ if $ordinal }},{{ end }}{{ include "tapdb.name" $ }}-{{ $ordinal }}.{{ include "tapdb.domain" $ }}:27017
{{- end -}}
{{- end }}

{{- define "tapdb.authSecret" -}}
{{ .Values.auth.existingSecret | default (printf "%s-auth" (include "tapdb.name" .)) }}
{{- end }}

{{- define "tapdb.tlsSecret" -}}
{{ .Values.tls.existingSecret | default (printf "%s-tls" (include "tapdb.name" .)) }}
{{- end }}

{{- define "tapdb.backupClaim" -}}
{{ .Values.backup.existingClaim | default (printf "%s-backup" (include "tapdb.name" .)) }}
{{- end }}

{{/* Not empty if clients use TLS. With allowTLS, some members may still run without it. */}}
{{- define "tapdb.clientTls" -}}
{{ if has .Values.tls.mode (list "preferTLS" "requireTLS") }}true{{ end }}
{{- end }}

{{- define "tapdb.releaseLabels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* These select the members, and not the pods of jobs. */}}
{{- define "tapdb.memberLabels" -}}
{{ include "tapdb.releaseLabels" . }}
app.kubernetes.io/component: member
{{- end }}

{{/* The metadata of every object, after its name. */}}
{{- define "tapdb.metadata" -}}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "tapdb.releaseLabels" . | nindent 2 }}
  app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
  app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}
