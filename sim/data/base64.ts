/** Node and browsers have it, but the types of the language lack it. */
declare function btoa(bytes: string): string;

/** @param bytes - One character for each byte. */
export const base64 = (bytes: string): string => btoa(bytes);
