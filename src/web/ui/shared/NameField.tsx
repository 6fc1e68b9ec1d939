import type { ComponentProps } from 'react'

import { MAX_STUDENT_NAME_LENGTH } from '../../../story/story-ref.ts'
import { useSession } from '../../session/session-context.tsx'
import { useT } from '../kit/use-t.ts'

/** A text field for the name of a student or an author. The browser suggests none, because a class may share it. */
export function NameField(props: ComponentProps<'input'>) {
  const t = useT('guide')
  return <input aria-label={t('yourName')} placeholder={t('yourName')} autoComplete="off" {...props} />
}

/** The field for the name on the open attempt, without which it cannot be handed in. */
export function StudentNameField(props: ComponentProps<'input'> & { readonly value: string }) {
  const session = useSession()
  return (
    <NameField
      required
      maxLength={MAX_STUDENT_NAME_LENGTH}
      onChange={({ target }) => session.setStudentName(target.value)}
      {...props}
    />
  )
}
