import type { Mark, ColourToken } from './mark.ts'
import type { StageSize } from './free-space.ts'

/** How a token is written into the file: `#3a6ea5`. */
export type PaintOf = (token: ColourToken) => string

export interface SvgFile {
  /** Style rules for the whole file. */
  readonly css?: string
  /** Nobody takes it apart: without names and labels of its marks it is a third smaller. */
  readonly bare?: boolean
  /** What it shows, and what is said of it. */
  readonly words?: { readonly title: string; readonly desc: string }
}

const FONT = "'Inter V', Inter, 'Noto Sans CJK SC', system-ui, sans-serif"
const MONO = "'JBM V', 'JetBrains Mono', ui-monospace, monospace"

/** The whole scene as one SVG document: every mark that the screen holds, in painting order. */
export function toSvgString(
  marks: readonly Mark[],
  size: StageSize,
  paint: PaintOf,
  { css = '', bare = false, words }: SvgFile = {},
): string {
  const shown = bare ? marks.map((mark) => ({ ...mark, id: '', label: '' })) : marks
  const body = [...shown].sort((a, b) => a.z - b.z).map((mark) => element(mark, paint))
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${size.width}" height="${size.height}" viewBox="0 0 ${size.width} ${size.height}" font-family="${FONT}">`,
    ...Object.entries(words ?? {}).map(([tag, text]) => `<${tag}>${escaped(text)}</${tag}>`),
    ...(css === '' ? [] : [`<style>${css}</style>`]),
    `<rect width="100%" height="100%" fill="${paint('bg0')}"/>`,
    ...body,
    '</svg>',
  ].join('\n')
}

function element(mark: Mark, paint: PaintOf): string {
  const turned = mark.rotate === 0 ? '' : ` rotate(${round(mark.rotate)})`
  const scaled = mark.scale === 1 ? '' : ` scale(${round(mark.scale, 4)})`
  const common = [
    ...(mark.id === '' ? [] : [`id="${mark.id}"`]),
    `transform="translate(${round(mark.x)} ${round(mark.y)})${turned}${scaled}"`,
    ...(mark.opacity === 1 ? [] : [`opacity="${round(mark.opacity, 3)}"`]),
  ]
  if (mark.kind === 'shape') {
    const drawn = [
      ...common,
      `d="${mark.d}"`,
      `fill="${mark.fill === null ? 'none' : paint(mark.fill)}"`,
      ...(mark.stroke === null ? [] : [`stroke="${paint(mark.stroke)}" stroke-width="${mark.width}"`]),
      ...(mark.dash.length === 0 ? [] : [`stroke-dasharray="${mark.dash.join(' ')}"`]),
      ...(mark.round ? ['stroke-linecap="round"'] : []),
    ].join(' ')
    return mark.label === ''
      ? `<path ${drawn}/>`
      : `<path ${drawn}><title>${escaped(mark.label)}</title></path>`
  }
  const written = [
    ...common,
    `text-anchor="${mark.anchor}" fill="${paint(mark.fill)}" font-size="${round(mark.size)}" font-weight="${mark.weight}"`,
    mark.mono ? `font-family="${MONO}"` : `style="font-feature-settings:'tnum'"`,
    ...(mark.halo === null
      ? []
      : [`stroke="${paint(mark.halo)}" stroke-width="5" stroke-linejoin="round" paint-order="stroke"`]),
  ].join(' ')
  return `<text ${written}>${escaped(mark.text)}</text>`
}

function round(value: number, digits = 2): number {
  return Math.round(value * 10 ** digits) / 10 ** digits
}

/** Words as they may stand in SVG or HTML. */
export function escaped(words: string): string {
  return words
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
}
