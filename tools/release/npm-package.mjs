import { buildSync } from 'esbuild'
import { chmodSync, cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../..', import.meta.url))
const TYPES = ['api.d.ts', 'react.d.ts']
/** Under the package. Makers of sites copy a folder `static` to the top of the site. */
export const SITE = 'static/etcdscope'
/** The command finds our stories and colours as it does in the source: it lies where its source does. */
const COMMAND = 'command/src/node/cli/etcdscope.mjs'

/**
 * Makes a folder the package `etcdscope`, for npm and as a module of Hugo: its `package.json`, the types, the shortcode and the papers.
 * The site in `SITE` and the command are added by others.
 * @param {string} folder
 */
export function makePackage(folder) {
  const { name, version, description, license, engines } = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  )
  const facts = {
    name,
    version,
    description,
    license,
    engines,
    main: `${SITE}/etcd-scope.js`,
    types: TYPES[0],
    bin: { etcdscope: COMMAND },
  }
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(facts, null, 2)}\n`)
  for (const file of TYPES) cpSync(join(root, 'src/embed/element', file), join(folder, file))
  for (const file of ['LICENSE', 'NOTICE', 'CHANGELOG.md']) cpSync(join(root, file), join(folder, file))
  cpSync(join(root, 'hugo'), folder, { recursive: true })
  cpSync(join(root, 'docs'), join(folder, 'docs'), {
    recursive: true,
    filter: (path) => !/decisions$|\.png$/.test(path),
  })
  // The stories that the papers link to lie with the command.
  for (const file of readdirSync(join(folder, 'docs')).filter((one) => one.endsWith('.md'))) {
    const path = join(folder, 'docs', file)
    writeFileSync(path, readFileSync(path, 'utf8').replaceAll('](../guide/', '](../command/guide/'))
  }
  const readme = readFileSync(join(root, 'docs/embed.md'), 'utf8')
  writeFileSync(
    join(folder, 'README.md'),
    readme
      .replaceAll('](../guide/', '](command/guide/')
      .replaceAll('](../src/embed/element/', '](')
      .replace(/\]\((?=[\w-]+\.md)/g, '](docs/'),
  )
}

/**
 * Adds `npx etcdscope` as one file, which needs no other package.
 * @param {string} folder
 */
export function addCommand(folder) {
  const contents = `import { start } from './src/node/cli/start.ts'\nawait start()`
  buildSync({
    stdin: { contents, resolveDir: root },
    outfile: join(folder, COMMAND),
    banner: { js: '#!/usr/bin/env node' },
    bundle: true,
    platform: 'node',
    format: 'esm',
    logLevel: 'warning',
  })
  chmodSync(join(folder, COMMAND), 0o755)
  for (const path of ['guide', 'src/web/app/tokens.css'])
    cpSync(join(root, path), join(folder, 'command', path), { recursive: true })
  return join(folder, COMMAND)
}
