import { parseKubeValue, type KubeObject, type KubeValue } from './value.ts'
import { isObjectKey, isSecretKey } from '../../../model/stored-objects.ts'
import type { KeyWrite, ObjectChange } from '../../../model/application.ts'
import type { KubeChange } from '../model/change.ts'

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
