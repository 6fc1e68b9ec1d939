import { getOwnRules, hasOwnRule } from '../../model/rules/config.ts'
import { formatHashParams } from '../../base/hash-params.ts'
import type {
  ApiEvent,
  ApiEventOf,
  ClientLine,
  Etcdscope,
  LoadSource,
  ShowView,
  FlightSnapshot,
  MemberSnapshot,
  MomentSnapshot,
} from '../../embed/api.d.ts'
import type { StoryUrlRef } from '../../story/story-ref.ts'
import { atPhase } from '../../model/playhead-time.ts'
import { comparePos, posAtEndOfInstant, parsePos, formatSimTime, formatPos } from '../../model/position.ts'
import { defaultClusterConfig, getDisabledSafetyRules } from '../../model/recording/config.ts'
import { RECORDING_VERSION, ETCDSCOPE_VERSION } from '../../model/recording/recording.ts'
import { isReplayMismatch } from '../../model/errors/user-error.ts'
import { parseLabScriptHeader, SCRIPT_MEMBER_COUNT } from '../../story/script/script-header.ts'
import { formatUrlError, formatUserError } from '../../model/errors/user-error-text.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import { LANDMARKS } from '../session/commands/command.ts'
import type { Session } from '../session/session.ts'
import type { PlaybackSpeed } from '../../playback/playhead.ts'
import type { AppSelection, AppState, Notice } from '../session/store/app-state.ts'
import { hasWhyCard, PLAYBACK_STEP_UNITS } from '../../model/events/event-display.ts'
import { findOpenedMember, viewStateFromUrlHash, parseUrlHash } from '../session/url/parse-url.ts'
import { formatEventCaption } from '../../i18n/captions.ts'
import { partsToPlainText } from '../../i18n/text-part.ts'
import { selectPlaybackMode } from '../session/modes/modes.ts'
import { isInFlight, type MemberView, type InvariantViolationView } from '../../model/frames/world.ts'
import type { Command, CommandOutcome } from '../session/commands/command.ts'
import { readCapabilities } from '../session/capabilities.ts'
import { SELECTION } from '../session/url/codecs.ts'

export const PUBLIC_API_EVENT_NAMES: readonly ApiEvent['event'][] = [
  'ready',
  'step',
  'election',
  'commit',
  'violation',
  'lessonStep',
  'selection',
  'error',
]

/** @param drawn Reads the picture. By default there is none, as for a session without a page. */
export function createPublicApi(
  session: Session,
  drawn: Etcdscope['drawn'] = () => ({ caption: '', stage: null, marks: [], status: null, demo: null }),
): Etcdscope {
  const lines: ClientLine[] = []
  return {
    version: ETCDSCOPE_VERSION,
    ready: () => session.settled().then(() => throwIfFailed(session)),
    state: () => buildApiStateSnapshot(session, lines),
    drawn,
    act: async (line, how = {}) => {
      const output = await session.runLine(expectString(line, 'a line'), how.watch === true)
      lines.push({ line, ...output })
      return output
    },
    play(speed) {
      if (speed !== undefined) session.chooseSpeed(parseSpeedChoice(speed))
      getTransport(session).play()
    },
    pause: () => getTransport(session).pause(),
    step: (n = 1, unit = 'event') => {
      if (!Number.isInteger(n) || Math.abs(n) > 1000) return reject('The step must be an integer up to 1000.')
      if (!PLAYBACK_STEP_UNITS.includes(unit))
        return reject('The step unit must be "caption", "event" or "message".')
      return runOrThrow(session, { type: 'step', n, unit })
    },
    undo: () => runOrThrow(session, { type: 'undo' }),
    show: (view) => show(session, view),
    seek: (at) => seek(session, at),
    load: (source) => load(session, source, lines),
    recording: () => session.recording(),
    traceHash: () => session.traceHash(),
    link: () => session.link(),
    on: (event, listener) => listen(session, event, listener),
  }
}

/** Creates the public API, installs it as `target.etcdscope` (normally on `window`) and returns it. */
export function installPublicApi(session: Session, target: object, drawn?: Etcdscope['drawn']): Etcdscope {
  const api = createPublicApi(session, drawn)
  Object.defineProperty(target, 'etcdscope', { value: Object.freeze(api), configurable: true })
  return api
}

