import { useDeferredValue, useMemo, type ReactNode } from 'react'

import { createGuideSearch, type SearchHit } from './search-guide.ts'
import { splitAtMatches } from './search-terms.ts'
import { useParagraphText } from './use-paragraph-text.ts'
import { detectLang } from '../../../base/lang.ts'
import { useLoadedLang, useGuide, getStoryTitle } from '../shared/use-guide.ts'
import { useT } from '../kit/use-t.ts'
import type { Guide } from '../../../story/guide/guide.ts'
import styles from './StoryRow.module.css'
import { articlePath, isArticle, isFaqEntry, pageNameToStoryRef } from '../../../story/story-ref.ts'
import { GLOSSARY_TERMS } from '../../../story/guide/terms.ts'
import { useSession } from '../../session/session-context.tsx'
import { StoryStatus } from './StoryRow.tsx'
import { listPassages } from '../../../story/guide/passages.ts'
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
  const { hits, isApproximate } = useMemo(() => search(deferredQuery), [search, deferredQuery])
  return (
    <section className={styles.results}>
      <p role="status">
        {hits.length === 0 ? t('nothing') : isApproximate ? t('nearest') : t('found', { n: hits.length })}
      </p>
      <ul>
        {hits.map((hit) => (
          <SearchHitRow
            key={hit.kind === 'term' ? `term ${hit.id}` : `${hit.id} ${hit.passage}`}
            hit={hit}
            guide={guide}
          />
        ))}
      </ul>
    </section>
  )
}

/** One search result as a list item. It is in the page's language, whatever the query's is. */
function SearchHitRow({ hit, guide }: { readonly hit: SearchHit; readonly guide: Guide }) {
  const t = useT()
  const tSearch = useT('search')
  const session = useSession()
  const card = hit.kind === 'page' ? guide.cards.get(hit.id) : undefined
  const passages = useMemo(() => (card === undefined ? [] : listPassages(card)), [card])
  const {
    heading = null,
    step = 0,
    paragraphs = [],
  } = (hit.kind === 'page' ? passages[hit.passage] : null) ?? {}
  const index = hit.paragraph < paragraphs.length ? hit.paragraph : 0
  const paragraph = paragraphs[index]
  const text = useParagraphText(hit.id, guide.lang, [step, index], paragraph)
  if (hit.kind === 'term') {
    const { term, definition } = getLanguagePack(t.lang).glossary[hit.id]
    const demo = GLOSSARY_TERMS[hit.id]
    return (
      <ResultRow
        id={`term ${hit.id}`}
        note={<small>{tSearch('term')}</small>}
        title={term}
        text={definition}
        terms={hit.terms}
        link={demo === null ? '' : tSearch('seeIt', { title: getStoryTitle(demo.source, guide) })}
        opens={demo === null ? null : () => session.lookUp(demo.source, demo.step, {})}
      />
    )
  }
  if (card === undefined) return null
  const { name, title } = card
  const row = { id: name, title, text, terms: hit.terms }
  if (isArticle(name))
    return (
      <ResultRow
        {...row}
        title={heading === null ? title : `${title} › ${heading.text}`}
        note={<small>{t('guide.article')}</small>}
        opens={`${articlePath(name, guide.lang)}#${paragraph?.anchor ?? ''}`}
      />
    )
  const source = pageNameToStoryRef(name)
  const open = () => session.lookUp(source, step, paragraph?.place ?? {})
  if (isFaqEntry(name))
    return (
      <ResultRow {...row} note={<small>{t('guide.faq')}</small>} link={tSearch('playAnswer')} opens={open} />
    )
  const kind = card.links !== null ? 'playlist' : name.startsWith('bug-') ? 'bug' : source.kind
  const label =
    kind === 'demo'
      ? t('showMe.title')
      : kind === 'exercise' || kind === 'playlist' || kind === 'bug'
        ? tSearch(kind)
        : t(`guide.${kind}`)
  const note = step === 0 ? label : `${label} · ${t('guide.atStep', { n: step + 1 })}`
  return <ResultRow {...row} note={<StoryStatus source={source} note={note} />} opens={open} />
}

/** A result with its matching text below its title. The whole row is one control. */
function ResultRow({
  id,
  title,
  note,
  text,
  terms,
  link = '',
  opens,
}: {
  /** Identifies the row, so that it regains focus when the user returns. */
  readonly id: string
  readonly title: string
  readonly note: ReactNode
  readonly text: string
  readonly terms: readonly string[]
  /** Says what the row opens, if its title does not. */
  readonly link?: string
  /** A URL, a click handler, or null if there is nothing to open. */
  readonly opens: string | (() => void) | null
}) {
  const content = (
    <>
      <span>{title}</span>
      {note}
      <span className={styles.description}>
        {splitAtMatches(text, terms).map((part, i) => (i % 2 === 0 ? part : <mark key={i}>{part}</mark>))}
      </span>
      {link !== '' && <span className={styles.demo}>{link}</span>}
    </>
  )
  const className = `${styles.row} ${styles.described}`
  return (
    <li className={styles.story}>
      {opens === null ? (
        <div className={className}>{content}</div>
      ) : typeof opens === 'string' ? (
        <a className={className} href={opens} target="_blank" rel="noreferrer">
          {content}
        </a>
      ) : (
        <button type="button" className={className} data-opens={id} onClick={opens}>
          {content}
        </button>
      )}
    </li>
  )
}
