// Gives each request the type of its reply, from the API's description. A path that is no route does not compile.

import type {Routes} from './api_types';

export type Method = keyof Routes;

/** Only a demonstration's board has this route, so the API's description lacks it. */
type Demonstration = {demonstration: {failing: string}};
type Replies = Routes & {GET: Demonstration; POST: Demonstration};

/** Without its query, or the reason that withReason() adds. */
type Bare<P> = P extends `${infer Head}?${string}` ? Head : P extends `${infer Head}#${string}` ? Head : P;

/** A path's parameter is always its second segment. */
type RouteOf<M extends Method, P> = P extends keyof Replies[M]
  ? P
  : P extends `${infer First}/${string}/${infer Last}`
    ? `${First}/{name}/${Last}`
    : P extends `${infer First}/${string}`
      ? `${First}/{name}`
      : P;

/** `P`, if it is a route of this method. It must be a literal or a template, such as `exams/${number}`. */
export type Path<M extends Method, P> = RouteOf<M, Bare<P>> extends keyof Replies[M] ? P : never;

export type Reply<M extends Method, P> = Replies[M][RouteOf<M, Bare<P>> & keyof Replies[M]];

type NameOf<P> = P extends `commands/${infer Name}` ? Name : never;
export type CommandName = NameOf<keyof Routes['POST']>;
