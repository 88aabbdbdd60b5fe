/**
 * The password of a session. Each server computes it from the id, so a client can take its session to any of them.
 *
 * Source: `ZooKeeperServer.generatePasswd`, `java.util.Random`.
 */
import type { SessionId } from '../../znodes/tree/znode.ts';

/** Of what the leader does without a client. */
export const NO_SESSION = '0x0';

const SECRET = 0xb3415c00n;
const MULTIPLIER = 0x5deece66dn;

/**
 * @param session - 64 bits, as `0x` and hexadecimal digits.
 * @returns 16 bytes as hexadecimal digits.
 */
export function passwordOf(session: SessionId): string {
  let seed = BigInt.asUintN(48, BigInt(session) ^ SECRET ^ MULTIPLIER);
  let password = '';
  for (let word = 0; word < 4; word++) {
    seed = BigInt.asUintN(48, seed * MULTIPLIER + 11n);
    const bytes = Number(seed >> 16n);
    for (const shift of [0, 8, 16, 24]) password += ((bytes >>> shift) & 255).toString(16).padStart(2, '0');
  }
  return password;
}
