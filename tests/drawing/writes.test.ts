import { expect, test } from 'vitest'

import { buildCaptionEmphasis } from '../../src/renderer/caption-emphasis.ts'
import { boxCenter } from '../../src/renderer/graphics/geometry.ts'
import { listDrawnItems, type Mark } from '../../src/renderer/graphics/mark.ts'
import { buildStillFrameDrawing } from '../../src/renderer/still-drawing.ts'
import { buildStoryStillFrames } from '../../src/worker/story/stills.ts'
import { playStoryOrThrow } from '../support/play-story.ts'

const START = `set members=3
set preVote=false
campaign n1
wait until healthy
etcdctl put tea cold
wait until everybody has tea=cold`

/** Plays `lines` on a cluster that has tea=cold, and draws the result as a list of writes. `laterMicros` is the age of the last instant's transitions. */
function drawWrites(lines: string, { width = 688, laterMicros = 0 } = {}): readonly Mark[] {
  const story = playStoryOrThrow(
    `# Writes\n\n\`\`\`lab\n${START}\n${lines}\nlayers log\nshow writes\n\`\`\`\n\nSo it is.\n`,
  )
  const still = buildStoryStillFrames(story)[0]!
  const emphasis = buildCaptionEmphasis(story.steps[0]!, [])
  return buildStillFrameDrawing(still, 'en', {
    size: { width, height: 320 },
    emphasis,
    events: still.events?.map((event) => ({ ...event, at: event.at - laterMicros })) ?? [],
    isStill: laterMicros === 0,
  })
}

const listTexts = (marks: readonly Mark[]) => marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : []))
const listCells = (marks: readonly Mark[], name: string) =>
  listDrawnItems(marks).filter(({ kind, member }) => kind === 'entry' && member === name)

test('only what clients asked for has a cell, and no index is shown', () => {
  const marks = drawWrites('etcdctl member add n4 --peer-urls=http://10.0.0.4:2380\nwait 50ms')
  expect(listTexts(marks)).toEqual(expect.arrayContaining(['tea=cold', 'add n4']))
  expect(listTexts(marks).filter((text) => /^\d+$/.test(text))).toEqual([])
  expect(['n1', 'n2', 'n3', 'n4'].map((name) => listCells(marks, name).length)).toEqual([2, 2, 2, 0])
})

const TWO_LEADERS = `partition n1 | n2 n3
as c2 etcdctl put tea iced --endpoints=127.0.0.1:2379 &
long-timers
wait 1s
campaign n3
wait until n3 leads
etcdctl put tea hot --endpoints=127.0.0.1:32379`

test('conflicting writes share a column, and have the colors of their terms', () => {
  const marks = drawWrites(TWO_LEADERS)
  const [iced, hot] = ['n1', 'n3'].map((name) => listCells(marks, name)[1]!)
  expect([iced!.text, hot!.text]).toEqual(['10 tea=iced', '11 tea=hot'])
  expect(iced!.box.x).toBe(hot!.box.x)
  expect(new Set(marks.flatMap(({ fill }) => /^[tf](\d)$/.exec(fill ?? '')?.[1] ?? [])).size).toBe(2)
})

test('a truncated write is struck out in the column of the write that replaces it', () => {
  const marks = drawWrites(`${TWO_LEADERS}\nheal\nwait until n1 has tea=hot in the log`, {
    laterMicros: 5000,
  })
  const strike = marks.find(({ id }) => id.endsWith(':strike'))
  expect(strike?.x).toBeCloseTo(boxCenter(listCells(marks, 'n3')[1]!.box).x)
})

test('acknowledgments are counted', () => {
  const lines = 'crash n2\netcdctl put tea hot\nwait until n1 has tea=hot committed'
  expect(listTexts(drawWrites(lines))).toContain('2 of 3')
})

test('with two leaders, the count says whose it is', () => {
  expect(listTexts(drawWrites(TWO_LEADERS))).toEqual(expect.arrayContaining(['1 of 3', 'acks at n1']))
})

test('a rejected vote is explained without indexes', () => {
  const lines = `crash n2
etcdctl put tea hot
wait 50ms
crash n1
restart n2
long-timers
wait 1s
campaign n2
wait until n3 refuses an older log`
  expect(listTexts(drawWrites(lines)).filter((text) => !/^(n\d|tea=\w+|term \d|down)$/.test(text))).toEqual([
    'missing',
    'n3 · No vote: n2’s log is behind mine',
  ])
})

test('on a phone, the newest writes stay on the stage', () => {
  const lines = Array.from({ length: 9 }, (_, i) => `etcdctl put tea ${i}`).join('\n')
  const cells = listCells(drawWrites(lines, { width: 390 }), 'n1')
  expect(cells.map(({ text }) => text?.at(-1)).join('')).toBe('45678')
  expect(cells.every(({ box }) => box.x > 70 && box.x + box.width < 390)).toBe(true)
})

/** Draws n1 after three writes, and returns the indexes of its WAL's entries and all texts. */
function drawBareStorage(show: string, width: number, segmentBytes: number) {
  const lines = `set walSegmentBytes=${segmentBytes}\n${START}\netcdctl put tea warm\netcdctl put tea hot\nwait 1ms`
  const story = playStoryOrThrow(
    `# Bare\n\n\`\`\`lab\n${lines}\nlayers replicas\nshow ${show}\n\`\`\`\n\nSo it is.\n`,
  )
  const marks = buildStillFrameDrawing(buildStoryStillFrames(story)[0]!, 'en', {
    size: { width, height: 380 },
    emphasis: buildCaptionEmphasis(story.steps[0]!, []),
  })
  const records = listDrawnItems(marks).filter(({ kind }) => kind === 'wal-record')
  return { indexes: records.map(({ entry }) => entry?.index), texts: listTexts(marks) }
}

test.each([688, 358])('a bare WAL labels each write, and folds etcd’s own entries at %i px', (width) => {
  const { indexes, texts } = drawBareStorage('wal n1', width, 1100)
  expect(indexes).toEqual([9, 10, 11])
  expect(texts).toEqual(expect.arrayContaining(['cold', 'warm', 'hot', 'setup']))
})

test('a bare overview folds the entries before the first write, and says which row a crash would lose', () => {
  const { indexes, texts } = drawBareStorage('inside n1', 688, 4096)
  expect(indexes).toEqual([9, 10, 11])
  expect(texts).not.toContain('8')
  expect(texts).toContain('not flushed yet')
})
