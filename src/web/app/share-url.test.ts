import { expect, test } from 'vitest'

import { EMPTY_URL_HASH_PARAMS, formatUrlHash } from '../session/store/share-state.ts'
import type { AppSelection } from '../session/store/app-state.ts'
import { resolveRunFromUrlHash, parseUrlHash } from '../api/url-state.ts'
import { defaultAppClusterConfig } from '../../model/recording/config.ts'
import { DEFAULT_RECORDING } from '../../model/recording/default-recordings.ts'
import { toShareUrl } from './share-url.ts'

const linkTo = (selection: AppSelection | null): string =>
  `https://example.org/#${formatUrlHash({ ...EMPTY_URL_HASH_PARAMS, seed: 3, selection, play: false })}`

test.each<AppSelection>([
  { kind: 'member', member: 'n2' },
  { kind: 'link', a: 'n1', b: 'n2' },
  { kind: 'message', id: 17 },
  { kind: 'client', client: 'you' },
  { kind: 'partition' },
])('a shared link drops a selected $kind, so that its menu does not open', (selection) => {
  expect(toShareUrl(linkTo(selection), DEFAULT_RECORDING)).toBe(linkTo(null))
})

test.each<AppSelection>([
  { kind: 'entry', member: 'n2', index: 20, term: 3 },
  { kind: 'event', id: 9 },
  { kind: 'key', key: 'a' },
])('a shared link keeps a selected $kind', (selection) => {
  expect(toShareUrl(linkTo(selection), DEFAULT_RECORDING)).toBe(linkTo(selection))
})

test('an unmodified cluster gets a short URL that opens the same run', () => {
  const plain = { ...DEFAULT_RECORDING, seed: 7, config: defaultAppClusterConfig(3, '3.6.8'), inputs: [] }
  const touched = { ...plain, inputs: DEFAULT_RECORDING.inputs }
  for (const recording of [DEFAULT_RECORDING, plain, touched]) {
    const link = toShareUrl(`#${formatUrlHash({ ...EMPTY_URL_HASH_PARAMS, recording })}`, recording)
    expect(link.length < 50).toBe(recording !== touched)
    expect(resolveRunFromUrlHash(parseUrlHash(link).state).recording).toEqual(recording)
  }
})
