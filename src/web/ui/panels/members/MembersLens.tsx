import { useState, useEffect, useRef, type RefObject, type UIEvent } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import { halvesOf } from '../../../../model/protocol/view/halves.ts'
import { canLose, together } from '../../../../model/protocol/view/reach.ts'
import type { World } from '../../../../model/protocol/view/world.ts'
import controls from '../../kit/controls.module.css'
import { QuorumBar } from '../../kit/QuorumBar.tsx'
import { JointPlan } from './JointPlan.tsx'
import { LastAnswer } from './LastAnswer.tsx'
import { MembersTable } from './MembersTable.tsx'
import styles from './MembersLens.module.css'
import { Plans } from './Plans.tsx'
import { linesUpTo } from './server-lines.ts'
import { LogFilter, ServerLog } from './ServerLog.tsx'
import { Upgrade } from './Upgrade.tsx'
import { useLocked } from './use-ask.ts'
import { voterPips } from './voter-pips.ts'
import { membersTexts } from './members-texts.ts'

/** Region "Members": who belongs to the cluster, what each change would cost, and the changes. */
export function MembersLens() {
  const t = useT()
  const moment = useApp((state) => state.moment)
  const log = useApp(({ view }) => view.serverLog)
  const chronicle = useApp(({ run }) => run.chronicle)
  const [names, setNames] = useState(false)
  const members = moment?.world.members ?? []
  const lines = log === null || moment === null ? [] : linesUpTo(chronicle, moment.pos, log.member)
  const { lens, onScroll } = useNewest(log === null ? null : `${log.member ?? ''} ${lines.at(-1)?.id ?? 0}`)
  return (
    <section className={styles.lens} aria-label={t('lens.members')} ref={lens} onScroll={onScroll}>
      <div className={styles.head} data-log={log !== null || undefined}>
        <Pages log={log !== null} />
        {log !== null && <LogFilter members={members} of={log.member} names={names} onNames={setNames} />}
      </div>
      {moment === null ? (
        <p>{t('lens.loading')}</p>
      ) : log !== null ? (
        <ServerLog members={members} lines={lines} of={log.member} names={names} />
      ) : (
        <>
          <MembersTable world={moment.world} at={moment.pos.at} />
          <Sum world={moment.world} />
          {moment.world.cluster.joint === null && <Plans world={moment.world} at={moment.pos.at} />}
          <JointPlan world={moment.world} />
          <Upgrade world={moment.world} />
          <LastAnswer pos={moment.pos} />
        </>
      )}
    </section>
  )
}

/** The two pages of the lens: who belongs, and what their servers say. */
function Pages({ log }: { readonly log: boolean }) {
  const t = useT()
  const m = useT(membersTexts)
  const session = useSession()
  return (
    <div className={controls.segments} role="group" aria-label={m('pages')}>
      <button
        type="button"
        className={controls.segment}
        aria-pressed={!log}
        onClick={() => session.show({ serverLog: null })}
      >
        {t('lens.members')}
      </button>
      <button
        type="button"
        className={controls.segment}
        aria-pressed={log}
        onClick={() => session.show({ serverLog: { member: null } })}
      >
        {m('serverLogs')}
      </button>
    </div>
  )
}

/** The quorum bar, what may be lost yet, and the check that guards it. */
function Sum({ world }: { readonly world: World }) {
  const m = useT(membersTexts)
  const { cluster } = world
  const { voters, quorum } = cluster
  if (cluster.joint !== null) return null
  const spare = canLose(world)
  const up = together(halvesOf(world)[0].names, world).length
  return (
    <div className={styles.sum}>
      <QuorumBar
        pips={voterPips(world)}
        quorum={quorum}
        term={cluster.term}
        label={m('quorum', { voters, quorum })}
      />
      <span className={spare < 0 ? styles.lost : ''}>
        {m('quorum', { voters, quorum })} ·{' '}
        {spare < 0 ? m('noQuorum', { up, quorum }) : m('canLose', { n: spare })}
      </span>
      <StrictSwitch />
    </div>
  )
}

/** A scroller that stays at its end while something new comes, until the reader scrolls away. null: it does nothing. */
function useNewest(newest: string | null): {
  readonly lens: RefObject<HTMLElement | null>
  readonly onScroll: (event: UIEvent<HTMLElement>) => void
} {
  const lens = useRef<HTMLElement>(null)
  const follows = useRef(true)
  useEffect(() => {
    const box = lens.current
    if (newest === null) follows.current = true
    else if (box !== null && follows.current) box.scrollTop = box.scrollHeight
  }, [newest])
  return {
    lens,
    onScroll: ({ currentTarget: box }) => {
      if (newest !== null) follows.current = box.scrollHeight - box.scrollTop - box.clientHeight < 24
    },
  }
}

/**
 * etcd's --strict-reconfig-check. It belongs to the whole run, so the same run is played again with it changed: the
 * same seed, the same actions, up to this moment.
 */
function StrictSwitch() {
  const m = useT(membersTexts)
  const session = useSession()
  const strict = useApp(({ run }) => run.recording?.config.strictReconfigCheck ?? true)
  const pos = useApp(({ moment }) => moment?.pos ?? null)
  const locked = useLocked()
  const change = (): void => {
    const recording = session.recording()
    const config = { ...recording.config, strictReconfigCheck: !strict }
    void session.load({ ...recording, config }, pos)
  }
  return (
    <label className={styles.strict} title={m('strictHint')} data-off={!strict || undefined}>
      <input type="checkbox" checked={strict} disabled={locked} onChange={change} />
      {m(strict ? 'strict' : 'strictOff')}
    </label>
  )
}
