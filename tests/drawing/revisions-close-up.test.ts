import { beforeAll, describe, expect, test, vi } from 'vitest'

import { Rng } from '../../src/base/rng.ts'
import { KvStore } from '../../src/etcd/mvcc/kv-store.ts'
import { createEmphasis } from '../../src/model/frames/emphasis.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import type { RevisionsCursor } from '../../src/model/frames/revisions.ts'
import type { StorageStep } from '../../src/model/frames/storage.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { parseLabScript } from '../../src/story/script/lab-script.ts'
import { Simulation } from '../../src/sim/cluster/simulation.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { LabScriptRunner } from '../../src/sim/script/lab-runner.ts'
import { createCatalogTranslator } from '../../src/i18n/translator.ts'
import { overlapArea } from '../../src/renderer/graphics/geometry.ts'
import { STILL_OPTIONS, type StageOptions } from '../../src/renderer/shared/input.ts'
import { listDrawnItems, textBox, type Mark, termFillColor } from '../../src/renderer/graphics/mark.ts'
import { buildStageDrawing } from '../../src/renderer/stage-drawing.ts'
import { buildStoryStillFrames } from '../../src/worker/story/stills.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { buildStorageView, StorageRecorder } from '../../src/worker/frames/storage-steps.ts'
import { samplePlayback, type PlaybackSample } from '../support/playback-samples.ts'
import {
  drawRevisions,
  expectRevisionsToMatch,
  readExportedRows,
  type RevisionsOptions,
} from '../support/revisions-truth.ts'
import { coveringSeeds, fuzzSeeds } from '../support/seeds.ts'
import { comparePieces, findMotionProblems } from '../support/motion-problems.ts'
import { rotateColumns } from '../support/scale.ts'
import { INSIDE_VIEW } from '../../src/renderer/inside-view.ts'
import { TRAFFIC_RECORDING } from '../support/runs.ts'
import { keyHue } from '../../src/renderer/storage/key-hue.ts'
import { minCloseUpHeight } from '../../src/renderer/layout/close-up-layout.ts'
import { revisionToBytes } from '../../src/etcd/mvcc/revision.ts'

const SECOND = 1_000_000
const MEMBER = 'n1'
const ON_MEMBER = '--endpoints=127.0.0.1:2379'
const COMPACTED = 'etcdserver: mvcc: required revision has been compacted'

/** Records lab script lines on the default cluster. They begin after 2 s. */
function record(lines: readonly string[], workload = 0): { recording: Recording; end: number } {
  const config = { ...TRAFFIC_RECORDING.config, workload }
  const runner = new LabScriptRunner(Simulation.create(TRAFFIC_RECORDING.seed, config))
  const script = parseLabScript(['wait 2s', ...lines].join('\n'))
  if (!script.ok) throw new Error(JSON.stringify(script.error))
  runner.runScript(script.value)
  return { recording: { ...TRAFFIC_RECORDING, config, inputs: runner.inputs }, end: runner.sim.pos.at }
}

function stepAt(run: SeekableRun, cursor: RevisionsCursor = {}, member = MEMBER): StorageStep {
  return new StorageRecorder(run, { member, kind: 'revisions', cursor }).recent.at(-1)!
}

/** Runs lines, and returns a function that lists the texts of the drawn items whose ID starts with a prefix. */
function show(lines: readonly string[], options: RevisionsOptions = {}, workload = 0) {
  const { recording, end } = record([...lines, 'wait 150ms'], workload)
  const run = new SeekableRun(recording, [])
  // The end of a script interrupts its watches.
  run.moveTo(posAtEndOfInstant(end - 1))
  const step = stepAt(run, { key: options.key ?? undefined, revision: options.line?.revision })
  const marks = drawRevisions(run, step, options)
  const texts = (prefix: string) =>
    listDrawnItems(marks).flatMap(({ id, text }) => (id.startsWith(prefix) ? text! : []))
  return { run, step, marks, texts }
}

const put = (...pairs: readonly string[]) => pairs.map((pair) => `etcdctl put ${pair.replace('=', ' ')}`)
const HISTORY = [...put('city=oslo', 'pet=cat', 'city=lima'), 'etcdctl del pet', ...put('pet=dog')]
const TXN = String.raw`printf '\nput city rome\nput size M\n\n\n' | etcdctl txn`

