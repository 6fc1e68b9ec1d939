import { beforeAll, describe, expect, test } from 'vitest'

import { LANGS } from '../../src/base/lang.ts'
import { PACING_HORIZON_MICROS } from '../../src/model/activities/activity.ts'
import { type Box, overlaps } from '../../src/renderer/graphics/geometry.ts'
import { minCloseUpHeight } from '../../src/renderer/layout/close-up-layout.ts'
import { listDrawnItems, type MarkItem } from '../../src/renderer/graphics/mark.ts'
import { drawCloseUp, findTextProblems, STAGES, TABS } from '../support/close-up-drawing.ts'
import { samplePlayback, type PlaybackSample } from '../support/playback-samples.ts'
import { recordStorageScript } from '../support/storage-script.ts'
import { drawTestStage } from '../support/worlds.ts'
import { rotateColumns } from '../support/scale.ts'
import { createEmphasis } from '../../src/model/frames/emphasis.ts'
import { layoutCloseUp } from '../../src/renderer/layout/close-up-layout.ts'
import { TRAFFIC_RECORDING } from '../support/runs.ts'
import { playBuiltInStory } from '../support/play-story.ts'
import { allStoryCaptions } from '../../src/story/story.ts'
import { compileStory } from '../../src/web/session/story/compile-story.ts'
import { CLOSE_UPS, type CloseUp } from '../../src/model/view.ts'

/** The rules that all close-ups share. Each has a test of its own for what it shows and how it moves. */

/** The kinds of the items that make up each close-up's subject. */
const SUBJECTS: Readonly<Record<CloseUp, readonly MarkItem['kind'][]>> = {
  wal: ['wal-segment'],
  revisions: ['key', 'revision'],
  db: ['db-page', 'line'],
  inside: ['entry', 'wal-segment', 'revision', 'db-row'],
}
/** The WAL is a single row, and so is the db file up to its quota. */
const MIN_SUBJECT_SHARE: Readonly<Record<CloseUp, number>> = {
  wal: 0.35,
  revisions: 0.5,
  db: 0.25,
  inside: 0.5,
}
const LOW_PHONE = { width: 320, height: minCloseUpHeight(TABS, false) }

/** Returns the default run at a few moments: early, after a snapshot, just before a purge, and much later. */
function sampleDefaultRun(focus: CloseUp) {
  return [8, 22, 29.9, 130].map((seconds) => {
    const from = seconds * 1e6
    const [sample] = samplePlayback(TRAFFIC_RECORDING, {
      from,
      to: from + 1000,
      stepMs: 1000,
      inside: 'n3',
      focus,
    })
    return sample!
  })
}

function spanOf(boxes: readonly Box[]): number {
  const extent = (start: 'x' | 'y', size: 'width' | 'height'): number =>
    Math.max(...boxes.map((box) => box[start] + box[size])) - Math.min(...boxes.map((box) => box[start]))
  return extent('x', 'width') * extent('y', 'height')
}

describe.each(CLOSE_UPS)('the %s close-up', (focus) => {
  let moments: readonly PlaybackSample[]
  beforeAll(() => {
    moments = sampleDefaultRun(focus)
  })

  test('takes most of the stage, gives its subject much of that, and keeps all members clear of it', () => {
    for (const sample of moments)
      for (const size of [STAGES.desktop, STAGES.phone]) {
        const items = listDrawnItems(drawCloseUp(sample, focus, { size, isResting: true }))
        const params = { members: ['n3'], groups: null, size, reserved: TABS, canAct: false }
        const { area } = layoutCloseUp({ ...params, member: 'n3', kind: focus }, [[0]]).closeUp.space
        expect((area.width * area.height) / (size.width * size.height), `${size.width} px`).toBeGreaterThan(
          0.55,
        )
        const subject = items.filter(({ kind }) => SUBJECTS[focus].includes(kind)).map(({ box }) => box)
        expect(
          spanOf(subject) / (area.width * area.height),
          `${size.width} px at ${sample.at}`,
        ).toBeGreaterThan(MIN_SUBJECT_SHARE[focus])
        const members = items.filter(({ kind }) => kind === 'member')
        expect(members.map(({ member }) => member)).toEqual(['n1', 'n2', 'n3', 'n4', 'n5'])
        expect(members.filter(({ box }) => subject.some((one) => overlaps(one, box)))).toEqual([])
      }
  })

  test('has no resting text that is under 12 px, cut off or covered', () => {
    const { recording, end } = recordStorageScript()
    const scripted = samplePlayback(recording, { to: end, stepMs: 2500, inside: 'n1', focus })
    const problems = new Set<string>()
    let last: unknown
    for (const [row, sample] of [...moments, ...scripted].entries()) {
      if (sample.storage.at(-1) === last) continue
      last = sample.storage.at(-1)
      for (const [column, size] of [...Object.values(STAGES), LOW_PHONE].entries())
        for (const lang of rotateColumns(row + column, LANGS)) {
          const marks = drawCloseUp(sample, focus, { size, lang, isResting: true })
          for (const problem of findTextProblems(marks, { x: 0, y: 0, ...size }))
            problems.add(`${size.width} px, ${lang}: ${problem}`)
        }
    }
    expect([...problems]).toEqual([])
  })

  test('is reached by a transition in which marks keep distinct IDs and something is always visible', () => {
    const { world, at, viewMs, storage } = moments[1]!
    const viewOf = (shown: CloseUp) => ({
      at,
      viewMs,
      storage,
      inside: { member: 'n3', kind: shown, entry: null, key: null, line: null },
    })
    const others = [{ at, viewMs, storage }, ...CLOSE_UPS.filter((one) => one !== focus).map(viewOf)]
    for (const other of others)
      for (const [from, to] of [
        [other, viewOf(focus)],
        [viewOf(focus), other],
      ])
        for (const share of [0.1, 0.45, 0.5, 0.55, 0.9]) {
          const { marks } = drawTestStage(world, to, { from: drawTestStage(world, from).layout, share })
          expect(new Set(marks.map(({ id }) => id)).size).toBe(marks.length)
          expect(marks.filter(({ opacity }) => opacity > 0.15).length).toBeGreaterThan(10)
        }
  })
})

