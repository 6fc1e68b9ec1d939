import { deflateSync } from 'fflate'

import { toBase64url } from '../../base/base64url.ts'
import { ok, err, type Result } from '../../base/result.ts'
import type { ImportedDataDirs } from '../../model/recording/data-dirs.ts'
import { DATA_DIRS_SCHEMA, MAX_DATA_DIRS_BYTES } from './parse-data-dirs.ts'

/** Maximum length of the encoded string. It must fit in a recording file. */
const MAX_ENCODED_LENGTH = 12 * 1024 * 1024

/** Encodes data dirs for `ClusterConfig.dataDirs`. Returns an error if they are too large. */
export function encodeDataDirs(dirs: ImportedDataDirs): Result<string, 'too-large'> {
  const bytes = dirs.members.reduce(
    (sum, { files }) => sum + files.reduce((all, file) => all + file.bytes.length, 0),
    0,
  )
  if (bytes > MAX_DATA_DIRS_BYTES) return err('too-large')
  const text = toBase64url(deflateSync(DATA_DIRS_SCHEMA.encode(dirs)))
  return text.length > MAX_ENCODED_LENGTH ? err('too-large') : ok(text)
}
