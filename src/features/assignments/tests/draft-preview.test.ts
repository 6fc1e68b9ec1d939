import { expect, test } from 'vitest'

import { playStoryOrThrow } from '../../../../tests/support/play-story.ts'
import { findPreview, toStoryFileName } from '../model/draft-preview.ts'

test('every line previews the step that it belongs to', () => {
  const story = playStoryOrThrow(
    '# A\n\n~~~lab playground\ncrash n1\n~~~\n\nOne.\n\nMore.\n\n~~~lab\nshow wal n2\netcdctl put tea hot\n~~~\n\nTwo.',
  )
  const previewAt = (line: number) => findPreview(story, line, [4, 12, 13].includes(line))
  expect([1, 4, 7, 9, 12, 13, 15, 16].map((line) => previewAt(line)?.caption.line)).toEqual([
    7, 7, 7, 7, 16, 16, 16, 16,
  ])
  expect(previewAt(1)?.pos).toEqual(story.steps[0]?.begins)
  expect(previewAt(13)?.printed).toBe('OK\n')
})

test('a saved story is named after its title', () => {
  expect(['Replace cp-2, then a café!', '替换成员'].map(toStoryFileName)).toEqual([
    'replace-cp-2-then-a-cafe.md',
    'story.md',
  ])
})
