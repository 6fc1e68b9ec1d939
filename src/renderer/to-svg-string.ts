import type { Mark, ColorToken } from './graphics/mark.ts'
import type { StageSize } from './layout/layout-constraints.ts'

/** Resolves a color token to the CSS color written into the file, such as `#3a6ea5`. */
export type ColorResolver = (token: ColorToken) => string

export interface SvgOptions {
  /** CSS rules to embed in the SVG document. */
  readonly css?: string
  /** Whether to omit mark ids and invisible marks, and round to a tenth of a pixel, which halves the file. */
  readonly minify?: boolean
  /** Accessible title and description of the image. */
  readonly metadata?: { readonly title: string; readonly desc: string }
}

/** Labels are placed by Inter's widths. Arial's are close, whereas a system's own font may be much wider. */
const FONT = "'Inter V', Inter, Arial, 'Noto Sans CJK SC', sans-serif"
const MONO_FONTS = "'JBM V', 'JetBrains Mono', ui-monospace, monospace"

/** Serializes marks to a standalone SVG document, in paint order. */
export function marksToSvg(
  marks: readonly Mark[],
  size: StageSize,
  paint: ColorResolver,
  { css = '', minify = false, metadata }: SvgOptions = {},
): string {
  return [
    openSvgTag(size),
    ...Object.entries(metadata ?? {}).map(([tag, text]) => `<${tag}>${escapeXml(text)}</${tag}>`),
    ...(css === '' ? [] : [`<style>${css}</style>`]),
    `<rect width="100%" height="100%" fill="${paint('bg0')}"/>`,
    marksToSvgElements(marks, paint, minify),
    '</svg>',
  ].join('\n')
}

/** Returns the start tag of a standalone SVG document, with any further `attributes` such as `role="img"`. */
export function openSvgTag({ width, height }: StageSize, ...attributes: readonly string[]): string {
  const size = `width="${width}" height="${height}" viewBox="0 0 ${width} ${height}"`
  return `<svg xmlns="http://www.w3.org/2000/svg" ${[size, ...attributes].join(' ')} font-family="${FONT}" text-rendering="geometricPrecision">`
}

/** Serializes marks to SVG elements, one per line. They inherit their font from the document. */
export function marksToSvgElements(marks: readonly Mark[], paint: ColorResolver, minify: boolean): string {
  return (minify ? marks.filter(isVisible).map(minifyMark) : marks)
    .map((mark) => element(mark, paint))
    .join('\n')
}

function isVisible(mark: Mark): boolean {
  if (mark.opacity < 0.01) return false
  return mark.kind === 'text' ? mark.text !== '' : mark.d !== '' && (mark.fill ?? mark.stroke) !== null
}

function minifyMark(mark: Mark): Mark {
  const moved = { id: '', x: round(mark.x, 1), y: round(mark.y, 1), opacity: round(mark.opacity) }
  return mark.kind === 'text'
    ? { ...mark, ...moved, size: round(mark.size, 1) }
    : {
        ...mark,
        ...moved,
        d: mark.d.replaceAll(/(?<!\d)\d+\.\d{2,}/g, (digits) => String(round(Number(digits), 1))),
      }
}

/** Writes the attributes that marks tend to share first, which compresses better, and omits default values. */
function element(mark: Mark, paint: ColorResolver): string {
  const turned = mark.rotate === 0 ? '' : ` rotate(${round(mark.rotate)})`
  const scaled = mark.scale === 1 ? '' : ` scale(${round(mark.scale, 4)})`
  const transform = `translate(${round(mark.x)} ${round(mark.y)})${turned}${scaled}`
  const id = mark.id === '' ? [] : [`id="${escapeXml(mark.id)}"`]
  const placed = [
    ...(mark.opacity === 1 ? [] : [`opacity="${round(mark.opacity, 3)}"`]),
    ...(transform === 'translate(0 0)' ? [] : [`transform="${transform}"`]),
  ]
  if (mark.kind === 'shape') {
    const drawn = [
      ...id,
      `fill="${mark.fill === null ? 'none' : paint(mark.fill)}"`,
      ...(mark.stroke === null ? [] : [`stroke="${paint(mark.stroke)}"`]),
      ...(mark.stroke === null || mark.width === 1 ? [] : [`stroke-width="${round(mark.width)}"`]),
      ...(mark.dash.length === 0
        ? []
        : [`stroke-dasharray="${mark.dash.map((one) => round(one)).join(' ')}"`]),
      ...(mark.round ? ['stroke-linecap="round" stroke-linejoin="round"'] : []),
      `d="${mark.d}"`,
      ...placed,
    ].join(' ')
    return `<path ${drawn}/>`
  }
  const written = [
    ...id,
    ...(mark.mono ? [`font-family="${MONO_FONTS}"`] : []),
    ...(mark.anchor === 'start' ? [] : [`text-anchor="${mark.anchor}"`]),
    `fill="${paint(mark.fill)}" font-size="${round(mark.size)}" font-weight="${mark.weight}"`,
    ...(mark.halo === null
      ? []
      : [`stroke="${paint(mark.halo)}" stroke-width="5" stroke-linejoin="round" paint-order="stroke"`]),
    ...placed,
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
