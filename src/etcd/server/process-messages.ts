import type { Message } from '../pb/raftpb.ts'

/**
 * Filters a Ready's messages like etcd's `processMessages`: keeps only the last MsgAppResp, and separates the
 * snapshots, which are sent together with the db.
 */
export function processMessages(messages: readonly Message[]): {
  readonly others: readonly Message[]
  readonly snapshots: readonly Message[]
} {
  const last = messages.findLastIndex(({ type }) => type === 'MsgAppResp')
  const kept = last < 0 ? messages : messages.filter(({ type }, i) => type !== 'MsgAppResp' || i === last)
  const snapshots = kept.filter(({ type }) => type === 'MsgSnap')
  return { others: snapshots.length === 0 ? kept : kept.filter(({ type }) => type !== 'MsgSnap'), snapshots }
}
