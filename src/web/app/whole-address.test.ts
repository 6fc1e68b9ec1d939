import { expect, test } from 'vitest'

import { NOTHING_SHARED, writeHash } from '../session/store/share-state.ts'
import type { Selection } from '../session/store/app-state.ts'
import { chooseRun, parseHash } from '../api/url-state.ts'
import { pageConfig } from '../../model/recording/config.ts'
import { OPENING } from '../../model/recording/opening.ts'
import { sharedAddress } from './whole-address.ts'

const linkTo = (selection: Selection | null): string =>
  `https://example.org/#${writeHash({ ...NOTHING_SHARED, seed: 3, selection, play: false })}`

test.each<Selection>([
  { kind: 'member', member: 'n2' },
  { kind: 'link', a: 'n1', b: 'n2' },
  { kind: 'message', id: 17 },
  { kind: 'client', client: 'you' },
  { kind: 'wall' },
])('whoever opens a shared link finds no menu of a $kind open', (selection) => {
  expect(sharedAddress(linkTo(selection), OPENING)).toBe(linkTo(null))
})

test.each<Selection>([
  { kind: 'entry', member: 'n2', index: 20, term: 3 },
  { kind: 'event', id: 9 },
  { kind: 'key', key: 'a' },
])('a shared link still points at a chosen $kind', (selection) => {
  expect(sharedAddress(linkTo(selection), OPENING)).toBe(linkTo(selection))
})

test('a cluster that nobody has touched has a short address, which opens the same run', () => {
  const plain = { ...OPENING, seed: 7, config: pageConfig(3, '3.6.8'), inputs: [] }
  const touched = { ...plain, inputs: OPENING.inputs }
  for (const recording of [OPENING, plain, touched]) {
    const link = sharedAddress(`#${writeHash({ ...NOTHING_SHARED, recording })}`, recording)
    expect(link.length < 50).toBe(recording !== touched)
    expect(chooseRun(parseHash(link).state).recording).toEqual(recording)
  }
})
