import { goQuote } from '../../base/go-format.ts'
import { describeUrlMismatch } from '../../model/recording/initial-cluster.ts'

/** Returns etcd's error for a `--name` that is not in `--initial-cluster`. */
export function nameNotInInitialClusterError(name: string): string {
  return `couldn't find local name ${goQuote(name)} in the initial cluster configuration`
}

/**
 * Returns etcd's error if a member's advertised peer URLs differ from those in `--initial-cluster`, or null if they
 * match (`advertiseMatchesCluster`).
 */
export function validateAdvertisedPeerUrls(
  name: string,
  initial: readonly string[],
  advertised: readonly string[],
): string | null {
  const [initialUrls, advertisedUrls] = [initial.toSorted(), advertised.toSorted()]
  const why = describeUrlMismatch(advertisedUrls, initialUrls)
  if (why === null) return null
  const missing = initialUrls.filter((url) => !advertisedUrls.includes(url)).map((url) => `${name}=${url}`)
  if (missing.length > 0) {
    return `--initial-cluster has ${missing.join(',')} but missing from --initial-advertise-peer-urls=${advertisedUrls.join(',')} (${why})`
  }
  const extra = advertisedUrls.filter((url) => !initialUrls.includes(url))
  return `--initial-advertise-peer-urls has ${extra.join(',')} but missing from --initial-cluster=${advertisedUrls.map((url) => `${name}=${url}`).join(',')}`
}

/**
 * Normalizes an endpoint to `host:port`, so that `http://127.0.0.1:2379/`, `localhost:2379`, `:2379` and
 * `127.0.0.1:2379` compare equal.
 */
export function normalizeHostPort(url: string): string {
  return url
    .trim()
    .replace(/^https?:\/\//, '')
    .replace(/\/.*/s, '')
    .replace(/^localhost$|^(?:localhost|0\.0\.0\.0)?(?=:\d)/, '127.0.0.1')
}
