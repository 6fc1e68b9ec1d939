import type { AlarmMember } from '../../../model/pb/rpcpb.ts'
import type { AlarmRequest } from '../../../model/pb/etcdserverpb.ts'

/** Alarms that are raised: by the log, so every member has the same. */
export type Alarms = readonly AlarmMember[]

/** What an alarm request leaves, and what it is answered with. */
export function applyAlarm(
  alarms: Alarms,
  { action, memberId, alarm }: AlarmRequest,
): { readonly alarms: Alarms; readonly answer: Alarms } {
  const isIt = (one: AlarmMember): boolean => one.memberId === memberId && one.alarm === alarm
  const raised = alarms.find(isIt)
  switch (action) {
    case 'GET':
      return { alarms, answer: alarm === 'NONE' ? alarms : alarms.filter((one) => one.alarm === alarm) }
    case 'ACTIVATE': {
      const one = { memberId, alarm }
      return { alarms: raised === undefined ? [...alarms, one] : alarms, answer: [one] }
    }
    case 'DEACTIVATE':
      return raised === undefined
        ? { alarms, answer: [] }
        : { alarms: alarms.filter((one) => !isIt(one)), answer: [raised] }
  }
}
