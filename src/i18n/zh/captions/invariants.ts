/** Plain-language description of each invariant, keyed by the name of its checker. */
export const INVARIANT_DESCRIPTIONS: Readonly<Record<string, string>> = {
  'election-safety': '一个任期最多一个领导者',
  'leader-append-only': '领导者不会截掉自己的日志',
  'log-matching': '两份日志有一条相同，它前面的就都相同',
  'leader-completeness': '提交过的条目，以后每个领导者的日志里都有',
  'state-machine-safety': '同一个位置，每个成员应用的都是同一条',
  'durability-of-acknowledged-writes': '回复过成功的写入，不会丢',
  linearizability: '客户端问到的，不会比它提问之前别人问到的更旧',
  'revision-monotonicity': '修订号只增不减',
  'members-agree': '修订号相同的成员，数据也相同',
  'watch-delivery': '监听按顺序告诉每一次改动，不漏，不重复，也不翻旧账',
  'lease-ttl': '按时续期的租约，不会被收走',
  'prompt-commit': '过半成员都存下的条目，很快就会提交',
  'check-quorum': '响应它的成员太少，领导者就不再领导',
  'pre-vote': '过半成员还收得到领导者的消息，就没有成员开始新的任期',
  'strict-reconfig-check': '成员变更不会让集群凑不够过半',
  'no-fatal-exit': '磁盘没丢东西，进程就不会自己停掉',
}
