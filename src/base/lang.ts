/** A supported UI language. */
export type Lang = 'en' | 'zh'
