import type { JSX } from 'preact';

interface SelectProps<Value> {
  readonly id?: string;
  readonly 'aria-label'?: string;
  readonly value: string | number | undefined;
  readonly among: readonly Value[];
  readonly textOf?: (value: Value) => string;
  readonly set: (value: Value) => void;
}

export function Select<Value extends string | number>(props: SelectProps<Value>): JSX.Element {
  const { among, textOf = String, set, ...attributes } = props;
  const choose = (chosen: Value | undefined): void => {
    if (chosen !== undefined) set(chosen);
  };
  return (
    <select {...attributes} onChange={({ currentTarget }) => choose(among[currentTarget.selectedIndex])}>
      {among.map((one) => (
        <option value={one} key={one}>
          {textOf(one)}
        </option>
      ))}
    </select>
  );
}

export const SelectField = <Value extends string | number>({
  label,
  ...select
}: SelectProps<Value> & { readonly label: string }): JSX.Element => (
  <label class="field">
    <span>{label}</span> <Select {...select} />
  </label>
);
