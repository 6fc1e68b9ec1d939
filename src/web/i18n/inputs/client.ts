import { USER_CLIENT } from '../../../model/input/client-name.ts'
import { formatRequest } from '../../../model/input/command-text.ts'
import type { Name } from '../../../model/name.ts'
import { b, clientPart, codePart, p } from '../text-part.ts'
import type { InputTextsByKind } from './input-texts.ts'

/** Names of the etcdutl commands that write to a db file. */
const ETCDUTL_COMMANDS = { open: 'hashkv', defragment: 'defrag', mark: 'migrate' } as const

/** Picks the English verb form for a client: "you stall", but "c1 stalls". */
function conjugate(
  { client: name }: { readonly client: Name },
  [yours, its]: readonly [string, string],
): string {
  return name === USER_CLIENT ? yours : its
}

export const clientInputTexts = {
  client: {
    icon: 'M-3-3H1L4 0V3H-3Z',
    label: {
      en: (i) => codePart(formatRequest(i.request)).text,
      zh: (i) => codePart(formatRequest(i.request)).text,
    },
    done: {
      en: (i) => p`${clientPart(i.client, 'en')}: ${codePart(formatRequest(i.request))}`,
      zh: (i) => p`${clientPart(i.client, 'zh')}：${codePart(formatRequest(i.request))}`,
    },
  },
  stall: {
    icon: 'M-2-4V4M2-4V4',
    label: {
      en: (i) => `${i.client} ${i.stalled ? 'stalls' : 'goes on'}`,
      zh: (i) => `${i.client} ${i.stalled ? '卡住' : '继续'}`,
    },
    done: {
      en: (i) =>
        p`${clientPart(i.client, 'en')} ${conjugate(i, i.stalled ? ['stall', 'stalls'] : ['go on', 'goes on'])}`,
      zh: (i) => p`${clientPart(i.client, 'zh')}${i.stalled ? '卡住了' : '继续运行'}`,
    },
    caption: {
      en: (i) =>
        i.stalled
          ? p`${b`${clientPart(i.client, 'en', true)} ${conjugate(i, ['stall', 'stalls'])}:`} nothing is sent, renewed or heard, and the clock goes on.`
          : p`${b`${clientPart(i.client, 'en', true)} ${conjugate(i, ['go on', 'goes on'])}`} as if no time had passed.`,
      zh: (i) =>
        i.stalled
          ? p`${b`${clientPart(i.client, 'zh')}卡住了：`}不发送、不续约，也收不到回复，时间却照样在走。`
          : p`${b`${clientPart(i.client, 'zh')}继续运行`}，好像什么也没发生过。`,
    },
  },
  interrupt: {
    icon: 'M-4-4L4 4M4-4L-4 4',
    label: { en: (i) => `${i.client}: cancel`, zh: (i) => `${i.client}：取消` },
    done: {
      en: (i) => p`${clientPart(i.client, 'en')}: cancel a request`,
      zh: (i) => p`${clientPart(i.client, 'zh')}：取消请求`,
    },
    caption: {
      en: (i) =>
        p`${b`${clientPart(i.client, 'en', true)} ${i.client === USER_CLIENT ? 'stop' : 'stops'} waiting:`} the request is cancelled.`,
      zh: (i) => p`${b`${clientPart(i.client, 'zh')}不等了`}：请求已取消。`,
    },
  },
  'restore-files': {
    icon: 'M-3-4H1L3-2V4H-3Z',
    label: { en: (i) => `snapshot restore ${i.path}`, zh: (i) => `snapshot restore ${i.path}` },
    done: {
      en: (i) => p`${clientPart(i.client, 'en')}: ${codePart(`snapshot restore ${i.path}`)}`,
      zh: (i) => p`${clientPart(i.client, 'zh')}：${codePart(`snapshot restore ${i.path}`)}`,
    },
  },
  'write-db': {
    icon: 'M-3-4H1L3-2V4H-3ZM-1 1H1',
    label: {
      en: (i) => `${ETCDUTL_COMMANDS[i.does]} ${i.path}`,
      zh: (i) => `${ETCDUTL_COMMANDS[i.does]} ${i.path}`,
    },
    done: {
      en: (i) => p`${clientPart(i.client, 'en')}: ${codePart(`${ETCDUTL_COMMANDS[i.does]} ${i.path}`)}`,
      zh: (i) => p`${clientPart(i.client, 'zh')}：${codePart(`${ETCDUTL_COMMANDS[i.does]} ${i.path}`)}`,
    },
  },
} satisfies Partial<InputTextsByKind>
