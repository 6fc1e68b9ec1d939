import { AssertionError } from '../../../base/assert.ts'
import type { ByteSource } from '../../../base/byte-source.ts'
import { ok, err, type Result } from '../../../base/result.ts'
import type { DataDirFile } from '../../../etcd/datadir/data-file.ts'
import type { ParsedMemberDir } from '../../../etcd/datadir/parsed-member.ts'
import { extractIfArchive } from '../../../etcd/datadir/archive.ts'
import { openDataDirs, type OpenedDataDirs } from './analysis/inspect.ts'
import { configFromDataDirs } from '../../../etcd/datadir/import-cluster.ts'
import { Simulation } from '../../../sim/cluster/simulation.ts'
import type {
  InspectQuery,
  InspectResponse,
  SimulatedRecoveryPlan,
  DataDirRunOptions,
} from '../model/protocol.ts'
import { validateDataDirs } from '../../../model/data-dirs/parse-data-dirs.ts'
import type { SimMicros } from '../../../model/position.ts'
import { type ClusterConfig, configWithRelease } from '../../../model/recording/config.ts'
import type { RecordedInput } from '../../../model/recording/recording.ts'
import { buildKeyHistory, valueAtRevision } from './key-history.ts'
import { buildInspectOverview } from './opened-view.ts'
import { WalRecordList } from './record-list.ts'
import { planAndTestRecovery } from './recovery.ts'
import { simulateRollingUpgrade } from './rolling-upgrade.ts'
import { buildDbSpaceUsage } from './space.ts'

/** A file to inspect: its path and a source for its bytes. */
export interface FileToInspect {
  readonly path: string
  readonly source: ByteSource
}

/** Holds the open data dirs and handles queries about them. Keeps no simulation state. */
export class DataDirInspector {
  private opened: OpenedDataDirs | null = null
  private readonly lists = new Map<number, WalRecordList>()
  /** Cached recovery plan, which is simulated only once. */
  private recovery: SimulatedRecoveryPlan | null = null

  /** Opens a set of files or archives, replacing those that were open. */
  open(files: readonly FileToInspect[]): Result<InspectResponse> {
    this.opened = null
    this.lists.clear()
    this.recovery = null
    const found: DataDirFile[] = []
    for (const file of files) {
      const inside = extractIfArchive(file.path, file.source)
      if (!inside.ok) return err(`${fileName(file.path)}: ${inside.error}`)
      const isArchive = inside.value[0]?.source !== file.source
      for (const one of inside.value) {
        found.push(isArchive ? { ...one, path: `${stripArchiveExtension(file.path)}/${one.path}` } : one)
      }
    }
    const opened = openDataDirs(found)
    if (!opened.ok) return opened
    this.opened = opened.value
    return ok({ about: 'open', opened: buildInspectOverview(opened.value) })
  }

  query(request: Exclude<InspectQuery, { readonly about: 'open' }>): Result<InspectResponse> {
    const { opened } = this
    if (opened === null) return err('Nothing is open.')
    if (request.about === 'replay') return buildReplay(opened.members, request)
    if (request.about === 'recovery') {
      this.recovery ??= planAndTestRecovery(opened)
      return ok({ about: 'recovery', recovery: this.recovery })
    }
    const member = opened.members[request.member]
    if (member === undefined) return err('There is no such member.')
    switch (request.about) {
      case 'records': {
        const { filter, from, count } = request
        return ok({ about: 'records', records: this.list(request.member, member).page(filter, from, count) })
      }
      case 'record': {
        const card = this.list(request.member, member).card(request.row)
        return card === null ? err('There is no such record.') : ok({ about: 'record', card })
      }
      case 'key':
        return ok({ about: 'key', history: buildKeyHistory(member, request.key) })
      case 'value': {
        const text = valueAtRevision(member, request.main, request.sub)
        return text === null ? err('There is no such revision.') : ok({ about: 'value', text })
      }
      case 'space':
        return ok({ about: 'space', space: buildDbSpaceUsage(member, request.depth) })
    }
  }

  private list(number: number, member: ParsedMemberDir): WalRecordList {
    const list = this.lists.get(number) ?? new WalRecordList(member)
    this.lists.set(number, list)
    return list
  }
}

function fileName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

function stripArchiveExtension(path: string): string {
  return path.replace(/\.(tar\.gz|tgz|tar|zip|gz)$/, '')
}

/** Length of the trial run: enough for an election and what follows it. */
const TRIAL_MICROS: SimMicros = 3_000_000

/**
 * Builds a run that starts from these data dirs. It is tried here first, so that a malicious file cannot crash the
 * user's simulation.
 */
function buildReplay(members: readonly ParsedMemberDir[], plan: DataDirRunOptions): Result<InspectResponse> {
  const found = configFromDataDirs(members, plan.member)
  if (!found.ok) return found
  const released = plan.release === null ? found.value : configWithRelease(found.value, plan.release)
  const config = plan.snapshotFirst ? { ...released, snapshotCount: 1 } : released
  const error = validateDataDirs(config)
  if (error !== null) return err(error)
  const inputs = trialRun(config, plan)
  return inputs.ok ? ok({ about: 'replay', config, inputs: inputs.value }) : inputs
}

function trialRun(
  config: ClusterConfig,
  { upgradeTo, snapshotFirst }: DataDirRunOptions,
): Result<readonly RecordedInput[]> {
  try {
    const sim = Simulation.create(1, config)
    for (let at = sim.nextAt(); at !== null && at <= TRIAL_MICROS; at = sim.nextAt()) sim.step()
    return ok(upgradeTo === null ? [] : simulateRollingUpgrade(sim, upgradeTo, snapshotFirst))
  } catch (error) {
    if (!(error instanceof AssertionError)) throw error
    return err(`the simulation cannot continue from there (${error.message})`)
  }
}
