/** The storage demos must explain themselves with their captions hidden. */
import { range } from 'd3'
import { expect, test } from 'vitest'

import { buildCaptionEmphasis } from '../../src/renderer/caption-emphasis.ts'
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

/** Returns a demo's frames for each of `sizes`. A `setting` such as `members=1` changes its cluster. */
async function film(
  id: string,
  sizes = SIZES,
  stepMs = STEP_MS,
  setting?: string,
): Promise<readonly (readonly Mark[])[][]> {
  const films = sizes.map((): (readonly Mark[])[] => [])
  const [text = ''] = readGuide('en').cards.get(`demo-${id}`)!.text.split('\n- What if')
  const changed = compressTextForUrl(text.replace('lab playground', `$&\nset ${setting}`))
  await playStoryFigure(
    setting === undefined ? { kind: 'demo', id } : { kind: 'story', id: changed },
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

/** The texts of the WAL close-up, other than the names of files, the entries, and the db with its values. */
const LABEL = /^wal:(counter|flag|sweep|banner:\d+:note|bracket|timer|db:note|.*:status$)/

test('the snapshot rises from its last entry, and takes nothing out of the db', async () => {
  for (const frames of await film('snapshot')) {
    const banners = frames.flatMap((marks) => marks.filter(({ id }) => id === 'wal:banner:26'))
    expect(banners[0]!.scale).toBeLessThan(banners.at(-1)!.scale / 2)
    expect(textsOf(frames.at(-1)!, /^wal:banner/)).toEqual(['Snapshot at 26', '1–26 are already in the db'])
    expect(textsOf(frames.at(-1)!, /^wal:counter/).join()).toContain('replay')
    for (const marks of frames) {
      const items = listDrawnItems(marks)
      const banner = items.find(({ id }) => id === 'wal:banner:26')?.box
      if (banner === undefined) continue
      const last = items.find(({ kind, text }) => kind === 'wal-record' && text === '26')!.box
      expect(Math.abs(banner.x - last.x - last.width)).toBeLessThan(banner.width / 4 + 2)
    }
    expect(Math.max(...frames.map((marks) => textsOf(marks, LABEL).length))).toBe(3)
  }
})

test('the purge has at most three labels, and a bin that is larger than an icon', async () => {
  for (const frames of await film('purge')) {
    expect(Math.max(...frames.map((marks) => textsOf(marks, LABEL).length))).toBeLessThanOrEqual(3)
    expect(frames.at(-1)!.find(({ id }) => id === 'wal:bin')!.scale).toBeGreaterThan(1.5)
  }
})

test('a purged segment is large and opaque when it reaches the bin', async () => {
  for (const frames of await film('purge', SIZES, 200)) {
    const arrivals = frames.flatMap((marks) => {
      const bin = marks.find(({ id }) => id === 'wal:bin')
      const file = marks.find(({ id, x }) => id.endsWith('.wal:file') && Math.abs(x - bin!.x) < 1)
      // Its outline begins at its top left corner. The bin is 17 units wide.
      return file?.kind === 'shape'
        ? { opacity: file.opacity, share: (-2 * Number.parseFloat(file.d.slice(1))) / (17 * bin!.scale) }
        : []
    })
    expect(arrivals[0]!.share).toBeGreaterThan(1)
    expect(arrivals.filter(({ opacity, share }) => opacity < 1 || share < 0.6)).toEqual([])
  }
})

test('no segment is dashed while it is inside the bracket of those that a purge keeps', async () => {
  const [frames = []] = await film('purge', [STAGES.desktop], 20)
  const clearances = frames.flatMap((marks) => {
    const shapes = marks.filter((mark) => mark.kind === 'shape')
    const top = shapes.find(({ id }) => id === 'wal:bracket')?.d.split(' ')[1] ?? '0'
    return listDrawnItems(marks)
      .filter(
        ({ kind, id }) =>
          kind === 'wal-segment' && shapes.some((one) => one.id.startsWith(id) && one.dash.length > 0),
      )
      .map(({ box }) => Number.parseFloat(top) - box.y - box.height)
  })
  expect(clearances).not.toEqual([])
  expect(Math.min(...clearances)).toBeGreaterThanOrEqual(0)
})

test.each(['revision-history', 'compaction'] as const)(
  'in the %s demo, no revision moves or leaves when a new one arrives',
  async (id) => {
    for (const frames of await film(id)) {
      const places = frames
        .filter((marks) => !marks.some(({ id }) => id === 'line:compact:shade'))
        .map((marks) =>
          listDrawnItems(marks).flatMap(({ kind, text, box }) =>
            kind === 'revision' ? `${text} at ${Math.round(box.x)}` : [],
          ),
        )
      expect(places.at(-1)).toEqual(expect.arrayContaining(places.flat()))
      expect(places.at(-1)!.length).toBeGreaterThanOrEqual(places[0]!.length + 3)
    }
  },
)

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

test('a recovery rests on the empty memory, and then takes its time to carry the entries out of the WAL', async () => {
  const [frames = []] = await film('crash-recovery', [STAGES.desktop])
  const measureMs = (isShown: (marks: readonly Mark[]) => boolean): number =>
    STEP_MS * frames.filter(isShown).length
  expect(measureMs((marks) => textsOf(marks, /^memory:empty$/).length > 0)).toBeGreaterThan(2500)
  expect(measureMs((marks) => textsOf(marks, /^wal:replay/).length > 0)).toBeGreaterThan(2000)
})

test('a sole member’s entry reaches the disk before it is drawn as committed', async () => {
  const [frames = []] = await film('crash-recovery', [STAGES.desktop], 100, 'members=1')
  const lastSyncing = frames.findLastIndex((marks) => textsOf(marks, /^wal:fsync/).length > 0)
  const card = listDrawnItems(frames[lastSyncing]!).findLast(({ kind }) => kind === 'entry')!
  const firstFilling = frames.findIndex((marks) => marks.some(({ id }) => id === `${card.id}:fill`))
  expect(firstFilling).toBeGreaterThan(lastSyncing)
})

test('after a snapshot, a recovery shows only the entries that a restart replays', async () => {
  const [frames = []] = await film('crash-recovery', [STAGES.desktop], STEP_MS, 'snapshotCount=16')
  const listCards = (kind: string) =>
    listDrawnItems(frames.at(-1)!).flatMap((item) =>
      item.kind === kind && item.box.width > 90 ? item.text : [],
    )
  expect(listCards('entry')).toEqual(['18', '19', '20'])
  expect(listCards('wal-record')).toEqual(listCards('entry'))
})

test('a recovery has at most three labels, and one large entry that returns from the WAL to memory', async () => {
  for (const frames of await film('crash-recovery')) {
    const labels = frames.map((marks) => textsOf(marks, /^(memory|disk|index|db|apply|log|wal):[a-z]/))
    expect(Math.max(...labels.map(({ length }) => length))).toBe(3)
    const places = frames.map((marks) => {
      const line = marks.find(({ id }) => id === 'memory:name')?.y ?? 0
      const sides = listDrawnItems(marks)
        .filter(({ entry, box }) => entry?.index === 20 && box.width > 90)
        .map(({ kind, box }) => `${kind} ${box.y + box.height / 2 < line ? 'in memory' : 'on disk'}`)
      return sides.join(', ')
    })
    expect(places.filter((place, i) => place !== places[i - 1]).slice(-4)).toEqual([
      'wal-record on disk, entry in memory',
      'wal-record on disk',
      'wal-record on disk, entry on disk',
      'wal-record on disk, entry in memory',
    ])
  }
})

test('a follower that has caught up keeps the snapshot that it received, in color', async () => {
  const [frames = []] = await film('catch-up', [STAGES.desktop])
  const blocks = frames.at(-1)!.filter(({ id }) => /^snapshot:n\d$/.test(id))
  expect(blocks.filter(({ fill }) => fill !== 'l1').map(({ id }) => id)).toEqual(['snapshot:n5'])
  expect(textsOf(frames.at(-1)!, /^snapshot:n5:text$/)).toEqual(['Snapshot at 26'])
})

test('no texts overlap in a story that shows the WAL with its snapshot', () => {
  const text = readGuide('en').cards.get('article-snapshot')!.text
  const story = playStoryOrThrow(text.replace('with purge', 'with snapshot'))
  for (const [i, still] of buildStoryStillFrames(story).entries())
    for (const size of SIZES) {
      const emphasis = buildCaptionEmphasis(story.steps[i]!, [])
      const marks = buildStillFrameDrawing(still, 'en', { size, emphasis })
      expect(textsOf(marks, /^wal:db:name$/)).toEqual(['db'])
      expect(findTextProblems(marks, { x: 0, y: 0, ...size })).toEqual([])
    }
})
