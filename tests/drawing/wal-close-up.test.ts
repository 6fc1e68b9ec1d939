import { min, sum } from 'd3'
import { expect, test } from 'vitest'

import { Rng } from '../../src/base/rng.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import type { TraceEventOf } from '../../src/model/events/trace.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../src/model/recording/default-recordings.ts'
import type { StageSize } from '../../src/renderer/layout/layout-constraints.ts'
import { buildStorageView } from '../../src/worker/frames/storage-steps.ts'
import { termAtIndex, type MemberView } from '../../src/model/frames/world.ts'
import { lastFilledIndex } from '../../src/renderer/shared/emphasis.ts'
import { buildMemberView } from '../../src/worker/frames/member.ts'
import { buildWorldFromSim } from '../../src/worker/frames/world.ts'
import { dataDirFiles } from '../../src/sim/cluster/export-data-dir.ts'
import type { SimMember } from '../../src/sim/cluster/member.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { overlaps } from '../../src/renderer/graphics/geometry.ts'
import { listDrawnItems, type DrawnItem, type Mark } from '../../src/renderer/graphics/mark.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { drawCloseUp, STAGES } from '../support/close-up-drawing.ts'
import { readWalRecords } from '../support/independent-readers.ts'
import { playStoryOrThrow } from '../support/play-story.ts'
import { samplePlayback } from '../support/playback-samples.ts'
import { coveringSeeds } from '../support/seeds.ts'
import { recordStorageScript } from '../support/storage-script.ts'
import { comparePieces, findMotionProblems } from '../support/motion-problems.ts'
import { TRAFFIC_RECORDING } from '../support/runs.ts'

const SECOND = 1_000_000

function exportFiles(member: SimMember, afterCrash: boolean): ReadonlyMap<string, Uint8Array> {
  const copy = member.clone()
  if (afterCrash) copy.disk.crash()
  return new Map(dataDirFiles(copy).map(({ path, bytes }) => [path.split('/').at(-1)!, bytes]))
}

const SIZES = [...Object.values(STAGES), { width: 660, height: 260 }]

function drawWal(run: SeekableRun, member: SimMember, size: StageSize): readonly Mark[] {
  const { sim, history } = run
  const storage = [{ pos: sim.pos, causes: [], view: buildStorageView(sim, member, history) }]
  const world = { ...buildWorldFromSim(sim, run.analysisAt(sim.pos)), clients: [] }
  return drawCloseUp({ ...BACKDROP, at: sim.pos.at, world, storage }, 'wal', { size, isResting: true })
}

/** A filled cell has no outline. */
function isFilled(marks: readonly Mark[], id: string): boolean {
  return marks.some((mark) => mark.id === id && mark.kind === 'shape' && mark.stroke === null)
}

/** The rest of a sample, which these tests do not look at. */
const BACKDROP = [...samplePlayback(TRAFFIC_RECORDING, { from: SECOND, to: SECOND + 1, stepMs: 1e6 })][0]!

/** Lists the cells with entries inside a file, from left to right. */
function listCells(items: readonly DrawnItem[], file: DrawnItem): readonly DrawnItem[] {
  const cells = items.filter(
    ({ kind, box }) => (kind === 'wal-record' || kind === 'fold') && overlaps(box, file.box),
  )
  return cells.sort((a, b) => a.box.x - b.box.x)
}

