/** Reads TypeScript sources with the bundler's parser, for the tests that look for names in them. */

import { type ESTree, type ParseResult, parseSync, Visitor } from 'rolldown/utils';

function parsed(path: string, text: string): ParseResult {
  const result = parseSync(path, text, { sourceType: 'module' });
  if (result.errors.length > 0) throw new Error(`${path}: ${result.errors[0]!.message}`);
  return result;
}

/** The same text and positions, with spaces for comments, strings and regular expressions. */
export function blankNonCode(path: string, text: string): string {
  const { program, comments } = parsed(path, text);
  const spans: ESTree.Span[] = [...comments];
  const add = (node: ESTree.Span) => void spans.push(node);
  new Visitor({ Literal: add, TemplateElement: add }).visit(program);
  const code = text.split('');
  for (const { start, end } of spans)
    for (let at = start; at < end; at++) if (code[at] !== '\n') code[at] = ' ';
  return code.join('');
}

/** 1-based line of a position. */
export function lineOf(text: string, position: number): number {
  return text.slice(0, position).split('\n').length;
}

interface Import {
  /** Null if the name is computed. */
  readonly specifier: string | null;
  readonly line: number;
}

/** Every import, export from, dynamic import, import type and require of a source. */
export function importsOf(path: string, text: string): Import[] {
  const result = parsed(path, text);
  const { staticImports, staticExports } = result.module;
  const entries = [...staticImports, ...staticExports.flatMap(({ entries }) => entries)];
  const names = new Map<number, string | null>();
  for (const { moduleRequest } of entries)
    if (moduleRequest) names.set(moduleRequest.start, moduleRequest.value);
  const add = (name: ESTree.Argument) =>
    names.set(name.start, name.type === 'Literal' ? String(name.value) : null);
  // Building the tree takes far longer than parsing, and few files need it.
  if (/\b(?:import|require)\s*\(/.test(text))
    new Visitor({
      ImportExpression: ({ source }) => add(source),
      TSImportType: ({ source }) => add(source),
      CallExpression({ callee, arguments: [name] }) {
        if (callee.type === 'Identifier' && callee.name === 'require' && name) add(name);
      },
    }).visit(result.program);
  return [...names].map(([start, specifier]) => ({ specifier, line: lineOf(text, start) }));
}
