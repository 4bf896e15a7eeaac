apiVersion: v2
name: massif
description: A Byzantine-fault-tolerant pipeline for security events
# The first version in which a disruption budget has unhealthyPodEvictionPolicy by default.
kubeVersion: ">=1.27.0-0"
version: 0.5.0
appVersion: 0.5.0
