import type { InputHTMLAttributes, JSX } from 'preact';

type TextFieldProps = InputHTMLAttributes & {
  readonly label: string;
  readonly set: (value: string) => void;
};

/** Its children follow the input. */
export const TextField = ({ label, set, children, ...attributes }: TextFieldProps): JSX.Element => (
  <label class="field">
    <span>{label}</span>{' '}
    <input
      maxLength={200}
      autocomplete="off"
      spellcheck={false}
      {...attributes}
      onInput={({ currentTarget }) => set(currentTarget.value)}
    />
    {children}
  </label>
);
