/**
 * The static image and caption inside an embed snippet. They appear in feeds, search results, print and browsers
 * without scripts, and prevent a layout shift.
 */

export interface EmbedPoster {
  /** URL of the image, possibly a data URL. */
  readonly src: string
  readonly width: number
  readonly height: number
  /** Alternative text that describes the image. */
  readonly alt: string
  /** Caption shown below the image. */
  readonly sentence: string
}

export function svgToDataUrl(svg: string): string {
  const short = svg.replaceAll("'", '&apos;').replaceAll('"', "'").replaceAll('\n', '')
  return `data:image/svg+xml,${short.replace(/[%#<>&{}]|[^ -~]+/g, encodeURIComponent)}`
}

/** Returns the `<img>` and `<p>` lines of a snippet. With `jsx`, the style attribute is written as an object. */
export function formatPosterHtmlLines(
  { src, width, height, alt, sentence }: EmbedPoster,
  jsx = false,
): readonly string[] {
  const style = jsx ? "{{ maxWidth: '100%', height: 'auto' }}" : '"max-width:100%;height:auto"'
  return [
    `<img width="${width}" height="${height}" style=${style} alt="${escapeAttribute(alt)}" src="${escapeAttribute(src)}" />`,
    `<p>${escapeText(sentence).replace(/[{}]/g, (brace) => `&#${brace.charCodeAt(0)};`)}</p>`,
  ]
}

/** Returns the HTML that an author pastes to embed a cluster. `script` is the URL of `etcd-scope.js`. */
export function formatEmbedElementHtml(
  script: string,
  attributes: Iterable<readonly [string, string]>,
  picture: EmbedPoster,
): string {
  const formatted = [...attributes].map(([key, value]) => `${key}="${escapeAttribute(value)}"`)
  return [
    `<script src="${escapeAttribute(script)}" defer></script>`,
    `<etcd-scope ${formatted.join(' ')}>`,
    ...formatPosterHtmlLines(picture).map((line) => `  ${line}`),
    '</etcd-scope>',
  ].join('\n')
}

export function escapeAttribute(value: string): string {
  return escapeText(value).replaceAll('"', '&quot;')
}

/** Escapes text for HTML. Leaves an ampersand that cannot start an entity as it is, so that URLs stay readable. */
function escapeText(text: string): string {
  return text.replace(/&(?=#|\w+;)/g, '&amp;').replaceAll('<', '&lt;')
}
