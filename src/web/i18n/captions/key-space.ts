import { humanBytes } from '../../../base/human-bytes.ts'
import { b, pluralize, codePart, memberPart, p, type EventCaptionTable } from '../text-part.ts'

export const keySpaceCaptions = {
  'lease-expired': {
    en: (e) =>
      p`${b`Lease ${codePart(e.lease)} has run out`}: ${memberPart(e.member)} has counted its ${e.ttl} s and seen no renewal. It asks all to revoke it${e.keys === 0 ? '' : e.keys === 1 ? ', and its key goes with it' : `, and its ${e.keys} keys go with it`}.`,
    zh: (e) =>
      p`${b`租约 ${codePart(e.lease)} 已到期`}：${memberPart(e.member)} 数满了 ${e.ttl} 秒，没有见到续约，于是提议撤销这个租约${e.keys === 0 ? '' : `，绑定的 ${e.keys} 个键也随之删除`}。`,
  },
  compacted: {
    en: (e) =>
      p`${b`The key space is compacted at revision ${e.revision}`}${e.auto ? p`, as ${memberPart(e.member)} does by itself` : ''}: reads of earlier revisions are refused from now on.`,
    zh: (e) =>
      p`${b`历史压缩到修订号 ${e.revision}`}${e.auto ? p`（${memberPart(e.member)} 自动做的）` : ''}：从现在起，更早的修订号读不到了。`,
  },
  'leases-restarted': {
    en: (e) =>
      p`${b`${memberPart(e.member)} gives ${pluralize(e.leases, 'a lease its', `${e.leases} leases their`)} whole time again`}: only a leader counts it, and a new one begins anew.`,
    zh: (e) =>
      p`${b`${memberPart(e.member)} 让 ${e.leases} 个租约重新计时`}：只有领导者在数，换了领导者就从头数。`,
  },
  alarm: {
    en: (e) => {
      if (e.subject === '')
        return e.raised
          ? p`${b`Alarm: the members’ data differ.`} Until somebody switches it off, no write is taken.`
          : p`${b`The alarm is switched off`}${e.left === 0 ? ': members take new values again' : ', another one is still on'}.`
      if (!e.raised)
        return p`${b`The alarm of ${memberPart(e.subject)} is switched off`}${e.left === 0 ? ': members take new values again' : ', another one is still on'}.`
      return e.alarm === 'NOSPACE'
        ? p`${b`Alarm: the file db of ${memberPart(e.subject)} has reached its quota.`} No member takes new values until somebody switches it off.`
        : p`${b`Alarm: the data of ${memberPart(e.subject)} differ from the others’.`} Until somebody switches it off, no write is taken.`
    },
    zh: (e) => {
      if (e.subject === '')
        return e.raised
          ? p`${b`告警：成员之间数据不一样。`}有人解除之前，什么也写不进去。`
          : p`${b`告警已解除`}${e.left === 0 ? '：又可以写入新值了' : '，还有别的告警没有解除'}。`
      if (!e.raised)
        return p`${b`${memberPart(e.subject)} 的告警已解除`}${e.left === 0 ? '：又可以写入新值了' : '，还有别的告警没有解除'}。`
      return e.alarm === 'NOSPACE'
        ? p`${b`告警：${memberPart(e.subject)} 的 db 文件到了配额上限。`}有人解除之前，所有成员都不收新值。`
        : p`${b`告警：${memberPart(e.subject)} 的数据和别的成员不一样。`}有人解除之前，什么也写不进去。`
    },
  },
  defragmented: {
    en: (e) =>
      e.stage === 'begun'
        ? p`${b`${memberPart(e.member)} writes its file db anew`}, without the free room in it: until that is done, reads there wait.`
        : p`${b`${memberPart(e.member)} has defragmented its file db`}: ${humanBytes(e.before)} before, ${humanBytes(e.after)} now.`,
    zh: (e) =>
      e.stage === 'begun'
        ? p`${b`${memberPart(e.member)} 正在重写 db 文件`}，去掉里面的空位：写完之前，向它读取要等着。`
        : p`${b`${memberPart(e.member)} 整理完了 db 文件`}：原来 ${humanBytes(e.before)}，现在 ${humanBytes(e.after)}。`,
  },
} satisfies EventCaptionTable
