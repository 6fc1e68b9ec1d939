import { getCaptionDetailLevel } from '../../../story/page/story-layers.ts'
import type { Session } from '../session.ts'
import { saveGuideProgress } from '../store/progress.ts'
import { getStoryCaptionAt, isTermsExercise } from './story-state.ts'

/** The factor on the automatic pace in an exercise about whole logs, whose election and repairs take 25 s at the usual one. */
const TERMS_EXERCISE_TEMPO = 2

/** Saves how far the user has come in each story of the guide. */
export function trackProgress(session: Session): void {
  session.story.subscribe(({ context: { source, story, step, solved } }) => {
    if (source === null || source.kind === 'story' || story === null) return
    // A figure in someone's page is not a place to come back to.
    if (session.store.getState().view.embed !== null) return
    saveGuideProgress(source, step, story.task === null ? step === story.steps.length - 1 : solved !== null)
  })
}

/** Speeds playback up when an exercise about whole logs opens, and resets it afterward. In between, the user's choice holds. */
export function syncTempoToStory(session: Session): void {
  let wasFast = false
  session.story.subscribe(({ context }) => {
    const isFast = isTermsExercise(context)
    if (isFast === wasFast) return
    wasFast = isFast
    session.setTempo(isFast ? TERMS_EXERCISE_TEMPO : 1)
  })
}

/** Keeps the stage's layers and annotation in sync with the open story's caption. */
export function syncStageLayersToStory(session: Session): void {
  const { store, story: storyActor } = session
  let wasOpen = false
  const sync = (): void => {
    const now = storyActor.getSnapshot()
    const { source, story, captionAt, problem } = now.context
    const { view } = store.getState()
    if (source === null && !wasOpen) return
    wasOpen = source !== null
    // Keep the layout while a story loads, so that it does not flicker between two lessons.
    if (source !== null && story === null && problem === null) return
    // A layer appears with its caption, and its annotation stays as long as that caption is shown.
    const caption = getStoryCaptionAt(story, captionAt ?? now.context)
    const detail = getCaptionDetailLevel({
      layers: view.simplifiesLessons ? (caption?.layers ?? null) : null,
      explains: now.matches('here') ? (caption?.explains ?? null) : null,
      // Unlike the layers, the view changes as soon as playback heads for a step.
      sideView: getStoryCaptionAt(story, now.context)?.sideView,
    })
    if (JSON.stringify(detail) !== JSON.stringify(view.detail)) session.setView({ detail })
  }
  storyActor.subscribe(sync)
  store.subscribe(({ view }, before) => {
    if (view.simplifiesLessons !== before.view.simplifiesLessons) sync()
  })
}
