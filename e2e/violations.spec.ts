import { encodeRecording } from '../src/model/recording/recording-link.ts'
import type { Recording } from '../src/model/recording/recording.ts'
import { playStoryOrThrow } from '../tests/support/play-story.ts'
import { forEachInputDevice } from './user-actions.ts'
import { expect, test } from './site.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

forEachInputDevice(2, ({ press }) => {
  test('Figure 8 with its safety rule off: the invariant violation is shown, explained and rewound to its cause', async ({
    page,
    site,
  }) => {
    await page.goto(`${site}#v=1&t=3.4s&speed=1&play=1&r=${encodeRecording(figure8())}`)
    const narration = page.getByRole('region', { name: 'Narration' }).first()
    await expect(narration).toContainText('Invariant violated')
    await expect(narration).toContainText('n3 leads term 5 without entry 9 of term 2, which was committed')
    await press(narration.getByRole('button', { name: 'Rewind to the cause' }))
    const notice = page.getByText('This is where the disabled rule first matters')
    await expect(notice).toBeVisible()
    // It closes by itself, so a click on Dismiss could come too late.
    await expect(notice).toBeHidden()
    await expect(narration).not.toContainText('Invariant violated')
    await press(narration.getByRole('button', { name: /^Why/ }))
    await expect(page.getByRole('article', { name: 'Why is entry 9 committed?' })).toBeVisible()
  })
})

/**
 * Builds the run from Figure 8 of the Raft paper, in which a leader wrongly commits an entry of an earlier term by
 * counting replicas.
 */
function figure8(): Recording {
  const [run] = playStoryOrThrow(`# Figure 8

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
