import { afterEach, expect, test } from 'vitest'
import { waitFor } from 'xstate'

import { createApi } from '../api/js-api.ts'
import { parseHash } from '../api/url-state.ts'
import { gradeRun } from '../../sim/story/grade-run.ts'
import type { StorySource } from '../../model/story/source.ts'
import { OPENING } from '../../model/recording/opening.ts'
import { READER } from '../../model/input/client-name.ts'
import { comparePos, endOf } from '../../model/position.ts'
import { spawnInProcess } from '../../../tests/support/in-process-worker.ts'
import { encodeText } from '../../model/recording/text-link.ts'
import { createSession } from './create-session.ts'
import type { Session } from './session.ts'
import { asks } from './machines/story-machine.ts'
import { anotherOf, saidAt } from './machines/story-state.ts'

const open: Session[] = []
afterEach(() => {
  for (const session of open.splice(0)) session.dispose()
})

/** Without motion a step is its end state at once: nothing here waits for frames. */
async function told(source: StorySource): Promise<Session> {
  const session = createSession({
    spawn: spawnInProcess,
    recording: OPENING,
    at: null,
    view: { motion: 'reduced' },
    play: false,
    page: 'https://example.org/',
  })
  open.push(session)
  await createApi(session).ready()
  session.story.send({ type: 'OPEN', source })
  await (source.kind === 'exercise' ? comes(session, 'trying') : here(session))
  return session
}

const comes = (session: Session, state: 'trying' | 'solved') =>
  waitFor(session.story, (now) => now.matches(state), { timeout: 30_000 })

const here = (session: Session) => waitFor(session.story, (now) => now.matches('here'), { timeout: 30_000 })
const now = (session: Session) => session.story.getSnapshot()

/** The page shows the very moment that the step speaks of. */
function expectShown(session: Session): void {
  const beat = saidAt(now(session).context.story, now(session).context)
  const at = session.store.getState().moment?.pos
  expect(at).toBeDefined()
  expect(beat === null || at === undefined ? null : comparePos(at, beat.pos)).toBe(0)
}

test('a scene opens before its answer, plays on to it, and its address leads back there', async () => {
  const session = await told({ kind: 'scene', id: 'two-majorities' })
  expectShown(session)
  expect(session.link()).toBe('https://example.org/#scene=two-majorities')
  session.story.send({ type: 'NEXT' })
  await here(session)
  expectShown(session)
  expect(session.link()).toBe('https://example.org/#scene=two-majorities&step=2')
  session.story.send({ type: 'BACK' })
  await here(session)
  expect(now(session).context.step).toBe(0)
  expectShown(session)
})

test('a question waits; its answer plays the moment that decides, and Back asks again', async () => {
  const session = await told({ kind: 'lesson', id: 'why-a-majority' })
  while (!asks(now(session))) {
    session.story.send({ type: 'NEXT' })
    await here(session)
  }
  const asked = now(session).context.step
  const before = session.store.getState().moment?.pos
  session.story.send({ type: 'ANSWER', answer: 0 })
  await here(session)
  expect(asks(now(session))).toBe(false)
  expectShown(session)
  expect(session.store.getState().moment?.pos).not.toEqual(before)
  session.story.send({ type: 'BACK' })
  await here(session)
  expect(now(session).context.step).toBe(asked)
  expect(asks(now(session))).toBe(true)
  expect(session.store.getState().moment?.pos).toEqual(before)
})

test('whoever does something else is away; Next brings the step back, and Leave keeps the run', async () => {
  const session = await told({ kind: 'scene', id: 'leader-dies' })
  const shown = session.traceHash()
  await session.act({ kind: 'crash', member: 'n5' })
  await waitFor(session.story, (state) => state.matches('away'), { timeout: 30_000 })
  session.story.send({ type: 'NEXT' })
  await here(session)
  expect(session.traceHash()).toBe(shown)
  session.story.send({ type: 'LEAVE' })
  expect(now(session).matches('closed')).toBe(true)
  expect(session.traceHash()).toBe(shown)
  expect(session.link()).toContain('&r=')
})

