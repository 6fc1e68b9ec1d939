import { afterEach, expect, test } from 'vitest'

import { summarizeCluster } from '../../src/model/frames/cluster-status.ts'
import { findClusterCondition, type ClusterCondition } from '../../src/model/frames/cluster-condition.ts'
import { isRemovedMember, type World } from '../../src/model/frames/world.ts'
import type { Input } from '../../src/model/input/input.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import { readGuide } from '../../src/node/read-guide.ts'
import { pageNameToStoryRef } from '../../src/story/story-ref.ts'
import type { SessionOptions } from '../../src/web/session/create-session.ts'
import type { Session } from '../../src/web/session/session.ts'
import { computeCaption } from '../../src/web/ui/captions/use-caption.ts'
import { playBuiltInStory } from '../support/play-story.ts'
import { rotateColumns } from '../support/scale.ts'
import { driveSession, FRAME_MS, type SessionDriver } from '../support/session-driver.ts'

/** The playback time until an election must begin, and from then until it must be won, however often the vote splits. */
const [ELECTION_MS, SPLIT_VOTES_MS] = [15_000, 45_000]
/** The conditions whose caption says why there can be no election. */
const REASONS: readonly ClusterCondition['state'][] = [
  'too-few',
  'apart',
  'outdated-list',
  'stuck-leader',
  'unelectable',
]

const drivers: SessionDriver[] = []
afterEach(() => drivers.splice(0).forEach(({ session }) => session.dispose()))

async function openStory(name: string, step = 0, view: SessionOptions['view'] = {}): Promise<SessionDriver> {
  const driver = await driveSession({ play: false, view })
  drivers.push(driver)
  await showStep(driver.session, name, step)
  return driver
}

async function showStep(session: Session, name: string, step: number): Promise<void> {
  session.openStory(pageNameToStoryRef(name))
  await session.settled()
  session.pause()
  if (session.story.getSnapshot().context.story?.task === null) session.sendToStory({ type: 'GO', step })
  await session.settled()
}

const worldOf = (session: Session): World => session.store.getState().moment!.world
const countTakeOvers = (session: Session): number =>
  session.recording().inputs.filter(({ input }) => input.kind === 'take-over').length

/** Crashes every member that leads. Without one, restarts a member, which may have to crash first. */
function chooseWhatIf({ members }: World): readonly Input[] {
  const present = members.filter((one) => !isRemovedMember(one) && !one.unstarted)
  const leaders = present.filter(({ status, role }) => status !== 'down' && role === 'leader')
  if (leaders.length > 0) return leaders.map(({ name }) => ({ kind: 'crash', member: name }))
  const { name: member } = present.find(({ status }) => status === 'down') ?? members[0]!
  return [
    { kind: 'crash', member },
    { kind: 'restart', member },
  ]
}

/**
 * Plays until an election begins, and then until it is won, unless the cluster's condition or a violation gives a reason. Returns the
 * caption at which the reader would give up, or null.
 */
async function findStall({ session, playUntil }: SessionDriver): Promise<string | null> {
  const readBallotTerm = (): number =>
    Math.max(...worldOf(session).members.map(({ ballots }) => ballots?.term ?? 0))
  const firstTerm = readBallotTerm()
  const isSettled = (): boolean =>
    summarizeCluster(worldOf(session)).leader !== null ||
    REASONS.includes(findClusterCondition(worldOf(session)).state) ||
    // Playback stops there. Only a disabled rule, a lying disk or a known bug is a reason.
    /Invariant violated(?!.*This is unexpected)/s.test(computeCaption(session, 'en').text)
  const waitFor = async (isDone: () => boolean, ms: number): Promise<boolean> => {
    let frames = 0
    await playUntil(() => isDone() || frames++ * FRAME_MS >= ms)
    return isDone()
  }
  session.play()
  const isShown =
    (await waitFor(() => isSettled() || readBallotTerm() > firstTerm, ELECTION_MS)) &&
    (await waitFor(isSettled, SPLIT_VOTES_MS))
  return isShown ? null : computeCaption(session, 'en').text
}

/** Returns whether a story can be taken over. An exercise is the reader's from the start, and a recorded session never is. */
const isNarrated = ({ text }: { readonly text: string }): boolean => !/^(goal |recording:)/m.test(text)

const STORIES = [...readGuide('en').cards.values()]
  .filter((card) => card.links === null && isNarrated(card))
  .map(({ name }) => name)
  .filter((_, row) => rotateColumns(row, [true, false, false]).includes(true))

test.each(STORIES.map((name, row) => ({ name, row })))(
  'a what-if in $name ends in an election or a reason within 15 seconds',
  async ({ name, row }) => {
    const driver = await openStory(name)
    const { session } = driver
    const last = session.story.getSnapshot().context.story!.steps.length - 1
    for (const step of rotateColumns(row, [...new Set([last, Math.floor(last / 2)])])) {
      await showStep(session, name, step)
      await session.act(...chooseWhatIf(worldOf(session)))
      expect(session.store.getState().run.undoable).toBe(true)
      expect.soft(await findStall(driver), `step ${step + 1}`).toBeNull()
    }
  },
)

