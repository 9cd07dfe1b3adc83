---
# Source: synod/templates/networkpolicy.yaml
# Who can connect to the voters. Their own connections are not limited: databases, issuers of tokens.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: synod
  namespace: "shop"
  labels:
    app.kubernetes.io/component: voter
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
  annotations:
    owner: platform
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: synod
      app.kubernetes.io/instance: "synod"
      app.kubernetes.io/component: voter
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: api}]
      from:
        # The chart's own jobs.
        - podSelector: {matchLabels: {app.kubernetes.io/instance: "synod"}}
        - podSelector: {}
    - ports: [{port: peers}]
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: synod
              app.kubernetes.io/instance: "synod"
              app.kubernetes.io/component: voter
        # Applications with an observer beside them, in the namespaces that may have one.
        - namespaceSelector:
            matchExpressions:
              - key: kubernetes.io/metadata.name
                operator: In
                values: ["shop"]
          podSelector: {matchLabels: {synod.dev/inject: "true"}}
    - ports: [{port: health}]
---
# Source: synod/templates/poddisruptionbudget.yaml
# Kubernetes may end one voter at a time, so that a majority stays. Only ready pods count, and only a pod that votes is
# ready. One that does not vote may be evicted while all others do.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: synod
  namespace: "shop"
  labels:
    app.kubernetes.io/component: voter
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
  annotations:
    owner: platform
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: IfHealthyBudget
  selector:
    matchLabels:
      app.kubernetes.io/name: synod
      app.kubernetes.io/instance: "synod"
      app.kubernetes.io/component: voter
---
# Source: synod/templates/webhook.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: synod-webhook
  namespace: "shop"
  labels:
    app.kubernetes.io/component: webhook
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
  annotations:
    owner: platform
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: synod
      app.kubernetes.io/instance: "synod"
      app.kubernetes.io/component: webhook
---
# Source: synod/templates/serviceaccount.yaml
# A name for use in policies. It has no rights. Its token is only for reading the keys of service accounts.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: synod
  namespace: "shop"
  labels:
    app.kubernetes.io/component: voter
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
  annotations:
    owner: platform
    role: synod
automountServiceAccountToken: false
---
# Source: synod/templates/record.yaml
# What the next upgrade must know of the cluster, and an install over its volumes. Like them, it outlasts an uninstall.
apiVersion: v1
kind: ConfigMap
metadata:
  name: synod-cluster
  namespace: "shop"
  labels:
    app.kubernetes.io/component: voter
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
  annotations:
    helm.sh/resource-policy: keep
    owner: platform
data:
  clusterId: "second"
  founders: "3"
  voters: "3"
  journal: disk
  restored: "synod-20270108T031500Z.snapshot"
---
# Source: synod/templates/webhook-sidecars.yaml
# What the webhook adds to pods: a file for each cluster, read again for each pod.
apiVersion: v1
kind: ConfigMap
metadata:
  name: synod-sidecars
  namespace: "shop"
  labels:
    app.kubernetes.io/component: webhook
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
  annotations:
    owner: platform
