import { valueForRelease, type ByRelease } from '../../../src/model/releases/releases.ts'
import { getEtcdctl } from '../../../src/etcd/etcdctl/etcdctl.ts'
import { validateFlagValue } from '../../../src/etcd/etcdctl/pflag.ts'
import { runEtcdCommandLine } from '../../../src/etcd/etcdctl/run-tool.ts'
import {
  EXIT_ERROR,
  type CommandShell,
  type CommandCoroutine,
  type CommandIoResult,
} from '../../../src/etcd/etcdctl/program.ts'

/**
 * Whether a release recognizes `ETCDCTL_API`. Older releases use it to select the API; newer ones warn that it is
 * unknown.
 */
const RECOGNIZES_API_VARIABLE: ByRelease<boolean> = { '3.4': true, '3.6': false }
const LOGS_JSON: ByRelease<boolean> = { '3.4': false, '3.5': true }
/** The line of `flags/flag.go` that logs a shadowed variable. An unknown one is logged eight lines below. */
const SHADOWED_LINE: ByRelease<number> = { '3.4': 85, '3.6': 86 }
const SHADOWED =
  'is shadowed by corresponding command-line flag (either unset environment variable or disable flag)'

/**
 * Returns a command runner that treats `ETCDCTL_…` environment variables as global flags. Like real etcdctl, it checks
 * them when it creates a client: an unknown variable is a warning, and one shadowed by a flag is fatal. `clock` returns
 * microseconds since 1970.
 */
export function withEtcdctlEnvFlags(variables: ReadonlyMap<string, string>, clock: () => number) {
  return function* (argv: readonly string[], shell: CommandShell): CommandCoroutine {
    const [tool = '', ...words] = argv
    const flags: string[] = []
    const unknown: string[] = []
    let shadowed: string | null = null
    for (const [name, value] of variables) {
      if (tool !== 'etcdctl' || !name.startsWith('ETCDCTL_') || value === '') continue
      if (name === 'ETCDCTL_API' && valueForRelease(RECOGNIZES_API_VARIABLE, shell.release)) continue
      const flag = name.slice('ETCDCTL_'.length).toLowerCase().replaceAll('_', '-')
      const spec = getEtcdctl(shell.release).globalFlags.find((known) => known.name === flag)
      if (spec === undefined) unknown.push(`${name}=${value}`)
      else if (words.some((word) => word.split('=')[0] === `--${flag}`)) shadowed = name
      else if (validateFlagValue(spec, value) === null) flags.push(`--${flag}=${value}`)
    }
    const running = runEtcdCommandLine([tool, ...flags, ...words], shell)
    let next = running.next()
    while (next.done !== true) {
      if (['connect', 'call', 'open'].includes(next.value.kind)) {
        const lines = valueForRelease(LOGS_JSON, shell.release)
          ? jsonLines(valueForRelease(SHADOWED_LINE, shell.release))
          : PLAIN_LINES
        if (shadowed !== null) {
          shell.err(lines.shadowed(formatTimestamp(clock()), shadowed))
          return EXIT_ERROR
        }
        for (const one of unknown.splice(0)) shell.err(lines.unknown(formatTimestamp(clock()), one))
      }
      let resumed: CommandIoResult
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

/** Formats microseconds since 1970 as a UTC timestamp, such as `2026-01-01T00:00:07.120000`. */
function formatTimestamp(micros: number): string {
  const seconds = Math.floor(micros / 1_000_000)
  let [year, month, day] = [1970, 0, Math.floor(seconds / 86_400)]
  for (;;) {
    const isLeap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0)
    const days = month === 1 ? (isLeap ? 29 : 28) : 31 - ((month % 7) % 2)
    if (day < days) break
    day -= days
    if (++month === 12) [year, month] = [year + 1, 0]
  }
  const pad2 = (value: number): string => String(Math.floor(value)).padStart(2, '0')
  const time = [(seconds / 3600) % 24, (seconds / 60) % 60, seconds % 60].map(pad2).join(':')
  return `${year}-${pad2(month + 1)}-${pad2(day + 1)}T${time}.${String(micros % 1_000_000).padStart(6, '0')}`
}
