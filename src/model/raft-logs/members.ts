import { isClientName } from '../input/client-name.ts'
import type { Name } from '../name.ts'
import type { LogTable } from './table.ts'

/**
 * Returns the member name for each row. A row keeps its name, even `leader`, unless that starts with a digit or an
 * underscore, is a client's, or is another word of lab script. It then gets the prefix `s`.
 */
export function memberNamesOf(table: LogTable): readonly Name[] {
  const taken = new Set(table.map(({ name }) => name))
  return table.map(({ name }) => {
    if (/^[a-z]/i.test(name) && !isClientName(name) && !['follower', 'next', 'lease'].includes(name))
      return name
    let renamed = `s${name}`
    while (taken.has(renamed)) renamed = `s${renamed}`
    taken.add(renamed)
    return renamed
  })
}

/** Returns the write that stands for an entry of a table. Its value names the term, so that the stage shows it. */
export function entryOfTerm(term: number): { readonly key: string; readonly value: string } {
  return { key: 'x', value: `t${term}` }
}
