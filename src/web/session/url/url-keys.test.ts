import * as fc from 'fast-check'
import { Lexer } from 'marked'
import { expect, test } from 'vitest'

import { formatHashParams } from '../../../base/hash-params.ts'
import { LANGS } from '../../../base/lang.ts'
import { MAX_STORY_STEP } from '../../../embed/frame-url.ts'
import { MAX_RUN_MICROS, posAtEndOfInstant } from '../../../model/position.ts'
import { defaultClusterConfig } from '../../../model/recording/config.ts'
import { RECORDING_VERSION, type Recording } from '../../../model/recording/recording.ts'
import { DEFAULT_RELEASE } from '../../../model/releases/releases.ts'
import { PLAYGROUND_VIEWS, VIEW_NAMES } from '../../../model/view.ts'
import { type AppSelection, EMBEDDABLE_PANEL_IDS, PANEL_IDS, PARTIAL_LOCKS } from '../store/app-state.ts'
import { formatUrlHash } from './format-url.ts'
import { parseUrlHash } from './parse-url.ts'
import { EMPTY_URL_HASH_PARAMS, URL_ROWS, type UrlField, type UrlHashParams } from './url-keys.ts'

const name = fc.stringMatching(/^[\w-]{1,20}$/)
const member = fc.stringMatching(/^[a-z][\w.-]{0,10}$/)
const text = fc.string({ unit: 'grapheme' })
const flag = fc.boolean()
const step = fc.integer({ min: 1, max: MAX_STORY_STEP })
const time = fc.integer({ min: 0, max: MAX_RUN_MICROS })

const entryDetail: fc.Arbitrary<{ showsCard?: true; revision?: number; sub?: number }> = fc.oneof(
  fc.constant({ showsCard: true } as const),
  fc.record({ revision: fc.nat(), sub: fc.nat() }, { requiredKeys: ['revision'] }),
)

const selection = fc.oneof<fc.Arbitrary<AppSelection>[]>(
  member.map((one) => ({ kind: 'member', member: one })),
  member.map((one) => ({ kind: 'member', member: one, showsState: true })),
  fc.tuple(member, member).map(([a, b]) => ({ kind: 'link', a, b })),
  member.map((client) => ({ kind: 'client', client })),
  fc.nat().map((id) => ({ kind: 'message', id })),
  fc.tuple(member, fc.nat()).map(([one, index]) => ({ kind: 'entry', member: one, index, term: 0 })),
  fc
    .tuple(member, fc.nat(), entryDetail)
    .map(([one, index, detail]) => ({ kind: 'entry', member: one, index, term: 0, ...detail })),
  fc
    .tuple(member, fc.constantFrom('member', 'member/wal/0.tmp', 'member/snap/db'), fc.option(fc.nat()))
    .map(([one, path, offset]) => ({ kind: 'file', member: one, path, offset })),
  fc.uint8Array({ minLength: 1 }).map((bytes) => ({ kind: 'key', key: String.fromCharCode(...bytes) })),
)

const recording = fc.tuple(fc.nat(), time).map(([seed, at]): Recording => ({
  version: RECORDING_VERSION,
  seed,
  config: defaultClusterConfig(3),
  inputs: [{ pos: { at, seq: 3 }, input: { kind: 'crash', member: 'n2' } }],
}))

/** The values of each key. The compiler asks for those of a new one. */
const VALUES: { readonly [Field in UrlField]: fc.Arbitrary<UrlHashParams[Field]> } = {
  page: name,
  playlist: fc.array(name, { minLength: 1 }).map((names) => names.join(',')),
  scene: name,
  lesson: name,
  exercise: name,
  exerciseVersion: step,
  story: name,
  step,
  answer: fc.record({ answer: fc.nat(20), part: fc.nat(20) }),
  option: step,
  author: text,
  tour: flag,
  demo: name,
  release: fc.constantFrom(DEFAULT_RELEASE, '3.5.0', '3.6.8'),
  seed: fc.maxSafeNat(),
  members: fc.constantFrom('1', '9', 'cp-1,cp-2,cp-3'),
  history: flag,
  at: fc.oneof(time.map(posAtEndOfInstant), fc.record({ at: time, seq: fc.nat(1000) })),
  view: fc.constantFrom(...VIEW_NAMES),
  playedTo: time.map(posAtEndOfInstant),
  member,
  serverLog: member,
  slide: step,
  notation: flag,
  panel: fc.constantFrom(...PANEL_IDS),
  selection,
  speed: fc.oneof(
    fc.constant('auto' as const),
    fc.integer({ min: 1, max: 100_000 }).map((n) => n / 1000),
  ),
  play: flag,
  lang: fc.constantFrom(...LANGS),
  theme: fc.constantFrom('light', 'dark', 'auto'),
  motion: fc.constantFrom('full', 'reduced'),
  embed: fc.shuffledSubarray([...EMBEDDABLE_PANEL_IDS, 'narration', 'timeline'] as const),
  controls: fc.constantFrom('none', 'play', 'full'),
  until: step,
  playground: fc.constantFrom(...PLAYGROUND_VIEWS),
  lock: fc.constantFrom(...PARTIAL_LOCKS, 'all'),
  present: flag,
  allow: fc.subarray(['https://example.org', 'http://localhost:3000', 'http://[::1]:80'], { minLength: 1 }),
  engine: fc.constantFrom('1.0.0', '2.0.0-rc.1+5'),
  expect: fc.record(
    { leader: fc.option(member), term: fc.nat(), commit: fc.nat(), wasSolved: fc.constant(true as const) },
    { requiredKeys: ['leader', 'term', 'commit'] },
  ),
  recording,
}

