import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

import { runRaftTranscriptAndDiff, listRaftTranscriptFiles } from '../support/raft-transcript/script-files.ts'

/**
 * Folder of the Raft library's own test scripts. They are not copied into this repository, so they are read from beside
 * the checkout.
 */
const SCRIPTS = fileURLToPath(new URL('../../../shared/fixtures/raft/', import.meta.url))

if (existsSync(SCRIPTS))
  test.each(listRaftTranscriptFiles(SCRIPTS))('%s produces the output of the Raft library', (file) => {
    expect(runRaftTranscriptAndDiff(SCRIPTS + file)).toBe('')
  })
else
  test("upstream's Raft scripts", ({ skip }) => {
    const note = `Not run: upstream's Raft scripts are not in ${SCRIPTS}; to run them, put the testdata of etcd-io/raft there.`
    console.warn(note)
    skip(note)
  })
