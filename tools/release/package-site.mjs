import { cpSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'

import { listFilesRecursively } from './list-files.mjs'

/**
 * Copies a built site into the npm package, without the files that would make it three times as large: the app's
 * loading posters, and the posters of later steps that no article shows.
 * @param {string} dist
 * @param {string} target
 */
export function copySiteForPackage(dist, target) {
  const all = listFilesRecursively(dist)
  const pages = all.filter((path) => /^guide\/.*\.html$/.test(path))
  const shownPosters = new Set(
    pages.flatMap((page) => listPosters(page, readFileSync(join(dist, page), 'utf8'))),
  )
  const isOmitted = (path) => {
    if (/^guide\/.*-at-\d+\.json$/.test(path)) return true
    const step = /^guide\/.*-(\d+)\.svg$/.exec(path)?.[1] ?? '1'
    return step !== '1' && !shownPosters.has(path)
  }
  for (const path of all.filter((one) => !isOmitted(one))) cpSync(join(dist, path), join(target, path))
}

/** Returns the site-relative paths of the posters that a page's `<etcd-scope>` elements show. */
function listPosters(page, html) {
  return (html.match(/<etcd-scope [^>]*>/g) ?? []).flatMap((element) => {
    const [, story] = / (?:scene|lesson)="([^"]*)"/.exec(element) ?? []
    const [, step = '1'] = / step="(\d+)"/.exec(element) ?? []
    return story === undefined ? [] : `${posix.dirname(page)}/${story}-${step}.svg`
  })
}
