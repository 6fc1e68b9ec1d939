import type { Token } from 'marked'

import type { StoryProse, ProseSpan } from './page.ts'

type SpanStyle = Pick<ProseSpan, 'strong' | 'href'>

/** Converts a paragraph's inline tokens to spans. Raw HTML and images become text, so a story never loads anything. */
export function parseProse(tokens: readonly Token[]): StoryProse {
  return mergeSpans(spansOf(tokens, { strong: false, href: null })).flatMap(splitPlaceholders)
}

function spansOf(tokens: readonly Token[], style: SpanStyle): readonly ProseSpan[] {
  return tokens.flatMap((token): readonly ProseSpan[] => {
    switch (token.type) {
      case 'checkbox':
        return []
      case 'strong':
        return spansOf(token.tokens ?? [], { ...style, strong: true })
      case 'link':
        return spansOf(token.tokens ?? [], { ...style, href: String(token['href']) })
      case 'codespan':
        return [{ kind: 'code', text: decodeEntities(String(token['text'])), ...style }]
      case 'escape':
        return [{ kind: 'text', text: String(token['text']), ...style }]
      case 'br':
        return [{ kind: 'text', text: ' ', ...style }]
      case 'html':
        return token.raw.startsWith('<!--') ? [] : [{ kind: 'text', text: token.raw, ...style }]
      case 'text':
      case 'em':
      case 'del':
        if (token.tokens !== undefined) return spansOf(token.tokens, style)
        return [{ kind: 'text', text: oneLine(decodeEntities(String(token['text']))), ...style }]
      default:
        return [{ kind: 'text', text: oneLine(token.raw), ...style }]
    }
  })
}

/** Joins wrapped lines with a space, except between Chinese characters. */
function oneLine(text: string): string {
  return text
    .replaceAll(/(?<=[\u3000-\u9fff\uff00-\uffef])\s*\n\s*(?=[\u3000-\u9fff])/g, '')
    .replaceAll(/\s*\n\s*/g, ' ')
}

const ENTITIES: Readonly<Record<string, string>> = {
  amp: '&',
  lt: '<',
  gt: '>',
  quot: '"',
  nbsp: '\u00a0',
  '#39': "'",
}

function decodeEntities(text: string): string {
  return text.replaceAll(/&(#?\w+);/g, (whole, name: string) => ENTITIES[name] ?? whole)
}

function mergeSpans(spans: readonly ProseSpan[]): readonly ProseSpan[] {
  const out: ProseSpan[] = []
  for (const span of spans) {
    const last = out.at(-1)
    const joins =
      last?.kind === 'text' && span.kind === 'text' && last.strong === span.strong && last.href === span.href
    if (joins) out[out.length - 1] = { ...last, text: last.text + span.text }
    else out.push(span)
  }
  return out
}

function splitPlaceholders(span: ProseSpan): readonly ProseSpan[] {
  if (span.kind !== 'text') return [span]
  return span.text
    .split(/(\{[^{}]*\})/)
    .filter((text) => text !== '')
    .map((text) =>
      text.startsWith('{') && text.endsWith('}')
        ? { ...span, kind: 'placeholder', text: text.slice(1, -1).trim() }
        : { ...span, text },
    )
}
