/**
 * Upgrades a line of lab script. Until version 5 of recordings and version 2 of stories, shell syntax such as `;`, typographic
 * characters and non-breaking spaces were text even without quotes.
 */

/** The parts that mean the same today: an escape, a quoted text, a comment, an arrow and a redirection of stdin. */
const UNCHANGED = /\\.#?|'[^']*'?|"(?:[^"\\]|\\.)*"?|(?<![^ \t|&])(?:#.*|<<<?|< *\/dev\/null(?![^\s|&]))|->/s
/** The characters that are rejected today. */
const REJECTED =
  /[;<>`\u00ab\u00ad\u00bb\u200b\u200e\u200f\u2018-\u201f\u202a-\u202e\u2060\u300c-\u300f\uff02-\uff04\uff06\uff07\uff1b-\uff1e\uff3c\uff5c]|\$(?=[({])|(?<![^ \t|&<])[\u2010-\u2015\u2212\uff0d](?=\S{0,2}[a-z])/
/** The spaces that separate words today, and did not. */
const WIDE_SPACE = /[^\S \t\r]/

/** Puts a backslash before each unquoted character that is rejected today. */
export function escapeRejectedCharacters(line: string): string {
  return escapeUnquoted(line, REJECTED)
}

/** Puts a backslash before each unquoted space that did not separate words. */
export function escapeWideSpaces(line: string): string {
  return escapeUnquoted(line, WIDE_SPACE)
}

function escapeUnquoted(line: string, character: RegExp): string {
  const pattern = new RegExp(`(${UNCHANGED.source})|${character.source}`, 'gs')
  return line.replace(pattern, (match, unchanged?: string) => unchanged ?? `\\${match}`)
}
