import { useId, type ReactNode } from 'react'

import controls from '../kit/controls.module.css'
import styles from './EmbedDialog.module.css'

/** A labeled group of controls in the embed dialog. */
export function DialogField({
  label,
  hint,
  children,
}: {
  readonly label: string
  readonly hint?: string
  readonly children: ReactNode
}) {
  const id = useId()
  return (
    <div className={styles.field} role="group" aria-labelledby={id}>
      <b id={id}>
        {label}
        {hint !== undefined && <span> {hint}</span>}
      </b>
      <div>{children}</div>
    </div>
  )
}

/** A labeled segmented control for picking one option. */
export function SegmentedField<V extends string>({
  label,
  options,
  value,
  onChange,
}: {
  readonly label: string
  readonly options: readonly (readonly [value: V, text: string])[]
  readonly value: V
  readonly onChange: (value: V) => void
}) {
  return (
    <DialogField label={label}>
      <span className={controls.segments}>
        {options.map(([option, text]) => (
          <button
            key={text}
            type="button"
            className={controls.segment}
            aria-pressed={option === value}
            onClick={() => onChange(option)}
          >
            {text}
          </button>
        ))}
      </span>
    </DialogField>
  )
}

export function LabeledCheckbox({
  label,
  on,
  onChange,
}: {
  readonly label: string
  readonly on: boolean
  readonly onChange: (on: boolean) => void
}) {
  return (
    <label className={styles.checkbox}>
      <input type="checkbox" checked={on} onChange={({ target }) => onChange(target.checked)} />
      {label}
    </label>
  )
}
