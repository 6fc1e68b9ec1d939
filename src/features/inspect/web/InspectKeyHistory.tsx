import { useState } from 'react'

import type { InspectedMember, KeyHistoryView } from '../model/protocol.ts'
import { BackgroundToggle } from '../../../web/ui/kit/BackgroundToggle.tsx'
import { KubeRevisionText } from '../../../web/ui/kit/KubeRevisionText.tsx'
import controls from '../../../web/ui/kit/controls.module.css'
import { termLineCssColor } from '../../../web/ui/kit/term-colors.ts'
import { useWorkerQuery } from '../../../web/ui/kit/use-worker-query.ts'
import styles from './InspectPanel.module.css'
import type { InspectSession } from './inspect-session.ts'
import { useT } from '../../../web/i18n/use-t.ts'
import { inspectTexts } from '../i18n/inspect.ts'

/** Shows all revisions of one key: those still in the db, and the WAL entries that mention it. */
export function InspectKeyHistory({
  inspector,
  memberIndex,
  member,
  searchedKey,
  onSearch,
}: {
  readonly inspector: InspectSession
  readonly memberIndex: number
  readonly member: InspectedMember
  readonly searchedKey: string
  readonly onSearch: (key: string) => void
}) {
  const t = useT(inspectTexts)
  const response = useWorkerQuery({ about: 'key', member: memberIndex, key: searchedKey }, (query) =>
    inspector.query(query),
  ).data
  return (
    <>
      <form
        className={styles.search}
        onSubmit={(event) => {
          event.preventDefault()
          const field = new FormData(event.currentTarget).get('key')
          onSearch(typeof field === 'string' ? field : '')
        }}
      >
        <label className={styles.grow}>
          {t('historyOf')}{' '}
          <input
            className={`${controls.field} ${styles.field}`}
            name="key"
            defaultValue={searchedKey}
            title={t('historyHint')}
            spellCheck={false}
            autoCapitalize="off"
          />
        </label>
        <button type="submit" className={controls.button}>
          {t('historyShow')}
        </button>
      </form>
      {member.db === null && <p>{t('noDb')}</p>}
      {response?.ok === true && (
        <History
          history={response.value.history}
          inspector={inspector}
          memberIndex={memberIndex}
          hasSearched={searchedKey !== ''}
          onSearch={onSearch}
        />
      )}
    </>
  )
}

function History({
  history,
  inspector,
  memberIndex,
  hasSearched,
  onSearch,
}: {
  readonly history: KeyHistoryView
  readonly inspector: InspectSession
  readonly memberIndex: number
  readonly hasSearched: boolean
  readonly onSearch: (key: string) => void
}) {
  const t = useT(inspectTexts)
  const app = useT()
  const { revisions, entries, background, compactRevision } = history
  const [showsBackground, setShowsBackground] = useState(false)
  const similarKeys = [...history.similarKeys, ...(showsBackground ? background.keys : [])]
  return (
    <>
      {hasSearched && revisions.length === 0 && <p>{t('noKey')}</p>}
      {background.count > 0 && (
        <BackgroundToggle
          label={app('picture.showBackground', { n: background.count })}
          isOn={showsBackground}
          onChange={setShowsBackground}
        />
      )}
      {similarKeys.length > 0 && (
        <div className={styles.near}>
          {t('near')}{' '}
          {similarKeys.map((key) => (
            <button key={key} type="button" className={controls.link} onClick={() => onSearch(key)}>
              {key}
            </button>
          ))}
        </div>
      )}
      {revisions.length > 0 && (
        <Revisions history={history} inspector={inspector} memberIndex={memberIndex} />
      )}
      {revisions.length > 0 && compactRevision > 0 && (
        <p className={styles.note}>{t('compactedBelow', { n: compactRevision })}</p>
      )}
      {entries.length > 0 && <Entries history={history} />}
    </>
  )
}

/** Shows a summary of a value, with a button that loads and expands its full content. */
function Value({
  inspector,
  memberIndex,
  at,
  text,
}: {
  readonly inspector: InspectSession
  readonly memberIndex: number
  readonly at: { readonly main: number; readonly sub: number }
  readonly text: string
}) {
  const t = useT(inspectTexts)
  const [open, setOpen] = useState(false)
  const response = useWorkerQuery(open ? { about: 'value', member: memberIndex, ...at } : null, (query) =>
    inspector.query(query),
  ).data
  return (
    <>
      <span className={styles.mono}>{text}</span>{' '}
      <button type="button" className={controls.link} aria-expanded={open} onClick={() => setOpen(!open)}>
        {t(open ? 'hideValue' : 'showValue')}
      </button>
      {response?.ok === true && (
        <pre className={styles.value} tabIndex={0}>
          {response.value.text}
        </pre>
      )}
    </>
  )
}

function Revisions({
  history: { revisions, key },
  inspector,
  memberIndex,
}: {
  readonly history: KeyHistoryView
  readonly inspector: InspectSession
  readonly memberIndex: number
}) {
  const t = useT(inspectTexts)
  return (
    <table className={styles.table}>
      <caption>{t('revisionsOf', { n: revisions.length, key })}</caption>
      <thead>
        <tr>
          <th scope="col" className={styles.number}>
            {t('revision')}
          </th>
          <th scope="col">{t('kind')}</th>
          <th scope="col">{t('value')}</th>
          <th scope="col" className={styles.number}>
            {t('size')}
          </th>
          <th scope="col" className={styles.number}>
            {t('created')}
          </th>
          <th scope="col">{t('lease')}</th>
        </tr>
      </thead>
      <tbody>
        {revisions.map(({ main, sub, deleted, value, object, valueBytes, create, version, lease }) => (
          <tr key={`${main}.${sub}`}>
            <th scope="row" className={styles.number}>
              {sub === 0 ? main : `${main}.${sub}`}
            </th>
            <td>
              {deleted ? t('deleted') : `${t('put')} v${version}`}
              {object !== null && (
                <div>
                  <KubeRevisionText object={object} />
                </div>
              )}
            </td>
            <td>
              {deleted ? (
                ''
              ) : (
                <Value inspector={inspector} memberIndex={memberIndex} at={{ main, sub }} text={value} />
              )}
            </td>
            <td className={styles.number}>{deleted ? '' : valueBytes}</td>
            <td className={styles.number}>{deleted ? '' : create}</td>
            <td className={styles.mono}>{lease === '0' ? '' : lease}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Entries({ history: { entries } }: { readonly history: KeyHistoryView }) {
  const t = useT(inspectTexts)
  return (
    <>
      <table className={styles.table}>
        <caption>{t('entriesOf', { n: entries.length })}</caption>
        <thead>
          <tr>
            <th scope="col" className={styles.number}>
              {t('index')}
            </th>
            <th scope="col">{t('term')}</th>
            <th scope="col">{t('kind')}</th>
            <th scope="col">{t('content')}</th>
          </tr>
        </thead>
        <tbody>
          {entries.map(({ row, index, term, kind, text, pending }) => (
            <tr key={row}>
              <th scope="row" className={styles.number}>
                {index}
              </th>
              <td>
                <i className={styles.term} style={{ background: termLineCssColor(term) }} />
                {term}
              </td>
              <td>{kind}</td>
              <td className={styles.mono}>{pending ? `${text} (${t('pending')})` : text}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {entries.some(({ kind }) => kind === 'v3:txn') && <p className={styles.note}>{t('mayNot')}</p>}
    </>
  )
}
