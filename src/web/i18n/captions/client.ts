import type { Lang } from '../../../base/lang.ts'
import { isKeyRequest, isStreamingRequest, type ClientRequest } from '../../../model/input/client-request.ts'
import { USER_CLIENT } from '../../../model/input/client-name.ts'
import { formatRequest } from '../../../model/input/command-text.ts'
import type { WriteOutcome } from '../../../model/claims/claim.ts'
import {
  b,
  clientPart,
  clientPossessive,
  formatLocalizedDuration,
  codePart,
  memberPart,
  p,
  type CaptionData,
  type TextPart,
  type EventCaptionTable,
  type CaptionString,
} from '../text-part.ts'

/** Error text of a request canceled with Ctrl-C. It gets no caption, because the user action already has one. */
const INTERRUPTED = 'Error: interrupted'

export const clientCaptions = {
  'client-sent': {
    en: (e) =>
      p`${b`${clientWithVerb(e.client, 'asks', 'ask')} ${memberPart(e.to)}:`} ${codePart(formatClientCommand(e.what))}.`,
    zh: (e) =>
      p`${b`${clientPart(e.client, 'zh')}向 ${memberPart(e.to)} 发出请求：`}${codePart(formatClientCommand(e.what))}。`,
  },
  'client-done': {
    en: (e) => {
      const request = codePart(formatClientCommand(e.what))
      switch (e.status) {
        case 'ok':
          if (isStreamingRequest(e.what))
            return p`${b`${request} ends`} for ${clientPart(e.client, 'en')}: ${e.text}`
          if (!isKeyRequest(e.what))
            return p`${b`${clientWithVerb(e.client, 'has its answer', 'have your answer')}:`} ${request} is done.`
          return e.what.verb === 'get'
            ? p`${b`${clientWithVerb(e.client, 'reads', 'read')} ${request}:`} ${e.value === null ? 'no such key' : codePart(e.value)}, at revision ${e.revision}.`
            : p`${b`${clientWithVerb(e.client, 'has its answer', 'have your answer')}:`} ${request} is done, revision ${e.revision}.`
        case 'timeout':
          return p`${b`${clientWithVerb(e.client, 'gives up on', 'give up on')} ${request}:`} no answer in time, the outcome is unknown.`
        case 'lost':
          return p`${b`${clientWithVerb(e.client, 'loses the connection', 'lose the connection')}`} before an answer to ${request} comes: the outcome is unknown.`
        case 'unavailable':
          return p`${b`${clientWithVerb(e.client, 'finds nobody', 'find nobody')} there`} for ${request}.`
        case 'error':
          if (e.text === INTERRUPTED) return null
          return p`${b`${clientWithVerb(e.client, 'gets an error', 'get an error')}`} for ${request}: ${e.text}`
      }
    },
    zh: (e) => {
      const request = codePart(formatClientCommand(e.what))
      switch (e.status) {
        case 'ok':
          if (isStreamingRequest(e.what))
            return p`${b`${clientPart(e.client, 'zh')}的 ${request} 结束了`}：${e.text}`
          if (!isKeyRequest(e.what))
            return p`${b`${clientPart(e.client, 'zh')}收到回复：`}${request} 执行成功。`
          return e.what.verb === 'get'
            ? p`${b`${clientPart(e.client, 'zh')}收到 ${request} 的回复：`}${e.value === null ? '没有这个键' : codePart(e.value)}，当时是修订号 ${e.revision}。`
            : p`${b`${clientPart(e.client, 'zh')}收到回复：`}${request} 执行成功，修订号 ${e.revision}。`
        case 'timeout':
          return p`${b`${clientPart(e.client, 'zh')}不等 ${request} 了：`}到时间还没有回复，结果未知。`
        case 'lost':
          return p`${b`${clientPart(e.client, 'zh')}的连接断了`}，${request} 还没等到回复：结果未知。`
        case 'unavailable':
          return p`${b`${clientPart(e.client, 'zh')}一个成员也连不上`}：${request}。`
        case 'error':
          if (e.text === INTERRUPTED) return null
          return p`${b`${clientPart(e.client, 'zh')}的 ${request} 出错了`}：${e.text}`
      }
    },
  },
  /** A watch gets an empty response when it is created and after a long time without events. */
  'client-heard': {
    en: (e) => {
      if (e.what.verb === 'lease-keep-alive')
        return p`${b`Lease ${codePart(e.what.id)} is renewed`} for ${clientPart(e.client, 'en')}: its whole time begins again.`
      return e.text === ''
        ? p`${b`A watch is open`} for ${clientPart(e.client, 'en')}: ${codePart(formatClientCommand(e.what))}.`
        : p`${b`${clientWithVerb(e.client, 'hears', 'hear')} what has changed`}: ${codePart(formatClientCommand(e.what))}.`
    },
    zh: (e) => {
      if (e.what.verb === 'lease-keep-alive')
        return p`${b`${clientPart(e.client, 'zh')}续了租约 ${codePart(e.what.id)}`}：重新从头计时。`
      return e.text === ''
        ? p`${b`${clientPart(e.client, 'zh')}的监听开着`}：${codePart(formatClientCommand(e.what))}。`
        : p`${b`${clientPart(e.client, 'zh')}收到了改动通知`}：${codePart(formatClientCommand(e.what))}。`
    },
  },
  'client-retry': {
    en: (e) => {
      const request = codePart(formatClientCommand(e.what))
      if (e.to === null)
        return p`${b`${clientWithVerb(e.client, 'reaches', 'reach')} nobody`} for ${request}, and ${e.client === USER_CLIENT ? 'try' : 'tries'} again every second.`
      if (e.noLeader)
        return p`${b`${clientWithVerb(e.client, 'asks', 'ask')} ${memberPart(e.to)} again`} for ${request}: it knows no leader, and could not even propose it.`
      return e.to === e.from
        ? p`${b`${clientWithVerb(e.client, 'asks', 'ask')} ${memberPart(e.to)} again`} for ${request}: it is back.`
        : p`${b`${clientWithVerb(e.client, 'turns', 'turn')} to ${memberPart(e.to)}`} for ${request}: the connection to ${memberPart(e.from)} broke.`
    },
    zh: (e) => {
      const request = codePart(formatClientCommand(e.what))
      const who = clientPart(e.client, 'zh')
      if (e.to === null) return p`${b`${who}一个成员也连不上`}：${request}，每秒再试一次。`
      if (e.noLeader)
        return p`${b`${who}再问一次 ${memberPart(e.to)}`}：${request}。它找不到领导者，刚才没法往下转。`
      return e.to === e.from
        ? p`${b`${who}再问一次 ${memberPart(e.to)}`}：${request}。它又在运行了。`
        : p`${b`${who}改问 ${memberPart(e.to)}`}：${request}。它和 ${memberPart(e.from)} 的连接断了。`
    },
  },
  /** Caption for a proposal that Raft dropped. */
  'proposal-dropped': {
    en: (e) => {
      const head = b`${memberPart(e.member)} drops ${clientPossessive(e.client, 'en')} write:`
      switch (e.why) {
        case 'handover':
          return p`${head} it hands over to ${e.to === null ? 'another' : memberPart(e.to)}, and takes none meanwhile.`
        case 'no-leader':
          return p`${head} it knows no leader to pass it on to.`
        case 'removed':
          return p`${head} it is no member any more.`
      }
    },
    zh: (e) => {
      const head = b`${memberPart(e.member)} 丢下了${clientPossessive(e.client, 'zh')}写入：`
      switch (e.why) {
        case 'handover':
          return p`${head}它正在把领导权移交给 ${e.to === null ? '别人' : memberPart(e.to)}，这时不接受写入。`
        case 'no-leader':
          return p`${head}它不知道谁在领导，没法往下转。`
        case 'removed':
          return p`${head}它已经不是成员了。`
      }
    },
  },
  proposed: {
    en: (e) => {
      switch (e.outcome) {
        case 'appended':
          return null
        case 'forwarded':
          return p`${b`${memberPart(e.member)} passes the write on`} to ${e.lead === null ? 'the leader' : memberPart(e.lead)}: only a leader appends.`
        case 'waiting':
          return p`${b`${memberPart(e.member)} knows no leader:`} the write waits.`
      }
    },
    zh: (e) => {
      switch (e.outcome) {
        case 'appended':
          return null
        case 'forwarded':
          return p`${b`${memberPart(e.member)} 把写入转给${e.lead === null ? '领导者' : p` ${memberPart(e.lead)}`}`}：只有领导者能往日志里追加。`
        case 'waiting':
          return p`${b`${memberPart(e.member)} 不知道谁在领导：`}写入只好等着。`
      }
    },
  },
  'read-index': {
    en: (e) =>
      e.stage === 'confirmed'
        ? p`${b`${memberPart(e.member)} may answer a read`} once it has applied entry ${e.index}: ${e.unconfirmed === true ? 'the leader believes that it still leads, and asks nobody' : e.byHalf === true ? 'the leader needs no majority to go on believing that it leads' : 'a majority just confirmed the leader (ReadIndex)'}.`
        : null,
    zh: (e) =>
      e.stage === 'confirmed'
        ? p`${b`${memberPart(e.member)} 应用到条目 ${e.index}，就可以回复读请求`}：${e.unconfirmed === true ? '领导者以为自己还在领导，谁也没问' : e.byHalf === true ? '不用过半成员确认，领导者就认定自己还在领导' : '过半成员刚刚确认，领导者还在领导（read index）'}。`
        : null,
  },
} satisfies EventCaptionTable

