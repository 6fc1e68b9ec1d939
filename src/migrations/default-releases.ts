/**
 * The etcd releases that a name such as `3.7`, or no name at all, has stood for. When a default patch release changes, add
 * the old one here, so that the submissions made on it still count.
 */
const EARLIER_DEFAULTS: readonly unknown[] = ['3.6.17', '3.7.4']

/** Returns whether an earlier version of etcdscope has used a release as the default of its minor version. */
export function wasDefaultRelease(release: unknown): boolean {
  return EARLIER_DEFAULTS.includes(release)
}
