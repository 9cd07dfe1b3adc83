---
# Source: synod/templates/webhook.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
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
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: synod
      app.kubernetes.io/instance: "synod"
      app.kubernetes.io/component: webhook
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: webhook}]
      from:
        - ipBlock:
            cidr: 10.0.0.0/28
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
  annotations:
    helm.sh/resource-policy: keep
data:
  clusterId: "shop.synod"
  founders: "3"
  voters: "3"
  journal: disk
  restored: ""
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
data:
  shop.synod.yaml: |
    initContainers:
      - name: synod
        restartPolicy: Always
        image: synod/coordinator:0.3.0
        imagePullPolicy: IfNotPresent
        args: [server]
        env:
          - {name: SYNOD_NODE_ROLE, value: observer}
          - {name: SYNOD_CLUSTER_ID, value: "shop.synod"}
          - {name: SYNOD_CLUSTER_MEMBERS, value: "1=synod-0.synod-peers.shop.svc:7172,2=synod-1.synod-peers.shop.svc:7172,3=synod-2.synod-peers.shop.svc:7172"}
          - {name: JAVA_OPTS, value: "-XX:MaxRAMPercentage=50"}
          # Only this pod can use the API. Kubelets and scrapers read health and metrics.
          - {name: SERVER_ADDRESS, value: "127.0.0.1"}
          - {name: SERVER_PORT, value: "7171"}
          - {name: MANAGEMENT_SERVER_ADDRESS, value: "0.0.0.0"}
          - {name: MANAGEMENT_SERVER_PORT, value: "7173"}
          - {"name":"SYNOD_SECURITY_CALLERS","value":"/etc/synod/callers/callers.yaml"}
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
          runAsGroup: 10001
          runAsNonRoot: true
          runAsUser: 10001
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
          - {name: synod-peer, mountPath: /etc/synod/peer, readOnly: true}
    volumes:
      - name: synod-tmp
        emptyDir: {medium: Memory, sizeLimit: 32Mi}
      # A pod can mount only the secrets of its own namespace. Without this one, it does not start.
      - name: synod-callers
        secret: {secretName: synod-callers}
      # This certificate only lets the pod observe: voters refuse it for a member.
      - name: synod-peer
        csi:
          driver: csi.cert-manager.io
          readOnly: true
          volumeAttributes:
            csi.cert-manager.io/issuer-name: company
            csi.cert-manager.io/issuer-kind: ClusterIssuer
            csi.cert-manager.io/dns-names: synod-observer
            csi.cert-manager.io/key-usages: digital signature,key encipherment,server auth,client auth
            csi.cert-manager.io/fs-group: "10001"
    env:
      - {name: SYNOD_CLIENT_ENDPOINTS, value: "http://localhost:7171"}
      - name: SYNOD_CLIENT_PROCESS
        valueFrom: {fieldRef: {fieldPath: metadata.name}}
  shop.orders.yaml: |
    initContainers:
      - name: synod
        restartPolicy: Always
        image: synod/coordinator:0.3.0
        imagePullPolicy: IfNotPresent
        args: [server]
        env:
          - {name: SYNOD_NODE_ROLE, value: observer}
          - {name: SYNOD_CLUSTER_ID, value: "shop.orders"}
          - {name: SYNOD_CLUSTER_MEMBERS, value: "1=orders-synod-0.orders-synod-peers.shop.svc:7172"}
          - {name: JAVA_OPTS, value: "-XX:MaxRAMPercentage=50"}
          # Only this pod can use the API. Kubelets and scrapers read health and metrics.
          - {name: SERVER_ADDRESS, value: "127.0.0.1"}
          - {name: SERVER_PORT, value: "7171"}
          - {name: MANAGEMENT_SERVER_ADDRESS, value: "0.0.0.0"}
          - {name: MANAGEMENT_SERVER_PORT, value: "7173"}
          - {"name":"SYNOD_SECURITY_CALLERS","value":"/etc/synod/callers/callers.yaml"}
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
          runAsGroup: 10001
          runAsNonRoot: true
          runAsUser: 10001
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
          - {name: synod-peer, mountPath: /etc/synod/peer, readOnly: true}
    volumes:
      - name: synod-tmp
        emptyDir: {medium: Memory, sizeLimit: 32Mi}
      # A pod can mount only the secrets of its own namespace. Without this one, it does not start.
      - name: synod-callers
        secret: {secretName: synod-callers}
      # This certificate only lets the pod observe: voters refuse it for a member.
      - name: synod-peer
        csi:
          driver: csi.cert-manager.io
          readOnly: true
          volumeAttributes:
            csi.cert-manager.io/issuer-name: company
            csi.cert-manager.io/issuer-kind: ClusterIssuer
            csi.cert-manager.io/dns-names: synod-observer
            csi.cert-manager.io/key-usages: digital signature,key encipherment,server auth,client auth
            csi.cert-manager.io/fs-group: "10001"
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
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  serviceAccountName: synod
  automountServiceAccountToken: false
  # The variables that Kubernetes adds for services could be taken for settings.
  enableServiceLinks: false
  securityContext:
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    runAsGroup: 10001
    runAsNonRoot: true
    runAsUser: 10001
    seccompProfile:
      type: RuntimeDefault
  volumes:
    - name: tmp
      emptyDir: {medium: Memory, sizeLimit: 32Mi}
    - name: authority
      secret:
        secretName: synod-api-tls
        items: [{key: ca.crt, path: ca.crt}]
  restartPolicy: Never
  containers:
    - name: test
      image: synod/coordinator:0.3.0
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
      annotations:
        synod.dev/revision: "1"
    spec:
      serviceAccountName: synod
      automountServiceAccountToken: false
      # The variables that Kubernetes adds for services could be taken for settings.
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      volumes:
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 32Mi}
        - name: authority
          secret:
            secretName: synod-api-tls
            items: [{key: ca.crt, path: ca.crt}]
      terminationGracePeriodSeconds: 1
      initContainers:
        - name: settle
          image: synod/coordinator:0.3.0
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
          image: synod/coordinator:0.3.0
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
    spec:
      serviceAccountName: synod
      automountServiceAccountToken: false
      # The variables that Kubernetes adds for services could be taken for settings.
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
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
          image: synod/coordinator:0.3.0
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          args: [webhook, "--cluster=shop.synod"]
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
          secret: {secretName: synod-webhook-tls}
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
  annotations:
    synod.dev/size: 8Gi
