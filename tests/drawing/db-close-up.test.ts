import { sum } from 'd3'
import { expect, test } from 'vitest'

import type { Lang } from '../../src/base/lang.ts'
import { Rng } from '../../src/base/rng.ts'
import { createEmphasis, NO_EMPHASIS, type Emphasis } from '../../src/model/frames/emphasis.ts'
import type { ClientRequest } from '../../src/model/input/client-request.ts'
import type { Input } from '../../src/model/input/input.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { boxCenter, distance, overlapArea } from '../../src/renderer/graphics/geometry.ts'
import type { StageMoment, StageOptions } from '../../src/renderer/shared/input.ts'
import { listDrawnItems, textBox, type Mark } from '../../src/renderer/graphics/mark.ts'
import { formatSize } from '../../src/renderer/storage/piece-marks.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { buildStorageView } from '../../src/worker/frames/storage-steps.ts'
import { buildWorldFromSim } from '../../src/worker/frames/world.ts'
import { readDb } from '../support/inside-truth.ts'
import { samplePlayback, type PlaybackSample } from '../support/playback-samples.ts'
import { createTestRecording } from '../support/runs.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { drawTestStage } from '../support/worlds.ts'
import { rotateColumns } from '../support/scale.ts'
import { findMotionProblems, MAX_FADE } from '../support/motion-problems.ts'

const [START, GAP] = [3_000_000, 130_000]
const INSIDE = { member: 'n1', kind: 'db', entry: null, key: null, line: null } as const
const WITH_TREE = createEmphasis({ parts: ['db-tree'] })
const SIZES = [
  { width: 1182, height: 548 },
  { width: 720, height: 400 },
  { width: 390, height: 460 },
  { width: 318, height: 322 },
  { width: 320, height: 188 },
] as const

const send = (request: ClientRequest): Input => ({ kind: 'client', client: 'c1', request, to: ['n1'] })
const put = (key: string, bytes: number): Input => send({ verb: 'put', key, value: 'v'.repeat(bytes) })
const get = (key: string): Input => send({ verb: 'get', key, serializable: true })
const compact = (revision: number): Input => send({ verb: 'compaction', revision, physical: false })
const DEFRAG = send({ verb: 'defragment' })

/** Records a single member that gets one group of inputs every `GAP` microseconds. */
function record(groups: readonly (readonly Input[])[], quotaBytes = 0): Recording {
  const inputs = groups.flatMap((group, i) =>
    group.map((input) => ({ pos: posAtEndOfInstant(START + i * GAP), input })),
  )
  return createTestRecording(inputs, 1, 1, quotaBytes > 0 ? { quotaBytes } : {})
}

function randomGroups(seed: number, count: number): readonly (readonly Input[])[] {
  const rng = Rng.fromSeed(seed).fork('db')
  const key = (): string =>
    rng.pick(['a', 'blob', '键', `/registry/pods/${'x'.repeat(80)}`, `k${rng.below(40)}`])
  let writes = 0
  const write = (rows: number, bytes: number): readonly Input[] => {
    writes += rows
    return Array.from({ length: rows }, () => put(key(), bytes))
  }
  return Array.from({ length: count }, (): readonly Input[] =>
    rng.pick([
      () => write(1, rng.pick([1, 700, 9000])),
      () => write(rng.between(2, 14), 700),
      () => write(rng.between(10, 60), 2),
      () => [send({ verb: 'del', key: key() })],
      () => [get(key())],
      () => [compact(rng.between(Math.ceil(writes / 2), writes + 1))],
      () => [DEFRAG],
    ])(),
  )
}

function drawAtRest(
  run: SeekableRun,
  overrides: Partial<StageOptions & StageMoment> = {},
  lang: Lang = 'en',
): readonly Mark[] {
  const { sim } = run
  const storage = [{ pos: sim.pos, causes: [], view: buildStorageView(sim, sim.member('n1'), run.history) }]
  const world = { ...buildWorldFromSim(sim, run.analysisAt(sim.pos)), clients: [] }
  const moment = { inside: INSIDE, storage, at: sim.pos.at, isStill: true, size: SIZES[0] }
  return drawTestStage(world, { ...moment, emphasis: WITH_TREE, ...overrides }, null, lang).marks
}

