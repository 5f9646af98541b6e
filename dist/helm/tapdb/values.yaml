# SPDX-License-Identifier: Apache-2.0

# Members of the set, 1 to 7. Change it with helm upgrade, not with kubectl scale.
replicas: 3
# Neither can change after the installation.
replicaSet: rs0
clusterDomain: cluster.local
# Nor can the name with which all objects begin. Default: RELEASE-tapdb, or RELEASE-NAMEOVERRIDE.
fullnameOverride: ""
nameOverride: ""

# For all objects and pods.
commonLabels: {}
commonAnnotations: {}

image:
  # Where you have pushed the image of dist/Dockerfile. Required.
  repository: ""
  # Default: the chart's version.
  tag: ""
  # sha256:..., which counts instead of the tag.
  digest: ""
  pullPolicy: IfNotPresent
  # Such as [{name: registry-login}]. The chart also reads global.imagePullSecrets and global.imageRegistry.
  pullSecrets: []

resources:
  requests:
    cpu: 500m
  limits:
    # At least 1Gi.
    memory: 2Gi
# The node's share of that limit. The rest is for the page cache and for tools that run in the container.
memoryPercent: 75

# The volume of each member. Kubernetes refuses to change these in a stateful set.
storage:
  size: 20Gi
  # Default: the cluster's default class.
  className: ""

auth:
  # The first user, with the role root.
  rootUser: admin
  # A secret with keyfile, root-password, backup-password and metrics-password. Default: a generated one.
  existingSecret: ""
  # Single sign-on.
  oidc:
    # The entries of the parameter oidcIdentityProviders.
    providers: []
    # Lets pods of this cluster log in with a token of their service account.
    kubernetes:
      enabled: false
      # What kubectl get --raw /.well-known/openid-configuration names. Default: https://kubernetes.default.svc.CLUSTERDOMAIN
      issuer: ""
      audience: tapdb

# Each installation and upgrade creates or updates these. It never drops one.
# Such as [{name: shop, database: shop, passwordSecret: {name: shop-login, key: password}, roles: [readWrite]}].
users: []
# Such as [{name: reporter, database: admin, privileges: [], roles: [{role: read, db: shop}]}].
roles: []
# Such as [{name: shop, collections: [orders]}]. A database exists while it has a collection.
databases: []

tls:
  # disabled, allowTLS, preferTLS or requireTLS. A running set moves one step with each upgrade.
  mode: requireTLS
  # A secret with ca.crt and tls-combined.pem (key and certificate). Default: a generated one, valid for ten years.
  existingSecret: ""
  # A secret whose ca.crt is trusted, instead of the one beside the certificate.
  caSecret: ""
  # Further host names for a certificate that is generated or comes from cert-manager.
  extraHosts: []
  # Adds a CA whose key is kept to a generated secret that has none, so that its certificate can get further names.
  addCA: false
  # Takes the certificate from cert-manager 1.15 or later.
  certManager:
    enabled: false
    # Such as {name: company, kind: ClusterIssuer}. Default: an issuer with a CA for this release.
    issuerRef: {}
    # Fields of the Certificate. Default: those of cert-manager.
    duration: ""
    renewBefore: ""
    privateKey: {}
    subject: {}

# The headless service.
service:
  annotations: {}

# A service for each member, for clients outside the cluster. They must use TLS.
external:
  enabled: false
  # LoadBalancer, NodePort, or ClusterIP behind a gateway that passes TLS through.
  type: LoadBalancer
  # Member N is reached at NAME-N.DOMAIN:27017, unless addresses has its HOST or HOST:PORT.
  domain: ""
  addresses: []
  # For all these services, and a list with further ones for each.
  annotations: {}
  memberAnnotations: []
  loadBalancerClass: ""
  loadBalancerSourceRanges: []
  externalTrafficPolicy: ""

# The pods of the release can always reach each other.
networkPolicy:
  enabled: false
  # Who else may connect to the database, and who to the HTTP port: the "from" of a rule. Default: the namespace's pods.
  clients: []
  webClients: []
  # If there are any rules, the pods can reach only DNS, each other, and what these allow.
  egress: []

# For all pods. Default: the namespace's default account, without its token.
serviceAccount:
  create: false
  # Default, with create: the name of the stateful set.
  name: ""
  annotations: {}
  automountToken: false

disruptionBudget:
  enabled: true

# A started pod is not ready for this long, so that clients learn its new address before the next pod stops.
# The cluster's DNS and a JVM each keep the old one for up to 30 seconds.
settleSeconds: 60
# How long a start may take, with the replay of the oplog after a crash.
startupSeconds: 1800
terminationGracePeriodSeconds: 300

