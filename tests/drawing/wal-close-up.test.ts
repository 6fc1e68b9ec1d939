import { expect, test } from 'vitest'

import { Rng } from '../../src/base/rng.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { dataDirFiles } from '../../src/sim/cluster/export-data-dir.ts'
import type { SimMember } from '../../src/sim/cluster/member.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { distance } from '../../src/renderer/graphics/geometry.ts'
import { listDrawnItems, type DrawnItem, type Mark } from '../../src/renderer/graphics/mark.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { drawCloseUp, STAGES } from '../support/close-up-drawing.ts'
import { readWalRecords } from '../support/independent-readers.ts'
import { samplePlayback } from '../support/playback-samples.ts'
import { coveringSeeds } from '../support/seeds.ts'
import { recordStorageScript } from '../support/storage-script.ts'
import { sampleTransitions } from '../support/sample-transitions.ts'
import { TRAFFIC_RECORDING } from '../support/runs.ts'

const SECOND = 1_000_000

function exportFiles(member: SimMember, afterCrash: boolean): ReadonlyMap<string, Uint8Array> {
  const copy = member.clone()
  if (afterCrash) copy.disk.crash()
  return new Map(dataDirFiles(copy).map(({ path, bytes }) => [path.split('/').at(-1)!, bytes]))
}

function drawAt(recording: Recording, member: string, at: number, size: { width: number; height: number }) {
  const [sample] = samplePlayback(recording, {
    from: at,
    to: at + 1,
    stepMs: 1000,
    inside: member,
    focus: 'wal',
  })
  return drawCloseUp(sample!, 'wal', { size, isResting: true })
}

/** Expects the picture to match the exported files, and returns the features that it had. */
function expectMatch(marks: readonly Mark[], member: SimMember): readonly string[] {
  const items = listDrawnItems(marks)
  const ofKind = (kind: DrawnItem['kind']) => items.filter((item) => item.kind === kind)
  const markOf = (id: string) => marks.find((mark) => mark.id === id)
  const [files, surviving] = [exportFiles(member, false), exportFiles(member, true)]
  const names = [...files.keys()].filter((name) => name.endsWith('.wal'))
  const trays = ofKind('wal-segment').toSorted((a, b) => a.box.y - b.box.y)
  const older = Number(/\d+/.exec(ofKind('label').find(({ id }) => id === 'wal:older:label')?.text ?? '0'))
  expect(trays.map(({ text }) => text)).toEqual(names.slice(older))
  const seen = older > 0 ? ['older'] : []
  const scales: number[] = []
  for (const tray of trays) {
    const name = tray.text!
    const all = readWalRecords(files.get(name)!)
    const durable = readWalRecords(surviving.get(name) ?? new Uint8Array(0)).length
    const drawn = items.filter(({ record }) => record?.segment === name)
    const hidden = all.length - drawn.length
    expect(drawn.map(({ record, entry, text }) => [record!.offset, entry ?? text])).toEqual(
      all
        .slice(hidden)
        .map(({ offset, type, index, term }) => [offset, type === 'entry' ? { index, term } : type]),
    )
    const folded = Number(items.find(({ id }) => id === `wal:${name}:fold`)?.text ?? 0)
    expect(folded).toBe(all.slice(0, hidden).filter(({ type }) => type === 'entry').length)
    expect(drawn.map(({ id }) => markOf(`${id}:hatch`) !== undefined)).toEqual(
      drawn.map((_, i) => hidden + i >= durable),
    )
    const outline = markOf(tray.id)
    expect(outline?.kind === 'shape' && outline.dash.length > 0, `${name} is provisional`).toBe(durable === 0)
    const centers = drawn.map(
      ({ box }, i) => [box.x + box.width / 2, all[hidden + i]!.offset + all[hidden + i]!.bytes / 2] as const,
    )
    for (const [x, byte] of centers.slice(1)) scales.push((x - centers[0]![0]) / (byte - centers[0]![1]))
    seen.push(...(folded > 0 ? ['folded'] : []), ...(durable < all.length ? ['unsynced'] : []))
  }
  // All records of all segments are on one scale.
  for (const scale of scales) expect(scale / scales[0]!).toBeCloseTo(1, 2)
  const file = ofKind('snapshot').find(({ text }) => text?.endsWith('.snap'))?.text
  if (file === undefined) return seen
  expect([...files.keys()]).toContain(file)
  const flag = ofKind('snapshot').find(({ text }) => text !== file)
  if (flag !== undefined) expect(Number(flag.text)).toBe(Number.parseInt(file.slice(17), 16))
  return [...seen, 'snapshot']
}

