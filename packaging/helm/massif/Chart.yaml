apiVersion: v2
name: massif
description: A Byzantine-fault-tolerant pipeline for security events
version: 0.4.0
appVersion: 0.4.0
