import { type MouseEvent, useId, useState, type KeyboardEvent, type ReactNode } from 'react'

import { START_POS } from '../../../model/position.ts'
import { MAX_PLAYGROUND_MEMBERS } from '../../../model/recording/default-members.ts'
import { PLAYGROUND_START_POS } from '../../../model/recording/default-recordings.ts'
import { settingRange } from '../../../model/recording/settings.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { Form } from '../kit/Form.tsx'
import { useT } from '../kit/use-t.ts'
import { Dialog } from '../shared/Dialog.tsx'
import { useAskWhatIf } from '../what-if/use-what-if.ts'
import {
  applyFormChanges,
  CLUSTER_FORM_SETTINGS,
  type ClusterFormError,
  type NewClusterFormValues,
  parseClusterForm,
  recordingToClusterForm,
  resizeNames,
  splitNames,
} from './cluster-form.ts'
import styles from './NewClusterDialog.module.css'
import { ReleaseSelect } from './ReleaseSelect.tsx'

const SIZES = [1, 2, 3, 4, 5, 6, 7, 8, 9]

const UNITS = {
  workload: null,
  heartbeatMs: 'ms',
  electionMs: 'ms',
  snapshotCount: 'entries',
  walSegmentBytes: 'bytes',
} as const

/** A dialog for configuring a new cluster without editing the URL. */
export function NewClusterDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT('newCluster')
  const session = useSession()
  const [form, setForm] = useState(() => recordingToClusterForm(session.recording()))
  const parsed = parseClusterForm(form)
  const original = session.recording()
  const hasActions = useApp(
    ({ run, kept }) => run.undoable || kept.whatIf !== undefined || kept.origin === 'link',
  )
  const askWhatIf = useAskWhatIf()
  // The form does not describe a cluster that starts from files or from a table of logs.
  const canKeep =
    askWhatIf !== null &&
    hasActions &&
    original.config.dataDirs === undefined &&
    original.config.logs === undefined
  const keepActions = (click: MouseEvent): void => {
    if (!parsed.ok) return
    onClose()
    askWhatIf?.({ kind: 'setup', ...applyFormChanges(original, parsed.value) }, click)
  }
  const update = (change: Partial<NewClusterFormValues>): void =>
    setForm((before) => ({ ...before, ...change }))
  return (
    <Dialog label={t('title')} className={styles.dialog} onClose={onClose}>
      <Form
        noValidate
        onSubmit={() => {
          if (!parsed.ok) return
          onClose()
          void session.startRun(parsed.value, form.isPaper ? START_POS : PLAYGROUND_START_POS)
        }}
      >
        <h2>{t('title')}</h2>
        <Row label={t('members')}>
          {(id) => (
            <select
              id={id}
              className={controls.select}
              value={Math.min(splitNames(form.names).length, MAX_PLAYGROUND_MEMBERS)}
              onChange={(event) => update({ names: resizeNames(form.names, Number(event.target.value)) })}
            >
              {SIZES.map((n) => (
                <option key={n} value={n}>
                  {t('membersOf', { n, spare: Math.floor((n - 1) / 2) })}
                </option>
              ))}
            </select>
          )}
        </Row>
        <Row label={t('names')} hint={t('namesHint')}>
          {(id) => (
            <textarea
              id={id}
              aria-describedby={`${id}-hint`}
              enterKeyHint="go"
              onKeyDown={submitOnEnter}
              className={controls.field}
              autoCapitalize="none"
              autoComplete="off"
              autoCorrect="off"
              spellCheck={false}
              value={form.names}
              onChange={({ target }) => update({ names: target.value })}
            />
          )}
        </Row>
        <Row label={t('release')}>
          {(id) => <ReleaseSelect id={id} value={form.release} onChoose={(release) => update({ release })} />}
        </Row>
        <Row label={t('paper')} hint={t('paperHint')}>
          {(id) => (
            <>
              <input
                id={id}
                aria-describedby={`${id}-hint`}
                type="checkbox"
                checked={form.isPaper}
                onChange={({ target }) =>
                  update({ isPaper: target.checked, ...(target.checked && { workload: '0' }) })
                }
              />
              <a href={`guide/${t.lang}/raft-paper.html`} target="_blank" rel="noreferrer">
                {t('paperLink')}
              </a>
            </>
          )}
        </Row>
        {form.isPaper && (
          <Row label={t('oneEntry')}>
            {(id) => (
              <input
                id={id}
                type="checkbox"
                checked={form.isOneEntry}
                onChange={({ target }) => update({ isOneEntry: target.checked })}
              />
            )}
          </Row>
        )}
        {CLUSTER_FORM_SETTINGS.map((field) => (
          <NumberRow
            key={field}
            label={t(field)}
            hint={t(`${field}Hint`)}
            unit={UNITS[field] === null ? '' : t(UNITS[field])}
            range={settingRange(field)}
            value={form[field]}
            onChange={(value) => update({ [field]: value })}
          />
        ))}
        <NumberRow
          label={t('seed')}
          hint={t('seedHint')}
          unit=""
          range={[0, Number.MAX_SAFE_INTEGER]}
          value={form.seed}
          onChange={(seed) => update({ seed })}
        />
        <div className={styles.actions}>
          <p role="status" className={styles.problem}>
            {parsed.ok ? '' : <FormErrorText problem={parsed.error} />}
          </p>
          <button type="button" className={controls.button} onClick={onClose}>
            {t('cancel')}
          </button>
          {canKeep && (
            <button
              type="button"
              className={controls.button}
              title={t('keepActionsHint')}
              disabled={!parsed.ok}
              onClick={keepActions}
            >
              {t('keepActions')}
            </button>
          )}
          <button type="submit" className={`${controls.button} ${controls.solid}`} disabled={!parsed.ok}>
            {t('start')}
          </button>
        </div>
      </Form>
    </Dialog>
  )
}

