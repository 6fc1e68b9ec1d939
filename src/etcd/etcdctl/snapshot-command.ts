import { cleanPath } from '../../base/go-format.ts'
import { valueForRelease } from '../../model/releases/releases.ts'
import type { EtcdctlCommandSpec } from './command-spec.ts'
import type { EtcdctlInvocation } from './invocation.ts'
import { callRpc, EXIT_INTERRUPTED, ExitError, type CommandCoroutine } from './program.ts'
import {
  SNAPSHOT_RESTORE_FLAGS,
  runSnapshotRestore,
  runSnapshotStatus,
  SNAPSHOT_STATUS_HELP,
} from './snapshot-files.ts'

const EXAMPLE = `  # Save snapshot to a given file
  etcdctl snapshot save /backup/etcd-snapshot.db
  
  # Get snapshot from given address and save it to file
  etcdctl snapshot save --endpoints=127.0.0.1:3000 /backup/etcd-snapshot.db
  
  # Get snapshot from given address with certificates
  etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/etcd/ca.crt --cert=/etc/etcd/etcd.crt --key=/etc/etcd/etcd.key snapshot save /backup/etcd-snapshot.db
  
  # Get snapshot with certain user and password
  etcdctl --user=root --password=password123 snapshot save /backup/etcd-snapshot.db
  
  # Get snapshot from given address with timeout
  etcdctl --endpoints=https://127.0.0.1:2379 --dial-timeout=20s snapshot save /backup/etcd-snapshot.db
  
  # Save snapshot with desirable time format
  etcdctl snapshot save /mnt/backup/etcd/backup_$(date +%Y%m%d_%H%M%S).db`
/** The help examples by release. 3.6 has a typo, which is reproduced here. */
const EXAMPLES = {
  '3.6': { example: EXAMPLE.replace('snapshot with certain', 'snapshot wih certain') },
  '3.7': { example: EXAMPLE },
}

export const SNAPSHOT_COMMAND: EtcdctlCommandSpec = {
  use: 'snapshot <subcommand>',
  short: 'Manages etcd node snapshots',
  group: 'Cluster maintenance commands',
  overrides: EXAMPLES,
  subcommands: [
    {
      use: 'snapshot restore <filename> [options]',
      short: 'Restores an etcd member snapshot to an etcd directory',
      flags: SNAPSHOT_RESTORE_FLAGS,
      overrides: { '3.5': { long: 'Moved to `etcdutl snapshot restore ...`' } },
      until: '3.5',
      run: (cmd) => runDeprecated(cmd, 'restore', runSnapshotRestore),
    },
    {
      use: 'snapshot save <filename>',
      short: 'Stores an etcd node backend snapshot to a given file',
      overrides: EXAMPLES,
      run: snapshotSave,
    },
    {
      use: 'snapshot status <filename>',
      short: 'Gets backend snapshot status of a given file',
      long: SNAPSHOT_STATUS_HELP,
      overrides: {
        '3.5': {
          short: '[deprecated] Gets backend snapshot status of a given file',
          long: `${SNAPSHOT_STATUS_HELP}\n\nMoved to 'etcdutl snapshot status ...'`,
        },
      },
      until: '3.5',
      run: (cmd) => runDeprecated(cmd, 'status', runSnapshotStatus),
    },
  ],
}

/** Runs a snapshot command that has moved to etcdutl. Since 3.5, etcdctl prints a deprecation notice first. */
function runDeprecated(
  cmd: EtcdctlInvocation,
  name: string,
  run: (cmd: EtcdctlInvocation) => number,
): number {
  const hasEtcdutl = valueForRelease({ '3.4': false, '3.5': true }, cmd.shell.release)
  if (hasEtcdutl) cmd.shell.err(`Deprecated: Use \`etcdutl snapshot ${name}\` instead.\n\n`)
  return run(cmd)
}

/** The folders that a client's machine has before anything is saved on it. */
const EXISTING_FOLDERS = ['.', '..', '/tmp', '/var/tmp']

function* snapshotSave(cmd: EtcdctlInvocation): CommandCoroutine {
  const [path] = cmd.args
  if (path === undefined || cmd.args.length > 1) {
    const name = valueForRelease({ '3.4': '', '3.6': ' <filename>' }, cmd.shell.release)
    return cmd.badArgs(`snapshot save expects one argument${name}`)
  }
  cmd.checkClientConfig()
  const given = cmd.flags.has('endpoints')
  const endpoints = given ? cmd.endpoints : cmd.endpoints.slice(0, 1)
  if (endpoints.length !== 1) {
    const list = endpoints.join(' ')
    throw new ExitError(
      EXIT_INTERRUPTED,
      `snapshot must be requested to one selected node, not multiple [${list}]`,
    )
  }
  const part = `${path}.part`
  const folder = cleanPath(path).split('/').slice(0, -1).join('/') || '.'
  if (!EXISTING_FOLDERS.includes(folder) && !cmd.shell.files.isDirectory(folder))
    throw new ExitError(EXIT_INTERRUPTED, `could not open ${part} (open ${part}: no such file or directory)`)
  if (cmd.shell.files.isDirectory(path)) {
    throw new ExitError(
      EXIT_INTERRUPTED,
      `could not rename ${part} to ${path} (rename ${part} ${path}: file exists)`,
    )
  }
  const request = { verb: 'snapshot', path: cleanPath(path) } as const
  // The timeout applies only if `--command-timeout` was given explicitly.
  const call = cmd.flags.has('command-timeout')
    ? cmd.buildCall(request, endpoints)
    : cmd.buildCallWithoutDeadline(request, endpoints)
  const reply = yield* callRpc({ ...call, ownClient: true })
  if (!reply.ok) throw new ExitError(EXIT_INTERRUPTED, reply.error)
  cmd.shell.out(`Snapshot saved at ${path}\n`)
  const version = reply.response.kind === 'snapshot' ? reply.response.version : ''
  if (version !== '') cmd.shell.out(`Server version ${version}\n`)
  return 0
}
