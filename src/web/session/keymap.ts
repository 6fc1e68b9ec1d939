import type { Texts } from '../../i18n/translator.ts'
import type { Catalog } from '../../i18n/catalog.ts'

/**
 * The scopes of keyboard shortcuts, in order of precedence. A key press goes to the first scope that binds the key and has
 * an action for it now. Escape, for example, closes a story before it leaves a member's inside view.
 *
 * The focused widget, such as a slider, gets a key after the `OVERRIDING_SCOPES` and before all others.
 */
const KEY_SCOPES = ['presentation', 'story', 'stage', 'why-card', 'page'] as const
export type KeyScope = (typeof KEY_SCOPES)[number]

/** The scopes that get a key before the focused widget does. A presentation remote must work wherever the focus is. */
export const OVERRIDING_SCOPES: readonly KeyScope[] = ['presentation']

/** The sections of the help dialog, in order, with their titles. */
export const HELP_SECTIONS = {
  time: 'keysGroupTime',
  cluster: 'keysGroupCluster',
  presentation: 'keysGroupPresentation',
} as const

export interface KeyBinding {
  /**
   * Values of `KeyboardEvent.key`, or `Space`, with the optional prefixes `Mod+` (Ctrl or Cmd) and `Shift+`, in that order.
   * A key without `Shift+` also matches with Shift held. `Any` matches every key without Ctrl, Cmd or Alt.
   */
  readonly keys: readonly string[]
  /** Further keys that the help dialog leaves out. */
  readonly aliases?: readonly string[]
  readonly scope: KeyScope
  /** The section and label of its row in the help dialog, if it has one. A feature's label comes from its own texts. */
  readonly help?: readonly [
    section: keyof typeof HELP_SECTIONS,
    label: Extract<keyof Catalog<'help'>, `key${string}`> | Texts<string>,
  ]
  /** Set if the shortcut also works while the focus is in a text field. */
  readonly worksInTextFields?: true
}

/** Key bindings by name, in the order of the help dialog. Within a scope, a key may have only one binding. */
export type Keymap = Readonly<Record<string, KeyBinding>>

const DIGITS = ['1', '2', '3', '4', '5', '6', '7', '8', '9']

/** The core's shortcuts. Components supply their actions with `useShortcuts`, and a feature adds `WebFeature.keymap`. */
export const KEYMAP = {
  togglePlayback: { keys: ['Space'], scope: 'page', help: ['time', 'keyPlay'] },
  stepCaption: { keys: ['ArrowLeft', 'ArrowRight'], scope: 'page', help: ['time', 'keyStep'] },
  stepEvent: { keys: [',', '.'], scope: 'page', help: ['time', 'keyStepEvent'] },
  stepMessage: {
    keys: ['Shift+ArrowLeft', 'Shift+ArrowRight'],
    scope: 'page',
    help: ['time', 'keyStepMessage'],
  },
  seekToStartOrEnd: { keys: ['Home', 'End'], scope: 'page', help: ['time', 'keyEnds'] },
  openSpeedMenu: { keys: ['j'], scope: 'page', help: ['time', 'keySpeed'] },
  undo: { keys: ['Mod+z'], scope: 'page', help: ['time', 'keyUndo'] },
  redo: { keys: ['Mod+Shift+z'], aliases: ['Mod+y'], scope: 'page', help: ['time', 'keyRedo'] },

  selectMember: { keys: DIGITS, scope: 'stage', help: ['cluster', 'keyDigits'] },
  /** The browser handles this one. */
  focusNextMember: { keys: ['Tab'], scope: 'stage', help: ['cluster', 'keyTab'] },
  confirm: { keys: ['Enter'], scope: 'stage' },
  toggleInside: { keys: ['i'], scope: 'stage', help: ['cluster', 'keyInside'] },
  toggleState: { keys: ['s'], scope: 'stage', help: ['cluster', 'keyState'] },
  openNextMessage: { keys: ['m'], scope: 'stage', help: ['cluster', 'keyMessage'] },
  write: { keys: ['n'], scope: 'page', help: ['cluster', 'keyWrite'] },
  read: { keys: ['r'], scope: 'page', help: ['cluster', 'keyRead'] },
  crash: { keys: ['k'], scope: 'stage', help: ['cluster', 'keyCrash'] },
  partition: { keys: ['p'], scope: 'stage', help: ['cluster', 'keyPartition'] },
  toggleWhyCard: { keys: ['w'], scope: 'page', help: ['cluster', 'keyWhy'] },
  focusConsole: { keys: ['/'], scope: 'page', help: ['cluster', 'keyConsole'] },
  cancel: { keys: ['Escape'], scope: 'stage', help: ['cluster', 'keyEscape'] },
  toggleGuidance: { keys: ['e'], aliases: ['E'], scope: 'page', help: ['cluster', 'keyShowAll'] },
  openHelp: { keys: ['?'], scope: 'page', help: ['cluster', 'keyHelp'] },

  present: { keys: ['l'], scope: 'page', help: ['presentation', 'keyPresentation'] },

  // A presentation remote sends PageUp and PageDown.
  storyBack: { keys: ['ArrowLeft', 'PageUp'], scope: 'story' },
  storyNext: { keys: ['ArrowRight', 'PageDown', 'Space'], scope: 'story' },
  answerQuiz: { keys: DIGITS, scope: 'story' },
  closeStory: { keys: ['Escape'], scope: 'story' },

  closeWhyCard: { keys: ['Escape'], scope: 'why-card', worksInTextFields: true },
} as const satisfies Keymap

