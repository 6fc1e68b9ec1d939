import { AssertionError } from '../../base/assert.ts'
import type { ByteSource } from '../../base/byte-source.ts'
import { ok, refuse, type Result } from '../../base/result.ts'
import type { DataFile } from '../../etcd/datadir/data-file.ts'
import type { MemberRead } from '../../etcd/datadir/facts.ts'
import { filesIn, openDirs, type Opened } from '../../etcd/datadir/inspect.ts'
import { labConfig } from '../../etcd/datadir/lab-run.ts'
import { Simulation } from '../../sim/cluster/simulation.ts'
import type {
  InspectQuestion,
  InspectView,
  RecoveryView,
  ReplayPlan,
} from '../../model/protocol/view/inspect.ts'
import { refusesDataDirs } from '../../model/data-dirs/parse-data-dirs.ts'
import type { SimMicros } from '../../model/position.ts'
import { type ClusterConfig, withRelease } from '../../model/recording/config.ts'
import type { RecordedInput } from '../../model/recording/recording.ts'
import { keyHistory, valueAt } from './key-history.ts'
import { openedView } from './opened-view.ts'
import { RecordList } from './record-list.ts'
import { triedPlan } from './recovery.ts'
import { rollingUpgrade } from './rolling-upgrade.ts'
import { spaceView } from './space.ts'

/** A file by its path; where its bytes are is for whoever opens it to know. */
export interface OpenFile {
  readonly path: string
  readonly source: ByteSource
}

/** The data dirs that are open, and what is asked about them. Holds nothing of a simulation. */
export class Inspector {
  private opened: Opened | null = null
  private readonly lists = new Map<number, RecordList>()
  /** Played once, however often it is looked at. */
  private recovery: RecoveryView | null = null

  /** Reads the files; those that were open are forgotten. */
  open(files: readonly OpenFile[]): Result<InspectView> {
    this.opened = null
    this.lists.clear()
    this.recovery = null
    const found: DataFile[] = []
    for (const file of files) {
      const inside = filesIn(file.path, file.source)
      if (!inside.ok) return refuse(`${fileName(file.path)}: ${inside.error}`)
      const isArchive = inside.value[0]?.source !== file.source
      for (const one of inside.value) {
        found.push(isArchive ? { ...one, path: `${withoutEnding(file.path)}/${one.path}` } : one)
      }
    }
    const opened = openDirs(found)
    if (!opened.ok) return opened
    this.opened = opened.value
    return ok({ about: 'open', opened: openedView(opened.value) })
  }

  answer(question: Exclude<InspectQuestion, { readonly about: 'open' }>): Result<InspectView> {
    const { opened } = this
    if (opened === null) return refuse('Nothing is open.')
    if (question.about === 'replay') return replayOf(opened.members, question)
    if (question.about === 'recovery') {
      this.recovery ??= triedPlan(opened)
      return ok({ about: 'recovery', recovery: this.recovery })
    }
    const member = opened.members[question.member]
    if (member === undefined) return refuse('There is no such member.')
    switch (question.about) {
      case 'records': {
        const { filter, from, count } = question
        return ok({ about: 'records', records: this.list(question.member, member).look(filter, from, count) })
      }
      case 'record': {
        const card = this.list(question.member, member).card(question.row)
        return card === null ? refuse('There is no such record.') : ok({ about: 'record', card })
      }
      case 'key':
        return ok({ about: 'key', history: keyHistory(member, question.key) })
      case 'value': {
        const text = valueAt(member, question.main, question.sub)
        return text === null ? refuse('There is no such revision.') : ok({ about: 'value', text })
      }
      case 'space':
        return ok({ about: 'space', space: spaceView(member, question.depth) })
    }
  }

  private list(number: number, member: MemberRead): RecordList {
    const list = this.lists.get(number) ?? new RecordList(member)
    this.lists.set(number, list)
    return list
  }
}

function fileName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

function withoutEnding(path: string): string {
  return path.replace(/\.(tar\.gz|tgz|tar|zip|gz)$/, '')
}

/** An election and what follows it. */
const TRIED: SimMicros = 3_000_000

/**
 * A run that begins with these data dirs. It is tried here first, where a file that was made to break the simulation breaks nothing
 * that the reader sees.
 */
function replayOf(members: readonly MemberRead[], plan: ReplayPlan): Result<InspectView> {
  const found = labConfig(members, plan.member)
  if (!found.ok) return found
  const released = plan.release === null ? found.value : withRelease(found.value, plan.release)
  const config = plan.snapshotFirst ? { ...released, snapshotCount: 1 } : released
  const refusal = refusesDataDirs(config)
  if (refusal !== null) return refuse(refusal)
  const inputs = tried(config, plan)
  return inputs.ok ? ok({ about: 'replay', config, inputs: inputs.value }) : inputs
}

function tried(
  config: ClusterConfig,
  { upgradeTo, snapshotFirst }: ReplayPlan,
): Result<readonly RecordedInput[]> {
  try {
    const sim = Simulation.create(1, config)
    for (let at = sim.nextAt(); at !== null && at <= TRIED; at = sim.nextAt()) sim.step()
    return ok(upgradeTo === null ? [] : rollingUpgrade(sim, upgradeTo, snapshotFirst))
  } catch (error) {
    if (!(error instanceof AssertionError)) throw error
    return refuse(`the simulation cannot go on from there (${error.message})`)
  }
}
