import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { getPriority, homedir, setPriority, tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import type { TestContext } from 'vitest'

/** The cache directory, with one folder per installed program. It is outside the checkout, so it survives `npm ci`. */
export const BINARY_CACHE_DIR = resolve(
  process.env.ETCDSCOPE_CACHE ?? join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'etcdscope'),
)
const LOW_PRIORITY = 10

/** An external program that a conformance test needs. */
export interface ExternalBinary<T> {
  readonly name: string
  /** Completes the sentence "To get it, ...". */
  readonly remedy: string
  /** Installs the program unless it is cached. Rejects if it is unavailable. */
  readonly get: () => Promise<T>
}

const attempts = new Map<string, Promise<unknown>>()
const reported = new Set<string>()

/** Returns the program, installing it if necessary. If that fails, skips the test and prints the reason. */
export async function installBinaryOrSkip<T>(
  context: Pick<TestContext, 'skip'>,
  program: ExternalBinary<T>,
): Promise<T> {
  const attempt = (attempts.get(program.name) as Promise<T> | undefined) ?? program.get()
  attempts.set(program.name, attempt)
  try {
    return await attempt
  } catch (error) {
    const reason = (error as Error).message.trim().split('\n').at(-1)
    const note = `Skipped: ${program.name} is unavailable (${reason}); to get it, ${program.remedy}.`
    if (!reported.has(note)) console.warn(`${note}\n${(error as Error).message}`)
    reported.add(note)
    return context.skip(note)
  }
}

/**
 * Returns the cache folder `name`, after calling `install` to fill it if no earlier run has.
 * Installs that share a `queue` run one at a time, across all test processes.
 */
export async function ensureInstalled(
  name: string,
  queue: string,
  install: (dir: string) => Promise<unknown>,
): Promise<string> {
  const dir = join(BINARY_CACHE_DIR, name)
  const marker = join(dir, '.complete')
  const fill = async (): Promise<void> => {
    rmSync(dir, { recursive: true, force: true })
    mkdirSync(dir, { recursive: true })
    await install(dir)
    writeFileSync(marker, '')
  }
  await runExclusively(queue, fill, () => existsSync(marker))
  return dir
}

/**
 * Runs `action` once no other action of its `queue` runs in any test process. Does not run it if `isDone` holds first,
 * because another process has done the work.
 */
export async function runExclusively(
  queue: string,
  action: () => unknown,
  isDone: () => boolean,
): Promise<void> {
  const lock = join(tmpdir(), `etcdscope-${shortHash(BINARY_CACHE_DIR)}-${queue}.lock`)
  while (!isDone()) {
    if (!tryLock(lock)) {
      await sleep(500)
      continue
    }
    try {
      if (!isDone()) await action()
      return
    } finally {
      rmSync(lock, { force: true })
    }
  }
}

/** Creates the lock file. If it exists, returns false, and removes it if its owner has died. */
function tryLock(path: string): boolean {
  try {
    writeFileSync(path, String(process.pid), { flag: 'wx' })
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
  }
  try {
    process.kill(Number(readFileSync(path, 'utf8')), 0)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') rmSync(path, { force: true })
  }
  return false
}

/** Runs a command at low priority and returns its stdout. Rejects with its output if it fails. */
export async function runAtLowPriority(
  command: string,
  args: readonly string[],
  { cwd, env }: { cwd?: string; env?: NodeJS.ProcessEnv } = {},
): Promise<string> {
  const options = { cwd, env: { ...process.env, ...env }, maxBuffer: 1 << 29, timeout: 25 * 60_000 }
  const increment = Math.max(0, LOW_PRIORITY - getPriority())
  try {
    return (await promisify(execFile)('nice', [`-n${increment}`, command, ...args], options)).stdout
  } catch (error) {
    const { stdout = '', stderr = '' } = error as { stdout?: string; stderr?: string }
    throw new Error(`${command} ${args.join(' ')} failed\n${stdout}${stderr}`, { cause: error })
  }
}

/** Lowers the priority of a CPU-bound test file, so that it cannot starve the real clusters of other files. */
export function lowerProcessPriority(): void {
  setPriority(Math.max(getPriority(), LOW_PRIORITY))
}

/** Returns a short hash of `text` for use in file names. */
export function shortHash(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 8)
}
