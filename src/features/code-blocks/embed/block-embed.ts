import { formatSeconds } from '../../../base/format-seconds.ts'
import type { EtcdScopeElement } from '../../../embed/element/api.d.ts'
import type { CodeBlockReplay } from '../model/doc-blocks.ts'
import type { Lang } from '../../../base/lang.ts'

const POLL_INTERVAL_MS = 120

/**
 * Creates an `<etcd-scope>` that plays a code block's run from its first request to its last response. With reduced
 * motion, it seeks straight to the end.
 */
export function createCodeBlockEmbed({ link, until }: CodeBlockReplay, lang: Lang): HTMLElement {
  const embed = document.createElement('etcd-scope')
  embed.setAttribute('href', `#${link}`)
  embed.setAttribute('lang', lang)
  embed.setAttribute('load', 'now')
  embed.setAttribute('lock', 'act')
  // Wait until the caller has attached the element. Its calls reject if it is removed again.
  setTimeout(() => void play(embed, until).catch(() => undefined))
  return embed
}

async function play(embed: EtcdScopeElement, until: number): Promise<void> {
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) return embed.seek(`${formatSeconds(until, 6)}s`)
  await embed.play()
  while (embed.isConnected && parseFloat((await embed.state()).at) * 1e6 < until)
    await new Promise((done) => setTimeout(done, POLL_INTERVAL_MS))
  await embed.pause()
}
