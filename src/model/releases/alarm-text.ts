import { decimalOf, ID_NONE } from '../../base/id64.ts'
import type { AlarmMember } from '../pb/rpcpb.ts'
import { ofRelease, type ReleaseName } from './releases.ts'

/** protobuf's own text of an alarm: the library of older releases ends it with a blank. */
export function alarmText({ memberId, alarm }: AlarmMember, release: ReleaseName): string {
  const whose = memberId === ID_NONE ? '' : `memberID:${decimalOf(memberId)} `
  return `${whose}alarm:${alarm}${ofRelease({ '3.4': ' ', '3.7': '' }, release)}`
}
