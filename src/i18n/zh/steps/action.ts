import type { ActionCaptionFacts, RepairKind } from '../../../model/steps/captions.ts'
import { b, p, type StepCaptionTable } from '../../text-part.ts'

const REPAIRS: Readonly<Record<RepairKind, string>> = {
  network: '恢复网络',
  disks: '修好磁盘',
  clocks: '校准时钟',
  alarms: '解除告警',
  client: '让你的客户端继续运行',
}

export const actionStepCaptions: StepCaptionTable<ActionCaptionFacts> = {
  'wait-leader': () => p`${b`等选举结束再发送请求。`}成员变更需要领导者。`,
  'wait-connections': () => p`${b`稍后再发送请求。`}成员连接满 5 秒，etcd 才认为它健康。`,
  'wait-expiry': () => p`${b`快进到租约过期。`}没有客户端为它续约。`,
  repair: ({ members, others }) => {
    const revived = members.length === 0 ? [] : [`让 ${members.join('、')} 恢复运行`]
    return p`${b`先修复集群：`}${[...revived, ...others.map((kind) => REPAIRS[kind])].join('，')}。`
  },
}
