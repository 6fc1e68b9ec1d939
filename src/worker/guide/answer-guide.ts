import { ok, refuse, type Result } from '../../base/result.ts'
import { Comparison } from '../../sim/compare/compare-runs.ts'
import { Budget } from '../../sim/story/budget.ts'
import { GoalWatch } from '../../sim/story/goal-watch.ts'
import { gradeRun } from '../../sim/story/grade-run.ts'
import { withinBudget } from '../../sim/story/make-task.ts'
import { outages } from '../../sim/story/outages.ts'
import { openStory, playStory } from '../../sim/story/play-story.ts'
import type {
  CompareQuestion,
  GoalQuestion,
  GuideQuestion,
  GuideView,
  StoryQuestion,
} from '../../model/protocol/view/guide.ts'
import type { TwoRuns } from '../../model/claims/two-runs.ts'
import { Goals } from '../../model/story/goals.ts'
import { faultText } from '../../model/story/page.ts'
import { answerTask } from './answer-task.ts'
import { stillsOf } from './stills.ts'

/** Plays what the guide's page wants to show. Needs no run, and changes none. Refuses in English. */
export function answerGuide(question: GuideQuestion): Result<GuideView> {
  switch (question.about) {
    case 'story':
      return staged(question)
    case 'goal':
      return withinBudget(() => judged(question))
    case 'grade': {
      const grade = gradeRun(question.text, question.recording, question.until)
      return grade.ok ? ok({ about: 'grade', grade: grade.value }) : grade
    }
    case 'two-runs':
      return ok({ about: 'two-runs', runs: compared(question) })
    case 'outages':
      return ok({ about: 'outages', outages: outages(question.dials, question) })
    case 'stills':
      return ok({ about: 'stills', stills: stillsOf(question.story) })
    default:
      return ok(answerTask(question))
  }
}

function staged(question: StoryQuestion): Result<GuideView> {
  const played = playStory(question.text, question)
  if (!played.ok) return refuse(faultText(played.error))
  return played.value.stops.length === 0
    ? refuse('line 1: nothing is said: write a paragraph behind a block that begins with ```lab')
    : ok({ about: 'story', story: played.value })
}

/** The two runs that were asked about last, as far as they were played. */
let comparison: Comparison | null = null

function compared({ a, b, until }: CompareQuestion): TwoRuns {
  if (comparison?.isOf(a, b) !== true) comparison = new Comparison(a, b)
  return comparison.upTo(until)
}

/** The exercise that was asked about last, as far as it was played. */
let watched: { readonly text: string; readonly watch: GoalWatch } | null = null

function judged({ text, recording, begins, until }: GoalQuestion): Result<GuideView> {
  if (watched?.text !== text || !watched.watch.follow(recording)) {
    const opened = openStory(text)
    if (!opened.ok) return refuse(faultText(opened.error))
    const { outline } = opened.value
    // A reader may take his time.
    const budget = Budget.ofProof(new Budget())
    watched = {
      text,
      watch: new GoalWatch(recording, begins, new Goals(outline), outline, budget),
    }
  }
  const { watch } = watched
  return ok({
    about: 'goal',
    solved: watch.solvedAt(until),
    parts: watch.parts,
    facts: watch.facts,
    due: watch.missing,
  })
}
