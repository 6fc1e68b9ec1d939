import type { texts as english } from '../en/labels.ts'

export const texts: typeof english = {
  requests: '请求',
}
