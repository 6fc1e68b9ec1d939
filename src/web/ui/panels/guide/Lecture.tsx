import { useId, useState } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useSession } from '../../../session/session-context.tsx'
import type { PageCard, Guide } from '../../../../model/story/guide.ts'
import { sourceOf } from '../../../../model/story/source.ts'
import controls from '../../kit/controls.module.css'
import { GUIDE } from '../../kit/guide-texts.ts'
import { lazyComponent } from '../../kit/lazy-component.tsx'
import { present } from '../../kit/present.ts'
import { useKept } from '../../kit/use-kept.ts'
import styles from './GuideLens.module.css'

const OwnLecture = lazyComponent(async () => (await import('./OwnLecture.tsx')).OwnLecture)

/** A page of links: stories strung together, for a class or for oneself. *Next* leads from each to the one after it. */
export function Lecture({ card, guide }: { readonly card: PageCard; readonly guide: Guide }) {
  const t = useT(GUIDE)
  const session = useSession()
  const [open, setOpen] = useKept(`playlist ${card.name}`, false)
  const name = useId()
  const [changes, setChanges] = useState(false)
  const links = card.links ?? []
  // A text that is meant to be read has no minutes.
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
  const play = (page: string): void => session.openStory({ ...sourceOf(page), list: card.name })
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
          onClick={() => session.show({ handout: card.name })}
        >
          {t('handout')}
        </button>
        <button
          type="button"
          className={controls.button}
          aria-describedby={name}
          onClick={() => {
            play(links[0]?.name ?? '')
            present(session, true)
          }}
        >
          {t('present')}
        </button>
      </div>
      {changes && (
        <OwnLecture from={links.map((link) => link.name)} guide={guide} onClose={() => setChanges(false)} />
      )}
      {open && (
        <p className={styles.files}>
          {card.about}{' '}
          <button type="button" className={controls.link} onClick={() => setChanges(true)}>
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
                {link.minutes > 0 && <small>{link.beside}</small>}
                <small className={styles.seen} />
              </button>
            </li>
          ))}
        </ol>
      )}
    </li>
  )
}
