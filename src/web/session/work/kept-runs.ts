import { deepEqual } from '../../../base/deep-equal.ts'
import { DEFAULT_RECORDING } from '../../../model/recording/default-recordings.ts'
import { bringsOwnRun } from '../pages/pages.ts'
import type { IdentifiedRun, KeptRun } from '../store/app-state.ts'
import type { UrlDestination } from '../url/url-destination.ts'
import { createKeptRun, hasActions, identify, isKeptRunPrivate, RUNS } from './kept-run.ts'
import { type Saved, WorkStore } from './work-store.ts'

/** The runs that this tab and the browser have kept, and the ways to find one of them again. */
export class KeptRuns extends WorkStore<KeptRun> {
  constructor(isPersistent: boolean) {
    super(RUNS, isPersistent)
  }

  /** Returns a run under a new ID if the one that it is a copy of has changed since, so that opening it overwrites nothing. */
  protect(run: IdentifiedRun): IdentifiedRun {
    const kept = this.listOwn().find(({ id }) => id === run.id)?.value
    const isSame = (key: 'recording' | 'branches'): boolean => deepEqual(kept?.[key], run.value[key])
    return kept === undefined || (isSame('recording') && isSame('branches')) ? run : identify(run.value)
  }

  /** Returns the run that this tab's playground showed last, of those that pass `isWanted`. */
  findLast(isWanted: (run: IdentifiedRun) => boolean = () => true): Saved<KeptRun> | undefined {
    return this.listOwn().find((run) => !run.value.isInPage && isWanted(run))
  }

  /** Returns the reader's own run: this tab's, or else the latest in the browser. */
  findOwn(): Saved<KeptRun> | undefined {
    const isMine = ({ value }: IdentifiedRun): boolean => value.owner === 'mine'
    return this.findLast(isMine) ?? this.listOthers().find(isMine)
  }

  /** Lists the playground's runs with the reader's work in them, newest first. */
  listRecent(): readonly Saved<KeptRun>[] {
    return [...this.listOwn(), ...this.listOthers()]
      .filter(({ value }) => value.owner === 'mine' || (!value.isInPage && hasActions(value)))
      .sort((a, b) => b.savedAt - a.savedAt)
  }

  /**
   * Returns the run that a URL opens: a kept one with its history if there is one, or else the URL's.
   * @param id The run that the URL's history entry showed, or null.
   */
  findForUrl({ route, url, recording, at, play }: UrlDestination, id: string | null): IdentifiedRun {
    const isInPage = bringsOwnRun(route)
    const candidates = (runs: readonly IdentifiedRun[]) =>
      runs.filter(({ value }) => value.isInPage === isInPage)
    const hasRecording = ({ value }: IdentifiedRun): boolean => deepEqual(value.recording, recording)
    const own = candidates(this.listOwn())
    const entry = isInPage ? undefined : own.find((run) => run.id === id)
    // Only a paused URL has the exact playhead, and the run may have gone on in a later history entry.
    if (entry !== undefined && !(url.play === false && hasRecording(entry))) return entry
    const found =
      entry ??
      (url.recording === null
        ? undefined
        : (own.find(hasRecording) ?? candidates(this.listOthers()).find(hasRecording)))
    if (found !== undefined) return { id: found.id, value: { ...found.value, at } }
    // A link is the reader's to take only if they have no run yet.
    const isFree = !isInPage && (recording === DEFAULT_RECORDING || this.findOwn() === undefined)
    const run = createKeptRun(isFree ? null : 'other', recording, at, play)
    return identify({ ...run, seenTo: url.playedTo?.at ?? 0 })
  }

  /** Returns whether a reload would lose a run, because it comes from opened files. */
  hasPrivateRun(): boolean {
    return this.listOwn().some(({ value }) => isKeptRunPrivate(value))
  }
}
