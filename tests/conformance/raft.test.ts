import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

import { runScriptAndDiff, listScriptFiles } from '../support/raft-transcript/script-files.ts'
import { seeds } from '../support/seeds.ts'
import { lowerPriority, requireProgram, runAtLowPriority } from './install.ts'
import { raftLibrary } from './programs.ts'
import { randomRaftScript } from './raft-scripts.mjs'
import { scratchDir } from './scratch.ts'

lowerPriority()

test("our Raft produces the same output as etcd's Raft library for random scripts", async (context) => {
  const library = await requireProgram(context, raftLibrary)
  const dir = scratchDir(context)
  for (const seed of seeds(300)) writeFileSync(join(dir, `seed-${seed}.txt`), randomRaftScript(seed))
  await runAtLowPriority(library, ['-rewrite'], { env: { RAFT_SCRIPTS: dir } })
  for (const file of listScriptFiles(dir)) {
    expect(readFileSync(join(dir, file), 'utf8')).toContain('became follower')
    expect(runScriptAndDiff(join(dir, file)), file).toBe('')
  }
})
