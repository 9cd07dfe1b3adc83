apiVersion: v2
name: synod
description: "Coordination for applications by Multi-Paxos: one instance runs the job, one holder writes the resource."
type: application
version: 0.3.0
appVersion: 0.3.0
# 1.30 has the preStop action "sleep", which needs no shell in the image. Native sidecars exist since 1.29.
kubeVersion: ">=1.30.0-0"
keywords: [coordination, locks, leader-election, paxos]
annotations:
  licenses: Apache-2.0
