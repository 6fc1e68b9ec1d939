import type {
  ApiEvent,
  ApiEventOf,
  ClientLine,
  Etcdscope,
  LoadSource,
  ShowView,
} from '../../embed/element/api.d.ts'
import type { StorySource } from '../../model/story/source.ts'
import { comparePos } from '../../model/position.ts'
import { parsePos, printMicros, printPos } from '../../model/position-text.ts'
import { defaultConfig } from '../../model/recording/config.ts'
import { RECORDING_VERSION } from '../../model/recording/recording.ts'
import { isNewsOfRun } from '../../model/recording/refusal.ts'
import { ETCDSCOPE_VERSION } from '../../model/recording/expected.ts'
import { openingOf } from '../../model/script/script-opening.ts'
import { addressProblemText } from '../../model/recording/address-problem.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { Landmark } from '../../model/protocol/messages.ts'
import type { Session } from '../session/session.ts'
import { opened } from '../session/machines/story-machine.ts'
import type { AppState, Notice, SpeedChoice } from '../session/store/app-state.ts'
import { printSelection } from '../session/store/share-state.ts'
import { STEP_UNITS } from '../../model/events/telling.ts'
import { snapshotOf } from './snapshot.ts'
import { viewOf, parseHash } from './url-state.ts'

export const API_EVENTS: readonly ApiEvent['event'][] = [
  'ready',
  'step',
  'election',
  'commit',
  'violation',
  'lessonStep',
  'selection',
  'error',
]

export function createApi(session: Session): Etcdscope {
  const lines: ClientLine[] = []
  let queue: Promise<unknown> = Promise.resolve()
  const act: Etcdscope['act'] = (line, how = {}) => {
    const run = queue.then(async () => {
      const result = await session.line(text(line, 'a line'), how.watch === true)
      lines.push({ line, ...result })
      return result
    })
    queue = run.catch(() => undefined)
    return run
  }
  return {
    version: ETCDSCOPE_VERSION,
    ready: () => whenReady(session),
    state: () => snapshotOf(session, lines),
    act,
    play(speed) {
      if (speed === undefined) session.play()
      else session.play(speedOf(speed))
    },
    pause: () => session.pause(),
    step: (n = 1, unit = 'event') => {
      if (!Number.isInteger(n) || Math.abs(n) > 1000) return reject('A step is a whole number up to 1000.')
      if (!STEP_UNITS.includes(unit)) return reject('A step is by "sentence", "event" or "message".')
      return unlessRefused(session, () => session.step(n, unit))
    },
    undo: () => unlessRefused(session, () => session.undo()),
    show: (view) => show(session, view),
    seek: (at) => seek(session, at),
    load: (source) => load(session, source, lines, act),
    recording: () => session.recording(),
    traceHash: () => session.traceHash(),
    link: () => session.link(),
    on: (event, listener) => listen(session, event, listener),
  }
}

/** Sets `window.etcdscope`. Returns the same. */
export function installApi(session: Session, target: object): Etcdscope {
  const api = createApi(session)
  Object.defineProperty(target, 'etcdscope', { value: Object.freeze(api), configurable: true })
  return api
}

function reject(reason: string): Promise<never> {
  return Promise.reject(new Error(reason))
}

function text(value: unknown, what: string): string {
  if (typeof value !== 'string') throw new Error(`${what} is text.`)
  return value
}

function speedOf(speed: unknown): SpeedChoice {
  if (speed === 'director') return speed
  if (typeof speed === 'number' && speed >= 0.001 && speed <= 100) return speed
  throw new Error('A speed is "director" or a number from 0.001 to 100.')
}

/** The session says refusals as notices; a script gets them as rejections. */
async function unlessRefused(session: Session, call: () => Promise<void>): Promise<void> {
  const before = session.store.getState().notice?.id ?? 0
  await call()
  const { notice, status } = session.store.getState()
  if (status.kind === 'halted') throw new Error(`The simulation stopped: ${status.claim}.`)
  if (status.kind === 'failed') throw new Error(status.reason)
  if (notice !== null && notice.id > before && isRefusal(notice)) throw new Error(notice.text)
}

