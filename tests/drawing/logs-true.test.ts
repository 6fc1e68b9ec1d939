import { expect, test } from 'vitest'

import { summarizeEntryPayload } from '../../src/etcd/server/payload.ts'
import type { Entry } from '../../src/etcd/pb/raftpb.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import type { SimMember } from '../../src/sim/cluster/member.ts'
import type { Simulation } from '../../src/sim/cluster/simulation.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { boxCenter, overlapArea } from '../../src/renderer/graphics/geometry.ts'
import { listDrawnItems, textBox, type DrawnItem, type Mark } from '../../src/renderer/graphics/mark.ts'
import { entryIndexTermKey } from '../../src/web/session/store/entry-store.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { samplePlayback } from '../support/playback-samples.ts'
import { coveringSeeds } from '../support/seeds.ts'
import { drawTestStage } from '../support/worlds.ts'

/** Checks the Logs view of random runs against the engine, from the same list of items that `drawn()` returns. */

/** The stage on a laptop, beside a panel, in a low embed and on a phone, with the controls that float over it. */
const STAGES = [
  {
    size: { width: 1182, height: 548 },
    reserved: [
      { x: 8, y: 8, width: 480, height: 44 },
      { x: 1062, y: 436, width: 104, height: 96 },
    ],
  },
  { size: { width: 680, height: 480 }, reserved: [] },
  { size: { width: 560, height: 300 }, reserved: [] },
  { size: { width: 390, height: 500 }, reserved: [{ x: 8, y: 8, width: 374, height: 44 }] },
]

/** Reads a member's log from its Raft node, or from its disk while it is down. */
function readLog({ server, diskState }: SimMember): {
  first: number
  last: number
  at: (index: number) => Entry | undefined
} {
  if (server !== null)
    return {
      first: server.node.firstIndex,
      last: server.node.status().lastIndex,
      at: (index) => server.node.entry(index),
    }
  const first = (diskState?.snapshot.index ?? 0) + 1
  const entries = diskState?.entries ?? []
  return { first, last: first + entries.length - 1, at: (index) => entries[index - first] }
}

function findRowErrors(sim: Simulation, items: readonly DrawnItem[]): readonly string[] {
  return sim.members.flatMap((member) => {
    const own = items.filter((item) => item.member === member.name)
    const hasLeft = member.membershipStatus === 'removed' && member.server === null
    if (!own.some(({ kind }) => kind === 'member')) return hasLeft ? [] : `${member.name} has no row`
    const log = readLog(member)
    const errors: string[] = []
    const parts = own
      .flatMap(({ kind, entry, range, text }) => {
        if (kind === 'snapshot' && range?.last !== log.first - 1)
          errors.push(`${member.name}'s snapshot ends at ${range?.last}`)
        if (kind === 'fold' && range!.first < log.first) errors.push(`${member.name} folds compacted entries`)
        if (kind !== 'entry') return range ?? []
        const real = log.at(entry!.index)
        const {
          kind: payload,
          key = '',
          value = '',
        } = real === undefined ? {} : summarizeEntryPayload(real, (id) => sim.nameOf(id))
        if (
          real?.term !== entry!.term ||
          (payload === 'put' && value !== '' && text !== `${real.index} ${key}=${value}`)
        )
          errors.push(`${member.name} shows ${text} in term ${entry!.term}`)
        return { first: entry!.index, last: entry!.index }
      })
      .sort((a, b) => a.first - b.first)
    const isCovered =
      parts.every(({ first }, i) => first === (parts[i - 1]?.last ?? 0) + 1) &&
      (parts.at(-1)?.last ?? 0) === log.last
    return isCovered ? errors : [...errors, `${member.name}'s row does not add up to ${log.last} entries`]
  })
}

