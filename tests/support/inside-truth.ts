import { expect } from 'vitest'

import { DB_PATH } from '../../src/etcd/server/storage/backend.ts'
import { STORAGE_LIMITS, type StorageStep } from '../../src/model/frames/storage.ts'
import { dataDirFiles } from '../../src/sim/cluster/export-data-dir.ts'
import type { SimMember } from '../../src/sim/cluster/member.ts'
import { listDrawnItems, type DrawnItem } from '../../src/renderer/graphics/mark.ts'
import type { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { buildWorldFromSim } from '../../src/worker/frames/world.ts'
import { readKeyBucket, readWalEntries, type ReadRow } from './independent-readers.ts'
import { drawTestStage } from './worlds.ts'

interface Picture {
  /** Returns the drawn items of a kind, from left to right. */
  readonly items: (kind: DrawnItem['kind']) => readonly DrawnItem[]
  /** Returns the number at the start of a label such as "+12" or "3 older segments", or null if there is none. */
  readonly count: (id: string, pattern?: RegExp) => number | null
}

/** Draws a step at the run's position, and expects the picture to match the member's exported data directory. */
export function expectPictureToMatchFiles(run: SeekableRun, step: StorageStep): void {
  const { sim } = run
  const member = sim.member(step.view.member)
  const inside = { member: member.name, focus: 'inside', entry: null, key: null, line: null } as const
  // Placing the clients' cards would take most of the test's time.
  const world = { ...buildWorldFromSim(sim, run.analysisAt(sim.pos)), clients: [] }
  const { marks } = drawTestStage(world, { inside, storage: [step], at: sim.pos.at, isStill: true })
  const picture: Picture = {
    items: (kind) =>
      listDrawnItems(marks)
        .filter((item) => item.kind === kind)
        .sort((a, b) => a.box.x - b.box.x),
    count: (id, pattern = /^\+?(\d+)/) => {
      const mark = marks.find((one) => one.id === id)
      return mark?.kind === 'text' ? Number(pattern.exec(mark.text)?.[1] ?? 0) : null
    },
  }
  expectWalToMatch(picture, step, member)
  expectDbToMatch(picture, step, member)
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

function expectWalToMatch({ items, count }: Picture, { view }: StorageStep, member: SimMember): void {
  const [files, crashed] = [exportFiles(member), exportFiles(member, ({ disk }) => disk.crash())]
  const names = [...files.keys()].filter((name) => name.endsWith('.wal'))
  const trays = items('wal-segment').toSorted((a, b) => a.box.y - b.box.y)
  expect(trays.map(({ text }) => text)).toEqual(lastOf(names, Math.max(1, trays.length)))
  expect(trays.length + (count('wal:older') ?? 0)).toBe(names.length)
  for (const { name, records } of view.wal.segments) {
    const olderRecords = records.reduce((sum, { type, count }) => sum + (type === 'fold' ? count : 0), 0)
    const entries = readWalEntries(files.get(name)!)
    const surviving = readWalEntries(crashed.get(name) ?? new Uint8Array(0)).length
    expect(records.filter(({ type }) => type === 'entry')).toMatchObject(
      entries.map((entry, i) => ({ ...entry, isSynced: i < surviving })).slice(olderRecords),
    )
    const drawn = items('wal-record').filter(({ id }) => id.startsWith(`wal:${name}:`))
    // An older tray may be folded down to its name.
    if (drawn.length === 0 && name !== names.at(-1)) continue
    expect(drawn.map(({ entry }) => entry)).toEqual(
      lastOf(entries, drawn.length).map(({ index, term }) => ({ index, term })),
    )
    expect(drawn.length + (count(`wal:${name}:folded`) ?? 0)).toBe(entries.length)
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
  { items, count }: Picture,
  { view: { db, memory } }: StorageStep,
  member: SimMember,
): void {
  if (!member.disk.has(DB_PATH)) return expect([db, items('db-row')]).toEqual([null, []])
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
  const drawn = items('db-row').map(({ text = '' }) => {
    const [main = 0, sub = 0] = text.split(' ')[0]!.split('.').map(Number)
    const position = rows.findIndex((row) => revisionOf(row) === revisionOf({ main, sub }))
    expect(text).toContain(rows[position]!.key.slice(0, 8))
    return position
  })
  // The row that a read has found may come before a gap.
  const found = rows.findIndex(
    (row) => memory?.read?.found != null && revisionOf(row) === revisionOf(memory.read.found),
  )
  const suffix = drawn[0] === found && drawn.length > 1 ? drawn.slice(1) : drawn
  expect(suffix).toEqual(lastOf([...rows.keys()], Math.max(1, suffix.length)))
  expect(count('db:older:label') ?? 0).toBe(drawn[0] ?? 0)
}
