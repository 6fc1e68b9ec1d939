import { spawn } from 'node:child_process'
import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

import {
  type Minor,
  minorNameOf,
  MINORS,
  type Release,
  usualPatch,
} from '../../src/model/releases/releases.ts'
import { cached, digest, type Program, run } from './install.ts'
import { attach } from './real-disk.mjs'

/** The outside programs of the conformance tests, their pinned versions and their registries. */

const NEEDS_GO = 'install Go 1.26 or later'
const NEEDS_DEBIAN = 'run the tests on Debian 12, for example in a node:20-bookworm container'
/** Omitting debug information, and inlining outside the standard library, shortens the builds. */
const GO_FLAGS = ['-gcflags=all=-l -dwarf=false', '-gcflags=std=-dwarf=false', '-ldflags=-s -w']
const GO_ENV = { CGO_ENABLED: '0', GOGC: '400' }

/** The patch release that the simulator defaults to for each minor release, oldest first. */
export const RELEASES: readonly Release[] = MINORS.map(usualPatch)

export interface EtcdBuild {
  readonly release: Minor
  readonly version: Release
  /** Contains `etcd`, `etcdctl` and, from 3.5 on, `etcdutl`. */
  readonly dir: string
}

/** A real etcd. For a patch release outside `RELEASES` only the server is built; its tools are those of the default patch. */
export function etcd(version: Release): Program<EtcdBuild> {
  const release = minorNameOf(version)
  const install = async (): Promise<string> => {
    if (process.platform !== 'linux') throw new Error('real clusters need the loopback addresses of Linux')
    // 3.4 was not released as a Go module.
    if (release === '3.4') return debian('etcd', version, ['etcd-server', 'etcd-client'])
    const tools = version === usualPatch(release) ? null : await etcd(usualPatch(release)).get()
    const module = (name: string): string => `go.etcd.io/etcd/${name}/v3`
    return cached(`etcd-${version}`, 'go', async (dir) => {
      const own = tools === null && { etcdctl: module('etcdctl'), etcdutl: module('etcdutl') }
      await goBuild(dir, version, { etcd: module('server'), ...own })
      if (tools !== null) copyFileSync(join(tools.dir, 'etcdctl'), join(dir, 'etcdctl'))
    })
  }
  return {
    name: `etcd ${version}`,
    remedy: release === '3.4' ? NEEDS_DEBIAN : `${NEEDS_GO} on Linux`,
    get: async () => ({ release, version, dir: await install() }),
  }
}

/** A test binary that lets etcd's Raft library answer data-driven scripts. */
export const raftLibrary: Program<string> = {
  name: "etcd's Raft library",
  remedy: NEEDS_GO,
  async get() {
    const cwd = fileURLToPath(new URL('raft-library', import.meta.url))
    const sources = readdirSync(cwd).map((file) => readFileSync(join(cwd, file), 'utf8'))
    const dir = await cached(`raft-${digest(sources.join())}`, 'go', (into) =>
      run('go', ['test', '-c', '-vet=off', ...GO_FLAGS, '-o', join(into, 'raft')], { cwd, env: GO_ENV }),
    )
    return join(dir, 'raft')
  },
}

export const actionlint: Program<string> = {
  name: 'actionlint',
  remedy: NEEDS_GO,
  async get() {
    const version = '1.7.12'
    const dir = await cached(`actionlint-${version}`, 'go', (into) =>
      goBuild(into, version, { actionlint: 'github.com/rhysd/actionlint/cmd/actionlint' }),
    )
    return join(dir, 'actionlint')
  },
}

export const promtool: Program<string> = {
  name: 'promtool',
  remedy: NEEDS_DEBIAN,
  get: async () => join(await debian('prometheus', '2.42.0', ['prometheus']), 'promtool'),
}

export const hugo: Program<string> = {
  name: 'Hugo',
  remedy: NEEDS_DEBIAN,
  get: async () => join(await debian('hugo', '0.111.3', ['hugo'], ['libsass1', 'libwebp7']), 'hugo'),
}

/** Docsy needs a newer Hugo than Debian has. */
export const recentHugo: Program<string> = {
  name: 'Hugo for Docsy',
  remedy: 'install micromamba',
  async get() {
    const version = '0.162.1'
    const dir = await cached(`hugo-${version}`, 'conda', (into) => {
      const channel = ['--override-channels', '--channel', 'conda-forge']
      return run('micromamba', [
        'create',
        '--yes',
        '--prefix',
        join(into, 'env'),
        ...channel,
        `hugo=${version}`,
      ])
    })
    return join(dir, 'env/bin/hugo')
  },
}

