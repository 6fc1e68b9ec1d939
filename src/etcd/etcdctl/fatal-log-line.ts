import { getReleaseBehavior, type ReleaseName } from '../../model/releases/releases.ts'

/**
 * Adapts a fatal error message to a release's log format. Plain-text logs omit the prefix and word flag errors
 * differently.
 */
export function formatFatalLogLine(text: string, release: ReleaseName): string {
  if (getReleaseBehavior(release).logs !== 'plain') return text
  return text
    .replace(/^discovery failed: /, '')
    .replace(/^failed to verify flags: (.*)/s, "error verifying flags, $1. See 'etcd --help'.")
}
