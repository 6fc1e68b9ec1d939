import { describe, expect, test } from 'vitest'

import { listDrawnItems } from '../../src/renderer/graphics/mark.ts'
import { drawStepPoster } from '../../src/renderer/poster/step-poster.ts'
import { buildStoryStillFrames } from '../../src/worker/story/stills.ts'
import { playStoryOrThrow } from '../support/play-story.ts'

const MEMBERS = ['zone-a-1', 'zone-a-2', 'zone-b-1', 'zone-b-2', 'zone-c-1']
/** The stages of a figure in a column of text, on a phone, and in its narrow poster. */
const SIZES = [
  { width: 690, height: 432 },
  { width: 358, height: 490 },
  { width: 320, height: 420 },
]

describe.each(MEMBERS.map((name, i) => [name, MEMBERS.at(i - 1)!]))('with %s and %s cut off', (a, b) => {
  const groups = [[a, b], MEMBERS.filter((name) => name !== a && name !== b)]
  const endpoints = [a, b, groups[1]![0]!]
  const blocks = [
    ` playground\nset members=${MEMBERS.join()}\npartition ${groups.map((side) => side.join(' ')).join(' | ')}`,
    ...['put tea hot  # fails', 'get tea --consistency=s', 'put tea cold'].map(
      (command, i) => `\netcdctl --endpoints=${endpoints[i]!} ${command}`,
    ),
    '\nshow logs\nheal\nwait 200ms',
    '\nshow terms with votedFor\nwait 1ms',
  ]
  const story = playStoryOrThrow(
    `# Title${blocks.map((block) => `\n\n~~~lab${block}\n~~~\n\nText.`).join('')}`,
  )
  const stills = buildStoryStillFrames(story)

  describe.each(SIZES)('at $width px', (size) => {
    const frames = stills.map((still, i) => drawStepPoster(story, story.steps[i]!, still, size).wide)

    test('the label of the wall stays in place', () => {
      const labels = listDrawnItems(frames.slice(0, 4).flat()).filter(({ id }) => id.startsWith('side:'))
      expect(labels.map(({ text, box }) => [text, box])).toEqual(
        Array(4).fill(['no majority', labels[0]?.box]),
      )
    })

    test('each request has a row that names its member', () => {
      for (const [i, member] of endpoints.entries()) {
        const { text } = listDrawnItems(frames[i + 1]!).find(({ kind }) => kind === 'client')!
        expect(text).toContain(`\n→ ${member}\n`)
        expect(text).toMatch(member === b ? /^(get tea --consistency=s|serializable)/ : /^put tea/)
      }
    })

    test('the votedFor column has a whole name', () => {
      const lines = frames
        .at(-1)!
        .flatMap((mark) =>
          mark.kind === 'text' && mark.id.startsWith(`votedFor:${stills.at(-1)!.world.cluster.leader!}`)
            ? mark.text
            : [],
        )
      expect(lines.join('-')).toBe(stills.at(-1)!.world.cluster.leader)
    })

    test('the rows of the Logs view have whole names', () => {
      const texts = frames.at(-2)!.filter((mark) => mark.kind === 'text')
      for (const name of MEMBERS)
        expect(
          texts.flatMap(({ id, text }) => (id.startsWith(`member:${name}:name`) ? text : [])).join('-'),
        ).toBe(name)
    })
  })
})