data:
  second.yaml: |
    initContainers:
      - name: synod
        restartPolicy: Always
        image: synod/coordinator:0.3.0@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
        imagePullPolicy: IfNotPresent
        args: [server]
        env:
          - {name: SYNOD_NODE_ROLE, value: observer}
          - {name: SYNOD_CLUSTER_ID, value: "second"}
          - {name: SYNOD_CLUSTER_MEMBERS, value: "1=synod-0.synod-peers.shop.svc:7172,2=synod-1.synod-peers.shop.svc:7172,3=synod-2.synod-peers.shop.svc:7172"}
          - {name: JAVA_OPTS, value: "-XX:MaxRAMPercentage=50"}
          # Only this pod can use the API. Kubelets and scrapers read health and metrics.
          - {name: SERVER_ADDRESS, value: "127.0.0.1"}
          - {name: SERVER_PORT, value: "7171"}
          - {name: MANAGEMENT_SERVER_ADDRESS, value: "0.0.0.0"}
          - {name: MANAGEMENT_SERVER_PORT, value: "7173"}
          - {"name":"SYNOD_SECURITY_CALLERS","value":"/etc/synod/callers/callers.yaml"}
          - {"name":"SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_JWKSETURI","value":"https://kubernetes.default.svc/openid/v1/jwks"}
          - {"name":"SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_AUDIENCES","value":"synod"}
          - {"name":"SYNOD_SECURITY_ISSUER_AUTHORITY","value":"/etc/synod/kubernetes/ca.crt"}
          - {"name":"SYNOD_SECURITY_ISSUER_TOKENFILE","value":"/etc/synod/kubernetes/token"}
          - {name: SYNOD_PEER_SSLBUNDLE, value: peer}
          - {name: SPRING_SSL_BUNDLE_PEM_PEER_KEYSTORE_CERTIFICATE, value: "file:/etc/synod/peer/tls.crt"}
          - {name: SPRING_SSL_BUNDLE_PEM_PEER_KEYSTORE_PRIVATEKEY, value: "file:/etc/synod/peer/tls.key"}
          - {name: SPRING_SSL_BUNDLE_PEM_PEER_KEYSTORE_VERIFYKEYS, value: "true"}
          - {name: SPRING_SSL_BUNDLE_PEM_PEER_TRUSTSTORE_CERTIFICATE, value: "file:/etc/synod/peer/ca.crt"}
          - {name: SPRING_SSL_BUNDLE_PEM_PEER_RELOADONUPDATE, value: "true"}
        ports:
          - {name: synod-health, containerPort: 7173}
        # Whether the cluster has a majority does not count here, and there is no readiness probe, which would count for
        # the whole pod: an application that cannot coordinate may start all the same, and stays in service.
        startupProbe:
          httpGet: {port: synod-health, path: /actuator/health/liveness}
          periodSeconds: 1
          failureThreshold: 300
        livenessProbe:
          httpGet: {port: synod-health, path: /actuator/health/liveness}
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 6
        # The pod is the application's, so all of this is said here, as the strictest pod security standard asks.
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 50m
            memory: 192Mi
        volumeMounts:
          - {name: synod-tmp, mountPath: /tmp}
          - {name: synod-callers, mountPath: /etc/synod/callers, readOnly: true}
          - {name: synod-kubernetes, mountPath: /etc/synod/kubernetes, readOnly: true}
          - {name: synod-peer, mountPath: /etc/synod/peer, readOnly: true}
    volumes:
      - name: synod-tmp
        emptyDir: {medium: Memory, sizeLimit: 32Mi}
      # A pod can mount only the secrets of its own namespace. Without this one, it does not start.
      - name: synod-callers
        secret: {secretName: synod-callers}
      - name: synod-kubernetes
        projected:
          sources:
            - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
            - serviceAccountToken: {path: token}
      - name: synod-peer
        secret: {secretName: synod-observer}
    env:
      - {name: SYNOD_CLIENT_ENDPOINTS, value: "http://localhost:7171"}
      - name: SYNOD_CLIENT_PROCESS
        valueFrom: {fieldRef: {fieldPath: metadata.name}}
---
# Source: synod/templates/service-peers.yaml
# For the nodes: a name for each pod, also before it is ready, because nodes need each other to become ready.
apiVersion: v1
kind: Service
metadata:
  name: synod-peers
  namespace: "shop"
  labels:
    app.kubernetes.io/component: peers
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
  annotations:
    owner: platform
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: synod
    app.kubernetes.io/instance: "synod"
    app.kubernetes.io/component: voter
  ports:
    - {name: peers, port: 7172, targetPort: peers}
    - {name: health, port: 7173, targetPort: health}
---
# Source: synod/templates/service.yaml
# For clients: any voter takes any request.
apiVersion: v1
kind: Service
metadata:
  name: synod
  namespace: "shop"
  labels:
    app.kubernetes.io/component: voter
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
  annotations:
    balancer: internal
    owner: platform
spec:
  selector:
    app.kubernetes.io/name: synod
    app.kubernetes.io/instance: "synod"
    app.kubernetes.io/component: voter
  ports:
    - {name: api, port: 7171, targetPort: api}
