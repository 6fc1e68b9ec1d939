import { expect, test } from 'vitest'

import { FILES, read } from '../support/repository.ts'

/** The UI catalogs of both languages are searched as raw source text. */
const texts = FILES.filter((file) => /^src\/.*\bi18n\b.*(?<!\.test)\.ts$/.test(file)).map(
  (file) => [file, read(file)] as const,
)

test.each([
  [
    '"quorum" means a number and "majority" means a group, except in the status "No quorum:"',
    /\b(a|no|any|every) quorum\b(?!: ')|法定多数|法定人数(的成员|集合|刚|已)/i,
  ],
  ['only entries are committed: a file is written', /committed to (the|a|its) (file|disk|db)|提交到文件/i],
  // Generalizations that simulated runs have disproved.
  [
    'a truncated entry may have been on a majority of disks',
    /never (been )?(on|stored by) a (quorum|majority)/i,
  ],
  ['an entry that is uncommitted at a step-down may still be committed', /(was|were) never committed/i],
  ['compaction keeps the latest value of every live key', /nothing before it can be read/i],
  ['the puts of one transaction share a revision', /each put (makes|is) a (new )?revision/i],
  ['a learner is not promoted automatically', /may vote from 90/i],
  ['only keys have tombstones', /tombstone(s)? of (a|the) (member|file)/i],
])('%s', (_, wrong) => {
  expect(texts.length).toBeGreaterThan(40)
  expect(
    texts.flatMap(([file, text]) => (wrong.test(text) ? [`${file}: ${wrong.exec(text)?.[0] ?? ''}`] : [])),
  ).toEqual([])
})
