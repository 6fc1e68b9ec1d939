import { formatUserError } from '../../../model/errors/user-error-text.ts'
import type { UserError } from '../../../model/errors/user-error.ts'
import { isStoryRecorded } from '../story/story-machine.ts'
import type { Session } from '../session.ts'

const LOCKED = { act: { why: 'act-locked' }, seek: { why: 'seek-locked' } } as const
export const RECORDED_RUN_ERROR = { why: 'recorded-run' } as const

/**
 * Wraps a session so that it rejects the calls that the URL locks (`lock=act`, `seek` or both), and those that would
 * change the run of a recorded story.
 * @param isTrusted True for the host page's scripts, to which the URL's locks do not apply.
 */
export function withEmbedLocks(session: Session, isTrusted = false): Session {
  const isLockedByUrl = (what: keyof typeof LOCKED): boolean => {
    const lock = session.store.getState().view.embed?.lock ?? null
    return !isTrusted && (lock === what || lock === 'all')
  }
  const isRecorded = (): boolean => isStoryRecorded(session.story.getSnapshot())
  const isLocked = (what: keyof typeof LOCKED): boolean =>
    isLockedByUrl(what) || (what === 'act' && isRecorded())
  const errorFor = (what: keyof typeof LOCKED): UserError =>
    isLockedByUrl(what) ? LOCKED[what] : RECORDED_RUN_ERROR
  /** Runs the call unless it is locked, in which case it shows an error and resolves to `fallback`. */
  const unlessLocked = <R>(what: keyof typeof LOCKED, call: () => Promise<R>, fallback: R): Promise<R> => {
    if (!isLocked(what)) return call()
    session.showError(errorFor(what))
    return Promise.resolve(fallback)
  }
  /** A new run closes a recorded story, so only the URL locks it. */
  const restart = (call: () => Promise<void>): Promise<void> => (isLockedByUrl('act') ? act(call) : call())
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
    act: (...inputs) => act(() => session.act(...inputs)),
    writeSample: () => act(() => session.writeSample()),
    addMember: (options) => act(() => session.addMember(options)),
    removeMember: (member, options) => act(() => session.removeMember(member, options)),
    askForVotes: (member, options) => act(() => session.askForVotes(member, options)),
    actOnStorage: (action, member) => act(() => session.actOnStorage(action, member)),
    playDemo: (id) => act(() => session.playDemo(id)),
    playWhatIf: () => act(() => session.playWhatIf()),
    endDemo: () => act(() => session.endDemo()),
    setTraffic: (on) => act(() => session.setTraffic(on)),
    sendForm: () => act(() => session.sendForm()),
    runLine: (text, watch, typed) =>
      unlessLocked('act', () => session.runLine(text, watch, typed), {
        stdout: '',
        stderr: formatUserError(errorFor('act')),
        exit: 2,
      }),
    undo: () => act(() => session.undo()),
    redo: () => act(() => session.redo()),
    load: (recording, at, options) => act(() => session.load(recording, at, options)),
    startRun: (recording, at) => restart(() => session.startRun(recording, at)),
    resetRun: () => restart(() => session.resetRun()),
    setFormOpen: (writing) => (writing && isLocked('act') ? undefined : session.setFormOpen(writing)),
  }
}
