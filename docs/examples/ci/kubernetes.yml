# Kubernetes: 20 pods search at once, each a twentieth of a million runs.
# A pod that fails is started again, and continues after its own results.
# Afterwards: zablab report /results/part-*.ndjson
apiVersion: batch/v1
kind: Job
metadata:
  name: zablab
spec:
  completionMode: Indexed
  completions: 20
  parallelism: 20
  backoffLimitPerIndex: 3
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: fuzz
          image: node:22
          # Exit code 1 means that a property was violated: the pod has done its work.
          command:
            - sh
            - -c
            - >
              npm install --global zablab && cd /results || exit 2;
              zablab fuzz --runs 1000000
              --shard $((JOB_COMPLETION_INDEX + 1))/20
              --results part-$JOB_COMPLETION_INDEX.ndjson
              || test $? = 1
          resources:
            requests: { cpu: '2', memory: 1Gi }
          volumeMounts:
            - { name: results, mountPath: /results }
      volumes:
        - name: results
          persistentVolumeClaim: { claimName: zablab-results }
