import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, relative, sep } from 'node:path'

/** Pages that are read by themselves, pictures for others, and single stories, which the whole guide has, too: who visits the cluster needs none of them without a network. */
const LEFT_OUT = /^(guide\/|assets\/story-|sitemap\.xml$|sw\.js$)/

/**
 * Makes a built site work without a network after one visit. What a reader has open stays as it is; a new release is fetched beside it,
 * and takes its place at the next visit.
 */
export function makeOffline(site) {
  const page = join(site, 'index.html')
  writeFileSync(join(site, 'offline.js'), REGISTER)
  const html = readFileSync(page, 'utf8')
  const tag = '<script src="./offline.js" defer></script>'
  if (!html.includes(tag)) writeFileSync(page, html.replace('</head>', `  ${tag}\n  </head>`))
  const files = filesIn(site)
    .filter((file) => !LEFT_OUT.test(file))
    .sort()
  const hash = createHash('sha256')
  for (const file of files) hash.update(file).update(readFileSync(join(site, file)))
  writeFileSync(join(site, 'sw.js'), worker(hash.digest('hex').slice(0, 16), ['./', ...files]))
}

export function filesIn(folder) {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) =>
      relative(folder, join(entry.parentPath ?? entry.path, entry.name))
        .split(sep)
        .join('/'),
    )
}

/** A page from a file has no such thing. One that stands in somebody's page leaves nothing on his origin. */
const REGISTER = `if (top === self && !/[#&]embed=/.test(location.hash) && isSecureContext && self.origin !== 'null' && navigator.serviceWorker !== undefined)
  navigator.serviceWorker.register('./sw.js').catch(() => undefined)
`

/** One cache a release and a folder: several releases may lie side by side. */
function worker(hash, files) {
  return `const OWN = 'etcdscope ' + registration.scope + ' '
const CACHE = OWN + '${hash}'
const FILES = ${JSON.stringify(files)}
addEventListener('install', (event) => event.waitUntil(caches.open(CACHE).then((cache) => cache.addAll(FILES))))
addEventListener('activate', (event) =>
  event.waitUntil(
    caches.keys().then((names) =>
      Promise.all(names.filter((name) => name.startsWith(OWN) && name !== CACHE).map((name) => caches.delete(name))),
    ),
  ),
)
addEventListener('fetch', (event) => {
  if (event.request.method !== 'GET' || !event.request.url.startsWith(registration.scope)) return
  event.respondWith(
    caches
      .open(CACHE)
      .then((cache) => cache.match(event.request, { ignoreSearch: true }))
      .then((kept) => kept ?? fetch(event.request)),
  )
})
`
}
