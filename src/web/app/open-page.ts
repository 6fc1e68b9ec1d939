import { API_EVENTS, installApi } from '../api/js-api.ts'
import { holdToLink } from '../api/held-link.ts'
import { listenToMessages } from '../api/post-message.ts'
import { chooseRun, viewOf, parseHash, sourceIn, type HashState } from '../api/url-state.ts'
import { GREETED_AT, GREETING } from '../../model/recording/opening.ts'
import { browserView } from '../session/browser-view.ts'
import { createSession } from '../session/create-session.ts'
import { PRIVATE_OPEN, type Session } from '../session/session.ts'
import type { Refusal } from '../../model/recording/refusal.ts'
import { MAKINGS, type ViewState } from '../session/store/app-state.ts'
import { storyName, type StorySource } from '../../model/story/source.ts'
import { EVERYTHING, LISTS } from '../../model/protocol/view/signs.ts'
import { beginsWithOpening, isBare } from '../ui/tour/first-visit.ts'
import { followStory } from './story-address.ts'
import { followSigns } from './story-signs.ts'
import { isReturn, keepOwnRun, ownRun } from '../session/own-run.ts'
import { startWorker } from './start-worker.ts'
import { remember, remembered } from '../session/store/stored.ts'

/** Reads the address, starts the run that it means, and listens for another address. */
export function openPage(): Session {
  const own = isReturn() ? ownRun() : null
  const { state, notes, refusals } = parseHash(own ?? location.hash)
  const asked = storyIn(state)
  const isNewcomer = own === null && isBare()
  const run = isNewcomer ? GREETED : chooseRun(state)
  const tape = remembered('tape')
  const making = MAKINGS.find((one) => isReturn() && remembered('making', 'tab') === one)
  const view: Partial<ViewState> = {
    ...browserView(),
    tape: tape === null ? !isNewcomer && asked === null : tape === 'open',
    ...(isNewcomer ? { lens: 'guide' as const } : {}),
    ...(beginsWithOpening() ? { opening: { told: [], over: null }, shown: LISTS } : {}),
    plainLessons: remembered('lessons') !== 'all',
    ...viewOf(state),
    ...(making !== undefined && { making, lens: 'guide', tape: false, opening: null, shown: EVERYTHING }),
  }
  const session = createSession({
    spawn: startWorker,
    recording: run.recording,
    at: run.at,
    view,
    play: plays(state, view),
    ...(state.speed === null ? {} : { speed: state.speed }),
  })
  tell(session, [...notes, ...run.notes], [...refusals, ...run.refusals])
  holdToLink(session, state)
  listenToMessages(installApi(session, window), window, {
    allow: state.allow,
    // Only another file can hold a file in a frame.
    ownOrigin: location.protocol === 'file:' ? 'null' : location.origin,
    closed: () => (session.store.getState().view.privateOpen ? PRIVATE_OPEN : null),
    events: API_EVENTS,
  })
  followStory(session)
  followSigns(session)
  addEventListener('pagehide', () => {
    const now = session.story.getSnapshot()
    remember('making', session.store.getState().view.making ?? '', 'tab')
    if (now.matches('closed') || now.hasTag('tried')) keepOwnRun(session)
  })
  if (asked !== null) session.story.send({ type: 'OPEN', ...asked })
  addEventListener(
    'hashchange',
    ({ oldURL, newURL }) => void follow(session, new URL(oldURL).hash, new URL(newURL).hash),
  )
  return session
}

/** Another address, typed or chosen from the history, in the same page. `hash`: a story that was open may have written its own over it since. */
async function follow(session: Session, before: string, hash: string): Promise<void> {
  const own = ownRun()
  const { state, notes, refusals } = parseHash(own ?? hash)
  const asked = storyIn(state)
  if (asked !== null) {
    const { source, step } = session.story.getSnapshot().context
    const isOpen =
      source !== null && storyName(source) === storyName(asked.source) && source.list === asked.source.list
    // The way back leads to what the reader has made of his run.
    if (source === null) keepOwnRun(session, before)
    const { lang, theme } = viewOf(state)
    session.show({
      ...(lang !== undefined && { lang }),
      ...(theme !== undefined && { theme }),
      ...(state.present && { present: true }),
    })
    if (asked.resumes) {
      await session.load(state.recording, state.at)
      session.story.send({ type: 'OPEN', ...asked })
    } else if (isOpen) {
      if (step !== asked.step) session.story.send({ type: 'GO', step: asked.step })
    } else session.story.send({ type: 'OPEN', ...asked })
    return tell(session, notes, refusals)
  }
  session.story.send({ type: 'LEAVE' })
  const run = own === null && isBare() ? GREETED : chooseRun(state)
  const { selection, embed, ...view } = viewOf(state)
  session.show({
    ...(view.lens === undefined ? {} : { lens: view.lens }),
    ...(view.theme === undefined ? {} : { theme: view.theme }),
    ...(view.lang === undefined ? {} : { lang: view.lang }),
    ...(view.motion === undefined ? {} : { motion: view.motion }),
    ...(view.present === undefined ? {} : { present: view.present }),
  })
  if (state.speed !== null) session.setSpeed(state.speed)
  await session.load(run.recording, run.at)
  session.select(selection ?? null)
  if (
    plays(state, { ...(embed === undefined ? {} : { embed }), motion: session.store.getState().view.motion })
  )
    session.play()
  else session.pause()
  holdToLink(session, state)
  tell(session, [...notes, ...run.notes], [...refusals, ...run.refusals])
}

const GREETED = { recording: GREETING, at: GREETED_AT, notes: [], refusals: [] }

interface Asked {
  readonly source: StorySource
  readonly step: number
  readonly resumes: boolean
}

/** The story that an address names. With a recording, a task is somebody's attempt at it. */
function storyIn(state: HashState): Asked | null {
  const source = sourceIn(state)
  return source === null ? null : { source, step: (state.step ?? 1) - 1, resumes: state.recording !== null }
}

/** By its own word, else on the page and not in a frame of somebody's, and not where motion is unwelcome. */
function plays(state: HashState, view: Partial<ViewState>): boolean {
  return state.play ?? ((view.embed ?? null) === null && view.motion !== 'reduced')
}

/** One console note for what was ignored, one sentence on the page for what was refused. */
function tell(session: Session, notes: readonly string[], refusals: readonly Refusal[]): void {
  if (notes.length > 0) console.info(`etcdscope: ${notes.join(' ')}`)
  if (refusals.length > 0) session.refuse({ why: 'several', all: refusals })
}
