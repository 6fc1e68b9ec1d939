import type { EtcdScopeAttributes } from './api.d.ts'

/** What is said of a frame, by the attributes of the element or by whoever writes its code. */
export interface FrameWishes {
  readonly attribute: (name: keyof EtcdScopeAttributes) => string | null
  /** null: the frame decides for itself. */
  readonly theme: string | null
  readonly lang: string | null
  /** The origin of the page around, which may drive the frame; '' for nobody. */
  readonly allow: string
  /** The story of `src`, as a link carries it. */
  readonly story?: string | null
}

/** Attributes that an address has under the same name. */
const SAME = [
  'scene',
  'lesson',
  'exercise',
  'step',
  'controls',
  'lock',
  'signs',
  'select',
  'release',
] as const

/** In the place of a step: the cover of a bug. */
export const CARD = 'card'

/** What a picture has beside the stage when nothing is said. */
export const USUAL_PARTS = 'stage+narration'

/** The address of the frame. `href` may be any address of the page, with its site or without; other attributes go before it. */
export function frameAddress(
  site: string,
  { attribute, theme, lang, allow, story = null }: FrameWishes,
): string {
  const said = new Map<string, string>([['v', '1']])
  const href = attribute('href') ?? ''
  for (const part of href.slice(href.indexOf('#') + 1).split('&')) {
    const [key = '', ...value] = part.split('=')
    if (value.length > 0) said.set(key, value.join('='))
  }
  for (const name of SAME) {
    const value = attribute(name)
    if (value !== null) said.set(name, encodeURIComponent(value))
  }
  const bug = attribute('bug')
  if (bug !== null) said.set('scene', `bug-${encodeURIComponent(bug)}`)
  if (story !== null) said.set('story', story)
  const parts = attribute('parts')
  if (parts !== null || !said.has('embed')) said.set('embed', parts ?? USUAL_PARTS)
  if (!said.has('controls')) said.set('controls', 'play')
  if (theme !== null) said.set('theme', theme)
  if (lang !== null) said.set('lang', lang)
  if (/^https?:/.test(allow)) said.set('allow', allow)
  return `${site}#${[...said].map(([key, value]) => `${key}=${value}`).join('&')}`
}

/** Less height than this, in px, and the parts crowd each other out: a column of a phone is no wider than 360. */
export function leastHeight(parts: string): number {
  const has = new Set(parts.split(/[+ ]/))
  const time = has.has('tape') ? 68 : 52
  const words = has.has('narration') ? 96 : 0
  const lens = [...has].some((part) => !['stage', 'tape', 'narration'].includes(part))
  // With a tape the members are whole dials, which cannot be read in less.
  const stage = has.has('tape') && !lens ? 340 : 200
  return Math.round((stage + time + words) / (lens ? 0.58 : 1) / 20) * 20
}

/**
 * Under the site: the picture that the build draws of a scene's or a lesson's step, counted from 1. `signs`: `all` for the whole dial, else
 * it has those that the step speaks of.
 */
export function posterPath(
  lang: string,
  story: string,
  step: number | string,
  signs: string | null = null,
): string {
  return `guide/${lang}/${story}-${step}${signs === 'all' ? '-all' : ''}.svg`
}

/** Under the site: what the steps of a scene or a lesson say, for the element. */
export function wordsPath(lang: string, story: string): string {
  return `guide/${lang}/${story}.js`
}
