import { build as bundle } from 'esbuild'
import { createHash } from 'node:crypto'
import { fileURLToPath } from 'node:url'
import { readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { build, normalizePath, parseSync, type Plugin, type Rolldown } from 'vite'

import { classicParts } from './classic-parts.ts'

const source = (path: string): string =>
  normalizePath(fileURLToPath(new URL(`../src/${path}`, import.meta.url)))

/**
 * What a healthy cluster that is asked for keys does not need, by topic. A topic comes when a block touches one of its files
 * (`src/worker/late-files.ts`). With the largest of them a first press must still fit its budget: `e2e/docs-run.spec.ts` counts.
 */
const LATE: Readonly<Record<string, readonly string[]>> = {
  auth: [
    ...within('etcdctl', 'as-user auth-command role-command user-command'),
    ...within('engine/etcdserver', 'auth/apply-auth rpc/auth rpc/guard'),
    'base/bcrypt',
  ],
  backups: ['etcdctl/snapshot-command'],
  files: ['engine/sim/data-files', ...within('engine/backend', 'bolt-meta bolt-page bolt-reader')],
  curl: ['engine/gateway/curl'],
  gateway: within('engine/gateway', 'answers requests'),
  probes: ['engine/gateway/probes'],
  faults: [...within('engine/sim/faults', 'disk launch network raft'), 'engine/sim/workload'],
  formats: within('etcdctl', 'print-fields print-json'),
  help: within('etcdctl', 'help-cobra help-sections'),
  leases: ['etcdctl/lease-command', ...within('engine/etcdserver/rpc', 'lease lease-expiry')],
  locks: ['etcdctl/concurrency-command'],
  maintenance: [
    ...within('etcdctl', 'endpoint-command maintenance-command'),
    ...within('engine/etcdserver/rpc', 'alarms downgrade'),
  ],
  status: ['engine/etcdserver/rpc/maintenance'],
  members: ['etcdctl/member-command', ...within('engine/etcdserver/membership', 'joint member-requests')],
  metrics: within('metrics', 'expose meter'),
  offline: ['etcdctl/etcdutl', ...within('engine/etcdserver/offline', 'db-file migrate restore')],
  refusals: ['run/recording/refusal-text'],
  restarts: [
    ...within('engine/sim', 'faults/process found-log process-end stopping'),
    ...within('engine/etcdserver', 'rpc/retry-relays snapshot-log start/stand-alone storage/v2-store'),
  ],
  table: ['etcdctl/table'],
  text: ['shell/text-programs'],
  txn: ['etcdctl/txn-command'],
  watch: ['etcdctl/watch-command'],
}

function within(folder: string, names: string): readonly string[] {
  return names.split(' ').map((name) => `${folder}/${name}`)
}

/** Several topics need these, and each is smaller than the request that would fetch it. */
const SHARED = /[/\\](?:base64|from-base64)\.ts$/

/** Nobody asks a page's cluster for the hash of its run. */
const LEFT_OUT = new Map([[source('engine/sim/trace-hash.ts'), 'export class TraceHash { add() {} }']])

/**
 * `etcd-run.js` for other people's pages, with a name that stays, and in `run/` what it loads at the first press: the answers' script, and
 * a cluster with etcdctl and nothing of the picture.
 */
export function docsRun(): Plugin {
  return {
    name: 'docs-run',
    apply: 'build',
    async generateBundle() {
      const { output } = (await build({
        configFile: false,
        publicDir: false,
        logLevel: 'warn',
        plugins: [lateFiles(), classicParts()],
        build: {
          write: false,
          target: 'es2022',
          modulePreload: false,
          chunkSizeWarningLimit: 900,
          rolldownOptions: {
            input: source('worker/docs-run.ts'),
            output: {
              entryFileNames: 'run/cluster-[hash].js',
              chunkFileNames: 'run/part-[name]-[hash].js',
              codeSplitting: {
                groups: [
                  { name: 'start', tags: ['$initial'] },
                  { name: 'shared', test: SHARED },
                ],
              },
            },
          },
        },
      })) as Rolldown.RolldownOutput
      const chunks = output.filter((one) => one.type === 'chunk')
      for (const { fileName, code } of chunks) this.emitFile({ type: 'asset', fileName, source: code })
      const panel = await script('docs-run/page-panels.ts', {})
      const PANELS = `run/panels-${createHash('sha256').update(panel).digest('base64url').slice(0, 8)}.js`
      const CLUSTER = chunks.find(({ isEntry }) => isEntry)?.fileName
      this.emitFile({ type: 'asset', fileName: PANELS, source: panel })
      const first = await script('docs-run/etcd-run.ts', {
        LATE_FILES: JSON.stringify({ panels: PANELS, cluster: CLUSTER }),
      })
      this.emitFile({ type: 'asset', fileName: 'etcd-run.js', source: first })
    },
  }
}

/** Who imports a late file from outside its topic gets its stand-ins. */
function lateFiles(): Plugin {
  const [STAND_INS, TOPIC] = ['\0stand-ins/', '\0topic/']
  const filesOf = (topic: string): readonly string[] =>
    (LATE[topic] ?? []).map((path) => source(`${path}.ts`))
  const topics = new Map(Object.keys(LATE).flatMap((topic) => filesOf(topic).map((file) => [file, topic])))
  return {
    name: 'late-files',
    enforce: 'pre',
    resolveId(path, importer) {
      if (path.startsWith(TOPIC)) return path
      if (importer === undefined || importer.startsWith('\0')) return null
      const file = normalizePath(resolve(dirname(importer), path))
      return topics.has(file) && topics.get(file) !== topics.get(importer) ? STAND_INS + file : null
    },
    load(id) {
      if (id.startsWith(TOPIC))
        return filesOf(id.slice(TOPIC.length))
          .map((file) => `export * from ${JSON.stringify(file)}`)
          .join('\n')
      if (!id.startsWith(STAND_INS)) return LEFT_OUT.get(id)
      const file = id.slice(STAND_INS.length)
      const topic = topics.get(file) ?? ''
      const names = parseSync(file, readFileSync(file, 'utf8'))
        .module.staticExports.flatMap(({ entries }) => entries)
        .flatMap(({ isType, exportName }) => (isType ? [] : (exportName.name ?? [])))
      return [
        `import { standIn } from ${JSON.stringify(source('worker/late-files.ts'))}`,
        `const load = () => import(${JSON.stringify(TOPIC + topic)})`,
        ...names.map((name) => `export const ${name} = /* @__PURE__ */ standIn('${topic}', load, '${name}')`),
      ].join('\n')
    },
  }
}

async function script(path: string, define: Record<string, string>): Promise<string> {
  const { outputFiles } = await bundle({
    entryPoints: [source(path)],
    bundle: true,
    minify: true,
    format: 'iife',
    target: 'es2022',
    write: false,
    define,
  })
  return outputFiles[0]?.text ?? ''
}
