import { ChevronDown } from 'lucide-react'
import { useId, useState } from 'react'

import { getPlaylistLinks, type Guide } from '../../../story/guide/guide.ts'
import { LECTURE_PAGE, pageNameToStoryRef } from '../../../story/story-ref.ts'
import { useT } from '../kit/use-t.ts'
import { listSlotComponents } from '../../session/pages/features.ts'
import { useSession } from '../../session/session-context.tsx'
import { CommandButtons } from '../shared/commands.tsx'
import controls from '../kit/controls.module.css'
import { setPresentationMode } from '../shared/session-actions.ts'
import { useAccordion } from './Disclosure.tsx'
import styles from './LectureCard.module.css'
import { StoryList } from './StoryRow.tsx'
import { PlaylistEditor } from './PlaylistEditor.tsx'

/** The lecture, a playlist in which *Next* leads from one story to the next, with the teacher's tools for it. */
export function LectureCard({ guide }: { readonly guide: Guide }) {
  const t = useT('guide')
  const session = useSession()
  const headingId = useId()
  const outline = useAccordion('lecture')(LECTURE_PAGE)
  const [isEditing, setEditing] = useState(false)
  const card = guide.cards.get(LECTURE_PAGE)
  const links = getPlaylistLinks(guide, LECTURE_PAGE)
  const play = (): void =>
    session.openStory({ ...pageNameToStoryRef(links[0]?.name ?? ''), list: LECTURE_PAGE })
  const present = (): void => {
    play()
    setPresentationMode(session, true)
  }
  return (
    <section className={styles.lecture} aria-labelledby={headingId}>
      <h3 id={headingId}>{card?.title}</h3>
      <p>{t('lectureAbout')}</p>
      <div className={styles.actions}>
        <button
          type="button"
          className={`${controls.button} ${controls.solid}`}
          data-opens={LECTURE_PAGE}
          onClick={play}
        >
          {t('start')}
        </button>
        {listSlotComponents('presentation').length > 0 && (
          <button type="button" className={controls.button} data-opens={LECTURE_PAGE} onClick={present}>
            {t('present')}
          </button>
        )}
        <CommandButtons playlist={LECTURE_PAGE} className={controls.button} />
        <button type="button" className={controls.button} onClick={() => setEditing(true)}>
          {t('customPlaylist')}
        </button>
        <button type="button" className={styles.toggle} {...outline.buttonProps}>
          {t('storyCount', { n: links.length })} <ChevronDown size={16} aria-hidden="true" />
        </button>
      </div>
      {outline.isOpen && (
        <div id={outline.panelId} className={styles.outline}>
          <p>{card?.about}</p>
          <StoryList links={links} guide={guide} playlist={LECTURE_PAGE} />
        </div>
      )}
      {isEditing && <PlaylistEditor guide={guide} onClose={() => setEditing(false)} />}
    </section>
  )
}
