import { shellQuote } from '../../../base/shell-quote.ts'

/** The name, data dir and URLs with which a member starts. */
export interface MemberStartOptions {
  readonly name: string
  readonly dir: string
  readonly peerURLs: readonly string[]
  readonly clientURLs: readonly string[]
}

/**
 * Builds the `etcd` command that starts a member on its existing data dir, omitting default and bootstrap-only flags.
 */
export function formatEtcdStartCommand(
  { name, dir, peerURLs, clientURLs }: MemberStartOptions,
  ...flags: string[]
): string {
  const peers = listenUrls(peerURLs)
  const clients = listenUrls(clientURLs)
  const isDefault = peers === 'http://localhost:2380' && clients === 'http://localhost:2379'
  const urls =
    isDefault || peers === '' || clients === ''
      ? []
      : [
          `--listen-peer-urls ${peers}`,
          `--listen-client-urls ${clients}`,
          `--advertise-client-urls ${clientURLs.join(',')}`,
        ]
  return ['etcd', `--name ${shellQuote(name)}`, `--data-dir ${shellQuote(dir)}`, ...urls, ...flags].join(' ')
}

/** Converts advertised URLs to listen URLs. etcd can bind only to IP addresses, so host names become 0.0.0.0. */
function listenUrls(urls: readonly string[]): string {
  return urls
    .map((url) => url.replace(/^(https?:\/\/)(?!localhost:)[a-z_][\w.-]*(?=:)/i, '$10.0.0.0'))
    .join(',')
}
