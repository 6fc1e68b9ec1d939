import { useT } from '../../i18n/use-t.ts'
import { LEARN_ROUTE } from '../../session/route.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import { PHONE_MEDIA_QUERY, useMediaQuery } from '../kit/use-media.ts'
import { endTour } from './tour-mode.ts'
import { CommandButtons } from '../kit/CommandButtons.tsx'

/** Buttons that leave the tour for the Learn page or, except on phones, for a feature. */
export function TourExitLinks({ className }: { readonly className: string | undefined }) {
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const t = useT()
  const session = useSession()
  const ready = useApp(({ moment }) => moment !== null)
  const openLearn = (): void => {
    endTour(session)
    session.navigate(LEARN_ROUTE)
  }
  return (
    <>
      <button type="button" className={className} disabled={!ready} onClick={openLearn}>
        {t('shell.lessons')}
      </button>
      {!phone && (
        <CommandButtons
          place="tour"
          className={className}
          disabled={!ready}
          beforeRun={() => endTour(session)}
        />
      )}
    </>
  )
}
