import { speaking, type StoryState } from '../../session/machines/story-machine.ts'
import { saidAt } from '../../session/machines/story-state.ts'
import { useApp, useStory } from '../../session/session-context.tsx'
import type { ShownBeside } from '../../../model/story/shown.ts'

/** What the story that speaks has asked for with `show`; null where it has not, and where none speaks. */
export function useSubject(): ShownBeside | null {
  const shown = useStory(shownOf)
  return shown?.unasked === true ? null : shown
}

function shownOf(now: StoryState): ShownBeside | null {
  return speaking(now) ? (saidAt(now.context.story, now.context)?.shown ?? null) : null
}

/** Beside the picture of a wide screen their lenses show these well enough. */
const OF_LENSES = ['runs', 'logs', 'nothing']

/** The subject that has a tab of its own among the lenses, and whether that is the chosen one. A story that names none has its logs there. */
export function useSubjectTab(): readonly [subject: ShownBeside | null, isChosen: boolean] {
  const subject = useStory(shownOf)
  const [isChosen, isFramed] = useApp(({ view }) => [view.subject, view.embed !== null])
  return subject === null || isFramed || OF_LENSES.includes(subject.what)
    ? [null, false]
    : [subject, isChosen]
}
