import type { JSX } from 'preact';

export const Head = ({ headings }: { readonly headings: readonly string[] }): JSX.Element => (
  <thead>
    <tr>
      {headings.map((heading) => (
        <th scope="col" key={heading}>
          {heading}
        </th>
      ))}
    </tr>
  </thead>
);
