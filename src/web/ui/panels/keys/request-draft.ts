import type {
  ClientRequest,
  KeyRangeOption,
  TxnCompare,
  TxnOp,
} from '../../../../model/input/client-request.ts'

/** Raw field values of the request form in the Keys panel. */
export interface RequestDraft {
  readonly verb:
    | 'put'
    | 'del'
    | 'txn'
    | 'lease-grant'
    | 'lease-revoke'
    | 'watch'
    | 'compaction'
    | 'defragment'
  readonly key: string
  readonly value: string
  /** Lease ID in hex. */
  readonly lease: string
  readonly prefix: boolean
  readonly number: string
  readonly compare: TxnCompareDraft
  readonly then: TxnOpDraft
  readonly else: TxnOpDraft
}

export interface TxnCompareDraft {
  readonly target: TxnCompare['target']
  readonly key: string
  readonly result: TxnCompare['result']
  readonly value: string
}

export interface TxnOpDraft {
  readonly verb: 'put' | 'del' | 'get' | 'none'
  /** Space-separated `key=value` pairs for a put, or keys for other operations. They all share one revision. */
  readonly keys: string
}

/** The request types in menu order, labeled with their etcdctl command. */
export const REQUEST_FORM_VERBS: readonly { readonly verb: RequestDraft['verb']; readonly text: string }[] = [
  { verb: 'put', text: 'put' },
  { verb: 'del', text: 'del' },
  { verb: 'txn', text: 'txn' },
  { verb: 'watch', text: 'watch' },
  { verb: 'lease-grant', text: 'lease grant' },
  { verb: 'lease-revoke', text: 'lease revoke' },
  { verb: 'compaction', text: 'compaction' },
  { verb: 'defragment', text: 'defrag' },
]

export const EMPTY_REQUEST_DRAFT: RequestDraft = {
  verb: 'put',
  key: '',
  value: '',
  lease: '',
  prefix: false,
  number: '',
  compare: { target: 'VALUE', key: '', result: 'EQUAL', value: '' },
  then: { verb: 'put', keys: '' },
  else: { verb: 'none', keys: '' },
}

/**
 * Builds the client request from a draft, or returns null if a field is missing or invalid. `read` is the revision
 * in the panel's `--rev` field (0 for the latest).
 */
export function draftToRequest(draft: RequestDraft, read: number): ClientRequest | null {
  const { verb, key, value, lease } = draft
  const span: { span?: KeyRangeOption } = draft.prefix ? { span: { kind: 'prefix' } } : {}
  const number = draft.number.trim() === '' ? null : parseInteger(draft.number)
  switch (verb) {
    case 'put':
      if (key === '' || !/^[0-9a-fA-F]{0,16}$/.test(lease.trim())) return null
      return { verb, key, value, ...(lease.trim() === '' ? {} : { lease: lease.trim().toLowerCase() }) }
    case 'del':
      return key === '' ? null : { verb, key, ...span }
    case 'txn':
      return draftToTxn(draft)
    case 'watch':
      if (key === '' || number === undefined) return null
      return {
        verb,
        key,
        ...span,
        revision: number ?? 0,
        prevKv: false,
        filters: [],
        progressNotify: false,
        requireLeader: true,
      }
    case 'lease-grant':
      return number === undefined ? null : { verb, ttl: number ?? 60, id: '0' }
    case 'lease-revoke':
      return /^[0-9a-fA-F]{1,16}$/.test(lease.trim()) ? { verb, id: lease.trim().toLowerCase() } : null
    case 'compaction': {
      if (number === undefined) return null
      const revision = number ?? read
      return revision === 0 ? null : { verb, revision, physical: false }
    }
    case 'defragment':
      return { verb }
  }
}

function draftToTxn({ compare, then, else: otherwise }: RequestDraft): ClientRequest | null {
  const { key, target, result } = compare
  const text = compare.value.trim()
  const wanted =
    target === 'VALUE' ? compare.value : target === 'LEASE' ? text : String(parseInteger(text) ?? '')
  if (
    key !== '' &&
    target !== 'VALUE' &&
    (wanted === '' || (target === 'LEASE' && !/^[0-9a-fA-F]{1,16}$/.test(text)))
  )
    return null
  const [success, failure] = [parseTxnOps(then), parseTxnOps(otherwise)]
  if (success === null || failure === null || success.length + failure.length === 0) return null
  return {
    verb: 'txn',
    compare: key === '' ? [] : [{ target, key, result, value: wanted }],
    success,
    failure,
  }
}

function parseTxnOps({ verb, keys }: TxnOpDraft): readonly TxnOp[] | null {
  if (verb === 'none') return []
  const words = keys.split(/\s+/).filter((word) => word !== '')
  if (words.length === 0) return null
  const ops = words.map((word): TxnOp | null => {
    if (verb === 'get') return { verb, key: word, serializable: false }
    if (verb === 'del') return { verb, key: word }
    const cut = word.indexOf('=')
    return cut < 1 ? null : { verb, key: word.slice(0, cut), value: word.slice(cut + 1) }
  })
  return ops.includes(null) ? null : (ops as readonly TxnOp[])
}

/** Parses a non-negative integer, or returns undefined. */
function parseInteger(text: string): number | undefined {
  return /^\s*\d{1,15}\s*$/.test(text) ? Number(text) : undefined
}
