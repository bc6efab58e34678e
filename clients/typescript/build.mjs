// Compiles the package as ES modules and as CommonJS, into dist or into the folder that the argument names.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';

/** @type {(folder: string, type: string, ...options: string[]) => void} */
const compile = (folder, type, ...options) => {
  const words = ['node_modules/typescript/bin/tsc', '-p', 'tsconfig.build.json', '--outDir', folder, ...options];
  execFileSync(process.execPath, words, { stdio: 'inherit' });
  writeFileSync(`${folder}/package.json`, JSON.stringify({ type, sideEffects: false }));
};

const dist = process.argv[2] ?? 'dist';
compile(dist, 'module');
compile(`${dist}/cjs`, 'commonjs',
  '--module', 'commonjs', '--verbatimModuleSyntax', 'false', '--esModuleInterop', '--noCheck');