test('an exercise is solved when the engine finds its goal, and its link is judged; undo and Start again lead back', async () => {
  const session = await told({ kind: 'exercise', id: 'as-many-as-you-can' })
  const start = session.traceHash()
  const on = (seconds: number) => session.seek(endOf(session.playhead() + seconds * 1_000_000))
  await session.act({ kind: 'crash', member: 'n1' })
  await session.act({ kind: 'crash', member: 'n2' })
  await on(1)
  expect(now(session).matches('trying')).toBe(true)
  await session.act({
    kind: 'client',
    client: READER,
    request: { verb: 'put', key: 'color', value: 'red' },
    to: ['n3'],
  })
  await on(1)
  const { solved } = (await comes(session, 'solved')).context
  const { state } = parseHash(session.link(solved ?? undefined).split('#')[1] ?? '')
  expect(state.exercise).toBe('as-many-as-you-can')
  if (state.recording === null || state.at === null) throw new Error('a solution has its run and its moment')
  expect(gradeRun(now(session).context.text, state.recording, state.at)).toMatchObject({
    ok: true,
    value: { solved: true, at: solved, actions: 3, differs: [] },
  })

  await session.undo()
  await comes(session, 'trying')
  expect(now(session).context.solved).toBeNull()
  session.story.send({ type: 'AGAIN' })
  await comes(session, 'trying')
  expect(session.traceHash()).toBe(start)
})

test('hints come one at a time; a free setting plays the start again with it, no other does', async () => {
  const session = await told({ kind: 'exercise', id: 'undisturbed' })
  for (const hints of [1, 2, 3, 3]) {
    session.story.send({ type: 'HINT' })
    expect(now(session).context.hints).toBe(hints)
  }
  session.story.send({ type: 'SET', key: 'checkQuorum', value: 'false' })
  expect(now(session).matches('trying')).toBe(true)
  session.story.send({ type: 'SET', key: 'preVote', value: 'true' })
  await comes(session, 'trying')
  expect(session.recording().config).toMatchObject({ preVote: true, checkQuorum: true })
  await session.act({ kind: 'heal' })
  await session.seek(endOf(session.playhead() + 3_000_000))
  await comes(session, 'solved')

  // Whoever opens the link goes on in the same attempt.
  const { state } = parseHash(session.link().split('#')[1] ?? '')
  await session.load(state.recording, state.at)
  session.story.send({ type: 'OPEN', source: { kind: 'exercise', id: 'undisturbed' }, resumes: true })
  await comes(session, 'solved')
})

test('a question is asked again of another run, and the lesson goes on where it was', async () => {
  const session = await told({ kind: 'lesson', id: 'the-life-of-a-write' })
  while (anotherOf(now(session).context) === null) {
    session.story.send({ type: 'NEXT' })
    await here(session)
  }
  const link = session.link()
  const at = session.store.getState().moment?.pos
  for (let seed = 1; seed <= 2; seed += 1) {
    session.story.send({ type: 'ANOTHER', seed })
    await here(session)
    expect(asks(now(session))).toBe(true)
    expect(session.link()).toBe(link)
    const answer = now(session).context.story?.stops[0]?.answers.findIndex(({ right }) => right) ?? -1
    session.story.send({ type: 'ANSWER', answer })
    await here(session)
    expect(now(session).context.streak).toBe(seed)
  }
  session.story.send({ type: 'LESSON' })
  await here(session)
  expect([session.link(), session.store.getState().moment?.pos]).toEqual([link, at])
})

test('in another language the reader stays where he is, in the same run', async () => {
  const session = await told({ kind: 'scene', id: 'two-leaders' })
  session.story.send({ type: 'NEXT' })
  await here(session)
  const hash = session.traceHash()
  session.show({ lang: 'zh' })
  const { context } = await waitFor(session.story, (state) => state.context.story?.lang === 'zh', {
    timeout: 30_000,
  })
  expect([context.step, session.traceHash(), now(session).value]).toEqual([1, hash, 'here'])
})

