import { X } from 'lucide-react'
import { type ReactNode, useEffect, useState, type PointerEvent } from 'react'
import { flushSync } from 'react-dom'

import { useLiveMode } from '../../ui/kit/use-live-mode.ts'
import { useT } from '../../ui/kit/use-t.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../../model/recording/default-recordings.ts'
import { ETCDSCOPE_VERSION } from '../../../model/recording/recording.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import kit from '../../ui/kit/controls.module.css'
import styles from './Notices.module.css'
import { isEndOfRunNotice, staysUntilAction } from '../../session/notice-publisher.ts'
import type { Notice } from '../../session/store/app-state.ts'

/**
 * Shows the current error or info notice in place of the caption until it is dismissed, so it covers no member and
 * shifts no layout. With a why-card expanded, it appears below the card. The progress of long work takes its place.
 */
export function Notices({ children }: { readonly children?: ReactNode }) {
  const t = useT()
  const live = useLiveMode()
  const session = useSession()
  const notice = useApp((state) => state.notice)
  const isWorking = useApp(({ progress }) => progress !== null)
  const { continues } = notice ?? {}
  const hoverProps = useNoticeAutoDismiss()
  // The obstacle may be in the settings, so this resets them too.
  const reset = (): void => void session.startRun(DEFAULT_RECORDING, PLAYGROUND_START_POS)
  return (
    <div className={styles.stack}>
      {children}
      <div className={styles.slot} role="status" aria-live={live}>
        {isWorking && <WorkProgress />}
        {notice !== null && !isWorking && (
          <p
            key={notice.id}
            className={`${styles.notice} ${notice.tone === 'error' ? styles.error : ''} ${notice.isCaption ? styles.caption : ''}`}
            {...hoverProps}
          >
            <span>
              {notice.isCaption ? <CaptionText text={notice.text} /> : t('shell.userError', notice)}
              {notice.explanation !== undefined && <small> {notice.explanation}</small>}
              {notice.error?.why === 'replay-mismatch' && (
                <OriginalReleaseLink engine={notice.error.engine} />
              )}
            </span>
            {notice.offersReset && (
              <button type="button" className={`${kit.button} ${kit.solid}`} onClick={reset}>
                {t('showMe.reset')}
              </button>
            )}
            {continues !== undefined && (
              <button
                type="button"
                className={`${kit.button} ${kit.solid}`}
                onClick={() => session.openStory(continues.source, continues.step)}
              >
                {t('guide.resume')}
              </button>
            )}
            <button
              type="button"
              className={styles.dismiss}
              aria-label={t('shell.dismiss')}
              onClick={() => session.dismissNotice()}
            >
              <X size={16} aria-hidden />
            </button>
          </p>
        )}
      </div>
    </div>
  )
}

/** Says what the worker is busy with and how far it has come, and offers to cancel that if it can. */
function WorkProgress() {
  const t = useT()
  const session = useSession()
  const { request, done, isCancelable } = useApp(({ progress }) => progress) ?? {}
  const text = t(
    request === 'what-if'
      ? 'whatIf.pending'
      : request === 'draft-story'
        ? 'shell.draftingStory'
        : 'shell.simulating',
  )
  return (
    <p className={`${styles.notice} ${styles.working}`}>
      <span>
        {text}
        <progress aria-label={text} value={done} />
      </span>
      {isCancelable === true && (
        <button type="button" className={kit.button} onClick={() => session.cancelRequest()}>
          {t('shell.cancel')}
        </button>
      )}
    </p>
  )
}

/** Shows the first sentence of a text as its headline. */
function CaptionText({ text }: { readonly text: string }) {
  const [headline, ...rest] = text.split(/(?<=[.:] |[。：])/)
  return (
    <>
      <strong>{headline}</strong>
      {rest.join('')}
    </>
  )
}

/**
 * Link that opens a shared run in the etcdscope release that created it. Renders nothing if the site does not host that
 * release.
 */
function OriginalReleaseLink({ engine }: { readonly engine: string }) {
  const t = useT()
  const [url, setUrl] = useState<string | null>(null)
  useEffect(() => {
    let isCurrent = true
    void findReleaseUrl(engine).then((kept) => isCurrent && setUrl(kept))
    return () => void (isCurrent = false)
  }, [engine])
  if (url === null) return null
  return (
    <>
      {' '}
      <a className={kit.link} href={url}>
        {t('shell.openRelease', { version: engine })}
      </a>
    </>
  )
}

/**
 * Returns the current link's URL under another etcdscope release, or null if none is hosted. Probes the folder that
 * `npm run release` creates, inside and next to the page's own. The response must be a script, because some hosts
 * answer every URL with HTML.
 */
async function findReleaseUrl(version: string): Promise<string | null> {
  if (version === ETCDSCOPE_VERSION) return null
  const { hash } = location
  for (const at of ['.', '..'])
    try {
      const folder = new URL(`${at}/etcdscope-${encodeURIComponent(version)}/`, location.href)
      const found = await fetch(new URL('etcd-scope.js', folder), { method: 'HEAD', mode: 'same-origin' })
      if (found.ok && found.headers.get('content-type')?.includes('javascript') === true)
        return new URL(`index.html${hash}`, folder).href
    } catch {
      return null
    }
  return null
}

const INFO_DURATION_MS = 6000
/**
 * Base display time of an error notice. Time per character is added so that it can be read slowly or by a screen
 * reader.
 */
const ERROR_DURATION_MS = 6000
const MS_PER_CHARACTER = 100

/**
 * Dismisses the notice after a timeout, unless it offers a button or stays until it is stale. Returns event handlers that
 * pause the timeout on hover or focus.
 */
function useNoticeAutoDismiss() {
  const session = useSession()
  const notice = useApp((state) => state.notice)
  // Stores the notice id, because an element removed under the pointer never gets `pointerleave`.
  const [held, hold] = useState<number | null>(null)
  const isHeld = notice !== null && held === notice.id
  useEffect(() => {
    if (notice === null || isHeld || hasOffer(notice) || staysUntilAction(notice) || isEndOfRunNotice(notice))
      return
    const timer = setTimeout(() => session.dismissNotice(), displayDurationMs(notice))
    return () => clearTimeout(timer)
  }, [notice, isHeld, session])
  return {
    // A notice that appears under a resting pointer does not count as hovered.
    onPointerMove: ({ movementX, movementY }: PointerEvent) => {
      // React would defer this update, and the timeout could expire first.
      if (movementX !== 0 || movementY !== 0) flushSync(() => hold(notice?.id ?? null))
    },
    onPointerLeave: () => hold(null),
    onFocus: () => hold(notice?.id ?? null),
    onBlur: () => hold(null),
  }
}

function hasOffer({ continues, offersReset }: Notice): boolean {
  return continues !== undefined || offersReset === true
}

function displayDurationMs({ tone, text, explanation = '' }: Notice): number {
  return tone === 'info'
    ? INFO_DURATION_MS
    : ERROR_DURATION_MS + (text + explanation).length * MS_PER_CHARACTER
}
