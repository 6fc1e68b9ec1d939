import { b, codeTextPart, p } from '../../text-part.ts'
import { clientPart } from '../phrases.ts'
import type { UserActionTextsByKind } from '../../inputs/input-texts.ts'
import { ETCDUTL_COMMANDS, formatClientCommand } from '../../captions/caption-data.ts'

export const clientInputTexts = {
  client: {
    done: (i) => p`${clientPart(i.client)}：${codeTextPart(formatClientCommand(i.request))}`,
  },
  traffic: {
    done: (i) => p`后台写入已${i.on ? '开启' : '关闭'}`,
    caption: (i) => (i.on ? p`${b`后台写入已开启：`}一个客户端会不断写入。` : p`${b`后台写入已关闭。`}`),
  },
  stall: {
    done: (i) => p`${clientPart(i.client)}${i.stalled ? '卡住了' : '继续运行'}`,
    caption: (i) =>
      i.stalled
        ? p`${b`${clientPart(i.client)}卡住了：`}不发送、不续约，也收不到回复，时间却照样在走。`
        : p`${b`${clientPart(i.client)}继续运行`}，好像什么也没发生过。`,
  },
  interrupt: {
    done: (i) => p`${clientPart(i.client)}：取消请求`,
    caption: (i) => p`${b`${clientPart(i.client)}不等了`}：请求已取消。`,
  },
  'restore-files': {
    done: (i) => p`${clientPart(i.client)}：${codeTextPart(`snapshot restore ${i.path}`)}`,
  },
  'write-db': {
    done: (i) => p`${clientPart(i.client)}：${codeTextPart(`${ETCDUTL_COMMANDS[i.does]} ${i.path}`)}`,
  },
} satisfies Partial<UserActionTextsByKind>
