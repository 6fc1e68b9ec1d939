import { ChevronRight } from 'lucide-react'
import { useId } from 'react'

import { galleryPath } from '../../embed/element/frame-url.ts'
import { useT } from '../i18n/use-t.ts'
import { AUTHORING_EDITOR_IDS, LOG_TABLE_ROUTE, PLAYGROUND_ROUTE } from '../session/route.ts'
import { useSession } from '../session/session-context.tsx'
import { setExportRequested } from '../ui/export/export-request.ts'
import { setPresentationMode } from '../ui/kit/presentation-mode.ts'
import { PHONE_MEDIA_QUERY, useMediaQuery } from '../ui/kit/use-media.ts'
import { Playlists } from '../ui/learn/Playlists.tsx'
import styles from './TeachPage.module.css'

/** The content of the Teach page: presentation mode and the authoring tools, which start from the user's run, and the playlists. */
export function TeachPage() {
  const t = useT('teach')
  const gallery = useT('gallery')
  const guide = useT('guide')
  const session = useSession()
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const present = (): void => {
    session.navigate(PLAYGROUND_ROUTE)
    setPresentationMode(session, true)
  }
  const openExport = (): void => {
    session.navigate(PLAYGROUND_ROUTE)
    setExportRequested(true)
  }
  return (
    <section className={styles.teach}>
      <h2>{t('title')}</h2>
      <p>{t('intro')}</p>
      <ul>
        {!phone && <Tool title={t('present')} about={t('presentAbout')} onOpen={present} />}
        <Tool title={t('export')} about={t('exportAbout')} onOpen={openExport} />
        <Tool
          title={guide('logTable')}
          about={t('logsAbout')}
          onOpen={() => session.navigate(LOG_TABLE_ROUTE)}
        />
        {AUTHORING_EDITOR_IDS.map((editor) => (
          <Tool
            key={editor}
            title={t(editor)}
            about={t(`${editor}About`)}
            onOpen={() => session.navigate({ page: 'editor', editor })}
          />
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

function Tool({
  title,
  about,
  onOpen,
}: {
  readonly title: string
  readonly about: string
  readonly onOpen: () => void
}) {
  const id = useId()
  return (
    <li>
      <button type="button" aria-label={title} aria-describedby={id} onClick={onOpen}>
        <b>{title}</b>
        <ChevronRight size={18} aria-hidden />
        <span id={id}>{about}</span>
      </button>
    </li>
  )
}
