import { err, ok, type Result } from '../../../../base/result.ts'
import { filterEtcdFiles, NO_ETCD_FILES } from '../../../../model/data-dirs/filter-etcd-files.ts'
import type { PastedTextDiagnosis } from '../../../../model/diagnose/diagnosis.ts'
import { type DiagnosisError, diagnosePastedText } from '../../../../model/diagnose/diagnose-text.ts'
import type { ServerLogReport } from '../../../../model/server-logs/log-report.ts'
import type { Session } from '../../../session/session.ts'
import type {
  InspectQuery,
  InspectResponseOf,
  InspectedFilesReport,
  UserOpenedFile,
  DataDirRunOptions,
  RecoverySimulationResult,
} from '../../../../model/protocol/view/inspect.ts'
import { minorVersionOf } from '../../../../model/releases/releases.ts'
import type { Pos, SimMicros } from '../../../../model/position.ts'
import { recordingToJson } from '../../../../model/recording/recording-json.ts'
import { RECORDING_VERSION } from '../../../../model/recording/recording.ts'
import { downloadBlob } from '../../kit/download-blob.ts'
import type { DataDirDryRun } from './dry-run.ts'
import { WorkerClient } from '../../../session/worker-client.ts'
import { formatUserError } from '../../../../model/recording/user-error-text.ts'

/** Simulated time shown before a dry run's first action, so that the user sees the cluster's initial state. */
const LEAD_IN_MICROS: SimMicros = 300_000
/** Dry runs play in real time: their actions are seconds apart, so the whole run takes under a minute. */
const REAL_TIME_SPEED = 1

/** A set of files or a text that is open on the Inspect page. It stays open until the user closes it. */
export interface InspectDocument {
  readonly id: number
  /** Display name in the list of open documents. */
  readonly title: string
  /** False for files, which mark the session as holding private data while they are open. */
  readonly isPasted: boolean
  readonly content: /** `fraction` runs from 0 to 1, and is null where progress is not measured. */
    | { readonly kind: 'reading'; readonly fraction: number | null }
    | { readonly kind: 'files'; readonly opened: InspectedFilesReport }
    /** `logs` describes the server logs in the text, and `reading` its etcdctl output and errors. One may be null. */
    | {
        readonly kind: 'text'
        readonly logs: ServerLogReport | null
        readonly reading: PastedTextDiagnosis | null
      }
  readonly location: InspectNavigationState
}

/** The user's navigation state within a document of the Inspect page. */
export interface InspectNavigationState {
  readonly page: 'verdict' | 'records' | 'keys' | 'space' | 'compare'
  /** Index of the displayed member among the document's members. */
  readonly memberIndex: number
  /** The key whose history the user searched for. */
  readonly key: string
}

const INITIAL_LOCATION: InspectNavigationState = { page: 'verdict', memberIndex: 0, key: '' }

export interface InspectorState {
  readonly documents: readonly InspectDocument[]
  /** The displayed document, or null to show the file picker. */
  readonly current: InspectDocument | null
  /** Error from the last attempt to open something, or null. */
  readonly problem: InspectError | null
  /** Contents of the paste box, kept until they are parsed successfully. */
  readonly draft: string
}

/** Why a document could not be opened: its input was rejected or empty, or its worker crashed. */
export interface InspectError {
  readonly kind: 'refused' | 'nothing' | 'died' | DiagnosisError
  readonly reason: string
}

type ReadResult = Result<InspectDocument['content'], InspectError>

/**
 * Holds the documents that are open on the Inspect page. Files are parsed in workers separate from the simulation, so
 * a malicious file cannot stop the cluster. While files are open, the session is marked as holding private data.
 */
export class InspectSession {
  state: InspectorState = { documents: [], current: null, problem: null, draft: '' }
  private readonly workers = new Map<number, WorkerClient>()
  private ids = 0
  private readonly listeners = new Set<() => void>()
  /** The `dataDirs` config value of the run that was created from the user's files, or null if there is no such run. */
  private playedDataDirs: string | null = null
  /** The last dry run, and the id of the document that it was started from. */
  private lastDryRun: { readonly documentId: number; readonly dryRun: DataDirDryRun } | null = null
  readonly session: Session

