import { frameAddress, leastHeight } from '../../../embed/element/frame-address.ts'
import { elementSnippet, pictureLines, quoted, type StillPicture } from '../../../embed/element/snippet.ts'
import { FIXED_WIDTH, partsOf, ratioOf, type EmbedWishes } from './embed-wishes.ts'

export const CODE_KINDS = ['html', 'element', 'mdx', 'markdown'] as const
export type CodeKind = (typeof CODE_KINDS)[number]

/** What an author's page says of the picture. */
export interface Embedded {
  /** Address of this page without its hash. */
  readonly site: string
  readonly wishes: EmbedWishes
  readonly attributes: ReadonlyMap<string, string>
  /** What a screen reader calls the frame. */
  readonly title: string
  readonly picture: StillPicture
  /** For Markdown, which takes no picture in its text: the one that the build has drawn, or the file that *Still picture* saves. */
  readonly file: string
  /** Where a click on it leads. */
  readonly link: string
}

/** On another origin it is safe, and lets the browser keep the files. */
const SANDBOX = 'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox'

/** What is pasted into a page of that kind. */
export const CODE: Readonly<Record<CodeKind, (embedded: Embedded) => string>> = {
  html: (embedded) => {
    const { fixed, ratio } = embedded.wishes
    const least = leastHeight(partsOf(embedded.wishes))
    const width = fixed ? `width:${FIXED_WIDTH}px; max-width:100%` : 'width:100%'
    return [
      `<iframe title="${quoted(embedded.title)}"`,
      `  src="${quoted(frameOf(embedded))}"`,
      `  style="${width}; aspect-ratio:${ratio}; min-height:${least}px; border:0"`,
      `  sandbox="${SANDBOX}" loading="lazy"></iframe>`,
      ...withoutScripts(pictureLines(embedded.picture)),
    ].join('\n')
  },
  element: ({ site, wishes, attributes, title, picture }) => {
    const style = wishes.fixed ? [['style', `width:${FIXED_WIDTH}px`] as const] : []
    return elementSnippet(
      new URL('./etcd-scope.js', site).href,
      [...attributes, ['title', title], ...style],
      picture,
    )
  },
  mdx: (embedded) => {
    const { fixed, ratio } = embedded.wishes
    const width = fixed ? `width: ${FIXED_WIDTH}, maxWidth: '100%'` : "width: '100%'"
    const least = leastHeight(partsOf(embedded.wishes))
    return [
      '<iframe',
      `  title="${quoted(embedded.title)}"`,
      `  src="${quoted(frameOf(embedded))}"`,
      `  style={{ ${width}, aspectRatio: '${ratio}', minHeight: ${least}, border: 0 }}`,
      `  sandbox="${SANDBOX}"`,
      '  loading="lazy"',
      '/>',
      ...withoutScripts(pictureLines(embedded.picture, true)),
    ].join('\n')
  },
  markdown: ({ picture, file, link }) =>
    `[![${marked(picture.alt)}](${file})](${link.replace(/[()]/g, encodeURIComponent)})\n\n${marked(picture.sentence)}`,
}

function withoutScripts(lines: readonly string[]): readonly string[] {
  return ['<noscript>', ...lines.map((line) => `  ${line}`), '</noscript>']
}

function marked(text: string): string {
  return text.replace(/[[\]\\<*_]/g, '\\$&')
}

/** The frame's own address. Nobody tells it the colours of the page around, so it asks the browser. */
function frameOf({ site, attributes }: Embedded): string {
  return frameAddress(site, {
    attribute: (name) => attributes.get(name) ?? null,
    theme: attributes.get('theme') ?? 'auto',
    lang: attributes.get('lang') ?? null,
    allow: '',
  })
}

/** How tall the frame is in a column of this width. */
export function heightAt(width: number, wishes: EmbedWishes): number {
  return Math.max(leastHeight(partsOf(wishes)), Math.round(width / ratioOf(wishes)))
}
