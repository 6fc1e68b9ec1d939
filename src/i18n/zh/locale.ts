import type { LocaleConventions } from '../locale.ts'

export const locale: LocaleConventions = {
  intl: 'zh-CN',
  listSeparator: '、',
  comma: '，',
  semicolon: '；',
  period: '。',
  space: '',
  // 票 also means "ticket". The lookbehind excludes 张票 and 门票, which are not votes.
  termBoundaries: ['(?<![张门])', ''],
}