/** Two-line label for the eventual outcome of a write that got no response. The why-card has the full explanation. */
export const writeOutcomeLabel: Readonly<
  Record<Lang, (outcome: CaptionData<WriteOutcome>) => readonly [string, string]>
> = {
  en: (f) => {
    if (f.outcome === 'committed')
      return ['it was committed,', f.revision === 0 ? 'no key changed' : `revision ${f.revision}`]
    return [
      'lost its place to',
      f.leader === null ? `term ${f.leaderTerm}` : `${f.leader}’s term ${f.leaderTerm}`,
    ]
  },
  zh: (f) => {
    if (f.outcome === 'committed')
      return ['其实提交了，', f.revision === 0 ? '没有改动键' : `修订号 ${f.revision}`]
    return ['已作废，输给', `${f.leader === null ? '' : `${f.leader} 的`}任期 ${f.leaderTerm}`]
  },
}

/** Formats a client name with the matching English verb form: `c1 asks`, `You ask`. */
function clientWithVerb(name: CaptionString, third: string, second: string): readonly TextPart[] {
  return p`${clientPart(name, 'en', true)} ${name === USER_CLIENT ? second : third}`
}

/** Formats a client request in etcdctl syntax, such as `put a 1`. */
export function formatClientCommand(what: ClientRequest): string {
  return formatRequest(what)
}

/** Formats how long a request has been pending, such as `waiting 0.56 s`. */
export function formatWaitTime(micros: number, lang: 'en' | 'zh'): string {
  return lang === 'zh'
    ? `已等 ${formatLocalizedDuration(micros, 'zh')}`
    : `waiting ${formatLocalizedDuration(micros, 'en')}`
}