describe('what the revisions close-up shows', () => {
  test('random runs match the exported db, now and at any revision that can be read', () => {
    for (const seed of fuzzSeeds(5)) {
      const rng = Rng.fromSeed(seed).fork('moments')
      const run = new SeekableRun(randomRecording(seed, 5 * SECOND, [], null, 60_000), [])
      for (let moment = 2; moment <= 5; moment++) {
        run.moveTo(posAtEndOfInstant(moment * SECOND + rng.below(SECOND)))
        const { name, server } = rng.pick(run.sim.members)
        const step = stepAt(run, {}, name)
        const { revision = 1, compacted = 0, request = null } = step.view.revisions ?? {}
        const rows = readExportedRows(run, name)
        if (request === null || server === null)
          expectRevisionsToMatch(drawRevisions(run, step), rows, revision)
        const line = {
          kind: 'read',
          key: '',
          revision: rng.between(Math.max(1, compacted), revision),
        } as const
        const old = stepAt(run, { revision: line.revision }, name)
        expectRevisionsToMatch(
          drawRevisions(run, old, { line, key: old.view.revisions?.lanes[0]?.key ?? null }),
          rows,
          line.revision,
        )
      }
    }
  })

  test('the drawn rows equal the db in short random runs', () => {
    let rowCount = 0
    const seeds = coveringSeeds(20)
    for (const seed of seeds) {
      const run = new SeekableRun(randomRecording(seed, 2 * SECOND, [], null, 60_000), [])
      run.moveTo(posAtEndOfInstant(2.5 * SECOND))
      const { name } = Rng.fromSeed(seed).pick(run.sim.members)
      const revision = stepAt(run, {}, name).view.revisions?.revision ?? 1
      const marks = drawRevisions(run, stepAt(run, { revision }, name), {
        line: { kind: 'read', key: '', revision },
      })
      const rows = readExportedRows(run, name)
      expectRevisionsToMatch(marks, rows, revision)
      rowCount += rows.length
    }
    expect(rowCount).toBeGreaterThan(3 * seeds.length)
  })

  test('it opens with the values and the rows, and a selection adds versions or a row’s key without moving a bar', () => {
    const { run, step, marks, texts } = show(HISTORY, { parts: [] })
    const listBars = (some: readonly Mark[]) => listDrawnItems(some).filter(({ kind }) => kind === 'revision')
    const listTexts = (some: readonly Mark[]) =>
      some.flatMap((mark) => (mark.kind === 'text' ? mark.text : []))
    expect(listTexts(marks)).toEqual(expect.arrayContaining(['oslo', 'lima', 'cat', 'deleted', 'dog', '6']))
    expect([texts('note'), texts('row-key'), listTexts(marks).includes('version 2')]).toEqual([[], [], false])
    expectRevisionsToMatch(marks, readExportedRows(run, MEMBER), 6)
    const dots = marks.filter(({ id }) => /^index:\d+:0:revision$/.test(id))
    expect(listTexts(dots)).toEqual(['2', '3', '4', '6'])
    const ofKey = drawRevisions(run, step, { parts: [], key: 'pet' })
    expect(listTexts(ofKey)).toEqual(expect.arrayContaining(['version 1', 'tombstone', 'new generation']))
    const ofRow = drawRevisions(run, step, { parts: [], entry: step.view.revisions!.rows[0]!.index })
    expect(listDrawnItems(ofRow).map(({ id }) => id)).toContain('row-key')
    for (const selected of [ofKey, ofRow]) expect(listBars(selected)).toEqual(listBars(marks))
  })

  test('a member that is down shows its rows', () => {
    expect(show([...HISTORY, 'wait 200ms', 'crash n1'], { parts: [] }).texts('db:')).toHaveLength(5)
  })

  test('a selected row shows the bytes of its key', () => {
    const { run, step } = show([...HISTORY, TXN])
    for (const row of step.view.revisions!.rows) {
      const items = listDrawnItems(drawRevisions(run, step, { entry: row.index, sub: row.sub }))
      const words = items
        .find(({ id }) => id === 'row-key')!
        .text!.split(': ')[1]!
        .split(' ')
      const bytes = words.map((word) => (word.length === 1 ? word.charCodeAt(0) : parseInt(word, 16)))
      expect(bytes).toEqual([...revisionToBytes(row, row.value === null)])
    }
  })

  test('a read brings its row out of the fold, and fetches none for a deleted key', () => {
    const old = show([
      ...put('city=oslo', ...Array.from({ length: 20 }, () => 'pet=cat')),
      'etcdctl get city',
    ])
    expect(old.marks).toContainEqual(expect.objectContaining({ text: 'oslo', opacity: 1, roles: ['db'] }))
    expect(old.texts('row-key')[0]).toContain('00 02 _')
    expect(show([...HISTORY, 'etcdctl get pet --rev=5']).texts('row-key')).toEqual([])
  })

  test('a read lists its results, and lights the rows of the keys that it asked for', () => {
    const highlighted = (marks: readonly Mark[]) =>
      marks.flatMap(({ id }) => /^db:(\d+):0:highlight/.exec(id)?.[1] ?? [])
    const one = show([...HISTORY, 'etcdctl get city --rev=3'])
    expect([one.texts('note'), highlighted(one.marks)]).toEqual([['At revision 3 · city=oslo'], ['2']])
    const all = show([...HISTORY, 'etcdctl get "" --prefix --rev=5'])
    expect([all.texts('note'), highlighted(all.marks)]).toEqual([
      ['At revision 5 · city=lima · pet: not found'],
      ['4'],
    ])
  })

  test.each([
    ['etcdctl get city --rev=3', COMPACTED],
    ['etcdctl watch city --rev=3', COMPACTED],
    ['etcdctl get city --rev=99', 'etcdserver: mvcc: required revision is a future revision'],
  ])('after a compaction, `%s` shows etcd’s error', (command, error) => {
    expect(show([...HISTORY, 'etcdctl compact 4', command]).texts('note')[0]).toContain(error)
  })

  test('the read line shows that error before the compaction, and no values', () => {
    const { texts } = show([...HISTORY, 'etcdctl compact 4'], {
      line: { kind: 'read', key: '', revision: 3 },
    })
    expect(texts('note')).toEqual([`Read at 3 fails · ${COMPACTED}`])
  })

  test.each([2, 3, 4, 5, 6, 7])('a compaction at %i deletes what its line has struck out', (revision) => {
    const { marks, texts } = show([...HISTORY, TXN], { line: { kind: 'compact', revision } })
    const kept = texts('index:').filter((text) => {
      const [main, sub = 0] = text.split(' ')[0]!.split('.')
      return !marks.some(({ id }) => id === `index:${main}:${sub}:strike`)
    })
    expect(show([...HISTORY, TXN, `etcdctl compact ${revision}`]).texts('index:')).toEqual(kept)
  })

  test('a selected key shows its create revision, mod revision and version', () => {
    expect(show([...HISTORY, ...put('pet=fish')], { key: 'pet' }).texts('note')).toEqual([
      'pet=fish · create revision 6 · mod revision 7 · version 2',
    ])
  })

  test('a line has a handle only where it can be dragged', () => {
    const labels = (lines: readonly string[], canAct: boolean) =>
      show([...HISTORY, ...lines], { canAct }).marks.flatMap((mark) =>
        mark.kind === 'text' && mark.id.startsWith('line:') ? mark.text.startsWith('‹') : [],
      )
    expect(labels([], true)).toEqual([true, true])
    expect(labels(['etcdctl compact 6'], true)).toEqual([false, true])
    expect(labels([], false)).toEqual([])
    expect(labels(['etcdctl compact 3', 'etcdctl get city --rev=3'], false)).toEqual([false, false])
  })

  test('a story’s key has a lane in its still frame, however many keys are newer', () => {
    const { recording, end } = record(put('颜色=red', ...Array.from({ length: 20 }, (_, i) => `a${i}=v`)))
    const sideView = { view: 'revisions', args: [MEMBER, '颜色'] }
    const [still] = buildStoryStillFrames({
      runs: [{ recording }],
      steps: [{ run: 0, pos: posAtEndOfInstant(end), sideView }],
    })
    expect(still!.inside!.storage.revisions!.lanes[0]!.key).toBe('颜色')
  })

  test('a watch lists the events that it was sent', () => {
    const { texts } = show([...HISTORY, `etcdctl watch city --rev=3 ${ON_MEMBER} &`, 'wait 200ms', TXN])
    expect(texts('note')).toEqual(['c1 watches city · 4: city=lima · 7: city=rome'])
  })

  test('background traffic changes neither the lanes nor their colors, and a selected key gets a lane', () => {
    const lanesAfter = (seconds: number, key: string | null = null) => {
      const { texts, marks } = show([...put('zoo=1'), `wait ${seconds}s`], { key }, 1)
      const bars = listDrawnItems(marks).filter(({ kind }) => kind === 'revision')
      const colorOf = (lane: string) =>
        marks.find(({ id }) => id === `${bars.find(({ text }) => text!.split(/[ =]/)[1] === lane)!.id}:fill`)!
          .fill
      return new Map(texts('lane:').map((lane) => [lane, colorOf(lane)]))
    }
    const lanes = lanesAfter(12)
    expect([...lanes.keys()]).toEqual(['city', 'pet', 'size', 'zoo'])
    expect([...lanes.values()]).toEqual([...lanes.keys()].map((key) => termFillColor(keyHue(key))))
    for (const seconds of [13, 17, 31]) expect(lanesAfter(seconds)).toEqual(lanes)
    expect([...lanesAfter(12, 'zoo').keys()]).toContain('zoo')
  })

  test('a delete of 200 keys is one column, and the view stays small', () => {
    const keys = Array.from({ length: 200 }, (_, i) => `/registry/pods/default/web-${i}=v`)
    const { run, step, marks } = show([...put(...keys), 'etcdctl del /registry --prefix'])
    expectRevisionsToMatch(marks, readExportedRows(run, MEMBER), 202)
    expect(JSON.stringify(step.view.revisions).length).toBeLessThan(10_000)
    const lookups = vi.spyOn(KvStore.prototype, 'keyIndexes')
    const key = '/registry/pods/default/web-99'
    const { revisions } = buildStorageView(run.sim, run.sim.member(MEMBER), run.history, { key })
    expect(lookups.mock.calls.length).toBeLessThan(keys.length / 2)
    lookups.mockRestore()
    expect(revisions!.rows.at(-1)).toMatchObject({ key, main: 202, sub: 199, value: null })
  })
})

