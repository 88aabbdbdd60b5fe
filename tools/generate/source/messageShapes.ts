/** Derives shapes from the parameter types of the messages that a file of results can hold. */
import { fileURLToPath } from 'node:url';
import ts from 'typescript';

/** The messages of accounts, and the reasons why a run cannot recover. */
const STORED =
  /^(?:account|expect|found|fuzz|live|property|unjudged)\.|^zooCfg\.(?:otherPort|addressOfReader|addressTwice)$/;

const file = fileURLToPath(new URL('../../../api/sentences.ts', import.meta.url));
const program = ts.createProgram([file], { strict: true, module: ts.ModuleKind.NodeNext, types: [] });
const checker = program.getTypeChecker();

function shapeOf(type: ts.Type): string {
  const members = (type.isUnion() ? type.types : [type]).filter(
    ({ flags }) => !(flags & ts.TypeFlags.Undefined),
  );
  const words = members.flatMap((one) => (one.isStringLiteral() ? `'${one.value}'` : [])).toSorted();
  const others = members.filter((one) => !one.isStringLiteral()).map(memberOf);
  const all = [...new Set(others.toSorted()), ...(words.length === 0 ? [] : [`word(${words.join(', ')})`])];
  // `either` chooses by the type of a value, so it cannot choose between two objects.
  if (members.filter(({ flags }) => flags & ts.TypeFlags.StructuredType).length > 1)
    throw new Error(`no shape for ${checker.typeToString(type)}`);
  return all.length === 1 ? all.join() : `either(${all.join(', ')})`;
}

function memberOf(type: ts.Type): string {
  if (type.flags & ts.TypeFlags.StringLike) return 'text';
  if (type.flags & ts.TypeFlags.NumberLike) return 'number()';
  if (type.flags & ts.TypeFlags.BooleanLike) return 'boolean';
  if (type.flags & ts.TypeFlags.Null) return 'nothing';
  const item = type.getNumberIndexType();
  if (item !== undefined) return `listOf(${shapeOf(item)})`;
  const [required, optional] = [0, ts.SymbolFlags.Optional].map((flag) =>
    type
      .getProperties()
      .filter(({ flags }) => (flags & ts.SymbolFlags.Optional) === flag)
      .map((field) => `${field.name}: ${shapeOf(checker.getTypeOfSymbol(field))}`)
      .toSorted()
      .join(', '),
  );
  return `object({ ${required} }${optional && `, { ${optional} }`})`;
}

const [english] =
  program.getSourceFile(file)?.statements.find(ts.isVariableStatement)?.declarationList.declarations ?? [];
if (english === undefined) throw new Error(`${file} declares no sentences`);
const rows = checker
  .getTypeAtLocation(english)
  .getProperties()
  .flatMap((sentence) => {
    const params = checker.getTypeOfSymbol(sentence).getCallSignatures()[0]?.parameters[0];
    return params && STORED.test(sentence.name)
      ? `  '${sentence.name}': ${shapeOf(checker.getTypeOfSymbol(params))},`
      : [];
  });

export const messageShapesSource = `// Written by \`npm run docs\` from the types of the sentences (tools/generate/source/messageShapes.ts).
import { either, nothing, type Shape } from '../../../scenarios/story/shape/shape.ts';
import { boolean, listOf, number, object, text, word } from '../../../scenarios/story/shape/typed.ts';

// biome-ignore format: one line for each message
export const messageShapes: Readonly<Record<string, Shape>> = {
${rows.toSorted().join('\n')}
};
`;
