import { USUAL_PARTS } from '../../../embed/element/frame-address.ts'
import type { EmbeddedLens } from '../../session/store/lenses.ts'

export const RATIOS = ['3/2', '4/3', '16/9', '1/1'] as const
/** A fixed frame is so wide, in px, and never wider than the text. */
export const FIXED_WIDTH = 720

/** What an author chose in the dialog. */
export interface EmbedWishes {
  /** null: where the story is that is open, else at this moment. */
  readonly opens: keyof Openings | null
  readonly narration: boolean
  readonly tape: boolean
  readonly lens: EmbeddedLens | null
  readonly fixed: boolean
  readonly ratio: (typeof RATIOS)[number]
  /** null: as the page around. */
  readonly theme: 'paper' | 'night' | null
  readonly lang: 'en' | 'zh' | null
  readonly controls: 'none' | 'play' | 'full'
  readonly moves: boolean
  readonly breaks: boolean
}

export const USUAL: EmbedWishes = {
  opens: null,
  narration: true,
  tape: false,
  lens: null,
  fixed: false,
  ratio: '3/2',
  theme: null,
  lang: null,
  controls: 'play',
  moves: true,
  breaks: true,
}

/** Where the picture may open: hashes of the page. `story` is null while none is open. */
export interface Openings {
  readonly story: string | null
  readonly moment: string
  readonly start: string
}

export function openingOf(wished: EmbedWishes['opens'], { story }: Openings): keyof Openings {
  if (wished === null || wished === 'story') return story === null ? 'moment' : 'story'
  return wished
}

/** The attributes of `<etcd-scope>` that say it, in the order in which an author reads them. What goes without saying is not said. */
export function attributesOf(
  wishes: EmbedWishes,
  openings: Openings,
  selected: string | null = null,
): ReadonlyMap<string, string> {
  const said = new Map<string, string>()
  const { opens, narration, tape, lens, ratio, theme, lang, controls, moves, breaks } = wishes
  const where = openingOf(opens, openings)
  if (where === 'story') {
    // A frame shows one scene, and not those after it.
    for (const [key, value] of new URLSearchParams(openings.story ?? ''))
      if (key === 'story' || key === 'drill') said.set('href', `#${key}=${value}`)
      else if (key !== 'playlist') said.set(key, value)
  } else said.set('href', `#${openings[where]}`)
  if (selected !== null) said.set('select', `member:${selected}`)
  const parts = partsOf({ narration, tape, lens })
  if (parts !== USUAL_PARTS) said.set('parts', parts)
  if (controls !== 'play') said.set('controls', controls)
  if (!moves || !breaks) said.set('lock', !moves && !breaks ? '1' : moves ? 'act' : 'seek')
  if (ratio !== '3/2') said.set('ratio', ratio)
  if (theme !== null) said.set('theme', theme)
  if (lang !== null) said.set('lang', lang)
  return said
}

export function partsOf({ narration, tape, lens }: Pick<EmbedWishes, 'narration' | 'tape' | 'lens'>): string {
  return ['stage', lens, narration && 'narration', tape && 'tape'].filter(Boolean).join('+')
}

/** Width divided by height. */
export function ratioOf({ ratio }: Pick<EmbedWishes, 'ratio'>): number {
  const [width = 3, height = 2] = ratio.split('/').map(Number)
  return width / height
}
