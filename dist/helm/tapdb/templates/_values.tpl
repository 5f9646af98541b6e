{{/* The bytes of a Kubernetes quantity. Takes the name of a value and the value. */}}
{{- define "tapdb.bytes" -}}
{{- $given := last . -}}
{{- $text := kindIs "string" $given | ternary $given (int64 $given | toString) -}}
{{- $number := regexFind "^[0-9]+(\\.[0-9]+)?" $text -}}
{{- $units := dict "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 -}}
{{- if not (and $number (hasKey $units (trimPrefix $number $text))) -}}
{{- fail (printf "%s is %q, but must be a size such as 4Gi, 4G or 4096Mi" (first .) $text) -}}
{{- end -}}
{{- mulf $number (get $units (trimPrefix $number $text)) | int64 -}}
{{- end }}

{{/* JSON for a command or a variable, in which a kubelet finds no $(NAME) to replace. */}}
{{- define "tapdb.json" -}}
{{ toJson . | replace "$" "\\u0024" }}
{{- end }}

{{/* The image, by its digest if one is given, and from the registry of a parent chart if that names one. */}}
{{- define "tapdb.image" -}}
{{- $image := .Values.image -}}
{{- $given := required "set image.repository to where you have pushed the image of dist/Dockerfile" $image.repository | splitList "@" -}}
{{- $repository := first $given -}}
{{- $digest := $image.digest | default (rest $given | join "@") -}}
{{- if contains ":" (base $repository) -}}
{{- fail (printf "image.repository is %s; its tag belongs into image.tag" $repository) -}}
{{- end -}}
{{- if and $digest (not (regexMatch "^(sha256:[0-9a-f]{64}|sha512:[0-9a-f]{128})$" $digest)) -}}
{{- fail (printf "the image's digest is %s, but must be sha256: and 64 hexadecimal digits" $digest) -}}
{{- end -}}
{{- with (.Values.global).imageRegistry | default "" | trimSuffix "/" -}}
{{- if not (hasPrefix (print . "/") $repository) -}}
{{- $repository = print . "/" (regexReplaceAll "^([^/]*[.:][^/]*|localhost)/" $repository "") -}}
{{- end -}}
{{- end -}}
{{ $repository }}{{ if $digest }}@{{ $digest }}{{ else }}:{{ $image.tag | default .Chart.AppVersion }}{{ end }}
{{- end }}

{{/* The identity providers for --setParameter, as JSON; empty if there is none. */}}
{{- define "tapdb.identityProviders" -}}
{{- $providers := (.Values.auth.oidc).providers | default list -}}
{{- with (.Values.auth.oidc).kubernetes -}}
{{- if .enabled -}}
{{- $providers = append $providers (dict
      "issuer" (.issuer | default (print "https://kubernetes.default.svc." $.Values.clusterDomain))
      "audience" (.audience | default "tapdb")
      "authNamePrefix" "k8s" "supportsHumanFlows" false "useAuthorizationClaim" false
      "jwksUri" "https://kubernetes.default.svc/openid/v1/jwks"
      "serverCAFile" "/etc/tapdb/kubernetes/ca.crt" "bearerTokenFile" "/etc/tapdb/kubernetes/token") -}}
{{- end -}}
{{- end -}}
{{- with $providers }}{{ include "tapdb.json" . }}{{ end -}}
{{- end }}

{{/*
What a container needs to reach backups: "args" for the tools, further "writeArgs" for tapdb backup, "env", "mounts" and
"volumes". Takes the chart's context as "top", the "name" of the values that have url and encryptionKeySecret,
and the "claim" that counts without a url.
*/}}
{{- define "tapdb.store" -}}
{{- $values := get .top.Values .name -}}
{{- $s3 := .top.Values.s3 | default dict -}}
{{- $url := $values.url | default "" -}}
{{- if and $url (not (regexMatch "^s3://[^/]+" $url)) -}}
{{- fail (printf "%s.url is %s, but must be s3://BUCKET/PREFIX" .name $url) -}}
{{- end -}}
{{- if and $url $s3.existingSecret $s3.roleArn -}}
{{- fail "s3.existingSecret and s3.roleArn exclude each other" -}}
{{- end -}}
{{- if and $url $s3.credentialsFileSecret (or $s3.existingSecret $s3.roleArn) -}}
{{- fail "s3.credentialsFileSecret excludes s3.existingSecret and s3.roleArn" -}}
{{- end -}}
writeArgs:
  {{- range $option, $value := dict "storage-class" $s3.storageClass "sse" $s3.sse "sse-kms-key-id" $s3.sseKmsKeyId }}
  {{- if and $url $value }}
  - {{ printf "--s3-%s=%s" $option $value | quote }}
  {{- end }}
  {{- end }}
args:
  - {{ print "--dir=" ($url | default "/backup/set") | replace "$" "$$" | quote }}
  {{- if $values.encryptionKeySecret }}
  - --encryption-key-file=/etc/tapdb/backup-key/key
  {{- end }}
env:
  {{- if $url }}
  {{- range $variable, $value := dict "AWS_ENDPOINT_URL" $s3.endpoint "AWS_REGION" $s3.region "AWS_ROLE_ARN" $s3.roleArn }}
  {{- with $value }}
  - {name: {{ $variable }}, value: {{ quote . }}}
  {{- end }}
  {{- end }}
  {{- with $s3.existingSecret }}
  - {name: AWS_ACCESS_KEY_ID, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: AWS_ACCESS_KEY_ID}}}
  - {name: AWS_SECRET_ACCESS_KEY, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: AWS_SECRET_ACCESS_KEY}}}
  {{- end }}
  {{- if $s3.credentialsFileSecret }}
  - {name: AWS_SHARED_CREDENTIALS_FILE, value: /etc/tapdb/s3-keys/credentials}
  {{- end }}
  {{- if or $s3.existingSecret $s3.roleArn $s3.credentialsFileSecret }}
  - {name: AWS_EC2_METADATA_DISABLED, value: "true"}
  {{- end }}
  {{- if $s3.roleArn }}
  - {name: AWS_WEB_IDENTITY_TOKEN_FILE, value: /etc/tapdb/s3-token/token}
  {{- end }}
  {{- if $s3.caSecret }}
  - {name: AWS_CA_BUNDLE, value: /etc/tapdb/s3-ca/ca.crt}
  {{- end }}
  {{- end }}
{{- $files := dict }}
{{- with $values.encryptionKeySecret }}
{{- $files = set $files "backup-key" (dict "secret" (dict "secretName" . "items" (list (dict "key" "key" "path" "key")))) }}
{{- end }}
{{- if and $url $s3.credentialsFileSecret }}
{{- $files = set $files "s3-keys" (dict "secret" (dict "secretName" $s3.credentialsFileSecret "items" (list (dict "key" "credentials" "path" "credentials")))) }}
{{- end }}
{{- if and $url $s3.caSecret }}
{{- $files = set $files "s3-ca" (dict "secret" (dict "secretName" $s3.caSecret "items" (list (dict "key" "ca.crt" "path" "ca.crt")))) }}
{{- end }}
{{- if and $url $s3.roleArn }}
{{- $token := dict "serviceAccountToken" (dict "audience" "sts.amazonaws.com" "path" "token") }}
{{- $files = set $files "s3-token" (dict "projected" (dict "sources" (list $token))) }}
{{- end }}
mounts:
  {{- range $name, $_ := $files }}
  - {name: {{ $name }}, mountPath: /etc/tapdb/{{ $name }}, readOnly: true}
  {{- end }}
  {{- if not $url }}
  - {name: backup, mountPath: /backup}
  {{- end }}
volumes:
  {{- range $name, $volume := $files }}
  - {{ set $volume "name" $name | toJson }}
  {{- end }}
  {{- if not $url }}
  - {name: backup, persistentVolumeClaim: {claimName: {{ quote .claim }}}}
  {{- end }}
{{- end }}
