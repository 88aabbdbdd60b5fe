/** An ACL as zkCli reads and prints it. Source: `AclParser`, `ZKUtil.getPermString`. */
import { type Acl, permissions } from '../../../model/index.ts';

/** By letter, in the order of the output. */
const letters: Readonly<Record<string, number>> = {
  c: permissions.create,
  d: permissions.delete,
  r: permissions.read,
  w: permissions.write,
  a: permissions.admin,
};

export const aclLines = (acl: readonly Acl[]): readonly string[] =>
  acl.flatMap(({ scheme, id, perms }) => {
    const granted = Object.entries(letters).flatMap(([letter, bit]) => ((perms & bit) === 0 ? [] : [letter]));
    return [`'${scheme},'${id}`, `: ${granted.join('')}`];
  });

/**
 * Reads `world:anyone:cdrwa,digest:user:hash:r`.
 *
 * @param complain - Called with what is wrong with an entry. That entry, or that letter, is left out.
 */
export const readAcl = (text: string, complain: (line: string) => void): readonly Acl[] =>
  text.split(',').flatMap((entry) => {
    const first = entry.indexOf(':');
    const last = entry.lastIndexOf(':');
    if (first === last) {
      complain(`${entry} does not have the form scheme:id:perm`);
      return [];
    }
    let perms = 0;
    for (const letter of entry.slice(last + 1)) {
      const bit = letters[letter];
      if (bit === undefined) complain(`Unknown perm type: ${letter}`);
      else perms |= bit;
    }
    return [{ perms, scheme: entry.slice(0, first), id: entry.slice(first + 1, last) }];
  });
