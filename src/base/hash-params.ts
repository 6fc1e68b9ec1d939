/** Parses the hash of a link, or a bare hash. Unlike in a query string, `+` is a plus sign and not a space. */
export function parseHashParams(link: string): URLSearchParams {
  return new URLSearchParams(unescapeHash(link.slice(link.indexOf('#') + 1)).replaceAll('+', '%2B'))
}

/** Undoes the escaping that mail and chat programs add to a hash: `&amp;` for `&`, and percent-encoding of the whole. */
export function unescapeHash(hash: string): string {
  const decoded = hash.includes('=') ? hash : hash.replace(/%(2[56BC]|3[ADB])/gi, decodeURIComponent)
  return decoded.replace(/&(?:amp;)+/g, '&')
}

/**
 * Serializes parameters as a URL hash, without the leading `#`. Every hash is built here, so that no value can inject a
 * key. The characters `!'+,/:@~` stay unescaped, to keep links readable. The last value ends in a letter or a digit, because
 * Markdown and chat programs leave trailing punctuation out of a link. They and spreadsheets also act on the punctuation
 * inside it, so the name in `by` has none.
 */
export function formatHashParams(params: URLSearchParams | Readonly<Record<string, string>>): string {
  return String(new URLSearchParams(params))
    .replaceAll('+', '%20')
    .replace(/%(2[17BCF]|3A|40|7E)/g, decodeURIComponent)
    .replace(/(?:^|&)by=[^&]+/, (pair) => pair.replaceAll(/[^a-z\d%&=]/gi, escapeAscii))
    .replace(/[^a-z\d=]$/i, escapeAscii)
}

function escapeAscii(character: string): string {
  return `%${character.charCodeAt(0).toString(16).toUpperCase()}`
}

/** Returns a link with some parameters of its hash set, or removed if they are null. */
export function withHashParams(link: string, changes: Readonly<Record<string, string | null>>): string {
  const params = parseHashParams(link)
  for (const [key, value] of Object.entries(changes)) {
    if (value === null) params.delete(key)
    else params.set(key, value)
  }
  return `${link.split('#', 1)[0] ?? ''}#${formatHashParams(params)}`
}
