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

/**
 * Rewrites the line breaks in a command, which until version 6 of recordings separated words, or were text after a backslash.
 * In a quoted text, an empty pair of quotes keeps the start of a line from being read as the prompt `> `.
 */
export function joinLines(command: string): string {
  return command.replace(/\\.|'[^']*'?|"(?:[^"\\]|\\.)*"?|\n/gs, (match) => {
    const [quote] = match
    if (quote !== '"' && quote !== "'") return match === '\n' ? ' ' : match === '\\\n' ? "'\n'" : match
    const text = quote === '"' ? match.replace(/\\./gs, (pair) => (pair === '\\\n' ? '\\\\\n' : pair)) : match
    return text.replace(/\n(?=[^\n>]*>)/g, `\n${quote}${quote}`)
  })
}

const PROMPT = /(?:[^\sa-z]|[\w.-]{1,32}@|[a-z]{0,4}sh-)[^'"]{0,200}?(?<=[#$%>\u276f\uff04])\s{1,9}/
/** A pipe into a command, a variable or a client. */
const COMMAND_PREFIX = /(?:(?:echo|printf)\s.{0,999}\|\s{0,9})?(?:(?:ETCD\S{1,200}|as\s{1,9}c\d)\s{1,9}){0,9}/
const NEW_COMMAND = /(?:sudo|export|cat|[^\s=]{0,200}\/etcd(?:ctl|utl)?)(?![^\s&|])/
const BEFORE_NEW_COMMAND = new RegExp(
  `^\\s{0,99}(?:${PROMPT.source})?${COMMAND_PREFIX.source}(?=${NEW_COMMAND.source})`,
)

/** Makes `sudo`, `export`, `cat` or a program's path an argument of etcdctl, as it was until version 6 of recordings. */
export function keepUnknownCommand(line: string): string {
  return line.replace(BEFORE_NEW_COMMAND, '$&etcdctl ')
}
