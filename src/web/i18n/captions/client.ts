import type { Lang } from '../../../base/lang.ts'
import { isKeyRequest, isStream, type ClientRequest } from '../../../model/input/client-request.ts'
import { READER } from '../../../model/input/client-name.ts'
import { commandText } from '../../../model/input/command-text.ts'
import type { WriteCame } from '../../../model/claims/claim.ts'
import {
  b,
  client,
  clientsOwn,
  duration,
  key,
  member,
  p,
  type Carried,
  type Part,
  type SayTable,
  type CarriedText,
} from '../part.ts'

/** Ctrl-C: the action itself is told. */
const INTERRUPTED = 'Error: interrupted'

export const clientSentences = {
  'client-sent': {
    en: (e) => p`${b`${does(e.client, 'asks', 'ask')} ${member(e.to)}:`} ${key(command(e.what))}.`,
    zh: (e) => p`${b`${client(e.client, 'zh')}向 ${member(e.to)} 发出请求：`}${key(command(e.what))}。`,
  },
  'client-done': {
    en: (e) => {
      const asked = key(command(e.what))
      switch (e.status) {
        case 'ok':
          if (isStream(e.what)) return p`${b`${asked} ends`} for ${client(e.client, 'en')}: ${e.text}`
          if (!isKeyRequest(e.what))
            return p`${b`${does(e.client, 'has its answer', 'have your answer')}:`} ${asked} is done.`
          return e.what.verb === 'get'
            ? p`${b`${does(e.client, 'reads', 'read')} ${asked}:`} ${e.value === null ? 'no such key' : key(e.value)}, at revision ${e.revision}.`
            : p`${b`${does(e.client, 'has its answer', 'have your answer')}:`} ${asked} is done, revision ${e.revision}.`
        case 'timeout':
          return p`${b`${does(e.client, 'gives up on', 'give up on')} ${asked}:`} no answer in time, the outcome is unknown.`
        case 'lost':
          return p`${b`${does(e.client, 'loses the connection', 'lose the connection')}`} before an answer to ${asked} comes: the outcome is unknown.`
        case 'unavailable':
          return p`${b`${does(e.client, 'finds nobody', 'find nobody')} there`} for ${asked}.`
        case 'error':
          if (e.text === INTERRUPTED) return null
          return p`${b`${does(e.client, 'gets an error', 'get an error')}`} for ${asked}: ${e.text}`
      }
    },
    zh: (e) => {
      const asked = key(command(e.what))
      switch (e.status) {
        case 'ok':
          if (isStream(e.what)) return p`${b`${client(e.client, 'zh')}的 ${asked} 结束了`}：${e.text}`
          if (!isKeyRequest(e.what)) return p`${b`${client(e.client, 'zh')}收到回复：`}${asked} 执行成功。`
          return e.what.verb === 'get'
            ? p`${b`${client(e.client, 'zh')}收到 ${asked} 的回复：`}${e.value === null ? '没有这个键' : key(e.value)}，当时是修订号 ${e.revision}。`
            : p`${b`${client(e.client, 'zh')}收到回复：`}${asked} 执行成功，修订号 ${e.revision}。`
        case 'timeout':
          return p`${b`${client(e.client, 'zh')}不等 ${asked} 了：`}到时间还没有回复，结果未知。`
        case 'lost':
          return p`${b`${client(e.client, 'zh')}的连接断了`}，${asked} 还没等到回复：结果未知。`
        case 'unavailable':
          return p`${b`${client(e.client, 'zh')}一个成员也连不上`}：${asked}。`
        case 'error':
          if (e.text === INTERRUPTED) return null
          return p`${b`${client(e.client, 'zh')}的 ${asked} 出错了`}：${e.text}`
      }
    },
  },
  /** A watch answers with no change when it is opened, and when it has had nothing to tell for long. */
  'client-heard': {
    en: (e) => {
      if (e.what.verb === 'lease-keep-alive')
        return p`${b`Lease ${key(e.what.id)} is renewed`} for ${client(e.client, 'en')}: its whole time begins again.`
      return e.text === ''
        ? p`${b`A watch is open`} for ${client(e.client, 'en')}: ${key(command(e.what))}.`
        : p`${b`${does(e.client, 'hears', 'hear')} what has changed`}: ${key(command(e.what))}.`
    },
    zh: (e) => {
      if (e.what.verb === 'lease-keep-alive')
        return p`${b`${client(e.client, 'zh')}续了租约 ${key(e.what.id)}`}：重新从头计时。`
      return e.text === ''
        ? p`${b`${client(e.client, 'zh')}的监听开着`}：${key(command(e.what))}。`
        : p`${b`${client(e.client, 'zh')}收到了改动通知`}：${key(command(e.what))}。`
    },
  },
  'client-again': {
    en: (e) => {
      const asked = key(command(e.what))
      if (e.to === null)
        return p`${b`${does(e.client, 'reaches', 'reach')} nobody`} for ${asked}, and ${e.client === READER ? 'try' : 'tries'} again every second.`
      if (e.unled)
        return p`${b`${does(e.client, 'asks', 'ask')} ${member(e.to)} again`} for ${asked}: it knows no leader, and could not even propose it.`
      return e.to === e.from
        ? p`${b`${does(e.client, 'asks', 'ask')} ${member(e.to)} again`} for ${asked}: it is back.`
        : p`${b`${does(e.client, 'turns', 'turn')} to ${member(e.to)}`} for ${asked}: the connection to ${member(e.from)} broke.`
    },
    zh: (e) => {
      const asked = key(command(e.what))
      const who = client(e.client, 'zh')
      if (e.to === null) return p`${b`${who}一个成员也连不上`}：${asked}，每秒再试一次。`
      if (e.unled) return p`${b`${who}再问一次 ${member(e.to)}`}：${asked}。它找不到领导者，刚才没法往下转。`
      return e.to === e.from
        ? p`${b`${who}再问一次 ${member(e.to)}`}：${asked}。它又在运行了。`
        : p`${b`${who}改问 ${member(e.to)}`}：${asked}。它和 ${member(e.from)} 的连接断了。`
    },
  },
  /** A write that raft let fall. */
  'proposal-dropped': {
    en: (e) => {
      const head = b`${member(e.member)} drops ${clientsOwn(e.client, 'en')} write:`
      switch (e.why) {
        case 'handover':
          return p`${head} it hands over to ${e.to === null ? 'another' : member(e.to)}, and takes none meanwhile.`
        case 'no-leader':
          return p`${head} it knows no leader to pass it on to.`
        case 'removed':
          return p`${head} it is no member any more.`
      }
    },
    zh: (e) => {
      const head = b`${member(e.member)} 丢下了${clientsOwn(e.client, 'zh')}写入：`
      switch (e.why) {
        case 'handover':
          return p`${head}它正在把领导权移交给 ${e.to === null ? '别人' : member(e.to)}，这时不接受写入。`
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
          return p`${b`${member(e.member)} passes the write on`} to ${e.lead === null ? 'the leader' : member(e.lead)}: only a leader appends.`
        case 'waiting':
          return p`${b`${member(e.member)} knows no leader:`} the write waits.`
      }
    },
    zh: (e) => {
      switch (e.outcome) {
        case 'appended':
          return null
        case 'forwarded':
          return p`${b`${member(e.member)} 把写入转给${e.lead === null ? '领导者' : p` ${member(e.lead)}`}`}：只有领导者能往日志里追加。`
        case 'waiting':
          return p`${b`${member(e.member)} 不知道谁在领导：`}写入只好等着。`
      }
    },
  },
  'read-index': {
    en: (e) =>
      e.stage === 'confirmed'
        ? p`${b`${member(e.member)} may answer a read`} once it has applied entry ${e.index}: ${e.unasked === true ? 'the leader believes that it still leads, and asks nobody' : e.byHalf === true ? 'the leader needs no majority to go on believing that it leads' : 'a majority just confirmed the leader (ReadIndex)'}.`
        : null,
    zh: (e) =>
      e.stage === 'confirmed'
        ? p`${b`${member(e.member)} 应用到条目 ${e.index}，就可以回复读请求`}：${e.unasked === true ? '领导者以为自己还在领导，谁也没问' : e.byHalf === true ? '不用过半成员确认，领导者就认定自己还在领导' : '过半成员刚刚确认，领导者还在领导（read index）'}。`
        : null,
  },
} satisfies SayTable

