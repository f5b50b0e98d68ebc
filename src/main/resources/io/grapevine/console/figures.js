import {h, setText} from './dom.js';
import {bytes, decimal, duration, percent} from './format.js';

const NAMES = ['This node', 'Memory used', 'Hit rate', 'Requests per second'];
/** The views that explain the figures. */
const LINKS = [null, ['#memory', 'By prefix'], null, ['#activity', 'Hot keys and clients']];
/** Above this share of its memory, a node soon evicts entries. */
const NEARLY_FULL = 0.9;

/** How a node is, in four figures with a line below each. */
export class Figures {
  element = h('dl', {class: 'figures'}, NAMES.map((name, index) => h('div', null, h('dt', null, name), h('dd', {class: 'figure'}), h('dd', {class: 'quiet small'}),
      LINKS[index] && h('dd', {class: 'small'}, h('a', {href: LINKS[index][0]}, LINKS[index][1])))));

  /**
   * @param self what GET /v1/cluster says of the node
   * @param load what the node did in the last minute
   */
  update(self, load) {
    const share = self.bytes / self.maxBytes;
    const evicted = load.rate('evicted');
    const hits = load.hitPercent();
    const slow = load.latest('p99');
    const heap = load.latest('heapBytes');
    const figures = [
      [self.name, `Version ${self.version}${heap > 0 ? `, Java heap ${bytes(heap)}` : ''}`],
      [percent(share), evicted > 0 ? `Evictions per second: ${decimal(evicted)}` : `${bytes(self.bytes)} of ${bytes(self.maxBytes)}`],
      [hits === null ? '–' : percent(hits / 100), hits === null ? 'no reads in the last minute' : 'of the reads in the last minute'],
      [decimal(load.rate('reads', 'writes', 'commands')), slow > 0 ? `p99 latency ${duration(slow)}` : 'in the last minute'],
    ];
    figures.forEach(([figure, detail], index) => {
      const [, large, small] = this.element.children[index].children;
      setText(large, figure);
      setText(small, detail);
    });
    this.element.children[1].classList.toggle('full', evicted > 0 || share > NEARLY_FULL);
  }
}
