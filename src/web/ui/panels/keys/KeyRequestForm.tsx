import { useState, type ReactNode } from 'react'

import { useT } from '../../kit/use-t.ts'
import { useActionsLocked, useApp, useSession, useUiModeSelector } from '../../../session/session-context.tsx'
import { USER_CLIENT_NAME } from '../../../../model/input/client-name.ts'
import type { ClientRequest } from '../../../../model/input/client-request.ts'
import controls from '../../kit/controls.module.css'
import { formatKeyForDisplay } from '../../../../renderer/shared/key-text.ts'
import styles from './KeyRequestForm.module.css'
import {
  EMPTY_REQUEST_DRAFT,
  draftToRequest,
  type RequestDraft,
  REQUEST_FORM_VERBS,
  type TxnCompareDraft,
  type TxnOpDraft,
} from './request-draft.ts'
import { formatClientCommand } from '../../../../i18n/text-part.ts'
import { selectPlaybackMode } from '../../../session/modes/modes.ts'

/** A form that sends requests to the displayed member, to modify or watch its keys. */
export function KeyRequestForm({ member, read }: { readonly member: string; readonly read: number }) {
  const t = useT('keysPanel')
  const session = useSession()
  const locked = useActionsLocked()
  const selected = useApp(({ view }) => (view.selection?.kind === 'key' ? view.selection.key : null))
  const [prefilledKey, setPrefilledKey] = useState<string | null>(null)
  const [draft, setDraft] = useState<RequestDraft>(EMPTY_REQUEST_DRAFT)
  // Prefill the key field whenever another key is selected.
  if (selected !== prefilledKey) {
    setPrefilledKey(selected)
    if (selected !== null) setDraft({ ...draft, key: formatKeyForDisplay(selected) })
  }
  if (locked) return <LastClientResponse />
  const set = (change: Partial<RequestDraft>): void => {
    setDraft({ ...draft, ...change })
    session.setFormOpen(true)
  }
  const request = draftToRequest(draft, read)
  const { verb } = draft
  return (
    <>
      <form
        className={styles.form}
        aria-label={t('form', { member })}
        onBlur={(event) => {
          if (!event.currentTarget.contains(event.relatedTarget)) session.setFormOpen(false)
        }}
        onSubmit={(event) => {
          event.preventDefault()
          if (request !== null) send(request)
        }}
      >
        <select
          className={controls.select}
          aria-label={t('ask')}
          value={verb}
          onChange={(event) => set({ verb: event.currentTarget.value as RequestDraft['verb'] })}
        >
          {REQUEST_FORM_VERBS.map(({ verb: each, text }) => (
            <option key={each} value={each}>
              {text}
            </option>
          ))}
        </select>
        <Fields draft={draft} read={read} set={set} />
        <button type="submit" className={`${controls.button} ${styles.send}`} disabled={request === null}>
          {t('send')}
        </button>
      </form>
      <LastClientResponse />
    </>
  )

  function send(what: ClientRequest): void {
    session.setFormOpen(false)
    // Reset the form for the next request.
    setDraft({ ...draft, key: selected === null ? '' : formatKeyForDisplay(selected), value: '' })
    void session.act({ kind: 'client', client: USER_CLIENT_NAME, request: what, to: [member] })
  }
}

function Fields({
  draft,
  read,
  set,
}: {
  readonly draft: RequestDraft
  readonly read: number
  readonly set: (change: Partial<RequestDraft>) => void
}) {
  const t = useT('keysPanel')
  const key = <TextField label={t('key')} value={draft.key} onChange={(text) => set({ key: text })} />
  const prefix = (
    <label className={styles.check}>
      <input
        type="checkbox"
        checked={draft.prefix}
        aria-label={t('prefixToo')}
        onChange={(event) => set({ prefix: event.currentTarget.checked })}
      />
      --prefix
    </label>
  )
  const value = (label: string) => (
    <TextField label={label} value={draft.value} onChange={(text) => set({ value: text })} />
  )
  const number = (label: string, placeholder: string) => (
    <TextField
      label={label}
      placeholder={placeholder}
      numeric
      value={draft.number}
      onChange={(text) => set({ number: text })}
    />
  )
  const fields: Readonly<Record<RequestDraft['verb'], ReactNode>> = {
    put: (
      <>
        {key}
        {value(t('value'))}
        <TextField
          label={t('leaseLabel')}
          placeholder={t('lease')}
          value={draft.lease}
          onChange={(text) => set({ lease: text })}
        />
      </>
    ),
    del: (
      <>
        {key}
        {prefix}
      </>
    ),
    txn: <TxnFormFields draft={draft} set={set} />,
    'lease-grant': number(t('ttl'), '60'),
    'lease-revoke': (
      <TextField label={t('leaseLabel')} value={draft.lease} onChange={(text) => set({ lease: text })} />
    ),
    watch: (
      <>
        {key}
        {prefix}
        {number(t('fromLabel'), t('from'))}
      </>
    ),
    compaction: number(t('at'), read > 0 ? `${read} ${t('atRead')}` : t('at')),
    defragment: null,
  }
  return fields[draft.verb]
}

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
function TxnFormFields({
  draft,
  set,
}: {
  readonly draft: RequestDraft
  readonly set: (change: Partial<RequestDraft>) => void
}) {
  const t = useT('keysPanel')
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
  const t = useT('keysPanel')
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

/** A text input whose placeholder serves as its visible label. Screen readers get `label`. */
function TextField({
  label,
  placeholder = label,
  value,
  numeric = false,
  onChange,
}: {
  readonly label: string
  readonly placeholder?: string
  readonly value: string
  readonly numeric?: boolean
  readonly onChange: (text: string) => void
}) {
  return (
    <input
      className={`${controls.field} ${styles.text}`}
      aria-label={label}
      placeholder={placeholder}
      value={value}
      inputMode={numeric ? 'numeric' : undefined}
      autoComplete="off"
      autoCapitalize="off"
      spellCheck={false}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  )
}

/** Shows the user's last request as an etcdctl command, with its response or error. */
function LastClientResponse() {
  const t = useT('keysPanel')
  const last = useApp(({ moment }) =>
    moment?.world.clients
      .find(({ name }) => name === USER_CLIENT_NAME)
      ?.requests.findLast(({ byUser }) => byUser),
  )
  const isPaused = useUiModeSelector(selectPlaybackMode) === 'paused'
  if (last === undefined) return null
  const { state, to, responseCount: n } = last
  const pendingText = isPaused
    ? t('pausedWaits', { to })
    : n === 0
      ? t('waiting', { to })
      : t('listens', { to, n })
  return (
    <div className={styles.reply} role="group" aria-label={t('answer')}>
      <pre>{`$ etcdctl ${formatClientCommand(last.what)}`}</pre>
      <pre role="status">{state === 'waiting' ? pendingText : last.text}</pre>
    </div>
  )
}
