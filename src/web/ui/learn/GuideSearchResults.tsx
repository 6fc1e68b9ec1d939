import { useDeferredValue, useMemo } from 'react'

import { searchGuide, type SearchResults } from '../../../model/search/search-guide.ts'
import { detectLang } from '../../../base/lang.ts'
import { useGlossary, useGuide } from '../../i18n/story-texts.ts'
import { getLanguagePack } from '../../i18n/translator.ts'
import { useT } from '../../i18n/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import type { Guide } from '../../../model/story/guide.ts'
import controls from '../kit/controls.module.css'
import { setPendingInspectText } from '../kit/inspect-handoff.ts'
import { useAccordion } from './Disclosure.tsx'
import { SearchHitRow } from './SearchHitRow.tsx'
import styles from './StoryRow.module.css'
import { FeatureSlot } from '../kit/FeatureSlot.tsx'

/** Results of a guide search. This chunk includes the search engine, and loads when the user starts typing. */
export function GuideSearchResults({ query, guide }: { readonly query: string; readonly guide: Guide }) {
  // The first query builds the search index. Defer it, so that typing stays responsive.
  const deferredQuery = useDeferredValue(query)
  const lang = detectLang(deferredQuery)
  const queryGuide = useGuide(lang)
  // Loading the glossary loads the whole language pack. Until then, search in the page's language.
  const searched = useGlossary(lang)?.lang === lang && queryGuide?.lang === lang ? queryGuide : guide
  const results = useMemo(
    () => searchGuide(deferredQuery, searched, getLanguagePack(searched.lang)),
    [deferredQuery, searched],
  )
  return <SearchResultList results={results} query={deferredQuery} guide={guide} />
}

function SearchResultList({
  results: { knownErrors, hits, inspect },
  query,
  guide,
}: {
  readonly results: SearchResults
  readonly query: string
  readonly guide: Guide
}) {
  const t = useT('search')
  const means = useT('diagnosis')
  const disclosure = useAccordion('search results')
  const n = knownErrors.length + hits.length + Number(inspect === 'text' && knownErrors.length === 0)
  const rows = hits.map((hit) => (
    <SearchHitRow key={`${hit.kind} ${hit.id}`} hit={hit} guide={guide} disclosure={disclosure} />
  ))
  const offersInspect = hits.some(({ kind, id }) => kind === 'view' && id === 'inspect')
  return (
    <section className={styles.results}>
      <p role="status">{n > 0 ? t('found', { n }) : t('nothing')}</p>
      {knownErrors.map((id) => (
        <p key={id} className={styles.explanation}>
          {means(`says-${id}`)}
        </p>
      ))}
      <ul>{rows}</ul>
      {inspect === 'text' ? (
        <InspectTextLink text={query} />
      ) : (
        inspect === 'files' && !offersInspect && <FeatureSlot name="learn-footer" />
      )}
    </section>
  )
}

/** Link that opens the search text in the Inspect page for diagnosis. */
function InspectTextLink({ text }: { readonly text: string }) {
  const t = useT('search')
  const session = useSession()
  const open = (): void => {
    setPendingInspectText(text)
    session.navigate({ page: 'inspect' })
  }
  return (
    <p className={styles.files}>
      {t('realText')}{' '}
      <button type="button" className={controls.link} onClick={open}>
        {t('inspectText')}
      </button>
    </p>
  )
}
