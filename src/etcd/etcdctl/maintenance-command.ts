import { idToHex, id64, ID_NONE } from '../../base/id64.ts'
import type { AlarmMember } from '../pb/rpcpb.ts'
import { getReleaseBehavior, valueForRelease, type ByRelease } from '../../model/releases/releases.ts'
import type { EtcdctlCommandSpec } from './command-spec.ts'
import { formatGoDuration } from '../../base/go-format.ts'
import { parseGoInt } from './go-values.ts'
import { clampToSafeInteger, type EtcdctlInvocation } from './invocation.ts'
import {
  callRpc,
  EXIT_BAD_ARGS,
  EXIT_BAD_CONNECTION,
  EXIT_BAD_FEATURE,
  EXIT_ERROR,
  ExitError,
  type CommandCoroutine,
} from './program.ts'
import { CLUSTER_FLAG, resolveEndpoints } from './endpoint-command.ts'

export const COMPACTION_COMMAND: EtcdctlCommandSpec = {
  use: 'compaction [options] <revision>',
  short: 'Compacts the event history in etcd',
  group: 'Key-value commands',
  flags: [
    {
      name: 'physical',
      type: 'bool',
      help: "'true' to wait for compaction to physically remove all old revisions",
    },
  ],
  run: compaction,
}

export const ALARM_COMMAND: EtcdctlCommandSpec = {
  use: 'alarm <subcommand>',
  short: 'Alarm related commands',
  group: 'Cluster maintenance commands',
  subcommands: [
    { use: 'alarm disarm', short: 'Disarms all alarms', run: alarmDisarm },
    { use: 'alarm list', short: 'Lists all alarms', run: alarmList },
  ],
}

export const DEFRAG_COMMAND: EtcdctlCommandSpec = {
  use: 'defrag',
  short: 'Defragments the storage of the etcd members with given endpoints',
  group: 'Cluster maintenance commands',
  flags: [
    CLUSTER_FLAG,
    {
      name: 'data-dir',
      type: 'text',
      defaultValue: '""',
      help: 'Optional. If present, defragments a data directory not in use by etcd.',
      until: '3.5',
    },
  ],
  run: defrag,
}

export const MOVE_LEADER_COMMAND: EtcdctlCommandSpec = {
  use: 'move-leader <transferee-member-id>',
  short: 'Transfers leadership to another etcd cluster member.',
  group: 'Cluster maintenance commands',
  run: moveLeader,
}

export const VERSION_COMMAND: EtcdctlCommandSpec = {
  use: 'version',
  short: 'Prints the version of etcdctl',
  group: 'Utility commands',
  run: version,
}

export const DOWNGRADE_COMMAND: EtcdctlCommandSpec = {
  use: 'downgrade <TARGET_VERSION>',
  short: 'Downgrade related commands',
  group: 'Cluster maintenance commands',
  since: '3.6',
  subcommands: [
    {
      use: 'downgrade cancel',
      short: 'Cancel the ongoing downgrade action to cluster',
    },
    {
      use: 'downgrade enable <TARGET_VERSION>',
      short: 'Start a downgrade action to cluster',
    },
    {
      use: 'downgrade validate <TARGET_VERSION>',
      short: 'Validate downgrade capability before starting downgrade',
    },
  ],
}

function* compaction(cmd: EtcdctlInvocation): CommandCoroutine {
  const [text] = cmd.args
  if (text === undefined || cmd.args.length > 1) return cmd.badArgs('compaction command needs 1 argument')
  const revision = parseGoInt(text, 10)
  if (typeof revision !== 'bigint') throw new ExitError(EXIT_ERROR, revision.error)
  yield* cmd.send({
    verb: 'compaction',
    revision: clampToSafeInteger(revision),
    physical: cmd.boolFlag('physical'),
  })
  cmd.shell.out(`compacted revision ${revision}\n`)
  return 0
}

function* alarmList(cmd: EtcdctlInvocation): CommandCoroutine {
  if (cmd.args.length > 0) cmd.badArgs('alarm list command accepts no arguments')
  cmd.print(yield* cmd.send({ verb: 'alarm-list' }))
  return 0
}

/** Runs `alarm disarm`: lists the active alarms and then disarms each one, as clientv3 does. */
function* alarmDisarm(cmd: EtcdctlInvocation): CommandCoroutine {
  if (cmd.args.length > 0) cmd.badArgs('alarm disarm command accepts no arguments')
  const list = yield* cmd.send({ verb: 'alarm-list' })
  const disarmed: AlarmMember[] = []
  for (const { memberId, alarm } of list.kind === 'alarm' ? list.alarms : []) {
    if (alarm === 'NONE') continue
    const response = yield* cmd.send({ verb: 'alarm-disarm', id: idToHex(memberId), alarm })
    if (response.kind === 'alarm') disarmed.push(...response.alarms)
  }
  const header = { clusterId: ID_NONE, memberId: ID_NONE, revision: 0, raftTerm: 0 }
  cmd.print({ kind: 'alarm', header, alarms: disarmed })
  return 0
}

