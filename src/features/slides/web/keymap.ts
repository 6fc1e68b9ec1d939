import type { Keymap } from '../../../web/session/keymap.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'

const scope = 'presentation'

/** The shortcuts of presentation mode. A remote sends PageUp, PageDown, and `.` for a black screen. */
export const PRESENTATION_KEYMAP = {
  step: {
    keys: ['PageUp', 'PageDown'],
    scope,
    help: [scope, (lang) => getLanguagePack(lang).slideLabels.keyNext],
  },
  storyBack: { keys: ['ArrowLeft'], scope },
  listStories: { keys: ['j'], scope, help: [scope, (lang) => getLanguagePack(lang).slideLabels.keyStories] },
  toggleCaptions: { keys: ['h'], scope, help: [scope, (lang) => getLanguagePack(lang).slideLabels.keyHide] },
  blank: {
    keys: ['b'],
    aliases: ['.'],
    scope,
    help: [scope, (lang) => getLanguagePack(lang).slideLabels.keyBlack],
  },
  unblank: { keys: ['Any'], scope },
  showQrCode: { keys: ['q'], scope, help: [scope, (lang) => getLanguagePack(lang).slideLabels.keyQrCode] },
  toggleLogs: { keys: ['v'], scope, help: [scope, (lang) => getLanguagePack(lang).slideLabels.keyLogs] },
  breakIn: { keys: ['x'], scope, help: [scope, (lang) => getLanguagePack(lang).slideLabels.keyBreakIn] },
  cancel: { keys: ['Escape'], scope },
  leave: { keys: ['l'], scope },
} as const satisfies Keymap
