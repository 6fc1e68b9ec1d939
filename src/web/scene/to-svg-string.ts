import type { Mark, ColorToken } from './mark.ts'
import type { StageSize } from './layout-constraints.ts'

/** Resolves a color token to the CSS color written into the file, such as `#3a6ea5`. */
export type ColorResolver = (token: ColorToken) => string

export interface SvgOptions {
  /** CSS rules to embed in the SVG document. */
  readonly css?: string
  /** Whether to omit mark ids, which makes the file about a third smaller. */
  readonly minify?: boolean
  /** Accessible title and description of the image. */
  readonly metadata?: { readonly title: string; readonly desc: string }
}

const FONT = "'Inter V', Inter, 'Noto Sans CJK SC', system-ui, sans-serif"
const MONO = "'JBM V', 'JetBrains Mono', ui-monospace, monospace"

/** Serializes marks to a standalone SVG document, in paint order. */
export function marksToSvg(
  marks: readonly Mark[],
  size: StageSize,
  paint: ColorResolver,
  { css = '', minify = false, metadata }: SvgOptions = {},
): string {
  const shown = minify ? marks.map((mark) => ({ ...mark, id: '' })) : marks
  const body = shown.map((mark) => element(mark, paint))
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${size.width}" height="${size.height}" viewBox="0 0 ${size.width} ${size.height}" font-family="${FONT}">`,
    ...Object.entries(metadata ?? {}).map(([tag, text]) => `<${tag}>${escapeXml(text)}</${tag}>`),
    ...(css === '' ? [] : [`<style>${css}</style>`]),
    `<rect width="100%" height="100%" fill="${paint('bg0')}"/>`,
    ...body,
    '</svg>',
  ].join('\n')
}

function element(mark: Mark, paint: ColorResolver): string {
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
    return `<path ${drawn}/>`
  }
  const written = [
    ...common,
    `text-anchor="${mark.anchor}" fill="${paint(mark.fill)}" font-size="${round(mark.size)}" font-weight="${mark.weight}"`,
    ...(mark.mono ? [`font-family="${MONO}"`] : []),
    ...(mark.halo === null
      ? []
      : [`stroke="${paint(mark.halo)}" stroke-width="5" stroke-linejoin="round" paint-order="stroke"`]),
  ].join(' ')
  return `<text ${written}>${escapeXml(mark.text)}</text>`
}

function round(value: number, digits = 2): number {
  return Math.round(value * 10 ** digits) / 10 ** digits
}

/** Escapes text for use in SVG or HTML content and double-quoted attributes. */
export function escapeXml(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
}