export type KeyPress = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey'>

/** Returns a binding's keys, including its aliases. */
export function listKeys({ keys, aliases = [] }: KeyBinding): readonly string[] {
  return [...keys, ...aliases]
}

/** Returns the items whose binding matches a key press, in order of precedence, each with the key that matched. */
export function matchBindings<T extends { readonly binding: KeyBinding }>(
  items: readonly T[],
  press: KeyPress,
): readonly (T & { readonly key: string })[] {
  const keys = listMatchingKeys(press)
  return KEY_SCOPES.flatMap((scope) =>
    keys.flatMap((key) =>
      items
        .filter(({ binding }) => binding.scope === scope && listKeys(binding).includes(key))
        .map((item) => ({ ...item, key })),
    ),
  )
}

/** Returns the keys, in the notation of `KeyBinding.keys`, that a key press matches. An earlier one takes precedence. */
function listMatchingKeys(press: KeyPress): readonly string[] {
  const { shiftKey, ctrlKey, metaKey, altKey } = press
  if (altKey) return []
  const key = toLatinKey(press)
  const name = key === ' ' ? 'Space' : key
  const withShift = (plain: string) => (shiftKey ? [`Shift+${plain}`, plain] : [plain])
  if (!ctrlKey && !metaKey) return ['Any', ...withShift(name)]
  // With Ctrl or Cmd held, browsers disagree on whether Shift changes a letter's case.
  return withShift(name.length === 1 ? name.toLowerCase() : name).map((one) => `Mod+${one}`)
}

/** The punctuation keys that have shortcuts, by `KeyboardEvent.code`: without and with Shift. */
const US_PUNCTUATION: Readonly<Record<string, string>> = { Comma: ',<', Period: '.>', Slash: '/?' }

/** Returns the pressed key. For a character of a non-Latin layout, returns the one in its place on a US keyboard. */
export function toLatinKey({ key, code, shiftKey }: KeyPress): string {
  if (/[\p{ASCII}\p{Script=Latin}]/u.test(key)) return key
  const character = /^(?:Key|Digit)(.)$/.exec(code)?.[1]
  if (character === undefined) return US_PUNCTUATION[code]?.[Number(shiftKey)] ?? key
  return shiftKey ? character : character.toLowerCase()
}
