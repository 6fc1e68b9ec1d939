import { type LogEntry, parseGoDuration } from './log-entry.ts'

/**
 * The messages that matter for a diagnosis, in the wording of etcd 3.3 to 3.7. The first match wins. `ID` stands for a
 * member ID. The groups are `self` (the member that logs), `peer`, `term`, `base` (an earlier term) and `took`.
 */
const MESSAGES = [
  ['client-timeout', /^retrying of unary invoker/],
  // Early, because in 3.4 and older these messages quote the user's keys.
  [
    'quota-full',
    /^(?:failed to apply request|apply request took|request ).*(?:result "error:|err is |request: |too long: )etcdserver: (?:no space|mvcc: database space exceeded)/,
  ],
  [
    'slow-request',
    /^apply request took too long|(?:^apply entries took too long \[|took too long \((?=[^)]{0,32}\) to execute))(?<took>[\w.]*)/,
  ],
  [
    'leader',
    /raft\.node: (?<self>ID) (?:elected leader|changed leader from ID to) (?<peer>ID) at term (?<term>\d+)/,
  ],
  ['leader', /\b(?<self>(?<peer>ID)) became leader at term (?<term>\d+)/],
  ['lost-leader', /raft\.node: (?<self>ID) lost leader (?<peer>ID) at term/],
  ['campaign', /\b(?<self>ID) is starting a new election at term (?<base>\d+)/],
  ['campaign', /\b(?<self>ID) became (?:pre-)?candidate at term (?<term>\d+)/],
  [
    'campaign',
    /\b(?<self>ID) \[logterm: (?<base>\d+), index: \d+\] sent Msg(?:Pre)?Vote request to (?<peer>ID) at term (?<term>\d+)/,
  ],
  ['vote-rejected', /\b(?<self>ID) received Msg(?:Pre)?VoteResp rejection from (?<peer>ID)/],
  ['vote-ignored', /\b(?<self>ID) \[logterm[^\]]*\] ignored Msg(?:Pre)?Vote from (?<peer>ID)/],
  [
    'higher-term-reply',
    /\b(?<self>ID) \[term: (?<base>\d+)\] received a Msg(?:App|Heartbeat)Resp message with higher term from (?<peer>ID) \[term: (?<term>\d+)/,
  ],
  ['transfer', /\b(?<self>ID) \[term \d+\] (?:received MsgTimeoutNow|starts to transfer leadership)/],
  ['stepped-down', /\b(?<self>ID) stepped down to follower since quorum is not active/],
  ['trouble', /\b(?<self>ID) (?:\[term: \d+\] ignored a Msg\w+ message with lower term|no leader at term)/],
  [
    'routine',
    /^(?<self>ID) (?:became follower|received Msg|\[(?:log)?term: |switched to configuration|as single-node)/,
  ],
  ['log-lost', /tocommit\(\d+\) is out of range/],
  ['disk-full', /no space left on device/],
  [
    'quota-full',
    /database space (?:quota )?exceeded|exceeded backend quota|alarm NOSPACE raised|etcdserver: no space/,
  ],
  ['member-removed', /member has been permanently removed|I've been removed from the cluster/],
  ['other-cluster', /cluster ID mismatch/i],
  [
    'files-damaged',
    /crc mismatch(?<!snap: crc mismatch)|max entry size limit exceeded|wal: (?:file|snapshot) not found|wal: slice bounds|(?:read wal|read WAL|open WAL).*(?:EOF|repair|proto)|failed to recover v3 backend|recovering backend from snapshot error|database file .* (?:is missing|does not match with snapshot)|freepages: failed|(?:invalid database|checksum error)(?! \w)|page \d+ already freed|invalid (?:freelist )?page|Page expected to be|state\.commit \d+ is out of range/,
  ],
  [
    'peer-certificate',
    /(?:peer|prober|Raft message).*(?:x509: |tls: (?:bad|expired|unknown) certificate)|does not match any of DNSNames/,
  ],
  ['certificate', /x509: |tls: (?:bad|expired|unknown) certificate/],
  ['slow-fsync', /^slow fdatasync|sync duration of (?<took>\S+), expected less/],
  [
    'late-heartbeat',
    /failed to send out heartbeat on time(?: \(exceeded the \S+ timeout for (?<took>[\w.]+))?/,
  ],
  ['defrag-end', /^finished defragment/],
  ['defrag', /^(?:starting (?:to )?defragment|defragmenting)/],
  ['stop', /^received signal; shutting down|received \w+ signal, shutting down/],
  ['killed', /^etcd\.service: [Mm]ain process exited, code=killed, status=9|^Killed process/],
  ['closed', /^closed etcd server/],
  ['boot', /^starting an etcd server|^etcd Version: /],
  ['start', /^starting etcd server|^starting server\.\.\. /],
  ['routine', /^(?:re)?starting member (?<self>ID) in cluster/],
  ['ready', /^published (?:local member to cluster|\{Name:)/],
  ['peer-up', /^peer (?:(?<peer>ID) )?became active/],
  ['peer-down', /^peer (?:(?<peer>ID) )?became inactive/],
  [
    'unreachable',
    /^prober detected unhealthy status|health check for peer (?<peer>ID) could not connect|^failed to reach the peer ?URL/,
  ],
  ['quota', /^enabled backend quota$/],
  ['upgraded', /^updated (?:the )?cluster version/],
  ['fatal', /alarm CORRUPT raised|found data inconsistency|found different hash|etcdserver: corrupt cluster/],
  [
    'no-leader',
    /^(?:failed to publish local member|publish error).*(?:timed out|deadline exceeded)|\/health (?:false|error); no leader/,
  ],
  [
    'timeout',
    /etcdserver: (?:request timed out|no leader|leader changed)|ReadIndex response took too long|timed out waiting for read index|sending buffer is full/,
  ],
  // Healthy members log these, although they read like failures.
  [
    'routine',
    /notify systemd|Type=notify|^setting up serving from embedded etcd failed(?!.*too many open files)|^failed to (?:update storage version|(?:receive|send) (?:watch|lease)|apply request|revoke|register grpc|detect default host|find (?:remote peer|member))|detect (?:storage )?schema version/,
  ],
  // Any other failure has no known cause, but the log must not be called healthy.
  [
    'trouble',
    /^(?:failed to|cannot|lost (?:the )?TCP|db file is flocked|rejected (?:the )?stream|serving \/health false|\/health error)|clock difference against peer|prober found high clock drift|main process exited(?!.*status=0)/i,
  ],
] as const

export type LogEventKind = (typeof MESSAGES)[number][0]

const PATTERNS = MESSAGES.map(([kind, { source, flags }]) => ({
  kind,
  pattern: new RegExp(source.replace(/(?<!cluster )ID/g, '[\\da-f]{1,16}'), flags),
}))

const ALARM = /^(?:alarm raised|serving \/health false due to an alarm|\/health error.*alarm)/i
const NO_FACTS = { self: null, peer: null, term: null, base: null, took: 0 }
const TOOK = /"(?:took|exceeded-duration)": ?"([^"]*)"/
/** Matches a quota below 100 MB. */
const SMALL_QUOTA = /"quota-size-bytes": ?\d{1,8}[,}]/

/** A cache for `firstMatch`. Most messages are constant, because their values are in fields. */
const FIRST_MATCHES = new Map<string, number>()

/** Returns the index of the first pattern that matches, or the number of patterns. */
function firstMatch(message: string): number {
  let index = FIRST_MATCHES.get(message)
  if (index === undefined) {
    index = PATTERNS.findIndex(({ pattern }) => pattern.test(message))
    if (index < 0) index = PATTERNS.length
    if (FIRST_MATCHES.size >= 1000) FIRST_MATCHES.clear()
    FIRST_MATCHES.set(detach(message), index)
  }
  return index
}

/** Copies a substring, which in V8 would otherwise keep its whole chunk in memory. */
export function detach(text: string): string {
  return ` ${text}`.slice(1)
}

/** The facts in one recognized message. */
export interface LogMessage {
  readonly kind: LogEventKind
  readonly self: string | null
  /** The other member that the message is about. For `leader` and `lost-leader`, the leader. */
  readonly peer: string | null
  readonly term: number | null
  /** The term before an election or a jump, or the term of a candidate's last entry. */
  readonly base: number | null
  /** A duration in ms, or 0. */
  readonly took: number
}

/** A recognized message, or a burst of the same message from one member. */
export interface LogEvent {
  readonly kind: LogEventKind
  /** The member that logged it, if known. */
  member: string | null
  readonly peer: string | null
  /** The times of the first and the last message, in ms. Both are 0 in a log without timestamps. */
  readonly at: number
  until: number
  /** The number of messages, or for `campaign` the number of elections. */
  count: number
  /** The highest `term`, the lowest `base` and the longest `took` in the burst. */
  term: number | null
  base: number | null
  took: number
  /** The release that a `start` names, such as `3.5.21`. */
  readonly version: string | null
  readonly file: string
  readonly line: number
  readonly text: string
}

/** Returns what an entry says, or null if it has no bearing on a diagnosis. */
export function recognizeMessage({ message, fields, level }: LogEntry): LogMessage | null {
  if (ALARM.test(message)) {
    const kind = (message + fields).includes('NOSPACE') ? 'quota-full' : 'fatal'
    return { ...NO_FACTS, kind }
  }
  for (const { kind, pattern } of PATTERNS.slice(firstMatch(message))) {
    const match = pattern.exec(message)
    // etcd skips or repairs some damaged files, and then only warns.
    if (match === null || (kind === 'files-damaged' && level !== 'fatal' && level !== null)) continue
    if ((kind === 'trouble' || kind === 'routine') && level === 'fatal') continue
    if (kind === 'quota' && !SMALL_QUOTA.test(fields)) return null
    const { self = null, peer, term, base, took } = match.groups ?? {}
    return {
      kind,
      self,
      peer: peer ?? (/^(?:peer-|unreachable)/.test(kind) ? readPeer(fields) : null),
      term: term === undefined ? null : Number(term),
      base: base === undefined ? null : Number(base),
      took: parseGoDuration(took ?? TOOK.exec(fields)?.[1] ?? ''),
    }
  }
  if (level !== 'fatal' && level !== 'error') return null
  return { ...NO_FACTS, kind: level === 'error' ? 'trouble' : 'fatal' }
}

/** Returns the member ID in a field, or null if it is missing or cut off. */
export function readMemberId(fields: string, pattern: RegExp): string | null {
  const id = pattern.exec(fields)?.[1]
  return id === undefined || id === '0' ? null : id
}

function readPeer(fields: string): string | null {
  return readMemberId(fields, /"(?:remote-)?peer-id": ?"([\da-f]{1,16})"/)
}
