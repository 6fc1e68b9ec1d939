import { useDeferredValue, useMemo } from 'react'

import { createGuideSearch, type SearchHit } from './search-guide.ts'
import { detectLang } from '../../../base/lang.ts'
import { useLoadedLang, useGuide, getStoryTitle } from '../shared/use-guide.ts'
import { useT } from '../kit/use-t.ts'
import type { Guide } from '../../../story/guide/guide.ts'
import styles from './StoryRow.module.css'
import { isFaqEntry, pageNameToStoryRef } from '../../../story/story-ref.ts'
import { GLOSSARY_TERMS } from '../../../story/guide/terms.ts'
import { useSession } from '../../session/session-context.tsx'
import { StoryRow } from './StoryRow.tsx'
import { getLanguagePack } from '../../../i18n/translator.ts'

/** Results of a guide search. */
export function GuideSearchResults({ query, guide }: { readonly query: string; readonly guide: Guide }) {
  const t = useT('search')
  // The first query builds the search index. Defer it, so that typing stays responsive.
  const deferredQuery = useDeferredValue(query)
  const lang = detectLang(deferredQuery)
  const queryGuide = useGuide(lang)
  // Until the query's language has loaded, search in the page's language.
  const searched = useLoadedLang(lang) === lang && queryGuide?.lang === lang ? queryGuide : guide
  const search = useMemo(
    () => createGuideSearch(searched, getLanguagePack(searched.lang).glossary),
    [searched],
  )
  const hits = useMemo(() => search(deferredQuery), [search, deferredQuery])
  return (
    <section className={styles.results}>
      <p role="status">{hits.length > 0 ? t('found', { n: hits.length }) : t('nothing')}</p>
      <ul>
        {hits.map((hit) => (
          <SearchHitRow key={`${hit.kind} ${hit.id}`} hit={hit} guide={guide} />
        ))}
      </ul>
    </section>
  )
}

/** One search result as a list item, labeled by its kind. */
function SearchHitRow({ hit, guide }: { readonly hit: SearchHit; readonly guide: Guide }) {
  const t = useT()
  const session = useSession()
  if (hit.kind === 'term') {
    const { term, definition } = getLanguagePack(t.lang).glossary[hit.id]
    const demo = GLOSSARY_TERMS[hit.id]
    return (
      <DescribedRow
        id={`term ${hit.id}`}
        note={t('search.term')}
        title={term}
        link={demo === null ? '' : t('search.seeIt', { title: getStoryTitle(demo.source, guide) })}
        onOpen={demo === null ? null : () => session.openStory(demo.source, demo.step)}
      >
        {definition}
      </DescribedRow>
    )
  }
  const card = guide.cards.get(hit.id)
  if (card === undefined) return null
  const source = pageNameToStoryRef(card.name)
  if (isFaqEntry(card.name))
    return (
      <DescribedRow
        id={card.name}
        note={t('guide.faq')}
        title={card.title}
        link={t('search.playAnswer')}
        onOpen={() => session.openStory(source)}
      >
        {card.about}
      </DescribedRow>
    )
  const kind = card.links === null ? source.kind : 'playlist'
  if (kind === 'demo') return <StoryRow source={source} guide={guide} note={t('showMe.title')} />
  const note = kind === 'exercise' || kind === 'playlist' ? t(`search.${kind}`) : t(`guide.${kind}`)
  return <StoryRow source={source} guide={guide} note={note} />
}

/** A result with a description below its title. The whole row is a button, unless there is nothing to open. */
function DescribedRow({
  id,
  title,
  note,
  link,
  onOpen,
  children,
}: {
  /** Identifies the row, so that it regains focus when the user returns. */
  readonly id: string
  readonly title: string
  readonly note: string
  /** Says what the row opens, if its title does not. */
  readonly link: string
  readonly onOpen: (() => void) | null
  readonly children: string
}) {
  const content = (
    <>
      <span>{title}</span>
      <small>{note}</small>
      <span className={styles.description}>{children}</span>
      {link !== '' && <span className={styles.demo}>{link}</span>}
    </>
  )
  const className = `${styles.row} ${styles.described}`
  return (
    <li className={styles.story}>
      {onOpen === null ? (
        <div className={className}>{content}</div>
      ) : (
        <button type="button" className={className} data-opens={id} onClick={onOpen}>
          {content}
        </button>
      )}
    </li>
  )
}