/** For scripts, "not found" is an error too. A link that now plays differently is not: it still loads. */
function isRefusal({ tone, refusal }: Notice): boolean {
  return tone === 'refusal' || (refusal !== null && !isNewsOfRun(refusal))
}

/** The cluster stands, and so does the scene or the lesson that the address names. */
async function whenReady(session: Session): Promise<void> {
  await whenStarted(session)
  await opened(session.story)
}

function whenStarted(session: Session): Promise<void> {
  return new Promise((resolve, refuse) => {
    const settle = ({ status }: AppState): boolean => {
      if (status.kind === 'loading') return false
      if (status.kind === 'failed') refuse(new Error(status.reason))
      else resolve()
      return true
    }
    if (settle(session.store.getState())) return
    const stop = session.store.subscribe((state) => {
      if (settle(state)) stop()
    })
  })
}

const LANDMARKS: readonly Landmark[] = ['election', 'refusal', 'commit', 'fault', 'violation']

function seek(session: Session, at: unknown): Promise<void> {
  if (typeof at !== 'string') return reject('A moment is text, like 12.480s or next election.')
  const mark = /^(next|previous) (\w+)$/.exec(at.trim())
  const what = LANDMARKS.find((known) => known === mark?.[2])
  if (mark !== null && what !== undefined) {
    const direction = mark[1] === 'next' ? 'next' : 'previous'
    return unlessRefused(session, () => session.seekLandmark(direction, what))
  }
  const pos = parsePos(at)
  return pos.ok ? unlessRefused(session, () => session.seek(pos.value)) : reject(pos.error)
}

async function load(
  session: Session,
  source: LoadSource,
  lines: ClientLine[],
  act: Etcdscope['act'],
): Promise<void> {
  if (typeof source !== 'object' || source === null) throw new Error('What to load is a record.')
  const { step = 1, recording, seed, script } = source
  const told = (['scene', 'lesson', 'exercise'] as const).find((kind) => source[kind] !== undefined)
  if (told !== undefined) {
    await tell(session, told, source[told], step)
    lines.length = 0
    return
  }
  if (recording === undefined && seed === undefined && script === undefined) {
    throw new Error('Say what to load: scene, lesson, exercise, recording, seed or script.')
  }
  if (seed !== undefined && !(Number.isSafeInteger(seed) && seed >= 0))
    throw new Error('A seed is a whole number from 0.')
  const typed = script === undefined ? '' : text(script, 'A script')
  const opening = openingOf(typed, defaultConfig(5))
  if (!opening.ok) throw new Error(`The script is refused: ${opening.error}.`)
  const { config, lines: done } = opening.value
  const plainRun = { version: RECORDING_VERSION, seed: seed ?? 1, config, inputs: [] }
  await unlessRefused(session, () => session.load(recording ?? plainRun, null))
  lines.length = 0
  for (const line of typed.split('\n').slice(recording === undefined ? done : 0)) await act(line)
}

/** Opens a step of the guide; resolves when the page shows its moment. */
async function tell(session: Session, kind: StorySource['kind'], id: unknown, step: number): Promise<void> {
  const source = { kind, id: text(id, `A ${kind}`) }
  if (!Number.isSafeInteger(step) || step < 1) throw new Error('A step is a whole number from 1.')
  session.openStory(source, step - 1)
  const { context } = await opened(session.story)
  if (context.problem !== null) throw new Error(context.problem.replace(/^there/, 'There'))
}