interface DefragTexts {
  readonly finished: (endpoint: string, took: string) => string
  readonly failed: (endpoint: string, took: string) => string
}

const DEFRAG_MESSAGES: ByRelease<DefragTexts> = {
  '3.4': {
    finished: (endpoint) => `Finished defragmenting etcd member[${endpoint}]`,
    failed: (endpoint) => `Failed to defragment etcd member[${endpoint}]`,
  },
  '3.6': {
    finished: (endpoint, took) => `Finished defragmenting etcd member[${endpoint}]. took ${took}`,
    failed: (endpoint, took) => `Failed to defragment etcd member[${endpoint}]. took ${took}.`,
  },
}

function* defrag(cmd: EtcdctlInvocation): CommandCoroutine {
  const dir = cmd.stringFlag('data-dir')
  if (dir !== '') return defragDir(cmd, dir)
  cmd.checkClientConfig()
  const failures: string[] = []
  for (const endpoint of yield* resolveEndpoints(cmd)) {
    const reply = yield* callRpc(cmd.buildCall({ verb: 'defragment' }, [endpoint]))
    const { finished, failed } = valueForRelease(DEFRAG_MESSAGES, cmd.shell.release)
    const took = formatGoDuration(reply.tookMicros ?? 0)
    if (reply.ok) cmd.shell.out(`${finished(endpoint, took)}\n`)
    else {
      failures.push(endpoint)
      cmd.shell.err(`${failed(endpoint, took)} (${reply.error})\n`)
    }
  }
  return failures.length > 0 ? EXIT_ERROR : 0
}

/** The deprecation notice that `defrag --data-dir` prints first, by release. It points to etcdutl. */
const DATA_DIR_DEPRECATION: ByRelease<string> = {
  '3.4': '',
  '3.5': 'Use `etcdutl defrag` instead. The --data-dir is going to be decomissioned in v3.6.\n\n',
}

/** Defragments a local data directory, such as one created by `snapshot restore`. */
function defragDir({ shell }: EtcdctlInvocation, dir: string): number {
  const deprecation = valueForRelease(DATA_DIR_DEPRECATION, shell.release)
  shell.err(deprecation)
  const error = shell.files.defragment(dir)
  if (error === null) return 0
  if (deprecation !== '') throw new ExitError(EXIT_ERROR, error)
  // DIFF(etcd): real etcdctl panics here. Only its first line of output is reproduced.
  const db = `${dir}/member/snap/db`
  shell.err(`mvcc/backend: cannot open database at ${db} (open ${db}: no such file or directory)\n`)
  return EXIT_BAD_CONNECTION
}

/** Runs `move-leader`: finds the leader among the endpoints and asks it to transfer leadership. */
function* moveLeader(cmd: EtcdctlInvocation): CommandCoroutine {
  const [text] = cmd.args
  if (text === undefined || cmd.args.length > 1) return cmd.badArgs('move-leader command needs 1 argument')
  const target = parseGoInt(text, 16, 'ParseUint')
  if (typeof target !== 'bigint') throw new ExitError(EXIT_BAD_ARGS, target.error)
  cmd.checkClientConfig()
  const { endpoints } = cmd
  for (const endpoint of endpoints) {
    const reply = yield* callRpc(cmd.buildCall({ verb: 'status' }, [endpoint]))
    if (!reply.ok) throw new ExitError(EXIT_ERROR, reply.error)
    if (reply.response.kind !== 'status') continue
    const { header, leader } = reply.response
    if (header.memberId !== leader) continue
    const id = idToHex(id64(target))
    const moved = yield* callRpc(cmd.buildCall({ verb: 'move-leader', id }, [endpoint]))
    if (!moved.ok) throw new ExitError(EXIT_ERROR, moved.error)
    switch (cmd.format) {
      case 'simple':
        cmd.shell.out(`Leadership transferred from ${idToHex(leader)} to ${id}\n`)
        return 0
      case 'json':
        // etcd's response to this RPC has no header.
        cmd.shell.out('{}\n')
        return 0
      default:
        throw new ExitError(EXIT_BAD_FEATURE, `${cmd.format} not supported as output format`)
    }
  }
  return cmd.badArgs(`no leader endpoint given at [${endpoints.join(' ')}]`)
}

function version(cmd: EtcdctlInvocation): number {
  const { version, minor } = getReleaseBehavior(cmd.shell.release)
  cmd.shell.out(`etcdctl version: ${version}\nAPI version: ${minor}\n`)
  return 0
}
