import { partitionPoint } from '../../base/partition-point.ts'
import { comparePos, type Pos } from '../../model/position.ts'
import type { StoryOutline } from '../../story/page/outline.ts'
import type { StoryErrorInfo } from '../../story/page/page.ts'
import type { ParsedStoryLine } from '../../story/page/script-line.ts'
import { extractErrorMessage } from '../../story/script/error-message.ts'
import { EXIT_CTRL_C } from '../script/etcdctl-jobs.ts'
import type { StartedLabLine } from '../script/lab-line-executor.ts'
import type { AppliedInput, LabScriptRunner } from '../script/lab-runner.ts'
import { type Circumstances, readCircumstances, suggestRemedy } from './remedies.ts'
import type { StoryRunObserver } from './run-observer.ts'

/** A story line that acted on the cluster, and everything that it started. */
interface Command {
  readonly source: ParsedStoryLine
  readonly circumstances: Circumstances
  readonly lines: readonly StartedLabLine[]
  readonly inputs: readonly AppliedInput[]
}

/** `open` also covers a command that was interrupted. */
type Outcome = 'ok' | 'open' | { readonly error: string; readonly isUnsent?: boolean }

/** A condition's claim about a command: its error contains some words, or it is still waiting. */
type Expectation = { readonly kind: 'error'; readonly words: string } | { readonly kind: 'waiting' }

/** Conditions that expect a request to fail. The one group that matches is the start of its command. */
const EXPECTS_FAILURE = /"([^"]*)" (?:fails|got no)|not "([^"]*)" is answered/g
/** Conditions that expect a request to be stuck. They excuse only a failure after the story's end. */
const EXPECTS_WAIT = /"([^"]*)" waits/g
/** Conditions that quote a command and then its output, which may be an error. */
const QUOTES_OUTPUT = /"([^"]*)" says (?:"([^"]+)"|(\S+))/g
/** Conditions that quote a server's last words. */
const QUOTES_EXIT = /stops? with (?:"([^"]+)"|(\S+))/g
/** A condition can refer to this many commands before it, which bounds the work for an untrusted story. */
const MAX_LOOKBACK = 50
/** The time within which the request of a `write` line ends, in microseconds. */
const REPLY_MICROS = 6_000_000

/** Follows the commands of one playthrough, to find those that do not end as their author expects. */
export class CommandOutcomes {
  private readonly runner: LabScriptRunner
  private readonly observer: StoryRunObserver
  private readonly commands: Command[] = []

  constructor(runner: LabScriptRunner, observer: StoryRunObserver) {
    this.runner = runner
    this.observer = observer
  }

  /** Calls `play`, and attributes whatever it starts to `source`, unless it throws. */
  track(source: ParsedStoryLine, play: () => void): void {
    const { started, applied, sim } = this.runner
    const [lineCount, inputCount] = [started.length, applied.length]
    const before = readCircumstances(sim)
    play()
    // An `at` line first advances, and acts last.
    const circumstances = source.action.kind === 'at' ? readCircumstances(sim) : before
    const [lines, inputs] = [started.slice(lineCount), applied.slice(inputCount)]
    if (lines.length + inputs.length > 0) this.commands.push({ source, circumstances, lines, inputs })
  }

  /**
   * Returns the first command that failed unexpectedly by `end`, or that succeeded despite `# fails`. Lines before
   * `ownLine` may succeed, because a branch can change the settings under which they failed.
   */
  findMistake(outline: StoryOutline, end: Pos, ownLine: number): StoryErrorInfo | null {
    const conditions = [...new Set(outline.playthroughs.flatMap(({ items }) => items))].flatMap((item) =>
      item.kind === 'line' && 'condition' in item.action ? [item] : [],
    )
    let expected: ReadonlyMap<Command, readonly Expectation[]> | undefined
    for (const command of this.commands) {
      const { source, circumstances } = command
      const { line } = source
      const outcomes = this.listOutcomes(command, end)
      // A plain story's author has not chosen to end within a request, unless the line says so.
      const isAwaited = outline.isPlain && source.action.kind !== 'at' && !source.text.endsWith('&')
      const eventual = isAwaited ? this.listOutcomes(command, this.runner.pos) : outcomes
      if (source.fails && line >= ownLine && eventual.every((outcome) => outcome === 'ok')) {
        const next = this.commands[this.commands.indexOf(command) + 1]?.lines[0]?.startedAt.at ?? Infinity
        const remedy = command.lines.some(({ endedAt }) => endedAt !== null && endedAt.at > next)
          ? '. If a later line unblocks it, let it time out first with "wait 5s"'
          : ''
        return { line, text: `this command succeeds, but it is marked "# fails"${remedy}` }
      }
      const failure = eventual.find((outcome) => typeof outcome === 'object')
      if (failure === undefined || source.fails) continue
      const { error, isUnsent = false } = failure
      expected ??= this.collectExpectations(conditions)
      const isMet = (one: Expectation): boolean =>
        one.kind === 'waiting' ? outcomes.includes('open') : error.includes(one.words)
      if (expected.get(command)?.some(isMet) === true) continue
      const remedy = suggestRemedy({ ...circumstances, command: source.text, error, isUnsent })
      const sentences = [
        `this command fails with "${extractErrorMessage(error)}"`,
        ...(remedy === null ? [] : [remedy]),
        'If it is meant to fail, end the line with "# fails"',
      ]
      return { line, text: sentences.join('. ') }
    }
    return null
  }

