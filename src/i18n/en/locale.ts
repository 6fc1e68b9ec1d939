import type { LocaleConventions } from '../locale.ts'

export const locale: LocaleConventions = {
  // Unlike en-US, en-GB writes lists without a comma before "and".
  intl: 'en-GB',
  listSeparator: ', ',
  comma: ', ',
  semicolon: '; ',
  period: '.',
  space: ' ',
  termBoundaries: [String.raw`(?<![\w-])`, String.raw`(?![\w-])`],
}
