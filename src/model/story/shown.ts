import { match } from './pattern.ts'

/** What may stand beside the picture, in the order in which it is offered. Words in capitals are slots (`pattern.ts`). */
const SHOWN = [
  'log',
  'keys',
  'rows',
  'index',
  'numbers',
  'life KEY',
  'disks',
  'disk MEMBER',
  'pages MEMBER',
  'tree',
  'ends MEMBER MEMBER',
  'leases',
  'members',
  'clients',
  'only clients',
  'runs',
  'console',
  'logs MEMBER',
  'releases',
  'nothing',
] as const

/** What `show` asks for: `{ what: 'ends', of: ['n1', 'n3'] }`. */
export interface ShownBeside {
  readonly what: string
  /** Members, or the key. */
  readonly of: readonly string[]
  /** The story has not said so: it stands there only where there is room to spare. */
  readonly unasked?: true
}

export const LOG: ShownBeside = { what: 'log', of: [], unasked: true }

/** null for what cannot be shown. */
export function parseShown(words: readonly string[]): ShownBeside | null {
  for (const pattern of SHOWN) {
    const of = match(pattern, words)
    if (of !== null) return { what: pattern.replace(/ [A-Z ]+$/, ''), of }
  }
  return null
}

export const SHOWN_WORDS: readonly string[] = SHOWN.map((one) =>
  one.replace('KEY', 'color').replace('MEMBER', 'n1').replace('MEMBER', 'n3'),
)

/** What `light` adds to what sentence and block name. */
export interface Lights {
  readonly what: 'timers' | 'quorum' | 'log'
  /** Empty: of all members. */
  readonly of: readonly string[]
}

const LIGHTS = ['timers', 'quorum', 'log'] as const

export function parseLights([first, ...of]: readonly string[]): Lights | null {
  const what = LIGHTS.find((one) => one === first)
  return what === undefined || of.some((name) => !/^n\d{1,2}$/.test(name)) ? null : { what, of }
}
