import type { UrlError } from './user-error.ts'

/** Formats a URL error as an English sentence, including the final period. */
export function formatUrlError(p: UrlError): string {
  switch (p.is) {
    case 'not-one-of':
      return `expected one of ${p.options.join(', ')}.`
    case 'not-integer':
      return `expected an integer from ${p.min} to ${p.max}.`
    case 'no-parts':
      return `each part after "stage" must be one of ${p.parts.join(', ')}.`
    case 'no-origin':
      return `"${p.origin}" is not an origin like https://example.org.`
    case 'other-version':
      return 'this page supports only version 1.'
    case 'too-late':
      return 'a run lasts at most one hour (3600s).'
    case 'no-speed':
      return 'expected "auto" or a number from 0.001 to 100.'
    case 'no-selection':
      return 'it does not name anything selectable.'
    case 'no-stage':
      return 'it must start with "stage".'
    case 'broken-link':
      return 'This link is broken: it does not contain a valid recording, and may have been truncated.'
    case 'large-link':
      return 'This link is too large: its content exceeds 1 MB.'
    case 'message':
      return p.text.endsWith('.') ? p.text : `${p.text}.`
  }
}
