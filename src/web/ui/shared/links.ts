import { useState } from 'react'

import { formatHashParams } from '../../../base/hash-params.ts'
import { escapeControlCharacters } from '../../../base/text.ts'
import { compressTextForUrl } from '../../../model/recording/text-link.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'
import type { Session } from '../../session/session.ts'
import { isRunPrivate } from '../../session/store/app-state.ts'
import { useSession } from '../../session/session-context.tsx'

/**
 * Copies text with the Clipboard API, falling back to `execCommand` without permission or a secure context. Resolves to
 * false if both fail. Control characters are escaped, because the text may be pasted into a terminal.
 */
export async function copyText(source: string): Promise<boolean> {
  const text = toClipboardText(source)
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    return copyByCommand(text)
  }
}

/**
 * Copies a text that is not ready yet. Call it in the click's handler, before any `await`: Safari refuses a write that
 * starts later. If the text turns out to be null, the clipboard stays as it is, and the result is false.
 */
export async function copyPendingText(pending: Promise<string | null>): Promise<boolean> {
  const blob = pending.then((text) => {
    if (text === null) throw new Error('There is nothing to copy.')
    return new Blob([toClipboardText(text)], { type: 'text/plain' })
  })
  const write = async (): Promise<void> =>
    navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })])
  const [written] = await Promise.allSettled([write(), blob])
  const text = await pending
  return text !== null && (written.status === 'fulfilled' || copyText(text))
}

function toClipboardText(text: string): string {
  return escapeControlCharacters(text.replaceAll('\r\n', '\n'))
}

/** `execCommand` reports success even if it has copied nothing, so the `copy` event supplies the text and is the proof. */
function copyByCommand(text: string): boolean {
  let isCopied = false
  const supplyText = (event: ClipboardEvent): void => {
    event.preventDefault()
    event.clipboardData?.setData('text/plain', text)
    isCopied = event.clipboardData !== null
  }
  // Safari copies only if something is selected, and everything outside a modal dialog is inert.
  const area = Object.assign(document.createElement('textarea'), {
    value: text,
    readOnly: true,
    className: 'copy-source',
  })
  const parent = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body
  const before = document.activeElement
  parent.append(area)
  area.select()
  document.addEventListener('copy', supplyText)
  try {
    return (document as unknown as { execCommand(name: string): boolean }).execCommand('copy') && isCopied
  } catch {
    return false
  } finally {
    document.removeEventListener('copy', supplyText)
    area.remove()
    if (before instanceof HTMLElement) before.focus()
  }
}

/** Returns this page's URL with another hash, given without `#`. */
export function urlWithHash(hash: string): string {
  return `${location.href.split('#', 1)[0] ?? ''}#${hash}`
}

/** Returns the URL that plays a story, given as Markdown. */
export function storyPageUrl(page: string): string {
  return urlWithHash(formatHashParams({ story: compressTextForUrl(page) }))
}

const COPIED_MS = 2000

/**
 * Returns whether a link was just copied, and the function that copies one. It shows an error while the run is private,
 * and the link itself if the clipboard is unavailable.
 */
export function useCopyLink(onCopied?: () => void): readonly [boolean, (link: string) => Promise<void>] {
  const session = useSession()
  const [isCopied, setCopied] = useState(false)
  const copy = async (link: string): Promise<void> => {
    if (!checkShareable(session)) return
    if (!(await copyText(link))) return session.showNotice('info', link)
    setCopied(true)
    onCopied?.()
    setTimeout(() => setCopied(false), COPIED_MS)
  }
  return [isCopied, copy]
}

/** Returns whether the run may leave the page, as a link or a story, and otherwise shows the user why not. */
export function checkShareable(session: Session): boolean {
  const state = session.store.getState()
  if (!isRunPrivate(state)) return true
  if (state.run.isLive) session.showError({ why: 'live-run' })
  else session.showNotice('error', getLanguagePack(state.view.lang).shell.privateOpen)
  return false
}
