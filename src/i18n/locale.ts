/** Writing conventions of a language. */
export interface LocaleConventions {
  /** Locale for `Intl` formatters. */
  readonly intl: string
  /** Separator between the names in a plain list. */
  readonly listSeparator: string
  /** Separator between the parts of a sentence. */
  readonly comma: string
  /** Separator between clauses that may contain commas. */
  readonly semicolon: string
  readonly period: string
  /** Space between sentences. Empty if the script uses none. */
  readonly space: string
  /** Regular expression assertions that must hold before and after a glossary term. */
  readonly termBoundaries: readonly [before: string, after: string]
}
