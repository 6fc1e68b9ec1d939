import type { Name } from '../../../model/name.ts'
import { useNameShortener } from '../../session/session-context.tsx'

/** A member's name, as short as on the stage. Its tooltip has the full name. */
export function MemberName({ name }: { readonly name: Name }) {
  const label = useNameShortener()(name)
  return (
    <bdi translate="no" title={label === name ? undefined : name}>
      {label}
    </bdi>
  )
}
