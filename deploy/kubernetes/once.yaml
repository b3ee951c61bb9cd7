# Creates the first node's volume and initializes the cluster on it. See the top of nodes.yaml. Run this only once.
# Do not run it again if that volume is lost: the node recovers its data from the other nodes.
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
