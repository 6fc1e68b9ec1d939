import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

import { listGuidePages } from './list-guide-pages.ts'

function createFolder(...paths: readonly string[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'guide-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const path of paths) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), '')
  }
  return folder
}

test('pages are found in any subfolder, and sorted by name', () => {
  expect([...listGuidePages(createFolder('index.md', 'a/b/story.md', 'a/notes.txt'))]).toEqual([
    ['index', 'index.md'],
    ['story', 'a/b/story.md'],
  ])
})

test('two pages with the same name are an error', () => {
  expect(() => listGuidePages(createFolder('a/story.md', 'b/story.md'))).toThrow(
    'two pages named "story": a/story.md and b/story.md',
  )
})