/** For each step of a demo or its what-if, a text that is fully drawn at its end, and not yet at the previous step's. */
const DEMO_RESULTS: readonly (readonly [string, boolean, readonly (string | null)[]])[] = [
  ['revision-history', false, ['rev 9', 'rev 10', 'rev 11', 'get city --rev=9 · city=bern', null]],
  ['revision-history', true, ['rev 9', '×', 'rev 11', null]],
  ['read-the-past', false, ['get city · city=rome', 'read at 6', 'get city --rev=6 · city=lima', null]],
  ['read-the-past', true, ['get city · city=rome', 'compacted at 8', 'read at 6', null]],
  ['compaction', false, ['bern', 'compacted at 9', null, null]],
  ['compaction', true, ['db file: 57 kB', '11 of 14 pages free', 'db file: 20 kB', null]],
  ['wal-rotation', false, ['17', 'over 390 B', 'new file 3, from entry 20 (hex 14)', '20']],
  ['snapshot', false, ['12', 'taking a snapshot', 'a restart replays 0 entries', 'Snapshot at 13', '14']],
  ['purge', false, ['16', 'the next purge deletes it', 'purging 2 files', '2 files deleted', null]],
]

// A story ends its steps at shares of a hold, which must match the close-ups' phases.
test.each(DEMO_RESULTS)(
  'each step of %s (what-if: %s) ends on its legible result',
  (id, isWhatIf, results) => {
    const story = playBuiltInStory(`demo-${id}`)
    const captions = allStoryCaptions(story)
    const steps = compileStory(story, null, true).steps.map((step, i) => ({
      ...step,
      emphasis: captions[i]?.emphasis ?? null,
    }))
    const own = isWhatIf ? steps.slice(story.steps.length) : steps.slice(0, story.steps.length)
    const drawn = own.map(({ recording, to, view: { stage, storyKey: key = null }, emphasis }) => {
      if (stage?.member == null) throw new Error('not a close-up')
      const { member: inside, kind: focus } = stage
      const [sample] = samplePlayback(recording!, {
        from: to.at,
        // Pacing looks this far ahead. A request that is still open at the end would count as stuck.
        to: to.at + PACING_HORIZON_MICROS,
        stepMs: 1e6,
        inside,
        focus,
      })
      return [STAGES.desktop, STAGES.phone].flatMap((size) => {
        const marks = drawCloseUp(sample!, focus, {
          size,
          key,
          emphasis: createEmphasis(emphasis),
        })
        expect(findTextProblems(marks, { x: 0, y: 0, ...size })).toEqual([])
        return marks.flatMap((mark) =>
          mark.kind === 'text' && mark.opacity > 0.95
            ? mark.text
            : mark.id === 'note'
              ? (mark.item?.text ?? [])
              : [],
        )
      })
    })
    expect(drawn).toHaveLength(results.length)
    for (const [i, text] of results.entries()) {
      if (text === null) continue
      expect(drawn[i]).toContain(text)
      expect(drawn[i - 1] ?? []).not.toContain(text)
    }
  },
)
