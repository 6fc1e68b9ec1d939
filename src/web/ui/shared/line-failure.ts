import { quorumSize } from '../../../base/quorum.ts'
import { getTranslator } from '../../../i18n/translator.ts'
import { canBringBack } from '../../../model/frames/disk-faults.ts'
import { extractErrorMessage } from '../../../story/script/error-message.ts'
import type { Session } from '../../session/session.ts'

/** Shows the error of a button's line of lab script as it was printed, with a plain explanation if there is one. */
export function showLineFailure(session: Session, label: string, stderr: string): void {
  const { view, moment } = session.store.getState()
  const t = getTranslator(view.lang)
  const reason = extractErrorMessage(stderr)
  const explain = (): string | undefined => {
    const name = /there is no member "([^"]+)"/.exec(reason)?.[1]
    if (name !== undefined) return t('embed.notAdded', { name })
    if (reason === 'there is no leader now') return t('embed.needsLeader')
    if (reason === 'there is no follower now') {
      const canRestart = moment?.world.members.some(
        (one) => one.status === 'down' && one.isVoter && canBringBack(one),
      )
      return canRestart === true ? t('embed.needsFollower') : undefined
    }
    const refusal = moment?.events.findLast((event) => event.kind === 'member-change-rejected')
    if (!reason.endsWith('unhealthy cluster') || refusal?.what.verb !== 'member-add') return undefined
    const [up, quorum] = [refusal.connected.length, quorumSize(refusal.after)]
    return up < quorum ? t('embed.wouldLackQuorum', { name: refusal.subject, quorum, up }) : undefined
  }
  const lacks = (['leader', 'follower'] as const).find((role) => reason === `there is no ${role} now`)
  session.showNotice('error', t('shell.lineFailed', { label, reason }), {
    explanation: explain(),
    ...(lacks && { lacks }),
  })
}
