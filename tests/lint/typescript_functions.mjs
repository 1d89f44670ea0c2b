// Prints the functions of the named TypeScript files for long_functions.py, as JSON rows of [path, line, body's lines].
import {readFileSync} from 'node:fs';
import {createRequire} from 'node:module';

// Only Debian's own build of Node.js would find Debian's package by its name.
const typescript = createRequire(import.meta.url)('/usr/share/nodejs/typescript');

const functions = [];
for (const path of process.argv.slice(2)) {
  const file = typescript.createSourceFile(path, readFileSync(path, 'utf8'), typescript.ScriptTarget.Latest);
  const lineAt = position => file.getLineAndCharacterOfPosition(position).line + 1;
  const visit = node => {
    if (typescript.isFunctionLike(node) && node.body) {
      const linesBetweenBraces = lineAt(node.body.end) - lineAt(node.body.getStart(file)) - 1;
      functions.push([path, lineAt(node.getStart(file)), linesBetweenBraces]);
    }
    typescript.forEachChild(node, visit);
  };
  visit(file);
}
console.log(JSON.stringify(functions));
