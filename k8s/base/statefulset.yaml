apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: grapevine
  labels:
    app.kubernetes.io/name: grapevine
spec:
  serviceName: grapevine-gossip
  # With volumes, see "Scale" in docs/KUBERNETES.md before you change this.
  replicas: 3
  # Nodes are equal: none waits for another to start.
  podManagementPolicy: Parallel
  # A new version goes round pod by pod. Ready means that a pod has compared all it holds with a ready one, so the next
  # goes only when nothing is lost with it, and when proxies have heard of the one before.
  updateStrategy:
    type: RollingUpdate
  minReadySeconds: 10
  selector:
    matchLabels:
      app.kubernetes.io/name: grapevine
  template:
    metadata:
      labels:
        app.kubernetes.io/name: grapevine
    spec:
      serviceAccountName: grapevine
      automountServiceAccountToken: false
      # Variables for each Service of the namespace: the node asks for none of them.
      enableServiceLinks: false
      # GRAPEVINE_DRAIN and the node's own leave (at most 20 s) fit in, also on a busy machine.
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      # Spread the pods over machines and zones where possible. Machines that are being drained do not count.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: grapevine
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: grapevine
      # The scheduler ignores both constraints on machines without a zone label. This rule keeps the pods apart there.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: grapevine
      containers:
        - name: grapevine
          image: grapevine:0.1.0
          imagePullPolicy: IfNotPresent
          args: ["run", "/etc/grapevine/node.json"]
          # The last lines of the log say why a node did not start: `kubectl describe pod` shows them.
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            # Without this Secret the cluster's name keeps strays out, and nothing keeps attackers out but the NetworkPolicy:
            # kubectl create secret generic grapevine-gossip --from-literal=secret="$(openssl rand -hex 32)"
            # Pods with and without it do not understand each other: create it before the first pod.
            - name: GOSSIP_SECRET
              valueFrom:
                secretKeyRef:
                  name: grapevine-gossip
                  key: secret
                  optional: true
            # Each line of the log is one object, as what collects the logs of pods takes them best.
            - name: GRAPEVINE_LOG
              value: json
            # Where the pod runs. Kubernetes knows these labels from 1.35 on; before, and on machines without them, the variables are empty.
            - name: POD_REGION
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/region']
            - name: POD_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
            # For `kubectl exec grapevine-0 -- grapevine cluster`.
            - name: GRAPEVINE_URL
              value: http://127.0.0.1:8080
            # Until every proxy has heard that the pod ends, requests still come. The node serves them for this long
            # after SIGTERM, and asks their clients to connect anew.
            - name: GRAPEVINE_DRAIN
              value: 5s
            # Lets `grapevine doctor` and the alerts report a majority of the pods on one machine.
            - name: GRAPEVINE_MACHINE
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
          ports:
            - name: http
              containerPort: 8080
              protocol: TCP
            - name: gossip-udp
              containerPort: 7946
              protocol: UDP
            - name: gossip-tcp
              containerPort: 7946
              protocol: TCP
          startupProbe:
            httpGet:
              path: /health/live
              port: http
            periodSeconds: 1
            timeoutSeconds: 2
            failureThreshold: 60
          readinessProbe:
            httpGet:
              path: /health/ready
              port: http
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet:
              path: /health/live
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests:
              cpu: 250m
              memory: 1Gi
            limits:
              cpu: "2"
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: config
              mountPath: /etc/grapevine
              readOnly: true
      volumes:
        - name: config
          configMap:
            name: grapevine
