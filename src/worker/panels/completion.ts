import { quote } from 'shlex'

import { getOwn } from '../../base/get-own.ts'
import { idToHex } from '../../base/id64.ts'
import { decodeUtf8 } from '../../base/bytes.ts'
import { commandName, type CliTool } from '../../etcd/etcdctl/command-spec.ts'
import { getEtcdctl } from '../../etcd/etcdctl/etcdctl.ts'
import { getEtcdutl } from '../../etcd/etcdctl/etcdutl.ts'
import { findCommandByPrefix } from '../../etcd/etcdctl/find-command.ts'
import { normalizeHostPort } from '../../etcd/etcdctl/peer-urls.ts'
import type { FlagSpec } from '../../etcd/etcdctl/pflag.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { TabCompletions } from '../../model/panels/console.ts'
import { isLabVerb, LAB_VERBS } from '../../story/script/lab-script.ts'

const MAX_COMPLETIONS = 60
/** Matches a word of a command line, whose last quote may still be open. */
const SHELL_WORD = /(?:[^\s"'|&]|"[^"]*"?|'[^']*'?)+/g
const FORMATS = ['simple', 'json', 'fields', 'table', 'protobuf']
/** Allowed values of the flags that take one of a fixed set. */
const CHOICES: Readonly<Record<string, readonly string[]>> = {
  'write-out': FORMATS,
  w: FORMATS,
  consistency: ['l', 's'],
  order: ['ASCEND', 'DESCEND'],
  'sort-by': ['CREATE', 'KEY', 'MODIFY', 'VALUE', 'VERSION'],
}

/** Returns the completions at the caret: commands, flags, flag values, members, endpoints and keys. */
export function buildTabCompletions(sim: Simulation, text: string, caret: number): TabCompletions {
  const before = text.slice(0, caret)
  const lastWord = before.match(SHELL_WORD)?.at(-1) ?? ''
  const word = before.endsWith(lastWord) ? lastWord : ''
  const words = before
    .slice(0, before.length - word.length)
    .trim()
    .split(/\s+/)
    .filter((one) => one !== '')
  const isNamed = words[0] === 'etcdctl' || words[0] === 'etcdutl'
  const { release } = sim.config
  const tool = words[0] === 'etcdutl' ? getEtcdutl(release) : getEtcdctl(release)
  const args = isNamed ? words.slice(1) : words
  const isLab = !isNamed && words.length > 0 && isLabVerb(words[0] ?? '')
  const value = /^(--[\w-]+=|--endpoints=(?:.*,)?)(.*)/s.exec(word)
  const from = before.length - (value?.[2] ?? word).length
  const prefix = value?.[2] ?? word
  const all = isLab
    ? labWords(sim, words)
    : toolWords(sim, tool, args, word, value?.[1] ?? '', words.length === 0)
  const unique = [...new Set(all)].filter((one) => one.startsWith(prefix) && one !== prefix)
  return { from, words: unique.slice(0, MAX_COMPLETIONS) }
}

function labWords(sim: Simulation, words: readonly string[]): readonly string[] {
  if (words[0] === 'wait') return words.length === 1 ? ['until'] : ['leader', 'committed', 'healthy']
  const names = sim.members.map(({ name }) => name)
  if (words[0] === 'etcd') {
    const flag = words.at(-1) ?? ''
    if (flag === '--initial-cluster-state') return ['new', 'existing']
    return flag === '--name' ? names : START_FLAGS
  }
  if (words[0] === 'restore' && words.length > 1)
    return words.length === 2 ? ['from'] : sim.clients.flatMap(({ files }) => [...files.keys()])
  return [...names, 'leader', 'follower']
}

/** The `etcd` flags that determine a member's identity and cluster. */
const START_FLAGS = [
  '--name',
  '--data-dir',
  '--initial-cluster',
  '--initial-cluster-state',
  '--initial-cluster-token',
  '--initial-advertise-peer-urls',
  '--force-new-cluster',
]

/** Returns completions for an etcdctl or etcdutl line. `tool` is null if the release has no such tool. */
function toolWords(
  sim: Simulation,
  tool: CliTool | null,
  words: readonly string[],
  word: string,
  flag: string,
  isFirst: boolean,
): readonly string[] {
  const plain = words.filter((one) => !one.startsWith('-'))
  if (tool === null) return []
  const { globalFlags } = tool
  const commands = tool.commands()
  const spec = plain[0] === undefined ? null : findCommandByPrefix(commands, plain[0])
  const sub = plain[1] === undefined ? null : findCommandByPrefix(spec?.subcommands ?? [], plain[1])
  const flags = [...(sub?.flags ?? spec?.flags ?? []), ...(spec?.persistent ?? []), ...globalFlags]
  if (flag !== '') return valuesOf(sim, flag.replace(/^--([\w-]+)=.*$/s, '$1'))
  const last = words.at(-1) ?? ''
  const pendingFlag = flags.find(({ name, short }) => last === `--${name}` || last === `-${short ?? name}`)
  if (pendingFlag !== undefined && pendingFlag.type !== 'bool') return valuesOf(sim, pendingFlag.name)
  if (word.startsWith('-')) return flags.map(flagWord)
  if (spec === null)
    return [
      ...commands.map(commandName),
      ...(isFirst
        ? ['etcdctl', ...(getEtcdutl(sim.config.release) === null ? [] : ['etcdutl']), ...LAB_VERBS]
        : []),
    ]
  if (spec.subcommands !== undefined && sub === null) return spec.subcommands.map(commandName)
  return argumentsOf(sim, plain[0] ?? '', plain[1] ?? '')
}

function argumentsOf(sim: Simulation, command: string, sub: string): readonly string[] {
  if (command === 'lease') return sub === 'grant' || sub === 'list' ? [] : leasesOf(sim)
  if (command === 'move-leader' || (command === 'member' && sub !== 'add' && sub !== 'list')) {
    return [...sim.members.map(({ name }) => `$${name}`), ...sim.members.map(({ id }) => idToHex(id))]
  }
  return ['put', 'get', 'del', 'watch'].includes(command) ? keysOf(sim) : []
}

function valuesOf(sim: Simulation, flag: string): readonly string[] {
  if (flag === 'endpoints')
    return sim.members.flatMap(({ identity }) => identity.clientURLs.map(normalizeHostPort))
  if (flag === 'lease') return leasesOf(sim)
  return getOwn(CHOICES, flag) ?? []
}

function keysOf(sim: Simulation): readonly string[] {
  const all = new Uint8Array([0])
  const { kvs = [] } = mostAppliedServer(sim)?.kv.range(all, all, 0, MAX_COMPLETIONS) ?? {}
  return kvs.map(({ key }) => quote(decodeUtf8(key)))
}

function leasesOf(sim: Simulation): readonly string[] {
  return mostAppliedServer(sim)?.api.lessor.all.map(({ id }) => idToHex(id)) ?? []
}

/** Returns the server with the highest applied index. */
function mostAppliedServer(sim: Simulation): SimMember['server'] {
  let best: SimMember['server'] = null
  for (const { server } of sim.members) {
    if (server !== null && server.applied > (best?.applied ?? -1)) best = server
  }
  return best
}

function flagWord({ name, type }: FlagSpec): string {
  return type === 'bool' ? `--${name}` : `--${name}=`
}
