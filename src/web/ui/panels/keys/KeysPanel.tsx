import { useState } from 'react'

import { encodeUtf8, toBinaryString } from '../../../../base/bytes.ts'
import { useT } from '../../kit/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { World } from '../../../../model/frames/world.ts'
import controls from '../../kit/controls.module.css'
import { GlossaryTerm } from '../../shared/GlossaryText.tsx'
import { KeyRequestForm } from './KeyRequestForm.tsx'
import styles from './KeysPanel.module.css'
import { KeySpace } from './KeySpace.tsx'
import { CloseUpButton } from '../CloseUpButton.tsx'

/** The user's prefix filter and read revision in the Keys panel. A `read` of 0 means the latest revision. */
interface KeysPanelState {
  readonly prefix: string
  readonly read: number
}

/** The "Keys" panel: one member's key space, and a form that sends requests to it. */
export function KeysPanel() {
  const t = useT('keysPanel')
  const world = useApp((state) => state.moment?.world ?? null)
  const chosen = useApp(({ view }) => (view.selection?.kind === 'member' ? view.selection.member : null))
  const inside = useApp(({ view }) => view.inside)
  const session = useSession()
  const [view, setView] = useState<KeysPanelState>({ prefix: '', read: 0 })
  const [lastMember, setLastMember] = useState<string | null>(null)
  // Keep showing the last selected member when something else is selected.
  if (chosen !== null && chosen !== lastMember) setLastMember(chosen)
  const member = world === null ? null : pickMember(world, inside ?? chosen ?? lastMember)
  if (member === null) return <p className={styles.empty}>{t(world === null ? 'loading' : 'noMember')}</p>
  return (
    <section className={styles.panel} aria-label={t('title')}>
      <div className={styles.bar}>
        <MemberSelect
          member={member}
          onChoose={inside === null ? setLastMember : (name) => session.lookInside(name)}
        />
        <label className={styles.field}>
          <input
            aria-label={t('filter')}
            value={view.prefix}
            placeholder={t('filterShort')}
            size={6}
            autoComplete="off"
            autoCapitalize="off"
            spellCheck={false}
            onChange={(event) => setView({ ...view, prefix: event.currentTarget.value })}
          />
        </label>
        <span className={styles.field}>
          <GlossaryTerm about="read-line">--rev</GlossaryTerm>
          <input
            type="number"
            min={1}
            aria-label={t('readAt')}
            value={view.read === 0 ? '' : view.read}
            placeholder={t('now')}
            onChange={(event) => setView({ ...view, read: parseRevision(event.currentTarget.value) })}
          />
        </span>
        {view.read > 0 && (
          <button
            type="button"
            className={controls.quiet}
            aria-label={t('toNow')}
            title={t('toNow')}
            onClick={() => setView({ ...view, read: 0 })}
          >
            {t('now')}
          </button>
        )}
        <span className={styles.closeUps}>
          <CloseUpButton member={member} focus="revisions" />
          <CloseUpButton member={member} focus="db" />
        </span>
      </div>
      <div className={styles.view}>
        <KeySpace member={member} prefix={toBinaryString(encodeUtf8(view.prefix))} read={view.read} />
      </div>
      <KeyRequestForm member={member} read={view.read} />
    </section>
  )
}

function MemberSelect({
  member,
  onChoose,
}: {
  readonly member: string
  readonly onChoose: (name: string) => void
}) {
  const t = useT('keysPanel')
  const session = useSession()
  const names = useApp(({ moment }) => moment?.world.members.map(({ name }) => name).join(' ') ?? '')
  const chosen = useApp(({ view }) => view.selection?.kind === 'member')
  return (
    <select
      className={controls.select}
      aria-label={t('of', { member })}
      value={member}
      onChange={(event) => {
        const name = event.currentTarget.value
        if (chosen) session.select({ kind: 'member', member: name })
        onChoose(name)
      }}
    >
      {names.split(' ').map((name) => (
        <option key={name}>{name}</option>
      ))}
    </select>
  )
}

/** Picks the member to display: the chosen one, else the leader, else any running one. */
function pickMember({ members, cluster }: World, chosen: string | null): string | null {
  const known = members.find(({ name }) => name === chosen)
  if (known !== undefined) return known.name
  return (
    cluster.leader ?? members.find(({ status }) => status === 'running')?.name ?? members[0]?.name ?? null
  )
}

function parseRevision(text: string): number {
  return /^\d{1,15}$/.test(text) ? Number(text) : 0
}
