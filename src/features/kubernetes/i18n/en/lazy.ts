import type { KubeChange } from '../../model/change.ts'

const kubernetes = {
  backgroundKinds: 'Events, Leases and built-in objects',
  backgroundKindsBrief: 'Events…',
  showBackground: (p: { n: number }) => `Show Events, Leases and built-in objects (${p.n})`,
  objectsNote:
    'An object’s resourceVersion is the etcd revision of its last write. Select a revision or a gray dot.',
  change: (p: KubeChange) => {
    switch (p.kind) {
      case 'created':
        return p.detail === '' ? 'created' : `created, ${p.detail}`
      case 'updated':
      case 'stored':
        return p.detail === '' ? 'updated' : p.detail
      case 'bound':
        return `bound to ${p.node}`
      case 'encrypted':
        return `encrypted with ${p.provider}`
      case 'unknown':
        return `${p.bytes} bytes`
      case 'terminating':
      case 'deleted':
        return p.kind
      default:
        return `${p.kind} updated`
    }
  },
  changeBrief: (p: KubeChange) =>
    p.kind === 'unknown'
      ? `${p.bytes} B`
      : p.kind === 'updated' || p.kind === 'stored'
        ? p.detail.replace(/^.*: /, '') || 'updated'
        : p.kind,
  revision: (p: { revision: number; change: string; manager: string | null }) =>
    `resourceVersion ${p.revision} · ${p.change}${p.manager === null ? '' : ` · field manager ${p.manager}`}`,
  exited: 'exited',
  restarting: 'restarting',
  watchCache: 'watch cache',
  cacheLoading: 'reloading from etcd',
  cacheStart: (p: { revision: number }) => `nothing before ${p.revision}`,
  secretHidden: 'value hidden',
  txn: (p: { revision: number; isDelete: boolean }) =>
    `Txn: ${p.isDelete ? 'delete' : 'put'}, if ${p.revision === 0 ? 'the key is new' : `mod_revision = ${p.revision}`}`,
  txnBrief: (p: { revision: number }) => `Txn: if ${p.revision === 0 ? 'new' : `still ${p.revision}`}`,
  range: (p: { revision: number }) =>
    p.revision === 0 ? 'Range: read the current state' : `Range: read at revision ${p.revision}`,
  stored: (p: { revision: number }) => `stored at revision ${p.revision}`,
  waiting: (p: { seconds: string }) => `no response for ${p.seconds} s`,
  response: (p: { state: 'ok' | 'conflict' | 'error' | 'abandoned'; current: number | null }) =>
    ({
      ok: 'OK',
      conflict: 'compare failed',
      error: 'error',
      abandoned: 'no response: the API server gives up',
    })[p.state] + (p.current === null ? '' : `: mod_revision is ${p.current}`),
  walExcerpt: (p: { member: string; file: string; offset: number; matches: number }) =>
    `WAL of ${p.member}, file ${p.file}, byte ${p.offset}: ${p.matches === 1 ? 'the only match' : `the last of ${p.matches} matches`}`,
  walExcerptBrief: (p: { member: string; offset: number }) => `WAL of ${p.member}, byte ${p.offset}`,
}

export const texts = { kubernetes }

declare module '../../../../i18n/catalog.ts' {
  interface Catalogs {
    readonly kubernetes: typeof kubernetes
  }
}
