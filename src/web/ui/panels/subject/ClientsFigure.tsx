import { useT } from '../../../i18n/use-t.ts'
import type { World } from '../../../../model/protocol/view/world.ts'
import { getStoryMoment } from '../../../session/machines/story-state.ts'
import { useStorySelector } from '../../../session/session-context.tsx'
import { formatRequest, listLatestRequests, listRecentRequests, type NamedRequest } from './figure-data.ts'
import { FigureHeading, useKeySpace, type FigureProps } from './figure-parts.tsx'
import styles from './StoryFigure.module.css'
import { storyFigureTexts } from '../../../i18n/story-figure-texts.ts'

/** Lists each client's latest requests and its open watches. */
export function ClientsFigure({ world }: FigureProps) {
  const t = useT(storyFigureTexts)
  const last = listLatestRequests(world)
  return (
    <>
      <FigureHeading>{t('clients')}</FigureHeading>
      {last.length === 0 ? (
        <p className={styles.note}>{t('noRequests')}</p>
      ) : (
        <RequestList listed={last} world={world} />
      )}
    </>
  )
}

/** Lists each client's last request, the requests that completed since the previous story step, and pending ones. */
export function RecentResponses({ world }: { readonly world: World }) {
  const since = useStorySelector(({ context }) =>
    context.story === null ? 0 : (getStoryMoment(context).from?.at ?? 0),
  )
  const listed = listRecentRequests(world, since)
  return listed.length === 0 ? null : <RequestList listed={listed} world={world} />
}

function RequestList({ listed, world }: { readonly listed: readonly NamedRequest[]; readonly world: World }) {
  const t = useT(storyFigureTexts)
  // Any live member can report the state of all watches.
  const source = world.members.find(({ status }) => status !== 'down') ?? world.members[0]
  const watchers = useKeySpace(source?.name ?? '')?.watchers
  return (
    <dl className={styles.requests}>
      {listed.map((one) => {
        const { command, output, status } = formatRequest(one, watchers ?? [], t)
        return (
          <div key={one.request}>
            <dt>
              <b>{one.client}</b> {command}
            </dt>
            <dd>
              {output} {status !== '' && <i>{status}</i>}
            </dd>
          </div>
        )
      })}
    </dl>
  )
}
