import { useState } from 'react'

import { useT } from '../kit/use-t.ts'
import {
  MAX_RECORD_DETAIL_BYTES,
  type ProtoFieldView,
  type WalRecordDetails,
} from '../../../model/panels/bytes.ts'
import { termColorStyle } from '../shared/term-colors.ts'
import controls from '../kit/controls.module.css'
import { walRecordTitle } from './wal-record-title.ts'
import styles from './WalRecordHexDump.module.css'
import { getLanguagePack } from '../../../i18n/translator.ts'
import type { CatalogTranslator } from '../../../i18n/catalog.ts'

/** Shows a WAL record as a hex dump next to its decoded fields. Hovering over either highlights the other. */
export function WalRecordHexDump({ card }: { readonly card: WalRecordDetails }) {
  const t = useT('walRecords')
  const [hovered, setHovered] = useState<number | null>(null)
  const { item, bytes, fields } = card
  const term = item.entry?.term ?? item.state?.term ?? item.snapshot?.term ?? 0
  return (
    <section className={styles.card} aria-label={walRecordTitle(item, t)} style={termColorStyle(term)}>
      <header className={styles.head}>
        <strong>{walRecordTitle(item, t)}</strong>{' '}
        <code translate="no">{t('position', { offset: item.offset, bytes: item.bytes })}</code>{' '}
        <span>{t(card.crcValid ? item.status : 'damaged')}</span>
      </header>
      <div className={styles.columns}>
        <p
          className={styles.hex}
          translate="no"
          aria-label={t('hex')}
          role="group"
          onMouseLeave={() => setHovered(null)}
        >
          {fields.map((field, i) => (
            <HexSpan
              key={field.from}
              field={field}
              bytes={bytes}
              isHighlighted={hovered === i}
              onHover={() => setHovered(i)}
            />
          ))}
          {item.bytes > MAX_RECORD_DETAIL_BYTES && (
            <span>{t('moreBytes', { n: item.bytes - MAX_RECORD_DETAIL_BYTES })}</span>
          )}
        </p>
        <table className={styles.fields}>
          <caption className={controls.srOnly}>{t('fields')}</caption>
          <tbody onMouseLeave={() => setHovered(null)}>
            {fields.map((field, i) => (
              <tr
                key={field.from}
                data-highlighted={hovered === i || undefined}
                onMouseEnter={() => setHovered(i)}
              >
                <th scope="row" style={{ paddingLeft: field.depth * 12 }}>
                  {field.name === '' ? '?' : field.name}
                </th>
                <td>{formatFieldValue(field, card, t)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  )
}

/** Formats the value of a WAL record field, with an explanation for the framing fields (length and CRC). */
function formatFieldValue(
  { name, depth, value }: ProtoFieldView,
  card: WalRecordDetails,
  t: CatalogTranslator<'walRecords'>,
): string {
  if (depth > 0) return value
  const { recordBytes: record, padBytes: pad, crcBefore: before, crcValid, item } = card
  if (name === 'length') {
    const top = card.bytes[7] ?? 0
    const bits = pad === 0 ? t('padNone') : t('padBits', { top: top.toString(16).padStart(2, '0') })
    const { period, space } = getLanguagePack(t.lang).locale
    return `${t('frame', { record, pad })}${period}${space}${bits}`
  }
  if (name === 'crc' && item.kind !== 'crc')
    return crcValid ? t('chainHolds', { before, crc: value }) : t('chainBreaks', { before, crc: value })
  return value
}

function HexSpan({
  field,
  bytes,
  isHighlighted,
  onHover,
}: {
  readonly field: ProtoFieldView
  readonly bytes: Uint8Array
  readonly isHighlighted: boolean
  readonly onHover: () => void
}) {
  const shown = bytes.subarray(field.from, field.to)
  if (shown.length === 0) return null
  const isPlain = field.depth === 0 && field.name !== 'crc'
  return (
    <>
      <span
        className={isPlain ? styles.frame : styles.inside}
        data-highlighted={isHighlighted || undefined}
        onMouseEnter={onHover}
      >
        {[...shown].map((byte) => byte.toString(16).padStart(2, '0')).join(' ')}
      </span>{' '}
    </>
  )
}
