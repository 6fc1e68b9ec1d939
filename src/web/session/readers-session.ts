import type { PrintedLine } from './run-controls.ts'
import type { Session } from './session.ts'

const LOCKED = { act: { why: 'act-locked' }, seek: { why: 'seek-locked' } } as const
/** What a line answers that was not run. */
const UNDONE: PrintedLine = { stdout: '', stderr: '', exit: 2 }

/**
 * The session as the reader's own hand has it: what the address locks (`lock=act`, `seek` or both) is refused here,
 * whatever button, key or drag asks for it. Scripts of a page that is trusted keep the session itself.
 */
export function readersSession(session: Session): Session {
  const isLocked = (what: keyof typeof LOCKED): boolean => {
    const lock = session.store.getState().view.embed?.lock ?? null
    return lock === what || lock === 'all'
  }
  /** Runs the call unless it is locked; then says so, and answers `instead`. */
  const ask = <R>(what: keyof typeof LOCKED, call: () => Promise<R>, instead: R): Promise<R> => {
    if (!isLocked(what)) return call()
    session.refuse(LOCKED[what])
    return Promise.resolve(instead)
  }
  const seek = (call: () => Promise<void>): Promise<void> => ask('seek', call, undefined)
  const act = (call: () => Promise<void>): Promise<void> => ask('act', call, undefined)
  return {
    ...session,
    step: (n, unit) => seek(() => session.step(n, unit)),
    seek: (to) => seek(() => session.seek(to)),
    seekLandmark: (direction, what) => seek(() => session.seekLandmark(direction, what)),
    scrubStart: () => (isLocked('seek') ? undefined : session.scrubStart()),
    scrub: (at) => (isLocked('seek') ? undefined : session.scrub(at)),
    scrubEnd: () => (isLocked('seek') ? undefined : session.scrubEnd()),
    act: (input) => act(() => session.act(input)),
    sendForm: () => act(() => session.sendForm()),
    line: (text, watch, typed) => ask('act', () => session.line(text, watch, typed), UNDONE),
    undo: () => act(() => session.undo()),
    redo: () => act(() => session.redo()),
    returnTo: (branch, at) => act(() => session.returnTo(branch, at)),
    load: (recording, at, options) => act(() => session.load(recording, at, options)),
    startRun: (recording) => act(() => session.startRun(recording)),
    arm: (tool) => (tool !== null && isLocked('act') ? undefined : session.arm(tool)),
    write: (writing) => (writing && isLocked('act') ? undefined : session.write(writing)),
  }
}
