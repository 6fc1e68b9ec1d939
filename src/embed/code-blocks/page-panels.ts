import type { BlockAct, FromBlocksWorker } from '../../model/blocks.ts'
import { ClusterLink } from './cluster-link.ts'
import type { RunPage } from './handover.ts'
import { Panel } from './panel.ts'
import { pictureOf } from './picture.ts'
import { CHINESE, ENGLISH } from './words.ts'

/** What the first press on *Run* loads: the answers of one page, and the cluster that they share. */
class PagePanels {
  private readonly panels = new Map<number, Panel>()
  private opened: Promise<FromBlocksWorker> | null = null
  /** The block below which the picture stands. */
  private pictured: number | null = null

  constructor(readonly page: RunPage) {}

  async act(act: BlockAct): Promise<void> {
    const { blocks, release } = this.page
    const panel = this.panelOf(act.block)
    if (link === null || link.isLost) link = new ClusterLink(this.page)
    this.opened ??= link.ask({
      does: 'open',
      release,
      blocks: blocks.map(({ text, runs, before }) => ({ text, runs, before })),
    })
    const { opened } = this
    const [first, reply] = await Promise.all([opened, link.ask(act)])
    if (opened !== this.opened) return
    if (reply.error !== undefined) {
      console.warn(`etcd-run.js: ${first.error ?? reply.error}`)
      this.opened = null
      return panel.fail()
    }
    // Answers that appear above the block must not push it out of sight.
    const host = this.page.hosts.get(act.block)
    const top = host?.getBoundingClientRect().top ?? 0
    for (const answer of reply.answers)
      this.panelOf(answer.block).show(answer, reply.release, answer.block === act.block)
    const reader = reply.answers.find(({ block, state }) => block !== act.block && state === 'secret')
    if (reader === undefined) this.keep(host, top)
    const hasPicture = reply.answers.some(({ block, asked }) => block === act.block && asked)
    if (this.pictured !== null && act.does !== 'stop' && act.does !== 'type')
      await this.showPicture(hasPicture ? act.block : null)
  }

  private keep(host: HTMLElement | undefined, top: number): void {
    scrollBy({ top: (host?.getBoundingClientRect().top ?? 0) - top, behavior: 'instant' })
  }

  private panelOf(block: number): Panel {
    const { hosts, blocks, isChinese } = this.page
    const host = hosts.get(block) as HTMLElement
    const panel =
      this.panels.get(block) ??
      new Panel(host, blocks[block]?.pre ?? host, block, isChinese ? CHINESE : ENGLISH, {
        act: (act) => void this.act(act),
        startOver: () => this.startOver(host),
        togglePicture: () => void this.showPicture(this.pictured === block ? null : block),
      })
    this.panels.set(block, panel)
    return panel
  }

  private startOver(host: HTMLElement): void {
    const { top } = host.getBoundingClientRect()
    for (const panel of this.panels.values()) panel.remove()
    this.panels.clear()
    this.opened = this.pictured = null
    this.keep(host, top)
  }

  /** There is one picture; null closes it. */
  private async showPicture(block: number | null): Promise<void> {
    const host = this.page.hosts.get(block ?? this.pictured ?? -1)
    const top = host?.getBoundingClientRect().top ?? 0
    this.panels.get(this.pictured ?? -1)?.showPicture(null)
    this.keep(host, top)
    this.pictured = block
    if (block === null || link === null) return
    const [{ picture }] = await Promise.all([
      link.ask({ does: 'picture', block }),
      customElements.get('etcd-scope') ?? this.page.load('etcd-scope.js').catch(() => undefined),
    ])
    if (picture !== undefined && this.pictured === block)
      this.panels.get(block)?.showPicture(pictureOf(picture, this.page.isChinese))
  }
}

let link: ClusterLink | null = null
let shown: PagePanels | null = null

globalThis.etcdscopeRun = (page, block) => {
  if (shown?.page !== page) shown = new PagePanels(page)
  void shown.act({ does: 'run', block })
}
