import { cleanPath } from '../../base/clean-path.ts'
import { ofRelease } from '../../model/releases/releases.ts'
import type { CommandSpec } from './command-spec.ts'
import type { Invocation } from './invocation.ts'
import { callOne, EXIT_INTERRUPTED, ExitError, type Program } from './program.ts'
import { RESTORE_FLAGS, snapshotRestore, snapshotStatus, STATUS_LONG } from './snapshot-files.ts'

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
/** As 3.6 writes it. */
const EXAMPLES = {
  '3.6': { example: EXAMPLE.replace('snapshot with certain', 'snapshot wih certain') },
  '3.7': { example: EXAMPLE },
}

export const SNAPSHOT: CommandSpec = {
  use: 'snapshot <subcommand>',
  short: 'Manages etcd node snapshots',
  group: 'Cluster maintenance commands',
  newer: EXAMPLES,
  subs: [
    {
      use: 'snapshot restore <filename> [options]',
      short: 'Restores an etcd member snapshot to an etcd directory',
      flags: RESTORE_FLAGS,
      newer: { '3.5': { long: 'Moved to `etcdutl snapshot restore ...`' } },
      until: '3.5',
      run: (line) => deprecated(line, 'restore', snapshotRestore),
    },
    {
      use: 'snapshot save <filename>',
      short: 'Stores an etcd node backend snapshot to a given file',
      newer: EXAMPLES,
      run: snapshotSave,
    },
    {
      use: 'snapshot status <filename>',
      short: 'Gets backend snapshot status of a given file',
      long: STATUS_LONG,
      newer: {
        '3.5': {
          short: '[deprecated] Gets backend snapshot status of a given file',
          long: `${STATUS_LONG}\n\nMoved to 'etcdutl snapshot status ...'`,
        },
      },
      until: '3.5',
      run: (line) => deprecated(line, 'status', snapshotStatus),
    },
  ],
}

/** Since there is an etcdutl, etcdctl says that the command moved there, and still does it. */
function deprecated(line: Invocation, name: string, run: (line: Invocation) => number): number {
  const isThere = ofRelease({ '3.4': false, '3.5': true }, line.shell.release)
  if (isThere) line.shell.err(`Deprecated: Use \`etcdutl snapshot ${name}\` instead.\n\n`)
  return run(line)
}

function* snapshotSave(line: Invocation): Program {
  const [path] = line.args
  if (path === undefined || line.args.length > 1) {
    const name = ofRelease({ '3.4': '', '3.6': ' <filename>' }, line.shell.release)
    return line.badArgs(`snapshot save expects one argument${name}`)
  }
  line.checkFormat()
  const given = line.flags.has('endpoints')
  const endpoints = given ? line.endpoints : line.endpoints.slice(0, 1)
  if (endpoints.length !== 1) {
    const list = endpoints.join(' ')
    throw new ExitError(
      EXIT_INTERRUPTED,
      `snapshot must be requested to one selected node, not multiple [${list}]`,
    )
  }
  if (line.shell.files.isFolder(path)) {
    const part = `${path}.part`
    throw new ExitError(
      EXIT_INTERRUPTED,
      `could not rename ${part} to ${path} (rename ${part} ${path}: file exists)`,
    )
  }
  // DIFF(etcd): a folder that is not there is made.
  const request = { verb: 'snapshot', path: cleanPath(path) } as const
  // Only who says how long it may take is told when that is over.
  const call = line.flags.has('command-timeout')
    ? line.callOf(request, endpoints)
    : line.patientCallOf(request, endpoints)
  const reply = yield* callOne({ ...call, apart: true })
  if (!reply.ok) throw new ExitError(EXIT_INTERRUPTED, reply.error)
  line.shell.out(`Snapshot saved at ${path}\n`)
  const version = reply.response.kind === 'snapshot' ? reply.response.version : ''
  if (version !== '') line.shell.out(`Server version ${version}\n`)
  return 0
}