spec:
  replicas: 3
  serviceName: synod-peers
  # All pods start at once: a voter needs the votes of others to become ready.
  podManagementPolicy: Parallel
  # Kubernetes restarts the pods from the last to the first. It does not wait for a lower one that is away: refusals.yaml.
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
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
    spec:
      serviceAccountName: synod
      automountServiceAccountToken: false
      # The variables that Kubernetes adds for services could be taken for settings.
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      # preStop takes 3 s. The server takes at most 20 s to hand over, answer and close.
      terminationGracePeriodSeconds: 30
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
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
      containers:
        - name: synod
          image: synod/coordinator:0.3.0
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          args: [server]
          env:
            - {"name":"SYNOD_CLUSTER_ID","value":"shop.synod"}
            - {"name":"SYNOD_CLUSTER_MEMBERS","value":"1=synod-0.synod-peers.shop.svc:7172,2=synod-1.synod-peers.shop.svc:7172,3=synod-2.synod-peers.shop.svc:7172"}
            - {"name":"POD_NAME","valueFrom":{"fieldRef":{"fieldPath":"metadata.name"}}}
            - {"name":"SYNOD_PEER_ADVERTISED","value":"$(POD_NAME).synod-peers.shop.svc:7172"}
            - {"name":"SERVER_ADDRESS","value":"0.0.0.0"}
            - {"name":"JAVA_OPTS","value":"-XX:MaxRAMPercentage=50"}
            - {"name":"SYNOD_NODE_DATADIR","value":"/var/lib/synod"}
            - {"name":"SYNOD_NODE_ONDAMAGE","value":"replace"}
            - {"name":"SYNOD_SECURITY_CALLERS","value":"/etc/synod/callers/callers.yaml"}
            - {"name":"SERVER_SSL_BUNDLE","value":"api"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_API_KEYSTORE_CERTIFICATE","value":"file:/etc/synod/api/tls.crt"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_API_KEYSTORE_PRIVATEKEY","value":"file:/etc/synod/api/tls.key"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_API_KEYSTORE_VERIFYKEYS","value":"true"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_API_TRUSTSTORE_CERTIFICATE","value":"file:/etc/synod/api/ca.crt"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_API_RELOADONUPDATE","value":"true"}
            - {"name":"SYNOD_PEER_SSLBUNDLE","value":"peer"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_PEER_KEYSTORE_CERTIFICATE","value":"file:/etc/synod/peer/tls.crt"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_PEER_KEYSTORE_PRIVATEKEY","value":"file:/etc/synod/peer/tls.key"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_PEER_KEYSTORE_VERIFYKEYS","value":"true"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_PEER_TRUSTSTORE_CERTIFICATE","value":"file:/etc/synod/peer/ca.crt"}
            - {"name":"SPRING_SSL_BUNDLE_PEM_PEER_RELOADONUPDATE","value":"true"}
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
            - {name: api, mountPath: /etc/synod/api, readOnly: true}
            - {name: peer, mountPath: /etc/synod/peer, readOnly: true}
      volumes:
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 64Mi}
        - name: callers
          secret: {secretName: synod-callers}
        - name: api
          secret: {secretName: synod-api-tls}
        - name: peer
          # A certificate for this pod's own name. Its key exists nowhere else.
          csi:
            driver: csi.cert-manager.io
            readOnly: true
            volumeAttributes:
              csi.cert-manager.io/issuer-name: company
              csi.cert-manager.io/issuer-kind: ClusterIssuer
              csi.cert-manager.io/dns-names: "${POD_NAME}.synod-peers.shop.svc"
              csi.cert-manager.io/key-usages: digital signature,key encipherment,server auth,client auth
              csi.cert-manager.io/fs-group: "10001"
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
  name: synod-rollback-21876c
  namespace: "shop"
  labels:
    app.kubernetes.io/component: job
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
  annotations:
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
    spec:
      restartPolicy: Never
      serviceAccountName: synod
      automountServiceAccountToken: false
      # The variables that Kubernetes adds for services could be taken for settings.
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      volumes:
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 32Mi}
        - name: authority
          secret:
            secretName: synod-api-tls
            items: [{key: ca.crt, path: ca.crt}]
      containers:
        - name: settle
          image: synod/coordinator:0.3.0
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
  name: synod-after-626054
  namespace: "shop"
  labels:
    app.kubernetes.io/component: job
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
  annotations:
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
    spec:
      restartPolicy: Never
      serviceAccountName: synod
      automountServiceAccountToken: false
      # The variables that Kubernetes adds for services could be taken for settings.
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      volumes:
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 32Mi}
        - name: authority
          secret:
            secretName: synod-api-tls
            items: [{key: ca.crt, path: ca.crt}]
      containers:
        - name: check
          image: synod/coordinator:0.3.0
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
# Source: synod/templates/certificate.yaml
# The certificate of the API, for the service's name and the names of single nodes. Peer certificates: _volumes.tpl.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: synod-api
  namespace: "shop"
  labels:
    app.kubernetes.io/component: voter
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
spec:
  secretName: synod-api-tls
  issuerRef: {name: company, kind: ClusterIssuer}
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  usages: [digital signature, server auth]
  dnsNames:
    - synod
    - synod.shop
    - synod.shop.svc
    - synod.shop.svc.cluster.local
    - "*.synod-peers.shop.svc"
