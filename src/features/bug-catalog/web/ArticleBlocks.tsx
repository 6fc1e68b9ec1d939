import { formatStoryUrlHash } from '../../../web/session/store/share-state.ts'
import { proseToTextParts } from '../../../web/i18n/prose-parts.ts'
import { useT } from '../../../web/i18n/use-t.ts'
import type { StoryMarkdownBlock, StoryProse } from '../../../model/story/page.ts'
import { guidePageNameFromHref, pageNameToStoryRef } from '../../../model/story/source.ts'
import { RichText } from '../../../web/ui/kit/RichText.tsx'

/** Renders the headings, paragraphs and code blocks of a built-in guide page that has no simulation. */
export function GuideArticleBlocks({ blocks }: { readonly blocks: readonly StoryMarkdownBlock[] }) {
  return blocks.map((block) => {
    if (block.kind === 'code') return <pre key={block.line}>{block.text}</pre>
    if (block.kind !== 'paragraph' && block.kind !== 'heading') return null
    const Tag = block.kind === 'paragraph' ? 'p' : 'h3'
    return (
      <Tag key={block.line}>
        <LinkedProse prose={block.prose} />
      </Tag>
    )
  })
}

export function LinkedProse({ prose }: { readonly prose: StoryProse }) {
  const { lang } = useT()
  return proseToTextParts(prose, {}, lang).map((part, i) => {
    const content = <RichText key={i} parts={[part]} />
    const name = guidePageNameFromHref(part.href ?? '')
    return name === null ? (
      content
    ) : (
      <a key={i} href={guidePageHash(name)}>
        {content}
      </a>
    )
  })
}

/** Returns the URL hash that opens the named guide page. */
function guidePageHash(name: string): string {
  return `#${formatStoryUrlHash(pageNameToStoryRef(name))}`
}
