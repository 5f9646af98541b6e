# SPDX-License-Identifier: Apache-2.0
apiVersion: v2
name: tapdb
description: A TapDB replica set with logins, TLS, backups and alerts, without an operator
type: application
version: 0.10.0
appVersion: 0.10.0
kubeVersion: ">=1.27.0-0"
