import { useT } from '../../../i18n/use-t.ts'
import type { MemberView } from '../../../../model/protocol/view/world.ts'
import { useApp } from '../../../session/session-context.tsx'
import { formatKeyForDisplay, bytesToDisplayText } from '../key-text.ts'
import {
  isVoterOrLearner,
  FigureHeading,
  MemberDownNote,
  useKeySpace,
  type FigureProps,
} from './figure-parts.tsx'
import { toRevisionFigureRows } from './revision-rows.ts'
import styles from './StoryFigure.module.css'

/** Shows the most recently written keys, with each member's value for them. */
export function KeysFigure({ world }: FigureProps) {
  const t = useT('storyFigure')
  const members = world.members.filter(isVoterOrLearner)
  const lists = members.filter(({ status }) => status !== 'down').map(({ list }) => list)
  const keys = [...new Set(lists.flatMap(({ items }) => items.map(({ key }) => key)))].sort()
  const more = Math.max(0, ...lists.map(({ items, more }) => items.length + more - keys.length))
  const valueOf = ({ status, list }: MemberView, key: string): string => {
    const item = status === 'down' ? undefined : list.items.find((one) => one.key === key && !one.unconfirmed)
    return item?.value ?? (status === 'down' ? '' : list.more > 0 ? '…' : '–')
  }
  return (
    <>
      <FigureHeading aside={more > 0 ? t('moreKeys', { n: more }) : ''}>{t('keys')}</FigureHeading>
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

const MAX_CHANGES = 4

/** Shows the history of one key. A delete ends a generation, and the next one starts at version 1. */
export function KeyHistoryFigure({ member, args: [key = ''] }: FigureProps) {
  const t = useT('storyFigure')
  const space = useKeySpace(member.name, 400, key)
  const all = (space == null ? [] : toRevisionFigureRows(space))
    .flatMap(({ changes }) => changes)
    .filter((one) => formatKeyForDisplay(one.key) === key)
  const changes = all.slice(-MAX_CHANGES)
  return (
    <>
      <FigureHeading aside={all.length > MAX_CHANGES ? t('earlier', { n: all.length - MAX_CHANGES }) : ''}>
        <code>{key}</code>
      </FigureHeading>
      {space === null && <MemberDownNote member={member} />}
      <ol className={styles.history}>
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
            {one.kind === 'put' ? <code>{bytesToDisplayText(one.value)}</code> : <i>{t('deleted')}</i>}
            <small>{t('versionN', { n: one.kind === 'put' ? one.version : 0 })}</small>
          </li>
        ))}
      </ol>
    </>
  )
}

/** Shows each member's leases: which member counts them down, and how much time is left. */
export function LeasesFigure({ world }: FigureProps) {
  const t = useT('storyFigure')
  return (
    <>
      <FigureHeading aside={t('secondsLeft')}>{t('leases')}</FigureHeading>
      <dl className={styles.bars}>
        {world.members.filter(isVoterOrLearner).map(({ name }) => (
          <MemberLeases key={name} name={name} />
        ))}
      </dl>
    </>
  )
}

function MemberLeases({ name }: { readonly name: string }) {
  const t = useT('storyFigure')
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
            <span>{t('leaseOf', { ttl, keys: keys.map(formatKeyForDisplay).join(', ') || '–' })}</span>
            {left === null ? <i>{t('notCounting')}</i> : <b>{left.toFixed(1)}</b>}
            {left !== null && <u style={{ width: `${Math.min(100, (100 * left) / ttl)}%` }} />}
          </dd>
        )
      })}
    </div>
  )
}
