import { useEffect, useId, useRef, useState } from 'react'

import { Rng } from '../../../base/rng.ts'
import { listSafeEntries, predictElections, predictRepair } from '../../../model/raft-logs/elections.ts'
import { FIGURE_7, FIGURE_8, textToUrlValue, urlValueToText } from './table-edits.ts'
import { randomLogTable } from '../../../model/raft-logs/exercise.ts'
import {
  commonPrefixLength,
  formatLogTable,
  parseLogTable,
  type LogRow,
  type LogTable,
  toPlainLogTable,
} from '../../../model/raft-logs/table.ts'
import { compressTextForUrl } from '../../../model/recording/text-link.ts'
import { useTexts, useT } from '../../../web/ui/kit/use-t.ts'
import type { Route } from '../../../web/session/pages/route.ts'
import { useSession, useCapabilities } from '../../../web/session/session-context.tsx'
import { formatUrlHash } from '../../../web/session/url/format-url.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { useRetainedState } from '../../../web/ui/shared/session-hooks.ts'
import { ElectionAnswers, type AnswerFocus } from './ElectionAnswers.tsx'
import { ExerciseDialog } from './ExerciseDialog.tsx'
import { electionStory, historyStory } from './log-stories.ts'
import { LogGrid, type EntryMarker } from './LogGrid.tsx'
import styles from './LogTablePage.module.css'
import { useVerdict, Verdict } from './Verdict.tsx'
import { EMPTY_URL_HASH_PARAMS } from '../../../web/session/url/url-keys.ts'

const PRESETS = [
  [7, FIGURE_7],
  [8, FIGURE_8],
] as const

const randomSeed = (): number => Math.floor(Math.random() * 1_000_000)

