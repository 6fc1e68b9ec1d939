import { mode, rollup } from 'd3'

import { formatSeconds } from '../../base/text.ts'
import type { Lang } from '../../base/lang.ts'
import { createCatalogTranslator } from '../../i18n/translator.ts'
import type { StillFrame } from '../../story/queries.ts'
import type { StageSize } from '../layout/layout-constraints.ts'
import type { Mark, ColorToken } from '../graphics/mark.ts'
import { buildStillFrameDrawing, drawWithNote } from '../still-drawing.ts'
import { marksToSvg, marksToSvgElements, type ColorResolver } from '../to-svg-string.ts'
import { buildAltText } from './alt-text.ts'
import type { Emphasis } from '../../model/frames/emphasis.ts'

/** The size in px of a poster: that of the stage in an embed that is 720 px wide. */
export const POSTER_SIZE: StageSize = { width: 720, height: 480 }
/** The size in px of a poster's narrow layout: that of the stage in the narrowest embed. */
export const NARROW_POSTER_SIZE: StageSize = { width: 320, height: 420 }
/** The aspect ratios up to which the narrow layout is shown, descending. At each one it is enlarged to fill the box. */
const NARROW_ASPECT_RATIOS = [1.2, 1, 0.87, 0.76]

/** Resolvers from color tokens to `#rrggbb`, for the light and the dark theme. */
export type ThemePalettes = Readonly<Record<'light' | 'dark', (token: ColorToken) => string>>

/** A still frame with its highlights and caption. `caption` is null if there is none. */
export interface PosterContent {
  readonly still: StillFrame
  readonly emphasis: Emphasis
  readonly caption: string | null
  /** The source of a recorded story, printed below the stage. */
  readonly note?: string | undefined
}

/** The marks of a poster at `POSTER_SIZE` and at `NARROW_POSTER_SIZE`, with its alt text and caption. */
export interface PosterDrawing {
  readonly alt: string
  readonly caption: string
  readonly wide: readonly Mark[]
  readonly narrow: readonly Mark[]
}

/** A rendered poster. `svg` has the alt text as its title and the caption as its description. */
export interface SvgPoster extends Pick<PosterDrawing, 'alt' | 'caption'> {
  readonly svg: string
}

/** Draws the stage in both layouts. `wideSize` leaves room for something beside it. */
export function drawStagePoster(
  { still, emphasis, caption, note }: PosterContent,
  lang: Lang,
  wideSize = POSTER_SIZE,
): PosterDrawing {
  const draw = (size: StageSize): readonly Mark[] =>
    buildStillFrameDrawing(still, lang, {
      size,
      emphasis,
      events: still.events ?? [],
    })
  const seconds = formatSeconds(still.at)
  return {
    wide: drawWithNote(note, wideSize, draw),
    narrow: drawWithNote(note, NARROW_POSTER_SIZE, draw),
    alt: buildAltText(still, lang),
    caption: caption ?? createCatalogTranslator('poster', lang)('run', { seconds }),
  }
}

/**
 * Serializes a poster as one SVG that adapts to where it is shown. It follows the host page's `prefers-color-scheme`,
 * and switches to its narrow layout in a box that is not much wider than it is high. Viewers that ignore media queries,
 * such as mail clients, get the wide layout in the light theme.
 */
export function serializePoster(
  { wide, narrow, alt, caption }: PosterDrawing,
  palettes: ThemePalettes,
): SvgPoster {
  const serialize = (marks: readonly Mark[]): string => serializeLayout(marks, palettes.light)
  const { body, classes } = extractClasses(
    compactElements(`<g id="w">${serialize(wide)}</g><g id="n" display="none">${serialize(narrow)}</g>`),
  )
  const rules = [...classes].map(([declaration, name]) => `.${name}{${declaration}}`).join('')
  const css = rules + darkThemeCss([...wide, ...narrow], classes, palettes) + narrowLayoutCss()
  const metadata = { title: alt, desc: caption }
  const svg = marksToSvg([], POSTER_SIZE, palettes.light, { css, metadata })
    .replaceAll('>\n<', '><')
    .replace('</svg>', () => `${body}</svg>`)
  return { svg, alt, caption }
}

