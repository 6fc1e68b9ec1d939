import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'

import { ok, refuse, type Result } from '../../base/result.ts'

const SKIPPED = /^(node_modules|\.git)$/

/** The files that are named, and those in the named folders whose names `wanted` finds. */
export function papersIn(paths: readonly string[], wanted: RegExp): Result<readonly string[]> {
  const files: string[] = []
  for (const path of paths) {
    try {
      files.push(...(statSync(path).isDirectory() ? below(path, wanted) : [path]))
    } catch {
      return refuse(`${path} cannot be read`)
    }
  }
  return ok(files)
}

function below(folder: string, wanted: RegExp): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    // A site has etcdscope's own pages among its own.
    if (entry.isDirectory())
      return SKIPPED.test(entry.name) || existsSync(join(path, 'etcd-scope.js')) ? [] : below(path, wanted)
    return wanted.test(entry.name) ? [path] : []
  })
}
