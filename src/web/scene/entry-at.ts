import type { EntryView } from '../../model/protocol/view/world.ts'

/** What an entry is, where that is known; as that member has it, where members have different ones. */
export type EntryAt = (index: number, term: number, member?: string) => EntryView | undefined

export const NO_ENTRIES: EntryAt = () => undefined
