import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

import { runRaftTranscriptAndDiff, listRaftTranscriptFiles } from '../support/raft-transcript/script-files.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { lowerProcessPriority, installBinaryOrSkip, runAtLowPriority } from './install.ts'
import { goRaftTestBinary } from './programs.ts'
import { randomRaftScript } from './raft-scripts.mjs'
import { scratchDir } from './scratch.ts'

lowerProcessPriority()

test("our Raft produces the same output as etcd's Raft library for random scripts", async (context) => {
  const library = await installBinaryOrSkip(context, goRaftTestBinary)
  const dir = scratchDir(context)
  for (const seed of fuzzSeeds(300)) writeFileSync(join(dir, `seed-${seed}.txt`), randomRaftScript(seed))
  await runAtLowPriority(library, ['-rewrite'], { env: { RAFT_SCRIPTS: dir } })
  for (const file of listRaftTranscriptFiles(dir)) {
    expect(readFileSync(join(dir, file), 'utf8')).toContain('became follower')
    expect(runRaftTranscriptAndDiff(join(dir, file)), file).toBe('')
  }
})