---
# Source: synod/templates/webhook-certificate.yaml
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: synod-webhook-authority
  namespace: "shop"
  labels:
    app.kubernetes.io/component: webhook
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
spec:
  isCA: true
  commonName: synod-webhook-authority
  secretName: synod-webhook-authority
  duration: 87600h
  privateKey: {algorithm: ECDSA, size: 256}
  issuerRef: {name: synod-webhook-beginning, kind: Issuer}
---
# Source: synod/templates/webhook-certificate.yaml
apiVersion: cert-manager.io/v1
kind: Certificate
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
spec:
  secretName: synod-webhook-tls
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  usages: [digital signature, server auth]
  issuerRef: {name: synod-webhook, kind: Issuer}
  dnsNames:
    - synod-webhook.shop.svc
---
# Source: synod/templates/webhook-certificate.yaml
# An authority of the webhook's own, for ten years: what the API server trusts stays the same when the webhook's
# certificate is renewed. One that signed itself would be refused until the API server knew the next.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: synod-webhook-beginning
  namespace: "shop"
  labels:
    app.kubernetes.io/component: webhook
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
spec:
  selfSigned: {}
---
# Source: synod/templates/webhook-certificate.yaml
apiVersion: cert-manager.io/v1
kind: Issuer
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
spec:
  ca: {secretName: synod-webhook-authority}
---
# Source: synod/templates/webhook.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: shop-synod-webhook
  annotations:
    cert-manager.io/inject-ca-from: shop/synod-webhook-authority
  labels:
    app.kubernetes.io/component: webhook
    app.kubernetes.io/instance: synod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: synod
    app.kubernetes.io/version: 0.3.0
    helm.sh/chart: synod-0.3.0
webhooks:
  - name: sidecars.synod.dev
    admissionReviewVersions: [v1]
    clientConfig:
      service: {name: synod-webhook, namespace: "shop", path: /inject}
    rules:
      - {operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods], scope: Namespaced}
    # The API server calls the webhook for these pods only.
    objectSelector:
      matchLabels: {synod.dev/inject: "true"}
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values: ["shop","till"]
    failurePolicy: Ignore
    # Once more where another webhook adds containers after this one: they get their environment, and no second sidecar.
    reinvocationPolicy: IfNeeded
    sideEffects: None
    timeoutSeconds: 5
