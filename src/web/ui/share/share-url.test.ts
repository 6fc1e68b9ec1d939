import { expect, test } from 'vitest'

import { formatUrlHash } from '../../session/url/format-url.ts'
import type { AppSelection } from '../../session/store/app-state.ts'
import { resolveRunFromUrlHash, parseUrlHash } from '../../session/url/parse-url.ts'
import { defaultAppClusterConfig } from '../../../model/recording/config.ts'
import { DEFAULT_RECORDING } from '../../../model/recording/default-recordings.ts'
import { findEmbedSite, rewindToFirstAction, toEmbedAttributes, toShareUrl } from './share-url.ts'
import { EMPTY_URL_HASH_PARAMS } from '../../session/url/url-keys.ts'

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

test('embed code starts just before the first action, after the playground’s history', () => {
  const crash = { pos: { at: 7_000_000, seq: 0 }, input: { kind: 'crash', member: 'n1' } } as const
  const recording = { ...DEFAULT_RECORDING, inputs: [...DEFAULT_RECORDING.inputs, crash] }
  expect(rewindToFirstAction('#t=9s&expect=n3,2,9&r=x', recording)).toBe('#t=6.900s&r=x')
  expect(rewindToFirstAction('#t=9s', DEFAULT_RECORDING)).toBe('#t=9s')
  expect(rewindToFirstAction('#scene=learner', recording)).toBe('#scene=learner')
})

test('embed code has no local address', () => {
  for (const link of ['http://127.0.0.1:4173/', 'https://localhost/', 'https://10.0.0.1/', 'https://[::1]/'])
    expect(findEmbedSite(link)).toBe('/etcdscope/')
  expect(findEmbedSite('https://example.org/e/#t=2s')).toBe('https://example.org/e/')
})
