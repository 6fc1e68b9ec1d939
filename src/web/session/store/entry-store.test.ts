import { expect, it } from 'vitest'

import type { EntryView } from '../../../model/frames/world.ts'
import { LogEntryStore } from './entry-store.ts'

function entry(index: number, value: string): EntryView {
  return { index, term: 1, kind: 'put', key: 'k', value, subject: '', bytes: 1 }
}

it('holds thousands of entries, and a later version of an entry wins', () => {
  let store = LogEntryStore.EMPTY
  for (let from = 1; from <= 5000; from += 7)
    store = store.with(Array.from({ length: 7 }, (_, i) => entry(from + i, 'first')))
  const before = store
  store = store.with([entry(3, 'second'), entry(4999, 'second')])
  for (let index = 1; index <= 5000; index++)
    expect(store.get(`${index}:1`)?.value).toBe(index === 3 || index === 4999 ? 'second' : 'first')
  expect(before.get('3:1')?.value).toBe('first')
  expect(store.get('3:2')).toBeUndefined()
})

it('adding no entries returns the same instance', () => {
  const store = LogEntryStore.EMPTY.with([entry(1, 'a')])
  expect(store.with([])).toBe(store)
})
