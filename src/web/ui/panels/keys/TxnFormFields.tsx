import { useT } from '../../kit/use-t.ts'
import controls from '../../kit/controls.module.css'
import styles from './KeyRequestForm.module.css'
import type { TxnCompareDraft, RequestDraft, TxnOpDraft } from './request-draft.ts'
import { TextField } from './TextField.tsx'
import { keyPanelTexts } from '../../../../i18n/keys-texts.ts'

const TARGETS: readonly (readonly [TxnCompareDraft['target'], string])[] = [
  ['VALUE', 'value'],
  ['VERSION', 'version'],
  ['CREATE', 'create'],
  ['MOD', 'mod'],
  ['LEASE', 'lease'],
]
const RESULTS: readonly (readonly [TxnCompareDraft['result'], string])[] = [
  ['EQUAL', '='],
  ['NOT_EQUAL', '≠'],
  ['LESS', '<'],
  ['GREATER', '>'],
]
const OPS: readonly TxnOpDraft['verb'][] = ['put', 'del', 'get', 'none']

/** The If, Then and Else fields of a transaction. All its changes are applied in a single revision. */
export function TxnFormFields({
  draft,
  set,
}: {
  readonly draft: RequestDraft
  readonly set: (change: Partial<RequestDraft>) => void
}) {
  const t = useT(keyPanelTexts)
  const { compare } = draft
  const change = (part: Partial<TxnCompareDraft>): void => set({ compare: { ...compare, ...part } })
  return (
    <div className={styles.txn}>
      <fieldset>
        <legend>{t('compare')}</legend>
        <Choice
          label={t('target')}
          value={compare.target}
          options={TARGETS}
          onChange={(target) => change({ target })}
        />
        <TextField label={t('key')} value={compare.key} onChange={(key) => change({ key })} />
        <Choice
          label={t('result')}
          value={compare.result}
          options={RESULTS}
          onChange={(result) => change({ result })}
        />
        <TextField label={t('compared')} value={compare.value} onChange={(value) => change({ value })} />
      </fieldset>
      <Op name={t('thenDo')} op={draft.then} onChange={(then) => set({ then })} />
      <Op name={t('elseDo')} op={draft.else} onChange={(otherwise) => set({ else: otherwise })} />
    </div>
  )
}

function Op({
  name,
  op,
  onChange,
}: {
  readonly name: string
  readonly op: TxnOpDraft
  readonly onChange: (op: TxnOpDraft) => void
}) {
  const t = useT(keyPanelTexts)
  return (
    <fieldset>
      <legend>{name}</legend>
      <Choice
        label={t('operation')}
        value={op.verb}
        options={OPS.map((verb) => [verb, verb === 'none' ? t('nothing') : verb] as const)}
        onChange={(verb) => onChange({ ...op, verb })}
      />
      {op.verb !== 'none' && (
        <TextField
          label={t('key')}
          placeholder={op.verb === 'put' ? 'a=1 b=2' : 'a b'}
          value={op.keys}
          onChange={(keys) => onChange({ ...op, keys })}
        />
      )}
    </fieldset>
  )
}

function Choice<V extends string>({
  label,
  value,
  options,
  onChange,
}: {
  readonly label: string
  readonly value: V
  readonly options: readonly (readonly [V, string])[]
  readonly onChange: (value: V) => void
}) {
  return (
    <select
      className={controls.select}
      aria-label={label}
      value={value}
      onChange={(event) => onChange(event.currentTarget.value as V)}
    >
      {options.map(([each, text]) => (
        <option key={each} value={each}>
          {text}
        </option>
      ))}
    </select>
  )
}
