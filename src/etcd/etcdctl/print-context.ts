import type { ReleaseName } from '../../model/releases/releases.ts'

/** The settings that affect how etcdctl prints any response. */
export interface EtcdctlPrintSettings {
  /** The etcdctl release whose output to reproduce. */
  readonly release: ReleaseName
  /** True if `--hex` was given. */
  readonly hex: boolean
}
