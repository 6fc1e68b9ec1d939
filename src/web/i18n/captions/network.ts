import {
  b,
  memberPart,
  memberListParts,
  p,
  type CaptionData,
  type TextPart,
  type EventCaptionTable,
} from '../text-part.ts'

export const networkCaptions = {
  partitioned: {
    en: (e) => p`${b`The network splits:`} ${formatPartitionSides(e.groups, 'en')}.`,
    zh: (e) => p`${b`网络分区：`}${formatPartitionSides(e.groups, 'zh')}。`,
  },
  healed: {
    en: () => p`${b`The network is whole again:`} no link is cut any more.`,
    zh: () => p`${b`网络恢复：`}所有链路都通了。`,
  },
  'link-cut': {
    en: (e) =>
      p`${b`The link from ${memberPart(e.from)} to ${memberPart(e.to)} is cut`}, in this direction only.`,
    zh: (e) => p`${b`从 ${memberPart(e.from)} 到 ${memberPart(e.to)} 的链路断了`}，只断这一个方向。`,
  },
  'link-restored': {
    en: (e) =>
      e.stillPartitioned
        ? p`${b`The link from ${memberPart(e.from)} to ${memberPart(e.to)} is mended`}, but the partition still lies between them.`
        : p`${b`The link from ${memberPart(e.from)} to ${memberPart(e.to)} works again.`}`,
    zh: (e) =>
      e.stillPartitioned
        ? p`${b`从 ${memberPart(e.from)} 到 ${memberPart(e.to)} 的链路接好了`}，可它们中间还隔着网络分区。`
        : p`${b`从 ${memberPart(e.from)} 到 ${memberPart(e.to)} 又通了。`}`,
  },
  /**
   * Only messages dropped by the user or sent from another cluster get a caption. Other losses are evident on the
   * stage.
   */
  dropped: {
    en: (e) =>
      e.why === 'reader'
        ? p`${b`A message from ${memberPart(e.from)} to ${memberPart(e.to)} is dropped`} (${e.type}).`
        : e.why === 'stranger'
          ? p`${b`${memberPart(e.to)} ignores what ${memberPart(e.from)} sent`}: it belongs to another cluster.`
          : null,
    zh: (e) =>
      e.why === 'reader'
        ? p`${b`${memberPart(e.from)} 发给 ${memberPart(e.to)} 的一条消息丢了`}（${e.type}）。`
        : e.why === 'stranger'
          ? p`${b`${memberPart(e.to)} 不理会 ${memberPart(e.from)} 发来的消息`}：它们不属于同一个集群。`
          : null,
  },
} satisfies EventCaptionTable

function formatPartitionSides(
  groups: CaptionData<readonly (readonly string[])[]>,
  lang: 'en' | 'zh',
): readonly TextPart[] {
  return groups.flatMap((group, i) =>
    lang === 'zh'
      ? p`${i === 0 ? '' : '，'}${memberListParts(group, lang)} 在一边`
      : p`${i === 0 ? '' : ' apart from '}${memberListParts(group, lang)}`,
  )
}
