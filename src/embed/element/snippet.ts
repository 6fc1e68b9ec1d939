/** The code that embeds a figure. The gallery, the Embed dialog and `etcdscope link` all get it from here. */
import { EMBED_HEIGHT } from './frame-url.ts'

/** The forms of a snippet, with their display names. */
export const SNIPPET_FORMATS = { html: 'HTML', hugo: 'Hugo', mdx: 'MDX' } as const
export type SnippetFormat = keyof typeof SNIPPET_FORMATS
export const SNIPPET_FORMAT_IDS = Object.keys(SNIPPET_FORMATS) as readonly SnippetFormat[]

/** An attribute of `<etcd-scope>`. A boolean attribute, such as `playground`, has the empty string as its value. */
export type EmbedAttribute = readonly [name: string, value: string]

export interface EmbedSnippet {
  /** URL of the folder that contains `etcd-scope.js`, with a trailing slash. Only HTML needs it. */
  readonly site: string
  readonly attributes: Iterable<EmbedAttribute>
  /** The poster of a figure that the site has none for, such as a moment of the author's own run. */
  readonly poster?: EmbedPoster | null
}

/** The image and caption that an element shows until it is started. */
export interface EmbedPoster {
  /** URL of the image, possibly a data URL. */
  readonly src: string
  readonly width: number
  readonly height: number
  /** Alternative text that describes the image. */
  readonly alt: string
  /** Caption shown below the image. */
  readonly caption: string
}

export function svgToDataUrl(svg: string): string {
  const short = svg.replaceAll("'", '&apos;').replaceAll('"', "'").replaceAll('\n', '')
  return `data:image/svg+xml,${short.replace(/[%#<>&{}]|[^ -~]+/g, encodeURIComponent)}`
}

/** Returns the attributes of a playground, leaving out the default view. */
export function playgroundAttributes(view: string): readonly EmbedAttribute[] {
  return [['playground', ''], ...(view === 'cluster' ? [] : [['view', view] as const])]
}

/** The element's own box. As an inline style, it reserves the space before the script has loaded. */
const BOX_STYLE = {
  html: `"display:block;height:${EMBED_HEIGHT}px;margin:1.5em 0"`,
  mdx: `{{ display: 'block', height: ${EMBED_HEIGHT}, margin: '1.5em 0' }}`,
}

/** Returns the code that an author pastes. In Hugo the shortcode loads the script, and in MDX the site's config does. */
export function formatSnippet(
  format: SnippetFormat,
  { site, attributes, poster = null }: EmbedSnippet,
): string {
  const children = poster === null ? '' : formatPoster(poster, format === 'mdx')
  if (format === 'hugo') {
    // Hugo cannot mix named and bare parameters, and the shortcode escapes the values itself.
    const params = [...attributes].map(
      ([name, value]) => `${name}=${value === '' ? 'true' : JSON.stringify(value)}`,
    )
    return `{{< etcdscope ${params.join(' ')} ${children === '' ? '/>}}' : `>}}${children}{{< /etcdscope >}}`}`
  }
  const written = [...attributes].map(([name, value]) =>
    value === '' ? name : `${name}="${escapeAttribute(value)}"`,
  )
  const element = `<etcd-scope ${written.join(' ')} style=${BOX_STYLE[format]}>${children}</etcd-scope>`
  return format === 'mdx'
    ? element
    : `<script src="${escapeAttribute(site)}etcd-scope.js" defer></script>\n${element}`
}

function formatPoster({ src, alt, caption }: EmbedPoster, isJsx: boolean): string {
  const style = isJsx ? "{{ maxWidth: '100%' }}" : '"max-width:100%"'
  const escapedCaption = escapeBraces(escapeText(caption))
  return `\n  <p>${escapedCaption}</p>\n  <img alt="${escapeBraces(escapeAttribute(alt))}" style=${style} src="${escapeAttribute(src)}" />\n`
}

/** Escapes braces, which would start an expression in MDX and a shortcode in Hugo. */
function escapeBraces(html: string): string {
  return html.replace(/[{}]/g, (brace) => `&#${brace.charCodeAt(0)};`)
}

function escapeAttribute(value: string): string {
  return escapeText(value).replaceAll('"', '&quot;')
}

/** Escapes text for HTML. Leaves an ampersand that cannot start an entity as it is, so that URLs stay readable. */
function escapeText(text: string): string {
  return text.replace(/&(?=#|\w+;)/g, '&amp;').replaceAll('<', '&lt;')
}
