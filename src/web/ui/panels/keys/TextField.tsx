import controls from '../../kit/controls.module.css'
import styles from './KeyRequestForm.module.css'

/** A text input whose placeholder serves as its visible label. Screen readers get `label`. */
export function TextField({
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
