# The disk of the first node, and the beginning of a cluster on it: see the top of nodes.yaml. Never again, also not
# after the loss of that disk: then the node comes back from the others.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-ticketing-0}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: ticketing-init}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: init
          image: registry.example.org/ticketing
          args: [cluster, init, --config, /config/ticketing-0.yaml, --data, /data/node]
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts: [{name: data, mountPath: /data}, {name: config, mountPath: /config}]
      volumes:
        - {name: data, persistentVolumeClaim: {claimName: data-ticketing-0}}
        - {name: config, secret: {secretName: ticketing}}
