/** A string of markup that is inserted into templates without escaping. */
export interface SafeHtml {
  readonly html: string
}

type Interpolation = string | number | SafeHtml | readonly SafeHtml[]

/**
 * Template tag that builds HTML. Escapes interpolated strings, inserts `SafeHtml` values as they are, and concatenates
 * arrays.
 */
export function html(strings: TemplateStringsArray, ...pieces: readonly Interpolation[]): SafeHtml {
  return {
    html: strings
      .map((text, i) => text + (i < pieces.length ? renderInterpolation(pieces[i] ?? '') : ''))
      .join(''),
  }
}

function renderInterpolation(piece: Interpolation): string {
  if (typeof piece === 'string' || typeof piece === 'number') return escapeHtml(String(piece))
  return 'html' in piece ? piece.html : piece.map((one) => one.html).join('')
}

function escapeHtml(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
}