---
# Source: synod/templates/webhook.yaml
apiVersion: v1
kind: Service
metadata:
  name: synod-webhook
  namespace: "shop"
  labels:
    app.kubernetes.io/component: webhook
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
  annotations:
    owner: platform
spec:
  selector:
    app.kubernetes.io/name: synod
    app.kubernetes.io/instance: "synod"
    app.kubernetes.io/component: webhook
  ports:
    - {name: webhook, port: 443, targetPort: webhook}
---
# Source: synod/templates/test-lock-and-event.yaml
# `helm test`: takes a lock and reads the event of its grant, each from any node. The pod stays, for `--logs`.
apiVersion: v1
kind: Pod
metadata:
  name: synod-test
  namespace: "shop"
  labels:
    app.kubernetes.io/component: job
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
    tier: system
  annotations:
    owner: platform
    scanned: "true"
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation
    sidecar.istio.io/inject: "false"
spec:
  serviceAccountName: synod
  automountServiceAccountToken: false
  # The variables that Kubernetes adds for services could be taken for settings.
  enableServiceLinks: false
  securityContext:
    fsGroupChangePolicy: OnRootMismatch
    runAsNonRoot: true
    seccompProfile:
      type: RuntimeDefault
  priorityClassName: high
  nodeSelector:
    pool: system
  tolerations:
  - key: system
    operator: Exists
  volumes:
    - name: tmp
      emptyDir: {medium: Memory, sizeLimit: 32Mi}
    - name: authority
      secret:
        secretName: synod-api
        items: [{key: ca.crt, path: ca.crt}]
  restartPolicy: Never
  containers:
    - name: test
      image: synod/coordinator:0.3.0@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
      imagePullPolicy: IfNotPresent
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop:
          - ALL
        readOnlyRootFilesystem: true
      args:
        - "lock"
        - "helm-test"
        - "--wait=1m"
        - "--ca=/etc/synod/authority/ca.crt"
        - "--"
        - "sh"
        - "-c"
        - "synod events synod.locks --key=helm-test --ca=/etc/synod/authority/ca.crt | grep -m 1 \"fencingToken\\\":$SYNOD_FENCING_TOKEN,\""
      env:
        - {name: SYNOD_URL, value: "https://synod.shop.svc:7171"}
        - name: SYNOD_TOKEN
          valueFrom: {secretKeyRef: {name: synod-token, key: token}}
      resources:
        limits:
          memory: 192Mi
        requests:
          cpu: 50m
          memory: 192Mi
      terminationMessagePolicy: FallbackToLogsOnError
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        - {name: authority, mountPath: /etc/synod/authority, readOnly: true}
      # On a busy machine, the first handshake of a new JVM may take longer than a command waits.
      command: [sh, -c, 'synod "$@" || synod "$@" || synod "$@"', synod]
---
# Source: synod/templates/members.yaml
# Makes the voters' pods the members, and then rests. A hook cannot do that: with --wait, Helm first waits for pods that
# are ready only as members. Nor can a job: it needs a new name each time, and Helm fails to roll back to the old one.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: synod-members
  namespace: "shop"
  labels:
    app.kubernetes.io/component: members
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
  annotations:
    owner: platform
