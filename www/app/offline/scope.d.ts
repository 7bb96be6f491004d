// What the service worker uses of its global scope. TypeScript cannot load its worker types together with those of a page.

interface ExtendableEvent {
  waitUntil(work: Promise<unknown>): void;
}

interface Client {
  id: string;
  postMessage(message: unknown): void;
}

export interface FetchEvent extends ExtendableEvent {
  request: Request;
  clientId: string;
  respondWith(response: Promise<Response>): void;
}

interface Events {
  install: ExtendableEvent;
  activate: ExtendableEvent;
  message: ExtendableEvent & MessageEvent<unknown>;
  fetch: FetchEvent;
}

export interface WorkerScope {
  registration: ServiceWorkerRegistration;
  clients: { claim(): Promise<void>; matchAll(options: ClientQueryOptions): Promise<Client[]> };
  skipWaiting(): Promise<void>;
  addEventListener<Name extends keyof Events>(name: Name, listener: (event: Events[Name]) => void): void;
}
