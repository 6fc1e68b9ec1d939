import type { LogCause, LogCauseVariant } from '../../../model/server-logs/log-report.ts'
import type { FetchTarget } from '../../../model/server-logs/next-steps.ts'

interface Facts {
  readonly member: string
  readonly peer: string
  readonly seconds: number | null
}

export interface ServerLogTexts {
  readonly someMember: string
  readonly member: (id: string) => string
  /** Completes a summary with its time and punctuation. */
  readonly sentence: (summary: string, time: string | null) => string
  readonly causes: Readonly<
    Record<LogCause | LogCauseVariant, (facts: Facts) => readonly [summary: string, details: string]>
  >
  readonly fetch: Readonly<Record<FetchTarget, string>>
}

const lasting = (seconds: number | null): string => (seconds === null ? '' : ` for ${seconds} s`)

export const serverLogTexts: ServerLogTexts = {
  someMember: 'a member',
  member: (id) => `member ${id}`,
  sentence: (summary, time) =>
    time === null
      ? `${summary.replace(/^(?:the|these|there|a|members?|writes) /, (word) => word.charAt(0).toUpperCase() + word.slice(1))}.`
      : `At ${time}, ${summary}.`,
  causes: {
    'slow-disk': ({ member, seconds }) => [
      `the disk of ${member} was slow${seconds === null ? '' : `: an fsync took up to ${seconds} s`}`,
      'A member syncs its WAL before it acknowledges a write, so a slow fsync delays writes and can delay heartbeats.',
    ],
    'process-frozen': ({ member, seconds }) => [
      `${member} stalled${lasting(seconds)} and sent no heartbeats`,
      'etcd’s warning blames the disk, but these lines show no slow fsync at that moment. Look for a paused VM, CPU throttling or swapping.',
    ],
    'disruptive-member': ({ member }) => [
      `${member} was ahead in term from campaigning alone, and forced the others into an election above its term`,
      'Each failed election raised its term, so the gap in terms does not count leaders. Pre-vote prevents this, and is the default from 3.5.',
    ],
    'no-quorum': ({ member, seconds }) => [
      `${member} had no leader and could not get votes from a majority${lasting(seconds)}`,
      'Without a majority it could not serve writes or linearizable reads. Its log alone does not show why its peers did not answer.',
    ],
    'member-removed': ({ member }) => [
      `${member} found that it had been removed from the cluster`,
      'A removed member cannot rejoin with its old ID. If you did not remove it, check whether a chart or an operator did.',
    ],
    'other-cluster': () => [
      'members with different cluster IDs rejected each other’s messages',
      'They belong to different clusters. This usually follows a new bootstrap or a restore of only some of the members.',
    ],
    'log-lost': ({ member }) => [
      `${member} panicked because its log lacked entries that it had acknowledged`,
      'Its data directory was emptied, replaced with an older copy, or lost synced writes.',
    ],
    'files-damaged': ({ member }) => [
      `${member} could not run because its db, WAL or snapshot was damaged or missing`,
      'Copy the data directory before you change anything. Inspect the copy to see which file is affected.',
    ],
    'quota-full': () => [
      'writes were refused because the database had reached its quota',
      'The limit is --quota-backend-bytes. Save a snapshot first. Writes resume after you raise the limit (or compact and defragment), then disarm the NOSPACE alarm.',
    ],
    'disk-full': ({ member }) => [
      `${member} could not write because its disk was full`,
      'The volume also holds the WAL and snapshots, so it can fill while the database is small. Enlarge it or remove unrelated files; never delete WAL files.',
    ],
    defragmenting: ({ member, seconds }) => [
      `${member} was defragmenting its database${lasting(seconds)}`,
      'Defragmentation blocks reads and writes on that member. Defragment one member at a time, when load is low.',
    ],
    certificates: () => [
      'TLS connections were refused because of a certificate error',
      'The quoted error names the check that failed. Compare the certificate with the addresses and the CA that the other side uses.',
    ],
    'stopped-from-outside': ({ member }) => [
      `${member} was told to stop by a signal`,
      'etcd does not log who sent it. Check systemd, the kubelet and its probes, or the container runtime.',
    ],
    'process-died': ({ member, seconds }) => [
      `${member} went down without logging a shutdown${seconds === null ? '' : `, and started again ${seconds} s later`}`,
      'Unless lines are missing here, the process was killed or its host went down. Check the kernel log for an out-of-memory kill.',
    ],
    'cut-off': ({ member, seconds }) => [
      `${member} was cut off from its peers${lasting(seconds)}`,
      'It kept running, but could not serve writes or linearizable reads. Nothing here shows that the other members lost their majority.',
    ],
    'link-cut': ({ member, peer }) => [
      `${member} and ${peer} lost their connection while another member still reached both`,
      'Check routes and firewall rules between these two hosts, in both directions.',
    ],
    'restarted-too-fast': ({ member, peer, seconds }) => [
      `${member} was stopped before ${peer} was back from its restart`,
      `Two members were out at once${lasting(seconds || null)}, which costs a cluster of three its majority. Wait for endpoint health to pass before you stop the next member.`,
    ],
    upgrade: ({ member }) => [
      `${member} restarted with a newer release`,
      'Lost connections and a short election are expected while members restart one by one.',
    ],
    none: () => [
      'these lines show no failure of etcd',
      'If something did fail, it is in another member’s log, at another time, or outside etcd.',
    ],
    unknown: () => [
      'there were signs of trouble, but these lines cannot tell what caused them',
      'The cause is often in another member’s log, or just before these lines.',
    ],
    'torn-record': ({ member }) => [
      `${member} could not start because the last record of its WAL was torn`,
      'A full disk often causes this. The latest patch of your release repairs the record, so do not remove the member or delete its files.',
    ],
    'peers-down': ({ member, seconds }) => [
      `${member} had no leader${lasting(seconds)} because too many of its peers were down to form a majority`,
      'Their logs show that they started again later. Find out what stopped them, on their hosts.',
    ],
    'small-quota': () => [
      'these lines cannot tell whether anything failed',
      'The quota is very small, and from 3.6 on etcd can refuse writes for it without logging a line. Look for a NOSPACE alarm.',
    ],
  },
  fetch: {
    logs: 'Get the complete, unfiltered log of every member',
    previous: 'Get the log from before the last restart',
    kernel: 'Read the kernel log of that host',
    supervisor: 'Find out what stopped the process',
    disk: 'See what fills the volume',
    latency: 'Measure disk latency on that host',
    status: 'Check the state of every member now',
    members: 'List the members, as a healthy one sees them',
    certificate: 'Check the dates, issuer and addresses of each certificate',
    network: 'Test the connection from that host to each peer',
    files: 'Copy the data directory to a disk with enough room, and inspect the copy',
  },
}
