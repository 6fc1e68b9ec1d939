import { refuse, type Result } from '../../../../base/result.ts'
import type { Pasted } from '../../../../model/diagnose/reading.ts'
import { type PastedRefusal, readPasted } from '../../../../model/diagnose/read-pasted.ts'
import type { Session } from '../../../session/session.ts'
import type {
  InspectQuestion,
  InspectViewOf,
  OpenedView,
  PrivateFile,
  ReplayPlan,
  TriedRecovery,
} from '../../../../model/protocol/view/inspect.ts'
import { minorNameOf } from '../../../../model/releases/releases.ts'
import type { Pos, SimMicros } from '../../../../model/position.ts'
import { recordingJson } from '../../../../model/recording/recording-json.ts'
import { RECORDING_VERSION } from '../../../../model/recording/recording.ts'
import { ReadingWorker } from './reading-worker.ts'
import type { LabRehearsal } from './rehearsal.ts'

/** A moment to look at the cluster as it is. */
const SHOWN_BEFORE: SimMicros = 300_000
/** What is done to members comes seconds apart: as it happens, all of it takes less than a minute. */
const AS_IT_HAPPENS = 1

/** What the reader opened. It stays until he closes it, whatever else he looks at. */
export interface OpenedFiles {
  readonly id: number
  /** What it is called among the others. */
  readonly names: string
  readonly found:
    | { readonly kind: 'reading'; readonly bytes: number }
    | { readonly kind: 'files'; readonly opened: OpenedView }
    /** Words instead of disks: they are read here, and by nobody else. */
    | { readonly kind: 'text'; readonly reading: Pasted }
  readonly place: InspectPlace
}

/** Where in it the reader is. */
export interface InspectPlace {
  readonly page: 'verdict' | 'records' | 'keys' | 'space' | 'compare'
  /** The member, by its place among those that were opened. */
  readonly number: number
  /** Whose history was asked for. */
  readonly key: string
}

const BEGINNING: InspectPlace = { page: 'verdict', number: 0, key: '' }

export interface InspectorState {
  readonly openings: readonly OpenedFiles[]
  /** null: nothing, so that something can be opened. */
  readonly shown: OpenedFiles | null
  /** What was wrong with the last attempt. */
  readonly problem: Problem | null
  /** What stands in the box for text, until it is read. */
  readonly draft: string
}

/** Why nothing is open: a reason in the program's words, or that the reading worker ended. */
export interface Problem {
  readonly kind: 'refused' | 'nothing' | 'died' | PastedRefusal
  readonly reason: string
}

/**
 * What is open in the Inspect lens. Private files are read by workers that know no simulation, so that whatever a hostile file does to
 * them, the cluster runs on. While one lives the session holds private data.
 */
export class InspectSession {
  state: InspectorState = { openings: [], shown: null, problem: null, draft: '' }
  private readonly workers = new Map<number, ReadingWorker>()
  private ids = 0
  private readonly listeners = new Set<() => void>()
  /** The data dirs of the run that was made of files of the reader's; null while there is none. */
  private played: string | null = null
  /** What it is for, and of which opening. */
  private rehearsed: { readonly of: number; readonly what: LabRehearsal } | null = null
  readonly session: Session

