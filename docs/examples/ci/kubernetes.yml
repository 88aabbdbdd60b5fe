# Kubernetes: 20 pods search your story at once, each with a twentieth of a million runs.
# Put story.yaml and zablab.tgz on the volume first. The Job fails if a property is violated.
# A pod that is lost is started again, and continues after its own results.
# Afterwards: zablab report --strict /results/part-*.ndjson
apiVersion: batch/v1
kind: Job
metadata:
  name: zablab
spec:
  completionMode: Indexed
  completions: 20
  parallelism: 20
  backoffLimitPerIndex: 3
  # A violation (1), a wrong file (2) and a search without a verdict (3) would be the same again.
  podFailurePolicy:
    rules:
      - action: FailIndex
        onExitCodes: { containerName: fuzz, operator: In, values: [1, 2, 3] }
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: fuzz
          image: node:26
          workingDir: /results
          command:
            - sh
            - -c
            - >
              npm install --global ./zablab.tgz || exit 75;
              zablab fuzz story.yaml --runs 1000000 --workers 2
              --shard $((JOB_COMPLETION_INDEX + 1))/20
              --results part-$JOB_COMPLETION_INDEX.ndjson
          resources:
            requests: { cpu: '2', memory: 1Gi }
            limits: { cpu: '2', memory: 1Gi }
          volumeMounts:
            - { name: results, mountPath: /results }
      volumes:
        - name: results
          persistentVolumeClaim: { claimName: zablab-results }
