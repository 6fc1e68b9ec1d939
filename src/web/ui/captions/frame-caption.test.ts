import { expect, test } from 'vitest'

import type { Input } from '../../../model/input/input.ts'
import { DEFAULT_RECORDING } from '../../../model/recording/default-recordings.ts'
import { samplePlayback } from '../../../../tests/support/playback-samples.ts'
import { readingMs } from '../../../i18n/reading-time.ts'

const START = 2_000_000
const STEP_MS = 200
const PUT: Input = {
  kind: 'client',
  client: 'you',
  request: { verb: 'put', key: 'a', value: '1' },
  to: ['n3'],
}

// n3 leads the default run.
test.each<[string, Input, string | null, string[]]>([
  ['a write', PUT, null, ['client-sent', 'appended', 'committed', 'client-done']],
  ['a write inside', PUT, 'n3', ['client-sent', 'written', 'synced', 'applied', 'db-committed']],
  ['a failover', { kind: 'crash', member: 'n3' }, null, ['crashed', 'campaign', 'campaign', 'election']],
])('%s is captioned in order, long enough to be read, and then the state is', (_, input, inside, kinds) => {
  const recording = { ...DEFAULT_RECORDING, inputs: [{ pos: { at: START, seq: 0 }, input }] }
  const shown: { text: string; kind: string | undefined; ms: number }[] = []
  for (const { caption, at } of samplePlayback(recording, {
    from: START,
    to: 5_000_000,
    stepMs: STEP_MS,
    inside,
  })) {
    expect(caption.event?.at ?? 0).toBeLessThanOrEqual(at)
    if (shown.at(-1)?.text !== caption.text)
      shown.push({ text: caption.text, kind: caption.event?.kind, ms: 0 })
    shown.at(-1)!.ms += STEP_MS
  }
  expect(shown.flatMap(({ kind }) => kind ?? [])).toEqual(kinds)
  expect(shown.slice(0, -1).filter(({ text, ms }) => text === '' || ms + STEP_MS < readingMs(text))).toEqual(
    [],
  )
  expect(shown.at(-1)).toMatchObject({ kind: undefined, text: expect.stringMatching(/n\d/) as unknown })
})
