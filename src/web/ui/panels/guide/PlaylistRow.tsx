import { useId, useState } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useSession } from '../../../session/session-context.tsx'
import type { GuidePageInfo, Guide } from '../../../../model/story/guide.ts'
import { pageNameToStoryRef } from '../../../../model/story/source.ts'
import controls from '../../kit/controls.module.css'
import { lazyComponent } from '../../kit/lazy-component.tsx'
import { setPresentationMode } from '../../kit/presentation-mode.ts'
import { useRetainedState } from '../../kit/use-retained-state.ts'
import styles from './GuidePanel.module.css'

const PlaylistEditor = lazyComponent(async () => (await import('./PlaylistEditor.tsx')).PlaylistEditor)

/**
 * A playlist in the guide: a sequence of stories for a class or for self-study, in which *Next* leads from one to the
 * next.
 */
export function PlaylistRow({ card, guide }: { readonly card: GuidePageInfo; readonly guide: Guide }) {
  const t = useT('guide')
  const session = useSession()
  const [open, setOpen] = useRetainedState(`playlist ${card.name}`, false)
  const name = useId()
  const [isEditing, setEditing] = useState(false)
  const links = card.links ?? []
  // A page without a duration is an article, so link to its HTML version.
  const minutes = links.reduce((sum, link) => sum + link.minutes, 0)
  if (minutes === 0 && /^1\. /m.test(card.text))
    return (
      <li>
        <a
          className={styles.row}
          href={`guide/${guide.lang}/${card.name}.html`}
          target="_blank"
          rel="noreferrer"
        >
          <span>{card.title}</span>
          <small>{t('toRead')}</small>
        </a>
      </li>
    )
  const play = (page: string): void => session.openStory({ ...pageNameToStoryRef(page), list: card.name })
  return (
    <li>
      <div className={styles.playlist}>
        <button type="button" className={styles.row} aria-expanded={open} onClick={() => setOpen(!open)}>
          <span id={name}>{card.title}</span>
          {minutes > 0 && <small>{t('minutes', { n: minutes })}</small>}
        </button>
        <button
          type="button"
          className={controls.link}
          aria-describedby={name}
          onClick={() => session.setView({ handout: card.name })}
        >
          {t('handout')}
        </button>
        <button
          type="button"
          className={controls.button}
          aria-describedby={name}
          onClick={() => {
            play(links[0]?.name ?? '')
            setPresentationMode(session, true)
          }}
        >
          {t('present')}
        </button>
      </div>
      {isEditing && (
        <PlaylistEditor
          from={links.map((link) => link.name)}
          guide={guide}
          onClose={() => setEditing(false)}
        />
      )}
      {open && (
        <p className={styles.files}>
          {card.about}{' '}
          <button type="button" className={controls.link} onClick={() => setEditing(true)}>
            {t('ownLecture')}
          </button>
        </p>
      )}
      {open && (
        <ol className={styles.listed}>
          {links.map((link) => (
            <li key={link.name}>
              <button type="button" className={styles.row} onClick={() => play(link.name)}>
                <span>{guide.cards.get(link.name)?.title}</span>
                {link.minutes > 0 && <small>{link.annotation}</small>}
                <small className={styles.seen} />
              </button>
            </li>
          ))}
        </ol>
      )}
    </li>
  )
}
