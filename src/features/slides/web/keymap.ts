import type { Keymap } from '../../../web/session/keymap.ts'
import { slideLabels } from '../i18n/labels.ts'

const scope = 'presentation'

/** The shortcuts of presentation mode. A remote sends PageUp, PageDown, and `.` for a black screen. */
export const PRESENTATION_KEYMAP = {
  step: { keys: ['PageUp', 'PageDown'], scope, help: [scope, (lang) => slideLabels(lang).keyNext] },
  storyBack: { keys: ['ArrowLeft'], scope },
  listStories: { keys: ['j'], scope, help: [scope, (lang) => slideLabels(lang).keyStories] },
  toggleCaptions: { keys: ['h'], scope, help: [scope, (lang) => slideLabels(lang).keyHide] },
  blank: { keys: ['b'], aliases: ['.'], scope, help: [scope, (lang) => slideLabels(lang).keyBlack] },
  unblank: { keys: ['Any'], scope },
  showQrCode: { keys: ['q'], scope },
  toggleLogs: { keys: ['v'], scope },
  toggleTools: { keys: ['x'], scope },
  cancel: { keys: ['Escape'], scope },
  leave: { keys: ['l'], scope },
} as const satisfies Keymap
