import type { SimMicros } from '../../../../model/position.ts'
import type { TimeStretch } from '../../../../model/panels/sequence.ts'
import type { TimelineMarker } from '../../../../model/frames/event-log.ts'
import type { AppState } from '../../../../web/session/store/app-state.ts'

export type StretchPreset = 'selected' | 'election' | 'action' | 'all'

/** Simulated time to show before a stretch's first event, and after an election is won. */
const [LEAD_IN, LEAD_OUT] = [30_000, 60_000]

/** Returns the stretches that the user is likely to want, the likeliest first. None is empty or goes beyond what has been played. */
export function suggestStretches(
  { run, view }: Pick<AppState, 'run' | 'view'>,
  now: SimMicros,
): readonly (TimeStretch & { readonly preset: StretchPreset })[] {
  const markers = run.markers.filter(({ at }) => at <= now)
  const end = Math.max(now, run.seenTo)
  // One action may be several inputs, as adding a member is.
  const actedAt = run.userActions
    .map(({ inputs }) => run.recording?.inputs[inputs]?.pos.at ?? Infinity)
    .findLast((at) => at <= now)
  const election = findLastElection(markers)
  const recent = [
    ...(election === null ? [] : [{ preset: 'election', ...election } as const]),
    ...(actedAt === undefined ? [] : [{ preset: 'action', from: actedAt - LEAD_IN, to: now } as const]),
  ].toSorted((a, b) => b.from - a.from)
  return [
    ...(view.stretch === null ? [] : [{ preset: 'selected', ...view.stretch } as const]),
    ...recent,
    { preset: 'all', from: 0, to: now } as const,
  ]
    .map(({ preset, from, to }) => ({ preset, from: Math.max(0, from), to: Math.min(to, end) }))
    .filter(({ from, to }) => from < to)
}

/** Returns the stretch from just before the old leader's crash, or else the winner's timeout, until the winner's first appends have arrived. */
function findLastElection(markers: readonly TimelineMarker[]): TimeStretch | null {
  const won = markers.findLast((marker) => marker.kind === 'elected')
  if (won === undefined) return null
  const lane = markers
    .filter((marker) => marker.kind === 'lane')
    .filter(({ member, at }) => member === won.member && at <= won.at)
  const began = lane[lane.findLastIndex(({ role }) => role === 'follower') + 1] ?? won
  const old = markers.filter((marker) => marker.kind === 'elected').at(-2)
  const ended = markers
    .filter((marker) => marker.kind === 'lane')
    .find(
      ({ member, at, role, status }) =>
        member === old?.member && at > old.at && (role !== 'leader' || status === 'down'),
    )
  const from = ended?.status === 'down' ? Math.min(ended.at, began.at) : began.at
  return { from: from - LEAD_IN, to: won.at + LEAD_OUT }
}

/** How far from a candidacy to its win the vote requests are typically in flight. */
const VOTE_REQUEST_SHARE = 0.3

/** Returns the moment of a stretch to show in an image: while the votes of its last election are requested, or else its end. */
export function suggestMoment(markers: readonly TimelineMarker[], { from, to }: TimeStretch): SimMicros {
  const won = markers
    .filter((marker) => marker.kind === 'elected')
    .findLast(({ at }) => from <= at && at <= to)
  if (won === undefined) return to
  const began =
    markers
      .filter((marker) => marker.kind === 'lane')
      .findLast(({ member, role, at }) => member === won.member && role === 'candidate' && at <= won.at) ??
    won
  return Math.max(from, Math.round(began.at + (won.at - began.at) * VOTE_REQUEST_SHARE))
}