  /** Runs on until the requests of `write` lines have ended. */
  awaitReplies(): void {
    const deadline = this.runner.pos.at + REPLY_MICROS
    const writes = this.runner.started.filter(({ line }) => line.action.kind === 'write')
    for (const request of writes.flatMap(({ requests }) => requests))
      this.runner.runUntil(() => this.observer.findRequest(request)?.status !== 'waiting', deadline)
  }

  /** Returns what the conditions expect of each command. A condition is about the latest command that it quotes. */
  private collectExpectations(
    conditions: readonly ParsedStoryLine[],
  ): ReadonlyMap<Command, readonly Expectation[]> {
    const expected = new Map(this.commands.map((command): [Command, Expectation[]] => [command, []]))
    for (const { text, line } of conditions) {
      const count = partitionPoint(this.commands, ({ source }) => source.line < line)
      const recent = this.commands.slice(Math.max(0, count - MAX_LOOKBACK), count)
      const expect = (name: string, expectation: Expectation): void => {
        const command = recent.findLast((one) => this.isNamedBy(one, name))
        if (command !== undefined) expected.get(command)?.push(expectation)
      }
      for (const name of listMatches(text, EXPECTS_FAILURE)) expect(name, { kind: 'error', words: '' })
      for (const name of listMatches(text, EXPECTS_WAIT)) expect(name, { kind: 'waiting' })
      for (const [, name = '', phrase, word = ''] of text.matchAll(QUOTES_OUTPUT))
        expect(name, { kind: 'error', words: phrase ?? word })
      for (const words of listMatches(text, QUOTES_EXIT))
        for (const command of recent)
          if (!command.source.text.includes('etcdctl')) expected.get(command)?.push({ kind: 'error', words })
    }
    return expected
  }

  private isNamedBy({ source, lines, inputs }: Command, words: string): boolean {
    const requests = [
      ...lines.flatMap((line) => line.requests),
      ...inputs.flatMap(({ request }) => request ?? []),
    ]
    const texts = [
      source.text,
      ...requests.map((request) => this.observer.findRequest(request)?.command ?? ''),
    ]
    return texts.some((text) => ` ${text} `.includes(` ${words} `))
  }

  private listOutcomes({ lines, inputs }: Command, end: Pos): readonly Outcome[] {
    const ofLine = ({ line, endedAt, exit, stderr, requests, refused }: StartedLabLine): Outcome => {
      if (endedAt === null || exit === EXIT_CTRL_C || refused !== null) return 'open'
      // A command that reaches no member is wrong however late it gives up.
      const isUnsent = line.action.kind === 'etcdctl' && requests.length === 0
      if (comparePos(endedAt, end) > 0 && !isUnsent) return 'open'
      return exit === 0 ? 'ok' : { error: stderr, isUnsent }
    }
    const ofInput = ({ request, fatal }: AppliedInput): Outcome => {
      if (request === null) return fatal === null ? 'ok' : { error: fatal }
      const sent = this.observer.findRequest(request)
      if (sent === null || (sent.doneAt ?? Infinity) > end.at) return 'open'
      if (sent.status === 'ok') return 'ok'
      return sent.failure === 'interrupted' ? 'open' : { error: sent.text }
    }
    const ofLines = lines.flatMap((one) =>
      one.line.action.kind === 'write'
        ? one.requests.map((request) => ofInput({ request, fatal: null }))
        : [ofLine(one)],
    )
    return [...ofLines, ...inputs.map(ofInput)]
  }
}

function listMatches(text: string, pattern: RegExp): readonly string[] {
  return Array.from(text.matchAll(pattern), ([, first, second]) => first ?? second ?? '')
}
