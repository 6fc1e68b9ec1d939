import type { ReactNode } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { onTestFinished } from 'vitest'

import type { Input } from '../../src/model/input/input.ts'
import type { StorageView } from '../../src/model/frames/storage.ts'
import type { World } from '../../src/model/frames/world.ts'
import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import { createSession } from '../../src/web/session/create-session.ts'
import { SessionProvider } from '../../src/web/session/session-context.tsx'
import type { Session } from '../../src/web/session/session.ts'
import type { UiViewState } from '../../src/web/session/store/app-state.ts'
import { createHealthyTestWorld, FIXTURE_TIME } from './worlds.ts'

/** Creates a session for one test that displays a hand-built world. It has no worker, and collects its inputs in `sent`. */
export function createStaticSession(
  world: World = createHealthyTestWorld(3),
  view: Partial<UiViewState> = {},
  storage?: StorageView,
): Session & { readonly sent: readonly Input[] } {
  const spawn = () => new Promise<Worker>(() => undefined)
  const session = createSession({ spawn, recording: DEFAULT_RECORDING, at: null, view, play: false })
  onTestFinished(() => session.dispose())
  const pos = { at: FIXTURE_TIME, seq: 0 }
  session.store.setState(({ run }) => ({
    moment: { pos, hash: '', world, events: [] },
    run: { ...run, storage: storage === undefined ? [] : [{ pos, causes: [], view: storage }] },
  }))
  // On a server, zustand renders the initial state.
  session.store.getInitialState = session.store.getState
  const sent: Input[] = []
  return { ...session, sent, act: (...inputs) => Promise.resolve(void sent.push(...inputs)) }
}

/** Renders once, without effects, and returns the texts in document order. */
export function renderTexts(node: ReactNode, session: Session = createStaticSession()): string[] {
  return renderToStaticMarkup(<SessionProvider session={session}>{node}</SessionProvider>)
    .split(/<[^>]*>/)
    .flatMap((text) => text.trim() || [])
}

/** Returns a hook's result in its first render. */
export function renderHook<T>(useHook: () => T, session: Session): T {
  const results: T[] = []
  const Probe = () => void results.push(useHook())
  renderTexts(<Probe />, session)
  return results[0] as T
}
