import type { EntrySummary } from '../model/events/entry-summary.ts'
import { USER_CLIENT_NAME } from '../model/input/client-name.ts'
import type { TermAndIndex } from '../model/raft-state.ts'
import { labelObjectPut } from '../model/stored-objects.ts'
import {
  abbreviateLeaseId,
  entryTextPart,
  memberTextPart,
  p,
  partsToPlainText,
  plainTextParts,
  type BrandedCaptionData,
  type BrandedCaptionNumber,
  type BrandedCaptionString,
  type RichTextPart,
} from './text-part.ts'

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

/** Words and short patterns from which `createPhraseFormatters` builds the recurring phrases of a language. */
export interface PhraseVocabulary {
  /** Name of the user's own client. */
  readonly you: string
  readonly your: string
  readonly possessive: (name: string) => string
  /** Stands for an empty list of members. */
  readonly nobody: string
  readonly term: (n: number) => string
  /** Separator for a list of terms. If omitted, terms are listed like names. */
  readonly termSeparator?: string
  readonly logPoint: (term: RichTextPart, index: RichTextPart) => readonly RichTextPart[]
  readonly entryOfTerm: (at: TermAndIndex) => string
  readonly rangeSeparator: string
  /** Words for the counts from zero up. Larger counts are written as digits. */
  readonly numerals: readonly string[]
  readonly units: { readonly ms: string; readonly s: string }
  /** Prefixes for a section of each source that a rule can cite. */
  readonly sources: Readonly<Record<'raft' | 'thesis' | 'docs', string>>
  readonly entryLabels: EntryLabels
}

interface EntryLabels extends Readonly<
  Record<'joint' | 'leaveJoint' | 'noOp' | 'alarms' | 'raised' | 'disarmed', string>
> {
  readonly change: Readonly<Record<'added' | 'learner-added' | 'removed' | 'promoted' | 'updated', string>>
  readonly attributes: (name: string) => string
  readonly granted: (id: string, ttl: string) => string
  readonly revoked: (id: string) => string
}

export type PhraseFormatters = ReturnType<typeof createPhraseFormatters>

