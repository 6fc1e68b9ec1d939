/** Stories that earlier releases shipped, wrote or played. `expected.json` has what that release showed for each. */
import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'

import { proseToTextParts } from '../../src/i18n/prose-parts.ts'
import { partsToPlainText } from '../../src/i18n/text-part.ts'
import { playStory } from '../../src/sim/story/play-story.ts'
import { decodeStoryFromUrl } from '../../src/story/guide/guide.ts'
import { formatStoryError } from '../../src/story/page/page.ts'
import { allStoryCaptions } from '../../src/story/story.ts'
import { parseUrlHash } from '../../src/web/session/url/parse-url.ts'
import { lab, page, playground } from '../support/story-text.ts'

/** Plays and verifies a story, and returns its steps, captions, checks and commands. */
function describeStory(text: string): object {
  const played = playStory(text, { seed: 1, verify: true })
  if (!played.ok) throw new Error(formatStoryError(played.error))
  const { steps, runs, lang } = played.value
  return {
    steps: steps.length,
    captions: allStoryCaptions(played.value).map(({ line, headline, note, more, values, checks }) => ({
      line,
      text: [headline, note ?? [], ...more]
        .map((prose) => partsToPlainText(proseToTextParts(prose, values, lang)))
        .join(' ')
        .trim(),
      checks,
    })),
    commands: runs.map(({ lines }) => lines.map(({ line, text }) => `${line}: ${text}`)),
  }
}

describe.each(['a3395b0f', '41987584d', '7fc877c15'])('the stories of %s', (commit) => {
  const folder = new URL(`../fixtures/released/${commit}/stories/`, import.meta.url)
  const read = (file: string): string => readFileSync(new URL(file, folder), 'utf8')
  const expected = JSON.parse(read('expected.json')) as Record<string, object>

  test.each(readdirSync(folder).filter((file) => file.endsWith('.md')))('%s shows what it did', (file) => {
    expect(describeStory(read(file))).toEqual(expected[file])
  })

  test('the link to a pasted story has its whole text', () => {
    const { story } = parseUrlHash(read('pasted-story.link').trim()).state
    expect(decodeStoryFromUrl({ kind: 'story', id: story ?? '' })).toMatchObject({
      value: { text: read('copy-as-story.md') },
    })
  })
})

test('the inputs of a plain story land where 41987584d put them', () => {
  const steps = [
    ['crash n1'],
    ['write 10'],
    ['restart n1'],
    ['etcdctl get tea'],
    ['etcdctl compaction 10'],
    ['stop n2'],
    ['crash n3', 'wait until somebody leads'],
    ['campaign n5'],
    ['restart n3'],
  ]
  const text = page(
    playground('etcdctl put tea hot'),
    'Text.',
    ...steps.flatMap((lines) => [lab(...lines), 'Text.']),
  )
  const played = playStory(text, { seed: 1 })
  if (!played.ok) throw new Error(formatStoryError(played.error))
  const { inputs } = played.value.runs[0]!.recording
  expect(played.value.steps.map(({ pos }) => inputs.findLast((one) => one.pos.at < pos.at)?.pos.at)).toEqual([
    5_500_200, 5_700_853, 6_440_853, 6_700_853, 7_000_853, 7_200_853, 7_400_853, 7_500_853, 8_740_899,
    8_840_899,
  ])
  expect(played.value.steps.at(-1)?.pos.at).toBe(9_140_699)
})
