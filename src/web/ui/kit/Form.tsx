import type { ComponentProps } from 'react'

/**
 * A form that also works in a frame whose sandbox lacks `allow-forms`, where browsers fire no `submit` event. It reacts
 * to a click on its submit button, which Enter in a field also causes. The browser does not validate the fields.
 */
export function Form({
  onSubmit,
  ...props
}: Omit<ComponentProps<'form'>, 'onSubmit' | 'onClick'> & { readonly onSubmit: () => void }) {
  return (
    <form
      {...props}
      onClick={(event) => {
        if ((event.target as Element).closest('[type=submit]') === null) return
        event.preventDefault()
        onSubmit()
      }}
      onSubmit={(event) => {
        event.preventDefault()
        onSubmit()
      }}
    />
  )
}
