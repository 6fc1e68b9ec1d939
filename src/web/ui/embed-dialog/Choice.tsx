import { useId, type ReactNode } from 'react'

import controls from '../kit/controls.module.css'
import styles from './EmbedDialog.module.css'

/** One question of the dialog, with whatever answers it. */
export function Field({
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

/** One of several; `children` stand beside them. */
export function Choice<V extends string | boolean | null>({
  label,
  options,
  value,
  onChange,
  children,
}: {
  readonly label: string
  readonly options: readonly (readonly [value: V, text: string])[]
  readonly value: V
  readonly onChange: (value: V) => void
  readonly children?: ReactNode
}) {
  return (
    <Field label={label}>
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
      {children}
    </Field>
  )
}

export function TickBox({
  label,
  on,
  onChange,
}: {
  readonly label: string
  readonly on: boolean
  readonly onChange: (on: boolean) => void
}) {
  return (
    <label className={styles.tick}>
      <input type="checkbox" checked={on} onChange={({ target }) => onChange(target.checked)} />
      {label}
    </label>
  )
}
