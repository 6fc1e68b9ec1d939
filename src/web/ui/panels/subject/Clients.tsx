import { command } from '../../../i18n/captions/client.ts'
import { useT } from '../../../i18n/use-t.ts'
import type { RequestView, World } from '../../../../model/protocol/view/world.ts'
import { BACKGROUND_CLIENT } from '../../../../model/input/client-name.ts'
import { stopOf } from '../../../session/machines/story-state.ts'
import { useStory } from '../../../session/session-context.tsx'
import { Heading, useKeySpace, type FigureProps } from './parts.tsx'
import styles from './Subject.module.css'
import { subjectTexts } from './subject-texts.ts'

/** Under a figure stand so many answers, so many requests that wait, and of an answer so many lines. */
const ANSWERS = 2
const WAITING = 3
const LINES = 3

/** Every client with the last that it asked, and what it still listens to. */
export function Clients({ world }: FigureProps) {
  const t = useT(subjectTexts)
  const asked = askedIn(world)
  const most = new Set(asked.map(({ client }) => client)).size > 2 ? 1 : 2
  const newest = asked.toSorted((a, b) => a.sentAt - b.sentAt).at(-1)?.client
  const last = asked.filter(
    (one) =>
      one.state === 'waiting' ||
      asked
        .filter(({ client }) => client === one.client)
        .slice(one.client === newest ? -most - 1 : -most)
        .includes(one),
  )
  return (
    <>
      <Heading>{t('clients')}</Heading>
      {last.length === 0 ? (
        <p className={styles.note}>{t('noRequests')}</p>
      ) : (
        <Answers asked={last} world={world} />
      )}
    </>
  )
}

/** What was answered since the sentence before this one, or is still waited for. */
export function LastAnswers({ world }: { readonly world: World }) {
  const since = useStory(({ context }) => (context.story === null ? 0 : (stopOf(context).from?.at ?? 0)))
  const news = askedIn(world)
    .filter(({ doneAt, what }) => (doneAt === null ? !what.verb.startsWith('lease') : doneAt > since))
    .sort((a, b) => (a.doneAt ?? a.sentAt) - (b.doneAt ?? b.sentAt))
  // What still waits never pushes out an answer.
  const asked = [
    ...news.filter(({ doneAt }) => doneAt !== null).slice(-ANSWERS),
    ...news.filter(({ doneAt }) => doneAt === null).slice(-WAITING),
  ]
  return asked.length === 0 ? null : <Answers asked={asked} world={world} />
}

type Asked = RequestView & { readonly client: string }

function askedIn({ clients }: World): readonly Asked[] {
  return clients
    .filter(({ name }) => name !== BACKGROUND_CLIENT)
    .flatMap(({ name, requests }) => requests.map((one) => ({ ...one, client: name })))
}

function Answers({ asked, world }: { readonly asked: readonly Asked[]; readonly world: World }) {
  const t = useT(subjectTexts)
  // Whoever runs tells of all watches.
  const knows = world.members.find(({ status }) => status !== 'down') ?? world.members[0]
  const watchers = useKeySpace(knows?.name ?? '', 1)?.watchers
  return (
    <dl className={styles.answers}>
      {asked.map((one) => {
        const { state, what } = one
        const isMute = state === 'timeout' || state === 'lost' || state === 'unavailable'
        const changes = watchers?.find(({ request }) => request === one.request)?.changes ?? []
        const lines = isMute ? [] : linesOf(one)
        // etcdctl prints how many, and nothing else.
        const isCount = what.verb === 'del' && state === 'ok' && lines.length === 1
        const heard = [...changes, ...(isCount ? [`${lines[0]} ${t('deleted')}`] : lines)]
        const more =
          state === 'waiting'
            ? t(one.heard > 0 ? 'listens' : 'waits')
            : t(isMute ? 'noAnswer' : what.verb === 'get' ? 'nothing' : 'done')
        return (
          <div key={one.request}>
            <dt>
              <b>{one.client}</b> {command(what).replace(/if -; then |; else -$/g, '')}
            </dt>
            <dd>
              {heard.join(' · ')} {(heard.length === 0 || state === 'waiting') && <i>{more}</i>}
            </dd>
          </div>
        )
      })}
    </dl>
  )
}

/** What etcdctl printed, without the settings for a new member; of a transaction whether it was carried out. */
function linesOf({ text, what }: RequestView): readonly string[] {
  const lines = text.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('ETCD_'))
  return what.verb === 'txn' ? lines.slice(0, 1) : lines.slice(-LINES)
}
