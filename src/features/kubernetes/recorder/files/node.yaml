# There is no kubelet. This object only gives the scheduler a place for Pods.
apiVersion: v1
kind: Node
metadata:
  name: node-1
status:
  capacity: { cpu: '4', memory: 8Gi, pods: '110' }
  conditions:
    - { type: Ready, status: 'True' }
