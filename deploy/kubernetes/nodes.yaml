# A three-node cluster behind a load balancer with TLS passthrough. Set your image (see the Dockerfile) and your
# --public.url, and store your host name's certificate in the ticketing-tls secret, in cert-manager's format.
# One-time setup, from this directory:
#
#   all=ticketing-0.nodes:7000,ticketing-1.nodes:7000,ticketing-2.nodes:7000
#   ticketing cluster init --dir keys --node ticketing-0 --advertise ticketing-0.nodes:7000 --join $all --data unused
#   for n in ticketing-1 ticketing-2; do
#       ticketing cluster add $n --dir keys --advertise $n.nodes:7000 --join $all --out keys/$n.yaml
#   done
#   kubectl create secret generic ticketing --from-file=keys/ticketing-{0,1,2}.yaml
#   kubectl create -f once.yaml && kubectl wait --for=condition=complete --timeout=5m job/ticketing-init
#   kubectl delete job ticketing-init
#
# keys/ holds the cluster's CA key, which you need to add nodes. Move it to a safe place, and delete unused/.
#
# A cluster refuses image uploads until it has a bucket. Store its settings, and restart the pods if they are running:
#
#   kubectl create secret generic ticketing-s3 --from-literal=TICKETING_S3_{ACCESS_KEY=…,SECRET_KEY=…} \
#       --from-literal=TICKETING_S3_{ENDPOINT=https://s3.eu-central-1.amazonaws.com,REGION=eu-central-1,BUCKET=…}
#
# To turn on the local model, uncomment the marked lines below:
#
#   sed -i 's/^#model //' nodes.yaml
#
# Deploy, and repeat after every change:
#
#   kubectl apply -f nodes.yaml
#   kubectl exec ticketing-0 -- /ticketing cluster status --data /data/node --wait
#   kubectl logs ticketing-0     # shows the setup link for the first operator
apiVersion: v1
kind: Service
metadata: {name: nodes}
spec:
  clusterIP: None
  publishNotReadyAddresses: true    # nodes must find each other before they can become ready
  selector: {app: ticketing}
  ports: [{name: nodes, port: 7000}]
---
apiVersion: v1
kind: Service
metadata: {name: forum}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local    # preserves client IP addresses for rate limiting
  selector: {app: ticketing}
  ports: [{name: https, port: 443, targetPort: 8443}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ticketing}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: ticketing}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ticketing}
spec:
  serviceName: nodes
  replicas: 3
  podManagementPolicy: Parallel    # a single pod cannot reach quorum, so start all at once
  selector: {matchLabels: {app: ticketing}}
  template:
    metadata: {labels: {app: ticketing}}
    spec:
      enableServiceLinks: false    # service variables that start with TICKETING_ would be read as settings
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 40
      securityContext:
        runAsNonRoot: true
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: {matchLabels: {app: ticketing}}
      containers:
        - name: ticketing
          image: &image registry.example.org/ticketing
          args: [serve, --config, "/config/$(POD).yaml", --data, /data/node,
                 --tls.cert, /tls/tls.crt, --tls.key, /tls/tls.key,
                 --public.url, "https://forum.example.org"]    # use the Service's port, not the pod's
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
#model             - {name: TICKETING_MODELS_LOCAL, value: /data/model}
          envFrom: [{secretRef: {name: ticketing-s3, optional: true}}]
          resources: {requests: {cpu: "1", memory: 1Gi}, limits: {memory: 2Gi}}
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          # Probes do not verify the certificate, and these endpoints accept any Host header.
          startupProbe: {httpGet: {path: /healthz, port: 8443, scheme: HTTPS}, periodSeconds: 1, failureThreshold: 300}
          # /quorumz takes a cut-off pod out of the Service. With /readyz, pods without a majority serve stale data.
          readinessProbe: {httpGet: {path: /quorumz, port: 8443, scheme: HTTPS}, periodSeconds: 2}
          livenessProbe: {httpGet: {path: /healthz, port: 8443, scheme: HTTPS}, periodSeconds: 10, failureThreshold: 6}
          lifecycle: {preStop: {sleep: {seconds: 5}}}    # gives the load balancer time to stop routing here
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /config}
            - {name: tls, mountPath: /tls}
            - {name: tmp, mountPath: /tmp}    # for imports and config check
#model       initContainers:
#model         - name: model    # downloads only if the volume lacks this image's model
#model           image: *image
#model           args: [model, download, /data/model]
#model           resources: {requests: {cpu: "1", memory: 1Gi}, limits: {memory: 2Gi}}
#model           securityContext:
#model             {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
#model           volumeMounts: [{name: data, mountPath: /data}]
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: config, secret: {secretName: ticketing}}
        - {name: tls, secret: {secretName: ticketing-tls}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
