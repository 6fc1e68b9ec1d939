import { useT } from '../../kit/use-t.ts'
import type { KeySpaceView, LeaseView } from '../../../../model/panels/keys.ts'
import { abbreviateLeaseId } from '../../../../i18n/text-part.ts'
import styles from './KeysPanel.module.css'
import { formatKeyForDisplay, truncateMiddle } from '../../../../renderer/shared/key-text.ts'
import { keyPanelTexts } from '../../../../i18n/keys-texts.ts'

const RADIUS = 11.5
const CIRCUMFERENCE = 2 * Math.PI * RADIUS

/**
 * Lists the leases, each with a ring for its remaining TTL. Only the leader counts down. `at` is the current simulated
 * time.
 */
export function LeaseList({ space, at }: { readonly space: KeySpaceView; readonly at: number }) {
  const t = useT(keyPanelTexts)
  if (space.leases.length === 0) return null
  return (
    <ul className={styles.chips} aria-label={t('leases')}>
      {space.leases.map((lease) => (
        <li key={lease.id}>
          <Ring lease={lease} at={at} />
          <b className={styles.mono} title={lease.id}>
            {abbreviateLeaseId(lease.id)}
          </b>
          <span>
            {lease.expiry === null
              ? t('leaseElsewhere', lease)
              : t('leaseLeft', { left: secondsLeft(lease, at), ttl: lease.ttl })}
          </span>
          <span className={styles.mono}>
            {t('leaseKeys', {
              keys: lease.keys.slice(0, 3).map((key) => truncateMiddle(formatKeyForDisplay(key), 16)),
              more: lease.keyCount - Math.min(3, lease.keys.length),
            })}
          </span>
        </li>
      ))}
      {space.moreLeases > 0 && <li>{t('moreLeases', { n: space.moreLeases })}</li>}
    </ul>
  )
}

function Ring({ lease, at }: { readonly lease: LeaseView; readonly at: number }) {
  const { expiry, ttl } = lease
  const left = expiry === null ? 0 : Math.max(0, Math.min(1, (expiry - at) / (ttl * 1_000_000)))
  return (
    <svg viewBox="-14 -14 28 28" width="28" height="28" aria-hidden="true">
      <circle r={RADIUS} className={styles.ring} strokeDasharray={expiry === null ? '2 4' : undefined} />
      <circle
        r={RADIUS}
        className={styles.ringLeft}
        strokeDasharray={`${left * CIRCUMFERENCE} ${CIRCUMFERENCE}`}
        transform="rotate(-90) scale(1 -1)"
      />
    </svg>
  )
}

function secondsLeft({ expiry }: LeaseView, at: number): number {
  return expiry === null ? 0 : Math.max(0, Math.floor((expiry - at) / 1_000_000))
}
