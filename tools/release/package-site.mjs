import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'

import { listFilesRecursively } from './offline.mjs'

/**
 * Copies a built site into the npm package, without the files that would make it three times as large: the static page
 * of each story, the app's loading posters, and the posters of later steps that no remaining page shows. A link to an
 * omitted page opens its story in the app instead. The package is served from another site's origin, so it has no
 * sitemap or link previews either.
 * @param {string} dist
 * @param {string} target
 */
export function copySiteForPackage(dist, target) {
  const all = new Set(listFilesRecursively(dist))
  const read = (path) => readFileSync(join(dist, path), 'utf8')
  const isGuidePage = (path) => /^guide\/.*\.html$/.test(path)
  const isStoryPage = (path) => isGuidePage(path) && all.has(path.replace(/\.html$/, '-1.svg'))
  const pages = [...all].filter((path) => isGuidePage(path) && !isStoryPage(path))
  const shownPosters = new Set(pages.flatMap((page) => listPosters(page, read(page))))
  const isOmitted = (path) => {
    if (isStoryPage(path) || /^(sitemap\.xml$|guide\/cards\/|guide\/.*-at-\d+\.js$)/.test(path)) return true
    const step = /^guide\/.*-(\d+)\.svg$/.exec(path)?.[1] ?? '1'
    return step !== '1' && !shownPosters.has(path)
  }
  const relink = (page) =>
    read(page).replaceAll(/href="([\w./-]+\.html)"/g, (link, href) => {
      const path = posix.join(posix.dirname(page), href)
      if (!isStoryPage(path)) return link
      const [, hash = ''] = /class="open"[^>]* href="\.\.\/\.\.\/(#[^"]*)"/.exec(read(path)) ?? []
      return `data-proofer-ignore href="../../index.html${hash}"`
    })
  for (const path of [...all].filter((one) => !isOmitted(one))) {
    mkdirSync(dirname(join(target, path)), { recursive: true })
    writeFileSync(join(target, path), pages.includes(path) ? relink(path) : readFileSync(join(dist, path)))
  }
}

/** Returns the site-relative paths of the posters that a page's `<etcd-scope>` elements show. */
function listPosters(page, html) {
  return (html.match(/<etcd-scope [^>]*>/g) ?? []).flatMap((element) => {
    const [, story] = / (?:scene|lesson)="([^"]*)"/.exec(element) ?? []
    const [, step = '1'] = / step="(\d+)"/.exec(element) ?? []
    return story === undefined ? [] : `${posix.dirname(page)}/${story}-${step}.svg`
  })
}
