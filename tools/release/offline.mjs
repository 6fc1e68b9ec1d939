import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, relative, sep } from 'node:path'

/**
 * Files that the app does not need offline: static guide pages and their images, single-story chunks (the full guide
 * includes them), the sitemap and the service worker.
 */
const NOT_PRECACHED = /^(guide\/|assets\/story-|sitemap\.xml$|sw\.js$)/

/**
 * Adds a service worker to a built site, so that it works offline after one visit. An open page is not affected by a
 * new release, which is fetched in the background and used on the next visit.
 */
export function addOfflineSupport(site) {
  const page = join(site, 'index.html')
  writeFileSync(join(site, 'offline.js'), REGISTER)
  const html = readFileSync(page, 'utf8')
  const tag = '<script src="./offline.js" defer></script>'
  if (!html.includes(tag)) writeFileSync(page, html.replace('</head>', `  ${tag}\n  </head>`))
  const files = listFilesRecursively(site)
    .filter((file) => !NOT_PRECACHED.test(file))
    .sort()
  const hash = createHash('sha256')
  for (const file of files) hash.update(file).update(readFileSync(join(site, file)))
  writeFileSync(join(site, 'sw.js'), serviceWorkerSource(hash.digest('hex').slice(0, 16), ['./', ...files]))
}

export function listFilesRecursively(folder) {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) =>
      relative(folder, join(entry.parentPath ?? entry.path, entry.name))
        .split(sep)
        .join('/'),
    )
}

/**
 * Registers the service worker, except on `file://`, where there is none, and in embeds, which must leave nothing on
 * the host's origin.
 */
const REGISTER = `if (top === self && !/[#&]embed=/.test(location.hash) && isSecureContext && self.origin !== 'null' && navigator.serviceWorker !== undefined)
  navigator.serviceWorker.register('./sw.js').catch(() => undefined)
`

/**
 * Returns the service worker's source. Each release and scope has its own cache, so that several releases can be hosted
 * side by side.
 */
function serviceWorkerSource(hash, files) {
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
