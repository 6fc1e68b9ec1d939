import { useT } from '../../../i18n/use-t.ts'
import type { MemberView } from '../../../../model/protocol/view/world.ts'
import { useApp } from '../../../session/session-context.tsx'
import { keyName, readable } from '../key-text.ts'
import { belongs, Heading, IsDown, useKeySpace, type FigureProps } from './parts.tsx'
import { rowsOf } from './rows-of.ts'
import styles from './Subject.module.css'
import { subjectTexts } from './subject-texts.ts'

/** The keys that were written last, and the value that each member has for them. */
export function Keys({ world }: FigureProps) {
  const t = useT(subjectTexts)
  const members = world.members.filter(belongs)
  const lists = members.filter(({ status }) => status !== 'down').map(({ list }) => list)
  const keys = [...new Set(lists.flatMap(({ words }) => words.map(({ key }) => key)))].sort()
  const more = Math.max(0, ...lists.map(({ words, more }) => words.length + more - keys.length))
  const valueOf = ({ status, list }: MemberView, key: string): string => {
    const word = status === 'down' ? undefined : list.words.find((one) => one.key === key && !one.pale)
    return word?.value ?? (status === 'down' ? '' : list.more > 0 ? '…' : '–')
  }
  return (
    <>
      <Heading aside={more > 0 ? t('moreKeys', { n: more }) : ''}>{t('keys')}</Heading>
      <table className={styles.table} data-even>
        <thead>
          <tr>
            <td />
            {members.map(({ name }) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {keys.map((key) => (
            <tr key={key}>
              <th scope="row">
                <code>{key}</code>
              </th>
              {members.map((member) => (
                <td key={member.name}>
                  <code>{valueOf(member, key)}</code>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">{t('revision')}</th>
            {members.map(({ name, status, revision }) => (
              <td key={name}>{status === 'down' ? t('down') : revision}</td>
            ))}
          </tr>
        </tfoot>
      </table>
      {keys.length + more === 0 && lists.length > 0 && <p className={styles.note}>{t('noKeys')}</p>}
    </>
  )
}

/** So many changes of a key stand side by side. */
const CHANGES = 4

/** One key from its first value on: a life ends with a delete, and the next begins at version 1. */
export function Life({ member, of: [key = ''] }: FigureProps) {
  const t = useT(subjectTexts)
  const space = useKeySpace(member.name, 400, key)
  const all = (space == null ? [] : rowsOf(space))
    .flatMap(({ changes }) => changes)
    .filter((one) => keyName(one.key) === key)
  const changes = all.slice(-CHANGES)
  return (
    <>
      <Heading aside={all.length > CHANGES ? t('earlier', { n: all.length - CHANGES }) : ''}>
        <code>{key}</code>
      </Heading>
      {space === null && <IsDown member={member} />}
      <ol className={styles.life}>
        {changes.map((one, i) => (
          <li
            key={one.revision}
            data-first={(one.kind === 'put' && one.version === 1) || undefined}
            data-last={one.kind === 'delete' || i === changes.length - 1 || undefined}
            data-new={i === changes.length - 1 || undefined}
          >
            <small>
              {t('revision')} {one.revision}
            </small>
            <span aria-hidden>
              <b>{one.kind === 'put' ? one.version : '×'}</b>
            </span>
            {one.kind === 'put' ? <code>{readable(one.value)}</code> : <i>{t('deleted')}</i>}
            <small>{t('versionN', { n: one.kind === 'put' ? one.version : 0 })}</small>
          </li>
        ))}
      </ol>
    </>
  )
}

/** Who counts the time of a lease, and how much is left there. */
export function Leases({ world }: FigureProps) {
  const t = useT(subjectTexts)
  return (
    <>
      <Heading aside={t('secondsLeft')}>{t('leases')}</Heading>
      <dl className={styles.bars}>
        {world.members.filter(belongs).map(({ name }) => (
          <LeasesOf key={name} name={name} />
        ))}
      </dl>
    </>
  )
}

function LeasesOf({ name }: { readonly name: string }) {
  const t = useT(subjectTexts)
  const space = useKeySpace(name, 1)
  const at = useApp(({ moment }) => moment?.pos.at ?? 0)
  const leases = space?.leases.slice(0, 2) ?? []
  return (
    <div>
      <dt>{name}</dt>
      {leases.length === 0 && (
        <dd>{space !== undefined && <i>{t(space === null ? 'down' : 'noLease')}</i>}</dd>
      )}
      {leases.map(({ id, ttl, expiry, keys }) => {
        const left = expiry === null ? null : Math.max(0, (expiry - at) / 1_000_000)
        return (
          <dd key={id}>
            <span>{t('leaseOf', { ttl, keys: keys.map(keyName).join(', ') || '–' })}</span>
            {left === null ? <i>{t('notCounting')}</i> : <b>{left.toFixed(1)}</b>}
            {left !== null && <u style={{ width: `${Math.min(100, (100 * left) / ttl)}%` }} />}
          </dd>
        )
      })}
    </div>
  )
}
