import { setTimeout as sleep } from 'node:timers/promises'
import { optional, unknown } from 'valibot'

import { err, ok, type Result } from '../../../../base/result.ts'
import { isRemoteClientName } from '../../../../model/input/client-name.ts'
import { parseRecordedInput } from '../../../../model/input/input-parse.ts'
import type { Input } from '../../../../model/input/input.ts'
import {
  booleanSchema,
  enumSchema,
  integerSchema,
  objectSchema,
  stringSchema,
  taggedUnionSchema,
  validateWithSchema,
} from '../../../../model/input/schema.ts'
import { type RecordedInput, MAX_COMMAND_LENGTH } from '../../../../model/recording/recording.ts'
import { parseTerminalLine } from '../../../../story/script/terminal-line.ts'
import { isRedundantGoal, isRedundantInput } from '../../../../worker/actions/redundancy.ts'
import { planGoal, validateGoal } from '../../../../worker/plan/planner.ts'
import type {
  ActionOutcome,
  LineOutput,
  LivePlanGoal,
  MessageFromPage,
  PageAction,
} from '../../model/socket-messages.ts'
import type { LiveCluster, RunningLine } from '../live-cluster.ts'

/** The most console lines, and separately plans, that one page may have running. */
export const MAX_RUNNING_ACTIONS = 8
/** The page gets the last this many characters of each of a line's streams. */
const MAX_OUTPUT_LENGTH = 65_536
/** Real clients can delay what a planned input depends on, so an input that is invalid when due is tried again. */
const RETRY = { times: 20, everyMillis: 100 }
const BUSY = 'too many commands are still running'

const MESSAGE_SCHEMA = objectSchema({
  id: integerSchema(0),
  action: taggedUnionSchema<PageAction>('kind', {
    // The input is validated later, against the members that exist by then.
    act: { input: unknown() },
    plan: {
      goal: taggedUnionSchema<LivePlanGoal>('kind', {
        'add-member': { learner: booleanSchema, start: booleanSchema },
        'remove-member': { member: stringSchema(), replace: optional(booleanSchema) },
        'corrupt-wal': { member: stringSchema() },
        storage: {
          action: enumSchema(['write-ten', 'lease', 'fill-page', 'torn-write']),
          member: stringSchema(),
        },
      }),
    },
    line: { line: integerSchema(0), text: stringSchema(MAX_COMMAND_LENGTH) },
    interrupt: { line: integerSchema(0) },
  }),
})

export function parsePageMessage(text: string): Result<MessageFromPage> {
  try {
    return validateWithSchema(MESSAGE_SCHEMA, JSON.parse(text), 'message')
  } catch {
    return err('message is not JSON')
  }
}

/** Applies the actions of one page to the live cluster. */
export class PageActions {
  private readonly cluster: LiveCluster
  private readonly stopped: AbortSignal
  private readonly lines = new Map<number, { readonly running: RunningLine; reported: string }>()
  private runningPlans = 0

  /** @param stopped Aborts when the cluster stops. A plan outlives its page, so that no member is left half added. */
  constructor(cluster: LiveCluster, stopped: AbortSignal) {
    this.cluster = cluster
    this.stopped = stopped
  }

  perform(action: PageAction): ActionOutcome {
    // The checkpoint ends the instant, so the action comes strictly after this position.
    const pos = { at: this.cluster.checkpoint().at + 1, seq: 0 }
    const outcome = this.dispatch(action)
    return outcome.ok ? ok({ ...outcome.value, pos }) : outcome
  }

  /** Returns the output of the lines that have changed since the last call, and forgets those that have ended. */
  takeOutputs(): readonly LineOutput[] {
    return [...this.lines].flatMap(([line, entry]) => {
      const { stdout, stderr, streaming, endedAt, exit } = entry.running.read()
      const state = `${stdout.length} ${stderr.length} ${streaming}`
      if (endedAt !== null) this.lines.delete(line)
      else if (state === entry.reported) return []
      entry.reported = state
      return {
        kind: 'output',
        line,
        stdout: stdout.slice(-MAX_OUTPUT_LENGTH),
        stderr: stderr.slice(-MAX_OUTPUT_LENGTH),
        isStreaming: streaming,
        exit: endedAt === null ? null : exit,
      }
    })
  }

  interruptLines(): void {
    for (const { running } of this.lines.values()) running.interrupt()
  }

  private dispatch(action: PageAction) {
    switch (action.kind) {
      case 'act':
        return this.act(action.input)
      case 'plan':
        return this.plan(action.goal)
      case 'line':
        return this.startLine(action.line, action.text)
      case 'interrupt':
        this.lines.get(action.line)?.running.interrupt()
        return ok({})
    }
  }

  private act(value: unknown) {
    const { sim } = this.cluster
    const members = sim.members.map(({ name }) => name)
    const input = parseRecordedInput(value, 'input', members)
    if (!input.ok) return failure(input.error)
    if (namesRemoteClient(input.value)) return failure('the page cannot act for a remote client')
    if (isRedundantInput(sim, input.value)) return ok({})
    // Unlike the sentence from `apply`, this error can be translated.
    const rejection = sim.validate(input.value)
    if (rejection !== null) return err(rejection)
    const problem = this.cluster.apply(input.value)
    return problem === null ? ok({}) : failure(problem)
  }

  private startLine(id: number, text: string) {
    if (this.lines.size >= MAX_RUNNING_ACTIONS || this.lines.has(id)) return failure(BUSY)
    const line = parseTerminalLine(text)
    if (!line.ok) return failure(line.error)
    if (namesRemoteClient(line.value.action)) return failure('the page cannot act for a remote client')
    this.lines.set(id, { running: this.cluster.startLine(line.value), reported: '' })
    return ok({})
  }

  private plan(goal: LivePlanGoal) {
    const { sim } = this.cluster
    if (this.runningPlans >= MAX_RUNNING_ACTIONS) return failure(BUSY)
    const error = validateGoal(sim, goal)
    if (error !== null) return err(error)
    if (isRedundantGoal(sim, goal)) return ok({})
    const plan = planGoal(sim.clone(), goal)
    if (!plan.ok) return ok({ obstacle: plan.error })
    this.runningPlans++
    void this.applyInTime(plan.value.inputs, sim.pos.at).finally(() => this.runningPlans--)
    return ok({})
  }

  /**
   * Applies planned inputs with the planned gaps between them. The gaps are in simulated time, which falls behind on a busy
   * machine. Gives up at an input that stays invalid.
   */
  private async applyInTime(inputs: readonly RecordedInput[], plannedAt: number): Promise<void> {
    const { sim } = this.cluster
    let previous = plannedAt
    for (const { pos, input } of inputs) {
      const due = sim.pos.at + pos.at - previous
      while (!this.stopped.aborted && sim.pos.at < due)
        await sleep(Math.ceil((due - sim.pos.at) / 1000), null, { ref: false })
      previous = pos.at
      for (let tries = 0; !this.stopped.aborted && this.cluster.apply(input) !== null; tries++) {
        if (tries === RETRY.times) return
        await sleep(RETRY.everyMillis, null, { ref: false })
      }
    }
  }
}

function failure(text: string) {
  return err({ why: 'message', text } as const)
}

/** Returns whether an input or a parsed line has a remote client in a `client` field, at any depth. */
function namesRemoteClient(value: Input | object): boolean {
  return Object.entries(value).some(([key, item]: [string, unknown]) =>
    typeof item === 'string'
      ? key === 'client' && isRemoteClientName(item)
      : typeof item === 'object' && item !== null && namesRemoteClient(item),
  )
}
