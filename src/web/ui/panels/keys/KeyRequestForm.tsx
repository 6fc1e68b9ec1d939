import { useState, type ReactNode } from 'react'

import { useT } from '../../kit/use-t.ts'
import { useActionsLocked, useApp, useSession } from '../../../session/session-context.tsx'
import { USER_CLIENT_NAME } from '../../../../model/input/client-name.ts'
import type { ClientRequest } from '../../../../model/input/client-request.ts'
import controls from '../../kit/controls.module.css'
import { formatKeyForDisplay } from '../../../../renderer/shared/key-text.ts'
import styles from './KeyRequestForm.module.css'
import { LastClientResponse } from './LastClientResponse.tsx'
import {
  EMPTY_REQUEST_DRAFT,
  draftToRequest,
  type RequestDraft,
  REQUEST_FORM_VERBS,
} from './request-draft.ts'
import { TextField } from './TextField.tsx'
import { TxnFormFields } from './TxnFormFields.tsx'
import { keyPanelTexts } from '../../../../i18n/keys-texts.ts'

/** A form that sends requests to the displayed member, to modify or watch its keys. */
export function KeyRequestForm({ member, read }: { readonly member: string; readonly read: number }) {
  const t = useT(keyPanelTexts)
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
  const t = useT(keyPanelTexts)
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
