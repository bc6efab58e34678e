// The part of the public API that is the same in Node and in browsers.
export type { Aggregate, AggregateOptions, Decision } from './aggregate.js';
export { labeled } from './append.js';
export type { AppendOptions, Condition, Labeled, Labels, Values } from './append.js';
export { bytes, json, text } from './codec.js';
export type { Codec } from './codec.js';
export type { Command, CommandOptions } from './command.js';
export type { ConsumeOptions, Consumer, ConsumerOptions } from './consumer.js';
export type { Result, Step } from './consumer-run.js';
export type { Start } from './cursor.js';
export { occurredAt } from './entry.js';
export type { Entry } from './entry.js';
export type { AwaitErasureOptions, Erasure, ErasureOptions, NewErasure } from './erasure.js';
export {
  AuthError, ConflictError, DecodeError, InvalidRequestError, LogGoneError, NotSubmittedError, OtherLogError,
  RepeatedCommandError, SynodError, UnavailableError, UnknownOutcomeError,
} from './errors.js';
export type { Conflict } from './errors.js';
export type { AggregateEvent } from './fold.js';
export type { Follower, FollowOptions } from './follower.js';
export type { History } from './history.js';
export type { ConnectOptions, Log } from './log.js';
export { Position } from './position.js';
export type { Decide, ReadOptions, Stream, UpdateOptions } from './stream.js';
export type { ListOptions, StreamPage, StreamSummary } from './stream-list.js';
export type { TokenSupplier } from './tokens.js';
