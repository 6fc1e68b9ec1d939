import { parseHTML } from 'linkedom'

import { findCodeBlocks, readDeclaredRelease } from '../embed/find-code-blocks.ts'
import { DocsPageSession } from '../worker/page-session.ts'
import type { CodeBlockResult, DocsCodeBlock } from '../model/doc-blocks.ts'
import { DEFAULT_RELEASE, parseRelease, type EtcdRelease } from '../../../model/releases/release-name.ts'
import { type ParsedArgs, parseReleaseFlag } from '../../../node/cli/args.ts'
import { compareDocumentedOutput, type DocsOutputVerdict, type DocsOutputComparison } from './docs-verdict.ts'
import { usageError, type CommandIo } from '../../../node/cli/io.ts'
import { findDocumentFiles } from '../../../node/cli/find-documents.ts'
import { readTextFile } from '../../../node/cli/recording-source.ts'

interface Finding extends DocsOutputComparison {
  readonly file: string
  /** Number of the block among the page's runnable blocks, starting at 1. */
  readonly block: number
  readonly release: EtcdRelease
  readonly command: string
}

const SHOWN_LINES = 6
/** Password to enter at a prompt, unless the page gives the user's password in a `--user` flag. */
const PASSWORD = 'password'

/**
 * Runs `etcdscope check-docs`: executes each built page's code blocks on a new cluster and lists documented output that
 * does not match the page's release. Exits with 1 if any is outdated (or differs, with `--strict`), and with 2 if no
 * page has a runnable block.
 */
export function checkDocsCommand(args: ParsedArgs, io: CommandIo): number {
  const { positional, flags } = args
  const defaultRelease = parseReleaseFlag(args)
  if (!defaultRelease.ok) return usageError(io, defaultRelease.error)
  if (positional.length === 0) return usageError(io, 'check-docs needs the folder of a built site, or a page')
  const files = findDocumentFiles(positional, /\.html?$/i)
  if (!files.ok) return usageError(io, files.error)
  const findings: Finding[] = []
  let pages = 0
  for (const file of files.value) {
    const html = readTextFile(file)
    if (!html.ok) return usageError(io, html.error)
    const found = /etcd[cu]tl|curl/.test(html.value)
      ? checkPage(html.value, defaultRelease.value ?? DEFAULT_RELEASE)
      : []
    if ('error' in found) {
      if (!found.isUnsupported) return usageError(io, `${file}: ${found.error}`)
      io.err(`${file} is left out: ${found.error}\n`)
    } else if (found.length > 0) {
      pages++
      findings.push(...found.map((one) => ({ file, ...one })))
    }
  }
  if (pages === 0)
    return usageError(
      io,
      `found no block to run in ${files.value.length} HTML files: check-docs reads a site after it is built`,
    )
  const count = (verdict: DocsOutputVerdict): number =>
    findings.filter((one) => one.verdict === verdict).length
  const wrong = findings.filter(({ verdict }) => verdict === 'outdated' || verdict === 'differs')
  if (flags.has('json')) io.out(`${JSON.stringify({ pages, commands: findings })}\n`)
  else {
    io.out(wrong.map(formatFinding).join(''))
    if (count('differs') > 0)
      io.out(
        'A block that DIFFERS may just assume keys or members that no block creates: add them with data-before.\n',
      )
    if (count('unchecked') > 0)
      io.out(
        'Commands are not compared if they have no printed output, use a pipe, or were never verified against a real etcd: --json lists them.\n',
      )
    io.out(
      `${pages} pages, ${findings.length} commands: ${count('same')} as printed, ${count('outdated')} outdated, ${count('differs')} differ, ${count('unchecked')} not compared\n`,
    )
  }
  return (flags.has('strict') ? wrong.length : count('outdated')) > 0 ? 1 : 0
}

/**
 * Checks the commands of one HTML page. Returns an error if its release is invalid, with `isUnsupported` set if the
 * release is well formed but not simulated.
 */
function checkPage(
  html: string,
  defaultRelease: EtcdRelease,
): readonly Omit<Finding, 'file'>[] | { readonly error: string; readonly isUnsupported: boolean } {
  const { document } = parseHTML(html)
  const script = document.querySelector('script[src*="etcd-run"]')
  const blocks = findCodeBlocks(document, script)
  if (!blocks.some(({ runnable }) => runnable)) return []
  const named = readDeclaredRelease(document, script) ?? defaultRelease
  const release = parseRelease(named)
  if (!release.ok) return { error: release.error, isUnsupported: /^[234]\.\d(?:\.\d+)?$/.test(named) }
  return runDocsCodeBlocks(blocks, release.value).flatMap(({ lines }, i) =>
    lines
      .filter(({ command }) => /etcd[cu]tl|curl/.test(command))
      .map((line) => ({
        block: i + 1,
        release: release.value,
        command: line.command,
        ...compareDocumentedOutput(line),
      })),
  )
}

/**
 * Runs a page's blocks from top to bottom, answering password prompts and stopping commands that keep running. Returns
 * one result per runnable block.
 */
function runDocsCodeBlocks(
  blocks: readonly DocsCodeBlock[],
  release: EtcdRelease,
): readonly CodeBlockResult[] {
  const session = new DocsPageSession(blocks, release)
  const page = blocks.map(({ text }) => text).join('\n')
  return blocks.flatMap(({ runnable }, block) => {
    const findResult = (results: readonly CodeBlockResult[]): CodeBlockResult | undefined =>
      results.find((one) => one.block === block)
    let result = runnable ? findResult(session.act({ action: 'run', block })) : undefined
    while (result?.state === 'secret') {
      const user =
        /(?:user (?:add|passwd)|--user)[= ](\w+)/.exec(result.lines.at(-1)?.command ?? '')?.[1] ?? ''
      const text = new RegExp(`--user[= ]"?${user}:([^\\s"]+)`).exec(page)?.[1] ?? PASSWORD
      result = findResult(session.act({ action: 'type', block, text }))
    }
    if (result !== undefined && result.state !== 'ended')
      result = findResult(session.act({ action: 'stop', block }))
    return result ?? []
  })
}

function formatFinding({ file, block, release, command, verdict, printed, answered }: Finding): string {
  const rows = (label: string, lines: readonly string[]): string => {
    const shown = [...lines.slice(0, SHOWN_LINES), ...(lines.length > SHOWN_LINES ? ['…'] : [])]
    return (shown.length === 0 ? ['(nothing)'] : shown)
      .map((line, i) => `  ${(i === 0 ? label : '').padEnd(13)}${line}\n`)
      .join('')
  }
  const line = command.replace(/\s*\\\n\s*/g, ' ')
  return `${verdict.toUpperCase()} ${file}, block ${block}: ${line}\n${rows('the page:', printed)}${rows(`etcd ${release}:`, answered)}\n`
}
