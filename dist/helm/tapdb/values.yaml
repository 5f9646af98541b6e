# SPDX-License-Identifier: Apache-2.0

# Members of the set, 1 to 7. Change it with helm upgrade, not with kubectl scale.
replicas: 3
# Neither can change after the installation.
replicaSet: rs0
clusterDomain: cluster.local

image:
  # Where you have pushed the image of dist/Dockerfile. Required.
  repository: ""
  # Default: the chart's version.
  tag: ""
  pullPolicy: IfNotPresent
  # Such as [{name: registry-login}].
  pullSecrets: []

resources:
  requests:
    cpu: 500m
  limits:
    # At least 1Gi, in Mi or Gi.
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

tls:
  # disabled, allowTLS, preferTLS or requireTLS. A running set moves one step with each upgrade.
  mode: requireTLS
  # A secret with ca.crt and tls-combined.pem (key and certificate). Default: a generated one, valid for ten years.
  existingSecret: ""

# A started pod is not ready for this long, so that clients learn its new address before the next pod stops.
# The cluster's DNS and a JVM each keep the old one for up to 30 seconds.
settleSeconds: 60
# How long a start may take, with the replay of the oplog after a crash.
startupSeconds: 1800
terminationGracePeriodSeconds: 300

# required gives each member its own machine; preferred lets them share one. Both prefer different zones.
antiAffinity: required
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 999
  runAsGroup: 999
  fsGroup: 999
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault

# Further options of tapdb start, such as [--oplogSize=4096], and variables, such as TAPDB_JAVA_OPTS.
extraArgs: []
extraEnv: []

# The pods that set up, back up and restore.
jobs:
  resources:
    requests:
      cpu: 100m
      memory: 512Mi
    limits:
      memory: 1Gi
  podAnnotations: {}

backup:
  enabled: true
  schedule: "30 2 * * *"
  timeZone: Etc/UTC
  # How many backups stay.
  keep: 7
  # The alert fires when the newest one is older.
  maxAgeHours: 26
  # A claim of your own, instead of one with this storage.
  existingClaim: ""
  storage:
    size: 60Gi
    className: ""

# For helm template --show-only templates/restore.yaml: the claim with the backups, and options of tapdb restore.
restore:
  claim: ""
  args: []

# A service monitor and alert rules, which need the resource definitions of the Prometheus operator.
monitoring:
  enabled: false
  interval: 30s
  # The labels by which your Prometheus selects both.
  labels: {}
  # Names of alerts to leave out.
  disabledAlerts: []
