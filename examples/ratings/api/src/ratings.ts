/** Types of the public API. IDs are 24 lowercase hexadecimal digits, like the original's object IDs, so that both databases support them. */
export interface Item {
  readonly id: string;
  readonly uid?: number;
  readonly name: string;
  /** Path of a picture, for example `/static/img/fruits/banana.svg`. */
  readonly img: string;
}

export interface Page {
  readonly title: string;
  readonly headerImage: string;
  readonly subtitle: string;
}

/** A themed set of pages of the ratings application ("FR": fruit smoothies). Not a site of the fleet. */
export interface ThemedSite {
  readonly id: string;
  readonly name: string;
  readonly shortCode: string;
  readonly pages: Readonly<Record<"Home" | "Rating" | "Leaderboard", Page>>;
}

/** A rating to store. Its ID makes retries idempotent: the same ID is stored only once. */
export interface Rating {
  readonly id: string;
  readonly itemId: string;
  /** Number of stars, from 0 to 5. */
  readonly rating: number;
  /** Personal data: stored if the client sends it, but never logged or used in metrics. */
  readonly raterIp: string | null;
  readonly ratedAt: Date;
}

/** Sum of all ratings of an item. */
export interface Tally {
  readonly name: string;
  readonly img: string;
  /** Sum of the ratings. */
  readonly stars: number;
  readonly votes: number;
}

/** A row of the leaderboard in the API. */
export interface RatedItem extends Tally {
  readonly average: number;
  /** The average, rounded to half a star. */
  readonly halfstar: number;
}

/** Sorts by stars, with unrated items at the end. */
export function leaderboard(tallies: readonly Tally[]): RatedItem[] {
  return tallies
    .map(({ name, img, stars, votes }) => {
      const average = votes === 0 ? 0 : stars / votes;
      return { name, img, stars, votes, average, halfstar: Math.round(average * 2) / 2 };
    })
    .sort((a, b) => b.stars - a.stars || b.average - a.average || a.name.localeCompare(b.name, "en"));
}
