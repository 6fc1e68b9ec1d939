import {
  ETCD_COMMAND_PATTERN,
  JOIN_CLUSTER_PATTERN,
  SHELL_PROMPT_PATTERN,
  type DocsCodeBlock,
} from '../model/doc-blocks.ts'

/** A code block found in a documentation page, with its `<pre>` element. */

export interface CodeBlock extends DocsCodeBlock {
  readonly pre: Element
}

/** Selector for elements inside a code block that are not code: line numbers and the site's buttons. */
const NON_CODE_SELECTOR = 'button,.ln,.lnt,.linenos,.lineno,.linenodiv,.line-numbers-rows,.copy'
/**
 * Matches blocks that cannot run: diffs, commands that need certificates, and usage synopses such as `[options]` or
 * `(a|b)`.
 */
const CANNOT_RUN = /^[-+] ?(?:etcd|ETCD)|--(?:ca)?cert\b|etcd[cu]tl [^#'"\n]*(?: \[\S.*\]| \(\S+\|| \.\.\.)/m

/**
 * Returns the page's runnable code blocks and those that may set variables, in document order, except any marked
 * `no-run`. Needs no layout, so it also works on a parsed HTML file. `script` is the element that loads `etcd-run.js`,
 * if there is one.
 */
export function findCodeBlocks(page: Document, script: Element | null): readonly CodeBlock[] {
  const onlyMarked = script?.getAttribute('data-run') === 'marked'
  const wrappers = [...page.querySelectorAll('[data-before]')]
  return [...page.querySelectorAll('pre')].flatMap((pre) => {
    if (pre.closest(`.no-run,${NON_CODE_SELECTOR}`) ?? pre.querySelector('pre,.no-run')) return []
    const text = extractCode(pre)
    const isWanted = !onlyMarked || (pre.closest('.run') ?? pre.querySelector('code.run')) !== null
    const runnable = isWanted && findFirstEtcdCommand(text) !== undefined && !CANNOT_RUN.test(text)
    const wrapper = pre.closest('[data-before]')
    const before = wrapper && {
      wrapper: wrappers.indexOf(wrapper),
      text: wrapper.getAttribute('data-before') ?? '',
    }
    return runnable || text.includes('=') ? [{ pre, text, runnable, before }] : []
  })
}

/** Returns the etcd release that a page declares in `data-etcd-release` or in its script's `data-release`, or null. */
export function readDeclaredRelease(page: Document, script: Element | null): string | null {
  const declared = page.querySelector('[data-etcd-release]')?.getAttribute('data-etcd-release')
  return (declared ?? script?.getAttribute('data-release'))?.replace(/^v/, '') || null
}

/** Returns the first line that runs an etcd client command or starts a new member, without its shell prompt. */
export function findFirstEtcdCommand(text: string): string | undefined {
  return text
    .replace(/\\\s*\n\s*/g, '')
    .split('\n')
    .map((line) =>
      line
        .replace(SHELL_PROMPT_PATTERN, '')
        .replace(/^\s*[#>] (?=\S*(?:etcd[cu]tl|ETCDCTL_))|^\s*#.*/, '')
        .trim(),
    )
    .find(
      (line) =>
        ETCD_COMMAND_PATTERN.test(line) ||
        (JOIN_CLUSTER_PATTERN.test(text) && /^[\w./]*\betcd(?: |$)/.test(line)),
    )
}

function extractCode(node: Node): string {
  if (node.nodeType !== 1) return node.nodeType === 3 ? (node.textContent ?? '') : ''
  const element = node as Element
  if (element.localName === 'br') return '\n'
  const text = [...element.childNodes].map(extractCode).join('')
  const isNumber = /^\s*\d+\s*$/.test(text) && /user-select: ?none/.test(element.getAttribute('style') ?? '')
  if (isNumber || element.matches(NON_CODE_SELECTOR)) return ''
  return element.localName === 'div' && !text.endsWith('\n') ? `${text}\n` : text
}
