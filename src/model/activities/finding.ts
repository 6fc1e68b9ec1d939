import type { Milestone } from './activity.ts'

/** What a part of the recognizer makes of an event. By default, it begins an activity, and follows from the latest input. */
export type Finding = Pick<Milestone, 'name'> & Partial<Omit<Milestone, 'event'>>
