import { goQuote } from '../../base/go-format.ts'

const SCHEMES = ['http', 'https', 'unix', 'unixs']
const MAX_PORT = 65_535
const MAX_URL_LENGTH = 200

/**
 * Returns whether a member of the initial cluster may have this URL: HTTP or HTTPS, a host name or an IP address, and a
 * port. etcd parses other hosts too, such as `$(id)`, but can neither listen on them nor resolve them.
 */
export function isUsableMemberUrl(url: string): boolean {
  const port = /^https?:\/\/(?:[\w.-]+|\[[\da-fA-F:.]+(?:%25[\w.-]+)?\]):(\d{1,5})$/.exec(url)?.[1]
  return url.length <= MAX_URL_LENGTH && port !== undefined && Number(port) <= MAX_PORT
}

/** Validates peer or client URLs like etcd's `types.NewURLs`. Returns its error message, or null if all are valid. */
export function validateMemberUrls(urls: readonly string[]): string | null {
  for (const source of urls) {
    const problem = validateMemberUrl(source.trim())
    if (problem !== null) return problem
  }
  return null
}

function validateMemberUrl(url: string): string | null {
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

/**
 * Parses a URL like Go's `url.Parse`, to the extent that `validateMemberUrl` needs. DIFF(etcd): Go also checks
 * percent-encoding, and recent versions check the address between brackets.
 */
function parseGoUrl(url: string): GoUrl | { readonly error: string } {
  if (/(?![\x80-\x9f])\p{Cc}/u.test(url)) return { error: 'net/url: invalid control character in URL' }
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
  const authority = /^\/\/([^/]*)/.exec(rest)?.[1]
  if (authority === undefined) return { scheme, host: '', path: rest }
  const host = authority.slice(authority.lastIndexOf('@') + 1)
  const port = /:[^:\]]*$/.exec(host)?.[0]
  if (port !== undefined && !/^:\d*$/.test(port)) {
    return { error: `invalid port ${goQuote(port)} after host` }
  }
  const invalid = /[ \\^`{|}]/.exec(host)?.[0]
  if (invalid !== undefined) return { error: `invalid character ${goQuote(invalid)} in host name` }
  const userinfo = authority.slice(0, authority.length - host.length)
  if (/[^\w.:~!$&'()*+,;=%@-]/.test(userinfo)) return { error: 'net/url: invalid userinfo' }
  return { scheme, host, path: rest.slice('//'.length + authority.length) }
}
