import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

import { diffOf, textFiles } from '../support/raft-transcript/script-files.ts'
import { seeds } from '../support/seeds.ts'
import { lowerPriority, need, run } from './install.ts'
import { raftLibrary } from './programs.ts'
import { drawRaftScript } from './raft-scripts.mjs'
import { scratchDir } from './scratch.ts'

lowerPriority()

test("our Raft answers random scripts as etcd's Raft library does", async (context) => {
  const library = await need(context, raftLibrary)
  const dir = scratchDir(context)
  for (const seed of seeds(300)) writeFileSync(join(dir, `seed-${seed}.txt`), drawRaftScript(seed))
  await run(library, ['-rewrite'], { env: { RAFT_SCRIPTS: dir } })
  for (const file of textFiles(dir)) {
    expect(readFileSync(join(dir, file), 'utf8')).toContain('became follower')
    expect(diffOf(join(dir, file)), file).toBe('')
  }
})
