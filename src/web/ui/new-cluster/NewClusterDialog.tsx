import { useId, useState, type KeyboardEvent, type ReactNode } from 'react'

import { MAX_PLAYGROUND_MEMBERS, nextMemberName } from '../../../model/recording/default-members.ts'
import { validateMemberNames, type MemberNameError } from '../../../model/input/member-name.ts'
import { useT } from '../kit/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import {
  PLAYGROUND_START_POS,
  createPlaygroundRecording,
  DEFAULT_RECORDING,
} from '../../../model/recording/default-recordings.ts'
import { START_POS } from '../../../model/position.ts'
import {
  settingRange,
  applyClusterSetting,
  validateClusterConfig,
} from '../../../model/recording/settings.ts'
import controls from '../kit/controls.module.css'
import { Dialog } from '../shared/Dialog.tsx'
import { ReleaseSelect } from './ReleaseSelect.tsx'
import styles from './NewClusterDialog.module.css'
import { ok, err, type Result } from '../../../base/result.ts'
import { configWithPaper } from '../../../model/raft-logs/config.ts'
import { defaultAppClusterConfig, type ClusterConfig } from '../../../model/recording/config.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { EtcdRelease } from '../../../model/releases/releases.ts'
import { Form } from '../kit/Form.tsx'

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

/** The numeric settings that the new-cluster form offers. The others can be set only in the URL. */
const CLUSTER_FORM_SETTINGS = [
  'workload',
  'heartbeatMs',
  'electionMs',
  'snapshotCount',
  'walSegmentBytes',
] as const
type ClusterFormSetting = (typeof CLUSTER_FORM_SETTINGS)[number]

/** Raw field values of the new-cluster form. */
type NewClusterFormValues = Readonly<Record<ClusterFormSetting | 'names' | 'seed', string>> & {
  readonly release: EtcdRelease
  readonly isPaper: boolean
  /** Whether an append carries one entry. It applies only with `isPaper`. */
  readonly isOneEntry: boolean
}

/** A validation error of the new-cluster form. */
type ClusterFormError =
  | MemberNameError
  | { readonly why: 'name-count' }
  | {
      readonly why: 'not-integer'
      readonly field: ClusterFormSetting | 'seed'
      readonly min: number
      readonly max: number
    }
  /** The election timeout is too short. `min` is the minimum for this heartbeat interval, in ms. */
  | { readonly why: 'too-short'; readonly min: number }

/** Prefills the new-cluster form from a recording's settings. */
export function recordingToClusterForm({ config, seed }: Recording): NewClusterFormValues {
  const chosen = Object.fromEntries(CLUSTER_FORM_SETTINGS.map((key) => [key, String(config[key])])) as Record<
    ClusterFormSetting,
    string
  >
  return {
    ...chosen,
    // The names of a table's rows go with the table, and those in real files are private.
    names:
      config.logs === undefined && config.dataDirs === undefined
        ? config.initialCluster.map(({ name }) => name).join(', ')
        : resizeNames('', config.initialCluster.length),
    seed: String(seed),
    release: config.release,
    isPaper: config.paper === true,
    isOneEntry: config.maxSizePerMsg === 1,
  }
}

/** Splits names at spaces and commas, including Chinese ones. */
function splitNames(text: string): readonly string[] {
  return text.match(/[^\s,\uff0c\u3001]+/g) ?? []
}

/** Drops the last of the typed names, or continues their pattern, until there are `count`. */
export function resizeNames(text: string, count: number): string {
  const names = splitNames(text).slice(0, count)
  while (names.length < count) names.push(nextMemberName(names))
  return names.join(', ')
}

/** Builds the run that the New cluster form describes. */
export function parseClusterForm(form: NewClusterFormValues): Result<Recording, ClusterFormError> {
  const names = splitNames(form.names)
  const nameError = validateMemberNames(names)
  if (nameError !== null) return err(nameError)
  const named = applyClusterSetting(defaultAppClusterConfig(1, form.release), 'members', names.join())
  if (!named.ok) return err({ why: 'name-count' })
  let config: ClusterConfig = configWithPaper(named.value, form.isPaper)
  if (form.isPaper && form.isOneEntry) config = { ...config, maxSizePerMsg: 1 }
  for (const field of CLUSTER_FORM_SETTINGS) {
    const next = applyClusterSetting(config, field, form[field])
    const [min, max] = settingRange(field)
    if (!next.ok) return err({ why: 'not-integer', field, min, max })
    config = next.value
  }
  // The playground's small limits come with a short retention, which the form does not offer.
  const { walSegmentBytes, maxWals, snapshotCount, snapshotCatchUpEntries } = DEFAULT_RECORDING.config
  if (config.walSegmentBytes <= walSegmentBytes) config = { ...config, maxWals }
  if (config.snapshotCount <= snapshotCount && !form.isPaper) config = { ...config, snapshotCatchUpEntries }
  if (!/^\d+$/.test(form.seed) || !Number.isSafeInteger(Number(form.seed)))
    return err({ why: 'not-integer', field: 'seed', min: 0, max: Number.MAX_SAFE_INTEGER })
  // Each value is valid on its own, so the only possible conflict is an election timeout that is too short.
  if (validateClusterConfig(config) !== null) return err({ why: 'too-short', min: 5 * config.heartbeatMs })
  return ok(createPlaygroundRecording(Number(form.seed), config))
}
