import type { ReactNode } from 'react'

import { DEMO_IDS } from '../../../model/steps/demos.ts'
import type { SearchHit } from '../../search/documents.ts'
import { RULE_KEYWORDS, type SearchViewId } from '../../search/keywords.ts'
import { ETCD_MESSAGES } from '../../search/etcd-messages.ts'
import type { MessageMatch } from '../../search/match-messages.ts'
import type { Guide } from '../../../model/story/guide.ts'
import { BUG_CATALOG_PAGE, isFaqEntry, pageNameToStoryRef } from '../../../model/story/source.ts'
import { GLOSSARY_TERMS, type StoryStepRef } from '../../../model/story/terms.ts'
import { etcdMessageTexts } from '../../i18n/etcd-messages.ts'
import { formatRuleCitation } from '../../i18n/explain/format-why-card.ts'
import { formatViewTitle } from '../../i18n/search-view-title.ts'
import { getStoryTitle } from '../../i18n/story-texts.ts'
import { useT } from '../../i18n/use-t.ts'
import { PLAYGROUND_ROUTE } from '../../session/route.ts'
import { useSession } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import { PANEL_IDS } from '../../session/store/panels.ts'
import type { useAccordion } from './Disclosure.tsx'
import { PlaylistTile } from './Playlists.tsx'
import styles from './StoryRow.module.css'
import { StoryRow } from './StoryRow.tsx'
import { findFeatureCommand } from '../../session/features.ts'
import { referenceTexts } from '../../i18n/reference-texts.ts'

/** One search result as a list item, labeled by its kind. */
export function SearchHitRow({
  hit,
  guide,
  disclosure,
}: {
  readonly hit: SearchHit
  readonly guide: Guide
  readonly disclosure: ReturnType<typeof useAccordion>
}) {
  const t = useT()
  const session = useSession()
  const { glossary, citedRules } = referenceTexts(t.lang)
  const demoProps = (demo: StoryStepRef | null) => ({
    onOpen: demo === null ? null : () => session.openStory(demo.source, demo.step),
    link: demo === null ? '' : t('search.seeIt', { title: getStoryTitle(demo.source, guide) }),
  })
  switch (hit.kind) {
    case 'story': {
      const card = guide.cards.get(hit.id)
      const source = pageNameToStoryRef(hit.id)
      if (card !== undefined && isFaqEntry(card.name))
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
      if (card !== undefined && card.links !== null && card.name !== BUG_CATALOG_PAGE)
        return (
          <li className={styles.playlist}>
            <PlaylistTile card={card} guide={guide} disclosure={disclosure(card.name)} />
          </li>
        )
      const note = source.kind === 'exercise' ? t('search.exercise') : t(`guide.${source.kind}`)
      return <StoryRow source={source} guide={guide} note={note} />
    }
    case 'term':
      return (
        <DescribedRow
          id={`term ${hit.id}`}
          note={t('search.term')}
          title={glossary[hit.id].term}
          {...demoProps(GLOSSARY_TERMS[hit.id])}
        >
          {glossary[hit.id].definition}
        </DescribedRow>
      )
    case 'why': {
      const [story] = RULE_KEYWORDS[hit.id]
      const { rule, etcdDifference } = citedRules[hit.id]
      const demo = story === null ? null : { source: pageNameToStoryRef(story), step: 0 }
      return (
        <DescribedRow
          id={`why ${hit.id}`}
          note={t('search.why')}
          title={formatRuleCitation(hit.id, t.lang)}
          {...demoProps(demo)}
        >
          {rule} {etcdDifference}
        </DescribedRow>
      )
    }
    case 'view':
      if (!isViewInstalled(hit.id)) return null
      return (
        <DescribedRow
          id={`view ${hit.id}`}
          note={t('search.view')}
          title={formatViewTitle(hit.id, t)}
          link=""
          onOpen={() => void openView(session, hit.id)}
        >
          {t(`search.about-${hit.id}`)}
        </DescribedRow>
      )
  }
}

/** A recognized etcd message as a list item, with its count and meaning. It opens the story that shows it. */
export function MessageRow({
  message: { id, phrase, count },
  guide,
}: {
  readonly message: MessageMatch
  readonly guide: Guide
}) {
  const t = useT('search')
  const session = useSession()
  const { story } = ETCD_MESSAGES[id]
  const source = story === null ? null : pageNameToStoryRef(story)
  return (
    <DescribedRow
      id={`message ${id}`}
      title={<code className={styles.phrase}>{phrase}</code>}
      note={t('lines', { n: count })}
      link={source === null ? '' : t('example', { title: getStoryTitle(source, guide) })}
      onOpen={source === null ? null : () => session.openStory(source)}
    >
      {etcdMessageTexts(t.lang)[id]}
    </DescribedRow>
  )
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
  readonly title: ReactNode
  readonly note: string
  /** Says what the row opens, if its title does not. */
  readonly link: string
  readonly onOpen: (() => void) | null
  readonly children: ReactNode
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

/** Returns false for a view that belongs to a feature that is not installed. */
function isViewInstalled(id: SearchViewId): boolean {
  return (
    ['teach', 'logs', 'inside', ...PANEL_IDS, ...DEMO_IDS].includes(id) ||
    findFeatureCommand(id) !== undefined
  )
}

async function openView(session: Session, id: SearchViewId): Promise<void> {
  if (id === 'teach') return session.navigate({ page: id })
  const command = findFeatureCommand(id)
  if (command !== undefined && !command.places.includes('run-menu')) return command.run(session)
  session.navigate(PLAYGROUND_ROUTE)
  await session.loaded()
  const panel = PANEL_IDS.find((one) => one === id)
  const demo = DEMO_IDS.find((one) => one === id)
  if (panel !== undefined) session.setView({ panel })
  else if (demo !== undefined) await session.playDemo(demo)
  else if (command !== undefined) command.run(session)
  else session.switchView(id === 'logs' ? id : 'inside')
}
