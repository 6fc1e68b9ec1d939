import { predictRepair, type PredictedElection } from '../../../model/raft-logs/elections.ts'
import {
  formatStudentVariant,
  type LogExercise,
  type VersionedVariant,
} from '../../../model/raft-logs/exercise.ts'
import type { LogHistory } from '../model/history.ts'
import { electionScript, historyScriptParts } from '../model/scripts.ts'
import { majorityOf, type LogTable } from '../../../model/raft-logs/table.ts'
import { formatAuthorName } from '../../../story/story-ref.ts'
import { formatStoryMarkdown } from '../../../story/format-story.ts'
import type { Catalog } from '../../../i18n/catalog.ts'

/** Ends the setup. With a `layers` line the story is not plain, so each step stops exactly where its script does. */
const OPENING = ['wait 1ms', 'show terms', 'layers all']

/** Returns a story in which a server runs for election and, if it wins, repairs the other logs. */
export function electionStory(table: LogTable, election: PredictedElection, t: Catalog<'logTable'>): string {
  const { candidate, end, votes, wins } = election
  const lines = electionScript(table, candidate).trimEnd().split('\n')
  const campaign = lines.findIndex((line) => line.startsWith('campaign '))
  const write = wins ? lines.findIndex((line) => line.startsWith('etcdctl ')) : lines.length
  const voters = votes.flatMap(({ voter, isGranted }) => (isGranted ? voter : []))
  const rejections = votes.flatMap((vote) => (vote.isGranted ? [] : t.vote(election, vote)))
  const repairs = predictRepair(table, candidate).filter(
    ({ name, loses }) => loses > 0 && votes.some(({ voter }) => voter === name),
  )
  return formatStoryMarkdown(t.run(candidate), [
    { lines: [...lines.slice(0, campaign), ...OPENING], texts: [t.runStart(candidate, end)] },
    {
      lines: [...lines.slice(campaign, write), `check ${wins ? 'somebody' : 'nobody'} leads`],
      texts: [t.runResult(election, voters, majorityOf(table)), rejections.slice(0, 2).join(' ')],
    },
    ...(wins
      ? [{ lines: lines.slice(write), texts: [t.runRepair(candidate, end.index + 1), t.runLosses(repairs)] }]
      : []),
  ])
}

/** Returns a story that goes from empty logs to the table's, with one step per term. */
export function historyStory(table: LogTable, history: LogHistory, t: Catalog<'logTable'>): string {
  const { setup, terms, ending } = historyScriptParts(table, history)
  return formatStoryMarkdown(t.historyTitle, [
    { lines: [...setup, ...OPENING], texts: [t.historyStart] },
    ...history.map((step, i) => {
      const groups = [...new Set(step.replicates.map(({ length }) => length))]
        .sort((a, b) => b - a)
        .map(
          (length) =>
            [length, step.replicates.flatMap((one) => (one.length === length ? one.to : []))] as const,
        )
      return {
        lines: [...(terms[i - 1]?.stepDown ?? []), ...(terms[i]?.play ?? [])],
        texts: [t.historyTerm(step), t.historyCopies(groups)],
      }
    }),
    { lines: [...(terms.at(-1)?.stepDown ?? []), ...ending], texts: [t.historyEnd] },
  ])
}

/** Returns an assignment. `author` may be blank, and `variant` marks it as one student's. */
export function exerciseStory(
  { erases, lines }: LogExercise,
  author: string,
  variant: VersionedVariant | null,
  t: Catalog<'logTable'>,
): string {
  const head = [...formatAuthorName(author), ...(variant === null ? [] : [formatStudentVariant(variant)])]
  return formatStoryMarkdown(t.exerciseTitle, [{ lines, texts: [t.task(erases), t.taskHow(erases)] }], head)
}
