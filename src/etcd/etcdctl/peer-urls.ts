import { goQuote } from '../../base/go-format.ts'
import { describeUrlMismatch } from '../../model/recording/initial-cluster.ts'

const SCHEMES = ['http', 'https', 'unix', 'unixs']

/** Validates URLs like etcd's `types.NewURLs`. Returns its error message, or null if all are valid. */
export function validatePeerUrls(urls: readonly string[]): string | null {
  for (const source of urls) {
    const problem = validatePeerUrl(source.trim())
    if (problem !== null) return problem
  }
  return null
}

function validatePeerUrl(url: string): string | null {
  const parsed = parseGoUrl(url)
  if ('error' in parsed) return `parse ${goQuote(url)}: ${parsed.error}`
  const { scheme, host, path } = parsed
  if (!SCHEMES.includes(scheme)) return `URL scheme must be http, https, unix, or unixs: ${url}`
  if (scheme.startsWith('unix')) return null
  if (!/^(?:\[[^\]]*\]|[^:]*):[^:]*$/.test(host)) {
    return `URL address does not have the form "host:port": ${url}`
  }
  return path === '' ? null : `URL must not contain a path: ${url}`
}

interface GoUrl {
  readonly scheme: string
  readonly host: string
  readonly path: string
}

/** Parses a URL like Go's `url.Parse`, to the extent that peer URL validation needs. */
function parseGoUrl(url: string): GoUrl | { readonly error: string } {
  if (url.startsWith(':')) return { error: 'missing protocol scheme' }
  const [, named, rest = ''] = /^(?:([A-Za-z][A-Za-z0-9+.-]*):)?([^?#]*)/.exec(url) ?? []
  const scheme = (named ?? '').toLowerCase()
  if (!rest.startsWith('/')) {
    // If no slash follows the scheme, the rest of the URL is opaque.
    if (scheme !== '') return { scheme, host: '', path: '' }
    return rest.split('/')[0]?.includes(':') === true
      ? { error: 'first path segment in URL cannot contain colon' }
      : { scheme, host: '', path: rest }
  }
  const [, host = '', path = ''] = /^(?:\/\/([^/]*))?(.*)$/s.exec(rest) ?? []
  const port = /:[^:\]]*$/.exec(host)?.[0]
  if (port !== undefined && !/^:\d*$/.test(port)) {
    return { error: `invalid port ${goQuote(port)} after host` }
  }
  return { scheme, host, path }
}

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
    .replace(/\/.*$/, '')
    .replace(/^localhost$|^(?:localhost|0\.0\.0\.0)?(?=:\d)/, '127.0.0.1')
}