spec:
  replicas: 1
  strategy:
    rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
  selector:
    matchLabels:
      app.kubernetes.io/name: synod
      app.kubernetes.io/instance: "synod"
      app.kubernetes.io/component: members
  template:
    metadata:
      labels:
        app.kubernetes.io/component: members
        app.kubernetes.io/instance: synod
        app.kubernetes.io/name: synod
        team: platform
        tier: system
      annotations:
        scanned: "true"
        sidecar.istio.io/inject: "false"
        synod.dev/revision: "1"
    spec:
      serviceAccountName: synod
      automountServiceAccountToken: false
      # The variables that Kubernetes adds for services could be taken for settings.
      enableServiceLinks: false
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      priorityClassName: high
      nodeSelector:
        pool: system
      tolerations:
      - key: system
        operator: Exists
      volumes:
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 32Mi}
        - name: authority
          secret:
            secretName: synod-api
            items: [{key: ca.crt, path: ca.crt}]
      terminationGracePeriodSeconds: 1
      initContainers:
        - name: settle
          image: synod/coordinator:0.3.0@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          args:
            - "members"
            - "settle"
            - "--within=15m"
            - "--ca=/etc/synod/authority/ca.crt"
            - "synod-0.synod-peers.shop.svc:7172"
            - "synod-1.synod-peers.shop.svc:7172"
            - "synod-2.synod-peers.shop.svc:7172"
          env:
            - {name: SYNOD_URL, value: "https://synod.shop.svc:7171"}
            - name: SYNOD_TOKEN
              valueFrom: {secretKeyRef: {name: synod-token, key: token}}
          resources:
            limits:
              memory: 192Mi
            requests:
              cpu: 50m
              memory: 192Mi
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: authority, mountPath: /etc/synod/authority, readOnly: true}
      containers:
        - name: settled
          image: synod/coordinator:0.3.0@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          command: [sleep, infinity]
          resources:
            limits:
              memory: 192Mi
            requests:
              cpu: 50m
              memory: 192Mi
---
# Source: synod/templates/webhook.yaml
# Adds sidecars to labelled pods. Two replicas: a pod created while none answers gets no sidecar.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: synod-webhook
  namespace: "shop"
  labels:
    app.kubernetes.io/component: webhook
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
  annotations:
    owner: platform
spec:
  replicas: 2
  strategy:
    rollingUpdate: {maxUnavailable: 0}
  selector:
    matchLabels:
      app.kubernetes.io/name: synod
      app.kubernetes.io/instance: "synod"
      app.kubernetes.io/component: webhook
  template:
    metadata:
      labels:
        app.kubernetes.io/component: webhook
        app.kubernetes.io/instance: synod
        app.kubernetes.io/name: synod
        team: platform
        tier: system
      annotations:
        scanned: "true"
    spec:
      serviceAccountName: synod
      automountServiceAccountToken: false
      # The variables that Kubernetes adds for services could be taken for settings.
      enableServiceLinks: false
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      priorityClassName: high
      nodeSelector:
        pool: system
      tolerations:
      - key: system
        operator: Exists
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: synod
              app.kubernetes.io/instance: "synod"
              app.kubernetes.io/component: webhook
      containers:
        - name: webhook
          image: synod/coordinator:0.3.0@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          args: [webhook, "--cluster=second"]
          ports:
            - {name: webhook, containerPort: 10250}
          startupProbe: # on a busy machine, the start takes longer than the liveness probe would wait
            httpGet: {port: webhook, path: /health, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          readinessProbe:
            httpGet: {port: webhook, path: /health, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {port: webhook, path: /health, scheme: HTTPS}
            timeoutSeconds: 5
            failureThreshold: 6
          lifecycle:
            # The API server still sends requests for a moment after the pod begins to end.
            preStop: {sleep: {seconds: 5}}
          resources:
            limits:
              memory: 192Mi
            requests:
              cpu: 100m
              memory: 192Mi
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: sidecars, mountPath: /etc/synod/sidecars, readOnly: true}
            - {name: tls, mountPath: /etc/synod/tls, readOnly: true}
      volumes:
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 32Mi}
        - name: sidecars
          configMap: {name: synod-sidecars}
        - name: tls
          secret: {secretName: synod-webhook}
---
# Source: synod/templates/statefulset.yaml
# The voters. A pod's name gives its node's id, address and volume, and these never change.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: synod
  namespace: "shop"
  labels:
    app.kubernetes.io/component: voter
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
  annotations:
    owner: platform
    synod.dev/size: 8Gi
