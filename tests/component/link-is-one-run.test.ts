import { expect, test } from 'vitest'

import { Rng } from '../../src/base/rng.ts'
import { createPlaygroundRecording, DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import { encodeRecording } from '../../src/model/recording/recording-link.ts'
import { compressTextForUrl } from '../../src/model/recording/text-link.ts'
import { main } from '../../src/node/cli/main.ts'
import type { RunReport } from '../../src/node/cli/run-report.ts'
import { openPage } from '../support/page/open-page.ts'
import { fuzzSeeds } from '../support/seeds.ts'

const STORY = compressTextForUrl(`# Sizes

~~~lab
slider members 1 [3] 5: Members: $members
set members=$members
wait until everybody is up
etcdctl put tea hot
~~~

Tea is hot.

- What if n1 crashes?

  ~~~lab
  crash n1
  wait 2s
  ~~~

  It is down.
`)

/** Returns the hash of a URL with random values for the keys that choose a run. */
function createRandomHash(seed: number): string {
  const rng = Rng.fromSeed(seed)
  const pick = (...values: readonly string[]): string => values[rng.below(values.length)] ?? ''
  const sometimes = (every: number, key: () => string): readonly string[] =>
    rng.below(every) === 0 ? [key()] : []
  const settings = [
    () => `set.workload=${pick('0', '0', '2')}`,
    () => `set.latencyMs=${1 + rng.below(80)}`,
    () => `set.${pick('electionMs', 'election-timeout')}=${pick('600', '2000')}`,
    () => `set.members=${pick('2', 'a,b,c')}`,
    () =>
      pick(
        'set.preVote=false',
        'set.paper=true',
        'set.snapshotCount=5',
        'set.rulesOff=no-op',
        'set.release=3.5',
      ),
  ]
  const recording = () => encodeRecording(createPlaygroundRecording(rng.below(99), DEFAULT_RECORDING.config))
  const time = sometimes(2, () => `t=${rng.below(5500)}ms${pick('', '+0', '+2')}`)
  const story = () =>
    pick(
      `scene=majority-overlap&step=${1 + rng.below(2)}`,
      `lesson=heartbeats&step=${1 + rng.below(3)}`,
      `playlist=two-replicas,majority-overlap&step=${1 + rng.below(2)}`,
      'exercise=pre-vote',
      `demo=election&step=${1 + rng.below(2)}`,
      `story=${STORY}&option=${1 + rng.below(3)}${time.length === 0 ? pick('', '&answer=1') : ''}`,
    )
  return [
    'v=1',
    ...sometimes(2, () => `seed=${rng.below(1000)}`),
    ...sometimes(2, () => `members=${pick('1', '3', '4', 'cp-1,cp-2,cp-3')}`),
    ...sometimes(4, () => `release=${pick('3.4', '3.5.2', '3.6')}`),
    ...sometimes(3, () => `${pick('set.workload=0&', '')}history=1`),
    ...settings.flatMap((setting) => sometimes(6, setting)),
    ...time,
    ...sometimes(6, () => `r=${recording()}`),
    ...sometimes(4, story),
    ...sometimes(8, () => `embed=stage${pick('', '&playground=cluster', '&playground=wal')}`),
    ...sometimes(6, () => pick('lang=zh', 'view=logs', 'played=9s')),
  ].join('&')
}

test.each([
  'v=1',
  'v=1&t=5.500s+0',
  'v=1&members=3&set.workload=0&history=1',
  'members=cp-1,cp-2,cp-3&t=5.5s',
  'embed=stage&playground=revisions',
  'scene=majority-overlap&step=2&seed=7',
  `story=${STORY}&option=3&answer=1`,
  'exercise=n3-leads&version=1',
  // With reduced motion, a step has only its end.
  'demo=election&step=2&t=6.56s&motion=full',
  `story=${STORY}&option=3&answer=1&t=2.864s&motion=full`,
  ...fuzzSeeds(16).map(createRandomHash),
])('`run` and the page reach the same hash for #%s', async (hash) => {
  let [printed, errors] = ['', '']
  await main(['run', `#${hash}`, '--json'], {
    out: (text) => (printed += text),
    err: (text) => (errors += text),
  })
  expect(printed, errors).not.toBe('')
  const report = JSON.parse(printed) as RunReport
  const page = await openPage(`#${hash}&play=0`, { reducedMotion: true })
  await page.runFor(500)
  // A new run opens at its start and plays on. So does `run`, for five seconds.
  if (page.api.state().at.startsWith('0.000s') && !hash.includes('&t='))
    await page.call((api) => api.seek(report.at))
  expect(page.api.traceHash(), `the page is at ${page.api.state().at}, and run at ${report.at}`).toBe(
    report.traceHash,
  )
})
