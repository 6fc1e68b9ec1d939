import { formatPatch, OMIT_HEADERS, structuredPatch } from 'diff'

import { AssertionError } from '../../../src/base/assert.ts'
import { idToDecimal, idToHex } from '../../../src/base/id64.ts'
import { err, type Result, ok } from '../../../src/base/result.ts'
import type { ConfChangeSingle } from '../../../src/etcd/pb/raftpb.ts'
import { Changer, type ConfigChangeResult } from '../../../src/etcd/raft/confchange/changer.ts'
import { ProgressTracker, formatTrackerConfig } from '../../../src/etcd/raft/tracker/progress-tracker.ts'
import { parseBoolArgument, singleDirectiveValue } from './arguments.ts'
import { parseConfChangeWords } from './conf-change-words.ts'
import { isInteractionDirective, runInteractionDirective } from './interaction-directives.ts'
import { StepLimitError, InteractionEnv } from './interaction-env.ts'
import { runQuorumDirective } from './quorum-directives.ts'
import {
  type RaftTranscriptError,
  type DataDrivenDirective,
  parseRaftTranscript,
  rewriteExpectedOutputs,
} from './transcript-file.ts'

/** A directive whose output differs from the expected output. */
interface DirectiveOutputMismatch {
  readonly directive: DataDrivenDirective
  readonly diff: string
}

export interface RaftTranscriptResult {
  readonly failures: readonly DirectiveOutputMismatch[]
  /**
   * Why the script was aborted: a syntax error, an unknown name, a panic or an infinite loop. Null if it ran to its
   * end.
   */
  readonly scriptError: RaftTranscriptError | null
  /** The whole file, with the actual outputs in place of the expected ones. */
  readonly output: string
}

/**
 * Runs a data-driven interaction, quorum or confchange script against this Raft implementation. An invalid script runs
 * up to the error, so that any earlier mismatch, which is often the cause, is reported too.
 */
export function runRaftTranscript(text: string, env = new InteractionEnv()): RaftTranscriptResult {
  const parsed = parseRaftTranscript(text)
  let { scriptError } = parsed
  const confChanges = new ConfChangeRunner()
  const outputs: { directive: DataDrivenDirective; actual: string }[] = []
  for (const directive of parsed.directives) {
    const result = catchPanics(() => runDirective(env, confChanges, directive))
    if (!result.ok) {
      scriptError = { line: directive.line, reason: result.error }
      break
    }
    const actual = result.value.endsWith('\n') ? result.value : `${result.value}\n`
    outputs.push({ directive, actual })
  }
  const failures = outputs
    .filter(({ directive, actual }) => actual !== directive.expected)
    .map(({ directive, actual }) => ({ directive, diff: diffOf(directive, actual) }))
  return { failures, scriptError, output: rewriteExpectedOutputs(text, outputs) }
}

function runDirective(
  env: InteractionEnv,
  confChanges: ConfChangeRunner,
  directive: DataDrivenDirective,
): Result<string> {
  const { name } = directive
  if (name === 'committed' || name === 'vote') return runQuorumDirective(directive)
  if (name === 'simple' || name === 'enter-joint' || name === 'leave-joint') return confChanges.run(directive)
  if (isInteractionDirective(name)) return runInteractionDirective(env, directive)
  return err(`unknown directive "${name}"`)
}

/**
 * Converts a library panic or an infinite loop into a script error, since a script can legitimately drive a node into
 * either.
 */
function catchPanics(run: () => Result<string>): Result<string> {
  try {
    return run()
  } catch (error) {
    if (error instanceof AssertionError) return err(`panic: ${error.message}`)
    if (error instanceof StepLimitError) return err(error.message)
    throw error
  }
}

/** Returns a unified diff with the file's line numbers, where `-` marks expected lines and `+` actual ones. */
function diffOf({ expected, expectedLine }: DataDrivenDirective, actual: string): string {
  const patch = structuredPatch('', '', expected, actual, '', '', { context: 3 })
  for (const hunk of patch.hunks) {
    hunk.oldStart += expectedLine - 1
    hunk.newStart += expectedLine - 1
  }
  return formatPatch(patch, OMIT_HEADERS)
}

/**
 * Runs the `simple`, `enter-joint` and `leave-joint` directives, each on the configuration that the previous ones
 * produced.
 */
class ConfChangeRunner {
  private readonly tracker = new ProgressTracker(10, 0, true)
  /** Incremented for each directive, so that a member's `next` shows when it was added. */
  private lastIndex = 0

  run(directive: DataDrivenDirective): Result<string> {
    const changes = parseConfChangeWords(directive.input)
    const lastIndex = this.lastIndex++
    if (!changes.ok) return ok(`${changes.error}\n`)
    const changed = this.change(directive, changes.value, lastIndex)
    if (!changed.ok) return changed
    const result = changed.value
    if (!result.ok) return ok(`${result.error}\n`)
    const { config, progress } = result.value
    this.tracker.config = config
    this.tracker.progress = progress
    let text = `${formatTrackerConfig(config, idToHex)}\n`
    for (const [id, pr] of progress) text += `${idToDecimal(id)}: ${pr.describe()}\n`
    return ok(text)
  }

  private change(
    directive: DataDrivenDirective,
    changes: readonly ConfChangeSingle[],
    lastIndex: number,
  ): Result<Result<ConfigChangeResult>> {
    const changer = new Changer(this.tracker, lastIndex)
    if (directive.name === 'simple') return ok(changer.simple(changes))
    if (directive.name === 'leave-joint') {
      return ok(changes.length > 0 ? err('this command takes no input') : changer.leaveJoint())
    }
    const text = directive.args.length === 0 ? ok('false') : singleDirectiveValue(directive, 'autoleave')
    const autoLeave = text.ok ? parseBoolArgument(text.value) : text
    return autoLeave.ok ? ok(changer.enterJoint(autoLeave.value, changes)) : autoLeave
  }
}
