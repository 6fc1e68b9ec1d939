import { hexOf, id64, ID_NONE } from '../../base/id64.ts'
import type { AlarmMember } from '../../model/pb/rpcpb.ts'
import type { DowngradeAction } from '../../model/input/client-request.ts'
import { factsOf, ofRelease, type ByRelease } from '../../model/releases/releases.ts'
import type { CommandSpec } from './command-spec.ts'
import { goDuration } from '../../base/go-duration.ts'
import { parseGoInt } from './go-int.ts'
import { safe, type Invocation } from './invocation.ts'
import {
  callOne,
  EXIT_BAD_ARGS,
  EXIT_BAD_CONNECTION,
  EXIT_BAD_FEATURE,
  EXIT_ERROR,
  ExitError,
  type Program,
} from './program.ts'
import { CLUSTER_FLAG, wantedEndpoints } from './endpoint-command.ts'

export const COMPACTION: CommandSpec = {
  use: 'compaction [options] <revision>',
  short: 'Compacts the event history in etcd',
  group: 'Key-value commands',
  flags: [
    {
      name: 'physical',
      type: 'truth',
      help: "'true' to wait for compaction to physically remove all old revisions",
    },
  ],
  run: compaction,
}

export const ALARM: CommandSpec = {
  use: 'alarm <subcommand>',
  short: 'Alarm related commands',
  group: 'Cluster maintenance commands',
  subs: [
    { use: 'alarm disarm', short: 'Disarms all alarms', run: alarmDisarm },
    { use: 'alarm list', short: 'Lists all alarms', run: alarmList },
  ],
}

export const DEFRAG: CommandSpec = {
  use: 'defrag',
  short: 'Defragments the storage of the etcd members with given endpoints',
  group: 'Cluster maintenance commands',
  flags: [
    CLUSTER_FLAG,
    {
      name: 'data-dir',
      type: 'text',
      zero: '""',
      help: 'Optional. If present, defragments a data directory not in use by etcd.',
      until: '3.5',
    },
  ],
  run: defrag,
}

export const MOVE_LEADER: CommandSpec = {
  use: 'move-leader <transferee-member-id>',
  short: 'Transfers leadership to another etcd cluster member.',
  group: 'Cluster maintenance commands',
  run: moveLeader,
}

export const VERSION: CommandSpec = {
  use: 'version',
  short: 'Prints the version of etcdctl',
  group: 'Utility commands',
  run: version,
}

export const DOWNGRADE: CommandSpec = {
  use: 'downgrade <TARGET_VERSION>',
  short: 'Downgrade related commands',
  group: 'Cluster maintenance commands',
  since: '3.6',
  subs: [
    {
      use: 'downgrade cancel',
      short: 'Cancel the ongoing downgrade action to cluster',
      run: (line) => downgrade(line, 'cancel'),
    },
    {
      use: 'downgrade enable <TARGET_VERSION>',
      short: 'Start a downgrade action to cluster',
      run: (line) => downgrade(line, 'enable'),
    },
    {
      use: 'downgrade validate <TARGET_VERSION>',
      short: 'Validate downgrade capability before starting downgrade',
      run: (line) => downgrade(line, 'validate'),
    },
  ],
}

function* downgrade(line: Invocation, action: DowngradeAction): Program {
  const [target] = line.args
  if (action !== 'cancel') {
    if (target === undefined) line.badArgs('TARGET_VERSION not provided')
    if (line.args.length > 1) line.badArgs('too many arguments')
    if (target === '') line.badArgs('target version not provided')
  }
  const version = action === 'cancel' ? '' : (target ?? '')
  line.print(yield* line.ask({ verb: 'downgrade', action, version }), { subject: action })
  return 0
}

function* compaction(line: Invocation): Program {
  const [text] = line.args
  if (text === undefined || line.args.length > 1) return line.badArgs('compaction command needs 1 argument')
  const revision = parseGoInt(text, 10)
  if (typeof revision !== 'bigint') throw new ExitError(EXIT_ERROR, revision.error)
  yield* line.ask({ verb: 'compaction', revision: safe(revision), physical: line.on('physical') })
  line.shell.out(`compacted revision ${revision}\n`)
  return 0
}

function* alarmList(line: Invocation): Program {
  if (line.args.length > 0) line.badArgs('alarm list command accepts no arguments')
  line.print(yield* line.ask({ verb: 'alarm-list' }))
  return 0
}

