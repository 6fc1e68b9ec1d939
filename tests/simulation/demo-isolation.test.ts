/** A demo plays on a cluster of its own: nothing before it changes it, and it changes nothing of the reader's. */
import { afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'

import { posAtEndOfInstant } from '../../src/model/position.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { urlHashToDestination } from '../../src/web/app/page-url.ts'
import { LEARN_ROUTE, PLAYGROUND_ROUTE } from '../../src/web/session/pages/route.ts'
import type { Session } from '../../src/web/session/session.ts'
import { STAGES } from '../support/close-up-drawing.ts'
import { DEMO_IDS } from '../support/demos.ts'
import { captureFrame } from '../support/figure-playback.ts'
import { configFromFiles, readFixtureArchive } from '../support/real-files.ts'
import { createTestRecording } from '../support/runs.ts'
import { driveSession, type SessionDriver } from '../support/session-driver.ts'
import { rotateColumns } from '../support/scale.ts'

let driver: SessionDriver
afterEach(() => driver.session.dispose())

const state = () => driver.session.store.getState()
const crash = (member: string) => ({ kind: 'crash', member }) as const

function observeScreen() {
  const { session } = driver
  const { route, view, run } = state()
  const { at, speed, speedFactor } = session.clock()
  return {
    run: { recording: session.recording(), hash: session.traceHash(), at },
    history: [run.userActions, run.undoable, run.redoable],
    playback: [speed, speedFactor, session.modes.getSnapshot().value.playback],
    route,
    view,
  }
}

/** Opens a run in which the reader has crashed two members, undone a third crash, and changed the view and the speed. */
async function openReadersRun(recording: Recording): Promise<void> {
  driver = await driveSession({ recording })
  const { session } = driver
  const names = recording.config.initialCluster.map(({ name }) => name)
  for (const name of names.slice(0, 3)) {
    await session.act(crash(name))
    await driver.playFor(200)
  }
  await session.undo()
  session.lookInside(names[2]!, 'db')
  session.setView({ serverLog: names[2]!, logsEnd: 3 })
  session.chooseSpeed(2)
  session.play()
  await driver.playFor(200)
}

describe('a demo looks as it does on a fresh page', () => {
  /** Opens a demo, and returns the screen at the end of each step, including those of its what-if. */
  async function filmDemo(id: string) {
    const { session } = driver
    await driver.openDemo(id)
    const screens = []
    for (const index of session.player.getSnapshot().context.sequence!.steps.keys()) {
      session.sendToPlayer({ type: 'GO', index })
      await driver.playFor(100)
      screens.push({ ...observeScreen(), ...captureFrame(session, id).draw(STAGES.desktop, 'en', false) })
    }
    return screens
  }

  const fresh = new Map<string, unknown>()
  beforeAll(async () => {
    for (const id of DEMO_IDS) {
      driver = await driveSession()
      fresh.set(id, await filmDemo(id))
      driver.session.dispose()
    }
  })

  test('after the one above it, whether that has ended or not', async () => {
    driver = await driveSession()
    for (const [i, id] of DEMO_IDS.entries()) {
      expect(await filmDemo(id), id).toEqual(fresh.get(id))
      driver.session.sendToPlayer({ type: 'REPLAY', index: 0 })
      await (i % 3 === 0 ? driver.playUntil(driver.hasEnded) : driver.playFor(1000 * i))
    }
  })

  test('from a broken cluster of nine', async () => {
    await openReadersRun(createTestRecording([], 9))
    const { session } = driver
    await session.act({
      kind: 'partition',
      groups: [
        ['n1', 'n2', 'n3', 'n4', 'n5'],
        ['n6', 'n7', 'n8', 'n9'],
      ],
    })
    session.lookInside('n9', 'wal')
    await driver.playFor(2000)
    for (const id of DEMO_IDS.filter((_, row) => rotateColumns(row, [true, false, false]).includes(true))) {
      expect(await filmDemo(id), id).toEqual(fresh.get(id))
      session.closeStory()
    }
  })
})

const LESSON = { kind: 'lesson', id: 'votes' } as const

/** The things that the reader does between opening a demo and being back. */
const WAYS_BACK: Readonly<Record<string, readonly ((session: Session) => unknown)[]>> = {
  'closing it': [(s) => s.closeStory()],
  'a second demo': [() => driver.openDemo('compaction'), (s) => s.closeStory()],
  'taking it over': [(s) => s.act(crash('n1')), (s) => s.closeStory()],
  'Reset during it': [(s) => s.resetRun(), (s) => s.closeStory()],
  'a take-over and a lesson': [
    (s) => s.act(crash('n1')),
    (s) => s.openStory(LESSON),
    (s) => s.closeStory(),
    (s) => s.closeStory(),
  ],
}

describe.each([
  ['a playing run', createTestRecording([], 7), true],
  [
    'a paused run from opened files',
    { ...createTestRecording([]), config: configFromFiles(readFixtureArchive('datadir/b-three')) },
    false,
  ],
])('a demo gives back %s', (_, recording, isPlaying) => {
  test.each(Object.entries(WAYS_BACK))('after %s', async (_, gestures) => {
    await openReadersRun(recording)
    const { session } = driver
    if (!isPlaying) session.pause()
    await driver.playFor(100)
    const before = observeScreen()
    await driver.openDemo('rejected-vote')
    await driver.playFor(2000)
    for (const gesture of gestures) {
      await gesture(session)
      await session.settled()
    }
    expect(observeScreen()).toEqual(before)
    expect(state().kept.origin).toBe('own')
    await session.redo()
    expect(session.recording().inputs).toHaveLength(3)
    for (let i = 0; i < 3; i++) await session.undo()
    expect(session.recording().inputs).toEqual([])
  })
})

test('a lesson gives back the reader’s run, with what can be redone', async () => {
  await openReadersRun(createTestRecording([], 7))
  const { session } = driver
  const before = observeScreen()
  session.openStory(LESSON)
  await driver.playFor(500)
  await session.dispatch({ type: 'closeStory', to: undefined })
  expect(observeScreen()).toEqual(before)
  await session.redo()
  expect(session.recording().inputs).toHaveLength(3)
})

// Learn always closes the opened member.
test.each<[string, (session: Session) => unknown]>([
  ['a lesson', (s) => [s.openStory(LESSON), s.sendToPlayer({ type: 'NEXT' }), s.closeStory()]],
  ['Learn', (s) => [s.navigate(LEARN_ROUTE), s.navigate(PLAYGROUND_ROUTE)]],
])('a visit to %s from a demo ends like one from the reader’s own run', async (_, visit) => {
  const screens = []
  for (const hasDemo of [true, false]) {
    await openReadersRun(createTestRecording([], 7))
    if (hasDemo) await driver.openDemo('wal-rotation')
    visit(driver.session)
    await driver.session.settled()
    screens.push(observeScreen())
    driver.session.dispose()
  }
  expect(screens[0]).toEqual(screens[1])
  expect(screens[0]?.run.recording.inputs).toHaveLength(2)
})

describe.each([
  ['an action', () => driver.session.act(crash('n1'))],
  ['a console line', () => driver.session.runLine('crash n1', false)],
])('%s takes over a demo’s cluster with its faults', (_, crashN1) => {
  test.each([
    ['during it, and drops its later inputs', () => state().moment!.world.links.cuts.length > 0, 1, ['n1']],
    ['after it', () => driver.hasEnded(), 0, ['n1', 'n3']],
  ])('%s', async (_, isTime, cutCount, down) => {
    driver = await driveSession()
    const { session } = driver
    await driver.openDemo('rejected-vote')
    await driver.playUntil(isTime)
    const past = session.recording().inputs.filter(({ pos }) => pos.at <= session.playhead())
    await crashN1()
    await session.settled()
    expect([session.story.getSnapshot().phase, state().route, session.clock().speedFactor]).toEqual([
      'closed',
      PLAYGROUND_ROUTE,
      1,
    ])
    expect(session.recording().inputs).toMatchObject([...past, { input: crash('n1') }])
    await session.seek(posAtEndOfInstant(session.playhead() + 5_000_000))
    const { links, members } = state().moment!.world
    expect(links.cuts).toHaveLength(cutCount)
    expect(members.filter(({ status }) => status === 'down').map(({ name }) => name)).toEqual(down)
  })
})

describe('opened files', () => {
  const FILES = { ...createTestRecording([]), config: configFromFiles(readFixtureArchive('datadir/b-three')) }

  test('come back with their history entry, which names no run', async () => {
    vi.stubGlobal('matchMedia', () => ({ matches: false }))
    vi.stubGlobal('navigator', { language: 'en' })
    onTestFinished(() => void vi.unstubAllGlobals())
    await openReadersRun(FILES)
    const [before, runId] = [observeScreen(), state().kept.id]
    await driver.openDemo('commit')
    // Back may pass the entry of a demo that was taken over.
    const entries = { '#seed=5': null, '#v=1': runId }
    for (const [hash, id] of Object.entries(entries))
      await driver.session.dispatch({
        type: 'openUrl',
        to: urlHashToDestination(hash),
        runId: id,
        isFirst: false,
      })
    expect(observeScreen()).toEqual(before)
  })

  test('outlast a new cluster that is started during a demo', async () => {
    await openReadersRun(FILES)
    const before = observeScreen()
    await driver.openDemo('commit')
    await driver.session.startRun(createTestRecording([], 7))
    await driver.session.dispatch({ type: 'returnToRun', run: driver.session.runs.listRecent()[0] })
    expect(observeScreen()).toEqual(before)
  })

  test('become the reader’s own run if they are opened during a demo', async () => {
    driver = await driveSession({ recording: FILES })
    await driver.openDemo('commit')
    await driver.session.startRun({ ...FILES, seed: 77 })
    await driver.openDemo('election')
    await driver.session.dispatch({ type: 'closeStory', to: undefined })
    expect(driver.session.recording().seed).toBe(77)
  })
})

test('the reader’s run outlasts a crash of the worker during a demo', async () => {
  await openReadersRun(createTestRecording([], 7))
  const { session } = driver
  const before = observeScreen().run
  await driver.openDemo('commit')
  session.store.setState({ status: { kind: 'halted', message: '', at: 0, recording: null } })
  session.closeStory()
  await session.restart()
  await session.dispatch({ type: 'closeStory', to: undefined })
  expect(observeScreen().run).toEqual(before)
})

test('an action that takes a demo over plays its own steps', async () => {
  driver = await driveSession()
  await driver.openDemo('wal-rotation')
  await driver.session.actOnStorage('lease', 'n3')
  expect([state().route, driver.session.player.getSnapshot().context.sequence?.kind]).toEqual([
    PLAYGROUND_ROUTE,
    'action',
  ])
})
