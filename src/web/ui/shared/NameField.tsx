import type { ComponentProps } from 'react'

import { useT } from '../kit/use-t.ts'

/** A text field for the name of a student or an author. */
export function NameField(props: ComponentProps<'input'>) {
  const t = useT('guide')
  return <input aria-label={t('yourName')} placeholder={t('yourName')} autoComplete="name" {...props} />
}
