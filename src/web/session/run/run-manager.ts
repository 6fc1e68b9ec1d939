import type { StoreApi } from 'zustand/vanilla'

import { err, type Result } from '../../../base/result.ts'
import type { WorkerClient } from './worker-client.ts'
import type {
  RunCommands,
  WorkerRequest,
  WorkerResult,
  SeekTarget,
  WorkerCrash,
} from '../../../model/protocol/messages.ts'
import type { WorkerConnection } from './worker-connection.ts'
import type { LineOutput } from '../../../model/protocol/queries.ts'
import { limitToCut } from '../../../model/recording/recording.ts'
import { parseRecording } from '../../../model/recording/recording-parse.ts'
import type { Pos, SimMicros } from '../../../model/position.ts'
import { formatUserError } from '../../../model/errors/user-error-text.ts'
import type { UserError } from '../../../model/errors/user-error.ts'
import { getOpenedMember, getInsideView, loadInsideView } from '../inside-member.ts'
import { type AppState, isRunPrivate } from '../store/app-state.ts'
import type { NoticePublisher } from '../notice-publisher.ts'
import type { ConsoleView } from '../../../model/panels/console.ts'
import type { OpenedMember } from '../../../model/frames/storage.ts'
import { withMember } from '../../../model/view.ts'
import { changeView } from '../store/change-view.ts'

export type LoadRecordingOptions = Pick<
  WorkerRequest<'load'>,
  'undo' | 'branches' | 'playedTo' | 'stopsAtEnd' | 'story' | 'parkedAs' | 'progress'
>

/** The requests that a live run's source applies at its own present, whatever their position says. */
export type LiveActionKind = 'act' | 'plan'

/**
 * A move with which the page keeps up with a live run. `go-live` starts following at the present, `jump` returns there after
 * falling behind, `refresh` reloads the frames at the playhead, and `leave` stops following before the playhead is moved.
 */
export type LiveMove = 'go-live' | 'jump' | 'refresh' | 'leave'

/**
 * The owner of a **live run**: one that happens outside this page, which only replays it. It cannot be forked or replaced,
 * and has no future. `WorkerRunManager` refuses such requests, and `useIsLive` hides their controls.
 */
export interface LiveRunSource {
  perform(request: WorkerRequest<LiveActionKind>): Promise<WorkerResult<LiveActionKind>>
  /** Resolves once the lines have started. They end in real time, which must not hold up other commands. */
  runLine(text: string, typed: boolean): Promise<{ readonly outputs: readonly Promise<LineOutput>[] }>
  /** Handles the `moveLive` command. */
  move(move: LiveMove): Promise<void>
  /** Returns the console's lines, which are not part of a live run's recording. */
  readConsole(): Pick<ConsoleView, 'lines' | 'foreground'>
}

/** Manages the run in the worker: opens it, and sends the requests of the command whose turn it is. */
export class WorkerRunManager {
  private readonly client: WorkerClient
  private readonly spawn: () => Promise<WorkerConnection>
  private readonly store: StoreApi<AppState>
  private readonly notices: NoticePublisher
  /** The owner of the run, once a live run has been opened. */
  source: LiveRunSource | null = null
  private opening: Promise<void> = Promise.resolve()
  /** The member whose storage the worker was last asked to report. */
  private openedMember: OpenedMember | null = null

  constructor(
    client: WorkerClient,
    spawn: () => Promise<WorkerConnection>,
    store: StoreApi<AppState>,
    notices: NoticePublisher,
  ) {
    this.client = client
    this.spawn = spawn
    this.store = store
    this.notices = notices
  }

  /** Starts a worker and loads a recording. The store's `status` reports success or failure. */
  open(recording: unknown, at: Pos | null, options?: LoadRecordingOptions): Promise<void> {
    this.opening = this.startAndLoad(recording, at, options)
    return this.opening
  }

  /** Resolves once the run has opened or failed to open. Queries wait for this. */
  opened(): Promise<void> {
    return this.opening
  }

  /** Loads another run in the same worker. Resolves to false if it is rejected, and the current run stays. */
  async load(recording: unknown, at: Pos | null, options: LoadRecordingOptions = {}): Promise<boolean> {
    if (this.store.getState().run.isLive) return this.reportIfError(err({ why: 'live-run' })).ok
    // A change of page does not wait for the worker to start, but its run has to.
    await this.opening
    // The URL has these, and they can name a private key or member, so they must not outlive the run.
    if (isRunPrivate(this.store.getState())) changeView(this.store, { selection: null, serverLog: null })
    const response = this.reportIfError(await this.requestLoad(recording, at, options))
    if (!response.ok && this.store.getState().run.recording === null) this.fail(response.error)
    return response.ok
  }

