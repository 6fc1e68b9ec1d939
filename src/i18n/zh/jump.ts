import type { TranslatedCatalog } from '../catalog.ts'
import type { jumpMenuTexts as en } from '../en/jump.ts'

export const jumpMenuTexts: TranslatedCatalog<typeof en> = {
  goOn: '播放到',
  'until leader': '选出领导者',
  'until committed': '请求都有结果',
  'until healthy': '大家都跟上',
  'previous election': '上一次选举',
  'next election': '下一次选举',
  'previous refusal': '上一次拒绝投票',
  'next refusal': '下一次拒绝投票',
  'previous commit': '上一次提交',
  'next commit': '下一次提交',
  'previous fault': '上一次故障',
  'next fault': '下一次故障',
  'previous violation': '上一次违反不变式',
  'next violation': '下一次违反不变式',
  election: '选举',
  refusal: '拒绝投票',
  commit: '提交',
  fault: '故障',
  violation: '违反不变式',
}
