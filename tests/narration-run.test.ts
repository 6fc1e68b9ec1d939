import { afterEach, expect, test } from 'vitest'

import { createApi } from '../src/web/api/js-api.ts'
import { createSession } from '../src/web/session/create-session.ts'
import type { Session } from '../src/web/session/session.ts'
import { defaultConfig } from '../src/model/recording/config.ts'
import { CHECKERS } from '../src/sim/cluster/checkers/index.ts'
import { LANGS } from '../src/web/i18n/catalogue.ts'
import { promise } from '../src/web/i18n/captions/promises.ts'
import { sentence } from '../src/web/i18n/captions/sentence.ts'
import { isSaid } from '../src/model/events/telling.ts'
import { classOf } from '../src/web/ui/captions/pick-event.ts'
import { narrate } from '../src/web/ui/captions/use-sentence.ts'
import { spawnInProcess } from './support/in-process-worker.ts'

/** What the one sentence tells while whole runs are played by the director (docs/pacing.md). */

const open: Session[] = []
afterEach(() => {
  for (const session of open.splice(0)) session.dispose()
})

const recording = { version: 1 as const, seed: 7, config: { ...defaultConfig(5), workload: 1 }, inputs: [] }

async function after(lines: readonly string[]): Promise<Session> {
  const session = createSession({
    spawn: spawnInProcess,
    recording,
    at: null,
    view: {},
    play: false,
    page: 'https://example.org/',
  })
  open.push(session)
  await createApi(session).ready()
  for (const line of lines) {
    const { exit, stderr } = await session.line(line, false)
    if (exit !== 0) throw new Error(`${line}: ${stderr}`)
  }
  return session
}

/** The kinds of what was told, one after the other, in so many viewer's seconds; `quiet` when nothing is. */
async function told(session: Session, seconds: number): Promise<readonly string[]> {
  const kinds: string[] = []
  session.play()
  for (let ms = 0; ms <= seconds * 1000; ms += 40) {
    session.frame(ms)
    if (ms % 120 === 0) await new Promise((resolve) => setTimeout(resolve))
    const kind = narrate(session, 'en').told?.event.kind ?? 'quiet'
    if (kinds.at(-1) !== kind) kinds.push(kind)
  }
  return kinds
}

test('after a partition heals, the sentence tells that entries are struck', async () => {
  const session = await after([
    'wait until leader',
    'wait 3s',
    'partition n4 n5 | n1 n2 n3',
    'etcdctl --endpoints=http://127.0.0.1:42379 put colour gold &',
    'wait 3s',
    'heal',
  ])
  expect(await told(session, 20)).toContain('truncated')
})

test('while it plays, the moment of each commit is told, and then the answer to the reader’s write', async () => {
  const session = await after(['wait until leader', 'wait 3s', 'as you etcdctl put color red &'])
  const said = new Set<number>()
  const from = session.playhead()
  session.play()
  for (let ms = 0; ms <= 22_000; ms += 40) {
    session.frame(ms)
    if (ms % 120 === 0) await new Promise((resolve) => setTimeout(resolve))
    const event = narrate(session, 'en').told?.event
    if (event !== undefined) said.add(event.id)
  }
  const { events } = session.store.getState().moment!
  const due = events.filter(
    (event) =>
      event.at > from &&
      ((event.kind === 'committed' && event.leads) ||
        (event.kind === 'client-done' && event.client === 'you')),
  )
  expect(due.length).toBeGreaterThan(3)
  expect(due.filter(({ id }) => !said.has(id))).toEqual([])
})

test('a step by sentence leads to another sentence each time, and from an append to its commit at once', async () => {
  const session = await after(['wait until leader', 'wait 3s', 'as you etcdctl put color red &'])
  const kinds: string[] = []
  for (let i = 0; i < 10; i++) {
    const before = narrate(session, 'en').told?.event.id
    await session.step(1, 'sentence')
    const { event } = narrate(session, 'en').told!
    expect(event.id).not.toBe(before)
    kinds.push(event.kind)
  }
  expect(kinds.join()).toContain('appended,committed')
  const { events } = session.store.getState().moment!
  // What the reader did is told by what came of it.
  for (const event of events.filter(({ kind }) => kind !== 'input'))
    expect([event.kind, isSaid(event)]).toEqual([
      event.kind,
      sentence(event, 'en') !== null && classOf(event) !== null,
    ])
})

test('while nobody leads, the sentence says so, and not that writes are passed on', async () => {
  const session = await after(['wait until leader', 'wait 3s', 'crash leader', 'wait 200ms'])
  const kinds: string[] = []
  session.play()
  for (let ms = 0; ; ms += 40) {
    session.frame(ms)
    if (ms % 120 === 0) await new Promise((resolve) => setTimeout(resolve))
    const { cluster } = session.store.getState().moment!.world
    if (cluster.leaderHasQuorum) break
    const kind = narrate(session, 'en').told?.event.kind ?? 'quiet'
    if (kinds.at(-1) !== kind) kinds.push(kind)
  }
  expect(kinds).toContain('quiet')
  expect(kinds).not.toContain('proposed')
})

test('every promise that is watched has words in both languages', () => {
  for (const { name } of CHECKERS) for (const lang of LANGS) expect(promise(name, lang)).not.toBe(name)
})