/** Expects the picture to match the exported files, and returns the features that it had. */
function expectFilesMatch(marks: readonly Mark[], member: SimMember, view: MemberView): readonly string[] {
  const items = listDrawnItems(marks)
  const [files, surviving] = [exportFiles(member, false), exportFiles(member, true)]
  const names = [...files.keys()].filter((name) => name.endsWith('.wal'))
  const drawn = items
    .filter(({ kind }) => kind === 'wal-segment')
    .sort((a, b) => a.box.y - b.box.y || a.box.x - b.box.x)
  const older = Number(/\d+/.exec(items.find(({ id }) => id.startsWith('wal:older'))?.text ?? '0'))
  expect(drawn.map(({ text }) => text)).toEqual(names.slice(older))
  const seen = older > 0 ? ['older'] : []
  const commit = lastFilledIndex(view)
  const markOf = (id: string) => marks.find((mark) => mark.id === id)
  for (const file of drawn) {
    const entries = readWalRecords(files.get(file.text!)!).filter(({ type }) => type === 'entry')
    const durable = readWalRecords(surviving.get(file.text!) ?? new Uint8Array(0))
    for (const { id, kind, text, entry, range, record } of listCells(items, file)) {
      const own = entries.splice(0, kind === 'fold' ? Number(text) : 1)
      const { index, term, offset } = own.at(-1)!
      if (kind === 'fold') expect(range).toEqual({ first: min(own, (one) => one.index), last: index })
      else expect([entry, record?.offset]).toEqual([{ index, term }, offset])
      const isSynced = durable.some((one) => one.offset === offset)
      expect(markOf(`${id}:hatch`) === undefined, `${id} is synced`).toBe(isSynced)
      if (termAtIndex(view, index) === term && !markOf(`${id}:strike`))
        expect(isFilled(marks, id), `${id} is committed`).toBe(isSynced && index <= commit)
      seen.push(isFilled(marks, id) ? 'committed' : 'uncommitted')
      seen.push(kind, ...(isSynced ? [] : ['unsynced']), ...(markOf(`${id}:strike`) ? ['overwritten'] : []))
    }
    expect(entries).toEqual([])
    const outline = markOf(file.id)
    expect(outline?.kind === 'shape' && outline.dash.length > 0, 'it is provisional').toBe(
      durable.length === 0,
    )
  }
  return seen
}

/** Expects the bracket, its label and the flag to show the entries after `snapshot` up to `last`. */
function expectBracket(marks: readonly Mark[], { snapshot, last }: TraceEventOf<'replayed'>): void {
  const items = listDrawnItems(marks)
  expect(Number(/\d+/.exec(items.find(({ id }) => id === 'wal:replay')!.text!))).toBe(last - snapshot)
  expect(Number(items.find(({ kind }) => kind === 'snapshot')?.text ?? snapshot)).toBe(snapshot)
  for (const file of items.filter(({ kind }) => kind === 'wal-segment')) {
    const span = items.find(({ kind, text }) => kind === 'bracket' && text === file.text)?.box
    for (const { id, entry, range, box } of listCells(items, file)) {
      if (marks.some((mark) => mark.id === `${id}:strike`)) continue
      const index = entry?.index ?? range!.last
      const isSpanned = span !== undefined && overlaps({ ...span, y: box.y }, box)
      expect(isSpanned, id).toBe(index > snapshot && index <= last)
    }
  }
}

test('in random runs, the cells equal the exported files, and the bracket what a restart reads back', () => {
  const seen: string[] = []
  for (const seed of coveringSeeds(25)) {
    const rng = Rng.fromSeed(seed).fork('moments')
    const random = randomRecording(seed, 4 * SECOND, [], null, 150_000)
    const walSegmentBytes = [64_000_000, 300, 700, 1024, 4096][seed % 5]!
    const config = { ...random.config, walSegmentBytes, snapshotCount: rng.between(6, 30) }
    // Most changes are over within milliseconds, so stop shortly after an input.
    const from = rng.between(2 * SECOND, 4 * SECOND)
    const at = (random.inputs.find(({ pos }) => pos.at > from)?.pos.at ?? from) + rng.below(60_000)
    const outage = (['crash', 'restart'] as const).flatMap((kind, i) =>
      config.initialCluster.map(({ name }, k) => ({
        pos: { at: at + 100 * i + k + 1, seq: 0 },
        input: { kind, member: name },
      })),
    )
    const inputs = [...random.inputs.filter(({ pos }) => pos.at <= at), ...outage]
    const run = new SeekableRun({ ...random, config, inputs }, [])
    const pictures = new Map<string, readonly Mark[]>()
    for (const moment of [at, at + 50]) {
      run.moveTo(posAtEndOfInstant(moment))
      for (const member of run.sim.members) {
        pictures.set(member.name, drawWal(run, member, rng.pick(SIZES)))
        seen.push(...expectFilesMatch(pictures.get(member.name)!, member, buildMemberView(run.sim, member)))
      }
    }
    const traced = run.sim.trace.length
    run.moveTo(posAtEndOfInstant(at + 200))
    for (const event of run.sim.trace.since(traced)) {
      if (event.kind !== 'replayed') continue
      expectBracket(pictures.get(event.member)!, event)
      seen.push(event.snapshot > 0 ? 'replay after a snapshot' : 'whole replay')
    }
  }
  expect([...new Set(seen)]).toEqual(
    expect.arrayContaining([
      'fold',
      'older',
      'unsynced',
      'committed',
      'uncommitted',
      'replay after a snapshot',
      'whole replay',
    ]),
  )
})