test('a lecture begins with its first story, and a name that is mistyped is told the nearest', async () => {
  const session = await told({ kind: 'scene', id: '', list: 'five-minutes' })
  expect(session.link()).toBe('https://example.org/#playlist=five-minutes&scene=two-copies')
  session.story.send({ type: 'OPEN', source: { kind: 'scene', id: 'two-laeders' } })
  const { context } = await waitFor(session.story, (state) => state.matches('failed'), { timeout: 30_000 })
  expect(context.problem).toBe('there is no scene "two-laeders". Do you mean "two-leaders"?')
})

test('anybody’s page with a goal is a task: others act in it, and its link is the attempt', async () => {
  const task =
    '# Wait\n\n~~~lab\nwait until everybody is up\nafter 1s crash n3\ngoal n3 is down\n~~~\n\nWait.'
  const session = await told({ kind: 'scene', id: 'one-server' })
  session.story.send({ type: 'OPEN', source: { kind: 'story', id: encodeText(task) } })
  await comes(session, 'trying')
  await session.seek(endOf(session.playhead() + 2_000_000))
  const later = async (): Promise<boolean> => {
    await session.seek(endOf(session.playhead() + 100_000))
    return now(session).matches('solved')
  }
  await expect.poll(later, { timeout: 30_000 }).toBe(true)
  expect(session.link()).toMatch(/&story=[\w-]+&.*&r=/)
})

test('stops before a task are told first, and the task is that of the last cluster', async () => {
  const first = '~~~lab\nwait until everybody is up\n~~~\n\nLook.'
  const task = '~~~lab anew\nset members=5\nwait until everybody is up\ngoal n5 is down\n~~~\n\nCrash n5.'
  const source = { kind: 'story', id: encodeText(`# Two parts\n\n${first}\n\n${task}`) } as const
  const session = await told(source)
  await session.act({ kind: 'crash', member: 'n1' })
  await waitFor(session.story, (state) => state.matches('away'), { timeout: 30_000 })
  session.story.send({ type: 'GO', step: 98 })
  expect(now(session).context.story?.beforeTask).toBe(true)
  session.story.send({ type: 'OPEN', source, step: Infinity })
  await comes(session, 'trying')
  await session.act({ kind: 'crash', member: 'n5' })
  await session.seek(endOf(session.playhead() + 100_000))
  expect((await comes(session, 'solved')).context.otherwise).toBe(false)
})

const PAGE = `# Who leads?

\`\`\`lab
campaign n1
wait until n1 leads and everybody is up
\`\`\`

n1 leads.

\`\`\`lab
crash n1
\`\`\`

n1 fails. **Who leads now?**

- [ ] n1

  {who is down} is down.
- [x] Another one

* What if it comes back?

  \`\`\`lab
  restart n1
  wait until n1 is up
  \`\`\`

  Then it follows.

\`\`\`lab
wait until somebody leads
\`\`\`

{leader} leads.
`

test('anybody’s page is played from its link: a right answer leads on, a wrong one and what is asked next lead back', async () => {
  const session = await told({ kind: 'story', id: encodeText(PAGE) })
  expect(now(session).context.story?.title).toBe('Who leads?')
  session.story.send({ type: 'NEXT' })
  await here(session)
  expect(asks(now(session))).toBe(true)
  const link = session.link()
  expect(parseHash(link.split('#')[1] ?? '').state).toMatchObject({ story: encodeText(PAGE), step: 2 })
  for (const answer of [2, 0]) {
    session.story.send({ type: 'ANSWER', answer })
    await here(session)
    expect(now(session).context).toMatchObject({ step: 1, answer })
    expectShown(session)
    session.story.send({ type: 'BACK' })
    await here(session)
    expect(asks(now(session))).toBe(true)
  }
  session.story.send({ type: 'ANSWER', answer: 1 })
  await here(session)
  expect(now(session).context).toMatchObject({ step: 2, answer: null, replied: { step: 1, answer: 1 } })
  expectShown(session)
})

test('a page that is wrong says in which line', async () => {
  const session = await told({ kind: 'scene', id: 'one-server' })
  session.story.send({
    type: 'OPEN',
    source: { kind: 'story', id: encodeText(PAGE.replace('{leader}', '{laeder}')) },
  })
  const { context } = await waitFor(session.story, (state) => state.matches('failed'), { timeout: 30_000 })
  expect(context.problem).toContain('line 34: there is no {laeder}. Do you mean {leader}?')
})
