import { expect, test } from 'vitest'

import { decodeSessionRecording, findRecordingName } from '../../../../story/recorded-session.ts'
import { readSession } from '../../../../node/read-guide.ts'
import { playStoryOrThrow } from '../../../../../tests/support/play-story.ts'

const NAME = 'kubernetes-apply'

function page(lines: string, recording = NAME): string {
  return `---\nrecording: ${recording}\n---\n# Title\n\n\`\`\`lab\n${lines}\n\`\`\`\n\nA caption.\n`
}

test('a story stops at the start or the end of a command, and keeps the whole recording', () => {
  const session = readSession(NAME)!
  const [first, , again] = session.commands
  const stopOf = (lines: string): number => playStoryOrThrow(page(lines)).steps[0]!.pos.at
  expect(stopOf('replay kubectl apply &')).toBe(first!.from)
  expect(stopOf('replay kubectl apply\nwait 5ms')).toBe(first!.to + 5000)
  const story = playStoryOrThrow(page('replay kubectl apply\nreplay kubectl apply'))
  expect(story.steps[0]!.pos.at).toBe(again!.to)
  expect(story.runs[0]!.recording).toEqual(decodeSessionRecording(session))
})

test.for([
  [page('crash n1'), 'a recorded run cannot be changed'],
  [page('set members=5'), 'a recorded run cannot be changed'],
  [page('at 1s crash n1'), 'a recorded run cannot be changed'],
  [page('goal n1 leads'), 'a recorded run cannot be an exercise'],
  [page('replay helm'), 'no further command of the recording starts with "helm"'],
  [page('show bytes n1 hunter2\nwait 1s'), 'the WAL of n1 does not contain "hunter2"'],
  [page('wait 1s', '../../package'), 'there is no recording "../../package"'],
  ['# Title\n\n```lab\nreplay kubectl\n```\n\nA caption.', '"replay" needs a recording'],
] as const)('a mistake gets one sentence: %#', ([text, sentence]) => {
  expect(() => playStoryOrThrow(text)).toThrow(sentence)
})

test('a prefix with too many keys has no value, so that a stranger’s story cannot scan them at every step', () => {
  const story = (count: number): string => {
    const puts = Array.from({ length: count }, (_, i) => `etcdctl put /a/${i} v`).join('\n')
    return `# Title\n\n\`\`\`lab\nwait until everybody is up\n${puts}\n\`\`\`\n\n{keys under /a/} keys.\n`
  }
  expect(playStoryOrThrow(story(128)).steps[0]!.values['keys under /a/']).toMatchObject({ count: 128 })
  expect(() => playStoryOrThrow(story(129))).toThrow('has no value')
})

test('only the front matter names a recording', () => {
  expect(findRecordingName(page('wait 1s'))).toBe(NAME)
  expect(findRecordingName(`# Title\n\nrecording: ${NAME}\n`)).toBeNull()
})
