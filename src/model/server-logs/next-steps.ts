import type { LogCause, LogCauseVariant, LogWrapper, ServerLogReport } from './log-report.ts'

/** Further diagnostics to collect. */
export type FetchTarget =
  | 'logs'
  | 'previous'
  | 'kernel'
  | 'supervisor'
  | 'disk'
  | 'latency'
  | 'status'
  | 'members'
  | 'certificate'
  | 'network'
  | 'files'

/** For each cause, the story that explains it and what would confirm it or lead further. */
const NEXT_STEPS: Readonly<
  Record<LogCause | LogCauseVariant, readonly [story: string | null, ...FetchTarget[]]>
> = {
  'slow-disk': ['slow-disk', 'latency', 'logs'],
  'process-frozen': ['frequent-elections', 'kernel', 'logs'],
  'disruptive-member': ['disruptive-rejoin', 'logs', 'status'],
  'no-quorum': ['majority-down', 'logs', 'network'],
  'member-removed': ['replace-member', 'members', 'logs'],
  'other-cluster': ['bootstrap-failure', 'members', 'logs'],
  'log-lost': ['stale-data-dir', 'status', 'files'],
  'files-damaged': ['fsync-and-power-loss', 'files', 'previous'],
  'quota-full': ['space-quota', 'status'],
  'disk-full': ['wal-rotation', 'disk'],
  defragmenting: ['defragmentation', 'status'],
  certificates: [null, 'certificate', 'logs'],
  'stopped-from-outside': ['rolling-restart', 'supervisor'],
  'process-died': ['leader-failover', 'kernel', 'previous'],
  'cut-off': ['lesson-partitions', 'network', 'kernel'],
  'link-cut': ['partial-partition', 'network'],
  'restarted-too-fast': ['rolling-restart', 'supervisor', 'status'],
  upgrade: ['rolling-upgrade', 'status'],
  none: [null, 'status', 'logs'],
  unknown: [null, 'logs', 'status'],
  'small-quota': [null, 'logs', 'status'],
  'torn-record': ['fsync-and-power-loss', 'disk', 'previous'],
  'peers-down': ['majority-down', 'supervisor', 'kernel'],
}

type WrapperCommands = Readonly<Record<'logs' | 'previous' | 'supervisor', string>>

const journal = (unit: string): WrapperCommands => ({
  logs: `journalctl -u ${unit} --no-pager -o short-iso > etcd.log`,
  previous: `journalctl -u ${unit} --no-pager -o short-iso > etcd.log`,
  supervisor: 'journalctl _PID=1 --no-pager -o short-iso',
})

const container = (logs: string): WrapperCommands => ({
  logs: `${logs} > etcd.log 2>&1`,
  previous: `${logs} > etcd.log 2>&1`,
  supervisor: 'journalctl -u docker --no-pager -o short-iso',
})

const KUBERNETES: WrapperCommands = {
  logs: 'kubectl -n NAMESPACE logs POD > etcd.log',
  previous: 'kubectl -n NAMESPACE logs POD --previous > etcd-previous.log',
  supervisor: 'kubectl -n NAMESPACE describe pod POD',
}

const BY_WRAPPER: Readonly<Record<LogWrapper, WrapperCommands>> = {
  plain: journal('etcd'),
  journald: journal('etcd'),
  k3s: journal('k3s'),
  rke2: journal('rke2-server'),
  kubernetes: KUBERNETES,
  cri: {
    logs: 'cat /var/log/pods/*etcd*/*/*.log > etcd.log',
    previous: 'cat /var/log/pods/*etcd*/*/*.log > etcd.log',
    supervisor: 'journalctl -u kubelet -u containerd --no-pager -o short-iso',
  },
  compose: container('docker compose logs --no-color'),
  docker: container('docker logs CONTAINER'),
}

const COMMANDS = {
  kernel: 'journalctl -k --no-pager -o short-iso',
  disk: 'df -h DATA_DIR && du -sh DATA_DIR/member/*',
  latency: 'iostat -x 1 10',
  status: 'etcdctl endpoint status --cluster -w table',
  members: 'etcdctl member list -w table',
  certificate: 'openssl x509 -noout -dates -issuer -ext subjectAltName -in CERT_FILE',
  network: 'nc -vz PEER_HOST 2380',
  files: 'cp -a DATA_DIR BACKUP_DIR && etcdscope inspect BACKUP_DIR',
}

/** Returns the ID of the story that explains a report's cause, and the commands to run next. None changes anything. */
export function suggestNextSteps({ diagnosis, wrapper }: ServerLogReport): {
  readonly story: string | null
  readonly fetch: readonly { readonly target: FetchTarget; readonly command: string }[]
} {
  const [story, ...targets] = NEXT_STEPS[diagnosis.variant ?? diagnosis.cause]
  const commands = { ...COMMANDS, ...BY_WRAPPER[wrapper] }
  return { story, fetch: targets.map((target) => ({ target, command: commands[target] })) }
}
