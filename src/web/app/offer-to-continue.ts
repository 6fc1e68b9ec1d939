import { getLessonNumber, listLessons } from '../../story/guide/guide.ts'
import { loadGuide } from '../../story/guide/load-guide.ts'
import { pageNameToStoryRef, storyKey, storyRefToPageName } from '../../story/story-ref.ts'
import { tryLoadTranslations, getTranslator } from '../../i18n/translator.ts'
import type { Session } from '../session/session.ts'
import { loadGuideProgress } from '../session/store/progress.ts'

/**
 * Offers the story that the user left unfinished, or else the lesson after the furthest that they finished. Does nothing
 * if there is none, or if the user has moved on while the guide was loading. Rejects if it cannot be loaded.
 */
export async function offerToContinue(session: Session): Promise<void> {
  const before = session.store.getState()
  const { lang } = before.view
  const [guide] = await Promise.all([loadGuide(lang), tryLoadTranslations(lang)])
  const { seen, last } = loadGuideProgress()
  const lessons = listLessons(guide).map(({ name }) => pageNameToStoryRef(name))
  const next = lessons[lessons.findLastIndex((lesson) => seen.includes(storyKey(lesson))) + 1]
  const continues = last ?? (next === undefined ? null : { source: next, step: 0 })
  const card = continues === null ? undefined : guide.cards.get(storyRefToPageName(continues.source))
  const { route, run, notice } = session.store.getState()
  const hasMovedOn = route !== before.route || run.lastAction !== before.run.lastAction
  if (continues === null || card === undefined || hasMovedOn || notice !== null) return
  const lesson = getLessonNumber(guide, card.name)
  const text = getTranslator(lang)('guide.welcomeBack', {
    title: card.title,
    lesson,
    step: continues.step + 1,
  })
  session.showNotice('info', text, { continues })
}
