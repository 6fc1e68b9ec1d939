import type { CommandOutput } from '../model/doc-blocks.ts'

/**
 * How a command's documented output compares with its simulated output. `outdated`: the release cannot print it in any
 * cluster state. `differs`: it could, with other keys or members than the page creates. `unchecked`: no output is
 * documented, or this kind of command has not been verified against real etcd.
 */
export type DocsOutputVerdict = 'same' | 'outdated' | 'differs' | 'unchecked'

export interface DocsOutputComparison {
  readonly verdict: DocsOutputVerdict
  readonly printed: readonly string[]
  readonly answered: readonly string[]
}

/**
 * Matches the commands whose simulated output is verified against real etcd, by captured sessions and
 * `npm run test:conformance -- blocks`. Excludes help texts and metrics.
 */
const VERIFIED_COMMANDS =
  /etcdctl\b.* (?:put|get|del|txn|watch|compact\w*|lease|member|endpoint|alarm|defrag|snapshot|move-leader|user|role|auth|lock|elect|version|downgrade)\b|etcdutl\b.* (?:snapshot|version|hashkv)\b|curl\b.*\/(?:v3\/|version|health|readyz|livez)/s
const USAGE_ERROR =
  /^Error: (?:unknown (?:command|flag|shorthand flag)|flag needs|invalid argument|accepts \d|required flag|.* (?:needs|requires|does not accept|command needs) )/