/** A run with every motion of the close-up, some of them with a full window. */
const TOUR = [
  ...HISTORY,
  `etcdctl watch pet --rev=3 ${ON_MEMBER} &`,
  'wait 200ms',
  TXN,
  ...put(
    '/registry/pods/default/web-5d8f-k2x=a-value-that-is-too-long-for-its-bar',
    'pet=fish',
    'a=1',
    'b=2',
    '键=值',
  ),
  'etcdctl get city --rev=3',
  'wait 4s',
  'etcdctl get "" --prefix',
  'etcdctl compact 8',
  'etcdctl get city --rev=3',
  ...put('city=cairo'),
  'crash n1',
  'wait 1s',
  'restart n1',
  'wait 1s',
  'crash n1',
  'wait 1s',
  'traffic',
  'wait 70s',
  'traffic off',
  'restart n1',
  'wait 2s',
]

function draw(
  { world, events, at, viewMs, storage }: PlaybackSample,
  options: Partial<StageOptions>,
  lang: 'en' | 'zh' = 'en',
): readonly Mark[] {
  const inside = {
    member: MEMBER,
    kind: 'revisions',
    entry: null,
    key: null,
    line: null,
    canAct: true,
  } as const
  return buildStageDrawing(
    { ...STILL_OPTIONS, size: { width: 1182, height: 548 }, electionMicros: SECOND, inside, ...options },
    { world, events, at, viewMs, storage, flights: [], entryAt: () => undefined, restedAt: null },
    createCatalogTranslator('picture', lang),
    INSIDE_VIEW,
  ).marks
}

