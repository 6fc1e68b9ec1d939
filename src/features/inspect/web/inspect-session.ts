import { createStore } from 'zustand/vanilla'

import { err, ok, type Result } from '../../../base/result.ts'
import { NO_ETCD_FILES } from '../../../model/data-dirs/data-dirs.ts'
import { RECORDING_LIMITS } from '../../../model/recording/recording-limits.ts'
import { ONLY_TEXT_FILES } from '../model/filter-etcd-files.ts'
import type { Session } from '../../../web/session/session.ts'
import type {
  InspectQuery,
  InspectResponseOf,
  InspectedFilesReport,
  UserOpenedFile,
  DataDirRunOptions,
  RecoverySimulationResult,
} from '../model/protocol.ts'
import { minorVersionOf } from '../../../model/releases/releases.ts'
import type { Pos, SimMicros } from '../../../model/position.ts'
import { recordingToJson } from '../../../model/recording/recording-json.ts'
import { RECORDING_VERSION } from '../../../model/recording/recording.ts'
import { downloadBlob } from '../../../web/ui/kit/download-blob.ts'
import type { DataDirDryRun } from './dry-run.ts'
import { WorkerClient } from '../../../web/session/worker-client.ts'
import { formatUserError } from '../../../model/recording/user-error-text.ts'

/** Simulated time shown before a dry run's first action, so that the user sees the cluster's initial state. */
const LEAD_IN_MICROS: SimMicros = 300_000
/** Dry runs play in real time: their actions are seconds apart, so the whole run takes under a minute. */
const REAL_TIME_SPEED = 1

/** A set of files that is open on the Inspect page. It stays open until the user closes it. */
export interface InspectDocument {
  readonly id: number
  /** Display name in the list of open documents. */
  readonly title: string
  /** The contents of the files, or null while they are being read. */
  readonly report: InspectedFilesReport | null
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
  /** The `dataDirs` config value of the run that was created from the user's files, or null if there is no such run. */
  readonly playedDataDirs: string | null
  /** The last dry run, and the id of the document that it was started from. */
  readonly lastDryRun: { readonly documentId: number; readonly dryRun: DataDirDryRun } | null
}

/** Why a document could not be opened: its input was rejected, empty or text, or its worker crashed. */
export interface InspectError {
  readonly kind: 'unreadable' | 'nothing' | 'died' | 'text'
  readonly reason: string
}

/**
 * Holds the documents that are open on the Inspect page. Files are parsed in workers separate from the simulation, so
 * a malicious file cannot stop the cluster. While files are open, the session is marked as holding private data.
 */
export class InspectSession {
  readonly store = createStore<InspectorState>(() => ({
    documents: [],
    current: null,
    problem: null,
    playedDataDirs: null,
    lastDryRun: null,
  }))
  private readonly workers = new Map<number, WorkerClient>()
  private ids = 0
  readonly session: Session

  constructor(session: Session) {
    this.session = session
    this.store.subscribe(({ documents }) =>
      session.setPrivateFilesOpen(documents.length > 0 || this.isRunningOpenedFiles()),
    )
  }

  async open(files: readonly UserOpenedFile[]): Promise<void> {
    if (files.length === 0) return this.fail({ kind: 'nothing', reason: '' })
    const saved = await readSavedRun(files)
    if (saved !== null) return this.play(saved)
    await this.read(files)
  }

  /** Adds a document and fills it from a new worker. Closing the document cancels the reading. */
  private async read(files: readonly UserOpenedFile[]): Promise<void> {
    const id = this.add(titleFromFiles(files))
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
    const response = await queryFiles(client, { about: 'open', files })
    if (response.ok) this.updateDocument(id, { report: response.value.opened })
    else fail(toInspectError(response.error))
  }

  /** Closes the displayed document, terminates its worker, and shows the most recently opened one that remains. */
  close(): void {
    const { current } = this.state
    if (current === null) return
    this.removeDocument(current.id)
    this.store.setState({ current: this.state.documents.at(-1) ?? null })
  }

