/** Samples the first visit's poster from the playground's opening. Accept a change of the drawing or the pacing with `-u`. */
import { range } from 'd3'
import { expect, test } from 'vitest'

import { defined } from '../../src/base/assert.ts'
import { loading } from '../../src/i18n/en/standalone.ts'
import { createCatalogTranslator } from '../../src/i18n/translator.ts'
import { createEmphasis } from '../../src/model/frames/emphasis.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../src/model/recording/default-recordings.ts'
import { getElectionMicros } from '../../src/model/recording/recording.ts'
import { arcPath, distance, type Point } from '../../src/renderer/graphics/geometry.ts'
import type { Mark, ShapeMark } from '../../src/renderer/graphics/mark.ts'
import { DISC_RADIUS, type StageSize } from '../../src/renderer/layout/layout-constraints.ts'
import type { StageLayout } from '../../src/renderer/layout/layout.ts'
import { STILL_OPTIONS, type StageMoment } from '../../src/renderer/shared/input.ts'
import { buildStageDrawing } from '../../src/renderer/stage-drawing.ts'
import { placeLabels, placeTrack, type PosterLoop, type PosterTrack } from '../../src/web/boot/poster-loop.ts'
import { TOUR_PICTURES } from '../../src/web/session/tour-steps.ts'
import { currentStageMoment } from '../../src/web/ui/stage/stage-moment.ts'
import { driveSession } from '../support/session-driver.ts'

const STEPS = 24
const LAPTOP = { width: 1062, height: 568 }
/** The IDs of the poster's marks, in paint order. What is inside a disc depends on its size and on the language. */
const LAYERS = [/^link:/, /^route:/, /^member:\w+(:halo|:face|:rim|:crown|:timer.*)?$/, /^message:/]

const { ms, moments } = await playOneRound()
const loop = sampleLoop()

test('the poster plays the renderer’s marks of the opening’s first round of heartbeats', async () => {
  const json = JSON.stringify(loop).replaceAll('{"on"', '\n$&')
  await expect(`${json}\n`).toMatchFileSnapshot('../../src/web/boot/poster-loop.json')
})

test('every mark ends the loop where it started, although the network’s delays vary from round to round', () => {
  const { layout } = drawRound(LAPTOP)
  for (const track of loop.tracks) {
    const samples = placeTrack(track, loop, layout)
    const [first, last] = [defined(samples[0], 'a sample'), defined(samples.at(-1), 'a sample')]
    expect(Math.abs(first.opacity - last.opacity)).toBeLessThan(0.5)
    if (first.opacity > 0) expect(distance(first, last)).toBeLessThan(2)
  }
})

test.for([
  [LAPTOP, 0.5],
  [{ width: 390, height: 569 }, 10],
  [{ width: 1616, height: 880 }, 10],
] as const)('on a stage of %o, each mark is within %d px of the renderer’s', ([size, tolerance]) => {
  const { layout, marks } = drawRound(size)
  const ids = [...drawRound(LAPTOP).marks.keys()]
  expect(new Set(marks.keys())).toEqual(new Set(ids))
  const errors = loop.tracks.flatMap((track, i) => {
    const placed = placeTrack(track, loop, layout)
    return defined(marks.get(ids[i] ?? ''), 'the mark').flatMap((mark, step) =>
      mark === undefined ? [] : distance(mark, defined(placed[step] ?? placed[0], 'a sample')),
    )
  })
  expect(Math.max(...errors)).toBeLessThan(tolerance)
})

test.for([LAPTOP, { width: 390, height: 569 }, { width: 375, height: 330 }])(
  'on a stage of %o, the poster has the texts of the tour’s first picture',
  (size) => {
    const { layout, first } = drawRound(size)
    const listTexts = (marks: readonly Mark[]): readonly string[] =>
      marks
        .flatMap((mark) =>
          mark.kind === 'text' ? [mark.text, ...[mark.x, mark.y, mark.size].map(Math.round)].join(' ') : [],
        )
        .toSorted()
    expect(listTexts(placeLabels(loop, layout, loading))).toEqual(
      listTexts(first.filter(({ id }) => !id.startsWith('you'))),
    )
  },
)

/** Returns the length of a round in playback milliseconds, and evenly spaced moments from its start to its end. */
async function playOneRound(): Promise<{ ms: number; moments: readonly StageMoment[] }> {
  const { session, playFor } = await driveSession()
  await playFor(0)
  const start = PLAYGROUND_START_POS.at
  const end = start + 1000 * DEFAULT_RECORDING.config.heartbeatMs
  const length = session.viewMs(end) - session.viewMs(start)
  const played = range(STEPS + 1).map((step) => {
    if (step > 0) session.skipAhead(length / STEPS)
    return defined(currentStageMoment(session), 'the run has loaded')
  })
  expect(session.clock().at).toBeCloseTo(end, -1)
  session.dispose()
  return { ms: Math.round(length), moments: played }
}

