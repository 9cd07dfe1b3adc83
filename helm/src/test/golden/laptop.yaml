---
# Source: synod/templates/poddisruptionbudget.yaml
# Kubernetes may end one voter at a time, so that a majority stays.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: synod
  labels:
    app.kubernetes.io/name: synod
    app.kubernetes.io/instance: "synod"
    app.kubernetes.io/component: voter
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: synod-0.1.0
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: synod
      app.kubernetes.io/instance: "synod"
      app.kubernetes.io/component: voter
---
# Source: synod/templates/serviceaccount.yaml
# A name for use in policies. It has no rights and no token.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: synod
  labels:
    app.kubernetes.io/name: synod
    app.kubernetes.io/instance: "synod"
    app.kubernetes.io/component: voter
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: synod-0.1.0
automountServiceAccountToken: false
---
# Source: synod/templates/service-peers.yaml
# For the nodes: a name for each pod, also before it is ready, because nodes need each other to become ready.
apiVersion: v1
kind: Service
metadata:
  name: synod-peers
  labels:
    app.kubernetes.io/name: synod
    app.kubernetes.io/instance: "synod"
    app.kubernetes.io/component: peers
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: synod-0.1.0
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
# For clients: any ready node takes any request.
apiVersion: v1
kind: Service
metadata:
  name: synod
  labels:
    app.kubernetes.io/name: synod
    app.kubernetes.io/instance: "synod"
    app.kubernetes.io/component: voter
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: synod-0.1.0
spec:
  selector:
    app.kubernetes.io/name: synod
    app.kubernetes.io/instance: "synod"
    app.kubernetes.io/component: voter
  ports:
    - {name: api, port: 7171, targetPort: api}
---
# Source: synod/templates/test-lock-and-event.yaml
# `helm test`: takes a lock and reads the event of its grant, each from any node.
apiVersion: v1
kind: Pod
metadata:
  name: synod-test
  labels:
    app.kubernetes.io/name: synod
    app.kubernetes.io/instance: "synod"
    app.kubernetes.io/component: job
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: synod-0.1.0
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  # Nothing here asks the Kubernetes API for anything.
  serviceAccountName: synod
  automountServiceAccountToken: false
  # The variables that Kubernetes adds for services could be taken for settings.
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: {type: RuntimeDefault}
  restartPolicy: Never
  containers:
    - name: test
      image: synod/coordinator:0.1.0
      imagePullPolicy: IfNotPresent
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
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
        requests: {cpu: 50m, memory: 192Mi}
        limits: {memory: 192Mi}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
  volumes:
    - name: tmp
      emptyDir: {medium: Memory, sizeLimit: 32Mi}
---
# Source: synod/templates/statefulset.yaml
# The voters. A pod's name gives its node's id, address and volume, and these never change.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: synod
  labels:
    app.kubernetes.io/name: synod
    app.kubernetes.io/instance: "synod"
    app.kubernetes.io/component: voter
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: synod-0.1.0
  annotations:
    # Read at the next upgrade: see _running.tpl.
    synod.dev/founders: "1"
    synod.dev/voters: "1"
spec:
  replicas: 1
  serviceName: synod-peers
  # All pods start at once: a voter needs the votes of others to become ready.
  podManagementPolicy: Parallel
  # Volumes hold promises and votes. Kubernetes keeps them at zero pods, and without the StatefulSet.
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector:
    matchLabels:
      app.kubernetes.io/name: synod
      app.kubernetes.io/instance: "synod"
      app.kubernetes.io/component: voter
  template:
    metadata:
      # No labels that change with the chart's version or the number of voters: they would restart every node.
      labels:
        app.kubernetes.io/name: synod
        app.kubernetes.io/instance: "synod"
        app.kubernetes.io/component: voter
    spec:
      # Nothing here asks the Kubernetes API for anything.
      serviceAccountName: synod
      automountServiceAccountToken: false
      # The variables that Kubernetes adds for services could be taken for settings.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      # preStop takes 3 s. The server takes at most 20 s to hand over, answer and close.
      terminationGracePeriodSeconds: 30
      affinity: # a spread constraint would put two of three voters on one machine if there are only two
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: synod
                  app.kubernetes.io/instance: "synod"
                  app.kubernetes.io/component: voter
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
          image: synod/coordinator:0.1.0
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          args: [server]
          env:
            - {name: SYNOD_CLUSTER_ID, value: "shop.synod"}
            - {name: SYNOD_CLUSTER_MEMBERS, value: "1=synod-0.synod-peers.shop.svc:7172"}
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            # A pod that is not a member yet joins the cluster. Its id comes from its name; this is its address.
            - {name: SYNOD_PEER_ADVERTISED, value: "$(POD_NAME).synod-peers.shop.svc:7172"}
            - {name: SERVER_ADDRESS, value: "0.0.0.0"}
            # The heap's part of the container's memory. Java's default is a quarter.
            - {name: JAVA_OPTS, value: "-XX:MaxRAMPercentage=50"}
            - {name: SYNOD_NODE_DATADIR, value: /var/lib/synod}
            # A damaged node, or a removed one that is added again, takes a new id by itself.
            - {name: SYNOD_NODE_ONDAMAGE, value: replace}
            - {name: SYNOD_SECURITY_OPEN, value: "true"}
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
          readinessProbe: # hears a president, and has caught up
            httpGet: {port: health, path: /actuator/health/readiness}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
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
        - name: data
          emptyDir: {}
