import {
  allReleases,
  MINOR_VERSIONS,
  minorVersionOf,
  type EtcdRelease,
} from '../../../model/releases/release-name.ts'
import controls from '../kit/controls.module.css'

/** Dropdown of all etcd patch releases, newest first. */
export function ReleaseSelect({
  value,
  onChoose,
  ...named
}: {
  readonly value: EtcdRelease
  readonly onChoose: (release: EtcdRelease) => void
  readonly id?: string
  readonly 'aria-label'?: string
}) {
  const all = allReleases().toReversed()
  return (
    <select
      {...named}
      className={controls.select}
      value={value}
      onChange={(event) => onChoose(event.target.value as EtcdRelease)}
    >
      {MINOR_VERSIONS.toReversed().map((minor) => (
        <optgroup key={minor} label={minor}>
          {all
            .filter((one) => minorVersionOf(one) === minor)
            .map((one) => (
              <option key={one} value={one}>
                {one}
              </option>
            ))}
        </optgroup>
      ))}
    </select>
  )
}
