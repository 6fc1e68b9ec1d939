import { useT } from '../kit/use-t.ts'
import type { AppSelection } from '../../session/store/app-state.ts'
import { WalRecordHexDump } from '../bytes/WalRecordHexDump.tsx'
import { usePanelQuery } from '../panels/use-panel-query.ts'
import { Card } from './Card.tsx'

/** Shows the type and the bytes of the record that is selected in the WAL close-up. */
export function WalRecordCard({ selected }: { readonly selected: Extract<AppSelection, { kind: 'file' }> }) {
  const t = useT('stage')
  const { member, path, offset } = selected
  const response = usePanelQuery({ about: 'disk', member, selected: { path, offset } })
  const card = response === null || typeof response === 'string' ? undefined : response.view.disk.card
  return (
    <Card label={t('walRecord')} title={t('walRecord')} subtitle="">
      {card?.kind === 'record' ? (
        <WalRecordHexDump card={card.record} />
      ) : (
        card !== undefined && <p>{t('noRecord')}</p>
      )}
    </Card>
  )
}
