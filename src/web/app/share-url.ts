import type { Recording } from '../../model/recording/recording.ts'
import type { UiViewState } from '../session/store/app-state.ts'
import { EMPTY_URL_HASH_PARAMS, formatUrlHash } from '../session/store/share-state.ts'
import { runToUrlFields } from '../session/store/run-url-fields.ts'

/** Converts an embed's link into a link to the same moment in the full app, keeping the theme and language. */
export function toFullPageUrl(link: string, { lang, theme }: Pick<UiViewState, 'lang' | 'theme'>): string {
  const [page = '', hash = ''] = link.split('#')
  const kept = hash
    .split('&')
    .filter((part) => !/^(embed|controls|lock|until|playground|allow|play|lang|theme)=/.test(part))
  return `${page}#${[...kept, `lang=${lang}`, `theme=${theme}`].join('&')}`
}

/**
 * Prepares a link for sharing: drops any selection that would open a menu, and uses the short form for a run with no
 * user actions.
 */
export function toShareUrl(link: string, recording: Recording): string {
  // Inside, `select` names the opened member, and opens no menu. In the sequence view it opens a card.
  const shared = /&view=(inside|sequence)/.test(link)
    ? link
    : link.replace(/&select=(member|link|msg|client|partition)\b[^&]*/, '')
  const run = runToUrlFields(recording)
  if (run.recording != null || /&(exercise|drill|story)=/.test(shared)) return shared
  return shared.replace(/&r=[^&]*$/, formatUrlHash({ ...EMPTY_URL_HASH_PARAMS, ...run }).replace('v=1', ''))
}
