import { READER } from '../../../model/input/client-name.ts'
import { commandText } from '../../../model/input/command-text.ts'
import type { Name } from '../../../model/name.ts'
import { b, client, key, p } from '../part.ts'
import type { AllInputWords } from './words.ts'

/** Commands of etcdutl that write to a db. */
const VERBS = { open: 'hashkv', defragment: 'defrag', mark: 'migrate' } as const

/** *You stall*, but *c1 stalls*. */
function verb({ client: name }: { readonly client: Name }, [yours, its]: readonly [string, string]): string {
  return name === READER ? yours : its
}

export const clientWords = {
  client: {
    sign: 'M-3-3H1L4 0V3H-3Z',
    mark: { en: (i) => key(commandText(i.request)).text, zh: (i) => key(commandText(i.request)).text },
    done: {
      en: (i) => p`${client(i.client, 'en')}: ${key(commandText(i.request))}`,
      zh: (i) => p`${client(i.client, 'zh')}：${key(commandText(i.request))}`,
    },
  },
  stall: {
    sign: 'M-2-4V4M2-4V4',
    mark: {
      en: (i) => `${i.client} ${i.stalled ? 'stalls' : 'goes on'}`,
      zh: (i) => `${i.client} ${i.stalled ? '卡住' : '继续'}`,
    },
    done: {
      en: (i) =>
        p`${client(i.client, 'en')} ${verb(i, i.stalled ? ['stall', 'stalls'] : ['go on', 'goes on'])}`,
      zh: (i) => p`${client(i.client, 'zh')}${i.stalled ? '卡住了' : '继续运行'}`,
    },
    told: {
      en: (i) =>
        i.stalled
          ? p`${b`${client(i.client, 'en', true)} ${verb(i, ['stall', 'stalls'])}:`} nothing is sent, renewed or heard, and the clock goes on.`
          : p`${b`${client(i.client, 'en', true)} ${verb(i, ['go on', 'goes on'])}`} as if no time had passed.`,
      zh: (i) =>
        i.stalled
          ? p`${b`${client(i.client, 'zh')}卡住了：`}不发送、不续约，也收不到回复，时间却照样在走。`
          : p`${b`${client(i.client, 'zh')}继续运行`}，好像什么也没发生过。`,
    },
  },
  interrupt: {
    sign: 'M-4-4L4 4M4-4L-4 4',
    mark: { en: (i) => `${i.client}: cancel`, zh: (i) => `${i.client}：取消` },
    done: {
      en: (i) => p`${client(i.client, 'en')}: cancel a request`,
      zh: (i) => p`${client(i.client, 'zh')}：取消请求`,
    },
    told: {
      en: (i) =>
        p`${b`${client(i.client, 'en', true)} ${i.client === READER ? 'stop' : 'stops'} waiting:`} the request is cancelled.`,
      zh: (i) => p`${b`${client(i.client, 'zh')}不等了`}：请求已取消。`,
    },
  },
  'restore-files': {
    sign: 'M-3-4H1L3-2V4H-3Z',
    mark: { en: (i) => `snapshot restore ${i.path}`, zh: (i) => `snapshot restore ${i.path}` },
    done: {
      en: (i) => p`${client(i.client, 'en')}: ${key(`snapshot restore ${i.path}`)}`,
      zh: (i) => p`${client(i.client, 'zh')}：${key(`snapshot restore ${i.path}`)}`,
    },
  },
  'write-db': {
    sign: 'M-3-4H1L3-2V4H-3ZM-1 1H1',
    mark: { en: (i) => `${VERBS[i.does]} ${i.path}`, zh: (i) => `${VERBS[i.does]} ${i.path}` },
    done: {
      en: (i) => p`${client(i.client, 'en')}: ${key(`${VERBS[i.does]} ${i.path}`)}`,
      zh: (i) => p`${client(i.client, 'zh')}：${key(`${VERBS[i.does]} ${i.path}`)}`,
    },
  },
} satisfies Partial<AllInputWords>