  /** Displays the document with this id. Null shows the file picker. */
  show(id: number | null): void {
    this.store.setState({ current: this.state.documents.find((one) => one.id === id) ?? null, problem: null })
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
    const lastDryRun = {
      documentId: this.state.current?.id ?? 0,
      dryRun: { ...dryRun, until: inputs.at(-1)?.pos.at ?? 0 },
    }
    this.store.setState({ lastDryRun })
    // Skip the idle time before the first action.
    const first = inputs[0]?.pos.at
    const at = first === undefined ? null : { at: Math.max(0, first - LEAD_IN_MICROS), seq: 0 }
    await this.play({ version: RECORDING_VERSION, seed: 1, config, inputs }, at)
    if (this.isRunningOpenedFiles()) this.session.play(inputs.length > 0 ? REAL_TIME_SPEED : undefined)
  }

  /** Returns the dry run that the session is showing, or null if the run is not based on the displayed document. */
  currentDryRun(): DataDirDryRun | null {
    const { lastDryRun, current } = this.state
    return this.isRunningOpenedFiles() && lastDryRun?.documentId === current?.id
      ? (lastDryRun?.dryRun ?? null)
      : null
  }

  /** Returns whether the session's run starts from data dirs that were opened in this panel. */
  isRunningOpenedFiles(): boolean {
    const { playedDataDirs } = this.state
    return playedDataDirs !== null && playedDataDirs === currentDataDirs(this.session)
  }

  /** Downloads the session's recording as a JSON file. */
  saveRun(): void {
    const json = JSON.stringify(recordingToJson(this.session.recording()))
    downloadBlob(new Blob([json], { type: 'application/json' }), 'etcdscope-run.json')
  }

  /** Loads a run that is based on the user's files, and marks the session as private until another run replaces it. */
  private async play(recording: unknown, at: Pos | null = null): Promise<void> {
    await this.session.load(recording, at, { isPrivate: true })
    this.store.setState({ playedDataDirs: currentDataDirs(this.session) ?? null })
    const stop = this.session.store.subscribe(() => {
      if (this.isRunningOpenedFiles()) return
      stop()
      this.store.setState({ playedDataDirs: null })
    })
  }

  private add(title: string): number {
    const doc: InspectDocument = { id: ++this.ids, title, report: null, location: INITIAL_LOCATION }
    this.store.setState({ documents: [...this.state.documents, doc], current: doc, problem: null })
    return doc.id
  }

  private has(id: number): boolean {
    return this.state.documents.some((one) => one.id === id)
  }

  private updateDocument(id: number, patch: Partial<InspectDocument>): void {
    const documents = this.state.documents.map((one) => (one.id === id ? { ...one, ...patch } : one))
    this.store.setState({
      documents,
      current: documents.find((one) => one.id === this.state.current?.id) ?? null,
    })
  }

  private stopWorker(id: number): void {
    this.workers.get(id)?.disconnect({ why: 'message', text: 'The files were closed.' })
    this.workers.delete(id)
  }

  private removeDocument(id: number): void {
    this.stopWorker(id)
    const { documents, current } = this.state
    this.store.setState({
      documents: documents.filter((one) => one.id !== id),
      current: current?.id === id ? null : current,
    })
  }

  private fail(problem: InspectError): void {
    this.store.setState({ current: null, problem })
  }

  private get state(): InspectorState {
    return this.store.getState()
  }
}

/** Parses a single `.json` file as a saved run, or returns null. The session validates the contents. */
async function readSavedRun(files: readonly UserOpenedFile[]): Promise<unknown> {
  const [file] = files
  if (files.length !== 1 || file?.path.endsWith('.json') !== true) return null
  const blob = file.blob as Blob
  if (blob.size > RECORDING_LIMITS.bytes) return null
  try {
    return JSON.parse(await blob.text()) as unknown
  } catch {
    return null
  }
}

function toInspectError(reason: string): InspectError {
  if (reason === ONLY_TEXT_FILES) return { kind: 'text', reason: '' }
  return reason === NO_ETCD_FILES ? { kind: 'nothing', reason: '' } : { kind: 'unreadable', reason }
}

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
