import type { ClientLine, FlightSnapshot, MemberSnapshot, MomentSnapshot } from '../../embed/api.d.ts'
import { formatEventCaption } from '../../i18n/captions/event-caption.ts'
import { partsToPlainText } from '../../i18n/text-part.ts'
import { getDisabledSafetyRules } from '../../model/recording/config.ts'
import { comparePos, formatSimTime, formatPos } from '../../model/position.ts'
import { selectPlaybackMode } from '../session/machines/modes.ts'
import type { Session } from '../session/session.ts'
import type { MemberView, InvariantViolationView } from '../../model/frames/world.ts'
import type { AppState } from '../session/store/app-state.ts'
import { formatSelectionParam } from '../session/store/share-state.ts'

export function buildApiStateSnapshot(session: Session, lines: readonly ClientLine[]): MomentSnapshot {
  const state = session.store.getState()
  const world = state.moment?.world
  const { source, step } = session.story.getSnapshot().context
  const rule = session.recording().config.rulesOff.join(',') || null
  return {
    seed: session.recording().seed,
    at: state.moment === null ? '0.000s' : formatPos(state.moment.pos),
    events: state.moment?.eventCount ?? 0,
    traceHash: session.traceHash(),
    leader: world?.cluster.leader ?? null,
    term: world?.cluster.term ?? 0,
    revision: world?.cluster.revision ?? 0,
    members: (world?.members ?? []).map(toMemberSnapshot),
    violations: (world?.violations ?? []).map(({ invariant, at }: InvariantViolationView) => ({
      claim: invariant,
      at: formatSimTime(at),
      rule,
    })),
    rulesOff: getDisabledSafetyRules(session.recording().config),
    died: findFatalExits(state),
    client: lines,
    playing: selectPlaybackMode(session.modes.getSnapshot()) === 'playing',
    speed: state.playback.speed,
    lesson: source?.kind === 'lesson' ? source.id : null,
    step: source === null ? null : step + 1,
    selection: state.view.selection === null ? null : formatSelectionParam(state.view.selection),
    inFlight: inFlight(state, session.playhead()),
    narration: latestCaptionText(state),
  }
}

/** Returns the fatal exits of members up to the displayed moment, taken from the timeline markers. */
function findFatalExits({ run, moment }: AppState): MomentSnapshot['died'] {
  return run.markers.flatMap((marker) => {
    if (marker.kind !== 'fatal-exit' || moment === null || comparePos(marker, moment.pos) > 0) return []
    return [{ member: marker.member, at: formatSimTime(marker.at), line: marker.text }]
  })
}

function toMemberSnapshot(member: MemberView): MemberSnapshot {
  const { name, id, role, status, term, commit, applied, last, revision } = member
  const alive = status !== 'down'
  return {
    name,
    id,
    role: alive ? role : 'down',
    alive,
    term,
    commit,
    applied,
    lastIndex: last.index,
    revision,
  }
}

function inFlight(state: AppState, at: number): readonly FlightSnapshot[] {
  const out: FlightSnapshot[] = []
  for (const { id, type, from, to, sent, arrivesAt, dropped } of state.run.flights.values()) {
    const end = dropped?.at ?? arrivesAt
    if (sent.at > at || end <= at) continue
    out.push({ id, type, from, to, sentAt: formatSimTime(sent.at), arrivesAt: formatSimTime(arrivesAt) })
  }
  return out.sort((a, b) => a.id - b.id)
}

/** Returns the caption of the latest event that has one, as plain text, or an empty string. */
function latestCaptionText({ moment, view }: AppState): string {
  for (const event of moment?.events.toReversed() ?? []) {
    const captionParts = formatEventCaption(event, view.lang)
    if (captionParts !== null) return partsToPlainText(captionParts)
  }
  return ''
}
