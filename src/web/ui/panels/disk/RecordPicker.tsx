import { ChevronLeft, ChevronRight } from 'lucide-react'

import type { WalRecordSummary, WalSegmentRecords } from '../../../../model/panels/bytes.ts'
import { diskTexts } from '../../../../i18n/disk-texts.ts'
import { useT } from '../../kit/use-t.ts'
import { walRecordTexts } from '../../../../i18n/wal-records-texts.ts'
import { walRecordTitle } from '../../bytes/bytes-texts.ts'
import controls from '../../kit/controls.module.css'
import { PHONE_MEDIA_QUERY } from '../../kit/breakpoints.ts'
import { useMediaQuery } from '../../kit/use-media.ts'
import styles from './DiskPanel.module.css'

interface RecordPickerProps {
  readonly segment: WalSegmentRecords
  /** The file offset of the selected record, or null. */
  readonly selected: number | null
  readonly onSelect: (offset: number) => void
}

/** Selects a record of a WAL segment, from a list or by stepping. Without a selection, stepping back starts at the newest. */
export function RecordPicker({ segment, selected, onSelect }: RecordPickerProps) {
  const t = useT(diskTexts)
  const recordTexts = useT(walRecordTexts)
  // On a phone, the bytes would appear below the visible part of the panel.
  const needsRoom = useMediaQuery(PHONE_MEDIA_QUERY) && selected !== null
  const { records, count, broken } = segment
  const found = records.findIndex(({ offset }) => offset === selected)
  const position = found < 0 ? records.length : found
  const stepButton = (name: 'previous' | 'next', target: WalRecordSummary | undefined) => (
    <button
      type="button"
      className={controls.button}
      aria-label={recordTexts(name)}
      // A disabled button would lose the focus at the end of the file.
      aria-disabled={target === undefined}
      onClick={() => target && onSelect(target.offset)}
    >
      {name === 'previous' ? <ChevronLeft size={16} aria-hidden /> : <ChevronRight size={16} aria-hidden />}
    </button>
  )
  return (
    <>
      <div className={styles.records} ref={needsRoom ? scrollToTop : undefined}>
        {stepButton('previous', records[position - 1])}
        <select
          className={controls.select}
          aria-label={t('record')}
          value={selected ?? ''}
          onChange={({ target }) => onSelect(Number(target.value))}
        >
          {records.map((record) => (
            <option key={record.offset} value={record.offset}>
              {walRecordTitle(record, recordTexts)} ·{' '}
              {recordTexts(record.offset === broken?.offset ? 'damaged' : record.status)}
            </option>
          ))}
          {selected === null && <option value="">{t('pick', { count })}</option>}
        </select>
        {stepButton('next', records[position + 1])}
      </div>
      {broken !== null && <p className={styles.damage}>{t('brokenAt', broken)}</p>}
    </>
  )
}

function scrollToTop(element: HTMLElement | null): void {
  const panel = element?.offsetParent
  if (element && panel) panel.scrollTop = element.offsetTop
}
