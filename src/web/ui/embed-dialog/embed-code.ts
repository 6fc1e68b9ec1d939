import { buildEmbedIframeUrl, minEmbedHeight } from '../../../embed/element/frame-url.ts'
import {
  formatEmbedElementHtml,
  formatPosterHtmlLines,
  escapeAttribute,
  type EmbedPoster,
} from '../../../embed/element/snippet.ts'
import { FIXED_EMBED_WIDTH, formatEmbedParts, embedAspectRatio, type EmbedOptions } from './embed-options.ts'

export const EMBED_CODE_FORMATS = ['html', 'element', 'mdx', 'markdown'] as const
export type EmbedCodeFormat = (typeof EMBED_CODE_FORMATS)[number]

/** Everything needed to generate embed code. */
export interface EmbedSpec {
  /** URL of this page without its hash. */
  readonly site: string
  readonly options: EmbedOptions
  readonly attributes: ReadonlyMap<string, string>
  /** Accessible name of the iframe. */
  readonly title: string
  readonly picture: EmbedPoster
  /**
   * Image file for Markdown, which cannot inline one: the prebuilt poster, or the name of the file that the user saves.
   */
  readonly file: string
  /** URL that a click on the image opens. */
  readonly link: string
}

/**
 * Iframe sandbox flags. `allow-same-origin` is safe when the embed is on another origin, and lets the browser cache its
 * files.
 */
const SANDBOX = 'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox'

/** Generators of the embed code for each output format. */
export const EMBED_CODE_GENERATORS: Readonly<Record<EmbedCodeFormat, (spec: EmbedSpec) => string>> = {
  html: (spec) => {
    const { fixed, ratio } = spec.options
    const minHeight = minEmbedHeight(formatEmbedParts(spec.options))
    const width = fixed ? `width:${FIXED_EMBED_WIDTH}px; max-width:100%` : 'width:100%'
    return [
      `<iframe title="${escapeAttribute(spec.title)}"`,
      `  src="${escapeAttribute(iframeUrl(spec))}"`,
      `  style="${width}; aspect-ratio:${ratio}; min-height:${minHeight}px; border:0"`,
      `  sandbox="${SANDBOX}" loading="lazy"></iframe>`,
      ...withoutScripts(formatPosterHtmlLines(spec.picture)),
    ].join('\n')
  },
  element: ({ site, options, attributes, title, picture }) => {
    const style = options.fixed ? [['style', `width:${FIXED_EMBED_WIDTH}px`] as const] : []
    return formatEmbedElementHtml(
      new URL('./etcd-scope.js', site).href,
      [...attributes, ['title', title], ...style],
      picture,
    )
  },
  mdx: (spec) => {
    const { fixed, ratio } = spec.options
    const width = fixed ? `width: ${FIXED_EMBED_WIDTH}, maxWidth: '100%'` : "width: '100%'"
    const minHeight = minEmbedHeight(formatEmbedParts(spec.options))
    return [
      '<iframe',
      `  title="${escapeAttribute(spec.title)}"`,
      `  src="${escapeAttribute(iframeUrl(spec))}"`,
      `  style={{ ${width}, aspectRatio: '${ratio}', minHeight: ${minHeight}, border: 0 }}`,
      `  sandbox="${SANDBOX}"`,
      '  loading="lazy"',
      '/>',
      ...withoutScripts(formatPosterHtmlLines(spec.picture, true)),
    ].join('\n')
  },
  markdown: ({ picture, file, link }) =>
    `[![${escapeMarkdown(picture.alt)}](${file})](${link.replace(/[()]/g, encodeURIComponent)})\n\n${escapeMarkdown(picture.sentence)}`,
}

function withoutScripts(lines: readonly string[]): readonly string[] {
  return ['<noscript>', ...lines.map((line) => `  ${line}`), '</noscript>']
}

function escapeMarkdown(text: string): string {
  return text.replace(/[[\]\\<*_]/g, '\\$&')
}

/** Returns the iframe's URL. An iframe cannot see the host page's theme, so it defaults to the browser's preference. */
function iframeUrl({ site, attributes }: EmbedSpec): string {
  return buildEmbedIframeUrl(site, {
    attribute: (name) => attributes.get(name) ?? null,
    theme: attributes.get('theme') ?? 'auto',
    lang: attributes.get('lang') ?? null,
    allow: '',
  })
}

/** Returns the embed's height in pixels in a column of the given width. */
export function embedHeightForWidth(width: number, options: EmbedOptions): number {
  return Math.max(minEmbedHeight(formatEmbedParts(options)), Math.round(width / embedAspectRatio(options)))
}