function runTo(recording: Recording, at: number): SeekableRun {
  const run = new SeekableRun(recording, [])
  run.moveTo(posAtEndOfInstant(at))
  return run
}

function textOf(marks: readonly Mark[], id: string): string | undefined {
  const mark = marks.find((one) => one.id === id)
  return mark?.kind === 'text' ? mark.text : mark?.item?.text
}

type Db = ReturnType<typeof readDb>

function expectStripToMatch(marks: readonly Mark[], { meta, pages }: Db['file']): void {
  const uses = Array.from({ length: meta.highWater }, (_, id): string => (id < 2 ? 'meta' : 'free'))
  for (const [id, { bucket, isBranch, span }] of pages)
    uses.fill(
      bucket === 'key' ? (isBranch ? 'branch' : 'leaf') : bucket === '' ? 'root' : 'other',
      id,
      id + span,
    )
  const free = uses.filter((use) => use === 'free').length
  expect(textOf(marks, 'db:free')).toMatch(new RegExp(`^${free} of ${uses.length} pages free`))
  const cells = listDrawnItems(marks)
    .filter(({ id }) => id.startsWith('db:cell:'))
    .sort((a, b) => a.box.x - b.box.x)
  const per = Number(/(\d+) pages per cell/.exec(textOf(marks, 'db:free') ?? '')?.[1] ?? 1)
  expect(cells).toHaveLength(Math.ceil(uses.length / per))
  for (const [i, { text }] of cells.entries())
    expect(uses.slice(i * per, (i + 1) * per).map((use) => `${i * per} ${use}`)).toContain(text)
}

function expectTreeToMatch(marks: readonly Mark[], { file, rows }: Db): void {
  expect([textOf(marks, 'db:meta'), textOf(marks, 'db:root')]).toEqual([
    `${file.meta.page} meta`,
    `${file.meta.root} root bucket`,
  ])
  const items = listDrawnItems(marks)
  const pageOf = (id: string): number => Number.parseInt(textOf(marks, id) ?? '')
  for (const { id } of marks) {
    const [, owner, child] = /^(db:branch:\d+:\d+)>(db:(?:leaf|branch:\d+):\d+)$/.exec(id) ?? []
    if (owner === undefined || child === undefined) continue
    const main = Number.parseInt(textOf(marks, `${id}:label`) ?? '')
    expect(file.pages.get(pageOf(child))?.parent).toEqual({ id: pageOf(owner), main })
  }
  const leafIds = [...new Set(file.rows.map(({ page }) => page))]
  const leaves = items.filter(({ id }) => id.startsWith('db:leaf:'))
  const folded = items.reduce(
    (sum, { kind, text = '' }) => sum + (kind === 'fold' ? Number.parseInt(text) : 0),
    0,
  )
  expect(leaves.length + folded).toBe(Math.max(1, leafIds.length))
  for (const { id, text, box } of leaves) {
    const page = leafIds[Number(id.split(':')[2])] ?? 0
    const own = file.rows.filter((row) => row.page === page)
    expect(text).toMatch(
      new RegExp(`^${page || file.meta.root} ${page ? 'leaf' : 'inline'}, ${own.length} rows?$`),
    )
    for (const row of items.filter((item) => item.kind === 'db-row' && overlapArea(item.box, box) > 0)) {
      const isHatched = marks.some((mark) => mark.id === `${row.id}:hatch`)
      const candidates = (isHatched ? rows.slice(file.rows.length) : own).filter(
        ({ main }) => main === row.revision,
      )
      const keyEnd = row.text?.split(' ')[1]?.replace('…', '') ?? ''
      expect(
        candidates.some(({ key }) => key.endsWith(keyEnd)),
        row.id,
      ).toBe(true)
    }
  }
  expect(Number(/\d+/.exec(textOf(marks, 'db:pending:label') ?? '0')?.[0])).toBe(
    rows.length - file.rows.length,
  )
}

