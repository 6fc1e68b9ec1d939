import { hexOf } from '../../base/id64.ts'
import { textOf } from '../../base/bytes.ts'
import { nameOf } from '../../etcd/etcdctl/command-spec.ts'
import { etcdctlOf } from '../../etcd/etcdctl/etcdctl.ts'
import { etcdutlOf } from '../../etcd/etcdctl/etcdutl.ts'
import { commandNamed } from '../../etcd/etcdctl/find-command.ts'
import { hostPort } from '../../etcd/etcdctl/host-port.ts'
import type { FlagSpec } from '../../etcd/etcdctl/pflag.ts'
import type { Tool } from '../../etcd/etcdctl/tool.ts'
import { newestRelease } from '../../sim/cluster/newest-release.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { CompletionView } from '../../model/protocol/view/console.ts'
import { isLabVerb, LAB_VERBS } from '../../model/script/lab-script.ts'

const WORDS_MOST = 60
const FORMATS = ['simple', 'json', 'fields', 'table', 'protobuf']
/** What a flag's value can be, of those that have a choice. */
const CHOICES: Readonly<Record<string, readonly string[]>> = {
  'write-out': FORMATS,
  w: FORMATS,
  consistency: ['l', 's'],
  order: ['ASCEND', 'DESCEND'],
  'sort-by': ['CREATE', 'KEY', 'MODIFY', 'VALUE', 'VERSION'],
}

/** Words that could stand at the caret: commands, flags, their values, members, endpoints, keys. */
export function completionView(sim: Simulation, text: string, caret: number): CompletionView {
  const before = text.slice(0, caret)
  const word = /(?:[^\s"'|&]|"[^"]*"?|'[^']*'?)*$/.exec(before)?.[0] ?? ''
  const words = before
    .slice(0, before.length - word.length)
    .trim()
    .split(/\s+/)
    .filter((one) => one !== '')
  const isNamed = words[0] === 'etcdctl' || words[0] === 'etcdutl'
  const release = newestRelease(sim)
  const tool = words[0] === 'etcdutl' ? etcdutlOf(release) : etcdctlOf(release)
  const bare = isNamed ? words.slice(1) : words
  const isLab = !isNamed && words.length > 0 && isLabVerb(words[0] ?? '')
  const value = /^(--[\w-]+=|--endpoints=(?:.*,)?)(.*)$/.exec(word)
  const from = before.length - (value?.[2] ?? word).length
  const begun = value?.[2] ?? word
  const all = isLab
    ? labWords(sim, words)
    : toolWords(sim, tool, bare, word, value?.[1] ?? '', words.length === 0)
  const unique = [...new Set(all)].filter((one) => one.startsWith(begun) && one !== begun)
  return { from, words: unique.slice(0, WORDS_MOST) }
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

/** Those of the server that decide where a process begins. */
const START_FLAGS = [
  '--name',
  '--data-dir',
  '--initial-cluster',
  '--initial-cluster-state',
  '--initial-cluster-token',
  '--initial-advertise-peer-urls',
  '--force-new-cluster',
]

/** `tool` null: there is none in this release. */
function toolWords(
  sim: Simulation,
  tool: Tool | null,
  words: readonly string[],
  word: string,
  flag: string,
  isFirst: boolean,
): readonly string[] {
  const plain = words.filter((one) => !one.startsWith('-'))
  if (tool === null) return []
  const { global } = tool
  const commands = tool.commands()
  const spec = plain[0] === undefined ? null : commandNamed(commands, plain[0])
  const sub = plain[1] === undefined ? null : commandNamed(spec?.subs ?? [], plain[1])
  const flags = [...(sub?.flags ?? spec?.flags ?? []), ...(spec?.persistent ?? []), ...global]
  if (flag !== '') return valuesOf(sim, flag.replace(/^--([\w-]+)=.*$/s, '$1'))
  const last = words.at(-1) ?? ''
  const asked = flags.find(({ name, short }) => last === `--${name}` || last === `-${short ?? name}`)
  if (asked !== undefined && asked.type !== 'truth') return valuesOf(sim, asked.name)
  if (word.startsWith('-')) return flags.map(flagWord)
  if (spec === null)
    return [
      ...commands.map(nameOf),
      ...(isFirst
        ? ['etcdctl', ...(etcdutlOf(newestRelease(sim)) === null ? [] : ['etcdutl']), ...LAB_VERBS]
        : []),
    ]
  if (spec.subs !== undefined && sub === null) return spec.subs.map(nameOf)
  return argumentsOf(sim, plain[0] ?? '', plain[1] ?? '')
}

function argumentsOf(sim: Simulation, command: string, sub: string): readonly string[] {
  if (command === 'lease') return sub === 'grant' || sub === 'list' ? [] : leasesOf(sim)
  if (command === 'move-leader' || (command === 'member' && sub !== 'add' && sub !== 'list')) {
    return [...sim.members.map(({ name }) => `$${name}`), ...sim.members.map(({ id }) => hexOf(id))]
  }
  return ['put', 'get', 'del', 'watch'].includes(command) ? keysOf(sim) : []
}

function valuesOf(sim: Simulation, flag: string): readonly string[] {
  if (flag === 'endpoints') return sim.members.flatMap(({ identity }) => identity.clientURLs.map(hostPort))
  if (flag === 'lease') return leasesOf(sim)
  return CHOICES[flag] ?? []
}

function keysOf(sim: Simulation): readonly string[] {
  const all = new Uint8Array([0])
  const { kvs = [] } = ahead(sim)?.kv.range(all, all, 0, WORDS_MOST) ?? {}
  return kvs.map(({ key }) => quotedWord(textOf(key)))
}

function leasesOf(sim: Simulation): readonly string[] {
  return ahead(sim)?.api.lessor.all.map(({ id }) => hexOf(id)) ?? []
}

/** The server that has applied most. */
function ahead(sim: Simulation): SimMember['server'] {
  let most: SimMember['server'] = null
  for (const { server } of sim.members) {
    if (server !== null && server.applied > (most?.applied ?? -1)) most = server
  }
  return most
}

function flagWord({ name, type }: FlagSpec): string {
  return type === 'truth' ? `--${name}` : `--${name}=`
}

/** As a shell takes it for one word. */
function quotedWord(text: string): string {
  return /^[\w./:@%+,=-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`
}
