// Builds the pages (`compile`), or serves them with hot reload beside a running demonstration (`npm run dev`).

import {existsSync, globSync, readFileSync} from 'node:fs';
import {homedir} from 'node:os';
import {join} from 'node:path';

import react from '@vitejs/plugin-react';
import {defineConfig, type Plugin} from 'vite';

const fontFolder = '/usr/share/fonts/truetype/inter-vf';
/** Debian 13 and 12 name it differently. */
const font = ['InterVariable.ttf', 'Inter-roman.var.ttf']
  .map((name) => join(fontFolder, name))
  .find(existsSync);
if (!font) throw new Error(`Inter is not in ${fontFolder}: run ops/setup --run`);

/** The login link of VIGIE_ROLE in the demonstration that `ops/run` has left running, in VIGIE_DEMO with --keep. */
function loginLink() {
  const {VIGIE_ROLE: role = 'reader', VIGIE_DEMO, XDG_STATE_HOME} = process.env;
  const folder = VIGIE_DEMO || join(XDG_STATE_HOME || join(homedir(), '.local/state'), 'vigie/demo');
  const [file] = globSync('pages/start-*.json', {cwd: folder});
  const links: Record<string, string> = file
    ? JSON.parse(readFileSync(join(folder, file), 'utf8')).links
    : {};
  if (links[role]) return new URL(links[role]);
  const roles = Object.keys(links).join(', ');
  throw new Error(
    roles ? `VIGIE_ROLE must be one of ${roles}` : `No demonstration is ready in ${folder}: run ops/run`,
  );
}

/** The proxy leaves the header Host alone, because a board compares it with the page's origin. */
function demonstration(): Plugin {
  let link: URL;
  return {
    name: 'demonstration',
    apply: 'serve',
    config() {
      link = loginLink();
      const proxy = {'^/(api/|enter/|readyz)': {target: link.origin, ws: true}};
      return {server: {host: '127.0.0.1', proxy, fs: {allow: ['.', '../../../node_modules', fontFolder]}}};
    },
    configureServer(server) {
      server.printUrls = () => {
        const login = new URL(link.pathname + link.hash, server.resolvedUrls?.local[0]);
        server.config.logger.info(`  Log in at ${login.href}`);
      };
    },
  };
}

export default defineConfig({
  base: './',
  plugins: [react(), demonstration()],
  resolve: {alias: {'inter.ttf': font}},
  build: {
    // Hospitals' browsers can be years old. These are the first that have :has() and @container.
    target: 'es2021',
    cssTarget: ['chrome105', 'firefox121'],
    // DIR may hold other files, such as the demonstration's.
    emptyOutDir: false,
    assetsInlineLimit: 0,
    cssCodeSplit: false,
    modulePreload: false,
    reportCompressedSize: false,
    // `ops/check screens` limits the size.
    chunkSizeWarningLimit: Infinity,
    // ops/package adds it to the packages' copyright file.
    license: {fileName: 'licenses.md'},
    // shell/worker.ts and ops/cmake/VigiePages.cmake name these files.
    rolldownOptions: {
      input: {app: 'index.html', worker: 'shell/worker.ts'},
      output: {
        entryFileNames: '[name].js',
        assetFileNames: ({names: [name]}) =>
          name.endsWith('.css') ? 'app.css' : name.endsWith('.ttf') ? 'inter.ttf' : name,
        comments: {legal: true},
      },
    },
  },
});
