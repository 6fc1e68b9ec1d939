import { goQuote } from '../../base/go-format.ts'

/** A member in `--initial-cluster`. One with several URLs appears in the flag once per URL. */
export interface InitialMember {
  readonly name: string
  readonly peerURLs: readonly string[]
}

/** The bootstrap flags that describe a new process's cluster. They are ignored if its disk already has a WAL. */
export interface ClusterBootstrapFlags {
  /** The members listed in `--initial-cluster`. */
  readonly members: readonly InitialMember[]
  /** The value of `--initial-cluster-token`. */
  readonly token: string
}

/** Parses an `--initial-cluster` value such as `n1=http://10.0.0.1:2380,n2=http://10.0.0.2:2380`. */
export function parseInitialCluster(text: string): readonly InitialMember[] {
  const urls = new Map<string, string[]>()
  for (const part of text.split(',').filter((one) => one !== '')) {
    const [, name = '', url = ''] = /^([^=]*)=?(.*)/s.exec(part) ?? []
    if (!urls.has(name)) urls.set(name, [])
    urls.get(name)?.push(url)
  }
  return [...urls].map(([name, peerURLs]) => ({ name, peerURLs }))
}

export function formatInitialCluster(members: readonly InitialMember[]): string {
  return members.flatMap(({ name, peerURLs }) => peerURLs.map((url) => `${name}=${url}`)).join(',')
}

/** Describes the difference between two URL lists in etcd's wording, or returns null if they are equal. */
export function describeUrlMismatch(one: readonly string[], other: readonly string[]): string | null {
  const [a, b] = [one.toSorted(), other.toSorted()]
  const list = (urls: readonly string[]): string => `[${urls.map(goQuote).join(' ')}]`
  if (a.length !== b.length) return `len(${list(a)}) != len(${list(b)})`
  const index = a.findIndex((url, i) => url !== b[i])
  return index < 0 ? null : `resolved urls: ${goQuote(a[index] ?? '')} != ${goQuote(b[index] ?? '')}`
}

/** Returns etcd's error message if two members share a peer URL, otherwise null. */
export function validateUniquePeerUrls(members: readonly InitialMember[]): string | null {
  const urls = members.flatMap(({ peerURLs }) => peerURLs)
  return new Set(urls).size < urls.length
    ? `initial cluster ${formatInitialCluster(members).split(',').toSorted().join()} has duplicate url`
    : null
}
