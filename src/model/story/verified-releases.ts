/**
 * For each story, the real etcd releases on which every client command has the same outcome.
 * `npm run test:conformance -- scenes` verifies this.
 */
export const VERIFIED_RELEASES_BY_STORY: Readonly<Record<string, readonly string[]>> = {
  'born-again': ['3.7.4'],
  four: ['3.7.4'],
  learner: ['3.7.4'],
  'lease-refilled': ['3.7.4'],
  'not-the-same': ['3.7.4'],
  'old-answer': ['3.7.4'],
  'one-bad-link': ['3.7.4'],
  'one-of-three': ['3.7.4'],
  'one-revision': ['3.7.4'],
  'one-server': ['3.7.4'],
  'one-to-two': ['3.7.4'],
  'quorum-lost': ['3.7.4'],
  'time-travel': ['3.7.4'],
  'too-fast': ['3.7.4'],
  'too-many': ['3.7.4'],
  'two-sites': ['3.7.4'],
  'yesterdays-disk': ['3.7.4'],
}
