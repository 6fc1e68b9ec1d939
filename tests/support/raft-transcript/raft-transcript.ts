import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import { runRaftTranscript } from './run-transcript.ts'
import { err, ok, type Result } from '../../../src/base/result.ts'
import { getFlag, type ParsedArgs, usageError, type CommandIo } from '../../../src/node/cli/args.ts'

interface Options {
  readonly paths: readonly string[]
  readonly rewrite: boolean
  readonly outDir: string | null
  readonly json: boolean
}

/** A script file, and its path relative to the command-line argument under which it was found. */
interface Script {
  readonly file: string
  readonly relative: string
}

/**
 * `raft-transcript PATH… [--rewrite [--out DIR]] [--json]`: runs data-driven Raft scripts. Returns exit code 0 if all
 * pass, 1 if one fails or is invalid, and 2 for bad usage.
 */
export function raftTranscriptCommand(args: ParsedArgs, io: CommandIo): number {
  const options = parseOptions(args)
  const scripts = options.ok ? findScripts(options.value.paths) : options
  if (!options.ok || !scripts.ok)
    return usageError(io, options.ok ? (scripts.ok ? '' : scripts.error) : options.error)
  const reports = scripts.value.map((script) => runScript(script, options.value))
  const passed = reports.filter((one) => one.passed).length
  const failed = reports.length - passed
  if (options.value.json) io.out(`${JSON.stringify({ files: reports, passed, failed })}\n`)
  else {
    for (const one of reports) printReport(one, io)
    io.out(`${passed} passed, ${failed} failed\n`)
  }
  return failed === 0 ? 0 : 1
}

/** The result of one script, as reported by `--json`. */
interface ScriptReport {
  readonly file: string
  readonly passed: boolean
  /** Why the script could not be parsed or run to its end. */
  readonly error?: { readonly line: number; readonly reason: string }
  readonly failures: readonly { readonly line: number; readonly directive: string; readonly diff: string }[]
}

function runScript(script: Script, options: Options): ScriptReport {
  const { file } = script
  const { failures, scriptError, output } = runRaftTranscript(readFileSync(file, 'utf8'))
  // Never rewrite a script that aborted, because its remaining outputs would be lost.
  if (options.rewrite && scriptError === null) {
    const target = options.outDir === null ? file : join(options.outDir, script.relative)
    mkdirSync(dirname(target), { recursive: true })
    writeFileSync(target, output)
    return { file, passed: true, failures: [] }
  }
  return {
    file,
    passed: failures.length === 0 && scriptError === null,
    ...(scriptError !== null && { error: scriptError }),
    failures: failures.map(({ directive, diff }) => ({
      line: directive.line,
      directive: directive.name,
      diff,
    })),
  }
}

function printReport({ file, error, failures }: ScriptReport, io: CommandIo): void {
  for (const { line, directive, diff } of failures) {
    const at = `${file}:${line}`
    io.out(`--- ${at} ${directive} (expected)\n+++ ${at} ${directive} (actual)\n${diff}`)
  }
  if (error !== undefined) io.err(`${file}:${error.line}: ${error.reason}\n`)
}

function parseOptions(args: ParsedArgs): Result<Options> {
  const { positional, flags } = args
  const [rewrite, outDir] = [flags.has('rewrite'), getFlag(args, 'out')]
  if (outDir === '') return err('--out needs a folder')
  if (positional.length === 0) return err('a file or folder is missing')
  if (outDir !== null && !rewrite) return err('--out goes with --rewrite')
  return ok({ paths: positional, rewrite, outDir, json: flags.has('json') })
}

function findScripts(paths: readonly string[]): Result<readonly Script[]> {
  const scripts: Script[] = []
  for (const path of paths) {
    const found = statSync(path, { throwIfNoEntry: false })
    if (found === undefined) return err(`${path} does not exist`)
    if (!found.isDirectory()) {
      scripts.push({ file: path, relative: basename(path) })
      continue
    }
    for (const file of textFilesIn(path)) scripts.push({ file, relative: relative(path, file) })
  }
  return scripts.length === 0 ? err(`no *.txt under ${paths.join(', ')}`) : ok(scripts)
}

function textFilesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name)
      if (entry.isDirectory()) return textFilesIn(path)
      return entry.isFile() && entry.name.endsWith('.txt') ? [path] : []
    })
}
