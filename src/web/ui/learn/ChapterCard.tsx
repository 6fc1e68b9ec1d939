import { Check, ChevronDown } from 'lucide-react'
import { useId } from 'react'

import { getLessonNumber, isNumbered, type Guide, type GuideSection } from '../../../story/guide.ts'
import { pageNameToStoryRef, storyKey, storyRefToPageName } from '../../../story/source.ts'
import { useT } from '../kit/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import { loadGuideProgress } from '../../session/store/progress.ts'
import styles from './ChapterCard.module.css'
import { ChapterPictogram } from './ChapterPictogram.tsx'
import { DisclosurePanel, type Disclosure } from './Disclosure.tsx'
import { StoryList } from './StoryRow.tsx'

const FEATURED_QUESTION_COUNT = 2

/** A chapter of the course: its lessons with their progress, its first questions, and a panel with all of its stories. */
export function ChapterCard({
  chapter: { title, links },
  index,
  guide,
  nextLesson,
  disclosure,
}: {
  readonly chapter: GuideSection
  /** The chapter's zero-based position in the course. */
  readonly index: number
  readonly guide: Guide
  /** The page name of the lesson in progress, or else of the first unfinished one. */
  readonly nextLesson: string | undefined
  readonly disclosure: Disclosure
}) {
  const t = useT('guide')
  const session = useSession()
  const headingId = useId()
  const { seen, last } = loadGuideProgress()
  const featured = links.filter((link) => !isNumbered(link)).slice(0, FEATURED_QUESTION_COUNT)
  const buttonProps = (name: string) => ({
    'data-opens': name,
    onClick: () => {
      const isInProgress = last !== null && storyRefToPageName(last.source) === name
      session.openStory(pageNameToStoryRef(name), isInProgress ? last.step : 0)
    },
  })
  return (
    <>
      <section className={styles.card} aria-labelledby={headingId} data-open={disclosure.isOpen || undefined}>
        <ChapterPictogram index={index} />
        <h3 id={headingId}>{title}</h3>
        <ol className={styles.lessons}>
          {links.filter(isNumbered).map(({ name, annotation }, position) => (
            <li key={name}>
              <button
                type="button"
                title={annotation}
                aria-current={name === nextLesson ? 'step' : undefined}
                {...buttonProps(name)}
              >
                {seen.includes(storyKey(pageNameToStoryRef(name))) ? (
                  <i data-done="">
                    <Check size={14} strokeWidth={3} role="img" aria-label={t('done')} />
                  </i>
                ) : (
                  <i>{getLessonNumber(guide, name) ?? position + 1}</i>
                )}{' '}
                {guide.cards.get(name)?.title}
              </button>
            </li>
          ))}
        </ol>
        {featured.length > 0 && (
          <ul className={styles.questions}>
            {featured.map(({ name }) => (
              <li key={name}>
                <button type="button" {...buttonProps(name)}>
                  {guide.cards.get(name)?.title}
                </button>
              </li>
            ))}
          </ul>
        )}
        <button type="button" className={styles.all} aria-describedby={headingId} {...disclosure.buttonProps}>
          {t('allQuestions')} <ChevronDown size={16} aria-hidden="true" />
        </button>
      </section>
      <DisclosurePanel title={t('allQuestionsOf', { chapter: title })} disclosure={disclosure}>
        <StoryList links={links} guide={guide} />
      </DisclosurePanel>
    </>
  )
}