/** The page "Start from these logs": an editable table of Raft logs, and the answers that follow from it. */
export function LogTablePage({ route }: { readonly route: Route<'logs'> }) {
  const t = useTexts('logTable')
  const guide = useT('guide')
  const labels = useTexts('logTableLabels')
  const session = useSession()
  const { canNavigate, ownsWindow } = useCapabilities()
  const { hidesAnswers } = route

  // The route holds the text, but not its exact spacing. The grid also passes through tables that do not parse.
  const [draft, setDraft] = useState<{ readonly text: string; readonly table: LogTable } | null>(null)
  const text =
    draft !== null && textToUrlValue(draft.text) === route.logs
      ? draft.text
      : route.logs === null
        ? formatLogTable(FIGURE_7)
        : urlValueToText(route.logs)
  const parsed = parseLogTable(text)
  const { omitted } = toPlainLogTable(text)
  const table = parsed.ok ? parsed.value : (draft?.table ?? [])
  const isGridCurrent = table.length > 0 && (parsed.ok || formatLogTable(table) === text)
  /** The user's text before an example replaced it. */
  const [replaced, setReplaced] = useState<string | null>(null)
  const edit = (next: string, shown = table, hides = hidesAnswers): void => {
    const read = parseLogTable(next)
    setDraft({ text: next, table: read.ok ? read.value : shown })
    setReplaced(null)
    session.navigate({ ...route, logs: textToUrlValue(next), hidesAnswers: hides })
  }
  const isPreset = (preset: LogTable): boolean =>
    parsed.ok && formatLogTable(table) === formatLogTable(preset)
  const loadExample = (example: LogTable, hides?: boolean): void => {
    edit(formatLogTable(example), example, hides)
    setReplaced(replaced ?? (PRESETS.some(([, preset]) => isPreset(preset)) ? null : text))
  }

  const [wantsText, setWantsText] = useRetainedState('log table as text', false)
  const [classSeed, setClassSeed] = useState(() => (route.opensExerciseDialog === true ? randomSeed() : null))
  const closeExerciseDialog = (): void => {
    setClassSeed(null)
    session.navigate({ ...route, opensExerciseDialog: false })
  }
  const [chosen, setFocus] = useState<AnswerFocus | null>(null)
  const showsAnswers = parsed.ok && !hidesAnswers
  const search = useVerdict(showsAnswers ? table : null)
  const elections = showsAnswers ? predictElections(table) : []
  const selected =
    elections.find(({ candidate }) => candidate === chosen?.candidate) ??
    elections.find(({ wins }) => wins) ??
    elections[0]
  const focus =
    selected === undefined ? null : { voter: chosen?.voter ?? null, candidate: selected.candidate }
  const violation =
    showsAnswers && typeof search.verdict === 'object' && search.verdict.possible === false
      ? search.verdict.violation
      : null
  // Without Log Matching, a term and an index do not identify an entry.
  const hasRepairs = showsAnswers && (violation === null || violation.property === 'election-restriction')
  const safe = hasRepairs ? listSafeEntries(table) : []
  const repairs =
    hasRepairs && selected?.wins === true
      ? predictRepair(table, selected.candidate).filter(({ loses }) => loses > 0)
      : []
  const marksOf = ({ name, terms }: LogRow, index: number): readonly EntryMarker[] => {
    const applies: Readonly<Record<EntryMarker, boolean>> = {
      safe: index <= commonPrefixLength(safe, terms),
      lost: repairs.some((one) => one.name === name && index > one.keeps),
      compared:
        focus?.voter != null && index === terms.length && [focus.candidate, focus.voter].includes(name),
      violation: violation?.cells.some((cell) => cell.name === name && cell.index === index) ?? false,
    }
    return (Object.keys(applies) as EntryMarker[]).filter((mark) => applies[mark])
  }
  const play = (page: string): void => session.openStory({ kind: 'story', id: compressTextForUrl(page) })
  const playgroundHash = formatUrlHash({
    ...EMPTY_URL_HASH_PARAMS,
    settings: [['logs', formatLogTable(table, ';')]],
    view: 'logs',
    play: false,
    lang: guide.lang,
  })

  return (
    <div className={styles.page} data-embedded={!ownsWindow || undefined}>
      <header>
        <div>
          <h2>{labels.title}</h2>
          <p>{t.intro}</p>
        </div>
        <div className={styles.examples}>
          {replaced !== null && (
            <button type="button" className={controls.link} onClick={() => edit(replaced)}>
              {t.undo}
            </button>
          )}
          <button
            type="button"
            className={styles.chip}
            aria-expanded={wantsText || !isGridCurrent}
            onClick={({ currentTarget }) => {
              // Safari does not focus a clicked button.
              currentTarget.focus()
              setWantsText(!wantsText)
            }}
          >
            {t.asText}
          </button>
          {canNavigate && (
            <>
              {PRESETS.map(([n, preset]) => (
                <button
                  key={n}
                  type="button"
                  className={styles.chip}
                  aria-pressed={isPreset(preset)}
                  onClick={() => loadExample(preset)}
                >
                  {t.figure(n)}
                </button>
              ))}
              <button
                type="button"
                className={styles.chip}
                onClick={() => loadExample(randomLogTable(Rng.fromSeed(randomSeed())), true)}
              >
                {t.random}
              </button>
            </>
          )}
        </div>
      </header>
      {(wantsText || !isGridCurrent) && (
        <TableText
          text={text}
          isInvalid={!parsed.ok}
          selectsAll={PRESETS.some(([, preset]) => isPreset(preset))}
          onChange={(next) => {
            setWantsText(true)
            edit(next)
          }}
        />
      )}
      <p className={styles.error} role="alert">
        {!parsed.ok && t.error(parsed.error)}
      </p>
      {parsed.ok && omitted > 0 && <p>{t.assumedPrefix({ first: omitted + 1 })}</p>}
      {table.length > 0 && (
        <div className={styles.board} inert={!isGridCurrent}>
          <LogGrid
            table={table}
            highlightedRow={focus?.candidate ?? null}
            marksOf={marksOf}
            onChange={(next) => edit(formatLogTable(next), next)}
          />
          {showsAnswers && (
            <ElectionAnswers
              table={table}
              elections={elections}
              focus={focus}
              onFocus={setFocus}
              onRun={(election) => play(electionStory(table, election, t))}
            />
          )}
        </div>
      )}
      {parsed.ok && (
        <footer>
          <div>
            {hidesAnswers ? (
              <h3>{t.questions}</h3>
            ) : (
              <Verdict search={search} onPlay={(history) => play(historyStory(table, history, t))} />
            )}
            {hasRepairs && <p data-key="safe">{t.safe(safe.length)}</p>}
            {hasRepairs && selected !== undefined && (
              <p data-key="lost">
                {selected.wins ? t.repair(selected.candidate, repairs) : t.noRepair(selected.candidate)}
              </p>
            )}
          </div>
          <div className={styles.actions}>
            <button
              type="button"
              className={controls.button}
              onClick={() => session.navigate({ ...route, hidesAnswers: !hidesAnswers })}
            >
              {hidesAnswers ? t.show : t.hide}
            </button>
            {canNavigate && (
              <button type="button" className={controls.button} onClick={() => setClassSeed(randomSeed())}>
                {t.makeExercise}
              </button>
            )}
            <a
              className={`${controls.button} ${controls.solid}`}
              href={`#${playgroundHash}`}
              {...(!canNavigate && { target: '_blank', rel: 'noopener' })}
            >
              {t.playground}
            </a>
          </div>
        </footer>
      )}
      {classSeed !== null && (
        <ExerciseDialog
          table={table}
          classSeed={classSeed}
          isHomework={route.opensExerciseDialog === true}
          onClose={closeExerciseDialog}
        />
      )}
    </div>
  )
}

/** The table as text. With `selectsAll`, it opens focused and selected, so that typing or pasting replaces it. */
function TableText({
  text,
  isInvalid,
  selectsAll,
  onChange,
}: {
  readonly text: string
  readonly isInvalid: boolean
  readonly selectsAll: boolean
  readonly onChange: (text: string) => void
}) {
  const t = useTexts('logTable')
  const id = useId()
  const field = useRef<HTMLTextAreaElement>(null)
  const [opensSelected] = useState(selectsAll)
  useEffect(() => {
    // After a story or a reload, the field is open without the user having just asked for it.
    if (document.activeElement?.ariaExpanded !== 'true') return
    field.current?.focus()
    const end = field.current?.value.length ?? 0
    field.current?.setSelectionRange(opensSelected ? 0 : end, end)
  }, [opensSelected])
  return (
    <div className={styles.text}>
      <textarea
        ref={field}
        aria-label={t.textLabel}
        aria-describedby={id}
        aria-invalid={isInvalid}
        rows={Math.max(5, Math.min(10, text.split('\n').length))}
        autoCapitalize="off"
        autoCorrect="off"
        spellCheck={false}
        maxLength={4000}
        value={text}
        onChange={({ target }) => onChange(target.value)}
      />
      <p id={id}>
        {t.textHint}
        <code translate="no">b (down): 1 1 2</code>
        <code translate="no">c (term 8, commit 2): 1 1 3</code>
      </p>
    </div>
  )
}
