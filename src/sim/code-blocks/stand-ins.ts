import { hexOf } from '../../base/id64.ts'
import { hostPort } from '../../etcd/etcdctl/host-port.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { CLIENT_PORTS } from './page-cluster.ts'

/** Shorter ones are made up, to show an error. */
const ID = /\b[0-9a-f]{15,16}\b/g
const TOKEN = /(?<="token": ?")[^"]+/g
const DECIMAL_LEASE = /(?<="ID": ?"?)\d{15,}/g
const OWN = CLIENT_PORTS.map((port) => `127.0.0.1:${port}`)

type Told = (written: string, own: string) => void

/** A page names addresses, ids and tokens of its author's cluster. Each stands for one of the reader's. */
export class StandIns {
  private readonly addresses = new Map<string, string>()
  private readonly ids = new Map<string, string>()
  private readonly told = new Set<string>()
  /** Ids that the reader's own cluster has printed. */
  private readonly seen = new Set<string>()

  /** `page`: the text of all its blocks. */
  constructor(
    private readonly sim: Simulation,
    private readonly page: string,
  ) {
    for (const [, list = ''] of page.matchAll(
      /(?:endpoints[= ]|ENDPOINTS?=)["']?([\w.:/,-]+)(?![\w.:/,$-])/g,
    ))
      for (const address of list.split(',')) this.memberAt(address)
  }

  /** The command line as the reader would type it. `tell` hears of each stand-in once. */
  inLine(argv: readonly string[], tell: Told): readonly string[] {
    const line = argv.join(' ')
    return argv.map((word, i) => {
      if (argv[i - 1] === '--endpoints') return this.inEndpoints(word, tell)
      if (word.startsWith('--endpoints=')) return `--endpoints=${this.inEndpoints(word.slice(12), tell)}`
      if (argv[0] === 'curl' && /^(https?:\/\/)?[\w.-]*:\d*379\//.test(word))
        return word.replace(/^(https?:\/\/)?[^/]+/, (origin) => this.inEndpoints(origin, tell))
      let own = word
      for (const [id] of word.matchAll(ID)) this.guess(id, line)
      for (const [written, id] of this.ids)
        if (own.includes(written)) own = own.replaceAll(written, this.once(written, id, tell))
      return own
    })
  }

  /** Addresses with commas between them. */
  inEndpoints(list: string, tell: Told): string {
    return list.replace(/[^,]+/g, (written) => {
      const meant = this.memberAt(written)
      const own = (written === list ? this.heirOf(meant ?? hostPort(written)) : null) ?? meant
      return own === null ? written : this.once(hostPort(written), own, tell)
    })
  }

  /** What the page prints for a command stands for what the command has printed here. */
  learn(command: string, printed: string, said: string): void {
    for (const [id] of said.matchAll(ID)) this.seen.add(id)
    const isList = /\bmember +list|\bendpoint +status/.test(command)
    if (!isList && !/\blease[ /]+grant|\bmember +add|\/authenticate/.test(command)) return
    for (const pattern of [ID, TOKEN, DECIMAL_LEASE]) {
      const own = said.match(pattern) ?? []
      for (const [i, written] of (printed.match(pattern) ?? []).slice(0, isList ? undefined : 1).entries()) {
        const id = own[i]
        if (id !== undefined && !this.isMember(written)) this.ids.set(written, id)
      }
    }
  }

  /** null: it is an address of this cluster as it stands, or there is no member left for it. */
  private memberAt(written: string): string | null {
    const address = hostPort(written)
    const isOwn = this.sim.members.some(({ identity }) => identity.clientURLs.map(hostPort).includes(address))
    if (isOwn) return written.startsWith('https:') ? address : null
    const free = OWN[this.addresses.size]
    if (!this.addresses.has(address) && free !== undefined) this.addresses.set(address, free)
    return this.addresses.get(address) ?? null
  }

  /** A page that has removed the only member that it asks goes on at another. null: that member is still there. */
  private heirOf(address: string): string | null {
    const there = this.sim.members
      .filter(({ standing }) => standing !== 'removed')
      .flatMap(({ identity }) => identity.clientURLs.map(hostPort))
    const isGone = this.sim.members.some(({ identity }) =>
      identity.clientURLs.map(hostPort).includes(address),
    )
    return isGone && !there.includes(address) ? (there[0] ?? null) : null
  }

  /** An id that the page uses and does not show the making of: the newest lease, or the last member that no other id stands for. */
  private guess(id: string, line: string): void {
    const isMade = new RegExp(`${id} (?:granted|added)|added member ${id}`).test(this.page)
    if (isMade || this.seen.has(id) || this.isMember(id)) return
    const { lastLease, members } = this.sim
    const taken = [...this.ids.values()]
    if (/--lease\b| lease (?:revoke|keep-alive|timetolive)/.test(line)) {
      if (lastLease !== null && !taken.includes(lastLease)) this.ids.set(id, lastLease)
    } else if (!this.ids.has(id) && / member (?:remove|update|promote)| move-leader/.test(line)) {
      const member = members.findLast((one) => one.standing !== 'removed' && !taken.includes(hexOf(one.id)))
      if (member !== undefined) this.ids.set(id, hexOf(member.id))
    }
  }

  private isMember(id: string): boolean {
    return this.sim.members.some((member) => hexOf(member.id) === id)
  }

  private once(written: string, own: string, tell: Told): string {
    if (written !== own && !this.told.has(`${written} ${own}`)) tell(written, own)
    this.told.add(`${written} ${own}`)
    return own
  }
}