const CRASH_S1: Input = { kind: 'crash', member: 'S1' }
const FIGURE_8C_STEP = playBuiltInStory('figure-8').steps.findIndex(({ answers }) => answers.length > 0)
/** Opens Figure 8(c), whose election timeout is 50 s. */
const openFigure8c = (view?: SessionOptions['view']) => openStory('figure-8', FIGURE_8C_STEP, view)

test.each<[string, (session: Session) => Promise<unknown>, SessionOptions['view']]>([
  ['acting', () => Promise.resolve(), {}],
  ['acting in a presentation', () => Promise.resolve(), { present: true }],
  ['typing a line', (session) => session.runLine('crash S1', false), {}],
  ['Explore from here', (session) => session.dispatch({ type: 'exploreStory' }), {}],
  [
    'Take over',
    (session) => session.embed.takeOver(),
    { embed: { parts: [], controls: 'play', lock: null } },
  ],
])('%s takes Figure 8 over once, and its link replays the election', async (_, takeOver, view) => {
  const driver = await openFigure8c(view)
  const { session } = driver
  await takeOver(session)
  await session.act(CRASH_S1)
  await session.act({ kind: 'restart', member: 'S5' })
  expect(await findStall(driver)).toBeNull()
  expect(countTakeOvers(session)).toBe(1)

  const replay = await driveSession({
    recording: session.recording(),
    at: session.store.getState().moment!.pos,
    play: false,
  })
  drivers.push(replay)
  expect(replay.session.traceHash()).toBe(session.traceHash())
})

const CRASH_N1: Input = { kind: 'crash', member: 'n1' }
const ISOLATE_N1: Input = { kind: 'partition', groups: [['n1'], ['n2', 'n3', 'n4', 'n5']] }

test.each<[string, number, readonly Input[], RegExp]>([
  ['write-path', 0, [CRASH_N1], /^put pet cat is lost\./],
  ['write-path', 1, [ISOLATE_N1], /^put pet cat \(entry \d+\) is lost\./],
  ['write-path', 2, [CRASH_N1], /^put pet cat \(entry \d+\) committed after all\./],
  [
    'figure-8',
    FIGURE_8C_STEP + 1,
    [{ kind: 'campaign', member: 'S2' }],
    /^A majority has entry 2, but S2 cannot advance its commitIndex\./,
  ],
])('a what-if in %s at step %i says what became of the story’s write', async (name, step, inputs, fate) => {
  const { session, playUntil } = await openStory(name, step)
  await session.act(...inputs)
  session.play()
  expect(await playUntil(() => fate.test(computeCaption(session, 'en').text))).toBeLessThan(ELECTION_MS)
})

test('a what-if captions the truncation that follows from its campaign', async () => {
  const { session, playFor, playUntil } = await openStory('figure-8', FIGURE_8C_STEP + 4)
  const campaign: Input = { kind: 'campaign', member: 'S1' }
  for (const input of [
    { kind: 'crash', member: 'S5' },
    { kind: 'restart', member: 'S1' },
    campaign,
  ] as const) {
    await session.act(input)
    session.play()
    await playFor(1500)
  }
  await session.act(campaign)
  const isCaptioned = (): boolean =>
    /^S\d truncates entry 2 of term 3/.test(computeCaption(session, 'en').text)
  expect(await playUntil(isCaptioned)).toBeLessThan(ELECTION_MS)
})

test('Undo and returning to the story both restore its own run, and Redo takes it over again', async () => {
  const { session } = await openFigure8c()
  const [{ inputs }, hash] = [session.recording(), session.traceHash()]
  await session.act(CRASH_S1)
  await session.undo()
  expect([session.recording().inputs, session.traceHash()]).toEqual([inputs, hash])
  await session.redo()
  expect(countTakeOvers(session)).toBe(1)
  session.sendToStory({ type: 'GO' })
  await session.settled()
  expect([session.recording().inputs, session.traceHash()]).toEqual([inputs, hash])
})

test('an action before the takeover moves it, even in a run from a link', async () => {
  const { session: first } = await openFigure8c()
  await first.dispatch({ type: 'exploreStory' })
  const driver = await driveSession({
    recording: first.recording(),
    at: posAtEndOfInstant(90_000),
    play: false,
  })
  drivers.push(driver)
  await driver.session.act(CRASH_S1)
  expect(await findStall(driver)).toBeNull()
})

test('a later action leaves the reader’s own faults alone', async () => {
  const { session } = await openStory('demo-snapshot')
  await session.act({ kind: 'clock', member: 'n1', percent: 50 })
  await session.act({ kind: 'crash', member: 'n2' })
  expect(worldOf(session).members[0]?.tickMicros).toBe(200_000)
})

test('an exercise keeps the timers of its setup', async () => {
  const { session } = await openStory('exercise-figure-8')
  await session.act({ kind: 'campaign', member: 'S5' })
  expect(countTakeOvers(session)).toBe(0)
})