/** Returns the formatters for names, lists, log positions and durations in one language. */
export function createPhraseFormatters(locale: LocaleConventions, words: PhraseVocabulary) {
  const listFormat = new Intl.ListFormat(locale.intl)
  const integerFormat = new Intl.NumberFormat(locale.intl)
  const decimalFormat = (minimumFractionDigits: number) =>
    new Intl.NumberFormat(locale.intl, { minimumFractionDigits, useGrouping: false })
  const decimalFormats = { 1: decimalFormat(1), 2: decimalFormat(2) }

  /** Rounds with `toFixed`, as the rest of the UI does. `Intl` rounds a tie such as 1.005 the other way. */
  function formatDecimal(value: number, digits: 1 | 2): string {
    return decimalFormats[digits].format(Number(value.toFixed(digits)))
  }

  function listParts(items: readonly RichTextPart[]): readonly RichTextPart[] {
    return listFormat.formatToParts(items.map((_, i) => String(i))).flatMap(({ type, value }) =>
      // The items are Latin names, so a conjunction needs spaces even in a script that has none.
      type === 'literal' ? plainTextParts(value.replace(/^\p{L}+$/u, ' $& ')) : (items[Number(value)] ?? []),
    )
  }

  /** Returns a client's name, which is "you" for the user. `first` is true at the start of a sentence. */
  function clientDisplayName(name: string, first = false): string {
    return name === USER_CLIENT_NAME ? capitalizeIf(first, words.you) : name
  }

  function clientPart(name: BrandedCaptionString, first = false): RichTextPart {
    return { ...memberTextPart(name), text: clientDisplayName(name, first) }
  }

  function termPart(n: BrandedCaptionNumber): RichTextPart {
    return { kind: 'term', term: n, text: words.term(n), strong: false }
  }

  return {
    words,
    clientDisplayName,
    clientPart,
    termPart,

    /** Returns the possessive form of a client's name: `c1’s` or `your`. */
    clientPossessive: (name: BrandedCaptionString): RichTextPart => ({
      ...memberTextPart(name),
      text: name === USER_CLIENT_NAME ? words.your : words.possessive(name),
    }),

    /** Formats an integer with digit grouping: `64,000,000`. */
    formatInteger: (value: number): string => integerFormat.format(value),

    /** Joins items into a list: `a, b and c`. */
    formatList: (items: readonly string[]): string =>
      partsToPlainText(listParts(items.map((text) => ({ kind: 'text', text, strong: false })))),
    clientListParts: (names: readonly BrandedCaptionString[]) =>
      listParts(names.map((name) => clientPart(name))),
    memberListParts: (names: readonly BrandedCaptionString[]) => listParts(names.map(memberTextPart)),

    /** Formats a list of distinct Raft terms: `term 2 and term 3`. */
    termListParts: (all: readonly BrandedCaptionNumber[]): readonly RichTextPart[] => {
      const terms = [...new Set(all)].map(termPart)
      const separator = words.termSeparator
      if (separator === undefined) return listParts(terms)
      return terms.flatMap((term, i) => [...plainTextParts(i === 0 ? '' : separator), term])
    },

    /** Formats a log position: `term 3, index 19`. */
    logPointParts: ({ term, index }: BrandedCaptionData<TermAndIndex>) =>
      words.logPoint(termPart(term), { ...entryTextPart(index, term), strong: true }),

    /** Formats a range of indexes: `19` or `19 to 22`. Pass `lastTerm` if the last entry has another term. */
    entryRangeParts: (
      from: BrandedCaptionNumber,
      to: BrandedCaptionNumber,
      term: BrandedCaptionNumber,
      lastTerm = term,
    ): readonly RichTextPart[] =>
      from === to
        ? [entryTextPart(from, term)]
        : p`${entryTextPart(from, term)}${words.rangeSeparator}${entryTextPart(to, lastTerm)}`,

    formatEntryLabel: (entry: EntryLabelFields) => formatEntryLabel(entry, words.entryLabels),

    /** Formats simulated microseconds: `4 ms`, `0.56 s`, `12.5 s`. */
    formatLocalizedDuration: (micros: number): string =>
      micros <= 200_000
        ? `${Math.round(micros / 1000)} ${words.units.ms}`
        : `${formatDecimal(micros / 1_000_000, micros < 10_000_000 ? 2 : 1)} ${words.units.s}`,
  }
}

export function capitalizeIf(condition: boolean, word: string): string {
  return condition ? `${word.charAt(0).toUpperCase()}${word.slice(1)}` : word
}

export type EntryLabelFields = Pick<EntrySummary, 'kind' | 'key' | 'value' | 'subject'>

/** Returns a short label for a log entry: `a=1`, `del b` or `no-op`. etcdctl commands are not translated. */
function formatEntryLabel(entry: EntryLabelFields, words: EntryLabels): string {
  const changes: Readonly<Record<string, string>> = words.change
  switch (entry.kind) {
    case 'put':
      return labelObjectPut(entry.key, entry.value) ?? `${entry.key}=${entry.value}`
    case 'delete':
      return `del ${entry.key}`
    case 'conf-change':
      if (entry.value === 'joint-left') return words.leaveJoint
      return `${entry.value === 'joint' ? words.joint : (changes[entry.value] ?? words.change.added)} ${entry.subject}`
    case 'attributes':
      return words.attributes(entry.subject)
    case 'version':
      return `v${entry.subject}`
    case 'no-op':
      return words.noOp
    case 'txn':
      return `${entry.subject || 'txn'} ${entry.value}`
    case 'compaction':
      return `compact ${entry.value}`
    case 'lease-grant':
      return words.granted(abbreviateLeaseId(entry.subject), entry.value)
    case 'lease-revoke':
      return words.revoked(abbreviateLeaseId(entry.subject))
    case 'alarm':
      return entry.value === 'list'
        ? words.alarms
        : `${entry.value === 'raised' ? words.raised : words.disarmed} ${entry.subject}`.trimEnd()
    case 'auth':
      return entry.value
    case 'other':
      return '…'
  }
}
