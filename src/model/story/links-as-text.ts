import type { Block, Page, Prose } from './page.ts'

/** A stranger's page leads nowhere: each link is its words, with its address behind them. */
export function linksAsText(page: Page): Page {
  return { ...page, next: [], blocks: page.blocks.map(blockAsText) }
}

function blockAsText(block: Block): Block {
  switch (block.kind) {
    case 'say':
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

function asText(prose: Prose): Prose {
  return prose.flatMap((span, i): Prose => {
    const words = { ...span, href: null }
    const ends = span.href !== null && prose[i + 1]?.href !== span.href && span.text !== span.href
    return ends ? [words, { ...words, kind: 'text', text: ` (${span.href})` }] : [words]
  })
}
