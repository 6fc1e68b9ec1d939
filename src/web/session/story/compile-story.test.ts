import { sum } from 'd3'
import { assert, expect, test } from 'vitest'

import { playStoryOrThrow, playBuiltInStory } from '../../../../tests/support/play-story.ts'
import { branch, lab, page, plainSteps, playground } from '../../../../tests/support/story-text.ts'
import { readingMs } from '../../../i18n/captions.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'
import { PLAYGROUND_START_POS } from '../../../model/recording/default-recordings.ts'
import { shareAtStop } from '../../../playback/motions.ts'
import { STORY_MOTIONS } from '../../../story/page/motion.ts'
import { timeBeats, timeRest } from '../steps/step-timing.ts'
import type { EmbedSettings } from '../store/app-state.ts'
import { compileStory } from './compile-story.ts'
import { CLOSE_UPS, createView } from '../../../model/view.ts'

const WAIT = lab('wait 10ms')
const QUIZ = page(
  WAIT,
  'Start',
  WAIT,
  'Question',
  branch('[ ] No', 'Wrong'),
  branch('[x] Yes'),
  WAIT,
  'End',
  'Outcome',
  branch('What if?', WAIT, 'If', WAIT, 'Then'),
)

function compile(text: string, clip?: EmbedSettings['clip']) {
  const sequence = compileStory(
    playStoryOrThrow(text),
    clip ? { parts: [], controls: 'play', lock: null, clip } : null,
    false,
  )
  assert(sequence.kind === 'story')
  return sequence.steps
}

test('Back, Next and the choices link the steps, and only a quiz is a question', () => {
  const links = compile(QUIZ).map((step) => [
    partsToPlainText(step.caption),
    step.previous,
    step.next,
    step.choices,
    step.isQuestion,
  ])
  expect(links).toEqual([
    ['Start', null, 1, [], false],
    ['Question', 0, 2, [3, 2], true],
    ['End', 1, null, [5], false],
    ['Wrong', 1, 2, [], false],
    // The right answer has no caption, so nothing leads here.
    ['Question', 1, 2, [], false],
    ['If', 2, 6, [], false],
    ['Then', 5, null, [], false],
  ])
})

test('the first step is a still, and the others play on from the previous one', () => {
  const [start, question, end, , , whatIf] = compile(QUIZ)
  expect(start?.beats).toEqual([])
  expect([question?.from, end?.from, whatIf?.from]).toEqual([start?.to, question?.to, end?.to])
  expect(partsToPlainText(end!.subcaption)).toBe('Outcome')
})

test('an answer shares its question’s dot, and a what-if has dots of its own', () => {
  const steps = compile(QUIZ)
  expect(steps[3]?.track).toEqual({ first: 0, count: 3, slot: 1 })
  expect(steps[6]?.track).toEqual({ first: 5, count: 2, slot: 1 })
})

test('a clip starts on a still, asks no questions, and ends at its last step', () => {
  expect(compile(QUIZ, { first: 1, last: 9 })[1]).toMatchObject({
    beats: [],
    isQuestion: false,
    next: 2,
    track: { first: 1, count: 2, slot: 0 },
  })
  expect(compile(QUIZ, { first: 0, last: 1 })[1]?.next).toBeNull()
})

test('any story can start on the playground, fast-forward, and stop within a motion', () => {
  const [full, rotated] = compile(
    page(
      playground(
        'show wal n3',
        'spotlight',
        'wait 1s',
        'fast-forward',
        'write 3',
        'play through rotation full',
      ),
      'Full',
      lab('play through rotation'),
      'Rotated',
    ),
  )
  expect(full).toMatchObject({
    from: { at: PLAYGROUND_START_POS.at },
    view: { stage: createView('wal', 'n3') },
    isContinuous: true,
  })
  expect(full!.beats[0]?.maxMs).toBeCloseTo(1000, 0)
  expect(rotated).toMatchObject({ from: full!.to })
  expect(rotated!.to.at).toBeGreaterThan(full!.to.at)
  expect(Math.floor(rotated!.to.at)).toBe(Math.floor(full!.to.at))
})

test('playback has every phase that a story can name', () => {
  const stops = Object.values(STORY_MOTIONS).flatMap((motion) =>
    'phases' in motion ? motion.phases.map((phase) => ({ kind: motion.kind, phase, hasEntry: true })) : [],
  )
  // An unknown phase plays the whole motion.
  const unknown = stops.filter((stop) =>
    CLOSE_UPS.every((view) => shareAtStop(view, stop) === shareAtStop(view, { ...stop, phase: null })),
  )
  expect(unknown).toEqual([])
})

test('a `lab again` step plays from the question that it goes back to', () => {
  const { steps } = compileStory(playBuiltInStory('figure-8'), null, false)
  expect(steps[12]?.from).toEqual(steps[7]?.to)
  expect(steps[12]?.beats).not.toEqual([])
})

test.each([
  ['etcdctl put tea hot', 5500],
  ['crash n1; wait 2s; restart n1; wait 2s; crash n2', 7000],
  ['etcdctl defrag --cluster', 7500],
])('the plain step "%s" takes at most %i ms, however slow the automatic speed', (lines, maxMs) => {
  const step = compile(page(...plainSteps('wait 1ms', lines)))[1]!
  expect(sum(timeBeats(step, (at) => at * 1e6)) + timeRest(step, true)).toBeLessThanOrEqual(maxMs)
})

test('a plain step with a long caption lasts just long enough to read it', () => {
  const caption = 'A member crashes. '.repeat(9).trim()
  const step = compile(page(playground('crash n1'), caption))[0]!
  expect(sum(timeBeats(step, (at) => at)) + timeRest(step, true)).toBeCloseTo(readingMs(caption))
})
