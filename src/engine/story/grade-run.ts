import { ok, refuse, type Result } from '../../base/result.ts'
import { isByHand } from '../../run/input/by-hand.ts'
import { START, type Pos } from '../../run/position.ts'
import type { ClusterConfig } from '../../run/recording/config.ts'
import type { Recording } from '../../run/recording/recording.ts'
import { settingText } from '../../run/recording/settings.ts'
import { minorNameOf } from '../../run/releases/release-name.ts'
import { NEWEST } from '../../run/releases/releases.ts'
import { Goals } from '../../story/goals.ts'
import { faultText } from '../../story/page.ts'
import { actsEarly, beginsWith, type Grade } from '../../story/story.ts'
import { BudgetSpent } from './budget.ts'
import { FIRST_EDITION } from './first-edition.ts'
import { GoalWatch, type Aim } from './goal-watch.ts'
import { openStory, playOutline, playStory } from './play-story.ts'

/**
 * Judges somebody's run of the exercise that `text` is, as far as `until`. Any seed will do, unless the page names its own. `id`: its name in the guide; a run that begins as
 * that exercise did in its first edition is judged by that one. Refuses a page that is broken or has no goal, and a run that costs more than a story may.
 */
export function gradeRun(text: string, id: string | null, recording: Recording, until: Pos): Result<Grade> {
  const grade = gradeBy(text, null, recording, until)
  const first = id !== null && Object.hasOwn(FIRST_EDITION, id) ? FIRST_EDITION[id] : undefined
  if (first === undefined || (grade.ok && grade.value.differs.length === 0)) return grade
  const earlier = gradeBy(first.page, first.aim(), recording, until)
  return earlier.ok && earlier.value.differs.length === 0
    ? ok({ ...earlier.value, firstEdition: true })
    : grade
}

/** The same for what a link holds. `run` null: only the task, at which nobody has done anything. */
export function gradeAttempt(
  text: string,
  id: string | null,
  run: { readonly recording: Recording; readonly until: Pos } | null,
): Result<Grade> {
  if (run !== null) return gradeRun(text, id, run.recording, run.until)
  const played = playStory(text, { seed: 1 })
  if (!played.ok) return refuse(faultText(played.error))
  const [start] = played.value.runs
  return start === undefined ? refuse('this story has no goal') : gradeRun(text, id, start.recording, START)
}

function gradeBy(text: string, aim: Aim | null, recording: Recording, until: Pos): Result<Grade> {
  const opened = openStory(text)
  if (!opened.ok) return refuse(faultText(opened.error))
  const { page, outline } = opened.value
  const { seed, config, inputs } = recording
  const settings = Object.fromEntries(outline.free.map((key) => [key, settingText(config, key)]))
  // Whoever began before the newest patch came out has changed nothing.
  const release = minorNameOf(config.release) === minorNameOf(NEWEST) ? config.release : NEWEST
  const played = playOutline(page, outline, { seed, release, settings })
  if (!played.ok) return refuse(faultText(played.error.fault))
  const { task, runs, title } = played.value
  const start = runs[0]?.recording
  if (task === null || start === undefined) return refuse('this story has no goal')
  const differs = differences(config, start.config)
  if (!beginsWith(recording, start)) differs.push('start')
  if (outline.seed !== null && seed !== outline.seed) differs.push('seed')
  const { goals, begins } = task
  // The first edition had no such rule.
  if (differs.length === 0 && aim === null && actsEarly(recording, start, begins)) differs.push('start')
  try {
    const watch =
      differs.length > 0 ? null : new GoalWatch(recording, begins, aim ?? new Goals(outline), outline)
    const solvedAt = watch?.solvedAt(until) ?? null
    const own = inputs
      .slice(0, solvedAt === null ? undefined : watch?.inputsDone)
      .filter((_, place) => place >= start.inputs.length && watch?.others.done.has(place) !== true)
    if (watch !== null && task.covered && !own.every(({ input }) => isByHand(input))) differs.push('cover')
    if (own.some(({ pos }) => pos.at > (watch?.missing?.pos.at ?? Infinity))) differs.push('after')
    const at = differs.length > 0 ? null : solvedAt
    const actions = own.length
    const { parts = [], closest = null } = (differs.length > 0 ? null : watch) ?? {}
    return ok({
      title,
      goals,
      begins,
      given: start.inputs.length,
      solved: at !== null,
      at,
      actions,
      differs,
      parts,
      closest,
      firstEdition: false,
    })
  } catch (error) {
    if (error instanceof BudgetSpent) return refuse('this run is too long to be judged')
    throw error
  }
}

function differences(one: ClusterConfig, other: ClusterConfig): string[] {
  const keys = new Set([...Object.keys(one), ...Object.keys(other)]) as ReadonlySet<keyof ClusterConfig>
  return [...keys].filter((key) => JSON.stringify(one[key]) !== JSON.stringify(other[key]))
}
