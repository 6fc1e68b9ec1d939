import { expect, test } from 'vitest'

import * as registry from '../../features/web.ts'
import type { WebFeature } from './pages/features.ts'
import { KEYMAP, listKeys, matchBindings, type Keymap, type KeyPress } from './keymap.ts'

/** Returns each key that has two bindings in one scope, where neither would take precedence. */
function findConflicts(keymaps: readonly Keymap[]): readonly string[] {
  const uses = keymaps
    .flatMap((keymap) => Object.values(keymap))
    .flatMap((binding) => listKeys(binding).map((key) => `${key} in ${binding.scope}`))
  return uses.filter((use, i) => uses.indexOf(use) < i)
}

function match(press: Partial<KeyPress>): readonly string[] {
  const items = Object.entries(KEYMAP).map(([name, binding]) => ({ name, binding }))
  const plain = { key: '', code: '', shiftKey: false, ctrlKey: false, metaKey: false, altKey: false }
  return matchBindings(items, { ...plain, ...press }).map(({ name }) => name)
}

test('no key has two bindings in one scope, in the core or in any feature', () => {
  const features = Object.values<WebFeature>(registry)
  expect(findConflicts([KEYMAP, ...features.map(({ keymap }) => keymap ?? {})])).toEqual([])
})

test('a second binding of a key or an alias is a conflict only in the same scope', () => {
  const keymap: Keymap = {
    kill: { keys: ['k'], scope: 'stage' },
    yank: { keys: ['Mod+y'], scope: 'page' },
    keep: { keys: ['k'], scope: 'story' },
  }
  expect(findConflicts([KEYMAP, keymap])).toEqual(['k in stage', 'Mod+y in page'])
})

test.each([
  [{ key: 'Escape' }, ['closeStory', 'cancel', 'closeWhyCard']],
  [{ key: '2' }, ['answerQuiz', 'selectMember']],
  [{ key: ' ' }, ['storyNext', 'togglePlayback']],
  [{ key: 'ArrowLeft' }, ['storyBack', 'stepCaption']],
  [{ key: 'ArrowLeft', shiftKey: true }, ['storyBack', 'stepMessage', 'stepCaption']],
  [{ key: '?', shiftKey: true }, ['openHelp']],
  [{ key: 'z', ctrlKey: true }, ['undo']],
  [{ key: 'Z', metaKey: true, shiftKey: true }, ['redo', 'undo']],
  [{ key: 'k', ctrlKey: true }, []],
  [{ key: 'ArrowLeft', altKey: true }, []],
])('%j is offered to %j, in that order', (press, names) => {
  expect(match(press)).toEqual(names)
})

test.each([
  ['Russian', { key: 'т', code: 'KeyN' }, ['write']],
  ['Russian', { key: 'Я', code: 'KeyZ', ctrlKey: true, shiftKey: true }, ['redo', 'undo']],
  ['Russian', { key: 'ю', code: 'Period' }, ['stepEvent']],
  ['Persian', { key: '۲', code: 'Digit2' }, ['answerQuiz', 'selectMember']],
  ['Arabic', { key: '؟', code: 'Slash', shiftKey: true }, ['openHelp']],
  ['Dvorak', { key: 'n', code: 'KeyL' }, ['write']],
  ['Turkish', { key: 'ç', code: 'Period' }, []],
])('only a non-Latin key matches by its position: %s %o', (_, press, names) => {
  expect(match(press)).toEqual(names)
})
