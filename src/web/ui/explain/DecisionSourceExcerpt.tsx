import { useEffect, useState } from 'react'

import { useT } from '../kit/use-t.ts'
import {
  DECISION_SOURCE_LINES,
  type SourceVariableValue,
  type SourceLineDecision,
} from '../../../model/claims/code-decision.ts'
import { type CodeExcerpt, extractCodeExcerpt } from '../../../model/claims/code-excerpt.ts'
import controls from '../kit/controls.module.css'
import styles from './DecisionSourceExcerpt.module.css'

/**
 * Shows the lines of the simulator's source that made a decision, annotated with their variables' values in this run.
 */
export function DecisionSourceExcerpt({ code }: { readonly code: SourceLineDecision }) {
  const t = useT()
  const [isOpen, setOpen] = useState(false)
  return (
    <div className={styles.code}>
      <button type="button" className={controls.link} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {t('why.code')}
      </button>
      {isOpen && <SourceExcerpt code={code} />}
    </div>
  )
}

function SourceExcerpt({ code }: { readonly code: SourceLineDecision }) {
  const t = useT()
  const { file } = DECISION_SOURCE_LINES[code.site]
  const [excerpt, setExcerpt] = useState<CodeExcerpt | 'failed' | null>(null)
  useEffect(() => {
    let isCanceled = false
    loadSource(file).then(
      (source) => !isCanceled && setExcerpt(extractCodeExcerpt(source, code.site) ?? 'failed'),
      () => !isCanceled && setExcerpt('failed'),
    )
    return () => void (isCanceled = true)
  }, [file, code.site])
  if (excerpt === null) return null
  if (excerpt === 'failed') return <p role="alert">{t('shell.partFailed')}</p>
  return (
    <figure className={styles.excerpt} ref={scrollIntoView}>
      <figcaption>
        <code translate="no">src/etcd/{file}</code>
      </figcaption>
      <pre translate="no">
        {excerpt.lines.map((line, i) => (
          <div key={i} data-decides={i === excerpt.decisionIndex || undefined}>
            <span className={styles.number} aria-hidden="true">
              {excerpt.firstLineNumber + i}
            </span>
            {i === excerpt.decisionIndex ? <AnnotatedLine line={line} code={code} /> : line}
            {'\n'}
          </div>
        ))}
      </pre>
      <p>
        {t('why.codeGives')} <code translate="no">{formatCodeValue(code.result)}</code>
      </p>
    </figure>
  )
}

/** Scrolls the excerpt into view. It opens at the bottom of the card, which is off screen on a phone. */
function scrollIntoView(figure: HTMLElement | null): void {
  figure?.scrollIntoView({ block: 'nearest' })
}

/** Renders a line of code with each variable's value next to its name. */
function AnnotatedLine({
  line,
  code: { values },
}: {
  readonly line: string
  readonly code: SourceLineDecision
}) {
  return splitAtVariables(line, Object.keys(values)).map((piece, i) =>
    i % 2 === 0 ? (
      piece
    ) : (
      <span key={i} className={styles.variable}>
        {piece}
        <b>{formatCodeValue(values[piece] ?? null)}</b>
      </span>
    ),
  )
}

function formatCodeValue(value: SourceVariableValue): string {
  return value === null ? 'none' : String(value)
}

/** Lazy loaders for the raw text of the engine's source files. Each is fetched when first opened. */
const SOURCE_LOADERS = import.meta.glob<string>(
  [
    '../../../etcd/raft/{campaign,raft-log,replicate,step,step-leader}.ts',
    '../../../etcd/raft/quorum/majority.ts',
    '../../../etcd/server/membership/reconfig-check.ts',
  ],
  { query: '?raw', import: 'default' },
)

/** Loads the text of a source file, given its path relative to `src/etcd`. */
async function loadSource(file: string): Promise<string> {
  const load = SOURCE_LOADERS[`../../../etcd/${file}`]
  if (load === undefined) throw new Error(`the build has no text of ${file}`)
  return load()
}

/**
 * Splits a line of code at the given variable names. Odd indexes hold the names, and even indexes the text between
 * them.
 */
export function splitAtVariables(line: string, names: readonly string[]): readonly string[] {
  const longestFirst = [...names].sort((a, b) => b.length - a.length)
  const known = longestFirst.map((name) => name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('|')
  return known === '' ? [line] : line.split(new RegExp(`(?<![\\w.])(${known})(?![\\w(])`))
}
