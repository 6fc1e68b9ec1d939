import { ASKS_ETCD, JOINS, PROMPT, type PageBlock } from '../../model/blocks.ts'

/** Reads a page as any maker of sites writes it. It asks nothing of a layout, so it works on a parsed file, too. */

export interface FoundBlock extends PageBlock {
  readonly pre: Element
}

/** Line numbers, and buttons of the site. */
const NO_TEXT = 'button,.ln,.lnt,.linenos,.lineno,.linenodiv,.line-numbers-rows,.copy'
/** It needs certificates, is a diff, or only shows how a command is built: `[options]`, `(a|b)`. */
const CANNOT_RUN = /^[-+] ?(?:etcd|ETCD)|--(?:ca)?cert\b|etcd[cu]tl [^#'"\n]*(?: \[\S.*\]| \(\S+\|| \.\.\.)/m

/** All code blocks that are not taken out, in their order; `script` is the one that loads `etcd-run.js`, if the page has it. */
export function blocksOf(page: Document, script: Element | null): readonly FoundBlock[] {
  const onlyMarked = script?.getAttribute('data-run') === 'marked'
  const wrappers = [...page.querySelectorAll('[data-before]')]
  return [...page.querySelectorAll('pre')].flatMap((pre) => {
    if (pre.closest(`.no-run,${NO_TEXT}`) ?? pre.querySelector('pre,.no-run')) return []
    const text = textOf(pre)
    const isWanted = !onlyMarked || (pre.closest('.run') ?? pre.querySelector('code.run')) !== null
    const runs = isWanted && commandOf(text) !== undefined && !CANNOT_RUN.test(text)
    const wrapper = pre.closest('[data-before]')
    const before = wrapper && {
      wrapper: wrappers.indexOf(wrapper),
      text: wrapper.getAttribute('data-before') ?? '',
    }
    return runs || text.includes('=') ? [{ pre, text, runs, before }] : []
  })
}

/** The release that a page says it is about: anywhere in it, or on its script. */
export function releaseOf(page: Document, script: Element | null): string | null {
  const said = page.querySelector('[data-etcd-release]')?.getAttribute('data-etcd-release')
  return (said ?? script?.getAttribute('data-release'))?.replace(/^v/, '') || null
}

/** The first line that asks etcd something or starts a new member, without its prompt. */
export function commandOf(text: string): string | undefined {
  return text
    .replace(/\\\s*\n\s*/g, '')
    .split('\n')
    .map((line) =>
      line
        .replace(PROMPT, '')
        .replace(/^\s*[#>] (?=\S*(?:etcd[cu]tl|ETCDCTL_))|^\s*#.*/, '')
        .trim(),
    )
    .find((line) => ASKS_ETCD.test(line) || (JOINS.test(text) && /^[\w./]*\betcd(?: |$)/.test(line)))
}

function textOf(node: Node): string {
  if (node.nodeType !== 1) return node.nodeType === 3 ? (node.textContent ?? '') : ''
  const element = node as Element
  if (element.localName === 'br') return '\n'
  const text = [...element.childNodes].map(textOf).join('')
  const isNumber = /^\s*\d+\s*$/.test(text) && /user-select: ?none/.test(element.getAttribute('style') ?? '')
  if (isNumber || element.matches(NO_TEXT)) return ''
  return element.localName === 'div' && !text.endsWith('\n') ? `${text}\n` : text
}
