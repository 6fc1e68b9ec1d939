import { useT } from '../../../../web/ui/kit/use-t.ts'
import { selectArmedTool } from '../../../../web/session/machines/modes.ts'
import { useSession, useUiModeSelector } from '../../../../web/session/session-context.tsx'
import { useBarActions } from '../../../../web/ui/actions/use-bar-actions.ts'
import controls from '../../../../web/ui/kit/controls.module.css'
import { Toolbar, ToolbarButton } from '../../../../web/ui/kit/Toolbar.tsx'
import { CaptionAreaToolPrompt } from '../../../../web/ui/stage/CaptionToolPrompt.tsx'
import styles from './PresentationView.module.css'
import { presentationTexts } from '../../i18n/presentation-texts.ts'

/** The presenter's large fault injection buttons, or the prompt of the one that is active. */
export function FaultTools({ onDone }: { readonly onDone: () => void }) {
  const t = useT()
  const session = useSession()
  const armed = useUiModeSelector(selectArmedTool)
  const { network } = useBarActions()
  const actions = [
    { label: t('stage.crash'), run: () => session.armTool({ kind: 'crash' }) },
    { label: t('stage.pause'), run: () => session.armTool({ kind: 'pause' }) },
    { label: t('actions.cutLink'), run: () => session.armTool({ kind: 'cut', from: null }) },
    ...network.toReversed(),
  ]
  return (
    <Toolbar className={styles.tools} aria-label={t('actions.title')}>
      {armed !== null ? (
        <CaptionAreaToolPrompt />
      ) : (
        <>
          {actions.map(({ label, run }) => (
            <ToolbarButton key={label} className={controls.button} onClick={run}>
              {label}
            </ToolbarButton>
          ))}
          <ToolbarButton className={styles.closeTools} onClick={onDone}>
            {presentationTexts(t.lang).putAway}
          </ToolbarButton>
        </>
      )}
    </Toolbar>
  )
}
