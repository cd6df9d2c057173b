apiVersion: v2
name: iris
description: An end-to-end encrypted messenger, as a cluster of cores and edges on PostgreSQL
type: application
version: 0.4.0
appVersion: 0.4.0
kubeVersion: ">=1.27.0-0"
