/** The storage demos must explain themselves with their captions hidden. */
import { range } from 'd3'
import { expect, test } from 'vitest'

import { unpaddedFileName } from '../../src/i18n/text-part.ts'
import { buildCaptionEmphasis } from '../../src/renderer/caption-emphasis.ts'
import { distance, overlaps } from '../../src/renderer/graphics/geometry.ts'
import { listDrawnItems, type Mark } from '../../src/renderer/graphics/mark.ts'
import { buildStillFrameDrawing } from '../../src/renderer/still-drawing.ts'
import { readGuide } from '../../src/node/read-guide.ts'
import { buildStoryStillFrames } from '../../src/worker/story/stills.ts'
import { findTextProblems, STAGES } from '../support/close-up-drawing.ts'
import { playStoryFigure } from '../support/figure-playback.ts'
import { playStoryOrThrow } from '../support/play-story.ts'
import { compressTextForUrl } from '../../src/model/recording/text-link.ts'

const STEP_MS = 400
const SIZES = [STAGES.desktop, { width: 688, height: 412 }, STAGES.phone]

/** Returns a demo's frames for each of `sizes`. `edit` changes its text. */
async function film(
  id: string,
  sizes = SIZES,
  stepMs = STEP_MS,
  edit?: (text: string) => string,
): Promise<readonly (readonly Mark[])[][]> {
  const films = sizes.map((): (readonly Mark[])[] => [])
  const [text = ''] = readGuide('en').cards.get(`demo-${id}`)!.text.split('\n- What if')
  const changed = compressTextForUrl(edit?.(text) ?? text)
  await playStoryFigure(
    edit === undefined ? { kind: 'demo', id } : { kind: 'story', id: changed },
    stepMs,
    ({ draw }) => {
      for (const [i, size] of sizes.entries()) films[i]!.push(draw(size, 'en', false).marks)
    },
  )
  return films
}

function textsOf(marks: readonly Mark[], id: RegExp): readonly string[] {
  return marks.flatMap((mark) =>
    mark.kind === 'text' && mark.opacity > 0.5 && id.test(mark.id) ? mark.text : [],
  )
}

test('the snapshot is counted down to, and shortens the bracket step by step as the db takes over', async () => {
  const films = await film('snapshot', SIZES, 100)
  for (const frames of films) {
    const counts = frames.map((marks) => Number(/\d+/.exec(textsOf(marks, /^wal:replay$/).join())))
    expect(new Set(counts.slice(counts.lastIndexOf(13), counts.lastIndexOf(0))).size).toBeGreaterThan(2)
    expect(counts.at(-1)).toBe(1)
    expect(textsOf(frames.at(-1)!, /^wal:(flag:text|note:name)/)).toEqual([
      'Snapshot at 13',
      '2-d.snap: term 2, entry 13 (hex d)',
    ])
    const items = listDrawnItems(frames.at(-1)!)
    const flag = items.find(({ kind }) => kind === 'snapshot')!.box
    expect(items.filter(({ kind, box }) => kind === 'wal-record' && overlaps(box, flag))).toEqual([])
  }
  const [desktop = []] = films
  expect([...new Set(desktop.flatMap((marks) => textsOf(marks, /^wal:countdown:state$/)))]).toEqual([
    '1 more write causes a snapshot',
    'taking a snapshot',
    '13 more writes cause a snapshot',
    '12 more writes cause a snapshot',
  ])
  expect(textsOf(desktop.at(-1)!, /^wal:(db-row|covered)/)).toEqual(
    expect.arrayContaining(['city=lima', 'the db has the results of these entries']),
  )
})

test('in the purge’s demo, the files that it has marked reach the bin, and the others stay in their places', async () => {
  const findBin = (marks: readonly Mark[]) => marks.find(({ id }) => id === 'wal:bin')
  const namesOf = (marks: readonly Mark[]) => [
    ...new Set(marks.map(({ id }) => unpaddedFileName(id.split(':')[1]!))),
  ]
  const listFiles = (marks: readonly Mark[]) => marks.filter(({ item }) => item?.kind === 'wal-segment')
  for (const [i, frames] of (await film('purge', SIZES, 80)).entries()) {
    const before = frames.find((marks) => textsOf(marks, /^wal:timer:state/).includes('purging 2 files'))!
    const binned = frames.flatMap((marks) => {
      const bin = findBin(marks)
      return marks.filter(
        (mark) => bin && mark.id.includes('.wal:name') && mark.scale < 1 && distance(mark, bin) < 40,
      )
    })
    const last = frames.at(-1)!
    expect(namesOf(binned)).toEqual(['0-0.wal', '1-c.wal'])
    expect(namesOf(before.filter(({ id }) => id.endsWith(':purgeable')))).toEqual(namesOf(binned))
    expect(namesOf(listFiles(last))).toEqual(['2-10.wal', '3-14.wal'])
    expect(textsOf(last, /^wal:purged/).join(' ')).toMatch(/^2 (files )?deleted$/)
    if (SIZES[i] === STAGES.desktop)
      expect(listFiles(before)).toEqual(expect.arrayContaining(listFiles(last)))
  }
})

