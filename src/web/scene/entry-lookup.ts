import type { EntryView } from '../../model/protocol/view/world.ts'

/**
 * Looks up a log entry's contents, if known. `member` disambiguates when members hold different entries with the same
 * index and term.
 */
export type EntryLookup = (index: number, term: number, member?: string) => EntryView | undefined

export const EMPTY_ENTRY_LOOKUP: EntryLookup = () => undefined
