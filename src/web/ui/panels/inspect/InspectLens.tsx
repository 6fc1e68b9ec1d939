import { useEffect, useState, useSyncExternalStore } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useSession } from '../../../session/session-context.tsx'
import type { OpenedView } from '../../../../model/protocol/view/inspect.ts'
import controls from '../../kit/controls.module.css'
import { takeForInspect } from '../../kit/for-inspect.ts'
import { SideBySide } from './SideBySide.tsx'
import styles from './InspectLens.module.css'
import { Head, StillOpen } from './Head.tsx'
import { type InspectSession, inspectorOf, type InspectPlace } from './inspector.ts'
import { KeyHistory } from './KeyHistory.tsx'
import { OpenFiles } from './OpenFiles.tsx'
import { PastedWords } from './PastedWords.tsx'
import { Records } from './Records.tsx'
import { Space } from './Space.tsx'
import { inspectTexts } from './inspect-texts.ts'
import { VerdictCard } from './VerdictCard.tsx'

export { takeDrop } from './take-drop.ts'

/** Region "Inspect": a real etcd's files, read in the tab and nowhere else. Files may be dropped anywhere on the page. */
export function InspectLens() {
  const t = useT(inspectTexts)
  const inspector = inspectorOf(useSession())
  const state = useSyncExternalStore(inspector.subscribe, () => inspector.state)
  const { shown } = state
  usePaste(inspector)
  useEffect(() => {
    const text = takeForInspect()
    if (text === null) return
    // What cannot be read stays in the box.
    inspector.write(text)
    inspector.readText(text)
  }, [inspector])
  const [over, setOver] = useState(false)
  return (
    <section
      // What comes next is read from its beginning.
      key={`${shown?.id} ${shown?.found.kind}`}
      className={styles.lens}
      aria-label={t('inspect')}
      data-over={over || undefined}
      onDragOver={() => setOver(true)}
      onDragLeave={() => setOver(false)}
      onDrop={() => setOver(false)}
    >
      {shown === null && (
        <>
          <StillOpen inspector={inspector} />
          <OpenFiles inspector={inspector} state={state} />
        </>
      )}
      {shown?.found.kind === 'reading' && (
        <div className={styles.reading}>
          <p role="status">{t('reading', { names: shown.names, bytes: shown.found.bytes })}</p>
          <button type="button" className={controls.button} onClick={() => inspector.close()}>
            {t('stop')}
          </button>
          <p className={styles.note}>{t('stays')}</p>
        </div>
      )}
      {shown?.found.kind === 'text' && <PastedWords inspector={inspector} reading={shown.found.reading} />}
      {shown?.found.kind === 'files' && (
        <Opened inspector={inspector} place={shown.place} opened={shown.found.opened} />
      )}
    </section>
  )
}

/** Text that is pasted while no field has the focus is meant for this lens. */
function usePaste(inspector: InspectSession): void {
  useEffect(() => {
    const take = (event: ClipboardEvent): void => {
      const isInField = event.target instanceof Element && event.target.closest('input, textarea') !== null
      const text = event.clipboardData?.getData('text') ?? ''
      if (isInField || event.defaultPrevented || text.trim() === '') return
      event.preventDefault()
      inspector.paste(text)
    }
    addEventListener('paste', take)
    return () => removeEventListener('paste', take)
  }, [inspector])
}

const PAGES = ['verdict', 'records', 'keys', 'space', 'compare'] as const

function Opened({
  inspector,
  place: { page, number, key },
  opened,
}: {
  readonly inspector: InspectSession
  readonly place: InspectPlace
  readonly opened: OpenedView
}) {
  const t = useT(inspectTexts)
  const member = opened.members[number]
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
    <>
      <Head inspector={inspector} note={t('stays')}>
        <div className={controls.segments} role="group" aria-label={t('pages')}>
          {pages.map((one) => (
            <button
              key={one}
              type="button"
              className={controls.segment}
              aria-pressed={one === page}
              onClick={() => inspector.go({ page: one })}
            >
              {label[one]}
            </button>
          ))}
        </div>
        {opened.members.length > 1 && page !== 'compare' && (
          <select
            className={controls.select}
            aria-label={t('memberChoice')}
            value={number}
            onChange={(event) => inspector.go({ number: Number(event.target.value) })}
          >
            {opened.members.map(({ dir }, i) => (
              <option key={dir} value={i}>
                {dir}
              </option>
            ))}
          </select>
        )}
      </Head>
      <div className={styles.page} data-page={page} tabIndex={page === 'records' ? undefined : 0}>
        {page === 'verdict' && <VerdictCard inspector={inspector} opened={opened} member={member} />}
        {page === 'records' && <Records key={number} inspector={inspector} number={number} member={member} />}
        {page === 'keys' && (
          <KeyHistory
            key={`${number} ${key}`}
            inspector={inspector}
            number={number}
            member={member}
            asked={key}
            onAsk={(one) => inspector.go({ key: one })}
          />
        )}
        {page === 'space' && (
          <Space
            inspector={inspector}
            number={number}
            member={member}
            onKey={(one) => inspector.go({ key: one, page: 'keys' })}
          />
        )}
        {page === 'compare' && opened.compared !== null && (
          <SideBySide members={opened.members} compared={opened.compared} />
        )}
      </div>
    </>
  )
}
