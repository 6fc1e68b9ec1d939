import type { Lang } from '../../../base/lang.ts'
import { pictureSize, svgAddress, type StillPicture } from '../../../embed/element/snippet.ts'
import { areaTexts, texts } from '../../i18n/texts.ts'
import type { Still } from '../../../model/protocol/view/guide.ts'
import type { Shown } from '../../../model/protocol/view/signs.ts'
import type { EntryAt } from '../../scene/entry-at.ts'
import type { StageSize } from '../../scene/free-space.ts'
import type { Light } from '../../scene/light.ts'
import type { Mark, ColourToken } from '../../scene/mark.ts'
import { isCutOff } from '../../scene/stage-scene.ts'
import { stillScene } from '../../scene/still-scene.ts'
import { toSvgString } from '../../scene/to-svg-string.ts'
import { sceneTexts } from '../stage/scene-words.ts'
import { TEXTS } from './embedding-texts.ts'

/** Of the usual frame. */
export const POSTER = pictureSize(3 / 2)

/** The colours of both themes, as `#rrggbb`. */
export type Palettes = Readonly<Record<'paper' | 'night', (token: ColourToken) => string>>

export interface PosterWishes {
  readonly lang: Lang
  readonly palettes: Palettes
  /** Of the frame: its width divided by its height. */
  readonly ratio: number
  /** The member that is selected. */
  readonly selected: string | null
}

/** A moment with what is said of it. `sentence` null: nobody has said anything. */
export interface Posed {
  readonly still: Still
  readonly entryAt?: EntryAt
  readonly light: Light | null
  readonly shown: Shown
  readonly sentence: string | null
}

/** Its `src` is the picture itself; `svg` is the same as a file, with `alt` as its title and the sentence as its description. */
export interface Poster extends StillPicture {
  readonly svg: string
}

/**
 * A moment as a file that looks right on light pages and on dark ones: `prefers-color-scheme` in a picture follows the page that
 * shows it. Whoever does not know the rule, such as a printer or a mail program, gets paper.
 */
export function posterOf(
  { still, entryAt, light, shown, sentence: said }: Posed,
  { lang, palettes, ratio, selected }: PosterWishes,
): Poster {
  const size = pictureSize(ratio)
  const selection = selected === null ? null : ({ kind: 'member', member: selected } as const)
  const marks = stillScene(still, light, size, sceneTexts(texts(lang), [], shown), shown, {
    selection,
    ...(entryAt && { entryAt }),
  })
  const alt = altOf(still, selected, lang)
  const sentence = said ?? areaTexts(TEXTS, lang)('run', { seconds: (still.at / 1_000_000).toFixed(1) })
  const svg = inBothThemes(marks, size, palettes, { title: alt, desc: sentence })
  return { ...size, svg, src: svgAddress(svg), alt, sentence }
}

/** Any marks as such a file. */
export function inBothThemes(
  marks: readonly Mark[],
  size: StageSize,
  { paper, night }: Palettes,
  words: { readonly title: string; readonly desc: string },
): string {
  const colours = new Map<string, string>()
  for (const token of new Set<ColourToken>(['bg0', ...marks.flatMap(tokensOf)]))
    colours.set(paper(token), night(token))
  const dark = [...colours].map(
    ([light_, dark_]) => `[fill="${light_}"]{fill:${dark_}}[stroke="${light_}"]{stroke:${dark_}}`,
  )
  const css = `@media(prefers-color-scheme:dark){${dark.join('')}}`
  return toSvgString(marks, size, paper, { css, bare: true, words })
}

function altOf({ world }: Still, selected: string | null, lang: Lang): string {
  const { members, cluster, links } = world
  const leader = members.find(({ name }) => name === cluster.leader)
  return areaTexts(TEXTS, lang)('picture', {
    members: members.length,
    leader: leader?.name ?? null,
    term: leader?.term ?? cluster.term,
    alone: leader !== undefined && isCutOff(leader, world),
    down: members.filter(({ status }) => status === 'down').map(({ name }) => name),
    sides: links.groups ?? [],
    selected,
  })
}

function tokensOf(mark: Mark): readonly ColourToken[] {
  const used = mark.kind === 'shape' ? [mark.fill, mark.stroke] : [mark.fill, mark.halo]
  return used.filter((token) => token !== null)
}
