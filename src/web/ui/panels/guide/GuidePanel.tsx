import { Search } from 'lucide-react'
import { useId } from 'react'

import { getStoryTitle, useGuide } from '../../../i18n/story-texts.ts'
import { useT } from '../../../i18n/use-t.ts'
import type { GuideSection, Guide } from '../../../../model/story/guide.ts'
import {
  storyRefToPageName,
  BUG_CATALOG_PAGE,
  pageNameToStoryRef,
  storyKey,
  type StoryUrlRef,
} from '../../../../model/story/source.ts'
import controls from '../../kit/controls.module.css'
import { lazyComponent } from '../../kit/lazy-component.tsx'
import { useRetainedState } from '../../kit/use-retained-state.ts'
import styles from './GuidePanel.module.css'
import { PlaylistRow } from './PlaylistRow.tsx'
import { InspectFilesLink, StoryRow, useOpenStory, useStoryProgress } from './StoryRow.tsx'

const GuideSearchResults = lazyComponent(
  async () => (await import('./GuideSearchResults.tsx')).GuideSearchResults,
)

const COLLAPSED_STORY_COUNT = 3
const COLLAPSED_LESSON_COUNT = 5
/** Maximum number of characters of a pasted log to display in the search field. */
const MAX_DISPLAYED_QUERY_LENGTH = 2000

/** The content of the Learn page: lists all stories by topic, with a search field. */
export function GuidePanel() {
  const t = useT('guide')
  const guide = useGuide(t.lang)
  const [query, setQuery] = useRetainedState('guide search', '')
  return (
    <section className={styles.guide} aria-label={t('ask')}>
      <header className={styles.head}>
        <h2>{t('ask')}</h2>
      </header>
      <label className={styles.search}>
        <Search size={16} aria-hidden="true" />
        <input
          type="search"
          placeholder={t('search')}
          aria-label={t('search')}
          value={query.slice(0, MAX_DISPLAYED_QUERY_LENGTH).replaceAll(/\r?\n/g, ' ')}
          onChange={(event) => setQuery(event.target.value)}
          onPaste={(event) => {
            // Keep the line breaks of a pasted log or table, which the input would strip.
            const text = event.clipboardData.getData('text').trim()
            if (!text.includes('\n')) return
            event.preventDefault()
            setQuery(text)
          }}
        />
      </label>
      {query.trim() === '' && <InspectFilesLink />}
      {guide !== null &&
        (query.trim() === '' ? (
          <StoryCatalog guide={guide} />
        ) : (
          <GuideSearchResults query={query} guide={guide} />
        ))}
    </section>
  )
}

function StoryCatalog({ guide }: { readonly guide: Guide }) {
  const { seen } = useStoryProgress()
  return (
    <>
      <StartRow guide={guide} />
      {guide.groups.map((group, index) => (
        <StorySection key={index} group={group} index={index} guide={guide} seen={seen} />
      ))}
    </>
  )
}

/** The guide's top row: starts the first lesson for a new user, or resumes where a returning user left off. */
function StartRow({ guide }: { readonly guide: Guide }) {
  const t = useT('guide')
  const open = useOpenStory()
  const { last: saved, seen } = useStoryProgress()
  const last = saved !== null && guide.cards.has(storyRefToPageName(saved.source)) ? saved : null
  const lessons = guide.groups[0]?.links ?? []
  const nextLesson =
    lessons.find(({ name }) => !seen.includes(storyKey(pageNameToStoryRef(name)))) ?? lessons[0]
  if (nextLesson === undefined) return null
  const source: StoryUrlRef = last?.source ?? pageNameToStoryRef(nextLesson.name)
  const minutes = lessons.find(({ name }) => name === storyRefToPageName(source))?.annotation
  const isNew = last === null && seen.length === 0
  return (
    <section className={styles.start}>
      <h3>{getStoryTitle(source, guide)}</h3>
      <p>{t(isNew ? 'startNote' : last === null ? 'nextNote' : 'goOnNote')}</p>
      <button
        type="button"
        className={`${controls.button} ${controls.solid}`}
        onClick={() => open(source, last?.step ?? 0)}
      >
        <b>{t(isNew ? 'start' : 'goOn')}</b>
        {minutes}
      </button>
    </section>
  )
}

function StorySection({
  group: { title, links },
  index,
  guide,
  seen,
}: {
  readonly group: GuideSection
  readonly index: number
  readonly guide: Guide
  readonly seen: readonly string[]
}) {
  const t = useT('guide')
  const id = useId()
  const [isExpanded, setExpanded] = useRetainedState(`guide ${index}`, false)
  const first = index === 0 ? COLLAPSED_LESSON_COUNT : COLLAPSED_STORY_COUNT
  const rest = links.length - first
  return (
    <section className={styles.group} aria-labelledby={id}>
      <h3 id={id}>{title}</h3>
      <ul>
        {(isExpanded || rest <= 1 ? links : links.slice(0, first)).map(({ name, annotation }) => {
          const card = guide.cards.get(name)
          return card?.links != null && name !== BUG_CATALOG_PAGE ? (
            <PlaylistRow key={name} card={card} guide={guide} />
          ) : (
            <StoryRow
              key={name}
              source={pageNameToStoryRef(name)}
              beside={annotation}
              guide={guide}
              seen={seen}
            />
          )
        })}
      </ul>
      {rest > 1 && (
        <button
          type="button"
          className={styles.more}
          aria-expanded={isExpanded}
          aria-describedby={id}
          onClick={() => setExpanded(!isExpanded)}
        >
          {isExpanded ? t('fewer') : t('more', { n: rest })}
        </button>
      )}
    </section>
  )
}