test.each([
  ['revision-history', 3],
  ['compaction', 1],
] as const)('in the %s demo, no revision moves or leaves when a new one arrives', async (id, writes) => {
  for (const frames of await film(id)) {
    const places = frames
      .filter((marks) => !marks.some(({ id }) => id.startsWith('line:compact')))
      .map((marks) =>
        listDrawnItems(marks).flatMap(({ kind, text, box }) =>
          kind === 'revision' ? `${text} at ${Math.round(box.x)}` : [],
        ),
      )
    expect(places.at(-1)).toEqual(expect.arrayContaining(places.flat()))
    expect(places.at(-1)!.length).toBeGreaterThanOrEqual(places[0]!.length + writes)
  }
})

test.each([
  ['revision-history', 3],
  ['compaction', 1],
] as const)('in the %s demo on a small phone, every new revision gets a column', async (id, writes) => {
  const [frames = []] = await film(id, [{ ...STAGES.phone, width: 320 }])
  const columns = frames.map((marks) =>
    listDrawnItems(marks).flatMap(({ kind, text }) =>
      kind === 'revision' ? Number.parseInt(text ?? '') : [],
    ),
  )
  const [before, last] = [Math.max(...columns[0]!), Math.max(...columns.flat())]
  expect(last - before).toBe(writes)
  expect(columns.flat()).toEqual(expect.arrayContaining(range(before, last + 1)))
})

test('the compaction’s demo ends on what it has deleted, among the values and the db’s rows', async () => {
  const [frames = []] = await film('compaction', [STAGES.desktop])
  const end = frames.at(-1)!
  expect(textsOf(end, /^index:.*:deleted$/).toSorted()).toEqual(['M', 'cat', 'lima', 'oslo', 'rome'])
  expect(textsOf(end, /^db:.*:deleted$/)).toHaveLength(5)
})

test('a recovery rests on the empty memory, and then takes its time to carry the entries out of the WAL', async () => {
  for (const frames of await film('crash-recovery')) {
    const measureMs = (id: RegExp, text: string): number =>
      STEP_MS * frames.filter((marks) => textsOf(marks, id).join().includes(text)).length
    expect(measureMs(/^wal:memory:empty$/, 'lost')).toBeGreaterThan(2500)
    expect(measureMs(/^wal:replay$/, 'replaying')).toBeGreaterThan(2000)
    const places = frames.map((marks) => {
      const line = marks.find(({ id }) => id === 'wal:disk:title')?.y ?? 0
      return listDrawnItems(marks)
        .filter(({ entry }) => entry?.index === 12)
        .map(({ kind, box }) => `${kind} ${box.y + box.height / 2 < line ? 'in memory' : 'on disk'}`)
        .join(', ')
    })
    expect(places.filter((place, i) => place !== places[i - 1]).slice(-4)).toEqual([
      'wal-record on disk, entry in memory',
      'wal-record on disk',
      'wal-record on disk, entry on disk',
      'wal-record on disk, entry in memory',
    ])
  }
})

test('a sole member’s entry reaches the disk before it is drawn as committed', async () => {
  const [frames = []] = await film('crash-recovery', [STAGES.desktop], 40, (text) =>
    text.replace('members=3', 'members=1').replaceAll('n3', 'n1'),
  )
  const lastSyncing = frames.findLastIndex((marks) =>
    textsOf(marks, /:state$/)
      .join()
      .includes('fsync'),
  )
  const cell = listDrawnItems(frames[lastSyncing]!).findLast(({ kind }) => kind === 'entry')!
  const firstFilling = frames.findIndex((marks) => marks.some(({ id }) => id === `${cell.id}:fill`))
  expect(firstFilling).toBeGreaterThan(lastSyncing)
})

test('after a snapshot, a recovery refills the Raft log only with the entries after it', async () => {
  const [frames = []] = await film('crash-recovery', [STAGES.desktop], STEP_MS, (text) =>
    text.replace('set members=3', '$&\nset snapshotCount=9'),
  )
  const entries = listDrawnItems(frames.at(-1)!).filter(({ kind }) => kind === 'entry')
  expect(entries.map(({ entry }) => entry?.index)).toEqual([11, 12])
})

test('a follower that has caught up keeps the snapshot that it received, in color', async () => {
  const [frames = []] = await film('catch-up', [STAGES.desktop])
  const blocks = frames.at(-1)!.filter(({ id }) => /^snapshot:n\d$/.test(id))
  expect(blocks.filter(({ fill }) => fill !== 'l1').map(({ id }) => id)).toEqual(['snapshot:n5'])
  expect(textsOf(frames.at(-1)!, /^snapshot:n5:text$/)).toEqual(['Snapshot at 26'])
})

test('no texts overlap in a story that shows the WAL with the db’s marker', () => {
  const text = readGuide('en').cards.get('article-snapshot')!.text
  const story = playStoryOrThrow(text.replace('show wal n1', '$& with db-marker'))
  for (const [i, still] of buildStoryStillFrames(story).entries())
    for (const size of SIZES) {
      const emphasis = buildCaptionEmphasis(story.steps[i]!, [])
      const marks = buildStillFrameDrawing(still, 'en', { size, emphasis })
      expect(textsOf(marks, /^wal:db:label$/).join()).toContain('db')
      expect(findTextProblems(marks, { x: 0, y: 0, ...size })).toEqual([])
    }
})
