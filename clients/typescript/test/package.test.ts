import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { startNode } from '../src/node/testing.js';

test('no modules import each other, not even for types', () => {
  const done = new Set<string>();
  const visit = (file: string, path: string[]) => {
    assert.ok(!path.includes(file), [...path, file].join(' -> '));
    if (done.has(file)) return;
    done.add(file);
    for (const [, name = ''] of readFileSync(file, 'utf8').matchAll(/'(\.[^']*)\.js'/g)) {
      visit(join(file, '..', `${name}.ts`), [...path, file]);
    }
  };
  for (const file of readdirSync('src', { recursive: true, encoding: 'utf8' })) {
    if (file.endsWith('.ts')) visit(join('src', file), []);
  }
});

test('a git URL gives the same package', () => {
  const [own, root] = ['package.json', '../../package.json'].map((file) =>
    Object.entries(JSON.parse(readFileSync(file, 'utf8')) as object)
      .filter(([name]) => !['description', 'type', 'private', 'scripts', 'devDependencies'].includes(name)));
  assert.deepEqual(root, own);
});

test('startNode says how to name the command', async () => {
  process.env.SYNOD_COMMAND = './no such command';
  await assert.rejects(startNode(), /no command .\/no such command.*SYNOD_COMMAND/);
});
