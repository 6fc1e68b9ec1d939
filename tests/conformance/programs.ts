import { spawn } from 'node:child_process'
import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

import {
  type MinorVersion,
  minorVersionOf,
  MINOR_VERSIONS,
  type EtcdRelease,
  defaultPatchRelease,
} from '../../src/model/releases/releases.ts'
import { ensureInstalled, shortHash, type ExternalBinary, runAtLowPriority } from './install.ts'
import { attachStrace } from './real-disk.mjs'

/** The external programs that the conformance tests use, with their pinned versions and sources. */

const NEEDS_GO = 'install Go 1.27 or later'
const NEEDS_DEBIAN = 'run the tests on Debian 12, for example in a node:26-bookworm container'
/** Go flags that shorten builds by disabling debug information, and inlining outside the standard library. */
const GO_FLAGS = ['-gcflags=all=-l -dwarf=false', '-gcflags=std=-dwarf=false', '-ldflags=-s -w']
const GO_ENV = { CGO_ENABLED: '0', GOGC: '400' }

/** The patch release that the simulator defaults to for each minor release, oldest first. */
export const CONFORMANCE_ETCD_RELEASES: readonly EtcdRelease[] = MINOR_VERSIONS.map(defaultPatchRelease)

export interface InstalledEtcdBuild {
  readonly release: MinorVersion
  readonly version: EtcdRelease
  /** Folder that contains `etcd`, `etcdctl` and, from 3.5 on, `etcdutl`. */
  readonly dir: string
}

/**
 * Describes a real etcd release to install. For a patch release outside `CONFORMANCE_ETCD_RELEASES`, only the server is built, and
 * etcdctl comes from the default patch.
 */
export function realEtcdBinary(version: EtcdRelease): ExternalBinary<InstalledEtcdBuild> {
  const release = minorVersionOf(version)
  const install = async (): Promise<string> => {
    if (process.platform !== 'linux') throw new Error('real clusters need the loopback addresses of Linux')
    // 3.4 was not released as a Go module.
    if (release === '3.4') return unpackDebianPackages('etcd', version, ['etcd-server', 'etcd-client'])
    const tools =
      version === defaultPatchRelease(release)
        ? null
        : await realEtcdBinary(defaultPatchRelease(release)).get()
    const module = (name: string): string => `go.etcd.io/etcd/${name}/v3`
    return ensureInstalled(`etcd-${version}`, 'go', async (dir) => {
      const toolPackages = tools === null && { etcdctl: module('etcdctl'), etcdutl: module('etcdutl') }
      await goBuild(dir, version, { etcd: module('server'), ...toolPackages })
      if (tools !== null) copyFileSync(join(tools.dir, 'etcdctl'), join(dir, 'etcdctl'))
    })
  }
  return {
    name: `etcd ${version}`,
    remedy: release === '3.4' ? NEEDS_DEBIAN : `${NEEDS_GO} on Linux`,
    get: async () => ({ release, version, dir: await install() }),
  }
}

/** Describes the binary that `go COMMAND` builds from a Go module in this repository. It is rebuilt when a source changes. */
export function goModuleBinary(
  name: string,
  folder: URL,
  command: readonly string[],
): ExternalBinary<string> {
  return {
    name,
    remedy: NEEDS_GO,
    async get() {
      const cwd = fileURLToPath(folder)
      const program = basename(cwd)
      const sources = readdirSync(cwd).map((file) => readFileSync(join(cwd, file), 'utf8'))
      const dir = await ensureInstalled(`${program}-${shortHash(sources.join())}`, 'go', (into) =>
        runAtLowPriority('go', [...command, ...GO_FLAGS, '-o', join(into, program)], { cwd, env: GO_ENV }),
      )
      return join(dir, program)
    },
  }
}

const RAFT_LIBRARY = new URL('raft-library', import.meta.url)

/** A Go test binary that runs data-driven scripts against etcd's Raft library. */
export const goRaftTestBinary = goModuleBinary("etcd's Raft library", RAFT_LIBRARY, [
  'test',
  '-c',
  '-vet=off',
])

/** The Raft library's folder in Go's module cache. Its test scripts are read there, and not copied into this repository. */
export const goRaftSources: ExternalBinary<string> = {
  name: "the sources of etcd's Raft library",
  remedy: NEEDS_GO,
  async get() {
    const args = ['mod', 'download', '-json', 'go.etcd.io/raft/v3']
    const module = await runAtLowPriority('go', args, { cwd: fileURLToPath(RAFT_LIBRARY) })
    return (JSON.parse(module) as { Dir: string }).Dir
  },
}

export const actionlintBinary: ExternalBinary<string> = {
  name: 'actionlint',
  remedy: 'install micromamba',
  get: () => installCondaProgram('actionlint', '1.7.12'),
}

export const hugoBinary: ExternalBinary<string> = {
  name: 'Hugo',
  remedy: NEEDS_DEBIAN,
  get: async () =>
    join(await unpackDebianPackages('hugo', '0.111.3', ['hugo'], ['libsass1', 'libwebp7']), 'hugo'),
}