function findColumnErrors(items: readonly DrawnItem[]): readonly string[] {
  const xs = new Map<number, number>()
  const entries = items.flatMap(({ kind, entry, box }) =>
    kind === 'entry' ? { index: entry!.index, x: boxCenter(box).x } : [],
  )
  for (const { index, x } of entries) xs.set(index, x)
  return entries.flatMap(({ index, x }) =>
    Math.abs(x - xs.get(index)!) > 0.01
      ? `index ${index} has two columns`
      : x > (xs.get(index + 1) ?? Infinity) + 0.01
        ? `index ${index} is out of order`
        : [],
  )
}

/** Returns the legible texts that overlap or leave the stage. Unless the picture is still, moving ones are left out. */
function findTextErrors(
  marks: readonly Mark[],
  size: { width: number; height: number },
  isMoving: (id: string) => boolean,
): readonly string[] {
  const texts = marks.flatMap((mark) =>
    mark.kind === 'text' && mark.opacity > 0.15 && !isMoving(mark.id)
      ? { id: mark.id, box: textBox(mark) }
      : [],
  )
  return texts.flatMap(({ id, box }, i) => [
    ...(overlapArea(box, { x: -1, y: -1, width: size.width + 2, height: size.height + 2 }) <
    0.99 * box.width * box.height
      ? [`${id} leaves the stage`]
      : []),
    ...texts
      .slice(0, i)
      .flatMap((other) => (overlapArea(box, other.box) > 2 ? `${id} overlaps ${other.id}` : [])),
  ])
}

test('over random runs, the Logs view shows each member’s real log in aligned columns', () => {
  const problems = new Map<string, string>()
  const kinds = new Set<string>()
  for (const seed of coveringSeeds(14)) {
    const recording = randomRecording(seed, 3_000_000, [], null, 700_000)
    const engine = new SeekableRun(recording, [])
    const stage = STAGES[seed % STAGES.length]!
    let count = 0
    for (const { world, flights, events, entries, at, viewMs } of samplePlayback(recording, {
      to: 3_300_000,
      stepMs: 2130,
    })) {
      const isStill = count++ % 3 === 0
      const { marks, layout } = drawTestStage(world, {
        ...stage,
        logs: { notation: seed % 3 === 0, end: seed % 7 === 0 ? seed % 11 : null, entry: null },
        flights: flights.values(),
        entryAt: (index, term, member) => entries.get(entryIndexTermKey(index, term), member),
        ...(isStill && { isStill, restedAt: Math.floor(at) }),
        at: isStill ? Math.floor(at) : at,
        events,
        viewMs,
      })
      engine.advance(posAtEndOfInstant(Math.floor(at)))
      const items = listDrawnItems(marks)
      const refilling = events.flatMap((event) =>
        event.kind === 'truncated' && viewMs(at) - viewMs(event.at + 1) < 1500 ? event.member : [],
      )
      // Rows that change places pass over each other.
      const isMoving = (id: string): boolean =>
        !isStill &&
        (layout.presence !== undefined ||
          /^(message|lost):/.test(id) ||
          refilling.includes(id.split(':')[1]!))
      const errors = [
        ...(new Set(marks.map(({ id }) => id)).size < marks.length ? ['two marks share an ID'] : []),
        ...(marks.some(
          (mark) =>
            !Number.isFinite(mark.x + mark.y + mark.opacity) ||
            (mark.kind === 'shape' && /NaN|Inf/.test(mark.d)),
        )
          ? ['NaN']
          : []),
        ...(layout.presence === undefined ? findRowErrors(engine.sim, items) : []),
        ...findColumnErrors(items),
        ...findTextErrors(marks, stage.size, isMoving),
      ]
      for (const error of errors)
        problems.set(
          error.replace(/\d+/g, '#'),
          `seed ${seed} at ${at}${isStill ? ' (still)' : ''}: ${error}`,
        )
      for (const { kind } of items) kinds.add(kind)
    }
  }
  expect([...problems.values()]).toEqual([])
  expect([...kinds]).toEqual(
    expect.arrayContaining(['entry', 'fold', 'snapshot', 'token', 'callout', 'quorum', 'partition']),
  )
})
