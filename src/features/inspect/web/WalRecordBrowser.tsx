import { useState } from 'react'

import type { InspectedMember, WalRecordFilter } from '../model/protocol.ts'
import { WalRecordHexDump } from '../../../web/ui/bytes/WalRecordHexDump.tsx'
import controls from '../../../web/ui/kit/controls.module.css'
import { useWorkerQuery } from '../../../web/ui/kit/use-worker-query.ts'
import styles from './InspectPanel.module.css'
import type { InspectSession } from './inspect-session.ts'
import { WalRecordTable } from './WalRecordTable.tsx'
import { useT } from '../../../web/i18n/use-t.ts'
import { inspectTexts } from '../i18n/inspect.ts'

const NO_FILTER: WalRecordFilter = { kind: '', text: '', term: null }

/** Lists the WAL records of an inspected member, with filters and a hex dump of the selected record. */
export function WalRecordBrowser({
  inspector,
  memberIndex,
  member,
}: {
  readonly inspector: InspectSession
  readonly memberIndex: number
  readonly member: InspectedMember
}) {
  const t = useT(inspectTexts)
  const [filter, setFilter] = useState(NO_FILTER)
  const [selectedRow, setSelectedRow] = useState<number | null>(null)
  const card = useWorkerQuery(
    selectedRow === null ? null : { about: 'record', member: memberIndex, row: selectedRow },
    (query) => inspector.query(query),
  ).data
  if (member.wal === null) return <p className={styles.empty}>{t('noWal')}</p>
  return (
    <div className={styles.records}>
      <Filters member={member} filter={filter} onFilter={setFilter} />
      <WalRecordTable
        key={JSON.stringify(filter)}
        inspector={inspector}
        memberIndex={memberIndex}
        member={member}
        filter={filter}
        selectedRow={selectedRow}
        onSelect={setSelectedRow}
      />
      {card?.ok === true && (
        <div className={styles.hexCard}>
          <WalRecordHexDump card={card.value.card} />
        </div>
      )}
    </div>
  )
}

const TYPES = ['entry', 'state', 'snapshot', 'metadata', 'crc'] as const

function Filters({
  member,
  filter,
  onFilter,
}: {
  readonly member: InspectedMember
  readonly filter: WalRecordFilter
  readonly onFilter: (filter: WalRecordFilter) => void
}) {
  const t = useT(inspectTexts)
  const kinds = member.wal?.kinds ?? []
  return (
    <div className={styles.filters}>
      <label>
        {t('filterKind')}{' '}
        <select
          className={controls.select}
          value={filter.kind}
          onChange={(event) => onFilter({ ...filter, kind: event.target.value })}
        >
          <option value="">{t('filterAll')}</option>
          {TYPES.map((type) => (
            <option key={type}>{type}</option>
          ))}
          {kinds.map(({ kind, count }) => (
            <option key={kind} value={kind}>
              {kind} ({count})
            </option>
          ))}
        </select>
      </label>
      <label>
        {t('filterTerm')}{' '}
        <select
          className={controls.select}
          value={filter.term ?? ''}
          onChange={(event) => {
            const { value } = event.target
            onFilter({ ...filter, term: value === '' ? null : Number(value) })
          }}
        >
          <option value="">{t('filterAnyTerm')}</option>
          {(member.wal?.terms ?? []).map(({ term }) => (
            <option key={term}>{term}</option>
          ))}
        </select>
      </label>
      <TextFilter text={filter.text} onText={(text) => onFilter({ ...filter, text })} />
    </div>
  )
}

/** A text filter that applies on submit or blur instead of on every keystroke, because each search scans the log. */
function TextFilter({ text, onText }: { readonly text: string; readonly onText: (text: string) => void }) {
  const t = useT(inspectTexts)
  return (
    <form
      className={styles.search}
      onSubmit={(event) => {
        event.preventDefault()
        const field = new FormData(event.currentTarget).get('text')
        onText(typeof field === 'string' ? field : '')
      }}
    >
      <input
        className={`${controls.field} ${styles.field}`}
        name="text"
        type="search"
        defaultValue={text}
        aria-label={t('filterText')}
        placeholder={t('filterText')}
        onBlur={(event) => event.target.value !== text && onText(event.target.value)}
      />
    </form>
  )
}
