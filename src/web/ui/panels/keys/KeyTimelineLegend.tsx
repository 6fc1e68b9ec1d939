import type { ReactNode } from 'react'

import type { GlossaryTermId } from '../../../../model/story/terms.ts'
import { useT } from '../../../i18n/use-t.ts'
import { GlossaryTerm } from '../../kit/GlossaryTerm.tsx'
import styles from './KeysPanel.module.css'

const CIRCLE_PATH = 'M-6 0A6 6 0 1 1 6 0A6 6 0 1 1-6 0'

/** Legend for the symbols of the key timeline, shown while no key is selected. */
export function KeyTimelineLegend() {
  const t = useT('keys')
  return (
    <p className={`${styles.detail} ${styles.legend}`}>
      <LegendItem about="version" d={CIRCLE_PATH} filled>
        {t('signVersion')}
      </LegendItem>
      <LegendItem about="tombstone" d={`${CIRCLE_PATH}M-3-3L3 3M3-3L-3 3`}>
        {t('signTombstone')}
      </LegendItem>
      <LegendItem about="generation" d="M-4-6H4A6 6 0 0 1 4 6H-4A6 6 0 0 1-4-6Z">
        {t('signGeneration')}
      </LegendItem>
      <LegendItem about="read-line" d="M0-8V8M0.6-8V8">
        {t('signReadLine')}
      </LegendItem>
    </p>
  )
}

function LegendItem({
  about,
  d,
  filled = false,
  children,
}: {
  readonly about: GlossaryTermId
  readonly d: string
  readonly filled?: boolean
  readonly children: ReactNode
}) {
  return (
    <span>
      <svg viewBox="-11 -9 22 18" width="22" height="18" aria-hidden="true">
        <path d={d} fill={filled ? 'currentColor' : 'none'} stroke="currentColor" strokeWidth="1.5" />
      </svg>{' '}
      <GlossaryTerm about={about}>{children}</GlossaryTerm>
    </span>
  )
}
