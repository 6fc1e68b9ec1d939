import { expect, onTestFinished, test } from 'vitest'

import * as featureTexts from '../features/texts.ts'
import {
  getLanguagePack,
  installFeatureTexts,
  loadAllLanguages,
  loadFirstLanguage,
  loadLazyTexts,
  type TextImporter,
} from './translator.ts'

/** Adds a lazy module to every language until the test ends. */
function addLazyTexts(importer: TextImporter): void {
  installFeatureTexts({ ...featureTexts, lazy: [...featureTexts.lazy, importer] })
  onTestFinished(() => {
    installFeatureTexts(featureTexts)
    return loadAllLanguages()
  })
}

test('texts that fail to load leave the language as it was, and are tried again', async () => {
  let isOnline = false
  addLazyTexts((lang) =>
    isOnline ? Promise.resolve({ texts: { hello: lang } }) : Promise.reject(new Error('offline')),
  )
  const before = getLanguagePack('zh')
  await expect(loadLazyTexts()).rejects.toThrow('offline')
  expect(getLanguagePack('zh')).toBe(before)
  isOnline = true
  await loadLazyTexts()
  expect(getLanguagePack('en')).toHaveProperty('hello', 'en')
  expect(getLanguagePack('zh')).toHaveProperty('hello', 'zh')
})

test('the default language loads if the first one fails to', async () => {
  addLazyTexts((lang) =>
    lang === 'en' ? Promise.resolve({ texts: { hello: lang } }) : Promise.reject(new Error('offline')),
  )
  await loadFirstLanguage('zh')
  expect(getLanguagePack('en')).toHaveProperty('hello', 'en')
})

test('all languages have the same catalogs', () => {
  expect(Object.keys(getLanguagePack('zh')).sort()).toEqual(Object.keys(getLanguagePack('en')).sort())
})
