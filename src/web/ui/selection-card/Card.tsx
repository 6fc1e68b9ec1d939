import { X } from 'lucide-react'
import type { ReactNode } from 'react'

import { useT, useTexts } from '../kit/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { HANDHELD_MEDIA_QUERY } from '../kit/breakpoints.ts'
import { useMediaQuery } from '../kit/use-media.ts'
import { useWhyCard, type WhyCardSubject } from '../shared/why-context.tsx'
import styles from './Card.module.css'
import type { Field } from './message-fields.ts'

/** The frame of a selection's card. It fills its parent's width, and has two columns if that is wide. */
export function Card({
  label,
  title,
  subtitle,
  tag = '',
  focusSuccessor,
  children,
}: {
  readonly label: string
  readonly title: string
  readonly subtitle: string
  /** etcd's name for the subject. */
  readonly tag?: string
  /** CSS selector of the control that gets the focus when the card closes. */
  readonly focusSuccessor?: string
  readonly children: ReactNode
}) {
  const t = useT()
  const session = useSession()
  // On a phone, the card covers the play button, which says this elsewhere.
  const isHeld = useApp(({ playback }) => playback.currentSpeed.reason === 'user-hold')
  const isHandheld = useMediaQuery(HANDHELD_MEDIA_QUERY)
  return (
    <section className={styles.card} aria-label={label} data-focus-successor={focusSuccessor}>
      <div className={styles.head}>
        <p>
          <b>{title}</b> <span>{subtitle}</span>
        </p>
        <code translate="no">{tag}</code>
        {isHeld && isHandheld && <small className={styles.held}>{t('timeline.timeWaits')}</small>}
        <button
          type="button"
          className={controls.quiet}
          aria-label={t('stage.close')}
          onClick={() => session.select(null)}
        >
          <X size={16} aria-hidden />
        </button>
      </div>
      <div className={styles.body}>{children}</div>
    </section>
  )
}

/** Opens a why-card, in place of the selection's card. */
export function WhyButton({ subject, label }: { readonly subject: WhyCardSubject; readonly label?: string }) {
  const t = useT()
  const why = useWhyCard()
  return (
    <button type="button" className={controls.link} aria-label={label} onClick={() => why.open(subject)}>
      {t('why.why')}
    </button>
  )
}

export function FieldTable({ fields }: { readonly fields: readonly Field[] }) {
  const t = useTexts('selectionCard')
  return (
    <table className={styles.fields}>
      <thead>
        <tr>
          <th scope="col">{t.paper}</th>
          <th scope="col">etcd</th>
          <th scope="col">{t.value}</th>
        </tr>
      </thead>
      {fields.map(([paper, etcd, value]) => {
        const text = String(value)
        const isLong = text.length > 9
        return (
          <tbody translate="no" key={`${paper} ${etcd}`}>
            <tr>
              <th scope="row">{paper ?? '–'}</th>
              <td>{etcd ?? '–'}</td>
              <td className={styles.value}>{isLong ? '' : text}</td>
            </tr>
            {isLong && (
              <tr>
                <td className={styles.value} colSpan={3}>
                  {text}
                </td>
              </tr>
            )}
          </tbody>
        )
      })}
    </table>
  )
}
