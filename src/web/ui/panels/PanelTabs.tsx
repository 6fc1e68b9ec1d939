import { X } from 'lucide-react'
import * as Tabs from 'radix-ui/tabs'
import { use } from 'react'

import { isClusterHiddenByQuiz } from '../../session/story/story-state.ts'
import { useT } from '../kit/use-t.ts'
import { useApp, useSession, useStorySelector, useCapabilities } from '../../session/session-context.tsx'
import { PANEL_IDS } from '../../session/store/app-state.ts'
import controls from '../kit/controls.module.css'
import { Tab } from '../kit/Toolbar.tsx'
import { TaskPanelContext } from '../shared/task-panel-context.ts'
import { useSideViewTab } from '../shared/use-side-view.ts'
import { LazyStoryFigure } from './LazyStoryFigure.tsx'
import styles from './PanelTabs.module.css'
import { PanelBody } from './index.ts'
import { ErrorBoundary } from '../kit/ErrorBoundary.tsx'

/** The tab bar of all panels, above the body of the selected one. Fills its container. */
export function PanelTabs() {
  const t = useT()
  const session = useSession()
  const wanted = useApp(({ view }) => view.panel)
  const { panels, canNavigate } = useCapabilities()
  const isClosable = useApp(({ route }) => route.page === 'playground') && canNavigate
  const task = use(TaskPanelContext)
  const offered = PANEL_IDS.filter((id) => panels.includes(id) && (id !== 'task' || task !== null))
  const panel = offered.includes(wanted) ? wanted : (offered[0] ?? wanted)
  const [subject, isSubject] = useSideViewTab()
  const activeTab = isSubject ? 'subject' : panel
  const covered = useStorySelector(isClusterHiddenByQuiz) && activeTab !== 'task'
  const titleOf = (id: typeof activeTab): string => (id === 'task' ? (task?.title ?? '') : t(`panel.${id}`))
  const ids = subject === null ? offered : (['subject', ...offered] as const)
  const selectTab = (id: typeof activeTab): void =>
    session.setView(id === 'subject' ? { showsSideView: true } : { panel: id })
  return (
    <Tabs.Root
      className={styles.panels}
      value={activeTab}
      onValueChange={(id) => selectTab(id as typeof activeTab)}
    >
      {ids.length > 1 && (
        <Tabs.List className={styles.tabs} aria-label={t('panel.panels')}>
          {ids.map((id) => (
            <Tab
              key={id}
              value={id}
              aria-controls="panel-body"
              isSelected={id === activeTab}
              className={styles.tab}
              onClick={() => selectTab(id)}
            >
              {titleOf(id)}
            </Tab>
          ))}
        </Tabs.List>
      )}
      {isClosable && (
        <button
          type="button"
          className={`${controls.quiet} ${styles.close}`}
          aria-label={t('panel.close')}
          title={t('panel.close')}
          onClick={() => session.setView({ isDetailsOpen: false })}
        >
          <X size={18} aria-hidden />
        </button>
      )}
      <Tabs.Content
        value={activeTab}
        className={styles.body}
        id="panel-body"
        aria-label={titleOf(activeTab)}
        aria-labelledby={undefined}
        tabIndex={undefined}
      >
        {covered ? (
          <p className={styles.covered}>{t('panel.covered')}</p>
        ) : isSubject && subject !== null ? (
          <LazyStoryFigure shown={subject} />
        ) : (
          <ErrorBoundary key={panel}>
            <PanelBody id={panel} />
          </ErrorBoundary>
        )}
      </Tabs.Content>
    </Tabs.Root>
  )
}