/** Expects the totals below the file to tell each key's last row from the others, and to count the free pages. */
function expectSharesToMatch(
  run: SeekableRun,
  marks: readonly Mark[],
  { meta, rows, pages }: Db['file'],
): void {
  const { cellRows, pageBytes } = buildStorageView(run.sim, run.sim.member('n1'), run.history).db!.pages
  const isCurrent = (row: (typeof rows)[number]): boolean =>
    row.value !== null && rows.findLast(({ key }) => key === row.key) === row
  for (const share of ['current', 'old'] as const) {
    const own = rows.filter((row) => isCurrent(row) === (share === 'current'))
    const bytes = Math.round(sum(cellRows, (cell) => cell[share]))
    // Besides its key and value, a row has a header, its revision, and a few numbers.
    const framing = bytes - sum(own, ({ key, value }) => Buffer.byteLength(key + (value ?? '')))
    expect(framing, share).toBeGreaterThanOrEqual(35 * own.length)
    expect(framing, share).toBeLessThanOrEqual(50 * own.length)
    expect(textOf(marks, `db:share:${share}`)).toContain(`: ${formatSize(bytes)}`)
  }
  const free = meta.highWater - 2 - sum(pages.values(), ({ span }) => span)
  expect(textOf(marks, 'db:share:free')).toBe(`Free pages: ${formatSize(free * pageBytes)}`)
}

function expectPictureToMatch(run: SeekableRun): void {
  const db = readDb(run.sim.member('n1'))
  const marks = drawAtRest(run)
  const alone = drawAtRest(run, { emphasis: NO_EMPHASIS })
  expectStripToMatch(alone, db.file)
  // A lookup's tree takes the place of the totals.
  if (textOf(alone, 'db:root') === undefined) expectSharesToMatch(run, alone, db.file)
  expectStripToMatch(marks, db.file)
  expectTreeToMatch(marks, db)
}

/** Lists the texts that are too small, off the stage or on top of each other, in either language. */
function findTextProblems(
  run: SeekableRun,
  sizes: readonly StageOptions['size'][] = SIZES,
): readonly string[] {
  return sizes.flatMap((size) =>
    (['en', 'zh'] as const).flatMap((lang) => {
      const marks = drawAtRest(run, { size }, lang)
      const texts = marks.flatMap((mark) => (mark.kind === 'text' ? { ...mark, box: textBox(mark) } : []))
      const problems = texts.flatMap(({ id, box, text, size: fontSize }, i) => [
        ...(fontSize < 12 ? [`${id} is small`] : []),
        ...(overlapArea(box, { x: 0, y: 0, ...size }) < box.width * box.height - 1
          ? [`“${text}” is cut off`]
          : []),
        ...texts
          .slice(0, i)
          .flatMap((other) => (overlapArea(box, other.box) > 4 ? `${id} covers ${other.id}` : [])),
      ])
      return [...problems, ...(marks.length > 450 ? [`${marks.length} marks`] : [])].map(
        (one) => `${size.width}: ${one}`,
      )
    }),
  )
}

test('on random runs, the pages equal the exported db file, and all text is readable', () => {
  for (const seed of fuzzSeeds(3)) {
    const groups = [...randomGroups(seed, 24), [{ kind: 'crash', member: 'n1' } as const]]
    const run = runTo(record(groups, seed % 3 === 0 ? 60_000 : 0), START)
    for (const i of groups.keys()) {
      // Every other sample comes before the backend has committed.
      run.moveTo(posAtEndOfInstant(START + i * GAP + (i % 2 === 0 ? 15_000 : GAP - 1)))
      expectPictureToMatch(run)
      expect(findTextProblems(run, rotateColumns(i + seed, SIZES)), `seed ${seed}, input ${i}`).toEqual([])
    }
  }
})

