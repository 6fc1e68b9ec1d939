import { ok, refuse, type Result } from '../../base/result.ts'
import { ALERT_RULES, type AlertName } from '../../model/metrics/alert-rules.ts'
import type { Release } from '../../model/releases/releases.ts'
import { goalsOf, partsOf } from '../../model/story/goals.ts'
import { linksAsText } from '../../model/story/links-as-text.ts'
import { outlineOf, type Branch, type Outline, type SaidOutline } from '../../model/story/outline.ts'
import { BrokenStory, type Page, type StoryFault } from '../../model/story/page.ts'
import { readPage } from '../../model/story/read-page.ts'
import type { PlayedBranch, PlayedSaid, PlayedStory, StoryTask } from '../../model/story/story.ts'
import { Budget, type Costs } from './budget.ts'
import { playRoute, type HowTold, type PlayedRoute, type ToldMoments, type ToldMoment } from './play-route.ts'

export interface HowPlayed {
  /** The first that is tried; where its run takes another course the next ones are. A page that names its seed gets that one. */
  readonly seed: number
  /** So many behind it; five without. */
  readonly seedsMore?: number
  readonly release?: Release
  /** Settings on top of the story's own. */
  readonly settings?: Readonly<Record<string, string>>
  /** Nobody knows who wrote it: its links become text. */
  readonly stranger?: boolean
  readonly costs?: Costs
  /** Also holds the story against itself: solutions and near misses are played, and lines that decide are left out once. */
  readonly proves?: boolean
}

/** So many seeds behind the first are tried where a story takes another course. */
export const SEEDS_MORE = 5

/** A page and what it tells, before anything is played. */
export interface OpenedStory {
  readonly page: Page
  readonly outline: Outline
}

/** A story that broke: its first fault, and what was true until then. */
export interface Broken {
  readonly fault: StoryFault
  readonly told: readonly PlayedSaid[]
}

/** Plays a story from its text, ready to be shown. Refuses with the first fault. */
export function playStory(text: string, how: HowPlayed): Result<PlayedStory, StoryFault> {
  const opened = openStory(text, how.stranger)
  if (!opened.ok) return opened
  const played = playOutline(opened.value.page, opened.value.outline, how)
  return played.ok ? played : refuse(played.error.fault)
}

export function openStory(text: string, stranger = false): Result<OpenedStory, StoryFault> {
  const read = readPage(text)
  if (!read.ok) return read
  const page = stranger ? linksAsText(read.value) : read.value
  try {
    return ok({ page, outline: outlineOf(page) })
  } catch (error) {
    if (error instanceof BrokenStory) return refuse(error.fault)
    throw error
  }
}

/** When no seed tells the story, what it says is not true, or it makes no sense: the first seed tells why. */
export function playOutline(page: Page, outline: Outline, how: HowPlayed): Result<PlayedStory, Broken> {
  let first: Broken | null = null
  let used = 0
  const last = outline.seed ?? how.seed + (how.seedsMore ?? SEEDS_MORE)
  for (let seed = outline.seed ?? how.seed; seed <= last; seed++) {
    const told: ToldMoments = new Map()
    const budget = new Budget(how.costs)
    try {
      return ok(playOnce(page, outline, { ...how, seed }, { budget, told }))
    } catch (error) {
      if (!(error instanceof BrokenStory)) throw error
      first ??= {
        fault: error.fault,
        told: [...told].map(([place, moment]) => saidOf(outline, place, moment, 0)),
      }
      // All seeds together may cost little more than one.
      used += budget.used
      if (budget.isSpent || used > 1) break
    }
  }
  return refuse(first ?? { fault: { line: 1, text: 'nothing is told' }, told: [] })
}

function saidOf({ said }: Outline, place: number, moment: ToldMoment, run: number): PlayedSaid {
  const { line, say, note, more, shown } = said[place] as SaidOutline
  return { line, run, say, note, more, shown, ...moment }
}

