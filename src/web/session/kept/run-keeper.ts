import { deepEqual } from '../../../base/deep-equal.ts'
import { instantOf } from '../../../model/playhead-time.ts'
import {
  DEFAULT_RECORDING,
  hasSameSetup,
  PLAYGROUND_START_POS,
} from '../../../model/recording/default-recordings.ts'
import type { RunResetMessage } from '../../../model/protocol/messages.ts'
import { isPlayingOrHidden } from '../modes/modes.ts'
import { bringsOwnRun } from '../pages/pages.ts'
import type { LoadRecordingOptions } from '../run/run-manager.ts'
import type { SessionParts } from '../session-parts.ts'
import type {
  IdentifiedRun,
  KeptRun,
  KeptWhatIf,
  AppState,
  RunOrigin,
  RunState,
  UiViewState,
} from '../store/app-state.ts'
import { changeView } from '../store/change-view.ts'
import { DEFAULT_VIEW_STATE } from '../store/initial-state.ts'
import type { UrlDestination } from '../url/url-destination.ts'
import { pickUrlSettings } from '../url/url-keys.ts'
import { createKeptRun, hasActions, identify, isKeptRunPrivate, RUNS } from './kept-run.ts'
import { createKeptId, type Saved, KeptStore } from './kept-store.ts'

/** The milliseconds after which a moved playhead is saved. An action is saved at once. */
const SAVE_DELAY_MS = { playing: 5000, paused: 200 }

/**
 * The one owner of the reader's runs. It saves the run on screen as it changes, sets it aside while a page shows another, and
 * brings it back. `AppState.kept` says which run is on screen.
 */
export class RunKeeper {
  private readonly parts: Omit<SessionParts, 'story'>
  private readonly runs: KeptStore<KeptRun>
  /** The run that `AppState.kept` names, until the worker has loaded it. */
  private loading: IdentifiedRun | null = null
  /** The run that was set aside, and its version. It stays on screen until another has loaded. */
  private aside: { readonly kept: AppState['kept']; readonly version: number } | null = null
  private timer: ReturnType<typeof setTimeout> | undefined

  constructor(parts: Omit<SessionParts, 'story'>, isPersistent: boolean) {
    this.parts = parts
    this.runs = new KeptStore(RUNS, isPersistent)
    parts.store.subscribe(({ run, moment }, before) => {
      if (this.loading === null && (moment !== before.moment || run.seenTo !== before.run.seenTo))
        this.saveSoon()
    })
    let wasPlaying = false
    parts.modes.subscribe((modes) => {
      if (wasPlaying !== isPlayingOrHidden(modes)) this.saveSoon(true)
      wasPlaying = isPlayingOrHidden(modes)
    })
  }

  /** Starts the worker with the session's first run. */
  async start(first: IdentifiedRun): Promise<void> {
    const { recording, at } = first.value
    this.beginLoading(first)
    await this.parts.run.open(recording, at && { ...at, at: instantOf(at.at) }, {
      ...toLoadOptions(first),
      progress: 'cancelable',
    })
    if (this.loading === first) this.finishLoading(first)
  }

  /** Replaces the run on screen, which is kept. If the new one is rejected or canceled, the old one stays, and this returns false. */
  async open(next: IdentifiedRun, options?: LoadRecordingOptions): Promise<boolean> {
    const { store, run: manager, commands } = this.parts
    this.setAside()
    const { kept: left, run: shown } = store.getState()
    this.beginLoading(next)
    let hasFailed = false
    const load = async (): Promise<void> => {
      if (this.loading !== next) return
      const { recording, at } = next.value
      const pos = at && { ...at, at: instantOf(at.at) }
      if (await manager.load(recording, pos, { ...toLoadOptions(next), ...options }))
        return this.finishLoading(next)
      this.loading = null
      hasFailed = true
      const stays = this.aside?.version === store.getState().run.version ? this.aside.kept : left
      if (bringsOwnRun(store.getState().route)) store.setState({ kept: left })
      else if (stays.origin === 'page') this.adopt('story')
      else store.setState({ kept: stays })
    }
    // A change of page does not wait for the worker to start.
    if (shown.recording === null && store.getState().status.kind === 'loading') commands.followUp(load)
    else await load()
    return !hasFailed
  }

  /** Like `open`, and also restores how the run was playing. Without a run, opens the default playground. */
  async resume(run: IdentifiedRun | undefined): Promise<void> {
    const { store, player, playback } = this.parts
    const playsByDefault = store.getState().view.motion === 'full'
    const next =
      run ?? identify(createKeptRun('new', DEFAULT_RECORDING, PLAYGROUND_START_POS, playsByDefault))
    this.setAside()
    player.send({ type: 'CLOSE' })
    player.send({ type: 'SPEED', speed: next.value.screen?.playback.speed ?? 'auto' })
    playback.setPlaying(next.value.isPlaying)
    await this.open(next)
  }

