declare const brand: unique symbol;

/** A string (or number) that was parsed once, so that it can't be confused with other strings. */
export type Brand<T, Name extends string> = T & { readonly [brand]: Name };
