import type { ApplicationCodec, ObjectRequest, KeyWrite, ObjectChange } from '../../../model/application.ts'
import { isObjectKey, OBJECT_KEY_PREFIX, isSecretKey } from '../../../model/stored-objects.ts'
import { APPLICATION_NAME } from '../model/constants.ts'
import { parseKubeValue, type KubeObject, type KubeValue } from './value.ts'
import type { TraceEvent, TraceEventOf } from '../../../model/events/trace.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import type { KubeChange } from '../model/change.ts'

/** Sorts the keys of kube-apiserver into those that a reader looks for and the background. */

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
function isKubeForegroundKey(key: string): boolean {
  return isObjectKey(key) && classifyKubeBackground(key) === null
}

/** Returns whether a key or prefix names a whole resource, as the API server's own caches do when they list it. */
export function isKubeResourceKey(key: string): boolean {
  const [first = '', ...rest] = key.slice(OBJECT_KEY_PREFIX.length).replace(/\/$/, '').split('/')
  const hasGroup = first.includes('.') || first === 'services'
  return rest.length <= Number(hasGroup)
}

/** Returns the state of a request after an event, or null if the event does not start or end a request about one foreground object or namespace. */
export function toKubeRequest(event: TraceEvent): ObjectRequest | null {
  if (event.kind !== 'client-sent' && event.kind !== 'client-done') return null
  const subject = findSubject(event.what)
  if (subject === null || !isKubeForegroundKey(subject.key) || isKubeResourceKey(subject.key)) return null
  const { request, at } = event
  const state = event.kind === 'client-sent' ? 'waiting' : findOutcome(event)
  const error = event.kind === 'client-done' && state === 'error' ? event.text.trim() : null
  const storeRevision = event.kind === 'client-done' ? event.revision : 0
  return {
    request,
    ...subject,
    at,
    state,
    storeRevision,
    error: error?.replace(/^.*(desc = |(?=etcdserver:))/s, '') ?? null,
  }
}

/** Returns whether a request is about a background object, or is a list, poll or watch that feeds the watch cache. */
function isKubeBackgroundRequest(what: ClientRequest): boolean {
  const key = 'key' in what ? what.key : (findSubject(what)?.key ?? '')
  if (classifyKubeBackground(key) !== null) return true
  if (!isObjectKey(key)) return false
  if (what.verb === 'watch') return what.prevKv && what.revision > 0
  return what.verb === 'get' && (what.limit !== undefined || what.countOnly === true)
}

function findSubject(what: ClientRequest): Pick<ObjectRequest, 'verb' | 'key' | 'revision'> | null {
  if (what.verb === 'get') return { verb: 'get', key: what.key, revision: what.revision ?? 0 }
  const compare = what.verb === 'txn' ? what.compare[0] : undefined
  if (compare?.target !== 'MOD' || compare.result !== 'EQUAL') return null
  return { verb: 'txn', key: compare.key, revision: Number(compare.value) }
}

function findOutcome({ status, finding, failure }: TraceEventOf<'client-done'>): ObjectRequest['state'] {
  if (status === 'ok') return finding?.kind === 'condition-failed' ? 'conflict' : 'ok'
  return failure === 'interrupted' ? 'abandoned' : 'error'
}

export const kubernetes: ApplicationCodec = {
  name: APPLICATION_NAME,
  bulkPrefix: `${OBJECT_KEY_PREFIX}events/`,
  usesStore: (read) => {
    // Every API server creates this Namespace when it starts, and refuses to delete it.
    const namespace = read(`${OBJECT_KEY_PREFIX}namespaces/default`)
    return namespace !== undefined && parseKubeValue(namespace) !== null
  },
  classifyKey: (key) => {
    if (classifyKubeBackground(key) !== null) return 'background'
    return isObjectKey(key) ? 'foreground' : null
  },
  isBackgroundRequest: isKubeBackgroundRequest,
  decodeRequest: toKubeRequest,
  describeWrite: describeKubeRevision,
}

const MAX_DETAIL_LENGTH = 40

/** Describes a revision by comparing it with the one before. Returns null for a key that is not Kubernetes'. */
export function describeKubeRevision({ key, value, version, previous }: KeyWrite): ObjectChange | null {
  if (!isObjectKey(key)) return null
  const [before, after] = [previous && parseKubeValue(previous), value && parseKubeValue(value)]
  const [old, current] = [asObject(before), asObject(after)]
  const type = (current ?? old)?.type ?? (isSecretKey(key) ? 'Secret' : null)
  const anonymous = (change: KubeChange): ObjectChange => ({ type, writer: null, change })
  if (value === null) return anonymous({ kind: 'deleted' })
  if (after === null) return anonymous({ kind: 'unknown', bytes: value.length })
  if (after.kind === 'encrypted') return anonymous({ kind: 'encrypted', provider: after.provider })
  if (version > 1 && old === null) return anonymous({ kind: 'stored', detail: findDetail(null, after) })
  const change = findChange(version === 1 ? null : old, after)
  return { type, writer: findManager(version === 1 ? null : old, after, change), change }
}

function asObject(value: KubeValue | null): KubeObject | null {
  return value?.kind === 'object' ? value : null
}

function findChange(before: KubeObject | null, after: KubeObject): KubeChange {
  const detail = findDetail(before, after)
  if (before === null) return { kind: 'created', detail }
  if (after.isTerminating && !before.isTerminating) return { kind: 'terminating' }
  if (after.node !== null && before.node === null) return { kind: 'bound', node: after.node }
  if (detail !== '' || before.parts === null || after.parts === null) return { kind: 'updated', detail }
  if (after.parts.spec !== before.parts.spec) return { kind: 'spec' }
  return { kind: after.parts.status === before.parts.status ? 'metadata' : 'status' }
}

/** Returns the first of the fields worth naming that differs, or ''. */
function findDetail(before: KubeObject | null, { replicas, data }: KubeObject): string {
  if (replicas !== null && replicas !== before?.replicas) return `replicas: ${replicas}`
  const field = Object.entries(data).find(([key, value]) => before?.data[key] !== value)
  if (field === undefined) return ''
  const detail = field.join(': ')
  return detail.length > MAX_DETAIL_LENGTH || /\p{Cc}/u.test(detail)
    ? `${field[0].slice(0, MAX_DETAIL_LENGTH)}: …`
    : detail
}

/**
 * Finds the writer among the field managers. Its entry is new or has changed, but so have those of the managers that lost
 * fields to it, and its timestamp counts only seconds. An ambiguous write therefore has no manager.
 */
function findManager(before: KubeObject | null, after: KubeObject, change: KubeChange): string | null {
  const old = before?.managers ?? []
  const [entries, names] = [new Set(old.map(({ entry }) => entry)), new Set(old.map(({ name }) => name))]
  const changed = after.managers.filter(({ entry }) => !entries.has(entry))
  const candidates = [
    changed.filter(({ name }) => !names.has(name)),
    changed,
    change.kind === 'status' ? after.managers.filter(({ subresource }) => subresource === 'status') : [],
  ].find((some) => some.length > 0)
  const [name = null, other] = new Set(candidates?.map((one) => one.name))
  return other === undefined ? name : null
}
