import type { Token } from 'marked'

import type { Prose, Span } from './page.ts'

type Look = Pick<Span, 'strong' | 'href'>

/** A paragraph's pieces. Raw HTML stays text, and a picture is its description: nothing is loaded for a story. */
export function readProse(tokens: readonly Token[]): Prose {
  return merged(spansOf(tokens, { strong: false, href: null })).flatMap(placesOf)
}

function spansOf(tokens: readonly Token[], look: Look): readonly Span[] {
  return tokens.flatMap((token): readonly Span[] => {
    switch (token.type) {
      case 'checkbox':
        return []
      case 'strong':
        return spansOf(token.tokens ?? [], { ...look, strong: true })
      case 'link':
        return spansOf(token.tokens ?? [], { ...look, href: String(token['href']) })
      case 'codespan':
        return [{ kind: 'code', text: decoded(String(token['text'])), ...look }]
      case 'escape':
        return [{ kind: 'text', text: String(token['text']), ...look }]
      case 'br':
        return [{ kind: 'text', text: ' ', ...look }]
      case 'html':
        return token.raw.startsWith('<!--') ? [] : [{ kind: 'text', text: token.raw, ...look }]
      case 'text':
      case 'em':
      case 'del':
        if (token.tokens !== undefined) return spansOf(token.tokens, look)
        return [{ kind: 'text', text: oneLine(decoded(String(token['text']))), ...look }]
      default:
        return [{ kind: 'text', text: oneLine(token.raw), ...look }]
    }
  })
}

/** Chinese has no blank where a line of the source ends. */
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

function decoded(text: string): string {
  return text.replaceAll(/&(#?\w+);/g, (whole, name: string) => ENTITIES[name] ?? whole)
}

function merged(spans: readonly Span[]): readonly Span[] {
  const out: Span[] = []
  for (const span of spans) {
    const last = out.at(-1)
    const joins =
      last?.kind === 'text' && span.kind === 'text' && last.strong === span.strong && last.href === span.href
    if (joins) out[out.length - 1] = { ...last, text: last.text + span.text }
    else out.push(span)
  }
  return out
}

function placesOf(span: Span): readonly Span[] {
  if (span.kind !== 'text') return [span]
  return span.text
    .split(/(\{[^{}]*\})/)
    .filter((text) => text !== '')
    .map((text) =>
      text.startsWith('{') && text.endsWith('}')
        ? { ...span, kind: 'place', text: text.slice(1, -1).trim() }
        : { ...span, text },
    )
}
