import { useEffect, useState } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { CODE_PLACES, type CodeValue, type Deciding } from '../../../model/claims/deciding.ts'
import controls from '../kit/controls.module.css'
import styles from './DecidingCode.module.css'
import { excerptOf, piecesOf, type Excerpt } from './excerpt.ts'

/** The lines of our own engine that took this decision, with what stood in their variables in this run. */
export function DecidingCode({ code }: { readonly code: Deciding }) {
  const t = useT()
  const [isOpen, open] = useState(false)
  return (
    <div className={styles.code}>
      <button type="button" className={controls.link} aria-expanded={isOpen} onClick={() => open(!isOpen)}>
        {t('why.code')}
      </button>
      {isOpen && <Lines code={code} />}
    </div>
  )
}

function Lines({ code }: { readonly code: Deciding }) {
  const t = useT()
  const { file } = CODE_PLACES[code.place]
  const [excerpt, setExcerpt] = useState<Excerpt | 'failed' | null>(null)
  useEffect(() => {
    let gone = false
    sourceOf(file).then(
      (source) => !gone && setExcerpt(excerptOf(source, code.place) ?? 'failed'),
      () => !gone && setExcerpt('failed'),
    )
    return () => void (gone = true)
  }, [file, code.place])
  if (excerpt === null) return null
  if (excerpt === 'failed') return <p role="alert">{t('shell.partFailed')}</p>
  return (
    <figure className={styles.excerpt} ref={intoSight}>
      <figcaption>
        <code>src/etcd/{file}</code>
      </figcaption>
      <pre>
        {excerpt.lines.map((line, i) => (
          <div key={i} data-decides={i === excerpt.deciding || undefined}>
            <span className={styles.number} aria-hidden="true">
              {excerpt.first + i}
            </span>
            {i === excerpt.deciding ? <WithValues line={line} code={code} /> : line}
            {'\n'}
          </div>
        ))}
      </pre>
      <p>
        {t('why.codeGives')} <code>{textOf(code.gives)}</code>
      </p>
    </figure>
  )
}

/** Opened at the foot of a card, on a phone it would lie below it. */
function intoSight(figure: HTMLElement | null): void {
  figure?.scrollIntoView({ block: 'nearest' })
}

/** The line, and beside each variable what it was. */
function WithValues({ line, code: { values } }: { readonly line: string; readonly code: Deciding }) {
  return piecesOf(line, Object.keys(values)).map((piece, i) =>
    i % 2 === 0 ? (
      piece
    ) : (
      <span key={i} className={styles.variable}>
        {piece}
        <b>{textOf(values[piece] ?? null)}</b>
      </span>
    ),
  )
}

function textOf(value: CodeValue): string {
  return value === null ? 'none' : String(value)
}

/** Files of the engine as text, in the build as they stand in the source. Each comes when it is first opened. */
const FILES = import.meta.glob<string>(
  [
    '../../../etcd/raft/{campaign,raft-log,replicate,step,step-leader}.ts',
    '../../../etcd/raft/quorum/majority.ts',
    '../../../etcd/server/membership/reconfig-check.ts',
  ],
  { query: '?raw', import: 'default' },
)

/** `file`: under `src/etcd`. */
async function sourceOf(file: string): Promise<string> {
  const load = FILES[`../../../etcd/${file}`]
  if (load === undefined) throw new Error(`the build has no text of ${file}`)
  return load()
}
