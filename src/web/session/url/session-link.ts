import { withHashParams } from '../../../base/hash-params.ts'
import { formatPos, type Pos, posAtEndOfInstant } from '../../../model/position.ts'
import { computeLinkFingerprint } from '../../../model/recording/link-fingerprint.ts'
import type { View } from '../../../model/view.ts'
import type { Session } from '../session.ts'
import { isRunPrivate } from '../store/app-state.ts'
import { getAttemptFingerprint, isStoryRecorded, isAttemptingTask } from '../story/story-state.ts'
import { ANSWER } from './codecs.ts'
import { formatMomentUrlHash, formatStoryUrlHash, getAnswerKey } from './format-url.ts'
import { readCapabilities } from '../capabilities.ts'

/** Error message given instead of a link or API reply for a private run. See `isRunPrivate`. */
export const PRIVATE_DATA_OPEN_MESSAGE = 'private data open'

/** Implements `Session.link`. `currentPos` is the playhead's position, which is used if `at` is undefined. */
export function formatSessionLink(
  session: Session,
  pageUrl: string | undefined,
  currentPos: Pos,
  at?: Pos,
): string {
  if (isRunPrivate(session.store.getState())) throw new Error(PRIVATE_DATA_OPEN_MESSAGE)
  const page = pageUrl ?? (typeof location === 'undefined' ? '' : location.href.split('#', 1)[0])
  const story = session.story.getSnapshot()
  const { source, step, sliderIndex } = story.context
  const { route, view, moment, run } = session.store.getState()
  const isDemo = source?.kind === 'demo' && at === undefined
  // A figure links to the whole of its demo.
  if (isDemo && !readCapabilities(session).canNavigate) return `${page}#${formatStoryUrlHash(source)}`
  if (
    source !== null &&
    (source.kind === 'demo' ? isDemo : story.phase === 'here' || isStoryRecorded(story))
  ) {
    const answer = getAnswerKey(story)
    return withHashParams(`${page}#${formatStoryUrlHash(source, step, sliderIndex)}`, {
      answer: answer && ANSWER.format(answer),
      slide: view.slide === null ? null : String(view.slide),
      ...(isDemo && formatDemoMoment(view.stage, currentPos, story.phase === 'here')),
    })
  }
  const exercise = isAttemptingTask(story) ? source : null
  const fingerprint = at === undefined && moment !== null ? computeLinkFingerprint(moment.world) : null
  // A figure that the reader has taken over opens as a playground.
  const playground = readCapabilities(session).figurePlayground
  const embed = view.embed && { ...view.embed, ...(playground !== null && { playground }) }
  const hash = formatMomentUrlHash(
    { view: { ...view, embed }, route, run },
    session.recording(),
    at ?? currentPos,
    exercise,
    getAttemptFingerprint(story.context, at ?? currentPos, fingerprint),
    (exercise && story.context.student?.trim()) || null,
  )
  return `${page}#${hash}`
}

/** Returns the URL keys for a moment of a demo, whose reader may have switched the view. A time after a step's motion opens its rest. */
function formatDemoMoment(
  stage: View,
  pos: Pos,
  isResting: boolean,
): Readonly<Record<string, string | null>> {
  const t = formatPos(isResting ? posAtEndOfInstant(pos.at + 1) : pos)
  return { t, view: stage.kind, member: stage.member, play: '0' }
}
