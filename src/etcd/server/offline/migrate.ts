import { ok, refuse, type Result } from '../../../base/result.ts'
import { clusterVersionOf, factsOf, minorOf, MINORS, type Release } from '../../../model/releases/releases.ts'
import { readBackend } from '../storage/backend-image.ts'
import { splitHash } from './db-file.ts'

/**
 * What a db is to be marked with to become one of the release `target`, `3.6.0`; null: with nothing. Refuses in etcdutl's words.
 * DIFF(etcd): what the log holds is not looked at, since no release here writes entries that the one before it cannot read.
 */
export function migrates(bytes: Uint8Array, target: string, own: Release): Result<string | null> {
  const read = readBackend(splitHash(bytes).db)
  if (!read.ok) return read
  const marked = MINORS.find((release) => factsOf(release).marksStorage) ?? own
  const first = minorOf(clusterVersionOf(marked))
  if (target.split('.')[0] !== clusterVersionOf(own).split('.')[0])
    return refuse('cannot create migration plan: changing major storage version is not supported')
  if (minorOf(target) > minorOf(clusterVersionOf(own))) {
    const next = `${target.split('.')[0]}.${minorOf(clusterVersionOf(own)) + 1}.0`
    return refuse(`cannot create migration plan: version "${next}" is not supported`)
  }
  return ok(minorOf(target) >= first ? target : null)
}
