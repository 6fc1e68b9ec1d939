import * as Tabs from 'radix-ui/tabs'

import { useT } from '../../kit/use-t.ts'
import { selectInsideMember } from '../../../session/inside-member.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import { Tab } from '../../kit/Toolbar.tsx'
import { useStageControls } from './use-stage-controls.ts'
import styles from './ViewTabs.module.css'

/** Switches the stage between the cluster, its logs, the inside of one member and the sequence diagram. */
export function ViewTabs({ className }: { readonly className: string | undefined }) {
  const t = useT('stage')
  const session = useSession()
  const name = useApp(selectInsideMember)
  const shown = useApp(({ view }) => (view.inside !== null ? 'inside' : view.stage))
  return (
    <Tabs.Root
      className={className}
      value={shown}
      onValueChange={(view) => session.switchView(view as typeof shown)}
    >
      <Tabs.List className={styles.list} aria-label={t('views')}>
        {(['cluster', 'logs', 'inside', 'sequence'] as const).map((view) => (
          <Tab
            key={view}
            value={view}
            isSelected={view === shown}
            aria-label={view === 'inside' && name !== null ? t('insideOf', { name }) : undefined}
            // The stage is the page's main landmark, not a tab panel.
            aria-controls={undefined}
          >
            {t(`${view}View`)}
          </Tab>
        ))}
      </Tabs.List>
    </Tabs.Root>
  )
}

/** A link from the cluster view to the inside view. It is left out on phones, whose caption has no room. */
export function LookInsideLink({ className }: { readonly className: string }) {
  const t = useT('stage')
  const session = useSession()
  const { hasInsideLink } = useStageControls()
  const name = useApp(selectInsideMember)
  if (!hasInsideLink || name === null) return null
  return (
    <button type="button" className={className} onClick={() => session.lookInside(name)}>
      {t('lookInsideOf', { name })}
    </button>
  )
}