export const strace: Program<string> = {
  name: 'strace',
  remedy: `${NEEDS_DEBIAN}, with permission to trace other processes (CAP_SYS_PTRACE)`,
  async get() {
    const path = join(await debian('strace', '6.1', ['strace'], ['libunwind8']), 'strace')
    // Fails where attaching to a process is not permitted.
    const target = spawn('sleep', ['600'])
    try {
      const tracer = await attach(path, target.pid, ['-o', '/dev/null'])
      tracer.kill()
    } finally {
      target.kill()
    }
    return path
  },
}

export const mkdocs: Program<string> = {
  name: 'MkDocs',
  remedy: 'install Python 3 with pip',
  async get() {
    const version = '1.6.1'
    const dir = await cached(`mkdocs-${version}`, 'pip', async (into) => {
      await run('python3', ['-m', 'pip', 'install', '--target', join(into, 'lib'), `mkdocs==${version}`])
      writeLauncher(into, 'mkdocs', 'PYTHONPATH="$here/lib" exec python3 -m mkdocs')
    })
    return join(dir, 'mkdocs')
  },
}

/** A folder whose `node_modules` has the dependencies of the `package.json` at `manifest`. */
export function npmPackages(name: string, manifest: string): Program<string> {
  return {
    name,
    remedy: 'make sure that npm can reach its registry',
    get: () =>
      cached(`${name.toLowerCase()}-${digest(readFileSync(manifest, 'utf8'))}`, 'npm', (dir) => {
        copyFileSync(manifest, join(dir, 'package.json'))
        return run('npm', ['install', '--no-audit', '--no-fund', '--ignore-scripts'], { cwd: dir })
      }),
  }
}

/** A program that comes with the operating system and is expected on the PATH. */
export function system(name: 'bash' | 'curl' | 'python3' | 'unzip'): Program<unknown> {
  return {
    name,
    remedy: 'install it with your package manager',
    get: () => run(name, [name === 'unzip' ? '-v' : '--version']),
  }
}

/** Builds Go packages at `version` into `dir`. `packages` maps the name of each binary to its import path. */
async function goBuild(dir: string, version: string, packages: Record<string, string>): Promise<void> {
  const go = (...args: string[]): Promise<string> => run('go', args, { cwd: dir, env: GO_ENV })
  // `go install` rejects modules with replace directives, which etcd has.
  await go('mod', 'init', 'conformance')
  await go('get', ...Object.values(packages).map((path) => `${path}@v${version}`))
  for (const [name, path] of Object.entries(packages)) await go('build', ...GO_FLAGS, '-o', name, path)
}

/** Unpacks Debian packages without installing them, so it needs no root. Returns a folder with a launcher for each of their programs. */
function debian(
  name: string,
  version: string,
  packages: string[],
  libraries: string[] = [],
): Promise<string> {
  return cached(`${name}-${version}`, 'apt', async (dir) => {
    const wanted = [...packages.map((one) => `${one}=${version}*`), ...libraries]
    const apt = (...args: string[]): Promise<string> => run('apt-get', args, { cwd: dir })
    await apt('download', ...wanted).catch(async () => {
      // The system's package lists are missing or stale, and only root may update them.
      const lists = join(dir, 'lists')
      const options = ['-o', `Dir::State::Lists=${lists}`, '-o', `Dir::Cache=${lists}`]
      mkdirSync(join(lists, 'partial'), { recursive: true })
      await apt(...options, 'update')
      await apt(...options, 'download', ...wanted)
      rmSync(lists, { recursive: true })
    })
    for (const file of readdirSync(dir).filter((one) => one.endsWith('.deb'))) {
      await run('dpkg', ['-x', file, '.'], { cwd: dir })
      rmSync(join(dir, file))
    }
    const libraryPath = libraries.length > 0 ? 'LD_LIBRARY_PATH="$here/usr/lib/$(uname -m)-linux-gnu" ' : ''
    for (const program of readdirSync(join(dir, 'usr/bin')))
      writeLauncher(dir, program, `${libraryPath}exec "$here/usr/bin/${program}"`)
  })
}

/** Writes a shell script that passes its arguments to `command`, in which `$here` is the script's folder. */
function writeLauncher(dir: string, name: string, command: string): void {
  writeFileSync(join(dir, name), `#!/bin/sh\nhere=\${0%/*}\n${command} "$@"\n`, { mode: 0o755 })
}