/** In an embed, Play and Pause mean what the control bar's button does. */
function getTransport(session: Session): Pick<Session['embed'], 'play' | 'pause' | 'isPlaying'> {
  if (readCapabilities(session).hasControlBar) return session.embed
  return {
    play: () => session.play(),
    pause: () => session.pauseForUser(),
    isPlaying: () => selectPlaybackMode(session.modes.getSnapshot()) === 'playing',
  }
}

function reject(reason: string): Promise<never> {
  return Promise.reject(new Error(reason))
}

function expectString(value: unknown, what: string): string {
  if (typeof value !== 'string') throw new Error(`${what} must be a string.`)
  return value
}

function parseSpeedChoice(speed: unknown): PlaybackSpeed {
  if (speed === 'auto') return speed
  if (typeof speed === 'number' && speed >= 0.001 && speed <= 100) return speed
  throw new Error('The speed must be "auto" or a number from 0.001 to 100.')
}

async function runOrThrow(session: Session, command: Command): Promise<void> {
  throwIfRefused(session, await session.dispatch(command))
}

/** Throws if a command has posted an error notice, or the simulation has halted or failed. */
function throwIfRefused({ store }: Session, { notice }: CommandOutcome): void {
  const { status } = store.getState()
  if (status.kind === 'halted') throw new Error(`The simulation stopped: ${status.message}.`)
  if (status.kind === 'failed') throw new Error(status.reason)
  if (notice !== undefined && isErrorNotice(notice)) throw new Error(notice.text)
}

/**
 * Returns whether a notice is an error for API callers. "Not found" is; a replay mismatch is not, because the link
 * still loads.
 */
function isErrorNotice({ tone, error }: Notice): boolean {
  return tone === 'error' || (error !== null && !isReplayMismatch(error))
}

/** Throws if the cluster could not start, or if the story that the URL names could not be opened. */
function throwIfFailed({ store, story }: Session): void {
  const { status } = store.getState()
  const { problem } = story.getSnapshot().context
  if (status.kind === 'failed') throw new Error(status.reason)
  if (problem !== null) throw new Error(problem.replace(/^there/, 'There'))
}

function seek(session: Session, at: unknown): Promise<void> {
  if (typeof at !== 'string') return reject('The moment must be a string, like 12.480s or next election.')
  if (at.trim() === 'end') return session.embed.skipToEnd()
  const mark = /^(next|previous) (\w+)$/.exec(at.trim())
  const what = LANDMARKS.find((known) => known === mark?.[2])
  if (mark !== null && what !== undefined) {
    const direction = mark[1] === 'next' ? 'next' : 'previous'
    return runOrThrow(session, { type: 'seekLandmark', direction, what })
  }
  // Digits beyond the microsecond are the phase of a hold.
  const phased = /^(\d+)\.(\d{6})(\d+)s$/.exec(at.trim())
  if (phased !== null) {
    const time = atPhase(Number(`${phased[1]}${phased[2]}`), Number(`0.${phased[3]}`))
    return runOrThrow(session, { type: 'seek', to: posAtEndOfInstant(time) })
  }
  const pos = parsePos(at)
  return pos.ok ? runOrThrow(session, { type: 'seek', to: pos.value }) : reject(pos.error)
}

