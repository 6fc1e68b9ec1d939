/** What authors paste. Each snippet holds a still picture: for feeds, search, print and readers without scripts, and so that no text jumps. */

export interface StillPicture {
  /** An address, or the picture itself as one. */
  readonly src: string
  readonly width: number
  readonly height: number
  /** What it shows, for whoever does not see it. */
  readonly alt: string
  /** What is said under it. */
  readonly sentence: string
}

const WIDTH = 720
/** Of a frame so wide, under its picture: the words and the way on. */
const WORDS_HIGH = 102

/** Of the picture of a frame whose width is `ratio` times its height. */
export function pictureSize(ratio: number): { readonly width: number; readonly height: number } {
  return { width: WIDTH, height: Math.round(WIDTH / ratio) - WORDS_HIGH }
}

export function svgAddress(svg: string): string {
  const short = svg.replaceAll("'", '&apos;').replaceAll('"', "'").replaceAll('\n', '')
  return `data:image/svg+xml,${short.replace(/[%#<>&{}]|[^ -~]+/g, encodeURIComponent)}`
}

/** Two lines. `jsx`: a style is no text there, and braces are code. */
export function pictureLines(
  { src, width, height, alt, sentence }: StillPicture,
  jsx = false,
): readonly string[] {
  const style = jsx ? "{{ maxWidth: '100%', height: 'auto' }}" : '"max-width:100%;height:auto"'
  return [
    `<img width="${width}" height="${height}" style=${style} alt="${quoted(alt)}" src="${quoted(src)}" />`,
    `<p>${escaped(sentence).replace(/[{}]/g, (brace) => `&#${brace.charCodeAt(0)};`)}</p>`,
  ]
}

/** `script`: the address of `etcd-scope.js`. */
export function elementSnippet(
  script: string,
  attributes: Iterable<readonly [string, string]>,
  picture: StillPicture,
): string {
  const said = [...attributes].map(([key, value]) => `${key}="${quoted(value)}"`)
  return [
    `<script src="${quoted(script)}" defer></script>`,
    `<etcd-scope ${said.join(' ')}>`,
    ...pictureLines(picture).map((line) => `  ${line}`),
    '</etcd-scope>',
  ].join('\n')
}

export function quoted(value: string): string {
  return escaped(value).replaceAll('"', '&quot;')
}

/** An ampersand in front of a name and `=` means itself in HTML, and addresses stay readable. */
function escaped(text: string): string {
  return text.replace(/&(?=#|\w+;)/g, '&amp;').replaceAll('<', '&lt;')
}
