import type { EtcdScopeElement } from '../element/api.d.ts'
import type { FromBlocksWorker } from '../../model/blocks.ts'

const LOOKS_EVERY_MS = 120

/** An embed of the run so far, which plays from the block's first request to its last answer. With reduced motion it stands at that end. */
export function pictureOf(
  { link, until }: NonNullable<FromBlocksWorker['picture']>,
  isChinese: boolean,
): HTMLElement {
  const picture = document.createElement('etcd-scope')
  picture.setAttribute('href', `#${link}`)
  picture.setAttribute('lang', isChinese ? 'zh' : 'en')
  picture.setAttribute('load', 'now')
  picture.setAttribute('lock', 'act')
  // It answers calls once it stands in the page. Taken out of it, it fails them.
  setTimeout(() => void play(picture, until).catch(() => undefined))
  return picture
}

async function play(picture: EtcdScopeElement, until: number): Promise<void> {
  if (matchMedia('(prefers-reduced-motion: reduce)').matches)
    return picture.seek(`${(until / 1e6).toFixed(6)}s`)
  await picture.play()
  while (picture.isConnected && parseFloat((await picture.state()).at) * 1e6 < until)
    await new Promise((done) => setTimeout(done, LOOKS_EVERY_MS))
  await picture.pause()
}
