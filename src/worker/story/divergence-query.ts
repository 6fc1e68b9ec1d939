import { ok } from '../../base/result.ts'
import { findRunDivergence } from '../../sim/compare/find-divergence.ts'
import type { QueryHandler } from '../query-handler.ts'

export const handleFindDivergence: QueryHandler<'find-divergence'> = ({ a, b, until }) =>
  ok(findRunDivergence(a, b, until))
