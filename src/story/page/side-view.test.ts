import { expect, test } from 'vitest'

import { VIEW_NAMES, createView } from '../../model/view.ts'
import { parseStoryLine } from './script-line.ts'
import { getStoryView, parseStorySideView } from './side-view.ts'

test.each(VIEW_NAMES)('`show %s` puts that view on the stage', (kind) => {
  const view = createView(kind, 'n2')
  const shown = parseStorySideView(view.member === null ? [kind] : [kind, view.member])
  expect(shown && getStoryView(shown)).toEqual(view)
})

test('`show log` is an alias, also with parts', () => {
  expect(parseStorySideView(['log', 'with', 'votedFor'])).toEqual({
    view: 'logs',
    args: [],
    parts: ['votedFor'],
  })
})

test('the earlier name of the server log gets an error that names the new one', () => {
  expect(() => parseStoryLine({ text: 'show logs n1', line: 3 })).toThrow(
    '"show logs n1" is now "show server-log n1"',
  )
})
