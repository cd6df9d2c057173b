/** The place and scale of a picture in the viewer. All lengths are pixels of the page. */

import type { Size } from './pictures.js';

/** The greatest scale, at which a pixel of the picture is that many of the page. */
const SCALE_MAX = 4;
/** Ratio of height to width from which a picture is read from top to bottom. */
const TALL = 3;

export interface Point {
  x: number;
  y: number;
}

/** The scale of the picture, and its top left corner on the stage. */
export interface View extends Point {
  scale: number;
}

export class Zoom {
  readonly #picture: Size;
  readonly #stage: Size;

  constructor(picture: Size, stage: Size) {
    this.#picture = picture;
    this.#stage = stage;
  }

  /** The view with all of the picture. */
  get whole(): View {
    return this.within({ x: 0, y: 0, scale: 0 });
  }

  /** The view with which the picture opens. A long screenshot begins at its top, as wide as possible. */
  get first(): View {
    const { width, height } = this.#picture;
    return height >= TALL * width ? this.within({ x: 0, y: 0, scale: this.#widthScale }) : this.whole;
  }

  get middle(): Point {
    return { x: this.#stage.width / 2, y: this.#stage.height / 2 };
  }

  isWhole({ scale }: View): boolean {
    return scale <= this.whole.scale;
  }

  /** Returns `true` if the picture cannot be moved sideways, so that a swipe leads to its neighbour. */
  isNarrow({ scale }: View): boolean {
    return scale * this.#picture.width <= this.#stage.width + 1;
  }

  /** Returns the view at another scale. The point `at` of the stage keeps its part of the picture. */
  scaled(view: View, factor: number, at: Point): View {
    const { scale } = this.within({ ...view, scale: view.scale * factor });
    const ratio = scale / view.scale;
    return this.within({ scale, x: at.x - (at.x - view.x) * ratio, y: at.y - (at.y - view.y) * ratio });
  }

  /** Returns the whole picture, or from there a view at which its text can be read. */
  toggled(view: View, at: Point): View {
    return this.isWhole(view) ? this.scaled(view, Math.max(2.5, this.#widthScale / view.scale), at) : this.whole;
  }

  moved(view: View, { x, y }: Point): View {
    return this.within({ ...view, x: view.x + x, y: view.y + y });
  }

  /** Returns the nearest view that is allowed: the picture is centred where it is smaller than the stage, and covers it otherwise. */
  within({ x, y, scale: wanted }: View): View {
    const { width, height } = this.#picture;
    const scale = Math.min(SCALE_MAX, Math.max(wanted, Math.min(this.#widthScale, this.#stage.height / height)));
    const place = (start: number, room: number): number => (room >= 0 ? room / 2 : Math.min(0, Math.max(room, start)));
    return { scale, x: place(x, this.#stage.width - scale * width), y: place(y, this.#stage.height - scale * height) };
  }

  get #widthScale(): number {
    return Math.min(1, this.#stage.width / this.#picture.width);
  }
}
