// Loads the console's TypeScript modules into a test.
import {execFileSync} from 'node:child_process';
import {readFileSync} from 'node:fs';

const generatedFolder = process.env.CONSOLE_GENERATED ?? './build/release/console/generated';
/// The option that lets esbuild find the modules that the build generated.
export const generatedAlias = `--alias:generated=${generatedFolder}`;

/// Returns the English texts of concerns by their keys.
export const readConcernTexts = () => JSON.parse(readFileSync(`${generatedFolder}/concerns.json`, 'utf8'));

/// Bundles the modules at `paths` below node/console, such as "formats/csv", and returns all their exports. `appended`
/// is code that runs at the end of the bundle, where it can reach the modules' private names.
export function importConsole(paths, appended = '') {
  const input = paths.map((path) => `export * from './node/console/${path}';`).join('\n');
  const bundle = execFileSync(
      'esbuild', ['--bundle', generatedAlias, '--format=esm', '--target=es2021', '--log-level=warning'], {input});
  const source = `${bundle}${appended}\n//# sourceURL=console-bundle.mjs`;
  return import(`data:text/javascript;base64,${Buffer.from(source).toString('base64')}`);
}

/// Code for importConsole() that checks each distinct signature once. It is for tests that verify thousands of variants
/// of a file, most of which have the same signatures.
export const rememberSignatures = `
  const checkSignature = verifySignature;
  const signatureResults = new Map();
  verifySignature = (...parts) => {
    const id = parts.map((part) => Buffer.from(part).toString('hex')).join();
    if (!signatureResults.has(id)) signatureResults.set(id, checkSignature(...parts));
    return signatureResults.get(id);
  };`;
