import { useT } from '../../../i18n/use-t.ts'
import type { BoltFileView, BoltPageRange } from '../../../../model/protocol/view/pages.ts'
import styles from './BoltPagesView.module.css'
import type { KeysPanelTranslator } from './keys-texts.ts'
import { keyPanelTexts } from '../../../i18n/keys-texts.ts'

/** Maximum number of squares in the page grid. In a larger file, each square represents several pages. */
const MAX_SQUARES = 320
const LETTERS: Readonly<Record<BoltPageRange['kind'], string>> = {
  meta: 'M',
  branch: 'B',
  leaf: 'L',
  overflow: '+',
  freelist: 'F',
  free: '',
}

interface Square {
  readonly from: number
  readonly to: number
  readonly kind: BoltPageRange['kind']
  readonly ofKeys: boolean
}

/** Draws all pages of a bbolt file as a grid of squares, in file order. */
export function BoltPageGrid({ file }: { readonly file: BoltFileView }) {
  const t = useT(keyPanelTexts)
  const pages = file.used + file.free
  const pagesPerSquare = Math.max(1, Math.ceil(pages / MAX_SQUARES))
  return (
    <>
      <ul className={styles.map} aria-label={t('map')}>
        {groupIntoSquares(file.runs, pagesPerSquare).map(({ from, to, kind, ofKeys }) => (
          <li
            key={from}
            data-kind={kind}
            data-keys={ofKeys || undefined}
            data-glyph=""
            aria-label={t('mapCell', { from, to, kind: kindName(t, kind, ofKeys) })}
            title={t('mapCell', { from, to, kind: kindName(t, kind, ofKeys) })}
          >
            {LETTERS[kind]}
          </li>
        ))}
      </ul>
      {pagesPerSquare > 1 && <p className={styles.note}>{t('mapFold', { n: pagesPerSquare })}</p>}
    </>
  )
}

/** Groups pages into squares of `pagesPerSquare` pages. A square takes the most common kind among its pages. */
function groupIntoSquares(runs: readonly BoltPageRange[], pagesPerSquare: number): readonly Square[] {
  const squares: Square[] = []
  let counts = new Map<string, { run: BoltPageRange; count: number }>()
  let begin = 0
  let filled = 0
  const close = (): void => {
    const dominant = [...counts.values()].sort((a, b) => b.count - a.count)[0]
    if (dominant === undefined) return
    const { kind, inKeyBucket } = dominant.run
    squares.push({ from: begin, to: begin + filled - 1, kind, ofKeys: inKeyBucket })
    begin += filled
    filled = 0
    counts = new Map()
  }
  for (const run of runs)
    for (let left = run.count; left > 0;) {
      const take = Math.min(left, pagesPerSquare - filled)
      const name = `${run.kind} ${run.inKeyBucket}`
      counts.set(name, { run, count: (counts.get(name)?.count ?? 0) + take })
      filled += take
      left -= take
      if (filled === pagesPerSquare) close()
    }
  close()
  return squares
}

function kindName(t: KeysPanelTranslator, kind: BoltPageRange['kind'], ofKeys: boolean): string {
  switch (kind) {
    case 'meta':
      return t('kindMeta')
    case 'branch':
      return t(ofKeys ? 'kindBranchKey' : 'kindBranch')
    case 'leaf':
      return t(ofKeys ? 'kindLeafKey' : 'kindLeaf')
    case 'overflow':
      return t(ofKeys ? 'kindOverflowKey' : 'kindOverflow')
    case 'freelist':
      return t('kindFreelist')
    case 'free':
      return t('kindFree')
  }
}
