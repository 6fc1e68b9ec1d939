/** One command captured from a real etcdctl session, with its context and output. */
export interface EtcdctlTestCase {
  readonly case: string
  readonly argv: readonly string[]
  /** The command's environment variables. An `ETCDCTL_…` variable is equivalent to a flag. */
  readonly env: Readonly<Record<string, string>>
  readonly stdin: string
  /**
   * Description of the cluster in prose or JSON, as parsed by `clusterConfigForEtcdctlCase`. It is identical for all cases on one
   * cluster.
   */
  readonly cluster: string
  readonly before: readonly string[]
  readonly leader: string | null
  readonly binds: Readonly<Record<string, string>>
  readonly uses: Readonly<Record<string, string>>
  readonly during: readonly string[]
  readonly exit: number | 'interrupted'
  readonly stdout: string
  readonly stderr: string
  /** Reason for skipping the case, or null if it is run. */
  readonly notRun: string | null
  /** Reason why the case is run only for its side effects, or null if its output is compared. */
  readonly notCompared: string | null
}
