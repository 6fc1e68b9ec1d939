import { Check, Copy, X } from 'lucide-react'
import { useEffect, useRef, useState, type ReactNode, type RefObject } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { encodeText } from '../../../model/recording/text-link.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { copyText } from '../kit/copy-text.ts'
import { OWN } from './own-texts.ts'
import styles from './Task.module.css'
import { PLAYGROUND } from '../../session/route.ts'

const COPIED_MS = 2000

/** The place under the picture. */
export interface StripPlace {
  /** What would stand there otherwise. */
  readonly children: ReactNode
  /** Gives a strip the page's notices. */
  readonly around: (strip: ReactNode) => ReactNode
}

/** Beside the picture, while something is made: a heading, the way out, and its fields. */
export function Panel({ head, children }: { readonly head: string; readonly children: ReactNode }) {
  const t = useT(OWN)
  const session = useSession()
  // Whoever came by keyboard goes on here.
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    if (document.activeElement?.role !== 'tab') heading.current?.focus()
  }, [])
  return (
    <section className={styles.panel} aria-label={head}>
      <header>
        <h2 ref={heading} tabIndex={-1}>
          {head}
        </h2>
        <button
          type="button"
          className={controls.quiet}
          aria-label={t('close')}
          onClick={() => session.navigate(PLAYGROUND)}
        >
          <X size={20} aria-hidden />
        </button>
      </header>
      {children}
    </section>
  )
}

/** Under the picture: how things stand, and the one button that leads on. */
export function Strip({
  strong,
  said = '',
  note,
  links,
  children,
}: {
  readonly strong: ReactNode
  readonly said?: ReactNode
  readonly note: ReactNode
  readonly links?: ReactNode
  readonly children?: ReactNode
}) {
  return (
    <section className={styles.strip}>
      <div>
        <p className={styles.said} data-testid="task-status" aria-live="polite">
          <b>{strong}</b> {said}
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

/** `onClick` null: not yet. `leads`: it takes the focus once it can be pressed. */
export function Ink({
  hint,
  leads = false,
  onClick,
  children,
  ref,
}: {
  readonly ref?: RefObject<HTMLButtonElement | null> | undefined
  readonly hint?: string
  readonly leads?: boolean
  readonly onClick: (() => void) | null
  readonly children: ReactNode
}) {
  const own = useRef<HTMLButtonElement>(null)
  const button = ref ?? own
  const takesFocus = leads && onClick !== null
  useEffect(() => {
    if (takesFocus && hasKeys()) button.current?.focus()
  }, [takesFocus, button])
  return (
    <p className={styles.ink}>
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

/** `link` null: there is none yet. */
export function CopyLink({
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
  const t = useT(OWN)
  const session = useSession()
  const isPrivate = useApp(({ view }) => view.privateOpen)
  const [copied, setCopied] = useState(false)
  const copy = async (text: string): Promise<void> => {
    if (isPrivate) return session.say('refusal', t('private'))
    if (!(await copyText(text))) return session.say('news', text)
    setCopied(true)
    onCopied?.()
    setTimeout(() => setCopied(false), COPIED_MS)
  }
  return (
    <Ink ref={ref} hint={hint ?? t('inTheLink')} onClick={link === null ? null : () => void copy(link)}>
      {copied ? <Check size={20} aria-hidden /> : <Copy size={20} aria-hidden />}
      <span aria-live="polite">{copied ? t('copied') : (label ?? t('copyLink'))}</span>
    </Ink>
  )
}

/** What else can be done with a page that is ready. `open`: the words for a look at it. */
export function PageLinks({ page, open }: { readonly page: string | null; readonly open: string }) {
  const t = useT(OWN)
  const isPrivate = useApp(({ view }) => view.privateOpen)
  if (page === null || isPrivate) return null
  return (
    <>
      <a className={controls.link} href={linkTo(page)} target="_blank" rel="noopener">
        {open}
      </a>
      <button type="button" className={controls.link} onClick={() => saveText('story.md', page)}>
        {t('saveMd')}
      </button>
    </>
  )
}

/** Under a finger a focus only draws a ring, or brings a keyboard that hides the page. */
export function hasKeys(): boolean {
  return !matchMedia('(pointer: coarse)').matches
}

export function addressOf(hash: string): string {
  return `${location.href.split('#', 1)[0] ?? ''}#${hash}`
}

export function linkTo(page: string): string {
  return addressOf(`story=${encodeText(page)}`)
}

export function saveText(name: string, text: string): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(new Blob([text], { type: 'text/plain;charset=utf-8' }))
  link.download = name
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000)
}
