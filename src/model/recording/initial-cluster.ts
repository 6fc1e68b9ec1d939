import { quotedText } from '../../base/go-quoted.ts'

/** A member as `--initial-cluster` names it; one with several URLs stands there several times. */
export interface InitialMember {
  readonly name: string
  readonly peerURLs: readonly string[]
}

/** What a process is told of its cluster. On a disk that has a log it counts for nothing. */
export interface ClusterFlags {
  /** `--initial-cluster` */
  readonly members: readonly InitialMember[]
  /** `--initial-cluster-token` */
  readonly token: string
}

/** `n1=http://10.0.0.1:2380,n2=http://10.0.0.2:2380` */
export function parseInitialCluster(text: string): readonly InitialMember[] {
  const urls = new Map<string, readonly string[]>()
  for (const part of text.split(',').filter((one) => one !== '')) {
    const [, name = '', url = ''] = /^([^=]*)=?(.*)$/s.exec(part) ?? []
    urls.set(name, [...(urls.get(name) ?? []), url])
  }
  return [...urls].map(([name, peerURLs]) => ({ name, peerURLs }))
}

export function initialClusterText(members: readonly InitialMember[]): string {
  return members.flatMap(({ name, peerURLs }) => peerURLs.map((url) => `${name}=${url}`)).join(',')
}

/** In what two lists of URLs differ, as etcd says it; null when they are the same. */
export function differentUrls(one: readonly string[], other: readonly string[]): string | null {
  const [a, b] = [one.toSorted(), other.toSorted()]
  const list = (urls: readonly string[]): string => `[${urls.map(quotedText).join(' ')}]`
  if (a.length !== b.length) return `len(${list(a)}) != len(${list(b)})`
  const place = a.findIndex((url, i) => url !== b[i])
  return place < 0 ? null : `resolved urls: ${quotedText(a[place] ?? '')} != ${quotedText(b[place] ?? '')}`
}

/** What etcd says of a list in which two members have one address; null when none do. */
export function hasUrlTwice(members: readonly InitialMember[]): string | null {
  const urls = members.flatMap(({ peerURLs }) => peerURLs)
  return new Set(urls).size < urls.length
    ? `initial cluster ${initialClusterText(members).split(',').toSorted().join()} has duplicate url`
    : null
}