spec:
  replicas: 3
  serviceName: synod-peers
  # All pods start at once: a voter needs the votes of others to become ready.
  podManagementPolicy: Parallel
  # Kubernetes restarts the pods from the last to the first. It does not wait for a lower one that is away: refusals.yaml.
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 2}}
  # Volumes hold promises and votes. Kubernetes keeps them at zero pods, and without the StatefulSet.
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector:
    matchLabels:
      app.kubernetes.io/name: synod
      app.kubernetes.io/instance: "synod"
      app.kubernetes.io/component: voter
  template:
    # No labels that change with the chart's version or the number of voters: they would restart every node.
    metadata:
      labels:
        app.kubernetes.io/component: voter
        app.kubernetes.io/instance: synod
        app.kubernetes.io/name: synod
        team: platform
        tier: system
      annotations:
        scanned: "true"
    spec:
      serviceAccountName: synod
      automountServiceAccountToken: false
      # The variables that Kubernetes adds for services could be taken for settings.
      enableServiceLinks: false
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      priorityClassName: high
      nodeSelector:
        pool: system
      tolerations:
      - key: system
        operator: Exists
      # preStop takes 3 s. The server takes at most 20 s to hand over, answer and close.
      terminationGracePeriodSeconds: 30
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: noisy
            topologyKey: kubernetes.io/hostname
          - labelSelector:
              matchLabels:
                app.kubernetes.io/component: voter
                app.kubernetes.io/instance: synod
                app.kubernetes.io/name: synod
            topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: synod
              app.kubernetes.io/instance: "synod"
              app.kubernetes.io/component: voter
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: synod
              app.kubernetes.io/instance: "synod"
              app.kubernetes.io/component: voter
      initContainers:
        - name: restore
          image: synod/coordinator:0.3.0@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          command:
            - sh
            - -ec
            - |
              node=$$((${POD_NAME##*-} + 1))
              if [ "$node" -gt 3 ]; then exit; fi
              if ls -A /var/lib/synod | grep -qvxF -e lost+found -e in-use -e identity.new; then
                grep -qsx stage=restoring /var/lib/synod/identity || exit 0
              fi
              exec synod restore "$BACKUP" --data-dir=/var/lib/synod --node-id="$node" "$@"
            - restore
          args:
            - "--cluster-id=second"
            - "--members=1=synod-0.synod-peers.shop.svc:7172,2=synod-1.synod-peers.shop.svc:7172,3=synod-2.synod-peers.shop.svc:7172"
            - "--above=1799433000000003"
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: BACKUP, value: "/backups/synod-20270108T031500Z.snapshot"}
            - {name: JAVA_OPTS, value: "-XX:MaxRAMPercentage=60"}
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 100m
              memory: 256Mi
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: data, mountPath: /var/lib/synod}
            - {name: backups, mountPath: /backups}
      containers:
        - name: synod
          image: synod/coordinator:0.3.0@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          args: [server]
          env:
            - {"name":"SYNOD_CLUSTER_ID","value":"second"}
            - {"name":"SYNOD_CLUSTER_MEMBERS","value":"1=synod-0.synod-peers.shop.svc:7172,2=synod-1.synod-peers.shop.svc:7172,3=synod-2.synod-peers.shop.svc:7172"}
            - {"name":"POD_NAME","valueFrom":{"fieldRef":{"fieldPath":"metadata.name"}}}
            - {"name":"SYNOD_PEER_ADVERTISED","value":"$(POD_NAME).synod-peers.shop.svc:7172"}
            - {"name":"SERVER_ADDRESS","value":"0.0.0.0"}
            - {"name":"JAVA_OPTS","value":"-XX:MaxRAMPercentage=40"}
            - {"name":"SYNOD_NODE_DATADIR","value":"/var/lib/synod"}
            - {"name":"SYNOD_NODE_ONDAMAGE","value":"replace"}
            - {"name":"SYNOD_SECURITY_CALLERS","value":"/etc/synod/callers/callers.yaml"}
            - {"name":"SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_JWKSETURI","value":"https://kubernetes.default.svc/openid/v1/jwks"}
            - {"name":"SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_AUDIENCES","value":"synod"}
            - {"name":"SYNOD_SECURITY_ISSUER_AUTHORITY","value":"/etc/synod/kubernetes/ca.crt"}
            - {"name":"SYNOD_SECURITY_ISSUER_TOKENFILE","value":"/etc/synod/kubernetes/token"}
            - {"name":"SERVER_SSL_BUNDLE","value":"api"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_API_KEYSTORE_CERTIFICATE","value":"file:/etc/synod/api/tls.crt"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_API_KEYSTORE_PRIVATEKEY","value":"file:/etc/synod/api/tls.key"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_API_KEYSTORE_VERIFYKEYS","value":"true"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_API_TRUSTSTORE_CERTIFICATE","value":"file:/etc/synod/api/ca.crt"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_API_RELOADONUPDATE","value":"true"}
            - {"name":"SYNOD_PEER_SSLBUNDLE","value":"peer"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_PEER_KEYSTORE_CERTIFICATE","value":"file:/etc/synod/peer/$(POD_NAME)/tls.crt"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_PEER_KEYSTORE_PRIVATEKEY","value":"file:/etc/synod/peer/$(POD_NAME)/tls.key"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_PEER_KEYSTORE_VERIFYKEYS","value":"true"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_PEER_TRUSTSTORE_CERTIFICATE","value":"file:/etc/synod/peer/$(POD_NAME)/ca.crt"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_PEER_RELOADONUPDATE","value":"true"}
          envFrom:
            - secretRef:
                name: tracing
          ports:
            - {name: api, containerPort: 7171}
            - {name: peers, containerPort: 7172}
            - {name: health, containerPort: 7173}
          # Health and metrics have their own port, read-only, without TLS or a token.
          startupProbe: # a long journal is read before the doors open
            httpGet: {port: health, path: /actuator/health/liveness}
            periodSeconds: 1
            failureThreshold: 300
          livenessProbe: # checks that the loop runs; a slow disk must not restart the pod, so it has a minute
            httpGet: {port: health, path: /actuator/health/liveness}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe: # hears a president, has caught up, and votes
            httpGet: {port: health, path: /actuator/health/voting}
            periodSeconds: 1
            timeoutSeconds: 2
            failureThreshold: 4
          lifecycle:
            # Only for the endpoints: on SIGTERM the server refuses new connections, while others still send them here
            # for a moment. It hands its presidency over by itself. It stays a member: this pod comes back.
            preStop: {sleep: {seconds: 3}}
          resources:
            limits:
              memory: 768Mi
            requests:
              cpu: 250m
              memory: 512Mi
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: data, mountPath: /var/lib/synod}
            - {name: callers, mountPath: /etc/synod/callers, readOnly: true}
            - {name: kubernetes, mountPath: /etc/synod/kubernetes, readOnly: true}
            - {name: api, mountPath: /etc/synod/api, readOnly: true}
            - {name: peer, mountPath: /etc/synod/peer, readOnly: true}
            - mountPath: /etc/database
              name: database-authority
      volumes:
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 64Mi}
        - name: callers
          secret: {secretName: synod-callers}
        - name: kubernetes
          projected:
            sources:
              - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
              - serviceAccountToken: {path: token}
        - name: backups
          persistentVolumeClaim: {claimName: backups, readOnly: true}
        - configMap:
            name: database-authority
          name: database-authority
        - name: api
          secret: {secretName: synod-api}
        - name: peer
          projected:
            sources:
              # Secrets for the most voters possible: a list that changes would restart all voters.
              - secret:
                  name: synod-peer-0
                  optional: true
                  items:
                    - {key: tls.crt, path: synod-0/tls.crt}
                    - {key: tls.key, path: synod-0/tls.key}
                    - {key: ca.crt, path: synod-0/ca.crt}
              - secret:
                  name: synod-peer-1
                  optional: true
                  items:
                    - {key: tls.crt, path: synod-1/tls.crt}
                    - {key: tls.key, path: synod-1/tls.key}
                    - {key: ca.crt, path: synod-1/ca.crt}
              - secret:
                  name: synod-peer-2
                  optional: true
                  items:
                    - {key: tls.crt, path: synod-2/tls.crt}
                    - {key: tls.key, path: synod-2/tls.key}
                    - {key: ca.crt, path: synod-2/ca.crt}
              - secret:
                  name: synod-peer-3
                  optional: true
                  items:
                    - {key: tls.crt, path: synod-3/tls.crt}
                    - {key: tls.key, path: synod-3/tls.key}
                    - {key: ca.crt, path: synod-3/ca.crt}
              - secret:
                  name: synod-peer-4
                  optional: true
                  items:
                    - {key: tls.crt, path: synod-4/tls.crt}
                    - {key: tls.key, path: synod-4/tls.key}
                    - {key: ca.crt, path: synod-4/ca.crt}
              - secret:
                  name: synod-peer-5
                  optional: true
                  items:
                    - {key: tls.crt, path: synod-5/tls.crt}
                    - {key: tls.key, path: synod-5/tls.key}
                    - {key: ca.crt, path: synod-5/ca.crt}
              - secret:
                  name: synod-peer-6
                  optional: true
                  items:
                    - {key: tls.crt, path: synod-6/tls.crt}
                    - {key: tls.key, path: synod-6/tls.key}
                    - {key: ca.crt, path: synod-6/ca.crt}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 8Gi}}
