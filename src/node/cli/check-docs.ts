import { parseHTML } from 'linkedom'

import { blocksOf, releaseOf } from '../../embed/code-blocks/page-blocks.ts'
import { PageSession } from '../../sim/code-blocks/page-session.ts'
import type { BlockAnswer, PageBlock } from '../../model/blocks.ts'
import { NEWEST, parseRelease, type Release } from '../../model/releases/release-name.ts'
import { type Args, releaseFlag } from './args.ts'
import { judge, type DocsVerdict, type Judged } from './docs-verdict.ts'
import { badUsage, type Io } from './io.ts'
import { papersIn } from './papers.ts'
import { readText } from './recording-source.ts'

interface Finding extends Judged {
  readonly file: string
  /** Counted from 1 among those that run. */
  readonly block: number
  readonly release: Release
  readonly command: string
}

const SHOWN_LINES = 6
/** What a reader would type; a page that logs in tells which passwords it means. */
const PASSWORD = 'password'

/**
 * `etcdscope check-docs`: runs each built page from top to bottom on a cluster of its own, and lists the printed answers that are not those
 * of its release. Exit code 1 when one is outdated, with `--strict` also when one differs; 2 when no page has a block.
 */
export function checkDocsCommand(args: Args, io: Io): number {
  const { positional, flags } = args
  const usual = releaseFlag(args)
  if (!usual.ok) return badUsage(io, usual.error)
  if (positional.length === 0) return badUsage(io, 'check-docs needs the folder of a built site, or a page')
  const files = papersIn(positional, /\.html?$/i)
  if (!files.ok) return badUsage(io, files.error)
  const findings: Finding[] = []
  let pages = 0
  for (const file of files.value) {
    const html = readText(file)
    if (!html.ok) return badUsage(io, html.error)
    const found = /etcd[cu]tl|curl/.test(html.value) ? checkPage(html.value, usual.value ?? NEWEST) : []
    if ('error' in found) {
      if (!found.isOther) return badUsage(io, `${file}: ${found.error}`)
      io.err(`${file} is left out: ${found.error}\n`)
    } else if (found.length > 0) {
      pages++
      findings.push(...found.map((one) => ({ file, ...one })))
    }
  }
  if (pages === 0)
    return badUsage(
      io,
      `found no block to run in ${files.value.length} HTML files: check-docs reads a site after it is built`,
    )
  const count = (verdict: DocsVerdict): number => findings.filter((one) => one.verdict === verdict).length
  const wrong = findings.filter(({ verdict }) => verdict === 'outdated' || verdict === 'differs')
  if (flags.has('json')) io.out(`${JSON.stringify({ pages, commands: findings })}\n`)
  else {
    io.out(wrong.map(humanRows).join(''))
    if (count('differs') > 0)
      io.out(
        'What DIFFERS may only suppose keys or members that no block makes: data-before can make them.\n',
      )
    if (count('unchecked') > 0)
      io.out(
        'Not compared is a command without a printed answer, with a pipe, or of a kind that was never held against a real etcd: --json names them.\n',
      )
    io.out(
      `${pages} pages, ${findings.length} commands: ${count('same')} as printed, ${count('outdated')} outdated, ${count('differs')} differ, ${count('unchecked')} not compared\n`,
    )
  }
  return (flags.has('strict') ? wrong.length : count('outdated')) > 0 ? 1 : 0
}

/** Or why the page's release is none. `isOther`: it is about an etcd that is not here, and not mistyped. */
function checkPage(
  html: string,
  usual: Release,
): readonly Omit<Finding, 'file'>[] | { readonly error: string; readonly isOther: boolean } {
  const { document } = parseHTML(html)
  const script = document.querySelector('script[src*="etcd-run"]')
  const blocks = blocksOf(document, script)
  if (!blocks.some(({ runs }) => runs)) return []
  const named = releaseOf(document, script) ?? usual
  const release = parseRelease(named)
  if (!release.ok) return { error: release.error, isOther: /^[234]\.\d(?:\.\d+)?$/.test(named) }
  return runPage(blocks, release.value).flatMap(({ lines }, i) =>
    lines
      .filter(({ command }) => /etcd[cu]tl|curl/.test(command))
      .map((line) => ({ block: i + 1, release: release.value, command: line.command, ...judge(line) })),
  )
}

/** As a reader who goes from top to bottom, gives passwords, and stops what stays open. One answer for each block that runs. */
export function runPage(blocks: readonly PageBlock[], release: Release): readonly BlockAnswer[] {
  const session = new PageSession(blocks, release)
  const page = blocks.map(({ text }) => text).join('\n')
  return blocks.flatMap(({ runs }, block) => {
    const own = (answers: readonly BlockAnswer[]): BlockAnswer | undefined =>
      answers.find((one) => one.block === block)
    let answer = runs ? own(session.act({ does: 'run', block })) : undefined
    while (answer?.state === 'secret') {
      const user =
        /(?:user (?:add|passwd)|--user)[= ](\w+)/.exec(answer.lines.at(-1)?.command ?? '')?.[1] ?? ''
      const text = new RegExp(`--user[= ]"?${user}:([^\\s"]+)`).exec(page)?.[1] ?? PASSWORD
      answer = own(session.act({ does: 'type', block, text }))
    }
    if (answer !== undefined && answer.state !== 'ended') answer = own(session.act({ does: 'stop', block }))
    return answer ?? []
  })
}

function humanRows({ file, block, release, command, verdict, printed, answered }: Finding): string {
  const rows = (who: string, lines: readonly string[]): string => {
    const shown = [...lines.slice(0, SHOWN_LINES), ...(lines.length > SHOWN_LINES ? ['…'] : [])]
    return (shown.length === 0 ? ['(nothing)'] : shown)
      .map((line, i) => `  ${(i === 0 ? who : '').padEnd(13)}${line}\n`)
      .join('')
  }
  const line = command.replace(/\s*\\\n\s*/g, ' ')
  return `${verdict.toUpperCase()} ${file}, block ${block}: ${line}\n${rows('the page:', printed)}${rows(`etcd ${release}:`, answered)}\n`
}
