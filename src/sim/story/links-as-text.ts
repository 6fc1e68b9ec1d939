import type { StoryMarkdownBlock, ParsedStoryPage, StoryProse } from '../../story/page.ts'

/** Disables the links in an untrusted page, replacing each with its text followed by its URL. */
export function storyLinksToPlainText(page: ParsedStoryPage): ParsedStoryPage {
  return { ...page, next: [], blocks: page.blocks.map(blockAsText) }
}

function blockAsText(block: StoryMarkdownBlock): StoryMarkdownBlock {
  switch (block.kind) {
    case 'paragraph':
    case 'heading':
      return { ...block, prose: asText(block.prose) }
    case 'list':
      return {
        ...block,
        items: block.items.map((item) => ({
          ...item,
          prose: asText(item.prose),
          blocks: item.blocks.map(blockAsText),
        })),
      }
    case 'quote':
      return { ...block, blocks: block.blocks.map(blockAsText) }
    case 'table':
      return { ...block, rows: block.rows.map((row) => row.map(asText)) }
    case 'lab':
    case 'code':
      return block
  }
}

function asText(prose: StoryProse): StoryProse {
  return prose.flatMap((span, i): StoryProse => {
    const plain = { ...span, href: null }
    const ends = span.href !== null && prose[i + 1]?.href !== span.href && span.text !== span.href
    return ends ? [plain, { ...plain, kind: 'text', text: ` (${span.href})` }] : [plain]
  })
}
