import { useState, type ReactNode } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import { READER } from '../../../../model/input/client-name.ts'
import type { ClientRequest } from '../../../../model/input/client-request.ts'
import controls from '../../kit/controls.module.css'
import { keyName } from '../key-text.ts'
import styles from './KeyForm.module.css'
import { LastReply } from './LastReply.tsx'
import { EMPTY_DRAFT, requestOf, type Draft, VERBS } from './request-draft.ts'
import { Text } from './Text.tsx'
import { TxnFields } from './TxnFields.tsx'
import { keysTexts } from './keys-texts.ts'

/** Requests of the reader to the member that is shown: what changes its keys, and what watches them. */
export function KeyForm({ member, read }: { readonly member: string; readonly read: number }) {
  const t = useT(keysTexts)
  const session = useSession()
  const locked = useApp(({ view }) => view.embed?.lock === 'act' || view.embed?.lock === 'all')
  const selected = useApp(({ view }) => (view.selection?.kind === 'key' ? view.selection.key : null))
  const [taken, setTaken] = useState<string | null>(null)
  const [draft, setDraft] = useState<Draft>(EMPTY_DRAFT)
  // The key that is selected is the key that is meant, until another one is typed.
  if (selected !== taken) {
    setTaken(selected)
    if (selected !== null) setDraft({ ...draft, key: keyName(selected) })
  }
  if (locked) return <LastReply />
  const set = (change: Partial<Draft>): void => {
    setDraft({ ...draft, ...change })
    session.write(true)
  }
  const request = requestOf(draft, read)
  const { verb } = draft
  return (
    <>
      <form
        className={styles.form}
        aria-label={t('form', { member })}
        onBlur={(event) => {
          if (!event.currentTarget.contains(event.relatedTarget)) session.write(false)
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
          onChange={(event) => set({ verb: event.currentTarget.value as Draft['verb'] })}
        >
          {VERBS.map(({ verb: each, text }) => (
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
      <LastReply />
    </>
  )

  function send(what: ClientRequest): void {
    session.write(false)
    // The next request is written anew.
    setDraft({ ...draft, key: selected === null ? '' : keyName(selected), value: '' })
    void session.act({ kind: 'client', client: READER, request: what, to: [member] })
  }
}

function Fields({
  draft,
  read,
  set,
}: {
  readonly draft: Draft
  readonly read: number
  readonly set: (change: Partial<Draft>) => void
}) {
  const t = useT(keysTexts)
  const key = <Text label={t('key')} value={draft.key} onChange={(text) => set({ key: text })} />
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
    <Text label={label} value={draft.value} onChange={(text) => set({ value: text })} />
  )
  const number = (label: string, placeholder: string) => (
    <Text
      label={label}
      placeholder={placeholder}
      numeric
      value={draft.number}
      onChange={(text) => set({ number: text })}
    />
  )
  const fields: Readonly<Record<Draft['verb'], ReactNode>> = {
    put: (
      <>
        {key}
        {value(t('value'))}
        <Text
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
    txn: <TxnFields draft={draft} set={set} />,
    'lease-grant': number(t('ttl'), '60'),
    'lease-revoke': (
      <Text label={t('leaseLabel')} value={draft.lease} onChange={(text) => set({ lease: text })} />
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
