import { expect, test } from 'vitest'

import { EMPTY_URL_HASH_PARAMS, formatUrlHash } from '../../session/url/format-url.ts'
import type { AppSelection } from '../../session/store/app-state.ts'
import { resolveRunFromUrlHash, parseUrlHash } from '../../session/url/parse-url.ts'
import { defaultAppClusterConfig } from '../../../model/recording/config.ts'
import { DEFAULT_RECORDING } from '../../../model/recording/default-recordings.ts'
import { toEmbedAttributes, toShareUrl } from './share-url.ts'

const linkTo = (selection: AppSelection | null): string =>
  `https://example.org/#${formatUrlHash({ ...EMPTY_URL_HASH_PARAMS, seed: 3, selection, play: false })}`

test.each<AppSelection>([
  { kind: 'member', member: 'n2' },
  { kind: 'link', a: 'n1', b: 'n2' },
  { kind: 'message', id: 17 },
  { kind: 'client', client: 'you' },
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

test('embed code names a built-in story, and links to anything else', () => {
  const attributesOf = (hash: string) =>
    Object.fromEntries(toEmbedAttributes(`https://example.org/e/#${hash}`))
  expect(attributesOf('playlist=raft-lecture&scene=two-leaders&step=2&lang=zh')).toEqual({
    scene: 'two-leaders',
    step: '2',
  })
  expect(attributesOf('v=1&seed=7&t=2.000s&panel=disk&view=logs&theme=dark')).toEqual({
    href: '#v=1&seed=7&t=2.000s&view=logs',
  })
  expect(attributesOf('story=abc&step=2')).toEqual({ href: '#story=abc&step=2' })
})
