import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

import { runRaftTranscriptAndDiff, listRaftTranscriptFiles } from '../support/raft-transcript/script-files.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { lowerProcessPriority, installBinaryOrSkip, runAtLowPriority } from './install.ts'
import { goRaftSources, goRaftTestBinary } from './programs.ts'
import { randomRaftScript } from './raft-scripts.mjs'
import { scratchDir } from './scratch.ts'

lowerProcessPriority()

test("our Raft produces the same output as etcd's Raft library for random scripts", async (context) => {
  const library = await installBinaryOrSkip(context, goRaftTestBinary)
  const dir = scratchDir(context)
  for (const seed of fuzzSeeds(100)) writeFileSync(join(dir, `seed-${seed}.txt`), randomRaftScript(seed))
  await runAtLowPriority(library, ['-rewrite'], { env: { RAFT_SCRIPTS: dir } })
  for (const file of listRaftTranscriptFiles(dir)) {
    expect(readFileSync(join(dir, file), 'utf8')).toContain('became follower')
    expect(runRaftTranscriptAndDiff(join(dir, file)), file).toBe('')
  }
})

test("our Raft passes the test scripts of etcd's Raft library", async (context) => {
  const dir = await installBinaryOrSkip(context, goRaftSources)
  const files = ['testdata', 'quorum/testdata', 'confchange/testdata'].flatMap((folder) =>
    listRaftTranscriptFiles(join(dir, folder)).map((file) => join(folder, file)),
  )
  expect(files.length).toBeGreaterThan(40)
  for (const file of files) expect(runRaftTranscriptAndDiff(join(dir, file)), file).toBe('')
})
