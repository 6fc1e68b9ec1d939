import type { SimMicros } from '../../../../model/position.ts'
import type { TimeStretch } from '../../../../model/panels/sequence.ts'
import type { Milestone } from '../../../../model/activities/activity.ts'
import type { AppState } from '../../../../web/session/store/app-state.ts'

export type StretchPreset = 'selected' | 'election' | 'action' | 'all'

/** Simulated time to show before a stretch's first event, and after an election is won. */
const [LEAD_IN, LEAD_OUT] = [30_000, 60_000]

/** Returns the stretches that the user is likely to want, the likeliest first. None is empty or goes beyond what has been played. */
export function suggestStretches(
  { run, view }: Pick<AppState, 'run' | 'view'>,
  now: SimMicros,
): readonly (TimeStretch & { readonly preset: StretchPreset })[] {
  const end = Math.max(now, run.seenTo)
  // One action may be several inputs, as adding a member is.
  const actedAt = run.userActions
    .map(({ inputs }) => run.recording?.inputs[inputs]?.pos.at ?? Infinity)
    .findLast((at) => at <= now)
  const election = findLastElection(run.activities.milestones.filter(({ event }) => event.at <= now))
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
function findLastElection(milestones: readonly Milestone[]): TimeStretch | null {
  const [old, won] = [-2, -1].map((i) => milestones.filter(({ name }) => name === 'won').at(i))
  if (won === undefined) return null
  const began = milestones.find(
    ({ activity, event }) =>
      activity === won.activity ||
      (event.kind === 'crashed' && event.role === 'leader' && event.id > (old?.event.id ?? Infinity)),
  )
  return { from: (began ?? won).event.at - LEAD_IN, to: won.event.at + LEAD_OUT }
}

/** How far from a candidacy to its win the vote requests are typically in flight. */
const VOTE_REQUEST_SHARE = 0.3

/** Returns the moment of a stretch to show in an image: while the votes of its last election are requested, or else its end. */
export function suggestMoment(milestones: readonly Milestone[], { from, to }: TimeStretch): SimMicros {
  const won = milestones.findLast(
    ({ name, event }) => name === 'won' && from <= event.at && event.at <= to,
  )?.event
  if (won?.kind !== 'election') return to
  const began =
    milestones.findLast(
      ({ event }) => event.kind === 'campaign' && event.member === won.member && event.at <= won.at,
    )?.event ?? won
  return Math.max(from, Math.round(began.at + (won.at - began.at) * VOTE_REQUEST_SHARE))
}
