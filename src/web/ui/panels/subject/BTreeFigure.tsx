import { useT } from '../../../i18n/use-t.ts'
import { formatKeyForDisplay } from '../key-text.ts'
import own from './DataFile.module.css'
import { FigureHeading, usePanelQueryData, type FigureProps } from './figure-parts.tsx'
import styles from './StoryFigure.module.css'

/** Number of rows drawn from the end of each leaf. */
const ROWS = 4

/**
 * Shows the newest end of the B+tree in a member's bbolt file: the last leaves with their rows, and their branch page.
 */
export function BTreeFigure({ member: { name } }: FigureProps) {
  const t = useT('storyFigure')
  const query = { about: 'pages', member: name, focus: 0, key: null } as const
  const file = usePanelQueryData(query)?.pages.file
  const tree = file == null || typeof file === 'string' ? null : file.tree
  const leaves = tree?.shown ?? []
  const branch = tree?.branches.at(-1)
  const across = { gridColumn: `1 / ${leaves.length + 1}` }
  return (
    <>
      <FigureHeading aside={<code>member/snap/db</code>}>{t('treeOf', { name })}</FigureHeading>
      <div className={own.tree}>
        {branch !== undefined && (
          <>
            <p style={{ ...across, justifySelf: 'center' }}>
              <i>
                {t('page', { n: branch.page })}: {t('beginAt')}
              </i>{' '}
              <b>
                {branch.children > leaves.length && '… '}
                {branch.shown
                  .slice(-leaves.length)
                  .map(({ first }) => first)
                  .join(' · ')}
              </b>
            </p>
            <svg
              style={across}
              width="100%"
              height="26"
              viewBox="0 0 1 1"
              preserveAspectRatio="none"
              aria-hidden
            >
              {leaves.map(({ page }, i) => (
                <path key={page} d={`M0.5 0L${(i + 0.5) / leaves.length} 1`} />
              ))}
            </svg>
          </>
        )}
        {leaves.map(({ page, count, rows }) => (
          <ol key={page}>
            <li>
              <i>{t('page', { n: page })}</i>
            </li>
            {count > ROWS && <li>⋮</li>}
            {rows.slice(-ROWS).map(({ main, sub, tombstone, key }) => (
              <li key={`${main} ${sub}`}>
                <b>{`${main}_${sub}${tombstone ? ' t' : ''}`}</b> <code>{formatKeyForDisplay(key)}</code>
              </li>
            ))}
          </ol>
        ))}
      </div>
      <p className={styles.note}>{t(tree === null ? 'noKeys' : 'rowKey')}</p>
    </>
  )
}
