import type { Lang } from '../../../base/lang.ts'
import { formatSeconds } from '../../../base/text.ts'
import type { EntrySummary } from '../../../model/events/entry-summary.ts'
import type { MessageDetails } from '../../../model/panels/message.ts'
import { formatEventCaption } from '../../../i18n/captions.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'
import type { Catalog } from '../../../i18n/catalog.ts'

/** A row of a card. `paper` is the name in Figure 2 or 13 of the Raft paper. Either name is null if only the other has the field. */
export type Field = readonly [paper: string | null, etcd: string | null, value: string | number | boolean]

export interface MessageDescription {
  /** The paper's name for the message, if it has one. */
  readonly name: string
  /** Says how the paper differs or why a field has its value, if there is anything to say. */
  readonly note: string | null
  readonly fields: readonly Field[]
}

/** Names a message and its fields as the Raft paper does, next to the names in etcd's `raftpb.Message`. */
export function describeMessage(
  { sent: m, entries, rejectHint, uncappedCommit, snapshot, command }: MessageDetails,
  t: Catalog<'selectionCard'>,
  formatEntry: (entry: EntrySummary) => string,
): MessageDescription {
  const term: Field = ['term', 'Term', m.term]
  const leaderId: Field = ['leaderId', 'From', m.from]
  const leaderCommit: Field = ['leaderCommit', 'Commit', m.commit]
  const rest = m.entries > entries.length ? [t.more({ count: m.entries - entries.length })] : []
  const listed = [...entries.map(formatEntry), ...rest].join('\n') || t.none
  const inPaper = (name: string, ...fields: Field[]) => ({ name, note: null, fields })
  const etcdOnly = (name: string, ...fields: Field[]) => ({ name, note: t.notInPaper, fields })
  switch (m.type) {
    case 'MsgApp':
      return inPaper(
        'AppendEntries',
        term,
        leaderId,
        ['prevLogIndex', 'Index', m.index],
        ['prevLogTerm', 'LogTerm', m.logTerm],
        ['entries', 'Entries', listed],
        leaderCommit,
      )
    case 'MsgAppResp': {
      const hints: Field[] = [
        [null, 'RejectHint', rejectHint],
        [null, 'LogTerm', m.logTerm],
      ]
      return inPaper(
        t.reply({ name: 'AppendEntries' }),
        term,
        ['success', '!Reject', !m.reject],
        [null, 'Index', m.index],
        ...(m.reject ? hints : []),
      )
    }
    case 'MsgVote':
    case 'MsgPreVote':
      return (m.type === 'MsgVote' ? inPaper : etcdOnly)(
        m.type === 'MsgVote' ? 'RequestVote' : 'PreVote',
        term,
        ['candidateId', 'From', m.from],
        ['lastLogIndex', 'Index', m.index],
        ['lastLogTerm', 'LogTerm', m.logTerm],
      )
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      return (m.type === 'MsgVoteResp' ? inPaper : etcdOnly)(
        t.reply({ name: m.type === 'MsgVoteResp' ? 'RequestVote' : 'PreVote' }),
        term,
        ['voteGranted', '!Reject', !m.reject],
      )
    case 'MsgHeartbeat': {
      const note =
        uncappedCommit === null
          ? t.heartbeatNote
          : t.cappedCommit({ to: m.to, commit: m.commit, own: uncappedCommit })
      return { name: t.heartbeat, note, fields: [term, leaderId, leaderCommit] }
    }
    case 'MsgHeartbeatResp':
      return { name: t.reply({ name: t.heartbeat }), note: t.heartbeatNote, fields: [term] }
    case 'MsgSnap':
      return inPaper(
        'InstallSnapshot',
        term,
        leaderId,
        ['lastIncludedIndex', 'Metadata.Index', snapshot?.index ?? 0],
        ['lastIncludedTerm', 'Metadata.Term', snapshot?.term ?? 0],
      )
    case 'MsgProp':
      return etcdOnly(t.proposal, [null, 'Entries', listed])
    case 'MsgReadIndex':
      return etcdOnly('ReadIndex', [null, 'From', m.from])
    case 'MsgReadIndexResp':
      return etcdOnly(t.reply({ name: 'ReadIndex' }), [null, 'Term', m.term], [null, 'Index', m.index])
    case 'ClientRequest':
      return inPaper(t.clientRequest, [null, 'etcdctl', command])
    case 'ClientReply':
      return inPaper(t.clientReply, [null, 'etcdctl', command], [null, 'error', m.reject])
    default:
      return etcdOnly(m.type.slice('Msg'.length), [null, 'Term', m.term])
  }
}

/** Returns the sentence that says what has become of a message. */
export function describeFate(
  { sent: m, fate }: MessageDetails,
  t: Catalog<'selectionCard'>,
  lang: Lang,
): string {
  const { from, to } = m
  switch (fate.kind) {
    case 'not-sent':
      return t.notSent({ time: formatTime(m.at) })
    case 'in-flight':
      return fate.isDoomed ? t.doomed({ to }) : t.inFlight({ to, time: formatTime(fate.arrivesAt) })
    case 'queued':
      return t.queued({ to })
    case 'dropped':
      return t.drops[fate.why]({ from, to })
    case 'reached-client':
      return fate.completesRequest ? t.completes({ to }) : t.completesNothing({ to })
    case 'delivered':
      return typeof fate.reaction === 'string'
        ? t.reactions[fate.reaction]({ ...fate, m, from, to })
        : partsToPlainText(formatEventCaption(fate.reaction, lang) ?? [])
  }
}

function formatTime(micros: number): string {
  return `${formatSeconds(micros, 3)} s`
}
