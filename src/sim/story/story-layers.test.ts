import { expect, test } from 'vitest'

import { playStoryOrThrow } from '../../../tests/support/play-story.ts'
import { LAYER_PRESETS } from '../../model/frames/layers.ts'
import { allStoryCaptions } from '../../story/story.ts'
import { playStory } from './play-story.ts'
import { lab, page } from '../../../tests/support/story-text.ts'

const STORY = page(
  lab('wait 1ms'),
  'Everything.',
  lab('layers replicas', 'explain list'),
  'Few layers.',
  '- And a timer?',
  `${lab('layers heartbeats')}\n\nWith timers.`.replaceAll(/^/gm, '  '),
  lab('wait 1ms'),
  'Still few layers.',
  lab('layers all', 'explain term'),
  'Everything again.',
)

test('`layers` applies until the next one or the end of its answer, and `explain` to one step', () => {
  expect(allStoryCaptions(playStoryOrThrow(STORY)).map(({ layers, explains }) => [layers, explains])).toEqual(
    [
      [null, null],
      [LAYER_PRESETS.replicas, 'list'],
      [LAYER_PRESETS.heartbeats, null],
      [LAYER_PRESETS.replicas, null],
      [null, 'term'],
    ],
  )
})

test('`layers` and `explain` do not change the recording', () => {
  const recordingOf = (text: string) => playStoryOrThrow(text).runs[0]?.recording
  expect(recordingOf(STORY)).toEqual(recordingOf(STORY.replaceAll(/(layers|explain) \w.*/g, 'show logs')))
})

test('an exercise lists its request buttons', () => {
  const text = page(
    lab('layers leader', 'button put a 1', 'button get a', 'button Stop it: crash n2', 'goal n1 leads'),
    'Elect n1.',
  )
  expect(playStoryOrThrow(text).task?.buttons).toEqual([
    { verb: 'put', key: 'a', value: '1' },
    { verb: 'get', key: 'a', value: '' },
    { verb: 'run', label: 'Stop it', line: 'crash n2' },
  ])
})

test.each([
  ['layers ring', '"ring" is not a set of layers: choose one of replicas, leader,'],
  ['explain ring', '"ring" cannot be explained: choose one of list, crown,'],
  ['button put a', 'usage: button put city oslo'],
  ['button Stop it: crush n2', 'crush'],
  ['button get a', '"button" belongs to an exercise'],
])('%s is an error', (line, message) => {
  const played = playStory(page(lab(line), 'A caption.'), { seed: 1 })
  expect(played.ok ? '' : played.error.text).toContain(message)
})
