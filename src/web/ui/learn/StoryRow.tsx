import { Check, ListOrdered } from 'lucide-react'
import { useId } from 'react'

import { type Guide, type GuideLink } from '../../../story/guide.ts'
import {
  articlePath,
  isArticle,
  isFaqEntry,
  pageNameToStoryRef,
  storyKey,
  storyRefToPageName,
  type StoryUrlRef,
} from '../../../story/source.ts'
import { getStoryTitle } from '../kit/story-texts.ts'
import { useT } from '../kit/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import { loadGuideProgress } from '../../session/store/progress.ts'
import { useRetainedState } from '../kit/use-retained-state.ts'
import styles from './StoryRow.module.css'
import { StoryStepList } from './StoryStepList.tsx'

/** Lists stories in as many columns as fit. With `playlist`, each one opens as a part of that playlist. */
export function StoryList({
  links,
  guide,
  playlist,
}: {
  readonly links: readonly GuideLink[]
  readonly guide: Guide
  readonly playlist?: string
}) {
  return (
    <ul className={styles.list}>
      {links.map(({ name, annotation }) => {
        const source = { ...pageNameToStoryRef(name), ...(playlist !== undefined && { list: playlist }) }
        return <StoryRow key={name} source={source} guide={guide} note={annotation} />
      })}
    </ul>
  )
}

/** A list item that opens a story or an article, or lists a story's steps. `note` is a secondary label, such as its duration or its kind. */
export function StoryRow({
  source,
  guide,
  note,
}: {
  readonly source: StoryUrlRef
  readonly guide: Guide
  readonly note: string
}) {
  const t = useT('guide')
  const session = useSession()
  const name = storyRefToPageName(source)
  const isSeen = loadGuideProgress().seen.includes(storyKey(source))
  const [isExpanded, setExpanded] = useRetainedState(`steps of ${name}`, false)
  const id = useId()
  const hasSteps =
    (source.kind === 'scene' || source.kind === 'lesson') &&
    guide.cards.get(name)?.links === null &&
    !isFaqEntry(name)
  if (isArticle(name))
    return (
      <li className={styles.story}>
        <a className={styles.row} href={articlePath(name, guide.lang)} target="_blank" rel="noreferrer">
          <span>{getStoryTitle(source, guide)}</span>
          <small>{t('article')}</small>
        </a>
      </li>
    )
  return (
    <li className={styles.story}>
      <button
        type="button"
        className={styles.row}
        data-opens={name}
        onClick={() => session.openStory(source)}
      >
        <span id={id}>{getStoryTitle(source, guide)}</span>
        {note !== '' && !(source.kind === 'exercise' && isSeen) && <small>{note}</small>}
        {isSeen && (
          <Check
            size={16}
            strokeWidth={2.6}
            role="img"
            aria-label={t(source.kind === 'exercise' ? 'solved' : 'done')}
          />
        )}
      </button>
      {hasSteps && (
        <button
          type="button"
          className={styles.expand}
          aria-label={t('steps')}
          aria-describedby={id}
          title={t('steps')}
          aria-expanded={isExpanded}
          onClick={() => setExpanded(!isExpanded)}
        >
          <ListOrdered size={16} aria-hidden="true" />
        </button>
      )}
      {isExpanded && <StoryStepList source={source} />}
    </li>
  )
}
