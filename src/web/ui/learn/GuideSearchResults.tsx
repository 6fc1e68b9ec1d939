import { useDeferredValue, useMemo } from 'react'

import { ETCD_MESSAGES } from '../../search/etcd-messages.ts'
import { searchGuide, type SearchResults } from '../../search/search-guide.ts'
import { detectLang } from '../../../base/lang.ts'
import { useGlossary, useGuide } from '../../i18n/story-texts.ts'
import { useT } from '../../i18n/use-t.ts'
import type { Guide } from '../../../model/story/guide.ts'
import { useAccordion } from './Disclosure.tsx'
import { MessageRow, SearchHitRow } from './SearchHitRow.tsx'
import styles from './StoryRow.module.css'
import { FeatureSlot } from '../kit/FeatureSlot.tsx'
import { referenceTexts } from '../../i18n/reference-texts.ts'

/** Results of a guide search. This chunk includes the search engine, and loads when the user starts typing. */
export function GuideSearchResults({ query, guide }: { readonly query: string; readonly guide: Guide }) {
  // The first query builds the search index. Defer it, so that typing stays responsive.
  const deferredQuery = useDeferredValue(query)
  const lang = detectLang(deferredQuery)
  const queryGuide = useGuide(lang)
  // Loading the glossary loads all texts of its language. Until then, search in the page's language.
  const searched = useGlossary(lang)?.lang === lang && queryGuide?.lang === lang ? queryGuide : guide
  const results = useMemo(
    () => searchGuide(deferredQuery, searched, referenceTexts(searched.lang)),
    [deferredQuery, searched],
  )
  return <SearchResultList results={results} guide={guide} />
}

function SearchResultList({
  results: { messages, hits, isOutput, mentionsFiles },
  guide,
}: {
  readonly results: SearchResults
  readonly guide: Guide
}) {
  const t = useT('search')
  const disclosure = useAccordion('search results')
  // A message's row already opens its story.
  const otherHits = hits.filter(
    (hit) => hit.kind !== 'story' || !messages.some(({ id }) => ETCD_MESSAGES[id].story === hit.id),
  )
  const n = messages.length + otherHits.length
  const offersInspect = hits.some(({ kind, id }) => kind === 'view' && id === 'inspect')
  return (
    <section className={styles.results}>
      <p role="status">{n > 0 ? t('found', { n }) : t(isOutput ? 'noMessages' : 'nothing')}</p>
      {isOutput && n > 0 && <p>{t('messagesNote')}</p>}
      <ul>
        {messages.map((message) => (
          <MessageRow key={message.id} message={message} guide={guide} />
        ))}
        {otherHits.map((hit) => (
          <SearchHitRow key={`${hit.kind} ${hit.id}`} hit={hit} guide={guide} disclosure={disclosure} />
        ))}
      </ul>
      {mentionsFiles && !offersInspect && <FeatureSlot name="learn-footer" />}
    </section>
  )
}