  constructor(session: Session) {
    this.session = session
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener)
    return () => void this.listeners.delete(listener)
  }

  async open(files: readonly PrivateFile[]): Promise<void> {
    if (files.length === 0) return this.fail({ kind: 'nothing', reason: '' })
    const saved = await savedRun(files)
    if (saved !== null) return this.play(saved)
    const names = nameOf(files)
    const text = await textIn(files)
    if (text !== null) return this.readText(text, names)
    const bytes = files.reduce((sum, { blob }) => sum + (blob as Blob).size, 0)
    const id = this.add(names, { kind: 'reading', bytes })
    const fail = (kind: Problem['kind'], reason: string): void => {
      this.drop(id)
      this.fail({ kind, reason })
    }
    const worker = await this.session.spawnWorker().catch((error: unknown) => String(error))
    if (typeof worker === 'string') return fail('died', worker)
    if (!this.has(id)) return worker.terminate()
    const reader = new ReadingWorker(worker, (reason) => fail('died', reason))
    this.workers.set(id, reader)
    const answer = await reader.ask({ about: 'open', files })
    if (!this.has(id)) return
    if (answer.ok) this.change(id, { found: { kind: 'files', opened: answer.value.opened } })
    else fail('refused', answer.error)
  }

  /** What somebody pasted, as far as it is known. */
  readText(text: string, names = firstWords(text)): void {
    const reading = readPasted(text)
    if (!reading.ok) return this.fail({ kind: reading.error, reason: '' })
    this.write('')
    this.add(names, { kind: 'text', reading: reading.value })
  }

  /** Into the box for text. */
  write(draft: string): void {
    this.tell({ draft })
  }

  /** Into the same box, wherever the reader is: where it was empty there is nothing to wait for. */
  paste(text: string): void {
    const { draft } = this.state
    if (text.trim() === '') return
    this.write(draft + text)
    if (draft.trim() === '') this.readText(text)
    else this.show(null)
  }

  /** Gives back what is shown, the worker and what it read; what was opened before is shown again. */
  close(): void {
    const { shown } = this.state
    if (shown === null) return
    this.drop(shown.id)
    this.tell({ shown: this.state.openings.at(-1) ?? null })
  }

  /** null: room to open something else. */
  show(id: number | null): void {
    this.tell({ shown: this.state.openings.find((one) => one.id === id) ?? null, problem: null })
  }

  /** The reader goes on to another place in what is shown. */
  go(place: Partial<InspectPlace>): void {
    const { shown } = this.state
    if (shown !== null) this.change(shown.id, { place: { ...shown.place, ...place } })
  }

  /** Asks the files that are shown. */
  ask<Q extends InspectQuestion>(question: Q): Promise<Result<InspectViewOf<Q>>> {
    const worker = this.workers.get(this.state.shown?.id ?? 0)
    return worker === undefined ? Promise.resolve(refuse('Nothing is open.')) : worker.ask(question)
  }

  /** The files become the run that is shown. Why not, or null. */
  async replay(plan: ReplayPlan): Promise<string | null> {
    const answer = await this.ask({ about: 'replay', ...plan })
    if (!answer.ok) return answer.error
    await this.playRun(answer.value, { to: plan.upgradeTo && minorNameOf(plan.upgradeTo), recovers: false })
    return null
  }

  /** A run on the files is shown from shortly before the first thing that is done to it, at a speed that suits it. */
  async playRun(
    { config, inputs }: Pick<TriedRecovery, 'config' | 'inputs'>,
    what: Pick<LabRehearsal, 'to' | 'recovers'>,
  ): Promise<void> {
    this.rehearsed = {
      of: this.state.shown?.id ?? 0,
      what: { ...what, until: inputs.at(-1)?.pos.at ?? 0 },
    }
    // What happens by itself before the first thing is done need not be waited for.
    const first = inputs[0]?.pos.at
    const at = first === undefined ? null : { at: Math.max(0, first - SHOWN_BEFORE), seq: 0 }
    await this.play({ version: RECORDING_VERSION, seed: 1, config, inputs }, at)
    if (this.playsFiles()) this.session.play(inputs.length > 0 ? AS_IT_HAPPENS : undefined)
  }

  /** What the run that is shown is for; null where it does not stand on the files that are. */
  rehearsal(): LabRehearsal | null {
    const { rehearsed, state } = this
    return this.playsFiles() && rehearsed?.of === state.shown?.id ? (rehearsed?.what ?? null) : null
  }

  /** The run that is shown begins with files that were opened here. */
  playsFiles(): boolean {
    return this.played !== null && this.played === dirsOf(this.session)
  }

  /** The run as a file that the browser offers to keep. */
  saveRun(): void {
    const json = JSON.stringify(recordingJson(this.session.recording()))
    const url = URL.createObjectURL(new Blob([json], { type: 'application/json' }))
    const link = document.createElement('a')
    link.href = url
    link.download = 'etcdscope-run.json'
    link.click()
    setTimeout(() => URL.revokeObjectURL(url), 10_000)
  }

  /** Shows a run that stands on the reader's files: private for as long as it is shown. */
  private async play(recording: unknown, at: Pos | null = null): Promise<void> {
    await this.session.load(recording, at)
    this.played = dirsOf(this.session) ?? null
    this.tell({})
    const stop = this.session.store.subscribe(() => {
      if (this.playsFiles()) return
      stop()
      this.played = null
      this.tell({})
    })
  }

  private add(names: string, found: OpenedFiles['found']): number {
    const opening: OpenedFiles = { id: ++this.ids, names, found, place: BEGINNING }
    this.tell({ openings: [...this.state.openings, opening], shown: opening, problem: null })
    return opening.id
  }

  private has(id: number): boolean {
    return this.state.openings.some((one) => one.id === id)
  }

  private change(id: number, news: Partial<OpenedFiles>): void {
    const openings = this.state.openings.map((one) => (one.id === id ? { ...one, ...news } : one))
    this.tell({ openings, shown: openings.find((one) => one.id === this.state.shown?.id) ?? null })
  }

  private drop(id: number): void {
    this.workers.get(id)?.end('The files were closed.')
    this.workers.delete(id)
    const { openings, shown } = this.state
    this.tell({ openings: openings.filter((one) => one.id !== id), shown: shown?.id === id ? null : shown })
  }

  private fail(problem: Problem): void {
    this.tell({ shown: null, problem })
  }

  private tell(news: Partial<InspectorState>): void {
    this.state = { ...this.state, ...news }
    const holdsFiles = this.state.openings.some(({ found }) => found.kind !== 'text')
    this.session.holdPrivate(holdsFiles || this.playsFiles())
    for (const listener of this.listeners) listener()
  }
}

