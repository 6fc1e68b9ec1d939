/** Sorts the keys of kube-apiserver into those that a reader looks for and the background. */
import { isObjectKey, OBJECT_KEY_PREFIX } from '../../../model/stored-objects.ts'

/** The key in which API servers agree on the next compaction. */
const COMPACTION_KEY = 'compact_rev_key'

/** Objects that are written all the time, or that every cluster has. They are counted instead of listed. */
export type KubeBackground = 'event' | 'lease' | 'built-in'

const SYSTEM_NAMESPACE = '(kube-system|kube-public|kube-node-lease)'
const LEASE = new RegExp(`^(masterleases/|peerserverleases/|leases/${SYSTEM_NAMESPACE}/)`)
const BUILT_IN = new RegExp(
  `^(${[
    // The control plane's own state, and Nodes, which their kubelets register and keep updating.
    '(apiregistration\\.k8s\\.io|flowschemas|prioritylevelconfigurations|ranges|ipaddresses|servicecidrs|minions|csinodes)/',
    'health$',
    '(clusterroles|clusterrolebindings)/(system:|(cluster-admin|admin|edit|view)$)',
    'priorityclasses/system-',
    `namespaces/(default|${SYSTEM_NAMESPACE})$`,
    `(services/)?[^/]+/${SYSTEM_NAMESPACE}/`,
    '(services/[^/]+|endpointslices)/default/kubernetes$',
    'serviceaccounts/[^/]+/default$',
    'configmaps/[^/]+/kube-root-ca\\.crt$',
  ].join('|')})`,
)

/** Classifies a key that a reader rarely looks for. Returns null for any other, including those of other programs. */
export function classifyKubeBackground(key: string): KubeBackground | null {
  if (!isObjectKey(key)) return key === COMPACTION_KEY ? 'built-in' : null
  const path = key.slice(OBJECT_KEY_PREFIX.length)
  if (path.startsWith('events/')) return 'event'
  if (LEASE.test(path)) return 'lease'
  return BUILT_IN.test(path) ? 'built-in' : null
}

/** Returns whether a key holds a Kubernetes object that is not in the background. */
export function isKubeForegroundKey(key: string): boolean {
  return isObjectKey(key) && classifyKubeBackground(key) === null
}

/** Returns whether a key or prefix names a whole resource, as the API server's own caches do when they list it. */
export function isKubeResourceKey(key: string): boolean {
  const [first = '', ...rest] = key.slice(OBJECT_KEY_PREFIX.length).replace(/\/$/, '').split('/')
  const hasGroup = first.includes('.') || first === 'services'
  return rest.length <= Number(hasGroup)
}
