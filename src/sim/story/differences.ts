import { BACKGROUND_CLIENT } from '../../model/input/client-name.ts'
import type { Name } from '../../model/input/input.ts'
import type { Both, Difference, Holding, ClientHeard } from '../../model/story/beside.ts'
import type { AskedRequest, GuideMoment } from '../../model/story/moment.ts'

/** What is otherwise in two runs of the same actions: the newest answer, what members hold, earlier answers, who is down; else who leads. */
export function differencesOf(runs: Both<GuideMoment>): readonly Difference[] {
  const [own, beside] = both(runs, requestsOf)
  const told = own.flatMap((request, place): readonly Difference[] => {
    const { client, command } = request
    const other = beside[place]
    if (other?.command !== command) return []
    return [{ kind: 'told', client, command, is: both([request, other], toldOf) }]
  })
  const up = runs[0].members
    .map(({ name }) => name)
    .filter((name) => runs.every((m) => m.member(name).serves))
  const written = new Set(
    own.flatMap(({ command }) => [...command.matchAll(/\bput ([^\s;]+)/g)].map(([, key = '']) => key)),
  )
  const held = [...written].map((key): Difference => ({
    kind: 'key',
    key,
    is: both(runs, (m) => holdings(m, key, up)),
  }))
  const [newest, ...earlier] = told.filter(differs).toReversed()
  const gone: Difference = { kind: 'down', is: both(runs, down) }
  const found = [...(newest === undefined ? [] : [newest]), ...held, ...earlier, gone].filter(differs)
  // Who is elected is often chance: it is told where nothing else tells the runs apart.
  return found.length > 0 ? found : [{ kind: 'leads', is: both(runs, leaders) } as const].filter(differs)
}

function both<A, B>([own, beside]: Both<A>, of: (one: A) => B): Both<B> {
  return [of(own), of(beside)]
}

function differs({ is: [own, beside] }: Difference): boolean {
  return JSON.stringify(own) !== JSON.stringify(beside)
}

function requestsOf(m: GuideMoment): readonly AskedRequest[] {
  return m.asked('').filter(({ client }) => client !== BACKGROUND_CLIENT)
}

function toldOf({ command, status, text, value, heard }: AskedRequest): ClientHeard {
  const listens = command.startsWith('watch ') && status === 'waiting'
  if (listens) return { status, listens, words: heard.flatMap(changesIn) }
  // A lease that is kept alive: its newest answer is what the client believes.
  if (status === 'waiting') return { status: heard.length > 0 ? 'ok' : status, listens, words: [] }
  if (status === 'error')
    return { status, listens, words: [text.replace(/^(Error: )?(etcdserver: )?/, '').trim()] }
  if (status !== 'ok') return { status, listens, words: [] }
  // Other answers name ids and revisions, which are nobody's concern.
  return { status, listens, words: command.startsWith('get ') ? [value ?? ''] : [] }
}

/** A watch prints three lines for each change: what was done, the key, the value. */
function changesIn(printed: string): readonly string[] {
  return [...printed.matchAll(/^(PUT|DELETE)\n.*\n?(.*)/gm)].map(([, verb, value = '']) =>
    verb === 'PUT' ? value : 'DELETE',
  )
}

function holdings(m: GuideMoment, key: string, up: readonly Name[]): readonly Holding[] {
  const valueOf = (name: Name): string | null => m.member(name).key(key)?.value ?? null
  return [...new Set(up.map(valueOf))].map((value) => ({
    value,
    members: up.filter((name) => valueOf(name) === value),
  }))
}

function down({ members }: GuideMoment): readonly Name[] {
  return members.filter((one) => one.status === 'down' && one.standing !== 'removed').map(({ name }) => name)
}

function leaders({ members }: GuideMoment): readonly { readonly name: Name; readonly term: number }[] {
  return members.filter(({ leads }) => leads).map(({ name, term }) => ({ name, term }))
}
