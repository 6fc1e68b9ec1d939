import type { AlarmMember } from '../../pb/rpcpb.ts'
import type { AlarmRequest } from '../../pb/etcdserverpb.ts'

/** The active alarms. They are replicated through the log, so every member has the same. */
export type ActiveAlarms = readonly AlarmMember[]

/** Applies an alarm request. Returns the new set of active alarms and the alarms to put in the response. */
export function applyAlarm(
  alarms: ActiveAlarms,
  { action, memberId, alarm }: AlarmRequest,
): { readonly alarms: ActiveAlarms; readonly response: ActiveAlarms } {
  const isTarget = (one: AlarmMember): boolean => one.memberId === memberId && one.alarm === alarm
  const raised = alarms.find(isTarget)
  switch (action) {
    case 'GET':
      return { alarms, response: alarm === 'NONE' ? alarms : alarms.filter((one) => one.alarm === alarm) }
    case 'ACTIVATE': {
      const one = { memberId, alarm }
      return { alarms: raised === undefined ? [...alarms, one] : alarms, response: [one] }
    }
    case 'DEACTIVATE':
      return raised === undefined
        ? { alarms, response: [] }
        : { alarms: alarms.filter((one) => !isTarget(one)), response: [raised] }
  }
}
