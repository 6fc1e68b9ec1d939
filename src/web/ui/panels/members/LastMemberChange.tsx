import { useEffect, useRef } from 'react'

import { formatClientCommand } from '../../../../i18n/captions/caption-data.ts'
import { formatEventCaption } from '../../../../i18n/captions/event-caption.ts'
import { useT } from '../../kit/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import type { Pos } from '../../../../model/position.ts'
import controls from '../../kit/controls.module.css'
import { RichText } from '../../kit/RichText.tsx'
import { useWhyCard } from '../../kit/why-context.tsx'
import { findLastMemberChange } from './last-member-change.ts'
import styles from './MembersPanel.module.css'

/**
 * Shows the last membership request as an etcdctl command with its response and, if it was rejected, the reason. A
 * failure is scrolled into view once.
 */
export function LastMemberChange({ pos }: { readonly pos: Pos }) {
  const t = useT()
  const m = useT('members')
  const why = useWhyCard()
  const eventLog = useApp(({ run }) => run.eventLog)
  const last = findLastMemberChange(eventLog, pos)
  const box = useRef<HTMLElement>(null)
  const shown = useRef(0)
  const failedRequest = last?.done?.status === 'ok' ? 0 : (last?.done?.request ?? 0)
  useEffect(() => {
    if (failedRequest <= shown.current) return
    shown.current = failedRequest
    box.current?.scrollIntoView({ block: 'nearest' })
  }, [failedRequest])
  if (last === null) return null
  const { sent, rejected, done } = last
  const reason = rejected === null ? null : formatEventCaption(rejected, t.lang)
  return (
    <section className={styles.response} ref={box} aria-label={m('answer')}>
      <pre>
        <b>{`$ etcdctl ${formatClientCommand(sent.what)}`}</b>
      </pre>
      <pre role="status">{done === null ? m('waiting', { to: sent.to }) : done.text}</pre>
      {rejected !== null && reason !== null && (
        <p>
          <RichText parts={reason} />{' '}
          <button
            type="button"
            className={controls.link}
            onClick={() => why.open({ kind: 'event', event: rejected })}
          >
            {t('why.why')}
          </button>
        </p>
      )}
    </section>
  )
}