/** Serializes a layout's marks at whole pixels, which compress better. If it was shrunk to fit, one group has that scale. */
function serializeLayout(marks: readonly Mark[], paint: ColorResolver): string {
  const scale = mode(marks, (mark) => mark.scale) || 1
  const unscaled = marks.map((mark) => ({
    ...mark,
    x: Math.round(mark.x / scale),
    y: Math.round(mark.y / scale),
    scale: mark.scale / scale,
  }))
  const elements = marksToSvgElements(unscaled, paint, true)
  return scale === 1 ? elements : `<g transform="scale(${scale.toFixed(4)})">${elements}</g>`
}

/** Drops the separators and zeros that path data does not need. */
function compactOutline(outline: string): string {
  return outline
    .replaceAll(',', ' ')
    .replaceAll(' -', '-')
    .replaceAll(/(?<![\d.])0\./g, '.')
}

/** Shortens serialized marks, because the package has hundreds of posters. Repeated outlines are defined once. */
function compactElements(elements: string): string {
  const counts = rollup(
    elements.match(/ d="[^"]{30,}"/g) ?? [],
    ({ length }) => length,
    (outline) => outline,
  )
  const repeated = [...counts].flatMap(([outline, count]) => (count > 2 ? outline : []))
  const definitions = repeated.map((outline, i) => `<path id="p${i}"${outline}/>`).join('')
  const body = elements
    .replaceAll(/<path([^>]*)( d="[^"]*")/g, (path, paint: string, outline: string) =>
      repeated.includes(outline) ? `<use${paint} href="#p${repeated.indexOf(outline)}"` : path,
    )
    .replaceAll(/(<(?:text|use)[^>]*) transform="translate\((\S+) ([^)]+)\)"/g, '$1 x="$2" y="$3"')
    .replaceAll('translate(0 0) ', '')
    .replaceAll('>\n<', '><')
    .replaceAll(/ font-weight="4\d\d"/g, '')
  return `<defs>${definitions}</defs>${body}`.replaceAll(/(?<= d=")[^"]*/g, compactOutline)
}

const STYLE_ATTRIBUTE = / (fill|stroke[\w-]*|font-\w+|text-anchor|paint-order)="([^"]*)"/g

/** Replaces style attributes with classes. `classes` maps each declaration, such as `fill:none`, to its class name. */
function extractClasses(elements: string): { body: string; classes: ReadonlyMap<string, string> } {
  const classes = new Map<string, string>()
  const body = elements.replaceAll(/<(?:path|use|text) [^>]*/g, (tag) => {
    const names = [...tag.matchAll(STYLE_ATTRIBUTE)].map(([, property, value]) => {
      const declaration = `${property}:${value}${property === 'font-size' ? 'px' : ''}`
      const i = classes.size
      const name =
        classes.get(declaration) ?? `${String.fromCharCode(97 + (i % 26))}${Math.floor(i / 26) || ''}`
      classes.set(declaration, name)
      return name
    })
    const plain = tag.replaceAll(STYLE_ATTRIBUTE, '')
    return names.length === 0 ? tag : plain.replace(/^<\w+/, `$& class="${names.join(' ')}"`)
  })
  return { body, classes }
}

function darkThemeCss(
  marks: readonly Mark[],
  classes: ReadonlyMap<string, string>,
  { light, dark }: ThemePalettes,
): string {
  const rule = (property: string, token: ColorToken | null): string => {
    const name = token && classes.get(`${property}:${light(token)}`)
    return name ? `.${name}{${property}:${dark(token)}}` : ''
  }
  const rules = marks.flatMap((mark) => [
    rule('fill', mark.fill),
    rule('stroke', mark.kind === 'shape' ? mark.stroke : mark.halo),
  ])
  return `@media(prefers-color-scheme:dark){rect{fill:${dark('bg0')}}${[...new Set(rules)].sort().join('')}}`
}

/** In a tall box, the view box is centered and the area above and below it stays visible, so the narrow layout can use it. */
function narrowLayoutCss(): string {
  const { width, height } = NARROW_POSTER_SIZE
  return NARROW_ASPECT_RATIOS.map((ratio, i) => {
    const scale = Math.min(POSTER_SIZE.width / width, POSTER_SIZE.width / ratio / height)
    const [x, y] = [(POSTER_SIZE.width - scale * width) / 2, (POSTER_SIZE.height - scale * height) / 2]
    const swap = i === 0 ? '#w{display:none}#n{display:inline}' : ''
    return `@media(max-aspect-ratio:${Math.round(ratio * 100)}/100){${swap}#n{transform:translate(${Math.round(x)}px,${Math.round(y)}px)scale(${scale.toFixed(2)})}}`
  }).join('')
}
