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

/**
 * Returns a peer URL that is not in `taken` for a member added at runtime: `http://10.0.0.4:2380` for n4 if possible,
 * and an address above .100 for an unnumbered name.
 */
export function newMemberPeerUrl(name: Name, taken: readonly string[]): string {
  for (let host = Number(/^n([1-9]\d?)$/.exec(name)?.[1] ?? 101); ; host++) {
    const url = `http://10.0.0.${host}:2380`
    if (!taken.includes(url)) return url
  }
}

/** Returns the first name of the form n1, n2, … that follows all of `used`, which includes removed members. */
export function nextMemberName(used: readonly Name[]): Name {
  let n = used.length + 1
  while (used.includes(`n${n}`)) n++
  return `n${n}`
}
