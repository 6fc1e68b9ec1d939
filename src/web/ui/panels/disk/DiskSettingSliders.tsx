import { useEffect, useLayoutEffect, useRef, useState } from 'react'

import { useT } from '../../kit/use-t.ts'
import { useSession, useCapabilities } from '../../../session/session-context.tsx'
import type { DiskFilesView } from '../../../../model/panels/disk.ts'
import type { StorageSetting } from '../../../../model/recording/config.ts'
import { formatThousands } from './format-files.ts'
import styles from './DiskSettingSliders.module.css'

const FSYNC_MS = [0, 1, 2, 4, 8, 16, 30, 60, 120, 250, 500, 1000]
const SEGMENT_BYTES = [1024, 2048, 4096, 8192, 16_384, 65_536, 1_048_576, 64_000_000]
const SNAPSHOT_COUNT = [5, 10, 20, 50, 100, 1000, 10_000, 100_000]
const MAX_WALS = [1, 2, 3, 5, 10, 0]

/** Sliders for the member's fsync latency and the cluster's storage limits. Each change is an input. */
export function DiskSettingSliders({
  disk,
  member,
}: {
  readonly disk: DiskFilesView
  readonly member: string
}) {
  const t = useT('diskPanel')
  const session = useSession()
  const change = (setting: StorageSetting, value: number): void =>
    void session.act({ kind: 'limit', setting, value })
  const bytes = (n: number): string => t('bytes', { bytes: formatThousands(n) })
  return (
    <div className={styles.sliders} role="group" aria-label={t('settingsTitle')}>
      <StepSlider
        name={t('fsync')}
        hint={t('thisMember', { member })}
        values={FSYNC_MS}
        value={disk.fsyncMicros / 1000}
        format={(ms) => t('ms', { ms: String(ms) })}
        onChange={(ms) => void session.act({ kind: 'slow-disk', member, micros: Math.round(ms * 1000) })}
      />
      <StepSlider
        name={t('segmentBytes')}
        hint={t('needsRebuild')}
        values={SEGMENT_BYTES}
        value={disk.limits.walSegmentBytes}
        format={bytes}
        onChange={(value) => change('walSegmentBytes', value)}
      />
      <StepSlider
        name={t('snapshotCount')}
        hint={t('needsRestart')}
        values={SNAPSHOT_COUNT}
        value={disk.limits.snapshotCount}
        format={formatThousands}
        onChange={(value) => change('snapshotCount', value)}
      />
      <StepSlider
        name={t('maxWals')}
        hint={t('needsRestart')}
        values={MAX_WALS}
        value={disk.limits.maxWals}
        format={(value) => (value === 0 ? t('off') : String(value))}
        onChange={(value) => change('maxWals', value)}
      />
    </div>
  )
}

interface StepSliderProps {
  readonly name: string
  readonly hint: string
  /** Selectable values, in slider order. */
  readonly values: readonly number[]
  readonly value: number
  readonly format: (value: number) => string
  readonly onChange: (value: number) => void
}

/**
 * A slider over a fixed list of values. It previews values while dragged, and calls `onChange` on release or on a key
 * press.
 */
function StepSlider({ name, hint, values, value, format, onChange }: StepSliderProps) {
  const steps = values.includes(value) ? values : [...values, value].sort((a, b) => a - b)
  const [draft, setDraft] = useState<number | null>(null)
  const ref = useRef<HTMLInputElement>(null)
  const latest = useRef({ steps, value, onChange })
  useEffect(() => {
    latest.current = { steps, value, onChange }
  })
  useLayoutEffect(() => {
    const input = ref.current
    if (input === null) return
    // React's onChange fires throughout a drag, while the native `change` event fires on release.
    const commit = (): void => {
      setDraft(null)
      const chosen = latest.current.steps[Number(input.value)]
      if (chosen !== undefined && chosen !== latest.current.value) latest.current.onChange(chosen)
    }
    input.addEventListener('change', commit)
    return () => input.removeEventListener('change', commit)
  }, [])
  const index = draft ?? steps.indexOf(value)
  const shown = steps[index] ?? value
  return (
    <label className={styles.slider} title={hint}>
      <span>
        {name} <b>{format(shown)}</b>
      </span>
      <input
        ref={ref}
        type="range"
        min={0}
        max={steps.length - 1}
        value={index}
        disabled={!useCapabilities().canAct}
        aria-valuetext={format(shown)}
        onChange={({ target }) => setDraft(Number(target.value))}
      />
    </label>
  )
}
