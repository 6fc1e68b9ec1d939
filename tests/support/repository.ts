import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

/** The checkout's files, for the tests that read them as text. Paths are relative to `ROOT`, with forward slashes. */

export const ROOT = fileURLToPath(new URL('../..', import.meta.url))

export const read = (file: string): string => readFileSync(join(ROOT, file), 'utf8')

/** Every file that Git does not ignore, whether or not it is committed. */
export const FILES = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], {
  cwd: ROOT,
  encoding: 'utf8',
})
  .split('\0')
  .filter((file) => file !== '' && existsSync(join(ROOT, file)))

/** Scripts and styles, including tests and tools. */
export const CODE_FILES = FILES.filter(
  (file) => /\.(ts|tsx|mjs|js|css)$/.test(file) && !file.startsWith('tests/fixtures/'),
)

/** Matches a feature's counterparts of the top-level `bench/`, `e2e/` and `tests/`. */
export const FEATURE_TESTS = /^src\/features\/[^/]+\/(bench|e2e|recorder|tests)\//

/** The product's scripts and styles, their unit tests, and the tests' support code. */
export const SOURCE_FILES = CODE_FILES.filter(
  (file) => /^(src|tests\/support)\//.test(file) && !FEATURE_TESTS.test(file),
)

/** The Markdown documents. Stories in `guide/` are verified by `etcdscope story` instead. */
export const DOCUMENTS = FILES.filter(
  (file) => file.endsWith('.md') && !/^(guide|tests\/fixtures)\//.test(file),
)
