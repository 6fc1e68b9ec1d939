import type { TranslatedCatalog } from '../catalog.ts'
import type { texts as en } from '../en/legend.ts'

export const texts: TranslatedCatalog<typeof en> = {
  title: '图例',
  rows: '每个圆盘是一个成员，其中的各行是它日志末尾的条目。斜线表示尚未落盘，空心表示已落盘但未提交，实心表示已提交，颜色代表任期。下方的刻度条显示WAL 的当前段写了多满。',
  ring: '圆环是选举计时器。心跳会重置它；一旦走完，跟随者就发起选举。领导者戴着王冠，只有在得不到过半成员响应时才显示圆环。虚线圆盘表示已宕机的成员或学习者。',
  quorum:
    '候选人旁边的方格统计选票，领导者旁边的方格统计已确认某个条目的成员（包括它自己）。竖线标出法定人数。',
  messages: '深色标签携带日志条目，对勾是对它的确认。小圆点是心跳及其响应。丢失的消息会从链路上掉落。',
}