function expectRoundTrip(fields: Partial<UrlHashParams>): void {
  const state = { ...EMPTY_URL_HASH_PARAMS, ...fields }
  // A browser encodes some characters when it takes the hash.
  const { hash } = new URL(`https://example.org/#${formatUrlHash(state)}`)
  expect(parseUrlHash(hash)).toEqual({ state, errors: [] })
}

test.each(URL_ROWS.map(([field]) => field))('any value of %s survives the URL', async (field) => {
  await fc.assert(
    fc.property<[unknown]>(VALUES[field], (value) => expectRoundTrip({ [field]: value })),
    { seed: 1, numRuns: 50 },
  )
})

test('so does any combination of keys and settings', async () => {
  const settings = fc.array(fc.tuple(name, text))
  await fc.assert(fc.property(fc.record({ ...VALUES, settings }, { requiredKeys: [] }), expectRoundTrip), {
    seed: 1,
  })
})

const anyHash = fc
  .record({ ...VALUES, author: fc.string({ unit: 'grapheme', minLength: 1 }) }, { requiredKeys: [] })
  .map((fields) => formatUrlHash({ ...EMPTY_URL_HASH_PARAMS, ...fields }))

test('Markdown takes the whole of every link, which ends in a letter or a digit', async () => {
  const endsInPunctuation = fc
    .constantFrom('_', '-', '.', '!', '~', '*')
    .map((last) => formatHashParams({ by: last }))
  await fc.assert(
    fc.property(fc.oneof(anyHash, endsInPunctuation), (hash) => {
      const link = `https://example.org/#${hash}`
      expect(link).toMatch(/[a-z\d]$/i)
      expect(Lexer.lexInline(`See ${link}.`)[1]).toMatchObject({ type: 'link', href: link })
    }),
    { seed: 1 },
  )
})

const shared = fc
  .record({ recording, at: VALUES.at, expect: VALUES.expect, play: flag, selection })
  .map((fields) => formatUrlHash({ ...EMPTY_URL_HASH_PARAMS, ...fields }))

test.each<[string, (hash: string) => string]>([
  ['escaped as HTML', (hash) => hash.replaceAll('&', '&amp;')],
  ['escaped as HTML twice', (hash) => hash.replaceAll('&', '&amp;amp;')],
  ['percent-encoded', encodeURIComponent],
  ...['.', ')', ').', '。', '>', ' '].map((end): [string, (hash: string) => string] => [
    `followed by "${end}"`,
    (hash) => hash + encodeURI(end),
  ]),
])('a link that is %s opens as before', async (_, mangle) => {
  await fc.assert(
    fc.property(shared, (hash) => {
      expect(parseUrlHash(mangle(hash))).toEqual(parseUrlHash(hash))
    }),
    { seed: 1, numRuns: 30 },
  )
})

test('a link that is cut anywhere after its first key has its run, or an error', async () => {
  const [hash = ''] = await fc.sample(shared, { seed: 1, numRuns: 1 })
  const whole = parseUrlHash(hash).state.recording
  for (let length = 'v=1&i'.length; length < hash.length; length++) {
    const { state, errors } = parseUrlHash(hash.slice(0, length))
    if (errors.length === 0) expect(state.recording, hash.slice(0, length)).toEqual(whole)
  }
})

test('a stored link that selects an event opens without a selection', () => {
  expect(parseUrlHash('#v=1&seed=7&select=event:12&t=2s')).toEqual(parseUrlHash('#v=1&seed=7&t=2s'))
})
