import {
  b,
  memberTextPart,
  p,
  type BrandedCaptionData,
  type RichTextPart,
  type EventCaptionTable,
} from '../../text-part.ts'
import { memberListParts } from '../phrases.ts'

export const networkCaptions = {
  partitioned: (e) => p`${b`发生网络分区。`}${formatPartitionSides(e.groups)}。`,
  healed: () => p`${b`网络已恢复。`}所有链路都通了。`,
  'link-cut': (e) =>
    p`${b`从 ${memberTextPart(e.from)} 到 ${memberTextPart(e.to)} 的链路断开了。`}只影响这一个方向。`,
  'link-restored': (e) =>
    e.stillPartitioned
      ? p`${b`从 ${memberTextPart(e.from)} 到 ${memberTextPart(e.to)} 的链路已恢复。`}但它们之间仍隔着网络分区。`
      : p`${b`从 ${memberTextPart(e.from)} 到 ${memberTextPart(e.to)} 的链路已恢复。`}`,
  /**
   * Only messages dropped by the user or sent from another cluster get a caption. Other losses are evident on the
   * stage.
   */
  dropped: (e) =>
    e.why === 'reader'
      ? p`${b`${memberTextPart(e.from)} 发给 ${memberTextPart(e.to)} 的一条消息丢了`}（${e.type}）。`
      : e.why === 'stranger'
        ? p`${b`${memberTextPart(e.to)} 不理会 ${memberTextPart(e.from)} 发来的消息`}：它们不属于同一个集群。`
        : null,
} satisfies EventCaptionTable

function formatPartitionSides(
  groups: BrandedCaptionData<readonly (readonly string[])[]>,
): readonly RichTextPart[] {
  return groups.flatMap((group, i) => p`${i === 0 ? '' : '，'}${memberListParts(group)} 在一边`)
}
