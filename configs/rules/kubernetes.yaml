# The Kubernetes audit log.
rules:
  - id: kubernetes-exec
    version: 1
    title: Command executed in a Kubernetes container
    description: >-
      Someone opened a shell or ran a command in a running pod, with access to its secrets and network. The request URL contains the
      command. Confirm that it was planned.
    severity: medium
    attack: [T1609]
    where: >-
      event.dataset in (kubernetes.audit, gcp.audit) and event.action == container_exec and event.outcome == success
    key: [user.name?, labels.objectRef.namespace?]
    examples:
      - lines:
          - '{"auditID":"a-1","stage":"ResponseComplete","requestReceivedTimestamp":"2026-12-01T10:00:00Z","verb":"get","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"shop","name":"web-0","subresource":"exec"},"responseStatus":{"code":101}}'
        alarms: ['alice shop']
      - lines:
          - '{"auditID":"a-1","stage":"ResponseComplete","requestReceivedTimestamp":"2026-12-01T10:00:00Z","verb":"get","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"shop","name":"web-0","subresource":"log"},"responseStatus":{"code":200}}'
          - '{"auditID":"a-1","stage":"ResponseComplete","requestReceivedTimestamp":"2026-12-01T10:00:01Z","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"shop","name":"web-0","subresource":"exec"},"responseStatus":{"code":403}}'
        alarms: []

  - id: kubernetes-privileged-pod
    version: 2
    title: Kubernetes pod with access to its node
    description: >-
      A pod is privileged, shares the process namespace of the node, or mounts its keys, programs or container socket. Such a pod can
      take over the node. Check who created it and which image it runs.
    severity: high
    attack: [T1610, T1611]
    # A request that begins with "[" is a JSON patch. kubernetes-privileged-workload has the same tests.
    where: >-
      event.dataset == kubernetes.audit and event.outcome == success and event.code in (create, update, patch) and
      labels.objectRef.resource == pods and (not exists labels.automatic or (user.name starts_with "system:serviceaccount:" and
      user_agent.original like ("kubectl*", "curl*", "wget*", "python*"))) and not url.query matches "(^|&)dryRun=All(&|$)" and
      (labels.privileged == true or labels.hostPID == true or labels.volumes ends_with "…" or (labels.volumes contains hostPath and
      (labels.volumes matches
      "hostPath[^}]*\"(path|value)\":\"(/(etc|var|var/lib|var/run|run|var/lib/docker|var/lib/rancher|home|usr|sys|dev)?/?\"|[^\"]*(\\.sock\"|//|/\\.[/\"]))"
      or labels.volumes matches
      "hostPath[^}]*\"(path|value)\":\"/(root|proc|boot|s?bin|usr/(local/)?s?bin|dev/(sd|vd|xvd|nvme|mem)|var/spool/cron|(var/)?run/(containerd|crio|k3s))"
      or labels.volumes matches
      "hostPath[^}]*\"(path|value)\":\"/(etc/(kubernetes|rancher|ssh|shadow|passwd|sudoers|cron|systemd|ld\\.so)|var/lib/(kubelet|etcd|containerd|rancher/[^/]*/server))"))
      or labels.request matches "(privileged|hostPID)(\":|\",\"value\":)true|\"value\":true[^}]*/(privileged|hostPID)\"" or
      (labels.request starts_with "[" and labels.request contains hostPath))
    key: [user.name?, labels.objectRef.namespace?]
    examples:
      - lines:
          - '{"auditID":"a-1","stage":"ResponseComplete","requestReceivedTimestamp":"2026-12-01T10:00:00Z","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"shop","name":"web-0"},"responseStatus":{"code":201},"requestObject":{"spec":{"volumes":[{"hostPath":{"path":"/data"}},{"hostPath":{"path":"/"}}]}}}'
        alarms: ['alice shop']
      - lines:
          - '{"auditID":"a-1","stage":"ResponseComplete","requestReceivedTimestamp":"2026-12-01T10:00:00Z","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"shop","name":"web-0"},"responseStatus":{"code":201},"requestObject":{"spec":{"containers":[{"securityContext":{"privileged":false}}]}}}'
          - '{"auditID":"a-1","stage":"ResponseComplete","requestReceivedTimestamp":"2026-12-01T10:00:01Z","verb":"create","user":{"username":"system:node:n-1"},"objectRef":{"resource":"pods","namespace":"kube-system","name":"web-0"},"responseStatus":{"code":201},"requestObject":{"spec":{"hostPID":true}}}'
        alarms: []
      - lines:
          - '{"auditID":"a","verb":"patch","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"kube-system"},"responseStatus":{"code":200},"requestObject":{"spec":{"volumes":[{"hostPath":{"path":"/a"}},{"hostPath":{"path":"/b"}},{"hostPath":{"path":"/c"}},{"hostPath":{"path":"/d"}},{"hostPath":{"path":"/e"}},{"hostPath":{"path":"/etc/kubernetes/pki"}}]}}}'
        alarms: ['alice kube-system']
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"system:serviceaccount:kube-system:default"},"objectRef":{"resource":"pods","namespace":"shop"},"responseStatus":{"code":200},"requestObject":{"spec":{"volumes":[{"hostPath":{"path":"/tmp/./x"}}]}}}'
        alarms: ['system:serviceaccount:kube-system:default shop']
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"system:serviceaccount:kube-system:job-controller"},"objectRef":{"resource":"pods","namespace":"shop"},"responseStatus":{"code":200},"requestObject":{"spec":{"volumes":[{"hostPath":{"path":"/"}}]}},"userAgent":"kubectl/v1.34.3"}'
        alarms: ['system:serviceaccount:kube-system:job-controller shop']
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"shop"},"responseStatus":{"code":200},"requestObject":{"spec":{"volumes":[{"hostPath":{"path":"/var/log"}},{"hostPath":{"path":"/etc/localtime"}},{"hostPath":{"path":"/var/lib/docker/containers"}}]}}}'
          - '{"auditID":"a","verb":"create","user":{"username":"system:serviceaccount:kube-system:job-controller"},"objectRef":{"resource":"pods","namespace":"shop"},"responseStatus":{"code":200},"requestObject":{"spec":{"volumes":[{"hostPath":{"path":"/"}}]}}}'
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"shop"},"responseStatus":{"code":200},"requestObject":{"spec":{"volumes":[{"hostPath":{"path":"/"}}]}},"requestURI":"/api/v1/namespaces/shop/pods?dryRun=All"}'
        alarms: []

  - id: kubernetes-cluster-admin
    version: 2
    title: Kubernetes cluster-admin role bound
    description: >-
      A new or changed binding grants full control of the cluster or of a namespace. Delete it unless it is authorized, and review the activity of
      its subjects.
    severity: high
    attack: [T1098.006]
    where: >-
      event.dataset == kubernetes.audit and event.code in (create, update, patch) and event.outcome == success and
      labels.objectRef.resource in (clusterrolebindings, rolebindings) and (labels.role == cluster-admin or (not exists labels.role and
      labels.objectRef.name == cluster-admin)) and not user.name == "system:apiserver" and not url.query matches "(^|&)dryRun=All(&|$)"
    key: [user.name?, labels.subject?]
    examples:
      - lines:
          - '{"auditID":"a-1","stage":"ResponseComplete","requestReceivedTimestamp":"2026-12-01T10:00:00Z","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"clusterrolebindings"},"responseStatus":{"code":201},"requestObject":{"roleRef":{"name":"cluster-admin"},"subjects":[{"name":"mallory"}]}}'
        alarms: ['alice mallory']
      - lines:
          - '{"auditID":"a-1","stage":"ResponseComplete","requestReceivedTimestamp":"2026-12-01T10:00:00Z","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"clusterrolebindings"},"responseStatus":{"code":201},"requestObject":{"roleRef":{"name":"view"}}}'
        alarms: []
      - lines:
          - '{"auditID":"a","verb":"patch","user":{"username":"alice"},"objectRef":{"resource":"clusterrolebindings"},"responseStatus":{"code":200},"requestObject":{"subjects":[{"name":"eve"}]},"responseObject":{"roleRef":{"name":"cluster-admin"},"subjects":[{"name":"eve"}]}}'
        alarms: ['alice eve']

  - id: kubernetes-permission-probing
    version: 1
    title: Kubernetes account denied access to many resources
    description: >-
      Someone may be finding out what a stolen token can do. Check the source address, and which requests succeeded.
    severity: medium
    attack: [T1613]
    where: >-
      event.dataset == kubernetes.audit and http.response.status_code == 403 and not user.name == "system:anonymous" and not user.name
      like ("system:kube-*", "system:node:*")
    key: [user.name, source.ip?]
    distinct: labels.objectRef.resource
    threshold: 6
    window_seconds: 600
    examples:
      - lines:
          - repeat: 6
            line: '{"auditID":"a","stage":"ResponseComplete","verb":"list","user":{"username":"alice"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"kind{n}"},"responseStatus":{"code":403}}'
        alarms: ['alice 203.0.113.9']
      - lines:
          - repeat: 9
            line: '{"auditID":"a","stage":"ResponseComplete","verb":"list","user":{"username":"alice"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"pods"},"responseStatus":{"code":403}}'
        alarms: []

  - id: kubernetes-anonymous-access
    version: 1
    title: Kubernetes resource accessed without credentials
    description: >-
      The API server granted an anonymous request. Remove the role bindings of system:anonymous and system:unauthenticated, and rotate the
      secrets that were readable.
    severity: high
    attack: [T1133, T1613]
    where: >-
      event.dataset == kubernetes.audit and event.outcome == success and user.name == "system:anonymous" and exists
      labels.objectRef.resource and not labels.objectRef.namespace == kube-public
    key: [source.ip?]
    examples:
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"list","user":{"username":"system:anonymous"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"pods"},"responseStatus":{"code":200}}'
        alarms: ['203.0.113.9']
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"list","user":{"username":"system:anonymous"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"pods"},"responseStatus":{"code":403}}'
          - '{"auditID":"a","stage":"ResponseComplete","verb":"get","user":{"username":"system:anonymous"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"configmaps","namespace":"kube-public"},"responseStatus":{"code":200}}'
        alarms: []

  - id: kubernetes-secrets-listed
    version: 1
    title: Kubernetes secrets of all namespaces read
    description: >-
      A list of secrets includes their values. Controllers need it, but a person or a command-line tool rarely does. Confirm the request,
      or rotate the secrets.
    severity: high
    attack: [T1552.007]
    where: >-
      event.dataset == kubernetes.audit and event.outcome == success and event.code == list and labels.objectRef.resource == secrets and
      not exists labels.objectRef.namespace and (not user.name starts_with "system:" or user.name == "system:anonymous" or
      user_agent.original like ("kubectl*", "curl*", "wget*", "python*")) and not url.query contains "owner%3Dhelm"
    key: [user.name, source.ip?]
    examples:
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"list","user":{"username":"alice"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"secrets"},"responseStatus":{"code":200}}'
        alarms: ['alice 203.0.113.9']
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"list","user":{"username":"alice"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"secrets","namespace":"shop"},"responseStatus":{"code":200}}'
          - '{"auditID":"a","stage":"ResponseComplete","verb":"list","user":{"username":"system:kube-controller-manager"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"secrets"},"responseStatus":{"code":200}}'
        alarms: []

  - id: kubernetes-privileged-workload
    version: 2
    title: Privileged Kubernetes workload created or changed
    description: >-
      The pods of this workload can take over their nodes. Network, storage and monitoring agents need that; check the image and who
      installed it.
    severity: high
    attack: [T1610, T1611]
    where: >-
      event.dataset == kubernetes.audit and event.outcome == success and event.code in (create, update, patch) and
      labels.objectRef.resource in (daemonsets, deployments, replicasets, replicationcontrollers, statefulsets, jobs, cronjobs,
      persistentvolumes) and (not exists labels.automatic or (user.name starts_with "system:serviceaccount:" and user_agent.original
      like ("kubectl*", "curl*", "wget*", "python*"))) and not url.query matches "(^|&)dryRun=All(&|$)" and (labels.privileged == true
      or labels.hostPID == true or labels.volumes ends_with "…" or (labels.volumes contains hostPath and (labels.volumes matches
      "hostPath[^}]*\"(path|value)\":\"(/(etc|var|var/lib|var/run|run|var/lib/docker|var/lib/rancher|home|usr|sys|dev)?/?\"|[^\"]*(\\.sock\"|//|/\\.[/\"]))"
      or labels.volumes matches
      "hostPath[^}]*\"(path|value)\":\"/(root|proc|boot|s?bin|usr/(local/)?s?bin|dev/(sd|vd|xvd|nvme|mem)|var/spool/cron|(var/)?run/(containerd|crio|k3s))"
      or labels.volumes matches
      "hostPath[^}]*\"(path|value)\":\"/(etc/(kubernetes|rancher|ssh|shadow|passwd|sudoers|cron|systemd|ld\\.so)|var/lib/(kubelet|etcd|containerd|rancher/[^/]*/server))"))
      or labels.request matches "(privileged|hostPID)(\":|\",\"value\":)true|\"value\":true[^}]*/(privileged|hostPID)\"" or
      (labels.request starts_with "[" and labels.request contains hostPath))
    key: [user.name?, labels.objectRef.namespace?]
    examples:
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"create","user":{"username":"bob"},"objectRef":{"resource":"cronjobs"},"responseStatus":{"code":201},"requestObject":{"spec":{"jobTemplate":{"spec":{"template":{"spec":{"initContainers":[{"securityContext":{"privileged":true}}]}}}}}}}'
          - '{"auditID":"a","stage":"ResponseComplete","verb":"create","user":{"username":"carol"},"objectRef":{"resource":"daemonsets"},"responseStatus":{"code":201},"requestObject":{"spec":{"template":{"spec":{"volumes":[{"hostPath":{"path":"/var/log"}},{"hostPath":{"path":"/"}}]}}}}}'
          - '{"auditID":"a","stage":"ResponseComplete","verb":"create","user":{"username":"eks:addon-manager"},"objectRef":{"resource":"daemonsets"},"responseStatus":{"code":201},"requestObject":{"spec":{"template":{"spec":{"hostPID":true}}}}}'
        alarms: [bob, carol]
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"create","user":{"username":"alice"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"daemonsets"},"responseStatus":{"code":200},"requestObject":{"spec":{"template":{"spec":{"containers":[{"securityContext":{"privileged":true}}]}}}}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"create","user":{"username":"alice"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"daemonsets"},"responseStatus":{"code":200},"requestObject":{"spec":{"template":{"spec":{"containers":[{"securityContext":{"privileged":false}}]}}}}}'
        alarms: []
      - lines:
          - '{"auditID":"a","verb":"patch","user":{"username":"alice"},"objectRef":{"resource":"deployments","namespace":"shop"},"responseStatus":{"code":200},"requestObject":[{"op":"add","path":"/spec/template/spec/hostPID","value":true}]}'
        alarms: ['alice shop']
      - lines:
          - '{"auditID":"a","verb":"patch","user":{"username":"alice"},"objectRef":{"resource":"deployments","namespace":"shop"},"responseStatus":{"code":200},"requestObject":{"spec":{"replicas":2}}}'
        alarms: []

  - id: kubernetes-events-deleted
    version: 1
    title: Kubernetes events deleted
    description: >-
      Events expire by themselves, so deleting them mainly hides which pods were started. Review the earlier requests of the account.
    severity: medium
    attack: [T1070]
    where: >-
      event.dataset == kubernetes.audit and event.outcome == success and event.code in (delete, deletecollection) and
      labels.objectRef.resource == events and not user.name in ("system:serviceaccount:kube-system:namespace-controller",
      "system:kube-controller-manager")
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"delete","user":{"username":"alice"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"events"},"responseStatus":{"code":200}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","stage":"ResponseComplete","verb":"deletecollection","user":{"username":"system:serviceaccount:kube-system:namespace-controller"},"sourceIPs":["203.0.113.9"],"objectRef":{"resource":"events"},"responseStatus":{"code":200}}'
        alarms: []

  - id: kubernetes-role-allows-escalation
    version: 2
    title: Kubernetes role with wildcard or escalation rights
    description: >-
      Holders of the role can do anything with its resources, or grant themselves more. Check who is bound to it, and narrow it.
    severity: medium
    attack: [T1098.006]
    where: >-
      event.dataset == kubernetes.audit and not tags has same_attempt and event.code in (create, update, patch) and
      labels.objectRef.resource in (roles, clusterroles) and (not exists labels.automatic or (user.name starts_with
      "system:serviceaccount:" and user_agent.original like ("kubectl*", "curl*", "wget*", "python*"))) and labels.rules matches
      "\"verbs\":\\[[^\\]]*\"(\\*|escalate|bind|impersonate)\"|\"(nodes/proxy|pods/exec)\""
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"clusterroles"},"requestObject":{"rules":[{"verbs":["get","escalate"]}]}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"clusterroles"},"requestObject":{"rules":[{"verbs":["get"]}]}}'
        alarms: []

  - id: kubernetes-role-for-everyone
    version: 2
    title: Kubernetes role bound to anonymous or all users
    description: >-
      Anyone who reaches the API server, or has any account, gets the role. Delete the binding, and review the requests that it allowed.
    severity: high
    attack: [T1098.006, T1133]
    where: >-
      event.dataset == kubernetes.audit and not tags has same_attempt and event.code in (create, update, patch) and
      labels.objectRef.resource in (rolebindings, clusterrolebindings) and (not exists labels.automatic or (user.name starts_with
      "system:serviceaccount:" and user_agent.original like ("kubectl*", "curl*", "wget*", "python*"))) and labels.subjects matches
      "\"system:(anonymous|unauthenticated|authenticated|serviceaccounts)\""
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"rolebindings"},"requestObject":{"subjects":[{"name":"system:anonymous"}]}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"rolebindings"},"requestObject":{"subjects":[{"name":"bob"}]}}'
        alarms: []

  - id: kubernetes-credential-issued
    version: 2
    title: Kubernetes token or client certificate issued by hand
    description: >-
      The credential works from anywhere, and a certificate cannot be revoked. Confirm who received it, and check the rights of its
      subject.
    severity: medium
    attack: [T1528, T1098.001]
    where: >-
      event.dataset == kubernetes.audit and not tags has same_attempt and event.code in (create, update, patch) and (not exists
      labels.automatic or (user.name starts_with "system:serviceaccount:" and user_agent.original like ("kubectl*", "curl*", "wget*",
      "python*"))) and ((labels.objectRef.resource == serviceaccounts and labels.objectRef.subresource == token and user_agent.original
      like ("kubectl*", "curl*", "wget*", "python*")) or (labels.objectRef.resource == certificatesigningrequests and
      labels.objectRef.subresource == approval))
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","verb":"update","user":{"username":"alice"},"objectRef":{"resource":"certificatesigningrequests","subresource":"approval"}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"system:node:n-1"},"objectRef":{"resource":"serviceaccounts","subresource":"token"}}'
        alarms: []

  - id: kubernetes-webhook-changed
    version: 2
    title: Kubernetes admission webhook added, changed or removed
    description: >-
      A webhook can read and change every new object, and removing one ends its checks. Confirm that it belongs to software that you
      installed.
    severity: low
    attack: [T1546, T1685]
    where: >-
      event.dataset == kubernetes.audit and not tags has same_attempt and (event.code in (create, delete, deletecollection) or
      (event.code in (update, patch) and (not user.name starts_with "system:" or user_agent.original like ("kubectl*", "curl*", "wget*",
      "python*")))) and labels.objectRef.resource in (mutatingwebhookconfigurations, validatingwebhookconfigurations,
      validatingadmissionpolicybindings) and (not exists labels.automatic or (user.name starts_with "system:serviceaccount:" and
      user_agent.original like ("kubectl*", "curl*", "wget*", "python*")))
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"mutatingwebhookconfigurations"}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"list","user":{"username":"alice"},"objectRef":{"resource":"mutatingwebhookconfigurations"}}'
        alarms: []
      - lines:
          - '{"auditID":"a","verb":"patch","user":{"username":"alice"},"objectRef":{"resource":"validatingwebhookconfigurations"},"responseStatus":{"code":200},"requestObject":{}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"update","user":{"username":"system:serviceaccount:certs:injector"},"objectRef":{"resource":"validatingwebhookconfigurations"},"responseStatus":{"code":200},"requestObject":{}}'
        alarms: []

  - id: kubernetes-node-reached
    version: 2
    title: Kubernetes node or pod reached through the API server
    description: >-
      The node proxy runs commands in any pod without an audit record, and a debug container or forwarded port bypasses network policies.
      Confirm that it was planned.
    severity: medium
    attack: [T1609, T1611]
    where: >-
      event.dataset == kubernetes.audit and (not exists labels.automatic or (user.name starts_with "system:serviceaccount:" and
      user_agent.original like ("kubectl*", "curl*", "wget*", "python*"))) and ((labels.objectRef.resource == nodes and
      labels.objectRef.subresource == proxy and not url.path like ("*/metrics*", "*/stats*", "*/healthz*", "*/configz")) or
      (labels.objectRef.resource == pods and labels.objectRef.subresource in (ephemeralcontainers, portforward)))
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","verb":"get","user":{"username":"alice"},"objectRef":{"resource":"nodes","subresource":"proxy"}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"get","user":{"username":"alice"},"objectRef":{"resource":"nodes","subresource":"proxy"},"requestURI":"/api/v1/nodes/n-1/proxy/metrics"}'
        alarms: []

  - id: kubernetes-workload-persists
    version: 2
    title: Kubernetes cron job, daemon set or system workload written by hand
    description: >-
      It starts again by itself, runs on every node, or hides among the components of the cluster. Check its image and command.
    severity: low
    attack: [T1053.007, T1610]
    where: >-
      event.dataset == kubernetes.audit and not tags has same_attempt and event.code in (create, update, patch) and not exists
      labels.objectRef.subresource and not exists labels.automatic and (not user.name starts_with "system:" or user_agent.original like
      ("kubectl*", "curl*", "wget*", "python*")) and (labels.objectRef.resource in (cronjobs, daemonsets) or (labels.objectRef.resource
      in (pods, deployments, jobs, serviceaccounts) and labels.objectRef.namespace in (kube-system, kube-public)))
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"kube-system"}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"shop"}}'
        alarms: []

  - id: kubernetes-node-network-used
    version: 2
    title: Kubernetes pod or service on the network of its node
    description: >-
      The pod shares the network of its node or has dangerous capabilities, or a service opens a port on every node. Confirm that the
      workload needs it.
    severity: low
    attack: [T1611, T1133]
    where: >-
      event.dataset == kubernetes.audit and not tags has same_attempt and event.code in (create, update, patch) and (not exists
      labels.automatic or (user.name starts_with "system:serviceaccount:" and user_agent.original like ("kubectl*", "curl*", "wget*",
      "python*"))) and (labels.hostNetwork == true or labels.request matches "(hostNetwork|hostIPC)(\":|\",\"value\":)true" or
      labels.request matches "(\"add\":|/add[^:]*:)(\\[[^\\]]*)?\"(CAP_)?(ALL|SYS_ADMIN|SYS_MODULE|SYS_PTRACE|DAC_READ_SEARCH)\"" or
      (labels.objectRef.resource == services and labels.request contains "\"NodePort\""))
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"pods"},"requestObject":{"spec":{"hostNetwork":true}}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"services"},"requestObject":{"spec":{"type":"ClusterIP"}}}'
        alarms: []
      - lines:
          - '{"auditID":"a","verb":"patch","user":{"username":"alice"},"objectRef":{"resource":"services","namespace":"shop"},"responseStatus":{"code":200},"requestObject":{"spec":{"type":"NodePort"}}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"update","user":{"username":"alice"},"objectRef":{"resource":"deployments","namespace":"shop"},"responseStatus":{"code":200},"requestObject":{"capabilities":{"add":["CHOWN","SYS_ADMIN"]}}}'
        alarms: ['alice']
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"pods","namespace":"shop"},"responseStatus":{"code":200},"requestObject":{"capabilities":{"add":["CHOWN"],"drop":["ALL"]}}}'
        alarms: []

  - id: kubernetes-token-used-by-hand
    version: 1
    title: Kubernetes service account explored with a command-line tool
    description: >-
      A service account asked for its own permissions or read secrets with kubectl or curl, as after a break-in to its pod. Check the
      source address, and replace the pod and its token.
    severity: medium
    attack: [T1613, T1528, T1552.007]
    where: >-
      event.dataset == kubernetes.audit and not tags has same_attempt and user.name starts_with "system:serviceaccount:" and
      user_agent.original like ("kubectl*", "curl*", "wget*", "python*") and (labels.objectRef.resource in (selfsubjectrulesreviews,
      selfsubjectaccessreviews) or (labels.objectRef.resource == secrets and event.code == list))
    key: [user.name?]
    examples:
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"system:serviceaccount:shop:web"},"objectRef":{"resource":"selfsubjectrulesreviews"},"userAgent":"kubectl/v1.33.0"}'
        alarms: ['system:serviceaccount:shop:web']
      - lines:
          - '{"auditID":"a","verb":"create","user":{"username":"alice"},"objectRef":{"resource":"selfsubjectrulesreviews"},"userAgent":"kubectl/v1.33.0"}'
        alarms: []

  - id: kubernetes-workloads-deleted
    version: 2
    title: Many Kubernetes workloads or volumes deleted
    description: >-
      One account deleted ten or more workloads, volumes or namespaces within minutes. Confirm the cleanup, or revoke its credentials at
      once.
    severity: medium
    attack: [T1485, T1489]
    where: >-
      event.dataset == kubernetes.audit and not tags has same_attempt and event.code in (delete, deletecollection) and
      labels.objectRef.resource in (namespaces, nodes, deployments, statefulsets, daemonsets, persistentvolumes, persistentvolumeclaims)
      and (not exists labels.automatic or (user.name starts_with "system:serviceaccount:" and user_agent.original like ("kubectl*",
      "curl*", "wget*", "python*")))
    key: [user.name?]
    threshold: 10
    window_seconds: 600
    examples:
      - lines:
          - repeat: 10
            line: '{"auditID":"a","verb":"delete","user":{"username":"alice"},"objectRef":{"resource":"statefulsets"}}'
        alarms: ['alice']
      - lines:
          - repeat: 10
            line: '{"auditID":"a","verb":"delete","user":{"username":"system:kube-controller-manager"},"objectRef":{"resource":"statefulsets"}}'
        alarms: []
