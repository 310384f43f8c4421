// The service worker. It lets a page reload while its board is down. It caches only these files, and serves
// them only if the board does not.

const files = ['/', '/app.js', '/app.css', '/vigie.svg', '/inter.ttf'];
const timeoutMs = 4000;
/** The pages that came from the cache. Their other files must be of the same release. */
const cachedPages = new Set<string>();

/** TypeScript cannot load a worker's types together with the DOM's. */
interface WorkerEvent extends Event {
  request: Request;
  clientId: string;
  resultingClientId: string;
  respondWith(response: Promise<Response>): void;
  waitUntil(work: Promise<unknown>): void;
}

/** It replaces all files or none. */
const refresh = async () => (await caches.open('pages')).addAll(files);

async function respond(event: WorkerEvent, path: string) {
  const cached = await caches.match(path, {ignoreVary: true}).catch(() => undefined);
  if (cached && path !== '/' && cachedPages.has(event.clientId)) return cached;
  const fetched = fetch(event.request);
  if (path === '/') event.waitUntil(fetched.then(refresh).catch(() => {}));
  if (!cached) return fetched;
  const silence = new Promise<void>((resolve) => path === '/' && setTimeout(resolve, timeoutMs));
  const answer = await Promise.race([fetched.catch(() => {}), silence]);
  if (answer && answer.status < 500) return answer;
  if (path === '/') cachedPages.add(event.resultingClientId);
  return cached;
}

addEventListener('install', (event) => (event as WorkerEvent).waitUntil(refresh()));
addEventListener('fetch', (untyped) => {
  const event = untyped as WorkerEvent;
  const path = files.find((one) => location.origin + one === event.request.url.split('#')[0]);
  if (path) event.respondWith(respond(event, path));
});

export {};
