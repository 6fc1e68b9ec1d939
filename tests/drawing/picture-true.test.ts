import { expect, test } from 'vitest'

import { randomRecording } from '../support/fuzz/random-run.ts'
import { boxCenter, distance } from '../../src/renderer/graphics/geometry.ts'
import { listDrawnItems, type DrawnItem } from '../../src/renderer/graphics/mark.ts'
import { entryIndexTermKey } from '../../src/web/session/store/entry-store.ts'
import { samplePlayback, type PlaybackSample } from '../support/playback-samples.ts'
import { coveringSeeds } from '../support/seeds.ts'
import { drawTestStage } from '../support/worlds.ts'
import { flightEnd } from '../../src/model/frames/world.ts'
import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import type { Recording } from '../../src/model/recording/recording.ts'

/** Checks the picture of random runs frame by frame, from the same list of items that `drawn()` returns. */

/** Events after which members move, besides the requests that seat a ghost. */
const RESEATING = ['partitioned', 'healed', 'configured']
/** The furthest that anything may glide in one frame at 60 Hz, in pixels. A token's travel along its link comes on top. */
const MAX_GLIDE = 70
/** The longest link on the stage, in pixels. */
const MAX_LINK = 1000

/** Few random runs have a callout. In this one, the leader must back up for a member that has missed a write. */
const WITH_REJECTION: Recording = {
  ...DEFAULT_RECORDING,
  inputs: (
    [
      { kind: 'crash', member: 'n1' },
      { kind: 'client', client: 'you', request: { verb: 'put', key: 'a', value: 'b' }, to: ['n3'] },
      { kind: 'crash', member: 'n3' },
      { kind: 'restart', member: 'n1' },
    ] as const
  ).map((input, i) => ({ pos: { at: 1_400_000 + i * 120_000, seq: 0 }, input })),
}

function draw({ world, flights, events, entries, at, viewMs }: PlaybackSample): readonly DrawnItem[] {
  const entryAt = (index: number, term: number, member?: string) =>
    entries.get(entryIndexTermKey(index, term), member)
  const { marks } = drawTestStage(world, { flights: flights.values(), events, entryAt, at, viewMs })
  if (new Set(marks.map(({ id }) => id)).size < marks.length)
    throw new Error(`two marks share an ID at ${at}`)
  if (marks.some(({ x, y, scale, opacity }) => !Number.isFinite(x + y + scale + opacity)))
    throw new Error(`NaN at ${at}`)
  return listDrawnItems(marks)
}

/** Returns what the caption names but the picture lacks. It reads the caption's English text, not its event. */
function findMissing(
  { caption, world, at }: PlaybackSample,
  items: readonly DrawnItem[],
  isSettled: boolean,
): readonly string[] {
  const { text, event } = caption
  const named = text.split(/[\s,.:’]/).filter((word) => world.members.some(({ name }) => name === word))
  const isDrawn = (kind: DrawnItem['kind'], member?: string, content = ''): boolean =>
    items.some((item) => item.kind === kind && item.member === member && item.text?.includes(content))
  const missing = named.filter((name) => isSettled && !isDrawn('member', name))
  const [first] = named
  const role = /elected leader|leads term/.test(text)
    ? 'leader'
    : /\d (starts an? (election|pre-vote)|times out, and|asks for votes\.)/.test(text)
      ? 'candidate'
      : ''
  if (isSettled && role !== '' && !['paused', 'removed', role].some((word) => isDrawn('member', first, word)))
    missing.push(`${first} as ${role}`)
  const index = /replicates .* as entry (\d+)/.exec(text)?.[1]
  const isInTail = (world.members.find(({ name }) => name === first)?.last.index ?? 0) < Number(index) + 3
  if (isSettled && isInTail && !isDrawn('entry', first, `${index} `)) missing.push(`entry ${index}`)
  const isHeld = event?.at === Math.floor(at) && at % 1 > 0.3 && at % 1 < 0.7
  if (
    isHeld &&
    /rejects \S+ (pre-vote|vote|AppendEntries)|no longer has the entries|truncates|starts to catch up/.test(
      text,
    ) &&
    !isDrawn('callout', first)
  )
    missing.push('a callout')
  return missing
}

