/** Finds what a caption's facts contradict on the page and in the run. It runs none of the code that chose them. */
import type { TraceEvent } from '../../../src/model/events/trace.ts'
import { isNetworkLinkUp } from '../../../src/model/frames/reachability.ts'
import { isRemovedMember, findLossTime } from '../../../src/model/frames/world.ts'
import type { CaptionFacts } from '../../../src/web/ui/captions/frame-caption.ts'
import { listCommandContradictions } from './command-claims.ts'
import type { ConsoleRun } from './console-play.ts'
import { listFalseEffects } from './effect-claims.ts'
import { drawAllLabels, listFalseLabels, readCard } from './stage-claims.ts'
import { isCaptionTrue } from './facts.ts'
import { areVerdictsTrue } from './request-facts.ts'
import type { PageSample } from './random-play.tsx'

const NO_QUORUM = /^No quorum/
const UNLED = /^(?:No leader|Leader cut off|Electing)/
const LED = /^(?:Split|Learner cut off|\d)/

/** The pill's text in each state that a caption can give. */
const PILLS: Readonly<Record<string, RegExp>> = {
  'no-quorum': NO_QUORUM,
  'too-few': NO_QUORUM,
  apart: NO_QUORUM,
  'outdated-list': NO_QUORUM,
  'no-leader': UNLED,
  'leader-cut-off': UNLED,
  'stuck-leader': UNLED,
  unelectable: UNLED,
  electing: /^Electing/,
  'cut-off': /^(?:Split|Learner cut off)/,
  healthy: /^(\d+) of \1 up/,
}

/** Returns the cluster's state according to a caption, or null if it gives none. */
function readState(facts: CaptionFacts): string | null {
  if (facts.kind === 'condition') return facts.condition.state
  if (facts.kind !== 'milestone') return facts.kind === 'hint' ? 'healthy' : null
  const { event, summary, isTitle } = facts
  if (summary?.kind === 'consequence') return summary.state
  const needsLeader =
    event.kind === 'committed' ? event.leads : event.kind === 'election' && event.result === 'won'
  return needsLeader && !isTitle ? 'led' : null
}

/** The facts that each link's label requires of the caption above it. */
const LINKS: readonly (readonly [
  label: RegExp,
  fits: (facts: CaptionFacts, event: TraceEvent | null) => boolean,
])[] = [
  [
    /WAL rotation|in the WAL/,
    (facts, event) =>
      event?.kind === 'client-done'
        ? event.status === 'ok'
        : ['wal-cut', 'snapshot-saved'].includes(event?.kind ?? '') ||
          (facts.kind === 'hint' && facts.view === 'wal'),
  ],
  [
    /and retry$|^Remove/,
    (facts, event) =>
      event === null ? readState(facts) === 'down' : 'what' in event && event.what.verb === 'member-add',
  ],
]

const CHECKS: Readonly<Record<string, (sample: PageSample) => boolean>> = {
  'the world': isCaptionTrue,
  'the history of the requests': areVerdictsTrue,
  'the count in the pill': ({ caption: { facts }, pill }) => {
    const [counted = 0, voters, quorum = 0] = readPill(pill)
    if (facts.kind === 'condition' && 'unaware' in facts.condition)
      return facts.condition.voters === voters && facts.condition.quorum === quorum
    const summary = facts.kind === 'milestone' ? facts.summary : undefined
    const spare =
      summary?.kind === 'consequence' && summary.state === 'led' ? summary.tolerance?.count : undefined
    // With a link cut, another member may reach more voters than the leader does.
    return spare === undefined || pill.startsWith('Split') || counted - quorum >= spare
  },
  'the first index, 1': ({ caption }) => !/\bentry 0\b/.test(caption.text),
  'the pill': ({ caption: { facts }, pill }) => {
    const state = readState(facts)
    return state === null || (PILLS[state] ?? LED).test(pill)
  },
  'the view': ({ caption: { facts }, view }) => facts.kind !== 'hint' || facts.view === view,
  'its links': ({ caption, links }) =>
    LINKS.every(
      ([label, fits]) => !links.some((one) => label.test(one)) || fits(caption.facts, caption.event),
    ),
  'a stuck request': (sample) =>
    ['queued', 'milestone', 'request', 'underWay'].includes(sample.caption.facts.kind) ||
    !hasStuckRequest(sample),
}

/** Returns what the caption disagrees with. */
export function listContradictions(sample: PageSample): readonly string[] {
  return Object.keys(CHECKS).filter((name) => !CHECKS[name]!(sample))
}

/** Returns the voters that the pill counts, all voters, and the quorum. */
function readPill(pill: string): readonly number[] {
  return /(\d+) of (\d+) [a-z ]+, (\d+) needed/.exec(pill)!.slice(1).map(Number)
}

/** Returns the numbers on the stage that contradict the run or the pill. */
export function listFalseNumbers({ world, events, at, pill }: PageSample): readonly string[] {
  const marks = drawAllLabels(world, { events, at })
  const [, voters = 0, quorum] = readPill(pill)
  const card = marks.find(({ id }) => id === 'seats')?.item?.text
  // A member that is gone, and the ghost of one that was refused, only fade out.
  const drawn = marks.filter(
    ({ item }) =>
      item?.kind === 'member' &&
      item.text?.endsWith('not added') !== true &&
      !world.members.some((one) => one.name === item.member && one.status === 'down' && isRemovedMember(one)),
  ).length
  const agrees =
    card === undefined ||
    (readCard(card).join() === `${voters},${quorum}` &&
      card.includes('no majority') === pill.startsWith('No quorum'))
  return [
    ...listFalseLabels(marks, world),
    ...(agrees ? [] : [`the card says “${card}”`]),
    ...(drawn > voters && !pill.includes('voter') ? [`${drawn} members are drawn`] : []),
  ]
}

/** Returns whether the reader has waited a second for a request that needs a majority, at a member that no message reaches. */
function hasStuckRequest({ world: { clients, members, links }, at }: PageSample): boolean {
  const isAlone = (to: string): boolean =>
    members.every(({ name, status, voterSets }) =>
      name === to
        ? voterSets.some(({ quorum }) => quorum > 1)
        : status !== 'running' || !isNetworkLinkUp(links, name, to),
    )
  return clients[0]!.requests.some(
    ({ isForeground, state, what, to, sentAt, status }) =>
      isForeground &&
      findLossTime({ status }) === null &&
      state === 'waiting' &&
      at - sentAt > 1_000_000 &&
      (what.verb === 'put' || (what.verb === 'get' && !what.serializable)) &&
      isAlone(to),
  )
}

/** Returns all that is wrong in a run of the console: one example of each kind of contradiction. */
export function findRunContradictions(run: ConsoleRun): Readonly<Record<string, string>> {
  const onPage = run.samples.flatMap((sample) =>
    listContradictions(sample).map((other): readonly [string, string] => [
      `“${sample.caption.text.replace(/\w*\d\w*/g, '_').split('.')[0]}” contradicts ${other}`,
      `“${sample.caption.text}” at ${sample.at} (${sample.pill})`,
    ]),
  )
  return Object.fromEntries([...onPage, ...listCommandContradictions(run), ...listFalseEffects(run)])
}
