import { useT } from '../../i18n/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import { PHONE, useMedia } from '../kit/use-media.ts'
import { showAll } from './show-all.ts'

/** From a first visit to the first lesson, and for a teacher to a task of his own. A phone has room for the first. */
export function WaysOn({ className }: { readonly className: string | undefined }) {
  const phone = useMedia(PHONE)
  const t = useT()
  const session = useSession()
  const ready = useApp(({ moment }) => moment !== null)
  const learn = (): void => {
    showAll(session)
    session.openStory({ kind: 'lesson', id: 'why-a-majority' })
  }
  const teach = (): void => {
    showAll(session)
    session.navigate({ page: 'editor', editor: 'assignment' })
  }
  return (
    <>
      <button type="button" className={className} disabled={!ready} onClick={learn}>
        {t('shell.lessons')}
      </button>
      {!phone && (
        <button
          type="button"
          className={className}
          title={t('shell.createHint')}
          disabled={!ready}
          onClick={teach}
        >
          {t('shell.make-assignment')}
        </button>
      )}
    </>
  )
}