/** Hugo from conda-forge, because Docsy needs a newer version than Debian has. */
export const recentHugoBinary: ExternalBinary<string> = {
  name: 'Hugo for Docsy',
  remedy: 'install micromamba',
  get: () => installCondaProgram('hugo', '0.162.1'),
}

export const KUBERNETES_VERSION = '1.34.3'

/** Resolves to the folder that has kube-apiserver, kube-controller-manager, kube-scheduler and kubectl. */
export const kubernetesBinaries: ExternalBinary<string> = {
  name: `Kubernetes ${KUBERNETES_VERSION}`,
  remedy: 'install micromamba',
  get: async () =>
    dirname(await installCondaProgram('kubernetes-server', KUBERNETES_VERSION, ['kubernetes-client'])),
}

export const straceBinary: ExternalBinary<string> = {
  name: 'strace',
  remedy: `${NEEDS_DEBIAN}, with permission to trace other processes (CAP_SYS_PTRACE)`,
  async get() {
    const path = join(await unpackDebianPackages('strace', '6.1', ['strace'], ['libunwind8']), 'strace')
    // Fails where attaching to a process is not permitted.
    const target = spawn('sleep', ['600'])
    try {
      const tracer = await attachStrace(path, target.pid, ['-o', '/dev/null'])
      tracer.kill()
    } finally {
      target.kill()
    }
    return path
  },
}

export const mkdocsBinary = pythonProgram('MkDocs', '1.6.1')
export const sphinxBinary = pythonProgram('Sphinx', '8.2.3')

/** Describes a package from PyPI that runs as the module of the same name. */
function pythonProgram(name: string, version: string): ExternalBinary<string> {
  const module = name.toLowerCase()
  return {
    name,
    remedy: 'install Python 3.15 with pip',
    async get() {
      const dir = await ensureInstalled(`${module}-${version}`, 'pip', async (into) => {
        const target = ['--target', join(into, 'lib')]
        await runAtLowPriority('python3', ['-m', 'pip', 'install', ...target, `${module}==${version}`])
        writeLauncher(into, module, `PYTHONPATH="$here/lib" exec python3 -m ${module}`)
      })
      return join(dir, module)
    },
  }
}

/**
 * Describes an npm install of the `package.json` at `manifest`. It resolves to the folder that contains `node_modules`.
 */
export function npmInstallSpec(name: string, manifest: string): ExternalBinary<string> {
  return {
    name,
    remedy: 'make sure that npm can reach its registry',
    get: () =>
      ensureInstalled(`${name.toLowerCase()}-${shortHash(readFileSync(manifest, 'utf8'))}`, 'npm', (dir) => {
        copyFileSync(manifest, join(dir, 'package.json'))
        return runAtLowPriority('npm', ['install', '--no-audit', '--no-fund', '--ignore-scripts'], {
          cwd: dir,
        })
      }),
  }
}

/** A program that comes with the operating system and is expected on the PATH. */
export function systemBinary(
  name: 'bash' | 'curl' | 'openssl' | 'python3' | 'unzip',
): ExternalBinary<unknown> {
  return {
    name,
    remedy: 'install it with your package manager',
    get: () =>
      runAtLowPriority(name, [name === 'unzip' ? '-v' : name === 'openssl' ? 'version' : '--version']),
  }
}

/**
 * Installs a conda-forge package with micromamba, together with `companions` of the same version. Returns the path of
 * its program of the same name.
 */
export async function installCondaProgram(
  name: string,
  version: string,
  companions: readonly string[] = [],
): Promise<string> {
  const dir = await ensureInstalled(`conda-${name}-${version}`, 'conda', (into) => {
    const options = ['--yes', '--override-channels', '--channel', 'conda-forge']
    const prefix = join(into, 'env')
    const packages = [name, ...companions].map((one) => `${one}=${version}`)
    return runAtLowPriority('micromamba', ['create', ...options, '--prefix', prefix, ...packages])
  })
  return join(dir, 'env/bin', name)
}

/** Builds Go packages at `version` into `dir`. `packages` maps the name of each binary to its import path. */
async function goBuild(dir: string, version: string, packages: Record<string, string>): Promise<void> {
  const go = (...args: string[]): Promise<string> => runAtLowPriority('go', args, { cwd: dir, env: GO_ENV })
  // `go install` rejects modules with replace directives, which etcd has.
  await go('mod', 'init', 'conformance')
  await go('get', ...Object.values(packages).map((path) => `${path}@v${version}`))
  for (const [name, path] of Object.entries(packages)) await go('build', ...GO_FLAGS, '-o', name, path)
}

/** Unpacks Debian packages without installing them, so it needs no root. Returns a folder with a launcher for each of their programs. */
function unpackDebianPackages(
  name: string,
  version: string,
  packages: string[],
  libraries: string[] = [],
): Promise<string> {
  return ensureInstalled(`${name}-${version}`, 'apt', async (dir) => {
    const wanted = [...packages.map((one) => `${one}=${version}*`), ...libraries]
    const apt = (...args: string[]): Promise<string> => runAtLowPriority('apt-get', args, { cwd: dir })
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
      await runAtLowPriority('dpkg', ['-x', file, '.'], { cwd: dir })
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
