import { readdirSync, writeFileSync } from 'node:fs'
import { cpus } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { build } from 'vite'

/**
 * Runs every `bench/<topic>.ts`, including the features' (each exports `run()`), prints a table and writes `bench/latest.json`.
 * `npm run bench -- keys raft` runs only those topics and writes nothing.
 */
const root = fileURLToPath(new URL('..', import.meta.url))
const folder = fileURLToPath(new URL('../bench/', import.meta.url))
const rows = []
const files = new Map(
  ['bench', 'src/features']
    .flatMap((top) =>
      readdirSync(root + top, { recursive: true }).map((file) => join(root, top, String(file))),
    )
    .filter((file) => basename(dirname(file)) === 'bench' && file.endsWith('.ts'))
    .map((file) => [basename(file, '.ts'), file]),
)
const topics = [...files.keys()].sort()
const wanted = process.argv.slice(2)
const unknown = wanted.find((name) => !topics.includes(name))
if (unknown !== undefined) {
  console.error(`There is no benchmark "${unknown}": ${topics.join(', ')}`)
  process.exit(2)
}
await build({ root, logLevel: 'warn' })
for (const topic of wanted.length > 0 ? wanted : topics) {
  const { run } = await import(pathToFileURL(files.get(topic) ?? '').href)
  for (const row of await run()) rows.push(report(row))
}
if (wanted.length === 0) {
  const machine = { node: process.version, cpu: cpus()[0]?.model ?? 'unknown', cores: cpus().length }
  writeFileSync(`${folder}latest.json`, `${JSON.stringify({ machine, rows }, null, 2)}\n`)
}

function report(row) {
  const bound = row.min !== undefined ? `≥ ${row.min}` : row.max !== undefined ? `≤ ${row.max}` : ''
  const met =
    (row.min === undefined || row.value >= row.min) && (row.max === undefined || row.value <= row.max)
  const value = row.value >= 100 ? Math.round(row.value).toLocaleString('en') : row.value.toFixed(1)
  console.log(
    `${met ? ' ' : '!'} ${row.name.padEnd(58)} ${value.padStart(10)} ${row.unit.padEnd(20)} ${bound}`,
  )
  return { ...row, met }
}
