/** The hatching of a stopped server, so that colour is not the only difference. */
import type { BaseType, Selection } from 'd3';

export function paintTextures(defs: Selection<SVGDefsElement, unknown, BaseType, unknown>): void {
  defs
    .append('pattern')
    .attr('id', 'zab-down')
    .attr('patternUnits', 'userSpaceOnUse')
    .attr('width', 9)
    .attr('height', 9)
    .append('path')
    .attr('class', 'zab-down')
    .attr('d', 'M-2,2L2,-2M0,9L9,0M7,11L11,7');
}
