import { useT } from '../../../i18n/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import { formatKeyForDisplay } from '../key-text.ts'
import { formatMemberValue, isVoterOrLearner } from './figure-data.ts'
import { FigureHeading, useKeySpace, type FigureProps } from './figure-parts.tsx'
import styles from './StoryFigure.module.css'
import { storyFigureTexts } from '../../../i18n/story-figure-texts.ts'

/** Shows the most recently written keys, with each member's value for them. */
export function KeysFigure({ world }: FigureProps) {
  const t = useT(storyFigureTexts)
  const members = world.members.filter(isVoterOrLearner)
  const lists = members.filter(({ status }) => status !== 'down').map(({ list }) => list)
  const keys = [...new Set(lists.flatMap(({ items }) => items.map(({ key }) => key)))].sort()
  const more = Math.max(0, ...lists.map(({ items, more }) => items.length + more - keys.length))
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
                  <code>{formatMemberValue(member, key)}</code>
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

/** Shows each member's leases: which member counts them down, and how much time is left. */
export function LeasesFigure({ world }: FigureProps) {
  const t = useT(storyFigureTexts)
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
  const t = useT(storyFigureTexts)
  const space = useKeySpace(name)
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