async function load(session: Session, source: LoadSource, lines: ClientLine[]): Promise<void> {
  if (typeof source !== 'object' || source === null)
    throw new Error('The argument of load must be an object.')
  const { step = 1, recording, seed, script } = source
  const storyKind = (['scene', 'lesson', 'exercise'] as const).find((kind) => source[kind] !== undefined)
  if (storyKind !== undefined) {
    await openStory(session, storyKind, source[storyKind], step)
    lines.length = 0
    return
  }
  if (recording === undefined && seed === undefined && script === undefined) {
    throw new Error('Specify what to load: scene, lesson, exercise, recording, seed or script.')
  }
  if (seed !== undefined && !(Number.isSafeInteger(seed) && seed >= 0))
    throw new Error('The seed must be a non-negative integer.')
  const scriptText = script === undefined ? '' : expectString(script, 'A script')
  const header = parseLabScriptHeader(
    scriptText,
    defaultClusterConfig(script === undefined ? 5 : SCRIPT_MEMBER_COUNT),
  )
  if (!header.ok) throw new Error(`The script is invalid: ${header.error}.`)
  const { config } = header.value
  const plainRun = { version: RECORDING_VERSION, seed: header.value.seed ?? seed ?? 1, config, inputs: [] }
  const outcome = await session.dispatch({
    type: 'load',
    recording: recording ?? plainRun,
    at: null,
    script,
    options: { progress: 'cancelable' },
  })
  throwIfRefused(session, outcome)
  lines.length = 0
  for (const { line, stdout, stderr, exit } of outcome.scriptLines ?? [])
    lines.push({ line, stdout, stderr, exit })
}

/** Opens a scene, lesson or exercise at a 1-based step. Resolves once that step is displayed. */
async function openStory(
  session: Session,
  kind: StoryUrlRef['kind'],
  id: unknown,
  step: number,
): Promise<void> {
  const source = { kind, id: expectString(id, `A ${kind}`) }
  if (!Number.isSafeInteger(step) || step < 1) throw new Error('The step must be a positive integer.')
  await session.dispatch({ type: 'openStory', source, step: step - 1 })
  throwIfFailed(session)
}

/** Validates a view at once, and shows it after the earlier calls. */
function show(session: Session, view: ShowView): void {
  if (typeof view !== 'object' || view === null) throw new Error('The view must be an object.')
  if (Object.keys(view).length === 0)
    throw new Error('Specify what to show: view, notation, panel, select, theme, lang or present.')
  const params = new URLSearchParams()
  for (const [key, value] of Object.entries(view))
    params.set(key, String(typeof value === 'boolean' ? Number(value) : value))
  const { state, errors } = parseUrlHash(formatHashParams(params))
  const [bad] = errors
  if (bad?.why === 'bad-url')
    throw new Error(`The view has an invalid field ${bad.key}=${bad.value}: ${formatUrlError(bad.problem)}`)
  if (bad !== undefined) throw new Error(formatUserError(bad))
  if (state.view !== null) session.switchView(state.view, findOpenedMember(state))
  // Reduced motion is the reader's own choice.
  void session.dispatch({ type: 'setView', view: viewStateFromUrlHash({ ...state, motion: null }) })
}

function listen<K extends ApiEvent['event']>(
  session: Session,
  eventName: K,
  listener: (e: ApiEventOf<K>) => void,
): () => void {
  if (!PUBLIC_API_EVENT_NAMES.includes(eventName))
    throw new Error(`The event must be one of ${PUBLIC_API_EVENT_NAMES.join(', ')}.`)
  const emit = (event: ApiEvent): void => {
    try {
      listener(event as ApiEventOf<K>)
    } catch (error) {
      // A bug in the caller's listener must not interrupt the change that it hears of.
      console.error(error)
    }
  }
  if (eventName === 'lessonStep') return listenToLessons(session, emit)
  return session.store.subscribe((state, before) => {
    for (const event of apiEventsForStateChange(before, state)) {
      if (event.event === eventName) emit(event)
    }
  })
}

/** Calls the listener each time a lesson step is entered, but not for the step that is already open. */
function listenToLessons(session: Session, emit: (e: ApiEvent) => void): () => void {
  let known = currentLessonStep(session)
  const lessons = session.story.subscribe(() => {
    const now = currentLessonStep(session)
    if (now !== null && (now.lesson !== known?.lesson || now.step !== known.step))
      emit({ event: 'lessonStep', ...now })
    known = now
  })
  return () => lessons.unsubscribe()
}

/** Returns the open lesson and its 1-based step, or null if no lesson step is displayed. */
function currentLessonStep({ story }: Session): { readonly lesson: string; readonly step: number } | null {
  const { source, story: opened, step } = story.getSnapshot().context
  return source?.kind === 'lesson' && opened !== null ? { lesson: source.id, step: step + 1 } : null
}