function show(session: Session, view: ShowView): void {
  if (typeof view !== 'object' || view === null) throw new Error('A view is a record.')
  if (Object.keys(view).length === 0)
    throw new Error('Say what to show: lens, select, theme, lang or present.')
  const { state, refusals, notes } = parseHash(
    Object.entries(view)
      .map(
        ([key, value]) =>
          `${key}=${encodeURIComponent(typeof value === 'boolean' ? Number(value) : String(value))}`,
      )
      .join('&'),
  )
  const [bad] = refusals
  if (bad?.why === 'bad-address')
    throw new Error(`The view says ${bad.key}=${bad.value}: ${addressProblemText(bad.problem)}`)
  if (notes[0] !== undefined) throw new Error(notes[0])
  const { lens, theme, lang } = viewOf(state)
  session.show({
    ...(lens !== undefined && { lens }),
    ...(theme !== undefined && { theme }),
    ...(lang !== undefined && { lang }),
    ...(view.present !== undefined && { present: view.present }),
  })
  if (state.selection !== null) session.select(state.selection)
}

function listen<K extends ApiEvent['event']>(
  session: Session,
  wanted: K,
  listener: (e: ApiEventOf<K>) => void,
): () => void {
  if (!API_EVENTS.includes(wanted)) throw new Error(`An event is one of ${API_EVENTS.join(', ')}.`)
  const hear = listener as (e: ApiEvent) => void
  if (wanted === 'lessonStep') return listenToLessons(session, hear)
  return session.store.subscribe((state, before) => {
    for (const event of eventsBetween(before, state)) {
      if (event.event === wanted) hear(event)
    }
  })
}

/** Tells each step that is entered from now on. The one that is open already is no news. */
function listenToLessons(session: Session, hear: (e: ApiEvent) => void): () => void {
  let known = openStep(session)
  const lessons = session.story.subscribe(() => {
    const now = openStep(session)
    if (now !== null && (now.lesson !== known?.lesson || now.step !== known.step))
      hear({ event: 'lessonStep', ...now })
    known = now
  })
  return () => lessons.unsubscribe()
}

/** The lesson that is open and its step, from 1. */
function openStep({ story }: Session): { readonly lesson: string; readonly step: number } | null {
  const { source, story: opened, step, drawn } = story.getSnapshot().context
  return source?.kind === 'lesson' && opened !== null && drawn === null
    ? { lesson: source.id, step: step + 1 }
    : null
}

/** What a change of the page's state is to an outsider. */
export function eventsBetween(before: AppState, after: AppState): readonly ApiEvent[] {
  const out: ApiEvent[] = []
  if (before.status.kind !== 'ready' && after.status.kind === 'ready') out.push({ event: 'ready' })
  if (after.status !== before.status && after.status.kind === 'halted') {
    out.push({ event: 'error', message: `The simulation stopped: ${after.status.claim}.` })
  }
  if (after.notice !== null && after.notice !== before.notice && isRefusal(after.notice)) {
    out.push({ event: 'error', message: after.notice.text })
  }
  if (after.moment !== null && after.moment !== before.moment) {
    const { pos, hash } = after.moment
    out.push({ event: 'step', at: printPos(pos), traceHash: hash })
    const known = isOnward(before, after) ? (before.moment?.events.at(-1)?.id ?? -1) : Infinity
    for (const event of after.moment.events) if (event.id > known) out.push(...told(event))
  }
  if (after.view.selection !== before.view.selection) {
    const { selection } = after.view
    out.push({ event: 'selection', selection: selection === null ? null : printSelection(selection) })
  }
  return out
}

/** Later in what may be the same run: what happened in between is news. Going back, or elsewhere, is not. */
function isOnward(before: AppState, after: AppState): boolean {
  if (before.moment === null || after.moment === null) return false
  if (before.run.recording?.seed !== after.run.recording?.seed) return false
  return comparePos(before.moment.pos, after.moment.pos) < 0
}

function told(event: TraceEvent): readonly ApiEvent[] {
  if (event.kind === 'election' && event.result === 'won' && !event.pre) {
    return [{ event: 'election', leader: event.member, term: event.term, at: printMicros(event.at) }]
  }
  if (event.kind === 'committed' && event.leads) {
    return [{ event: 'commit', leader: event.member, index: event.to, at: printMicros(event.at) }]
  }
  if (event.kind === 'violation')
    return [{ event: 'violation', claim: event.claim, at: printMicros(event.at) }]
  return []
}
