/** One captured command of a session. */
export interface EtcdctlCase {
  readonly case: string
  readonly argv: readonly string[]
  /** What was set for it; `ETCDCTL_…` stands for a flag. */
  readonly env: Readonly<Record<string, string>>
  readonly stdin: string
  /** In words, or as data: what `clusterOf` reads. Cases of one cluster say the same. */
  readonly cluster: string
  readonly before: readonly string[]
  readonly leader: string | null
  readonly binds: Readonly<Record<string, string>>
  readonly uses: Readonly<Record<string, string>>
  readonly during: readonly string[]
  readonly exit: number | 'interrupted'
  readonly stdout: string
  readonly stderr: string
  /** Why it is passed over; null when it is run. */
  readonly notRun: string | null
  /** Why it is run for the later ones alone; null when what it says is compared. */
  readonly notCompared: string | null
}