---
# Source: synod/templates/jobs.yaml
# Removes the voters that a later revision has added, before their pods end.
apiVersion: batch/v1
kind: Job
metadata:
  name: synod-rollback-7de7b0
  namespace: "shop"
  labels:
    app.kubernetes.io/component: job
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
  annotations:
    owner: platform
    helm.sh/hook: pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  # Helm leaves a hook that has failed. One that it has given up on must not change the members much later.
  activeDeadlineSeconds: 300
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        app.kubernetes.io/component: job
        app.kubernetes.io/instance: synod
        app.kubernetes.io/name: synod
        team: platform
        tier: system
      annotations:
        scanned: "true"
        sidecar.istio.io/inject: "false"
    spec:
      restartPolicy: Never
      serviceAccountName: synod
      automountServiceAccountToken: false
      # The variables that Kubernetes adds for services could be taken for settings.
      enableServiceLinks: false
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      priorityClassName: high
      nodeSelector:
        pool: system
      tolerations:
      - key: system
        operator: Exists
      volumes:
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 32Mi}
        - name: authority
          secret:
            secretName: synod-api
            items: [{key: ca.crt, path: ca.crt}]
      containers:
        - name: settle
          image: synod/coordinator:0.3.0@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          args:
            - "members"
            - "settle"
            - "--if-surplus"
            - "--within=45s"
            - "--ca=/etc/synod/authority/ca.crt"
            - "synod-0.synod-peers.shop.svc:7172"
            - "synod-1.synod-peers.shop.svc:7172"
            - "synod-2.synod-peers.shop.svc:7172"
          env:
            - {name: SYNOD_URL, value: "https://synod.shop.svc:7171"}
            - name: SYNOD_TOKEN
              valueFrom: {secretKeyRef: {name: synod-token, key: token}}
          resources:
            limits:
              memory: 192Mi
            requests:
              cpu: 50m
              memory: 192Mi
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: authority, mountPath: /etc/synod/authority, readOnly: true}
          command: [sh, -c, 'synod "$@" || echo "The rollback goes on."', synod]