function submitOnEnter(event: KeyboardEvent<HTMLTextAreaElement>): void {
  if (event.key !== 'Enter') return
  event.preventDefault()
  event.currentTarget.form?.querySelector<HTMLElement>('[type=submit]')?.click()
}

function FormErrorText({ problem }: { readonly problem: ClusterFormError }) {
  const t = useT('newCluster')
  if (problem.why === 'too-short') return t('tooShort', { least: problem.min })
  if (problem.why === 'name-count') return t('nameCount', { most: MAX_PLAYGROUND_MEMBERS })
  if (problem.why !== 'not-integer') return t(`${problem.why}Name`, problem)
  const { field, min, max } = problem
  return t('notWhole', { field: t(field), least: min, most: max })
}

function NumberRow({
  label,
  hint,
  unit,
  range: [least, most],
  value,
  onChange,
}: {
  readonly label: string
  readonly hint: string
  readonly unit: string
  readonly range: readonly [number, number]
  readonly value: string
  readonly onChange: (value: string) => void
}) {
  return (
    <Row label={label} hint={hint}>
      {(id) => (
        <>
          <input
            id={id}
            aria-describedby={`${id}-hint`}
            type="number"
            inputMode="numeric"
            className={controls.field}
            min={least}
            max={most}
            value={value}
            onChange={(event) => onChange(event.target.value)}
          />
          <span>{unit}</span>
        </>
      )}
    </Row>
  )
}

function Row({
  label,
  hint = '',
  children,
}: {
  readonly label: string
  readonly hint?: string
  readonly children: (id: string) => ReactNode
}) {
  const id = useId()
  return (
    <div className={styles.row}>
      <label htmlFor={id}>{label}</label>
      <div className={styles.input}>{children(id)}</div>
      {hint !== '' && <small id={`${id}-hint`}>{hint}</small>}
    </div>
  )
}
