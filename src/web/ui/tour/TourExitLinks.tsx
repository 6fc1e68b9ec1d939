import { useT } from '../../i18n/use-t.ts'
import { LEARN_ROUTE, type Route } from '../../session/route.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import { PHONE_MEDIA_QUERY, useMediaQuery } from '../kit/use-media.ts'
import { endTour } from './tour-mode.ts'

/** Buttons that leave the tour for the Learn page or, except on phones, the assignment editor or Inspect. */
export function TourExitLinks({ className }: { readonly className: string | undefined }) {
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const t = useT()
  const session = useSession()
  const ready = useApp(({ moment }) => moment !== null)
  const leaveFor = (route: Route) => (): void => {
    endTour(session)
    session.navigate(route)
  }
  return (
    <>
      <button type="button" className={className} disabled={!ready} onClick={leaveFor(LEARN_ROUTE)}>
        {t('shell.lessons')}
      </button>
      {!phone && (
        <button
          type="button"
          className={className}
          title={t('shell.createHint')}
          disabled={!ready}
          onClick={leaveFor({ page: 'editor', editor: 'assignment' })}
        >
          {t('shell.createAssignment')}
        </button>
      )}
      {!phone && (
        <button type="button" className={className} disabled={!ready} onClick={leaveFor({ page: 'inspect' })}>
          {t('shell.inspectLogs')}
        </button>
      )}
    </>
  )
}
