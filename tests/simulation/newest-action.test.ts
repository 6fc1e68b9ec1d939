import { mean, quantile, sum } from 'd3'
import { expect, test } from 'vitest'

import {
  ACTIONS,
  type ActionTiming,
  type ImpatientRun,
  playImpatiently,
  timeOnFreshPage,
} from '../support/impatient-play.ts'
import { fuzzSeeds } from '../support/seeds.ts'

/** Checks that older actions do not bury the newest (docs/pacing.md). `TEST_SCALE=15` plays 300 sequences. */

const MAX_DELAY_SECONDS = 2
/** The watching-time table's aim for a request that times out. */
const TIMEOUT_SECONDS = 8

test('after impatient play, the last action shows its outcome about as soon as on a fresh page', async () => {
  const fresh = new Map<string, ActionTiming>()
  for (const action of ACTIONS) fresh.set(action, await timeOnFreshPage(action))
  const runs: (ImpatientRun & { readonly seed: number })[] = []
  for (const seed of fuzzSeeds(20)) runs.push({ seed, ...(await playImpatiently(seed)) })

  const isLate = ({ action, seconds, elections, hasTimedOut }: ImpatientRun): boolean => {
    const usual = fresh.get(action)!
    const electionSeconds = Math.max(0, elections - usual.elections) * fresh.get('crash the leader')!.seconds
    return seconds > usual.seconds + electionSeconds + (hasTimedOut ? TIMEOUT_SECONDS : 0) + MAX_DELAY_SECONDS
  }
  const summarize = (some: readonly ImpatientRun[]): string =>
    [
      `${some.filter((run) => !isLate(run)).length} of ${some.length} in time`,
      ...[0.5, 0.95, 1].map(
        (p) => `p${100 * p} ${quantile(some, p, ({ seconds }) => seconds)?.toFixed(1)} s`,
      ),
      `caption ${toPercent(measureCaptionShare(some))}`,
      `blank ${toPercent(mean(some, ({ blankShare }) => blankShare) ?? 0)}`,
    ].join(', ')
  const late = runs
    .filter(isLate)
    .map(
      ({ seed, earlier, action, seconds }) =>
        `seed ${seed}: ${[...earlier, action].join(', ')}: ${seconds} s`,
    )
  const cut = runs.flatMap(({ seed, cutShort }) => cutShort.map((text) => `seed ${seed}, cut short: ${text}`))
  const rows = ACTIONS.map(
    (action) =>
      `${action} (${fresh.get(action)?.seconds} s): ${summarize(runs.filter((run) => run.action === action))}`,
  )
  console.log(
    [...rows, `all: ${summarize(runs)}, ${cut.length} captions cut short`, ...late, ...cut].join('\n'),
  )

  expect(runs.flatMap(({ changedCues }) => changedCues)).toEqual([])
  // A few actions have more to show than on a fresh page, such as a snapshot. Two more allow for a small sample.
  expect(late.length).toBeLessThanOrEqual(0.05 * runs.length + 2)
  expect(measureCaptionShare(runs)).toBeGreaterThan(0.8)
  expect(runs.flatMap(({ falseTexts }) => falseTexts)).toEqual([])
  expect(cut).toEqual([])
  expect(runs.filter(({ blankShare }) => blankShare > 0)).toEqual([])
})

test.for([
  ['the writes of a burst are lost one by one', 5194],
  ['an addition is queued behind another', 5002],
  ['a write is forwarded to a leader that is down', 5004],
  ['a new leader follows closely on a lost write', 5031],
  ['a burst is stuck just before an election is won', 5109],
  ['an election follows an impatient action', 5011],
  ['a follower rejects the entries of a leader that has crashed', 5179],
  ['an addition changes the quorum just after a crash', 5204],
  ['an added member starts just after a partition', 5250],
  ['a write without a majority is forwarded to a leader that is down', 771333],
  ['a read waits briefly for a new leader’s first commit', 1065353456],
] as const)('no true caption is cut short when %s', async ([, seed]) => {
  expect((await playImpatiently(seed)).cutShort).toEqual([])
})

test.for([5204, 5250])(
  'no text is false while only the leader has applied an addition: seed %i',
  async (seed) => {
    expect((await playImpatiently(seed)).falseTexts).toEqual([])
  },
)

test('the writes of a burst that are dropped one by one share a cue', async () => {
  const { seconds, cutShort } = await playImpatiently(9030)
  expect(seconds).toBeLessThan(15)
  expect(cutShort).toEqual([])
})

/** Returns the share of all the waiting in which the caption is about the last action. */
function measureCaptionShare(runs: readonly ImpatientRun[]): number {
  return (
    sum(runs, ({ seconds, captionShare }) => seconds * captionShare) / sum(runs, ({ seconds }) => seconds)
  )
}

function toPercent(share: number): string {
  return `${(100 * share).toFixed(1)}%`
}
