import { idToDecimal, ID_NONE } from '../../base/id64.ts'
import type { AlarmMember } from '../pb/rpcpb.ts'
import { valueForRelease, type ReleaseName } from '../../model/releases/releases.ts'

/** Formats an alarm in protobuf text format. The protobuf library of older releases adds a trailing space. */
export function formatAlarm({ memberId, alarm }: AlarmMember, release: ReleaseName): string {
  const memberField = memberId === ID_NONE ? '' : `memberID:${idToDecimal(memberId)} `
  return `${memberField}alarm:${alarm}${valueForRelease({ '3.4': ' ', '3.7': '' }, release)}`
}
