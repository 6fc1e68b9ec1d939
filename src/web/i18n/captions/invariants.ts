import type { Lang } from '../../../base/lang.ts'

/** Plain-language description of each invariant, keyed by the name of its checker. */
const INVARIANT_DESCRIPTIONS: Readonly<Record<string, Readonly<Record<Lang, string>>>> = {
  'election-safety': { en: 'a term has one leader at most', zh: '一个任期最多一个领导者' },
  'leader-append-only': { en: 'a leader strikes nothing from its own log', zh: '领导者不会截掉自己的日志' },
  'log-matching': {
    en: 'where two logs have the same entry, all before it is the same',
    zh: '两份日志有一条相同，它前面的就都相同',
  },
  'leader-completeness': {
    en: 'what was committed is in the log of every later leader',
    zh: '提交过的条目，以后每个领导者的日志里都有',
  },
  'state-machine-safety': {
    en: 'all members apply the same entry at the same place',
    zh: '同一个位置，每个成员应用的都是同一条',
  },
  'durability-of-acknowledged-writes': {
    en: 'a write that was answered is never lost',
    zh: '回复过成功的写入，不会丢',
  },
  linearizability: {
    en: 'no client is told something older than what was told before it asked',
    zh: '客户端问到的，不会比它提问之前别人问到的更旧',
  },
  'revision-monotonicity': { en: 'revisions only rise', zh: '修订号只增不减' },
  'members-agree': {
    en: 'members at the same revision hold the same data',
    zh: '修订号相同的成员，数据也相同',
  },
  'watch-delivery': {
    en: 'a watch tells every change once, in order, and nothing older',
    zh: '监听按顺序告诉每一次改动，不漏，不重复，也不翻旧账',
  },
  'lease-ttl': {
    en: 'a lease that is renewed in time stays',
    zh: '按时续期的租约，不会被收走',
  },
  'prompt-commit': {
    en: 'what a majority has stored is committed soon',
    zh: '过半成员都存下的条目，很快就会提交',
  },
  'check-quorum': {
    en: 'a leader that too few answer stops leading',
    zh: '响应它的成员太少，领导者就不再领导',
  },
  'pre-vote': {
    en: 'nobody begins a term while a majority hears a leader',
    zh: '过半成员还收得到领导者的消息，就没有成员开始新的任期',
  },
  'strict-reconfig-check': {
    en: 'no change of members takes the majority from a cluster',
    zh: '成员变更不会让集群凑不够过半',
  },
  'no-fatal-exit': {
    en: 'no process dies as long as its disk keeps what it was told',
    zh: '磁盘没丢东西，进程就不会自己停掉',
  },
}

export function describeInvariant(name: string, lang: Lang): string {
  return INVARIANT_DESCRIPTIONS[name]?.[lang] ?? name
}
