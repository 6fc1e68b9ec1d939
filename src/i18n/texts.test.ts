import { expect, onTestFinished, test } from 'vitest'

import { defineTexts, withTranslations } from './texts.ts'

test('a translation that fails to load does not block its chunk, and is tried again', async () => {
  let isOnline = false
  onTestFinished(() => void (isOnline = true))
  const texts = defineTexts('hello', () =>
    isOnline ? Promise.resolve({ texts: '你好' }) : Promise.reject(new Error('offline')),
  )
  expect(await withTranslations(Promise.resolve('chunk'))).toBe('chunk')
  expect(texts('zh')).toBe('hello')
  isOnline = true
  await withTranslations(Promise.resolve())
  expect([texts('en'), texts('zh')]).toEqual(['hello', '你好'])
})
