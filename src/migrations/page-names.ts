/** The built-in pages that were deleted or renamed after a release, and the page that now covers the topic of each. */
import { getOwn } from '../base/get-own.ts'

/** Both names are file names in `guide/en`, or `faq-` and an entry's ID. If a successor goes too, update its entries. */
export const PAGE_SUCCESSORS: Readonly<Record<string, string>> = {
  'article-rotation': 'article-snapshot',
  'exercise-wal-name': 'lesson-rotation-and-snapshots',
  'faq-candidate-hears-leader': 'leader-election',
  'faq-cap': 'lesson-why-a-majority',
  'faq-config-takes-effect': 'joint-consensus',
  'faq-crash-after-commit': 'rule-no-op',
  'faq-failed-comparison': 'faq-create-if-absent',
  'faq-full-restart': 'lesson-crash-recovery',
  'faq-get-then-watch': 'article-watch',
  'faq-higher-term': 'leader-failover',
  'faq-key-ttl': 'lease-keepalive',
  'faq-leader-commit': 'write-path',
  'faq-lock-scope': 'lesson-client-guarantees',
  'faq-re-adding': 'lesson-membership',
  'faq-reads-and-the-log': 'lesson-client-guarantees',
  'faq-same-revision': 'lesson-revisions',
  'faq-uncommitted-entries': 'lesson-partitions',
  'faq-watch-failover': 'article-watch',
  'faq-watch-guarantees': 'article-watch',
  'faq-who-snapshots': 'lesson-rotation-and-snapshots',
  'index-revision-version': 'lesson-revisions',
  'log-truncation': 'figure-7',
  'two-data-centers': 'lesson-partitions',
  'watch-compacted': 'lesson-compaction',
}

/** The URL keys whose value is a page's name without that prefix. The key `scene` takes any page's whole name. */
const PREFIXED_KINDS = ['lesson', 'exercise', 'demo'] as const
type PageKind = (typeof PREFIXED_KINDS)[number] | 'scene'

/** Returns today's name for a page name of any release, such as `exercise-wal-name`. Any other name is returned as it is. */
export function migratePageName(name: string): string {
  return getOwn(PAGE_SUCCESSORS, name) ?? name
}

/** Returns the successor of a page as a URL names it, whose kind may differ. If it has none, returns the same object. */
export function migratePageRef<Kind extends string>(ref: {
  readonly kind: Kind
  readonly id: string
}): { readonly kind: Kind | PageKind; readonly id: string } {
  const name = getOwn(PAGE_SUCCESSORS, ref.kind === 'scene' ? ref.id : `${ref.kind}-${ref.id}`)
  if (name === undefined) return ref
  const kind = PREFIXED_KINDS.find((one) => name.startsWith(`${one}-`))
  return kind === undefined ? { kind: 'scene', id: name } : { kind, id: name.slice(kind.length + 1) }
}