test('a tree of three levels folds, and keeps the path of a lookup', () => {
  const puts = Array.from({ length: 700 }, (_, i) => put(`k${i}`, 900))
  const run = runTo(record([puts, [], [], [get('k100')]]), START + 4 * GAP)
  const marks = drawAtRest(run, { emphasis: NO_EMPHASIS })
  expect(readDb(run.sim.member('n1')).file.depth).toBe(3)
  expectPictureToMatch(run)
  expect(findTextProblems(run)).toEqual([])
  // The root bucket, two branches and the row.
  expect(marks.filter(({ id }) => /^db:lookup:\d$/.test(id))).toHaveLength(4)
  expect([textOf(marks, 'db:lookup'), textOf(marks, 'db:row:102')]).toEqual([
    'key index: k100 → revision 102',
    '102 k100',
  ])
})

const GROW = Array.from({ length: 6 }, (_, i) => put(i === 0 ? 'doc' : 'blob', 700))
const TOUR = [GROW, [], GROW, [], [get('doc')], [compact(13)], [], [DEFRAG], [], [put('a', 1)]]

/** Plays a recording, and samples it every `stepMs` of playback. */
function play(recording: Recording, stepMs: number): Iterable<PlaybackSample> {
  const to = (recording.inputs.at(-1)?.pos.at ?? START) + GAP
  return samplePlayback(recording, { from: START - 1000, to, stepMs, inside: 'n1', focus: 'db' })
}

function draw({ world, events, at, viewMs, storage }: PlaybackSample, emphasis: Emphasis): readonly Mark[] {
  const options = { emphasis, events, at, viewMs, storage, inside: INSIDE, size: SIZES[0] }
  return drawTestStage({ ...world, clients: [] }, options).marks
}

test('the tree is there only for the lookup, and only the defragmentation shrinks the file', () => {
  const states: string[] = []
  for (const sample of play(record(TOUR), 200)) {
    const marks = draw(sample, NO_EMPHASIS)
    const parts = [
      textOf(marks, 'db:root') !== undefined && textOf(marks, 'db:lookup'),
      marks.some(({ id }) => id.endsWith(':leaf:outline')) && textOf(marks, 'db:size'),
      textOf(marks, 'db:new-file'),
    ]
    const state = parts.filter(Boolean).join() || 'file'
    if (state !== states.at(-1)) states.push(state)
  }
  const story = /revision 8\nfile\ndb file: (\d+) kB\n.*new file: (\d+) kB\nfile/s
  const [, compacted, defragmented] = story.exec(states.join('\n')) ?? []
  expect(Number(defragmented), states.join('\n')).toBeLessThan(Number(compacted))
  expect(states.filter((state) => state.startsWith('key index'))).toHaveLength(1)
})

test.each([
  ['crash', false],
  ['stop', true],
] as const)('after a %s, the row of the open transaction is in the file: %s', (kind, isKept) => {
  const written = record([[put('a', 1)]])
  const run = runTo(written, START)
  while (textOf(drawAtRest(run), 'db:pending:label') === undefined && run.sim.pos.at < START + 10 * GAP)
    run.moveTo(posAtEndOfInstant(run.sim.pos.at + 2000))
  expect(textOf(drawAtRest(run), 'db:pending:label')).toContain('1 row')
  const pos = posAtEndOfInstant(run.sim.pos.at + 1)
  const recording = createTestRecording([...written.inputs, { pos, input: { kind, member: 'n1' } }], 1, 1)
  expect(textOf(drawAtRest(runTo(recording, START + 5_000_000)), 'db:row:2') === '2 a').toBe(isKept)
})

