import { defaultClusterConfig } from '../../../model/recording/config.ts'
import { encodeRecording } from '../../../model/recording/encode-recording.ts'
import { RECORDING_VERSION, type Recording } from '../../../model/recording/recording.ts'
import { playStoryOrThrow } from '../../../../tests/play-story.ts'
import { forEachInputDevice } from '../../../../e2e/user-actions.ts'
import { expect, test } from '../../../../e2e/site.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/** A recording in which n5 is partitioned from the other members for three seconds. */
const PARTITIONED_RUN: Recording = {
  version: RECORDING_VERSION,
  seed: 7,
  config: { ...defaultClusterConfig(5), release: '3.7.1', preVote: false },
  inputs: [
    {
      pos: { at: 2_500_000, seq: 0 },
      input: { kind: 'partition', groups: [['n5'], ['n1', 'n2', 'n3', 'n4']] },
    },
    { pos: { at: 5_500_000, seq: 0 }, input: { kind: 'heal' } },
  ],
}

const leaderInTerm = (term: string): RegExp => new RegExp(`, leader, term ${term},`)

forEachInputDevice(1, ({ press, choose, pick }) => {
  test('replaying a run with pre-vote shows where the runs diverge, and the second run can be kept', async ({
    page,
    site,
  }) => {
    await page.goto(`${site}#v=1&t=12s&play=0&r=${encodeRecording(PARTITIONED_RUN)}`)
    await press(page.getByRole('button', { name: 'More', exact: true }))
    await pick(page.getByRole('menuitem', { name: 'Compare' }))
    const a = page.getByRole('region', { name: 'A: pre-vote off' })
    const b = page.getByRole('region', { name: 'B: pre-vote on' })
    await expect(a.getByRole('button', { name: leaderInTerm('[3-9]') })).toBeVisible()
    await expect(b.getByRole('button', { name: leaderInTerm('2') })).toBeVisible()
    await expect(page.getByText('n5 campaigns in term 3')).toBeVisible()

    await press(page.getByRole('button', { name: 'Go to the divergence' }))
    for (const side of [a, b])
      await expect(side.getByRole('button', { name: leaderInTerm('2') })).toBeVisible()
    await expect(a.getByRole('button', { name: /^n5, candidate, term 3/ })).toBeVisible()

    await choose(page.getByRole('radio', { name: 'CheckQuorum off' }))
    await expect(page.getByRole('region', { name: 'B: CheckQuorum off' })).toBeVisible()
    await choose(page.getByRole('radio', { name: 'pre-vote on' }))
    await expect(b).toBeVisible()
    // The statistics arrive late, and must not move the button.
    const keep = page.getByRole('button', { name: 'Keep B' })
    const choice = page.getByRole('radio', { name: 'pre-vote on' })
    expect((await keep.boundingBox())!.y).toBeLessThan((await choice.boundingBox())!.y)
    await press(keep)
    await expect(b).toHaveCount(0)
    await expect(page.getByRole('button', { name: leaderInTerm('2') })).toBeVisible()
    await expect(page.getByRole('button', { name: /^n5, candidate/ })).toHaveCount(0)
  })
})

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
    await expect(page.getByText('This is where the disabled rule first matters')).toBeVisible()
    await press(page.getByRole('button', { name: 'Dismiss' }))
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
