import type { Part } from '../../web/i18n/part.ts'

/** Text that is HTML already. */
export interface Html {
  readonly html: string
}

type Piece = string | number | Html | readonly Html[]

/** `html\`<p>${words}</p>\``: words are escaped, HTML is not, and a list is joined. */
export function html(strings: TemplateStringsArray, ...pieces: readonly Piece[]): Html {
  return {
    html: strings.map((text, i) => text + (i < pieces.length ? written(pieces[i] ?? '') : '')).join(''),
  }
}

function written(piece: Piece): string {
  if (typeof piece === 'string' || typeof piece === 'number') return escaped(String(piece))
  return 'html' in piece ? piece.html : piece.map((one) => one.html).join('')
}

function escaped(words: string): string {
  return words
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
}

/** A sentence: its head strong, what people type as code. */
export function sentence(parts: readonly Part[]): Html {
  return html`${parts.map((part) => {
    const text =
      part.kind === 'key' || part.kind === 'write' ? html`<code>${part.text}</code>` : html`${part.text}`
    return part.strong ? html`<b>${text}</b>` : text
  })}`
}
