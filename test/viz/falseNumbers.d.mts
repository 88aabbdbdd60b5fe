export function falseNumbers(played: object): { compared: number; wrong: string[] };
