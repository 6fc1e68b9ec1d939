import { useT } from '../ui/kit/use-t.ts'
import styles from './Header.module.css'

const LABELS = { actions: 'skipToActions', caption: 'skipToCaption', main: 'skipToMain' } as const

/** The id of an element that a skip link leads to. */
export type SkipTarget = keyof typeof LABELS

/** Links that are visible only while focused. Each moves the focus to the first control of its target, or else to the target. */
export function SkipLinks({ targets }: { readonly targets: readonly SkipTarget[] }) {
  const t = useT('shell')
  return targets.map((target) => (
    <a
      key={target}
      className={styles.skip}
      href={`#${target}`}
      onClick={(event) => {
        // The hash holds the state of the page, so it must not change.
        event.preventDefault()
        focusTarget(target)
      }}
    >
      {t(LABELS[target])}
    </a>
  ))
}

function focusTarget(id: SkipTarget): void {
  const target = document.getElementById(id)
  if (target === null) return
  // The main content is read from its start, which need not be a control.
  for (const control of id === 'main' ? [] : target.querySelectorAll('button')) {
    control.focus()
    if (document.activeElement === control) return
  }
  target.tabIndex = -1
  target.addEventListener('blur', () => target.removeAttribute('tabindex'), { once: true })
  target.focus()
}