  constructor(session: Session) {
    this.session = session
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener)
    return () => void this.listeners.delete(listener)
  }

  async open(files: readonly UserOpenedFile[]): Promise<void> {
    if (files.length === 0) return this.fail({ kind: 'nothing', reason: '' })
    const saved = await readSavedRun(files)
    if (saved !== null) return this.play(saved)
    await this.read(files, titleFromFiles(files), false)
  }

  /** Diagnoses pasted text and opens it as a document, or reports that it is not recognized. */
  openText(text: string): void {
    void this.read([{ path: '', blob: new Blob([text]) }], titleFromText(text), true)
  }

  /** Adds a document and fills it from a new worker. Closing the document cancels the reading. */
  private async read(files: readonly UserOpenedFile[], title: string, isPasted: boolean): Promise<void> {
    const id = this.add(title, isPasted)
    const fail = (problem: InspectError): void => {
      if (!this.has(id)) return
      this.removeDocument(id)
      this.fail(problem)
    }
    const worker = await this.session.spawnWorker().catch((error: unknown) => String(error))
    if (typeof worker === 'string') return fail({ kind: 'died', reason: worker })
    if (!this.has(id)) return worker.terminate()
    const client = new WorkerClient({ onCrash: ({ message }) => fail({ kind: 'died', reason: message }) })
    client.connect(worker)
    this.workers.set(id, client)
    const text = await queryFiles(client, { about: 'open-text', files })
    if (!text.ok) return fail({ kind: 'refused', reason: text.error })
    const isText = text.value.found || isPasted
    const content = await (isText ? this.readText(id, client) : readDataDirs(client, files))
    if (!content.ok) return fail(content.error)
    if (!this.has(id)) return
    if (isText) this.stopWorker(id)
    if (isPasted) this.setDraft('')
    this.updateDocument(id, { content: content.value })
  }

  /** Reads the text files that the worker has opened, slice by slice, and updates the document's progress. */
  private async readText(id: number, client: WorkerClient): Promise<ReadResult> {
    for (;;) {
      const response = await queryFiles(client, { about: 'read-text' })
      if (!response.ok) return err({ kind: 'refused', reason: response.error })
      const { progress } = response.value
      if (progress.state === 'reading') {
        this.updateDocument(id, { content: { kind: 'reading', fraction: progress.fraction } })
        continue
      }
      const { report, text } = progress
      const reading = diagnosePastedText(text, report)
      if (!reading.ok && report === null) return err({ kind: reading.error, reason: '' })
      return ok({ kind: 'text', logs: report, reading: reading.ok ? reading.value : null })
    }
  }

  setDraft(draft: string): void {
    this.setState({ draft })
  }

  /**
   * Appends text to the paste box from anywhere in the panel. If the box was empty, the text is diagnosed immediately.
   */
  paste(text: string): void {
    const { draft } = this.state
    if (text.trim() === '') return
    this.setDraft(draft + text)
    if (draft.trim() === '') this.openText(text)
    else this.show(null)
  }

  /** Closes the displayed document, terminates its worker, and shows the most recently opened one that remains. */
  close(): void {
    const { current } = this.state
    if (current === null) return
    this.removeDocument(current.id)
    this.setState({ current: this.state.documents.at(-1) ?? null })
  }

  /** Displays the document with this id. Null shows the file picker. */
  show(id: number | null): void {
    this.setState({ current: this.state.documents.find((one) => one.id === id) ?? null, problem: null })
  }

  /** Navigates within the displayed document. */
  navigate(location: Partial<InspectNavigationState>): void {
    const { current } = this.state
    if (current !== null) this.updateDocument(current.id, { location: { ...current.location, ...location } })
  }

  /** Sends a query to the worker of the displayed document. */
  query<Q extends InspectQuery>(request: Q): Promise<Result<InspectResponseOf<Q>>> {
    const worker = this.workers.get(this.state.current?.id ?? 0)
    return worker === undefined ? Promise.resolve(err('Nothing is open.')) : queryFiles(worker, request)
  }

  /** Loads the opened data dirs as the session's run. Returns an error message, or null on success. */
  async replay(plan: DataDirRunOptions): Promise<string | null> {
    const response = await this.query({ about: 'replay', ...plan })
    if (!response.ok) return response.error
    await this.playDryRun(response.value, {
      to: plan.upgradeTo && minorVersionOf(plan.upgradeTo),
      recovers: false,
    })
    return null
  }

  /** Plays a dry run on the opened data dirs in real time, starting shortly before its first action. */
  async playDryRun(
    { config, inputs }: Pick<RecoverySimulationResult, 'config' | 'inputs'>,
    dryRun: Pick<DataDirDryRun, 'to' | 'recovers'>,
  ): Promise<void> {
    this.lastDryRun = {
      documentId: this.state.current?.id ?? 0,
      dryRun: { ...dryRun, until: inputs.at(-1)?.pos.at ?? 0 },
    }
    // Skip the idle time before the first action.
    const first = inputs[0]?.pos.at
    const at = first === undefined ? null : { at: Math.max(0, first - LEAD_IN_MICROS), seq: 0 }
    await this.play({ version: RECORDING_VERSION, seed: 1, config, inputs }, at)
    if (this.isRunningOpenedFiles()) this.session.play(inputs.length > 0 ? REAL_TIME_SPEED : undefined)
  }

  /** Returns the dry run that the session is showing, or null if the run is not based on the displayed document. */
  currentDryRun(): DataDirDryRun | null {
    const { lastDryRun, state } = this
    return this.isRunningOpenedFiles() && lastDryRun?.documentId === state.current?.id
      ? (lastDryRun?.dryRun ?? null)
      : null
  }

  /** Returns whether the session's run starts from data dirs that were opened in this panel. */
  isRunningOpenedFiles(): boolean {
    return this.playedDataDirs !== null && this.playedDataDirs === currentDataDirs(this.session)
  }

  /** Downloads the session's recording as a JSON file. */
  saveRun(): void {
    const json = JSON.stringify(recordingToJson(this.session.recording()))
    downloadBlob(new Blob([json], { type: 'application/json' }), 'etcdscope-run.json')
  }

  /** Loads a run that is based on the user's files, and marks the session as private until another run replaces it. */
  private async play(recording: unknown, at: Pos | null = null): Promise<void> {
    await this.session.load(recording, at, { isPrivate: true })
    this.playedDataDirs = currentDataDirs(this.session) ?? null
    this.setState({})
    const stop = this.session.store.subscribe(() => {
      if (this.isRunningOpenedFiles()) return
      stop()
      this.playedDataDirs = null
      this.setState({})
    })
  }

  private add(title: string, isPasted: boolean): number {
    const content = { kind: 'reading', fraction: null } as const
    const doc: InspectDocument = { id: ++this.ids, title, isPasted, content, location: INITIAL_LOCATION }
    this.setState({ documents: [...this.state.documents, doc], current: doc, problem: null })
    return doc.id
  }

  private has(id: number): boolean {
    return this.state.documents.some((one) => one.id === id)
  }

  private updateDocument(id: number, patch: Partial<InspectDocument>): void {
    const documents = this.state.documents.map((one) => (one.id === id ? { ...one, ...patch } : one))
    this.setState({ documents, current: documents.find((one) => one.id === this.state.current?.id) ?? null })
  }

  private stopWorker(id: number): void {
    this.workers.get(id)?.disconnect({ why: 'words', text: 'The files were closed.' })
    this.workers.delete(id)
  }

  private removeDocument(id: number): void {
    this.stopWorker(id)
    const { documents, current } = this.state
    this.setState({
      documents: documents.filter((one) => one.id !== id),
      current: current?.id === id ? null : current,
    })
  }

  private fail(problem: InspectError): void {
    this.setState({ current: null, problem })
  }

  private setState(patch: Partial<InspectorState>): void {
    this.state = { ...this.state, ...patch }
    const holdsFiles = this.state.documents.some(({ isPasted }) => !isPasted)
    this.session.setPrivateFilesOpen(holdsFiles || this.isRunningOpenedFiles())
    for (const listener of this.listeners) listener()
  }
}

