import { ArrowUpRight } from 'lucide-react'
import { useId, useState } from 'react'

import type { Guide, GuidePageInfo } from '../../../model/story/guide.ts'
import { articlePath, isArticle, pageNameToStoryRef } from '../../../model/story/source.ts'
import { useGuide } from '../../i18n/story-texts.ts'
import { useT } from '../../i18n/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { lazyComponent } from '../kit/lazy-component.tsx'
import { setPresentationMode } from '../kit/presentation-mode.ts'
import { Tile, useAccordion, type Disclosure } from './Disclosure.tsx'
import styles from './LearnPage.module.css'
import { StoryList } from './StoryRow.tsx'
import { listSlotComponents } from '../../session/features.ts'
import { CommandButtons } from '../kit/CommandButtons.tsx'

const PlaylistEditor = lazyComponent(async () => (await import('./PlaylistEditor.tsx')).PlaylistEditor)

/** The guide's last section: the playlists, followed by any story that `index.md` omits. Shown on Learn and on Teach. */
export function Playlists() {
  const guide = useGuide(useT().lang)
  const disclosure = useAccordion('playlists')
  const headingId = useId()
  const section = guide?.groups.at(-1)
  if (guide === null || section === undefined) return null
  const playlists = section.links
    .flatMap(({ name }) => guide.cards.get(name) ?? [])
    .filter(({ links }) => links !== null)
  const unlisted = section.links.filter(({ name }) => guide.cards.get(name)?.links === null)
  return (
    <section className={styles.playlists} aria-labelledby={headingId}>
      <header>
        <h3 id={headingId}>{section.title}</h3>
        <p>{section.about}</p>
      </header>
      <div className={styles.tiles}>
        {playlists.map((card) => (
          <PlaylistTile key={card.name} card={card} guide={guide} disclosure={disclosure(card.name)} />
        ))}
      </div>
      {unlisted.length > 0 && <StoryList links={unlisted} guide={guide} />}
    </section>
  )
}

/** A playlist: a sequence of stories in which *Next* leads from one to the next. Its panel has the teacher's tools. */
function PlaylistTile({
  card,
  guide,
  disclosure,
}: {
  readonly card: GuidePageInfo
  readonly guide: Guide
  readonly disclosure: Disclosure
}) {
  const t = useT('guide')
  const session = useSession()
  const [isEditing, setEditing] = useState(false)
  const links = card.links ?? []
  const minutes = links.reduce((sum, link) => sum + link.minutes, 0)
  if (isArticle(card.name))
    return (
      <a className={styles.tile} href={articlePath(card.name, guide.lang)} target="_blank" rel="noreferrer">
        <b>{card.title}</b> <ArrowUpRight size={18} aria-hidden="true" /> <span>{t('article')}</span>
      </a>
    )
  const play = (): void => session.openStory({ ...pageNameToStoryRef(links[0]?.name ?? ''), list: card.name })
  const present = (): void => {
    play()
    setPresentationMode(session, true)
  }
  return (
    <Tile
      title={card.title}
      about={t('playlistLength', { stories: links.length, minutes })}
      disclosure={disclosure}
    >
      <p>{card.about}</p>
      <div className={styles.actions}>
        <button
          type="button"
          className={`${controls.button} ${controls.solid}`}
          data-opens={card.name}
          onClick={play}
        >
          {t('start')}
        </button>
        {listSlotComponents('presentation').length > 0 && (
          <button type="button" className={controls.button} data-opens={card.name} onClick={present}>
            {t('present')}
          </button>
        )}
        <CommandButtons place="playlist" playlist={card.name} className={controls.button} />
        <button type="button" className={controls.button} onClick={() => setEditing(true)}>
          {t('customPlaylist')}
        </button>
      </div>
      <StoryList links={links} guide={guide} playlist={card.name} />
      {isEditing && (
        <PlaylistEditor
          from={links.map(({ name }) => name)}
          guide={guide}
          onClose={() => setEditing(false)}
        />
      )}
    </Tile>
  )
}
