import type { texts as english } from '../en/labels.ts'

export const texts: typeof english = {
  title: '检查',
  command: '检查你的数据',
  realFiles: '手上有真实的数据目录或备份？',
  inspectThem: '拿来检查',
}
