import { readFileSync } from 'node:fs'

import type { EtcdctlCase } from './support/etcdctl-transcript/etcdctl-case.ts'
import { normalise } from './support/etcdctl-transcript/etcdctl-normal.ts'
import { commandOf } from '../src/embed/code-blocks/page-blocks.ts'
import { JOINS, type PageBlock } from '../src/model/blocks.ts'

/**
 * The commands of 18 pages of etcd's documentation, with what real servers answered to them from top to bottom. Three answers are of a later
 * session (3.6.17 under goreman 0.3.12): goreman's two, and `snapshot status` after the page's own loop, which the first session had replaced.
 */
export interface DocsPage {
  readonly release: string
  /** The typed lines, by the number of their fence in the page's source. */
  readonly blocks: Readonly<Record<string, readonly string[]>>
  readonly cases: readonly Captured[]
}

interface Captured {
  readonly block: number
  readonly line: string
  readonly argv: readonly string[]
  readonly stdout: string
  readonly stderr: string
  readonly stdin?: string
  readonly during?: readonly string[]
  readonly before?: string
}

export const DOCS_PAGES = JSON.parse(
  readFileSync(new URL('fixtures/docs-pages.json', import.meta.url), 'utf8'),
) as Readonly<Record<string, DocsPage>>

/** Servers that were started and stopped by hand when the answers were captured. */
const BY_HAND: Readonly<Record<string, string>> = {
  'op-guide/maintenance 8': 'stop infra3',
  'op-guide/maintenance 10': 'start infra3',
  'op-guide/runtime-configuration 7': 'member update 9bf1b35fc7761a23 --peer-urls=http://127.0.0.1:42380',
  'op-guide/runtime-configuration 14': 'start 9bf1b35fc7761a23; member promote 9bf1b35fc7761a23',
}

/** What the reader types when he is asked, in its order. */
export const TYPED: Readonly<Record<string, readonly string[]>> = {
  'demo 1': ['rootpw', 'rootpw', '123', '123'],
  'op-guide/maintenance 8': ['infra3.etcd'],
}

/** A block's `data-before`: the keys of which the page says that they are there. */
export function beforeOf(name: string, block: number): string | null {
  return (
    BY_HAND[`${name} ${block}`] ?? DOCS_PAGES[name]?.cases.find((one) => one.block === block)?.before ?? null
  )
}

/** The block as such a page shows it: with prompts, what is typed to a command and beside it, and the id that `member add` gave. */
export function textOf(name: string, block: number): string {
  const { blocks, cases } = DOCS_PAGES[name] as DocsPage
  const own = cases.filter((one) => one.block === block)
  const beside = own.flatMap(({ stdin = '', during = [], before, argv }, i) => {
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
  const token = own.some(({ line }) => line.includes('/authenticate'))
    ? ['{"token":"sssvIpwfnLAcWAQH.9"}']
    : []
  return [...typed, ...beside, ...token].join('\n')
}

/** The blocks of a page as `etcd-run.js` finds them, each with its number. */
export function blocksOfPage(name: string): readonly (PageBlock & { readonly number: number })[] {
  return Object.keys((DOCS_PAGES[name] as DocsPage).blocks)
    .map(Number)
    .map((number) => {
      const [text, supposed] = [textOf(name, number), beforeOf(name, number)]
      const before = supposed === null ? null : { wrapper: number, text: supposed }
      return { number, text, runs: commandOf(text) !== undefined, before }
    })
}

/** What a block was seen to print: for each command its two streams. */
export interface Printed {
  /** '' where the block has only one. */
  readonly command: string
  readonly stdout: string
  readonly stderr: string
}

/** How the answers of a block differ from the captured ones; '' when they do not, null when none was captured. */
export function differenceOf(name: string, block: number, printed: readonly Printed[]): string | null {
  const { blocks, cases } = DOCS_PAGES[name] as DocsPage
  const words = (line: string): string => line.replace(/\s+/g, ' ').trim()
  // After a server was started, the capture looked at the members with a line that the page does not have.
  let own = JOINS.test(textOf(name, block)) ? [] : cases.filter((one) => one.block === block)
  // The same commands once more.
  if (own.length === 0)
    own = (blocks[block] ?? []).flatMap(
      (line) => cases.findLast((one) => sorted(one.line) === sorted(line)) ?? [],
    )
  if (own.length === 0) return null
  if (own.length > 1 && own.every(({ argv }) => argv.includes('watch')))
    own = [{ ...(own[0] as Captured), stdout: own.map(({ stdout }) => stdout).join('') }]
  const left = printed.filter(({ command, stdout, stderr }) => command + stdout + stderr !== '')
  return own
    .map((one) => {
      // Its answer goes into a variable, and is seen in the next command's.
      if (one.line.startsWith('rev=')) return ''
      const at = left.findIndex(
        ({ command }) => command === '' || sorted(words(command)) === sorted(words(one.line)),
      )
      const [got = { stdout: '', stderr: '' }] = at < 0 ? [] : left.splice(at, 1)
      const [want, have] = [normal(one, one), normal(one, got)]
      return want === have ? '' : `${one.line}\n  captured: ${want}\n  answered: ${have}\n`
    })
    .join('')
}

function sorted(line: string): string {
  return line.split(' ').sort().join(' ')
}

/** Beside what may differ in every session: ids and tokens, who leads, and what the capture called the members that it added. */
function normal({ argv, line }: Captured, output: Pick<Printed, 'stdout' | 'stderr'>): string {
  let stdout = output.stdout
    .replace(
      /\b(?!8211f1d0f64f3269|91bc3c398fb3c146|fd422379fda50e48|ef37ad9dc622a7c4)(?=\d*[a-f])[0-9a-f]{15,16}\b/g,
      '<id>',
    )
    // Whoever was asked too much raises the alarm: the capture asked all three.
    .replace(/^\|[ |]*(memberID:\d+|alarm:NOSPACE ,?) [ |]*\n/gm, '')
    .replace(/^Member +/m, 'Member ')
    .replace(/"token":"\w{16}\.\d+"/, '<token>')
    .replace(/^(etcd_server_is_leader) [01]$/m, '$1 <who>')
    .replace(/^(ETCD_NAME|ETCD_INITIAL_ADVERTISE_PEER_URLS)=.*/gm, '$1=<added>')
    .replace(/(?<=^ETCD_INITIAL_CLUSTER="(?:.*,)?)(?!infra[12]=http:\/\/127)[^,"\n]+/gm, '<added>')
  // All series were too many to keep.
  if (line.includes('grep -v debugging')) stdout = /^$|^# HELP(?![^]*debugging)/.test(stdout) ? '' : stdout
  const { stdout: out, stderr } = normalise(
    { argv, exit: 0 } as EtcdctlCase,
    { stdout, stderr: output.stderr, exit: 0 },
    {},
  )
  return JSON.stringify(out + stderr)
}