test('names, records, offsets and hatching equal the exported files, on one scale', () => {
  const seen = new Set<string>()
  for (const seed of coveringSeeds(10)) {
    const rng = Rng.fromSeed(seed).fork('moments')
    const random = randomRecording(seed, 4 * SECOND, [], null, 150_000)
    const walSegmentBytes = [64_000_000, 300, 700, 1024, 4096][seed % 5]!
    const recording = {
      ...random,
      config: { ...random.config, walSegmentBytes, snapshotCount: rng.between(6, 30) },
    }
    const run = new SeekableRun(recording, [], { isPaced: false })
    for (const from of [1.5, 2.5, 3.5].map((seconds) => seconds * SECOND)) {
      // Most changes are over within milliseconds, so stop shortly after an input.
      const at = (recording.inputs.find(({ pos }) => pos.at > from)?.pos.at ?? from) + rng.below(60_000)
      run.moveTo(posAtEndOfInstant(at))
      const member = rng.pick(run.sim.members)
      const marks = drawAt(recording, member.name, at, rng.pick(Object.values(STAGES)))
      for (const feature of expectMatch(marks, member)) seen.add(feature)
    }
  }
  expect([...seen].sort()).toEqual(['folded', 'older', 'snapshot', 'unsynced'])
})

test('a record keeps its place and width while its segment fills, and a closed segment ends beyond the limit', () => {
  const pictures = [8, 10, 12, 14].map((seconds) =>
    drawAt(TRAFFIC_RECORDING, 'n3', seconds * SECOND, STAGES.desktop),
  )
  const places = pictures.map((marks) => {
    const { x, width } = listDrawnItems(marks).find(({ entry }) => entry?.index === 13)!.box
    return [x, width]
  })
  expect(new Set(places.map(String)).size).toBe(1)
  const last = pictures.at(-1)!
  const limitX = last.find(({ id }) => id === 'wal:limit:stem')!.x
  const ends = listDrawnItems(last).flatMap(({ kind, box }) =>
    kind === 'wal-segment' ? Math.round(box.x + box.width - limitX) : [],
  )
  expect(ends.map((end) => (end > 0 ? 'beyond' : Math.abs(end)))).toEqual(['beyond', 'beyond', 0])
})

/** The marks that stand for a segment or a record. */
const PIECE = /^wal:[^:]+\.wal(:\d+:(entry|state|crc|metadata|snapshot|torn)(:\d+:\d+)?)?$/
/** The most that a piece may move, in pixels, and change its opacity in one frame at 60 Hz. */
const [MAX_MOVE, MAX_FADE] = [60, 0.7]

test('nothing pops or jumps, and every motion of the design occurs', () => {
  const { recording, end } = recordStorageScript()
  const problems = new Set<string>()
  const ids = new Set<string>()
  let before = new Map<string, Mark>()
  const samples = samplePlayback(recording, {
    to: end,
    stepMs: 1000 / 60,
    inside: 'n1',
    focus: 'wal',
  })
  for (const sample of sampleTransitions(samples)) {
    if (sample === null) {
      before.clear()
      continue
    }
    const { at, storage, viewMs } = sample
    if (before.size > 0 && viewMs(at) - viewMs(storage.at(-1)!.pos.at + 1) > 1600) continue
    const marks = drawCloseUp(sample, 'wal', { size: STAGES.desktop })
    const report = (problem: string): unknown => problems.add(`at ${Math.floor(at)}: ${problem}`)
    if (new Set(marks.map(({ id }) => id)).size < marks.length) report('two marks share an ID')
    if (marks.some(({ x, y, scale, opacity }) => !Number.isFinite(x + y + scale + opacity))) report('NaN')
    const after = new Map(marks.filter(({ id }) => PIECE.test(id)).map((mark) => [mark.id, mark]))
    for (const id of before.size === 0 ? [] : new Set([...before.keys(), ...after.keys()])) {
      const [from, to] = [before.get(id), after.get(id)]
      if (Math.abs((from?.opacity ?? 0) - (to?.opacity ?? 0)) > MAX_FADE) report(`${id} pops`)
      if (from && to && Math.min(from.opacity, to.opacity) > 0.2 && distance(from, to) > MAX_MOVE)
        report(`${id} jumps`)
    }
    for (const { id, scale } of marks) ids.add(scale === 1 || !id.endsWith('.wal') ? id : 'purged segment')
    before = after
  }
  expect([...problems].slice(0, 20)).toEqual([])
  const motions = [
    /:token$/,
    /:over$/,
    /:number:1$/,
    /^wal:sweep$/,
    /^wal:flag/,
    /^purged/,
    /:torn:/,
    /:slot$/,
    /read-head/,
    /:replayed$/,
    /:strike$/,
  ]
  expect(motions.filter((pattern) => ![...ids].some((id) => pattern.test(id)))).toEqual([])
})
