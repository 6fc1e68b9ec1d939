import { existsSync, readFileSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'

import { LANGS } from '../../src/base/lang.ts'
import { listFilesRecursively } from '../../tools/release/list-files.mjs'

const MAX_BYTES = 15_000_000
const GUIDE = 'static/etcdscope/guide'

/** Checks an unpacked package: its size, the files that its manifest names, its docs' links to the guide, and the links and posters of its pages. */
export function findPackageProblems(folder: string): readonly string[] {
  const read = (path: string): string => readFileSync(join(folder, path), 'utf8')
  const files: readonly string[] = listFilesRecursively(folder)
  const bytes = files.reduce((sum, file) => sum + statSync(join(folder, file)).size, 0)
  const pages = files.filter((file) => file.startsWith(GUIDE) && file.endsWith('.html'))
  const needed = [
    ...['LICENSE', 'NOTICE', 'README.md', 'hugo.yaml', 'layouts/shortcodes/etcdscope.html'],
    ...(read('package.json').match(/(?<=")[\w./-]+\.(?:ts|m?js)(?=")/g) ?? []),
    ...LANGS.flatMap((lang) =>
      [
        'gallery.html',
        'how-etcd-works.html',
        'playground-wal-1.svg',
        'wal-rotation-1.svg',
        'wal-rotation.js',
      ].map((name) => `${GUIDE}/${lang}/${name}`),
    ),
    ...files
      .filter((file) => file.endsWith('.md'))
      .flatMap((doc) =>
        (read(doc).match(/(?<=\]\()[\w./]*guide\/[\w./-]+/g) ?? []).map((path) => join(dirname(doc), path)),
      ),
    ...pages.flatMap((page) => {
      const links = read(page).match(/(?<= (?:href|src)=")[\w./-]+(?=["#])/g) ?? []
      const figures = read(page).matchAll(/<etcd-scope [^>]*(?:scene|lesson)="([\w-]+)" step="(\d+)"/g)
      const posters = Array.from(figures, ([, story, step]) => `${story}-${step}.svg`)
      return [...links, ...posters].map((path) => join(dirname(page), path))
    }),
  ]
  return [
    ...(bytes > MAX_BYTES ? [`${bytes} bytes`] : []),
    ...new Set(needed.filter((path) => !existsSync(join(folder, path))).map((path) => `${path} is missing`)),
  ]
}
