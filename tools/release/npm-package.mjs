import { buildSync } from 'esbuild'
import { chmodSync, cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { brotliCompressSync } from 'node:zlib'

const root = fileURLToPath(new URL('../..', import.meta.url))
/** Lets bundled CommonJS packages, such as commander, load Node's built-in modules. */
const REQUIRE_SHIM =
  "import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);"
const TYPES = ['api.d.ts', 'react.d.ts']
/** The site's path inside the package. Static site generators copy a `static` folder to the site root. */
export const PACKAGE_SITE_DIR = 'static/etcdscope'
/**
 * The bundled CLI is in the same relative folder as `src/node/read-guide.ts`, so that it finds the stories in the same way.
 */
const CLI_PATH = 'command/src/node/etcdscope.mjs'

/**
 * Turns a folder into the `etcdscope` package, for npm and as a Hugo module: its `package.json`, types, shortcode and
 * docs. The site in `PACKAGE_SITE_DIR` and the CLI are added separately.
 * @param {string} folder
 */
export function buildNpmPackage(folder) {
  const { name, version, description, license, engines } = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  )
  const manifest = {
    name,
    version,
    description,
    license,
    engines,
    keywords: ['etcd', 'raft', 'wal', 'mvcc', 'simulator', 'visualization', 'web-component', 'hugo'],
    type: 'module',
    main: `${PACKAGE_SITE_DIR}/etcd-scope.js`,
    types: TYPES[0],
    exports: {
      '.': { types: `./${TYPES[0]}`, default: `./${PACKAGE_SITE_DIR}/etcd-scope.js` },
      './react': { types: `./${TYPES[1]}` },
      './static/*': './static/*',
      './package.json': './package.json',
    },
    bin: { etcdscope: CLI_PATH },
    files: [...TYPES, 'static', 'command', 'layouts', 'hugo.yaml', 'docs', 'NOTICE', 'CHANGELOG.md'],
  }
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`)
  for (const file of TYPES) cpSync(join(root, 'src/embed', file), join(folder, file))
  for (const file of ['LICENSE', 'NOTICE', 'CHANGELOG.md']) cpSync(join(root, file), join(folder, file))
  cpSync(join(root, 'hugo'), folder, { recursive: true })
  cpSync(join(root, 'docs'), join(folder, 'docs'), {
    recursive: true,
    filter: (path) => !/decisions$|recipes\.md$|\.webp$/.test(path),
  })
  for (const file of readdirSync(join(folder, 'docs')).filter((one) => one.endsWith('.md'))) {
    const path = join(folder, 'docs', file)
    writeFileSync(path, unlinkGuide(readFileSync(path, 'utf8')))
  }
  const readme = readFileSync(join(root, 'docs/embed.md'), 'utf8')
  writeFileSync(
    join(folder, 'README.md'),
    unlinkGuide(readme)
      .replaceAll('](../src/embed/', '](')
      .replace(/\]\((?=[\w-]+\.md)/g, '](docs/'),
  )
}

/**
 * Removes links into `guide/`, which the package has only in compressed form, and keeps their text.
 * @param {string} markdown
 */
function unlinkGuide(markdown) {
  return markdown.replaceAll(/\[([^\]]*)\]\(\.\.\/guide\/[^)]*\)/g, '$1')
}

/**
 * Adds the `etcdscope` CLI as a single file without dependencies, and returns its path.
 * @param {string} folder
 */
export function addCliToPackage(folder) {
  buildSync({
    entryPoints: [join(root, 'src/node/cli/start.ts')],
    outfile: join(folder, CLI_PATH),
    banner: { js: `#!/usr/bin/env node\n${REQUIRE_SHIM}` },
    // grpc-js loads it only for its channelz and ORCA services, which `serve` does not offer.
    external: ['@grpc/proto-loader'],
    bundle: true,
    minify: true,
    charset: 'utf8',
    platform: 'node',
    format: 'esm',
    logLevel: 'warning',
  })
  chmodSync(join(folder, CLI_PATH), 0o755)
  packGuide(join(folder, 'command/guide'))
  return join(folder, CLI_PATH)
}

/**
 * Writes each language of `guide/`, and the features' recordings, as one compressed file for `read-guide.ts`, because the
 * site already has their text.
 * @param {string} target
 */
function packGuide(target) {
  mkdirSync(target)
  const features = join(root, 'src/features')
  const sources = {
    ...Object.fromEntries(
      readdirSync(join(root, 'guide')).map((lang) => [lang, [join(root, 'guide', lang)]]),
    ),
    recordings: readdirSync(features)
      .map((name) => join(features, name, 'recordings'))
      .filter(existsSync),
  }
  for (const [name, folders] of Object.entries(sources)) {
    const texts = folders.flatMap((folder) =>
      readdirSync(folder)
        .sort()
        .map((file) => [file, readFileSync(join(folder, file), 'utf8')]),
    )
    writeFileSync(
      join(target, `${name}.json.br`),
      brotliCompressSync(JSON.stringify(Object.fromEntries(texts))),
    )
  }
}