/** Derives a title for pasted text from its first line. */
function titleFromText(text: string): string {
  return text.trim().slice(0, 60).split('\n')[0] ?? ''
}

/** Parses a single `.json` file as a saved run, or returns null. The session validates the contents. */
async function readSavedRun(files: readonly UserOpenedFile[]): Promise<unknown> {
  const [file] = files
  if (files.length !== 1 || file?.path.endsWith('.json') !== true) return null
  const blob = file.blob as Blob
  if (blob.size > MAX_SAVED_RUN_BYTES) return null
  try {
    return JSON.parse(await blob.text()) as unknown
  } catch {
    return null
  }
}

async function readDataDirs(client: WorkerClient, files: readonly UserOpenedFile[]): Promise<ReadResult> {
  const response = await queryFiles(client, { about: 'open', files: filterEtcdFiles(files) })
  if (response.ok) return ok({ kind: 'files', opened: response.value.opened })
  const reason = response.error
  return err(reason === NO_ETCD_FILES ? { kind: 'nothing', reason: '' } : { kind: 'refused', reason })
}

const MAX_SAVED_RUN_BYTES = 16 * 1024 * 1024

function currentDataDirs(session: Session): string | undefined {
  return session.store.getState().run.recording?.config.dataDirs
}

/**
 * One `InspectSession` per store. It lives as long as the page, so that documents survive a switch to another panel.
 */
const INSPECTORS = new WeakMap<object, InspectSession>()

export function getInspectSession(session: Session): InspectSession {
  const inspector = INSPECTORS.get(session.store) ?? new InspectSession(session)
  INSPECTORS.set(session.store, inspector)
  return inspector
}

/** Derives a title for a set of files: their common directory, or else the first three file names. */
function titleFromFiles(files: readonly UserOpenedFile[]): string {
  const first = files[0]?.path ?? ''
  const top = first.split('/')[0] ?? ''
  return files.length > 1 && first.includes('/') && files.every(({ path }) => path.startsWith(`${top}/`))
    ? top
    : files
        .map(({ path }) => path.slice(path.lastIndexOf('/') + 1))
        .slice(0, 3)
        .join(', ')
}

/** Sends a query to the worker that holds a document's files. Errors are in English. */
async function queryFiles<Q extends InspectQuery>(
  client: WorkerClient,
  query: Q,
): Promise<Result<InspectResponseOf<Q>>> {
  const response = await client.request({ kind: 'inspect', query })
  return response.ok ? ok(response.value as InspectResponseOf<Q>) : err(formatUserError(response.error))
}
