/** Finds what a caption contradicts, from its English text alone. It imports nothing from the code that chose it. */
import { isNetworkLinkUp } from '../../../src/model/frames/reachability.ts'
import { isRemovedMember, findLossTime } from '../../../src/model/frames/world.ts'
import { checkClaim } from './claims.ts'
import { listCommandContradictions } from './command-claims.ts'
import type { ConsoleRun } from './console-play.ts'
import { listFalseEffects } from './effect-claims.ts'
import { drawAllLabels, listFalseLabels, readCard } from './stage-claims.ts'
import { STORAGE_CLAIMS } from './storage-claims.ts'
import { areVerdictsTrue } from './verdict-claims.ts'
import type { PageSample } from './random-play.tsx'

/** The captions that only describe a view, and so imply that all is well. */
const HINT =
  /ring around each follower|Each row is a member’s log|Each arrow is a message|logs each write first|appends every entry|stores every change|keeps its data in one file/
const LED = /^(?:Split|Learner cut off|\d)/

/** The pill text that each caption requires. */
const PILLS: readonly (readonly [caption: RegExp, pill: RegExp])[] = [
  [/[Nn]o write can commit|^No majority|but cannot win|still counts \d+ voters/, /^No quorum/],
  [
    /Writes must wait|There is a majority|majority has no leader|so it cannot commit|^No member can win/,
    /^(?:No leader|Leader cut off|Electing)/,
  ],
  [/requesting votes/, /^Electing/],
  [/^The cluster has no leader/, /^No leader/],
  [
    /The rest carry on|Writes still commit|leads term \d+[.,]|leads a majority|is elected leader|commits entr/,
    LED,
  ],
  [/(?:is|are) cut off(?:\. The rest| from the leader)/, /^(?:Split|Learner cut off)/],
  [HINT, /^(\d+) of \1 up/],
]

/** The views that have what a caption points to. */
const VIEWS: readonly (readonly [caption: RegExp, view: PageSample['view']])[] = [
  [/the ring around/, 'cluster'],
  [/Each row is a member’s log/, 'logs'],
  [/Each arrow is a message/, 'sequence'],
]

/** The caption text that each link requires. */
const LINKS: readonly (readonly [link: RegExp, caption: RegExp])[] = [
  [/WAL rotation|in the WAL/, /WAL|write-ahead log|snapshot|succeeded/],
  [/and retry$|^Remove/, /refuses to add|member add|down/],
  [/Follow this write/, /put|del|txn|write|[Ee]ntr|lost the connection/],
]

const CHECKS: Readonly<Record<string, (sample: PageSample) => boolean>> = {
  'the world': (sample) => checkClaim(sample).isTrue,
  'the history of the requests': areVerdictsTrue,
  'the opened member': ({ caption, opened }) =>
    STORAGE_CLAIMS.every(([pattern, holds]) => {
      const match = pattern.exec(caption.text)
      return match === null || opened === undefined || holds(opened, Number(match[1]))
    }),
  'the count in the pill': ({ caption, pill }) => {
    const [counted = 0, voters, quorum = 0] = readPill(pill)
    const spare = /(One|\d+) more crash(?: is|es are) survivable/.exec(caption.text)?.[1]
    const size = /^No majority: .* (\d+) voters.* quorum is (\d+)/.exec(caption.text)
    if (size !== null) return Number(size[1]) === voters && Number(size[2]) === quorum
    // With a link cut, another member may reach more voters than the leader does.
    return spare === undefined || pill.startsWith('Split') || counted - quorum >= (Number(spare) || 1)
  },
  'the first index, 1': ({ caption }) => !/\bentry 0\b/.test(caption.text),
  'the restarted log': ({ caption: { text, event } }) => {
    const [, from, to = from] = /entr\w+ (\d+)(?: to (\d+))? \w+ hollow/.exec(text) ?? []
    return (
      from === undefined ||
      (event?.kind === 'started' && event.commit < Number(from) && Number(to) <= event.last.index)
    )
  },
  'the pill': ({ caption, pill }) =>
    caption.event?.kind === 'violation' ||
    PILLS.every(([says, needs]) => !says.test(caption.text) || needs.test(pill)),
  'the view': ({ caption, view }) =>
    VIEWS.every(([says, needs]) => !says.test(caption.text) || view === needs),
  'its links': ({ caption, links }) =>
    LINKS.every(([link, needs]) => !links.some((one) => link.test(one)) || needs.test(caption.text)),
  'a stuck request': (sample) =>
    sample.caption.text.includes(' is queued.') ||
    !hasStuckRequest(sample) ||
    sample.caption.event !== null ||
    sample.caption.text.startsWith('Your '),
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
