import { proseParts } from '../../i18n/prose-parts.ts'
import { useT } from '../../i18n/use-t.ts'
import type { Block, Prose } from '../../../model/story/page.ts'
import { linkedPage, sourceOf } from '../../../model/story/source.ts'
import { Parts } from '../kit/Parts.tsx'

/** Headings, paragraphs and commands of one of our pages that has no run. */
export function Written({ blocks }: { readonly blocks: readonly Block[] }) {
  return blocks.map((block) => {
    if (block.kind === 'code') return <pre key={block.line}>{block.text}</pre>
    if (block.kind !== 'say' && block.kind !== 'heading') return null
    const Tag = block.kind === 'say' ? 'p' : 'h3'
    return (
      <Tag key={block.line}>
        <LinkedProse prose={block.prose} />
      </Tag>
    )
  })
}

export function LinkedProse({ prose }: { readonly prose: Prose }) {
  const { lang } = useT()
  return proseParts(prose, {}, lang).map((part, i) => {
    const words = <Parts key={i} parts={[part]} />
    const name = linkedPage(part.href ?? '')
    return name === null ? (
      words
    ) : (
      <a key={i} href={addressOf(name)}>
        {words}
      </a>
    )
  })
}

/** The page follows its address. */
function addressOf(name: string): string {
  const { kind, id } = sourceOf(name)
  return `#${kind}=${id}`
}
