import { b, member, members, p, type Carried, type Part, type SayTable } from '../part.ts'

export const networkSentences = {
  partitioned: {
    en: (e) => p`${b`The network splits:`} ${sides(e.groups, 'en')}.`,
    zh: (e) => p`${b`网络分区：`}${sides(e.groups, 'zh')}。`,
  },
  healed: {
    en: () => p`${b`The network is whole again:`} no link is cut any more.`,
    zh: () => p`${b`网络恢复：`}所有链路都通了。`,
  },
  'link-cut': {
    en: (e) => p`${b`The link from ${member(e.from)} to ${member(e.to)} is cut`}, in this direction only.`,
    zh: (e) => p`${b`从 ${member(e.from)} 到 ${member(e.to)} 的链路断了`}，只断这一个方向。`,
  },
  'link-mended': {
    en: (e) =>
      e.apart
        ? p`${b`The link from ${member(e.from)} to ${member(e.to)} is mended`}, but the partition still lies between them.`
        : p`${b`The link from ${member(e.from)} to ${member(e.to)} works again.`}`,
    zh: (e) =>
      e.apart
        ? p`${b`从 ${member(e.from)} 到 ${member(e.to)} 的链路接好了`}，可它们中间还隔着网络分区。`
        : p`${b`从 ${member(e.from)} 到 ${member(e.to)} 又通了。`}`,
  },
  /** What the reader killed, or a stranger sent: chance, walls and dead processes are seen on the stage. */
  dropped: {
    en: (e) =>
      e.why === 'reader'
        ? p`${b`A message from ${member(e.from)} to ${member(e.to)} is dropped`} (${e.type}).`
        : e.why === 'stranger'
          ? p`${b`${member(e.to)} ignores what ${member(e.from)} sent`}: it belongs to another cluster.`
          : null,
    zh: (e) =>
      e.why === 'reader'
        ? p`${b`${member(e.from)} 发给 ${member(e.to)} 的一条消息丢了`}（${e.type}）。`
        : e.why === 'stranger'
          ? p`${b`${member(e.to)} 不理会 ${member(e.from)} 发来的消息`}：它们不属于同一个集群。`
          : null,
  },
} satisfies SayTable

function sides(groups: Carried<readonly (readonly string[])[]>, lang: 'en' | 'zh'): readonly Part[] {
  return groups.flatMap((group, i) =>
    lang === 'zh'
      ? p`${i === 0 ? '' : '，'}${members(group, lang)} 在一边`
      : p`${i === 0 ? '' : ' apart from '}${members(group, lang)}`,
  )
}
