import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { ok, refuse, type Result } from '../../../src/base/result.ts'
import type { EtcdctlCase } from './etcdctl-case.ts'
import { parseSession } from './session-file.ts'

/** The cases of a session: a file, or a folder with a JSON file for each, in the order of their names. */
export function readSession(path: string): Result<readonly EtcdctlCase[]> {
  const found = statSync(path, { throwIfNoEntry: false })
  if (found === undefined) return refuse(`there is no ${path}`)
  if (found.isDirectory()) return casesIn(path)
  const session = parseSession(readFileSync(path, 'utf8'))
  return session.ok ? session : refuse(`${path}: ${session.error}`)
}

function casesIn(dir: string): Result<readonly EtcdctlCase[]> {
  const names = readdirSync(dir)
    .filter((name) => name.endsWith('.json'))
    .sort()
  const cases: EtcdctlCase[] = []
  for (const name of names) {
    const one = parseCase(readFileSync(join(dir, name), 'utf8'))
    if (!one.ok) return refuse(`${join(dir, name)}: ${one.error}`)
    cases.push(one.value)
  }
  return cases.length === 0 ? refuse(`no *.json in ${dir}`) : ok(cases)
}

function parseCase(text: string): Result<EtcdctlCase> {
  let json: unknown
  try {
    json = JSON.parse(text)
  } catch {
    return refuse('no JSON')
  }
  if (typeof json !== 'object' || json === null) return refuse('no record')
  const record = json as Readonly<Record<string, unknown>>
  const { argv, exit } = record
  if (typeof record.case !== 'string' || !Array.isArray(argv)) return refuse('no case')
  if (exit !== 'interrupted' && typeof exit !== 'number') return refuse('no exit')
  const stdin = textOr(record.stdin, '')
  return ok({
    case: record.case,
    argv: texts(argv),
    env: textRecord(record.env),
    // Where the cluster is data, so is the input.
    stdin: typeof record.cluster === 'string' ? wholeInput(stdin) : stdin,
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
      record.in_scope === true || isThereNow(record)
        ? null
        : textOr(record.out_of_scope_because, 'out of scope'),
    notCompared: record.volatile_outcome
      ? textOr(record.volatile_outcome, 'it differs from run to run')
      : null,
  })
}

/** Of the commands that a session calls out of scope these still are, or print the ids of leases that nobody names. */
const STILL_OUT = ['check', 'make-mirror', 'migrate', 'lock', 'elect']

function isThereNow({ out_of_scope_because: reason, argv }: Readonly<Record<string, unknown>>): boolean {
  return reason === 'command out of scope' && !texts(argv).some((word) => STILL_OUT.includes(word))
}

/** A long input is shortened in the file and says so: `yyyy...(1638400 bytes)` or `1638400 bytes of y`. */
function wholeInput(text: string): string {
  const short = /^(.)\1*\.\.\.\((\d+) bytes\)$/.exec(text)
  if (short !== null) return (short[1] ?? '').repeat(Number(short[2]))
  const told = /^(\d+) bytes of (.)$/.exec(text)
  return told === null ? text : (told[2] ?? '').repeat(Number(told[1]))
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
