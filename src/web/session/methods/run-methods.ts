import type { StoreApi } from 'zustand/vanilla'

import { ok, err, type Result } from '../../../base/result.ts'
import type { World } from '../../../model/frames/world.ts'
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import type { KeyRequest } from '../../../model/input/client-request.ts'
import { type Pos, comparePos, posAtEndOfInstant } from '../../../model/position.ts'
import type { Input } from '../../../model/input/input.ts'
import { formatUserError } from '../../../model/errors/user-error-text.ts'
import type { UserError } from '../../../model/errors/user-error.ts'
import type { AppState, ClientFormFields } from '../store/app-state.ts'
import type { FramePlayer } from '../run/frame-player.ts'
import { type UiModesActor, selectPlaybackMode } from '../modes/modes.ts'
import type { NoticePublisher } from '../notice-publisher.ts'
import type { LoadRecordingOptions, WorkerRunManager } from '../run/run-manager.ts'
import { keepAwake } from '../activity.ts'
import { chooseContact, nextSampleWrite } from '../sample-write.ts'

/** Session methods that change the current run. Errors are reported as a `notice` in the store. */
export interface RunMutationMethods {
  /** Applies user inputs at the playhead, as one undo step. */
  act(...inputs: readonly Input[]): Promise<void>
  /** Puts a value that no key holds. */
  writeSample(): Promise<void>
  /** Turns background traffic on or off at the playhead. `selectIsTrafficOn` returns its state. */
  setTraffic(on: boolean): Promise<void>
  /** Sends the request entered in the client form. */
  sendForm(): Promise<void>
  /**
   * Runs a line of lab script or, if `typed`, console input: a command, a control key or input for the previous
   * command. With `watch`, it plays out on the stage.
   */
  runLine(text: string, watch: boolean, typed?: boolean): Promise<CommandLineResult>
  undo(): Promise<void>
  redo(): Promise<void>
  load(recording: unknown, at: Pos | null, options?: LoadRecordingOptions): Promise<void>
  /** Resolves once the worker has answered every change that was requested so far. */
  settled(): Promise<void>
}

interface CommandLineResult {
  readonly stdout: string
  readonly stderr: string
  readonly exit: number
}

/** Exit code of a watched line that was interrupted because the run changed or the playhead moved back. */
const EXIT_INTERRUPTED = 130

export function createRunMutationMethods(
  store: StoreApi<AppState>,
  frames: FramePlayer,
  run: WorkerRunManager,
  modes: UiModesActor,
  notices: NoticePublisher,
): RunMutationMethods {
  /** `getInputs` runs after all earlier changes. */
  const apply = async (getInputs: () => readonly Input[]): Promise<void> => {
    const result = await run.change(() => {
      const inputs = getInputs()
      return { kind: 'act', at: separatePuts(frames.actionPos(), inputs, store.getState()), inputs }
    })
    run.reportIfError(result)
    dismissInvitation()
  }
  const act = (...inputs: readonly Input[]): Promise<void> => apply(() => inputs)
  /** Hides the invitation to act once the user has done so. */
  const dismissInvitation = (): void => {
    if (store.getState().view.showsFirstActionHint)
      store.setState(({ view }) => ({ view: { ...view, showsFirstActionHint: false } }))
  }
  return {
    act,
    writeSample: async () => {
      const { view, moment } = store.getState()
      const to = chooseContact(view.inside, moment?.world)
      if (to === undefined) return notices.showError({ why: 'nobody-runs' })
      await apply(() => [
        { kind: 'client', client: USER_CLIENT_NAME, request: nextSampleWrite(store.getState()), to: [to] },
      ])
    },
    setTraffic: (on) => act({ kind: 'traffic', on }),
    sendForm: async () => {
      const { view, moment } = store.getState()
      const input = formToInput(view.clientForm, moment?.world)
      if (!input.ok) return notices.showError(input.error)
      modes.send({ type: 'CLOSE_FORM' })
      // Clear the form for the next request. The sent one appears in the request list.
      store.setState(({ view }) => ({
        view: { ...view, clientForm: { ...view.clientForm, key: '', value: '' } },
      }))
      await act(input.value)
    },
    runLine: async (text, wantsWatch, typed = false) => {
      // In a hidden tab, run the line at once instead of playing it.
      const watch = wantsWatch && (typed || typeof document === 'undefined' || !document.hidden)
      const response = await run.change(() => ({
        kind: 'run-line',
        at: frames.currentPos(),
        line: text,
        watch,
        typed,
      }))
      if (!response.ok) return { stdout: '', stderr: formatUserError(response.error), exit: 2 }
      dismissInvitation()
      const { stdout, stderr, exit, seenAt } = response.value
      const isSeen = !watch || typed || (await playUntil(store, modes, () => frames.pos(), seenAt))
      return isSeen ? { stdout, stderr, exit } : { stdout: '', stderr: '', exit: EXIT_INTERRUPTED }
    },
    undo: async () => {
      run.reportIfError(await run.change(() => ({ kind: 'undo', at: frames.currentPos(), input: null })))
    },
    redo: async () => {
      run.reportIfError(await run.change(() => ({ kind: 'redo' })))
    },
    load: (next, at, options) => run.load(next, at, options),
    settled: () => run.settled(),
  }
}

/**
 * Plays until the playhead reaches `end`, then pauses again if playback was paused before. Resolves to false if the run
 * changes or the playhead moves back first.
 */
function playUntil(
  store: StoreApi<AppState>,
  modes: UiModesActor,
  getPos: () => Pos,
  end: Pos,
): Promise<boolean> {
  const allowSleep = keepAwake()
  const { epoch } = store.getState().run
  const wasPaused = selectPlaybackMode(modes.getSnapshot()) !== 'playing'
  let last = getPos()
  if (wasPaused) modes.send({ type: 'PLAY' })
  return new Promise((resolve) => {
    const check = (): void => {
      const now = getPos()
      const isInterrupted = store.getState().run.epoch !== epoch || comparePos(now, last) < 0
      last = now
      if (!isInterrupted && comparePos(now, end) < 0) return
      unsubscribe()
      if (!isInterrupted && wasPaused) modes.send({ type: 'PAUSE' })
      allowSleep()
      resolve(!isInterrupted)
    }
    const unsubscribe = store.subscribe(check)
    check()
  })
}

/**
 * Converts the client form into an input for the chosen member, else the leader, else any running member. Fails if the
 * key is empty or no member is running.
 */
function formToInput(form: ClientFormFields, world: World | undefined): Result<Input, UserError> {
  if (form.key === '') return err({ why: 'no-key' })
  const to = form.to ?? chooseContact(null, world)
  if (to === undefined) return err({ why: 'nobody-runs' })
  return ok({ kind: 'client', client: USER_CLIENT_NAME, request: requestOf(form), to: [to] })
}

function requestOf({ verb, key, value }: ClientFormFields): KeyRequest {
  switch (verb) {
    case 'put':
      return { verb, key, value }
    case 'get':
      return { verb, key, serializable: false }
    case 'del':
      return { verb, key }
  }
}

/**
 * Returns `at`, or the next microsecond if a put would share its instant with the latest one, as it does on a paused page.
 * Playback takes simultaneous puts for a planned burst, which has no captions (docs/pacing.md).
 */
function separatePuts(at: Pos, [next]: readonly Input[], { run }: AppState): Pos {
  const last = run.recording?.inputs.at(-1)
  const arePuts = [last?.input, next].every(
    (input) => input?.kind === 'client' && input.request.verb === 'put',
  )
  return arePuts && last?.pos.at === at.at ? posAtEndOfInstant(at.at + 1) : at
}
