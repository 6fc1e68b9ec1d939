import { factsOf, type ReleaseName } from './releases.ts'

/** The line that a server dies with, in its release's words: a plain log has the error alone, and other words for a wrong flag. */
export function dyingLine(text: string, release: ReleaseName): string {
  if (factsOf(release).logs !== 'plain') return text
  return text
    .replace(/^discovery failed: /, '')
    .replace(/^failed to verify flags: (.*)/s, "error verifying flags, $1. See 'etcd --help'.")
}
