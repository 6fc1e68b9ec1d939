/**
 * The result of reading etcd server logs. It holds no prose. Times are in ms since the epoch (UTC if a line names no
 * zone), or null if the line has none. Member IDs are in hex, as etcd prints them.
 */
export interface ServerLogReport {
  readonly diagnosis: LogDiagnosis
  /** The lines that prove the diagnosis, in order of time. The first is number 1. */
  readonly evidence: readonly LogEvidence[]
  readonly members: readonly LogMember[]
  /** The terms whose leader the lines prove, in ascending order. Limited to the last few thousand. */
  readonly terms: readonly LogTerm[]
  /** Restarts, lost leaders and warnings, in order of time. Bursts are merged, so there are at most a few thousand. */
  readonly marks: readonly LogMark[]
  /** The times of the earliest and the latest line. */
  readonly from: number | null
  readonly to: number | null
  /** False if no line names a time zone. Times are then the log's local times, read as UTC. */
  readonly hasTimeZone: boolean
  readonly wrapper: LogWrapper
  /** The newest minor release that a line names, such as `3.5`. */
  readonly release: string | null
  /** The patch releases that the members say they run, such as `3.5.21`. */
  readonly versions: readonly string[]
  /** The number of lines that etcd wrote. */
  readonly lines: number
}

/** The diagnosed cause. `none` means that the lines show no failure, and `unknown` that they cannot tell. */
export type LogCause =
  | 'slow-disk'
  | 'process-frozen'
  | 'disruptive-member'
  | 'no-quorum'
  | 'member-removed'
  | 'other-cluster'
  | 'log-lost'
  | 'files-damaged'
  | 'quota-full'
  | 'disk-full'
  | 'defragmenting'
  | 'certificates'
  | 'stopped-from-outside'
  | 'process-died'
  | 'cut-off'
  | 'link-cut'
  | 'restarted-too-fast'
  | 'upgrade'
  | 'none'
  | 'unknown'

/**
 * A case of a cause that has its own explanation. `small-quota`: `unknown`, only because a very small quota may have
 * filled without a log line. `torn-record`: `files-damaged`, in a way that a patch release repairs. `peers-down`:
 * `no-quorum`, where the peers' own logs show that they were not running.
 */
export type LogCauseVariant = 'small-quota' | 'torn-record' | 'peers-down'

export interface LogDiagnosis {
  readonly cause: LogCause
  /** When the lines first show it. */
  readonly at: number | null
  /** The member that it happened to, if the lines name it. */
  readonly member: string | null
  /** The other end of a cut link, or the member that was not back yet when `member` was stopped. */
  readonly peer: string | null
  /** The length of the stall or outage in ms, if the lines show it. */
  readonly duration: number | null
  readonly variant: LogCauseVariant | null
}

export interface LogEvidence {
  readonly file: string
  /** One-based. */
  readonly line: number
  /** etcd's message and its main fields, without the wrapper. At most 300 characters. */
  readonly text: string
  readonly at: number | null
  /** The member that wrote the line, if known. */
  readonly member: string | null
}

export interface LogMember {
  readonly id: string
  readonly name: string | null
  /** False if the member is only mentioned by others. */
  readonly hasLog: boolean
}

export interface LogTerm {
  readonly term: number
  readonly leader: string
  /** When the leader was elected. Null if that was before the first line. */
  readonly from: number | null
  /** When it stopped, was lost or was replaced. Null if it still led at the last line. */
  readonly to: number | null
}

export interface LogMark {
  readonly kind: 'start' | 'stop' | 'no-leader' | 'warning'
  /** The member that wrote the line, if known. */
  readonly member: string | null
  readonly at: number
}

/** The program that collected the log, which decides the command that fetches more of it. */
export type LogWrapper = 'plain' | 'journald' | 'k3s' | 'rke2' | 'kubernetes' | 'cri' | 'compose' | 'docker'
