import { pluralize } from './phrases.ts'

/** Texts for the bug catalog, which shows the etcd releases affected by each bug. */
export const bugCatalogTexts = {
  title: 'Which of etcd’s bugs do you run?',
  yourEtcd: 'Your etcd',
  empty: (p: { of: number }) =>
    `Type your release to see which of these ${p.of} it has. “etcd --version” prints it.`,
  partial: 'A release has three numbers, like 3.5.17.',
  unknown: (p: { newest: readonly string[] }) =>
    `This page knows the releases from 3.4.0 up to ${p.newest.join(', ')}, and no others.`,
  has: (p: { n: number; of: number; release: string }) =>
    p.n === 0 ? `${p.release} has none of these ${p.of}.` : `${p.release} has ${p.n} of these ${p.of}.`,
  upgradeTo: 'An upgrade to',
  mends: (p: { n: number; of: number }) =>
    p.n === p.of
      ? `mends ${pluralize(p.of, 'it', 'them all')}.`
      : p.n === 0
        ? `does not mend ${pluralize(p.of, 'it', 'any of them')}.`
        : `mends ${p.n} of them, and ${pluralize(p.of - p.n, '1 stays', `${p.of - p.n} stay`)}.`,
  byWayOf: (p: { minors: readonly string[] }) => `Go by way of ${p.minors.join(' and ')}.`,
  hit: 'Have I been hit?',

  yours: 'yours',
  upTo: (p: { patch: number }) => `to .${p.patch}`,
  open: 'still open',
  inReleases: (p: { releases: string }) => `Releases that have it: ${p.releases}`,
  inReleasesOrPart: (p: { releases: string }) => `Releases that have it, or a part of it: ${p.releases}`,
  mended: (p: { release: string }) => `You have it until ${p.release} mends it`,
  stays: (p: { target: string; release: string | null }) =>
    `${p.target} still has it${p.release === null ? '' : `, only ${p.release} mends it`}`,
  notYours: (p: { release: string }) => `Not in ${p.release}`,
  hatched: 'A hatched bar: in these releases only a part of the bug is left.',
  whatNow: 'What can I do?',
  play: 'Play',
  issue: (p: { issue: number }) => `etcd’s issue ${p.issue}, on GitHub`,
} as const
