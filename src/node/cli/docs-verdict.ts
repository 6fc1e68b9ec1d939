import type { AnswerLine } from '../../model/blocks.ts'

/**
 * How what a page prints for a command stands to what it answers. `outdated`: that release cannot print it, whatever the cluster holds.
 * `differs`: it could, on a cluster with other keys or members than the page has made. `unchecked`: nothing is printed, or our answer to such
 * a command was never held against a real one.
 */
export type DocsVerdict = 'same' | 'outdated' | 'differs' | 'unchecked'

export interface Judged {
  readonly verdict: DocsVerdict
  readonly printed: readonly string[]
  readonly answered: readonly string[]
}

/** Commands whose answers the captured sessions and `npm run test:conformance -- blocks` hold against real ones. Help texts and metrics are not among them. */
const HELD =
  /etcdctl\b.* (?:put|get|del|txn|watch|compact\w*|lease|member|endpoint|alarm|defrag|snapshot|move-leader|user|role|auth|lock|elect|version|downgrade)\b|etcdutl\b.* (?:snapshot|version|hashkv)\b|curl\b.*\/(?:v3\/|version|health|readyz|livez)/s
const MISUSED =
  /^Error: (?:unknown (?:command|flag|shorthand flag)|flag needs|invalid argument|accepts \d|required flag|.* (?:needs|requires|does not accept|command needs) )/
/** They print keys and values. */
const PRINTS_DATA = / (?:get|del|watch|txn|elect|lock|(?:user|role|alarm|lease) list)\b|\/v3\//
/** A page shows a cluster that is in trouble, and its own is in none. */
const TROUBLE = /unhealthy|unstarted|^Failed to /
/** A comment that is an answer, not a remark. */
const ANSWER_IN_COMMENT = /^(?:[{[]["{]|OK$|Error:|lease [0-9a-f]{8}|Member +[0-9a-f]{8})/
const LOG = /^(?:\{"level"|\d{4}-\d\d-\d\d[T ])|^(?:\.\.\.|…|\^C)$/

export function judge({ command, printed: told, remarks, pieces }: AnswerLine): Judged {
  const comments = linesOf(remarks)
  const printed =
    linesOf(told).length > 0 ? linesOf(told) : comments.filter((line) => ANSWER_IN_COMMENT.test(line))
  const answered = linesOf(
    pieces.map((piece) => (piece.to === 'out' || piece.to === 'err' ? piece.text : '')).join(''),
  )
  const isLacking =
    pieces.some((piece) => piece.to === 'note' && ['lacks', 'endless'].includes(piece.note.kind)) ||
    answered.some((line) => line.includes('not there yet'))
  if (isLacking || /--help| -h\b| help\b/.test(command)) return { verdict: 'unchecked', printed, answered }
  const misuse = /etcd[cu]tl/.test(command) ? answered.find((line) => MISUSED.test(line)) : undefined
  // A variable that the page does not set leaves a word out.
  if (misuse !== undefined && command.includes('$') && !misuse.includes('unknown'))
    return { verdict: 'unchecked', printed, answered }
  if (misuse !== undefined)
    return { verdict: printed.includes(misuse) ? 'same' : 'outdated', printed, answered: [misuse] }
  if (printed.length === 0 || !HELD.test(command) || /[|>]/.test(command.replace(/'[^']*'|"[^"]*"/g, '')))
    return { verdict: 'unchecked', printed, answered }
  const verdict = compare(command, printed, answered)
  const isOtherCluster = verdict === 'outdated' && printed.some((line) => TROUBLE.test(line))
  return { verdict: isOtherCluster ? 'differs' : verdict, printed, answered }
}

function compare(command: string, printed: readonly string[], answered: readonly string[]): DocsVerdict {
  const [theirError, ourError] = [printed, answered].map((lines) =>
    lines.find((line) => /^Error:|"message":/.test(line)),
  )
  if (theirError !== undefined && ourError !== undefined) {
    const reason = (line: string): string =>
      /(?:etcdserver: |.*Error: )([^"]*)/.exec(line.slice(Math.max(0, line.indexOf('etcdserver: '))))?.[1] ??
      line
    if (shapeOf(theirError) === shapeOf(ourError)) return 'same'
    return reason(theirError) === reason(ourError) ? 'outdated' : 'differs'
  }
  if (ourError !== undefined || answered.length === 0) return 'differs'
  const shown = theirError === undefined ? printed : printed.slice(0, printed.indexOf(theirError))
  if (shown.length === 0) return 'differs'
  const [theirHead, ourHead] = [shown, answered].map((lines) => lines.find((line) => /^[|│]/.test(line)))
  if (theirHead !== undefined && ourHead !== undefined)
    return shapeOf(theirHead) === shapeOf(ourHead) ? 'same' : 'outdated'
  if (/^[{[]["{]/.test(shown[0] ?? '') && /^[{[]["{]/.test(answered[0] ?? '')) {
    const names = (lines: readonly string[]): string =>
      [...new Set(lines.join().match(/"[\w-]+"(?= ?:)/g))].sort().join()
    if (names(shown) === names(answered)) return 'same'
    // Pages about upgrades show members of other releases.
    return PRINTS_DATA.test(command) || command.includes('/version') ? 'differs' : 'outdated'
  }
  if (PRINTS_DATA.test(command)) {
    const idless = (lines: readonly string[]): string => lines.join('\n').replace(/[0-9a-f]{15,}/g, 'ID')
    if (idless(shown) === idless(answered)) return 'same'
    const values = answered.filter((_, i) => i % 2 === 1)
    return / get /.test(command) && idless(shown) === idless(values) ? 'outdated' : 'differs'
  }
  const ours = new Set(answered.map(shapeOf))
  if (shown.every((line) => ours.has(shapeOf(line)))) return 'same'
  // Words of the page that are no answer of anybody's may stand among the lines.
  return shown.some((line) => ours.has(shapeOf(line))) && shown.length > answered.length
    ? 'differs'
    : 'outdated'
}

/** Without comments behind them, log lines and `...`. */
function linesOf(text: string): readonly string[] {
  const lines = text.split('\n').map((line) => line.replace(/\s+# .*/, '').trim())
  return lines.filter((line) => line !== '' && !LOG.test(line))
}

/** What of a line is the same on every cluster: ids, addresses, names of members, sizes, times, numbers and patches are not. */
function shapeOf(line: string): string {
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
