import { useT } from '../i18n/use-t.ts'
import { laneSpans } from '../scene/timeline/lanes.ts'
import { playbackOf } from '../session/machines/modes.ts'
import { useApp, useMode, useSession, useStory } from '../session/session-context.tsx'
import { pageName } from '../../model/story/source.ts'
import controls from '../ui/kit/controls.module.css'
import { GUIDE } from '../ui/kit/guide-texts.ts'
import { requestsOf } from '../ui/kit/sign-table.ts'
import styles from './UnderCalm.module.css'

/** What a calm page has under its picture: in an exercise the tools that it needs, in a lesson the line of time once it was brought. */
export function UnderCalm() {
  const page = useStory(({ context: { source } }) => (source === null ? '' : pageName(source)))
  const hasTime = useApp(({ view }) => view.shown.signs.includes('time'))
  return requestsOf(page).length > 0 ? <FewTools page={page} /> : hasTime && <WhoLed />
}

function FewTools({ page }: { readonly page: string }) {
  const t = useT(GUIDE)
  const session = useSession()
  const plays = useMode(playbackOf) === 'playing'
  return (
    <div className={styles.tools} role="toolbar" aria-label={t('fewTools')}>
      <p>{t('pressServer')}</p>
      {requestsOf(page).map((request) => (
        <button
          key={request.verb}
          type="button"
          className={controls.button}
          onClick={() => {
            session.form({ ...request, to: null })
            void session.sendForm()
            if (session.store.getState().view.motion === 'full') session.play()
          }}
        >
          {t(request.verb === 'put' ? 'writeIt' : 'readIt', request)}
        </button>
      ))}
      <button type="button" className={controls.button} onClick={() => session.toggle()}>
        {t(plays ? 'stopTime' : 'letTimeRun')}
      </button>
    </div>
  )
}

/** The last change of leader, to scale: who led, how long nobody did, and who leads since. */
function WhoLed() {
  const t = useT(GUIDE)
  const [marks, now] = useApp(({ run, moment }) => [run.marks, moment?.pos.at ?? 0])
  const [before, after] = laneSpans(marks, now + 1)
    .filter(({ role, status }) => role === 'leader' && status === 'running')
    .sort((a, b) => a.from - b.from)
    .slice(-2)
  if (before === undefined || after === undefined) return <div className={styles.time} />
  const gap = after.from - before.to
  const start = before.to - gap / 2
  const x = (at: number): string => `${(100 * (at - start)) / Math.max(now - start, 2.1 * gap)}%`
  const words = t('leaderless', { seconds: (gap / 1_000_000).toFixed(1) })
  return (
    <svg className={styles.time} role="img" aria-label={words}>
      <line x1="0" x2="100%" y1="26" y2="26" strokeWidth="1" opacity="0.25" />
      <line x1="0" x2={x(before.to)} y1="26" y2="26" strokeWidth="6" />
      <line x1={x(before.to)} x2={x(after.from)} y1="26" y2="26" strokeWidth="2" strokeDasharray="2 5" />
      <line x1={x(after.from)} x2={x(now)} y1="26" y2="26" strokeWidth="6" />
      <circle cx={x(now)} cy="26" r="6" />
      <text y="14">{t('led', { name: before.member })}</text>
      <text x={x(after.from)} y="14">
        {t('leadsNow', { name: after.member })}
      </text>
      <text x={x(before.to)} y="50" fontWeight="680">
        {words}
      </text>
    </svg>
  )
}
