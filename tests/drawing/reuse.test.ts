import { expect, test } from 'vitest'

import { createCatalogTranslator } from '../../src/i18n/translator.ts'
import { STILL_OPTIONS, type StageOptions } from '../../src/renderer/shared/input.ts'
import { buildStageDrawing } from '../../src/renderer/stage-drawing.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { samplePlayback } from '../support/playback-samples.ts'
import { INSIDE_VIEW } from '../../src/renderer/inside-view.ts'

const RUN_MICROS = 3_000_000
const VIEWS: readonly (readonly [string, Partial<StageOptions>])[] = [
  ['ring', {}],
  ['logs', { logs: { notation: false, end: null, entry: null } }],
  ['inside', { inside: { member: 'n1', kind: 'inside', entry: null, key: null, line: null } }],
]

test.each(VIEWS)('reusing marks from earlier frames changes nothing in the %s view', (_, view) => {
  const t = createCatalogTranslator('picture', 'en')
  const options = {
    ...STILL_OPTIONS,
    ...view,
    size: { width: 1260, height: 650 },
    electionMicros: 1_000_000,
    isStill: false,
  }
  const playback = { to: RUN_MICROS, stepMs: 450, inside: view.inside?.member ?? null }
  let [previous, reused] = [new Set<unknown>(), 0]
  for (const sample of samplePlayback(randomRecording(7, RUN_MICROS), playback)) {
    const { world, events, at, viewMs, storage } = sample
    const flights = [...sample.flights.values()]
    const moment = {
      world,
      events,
      at,
      viewMs,
      storage,
      flights,
      entryAt: sample.entries.lookUp,
      restedAt: null,
    }
    const { marks } = buildStageDrawing(options, moment, t, INSIDE_VIEW)
    // A copy of the options has nothing to reuse.
    expect(JSON.stringify(marks)).toBe(
      JSON.stringify(buildStageDrawing({ ...options }, moment, t, INSIDE_VIEW).marks),
    )
    reused += marks.filter((mark) => previous.has(mark)).length
    previous = new Set(marks)
  }
  expect(reused).toBeGreaterThan(0)
})
