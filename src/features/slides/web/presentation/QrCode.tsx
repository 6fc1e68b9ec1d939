import { encode } from 'uqr'

import { useT } from '../../../../web/ui/kit/use-t.ts'
import styles from './PresentationScreen.module.css'

/**
 * Maximum link length for a QR code. A longer one needs over 117 modules per side, too dense to scan from the back of a
 * room.
 */
const MAX_LINK_LENGTH = 1200

/** Shows a link as a QR code for an audience to scan. */
export function QrCode({ link }: { readonly link: string }) {
  const t = useT('presentation')
  if (link.length > MAX_LINK_LENGTH) return <span className={styles.end}>{t('qrTooLong')}</span>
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
