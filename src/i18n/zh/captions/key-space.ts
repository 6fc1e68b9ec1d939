import { humanBytes } from '../../../base/text.ts'
import { b, codeTextPart, memberTextPart, p, type EventCaptionTable } from '../../text-part.ts'

export const keySpaceCaptions = {
  'lease-expired': (e) =>
    p`${b`租约 ${codeTextPart(e.lease)} 已到期`}：${memberTextPart(e.member)} 数满了 ${e.ttl} 秒，没有见到续约，于是提议撤销这个租约${e.keys === 0 ? '' : `，绑定的 ${e.keys} 个键也随之删除`}。`,
  compacted: (e) =>
    p`${b`历史压缩到修订号 ${e.revision}`}${e.auto ? p`（${memberTextPart(e.member)} 自动做的）` : ''}：从现在起，更早的修订号读不到了。`,
  'leases-restarted': (e) =>
    p`${b`${memberTextPart(e.member)} 让 ${e.leases} 个租约重新计时`}：只有领导者在数，换了领导者就从头数。`,
  alarm: (e) => {
    if (e.subject === '')
      return e.raised
        ? p`${b`告警：成员之间数据不一样。`}有人解除之前，什么也写不进去。`
        : p`${b`告警已解除`}${e.left === 0 ? '：又可以写入新值了' : '，还有别的告警没有解除'}。`
    if (!e.raised)
      return p`${b`${memberTextPart(e.subject)} 的告警已解除`}${e.left === 0 ? '：又可以写入新值了' : '，还有别的告警没有解除'}。`
    return e.alarm === 'NOSPACE'
      ? p`${b`告警：${memberTextPart(e.subject)} 的 db 文件到了配额上限。`}有人解除之前，所有成员都不收新值。`
      : p`${b`告警：${memberTextPart(e.subject)} 的数据和别的成员不一样。`}有人解除之前，什么也写不进去。`
  },
  defragmented: (e) =>
    e.stage === 'begun'
      ? p`${b`${memberTextPart(e.member)} 正在重写 db 文件`}，去掉里面的空位：写完之前，向它读取要等着。`
      : p`${b`${memberTextPart(e.member)} 整理完了 db 文件`}：原来 ${humanBytes(e.before)}，现在 ${humanBytes(e.after)}。${e.after < e.before ? '' : '空闲页太少，所以没有变小。'}`,
} satisfies EventCaptionTable
