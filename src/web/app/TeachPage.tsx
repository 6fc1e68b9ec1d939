import { ChevronRight } from 'lucide-react'
import { useId } from 'react'

import { galleryPath } from '../../embed/element/frame-url.ts'
import { useT } from '../i18n/use-t.ts'
import { Playlists } from '../ui/learn/Playlists.tsx'
import styles from './TeachPage.module.css'
import { useCommands, type OfferedCommand } from '../ui/kit/use-commands.ts'
import { galleryTexts } from '../i18n/gallery-texts.ts'

/** The content of the Teach page: the features' tools, which start from the user's run, and the playlists. */
export function TeachPage() {
  const t = useT('teach')
  const gallery = useT(galleryTexts)
  const tools = useCommands('teach')
  return (
    <section className={styles.teach}>
      <h2>{t('title')}</h2>
      <p>{t('intro')}</p>
      <ul>
        {tools.map((tool) => (
          <Tool key={tool.label} {...tool} />
        ))}
        <li>
          <a href={galleryPath(t.lang)}>
            <b>{gallery('link')}</b>
            <ChevronRight size={18} aria-hidden />
            <span>{gallery('linkAbout')}</span>
          </a>
        </li>
      </ul>
      <Playlists />
    </section>
  )
}

function Tool({ label, hint, run }: OfferedCommand) {
  const id = useId()
  return (
    <li>
      <button type="button" aria-label={label} aria-describedby={id} onClick={run}>
        <b>{label}</b>
        <ChevronRight size={18} aria-hidden />
        <span id={id}>{hint}</span>
      </button>
    </li>
  )
}
