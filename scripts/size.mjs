import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { gzipSync } from 'node:zlib'

/** What a first visit loads, with the parts that a script cannot start without, against its budget (gzip, 1 kB = 1000 bytes). */
const BUDGETS = [
  { name: 'first picture', matches: /^first-.*\.js$/, limit: 12 },
  { name: 'page', matches: /^page-.*\.js$/, limit: 240 },
  // The whole engine: a recording may do anything at any step, and a step cannot wait for a script. It loads beside the page, which is twice as large.
  { name: 'worker', matches: /^worker-.*\.js$/, limit: 130 },
  // One file for all screens, since a page that is opened from a file loads no styles later.
  { name: 'styles', matches: /\.css$/, limit: 32 },
  { name: 'blocks, before a press', folder: '', matches: /^etcd-run\.js$/, limit: 5 },
  { name: 'blocks, the first press', folder: 'run/', matches: /^(cluster|panels)-/, limit: 130 },
]

export function sizes() {
  return BUDGETS.map(({ name, folder = 'assets/', matches, limit }) => {
    const assets = fileURLToPath(new URL(`../dist/${folder}`, import.meta.url))
    const found = readdirSync(assets).filter((file) => matches.test(file))
    if (found.length === 0) throw new Error(`dist/${folder} holds no file of the ${name}: build first`)
    const loaded = new Set(found)
    for (const file of loaded)
      for (const need of needsOf(readFileSync(assets + file, 'utf8'))) loaded.add(need)
    const bytes = [...loaded].reduce(
      (sum, file) => sum + gzipSync(readFileSync(assets + file), { level: 9 }).length,
      0,
    )
    return { name, value: bytes / 1000, limit }
  })
}

/** The parts that those of a script import and it does not hold: they come before it runs. */
function needsOf(code) {
  const parts = [...code.matchAll(/__parts\.define\("([^"]*)",(\[[^\]]*\])/g)]
  const held = new Set(parts.map(([, name]) => name))
  return parts.flatMap(([, , needs]) => JSON.parse(needs)).filter((name) => !held.has(name))
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  for (const { name, value, limit } of sizes()) {
    const over = value > limit
    console.log(`${over ? 'OVER ' : ''}${name}: ${value.toFixed(1)} kB gz of ${limit}`)
    if (over) process.exitCode = 1
  }
}
