import { isKeyRequest, isStreamingRequest } from '../../../model/input/client-request.ts'
import { b, codeTextPart, memberTextPart, p, type EventCaptionTable } from '../../text-part.ts'
import { clientPart, clientPossessive } from '../phrases.ts'
import { INTERRUPTED_ERROR_TEXT, formatClientCommand } from '../../captions/caption-data.ts'

export const clientCaptions = {
  'client-sent': (e) =>
    p`${b`${clientPart(e.client)}向 ${memberTextPart(e.to)} 发送 ${codeTextPart(formatClientCommand(e.what))}。`}`,
  'client-done': (e) => {
    const request = codeTextPart(formatClientCommand(e.what))
    const client = clientPart(e.client)
    switch (e.status) {
      case 'ok':
        if (isStreamingRequest(e.what)) return p`${b`${client}的 ${request} 结束了。`}${e.text}`
        if (!isKeyRequest(e.what)) return p`${b`${request} 执行成功。`}${client}收到了响应。`
        return e.what.verb === 'get'
          ? p`${b`${request} ${e.value === null ? '没有找到这个键' : p`返回 ${codeTextPart(e.value)}`}。`}${client}读到的是修订号 ${e.what.revision || e.revision}。`
          : p`${b`${request} 执行成功。`}${client}收到了响应，修订号是 ${e.revision}。`
      case 'timeout':
        return p`${b`${request} 超时。`}${client}没有按时收到响应，结果未知。`
      case 'lost':
        return p`${b`${client}的连接断开了。`}${request} 还没有收到响应，结果未知。`
      case 'unavailable':
        return p`${b`${request} 失败。`}${client}连不上任何成员。`
      case 'error':
        if (e.text === INTERRUPTED_ERROR_TEXT) return null
        return p`${b`${client}的 ${request} 失败。`}${e.text}`
    }
  },
  /** A watch gets an empty response when it is created and after a long time without events. */
  'stream-response': (e) => {
    if (e.what.verb === 'lease-keep-alive')
      return p`${b`${clientPart(e.client)}续了租约 ${codeTextPart(e.what.id)}`}：重新从头计时。`
    return e.text === ''
      ? p`${b`${clientPart(e.client)}的监听开着`}：${codeTextPart(formatClientCommand(e.what))}。`
      : p`${b`${clientPart(e.client)}收到了改动通知`}：${codeTextPart(formatClientCommand(e.what))}。`
  },
  'client-retry': (e) => {
    const request = codeTextPart(formatClientCommand(e.what))
    const who = clientPart(e.client)
    if (e.to === null) return p`${b`${who}一个成员也连不上`}：${request}，每秒再试一次。`
    if (e.noLeader)
      return p`${b`${who}再问一次 ${memberTextPart(e.to)}`}：${request}。它找不到领导者，刚才没法往下转。`
    return e.to === e.from
      ? p`${b`${who}再问一次 ${memberTextPart(e.to)}`}：${request}。它又在运行了。`
      : p`${b`${who}改问 ${memberTextPart(e.to)}`}：${request}。它和 ${memberTextPart(e.from)} 的连接断了。`
  },
  /** Caption for a proposal that Raft dropped. */
  'proposal-dropped': (e) => {
    const head = b`${memberTextPart(e.member)} 丢下了${clientPossessive(e.client)}写入：`
    switch (e.why) {
      case 'handover':
        return p`${head}它正在把领导权移交给 ${e.to === null ? '别人' : memberTextPart(e.to)}，这时不接受写入。`
      case 'no-leader':
        return p`${head}它不知道谁在领导，没法往下转。`
      case 'removed':
        return p`${head}它已经不是成员了。`
    }
  },
  proposed: (e) => {
    switch (e.outcome) {
      case 'appended':
        return null
      case 'forwarded':
        return p`${b`${memberTextPart(e.member)} 把写入转给${e.lead === null ? '领导者' : p` ${memberTextPart(e.lead)}`}`}：只有领导者能往日志里追加。`
      case 'waiting':
        return p`${b`${memberTextPart(e.member)} 不知道谁在领导：`}写入只好等着。`
    }
  },
  'read-index': (e) =>
    e.stage === 'confirmed'
      ? p`${b`${memberTextPart(e.member)} 应用到条目 ${e.index}，就可以回复读请求`}：${e.unconfirmed === true ? '领导者以为自己还在领导，谁也没问' : e.byHalf === true ? '不用过半成员确认，领导者就认定自己还在领导' : '过半成员刚刚确认，领导者还在领导（read index）'}。`
      : null,
} satisfies EventCaptionTable