const FRAME_MS = 1000 / 60

/** Returns every frame of each run, by the run's name. */
function playRuns(): ReadonlyMap<string, readonly PlaybackSample[]> {
  const play = (recording: Recording, from: number, to: number) => [
    ...samplePlayback(recording, { from, to, stepMs: FRAME_MS, inside: MEMBER, focus: 'revisions' }),
  ]
  const tour = record(TOUR)
  const runs = new Map([
    ['the tour', play(tour.recording, 2 * SECOND, tour.end)],
    ['the playground', play(TRAFFIC_RECORDING, 5 * SECOND, 15 * SECOND)],
  ])
  for (const seed of fuzzSeeds(1))
    runs.set(`seed ${seed}`, play(randomRecording(seed, 4 * SECOND, [], null, 600_000), SECOND, 3.5 * SECOND))
  return runs
}

/** The main marks of the lanes, bars, numbers, rows and lines. */
const PIECE = /^((index|db):\d+:\d+|axis:\d+|lane:.*:key|line:\w+:line)$/
/** The most that a piece may move in one frame at 60 Hz, in pixels. */
const MAX_MOVE = 60

describe('how the revisions close-up looks', () => {
  let runs: ReturnType<typeof playRuns>
  beforeAll(() => {
    runs = playRuns()
  })

  test.each([[[]], [['db-rows']]] as const)(
    'with the parts %j, nothing pops or jumps, and lanes keep their order',
    (parts) => {
      for (const [name, samples] of runs) {
        const emphasis = createEmphasis({ parts })
        const problems = findMotionProblems(samples, {
          draw(sample) {
            const marks = draw(sample, { isStill: false, emphasis })
            const lanes = marks.filter(({ id, opacity }) => /^lane:.*:key$/.test(id) && opacity === 1)
            const keys = lanes.toSorted((a, b) => a.y - b.y).map(({ id }) => id.slice(0, -':key'.length))
            expect(keys, `${name} at ${sample.at}`).toEqual(keys.toSorted())
            return marks
          },
          compare: comparePieces(PIECE, MAX_MOVE),
          settleMs: 1600,
        })
        expect(problems, name).toEqual([])
      }
    },
  )

  test('no resting text is small, cut off or covered, in either language', () => {
    const problems = new Set<string>()
    const sizes = [
      { width: 1182, height: 548 },
      { width: 720, height: minCloseUpHeight([], true) },
      { width: 390, height: 470 },
      { width: 360, height: minCloseUpHeight([], true) },
    ]
    const stride = Math.round(2500 / FRAME_MS)
    for (const samples of runs.values())
      for (const [n, sample] of samples.filter((_, i) => i % stride === 0).entries()) {
        const { revision = 1, lanes = [] } = sample.storage.at(-1)?.view.revisions ?? {}
        const lines = [
          null,
          { kind: 'read', key: '', revision: revision - (n % 7) },
          { kind: 'compact', revision },
        ] as const
        const inside = { member: MEMBER, kind: 'revisions', entry: null, canAct: true } as const
        const viewed = { ...inside, key: lanes[n % 5]?.key ?? null, line: lines[n % 3] ?? null }
        for (const size of rotateColumns(Math.floor(n / 2), sizes)) {
          const still = { ...sample, storage: sample.storage.slice(-1) }
          const texts = draw(still, { size, inside: viewed }, n % 2 === 0 ? 'en' : 'zh').flatMap((mark) =>
            mark.kind === 'text' && mark.opacity > 0.5 && mark.text !== ''
              ? { id: `${size.width}: ${mark.id.replace(/\d+/g, '#')}`, box: textBox(mark), size: mark.size }
              : [],
          )
          for (const [i, text] of texts.entries()) {
            const { id, box } = text
            if (text.size < 12) problems.add(`${id} is small`)
            if (overlapArea(box, { x: 0, y: 0, ...size }) < box.width * box.height - 1)
              problems.add(`${id} is cut off`)
            for (const other of texts.slice(0, i))
              if (overlapArea(box, other.box) > 4) problems.add(`${id} covers ${other.id}`)
          }
        }
      }
    expect([...problems]).toEqual([])
  })
})
