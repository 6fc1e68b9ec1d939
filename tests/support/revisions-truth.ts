import { expect } from 'vitest'

import { createEmphasis, type Emphasis } from '../../src/model/frames/emphasis.ts'
import { STORAGE_LIMITS, type StorageStep } from '../../src/model/frames/storage.ts'
import type { InsideOptions } from '../../src/renderer/shared/input.ts'
import { listDrawnItems, type DrawnItem, type Mark } from '../../src/renderer/graphics/mark.ts'
import type { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { buildWorldFromSim } from '../../src/worker/frames/world.ts'
import { readKeyBucket, type ReadRow } from './independent-readers.ts'
import { exportFiles } from './inside-truth.ts'
import { drawTestStage } from './worlds.ts'
import { elide } from '../../src/renderer/storage/piece-marks.ts'

export type RevisionsOptions = Partial<InsideOptions & Pick<Emphasis, 'parts'>>

/** Draws the revisions close-up of a step, at the run's position. By default it has the db's rows, as in a story. */
export function drawRevisions(
  run: SeekableRun,
  step: StorageStep,
  { parts = ['db-rows'], ...options }: RevisionsOptions = {},
): readonly Mark[] {
  const { sim } = run
  const { member } = step.view
  const inside = {
    member,
    kind: 'revisions',
    entry: null,
    key: null,
    line: null,
    canAct: true,
    ...options,
  } as const
  const world = { ...buildWorldFromSim(sim, run.analysisAt(sim.pos)), clients: [] }
  const size = { width: 1182, height: 548 }
  return drawTestStage(world, {
    inside,
    size,
    emphasis: createEmphasis({ parts }),
    storage: [step],
    at: sim.pos.at,
    isStill: true,
  }).marks
}

/** Reads the rows that a member's db file has, or while it runs will have after its next commit. */
export function readExportedRows({ sim }: SeekableRun, name: string): readonly ReadRow[] {
  const files = exportFiles(sim.member(name), ({ server }) =>
    server?.backend.forceCommit(server.backendState, null),
  )
  const file = files.get('db')
  return file === undefined ? [] : readKeyBucket(file).rows
}

function shorten(value: string): string {
  const { text } = STORAGE_LIMITS
  return value.length > text ? `${value.slice(0, text - 1)}…` : value
}

/** Expects the rows, bars and results among `marks` to match the exported db, for a read line at `revision`. */
export function expectRevisionsToMatch(
  marks: readonly Mark[],
  rows: readonly ReadRow[],
  revision: number,
): void {
  const items = listDrawnItems(marks)
  const rowOf = ({ id }: DrawnItem): ReadRow => rows.find(({ main, sub }) => id.endsWith(`:${main}:${sub}`))!
  const textOf = (id: string): string => {
    const mark = marks.find((one) => one.id === id)
    return mark?.kind === 'text' ? mark.text : ''
  }
  const countOf = (id: string): number => Number(textOf(id).replace(/\D/g, ''))
  const cells = items.filter(({ kind }) => kind === 'db-row')
  for (const cell of cells) {
    const { key, value } = rowOf(cell)
    expect(cell.text).toContain(value === null ? key : `${key}=${shorten(value)}`)
  }
  const columns = [...new Set(cells.toSorted((a, b) => a.box.x - b.box.x).map((cell) => rowOf(cell).main))]
  const [first = Infinity, last = Infinity] = [columns[0], columns.at(-1)]
  expect({
    older: countOf('db:older:0'),
    shown: columns.reduce((sum, main) => sum + countOf(`db:${main}:more:0`), cells.length),
    newer: countOf('db:newer'),
  }).toEqual({
    older: rows.filter(({ main }) => main < first).length,
    shown: rows.filter(({ main }) => main >= first && main <= last).length,
    newer: rows.filter(({ main }) => main > last).length,
  })
  expect(columns).toEqual(columns.toSorted((a, b) => a - b))
  const lineX = marks.find(({ id }) => id === 'line:read:line')?.x ?? 0
  for (const { text: key } of items.filter(({ id }) => id.startsWith('lane:') && !id.endsWith(':lease'))) {
    const bars = items.filter((item) => item.kind === 'revision' && rowOf(item).key === key)
    for (const bar of bars) {
      const { main, value } = rowOf(bar)
      const shown = textOf(`${bar.id}:value`)
      expect(marks.some(({ id }) => id === `${bar.id}:tombstone`)).toBe(value === null)
      if (textOf('index:title') === 'Key index') {
        expect([textOf(`${bar.id}:revision`), shown]).toEqual([String(main), ''])
        continue
      }
      expect(shown === '').toBe(value === null || value === '')
      expect((value ?? '').startsWith(shown.replace('…', ''))).toBe(true)
      // A bar starts below its revision's number, or in the fold.
      const above = marks.find(
        ({ id, x }) => /^axis:(\d+|fold)$/.test(id) && x > bar.box.x && x < bar.box.x + 20,
      )
      expect(above?.id).toBe(main < first ? 'axis:fold' : `axis:${main}`)
      if (main >= first) expect(textOf(`axis:${main}`)).toBe(String(main))
    }
    const found = rows.findLast((row) => row.key === key && row.main <= revision)
    const crossed = bars.filter(({ box }) => box.x <= lineX && lineX <= box.x + box.width).map(rowOf)
    expect(crossed.filter(({ value }) => value !== null)).toEqual(found?.value == null ? [] : [found])
    const note = items.find(({ id }) => id === 'note')?.text ?? ''
    if (note.startsWith('At revision'))
      expect(note).toContain(
        `${elide(key!, 90, 12)}${found?.value == null ? ': not found' : `=${shorten(found.value)}`}`,
      )
  }
}
