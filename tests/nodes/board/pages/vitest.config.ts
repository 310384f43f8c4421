// A test imports a module by its path below nodes/board/pages, as 'pages/common/address'.

import {join} from 'node:path';

import {defineConfig} from 'vitest/config';

process.env.TZ = 'Europe/Paris';
const top = join(import.meta.dirname, '../../../..');

export default defineConfig({
  cacheDir: join(top, 'node_modules/.vitest'),
  resolve: {alias: {pages: join(top, 'nodes/board/pages')}},
  test: {include: ['**/*_test.ts'], pool: 'threads', testTimeout: 60_000, hookTimeout: 60_000},
});