  /** @param cancelsTo If given, the reader can cancel a seek far ahead, and returns to this position. */
  async seek(to: SeekTarget, cancelsTo?: Pos): Promise<WorkerResult<'seek'>> {
    return this.reportIfError(await this.client.request({ kind: 'seek', to, grain: 0, cancelsTo }))
  }

  /**
   * Has the worker report the storage of the member that the view has opened, from `at` on, unless it already does. If the code
   * for that view fails to load, returns to the cluster view.
   */
  async syncOpenedMember(at: Pos): Promise<void> {
    const opened = getOpenedMember(this.store.getState())
    if (JSON.stringify(opened) === JSON.stringify(this.openedMember)) return
    const response = await this.request({ kind: 'open-member', at, opened })
    if (response.ok || response.error.why !== 'not-loaded') return
    changeView(this.store, { stage: withMember(this.store.getState().view.stage, null) })
    this.reportIfError(response)
  }

  /**
   * Shows a failed response as a notice and returns the response. Worker crashes are reported through `status` instead.
   */
  reportIfError<T>(response: Result<T, UserError>): Result<T, UserError> {
    if (!response.ok && this.client.isConnected) this.notices.showError(response.error)
    return response
  }

  /** Sends an action on a live run to its source, and any other request to the worker, which refuses to change a live run. */
  request<R extends WorkerRequest<keyof RunCommands>>(request: R): Promise<WorkerResult<R['kind']>> {
    const { source } = this
    const action: WorkerRequest<keyof RunCommands> = request
    return source !== null && (action.kind === 'act' || action.kind === 'plan')
      ? source.perform(action)
      : this.requestDrawable(request)
  }

  /** Sends a request. One that opens a member first waits for the code that draws it, so that every frame can be drawn. */
  private async requestDrawable<R extends WorkerRequest<keyof RunCommands>>(
    request: R,
  ): Promise<WorkerResult<R['kind']>> {
    const opensMember = 'opened' in request && request.opened != null
    if (opensMember && getInsideView() === null && !(await loadInsideView()))
      return err({ why: 'not-loaded' })
    const before = this.openedMember
    if ('opened' in request) this.openedMember = request.opened ?? null
    const response = await this.client.request(request)
    if (!response.ok) this.openedMember = before
    return response
  }

  private async startAndLoad(
    recording: unknown,
    at: Pos | null,
    options?: LoadRecordingOptions,
  ): Promise<void> {
    this.store.setState({ status: { kind: 'loading' } })
    try {
      this.client.disconnect()
      this.client.connect(await this.spawn())
    } catch (error) {
      const text = error instanceof Error ? error.message : 'The worker could not be started.'
      this.fail({ why: 'message', text })
      return
    }
    const response = await this.requestLoad(recording, at, options)
    if (!response.ok && this.store.getState().status.kind === 'loading') this.fail(response.error)
  }

  /** Validates a recording and sends it to the worker to load. */
  private async requestLoad(
    recording: unknown,
    at: Pos | null,
    options: LoadRecordingOptions = {},
  ): Promise<WorkerResult<'load'>> {
    const parsed = parseRecording(recording)
    if (!parsed.ok) return err({ why: 'bad-recording', problem: parsed.error })
    const opened = getOpenedMember(this.store.getState())
    const extras = { ...options, ...(this.source && { isLive: true }) }
    const { cut, ...playable } = parsed.value
    const request = { recording: playable, at: limitToCut(at, cut), opened, ...extras }
    const response = await this.requestDrawable({ kind: 'load', ...request })
    if (response.ok && cut !== undefined) this.notices.showError({ why: 'recording-cut', cut })
    return response
  }

  /** Reports that the worker has crashed. The page's own recording and `playhead` stand in if the worker sent none. */
  halt({ message, at, recording }: WorkerCrash, playhead: SimMicros): void {
    const last =
      recording === null
        ? { at: playhead, recording: this.store.getState().run.recording }
        : { at, recording }
    this.store.setState({ status: { kind: 'halted', message, ...last } })
  }

  /** Reports that no run could be started. */
  fail(error: UserError): void {
    this.store.setState({ status: { kind: 'failed', reason: formatUserError(error), error } })
  }
}
