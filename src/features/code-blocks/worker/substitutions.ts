import { idToHex } from '../../../base/id64.ts'
import { normalizeHostPort } from '../../../etcd/etcdctl/host-port.ts'
import type { Simulation } from '../../../sim/cluster/simulation.ts'
import { CLIENT_PORTS } from './page-cluster.ts'

/** Matches a member or lease ID. Shorter IDs in docs are made up to demonstrate an error. */
const ID = /\b[0-9a-f]{15,16}\b/g
const TOKEN = /(?<="token": ?")[^"]+/g
const DECIMAL_LEASE = /(?<="ID": ?"?)\d{15,}/g
const LOCAL_ADDRESSES = CLIENT_PORTS.map((port) => `127.0.0.1:${port}`)

type OnSubstitute = (written: string, own: string) => void

/** Maps the addresses, IDs and tokens of the page author's cluster to those of the simulated cluster. */
export class DocsAddressAndIdMapper {
  private readonly addresses = new Map<string, string>()
  private readonly ids = new Map<string, string>()
  private readonly reported = new Set<string>()
  /** IDs that the simulated cluster has printed. */
  private readonly seen = new Set<string>()

  /** `page` is the text of all the page's code blocks. */
  constructor(
    private readonly sim: Simulation,
    private readonly page: string,
  ) {
    for (const [, list = ''] of page.matchAll(
      /(?:endpoints[= ]|ENDPOINTS?=)["']?([\w.:/,-]+)(?![\w.:/,$-])/g,
    ))
      for (const address of list.split(',')) this.mapAddress(address)
  }

  /** Rewrites a command line for the simulated cluster. `notify` is called once for each distinct substitution. */
  rewriteArgv(argv: readonly string[], notify: OnSubstitute): readonly string[] {
    const line = argv.join(' ')
    return argv.map((word, i) => {
      if (argv[i - 1] === '--endpoints') return this.rewriteEndpoints(word, notify)
      if (word.startsWith('--endpoints='))
        return `--endpoints=${this.rewriteEndpoints(word.slice(12), notify)}`
      if (argv[0] === 'curl' && /^(https?:\/\/)?[\w.-]*:\d*379\//.test(word))
        return word.replace(/^(https?:\/\/)?[^/]+/, (origin) => this.rewriteEndpoints(origin, notify))
      let own = word
      for (const [id] of word.matchAll(ID)) this.guess(id, line)
      for (const [written, id] of this.ids)
        if (own.includes(written)) own = own.replaceAll(written, this.reportOnce(written, id, notify))
      return own
    })
  }

  /** Rewrites a comma-separated list of endpoints. */
  rewriteEndpoints(list: string, notify: OnSubstitute): string {
    return list.replace(/[^,]+/g, (written) => {
      const meant = this.mapAddress(written)
      const own =
        (written === list ? this.fallbackAddress(meant ?? normalizeHostPort(written)) : null) ?? meant
      return own === null ? written : this.reportOnce(normalizeHostPort(written), own, notify)
    })
  }

  /**
   * Learns substitutions by pairing the IDs in the output shown on the page with those in the command's actual output.
   */
  learn(command: string, printed: string, actualOutput: string): void {
    for (const [id] of actualOutput.matchAll(ID)) this.seen.add(id)
    const isList = /\bmember +list|\bendpoint +status/.test(command)
    if (!isList && !/\blease[ /]+grant|\bmember +add|\/authenticate/.test(command)) return
    for (const pattern of [ID, TOKEN, DECIMAL_LEASE]) {
      const own = actualOutput.match(pattern) ?? []
      for (const [i, written] of (printed.match(pattern) ?? []).slice(0, isList ? undefined : 1).entries()) {
        const id = own[i]
        if (id !== undefined && !this.isMember(written)) this.ids.set(written, id)
      }
    }
  }

  /**
   * Returns the local address for one on the page, or null if it needs no rewriting or no member is left to map it to.
   */
  private mapAddress(written: string): string | null {
    const address = normalizeHostPort(written)
    const isOwn = this.sim.members.some(({ identity }) =>
      identity.clientURLs.map(normalizeHostPort).includes(address),
    )
    if (isOwn) return written.startsWith('https:') ? address : null
    const free = LOCAL_ADDRESSES[this.addresses.size]
    if (!this.addresses.has(address) && free !== undefined) this.addresses.set(address, free)
    return this.addresses.get(address) ?? null
  }

  /** Returns another member's address to use in place of a removed member's, or null if that member was not removed. */
  private fallbackAddress(address: string): string | null {
    const there = this.sim.members
      .filter(({ membershipStatus }) => membershipStatus !== 'removed')
      .flatMap(({ identity }) => identity.clientURLs.map(normalizeHostPort))
    const isGone = this.sim.members.some(({ identity }) =>
      identity.clientURLs.map(normalizeHostPort).includes(address),
    )
    return isGone && !there.includes(address) ? (there[0] ?? null) : null
  }

  /** Maps an ID whose creation the page does not show: to the newest lease, or to the last member not yet mapped. */
  private guess(id: string, line: string): void {
    const isMade = new RegExp(`${id} (?:granted|added)|added member ${id}`).test(this.page)
    if (isMade || this.seen.has(id) || this.isMember(id)) return
    const { lastLease, members } = this.sim
    const taken = [...this.ids.values()]
    if (/--lease\b| lease (?:revoke|keep-alive|timetolive)/.test(line)) {
      if (lastLease !== null && !taken.includes(lastLease)) this.ids.set(id, lastLease)
    } else if (!this.ids.has(id) && / member (?:remove|update|promote)| move-leader/.test(line)) {
      const member = members.findLast(
        (one) => one.membershipStatus !== 'removed' && !taken.includes(idToHex(one.id)),
      )
      if (member !== undefined) this.ids.set(id, idToHex(member.id))
    }
  }

  private isMember(id: string): boolean {
    return this.sim.members.some((member) => idToHex(member.id) === id)
  }

  private reportOnce(written: string, own: string, notify: OnSubstitute): string {
    if (written !== own && !this.reported.has(`${written} ${own}`)) notify(written, own)
    this.reported.add(`${written} ${own}`)
    return own
  }
}