/** What pasted text is called. */
function firstWords(text: string): string {
  return text.trim().slice(0, 60).split('\n')[0] ?? ''
}

/** A run that was saved as a file; null when the files are none. What is in it the session judges. */
async function savedRun(files: readonly PrivateFile[]): Promise<unknown> {
  const [file] = files
  if (files.length !== 1 || file?.path.endsWith('.json') !== true) return null
  const blob = file.blob as Blob
  if (blob.size > SAVED_BYTES_MOST) return null
  try {
    return JSON.parse(await blob.text()) as unknown
  } catch {
    return null
  }
}

/** A log, or what somebody kept of a terminal; null for other files. */
async function textIn(files: readonly PrivateFile[]): Promise<string | null> {
  const [file] = files
  if (files.length !== 1 || file === undefined || !/\.(txt|log|out)$/.test(file.path)) return null
  return (file.blob as Blob).slice(-TEXT_BYTES_MOST).text()
}

/** The end of a log is what counts. */
const TEXT_BYTES_MOST = 16 * 1024 * 1024
const SAVED_BYTES_MOST = 16 * 1024 * 1024

function dirsOf(session: Session): string | undefined {
  return session.store.getState().run.recording?.config.dataDirs
}

/** Kept for as long as the page: another lens may be looked at meanwhile. */
const INSPECTORS = new WeakMap<object, InspectSession>()

export function inspectorOf(session: Session): InspectSession {
  const inspector = INSPECTORS.get(session.store) ?? new InspectSession(session)
  INSPECTORS.set(session.store, inspector)
  return inspector
}

/** What the files are called together: their common directory, or the first of them. */
function nameOf(files: readonly PrivateFile[]): string {
  const first = files[0]?.path ?? ''
  const top = first.split('/')[0] ?? ''
  return files.length > 1 && first.includes('/') && files.every(({ path }) => path.startsWith(`${top}/`))
    ? top
    : files
        .map(({ path }) => path.slice(path.lastIndexOf('/') + 1))
        .slice(0, 3)
        .join(', ')
}
