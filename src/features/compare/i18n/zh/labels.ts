import type { texts as english } from '../en/labels.ts'

export const texts: typeof english = {
  title: '对比',
  playAgain: '换个条件再来一遍',
  ruleOn: '和规则都在的那次对比',
}
