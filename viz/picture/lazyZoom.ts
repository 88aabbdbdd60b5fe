/** Zoom whose code is loaded when the pointer or a finger enters the picture, or a zoom button is pressed. */
import type { Zoom } from './zoom.ts';

export function lazyZoom(svg: SVGSVGElement, content: SVGGElement): Zoom {
  let loaded: Promise<Zoom> | null = null;
  let zoom: Zoom | null = null;
  const load = (): Promise<Zoom> => {
    loaded ??= import('./zoom.ts').then(({ zoomIn }) => {
      zoom = zoomIn(svg, content);
      return zoom;
    });
    return loaded;
  };
  for (const event of ['pointerenter', 'touchstart'])
    svg.addEventListener(event, () => void load(), { once: true, passive: true });
  return {
    larger: (towards) => void load().then((ready) => ready.larger(towards)),
    smaller: () => void load().then((ready) => ready.smaller()),
    fit: () => void load().then((ready) => ready.fit()),
    // Without zoom the whole picture is visible.
    show: (point) => zoom?.show(point),
  };
}
