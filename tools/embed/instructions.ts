import { existsSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { quote } from 'shlex'

import { formatElement, formatHeadTags, formatSnippet } from '../../src/embed/snippet.ts'
import type { Figure } from '../../src/node/prerender/figures.ts'

/** The folders whose content a site generator serves at its root. */
const SITE_ROOTS = ['static', 'public', 'docs']
const HUGO_CONFIGS = ['hugo.toml', 'hugo.yaml', 'hugo.json', 'config.toml', 'config.yaml', 'config/_default']

/** Returns the URL path at which a site probably serves a folder, such as `/etcdscope/` for `my-site/static/etcdscope`. */
export function guessUrlPath(folder: string): string {
  const parts = folder.split(sep)
  const root = parts.findLastIndex((part) => SITE_ROOTS.includes(part))
  const served = parts.slice(root < 0 ? -1 : root + 1)
  return `/${served.map((part) => `${encodeURIComponent(part)}/`).join('')}`
}

/**
 * Returns a snippet for each figure, and what else the author has to do. The `named` figures come last, where a terminal
 * still shows them. `folder` and `cwd` are absolute.
 */
export function formatInstructions(
  folder: string,
  cwd: string,
  figures: readonly Figure[],
  named: readonly Figure[],
): string {
  const site = guessUrlPath(folder)
  const toSnippet = ({ attributes, still }: Figure) => ({
    site,
    attributes,
    still: { path: still.path, alt: still.draw().alt },
  })
  const snippets = figures.filter((figure) => !named.includes(figure)).map(toSnippet)
  const paragraphs = [
    'Paste any of these figures into a page, as HTML or MDX:',
    ...snippets.map(formatElement),
    'Load these two files once in each page, or in your site’s config:',
    formatHeadTags(site),
    `The snippets expect this folder at ${site}. If your site has a base path, put it in front: /my-docs${site}.`,
  ]
  const hugoSite = dirname(dirname(folder))
  const isHugo =
    folder === join(hugoSite, 'static/etcdscope') &&
    HUGO_CONFIGS.some((file) => existsSync(join(hugoSite, file)))
  if (isHugo) {
    const layouts = fileURLToPath(new URL('../../hugo/layouts', import.meta.url))
    const paths = [layouts, hugoSite].map((path) => quote(relative(cwd, path) || '.'))
    paragraphs.push(
      'Hugo omits raw HTML, so use the shortcode instead. It adds the two files, the still and the base path. Install it once:',
      `cp -r ${paths.join(' ')}`,
      snippets.map((snippet) => formatSnippet('hugo', snippet)).join('\n'),
    )
  }
  if (named.length > 0)
    paragraphs.push(
      named.length === 1 ? 'Your figure:' : 'Your figures:',
      ...named.map((figure) => formatSnippet(isHugo ? 'hugo' : 'mdx', toSnippet(figure))),
    )
  return paragraphs.join('\n\n')
}