/** What became of a write that had no answer, in two short lines. `i18n/why` has the whole sentence. */
export const fate: Readonly<Record<Lang, (came: Carried<WriteCame>) => readonly [string, string]>> = {
  en: (f) => {
    if (f.came === 'committed')
      return ['it was committed,', f.revision === 0 ? 'no key changed' : `revision ${f.revision}`]
    return [
      'lost its place to',
      f.leader === null ? `term ${f.leaderTerm}` : `${f.leader}’s term ${f.leaderTerm}`,
    ]
  },
  zh: (f) => {
    if (f.came === 'committed')
      return ['其实提交了，', f.revision === 0 ? '没有改动键' : `修订号 ${f.revision}`]
    return ['已作废，输给', `${f.leader === null ? '' : `${f.leader} 的`}任期 ${f.leaderTerm}`]
  },
}

/** `c1 asks`, `You ask`. */
function does(name: CarriedText, third: string, second: string): readonly Part[] {
  return p`${client(name, 'en', true)} ${name === READER ? second : third}`
}

/** The command as etcdctl takes it: `put a 1`. */
export function command(what: ClientRequest): string {
  return commandText(what)
}

/** `waiting 0.56 s`. */
export function waiting(micros: number, lang: 'en' | 'zh'): string {
  return lang === 'zh' ? `已等 ${duration(micros, 'zh')}` : `waiting ${duration(micros, 'en')}`
}
