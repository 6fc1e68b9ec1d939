import { sum } from 'd3'
import { expect } from 'vitest'

import { DB_PATH } from '../../src/etcd/server/storage/backend.ts'
import { STORAGE_LIMITS, type StorageStep } from '../../src/model/frames/storage.ts'
import { dataDirFiles } from '../../src/sim/cluster/export-data-dir.ts'
import type { SimMember } from '../../src/sim/cluster/member.ts'
import { listDrawnItems, type DrawnItem, type Mark } from '../../src/renderer/graphics/mark.ts'
import type { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { buildWorldFromSim } from '../../src/worker/frames/world.ts'
import { STAGES } from './close-up-drawing.ts'
import { readKeyBucket, readWalEntries, type ReadRow } from './independent-readers.ts'
import { drawTestStage } from './worlds.ts'

/** Draws a step at the run's position, and expects the picture to match the member's exported data directory. */
export function expectPictureToMatchFiles(run: SeekableRun, step: StorageStep): void {
  const { sim } = run
  const member = sim.member(step.view.member)
  const inside = { member: member.name, kind: 'inside', entry: null, key: null, line: null } as const
  // Placing the clients' cards would take most of the test's time.
  const world = { ...buildWorldFromSim(sim, run.analysisAt(sim.pos)), clients: [] }
  const { marks } = drawTestStage(world, {
    inside,
    storage: [step],
    at: sim.pos.at,
    isStill: true,
    size: STAGES.desktop,
  })
  expectWalToMatch(marks, step, member)
  expectDbToMatch(marks, step, member)
}

/** Exports a copy of the member after `change`, by file name. */
export function exportFiles(
  member: SimMember,
  change?: (copy: SimMember) => void,
): ReadonlyMap<string, Uint8Array> {
  const copy = member.clone()
  change?.(copy)
  return new Map(dataDirFiles(copy).map(({ path, bytes }) => [path.split('/').at(-1)!, bytes]))
}

const lastOf = <T>(all: readonly T[], count: number): readonly T[] =>
  all.slice(Math.max(0, all.length - count))

/** Returns the items of one structure, from left to right. */
function listItems(marks: readonly Mark[], role: 'wal' | 'db'): readonly DrawnItem[] {
  return listDrawnItems(marks.filter(({ roles }) => roles.includes(role))).toSorted(
    (a, b) => a.box.x - b.box.x,
  )
}

/** Adds up the numbers in the labels whose IDs match, such as "+12" or "3 older files". */
function sumLabels(marks: readonly Mark[], id: RegExp): number {
  return sum(marks, (mark) => (mark.kind === 'text' && id.test(mark.id) ? Number(/\d+/.exec(mark.text)) : 0))
}

function expectWalToMatch(marks: readonly Mark[], { view }: StorageStep, member: SimMember): void {
  const [files, crashed] = [exportFiles(member), exportFiles(member, ({ disk }) => disk.crash())]
  const names = [...files.keys()].filter((name) => name.endsWith('.wal'))
  const items = listItems(marks, 'wal')
  const drawnNames = items
    .filter(({ kind }) => kind === 'wal-segment')
    .sort((a, b) => a.box.y - b.box.y)
    .map(({ text }) => text)
  expect(drawnNames).toEqual(lastOf(names, Math.max(1, drawnNames.length)))
  expect(drawnNames.length + sumLabels(marks, /^wal:older/)).toBe(names.length)
  for (const { name, records } of view.wal.segments) {
    const entries = readWalEntries(files.get(name)!)
    const surviving = readWalEntries(crashed.get(name) ?? new Uint8Array(0)).length
    const folded = sum(records, ({ type, count }) => (type === 'fold' ? count : 0))
    expect(records.filter(({ type }) => type === 'entry')).toMatchObject(
      entries.map((entry, i) => ({ ...entry, isSynced: i < surviving })).slice(folded),
    )
    if (!drawnNames.includes(name)) continue
    // The cells and folds account for every entry of the file, in its order.
    let next = 0
    for (const { entry, range, text } of items.filter(({ id }) => id.startsWith(`wal:${name}:`))) {
      if (entry !== undefined) expect(entries[next++]).toMatchObject(entry)
      if (range === undefined) continue
      next += Number(text)
      expect(entries[next - 1]?.index).toBe(range.last)
    }
    expect(next).toBe(entries.length)
  }
}

/** Reads a member's exported db. `rows` also has those of the open transaction. */
export function readDb(member: SimMember) {
  // A commit is drawn once it is synced. Until then, its rows are hatched.
  const file = readKeyBucket(
    exportFiles(member, ({ server, disk }) => server === null || disk.ignoresFsync || disk.crash()).get(
      'db',
    )!,
  )
  const committed = exportFiles(member, ({ server }) =>
    server?.backend.forceCommit(server.backendState, null),
  )
  const newest = file.rows.at(-1)?.main ?? 0
  const pending = readKeyBucket(committed.get('db')!).rows.filter(({ main }) => main > newest)
  return { file, rows: [...file.rows, ...pending] }
}

function expectDbToMatch(
  marks: readonly Mark[],
  { view: { db, memory } }: StorageStep,
  member: SimMember,
): void {
  const cells = listItems(marks, 'db').filter(({ kind }) => kind === 'db-row')
  if (!member.disk.has(DB_PATH)) return expect([db, cells]).toEqual([null, []])
  const { file, rows } = readDb(member)
  const revisionOf = ({ main, sub }: Pick<ReadRow, 'main' | 'sub'>): string => `${main}.${sub}`
  expect(db).toMatchObject({ depth: file.depth, rowCount: rows.length })
  for (const { main, sub, key, value, position, isCommitted } of db!.rows) {
    const row = rows[position]!
    const { text } = STORAGE_LIMITS
    const shortened =
      row.value !== null && row.value.length > text ? `${row.value.slice(0, text - 1)}…` : row.value
    expect({ ...row, value: shortened }).toMatchObject({ main, sub, key, value })
    expect(isCommitted).toBe(position < file.rows.length)
  }
  const drawn = cells.map(({ text = '' }) => {
    const [main = 0, sub = 0] = text.split(' ')[0]!.split('.').map(Number)
    const position = rows.findIndex((row) => revisionOf(row) === revisionOf({ main, sub }))
    const { key, value } = rows[position]!
    expect(text).toContain(key.slice(0, 8))
    expect(text).toContain(value === null ? 'del' : `=${value.slice(0, 4)}`)
    return position
  })
  expect(drawn).toEqual([...new Set(drawn)].sort((a, b) => a - b))
  const older = Number(listDrawnItems(marks).find(({ id }) => id === 'db:older')?.text ?? 0)
  expect(older).toBe(drawn[0] ?? 0)
  // The row that a read has found lies on top of the fold, in place of its count.
  if (memory?.read == null) expect(sumLabels(marks, /^db:older:0$/)).toBe(older)
  expect(older + drawn.length + sumLabels(marks, /^db:(\d+:more:0|newer)$/)).toBe(rows.length)
}
