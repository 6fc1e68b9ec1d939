import type { ClientLine, FlightSnapshot, MemberSnapshot, MomentSnapshot } from '../../embed/element/api.d.ts'
import { sentence } from '../i18n/captions/sentence.ts'
import { plain } from '../i18n/part.ts'
import { missingRules } from '../../model/recording/missing-rules.ts'
import { comparePos } from '../../model/position.ts'
import { printMicros, printPos } from '../../model/position-text.ts'
import { playbackOf } from '../session/machines/modes.ts'
import type { Session } from '../session/session.ts'
import type { MemberView, ViolationView } from '../../model/protocol/view/world.ts'
import type { AppState } from '../session/store/app-state.ts'
import { printSelection } from '../session/store/share-state.ts'

export function snapshotOf(session: Session, lines: readonly ClientLine[]): MomentSnapshot {
  const state = session.store.getState()
  const world = state.moment?.world
  const { source, step } = session.story.getSnapshot().context
  const rule = session.recording().config.rulesOff.join(',') || null
  return {
    seed: session.recording().seed,
    at: state.moment === null ? '0.000s' : printPos(state.moment.pos),
    events: state.moment?.traced ?? 0,
    traceHash: session.traceHash(),
    leader: world?.cluster.leader ?? null,
    term: world?.cluster.term ?? 0,
    revision: world?.cluster.revision ?? 0,
    members: (world?.members ?? []).map(memberOf),
    violations: (world?.violations ?? []).map(({ claim, at }: ViolationView) => ({
      claim,
      at: printMicros(at),
      rule,
    })),
    rulesOff: missingRules(session.recording().config),
    died: diedOf(state),
    client: lines,
    playing: playbackOf(session.modes.getSnapshot()) === 'playing',
    speed: state.playback.speed,
    lesson: source?.kind === 'lesson' ? source.id : null,
    step: source === null ? null : step + 1,
    selection: state.view.selection === null ? null : printSelection(state.view.selection),
    inFlight: inFlight(state, session.playhead()),
    narration: narrationOf(state),
  }
}

/** Who ended by itself up to the moment shown; the tape marks each. */
function diedOf({ run, moment }: AppState): MomentSnapshot['died'] {
  return run.marks.flatMap((mark) => {
    if (mark.kind !== 'news' || moment === null || comparePos(mark, moment.pos) > 0) return []
    const { event } = mark
    if (event.kind !== 'stopped' || event.why !== 'fatal') return []
    return [{ member: event.member, at: printMicros(event.at), line: event.text }]
  })
}

function memberOf(member: MemberView): MemberSnapshot {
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
  for (const { id, type, from, to, sent, arrivesAt, died } of state.run.flights.values()) {
    const end = died?.at ?? arrivesAt
    if (sent.at > at || end <= at) continue
    out.push({ id, type, from, to, sentAt: printMicros(sent.at), arrivesAt: printMicros(arrivesAt) })
  }
  return out.sort((a, b) => a.id - b.id)
}

/** The newest event that has a sentence, told plainly. */
function narrationOf({ moment, view }: AppState): string {
  for (const event of moment?.events.toReversed() ?? []) {
    const said = sentence(event, view.lang)
    if (said !== null) return plain(said)
  }
  return ''
}
