import type { Explained } from '../../../model/protocol/view/signs.ts'
import { remember, remembered } from '../../session/store/stored.ts'

/** Signs whose meaning the reader has seen. What a class has met is known for this one tab: the lecturer's browser has seen it all before. */
export function metSigns(inHall: boolean): readonly string[] {
  return remembered('signs', inHall ? 'tab' : 'browser')?.split(' ') ?? []
}

/** For whoever has drawn its meaning: one that found no room is explained at a later stop. */
export function meetSign(sign: Explained, inHall: boolean): void {
  remember('signs', [...new Set([...metSigns(inHall), sign])].join(' '), inHall ? 'tab' : 'browser')
}
