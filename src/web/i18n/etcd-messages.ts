import { texts } from './en/etcd-messages.ts'
import { defineTexts } from './texts.ts'

/** The meanings of etcd's messages. They load with the search. */
export const etcdMessageTexts = defineTexts(texts, (lang) => import(`./${lang}/etcd-messages.ts`))
