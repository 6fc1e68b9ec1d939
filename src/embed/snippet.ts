/** The code that embeds a figure. The gallery and *Copy embed code* both get it from here. */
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
export function formatSnippet(format: SnippetFormat, { site, attributes }: EmbedSnippet): string {
  if (format === 'hugo') {
    // Hugo cannot mix named and bare parameters, and the shortcode escapes the values itself.
    const params = [...attributes].map(
      ([name, value]) => `${name}=${value === '' ? 'true' : JSON.stringify(value)}`,
    )
    return `{{< etcdscope ${params.join(' ')} />}}`
  }
  const written = [...attributes].map(([name, value]) =>
    value === '' ? name : `${name}="${escapeAttribute(value)}"`,
  )
  const element = `<etcd-scope ${written.join(' ')} style=${BOX_STYLE[format]}></etcd-scope>`
  return format === 'mdx'
    ? element
    : `<script src="${escapeAttribute(site)}etcd-scope.js" defer></script>\n${element}`
}

/** Escapes a quoted HTML attribute. Leaves an ampersand that cannot start an entity as it is, so that URLs stay readable. */
function escapeAttribute(value: string): string {
  return value
    .replace(/&(?=#|\w+;)/g, '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('"', '&quot;')
}
