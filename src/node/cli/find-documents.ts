import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'

import { ok, err, type Result } from '../../base/result.ts'

const SKIPPED = /^(node_modules|\.git)$/

/** Expands `paths` into a list of files. Directories are searched recursively for file names that match `pattern`. */
export function findDocumentFiles(paths: readonly string[], pattern: RegExp): Result<readonly string[]> {
  const files: string[] = []
  for (const path of paths) {
    try {
      files.push(...(statSync(path).isDirectory() ? listMatchingFiles(path, pattern) : [path]))
    } catch {
      return err(`${path} cannot be read`)
    }
  }
  return ok(files)
}

function listMatchingFiles(folder: string, pattern: RegExp): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    // Skip a copy of etcdscope that is hosted inside the site.
    if (entry.isDirectory())
      return SKIPPED.test(entry.name) || existsSync(join(path, 'etcd-scope.js'))
        ? []
        : listMatchingFiles(path, pattern)
    return pattern.test(entry.name) ? [path] : []
  })
}
