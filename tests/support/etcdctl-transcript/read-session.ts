import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { ok, err, type Result } from '../../../src/base/result.ts'
import type { EtcdctlTestCase } from './etcdctl-case.ts'
import { parseEtcdctlTranscript } from './session-file.ts'

/** Reads a session's cases from a session file, or from a folder with one JSON file per case, in name order. */
export function readEtcdctlTranscript(path: string): Result<readonly EtcdctlTestCase[]> {
  const found = statSync(path, { throwIfNoEntry: false })
  if (found === undefined) return err(`there is no ${path}`)
  if (found.isDirectory()) return readCaseFolder(path)
  const session = parseEtcdctlTranscript(readFileSync(path, 'utf8'))
  return session.ok ? session : err(`${path}: ${session.error}`)
}

function readCaseFolder(dir: string): Result<readonly EtcdctlTestCase[]> {
  const names = readdirSync(dir)
    .filter((name) => name.endsWith('.json'))
    .sort()
  const cases: EtcdctlTestCase[] = []
  for (const name of names) {
    const one = parseCase(readFileSync(join(dir, name), 'utf8'))
    if (!one.ok) return err(`${join(dir, name)}: ${one.error}`)
    cases.push(one.value)
  }
  return cases.length === 0 ? err(`no *.json in ${dir}`) : ok(cases)
}

function parseCase(text: string): Result<EtcdctlTestCase> {
  let json: unknown
  try {
    json = JSON.parse(text)
  } catch {
    return err('no JSON')
  }
  if (typeof json !== 'object' || json === null) return err('no record')
  const record = json as Readonly<Record<string, unknown>>
  const { argv, exit } = record
  if (typeof record.case !== 'string' || !Array.isArray(argv)) return err('no case')
  if (exit !== 'interrupted' && typeof exit !== 'number') return err('no exit')
  const stdin = textOr(record.stdin, '')
  return ok({
    case: record.case,
    argv: texts(argv),
    env: textRecord(record.env),
    // Cases with a JSON cluster description store their input unabbreviated.
    stdin: typeof record.cluster === 'string' ? expandInput(stdin) : stdin,
    cluster: typeof record.cluster === 'object' ? JSON.stringify(record.cluster) : textOr(record.cluster, ''),
    before: texts(record.before),
    leader: typeof record.leader === 'string' ? record.leader : null,
    binds: textRecord(record.binds),
    uses: textRecord(record.uses),
    during: texts(record.during),
    exit,
    stdout: textOr(record.stdout, ''),
    stderr: textOr(record.stderr, ''),
    notRun:
      record.in_scope === true || isNowSupported(record)
        ? null
        : textOr(record.out_of_scope_because, 'out of scope'),
    notCompared: record.volatile_outcome
      ? textOr(record.volatile_outcome, 'it differs from run to run')
      : null,
  })
}

/** Commands that remain out of scope, because they are not implemented or print lease IDs that no case binds. */
const UNSUPPORTED_COMMANDS = ['check', 'make-mirror', 'migrate', 'lock', 'elect']

function isNowSupported({ out_of_scope_because: reason, argv }: Readonly<Record<string, unknown>>): boolean {
  return reason === 'command out of scope' && !texts(argv).some((word) => UNSUPPORTED_COMMANDS.includes(word))
}

/** Expands an input that is abbreviated in the file as `yyyy...(1638400 bytes)` or `1638400 bytes of y`. */
function expandInput(text: string): string {
  const short = /^(.)\1*\.\.\.\((\d+) bytes\)$/.exec(text)
  if (short !== null) return (short[1] ?? '').repeat(Number(short[2]))
  const described = /^(\d+) bytes of (.)$/.exec(text)
  return described === null ? text : (described[2] ?? '').repeat(Number(described[1]))
}

function textOr(value: unknown, otherwise: string): string {
  return typeof value === 'string' ? value : otherwise
}

function texts(value: unknown): readonly string[] {
  return Array.isArray(value) ? value.filter((one): one is string => typeof one === 'string') : []
}

function textRecord(value: unknown): Readonly<Record<string, string>> {
  if (typeof value !== 'object' || value === null) return {}
  const entries = Object.entries(value).filter(
    (entry): entry is [string, string] => typeof entry[1] === 'string',
  )
  return Object.fromEntries(entries)
}
