import { quotedText } from '../../base/go-quoted.ts'
import { differentUrls } from '../../model/recording/initial-cluster.ts'

const SCHEMES = ['http', 'https', 'unix', 'unixs']

/** What etcd's types.NewURLs says to a list of URLs; null when it takes them. */
export function badPeerUrls(urls: readonly string[]): string | null {
  for (const source of urls) {
    const problem = badPeerUrl(source.trim())
    if (problem !== null) return problem
  }
  return null
}

function badPeerUrl(url: string): string | null {
  const parsed = goUrl(url)
  if ('error' in parsed) return `parse ${quotedText(url)}: ${parsed.error}`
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

/** As url.Parse of Go, in as far as it matters here. */
function goUrl(url: string): GoUrl | { readonly error: string } {
  if (url.startsWith(':')) return { error: 'missing protocol scheme' }
  const [, named, behind = ''] = /^(?:([A-Za-z][A-Za-z0-9+.-]*):)?([^?#]*)/.exec(url) ?? []
  const scheme = (named ?? '').toLowerCase()
  if (!behind.startsWith('/')) {
    // What follows a scheme without a slash is opaque.
    if (scheme !== '') return { scheme, host: '', path: '' }
    return behind.split('/')[0]?.includes(':') === true
      ? { error: 'first path segment in URL cannot contain colon' }
      : { scheme, host: '', path: behind }
  }
  const [, host = '', path = ''] = /^(?:\/\/([^/]*))?(.*)$/s.exec(behind) ?? []
  const port = /:[^:\]]*$/.exec(host)?.[0]
  if (port !== undefined && !/^:\d*$/.test(port)) {
    return { error: `invalid port ${quotedText(port)} after host` }
  }
  return { scheme, host, path }
}

/** What etcd says to a `--name` that `--initial-cluster` does not have. */
export function missesLocalName(name: string): string {
  return `couldn't find local name ${quotedText(name)} in the initial cluster configuration`
}

/** What etcd says when a member is not to be found where it is told to be; null when it is (`advertiseMatchesCluster`). */
export function advertisesOtherwise(
  name: string,
  initial: readonly string[],
  advertised: readonly string[],
): string | null {
  const [told, own] = [initial.toSorted(), advertised.toSorted()]
  const why = differentUrls(own, told)
  if (why === null) return null
  const missing = told.filter((url) => !own.includes(url)).map((url) => `${name}=${url}`)
  if (missing.length > 0) {
    return `--initial-cluster has ${missing.join(',')} but missing from --initial-advertise-peer-urls=${own.join(',')} (${why})`
  }
  const extra = own.filter((url) => !told.includes(url))
  return `--initial-advertise-peer-urls has ${extra.join(',')} but missing from --initial-cluster=${own.map((url) => `${name}=${url}`).join(',')}`
}
