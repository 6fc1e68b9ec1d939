import type { EntrySummary } from '../../../model/events/entry-summary.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import type { MessageDelivery, MessageDetails } from '../../../model/panels/message.ts'
import { p } from '../../../i18n/text-part.ts'
import { clientDisplayName, formatEntryLabel } from '../../../i18n/translator.ts'
import { useLiveMode } from '../kit/use-live-mode.ts'
import { useT, useTexts } from '../kit/use-t.ts'
import { useSession, useCapabilities } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { usePanelQuery } from '../panels/use-panel-query.ts'
import { ABSTRACT_TERMS, GlossaryText } from '../shared/GlossaryText.tsx'
import { getMessageActions } from '../stage/controls/stage-actions.ts'
import styles from './Card.module.css'
import { Card, FieldTable } from './Card.tsx'
import { describeFate, describeMessage } from './message-fields.ts'

/**
 * Shows any message of the run: its fields, and what has become of it by the playhead. It fills its parent's width, and
 * needs 300 px.
 */
export function MessageCard({ id }: { readonly id: number }) {
  const texts = useTexts('selectionCard')
  const result = usePanelQuery({ about: 'message', id })
  if (result === null) return null
  const details = typeof result === 'string' ? null : result.view.message
  if (details !== null) return <LoadedCard details={details} />
  return (
    <Card label={texts.unknownMessage} title={`#${id}`} subtitle="">
      <p>{typeof result === 'string' ? result : texts.unknownMessage}</p>
    </Card>
  )
}

function LoadedCard({ details }: { readonly details: MessageDetails }) {
  const t = useT()
  const live = useLiveMode()
  const texts = useTexts('selectionCard')
  const session = useSession()
  const { canAct, canSeek } = useCapabilities()
  const { fate, sent } = details
  const isRaft = sent.type.startsWith('Msg')
  const [from, to] = [clientDisplayName(sent.from, t.lang), clientDisplayName(sent.to, t.lang)]
  const formatEntry = (entry: EntrySummary): string => {
    const label = formatEntryLabel(entry, t.lang)
    // A proposal has no index or term until the leader appends it.
    return entry.index === 0 ? label : `${texts.entry(entry)} ${label}`
  }
  const { name, note, fields } = describeMessage(details, texts, formatEntry)
  const outcome = describeFate({ ...details, sent: { ...sent, from, to } }, texts, t.lang)
  return (
    <Card
      label={texts.messageCard({ name, from, to })}
      title={name}
      subtitle={`${from} → ${to}`}
      tag={isRaft ? sent.type : ''}
    >
      <div>
        <FieldTable fields={fields} />
        {note !== null && <p className={styles.note}>{note}</p>}
      </div>
      <div className={styles.outcome}>
        <p>
          <span aria-live={live}>
            <GlossaryText parts={p`${outcome}`} only={ABSTRACT_TERMS} keepsNames />
          </span>{' '}
          {fate.kind === 'in-flight' && canSeek && (
            <button
              type="button"
              className={controls.link}
              onClick={() => void session.seek(posAtEndOfInstant(fate.arrivesAt))}
            >
              {texts.skip}
            </button>
          )}
        </p>
        {fate.kind === 'delivered' && <StateChanges delivery={fate} from={from} to={to} />}
        {fate.kind === 'in-flight' && !fate.isDoomed && isRaft && canAct && (
          <div className={styles.actions}>
            {getMessageActions(sent.msg, t).map(({ id, label, inputs }) => (
              <button
                key={id}
                type="button"
                className={controls.button}
                onClick={() => void session.act(...inputs)}
              >
                {label}
              </button>
            ))}
          </div>
        )}
      </div>
    </Card>
  )
}

/** Lists the receiver's variables that the message changed. */
function StateChanges({
  delivery: { before, after },
  from,
  to,
}: {
  readonly delivery: MessageDelivery
  readonly from: string
  readonly to: string
}) {
  const t = useT('stage')
  const texts = useTexts('selectionCard')
  const roleName = ({ role }: typeof before): string => t(role === 'pre-candidate' ? 'preCandidate' : role)
  const rows = [
    [texts.role, roleName(before), roleName(after)],
    ['currentTerm', before.term, after.term],
    ['votedFor', before.votedFor ?? texts.none, after.votedFor ?? texts.none],
    [texts.lastIndex, before.last.index, after.last.index],
    ['commitIndex', before.commit, after.commit],
    [`nextIndex[${from}]`, before.next, after.next],
    [`matchIndex[${from}]`, before.match, after.match],
  ].filter(([, was, now]) => was !== now && was !== null && now !== null)
  if (rows.length === 0) return null
  return (
    <ul className={styles.changes} aria-label={texts.changes({ to })}>
      {rows.map(([name, was, now]) => (
        <li key={name}>
          {name}{' '}
          <span>
            {was} → <b>{now}</b>
          </span>
        </li>
      ))}
    </ul>
  )
}