/** Returns the poster's marks by ID, each with what the renderer draws for it at every step. */
function drawRound(size: StageSize): {
  layout: StageLayout
  first: readonly Mark[]
  marks: ReadonlyMap<string, readonly (ShapeMark | undefined)[]>
} {
  const options = {
    ...STILL_OPTIONS,
    size,
    emphasis: createEmphasis(defined(TOUR_PICTURES[0], 'the first picture')),
    isStill: false,
    isFreePlay: true,
    hasPageColumn: size.width > size.height,
    hasPageList: true,
    drawsUser: true,
    electionMicros: getElectionMicros(DEFAULT_RECORDING, PLAYGROUND_START_POS),
  }
  const t = createCatalogTranslator('picture', 'en')
  const drawings = moments.map((moment) => buildStageDrawing(options, moment, t, null))
  const shapes = drawings.map(({ marks }) => marks.filter((mark) => mark.kind === 'shape'))
  const ids = LAYERS.flatMap((layer) => shapes.flat().flatMap(({ id }) => (layer.test(id) ? id : [])))
  return {
    layout: defined(drawings[0], 'a drawing').layout,
    first: drawings[0]?.marks ?? [],
    marks: new Map(ids.map((id) => [id, shapes.map((step) => step.find((mark) => mark.id === id))])),
  }
}

function sampleLoop(): PosterLoop {
  const { layout, marks, first } = drawRound(LAPTOP)
  const cell = defined(
    first.find(({ item }) => item?.kind === 'key'),
    'a key',
  )
  const key = { text: cell.item?.text ?? '', fill: defined(cell.fill, 'its color') }
  const leader = defined(moments[0]?.world.cluster.leader, 'a leader')
  const tracks = [...marks].map(([id, steps]) => toTrack(id, steps, layout))
  return {
    members: [...layout.positions.keys()],
    leader,
    key,
    ms,
    steps: STEPS,
    k: round(layout.k, 4),
    tracks,
  }
}

function toTrack(id: string, steps: readonly (ShapeMark | undefined)[], layout: StageLayout): PosterTrack {
  // A mark that is not drawn waits, unseen, where it was last drawn or will be next.
  const marks = steps.map((mark, i) => {
    const near = steps[i + 1] ?? steps.slice(0, i).findLast(Boolean) ?? steps.find(Boolean)
    return mark ?? { ...defined(near, 'the mark is drawn'), opacity: 0 }
  })
  const list = (read: (mark: ShapeMark) => number, digits: number): readonly number[] => {
    const values = marks.map((mark) => round(read(mark), digits))
    return new Set(values).size === 1 ? values.slice(0, 1) : values
  }
  const [kind, ...names] = id.split(':')
  const on = kind === 'message' ? findEnds(Number(names[0])) : names.slice(0, kind === 'member' ? 1 : 2)
  const isLine = kind === 'link' || kind === 'route'
  const locate = (mark: Point): Point => (isLine ? mark : toRelative(mark, on, layout))
  const { d, fill, stroke, width, round: isRound } = defined(marks[0], 'a mark')
  const isArc = marks.some((mark) => mark.d !== d)
  return {
    on,
    shape: {
      ...(!isLine && { d: isArc ? arcPath(readArc(d).radius, 0, 359.9) : d }),
      ...(fill !== null && { fill }),
      ...(stroke !== null && { stroke, width: round(width, 2) }),
      ...(isRound && { round: true }),
    },
    x: list((mark) => locate(mark).x, 1),
    y: list((mark) => locate(mark).y, 1),
    scale: list((mark) => mark.scale, 2),
    opacity: list((mark) => mark.opacity, 2),
    ...(isArc && {
      arc: {
        start: list((mark) => readArc(mark.d).start, 0),
        length: list((mark) => readArc(mark.d).length, 0),
      },
    }),
  }
}

function findEnds(message: number): readonly string[] {
  const flights = moments.flatMap((moment) => [...moment.flights])
  const { from, to } = defined(
    flights.find(({ id }) => id === message),
    'the message is in flight',
  )
  return [from, to]
}

/** The inverse of `placeTrack`. */
function toRelative(point: Point, on: readonly string[], { positions, k }: StageLayout): Point {
  const [first, to] = on.map((name) => positions.get(name))
  const from = defined(first, 'the member is on the stage')
  const [x, y] = [point.x - from.x, point.y - from.y]
  if (to === undefined) return { x, y }
  const [length, rim] = [distance(from, to), DISC_RADIUS * k]
  const [ux, uy] = [(to.x - from.x) / length, (to.y - from.y) / length]
  return { x: (100 * (x * ux + y * uy - rim)) / (length - 2 * rim), y: y * ux - x * uy }
}

/** Reads the result of `arcPath`. The start and the length are in pixels, clockwise from the top. */
function readArc(d: string): Readonly<Record<'radius' | 'start' | 'length', number>> {
  expect(d, 'only an arc may change its outline').toMatch(/^M[^A-Z]+A[^A-Z]+$/)
  const [x0 = 0, y0 = 0, radius = 0, , , , , x1 = 0, y1 = 0] = d.slice(1).split(/[A,]/).map(Number)
  const along = (x: number, y: number): number => radius * ((Math.atan2(x, -y) + 2 * Math.PI) % (2 * Math.PI))
  return { radius, start: along(x0, y0), length: along(x1, y1) - along(x0, y0) }
}

function round(value: number, digits: number): number {
  return Number(value.toFixed(digits))
}