/** etcdctl's client asks which there are, and ends each. */
function* alarmDisarm(line: Invocation): Program {
  if (line.args.length > 0) line.badArgs('alarm disarm command accepts no arguments')
  const list = yield* line.ask({ verb: 'alarm-list' })
  const disarmed: AlarmMember[] = []
  for (const { memberId, alarm } of list.kind === 'alarm' ? list.alarms : []) {
    if (alarm === 'NONE') continue
    const response = yield* line.ask({ verb: 'alarm-disarm', id: hexOf(memberId), alarm })
    if (response.kind === 'alarm') disarmed.push(...response.alarms)
  }
  const header = { clusterId: ID_NONE, memberId: ID_NONE, revision: 0, raftTerm: 0 }
  line.print({ kind: 'alarm', header, alarms: disarmed })
  return 0
}

interface DefragTexts {
  readonly finished: (endpoint: string, took: string) => string
  readonly failed: (endpoint: string, took: string) => string
}

const DEFRAGMENTED: ByRelease<DefragTexts> = {
  '3.4': {
    finished: (endpoint) => `Finished defragmenting etcd member[${endpoint}]`,
    failed: (endpoint) => `Failed to defragment etcd member[${endpoint}]`,
  },
  '3.6': {
    finished: (endpoint, took) => `Finished defragmenting etcd member[${endpoint}]. took ${took}`,
    failed: (endpoint, took) => `Failed to defragment etcd member[${endpoint}]. took ${took}.`,
  },
}

function* defrag(line: Invocation): Program {
  const dir = line.text('data-dir')
  if (dir !== '') return defragDir(line, dir)
  line.checkFormat()
  const failures: string[] = []
  for (const endpoint of yield* wantedEndpoints(line)) {
    const reply = yield* callOne(line.callOf({ verb: 'defragment' }, [endpoint]))
    const { finished, failed } = ofRelease(DEFRAGMENTED, line.shell.release)
    const took = goDuration(reply.tookMicros ?? 0)
    if (reply.ok) line.shell.out(`${finished(endpoint, took)}\n`)
    else {
      failures.push(endpoint)
      line.shell.err(`${failed(endpoint, took)} (${reply.error})\n`)
    }
  }
  return failures.length > 0 ? EXIT_ERROR : 0
}

/** Said before it is done, where another tool is to do it. */
const DIR_MOVED: ByRelease<string> = {
  '3.4': '',
  '3.5': 'Use `etcdutl defrag` instead. The --data-dir is going to be decomissioned in v3.6.\n\n',
}

/** A directory of the client's own, made by `snapshot restore`. */
function defragDir({ shell }: Invocation, dir: string): number {
  const moved = ofRelease(DIR_MOVED, shell.release)
  shell.err(moved)
  const refusal = shell.files.defragment(dir)
  if (refusal === null) return 0
  if (moved !== '') throw new ExitError(EXIT_ERROR, refusal)
  // DIFF(etcd): etcdctl panics here; this is what it says first.
  const db = `${dir}/member/snap/db`
  shell.err(`mvcc/backend: cannot open database at ${db} (open ${db}: no such file or directory)\n`)
  return EXIT_BAD_CONNECTION
}

/** Looks for the leader among the endpoints, and asks it to go. */
function* moveLeader(line: Invocation): Program {
  const [text] = line.args
  if (text === undefined || line.args.length > 1) return line.badArgs('move-leader command needs 1 argument')
  const target = parseGoInt(text, 16, 'ParseUint')
  if (typeof target !== 'bigint') throw new ExitError(EXIT_BAD_ARGS, target.error)
  line.checkFormat()
  const { endpoints } = line
  for (const endpoint of endpoints) {
    const reply = yield* callOne(line.callOf({ verb: 'status' }, [endpoint]))
    if (!reply.ok) throw new ExitError(EXIT_ERROR, reply.error)
    if (reply.response.kind !== 'status') continue
    const { header, leader } = reply.response
    if (header.memberId !== leader) continue
    const id = hexOf(id64(target))
    const moved = yield* callOne(line.callOf({ verb: 'move-leader', id }, [endpoint]))
    if (!moved.ok) throw new ExitError(EXIT_ERROR, moved.error)
    switch (line.format) {
      case 'simple':
        line.shell.out(`Leadership transferred from ${hexOf(leader)} to ${id}\n`)
        return 0
      case 'json':
        // etcd answers it without a header.
        line.shell.out('{}\n')
        return 0
      default:
        throw new ExitError(EXIT_BAD_FEATURE, `${line.format} not supported as output format`)
    }
  }
  return line.badArgs(`no leader endpoint given at [${endpoints.join(' ')}]`)
}

function version(line: Invocation): number {
  const { version, minor } = factsOf(line.shell.release)
  line.shell.out(`etcdctl version: ${version}\nAPI version: ${minor}\n`)
  return 0
}
