import type { Recording } from '../../model/recording/recording.ts'
import type { ViewState } from '../session/store/app-state.ts'
import { NOTHING_SHARED, writeHash } from '../session/store/share-state.ts'
import { runInAddress } from '../session/store/short-address.ts'

/** The address of the same moment with the whole page round it, in the same colours and language. */
export function wholeAddress(link: string, { lang, theme }: Pick<ViewState, 'lang' | 'theme'>): string {
  const [page = '', hash = ''] = link.split('#')
  const kept = hash
    .split('&')
    .filter((part) => !/^(embed|controls|lock|signs|allow|play|lang|theme)=/.test(part))
  return `${page}#${[...kept, `lang=${lang}`, `theme=${theme}`].join('&')}`
}

/** The address of a moment for somebody else. What the reader's hand is on stays out of it: its menu would be open there. A cluster that nobody has touched has a short one. */
export function sharedAddress(link: string, recording: Recording): string {
  const shared = link.replace(/&select=(member|link|msg|client|wall)\b[^&]*/, '')
  const run = runInAddress(recording)
  if (run.recording != null || /&(exercise|drill|story)=/.test(shared)) return shared
  return shared.replace(/&r=[^&]*$/, writeHash({ ...NOTHING_SHARED, ...run }).replace('v=1', ''))
}
