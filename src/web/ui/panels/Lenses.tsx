import { use, type KeyboardEvent } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { useApp, useSession, useStory } from '../../session/session-context.tsx'
import { coverOf, speaking } from '../../session/machines/story-machine.ts'
import { EMBEDDED_LENSES, LENS_IDS } from '../../session/store/lenses.ts'
import { OwnLens } from '../kit/own-lens.ts'
import { useSubjectTab } from '../kit/story-subject.ts'
import { LENS_BODIES } from './index.ts'
import { Subject } from './LateSubject.tsx'
import styles from './Lenses.module.css'

/** Tabs of all lenses over the body of the chosen one. Fills its container. */
export function Lenses() {
  const t = useT()
  const session = useSession()
  const wanted = useApp(({ view }) => view.lens)
  const embed = useApp(({ view }) => view.embed)
  // In somebody's page there are those that its address names.
  const offered = embed === null ? LENS_IDS : EMBEDDED_LENSES.filter((id) => embed.parts.includes(id))
  const lens = offered.includes(wanted) ? wanted : (offered[0] ?? wanted)
  const [subject, isSubject] = useSubjectTab()
  const chosen = isSubject ? 'subject' : lens
  const covered = useStory(coverOf) !== null && chosen !== 'guide'
  const own = use(OwnLens)
  const titleOf = (id: typeof chosen): string => (id === 'guide' ? own?.title : null) ?? t(`lens.${id}`)
  const Body = LENS_BODIES[lens]
  // A story has the way back to the guide in the header.
  const lenses = useStory(speaking) && chosen !== 'guide' ? offered.filter((id) => id !== 'guide') : offered
  const ids = subject === null ? lenses : (['subject', ...lenses] as const)
  const choose = (id: typeof chosen): void =>
    session.show(id === 'subject' ? { subject: true } : { lens: id })
  return (
    <div className={styles.lenses}>
      {ids.length > 1 && (
        <div className={styles.tabs} role="tablist" aria-label={t('lens.lenses')} onKeyDown={moveTab}>
          {ids.map((id) => (
            <button
              key={id}
              id={`lens-tab-${id}`}
              type="button"
              role="tab"
              aria-selected={id === chosen}
              aria-controls="lens-body"
              tabIndex={id === chosen ? 0 : -1}
              className={styles.tab}
              onClick={() => choose(id)}
            >
              {titleOf(id)}
            </button>
          ))}
        </div>
      )}
      <div className={styles.body} id="lens-body" role="tabpanel" aria-label={titleOf(chosen)}>
        {covered ? (
          <p className={styles.covered}>{t('lens.covered')}</p>
        ) : chosen === 'guide' && own !== null ? (
          own.body
        ) : isSubject && subject !== null ? (
          <Subject shown={subject} />
        ) : (
          <Body />
        )}
      </div>
    </div>
  )

  function moveTab(event: KeyboardEvent<HTMLDivElement>): void {
    const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0
    const next = ids[(ids.findIndex((id) => id === chosen) + step + ids.length) % ids.length]
    if (step === 0 || next === undefined) return
    event.preventDefault()
    event.stopPropagation()
    choose(next)
    document.getElementById(`lens-tab-${next}`)?.focus()
  }
}
