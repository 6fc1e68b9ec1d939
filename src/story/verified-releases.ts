/**
 * For each story, the real etcd releases on which every client command has the same outcome.
 * `npm run test:conformance -- scenes` verifies this.
 */
export const VERIFIED_RELEASES_BY_STORY: Readonly<Record<string, readonly string[]>> = {
  learner: ['3.7.4'],
  'lease-failover': ['3.7.4'],
  'stale-reads': ['3.7.4'],
  'replace-member': ['3.7.4'],
  'single-server': ['3.7.4'],
  'second-member': ['3.7.4'],
  'two-data-centers': ['3.7.4'],
  'stale-data-dir': ['3.7.4'],
}
