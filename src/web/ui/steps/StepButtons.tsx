import { ArrowLeft, RotateCcw } from 'lucide-react'
import type { ComponentProps } from 'react'

import { useT } from '../kit/use-t.ts'
import controls from '../kit/controls.module.css'

/*
 * The navigation buttons of stories and demos. The arrow keys press Back and Next by their `aria-keyshortcuts`
 * (`use-keyboard-shortcuts.ts`).
 */

type Props = ComponentProps<'button'>

export function BackButton({ className = '', ...props }: Props) {
  const t = useT('guide')
  return (
    <button
      type="button"
      className={`${controls.button} ${className}`}
      aria-label={t('back')}
      title={t('back')}
      aria-keyshortcuts="ArrowLeft"
      {...props}
    >
      <ArrowLeft size="1.2em" aria-hidden />
    </button>
  )
}

export function NextButton({ className = '', ...props }: Props) {
  return (
    <button
      type="button"
      className={`${controls.button} ${className}`}
      aria-keyshortcuts="ArrowRight"
      {...props}
    />
  )
}

export function ReplayButton({ className = '', ...props }: Props) {
  const t = useT('guide')
  return (
    <button type="button" className={`${controls.button} ${className}`} aria-label={t('replay')} {...props}>
      <RotateCcw size={15} aria-hidden />
      <span>{t('replay')}</span>
    </button>
  )
}