test('the default playground opens on its clients’ writes, in cells of one width', () => {
  const run = new SeekableRun(DEFAULT_RECORDING, [])
  run.moveTo(PLAYGROUND_START_POS)
  for (const size of SIZES) {
    const marks = drawWal(run, run.sim.members[2]!, size)
    const text = marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : [])).join(' ')
    expect(text).toMatch(/dog.*rome/)
    expect(text).not.toContain('starts')
    const widths = listDrawnItems(marks).flatMap(({ id, kind, box }) =>
      kind === 'wal-record' && marks.some((mark) => mark.id === `${id}:contents`) ? box.width : [],
    )
    expect(new Set(widths).size).toBe(1)
  }
})

/** Draws n3's WAL after these lines have run in the playground. */
function drawWalAfter(...lines: readonly string[]): readonly Mark[] {
  return drawWalOf('lab playground', lines)
}

function drawWalOf(block: string, lines: readonly string[]): readonly Mark[] {
  const story = playStoryOrThrow(['# Test', '', '```' + block, ...lines, '```', '', 'Done.'].join('\n'))
  const run = new SeekableRun(story.runs[0]!.recording, [])
  run.moveTo(story.steps[0]!.pos)
  return drawWal(run, run.sim.member('n3'), STAGES.desktop)
}

function readWalAfter(...lines: readonly string[]): string {
  return drawWalAfter(...lines)
    .flatMap((mark) => (mark.kind === 'text' ? mark.text : []))
    .join(' | ')
}

/** The optional parts, each with the ID of one of its marks. */
const PARTS = {
  memory: 'wal:memory',
  db: 'wal:db',
  flag: 'wal:flag',
  bracket: 'wal:replay',
  purge: 'wal:bin',
}

test.each([
  ['wait 1s', ''],
  ['write 2; wait 1s', ''],
  ['write 10; wait 1s', 'flag bracket'],
  ['write 20; wait 1s', 'flag bracket purge'],
  ['write 20; at 31s', 'flag bracket'],
  ['crash n3; wait 10s', 'memory db bracket'],
  ['crash n3; wait 1s; restart n3; wait 1s', 'memory db bracket'],
  ['crash n3; wait 1s; restart n3; wait 4s', 'bracket'],
  ['crash n2; wait 1s', ''],
])('after "%s", the files have the parts "%s"', (lines, parts) => {
  const ids = drawWalAfter(...lines.split('; ')).map(({ id }) => id)
  expect(
    Object.entries(PARTS)
      .flatMap(([part, id]) => (ids.includes(id) ? part : []))
      .join(' '),
  ).toBe(parts)
})

test.each([30, 60])('after %i writes to small files, the next purge deletes as many as it says', (n) => {
  const lines = ['limit walSegmentBytes 300', `write ${n}`, 'limit snapshotCount 100', 'write 30']
  const countFiles = (marks: readonly Mark[]): number =>
    sum(listDrawnItems(marks), ({ id, kind, text = '' }) =>
      kind === 'wal-segment' ? 1 : id.startsWith('wal:older') ? Number.parseInt(text) : 0,
    )
  const [before, after] = [drawWalAfter(...lines, 'at 29s'), drawWalAfter(...lines, 'at 31s')]
  const deleted = countFiles(before) - countFiles(after)
  expect(deleted).toBeGreaterThan(1)
  expect(listDrawnItems(before).map(({ text }) => text)).toContain(`in 1 s, a purge deletes ${deleted} files`)
})

