import { ok, err, type Result } from '../../../base/result.ts'
import { defaultClusterConfig } from '../../../model/recording/config.ts'
import type { RecordedInput, Recording } from '../../../model/recording/recording.ts'
import { configToSetLines } from '../../../model/recording/setting-lines.ts'
import { applyKeyValueSetting } from '../../../model/recording/settings.ts'
import { splitGoalSequence } from '../../../model/story/assignment-goals.ts'
import { formatAuthorName } from '../../../model/story/author-name.ts'
import type { AssignmentScript } from './assignment.ts'
import { formatRecordedInputLine } from '../../../model/story/recorded-line.ts'
import { formatAuthorSolutionStats, type SolutionStats } from './solution-stats.ts'
import {
  joinStoryBlocks,
  formatStoryHeading,
  formatFencedBlock,
  escapeMarkdown,
  MAX_AUTHORED_TEXT_LENGTHS,
} from '../../../model/story/format-story.ts'

export interface AssignmentPageOptions {
  readonly title: string
  /** The instruction shown to the student. */
  readonly assignment: string
  /** The author's own description. May be empty. */
  readonly description: string
  /** The author's name, which students see. */
  readonly author?: string
  /** Whether the page includes the solution. */
  readonly includesSolution: boolean
  readonly stats: SolutionStats | null
}

/** Returns the `set` lines that recreate a run's seed and cluster config, or an error if no such lines exist. */
export function clusterSetupScriptLines({
  seed,
  config,
}: Pick<Recording, 'seed' | 'config'>): Result<readonly string[]> {
  // Always pin the release, so that a shared page means the same after the default release changes.
  let current = defaultClusterConfig(3, config.release)
  const lines = [`set release=${config.release}`, ...configToSetLines(config, current)]
  for (const line of lines) {
    const next = /^set [^\s#'"]+$/.test(line)
      ? applyKeyValueSetting(current, line.slice('set '.length))
      : null
    if (next?.ok === true) current = next.value
  }
  const other = Object.entries(config).find(
    ([key, value]) => JSON.stringify(value) !== JSON.stringify(current[key as keyof typeof current]),
  )
  return other === undefined
    ? ok([`set seed=${seed}`, ...lines])
    : err(
        `a story cannot describe the setup of this cluster (${other[0]}): make a new cluster, and do it there`,
      )
}

export function inputsToScriptLines(inputs: readonly RecordedInput[]): readonly string[] {
  return inputs.map(({ pos, input }) => formatRecordedInputLine(pos, input))
}

/** Generates the Markdown page for an assignment. User text is escaped, so it cannot inject markup. */
export function formatAssignmentMarkdown(
  script: AssignmentScript,
  { title, assignment, description, author = '', includesSolution, stats }: AssignmentPageOptions,
): string {
  const { beginning, goal, solution } = script
  const head = [...formatAuthorName(author), ...(stats === null ? [] : [formatAuthorSolutionStats(stats)])]
  return joinStoryBlocks([
    formatStoryHeading(title, head),
    formatFencedBlock('lab', [...beginning, ...splitGoalSequence(goal).map((one) => `goal ${one}`)]),
    escapeMarkdown(assignment, MAX_AUTHORED_TEXT_LENGTHS.paragraph),
    escapeMarkdown(description, MAX_AUTHORED_TEXT_LENGTHS.paragraph),
    includesSolution ? formatFencedBlock('lab solution', solution) : '',
  ])
}
