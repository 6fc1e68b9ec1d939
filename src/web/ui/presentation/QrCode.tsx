import { encode } from 'uqr'

import { useT } from '../../i18n/use-t.ts'
import { ROOM } from './hall-texts.ts'
import styles from './LectureHall.module.css'

/** Above so many letters a phone in the last row reads no code: it would have more than 117 squares a side. */
const MOST_LETTERS = 1200

/** An address for a whole room to take along. */
export function QrCode({ link }: { readonly link: string }) {
  const t = useT(ROOM)
  if (link.length > MOST_LETTERS) return <span className={styles.end}>{t('qrTooLong')}</span>
  const { data, size } = encode(link, { ecc: 'L', border: 4 })
  const squares = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')))
  return (
    <span className={styles.code}>
      <svg viewBox={`0 0 ${size} ${size}`} role="img" aria-label={link} shapeRendering="crispEdges">
        <path d={`M0 0h${size}v${size}H0z`} fill="white" />
        <path d={squares.join('')} fill="black" />
      </svg>
      <span className={styles.end}>{t('qr')}</span>
    </span>
  )
}