test('the setup ends before a second election', () => {
  const marks = drawWalOf('lab', [
    'set members=3',
    'campaign n1',
    'wait 1s',
    'crash n1',
    'wait 4s',
    'restart n1',
    'wait 2s',
  ])
  expect(listDrawnItems(marks).flatMap(({ range, entry }) => range?.last ?? entry?.index ?? [])).toEqual([
    8, 9, 10,
  ])
})

test('a lying disk is named while the member is down', () => {
  expect(readWalAfter('fsync-lies n3', 'write 1', 'wait 1s', 'crash n3', 'wait 1ms')).toContain(
    'unsafe: no fsync',
  )
})

test('a name is whole where it fits, and otherwise has no leading zeros', () => {
  const runs = drawWalAfter('wait 1s').flatMap((mark) =>
    mark.kind === 'text' && mark.id.includes(':name:') ? mark.text : [],
  )
  expect(runs).toEqual(['0-0.wal', '0'.repeat(15), '1-', '0'.repeat(15), 'c.wal'])
})

test('an entry that a leader’s snapshot has replaced is not drawn as committed', () => {
  const marks = drawWalAfter(
    'limit snapshotCount 8',
    'partition n3 | n1 n2 n4 n5',
    'as c2 etcdctl --endpoints=127.0.0.1:32379 put lost 1 &',
    'wait 3s',
    'write 20',
    'wait 1s',
    'heal',
    'wait until n3 gets a snapshot',
    'write 2',
    'wait 1s',
  )
  const cells = listDrawnItems(marks).filter(({ kind }) => kind === 'wal-record')
  const outlined = cells.filter(({ id }) => !isFilled(marks, id))
  expect(outlined.map(({ entry }) => entry)).toEqual([{ index: 20, term: 2 }])
  expect(cells.length).toBeGreaterThan(2)
})

test('a corrupt WAL keeps its snapshot, and has no bracket', () => {
  const text = readWalAfter('write 9', 'wait 1s', 'crash n3', 'flip-byte n3 wal 60', 'wait 1ms')
  expect(text).toMatch(/corrupt.*Snapshot at 26/)
  expect(text).not.toContain('replay')
})

/** The marks that stand for a segment or a record. */
const PIECE = /^wal:[^:]+\.wal(:\d+:(entry|fold|vote|torn)(:\d+:\d+)?)?$/
/** The most that a piece may move in one frame at 60 Hz, in pixels. */
const MAX_MOVE = 60

test('nothing pops or jumps, and every motion of the design occurs', () => {
  const { recording, end } = recordStorageScript()
  const ids = new Set<string>()
  const samples = samplePlayback(recording, { to: end, stepMs: 1000 / 60, inside: 'n1', focus: 'wal' })
  const compare = comparePieces(PIECE, MAX_MOVE)
  const problems = findMotionProblems(samples, {
    draw(sample) {
      const marks = drawCloseUp(sample, 'wal', { size: STAGES.desktop })
      for (const { id, scale } of marks) ids.add(scale === 1 || !id.endsWith('.wal') ? id : 'purged segment')
      return marks
    },
    // The first segment appears at once.
    compare: (before, after) => (before.some(({ id }) => PIECE.test(id)) ? compare(before, after) : []),
    settleMs: 1600,
  })
  expect(problems).toEqual([])
  const motions = [
    /:lid$/,
    /^wal:memory:lost$/,
    /^wal:flag/,
    /^purged/,
    /:torn:/,
    /:vote:/,
    /:slot$/,
    /:selected$/,
    /:strike$/,
  ]
  expect(motions.filter((pattern) => ![...ids].some((id) => pattern.test(id)))).toEqual([])
})
