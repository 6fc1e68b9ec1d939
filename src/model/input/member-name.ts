import type { Name } from '../name.ts'
import { isClientName } from './client-name.ts'

/** The length of the longest host name in DNS. */
export const MAX_NAME_LENGTH = 253

/** Matches a host name within a text. A period or hyphen after it is not part of it. */
// oxlint-disable-next-line regexp/no-super-linear-move -- Each pattern that embeds it anchors its start.
export const HOST_NAME = /[A-Za-z\d](?:[\w.-]*\w)?/

const WHOLE_HOST_NAME = new RegExp(`^${HOST_NAME.source}$`)
const HOST_NAME_IN_PROSE = new RegExp(String.raw`(?<![\w.-])(${HOST_NAME.source})(?![\w=-]|\.\w)`)
const NUMBER_OR_DURATION = /^\d+(\.\d+)?(us|ms|s|m|h)?$/

/** The words that have a meaning of their own where a script or a story expects a member. */
const KEYWORDS =
  /^(leader|follower|next|lease|somebody|everybody|nobody|nothing|only|the|not|and|or|with|candidate|quorum|revision|term|voters)$/

/** Why a name cannot be given to a member. */
export interface MemberNameError {
  readonly why: 'malformed' | 'reserved' | 'duplicate'
  readonly name: string
}

/** Returns whether a word has the form of a name, even a reserved one. Numbers and durations do not. */
export function isHostName(word: string): boolean {
  return word.length <= MAX_NAME_LENGTH && WHOLE_HOST_NAME.test(word) && !NUMBER_OR_DURATION.test(word)
}

/** Splits a text so that each word that could be a name is a piece of its own. The key of `key=value` is not. */
export function splitAtHostNames(text: string): readonly string[] {
  return text.split(HOST_NAME_IN_PROSE)
}

/** Returns whether a member may have this name: any host name that is not a client's or a keyword. */
export function isValidMemberName(name: string): boolean {
  return isHostName(name) && !KEYWORDS.test(name) && !isClientName(name)
}

/** Returns the first error in the names of a cluster's members, or null. */
export function validateMemberNames(names: readonly string[]): MemberNameError | null {
  for (const [i, name] of names.entries()) {
    if (!isValidMemberName(name)) return { why: isHostName(name) ? 'reserved' : 'malformed', name }
    if (names.indexOf(name) < i) return { why: 'duplicate', name }
  }
  return null
}

export function formatMemberNameError({ why, name }: MemberNameError): string {
  switch (why) {
    case 'malformed':
      return `"${name}" is not a valid member name: use a host name, such as cp-1`
    case 'reserved':
      return `"${name}" is reserved for ${isClientName(name) ? 'a client' : 'scripts'}: give the member another name`
    case 'duplicate':
      return `two members are named "${name}": give each its own name`
  }
}

/**
 * Returns a unique machine name for a new member. etcd allows duplicate member names, but machines must be distinct, so
 * a second `n1` runs on `n1-2`.
 */
export function uniqueMachineName(wanted: Name, isTaken: (name: Name) => boolean): Name {
  if (isValidMemberName(wanted) && !isTaken(wanted)) return wanted
  const stem = isHostName(wanted) ? wanted.slice(0, MAX_NAME_LENGTH - '-99'.length) : 'member'
  for (let nth = 2; ; nth++) if (!isTaken(`${stem}-${nth}`)) return `${stem}-${nth}`
}
