import type { CodeBlockAction, CodeBlockRequests } from '../model/doc-blocks.ts'
import { connectToCluster, type ClusterClient } from './cluster-connection.ts'
import type { RunnableDocsPage } from './runnable-page.ts'
import { CodeBlockOutputPanel } from './output-panel.ts'
import { createCodeBlockEmbed } from './block-embed.ts'
import type { CodeBlockMessages } from './messages.ts'
import { pickByLang } from '../../../base/lang.ts'
import type { Result } from '../../../base/result.ts'

const MESSAGES = import.meta.glob<CodeBlockMessages>('../i18n/*/embed.ts', {
  eager: true,
  import: 'codeBlockMessages',
})

/** Manages the output panels of one page and the cluster that they share. Loaded on the first click on Run. */
class PagePanels {
  private readonly panels = new Map<number, CodeBlockOutputPanel>()
  private opened: Promise<Result<CodeBlockRequests['open']['response']>> | null = null
  /** Index of the block below which the embedded cluster is shown, or null if none is. */
  private embedBlock: number | null = null

  constructor(readonly page: RunnableDocsPage) {}

  async act(act: CodeBlockAction): Promise<void> {
    const { blocks, release } = this.page
    const panel = this.getPanel(act.block)
    if (connection === null || !connection.isConnected) connection = connectToCluster(this.page)
    this.opened ??= connection.request({
      kind: 'open',
      release,
      blocks: blocks.map(({ text, runnable, before }) => ({ text, runnable, before })),
    })
    const { opened } = this
    const [cluster, results] = await Promise.all([opened, connection.request({ kind: 'act', ...act })])
    if (opened !== this.opened) return
    if (!cluster.ok) return this.fail(panel, cluster.error)
    if (!results.ok) return this.fail(panel, results.error)
    // Keep the clicked block in place when output appears above it.
    const host = this.page.hosts.get(act.block)
    const top = host?.getBoundingClientRect().top ?? 0
    for (const result of results.value)
      this.getPanel(result.block).show(result, cluster.value.release, result.block === act.block)
    const passwordPrompt = results.value.find(({ block, state }) => block !== act.block && state === 'secret')
    if (passwordPrompt === undefined) this.restoreScroll(host, top)
    const canEmbed = results.value.some(
      ({ block, contactedMember }) => block === act.block && contactedMember,
    )
    if (this.embedBlock !== null && act.action !== 'stop' && act.action !== 'type')
      await this.showEmbed(canEmbed ? act.block : null)
  }

  /** Reports an error. The next action starts a new cluster. */
  private fail(panel: CodeBlockOutputPanel, error: string): void {
    console.warn(`etcd-run.js: ${error}`)
    this.opened = null
    panel.fail()
  }

  private restoreScroll(host: HTMLElement | undefined, top: number): void {
    scrollBy({ top: (host?.getBoundingClientRect().top ?? 0) - top, behavior: 'instant' })
  }

  private getPanel(block: number): CodeBlockOutputPanel {
    const { hosts, blocks, lang } = this.page
    const host = hosts.get(block) as HTMLElement
    const panel =
      this.panels.get(block) ??
      new CodeBlockOutputPanel(host, blocks[block]?.pre ?? host, block, pickByLang(MESSAGES, lang), {
        act: (act) => void this.act(act),
        startOver: () => this.startOver(host),
        toggleEmbed: () => void this.showEmbed(this.embedBlock === block ? null : block),
      })
    this.panels.set(block, panel)
    return panel
  }

  private startOver(host: HTMLElement): void {
    const { top } = host.getBoundingClientRect()
    for (const panel of this.panels.values()) panel.remove()
    this.panels.clear()
    this.opened = this.embedBlock = null
    this.restoreScroll(host, top)
  }

  /** Moves the page's single embedded cluster below `block`, or closes it if `block` is null. */
  private async showEmbed(block: number | null): Promise<void> {
    const host = this.page.hosts.get(block ?? this.embedBlock ?? -1)
    const top = host?.getBoundingClientRect().top ?? 0
    this.panels.get(this.embedBlock ?? -1)?.showEmbed(null)
    this.restoreScroll(host, top)
    this.embedBlock = block
    if (block === null || connection === null) return
    const [replay] = await Promise.all([
      connection.request({ kind: 'replay', block }),
      customElements.get('etcd-scope') ?? this.page.load('etcd-scope.js').catch(() => undefined),
    ])
    if (replay.ok && this.embedBlock === block)
      this.panels.get(block)?.showEmbed(createCodeBlockEmbed(replay.value, this.page.lang))
  }
}

let connection: ClusterClient | null = null
let currentPanels: PagePanels | null = null

globalThis.etcdscopeRun = (page, block) => {
  if (currentPanels?.page !== page) currentPanels = new PagePanels(page)
  void currentPanels.act({ action: 'run', block })
}
