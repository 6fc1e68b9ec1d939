import { readFileSync } from 'node:fs'

import type { EtcdctlTestCase } from '../../../../tests/support/etcdctl-transcript/etcdctl-case.ts'
import { normalizeEtcdctlOutput } from '../../../../tests/support/etcdctl-transcript/normalize-output.ts'
import { findFirstEtcdCommand } from '../embed/find-code-blocks.ts'
import { JOIN_CLUSTER_PATTERN, type DocsCodeBlock } from '../model/doc-blocks.ts'

/**
 * The commands of one of 18 pages of etcd's documentation, with the output captured by running them in order on real
 * servers. Three outputs come from a later session (3.6.17 under goreman 0.3.12): goreman's two, and `snapshot status`
 * after the page's own loop, which the first session had replaced.
 */
export interface DocsPageFixture {
  readonly release: string
  /** The command lines of each block, keyed by the number of its code fence in the page's source. */
  readonly blocks: Readonly<Record<string, readonly string[]>>
  readonly cases: readonly CapturedCommand[]
}

interface CapturedCommand {
  readonly block: number
  readonly line: string
  readonly argv: readonly string[]
  readonly stdout: string
  readonly stderr: string
  readonly stdin?: string
  readonly during?: readonly string[]
  readonly before?: string
}

export const DOCS_PAGE_FIXTURES = JSON.parse(
  readFileSync(new URL('../../../../tests/fixtures/docs-pages.json', import.meta.url), 'utf8'),
) as Readonly<Record<string, DocsPageFixture>>

/**
 * Steps that were performed manually during the capture, such as starting or stopping a server, keyed by page and
 * block.
 */
const MANUAL_STEPS: Readonly<Record<string, string>> = {
  'op-guide/maintenance 8': 'stop infra3',
  'op-guide/maintenance 10': 'start infra3',
  'op-guide/runtime-configuration 7': 'member update 9bf1b35fc7761a23 --peer-urls=http://127.0.0.1:42380',
  'op-guide/runtime-configuration 14': 'start 9bf1b35fc7761a23; member promote 9bf1b35fc7761a23',
}

/** The user's responses to interactive prompts, in order, keyed by page and block. */
export const DOCS_PROMPT_ANSWERS: Readonly<Record<string, readonly string[]>> = {
  'demo 1': ['rootpw', 'rootpw', '123', '123'],
  'op-guide/maintenance 8': ['infra3.etcd'],
}

/**
 * Returns a block's `data-before` value: the setup that the page assumes has already happened. Null if there is none.
 */
export function getCodeBlockSetup(name: string, block: number): string | null {
  return (
    MANUAL_STEPS[`${name} ${block}`] ??
    DOCS_PAGE_FIXTURES[name]?.cases.find((one) => one.block === block)?.before ??
    null
  )
}

/**
 * Reconstructs a block's text as a documentation page shows it: with prompts, stdin, commands run in other terminals,
 * and the id printed by `member add`.
 */
export function buildCodeBlockText(name: string, block: number): string {
  const { blocks, cases } = DOCS_PAGE_FIXTURES[name] as DocsPageFixture
  const captured = cases.filter((one) => one.block === block)
  const beside = captured.flatMap(({ stdin = '', during = [], before, argv }, i) => {
    if (argv.includes('txn') && argv[0] === 'etcdctl') return [stdin]
    if (!argv.includes('watch'))
      return argv.includes('member') && argv.includes('add') ? ['Member 9bf1b35fc7761a23 added'] : []
    const aside = (lines: readonly string[]) => lines.map((line) => `# in another terminal: etcdctl ${line}`)
    const typed = stdin
      .split('\n')
      .slice(i, -1)
      .map((line) => `$ ${line}`)
    return [...aside(i > 0 ? (before?.split('; ') ?? []) : []), ...typed, ...aside(during)]
  })
  const typed = (blocks[block] ?? []).map((line) => (/^\s/.test(line) ? line : `$ ${line}`))
  const token = captured.some(({ line }) => line.includes('/authenticate'))
    ? ['{"token":"sssvIpwfnLAcWAQH.9"}']
    : []
  return [...typed, ...beside, ...token].join('\n')
}