/** Returns the members and tokens that move too far between two frames, and the members that pop in or out. */
function findJumps(
  before: readonly DrawnItem[],
  now: readonly DrawnItem[],
  { flights }: PlaybackSample,
  elapsedMicros: number,
): readonly string[] {
  const jumps = now.flatMap(({ id, kind, box }) => {
    if (kind !== 'member' && kind !== 'token') return []
    const old = before.find((item) => item.id === id)?.box
    if (old === undefined) return kind === 'member' && box.width > 60 ? `${id} pops in` : []
    const flight = kind === 'token' ? flights.get(Number(id.split(':')[1])) : undefined
    const travel =
      flight === undefined ? 0 : (MAX_LINK * elapsedMicros) / (flightEnd(flight) - flight.sent.at)
    return distance(boxCenter(old), boxCenter(box)) > MAX_GLIDE + travel ? `${id} jumps` : []
  })
  const gone = before.filter(
    ({ id, kind, box }) => kind === 'member' && box.width > 60 && now.every((item) => item.id !== id),
  )
  return [...jumps, ...gone.map(({ id }) => `${id} pops out`)]
}

test('over random runs, whatever the caption names is drawn, and no member or token jumps', () => {
  const problems = new Set<string>()
  const kinds = new Set<string>()
  const recordings = coveringSeeds(8).map((seed) => randomRecording(seed, 3_000_000, [], null, 1_000_000))
  for (const recording of [...recordings, WITH_REJECTION]) {
    const { seed } = recording
    let last: PlaybackSample | null = null
    let drawnBefore: readonly DrawnItem[] = []
    let [drawnAtMs, reseatedMs] = [-Infinity, -Infinity]
    for (const sample of samplePlayback(recording, { to: 3_300_000, stepMs: 1000 / 60 })) {
      const nowMs = sample.viewMs(sample.at)
      const sinceEventMs = nowMs - sample.viewMs(sample.events.at(-1)?.at ?? 0)
      // Check every frame of every glide and of one run in forty. Elsewhere, check two pairs of frames per second.
      const fresh =
        last === null ? [] : sample.events.slice(sample.events.lastIndexOf(last.events.at(-1)!) + 1)
      const isReseated = fresh.some(
        (event) => RESEATING.includes(event.kind) || ('what' in event && event.what.verb === 'member-add'),
      )
      if (isReseated) reseatedMs = nowMs
      if (
        seed % 40 === 1 ||
        nowMs - reseatedMs < 750 ||
        nowMs - drawnAtMs >= (fresh.length > 0 ? 500 : 2000)
      ) {
        const items = draw(sample)
        const before = last === null ? items : last.viewMs(last.at) === drawnAtMs ? drawnBefore : draw(last)
        const isSettled =
          sample.caption.event === null || nowMs - sample.viewMs(sample.caption.event.at) > 400
        for (const problem of [
          ...findJumps(before, items, sample, sample.at - (last?.at ?? 0)),
          ...findMissing(sample, items, isSettled && sinceEventMs > 350),
        ])
          problems.add(
            `seed ${seed} at ${Math.floor(sample.at)}: ${problem} (${sample.caption.text.slice(0, 60)})`,
          )
        for (const { kind } of items) kinds.add(kind)
        ;[drawnBefore, drawnAtMs] = [items, nowMs]
      }
      last = sample
    }
  }
  expect([...problems]).toEqual([])
  expect([...kinds]).toEqual(
    expect.arrayContaining(['member', 'entry', 'token', 'callout', 'quorum', 'partition']),
  )
})
