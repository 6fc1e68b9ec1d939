import { LANGUAGES } from '../../../base/lang.ts'
import { useT } from './use-t.ts'

/** The day and time at which something was saved, given in Unix milliseconds, in the page's language. */
export function SavedTime({ at }: { readonly at: number }) {
  const { tag } = LANGUAGES[useT().lang]
  return new Date(at).toLocaleString(tag, {
    month: 'short',
    day: 'numeric',
    hour: 'numeric',
    minute: '2-digit',
  })
}
