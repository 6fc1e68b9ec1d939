import { defaultClusterConfig } from '../model/recording/config.ts'
import type { Lang } from '../base/lang.ts'
import type { MemberView, World } from '../model/frames/world.ts'
import type { Mark } from './graphics/mark.ts'
import { createCatalogTranslator } from '../i18n/translator.ts'
import { STILL_OPTIONS } from './shared/input.ts'
import { buildStageDrawing } from './stage-drawing.ts'

export const LEGEND_SIZE = { width: 220, height: 220 }

/** Draws the legend's member: one from `world`, with a log whose entries are committed, on disk and only in memory. */
export function buildLegendMember(world: World, lang: Lang): readonly Mark[] {
  const term = 2
  const { electionMs } = defaultClusterConfig(1)
  const members = world.members.slice(0, 1).map((member): MemberView => ({
    ...member,
    status: 'running',
    role: 'follower',
    isVoter: true,
    isLearner: false,
    unstarted: false,
    term,
    runs: [{ index: 1, term }],
    firstIndex: 1,
    last: { index: 9, term },
    snapshotIndex: 0,
    durable: 8,
    commit: 7,
    // The sample may be a member that is down.
    lastKnownCommit: 7,
    timer: { startedAt: 0, firesAt: 1400 * electionMs },
    quorumCheck: null,
  }))
  const entries = ['a', 'b', 'c'].map(
    (key, i) =>
      ({ index: 7 + i, term, kind: 'put', key, value: String(i + 1), subject: '', bytes: 0 }) as const,
  )
  const sample = { ...world, members, clients: [], violations: [], links: { ...world.links, groups: null } }
  // `buildStillFrameDrawing` would add the inside and sequence views to the page's first chunk.
  return buildStageDrawing(
    { ...STILL_OPTIONS, size: LEGEND_SIZE, electionMicros: electionMs * 1000 },
    {
      world: sample,
      flights: [],
      events: [],
      entryAt: (index) => entries.find((entry) => entry.index === index),
      at: 0,
      restedAt: 0,
      viewMs: (time) => time,
    },
    createCatalogTranslator('picture', lang),
    null,
  ).marks
}