  /** Brings back the view of a run after `resume`, since it may name a member that only that run has. */
  async restoreView(run: IdentifiedRun | undefined): Promise<void> {
    const { store, frames, run: manager } = this.parts
    changeView(store, pickScreenView(run?.value.screen?.view ?? DEFAULT_VIEW_STATE))
    if (this.loading !== null || run?.value.at == null) return
    // Opening a member starts the current hold over.
    await manager.syncOpenedMember(frames.currentPos())
    frames.seekPhase(run.value.at.at)
  }

  /** Keeps the run on screen as it is now. Whatever happens to it from here on belongs to the page. */
  setAside(): void {
    const { kept, run } = this.parts.store.getState()
    if (kept.origin === 'page') return
    this.save()
    if (this.loading === null && run.recording !== null && !run.isLive)
      void this.parts.run.request({ kind: 'park', id: kept.id })
    this.loading = null
    this.aside = { kept, version: run.version }
    this.name(createKeptId(), 'page')
  }

  /** Makes the page's run a run of the playground. */
  adopt(origin: RunOrigin): void {
    this.aside = null
    this.name(createKeptId(), origin)
    this.save()
  }

  /** Saves the run on screen now. */
  save(): void {
    clearTimeout(this.timer)
    this.timer = undefined
    const { store } = this.parts
    const { kept, run } = store.getState()
    const value = this.loading?.value ?? this.capture()
    if (value === null || run.isLive) return
    if (kept.origin === 'page' && (!hasActions(value) || run.version === this.aside?.version)) return
    const isClaimed =
      hasActions(value) && (kept.origin === 'new' || (kept.origin === 'link' && !kept.hasOwnRun))
    this.runs.save(kept.id, isClaimed ? { ...value, origin: 'own' } : value)
    if (isClaimed) this.name(kept.id, 'own', value.whatIf)
  }

  /**
   * Saves the run after an action, an undo, a redo or a load has changed it.
   * @param before The run as it was until then.
   */
  recordChange(before: RunState, reason: RunResetMessage['reason']): void {
    if (this.loading !== null) return
    const { run, kept } = this.parts.store.getState()
    const isOtherSetup =
      run.recording !== null && before.recording !== null && !hasSameSetup(run.recording, before.recording)
    const losesWork = (hasActions(before) && !hasActions(run)) || (kept.whatIf !== undefined && isOtherSetup)
    // A loaded run must not be saved over the kept run that it has replaced, or that the reader has canceled opening.
    if (reason === 'load' && (losesWork || before.recording === null))
      this.name(createKeptId(), kept.origin === 'own' || kept.origin === 'link' ? 'new' : kept.origin)
    this.save()
    if (reason === 'undo') void this.restoreReport()
  }

  /** Returns the run on screen as it is now, or null if none has loaded. */
  captureShown(): IdentifiedRun | null {
    const value = this.capture()
    return value && { id: this.parts.store.getState().kept.id, value }
  }

  /** Returns a run under a new ID if the one that it is a copy of has changed since, so that opening it overwrites nothing. */
  protect(run: IdentifiedRun): IdentifiedRun {
    const kept = this.runs.listOwn().find(({ id }) => id === run.id)?.value
    const isSame = (key: 'recording' | 'branches'): boolean => deepEqual(kept?.[key], run.value[key])
    return kept === undefined || (isSame('recording') && isSame('branches')) ? run : identify(run.value)
  }

  /** Returns the run that this tab's playground showed last, of those that pass `isWanted`. */
  findLast(isWanted: (origin: RunOrigin) => boolean = () => true): IdentifiedRun | undefined {
    return this.runs.listOwn().find(({ value: { origin } }) => origin !== 'page' && isWanted(origin))
  }

  /** Returns the reader's own run: this tab's, or else the latest in the browser. */
  findOwn(): Saved<KeptRun> | undefined {
    const isOwn = ({ value }: IdentifiedRun): boolean => value.origin === 'own'
    return this.runs.listOwn().find(isOwn) ?? this.runs.listOthers().find(isOwn)
  }

  /** Lists the runs in which the reader has acted, newest first, except the one on screen. */
  listRecent(): readonly Saved<KeptRun>[] {
    const { id } = this.parts.store.getState().kept
    return [...this.runs.listOwn(), ...this.runs.listOthers()]
      .filter(({ value }) => value.origin === 'own' || (value.origin !== 'page' && hasActions(value)))
      .filter((run) => run.id !== id)
      .sort((a, b) => b.savedAt - a.savedAt)
  }

