/** Finds where each command of a lab script begins and ends. `lab-words.ts` then splits a command into words. */

/** One command as it was written, which may span several lines. It may also be blank, or only a comment. */
export interface LabCommand {
  readonly text: string
  /** The 1-based number of its first line. */
  readonly lineNumber: number
  /** Whether the text ends inside a quote or a here-document, or with a backslash, so that a shell would ask for more. */
  readonly isOpen: boolean
}

/** The lines that `<<EOF` gives to a command as its input. */
export interface HereDocument {
  /** The word that ends it. */
  readonly delimiter: string
  /** Whether the delimiter is quoted, which turns off variables and escapes. */
  readonly isLiteral: boolean
  readonly lines: readonly string[]
}

/** The parts of a command. */
export interface ScannedCommand {
  /** Its words and operators, without a prompt, indentation or line continuations. Unquoted spaces are plain ones. */
  readonly words: string
  readonly comment: string
  readonly hereDocument: HereDocument | null
  readonly isOpen: boolean
  /** The index of the line that follows its words. A here-document begins there. */
  readonly wordsEnd: number
  /** The index of the line that follows the whole command. */
  readonly end: number
}

/** Matches `<<EOF`, `<<-EOF`, `<<'EOF'`, `<<"EOF"` or `<<\EOF`. */
export const HERE_DOCUMENT = /^<<(-?) {0,9}(?:(['"])([\w.-]{1,64})\2|(\\?)(\w[\w.-]{0,63}))(?![^\s|&])/

/** The prompts of common shells. A bare `#` is not one, because it begins a comment. */
const PROMPTS = [
  // $, bash-5.2$ and ~/etcd $
  /(?:[a-z]{0,4}sh-[\d.]{1,8}|[~/][\w./-]{0,99}\s?)?[$%>\u276f\uff04]/,
  // bash-5.2# and / #
  /(?:[a-z]{0,4}sh-[\d.]{1,8}|[~/][\w./-]{0,99}\s?)#/,
  // root@cp-1:~#, ana@mac etcd % and [root@cp-1 ~]#
  /\[?[\w.-]{1,32}@[\w.-]{1,64}(?:[:\s][^\s$#%]{1,99})?\s?[$#%]/,
  // PS C:\etcd>
  /(?:PS\s)?(?:[A-Z]:\\|\/)[^>]{0,99}>/,
]
/** Matches a line's indentation and its prompt, which may follow the name of an environment, such as `(base)`. */
const LEADING_PROMPT = new RegExp(
  `^\\s*(?:\\([\\w.-]{1,32}\\)\\s)?(?:${PROMPTS.map(({ source }) => source).join('|')})(?:\\s+|$)`,
)
/** Matches the prompt with which bash or zsh asks for the rest of a command. */
const CONTINUATION_PROMPT = /^\s*(?:(?:pipe )?(?:d?quote|heredocd?))?>(?: |$)/

/**
 * Splits a text into commands as a shell does. A command continues on the next line inside quotes, after a backslash, and
 * through its here-document. Every line belongs to one command, and CRLF line endings become LF.
 *
 * @param mayContinue Returns false for a line whose quotes are not a shell's, such as a story's prose. It gets the line
 * without its prompt.
 */
export function splitLabCommands(
  text: string,
  mayContinue: (line: string) => boolean = () => true,
): readonly LabCommand[] {
  const lines = text.split(/\r?\n/)
  const commands: LabCommand[] = []
  for (let first = 0; first < lines.length;) {
    const { end, isOpen } = mayContinue(removePrompt(lines[first] ?? ''))
      ? scanCommand(lines, first)
      : { end: first + 1, isOpen: false }
    commands.push({ text: lines.slice(first, end).join('\n'), lineNumber: first + 1, isOpen })
    first = end
  }
  return commands
}

/** Returns the parts of a text's first command, and whether more than blank lines follow it. */
export function scanFirstCommand(text: string): ScannedCommand & { readonly hasMore: boolean } {
  const lines = text.split('\n')
  const scanned = scanCommand(lines, 0)
  return { ...scanned, hasMore: lines.slice(scanned.end).some((line) => line.trim() !== '') }
}

/**
 * Splits a command at its comment, which begins with an unquoted `#` at the start of a word. The command has no leading prompt
 * or indentation, its unquoted tabs and other spaces are plain ones, and it ends with its here-document.
 */
export function splitLabLine(text: string): { readonly command: string; readonly comment: string } {
  const lines = text.split('\n')
  const { words, comment, wordsEnd } = scanCommand(lines, 0)
  const rest = lines.slice(wordsEnd).map(createLineReader(lines[0] ?? ''))
  return { command: [words, ...rest].join('\n'), comment }
}

function removePrompt(line: string): string {
  return line.replace(LEADING_PROMPT, '').trimStart()
}

/** Returns a function that reads a command's later lines. They can have a prompt only if its first line has one. */
function createLineReader(firstLine: string): (line: string) => string {
  return LEADING_PROMPT.test(firstLine) ? (line) => line.replace(CONTINUATION_PROMPT, '') : (line) => line
}

function scanCommand(lines: readonly string[], first: number): ScannedCommand {
  const readLine = createLineReader(lines[first] ?? '')
  let [words, comment] = ['', '']
  let quote: string | null = null
  let opening: RegExpExecArray | null = null
  let [startsWord, continues] = [true, true]
  let next = first
  while (continues && next < lines.length) {
    const line = (next === first ? removePrompt : readLine)(lines[next] ?? '')
    const isLast = ++next === lines.length
    let isEscaped = false
    for (let i = 0; i < line.length && comment === ''; i++) {
      const c = line.charAt(i)
      if (c === '\\' && quote !== "'") {
        isEscaped = ++i === line.length
        if (isEscaped && !isLast) break
        words += c + line.charAt(i)
        startsWord = false
      } else if (quote !== null) {
        if (c === quote) quote = null
        words += c
      } else if (c === '#' && startsWord) comment = line.slice(i)
      else {
        if (c === '<' && startsWord) opening ??= HERE_DOCUMENT.exec(line.slice(i, i + 80))
        if (c === '"' || c === "'") quote = c
        words += /\s/.test(c) ? ' ' : c
        startsWord = /[\s|&]/.test(c)
      }
    }
    continues = isEscaped || quote !== null
    if (quote !== null && !isEscaped && !isLast) words += '\n'
  }
  const scanned = { words, comment, hereDocument: null, isOpen: continues, wordsEnd: next, end: next }
  return opening === null || continues
    ? scanned
    : { ...scanned, ...scanHereDocument(lines, next, readLine, opening) }
}

function scanHereDocument(
  lines: readonly string[],
  first: number,
  readLine: (line: string) => string,
  [, dash, quote, quoted, backslash, bare = '']: RegExpExecArray,
): Pick<ScannedCommand, 'hereDocument' | 'isOpen' | 'end'> {
  const delimiter = quoted ?? bare
  let last = first
  // Unlike in a shell, the delimiter may be indented, as it often is in a tutorial.
  while (last < lines.length && readLine(lines[last] ?? '').trim() !== delimiter) last++
  const body = lines
    .slice(first, last)
    .map(readLine)
    .map((line) => (dash === '-' ? line.replace(/^\t+/, '') : line))
  return {
    hereDocument: { delimiter, isLiteral: quote !== undefined || backslash === '\\', lines: body },
    isOpen: last === lines.length,
    end: Math.min(last + 1, lines.length),
  }
}
