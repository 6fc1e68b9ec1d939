import type { Flight, MemberView } from '../../../model/frames/world.ts'
import type { Translator } from '../../../i18n/translator.ts'
import { formatFlightLabel } from '../kit/flight-label.ts'

function memberRoleLabel(t: Translator, member: MemberView): string {
  if (!member.isVoter && !member.isLearner) return t('stage.removed')
  if (member.unstarted) return t('stage.unstarted')
  if (member.status === 'down') return t('stage.down')
  const role = member.isLearner ? t('stage.learner') : plainRole(t, member.role)
  return member.status === 'paused' ? t('stage.paused', { role }) : role
}

/** Returns the accessible name of a member's button. */
export function memberAriaLabel(t: Translator, member: MemberView): string {
  return t(member.status === 'down' ? 'stage.memberDown' : 'stage.memberButton', {
    name: member.name,
    role: memberRoleLabel(t, member),
    term: member.term,
    last: member.last.index,
    commit: member.commit,
  })
}

export function messageAriaLabel(t: Translator, flight: Flight): string {
  const { from, to, term } = flight
  const what = formatFlightLabel(t, flight)
  return term < 1
    ? t('stage.messageNoTerm', { what, from, to })
    : t('stage.messageButton', { what, from, to, term })
}

function plainRole(t: Translator, role: MemberView['role']): string {
  switch (role) {
    case 'leader':
      return t('stage.leader')
    case 'candidate':
      return t('stage.candidate')
    case 'pre-candidate':
      return t('stage.preCandidate')
    case 'follower':
      return t('stage.follower')
  }
}
