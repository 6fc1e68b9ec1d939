import { useEffect, useState } from 'react'

import { useT } from '../kit/use-t.ts'
import {
  DECISION_SOURCE_LINES,
  type SourceVariableValue,
  type SourceLineDecision,
  type DecisionSourceLineId,
} from '../../../model/claims/code-decision.ts'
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

/** A few lines of a source file, around the line that made a decision. */
interface CodeExcerpt {
  /** One-based line number of the excerpt's first line in its file. */
  readonly firstLineNumber: number
  readonly lines: readonly string[]
  /** Index in `lines` of the line that made the decision. */
  readonly decisionIndex: number
  /** Source text of the condition or value on the decision line. */
  readonly expression: string
}

/** Number of context lines shown on each side of the decision line when its function is long. */
const CONTEXT_LINES = 4

/**
 * Extracts the function that contains a decision line, with its doc comment, or only the surrounding lines if the
 * function is long. Returns null if the line is not found.
 */
export function extractCodeExcerpt(source: string, site: DecisionSourceLineId): CodeExcerpt | null {
  const { from, line } = DECISION_SOURCE_LINES[site]
  const lines = source.split('\n')
  const begins = lines.findIndex((text) => text.trimStart().startsWith(from))
  if (begins < 0) return null
  const indent = indentOf(lines[begins] ?? '')
  const ends = lines.findIndex(
    (text, i) => i > begins && text.trimStart() === '}' && indentOf(text) === indent,
  )
  const at = lines.findIndex((text, i) => i > begins && i < ends && text.trimStart().startsWith(line))
  if (at < 0) return null
  let top = begins
  while (/^\s*(\/\*\*|\*)/.test(lines[top - 1] ?? '')) top--
  const isShort = ends - top < 3 * CONTEXT_LINES
  const [first, last] = isShort
    ? [top, ends]
    : [Math.max(top, at - CONTEXT_LINES), Math.min(ends, at + CONTEXT_LINES)]
  return {
    firstLineNumber: first + 1,
    lines: lines.slice(first, last + 1).map((text) => text.slice(Math.min(indent, indentOf(text)))),
    decisionIndex: at - first,
    expression: extractExpression(lines[at] ?? ''),
  }
}

function indentOf(text: string): number {
  return text.length - text.trimStart().length
}

/** Returns the `if` condition, returned value or `const` initializer on a line of code, or else the whole line. */
function extractExpression(text: string): string {
  const line = text.trim()
  const [ifKeyword] = /\bif \(/.exec(line) ?? []
  if (ifKeyword === undefined) return line.replace(/^(return|const \w+ =) /, '')
  const from = line.indexOf(ifKeyword) + ifKeyword.length
  let open = 1
  let at = from
  for (; at < line.length && open > 0; at++) open += line[at] === '(' ? 1 : line[at] === ')' ? -1 : 0
  return line.slice(from, at - 1)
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
