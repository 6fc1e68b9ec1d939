import { usualPatch } from '../../../../model/releases/releases.ts'
import { Check, Circle } from 'lucide-react'

import { useT } from '../../../i18n/use-t.ts'
import { useSession } from '../../../session/session-context.tsx'
import { nextUpgrade } from '../../../../model/protocol/view/next-upgrade.ts'
import type { World } from '../../../../model/protocol/view/world.ts'
import controls from '../../kit/controls.module.css'
import { membersTexts } from './members-texts.ts'
import styles from './Upgrade.module.css'
import { useLocked } from './use-ask.ts'

/** One member after the other to the next etcd, as the book has it: whoever leads comes last. Nothing where all run the newest. */
export function Upgrade({ world }: { readonly world: World }) {
  const m = useT(membersTexts)
  const session = useSession()
  const locked = useLocked()
  const upgrade = nextUpgrade(world)
  if (upgrade === null) return null
  const { to, order, done, isRaised, mayGoOn } = upgrade
  const { version } = world.cluster
  const next = order.find(({ name }) => !done.includes(name))
  return (
    <section className={styles.upgrade} aria-label={m('upgradeTo', { release: to })}>
      <h3>{m('upgradeTo', { release: to })}</h3>
      <ol>
        {order.map(({ name }) => (
          <li key={name} data-done={done.includes(name)}>
            {done.includes(name) ? <Check size={16} aria-hidden /> : <Circle size={16} aria-hidden />}
            {m(done.includes(name) ? 'nowRuns' : 'willRun', { name, release: to })}
            {name === next?.name && !locked && (
              <button
                type="button"
                className={`${controls.button} ${styles.next}`}
                disabled={!mayGoOn}
                onClick={() => {
                  void session.act({ kind: 'upgrade', member: name, release: usualPatch(to) })
                  session.play()
                }}
              >
                {m('upgradeNow', { name })}
              </button>
            )}
          </li>
        ))}
        <li data-done={false}>
          <Circle size={16} aria-hidden />
          {m('clusterFollows', { release: to })}
        </li>
      </ol>
      <p>
        {m(done.length > 0 ? 'mayGoBack' : isRaised ? 'oneByOne' : 'notRaised', { version: version ?? '' })}
      </p>
    </section>
  )
}
