import { shellWord } from '../../base/shell-word.ts'

/** Who starts, on which directory, and where it listens. */
export interface StartPlace {
  readonly name: string
  readonly dir: string
  readonly peerURLs: readonly string[]
  readonly clientURLs: readonly string[]
}

/** The line that starts a member on the data dir that it has: what is as by default is left out, and so is what only founds a cluster. */
export function startLine({ name, dir, peerURLs, clientURLs }: StartPlace, ...flags: string[]): string {
  const peers = listenUrls(peerURLs)
  const clients = listenUrls(clientURLs)
  const isUsual = peers === 'http://localhost:2380' && clients === 'http://localhost:2379'
  const urls =
    isUsual || peers === '' || clients === ''
      ? []
      : [
          `--listen-peer-urls ${peers}`,
          `--listen-client-urls ${clients}`,
          `--advertise-client-urls ${clientURLs.join(',')}`,
        ]
  return ['etcd', `--name ${shellWord(name)}`, `--data-dir ${shellWord(dir)}`, ...urls, ...flags].join(' ')
}

/** etcd listens at addresses, not at names: at all of its own, where it is known by a name. */
function listenUrls(urls: readonly string[]): string {
  return urls
    .map((url) => url.replace(/^(https?:\/\/)(?!localhost:)[a-z_][\w.-]*(?=:)/i, '$10.0.0.0'))
    .join(',')
}
