import { readdirSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { compileFunction } from 'node:vm'
import { gzipSync } from 'node:zlib'

import type { FromBlocksWorker, ToBlocksWorker } from '../src/run/blocks.ts'

const RUN = new URL('../dist/run/', import.meta.url)

/** The built cluster behind `etcd-run.js` without a browser, as fresh as in a new tab. `kB`: what it and the answers' script have loaded, with gzip. */
export function builtCluster() {
  const named = (begin: string): string => readdirSync(RUN).find((name) => name.startsWith(begin)) ?? ''
  const read = (name: string): string => readFileSync(new URL(name, RUN), 'utf8')
  const loaded = [named('panels-')]
  let answer: (reply: FromBlocksWorker) => void = () => undefined
  const scope = {
    location: { href: new URL(named('cluster-'), RUN).href },
    postMessage: (reply: FromBlocksWorker) => answer(structuredClone(reply)),
    onmessage: null as ((event: { data: ToBlocksWorker }) => void) | null,
    importScripts(url: string): void {
      loaded.push(basename(url))
      const code = read(basename(url)).replaceAll(/(?<![.\w])__parts/g, 'self.__parts')
      compileFunction(`const { location, importScripts } = self; ${code}`, ['self']).call(null, scope)
    },
  }
  scope.importScripts(scope.location.href)
  return {
    async ask(data: ToBlocksWorker): Promise<FromBlocksWorker> {
      while (scope.onmessage === null) await new Promise(setImmediate)
      const reply = new Promise<FromBlocksWorker>((done) => (answer = done))
      scope.onmessage({ data })
      return reply
    },
    kB: () => loaded.reduce((sum, name) => sum + packed(name), 0) / 1000,
    loaded,
  }
}

const PACKED = new Map<string, number>()

function packed(name: string): number {
  const bytes = PACKED.get(name) ?? gzipSync(readFileSync(new URL(name, RUN)), { level: 9 }).length
  PACKED.set(name, bytes)
  return bytes
}
