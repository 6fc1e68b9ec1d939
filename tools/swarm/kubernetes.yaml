# Searches 100,000 seeds in a hundred pods, twenty at a time. The image is the checkout after `npm ci`:
#
#   printf 'FROM node:22-slim\nWORKDIR /etcdscope\nCOPY . .\nRUN npm ci\n' | docker build -t REGISTRY/etcdscope -f - .
#   kubectl apply -f tools/swarm/kubernetes.yaml
#   kubectl wait --for=condition=complete --timeout=6h job/etcdscope-swarm
#   kubectl logs -l job-name=etcdscope-swarm --tail=-1 --max-log-requests=100 > swarm.json
#   node bin/etcdscope.js swarm merge swarm.json
apiVersion: batch/v1
kind: Job
metadata:
  name: etcdscope-swarm
spec:
  completionMode: Indexed
  completions: 100
  parallelism: 20
  # Pods that were evicted or whose node died; one that found something ends well.
  backoffLimit: 50
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: swarm
          image: REGISTRY/etcdscope
          command:
            - sh
            - -c
            - |
              first=$((JOB_COMPLETION_INDEX * 1000 + 1))
              node bin/etcdscope.js swarm --json --seeds $first..$((first + 999)) || test $? -eq 1
          resources:
            requests: { cpu: '1', memory: 512Mi }