---
# Source: synod/templates/jobs.yaml
# Helm reports success only when exactly these pods are the members, and all of them vote.
apiVersion: batch/v1
kind: Job
metadata:
  name: synod-after-0668da
  namespace: "shop"
  labels:
    app.kubernetes.io/component: job
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
  annotations:
    owner: platform
    helm.sh/hook: post-install,post-upgrade,post-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 3
  # Helm leaves a hook that has failed. One that it has given up on must not change the members much later.
  activeDeadlineSeconds: 900
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        app.kubernetes.io/component: job
        app.kubernetes.io/instance: synod
        app.kubernetes.io/name: synod
        team: platform
        tier: system
      annotations:
        scanned: "true"
        sidecar.istio.io/inject: "false"
    spec:
      restartPolicy: Never
      serviceAccountName: synod
      automountServiceAccountToken: false
      # The variables that Kubernetes adds for services could be taken for settings.
      enableServiceLinks: false
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      priorityClassName: high
      nodeSelector:
        pool: system
      tolerations:
      - key: system
        operator: Exists
      volumes:
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 32Mi}
        - name: authority
          secret:
            secretName: synod-api
            items: [{key: ca.crt, path: ca.crt}]
      containers:
        - name: check
          image: synod/coordinator:0.3.0@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          args:
            - "members"
            - "check"
            - "--only"
            - "--within=15m"
            - "--ca=/etc/synod/authority/ca.crt"
            - "synod-0.synod-peers.shop.svc:7172"
            - "synod-1.synod-peers.shop.svc:7172"
            - "synod-2.synod-peers.shop.svc:7172"
          env:
            - {name: SYNOD_URL, value: "https://synod.shop.svc:7171"}
            - name: SYNOD_TOKEN
              valueFrom: {secretKeyRef: {name: synod-token, key: token}}
          resources:
            limits:
              memory: 192Mi
            requests:
              cpu: 50m
              memory: 192Mi
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: authority, mountPath: /etc/synod/authority, readOnly: true}
---
# Source: synod/templates/backup.yaml
# Saves the state to a dated file, and deletes this cluster's oldest ones.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: synod-backup
  namespace: "shop"
  labels:
    app.kubernetes.io/component: backup
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
  annotations:
    owner: platform
