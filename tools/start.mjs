import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { build } from 'vite'

import { loadSite } from './build/prerendered-site.mjs'
import { serveStaticFiles } from '../src/node/static-files.ts'

const { values } = parseArgs({ options: { port: { type: 'string', default: '4173' } } })
const port = Number(values.port)
if (!Number.isInteger(port) || port < 0 || port > 65_535) {
  console.error(`--port must be a number from 0 to 65535, not "${values.port}"`)
  process.exit(2)
}
const root = fileURLToPath(new URL('..', import.meta.url))
await build({ root, logLevel: 'warn' })
const dist = fileURLToPath(new URL('../dist', import.meta.url))
// Playing every story takes much longer than the build, so each prerendered file is rendered on first request.
const site = loadSite(dist)
const render = async (path) => (await site).renderFile(path)
const { url } = await serveStaticFiles({ root: dist, render }, port)
console.log(`etcdscope is running at ${url}`)
