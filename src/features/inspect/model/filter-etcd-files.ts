/** The error for server logs and other text. */
export const ONLY_TEXT_FILES = 'inspect does not read logs or other text'

/** Keeps the files that are named like etcd's files or like archives. A single file is kept whatever its name. */
export function filterEtcdFiles<F extends { readonly path: string }>(files: readonly F[]): readonly F[] {
  if (files.length < 2) return files
  return files.filter(({ path }) =>
    /\.(wal|snap|db|gz|tgz|tar|zip)$|(^|\/)(db|(wal|snap)\/[^/]+|[^/]*snapshot[^/]*)$/.test(path),
  )
}
