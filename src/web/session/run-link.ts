import type { StoreApi } from 'zustand/vanilla'

import { refuse, type Result } from '../../base/result.ts'
import type { EngineClient, Question } from './engine-client.ts'
import type { Act, WorkerAnswer, SeekTarget } from '../../model/protocol/messages.ts'
import { parseRecording } from '../../model/recording/recording-parse.ts'
import type { Pos } from '../../model/position.ts'
import { refusalText } from '../../model/recording/refusal-text.ts'
import type { Refusal } from '../../model/recording/refusal.ts'
import type { AppState } from './store/app-state.ts'
import type { ModesActor } from './machines/modes.ts'
import type { NoticeBoard } from './notice-board.ts'

export interface LoadOptions {
  /** The user actions in the recording that can be undone. */
  readonly undo?: readonly Act[]
  /** True if the recording was built from text pasted into Inspect. */
  readonly isPasted?: boolean
}

type Answered = Promise<Result<WorkerAnswer, Refusal>>

/** The run in the worker: opened before anything is asked of it, changed by one change after another. */
export class RunLink {
  private opening: Promise<void> = Promise.resolve()
  private lastChange: Promise<unknown> = Promise.resolve()

  constructor(
    private readonly client: EngineClient,
    private readonly store: StoreApi<AppState>,
    private readonly modes: ModesActor,
    private readonly notices: NoticeBoard,
  ) {}

  /** Starts a worker and loads; `status` in the store tells when the run stands, or why none does. */
  open(recording: unknown, at: Pos | null, undo?: readonly Act[]): Promise<void> {
    this.opening = this.begin(recording, at, undo)
    return this.opening
  }

  /** Settles when the run stands, or could not be opened: whoever asks waits for it. */
  opened(): Promise<void> {
    return this.opening
  }

  /** Resolves when the run is open and every change requested so far is applied. A change moves the playhead, so seeks wait for this. */
  async settled(): Promise<void> {
    await Promise.all([this.opening, this.lastChange])
  }

  /** Another run in the same worker. One that is refused leaves what is shown as it is. */
  async load(
    recording: unknown,
    at: Pos | null,
    { undo, isPasted = false }: LoadOptions = {},
  ): Promise<void> {
    await this.opening
    const before = this.store.getState()
    const markPasted = (isRunPasted: boolean): void =>
      this.store.setState(({ view }) => ({ view: { ...view, isRunPasted } }))
    // Mark it first, so that the router never sees the run unmarked.
    if (isPasted) markPasted(true)
    const answer = this.told(await this.ask(recording, at, undo))
    // Changing a setting reloads the run, but its members still have the pasted names.
    if (before.view.isRunPasted && !isPasted && !hasSameMembers(before, this.store.getState()))
      markPasted(false)
    if (!answer.ok && this.store.getState().run.recording === null) this.fail(answer.error)
  }

  async seek(to: SeekTarget): Answered {
    return this.told(await this.client.ask({ kind: 'seek', to, grain: 0 }))
  }

  /** Each change begins where the one before led: `question` is asked for when its turn has come. */
  change(question: () => Question): Answered {
    this.modes.send({ type: 'CHANGE' })
    const turn = Promise.all([this.opening, this.lastChange])
    const answer = turn
      .then(() => this.client.ask(question()))
      .finally(() => this.modes.send({ type: 'CHANGED' }))
    this.lastChange = answer.catch(() => undefined)
    return answer
  }

  /** Says a refusal to the reader; a dead worker's are told by `status`. */
  told(answer: Result<WorkerAnswer, Refusal>): Result<WorkerAnswer, Refusal> {
    if (!answer.ok && this.client.isAlive()) this.notices.refuse(answer.error)
    return answer
  }

  private async begin(recording: unknown, at: Pos | null, undo?: readonly Act[]): Promise<void> {
    this.store.setState({ status: { kind: 'loading' } })
    try {
      await this.client.start()
    } catch (error) {
      const text = error instanceof Error ? error.message : 'The worker could not be started.'
      this.fail({ why: 'words', text })
      return
    }
    const answer = await this.ask(recording, at, undo)
    if (!answer.ok && this.store.getState().status.kind === 'loading') this.fail(answer.error)
  }

  /** Validates a recording and asks the worker to load it. */
  private async ask(recording: unknown, at: Pos | null, undo?: readonly Act[]): Answered {
    const parsed = parseRecording(recording)
    if (!parsed.ok) return refuse({ why: 'bad-recording', problem: parsed.error })
    return this.client.ask({ kind: 'load', recording: parsed.value, at, ...(undo && { undo }) })
  }

  private fail(refusal: Refusal): void {
    this.store.setState({ status: { kind: 'failed', reason: refusalText(refusal), refusal } })
  }
}

function hasSameMembers(a: AppState, b: AppState): boolean {
  const identity = ({ run }: AppState): string =>
    JSON.stringify([run.recording?.seed, run.recording?.config.initialCluster])
  return identity(a) === identity(b)
}
