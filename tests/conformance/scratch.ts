import { mkdtempSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'vitest'

/** Creates a folder that is removed when the test finishes. */
export function scratchDir({ onTestFinished }: TestContext, parent = tmpdir()): string {
  const dir = mkdtempSync(join(parent, 'etcdscope-'))
  onTestFinished(() => rm(dir, { recursive: true, force: true }))
  return dir
}
