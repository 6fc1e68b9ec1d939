/** Tries every fault in the member's card, and follows the caption's links to its consequence and its remedy. */
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'

import { getTranslator } from '../../src/i18n/translator.ts'
import { findDiskCondition } from '../../src/model/frames/disk-faults.ts'
import type { World } from '../../src/model/frames/world.ts'
import { useDiskFaultLinks } from '../../src/web/ui/captions/use-offers.ts'
import { computeCaption } from '../../src/web/ui/captions/use-caption.ts'
import { listMemberFaults } from '../../src/web/ui/selection-card/member-actions.ts'
import { isCaptionTrue } from '../support/captions/facts.ts'
import { driveSession } from '../support/session-driver.ts'
import { renderHook } from '../support/static-session.tsx'
import { createHealthyTestWorld, drawTestStage } from '../support/worlds.ts'

beforeAll(() => {
  vi.stubGlobal('matchMedia', () => Object.assign(new EventTarget(), { matches: false }))
  vi.stubGlobal('document', Object.assign(new EventTarget(), { activeElement: null }))
})
afterAll(() => void vi.unstubAllGlobals())

/** The caption that each fault leads to. Playback often has time only for a headline. */
const CONSEQUENCES: Readonly<Record<string, RegExp>> = {
  Crash: /is down/,
  Pause: /is paused/,
  Isolate: /cut off/,
  'Shut down': /shuts down/,
  'Cut the link to n2': /are disconnected/,
  'Slow disk': /had to wait for n\d’s slow fsync/,
  'Fill disk': /exits: its disk is full/,
  Corrupt: /exits: its WAL is damaged/,
  'Torn write': /loses power in mid-write/,
  'Lying fsync': /loses acknowledged entries/,
  Wipe: /exits: it cannot rejoin without its data/,
}

function listFaults(world: World, name: string) {
  const member = world.members.find((one) => one.name === name)!
  const { common, more, links } = listMemberFaults(member, world, getTranslator('en'), 4000)
  return [...common, ...more, ...links.filter(({ peer }) => peer === 'n2')]
}

const HEALTHY = createHealthyTestWorld(3)
const CRASHED = { ...HEALTHY, members: HEALTHY.members.map((one) => ({ ...one, status: 'down' as const })) }
const FAULTS = new Set(
  [HEALTHY, CRASHED].flatMap((world) => listFaults(world, 'n1').map(({ label }) => label)),
)
FAULTS.delete('Restart')

test.each([...FAULTS].flatMap((label) => ['follower', 'leader'].map((role) => [label, role] as const)))(
  '%s on a %s shows on the click, and its links lead to the consequence and to a healthy disk',
  async (label, role) => {
    const { session, playFor } = await driveSession({ play: false })
    onTestFinished(() => session.dispose())
    // On a server, zustand renders the initial state.
    session.store.getInitialState = session.store.getState
    const readWorld = () => session.store.getState().moment!.world
    const { name } = readWorld().members.find((one) => one.role === role)!
    const findFault = () => listFaults(readWorld(), name).find((one) => one.label === label)
    if (findFault() === undefined) await session.act({ kind: 'crash', member: name })

    // Stills on a phone, without their colors.
    const draw = () =>
      drawTestStage(readWorld(), { isStill: true, size: { width: 390, height: 440 } }).marks.map(
        ({ id }) => id,
      )
    const before = draw()
    await findFault()!.run(session)
    await playFor(0)
    expect(draw()).not.toEqual(before)

    const [captions, followed] = [new Set<string>(), new Set<string>()]
    const hasFault = () => readWorld().members.some((one) => findDiskCondition(one) !== null)
    const hasSeenIt = () => [...captions].some((text) => CONSEQUENCES[label]?.test(text))
    // A fault that needs no link has no remedy in the caption either.
    const isWhole = () =>
      followed.size === 0 || (readWorld().cluster.running === 5 && readWorld().cluster.leaderHasQuorum)
    const isOver = () => hasSeenIt() && !hasFault() && isWhole()
    session.playFreely()
    for (let ms = 0; ms < 60_000 && !isOver(); ms += 400) {
      await playFor(400)
      const caption = computeCaption(session, 'en', { isPaused: false })
      const { world, events } = session.store.getState().moment!
      expect(isCaptionTrue({ world, events, caption, at: session.clock().at }), caption.text).toBe(true)
      const links = renderHook(() => useDiskFaultLinks(caption), session)
      captions.add(caption.text)
      const link = links.slice(0, hasSeenIt() ? 2 : 1).find((one) => !followed.has(one.label))
      if (link === undefined) continue
      followed.add(link.label)
      link.onClick()
    }
    expect([...captions]).toContainEqual(
      expect.stringMatching(CONSEQUENCES[label] ?? /^has no entry in CONSEQUENCES$/),
    )
    expect([hasFault(), isWhole()]).toEqual([false, true])
  },
)
