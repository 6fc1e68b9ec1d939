import type { BugName } from '../../../model/releases/release-behavior.ts'

/** The risk levels of a step, least destructive first. Every level after `backup` needs a backup before it. */
export const RISKS = [
  'none',
  'backup',
  'rewrites-files',
  'discards-history',
  'discards-member',
  'discards-writes',
] as const

type Risk = (typeof RISKS)[number]

/** A step that advice can recommend. Its text has the same ID in `src/web/i18n/<lang>/advice.ts`. */
interface Remedy {
  readonly risk: Risk
  /** Shell commands, with placeholders in capitals. */
  readonly commands: readonly string[]
  /** Set if the step works on a running cluster, whose backup is a snapshot rather than a copy of its files. */
  readonly isOnline?: true
  /** Set if the step needs other members: the step that takes its place in a single-member cluster. */
  readonly ifOnlyMember?: RemedyId
  /** A less destructive step for a two-member cluster, which has no majority while one member is down. */
  readonly ifTwoMembers?: RemedyId
  /** Known bugs that this step can trigger. */
  readonly hazards?: readonly BugName[]
}

const DEFRAG = 'etcdctl defrag --cluster --command-timeout=60s'
const DISARM = 'etcdctl alarm disarm'
const ADD = 'etcdctl member add NAME --peer-urls=URL'
const REMOVE = 'etcdctl member remove ID'
const DEFRAG_BUGS = ['defrags-without-index', 'panics-after-failed-defrag'] as const

const TABLE = {
  'known-cause': { risk: 'none', commands: [] },
  'compare-hashes': { risk: 'none', commands: ['etcdctl endpoint hashkv --cluster'] },
  'free-disk': { risk: 'none', commands: [] },
  'start-others': { risk: 'none', commands: [] },
  'copy-data-dir': { risk: 'backup', commands: ['cp -a DIR BACKUP_DIR'] },
  'save-snapshot': { risk: 'backup', commands: ['etcdctl snapshot save backup.db'] },
  'start-fixed-release': { risk: 'rewrites-files', commands: [] },
  'snapshot-on-3.6': {
    risk: 'rewrites-files',
    commands: ['etcd --name NAME --data-dir DIR --snapshot-count=1'],
  },
  'raise-quota': { risk: 'rewrites-files', isOnline: true, commands: [] },
  defragment: { risk: 'rewrites-files', isOnline: true, commands: [DEFRAG], hazards: DEFRAG_BUGS },
  compact: {
    risk: 'discards-history',
    isOnline: true,
    commands: ['etcdctl compact REVISION', DEFRAG],
    hazards: ['forgets-compacted-revision', 'compacts-last-tombstone', ...DEFRAG_BUGS],
  },
  disarm: { risk: 'discards-history', isOnline: true, commands: [DISARM] },
  // The other member steps down without a majority, and so forgets how much of the log this one had.
  'resync-member': { risk: 'discards-member', commands: [] },
  'replace-member': {
    risk: 'discards-member',
    commands: [REMOVE, ADD],
    ifOnlyMember: 'restore-backup',
    ifTwoMembers: 'resync-member',
  },
  rejoin: { risk: 'discards-member', commands: [ADD], ifOnlyMember: 'restore-backup' },
  'force-new-cluster': {
    risk: 'discards-writes',
    commands: ['etcd --name NAME --data-dir DIR --force-new-cluster'],
    ifOnlyMember: 'restore-backup',
    ifTwoMembers: 'resync-member',
    hazards: ['force-new-cluster-drops-applied', 'force-new-cluster-keeps-learners'],
  },
  'restore-db': {
    risk: 'discards-writes',
    commands: ['etcdutl snapshot restore DIR/member/snap/db --skip-hash-check --data-dir DIR.new'],
  },
  'restore-backup': {
    risk: 'discards-writes',
    commands: ['etcdutl snapshot restore backup.db --data-dir DIR.new'],
  },
  'restore-file': {
    risk: 'discards-writes',
    commands: ['etcdutl snapshot restore backup.db --data-dir DIR.new'],
  },
} as const

export type RemedyId = keyof typeof TABLE

/** Every step that advice can recommend. Commands that can destroy data belong here and nowhere else. */
export const REMEDIES: Readonly<Record<RemedyId, Remedy>> = TABLE
