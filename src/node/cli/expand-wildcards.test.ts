import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { afterAll, expect, test } from 'vitest'

import { expandWildcards } from './expand-wildcards.ts'

// A relative path cannot reach the temporary folder if that is on another drive.
mkdirSync('node_modules/.cache', { recursive: true })
const site = mkdtempSync(join('node_modules/.cache', 'my site (old) [1] '))
afterAll(() => rmSync(site, { recursive: true }))
mkdirSync(join(site, 'story.md'))
for (const file of ['good.md', 'bad.md', '故障.md', 'c.txt', '.good.md', 'story.md/outage.md'])
  writeFileSync(join(site, file), '')

test.each([
  ['a relative', site],
  ['an absolute', resolve(site)],
  ['a parent’s', join('..', resolve('.').split(/[/\\]/).at(-1) ?? '', site)],
])('a star matches the files of %s folder, in order, among the other arguments', (_, folder) => {
  const [first, ...files] = expandWildcards(['votes', join(folder, '*.md')])
  expect(first).toBe('votes')
  expect(files.map((file) => resolve(file))).toEqual(
    ['bad.md', 'good.md', '故障.md'].map((file) => resolve(site, file)),
  )
})

test('a pattern without a match stays, so that the error can name it', () => {
  const args = [join(site, '*.lab'), join(site, 'missing', '*.md'), join(site, '[c].txt')]
  expect(expandWildcards(args)).toEqual(args)
})