/** Returns the public API events that a change of app state emits. */
function apiEventsForStateChange(before: AppState, after: AppState): readonly ApiEvent[] {
  const out: ApiEvent[] = []
  if (!selectIsReady(before) && selectIsReady(after)) out.push({ event: 'ready' })
  if (after.status !== before.status && after.status.kind === 'halted') {
    out.push({ event: 'error', message: `The simulation stopped: ${after.status.message}.` })
  }
  if (after.notice !== null && after.notice !== before.notice && isErrorNotice(after.notice)) {
    out.push({ event: 'error', message: after.notice.text })
  }
  if (after.moment !== null && after.moment !== before.moment) {
    const { pos, hash } = after.moment
    out.push({ event: 'step', at: formatPos(pos), traceHash: hash })
    const known = hasMovedForward(before, after) ? (before.moment?.events.at(-1)?.id ?? -1) : Infinity
    for (const event of after.moment.events) if (event.id > known) out.push(...traceEventToApiEvents(event))
  }
  if (after.view.selection !== before.view.selection) {
    const { selection } = after.view
    out.push({ event: 'selection', selection: formatSelection(selection) })
  }
  return out
}

/**
 * Returns whether the playhead moved forward in a run with the same seed. Only then are the trace events in between
 * reported.
 */
function hasMovedForward(before: AppState, after: AppState): boolean {
  if (before.moment === null || after.moment === null) return false
  if (before.run.recording?.seed !== after.run.recording?.seed) return false
  return comparePos(before.moment.pos, after.moment.pos) < 0
}

function traceEventToApiEvents(event: TraceEvent): readonly ApiEvent[] {
  if (event.kind === 'election' && event.result === 'won' && !event.pre) {
    return [{ event: 'election', leader: event.member, term: event.term, at: formatSimTime(event.at) }]
  }
  if (event.kind === 'committed' && event.leads) {
    return [{ event: 'commit', leader: event.member, index: event.to, at: formatSimTime(event.at) }]
  }
  if (event.kind === 'violation')
    return [{ event: 'violation', claim: event.invariant, at: formatSimTime(event.at) }]
  return []
}

export function buildApiStateSnapshot(session: Session, lines: readonly ClientLine[]): MomentSnapshot {
  const state = session.store.getState()
  const world = state.moment?.world
  const { source, step } = session.story.getSnapshot().context
  const { config } = session.recording()
  const rule = config.rulesOff.join(',') || null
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
    rulesOff: getDisabledSafetyRules(config),
    ...(hasOwnRule(config) && { ownRules: getOwnRules(config) }),
    died: findFatalExits(state),
    client: [...lines],
    playing: getTransport(session).isPlaying(),
    speed: state.playback.speed,
    lesson: source?.kind === 'lesson' ? source.id : null,
    step: source === null ? null : step + 1,
    selection: formatSelection(state.view.selection),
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
  for (const flight of state.run.flights.values()) {
    if (!isInFlight(flight, at)) continue
    const { id, type, from, to, sent, arrivesAt } = flight
    out.push({ id, type, from, to, sentAt: formatSimTime(sent.at), arrivesAt: formatSimTime(arrivesAt) })
  }
  return out.sort((a, b) => a.id - b.id)
}

/** Returns the caption of the latest event that has one, as plain text, or an empty string. */
function latestCaptionText({ moment, view }: AppState): string {
  for (const event of moment?.events.toReversed() ?? []) {
    // Most ignored messages are routine.
    if (event.kind === 'message-ignored' && !hasWhyCard(event)) continue
    const captionParts = formatEventCaption(event, view.lang)
    if (captionParts !== null) return partsToPlainText(captionParts)
  }
  return ''
}

/** Returns whether the cluster has started and the page shows everything that its URL names. */
function selectIsReady({ status, isOpeningUrl }: AppState): boolean {
  return status.kind === 'ready' && !isOpeningUrl
}

/** Names what is selected. Unlike in a URL, an entry has one name, wherever it was clicked. */
function formatSelection(selection: AppSelection | null): string | null {
  if (selection?.kind !== 'entry') return selection && SELECTION.format(selection)
  const { kind, member, index, term } = selection
  return SELECTION.format({ kind, member, index, term })
}
