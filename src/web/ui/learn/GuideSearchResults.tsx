import { useDeferredValue, useMemo } from 'react'

import { createGuideSearch } from './search-guide.ts'
import { detectLang } from '../../../base/lang.ts'
import { useGlossary, useGuide } from '../kit/story-texts.ts'
import { useT } from '../kit/use-t.ts'
import type { Guide } from '../../../story/guide.ts'
import { SearchHitRow } from './SearchHitRow.tsx'
import styles from './StoryRow.module.css'
import { referenceTexts } from '../../../i18n/reference-texts.ts'

/** Results of a guide search. This chunk includes the search engine, and loads when the user starts typing. */
export function GuideSearchResults({ query, guide }: { readonly query: string; readonly guide: Guide }) {
  const t = useT('search')
  // The first query builds the search index. Defer it, so that typing stays responsive.
  const deferredQuery = useDeferredValue(query)
  const lang = detectLang(deferredQuery)
  const queryGuide = useGuide(lang)
  // Loading the glossary loads all texts of its language. Until then, search in the page's language.
  const searched = useGlossary(lang)?.lang === lang && queryGuide?.lang === lang ? queryGuide : guide
  const search = useMemo(
    () => createGuideSearch(searched, referenceTexts(searched.lang).glossary),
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
