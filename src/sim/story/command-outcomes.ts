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

/** Conditions that expect a request to fail. The one group that matches is the start of its command. */
const EXPECTS_FAILURE = /"([^"]*)" (?:fails|got no)|not "([^"]*)" is answered/g
/** Conditions that quote a command's output or a server's last words, which may be an error. */
const QUOTES_OUTPUT = /(?:" says|stops? with) (?:"([^"]+)"|(\S+))/g

/** Follows the commands of one playthrough, to find those that do not end as their author expects. */
export class CommandOutcomes {
  private readonly commands: Command[] = []

  constructor(
    private readonly runner: LabScriptRunner,
    private readonly observer: StoryRunObserver,
  ) {}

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
    const checked = new Set(conditions.flatMap((condition) => this.listExpectedToFail(condition)))
    for (const command of this.commands) {
      const { source, circumstances } = command
      const { line } = source
      const outcomes = this.listOutcomes(command, end)
      if (source.fails && line >= ownLine && outcomes.every((outcome) => outcome === 'ok'))
        return { line, text: 'this command succeeds, but it is marked "# fails"' }
      const failure = outcomes.find((outcome) => typeof outcome === 'object')
      if (failure === undefined || source.fails || checked.has(command)) continue
      const { error, isUnsent = false } = failure
      const quotesError = ({ text }: ParsedStoryLine): boolean =>
        listMatches(text, QUOTES_OUTPUT).some((words) => error.includes(words))
      if (conditions.some((condition) => condition.line > line && quotesError(condition))) continue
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

  /** Returns the commands whose failure a condition tests: for each one that it quotes, the latest before it. */
  private listExpectedToFail({ text, line }: ParsedStoryLine): readonly Command[] {
    return listMatches(text, EXPECTS_FAILURE).flatMap(
      (words) => this.commands.findLast((one) => one.source.line < line && this.isNamedBy(one, words)) ?? [],
    )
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
      return sent.text.trim().endsWith('interrupted') ? 'open' : { error: sent.text }
    }
    return [...lines.map(ofLine), ...inputs.map(ofInput)]
  }
}

function listMatches(text: string, pattern: RegExp): readonly string[] {
  return Array.from(text.matchAll(pattern), ([, first, second]) => first ?? second ?? '')
}
