import { defaultConfig } from '../src/model/recording/config.ts'
import { encodeRecording } from '../src/model/recording/encode-recording.ts'
import type { Recording } from '../src/model/recording/recording.ts'
import { played } from '../tests/played.ts'
import { WAYS } from './hands.ts'
import { expect, test } from './site.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/** n5 stands behind a wall for three seconds. */
const WALL: Recording = {
  version: 1,
  seed: 7,
  config: { ...defaultConfig(5), release: '3.7.1', preVote: false },
  inputs: [
    {
      pos: { at: 2_500_000, seq: 0 },
      input: { kind: 'partition', groups: [['n5'], ['n1', 'n2', 'n3', 'n4']] },
    },
    { pos: { at: 5_500_000, seq: 0 }, input: { kind: 'heal' } },
  ],
}

const led = (term: string): RegExp => new RegExp(`, leader, term ${term},`)

for (const { name, use, press, choose } of WAYS)
  test.describe(name, () => {
    test.use(use)

    test('a run is played again with pre-vote, the difference is found, and the second run kept', async ({
      page,
      site,
    }) => {
      await page.goto(`${site}#v=1&t=12s&play=0&r=${encodeRecording(WALL)}`)
      if (name === 'by touch') {
        await press(page.getByRole('button', { name: 'Jump to' }))
        await press(page.getByRole('button', { name: /^Play it again/ }))
      } else await press(page.getByRole('button', { name: 'Compare' }))
      const a = page.getByRole('region', { name: 'A: pre-vote off' })
      const b = page.getByRole('region', { name: 'B: pre-vote on' })
      await expect(a.getByRole('button', { name: led('[3-9]') })).toBeVisible()
      await expect(b.getByRole('button', { name: led('2') })).toBeVisible()
      await expect(page.getByText('n5 stands for term 3')).toBeVisible()

      await press(page.getByRole('button', { name: 'Go to where they part' }))
      for (const half of [a, b]) await expect(half.getByRole('button', { name: led('2') })).toBeVisible()
      await expect(a.getByRole('button', { name: /^n5, candidate, term 3/ })).toBeVisible()

      await choose(page.getByRole('radio', { name: 'check-quorum off' }))
      await expect(page.getByRole('region', { name: 'B: check-quorum off' })).toBeVisible()
      await choose(page.getByRole('radio', { name: 'pre-vote on' }))
      await expect(b).toBeVisible()
      await press(page.getByRole('button', { name: 'Keep B' }))
      await expect(b).toHaveCount(0)
      await expect(page.getByRole('button', { name: led('2') })).toBeVisible()
      await expect(page.getByRole('button', { name: /^n5, candidate/ })).toHaveCount(0)
    })

    test('Figure 8 with its rule off: the broken promise is seen, explained, and rewound to its cause', async ({
      page,
      site,
    }) => {
      await page.goto(`${site}#v=1&t=3.4s&speed=1&play=1&r=${encodeRecording(figure8())}`)
      const words = page.getByRole('region', { name: 'Narration' }).first()
      await expect(words).toContainText('A promise is broken')
      await expect(words).toContainText('n3 leads term 5 without entry 9 of term 2, which was committed')
      await press(words.getByRole('button', { name: 'Rewind to the cause' }))
      await expect(page.getByText('Here the missing rule first makes a difference')).toBeVisible()
      await press(page.getByRole('button', { name: 'Dismiss' }))
      await expect(words).not.toContainText('A promise is broken')
      await press(words.getByRole('button', { name: /^why/ }))
      await expect(page.getByRole('article', { name: 'Why is entry 9 committed?' })).toBeVisible()
    })
  })

/** A leader counts copies of an entry of an earlier term, as nobody may. */
function figure8(): Recording {
  const [run] = played(`# Figure 8

~~~lab
set rulesOff=commit-own-term
set checkQuorum=false
set maxSizePerMsg=1
set latencyMs=100
campaign n1
wait 1s
partition n1 | n2 n3
etcdctl put color red --endpoints=127.0.0.1:2379 &
wait 200ms
campaign n3
wait 450ms
partition n1 n2 | n3
wait 400ms
campaign n1
wait 850ms
partition n1 | n2 n3
wait 400ms
campaign n3
wait 1s
~~~`).runs
  if (run === undefined) throw new Error('a story has a run')
  return run.recording
}
