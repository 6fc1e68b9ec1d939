import { ofRelease, type ByRelease } from '../../model/releases/releases.ts'
import { etcdctlOf } from './etcdctl.ts'
import { badValue } from './pflag.ts'
import { programOf } from './program-of.ts'
import { EXIT_ERROR, type CommandShell, type Program, type Resumed } from './program.ts'

/** Older ones choose their API by `ETCDCTL_API`; newer ones do not know it any more, and say so. */
const KNOWS_API: ByRelease<boolean> = { '3.4': true, '3.6': false }
const LOGS_JSON: ByRelease<boolean> = { '3.4': false, '3.5': true }
/** The line of `flags/flag.go` that logs a shadowed variable. An unknown one is logged eight lines below. */
const SHADOWED_LINE: ByRelease<number> = { '3.4': 85, '3.6': 86 }
const SHADOWED =
  'is shadowed by corresponding command-line flag (either unset environment variable or disable flag)'

/**
 * `programOf` with variables: `ETCDCTL_…` stands for a global flag. As the real one it looks at them when it makes its client: it warns of
 * those that it does not know, and dies of one whose flag is given, too. `clock`: microseconds since 1970.
 */
export function inEnvironment(variables: ReadonlyMap<string, string>, clock: () => number) {
  return function* (argv: readonly string[], shell: CommandShell): Program {
    const [tool = '', ...words] = argv
    const flags: string[] = []
    const unknown: string[] = []
    let shadowed: string | null = null
    for (const [name, value] of variables) {
      if (tool !== 'etcdctl' || !name.startsWith('ETCDCTL_') || value === '') continue
      if (name === 'ETCDCTL_API' && ofRelease(KNOWS_API, shell.release)) continue
      const flag = name.slice('ETCDCTL_'.length).toLowerCase().replaceAll('_', '-')
      const spec = etcdctlOf(shell.release).global.find((known) => known.name === flag)
      if (spec === undefined) unknown.push(`${name}=${value}`)
      else if (words.some((word) => word.split('=')[0] === `--${flag}`)) shadowed = name
      else if (badValue(spec, value) === null) flags.push(`--${flag}=${value}`)
    }
    const running = programOf([tool, ...flags, ...words], shell)
    let next = running.next()
    while (next.done !== true) {
      if (['connect', 'call', 'open'].includes(next.value.kind)) {
        const lines = ofRelease(LOGS_JSON, shell.release)
          ? jsonLines(ofRelease(SHADOWED_LINE, shell.release))
          : PLAIN_LINES
        if (shadowed !== null) {
          shell.err(lines.shadowed(timeOf(clock()), shadowed))
          return EXIT_ERROR
        }
        for (const one of unknown.splice(0)) shell.err(lines.unknown(timeOf(clock()), one))
      }
      let resumed: Resumed
      try {
        resumed = yield next.value
      } catch (error) {
        next = running.throw(error)
        continue
      }
      next = running.next(resumed)
    }
    return next.value
  }
}

const jsonLine = (level: string, ts: string, line: number, msg: string, variable: string): string =>
  `${JSON.stringify({ level, ts: `${ts}Z`, caller: `flags/flag.go:${line}`, msg, 'environment-variable': variable })}\n`

const jsonLines = (line: number) => ({
  unknown: (ts: string, variable: string) =>
    jsonLine('warn', ts, line + 8, 'unrecognized environment variable', variable),
  shadowed: (ts: string, name: string) =>
    jsonLine('fatal', ts, line, `conflicting environment variable ${SHADOWED})`, name),
})

const PLAIN_LINES: ReturnType<typeof jsonLines> = {
  unknown: (ts, variable) =>
    `${ts.replace('T', ' ')} W | pkg/flags: unrecognized environment variable ${variable}\n`,
  shadowed: (ts, name) =>
    `${ts.replace('T', ' ')} C | pkg/flags: conflicting environment variable "${name}" ${SHADOWED}\n`,
}

/** `2026-01-01T00:00:07.120000`, in UTC. */
function timeOf(micros: number): string {
  const seconds = Math.floor(micros / 1_000_000)
  let [year, month, day] = [1970, 0, Math.floor(seconds / 86_400)]
  for (;;) {
    const isLeap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0)
    const days = month === 1 ? (isLeap ? 29 : 28) : 31 - ((month % 7) % 2)
    if (day < days) break
    day -= days
    if (++month === 12) [year, month] = [year + 1, 0]
  }
  const two = (value: number): string => String(Math.floor(value)).padStart(2, '0')
  const time = [(seconds / 3600) % 24, (seconds / 60) % 60, seconds % 60].map(two).join(':')
  return `${year}-${two(month + 1)}-${two(day + 1)}T${time}.${String(micros % 1_000_000).padStart(6, '0')}`
}
