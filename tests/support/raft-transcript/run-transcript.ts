import { AssertionError } from '../../../src/base/assert.ts'
import { decimalOf, hexOf } from '../../../src/base/id64.ts'
import { refuse, type Result, ok } from '../../../src/base/result.ts'
import type { ConfChangeSingle } from '../../../src/model/pb/raftpb.ts'
import { Changer, type ChangedConfig } from '../../../src/etcd/raft/confchange/changer.ts'
import { ProgressTracker } from '../../../src/etcd/raft/tracker/progress-tracker.ts'
import { trackerConfigText } from '../../../src/etcd/raft/tracker/tracker-config.ts'
import { boolArgument, single } from './arguments.ts'
import { parseConfChangeWords } from './conf-change-words.ts'
import { isInteractionDirective, runInteractionDirective } from './interaction-directives.ts'
import { EndlessDirective, InteractionEnv } from './interaction-env.ts'
import { runQuorumDirective } from './quorum-directives.ts'
import { type Broken, type Directive, parseTranscript, withOutputs } from './transcript-file.ts'
import { unifiedDiff } from './unified-diff.ts'

/** One directive whose output is not the expected one. */
export interface Failure {
  readonly directive: Directive
  readonly diff: string
}

export interface TranscriptRun {
  readonly failures: readonly Failure[]
  /** Where the script ends before its last directive: it cannot be read, names what does not exist, panics, or goes on for ever. */
  readonly broken: Broken | null
  /** The whole file with the outputs that came. */
  readonly output: string
}

/**
 * Runs a data-driven script against this raft: interaction, quorum or confchange, told by its directives. A broken
 * one runs up to where it breaks, so that an earlier difference, often the reason, is told too.
 */
export function runTranscript(text: string, env = new InteractionEnv()): TranscriptRun {
  const parsed = parseTranscript(text)
  let { broken } = parsed
  const bench = new ConfChangeBench()
  const outputs: { directive: Directive; actual: string }[] = []
  for (const directive of parsed.directives) {
    const result = panicsRefused(() => runDirective(env, bench, directive))
    if (!result.ok) {
      broken = { line: directive.line, reason: result.error }
      break
    }
    const actual = result.value.endsWith('\n') ? result.value : `${result.value}\n`
    outputs.push({ directive, actual })
  }
  const failures = outputs
    .filter(({ directive, actual }) => actual !== directive.expected)
    .map(({ directive, actual }) => ({ directive, diff: diffOf(directive, actual) }))
  return { failures, broken, output: withOutputs(text, outputs) }
}

function runDirective(env: InteractionEnv, bench: ConfChangeBench, directive: Directive): Result<string> {
  const { name } = directive
  if (name === 'committed' || name === 'vote') return runQuorumDirective(directive)
  if (name === 'simple' || name === 'enter-joint' || name === 'leave-joint') return bench.run(directive)
  if (isInteractionDirective(name)) return runInteractionDirective(env, directive)
  return refuse(`unknown directive "${name}"`)
}

/** A script can drive a node where the library panics, or in circles: the script is at fault, not the program. */
function panicsRefused(run: () => Result<string>): Result<string> {
  try {
    return run()
  } catch (error) {
    if (error instanceof AssertionError) return refuse(`panic: ${error.message}`)
    if (error instanceof EndlessDirective) return refuse(error.message)
    throw error
  }
}

function diffOf(directive: Directive, actual: string): string {
  const lines = (text: string): string[] => text.split('\n').slice(0, -1)
  return unifiedDiff(lines(directive.expected), lines(actual), directive.expectedLine)
}

/** `simple`, `enter-joint` and `leave-joint`, each on what the former ones made. */
class ConfChangeBench {
  private readonly tracker = new ProgressTracker(10, 0, true)
  /** Counts the directives, so that a member's `next` tells when it came. */
  private lastIndex = 0

  run(directive: Directive): Result<string> {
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
    let text = `${trackerConfigText(config, hexOf)}\n`
    for (const [id, pr] of progress) text += `${decimalOf(id)}: ${pr.text()}\n`
    return ok(text)
  }

  private change(
    directive: Directive,
    changes: readonly ConfChangeSingle[],
    lastIndex: number,
  ): Result<Result<ChangedConfig>> {
    const changer = new Changer(this.tracker, lastIndex)
    if (directive.name === 'simple') return ok(changer.simple(changes))
    if (directive.name === 'leave-joint') {
      return ok(changes.length > 0 ? refuse('this command takes no input') : changer.leaveJoint())
    }
    const text = directive.args.length === 0 ? ok('false') : single(directive, 'autoleave')
    const autoLeave = text.ok ? boolArgument(text.value) : text
    return autoLeave.ok ? ok(changer.enterJoint(autoLeave.value, changes)) : autoLeave
  }
}