/** Returns a page's code blocks as `etcd-run.js` would find them, each with its fence number. */
export function getDocsPageBlocks(name: string): readonly (DocsCodeBlock & { readonly number: number })[] {
  return Object.keys((DOCS_PAGE_FIXTURES[name] as DocsPageFixture).blocks)
    .map(Number)
    .map((number) => {
      const [text, setup] = [buildCodeBlockText(name, number), getCodeBlockSetup(name, number)]
      const before = setup === null ? null : { wrapper: number, text: setup }
      return { number, text, runnable: findFirstEtcdCommand(text) !== undefined, before }
    })
}

/** The stdout and stderr of one command in a code block. */
export interface CodeBlockCommandOutput {
  /** The command line, or '' if the block has only one command. */
  readonly command: string
  readonly stdout: string
  readonly stderr: string
}

/**
 * Describes how a block's output differs from the captured output. Returns '' if they match, and null if none was
 * captured.
 */
export function diffAgainstCapturedOutput(
  name: string,
  block: number,
  printed: readonly CodeBlockCommandOutput[],
): string | null {
  const { blocks, cases } = DOCS_PAGE_FIXTURES[name] as DocsPageFixture
  const collapseSpaces = (line: string): string => line.replace(/\s+/g, ' ').trim()
  // For a block that starts a server, the capture listed the members with a command that is not on the page.
  let captured = JOIN_CLUSTER_PATTERN.test(buildCodeBlockText(name, block))
    ? []
    : cases.filter((one) => one.block === block)
  // A block that repeats earlier commands is compared with their captured output.
  if (captured.length === 0)
    captured = (blocks[block] ?? []).flatMap(
      (line) => cases.findLast((one) => sortWords(one.line) === sortWords(line)) ?? [],
    )
  if (captured.length === 0) return null
  if (captured.length > 1 && captured.every(({ argv }) => argv.includes('watch')))
    captured = [
      { ...(captured[0] as CapturedCommand), stdout: captured.map(({ stdout }) => stdout).join('') },
    ]
  const left = printed.filter(({ command, stdout, stderr }) => command + stdout + stderr !== '')
  return captured
    .map((one) => {
      // This output goes into a variable, and is checked through the next command.
      if (one.line.startsWith('rev=')) return ''
      const at = left.findIndex(
        ({ command }) =>
          command === '' || sortWords(collapseSpaces(command)) === sortWords(collapseSpaces(one.line)),
      )
      const [got = { stdout: '', stderr: '' }] = at < 0 ? [] : left.splice(at, 1)
      const [want, have] = [normalizeOutput(one, one), normalizeOutput(one, got)]
      return want === have ? '' : `${one.line}\n  captured: ${want}\n  answered: ${have}\n`
    })
    .join('')
}

function sortWords(line: string): string {
  return line.split(' ').sort().join(' ')
}

/**
 * Normalizes what varies between sessions, and also ids, tokens, the current leader and the names of members added
 * during the capture.
 */
function normalizeOutput(
  { argv, line }: CapturedCommand,
  output: Pick<CodeBlockCommandOutput, 'stdout' | 'stderr'>,
): string {
  let stdout = output.stdout
    .replace(
      /\b(?!8211f1d0f64f3269|91bc3c398fb3c146|fd422379fda50e48|ef37ad9dc622a7c4)(?=\d*[a-f])[0-9a-f]{15,16}\b/g,
      '<id>',
    )
    // Only a member that exceeds its quota raises the alarm, and the capture wrote to all three.
    .replace(/^\|[ |]*(memberID:\d+|alarm:NOSPACE ,?) [ |]*\n/gm, '')
    .replace(/^Member +/m, 'Member ')
    .replace(/"token":"\w{16}\.\d+"/, '<token>')
    .replace(/^(etcd_server_is_leader) [01]$/m, '$1 <who>')
    .replace(/^(ETCD_NAME|ETCD_INITIAL_ADVERTISE_PEER_URLS)=.*/gm, '$1=<added>')
    .replace(/(?<=^ETCD_INITIAL_CLUSTER="(?:.*,)?)(?!infra[12]=http:\/\/127)[^,"\n]+/gm, '<added>')
  // The capture omits the full list of metrics, which was too long.
  if (line.includes('grep -v debugging')) stdout = /^$|^# HELP(?![^]*debugging)/.test(stdout) ? '' : stdout
  const { stdout: out, stderr } = normalizeEtcdctlOutput(
    { argv, exit: 0 } as EtcdctlTestCase,
    { stdout, stderr: output.stderr, exit: 0 },
    {},
  )
  return JSON.stringify(out + stderr)
}