/** Matches commands whose output depends on stored data. */
const PRINTS_DATA = / (?:get|del|watch|txn|elect|lock|(?:user|role|alarm|lease) list)\b|\/v3\//
/** Matches documented output from an unhealthy cluster, which the page's healthy simulated cluster cannot reproduce. */
const UNHEALTHY_OUTPUT = /unhealthy|unstarted|^Failed to /
/** Matches a shell comment that documents output instead of explaining the command. */
const OUTPUT_IN_COMMENT = /^(?:[{[]["{]|OK$|Error:|lease [0-9a-f]{8}|Member +[0-9a-f]{8})/
const IGNORED_LINE = /^(?:\{"level"|\d{4}-\d\d-\d\d[T ])|^(?:\.\.\.|…|\^C)$/

/** Compares the output that a page documents for a command with the output of the simulated cluster. */
export function compareDocumentedOutput({
  command,
  expectedOutput: documented,
  remarks,
  pieces,
}: CommandOutput): DocsOutputComparison {
  const comments = significantLines(remarks)
  const printed =
    significantLines(documented).length > 0
      ? significantLines(documented)
      : comments.filter((line) => OUTPUT_IN_COMMENT.test(line))
  const answered = significantLines(
    pieces.map((piece) => (piece.to === 'out' || piece.to === 'err' ? piece.text : '')).join(''),
  )
  const isUnsupported =
    pieces.some((piece) => piece.to === 'note' && ['lacks', 'endless'].includes(piece.note.kind)) ||
    answered.some((line) => line.includes('is not simulated'))
  if (isUnsupported || /--help| -h\b| help\b/.test(command))
    return { verdict: 'unchecked', printed, answered }
  const misuse = /etcd[cu]tl/.test(command) ? answered.find((line) => USAGE_ERROR.test(line)) : undefined
  // The usage error may only be due to a variable that the page never sets.
  if (misuse !== undefined && command.includes('$') && !misuse.includes('unknown'))
    return { verdict: 'unchecked', printed, answered }
  if (misuse !== undefined)
    return { verdict: printed.includes(misuse) ? 'same' : 'outdated', printed, answered: [misuse] }
  if (
    printed.length === 0 ||
    !VERIFIED_COMMANDS.test(command) ||
    /[|>]/.test(command.replace(/'[^']*'|"[^"]*"/g, ''))
  )
    return { verdict: 'unchecked', printed, answered }
  const verdict = compare(command, printed, answered)
  const isOtherCluster = verdict === 'outdated' && printed.some((line) => UNHEALTHY_OUTPUT.test(line))
  return { verdict: isOtherCluster ? 'differs' : verdict, printed, answered }
}

function compare(
  command: string,
  printed: readonly string[],
  answered: readonly string[],
): DocsOutputVerdict {
  const [theirError, ourError] = [printed, answered].map((lines) =>
    lines.find((line) => /^Error:|"message":/.test(line)),
  )
  if (theirError !== undefined && ourError !== undefined) {
    const reason = (line: string): string =>
      /(?:etcdserver: |.*Error: )([^"]*)/.exec(line.slice(Math.max(0, line.indexOf('etcdserver: '))))?.[1] ??
      line
    if (normalizeLine(theirError) === normalizeLine(ourError)) return 'same'
    return reason(theirError) === reason(ourError) ? 'outdated' : 'differs'
  }
  if (ourError !== undefined || answered.length === 0) return 'differs'
  const shown = theirError === undefined ? printed : printed.slice(0, printed.indexOf(theirError))
  if (shown.length === 0) return 'differs'
  const [theirHead, ourHead] = [shown, answered].map((lines) => lines.find((line) => /^[|│]/.test(line)))
  if (theirHead !== undefined && ourHead !== undefined)
    return normalizeLine(theirHead) === normalizeLine(ourHead) ? 'same' : 'outdated'
  if (/^[{[]["{]/.test(shown[0] ?? '') && /^[{[]["{]/.test(answered[0] ?? '')) {
    const names = (lines: readonly string[]): string =>
      [...new Set(lines.join().match(/"[\w-]+"(?= ?:)/g))].sort().join()
    if (names(shown) === names(answered)) return 'same'
    // Pages about upgrades show members of other releases, so a different `/version` response is not outdated.
    return PRINTS_DATA.test(command) || command.includes('/version') ? 'differs' : 'outdated'
  }
  if (PRINTS_DATA.test(command)) {
    const maskIds = (lines: readonly string[]): string => lines.join('\n').replace(/[0-9a-f]{15,}/g, 'ID')
    if (maskIds(shown) === maskIds(answered)) return 'same'
    const values = answered.filter((_, i) => i % 2 === 1)
    return / get /.test(command) && maskIds(shown) === maskIds(values) ? 'outdated' : 'differs'
  }
  const ours = new Set(answered.map(normalizeLine))
  if (shown.every((line) => ours.has(normalizeLine(line)))) return 'same'
  // The extra lines may be the page's own prose, mixed in with the output.
  return shown.some((line) => ours.has(normalizeLine(line))) && shown.length > answered.length
    ? 'differs'
    : 'outdated'
}

/** Splits output into trimmed lines, dropping trailing comments, log lines and `...`. */
function significantLines(text: string): readonly string[] {
  const lines = text.split('\n').map((line) => line.replace(/\s+# .*/, '').trim())
  return lines.filter((line) => line !== '' && !IGNORED_LINE.test(line))
}

/**
 * Normalizes an output line by masking what varies between clusters: ids, addresses, member names, sizes, times,
 * numbers and patch versions.
 */
function normalizeLine(line: string): string {
  return line
    .replace(
      /(?<=version:? )(\d)\.(\d+)\S*/i,
      (_, major: string, minor: string) => `v${String.fromCharCode(65 + Number(major), 65 + Number(minor))}`,
    )
    .replace(/(?:https?:\/\/)?[\w.-]*:\d{2,5}\b/g, 'ADDRESS')
    .replace(/^(ETCD_\w+=)("?).*/, '$1$2')
    .replace(/(?<=started, )[^,]*/, 'NAME')
    .replace(/keys\(\[.*\]\)/, 'keys')
    .replace(/\b(?=[a-f]*\d)[0-9a-f]{7,}\b|-?\d[\d.]*(?: ?[kMG]?B\b|[µmn]?s\b)?|\b(?:true|false)\b/g, 'N')
    .replace(/[|│]/g, '|')
    .replace(/\s+/g, '')
}
