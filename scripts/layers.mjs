import { cruise } from 'dependency-cruiser'
import extractTSConfig from 'dependency-cruiser/config-utl/extract-ts-config'
import { readdirSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

/**
 * Who may import whom: a folder's own files are always allowed, everything else only by its line here. Two towers,
 * the engine's and the page's, that touch only through `protocol`, `run`, `pb` and `base`.
 */
const MAY_IMPORT = {
  base: [],
  // A script of its own for other people's pages.
  element: [],
  // Buttons that run the blocks of other people's pages.
  'docs-run': ['run', 'element'],
  // The little of a shell that pages of documentation use.
  shell: ['base'],
  pb: ['base'],
  // Judges what clients were told; knows nothing of etcd but keys and their values.
  history: ['base'],
  run: ['base', 'pb'],
  // The grammar of a story's page, and what a run is asked for it.
  story: ['base', 'pb', 'run'],
  // What etcdctl, a log or an alert says, read as text. Its words are texts of i18n.
  pasted: ['base', 'run'],
  // The search of the guide, for the page and the command line.
  find: ['base', 'pasted', 'story'],
  // What a dashboard shows of a run, from its trace alone.
  metrics: ['base', 'run'],
  protocol: ['base', 'pb', 'run', 'metrics', 'story'],
  // What explanations claim, as data; its words are texts of i18n.
  why: ['base', 'pb', 'run', 'protocol'],
  'engine/raft': ['base', 'pb'],
  'engine/disk': ['base'],
  'engine/wal': ['base', 'pb', 'engine/disk'],
  'engine/mvcc': ['base', 'pb'],
  'engine/backend': ['base', 'pb'],
  'engine/snap': ['base', 'pb'],
  'engine/lease': ['base'],
  'engine/etcdserver': [
    'base',
    'pb',
    'run',
    'engine/raft',
    'engine/disk',
    'engine/wal',
    'engine/snap',
    'engine/backend',
    'engine/mvcc',
    'engine/lease',
  ],
  // What it reads may become a run, so it writes configurations; its verdict is the server's own recovery.
  'engine/datadir': [
    'base',
    'pb',
    'run',
    'engine/wal',
    'engine/mvcc',
    'engine/backend',
    'engine/snap',
    'engine/lease',
    'engine/etcdserver',
  ],
  'engine/sim': [
    'base',
    'pb',
    'run',
    // Only its printers: the trace tells of an answer what etcdctl prints.
    'etcdctl',
    'engine/raft',
    'engine/disk',
    'engine/wal',
    'engine/mvcc',
    'engine/etcdserver',
  ],
  'engine/lab': ['base', 'pb', 'run', 'etcdctl', 'engine/sim', 'engine/etcdserver', 'engine/backend'],
  // curl, and what a member answers over HTTP.
  'engine/gateway': ['base', 'pb', 'run', 'metrics', 'etcdctl', 'engine/etcdserver', 'engine/sim'],
  // The blocks of a page of documentation, on one cluster.
  'engine/docs': ['base', 'run', 'shell', 'etcdctl', 'engine/sim', 'engine/lab', 'engine/gateway'],
  'engine/compare': ['base', 'run', 'engine/sim'],
  // Plays a story's page, and holds what it says against the run.
  'engine/story': [
    'base',
    'pb',
    'run',
    'metrics',
    'story',
    'engine/lab',
    'engine/sim',
    // A member's log files and keys.
    'engine/wal',
  ],
  etcdctl: ['base', 'pb', 'run'],
  worker: [
    'base',
    'pb',
    'run',
    'metrics',
    'protocol',
    'why',
    'etcdctl',
    'engine/sim',
    'engine/lab',
    'engine/etcdserver',
    'engine/raft',
    'engine/wal',
    'engine/disk',
    'engine/mvcc',
    // Lenses show files down to their bytes.
    'engine/snap',
    'engine/backend',
    'engine/datadir',
    // For the leases' clock.
    'engine/lease',
    'story',
    'engine/story',
    'engine/compare',
    'engine/docs',
    'engine/gateway',
  ],
  // Many random runs, every promise watched, and the shortest script that breaks one.
  swarm: [
    'base',
    'pb',
    'run',
    'history',
    'etcdctl',
    'engine/sim',
    'engine/lab',
    'engine/mvcc',
    'engine/etcdserver',
  ],
  cli: [
    'swarm',
    'metrics',
    'pasted',
    'find',
    'base',
    'pb',
    'run',
    'history',
    'etcdctl',
    'engine/sim',
    'engine/lab',
    'engine/etcdserver',
    'engine/datadir',
    'story',
    'engine/story',
    'docs-run',
    'engine/docs',
    'engine/gateway',
    // Addresses, as the page reads and writes them.
    'element',
    'embed',
    // Still pictures, for what is pasted into a page.
    'pages',
    'ui/embedding',
    // Titles, in both languages.
    'i18n',
    // `inspect` and `link` report the same views as the page.
    'protocol',
    'why',
    'worker',
  ],
  // Plain pages of the guide, written by the build.
  pages: [
    'first',
    'element',
    'base',
    'run',
    'protocol',
    'story',
    'i18n',
    'scene',
    'engine/story',
    'worker',
    'ui/kit',
    'ui/stage',
    'ui/embedding',
    'ui/shelf',
  ],
  i18n: ['base', 'pb', 'run', 'metrics', 'protocol', 'story', 'why', 'pasted'],
  scene: ['base', 'pb', 'run', 'protocol'],
  // What a reader does and sees: the store of facts, the machines of modes, the playhead, and the worker's other end.
  session: ['base', 'pb', 'run', 'protocol', 'story'],
  // What it offers is published with the element.
  embed: ['element', 'base', 'pb', 'run', 'protocol', 'story', 'session', 'i18n'],
  'ui/kit': ['base', 'pb', 'run', 'protocol', 'story', 'i18n', 'scene', 'session'],
  // Scenes and lessons, told step by step.
  'ui/story': ['base', 'pb', 'why', 'run', 'protocol', 'story', 'i18n', 'session', 'ui/kit'],
  // A first visit: what is said, and what is drawn for it.
  'ui/opening': ['base', 'run', 'protocol', 'story', 'i18n', 'scene', 'session', 'ui/kit'],
  // Which release of etcd has which bug.
  'ui/shelf': ['base', 'run', 'story', 'i18n', 'session', 'ui/kit'],
  // A lesson on paper.
  'ui/handout': ['base', 'run', 'protocol', 'story', 'i18n', 'scene', 'session', 'ui/kit', 'ui/stage'],
  // The code that puts a picture into somebody's page, and how it will look there.
  'ui/embedding': ['element', 'base', 'run', 'protocol', 'i18n', 'scene', 'session', 'ui/kit', 'ui/stage'],
  // A run beside itself with one thing changed.
  'ui/compare': ['base', 'run', 'story', 'i18n', 'scene', 'session', 'ui/kit', 'ui/tape'],
  // The page for a lecture hall: the same words and the same log, larger.
  'ui/lecture-hall': [
    'base',
    'run',
    'why',
    'protocol',
    'story',
    'i18n',
    'scene',
    'session',
    'ui/kit',
    'ui/narration',
    'ui/stage',
    'ui/story',
    'ui/lens',
  ],
  // Records and their bytes, for whoever shows files: plain props, no run behind them.
  'ui/bytes': ['base', 'i18n', 'protocol', 'ui/kit'],
  'ui/stage': ['base', 'pb', 'run', 'protocol', 'i18n', 'scene', 'session', 'ui/kit'],
  'ui/tape': ['base', 'pb', 'run', 'protocol', 'i18n', 'scene', 'session', 'ui/kit'],
  'ui/narration': ['base', 'pb', 'run', 'why', 'protocol', 'i18n', 'scene', 'session', 'ui/kit', 'ui/why'],
  'ui/why': ['base', 'pb', 'run', 'why', 'protocol', 'story', 'i18n', 'scene', 'session', 'ui/kit'],
  'ui/lens': [
    'metrics',
    'pasted',
    'find',
    'base',
    'pb',
    'run',
    'why',
    'protocol',
    'story',
    'i18n',
    'scene',
    'session',
    'ui/kit',
    'ui/bytes',
  ],
  // What a reader makes of his own: tasks, captions, scripts, grades.
  'ui/task': ['base', 'run', 'protocol', 'story', 'i18n', 'session', 'ui/kit'],
  // Nights on call.
  'ui/drill': [
    'base',
    'run',
    'metrics',
    'story',
    'protocol',
    'i18n',
    'session',
    'ui/kit',
    'ui/lens',
    'ui/stage',
    'ui/story',
  ],
  // The page's first script, before anything is painted.
  first: ['base', 'protocol', 'i18n', 'scene', 'session', 'ui/kit', 'ui/opening'],
  app: [
    'first',
    'base',
    'pb',
    'run',
    'protocol',
    'i18n',
    'scene',
    'session',
    'embed',
    'ui/kit',
    'ui/opening',
    'ui/stage',
    'ui/tape',
    'ui/narration',
    'ui/why',
    'ui/lens',
    'ui/story',
    'ui/lecture-hall',
    'ui/handout',
    'ui/embedding',
    'ui/drill',
    'ui/compare',
    'ui/shelf',
    'ui/task',
    'story',
  ],
}
const PACKAGES = {
  // Reads Markdown.
  story: ['marked'],
  find: ['minisearch', 'stemmer'],
  run: ['fflate'],
  'engine/datadir': ['fflate'],
  worker: ['fflate'],
  scene: ['d3'],
  session: ['react', 'zustand', 'xstate', '@xstate/react'],
  i18n: ['react'],
  'ui/kit': ['react', 'lucide-react'],
  'ui/stage': ['react', 'lucide-react', 'd3'],
  'ui/tape': ['react', 'lucide-react', 'd3'],
  'ui/narration': ['react', 'lucide-react'],
  'ui/story': ['react', 'lucide-react'],
  'ui/opening': ['react'],
  'ui/lecture-hall': ['react', 'uqr'],
  'ui/drill': ['react'],
  'ui/task': ['react', 'lucide-react', 'zustand'],
  'ui/handout': ['react', 'react-dom'],
  'ui/embedding': ['react', 'lucide-react'],
  'ui/compare': ['react'],
  'ui/shelf': ['react', 'lucide-react'],
  'ui/why': ['react', 'lucide-react'],
  'ui/bytes': ['react'],
  'ui/lens': ['react', 'lucide-react', 'd3'],
  app: [
    'react',
    'react-dom',
    'lucide-react',
    'zustand',
    '@fontsource-variable/inter',
    '@fontsource-variable/jetbrains-mono',
  ],
}
const TESTS = '[.]test[.]tsx?$'

const root = fileURLToPath(new URL('..', import.meta.url))
const problems = [...missingLines(), ...(await violations())]
for (const problem of problems) console.error(problem)
process.exitCode = problems.length > 0 ? 1 : 0

/** Every folder has its line, so a new one cannot slip in unseen. */
function missingLines() {
  const folders = (under) =>
    readdirSync(`${root}src/${under}`, { withFileTypes: true }).filter((entry) => entry.isDirectory())
  const seen = folders('').flatMap(({ name }) =>
    name === 'engine' || name === 'ui' ? folders(name).map((inner) => `${name}/${inner.name}`) : [name],
  )
  return seen
    .filter((folder) => !(folder in MAY_IMPORT))
    .map((folder) => `src/${folder} has no line in scripts/layers.mjs`)
}

async function violations() {
  const severity = /** @type {const} */ ('error')
  const forbidden = [
    { name: 'no circle, not even of types', severity, from: {}, to: { circular: true } },
    {
      name: 'only tests import from tests/',
      severity,
      from: { path: '^src/', pathNot: TESTS },
      to: { path: '^tests/' },
    },
    {
      name: 'lenses are strangers',
      severity,
      from: { path: '^src/ui/lens/([^/]+)/' },
      to: { path: '^src/ui/lens/[^/]+/', pathNot: '^src/ui/lens/$1/' },
    },
    ...Object.entries(MAY_IMPORT).map(([folder, allowed]) => ({
      name: `${folder} imports only what its line allows`,
      severity,
      from: { path: `^src/${folder}/`, pathNot: TESTS },
      // The page names the worker's file to start it, and imports nothing of it.
      to: {
        path: '^src/',
        pathNot: `^src/(${[folder, ...allowed].join('|')})/${folder === 'app' ? '|^src/worker/main[.]ts$' : ''}`,
      },
    })),
    ...Object.keys(MAY_IMPORT).map((folder) => ({
      name: `${folder} uses only its packages`,
      severity,
      from: { path: `^src/${folder}/`, pathNot: `${TESTS}|^src/cli/` },
      to: {
        dependencyTypesNot: /** @type {('local' | 'localmodule')[]} */ (['local', 'localmodule']),
        pathNot: `^(src/|(node_modules/)?(${(PACKAGES[folder] ?? ['-']).join('|')})(/|$))|[?]worker&url$`,
      },
    })),
  ]
  const result = await cruise(
    ['src', 'tests/support'],
    {
      ruleSet: { forbidden },
      validate: true,
      tsPreCompilationDeps: true,
      doNotFollow: { path: 'node_modules' },
      baseDir: root,
    },
    undefined,
    { tsConfig: extractTSConfig(`${root}tsconfig.json`) },
  )
  if (typeof result.output === 'string') return [result.output]
  const { summary } = result.output
  if (summary.totalCruised === 0) return ['dependency-cruiser saw no module: the check checks nothing']
  console.log(`${summary.totalCruised} modules, ${summary.totalDependenciesCruised} dependencies`)
  return summary.violations.map(({ rule, from, to }) => `${rule.name}: ${from} → ${to}`)
}