# required gives each member its own machine; preferred lets them share one. Both prefer different zones.
antiAffinity: required
# For the members' pods.
podAnnotations: {}

# For all pods. Jobs get the affinity without its podAntiAffinity, which for members replaces antiAffinity.
affinity: {}
# One without a labelSelector counts the pods of the same kind.
topologySpreadConstraints: []
nodeSelector: {}
tolerations: []
priorityClassName: ""
schedulerName: ""
runtimeClassName: ""
dnsConfig: {}
hostAliases: []
podLabels: {}
extraVolumes: []
extraVolumeMounts: []
# Replaces fields of the default, which has a read-only root and no privileges.
# With enabled: false, either context is left to the cluster, as OpenShift wants it.
containerSecurityContext: {}
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 999
  runAsGroup: 999
  fsGroup: 999
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault

# Lets requests run JavaScript, as in $where and mapReduce.
javascriptEnabled: false

# Further options of tapdb start, such as [--oplogSize=4096], and variables, such as TAPDB_JAVA_OPTS.
extraArgs: []
extraEnv: []
# Further containers of the members' pods.
initContainers: []
extraContainers: []
# Further objects of the release, as they are.
extraObjects: []

# The pods that set up, back up, follow and restore.
jobs:
  resources:
    requests:
      cpu: 100m
      memory: 512Mi
    limits:
      memory: 1Gi
  podAnnotations: {}
  podLabels: {}
  # Such as HTTPS_PROXY. The container of bootstrap gets them too.
  extraEnv: []

# How the urls of backup, bootstrap and restore are reached.
s3:
  # Default: Amazon's, in us-east-1.
  endpoint: ""
  region: ""
  # A secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or a role that trusts the service account's token.
  # Default: what the platform gives the pods, as for an annotated service account.
  existingSecret: ""
  roleArn: ""
  # Or, for keys that are renewed, a secret whose entry "credentials" is a credentials file with the profile "default".
  credentialsFileSecret: ""
  # A secret with the ca.crt of the endpoint.
  caSecret: ""
  # The storage class of new objects, their server-side encryption (AES256, aws:kms or aws:kms:dsse), and its key.
  # Default: the bucket's.
  storageClass: ""
  sse: ""
  sseKmsKeyId: ""

backup:
  enabled: true
  # s3://BUCKET/PREFIX. Default: a claim.
  url: ""
  # A secret whose entry "key" encrypts the backups: 32 random bytes in Base64.
  encryptionKeySecret: ""
  schedule: "30 2 * * *"
  timeZone: Etc/UTC
  # Every moment of this last time stays, such as 14d or 36h. Without keepFor and keep: 7d and 7.
  keepFor: ""
  # How many scheduled backups stay. Those that the follower has taken since the oldest stay too.
  keep: 0
  # Besides, the last backup of so many days, weeks and months stays.
  keepDaily: 0
  keepWeekly: 0
  keepMonthly: 0
  # The alert fires when the newest one is older.
  maxAgeHours: 26
  # A backup or drill that has not ended by then is stopped, so that the next can start.
  deadlineHours: 20
  # Stores the oplog too, so that any moment can be restored.
  follow:
    enabled: false
    # With a url: how often. Default: that of --follow-interval.
    intervalSeconds: 0
  # Proves that the newest backup restores.
  drill:
    enabled: false
    schedule: "30 12 * * 0"
    # Of its temporary volume. Default: storage.size.
    size: ""
  # A claim of your own, instead of one with this storage.
  existingClaim: ""
  storage:
    size: 60Gi
    className: ""

# A new set starts with the data of these backups. A set that exists ignores them.
bootstrap:
  url: ""
  encryptionKeySecret: ""
  # A moment such as 2026-12-21T15:20:00Z, or the name of a backup. Default: the latest moment.
  until: ""
  backup: ""
  # Further options of tapdb restore, such as [--no-expiry].
  args: []

# For helm template --show-only templates/restore.yaml: the claim or url with the backups, and options of tapdb restore.
restore:
  claim: ""
  url: ""
  encryptionKeySecret: ""
  args: []

# A service monitor and alert rules, which need the resource definitions of the Prometheus operator.
monitoring:
  enabled: false
  interval: 30s
  # The labels by which your Prometheus selects both.
  labels: {}
  # Names of alerts to leave out.
  disabledAlerts: []
  # Where your git host shows the files of TapDB's repository, such as https://git.example.com/tapdb/blob/main. Without
  # it, the runbook_url of an alert is a path in the repository.
  repositoryUrl: ""
