import * as Tabs from 'radix-ui/tabs'
import { useState } from 'react'
import { useStore } from 'zustand'

import { useSession } from '../../../web/session/session-context.tsx'
import type { InspectedFilesReport } from '../model/protocol.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { Tab } from '../../../web/ui/kit/Tab.tsx'
import { MemberComparison } from './MemberComparison.tsx'
import styles from './InspectPanel.module.css'
import { InspectHeader, OpenDocumentsNav } from './InspectHeader.tsx'
import { type InspectSession, getInspectSession, type InspectNavigationState } from './inspect-session.ts'
import { InspectKeyHistory } from './InspectKeyHistory.tsx'
import { InspectEmptyState } from './InspectEmptyState.tsx'
import { WalRecordBrowser } from './WalRecordBrowser.tsx'
import { DbSpaceUsagePage } from './DbSpaceUsagePage.tsx'
import { BootVerdictPage } from './BootVerdictPage.tsx'

export { openDroppedFiles } from './open-dropped-files.ts'
import { useT } from '../../../web/i18n/use-t.ts'
import { inspectTexts } from '../i18n/inspect.ts'

/**
 * The content of the Inspect page: reads the files of a real etcd entirely in the browser. Files can be dropped anywhere on the
 * page.
 */
export function InspectPanel() {
  const t = useT(inspectTexts)
  const inspector = getInspectSession(useSession())
  const state = useStore(inspector.store)
  const { current } = state
  const [over, setOver] = useState(false)
  return (
    <section
      // Keyed by document, so that the next one starts scrolled to the top.
      key={`${current?.id} ${current?.report === null}`}
      className={styles.panel}
      aria-label={t('inspect')}
      data-over={over || undefined}
      onDragOver={() => setOver(true)}
      onDragLeave={() => setOver(false)}
      onDrop={() => setOver(false)}
    >
      {current === null && (
        <>
          <OpenDocumentsNav inspector={inspector} />
          <InspectEmptyState inspector={inspector} state={state} />
        </>
      )}
      {current?.report === null && (
        <div className={styles.reading}>
          <p role="status">{t('reading', { names: current.title })}</p>
          <progress aria-label={t('asking')} />
          <button type="button" className={controls.button} onClick={() => inspector.close()}>
            {t('stop')}
          </button>
          <p className={styles.note}>{t('stays')}</p>
        </div>
      )}
      {current?.report != null && (
        <OpenedFiles inspector={inspector} place={current.location} opened={current.report} />
      )}
    </section>
  )
}

const PAGES = ['verdict', 'records', 'keys', 'space', 'compare'] as const

function OpenedFiles({
  inspector,
  place: { page, memberIndex, key },
  opened,
}: {
  readonly inspector: InspectSession
  readonly place: InspectNavigationState
  readonly opened: InspectedFilesReport
}) {
  const t = useT(inspectTexts)
  const member = opened.members[memberIndex]
  const pages = PAGES.filter((one) => one !== 'compare' || opened.compared !== null)
  if (member === undefined) return null
  const label = {
    verdict: t('verdictPage'),
    records: t('recordsPage'),
    keys: t('keysPage'),
    space: t('spacePage'),
    compare: t('comparePage'),
  }
  return (
    <Tabs.Root
      className={styles.tabs}
      value={page}
      onValueChange={(one) => inspector.navigate({ page: one as typeof page })}
    >
      <InspectHeader inspector={inspector}>
        <Tabs.List className={controls.segments} aria-label={t('pages')}>
          {pages.map((one) => (
            <Tab
              key={one}
              value={one}
              className={controls.segment}
              isSelected={one === page}
              onClick={() => inspector.navigate({ page: one })}
            >
              {label[one]}
            </Tab>
          ))}
        </Tabs.List>
        {opened.members.length > 1 && page !== 'compare' && (
          <select
            className={controls.select}
            aria-label={t('memberChoice')}
            value={memberIndex}
            onChange={(event) => inspector.navigate({ memberIndex: Number(event.target.value) })}
          >
            {opened.members.map(({ dir }, i) => (
              <option key={dir} value={i}>
                {dir}
              </option>
            ))}
          </select>
        )}
      </InspectHeader>
      <Tabs.Content
        value={page}
        className={styles.page}
        data-page={page}
        tabIndex={page === 'records' ? undefined : 0}
      >
        {page === 'verdict' && <BootVerdictPage inspector={inspector} opened={opened} member={member} />}
        {page === 'records' && (
          <WalRecordBrowser
            key={memberIndex}
            inspector={inspector}
            memberIndex={memberIndex}
            member={member}
          />
        )}
        {page === 'keys' && (
          <InspectKeyHistory
            key={`${memberIndex} ${key}`}
            inspector={inspector}
            memberIndex={memberIndex}
            member={member}
            searchedKey={key}
            onSearch={(one) => inspector.navigate({ key: one })}
          />
        )}
        {page === 'space' && (
          <DbSpaceUsagePage
            inspector={inspector}
            memberIndex={memberIndex}
            member={member}
            onKey={(one) => inspector.navigate({ key: one, page: 'keys' })}
          />
        )}
        {page === 'compare' && opened.compared !== null && (
          <MemberComparison members={opened.members} compared={opened.compared} />
        )}
      </Tabs.Content>
    </Tabs.Root>
  )
}
