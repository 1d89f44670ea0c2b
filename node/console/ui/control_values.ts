// Reads and restores what the user has entered into named controls.

type Values = Record<string, string|boolean>;

/// A passphrase must never be stored, and a script cannot choose a file.
const restorable = ':is(input,select,textarea)[name]:not([type=password],[type=file],[type=hidden])';

const isChoice = ({type}: HTMLInputElement) => type === 'checkbox' || type === 'radio';
/// Several checkboxes can have the same name.
const keyOf = ({type, name, value}: HTMLInputElement) => type === 'checkbox' ? `${name}=${value}` : name;

function valuesOf(controls: HTMLInputElement[]): Values {
  const given = controls.filter(({type, checked}) => type !== 'radio' || checked);
  return Object.fromEntries(given.map((one) => [keyOf(one), one.type === 'checkbox' ? one.checked : one.value]));
}

function fill(control: HTMLInputElement, value: unknown): void {
  if (control.type === 'radio' && control.value !== value) return;
  if (isChoice(control))
    control.checked = value !== false;
  else
    control.value = String(value);
  if (value !== '') control.closest('details')?.setAttribute('open', '');
  for (const entering of ['input', 'change']) control.dispatchEvent(new Event(entering, {bubbles: true}));
}

/// Follows the controls that are within `areas` now. typed() returns only the values that have changed since, so that
/// restoring them does not bring back an outdated initial value.
export function controlValues(...areas: HTMLElement[]):
    {typed(): Values, restore(typed: Record<string, unknown>): void} {
  const controls = areas.flatMap((area) => [...area.querySelectorAll<HTMLInputElement>(restorable)]);
  const initial = valuesOf(controls);
  return {
    typed: () =>
        Object.fromEntries(Object.entries(valuesOf(controls)).filter(([key, value]) => value !== initial[key])),
    restore: (typed) => controls.filter((one) => keyOf(one) in typed).forEach((one) => fill(one, typed[keyOf(one)]))
  };
}
