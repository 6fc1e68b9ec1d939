import { useId, useState, type ReactNode } from 'react'

import type { AreaTexts } from '../../../i18n/catalogue.ts'
import { newCluster as en } from '../../../i18n/en/new-cluster.ts'
import { useT } from '../../../i18n/use-t.ts'
import { newCluster as zh } from '../../../i18n/zh/new-cluster.ts'
import { useSession } from '../../../session/session-context.tsx'
import { rangeOf } from '../../../../model/recording/settings.ts'
import controls from '../../kit/controls.module.css'
import { Dialog } from '../../kit/Dialog.tsx'
import { ReleaseSelect } from '../../kit/ReleaseSelect.tsx'
import { CHOSEN, clusterOf, formOf, MOST_SEED, type ClusterForm, type FormProblem } from './cluster-form.ts'
import styles from './NewCluster.module.css'

const TEXTS: AreaTexts<typeof en> = { en, zh }

const SIZES = [1, 2, 3, 4, 5, 6, 7, 8, 9]

const UNITS = {
  workload: null,
  heartbeatMs: 'ms',
  electionMs: 'ms',
  snapshotCount: 'entries',
  walSegmentBytes: 'bytes',
} as const

/** A button, and the dialog that it opens: a cluster of the reader's own, without the words of an address. */
export function NewCluster() {
  const t = useT(TEXTS)
  const [open, setOpen] = useState(false)
  return (
    <>
      <button type="button" className={`${controls.button} ${styles.open}`} onClick={() => setOpen(true)}>
        {t('open')}
      </button>
      {open && <ClusterDialog onClose={() => setOpen(false)} />}
    </>
  )
}

function ClusterDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT(TEXTS)
  const session = useSession()
  const [form, setForm] = useState(() => formOf(session.recording()))
  const made = clusterOf(form)
  const type = (change: Partial<ClusterForm>): void => setForm((before) => ({ ...before, ...change }))
  return (
    <Dialog label={t('title')} className={styles.dialog} onClose={onClose}>
      <form
        noValidate
        onSubmit={(event) => {
          event.preventDefault()
          if (!made.ok) return
          onClose()
          void session.startRun(made.value)
        }}
      >
        <h2>{t('title')}</h2>
        <Row label={t('members')}>
          {(id) => (
            <select
              id={id}
              className={controls.select}
              value={form.members}
              onChange={(event) => type({ members: event.target.value })}
            >
              {SIZES.map((n) => (
                <option key={n} value={n}>
                  {t('membersOf', { n, spare: Math.floor((n - 1) / 2) })}
                </option>
              ))}
            </select>
          )}
        </Row>
        <Row label={t('release')}>
          {(id) => <ReleaseSelect id={id} value={form.release} onChoose={(release) => type({ release })} />}
        </Row>
        {CHOSEN.map((field) => (
          <NumberRow
            key={field}
            label={t(field)}
            hint={t(`${field}Hint`)}
            unit={UNITS[field] === null ? '' : t(UNITS[field])}
            range={rangeOf(field)}
            value={form[field]}
            onType={(value) => type({ [field]: value })}
          />
        ))}
        <NumberRow
          label={t('seed')}
          hint={t('seedHint')}
          unit=""
          range={[0, MOST_SEED]}
          value={form.seed}
          onType={(seed) => type({ seed })}
        />
        <p role="status" className={styles.problem}>
          {made.ok ? '' : <Problem problem={made.error} />}
        </p>
        <div className={styles.actions}>
          <button type="button" className={controls.button} onClick={onClose}>
            {t('cancel')}
          </button>
          <button type="submit" className={`${controls.button} ${controls.solid}`} disabled={!made.ok}>
            {t('start')}
          </button>
        </div>
      </form>
    </Dialog>
  )
}

function Problem({ problem }: { readonly problem: FormProblem }) {
  const t = useT(TEXTS)
  if (problem.why === 'too-short') return t('tooShort', { least: problem.least })
  const { field, least, most } = problem
  return t('notWhole', { field: t(field), least, most })
}

function NumberRow({
  label,
  hint,
  unit,
  range: [least, most],
  value,
  onType,
}: {
  readonly label: string
  readonly hint: string
  readonly unit: string
  readonly range: readonly [number, number]
  readonly value: string
  readonly onType: (value: string) => void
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
            onChange={(event) => onType(event.target.value)}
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
