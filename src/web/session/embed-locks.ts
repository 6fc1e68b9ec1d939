import type { CommandLineResult } from './run-controls.ts'
import type { Session } from './session.ts'
import type { EmbedSettings } from './store/app-state.ts'

const LOCKED = { act: { why: 'act-locked' }, seek: { why: 'seek-locked' } } as const
/** Result of a line that a lock prevented from running. */
const LOCKED_RESULT: CommandLineResult = { stdout: '', stderr: '', exit: 2 }

/**
 * Wraps a session for the UI so that calls locked by the URL (`lock=act`, `seek` or both) are rejected. Trusted scripts
 * use the unwrapped session.
 */
export function withEmbedLocks(session: Session): Session {
  const isLocked = (what: keyof typeof LOCKED): boolean => {
    const lock = session.store.getState().view.embed?.lock ?? null
    return lock === what || lock === 'all'
  }
  /** Runs the call unless it is locked, in which case it shows an error and resolves to `fallback`. */
  const unlessLocked = <R>(what: keyof typeof LOCKED, call: () => Promise<R>, fallback: R): Promise<R> => {
    if (!isLocked(what)) return call()
    session.showError(LOCKED[what])
    return Promise.resolve(fallback)
  }
  const seek = (call: () => Promise<void>): Promise<void> => unlessLocked('seek', call, undefined)
  const act = (call: () => Promise<void>): Promise<void> => unlessLocked('act', call, undefined)
  return {
    ...session,
    step: (n, unit) => seek(() => session.step(n, unit)),
    seek: (to) => seek(() => session.seek(to)),
    seekLandmark: (direction, what) => seek(() => session.seekLandmark(direction, what)),
    scrubStart: () => (isLocked('seek') ? undefined : session.scrubStart()),
    scrub: (at) => (isLocked('seek') ? undefined : session.scrub(at)),
    scrubEnd: () => (isLocked('seek') ? undefined : session.scrubEnd()),
    act: (input) => act(() => session.act(input)),
    addMember: (options) => act(() => session.addMember(options)),
    removeMember: (member, options) => act(() => session.removeMember(member, options)),
    actOnStorage: (action, member) => act(() => session.actOnStorage(action, member)),
    playDemo: (id) => act(() => session.playDemo(id)),
    playWhatIf: () => act(() => session.playWhatIf()),
    endDemo: () => act(() => session.endDemo()),
    setTraffic: (on) => act(() => session.setTraffic(on)),
    sendForm: () => act(() => session.sendForm()),
    runLine: (text, watch, typed) =>
      unlessLocked('act', () => session.runLine(text, watch, typed), LOCKED_RESULT),
    undo: () => act(() => session.undo()),
    redo: () => act(() => session.redo()),
    restoreBranch: (branch, at) => act(() => session.restoreBranch(branch, at)),
    load: (recording, at, options) => act(() => session.load(recording, at, options)),
    startRun: (recording, at) => act(() => session.startRun(recording, at)),
    resetRun: () => act(() => session.resetRun()),
    armTool: (tool) => (tool !== null && isLocked('act') ? undefined : session.armTool(tool)),
    setFormOpen: (writing) => (writing && isLocked('act') ? undefined : session.setFormOpen(writing)),
  }
}

/** Returns whether an embed's settings allow going from step to step. */
export function allowsNavigation({ controls, lock }: EmbedSettings): boolean {
  return controls !== 'none' && lock !== 'seek' && lock !== 'all'
}