  /**
   * Returns the run that a URL opens: a kept one with its history if there is one, or else the URL's.
   * @param id The run that the URL's history entry showed, or null.
   */
  findForUrl({ route, url, recording, at, play }: UrlDestination, id: string | null): IdentifiedRun {
    const isPage = bringsOwnRun(route)
    const isPlayground = route.page === 'playground' && !isPage
    const candidates = (runs: readonly IdentifiedRun[]) =>
      runs.filter(({ value }) => (value.origin === 'page') === isPage)
    const hasRecording = ({ value }: IdentifiedRun): boolean => deepEqual(value.recording, recording)
    const own = candidates(this.runs.listOwn())
    const entry = isPlayground ? own.find((run) => run.id === id) : undefined
    // Only a paused URL has the exact playhead, and the run may have gone on in a later history entry.
    if (entry !== undefined && !(url.play === false && hasRecording(entry))) return entry
    const found =
      entry ??
      (url.recording === null
        ? undefined
        : (own.find(hasRecording) ?? candidates(this.runs.listOthers()).find(hasRecording)))
    if (found !== undefined) return { id: found.id, value: { ...found.value, at } }
    // A page without a cluster keeps the tab's run in the background.
    if (!isPage && !isPlayground && this.findLast() !== undefined)
      return identify(createKeptRun('page', recording, at, play))
    const origin = isPage ? 'page' : recording === DEFAULT_RECORDING ? 'new' : 'link'
    return identify({ ...createKeptRun(origin, recording, at, play), seenTo: url.playedTo?.at ?? 0 })
  }

  /** Returns whether a reload would lose a run, because it comes from opened files. */
  hasPrivateRun(): boolean {
    return this.runs.listOwn().some(({ value }) => isKeptRunPrivate(value))
  }

  stop(): void {
    clearTimeout(this.timer)
  }

  private saveSoon(restarts = false): void {
    if (this.timer !== undefined && !restarts) return
    clearTimeout(this.timer)
    const delay = SAVE_DELAY_MS[isPlayingOrHidden(this.parts.modes.getSnapshot()) ? 'playing' : 'paused']
    this.timer = setTimeout(() => this.save(), delay)
  }

  private capture(): KeptRun | null {
    const { store, frames, modes } = this.parts
    const { kept, run, view, playback } = store.getState()
    const { recording, userActions, branches, leftRuns, lastAction } = run
    if (recording === null) return null
    const [pos, time] = [frames.currentPos(), frames.clock().at]
    return {
      ...{ origin: kept.origin, whatIf: kept.whatIf, recording, userActions, branches, leftRuns },
      at: instantOf(time) === pos.at ? { ...pos, at: time } : pos,
      seenTo: Math.max(run.seenTo, pos.at),
      isPlaying: isPlayingOrHidden(modes.getSnapshot()),
      screen: { view, playback, lastAction },
    }
  }

  private beginLoading(run: IdentifiedRun): void {
    this.loading = run
    this.name(run.id, run.value.origin, run.value.whatIf)
  }

  private finishLoading({ value: { leftRuns, screen } }: IdentifiedRun): void {
    this.parts.store.setState(({ run }) => ({
      run: { ...run, leftRuns, lastAction: screen?.lastAction ?? null },
    }))
    this.loading = this.aside = null
    this.save()
    void this.restoreReport()
  }

  /** Compares a what-if with its original again after a reload, and once *Undo* has brought back inputs that the report lacks. */
  private async restoreReport(): Promise<void> {
    const { store, client } = this.parts
    const { whatIf } = store.getState().kept
    const { recording, userActions } = store.getState().run
    if (whatIf === undefined || recording === null) return
    const { report, change } = whatIf
    const stored = { recording, actedAt: userActions[0]?.pos.at }
    if (report && (stored.actedAt !== undefined || deepEqual(report.recording.inputs, recording.inputs)))
      return
    const { recording: original, seenTo } = whatIf.original.value
    const response = await client.request({ kind: 'what-if', original, change, seenTo, stored })
    const { kept } = store.getState()
    if (response.ok && kept.whatIf === whatIf)
      store.setState({ kept: { ...kept, whatIf: { ...whatIf, report: response.value } } })
  }

  private name(id: string, origin: RunOrigin, whatIf?: KeptWhatIf): void {
    const { store } = this.parts
    const hasOwnRun = store.getState().kept.hasOwnRun || origin === 'own' || this.findOwn() !== undefined
    store.setState({ kept: { id, origin, hasOwnRun, ...(whatIf && { whatIf }) } })
  }
}

function toLoadOptions({ id, value }: IdentifiedRun): LoadRecordingOptions {
  const { userActions, branches, seenTo } = value
  return {
    undo: userActions,
    playedTo: seenTo,
    parkedAs: id,
    progress: 'shown',
    ...(hasActions(value) && { branches }),
  }
}

/** Returns the parts of a view that a story replaces. */
function pickScreenView(view: UiViewState): Partial<UiViewState> {
  const { stage, logsEnd, line, stretch, detail, isDetailsOpen, serverLog, showsSideView } = view
  const others = { stage, logsEnd, line, stretch, detail, isDetailsOpen, serverLog, showsSideView }
  return { ...pickUrlSettings(view, 'screen'), ...others }
}
