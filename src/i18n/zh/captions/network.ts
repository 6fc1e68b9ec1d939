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
   * Only messages dropped by the user, sent from another cluster or to an old address get a caption. Other losses are evident on the
   * stage.
   */
  dropped: (e) =>
    e.why === 'user'
      ? p`${b`${memberTextPart(e.from)} 发给 ${memberTextPart(e.to)} 的一条消息丢了`}（${e.type}）。`
      : e.why === 'cluster-mismatch'
        ? p`${b`${memberTextPart(e.to)} 不理会 ${memberTextPart(e.from)} 发来的消息`}：它们不属于同一个集群。`
        : e.why === 'address'
          ? p`${b`${memberTextPart(e.from)} 连不上 ${memberTextPart(e.to)}。`}双方连的都是成员名单里的地址，而对方已经不在那里监听了。`
          : null,
} satisfies EventCaptionTable

function formatPartitionSides(
  groups: BrandedCaptionData<readonly (readonly string[])[]>,
): readonly RichTextPart[] {
  return groups.flatMap((group, i) => p`${i === 0 ? '' : '，'}${memberListParts(group)} 在一边`)
}
