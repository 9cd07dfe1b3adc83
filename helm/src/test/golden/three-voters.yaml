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
        - "--"
        - "sh"
        - "-c"
        - "synod events synod.locks --key=helm-test  | grep -m 1 \"fencingToken\\\":$SYNOD_FENCING_TOKEN,\""
      env:
        - {name: SYNOD_URL, value: "http://synod.shop.svc:7171"}
      resources:
        limits:
          memory: 192Mi
        requests:
          cpu: 50m
          memory: 192Mi
      terminationMessagePolicy: FallbackToLogsOnError
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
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
            - "synod-0.synod-peers.shop.svc:7172"
            - "synod-1.synod-peers.shop.svc:7172"
            - "synod-2.synod-peers.shop.svc:7172"
          env:
            - {name: SYNOD_URL, value: "http://synod.shop.svc:7171"}
          resources:
            limits:
              memory: 192Mi
            requests:
              cpu: 50m
              memory: 192Mi
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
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
            - {"name":"SYNOD_SECURITY_OPEN","value":"true"}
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
      volumes:
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 64Mi}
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
  name: synod-rollback-562637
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
            - "synod-0.synod-peers.shop.svc:7172"
            - "synod-1.synod-peers.shop.svc:7172"
            - "synod-2.synod-peers.shop.svc:7172"
          env:
            - {name: SYNOD_URL, value: "http://synod.shop.svc:7171"}
          resources:
            limits:
              memory: 192Mi
            requests:
              cpu: 50m
              memory: 192Mi
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
          command: [sh, -c, 'synod "$@" || echo "The rollback goes on."', synod]
---
# Source: synod/templates/jobs.yaml
# Helm reports success only when exactly these pods are the members, and all of them vote.
apiVersion: batch/v1
kind: Job
metadata:
  name: synod-after-8394c4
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
            - "synod-0.synod-peers.shop.svc:7172"
            - "synod-1.synod-peers.shop.svc:7172"
            - "synod-2.synod-peers.shop.svc:7172"
          env:
            - {name: SYNOD_URL, value: "http://synod.shop.svc:7171"}
          resources:
            limits:
              memory: 192Mi
            requests:
              cpu: 50m
              memory: 192Mi
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
