import type { ReactNode } from 'react'

import type { TermId } from '../../../../model/story/terms.ts'
import { useT } from '../../../i18n/use-t.ts'
import { Term } from '../../kit/Term.tsx'
import styles from './KeysLens.module.css'
import { keysTexts } from './keys-texts.ts'

const ROUND = 'M-6 0A6 6 0 1 1 6 0A6 6 0 1 1-6 0'

/** What the signs of the timeline are called, while no key is looked at. */
export function KeySigns() {
  const t = useT(keysTexts)
  return (
    <p className={`${styles.detail} ${styles.signs}`}>
      <Sign about="version" d={ROUND} filled>
        {t('signVersion')}
      </Sign>
      <Sign about="tombstone" d={`${ROUND}M-3-3L3 3M3-3L-3 3`}>
        {t('signTombstone')}
      </Sign>
      <Sign about="generation" d="M-4-6H4A6 6 0 0 1 4 6H-4A6 6 0 0 1-4-6Z">
        {t('signGeneration')}
      </Sign>
      <Sign about="read-line" d="M0-8V8M0.6-8V8">
        {t('signReadLine')}
      </Sign>
    </p>
  )
}

function Sign({
  about,
  d,
  filled = false,
  children,
}: {
  readonly about: TermId
  readonly d: string
  readonly filled?: boolean
  readonly children: ReactNode
}) {
  return (
    <span>
      <svg viewBox="-11 -9 22 18" width="22" height="18" aria-hidden="true">
        <path d={d} fill={filled ? 'currentColor' : 'none'} stroke="currentColor" strokeWidth="1.5" />
      </svg>{' '}
      <Term about={about}>{children}</Term>
    </span>
  )
}
