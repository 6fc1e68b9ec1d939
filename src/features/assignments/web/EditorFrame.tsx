import { Check, Copy, X } from 'lucide-react'
import { useLayoutEffect, useRef, type ReactNode, type RefObject } from 'react'

import { useT } from '../../../web/ui/kit/use-t.ts'
import { useApp, useSession } from '../../../web/session/session-context.tsx'
import controls from '../../../web/ui/kit/controls.module.css'
import { toStoryFileName } from '../model/draft-preview.ts'
import styles from './Authoring.module.css'
import { PLAYGROUND_ROUTE } from '../../../web/session/pages/route.ts'
import { downloadBlob } from '../../../web/ui/kit/files.ts'
import { isRunPrivate } from '../../../web/session/store/app-state.ts'
import { useCopyLink, storyPageUrl } from '../../../web/ui/shared/links.ts'

/** Props of an authoring strip, which replaces the caption area below the stage. */
export interface AuthoringStripProps {
  /** The default content of the caption area. */
  readonly children: ReactNode
  /** Wraps a strip so that the page's notices are shown with it. */
  readonly withNotices: (strip: ReactNode) => ReactNode
}

/** Side panel of an authoring tool, with a heading, a close button and its fields. */
export function EditorPanelFrame({
  title,
  tools,
  children,
}: {
  readonly title: string
  readonly tools?: ReactNode
  readonly children: ReactNode
}) {
  const t = useT('authoring')
  const session = useSession()
  // Focus the heading so that keyboard users continue from here.
  const heading = useRef<HTMLHeadingElement>(null)
  useLayoutEffect(() => {
    if (document.activeElement?.role !== 'tab') heading.current?.focus()
  }, [])
  return (
    <section className={styles.panel} aria-label={title}>
      <header>
        <h2 ref={heading} tabIndex={-1}>
          {title}
        </h2>
        {tools}
        <button
          type="button"
          className={controls.quiet}
          aria-label={t('close')}
          onClick={() => session.navigate(PLAYGROUND_ROUTE)}
        >
          <X size={20} aria-hidden />
        </button>
      </header>
      {children}
    </section>
  )
}

/** Strip below the stage with an authoring tool's status and its primary button. */
export function EditorStatusStrip({
  caption,
  isQuiet = false,
  headline,
  detail = '',
  note,
  links,
  children,
}: {
  /** The caption of the previewed step, shown above the status. */
  readonly caption?: ReactNode
  /** Sets the status in body text, because it is long or follows a caption. */
  readonly isQuiet?: boolean
  readonly headline: ReactNode
  readonly detail?: ReactNode
  readonly note: ReactNode
  readonly links?: ReactNode
  readonly children?: ReactNode
}) {
  return (
    <section className={styles.strip}>
      <div>
        {caption !== undefined && (
          <p className={styles.caption} data-testid="draft-caption">
            {caption}
          </p>
        )}
        <p className={isQuiet ? styles.note : styles.status} data-testid="task-status" aria-live="polite">
          <b>{headline}</b> {detail}
        </p>
        <p className={styles.note} data-testid="task-note">
          {note}
        </p>
        <p className={styles.links}>{links}</p>
      </div>
      {children}
    </section>
  )
}

/**
 * Primary action button with a hint. It is disabled while `onClick` is null. With `autoFocus`, it takes the focus once
 * enabled.
 */
export function PrimaryButton({
  hint,
  autoFocus = false,
  onClick,
  children,
  ref,
}: {
  readonly ref?: RefObject<HTMLButtonElement | null> | undefined
  readonly hint?: string
  readonly autoFocus?: boolean
  readonly onClick: (() => void) | null
  readonly children: ReactNode
}) {
  const localRef = useRef<HTMLButtonElement>(null)
  const button = ref ?? localRef
  const takesFocus = autoFocus && onClick !== null
  useLayoutEffect(() => {
    if (takesFocus && hasKeyboard()) button.current?.focus()
  }, [takesFocus, button])
  return (
    <p className={styles.primary}>
      <button
        ref={button}
        type="button"
        className={`${controls.button} ${onClick === null ? '' : controls.solid}`}
        disabled={onClick === null}
        onClick={() => onClick?.()}
      >
        {children}
      </button>
      <span>{hint}</span>
    </p>
  )
}

/** Primary button that copies a link. It is disabled while `link` is null. */
export function CopyLinkButton({
  link,
  label,
  hint,
  onCopied,
  ref,
}: {
  readonly ref?: RefObject<HTMLButtonElement | null>
  readonly link: string | null
  readonly label?: string
  readonly hint?: string
  readonly onCopied?: () => void
}) {
  const t = useT('authoring')
  const [copied, copy] = useCopyLink(onCopied)
  return (
    <PrimaryButton
      ref={ref}
      hint={hint ?? t('inTheLink')}
      onClick={link === null ? null : () => void copy(link)}
    >
      {copied ? <Check size={20} aria-hidden /> : <Copy size={20} aria-hidden />}
      <span aria-live="polite">{copied ? t('copied') : (label ?? t('copyLink'))}</span>
    </PrimaryButton>
  )
}

/** Links to open a finished story as its readers get it, to save all of it as Markdown, and to share its solution. */
export function OpenOrSaveStoryLinks({
  page,
  studentPage,
  title,
}: {
  readonly page: string | null
  /** The page without its solutions. */
  readonly studentPage: string
  readonly title: string
}) {
  const t = useT('authoring')
  const isPrivate = useApp(isRunPrivate)
  const [isCopied, copy] = useCopyLink()
  if (page === null || isPrivate) return null
  return (
    <>
      <a className={controls.link} href={storyPageUrl(studentPage)} target="_blank" rel="noopener">
        {t('playIt')}
      </a>
      <button
        type="button"
        className={controls.link}
        onClick={() => downloadTextFile(toStoryFileName(title), page)}
      >
        {t('saveMd')}
      </button>
      {studentPage !== page && (
        <button type="button" className={controls.link} onClick={() => void copy(storyPageUrl(page))}>
          <span aria-live="polite">{t(isCopied ? 'copied' : 'copyWithSolution')}</span>
        </button>
      )}
    </>
  )
}

/**
 * Returns whether the device probably has a keyboard. On touch screens, moving the focus only draws a ring or opens the
 * on-screen keyboard.
 */
export function hasKeyboard(): boolean {
  return !matchMedia('(pointer: coarse)').matches
}

export function downloadTextFile(name: string, text: string): void {
  downloadBlob(new Blob([text], { type: 'text/plain;charset=utf-8' }), name)
}
