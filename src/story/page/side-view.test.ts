import { expect, test } from 'vitest'

import { VIEW_NAMES, createView } from '../../model/view.ts'
import { parseStoryLine } from './script-line.ts'
import { getStoryView, parseStorySideView } from './side-view.ts'

test.each(VIEW_NAMES)('`show %s` puts that view on the stage', (kind) => {
  const view = createView(kind, 'n2')
  const shown = parseStorySideView(view.member === null ? [kind] : [kind, view.member])
  expect(shown && getStoryView(shown)).toEqual(view)
})

test('an unknown view gets an error that names the known ones', () => {
  expect(() => parseStoryLine({ text: 'show ring', line: 3 })).toThrow(
    /^"ring" cannot be shown: there are cluster, /,
  )
})
