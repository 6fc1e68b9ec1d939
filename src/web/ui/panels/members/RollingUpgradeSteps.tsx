import { defaultPatchRelease } from '../../../../model/releases/releases.ts'
import { Check, Circle } from 'lucide-react'

import { useT } from '../../../i18n/use-t.ts'
import { useSession, useActionsLocked } from '../../../session/session-context.tsx'
import { planRollingUpgrade } from '../../../../model/protocol/view/next-upgrade.ts'
import type { World } from '../../../../model/protocol/view/world.ts'
import controls from '../../kit/controls.module.css'
import styles from './RollingUpgradeSteps.module.css'

/**
 * Guides a rolling upgrade to the next etcd version, one member at a time with the leader last. Renders nothing if all
 * members run the newest version.
 */
export function RollingUpgradeSteps({ world }: { readonly world: World }) {
  const m = useT('members')
  const session = useSession()
  const locked = useActionsLocked()
  const upgrade = planRollingUpgrade(world)
  if (upgrade === null) return null
  const { to, order, done, isClusterVersionReady, canProceed } = upgrade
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
                disabled={!canProceed}
                onClick={() => {
                  void session.act({ kind: 'upgrade', member: name, release: defaultPatchRelease(to) })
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
        {m(done.length > 0 ? 'mayGoBack' : isClusterVersionReady ? 'oneByOne' : 'notRaised', {
          version: version ?? '',
        })}
      </p>
    </section>
  )
}