function playOnce(
  page: Page,
  outline: Outline,
  { seed, release, settings = {}, proves = false }: HowPlayed,
  { budget, told }: Pick<HowTold, 'budget'> & { readonly told: ToldMoments },
): PlayedStory {
  const how: HowTold = { seed, budget, settings, ...(release === undefined ? {} : { release }) }
  const alert = alertOf(page)
  const played = outline.routes.filter(({ role }) => role === 'told' || role === 'branch')
  // The run of a task is the last that is told, and stands first.
  const own = outline.goals.length === 0 ? undefined : played.findLast(({ role }) => role === 'told')
  const routes = own === undefined ? played : [own, ...played.filter((route) => route !== own)]
  const runs = routes.map((route) => playRoute(outline, route, alert, { ...how, told }))
  if (proves) prove(outline, alert, { ...how, budget: Budget.ofProof(budget) })
  const saidAt = (place: number): PlayedSaid => {
    const run = runs.findIndex((one) => one.told.has(place))
    const moment = runs[run]?.told.get(place)
    if (moment === undefined) throw new Error('what a story says is said in one of its runs')
    return saidOf(outline, place, moment, run)
  }
  const branch = ({ line, prose, right, said }: Branch): PlayedBranch => ({
    line,
    prose,
    right,
    said: said.map(saidAt),
  })
  return {
    title: page.title,
    lang: page.lang,
    next: page.next,
    seed,
    runs: runs.map(({ recording, lines }) => ({ recording, lines })),
    stops: outline.stops.map(({ said, chapter, answers, asides }) => ({
      ...saidAt(said),
      chapter,
      answers: answers.map(branch),
      asides: asides.map(branch),
    })),
    task: taskOf(page, outline, runs[0]),
  }
}

/** Throws `BrokenStory` for a name that no alert has. */
export function alertOf({ alert }: Page): AlertName | null {
  if (alert === null) return null
  const rule = ALERT_RULES.find(({ name }) => name === alert)
  if (rule === undefined)
    throw new BrokenStory(
      1,
      `no alert is called ${alert}: there are ${[...new Set(ALERT_RULES.map(({ name }) => name))].join(', ')}`,
    )
  return rule.name
}

function taskOf({ alert }: Page, outline: Outline, run: PlayedRoute | undefined): StoryTask | null {
  const { goals, hints, free, solved, routes, stops } = outline
  if (alert !== null && goals.length === 0)
    throw new BrokenStory(1, 'a story with an alert needs a goal, like this one: goal the app is answered')
  const [idle] = outline.later
  if (goals.length === 0 && (idle !== undefined || free.length > 0))
    throw new BrokenStory(
      idle?.line ?? 1,
      '"after" and "free" belong to an exercise, and this page has no goal',
    )
  if (goals.length === 0 || run === undefined) return null
  if (!run.told.has(stops.at(-1)?.said ?? -1))
    throw new BrokenStory(
      goals[0]?.line ?? 1,
      'the task is missing: write it in a paragraph behind this block',
    )
  const solution = routes.find(({ role }) => role === 'solution')
  return {
    goals: goalsOf(outline)
      .flatMap(partsOf)
      .map(({ text, zh }) => ({ text, zh })),
    hints,
    free,
    solved,
    begins: run.ends,
    alert,
    covered: alert !== null || outline.said[stops.at(-1)?.said ?? 0]?.shown.what === 'only clients',
    solution: (solution?.steps.slice(solution.from) ?? []).flatMap((step) =>
      step.kind === 'line' ? [step.text] : [],
    ),
  }
}

/** Solutions reach the goal and near misses do not; and each line that decides does. */
function prove(outline: Outline, alert: AlertName | null, how: HowTold): void {
  const { routes } = outline
  for (const route of routes)
    if (route.role === 'solution' || route.role === 'near-miss') playRoute(outline, route, alert, how)
  const deciding = new Set(
    routes.flatMap(({ steps }) =>
      steps.flatMap((step) => (step.kind === 'line' && step.decides ? [step.line] : [])),
    ),
  )
  for (const without of deciding) {
    const isNeeded = routes
      .filter(({ steps }) => steps.some((step) => step.kind === 'line' && step.line === without))
      .some((route) => breaks(() => playRoute(outline, route, alert, { ...how, without })))
    if (!isNeeded)
      throw new BrokenStory(without, 'this line decides nothing: the story is as true without it')
  }
}

function breaks(play: () => void): boolean {
  try {
    play()
    return false
  } catch (error) {
    if (error instanceof BrokenStory) return true
    throw error
  }
}