spec:
  schedule: "15 3 * * *"
  timeZone: Etc/UTC
  suspend: false
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      activeDeadlineSeconds: 1800
      template:
        metadata:
          labels:
            app.kubernetes.io/component: backup
            app.kubernetes.io/instance: synod
            app.kubernetes.io/name: synod
            team: platform
            tier: system
          annotations:
            scanned: "true"
            sidecar.istio.io/inject: "false"
        spec:
          serviceAccountName: synod
          automountServiceAccountToken: false
          # The variables that Kubernetes adds for services could be taken for settings.
          enableServiceLinks: false
          securityContext:
            fsGroupChangePolicy: OnRootMismatch
            runAsNonRoot: true
            seccompProfile:
              type: RuntimeDefault
          priorityClassName: high
          nodeSelector:
            pool: system
          tolerations:
          - key: system
            operator: Exists
          volumes:
            - name: tmp
              emptyDir: {medium: Memory, sizeLimit: 32Mi}
            - name: authority
              secret:
                secretName: synod-api
                items: [{key: ca.crt, path: ca.crt}]
            - {name: backups, persistentVolumeClaim: {claimName: backups}}
          restartPolicy: Never
          containers:
            - name: snapshot
              image: synod/coordinator:0.3.0@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
              imagePullPolicy: IfNotPresent
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                  - ALL
                readOnlyRootFilesystem: true
              args:
                - "snapshot"
                - "--dated"
                - "--keep=14"
                - "--ca=/etc/synod/authority/ca.crt"
                - "/backups"
              env:
                - {name: SYNOD_URL, value: "https://synod.shop.svc:7171"}
                - name: SYNOD_TOKEN
                  valueFrom: {secretKeyRef: {name: synod-token, key: token}}
                - {name: JAVA_OPTS, value: "-XX:MaxRAMPercentage=60"}
              resources:
                limits:
                  memory: 512Mi
                requests:
                  cpu: 100m
                  memory: 256Mi
              terminationMessagePolicy: FallbackToLogsOnError
              volumeMounts:
                - {name: tmp, mountPath: /tmp}
                - {name: authority, mountPath: /etc/synod/authority, readOnly: true}
                - {name: backups, mountPath: /backups}
---
# Source: synod/templates/webhook.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: shop-synod-webhook
  annotations:
    owner: platform
  labels:
    app.kubernetes.io/component: webhook
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
    team: platform
webhooks:
  - name: sidecars.synod.dev
    admissionReviewVersions: [v1]
    clientConfig:
      service: {name: synod-webhook, namespace: "shop", path: /inject}
      caBundle: c2lnbmVk
    rules:
      - {operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods], scope: Namespaced}
    # The API server calls the webhook for these pods only.
    objectSelector:
      matchLabels: {synod.dev/inject: "true"}
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values: ["shop"]
    failurePolicy: Ignore
    # Once more where another webhook adds containers after this one: they get their environment, and no second sidecar.
    reinvocationPolicy: IfNeeded
    sideEffects: None
    timeoutSeconds: 5
