import { expect, test } from 'vitest'

import type { Input } from '../../src/model/input/input.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import { overlapArea } from '../../src/renderer/graphics/geometry.ts'
import { listDrawnItems, textBox } from '../../src/renderer/graphics/mark.ts'
import { STAGES, TABS } from '../support/close-up-drawing.ts'
import { samplePlayback } from '../support/playback-samples.ts'
import { createTestRecording } from '../support/runs.ts'
import { drawTestStage } from '../support/worlds.ts'

/** A column and a row, and each at its smallest. */
const SIZES = [STAGES.desktop, STAGES.phone, { width: 363, height: 278 }, { width: 320, height: 293 }]
const PUT: Input = {
  kind: 'client',
  client: 'you',
  request: { verb: 'put', key: 'city', value: 'paris' },
  to: ['n1'],
}
const INSIDE = { member: 'n1', kind: 'wal', entry: null, key: null, line: null } as const
/** A lower message, in pixels, is a dot or a blank chip, which may pass under another. */
const MIN_OPEN_HEIGHT = 16

test.each([5, 9])(
  'beside a close-up, the messages of %i members cover neither a name nor each other',
  (members) => {
    const recording = createTestRecording([{ pos: posAtEndOfInstant(2_500_000), input: PUT }], 1, members)
    const problems = new Set<string>()
    let count = 0
    for (const sample of samplePlayback(recording, {
      to: 2_600_000,
      stepMs: 50,
      inside: 'n1',
      focus: 'wal',
    }))
      for (const size of SIZES) {
        const { world, events, at, viewMs } = sample
        const flights = sample.flights.values()
        const { marks } = drawTestStage(world, {
          events,
          at,
          viewMs,
          flights,
          size,
          reserved: TABS,
          inside: INSIDE,
        })
        const messages = listDrawnItems(
          marks.filter(({ roles, opacity }) => roles.includes('message') && opacity > 0.75),
        )
        const names = marks.flatMap((mark) =>
          mark.kind === 'text' && /^n\d$/.test(mark.text) ? textBox(mark) : [],
        )
        const open = messages.filter(({ box }) => box.height >= MIN_OPEN_HEIGHT)
        count += open.length
        for (const { box, text } of messages)
          if (names.some((name) => overlapArea(name, box) > 4))
            problems.add(`${size.width} px: ${text} covers a name`)
        for (const [i, { box, text }] of open.entries())
          if (open.slice(0, i).some((other) => overlapArea(other.box, box) > 40))
            problems.add(`${size.width} px: ${text} covers a message`)
      }
    expect.soft(count).toBeGreaterThan(50)
    expect([...problems]).toEqual([])
  },
)
