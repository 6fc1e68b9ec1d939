import { isValidMemberName } from '../input/member-name.ts'
import type { Name } from '../name.ts'

/** The largest cluster that the page's controls create. The stage has room for this many members. */
export const MAX_PLAYGROUND_MEMBERS = 9

/**
 * Returns the URLs of the n-th initial member, counting from 1. As in etcd's Procfile, n1 has ports 2379 and 2380, and
 * n2 has 22379 and 22380. That pattern exceeds 65535 from n7 on, which has 7379 and 7380 instead.
 */
export function initialMemberUrls(n: number): {
  readonly peerURLs: readonly string[]
  readonly clientURLs: readonly string[]
} {
  const port = n === 1 ? 2379 : n <= 6 ? n * 10_000 + 2379 : n * 1000 + 379
  return { peerURLs: [`http://127.0.0.1:${port + 1}`], clientURLs: [`http://127.0.0.1:${port}`] }
}

/** Returns whether a name is one of n1, n2 and so on. */
export function isDefaultMemberName(name: string): boolean {
  return /^n\d+$/.test(name)
}

/**
 * Returns a peer URL that is not in `taken` for a member added at runtime. If possible, it is the address in a name such
 * as ip-10-0-12-34, or `http://10.0.0.4:2380` for n4 or cp-4. An unnumbered name gets an address above .100.
 */
export function newMemberPeerUrl(name: Name, taken: readonly string[]): string {
  const octets = /(?<!\d)\d{1,3}([.-]\d{1,3}){3}(?!\d)/.exec(name)?.[0].split(/[.-]/).map(Number)
  const number = Number(/^[^.]*?(?<!\d)0*([1-9]\d?)(\.|$)/.exec(name)?.[1] ?? 101)
  const address = octets?.every((octet) => octet <= 255) === true ? octets : [10, 0, 0, number]
  for (let host = address[3] ?? number; ; host++) {
    const url = `http://${address.slice(0, 3).join('.')}.${host % 256}:2380`
    if (!taken.includes(url)) return url
  }
}

/**
 * Returns the name that continues the pattern of `used`, which includes removed members: n4, cp-4, node04 or etcd-d.
 * Names without a pattern are followed by one such as member-4.
 */
export function nextMemberName(used: readonly Name[]): Name {
  const isFree = (name: Name): boolean => isValidMemberName(name) && !used.includes(name)
  const latest = used.slice(-2 * MAX_PLAYGROUND_MEMBERS).map((name) => name.split(COUNTER))
  const next = latest.flatMap((parts) => incrementName(parts, latest) ?? []).findLast(isFree)
  const hasDefaultNames = used.length === 0 || used.some(isDefaultMemberName)
  if (next !== undefined && !hasDefaultNames) return next
  for (let n = used.length + 1; ; n++) {
    const name = `${hasDefaultNames ? 'n' : 'member-'}${n}`
    if (isFree(name)) return name
  }
}

/** Matches a part of a name that can count: a number, or a letter on its own. */
const COUNTER = /(\d+|(?<![a-z])[a-y](?![a-z\d]))/i

/**
 * Increments the last counter in which a name differs from the others, or else its last one. The host's counters come
 * before the domain's. Each name is split at its counters. Returns null if it has none.
 */
function incrementName([...parts]: readonly string[], others: readonly (readonly string[])[]): Name | null {
  const counters = [...parts.keys()].filter((i) => i % 2 === 1)
  const differing = counters.filter((i) => others.some((other) => other[i] !== parts[i]))
  const isInHost = (i: number): boolean => !/\.[a-z]/i.test(parts.slice(0, i + 1).join(''))
  const at = differing.findLast(isInHost) ?? differing.at(-1) ?? counters.findLast(isInHost)
  if (at === undefined) return null
  const counter = parts[at] ?? ''
  parts[at] = /\d/.test(counter)
    ? String(BigInt(counter) + 1n).padStart(counter.length, '0')
    : String.fromCharCode(counter.charCodeAt(0) + 1)
  return parts.join('')
}