test('the file and its totals fill the panel, and its pages have plain names', () => {
  const marks = drawAtRest(runTo(record([GROW]), START + 2 * GAP), { emphasis: NO_EMPHASIS })
  const parts = listDrawnItems(marks).filter(({ id }) => /^db:(cell|share):/.test(id))
  expect(sum(parts, ({ box }) => box.width * box.height)).toBeGreaterThan(
    0.45 * SIZES[0].width * SIZES[0].height,
  )
  const names = marks.flatMap((mark) =>
    mark.kind === 'text' && mark.id.endsWith(':role') && mark.opacity > 0 ? mark.text : [],
  )
  expect(new Set(names)).toEqual(new Set(['header', 'catalog', 'index', 'data', 'free']))
})

test('the newest row is named even if it is a sliver', () => {
  const marks = drawAtRest(runTo(record([GROW, [], [put('mykey', 1)]]), START + 3 * GAP))
  expect(textOf(marks, 'db:newest:label')).toBe('newest row: “mykey”, rev 8')
})

test('at every width, rows of similar size are all labeled, or none is', () => {
  const puts = Array.from({ length: 13 }, (_, i) => put('k', 1 + (i % 3) * 3))
  const run = runTo(record([puts]), START + GAP)
  const counts = Array.from({ length: 40 }, (_, i) => {
    const marks = drawAtRest(run, { size: { width: 318 + 15 * i, height: 460 } })
    return marks.filter(({ id }) => /^db:row:\d+:0$/.test(id)).length
  })
  expect(new Set(counts)).toEqual(new Set([0, puts.length]))
})

/** The main marks of pages and rows. */
const PIECE = /^db:(leaf:\d+|branch:\d+:\d+|row:[\d.]+|cell:\d+:[a-z]+(?<!:id|:use|:role))$/
/** The most that a piece may move in one frame, in pixels. */
const MAX_MOVE = 70

/** Returns the pages and rows by ID. During a defragmentation, the old file's pages have a prefix. */
function indexPieces(marks: readonly Mark[]) {
  const prefix = marks.some(({ id }) => id.startsWith('old:')) ? 'old:' : ''
  const pieces = marks.flatMap((mark) => {
    const id = mark.id.includes(':cell:')
      ? mark.id.startsWith(prefix)
        ? mark.id.slice(prefix.length)
        : ''
      : mark.id
    const [item] = listDrawnItems([mark])
    return PIECE.test(id)
      ? [[id, { opacity: mark.opacity, center: item && boxCenter(item.box) }] as const]
      : []
  })
  return { prefix, pieces: new Map(pieces) }
}

function comparePages(was: readonly Mark[], is: readonly Mark[]): readonly string[] {
  const [before, after] = [indexPieces(was), indexPieces(is)]
  // Once the old file has faded out, the IDs are those of the new one.
  if (before.prefix !== '' && after.prefix === '') return []
  const problems = [...new Set([...before.pieces.keys(), ...after.pieces.keys()])].flatMap((id) => {
    const [from, to] = [before.pieces.get(id), after.pieces.get(id)]
    if (Math.abs((from?.opacity ?? 0) - (to?.opacity ?? 0)) > MAX_FADE) return `${id} pops`
    const isVisible = Math.min(from?.opacity ?? 0, to?.opacity ?? 0) > 0.2
    const hasJumped = from?.center && to?.center && distance(from.center, to.center) > MAX_MOVE
    return isVisible && hasJumped ? `${id} jumps` : []
  })
  return problems.map((problem) => `${textOf(is, 'db:size')}: ${problem}`)
}

test.each([
  ['as it opens', NO_EMPHASIS],
  ['with the tree', WITH_TREE],
])('nothing pops or jumps %s', (_, emphasis) => {
  const runs = [
    [...TOUR, [put('b', 1)], [{ kind: 'crash', member: 'n1' } as const]],
    ...fuzzSeeds(1).map((seed) => randomGroups(seed, 8)),
  ]
  for (const [i, groups] of runs.entries()) {
    const samples = play(record(groups), 1000 / 60)
    const problems = findMotionProblems(samples, {
      draw: (sample) => draw(sample, emphasis),
      compare: comparePages,
    })
    expect(problems, `run ${i}`).toEqual([])
  }
})
