import type { StoreApi } from 'zustand/vanilla'

import { assert } from '../../base/assert.ts'
import type { GuideAnswer, GuideQuestion, StoryQuestion } from '../../model/protocol/view/guide.ts'
import { comparePos, endOf, type Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { refusalText } from '../../model/recording/refusal-text.ts'
import { settingText } from '../../model/recording/settings.ts'
import { loadPage } from '../../model/story/load-guide.ts'
import { writeQuestion } from '../../model/story/questions/write-question.ts'
import { actsEarly, beginsWith, partAt, type DueLine, type PlayedStory } from '../../model/story/story.ts'
import type { EngineClient } from './engine-client.ts'
import type { Order } from './machines/story-machine.ts'
import type { Judged, Staged } from './machines/story-state.ts'
import type { AppState } from './store/app-state.ts'

/** Whom the texts were read aloud with: another seed tells the same story with other names. */
const SEED = 1
/** Time goes on in many small steps: not each of them is looked at. */
const JUDGED_EVERY_MS = 200

/** What staging and judging need of a session. */
export interface Staging {
  readonly store: StoreApi<AppState>
  readonly client: EngineClient
  /** Where the playhead is. */
  readonly here: () => Pos
  /** Somebody else types a line at this moment. What the run had after it is gone. */
  readonly others: (due: DueLine) => Promise<unknown>
}

/** Finds the page of a story in the reader's language, and has the worker play it. Rejects with a sentence in English. */
export async function stage(
  { store, client }: Staging,
  { source, settings, resumes, drawn, isTask, step }: Order,
): Promise<Staged> {
  const { run, view } = store.getState()
  const play = async (how: Omit<StoryQuestion, 'about'>): Promise<PlayedStory> =>
    (await ask(client, { about: 'story', ...how })).story
  if (drawn !== null) {
    const text = writeQuestion(drawn.id, drawn.seed, view.lang)
    return { source, text, story: await play({ text, seed: drawn.seed }) }
  }
  const found = await loadPage(source, view.lang)
  if (!found.ok) throw new Error(found.error)
  const own = resumes ? run.recording : null
  const how = { text: found.value.text, seed: own?.seed ?? SEED, settings, stranger: source.kind === 'story' }
  const story = partAt(await play(how), resumes || isTask ? Infinity : step)
  const config = story.runs[0]?.recording.config
  if (own === null || config === undefined) return { ...found.value, story }
  // An attempt with a free setting changed began otherwise.
  const changed = (story.task?.free ?? [])
    .map((key) => [key, settingText(own.config, key)] as const)
    .filter(([key, value]) => value !== settingText(config, key))
  const again = changed.length === 0 ? story : await play({ ...how, settings: Object.fromEntries(changed) })
  return { ...found.value, story: partAt(again, Infinity) }
}

/** Looks for the goal whenever there is more of the run, or another one; one question at a time. Returns what ends that. */
export function judge(
  { store, client, here, others }: Staging,
  { text, story: { task, runs } }: Staged,
  tell: (judged: Judged) => void,
): () => void {
  const start = runs[0]?.recording
  if (task === null || start === undefined) return () => undefined
  const { begins } = task
  let asked: { readonly recording: Recording; readonly until: Pos } | null = null
  /** The run after the last line of others: should it still lack that line, it is not done again and again. */
  let mended: Recording | null = null
  let due: DueLine | null = null
  const isDue = (): boolean => due !== null && here().at > due.pos.at
  let busy = false
  let left = false
  const judged = async (
    recording: Recording,
    until: Pos,
  ): Promise<Judged & { readonly due?: DueLine | null }> => {
    const isAlike =
      beginsWith(recording, start) &&
      !actsEarly(recording, start, begins) &&
      JSON.stringify(recording.config) === JSON.stringify(start.config)
    if (isAlike)
      return { ...(await ask(client, { about: 'goal', text, recording, begins, until })), otherwise: false }
    const { grade } = await ask(client, { about: 'grade', text, recording, until })
    const otherwise = grade.differs.length > 0
    return { solved: grade.at, parts: otherwise ? [] : grade.parts, facts: {}, otherwise }
  }
  const look = async (): Promise<void> => {
    const { recording, seenTo } = store.getState().run
    const until = here().at >= seenTo ? here() : endOf(seenTo)
    if (busy || left || recording === null) return
    if (asked?.recording === recording && comparePos(asked.until, until) === 0 && !isDue()) return
    busy = true
    asked = { recording, until }
    // A worker that has died is told of elsewhere.
    const found = await judged(recording, until).catch(() => null)
    if (left) return
    if (found !== null) tell(found)
    // Who has undone the line gets it again as soon as time goes on.
    due = recording === mended ? null : (found?.due ?? null)
    if (due !== null && isDue() && store.getState().run.recording === recording) {
      await others(due)
      mended = store.getState().run.recording
    }
    await new Promise((resolve) => setTimeout(resolve, JUDGED_EVERY_MS))
    busy = false
    void look()
  }
  const leave = store.subscribe(() => void look())
  void look()
  return () => {
    left = true
    leave()
  }
}

async function ask<Q extends GuideQuestion>(client: EngineClient, question: Q): Promise<GuideAnswer<Q>> {
  const answer = await client.ask({ kind: 'guide', question })
  if (!answer.ok) throw new Error(refusalText(answer.error))
  assert(answer.value.kind === 'guide', 'the guide answers what it was asked')
  return answer.value.view as GuideAnswer<Q>
}
