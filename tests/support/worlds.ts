import type { Lang } from '../../src/base/lang.ts'
import { quorumSize } from '../../src/base/quorum.ts'
import type { Flight, MemberView, World, ClientRequestView } from '../../src/model/frames/world.ts'
import { createCatalogTranslator } from '../../src/i18n/translator.ts'
import { STILL_OPTIONS, type StageMoment, type StageOptions } from '../../src/renderer/shared/input.ts'
import { buildStageDrawing, type LayoutTween, type StageDrawing } from '../../src/renderer/stage-drawing.ts'
import { INSIDE_VIEW } from '../../src/renderer/inside-view.ts'

/** Simulated time of the hand-built fixtures that the renderer tests use. */
export const FIXTURE_TIME = 12_462_000

export function createTestMemberView(name: string, overrides: Partial<MemberView> = {}): MemberView {
  return {
    name,
    id: name,
    clusterId: 'c',
    status: 'running',
    isLearner: false,
    isVoter: true,
    unstarted: false,
    role: 'follower',
    term: 4,
    vote: null,
    lead: 'n2',
    runs: [
      { index: 1, term: 1 },
      { index: 11, term: 2 },
      { index: 15, term: 3 },
    ],
    firstIndex: 1,
    last: { term: 3, index: 19 },
    snapshotIndex: 0,
    durable: 19,
    commit: 19,
    applied: 19,
    revision: 6,
    list: { items: [], more: 0 },
    timer: { startedAt: FIXTURE_TIME, firesAt: FIXTURE_TIME + 1_300_000 },
    quorumCheck: null,
    ballots: null,
    transferee: null,
    believesItLeads: false,
    voterSets: [],
    progress: null,
    disk: {
      fsyncMicros: 4000,
      sync: null,
      walBytes: 1,
      durableBytes: 1,
      segmentFill: 0.5,
      segments: ['0000000000000000-0000000000000000.wal'],
      db: { revision: 6 },
    },
    files: { wal: ['0000000000000000-0000000000000000.wal'], olderWal: 0, snap: [], olderSnap: 0 },
    tickMicros: 100_000,
    ...overrides,
  }
}

export function createTestWorld(members: readonly MemberView[], overrides: Partial<World> = {}): World {
  const voters = members.filter((member) => !member.isLearner).length
  return {
    members,
    links: { groups: null, cuts: [], lossPermille: 0 },
    clients: [{ name: 'c1', requests: [] }],
    cluster: {
      leader: 'n2',
      maxLogEntries: 30,
      leaderHasQuorum: true,
      term: 4,
      revision: 6,
      voters,
      quorum: quorumSize(voters),
      running: members.length,
      checkers: 7,
      committed: { last: 0, runs: [], lost: [] },
      joint: null,
      contactMember: 'n2',
      memberships: [],
    },
    violations: [],
    ...overrides,
  }
}

/** Returns a healthy world in which n2 is the leader and the other members follow. */
export function createHealthyTestWorld(count: number, groups: World['links']['groups'] = null): World {
  const members = Array.from({ length: count }, (_, i) =>
    createTestMemberView(`n${i + 1}`, i === 1 ? { role: 'leader', timer: null } : {}),
  )
  return createTestWorld(members, { links: { groups, cuts: [], lossPermille: 0 } })
}

export function createTestFlight(id: number, overrides: Partial<Flight> = {}): Flight {
  return {
    id,
    type: 'MsgHeartbeat',
    from: 'n2',
    to: 'n1',
    term: 4,
    index: 0,
    logTerm: 3,
    commit: 0,
    entries: 0,
    entriesTerm: 0,
    reject: false,
    reads: false,
    request: 0,
    sent: { at: FIXTURE_TIME - 7000, seq: 1 },
    arrivesAt: FIXTURE_TIME + 7000,
    dropped: null,
    delayed: false,
    ...overrides,
  }
}

/** Returns a put with a long key and value, which was sent to n2 at `FIXTURE_TIME` and is still waiting. */
export function createTestRequest(overrides: Partial<ClientRequestView> = {}): ClientRequestView {
  return {
    request: 1,
    what: { verb: 'put', key: '/registry/pods/default/nginx', value: 'a-rather-long-value' },
    to: 'n2',
    isForeground: true,
    sentAt: FIXTURE_TIME,
    deadline: FIXTURE_TIME + 5_000_000,
    state: 'waiting',
    doneAt: null,
    text: '',
    value: null,
    revision: 0,
    responseCount: 0,
    ...overrides,
  }
}

/** Draws a world in English at `FIXTURE_TIME`. A millisecond of playback takes 10 simulated microseconds. */
export function drawTestStage(
  world: World,
  overrides: Partial<StageOptions & StageMoment> = {},
  tween: LayoutTween | null = null,
  lang: Lang = 'en',
): StageDrawing {
  const input = {
    ...STILL_OPTIONS,
    size: { width: 1260, height: 650 },
    electionMicros: 1_000_000,
    isStill: false,
    world,
    flights: [],
    events: [],
    entryAt: () => undefined,
    at: FIXTURE_TIME,
    viewMs: (at: number) => at / 10,
    restedAt: null,
    ...overrides,
  }
  return buildStageDrawing(input, input, createCatalogTranslator('picture', lang), INSIDE_VIEW, tween)
}
